#include "ledger/journal/journal_line.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/members/registry.h"
#include "ledger/merkle/hash.h"
#include "ledger/proofs/path.h"

namespace symbolon::ledger {
namespace {

constexpr size_t kMaxPurpose = 32;

bool IsPurposeOrEmpty(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c == '_' || (c >= 'a' && c <= 'z'); });
}

}  // namespace

Bytes EncodeJournalLine(const JournalLine& line) {
  Writer w;
  w.Tag(labels::kJournalLeaf).U64(line.number).Fixed(line.before).U64(line.time_ms).Vec8(line.asker);
  w.Fixed(line.client).U16(line.record_type).U16(line.profile).U32(line.epoch).Vec8(line.purpose);
  return w.U16(line.questions).U8(static_cast<uint8_t>(line.outcome)).Take();
}

absl::StatusOr<JournalLine> DecodeJournalLine(ByteView leaf) {
  Reader r(leaf, "journal line");
  r.Tag(labels::kJournalLeaf);
  JournalLine line;
  line.number = r.U64("number");
  line.before = r.Fixed32("hash before");
  line.time_ms = r.U64("time");
  line.asker = r.Vec8("asking agency");
  line.client = r.Fixed32("client");
  line.record_type = r.U16("record type");
  line.profile = r.U16("profile");
  line.epoch = r.U32("epoch");
  line.purpose = r.Vec8("purpose", 0, kMaxPurpose);
  line.questions = r.U16("questions");
  line.outcome = static_cast<LookupOutcome>(r.U8("outcome"));
  if (line.number == 0) r.Fail("number", "lines count from 1");
  if (!IsAgencyId(line.asker)) r.Fail("asking agency", "is no agency id");
  if (!IsPurposeOrEmpty(line.purpose)) r.Fail("purpose", "has other characters than a-z and '_'");
  if (line.outcome > LookupOutcome::kNoSuchKey) r.Fail("outcome", "is not known");
  RETURN_IF_ERROR(r.ExpectEnd());
  return line;
}

Bytes AppendJournalLine(JournalLine line, JournalPlace& place) {
  line.number = place.tree.size() + 1;
  line.before = place.last;
  const Bytes leaf = EncodeJournalLine(line);
  place.last = LeafHash(leaf);
  place.tree.Append(place.last);
  return ToBase64(leaf) + '\n';
}

Bytes BeginJournalDay(const JournalPlace& place) {
  Writer w;
  w.Label(labels::kJournal).U64(place.tree.size()).Fixed(place.last);
  WritePath(place.tree.hashes(), w);
  return ToBase64(w.bytes()) + '\n';
}

absl::StatusOr<JournalPlace> DecodeJournalPlace(ByteView bytes) {
  Reader r(bytes, "first line of a journal's day");
  r.Label(labels::kJournal);
  const uint64_t lines = r.U64("lines before");
  JournalPlace place;
  place.last = r.Fixed32("last hash");
  std::vector<Digest> hashes = ReadPath(r, "tree");
  if (lines == 0 && place.last != Digest{}) r.Fail("last hash", "there is no line before");
  RETURN_IF_ERROR(r.ExpectEnd());
  ASSIGN_OR_RETURN(place.tree, CompactRange::FromHashes(lines, std::move(hashes)));
  return place;
}

std::string JournalDayName(uint32_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()));
}

std::optional<uint32_t> ParseJournalDayName(std::string_view name) {
  uint32_t parts[3] = {};
  size_t part = 0;
  for (const char c : name.substr(0, 10)) {
    if (c == '-' && part < 2) {
      ++part;
    } else if (c >= '0' && c <= '9') {
      parts[part] = parts[part] * 10 + static_cast<uint32_t>(c - '0');
    } else {
      return std::nullopt;
    }
  }
  const auto [year, month, day] = parts;
  if (year < 1970 || year > 9999 || month > 12 || day > 31) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)), std::chrono::month(month),
                                         std::chrono::day(day)};
  if (!date.ok()) return std::nullopt;
  const auto count = static_cast<uint32_t>(std::chrono::sys_days(date).time_since_epoch().count());
  if (JournalDayName(count) != name) return std::nullopt;
  return count;
}

}  // namespace symbolon::ledger
