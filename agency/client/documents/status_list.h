#pragma once
// Which of an office's documents are still valid, as a Token Status List: a signed file that software of others can keep
// for days (draft-ietf-oauth-status-list-21; docs/specification/documents.md section 3).
//
// The records of an office are numbered from 0. A list has the statuses of 2^17 records, in an order that only the office
// knows: neighbours in a list say nothing about neighbours in the register.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "api/list_scope.h"
#include "base/secret.h"
#include "client/documents/issuers.h"
#include "client/documents/json.h"

namespace symbolon::documents {

class DocumentSigner;

enum class DocumentStatus : uint8_t { kValid = 0, kRevoked = 1, kSuspended = 2 };

inline constexpr uint32_t kRecordsPerList = 1 << 17;
inline constexpr size_t kMaxListFileBytes = 16 << 20;   // as http::Answer
inline constexpr int64_t kStatusListLifeS = 7 * 86400;  // nobody may use it longer
inline constexpr int64_t kStatusListTtlS = 3600;        // who has a network should then ask again

// As a document names it.
struct StatusReference {
  std::string uri;  // where the list can be had
  uint32_t index = 0;
};

// In a document: {"status_list": {"idx": ..., "uri": ...}}, the member `status` of its claims.
Json StatusClaim(const StatusReference& reference);
// nullopt: the claims have no status. InvalidArgument: it has another form.
absl::StatusOr<StatusReference> ReadStatusClaim(const Json& claims);

struct StatusPlace {
  uint64_t list = 0;
  uint32_t index = 0;
};
// `secret` is the office's, and stays the same for ever.
StatusPlace StatusPlaceOf(const Secret<32>& secret, uint64_t record);
// The same for many records: [i] is the place of record list * 2^17 + i. It takes as long as one StatusPlaceOf.
std::vector<uint32_t> StatusPlacesIn(const Secret<32>& secret, uint64_t list);

// The claim `ledger` of a list. The agency of its scope is the list's signer.
struct ListOnLedger {
  Digest network{};
  api::ListScope scope;
};

// What the ledger says about a list.
struct ListStanding {
  // kNotAsked: the list has no claim `ledger`, or the post is offline.
  enum Kind : uint8_t { kNotAsked, kNoAnswer, kOutdated, kCurrent };
  Kind kind = kNotAsked;
  uint64_t true_until_ms = 0;  // The list is known to have had every change before this time.
};

// The signed token of one list. statuses[i] is that of record list * 2^17 + i; records that do not exist yet count as
// valid. InvalidArgument when there are more than 2^17.
absl::StatusOr<std::string> SignStatusList(const DocumentSigner& signer, const Secret<32>& secret,
                                           uint64_t list, const std::string& uri,
                                           std::span<const DocumentStatus> statuses, int64_t now_s,
                                           const std::optional<ListOnLedger>& ledger = {});

// A list that was read and checked. A value.
class StatusList {
 public:
  // InvalidArgument unless an agency of the registry has signed it as the list at `uri`. FailedPrecondition: it is too old.
  static absl::StatusOr<StatusList> Read(ByteView token, const std::string& uri, const Issuers& issuers,
                                         int64_t now_s);
  // The list alone: `bits` for each status, compressed. For lists of others.
  static absl::StatusOr<StatusList> Unpack(int64_t bits, ByteView compressed);

  const std::string& uri() const { return uri_; }
  const std::string& agency() const { return agency_; }
  int64_t issued_s() const { return issued_s_; }
  int64_t ttl_s() const { return ttl_s_; }  // who has a network should then ask again
  // Lists of releases up to 0.5.0 do not state this.
  const std::optional<ListOnLedger>& ledger() const { return ledger_; }
  // This is set only if the list was read with Issuers::Noting. Such a list shows that a document has ended, but never
  // that it is valid.
  const std::optional<DateDoubt>& doubt() const { return doubt_; }
  // A list with a doubt is older than any without one.
  bool IsOlderThan(const StatusList& other) const;
  size_t size() const { return packed_.size() * 8 / bits_; }
  // The number as it stands there; nullopt past the end.
  std::optional<uint8_t> Get(uint32_t index) const;
  // Of a document of this agency. FailedPrecondition: it was revoked or is suspended. InvalidArgument: it names another
  // list.
  absl::Status CheckValid(const std::string& agency, const StatusReference& reference) const;

 private:
  std::string uri_;
  std::string agency_;
  int64_t issued_s_ = 0;
  int64_t ttl_s_ = kStatusListTtlS;
  std::optional<ListOnLedger> ledger_;
  std::optional<DateDoubt> doubt_;
  uint32_t bits_ = 2;
  Bytes packed_;
};

}  // namespace symbolon::documents
