#pragma once
// Makes the look-up tags of an office's records. By them a person without documents is found.

#include <absl/status/statusor.h>

#include <functional>
#include <vector>

#include "client/nodes/blind_question.h"
#include "client/profile/profile.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/record.h"
#include "ledger/entries/batch.h"
#include "lookup/voprf.h"
#include "office/rules/tag_scope.h"

namespace symbolon::office {

// The agency's first office has the seed, and so `pair`. The others have `ask`, which gets the tags of inputs blindly from the
// agency's node.
struct OfficeLookupKey {
  const identity::LookupProfile* profile = nullptr;
  lookup::KeyPair pair;
  std::function<absl::StatusOr<LookupTags>(const std::vector<Bytes>& inputs)> ask = nullptr;
};

// The office's keys for records of this type, as the registry has them now. FailedPrecondition when the first office lacks the seed of
// one: who publishes without it makes records that nobody finds.
absl::StatusOr<std::vector<OfficeLookupKey>> LoadLookupKeys(const ClientProfile& profile,
                                                            const ledger::Trust& trust, uint16_t record_type);

absl::StatusOr<Digest> LookupTagOf(const OfficeLookupKey& key, const Bytes& input,
                                   Digest* trait_key = nullptr);

// Returns all tags of one record, without random ones. It needs the first office's keys, and is thread-safe.
absl::StatusOr<std::vector<ledger::LookupTag>> OwnTagsOf(const std::vector<OfficeLookupKey>& keys,
                                                         const identity::Record& record, ByteView number,
                                                         TagScope scope = TagScope::kAll);

struct MadeTags {
  // One for each record. They are equally long, so that nobody sees of whom less is known: what is missing are random tags, by
  // which nobody is found.
  std::vector<std::vector<ledger::LookupTag>> lists;
  absl::Status left_out;  // why the node gave no tags of some key. Then no record has one of that key
};
// A null record was erased. `numbers` are those of the records, with their separators. Outside its
// scope, a record gets random tags. It works on all cores. `early` has OwnTagsOf for any of the records.
absl::StatusOr<MadeTags> MakeLookupTags(const std::vector<OfficeLookupKey>& keys,
                                        const std::vector<const identity::Record*>& records,
                                        std::vector<ByteView> numbers = {}, std::vector<TagScope> scopes = {},
                                        std::vector<std::vector<ledger::LookupTag>> early = {});

}  // namespace symbolon::office
