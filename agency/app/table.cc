#include "app/table.h"

#include <algorithm>

#include "app/all_operations.h"

namespace symbolon::app {

template <typename Operation>
absl::StatusOr<typename Operation::Reply> Application::Call(const Principal& caller, const Operation& request,
                                                            const CallOptions& options) {
  std::optional<absl::StatusOr<typename Operation::Reply>> reply;
  const auto run = [&](Context& context) { return reply.emplace(request.Run(context)).status(); };
  RETURN_IF_ERROR(Dispatch(caller, Operation::kPolicy, options, run));
  return *std::move(reply);
}

#define SYMBOLON_OPERATION(Name)                                                                  \
  template absl::StatusOr<app::Name::Reply> Application::Call(const Principal&, const app::Name&, \
                                                              const CallOptions&);
#include "app/table.inc"
#undef SYMBOLON_OPERATION

namespace {

template <typename Operation>
absl::StatusOr<DecodedCall> DecodeCall(const Json& json, const ResolveFile& resolve) {
  Operation request{};
  RETURN_IF_ERROR(Decode(json, resolve, request));
  return [request = std::move(request)](Application& application, const Principal& caller,
                                        const CallOptions& options) -> absl::StatusOr<ExitCode> {
    ASSIGN_OR_RETURN(const auto reply, application.Call(caller, request, options));
    if constexpr (!std::is_base_of_v<Streamed, typename Operation::Reply>) options.emit(ReplyJson(reply));
    return ExitCodeOfReply(reply);
  };
}

template <typename Operation>
constexpr JsonOperation JsonOperationOf() {
  if constexpr (HasFields<Operation>) return {Operation::kPolicy, DecodeCall<Operation>};
  return {Operation::kPolicy, nullptr};
}

constexpr JsonOperation kJsonOperations[] = {
#define SYMBOLON_OPERATION(Name) JsonOperationOf<app::Name>(),
#include "app/table.inc"
#undef SYMBOLON_OPERATION
};

}  // namespace

const JsonOperation* FindJsonOperation(std::string_view name) {
  const auto* const found =
      std::ranges::find(kJsonOperations, name, [](const auto& one) { return one.policy.name; });
  return found == std::end(kJsonOperations) || found->decode == nullptr ? nullptr : found;
}

}  // namespace symbolon::app
