// Doubt about a row or its table stops everything except a suspension or revocation.

#include <gmock/gmock.h>

#include "office/vault/base/vault_storage.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

using ::testing::HasSubstr;

class Doubt : public Life {
 protected:
  PublishTable Nightly(const std::vector<Paper>& papers, const std::string& status,
                       const std::string& source = "Register") {
    PublishTable table{Table(papers, status, "status", source)};
    table.skip_bad = true;
    return table;
  }
  PublishTable OnlyStatuses(const Paper& paper, const std::string& status) {
    PublishTable table = Nightly({paper}, status, "Police");
    Edit(table.mapping, "version = 1", "version = 1\nonly_statuses = true");
    return table;
  }
  static void Append(const TableRequest& table, const std::string& row) {
    ASSERT_TRUE(files::WriteFileAtomically(
                    table.file, files::ReadWholeFile(table.file, 1 << 20).value() + row + "\n", 0600)
                    .ok());
  }
  bool IsPublished(const Paper& paper) { return Try(ShowRecord{Select(paper)}).ok(); }
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }

  const Paper numbered_ = birth_.With({{"personal_number", NewNumber()}});
};

TEST_F(Doubt, ACancellationFollowsThePersonalNumberWhileOtherNamesAndBirthdayWait) {
  Do(Nightly({numbered_}, "valid"));
  const Paper corrected = numbered_.With({{"given_name", "Kelvin"}, {"birth_date", "2023-04-03"}});
  Do(Nightly({corrected}, "valid"));
  OnlyCase("other_names");
  Do(Nightly({corrected}, "revoked"));
  EXPECT_EQ(Status(numbered_), "revoked");
}

TEST_F(Doubt, ARowThatHasOnlyItsPersonalNumberStopsAStrictTableUntilItsCaseIsAnswered) {
  const Paper other;
  Do(Nightly({numbered_}, "valid"));
  const PublishTable table{Table({numbered_.With({{"given_name", "Kelvin"}, {"birth_date", "2023-04-03"}}),
                                  other.With({{"personal_number", NewNumber()}})})};
  EXPECT_FALSE(Do(table).applied);
  Do(DecideCase{OnlyCase("other_names").id, "accept"});
  EXPECT_TRUE(Do(table).ok);
  EXPECT_TRUE(IsPublished(other));
}

TEST_F(Doubt, ACancellationWithAMistakeReachesItsRecordWithoutALeadingZero) {
  const std::string number = NewNumber();
  Do(Nightly({birth_.With({{"personal_number", "0" + number}})}, "valid"));
  Do(Nightly({birth_.With({{"personal_number", number}, {"sex", "?!"}})}, "revoked"));
  EXPECT_EQ(Status(birth_), "revoked");
}

TEST_F(Doubt, ARepeatedRowStopsNoSuspension) {
  const Paper other = Add(Paper());
  const PublishTable table = Nightly({Add(birth_)}, "valid");
  Append(table, "suspended," + Row(birth_) + "\nrevoked," + Row(other));
  EXPECT_FALSE(Do(table).applied);
  EXPECT_EQ(Status(birth_), "suspended");
  EXPECT_EQ(Status(other), "revoked");
}

TEST_F(Doubt, ARenumberedRowStopsNoRevocation) {
  const Paper other = Add(Paper());
  const PublishTable table =
      Nightly({Add(birth_).With({{"registration_number", birth_.number() + "/A"}})}, "valid");
  Append(table, "revoked," + Row(other));
  EXPECT_EQ(ReasonsOf(Do(table).sums), "new_numbering");
  EXPECT_EQ(Status(other), "revoked");
}

TEST_F(Doubt, ARefusedTableRevokesARecordWhoseRegistrationOpenCrvsHasRevoked) {
  Add(birth_);
  {
    const auto vault = vault_->Open();
    const uint64_t hash =
        vault->register_notes().RevokedHash(*identity::FindRecordType("birth"), birth_.number(), {}).value();
    ASSERT_TRUE(office::Settings(vault->storage().database()).Set(fmt::format("revoked {}", hash), 1).ok());
  }
  ASSERT_EQ(Do(Nightly({birth_.With({{"birth_place", "Tak"}})}, "valid", "Court")).ended, 1U);
  const Paper repeated;
  const PublishTable table{Table({birth_}, "revoked")};
  for (int i = 0; i < 2; ++i) Append(table, "valid," + Row(repeated));
  EXPECT_FALSE(Do(table).ok);
  EXPECT_EQ(Status(birth_), "revoked");
}

TEST_F(Doubt, ARowWithAMistakeRevokesItsOwnRecordButOnlyWhenConfirmed) {
  PublishTable table = Nightly({Add(birth_).With({{"sex", "?!"}})}, "revoked");
  table.skip_bad = table.yes = false;
  EXPECT_EQ(Do(table).not_revoked, 1U);
  EXPECT_EQ(Status(birth_), "valid");
  table.yes = true;
  EXPECT_EQ(ReasonsOf(Do(table).sums), "bad_sex");
  EXPECT_EQ(Status(birth_), "revoked");
}

TEST_F(Doubt, ATwinAnotherPersonalNumberAndAShiftedRowOnlyOpenACase) {
  for (const office::GivenAttributes& change :
       std::vector<office::GivenAttributes>{{{"given_name", "Twin"}, {"personal_number", ""}, {"sex", "?!"}},
                                            {{"personal_number", NewNumber()}, {"sex", "?!"}},
                                            {{"sex", "F,F"}}}) {
    const Paper paper = Add(Paper().With({{"personal_number", NewNumber()}}));
    const auto done = Do(Nightly({paper.With(change)}, "revoked"));
    EXPECT_EQ(done.not_revoked, 1U);
    EXPECT_THAT(ReasonsOf(done.sums), HasSubstr("statuses_not_applied"));
    EXPECT_EQ(Status(paper), "valid");
    Do(DecideCase{OnlyCase("ended_in_other_register").id, "dismiss"});
  }
}

TEST_F(Doubt, ARefusedTableLiftsNothing) {
  Do(Nightly({birth_.With({{"birth_place", "Nan"}})}, "suspended"));
  PublishTable old = Nightly({birth_.With({{"birth_place", "Loei"}})}, "valid");
  old.correct = old.skip_bad = false;
  EXPECT_FALSE(Do(old).ok);
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(Doubt, ADamagedValueReplacesNoSoundOneAndTheRefusalNamesIt) {
  Do(Nightly({birth_.With({{"birth_place", "Logroño"}})}, "valid"));
  for (const auto& [place, reason] :
       {std::pair("Logro??o", "damaged_letters"), {"NULL", "looks_like_none"}}) {
    for (const bool corrects : {false, true}) {
      PublishTable table = Nightly({birth_.With({{"birth_place", place}})}, "valid");
      table.correct = corrects;
      EXPECT_EQ(ReasonsOf(Do(table).sums), reason);
      EXPECT_EQ(Value(birth_, "birth_place"), "Logroño");
    }
  }
}

TEST_F(Doubt, AnEmptyCellRemovesOnlyWhatItsSourceHasStated) {
  const Paper full = Add(birth_.With({{"father_family_name", "Tendai"}})),
              emptied = full.With({{"father_family_name", ""}});
  for (int night = 0; night < 2; ++night) {
    EXPECT_THAT(ReasonsOf(Do(Nightly({emptied}, "valid", "Hospital")).warnings),
                HasSubstr("changed_by_other_source"));
    EXPECT_EQ(Value(full, "father_family_name"), "Tendai");
  }
  Do(Nightly({full}, "valid"));
  EXPECT_EQ(Do(Nightly({emptied}, "valid")).corrected, 1U);
  EXPECT_EQ(Value(full, "father_family_name"), "");
}

TEST_F(Doubt, AnEmptyCellStatesNothingWhileItsRecordIsRevoked) {
  const Paper born = Add(birth_.With({{"birth_place", "Nan"}})), without = born.With({{"birth_place", ""}});
  Do(RevokeRecords{The(born)}, "error");
  Do(Nightly({without}, "suspended", "Police"));
  ReissueRecord back{The(born)};
  back.decide = "valid";
  Do(back, "court_order");
  Do(Nightly({without}, "suspended", "Police"));
  EXPECT_EQ(Value(born, "birth_place"), "Nan");
}

TEST_F(Doubt, ARowThatRevokesStatesItsValuesButNotItsEmptyCells) {
  const Paper born = Add(birth_.With({{"birth_place", "Nan"}, {"father_family_name", "Tendai"}})),
              listed = born.With({{"father_family_name", ""}});
  Do(Nightly({listed}, "revoked", "Court"));
  ReissueRecord back{The(born)};
  back.decide = "valid";
  Do(back, "court_order");
  Do(Nightly({listed.With({{"birth_place", ""}})}, "valid", "Court"));
  EXPECT_EQ(Value(born, "birth_place"), "");
  EXPECT_EQ(Value(born, "father_family_name"), "Tendai");
}

TEST_F(Doubt, TheSameRowDoesNotRevokeWhatAClerkHasBroughtBack) {
  Do(Nightly({Add(birth_)}, "revoked"));
  ReissueRecord back{The(birth_)};
  back.decide = "valid";
  Do(back, "court_order");
  Do(Nightly({birth_}, "revoked"));
  Do(DecideCase{OnlyCase("ended_in_other_register").id, "dismiss"});
  EXPECT_TRUE(Do(Nightly({birth_}, "revoked")).ok);
  EXPECT_EQ(Status(birth_), "valid");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(Doubt, TheRowThatHasBroughtARecordBackDoesNotSuspendItAgainAfterAClerk) {
  Do(Nightly({Add(birth_)}, "revoked"));
  PublishTable list = Nightly({birth_}, "suspended");
  list.again = true;
  Do(list);
  ASSERT_EQ(Status(birth_), "suspended");
  Do(ReinstateRecord{The(birth_)});
  Do(Nightly({birth_}, "suspended"));
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Doubt, AReissueDoesNotBringBackTheLiftedSuspensionOfARowInConflict) {
  Do(Nightly({birth_.With({{"birth_place", "Nan"}})}, "valid"));
  Do(CorrectRecord{The(birth_), {"birth_place=Tak"}});
  Do(Nightly({birth_.With({{"birth_place", "Trat"}})}, "suspended"));
  OnlyCase("conflict");
  Do(ReinstateRecord{The(birth_)});
  Do(RevokeRecords{The(birth_)}, "error");
  ReissueRecord back{The(birth_)};
  back.decide = "valid";
  Do(back, "court_order");
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Doubt, AnOverruledRowActsAgainAfterAValidRowOrAChangedUnreadCell) {
  const auto list = [&](const std::string& status, const std::string& remark) {
    const PublishTable table = Nightly({birth_.With({{"remark", remark}})}, status, "Police");
    Edit(table.mapping, "remark = { column = 'remark' }", "");
    Do(table);
    return Status(birth_);
  };
  Add(birth_);
  EXPECT_EQ(list("suspended", "first"), "suspended");
  EXPECT_EQ(list("suspended", "second"), "suspended");
  Do(ReinstateRecord{The(birth_)});
  EXPECT_EQ(list("suspended", "second"), "valid");
  EXPECT_EQ(list("suspended", "third"), "suspended");
  Do(ReinstateRecord{The(birth_)});
  list("valid", "third");
  EXPECT_EQ(list("suspended", "third"), "suspended");
}

TEST_F(Doubt, AListThatHasANumberTwiceRepeatsBothRows) {
  const PublishTable list = Nightly({Add(birth_)}, "valid", "Police");
  Append(list, "suspended," + Row(birth_));
  Do(list);
  Do(ReinstateRecord{The(birth_)});
  for (int night = 0; night < 2; ++night) Do(list);
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Doubt, AStrayQuotationMarkStopsNoRevocationAndAnOpenOneIsReported) {
  const Paper born = Add(birth_.With({{"birth_place", "Nan"}}));
  Do(Nightly({born.With({{"birth_place", "\"St Mary\" Hospital"}})}, "revoked"));
  EXPECT_EQ(Status(born), "revoked");
  EXPECT_THAT(ReasonsOf(Do(Nightly({born.With({{"birth_place", "\"Nan"}}), born}, "revoked")).sums),
              HasSubstr("statuses_not_read"));
}

TEST_F(Doubt, ADamagedRowNeitherLiftsASuspensionNorReturns) {
  for (const std::string status : {"suspended", "revoked"}) {
    const Paper born;
    for (const std::string& word : {std::string("valid"), status}) Do(Nightly({born}, word));
    PublishTable table = Nightly({born.With({{"family_name", "Ib??ez"}})}, "valid");
    table.again = true;
    Do(table);
    EXPECT_EQ(Status(born), status);
  }
}

TEST_F(Doubt, NeitherAnUndoneRowNorAnotherPersonsConfirmsANumberOfAListOfStatuses) {
  const Paper passport = birth_.Passport();
  Do(UndoPublication{.publication = Do(Nightly({passport}, "valid")).publication.value(), .yes = true});
  Do(OnlyStatuses(passport, "suspended"));
  PublishTable other = Nightly(
      {birth_.With({{"given_name", NewName()}}).Passport().With({{"document_number", passport.number()}})},
      "valid");
  other.correct = false;
  Do(other);
  Do(OnlyStatuses(passport, "valid"));
  EXPECT_EQ(Status(passport), "suspended");
}

TEST_F(Doubt, AListOfStatusesChangesNoValue) {
  const Paper passport = Add(birth_.Passport().With({{"birth_place", "Nan"}}));
  for (const std::string status : {"suspended", "valid"}) {
    EXPECT_TRUE(Do(OnlyStatuses(passport.With({{"birth_place", "Loei"}}), status)).ok);
    EXPECT_EQ(Status(passport), status);
    EXPECT_EQ(Value(passport, "birth_place"), "Nan");
  }
}

TEST_F(Doubt, AListOfStatusesMakesNoUnknownNumberGreen) {
  const Paper passport = birth_.Passport();
  EXPECT_EQ(Do(OnlyStatuses(passport, "valid")).left_out, 1U);
  EXPECT_FALSE(IsPublished(passport));
  Do(OnlyStatuses(passport, "suspended"));
  Do(OnlyStatuses(passport, "valid"));
  EXPECT_EQ(Status(passport), "suspended");
  Do(Nightly({passport}, "valid"));
  Do(OnlyStatuses(passport, "valid"));
  EXPECT_EQ(Status(passport), "valid");
}

TEST_F(Doubt, OnlyARefusalForFraudCoversAnotherChildWithThatNumber) {
  for (const std::string ground : {"error", "fraud"}) {
    const Paper ended = Add(Paper()), copy = ended.With({{"registration_number", NewNumber()}});
    Do(RevokeRecords{The(ended)}, "fraud");
    Do(Nightly({copy}, "valid"));
    Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"}, ground);
    Do(Nightly({copy}, "valid"));
    EXPECT_FALSE(IsPublished(copy));
    Do(Nightly({Paper().With({{"registration_number", copy.number()}})}, "valid"));
    EXPECT_EQ(IsPublished(copy), ground == "error");
  }
}

TEST_F(Doubt, AgainBringsBackWhatTheSameUserHasRevokedInError) {
  Do(Nightly({birth_}, "valid"));
  Do(RevokeRecords{The(birth_)}, "error");
  PublishTable table = Nightly({birth_}, "valid");
  table.again = true;
  Do(table);
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Doubt, AgainBringsBackNothingThatAListHasRevokedTooOrThatHasASurvivor) {
  const Paper duplicate = Add(Paper()), survivor = Add(duplicate.Again());
  RevokeDuplicates merging{The(duplicate)};
  merging.survivor = Show(survivor).attestation_number;
  Do(merging, "error");
  Do(RevokeRecords{The(Add(birth_))}, "error");
  Do(Nightly({birth_}, "revoked", "Police"), "fraud");
  PublishTable table = Nightly({birth_, duplicate}, "valid");
  table.again = true;
  Do(table);
  EXPECT_EQ(Status(birth_) + Status(duplicate), "revokedrevoked");
}

}  // namespace
}  // namespace symbolon::app::walk
