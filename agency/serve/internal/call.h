#pragma once
// One request to the service, from its authentication to its reply.

#include <absl/functional/function_ref.h>
#include <google/protobuf/message.h>

#include <functional>
#include <string>
#include <vector>

#include "app/registering/stored_replies.h"
#include "serve/internal/callers.h"

namespace symbolon::serve::internal {

using google::protobuf::Message;

// Not thread-safe.
class Call {
 public:
  // `replies` is null if none can be stored. A request with an idempotency key then gets a warning.
  Call(app::Application& application, const Caller& caller, app::StoredReplies* replies);
  Call(const Call&) = delete;
  Call& operator=(const Call&) = delete;

  // Calls an operation in the caller's name.
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Run(const Operation& request) {
    return application_.Call(principal(), request, options_);
  }
  absl::Status Authorize(app::Right right) { return application_.Authorize(principal(), right); }
  // Tells whether the caller has stopped waiting for the reply.
  bool CallerHasGone() const { return has_gone_(); }
  // Later operations act for the office with this code, unless it is empty.
  absl::Status ActFor(const std::string& office_code);
  // Sets the ground (a category such as fraud) and the free-text reason that later operations write to the audit log.
  void Explain(office::Why why) { options_.why = std::move(why); }

  // Calls `work`, which fills `reply`. If `method` has already answered a request with the same idempotency key, the
  // stored reply is used instead. Fails with FailedPrecondition if the key was used for a different request, and with
  // Aborted if the first request is still running. Idempotency keys are separate for each named API token, unless
  // `shares_keys` is true.
  absl::Status Once(std::string_view method, const Message& request, Message& reply,
                    absl::FunctionRef<absl::Status()> work, bool shares_keys = false);
  // Moves the warnings so far into the reply's field `call_warnings`, if it has one.
  void MoveWarningsTo(Message& reply);

 private:
  app::Principal principal() const;

  app::Application& application_;
  const app::ServiceToken& token_;
  const std::function<bool()>& has_gone_;
  app::StoredReplies* const replies_;
  office::Actor actor_;
  app::CallOptions options_;
  std::vector<std::string> warnings_;
};

}  // namespace symbolon::serve::internal
