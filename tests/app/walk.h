// The walk through the table of operations. Each operation needs a case:
//
//   WALK(SuspendRecord, kSuspend, Reach::kOwner, kUsesUp) {
//     if (!step.Call({step.Change()})) return;
//     step.Expect({{"status", "suspended"}});
//   }
//
// The body runs for each role, from the office North and from South. If it uses step.record(), which is North's, it runs
// with an ordinary record and with a restricted one. Rights and reach are copied from the manual, never from the policy.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/app/shared_vault.h"

namespace symbolon::app::walk {

// Says who may call an operation. At a terminal, everybody but an auditor may call all.
struct Holders {
  enum Desk : uint8_t { kStaff, kLoggedIn, kWholeState, kSupervisor, kAuditor, kPerson, kNobody };
  Right of_connector;
  Desk desk;
  std::string_view of_token{};  // empty: no token can have it; "*": every token has it
  bool unnamed_tokens = false;
};
inline constexpr Holders kVerify{Right::kVerify, Holders::kStaff, "verify", true};
inline constexpr Holders kLookUp{Right::kLookUp, Holders::kStaff, "verify", true};
inline constexpr Holders kCheckVisas{Right::kCheckVisas, Holders::kStaff, "visas"};
inline constexpr Holders kUseService{Right::kUseService, Holders::kNobody, "*", true};
inline constexpr Holders kFind{Right::kFind, Holders::kStaff, "find", true};
inline constexpr Holders kPublish{Right::kPublish, Holders::kStaff, "publish", true};
inline constexpr Holders kPrint{Right::kPrint, Holders::kStaff, "print", true};
inline constexpr Holders kOffer{Right::kOffer, Holders::kStaff, "offer", true};
inline constexpr Holders kCorrect{Right::kCorrect, Holders::kStaff, "correct", true};
inline constexpr Holders kSuspend{Right::kSuspend, Holders::kStaff, "suspend", true};
inline constexpr Holders kReinstate{Right::kReinstate, Holders::kStaff, "reinstate", true};
inline constexpr Holders kRevoke{Right::kRevoke, Holders::kStaff, "revoke", true};
inline constexpr Holders kDeliverNotice{Right::kDeliverNotice, Holders::kNobody, "notice", true};
inline constexpr Holders kRead{Right::kRead, Holders::kStaff, "read"};
inline constexpr Holders kExport{Right::kExport, Holders::kStaff, "export"};
inline constexpr Holders kReissue{Right::kReissue, Holders::kStaff, "reissue"};
inline constexpr Holders kDeduplicate{Right::kDeduplicate, Holders::kStaff, "deduplicate"};
inline constexpr Holders kErase{Right::kErase, Holders::kStaff, "erase"};
inline constexpr Holders kRestrict{Right::kRestrict, Holders::kLoggedIn, "restrict"};
inline constexpr Holders kDecideDeaths{Right::kDecideDeaths, Holders::kStaff, "deaths"};
inline constexpr Holders kDecideCases{Right::kDecideCases, Holders::kStaff, "cases"};
inline constexpr Holders kApprove{Right::kApprove, Holders::kLoggedIn, "approve"};
inline constexpr Holders kManageOffice{Right::kManageOffice, Holders::kStaff};
inline constexpr Holders kManageLookUps{Right::kManageLookUps, Holders::kWholeState};
inline constexpr Holders kFollowRegister{Right::kFollowRegister, Holders::kNobody};
inline constexpr Holders kReadLog{Right::kReadLog, Holders::kAuditor};
inline constexpr Holders kOwnLogIn{Right::kOwnLogIn, Holders::kPerson};
inline constexpr Holders kSupervise{Right::kSupervise, Holders::kSupervisor};
inline constexpr Holders kAdminister{Right::kAdminister, Holders::kNobody};

// Says for which of those callers the request succeeds (docs/operating/national.md).
enum class Reach : uint8_t {
  kNoVault,     // for all, even without a log-in
  kAll,         // for every office
  kViewer,      // for every office, but a restricted record does not exist for others
  kOwner,       // as kViewer, and offices that are not above the record's get `other_office`
  kWholeVault,  // every single office gets `other_office`
};

enum Needs : uint8_t {
  kNothing,
  kUsesUp,    // after a success, the next caller gets a new record, and Once runs again
  kOwnVault,  // it needs a new vault, or would spoil the common one
};

struct Rule {
  Holders holders;
  Reach reach;
  Needs needs = kNothing;
};

struct Caller {
  std::string role;
  std::string code;  // of its office; empty: the whole state
  Principal principal;
  std::string refusal{};  // the reason why it lacks the right; empty: it has the right
};

// What the callers of a case work on.
struct Subject {
  bool restricted = false;
  std::optional<Entry> record{};
  std::optional<Json> prepared{};
};

// One caller's turn in a case.
class Step {
 public:
  Step(SharedVault& shared, const Rule& rule, const Caller& who, Subject& subject);

  SharedVault& vault;
  const Caller& caller;

  // Returns the case's record. The first call publishes it as `entry`.
  const Entry& record(Entry entry);
  const Entry& record() { return subject_.record ? *subject_.record : record({}); }
  RecordSelector Selector() { return {.attestation = {record().attestation}}; }
  // Names the record for a change. A person at a terminal gets the preview and the question.
  ChangeRequest Change();
  // Runs `prepare` once for each record, and returns what it has returned.
  const Json& Once(const std::function<Json()>& prepare);

  bool has_right() const { return caller.refusal.empty(); }
  bool yes() const { return caller.principal.channel() != Channel::kTerminal; }
  bool sees() { return Sees(record()); }
  bool owns() { return sees() && caller.code != kSouth; }

  // Expects that a token cannot hand out another office's record.
  void HandsOut() {
    if (has_right() && sees())
      RefusedIf(caller.principal.channel() == Channel::kService && !owns(), "other_office");
  }

  // Returns a path for the operation to write. What is written there counts as shown.
  std::string Out(const std::string& name) const { return vault.PathOf("out/" + name); }
  // Adds what a callback of the request has shown.
  void Hear(const std::string& text) { shown_ += text + "\n"; }
  // The markers in this text reveal nothing if they come back, as when the caller has typed them.
  std::string Typed(std::string text);
  // Expects this refusal of a caller that has the right, whatever the reach. An error without a reason goes by its code.
  void RefusedIf(bool is_refused, const std::string& reason);

  // Expects that the reply has these fields. A name may be a path, such as "records/0/number". Null also means absent.
  void Expect(const Json& fields) const;
  bool Shows(const std::string& text) const { return shown_.contains(text); }
  // Expects that the call has logged this act in the caller's name, and returns the line.
  office::LogLine ExpectLogged(const std::string& act) const;
  void ExpectLogged(const std::string& act, const Entry& entry) const;
  const std::vector<office::LogLine>& lines() const { return lines_; }

  Application* application = nullptr;  // if set, it gets the call instead of those of the vault
  bool shows_log = false;     // the register numbers beside the lines of the log need no line of their own
  bool is_first = false;      // the call has not succeeded for any earlier caller
  bool keeps_record = false;  // despite kUsesUp, because the call has left it as it was
  bool was_called = false, has_succeeded = false;

 protected:
  Application& Front() const;
  CallOptions Begin();
  // Checks the outcome, and all that was shown. Returns whether the call has rightly succeeded.
  bool Finish(const absl::Status& status, Json reply);

 private:
  bool Sees(const Entry& entry) const;
  std::string ExpectedRefusal();
  bool IsLogged(const Entry& entry, const std::set<std::string>& acts) const;
  void CheckShownRecords() const;

  const Rule& rule_;
  Subject& subject_;
  std::string shown_, typed_, refusal_;
  Json reply_;
  uint64_t lines_before_ = 0;
  std::vector<office::LogLine> lines_;
};

template <typename Operation>
struct StepOf : Step {
  explicit StepOf(const Step& step) : Step(step) {}

  // Makes the call, and checks that it is refused exactly if it should be, that it shows no record which is hidden from the
  // caller, and that the log names each record which it shows. Returns null after a refusal.
  const Operation::Reply* Call(const Operation& request) {
    result = Front().Call(caller.principal, request, Begin());
    return Finish(result.status(), result.ok() ? ReplyJson(*result) : Json()) ? &*result : nullptr;
  }
  absl::StatusOr<typename Operation::Reply> result;
};

// Runs a case for all callers. `run` returns the step as the case has left it.
void WalkCallers(const Rule& rule, Step (*run)(const Step&));

// Defines a further case of an operation, under another name.
#define WALK_AS(Name, Operation, ...)                  \
  void Walk##Name(StepOf<Operation>& step);            \
  TEST(Walk, Name) {                                   \
    WalkCallers({__VA_ARGS__}, [](const Step& begun) { \
      StepOf<Operation> step(begun);                   \
      Walk##Name(step);                                \
      return static_cast<const Step&>(step);           \
    });                                                \
  }                                                    \
  void Walk##Name(StepOf<Operation>& step)
#define WALK(Operation, ...) WALK_AS(Operation, Operation, __VA_ARGS__)

}  // namespace symbolon::app::walk
