#include "serve/internal/grpc_methods.h"

#include <fmt/format.h>
#include <google/protobuf/any.pb.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/duration.pb.h>
#include <google/protobuf/text_format.h>
#include <google/protobuf/wrappers.pb.h>

#include <chrono>
#include <memory>
#include <string>

#include "api/internal/schema.h"
#include "base/json_reader.h"
#include "base/status_macros.h"
#include "serve/internal/descriptors.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

using Next = GrpcCall::Next;

// So that tools can decode what RpcStatusOf encodes. The names and numbers are those of googleapis.
constexpr char kStatusProto[] = R"(
  name: "google/rpc/status.proto" package: "google.rpc" syntax: "proto3" dependency: "google/protobuf/any.proto"
  message_type { name: "Status"
    field { name: "code" number: 1 type: TYPE_INT32 }
    field { name: "message" number: 2 type: TYPE_STRING }
    field { name: "details" number: 3 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".google.protobuf.Any" } })";

constexpr char kErrorDetailsProto[] = R"(
  name: "google/rpc/error_details.proto" package: "google.rpc" syntax: "proto3"
  dependency: "google/protobuf/duration.proto"
  message_type { name: "ErrorInfo"
    field { name: "reason" number: 1 type: TYPE_STRING }
    field { name: "domain" number: 2 type: TYPE_STRING } }
  message_type { name: "RetryInfo"
    field { name: "retry_delay" number: 1 type: TYPE_MESSAGE type_name: ".google.protobuf.Duration" } }
  message_type { name: "BadRequest"
    field { name: "field_violations" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "FieldViolation" }
    nested_type { name: "FieldViolation"
      field { name: "field" number: 1 type: TYPE_STRING }
      field { name: "description" number: 2 type: TYPE_STRING }
      field { name: "reason" number: 3 type: TYPE_STRING } } })";

const api::internal::Schema& ServiceSchema() {
  static const api::internal::Schema schema = [] {
    google::protobuf::DescriptorPool pool;
    for (const auto* imported :
         {google::protobuf::Any::descriptor(), google::protobuf::Duration::descriptor()}) {
      google::protobuf::FileDescriptorProto file;
      imported->file()->CopyTo(&file);
      pool.BuildFile(file);
    }
    const auto build = [&pool](const char* text) {
      google::protobuf::FileDescriptorProto file;
      google::protobuf::TextFormat::ParseFromString(text, &file);
      return pool.BuildFile(file);
    };
    return api::internal::Schema(
        {CommentedProto().service(0), CommentedProto().service(1), &api::internal::HealthService()},
        {build(kStatusProto), build(kErrorDetailsProto)});
  }();
  return schema;
}

absl::Status WhyNoRequest(Next next, std::chrono::seconds waited) {
  if (next == Next::kNothingYet)
    return absl::DeadlineExceededError(fmt::format("no whole request came within {} s", waited.count()));
  if (next == Next::kEnd) return absl::InvalidArgumentError("the call has no request");
  return absl::InvalidArgumentError(fmt::format(
      "the request is no message of this method, or has more than {} values", kMaxValuesOfRequest));
}

absl::Status ReadOne(GrpcCall& call, google::protobuf::Message& request) {
  const Next next = call.Read(request, kMessageTimeout);
  return next == Next::kRequest ? absl::OkStatus() : WhyNoRequest(next, kMessageTimeout);
}

absl::StatusOr<std::string> AnswerUnary(GrpcCall& call, const Caller& caller, Methods& methods) {
  const Method* const method = methods.Find(call.path());
  const std::unique_ptr<Message> request(method ? method->request->New() : nullptr);
  absl::Status read =
      method ? ReadOne(call, *request) : absl::UnimplementedError("the service has no such method");
  if (method == nullptr || !read.ok()) {
    methods.CountRefusal(read.code());
    return read;
  }
  const std::unique_ptr<Message> reply(method->reply->New());
  RETURN_IF_ERROR(methods.Answer(*method, caller, *request, call.Header("idempotency-key"), *reply));
  return reply->SerializeAsString();
}

// On the wire, its messages are a StringValue and an Int32Value.
absl::StatusOr<std::string> AnswerHealth(GrpcCall& call, const Methods& methods) {
  google::protobuf::StringValue service;
  RETURN_IF_ERROR(ReadOne(call, service));
  if (!service.value().empty() && CommentedProto().pool()->FindServiceByName(service.value()) == nullptr)
    return absl::NotFoundError("there is no such service");
  google::protobuf::Int32Value status;
  status.set_value(methods.IsServing() ? 1 : 2);
  return status.SerializeAsString();
}

// Removing its token, or stopping the service, also ends a stream that is idle.
absl::StatusOr<Next> AwaitRequest(GrpcCall& call, const Caller& caller, Message& request) {
  Next next = Next::kNothingYet;
  for (std::chrono::seconds idle{0}; next == Next::kNothingYet && idle < kStreamIdle;
       idle += kNamedTokensReadEvery) {
    next = call.Read(request, kNamedTokensReadEvery);
    RETURN_IF_ERROR(caller.check_still_admitted());
  }
  return next;
}

// Waits for one paper, and takes along those that are there already. So a single one is not delayed, and many share a question to
// the node.
absl::Status AnswerStream(GrpcCall& call, const Caller& caller, Methods& methods) {
  RETURN_IF_ERROR(methods.AdmitStream(caller));
  pb::VerifyManyRequest papers;
  pb::VerifyManyReply verdicts;
  while (true) {
    papers.Clear();
    verdicts.Clear();
    Next next = Next::kRequest;
    for (size_t bytes = 0;
         next == Next::kRequest && papers.papers_size() < kMaxItems && bytes < kMaxRequestBytes;) {
      const bool is_first = papers.papers().empty();
      pb::VerifyRequest& paper = *papers.add_papers();
      ASSIGN_OR_RETURN(
          next, is_first ? AwaitRequest(call, caller, paper) : call.Read(paper, std::chrono::seconds(0)));
      bytes += paper.ByteSizeLong();
      if (next != Next::kRequest) papers.mutable_papers()->RemoveLast();
    }
    RETURN_IF_ERROR(methods.VerifyStreamed(caller, papers, verdicts));
    for (int i = 0; i < verdicts.verdicts_size(); ++i)
      RETURN_IF_ERROR(call.Write(verdicts.verdicts(i).SerializeAsString(), i + 1 < verdicts.verdicts_size()));
    if (next == Next::kEnd) return absl::OkStatus();
    if (next == Next::kMalformed || papers.papers().empty()) return WhyNoRequest(next, kStreamIdle);
  }
}

absl::Status AnswerReflection(GrpcCall& call, const Caller& caller) {
  for (reflection::Request request;;) {
    ASSIGN_OR_RETURN(const Next next, AwaitRequest(call, caller, request));
    if (next != Next::kRequest)
      return next == Next::kEnd ? absl::OkStatus() : WhyNoRequest(next, kStreamIdle);
    RETURN_IF_ERROR(call.Write(ServiceSchema().ReplyTo(request).SerializeAsString()));
  }
}

}  // namespace

void AnswerCall(GrpcCall& call, const Caller& caller, Methods& methods) {
  const std::string& path = call.path();
  if (path == "/symbolon.service.v1.Verifier/VerifyStream")
    return call.Finish(AnswerStream(call, caller, methods));
  if (path == "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo" ||
      path == "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo")
    return call.Finish(AnswerReflection(call, caller));
  const absl::StatusOr<std::string> reply = path == "/grpc.health.v1.Health/Check"
                                                ? AnswerHealth(call, methods)
                                                : AnswerUnary(call, caller, methods);
  reply.ok() ? call.FinishWith(*reply) : call.Finish(reply.status());
}

}  // namespace symbolon::serve::internal
