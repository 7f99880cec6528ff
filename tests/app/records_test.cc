// The cases of the operations on single records.
#include "base/error_reason.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

WALK(FindRecords, kRead, Reach::kViewer) {
  if (!step.Call({{.words = {step.record().family}}})) return;
  step.Expect({{"records/0/number", step.record().number},
               {"records/0/may_change", step.owns()},
               {"records/1", nullptr}});
  step.ExpectLogged("search", step.record());
}

WALK(ShowRecord, kRead, Reach::kViewer) {
  const Entry& record = step.record();
  if (!step.Call({step.Selector(), /*history=*/true})) return;
  step.Expect({{"attributes/given_name", record.given},
               {"status", "valid"},
               {"office/name", "North"},
               {"restricted", record.restricted},
               {"history/0/act", "publish"}});
}

// That a name is ambiguous would tell of the restricted record.
WALK_AS(ShowOneOfNamesakes, ShowRecord, kRead, Reach::kAll) {
  const Json& twin = step.Once([&] { return step.vault.Publish(step.record().Twin(), kSouth).number; });
  const bool by_name = step.caller.code != kNorth;
  step.RefusedIf(by_name && step.sees(), "FAILED_PRECONDITION");
  if (step.Call({{.words = {by_name ? step.record().family : twin.get<std::string>()}}}))
    step.Expect({{"number", twin}});
}

WALK(ExportRecord, kExport, Reach::kViewer) {
  step.HandsOut();
  if (!step.Call({step.Selector(), step.Out("credential")})) return;
  step.Expect({{"as", "credential"}, {"file", step.Out("credential")}});
  EXPECT_TRUE(step.Shows(step.record().given));
  step.ExpectLogged("export", step.record());
}

AddRecord Adding(Step& step, const Entry& entry, bool check = false) {
  return {.file = step.vault.Write("record.json", step.Typed(Json(entry.Values()).dump())),
          .type = entry.type,
          .keep_years = 100,
          .check = check,
          .yes = step.yes()};
}

WALK(AddRecord, kPublish, Reach::kAll) {
  const Entry entry;
  const auto* const reply = step.Call(Adding(step, entry));
  if (!reply) return;
  step.Expect({{"ok", true}, {"is_new", true}, {"attributes/given_name", entry.given}});
  step.ExpectLogged("publish");
  EXPECT_EQ(step.vault.Show(reply->attestation_number.value()).office.value_or(OfficeName()).code,
            step.caller.code);
}

WALK_AS(AddSamePerson, AddRecord, kPublish, Reach::kAll) {
  if (!step.Call(Adding(step, step.record().Twin(), /*check=*/true))) return;
  const std::string number = (step.caller.code == kNorth ? "" : "N:") + step.record().number;
  step.Expect({{"ok", true}, {"same_person", step.sees() ? Json(number) : Json()}});
}

WALK_AS(AddWhatWasCorrected, AddRecord, kPublish, Reach::kAll) {
  const Json& name = step.Once([&] { return step.vault.Rename(step.record()); });
  if (!step.Call(Adding(step, step.record()))) return;
  if (step.owns())
    return step.Expect(
        {{"is_new", false}, {"attributes/given_name", name}, {"warnings/0/reason", "corrected_since"}});
  step.Expect({{"refusals/0/reason", "other_office"},
               {"attributes/given_name", step.record().given},
               {"attestation_number", nullptr},
               {"warnings/0", nullptr}});
}

WALK(CorrectRecord, kCorrect, Reach::kOwner, kUsesUp) {
  const auto* const reply = step.Call({step.Change(), {"given_name=Mali"}, {{"given_name", "Mali"}}});
  if (!reply) return;
  step.ExpectLogged("correct", step.record());
  const auto next = step.vault.Show(reply->attestation_number.value());
  EXPECT_EQ(next.attributes.at("given_name"), "Mali");
  EXPECT_EQ(next.restricted, step.record().restricted);
}

TEST(Walk, ACorrectionLearnsOnlyThatARestrictedNumberIsTaken) {
  SharedVault& vault = SharedVault::Common();
  const Entry hidden = vault.Publish({.restricted = true}), own = vault.Publish({}, kSouth);
  const CorrectRecord request{{{.attestation = {own.attestation}}, true},
                              {"registration_number=" + hidden.number}};
  const absl::Status status =
      vault.server().Call(Principal::Person(vault.Member("clerk-S"), Channel::kDesk), request).status();
  EXPECT_EQ(ReasonOf(status), "number_taken");
  EXPECT_EQ(status.message().find(fmt::to_string(hidden.attestation)), std::string::npos) << status;
}

WALK(ReissueRecord, kReissue, Reach::kOwner, kUsesUp) {
  const auto* const reply = step.Call({step.Change()});
  if (!reply) return;
  step.Expect({{"replaces", step.record().attestation}, {"status", "valid"}});
  step.ExpectLogged("reissue", step.record());
  EXPECT_EQ(step.vault.Show(reply->attestation_number.value()).restricted, step.record().restricted);
}

void ExpectChanged(Step& step, const char* act, const char* status) {
  step.Expect({{"attestation_number", step.record().attestation}});
  step.ExpectLogged(act, step.record());
  EXPECT_EQ(step.vault.StatusOf(step.record()), status);
}

WALK(SuspendRecord, kSuspend, Reach::kOwner, kUsesUp) {
  if (step.Call({step.Change()})) ExpectChanged(step, "suspend", "suspended");
}

WALK(ReinstateRecord, kReinstate, Reach::kOwner, kUsesUp) {
  step.Once([&] { return Encode(step.vault.Do(SuspendRecord{{step.Selector(), true}})); });
  if (step.Call({step.Change()})) ExpectChanged(step, "reinstate", "valid");
}

WALK(RevokeRecords, kRevoke, Reach::kOwner, kUsesUp) {
  if (step.Call({step.Change()})) ExpectChanged(step, "revoke", "revoked");
}

WALK(RevokeDuplicates, kDeduplicate, Reach::kOwner, kUsesUp) {
  const uint64_t survivor =
      step.Once([&] { return step.vault.Publish(step.record().Twin(), kSouth).attestation; });
  if (step.Call({step.Change(), AttestationNumber(survivor)})) ExpectChanged(step, "revoke", "revoked");
}

WALK(EraseRecords, kErase, Reach::kOwner, kUsesUp) {
  if (!step.Call({step.Change()})) return;
  ExpectChanged(step, "erase", "revoked");
  EXPECT_TRUE(absl::IsNotFound(step.vault.Open()->records().Record(step.record().id).status()));
}

WALK(RestrictRecord, kRestrict, Reach::kOwner, kUsesUp) {
  step.RefusedIf(step.sees() && step.caller.principal.actor().name == "chief", "other_office");
  if (!step.Call({step.Selector()})) return;
  step.Expect({{"restricted", true}});
  EXPECT_TRUE(step.vault.Show(step.record().attestation).restricted);
  if (!step.record().restricted) step.ExpectLogged("restrict", step.record());
}

WALK(UnrestrictRecord, kRestrict, Reach::kOwner) {
  step.RefusedIf(step.sees() && step.caller.principal.actor().name == "chief", "other_office");
  if (!step.Call({step.Selector()})) return;
  step.Expect({{"restricted", false}});
  EXPECT_FALSE(step.vault.Show(step.record().attestation).restricted);
  if (!step.record().restricted) return;
  step.ExpectLogged("unrestrict", step.record());
  step.vault.Do(RestrictRecord{step.Selector()});
}

WALK(SetRetention, kAdminister, Reach::kWholeVault) {
  if (!step.Call({"marriage", 80})) return;
  EXPECT_EQ(step.ExpectLogged("set_retention").detail, "marriage: 80 years");
}

WALK(ShowRetention, kRead, Reach::kAll, kOwnVault) {
  const RecordId id = step.record().id;
  step.vault.Do(SetRetention{"birth", 150});
  const auto* const reply = step.Call({});
  if (reply == nullptr) return;
  step.Expect({{"periods/0/years", 150}, {"expiring/0", nullptr}});
  EXPECT_EQ(std::ranges::count(reply->too_short, id, &RecordView::id), step.owns() ? 1 : 0);
}

WALK(ExtendRetention, kManageOffice, Reach::kOwner, kUsesUp) {
  const auto before = step.vault.Show(step.record().attestation).keep_until;
  if (!step.Call({step.Selector(), 150})) return;
  step.Expect({{"extended", 1}});
  step.ExpectLogged("set_retention", step.record());
  EXPECT_GT(step.vault.Show(step.record().attestation).keep_until, before);
}

WALK(SetStatuses, kAdminister, Reach::kOwner, kUsesUp) {
  if (!step.Call({{step.record().attestation}, "suspended"})) return;
  step.Expect({{"attestation_numbers/0", step.record().attestation}, {"existing", false}});
  step.ExpectLogged("suspend", step.record());
  EXPECT_EQ(step.vault.StatusOf(step.record()), "suspended");
}

WALK(PublishRecords, kPublish, Reach::kAll) {
  const auto* const reply = step.Call({{{"birth", Entry().Values()}, {"birth", step.record().Values()}}});
  if (!reply) return;
  EXPECT_TRUE(reply->outcomes.at(0).is_new);
  step.ExpectLogged("publish");
  const office::RecordOutcome& again = reply->outcomes.at(1);
  EXPECT_EQ(again.attestation, step.owns() ? std::optional(step.record().attestation) : std::nullopt);
  EXPECT_EQ(again.refusals.empty() ? "" : again.refusals[0].reason, step.owns() ? "" : "other_office");
}

WALK(FindNumber, kFind, Reach::kViewer) {
  if (!step.Call({"birth", step.record().number})) return;
  step.Expect({{"attestation_number", step.record().attestation}});
  step.ExpectLogged("search", step.record());
}

WALK(ReportRecords, kUseService, Reach::kViewer) {
  const auto* const reply = step.Call({{step.record().attestation}});
  if (!reply) return;
  EXPECT_NE(reply->reports.at(0).receipt, "");
  EXPECT_EQ(reply->reports.at(0).code + reply->reports.at(0).pdf, "");
}

}  // namespace
}  // namespace symbolon::app::walk
