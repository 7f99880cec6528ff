#pragma once
// Operations that a civil registry's software calls through the API. They reveal stored attributes only on
// certificates, and on a server they need no dedicated vault connection. To change a record, use the operations in
// operations/record_changes.h with `repeatable` set.

#include <set>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "office/model/given_record.h"

namespace symbolon::app {

// Publishes up to 4,096 records, and returns their outcomes in order. A refused record does not stop the others.
struct PublishRecords {
  static constexpr Policy kPolicy{"registry publish", Right::kPublish, Audit::kChange,
                                  kAddsPeople | kIsFrequent};
  std::vector<office::GivenRecord> records{};
  uint64_t keep_years = 0;  // the retention period; 0 keeps the records until they are erased
  struct Reply : Done {
    std::vector<office::RecordOutcome> outcomes{};
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the newest version of the record with this register number. A server first finishes pending changes, and
// reads the status from the ledger, so a caller can find out whether an unanswered request took effect.
struct FindNumber {
  static constexpr Policy kPolicy{"registry find", Right::kFind, Audit::kSearch};
  std::string type{}, number{};
  struct Reply {
    office::AttestationNumber attestation_number{};
    ledger::Status status = ledger::Status::kValid;
    SYMBOLON_FIELDS(attestation_number);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the status, successor and receipt (inclusion proof) of each attestation, all of which are also on the ledger.
// Fails with NotFound if a record is hidden from the caller.
struct ReportRecords {
  static constexpr Policy kPolicy{"registry report", Right::kUseService, Audit::kNone};
  std::vector<office::AttestationNumber> attestations{};
  struct Reply : Done {
    std::vector<office::RecordReport> reports{};
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Like ReportRecords, but adds the certificates of the records that are not revoked.
struct ReportWithCertificates {
  static constexpr Policy kPolicy{"registry certificates", Right::kPrint, Audit::kChange, kIsFrequent};
  std::vector<office::AttestationNumber> attestations{};
  std::string language{};   // defaults to English
  std::string templates{};  // the folder with the office's own templates
  bool without_pdf = false;
  bool refuses_revoked = false;  // a revoked record fails, with the reason `revoked` or `replaced`
  using Reply = ReportRecords::Reply;
  // Fails with InvalidArgument for an unknown language. A caller can ask this before it publishes.
  absl::Status CheckOptions() const;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns an Actor with which the caller acts for the office `code`, which must be the caller's office or below it.
// Unlike with Principal::ForOffice, later calls need not look that office up again.
struct ActForOffice {
  static constexpr Policy kPolicy{"registry office", Right::kUseService, Audit::kNone};
  std::string code{};
  struct Reply : Done {
    office::Actor actor{};
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct ServiceToken {
  office::Actor actor{};
  Bytes hash{};  // the token's hash; empty in the entry for all callers without a named token
  std::set<std::string> rights{};
};

// Gives what a service needs to authenticate its callers.
struct ReadServiceTokens {
  static constexpr Policy kPolicy{"registry tokens", Right::kAdminister, Audit::kNone};
  bool any_network = false;  // the vault may belong to another network than the profile
  struct Reply : Done {
    std::vector<ServiceToken> named{};
    office::OfficeId office{};  // the office for which the caller acts
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
