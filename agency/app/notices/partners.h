#pragma once
// Operations that manage partner offices, and exchange notices (reports of deaths, births and marriages) with them. A
// "card" is the file that introduces an office and its public key to partners. An "envelope" is a signed, encrypted
// message. Creating either requires the office's document signing key.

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
  bool yes = false;                                       // skips the confirmation prompt
  using Reply = CardReply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Adds the office that `card` describes as a partner, or replaces an existing partner's card and terms.
struct AddPartner {
  static constexpr Policy kPolicy{"notices add-partner", Right::kAdminister, Audit::kChange};
  File card{};
  office::PartnerTerms terms{};
  File token_file{};  // has the token for the partner's service
  bool yes = false;   // skips the confirmation prompt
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

// Removes a partner, and lists the remaining partners.
struct RemovePartner {
  static constexpr Policy kPolicy{"notices remove-partner", Right::kAdminister, Audit::kChange};
  std::string name{};
  using Reply = ListPartners::Reply;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Processes the files in FOLDER/inbox, and sends pending notices to each partner's service, or into FOLDER/outbox.
struct ExchangeNotices {
  static constexpr Policy kPolicy{"notices exchange", Right::kDecideDeaths, Audit::kChange};
  File folder{};     // defaults to "notices", beside the client profile
  bool now = false;  // resends unanswered notices without waiting for their retry time
  SYMBOLON_FIELDS(now);
  struct Reply : office::Exchanged {
    std::string folder;
    bool ok = true;
    SYMBOLON_FIELDS(ok, in, sent, problems, folder);
    ExitCode exit_code() const;
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Receives one envelope from a partner, and stores its notice durably. The reply contains the answer to send back.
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
    // "due" or "due_after_restore" if a withdrawal has yet to be sent, or "not_needed" if no notice was sent.
    Omittable<std::string> withdrawal{};
    SYMBOLON_FIELDS(id, partner, withdrawal);
  };
};

// Approves sending the record to the partner, which counts as an export. Fails with `protected_person` if the record
// names a refugee or another protected person, of whom this partner may not hear; no option overrides that.
struct ReleaseNotice : DispatchRequest {
  static constexpr Policy kPolicy{"notices release", Right::kDecideDeaths, Audit::kChange};
  bool nobody_has_fled = false;  // the caller states that no named person has sought protection
  // Whether the person or a parent has asked for the notice. Births and marriages require this.
  bool requested = false;
  std::string passport{};  // the deceased's passport, as a hint for the partner
  SYMBOLON_MORE_FIELDS(DispatchRequest, nobody_has_fled, requested, passport);
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Withholds the record and its later versions from the partner, until ReleaseNotice is called for any version.
struct WithholdNotice : DispatchRequest {
  static constexpr Policy kPolicy{"notices withhold", Right::kDecideDeaths, Audit::kChange};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Tells the partner to disregard what it was sent.
struct WithdrawNotice : DispatchRequest {
  static constexpr Policy kPolicy{"notices withdraw", Right::kDecideDeaths, Audit::kChange};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Resumes sending notices after a restore. The caller confirms that the protection statuses (records of refugees and
// the like) that the restore had lost were entered again.
struct ResumeNotices {
  static constexpr Policy kPolicy{"notices resume", Right::kSupervise, Audit::kChange};
  bool yes = false;  // skips the confirmation prompt
  SYMBOLON_FIELDS(yes);
  struct Reply {
    bool was_stopped = false;
    SYMBOLON_FIELDS(was_stopped);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Erases a protected identity (a person about whom no notice may be sent) that is in no stored record. The identity may
// have come from a refused row, a version that was since corrected, or a record past its retention period. The
// operation counts as an erasure. The caller must have authority over all offices of the vault.
struct EraseProtection {
  static constexpr Policy kPolicy{"notices erase-protection", Right::kAdminister, Audit::kChange};
  std::vector<std::string> words{};  // the record's number, names, or the date of birth
  bool yes = false;                  // skips the confirmation prompt
  struct Reply {
    uint64_t erased = 0;  // how many spellings of the identity were erased
    SYMBOLON_FIELDS(erased);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
