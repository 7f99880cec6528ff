#include "identity/canonical/plain.h"

#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/utf8.h>

#include "identity/canonical/text.h"

namespace symbolon::identity {
namespace {

QuickCheck QuickCheckByIcu(char32_t character) {
  const auto c = static_cast<UChar32>(character);
  const auto is_yes = [c](UProperty form) { return u_getIntPropertyValue(c, form) == UNORM_YES; };
  return {u_getCombiningClass(c), is_yes(UCHAR_NFC_QUICK_CHECK), is_yes(UCHAR_NFKC_QUICK_CHECK),
          is_yes(UCHAR_NFD_QUICK_CHECK)};
}

// The combining class of a character that CanonicalText() keeps as it is; otherwise -1.
int ClassInText(char32_t c) {
  const QuickCheck check = QuickCheckOf(c);
  return check.is_nfc && !IsInvisible(c) && !IsWhiteSpace(c) && !IsForbidden(c) ? check.combining_class : -1;
}

}  // namespace

QuickCheck QuickCheckOf(char32_t c) {
  return Remembered<QuickCheckByIcu>(c);
}

bool IsInert(char32_t c) {
  return u_hasBinaryProperty(static_cast<UChar32>(c), UCHAR_NFKC_INERT) != 0;
}

bool IsPlainText(ByteView value) {
  const size_t length = value.size();
  if (length > kMaxTextBytes) return false;
  int class_before = 0;
  for (size_t i = 0; i < length;) {
    UChar32 c = 0;
    U8_NEXT(value.data(), i, length, c);
    int combining_class = 0;
    if (c >= 0x7F) {
      combining_class = Remembered<ClassInText>(static_cast<char32_t>(c));
      if (combining_class != 0 && combining_class < class_before) return false;
    } else if (c <= ' ') {
      if (c != ' ' || i == 1 || i == length || value[i] == ' ') return false;
    }
    class_before = combining_class;
  }
  return true;
}

std::optional<std::array<WrittenNumber, 3>> ThreeNumbers(ByteView text) {
  std::array<WrittenNumber, 3> numbers;
  size_t at = 0;
  for (WrittenNumber& number : numbers) {
    if (at > 0 && (at == text.size() || (text[at] != '-' && text[at] != '/' && text[at] != '.')))
      return std::nullopt;
    if (at > 0) ++at;
    int value = 0, digits = 0;
    for (; digits < 4 && at < text.size() && text[at] >= '0' && text[at] <= '9'; ++digits)
      value = value * 10 + (text[at++] - '0');
    if (digits == 0) return std::nullopt;
    number = {value, digits};
  }
  if (at < text.size()) return std::nullopt;
  return numbers;
}

}  // namespace symbolon::identity
