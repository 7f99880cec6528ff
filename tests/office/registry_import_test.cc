#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "base/text_encoding.h"
#include "identity/canonical/lookup_profile.h"
#include "office/connectors/opencrvs_event.h"
#include "office/connectors/settings.h"

namespace symbolon::office {
namespace {

using RegisteredState = RegisteredEvent::State;
using identity::Record;
using testing::HasSubstr;

const std::string kSamples = std::string(SYMBOLON_SOURCE_DIR) + "/samples/";

documents::Json Sample(const char* name) {
  std::ifstream file(kSamples + name);
  std::stringstream text;
  text << file.rdbuf();
  return documents::ReadJson(text.str(), name).value();
}

// The samples say by which values a person must be found, whatever registry the record is from.
void ExpectFoundAs(const std::string& where, const Record& record) {
  bool known = false;
  for (const documents::Json& person : Sample("expected_lookup_inputs.json")) {
    if (std::find(person["in"].begin(), person["in"].end(), where) == person["in"].end()) continue;
    known = true;
    for (const auto& [profile, expected] : person["profiles"].items()) {
      const auto inputs = identity::LookupInputs(*identity::FindLookupProfile(profile), record);
      ASSERT_EQ(inputs.size(), 1u) << where << " " << profile;
      EXPECT_EQ(ToHex(inputs[0]), expected["input_hex"].get<std::string>()) << where << " " << profile;
    }
  }
  EXPECT_TRUE(known) << where;
}

class OpenCrvsEventTest : public testing::Test {
 protected:
  OpenCrvsEventTest() {
    const auto settings = LoadOfficeSettings(kSamples + "office.toml");
    EXPECT_TRUE(settings.ok()) << settings.status();
    events_ = OpenCrvsEvents::Create(settings->opencrvs->country).value();
  }
  RegisteredEvent Read(const documents::Json& event) const {
    const auto read = events_->Read(event);
    EXPECT_TRUE(read.ok()) << read.status();
    EXPECT_TRUE(read->row.ok()) << Reasons(read->row.refusals);
    return *read;
  }

  // Of an office.toml with these lines behind those that every [opencrvs] has.
  static absl::StatusOr<CountrySettings> SettingsWith(const std::string& more) {
    const std::string file = testing::TempDir() + "symbolon-office-" + std::to_string(getpid()) + ".toml";
    std::ofstream(file) << "[opencrvs]\nauth = 'https://a'\nevents = 'https://e'\nclient_id = 'c'\n"
                           "client_secret_file = 's'\nkeep_years = 1\ntime_zone = 'UTC'\n"
                        << more;
    const auto settings = LoadOfficeSettings(file);
    std::filesystem::remove(file);
    if (!settings.ok()) return settings.status();
    return settings->opencrvs->country;
  }
  void Use(const std::string& more) { events_ = OpenCrvsEvents::Create(SettingsWith(more).value()).value(); }

  const documents::Json samples_ = Sample("opencrvs_birth_events.json");
  std::unique_ptr<OpenCrvsEvents> events_;
};

TEST_F(OpenCrvsEventTest, SaysWhatIsRegistered) {
  std::vector<RegisteredState> states;
  for (const documents::Json& event : samples_) states.push_back(Read(event).state);
  std::vector<RegisteredState> expected(7, RegisteredState::kRegistered);
  // Only notified, only requested, and revoked after it was registered.
  expected.insert(expected.end(), {RegisteredState::kNotRegistered, RegisteredState::kNotRegistered,
                                   RegisteredState::kRevoked});
  EXPECT_EQ(states, expected);
  EXPECT_TRUE(Read(samples_[8]).undecided);
  ExpectFoundAs("opencrvs:1", *Read(samples_[0]).row.record);
  ExpectFoundAs("opencrvs:2", *Read(samples_[1]).row.record);
}

TEST_F(OpenCrvsEventTest, HasTheAttributesOfABirth) {
  const Record first = *Read(samples_[0]).row.record;
  EXPECT_EQ(first.Get("registration_number"), "BGD99R0000001");
  EXPECT_EQ(first.Get("registration_date"), "2023-08-25");
  EXPECT_EQ(first.Get("birth_type"), "single");
  EXPECT_EQ(first.Get("mother_given_name"), "Nasrin");
  EXPECT_EQ(first.Get("father_nationality"), "BGD");
  EXPECT_EQ(first.Get("parents_known"), "both");
  EXPECT_EQ(Read(samples_[3]).row.record->Get("parents_known"), "mother");
}

TEST_F(OpenCrvsEventTest, ACorrectionCountsWhenItIsApproved) {
  documents::Json event = samples_[2];
  EXPECT_EQ(Read(event).row.record->Get("given_name"), "Tanvir");
  EXPECT_THAT(Read(event).corrected,
              testing::ElementsAre(identity::FindSlot(*Read(event).type, "given_name")));
  event["actions"].erase(event["actions"].size() - 1);
  EXPECT_EQ(Read(event).row.record->Get("given_name"), "Tanveer");
  EXPECT_THAT(Read(event).corrected, testing::IsEmpty());
}

// OpenCRVS 2 answers a request with a second action. Then only the request has the values.
TEST_F(OpenCrvsEventTest, AnAcceptedActionHasTheValuesOfItsRequest) {
  documents::Json event = samples_[0];
  event["actions"].push_back(event["actions"][1]);
  event["actions"].back()["id"] = "request";
  event["actions"].back()["status"] = "Requested";
  documents::Json& declare = event["actions"][1];
  declare["declaration"] = {{"child.gender", nullptr}, {"child.dob", "2023-08-06"}};
  declare["originalActionId"] = "request";
  const RegisteredEvent read = events_->Read(event).value();
  EXPECT_FALSE(read.undecided);
  EXPECT_THAT(Reasons(read.row.refusals), HasSubstr("child.gender: missing_value"));  // the null took it away
  declare["declaration"].erase("child.gender");
  EXPECT_EQ(Read(event).row.record->Get("birth_date"), "2023-08-06");
  EXPECT_EQ(Read(event).row.record->Get("given_name"), "Ayesha Siddika");
}

TEST_F(OpenCrvsEventTest, ARegistrationInTheEveningHasTheDateOfTheCountry) {
  documents::Json event = samples_[0];
  event["actions"][2]["createdAt"] = "2023-08-25T18:30:00.000Z";
  EXPECT_EQ(Read(event).row.record->Get("registration_date"), "2023-08-26");
}

TEST_F(OpenCrvsEventTest, ReadsDeathsWithoutTheirCause) {
  const documents::Json declaration = {
      {"deceased.name", {{"firstname", "Ana"}, {"middlename", "Luz"}, {"surname", "Reyes"}}},
      {"deceased.gender", "female"},
      {"deceased.dob", "1935-01-01"},
      {"deceased.nid", "99-12"},
      {"deceased.nationality", "PHL"},
      {"deceased.maritalStatus", "WIDOWED"},
      {"deceased.address", {{"country", "BGD"}, {"streetLevelDetails", {{"street", "Lane"}}}}},
      {"eventDetails.date", "2024-08-19"},
      {"eventDetails.placeOfDeath", "OTHER"},
      {"eventDetails.deathLocationOther",
       {{"country", "BGD"}, {"administrativeArea", "c388be33-bbb0-522a-99c3-a2b2fe21e625"}}},
      {"eventDetails.causeOfDeath", "must not be imported"},
      {"informant.name", {{"firstname", "Never"}, {"surname", "Read"}}}};
  const Record death = *Read({{"id", "1"},
                              {"type", "death"},
                              {"actions",
                               {{{"id", "2"},
                                 {"type", "REGISTER"},
                                 {"status", "Accepted"},
                                 {"createdAt", "2024-08-20T05:00:00.000Z"},
                                 {"registrationNumber", "D1"},
                                 {"declaration", declaration}}}}})
                            .row.record;
  const std::pair<const char*, const char*> expected[] = {
      {"family_name_latin", "REYES"}, {"given_name", "Ana Luz"},     {"personal_number", "9912"},
      {"death_date", "2024-08-19"},   {"death_place_type", "other"}, {"death_subdivision", "BD-13"},
      {"death_country", "BGD"},       {"marital_status", "widowed"}, {"age_at_death", "89"},
      {"nationality", "PHL"}};
  for (const auto& [name, value] : expected) EXPECT_EQ(death.Get(name), value) << name;
  for (const auto& value : death.values) {
    const std::string text = value.value_or("");
    for (const char* never : {"must not", "Never", "Lane"}) EXPECT_THAT(text, testing::Not(HasSubstr(never)));
  }
}

TEST_F(OpenCrvsEventTest, LeavesOutAChildsNumberOrADeceasedsNationalityThatCannotBeRead) {
  Use("");  // without the sample's [countries]
  documents::Json event = samples_[0];
  documents::Json& declaration = event["actions"][1]["declaration"];
  declaration["child.nid"] = "none";
  EXPECT_EQ(Read(event).row.record.value().Get("personal_number"), "");
  declaration["mother.nationality"] = "FAR";
  EXPECT_THAT(Reasons(events_->Read(event)->row.refusals), HasSubstr("mother.nationality: bad_country"));

  event["type"] = "death";
  declaration = {{"deceased.name", {{"firstname", "Ana"}, {"surname", "Reyes"}}},
                 {"deceased.gender", "female"},
                 {"deceased.dob", "1935-01-01"},
                 {"deceased.nationality", "FAR"},
                 {"eventDetails.date", "2023-01-19"}};
  EXPECT_EQ(Read(event).row.record.value().Get("nationality"), "");
  Use("[countries]\nFAR = 'ZMB'\n");
  EXPECT_EQ(Read(event).row.record.value().Get("nationality"), "ZMB");
}

TEST_F(OpenCrvsEventTest, RefusesWhatIsNoEventOrHasNoCanonicalForm) {
  for (const char* text : {"[]", "{}", "1", R"({"type": "birth", "actions": {}})"}) {
    EXPECT_FALSE(events_->Read(documents::Json::parse(text)).ok()) << text;
  }
  documents::Json event = samples_[0];
  event["actions"][1]["declaration"]["child.dob"] = "2023-02-30";
  const RegisteredEvent read = events_->Read(event).value();
  EXPECT_FALSE(read.row.ok());
  EXPECT_THAT(Reasons(read.row.refusals), HasSubstr("child.dob: bad_date"));
  EXPECT_THAT(Reasons(read.row.refusals), testing::Not(HasSubstr("2023-02-30")));
}

TEST_F(OpenCrvsEventTest, TheLastAcceptedRevocationOrReinstatementCounts) {
  documents::Json event = samples_[0];
  const auto after = [&](documents::Json action) {
    action.update({{"id", std::to_string(event["actions"].size())},
                   {"createdAt", "2025-01-0" + std::to_string(event["actions"].size()) + "T00:00:00.000Z"}});
    action.emplace("type", "CUSTOM");
    event["actions"].push_back(action);
    return Read(event);
  };
  const RegisteredEvent requested =
      after({{"status", "Requested"}, {"customActionType", "REVOKE_REGISTRATION"}});
  EXPECT_EQ(requested.state, RegisteredState::kRegistered);
  EXPECT_TRUE(requested.revocation_undecided);
  const RegisteredEvent rejected = after({{"status", "Rejected"}, {"originalActionId", "3"}});
  EXPECT_EQ(rejected.state, RegisteredState::kRegistered);
  EXPECT_FALSE(rejected.undecided);
  EXPECT_EQ(after({{"status", "Accepted"}, {"customActionType", "REVOKE_REGISTRATION"}}).state,
            RegisteredState::kRevoked);
  EXPECT_EQ(after({{"status", "Accepted"}, {"customActionType", "ANNUL"}}).state, RegisteredState::kRevoked);
  EXPECT_EQ(after({{"status", "Accepted"}, {"customActionType", "REINSTATE_REVOKE_REGISTRATION"}}).state,
            RegisteredState::kRegistered);
  std::reverse(event["actions"].begin(), event["actions"].end());
  EXPECT_EQ(Read(event).state, RegisteredState::kRegistered);

  Use("suspend_actions = ['ANNUL']\nreinstate_actions = ['RESTORE']");
  EXPECT_EQ(Read(event).state, RegisteredState::kRevoked);
  // Only a history that was imported can have this.
  EXPECT_EQ(after({{"status", "Accepted"}, {"type", "ARCHIVE"}}).state, RegisteredState::kEnded);
}

TEST_F(OpenCrvsEventTest, ARevocationOfOpenCrvsItselfAndACustomOneEndSeparately) {
  documents::Json event = samples_[0];
  const auto after = [&](const char* type, const char* custom = "", const char* status = "Accepted") {
    const std::string id = std::to_string(event["actions"].size());
    event["actions"].push_back({{"id", id},
                                {"createdAt", "2025-01-0" + id + "T00:00:00.000Z"},
                                {"type", type},
                                {"customActionType", custom},
                                {"status", status}});
    return Read(event);
  };
  const RegisteredEvent revoked = after("REVOKE_REGISTRATION");
  EXPECT_EQ(revoked.state, RegisteredState::kRevoked);
  EXPECT_EQ(revoked.updated, absl::FromCivil(absl::CivilDay(2025, 1, 3), absl::UTCTimeZone()));
  EXPECT_EQ(after("CUSTOM", "REINSTATE_REVOKE_REGISTRATION").state, RegisteredState::kRevoked);
  after("CUSTOM", "REVOKE_REGISTRATION");
  EXPECT_EQ(after("REINSTATE_REGISTRATION").state, RegisteredState::kRevoked);
  EXPECT_EQ(after("CUSTOM", "REINSTATE_REVOKE_REGISTRATION").state, RegisteredState::kRegistered);
  const RegisteredEvent requested = after("REVOKE_REGISTRATION", "", "Requested");
  EXPECT_EQ(requested.state, RegisteredState::kRegistered);
  EXPECT_TRUE(requested.revocation_undecided);
}

TEST_F(OpenCrvsEventTest, TheSampleSettingsShowTheDefaults) {
  const CountrySettings defaults = SettingsWith("").value();
  EXPECT_TRUE(events_->settings().forms == defaults.forms);
  EXPECT_EQ(events_->settings().suspend_actions, defaults.suspend_actions);
  EXPECT_EQ(events_->settings().reinstate_actions, defaults.reinstate_actions);
}

TEST_F(OpenCrvsEventTest, ACountryHasFormsAndCodesOfItsOwn) {
  Use(R"(
[opencrvs.birth]
event = "naissance"
place_kind = "lieu.type"
place_fields = { DOMICILE = "lieu.adresse" }
unknown_if = { father = "pere.inconnu" }
fields = { sex = "enfant.sexe", birth_order = "enfant.rang", birth_place = "lieu.adresse/rue/ville", mother_given_name = "" }
values.sex = { FILLE = "F", GARCON = "M" }
[countries]
FAR = "ZMB"
NOW = ""
)");
  EXPECT_EQ(Read(samples_[0]).state, RegisteredState::kNotRegistered);
  documents::Json event = samples_[0];
  event["type"] = "naissance";
  event["actions"][1]["declaration"].update(
      {{"enfant.sexe", "GARCON"},
       {"enfant.rang", 2},
       {"child.nid", "77-1"},
       {"lieu.type", "DOMICILE"},
       {"lieu.adresse", {{"country", "FAR"}, {"rue", {{"ville", "Ibombo"}}}}},
       {"mother.nationality", "NOW"},
       {"pere.inconnu", true}});
  const Record record = *Read(event).row.record;
  const std::pair<const char*, const char*> expected[] = {{"sex", "M"},
                                                          {"birth_order", "2"},
                                                          {"personal_number", "771"},
                                                          {"birth_country", "ZMB"},
                                                          {"birth_place", "Ibombo"},
                                                          {"mother_family_name", "Akter"},
                                                          {"mother_given_name", ""},
                                                          {"mother_nationality", ""},
                                                          {"parents_known", "mother"}};
  for (const auto& [name, value] : expected) EXPECT_EQ(record.Get(name), value) << name;
}

TEST_F(OpenCrvsEventTest, WrongSettingsAreRefusedWithTheirCause) {
  const std::pair<const char*, const char*> cases[] = {
      {"birth.fields.surname = 'x'", "is no attribute of a birth"},
      {"birth.fields.sex = 1", "must be the id of a field"},
      {"birth.fields.registration_number = 'x'", "always that of OpenCRVS"},
      {"birth.fields.birth_year = 'x'", "cannot come from a field"},
      {"birth.fields.sex = ''", "sex, which every birth needs"},
      {"birth.values.birth_type = { A = 'sextuplet' }", "cannot be \"sextuplet\""},
      {"birth.unknown_if = { uncle = 'x' }", "of whom a birth says nothing"},
      {"death.event = 'birth'", "of another type"},
      {"reinstate_actions = ['REVOKE_REGISTRATION']", "both suspend and reinstate"},
      {"ignore_actions = ['SEAL']", "another list of actions"},
      {"accept_doubts = ['title_in_name', 'given_name:titles']", "given_name:titles, which is no REASON"},
      {"accept_doubts = ['family_name:looks_like_none']", "a clerk must answer"},
      {"[countries]\nFAR = 'FAR'", "ISO 3166-1"}};
  for (const auto& [lines, cause] : cases) {
    const auto settings = SettingsWith(lines);
    const absl::Status status =
        settings.ok() ? OpenCrvsEvents::Create(*settings).status() : settings.status();
    EXPECT_THAT(std::string(status.message()), HasSubstr(cause)) << lines;
  }
}

}  // namespace
}  // namespace symbolon::office
