#include "office/executor/publish_lists.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <vector>

#include "api/status_list_numbers.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "ledger/snapshot/parts.h"
#include "office/executor/begin.h"
#include "office/vault/outbox/kept_lists.h"

namespace symbolon::office {
namespace {

constexpr size_t kAskedAtOnce = 1000;
constexpr uint64_t kMostEntriesBehind = 500;

std::string AddressOf(const OfficeLists& lists, uint64_t list) {
  return fmt::format("{}/{}", lists.url, api::FirstListOf(lists.office) + list);
}

// The lists of the vault itself, or of one that was merged.
struct ListOwner {
  OfficeLists lists;
  Secret<32> secret;
};

ListOwner OwnerOfLists(const Vault& vault, const MergedVault* merged, const OfficeLists& own) {
  if (merged == nullptr) return {own, vault.key().StatusListSecret()};
  return {{merged->lists_url.empty() ? own.url : merged->lists_url, merged->ledger_office},
          merged->key.StatusListSecret()};
}

// The places of one list that are taken.
struct TakenPlaces {
  ListPlace first;
  uint64_t count = 0;
};

absl::StatusOr<TakenPlaces> PlacesOfList(Vault& vault, uint64_t number) {
  const MergedVault* const merged =
      number >> kMergedShift == 0 ? nullptr : &vault.merged().at((number >> kMergedShift) - 1);
  const uint64_t first = (number - (merged == nullptr ? 0 : merged->List(0))) * documents::kRecordsPerList;
  ASSIGN_OR_RETURN(const RecordId next, vault.records().NextId());
  const uint64_t end = merged == nullptr ? PlaceOfId(vault.merged(), next).place : merged->count + 1;
  return TakenPlaces{{merged, first},
                     std::min<uint64_t>(documents::kRecordsPerList, end - std::min(first, end))};
}

// Asks the ledger about every place, and packs the answers as KeptLists does. What the vault has lost is revoked.
// `nodes` gets all that have answered, because the client may turn to another node and back.
absl::StatusOr<Bytes> StatusesOfPlaces(api::Client& client, Vault& vault, const TakenPlaces& places,
                                       std::set<std::string>& nodes) {
  const auto [first, count] = places;
  Bytes packed(documents::kRecordsPerList / 4, '\0');
  if (count > 0) ledger::SetRun(packed, {0, count, ledger::Status::kRevoked});
  if (first.place == 0) ledger::SetRun(packed, {0, 1, ledger::Status::kValid});  // ids begin with 1
  for (uint64_t next = std::max<uint64_t>(first.place, 1); next < first.place + count;) {
    ASSIGN_OR_RETURN(
        const std::vector<DueChange> versions,
        vault.records().Attested(IdOfPlace(vault.merged(), {first.merged, next}) - 1, kAskedAtOnce));
    std::vector<uint64_t> numbers;
    for (const DueChange& version : versions) numbers.push_back(version.attestation.value());
    if (numbers.empty()) break;
    ASSIGN_OR_RETURN(const auto answers,
                     client.GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, nullptr));
    nodes.insert(client.NodeName());
    ++next;
    for (size_t i = 0; i < versions.size(); ++i) {
      const auto [merged, place] = PlaceOfId(vault.merged(), versions[i].id);
      if (merged != first.merged) continue;
      if (place - first.place < count && answers[i] <= api::AttestationStatus::kSuspended)
        ledger::SetRun(packed, {place - first.place, 1, static_cast<ledger::Status>(answers[i])});
      next = place + 1;
    }
  }
  return packed;
}

// What another agency's node says must not outlast one signing.
bool AreOwnNodes(Registrar& registrar, const std::set<std::string>& nodes) {
  return std::ranges::all_of(nodes, [&](const std::string& node) {
    return DoubtedAgency(registrar.profile(), registrar.trust().registry(), node).empty();
  });
}

bool AsksOwnNode(Registrar& registrar) {
  return AreOwnNodes(registrar, {registrar.client().NodeName()});
}

// Returns everybody's changes after `since` and at least up to `last`, in two steps: a snapshot update ends at the newest
// signed head, and the entries give the rest. Fails with OutOfRange if there are too many.
absl::StatusOr<std::vector<ledger::StatusRuns>> StatusChangesBetween(Registrar& registrar, uint64_t since,
                                                                     uint64_t last) {
  // The registrar's client would turn to another agency's node if this one has no update, and lists cannot be put there.
  const auto node = ConnectTo(registrar.profile(), registrar.client().NodeName(), /*timeout_ms=*/10'000);
  const auto bytes =
      node.ok() ? (*node)->ReadSnapshot({api::SnapshotPart::Kind::kUpdate, since}) : node.status();
  ledger::SnapshotUpdate update;
  if (bytes.ok()) {
    ASSIGN_OR_RETURN(update, ledger::DecodeUpdate(*bytes, registrar.trust().network()));
    since = update.head.head.size;
  }
  if (since + 2 * kMostEntriesBehind < last) return absl::OutOfRangeError("too much has changed");
  ledger::UpdateBuilder rest;
  const auto add = [&](const api::LedgerEntry& entry) -> absl::Status {
    ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(entry.header));
    since = header.index;
    return rest.Add(header, static_cast<ledger::Verdict>(entry.verdict));
  };
  // The registrar's client could take some of the entries from another agency's node, unnoticed.
  api::Client& reader = node.ok() ? **node : registrar.client();
  if (since < last) RETURN_IF_ERROR(reader.ReadEntries(since + 1, last, add));
  if (since < last || !AsksOwnNode(registrar)) return absl::UnavailableError("the node has changed");
  return std::vector{std::move(update.runs), rest.Runs()};
}

// Brings the kept lists up to the ledger, and returns their position. Returns nothing if they cannot be used now.
absl::StatusOr<std::optional<uint64_t>> UpdateKeptLists(Registrar& registrar, Vault& vault, KeptLists& kept) {
  api::AsOf now;
  RETURN_IF_ERROR(registrar.client().GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, &now).status());
  // A batch without its receipt has no numbers here, so its changes would be passed over.
  ASSIGN_OR_RETURN(const std::vector<RecordId> pending, vault.outbox().Pending());
  if (!pending.empty() || !AsksOwnNode(registrar)) return std::nullopt;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> since, kept.Position());
  if (since == now.applied_index) return since;
  const auto steps = since && *since < now.applied_index
                         ? StatusChangesBetween(registrar, *since, now.applied_index)
                         : absl::OutOfRangeError("no position");
  if (!steps.ok() && !absl::IsOutOfRange(steps.status())) return std::nullopt;
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  if (!steps.ok()) RETURN_IF_ERROR(kept.Clear());
  for (size_t i = 0; steps.ok() && i < steps->size(); ++i) RETURN_IF_ERROR(kept.Apply((*steps)[i]));
  RETURN_IF_ERROR(kept.SetPosition(now.applied_index));
  RETURN_IF_ERROR(transaction.Commit());
  return now.applied_index;
}

// Reads a list in full while others have the turn. The position then goes back, because the list may lack their changes.
absl::Status ReadListAside(Registrar& registrar, Vault& vault, uint64_t number) {
  ASSIGN_OR_RETURN(KeptLists kept, KeptLists::Open(vault));
  ASSIGN_OR_RETURN(const auto before, UpdateKeptLists(registrar, vault, kept));
  if (!before) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TakenPlaces places, PlacesOfList(vault, number));
  absl::StatusOr<Bytes> packed;
  std::set<std::string> nodes;
  RETURN_IF_ERROR(registrar.WithoutKey([&, &client = registrar.client()] {
    return (packed = StatusesOfPlaces(client, vault, places, nodes)).status();
  }));
  ASSIGN_OR_RETURN(const auto after, kept.Position());
  if (!after || !AreOwnNodes(registrar, nodes)) return absl::OkStatus();
  RETURN_IF_ERROR(kept.SetPosition(std::min(*before, *after)));
  return kept.Put(number, *packed);
}

// `kept` is null if the kept lists are not current.
absl::StatusOr<std::vector<documents::DocumentStatus>> StatusesOfList(Registrar& registrar, Vault& vault,
                                                                      KeptLists* kept, uint64_t number,
                                                                      const TakenPlaces& places) {
  using enum documents::DocumentStatus;
  ASSIGN_OR_RETURN(std::optional<Bytes> packed, kept != nullptr ? kept->Get(number) : std::optional<Bytes>());
  if (!packed) {
    std::set<std::string> nodes;
    ASSIGN_OR_RETURN(packed, StatusesOfPlaces(registrar.client(), vault, places, nodes));
    if (kept != nullptr && AreOwnNodes(registrar, nodes)) RETURN_IF_ERROR(kept->Put(number, *packed));
  }
  std::vector statuses(documents::kRecordsPerList, kValid);
  for (const ledger::StatusRun& run : ledger::RunsIn(*packed))
    std::fill_n(&statuses[run.first], run.count,
                run.status == ledger::Status::kSuspended ? kSuspended : kRevoked);
  statuses.resize(places.count);
  return statuses;
}

// A vault's records are attested in the order of their places. Returns the attestation number at which a list begins, or
// nothing if it has no attested record yet.
absl::StatusOr<std::optional<uint64_t>> FirstAttestationFrom(Vault& vault, ListPlace place) {
  if (place.place == 0) return 0;
  ASSIGN_OR_RETURN(const auto next, vault.records().Attested(IdOfPlace(vault.merged(), place) - 1, 1));
  if (next.empty() || PlaceOfId(vault.merged(), next[0].id).merged != place.merged) return std::nullopt;
  return next[0].attestation.value() >= kOfPredecessor ? 0 : next[0].attestation.value();
}

absl::StatusOr<api::ListScope> ScopeOfList(Vault& vault, ListPlace first, uint32_t office, uint64_t entry) {
  ASSIGN_OR_RETURN(const auto begin, FirstAttestationFrom(vault, first));
  ASSIGN_OR_RETURN(const auto end,
                   FirstAttestationFrom(vault, {first.merged, first.place + documents::kRecordsPerList}));
  return api::ListScope{"", office, begin.value_or(0), end.value_or(UINT64_MAX), entry};
}

// A list that was signed before it was full claims all later attestations, so a change in a later list would outdate it.
absl::Status QueueListsWithOpenEnd(Vault& vault) {
  ASSIGN_OR_RETURN(const auto times, vault.outbox().SignedLists());
  for (auto list = times.begin(); list != times.end(); ++list) {
    const auto later = std::next(list);
    if (later == times.end() || later->second != 0 || later->first >> kMergedShift != 0) continue;
    const RecordId next_id =
        IdOfPlace(vault.merged(), {nullptr, (list->first + 1) * documents::kRecordsPerList});
    const absl::StatusOr<Version> next = vault.records().Get(next_id);
    if (!next.ok() || list->second < next->time_ms + ledger::kClocksDifferMs)
      RETURN_IF_ERROR(vault.outbox().MarkListSigned(list->first, 0));
  }
  return absl::OkStatus();
}

// Another agency's node could overstate the ledger's size, and posts would then overlook changes. It cannot forge a head.
absl::StatusOr<uint64_t> ProvedLedgerSize(Registrar& registrar) {
  const NodeHead head = AskForHead({}, registrar.client(), registrar.trust());
  RETURN_IF_ERROR(head.status);
  return head.size;
}

}  // namespace

OfficeLists ListsOf(const ClientProfile& profile) {
  return {profile.status_lists_url, OfficeOf(profile)};
}

documents::StatusReference StatusOfRecord(const Vault& vault, RecordId id, const OfficeLists& lists) {
  const ListPlace own = PlaceOfId(vault.merged(), id);
  const ListOwner owner = OwnerOfLists(vault, own.merged, lists);
  const documents::StatusPlace place = documents::StatusPlaceOf(owner.secret, own.place);
  return {AddressOf(owner.lists, place.list), place.index};
}

bool SignsLists(const ClientProfile& profile) {
  return !profile.status_lists_url.empty() && files::FileExists(SignerCertificate(profile));
}

absl::StatusOr<bool> HasDueLists(const ClientProfile& profile, Vault& vault) {
  if (!SignsLists(profile)) return false;
  ASSIGN_OR_RETURN(const std::vector<uint64_t> due, vault.outbox().DueLists());
  return !due.empty();
}

absl::StatusOr<uint64_t> PublishStatusLists(Registrar& registrar, Vault& vault, WhichLists which) {
  RETURN_IF_ERROR(LoadSigner(registrar.profile()).status());
  RETURN_IF_ERROR(Executor(registrar).FinishPending().status());
  if (which != WhichLists::kOld) RETURN_IF_ERROR(CheckNothingLost(registrar, vault));
  ASSIGN_OR_RETURN(const RecordId next, vault.records().NextId());
  const uint64_t newest = (PlaceOfId(vault.merged(), next).place - 1) / documents::kRecordsPerList;
  std::vector<uint64_t> numbers;
  for (uint64_t list = 0; list <= newest; ++list) numbers.push_back(list);
  for (const MergedVault& merged : vault.merged()) {
    for (uint64_t list = 0; merged.count > 0 && list <= merged.count / documents::kRecordsPerList; ++list)
      numbers.push_back(merged.List(list));
  }
  ASSIGN_OR_RETURN(KeptLists kept, KeptLists::Open(vault));
  RETURN_IF_ERROR(UpdateKeptLists(registrar, vault, kept).status());
  ASSIGN_OR_RETURN(const std::vector<uint64_t> at_hand, kept.Numbers());
  ASSIGN_OR_RETURN(const auto times, vault.outbox().SignedLists());
  for (const uint64_t number : numbers) {
    if (which == WhichLists::kAll || !std::ranges::binary_search(at_hand, number))
      RETURN_IF_ERROR(ReadListAside(registrar, vault, number));
    const bool is_old = times.contains(number) && times.at(number) + kListRenewedAfterMs < NowMs();
    const bool is_needed = which == WhichLists::kNeeded && (number == newest || !times.contains(number));
    if (!is_old && !is_needed && which != WhichLists::kAll) continue;
    // Only one is due at a time, because whoever has the turn signs all that are.
    RETURN_IF_ERROR(registrar.LetOthersWork());
    RETURN_IF_ERROR(Executor(registrar).FinishPending().status());
    RETURN_IF_ERROR(vault.outbox().MarkListSigned(number, 0));
    RETURN_IF_ERROR(PublishDueLists(registrar, vault));
  }
  return numbers.size();
}

absl::StatusOr<bool> AreListsBehind(api::Client& client, Vault& vault) {
  ASSIGN_OR_RETURN(KeptLists kept, KeptLists::Open(vault));
  ASSIGN_OR_RETURN(const std::optional<uint64_t> position, kept.Position());
  api::AsOf now;
  RETURN_IF_ERROR(client.GetStatus({0}, {}, &now).status());
  return position.value_or(0) + kMostEntriesBehind < now.applied_index;
}

absl::Status PublishDueLists(Registrar& registrar, Vault& vault) {
  ASSIGN_OR_RETURN(const bool has_due, HasDueLists(registrar.profile(), vault));
  if (!has_due) return absl::OkStatus();
  ASSIGN_OR_RETURN(const documents::DocumentSigner signer, LoadSigner(registrar.profile()));
  RETURN_IF_ERROR(registrar.CheckClock());
  // An old copy of the vault cannot tell which places belong to the records that it lacks.
  ASSIGN_OR_RETURN(const Lost lost, Executor(registrar).FindLost());
  const bool doubts_rest =
      std::ranges::any_of(lost.batches, [](const LostBatch& batch) { return batch.not_valid > 0; });
  api::Client& client = registrar.client();
  const auto now_s = static_cast<int64_t>(registrar.Now() / 1000);
  RETURN_IF_ERROR(QueueListsWithOpenEnd(vault));
  ASSIGN_OR_RETURN(const std::vector<uint64_t> due, vault.outbox().DueLists());
  ASSIGN_OR_RETURN(KeptLists kept, KeptLists::Open(vault));
  ASSIGN_OR_RETURN(const auto position, UpdateKeptLists(registrar, vault, kept));
  ASSIGN_OR_RETURN(const uint64_t entry, position ? *position : ProvedLedgerSize(registrar));
  absl::Status refused;
  for (const uint64_t number : due) {
    ASSIGN_OR_RETURN(const TakenPlaces places, PlacesOfList(vault, number));
    const MergedVault* const merged = places.first.merged;
    if (merged != nullptr && merged->is_of_predecessor) {
      RETURN_IF_ERROR(vault.outbox().MarkListSigned(number, registrar.Now()));
      continue;
    }
    const auto [lists, secret] = OwnerOfLists(vault, merged, ListsOf(registrar.profile()));
    const uint64_t list = places.first.place / documents::kRecordsPerList;
    if (list >= api::MaxListsOf(lists.office)) {
      return absl::OutOfRangeError(
          fmt::format("an office has at most {} status lists, so documents of its newer records cannot be "
                      "checked: publish "
                      "further records from a new office",
                      list));
    }
    ASSIGN_OR_RETURN(std::vector<documents::DocumentStatus> statuses,
                     StatusesOfList(registrar, vault, position ? &kept : nullptr, number, places));
    // A copy of a merged vault may have gone on publishing.
    if (doubts_rest || merged != nullptr)
      statuses.resize(documents::kRecordsPerList, documents::DocumentStatus::kSuspended);
    documents::ListOnLedger on_ledger{registrar.trust().network(), {}};
    ASSIGN_OR_RETURN(on_ledger.scope, ScopeOfList(vault, places.first, lists.office, entry));
    ASSIGN_OR_RETURN(
        const std::string token,
        documents::SignStatusList(signer, secret, list, AddressOf(lists, list), statuses, now_s, on_ledger));
    // A node that cannot store a list withdraws its former one, so it must hear of all that are due.
    absl::Status put = client.PutStatusList(api::FirstListOf(lists.office) + list, token);
    if (IsAway(put)) return put;
    refused.Update(put);
    if (put.ok()) RETURN_IF_ERROR(vault.outbox().MarkListSigned(number, registrar.Now()));
  }
  return refused;
}

}  // namespace symbolon::office
