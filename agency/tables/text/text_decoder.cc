#include "tables/text/text_decoder.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <sodium.h>
#include <unicode/ucnv.h>
#include <unicode/ucnv_err.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <utility>

namespace symbolon::office {
namespace {

constexpr size_t kLongestMark = 4;

using Converter = icu::LocalUConverterPointer;

enum class EncodingFamily : uint8_t { kNotAllowed, kUtf8, kWide, kCodePage };

// With escape sequences (ISO-2022, UTF-7, HZ) or compression, a text can be written in many ways.
EncodingFamily FamilyOf(const Converter& converter) {
  if (converter.isNull()) return EncodingFamily::kNotAllowed;
  switch (ucnv_getType(converter.getAlias())) {
    case UCNV_UTF8:
      return EncodingFamily::kUtf8;
    case UCNV_UTF16:
    case UCNV_UTF16_BigEndian:
    case UCNV_UTF16_LittleEndian:
    case UCNV_UTF32:
    case UCNV_UTF32_BigEndian:
    case UCNV_UTF32_LittleEndian:
      return EncodingFamily::kWide;
    case UCNV_SBCS:
    case UCNV_DBCS:
    case UCNV_MBCS:
    case UCNV_LATIN_1:
    case UCNV_US_ASCII:
      return EncodingFamily::kCodePage;
    default:
      return EncodingFamily::kNotAllowed;
  }
}

// Gives null when the encoding is not known. ICU would take a name that is not among its aliases for the name
// of a data file, so the aliases are asked first.
Converter OpenConverter(const std::string& encoding) {
  const char* const name = absl::EqualsIgnoreCase(encoding, "utf-8-sig") ? "utf-8" : encoding.c_str();
  UErrorCode status = U_ZERO_ERROR;
  if (encoding.empty() || encoding.size() > 64 || ucnv_countAliases(name, &status) == 0) return Converter();
  Converter converter(ucnv_open(name, &status));
  ucnv_setToUCallBack(converter.getAlias(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr, &status);
  if (U_FAILURE(status) || FamilyOf(converter) == EncodingFamily::kNotAllowed) return Converter();
  return converter;
}

// Gives null without a mark.
Converter ConverterOfMark(ByteView start, int32_t& length) {
  UErrorCode status = U_ZERO_ERROR;
  const auto size = static_cast<int32_t>(std::min(start.size(), kLongestMark));
  const char* const name = ucnv_detectUnicodeSignature(start.data(), size, &length, &status);
  return name == nullptr ? Converter() : OpenConverter(name);
}

// Some code pages map a byte without a meaning to such a character.
bool IsForPrivateUse(UChar c) {
  return c >= 0xE000 && c <= 0xF8FF;
}

}  // namespace

class TextDecoder::Impl {
 public:
  Impl(Converter converter, BadByte bad_byte)
      : converter_(std::move(converter)), replaces_(bad_byte == BadByte::kIsReplaced) {}

  bool reads_code_page() const { return FamilyOf(converter_) == EncodingFamily::kCodePage; }
  bool has_mark() const { return has_mark_; }

  bool Decode(ByteView bytes, bool last, std::string& out) {
    if (started_) return Convert(bytes, last, out);
    const ByteView first = bytes.substr(0, kLongestMark - start_.size());
    start_ += first;
    if (start_.size() < kLongestMark && !last) return true;
    started_ = true;
    int32_t mark = 0;
    if (Converter marked = ConverterOfMark(start_, mark); marked.isValid()) {
      converter_ = std::move(marked);
      has_mark_ = true;
      start_.erase(0, static_cast<size_t>(mark));
    }
    const bool is_valid = Convert(start_, false, out);
    return (is_valid || replaces_) && Convert(bytes.substr(first.size()), last, out) && is_valid;
  }

 private:
  bool Convert(ByteView bytes, bool last, std::string& out) {
    // The buffer has room for a whole slice, so it never ends between the halves of a surrogate pair.
    constexpr std::ptrdiff_t kSliceBytes = 1024;
    UChar units[4 * kSliceBytes];
    const char* source = bytes.data();
    const char* const end = source + bytes.size();
    // The control characters of ISO 8859 are letters in Windows's code pages, and would vanish from a name that is shown.
    const auto is_unassigned = [&](UChar c) {
      return IsForPrivateUse(c) || (replaces_ && c >= 0x80 && c <= 0x9F);
    };
    bool is_valid = true;
    for (bool more = true; more && (is_valid || replaces_);) {
      const char* const limit = source + std::min(end - source, kSliceBytes);
      UChar* filled = units;
      UErrorCode status = U_ZERO_ERROR;
      ucnv_toUnicode(converter_.getAlias(), &filled, std::end(units) - 1, &source, limit, nullptr,
                     last && limit == end, &status);
      const bool has_stopped = U_FAILURE(status);
      if (has_stopped && replaces_) *filled++ = u'\uFFFD';
      UChar* const unassigned = reads_code_page() ? std::find_if(units, filled, is_unassigned) : filled;
      if (replaces_) std::replace_if(unassigned, filled, is_unassigned, u'\uFFFD');
      const auto count = static_cast<int32_t>((replaces_ ? filled : unassigned) - units);
      icu::UnicodeString(/*isTerminated=*/false, units, count).toUTF8String(out);
      sodium_memzero(units, sizeof(UChar) * static_cast<size_t>(filled - units));
      is_valid &= !has_stopped && unassigned == filled;
      more = source < end || has_stopped;
    }
    return is_valid;
  }

  Converter converter_;
  const bool replaces_;
  std::string start_;  // until it is long enough for a byte order mark
  bool started_ = false;
  bool has_mark_ = false;
};

bool HasByteOrderMark(ByteView start) {
  int32_t length = 0;
  return ConverterOfMark(start, length).isValid();
}

bool IsCodePage(const std::string& encoding) {
  return FamilyOf(OpenConverter(encoding)) == EncodingFamily::kCodePage;
}

bool IsWideEncoding(const std::string& encoding) {
  return FamilyOf(OpenConverter(encoding)) == EncodingFamily::kWide;
}

std::string BytesInEncoding(const std::string& text, const std::string& encoding) {
  constexpr size_t kMostBytesOfLetter = 4;
  const Converter converter = OpenConverter(encoding);
  std::string bytes(kMostBytesOfLetter * (text.size() + 1), '\0');
  UErrorCode status = U_ZERO_ERROR;
  const int32_t size =
      ucnv_fromAlgorithmic(converter.getAlias(), UCNV_UTF8, bytes.data(), static_cast<int32_t>(bytes.size()),
                           text.data(), static_cast<int32_t>(text.size()), &status);
  bytes.resize(U_SUCCESS(status) ? static_cast<size_t>(size) : 0);
  return bytes;
}

bool TextDecoder::Knows(const std::string& encoding) {
  return OpenConverter(encoding).isValid();
}

absl::StatusOr<TextDecoder> TextDecoder::Create(const std::string& encoding, BadByte bad_byte) {
  Converter converter = OpenConverter(encoding);
  if (converter.isNull()) {
    return absl::InvalidArgumentError(fmt::format(
        "the encoding \"{}\" is not known: name one such as utf-8, windows-1252 or windows-874", encoding));
  }
  return TextDecoder(std::make_unique<Impl>(std::move(converter), bad_byte));
}

TextDecoder::TextDecoder(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TextDecoder::TextDecoder(TextDecoder&&) noexcept = default;
TextDecoder& TextDecoder::operator=(TextDecoder&&) noexcept = default;
TextDecoder::~TextDecoder() = default;

bool TextDecoder::Decode(ByteView bytes, bool last, std::string& out) {
  return impl_->Decode(bytes, last, out);
}

bool TextDecoder::reads_code_page() const {
  return impl_->reads_code_page();
}

bool TextDecoder::has_mark() const {
  return impl_->has_mark();
}

}  // namespace symbolon::office
