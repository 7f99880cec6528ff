#include "serve/internal/methods.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "files/token.h"
#include "serve/internal/checkers.h"

namespace symbolon::serve::internal {
namespace {

// A header stands in for the request's field.
absl::Status TakeKey(std::string_view key, Method::Message& request) {
  const auto* const field = request.GetDescriptor()->FindFieldByName("idempotency_key");
  if (key.empty() || field == nullptr) return absl::OkStatus();
  const std::string own = request.GetReflection()->GetString(request, field);
  if (!own.empty() && own != key)
    return absl::InvalidArgumentError("the header and the request have different idempotency keys");
  request.GetReflection()->SetString(&request, field, std::string(key));
  return absl::OkStatus();
}

// The caller has done nothing wrong, and may try again.
absl::Status TokenIsAway(const absl::Status& failure) {
  return WithReason(absl::UnavailableError(failure.message()), files::kTokenFailed);
}

prometheus::Gauge& NewGauge(prometheus::Registry& registry, const char* name, const char* help) {
  return prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({});
}

}  // namespace

absl::StatusOr<std::unique_ptr<Methods>> Methods::Open(const ServiceOptions& options,
                                                       std::unique_ptr<office::Vault> vault) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(options.profile, options.note));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  pb::State fixed;
  fixed.set_version(options.version);
  fixed.set_network(ToHex(trust.network()));
  fixed.set_agency(profile.agency);
  fixed.set_role(profile.role);
  ASSIGN_OR_RETURN(std::unique_ptr<StoredReplies> replies,
                   StoredReplies::Open(options.profile + ".replies", options.note));
  std::unique_ptr<StoredReplies> shared;
  if (vault && vault->is_on_server()) {
    ASSIGN_OR_RETURN(shared, StoredReplies::Open(*vault, options.note));
  }
  return std::unique_ptr<Methods>(
      new Methods(options, std::move(fixed), std::move(vault), std::move(replies), std::move(shared)));
}

void Methods::Add(const char* service, Method method) {
  const auto* const found = method.request->GetDescriptor()->file()->FindServiceByName(service);
  const google::protobuf::MethodOptions& options = found->FindMethodByName(method.name)->options();
  method.is_post = options.HasExtension(pb::post);
  method.grpc_path = fmt::format("/{}/{}", found->full_name(), method.name);
  method.http_path = options.GetExtension(method.is_post ? pb::post : pb::get);
  all_.push_back(std::move(method));
}

template <typename Request, typename Reply>
void Methods::Add(const char* name, const char* right,
                  absl::Status (VerifierCalls::*call)(const Request&, Reply&)) {
  Add("Verifier", {name, "", "", true, &Request::default_instance(), &Reply::default_instance(), right,
                   [this, call](const Caller&, const Method::Message& request, Method::Message& reply) {
                     return (verifier_.*call)(static_cast<const Request&>(request),
                                              static_cast<Reply&>(reply));
                   }});
}

template <typename Request, typename Reply>
void Methods::Add(const char* name, const char* right,
                  absl::Status (RegistrarCalls::*call)(const Caller&, const Request&, Reply&)) {
  Add("Registrar", {name, "", "", true, &Request::default_instance(), &Reply::default_instance(), right,
                    [this, call](const Caller& caller, const Method::Message& request,
                                 Method::Message& reply) -> absl::Status {
                      ASSIGN_OR_RETURN(const Turns::Turn seat, registrar_.TakeSeat());
                      return (registrar_.*call)(caller, static_cast<const Request&>(request),
                                                static_cast<Reply&>(reply));
                    }});
}

Methods::Methods(const ServiceOptions& options, pb::State fixed, std::unique_ptr<office::Vault> vault,
                 std::unique_ptr<StoredReplies> replies, std::unique_ptr<StoredReplies> shared_replies)
    : replies_(std::move(replies)),
      shared_replies_(std::move(shared_replies)),
      verifier_(options, std::move(fixed), *replies_),
      registrar_(options, std::move(vault), shared_replies_ ? *shared_replies_ : *replies_),
      calls_(prometheus::BuildCounter()
                 .Name("symbolon_serve_calls_total")
                 .Help("Calls, by method and status code")
                 .Register(registry_)),
      seconds_(prometheus::BuildHistogram()
                   .Name("symbolon_serve_call_seconds")
                   .Help("Time of a call, by method")
                   .Register(registry_)),
      offline_(NewGauge(registry_, "symbolon_serve_offline", "1 while no node answers")),
      snapshot_time_(NewGauge(registry_, "symbolon_serve_snapshot_timestamp_seconds",
                              "Time of the status snapshot; 0 without one")) {
  auto& verdicts = prometheus::BuildCounter()
                       .Name("symbolon_serve_verdicts_total")
                       .Help("Verdicts, by answer")
                       .Register(registry_);
  verdicts_.resize(pb::Answer_ARRAYSIZE);
  for (int answer = pb::ANSWER_VERIFIED; answer < pb::Answer_ARRAYSIZE; ++answer) {
    const std::string name = pb::Answer_Name(answer);
    verdicts_[answer] = &verdicts.Add({{"answer", absl::AsciiStrToLower(name.substr(name.find('_') + 1))}});
  }
  Add("Verify", "verify", &VerifierCalls::Verify);
  Add("VerifyMany", "verify", &VerifierCalls::VerifyMany);
  Add("CheckList", "verify", &VerifierCalls::CheckList);
  Add("LookUp", "verify", &VerifierCalls::LookUp);
  Add("AskWallet", "verify", &VerifierCalls::AskWallet);
  Add("VerifyWallet", "verify", &VerifierCalls::VerifyWallet);
  Add("GetState", "", &VerifierCalls::GetState);
  Add("Publish", "publish", &RegistrarCalls::Publish);
  Add("PublishMany", "publish", &RegistrarCalls::PublishMany);
  Add("Find", "find", &RegistrarCalls::Find);
  Add("GetCertificate", "print", &RegistrarCalls::GetCertificate);
  Add("Correct", "correct", &RegistrarCalls::Correct);
  Add("Suspend", "suspend", &RegistrarCalls::Suspend);
  Add("Reinstate", "reinstate", &RegistrarCalls::Reinstate);
  Add("Revoke", "revoke", &RegistrarCalls::Revoke);
  Add("Offer", "offer", &RegistrarCalls::Offer);
  Add("FinishOffer", "offer", &RegistrarCalls::FinishOffer);
  Add("DeliverNotice", "notice", &RegistrarCalls::DeliverNotice);
}

const Method* Methods::Find(std::string_view path) const {
  const auto found = std::ranges::find_if(
      all_, [&](const Method& one) { return one.grpc_path == path || one.http_path == path; });
  return found == all_.end() ? nullptr : &*found;
}

void Methods::CountVerdicts(const Method::Message& reply) {
  if (const auto* const one = dynamic_cast<const pb::Verdict*>(&reply)) verdicts_[one->answer()]->Increment();
  if (const auto* const shown = dynamic_cast<const pb::VerifyWalletReply*>(&reply);
      shown != nullptr && shown->has_verdict())
    CountVerdicts(shown->verdict());
  if (const auto* const many = dynamic_cast<const pb::VerifyManyReply*>(&reply)) {
    for (const pb::Verdict& one : many->verdicts()) verdicts_[one.answer()]->Increment();
  }
}

absl::Status Methods::Call(const Method& method, const Caller& caller, Method::Message& request,
                           std::string_view key, Method::Message& reply) {
  const auto start = std::chrono::steady_clock::now();
  absl::Status status = TakeKey(key, request);
  if (status.ok() && !method.right.empty()) status = caller.CheckRight(method.right);
  if (status.ok()) status = method.run(caller, request, reply);
  if (status.ok()) CountVerdicts(reply);
  if (ReasonOf(status) == files::kTokenFailed) status = TokenIsAway(status);
  calls_.Add({{"method", method.name}, {"code", absl::StatusCodeToString(status.code())}}).Increment();
  seconds_
      .Add({{"method", method.name}},
           prometheus::Histogram::BucketBoundaries{0.002, 0.01, 0.05, 0.25, 1, 5, 30})
      .Observe(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
  return status;
}

absl::Status Methods::VerifyStreamed(const pb::VerifyManyRequest& request, pb::VerifyManyReply& reply) {
  RETURN_IF_ERROR(verifier_.VerifyMany(request, reply));
  CountVerdicts(reply);
  return absl::OkStatus();
}

void Methods::CountRefusal(absl::StatusCode code) {
  calls_.Add({{"method", "none"}, {"code", absl::StatusCodeToString(code)}}).Increment();
}

absl::Status Methods::Health() const {
  if (const absl::Status token = files::TokenTrouble(); !token.ok()) return TokenIsAway(token);
  const offline::LinkState link = verifier_.link();
  return link.snapshot_ms || (link.contact_ms && !link.offline) ? absl::OkStatus() : NothingToGoBy();
}

std::string Methods::Metrics() {
  const offline::LinkState link = verifier_.link();
  offline_.Set(link.offline ? 1 : 0);
  snapshot_time_.Set(static_cast<double>(link.snapshot_ms.value_or(0)) / 1000);
  return prometheus::TextSerializer().Serialize(registry_.Collect());
}

}  // namespace symbolon::serve::internal
