// What a partner is told of deaths, and whose deaths it must never be told (docs/guides/notices.md).

#include "tests/app/small_office.h"
#include "tests/identity/made_zone.h"

namespace symbolon::app::walk {
namespace {

constexpr char kProtectedPerson[] = "protected_person";

// One office sends the deaths of Thai nationals to another. Each case begins at the sender.
class Partners : public SmallOffice {
 protected:
  struct Side {
    std::string profile, name, card;
  };
  void SetUp() override {
    SmallOffice::SetUp();
    static const auto kCommonSides = [this] {
      vault_->Shell("symbolon signer new --country TH --profile net/THA-DOPA/registrar/client.toml");
      UseNewPartners();
      return std::pair(sender_, receiver_);
    }();
    std::tie(sender_, receiver_) = kCommonSides;
    GoTo(sender_);
  }
  Side NewSide() {
    UseNewVault();
    vault_->Shell(
        fmt::format(R"(agency=$PWD/net/THA-DOPA/registrar/client.toml; cd '{}'; symbolon signer request
        symbolon signer certify signer.request --country TH --out signer.crt --profile "$agency")",
                    Folder().string()));
    const std::string card = Folder() / "card";
    return {vault_->profile(), Do(WriteCard{card}).name, card};
  }
  void UseNewPartners() {
    receiver_ = NewSide();
    sender_ = NewSide();
    GoTo(receiver_);
    Do(AddPartner{sender_.card, {.agreement = "Treaty", .receives = {"death"}}, {}, true});
    GoTo(sender_);
    Do(AddPartner{
        receiver_.card, {.agreement = "Treaty", .sends = {"death"}, .countries = {"THA"}}, {}, true});
  }
  void GoTo(const Side& side) { vault_->UseProfile(side.profile); }

  DispatchRequest Dispatch(const Paper& death) const { return {{.words = {death.number()}}, receiver_.name}; }
  std::string Release(const Paper& death) {
    return Outcome(ReleaseNotice{Dispatch(death), /*nobody_has_fled=*/true});
  }
  std::optional<OutgoingNotice> Outgoing(const Paper& death) {
    for (const OutgoingNotice& one : Do(ListNotices{.catches_up = true}).dispatches) {
      if (one.number == death.number()) return one;
    }
    return {};
  }
  static int NoticesIn(const std::filesystem::path& folder) {
    return std::ranges::count(std::filesystem::recursive_directory_iterator(folder), ".notice",
                              [](const auto& file) { return file.path().extension(); });
  }
  // Carries the outbox of one side to the other, and stays there.
  void Carry(const Side& from, const Side& to) {
    GoTo(from);
    const std::string outbox = Do(ExchangeNotices()).folder + "/outbox";
    GoTo(to);
    std::filesystem::create_directories(Folder() / "notices/inbox");
    for (const auto& file :
         std::filesystem::directory_iterator(std::filesystem::directory_iterator(outbox)->path()))
      std::filesystem::rename(file, Folder() / "notices/inbox" / file.path().filename());
    Do(ExchangeNotices());
  }
  // Registers the death at the sender, and lets both sides exchange. Returns its notice at the receiver, and stays there.
  uint64_t Deliver(const Paper& death) {
    GoTo(sender_);
    EXPECT_EQ(Release(Add(death)), "done");
    Carry(sender_, receiver_);
    Carry(receiver_, sender_);
    GoTo(receiver_);
    return NoticeOf(death);
  }

  void LetExpire(const Paper& paper) {
    Sql(fmt::format("UPDATE batches SET keep_until = 1 WHERE attestation = {}", AttestationOf(paper)));
  }
  static Paper ChildOf(const Paper& mother, const Paper& child) {
    return child.With({{"mother_family_name", mother.values.at("family_name")},
                       {"mother_given_name", mother.values.at("given_name")}});
  }

  Side sender_, receiver_;
};

TEST_F(Partners, ProtectionOutlastsCorrectionsUntilItIsErased) {
  const Paper mother = Born("Luong, Bich", "1985-04-17"), status = Add(mother.RefugeeStatus());
  Do(CorrectRecord{The(status), {"birth_date=1980-01-01", "family_name=Quach"}});
  const Paper birth = Add(ChildOf(mother, Born("Kieu, Be", "2012-06-21")));
  const Papers deaths = {
      mother.Death(),
      Born("Mac, Tuan", "2010-05-19")
          .Death()
          .With({{"mother_family_name_latin", "Luong"}, {"mother_given_name_latin", "Bich"}}),
      Born("Ton, Sang", "2012-06-22").Death().With({{"birth_registration_number", birth.number()}})};
  for (const Paper& death : deaths) EXPECT_EQ(Release(Add(death)), kProtectedPerson);
  EXPECT_EQ(Outcome(EraseProtection{{"Quach"}, true}), "no_such_identity");
  Do(EraseRecords{The(status)});
  for (const Paper& death : deaths) EXPECT_EQ(Release(death), "done");
}

TEST_F(Partners, RowsWithoutARecordProtect) {
  UseNewPartners();
  Papers rows, deaths;
  for (const std::string given : {"Phuc", "Khoa", "Loc", "Vinh"}) {
    const Paper person = Born("Giang, " + given, fmt::format("19{}-03-15", 40 + 5 * rows.size()));
    rows.push_back(person.RefugeeStatus());
    deaths.push_back(person.Death());
  }
  rows[2].values["granted_date"] = "";
  AddRecord bad_form = Form(rows[3].With({{"colour", "blue"}}));
  bad_form.check = true;
  Do(CheckTable{Rows(rows, "rxv")});
  Do(bad_form);
  for (const Paper& death : deaths) EXPECT_EQ(Release(Add(death)), "done") << "a dry run protects nobody";

  const std::string backup = BackUp();
  EXPECT_EQ(Publish(rows, "rxv", {.skip_bad = true}).refused, 1U);
  bad_form.check = false;
  EXPECT_FALSE(Do(bad_form).ok);
  Do(ExchangeNotices());
  for (const Paper& death : deaths)
    EXPECT_TRUE(Says(Outgoing(death).value(), {{"refusal", kProtectedPerson}, {"may_have_left", false}}));

  EXPECT_EQ(Outcome(EraseProtection{{"Giang"}, true}), "several_identities");
  Do(EraseProtection{{rows[2].number()}, true});
  EXPECT_EQ(Release(deaths[1]), kProtectedPerson);
  EXPECT_EQ(Release(deaths[2]), "done");
  Restore(backup);
  EXPECT_EQ(Release(deaths[1]), "statuses_lost");
  Publish(rows, "rx");
  Do(ResumeNotices{true});
  EXPECT_EQ(Release(deaths[1]), kProtectedPerson);
  EXPECT_EQ(Release(deaths[2]), "done");
}

TEST_F(Partners, ProtectionOutlastsRetention) {
  const Paper person = Born("Ly, Quyen"), status = Add(person.RefugeeStatus());
  LetExpire(status);
  EXPECT_EQ(Release(Add(person.Death())), kProtectedPerson);
  EXPECT_FALSE(Try(ShowRecord{Select(status)}).ok());
}

TEST_F(Partners, ProtectionOutlastsTheBirthThatHasLinkedToIt) {
  const Paper mother = Born("Ravel, Odile", "1951-02-17"), adopted = Born("Ashby, Edwin", "1975-04-23"),
              expired = Born("Birch, Felix", "1981-09-26");
  for (const Paper& paper :
       {mother.RefugeeStatus(), mother, ChildOf(mother, adopted), ChildOf(mother, expired)})
    Add(paper);
  LetExpire(expired);
  Do(CorrectRecord{The(mother), {"family_name=Sorley", "given_name=Wilma"}});
  Do(CorrectRecord{The(adopted), {"mother_family_name=Ashby", "mother_given_name=Greta"}});
  const Papers deaths = {Born("Sorley, Wilma", "1951-02-17").Death(), adopted.Death(), expired.Death()};
  for (const Paper& death : deaths) EXPECT_EQ(Release(Add(death)), kProtectedPerson);
  Do(EraseRecords{The(adopted)});
  Do(EraseProtection{{expired.number()}, true});
  EXPECT_EQ(Release(deaths[0]), kProtectedPerson);
  EXPECT_EQ(Release(deaths[1]), "done");
  EXPECT_EQ(Release(deaths[2]), "done");
}

TEST_F(Partners, ARefugeesTravelDocumentProtects) {
  const office::GivenAttributes number = {{"personal_number", NewNumber()}};
  const Paper passport = Born("Doan, Nghia", "1970-08-23").With(number).Passport();
  const identity::MadeZone zone{"P<THA", passport.number(), "340810", "XXB", "DOAN<<NGHIA", "700823"};
  Add(passport.With({{"nationality", "XXB"}, {"mrz", zone.Text("")}}));
  EXPECT_EQ(Release(Add(Born("Ung, Tam").With(number).Death())), kProtectedPerson);
}

// Both sides belong to Thailand, which has granted the status.
TEST_F(Partners, TheGrantingCountryHearsOfADeathUnlessThePersonComesFromIt) {
  Do(AddPartner{receiver_.card, {.agreement = "Treaty", .sends = {"death"}, .countries = {"all"}}, {}, true});
  const std::pair<std::string, std::string> origins[] = {{"", ""},
                                                         {"nationality", "THA"},
                                                         {"birth_country", "THA"},
                                                         {"birth_country", "VDR"},
                                                         {"birth_subdivision", "TH-41"},
                                                         {"former_habitual_residence", "THA"}};
  for (const auto& [origin, country] : origins) {
    const Paper person = Paper().With({{"nationality", "MMR"}, {"birth_date", "1990-04-17"}});
    Add(origin.empty() ? person.RefugeeStatus() : person.RefugeeStatus().With({{origin, country}}));
    const Paper death = Add(person.Death());
    EXPECT_EQ(Outgoing(death).has_value(), origin.empty()) << origin;
    EXPECT_EQ(Outcome(ReleaseNotice{Dispatch(death)}), origin.empty() ? "done" : kProtectedPerson) << origin;
  }
  const Paper abroad = Paper().With({{"nationality", "MMR"}, {"birth_date", "1990-04-17"}});
  Add(abroad.RefugeeStatus().With({{"granting_country", "MYS"}}));
  EXPECT_EQ(Release(Add(abroad.Death())), kProtectedPerson);
  UseNewPartners();
}

TEST_F(Partners, AStatusThatHasCeasedIsRecognisedAgainOnlyWithALaterDate) {
  const Paper first = Born("Karim, Nasima").RefugeeStatus(),
              second = first.With({{"granted_date", "2024-02-01"}});
  ASSERT_TRUE(Says(Export(first), {{"attested", 1}}));
  Do(CorrectRecord{The(first), {"expiry_date=2022-01-01"}});
  Do(RevokeRecords{The(first)}, "cessation");
  EXPECT_EQ(Export(first).attested, 0U);
  EXPECT_FALSE(Do(Form(second.With({{"family_name", "Smith"}, {"given_name", "John"}}))).ok);
  EXPECT_EQ(Export(second).attested, 1U);
  EXPECT_EQ(Export(first.With({{"case_number", "1"}})).corrected, 0U);
  EXPECT_EQ(Status(second) + Value(second, "expiry_date"), "valid");
  Do(RevokeRecords{The(second)}, "fraud");
  EXPECT_EQ(Export(first.With({{"granted_date", "2024-06-01"}})).attested, 0U);
}

TEST_F(Partners, WithholdingTakesTheFileBack) {
  const Paper death = AddRestricted(birth_.Death());
  EXPECT_TRUE(Outgoing(death).value().restricted);
  for (const std::string folder : {Folder() / "notices", Folder() / "stick"}) {
    EXPECT_EQ(Release(death), "done");
    Do(ExchangeNotices{folder});
    const int before = NoticesIn(folder);
    Do(WithholdNotice{Dispatch(death)});
    EXPECT_EQ(NoticesIn(folder), before - 1);
  }
}

TEST_F(Partners, ALaterSignOfFlightTakesTheFileBack) {
  const Paper person = Born("Kemal, Derya");
  EXPECT_EQ(Release(Add(person.Death())), "done");
  const std::string folder = Do(ExchangeNotices()).folder;
  const int before = NoticesIn(folder);
  Add(person.RefugeeStatus());
  EXPECT_EQ(NoticesIn(folder), before - 1);
}

TEST_F(Partners, ANoticeMeetsLaterRecordsOnce) {
  const Paper birth = Born("Ninh, Diep", "1963-12-16"),
              death = birth.Death().With({{"birth_date", "1936-12-16"}});
  const uint64_t notice = Deliver(death);
  Do(DismissNotice{notice});
  Add(birth);
  EXPECT_FALSE(Listed(death).waits);
  Do(CorrectRecord{The(birth), {"birth_date=1936-12-16"}});
  EXPECT_TRUE(Listed(death).waits);
  EXPECT_EQ(Status(birth), "valid");
  Do(DismissNotice{notice});
  Do(CorrectRecord{The(birth), {"birth_place=Hue"}});
  EXPECT_FALSE(Listed(death, /*again=*/true).waits);
}

TEST_F(Partners, AReissuedDeathIsNeitherRevokedNorCorrected) {
  GoTo(receiver_);
  const Paper death = Add(birth_).Death();
  ConfirmDeath confirm{.notice = Deliver(death), .attestation = {AttestationOf(birth_)}, .yes = true};
  GoTo(sender_);
  Do(ReissueRecord{The(death)});
  EXPECT_FALSE(Outgoing(death));
  GoTo(receiver_);
  EXPECT_EQ(Outcome(confirm), "death_replaced");
  EXPECT_TRUE(Says(Listed(death), {{"state", "replaced"}, {"waits", true}}));
  confirm.by_hand = true;
  Do(confirm);
  Deliver(death);
  EXPECT_TRUE(Says(Listed(death), {{"state", "new"}, {"waits", false}}));
}

TEST_F(Partners, WithdrawalsAfterARestoreReachAClerk) {
  UseNewPartners();
  GoTo(receiver_);
  const Papers births = {Add({}), Add({})}, deaths = {births[0].Death(), births[1].Death()};
  const uint64_t known = Deliver(deaths[0]);
  const std::string backup = BackUp();
  Confirm(known, births[0]);
  Confirm(Deliver(deaths[1]), births[1]);
  EXPECT_TRUE(Says(
      Restore(backup),
      {{"happened/0/change", "suspended"}, {"happened/1/change", "suspended"}, {"happened/2", nullptr}}));
  GoTo(sender_);
  for (const Paper& death : deaths) Do(WithdrawNotice{Dispatch(death)});
  Carry(sender_, receiver_);
  EXPECT_TRUE(Says(Do(ListNotices{.catches_up = true}), {{"notices/0/notice", known},
                                                         {"notices/0/state", "withdrawn"},
                                                         {"notices/1/state", "withdrawn"},
                                                         {"notices/2", nullptr}}));
  EXPECT_TRUE(
      Says(Do(ShowNotice{known}), {{"records/0/number", births[0].number()}, {"records/1", nullptr}}));
}

TEST_F(Partners, OtherOfficesSeeNoTraceOfARestrictedMatchOnPostgres) {
  UseNewPartners();
  MoveToPostgres();
  AddOffices("N,North,\nS,South,\nH,Hill,\n");
  const Papers people = {Born("Abad, Pilar", "1950-04-22"), Born("Abad, Remy", "1959-04-22"),
                         Born("Abad, Cita", "1968-04-22"), Born("Abad, Dolores", "1977-04-22")};
  office_ = kNorth;
  Add(people[0]);
  AddRestricted(people[1]);
  const Paper status = Add(people[2].RefugeeStatus());
  office_ = kSouth;
  Papers deaths;
  for (const Paper& person : people) deaths.push_back(Add(person.Death()));
  const Json north = Json::parse(R"([{"code": "N", "name": "North"}])"), nowhere = Json::array();
  for (size_t i = 0; i < deaths.size(); ++i) {
    EXPECT_TRUE(Says(
        Listed(deaths[i]),
        {{"notice", i + 1}, {"waits", false}, {"matched", i == 0}, {"waits_at", i == 0 ? north : nowhere}}));
  }
  const auto waiting_in_north = [&] {
    std::string text;
    for (const IncomingNotice& one : vault_->Do(ListNotices{.catches_up = true}, kNorth).notices)
      text += fmt::format("{}:{} ", one.notice, one.state);
    return text;
  };
  EXPECT_EQ(waiting_in_north(), "1:new 2:new 3:new ");
  vault_->Do(DismissNotice{1}, kNorth);
  vault_->Do(Form(people[0].RefugeeStatus()), kNorth);
  EXPECT_THAT(waiting_in_north(), HasSubstr("1:new"));
  EXPECT_TRUE(Listed(deaths[0]).waits_at.empty());
  vault_->Do(ReissueRecord{The(status)});
  EXPECT_EQ(Release(deaths[2]), kProtectedPerson);
  vault_->Do(EraseRecords{The(status)});
  EXPECT_EQ(Release(deaths[2]), "done");

  // A vault that is merged brings the identities that it protects.
  UseNewVault();
  const Paper merged = Add(people[2].RefugeeStatus());
  Do(CorrectRecord{The(merged), {"birth_date=1999-09-19"}});
  const std::string hill = vault_->profile();
  GoTo(sender_);
  Do(MergeVaults{.merge = {"H=" + hill}, .yes = true});
  office_ = kSouth;
  EXPECT_EQ(Release(deaths[2]), kProtectedPerson);
  vault_->Do(EraseRecords{The(merged)});
  EXPECT_EQ(Release(deaths[2]), "done");
}

}  // namespace
}  // namespace symbolon::app::walk
