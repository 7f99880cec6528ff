#include "office/vault/base/merged_vault.h"

#include <map>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/database/queries.h"

namespace symbolon::office {

ListPlace PlaceOfId(const std::vector<MergedVault>& all, RecordId id) {
  uint64_t place = id.value();
  for (const MergedVault& merged : all) {
    if (merged.Has(id)) return {&merged, id.value() - merged.offset};
    if (merged.offset < id.value()) place -= merged.count;
  }
  return {nullptr, place};
}

RecordId IdOfPlace(const std::vector<MergedVault>& all, ListPlace place) {
  if (place.merged != nullptr) return RecordId(place.merged->offset + place.place);
  for (const MergedVault& merged : all) place.place += merged.offset < place.place ? merged.count : 0;
  return RecordId(place.place);
}

absl::Status AddMergedVault(Database& database, const VaultKey& key, const MergedVault& merged) {
  Writer out;
  out.U64(merged.offset)
      .U64(merged.count)
      .U64(merged.office.value())
      .U32(merged.ledger_office)
      .Vec32(merged.lists_url);
  out.U64(merged.time_ms).U64(merged.transactions).U64(merged.log_lines).Fixed(merged.log_hash);
  out.U8(merged.has_ended_numbers ? 1 : 0).U8(merged.has_shapeless ? 1 : 0);
  Rows row{3};
  row.Add(merged.number)
      .Add(key.SealKey(merged.number, merged.key))
      .Add(key.Seal(VaultKey::Sealed::kMerged, merged.number, out.bytes()));
  return database.Insert("merged", row);
}

absl::Status ReadMergedVaults(Database& database, const VaultKey& key, std::vector<MergedVault>& all) {
  ASSIGN_OR_RETURN(Statement get, database.Use(sql::kMergedVaults));
  get.Bind(0, uint64_t{all.size()});
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    const uint64_t number = all.size() + 1;
    std::optional<VaultKey> own = key.UnsealKey(number, get.Blob(1));
    const std::optional<Bytes> plain = key.Unseal(VaultKey::Sealed::kMerged, number, get.Blob(2));
    if (!own || !plain)
      return absl::DataLossError(database.file() +
                                 ": its list of merged vaults was damaged or changed: restore a backup");
    Reader in(*plain, "merged vault");
    all.push_back({number, *std::move(own), in.U64("offset"), in.U64("count"), OfficeId(in.U64("office")),
                   in.U32("office of its keys"), std::string(in.Vec32("address", 0, plain->size())),
                   in.U64("time"), in.U64("transactions"), in.U64("lines"), in.Fixed32("hash"),
                   in.U8("has ended numbers") != 0, in.U8("has shapeless") != 0});
    RETURN_IF_ERROR(in.ExpectEnd());
  }
}

}  // namespace symbolon::office
