#pragma once
// Makes the QR codes and printable certificates for records in an office's vault.

#include <absl/status/statusor.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "client/profile/profile.h"
#include "ledger/proofs/statement.h"
#include "office/certificate/letterhead.h"
#include "office/certificate/render.h"
#include "office/certificate/templates.h"
#include "office/executor/publish_lists.h"
#include "office/vault/vault.h"
#include "office/wallet/documents.h"

namespace symbolon::office {

struct PrinterOptions {
  std::string language = "en";
  std::string templates = {};  // the folder with the office's customised templates
  std::string check_at = {};   // the URL of the public check page; by default taken from the profile
  std::string form = "pdf";    // the output format to record in the audit log: pdf, png or code
  // Supplies the status of the given attestations (published records), signed by the voting nodes ("voters"). If it is
  // null, the printer asks the voters.
  std::function<absl::StatusOr<std::vector<ledger::SignedStatement>>(const std::vector<uint64_t>&)>
      statements = {};
  Note warn = {};  // receives each warning once; by default the profile's note does
};

// Fails with InvalidArgument for an unsupported language, or an address that cannot be printed. It needs neither vault
// nor network, so a caller can check before it publishes.
absl::Status CheckPrinterOptions(const PrinterOptions& options);

// Returns a sample birth certificate with this letterhead as a PNG file. Its code confirms nothing. It needs no
// network.
absl::StatusOr<Bytes> PreviewLetterhead(const ClientProfile& profile, const Letterhead& letterhead,
                                        const PrinterOptions& options);

// Each `index` is a position in the `ids` given to Open, from 0. Not thread-safe.
class CertificatePrinter {
 public:
  // Prepares to print these versions: asks the voters to sign their status, applies the approval rules, and logs the
  // printing. Fails with FailedPrecondition for a version that is not published yet. `vault` must outlive the printer.
  static absl::StatusOr<CertificatePrinter> Open(const ClientProfile& profile, Vault& vault,
                                                 std::vector<RecordId> ids, PrinterOptions options = {});

  // Returns OK if the voters have signed, so that the codes can be checked offline. Otherwise it returns why they have
  // not.
  const absl::Status& signed_status() const { return signed_status_; }

  // Lists the versions that are eVisas. Their QR code is an ICAO seal, whose status comes from the office's status list
  // instead of the voters' signatures.
  const std::vector<RecordId>& visas() const { return visas_; }

  // Returns the text of the QR code, for `symbolon verify`. It draws nothing.
  absl::StatusOr<std::string> Code(size_t index);
  // Returns one certificate as the bytes of a PNG file.
  absl::StatusOr<Bytes> Png(size_t index);
  // Returns the bytes of one PDF file for each certificate.
  absl::StatusOr<std::vector<Bytes>> Pdfs();
  // Writes all certificates into one file that only its owner may read, in constant memory. Progress counts sheets.
  absl::Status WritePdf(const std::string& file, const Observer& observer = {});

  // Counts the certificates printed so far that are marked as suspended or deceased.
  uint64_t suspended_count() const { return suspended_count_; }

 private:
  CertificatePrinter(Vault& vault, std::vector<RecordId> ids, PrinterOptions options);
  absl::StatusOr<identity::Credential> CredentialAt(size_t index);
  absl::Status PrepareVisas(const ClientProfile& profile);
  bool IsVisa(size_t index) const { return std::ranges::binary_search(visas_, ids_.at(index)); }
  void WarnOnce(const std::string& warning);
  // Warns if a square of `side` millimetres has no room for all promised attributes.
  absl::StatusOr<std::string> CodeText(const identity::Credential& credential, double side);
  absl::Status AddCode(size_t index, CertificatePage& page);
  // Warns if the template lacks the placeholder for the emblem or for the small QR code.
  absl::Status WarnOfMissingPlaceholders(const identity::RecordType& type);
  absl::Status Print(size_t index, const PrintPage& print);

  Vault* vault_;
  std::vector<RecordId> ids_;
  PrinterOptions options_;
  Templates templates_;
  std::set<std::string> warnings_;
  std::string issuer_;
  Letterhead letterhead_;
  bool is_specimen_ = false;                         // true on a training network
  bool has_address_code_ = false;                    // whether a second QR code holds the check page's URL
  std::vector<ledger::SignedStatement> statements_;  // one for each version, or none
  absl::Status signed_status_;
  uint64_t suspended_count_ = 0;
  std::vector<RecordId> visas_;                      // ascending
  std::optional<documents::DocumentSigner> signer_;  // set only if there are visas
  OfficeLists lists_;
  std::string state_;  // the country of the agency
};

}  // namespace symbolon::office
