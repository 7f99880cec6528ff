// `symbolon records certificate` and `symbolon records template`: what people get on paper.

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/office.h"
#include "cli/print_certificates.h"
#include "client/files.h"
#include "identity/catalogue/catalogue.h"
#include "office/certificate/templates.h"

namespace symbolon::cli {
namespace {

struct CertificateOptions {
  OfficeOptions office;
  std::vector<std::string> records;
  std::string published;                  // a day
  std::vector<std::string> attestations;  // "158", or "20-158"
  PrintOptions print;
  std::string type;
};

// Those of them that are valid.
absl::Status AddAttestations(office::Vault& vault, const std::string& range, std::vector<uint64_t>& ids) {
  const size_t dash = range.find('-');
  uint64_t first = 0, last = 0;
  if (!absl::SimpleAtoi(range.substr(0, dash), &first) ||
      !absl::SimpleAtoi(dash == std::string::npos ? range : range.substr(dash + 1), &last)) {
    return absl::InvalidArgumentError("write --attestation 158, or --attestation 20-158 for several");
  }
  for (uint64_t number = first; number <= last; ++number) {
    ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault.ByAttestation(number));
    if (!id) return absl::NotFoundError(fmt::format("the vault has no record with attestation {}", number));
    ASSIGN_OR_RETURN(const office::Version version, vault.Get(*id));
    if (version.standing == office::Standing::kValid) ids.push_back(*id);
  }
  return absl::OkStatus();
}

// The versions that are to be printed, in the order in which they were asked for or published.
absl::StatusOr<std::vector<uint64_t>> Chosen(office::Vault& vault, const CertificateOptions& o) {
  std::vector<uint64_t> ids;
  for (const std::string& record : o.records) {
    ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault.FindValid(record));
    if (!id) return absl::NotFoundError("a certificate is printed for one valid record: give its number");
    ids.push_back(*id);
  }
  for (const std::string& range : o.attestations) RETURN_IF_ERROR(AddAttestations(vault, range, ids));
  if (o.published.empty()) return ids;
  for (uint64_t last = 0;;) {
    ASSIGN_OR_RETURN(const std::vector<office::DueChange> valid, vault.Valid(last, 1000));
    if (valid.empty()) return ids;
    last = valid.back().id;
    for (const office::DueChange& version : valid) {
      ASSIGN_OR_RETURN(const office::Version found, vault.Get(version.id));
      if (TimeText(found.time_ms).starts_with(o.published)) ids.push_back(version.id);
    }
  }
}

absl::StatusOr<ExitCode> Certificate(const Console& console, const CertificateOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, Chosen(*office.vault, o));
  if (ids.empty()) return absl::NotFoundError("there is nothing to print: no such record is valid");
  ASSIGN_OR_RETURN(const bool is_signed, PrintCertificates(console, office, ids, o.print));
  console.Good(
      fmt::format("{} {} in {}", ids.size(), ids.size() == 1 ? "certificate" : "certificates", o.print.out));
  console.Object({{"ok", true}, {"pages", ids.size()}, {"offline", is_signed}, {"file", o.print.out}});
  return kOk;
}

absl::StatusOr<ExitCode> Template(const Console& console, const CertificateOptions& o) {
  const identity::RecordType* const type = identity::FindRecordType(o.type);
  if (type == nullptr) return absl::InvalidArgumentError("no record type has this name: try birth");
  ASSIGN_OR_RETURN(const std::string file, office::WriteTemplate(o.print.templates, *type, o.print.language));
  console.Good(fmt::format("{} is yours to change; print with --templates {}", file, o.print.templates));
  console.Object({{"ok", true}, {"file", file}});
  return kOk;
}

}  // namespace

void AddCertificate(CLI::App& records, Context& context) {
  auto o = std::make_shared<CertificateOptions>();
  CLI::App* print = records.add_subcommand("certificate", "Print certificates, as PDF or PNG");
  auto* numbers = print->add_option("RECORD", o->records, "Record numbers");
  print->add_option("--published", o->published, "All that were published on this day (YYYY-MM-DD, UTC)")
      ->excludes(numbers);
  print->add_option("--attestation", o->attestations,
                    "Attestation number or range, such as 158 or 20-158; may be repeated");
  print->add_option("--out", o->print.out, "File to write: .pdf or .png")->required();
  print->add_option("--language", o->print.language, "en, th, bn, ar, vi, fil, fr, es or pt")
      ->capture_default_str();
  print->add_option("--templates", o->print.templates, "Directory of custom templates");
  print->add_option("--check-at", o->print.check_at,
                    "URL to print, where anybody can verify the QR code (default: check_at of the profile)");
  AddOfficeOptions(*print, o->office);
  AddReasonOptions(*print, o->office);
  OnRun(print, context, [=](const Console& console) { return Certificate(console, *o); });

  CLI::App* write = records.add_subcommand("template", "Export a certificate template for editing");
  write->add_option("TYPE", o->type, "Record type, such as birth")->required();
  write->add_option("--language", o->print.language, "en, th, bn, ar, vi, fil, fr, es or pt")
      ->capture_default_str();
  write->add_option("--templates", o->print.templates, "Directory to write it into")->required();
  OnRun(write, context, [=](const Console& console) { return Template(console, *o); });
}

}  // namespace symbolon::cli
