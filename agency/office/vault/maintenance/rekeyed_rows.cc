#include "office/vault/maintenance/rekeyed_rows.h"

#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/database/schema.h"
#include "office/vault/maintenance/vault_columns.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kRekeyedAtOnce = 4096;

// A row that is ordered by a hash would get its new place among those that are still to do. So it is parked behind them all, with
// this bit or this sign in front, and goes to its place when the walk arrives there.
constexpr uint64_t kParkedBit = uint64_t{1} << 63;
constexpr char kParkedSign[] = "~";

class PieceRekeyer {
 public:
  PieceRekeyer(Vault& vault, RekeyingPlace& place)
      : vault_(vault), database_(vault.storage().database()), key_(vault.key()), place_(place) {}

  // These three return whether their stage has more pieces.
  absl::StatusOr<bool> OfTable(const KeyedTable& table) {
    const char* const first = table.columns[0].name;
    const bool parks = table.columns[0].kind != VaultColumn::kPlainNumber;
    const uint64_t end = place_.next | INT64_MAX;  // To the database, parked values are negative.
    const std::string range = fmt::format("FROM {} WHERE {} BETWEEN ?1 AND ?2", table.name, first);
    ASSIGN_OR_RETURN(
        const auto last,
        database_.Integer(SqlText::Intern(fmt::format("SELECT {0} {1} ORDER BY {0} LIMIT 1 OFFSET {2}", first,
                                                      range, kRekeyedAtOnce - 1)),
                          place_.next, end));
    // Millions of rows may share a hash, such as the mentions of a service.
    const std::string piece =
        parks && table.columns.size() > 1
            ? fmt::format("FROM {0} WHERE ({1}, {2}) IN (SELECT {1}, {2} {3} ORDER BY {1} LIMIT {4})",
                          table.name, first, table.columns[1].name, range, kRekeyedAtOnce)
            : range;
    RETURN_IF_ERROR(Rewrite(table, piece, last.value_or(end), parks ? kParkedBit : 0));
    place_.next = last && parks ? *last : last.value_or(end) + 1;
    return place_.next != (parks ? 0 : kParkedBit) || (last && parks);
  }

  absl::StatusOr<bool> OfSettings() {
    std::vector<std::pair<std::string, uint64_t>> piece;
    ASSIGN_OR_RETURN(
        Statement get,
        database_.UseWith(
            "SELECT name, length(value) FROM settings WHERE name > CAST(? AS TEXT) ORDER BY name LIMIT ?",
            place_.setting, kRekeyedAtOnce));
    while (true) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      piece.emplace_back(get.Blob(0), get.Integer(1));
    }
    for (const auto& [name, size] : piece) {
      RETURN_IF_ERROR(size >= VaultKey::kSealBytes ? ResealSetting(name) : RenameSetting(name));
      place_.setting = std::min<std::string>(name, kParkedSign);
    }
    place_.rows += piece.size();
    return !piece.empty();
  }

  absl::StatusOr<bool> OfIndex(RecordId end) {
    const RecordId first = kFirstRecord + place_.rows;
    ASSIGN_OR_RETURN(std::vector<IndexedRecord> records, vault_.search().KeysBetween(first, kRekeyedAtOnce));
    ASSIGN_OR_RETURN(Statement get,
                     database_.UseWith("SELECT id, number FROM former_numbers WHERE id >= ? AND id < ?",
                                       first, first + kRekeyedAtOnce));
    while (true) {
      ASSIGN_OR_RETURN(const bool more, get.Step());
      if (!more) break;
      records.emplace_back(IndexedRecord{RecordId(get.Integer(0)), {}}).keys.number = get.Integer(1);
    }
    RETURN_IF_ERROR(vault_.record_index().Add(records));
    place_.rows += kRekeyedAtOnce;
    return first + kRekeyedAtOnce < end;
  }

 private:
  absl::Status Rewrite(const KeyedTable& table, const std::string& piece, uint64_t last,
                       uint64_t parked_bit) {
    if (place_.stage > 0) RETURN_IF_ERROR(ReadMergedVaults(database_, key_, merged_));
    ASSIGN_OR_RETURN(Statement old, database_.UseWith(SqlText::Intern("DELETE " + piece + " RETURNING *"),
                                                      place_.next, last));
    for (Rows rows{table.columns.size()};; ++place_.rows) {
      ASSIGN_OR_RETURN(const bool more, old.Step());
      if (!more) return database_.Insert(table.name, rows);
      rows.Add(NewNumber(table, old, 0) ^ parked_bit);
      for (int i = 1; std::cmp_less(i, rows.columns); ++i) rows.values.push_back(NewValue(table, old, i));
    }
  }

  uint64_t NewNumber(const KeyedTable& table, const Statement& old, int column) const {
    constexpr uint64_t kMostBlocksOfIds = uint64_t{1} << 34;
    const VaultColumn::Kind kind = table.columns[column].kind;
    const uint64_t value = old.Integer(column);
    if (place_.next >= kParkedBit || kind == VaultColumn::kPlainNumber) return value;
    if (kind == VaultColumn::kIdsOrHash && value < kMostBlocksOfIds) return value;
    return kind == VaultColumn::kWordHash ? key_.WrapWordHash(value) : key_.WrapNumberHash(value);
  }

  Rows::Value NewValue(const KeyedTable& table, const Statement& old, int column) {
    const VaultColumn& about = table.columns[column];
    if (old.IsNull(column)) return {};
    if (about.kind == VaultColumn::kPlainBytes) return Bytes(old.Blob(column));
    if (about.kind < VaultColumn::kSealed) return NewNumber(table, old, column);
    if (place_.next >= kParkedBit) return Bytes(old.Blob(column));
    uint64_t before = old.Integer(about.bound_to), after = NewNumber(table, old, about.bound_to);
    const VaultKey* key = &key_;
    // The log and the publications of a merged vault are sealed with its key, under their numbers in that vault.
    if (const uint64_t vault = before >> kMergedShift;
        before == after && vault > 0 && vault <= merged_.size()) {
      key = &merged_[vault - 1].key;
      before = after = before - (vault << kMergedShift);
    }
    if (auto sealed = key->Reseal(about.what, before, after, old.Blob(column))) return *std::move(sealed);
    ++place_.damaged;
    return Bytes(old.Blob(column));
  }

  absl::Status ResealSetting(const std::string& name) {
    ASSIGN_OR_RETURN(const std::optional<Bytes> value, Settings(database_).Get(name));
    for (uint8_t what = 1; what != 0; ++what) {
      if (const auto sealed = key_.Reseal(VaultKey::Sealed{what}, 0, 0, *value))
        return Settings(database_).Set(name, *sealed);
    }
    return absl::OkStatus();
  }

  absl::Status RenameSetting(const std::string& name) {
    static constexpr char kRename[] =
        "UPDATE settings SET name = CAST(? AS TEXT) WHERE name = CAST(? AS TEXT)";
    if (name.starts_with(kParkedSign)) return database_.Run(kRename, name.substr(1), name);
    const size_t digits = name.rfind(' ') + 1;
    uint64_t hash = 0;  // The agency's own last retention has 0 in place of a hash.
    if (std::ranges::none_of(kHashedSettings, [&](const char* start) { return name.starts_with(start); }) ||
        !absl::SimpleAtoi(name.substr(digits), &hash) || hash == 0)
      return absl::OkStatus();
    if (name.starts_with("subject ")) {  // Its value is a row of `staff`.
      ASSIGN_OR_RETURN(const std::optional<uint64_t> row, Settings(database_).Number(name));
      RETURN_IF_ERROR(Settings(database_).Set(name, key_.WrapNumberHash(*row)));
    }
    return database_.Run(
        kRename, fmt::format("{}{}{}", kParkedSign, name.substr(0, digits), key_.WrapNumberHash(hash)), name);
  }

  Vault& vault_;
  Database& database_;
  const VaultKey& key_;
  RekeyingPlace& place_;
  std::vector<MergedVault> merged_;
};

}  // namespace

absl::StatusOr<bool> RekeyPiece(Vault& vault, RekeyingPlace& place, const OnMoving& on_progress) {
  const std::vector<KeyedTable>& tables = KeyedTables();
  if (place.stage > tables.size() + 1) return false;
  ASSIGN_OR_RETURN(const RecordId end, vault.records().NextId());
  // Newer tables come last, because 0.4.0 may have begun the re-keying, and stored its stage.
  constexpr uint64_t kSettingsStage = 27, kIndexStage = 28;
  const bool is_index = place.stage == kIndexStage, is_table = !is_index && place.stage != kSettingsStage;
  const uint64_t table = place.stage > kIndexStage ? place.stage - 2 : place.stage;
  if (place.stage > kIndexStage) RETURN_IF_ERROR(AddCaseTable(vault.storage().database()));
  const std::string name = is_table ? tables[table].name : is_index ? "index" : "settings";
  on_progress(fmt::format("re-keying {} ({} of {})", name, place.stage + 1, tables.size() + 2).c_str(),
              place.rows, is_index || name == "records" ? end - kFirstRecord : 0);
  PieceRekeyer piece(vault, place);
  ASSIGN_OR_RETURN(const bool more, is_table   ? piece.OfTable(tables[table])
                                    : is_index ? piece.OfIndex(end)
                                               : piece.OfSettings());
  if (!more) place = {.stage = place.stage + 1, .damaged = place.damaged};
  return true;
}

}  // namespace symbolon::office
