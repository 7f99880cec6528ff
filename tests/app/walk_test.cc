// The callers of the walk, and the checks that hold for every operation.
#include "tests/app/walk.h"

#include <algorithm>
#include <iterator>

#include "base/error_reason.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/log/office_log.h"

namespace symbolon::app::walk {
namespace {

std::string Unless(bool holds, const char* reason = "no_right") {
  return holds ? "" : reason;
}

void AddSoftware(SharedVault& vault, const Holders& holders, const std::string& code,
                 std::vector<Caller>& all) {
  std::set<std::string> other_names;
  for (const std::string& name : TokenRightNames()) {
    if (name != holders.of_token) other_names.insert(name);
  }
  std::set<Right> other_rights;
  for (int right = 0; right <= static_cast<int>(Right::kAdminister); ++right)
    other_rights.insert(static_cast<Right>(right));
  other_rights.erase(holders.of_connector);

  const office::Actor token = vault.Member("token-" + code),
                      unnamed{office::Actor::Kind::kConnector, "serve"};
  all.push_back({"token with all other rights", code, Principal::NamedToken(token, other_names),
                 Unless(holders.of_token == "*")});
  all.push_back({"token with the right", code, Principal::NamedToken(token, {std::string(holders.of_token)}),
                 Unless(!holders.of_token.empty())});
  all.push_back({"unnamed token", code, Principal::UnnamedToken(unnamed).ForOffice(code),
                 Unless(holders.unnamed_tokens)});
  all.push_back({"connector with all other rights", code,
                 Principal::Connector("feed", other_rights).ForOffice(code), "no_right"});
  all.push_back({"connector", code, Principal::Connector("feed", {holders.of_connector}).ForOffice(code)});
}

// Those who are mostly refused come first, so that a later success shows that they have left the record as it was.
std::vector<Caller> CallersFor(SharedVault& vault, const Rule& rule) {
  const Holders::Desk desk = rule.holders.desk;
  const std::string to_auditor =
      Unless(desk == Holders::kAuditor || desk == Holders::kPerson, "auditor_only_reads");
  const std::string to_clerk =
      Unless(desk != Holders::kSupervisor && desk != Holders::kAuditor && desk != Holders::kNobody);
  const std::string to_stranger = desk == Holders::kStaff || desk == Holders::kWholeState
                                      ? Unless(rule.reach == Reach::kNoVault, "login_needed")
                                      : "no_right";
  std::vector<Caller> all = {
      {"desk user without a log-in", "", Principal::SystemUser(Channel::kDesk), to_stranger},
      {"auditor at a desk", "", Principal::Person(vault.Member("auditor"), Channel::kDesk), to_auditor},
      {"auditor at a terminal", "", Principal::Person(vault.Member("auditor"), Channel::kTerminal),
       to_auditor}};
  for (const std::string code : {kSouth, kNorth}) {
    const office::Actor clerk = vault.Member("clerk-" + code);
    all.push_back({"clerk at a desk", code, Principal::Person(clerk, Channel::kDesk),
                   desk == Holders::kWholeState ? "other_office" : to_clerk});
    all.push_back({"clerk at a terminal", code, Principal::Person(clerk, Channel::kTerminal)});
    all.push_back({"system user", code, Principal::SystemUser(Channel::kTerminal).ForOffice(code)});
    AddSoftware(vault, rule.holders, code, all);
    if (desk == Holders::kSupervisor)
      all.push_back({"supervisor", code, Principal::Person(vault.Member("head-" + code), Channel::kDesk)});
  }
  all.push_back({"clerk at a desk", "", Principal::Person(vault.Member("chief"), Channel::kDesk), to_clerk});
  all.push_back({"system user", "", Principal::SystemUser(Channel::kTerminal)});
  return all;
}

std::set<std::string> MarkersIn(std::string text) {
  absl::AsciiStrToLower(&text);
  std::set<std::string> markers;
  for (const std::string_view prefix : {kNamePrefix, kNumberPrefix}) {
    for (size_t at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at + 1))
      markers.insert(text.substr(at, kMarkerSize));
  }
  return markers;
}

TEST(Walk, EveryOperationHasACase) {
  const testing::TestSuite& suite = *testing::UnitTest::GetInstance()->current_test_suite();
  std::set<std::string> cases;
  for (int i = 0; i < suite.total_test_count(); ++i) cases.insert(suite.GetTestInfo(i)->name());
  const std::vector<const char*> operations = {
#define SYMBOLON_OPERATION(Name) #Name,
#include "app/table.inc"
#undef SYMBOLON_OPERATION
  };
  for (const char* const name : operations)
    EXPECT_TRUE(cases.contains(name)) << "write WALK(" << name << ", ...), as tests/app/walk.h explains";
}

}  // namespace

void WalkCallers(const Rule& rule, Step (*run)(const Step&)) {
  std::optional<SharedVault> own;
  SharedVault& vault = rule.needs == kOwnVault ? own.emplace() : SharedVault::Common();
  for (const bool restricted : {false, true}) {
    Subject subject{restricted};
    bool has_record = false, has_succeeded = false;
    for (const Caller& caller : CallersFor(vault, rule)) {
      SCOPED_TRACE(fmt::format("{} of {}{}", caller.role, caller.code.empty() ? "the state" : caller.code,
                               restricted ? ", restricted record" : ""));
      Step begun(vault, rule, caller, subject);
      begun.is_first = !has_succeeded;
      const Step step = run(begun);
      EXPECT_TRUE(step.was_called);
      has_record |= subject.record.has_value();
      has_succeeded |= step.has_succeeded;
      if (step.has_succeeded && rule.needs == kUsesUp && !step.keeps_record) subject = {restricted};
    }
    EXPECT_TRUE(has_succeeded) << "the operation must succeed for somebody";
    if (!has_record) return;
  }
}

Step::Step(SharedVault& shared, const Rule& rule, const Caller& who, Subject& subject)
    : vault(shared), caller(who), rule_(rule), subject_(subject) {
  std::filesystem::remove_all(Out(""));
  std::filesystem::create_directory(Out(""));
}

const Entry& Step::record(Entry entry) {
  entry.restricted = subject_.restricted;
  if (!subject_.record) subject_.record = vault.Publish(std::move(entry));
  return *subject_.record;
}

ChangeRequest Step::Change() {
  const auto preview = [this](const std::vector<RecordView>& records, const identity::Record* next,
                              const auto& warnings) {
    Hear(Encode(records).dump() + Encode(warnings).dump());
    if (next != nullptr) Hear(Encode(AttributesOf(*next)).dump());
  };
  return {Selector(), yes(), preview, /*repeatable=*/caller.principal.channel() == Channel::kService};
}

const Json& Step::Once(const std::function<Json()>& prepare) {
  if (!subject_.prepared) subject_.prepared.emplace(prepare());
  return *subject_.prepared;
}

std::string Step::Typed(std::string text) {
  typed_ += text + "\n";
  return text;
}

void Step::RefusedIf(bool is_refused, const std::string& reason) {
  if (is_refused && refusal_.empty()) refusal_ = reason;
}

bool Step::Sees(const Entry& entry) const {
  if (caller.role == "desk user without a log-in") return false;
  const bool has_key = caller.role == "system user" && caller.code.empty();
  return !entry.restricted || caller.code == entry.owner || has_key;
}

std::string Step::ExpectedRefusal() {
  if (!has_right()) return caller.refusal;
  RefusedIf((rule_.reach == Reach::kViewer || rule_.reach == Reach::kOwner) && !sees(), "NOT_FOUND");
  RefusedIf(rule_.reach == Reach::kOwner && !owns(), "other_office");
  RefusedIf(rule_.reach == Reach::kWholeVault && !caller.code.empty(), "other_office");
  return refusal_;
}

Application& Step::Front() const {
  const Channel channel = caller.principal.channel();
  if (application != nullptr) return *application;
  return channel == Channel::kDesk || channel == Channel::kService ? vault.server() : vault.command();
}

CallOptions Step::Begin() {
  was_called = true;
  lines_before_ = vault.Open()->log().Head().value().lines;
  CallOptions options;
  options.note = options.warn = [this](const std::string& text) { Hear(text); };
  options.emit = [this](const Json& object) { Hear(object.dump()); };
  if (yes()) return options;
  options.confirm = [this](const std::string& question) {
    Hear(question);
    return absl::OkStatus();
  };
  return options;
}

bool Step::Finish(const absl::Status& status, Json reply) {
  reply_ = std::move(reply);
  Hear(reply_.dump() + status.ToString());
  for (const auto& file : std::filesystem::recursive_directory_iterator(Out(""))) {
    if (file.is_regular_file()) Hear(Contents(file.path()));
  }
  const auto opened = vault.Open();
  if (const uint64_t last = opened->log().Head().value().lines; last > lines_before_)
    lines_ = opened->log().Read(lines_before_ + 1, last).value();
  for (const office::LogLine& line : lines_) {
    EXPECT_TRUE(MarkersIn(line.detail).empty()) << "the log names a person: " << line.detail;
    EXPECT_TRUE(status.ok() || line.is_reading()) << "a refused call has done: " << line.act;
  }
  CheckShownRecords();

  std::string refusal = ReasonOf(status);
  if (refusal.empty() && !status.ok()) refusal = absl::StatusCodeToString(status.code());
  const std::string expected = ExpectedRefusal();
  EXPECT_EQ(refusal, expected) << status;
  has_succeeded = status.ok();
  return has_succeeded && expected.empty();
}

// A name may be in several records, such as a birth and a death. One of them must account for it.
void Step::CheckShownRecords() const {
  const std::set<std::string> typed = MarkersIn(typed_);
  for (const std::string& marker : MarkersIn(shown_)) {
    if (typed.contains(marker) || !vault.marked().contains(marker)) continue;
    bool is_visible = false, is_logged = shows_log && marker.starts_with(kNumberPrefix);
    for (const Entry& entry : vault.marked().at(marker)) {
      if (!has_right() || !Sees(entry)) continue;
      is_visible = true;
      is_logged |= IsLogged(entry, {"search", "view", "list", "print", "export"});
    }
    EXPECT_TRUE(is_visible && is_logged)
        << marker << (is_visible ? " is shown without a log line: " : " is hidden from the caller: ")
        << shown_.substr(0, 2000);
  }
}

bool Step::IsLogged(const Entry& entry, const std::set<std::string>& acts) const {
  const std::vector<RecordId> versions = vault.Open()->records().AllVersions(entry.id).value();
  std::vector<office::LogLine> lines = lines_;
  // A desk logs no reading twice.
  if (caller.principal.channel() == Channel::kDesk) {
    const office::LogQuery query{.record = entry.id, .actor = caller.principal.actor().name};
    const auto opened = vault.Open();
    const office::OfficeLog::As as(opened->log(), {office::SystemUser()});
    const std::vector<office::LogLine> earlier = office::SearchLog(*opened, query).value();
    std::ranges::copy_if(earlier, std::back_inserter(lines), &office::LogLine::is_reading);
  }
  for (const office::LogLine& line : lines) {
    if (line.actor != caller.principal.actor().name || !acts.contains(line.act)) continue;
    const office::IdRanges named = office::IdRanges::Parse(line.records).value();
    if (std::ranges::any_of(versions, [&](RecordId id) { return named.Has(id); })) return true;
  }
  return false;
}

void Step::Expect(const Json& fields) const {
  for (const auto& field : fields.items()) {
    const Json::json_pointer path("/" + field.key());
    EXPECT_EQ(reply_.contains(path) ? reply_.at(path).dump() : "null", field.value().dump())
        << field.key() << " in " << reply_.dump();
  }
}

office::LogLine Step::ExpectLogged(const std::string& act) const {
  for (const office::LogLine& line : lines_) {
    if (line.act == act && line.actor == caller.principal.actor().name) return line;
  }
  ADD_FAILURE() << "the caller has no line in the log for: " << act;
  return {};
}

void Step::ExpectLogged(const std::string& act, const Entry& entry) const {
  EXPECT_TRUE(IsLogged(entry, {act})) << "the record has no line in the log for: " << act;
}

}  // namespace symbolon::app::walk
