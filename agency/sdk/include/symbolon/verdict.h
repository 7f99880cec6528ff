#pragma once
// The result of verifying a "paper": a certificate, credential, seal or passport. docs/specification/verdicts.md
// lists the answers and reasons.

#include <chrono>
#include <map>
#include <optional>
#include <string>

namespace symbolon {
inline namespace abi0 {

enum class Answer {
  kNotChecked,     // No check was possible. See `reason` and `error`.
  kUnreadable,     // The input is damaged, or is not in a format of this network.
  kNotVerified,    // forged, changed, revoked, suspended, or of another network
  kStatusUnknown,  // genuine, but not known to be valid now
  kVerified,
};

struct Verdict {
  Answer answer = Answer::kNotChecked;
  // A stable code such as "accepted" or "revoked". Empty after an error.
  std::string reason;
  // Why no check was possible, as a gRPC status name such as "UNAVAILABLE" or "NOT_FOUND". It is empty if there was
  // no error.
  std::string error;
  // The reason or the error in English. It may change between versions, and may quote the paper.
  std::string sentence;
  // Where the check has failed, or what to do about it. Often empty.
  std::string detail;
  // True if no node of the network was asked, or no node answered.
  bool offline = false;

  // The fields below are empty unless the paper is genuine. A revoked paper has them too: decide by `answer`.
  std::string record_type;
  std::string issuer;
  // The disclosed attributes that have a value, in UTF-8. Bytes are hexadecimal.
  std::map<std::string, std::string> attributes;
  // How long ago the status was signed. Unset if the status is unknown.
  std::optional<std::chrono::seconds> status_age;

  // All details, as `symbolon --json verify` prints them.
  std::string json;
};

}  // namespace abi0
}  // namespace symbolon
