#include "tests/office/world/judge.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "tests/office/world/violation.h"

namespace symbolon::world {
namespace {

std::string WhyRed(const Fate& fate) {
  constexpr const char* kLives[] = {"must wait", "arrived revoked", "", "is revoked", "is erased"};
  if (!fate.IsLive()) return kLives[static_cast<int>(fate.life)];
  return "is suspended for " + (fate.IsDeceased() ? "death" : *fate.causes.begin());
}

std::string ObjectionToValues(const Fate& fate, const Values& values) {
  for (const auto& [name, value] : fate.by_hand) {
    if (!values.contains(name) || !absl::EqualsIgnoreCase(values.at(name), value))
      return "a correction by hand is lost";
  }
  return MarkIn(values).edition == fate.edition ? "" : "the paper has other values than were published";
}

std::string ObjectionToCode(const Fate& fate, const Sighting& seen) {
  if (!fate.IsLive())
    return seen.code.value_or(Verdict::kRevoked) == Verdict::kRevoked ? ""
                                                                      : "not revoked: it " + WhyRed(fate);
  if (!seen.code) return "a published record has no paper";
  if (fate.IsGood() && seen.code != Verdict::kGreen) return "false red code";
  if (!fate.IsGood() && seen.code != Verdict::kSuspended) return "revoked: it " + WhyRed(fate);
  return ObjectionToValues(fate, seen.values);
}

std::string ObjectionToLookup(const Fate& fate, Sighting seen) {
  if (!seen.lookup) return "";
  if (fate.life == Life::kRevoked && fate.paper_has_year && !seen.of_register.empty())
    seen.lookup = seen.of_register.at(*fate.paper_has_year);
  if (seen.is_disputed && fate.IsLive())
    return seen.lookup == Verdict::kAmber ? "" : "a look-up hides that two offices disagree";
  if (seen.lookup != Verdict::kAmber)
    return fate.IsGood() && seen.lookup != Verdict::kGreen ? "false red look-up" : "";
  if (seen.tags_are_due || fate.may_lack_tags || (!fate.IsLive() && fate.life != Life::kRevoked)) return "";
  if (fate.IsGood()) return "a look-up misses a good paper";
  return seen.office_lacks_tags ? "" : "a look-up is not red: it " + WhyRed(fate);
}

// Empty if the sighting fits this fate.
std::string ObjectionTo(const Fate& fate, const Sighting& seen) {
  if (!fate.IsGood() && seen.code == Verdict::kGreen) return "false green code: it " + WhyRed(fate);
  if (!fate.IsGood() && seen.lookup == Verdict::kGreen) return "false green look-up: it " + WhyRed(fate);
  if (fate.is_in_doubt) return "";
  const std::string objection = ObjectionToCode(fate, seen);
  return objection.empty() ? ObjectionToLookup(fate, seen) : objection;
}

void UndoLife(const Fate& before, const Fate& after, Fate& fate) {
  const bool was_attested_later = after.life == Life::kBarred && fate.life == Life::kRevoked;
  if ((fate.life != after.life && !was_attested_later) || fate.is_ended_by_clerk || before.life == after.life)
    return;
  fate.life = before.life;
  // Undoing a record's return leaves it with whoever had revoked it.
  if (before.life == Life::kRevoked) fate.is_ended_by_clerk = before.is_ended_by_clerk;
}

// A revoked record has values, too. They show again if its revocation is undone.
void UndoValues(const Fate& before, const Fate& after, Fate& fate) {
  const bool had_values = before.IsLive() || before.life == Life::kRevoked;
  if (had_values && fate.edition == after.edition) fate.edition = before.edition;
}

}  // namespace

bool Fate::IsDeceased() const {
  return std::ranges::any_of(causes, [](const std::string& cause) { return cause.starts_with("death"); });
}

void Judge::Note(const Entry& entry, Effect effect, const Decision& decision) {
  if (effect == Effect::kNo) return;
  ++decisions_[entry.id];
  std::set<Fate> next;
  for (Fate fate : fates_[entry.id]) {
    if (effect == Effect::kMaybe) next.insert(fate);
    const bool begins_anew = fate.begins_anew || fate.life == Life::kErased,
               was_there = fate.life != Life::kAbsent;
    decision(fate);
    fate.begins_anew = begins_anew || (was_there && fate.life == Life::kAbsent);
    if (fate.IsLive()) fate.paper_has_year.reset();
    fate.is_provisional &= fate.causes.contains("table");
    if (fate.IsLive()) {
      fate.refused_editions.clear();
      fate.is_number_refused = false;
    }
    next.insert(std::move(fate));
  }
  fates_[entry.id] = std::move(next);
}

bool Judge::Surely(const Entry& entry, const Question& holds) const {
  return std::ranges::all_of(fates_[entry.id], holds);
}

bool Judge::Possibly(const Entry& entry, const Question& holds) const {
  return std::ranges::any_of(fates_[entry.id], holds);
}

void Judge::Undo(const Entry& entry, Effect effect, const Judge& before, const Judge& after) {
  if (before.FatesOf(entry).size() * after.FatesOf(entry).size() > 1)
    effect = std::min(effect, Effect::kMaybe);
  for (const Fate& then : before.FatesOf(entry)) {
    for (const Fate& next : after.FatesOf(entry)) {
      Note(entry, effect, [&](Fate& fate) { UndoLife(then, next, fate); });
      Note(entry, effect, [&](Fate& fate) { UndoValues(then, next, fate); });
      if (then.IsSuspendedByTable() && !next.IsSuspendedByTable())
        Note(entry, effect, [](Fate& fate) { fate.causes.insert("table"); });
      if (then.causes.contains("table") == next.causes.contains("table")) continue;
      Note(entry, effect, [&](Fate& fate) {
        fate.causes.erase("table");
        if (then.causes.contains("table")) fate.causes.insert("table");
      });
    }
  }
}

// A table in between may have said the same again, so only the values are sure to be taken back.
void Judge::UndoInLaterState(const Entry& entry, const Judge& before, const Judge& after) {
  Undo(entry, Effect::kMaybe, before, after);
  Note(entry, Effect::kYes, [&](Fate& fate) {
    const Fate& next = *after.FatesOf(entry).rbegin();
    // A record that was entered anew after an erasure owes none of its values to the undone table.
    if (fate.begins_anew && !next.begins_anew) return;
    UndoValues(*before.FatesOf(entry).rbegin(), next, fate);
  });
}

void Judge::See(const Entry& entry, const Sighting& sighting) {
  std::set<Fate>& fates = fates_[entry.id];
  std::set<std::string> objections;
  const bool is_in_doubt = Possibly(entry, &Fate::is_in_doubt);
  std::erase_if(fates, [&](const Fate& fate) {
    return !objections.insert(ObjectionTo(fate, sighting)).first->empty();
  });
  Demand(!fates.empty(), fmt::format("{}{}; {}", fmt::join(objections, ", or "),
                                     is_in_doubt ? " (restored)" : "", entry.Title()));
}

bool Judge::Restore(const Entry& entry, const Judge& backup) {
  const bool has_lost_nothing = decisions_[entry.id] == backup.decisions_[entry.id];
  // The vault cannot know whether it has lost a second cause, so it may leave the end of a suspension to a clerk.
  Note(entry, Effect::kMaybe, [](Fate& fate) {
    if (!fate.causes.empty()) fate.causes.insert("restore");
  });
  if (has_lost_nothing) return false;
  std::set<Fate> next;
  for (const Fate& then : backup.fates_[entry.id]) {
    for (Fate fate : fates_[entry.id]) {
      fate.is_in_doubt = true;
      fate.protects = fate.protects && then.protects;
      fate.refused_editions = then.refused_editions;
      fate.is_number_refused = then.is_number_refused;
      // A death that was lifted after the backup stands again, until a clerk lifts it once more.
      fate.was_deceased |= then.IsDeceased() || then.was_deceased;
      // A record that the backup lacks is new to the vault, so a clerk compares it with deaths as at its first publication.
      fate.begins_anew |= then.life == Life::kAbsent;
      // The ledger tells nothing of a row that was never attested.
      if (fate.life == Life::kBarred) fate.life = then.life;
      if (fate.life == Life::kAbsent) fate.causes = then.causes;
      next.insert(std::move(fate));
    }
  }
  fates_[entry.id] = std::move(next);
  return true;
}

}  // namespace symbolon::world
