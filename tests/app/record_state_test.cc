// The one state of a record: its status, its open cases and requests, and what other offices learn of them.

#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

// The tests share a vault, so each looks only at its own records, and ends its requests.
class OneState : public Life {
 protected:
  using Texts = std::vector<std::string>;

  void TearDown() override {
    const ListRequests::Reply left = As("chief", ListRequests()).value();
    for (const RequestView& one : left.requests) EXPECT_TRUE(As("chief", RejectRequest{one.request}).ok());
    for (const char* const act : {"revoke", "publish"}) vault_->Do(SetApprovalRule{.act = act, .off = true});
  }

  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> As(const std::string& clerk, const Operation& request) {
    return vault_->server().Call(Principal::Person(vault_->Member(clerk), Channel::kDesk), request);
  }
  AttestationNumber NumberOf(const Paper& paper) { return Show(paper).attestation_number.value(); }
  // Returns the status, and then the kind of each case and the status of each request.
  Texts State(const std::string& clerk, const Paper& paper) {
    const RecordSelector it{.attestation = {NumberOf(paper)}};
    const RecordState state = As(clerk, ShowRecord{it}).value().state;
    EXPECT_EQ(As(clerk, FindRecords{it}).value().records.at(0).state.status, state.status);
    Texts all = {state.status};
    for (const OpenCase& one : state.open.value().cases) all.push_back(one.kind);
    for (const OpenRequest& one : state.open.value().requests) all.push_back(one.status);
    return all;
  }
  Texts Queue(const std::string& clerk, const std::string& kind) {
    const ListQueue::Reply queue = As(clerk, ListQueue{kind}).value();
    Texts all;
    for (const TaskRow& row : queue.rows) {
      if (row.status != "returned" && row.status != "lapsed") all.push_back(row.status);
    }
    return all;
  }
  // A clerk answers the case of two duplicates while revocations need an approval. Returns the case and the request.
  std::pair<uint64_t, uint64_t> AskToKeepTheFirst() {
    Add(birth_);
    Add(copy_);
    vault_->Do(SetApprovalRule{"revoke", 0});
    const uint64_t id = OnlyCase("duplicate").id;
    EXPECT_EQ(ReasonOf(As("asker", DecideCase{id, "one-person", NumberOf(birth_)}).status()),
              "approval_needed");
    return {id, Do(ShowCase{id}).requests.at(0).request};
  }

  const Paper copy_ = birth_.Again();
};

TEST_F(OneState, ACaseItsRecordsAndItsRequestKnowEachOther) {
  const auto [id, request] = AskToKeepTheFirst();
  EXPECT_EQ(State("clerk-N", birth_), (Texts{"valid", "case"}));
  EXPECT_EQ(State("clerk-N", copy_), (Texts{"valid", "case", "to_approve"}));
  EXPECT_EQ(State("clerk-S", copy_), (Texts{"valid", "other_office"}));
  EXPECT_EQ(Queue("clerk-N", "case"), Texts{"asked"});

  EXPECT_EQ(ReasonOf(As("clerk-N", DecideCase{id, "two-people"}).status()), "request_waits");
  for (const char* const clerk : {"asker", "clerk-N"}) {
    EXPECT_EQ(ReasonOf(As(clerk, DecideCase{id, "one-person", NumberOf(copy_)}).status()), "request_waits");
    EXPECT_EQ(ReasonOf(As(clerk, RevokeDuplicates{The(birth_), NumberOf(copy_)}).status()), "request_waits");
  }

  ASSERT_TRUE(As("clerk-N", ApproveRequest{request, true}).ok());
  EXPECT_EQ(Queue("asker", "approval"), Texts{"approved"});
  EXPECT_EQ(Queue("clerk-N", "approval"), Texts{"to_finish"});
  EXPECT_EQ(Queue("clerk-N", "case"), Texts{"to_finish"});
  ASSERT_EQ(As("asker", FinishRequest{request}).status(), absl::OkStatus());
  EXPECT_EQ(State("clerk-N", birth_), Texts{"valid"});
  EXPECT_EQ(State("clerk-N", copy_), Texts{"revoked"});
}

TEST_F(OneState, RequestsCannotRevokeBothDuplicates) {
  Add(birth_);
  Add(copy_);
  vault_->Do(SetApprovalRule{"revoke", 0});
  const auto ask = [&](const Paper& paper) {
    const Principal clerk = Principal::Person(vault_->Member("asker"), Channel::kDesk);
    CallOptions options;
    options.why.ground = "duplicate";
    return ReasonOf(vault_->server().Call(clerk, RevokeRecords{The(paper)}, options).status());
  };
  EXPECT_EQ(ask(birth_), "approval_needed");
  EXPECT_EQ(ask(copy_), "request_waits");
  EXPECT_EQ(ReasonOf(As("clerk-N", RevokeDuplicates{The(copy_), NumberOf(birth_)}).status()),
            "request_waits");
}

TEST_F(OneState, AnotherOfficeLearnsThatARequestWaits) {
  Add(birth_);
  vault_->Do(SetApprovalRule{"revoke", 0});
  EXPECT_EQ(ReasonOf(As("asker", RevokeRecords{The(birth_)}).status()), "approval_needed");
  EXPECT_EQ(State("clerk-S", birth_), (Texts{"valid", "other_office"}));
}

TEST_F(OneState, ARequestLapsesWhenAJobClosesItsCase) {
  const auto [id, request] = AskToKeepTheFirst();
  Do(DecideCase{id, "two-people"});
  EXPECT_EQ(Queue("clerk-N", "approval"), Texts{});
  const LapsedView lapsed = As("asker", ListTasks())->lapsed.at(0);
  EXPECT_EQ(lapsed.request, request);
  EXPECT_EQ(lapsed.why, "case_closed");
}

TEST_F(OneState, ARequestLapsesWhenItsSurvivorIsReplaced) {
  const uint64_t request = AskToKeepTheFirst().second;
  Do(ReissueRecord{The(birth_)});
  EXPECT_EQ(ReasonOf(As("clerk-N", ApproveRequest{request, true}).status()), "record_changed");
  EXPECT_EQ(Queue("clerk-N", "approval"), Texts{});
  EXPECT_EQ(Queue("clerk-N", "case"), Texts{"duplicate"});
}

TEST_F(OneState, AnApprovalLapsesWhenItsRecordChangesBeforeItIsUsed) {
  const AttestationNumber kept = NumberOf(Add(birth_));
  Add(copy_);
  vault_->Do(SetApprovalRule{"revoke", 0});
  EXPECT_EQ(ReasonOf(As("asker", RevokeDuplicates{The(copy_), kept}).status()), "approval_needed");
  const uint64_t request = Show(copy_).requests.at(0).request;
  ASSERT_TRUE(As("clerk-N", ApproveRequest{request, true}).ok());
  Do(SuspendRecord{The(copy_)}, "fraud");  // The survivor would now inherit this.
  EXPECT_EQ(ReasonOf(As("asker", FinishRequest{request}).status()), "record_changed");
  EXPECT_EQ(State("asker", copy_), Texts{"suspended"});
}

TEST_F(OneState, AHeldRowShowsTheRequestToPublishIt) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  EXPECT_FALSE(Do(Form(copy_)).ok);
  const uint64_t id = OnlyCase("repeats_ended").id;
  vault_->Do(SetApprovalRule{"publish", 0});
  EXPECT_EQ(ReasonOf(As("asker", DecideCase{id, "publish"}).status()), "approval_needed");
  EXPECT_EQ(As("clerk-N", ShowCase{id})->requests.at(0).status, "to_approve");
  EXPECT_EQ(ReasonOf(As("clerk-N", DecideCase{id, "keep-refused"}).status()), "request_waits");
}

TEST_F(OneState, AnUndecidedDeathFollowsItsRecordAndIsCountedAtThePrint) {
  Add(birth_);
  const Paper death = Add(birth_.Death());
  EXPECT_EQ(State("clerk-N", birth_), (Texts{"valid", "notice"}));
  Do(ReissueRecord{The(birth_)});
  EXPECT_EQ(State("clerk-N", birth_), (Texts{"valid", "notice"}));
  EXPECT_EQ(State("clerk-S", birth_), (Texts{"valid", "other_office"}));
  EXPECT_EQ(Queue("clerk-N", "print").at(0), "to_review");
  EXPECT_EQ(Do(PrintCertificates{.words = {birth_.number()}, .out = vault_->PathOf("state.pdf")}).to_review,
            std::vector<uint64_t>{1});
  Texts warnings;
  CallOptions options;
  options.warn = [&](const std::string& text) { warnings.push_back(text); };
  const Principal clerk = Principal::Person(vault_->Member("clerk-N"), Channel::kDesk);
  const ReportWithCertificates again{
      {NumberOf(birth_)}, "en", "", /*without_pdf=*/true, /*refuses_revoked=*/true};
  ASSERT_EQ(vault_->server().Call(clerk, again, options).status(), absl::OkStatus());
  EXPECT_THAT(warnings, testing::Contains(testing::HasSubstr("open case")));

  Confirm(NoticeOf(death), birth_);
  EXPECT_EQ(State("clerk-N", birth_), Texts{"suspended"});
  EXPECT_TRUE(Show(birth_).printable);
}

TEST_F(OneState, ARestrictedRecordLeavesNoTraceInAnotherRecordsState) {
  Add(birth_);
  for (const Paper& paper : {copy_, birth_.Death()}) {
    AddRecord hidden = Form(paper);
    hidden.restricted = true;
    Do(hidden);
  }
  EXPECT_EQ(State("clerk-N", birth_), (Texts{"valid", "notice", "case"}));
  for (const char* const clerk : {"clerk-S", "chief"}) EXPECT_EQ(State(clerk, birth_), Texts{"valid"});
}

TEST_F(OneState, OnlyItsOfficeAndThoseAboveReadWhyARecordIsSuspended) {
  Do(SuspendRecord{The(Add(birth_))}, "fraud");
  const ShowRecord show{{.attestation = {NumberOf(birth_)}}, /*history=*/true};
  for (const char* const clerk : {"clerk-N", "chief"})
    EXPECT_EQ(As(clerk, show)->causes.value(), Texts{"fraud"});
  EXPECT_EQ(As("clerk-S", show)->causes.value(), Texts{"withheld"});
  EXPECT_FALSE(As("clerk-S", show)->printable);

  // South registers the same child, and so meets North's record in a refusal, a case, a request and a history.
  Json seen = {Encode(*As("clerk-S", show)), Encode(*As("clerk-S", Form(copy_))),
               Encode(*As("clerk-S", ListCases()))};
  vault_->Do(SetApprovalRule{"publish", 0});
  AddRecord decided = Form(copy_);
  decided.decide = "valid";
  EXPECT_EQ(ReasonOf(As("clerk-S", decided).status()), "approval_needed");
  const uint64_t request = As("clerk-S", ListRequests())->requests.at(0).request;
  seen.push_back(Encode(*As("clerk-S", ShowRequest{request})));
  EXPECT_THAT(Encode(*As("chief", ShowRequest{request})).dump(), testing::HasSubstr("fraud"));
  ASSERT_TRUE(As("chief", ApproveRequest{request, true}).ok());
  seen.push_back(Encode(*As("clerk-S", FinishRequest{request})));
  seen.push_back(Encode(*As("clerk-S", ShowRecord{{.words = {copy_.number()}}, /*history=*/true})));
  for (const Json& one : seen) {
    EXPECT_THAT(one.dump(), testing::HasSubstr("attestation"));
    EXPECT_THAT(one.dump(), testing::Not(testing::HasSubstr("fraud")));
  }
}

TEST(LedgerStatus, MakesARecordValidOnlyIfBothAgreeOrItsReinstatementIsUnsent) {
  const auto joined = [](const char* in_vault, bool unsent, const char* on_ledger) {
    RecordState state{in_vault, unsent};
    state.AddLedgerStatus(on_ledger);
    return state.status;
  };
  EXPECT_EQ(joined("valid", false, "suspended"), "suspended");
  EXPECT_EQ(joined("valid", false, ""), "unknown");
  EXPECT_EQ(joined("valid", true, "suspended"), "valid");
  EXPECT_EQ(joined("suspended", false, "valid"), "suspended");
  EXPECT_EQ(joined("suspended", true, "revoked"), "revoked");
  EXPECT_EQ(joined("revoked", true, "valid"), "revoked");
}

}  // namespace
}  // namespace symbolon::app::walk
