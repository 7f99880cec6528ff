#include "app/admin/approvals.h"
#include "app/admin/backups.h"
#include "app/admin/log.h"
#include "app/admin/staff.h"
#include "app/notices/incoming.h"
#include "app/notices/partners.h"
#include "app/operations/filing.h"
#include "app/publishing/publications.h"
#include "app/publishing/whole_vault.h"
#include "app/verifying/statuses.h"
#include "client/audit/export.h"
#include "files/atomic_file.h"
#include "office/rules/jurisdiction.h"
#include "tests/office/world/fixed/histories.h"
#include "tests/office/world/stage.h"

namespace symbolon::world {
namespace {

Entry OfWife(Kind kind, const std::string& office = "N") {
  return {.kind = kind, .office = office, .has_personal_number = true};
}

Entry Add(Stage& stage, const Entry& entry) {
  Demand(stage.Do(entry.office, FormOf(entry)).ok, "a form is refused; " + entry.Title());
  return entry;
}

app::PublishTable TableOf(const Stage& stage, const Entry& entry, const std::string& status) {
  return stage.Table(entry.Type(), {{entry.Row(false), status}});
}

app::AttestationNumber AttestationOf(Stage& stage, const Entry& entry) {
  return stage.Show(entry).value().attestation_number.value();
}

void ExpectStatus(Stage& stage, const Entry& entry, const std::string& expected) {
  const std::string status = stage.Show(entry).value().status.value();
  Demand(status == expected, fmt::format("the {} is {}, and not {}", entry.Title(), status, expected));
}

void ExpectOnlyCase(Stage& stage, const Entry& entry, const std::string& reason) {
  const std::vector<app::ShownCase> cases = stage.Cases(entry.office);
  Demand(cases.size() == 1 && cases[0].reason == reason &&
             cases[0].record.value().attestation_number == AttestationOf(stage, entry),
         fmt::format("the {} lacks the case {}, or there are others", entry.Title(), reason));
}

app::IncomingNotice NoticeOf(Stage& stage, const Entry& death) {
  for (const auto& one : stage.Do("N", app::ListNotices{.all = true, .catches_up = true}).notices) {
    if (one.attributes && one.attributes->at(death.Key()) == death.Row(false).at(death.Key())) return one;
  }
  throw std::runtime_error("a death reaches no clerk");
}

void MoveToSuccessor(Stage& stage) {
  const std::string exported = stage.folder / "export", checkpoint = stage.federation->Checkpoint();
  Must(ExportFromNode({}, Must(LoadProfile(stage.border.post().profile())), exported));
  stage.home.Restart();
  stage.federation.emplace(1, checkpoint);
  stage.home.Join(*stage.federation);
  stage.Do("", app::ReattestVault{exported, stage.home.Write("agreement", checkpoint), true});
}

void ALiftedRestrictionStaysLiftedInASuccessorNetwork(Stage& stage) {
  stage.OpenOffices();
  const Entry birth = Add(stage, OfWife(Kind::kBirth));
  stage.Do("N", app::RestrictRecord{SelectorOf(birth)});
  stage.Do("N", app::UnrestrictRecord{SelectorOf(birth), true});
  MoveToSuccessor(stage);

  ExpectStatus(stage, birth, "valid");
  Demand(!stage.Show(birth).value().restricted, "the move has restricted the birth again");
}

// Without tags of its own, the new paper would match only the erased record, and be red.
void AnErasedRecordThatReturnsAtAnotherOfficeIsTaggedAtOnce(Stage& stage) {
  Entry birth = Add(stage, OfWife(Kind::kBirth, ""));
  stage.Do("", app::EraseRecords{The(birth)});
  stage.OpenOffices();
  stage.Do("", app::SetOffices{.local_types = office::TypeBit(*identity::FindRecordType("birth"))});
  stage.Do("", app::HandOverRecords{.from = "*", .to = "N", .yes = true});

  birth.office = "N";
  app::PublishTable table = TableOf(stage, birth, "valid");
  table.decide = "valid";
  table.tag_later = true;
  Demand(stage.Do("N", table).attested == 1, "the birth does not return");
  Demand(stage.border.LookUp(birth, kHome, birth.Row(false)) == Verdict::kGreen,
         "the look-up of the returned birth is not green");
}

void ARevokedPassportGetsNoSecondDeathWhenTheFirstIsUndone(Stage& stage) {
  stage.OpenOffices();
  const Entry birth = Add(stage, OfWife(Kind::kBirth)), passport = Add(stage, OfWife(Kind::kPassport));
  const uint64_t first = NoticeOf(stage, Add(stage, OfWife(Kind::kDeath))).notice,
                 second = NoticeOf(stage, Add(stage, OfWife(Kind::kDeathAbroad))).notice;
  const app::AttestationNumber paper = AttestationOf(stage, passport);
  stage.Do("N", app::ConfirmDeath{first, {paper}});
  stage.Do("N", TableOf(stage, passport, "revoked"));
  stage.Do("N", app::ConfirmDeath{second, {AttestationOf(stage, birth)}});
  stage.Do("N", app::UndoDeath{first, {paper}});
  stage.Do("N", app::ReinstateRecord{The(birth), "death"});

  app::PublishTable table = TableOf(stage, passport, "valid");
  table.again = true;
  stage.Do("N", table);
  ExpectStatus(stage, passport, "valid");
}

void AnUndoThatSuspendsADuplicateTellsTheSurvivorsOffice(Stage& stage) {
  stage.OpenOffices();
  Entry survivor = Add(stage, OfWife(Kind::kBirth));
  const Entry duplicate = Add(stage, OfWife(Kind::kSecondBirth));
  stage.Do("N", app::RevokeDuplicates{The(duplicate), AttestationOf(stage, survivor)});
  stage.Do("N", TableOf(stage, duplicate, "suspended"));
  const uint64_t lifting = stage.Do("N", TableOf(stage, duplicate, "valid")).publication.value();
  stage.Do("", app::HandOverRecords{.from = "N", .to = "S", .records = SelectorOf(survivor), .yes = true});
  survivor.office = "S";
  Demand(stage.Cases("S").empty(), "the survivor has a case although its duplicate's row is valid");

  stage.Do("N", app::UndoPublication{.publication = lifting, .yes = true});
  ExpectStatus(stage, survivor, "valid");
  ExpectOnlyCase(stage, survivor, "duplicate_ended");
}

void AddPartner(Site& site, Site& partner) {
  const std::string card = site.folder / "card";
  Must(partner.Ask(app::WriteCard{card}));
  Must(site.Ask(app::AddPartner{
      card, {"a treaty", {"death"}, {"death"}, {site.state == kHost ? "VNM" : "THA"}}, {}, true}));
}

void AClerkSeesANoticeThatTurnsOutRevokedAsItIsOpened(Stage& stage) {
  stage.OpenOffices();
  Add(stage, OfWife(Kind::kBirth));
  Site host(stage.folder / "host", kHost, 1, false);
  host.Join(*stage.federation);
  Must(host.application().Unlock(Passphrase, /*create=*/true));
  AddPartner(host, stage.home);
  AddPartner(stage.home, host);

  const Entry death = OfWife(Kind::kDeathAbroad, "");
  Must(host.Ask(FormOf(death)));
  Must(host.Ask(app::ReleaseNotice{{SelectorOf(death), kAgencies[kHome]}, true, true}));
  Must(host.Ask(app::ExchangeNotices()));
  const std::filesystem::directory_iterator outbox(host.folder / "notices/outbox" / kAgencies[kHome]);
  for (const auto& file : outbox)
    stage.Do("", app::DeliverNotice{Must(files::ReadWholeFile(file.path(), 1 << 20))});
  const app::IncomingNotice waiting = NoticeOf(stage, death);
  Demand(waiting.waits, "the notice does not wait");

  Must(host.Ask(app::RevokeRecords{The(death)}));
  const auto shown = stage.Do("N", app::ShowNotice{.notice = waiting.notice});
  Demand(shown.state == "revoked", "the notice is shown as " + shown.state);
}

void AgainBringsBackNeitherAForgedBirthNorItsSecondRegistration(Stage& stage) {
  stage.OpenOffices();
  const Entry forged = Add(stage, OfWife(Kind::kBirth)), second = OfWife(Kind::kSecondBirth);
  stage.Do("N", app::RevokeRecords{The(forged)}, "fraud");
  app::PublishTable cancelled = TableOf(stage, second, "revoked");
  cancelled.attest_revoked = true;
  Demand(stage.Do("N", cancelled).revoked_attested == 1,
         "the second registration is not attested as revoked");
  stage.Do("N", TableOf(stage, second, "suspended"));

  app::PublishTable both = stage.Table("birth", {{forged.Row(false)}, {second.Row(false)}});
  both.again = both.skip_bad = true;
  stage.Do("N", both);
  ExpectStatus(stage, forged, "revoked");
  ExpectStatus(stage, second, "revoked");
}

void ASecondClerkApprovesThatARevokedBirthWasAFraud(Stage& stage) {
  stage.OpenOffices();
  const Entry birth = Add(stage, OfWife(Kind::kBirth)), passport = Add(stage, OfWife(Kind::kPassport));
  stage.Do("N", app::RevokeRecords{The(birth)}, "error");
  const app::Principal asker = stage.home.Clerk("asker", "N"), approver = stage.home.Clerk("approver", "N");
  stage.Do("", app::SetApprovalRule{"revoke"});

  app::Application& application = stage.home.application();
  const auto asked = application.Call(asker, app::RevokeRecords{The(birth)}, {.why = {"fraud"}});
  Demand(ReasonOf(asked.status()) == "approval_needed",
         "no approval is needed; " + asked.status().ToString());
  const auto requests = Must(application.Call(approver, app::ListRequests())).requests;
  Demand(requests.size() == 1, "the request reaches no second clerk");
  Demand(stage.Cases("N").empty(), "the fraud counts before its approval");

  Must(application.Call(approver, app::ApproveRequest{requests[0].request, true}));
  ExpectOnlyCase(stage, passport, "birth_was_fraud");
}

void ANumberIsShownAsItsRegisterWritesIt(Stage& stage) {
  Values row = OfWife(Kind::kBirth, "").Row(false);
  row["registration_number"] = "0817/2024";
  stage.Do("", stage.Table("birth", {{row}}));
  const std::string shown = stage.Do("", app::ShowRecord{{.words = {"817-2024"}}}).number_as_registered;
  Demand(shown == "0817/2024", "a number is not shown as registered; " + shown);
}

Entry BirthOf(Who person) {
  return {.person = person, .kind = Kind::kBirth, .office = "N"};
}

void AddRestricted(Stage& stage, const Entry& birth) {
  app::AddRecord form = FormOf(birth);
  form.restricted = true;
  form.decide = "valid";
  Demand(stage.Do(birth.office, form).ok, "a form is refused; " + birth.Title());
}

// Look-ups could find one birth before it returned, but never the other.
void ExpectOnlyOneToBeFound(Stage& stage, const Entry& known, const Entry& hidden) {
  Demand(stage.Show(known).value().restricted && stage.Show(hidden).value().restricted,
         "a birth has returned without its restriction");
  Demand(stage.border.LookUp(known, kHome, known.Row(false)) == Verdict::kGreen,
         "the look-up of the returned birth is not green");
  Demand(stage.border.LookUp(hidden, kHome, hidden.Row(false)) == Verdict::kAmber,
         "a look-up finds a birth that was always restricted");
}

void AnErasedBirthThatReturnsRestrictedIsNotRed(Stage& stage) {
  stage.OpenOffices();
  stage.Do("", app::SetOffices{.local_types = office::TypeBit(*identity::FindRecordType("birth"))});
  Entry known = Add(stage, BirthOf(kWife)), hidden = BirthOf(kStranger);
  AddRestricted(stage, hidden);
  for (const Entry& birth : {known, hidden}) stage.Do("N", app::EraseRecords{The(birth)});
  stage.Do("", app::HandOverRecords{.from = "N", .to = "S", .yes = true});

  known.office = hidden.office = "S";
  for (const Entry& birth : {known, hidden}) AddRestricted(stage, birth);
  ExpectOnlyOneToBeFound(stage, known, hidden);
}

void ALostBirthThatReturnsRestrictedIsNotRed(Stage& stage) {
  stage.OpenOffices();
  Add(stage, BirthOf(kHusband));
  const std::string backup = stage.folder / "backup";
  stage.Do("", app::BackUpVault{backup, Passphrase});
  const Entry known = Add(stage, BirthOf(kWife)), hidden = BirthOf(kStranger);
  stage.Do("N", app::RestrictRecord{SelectorOf(known)});
  AddRestricted(stage, hidden);

  stage.home.Restart();
  std::filesystem::remove(stage.home.folder / "records.vault");
  stage.Do("", app::PlaceBackup{backup, Passphrase});
  stage.Do("", app::FinishRestore{.revoke_lost = true, .yes = true});
  app::PublishTable table = stage.Table("birth", {{known.Row(false)}, {hidden.Row(false)}});
  table.decide = "valid";
  stage.Do("N", table);
  ExpectOnlyOneToBeFound(stage, known, hidden);
}

void NoApprovalIsAskedForTheStatusOfARevokedRecord(Stage& stage) {
  stage.OpenOffices();
  const Entry birth = Add(stage, BirthOf(kWife));
  stage.Do("N", app::RevokeRecords{The(birth)});
  const app::Principal asker = stage.home.Clerk("asker", "N");
  stage.home.Clerk("approver", "N");
  for (const char* const act : {"revoke", "suspend", "reinstate"}) stage.Do("", app::SetApprovalRule{act});

  for (const char* const status : {"revoked", "suspended", "valid"}) {
    const app::SetStatuses change{{AttestationOf(stage, birth)}, status};
    const absl::Status said = stage.home.application().Call(asker, change).status();
    Demand(ReasonOf(said) == "revoked", "the clerk is not told of the revocation; " + said.ToString());
  }
}

void ARevocationKeepsItsAuthorAndGroundInASuccessorNetwork(Stage& stage) {
  stage.OpenOffices();
  Add(stage, BirthOf(kChild));  // Only a vault with a valid record moves.
  const Entry forged = Add(stage, BirthOf(kStranger)), cancelled = Add(stage, BirthOf(kHusband)),
              mistaken = Add(stage, BirthOf(kWife));
  const auto table_of = [&](const char* source, const Entry& birth, const char* status) {
    app::PublishTable table = stage.Table("birth", {{birth.Row(false), status}}, {.name = source});
    table.again = table.skip_bad = true;
    return table;
  };
  stage.Do("N", app::RevokeRecords{The(forged)}, "fraud");
  stage.Do("N", table_of("police", cancelled, "revoked"));
  stage.Do("N", app::RevokeRecords{The(mistaken)}, "error");
  MoveToSuccessor(stage);

  for (const Entry& birth : {forged, cancelled}) {
    stage.Do("N", table_of("register", birth, "valid"));
    ExpectStatus(stage, birth, "revoked");
  }
  stage.Do("N", table_of("police", cancelled, "valid"));
  ExpectStatus(stage, cancelled, "valid");
  Add(stage, OfWife(Kind::kSecondBirth));  // The ground `error` holds no new registration.
}

void AnUndoRevokesARecordThatWasReissuedAfterATheft(Stage& stage) {
  const Entry birth = OfWife(Kind::kBirth, "");
  const uint64_t wrong = stage.Do("", TableOf(stage, birth, "valid")).publication.value();
  const app::AttestationNumber stolen = AttestationOf(stage, birth);
  stage.federation->ForgeStatus(kHome, stage.home.key_id, {stolen.value(), ledger::Status::kRevoked, {}});
  app::PublishTable recovery = TableOf(stage, OfWife(Kind::kPassport, ""), "valid");
  recovery.revoke_lost = true;
  stage.Do("", recovery);
  stage.Do("", app::ReissueRecord{The(birth)});
  ExpectStatus(stage, birth, "valid");

  stage.Do("", app::UndoPublication{.publication = wrong, .yes = true});
  ExpectStatus(stage, birth, "revoked");
}

// Otherwise an auditor would see a correction that nobody has approved.
void TheRightTableAfterAnUndoIsLoggedAsAPublication(Stage& stage) {
  Entry birth = OfWife(Kind::kBirth, "");
  const uint64_t wrong = stage.Do("", TableOf(stage, birth, "valid")).publication.value();
  stage.Do("", app::UndoPublication{.publication = wrong, .yes = true});
  ++birth.edition;
  stage.Do("", TableOf(stage, birth, "valid"));

  const auto count = [&](const char* act) { return stage.Do("", app::ShowLog{.act = act}).lines.size(); };
  Demand(count("publish") == 2 && count("correct") == 0, "the log calls a publication a correction");
}

}  // namespace

std::vector<FixedHistory> Regressions() {
  return {{"lifted_restriction", ALiftedRestrictionStaysLiftedInASuccessorNetwork},
          {"return_without_tags", AnErasedRecordThatReturnsAtAnotherOfficeIsTaggedAtOnce},
          {"undone_death", ARevokedPassportGetsNoSecondDeathWhenTheFirstIsUndone},
          {"undo_for_survivor", AnUndoThatSuspendsADuplicateTellsTheSurvivorsOffice},
          {"revoked_notice", AClerkSeesANoticeThatTurnsOutRevokedAsItIsOpened},
          {"return_after_fraud", AgainBringsBackNeitherAForgedBirthNorItsSecondRegistration},
          {"approved_fraud", ASecondClerkApprovesThatARevokedBirthWasAFraud},
          {"erased_and_restricted", AnErasedBirthThatReturnsRestrictedIsNotRed},
          {"lost_and_restricted", ALostBirthThatReturnsRestrictedIsNotRed},
          {"request_for_revoked", NoApprovalIsAskedForTheStatusOfARevokedRecord},
          {"moved_revocation", ARevocationKeepsItsAuthorAndGroundInASuccessorNetwork},
          {"undo_after_theft", AnUndoRevokesARecordThatWasReissuedAfterATheft},
          {"log_after_undo", TheRightTableAfterAnUndoIsLoggedAsAPublication},
          {"written_number", ANumberIsShownAsItsRegisterWritesIt}};
}

}  // namespace symbolon::world
