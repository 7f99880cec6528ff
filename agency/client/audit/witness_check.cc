#include "client/audit/witness_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "ledger/checkpoint/checkpoint.h"

namespace symbolon {
namespace {

// `beyond` is the size of a cosigned checkpoint that is larger than the audited ledger, or 0.
absl::Status NotCosigned(const ledger::VerifierKey& witness, uint64_t beyond, const Audited& audit) {
  std::string why;
  if (beyond != 0) {
    why = fmt::format(
        "the witness {} has cosigned {} entries, but this ledger has only {}: audit a newer export, or a "
        "node that "
        "is not behind",
        witness.name(), beyond, audit.report.entries);
  } else {
    why = fmt::format(
        "{} a cosignature of this ledger by the witness {}. It may have cosigned another history: check the "
        "key, and the status of the node that asks the witness{}",
        audit.of_export ? "the export lacks" : "no node that answers has", witness.name(),
        audit.of_export ? ". Then export again, with --profile" : "");
  }
  return WithReason(absl::UnavailableError(why), "not_cosigned");
}

bool IsKeyOfMember(const ledger::VerifierKey& witness, const ledger::Registry& registry) {
  return std::ranges::any_of(registry.members(), [&](const auto& member) {
    return member.node->cosigning_key == witness.key() || member.node->log_key == witness.key();
  });
}

}  // namespace

absl::StatusOr<ledger::VerifierKey> ParseWitnessKey(const std::string& text) {
  absl::StatusOr<ledger::VerifierKey> key = ledger::VerifierKey::Parse(text);
  if (key.ok() && key->type() == ledger::SignatureType::kCosignature) return key;
  return absl::InvalidArgumentError(text +
                                    " is no key of a witness: give its key for cosignatures, NAME+ID+KEY, as "
                                    "under [[witness]] in node.toml");
}

absl::Status CheckWitness(const ledger::VerifierKey& witness, const std::vector<ledger::SignedNote>& notes,
                          const ProveConsistency& prove, Audited& audit) {
  if (IsKeyOfMember(witness, audit.trust->registry()))
    return absl::InvalidArgumentError(witness.name() + " is a node of this network, and no outside witness");
  ledger::AuditReport& report = audit.report;
  std::optional<Witnessed> newest;
  uint64_t beyond = 0;
  for (const ledger::SignedNote& note : notes) {
    const auto signatures = ledger::VerifyNote(note, {&witness, 1});
    const auto checkpoint = ledger::ParseCheckpoint(note.text);
    // A witness cosigns other logs with the same key.
    if (!signatures.ok() || !checkpoint.ok() || checkpoint->origin != audit.trust->genesis().origin) continue;
    const uint64_t size = checkpoint->size, time_ms = signatures->front().time_s * 1000;
    if (size > report.entries) beyond = size;
    if (size == 0 || size > report.entries) continue;
    ASSIGN_OR_RETURN(const ledger::Proof proof, prove(size, report.entries));
    if (!ledger::VerifyConsistency(size, report.entries, checkpoint->root, report.root, proof).ok()) {
      ledger::AuditFinding& finding = report.finding.emplace();
      finding.check = ledger::AuditCheck::kHead;
      finding.entry_index = size;
      finding.detail = fmt::format(
          "at {} the witness {} cosigned a ledger of {} entries, which this one does not continue. Follow "
          "Disputes "
          "in the manual (docs/operating/disputes.md)",
          TimeText(time_ms), witness.name(), size);
      return absl::OkStatus();
    }
    if (!newest || time_ms > newest->time_ms) newest = Witnessed{witness.name(), size, time_ms};
  }
  if (!newest) return NotCosigned(witness, beyond, audit);
  newest->age_ms = std::max(NowMs(), newest->time_ms) - newest->time_ms;
  audit.witnessed.push_back(*newest);
  return absl::OkStatus();
}

}  // namespace symbolon
