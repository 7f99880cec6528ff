// Checks that the tables and commands of an unattended job achieve what they did with earlier releases.

#include "office/vault/approvals/request_text.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class ReleasedJobs : public Life {
 protected:
  // The mapping lists only the text "Estimated" of the column `basis`.
  TableRequest WithBasis(const std::string& born, const std::string& basis, int version = 1) {
    TableRequest table = Table({birth_.With({{"birth_date", born}, {"basis", basis}})});
    Edit(table.mapping, "basis = { column = 'basis' }", "");
    Edit(table.mapping, "'birth_date'", "'birth_date', drop_below_year_if = ['basis', 'Estimated']");
    Edit(table.mapping, "version = 1", fmt::format("version = {}", version));
    return table;
  }
  std::string BirthdayAfter(const TableRequest& table) {
    EXPECT_TRUE(Do(PublishTable{table}).ok);
    return Value(birth_, "birth_date");
  }
};

TEST_F(ReleasedJobs, AnUnlistedMarkKeepsTheBirthdayAndItsCorrection) {
  EXPECT_EQ(BirthdayAfter(WithBasis("2023-09-27", "Hospital card")), "2023-09-27");
  EXPECT_EQ(BirthdayAfter(WithBasis("2023-01-02", "Hospital card")), "2023-01-02");
}

TEST_F(ReleasedJobs, ABirthdayThatIsFoundLaterIsACorrection) {
  EXPECT_EQ(BirthdayAfter(WithBasis("2023-01-01", "Estimated")), "2023-XX-XX");
  EXPECT_EQ(BirthdayAfter(WithBasis("2023-09-27", "Hospital card")), "2023-09-27");
}

TEST_F(ReleasedJobs, AYearThatAClerkHasAcceptedStays) {
  Do(PublishTable{WithBasis("2023-01-01", "circa", 2)});
  Do(DecideCase{OnlyCase("not_foreseen").id, "accept"});
  EXPECT_EQ(BirthdayAfter(WithBasis("2023-01-01", "circa", 2)), "2023-XX-XX");
}

TEST_F(ReleasedJobs, ACorrectedRowIsNeverCalledUnchanged) {
  Add(birth_.With({{"birth_date", "2023-09-27"}}));
  EXPECT_FALSE(Do(PublishTable{WithBasis("2023-01-02", "circa", 2)}).ok);
  OnlyCase("not_foreseen");

  const Paper named = Add(Paper().With({{"given_name", "Rudo Anne"}}));
  const TableRequest table = Table({named.With({{"given_name", "Miss Rudo"}})});
  Edit(table.mapping, "'given_name'", "'given_name', remove_titles = true");
  Do(PublishTable{table});
  EXPECT_EQ(Value(named, "given_name"), "Rudo");
}

TEST_F(ReleasedJobs, AnApprovalBindsValuesAndNoSentence) {
  const auto bound = [](const std::string& sentence, const std::string& years) {
    return office::BindingOf({.shown = {sentence, "values: {}", "keep_years=" + years}}).shown;
  };
  EXPECT_EQ(bound("+ Okafor, Ada, OKAFOR, ADA", "100"), bound("+ Okafor, Ada", "100"));
  EXPECT_NE(bound("+ Okafor, Ada", "1"), bound("+ Okafor, Ada", "100"));
}

}  // namespace
}  // namespace symbolon::app::walk
