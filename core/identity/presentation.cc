#include "identity/presentation.h"

#include "base/encoding.h"
#include "base/format0.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "identity/catalogue/catalogue.h"
#include "ledger/proofs/path.h"

namespace symbolon::identity {
namespace {

constexpr std::string_view kLinePrefix = "symbolon-presentation-v3:";
constexpr std::string_view kQrPrefix = "SYMBOLON:";
constexpr size_t kMinDisclosure = 1 + 32 + 1 + 2;

enum ProofKind : uint8_t { kStatement = 1, kAttestationProof = 2 };

absl::Status PresentationError(const std::string& why) {
  return absl::InvalidArgumentError("presentation: " + why);
}

Disclosure ReadDisclosure(Reader& in) {
  Disclosure d;
  d.slot = in.U8("slot");
  d.salt = in.Fixed32("salt");
  const uint8_t presence = in.U8("presence");
  const ByteView value = in.Vec16("value");
  if (presence == 1) {
    d.value = Bytes(value);
  } else if (presence != 0) {
    in.Fail("presence", "must be 0 or 1");
  } else if (!value.empty()) {
    in.Fail("value", "must be empty where presence is 0");
  }
  return d;
}

std::vector<Disclosure> ReadDisclosures(Reader& in) {
  std::vector<Disclosure> all;
  const uint8_t count = in.U8("disclosures");
  if (count == 0) in.Fail("disclosures", "must be at least one");
  if (!in.CanHold(count, kMinDisclosure, "disclosures")) return all;
  all.reserve(count);
  for (size_t i = 0; i < count && in.ok(); ++i) {
    Disclosure d = ReadDisclosure(in);
    const bool ascends = all.empty() || d.slot > all.back().slot;
    if (!ascends || d.slot >= kSlotCount) in.Fail("slot", "must ascend and be below 32");
    all.push_back(std::move(d));
  }
  return all;
}

}  // namespace

Bytes EncodePresentation(const Presentation& p) {
  Writer out;
  out.Label(labels::kPresentation).U8(static_cast<uint8_t>(p.disclosures.size()));
  for (const Disclosure& d : p.disclosures) {
    out.U8(d.slot).Fixed(d.salt).U8(d.value ? 1 : 0).Vec16(d.value.value_or(""));
  }
  ledger::WritePath(p.multiproof, out);
  if (const auto* statement = std::get_if<ledger::SignedStatement>(&p.proof)) {
    ledger::WriteShortStatement(*statement, out.U8(kStatement));
  } else {
    ledger::WriteAttestationProof(std::get<ledger::AttestationProof>(p.proof), out.U8(kAttestationProof));
  }
  return out.Take();
}

absl::StatusOr<Presentation> DecodePresentation(ByteView bytes) {
  Reader in(bytes, "presentation");
  Presentation p;
  in.Label(labels::kPresentation);
  p.disclosures = ReadDisclosures(in);
  p.multiproof = ledger::ReadPath(in, "multiproof");
  const uint8_t kind = in.U8("kind of proof");
  if (kind == kStatement) {
    p.proof = ledger::ReadShortStatement(in);
  } else if (kind == kAttestationProof) {
    p.proof = ledger::ReadAttestationProof(in);
  } else {
    in.Fail("kind of proof", "must be 1 or 2");
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return p;
}

std::string PresentationLine(const Presentation& presentation) {
  return std::string(kLinePrefix) + ToBase64Url(EncodePresentation(presentation));
}

std::string PresentationQrText(const Presentation& presentation) {
  return std::string(kQrPrefix) + ToBase45(EncodePresentation(presentation));
}

absl::StatusOr<Presentation> DecodePresentationText(std::string_view text) {
  constexpr std::string_view kWhiteSpace = " \t\r\n";
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
  if (text.size() > kMaxPresentationText) return PresentationError("the text is too long to be one");
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  text.remove_prefix(std::min(text.find_first_not_of(kWhiteSpace), text.size()));
  absl::StatusOr<Bytes> bytes;
  if (text.starts_with(kQrPrefix)) {
    // A space is a digit of Base45; a scanner adds a line end.
    text = text.substr(0, text.find_last_not_of("\r\n") + 1);
    bytes = FromBase45(text.substr(kQrPrefix.size()));
  } else if (text.starts_with(kLinePrefix)) {
    std::string line(text.substr(kLinePrefix.size()));
    std::erase_if(line, [&](char c) { return kWhiteSpace.find(c) != std::string_view::npos; });
    bytes = FromBase64Url(line);
  } else if (text.starts_with("\x89PNG") || text.starts_with("\xff\xd8") || text.starts_with("%PDF")) {
    return PresentationError(
        "this is a picture: let a scanner read its code, or name its file in `symbolon verify FILE`");
  } else if (text.starts_with("symbolon-presentation-v1:")) {
    return PresentationError(Format0Message(
        "a presentation", "it is not shown to be forged. Its holder needs a new credential from the issuer"));
  } else if (text.starts_with('{')) {
    return PresentationError(
        "this looks like a credential, which is the holder's secret: show what `present` makes of it");
  } else {
    return PresentationError("the text is not one: it begins with neither " + std::string(kLinePrefix) +
                             " nor " + std::string(kQrPrefix));
  }
  if (!bytes.ok()) return PresentationError("the text was damaged on its way: ask for it again");
  return DecodePresentation(*bytes);
}

}  // namespace symbolon::identity
