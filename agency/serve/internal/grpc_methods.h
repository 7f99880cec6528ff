#pragma once
// Dispatches gRPC calls to the service's methods, the streaming verification, reflection and health checks.

#include "serve/internal/grpc_call.h"
#include "serve/internal/methods.h"

namespace symbolon::serve::internal {

// Answers and finishes a call whose caller was authenticated.
void AnswerCall(GrpcCall& call, const Caller& caller, Methods& methods);

}  // namespace symbolon::serve::internal
