// Gives the same situations to every entrance of an office, and to its preview.

#include "client/nodes/connect.h"
#include "office/connectors/reconciler.h"
#include "office/connectors/watched_folder.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

// Forms, tables and folders report a duplicate in fields of their own.
constexpr char kTwice[] = "warned: same_person";

std::string ReasonsIn(const auto& refusals, const auto& warnings) {
  std::string all;
  for (const auto& one : refusals) all += "refused: " + one.reason;
  for (const auto& one : warnings) all += "warned: " + one.reason;
  return all;
}

class Entrances : public Life {
 protected:
  std::string ByForm(const Paper& paper, bool is_preview) {
    AddRecord form = Form(paper);
    form.check = is_preview;
    const auto reply = Do(form);
    return reply.same_person ? kTwice : ReasonsIn(reply.refusals, reply.warnings);
  }

  template <typename Operation>
  std::string ByTable(const Paper& paper) {
    const auto reply = Do(Operation{Table({paper})});
    return ReasonsIn(reply.refusals, reply.warnings) + (reply.twice.empty() ? "" : kTwice);
  }

  std::string ByService(const Paper& paper) {
    const auto reply = Do(PublishRecords{{{paper.type, paper.values}}, 100}).outcomes.at(0);
    return ReasonsIn(reply.refusals, reply.warnings);
  }

  std::string ByFolder(const Paper& paper) {
    const TableRequest table = Table({paper});
    const auto folder = office::WatchedFolder::Open({vault_->PathOf("watched"), table.mapping}).value();
    const std::string file = vault_->PathOf("watched/publishing/table.csv");
    std::filesystem::rename(vault_->PathOf("status.csv"), file);
    const auto reply = Do(PublishWatchedFile{*folder, file});
    if (!reply.twice_file.empty()) return kTwice;
    const std::string said = (reply.refused > 0 ? Contents(reply.refused_file) : "") +
                             (reply.warnings_file.empty() ? "" : Contents(reply.warnings_file));
    if (said.contains("--decide valid")) return "refused: needs_decision";
    return said.find(identity::ReasonSentence(identity::RejectCode::kPersonWasRevoked)) == std::string::npos
               ? said
               : "warned: person_was_revoked";
  }

  std::string ByOpenCrvs(const Paper& paper, bool is_preview) {
    office::CountrySettings country;
    country.keep_years = 100;
    office::EventForm& form = country.forms.emplace_back();
    form.type = identity::FindRecordType(form.event = "birth");
    for (const auto& [name, value] : paper.values) {
      if (name != "registration_number") form.fields[name] = {name};
    }
    const auto events = office::OpenCrvsEvents::Create(country).value();
    const documents::Json action = {{"type", "REGISTER"},
                                    {"status", "Accepted"},
                                    {"createdAt", "2024-08-20T10:00:00.000Z"},
                                    {"declaration", paper.values},
                                    {"registrationNumber", paper.number()}};

    const auto vault = vault_->Open();
    const office::OfficeLog::As as(vault->log(), {vault_->Member("clerk-N")});
    const ClientProfile profile = LoadProfile(vault_->profile()).value();
    const auto registrar = office::Registrar::Open(profile, *vault, Connect(profile).value(), {}).value();
    office::Reconciled done;
    office::Reconciler connector = is_preview ? office::Reconciler(*vault, *events, registrar->client(), done)
                                              : office::Reconciler(*vault, *events, *registrar, done);
    EXPECT_TRUE(connector.Begin(false).ok());
    EXPECT_TRUE(
        connector
            .Take("e",
                  events->Read({{"type", "birth"}, {"actions", documents::Json::array({action})}}).value(),
                  true)
            .ok());
    EXPECT_TRUE(connector.Finish().ok());
    std::string all;
    for (const auto& [event, text] : connector.problems())
      all += "refused: " + (text.ends_with("--decide valid.") ? "needs_decision" : text);
    for (const auto& [reason, count] : done.warnings) all += "warned: " + reason;
    return all;
  }

  // `next` makes the situation anew, and returns the record that arrives in it.
  void ExpectEverywhere(const std::string& expected, const std::function<Paper()>& next) {
    const Paper first = next();
    std::vector<std::string> said = {
        ByForm(first, true),           ByForm(next(), false), ByTable<CheckTable>(next()),
        ByTable<PublishTable>(next()), ByFolder(next()),      ByService(next())};
    // OpenCRVS issues no passports.
    if (first.type == "birth") said.insert(said.end(), {ByOpenCrvs(next(), true), ByOpenCrvs(next(), false)});
    EXPECT_EQ(said, std::vector<std::string>(said.size(), expected));
  }

  template <typename Operation>
  Paper AgainAfter(const std::string& ground) {
    const Paper first = Add({});
    Do(Operation{The(first)}, ground);
    return first.Again();
  }
};

TEST_F(Entrances, AllGiveTheSameDecisionsAndWarnings) {
  ExpectEverywhere("", [] { return Paper(); });
  ExpectEverywhere(kTwice, [&] { return Add({}).Again(); });
  ExpectEverywhere("refused: needs_decision", [&] { return AgainAfter<RevokeRecords>("fraud"); });
  ExpectEverywhere("refused: needs_decision", [&] { return AgainAfter<SuspendRecord>("court_order"); });
  ExpectEverywhere("warned: person_was_revoked", [&] { return AgainAfter<RevokeRecords>("error"); });
  ExpectEverywhere("warned: person_was_revoked", [&] {
    return AgainAfter<RevokeRecords>("fraud").With({{"birth_date", "2024-02-08"}});
  });
}

TEST_F(Entrances, AllHoldAPassportAfterADeathOrAFraud) {
  UseNewSharedVault();  // A table would warn of the short retention that another test has set.
  ExpectEverywhere("", [&] { return Add({}).Passport(); });
  ExpectEverywhere("refused: needs_decision", [&] {
    const Paper birth = Add({});
    Confirm(NoticeOf(Add(birth.Death())), birth);
    return birth.Passport("2024-08-25");
  });
  ExpectEverywhere("refused: needs_decision", [&] {
    const Paper birth = Add({});
    Do(RevokeRecords{The(birth)}, "fraud");
    return birth.Passport().With({{"birth_registration_number", birth.number()}});
  });
}

TEST_F(Entrances, ARowThatArrivedRevokedDoesNotReturnPastAFraud) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  for (const Paper& paper :
       {birth_.Again(), birth_.Passport().With({{"birth_registration_number", birth_.number()}})}) {
    PublishTable revoked{Table({paper}, "revoked")};
    revoked.attest_revoked = true;
    Do(revoked);
    PublishTable again{Table({paper})};
    again.again = true;
    EXPECT_EQ(Do(again).refused, 1U);
    EXPECT_EQ(Status(paper), "revoked");
  }
  const std::vector<ShownCase> cases = Do(ListCases()).cases;
  ASSERT_EQ(cases.size(), 2U);
  Do(DecideCase{cases[0].id, "accept"});
  EXPECT_EQ(Status(birth_.With({{"registration_number", cases[0].row.value().number}})), "valid");
}

TEST_F(Entrances, ARowThatArrivedRevokedWaitsLikeANewOneBesideARecordThatATableHasRevoked) {
  const Paper first = Add(birth_), second = birth_.Again();
  PublishTable revoked{Table({first, second}, "revoked")};
  revoked.attest_revoked = true;
  Do(revoked);
  for (const Paper& paper : {second, first}) {
    PublishTable again{Table({paper})};
    again.again = true;
    Do(again);
  }
  EXPECT_EQ(Status(second), "revoked");
  EXPECT_EQ(Status(first), "valid");
}

TEST_F(Entrances, APassportFromAfterADeathReturnsSuspendedByTableAndByHand) {
  for (const bool by_table : {false, true}) {
    const Paper birth = Add({}), passport = Add(birth.Passport("2024-08-25"));
    Do(RevokeRecords{The(passport)}, "error");
    Confirm(NoticeOf(Add(birth.Death())), birth);
    if (by_table) {
      TableRequest table = Table({passport});
      table.again = true;
      table.decide = "valid";
      Do(PublishTable{table});
    } else {
      Do(ReissueRecord{The(passport), "valid"});
    }
    EXPECT_EQ(Status(passport), "suspended") << by_table;
  }
}

}  // namespace
}  // namespace symbolon::app::walk
