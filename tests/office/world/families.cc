#include "tests/office/world/families.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "identity/canonical/mrz.h"

namespace symbolon::world {
namespace {

constexpr struct {
  const char *role, *family[2], *given, *born, *sex;
} kPersons[kPeople] = {{"wife", {"Luong", "Lương"}, "Kim Oanh", "1988-06-21", "F"},
                       {"twin", {"Luong", "LUONG"}, "Kim Thuy", "1988-06-21", "F"},
                       {"namesake", {"Luong", "Lương"}, "Kim Oanh", "1961-11-03", "F"},
                       {"husband", {"Quach", "Quách"}, "Duc Tai", "1984-02-17", "M"},
                       {"child", {"Quach", "QUACH"}, "Gia Bao", "2019-09-28", "M"},
                       {"stranger", {"Ton That", "Ton-That"}, "Hieu", "1972-12-30", "M"}};

constexpr struct {
  const char *name, *type;
} kKinds[] = {{"birth", "birth"},
              {"second birth", "birth"},
              {"passport", "travel_document"},
              {"late passport", "travel_document"},
              {"marriage", "marriage"},
              {"death", "death"},
              {"death abroad", "death"},
              {"birth abroad", "birth"},
              {"status", "protection_status"},
              {"refugee's document", "travel_document"},
              {"visa", "visa"}};

std::string NumberOf(Who person, Kind kind) {
  return std::to_string(501 + 10 * static_cast<int>(kind) + person);
}

void Describe(Who who, int spelling, const std::string& prefix, Values& row) {
  const auto& person = kPersons[who];
  row.insert({{prefix + "family_name", person.family[spelling % 2]},
              {prefix + "given_name", person.given},
              {prefix + "birth_date", person.born},
              {prefix + "sex", person.sex},
              {prefix + "nationality", "VNM"}});
}

// Returns the values in which a neighbour differs from the stranger, but for the numbers.
Values NeighbourAs(int neighbour) {
  constexpr const char* kNames[] = {"Bui",  "Chau", "Dang",  "Giang", "Hoang", "Kieu", "Mac", "Nghiem",
                                    "Phan", "Tieu", "Trinh", "Doan",  "Thach", "Ung",  "Ly"};
  return {{"family_name", kNames[neighbour]},
          {"given_name", kNames[neighbour + 2]},
          {"birth_date", fmt::format("{}-05-{}", 1960 + 3 * neighbour, 13 + neighbour)}};
}

void AddDocument(const Entry& entry, Values& row) {
  if (entry.SuggestsRefugee()) row["nationality"] = "XXB";
  row["document_number"].insert(0, "C74210");
  row.insert({{"mrz_format", entry.is_card ? "td1" : "td3"},
              {"document_code", entry.is_card ? "I" : "P"},
              {"issuing_state", entry.SuggestsRefugee() ? "THA" : "VNM"},
              {"birth_place", "Hue"},
              {"issue_date", entry.kind == Kind::kLatePassport ? "2024-09-02" : "2023-01-02"},
              {"expiry_date", "2033-01-01"}});
  row["mrz"] = ZoneOf(row);
}

void AddVisa(const Entry& entry, Values& row) {
  row.insert({{"passport_state", "VNM"},
              {"passport_number", "C74210" + NumberOf(entry.person, Kind::kPassport)},
              {"birth_place", "Hue"},
              {"valid_from", "2023-02-01"},
              {"expiry_date", "2032-12-01"},
              {"entries", "multiple"},
              {"stay_days", std::to_string(30 + entry.edition)}});
}

void AddEvent(const Entry& entry, bool with_year, Values& row) {
  const bool is_child = entry.person == kChild;
  row.emplace("registration_date", "2024-03-20");
  if (entry.IsDeath()) {
    row["death_date"] = "2024-03-19";
    row["birth_registration_number"] =
        is_child && entry.kind == Kind::kDeathAbroad ? NumberOf(kChild, Kind::kBirthAbroad) : "";
  } else if (entry.kind == Kind::kMarriage) {
    row.insert(
        {{"marriage_date", "2015-04-04"}, {"party_1_family_name_after", kPersons[kHusband].family[0]}});
  } else {
    if (with_year && !entry.is_in_opencrvs) row["registration_number"].insert(0, "2024 ");
    row["mother_family_name"] = is_child ? kPersons[entry.has_married_name ? kHusband : kWife].family[0] : "";
    row["mother_given_name"] = is_child ? kPersons[kWife].given : "";
  }
}

}  // namespace

std::string ZoneOf(const Values& row) {
  const auto checked = [](const std::string& text) { return text + identity::MrzCheckDigit(text); };
  std::string born = row.at("birth_date").substr(2);
  std::erase(born, '-');
  std::string names = absl::AsciiStrToUpper(row.at("family_name") + "<<" + row.at("given_name"));
  std::ranges::replace(names, ' ', '<');
  const std::string number = checked(row.at("document_number")),
                    rest = checked("330101") + checked(std::string(14, '<'));
  if (row.at("mrz_format") == "td1") {
    const std::string upper = number + std::string(15, '<'), expiry = checked("330101"), unused(11, '<');
    return fmt::format("I<{}{}{}{}{}{}{}{}{:<<30}", row.at("issuing_state"), upper, checked(born),
                       row.at("sex"), expiry, row.at("nationality"), unused,
                       identity::MrzCheckDigit(upper + checked(born) + expiry + unused), names);
  }
  return fmt::format("P<{}{:<<39}{}{}{}{}{}{}", row.at("issuing_state"), names, number, row.at("nationality"),
                     checked(born), row.at("sex"), rest,
                     identity::MrzCheckDigit(number + checked(born) + rest));
}

std::string Entry::Type() const {
  return kKinds[static_cast<int>(kind)].type;
}

std::string Entry::Title() const {
  return fmt::format("{}'s {}",
                     neighbour > 0 ? fmt::format("neighbour {}", neighbour) : kPersons[person].role,
                     is_card ? "card" : kKinds[static_cast<int>(kind)].name);
}

std::string Entry::Key() const {
  if (kind == Kind::kStatus) return "individual_number";
  if (kind == Kind::kVisa) return "visa_number";
  return IsDocument() ? "document_number" : "registration_number";
}

std::vector<Who> Entry::Named() const {
  if (kind == Kind::kMarriage) return {kWife, kHusband};
  if (person == kChild && Type() == "birth") return {kChild, kWife};
  return {person};
}

Values Entry::Row(bool with_year) const {
  const Who twin = person == kWife ? kTwin : kWife;
  Values row = neighbour > 0 ? NeighbourAs(neighbour) : Values();
  row[Key()] =
      neighbour > 0 ? std::to_string(700 + neighbour) : NumberOf(has_twins_number ? twin : person, kind);
  row.insert(adopted.begin(), adopted.end());
  if (has_married_name && IsDeath()) row["family_name"] = kPersons[kHusband].family[0];
  const std::string mark = fmt::format("Desk {} {}", id, edition);
  if (kind == Kind::kMarriage) {
    Describe(kWife, edition, "party_1_", row);
    Describe(kHusband, 0, "party_2_", row);
  } else {
    Describe(person, IsDocument() || kind == Kind::kStatus ? 0 : edition + (kind == Kind::kBirth ? 0 : 1), "",
             row);
    row["personal_number"] = has_personal_number ? std::to_string(790'412'003 + 7'654'321 * person) : "";
    if (neighbour > 0) row["personal_number"] = fmt::format("0{}", 553'191'234 + 1'234'567 * neighbour);
  }
  if (IsDocument()) {
    row["issuing_authority"] = mark;
    (kind == Kind::kVisa ? AddVisa : AddDocument)(*this, row);
  } else if (kind == Kind::kStatus) {
    row.insert({{"status_kind", "refugee"},
                {"granting_country", "THA"},
                {"granted_date", "2021-05-06"},
                {"granting_authority", mark}});
  } else {
    row["registration_office"] = mark;
    AddEvent(*this, with_year, row);
  }
  return row;
}

std::vector<std::pair<std::string, std::string>> Entry::Corrections() const {
  if (kind == Kind::kMarriage) return {{"marriage_place", "Vinh"}};
  if (kind == Kind::kStatus)
    return {{"birth_date", fmt::format("195{}-01-15", int{person})}, {"family_name", "Saetang"}};
  if (Type() == "birth")
    return {{"birth_place", "Vinh"},
            {"given_name", std::array{"Lan", "Mai", "Yen", "Son", "Phuc", "Khoa"}[person]}};
  return {{"birth_place", "Vinh"}, {"birth_place", "Dalat"}};
}

std::vector<Entry> AllEntries(bool with_visas) {
  std::vector<Entry> all;
  for (int person = 0; person < kPeople; ++person) {
    for (size_t i = 0; i < std::size(kKinds); ++i) {
      const auto kind = static_cast<Kind>(i);
      if (kind == Kind::kVisa && !with_visas) continue;
      if ((kind == Kind::kMarriage && person != kWife) || (kind == Kind::kBirthAbroad && person != kChild))
        continue;
      all.push_back(
          {static_cast<int>(all.size()), static_cast<Who>(person), kind, kind >= Kind::kDeathAbroad ? 1 : 0});
    }
  }
  return all;
}

Values FilledIn(Values row) {
  std::erase_if(row, [](const auto& one) { return one.second.empty(); });
  return row;
}

Mark MarkIn(const Values& values) {
  Mark mark;
  std::string word;
  for (const char* const name : {"registration_office", "issuing_authority", "granting_authority"}) {
    if (values.contains(name)) std::istringstream(values.at(name)) >> word >> mark.entry >> mark.edition;
  }
  return mark;
}

}  // namespace symbolon::world
