#include "provision/renew_all.h"

#include <fmt/format.h>
#include <unistd.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "api/authorities.h"
#include "api/certificate_checks.h"
#include "api/refusal.h"
#include "api/reissuing.h"
#include "api/renewals.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/toml_table.h"
#include "client/governance/client_book.h"
#include "client/governance/propose.h"
#include "client/nodes/connect.h"
#include "client/nodes/ledger_clock.h"
#include "client/profile/own_certificate.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "files/owner.h"
#include "provision/certificates.h"
#include "provision/undo.h"

namespace symbolon::cli {
namespace {

constexpr int kTimeoutMs = 10'000;

class Round {
 public:
  Round(Path folder, ClientProfile profile, const ledger::Trust& trust, Path authority_folder,
        api::GeneratedAuthority authority)
      : folder_(std::move(folder)),
        profile_(std::move(profile)),
        trust_(trust),
        authorities_(trust.genesis().registry, trust.followed()),
        authority_folder_(std::move(authority_folder)),
        authority_(std::move(authority)) {}

  // Nodes are not asked who is admitted: the stewards have signed the registry and the lists of named clients.
  absl::Status FindAdmitted(const ClientAdmin& admin) {
    const ledger::Agency& agency = *trust_.registry().FindAgency(profile_.agency);
    for (const ledger::ClientCertificate& client : agency.clients)
      admitted_[client.spki] = fmt::format("the {}", ledger::RoleName(client.role));
    for (const ledger::Node& node : agency.nodes) {
      if (node.IsMember()) admitted_[node.tls_spki] = node.name;
    }
    ASSIGN_OR_RETURN(const ClientsResult named, ListClients(admin));
    for (const NamedClient& client : named.clients) {
      if (!client.revoked) admitted_.emplace(client.key, client.name);
    }
    // The registry has no key of a mirror.
    for (const Path& own : Folders()) {
      const auto config =
          TomlTable::Parse(files::ReadWholeFile(own / "mirror.toml", kMaxProfileBytes).value_or(""), "");
      const auto key = api::SpkiDigest(files::ReadWholeFile(own / "tls.crt", kMaxPemBytes).value_or(""));
      if (!config.ok() || !config->Has("mirror") || !key.ok()) continue;
      ClientProfile& mirror = mirrors_.emplace_back(profile_);
      admitted_[*key] = mirror.node = config->String("name").value_or("");
      mirror.mirror = config->String("listen").value_or("");
    }
    return absl::OkStatus();
  }

  void RenewFiles() {
    for (const Path& own : Folders()) {
      const auto key = api::SpkiDigest(files::ReadWholeFile(own / "tls.crt", kMaxPemBytes).value_or(""));
      if (!key.ok() || !admitted_.contains(*key)) continue;
      for (const Path& file : {own / "tls.crt", own / "signer.crt"}) Report(file, RenewFile(file));
    }
  }

  void AnswerNodes() {
    for (const ledger::Member& node : trust_.membership().in_force.members) {
      const absl::Status answered = Answer(profile_, node.name);
      // Clients turn to another agency's node only when their own is away.
      node.agency == profile_.agency ? Report(node.name, answered) : answered.IgnoreError();
    }
    for (const ClientProfile& mirror : mirrors_) Report(mirror.node, Answer(mirror, mirror.node));
  }

  // `symbolon client list` and `doctor` read there when certificates end.
  absl::Status NoteEnds(const ClientAdmin& admin) const {
    if (ends_.empty() || !files::FileExists(admin.folder)) return absl::OkStatus();
    ASSIGN_OR_RETURN(const files::FileDescriptor lock, LockClientBook(admin.folder));
    ASSIGN_OR_RETURN(ClientBook book, ReadClientBook(admin.folder, trust_.network(), profile_.agency));
    for (auto& [client, request] : book.entries) {
      if (ends_.contains(client.key)) client.expires_s = ends_.at(client.key);
    }
    return WriteClientBook(admin.folder, book);
  }

  // Only now, because one answer may be for several nodes.
  RenewalRound Finish() {
    std::error_code ignored;
    for (const Path& stem : answered_) {
      for (const char* const ending : {".csr", ".crt"})
        std::filesystem::remove(stem.string() + ending, ignored);
    }
    result_.requests.assign(requests_.begin(), requests_.end());
    return std::move(result_);
  }

 private:
  using Deliver = std::function<absl::Status(const std::string& chain)>;

  std::set<Path> Folders() const {
    std::set<Path> all;
    std::error_code none;
    for (const auto& entry : std::filesystem::directory_iterator(folder_, none)) all.insert(entry.path());
    return all;
  }

  void Report(const std::string& whose, const absl::Status& status) {
    if (!status.ok()) result_.problems.push_back(fmt::format("{}: {}", whose, std::string(status.message())));
  }

  absl::Status RenewFile(const Path& file) {
    const std::string old = files::ReadWholeFile(file, kMaxPemBytes).value_or("");
    if (!api::IsDueForRenewal(old, authority_.certificate, now_s_)) return absl::OkStatus();
    api::Renewal renewal{old, ""};
    if (authority_.private_key.empty()) {
      const Path key_file = Path(file).replace_extension(".key");
      if (!files::FileExists(key_file)) return absl::OkStatus();  // a copy: its holder asks through a node
      ASSIGN_OR_RETURN(renewal.request, RequestWithKeyIn(key_file, old, ""));
    }
    return Renew(file, renewal,
                 [&](const std::string& chain) { return files::WriteFileAtomically(file, chain, 0644); });
  }

  absl::Status Answer(const ClientProfile& profile, const std::string& node) {
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, ConnectTo(profile, node, kTimeoutMs));
    ASSIGN_OR_RETURN(const std::vector<api::Renewal> renewals, client->ListRenewals());
    for (const api::Renewal& renewal : renewals) {
      const auto key = api::SpkiDigest(renewal.certificate);
      if (!key.ok() || !admitted_.contains(*key) ||
          !api::IsDueForRenewal(renewal.certificate, authority_.certificate, now_s_))
        continue;
      const std::string& whose = admitted_.at(*key);
      absl::Status done = api::CheckRenewal(renewal);
      if (done.ok())
        done = Renew(whose, renewal, [&](const std::string& chain) { return client->PutCertificate(chain); });
      Report(whose, done);
    }
    return absl::OkStatus();
  }

  absl::Status Renew(const std::string& whose, const api::Renewal& renewal, const Deliver& deliver) {
    if (authorities_.IssuerOf(renewal.certificate, profile_.agency, NowMs()) == nullptr) {
      return absl::InvalidArgumentError("no authority that counts for the agency has issued it");
    }
    ASSIGN_OR_RETURN(const Digest key, api::SpkiDigest(renewal.certificate));
    const Path stem = folder_ / "renewals" / ToHex(key).substr(0, 16);
    ASSIGN_OR_RETURN(const std::string chain,
                     authority_.private_key.empty() ? AskElsewhere(stem, key, renewal) : Issue(renewal));
    if (chain.empty()) return absl::OkStatus();
    ASSIGN_OR_RETURN(const int64_t end_s, api::CertificateExpiry(chain));
    if (api::IsDueForRenewal(chain, authority_.certificate, now_s_) &&
        end_s <= api::CertificateExpiry(renewal.certificate).value_or(0)) {
      return absl::FailedPreconditionError(
          "a new certificate would last no longer. If the authority itself ends, replace it: "
          "docs/operating/authorities.md");
    }
    RETURN_IF_ERROR(deliver(chain));
    answered_.insert(stem);
    if (ends_.insert_or_assign(key, end_s).second) result_.renewed.push_back({whose, end_s});
    return absl::OkStatus();
  }

  absl::StatusOr<std::string> Issue(const api::Renewal& renewal) const {
    ASSIGN_OR_RETURN(std::string certificate,
                     api::ReissueCertificate(authority_, renewal.certificate, "", now_s_));
    return WithChain(std::move(certificate), authority_folder_, authority_.certificate);
  }

  // Empty while there is no answer.
  absl::StatusOr<std::string> AskElsewhere(const Path& stem, const Digest& key, const api::Renewal& renewal) {
    const std::string request = stem.string() + ".csr", answer = stem.string() + ".crt";
    if (!files::FileExists(answer)) {
      RETURN_IF_ERROR(files::CreateDirectories(stem.parent_path()));
      if (!files::FileExists(request)) RETURN_IF_ERROR(files::WriteFileAtomically(request, renewal.request));
      requests_.insert(request);
      return "";
    }
    ASSIGN_OR_RETURN(std::string chain, files::ReadWholeFile(answer, api::kMaxRenewalBytes));
    RETURN_IF_ERROR(Annotate(api::CheckRegisteredKey(chain, key), answer));
    RETURN_IF_ERROR(api::DescribeCertificateProblem(chain, answer, now_s_));
    const api::AgencyAuthority* const issuer = authorities_.IssuerOf(chain, profile_.agency, NowMs());
    if (issuer != nullptr && issuer->IsPresent()) return chain;
    return absl::InvalidArgumentError(answer + ": the agency's present authority has not issued it");
  }

  const Path folder_;  // the agency's
  const ClientProfile profile_;
  const ledger::Trust& trust_;
  const api::AgencyAuthorities authorities_;
  const Path authority_folder_;
  const api::GeneratedAuthority authority_;
  const int64_t now_s_ = static_cast<int64_t>(NowMs() / 1000);
  std::map<Digest, std::string> admitted_;  // whose each key is
  std::vector<ClientProfile> mirrors_;
  std::map<Digest, int64_t> ends_;  // of what was renewed
  std::set<std::string> requests_;
  std::set<Path> answered_;
  RenewalRound result_;
};

absl::Status CheckClock(api::Client& client, ledger::Trust& trust) {
  ASSIGN_OR_RETURN(const LedgerClock clock, ReadLedgerClock(client, trust));
  if (clock.error_ms == 0) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("this computer's clock says {}, but the ledger's says {}: set the clock", TimeText(NowMs()),
                  TimeText(clock.head_ms)));
}

// Only the clock may have expired it. So the new one is tried beside it, until a node has confirmed the time.
absl::StatusOr<RenewedCertificate> RenewExpiredOperator(ClientProfile profile, const Path& authority) {
  const std::string file = profile.certificate_file;
  profile.certificate_file += ".renewed";
  Undo undo;
  ASSIGN_OR_RETURN(const std::string old, files::ReadWholeFile(file, kMaxPemBytes));
  RETURN_IF_ERROR(files::WriteFileAtomically(undo.WillMake(profile.certificate_file), old, 0644));
  ASSIGN_OR_RETURN(const int64_t until_s,
                   RenewFile(profile.certificate_file, authority, "", static_cast<int64_t>(NowMs() / 1000)));
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile, kTimeoutMs));
  RETURN_IF_ERROR(Annotate(CheckClock(*client, trust),
                           fmt::format("{} has expired by this clock, which no node confirms. If the clock "
                                       "is right, and the nodes' certificates "
                                       "have expired too, renew each with symbolon network renew FILE",
                                       file)));
  ASSIGN_OR_RETURN(const std::string renewed, files::ReadWholeFile(profile.certificate_file, kMaxPemBytes));
  RETURN_IF_ERROR(files::WriteFileAtomically(file, renewed, 0644));
  return RenewedCertificate{file, until_s};
}

}  // namespace

absl::StatusOr<RenewalRound> RenewAll(const Path& network, const std::string& agency, const Path& authority,
                                      const Note& note) {
  const Path folder = authority.empty() ? AuthorityDir(network, agency) : authority,
             key_file = folder / "ca.key";
  if (files::FileExists(key_file) && files::FileExists(ConfigIn(kServiceDir))) {
    return absl::FailedPreconditionError(
        fmt::format("this machine runs a node, and whoever breaks into it would have the authority's key: "
                    "move {} to another machine",
                    folder.string()));
  }
  ASSIGN_OR_RETURN(api::GeneratedAuthority issuer,
                   ReadExistingAuthority(folder / "ca.crt", files::FileExists(key_file) ? key_file : Path(),
                                         static_cast<int64_t>(NowMs() / 1000)));
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder(folder));
  RETURN_IF_ERROR(files::BecomeOwnerOf(network / agency));
  ClientAdmin admin = ClientAdminIn(network, agency);
  admin.profile_file = Profile(network, agency, "operator");
  ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(admin.profile_file, note));
  std::optional<RenewedCertificate> first;
  if (!issuer.private_key.empty() && DaysLeft(profile.certificate_file).value_or(0) < 0) {
    ASSIGN_OR_RETURN(first, RenewExpiredOperator(profile, folder));
  }
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(admin.profile_file, NoNote));
  RETURN_IF_ERROR(Annotate(CheckClock(*now.client, now.trust), "nothing was renewed"));
  const ledger::Agency* const own = now.trust.registry().FindAgency(agency);
  if (own == nullptr || api::CertificateDer(issuer.certificate).value_or("") != own->ca_certificate) {
    return absl::FailedPreconditionError(
        fmt::format("{} is not the registered authority of {}: name that one's folder with --authority",
                    folder.string(), agency));
  }
  Round round(network / agency, std::move(profile), now.trust, folder, std::move(issuer));
  RETURN_IF_ERROR(round.FindAdmitted(admin));
  round.RenewFiles();
  round.AnswerNodes();
  RETURN_IF_ERROR(round.NoteEnds(admin));
  RenewalRound result = round.Finish();
  if (first) result.renewed.insert(result.renewed.begin(), *first);
  return result;
}

}  // namespace symbolon::cli
