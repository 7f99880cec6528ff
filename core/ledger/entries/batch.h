#pragma once
// A batch: attestations that an issuer signs together (docs/specification/formats.md section 5). The signed header is the
// entry's payload; commitments and look-up tags are its body, bound to the header by two parallel trees.

#include <absl/status/statusor.h>

#include <compare>
#include <cstdint>
#include <span>
#include <vector>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "base/encoding.h"
#include "ledger/entries/batch_limits.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

// What the issuer signs.
struct BatchHeader {
  Digest network{};
  std::string issuer;     // agency id
  uint32_t key_id = 0;    // >= 1
  uint64_t sequence = 0;  // >= 1, consecutive per issuer key over batches and status transactions
  uint16_t record_type = 0;
  uint8_t version = 0;
  uint32_t count = 0;  // 1..kMaxBatchCount
  Digest commitment_root{};
  Digest tag_root{};          // zero: no tags
  uint64_t issue_time_s = 0;  // a multiple of the registry's granularity

  bool has_tags() const { return tag_root != Digest{}; }
  bool operator==(const BatchHeader&) const = default;
};

// A batch header as received: the bytes that were signed are kept and verified, never encoded again.
struct SignedBatch {
  BatchHeader header;
  Bytes signed_bytes;  // the batch header's exact bytes
  Signature signature{};
};

Bytes EncodeBatchHeader(const BatchHeader& header);
// Signs and returns the payload: header bytes and signature.
Bytes SignBatch(const BatchHeader& header, const SigningKey& key);
// InvalidArgument unless the payload is exactly one signed batch within the limits. Does not verify.
absl::StatusOr<SignedBatch> DecodeSignedBatch(ByteView payload);

// 32 pseudorandom bytes by which a person without documents can be found, under one profile.
struct LookupTag {
  uint16_t profile = 0;
  Digest tag{};
  auto operator<=>(const LookupTag&) const = default;
};

// The list of one position, as it stands in a body. It must be within the limits.
void WriteTags(std::span<const LookupTag> sorted_tags, Writer& out);
// Appends the next list; failures go to the reader.
void ReadTags(Reader& in, std::vector<LookupTag>& tags);

// RFC 6962 makes the tree over the leaves of a batch the same as the tree over the roots of its groups. A group has so many
// neighbouring leaves; the last one may have fewer.
inline constexpr uint32_t kBatchGroupSize = 16;
std::vector<Digest> GroupRoots(std::span<const Digest> hashes);

// One list of tags, perhaps an empty one, for each position of a batch.
class TagLists {
 public:
  TagLists() = default;
  // Sorts each list. InvalidArgument when one has repetitions or passes a limit.
  static absl::StatusOr<TagLists> Make(std::vector<std::vector<LookupTag>> lists);
  // Reads so many lists; failures go to the reader.
  static TagLists Read(Reader& in, uint32_t count);
  void Write(Writer& out) const;

  uint32_t size() const { return static_cast<uint32_t>(ends_.size()); }
  // Sorted. `position` < size().
  std::span<const LookupTag> at(uint32_t position) const;
  // Of their tree. Hashed when the lists are made.
  const std::vector<Digest>& groups() const { return groups_; }

 private:
  void Hash();
  std::vector<LookupTag> tags_;  // all lists, one after the other
  std::vector<uint32_t> ends_;   // where each list ends in tags_
  std::vector<Digest> groups_;
};
// Zero without lists.
Digest TagRoot(const TagLists& lists);

// Commitments in order of position and, if the batch has tags, one (perhaps empty) list of tags for each.
class BatchBody {
 public:
  // A body without tags.
  explicit BatchBody(std::vector<Digest> commitments);
  // A body with tags; lists are sorted here. InvalidArgument when there is not one list for each commitment,
  // or a list has repetitions or passes a limit.
  static absl::StatusOr<BatchBody> WithTags(std::vector<Digest> commitments,
                                            std::vector<std::vector<LookupTag>> tags);

  const std::vector<Digest>& commitments() const { return commitments_; }
  bool has_tags() const { return tags_.size() != 0; }
  // The tags at a position, sorted; empty without tags. `position` < commitments().size().
  std::span<const LookupTag> tags(uint32_t position) const;
  const TagLists& all_tags() const { return tags_; }

  // Of the commitments' tree. Hashed when the body is made.
  const std::vector<Digest>& commitment_groups() const { return commitment_groups_; }

 private:
  friend absl::StatusOr<BatchBody> DecodeBatchBody(ByteView bytes, uint32_t count, bool has_tags);
  std::vector<Digest> commitments_;
  TagLists tags_;  // empty: no tags
  std::vector<Digest> commitment_groups_;
};

Bytes EncodeBatchBody(const BatchBody& body);
// InvalidArgument unless the bytes are exactly one body of `count` positions within the limits.
absl::StatusOr<BatchBody> DecodeBatchBody(ByteView bytes, uint32_t count, bool has_tags);

// Leaf hashes of the two trees; positions are inside the leaves, so that a leaf cannot be moved. More tags
// than a position may have are no leaf: their hash is zero.
Digest CommitmentLeafHash(uint32_t position, const Digest& commitment);
Digest TagLeafHash(uint32_t position, std::span<const LookupTag> sorted_tags);

Digest CommitmentRoot(const BatchBody& body);
Digest TagRoot(const BatchBody& body);  // zero without tags

// Decodes the body and recomputes its roots: accepted, or malformed_body, commitment_root_mismatch,
// tag_root_mismatch. On success and if `body` is not null, the decoded body is put there.
Verdict CheckBatchBody(const BatchHeader& header, ByteView bytes, std::optional<BatchBody>* body = nullptr);

}  // namespace symbolon::ledger
