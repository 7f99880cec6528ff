#include "office/certificate/letterhead.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "office/certificate/emblem.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/vault.h"

namespace symbolon::office {
namespace {

absl::StatusOr<std::string> LetterheadText(std::string_view part, ByteView text) {
  const auto canonical = identity::CanonicalText(text);
  if (canonical.ok()) return *canonical;
  if (text.size() > identity::kMaxTextBytes) {
    return WithReason(
        absl::InvalidArgumentError(fmt::format("{} has more than {} bytes", part, identity::kMaxTextBytes)),
        "letterhead_too_long");
  }
  return WithReason(
      absl::InvalidArgumentError(fmt::format("{} has control characters, or is not UTF-8", part)),
      "letterhead_no_text");
}

}  // namespace

absl::Status LetterheadChange::Set(std::string_view part, ByteView value) {
  const auto* const found = std::ranges::find(kLetterheadParts, part, &LetterheadPart::name);
  if (found == kLetterheadParts.end())
    return absl::InvalidArgumentError(fmt::format("a letterhead has no part {}", part));
  const bool is_picture = found->value == &Letterhead::emblem && !value.empty();
  ASSIGN_OR_RETURN(values_[static_cast<size_t>(found - kLetterheadParts.begin())],
                   is_picture ? EmblemOf(value) : LetterheadText(part, value));
  return absl::OkStatus();
}

bool LetterheadChange::empty() const {
  return std::ranges::none_of(values_, [](const auto& value) { return value.has_value(); });
}

std::string LetterheadChange::ApplyTo(Letterhead& letterhead) const {
  std::string changed;
  for (size_t i = 0; i < values_.size(); ++i) {
    const std::optional<std::string>& wanted = values_[i];
    std::string& value = letterhead.*kLetterheadParts[i].value;
    if (!wanted || *wanted == value) continue;
    value = *wanted;
    changed.append(changed.empty() ? "" : " ").append(kLetterheadParts[i].name);
  }
  return changed;
}

absl::StatusOr<Letterhead> KeptLetterhead::Get() {
  OfficeEntry office{.parent = vault_.log().office()};
  Bytes plain;
  do {
    ASSIGN_OR_RETURN(office, Offices(vault_).Get(office.parent));
    ASSIGN_OR_RETURN(plain, Offices(vault_).StoredLetterhead(office.id));
  } while (plain.empty() && office.id != kWholeAgency);
  Letterhead letterhead;
  if (plain.empty()) return letterhead;
  Reader in(plain, "letterhead of the vault");
  for (const LetterheadPart& part : kLetterheadParts)
    letterhead.*part.value = in.Vec32("part", 0, plain.size());
  RETURN_IF_ERROR(in.ExpectEnd());
  return letterhead;
}

absl::StatusOr<Letterhead> KeptLetterhead::Change(const LetterheadChange& change) {
  RETURN_IF_ERROR(vault_.log().CheckMayChange());
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(Letterhead letterhead, Get());
  const std::string changed = change.ApplyTo(letterhead);
  if (changed.empty()) return letterhead;
  Writer out;
  for (const LetterheadPart& part : kLetterheadParts) out.Vec32(letterhead.*part.value);
  RETURN_IF_ERROR(Offices(vault_).StoreLetterhead(vault_.log().office(), out.bytes()));
  RETURN_IF_ERROR(vault_.log().Add({Act::kSetLetterhead, {}, changed}));
  RETURN_IF_ERROR(transaction.Commit());
  return letterhead;
}

}  // namespace symbolon::office
