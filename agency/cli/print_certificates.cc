#include "cli/print_certificates.h"

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "office/certificate/printer.h"

namespace symbolon::cli {

absl::StatusOr<bool> PrintCertificates(const Console& console, const Office& office,
                                       const std::vector<uint64_t>& ids, const PrintOptions& o) {
  const bool is_picture = o.out.ends_with(".png");
  if (is_picture && ids.size() > 1)
    return absl::InvalidArgumentError("a PNG file has one page: write a PDF file");
  const office::PrinterOptions options{o.language, o.templates, o.check_at, is_picture ? "png" : "pdf"};
  ASSIGN_OR_RETURN(office::CertificatePrinter printer,
                   office::CertificatePrinter::Open(office.profile, *office.vault, ids, options));
  if (!printer.signed_status().ok()) {
    console.Note(
        "the codes can only be checked with a network, because the nodes could not sign their status: " +
        std::string(printer.signed_status().message()));
  }
  if (is_picture) {
    ASSIGN_OR_RETURN(const Bytes picture, printer.Png(0));
    RETURN_IF_ERROR(files::WriteFileAtomically(o.out, picture, 0600));
  } else {
    RETURN_IF_ERROR(printer.WritePdf(o.out, console.Watch("printing")));
  }
  return printer.signed_status().ok();
}

}  // namespace symbolon::cli
