// The cases of the operations on approvals, staff, offices and the log.
#include "base/error_reason.h"
#include "client/files.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

// Another clerk of North asks to correct the record. Returns the number of the request.
uint64_t WaitingRequest(Step& step) {
  return step.Once([&] {
    SharedVault& vault = step.vault;
    vault.Do(SetApprovalRule{"correct", 0});
    const CorrectRecord request{{step.Selector(), true}, {"given_name=Mali"}};
    const auto asked =
        vault.command().Call(Principal::Person(vault.Member("asker"), Channel::kDesk), request);
    EXPECT_EQ(ReasonOf(asked.status()), "approval_needed");
    vault.Do(SetApprovalRule{.act = "correct", .off = true});
    return vault.Show(step.record().attestation).requests.at(0).request;
  });
}

bool HasLogIn(const Step& step) {
  return step.caller.role.starts_with("clerk") || step.caller.role.starts_with("token");
}

WALK(ListRequests, kApprove, Reach::kAll) {
  const uint64_t request = WaitingRequest(step);
  const auto* const reply = step.Call({});
  if (!reply) return;
  EXPECT_EQ(std::ranges::count(reply->requests, request, &RequestView::request), step.owns() ? 1 : 0);
  EXPECT_EQ(step.Shows(step.record().given), step.owns());
}

WALK(ShowRequest, kApprove, Reach::kAll) {
  const uint64_t request = WaitingRequest(step);
  step.RefusedIf(!step.owns(), "no_such_request");
  if (step.Call({request})) step.Expect({{"request", request}});
}

WALK(ApproveRequest, kApprove, Reach::kAll, kUsesUp) {
  const uint64_t request = WaitingRequest(step);
  step.RefusedIf(!step.owns(), "no_such_request");
  step.RefusedIf(!HasLogIn(step), "login_needed");
  const auto show = [&](const RequestView& view) { step.Hear(Encode(view).dump()); };
  if (!step.Call({request, step.yes(), show, step.Change().preview})) return;
  step.Expect({{"carried_out", true}, {"replaces", step.record().attestation}});
  step.ExpectLogged("approve");
}

WALK(RejectRequest, kApprove, Reach::kAll, kUsesUp) {
  const uint64_t request = WaitingRequest(step);
  step.RefusedIf(!HasLogIn(step), "login_needed");
  step.RefusedIf(!step.owns(), "no_such_request");
  if (!step.Call({request})) return;
  step.Expect({{"request", request}});
  step.ExpectLogged("reject");
  EXPECT_TRUE(step.vault.Show(step.record().attestation).requests.empty());
}

WALK(FinishRequest, kManageOffice, Reach::kAll, kUsesUp) {
  SharedVault& vault = step.vault;
  const uint64_t request = step.Once([&] {
    vault.Do(SetApprovalRule{"export", 0});
    const auto asked = vault.command().Call(Principal::Person(vault.Member("clerk-N"), Channel::kDesk),
                                            ExportRecord{step.Selector(), vault.PathOf("asked")});
    EXPECT_EQ(ReasonOf(asked.status()), "approval_needed");
    const uint64_t number = vault.Show(step.record().attestation).requests.at(0).request;
    EXPECT_TRUE(
        vault.command()
            .Call(Principal::Person(vault.Member("asker"), Channel::kDesk), ApproveRequest{number, true})
            .ok());
    return number;
  });
  step.RefusedIf(!step.owns(), "no_such_request");
  step.RefusedIf(step.caller.principal.actor().name != "clerk-N", "not_own_request");
  vault.Do(SetApprovalRule{"export", 0});
  const bool is_done = step.Call({request, step.Out("record.json")}) != nullptr;
  vault.Do(SetApprovalRule{.act = "export", .off = true});
  if (!is_done) return;
  EXPECT_TRUE(step.Shows(step.record().given));
  EXPECT_TRUE(vault.Show(step.record().attestation).requests.empty());
}

WALK(SetApprovalRule, kAdminister, Reach::kWholeVault) {
  if (!step.Call({"erase", 7})) return;
  step.Expect({{"act", "erase"}, {"above", 7}});
  step.ExpectLogged("set_rule");
  step.vault.Do(SetApprovalRule{.act = "erase", .off = true});
}

std::string NewLogIn() {
  static int count = 0;
  return fmt::format("person-{}", ++count);
}

std::string TableOfClerk(SharedVault& vault, const std::string& name) {
  return vault.Write("clerks.csv", "name,office,role\n" + name + ",N,clerk\n");
}

std::string NewClerkOfNorth(SharedVault& vault) {
  std::string name = NewLogIn();
  vault.Do(ImportClerks{TableOfClerk(vault, name), vault.PathOf(name)});
  return name;
}

std::string OfficeOfMember(Step& step, const std::string& name) {
  return office::Staff(*step.vault.Open()).OfficeCodeOf(name).value();
}

WALK(AddClerk, kAdminister, Reach::kAll) {
  const std::string name = NewLogIn();
  if (!step.Call({name, "clerk", Passphrase})) return;
  step.Expect({{"name", name}, {"role", "clerk"}});
  step.ExpectLogged("add_clerk");
  EXPECT_EQ(OfficeOfMember(step, name), step.caller.code);
}

WALK(ImportClerks, kAdminister, Reach::kAll) {
  const std::string name = NewLogIn();
  step.RefusedIf(step.caller.code == kSouth, "other_office");
  if (!step.Call({TableOfClerk(step.vault, name), step.Out("passphrases.csv")})) return;
  step.Expect({{"added", 1}});
  EXPECT_EQ(OfficeOfMember(step, name), kNorth);
}

TEST(ImportClerks, MovesWhoeverHasAnotherOffice) {
  SharedVault& vault = SharedVault::Common();
  const office::Actor before = vault.Member(NewClerkOfNorth(vault));
  const auto reply = vault.Do(
      ImportClerks{vault.Write("moved.csv", "name,office\n" + before.name + ",S\n"), vault.PathOf("unused")});
  EXPECT_EQ(reply.moved, std::vector{before.name});
  EXPECT_EQ(office::Staff(*vault.Open()).OfficeCodeOf(before.name).value(), kSouth);
  EXPECT_EQ(ReasonOf(vault.server().Call(Principal::Person(before, Channel::kDesk), ListDrafts{}).status()),
            "login_needed");
}

TEST(ImportClerks, NamesThoseWhoHaveLeftAndAddsNoneOfThem) {
  SharedVault vault;
  const std::string table = vault.Write("later.csv",
                                        "name,office,role,employed,phone\nCLERK-N,N,,Y,555\nomar,closed,,N,"
                                        "\nawa,N,,N,\nawa,N,,Y,\nchief,*,,N,\n");
  const auto reply = vault.Do(
      ImportClerks{table, vault.PathOf("later"), {"status:employed:Y=valid", "status:employed:N=leave_out"}});
  EXPECT_EQ(reply.added, 1U);
  EXPECT_EQ(reply.left_out, 3U);
  // The table says nothing about South, auditors or tokens.
  EXPECT_EQ(reply.leavers, (std::vector<std::string>{"asker", "chief", "head-N"}));
  EXPECT_EQ(reply.table.unused, std::vector<std::string>{"phone"});
}

WALK(AddToken, kAdminister, Reach::kAll) {
  const std::string name = NewLogIn();
  const auto* const reply = step.Call({name, {"print"}});
  if (!reply) return;
  EXPECT_GE(reply->token.size(), 32U);
  EXPECT_EQ(OfficeOfMember(step, name), step.caller.code);
}

WALK(MoveClerk, kAdminister, Reach::kWholeVault, kUsesUp) {
  const std::string name = step.Once([&] { return NewClerkOfNorth(step.vault); });
  if (!step.Call({name, kSouth})) return;
  step.ExpectLogged("move_clerk");
  EXPECT_EQ(OfficeOfMember(step, name), kSouth);
}

// Whoever is at a terminal has the vault's key, so the next three reach the clerks of every office.
WALK(RemoveClerk, kAdminister, Reach::kAll, kUsesUp) {
  const std::string name = step.Once([&] { return NewClerkOfNorth(step.vault); });
  if (!step.Call({name})) return;
  step.Expect({{"name", name}});
  step.ExpectLogged("remove_clerk");
}

WALK(ReadmitClerk, kAdminister, Reach::kAll, kUsesUp) {
  const auto admit = [&](const std::string& name) {
    return office::Staff(*step.vault.Open()).Admit({office::Actor::Kind::kClerk, name}, /*subject=*/name);
  };
  const std::string name =
      step.Once([&] { return step.vault.Do(RemoveClerk{admit(NewLogIn()).value().name}).name; });
  if (step.Call({name})) step.Expect({{"name", name}});
  EXPECT_EQ(admit(name).ok(), step.has_succeeded);
}

WALK(SetClerkPassphrase, kAdminister, Reach::kAll, kUsesUp) {
  const std::string name = step.Once([&] { return NewClerkOfNorth(step.vault); });
  if (!step.Call({name, Passphrase})) return;
  step.Expect({{"name", name}});
  EXPECT_TRUE(step.vault.command().LogIn(name, Passphrase, nullptr).ok());
}

// A new passphrase would end the log-ins of the later callers, so the person is a new one with the caller's role.
WALK(ChangeOwnPassphrase, kOwnLogIn, Reach::kAll) {
  const auto& [role, code, principal, refusal] = step.caller;
  const bool is_person = role.starts_with("clerk") || role.starts_with("auditor");
  const std::string name = NewLogIn();
  if (is_person) step.vault.Do(AddClerk{name, role.substr(0, role.find(' ')), Passphrase}, code);
  const Caller who{role, code,
                   is_person ? Principal::Person(step.vault.Member(name), principal.channel()) : principal,
                   refusal};
  const Rule rule{kOwnLogIn, Reach::kAll};
  Subject none;
  StepOf<ChangeOwnPassphrase> own(Step(step.vault, rule, who, none));
  own.RefusedIf(!is_person, "login_needed");
  step.was_called = true;
  step.has_succeeded = own.Call({*Passphrase(), "another one for this test"}) != nullptr;
  if (!step.has_succeeded) return;
  EXPECT_TRUE(office::Staff(*step.vault.Open()).LogIn(name, "another one for this test", NowMs()).ok());
}

WALK(ManageClerk, kSupervise, Reach::kAll, kUsesUp) {
  const std::string name = step.Once([&] { return NewClerkOfNorth(step.vault); });
  step.RefusedIf(step.caller.role != "supervisor", "login_needed");
  step.RefusedIf(step.caller.code == kSouth, "no_such_clerk");
  if (step.Call({"remove", name})) step.ExpectLogged("remove_clerk");
}

TEST(Supervisor, NeedsASecondPersonForEveryLogInAndNeverLearnsItsPassphrase) {
  SharedVault& vault = SharedVault::Common();
  const auto as = [&](const std::string& name, const auto& request) {
    return vault.server().Call(Principal::Person(vault.Member(name), Channel::kDesk), request);
  };
  const auto logs_in = [&](const std::string& name, const std::string& passphrase) {
    return office::Staff(*vault.Open()).LogIn(name, passphrase, NowMs()).ok();
  };
  const std::string name = NewLogIn();
  for (const char* const change : {"add", "reset"}) {
    const auto asked = as("head-N", ManageClerk{change, name}).value();
    const std::string first = asked.first_part.value();
    EXPECT_FALSE(as("head-N", ApproveRequest{asked.request, true}).ok());
    EXPECT_EQ(ReasonOf(as("head-S", ApproveRequest{asked.request, true}).status()), "no_such_request");
    EXPECT_EQ(ReplyJson(as("clerk-N", ListRequests{}).value()).dump().find(first), std::string::npos);
    const auto approved = as("clerk-N", ApproveRequest{asked.request, true}).value();
    EXPECT_EQ(ReplyJson(approved).dump().find(first), std::string::npos);
    EXPECT_FALSE(logs_in(name, first));
    EXPECT_TRUE(logs_in(name, first + approved.second_part.value()));
  }
  EXPECT_EQ(ReasonOf(as("head-N", ManageClerk{"move", name, kSouth}).status()), "other_office");
  EXPECT_EQ(ReasonOf(as("head-N", ManageClerk{"reset", "chief"}).status()), "no_such_clerk");

  // Moving oneself into an office would open its restricted records.
  const std::string head = NewLogIn();
  vault.Do(AddClerk{head, "supervisor", Passphrase});
  const ShowRecord show{{.attestation = {vault.Publish({.restricted = true}).attestation}}};
  const Principal at_terminal = Principal::Person(vault.Member(head), Channel::kTerminal);
  EXPECT_EQ(ReasonOf(vault.command().Call(at_terminal, MoveClerk{head, kNorth}).status()), "no_right");
  const auto moving = as(head, ManageClerk{"move", head, kNorth}).value();
  EXPECT_TRUE(absl::IsNotFound(as(head, show).status()));
  EXPECT_TRUE(as("clerk-N", ApproveRequest{moving.request, true}).ok());
  EXPECT_TRUE(as(head, show).ok());
}

TEST(Supervisor, CountsNothingOfAnotherOfficesRestrictedRecords) {
  SharedVault vault;
  vault.Do(AddClerk{"head", "supervisor", Passphrase});
  const auto north = [&](const char* name) {
    const Principal head = Principal::Person(vault.Member(name), Channel::kDesk);
    return Encode(vault.server().Call(head, ShowOverview{"North"}).value().offices.at(0));
  };
  vault.Publish({});
  const Json before = north("head");
  EXPECT_EQ(before.at("registrations").back(), 1);
  const Entry hidden = vault.Publish({.restricted = true});
  vault.Publish(hidden.Twin("death"), kSouth);
  vault.Do(SetApprovalRule{"correct", 0});
  const CorrectRecord correction{{{.attestation = {hidden.attestation}}, true}, {"given_name=Mali"}};
  EXPECT_EQ(
      ReasonOf(
          vault.server().Call(Principal::Person(vault.Member("asker"), Channel::kDesk), correction).status()),
      "approval_needed");
  EXPECT_EQ(north("head"), before);
  const Json own = north("head-N");
  EXPECT_EQ(own.at("registrations").back(), 2);
  EXPECT_EQ(own.at("backlog").at("requests"), 1);
}

WALK(ShowOverview, kSupervise, Reach::kAll) {
  if (!step.Call({})) return;
  step.Expect({{"offices/0/code", step.caller.code}});
  EXPECT_EQ(step.Shows("clerk-N"), step.caller.code != kSouth);
}

WALK(ListOfficeNames, kRead, Reach::kAll) {
  if (step.Call({/*own=*/true}))
    step.Expect({{"offices/0/name", step.caller.code == kSouth ? "South" : "North"}});
}

TEST(Principal, IsWorthlessOnceItsClerkOrTokenIsRemoved) {
  SharedVault& vault = SharedVault::Common();
  const office::Actor clerk = vault.Member(NewClerkOfNorth(vault));
  const office::Actor token =
      vault.Member(vault.Do(AddToken{NewLogIn(), {"read", "revoke", "print"}}, kNorth).name);
  const Entry record = vault.Publish({});
  const ShowRecord show{{.attestation = {record.attestation}}};
  const RevokeRecords revoke{{{.attestation = {record.attestation}}, true, nullptr, /*repeatable=*/true}};
  for (const Principal& caller : {Principal::Person(clerk, Channel::kDesk),
                                  Principal::NamedToken(token, {"read", "revoke", "print"})}) {
    EXPECT_TRUE(vault.server().Call(caller, show).ok());
    vault.Do(RemoveClerk{caller.actor().name});
    EXPECT_EQ(ReasonOf(vault.server().Call(caller, show).status()), "login_needed");
    EXPECT_EQ(ReasonOf(vault.server().Call(caller, revoke).status()), "login_needed");
    EXPECT_EQ(ReasonOf(vault.server().Call(caller, ReportWithCertificates{{record.attestation}}).status()),
              "login_needed");
  }
  EXPECT_EQ(vault.StatusOf(record), "valid");
}

WALK(ListStaff, kReadLog, Reach::kAll) {
  if (!step.Call({})) return;
  EXPECT_EQ(step.Shows("clerk-N"), step.caller.principal.office_code() != kSouth);
}

WALK(ReadServiceTokens, kAdminister, Reach::kAll) {
  const auto* const reply = step.Call({});
  if (!reply) return;
  EXPECT_EQ(std::ranges::count(reply->named, step.vault.Member("token-N"), &ServiceToken::actor), 1);
}

WALK(ActForOffice, kUseService, Reach::kAll) {
  step.RefusedIf(step.caller.code == kSouth, "other_office");
  const auto* const reply = step.Call({kNorth});
  if (!reply) return;
  EXPECT_EQ(reply->actor.office, step.vault.Member("clerk-N").office);
}

WALK(ListOffices, kReadLog, Reach::kAll) {
  if (step.Call({}))
    step.Expect({{"offices/0/name", "North"}, {"offices/1/name", "South"}, {"print", "anywhere"}});
}

WALK(SetOffices, kAdminister, Reach::kWholeVault) {
  if (!step.Call({step.vault.Write("offices.csv", "code,name,parent\nW,West,\n")})) return;
  step.Expect({{"added", 1}, {"not_listed", 2}});
  step.ExpectLogged("set_offices");
}

WALK(ShowLog, kReadLog, Reach::kWholeVault) {
  step.shows_log = true;
  const Entry& record = step.record();
  if (!step.Call({.act = "publish", .most = 1})) return;
  step.Expect({{"ok", true}, {"lines/0/records", fmt::to_string(record.id)}});
  EXPECT_EQ(step.Shows(record.number), step.sees());
}

WALK_AS(ShowLogOfRecord, ShowLog, kReadLog, Reach::kAll) {
  step.shows_log = true;
  step.RefusedIf(!step.sees() && !step.caller.role.starts_with("auditor"), "NOT_FOUND");
  if (step.Call({step.record().id})) step.Expect({{"lines/0/act", "publish"}});
}

WALK(ListUnusualDays, kReadLog, Reach::kAll) {
  if (step.Call({})) step.Expect({{"counted", true}, {"more", 0}});
}

WALK(ExportLog, kReadLog, Reach::kWholeVault) {
  step.Once([&] { return step.vault.Publish({.restricted = true}).id; });
  if (!step.Call({step.Out("log.jsonl")})) return;
  step.Expect({{"ok", true}, {"lines", step.ExpectLogged("export_log").number}});
}

WALK(CheckLog, kReadLog, Reach::kNoVault) {
  const std::string file = step.vault.PathOf("log.jsonl");
  const Json& head = step.Once([&] { return step.vault.Do(ExportLog{file}).head.value(); });
  if (step.Call({file})) step.Expect({{"ok", true}, {"head", head}});
}

}  // namespace
}  // namespace symbolon::app::walk
