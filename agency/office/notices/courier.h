#pragma once
// The courier signs, encrypts, delivers and verifies notices, which report a death, birth or marriage to a partner
// office. Notices travel as files or directly between the offices' services, and never through a ledger node.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/revoked_signers.h"
#include "client/documents/signer.h"
#include "client/profile/profile.h"
#include "office/notices/outbox.h"
#include "office/vault/notices/notice_keys.h"

namespace symbolon::office {

// Not thread-safe.
class Courier {
 public:
  // Fails with FailedPrecondition if the office has no document signer. `vault` must outlive the courier.
  static absl::StatusOr<Courier> Open(const ClientProfile& profile, Vault& vault);

  // Returns this office's address, which is valid for two years.
  NoticeAddress address() const;
  // Returns this office's card: its address as a signed token, to be given to partners.
  absl::StatusOr<std::string> Card() const;
  // Verifies a partner's card, and returns the address in it.
  absl::StatusOr<NoticeAddress> ReadCard(std::string_view text);

  // Stores the encrypted notice `envelope` durably, and then returns the answer for its sender. InvalidArgument or
  // PermissionDenied, with a reason, means that no partner has made the envelope. After any other error, the call may
  // be retried.
  absl::StatusOr<Delivery> Receive(std::string_view envelope);

  // Receives the files in and below FOLDER/inbox. Then sends the notices whose time for sending has come, to the
  // partner's service or into FOLDER/outbox/PARTNER. With `at_once`, it sends all pending notices now, and also
  // refreshes the statuses of partners' records.
  absl::StatusOr<Exchanged> Exchange(const std::string& folder, bool at_once);

 private:
  Courier(ClientProfile profile, Vault& vault, documents::DocumentSigner signer, ledger::Trust trust,
          std::unique_ptr<api::Client> client);
  // Signs the message, and encrypts it for the partner `to`.
  absl::StatusOr<std::string> Seal(NoticeMessage message, const NoticeKey& from, const Partner& to) const;
  absl::StatusOr<std::pair<std::string, NoticeKey*>> Decrypt(std::string_view envelope);
  // Verifies a decrypted message against the ledger and the partner's agreement, and stores it.
  absl::StatusOr<Delivery> Take(const Partner& partner, const NoticeMessage& message);
  absl::Status ReadInbox(const std::string& folder, Exchanged& done);
  // Sends the envelope to the partner's service over HTTP, and processes the answer.
  absl::Status Post(const Partner& partner, const std::string& envelope, Exchanged& done);
  absl::Status Send(const NoticeMessage& message, const Partner& partner, const std::string& folder,
                    Exchanged& done);
  // Fails if the vault has lost records of protected people, such as refugees, whom a notice could then expose.
  absl::Status CheckNoProtectionLost(Outbox& outbox);
  absl::Status SendDue(const std::string& folder, bool at_once, Exchanged& done);

  ClientProfile profile_;
  Vault* vault_;
  documents::DocumentSigner signer_;
  ledger::Trust trust_;
  std::unique_ptr<api::Client> client_;
  documents::RevokedSigners revoked_;
  std::vector<NoticeKey> keys_;  // The current key comes first.
};

// Removes the files of notices that may no longer be sent, from NoticesFolder and from the most recently used folder.
absl::Status RemoveStoppedNotices(const ClientProfile& profile, Vault& vault);

// Removes only the files of notices that a clerk has released for sending, but that now name a protected person, such
// as a refugee. The next Exchange returns these notices to a clerk for review.
absl::Status RecallProtectedNotices(const ClientProfile& profile, Vault& vault);

// Returns the path of the folder "notices" beside the profile.
std::string NoticesFolder(const ClientProfile& profile);

}  // namespace symbolon::office
