#include "client/audit/last_export.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <optional>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/audit/audit.h"
#include "client/audit/chronicle.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "ledger/checkpoint/checkpoint.h"

namespace symbolon {
namespace {

// An editor may have indented the lines, or changed their ends.
std::optional<ledger::Checkpoint> LastCheckpointIn(std::string_view text, const std::string& origin) {
  std::vector<std::string> lines = absl::StrSplit(std::string(text), '\n');
  for (std::string& line : lines) absl::StripAsciiWhitespace(&line);
  std::optional<ledger::Checkpoint> last;
  for (size_t i = 0; i + 2 < lines.size(); ++i) {
    if (lines[i] != origin) continue;
    const auto one = ledger::ParseCheckpoint(fmt::format("{}\n{}\n{}\n", origin, lines[i + 1], lines[i + 2]));
    if (one.ok() && (!last || one->size > last->size)) last = *one;
  }
  return last;
}

}  // namespace

absl::StatusOr<LastExport> ReadLastExport(const Observer& observer, const std::string& folder) {
  std::vector<ledger::SnapshotSegment> segments;
  const auto take = [&](const ledger::State& state) {
    const ledger::StatusRegister& all = state.statuses();
    for (uint64_t i = 0; i < ledger::SegmentCount(all.count()); ++i) {
      segments.push_back(
          {i, state.applied_index(), all.count(), ledger::CompressSegment(ledger::CopySegment(all, i))});
    }
  };
  Observer quiet = observer;
  quiet.note = NoNote;  // that no trust bundle is given
  Chronicle chronicle({});
  ASSIGN_OR_RETURN(Audited audit, AuditBundle(quiet, folder, "", "", &chronicle, "", take));
  if (!audit.Agrees())
    return absl::InvalidArgumentError(folder + " is damaged: `symbolon audit --bundle` says where");
  ledger::Trust& trust = *audit.trust;
  RETURN_IF_ERROR(SetDate(audit.head, folder, trust));
  const ledger::SignedHead& head = trust.date()->head;
  ASSIGN_OR_RETURN(ledger::StatusSnapshot statuses,
                   ledger::StatusSnapshot::Assemble(segments, {head, head.head.size, {}}));
  return LastExport{folder, std::move(trust), std::move(statuses), chronicle.rejected()};
}

absl::Status CheckAgreedEnd(const std::string& agreement_file, const ledger::Genesis& successor,
                            const ledger::Genesis& former, const ledger::Head& head) {
  constexpr size_t kMaxAgreementBytes = 64 << 20;
  constexpr char kPage[] = "docs/operating/lost-majority.md";
  if (successor.agreement == Digest{}) {
    return absl::InvalidArgumentError(fmt::format(
        "{} was founded without an agreement, so it succeeds no network: {}", successor.origin, kPage));
  }
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(agreement_file, kMaxAgreementBytes));
  if (Sha256(text) != successor.agreement) {
    return absl::InvalidArgumentError(fmt::format("{} is not the agreement of {}, whose SHA-256 is {}",
                                                  agreement_file, successor.origin,
                                                  ToHex(successor.agreement)));
  }
  const std::optional<ledger::Checkpoint> end = LastCheckpointIn(text, former.origin);
  if (!end) {
    return absl::InvalidArgumentError(
        fmt::format("{} has no checkpoint of {}, so that is not the predecessor: {}", agreement_file,
                    former.origin, kPage));
  }
  if (head.size < end->size) {
    return WithReason(
        absl::FailedPreconditionError(fmt::format("this ends with entry {}, but the agreed end is entry {}, "
                                                  "so it may lack revocations: get the export "
                                                  "from which the agreement was made",
                                                  head.size, end->size)),
        "before_agreed_end");
  }
  if (head.size > end->size || head.ledger_root == end->root) return absl::OkStatus();
  return absl::InvalidArgumentError("this is another ledger than the one in " + agreement_file);
}

}  // namespace symbolon
