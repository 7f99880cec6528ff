// The cases of the operations on tables, on waiting work, and of the connectors.
#include "client/files.h"
#include "files/atomic_file.h"
#include "http/server.h"
#include "office/connectors/event_worker.h"
#include "office/connectors/watched_folder.h"
#include "office/vault/sources/event_queue.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

TableRequest TableOf(Step& step, const std::vector<Entry>& entries) {
  std::string table =
      "registration_number,registration_date,family_name,given_name,birth_date,sex,nationality\n";
  for (const Entry& one : entries)
    table += fmt::format("{},2024-08-20,{},{},2024-08-02,F,{}\n", one.number, one.family, one.given,
                         one.nationality);
  std::string mapping =
      "version = 1\nrecord_type = 'birth'\nrecord_version = 1\nkeep_years = 100\nchange_limit = "
      "1000\n[csv]\nencoding = "
      "'utf-8'\ndelimiter = ','\n[fields]\n";
  for (const auto& [name, value] : entries.at(0).Values())
    mapping += fmt::format("{0} = {{ column = '{0}'{1} }}\n", name,
                           name.ends_with("date") ? ", format = 'YYYY-MM-DD'" : "");
  return {.file = step.vault.Write("out/births.csv", step.Typed(table)),
          .mapping = step.vault.Write("mapping.toml", mapping),
          .yes = step.yes()};
}

TableRequest CorrectingTable(Step& step) {
  TableRequest request = TableOf(step, {{.number = step.record().number, .family = step.record().family}});
  request.correct = true;
  if (!step.yes())
    request.preview = [&step](const TableReport& report) { step.Hear(Encode(report.corrections).dump()); };
  return request;
}

WALK(ProposeMapping, kPublish, Reach::kNoVault) {
  const Entry entry;
  if (!step.Call({{.file = TableOf(step, {entry}).file,
                   .propose = step.Out("proposed.toml"),
                   .type = "birth",
                   .source = "Register",
                   .keep_years = 100}}))
    return;
  step.Expect({{"problem", nullptr}, {"examples/0/given_name", entry.given}});
}

WALK(CheckTable, kPublish, Reach::kAll) {
  if (!step.Call({CorrectingTable(step)})) return;
  if (step.owns()) return step.Expect({{"corrections/0/before/given_name", step.record().given}});
  step.Expect({{"refusals/0/reason", "other_office"}, {"corrections/0", nullptr}});
}

WALK(RenumberRecords, kManageOffice, Reach::kAll, kUsesUp) {
  Entry row = step.record();
  row.number = "2024-" + row.number;
  const TableRequest table = TableOf(step, {row});
  if (!step.Call({table.file, table.mapping, false, step.yes()})) return;
  step.Expect({{"renumbered", step.owns() ? 1 : 0}});
  EXPECT_EQ(step.vault.Show(row.attestation).filed_as.has_value(), step.owns());
}

WALK(HandOverRecords, kAdminister, Reach::kOwner, kUsesUp) {
  if (!step.Call({.to = kSouth, .records = step.Selector(), .yes = step.yes()})) return;
  step.Expect({{"handed_over", 1}, {"closed", false}});
  EXPECT_EQ(step.vault.Show(step.record().attestation).office.value().code, kSouth);
}

WALK_AS(CheckSamePerson, CheckTable, kPublish, Reach::kNoVault) {
  const auto* const reply = step.Call({TableOf(step, {step.record().Twin()})});
  if (!reply) return;
  EXPECT_EQ(reply->twice.size(), step.sees() ? 1U : 0U);
  EXPECT_EQ(step.Shows(step.record().number), step.sees());
}

WALK_AS(CheckWhatWasCorrected, CheckTable, kPublish, Reach::kNoVault) {
  step.Once([&] { return step.vault.Rename(step.record()); });
  const auto* const reply = step.Call({TableOf(step, {step.record()})});
  if (!reply) return;
  EXPECT_EQ(reply->kept.size(), step.owns() ? 1U : 0U);
}

WALK_AS(CheckOtherChangeOfCorrected, CheckTable, kPublish, Reach::kNoVault) {
  step.Once([&] { return step.vault.Rename(step.record()); });
  Entry changed = step.record();
  changed.nationality = "LAO";
  if (step.Call({TableOf(step, {changed})}) && step.sees()) step.Expect({{"refused", 1}});
}

WALK(AssignMappings, kAdminister, Reach::kWholeVault) {
  if (!step.Call({})) return;
  EXPECT_TRUE(step.Shows("unassigned"));
}

WALK(PublishTable, kPublish, Reach::kAll, kUsesUp) {
  if (!step.Call({CorrectingTable(step)})) return;
  step.keeps_record = !step.owns();
  if (!step.owns()) return step.Expect({{"attested", 0}, {"refusals/0/reason", "other_office"}});
  step.Expect({{"ok", true}, {"attested", 1}, {"corrected", 1}});
  step.ExpectLogged("correct", step.record());
}

uint64_t PublicationOfNorth(Step& step) {
  return step.Once([&] {
    TableRequest table = TableOf(step, {Entry()});
    table.yes = true;
    return *step.vault.Do(PublishTable{table}, kNorth).publication;
  });
}

WALK(ListPublications, kRead, Reach::kAll) {
  const uint64_t number = PublicationOfNorth(step);
  const auto* const reply = step.Call({});
  if (!reply) return;
  EXPECT_EQ(std::ranges::count(reply->publications, number, &ListPublications::Item::publication),
            step.caller.code == kSouth ? 0 : 1);
}

WALK(UndoPublication, kPublish, Reach::kAll, kUsesUp) {
  step.RefusedIf(step.caller.code == kSouth, "no_such_publication");
  if (!step.Call({.publication = PublicationOfNorth(step), .yes = step.yes()})) return;
  step.Expect({{"ok", true}, {"revoked", 1}, {"records/0/act", "revoke"}});
  step.ExpectLogged("undo");
}

WALK(PublishWatchedFile, kPublish, Reach::kAll, kUsesUp) {
  const TableRequest table = TableOf(step, {step.record().Twin()});
  const auto folder = office::WatchedFolder::Open({step.Out(""), table.mapping}).value();
  if (!step.Call({*folder, table.file})) return;
  step.Expect({{"ok", true}, {"attested", 1}});
  EXPECT_EQ(step.Shows(step.record().number), step.sees());
}

WALK_AS(ListColumnQuestions, SummarizeTasks, kRead, Reach::kAll) {
  step.Once([&] {
    TableRequest table = TableOf(step, {Entry()});
    std::string text = files::ReadWholeFile(table.file, 1 << 20).value();
    text.insert(text.find('\n'), ",Remark").insert(text.size() - 1, ",void");
    table.file = step.vault.Write("out/births.csv", text);
    table.yes = true;
    return step.vault.Do(PublishTable{table}, kNorth).attested;
  });
  const auto* const reply = step.Call({});
  if (!reply || (step.caller.code != kNorth && step.caller.code != kSouth)) return;
  EXPECT_EQ(reply->columns.size(), step.caller.code == kNorth ? 1U : 0U);
}

WALK(SummarizeTasks, kRead, Reach::kAll) {
  step.Once([&] { return step.vault.Publish(step.record().Twin(), kSouth).number; });
  const auto* const reply = step.Call({});
  if (!reply) return;
  step.Expect({{"has_vault", true}, {"duplicates/0", nullptr}});
  EXPECT_TRUE(step.lines().empty()) << "pages poll this";
  const auto listed = step.vault.command().Call(step.caller.principal, ListTasks());
  EXPECT_TRUE(!listed.ok() || listed->duplicates.size() == reply->duplicate_count)
      << "a hidden record is counted";
}

WALK(ListTasks, kManageOffice, Reach::kAll) {
  step.Once([&] { return step.vault.Publish(step.record().Twin(), kSouth).number; });
  if (!step.Call({})) return;
  step.Expect({{"has_vault", true}});
  if (step.caller.code != kSouth) return;
  EXPECT_EQ(step.Shows(step.record().number), step.sees())
      << "the office that has made a duplicate hears of it";
}

WALK(ExportRefused, kManageOffice, Reach::kAll) {
  const uint64_t id = step.Once([&] {
    TableRequest table = TableOf(step, {Entry(), {.nationality = "Nowhere"}});
    table.skip_bad = table.yes = true;
    step.vault.Do(PublishTable{table}, kNorth);
    return step.vault.Do(ListTasks(), kNorth).refused.at(0).id;
  });
  step.RefusedIf(step.caller.code == kSouth || step.caller.principal.actor().name == "chief",
                 "waits_no_more");
  if (!step.Call({{}, id, step.Out("refused.csv")})) return;
  step.Expect({{"refused/0/rows", 1}});
  EXPECT_TRUE(step.Shows("Nowhere"));
}

WALK(ListRevived, kRead, Reach::kAll, kOwnVault) {
  // The person has an ended record, whose number differs only by a hyphen.
  step.Once([&] {
    const Entry& record = step.record();
    const Entry earlier = step.vault.Publish(record.Twin());
    step.vault.Do(RevokeRecords{{{.attestation = {earlier.attestation}}, true}});
    return step.vault
        .Do(CorrectRecord{{step.Selector(), true}, {"registration_number=7-" + earlier.number.substr(1)}})
        .attestation_number.value();
  });
  const auto* const reply = step.Call({});
  if (!reply) return;
  EXPECT_EQ(reply->records.size(), step.record().restricted && step.sees() ? 2U : 1U);
  if (step.sees()) step.ExpectLogged("list", step.record());
}

WALK(CheckConnector, kPublish, Reach::kAll) {
  step.vault.Do(SetApprovalRule{"erase", 5});
  const bool is_done = step.Call({}) != nullptr;
  EXPECT_EQ(step.Shows("a connector needs none"), is_done);
  step.vault.Do(SetApprovalRule{.act = "erase", .off = true});
}

WALK(OpenEventQueue, kFollowRegister, Reach::kAll) {
  const auto* const reply = step.Call({});
  if (!reply) return;
  EXPECT_TRUE(reply->queue->Add("event", 0).ok());
  EXPECT_EQ(step.vault.Do(ForgetEvent{"event"}, step.caller.code).event, "event");
}

WALK(ForgetEvent, kFollowRegister, Reach::kAll) {
  const auto queue = step.vault.Do(OpenEventQueue(), step.caller.code).queue;
  ASSERT_TRUE(queue->Add("event", 0).ok());
  if (step.Call({"event"})) step.Expect({{"event", "event"}});
  EXPECT_EQ(absl::IsNotFound(queue->Forget("event")), step.has_succeeded);
}

// An OpenCRVS that has registered one new birth, as the event "event".
struct OneBirthRegister {
  explicit OneBirthRegister(SharedVault& vault) {
    static const Json sample =
        Json::parse(Contents(SYMBOLON_SOURCE_DIR "/samples/opencrvs_birth_events.json")).at(0);
    static const auto sample_settings =
        office::LoadOfficeSettings(SYMBOLON_SOURCE_DIR "/samples/office.toml").value();
    Json event = sample;
    event["id"] = "event";
    event["actions"][1]["declaration"]["child.name"]["surname"] = NewName();
    event["actions"][2]["registrationNumber"] = NewNumber();
    const auto on_post = [event](const http::Post& post) -> http::Response {
      if (post.path == "/token") return {.body = R"({"access_token": "token"})"};
      const Json search = Json::parse(post.body);
      const bool finds = search["offset"] == 0 && search["query"]["clauses"][0]["eventType"] == "birth";
      return {.body =
                  Json{{"total", finds ? 1 : 0}, {"results", finds ? Json::array({event}) : Json::array()}}
                      .dump()};
    };
    const auto on_get = [event](std::string_view) { return http::Response{.body = event.dump()}; };
    server = http::Server::Start({.listen_address = "127.0.0.1:0", .on_post = on_post, .threads = 1}, on_get)
                 .value();
    const std::string url = "http://" + server->address();
    settings = {url,
                url,
                "office",
                vault.Write("opencrvs.secret", "secret"),
                "",
                "",
                sample_settings.opencrvs.value().country};
  }
  std::unique_ptr<http::Server> server;
  office::OpenCrvsSettings settings;
};

void ExpectOnePublished(Step& step, const SyncReply* reply) {
  if (!reply) return;
  EXPECT_EQ(reply->stopped, absl::OkStatus());
  EXPECT_EQ(reply->records.published, 1U);
  step.ExpectLogged("publish");
}

WALK(FollowEvents, kFollowRegister, Reach::kAll) {
  const OneBirthRegister source(step.vault);
  const auto queue = step.vault.Do(OpenEventQueue(), step.caller.code).queue;
  ASSERT_TRUE(queue->Add("event", NowMs() - 2000).ok());
  const auto events = office::OpenCrvsEvents::Create(source.settings.country).value();
  office::EventWorker worker(*queue, *events, office::OpenCrvsClient(source.settings));
  ExpectOnePublished(step, step.Call({worker}));
}

WALK(SyncRegister, kFollowRegister, Reach::kAll) {
  const OneBirthRegister source(step.vault);
  ExpectOnePublished(step, step.Call({.settings = source.settings, .yes = step.yes()}));
}

}  // namespace
}  // namespace symbolon::app::walk
