#pragma once
// The courier signs, encrypts, carries and checks notices, as files or from service to service. No node sees one.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/revoked_signers.h"
#include "client/documents/signer.h"
#include "client/profile.h"
#include "office/notices/outbox.h"
#include "office/vault/notices/notice_keys.h"

namespace symbolon::office {

// Not thread-safe.
class Courier {
 public:
  // Fails with FailedPrecondition if the office has no document signer. `vault` must outlive the courier.
  static absl::StatusOr<Courier> Open(const ClientProfile& profile, Vault& vault);

  // Returns this office's address, which is valid for two years. Card signs it for partners, and ReadCard checks theirs.
  NoticeAddress address() const;
  absl::StatusOr<std::string> Card() const;
  absl::StatusOr<NoticeAddress> ReadCard(std::string_view text);

  // Stores the notice durably, and then returns the answer. InvalidArgument or PermissionDenied, with a reason, mean that no
  // partner has made this envelope. After any other error it may be given again.
  absl::StatusOr<Delivery> Receive(std::string_view envelope);

  // Receives the files in and below FOLDER/inbox, and sends what is due: to a partner's service, or into
  // FOLDER/outbox/PARTNER. With `at_once` it sends everything now, and also reads the statuses of partners' records again.
  absl::StatusOr<Exchanged> Exchange(const std::string& folder, bool at_once);

 private:
  Courier(ClientProfile profile, Vault& vault, documents::DocumentSigner signer, ledger::Trust trust,
          std::unique_ptr<api::Client> client);
  absl::StatusOr<std::string> Seal(NoticeMessage message, const NoticeKey& from, const Partner& to) const;
  absl::StatusOr<std::pair<std::string, NoticeKey*>> Decrypt(std::string_view envelope);
  absl::StatusOr<Delivery> Take(const Partner& partner, const NoticeMessage& message);
  absl::Status ReadInbox(const std::string& folder, Exchanged& done);
  absl::Status Post(const Partner& partner, const std::string& envelope, Exchanged& done);
  absl::Status Send(const NoticeMessage& message, const Partner& partner, const std::string& folder,
                    Exchanged& done);
  absl::Status CheckHasAllStatuses(Outbox& outbox);
  absl::Status SendDue(const std::string& folder, bool at_once, Exchanged& done);

  ClientProfile profile_;
  Vault* vault_;
  documents::DocumentSigner signer_;
  ledger::Trust trust_;
  std::unique_ptr<api::Client> client_;
  documents::RevokedSigners revoked_;
  std::vector<NoticeKey> keys_;  // the current one first
};

// Removes the files of notices that may no longer be sent: from the usual folder, and from the one that was used last.
absl::Status RemoveStoppedNotices(const ClientProfile& profile, Vault& vault);

// Removes only the files of released notices that now name a protected person. The next exchange returns those to a clerk.
absl::Status RecallProtectedNotices(const ClientProfile& profile, Vault& vault);

// Returns the path of the folder "notices" beside the profile.
std::string NoticesFolder(const ClientProfile& profile);

}  // namespace symbolon::office
