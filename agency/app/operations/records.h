#pragma once
// Operations that find, show, export and add single records.

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "app/operations/log_entry.h"
#include "office/model/given_record.h"

namespace symbolon::office {
struct CheckedRecord;
}

namespace symbolon::app {

inline constexpr size_t kMostFound = 50;

// Selects records by search terms, or by attestation numbers (their numbers on the ledger) and local ids.
struct RecordSelector {
  std::vector<std::string> words{};  // a register number, OFFICE:NUMBER, or parts of a person's names
  std::vector<AttestationNumber> attestation{};
  std::vector<RecordId> id{};
  std::string type{};  // If empty, any record type matches.
  SYMBOLON_FIELDS(words, attestation, type);

  // Returns the versions that match and that the caller may see, the newest first. Fails with NotFound if there is
  // none.
  absl::StatusOr<std::vector<RecordId>> SelectAll(Context& context) const;
  // Returns the single record version that matches. Fails with FailedPrecondition if the selection is ambiguous.
  absl::StatusOr<RecordId> SelectOne(Context& context) const;
  // Returns one version for each attestation, id or register number.
  absl::StatusOr<std::vector<RecordId>> SelectEach(Context& context) const;
};

// Returns the record version whose complete register number is `number`. An empty `type` matches any type.
absl::StatusOr<RecordId> SelectByNumber(Context& context, const std::string& number, const std::string& type);

// Returns a page of at most kMostFound records, the newest first. A record must match every filter that is set.
struct FindRecords : RecordSelector {
  static constexpr Policy kPolicy{"records find", Right::kRead, Audit::kSearch};
  std::string born{};  // YYYY-MM-DD, YYYY-MM or YYYY
  std::string parent{}, in_office{};
  bool similar = false;  // also matches names that only sound alike
  uint64_t after = 0;
  bool by_birth = false;   // Up to 500 results are ordered by date of birth, the youngest first.
  bool lists_all = false;  // If no filter names a person, every record matches.
  SYMBOLON_MORE_FIELDS(RecordSelector, born, parent, in_office, similar, after, by_birth);
  struct Reply {
    std::vector<RecordView> records;
    bool more = false;
    Omittable<uint64_t> next{};   // Pass this as `after` to get the next page.
    Omittable<uint64_t> total{};  // The number of all results is known only if they are ordered by birth.
    SYMBOLON_FIELDS(records, more, next, total);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns one record, whose state takes its status on the ledger into account.
struct ShowRecord : RecordSelector {
  static constexpr Policy kPolicy{"records show", Right::kRead, Audit::kView};
  bool history = false;       // also returns the record's log entries
  bool newest = false;        // If the selected version was replaced, the newest version is returned instead.
  bool linked = false;        // The reply also has the other records of the same people.
  bool even_offline = false;  // If no node answers, the call succeeds, and the record's state says so.
  bool to_correct = false;    // A record that awaits the caller's decision after a recovery is shown, too.
  SYMBOLON_MORE_FIELDS(RecordSelector, history, newest, linked, even_offline, to_correct);
  struct Reply : RecordView {
    Omittable<std::string> status{};  // according to the ledger alone
    // Why the record is suspended, as far as the caller may know (withheld_grounds.h). Revoking a record does not clear
    // its causes.
    Omittable<std::vector<std::string>> causes{};
    bool deceased = false;
    std::vector<OpenRequest> requests{};  // as in `state`
    Omittable<std::vector<LogEntry>> history{};
    bool may_print = false;  // the caller may print and export the record
    // Whether the desk prints its certificate now. Of suspended records, it prints only those of the deceased.
    bool printable = false;
    // The origins of `causes`. Set only for a caller who may change the record.
    Omittable<std::vector<CauseSource>> sources{};
    Omittable<std::vector<RecordView>> linked{};
    Omittable<std::string>
        ground{};  // why the record was revoked; set with `linked`, if the caller may change it
    Omittable<bool> undecided{};  // The record awaits a decision, and its values are those of the backup.
    SYMBOLON_MORE_FIELDS(RecordView, status, causes, deceased, requests, history, may_print, printable,
                         sources, linked, ground, undecided);
  };
  // If no node reports the status, this callback receives the rest of the reply before the call fails.
  std::function<void(const Reply&)> without_status{};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Exports a record as a credential for its holder, the person whom the record is about.
struct ExportRecord : RecordSelector {
  static constexpr Policy kPolicy{"records export", Right::kExport, Audit::kChange};
  File out{};                     // a name that ends in .svg gets a QR code
  bool returns_text = false;      // the reply has the credential, and no file is written
  std::string as = "credential";  // or "sd-jwt" or "vds-nc"
  std::string holder_key{};       // the wallet's public key (JWK or did:jwk), for "sd-jwt"
  bool without_iss = false;       // omits the SD-JWT claim `iss`, which some wallets refuse
  SYMBOLON_MORE_FIELDS(RecordSelector, out, as, holder_key, without_iss);
  struct Reply {
    std::string as;
    std::string file;
    Omittable<std::string> text{};
    SYMBOLON_FIELDS(as, file, text);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Holds what a clerk sees before confirming a new record or a correction.
struct FormCheck {
  std::optional<Attributes> attributes{};  // the values as they would be stored
  std::vector<office::RecordProblem> refusals{}, warnings{};
  // Why the record would be held for a clerk's decision. The text contains no attribute values.
  Omittable<std::string> objections{};
  // A stored record that contradicts the new record, or seems to duplicate it.
  Omittable<RecordView> against{};
  // Why the record `against` is revoked or suspended, if that record is restricted (hidden from other offices). These
  // reasons are left out of `objections`, because the text of `objections` is logged.
  Omittable<std::vector<std::string>> grounds{};
  // If this correction were an adoption, it would have to state these attributes too.
  Omittable<std::vector<std::string_view>> leftovers{};
  SYMBOLON_FIELDS(attributes, refusals, warnings, objections, against, grounds, leftovers);
};
// Converts a validation result to a FormCheck. Sets `against` only if the caller may read records.
absl::StatusOr<FormCheck> DescribeCheck(Context& context, const office::CheckedRecord& checked);
// Converts a date of the Thai calendar, and returns any other text unchanged.
std::string InGregorianYears(const std::string& date);

// Validates and publishes one new record. Validation failures are listed in `refusals`, and do not fail the call.
struct AddRecord {
  static constexpr Policy kPolicy{"records add", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  File file{};  // the attributes, as a JSON object
  std::string type{};
  // The retention period. It defaults to the agency's period, or else to the period that was last given.
  std::optional<uint64_t> keep_years{};
  bool check = false;  // publishes nothing
  bool restricted = false;
  // Set to "valid" to accept a record that would otherwise be held for a clerk's decision.
  std::string decide{};
  bool yes = false;          // skips the confirmation prompt
  std::string attributes{};  // the JSON text itself, instead of `file`
  // These doubts about values do not refuse the record. Each is written REASON or ATTRIBUTE:REASON.
  std::vector<std::string> accept_doubts{};
  SYMBOLON_FIELDS(file, type, keep_years, check, restricted, decide, yes, attributes, accept_doubts);
  struct Reply : FormCheck {
    bool ok = false;
    std::optional<AttestationNumber> attestation_number;
    bool is_new = false;  // whether this call has changed the ledger
    uint64_t keep_years = 0;
    std::optional<std::string> same_person;  // the number of a record that seems to be this person's
    uint64_t agency_years = 0;               // the agency's retention period, if configured
    SYMBOLON_MORE_FIELDS(FormCheck, ok, attestation_number, is_new, keep_years, same_person, agency_years);
    ExitCode exit_code() const { return ok ? kOk : kBadInput; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Re-signs the status lists that cover these record versions, unless the lists were signed recently. Verifiers reject a
// list that is older than a day. A failure only produces a warning.
void RenewStatusListsOf(Context& context, const std::vector<office::RecordId>& ids);

}  // namespace symbolon::app
