// A zero-width space changes no canonical form, but no short path takes a value that has one.

#include "identity/canonical/plain.h"

#include <gtest/gtest.h>
#include <unicode/locid.h>
#include <unicode/normalizer2.h>

#include "identity/canonical/country.h"
#include "identity/canonical/date.h"
#include "identity/canonical/latin_name.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/canonical/number.h"
#include "identity/canonical/sex.h"
#include "identity/canonical/value.h"
#include "identity/same_person.h"

namespace symbolon::identity {
namespace {

template <typename F>
::testing::AssertionResult BothPathsAgree(const Bytes& value, const F& canonical) {
  const auto shown = [&](const Bytes& text) {
    const Canonical<Bytes> result = canonical(text);
    return result.ok() ? *result : "!" + Bytes(ReasonName(result.reject()));
  };
  const Bytes direct = shown(value), general = shown(value + "\u200b");
  if (direct == general) return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure()
         << "'" << value << "' gives '" << direct << "', not '" << general << "'";
}

// All texts of up to `most` pieces.
std::vector<Bytes> TextsOfPieces(const std::vector<Bytes>& pieces, size_t most) {
  std::vector<Bytes> texts(1);
  for (size_t done = 0; most > 0; --most) {
    for (const size_t end = texts.size(); done < end; ++done) {
      for (const Bytes& piece : pieces) texts.push_back(texts[done] + piece);
    }
  }
  return texts;
}

// The alphabets, each character alone and between letters; then those that depend on their neighbours.
std::vector<Bytes> TextsOfManyScripts() {
  std::vector<Bytes> texts =
      TextsOfPieces({"a", "ü", "ß", " ",      "-",      "’",      "´", "7",      "\u0301", "\u0323", "є",
                     "Г", "ة", "ب", "\u0651", "\u06d5", "\u0654", "ก", "\u0e38", "\u0e48", "\xff"},
                    3);
  for (char32_t c = 0; c < 0x2200; ++c) {
    texts.push_back(EncodeUtf8({c}));
    texts.push_back(EncodeUtf8({U'e', c, U'n'}));
  }
  for (const size_t size : {kMaxLatinNameBytes, kMaxLatinNameBytes + 1, kMaxTextBytes, kMaxTextBytes + 1})
    texts.emplace_back(size, 'A');
  return texts;
}

TEST(ShortPaths, GiveTheSameTextsAndLatinNames) {
  for (const Bytes& text : TextsOfManyScripts()) {
    ASSERT_TRUE(BothPathsAgree(text, CanonicalText));
    const Canonical<Bytes> general = CanonicalText(text + "\u200b");
    ASSERT_EQ(IsCanonical(*FindSlot(*FindRecordType("birth"), "given_name"), text),
              !text.empty() && general.ok() && *general == text);
    for (const char* const lang : {"", "uk"})
      ASSERT_TRUE(BothPathsAgree(text, [&](ByteView name) { return CanonicalLatinName(name, lang); }));
  }
}

TEST(ShortPaths, NormaliseAndCapitaliseAsIcuDoes) {
  UErrorCode status = U_ZERO_ERROR;
  const std::pair<const icu::Normalizer2*, decltype(&Nfc)> forms[] = {
      {icu::Normalizer2::getNFCInstance(status), Nfc},
      {icu::Normalizer2::getNFKCInstance(status), Nfkc},
      {icu::Normalizer2::getNFDInstance(status), Nfd}};
  const auto in_utf8 = [](const icu::UnicodeString& text) {
    Bytes out;
    return text.toUTF8String(out);
  };
  for (const Bytes& text : TextsOfManyScripts()) {
    const Canonical<std::u32string> points = DecodeUtf8(text);
    if (!points.ok()) continue;
    icu::UnicodeString units = icu::UnicodeString::fromUTF8(text);
    for (const auto& [theirs, ours] : forms)
      ASSERT_EQ(EncodeUtf8(ours(*points)), in_utf8(theirs->normalize(units, status))) << text;
    ASSERT_EQ(EncodeUtf8(ToUpper(*points)), in_utf8(units.toUpper(icu::Locale::getRoot()))) << text;
  }
}

TEST(ShortPaths, GiveTheSameNumbersAndCodes) {
  std::vector<Bytes> texts =
      TextsOfPieces({"0", "7", "F", "M", "m", "-", " ", "123456789", Bytes(128, '1')}, 3);
  texts.insert(texts.end(), {"THA", "tha", "ROM", "BUR", "TMP", "ZAR", "XKX", "AAA", "THAI"});
  for (const Bytes& text : texts) {
    for (const auto canonical : {NumberInParts, CanonicalNumber, CanonicalInteger, CanonicalSex})
      ASSERT_TRUE(BothPathsAgree(text, canonical));
    ASSERT_TRUE(BothPathsAgree(text, [](ByteView code) { return CanonicalCountry(code, true); }));
  }
}

TEST(ShortPaths, GiveTheSameDates) {
  for (const char* const name : {"YYYY-MM-DD", "DD/MM/YYYY", "MM/YYYY"}) {
    const DateFormat format = DateFormat::Parse(name).value_or(DateFormat());
    for (const Bytes& start : TextsOfPieces({"2024-", "2567/", "02.", "2-", "29/", "00-", "002-", "-"}, 2)) {
      for (const char* const end : {"2023", "2567", "29", "1", "0", "001", "20245", "1-", ""}) {
        for (const Calendar calendar : {Calendar::kGregorian, Calendar::kBuddhist})
          ASSERT_TRUE(BothPathsAgree(start + end,
                                     [&](ByteView date) { return CanonicalDate(date, format, calendar); }));
      }
    }
  }
}

// Released vaults have hashes of these bytes.
TEST(PersonMark, IsTheLookupInputWithoutPlaceAndThenTheMother) {
  const std::pair<const char*, const char*> values[] = {{"family_name_latin", "JAIDEE"},
                                                        {"given_name_latin", "KAN<YA"},
                                                        {"birth_date", "2024-01-XX"},
                                                        {"birth_date", "2024-01-12"},
                                                        {"sex", "F"},
                                                        {"mother_family_name_latin", "SRISUK"},
                                                        {"mother_given_name_latin", "MALI"}};
  for (const char* const type : {"birth", "death"}) {
    for (size_t present = 0; present < size_t{1} << std::size(values); ++present) {
      Record record(*FindRecordType(type));
      for (size_t i = 0; i < std::size(values); ++i) {
        if ((present >> i & 1) != 0)
          record.values[FindSlot(*record.type, values[i].first)->number] = values[i].second;
      }
      const std::vector<Bytes> inputs = LookupInputs(*FindLookupProfile("no_place"), record);
      const Bytes mother =
          Bytes(record.Get(values[5].first)) + '\n' + Bytes(record.Get(values[6].first)) + '\n';
      ASSERT_EQ(PersonMark(record), inputs.empty() ? "" : inputs[0] + mother);
    }
  }
}

}  // namespace
}  // namespace symbolon::identity
