#pragma once
// A record as the vault keeps it: with its secret, and the number by which the office knows it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "identity/record.h"
#include "identity/salt.h"
#include "office/model/act.h"
#include "office/model/admitted.h"
#include "office/model/cause.h"
#include "office/model/keyed_call.h"
#include "office/model/objection.h"
#include "office/model/source.h"

namespace symbolon::office {

// What the office has decided about a version of a record.
enum class Standing : uint8_t {
  kValid = 0,      // perhaps suspended: the ledger knows
  kToRevoke = 1,   // the ledger has still to be told
  kToReplace = 2,  // the same, as soon as it has the next version
  kToErase = 3,    // the same; then the record is destroyed
  kEnded = 4,      // revoked
};

using ValueHashes = std::map<uint8_t, Digest>;  // by slot

// Somebody has replaced a value, or a clerk has kept a value against a source's.
struct ValueChange {
  uint8_t slot = 0;
  uint64_t before = 0, after = 0;  // These are the starts of the values' hashes (MarkOfValue).
  SourceId by = 0;
  std::string source{};  // the name behind `by`, if a table has made the change
};

// What tables have done to a record's values. The vault keeps it in the record's history, and not in the record.
struct TableChanges {
  std::optional<std::string> added_by{};  // the source that has published the first version
  bool is_undone = false;                 // That publication was undone.
  std::vector<ValueChange> changes{};     // the oldest first, without those that were undone
  // The table that is being read has never listed the record with a value in these slots, except to add or change it.
  SlotSet never_listed{};
  // For these of them that is not certain, because its source has run under an older release, or with another mapping.
  SlotSet perhaps_listed{};
};

// Somebody has corrected the record here, and not in the register (office/model/by_hand.h).
struct ByHand {
  uint64_t time_ms = 0;
  ValueHashes before;                              // hashes of what the register said
  std::map<std::string, ValueHashes> last_rows{};  // what each source has said of those slots since
};

// Hashes of the names and dates of birth that a record's person had before corrections. They link it to that person's other records.
struct FormerIdentities {
  std::set<uint64_t> marks{};    // These are IdentityMarks, which recognise such a record.
  std::set<uint64_t> keys{};     // These are NameKeys, hashed with the vault's first key, which find it.
  bool is_confidential = false;  // After an adoption, only the record's own office may follow them.
};

struct HeldRecord {
  Bytes number;  // with its parts (identity::NumberInParts)
  identity::Record record;
  identity::RecordSecret secret{};
  std::optional<RecordId> replaces{};  // the version before it, by its id in the vault
  Standing standing = Standing::kValid;
  std::optional<ByHand> by_hand{};
  Bytes written{};                   // the number as the register writes it, if that differs: D-9/2026
  std::optional<OfficeId> office{};  // that owns it; none: that of the vault's actor
  bool is_restricted = false;        // by a clerk's mark
  // The following members describe a version that is about to be stored.
  std::shared_ptr<const Author> author{};  // If this is null, the vault's actor is the author.
  bool is_adoption = false;             // It hides the record, and makes the former identities confidential.
  bool is_unlinked = false;             // The ledger is not told which version this adoption replaces.
  std::vector<RecordId> to_compare{};   // These are its possible duplicates.
  bool is_revoked_in_register = false;  // OpenCRVS has revoked it, so it is suspended at once.
  Objections overrides{};               // A clerk has overridden these objections.
  std::set<uint64_t> other_deaths{};    // A clerk has said that these notices are about another person.
  bool withholds_tags = false;          // It may be a copy of another office's restricted birth.
  Causes causes{};                      // It is suspended for these from the start.
  Admitted admitted{};
  std::optional<KeyedAct> keyed{};  // A call with an idempotency key makes it.

  // The vault keeps these three from version to version.
  FormerIdentities former{};
  std::map<SourceId, ValueHashes>
      behind{};  // Each source still has these values, which another source has changed.
  std::vector<ValueChange> changes{};  // the changes that no table has made, unless `by_hand` tells of them

  TableChanges tables{};  // Only RowSources::AddTableChanges fills this in.

  const Bytes& AsRegistered() const { return written.empty() ? number : written; }
};

// Tells whether the encoding has parts that releases before 0.5.0 cannot read.
inline bool HasNewerNotes(const HeldRecord& held) {
  return !held.behind.empty() || !held.changes.empty() || !held.former.marks.empty() ||
         held.former.is_confidential || (held.by_hand && !held.by_hand->last_rows.empty());
}

// The bytes that are sealed, without `written` and what follows it: earlier releases could not read that. Wipe them.
Bytes EncodeHeldRecord(const HeldRecord& held);
// The same, of a record that was not corrected by hand.
Bytes EncodeRecordWithSecret(const identity::Record& record, ByteView number,
                             const identity::RecordSecret& secret);
absl::StatusOr<HeldRecord> DecodeHeldRecord(ByteView bytes);

// The names of those whom a record is about. Their form does not depend on how somebody types them: Müller is also Mueller.
std::set<Bytes> NameWords(const identity::Record& record);

// The words by which a record is found: these names, its number, and the people's own numbers.
std::vector<Bytes> SearchWords(const identity::Record& record, ByteView number);
// What somebody looks for, in the same form.
std::vector<Bytes> SearchWords(std::string_view typed);

// "JAIDEE, KAN, 2024-01-12, 910-2567-00002": whose record it is. Personal data.
std::string WhoseIs(const identity::Record& record, ByteView number);
// Returns the person's names and dates for a message, such as "Santos, Maria Clara, 2026-02-03". The passport spelling
// of the names is added only if they are not in plain Latin letters. The result is personal data.
std::string NamesAndDates(const identity::Record& record);

}  // namespace symbolon::office
