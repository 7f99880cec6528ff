#include "office/vault/sources/row_memory.h"

#include <fmt/format.h>

#include <sstream>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr auto kSealed = VaultKey::Sealed::kMappings;
constexpr char kListing[] = "listing", kMarks[] = "row marks", kListedSince[] = "start of listings";

Bytes EncodeListing(const Listing& listing) {
  Writer out;
  out.Vec32(listing.versions.Text());
  for (const auto& [slot, versions] : listing.with_empty_cell) out.U8(slot).Vec32(versions.Text());
  return out.Take();
}

std::string StartOfSetting(std::string_view what, const identity::RecordType& type, OfficeId office) {
  return fmt::format("{} of {} {}", what, type.name, office);
}

IdRanges ShiftedVersions(const IdRanges& versions, uint64_t offset) {
  IdRanges shifted;
  for (const auto& [first, last] : versions.ranges())
    shifted.Add(IdRanges::Span(first + offset, last - first + 1));
  return shifted;
}

}  // namespace

std::string RowMemory::SettingOfListing(const Source& source) const {
  return fmt::format("{} {} {}", StartOfSetting(kListing, type_, vault_.log().office()),
                     IdOfSource(source.name), source.unmapped.to_ullong());
}

// A mark keeps a suspension from applying, so it must rest on no guess about the source.
std::string RowMemory::SettingOfMarks(const Source& source) const {
  return fmt::format("{} {}", StartOfSetting(kMarks, type_, vault_.log().office()), HashOfName(source.name));
}

absl::StatusOr<Listing> RowMemory::ReadListing(const std::string& setting) {
  ASSIGN_OR_RETURN(const Bytes stored, vault_.storage().SealedSetting(setting, kSealed));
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

absl::Status RowMemory::ExtendListing(const std::string& setting, const Listing& more) {
  if (more.versions.ranges().empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(Listing listing, ReadListing(setting));
  const Bytes before = EncodeListing(listing);
  listing.versions.Add(more.versions);
  for (const auto& [slot, versions] : more.with_empty_cell) listing.with_empty_cell[slot].Add(versions);
  if (const Bytes after = EncodeListing(listing); after != before)
    RETURN_IF_ERROR(vault_.storage().SetSealedSetting(setting, kSealed, after));
  return transaction.Commit();
}

absl::StatusOr<Listings> RowMemory::ListingsOf(const Source& source, bool has_run_unlisted) {
  Settings settings(vault_.storage().database());
  const std::string start = StartOfSetting(kListing, type_, vault_.log().office());
  ASSIGN_OR_RETURN(const std::vector<std::string> names, settings.Names(start));
  Listings all;
  for (const std::string& name : names) {
    uint64_t id = 0, unmapped = 0;
    std::istringstream(name) >> id >> unmapped;
    if (!source.HasId(id)) continue;
    const std::string setting = fmt::format("{} {}", start, name);
    Listing& one = setting == SettingOfListing(source) ? all.present : all.earlier.emplace_back();
    ASSIGN_OR_RETURN(one, ReadListing(setting));
    one.unmapped = unmapped;
  }
  if (!has_run_unlisted) return all;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> since_ms,
                   settings.Number(StartOfSetting(kListedSince, type_, vault_.log().office())));
  all.unlisted_until_ms = since_ms.value_or(UINT64_MAX);
  return all;
}

absl::Status RowMemory::AddToListing(const Source& source, const Listing& more) {
  if (source.listings && source.listings->unlisted_until_ms == UINT64_MAX)
    RETURN_IF_ERROR(Settings(vault_.storage().database())
                        .Set(StartOfSetting(kListedSince, type_, vault_.log().office()), NowMs()));
  return ExtendListing(SettingOfListing(source), more);
}

absl::StatusOr<RowMarks> RowMemory::MarksOf(const Source& source) {
  ASSIGN_OR_RETURN(const Bytes stored, vault_.storage().SealedSetting(SettingOfMarks(source), kSealed));
  Reader in(stored, "marks of a source's rows");
  RowMarks marks;
  while (in.ok() && in.remaining() > 0) {
    const uint64_t number = in.U64("number");
    marks[number].push_back(in.U32("row"));
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return marks;
}

absl::Status RowMemory::ChangeMarks(const Source& source, const RowMarks& changes) {
  if (changes.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(RowMarks marks, MarksOf(source));
  for (const auto& [number, rows] : changes) marks[number] = rows;
  Writer out;
  for (const auto& [number, rows] : marks) {
    for (const uint32_t row : rows) out.U64(number).U32(row);
  }
  RETURN_IF_ERROR(vault_.storage().SetSealedSetting(SettingOfMarks(source), kSealed, out.bytes()));
  return transaction.Commit();
}

// A number may have several marks, so they can simply be appended.
absl::Status RowMemory::TakeOver(VaultWithRecords& source, OfficeId from, OfficeId to, uint64_t offset) {
  Settings settings(source.storage().database());
  const std::string listings = StartOfSetting(kListing, type_, from),
                    marks = StartOfSetting(kMarks, type_, from);
  ASSIGN_OR_RETURN(const std::vector<std::string> listers, settings.Names(listings));
  for (const std::string& name : listers) {
    ASSIGN_OR_RETURN(Listing listing,
                     RowMemory(source, type_).ReadListing(fmt::format("{} {}", listings, name)));
    listing.versions = ShiftedVersions(listing.versions, offset);
    for (auto& [slot, versions] : listing.with_empty_cell) versions = ShiftedVersions(versions, offset);
    RETURN_IF_ERROR(ExtendListing(StartOfSetting(kListing, type_, to) + " " + name, listing));
  }
  ASSIGN_OR_RETURN(const std::vector<std::string> markers, settings.Names(marks));
  for (const std::string& name : markers) {
    const std::string setting = StartOfSetting(kMarks, type_, to) + " " + name;
    ASSIGN_OR_RETURN(const Bytes own, vault_.storage().SealedSetting(setting, kSealed));
    ASSIGN_OR_RETURN(const Bytes more,
                     source.storage().SealedSetting(fmt::format("{} {}", marks, name), kSealed));
    RETURN_IF_ERROR(vault_.storage().SetSealedSetting(setting, kSealed, own + more));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
