// Which mappings are one source, for suspensions and for values.

#include <filesystem>

#include "office/older_mappings/identify_source.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class OneSource : public Life {
 protected:
  // Publishes with a mapping that knows `words`. Those that begin with "ok" mean valid, and the others suspended.
  PublishTable::Reply Run(const Paper& paper, const std::string& cell, const std::vector<std::string>& words,
                          const std::string& source = "") {
    const TableRequest table = Table({paper}, cell, heading_, source);
    std::string lines;
    for (const std::string& word : words)
      lines += fmt::format("{} = '{}'\n", word, word.starts_with("ok") ? "valid" : "suspended");
    Edit(table.mapping, "valid = 'valid'\nsuspended = 'suspended'\nrevoked = 'revoked'\n", lines);
    return Do(PublishTable{table});
  }
  // Publishes with a mapping that is proposed with these answers. The table's further headings have the cell "Nan".
  void RunProposed(const Paper& paper, const std::string& cell, const std::vector<std::string>& words,
                   const std::string& further_heading = "") {
    const TableRequest table =
        Table({further_heading.empty() ? paper : paper.With({{further_heading, "Nan"}})}, cell, heading_);
    std::filesystem::remove(std::string(table.mapping));
    std::vector<std::string> answers = {"type=birth", "unused=status:" + heading_};
    for (const std::string& word : words)
      answers.push_back(
          fmt::format("status:{}:{}={}", heading_, word, word.starts_with("ok") ? "valid" : "suspended"));
    Do(ProposeMapping{{.file = table.file, .propose = table.mapping, .answer = answers}});
    EXPECT_TRUE(Do(PublishTable{table}).ok);
  }
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }

  // The tests share a vault, so each has its own layout and names.
  const std::string heading_ = "state" + NewNumber(), town_ = NewName(), police_ = NewName();
};

TEST_F(OneSource, ARegisterLiftsNoSuspensionOfAListWithSomeOfItsWords) {
  Run(birth_, "ok", {"ok", "lost", "hold"});
  Run(birth_, "lost", {"lost"});
  for (int night = 0; night < 2; ++night) EXPECT_TRUE(Run(birth_, "ok", {"ok", "lost", "hold"}).ok);
  Do(DecideCase{OnlyCase("other_source").id, "different-sources"});
  Run(birth_, "ok", {"ok", "lost", "hold"});
  EXPECT_EQ(Status(birth_), "suspended");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, AnEditedOrNamedMappingLiftsTheEarlierOnesSuspensionOnlyAfterAnAnswer) {
  for (const std::string& name : {std::string(), town_}) {
    const Paper born;
    const std::string hold = "hold" + NewNumber();
    Run(born, hold, {"ok", hold});
    EXPECT_TRUE(Run(born, "ok", {"ok", hold, "frozen"}, name).ok);
    EXPECT_EQ(Status(born), "suspended");
    Do(DecideCase{OnlyCase("other_source").id, "same-source"});
    Run(born, "ok", {"ok", hold, "frozen"}, name);
    EXPECT_EQ(Status(born), "valid");
  }
}

TEST_F(OneSource, AnEditedMappingLiftsItsOwnSuspensionAndTakesBackTheEarlierOnesTypo) {
  Run(birth_, "ok", {"ok"});
  Run(birth_.With({{"family_name", "Typo"}}), "ok", {"ok"});
  Run(birth_, "hold", {"ok", "hold"});
  Run(birth_, "ok", {"ok", "hold"});
  EXPECT_EQ(Status(birth_) + Value(birth_, "family_name"), "valid" + birth_.values.at("family_name"));
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, ARegisterThatRenamesAColumnTakesBackItsOwnMistake) {
  const Paper born = birth_.With({{"birth_place", "Nan"}});
  Export(born, "valid", heading_);
  Export(born.With({{"birth_date", "2024-08-01"}}), "valid", heading_);
  const TableRequest renamed = Table({born}, "valid", heading_);
  Edit(renamed.file, "birth_place", "town");
  Edit(renamed.mapping, "'birth_place'", "'town'");
  EXPECT_TRUE(Do(PublishTable{renamed}).ok);
  EXPECT_EQ(Value(born, "birth_date"), born.values.at("birth_date"));
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, AColumnThatLeavesBothExportAndMappingLeavesTheVault) {
  for (const std::string& name : {std::string(), town_}) {
    const std::string heading = "state" + NewNumber(), number = NewNumber();
    const Paper narrow, full = narrow.With({{"personal_number", number}});
    Export(full, "valid", heading, name);
    PublishTable without_corrections{Table({narrow}, "valid", heading, name)};
    without_corrections.correct = false;
    EXPECT_TRUE(Do(without_corrections).ok);
    Export(narrow, "valid", heading, name);
    EXPECT_EQ(Value(narrow, "personal_number"), "");
    // If the full export goes on, the narrower one is a second table.
    for (const Paper& row : {full, narrow}) Export(row, "valid", heading, name);
    EXPECT_EQ(Value(narrow, "personal_number"), number);
  }
}

TEST_F(OneSource, AMendedMappingBringsBackWhatTheWrongOneHasRevoked) {
  Export(birth_, "valid", heading_);
  const TableRequest wrong = Table({birth_}, "valid", heading_);
  Edit(wrong.mapping, "valid = 'valid'", "wrong = 'valid'\n'*' = 'revoked'");
  Do(PublishTable{wrong});
  EXPECT_EQ(Status(birth_), "revoked");
  Export(birth_, "valid", heading_);
  PublishTable again{Table({birth_}, "valid", heading_)};
  again.again = true;
  EXPECT_TRUE(Do(again).ok);
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(OneSource, ANightlyProposalLiftsItsOwnSuspensionsWhenItsTableGainsAColumn) {
  RunProposed(birth_, "hold", {"ok", "hold", "frozen"});
  RunProposed(birth_, "ok", {"ok", "hold", "frozen"}, "birth_place");
  EXPECT_EQ(Status(birth_) + Value(birth_, "birth_place"), "validNan");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, TwoProposingListsWithEqualAnswersLiftOnlyTheirOwnSuspensions) {
  const Paper other;
  for (const Paper& paper : {birth_, other}) RunProposed(paper, "ok", {"ok", "lost"});
  RunProposed(birth_, "lost", {"ok", "lost"}, "station");
  RunProposed(birth_, "ok", {"ok", "lost"});
  RunProposed(other, "lost", {"ok", "lost"});
  RunProposed(other, "ok", {"ok", "lost"}, "station");
  EXPECT_EQ(Status(birth_) + Status(other), "suspendedsuspended");
  RunProposed(birth_, "ok", {"ok", "lost"}, "station");
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(OneSource, ARegistersProposalContinuesNoNarrowerList) {
  const Paper born = Add(birth_.With({{"birth_place", "Nan"}}));
  Run(birth_, "lost", {"ok", "lost"}, police_);
  RunProposed(born, "ok", {"ok", "lost"});
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(OneSource, AProposalContinuesNeitherOfTwoListsWithItsHeadings) {
  RunProposed(birth_, "ok", {"ok", "lost"});
  Run(birth_, "lost", {"ok", "lost"}, police_);
  for (int night = 0; night < 2; ++night) RunProposed(birth_, "ok", {"ok", "lost"});
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(OneSource, ARegistersProposalNeverCarriesOnlyStatuses) {
  RunProposed(birth_, "ok", {"ok"});
  const TableRequest list = Table({birth_}, "suspended", heading_, police_);
  Edit(list.mapping, "version = 1", "version = 1\nonly_statuses = true");
  Do(PublishTable{list});
  const Paper newborn;
  RunProposed(newborn, "ok", {"ok"});
  EXPECT_EQ(Status(newborn), "valid");
}

TEST_F(OneSource, AnotherFileWithOneColumnLessRemovesNothing) {
  const std::string number = NewNumber();
  Export(birth_.With({{"personal_number", number}}), "valid", heading_);
  PublishTable hospital{Table({birth_}, "valid", heading_)};
  const std::filesystem::path file =
      std::filesystem::path(std::string(hospital.file)).replace_filename("hospital.csv");
  std::filesystem::rename(std::string(hospital.file), file);
  hospital.file = file.string();
  Do(hospital);
  EXPECT_EQ(Value(birth_, "personal_number"), number);
}

TEST_F(OneSource, ProposalsWithOtherAnswersAreOtherSources) {
  for (int night = 0; night < 2; ++night) {
    RunProposed(birth_, "ok", {"ok", "lost", "hold"});
    RunProposed(birth_, "lost", {"ok", "lost"});
  }
  RunProposed(birth_, "ok", {"ok", "lost", "hold"});
  EXPECT_EQ(Status(birth_), "suspended");
  RunProposed(birth_, "ok", {"ok", "lost"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(OneSource, AnEditedMappingStillRespectsACourtsCorrection) {
  Run(birth_, "ok", {"ok"});
  Export(birth_.With({{"family_name", "Ordered"}}), "valid", "decree", "Court");
  EXPECT_EQ(Run(birth_, "ok", {"ok", "hold"}).unchanged, 1U);
  EXPECT_EQ(Run(birth_, "ok", {"ok", "hold"}, town_).unchanged, 1U);
  EXPECT_EQ(Value(birth_, "family_name"), "Ordered");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, AReversalThatAClerkHasDecidedStands) {
  const Paper changed = birth_.With({{"family_name", "Changed"}});
  Export(birth_);
  Export(changed);
  PublishTable court{Table({birth_}, "valid", heading_, police_)};
  court.decide = "valid";
  Do(court);
  for (const Paper& row : {changed, birth_, changed}) Export(row);
  EXPECT_EQ(Value(birth_, "family_name"), birth_.values.at("family_name"));
  OnlyCase("conflict");
}

TEST_F(OneSource, TwoNamesAreNeverOne) {
  Run(birth_, "ok", {"ok", "hold"});
  Run(birth_, "hold", {"ok", "hold"}, town_);
  Run(birth_, "ok", {"ok", "hold"}, police_);
  EXPECT_EQ(Status(birth_), "suspended");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, ANamedListBesideARunningRegisterIsAnotherSource) {
  const Paper ordered = birth_.With({{"family_name", "Ordered"}});
  Run(birth_, "ok", {"ok", "hold"});
  Run(ordered, "ok", {"ok", "hold"}, police_);
  Run(ordered, "ok", {"ok", "hold"}, police_);
  EXPECT_EQ(Run(birth_, "hold", {"ok", "hold"}).unchanged, 1U);
  Run(ordered, "ok", {"ok", "hold"}, police_);
  EXPECT_EQ(Status(birth_) + Value(birth_, "family_name"), "suspendedOrdered");
}

TEST_F(OneSource, ListsWithUnrelatedWordsStayApartUntilAClerkJoinsThem) {
  Run(birth_, "lost", {"ok", "lost"});
  Run(birth_, "ok", {"ok", "banned"});
  EXPECT_EQ(Status(birth_), "suspended");
  Do(DecideCase{OnlyCase("other_source").id, "same-source"});
  Run(birth_, "ok", {"ok", "banned"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(OneSource, TheSameCaseLetsAFullExportCorrectTheDailyOne) {
  for (const std::string answer : {"different-sources", "same-source"}) {
    const Paper right;
    const std::string full = "full" + NewNumber(), daily = "daily" + NewNumber();
    Export(right, "valid", full);
    Export(right.With({{"family_name", "Typo"}}), "valid", daily);
    Export(right, "valid", full);
    Do(DecideCase{OnlyCase("other_source").id, answer});
    Export(right, "valid", full);
    EXPECT_EQ(Value(right, "family_name"), answer == "same-source" ? right.values.at("family_name") : "Typo");
    EXPECT_TRUE(HasNoCase());
  }
}

TEST_F(OneSource, TheLastMappingOfRelease050LendsNobodyItsSuspensions) {
  Run(birth_, "ok", {"ok", "lost", "hold"});
  Run(birth_, "lost", {"lost"});
  Sql("DELETE FROM settings WHERE name LIKE 'mappings of sources %'");
  Run(birth_, "ok", {"ok", "lost", "hold", "frozen"});
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST(KnownSources, AProposalKeepsTheSuspensionsOfRelease060IfItsWordsHaveOnlyGrown) {
  const std::string first = std::string(office::kUnnamedSource) + "1",
                    last = std::string(office::kUnnamedSource) + "2";
  for (const std::string word : {"ok", "frozen"}) {
    office::KnownSources known{
        {{.name = first, .status_words = {word}, .source = first, .has_own_causes = false},
         {.name = last, .status_words = {"ok", "lost"}, .source = first, .has_own_causes = false}}};
    EXPECT_EQ(office::IdentifySource({.name = last}, known, {.is_continued = true}).HasName(first),
              word == "ok");
  }
}

TEST(KnownSources, NoGuessOfRelease060NamesASuspension) {
  const std::string first = std::string(office::kUnnamedSource) + "1",
                    second = std::string(office::kUnnamedSource) + "2";
  office::KnownSources known{
      {{.name = first, .source = first, .has_own_causes = false},
       {.name = second, .source = first, .has_own_causes = false},
       {.name = "Town", .source = "Town", .former_name = first, .has_own_causes = false}}};
  for (const std::string& name : {std::string("Town"), second, first}) {
    const office::Source source = office::IdentifySource({.name = name}, known);
    EXPECT_FALSE(source.HasName(first));
    EXPECT_TRUE(source.HasId(office::IdOfSource(first)));
  }
}

}  // namespace
}  // namespace symbolon::app::walk
