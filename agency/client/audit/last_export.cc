#include "client/audit/last_export.h"

#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "client/audit/audit.h"
#include "client/profile.h"

namespace symbolon {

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
  ASSIGN_OR_RETURN(Audited audit, AuditBundle(quiet, folder, "", "", nullptr, "", take));
  if (!audit.Agrees())
    return absl::InvalidArgumentError(folder + " is damaged: `symbolon audit --bundle` says where");
  ledger::Trust& trust = *audit.trust;
  RETURN_IF_ERROR(SetDate(audit.head, folder, trust));
  const ledger::SignedHead& head = trust.date()->head;
  ASSIGN_OR_RETURN(ledger::StatusSnapshot statuses,
                   ledger::StatusSnapshot::Assemble(segments, {head, head.head.size, {}}));
  return LastExport{folder, std::move(trust), std::move(statuses)};
}

}  // namespace symbolon
