#include "tables/travellers/pnrgov.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <absl/time/civil_time.h>
#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/status_macros.h"
#include "tables/text/written_date.h"

namespace symbolon::office {
namespace {

// The parts of a DOCS text, between its slashes.
enum DocsPart : uint8_t {
  kKind = 1,
  kState,
  kNumber,
  kNationality,
  kBirth,
  kSex,
  kExpiry,
  kFamily,
  kGiven,
  kMiddle,
  kDocsParts
};
constexpr size_t kDateLength = 7;

std::string LettersIn(std::string_view name) {
  std::string letters = absl::AsciiStrToUpper(std::string(name));
  std::erase_if(letters, [](char c) { return !absl::ascii_isalpha(c); });
  return letters;
}

// Free text may follow the last name: "HOA-1TA/HOA MS", "TEL 555".
std::string NameIn(const std::string& text) {
  const size_t digit = text.find_first_of("0123456789");
  return digit == std::string::npos ? text : text.substr(0, std::min(digit, text.find_first_of(" -")));
}

// "12JUL64", in this century unless that is after `last_year`. Empty if it is none.
std::string BookingDate(std::string text, int last_year) {
  if (text.size() == kDateLength) text.insert(kDateLength - 2, "20");
  const identity::Canonical<Bytes> date = ReadDate(text, {}, identity::Calendar::kGregorian);
  if (!date.ok() || date->find('X') != Bytes::npos) return "";
  return std::stoi(*date) > last_year ? "19" + date->substr(2) : *date;
}

bool IsBookingDate(const std::string& text) {
  return text.size() == kDateLength && absl::ascii_isdigit(text[0]) && absl::ascii_isalpha(text[2]) &&
         !BookingDate(text, 0).empty();
}

// A flight has the day and time of its departure, and of its arrival. A number of days may replace the second day.
std::string ArrivalOfFlight(const Segment& tvl) {
  int days_later = 0;
  const bool is_relative = tvl.Value(0, 2).empty() && (!tvl.Value(0, 3).empty() || !tvl.Value(0, 4).empty());
  if (is_relative && !absl::SimpleAtoi(std::string(tvl.Value(0, 4)), &days_later)) days_later = 0;
  const std::string text(tvl.Value(0, is_relative ? 0 : 2));
  absl::CivilDay day;
  if (text.size() != sizeof "DDMMYY" - 1 ||
      !absl::ParseCivilTime(fmt::format("20{}-{}-{}", text.substr(4), text.substr(2, 2), text.substr(0, 2)),
                            &day))
    return text.empty() ? "" : "?";
  return absl::FormatCivilTime(day + days_later);
}

// A booking has titles after names, and cuts long ones.
bool BeginAlike(const std::string& a, const std::string& b) {
  return !a.empty() && !b.empty() && (a.starts_with(b) || b.starts_with(a));
}

}  // namespace

absl::Status Bookings::Take(const Segment& segment) {
  const std::string& tag = segment.tag;
  if (tag == "SRC" || tag == "UNT") {
    RETURN_IF_ERROR(EndBooking());
    count_ += tag == "SRC";
    least_ = 1;
    line_ = segment.line;
    return absl::OkStatus();
  }
  if (tag == "EQN" && count_ == 0 && !absl::SimpleAtoi(std::string(segment.Value(0)), &stated_)) stated_ = 0;
  if (tag == "TVL" && journey_.empty())
    journey_ = ListedText(
        fmt::format("{}{} {}-{}", segment.Value(3), segment.Value(4), segment.Value(1), segment.Value(2)));
  // The flights after the first booking are those of its whole trip.
  if (tag == "TVL" && count_ == 0) arrival_ = ArrivalOfFlight(segment);
  // The check-in of each flight names people again, and the history has documents that were replaced.
  if (tag == "TVL" && count_ > 0) part_ = std::max(part_, Part::kFlights);
  if (tag == "ABI" || tag == "SAC") part_ = Part::kHistory;
  if (tag == "TIF" && part_ != Part::kHistory) TakeNames(segment);
  if (tag == "EQN" && is_group_ && part_ == Part::kPeople &&
      !absl::SimpleAtoi(std::string(segment.Value(0)), &least_))
    least_ = 0;
  if (tag == "SSR" && part_ != Part::kHistory && segment.Value(0) == "INFT" && segment.Value(0, 1) != "XX")
    TakeInfant(segment);
  if (tag == "SSR" && part_ != Part::kHistory && segment.Value(0) == "DOCS" && segment.Value(0, 1) != "XX")
    TakeDocs(segment);
  if (tag == "SSR" && part_ != Part::kHistory && segment.Value(0) == "DOCO" && segment.Value(0, 1) != "XX")
    TakeVisa(segment);
  if (people_.size() <= kMaxPeopleOfBooking && docs_.size() <= kMaxPeopleOfBooking * kMaxDocumentsOfTraveller)
    return absl::OkStatus();
  return ListRefused(kListTooLarge, fmt::format("line {}: a booking has more than {} travellers",
                                                segment.line, kMaxPeopleOfBooking));
}

// A check-in names people again. The request for an infant may come before or after the infant's own name.
void Bookings::AddPerson(Person person, bool may_be_known) {
  const auto is_it = [&](const Person& one) {
    return BeginAlike(one.family, person.family) &&
           (one.given == person.given || BeginAlike(one.given, person.given));
  };
  const auto requested = std::ranges::find_if(people_, [&](const Person& one) {
    return one.is_only_requested && person.is_infant && !person.is_only_requested && is_it(one);
  });
  if (requested != people_.end()) {
    *requested = std::move(person);
  } else if (!may_be_known || std::ranges::none_of(people_, is_it)) {
    people_.push_back(std::move(person));
  }
}

void Bookings::TakeNames(const Segment& tif) {
  is_group_ |= tif.Value(0, 1) == "G";
  if (tif.Value(0, 1) == "G") return;
  for (size_t i = 1; i < std::max<size_t>(tif.elements.size(), 2); ++i) {
    AddPerson({{.line = tif.line, .name = ListedText(fmt::format("{} {}", tif.Value(0), tif.Value(i)))},
               LettersIn(tif.Value(0)),
               LettersIn(tif.Value(i)),
               std::string(tif.Value(i, 2)),
               tif.Value(i, 1).starts_with("IN")},
              part_ != Part::kPeople);
  }
}

// "TRAN/BAO 02JAN26"
void Bookings::TakeInfant(const Segment& ssr) {
  const std::vector<std::string> names = absl::StrSplit(ssr.elements[0].back(), '/');
  if (names.size() < 2) return;
  const std::string family = NameIn(names[0]), given = NameIn(names[1]);
  AddPerson({{.line = ssr.line, .name = ListedText(family + " " + given)},
             LettersIn(family),
             LettersIn(given),
             "",
             /*is_infant=*/true,
             /*is_only_requested=*/true},
            true);
}

// "/HANOI/V/1234567/BANGKOK/02JAN26/THA"
void Bookings::TakeVisa(const Segment& ssr) {
  for (const std::string& text : ssr.elements[0]) {
    const std::vector<std::string> parts = absl::StrSplit(text, '/');
    const auto kind = std::ranges::find(parts, "V");
    if (parts.end() - kind > 1 && !kind[1].empty() && visas_.size() < kMaxPeopleOfBooking)
      visas_.insert(kind[1]);
  }
}

void Bookings::TakeDocs(const Segment& ssr) {
  std::string text;  // a long one goes on in the next component
  for (const std::string& component : ssr.elements[0]) {
    if (!text.empty() || component.contains('/')) text += component;
  }
  std::vector<std::string> parts = absl::StrSplit(text, '/');
  const auto first_date = std::ranges::find_if(parts, IsBookingDate) - parts.begin();
  const bool lacks_nationality = first_date == kBirth - 1 && parts.size() > kBirth && parts[0].empty() &&
                                 NameIn(parts[kNumber]) != parts[kNumber];
  if (lacks_nationality) {
    parts.emplace(parts.begin() + kNationality);
  } else if (first_date == kBirth - 1 || (!parts[0].empty() && parts[0].size() <= 2)) {
    parts.emplace(parts.begin());
  }
  parts.resize(kDocsParts);
  // H marks the holder of a passport that several people share.
  if (parts[kMiddle] == "H" || NameIn(parts[kMiddle]) != parts[kMiddle] ||
      NameIn(parts[kGiven]) != parts[kGiven])
    parts[kMiddle].clear();
  parts[kGiven] = NameIn(parts[kGiven]);
  for (std::string& part : parts) part = ListedText(part);
  Traveller traveller{
      .line = ssr.line,
      .name = ListedText(fmt::format("{} {} {}", parts[kFamily], parts[kGiven], parts[kMiddle])),
      .birth_date = BookingDate(parts[kBirth], current_year_),
      .nationality = parts[kNationality]};
  ListedDocument document{.kind = DocumentKindOf(parts[kKind]),
                          .written_state = parts[kState],
                          .expiry = BookingDate(parts[kExpiry], current_year_ + 50)};
  document.written_expiry = document.expiry.empty() ? parts[kExpiry] : document.expiry;
  if (SetListedNumber(parts[kNumber], document)) traveller.documents.push_back(std::move(document));
  docs_.push_back({{std::move(traveller), LettersIn(parts[kFamily]), LettersIn(parts[kGiven]),
                    std::string(ssr.Value(1, 2)), parts[kSex].size() == 2 && parts[kSex][1] == 'I'},
                   part_ == Part::kPeople ? people_.size() : 0});
}

// Each flight may repeat a document, and an infant's stands under its parent. Past the last person if it is nobody's.
size_t Bookings::HolderOf(const Docs& docs, const std::vector<bool>& has_docs) const {
  constexpr size_t kLettersOfName = 3;
  const Person& said = docs.person;
  size_t best = people_.size();
  int best_fit = 0;
  for (size_t i = 0; i < people_.size(); ++i) {
    const Person& one = people_[i];
    const bool is_named =
        BeginAlike(one.family, said.family) &&
        BeginAlike(one.given, said.given.substr(0, has_docs[i] ? SIZE_MAX : kLettersOfName));
    const bool is_other =
        !said.family.empty() && !BeginAlike(one.family, said.family) && !BeginAlike(one.given, said.given);
    const bool is_pointed_at =
        !is_other && said.is_infant == one.is_infant &&
        (said.reference.empty() ? i + 1 == docs.after : said.reference == one.reference);
    const bool is_same =
        one.traveller.birth_date == said.traveller.birth_date &&
        (said.reference.empty() || one.reference.empty() || said.reference == one.reference) &&
        (is_named || one.traveller.name == said.traveller.name);
    const int fit = has_docs[i]
                        ? 5 * is_same
                        : 2 * is_named + (is_named && one.given.starts_with(said.given)) + is_pointed_at;
    if (fit > best_fit) std::tie(best, best_fit) = std::pair(i, fit);
  }
  return best;
}

absl::Status Bookings::EndBooking() {
  std::vector<bool> has_docs(people_.size());
  for (Docs& docs : docs_) {
    const size_t at = HolderOf(docs, has_docs);
    if (at == people_.size()) {
      people_.emplace_back();
      has_docs.push_back(false);
    }
    Person& holder = people_[at];
    std::vector<ListedDocument> documents = std::move(holder.traveller.documents);
    for (ListedDocument& document : std::exchange(docs.person.traveller.documents, {})) {
      const auto is_same = [&](const ListedDocument& one) {
        return one.written_number == document.written_number && one.expiry == document.expiry &&
               one.kind == document.kind && one.written_state == document.written_state;
      };
      if (std::ranges::none_of(documents, is_same)) documents.push_back(std::move(document));
    }
    if (docs.person.traveller.name.empty()) docs.person.traveller.name = holder.traveller.name;
    if (!has_docs[at] || holder.traveller.nationality.empty()) holder = std::move(docs.person);
    has_docs[at] = true;
    holder.traveller.documents = std::move(documents);
    if (holder.traveller.documents.size() > kMaxDocumentsOfTraveller || people_.size() > kMaxPeopleOfBooking)
      return ListRefused(
          kListTooLarge,
          fmt::format("line {}: a traveller has more than {} documents, or a booking more than {} travellers",
                      holder.traveller.line, kMaxDocumentsOfTraveller, kMaxPeopleOfBooking));
  }
  // A group may have more places than names.
  people_.resize(std::max(people_.size(), std::min(least_, kMaxPeopleOfBooking)), {{.line = line_}});
  if (!people_.empty()) people_[0].traveller.visas_of_booking = visas_.size();
  visas_.clear();
  is_group_ = false;
  for (Person& person : std::exchange(people_, {})) travellers_.push_back(std::move(person.traveller));
  docs_.clear();
  part_ = Part::kPeople;
  if (travellers_.size() <= kMaxTravellers) return absl::OkStatus();
  return ListRefused(kListTooLarge,
                     fmt::format("the list has more than {} travellers: divide it", kMaxTravellers));
}

}  // namespace symbolon::office
