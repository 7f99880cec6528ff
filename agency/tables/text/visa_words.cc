#include "tables/text/visa_words.h"

#include <absl/strings/match.h>

#include <algorithm>
#include <array>
#include <span>

#include "identity/canonical/number.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

using VisaWords = std::pair<std::string_view, std::string_view>;  // a meaning, and its words between spaces

constexpr VisaWords kVisaHeadings[] = {
    {"visa_number",
     " VISA EVISA VISANO VISANR VISANUMBER VISAID EVISANO EVISANUMBER NUMERODEVISA NUMERODUVISA NVISA "
     "NUMERODEVISADO NUMERODOVISTO "},
    {"passport_number",
     " PASSPORT PASSPORTNO PASSPORTNR PASSPORTNUMBER TRAVELDOCUMENTNO TRAVELDOCUMENTNUMBER PASSEPORT "
     "NPASSEPORT NUMERODEPASSEPORT NUMERODUPASSEPORT PASAPORTE NUMERODEPASAPORTE PASSAPORTE "
     "NUMERODOPASSAPORTE "},
    {"passport_state",
     " PASSPORTCOUNTRY PASSPORTISSUINGCOUNTRY PASSPORTISSUINGSTATE PASSPORTISSUEDBY COUNTRYOFPASSPORT "
     "PAYSDEDELIVRANCEDUPASSEPORT PAYSDUPASSEPORT PAISDELPASAPORTE PAISDOPASSAPORTE "},
    {"valid_from",
     " FROM VISASTARTDATE VISAVALIDFROM FIRSTDAY STARTDATE VALABLEDU VALIDODESDE VALIDOAPARTIRDE "},
    {"expiry_date", " UNTIL VISAENDDATE VISAVALIDUNTIL LASTDAY ENDDATE VISAEXPIRY VISAEXPIRYDATE "},
    {"issue_date", " VISAISSUEDATE "},
    {"entries", " NUMBEROFENTRIES NOOFENTRIES ENTRYTYPE ENTREES NOMBREDENTREES ENTRADAS NUMERODEENTRADAS "},
    {"stay_days",
     " STAY DAYS DAYSOFSTAY STAYDURATION PERIODOFSTAY STAYINDAYS DURATIONOFSTAY DURATIONOFSTAYDAYS "
     "LENGTHOFSTAY LENGTHOFSTAYDAYS MAXSTAY "
     "DUREEDUSEJOUR DUREEDESEJOUR ESTANCIA ESTADIA "}};

constexpr VisaWords kEntryWords[] = {
    {"single", " 1 01 S ONE SINGLE SINGLEENTRY UNE UNIQUE UNA UMA UNICA "},
    {"double", " 2 02 D TWO DOUBLE DOUBLEENTRY DEUX DOS DOBLE DUAS DUPLA "},
    {"triple", " 3 03 THREE TRIPLE TRIPLEENTRY TROIS TRES "},
    {"multiple", " M MULT MULTI MULTIPLE MULTIPLES MULTIPLEENTRY MULTIPLEENTRIES UNLIMITED MULTIPLAS "}};

std::string_view MeaningAmong(std::span<const VisaWords> all, const std::string& letters) {
  for (const auto& [meaning, words] : all) {
    if (words.find(" " + letters + " ") != std::string_view::npos) return meaning;
  }
  return "";
}

}  // namespace

std::string_view VisaAttributeNamed(const std::string& letters) {
  return MeaningAmong(kVisaHeadings, letters);
}

bool MentionsPassport(const std::string& letters) {
  return std::ranges::any_of(std::array{"PASS", "PASAP", "DOCUMENT"},
                             [&](const char* word) { return absl::StrContains(letters, word); });
}

identity::Canonical<Bytes> VisaTermIn(const identity::Slot& slot, ByteView text) {
  if (slot.name == "stay_days") {
    const size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const std::string unit = Folded(text.substr(digits));
    if (digits > 0 && (unit == "DAYS" || unit == "DAY" || unit == "JOURS" || unit == "DIAS" ||
                       text.substr(digits) == ".0" || text.substr(digits) == ".00"))
      return identity::CanonicalInteger(text.substr(0, digits));
    return identity::RejectCode::kBadStay;
  }
  std::string letters = Folded(text);
  std::erase(letters, ' ');
  const std::string_view entries = MeaningAmong(kEntryWords, letters);
  // Some programs write -1 for "unlimited".
  if (entries.empty() || text.find_first_of("<>+.") != ByteView::npos || text.starts_with('-'))
    return identity::RejectCode::kBadEnum;
  return Bytes(entries);
}

}  // namespace symbolon::office
