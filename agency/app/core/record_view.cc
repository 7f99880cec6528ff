#include "app/core/record_view.h"

#include <fmt/format.h>

#include "app/core/context.h"
#include "base/error_reason.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "office/model/retention.h"
#include "office/rules/correct.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::app {
namespace {

const char* StandingName(const office::Version& version) {
  if (version.standing == office::Standing::kEnded) return "revoked";
  if (version.standing != office::Standing::kValid) return "about to be revoked";
  return version.attestation ? "published" : "on its way";
}

// Until a restored vault is compared with the ledger, it has not repeated its erasures.
absl::StatusOr<bool> AwaitsDecisionOfActor(office::Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const bool is_restoring, office::RecoveryNotes(vault).IsRestoring());
  ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(const office::Access access, vault.records().AccessTo(id));
  return !is_restoring && version.undecided && access == office::Access::kChange;
}

// Fills in all but what the record says about people.
absl::Status DescribeVersion(office::Vault& vault, RecordId id, const office::HeldRecord& held,
                             RecordView& view) {
  ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(const office::Access access, vault.records().AccessTo(id));
  if (held.office && *held.office != office::kWholeAgency) {
    ASSIGN_OR_RETURN(const office::OfficeEntry owner, office::Offices(vault).Get(*held.office));
    view.office = OfficeName{owner.code, owner.name};
  }
  ASSIGN_OR_RETURN(const Bytes filed, office::Filings(vault).FiledNumber(id, held.number));
  if (filed != held.number) view.filed_as = filed;
  view.number = held.number;
  view.number_as_registered = held.AsRegistered();
  view.id = id;
  view.standing = StandingName(version);
  view.published = TimeText(version.time_ms);
  ASSIGN_OR_RETURN(const uint64_t until_ms, vault.records().KeepUntil(id));
  if (until_ms != office::kKeptForEver) view.keep_until = TimeText(until_ms);
  view.attestation_number = version.attestation;
  ASSIGN_OR_RETURN(view.state, StateInVault(vault, version));
  view.suspended = view.state.status == "suspended";
  if (view.state.unsent) view.unsent = true;
  view.restricted = office::IsRestricted(held);
  view.may_change = access == office::Access::kChange;
  return absl::OkStatus();
}

}  // namespace

Attributes AttributesOf(const identity::Record& record) {
  Attributes attributes;
  for (const identity::Slot& slot : record.type->slots) {
    if (const std::optional<Bytes>& value = record.values[slot.number])
      attributes[std::string(slot.name)] = slot.type == identity::ValueType::kBytes ? ToHex(*value) : *value;
  }
  return attributes;
}

std::string RecordView::Title() const {
  return attributes.empty()
             ? number
             : fmt::format("{} {}{}: {}", record_type, number_as_registered,
                           filed_as ? " (now " + *filed_as + ")" : "", office::NamesAndDates(record));
}

absl::StatusOr<std::vector<RecordView>> Context::View(const std::vector<RecordId>& ids,
                                                      IfWithheld if_withheld, ShownAs shown_as) {
  if (policy_.audit == Audit::kNone || policy_.audit == Audit::kLookUp)
    return absl::InternalError(
        fmt::format("the audit rule of `{}` allows it to show no record", policy_.name));
  RETURN_IF_ERROR(OpenVault());
  const office::ReadScope reads = vault().CacheReads();
  office::ReadAhead(vault()).Views(ids);
  std::vector<RecordView> views;
  for (const RecordId id : ids) {
    const absl::Status shown = vault().records().CheckMayShow(id);
    const bool is_undecided = ReasonOf(shown) == office::kNeedsDecision;
    const bool to_correct = is_undecided && if_withheld == IfWithheld::kToCorrect;
    const bool is_readable =
        shown.ok() || to_correct || (is_undecided && if_withheld == IfWithheld::kNumberOnly);
    const absl::StatusOr<office::HeldRecord> held = is_readable ? vault().records().Record(id) : shown;
    if (if_withheld != IfWithheld::kFail &&
        (absl::IsNotFound(held.status()) || (is_undecided && !is_readable)))
      continue;
    RETURN_IF_ERROR(held.status());
    RecordView view(*held->record.type);
    RETURN_IF_ERROR(DescribeVersion(vault(), id, *held, view));
    ASSIGN_OR_RETURN(const bool has_values, to_correct ? AwaitsDecisionOfActor(vault(), id) : shown.ok());
    if (has_values) {
      view.record = held->record;
      view.attributes = AttributesOf(held->record);
      view.follows = office::LatinThatFollows(held->record);
    }
    views.push_back(std::move(view));
  }
  if (!views.empty()) RETURN_IF_ERROR(NoteShown(IdsIn(views), shown_as));
  return views;
}

absl::StatusOr<RecordView> Context::View(RecordId id) {
  ASSIGN_OR_RETURN(std::vector<RecordView> views, View({id}, IfWithheld::kFail, ShownAs::kOpened));
  return std::move(views.front());
}

absl::StatusOr<RecordView> Context::ViewToCorrect(RecordId id) {
  RETURN_IF_ERROR(OpenVault());
  ASSIGN_OR_RETURN(const bool awaits, AwaitsDecisionOfActor(vault(), id));
  if (!awaits) return View(id);
  ASSIGN_OR_RETURN(std::vector<RecordView> views, View({id}, IfWithheld::kToCorrect, ShownAs::kOpened));
  if (views.empty()) return office::NoSuchRecord();
  return std::move(views.front());
}

absl::StatusOr<std::map<RecordId, RecordView>> Context::ViewById(const std::vector<RecordId>& ids,
                                                                 IfWithheld if_withheld, ShownAs shown_as) {
  std::map<RecordId, RecordView> by_id;
  if (ids.empty()) return by_id;
  ASSIGN_OR_RETURN(const std::vector<RecordView> views, View(ids, if_withheld, shown_as));
  for (const RecordView& view : views) by_id.emplace(view.id, view);
  return by_id;
}

Omittable<std::vector<CauseSource>> SourcesOf(const office::Causes& causes) {
  Omittable<std::vector<CauseSource>> all{};
  if (std::ranges::all_of(causes, [](const office::Cause& one) { return one.source.empty(); })) return all;
  all.emplace();
  const bool has_tables = std::ranges::count(causes, office::Cause::kTable, &office::Cause::kind) > 1;
  for (const office::Cause& one : causes) {
    if (has_tables && one == office::Cause::OfTable(""))
      continue;  // A clerk lifts it together with another table's.
    all->push_back({std::string(office::Cause::kNames[one.kind]), one.Reference()});
  }
  return all;
}

}  // namespace symbolon::app
