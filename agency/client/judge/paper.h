#pragma once
// Decodes a "paper", which is anything that a holder shows. Nothing is verified here.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "identity/presentation.h"

namespace symbolon {
namespace wallet {
struct Answer;
}

namespace papers {

// A presentation, such as a certificate's QR code.
struct Code {
  identity::Presentation presentation;
};
// An SD-JWT credential or a VDS-NC seal, such as an eVisa.
struct Document {
  std::string text;
  const wallet::Answer* answer = nullptr;  // This is set if a wallet has shown it for a request.
};
// A binary seal of ICAO's, such as that of a visa sticker.
struct IcaoSeal {
  std::string text;
};
// A machine-readable zone. The text is empty if a chip is checked by itself.
struct Zone {
  std::string text;
};
// The number of an attestation, which its issuer has found in its own vault.
struct Attestation {
  uint64_t number = 0;
};
struct Unreadable {
  std::string why;
};

}  // namespace papers

using ShownPaper = std::variant<papers::Unreadable, papers::Code, papers::Document, papers::IcaoSeal,
                                papers::Zone, papers::Attestation>;

// `text` comes from ReadScan. `has_chip` says that the files of a passport's chip come with it.
ShownPaper DecodePaper(std::string text, bool has_chip);

// Decodes only a presentation. A web address beside the code is ignored. The error says what a user can do about it.
absl::StatusOr<identity::Presentation> DecodeShown(std::string_view text);

}  // namespace symbolon
