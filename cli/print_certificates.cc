#include "cli/print_certificates.h"

#include <fmt/format.h>

#include <functional>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/statements.h"
#include "files/atomic_file.h"
#include "office/certificate/code_text.h"
#include "office/certificate/render.h"
#include "office/vault/approvals.h"

namespace symbolon::cli {
namespace {

constexpr double kDotsPerInch = 200;

std::string Day(uint64_t time_ms) {
  return TimeText(time_ms).substr(0, 10);
}

absl::StatusOr<std::string> NumberOf(const Office& office, uint64_t id) {
  ASSIGN_OR_RETURN(const office::HeldRecord held, office.vault->Record(id));
  return held.number;
}

// Without the network the codes are short ones, which need a network themselves.
absl::StatusOr<std::vector<ledger::SignedStatement>> StatementsOf(const Console& console,
                                                                  const Office& office,
                                                                  const std::vector<uint64_t>& ids) {
  std::vector<uint64_t> numbers;
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const office::Version version, office.vault->Get(id));
    if (!version.attestation)
      return absl::FailedPreconditionError("a record is still on its way: publish it first");
    numbers.push_back(*version.attestation);
  }
  auto statements = GetStatements(office.profile, numbers);
  if (statements.ok()) return statements;
  console.Note(
      "the codes can only be checked with a network, because the nodes could not sign their status: " +
      std::string(statements.status().message()));
  return std::vector<ledger::SignedStatement>();
}

}  // namespace

absl::StatusOr<bool> PrintCertificates(const Console& console, const Office& office,
                                       const std::vector<uint64_t>& ids, const PrintOptions& o) {
  const bool is_picture = o.out.ends_with(".png");
  if (is_picture && ids.size() > 1)
    return absl::InvalidArgumentError("a PNG file has one page: write a PDF file");
  ASSIGN_OR_RETURN(const std::vector<ledger::SignedStatement> statements, StatementsOf(console, office, ids));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(office.profile));
  const ledger::Agency* const agency = trust.registry().FindAgency(office.profile.agency);
  RETURN_IF_ERROR(office::HandOut(*office.vault, office::Act::kPrint, ids, is_picture ? "png" : "pdf"));

  const auto print_all = [&](const office::PrintPage& print) {
    for (size_t i = 0; i < ids.size(); ++i) {
      ASSIGN_OR_RETURN(identity::Credential credential, office.vault->Credential(ids[i]));
      if (!statements.empty()) credential.statement = statements[i];
      const ledger::SignedStatement& said = credential.statement;
      ASSIGN_OR_RETURN(const std::string code, office::CodeText(credential));
      office::CertificatePage page{credential.record,
                                   o.language,
                                   agency == nullptr ? office.profile.agency : agency->display_name,
                                   std::to_string(said.statement.attestation_number),
                                   Day(said.statement.attested_at_ms),
                                   code,
                                   o.check_at};
      ASSIGN_OR_RETURN(page.number, NumberOf(office, ids[i]));
      if (!said.signatures.empty()) page.status_date = Day(said.signatures[0].time_ms);
      RETURN_IF_ERROR(print(page));
    }
    return absl::OkStatus();
  };
  office::Templates templates(o.templates);
  const auto print_picture = [&](const office::CertificatePage& page) -> absl::Status {
    ASSIGN_OR_RETURN(const Bytes picture, office::RenderPng(templates, page, kDotsPerInch));
    return files::WriteFileAtomically(o.out, picture, 0600);
  };
  RETURN_IF_ERROR(is_picture ? print_all(print_picture) : office::RenderPdf(templates, o.out, print_all));
  return !statements.empty();
}

}  // namespace symbolon::cli
