#include "tests/office/world/rows.h"

#include <fmt/ranges.h>

#include <utility>

#include "app/tasks/cases.h"

namespace symbolon::world {
namespace {

Entries OthersOfPerson(World& world, const Entry& entry) {
  return world.Where([&](const Entry& other) {
    return other.id != entry.id && other.site == entry.site && other.person == entry.person &&
           world.given.contains(other.id);
  });
}

std::optional<uint64_t> OpenCaseOf(World& world, const Entry& entry) {
  for (const app::ShownCase& one : Must(world.sites[entry.site].Ask(app::ListCases(), entry.office)).cases) {
    if (one.row && MarkIn({one.row->attributes.begin(), one.row->attributes.end()}).entry == entry.id)
      return one.id;
  }
  return std::nullopt;
}

// After a restore, another case may have the same number.
bool WaitsAsRestricted(World& world, const Entry& entry) {
  const auto form = world.restricted_forms.find(entry.id);
  return form != world.restricted_forms.end() && !world.sites[entry.site].was_restored &&
         OpenCaseOf(world, entry) == form->second;
}

}  // namespace

ExpectedRow::ExpectedRow(World& world, Entry& entry, std::string status, Wish wish)
    : world_(world),
      entry_(entry),
      status_(std::move(status)),
      wish_(wish),
      must_wait_(!wish.decides_valid && status_ == "valid" && MustWait(world, entry)),
      may_wait_(MayWait(world, entry)),
      waits_as_restricted_(WaitsAsRestricted(world, entry)) {
  world.given.insert(entry.id);
  ++entry.times_given;
  if ((wish.has_statuses || status_ != "valid") && !wish.is_of_opencrvs) {
    const std::string row = fmt::format("{} {}", status_, entry.Row(false));
    entry.is_overruled &= std::exchange(entry.last_row, row) == row;
  }
  if (wish.decides_valid && (entry.kind == Kind::kLatePassport || entry.kind == Kind::kStatus) &&
      !world.IsLive(entry))
    world.disowned.insert(entry.id);
  if (wish.corrects && entry.edition > 0)
    (wish.is_of_opencrvs ? entry.was_corrected_in_opencrvs : entry.was_corrected_in_table) = true;

  const auto is_current = [&](const Fate& fate) { return fate.edition == entry.edition || !wish.corrects; };
  if (!world.IsLive(entry) || !world.judge.Surely(entry, is_current)) world.may_be_replaced.insert(entry.id);
}

// Twins and namesakes are no reason to wait, and neither is a lost document.
bool MayWait(World& world, const Entry& entry) {
  const Site& site = world.sites[entry.site];
  const auto is_erased = [](const Fate& fate) { return fate.life == Life::kErased; };
  if (entry.kind == Kind::kLatePassport && world.judge.Possibly(entry, &Fate::IsDeceased)) return true;
  if (site.lost_types.contains(entry.TypeOnLedger()) || world.judge.Possibly(entry, is_erased)) return true;
  // A protection status is a document, too. If a death's record is gone, nobody knows whether it was granted later.
  const bool is_document = entry.IsDocument() || entry.kind == Kind::kStatus;
  return std::ranges::any_of(OthersOfPerson(world, entry), [&](const Entry* other) {
    return world.judge.Possibly(*other, [&](const Fate& fate) {
      if ((fate.IsDeceased() || fate.was_deceased) && is_document) return true;
      const bool states_its_number = entry.has_personal_number && other->has_personal_number;
      if (is_document && states_its_number && other->Type() == "birth" && fate.was_fraud) return true;
      const bool is_lost =
          other->IsDocument() && fate.IsLive() && fate.causes == std::set<std::string>{"lost"};
      return other->Type() == entry.Type() && !fate.IsGood() && !is_lost;
    });
  });
}

bool MustWait(World& world, const Entry& entry, const Entries& ignored) {
  return std::ranges::any_of(OthersOfPerson(world, entry), [&](const Entry* other) {
    if (std::ranges::count(ignored, other) > 0) return false;
    return world.judge.Surely(*other, [&](const Fate& fate) {
      if (fate.is_in_doubt || !world.AreLinked(entry, *other)) return false;
      if (entry.kind == Kind::kLatePassport) return fate.IsLive() && fate.IsDeceased();
      // A mere duplicate does not hold the record that a clerk has chosen as its survivor.
      if (fate.is_ended_by_clerk && fate.causes.empty() && world.compared.contains({other->id, entry.id}))
        return false;
      const bool has_ended = fate.life == Life::kRevoked || (fate.IsLive() && !fate.IsGood());
      return entry.Type() == "birth" && other->Type() == "birth" && has_ended;
    });
  });
}

bool HasCancelledCopy(World& world, const Entry& entry) {
  const auto is_cancelled = [](const Fate& fate) {
    return fate.life == Life::kRevoked && !fate.is_ended_by_clerk;
  };
  return entry.Type() == "birth" &&
         std::ranges::any_of(OthersOfPerson(world, entry), [&](const Entry* other) {
           return other->Type() == "birth" && world.judge.Possibly(*other, is_cancelled);
         });
}

bool ExpectedRow::IsKeptRefused(const Fate& fate) const {
  return fate.IsRefused(entry_.edition) && !(wish_.is_by_clerk && wish_.decides_valid);
}

// A passport that was issued after a confirmed death waits. Whoever accepts it says that its holder is somebody else.
void ExpectedRow::NoteOtherPerson(Effect effect) const {
  const auto is_new = [&](const Fate& fate) { return fate.life == Life::kAbsent && !IsKeptRefused(fate); };
  if (effect != Effect::kYes || !wish_.decides_valid || entry_.kind != Kind::kLatePassport ||
      !world_.judge.Surely(entry_, is_new))
    return;
  for (const Entry* const other : OthersOfPerson(world_, entry_)) {
    if (!world_.IsLive(*other) || !world_.AreLinked(entry_, *other)) continue;
    for (const Entry* const death : world_.Where(&Entry::IsDeath)) {
      const auto has_died = [&](const Fate& fate) {
        return fate.causes.contains(fmt::format("death {}", death->id));
      };
      if (world_.judge.Surely(*other, has_died)) world_.deaths_of_others.emplace(death->id, entry_.id);
    }
  }
}

// The judge of the guarantees says exactly when the copy of a restricted birth is restricted, or gets no tags.
void ExpectedRow::NoteRestrictedCopy() const {
  if (entry_.Type() != "birth" || !entry_.has_personal_number || world_.IsLive(entry_)) return;
  for (const Entry* const other : OthersOfPerson(world_, entry_)) {
    if (other->Type() != "birth" || !other->has_personal_number ||
        !world_.judge.Possibly(*other, &Fate::is_restricted))
      continue;
    world_.judge.Note(entry_, Effect::kMaybe, [&](Fate& fate) {
      fate.may_lack_tags = true;
      fate.is_restricted |= other->office == entry_.office;
    });
  }
}

void ExpectedRow::Admit(Fate& fate) const {
  fate.life = Life::kLive;
  fate.is_ended_by_clerk = fate.lacks_ground = false;
  fate.edition = entry_.edition;
  if (status_ == "suspended") fate.causes.insert("table");
  if (wish_.restricts || waits_as_restricted_) fate.is_restricted = fate.may_lack_tags = true;
}

// A record that a person brings back keeps its suspensions and corrections, unless these were erased or lost.
void ExpectedRow::Return(Fate& fate) const {
  const bool is_unknown = fate.life == Life::kErased || fate.life == Life::kBarred || fate.is_in_doubt;
  if (!(wish_.again && (is_unknown || fate.life == Life::kRevoked)) && !(wish_.decides_valid && is_unknown))
    return;
  if (must_wait_ && entry_.Type() == "birth" && !is_unknown) return;
  // What a clerk has ended returns only by a decision, and what a clerk has refused by no job.
  const bool is_ended_by_clerk = fate.life == Life::kErased || (fate.is_ended_by_clerk && !fate.lacks_ground);
  if (!fate.is_in_doubt && ((is_ended_by_clerk && !wish_.decides_valid) || IsKeptRefused(fate))) return;
  if (fate.is_in_doubt) fate = {.protects = fate.protects, .is_in_doubt = fate.is_in_doubt};
  if (fate.life == Life::kErased) fate = {.protects = fate.protects, .was_deceased = fate.was_deceased};
  Admit(fate);
}

void ExpectedRow::NoteStatus(Effect effect, const std::string& refusal) const {
  // The status of a published record counts even if the row's values differ or wait.
  const bool is_about_values = refusal == "changed_since_published" || refusal == "needs_decision";
  const bool counts = is_about_values && wish_.has_statuses && !world_.is_renumbering &&
                      world_.border.Newest(entry_) != nullptr &&
                      world_.judge.Surely(entry_, [](const Fate& fate) {
                        return fate.IsLive() || fate.life == Life::kRevoked;
                      });
  const bool is_refused = !refusal.empty() && !counts;
  // A row that a clerk has overruled only opens a case, unless it has been absent since. The guarantees' judge knows which.
  const bool may_be_overruled = status_ == "suspended" && entry_.is_overruled;
  if (is_refused || may_be_overruled || world_.judge.Possibly(entry_, &Fate::is_in_doubt))
    effect = std::min(effect, Effect::kMaybe);
  world_.judge.Note(entry_, effect, [&](Fate& fate) {
    if (status_ == "revoked" && fate.life == Life::kAbsent) fate.life = Life::kBarred;
    if (fate.IsLive() && status_ == "suspended" && (!is_refused || !fate.causes.empty())) {
      const bool is_new = fate.causes.insert("table").second;
      fate.is_provisional = wish_.is_of_folder && (is_new || fate.is_provisional);
    }
    if (wish_.is_of_folder && status_ == "valid" && !is_refused && fate.is_provisional)
      fate.causes.erase("table");
    // A source can withdraw its suspension also while the record is revoked.
    if (fate.life == Life::kRevoked && wish_.has_statuses && status_ == "valid" && !is_refused)
      fate.LiftTable();
    if (!fate.IsLive() || !wish_.has_statuses) return;
    if (status_ == "revoked") fate.life = Life::kRevoked;
    if (status_ == "suspended") fate.causes.insert("table");
    if (status_ == "valid" && !is_refused) fate.LiftTable();
  });
  // The row of a revoked record is left out, but its suspension counts once the revocation is undone. So does that of a held row.
  if (status_ == "suspended") {
    world_.judge.Note(entry_, effect, [&](Fate& fate) {
      if (fate.life == Life::kRevoked || (is_refused && !fate.IsLive())) fate.causes.insert("table");
    });
  }

  if (status_ != "revoked") return;
  // The agreement to attest such rows is remembered, and after a restore any of them may have been erased.
  const bool is_sure = wish_.attests_revoked && !world_.sites[entry_.site].was_restored;
  world_.judge.Note(entry_, is_sure ? effect : std::min(effect, Effect::kMaybe), [&](Fate& fate) {
    if (fate.life != Life::kBarred) return;
    fate.life = Life::kRevoked;
    fate.paper_has_year = world_.sites[entry_.site].settings.numbers_have_year;
  });
}

void ExpectedRow::Settle(Effect effect, const std::string& refusal) const {
  Judge& judge = world_.judge;
  if (entry_.SuggestsRefugee())
    judge.Note(entry_, effect, [](Fate& fate) { fate.protects |= fate.life != Life::kErased; });
  if (status_ == "faulty") return;
  NoteRestrictedCopy();
  // A held form keeps its restriction for whoever publishes the record, unless its case is dismissed or lapses.
  if (wish_.restricts && may_wait_ && (!refusal.empty() || effect == Effect::kMaybe)) {
    judge.Note(entry_, Effect::kMaybe, [](Fate& fate) { fate.is_restricted = fate.may_lack_tags = true; });
    if (const auto id = OpenCaseOf(world_, entry_)) world_.restricted_forms[entry_.id] = *id;
  }
  // If both sources have changed a value, a clerk decides.
  const bool may_conflict =
      wish_.is_of_opencrvs ? entry_.was_corrected_in_table : entry_.was_corrected_in_opencrvs;
  if (!refusal.empty()) {
    world_.Trace(fmt::format("    refused {}: {}", entry_.Title(), refusal));
    const auto is_plain = [&](const Fate& fate) {
      if (fate.causes.contains("table") || fate.causes.contains("opencrvs")) return false;
      if (fate.is_in_doubt || fate.IsRefused(entry_.edition) || status_ != "valid") return false;
      // Undoing the table that added a record does not undo a later table's correction.
      if (fate.life == Life::kAbsent && fate.begins_anew && may_conflict) return false;
      if (fate.life == Life::kAbsent) return !may_wait_ && !MayWait(world_, entry_);
      return fate.IsLive() && ((wish_.corrects && !may_conflict) || fate.edition == entry_.edition);
    };
    // The table has no year for a number of OpenCRVS, and a new number that lacks a part is in doubt.
    const bool is_in_doubt = refusal == "incomplete_number" && entry_.is_in_opencrvs &&
                             world_.sites[entry_.site].settings.numbers_have_year &&
                             !judge.Surely(entry_, &Fate::IsLive);
    Demand(world_.is_renumbering || is_in_doubt || !judge.Surely(entry_, is_plain),
           fmt::format("a good row is refused with {}; {}", refusal, entry_.Title()));
  } else if (status_ != "revoked") {
    const bool is_revoked_there =
        judge.Possibly(entry_, [](const Fate& fate) { return fate.causes.contains("opencrvs"); });
    if (is_revoked_there) effect = std::min(effect, Effect::kMaybe);
    NoteOtherPerson(effect);
    judge.Note(entry_, std::min(effect, Effect::kMaybe), [&](Fate& fate) { Return(fate); });
    judge.Note(entry_, effect, [&](Fate& fate) {
      // What the table itself has revoked must return.
      if (fate.life == Life::kRevoked && !fate.is_ended_by_clerk && !fate.is_in_doubt) Return(fate);
      if (fate.life == Life::kAbsent && !must_wait_ && !IsKeptRefused(fate)) Admit(fate);
    });
    const bool may_stay = may_conflict && world_.kept_in_conflict.contains(entry_.id);
    judge.Note(entry_, may_stay ? std::min(effect, Effect::kMaybe) : effect, [&](Fate& fate) {
      if (fate.IsLive() && wish_.corrects) fate.edition = entry_.edition;
    });
  }
  NoteStatus(effect, refusal);
}

}  // namespace symbolon::world
