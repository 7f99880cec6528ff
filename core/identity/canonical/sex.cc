#include "identity/canonical/sex.h"

#include <map>

namespace symbolon::identity {
namespace {

struct Word {
  std::u32string_view word;  // in upper case; the normalisation form does not matter
  char code;
};

constexpr Word kWords[] = {
    {U"M", 'M'},    {U"F", 'F'},   {U"X", 'X'},    {U"<", 'X'},      {U"1", 'M'},       {U"2", 'F'},
    {U"0", 'X'},    {U"9", 'X'},   {U"MALE", 'M'}, {U"FEMALE", 'F'}, {U"UNKNOWN", 'X'}, {U"OTHER", 'X'},
    {U"ชาย", 'M'},  {U"หญิง", 'F'}, {U"পুরুষ", 'M'},  {U"মহিলা", 'F'},  {U"নারী", 'F'},    {U"ছেলে", 'M'},
    {U"মেয়ে", 'F'}, {U"NAM", 'M'}, {U"NỮ", 'F'},   {U"LALAKI", 'M'}, {U"BABAE", 'F'},
};

}  // namespace

Canonical<Bytes> CanonicalSex(ByteView value) {
  if (value == "M" || value == "F") return Bytes(value);
  const Canonical<std::u32string> text = CanonicalTextPoints(value);
  if (!text.ok()) return text.reject();
  static const auto codes = [] {
    std::map<std::u32string, char> by_word;
    for (const Word& w : kWords) by_word.emplace(Nfc(std::u32string(w.word)), w.code);
    return by_word;
  }();
  const auto found = codes.find(Nfc(ToUpper(AsciiDigits(*text))));
  if (found == codes.end()) return RejectCode::kBadSex;
  return Bytes(1, found->second);
}

}  // namespace symbolon::identity
