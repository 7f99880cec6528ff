// Which mappings are one source, for suspensions and for values.

#include "office/vault/cases/cases.h"
#include "office/vault/sources/guessed_sources.h"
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
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }

  // The tests share a vault, so each has its own layout and names.
  const std::string heading_ = "state" + NewNumber(), town_ = NewName(), police_ = NewName();
};

TEST_F(OneSource, AnUnnamedMappingLiftsOnlyItsOwnSuspensionsAndAsksNothing) {
  Run(birth_, "lost", {"ok", "lost"});
  EXPECT_TRUE(Run(birth_, "ok", {"ok", "lost", "hold"}).ok);
  EXPECT_TRUE(Run(birth_, "ok", {"ok", "lost"}, town_).ok);
  EXPECT_EQ(Status(birth_), "suspended");
  EXPECT_TRUE(HasNoCase());
  Run(birth_, "ok", {"ok", "lost"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(OneSource, AMendedMappingBringsBackWhatTheWrongOneHasRevoked) {
  Export(birth_, "valid", heading_, town_);
  const TableRequest wrong = Table({birth_}, "valid", heading_, town_);
  Edit(wrong.mapping, "valid = 'valid'", "wrong = 'valid'\n'*' = 'revoked'");
  Do(PublishTable{wrong});
  EXPECT_EQ(Status(birth_), "revoked");
  Export(birth_, "valid", heading_, town_);
  PublishTable again{Table({birth_}, "valid", heading_, town_)};
  again.again = true;
  EXPECT_TRUE(Do(again).ok);
  EXPECT_EQ(Status(birth_), "valid");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(OneSource, AnEditedMappingStillRespectsACourtsCorrection) {
  Run(birth_, "ok", {"ok"}, town_);
  Export(birth_.With({{"family_name", "Ordered"}}), "valid", "decree", "Court");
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
  for (const Paper& row : {changed, birth_, changed}) Do(PublishTable{Table({row, Paper()})});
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

TEST_F(OneSource, TheQuestionOfAnEarlierReleaseStillJoinsTwoLists) {
  office_ = "";
  std::vector<std::string> names;
  for (const std::string word : {"banned", "lost"}) {
    Run(word == "lost" ? birth_ : Paper(), word, {"ok", word});
    names.push_back(office::ParseMapping(Contents(vault_->PathOf("map.toml")), "").value().source);
  }
  {
    const auto vault = vault_->Open();
    const office::OfficeLog::As as(vault->log(), {office::SystemUser()});
    const office::Case stored{.reason = office::kCaseOtherSource, .evidence = names[0] + ", " + names[1]};
    ASSERT_TRUE(office::Cases(*vault).Open(stored).ok());
  }
  Do(DecideCase{OnlyCase("other_source").id, "same-source"});
  Run(birth_, "ok", {"ok", "banned"});
  EXPECT_EQ(Status(birth_), "valid");
}

const std::string kFirstGuess = std::string(office::kUnnamedSource) + "1",
                  kSecondGuess = std::string(office::kUnnamedSource) + "2";

// Release 0.6.0 has stored the guesses that lack `has_own_causes`.
office::Source SourceAfterGuesses(const std::string& mapping, const Json& guesses) {
  office::KnownSources known;
  office::AddGuessedSources(guesses.dump(), known);
  return office::SourceOfMapping(mapping, known);
}

TEST(GuessedSources, AProposalKeepsTheSuspensionsOfRelease060IfItsWordsHaveOnlyGrown) {
  const std::string later = kSecondGuess + "/+layout";
  for (const std::string word : {"ok", "frozen"}) {
    const Json guesses = {
        {{"name", kFirstGuess}, {"source", kFirstGuess}, {"status_words", {word}}},
        {{"name", kSecondGuess}, {"source", kFirstGuess}, {"status_words", Json::array({"ok", "lost"})}},
        {{"name", later}, {"source", kFirstGuess}, {"has_own_causes", true}}};
    EXPECT_EQ(SourceAfterGuesses(later, guesses).HasName(kFirstGuess), word == "ok");
  }
}

TEST(GuessedSources, NoGuessOfRelease060NamesASuspension) {
  const Json guesses = {{{"name", kFirstGuess}, {"source", kFirstGuess}},
                        {{"name", kSecondGuess}, {"source", kFirstGuess}},
                        {{"name", "Town"}, {"source", "Town"}, {"former_name", kFirstGuess}}};
  for (const std::string& name : {std::string("Town"), kSecondGuess, kFirstGuess}) {
    const office::Source source = SourceAfterGuesses(name, guesses);
    EXPECT_FALSE(source.HasName(kFirstGuess));
    EXPECT_TRUE(source.HasId(office::IdOfSource(kFirstGuess)));
  }
}

}  // namespace
}  // namespace symbolon::app::walk
