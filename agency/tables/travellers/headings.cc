#include "tables/travellers/headings.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <map>
#include <set>

#include "identity/canonical/text.h"
#include "tables/text/column_meaning.h"
#include "tables/text/visa_words.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxHeadings = 256;  // a wider row is no header
constexpr size_t kMaxHeadingsKept = 4096;

// Words, or runs of words, between commas.
class HeadingWords {
 public:
  explicit HeadingWords(std::string_view words) {
    for (const absl::string_view word : absl::StrSplit(absl::string_view(words.data(), words.size()), ','))
      words_.insert(Folded(std::string(word)));
  }
  bool In(const std::string& folded) const {
    for (size_t start = 0; start < folded.size();
         start = std::min(folded.find(' ', start), folded.size()) + 1) {
      size_t end = start;
      for (int count = 0; count < kLongestRun && end < folded.size(); ++count) {
        end = std::min(folded.find(' ', end + 1), folded.size());
        if (Is(std::string_view(folded).substr(start, end - start))) return true;
      }
    }
    return false;
  }
  bool Is(std::string_view folded) const { return words_.contains(folded); }
  // `spaced` is folded, and begins and ends with a space.
  void RemoveFrom(std::string& spaced) const {
    for (const std::string& word : words_) absl::StrReplaceAll({{" " + word + " ", " "}}, &spaced);
  }

 private:
  static constexpr int kLongestRun = 3;
  std::set<std::string, std::less<>> words_;
};

struct ListWords {
  HeadingWords passport{kWordsForPassport};
  HeadingWords document{
      "document, documents, doc, td, id, identity, identité, pièce, documento, identidad, giấy tờ, "
      "dokumentart"};
  HeadingWords elsewhere{
      "visa, permit, ticket, booking, reservation, pnr, cabin, seat, ship, vessel, navire, buque, port, "
      "flag, "
      "voyage number, voyage no, flight, imo, residence, address, kin, mother, father, phone, contact, "
      "company, "
      "agent, certificate, licence, license, embarkation, disembarkation"};
  HeadingWords seamans_book{
      "seaman, seamans, seamen, seafarer, seafarers, discharge, cdc, sid, sirb, sb, s book, sbook, livret, "
      "libreta, seefahrtbuch, pelaut"};
  HeadingWords visa{kWordsForVisa};
  HeadingWords other_paper{
      "medical, health, certificate, cert, licence, license, permit, residence, vaccination, fever, stcw, "
      "coc, gmdss, contract, insurance"};
  HeadingWords employer{"staff, employee, personnel, badge, payroll, crew id, passenger id, guest id, tax"};
  HeadingWords second{
      "second, 2 nd, another, additional, alternate, alternative, secondary, dual, other passport, deuxième, "
      "segundo"};
  HeadingWords former{"old, previous, former, ancien, anterior"};
  HeadingWords start{"from, since, start, du, desde, ab, từ"};
  HeadingWords end{
      "to, until, till, thru, through, end, au, jusqu, hasta, até, bis, đến, expiry, expiration, expires"};
  HeadingWords perhaps_expiry{"doe, d o e, end, ends, until, till, thru, through"};
  HeadingWords filler{
      "letter, lett, alpha, travel, information, details, by, if, any, applicable, yy, mmm, format, "
      "required, mandatory, optional"};
  HeadingWords number{
      "number, passnummer, номер, no, nr, num, n, n o, numéro, número, serial, số, เลขที่, رقم, নম্বর"};
  HeadingWords kind{"type, typ, nature, kind, tipo, naturaleza, loại, dokumentart"};
  HeadingWords card{
      "identity card, id card, national id, carte d identité, cédula, dni, cccd, personalausweis, carta d "
      "identità"};
  HeadingWords state{
      "state, staat, страна, country, nation, état, pays, país, estado, nước, quốc gia, ประเทศ, بلد, دولة, "
      "দেশ"};
  HeadingWords issue{
      "issuing, ausstellender, выдачи, issue, issued, issuance, iss, issuer, délivrance, émetteur, emisor, "
      "emissor, expedición, "
      "expedidor, "
      "emisión, cấp, إصدار, প্রদানকারী"};
  HeadingWords date{"date, on, fecha, data, ngày, تاريخ"};
  HeadingWords expiry{
      "expiry, expiration, expires, expire, exp, valid, validity, validité, valable, caducidad, vencimiento, "
      "vence, validade, gültig, scadenza, hết hạn, действия"};
  HeadingWords birth{"birth, born, naissance, nacimiento"};
  HeadingWords nationality{"nationality, citizenship, nat, nationalité, nacionalidad"};
  HeadingWords rank{"rank, rating, grade, fonction, cargo"};
  HeadingWords family{
      "family, surname, surnames, last name, lastname, apellido, apellidos, nachname, фамилия"};
  HeadingWords given{
      "given, first name, first names, firstname, forename, forenames, middle, prénom, prénoms, vorname, "
      "имя"};
  HeadingWords name{"name, names, nom, nombre"};
  HeadingWords person{"passenger, traveller, traveler, pax, guest, crew member, passager, pasajero"};
  HeadingWords group{
      "crew, passengers, supernumeraries, officers, ratings, guests, stowaways, signers, équipage, "
      "passagers, tripulación, pasajeros, tripulação, passageiros, thuyền viên, hành khách"};
  HeadingWords label{
      "signature, signed, firma, assinatura, name of ship, ship s name, imo number, call sign, voyage "
      "number, "
      "flag state, port of, crew list, passenger list, fal form"};
};

const ListWords& WordsOfLists() {
  static const ListWords words;
  return words;
}

// "15. Number of identity document" is "NUMBER OF IDENTITY DOCUMENT".
std::string WithoutNumbering(const std::string& folded) {
  return folded.substr(std::min(folded.size(), folded.find_first_not_of("0123456789 ")));
}

Heading HeadingOfDocument(const std::string& folded, bool has_sign) {
  const ListWords& words = WordsOfLists();
  const bool is_number = words.number.In(folded) || has_sign;
  if (words.kind.In(folded)) {
    return is_number ? Heading::kKindAndNumber : Heading::kDocumentKind;
  }
  if (words.state.In(folded)) return Heading::kIssuingState;
  if (words.date.In(folded)) return Heading::kNone;
  const bool is_passport = words.passport.In(folded) && !words.seamans_book.In(folded);
  if (is_passport)
    return is_number || words.passport.Is(folded) ? Heading::kPassportNumber : Heading::kPerhapsNumber;
  return is_number ? Heading::kDocumentNumber : Heading::kPerhapsNumber;
}

Heading HeadingInOtherLanguages(const std::string& folded) {
  static const std::map<std::string, Heading> headings = {{"family_name", Heading::kFamilyName},
                                                          {"given_name", Heading::kGivenName},
                                                          {"middle_name", Heading::kGivenName},
                                                          {"name", Heading::kName},
                                                          {"birth_date", Heading::kBirthDate},
                                                          {"nationality", Heading::kNationality},
                                                          {"document_number", Heading::kDocumentNumber},
                                                          {"issuing_country", Heading::kIssuingState},
                                                          {"expiry_date", Heading::kExpiry}};
  const ColumnMeaning meaning = MeaningOf(folded);
  const auto found = headings.find(meaning.what);
  return meaning.sure && meaning.whose.empty() && found != headings.end() ? found->second : Heading::kNone;
}

// Chinese is written without spaces, and forms have few variants.
Heading ChineseHeadingOf(const std::string& folded) {
  static const std::map<std::string, Heading> headings = {{"姓名", Heading::kName},
                                                          {"国籍", Heading::kNationality},
                                                          {"船员国籍", Heading::kNationality},
                                                          {"船员职务", Heading::kRank},
                                                          {"出生日期", Heading::kBirthDate},
                                                          {"证件类型", Heading::kDocumentKind},
                                                          {"证件号码", Heading::kDocumentNumber},
                                                          {"护照号码", Heading::kPassportNumber},
                                                          {"签发国", Heading::kIssuingState},
                                                          {"证件有效期", Heading::kExpiry}};
  const auto found = headings.find(folded);
  return found == headings.end() ? Heading::kNone : found->second;
}

// "Valid from" is no expiry date.
bool NamesFirstDay(const std::string& folded) {
  const ListWords& words = WordsOfLists();
  return words.expiry.In(folded) && words.start.In(folded) && !words.end.In(folded) &&
         !folded.contains(" DU P") && !folded.contains(" DU D");
}

// Returns the first word in Latin letters that no list has, without what the heading says in brackets.
std::string UnknownWordIn(std::string_view name) {
  const ListWords& words = WordsOfLists();
  std::string rest = " " + Folded(name.substr(0, name.find_first_of("(["))) + " ";
  if (MeaningOf(rest).sure) return "";
  for (const HeadingWords* known : {&words.number, &words.kind, &words.state, &words.issue, &words.date,
                                    &words.expiry, &words.end, &words.filler, &words.second})
    known->RemoveFrom(rest);
  for (const std::string& word : std::vector<std::string>(absl::StrSplit(rest, ' ', absl::SkipEmpty()))) {
    if (word.size() > 1 && absl::ascii_isalpha(word[0]) && !MeaningOf(word).sure) return word;
  }
  return "";
}

int OrdinalIn(const std::string& folded) {
  constexpr int kFormer = 9;
  const ListWords& words = WordsOfLists();
  if (words.former.In(folded)) return kFormer;
  if (words.second.In(folded)) return 2;
  if (folded.starts_with("THIRD ") || folded.starts_with("3 RD ")) return 3;
  // A digit at the start numbers the form's boxes, and one before "letter" describes a code.
  const std::vector<std::string> all = absl::StrSplit(folded, ' ');
  for (size_t i = 1; i < all.size(); ++i) {
    const bool counts = words.passport.Is(all[i - 1]) || words.document.Is(all[i - 1]) ||
                        (i + 1 == all.size() && all[i - 1] != "ISO" && all[i - 1] != "ALPHA");
    if (counts && all[i].size() == 1 && all[i] >= "2" && all[i] <= "4") return all[i][0] - '0';
  }
  return 1;
}

DocumentHeading PaperNamedIn(std::string_view name, const std::string& folded) {
  const ListWords& words = WordsOfLists();
  if (NamesPassport(folded)) {
    const bool has_alternative =
        words.seamans_book.In(folded) || words.card.In(folded) || words.visa.In(folded);
    return {.paper = has_alternative ? DocumentHeading::kDocument : DocumentHeading::kPassport};
  }
  if (words.visa.In(folded)) return {.paper = DocumentHeading::kVisa};
  if (words.seamans_book.In(folded) || folded.starts_with("BOOK "))
    return {.paper = DocumentHeading::kOther, .word = "book"};
  if (words.card.In(folded)) return {.paper = DocumentHeading::kOther, .word = "card"};
  for (const std::string& word : std::vector<std::string>(absl::StrSplit(folded, ' '))) {
    if (words.other_paper.Is(word)) return {.paper = DocumentHeading::kOther, .word = word};
  }
  if (words.document.In(folded) || HeadingOf(name) == Heading::kDocumentNumber)
    return {.paper = DocumentHeading::kDocument};
  std::string word = UnknownWordIn(name);
  return {.paper = word.empty() ? DocumentHeading::kUnnamed : DocumentHeading::kUnknown,
          .word = std::move(word)};
}

// HeadingOf passes over the columns of other papers.
DocumentHeading::Part PartOfOtherPaper(const std::string& folded, const DocumentHeading& heading) {
  const ListWords& words = WordsOfLists();
  const bool is_known = heading.paper != DocumentHeading::kUnknown;
  if (NamesFirstDay(folded) || (!is_known && words.elsewhere.In(folded))) return DocumentHeading::kNothing;
  if (words.number.In(folded)) return DocumentHeading::kNumber;
  if (words.expiry.In(folded)) return DocumentHeading::kExpiry;
  if (words.kind.In(folded)) return DocumentHeading::kKind;
  if (!is_known || words.date.In(folded)) return DocumentHeading::kNothing;
  return words.state.In(folded) || words.issue.In(folded) ? DocumentHeading::kState
                                                          : DocumentHeading::kNumber;
}

// A passport number or a date: the row is a traveller's.
bool HasManyDigits(const std::string& name) {
  constexpr std::ptrdiff_t kMostDigits = 5;
  return std::ranges::count_if(name, absl::ascii_isdigit) > kMostDigits;
}

}  // namespace

bool NamesPassport(const std::string& folded) {
  // Thai is written without spaces.
  static const std::string thai = Folded("หนังสือเดินทาง");
  return WordsOfLists().passport.In(folded) || folded.contains(thai) || folded.contains("护照");
}

bool NamesIdentityCard(const std::string& folded) {
  return WordsOfLists().card.In(folded);
}

Heading HeadingOf(std::string_view name) {
  const ListWords& words = WordsOfLists();
  const std::string folded = WithoutNumbering(Folded(name));
  const bool is_passport = NamesPassport(folded);
  if (folded.empty() || words.elsewhere.In(folded) || (words.seamans_book.In(folded) && !is_passport))
    return Heading::kNone;
  if (const Heading chinese = ChineseHeadingOf(folded); chinese != Heading::kNone) return chinese;
  if (NamesFirstDay(folded)) return Heading::kNone;
  const Heading known = HeadingInOtherLanguages(folded);
  if (known != Heading::kNone && known != Heading::kDocumentNumber) return known;
  if (words.birth.In(folded)) return words.date.In(folded) ? Heading::kBirthDate : Heading::kNone;
  const bool has_sign = name.contains('#');
  if (words.expiry.In(folded))  // "Passport no. and expiry"
    return is_passport && words.number.In(folded) ? Heading::kPerhapsNumber : Heading::kExpiry;
  if (words.nationality.In(folded)) return Heading::kNationality;
  if (words.issue.In(folded)) {
    if (words.date.In(folded)) return Heading::kNone;
    return words.state.In(folded) ? Heading::kIssuingState : Heading::kPerhapsState;
  }
  if (words.family.In(folded)) return words.given.In(folded) ? Heading::kName : Heading::kFamilyName;
  if (words.given.In(folded)) return Heading::kGivenName;
  if (words.name.In(folded) || words.person.Is(folded)) return Heading::kName;
  if (is_passport && !words.passport.In(folded))
    return folded.starts_with("เลข") || folded.starts_with("หมายเลข") ? Heading::kPassportNumber
                                                                      : Heading::kNone;
  if (is_passport || words.document.In(folded)) return HeadingOfDocument(folded, has_sign);
  if (words.rank.In(folded)) return Heading::kRank;
  if (words.state.In(folded)) return Heading::kPerhapsState;
  if (folded == "NUMBER") return Heading::kPerhapsNumber;
  return known;
}

bool MayHeadPassportNumbers(std::string_view name) {
  const ListWords& words = WordsOfLists();
  const std::string folded = Folded(name);
  const auto is_named = [&](const HeadingWords* detail) { return detail->In(folded); };
  return (words.passport.In(folded) || folded.ends_with("TRAVEL DOCUMENT")) &&
         std::ranges::none_of(
             std::initializer_list<const HeadingWords*>{&words.issue, &words.date, &words.expiry,
                                                        &words.perhaps_expiry, &words.birth},
             is_named);
}

DocumentHeading DocumentHeadingOf(std::string_view name) {
  const std::string folded = WithoutNumbering(Folded(name));
  if (folded.empty() || (WordsOfLists().employer.In(folded) && !NamesPassport(folded))) return {};
  DocumentHeading heading = PaperNamedIn(name, folded);
  heading.ordinal = OrdinalIn(Folded(name));
  const Heading plain = HeadingOf(name);
  if ((plain == Heading::kNone || plain == Heading::kPerhapsNumber) &&
      WordsOfLists().perhaps_expiry.In(folded) && !WordsOfLists().number.In(folded)) {
    // "DOE" alone may be the date of embarkation, so it is only a choice.
    if (heading.paper == DocumentHeading::kUnnamed) heading.paper = DocumentHeading::kUnknown;
    heading.part = DocumentHeading::kExpiry;
    return heading;
  }
  switch (plain) {
    case Heading::kPassportNumber:
    case Heading::kDocumentNumber:
    case Heading::kKindAndNumber:
      heading.part = DocumentHeading::kNumber;
      break;
    case Heading::kPerhapsNumber:
      heading.has_expiry = WordsOfLists().expiry.In(folded);
      if (NamesPassport(folded) || heading.paper == DocumentHeading::kOther)
        heading.part = DocumentHeading::kNumber;
      break;
    case Heading::kDocumentKind:
      heading.part = DocumentHeading::kKind;
      break;
    case Heading::kIssuingState:
      heading.part = DocumentHeading::kState;
      break;
    case Heading::kExpiry:
      heading.part = DocumentHeading::kExpiry;
      break;
    case Heading::kNone:
      if (heading.paper >= DocumentHeading::kVisa) heading.part = PartOfOtherPaper(folded, heading);
      break;
    default:
      break;
  }
  return heading;
}

size_t TravellerHeaderScore::operator()(const std::vector<std::string>& names) {
  const size_t filled = names.size() - static_cast<size_t>(std::ranges::count(names, ""));
  if (filled < 2 || filled > kMaxHeadings) return 0;
  if (seen_.size() > kMaxHeadingsKept) seen_.clear();
  std::set<Heading> found;
  for (const std::string& name : names) {
    if (name.empty() || HasManyDigits(name)) continue;
    const auto [one, is_new] = seen_.try_emplace(name);
    if (is_new) one->second = HeadingOf(name);
    if (one->second != Heading::kNone) found.insert(one->second);
  }
  const auto has_any = [&](std::initializer_list<Heading> headings) {
    return static_cast<size_t>(
        std::ranges::any_of(headings, [&](Heading one) { return found.contains(one); }));
  };
  const size_t number =
      has_any({Heading::kPassportNumber, Heading::kDocumentNumber, Heading::kKindAndNumber});
  const size_t name = has_any({Heading::kFamilyName, Heading::kGivenName, Heading::kName});
  const size_t state = has_any({Heading::kIssuingState, Heading::kNationality, Heading::kPerhapsState});
  if (number + name + state < 2) return 0;
  return 2 * found.size() + number + has_any({Heading::kIssuingState});
}

bool IsTitleOfTable(std::string_view cell) {
  return WordsOfLists().group.In(Folded(cell));
}

bool IsFormLabel(std::string_view cell) {
  if (cell.empty() || cell.size() > identity::kMaxTextBytes) return false;
  const std::string folded = Folded(cell);
  // Page is a family name, too.
  const bool is_page = folded.starts_with("PAGE ") && absl::ascii_isdigit(folded[5]);
  return cell.ends_with(':') || is_page || WordsOfLists().label.In(folded);
}

}  // namespace symbolon::office
