#pragma once
// The open credential offers and presentation requests of the wallet server (the "front"). Each session lasts five
// minutes, and can be used once. The methods fail with OAuth errors (refusal.h).

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "client/wallet/front_link.h"

namespace symbolon::front {

inline constexpr size_t kMostSessions = 10'000;
inline constexpr int kMostWaitingWallets = 48;

// Thread-safe. A session is opened by an office that issues credentials, or by a post (a place that checks them, such
// as a border crossing). `owner` identifies that office or post by the index of its token in the server's token file.
class Sessions {
 public:
  // Each owner may have at most `most_of_owner` sessions.
  explicit Sessions(size_t most_of_owner) : most_of_owner_(most_of_owner) {}

  // Offices and posts call the methods from here to Close.
  absl::Status OpenOffer(size_t owner, const std::string& id, std::string type, std::string tx_code);
  // `request` is the signed request, or empty.
  absl::Status OpenRequest(size_t owner, const std::string& id, std::string request);
  // What the wallet has sent in a session.
  struct News {
    const char* name = nullptr;  // "holder_key" or "response", or null if the wallet has sent nothing yet
    std::string text{};
    wallet::Problem problem{};  // why it has sent nothing, if that is known
  };
  absl::StatusOr<News> Poll(size_t owner, const std::string& id);
  // Passes the credential to the wallet that waits in AwaitCredential.
  absl::Status Give(size_t owner, const std::string& id, std::string credential);
  absl::Status Close(size_t owner, const std::string& id);

  struct AccessToken {
    std::string text{};
    uint64_t lasts_s = 0;
  };
  // Wallets call the methods from here to Respond. Redeem returns an access token. Three wrong transaction codes
  // (`tx_code`) cancel the offer.
  absl::StatusOr<AccessToken> Redeem(const std::string& id, const std::string& tx_code);
  // Returns the record type that an access token is good for.
  absl::StatusOr<std::string> TypeOf(const std::string& access_token);
  // Waits up to 20 seconds for the office to supply the credential.
  absl::StatusOr<std::string> AwaitCredential(const std::string& access_token, std::string holder_key);
  // Returns the signed presentation request of the session `id`.
  absl::StatusOr<std::string> RequestOf(const std::string& id);
  absl::Status Respond(const std::string& id, std::string response);
  // Lets the office or post know that a wallet's request was refused, if the session `id` still waits for its wallet.
  // The session stays open, because the wallet may try again. Redeem notes its own refusals.
  void NoteRefusal(const std::string& id, const absl::Status& refusal);

  void ForgetExpired();
  // Ends all sessions, so that no wallet waits any more.
  void Stop();

 private:
  struct Session {
    enum State : uint8_t {
      kOffered,
      kRedeemed,
      kHasKey,  // The wallet has sent its key, and waits for the credential.
      kGiven,   // The office has supplied the credential.
      kAsked,   // A presentation request waits for the wallet's response.
      kAnswered,
      kUsed,
      kWrongCodes,
      kLeft  // AwaitCredential has timed out.
    };

    size_t owner = 0;
    State state = kUsed;
    std::string type{};
    std::string secret{};   // the six-digit transaction code, or the access token after Redeem
    std::string data{};     // the message that the other side will fetch; may be personal data
    uint64_t until_ms = 0;  // Both times count from the machine's start.
    int wrong_codes = 0;
    wallet::Problem problem{};     // the latest one; it counts only while AwaitsWallet
    uint64_t problem_from_ms = 0;  // Poll tells it from this time on.

    bool AwaitsWallet() const { return state == kOffered || state == kRedeemed || state == kAsked; }
    bool HasProblem() const { return AwaitsWallet() && !problem.reason.empty(); }
    void Note(const char* reason, std::string text, uint64_t after_ms = 0);
    // Notes the refusal as the problem, and returns it.
    absl::Status Refuse(absl::Status refusal);
    void End(State how) {
      state = how;
      std::string().swap(data);
    }
  };

  absl::Status Open(const std::string& id, Session session);
  // Removes the expired sessions, but keeps those with a problem for `grace_ms` longer.
  void Sweep(uint64_t grace_ms) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  std::shared_ptr<Session> Find(const std::string& id) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  // Returns the error for an office or post whose session is not open any more.
  absl::Status Expired(size_t owner, const std::string& id) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::StatusOr<std::shared_ptr<Session>> FindOwn(size_t owner, const std::string& id)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::StatusOr<std::shared_ptr<Session>> FindRedeemed(const std::string& access_token)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  absl::StatusOr<std::shared_ptr<Session>> FindAsked(const std::string& id)
      ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const size_t most_of_owner_;
  absl::Mutex mutex_;
  std::map<std::string, std::shared_ptr<Session>> all_ ABSL_GUARDED_BY(mutex_);
  std::map<size_t, size_t> counts_ ABSL_GUARDED_BY(mutex_);  // by owner
  int waiting_ ABSL_GUARDED_BY(mutex_) = 0;
};

}  // namespace symbolon::front
