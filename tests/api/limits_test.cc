// What a server refuses to hold, and that it forgets what has ended.

#include <gmock/gmock.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/version_info.h>

#include <atomic>
#include <chrono>
#include <list>
#include <thread>

#include "proto/ledger.grpc.pb.h"
#include "proto/publishing.grpc.pb.h"
#include "proto/verification.grpc.pb.h"
#include "tests/api/raw_call.h"
#include "tests/api/raw_connection.h"
#include "tests/api/test_network.h"

namespace symbolon::api {
namespace {

using testing::HasSubstr;

bool Idle(const Server& server) {
  const InFlight now = server.in_flight();
  return now.submissions == 0 && now.fresh_waits == 0 && now.ledger_streams == 0 && now.verify_streams == 0;
}

TEST(LimitsTest, ASubmissionPastTheLimitIsRefusedAndTheLimitNamed) {
  TestNetwork network([](ServerOptions& o) { o.max_submissions_in_flight = 2; });
  network.backend().HoldSubmissions();
  const auto client = network.ClientAs(Role::kRegistrar);
  std::vector<std::thread> waiting;
  for (int i = 0; i < 2; ++i) {
    waiting.emplace_back([&] { EXPECT_TRUE(client->SubmitBatch("signed", "body").ok()); });
  }
  network.backend().WaitUntilHeld(2, 0);
  for (const absl::Status& refused :
       {client->SubmitBatch("signed", "body").status(), client->SubmitStatus("signed").status()}) {
    EXPECT_TRUE(absl::IsResourceExhausted(refused)) << refused;
    EXPECT_THAT(Message(refused), HasSubstr("max_submissions_in_flight (2)"));
  }
  network.backend().ReleaseSubmissions();
  for (std::thread& thread : waiting) thread.join();
  EXPECT_TRUE(Idle(network.server()));
  EXPECT_TRUE(client->SubmitBatch("signed", "body").ok());
}

TEST(LimitsTest, AWaitPastTheLimitIsRefusedButWhatNeedNotWaitIsAnswered) {
  TestNetwork network([](ServerOptions& o) { o.max_fresh_waits_in_flight = 1; });
  network.backend().HoldWaits();
  const auto client = network.ClientAs(Role::kVerifier);
  std::thread waiting([&] { EXPECT_TRUE(client->Verify(2, kLinearizable).ok()); });
  network.backend().WaitUntilHeld(0, 1);
  EXPECT_THAT(Message(client->Verify(2, kLinearizable).status()), HasSubstr("max_fresh_waits_in_flight (1)"));
  EXPECT_TRUE(absl::IsResourceExhausted(client->GetStatus({1}, kLinearizable, nullptr).status()));
  EXPECT_TRUE(client->Verify(2, {}).ok());
  EXPECT_TRUE(client->Verify(2, {Freshness::Mode::kAtLeast, FakeBackend::kApplied}).ok());
  const absl::Status many =
      client->VerifyMany({1}, kLinearizable, [](size_t, const absl::StatusOr<Verified>& one) {
        EXPECT_TRUE(absl::IsResourceExhausted(one.status()));
      });
  EXPECT_TRUE(many.ok()) << "a busy node is one question's answer, not the end of all";
  network.backend().ReleaseWaits();
  waiting.join();
  EXPECT_TRUE(Idle(network.server()));
}

TEST(LimitsTest, AClientThatGivesUpFreesItsPlaceInTheQueue) {
  TestNetwork network([](ServerOptions& o) { o.max_fresh_waits_in_flight = 1; });
  network.backend().HoldWaits();
  ClientOptions impatient = network.Options(TestCertificates::Get().verifier);
  impatient.timeout_ms = 500;
  const auto client = Client::Create(impatient).value();
  ASSERT_TRUE(client->Verify(2, {}).ok());
  const absl::Status late = client->Verify(2, kLinearizable).status();
  EXPECT_TRUE(absl::IsDeadlineExceeded(late)) << late;
  EXPECT_TRUE(Eventually([&] { return network.backend().EndAbandonedWaits(); }));
  EXPECT_TRUE(Idle(network.server()));
}

TEST(LimitsTest, AStreamThatIsCancelledLeavesNothingBehind) {
  TestNetwork network;
  network.backend().HoldWaits();
  const auto stub = v1::Verification::NewStub(network.Channel(TestCertificates::Get().verifier));
  grpc::ClientContext context;
  const auto stream = stub->VerifyMany(&context);
  v1::VerifyManyRequest request;
  request.mutable_request()->mutable_freshness()->set_linearizable(true);
  for (int i = 0; i < 10; ++i) ASSERT_TRUE(stream->Write(request));
  network.backend().WaitUntilHeld(0, 10);
  EXPECT_EQ(network.server().in_flight().verify_streams, 1);
  EXPECT_EQ(network.server().in_flight().fresh_waits, 10);
  context.TryCancel();
  EXPECT_EQ(stream->Finish().error_code(), grpc::StatusCode::CANCELLED);
  EXPECT_TRUE(Eventually([&] { return network.backend().EndAbandonedWaits(); }));
  EXPECT_TRUE(Eventually([&] { return Idle(network.server()); }));
}

TEST(LimitsTest, AnswersThatComeAfterTheServerHasGoneHurtNobody) {
  auto network = std::make_unique<TestNetwork>();
  FakeBackend backend;
  const TestCertificates& certificates = TestCertificates::Get();
  backend.Register(certificates.verifier.spki_digest, {"THA-DOPA", Role::kVerifier, 0});
  backend.Register(certificates.registrar.spki_digest, {"THA-DOPA", Role::kRegistrar, 0});
  backend.HoldWaits();
  backend.HoldSubmissions();
  ServerOptions options;
  options.listen_address = "127.0.0.1:0";
  options.identity = certificates.server.identity;
  options.trusted_authorities = certificates.thailand.certificate;
  auto server = Server::Start(options, &backend).value();
  ClientOptions connection = network->Options(certificates.verifier);
  connection.address = "127.0.0.1:" + std::to_string(server->port());
  const auto verifier = Client::Create(connection).value();
  connection.identity = certificates.registrar.identity;
  const auto registrar = Client::Create(connection).value();
  std::thread one([&] { EXPECT_FALSE(verifier->Verify(1, kLinearizable).ok()); });
  std::thread many([&] {
    EXPECT_FALSE(verifier->VerifyMany({1, 2}, kLinearizable, [](size_t, const auto&) {}).ok());
  });
  std::thread submission([&] { EXPECT_FALSE(registrar->SubmitBatch("signed", "body").ok()); });
  backend.WaitUntilHeld(1, 3);
  server->Shutdown(0);
  server.reset();
  one.join();
  many.join();
  submission.join();
  backend.ReleaseWaits();
  backend.ReleaseSubmissions();
}

TEST(LimitsTest, OnlySoManyStreamsOfAKindRunAtOnce) {
  TestNetwork network([](ServerOptions& o) { o.max_verify_streams = 1; });
  const auto stub = v1::Verification::NewStub(network.Channel(TestCertificates::Get().verifier));
  grpc::ClientContext first_context;
  const auto first = stub->VerifyMany(&first_context);
  v1::VerifyManyReply reply;
  ASSERT_TRUE(first->Write(v1::VerifyManyRequest()));
  ASSERT_TRUE(first->Read(&reply));
  const auto client = network.ClientAs(Role::kVerifier);
  const absl::Status second = client->VerifyMany({1}, {}, [](size_t, const auto&) {});
  EXPECT_THAT(Message(second), HasSubstr("max_verify_streams (1)"));
  first->WritesDone();
  EXPECT_FALSE(first->Read(&reply));
  EXPECT_TRUE(first->Finish().ok());
  EXPECT_TRUE(client->VerifyMany({1}, {}, [](size_t, const auto&) {}).ok());
}

TEST(LimitsTest, SlowDisksHoldUpWhoReadsThemAndNobodyElse) {
  TestNetwork network([](ServerOptions& o) { o.max_ledger_streams = 4; });
  network.backend().HoldReads();
  const auto client = network.ClientAs(Role::kAuditor);
  const auto ignore = [](const LedgerEntry&) { return absl::OkStatus(); };
  std::vector<std::thread> readers;
  for (int i = 0; i < 4; ++i)
    readers.emplace_back([&] { EXPECT_TRUE(client->ReadEntries(1, 0, ignore).ok()); });
  ASSERT_TRUE(Eventually([&] { return network.server().in_flight().ledger_streams == 4; }));
  EXPECT_THAT(Message(client->ReadEntries(1, 0, ignore)), HasSubstr("max_ledger_streams (4)"));
  constexpr uint64_t kOnDisk = 1, kInMemory = 2;
  for (int i = 0; i < 6; ++i) readers.emplace_back([&] { EXPECT_TRUE(client->Verify(kOnDisk, {}).ok()); });
  for (int i = 0; i < 100; ++i) EXPECT_TRUE(client->Verify(kInMemory, {}).ok());
  network.backend().ReleaseReads();
  for (std::thread& reader : readers) reader.join();
  EXPECT_TRUE(Idle(network.server()));
}

TEST(LimitsTest, LookUpsOfOneCallerHoldUpNobodyElse) {
  TestNetwork network;
  network.backend().HoldReads();
  const auto client = network.ClientAs(Role::kVerifier);
  const LookupQuestion question{1, 2, 1, "registration", {Digest{1}}, 0};
  std::vector<std::thread> askers;
  std::atomic<int> refused = 0;
  for (int i = 0; i < 20; ++i) {
    askers.emplace_back([&] {
      const absl::Status status = client->Evaluate(question).status();
      if (status.ok()) return;
      EXPECT_THAT(Message(status), HasSubstr("look-ups under way (16)"));
      ++refused;
    });
  }
  EXPECT_TRUE(Eventually([&] { return refused == 4; }));
  constexpr uint64_t kInMemory = 2;
  EXPECT_TRUE(client->Verify(kInMemory, {}).ok());
  network.backend().ReleaseReads();
  for (std::thread& asker : askers) asker.join();
  EXPECT_EQ(refused, 4);
  EXPECT_TRUE(network.ClientAs(Role::kRegistrar)->Evaluate(question).ok());
}

TEST(LimitsTest, AClientThatDoesNotReadItsAnswersStopsBeingRead) {
  TestNetwork network;
  const auto stub = v1::Verification::NewStub(network.Channel(TestCertificates::Get().verifier));
  grpc::ClientContext context;
  const auto stream = stub->VerifyMany(&context);
  network.backend().HoldWaits();
  v1::VerifyManyRequest request;
  request.mutable_request()->mutable_freshness()->set_linearizable(true);
  for (int i = 0; i < 1000; ++i) ASSERT_TRUE(stream->Write(request));
  network.backend().WaitUntilHeld(0, 256);
  EXPECT_EQ(network.server().in_flight().fresh_waits, 256);
  network.backend().ReleaseWaits();
  v1::VerifyManyReply reply;
  stream->WritesDone();
  int replies = 0;
  while (stream->Read(&reply)) ++replies;
  EXPECT_EQ(replies, 1000);
  EXPECT_TRUE(stream->Finish().ok());
}

TEST(LimitsTest, NoAnswerStaysInABufferWhileItsClientWaits) {
  TestNetwork network;
  const auto stub = v1::Verification::NewStub(network.Channel(TestCertificates::Get().verifier));
  grpc::ClientContext context;
  context.set_deadline(std::chrono::system_clock::now() + std::chrono::minutes(1));
  const auto stream = stub->VerifyMany(&context);
  v1::VerifyManyReply reply;
  for (int row = 1; row <= 40; ++row) {
    for (int i = 1; i <= row; ++i) {
      ASSERT_TRUE(stream->Write({}, i < row ? grpc::WriteOptions().set_buffer_hint() : grpc::WriteOptions()));
    }
    for (int i = 1; i <= row; ++i) ASSERT_TRUE(stream->Read(&reply)) << "answer " << i << " of " << row;
  }
  stream->WritesDone();
  EXPECT_TRUE(stream->Finish().ok());
}

TEST(LimitsTest, WhatOneCallerTakesIsNotTakenFromOthers) {
  TestNetwork network([](ServerOptions& o) { o.max_ledger_streams = o.max_submissions_in_flight = 1; });
  network.backend().HoldReads();
  network.backend().HoldSubmissions();
  const auto ignore = [](const LedgerEntry&) { return absl::OkStatus(); };
  const auto read = [&](Role role) { return network.ClientAs(role)->ReadEntries(1, 1, ignore); };
  std::vector<std::thread> calls;
  for (const Role role : {Role::kVerifier, Role::kAuditor, Role::kNode}) {
    calls.emplace_back([&, role] { EXPECT_TRUE(read(role).ok()) << RoleName(role); });
  }
  ASSERT_TRUE(Eventually([&] { return network.server().in_flight().ledger_streams == 3; }));
  EXPECT_TRUE(absl::IsResourceExhausted(read(Role::kVerifier)));
  calls.emplace_back([&] { EXPECT_TRUE(network.ClientAs(Role::kRegistrar)->SubmitStatus("signed").ok()); });
  calls.emplace_back([&] { EXPECT_TRUE(network.ClientAs(Role::kOperator)->SubmitDecision("signed").ok()); });
  network.backend().WaitUntilHeld(2, 0);
  network.backend().ReleaseReads();
  network.backend().ReleaseSubmissions();
  for (std::thread& call : calls) call.join();
  EXPECT_TRUE(Idle(network.server()));
}

TEST(LimitsTest, SubmissionsAreLimitedInBytesToo) {
  TestNetwork network;
  network.backend().HoldSubmissions();
  const auto client = network.ClientAs(Role::kRegistrar);
  const Bytes largest(12 << 20, 'b');
  std::vector<std::thread> waiting;
  for (int i = 0; i < 5; ++i) {
    waiting.emplace_back([&] { EXPECT_TRUE(client->SubmitBatch("signed", largest).ok()); });
  }
  network.backend().WaitUntilHeld(5, 0);
  EXPECT_TRUE(absl::IsResourceExhausted(client->SubmitBatch("signed", largest).status()));
  waiting.emplace_back([&] { EXPECT_TRUE(client->SubmitBatch("signed", "small").ok()); });
  network.backend().WaitUntilHeld(6, 0);
  network.backend().ReleaseSubmissions();
  for (std::thread& thread : waiting) thread.join();
  EXPECT_TRUE(client->SubmitBatch("signed", largest).ok());
}

TEST(LimitsTest, AStreamEndsWhenItsClientTakesNothing) {
  TestNetwork network([](ServerOptions& o) { o.client_patience_ms = 50; });
  network.backend().SetEntryBody(Bytes(8 << 20, 'b'));
  const auto channel = network.Channel(TestCertificates::Get().verifier);
  grpc::ClientContext reading;
  v1::ReadEntriesRequest all;
  all.set_first_index(1);
  const auto entries = v1::LedgerReading::NewStub(channel)->ReadEntries(&reading, all);
  grpc::ClientContext verifying;
  verifying.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(60));
  const auto answers = v1::Verification::NewStub(channel)->VerifyMany(&verifying);
  while (answers->Write(v1::VerifyManyRequest())) {
  }
  EXPECT_TRUE(Eventually([&] { return Idle(network.server()); }));
  reading.TryCancel();
  v1::VerifyManyReply reply;
  while (answers->Read(&reply)) {
  }
  // The node ends the call, or its whole connection, but does not wait for the client's deadline.
  EXPECT_THAT(answers->Finish().error_code(),
              testing::AnyOf(grpc::StatusCode::CANCELLED, grpc::StatusCode::UNAVAILABLE));
}

TEST(LimitsTest, ACallEndsWhenItsClientDoesNotTakeTheAnswer) {
  TestNetwork network([](ServerOptions& o) { o.client_patience_ms = 50; });
  RawConnection deaf(network, TestCertificates::Get().verifier);
  deaf.Call("/symbolon.v1.LedgerReading/GetHead", 200, RawConnection::Then::kRequest);
  EXPECT_TRUE(Eventually([&] { return network.server().in_flight().calls > 0; }));
  EXPECT_TRUE(Eventually([&] { return network.server().in_flight().calls == 0; }));
}

TEST(LimitsTest, AConnectionEndsWhenItsClientDoesNotReadIt) {
  TestNetwork network([](ServerOptions& o) { o.client_patience_ms = 50; });
  network.backend().SetEntryBody(Bytes(8 << 20, 'b'));
  RawConnection deaf(network, TestCertificates::Get().verifier, (1u << 30));
  deaf.Call("/symbolon.v1.LedgerReading/ReadEntries", 8, RawConnection::Then::kRequest, "\x08\x01");
  EXPECT_TRUE(Eventually([&] { return network.server().in_flight().ledger_streams > 0; }));
  EXPECT_TRUE(Eventually([&] { return network.server().in_flight().calls == 0; }));
}

TEST(LimitsTest, SilentReflectionStreamsUseUpOnlyTheirCallersShare) {
  TestNetwork network;
  const std::string old_name = "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo";
  const std::string new_name = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
  const auto list_services = [&](Role role, const std::string& method) {
    return RawCall(network.Channel(TestCertificates::Get().Of(role)), method, "\x3a\x01*");
  };
  {
    RawConnection silent(network, TestCertificates::Get().verifier);
    silent.Call(new_name, 16, RawConnection::Then::kNothing);
    EXPECT_TRUE(Eventually([&] {
      silent.Call(new_name, 1,
                  RawConnection::Then::kNothing);  // in place of one that a question has kept out
      return list_services(Role::kVerifier, old_name).status.error_code() ==
             grpc::StatusCode::RESOURCE_EXHAUSTED;
    }));
    for (const std::string& method : {old_name, new_name})
      EXPECT_THAT(list_services(Role::kAuditor, method).message, HasSubstr("symbolon.v1.Verification"));
  }
  EXPECT_TRUE(Eventually([&] { return list_services(Role::kVerifier, new_name).answered; }));
}

// In gRPC 1.51, its own limit holds only for clients that agree to it.
TEST(LimitsTest, NoCallerHasCallsWithoutEnd) {
  TestNetwork network;
  const auto calls = [&] { return network.server().in_flight().calls; };
  const auto verify = [&](Role role) { return network.ClientAs(role)->Verify(1, {}).status(); };
  for (const char* method : {"/symbolon.v1.Verification/Verify", "/grpc.health.v1.Health/Watch"}) {
    {
      // A current gRPC enforces its limit, so there it takes many connections.
      std::list<RawConnection> flood;
      constexpr int kConnections = GRPC_CPP_VERSION_MINOR > 51 ? 20 : 1;
      for (int i = 0; i < kConnections; ++i) {
        flood.emplace_back(network, TestCertificates::Get().verifier)
            .Call(method, 5000 / kConnections, RawConnection::Then::kNothing);
      }
      EXPECT_TRUE(Eventually([&] { return calls() == 2048; })) << method;
      EXPECT_TRUE(absl::IsResourceExhausted(verify(Role::kVerifier))) << method;
      EXPECT_TRUE(verify(Role::kAuditor).ok()) << "another caller has its own";
    }
    EXPECT_TRUE(Eventually([&] { return calls() == 0; })) << method;
  }
  RawConnection resets(network, TestCertificates::Get().verifier);
  resets.Call("/symbolon.v1.Verification/Verify", 20'000, RawConnection::Then::kReset);
  EXPECT_TRUE(Eventually([&] { return verify(Role::kVerifier).ok() && calls() == 0; }));
}

TEST(LimitsTest, AConnectionWithFarMoreCallsThanAllowedIsEnded) {
  TestNetwork network([](ServerOptions& o) { o.max_verify_streams = 2000; });
  RawConnection flood(network, TestCertificates::Get().verifier);
  flood.Call("/symbolon.v1.Verification/VerifyMany", 1100, RawConnection::Then::kNothing);
  EXPECT_TRUE(flood.AwaitEnd());
  EXPECT_TRUE(Eventually([&] { return Idle(network.server()); }));
}

TEST(LimitsTest, ClientsThatSendWithoutAPauseDoNotKeepTheServerFromOthers) {
  TestNetwork network;
  // Not a client of gRPC: while that waits for its answer, it does the work of the server in the same process.
  RawConnection other(network, TestCertificates::Get().auditor);
  std::atomic<bool> stop = false;
  std::vector<std::thread> busy;
  for (int i = 0; i < 8; ++i) {
    busy.emplace_back([&] { RawConnection(network, TestCertificates::Get().verifier).Babble(stop); });
  }
  std::this_thread::sleep_for(std::chrono::seconds(1));
  other.Call("/symbolon.v1.Verification/VerifyMany", 1, RawConnection::Then::kNothing);
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
  bool served = false;
  while (!served && std::chrono::steady_clock::now() < end) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    served = network.server().in_flight().verify_streams == 1;
  }
  stop = true;
  for (std::thread& thread : busy) thread.join();
  EXPECT_TRUE(served);
}

TEST(LimitsTest, SignedBytesThatNoEntryCouldHoldAreRefused) {
  TestNetwork network;
  const auto client = network.ClientAs(Role::kRegistrar);
  EXPECT_TRUE(absl::IsInvalidArgument(client->SubmitBatch("", "body").status()));
  EXPECT_TRUE(absl::IsInvalidArgument(client->SubmitBatch(std::string(70'000, 's'), "body").status()));
  EXPECT_TRUE(absl::IsInvalidArgument(client->SubmitStatus("").status()));
  EXPECT_TRUE(absl::IsResourceExhausted(client->SubmitBatch("signed", std::string(13 << 20, 'b')).status()));
  EXPECT_TRUE(network.backend().submitted().empty());
}

}  // namespace
}  // namespace symbolon::api
