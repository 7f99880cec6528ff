#include "client/holders/described_person.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/canonical/certificate_lines.h"
#include "identity/canonical/date.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/register_number.h"
#include "identity/canonical/value.h"

namespace symbolon {
namespace {

using identity::RecordType;
using identity::Slot;
using identity::ValueType;

ByteView AnyValue(const Slot& slot) {
  return slot.type == ValueType::kBirthDate ? "2000-01-01" : "A";
}

absl::Status WrongPart(const Slot& slot, identity::RejectCode reason) {
  const bool is_date = slot.type == ValueType::kBirthDate || slot.type == ValueType::kPartialDate ||
                       slot.type == ValueType::kDate;
  return absl::InvalidArgumentError(fmt::format(
      "{}: {}", slot.name,
      is_date ? "there is no such date: write the date as 2024-12-31, or 2024 if only the year is known"
              : identity::ReasonSentence(reason)));
}

identity::Canonical<Bytes> LineOfPaper(const Slot& slot, ByteView text) {
  if (slot.type == ValueType::kNumber) return identity::RegisterNumberInParts(text);
  identity::Canonical<Bytes> value = identity::CanonicalValue(slot, text);
  if (value.ok() || !slot.name.ends_with("_date")) return value;
  // No year is valid in both calendars.
  return identity::CanonicalDate(text, {}, identity::Calendar::kBuddhist);
}

// What was said about the attributes of one record.
class Said {
 public:
  Said(const RecordType& type, bool is_paper) : record_(type), is_paper_(is_paper) {}
  ~Said() {
    for (std::string& text : texts_) sodium_memzero(text.data(), text.size());
  }
  Said(const Said&) = delete;
  Said& operator=(const Said&) = delete;

  absl::Status Take(const std::string& one) {
    const size_t equals = one.find('=');
    if (equals == std::string::npos) {
      return absl::InvalidArgumentError("write ATTRIBUTE=VALUE, for example birth_date=2024-01-12");
    }
    const std::string name = one.substr(0, equals);
    const Slot* const slot = identity::FindSlot(*record_.type, name);
    if (slot == nullptr || slot->presence == identity::Presence::kDerived) {
      return absl::InvalidArgumentError(fmt::format(
          "a {} has no such attribute: docs/specification/records.md has the names", record_.type->name));
    }
    texts_[slot->number] = one.substr(equals + 1);
    return absl::OkStatus();
  }

  absl::StatusOr<identity::Record> Read() {
    for (const Slot& slot : record_.type->slots) {
      if (slot.type == ValueType::kLatinName || texts_[slot.number].empty()) continue;
      const auto value = is_paper_ ? LineOfPaper(slot, texts_[slot.number])
                                   : identity::CanonicalValue(slot, texts_[slot.number]);
      if (!value.ok()) return WrongPart(slot, value.reject());
      if (!value->empty()) record_.values[slot.number] = *value;
    }
    // The Latin names of a person stand side by side.
    for (size_t i = 0; i < identity::kSlotCount; ++i) {
      if (record_.type->slots[i].type == ValueType::kLatinName) RETURN_IF_ERROR(ReadNames(i++));
    }
    return std::move(record_);
  }

 private:
  // As the importer does it, or a single name would have another place there.
  absl::Status ReadNames(size_t family) {
    const std::string &family_name = LatinText(family), &given_name = LatinText(family + 1);
    if (family_name.empty() && given_name.empty()) return absl::OkStatus();
    const auto names = identity::CanonicalPersonName(family_name, given_name);
    if (!names.ok() && is_paper_ && texts_[family].empty() && texts_[family + 1].empty())
      return absl::OkStatus();
    if (!names.ok())
      return absl::InvalidArgumentError("the names: " +
                                        std::string(identity::ReasonSentence(names.reject())));
    record_.values[family] = names->family_latin;
    if (!names->given_latin.empty()) record_.values[family + 1] = names->given_latin;
    if (is_paper_ || !HasOriginal(family)) return absl::OkStatus();
    // Further spellings start from what was typed, in whichever attribute.
    const bool is_single = names->given_latin.empty();
    record_.values[family - 2] = is_single ? family_name + given_name : family_name;
    record_.values[family - 1] = is_single ? std::nullopt : std::optional(given_name);
    return absl::OkStatus();
  }

  // The original name stands two slots before the Latin one.
  bool HasOriginal(size_t slot) const {
    return slot >= 2 && record_.type->slots[slot - 2].type == ValueType::kName;
  }

  const std::string& LatinText(size_t slot) const {
    return texts_[slot].empty() && HasOriginal(slot) ? texts_[slot - 2] : texts_[slot];
  }

  identity::Record record_;
  const bool is_paper_;
  std::array<std::string, identity::kSlotCount> texts_;
};

}  // namespace

const RecordType& TypeOfPerson(const RecordType& type, const identity::LookupProfile* by) {
  if (by != nullptr && by->is_certificate()) return type;
  return identity::FindSlot(type, "family_name_latin") != nullptr ? type : *identity::FindRecordType("birth");
}

bool CanBeFoundBy(const RecordType& type, const identity::LookupProfile& profile) {
  identity::Record anybody(type);
  for (const Slot& slot : type.slots) anybody.values[slot.number] = AnyValue(slot);
  return !identity::LookupInputs(profile, anybody).empty();
}

std::vector<std::string> AttributesAsked(const RecordType& type, const identity::LookupProfile& profile) {
  if (profile.is_certificate()) return identity::CertificateLines(type);
  std::vector<std::string> asked;
  identity::LookupFields(profile, [&](std::string_view name) -> ByteView {
    const Slot* const slot = identity::FindSlot(TypeOfPerson(type), name);
    if (slot == nullptr) return "";
    if (std::ranges::find(asked, name) == asked.end()) asked.emplace_back(name);
    return AnyValue(*slot);
  });
  return asked;
}

absl::StatusOr<identity::Record> DescribePerson(const RecordType& type, const std::vector<std::string>& said,
                                                const identity::LookupProfile* by) {
  Said all(TypeOfPerson(type, by), by != nullptr && by->is_certificate());
  for (const std::string& one : said) RETURN_IF_ERROR(all.Take(one));
  return all.Read();
}

}  // namespace symbolon
