// A mapping is the source that it names.

#include <gmock/gmock.h>

#include "office/publish/table_source.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

using testing::HasSubstr;

class NamedSource : public Life {
 protected:
  // Returns a table whose mapping has a name, and `more` lines at its top.
  TableRequest Named(const std::vector<Paper>& papers, const std::string& status,
                     const std::string& more = "") {
    const TableRequest table = Table(papers, status, heading_, town_);
    Edit(table.mapping, "version = 1\n", "version = 4\n" + more + "\n");
    return table;
  }
  PublishTable::Reply Run(const Paper& paper, const std::string& status = "valid",
                          const std::string& more = "") {
    return Do(PublishTable{Named({paper}, status, more)});
  }
  // Returns the name of the source of this paper's table, if its mapping states none.
  std::string UnnamedSourceOf(const Paper& paper) {
    return office::ParseMapping(Contents(Table({paper}, "valid", heading_).mapping), "").value().source;
  }
  std::string TakingOver(const Paper& paper) {
    return fmt::format("former_source = '{}'", UnnamedSourceOf(paper));
  }
  // The library's functions act for the whole vault, so the tables do too.
  void SetUp() override {
    Life::SetUp();
    office_ = "";
  }

  const std::string heading_ = "state" + NewNumber(), town_ = NewName();
};

TEST_F(NamedSource, StaysItselfWhateverItsTableLooksLike) {
  Export(birth_.With({{"family_name", "Typo"}, {"birth_place", "Nan"}}), "suspended", "other" + heading_,
         town_);
  Run(birth_);
  EXPECT_EQ(Status(birth_) + Value(birth_, "family_name"), "valid" + birth_.values.at("family_name"));
}

TEST_F(NamedSource, TakesNothingOfAnUnnamedSourceThatLooksTheSameAndAsksNothing) {
  const Paper changed = birth_.With({{"family_name", "Changed"}});
  Export(birth_, "valid", heading_);
  Export(changed, "suspended", heading_);
  EXPECT_THAT(ReasonsOf(Run(birth_).warnings), HasSubstr("former_source"));
  EXPECT_THAT(ReasonsOf(Run(birth_).warnings), testing::Not(HasSubstr("former_source")));
  EXPECT_EQ(Status(birth_) + Value(birth_, "family_name"), "suspendedChanged");
  OnlyCase("conflict");
}

TEST_F(NamedSource, RemovesNoValueWhenItsMappingLosesALine) {
  const Paper full = birth_.With({{"birth_place", "Nan"}, {"family_name_latin", "Otherwise"}});
  Run(full);
  EXPECT_EQ(Run(full.Without({"birth_place"})).unchanged, 1U);
  EXPECT_EQ(Run(birth_).unchanged, 1U);
}

TEST_F(NamedSource, WithdrawsAValueThatItHasStatedWithAnotherMapping) {
  const Paper born = Add(birth_.With({{"birth_place", "Nan"}}));
  Run(born);
  Run(born.With({{"birth_place", ""}, {"personal_number", ""}}));
  EXPECT_EQ(Value(born, "birth_place"), "");
}

TEST_F(NamedSource, TakesOverAllOfAFormerSourceForGood) {
  const Paper lost, cancelled, restored;
  for (const Paper& paper : {birth_, cancelled, restored}) Export(paper, "valid", heading_);
  Export(birth_.With({{"family_name", "Typo"}}), "valid", heading_);
  Export(lost, "suspended", heading_);
  for (const Paper& paper : {cancelled, restored}) Export(paper, "revoked", heading_);
  ReissueRecord back{The(restored)};
  back.decide = "valid";
  Do(back, "court_order");

  Run(Paper(), "valid", TakingOver(birth_));
  PublishTable again{Named({birth_, lost, cancelled}, "valid")};
  again.again = true;
  EXPECT_TRUE(Do(again).ok);
  Run(restored, "revoked");
  EXPECT_EQ(Value(birth_, "family_name"), birth_.values.at("family_name"));
  for (const Paper& paper : {lost, cancelled, restored}) EXPECT_EQ(Status(paper), "valid");

  const auto vault = vault_->Open();
  const office::OfficeLog::As as(vault->log(), {office::SystemUser()});
  const auto sources = office::SourcesOfOffice(*vault, *identity::FindRecordType("birth")).value();
  EXPECT_EQ(sources.at(0).name + " " + sources[0].last_table, town_ + " " + heading_ + ".csv");
  EXPECT_EQ(std::ranges::count(sources, UnnamedSourceOf(birth_), &office::OfficeSource::name), 0);
}

TEST_F(NamedSource, NamesAFatherAfterItHasRemovedOneThoughItsFormerSourceHasMissedThat) {
  const auto with_father = [&](const char* name) { return birth_.With({{"father_family_name", name}}); };
  Export(with_father("First"), "valid", heading_);
  Run(with_father("Second"));
  for (const char* name : {"", "Third"}) {
    Run(with_father(name), "valid", TakingOver(with_father("First")));
    EXPECT_EQ(Value(birth_, "father_family_name"), name);
  }
}

TEST_F(NamedSource, RepeatsNoOpenCaseOfItsFormerSource) {
  const Paper forged = Add({});
  Do(RevokeRecords{The(forged)}, "fraud");
  Export(birth_, "valid", heading_);
  Do(CorrectRecord{The(birth_), {"family_name=Clerks"}});
  const std::vector<Paper> rows = {birth_.With({{"family_name", "Registers"}}), forged.Again()};
  Do(PublishTable{Table(rows, "valid", heading_)});
  const std::string reasons = ReasonsOf(Do(ListCases()).cases);
  ASSERT_EQ(reasons, "conflict repeats_ended");
  Do(PublishTable{Named(rows, "valid", TakingOver(birth_))});
  const std::vector<ShownCase> cases = Do(ListCases()).cases;
  EXPECT_EQ(ReasonsOf(cases), reasons);
  for (const ShownCase& one : cases) Do(DecideCase{one.id, "accept"});
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(NamedSource, LendsNothingToAnEditOfItsFormerMapping) {
  Export(birth_, "valid", heading_);
  Run(birth_.With({{"family_name", "Changed"}}), "suspended", TakingOver(birth_));
  const TableRequest edited = Table({birth_}, "valid", heading_);
  Edit(edited.mapping, "valid = 'valid'", "valid = 'valid'\nfrozen = 'suspended'");
  Do(PublishTable{edited});
  EXPECT_EQ(Status(birth_) + Value(birth_, "family_name"), "suspendedChanged");
  OnlyCase("conflict");
}

TEST_F(NamedSource, RefusesAFormerSourceThatIsUnknownOrHasAnotherName) {
  Export(birth_, "valid", heading_);
  const std::string former = UnnamedSourceOf(birth_), taking_over = TakingOver(birth_);
  const absl::Status unknown =
      Try(PublishTable{Named({birth_}, "valid", "former_source = ['unnamed mapping 0']")}).status();
  EXPECT_THAT(std::string(unknown.message()), HasSubstr(fmt::format("\"{}\" ({}.csv)", former, heading_)));

  Run(birth_, "valid", taking_over);
  const TableRequest rival = Named({birth_}, "valid", taking_over);
  Edit(rival.mapping, town_, "Rival");
  EXPECT_THAT(std::string(Try(PublishTable{rival}).status().message()),
              HasSubstr("already has the name \"" + town_));
}

TEST_F(NamedSource, HasNoNameThatTheOfficeGivesItself) {
  for (const std::string name : {"unnamed mapping 1a2b3c4d", "opencrvs"}) {
    const TableRequest table = Named({birth_}, "valid");
    Edit(table.mapping, town_, name);
    EXPECT_THAT(std::string(Try(PublishTable{table}).status().message()),
                testing::ContainsRegex("name of (your own|the connector)"))
        << name;
  }
}

}  // namespace
}  // namespace symbolon::app::walk
