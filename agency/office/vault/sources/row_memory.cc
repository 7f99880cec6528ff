#include "office/vault/sources/row_memory.h"

#include <fmt/format.h>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr auto kSealed = VaultKey::Sealed::kMappings;

Bytes EncodeListing(const Listing& listing) {
  Writer out;
  out.Vec32(listing.versions.Text());
  for (const auto& [slot, versions] : listing.with_empty_cell) out.U8(slot).Vec32(versions.Text());
  return out.Take();
}

}  // namespace

std::string RowMemory::SettingOfListing(const Source& source) const {
  return fmt::format("listing of {} {} {} {}", type_.name, vault_.log().office(), IdOfSource(source.name),
                     source.unmapped.to_ullong());
}

// A mark keeps a suspension from applying, so it must rest on no guess about the source.
std::string RowMemory::SettingOfMarks(const Source& source) const {
  return fmt::format("row marks of {} {} {}", type_.name, vault_.log().office(), HashOfName(source.name));
}

absl::StatusOr<Listing> RowMemory::ListingOf(const Source& source) {
  ASSIGN_OR_RETURN(const Bytes stored, vault_.storage().SealedSetting(SettingOfListing(source), kSealed));
  if (stored.empty()) return Listing();
  Reader in(stored, "listing of a source");
  const auto read_versions = [&] {
    return IdRanges::Parse(in.Vec32("versions", 0, stored.size())).value_or(IdRanges());
  };
  Listing listing{read_versions()};
  while (in.ok() && in.remaining() > 0) {
    const uint8_t slot = in.U8("slot");
    listing.with_empty_cell[slot] = read_versions();
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return listing;
}

absl::Status RowMemory::AddToListing(const Source& source, const Listing& more) {
  if (more.versions.ranges().empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(Listing listing, ListingOf(source));
  const Bytes before = EncodeListing(listing);
  listing.versions.Add(more.versions);
  for (const auto& [slot, versions] : more.with_empty_cell) listing.with_empty_cell[slot].Add(versions);
  if (const Bytes after = EncodeListing(listing); after != before)
    RETURN_IF_ERROR(vault_.storage().SetSealedSetting(SettingOfListing(source), kSealed, after));
  return transaction.Commit();
}

absl::StatusOr<RowMarks> RowMemory::MarksOf(const Source& source) {
  ASSIGN_OR_RETURN(const Bytes stored,
                   vault_.storage().SealedSetting(SettingOfMarks(source), kSealed));
  Reader in(stored, "marks of a source's rows");
  RowMarks marks;
  while (in.ok() && in.remaining() > 0) {
    const uint64_t number = in.U64("number");
    marks[number] = in.U32("row");
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return marks;
}

absl::Status RowMemory::ChangeMarks(const Source& source,
                                    const absl::flat_hash_map<uint64_t, std::optional<uint32_t>>& changes) {
  if (changes.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(RowMarks marks, MarksOf(source));
  for (const auto& [number, row] : changes) {
    marks.erase(number);
    if (row) marks[number] = *row;
  }
  Writer out;
  for (const auto& [number, row] : marks) out.U64(number).U32(row);
  RETURN_IF_ERROR(vault_.storage().SetSealedSetting(SettingOfMarks(source), kSealed, out.bytes()));
  return transaction.Commit();
}

}  // namespace symbolon::office
