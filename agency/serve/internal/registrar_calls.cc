#include "serve/internal/registrar_calls.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "app/notices/partners.h"
#include "app/operations/record_changes.h"
#include "app/papers/offer.h"
#include "app/verifying/visas.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/rules/record_doubts.h"
#include "serve/internal/error_details.h"

namespace symbolon::serve::internal {
namespace {

using Problems = google::protobuf::RepeatedPtrField<pb::Problem>;

absl::StatusOr<office::GivenRecord> GivenFrom(const pb::Record& record) {
  RETURN_IF_ERROR(CheckCount(record.attributes().size(), kMaxNames, "attributes in a record"));
  RETURN_IF_ERROR(CheckCount(record.accept_doubts().size(), kMaxNames, "accept_doubts"));
  return office::GivenRecord{record.type(),
                             {record.attributes().begin(), record.attributes().end()},
                             /*is_decided_valid=*/false,
                             record.restricted(),
                             {record.accept_doubts().begin(), record.accept_doubts().end()}};
}

void FillProblems(const std::vector<office::RecordProblem>& problems, Problems& out) {
  for (const office::RecordProblem& problem : problems) {
    pb::Problem& one = *out.Add();
    one.set_attribute(problem.attribute);
    one.set_reason(problem.reason);
    one.set_sentence(problem.sentence);
    one.set_is_doubt(problem.is_doubt.value_or(false));
  }
}

void FillOutcome(const office::RecordOutcome& outcome, pb::RecordReply& out) {
  const pb::Outcome good = outcome.is_new ? pb::OUTCOME_DONE : pb::OUTCOME_UNCHANGED;
  out.set_outcome(outcome.refusals.empty() ? good : pb::OUTCOME_REFUSED);
  if (outcome.attestation) out.set_attestation_number(outcome.attestation->value());
  FillProblems(outcome.refusals, *out.mutable_refusals());
  FillProblems(outcome.warnings, *out.mutable_warnings());
}

// A record that is good by itself conflicts with the one that the vault has.
absl::Status ErrorFor(const office::RecordOutcome& refused) {
  std::string text = "the record was not published.";
  for (const office::RecordProblem& problem : refused.refusals)
    text +=
        fmt::format(" {}{}{}", problem.attribute, problem.attribute.empty() ? "" : ": ", problem.sentence);
  const absl::Status error =
      refused.attestation
          ? absl::AlreadyExistsError(fmt::format("{} Its attestation is {}.", text, *refused.attestation))
          : absl::InvalidArgumentError(text);
  pb::Error details;
  FillProblems(refused.refusals, *details.mutable_problems());
  return WithProblems(WithReason(error, refused.refusals[0].reason), details);
}

// 0 is the number of a record, so it must not stand in for a missing one.
template <typename Request>
absl::StatusOr<app::AttestationNumber> NamedAttestation(const Request& request) {
  if (!request.has_attestation_number()) return absl::InvalidArgumentError("attestation_number is missing");
  return app::AttestationNumber{request.attestation_number()};
}

// This is never stored with a reply: erasing a record must destroy its codes, and a revoked one gets none. A caller who may not
// print gets no certificates.
absl::Status AddReports(Call& call, std::vector<pb::RecordReply*> records,
                        std::optional<app::ReportWithCertificates> print = {}) {
  std::erase_if(records, [](const pb::RecordReply* one) { return one->outcome() == pb::OUTCOME_REFUSED; });
  app::ReportRecords plain;
  for (const pb::RecordReply* const one : records)
    plain.attestations.push_back(app::AttestationNumber{one->attestation_number()});
  const bool prints = print && call.Authorize(app::ReportWithCertificates::kPolicy.right).ok();
  if (prints) print->attestations = plain.attestations;
  ASSIGN_OR_RETURN(auto reported, prints ? call.Run(*print) : call.Run(plain));
  for (size_t i = 0; i < records.size(); ++i) {
    office::RecordReport& report = reported.reports[i];
    records[i]->set_status(StatusFor(report.status));
    if (report.replaced_by) records[i]->set_replaced_by(report.replaced_by->value());
    records[i]->set_revision(report.revision);
    records[i]->set_receipt(std::move(report.receipt));
    records[i]->set_code(std::move(report.code));
    records[i]->set_pdf(std::move(report.pdf));
    records[i]->set_code_needs_network(report.code_needs_network);
  }
  return absl::OkStatus();
}

// Replies are stored under `method`, so it must stay the same in all releases.
template <typename Operation, typename Request>
absl::Status ChangeOnce(Call& call, const char* method, Operation change, const Request& request,
                        pb::RecordReply& reply) {
  ASSIGN_OR_RETURN(change.attestation.emplace_back(), NamedAttestation(request));
  change.repeatable = true;
  if (request.has_revision()) change.revision = request.revision();
  call.Explain({request.ground(), request.reason()});
  return call.Once(method, request, reply, [&]() -> absl::Status {
    ASSIGN_OR_RETURN(const app::ChangeReply changed, call.Run(change));
    FillOutcome({changed.attestation_number, changed.is_new}, reply);
    reply.set_repeated(changed.repeated.has_value());
    if (changed.causes) reply.mutable_causes()->Add(changed.causes->begin(), changed.causes->end());
    if (changed.warnings) FillProblems(*changed.warnings, *reply.mutable_warnings());
    return absl::OkStatus();
  });
}

}  // namespace

absl::StatusOr<app::ReportWithCertificates> RegistrarCalls::CertificatesOf(
    const pb::CertificateOptions& wanted) const {
  app::ReportWithCertificates print{{}, wanted.language(), options_.templates, wanted.without_pdf()};
  RETURN_IF_ERROR(print.CheckOptions());
  return print;
}

absl::Status RegistrarCalls::Publish(Call& call, const pb::PublishRequest& request, pb::RecordReply& reply) {
  if (!request.has_record()) return absl::InvalidArgumentError("record is missing");
  ASSIGN_OR_RETURN(const auto print, CertificatesOf(request.certificate()));
  ASSIGN_OR_RETURN(const office::GivenRecord record, GivenFrom(request.record()));
  RETURN_IF_ERROR(call.ActFor(request.office()));
  const auto publish = [&]() -> absl::Status {
    ASSIGN_OR_RETURN(const auto published, call.Run(app::PublishRecords{{record}, options_.keep_years}));
    if (!published.outcomes[0].refusals.empty()) return ErrorFor(published.outcomes[0]);
    FillOutcome(published.outcomes[0], reply);
    reply.set_repeated(published.outcomes[0].is_repeated);
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(call.Once("Publish", request, reply, publish));
  return Annotate(AddReports(call, {&reply}, print),
                  "the record is published, but its certificate is not made");
}

absl::Status RegistrarCalls::PublishMany(Call& call, const pb::PublishManyRequest& request,
                                         pb::PublishManyReply& reply) {
  if (request.records().empty()) return absl::InvalidArgumentError("records is missing");
  RETURN_IF_ERROR(CheckCount(request.records().size(), kMaxItems, "records"));
  if (!request.certificate().without_pdf())
    RETURN_IF_ERROR(
        CheckCount(request.records().size(), kMaxPdfs, "records unless certificate.without_pdf is set"));
  ASSIGN_OR_RETURN(const auto print, CertificatesOf(request.certificate()));
  app::PublishRecords many{.keep_years = options_.keep_years};
  for (const pb::Record& record : request.records()) {
    ASSIGN_OR_RETURN(many.records.emplace_back(), GivenFrom(record));
  }
  RETURN_IF_ERROR(call.ActFor(request.office()));
  const auto publish = [&]() -> absl::Status {
    ASSIGN_OR_RETURN(const auto published, call.Run(many));
    for (const office::RecordOutcome& outcome : published.outcomes)
      FillOutcome(outcome, *reply.add_records());
    reply.set_repeated(std::ranges::any_of(published.outcomes, &office::RecordOutcome::is_repeated));
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(call.Once("PublishMany", request, reply, publish));
  const std::vector<pb::RecordReply*> all(reply.mutable_records()->pointer_begin(),
                                          reply.mutable_records()->pointer_end());
  return Annotate(AddReports(call, all, print),
                  "the records are published, but their certificates are not made");
}

absl::Status RegistrarCalls::Find(Call& call, const pb::FindRequest& request, pb::RecordReply& reply) {
  RETURN_IF_ERROR(call.ActFor(request.office()));
  ASSIGN_OR_RETURN(const Turns::Turn turn, finds_.Take());
  ASSIGN_OR_RETURN(const auto found, call.Run(app::FindNumber{request.record_type(), request.number()}));
  reply.set_attestation_number(found.attestation_number.value());
  RETURN_IF_ERROR(AddReports(call, {&reply}));
  reply.set_status(StatusFor(found.status));
  return absl::OkStatus();
}

absl::Status RegistrarCalls::GetCertificate(Call& call, const pb::GetCertificateRequest& request,
                                            pb::RecordReply& reply) {
  RETURN_IF_ERROR(NamedAttestation(request).status());
  ASSIGN_OR_RETURN(auto print, CertificatesOf(request.certificate()));
  print.refuses_revoked = true;
  reply.set_attestation_number(request.attestation_number());
  return AddReports(call, {&reply}, print);
}

absl::Status RegistrarCalls::Correct(Call& call, const pb::CorrectRequest& request, pb::RecordReply& reply) {
  if (request.attributes().empty())
    return absl::InvalidArgumentError("attributes is missing: give the new values");
  RETURN_IF_ERROR(CheckCount(request.attributes().size(), kMaxNames, "attributes"));
  ASSIGN_OR_RETURN(const auto print, CertificatesOf(request.certificate()));
  app::CorrectRecord correct;
  correct.attributes.insert(request.attributes().begin(), request.attributes().end());
  correct.adoption = request.adoption();
  RETURN_IF_ERROR(CheckCount(request.accept_doubts().size(), kMaxNames, "accept_doubts"));
  correct.accept_doubts.assign(request.accept_doubts().begin(), request.accept_doubts().end());
  if (const absl::Status error = ChangeOnce(call, "correct", correct, request, reply); !error.ok()) {
    pb::Error details;
    FillProblems(office::DoubtsOfError(error), *details.mutable_problems());
    return WithProblems(error, details);
  }
  return Annotate(AddReports(call, {&reply}, print),
                  "the record is corrected, but its certificate is not made");
}

absl::Status RegistrarCalls::Suspend(Call& call, const pb::ChangeRequest& request, pb::RecordReply& reply) {
  RETURN_IF_ERROR(ChangeOnce(call, "suspend", app::SuspendRecord{{}, request.reference()}, request, reply));
  return AddReports(call, {&reply});
}

absl::Status RegistrarCalls::Reinstate(Call& call, const pb::ChangeRequest& request, pb::RecordReply& reply) {
  RETURN_IF_ERROR(ChangeOnce(call, "reinstate",
                             app::ReinstateRecord{{}, request.cause(), request.reference()}, request, reply));
  return AddReports(call, {&reply});
}

absl::Status RegistrarCalls::Revoke(Call& call, const pb::ChangeRequest& request, pb::RecordReply& reply) {
  RETURN_IF_ERROR(ChangeOnce(call, "revoke", app::RevokeRecords(), request, reply));
  return AddReports(call, {&reply});
}

absl::Status RegistrarCalls::Offer(Call& call, const pb::OfferRequest& request, pb::WalletInvitation& reply) {
  app::OfferRecord offer;
  offer.erased_is_invalid = true;
  ASSIGN_OR_RETURN(offer.attestation.emplace_back(), NamedAttestation(request));
  ASSIGN_OR_RETURN(const Turns::Turn turn, offers_.Take());
  ASSIGN_OR_RETURN(const auto invitation, call.Run(offer));
  Fill(invitation, reply);
  return absl::OkStatus();
}

absl::Status RegistrarCalls::FinishOffer(Call& call, const pb::WalletTicket& request,
                                         pb::FinishOfferReply& reply) {
  ASSIGN_OR_RETURN(const Turns::Turn turn, offers_.Take());
  ASSIGN_OR_RETURN(const auto finished, call.Run(app::FinishOffer{request.ticket()}));
  RETURN_IF_ERROR(FillFromJson(app::Encode(finished), reply));
  if (finished.problem_text) reply.add_call_warnings(*finished.problem_text);
  return absl::OkStatus();
}

absl::Status RegistrarCalls::DeliverNotice(Call& call, const pb::DeliverNoticeRequest& request,
                                           pb::DeliverNoticeReply& reply) {
  ASSIGN_OR_RETURN(const Turns::Turn turn, notices_.Take());
  ASSIGN_OR_RETURN(const auto delivery, call.Run(app::DeliverNotice{request.notice()}));
  reply.set_outcome(delivery.outcome);
  reply.set_answer(delivery.answer);
  return absl::OkStatus();
}

absl::Status RegistrarCalls::CheckVisas(Call& call, const pb::CheckVisasRequest& request,
                                        pb::CheckVisasReply& reply) {
  if (request.passports().empty()) return absl::InvalidArgumentError("passports is missing");
  RETURN_IF_ERROR(CheckCount(request.passports().size(), visas::kMostQueriesInCall, "passports"));
  app::AnswerVisas ask{{.on = request.on(), .visa_for = request.visa_for()}};
  for (const auto& one : request.passports())
    ask.passports.push_back({one.state(), one.number(), one.birth_date()});
  ASSIGN_OR_RETURN(const auto answered, call.Run(ask));
  reply.set_visa_for(answered.visa_for);
  reply.set_on(answered.on);
  for (const visas::VisaAnswer& one : answered.visas) {
    pb::VisaAnswer& sent = *reply.add_visas();
    sent.set_answer(one.answer);
    if (one.category) sent.set_category(*one.category);
    if (one.unreadable.empty()) continue;
    sent.set_unreadable(one.unreadable);
    sent.set_sentence(SentenceOf(one));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::serve::internal
