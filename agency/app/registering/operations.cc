#include "app/registering/operations.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/core/context.h"
#include "app/core/record_state.h"
#include "base/error_reason.h"
#include "identity/canonical/register_number.h"
#include "office/connectors/reconciler.h"
#include "office/registering/given_records.h"
#include "office/registering/record_reporter.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

absl::Status WarnOfOpenTasksOf(Context& context, const std::vector<AttestationNumber>& attestations) {
  RETURN_IF_ERROR(context.OpenVault());
  for (const AttestationNumber number : attestations) {
    ASSIGN_OR_RETURN(const auto id, context.vault().records().ByAttestation(number));
    if (id) RETURN_IF_ERROR(WarnOfOpenTasks(context, *id));
  }
  return absl::OkStatus();
}

absl::StatusOr<AttestationNumber> AttestationFound(office::Vault& vault, const identity::RecordType& type,
                                                   const std::optional<office::Version>& version) {
  if (!version && vault.hashes().HasLocalNumbers(type) && vault.log().office() == office::OfficeId())
    return WithReason(absl::InvalidArgumentError("such numbers repeat between offices: give `office`"),
                      "ambiguous_number");
  ASSIGN_OR_RETURN(const office::Access access, version && version->attestation
                                                    ? vault.records().AccessTo(version->id)
                                                    : office::Access::kHidden);
  const bool is_found = version && access != office::Access::kHidden;
  RETURN_IF_ERROR(vault.log().NoteReading(office::Act::kSearch,
                                          is_found ? std::vector{version->id} : std::vector<RecordId>()));
  if (!is_found) return absl::NotFoundError("this office has no such record");
  return *version->attestation;
}

// Tells whether a change of this record is still on its way to the ledger.
absl::StatusOr<bool> IsChanging(office::Vault& vault, const std::optional<office::Version>& version) {
  if (!version || version->standing == office::Standing::kEnded) return false;
  if (!version->attestation || version->standing != office::Standing::kValid) return true;
  ASSIGN_OR_RETURN(const auto due, vault.outbox().DueSuspensions(1, *version->attestation));
  return std::ranges::count(due, *version->attestation) > 0;
}

office::PrinterOptions PrinterOfReport(const ReportWithCertificates& request) {
  office::PrinterOptions printer{.templates = request.templates};
  if (!request.language.empty()) printer.language = request.language;
  if (request.without_pdf) printer.form = "code";
  return printer;
}

}  // namespace

absl::StatusOr<PublishRecords::Reply> PublishRecords::Run(Context& context) const {
  office::PublishMutation mutation(records, keep_years, context.options().keyed_call);
  RETURN_IF_ERROR(context.Submit(mutation));
  return Reply{{}, std::move(mutation.outcomes())};
}

absl::StatusOr<FindNumber::Reply> FindNumber::Run(Context& context) const {
  const identity::RecordType* const record_type = identity::FindRecordType(type);
  const auto parts = identity::RegisterNumberInParts(number);
  if (record_type == nullptr || !parts.ok() || parts->empty())
    return absl::InvalidArgumentError("give a record_type, such as birth, and the record's number");
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(auto version, office::FindRegistration(context.vault(), *record_type, *parts));
  // Only such a record waits for the turn, whose holder finishes the change.
  ASSIGN_OR_RETURN(const bool is_changing, IsChanging(context.vault(), version));
  if (is_changing) {
    RETURN_IF_ERROR(context.WithTurn([&](office::Registrar&, office::Vault& vault) -> absl::Status {
      ASSIGN_OR_RETURN(version, office::FindRegistration(vault, *record_type, *parts));
      return absl::OkStatus();
    }));
  }
  const absl::StatusOr<AttestationNumber> found = AttestationFound(context.vault(), *record_type, version);
  context.CloseVault();  // or the search would be logged a second time
  RETURN_IF_ERROR(found.status());
  ASSIGN_OR_RETURN(const auto nodes, context.Nodes());
  ASSIGN_OR_RETURN(const auto statuses,
                   nodes->GetStatus({found->value()}, {api::Freshness::Mode::kLinearizable, 0}, nullptr));
  return Reply{*found, static_cast<ledger::Status>(statuses[0])};
}

absl::StatusOr<ReportRecords::Reply> ReportRecords::Run(Context& context) const {
  ASSIGN_OR_RETURN(const office::Author author, context.Author());
  ASSIGN_OR_RETURN(auto reports,
                   context.connections().reporter().Report(author.actor, attestations, std::nullopt));
  return Reply{{}, std::move(reports)};
}

absl::Status ReportWithCertificates::CheckOptions() const {
  return office::CheckPrinterOptions(PrinterOfReport(*this));
}

absl::StatusOr<ReportRecords::Reply> ReportWithCertificates::Run(Context& context) const {
  RETURN_IF_ERROR(CheckOptions());
  ASSIGN_OR_RETURN(const office::Author author, context.Author());
  office::PrinterOptions how = PrinterOfReport(*this);
  how.warn = context.options().warn;
  ASSIGN_OR_RETURN(auto reports,
                   context.connections().printer().Report(author.actor, attestations, std::move(how)));
  for (const office::RecordReport& one : reports) {
    if (refuses_revoked && one.status == ledger::Status::kRevoked)
      return one.replaced_by ? office::Replaced(one.attestation, *one.replaced_by) : office::Revoked();
  }
  // Otherwise the records have just been published or corrected, and that act has given its own warnings.
  if (refuses_revoked) RETURN_IF_ERROR(WarnOfOpenTasksOf(context, attestations));
  return Reply{{}, std::move(reports)};
}

absl::StatusOr<ActForOffice::Reply> ActForOffice::Run(Context& context) const {
  ASSIGN_OR_RETURN(const office::Author author, context.Author());
  ASSIGN_OR_RETURN(office::Actor actor, context.connections().reporter().ActFor(author.actor, code));
  return Reply{{}, std::move(actor)};
}

absl::StatusOr<ReadServiceTokens::Reply> ReadServiceTokens::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = any_network, .even_if_rolled_back = true}));
  ASSIGN_OR_RETURN(const auto services, office::Staff(context.vault()).Members(/*only_services=*/true));
  Reply reply{{}, {}, context.vault().log().office()};
  for (const office::StaffMember& one : services) reply.named.push_back({one.actor, one.hash, one.rights});
  return reply;
}

}  // namespace symbolon::app
