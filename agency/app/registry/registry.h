#pragma once
// Operations for a registry's own software. They show no stored attributes except on certificates, and on a server they need
// no connection to the vault of their own. Changes are those of operations/record_changes.h, with `repeatable`.

#include <set>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "office/model/given_record.h"

namespace symbolon::app {

// Publishes records as office::PublishMutation does. A refused record does not stop the others.
struct PublishRecords {
  static constexpr Policy kPolicy{"registry publish", Right::kPublish, Audit::kChange,
                                  kAddsPeople | kIsFrequent};
  std::vector<office::GivenRecord> records{};
  uint64_t keep_years = 0;  // 0: until they are erased
  struct Reply : Done {
    std::vector<office::RecordOutcome> outcomes{};
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the newest version with a register number. On a server, pending changes are finished first, and the status is the
// ledger's, so a caller can settle an unknown outcome by it.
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

// Gives the status, successor and receipt of each attestation, which the ledger shows, too. NotFound for a hidden record.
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
  std::string language{};   // empty: English
  std::string templates{};  // the folder with the office's own templates
  bool without_pdf = false;
  bool refuses_revoked = false;  // a revoked record fails, with the reason `revoked` or `replaced`
  using Reply = ReportRecords::Reply;
  // Fails with InvalidArgument for an unknown language. A caller can ask this before it publishes.
  absl::Status CheckOptions() const;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the caller's actor as it acts for an office of its jurisdiction. Unlike with Principal::ForOffice, later calls need
// not look that office up again.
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
  Bytes hash{};  // empty: it stands for the callers without a name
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
