// What a nightly job makes of rows that return, are written in another way, or have lost a value.

#include <gmock/gmock.h>

#include <filesystem>

#include "base/sha256.h"
#include "office/model/by_hand.h"
#include "office/vault/sources/row_memory.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class NightlyRows : public Life {
 protected:
  TableRequest Rows(const std::vector<Paper>& papers, const std::string& status = "valid") {
    return Table(papers, status, heading_, source_);
  }
  PublishTable::Reply Night(const Paper& paper, const std::string& status = "valid") {
    return Do(PublishTable{Rows({paper}, status)});
  }
  // Proposes the mapping of this table anew. `columns` are the choices of `--column`.
  TableRequest Proposed(const Paper& paper, const std::vector<std::string>& columns = {}) {
    const TableRequest table = Rows({paper});
    std::filesystem::remove(std::string(table.mapping));
    ProposeMapping proposal{
        {.file = table.file,
         .propose = table.mapping,
         .answer = {"type=birth", "unused=status:" + heading_, "status:" + heading_ + ":valid=valid"}}};
    proposal.column = columns;
    proposal.source = source_;
    Do(proposal);
    return table;
  }
  void BringBack(const Paper& paper) {
    ReissueRecord back{The(paper)};
    back.decide = "valid";
    Do(back, "court_order");
  }
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }

  const std::string heading_ = "state" + NewNumber(), source_ = NewName();
  const Paper fathered_ = birth_.With({{"father_family_name", "Tendai"}});
};

TEST_F(NightlyRows, AProposalThatLosesAColumnRemovesNoValues) {
  UseNewVault();
  const Paper full = fathered_.With({{"family_name_latin", "Otherwise"}});
  Do(PublishTable{Proposed(full)});
  ASSERT_EQ(Value(full, "father_family_name") + Value(full, "family_name_latin"), "TendaiOTHERWISE");
  for (const char* const lost : {"father_family_name", "family_name_latin"}) {
    for (const Paper& row : {full.Without({lost}), full})
      EXPECT_EQ(Do(PublishTable{Proposed(row)}).unchanged, 1U) << lost;
  }
  EXPECT_EQ(Do(PublishTable{Proposed(full, {"father_family_name="})}).unchanged, 1U);
}

TEST_F(NightlyRows, AnExportThatHasLostAParentsNamesWaits) {
  UseNewVault();
  std::vector<Paper> rows = {Paper().With({{"father_family_name", "Tendai"}}),
                             Paper().With({{"father_family_name", "Farai"}})};
  Do(PublishTable{Rows(rows)});
  const auto columns_in_doubt = [&] {
    std::string columns;
    const CheckTable::Reply checked = Do(CheckTable{Rows(rows)});
    for (const office::DoubtQuestion& doubt : checked.doubts)
      columns += doubt.reason == "empty_column" ? doubt.column : "";
    return columns;
  };
  rows[0].values["father_family_name"] = "";
  EXPECT_EQ(columns_in_doubt(), "");
  rows[1].values["father_family_name"] = "";
  EXPECT_EQ(columns_in_doubt(), "father_family_name");
}

TEST_F(NightlyRows, ASuspendingRowActsAgainAfterARunWithoutItButARevokingRowDoesNot) {
  const Paper cancelled = Add(Paper());
  Night(cancelled, "revoked");
  BringBack(cancelled);
  Night(Add(birth_), "suspended");
  Do(ReinstateRecord{The(birth_)});
  Night(birth_, "suspended");
  EXPECT_EQ(Status(birth_), "valid");
  Night(cancelled, "revoked");
  EXPECT_EQ(Status(cancelled), "valid");

  // A run that nobody confirms must not use the new loss up.
  PublishTable unconfirmed{Rows({birth_}, "suspended")};
  unconfirmed.yes = false;
  EXPECT_FALSE(Try(unconfirmed).value_or(PublishTable::Reply()).applied);
  Night(birth_, "suspended");
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(NightlyRows, ARowThatIsOnlyWrittenInAnotherWayIsNoNewActUnlessAnUnreadCellChanges) {
  const auto night = [&](const std::string& born, const std::string& format, const std::string& report) {
    const TableRequest table = Rows({birth_.With({{"birth_date", born}, {"report", report}})}, "revoked");
    Edit(table.mapping, "report = { column = 'report' }", "");
    Edit(table.mapping, "'birth_date'", "'birth_date', format = '" + format + "'");
    Do(PublishTable{table});
  };
  Add(birth_);
  night("02/08/2024", "DD/MM/YYYY", "first");
  BringBack(birth_);
  night("02/08/2024", "DD/MM/YYYY", "first");
  Do(DecideCase{OnlyCase("ended_in_other_register").id, "keep-valid"});
  Do(CorrectRecord{The(birth_), {"given_name=Mended"}});
  for (int i = 0; i < 2; ++i) night("2024-08-02", "YYYY-MM-DD", "first");
  EXPECT_EQ(Status(birth_), "valid");
  EXPECT_TRUE(HasNoCase());
  night("2024-08-02", "YYYY-MM-DD", "second");
  EXPECT_EQ(Status(birth_), "revoked");
}

TEST_F(NightlyRows, AMarkOfRelease070StillMatches) {
  office_ = "";
  Night(Add(birth_), "suspended");
  Do(ReinstateRecord{The(birth_)});
  uint64_t of_cells = office::MarkOfValue(Sha256(heading_ + '\0' + "suspended"));
  for (const auto& [name, value] : birth_.values)
    of_cells += office::MarkOfValue(Sha256({name, std::string_view("\0", 1), value}));
  {
    const auto vault = vault_->Open();
    office::RowMemory memory(*vault, *identity::FindRecordType("birth"));
    office::RowMarks marks = memory.MarksOf({source_}).value();
    ASSERT_EQ(marks.size(), 1U);
    marks.begin()->second = {static_cast<uint32_t>(of_cells)};
    ASSERT_TRUE(memory.ChangeMarks({source_}, marks).ok());
  }
  Night(birth_, "suspended");
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(NightlyRows, ANumberThatHasOnlyLostItsLeadingZerosReplacesNothing) {
  const std::string personal = NewNumber();
  const Paper shortened = birth_.With({{"personal_number", personal}}),
              whole = birth_.With(
                  {{"registration_number", "00" + birth_.number()}, {"personal_number", "0" + personal}});
  Night(whole);
  const auto spoilt = Night(shortened);
  EXPECT_TRUE(spoilt.ok);
  EXPECT_EQ(spoilt.unchanged, 1U);
  EXPECT_EQ(ReasonsOf(spoilt.warnings), "other_zeros");
  Night(shortened.With({{"birth_place", "Nan"}}));
  EXPECT_EQ(Night(whole.With({{"birth_place", "Nan"}})).unchanged, 1U);
  EXPECT_EQ(Show(whole).number, whole.number());
}

TEST_F(NightlyRows, AnEmptyCellRemovesNoValueOnWhichAClerkAndAnotherSourceAgree) {
  const auto court = [&](const std::string& father) {
    Do(PublishTable{Table({birth_.With({{"father_family_name", father}})}, "valid", "ruling", "Court")});
  };
  const Paper emptied = birth_.With({{"father_family_name", ""}});
  court("Tendai");
  Night(emptied);
  court("Farai");
  Do(CorrectRecord{The(birth_), {"father_family_name=Chipo"}});
  court("Chipo");
  Night(emptied);
  EXPECT_EQ(Value(birth_, "father_family_name"), "Chipo");
}

TEST_F(NightlyRows, AnEmptyCellOpensOneCaseForARecordFromBeforeTheListings) {
  UseNewVault();
  Night(Add(fathered_));
  // Release 0.5.0 has kept no listing, and has noted the hash of a layout.
  Sql("DELETE FROM settings WHERE name LIKE 'listing of %'; INSERT INTO settings VALUES ('rows of birth 0 " +
      std::to_string(office::IdOfSource(source_)) + " 7 0', 1)");
  const Paper emptied = fathered_.With({{"father_family_name", ""}});
  EXPECT_TRUE(Night(emptied).ok);
  Do(DecideCase{OnlyCase("conflict").id, "keep-record"});
  EXPECT_TRUE(Night(emptied).ok);
  Night(Add(Paper().With({{"father_family_name", "Later"}})).With({{"father_family_name", ""}}));
  EXPECT_EQ(Value(birth_, "father_family_name"), "Tendai");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(NightlyRows, ARefusalWithoutAGroundInheritsFraudFromItsCase) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  const Paper again = birth_.Again();
  Night(again);
  Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"});
  Night(again.With({{"birth_date", "2024-07-01"}}));
  EXPECT_FALSE(Try(ShowRecord{Select(again)}).ok());
}

TEST_F(NightlyRows, ADismissedReturnStaysDismissedForTheAuthorOfTheRevocation) {
  Night(birth_);
  Do(RevokeRecords{The(birth_)}, "error");
  PublishTable again{Rows({birth_})};
  again.again = true;
  ASSERT_TRUE(
      vault_->command().Call(Principal::Person(vault_->Member("clerk-N"), Channel::kTerminal), again).ok());
  Do(DecideCase{OnlyCase("revoked_by_other").id, "keep-refused"});
  EXPECT_TRUE(Do(again).ok);
  EXPECT_EQ(Status(birth_), "revoked");
  EXPECT_TRUE(HasNoCase());
}

}  // namespace
}  // namespace symbolon::app::walk
