#include "client/seals/binary_seal.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "base/utf8.h"
#include "client/scans/scan.h"
#include "identity/canonical/date.h"

namespace symbolon::seals {
namespace {

constexpr uint8_t kSignatureTag = 0xFF;

std::string ReadC40(Reader& in, size_t characters, const char* field) {
  const std::optional<std::string> text = DecodeC40(in.Raw((characters + 2) / 3 * 2, field));
  if (!text || text->empty()) in.Fail(field, "is no text in C40");
  return text.value_or("");
}

bool IsHexadecimal(const std::string& text) {
  return std::ranges::all_of(text, absl::ascii_isxdigit);
}

void ReadSignerReference(Reader& in, int base_of_length, SealHeader& header) {
  constexpr size_t kSignerLength = 4;
  const size_t length = kSignerLength + (header.version == 3 ? 5 : 2);
  const std::string start = ReadC40(in, length, "signer");
  if (start.size() != length || !IsHexadecimal(start.substr(kSignerLength))) {
    in.Fail("signer", "names no certificate");
    return;
  }
  header.signer = start.substr(0, kSignerLength);
  header.certificate = start.substr(kSignerLength);
  if (header.version == 4)
    header.certificate =
        ReadC40(in, std::strtoul(header.certificate.c_str(), nullptr, base_of_length), "certificate");
  if (!IsHexadecimal(header.certificate)) in.Fail("certificate", "is no serial number");
}

uint64_t BigEndianNumber(ByteView bytes) {
  uint64_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<uint8_t>(byte);
  return number;
}

// The three bytes are the number MMDDYYYY.
std::string ReadSealDate(Reader& in, const char* field) {
  const uint64_t number = BigEndianNumber(in.Raw(3, field));
  std::string date =
      fmt::format("{:04}-{:02}-{:02}", number % 10'000, number / 1'000'000, number / 10'000 % 100);
  if (!identity::ParseCanonicalDate(date)) in.Fail(field, "is no date");
  return date;
}

size_t ReadDerLength(Reader& in) {
  constexpr uint8_t kLongForm = 0x80, kMostLengthBytes = 4;
  const uint8_t first = in.U8("length");
  if (first < kLongForm) return first;
  if (first == kLongForm || first > kLongForm + kMostLengthBytes) in.Fail("length", "is not in DER");
  return BigEndianNumber(in.Raw(first - kLongForm, "length"));
}

absl::StatusOr<SealBody> ReadSealBody(Reader& in, int version, ByteView whole) {
  SealBody body;
  for (uint8_t tag = in.U8("tag"); in.ok() && tag != kSignatureTag; tag = in.U8("tag")) {
    const ByteView value = in.Raw(version == 3 ? in.U8("length") : ReadDerLength(in), "feature");
    // Two readers could take different ones. States may repeat the tags that ICAO leaves to them.
    constexpr uint8_t kLastDefinedTag = 7;
    if (!body.features.emplace(tag, value).second && tag <= kLastDefinedTag)
      in.Fail("feature", "occurs twice");
  }
  RETURN_IF_ERROR(in.status());
  body.signed_bytes = whole.substr(0, whole.size() - in.remaining() - 1);
  // Some encoders write the length 128 in one byte, which DER does not allow.
  const bool has_plain_length = in.remaining() == 129 && whole[body.signed_bytes.size() + 1] == '\x80';
  body.signature = in.Raw(has_plain_length ? in.U8("length") : ReadDerLength(in), "signature");
  const ByteView rest = whole.substr(whole.size() - in.remaining());
  if (rest.find('\xDC') != ByteView::npos && HasStartOfBinarySeal(rest.substr(rest.find('\xDC'))))
    in.Fail("signature", "is followed by another seal: give one at a time");
  RETURN_IF_ERROR(in.status());
  return body;
}

absl::StatusOr<BinarySeal> ReadSealWithBase(ByteView bytes, int base_of_length) {
  Reader in(bytes.substr(1), "seal");
  SealHeader header{.version = in.U8("version") + 1};
  header.state = ReadC40(in, 3, "state");
  ReadSignerReference(in, base_of_length, header);
  header.issued = ReadSealDate(in, "date of issue");
  header.signed_on = ReadSealDate(in, "date of signing");
  header.profile = in.U16("profile");
  RETURN_IF_ERROR(in.status());
  return BinarySeal{header, ReadSealBody(in, header.version, bytes)};
}

// Some scanning apps take each byte for a letter of ISO 8859-1, and save those as UTF-8. Other conversions lose bytes.
absl::StatusOr<Bytes> SealSavedAsText(ByteView text) {
  if (text.starts_with("\uFEFF")) text.remove_prefix(3);
  Bytes bytes;
  for (size_t length = 0; !text.empty(); text.remove_prefix(length)) {
    length = Utf8Length(text);
    if (length == 0 || static_cast<uint8_t>(text[0]) > 0xC3)
      return absl::InvalidArgumentError(
          "the seal was saved as text, which has changed it: save its raw bytes, or give the picture");
    bytes += length == 1 ? text[0] : static_cast<char>((text[0] & 3) << 6 | (text[1] & 0x3F));
  }
  return bytes;
}

}  // namespace

std::optional<std::string> DecodeC40(ByteView bytes) {
  constexpr std::string_view kCharacters = "###<0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  constexpr uint64_t kBase = kCharacters.size();
  if (bytes.size() % 2 != 0) return std::nullopt;
  std::string text;
  for (; !bytes.empty(); bytes.remove_prefix(2)) {
    const bool is_last = bytes.size() == 2;
    if (is_last && bytes[0] == '\xFE') {  // A lone last character is its ASCII value plus one.
      text += bytes[1] == ' ' + 1 ? '<' : static_cast<char>(bytes[1] - 1);
      break;
    }
    const uint64_t triple = BigEndianNumber(bytes.substr(0, 2)) - 1;
    if (triple >= kBase * kBase * kBase) return std::nullopt;
    text += {kCharacters[triple / kBase / kBase], kCharacters[triple / kBase % kBase]};
    if (!is_last || triple % kBase != 0) text += kCharacters[triple % kBase];
  }
  if (text.find_first_not_of(kCharacters.substr(3)) != std::string::npos) return std::nullopt;
  return text;
}

absl::StatusOr<BinarySeal> ReadBinarySeal(ByteView bytes) {
  if (bytes.size() > kMaxSealBytes)
    return absl::InvalidArgumentError(fmt::format("a seal may have at most {} bytes", kMaxSealBytes));
  if (!HasStartOfBinarySeal(bytes)) return absl::InvalidArgumentError("this is no seal of version 3 or 4");
  if (!bytes.starts_with('\xDC')) {
    ASSIGN_OR_RETURN(const Bytes raw, SealSavedAsText(bytes));
    return ReadBinarySeal(raw);
  }
  absl::StatusOr<BinarySeal> seal = ReadSealWithBase(bytes, 16);
  if (seal.ok()) return seal;
  // Some German authorities write the length of the certificate's reference in decimal.
  const absl::StatusOr<BinarySeal> in_decimal = ReadSealWithBase(bytes, 10);
  return in_decimal.ok() ? in_decimal : seal;
}

}  // namespace symbolon::seals
