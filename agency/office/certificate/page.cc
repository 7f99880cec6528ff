#include "office/certificate/page.h"

#include <fmt/format.h>

#include "identity/canonical/value.h"
#include "office/certificate/words.h"

namespace symbolon::office {
namespace {

absl::Status Wrong(std::string_view what, std::string_view why) {
  return absl::InvalidArgumentError(fmt::format("certificate: {} {}", what, why));
}

}  // namespace

absl::Status CheckPage(const CertificatePage& page) {
  if (FindLanguage(page.language) == nullptr) return Wrong("language", "is none that certificates have");
  for (const identity::Slot& slot : page.record.type->slots) {
    const auto& value = page.record.values[slot.number];
    if (value && !identity::IsCanonical(slot, *value))
      return Wrong(slot.name, "does not have its canonical form");
  }
  for (const auto& [name, text] : {std::pair("issuer", &page.issuer),
                                   {"attestation_number", &page.attestation_number},
                                   {"check_at", &page.check_at}}) {
    const auto canonical = identity::CanonicalText(*text);
    if (!canonical.ok() || *canonical != *text) {
      return Wrong(name, "has control characters, needless spaces, or more than 256 bytes");
    }
  }
  for (const auto& [name, date] :
       {std::pair("attested_date", &page.attested_date), {"status_date", &page.status_date}}) {
    if (!date->empty() && !identity::ParseCanonicalDate(*date)) return Wrong(name, "is not YYYY-MM-DD");
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
