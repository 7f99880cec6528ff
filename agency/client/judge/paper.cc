#include "client/judge/paper.h"

#include <string>
#include <utility>

#include "client/documents/check_document.h"
#include "client/judge/check_seal.h"
#include "client/profile/check_address.h"
#include "client/scans/scan.h"
#include "client/scans/zone.h"

namespace symbolon {

absl::StatusOr<identity::Presentation> DecodeShown(std::string_view text) {
  std::string without_address;
  if (text.contains("://")) text = without_address = WithoutWebAddresses(text);
  if (IsWebAddress(text)) return OnlyWebAddressError();
  absl::StatusOr<identity::Presentation> shown = identity::DecodePresentationText(text);
  if (!shown.ok() && !documents::IsDocument(text) && IsInOtherLayout(text))
    return absl::InvalidArgumentError(std::string(kOtherLayout));
  return shown;
}

ShownPaper DecodePaper(std::string text, bool has_chip) {
  if (seals::IsIcaoSeal(text)) return papers::IcaoSeal{std::move(text)};
  if (passports::LooksLikeZone(text) || (text.empty() && has_chip)) return papers::Zone{std::move(text)};
  if (documents::IsDocument(text)) return papers::Document{std::move(text)};
  absl::StatusOr<identity::Presentation> shown = DecodeShown(text);
  if (!shown.ok()) return papers::Unreadable{std::string(shown.status().message())};
  return papers::Code{*std::move(shown)};
}

}  // namespace symbolon
