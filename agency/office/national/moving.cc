#include "office/national/moving.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/json.h"
#include "client/nodes/connect.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "office/admission/known.h"
#include "office/admission/vault_check.h"
#include "office/executor/executor.h"
#include "office/executor/publish_lists.h"
#include "office/publish/remembered.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/mapping_store.h"

namespace symbolon::office {
namespace {

absl::Status CopySecretFile(const std::string& from, const std::string& to) {
  if (from == to || !files::FileExists(from)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Bytes secret, files::ReadWholeFile(from, kMaxProfileBytes));
  if (!files::FileExists(to)) return files::WriteFileAtomically(to, secret, 0600);
  if (files::ReadWholeFile(to, kMaxProfileBytes).value_or("") == secret) return absl::OkStatus();
  return absl::AlreadyExistsError(
      fmt::format("{} must take the place of {}: move that away, and run this again", from, to));
}

absl::StatusOr<uint64_t> TransactionsOf(Registrar& registrar, uint32_t office) {
  const std::string& id = registrar.profile().agency;
  // The node must know all that the leader does.
  RETURN_IF_ERROR(
      registrar.client().GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).status());
  RETURN_IF_ERROR(FollowMembers(registrar.client(), registrar.trust()).status());
  const ledger::Agency* const agency = registrar.trust().registry().FindAgency(id);
  if (agency == nullptr) return absl::FailedPreconditionError(id + " is no member of the network");
  uint64_t count = 0;
  for (const ledger::BatchKey& key : KeysOfOffice(*agency, office)) {
    ASSIGN_OR_RETURN(const uint64_t next, registrar.client().NextSequence(id, key.id));
    count += next - 1;
  }
  return count;
}

// An old copy of an office's vault would bring back what it has revoked since.
absl::Status CompareWithLedger(Registrar& registrar, const ClientProfile& other, Vault& vault) {
  ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault.records().NextBatch(kNoRecord));
  if (batch)
    RETURN_IF_ERROR(Annotate(
        CheckPublishedBy(registrar.client(), batch->first_attestation.value(), other.agency, OfficeOf(other)),
        vault.file() + " is not the vault of its profile"));
  ASSIGN_OR_RETURN(const uint64_t made, TransactionsOf(registrar, OfficeOf(other)));
  ASSIGN_OR_RETURN(const uint64_t known, vault.network().KnownSequence());
  ASSIGN_OR_RETURN(const std::vector<RecordId> pending, vault.outbox().Pending());
  if (made == known && pending.empty()) return absl::OkStatus();
  // Its own client may be stopped already.
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(registrar.profile()));
  ASSIGN_OR_RETURN(const std::unique_ptr<Registrar> own,
                   Registrar::Open(other, vault, std::move(client), {}));
  RETURN_IF_ERROR(Executor(*own).FinishPending().status());
  return CheckNothingLost(*own, vault);
}

}  // namespace

absl::Status SwitchProfile(const std::string& profile_file, const std::string& url) {
  ASSIGN_OR_RETURN(const ClientProfile before, LoadProfile(profile_file));
  const std::string beside = (Path(profile_file).parent_path() / "records.vault").lexically_normal().string();
  RETURN_IF_ERROR(CopySecretFile(before.vault_file + ".key", beside + ".key"));
  RETURN_IF_ERROR(
      CopySecretFile(before.lookup_seed_file, Path(beside).replace_filename("lookup.seed").string()));
  RETURN_IF_ERROR(MergeErasures(ErasuresFile(before.vault_file), ErasuresFile(beside)));
  ASSIGN_OR_RETURN(const Bytes old, files::ReadWholeFile(profile_file, kMaxProfileBytes));
  std::string text = fmt::format("vault = {}\n", Json(url).dump());
  for (const absl::string_view line : absl::StrSplit(absl::StripTrailingAsciiWhitespace(old), '\n')) {
    std::string key(line.substr(0, line.find('=')));
    std::erase_if(key, [](char c) { return absl::ascii_isspace(c) || c == '"' || c == '\''; });
    if (key != "vault") text += std::string(line) + "\n";
  }
  std::error_code ignored;
  const auto mode = static_cast<int>(std::filesystem::status(profile_file, ignored).permissions()) & 0777;
  RETURN_IF_ERROR(files::WriteFileAtomically(profile_file, text, mode));
  if (LoadProfile(profile_file).ok()) return absl::OkStatus();
  RETURN_IF_ERROR(files::WriteFileAtomically(profile_file, old, mode));
  return absl::FailedPreconditionError(
      profile_file + " could not be changed: write the database's address into it, as `vault`");
}

absl::StatusOr<MergeResult> MergeOffice(Registrar& registrar, Vault& vault, const std::string& code,
                                        const ClientProfile& other, const Opener& opener,
                                        const OnMoving& on_progress) {
  const ClientProfile& own = registrar.profile();
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(other));
  if (other.agency != own.agency || trust.network() != registrar.trust().network() || other.batch_key_id == 0)
    return absl::InvalidArgumentError(
        fmt::format("it is not the profile of an office of {} in this network", own.agency));
  if (OfficeOf(other) == OfficeOf(own) || !other.vault_url.empty())
    return absl::InvalidArgumentError("it is the profile of this office itself, or has no vault of its own");
  ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault).Find(code));
  const bool has_lists = !other.status_lists_url.empty();
  if (has_lists && files::FileExists(Path(other.members_file).replace_filename("signer.crt")) &&
      (own.status_lists_url.empty() || !LoadSigner(own).ok())) {
    return absl::FailedPreconditionError(
        "that office has status lists, which this one must go on signing: give this profile `status_lists` "
        "and a signer first (docs/specification/documents.md)");
  }
  {
    const absl::StatusOr<std::unique_ptr<Vault>> source =
        Vault::Open(other.vault_file, opener, /*create=*/false, SystemUser());
    if (ReasonOf(source.status()) != "vault_moved") RETURN_IF_ERROR(source.status());
    if (source.ok()) {
      RETURN_IF_ERROR(CompareWithLedger(registrar, other, **source));
      RETURN_IF_ERROR(MappingStore(**source).Import(MappingFilesBeside(other.members_file)).status());
    }
  }
  return Executor(registrar).Merge(
      {other.vault_file, opener, office.id, OfficeOf(other), other.status_lists_url}, on_progress,
      std::bind_front(CheckMerged, std::ref(vault)));
}

bool AreKeysStopped(const ledger::Trust& trust, const std::string& agency, const MergedVault& merged) {
  const ledger::Agency* const found = trust.registry().FindAgency(agency);
  return found == nullptr || std::ranges::count(KeysOfOffice(*found, merged.ledger_office), ledger::kOpenEnd,
                                                &ledger::BatchKey::valid_until) == 0;
}

absl::StatusOr<MergedKeys> CheckMergedKeys(Registrar& registrar, const MergedVault& merged) {
  ASSIGN_OR_RETURN(const uint64_t made, TransactionsOf(registrar, merged.ledger_office));
  return MergedKeys{AreKeysStopped(registrar.trust(), registrar.profile().agency, merged),
                    made - std::min(made, merged.transactions)};
}

}  // namespace symbolon::office
