#include "tests/system/attacker/ear.h"

#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server_builder.h>

#include <utility>

#include "api/internal/consensus_conversion.h"
#include "api/tls.h"
#include "base/status_macros.h"

namespace symbolon::attacker {

absl::StatusOr<std::unique_ptr<Ear>> Ear::Open(const Liar& liar) {
  grpc::SslServerCredentialsOptions tls(GRPC_SSL_REQUEST_AND_REQUIRE_CLIENT_CERTIFICATE_AND_VERIFY);
  for (const ledger::Agency& agency : liar.files().genesis.registry.agencies) {
    ASSIGN_OR_RETURN(const std::string authority, api::CertificatePem(agency.ca_certificate));
    tls.pem_root_certs += authority;
  }
  const auto identity = liar.files().tls.Get();
  tls.pem_key_cert_pairs.push_back({identity->private_key, identity->certificate_chain});
  std::unique_ptr<Ear> ear(new Ear(liar.files().network, liar.self()));
  grpc::ServerBuilder builder;
  builder.AddListeningPort(liar.config().listen_address, grpc::SslServerCredentials(tls));
  builder.RegisterService(ear.get());
  builder.RegisterCallbackGenericService(&ear->no_clients_);
  ear->server_ = builder.BuildAndStart();
  if (ear->server_ != nullptr) return ear;
  return absl::UnavailableError("cannot listen on " + liar.config().listen_address);
}

grpc::ServerGenericBidiReactor* Ear::NoClients::CreateReactor(grpc::GenericCallbackServerContext*) {
  class Refusal final : public grpc::ServerGenericBidiReactor {
    void OnDone() override { delete this; }
  };
  auto* refusal = new Refusal;
  refusal->Finish({grpc::StatusCode::UNAVAILABLE, "not ready"});
  return refusal;
}

Ear::~Ear() {
  if (server_ != nullptr) server_->Shutdown(std::chrono::system_clock::now());
}

grpc::Status Ear::Deliver(grpc::ServerContext*,
                          grpc::ServerReaderWriter<v1::DeliverReply, v1::ConsensusMessage>* stream) {
  stream->Write({});
  for (v1::ConsensusMessage message; stream->Read(&message);) {
    const uint64_t from = message.from();
    auto heard = api::internal::FromProto(std::move(message), {network_, from, self_.value()});
    if (!heard.ok()) break;
    const std::lock_guard lock(mutex_);
    messages_.push_back(*std::move(heard));
    heard_.notify_all();
  }
  return grpc::Status::OK;
}

grpc::Status Ear::Forward(grpc::ServerContext*, const v1::ForwardRequest*, v1::ForwardReply* reply) {
  const std::lock_guard lock(mutex_);
  if (!claimed_) return {grpc::StatusCode::UNAVAILABLE, "send again"};
  if (answers_++ % 5 != 0) return {grpc::StatusCode::FAILED_PRECONDITION, "rejected: bad_signature"};
  reply->set_index(claimed_->index.value());
  reply->set_term(claimed_->term.value());
  return grpc::Status::OK;
}

// The lock analysis does not know std::unique_lock.
ABSL_NO_THREAD_SAFETY_ANALYSIS
std::optional<consensus::Message> Ear::Next(std::chrono::steady_clock::time_point until) {
  std::unique_lock lock(mutex_);
  while (messages_.empty()) {
    if (heard_.wait_until(lock, until) == std::cv_status::timeout) return std::nullopt;
  }
  std::optional<consensus::Message> next = std::move(messages_.front());
  messages_.pop_front();
  return next;
}

void Ear::ClaimToWriteAt(consensus::LogPosition position) {
  const std::lock_guard lock(mutex_);
  claimed_ = position;
}

}  // namespace symbolon::attacker
