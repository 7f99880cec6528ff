// What clerks and the administrator do.

#include "app/operations/filing.h"
#include "tests/office/world/guarantees/town.h"

namespace symbolon::world::guarantees {
namespace {

// Makes a step about a record that is valid or suspended.
template <void (*Decide)(Town&, const Entry&)>
void OnLiveRecord(Town& town) {
  const Entry* const entry = town.Draw(&Seen::IsLive);
  if (entry == nullptr) return;
  town.stage.Trace("a clerk opens the " + entry->Title());
  Decide(town, *entry);
  town.judge->SeeAfterClerk(town.Look());
}

void FillInForm(Town& town) {
  const Entry* const entry = town.Draw([](const Seen& seen) { return seen.status == Status::kAbsent; });
  if (entry == nullptr) return;
  app::AddRecord form = FormOf(*entry);
  form.restricted = town.OneIn(3);
  if (town.OneIn(4)) form.decide = "valid";
  town.stage.Trace(fmt::format("a clerk enters the {}: restricted={:d} decide='{}'", entry->Title(),
                               form.restricted, form.decide));
  const auto reply = town.stage.Do(entry->office, form);
  town.judge->SeeAfterJob({.source = kClerk,
                           .rows = {{entry->id, {FilledIn(entry->Row(false))}}},
                           .restricts = form.restricted,
                           .is_clerks_word = !form.decide.empty(),
                           .was_warned = !reply.warnings.empty()},
                          town.Look());
}

// A correction may have to wait, and then changes nothing.
void Correct(Town& town, const Entry& entry) {
  const auto [name, value] = town.DrawChange(entry);
  town.stage.Trace(fmt::format("  {}={}", name, value));
  town.stage.Try(entry.office, app::CorrectRecord{The(entry), {name + "=" + value}}).IgnoreError();
}

// The register, which knows nothing of the adoption, may go on correcting the birth.
void Adopt(Town& town) {
  const Entry& entry = town.entries[town.OneIn(4) ? Town::kSecondBirth : Town::kBirth];
  if (!town.SeenOf(entry).IsLive()) return;
  const std::string family = town.NewName();
  town.stage.Trace(fmt::format("the family {} adopts the child of the {}", family, entry.Title()));
  app::CorrectRecord request{
      The(entry), {"family_name=" + family, "mother_family_name=" + family, "father_family_name="}};
  (town.OneIn(2) ? request.unlinked : request.adoption) = true;
  if (town.stage.Try(entry.office, request, "court_order").ok()) town.judge->NoteAdoption(entry.id);
  town.judge->SeeAfterClerk(town.Look());
  if (town.OneIn(2)) ExportChange(town, entry);
}

void Suspend(Town& town, const Entry& entry) {
  const std::string ground = town.OneOf(std::array{"lost", "court_order", "fraud"});
  town.stage.Do(entry.office, app::SuspendRecord{The(entry)}, ground);
  town.judge->NoteSuspension(entry.id, ground);
}

// A clerk lifts a clerk's suspension by its ground. Or a paper is found, which is no answer to a grave suspension.
void Reinstate(Town& town, const Entry& entry) {
  const auto& suspensions = town.judge->About(entry.id).suspensions;
  const auto own =
      std::ranges::find_if(suspensions, [](const auto& one) { return one.first.starts_with(kClerk); });
  const bool are_grave =
      std::ranges::all_of(suspensions, [](const auto& one) { return IsGrave(one.second); });
  if (!suspensions.empty() && are_grave && (own == suspensions.end() || town.OneIn(2))) {
    town.stage.Try(entry.office, app::ReinstateRecord{The(entry)}, "lost").IgnoreError();
  } else if (own != suspensions.end()) {
    const std::string ground = own->second;
    town.stage.Do(entry.office, app::ReinstateRecord{The(entry)}, ground);
    town.judge->NoteReinstatement(entry.id, ground);
  }
}

void Revoke(Town& town, const Entry& entry) {
  const std::string ground = town.OneOf(std::array{"fraud", "court_order", "error"});
  town.stage.Do(entry.office, app::RevokeRecords{The(entry)}, ground);
  town.judge->NoteRevocation(entry.id, ground);
}

void Restrict(Town& town, const Entry& entry) {
  town.stage.Do(entry.office, app::RestrictRecord{SelectorOf(entry)});
  town.judge->NoteRestriction(entry.id);
}

// The register may put the duplicate on hold before or after the clerk's act.
void Deduplicate(Town& town) {
  const Entry *duplicate = &town.entries[Town::kSecondBirth], *survivor = &town.entries[Town::kBirth];
  if (town.OneIn(2)) std::swap(duplicate, survivor);
  for (const Entry* const entry : {survivor, duplicate}) {
    if (town.SeenOf(*entry).status == Status::kAbsent) ExportPlainly(town, *entry);
  }
  if (!town.SeenOf(*duplicate).IsLive() || !town.SeenOf(*survivor).IsLive() ||
      duplicate->office != survivor->office)
    return;
  if (town.OneIn(3)) ExportStatus(town, *duplicate, Status::kSuspended);
  town.stage.Trace("a clerk keeps the " + survivor->Title());
  town.stage.Do(
      duplicate->office,
      app::RevokeDuplicates{The(*duplicate), town.stage.Show(*survivor).value().attestation_number});
  town.judge->NoteDuplicate(duplicate->id, survivor->id);
  town.judge->SeeAfterClerk(town.Look());
  if (town.OneIn(2))
    ExportStatus(town, *duplicate,
                 town.OneOf(std::array{Status::kValid, Status::kSuspended, Status::kRevoked}));
  if (town.OneIn(2)) ExportPlainly(town, *survivor);
}

// Only cases with a row are accepted, because all sources here are different, and Deduplicate settles duplicates.
void AnswerCase(Town& town) {
  const std::string office = town.OneIn(3) ? town.entries[Town::kSecondBirth].office : town.north;
  std::vector<app::ShownCase> cases = town.stage.Cases(office);
  std::erase_if(cases, [](const app::ShownCase& one) { return one.reason == "past_limit"; });
  if (cases.empty()) return;
  const app::ShownCase& one = cases[town.Below(cases.size())];
  const bool accepts = one.can_accept && town.judge->KnowsRowOf(one.id) && town.OneIn(3);
  const app::DecideCase answer{one.id, accepts ? "accept" : "dismiss"};
  const std::string ground = !accepts && town.OneIn(2) ? "fraud" : "";
  town.stage.Trace(fmt::format("a clerk answers case {}: {} {}", one.id, answer.answer, ground));
  // The record may have changed so much that the row no longer fits.
  const bool is_done = town.stage.Try(office, answer, ground).ok();
  if (is_done && accepts) return town.judge->SeeAfterAccepting(one.id, town.Look());
  const View now = town.Look();
  if (is_done && one.doubt) {
    for (const auto& example : one.doubt->examples.value()) town.dismissed_numbers.insert(example.value);
  }
  if (is_done) town.judge->NoteDismissal(one.id, ground, now);
  const int record = town.judge->view().cases.at(one.id).record;
  town.judge->SeeAfterClerk(now);
  if (record >= 0 && town.OneIn(2)) ExportAgain(town, town.entries[record]);
}

// The child's first birth is under suspicion when its second one arrives.
void ForgeBirth(Town& town) {
  const Entry &first = town.entries[Town::kBirth], &second = town.entries[Town::kSecondBirth];
  if (!town.SeenOf(first).IsLive() || town.SeenOf(second).status != Status::kAbsent) return;
  Suspend(town, first);
  town.judge->SeeAfterClerk(town.Look());
  ExportPlainly(town, second);
  AnswerCase(town);
}

void CloseOffice(Town& town) {
  if (town.north != "N") return;
  town.stage.Do("", app::HandOverRecords{.from = "N", .to = "W", .yes = true});
  town.north = "W";
  for (Entry& entry : town.entries) {
    if (entry.office == "N") entry.office = town.north;
  }
  town.judge->SeeAfterClerk(town.Look());
}

void LetTimePass(Town& town) {
  town.LetHoursPass(24 * (town.OneIn(2) ? 3 : 35));
}

}  // namespace

std::vector<Step> DeskSteps() {
  return {{3, FillInForm},
          {3, OnLiveRecord<Correct>},
          {2, Adopt},
          {2, OnLiveRecord<Suspend>},
          {4, OnLiveRecord<Reinstate>},
          {1, OnLiveRecord<Revoke>},
          {1, OnLiveRecord<Restrict>},
          {2, Deduplicate},
          {3, ForgeBirth},
          {7, AnswerCase},
          {1, CloseOffice},
          {1, LetTimePass}};
}

}  // namespace symbolon::world::guarantees
