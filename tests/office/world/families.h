#pragma once
// The people of the world, and the entries that the registers of two states have about them.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace symbolon::world {

using Values = std::map<std::string, std::string>;

enum Who : uint8_t { kWife, kTwin, kNamesake, kHusband, kChild, kStranger, kPeople };

enum class Kind : uint8_t {
  kBirth,
  kSecondBirth,  // the same birth under another number, and in another spelling
  kPassport,
  kLatePassport,  // issued after the day of its holder's death
  kMarriage,
  kDeath,
  // The host state keeps the following ones.
  kDeathAbroad,
  kBirthAbroad,
  kStatus,
  kRefugeeDocument,
  kVisa,  // an eVisa for the person's first passport
};

struct Entry {
  int id = 0;
  Who person = kWife;
  Kind kind = Kind::kBirth;
  int site = 0;               // whose vault it belongs in
  std::string office{};       // that keeps it there; empty: the agency
  int edition = 0;            // counts the register's own corrections, some of which respell the name
  int times_given = 0;        // to its vault
  std::string last_row{};     // A table or a watched folder has last sent this row.
  bool is_overruled = false;  // A clerk may have lifted the suspension of that row.
  bool has_personal_number = false;
  bool is_in_opencrvs = false;
  bool was_corrected_in_opencrvs = false, was_corrected_in_table = false;
  bool is_merged = false;  // It has come with another office's vault.

  bool has_married_name = false;  // It names the wife, or the mother, by her husband's family name.
  Values adopted{};               // The register has taken these values over from a clerk or a court.
  bool has_twins_number = false;  // by mistake
  bool is_card = false;           // The document is an identity card.
  int neighbour =
      0;  // From 1 to 12, it is about that neighbour, who is like nobody else, and not about `person`.

  std::string Type() const;
  std::string Title() const;
  // The name of the attribute that has its number.
  std::string Key() const;
  bool IsDeath() const { return Type() == "death"; }
  bool IsDocument() const { return Type() == "travel_document" || kind == Kind::kVisa; }
  std::string TypeOnLedger() const { return IsDocument() ? "travel_document" : Type(); }
  bool SuggestsRefugee() const { return kind == Kind::kStatus || kind == Kind::kRefugeeDocument; }
  // Everybody whom it names.
  std::vector<Who> Named() const;
  // All rows of a type have the same columns. `with_year`: the numbers of births begin with their year.
  Values Row(bool with_year) const;
  // What a clerk may correct by hand.
  std::vector<std::pair<std::string, std::string>> Corrections() const;
};

std::vector<Entry> AllEntries(bool with_visas);
// Returns the row without its empty cells.
Values FilledIn(Values row);
// Returns the machine-readable zone of a travel document's row.
std::string ZoneOf(const Values& row);

// Each row names its entry and edition in an attribute that no rule looks at.
struct Mark {
  int entry = 0, edition = 0;
};
Mark MarkIn(const Values& values);

}  // namespace symbolon::world
