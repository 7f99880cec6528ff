#pragma once
// The types with which the audit log and the rules describe an action: its kind, who does it, to which records, and
// why.

#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "office/model/cause.h"
#include "office/model/ids.h"
#include "office/model/source.h"

namespace symbolon::office {

// The kinds of audit events. Vaults and exports store their names, not their numbers.
enum class Act : uint8_t {
  kPublish,
  kCorrect,
  kReissue,
  kSuspend,
  kReinstate,
  kRevoke,
  kErase,
  kPrint,
  kExport,
  kSubmit,    // A status transaction is about to be sent. The next log line says what the ledger accepted.
  kWithdraw,  // The ledger has rejected the change in an earlier log line.
  kExpire,
  kDrop,  // A restored version is dropped, because it was replaced after the backup.
  kBackUp,
  kRestore,
  kChangeLock,  // The vault's encryption key, passphrase or key file is changed.
  kBeginLog,
  kExportLog,
  kLogIn,
  kLockOut,
  kAddClerk,
  kRemoveClerk,
  kSetPassphrase,
  kSetRule,
  kRequest,
  kApprove,
  kReject,
  kSetLetterhead,
  kLapse,  // An approval request is closed without being carried out or rejected.
  kHold,   // A change on the ledger that this vault has not made awaits a clerk's decision.
  kRelease,  // A clerk has unblocked the publishing or the notices that were stopped because a restore had lost records.
  kSearch,
  kView,
  kRestrict,
  kUnrestrict,
  kSetOffices,
  kMigrate,
  kMerge,
  kSetPartner,
  kReceive,   // A partner state's notice of a death, birth or marriage has arrived.
  kSettle,    // A notice is closed.
  kWithhold,  // A notice is withheld from a partner state.
  kLookUp,    // AuditEvent::detail has the issuer, the purpose and the number of people.
  kRenumber,
  kHandOver,  // Records are transferred to another office.
  kUndo,      // The import of a table is undone.
  kSetRetention,
  kMoveClerk,
  kOverride,  // A clerk has published records despite an objection, which AuditEvent::detail names.
  kList,  // Records were shown as rows of a list. AuditEvent::detail names the operation that showed them.
};

std::span<const std::string_view> ActNames();
std::string_view ActName(Act act);
std::optional<Act> ActNamed(std::string_view name);
// Tells whether the act only says that somebody has found, opened or been shown records.
inline bool IsReading(Act act) {
  return act == Act::kSearch || act == Act::kView || act == Act::kList;
}
// Tells whether an office can demand an approval for the act.
inline bool MayNeedApproval(Act act) {
  return act <= Act::kExport || act == Act::kUnrestrict;
}

struct Actor {
  enum class Kind : uint8_t {
    kSystemUser,
    kConnector,  // an automatic import, such as from OpenCRVS or a watched folder
    kClerk,
    kAuditor,
    kService,  // a caller with a named token
    kNobody,   // sees no record, and can log and change nothing
  };
  Kind kind = Kind::kNobody;
  std::string name{};
  // A value that changes with the actor's passphrase, token or office. A change invalidates the actor's sessions.
  std::string stamp{};
  // The office that owns the actor's new records. This office and the offices below it are the actor's jurisdiction.
  OfficeId office{};
  bool is_exempt = false;         // The actor is a service that needs no approvals.
  bool is_visiting = false;       // The actor works for `office`, but belongs to an office above it.
  bool is_unnamed_token = false;  // The connector is a caller of the service without a named token.
  bool prints_anywhere = false;   // The token may hand out other offices' records, if clerks may.
  bool is_supervisor = false;     // The clerk also manages the staff of the jurisdiction.

  bool operator==(const Actor&) const = default;
};

// Returns "system_user", "connector", "clerk", "auditor" or "service".
std::string_view KindName(Actor::Kind kind);
// Returns a person with the role "clerk", "supervisor" or "auditor", and nothing for another role.
std::optional<Actor> PersonWithRole(std::string_view role, std::string name, OfficeId office);

inline constexpr size_t kMaxReasonBytes = 2000;
inline constexpr char kGroundDeath[] = "death";
inline constexpr std::array<std::string_view, 9> kGrounds = {"error",     "duplicate",   "fraud",
                                                             "lost",      "court_order", "holder_request",
                                                             "retention", kGroundDeath,  "cessation"};

struct Why {
  std::string ground{};  // the category, from kGrounds or empty; stays in the log permanently
  std::string reason{};  // free text; destroyed when any record that it concerns is erased

  // Fails with InvalidArgument for an unknown ground, and for a reason that is too long or not UTF-8.
  absl::Status Check() const;
  bool operator==(const Why&) const = default;
};

class LapseGuard;

// Says in whose name an audit event is written, why, and who has approved it.
struct Author {
  Actor actor{};
  Why why{};
  std::string approver{};
  uint64_t publication = 0;  // the table import that the changes belong to, unless 0 or kUndoing
  Source source{};           // the register that the records were imported from, if any
  const LapseGuard* lapse_guard = nullptr;  // If set, it is asked before an act ends requests (approval.h).
  uint64_t request = 0;                     // the request that `approver` has approved
  // The value of `publication` for changes that undo an import.
  static constexpr uint64_t kUndoing = UINT64_MAX;

  // Returns the cause of suspension that this author's table sets.
  Cause TableCause() const { return Cause::OfTable(source.name, Cause::OfGround(why.ground).kind); }
  bool operator==(const Author&) const = default;
};

// Holds a set of record ids as ascending ranges.
class IdRanges {
 public:
  using Range = std::pair<RecordId, RecordId>;  // Both ends are included.

  IdRanges() = default;
  // Accepts the ids in any order, and ignores repetitions.
  static IdRanges Of(std::vector<RecordId> ids);
  static IdRanges Span(RecordId first, uint64_t count);
  // Reads what Text returns, and returns nothing for other text.
  static std::optional<IdRanges> Parse(std::string_view text);

  // Adds the ids of `more`. That is quick if they follow all others.
  void Add(const IdRanges& more);

  std::string Text() const;  // An example is "3 7-12".
  uint64_t count() const;
  bool Has(RecordId id) const;
  // Returns up to `most` ids, the smallest first.
  std::vector<RecordId> First(size_t most) const;
  // Splits the set into one or more parts of at most `most` ranges each.
  std::vector<IdRanges> Split(size_t most) const;
  const std::vector<Range>& ranges() const { return ranges_; }

 private:
  std::vector<Range> ranges_;
};

// Writes attestation numbers in the form of IdRanges::Text.
inline std::string RangesText(const std::vector<AttestationNumber>& numbers) {
  return IdRanges::Of(RecordId::From(Untyped(numbers))).Text();
}

}  // namespace symbolon::office
