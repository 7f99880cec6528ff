#include "provision/agency_folder.h"

#include <fmt/format.h>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/governance/founder.h"
#include "client/governance/requests.h"
#include "client/json.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "ledger/entries/action_words.h"
#include "provision/certificates.h"
#include "provision/tls_key.h"
#include "provision/undo.h"

namespace symbolon::cli {
namespace {

using files::WriteFileAtomically;

constexpr uint32_t kFirstBatchKey = 1;
// Replacing the authority replaces all certificates of the agency at once, so it lasts.
constexpr int kAuthorityDays = 36500;
constexpr int kClientDays = 825;

absl::Status MakeAuthority(const Path& folder, const AgencyPlan& plan, int64_t now_s, AgencyFolder& made) {
  const bool is_new = plan.authority.empty();
  ASSIGN_OR_RETURN(made.authority, is_new ? api::CreateAuthority(plan.id, now_s, kAuthorityDays)
                                          : ReadExistingAuthority(plan.authority, plan.authority_key, now_s));
  ASSIGN_OR_RETURN(made.agency.ca_certificate, api::CertificateDer(made.authority.certificate));
  RETURN_IF_ERROR(files::CreateDirectories(folder.string(), 0750));
  RETURN_IF_ERROR(WriteFileAtomically((folder / "ca.crt").string(), made.authority.certificate));
  return is_new ? WriteFileAtomically((folder / "ca.key").string(), made.authority.private_key, 0600)
                : absl::OkStatus();
}

// A client's certificate with its key, and the profile that names them. `more` goes before its tables, `tables` behind.
absl::StatusOr<Digest> MakeClient(const Path& folder, const std::string& agency, const std::string& role,
                                  const api::GeneratedAuthority& authority, int64_t now_s, int days,
                                  const std::string& more, const std::string& tables) {
  api::CertificateRequest certificate;
  certificate.common_name = fmt::format("{} {}", agency, role);
  certificate.now_s = now_s;
  certificate.days = days;
  ASSIGN_OR_RETURN(const Digest spki, MakeTlsKey(folder, authority, certificate));
  const std::string profile = fmt::format(
      "# {} of {}.\nagency = \"{}\"\nrole = \"{}\"\ngenesis = \"../../genesis\"\n{}\n"
      "[tls]\ncertificate = \"tls.crt\"\nprivate_key = \"tls.key\"\n{}",
      role, agency, agency, role, more, tables);
  RETURN_IF_ERROR(WriteFileAtomically((folder / "client.toml").string(), profile));
  return spki;
}

std::string BatchKeyTable(uint32_t id, const std::string& file) {
  return fmt::format("\n[batch_key]\nid = {}\nfile = \"{}\"\n", id, file);
}

absl::Status MakeFirstClient(const Path& folder, ledger::Role role, const std::string& token, int64_t now_s,
                             int days, AgencyFolder& made) {
  std::string tables;
  if (role == ledger::Role::kRegistrar) {
    RETURN_IF_ERROR(files::CreateDirectories(folder.string(), 0750));
    ASSIGN_OR_RETURN(const SigningKey key, files::MakeKeyFile((folder / "batch.key").string(), token));
    made.agency.batch_keys.push_back({kFirstBatchKey, key.public_key()});
    tables = BatchKeyTable(kFirstBatchKey, "batch.key");
  }
  ASSIGN_OR_RETURN(const Digest spki, MakeClient(folder, made.agency.id, std::string(ledger::RoleName(role)),
                                                 made.authority, now_s, days, "", tables));
  made.agency.clients.push_back({role, spki});
  return absl::OkStatus();
}

absl::Status MakeClients(const Path& network, const AgencyPlan& plan, int64_t now_s, int days,
                         AgencyFolder& made) {
  for (ledger::Role role :
       {ledger::Role::kRegistrar, ledger::Role::kVerifier, ledger::Role::kAuditor, ledger::Role::kOperator}) {
    const std::string name(ledger::RoleName(role));
    for (const std::string& wanted : plan.clients) {
      if (wanted != name) continue;
      RETURN_IF_ERROR(MakeFirstClient(RoleDir(network, plan.id, name), role, plan.token, now_s, days, made));
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<ledger::Steward> MakeSteward(const Path& folder, const std::string& agency, uint32_t key_id,
                                            const std::string& token) {
  RETURN_IF_ERROR(files::CreateDirectories(folder.string(), 0750));
  ASSIGN_OR_RETURN(const SigningKey key, files::MakeKeyFile((folder / "steward.key").string(), token));
  const std::string text = fmt::format(
      "# The steward of {}.\nagency = \"{}\"\nkey_id = {}\nkey = \"steward.key\"\ngenesis = \"genesis\"\n",
      agency, agency, key_id);
  RETURN_IF_ERROR(WriteFileAtomically((folder / "steward.toml").string(), text));
  const Json request = {{"format", kStewardFormat},
                        {"agency", agency},
                        {"key_id", key_id},
                        {"key", ToHex(View(key.public_key()))}};
  RETURN_IF_ERROR(WriteFileAtomically((folder / "steward.json").string(), request.dump(1) + "\n"));
  return ledger::Steward{agency, key_id, key.public_key()};
}

// With it, the steward's folder is all that a machine without a network needs for signing.
absl::Status CopyGenesis(const Path& network, const Path& steward) {
  ASSIGN_OR_RETURN(const Bytes genesis,
                   files::ReadWholeFile(GenesisFile(network).string(), kMaxGenesisBytes));
  return WriteFileAtomically(GenesisFile(steward).string(), genesis);
}

// The first that is free: verifier-2, verifier-3, ...
uint32_t NextFolder(const Path& network, const std::string& agency, const std::string& role) {
  uint32_t number = 2;
  while (files::FileExists(RoleDir(network, agency, fmt::format("{}-{}", role, number)).string())) ++number;
  return number;
}

// The genesis names only the founders' nodes, which may all have left before a new client makes its first call. If this fails, the
// client still has the genesis, and learns the members from any of those nodes that is left.
void PassOnMembers(const Path& from_profile, const Path& to_profile) {
  const auto from = LoadProfile(from_profile.string()), to = LoadProfile(to_profile.string());
  if (!from.ok() || !to.ok()) return;
  const auto known = LoadTrust(*from);
  if (known.ok() && known->followed_count() > 0) RenewTrustFile(to->members_file, *known).IgnoreError();
}

}  // namespace

absl::StatusOr<AgencyFolder> MakeAgencyFolder(const Path& network, const AgencyPlan& plan, int64_t now_s,
                                              int days) {
  AgencyFolder made;
  made.agency.id = plan.id;
  made.agency.display_name = plan.name;
  ASSIGN_OR_RETURN(made.agency.record_types, RecordTypesNamed(plan.issues));
  RETURN_IF_ERROR(MakeAuthority(AuthorityDir(network, plan.id), plan, now_s, made));
  RETURN_IF_ERROR(MakeClients(network, plan, now_s, days, made));
  ASSIGN_OR_RETURN(made.steward,
                   MakeSteward(StewardDir(network, plan.id), plan.id, kFirstStewardKey, plan.token));
  return made;
}

absl::StatusOr<ledger::Agency> AddAgencyFolder(const Path& network, const AgencyPlan& plan, int64_t now_s,
                                               const Path& member_profile) {
  RETURN_IF_ERROR(CheckAgencyNames(plan.id, plan.name));
  if (!files::FileExists(GenesisFile(network).string())) {
    return absl::NotFoundError(fmt::format(
        "there is no {}: copy it from any member, it is the same everywhere", GenesisFile(network).string()));
  }
  if (const Path folder = network / plan.id; files::FileExists(folder.string())) {
    return absl::AlreadyExistsError(fmt::format("{} exists: keys are never overwritten", folder.string()));
  }
  Undo undo;
  undo.WillMake(network / plan.id);
  ASSIGN_OR_RETURN(AgencyFolder made, MakeAgencyFolder(network, plan, now_s, kClientDays));
  RETURN_IF_ERROR(CopyGenesis(network, StewardDir(network, plan.id)));
  for (const std::string& role : plan.clients) PassOnMembers(member_profile, Profile(network, plan.id, role));
  Writer agency;
  ledger::EncodeAgency(made.agency, agency);
  const Json request = {{"format", kAgencyFormat},
                        {"says", ledger::DescribeChange(ledger::ChangeAgency{made.agency}, {})},
                        {"digest", ledger::RequestDigest(made.agency)},
                        {"agency", ToBase64(agency.Take())}};
  // Last: a folder with a request is complete.
  RETURN_IF_ERROR(WriteFileAtomically(AgencyRequestFile(network, plan.id).string(), request.dump(1) + "\n"));
  undo.Keep();
  return std::move(made.agency);
}

absl::StatusOr<Path> AddClientFolder(const Path& network, const std::string& agency, const std::string& role,
                                     int64_t now_s) {
  ASSIGN_OR_RETURN(const api::GeneratedAuthority authority, AuthorityOfAgency(network, agency));
  const Path folder = RoleDir(network, agency, fmt::format("{}-{}", role, NextFolder(network, agency, role)));
  std::string more, tables;
  if (role == ledger::RoleName(ledger::Role::kRegistrar)) {
    ASSIGN_OR_RETURN(const ClientProfile first, LoadProfile(Profile(network, agency, role).string()));
    const auto from_here = [&](const std::string& file) {
      return Path(file).lexically_relative(folder).string();
    };
    more = fmt::format("vault = \"{}\"\n",
                       first.vault_url.empty() ? from_here(first.vault_file) : first.vault_url);
    // The first one's profile may name a key that was replaced through another profile.
    ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(first));
    ASSIGN_OR_RETURN(const uint32_t renewed, FindRenewedKey(first, trust.registry()));
    tables = renewed == 0 ? BatchKeyTable(first.batch_key_id, from_here(first.batch_key_file))
                          : BatchKeyTable(renewed, from_here(RenewedKeyFile(first, renewed)));
  }
  RETURN_IF_ERROR(MakeClient(folder, agency, role, authority, now_s, kClientDays, more, tables).status());
  for (const Path& known : {Profile(network, agency, role), Profile(network, agency, "operator")})
    PassOnMembers(known, folder / "client.toml");
  return folder;
}

absl::StatusOr<Path> AddStewardFolder(const Path& network, const std::string& agency,
                                      const std::string& token) {
  if (!files::FileExists((network / agency).string())) {
    return absl::NotFoundError(fmt::format("there is no folder {}", (network / agency).string()));
  }
  const uint32_t number = NextFolder(network, agency, "steward");
  const Path folder = RoleDir(network, agency, fmt::format("steward-{}", number));
  Undo undo;
  RETURN_IF_ERROR(MakeSteward(undo.WillMake(folder), agency, number, token).status());
  RETURN_IF_ERROR(CopyGenesis(network, folder));
  undo.Keep();
  return folder;
}

}  // namespace symbolon::cli
