#include "identity/canonical/name_titles.h"

#include <absl/container/flat_hash_set.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <string>

namespace symbolon::identity {
namespace {

// These words stand before a name. Those that are often a part of it, such as Md., Sri and Don, are left out.
constexpr char kTitleWords[] =
    "mr mrs ms miss mx mister master mstr dr doctor prof professor rev reverend hon capt sir madam mdm late "
    "mme mlle monsieur madame mademoiselle feu feue veuve vve sr sra srta dra señor señora señorita senhor "
    "senhora "
    "finado finada difunto difunta falecido falecida herr frau smt shri alhaji alm almh almarhum almarhumah "
    "marehemu "
    "bwana ginoo ginang السيدة الآنسة الدكتور الدكتورة المرحوم المرحومة জনাব জনাবা মৃত মরহুম মরহুমা";
// Thai joins a title to the name. Of two that begin alike, the longer one comes first.
constexpr std::string_view kThaiTitles[] = {"เด็กชาย", "เด็กหญิง", "นางสาว", "นาง",  "นาย", "ด.ช.",
                                            "ด.ญ.",   "ดช.",    "ดญ.",    "น.ส.", "นส.", "ดร."};
constexpr std::string_view kWithoutName[] = {"baby of ",      "baby boy",        "baby girl",    "infant of ",
                                             "child of ",     "son of ",         "daughter of ", "b/o ",
                                             "not yet named", "not named",       "no name yet",  "name not ",
                                             "to be named",   "yet to be named", "enfant de ",   "bébé de ",
                                             "sans prénom",   "hijo de ",        "hija de ",     "sin nombre",
                                             "rn de ",        "sem nome",        "bayi ny",      "mtoto wa ",
                                             "chưa đặt tên",  "ยังไม่ตั้งชื่อ"};
constexpr std::string_view kRemarkStarts[] = {" alias ", " aka ", " a.k.a",    " @ ",    " née ", " s/o ",
                                              " d/o ",   " w/o ", " deceased", " ওরফে ", "(",     "["};
constexpr std::string_view kDitWords[] = {" dit ", " dite "};

// A vowel that follows the last letter of a title shows that this letter is the name's: นายิกา.
bool BeginsThaiSyllable(ByteView text) {
  return !text.starts_with('\xE0') || text < "ะ" || (text >= "เ" && text < "ๅ");
}

size_t SizeOfTitle(ByteView lower) {
  static const absl::flat_hash_set<std::string> words = absl::StrSplit(kTitleWords, ' ');
  for (const std::string_view title : kThaiTitles) {
    if (lower.starts_with(title) && BeginsThaiSyllable(lower.substr(title.size()))) return title.size();
  }
  if (lower.starts_with("the late ")) return lower.find(' ');
  if (lower.starts_with('(')) return lower.find(')') + 1;
  const size_t end = lower.find_first_of(" .<");
  return end != ByteView::npos && words.contains(std::string(lower.substr(0, end))) ? end : 0;
}

}  // namespace

ByteView WithoutTitles(ByteView name, bool keeps_dit) {
  const auto divides = [](char c) { return c == ' ' || c == '.' || c == '<' || c == '('; };
  if (!name.starts_with('\xE0') && std::ranges::none_of(name, divides)) return name;
  const std::string lower = absl::AsciiStrToLower(std::string(name));
  if (std::ranges::any_of(kWithoutName, [&](std::string_view start) { return lower.starts_with(start); }))
    return "";
  size_t begin = 0, end = name.size();
  while (const size_t size = SizeOfTitle(ByteView(lower).substr(begin))) {
    const size_t next = lower.find_first_not_of(" .<", begin + size);
    if (next == std::string::npos) break;
    begin = next;
  }
  for (const std::string_view remark : kRemarkStarts) end = std::min(end, lower.find(remark, begin + 1));
  if (!keeps_dit) {
    for (const std::string_view dit : kDitWords) end = std::min(end, lower.find(dit, begin + 1));
  }
  while (end < name.size() && end > begin + 1 && (name[end - 1] == ' ' || name[end - 1] == ',')) --end;
  return name.substr(begin, end - begin);
}

}  // namespace symbolon::identity
