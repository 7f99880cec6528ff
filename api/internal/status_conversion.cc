#include "api/internal/status_conversion.h"

#include <array>
#include <atomic>

#include "api/refusal.h"
#include "api/server.h"

namespace symbolon::api {
namespace {

constexpr std::array kCodeNames = {
    "ok",        "cancelled",      "unknown",           "invalid_argument",   "deadline_exceeded",
    "not_found", "already_exists", "permission_denied", "resource_exhausted", "failed_precondition",
    "aborted",   "out_of_range",   "unimplemented",     "internal",           "unavailable",
    "data_loss", "unauthenticated"};

std::array<std::atomic<uint64_t>, kCodeNames.size()> refused;

}  // namespace

std::vector<Refusals> RefusedCalls() {
  std::vector<Refusals> out;
  for (size_t code = 1; code < kCodeNames.size(); ++code) out.push_back({kCodeNames[code], refused[code]});
  return out;
}

}  // namespace symbolon::api

namespace symbolon::api::internal {

std::string BoundedMessage(std::string_view message) {
  std::string bounded(message.substr(0, kMaxMessageLength));
  for (char& c : bounded) {
    if (c < ' ' || c > '~') c = '?';
  }
  if (message.size() > kMaxMessageLength) bounded.replace(kMaxMessageLength - 3, 3, "...");
  return bounded;
}

grpc::Status ToGrpc(const absl::Status& status) {
  if (status.ok()) return grpc::Status::OK;
  const std::string_view message(status.message().data(), status.message().size());
  const auto code = static_cast<size_t>(status.code());
  if (code < refused.size()) refused[code].fetch_add(1, std::memory_order_relaxed);
  return {static_cast<grpc::StatusCode>(status.code()), BoundedMessage(message)};
}

absl::Status FromGrpc(const grpc::Status& status) {
  return FromCode(static_cast<uint32_t>(status.error_code()), status.error_message());
}

absl::Status FromCode(uint32_t code, std::string_view message) {
  if (code == 0) return absl::OkStatus();
  const bool known = code <= static_cast<uint32_t>(absl::StatusCode::kUnauthenticated);
  return WithRefusalReason(
      {known ? static_cast<absl::StatusCode>(code) : absl::StatusCode::kUnknown, BoundedMessage(message)});
}

}  // namespace symbolon::api::internal
