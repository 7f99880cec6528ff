#pragma once
// Finds the record versions in a vault by words, register numbers and persons. If several offices use the same
// numbers, a number is looked up in the office of the current user (the actor), unless an argument names another
// office.

#include <absl/status/statusor.h>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "office/model/version.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/database/database.h"
#include "office/vault/search/record_index.h"

namespace symbolon::office {

class VaultWithSearch;

class RecordSearch {
 public:
  RecordSearch(VaultWithSearch& vault, Database& database, RecordIndex& index)
      : vault_(vault), database_(database), index_(index) {}

  // Returns the versions that match all words and that the actor may see, the newest first. A word is a part of a
  // person's name, or the record's number. "CODE:WORDS" searches the records of one office.
  absl::StatusOr<std::vector<RecordId>> Find(std::string_view words, size_t most);
  // Works like Find for words that are meant to name one record. Fails with `ambiguous_number` if the actor has no
  // office and several offices have the number.
  absl::StatusOr<std::vector<RecordId>> FindMeant(std::string_view words, size_t most);
  // Returns the one valid version that matches, or nothing if there are several or none.
  absl::StatusOr<std::optional<RecordId>> FindValid(std::string_view words);
  // Returns the newest version of each record with this number, the newest first. Leading zeros are ignored.
  absl::StatusOr<std::vector<RecordId>> WithNumber(const identity::RecordType& type, ByteView number);
  // Returns one result of WithNumber, and prefers the record whose number has the same leading zeros.
  absl::StatusOr<std::optional<RecordId>> Newest(const identity::RecordType& type, ByteView number);
  // Returns all versions whose register number has this keyed hash (NumberKey), the newest first.
  absl::StatusOr<std::vector<RecordId>> WithNumberKey(uint64_t key);
  // Works like Newest, but only among documents of the same series as `record`. A series separates documents that may
  // share a number, such as passports, cards and visas (identity::SeriesOf).
  absl::StatusOr<std::optional<RecordId>> NewestLike(const identity::Record& record, ByteView number);
  // Returns the key that marks a number as revoked when a table row is revoked and the vault has no record for it.
  // This equals the NumberKey, unless the record has a series or `series` is given.
  uint64_t EndedKey(const identity::Record& record, ByteView number, std::optional<OfficeId> office = {},
                    ByteView series = "") const;
  // Tells whether any version with this number was erased.
  absl::StatusOr<bool> HasErased(const identity::RecordType& type, ByteView number);
  // Returns the number of another record of the same type and person (spelt exactly alike: identity::PersonMark) that
  // is in the state `standing` and that the actor may see. Unless `its_id` is null, it receives that record's id.
  // Another office's number has the form "CODE:NUMBER".
  absl::StatusOr<std::optional<Bytes>> SamePerson(const identity::Record& record, ByteView number,
                                                  Standing standing = Standing::kValid,
                                                  RecordId* its_id = nullptr);
  // Returns the number of a version, as "CODE:NUMBER" if it is another office's.
  absl::StatusOr<Bytes> NumberToShow(RecordId id);
  // Works like SamePerson, but returns the record. If `as_actor` is false, it also finds records that the actor may not
  // see. `not_indexed` is an extra version to compare, which the search index does not contain yet.
  absl::StatusOr<std::optional<HeldRecord>> FindDuplicate(const identity::Record& record, ByteView number,
                                                          const RecordKeys& keys,
                                                          std::optional<RecordId> not_indexed,
                                                          Standing standing, bool as_actor,
                                                          RecordId* its_id = nullptr);

  // These compute the keyed hashes by which a record is found. They are thread-safe.
  RecordKeys KeysOf(const HeldRecord& held, std::optional<OfficeId> office = {}) const;
  RecordKeys KeysWithoutWords(const identity::Record& record, ByteView number,
                              std::optional<OfficeId> office = {}) const;
  // Computes the keys of a range of stored versions, by default with KeysOf.
  absl::StatusOr<std::vector<IndexedRecord>> KeysBetween(
      RecordId first, uint64_t count, const std::function<RecordKeys(const HeldRecord&)>& keys_of = {});
  // Returns the hashes under which vaults that were merged into this vault knew the number without storing its
  // record. Each hash maps to whether the separators of the hashed spelling agree with those of `number`.
  absl::StatusOr<std::map<uint64_t, bool>> KeysBeforeMerge(const identity::Record& record, ByteView number);

  // A snapshot for many searches in a row. The vault must not be changed through this connection while the snapshot
  // exists.
  class Reading {
   public:
    Reading(RecordIndex::Hold hold, bool has_other_numbers)
        : hold_(std::move(hold)), has_other_numbers_(has_other_numbers) {}
    // Returns false if the vault surely knows neither the number nor the person.
    absl::StatusOr<bool> MayKnow(const RecordKeys& keys) const;
    bool has_other_numbers() const { return has_other_numbers_; }
    // Fetches the answers of MayKnow for these keys in advance.
    absl::Status Expect(const std::vector<uint64_t>& numbers, const std::vector<uint64_t>& persons) const;

   private:
    RecordIndex::Hold hold_;
    // True if the vault knows register numbers that have no record. The search index does not contain these numbers.
    bool has_other_numbers_;
  };
  absl::StatusOr<Reading> BeginReading();

  // Prepares for `count` new records. A vault that becomes large has its indexes rebuilt once (record_index.h), and
  // `on_rebuilding` is then told the number of its versions.
  absl::Status ExpectRecords(uint64_t count, const std::function<void(uint64_t)>& on_rebuilding);
  // Rebuilds the indexes as sorted runs, within a transaction. Returns false if the vault has runs already, or needs none.
  absl::StatusOr<bool> BeginRuns(const std::function<void(uint64_t)>& on_rebuilding);

 private:
  VaultWithSearch& vault_;
  Database& database_;
  RecordIndex& index_;
};

}  // namespace symbolon::office
