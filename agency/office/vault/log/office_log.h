#pragma once
// A vault's audit log: who has done what with which records, when and why (docs/guides/clerks.md). Its lines are a hash
// chain, and are encrypted with the vault's key. Free-text reasons are stored separately, so that they can be
// destroyed.

#include <absl/status/statusor.h>

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "office/model/act.h"
#include "office/model/audit.h"
#include "office/rules/authorize.h"
#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// These compute the hash before the first line, and the hash after each line.
Digest ChainStart(const PublicKey& key);
Digest ChainNext(const Digest& before, const LogLine& line);
// Returns the salted hash of a free-text reason.
Bytes ReasonCommitment(ByteView salt, std::string_view reason);

// Returns the user of the operating system who runs this program.
Actor SystemUser();

// Completes an SQL statement with the condition that its column `line` is linked (OfficeLog::Tie) to any record id from
// ?1 to ?2.
SqlText WithTiedLines(const std::string& start);

// A Vault owns its log, which is not thread-safe.
class OfficeLog {
 public:
  // A scope guard that attributes all logged events to `author`. Outside such a scope, events have no author.
  class As {
   public:
    As(OfficeLog& log, Author author) : log_(log), other_(std::move(author)) { Swap(); }
    ~As() { Swap(); }
    As(const As&) = delete;
    As& operator=(const As&) = delete;

   private:
    void Swap() {
      std::swap(log_.author_, other_);
      log_.office_ = log_.author_.actor.office;
    }
    OfficeLog& log_;
    Author other_;
  };

  // With a `base`, this is the read-only log of a merged vault, whose line numbers are stored with that offset.
  OfficeLog(Database& database, const VaultKey& key, uint64_t base = 0)
      : database_(database), key_(key), base_(base) {}

  // Sets the approval under which the current author acts from now on. Its lines name the approving clerk.
  void SetApproval(std::string approver, uint64_t request) {
    author_.approver = std::move(approver);
    author_.request = request;
  }
  const Author& author() const { return author_; }
  const Actor& actor() const { return author_.actor; }
  const Why& why() const { return author_.why; }
  // Returns the actor's office, and is thread-safe.
  OfficeId office() const { return office_; }
  // Fails with `auditor_only_reads` if the actor is an auditor.
  absl::Status CheckMayChange() const { return office::CheckMayChange(actor()); }

  // These log an event within the transaction that makes the change. Append also returns the line's number. An event
  // with many separate ranges of record ids takes several lines.
  absl::StatusOr<uint64_t> Append(const AuditEvent& event);
  absl::Status Add(const AuditEvent& event) { return Append(event).status(); }
  // Logs an event that changes nothing in the vault, in a transaction of its own. Call it before acting.
  absl::Status Note(const AuditEvent& event);

  // Logs a search, a view or a list as Note does, but only in a shared vault, which serves several offices (vault_format.h).
  absl::Status NoteReading(Act act, const std::vector<RecordId>& ids, std::string_view detail = "");

  // Links the free-text reason or approval request of log line `line` to these records. This function and the next
  // need a transaction.
  absl::Status Tie(uint64_t line, const IdRanges& records);
  // Destroys the reasons that are about any of these records, and all links to them. To erase a record, call
  // DestroyTextsAbout instead, which first follows the links to the requests and their drafts.
  absl::Status DestroyReasons(const IdRanges& records);

  absl::StatusOr<LogHead> Head();
  // Returns the lines from `first` to `last`, which must not be past the head. Altered lines are marked as damaged.
  absl::StatusOr<std::vector<LogLine>> Read(uint64_t first, uint64_t last);
  // Tells whether the log is sure to be indexed by record, whichever release wrote it. That is true for a shared
  // vault.
  absl::StatusOr<bool> IsIndexed();

  // Returns the key that signs exports. Re-keying replaces it.
  SigningKey Signer() const { return SigningKey::FromSeed(key_.LogSeed()); }
  const VaultKey& key() const { return key_; }

 private:
  absl::Status Write(LogLine& line, LogHead& head);
  absl::Status KeepReason(const LogLine& line, const IdRanges& records);

  Database& database_;
  const VaultKey& key_;
  const uint64_t base_;
  Author author_;
  std::atomic<OfficeId> office_ = kWholeAgency;
  bool is_indexed_ = false;  // A log never loses its index, so true can be cached.
  LogHead appended_head_{};  // This cached head is valid while Database::write_id is `appended_in_`.
  std::optional<uint64_t> appended_in_;
};

}  // namespace symbolon::office
