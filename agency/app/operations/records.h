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

// Names records by words, or by attestations and ids.
struct RecordSelector {
  std::vector<std::string> words{};  // a register number, OFFICE:NUMBER, or parts of a person's names
  std::vector<AttestationNumber> attestation{};
  std::vector<RecordId> id{};
  std::string type{};  // empty: any record type
  SYMBOLON_FIELDS(words, attestation, type);

  // Returns the versions that match and that the caller may see, the newest first. Fails with NotFound if there is none.
  absl::StatusOr<std::vector<RecordId>> SelectAll(Context& context) const;
  // Returns the one version that is meant. Fails with FailedPrecondition if several are.
  absl::StatusOr<RecordId> SelectOne(Context& context) const;
  // Returns one version for each attestation, id or register number.
  absl::StatusOr<std::vector<RecordId>> SelectEach(Context& context) const;
};

// Returns the version whose whole number this is. An empty `type` means any.
absl::StatusOr<RecordId> SelectByNumber(Context& context, const std::string& number, const std::string& type);

// Gives a page of at most kMostFound records, the newest first. office::RecordQuery explains the fields.
struct FindRecords : RecordSelector {
  static constexpr Policy kPolicy{"records find", Right::kRead, Audit::kSearch};
  std::string born{};  // YYYY-MM-DD, YYYY-MM or YYYY
  std::string parent{}, in_office{};
  bool similar = false;
  uint64_t after = 0;
  bool by_birth = false;  // Up to 500 results are ordered by date of birth, the youngest first.
  SYMBOLON_MORE_FIELDS(RecordSelector, born, parent, in_office, similar, after, by_birth);
  struct Reply {
    std::vector<RecordView> records;
    bool more = false;
    Omittable<uint64_t> next{};   // `after` of the next page
    Omittable<uint64_t> total{};  // The number of all results is known only if they are ordered by birth.
    SYMBOLON_FIELDS(records, more, next, total);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives one record with its status on the ledger, and the requests for approval that concern it.
struct ShowRecord : RecordSelector {
  static constexpr Policy kPolicy{"records show", Right::kRead, Audit::kView};
  bool history = false;  // also what the log says of it
  bool newest = false;   // An attestation stands for the version that has taken its place.
  bool linked = false;   // The reply also has the other records of the same people.
  SYMBOLON_MORE_FIELDS(RecordSelector, history, newest, linked);
  struct OpenRequest {
    uint64_t request = 0;
    std::string clerk;
    std::string act;
    SYMBOLON_FIELDS(request, clerk, act);
  };
  struct Reply : RecordView {
    Omittable<std::string> status{};
    Omittable<std::vector<std::string>> causes{};  // why it is suspended; a revoked record keeps them
    bool deceased = false;
    std::vector<OpenRequest> requests{};
    Omittable<std::vector<LogEntry>> history{};
    bool may_print = false;                         // the caller may print and export the record
    Omittable<std::vector<CauseSource>> sources{};  // only for those who may change it
    Omittable<std::vector<RecordView>> linked{};
    SYMBOLON_MORE_FIELDS(RecordView, status, causes, deceased, requests, history, may_print, sources, linked);
  };
  // If no node tells the status, this gets the rest of the reply before the call fails.
  std::function<void(const Reply&)> without_status{};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Hands out the holder's credential.
struct ExportRecord : RecordSelector {
  static constexpr Policy kPolicy{"records export", Right::kExport, Audit::kChange};
  File out{};                     // a name that ends in .svg gets a QR code
  bool returns_text = false;      // the reply has the credential, and no file is written
  std::string as = "credential";  // or "sd-jwt" or "vds-nc"
  std::string holder_key{};
  bool without_iss = false;
  bool with_iss = false;  // This is the default; the field stays for callers of earlier releases.
  SYMBOLON_MORE_FIELDS(RecordSelector, out, as, holder_key, with_iss, without_iss);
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
  std::optional<Attributes> attributes{};  // These are the values as they would be stored.
  std::vector<office::RecordProblem> refusals{}, warnings{};
  Omittable<std::string> objections{};  // The record would be held for these, as in office::Case::evidence.
  Omittable<RecordView> against{};      // This record contradicts it, or seems to be its duplicate.
  SYMBOLON_FIELDS(attributes, refusals, warnings, objections, against);
};
// Shows the other record only to a caller who may read records.
absl::StatusOr<FormCheck> DescribeCheck(Context& context, const office::CheckedRecord& checked);
// Converts a date of the Thai calendar, and returns any other text unchanged.
std::string InGregorianYears(const std::string& date);

// Checks and publishes one new record. A record that breaks a rule is no error: the reply has the refusals.
struct AddRecord {
  static constexpr Policy kPolicy{"records add", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  File file{};  // the attributes, as a JSON object
  std::string type{};
  std::optional<uint64_t> keep_years{};  // none: office::DefaultYears
  bool check = false;                    // publishes nothing
  bool restricted = false;
  std::string decide{};  // "valid" if a clerk wants it although it needs a decision
  bool yes = false;
  std::string attributes{};  // the JSON text itself, instead of `file`
  SYMBOLON_FIELDS(file, type, keep_years, check, restricted, decide, yes, attributes);
  struct Reply : FormCheck {
    bool ok = false;
    std::optional<AttestationNumber> attestation_number;
    bool is_new = false;
    uint64_t keep_years = 0;
    std::optional<std::string> same_person;  // the number of a record that seems to be this person's
    uint64_t agency_years = 0;               // the agency's period, if it has set one
    SYMBOLON_MORE_FIELDS(FormCheck, ok, attestation_number, is_new, keep_years, same_person, agency_years);
    ExitCode exit_code() const { return ok ? kOk : kBadInput; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the status lists of these versions unless they are new, because verifiers accept only a list of the last day. A
// failure is a warning.
void RenewStatusListsOf(Context& context, const std::vector<office::RecordId>& ids);

}  // namespace symbolon::app
