#include "app/papers/certificates.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_replace.h>
#include <absl/time/time.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <functional>

#include "app/core/context.h"
#include "app/operations/records.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "client/trust/training.h"
#include "files/atomic_file.h"
#include "office/certificate/emblem.h"
#include "office/certificate/printer.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::app {
namespace {

absl::Status AddValidInRange(office::Vault& vault, const std::string& range, std::vector<RecordId>& ids) {
  const size_t dash = range.find('-');
  uint64_t first = 0, last = 0;
  if (!absl::SimpleAtoi(range.substr(0, dash), &first) ||
      !absl::SimpleAtoi(dash == std::string::npos ? range : range.substr(dash + 1), &last)) {
    return absl::InvalidArgumentError("write --attestation 158, or --attestation 20-158 for several");
  }
  for (uint64_t number = first; number <= last; ++number) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id,
                     vault.records().ByAttestation(AttestationNumber{number}));
    ASSIGN_OR_RETURN(const office::Access access,
                     id ? vault.records().AccessTo(*id) : office::Access::kHidden);
    if (access == office::Access::kHidden)
      return absl::NotFoundError(fmt::format("the vault has no record with attestation {}", number));
    ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(*id));
    if (version.standing == office::Standing::kValid) ids.push_back(*id);
  }
  return absl::OkStatus();
}

// Returns the start and the end of a period such as "2024-01", in Unix milliseconds. It is empty if no unit fits the text.
template <typename Unit, typename... Finer>
std::pair<uint64_t, uint64_t> ParsePeriod(const std::string& text) {
  const auto ms = [](Unit time) {
    return std::max<int64_t>(0, absl::ToUnixMillis(absl::FromCivil(time, absl::UTCTimeZone())));
  };
  if (Unit start; absl::ParseCivilTime(text, &start) && start.year() <= 9999)
    return {ms(start), ms(start + 1)};
  if constexpr (sizeof...(Finer) > 0) return ParsePeriod<Finer...>(text);
  return {};
}

absl::Status AddPublishedIn(office::Vault& vault, const std::string& period, std::vector<RecordId>& ids) {
  // Replies write a time as "2024-01-12 09:30:00 UTC".
  const std::string iso = absl::StrReplaceAll(period, {{" UTC", ""}, {" ", "T"}});
  const auto [from_ms, to_ms] = ParsePeriod<absl::CivilYear, absl::CivilMonth, absl::CivilDay,
                                            absl::CivilHour, absl::CivilMinute, absl::CivilSecond>(iso);
  if (to_ms == 0 && ids.empty())
    return absl::NotFoundError("there is no such day: write it as YYYY-MM-DD, such as 2026-12-29");
  ASSIGN_OR_RETURN(const std::vector<RecordId> published, vault.records().PublishedBetween(from_ms, to_ms));
  for (const RecordId id : published) {
    ASSIGN_OR_RETURN(const office::Access access, vault.records().AccessTo(id));
    if (access != office::Access::kHidden) ids.push_back(id);
  }
  return absl::OkStatus();
}

// Relatives need the certificates of the deceased, which are printed with a mark.
absl::StatusOr<std::vector<RecordId>> WithoutSuspended(office::Vault& vault,
                                                       const std::vector<RecordId>& ids) {
  std::vector<RecordId> kept;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(id));
    ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(version.attestation));
    ASSIGN_OR_RETURN(const bool is_printed, is_suspended ? office::IsDeceased(vault, id) : true);
    if (is_printed) kept.push_back(id);
  }
  return kept;
}

absl::StatusOr<std::vector<RecordId>> SelectToPrint(office::Vault& vault, const PrintCertificates& request) {
  std::vector<RecordId> ids;
  for (const std::string& number : request.words) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.search().FindValid(number));
    if (!id) {
      // The error may be logged, so it gives the number's position instead.
      const std::string which = request.words.size() == 1
                                    ? "this number"
                                    : fmt::format("the number at position {}", ids.size() + 1);
      return absl::NotFoundError("no valid record has " + which +
                                 ", or several have: try `symbolon records find`");
    }
    ids.push_back(*id);
  }
  for (const std::string& range : request.attestation) RETURN_IF_ERROR(AddValidInRange(vault, range, ids));
  if (!request.published.empty()) RETURN_IF_ERROR(AddPublishedIn(vault, request.published, ids));
  return ids;
}

absl::StatusOr<office::LetterheadChange> WantedLetterhead(const SetLetterhead& request) {
  office::LetterheadChange change;
  for (const std::string& part : request.remove) RETURN_IF_ERROR(change.Set(part, ""));
  if (request.state) RETURN_IF_ERROR(change.Set("state", *request.state));
  if (request.state_english) RETURN_IF_ERROR(change.Set("state_english", *request.state_english));
  if (request.officer) RETURN_IF_ERROR(change.Set("officer", *request.officer));
  if (request.officer_title) RETURN_IF_ERROR(change.Set("officer_title", *request.officer_title));
  if (!request.emblem) return change;
  const absl::StatusOr<Bytes> picture = files::ReadWholeFile(*request.emblem, office::kLargestEmblemFile);
  if (absl::IsResourceExhausted(picture.status()))
    return WithReason(absl::InvalidArgumentError("the emblem has more than 2 MiB"), "emblem_too_large");
  RETURN_IF_ERROR(picture.status());
  if (picture->empty())
    return WithReason(absl::InvalidArgumentError("the emblem's file is empty"), "emblem_blank");
  RETURN_IF_ERROR(change.Set("emblem", *picture));
  return change;
}

}  // namespace

absl::StatusOr<PrintCertificates::Reply> PrintCertificates::Run(Context& context) const {
  context.SaveIfApprovalNeeded(*this);
  if (out.empty()) return absl::InvalidArgumentError("--out is required");
  if (!words.empty() && !published.empty()) return absl::InvalidArgumentError("RECORD excludes --published");
  RETURN_IF_ERROR(CheckCanWrite(out));
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const std::vector<RecordId> selected, SelectToPrint(context.vault(), *this));
  if (selected.empty()) return absl::NotFoundError("there is nothing to print: no such record is valid");
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                   withhold_suspended ? WithoutSuspended(context.vault(), selected) : selected);
  if (ids.empty())
    return WithReason(absl::NotFoundError("there is nothing to print: all these records are suspended"),
                      "all_suspended");
  ASSIGN_OR_RETURN(const auto open, OpenTasksOf(context.vault(), ids));
  std::vector<uint64_t> to_review;
  for (size_t page = 0; page < ids.size(); ++page) {
    if (open.at(ids[page]).needs_review) to_review.push_back(page + 1);
  }
  const bool is_picture = out.ends_with(".png");
  if (is_picture && ids.size() > 1)
    return absl::InvalidArgumentError("a PNG file has one page: write a PDF file");
  const office::PrinterOptions how{
      language, templates, check_at, is_picture ? "png" : "pdf", {}, context.options().warn};
  ASSIGN_OR_RETURN(auto printer,
                   office::CertificatePrinter::Open(context.profile(), context.vault(), ids, how));
  const CallOptions& options = context.options();
  if (!printer.signed_status().ok()) {
    options.warn(
        "the codes can only be checked with a network, because the nodes could not sign their status: " +
        std::string(printer.signed_status().message()));
  }
  if (is_picture) {
    ASSIGN_OR_RETURN(const Bytes picture, printer.Png(0));
    RETURN_IF_ERROR(files::WriteFileAtomically(out, picture, 0600));
  } else {
    const std::string extension =
        absl::AsciiStrToLower(std::filesystem::path(out.c_str()).extension().string());
    if (!extension.empty() && extension != ".pdf")
      options.warn("warning: the file is a PDF, so end its name in .pdf");
    RETURN_IF_ERROR(printer.WritePdf(out, {options.note, std::bind_front(options.progress, "printing")}));
  }
  if (!printer.visas().empty()) RenewStatusListsOf(context, printer.visas());
  return Reply{
      ids.size(), printer.signed_status().ok(), out, printer.suspended_count(), selected.size() - ids.size(),
      to_review};
}

absl::StatusOr<SetLetterhead::Reply> SetLetterhead::Run(Context& context) const {
  if (!preview.empty() && !preview.ends_with(".png"))
    return absl::InvalidArgumentError("a preview is a PNG file: its name must end in .png");
  RETURN_IF_ERROR(office::CheckPrinterOptions({language, templates}));
  ASSIGN_OR_RETURN(const office::LetterheadChange change, WantedLetterhead(*this));
  RETURN_IF_ERROR(context.OpenProfile());
  const ClientProfile& profile = context.profile();
  if (profile.role != "registrar")
    return absl::InvalidArgumentError("a letterhead needs a registrar's profile");
  const bool saves = !check && !change.empty();
  office::Letterhead now;
  // Somebody who only looks must not create a vault.
  if (saves || HasVault(profile)) {
    RETURN_IF_ERROR(context.OpenVault({.create = true}));
    ASSIGN_OR_RETURN(now, office::KeptLetterhead(context.vault()).Get());
  }
  change.ApplyTo(now);
  if (!preview.empty()) {
    ASSIGN_OR_RETURN(const Bytes picture, office::PreviewLetterhead(profile, now, {language, templates}));
    RETURN_IF_ERROR(files::WriteFileAtomically(preview, picture, 0600));
  }
  if (saves) {
    ASSIGN_OR_RETURN(now, office::KeptLetterhead(context.vault()).Change(change));
  }
  if (!emblem_out.empty() && !now.emblem.empty())
    RETURN_IF_ERROR(files::WriteFileAtomically(emblem_out, now.emblem, 0600));
  const bool is_specimen = IsTrainingNetwork(profile.genesis_file);
  return Reply{saves,       is_specimen,       now.state,          now.state_english,
               now.officer, now.officer_title, !now.emblem.empty()};
}

}  // namespace symbolon::app
