// Thousands of broken messages to every method of a running server, over TLS, as a member's faulty or
// malicious program would send them. The server must answer each, keep serving, and forget them all.

#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>
#include <gtest/gtest.h>

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>

#include "api/authorizer.h"
#include "api/internal/bounded.h"
#include "api/internal/consensus_conversion.h"
#include "proto/ledger.pb.h"
#include "proto/lookup.pb.h"
#include "proto/publishing.grpc.pb.h"
#include "proto/status.pb.h"
#include "proto/verification.pb.h"
#include "tests/api/hostile_bytes.h"
#include "tests/api/raw_call.h"
#include "tests/api/test_network.h"
#include "tests/support/sizes.h"

namespace symbolon::api {
namespace {

const int kCasesPerMethod = QuickOrFull(500, 2000);
constexpr int kWindow = 64;

// How many calls run, and how they ended.
class Calls {
 public:
  void Begin() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return running_ < kWindow; });
    ++running_;
  }
  void End(const grpc::Status& status) {
    const std::lock_guard lock(mutex_);
    --running_;
    ++ended_[status.error_code()];
    changed_.notify_all();
  }
  std::map<grpc::StatusCode, int> WaitForAll() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return running_ == 0; });
    return ended_;
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  int running_ = 0;
  std::map<grpc::StatusCode, int> ended_;
};

// How many answers are enough: a stream of health never ends by itself.
int EnoughOf(const std::string& method) {
  return method == "/grpc.health.v1.Health/Watch" ? 1 : 3;
}

// Sends one message, reads a few answers or the end.
class HostileCall final : public grpc::ClientBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer> {
 public:
  HostileCall(grpc::GenericStub* stub, const std::string& method, const std::string& bytes, Calls* calls)
      : calls_(calls), enough_(EnoughOf(method)) {
    context_.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(60));
    stub->PrepareBidiStreamingCall(&context_, method, grpc::StubOptions(), this);
    const grpc::Slice slice(bytes);
    request_ = grpc::ByteBuffer(&slice, 1);
    StartWriteLast(&request_, grpc::WriteOptions());
    StartRead(&reply_);
    StartCall();
  }
  void OnReadDone(bool ok) override {
    if (!ok) return;
    if (++replies_ == enough_) context_.TryCancel();
    StartRead(&reply_);
  }
  void OnDone(const grpc::Status& status) override {
    Calls* const calls = calls_;
    const grpc::Status result = replies_ >= enough_ ? grpc::Status::OK : status;
    delete this;  // The test must be the last owner of the channel: see GrpcPeer::Release.
    calls->End(result);
  }

 private:
  Calls* const calls_;
  const int enough_;
  grpc::ClientContext context_;
  grpc::ByteBuffer request_;
  grpc::ByteBuffer reply_;
  int replies_ = 0;
};

std::vector<std::string> ConsensusSeeds() {
  using namespace consensus;
  const auto data = std::make_shared<const EntryData>(EntryData{"header", "body"});
  AppendRequest append;
  append.prev = {Index(5), Term(2)};
  append.entries = {{Index(6), Term(2), EntryKind::kNormal, data},
                    {Index(7), Term(3), EntryKind::kNoOp, data}};
  const std::vector<MessageBody> bodies = {PreVoteRequest{}, VoteReply{true}, append,
                                           AppendReply{},    Heartbeat{},     ReadReply{1, true, Index(4)}};
  std::vector<std::string> seeds;
  for (const MessageBody& body : bodies) {
    seeds.push_back(internal::ToProto({NodeId(kPeerNode), NodeId(kServerNode), Term(3), body}, kNetwork)
                        .SerializeAsString());
  }
  return seeds;
}

// Valid requests of a method, to be damaged.
std::vector<std::string> Seeds(const std::string& request_type) {
  if (request_type == "symbolon.v1.ConsensusMessage") return ConsensusSeeds();
  v1::SubmitBatchRequest batch;
  batch.set_signed_batch("signed batch");
  batch.set_body("body");
  v1::NextSequenceRequest sequence;
  sequence.set_issuer("THA-DOPA");
  sequence.set_key_id(1);
  v1::VerifyRequest verify;
  verify.set_attestation_number(12);
  verify.mutable_freshness()->set_linearizable(true);
  v1::VerifyManyRequest many;
  many.set_id(9);
  *many.mutable_request() = verify;
  v1::GetStatusRequest status;
  status.add_attestation_numbers(1);
  status.add_attestation_numbers(1ULL << 60);
  status.mutable_freshness()->set_at_least_index(3);
  v1::ReadEntriesRequest read;
  read.set_first_index(1);
  read.set_last_index(3);
  v1::ForwardRequest forward;
  forward.set_kind(1);
  forward.set_signed_bytes("signed batch");
  v1::EvaluateRequest evaluate;
  evaluate.set_purpose("registration");
  evaluate.add_blinded(std::string(32, '1'));
  v1::FindTagsRequest tags;
  tags.add_tags()->set_tag(std::string(32, '1'));
  tags.set_issuer("THA-DOPA");
  return {evaluate.SerializeAsString(), tags.SerializeAsString(),   batch.SerializeAsString(),
          sequence.SerializeAsString(), verify.SerializeAsString(), many.SerializeAsString(),
          status.SerializeAsString(),   read.SerializeAsString(),   forward.SerializeAsString()};
}

Role SomeRoleFor(const std::string& method) {
  for (const Role role : kAllRoles) {
    if (RpcRules().at(method).Contains(role)) return role;
  }
  return Role::kNode;
}

TEST(HostileRequestTest, EveryMethodOutlivesBrokenMessages) {
  TestNetwork network;
  std::map<std::string, std::vector<std::string>> seeds_of;
  for (const auto& [method, rule] : RpcRules()) seeds_of[method] = {};
  for (const Method& method : ProjectMethods()) seeds_of[method.name] = Seeds(method.request);
  HostileBytes bytes(20240501);
  int cases = 0;
  for (const auto& [method, seeds] : seeds_of) {
    grpc::GenericStub stub(network.Channel(TestCertificates::Get().Of(SomeRoleFor(method))));
    Calls calls;
    for (int i = 0; i < kCasesPerMethod; ++i) {
      calls.Begin();
      new HostileCall(&stub, method, bytes.Next(seeds), &calls);
    }
    for (const auto& [code, count] : calls.WaitForAll()) {
      cases += count;
      EXPECT_NE(code, grpc::StatusCode::UNAVAILABLE) << method << ": " << count << " calls were not answered";
      EXPECT_NE(code, grpc::StatusCode::DEADLINE_EXCEEDED) << method << ": " << count << " calls hung";
    }
  }
  EXPECT_GE(cases, 15 * kCasesPerMethod);
  EXPECT_TRUE(network.ClientAs(Role::kVerifier)->Verify(1, {}).ok()) << "still serving";
  EXPECT_TRUE(Eventually([&] {
    const InFlight now = network.server().in_flight();
    return now.submissions == 0 && now.fresh_waits == 0 && now.ledger_streams == 0 && now.verify_streams == 0;
  }));
}

// Protocol Buffers would make a gigabyte of some of these.
TEST(HostileRequestTest, NoMethodParsesMoreThanItNeeds) {
  TestNetwork network;
  std::string tiny_fields;
  for (int i = 0; i < 1 << 20; ++i) tiny_fields += std::string_view("\x7a\x00", 2);
  int refused = 0;
  for (const Method& method : ProjectMethods()) {
    const auto channel = network.Channel(TestCertificates::Get().Of(SomeRoleFor(method.name)));
    const RawAnswer answer = RawCall(channel, method.name, tiny_fields);
    if (answer.answered) continue;  // a stream that greets first, or answers each request
    ++refused;
    const grpc::StatusCode code = answer.status.error_code();
    EXPECT_TRUE(code == grpc::StatusCode::RESOURCE_EXHAUSTED || code == grpc::StatusCode::INVALID_ARGUMENT)
        << method.name << ": " << code << " " << answer.status.error_message();
  }
  EXPECT_GE(refused, 15);
}

TEST(HostileRequestTest, StreamsParseNoMoreThanTheyNeed) {
  v1::ConsensusMessage message;
  for (int i = 0; i < 1 << 20; ++i) message.mutable_append_request()->add_entries();
  internal::Bounded<v1::ConsensusMessage> append;
  const grpc::Slice entries(message.SerializeAsString());
  grpc::ByteBuffer bytes(&entries, 1);
  ASSERT_TRUE(grpc::SerializationTraits<decltype(append)>::Deserialize(&bytes, &append).ok());
  EXPECT_TRUE(absl::IsInvalidArgument(append.status)) << append.status;
  EXPECT_EQ(append.message.append_request().entries_size(), 0);

  internal::Bounded<v1::VerifyManyRequest> verify;
  const grpc::Slice kilobyte(std::string("\x7a\x80\x08") + std::string(1024, 'x'));
  bytes = grpc::ByteBuffer(&kilobyte, 1);
  ASSERT_TRUE(grpc::SerializationTraits<decltype(verify)>::Deserialize(&bytes, &verify).ok());
  EXPECT_TRUE(absl::IsResourceExhausted(verify.status)) << verify.status;
}

// Sixteen megabytes could stand for sixteen gigabytes.
TEST(HostileRequestTest, NothingIsDecompressed) {
  TestNetwork network;
  const auto stub = v1::Publishing::NewStub(network.Channel(TestCertificates::Get().registrar));
  grpc::ClientContext context;
  context.set_compression_algorithm(GRPC_COMPRESS_GZIP);
  v1::SubmitBatchRequest request;
  request.set_signed_batch("signed");
  request.set_body(std::string(1 << 20, '0'));
  v1::SubmitReply reply;
  EXPECT_EQ(stub->SubmitBatch(&context, request, &reply).error_code(), grpc::StatusCode::UNIMPLEMENTED);
  EXPECT_TRUE(network.backend().submitted().empty());
}

}  // namespace
}  // namespace symbolon::api
