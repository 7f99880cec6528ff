#pragma once
// The status lists that a desk has seen. They are kept in files, so that it can go on for days without a network.

#include <absl/status/statusor.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/documents/issuers.h"
#include "client/documents/revoked_signers.h"
#include "client/documents/status_list.h"

namespace symbolon::documents {

// With profile and trust bundle in one folder, what was asked for online also serves offline.
std::string ListsBeside(const std::string& file);

// What a list says of itself, in seconds since 1970. 0: it cannot be read.
int64_t SigningTimeOfList(ByteView token);

// Not thread-safe.
class ListCache {
 public:
  // The folder is made when the first list comes. `online`: whether lists may be asked for.
  // `is_archive`: their network has ended, so nobody signs newer ones, and they do not expire.
  ListCache(std::string folder, bool online, bool is_archive = false)
      : folder_(std::move(folder)), online_(online), is_archive_(is_archive), revoked_(folder_) {}

  // In the same folder. Their lists do not count.
  RevokedSigners& revoked() { return revoked_; }

  // Returns the newest list that is known of this agency at this address. A good list is one that was signed in the last
  // `max_age_s` seconds. Errors say why there is none. A list that the ledger calls outdated is fetched again at once, and one
  // that it confirms after its ttl. Any other is fetched again after a minute, or at once if `linearizable`.
  absl::StatusOr<StatusList> Get(const std::string& agency, const StatusReference& reference,
                                 const Issuers& issuers, int64_t now_s, int64_t max_age_s,
                                 bool linearizable = false);

  // Returns the kept list as it was when it was signed. After its end it still proves a revocation, which is final.
  std::optional<StatusList> GetExpired(const std::string& agency, const std::string& uri,
                                       const Issuers& issuers, int64_t now_s);

  // Describes the list that Get has just returned. With kNotAsked, the time is that at which its agency has last served it.
  const ListStanding& standing() const { return standing_; }
  // How Get renews a good list.
  struct Renewal {
    std::chrono::seconds within{5};  // for its server
    // Gives all lists that the agency's nodes have, unverified, if that server fails. The lists at hand need no download.
    std::function<std::vector<Bytes>(const std::string& agency, std::vector<Bytes> at_hand)> ask_nodes{};
    std::function<ListStanding(const ListOnLedger&)> ask_ledger{};
  };
  void set_renewal(Renewal renewal) { renewal_ = std::move(renewal); }

  // Keeps a list that comes from elsewhere, unless a newer one is known. Or the entry of a revoked signer.
  absl::Status Take(const Bytes& token, const Issuers& all, int64_t now_s);
  // All that the folder has.
  std::vector<Bytes> Tokens() const;
  // Asks for each of these anew, and for those at `more`, unless this object has just taken it. The error is the first.
  // Before, it asks their servers for revoked signers.
  absl::Status Renew(std::set<std::string> more, const Issuers& issuers, int64_t now_s);
  // Asks the ledger about each list in the folder, and notes those that lack a change. Fails with FailedPrecondition if
  // there is such a list. It ends at the first error of `ask`.
  using AskAboutList = std::function<absl::StatusOr<ListStanding>(const ListOnLedger&)>;
  absl::Status NoteOutdatedLists(const Issuers& issuers, int64_t now_s, const AskAboutList& ask) const;
  // From a node's web port, or whatever serves its /statuslists at `url`. One that has no such page is no error.
  absl::Status AskForRevoked(const std::string& url, const Issuers& issuers);

 private:
  struct Kept {
    Bytes token;  // empty: none
    int64_t asked_s = 0;
    int64_t confirmed_s = asked_s;
    ListStanding standing{};
    int64_t ledger_asked_s = 0;
    int64_t fetched_s = 0;  // like `asked_s`, but only by this object
  };
  // A list that was read and checked.
  struct Found {
    Bytes token;
    absl::StatusOr<StatusList> list;
    ListStanding standing{};
  };
  using ReadList = std::function<absl::StatusOr<StatusList>(ByteView)>;

  ListStanding AskLedger(const absl::StatusOr<StatusList>& list) const;
  // What one call of Get is about.
  struct Wanted {
    const std::string &agency, &uri;
    int64_t now_s, max_age_s;
    bool linearizable;
    ReadList read;

    bool IsGood(const absl::StatusOr<StatusList>& list) const {
      return list.ok() && !list->doubt() && now_s - list->issued_s() <= max_age_s;
    }
  };
  // Asks the list's server, and then the agency's nodes if that has not helped.
  Found Fetch(const Wanted& wanted, const Found& known) const;
  // Fetches the list, and keeps it if it is not older. Returns the one that counts.
  absl::StatusOr<StatusList> Replace(const Wanted& wanted, absl::StatusOr<StatusList> known, Kept& kept);
  absl::Status Write(const std::string& name, const Bytes& token, int64_t unconfirmed_s) const;
  int64_t TimeFor(ByteView token, int64_t now_s) const {
    return is_archive_ ? SigningTimeOfList(token) : now_s;
  }
  Kept& Find(const std::string& agency, const std::string& uri, int64_t now_s);
  std::string FileOf(const std::string& name) const;

  std::string folder_;
  bool online_;
  bool is_archive_;
  RevokedSigners revoked_;
  Renewal renewal_;
  ListStanding standing_;
  std::map<std::string, Kept> kept_;  // by agency and address
  std::set<std::string> taken_;       // addresses
};

}  // namespace symbolon::documents
