#include "client/documents/signer.h"

#include <fmt/format.h>

#include "api/revoked_signer.h"
#include "app/admin/periodic_tasks.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "client/documents/jwt.h"
#include "client/files.h"
#include "client/governance/propose.h"
#include "client/offices/roster.h"
#include "client/offline/sync_lists.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "ledger/members/offices.h"
#include "office/signer.h"
#include "provision/certificates.h"

namespace symbolon::cli {
namespace {

constexpr char kCountryLetters[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

struct SignerOptions {
  std::string profile = "client.toml";
  std::string authority;
  std::string country;
  std::string token;
  std::string request;
  std::string out;
  std::string revoked;  // a file
  bool yes = false;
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

absl::StatusOr<api::GeneratedAuthority> AuthorityOf(const SignerOptions& o) {
  const Path beside = std::filesystem::absolute(o.profile).parent_path().parent_path() / "authority";
  return ReadAuthority(o.authority.empty() ? beside : Path(o.authority));
}

// A certificate for the key, from the authority that the network knows.
absl::Status Certify(const Console& console, const SignerOptions& o, const std::string& public_key,
                     const Path& out) {
  const bool two_letters =
      o.country.size() == 2 && o.country.find_first_not_of(kCountryLetters) == std::string::npos;
  if (!o.country.empty() && !two_letters) {
    return absl::InvalidArgumentError(
        "--country takes the two letters of ISO 3166-1, such as TH; UN for its agencies");
  }
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const auto authority = AuthorityOf(o);
  if (!authority.ok()) {
    return Annotate(
        authority.status(),
        "name the authority's folder with --authority; an office without it runs: symbolon signer request");
  }
  api::DocumentCertificateRequest request{.agency_id = profile.agency, .country = o.country};
  request.now_s = static_cast<int64_t>(NowMs() / 1000);
  request.public_key = public_key;
  ASSIGN_OR_RETURN(const std::string certificate, api::IssueDocumentCertificate(*authority, request));
  ASSIGN_OR_RETURN(const Bytes der, api::CertificateDer(certificate));
  const auto accepted = documents::CheckSignerCertificate(der, trust.registry(), request.now_s);
  if (!accepted.ok()) {
    return Annotate(accepted.status(),
                    "others would refuse what this signer signs; the authority must be the one "
                    "that the network has registered for " +
                        profile.agency);
  }
  RETURN_IF_ERROR(files::WriteFileAtomically(out.string(), certificate, 0644));
  ASSIGN_OR_RETURN(const int64_t until, api::CertificateExpiry(certificate));
  TellExpiry(console, out, until);
  return absl::OkStatus();
}

absl::Status Certify(const Console& console, const SignerOptions& o, const documents::P256Key& key) {
  ASSIGN_OR_RETURN(const std::string public_key, key.PublicPem());
  return Certify(console, o, public_key, SignerCertificateOf(o));
}

// What signer.key holds. The caller wipes it.
absl::StatusOr<std::string> NewSignerKeyText(const SignerOptions& o) {
  if (!o.token.empty()) return o.token;
  ASSIGN_OR_RETURN(const documents::P256Key fresh, documents::P256Key::Generate());
  return fresh.PrivatePem();
}

// For an office whose agency keeps the authority elsewhere.
absl::StatusOr<ExitCode> RequestSigner(const Console& console, const SignerOptions& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(const SigningKey batch_key, LoadBatchKey(profile));
  if (!files::FileExists(SignerKeyOf(o))) {
    ASSIGN_OR_RETURN(std::string key_text, NewSignerKeyText(o));
    const WipeOnExit wipe(key_text);
    RETURN_IF_ERROR(documents::P256Key::Parse(key_text).status());
    RETURN_IF_ERROR(files::WriteFileAtomically(SignerKeyOf(o), key_text, 0600));
  } else if (!o.token.empty()) {
    return absl::FailedPreconditionError(SignerKeyOf(o).string() +
                                         ": there is a key already; for another, move the file away first");
  }
  ASSIGN_OR_RETURN(const documents::P256Key key, documents::P256Key::ReadFile(SignerKeyOf(o)));
  OfficeRequest request{
      .kind = OfficeRequest::Kind::kSigner, .network = trust.network(), .agency = profile.agency};
  ASSIGN_OR_RETURN(request.pem, key.PublicPem());
  RETURN_IF_ERROR(SignOfficeRequest(batch_key, request));
  const std::string file = SignerKeyOf(o).replace_extension(".request");
  RETURN_IF_ERROR(WriteOfficeRequest(file, request));
  console.Good("the request is " + file);
  console.Line(
      "  next: the agency runs: symbolon signer certify signer.request --out signer.crt --profile REGISTRAR");
  console.Line("  then: put that file beside the profile");
  console.Object({{"ok", true}, {"request", file}});
  return kOk;
}

// The ledger says who has asked, so no telephone call is needed.
absl::StatusOr<ExitCode> CertifySigner(const Console& console, const SignerOptions& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(const MembersNow now, AskMembers(o.profile, Remark));
  ASSIGN_OR_RETURN(const OfficeRequest request, ReadOfficeRequest(o.request, OfficeRequest::Kind::kSigner,
                                                                  now.trust.network(), profile.agency));
  const ledger::Agency* const agency = now.trust.registry().FindAgency(profile.agency);
  const ledger::BatchKey* const key =
      agency == nullptr ? nullptr : FindKeyOnLedger(*agency, request.batch_key);
  if (key == nullptr || key->valid_until != ledger::kOpenEnd) {
    return absl::FailedPreconditionError(
        fmt::format("{}: no active office of {} has signed it", o.request, profile.agency));
  }
  console.Line(fmt::format("the request is that of office {}", ledger::OfficeOfKey(key->id)));
  RETURN_IF_ERROR(Certify(console, o, request.pem, o.out));
  return kOk;
}

absl::StatusOr<ExitCode> NewSigner(const Console& console, const SignerOptions& o) {
  const Path key_file = SignerKeyOf(o);
  if (files::FileExists(key_file.string())) {
    return absl::FailedPreconditionError(fmt::format(
        "{}: there is a signer already; to prolong its certificate, or to name another country: symbolon "
        "signer renew; for another key, move the file away first",
        key_file.string()));
  }
  ASSIGN_OR_RETURN(std::string key_text, NewSignerKeyText(o));
  const WipeOnExit wipe(key_text);
  ASSIGN_OR_RETURN(const documents::P256Key key, documents::P256Key::Parse(key_text));
  RETURN_IF_ERROR(Certify(console, o, key));
  RETURN_IF_ERROR(files::WriteFileAtomically(key_file.string(), key_text, 0600));
  return kOk;
}

// For the same key. Without another country, what the old certificate says stays.
absl::StatusOr<ExitCode> RenewSigner(const Console& console, const SignerOptions& o) {
  if (const absl::StatusOr<ClientProfile> profile = LoadProfile(o.profile); profile.ok()) {
    absl::Status loads = office::LoadSigner(*profile).status();
    if (ReasonOf(loads) == documents::kSignerRevoked) return loads;
  }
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

// Its file may have gone with the computer, but every status list and credential has a copy.
absl::StatusOr<Bytes> SignerCertificateIn(const std::string& file) {
  ASSIGN_OR_RETURN(const std::string text, files::ReadWholeFile(file, api::kMaxStatusListBytes));
  if (absl::StatusOr<Bytes> der = api::CertificateDer(text); der.ok()) return der;
  const auto jwt = documents::ReadJwt(ByteView(text).substr(0, text.find_first_of("~ \r\n")), "ES256");
  if (jwt.ok()) return documents::CertificateIn(jwt->header);
  return absl::InvalidArgumentError(
      file + " is neither a signer's certificate, nor a status list or credential that it has signed");
}

absl::StatusOr<ExitCode> RevokeSigner(const Console& console, const SignerOptions& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(const MembersNow now, AskMembers(o.profile, Remark));
  ASSIGN_OR_RETURN(const Bytes der, SignerCertificateIn(o.revoked));
  ASSIGN_OR_RETURN(const documents::SignerIdentity signer, documents::ReadSignerCertificate(der));
  if (signer.agency != profile.agency)
    return absl::InvalidArgumentError(
        fmt::format("this is a signer of {}: only its own agency can revoke it", signer.agency));
  ASSIGN_OR_RETURN(const Digest key, documents::SpkiDigestOf(signer.key));
  const auto authority = AuthorityOf(o);
  RETURN_IF_ERROR(Annotate(authority.status(), "name the authority's folder with --authority"));
  ASSIGN_OR_RETURN(const std::string entry, api::SignRevokedSigner(*authority, {profile.agency, key}));
  RETURN_IF_ERROR(api::ReadRevokedSigner(entry, documents::Issuers(now.trust).History()).status());
  if (!o.yes) {
    RETURN_IF_ERROR(Confirm(
        console, "All credentials, seals and status lists that this key has signed will be refused for ever.",
        "add --yes"));
  }
  const std::map<std::string, absl::Status> lacking = offline::SpreadRevokedSigner(profile, now.trust, entry);
  Json nodes = Json::array();
  for (const auto& [node, why] : lacking) {
    console.Doubtful(fmt::format("{} has not taken it: {}", node, std::string(why.message())));
    nodes.push_back(node);
  }
  const size_t have_it = now.trust.membership().in_force.members.size() - lacking.size();
  if (have_it == 0) return absl::UnavailableError("no node has taken the revocation");
  office::RevokedSignersOf(profile)
      .Take(entry, now.trust)
      .IgnoreError();  // else it learns that from the nodes
  console.Good(
      fmt::format("the signer with the key {} is revoked at {} nodes", ToHex(key).substr(0, 16), have_it));
  if (!lacking.empty()) console.Line("  Run this again when the others are back.");
  console.Line(
      "  next: the office moves signer.key away, gets another (symbolon signer new, or request), and runs: "
      "symbolon signer lists");
  console.Object({{"ok", lacking.empty()}, {"key", ToHex(key)}, {"nodes", have_it}, {"lacking", nodes}});
  return lacking.empty() ? kOk : kNotChecked;
}

void PrintSignedLists(const Console& console, const app::PublishStatusLists::Reply& reply) {
  console.Good(fmt::format("{} {} at {}; they can be used for a week: sign them anew every day", reply.lists,
                           reply.lists == 1 ? "list" : "lists", reply.url));
}

}  // namespace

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
  CLI::App* request =
      signer->add_subcommand("request", "Create an office's signer key, and a request to its agency");
  request->add_option("--profile", o->profile, "Office's client profile")->capture_default_str();
  for (CLI::App* command : {make, request}) {
    command->add_option("--token", o->token,
                        "pkcs11: URI of a P-256 key on a token, instead of a new key in a file");
  }
  OnRun(request, context, [=](const Console& console) { return RequestSigner(console, *o); });
  CLI::App* certify = ask_country(add("certify", "Issue the X.509 certificate that an office has requested"));
  certify->add_option("REQUEST", o->request, "The office's signer.request")->required();
  certify->add_option("--out", o->out, "File to write, signer.crt")->required();
  OnRun(certify, context, [=](const Console& console) { return CertifySigner(console, *o); });
  OnRun(make, context, [=](const Console& console) { return NewSigner(console, *o); });
  OnRun(ask_country(add("renew", "Renew the X.509 certificate, keeping the key")), context,
        [=](const Console& console) { return RenewSigner(console, *o); });
  CLI::App* revoke =
      add("revoke", "Revoke a stolen signer, and with it all documents that its key has signed");
  revoke->add_option("FILE", o->revoked, "Its signer.crt, or a status list or credential that it has signed")
      ->required();
  revoke->add_flag("--yes", o->yes, "Do not ask (needed in scripts)");
  OnRun(revoke, context, [=](const Console& console) { return RevokeSigner(console, *o); });

  AddOperation<app::PublishStatusLists>(*signer, context, "lists", "Publish the status lists",
                                        PrintSignedLists);
}

}  // namespace symbolon::cli
