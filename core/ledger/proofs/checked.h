#pragma once
// Facts that were verified, or why they are not.

#include <optional>
#include <string>
#include <utility>

#include "base/status_macros.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

struct Refusal {
  Verdict reason;
  std::string part;  // what it is about, e.g. "path from the entry to the ledger root"; no personal data
};

template <typename T>
class Checked {
 public:
  Checked(T facts) : facts_(std::move(facts)) {}              // NOLINT(google-explicit-constructor)
  Checked(Refusal refusal) : refusal_(std::move(refusal)) {}  // NOLINT(google-explicit-constructor)

  bool ok() const { return facts_.has_value(); }
  // Only when ok().
  const T& operator*() const { return *facts_; }
  const T* operator->() const { return &*facts_; }
  T& operator*() { return *facts_; }
  // Only when not ok().
  const Refusal& refusal() const { return *refusal_; }
  Verdict reason() const { return refusal_->reason; }
  // One line for a person: the sentence and the part.
  std::string message() const {
    return std::string(VerdictSentence(refusal_->reason)) + " (" + refusal_->part + ")";
  }

 private:
  std::optional<T> facts_;
  std::optional<Refusal> refusal_;
};

}  // namespace symbolon::ledger

// TAKE_OR_REFUSE(auto x, F()): assigns the facts, or returns the refusal.
#define TAKE_OR_REFUSE(lhs, expr) TAKE_OR_REFUSE_IMPL(SYMBOLON_CONCAT(checked_, __LINE__), lhs, expr)
#define TAKE_OR_REFUSE_IMPL(tmp, lhs, expr) \
  auto tmp = (expr);                        \
  if (!tmp.ok()) return tmp.refusal();      \
  lhs = *std::move(tmp)
