// The cases of the operations on deaths, notices and partners.
#include "base/error_reason.h"
#include "tests/app/at_desk.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

// An office with its own vault, which exchanges the deaths of Vietnamese people with the common vault.
class PartnerOffice {
 public:
  static PartnerOffice& Get() {
    static PartnerOffice partner(SharedVault::Common());
    return partner;
  }

  const std::string& name() const { return name_; }
  AddPartner Adding(const char* card = "partner.card") const {
    return {vault_.PathOf(card), {"Treaty", {"death"}, {"death"}, {"VNM"}}, {}, /*yes=*/true};
  }

  // Registers this person's death, and returns the envelope of its notice.
  std::string Report(const Entry& person) {
    Entry death = person.Twin("death");
    death.nationality = "VNM";
    vault_.UnmarkNames(person);
    Do(PublishRecords{{{"death", death.Values()}}});
    Do(ReleaseNotice{{{.words = {death.number}}, home_}, /*nobody_has_fled=*/true});
    Do(ExchangeNotices{vault_.PathOf("mail")});
    return vault_.Shell("cat mail/outbox/*/*; rm -r mail");
  }

 private:
  explicit PartnerOffice(SharedVault& vault) : vault_(vault), application_({vault.AddOutpost()}) {
    vault.Shell(fmt::format(R"sh(cd "$(dirname '{}')"; symbolon signer request
        symbolon signer certify signer.request --country TH --out signer.crt --profile '{}')sh",
                            application_.options().profile_file, vault.profile()));
    home_ = vault.Do(WriteCard{vault.PathOf("home.card")}).name;
    name_ = Do(WriteCard{vault.PathOf("partner.card")}).name;
    Do(Adding("home.card"));
    vault.Do(Adding());
  }

  template <typename Operation>
  Operation::Reply Do(const Operation& request) {
    return application_.Call(Principal::SystemUser(Channel::kTerminal), request).value();
  }

  SharedVault& vault_;
  Application application_;
  std::string name_, home_;
};

// Returns 0 if no notice about this person waits.
uint64_t WaitingNotice(SharedVault& vault, const Entry& person) {
  for (const IncomingNotice& one : vault.Do(ListNotices{.catches_up = true}).notices) {
    if (one.attributes && one.attributes->at("family_name") == person.family) return one.notice;
  }
  return 0;
}

// South registers the death of the person whom North's record is about.
uint64_t RegisterDeath(Step& step) {
  step.vault.Publish(step.record().Twin("death"), kSouth);
  return WaitingNotice(step.vault, step.record());
}

uint64_t ReceiveDeath(SharedVault& vault, const Entry& person) {
  vault.Do(DeliverNotice{PartnerOffice::Get().Report(person)});
  return WaitingNotice(vault, person);
}

// Each office decides about its own records, so a task does not wait for the clerks above it.
bool HasTask(Step& step) {
  return step.owns() && step.caller.principal.actor().name != "chief";
}

WALK(ListNotices, kDecideDeaths, Reach::kAll) {
  step.Once([&] { return RegisterDeath(step); });
  if (!step.Call({})) return;
  EXPECT_EQ(step.Shows(step.record().family), HasTask(step));
}

WALK(ShowNotice, kDecideDeaths, Reach::kAll) {
  const uint64_t notice = step.Once([&] { return RegisterDeath(step); });
  if (!step.Call({notice, /*search=*/step.record().family})) return;
  step.Expect({{"attributes/family_name", step.record().family},
               {"waits", HasTask(step)},
               {"records/0/number", step.owns() ? Json(step.record().number) : Json()}});
}

WALK_AS(ShowRestrictedDeath, ShowNotice, kDecideDeaths, Reach::kViewer) {
  const uint64_t notice =
      step.Once([&] { return WaitingNotice(step.vault, step.record(step.vault.Publish({}).Twin("death"))); });
  if (step.Call({notice})) step.Expect({{"attributes/registration_number", step.record().number}});
}

WALK_AS(ShowPartnersNotice, ShowNotice, kDecideDeaths, Reach::kAll) {
  const uint64_t notice = step.Once([&] { return ReceiveDeath(step.vault, step.record()); });
  step.RefusedIf(step.caller.code == kSouth, "no_such_notice");
  if (!step.Call({notice})) return;
  step.Expect({{"partner", PartnerOffice::Get().name()}, {"attributes/family_name", step.record().family}});
  step.ExpectLogged("view");
  EXPECT_EQ(step.Shows(step.record().number), step.owns());
}

WALK(ConfirmDeath, kDecideDeaths, Reach::kOwner, kUsesUp) {
  const uint64_t notice = step.Once([&] { return RegisterDeath(step); });
  if (!step.Call({.notice = notice, .attestation = {step.record().attestation}, .yes = step.yes()})) return;
  step.Expect({{"suspended/0", step.record().attestation}});
  EXPECT_EQ(step.ExpectLogged("suspend").ground, "death");
  EXPECT_EQ(step.vault.StatusOf(step.record()), "suspended");
}

WALK(UndoDeath, kDecideDeaths, Reach::kOwner) {
  const uint64_t notice = step.Once([&] { return RegisterDeath(step); });
  const AttestationNumber attestation = step.record().attestation;
  if (step.vault.StatusOf(step.record()) == "valid")
    step.vault.Do(ConfirmDeath{.notice = notice, .attestation = {attestation}, .yes = true});
  step.RefusedIf(step.sees() && !step.owns(), "not_marked");  // a notice has only the caller's own records
  if (!step.Call({notice, {attestation}, step.yes()})) return;
  step.Expect({{"reinstated/0", attestation}});
  step.ExpectLogged("reinstate", step.record());
  EXPECT_EQ(step.vault.StatusOf(step.record()), "valid");
}

WALK(DismissNotice, kDecideDeaths, Reach::kAll, kUsesUp) {
  const uint64_t notice = step.Once([&] { return RegisterDeath(step); });
  if (!step.Call({notice})) return;
  step.Expect({{"notice", notice}});
  EXPECT_EQ(step.vault.Do(ShowNotice{notice}).waits, !HasTask(step));
  step.keeps_record = !HasTask(step);
}

WALK(EraseNotice, kDecideDeaths, Reach::kWholeVault, kUsesUp) {
  const uint64_t notice = step.Once([&] { return ReceiveDeath(step.vault, {}); });
  if (!step.Call({notice, step.yes()})) return;
  step.Expect({{"notice", notice}});
  EXPECT_FALSE(step.vault.Do(ShowNotice{notice}).attributes.has_value());
}

DispatchRequest DeathForPartner(Step& step) {
  const std::string& partner = PartnerOffice::Get().name();
  return {{.id = {step.record({.type = "death", .nationality = "VNM"}).id}}, partner};
}

WALK_AS(ListOutgoingNotices, ListNotices, kDecideDeaths, Reach::kAll) {
  const RecordId id = DeathForPartner(step).id[0];
  const auto* const reply = step.Call({});
  if (!reply) return;
  EXPECT_EQ(std::ranges::count(reply->dispatches, id, &OutgoingNotice::id), HasTask(step) ? 1 : 0);
}

WALK(ReleaseNotice, kDecideDeaths, Reach::kOwner, kUsesUp) {
  if (!step.Call({DeathForPartner(step), /*nobody_has_fled=*/true})) return;
  step.Expect({{"id", step.record().id}, {"partner", PartnerOffice::Get().name()}});
  step.ExpectLogged("export", step.record());
  step.vault.Do(WithdrawNotice{DeathForPartner(step)});
}

WALK(WithholdNotice, kDecideDeaths, Reach::kOwner, kUsesUp) {
  if (!step.Call({DeathForPartner(step)})) return;
  step.Expect({{"id", step.record().id}});
  step.ExpectLogged("withhold", step.record());
}

WALK(WithdrawNotice, kDecideDeaths, Reach::kOwner, kUsesUp) {
  step.Once([&] { return step.vault.Do(ReleaseNotice{DeathForPartner(step), true}).id; });
  if (step.Call({DeathForPartner(step)}))
    step.Expect({{"id", step.record().id}, {"withdrawal", "not_needed"}});
}

TEST(Notices, NoneIsReleasedThatGivesARefugeesMarriedName) {
  SharedVault& vault = SharedVault::Common();
  const std::string& partner = PartnerOffice::Get().name();
  const Entry fled = vault.Publish({.nationality = "XXB"}), child{.type = "death", .nationality = "VNM"};
  const office::GivenAttributes marriage = {{"registration_number", NewNumber()},
                                            {"registration_date", "2024-08-20"},
                                            {"marriage_date", "2024-08-20"},
                                            {"party_1_family_name", fled.family},
                                            {"party_1_given_name", fled.given},
                                            {"party_1_family_name_after", child.family},
                                            {"party_1_sex", "F"},
                                            {"party_2_family_name", child.family},
                                            {"party_2_given_name", "Tom"},
                                            {"party_2_sex", "M"}};
  office::GivenAttributes birth = child.Twin().Values();
  birth.insert({{"mother_family_name", child.family}, {"mother_given_name", fled.given}});
  vault.Do(PublishRecords{{{"marriage", marriage}}, 100});
  vault.Do(PublishRecords{{{"birth", birth}}, 100});
  vault.Publish(child);
  const auto released =
      vault.command().Call(Principal::SystemUser(Channel::kTerminal),
                           ReleaseNotice{{{.words = {child.number}}, partner}, /*nobody_has_fled=*/true});
  EXPECT_EQ(ReasonOf(released.status()), "protected_person") << released.status();
}

TEST(Review, FinishesDecisionsAboutADeath) {
  SharedVault& vault = SharedVault::Common();
  const std::string& partner = PartnerOffice::Get().name();
  const Entry birth = vault.Publish({});
  const uint64_t notice = ReceiveDeath(vault, birth);
  AskApproveAndFinish("suspend",
                      ConfirmDeath{.notice = notice, .attestation = {birth.attestation}, .yes = true});
  EXPECT_EQ(vault.StatusOf(birth), "suspended");
  AskApproveAndFinish("reinstate", UndoDeath{notice, {birth.attestation}, true});
  EXPECT_EQ(vault.StatusOf(birth), "valid");

  const Entry death = vault.Publish({.type = "death", .nationality = "VNM"});
  const DispatchRequest dispatch{{.words = {death.number}}, partner};
  AskApproveAndFinish("export", ReleaseNotice{dispatch, /*nobody_has_fled=*/true});
  EXPECT_EQ(vault.Do(WithdrawNotice{dispatch}).id, death.id);
}

WALK(ResumeNotices, kSupervise, Reach::kWholeVault) {
  if (step.Call({step.yes()})) step.Expect({{"was_stopped", false}});
}

WALK(EraseProtection, kAdminister, Reach::kWholeVault, kUsesUp) {
  const std::string name = step.Once([&] {
    const Entry refused;
    step.vault.Do(PublishRecords{{{"protection_status", {{"family_name", refused.family}}}}});
    return refused.family;
  });
  if (!step.Call({{name}, step.yes()})) return;
  step.Expect({{"erased", 1}});
  step.ExpectLogged("erase");
}

WALK(WriteCard, kAdminister, Reach::kAll) {
  if (!step.Call({step.Out("card")})) return;
  step.Expect({{"name", kAgency}});
  EXPECT_NE(Contents(step.Out("card")), "");
}

WALK(RenewNoticeKey, kAdminister, Reach::kWholeVault, kOwnVault) {
  step.Once([&] { return step.vault.Shell("cd net/THA-DOPA/registrar; symbolon signer new --country TH"); });
  const std::string before = step.vault.Do(WriteCard{step.vault.PathOf("old.card")}).fingerprint;
  const auto* const card = step.Call({.out = step.Out("card"), .yes = step.yes()});
  if (card == nullptr) return;
  EXPECT_NE(card->fingerprint, before);
  step.ExpectLogged("set_partner");
}

WALK(AddPartner, kAdminister, Reach::kWholeVault) {
  if (!step.Call(PartnerOffice::Get().Adding())) return;
  step.Expect({{"name", PartnerOffice::Get().name()}});
  step.ExpectLogged("set_partner");
}

WALK(ListPartners, kAdminister, Reach::kAll) {
  const std::string& name = PartnerOffice::Get().name();
  if (step.Call({})) step.Expect({{"partners/0/name", name}});
}

WALK(RemovePartner, kAdminister, Reach::kWholeVault) {
  if (!step.Call({PartnerOffice::Get().name()})) return;
  step.Expect({{"partners", Json::array()}});
  step.vault.Do(PartnerOffice::Get().Adding());
}

WALK(DeliverNotice, kDeliverNotice, Reach::kAll, kUsesUp) {
  const std::string envelope = step.Once([&] { return PartnerOffice::Get().Report({}); });
  if (!step.Call({envelope})) return;
  step.Expect({{"outcome", "received"}, {"partner", PartnerOffice::Get().name()}});
  step.ExpectLogged("receive");
}

void FillInbox(Step& step) {
  step.Once([&] {
    const std::string inbox = "net/THA-DOPA/registrar/notices/inbox";
    std::filesystem::create_directories(step.vault.PathOf(inbox));
    return step.vault.Write(inbox + "/death.notice", PartnerOffice::Get().Report({}));
  });
}

WALK(ExchangeNotices, kDecideDeaths, Reach::kAll, kUsesUp) {
  FillInbox(step);
  if (step.Call({})) step.Expect({{"ok", true}, {"in/0/outcome", "received"}});
}

WALK(ExchangeDueNotices, kDecideDeaths, Reach::kAll, kUsesUp) {
  FillInbox(step);
  if (!step.Call({})) return;
  EXPECT_EQ(std::ranges::count(step.lines(), "receive", &office::LogLine::act), 1);
}

}  // namespace
}  // namespace symbolon::app::walk
