#pragma once
// Operations that say with which offices notices are exchanged, that decide what these partners are told, and that exchange
// the released notices. Cards and envelopes need a document signer.

#include <string>
#include <vector>

#include "app/core/operation.h"
#include "app/operations/records.h"
#include "office/model/notice.h"

namespace symbolon::app {

struct CardReply {
  Omittable<std::string> file;
  std::string name, fingerprint;
  SYMBOLON_FIELDS(file, name, fingerprint);
};

// Writes the card by which partners know this office. It holds no secret.
struct WriteCard {
  static constexpr Policy kPolicy{"notices address", Right::kAdminister, Audit::kNone};
  File out{};
  using Reply = CardReply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Replaces the key for which partners encrypt their notices, and writes the new card.
struct RenewNoticeKey {
  static constexpr Policy kPolicy{"notices renew-key", Right::kAdminister, Audit::kChange};
  File out{};
  uint64_t overlap_days = office::kNoticeKeyOverlapDays;  // how long earlier cards keep working
  bool yes = false;
  using Reply = CardReply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Adds the office with this card, or replaces its card and its terms.
struct AddPartner {
  static constexpr Policy kPolicy{"notices add-partner", Right::kAdminister, Audit::kChange};
  File card{};
  office::PartnerTerms terms{};
  File token_file{};  // has the token for the partner's service
  bool yes = false;
  using Reply = CardReply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct ListPartners {
  static constexpr Policy kPolicy{"notices partners", Right::kAdminister, Audit::kNone};
  struct Reply {
    std::vector<Json> partners;  // as office::PartnerJson gives them
    SYMBOLON_FIELDS(partners);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Ends the exchange with a partner, and lists the others.
struct RemovePartner {
  static constexpr Policy kPolicy{"notices remove-partner", Right::kAdminister, Audit::kChange};
  std::string name{};
  using Reply = ListPartners::Reply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Takes the files in FOLDER/inbox, and sends what is due: to a partner's service, or into FOLDER/outbox.
struct ExchangeNotices {
  static constexpr Policy kPolicy{"notices exchange", Right::kDecideDeaths, Audit::kChange};
  File folder{};     // empty: "notices", beside the profile
  bool now = false;  // repeats what is not answered, even if that is not due
  SYMBOLON_FIELDS(now);
  struct Reply : office::Exchanged {
    std::string folder;
    bool ok = true;
    SYMBOLON_FIELDS(ok, in, sent, problems, folder);
    ExitCode exit_code() const;
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Takes one envelope from a partner. Its notice is on the disk before the reply, which has the answer for the partner.
struct DeliverNotice {
  static constexpr Policy kPolicy{"notices deliver", Right::kDeliverNotice, Audit::kChange};
  std::string envelope{};
  using Reply = office::Delivery;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Names a record and a partner. An erased record can be named by its id.
struct DispatchRequest : RecordSelector {
  std::string to{};
  SYMBOLON_FIELDS(id, to);
  struct Reply {
    RecordId id{};
    std::string partner;
    Omittable<std::string> withdrawal{};  // "due", "due_after_restore", or "not_needed" if nothing was sent
    SYMBOLON_FIELDS(id, partner, withdrawal);
  };
};

// Lets the partner be told, which counts as an export. The refusal `protected_person` cannot be overridden.
struct ReleaseNotice : DispatchRequest {
  static constexpr Policy kPolicy{"notices release", Right::kDecideDeaths, Audit::kChange};
  bool nobody_has_fled = false;  // the caller states that no named person has sought protection
  bool requested = false;        // the person or a parent has asked for it; births and marriages need this
  std::string passport{};        // the deceased's passport, as a hint for the partner
  SYMBOLON_MORE_FIELDS(DispatchRequest, nobody_has_fled, requested, passport);
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Keeps the record and its later versions from the partner, until one is released.
struct WithholdNotice : DispatchRequest {
  static constexpr Policy kPolicy{"notices withhold", Right::kDecideDeaths, Audit::kChange};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Tells the partner to disregard what it was sent.
struct WithdrawNotice : DispatchRequest {
  static constexpr Policy kPolicy{"notices withdraw", Right::kDecideDeaths, Audit::kChange};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Resumes sending notices, on the caller's statement that the protection statuses which a restore had lost are back.
struct ResumeNotices {
  static constexpr Policy kPolicy{"notices resume", Right::kSupervise, Audit::kChange};
  bool yes = false;
  SYMBOLON_FIELDS(yes);
  struct Reply {
    bool was_stopped = false;
    SYMBOLON_FIELDS(was_stopped);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Ends the protection of one identity that no stored record states: that of a refused row, of a version that was corrected,
// or of a record whose retention is over. It counts as an erasure. The caller must act for the whole vault.
struct EraseProtection {
  static constexpr Policy kPolicy{"notices erase-protection", Right::kAdminister, Audit::kChange};
  std::vector<std::string> words{};  // the record's number, names, or the date of birth
  bool yes = false;
  struct Reply {
    uint64_t erased = 0;  // how many spellings of the identity were erased
    SYMBOLON_FIELDS(erased);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
