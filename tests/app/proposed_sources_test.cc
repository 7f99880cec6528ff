// Which source a proposed mapping gets.

#include <gmock/gmock.h>

#include <filesystem>

#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class ProposedSource : public Life {
 protected:
  void SetUp() override { UseNewVault(); }

  // The table has one status column, whose heading sets it apart from other tables.
  ProposeMapping ByJob(const Paper& paper, const std::string& cell, const std::string& heading = "status",
                       std::vector<std::string> answers = {}) {
    const TableRequest table = Table({paper}, cell, heading);
    std::filesystem::remove(std::string(table.mapping));
    answers.push_back("unused=status:" + heading);
    for (const std::string word : {"valid", "suspended"})
      answers.push_back(fmt::format("status:{0}:{1}={1}", heading, word));
    return {{.file = table.file, .propose = table.mapping, .type = paper.type, .answer = answers}};
  }
  ProposeMapping ByPerson(const Paper& paper, const auto&... how) {
    ProposeMapping request = ByJob(paper, how...);
    request.for_person = true;
    return request;
  }
  static ProposeMapping Named(const std::string& source, ProposeMapping request) {
    request.source = source;
    return request;
  }
  static std::vector<std::string> Said(const std::string& answer) { return {"source=" + answer}; }

  // Proposes, and publishes with the result.
  office::Mapping Publish(const ProposeMapping& request) {
    const office::Mapping mapping = Do(request).mapping.value();
    const auto report =
        Do(PublishTable{{.file = request.file, .mapping = request.propose, .correct = true, .yes = true}});
    EXPECT_TRUE(report.ok) << Encode(report.sums);
    EXPECT_EQ(report.unchecked_guesses, 0U);
    return mapping;
  }
  // Returns the choices of the open question about the source, if there is one.
  std::vector<std::string> Choices(const ProposeMapping& request) {
    std::vector<std::string> all;
    for (const office::Question& question : Do(request).proposal.questions) {
      if (question.id == "source" && question.open)
        std::ranges::transform(question.choices, std::back_inserter(all), &office::Question::Choice::answer);
    }
    return all;
  }

  const Paper born_;
};

TEST_F(ProposedSource, APageGetsOnlyTheQuestionAboutACodePage) {
  ProposeMapping request = ByPerson(born_, "v\xE1lido");
  request.by_columns = true;
  const auto reply = Encode(Do(request));
  EXPECT_EQ(reply.at("encoding_question").at("choices").at(0).at("reads"), "válido");
  EXPECT_FALSE(reply.contains("record_type"));
  EXPECT_FALSE(std::filesystem::exists(std::string(request.propose)));
}

TEST_F(ProposedSource, TheFirstSourceGetsANameWithoutAQuestionAndKeepsIt) {
  const office::Mapping first = Publish(ByPerson(born_, "suspended"));
  EXPECT_EQ(Publish(ByPerson(born_, "valid")).source, first.source);
  EXPECT_EQ(Status(born_), "valid");
}

TEST_F(ProposedSource, AJobsStandingAnswerDoesNotCoverAFirstCancellation) {
  const auto night = [&](const std::string& remark) {
    ProposeMapping request = Named("Register", ByJob(born_, remark, "Remarks"));
    request.answer = {"unused=none"};
    Do(request);
    return Do(PublishTable{{.file = request.file, .mapping = request.propose, .correct = true, .yes = true}});
  };
  EXPECT_THAT(ReasonsOf(night("").warnings), Not(HasSubstr("status_not_read")));
  for (int i = 0; i < 2; ++i)
    EXPECT_THAT(ReasonsOf(night("Cancelled").warnings), HasSubstr("status_not_read"));
}

TEST_F(ProposedSource, AFurtherMappingIsAskedOnceAndLiftsASuspensionOnlyAsTheSameSource) {
  const std::string same = "same:" + Publish(ByPerson(born_, "suspended")).source;
  const ProposeMapping unanswered = ByPerson(born_, "valid", "other");
  EXPECT_THAT(Choices(unanswered), ElementsAre(same, "new", "statuses"));
  EXPECT_FALSE(Try(PublishTable{{.file = unanswered.file, .mapping = unanswered.propose, .yes = true}})
                   .value_or(TableReport())
                   .ok);
  Publish(ByPerson(born_, "valid", "other", Said("new")));
  Publish(ByPerson(born_, "valid", "other"));
  EXPECT_EQ(Status(born_), "suspended");
  Publish(ByPerson(born_, "valid", "renamed", Said(same)));
  EXPECT_EQ(Status(born_), "valid");
}

TEST_F(ProposedSource, TablesThatAreProposedBeforeEitherIsPublishedAreTwoSources) {
  const std::string first = Do(ByPerson(born_, "valid")).proposal.source;
  EXPECT_NE(Do(ByPerson(born_, "valid", "other")).proposal.source, first);
}

TEST_F(ProposedSource, TheFirstSourcesOfTwoOfficesHaveTwoNames) {
  UseNewSharedVault();
  const std::string north = Publish(ByPerson(born_, "valid")).source;
  office_ = "";
  EXPECT_NE(Do(ByPerson(born_, "valid")).proposal.source, north);
}

TEST_F(ProposedSource, AProposalNamesTheUnnamedSourceThatItContinues) {
  Export(born_, "suspended");
  const office::Mapping named = Publish(ByJob(born_, "suspended"));
  EXPECT_FALSE(office::IsUnnamed(named.source));
  EXPECT_EQ(Publish(ByPerson(born_, "valid")).source, named.source);
  EXPECT_EQ(Status(born_), "valid");
  EXPECT_THAT(Choices(ByJob(born_, "valid", "third")),
              ElementsAre("same:" + named.source, "new", "statuses"));
}

TEST_F(ProposedSource, AJobKeepsTheNameAndTheLimitOfItsMapping) {
  const ProposeMapping request = Named("Town", ByJob(born_, "valid"));
  Do(request);
  Edit(request.propose, "source =", "change_limit = 50\nsource =");
  Do(PublishTable{{.file = request.file, .mapping = request.propose, .yes = true}});
  for (const std::string name : {"", "Town"}) {
    const office::Mapping night = Publish(Named(name, ByJob(born_, "valid")));
    EXPECT_EQ(std::tuple(night.source, night.change_limit), std::tuple("Town", 50U));
  }
}

TEST_F(ProposedSource, ANightlyJobTakesItsUnnamedSourceOverOnlyWithAnAnswer) {
  Export(born_, "suspended");
  const std::string same = Choices(Named("Town", ByJob(born_, "valid"))).at(0);
  Publish(Named("Police", ByJob(born_, "valid")));
  EXPECT_EQ(Status(born_), "suspended");
  for (int night = 0; night < 2; ++night) Publish(Named("Town", ByJob(born_, "valid", "status", Said(same))));
  EXPECT_EQ(Status(born_), "valid");
}

TEST_F(ProposedSource, AJobContinuesTheMappingThatHasTakenItsSourceOver) {
  Export(born_, "suspended");
  const std::string same = Choices(Named("Town", ByJob(born_, "suspended"))).at(0);
  Publish(Named("Town", ByJob(born_, "suspended", "status", Said(same))));
  EXPECT_EQ(Publish(ByJob(born_, "valid")).source, "Town");
  EXPECT_EQ(Status(born_), "valid");
}

TEST_F(ProposedSource, WithoutItsVaultAProposalNeedsTheName) {
  Publish(ByJob(born_, "valid"));
  vault_->UseProfile(vault_->profile());
  std::filesystem::remove(std::filesystem::path(vault_->profile()).replace_filename("records.vault.key"));
  EXPECT_FALSE(Try(ByJob(born_, "valid")).ok());
  EXPECT_EQ(Do(Named("Town", ByJob(born_, "valid"))).proposal.source, "Town");
}

TEST_F(ProposedSource, ANameThatNoMappingMayStateGivesNoUsableMapping) {
  for (const std::string name : {" ", "two\nlines", "unnamed mapping 1a2b3c4d"})
    EXPECT_FALSE(Do(Named(name, ByJob(born_, "valid"))).mapping.ok()) << name;
}

TEST_F(ProposedSource, ALostDocumentIsOnlySuspended) {
  const auto status_of = [&](const ProposeMapping& request, const std::string& word) {
    return Do(request).proposal.statuses.at(0).Find(word);
  };
  for (const std::string word : {"Lost", "STOLEN", "Volé", "สูญหาย"})
    EXPECT_EQ(status_of(ByJob(born_, word), word), office::RowStatus::kSuspended) << word;
  EXPECT_EQ(status_of(ByPerson(born_, "Cancelled"), "Cancelled"), office::RowStatus::kRevoked);
}

TEST_F(ProposedSource, APoliceListNeedsNoZone) {
  const Paper passport = born_.Passport();
  Export(passport, "valid", "status", "Passports");
  const Paper reported = passport.Without(
      {"mrz", "mrz_format", "sex", "issue_date", "expiry_date", "document_code", "issuing_state"});
  EXPECT_TRUE(Publish(ByPerson(reported, "suspended", "report", Said("statuses"))).only_statuses);
  EXPECT_EQ(Status(passport), "suspended");
  EXPECT_THAT(Do(ByPerson(reported, "valid", "report")).proposal.missing, ElementsAre());
  Publish(ByPerson(reported, "valid", "report"));
  EXPECT_EQ(Status(passport), "valid");
}

TEST_F(ProposedSource, ARegistersProposalNeverCarriesOnlyStatuses) {
  Publish(ByJob(born_, "valid"));
  const TableRequest list = Table({born_}, "suspended", "status", "Police");
  Edit(list.mapping, "version = 1", "version = 1\nonly_statuses = true");
  Do(PublishTable{list});
  EXPECT_FALSE(Publish(ByJob(born_, "valid")).only_statuses);
  EXPECT_EQ(Status(born_), "suspended");
}

TEST_F(ProposedSource, AReadingOfColumnsIsForgottenIfItsTableIsDiscardedOrUndone) {
  const std::vector<Paper> papers(6);
  const auto propose = [&](size_t rows, const std::vector<std::string>& columns = {}) {
    ProposeMapping request = ByPerson(born_, "valid");
    Table({papers.begin(), papers.begin() + static_cast<ptrdiff_t>(rows)});
    std::filesystem::remove(std::string(request.propose));
    request.column = columns;
    return request;
  };
  const auto exchanged = [&](size_t rows) {
    const ProposeMapping request = propose(rows, {"family_name=given_name", "given_name=family_name"});
    Do(request);
    return Do(PublishTable{{.file = request.file, .mapping = request.propose, .correct = true, .yes = true}});
  };
  const auto column_of_family_name = [&] {
    const office::Mapping mapping = Do(propose(1)).mapping.value();
    return mapping.Find(*identity::FindSlot(*mapping.type, "family_name"))->ReportedColumn();
  };
  Publish(propose(6));
  Do(DecideCase{exchanged(6).past_limit_case, "discard"});
  EXPECT_EQ(column_of_family_name(), "family_name");

  const uint64_t wrong = exchanged(2).publication.value();
  EXPECT_EQ(column_of_family_name(), "given_name");
  const TableRequest earlier = Table(papers);
  Do(UndoPublication{.publication = wrong, .earlier = earlier.file, .mapping = earlier.mapping, .yes = true});
  EXPECT_EQ(column_of_family_name(), "family_name");
}

}  // namespace
}  // namespace symbolon::app::walk
