// Ten ordinary histories of an office, with the results that docs/reference/life.md promises. No night of them draws a
// warning, a case or the question about too many changes.

#include "tests/app/nightly_jobs.h"

namespace symbolon::app::walk {
namespace {

class OrdinaryNights : public NightlyJobs {
 protected:
  static Paper Child(const std::string& name, const std::string& born, const std::string& sex = "F") {
    return Born(name, born)
        .With({{"sex", sex},
               {"personal_number", NewNumber()},
               {"mother_family_name", name.substr(0, name.find(','))},
               {"mother_given_name", NewName()}});
  }
  // Most nights repeat the last one, so each export runs twice. Returns the statuses of the papers afterwards.
  std::string Nights(const PublishTable& job, const Papers& papers) {
    for (int night = 0; night < 2; ++night) EXPECT_EQ(Complaints(job), "") << Contents(job.file);
    return Statuses(papers);
  }
  std::string Register(const Papers& papers, const std::string& statuses = "") {
    return Nights(Job(papers[0].type, papers, statuses), papers);
  }
  std::string Police(const Papers& reports, const std::string& statuses) {
    return Nights(PoliceList(reports, statuses), reports);
  }

  const Paper amina_ = Child("Hassan, Amina", "2004-02-11"), ramon_ = Child("Lim, Ramon", "1975-12-27", "M"),
              grace_ = Child("Otieno, Grace", "2012-06-30"),
              tomas_ = Child("Dvorak, Tomas", "1948-09-03", "M");
};

TEST_F(OrdinaryNights, AFirstImportHasCancelledRowsAndThenGrows) {
  Papers births = {amina_, ramon_};
  for (int year = 1981; year < 1988; ++year)
    births.push_back(Child(NewName() + ", " + NewName(), fmt::format("{}-04-17", year)));
  EXPECT_EQ(Register(births, "vvrrrrrrr"), "vvrrrrrrr");
  births.push_back(grace_);
  EXPECT_EQ(Register(births, "vrrrrrrrrv"), "vrrrrrrrrv");
}

TEST_F(OrdinaryNights, SpellingsAreCorrectedInTheRegisterAndAtTheCounter) {
  Register({amina_, ramon_, grace_});
  const Paper amina = amina_.With({{"given_name", "Aminah"}});
  Register({amina, ramon_, grace_});
  Do(CorrectRecord{The(grace_), {"family_name=Otiendo"}});
  EXPECT_EQ(Register({amina, ramon_.With({{"birth_date", "1975-12-17"}}),
                      grace_.With({{"family_name", "Otiendo"}})}),
            "vvv");
  EXPECT_EQ(Value(amina_, "given_name") + Value(ramon_, "birth_date"), "Aminah1975-12-17");
}

TEST_F(OrdinaryNights, APassportIsLostFoundAndLostAgain) {
  const Papers passports = {PassportOf(amina_), PassportOf(ramon_)};
  const Paper report = Reported(passports[0]);
  Register(passports);
  EXPECT_EQ(Police({report}, "s"), "s");
  EXPECT_EQ(Register(passports), "sv");
  EXPECT_EQ(Police({report}, "v"), "v");
  EXPECT_EQ(Register(passports), "vv");
  EXPECT_EQ(Police({report, report}, "vs"), "ss");
}

TEST_F(OrdinaryNights, ALostPassportIsCancelledAndReplaced) {
  const Paper lost = PassportOf(ramon_).With({{"replaces_document_number", ""}});
  Register({lost});
  Police({Reported(lost)}, "s");
  const Paper next = PassportOf(ramon_, "2024-11-04").With({{"replaces_document_number", lost.number()}});
  EXPECT_EQ(Register({lost, next}, "rv"), "rv");
  EXPECT_EQ(Police({Reported(lost)}, "s"), "r");
  EXPECT_EQ(Police({Reported(lost)}, "v"), "r");
}

TEST_F(OrdinaryNights, AStolenCardIsRevokedWhileThePoliceKnowAnOlderName) {
  const Paper card = amina_.Without({"mother_family_name", "mother_given_name"}).Card(),
              married = card.With({{"family_name", "Njoroge"}});
  Register({card});
  Police({Reported(card)}, "s");
  Police({Reported(card)}, "v");
  Register({married});
  EXPECT_EQ(Police({Reported(card)}, "v"), "v");
  EXPECT_EQ(Police({Reported(card), Reported(married)}, "vr"), "rr");
  EXPECT_EQ(Register({married}), "r");
}

TEST_F(OrdinaryNights, AnAdoptedChildGetsANewPassport) {
  const Paper old = PassportOf(grace_).With({{"replaces_document_number", ""}});
  Register({grace_, ramon_});
  Register({old});
  const office::GivenAttributes changes = {{"family_name", "Lindqvist"},
                                           {"given_name", "Elsa"},
                                           {"mother_family_name", "Lindqvist"},
                                           {"mother_given_name", "Karin"}};
  CorrectRecord adoption{The(grace_)};
  for (const auto& [name, value] : changes) adoption.set.push_back(fmt::format("{}={}", name, value));
  adoption.set.push_back("personal_number=" + grace_.values.at("personal_number"));
  adoption.adoption = true;
  Do(adoption, "court_order");
  const Paper adopted = grace_.With(changes);
  EXPECT_EQ(Register({adopted, ramon_}), "vv");
  const Paper next = PassportOf(adopted, "2024-10-01").With({{"replaces_document_number", old.number()}});
  EXPECT_EQ(Register({old, next}, "rv"), "rv");
  EXPECT_EQ(Police({Reported(next)}, "s"), "s");
}

TEST_F(OrdinaryNights, AChangeOfSexBringsANewCardBesideAnOldOne) {
  const auto card_of = [](const Paper& birth, const char* issued) {
    return birth.Without({"mother_family_name", "mother_given_name"}).Card(issued, "2034-01-10");
  };
  const Paper first = card_of(ramon_, "2005-01-10").With({{"expiry_date", "2015-01-10"}}),
              second = card_of(ramon_, "2015-01-10");
  Register({ramon_});
  Register({first, second});
  CorrectRecord change{The(ramon_), {"given_name=Ramona", "sex=F"}};
  change.set.push_back("personal_number=" + ramon_.values.at("personal_number"));
  change.adoption = true;
  Do(change, "court_order");
  const Paper ramona = ramon_.With({{"given_name", "Ramona"}, {"sex", "F"}});
  Register({ramona});
  EXPECT_EQ(Register({first, second, card_of(ramona, "2024-09-02")}, "vrv"), "vrv");
}

TEST_F(OrdinaryNights, ADeathSuspendsAPassportThatItsRegisterStillLists) {
  const Papers passports = {PassportOf(tomas_), PassportOf(amina_)};
  const Paper death = tomas_.Without({"mother_family_name", "mother_given_name"}).Death();
  Register(passports);
  Register({death});
  Confirm(NoticeOf(death), passports[0]);
  EXPECT_EQ(Register(passports), "sv");
  EXPECT_EQ(Register(passports, "rv"), "rv");
  EXPECT_EQ(Register({death}), "v");
}

TEST_F(OrdinaryNights, TheExportGetsColumnsThatAreNotRead) {
  Register({amina_, ramon_, grace_});
  Papers births;
  for (const Paper& birth : {amina_, ramon_, grace_, tomas_})
    births.push_back(birth.With({{"Last edited by", "jkamau"}, {"Remarks", ""}, {"Shelf", "B"}}));
  births[3].values["Remarks"] = "collected by a neighbour";
  EXPECT_EQ(Register(births), "vvvv");
}

TEST_F(OrdinaryNights, TheRegisterAndThePoliceBothSuspendAndAClerkCorrectsMeanwhile) {
  const Paper card = ramon_.Without({"mother_family_name", "mother_given_name"}).Card(),
              other = tomas_.Without({"mother_family_name", "mother_given_name"}).Card();
  Register({card, other});
  Do(CorrectRecord{The(card), {"given_name=Ramón"}});
  const Papers cards = {card.With({{"given_name", "Ramón"}}), other};
  EXPECT_EQ(Register(cards, "vs"), "vs");
  // The list also keeps the reports of cards that are older than the office's first import.
  const Papers reports = {Reported(card), Reported(other), Reported(amina_.Card())};
  EXPECT_EQ(Police(reports, "svv"), "ss-");
  EXPECT_EQ(Register(cards), "sv");
  EXPECT_EQ(Police(reports, "vvv"), "vv-");
}

}  // namespace
}  // namespace symbolon::app::walk
