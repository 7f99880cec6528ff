#include "office/certificate/printer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "base/status_macros.h"
#include "client/documents/vds_nc.h"
#include "client/files.h"
#include "client/nodes/statements.h"
#include "client/profile/check_address.h"
#include "client/trust/training.h"
#include "identity/visa.h"
#include "office/certificate/code_text.h"
#include "office/certificate/fill.h"
#include "office/certificate/words.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {
namespace {

constexpr double kPictureDotsPerInch = 200;

std::string PrintedDay(uint64_t time_ms) {
  return TimeText(time_ms).substr(0, 10);
}

absl::StatusOr<std::vector<uint64_t>> AttestationsToPrint(Vault& vault, const std::vector<RecordId>& ids) {
  std::vector<uint64_t> numbers;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (!version.attestation)
      return absl::FailedPreconditionError("a record is still on its way: publish it first");
    numbers.push_back(version.attestation->value());
  }
  return numbers;
}

absl::StatusOr<std::string> IssuerName(const ClientProfile& profile) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  return agency == nullptr ? profile.agency : agency->display_name;
}

identity::Record MadeUpBirth(const std::string& today) {
  identity::Record record(*identity::FindRecordType("birth"));
  const std::pair<std::string_view, std::string_view> values[] = {{"family_name", "Example"},
                                                                  {"given_name", "Anna"},
                                                                  {"birth_date", today},
                                                                  {"sex", "F"},
                                                                  {"mother_family_name", "Example"},
                                                                  {"mother_given_name", "Maria"},
                                                                  {"father_family_name", "Example"},
                                                                  {"father_given_name", "Omar"},
                                                                  {"registration_number", "000000"},
                                                                  {"registration_date", today}};
  for (const auto& [name, value] : values)
    record.values[identity::FindSlot(*record.type, name)->number] = Bytes(value);
  return record;
}

}  // namespace

absl::Status CheckPrinterOptions(const PrinterOptions& options) {
  RETURN_IF_ERROR(LanguageOf(options.language).status());
  // Any text may be printed, such as an address without https://.
  const auto canonical = identity::CanonicalText(options.check_at);
  if (canonical.ok() && *canonical == options.check_at) return absl::OkStatus();
  return absl::InvalidArgumentError(
      "certificate: check_at has control characters, needless spaces, or more than 256 bytes");
}

absl::StatusOr<Bytes> PreviewLetterhead(const ClientProfile& profile, const Letterhead& letterhead,
                                        const PrinterOptions& options) {
  constexpr double kScreenDotsPerInch = 120;
  RETURN_IF_ERROR(CheckPrinterOptions(options));
  ASSIGN_OR_RETURN(const std::string issuer, IssuerName(profile));
  const std::string today = PrintedDay(NowMs());
  const identity::Record record = MadeUpBirth(today);
  std::string code;
  for (int i = 0; i < 30; ++i) code += "THIS IS A PREVIEW AND NO CERTIFICATE. ";
  Templates templates(options.templates);
  ASSIGN_OR_RETURN(const SvgNode* const svg, templates.Find(*record.type, options.language));
  const Letterhead printed =
      WithDefaultState(letterhead, *svg, identity::StateOfAgency(profile.agency), options.language);
  return RenderPng(templates,
                   {.record = record,
                    .language = options.language,
                    .issuer = issuer,
                    .attestation_number = "0",
                    .attested_date = today,
                    .code = code,
                    .check_at = options.check_at.empty() ? profile.check_at : options.check_at,
                    .check_at_code = profile.check_at_code,
                    .letterhead = &printed,
                    .is_specimen = IsTrainingNetwork(profile.genesis_file)},
                   kScreenDotsPerInch);
}

CertificatePrinter::CertificatePrinter(Vault& vault, std::vector<RecordId> ids, PrinterOptions options)
    : vault_(&vault), ids_(std::move(ids)), options_(std::move(options)), templates_(options_.templates) {}

absl::StatusOr<CertificatePrinter> CertificatePrinter::Open(const ClientProfile& profile, Vault& vault,
                                                            std::vector<RecordId> ids,
                                                            PrinterOptions options) {
  if (options.check_at.empty()) options.check_at = profile.check_at;
  if (!options.warn) options.warn = profile.note;
  RETURN_IF_ERROR(CheckPrinterOptions(options));
  if (profile.check_at_code)
    RETURN_IF_ERROR(Annotate(ValidateCheckAddress(options.check_at, /*as_code=*/true), "check_at"));
  ASSIGN_OR_RETURN(const std::vector<uint64_t> numbers, AttestationsToPrint(vault, ids));

  CertificatePrinter printer(vault, std::move(ids), std::move(options));
  printer.has_address_code_ = profile.check_at_code;
  printer.state_ = identity::StateOfAgency(profile.agency);
  RETURN_IF_ERROR(printer.PrepareVisas(profile));
  if (printer.visas_.size() < numbers.size()) {
    // Without the network the codes are short ones, which need a network themselves.
    auto statements =
        printer.options_.statements ? printer.options_.statements(numbers) : GetStatements(profile, numbers);
    printer.signed_status_ = statements.status();
    if (statements.ok()) printer.statements_ = *std::move(statements);
  }
  if (printer.options_.form != "code") {
    ASSIGN_OR_RETURN(printer.issuer_, IssuerName(profile));
    ASSIGN_OR_RETURN(printer.letterhead_, KeptLetterhead(vault).Get());
    printer.is_specimen_ = IsTrainingNetwork(profile.genesis_file);
  }
  RETURN_IF_ERROR(HandOut(vault, Act::kPrint, printer.ids_, printer.options_.form));
  return printer;
}

absl::Status CertificatePrinter::PrepareVisas(const ClientProfile& profile) {
  for (const RecordId id : ids_) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault_->records().Record(id));
    if (IsEvisa(*held.record.type)) visas_.push_back(id);
  }
  if (visas_.empty()) return absl::OkStatus();
  std::ranges::sort(visas_);
  lists_ = ListsOf(profile);
  ASSIGN_OR_RETURN(signer_, SignerOfDocuments(profile));
  return absl::OkStatus();
}

absl::StatusOr<identity::Credential> CertificatePrinter::CredentialAt(size_t index) {
  ASSIGN_OR_RETURN(identity::Credential credential, vault_->records().Credential(ids_.at(index)));
  if (!statements_.empty()) credential.statement = statements_[index];
  return credential;
}

absl::Status CertificatePrinter::WarnOfMissingPlaceholders(const identity::RecordType& type) {
  ASSIGN_OR_RETURN(const SvgNode* const svg, templates_.Find(type, options_.language));
  std::string lacks;
  if (has_address_code_ && !HasAddressSquare(*svg))
    lacks = " has no <rect id=\"check_at_code\">, so its sheets lack the small QR code";
  if (!letterhead_.emblem.empty() && !HasEmblemSquare(*svg))
    lacks.append(lacks.empty() ? "" : "; it")
        .append(" has no <rect data-emblem=\"\">, so its sheets lack the letterhead's emblem");
  if (!lacks.empty()) WarnOnce(fmt::format("the template {}.{}.svg{}", type.name, options_.language, lacks));
  return absl::OkStatus();
}

void CertificatePrinter::WarnOnce(const std::string& warning) {
  if (warnings_.insert(warning).second) options_.warn(warning);
}

absl::StatusOr<std::string> CertificatePrinter::CodeText(const identity::Credential& credential,
                                                         double side) {
  ASSIGN_OR_RETURN(CertificateCode code, CodeOf(credential, side));
  const ledger::SignedStatement& said = credential.statement;
  if (code.is_weak) {
    WarnOnce(fmt::format(
        "to hold all promised lines beside {} voters' signatures, some codes have a weaker error correction: "
        "do not fold them. "
        "Fewer voters would help, and so would data-grows-to or a larger square in your own template",
        said.signatures.size()));
  }
  if (code.left_out.empty()) return std::move(code.text);
  constexpr size_t kMostNamed = 20;
  WarnOnce(warnings_.size() >= kMostNamed
               ? "the codes of further certificates lack promised lines, too"
               : fmt::format("the code of attestation {} has no room for {}, and does not confirm these "
                             "lines. Fewer voters, "
                             "or a larger square in your own template, would make room",
                             said.statement.attestation_number, fmt::join(code.left_out, ", ")));
  return std::move(code.text);
}

absl::Status CertificatePrinter::AddCode(size_t index, CertificatePage& page) {
  // The public page cannot compare a passport, so a visa does not name it.
  if (IsVisa(index)) {
    page.visa_for = state_;
    ASSIGN_OR_RETURN(page.code, Code(index));
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(const identity::Credential credential, CredentialAt(index));
  ASSIGN_OR_RETURN(const SvgNode* const svg, templates_.Find(*page.record.type, options_.language));
  ASSIGN_OR_RETURN(page.code, CodeText(credential, LargestCodeSide(*svg)));
  const ledger::SignedStatement& said = credential.statement;
  page.attested_date = PrintedDay(said.statement.attested_at_ms);
  page.status_date = said.signatures.empty() ? "" : PrintedDay(said.signatures[0].time_ms);
  page.is_suspended |= said.statement.status == ledger::Status::kSuspended;
  page.check_at = options_.check_at;
  page.check_at_code = has_address_code_;
  return absl::OkStatus();
}

absl::Status CertificatePrinter::Print(size_t index, const PrintPage& print) {
  ASSIGN_OR_RETURN(const HeldRecord held, vault_->records().Record(ids_[index]));
  ASSIGN_OR_RETURN(const Version version, vault_->records().Get(ids_[index]));
  RETURN_IF_ERROR(WarnOfMissingPlaceholders(*held.record.type));
  ASSIGN_OR_RETURN(const bool is_suspended, vault_->records().IsSuspended(version.attestation));
  ASSIGN_OR_RETURN(const bool is_deceased, is_suspended ? IsDeceased(*vault_, ids_[index]) : false);
  ASSIGN_OR_RETURN(const SvgNode* const svg, templates_.Find(*held.record.type, options_.language));
  const Letterhead letterhead = WithDefaultState(letterhead_, *svg, state_, options_.language);
  CertificatePage page{.record = held.record,
                       .language = options_.language,
                       .issuer = issuer_,
                       .attestation_number = std::to_string(version.attestation->value()),
                       .attested_date = PrintedDay(version.time_ms),
                       .code = "",
                       .number = held.AsRegistered(),
                       .letterhead = &letterhead,
                       .is_specimen = is_specimen_,
                       .is_suspended = is_suspended,
                       .is_deceased = is_deceased};
  RETURN_IF_ERROR(AddCode(index, page));
  if (page.is_suspended) ++suspended_count_;
  return print(page);
}

absl::StatusOr<std::string> CertificatePrinter::Code(size_t index) {
  if (IsVisa(index)) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault_->records().SettledRecord(ids_[index]));
    ASSIGN_OR_RETURN(const bool is_suspended, IsSuspendedVersion(*vault_, ids_[index]));
    if (is_suspended) return kSuspendedVisaHasNoSeal;
    ASSIGN_OR_RETURN(const auto on_ledger, PlaceOnLedger(*vault_, ids_[index]));
    return documents::IssueVdsNc(held.record, *signer_, StatusOfRecord(*vault_, ids_[index], lists_),
                                 on_ledger);
  }
  ASSIGN_OR_RETURN(const identity::Credential credential, CredentialAt(index));
  return CodeText(credential, kLargestCodeSide);
}

absl::StatusOr<std::vector<Bytes>> CertificatePrinter::Pdfs() {
  return RenderEachPdf(templates_, [&](const PrintPage& print) {
    for (size_t i = 0; i < ids_.size(); ++i) RETURN_IF_ERROR(Print(i, print));
    return absl::OkStatus();
  });
}

absl::StatusOr<Bytes> CertificatePrinter::Png(size_t index) {
  absl::StatusOr<Bytes> picture;
  RETURN_IF_ERROR(Print(index, [&](const CertificatePage& page) {
    picture = RenderPng(templates_, page, kPictureDotsPerInch);
    return picture.status();
  }));
  return picture;
}

absl::Status CertificatePrinter::WritePdf(const std::string& file, const Observer& observer) {
  return RenderPdf(templates_, file, [&](const PrintPage& print) {
    for (size_t i = 0; i < ids_.size(); ++i) {
      RETURN_IF_ERROR(Print(i, print));
      if (ids_.size() > 1) observer.progress(i + 1, ids_.size());
    }
    return absl::OkStatus();
  });
}

}  // namespace symbolon::office
