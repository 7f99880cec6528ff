#include "client/documents/signer.h"

#include <fmt/format.h>

#include "base/secret.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/network/certificates.h"
#include "cli/office.h"
#include "client/files.h"
#include "client/profile.h"
#include "files/atomic_file.h"
#include "office/publish/known.h"
#include "office/publish/publish_lists.h"

namespace symbolon::cli {
namespace {

constexpr char kCountryLetters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

struct SignerOptions {
  std::string profile = "client.toml";
  std::string authority;
  std::string country;
  std::string token;
};

// Both are beside the registrar's profile.
Path SignerKeyOf(const SignerOptions& o) {
  return Path(o.profile).parent_path() / "signer.key";
}
Path SignerCertificateOf(const SignerOptions& o) {
  return Path(o.profile).parent_path() / "signer.crt";
}

void TellExpiry(const Console& console, const Path& file, int64_t until_s) {
  const std::string until = TimeText(static_cast<uint64_t>(until_s) * 1000);
  console.Good(fmt::format("{} is valid until {}", file.string(), until));
  console.Line("  the documents that it signs can be checked until then: renew it every year");
  console.Object({{"ok", true}, {"certificate", file.string()}, {"valid_until", until}});
}

// A certificate for the key, from the authority that the network knows.
absl::Status Certify(const Console& console, const SignerOptions& o, const documents::P256Key& key) {
  const bool two_letters =
      o.country.size() == 2 && o.country.find_first_not_of(kCountryLetters) == std::string::npos;
  if (!o.country.empty() && !two_letters) {
    return absl::InvalidArgumentError(
        "--country takes the two letters of ISO 3166-1, such as TH; UN for its agencies");
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const Path beside = std::filesystem::absolute(o.profile).parent_path().parent_path() / "authority";
  const auto authority = ReadAuthority(o.authority.empty() ? beside : Path(o.authority));
  if (!authority.ok()) return Annotate(authority.status(), "name the authority's folder with --authority");
  api::DocumentCertificateRequest request{.agency_id = profile.agency, .country = o.country};
  request.now_s = static_cast<int64_t>(NowMs() / 1000);
  ASSIGN_OR_RETURN(request.public_key, key.PublicPem());
  ASSIGN_OR_RETURN(const std::string certificate, api::IssueDocumentCertificate(*authority, request));
  ASSIGN_OR_RETURN(const Bytes der, api::CertificateDer(certificate));
  const auto accepted = documents::CheckSignerCertificate(der, trust.registry(), request.now_s);
  if (!accepted.ok()) {
    return Annotate(accepted.status(),
                    "others would refuse what this signer signs; the authority must be the one "
                    "that the network has registered for " +
                        profile.agency);
  }
  RETURN_IF_ERROR(files::WriteFileAtomically(SignerCertificateOf(o).string(), certificate, 0644));
  ASSIGN_OR_RETURN(const int64_t until, api::CertificateExpiry(certificate));
  TellExpiry(console, SignerCertificateOf(o), until);
  return absl::OkStatus();
}

absl::StatusOr<ExitCode> NewSigner(const Console& console, const SignerOptions& o) {
  const Path key_file = SignerKeyOf(o);
  if (files::FileExists(key_file.string())) {
    return absl::FailedPreconditionError(fmt::format(
        "{}: there is a signer already; to prolong its certificate, or to name another country: symbolon "
        "signer renew; for another key, move the file away first",
        key_file.string()));
  }
  std::string key_text = o.token;
  const WipeOnExit wipe(key_text);
  if (key_text.empty()) {
    ASSIGN_OR_RETURN(const documents::P256Key fresh, documents::P256Key::Generate());
    ASSIGN_OR_RETURN(key_text, fresh.PrivatePem());
  }
  ASSIGN_OR_RETURN(const documents::P256Key key, documents::P256Key::Parse(key_text));
  RETURN_IF_ERROR(Certify(console, o, key));
  RETURN_IF_ERROR(files::WriteFileAtomically(key_file.string(), key_text, 0600));
  return kOk;
}

// For the same key. Without another country, what the old certificate says stays.
absl::StatusOr<ExitCode> RenewSigner(const Console& console, const SignerOptions& o) {
  if (!o.country.empty()) {
    ASSIGN_OR_RETURN(const documents::P256Key key, documents::P256Key::ReadFile(SignerKeyOf(o).string()));
    RETURN_IF_ERROR(Certify(console, o, key));
    return kOk;
  }
  const Path file = SignerCertificateOf(o);
  ASSIGN_OR_RETURN(const int64_t until,
                   RenewFile(file, o.authority, "", static_cast<int64_t>(NowMs() / 1000)));
  TellExpiry(console, file, until);
  return kOk;
}

absl::StatusOr<ExitCode> PublishLists(const Console& console, const OfficeOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o, OfficeNeeds::kRegistrar));
  if (office.profile.status_lists_url.empty()) {
    return absl::FailedPreconditionError(
        o.profile +
        ": add the address under which everybody can read the lists, for example "
        "status_lists = \"https://id.example/statuslists\"");
  }
  ASSIGN_OR_RETURN(const documents::DocumentSigner signer, LoadSigner(o.profile));
  // An old copy of the vault would call a document valid by the record that has taken its place.
  RETURN_IF_ERROR(office::CheckNothingLost(*office.registrar, *office.vault));
  ASSIGN_OR_RETURN(const uint64_t count, office::PublishStatusLists(*office.vault, office.registrar->client(),
                                                                    signer, office.profile.status_lists_url,
                                                                    static_cast<int64_t>(NowMs() / 1000)));
  console.Good(fmt::format("{} {} at {}; they can be used for a week: sign them anew every day", count,
                           count == 1 ? "list" : "lists", office.profile.status_lists_url));
  console.Object({{"ok", true}, {"lists", count}});
  return kOk;
}

}  // namespace

absl::StatusOr<documents::DocumentSigner> LoadSigner(const std::string& profile) {
  const Path folder = Path(profile).parent_path();
  return documents::DocumentSigner::Load((folder / "signer.key").string(), (folder / "signer.crt").string());
}

void AddSigner(CLI::App& app, Context& context) {
  CLI::App* signer = app.add_subcommand("signer", "Manage the document signer for SD-JWT VC and VDS-NC");
  signer->require_subcommand(1);
  auto o = std::make_shared<SignerOptions>();
  const auto add = [&](const char* name, const char* help) {
    CLI::App* command = signer->add_subcommand(name, help);
    command
        ->add_option("--profile", o->profile,
                     "Registrar's client profile; signer.key and signer.crt are beside it")
        ->capture_default_str();
    command->add_option(
        "--authority", o->authority,
        "Directory with the agency's ca.crt and ca.key (default: authority/ beside the profile's directory)");
    return command;
  };
  const auto ask_country = [&](CLI::App* command) {
    command->add_option("--country", o->country,
                        "Two-letter country code for the X.509 certificate; VDS-NC seals need it");
    return command;
  };
  CLI::App* make = ask_country(add("new", "Create a signer key and its X.509 certificate"));
  make->add_option("--token", o->token,
                   "pkcs11: URI of a P-256 key on a token, instead of a new key in a file");
  OnRun(make, context, [=](const Console& console) { return NewSigner(console, *o); });
  OnRun(ask_country(add("renew", "Renew the X.509 certificate, keeping the key")), context,
        [=](const Console& console) { return RenewSigner(console, *o); });

  auto office = std::make_shared<OfficeOptions>();
  CLI::App* lists = signer->add_subcommand("lists", "Publish the status lists");
  AddOfficeOptions(*lists, *office);
  OnRun(lists, context, [=](const Console& console) { return PublishLists(console, *office); });
}

}  // namespace symbolon::cli
