#include "serve/internal/methods.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/all_operations.h"
#include "app/tasks/cases.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/token.h"
#include "serve/internal/call.h"
#include "serve/internal/limits.h"
#include "serve/internal/messages.h"

namespace symbolon::serve::internal {
namespace {

// A header stands in for the request's field.
absl::Status TakeKey(std::string_view key, Message& request) {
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

// No caller can help that by slowing down, or needs the vault's path.
absl::Status DiskIsFull() {
  return WithReason(absl::UnavailableError("the vault's disk is full: tell the office's administrator"),
                    "disk_full");
}

prometheus::Gauge& NewGauge(prometheus::Registry& registry, const char* name, const char* help) {
  return prometheus::BuildGauge().Name(name).Help(help).Register(registry).Add({});
}

// Answers a method with one operation, whose request and reply have the same field names as the messages.
// No message can name a file, and calling a method counts as its confirmation.
template <typename Operation>
absl::Status Bridge(Call& call, const Message& request, Message& reply) {
  ASSIGN_OR_RETURN(Json fields, FieldsOf(request));
  call.Explain({fields.value("ground", ""), fields.value("reason", "")});
  for (const char* const name : {"ground", "reason", "idempotency_key"}) fields.erase(name);
  Operation operation;
  const absl::Status decoded = app::Decode(
      fields, [](const Json&) { return app::UnknownInRequest("a file"); }, operation);
  if (!decoded.ok()) return absl::InvalidArgumentError(decoded.message());
  if constexpr (requires { operation.yes; }) operation.yes = true;
  if constexpr (requires { operation.returns_text; }) operation.returns_text = true;
  return call.Once(Operation::kPolicy.name, request, reply, [&]() -> absl::Status {
    ASSIGN_OR_RETURN(const auto result, call.Run(operation));
    Json json = app::Encode(result);
    if (json.contains("status") && json["status"].is_string())
      json["status_code"] = "STATUS_" + absl::AsciiStrToUpper(json["status"].get<std::string>());
    return FillFromJson(json, reply);
  });
}

}  // namespace

absl::StatusOr<std::unique_ptr<Methods>> Methods::Open(const ServiceOptions& options,
                                                       const ClientProfile& profile,
                                                       app::Application& application) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  pb::State fixed;
  fixed.set_version(options.version);
  fixed.set_network(ToHex(trust.network()));
  fixed.set_agency(profile.agency);
  fixed.set_role(profile.role);
  std::unique_ptr<Methods> methods(new Methods(options, std::move(fixed), application));
  methods->has_office_ = profile.batch_key_id != 0;
  auto replies = app::StoredReplies::InFile(application.options().profile_file + ".replies");
  // A repeated check only costs quota, whereas a repeated act could undo a newer one.
  if (methods->has_office_) RETURN_IF_ERROR(replies.status());
  if (replies.ok()) {
    methods->replies_ = *std::move(replies);
  } else {
    application.options().note("warning: idempotency keys have no effect until the next start: " +
                               std::string(replies.status().message()));
  }
  if (!methods->has_office_ || profile.vault_url.empty()) methods->office_replies_ = methods->replies_;
  if (methods->has_office_) methods->OfficeReplies().IgnoreError();  // The first call tries again.
  methods->monitor_.emplace(application, profile, methods->verifier_.post_link(),
                            /*has_callers_in_vault=*/false);
  return methods;
}

absl::StatusOr<app::StoredReplies*> Methods::OfficeReplies() {
  if (const absl::MutexLock lock(&replies_mutex_); office_replies_) return office_replies_.get();
  ASSIGN_OR_RETURN(auto opened, app::StoredReplies::InVault(application_));
  const absl::MutexLock lock(&replies_mutex_);
  if (!office_replies_) office_replies_ = std::move(opened);
  return office_replies_.get();
}

void Methods::Add(const char* name, app::Right right, Method::Handler run) {
  const google::protobuf::FileDescriptor& file = *pb::State::descriptor()->file();
  const auto* const of_office = file.FindServiceByName("Registrar")->FindMethodByName(name);
  const auto& method = of_office ? *of_office : *file.FindServiceByName("Verifier")->FindMethodByName(name);
  const bool is_post = method.options().HasExtension(pb::post);
  google::protobuf::MessageFactory& messages = *google::protobuf::MessageFactory::generated_factory();
  all_.push_back({name, fmt::format("/{}/{}", method.service()->full_name(), name),
                  method.options().GetExtension(is_post ? pb::post : pb::get), is_post,
                  messages.GetPrototype(method.input_type()), messages.GetPrototype(method.output_type()),
                  of_office != nullptr, right, std::move(run)});
}

template <typename Operation>
void Methods::Add(const char* name) {
  Add(name, Operation::kPolicy.right, Bridge<Operation>);
}

template <typename Operation, typename Calls, typename Request, typename Reply>
void Methods::Add(const char* name, Calls& calls,
                  absl::Status (Calls::*translate)(Call&, const Request&, Reply&)) {
  Add(name, Operation::kPolicy.right,
      [&calls, translate](Call& call, const Message& request, Message& reply) {
        return (calls.*translate)(call, dynamic_cast<const Request&>(request), dynamic_cast<Reply&>(reply));
      });
}

void Methods::AddAll() {
  Add("GetState", app::Right::kUseService, [this](Call&, const Message&, Message& reply) {
    return verifier_.GetState(dynamic_cast<pb::State&>(reply));
  });
  Add<app::VerifyPaper>("Verify", verifier_, &VerifierCalls::Verify);
  Add<app::VerifyParty>("VerifyParty", verifier_, &VerifierCalls::VerifyParty);
  Add<app::VerifyCodes>("VerifyMany", verifier_, &VerifierCalls::VerifyMany);
  Add<app::CheckTravellers>("CheckList", verifier_, &VerifierCalls::CheckList);
  Add<app::LookUpPerson>("LookUp", verifier_, &VerifierCalls::LookUp);
  Add<app::VerifyWallet>("AskWallet", verifier_, &VerifierCalls::AskWallet);
  Add<app::VerifyWallet>("VerifyWallet", verifier_, &VerifierCalls::VerifyWallet);
  Add<app::PublishRecords>("Publish", registrar_, &RegistrarCalls::Publish);
  Add<app::PublishRecords>("PublishMany", registrar_, &RegistrarCalls::PublishMany);
  Add<app::FindNumber>("Find", registrar_, &RegistrarCalls::Find);
  Add<app::ReportWithCertificates>("GetCertificate", registrar_, &RegistrarCalls::GetCertificate);
  Add<app::CorrectRecord>("Correct", registrar_, &RegistrarCalls::Correct);
  Add<app::SuspendRecord>("Suspend", registrar_, &RegistrarCalls::Suspend);
  Add<app::ReinstateRecord>("Reinstate", registrar_, &RegistrarCalls::Reinstate);
  Add<app::RevokeRecords>("Revoke", registrar_, &RegistrarCalls::Revoke);
  Add<app::OfferRecord>("Offer", registrar_, &RegistrarCalls::Offer);
  Add<app::FinishOffer>("FinishOffer", registrar_, &RegistrarCalls::FinishOffer);
  Add<app::DeliverNotice>("DeliverNotice", registrar_, &RegistrarCalls::DeliverNotice);
  Add<app::AnswerVisas>("CheckVisas", registrar_, &RegistrarCalls::CheckVisas);
  Add<app::FindRecords>("Search");
  Add<app::ShowRecord>("Show");
  Add<app::ExportRecord>("Export");
  Add<app::ReissueRecord>("Reissue");
  Add<app::EraseRecords>("Erase");
  Add<app::RevokeDuplicates>("RevokeDuplicate");
  Add<app::RestrictRecord>("Restrict");
  Add<app::UnrestrictRecord>("Unrestrict");
  Add<app::ListNotices>("ListNotices");
  Add<app::ShowNotice>("ShowNotice");
  Add<app::ConfirmDeath>("ConfirmDeath");
  Add<app::UndoDeath>("UndoDeath");
  Add<app::DismissNotice>("DismissNotice");
  Add<app::ReleaseNotice>("ReleaseNotice");
  Add<app::WithholdNotice>("WithholdNotice");
  Add<app::WithdrawNotice>("WithdrawNotice");
  Add<app::ListRequests>("ListApprovals");
  Add<app::ApproveRequest>("Approve");
  Add<app::RejectRequest>("Reject");
  Add<app::ListCases>("ListCases");
  Add<app::DecideCase>("DecideCase");
}

Methods::Methods(const ServiceOptions& options, pb::State fixed, app::Application& application)
    : application_(application),
      max_request_bytes_(options.accepts_files ? kMaxRequestBytesWithFiles : kMaxRequestBytes),
      verifier_(options, std::move(fixed), application),
      registrar_(options),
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
  AddAll();
}

const Method* Methods::Find(std::string_view path) const {
  const auto found = std::ranges::find_if(
      all_, [&](const Method& one) { return one.grpc_path == path || one.http_path == path; });
  return found == all_.end() ? nullptr : &*found;
}

void Methods::CountVerdicts(const Message& reply) {
  if (const auto* const one = dynamic_cast<const pb::Verdict*>(&reply)) verdicts_[one->answer()]->Increment();
  if (const auto* const shown = dynamic_cast<const pb::VerifyWalletReply*>(&reply);
      shown != nullptr && shown->has_verdict())
    CountVerdicts(shown->verdict());
  if (const auto* const many = dynamic_cast<const pb::VerifyManyReply*>(&reply)) {
    for (const pb::Verdict& one : many->verdicts()) verdicts_[one.answer()]->Increment();
  }
}

absl::Status Methods::Run(const Method& method, const Caller& caller, const Message& request,
                          Message& reply) {
  if (method.uses_office || method.right == app::Right::kLookUp) RETURN_IF_ERROR(caller.vault_error);
  RETURN_IF_ERROR(Call(application_, caller, replies_.get()).Authorize(method.right));
  if (method.uses_office && !has_office_)
    return absl::PermissionDeniedError("this service only verifies: its profile is not a registrar's");
  ASSIGN_OR_RETURN(const Turns::Turn seat, method.uses_office ? seats_.Take() : Turns::Turn());
  ASSIGN_OR_RETURN(app::StoredReplies* const replies, method.uses_office ? OfficeReplies() : replies_.get());
  Call call(application_, caller, replies);
  try {
    RETURN_IF_ERROR(method.run(call, request, reply));
  } catch (...) {
    // The exception's text may quote a record.
    return absl::InternalError(method.name + " has failed on an error in this program: please report it");
  }
  call.MoveWarningsTo(reply);
  CountVerdicts(reply);
  return absl::OkStatus();
}

absl::Status Methods::Answer(const Method& method, const Caller& caller, Message& request,
                             std::string_view key, Message& reply) {
  const auto start = std::chrono::steady_clock::now();
  absl::Status status = TakeKey(key, request);
  if (status.ok()) status = Run(method, caller, request, reply);
  if (ReasonOf(status) == files::kTokenFailed) status = TokenIsAway(status);
  if (ReasonOf(status) == "disk_full") status = DiskIsFull();
  calls_.Add({{"method", method.name}, {"code", absl::StatusCodeToString(status.code())}}).Increment();
  seconds_
      .Add({{"method", method.name}},
           prometheus::Histogram::BucketBoundaries{0.002, 0.01, 0.05, 0.25, 1, 5, 30})
      .Observe(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
  return status;
}

absl::Status Methods::AdmitStream(const Caller& caller) {
  return Call(application_, caller, replies_.get()).Authorize(app::VerifyCodes::kPolicy.right);
}

absl::Status Methods::VerifyStreamed(const Caller& caller, const pb::VerifyManyRequest& request,
                                     pb::VerifyManyReply& reply) {
  return Run(*Find("/v1/verify-many"), caller, request, reply);
}

void Methods::CountRefusal(absl::StatusCode code) {
  calls_.Add({{"method", "none"}, {"code", absl::StatusCodeToString(code)}}).Increment();
}

absl::Status Methods::Health() const {
  if (const absl::Status token = files::LastTokenError(); !token.ok()) return TokenIsAway(token);
  const offline::LinkState link = verifier_.link();
  return link.snapshot_ms || (link.contact_ms && !link.offline) ? absl::OkStatus() : NoTrustDataError();
}

std::string Methods::Metrics() {
  const offline::LinkState link = verifier_.link();
  offline_.Set(link.offline ? 1 : 0);
  snapshot_time_.Set(static_cast<double>(link.snapshot_ms.value_or(0)) / 1000);
  return prometheus::TextSerializer().Serialize(registry_.Collect()) + monitor_->Metrics();
}

}  // namespace symbolon::serve::internal
