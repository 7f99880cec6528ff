#pragma once
// The state of one history of the guarantees, and what its steps have in common.

#include <random>

#include "tests/office/world/guarantees/judge.h"
#include "tests/office/world/stage.h"

namespace symbolon::world::guarantees {

// A register or a list that sends tables.
struct Source {
  std::string title, type;
  Layout layout;
  bool is_register = false, is_southern = false;
  std::set<std::string> omitted{};                // Its table has no columns for these attributes.
  std::string ground{};                           // Its suspending and revoking tables give this.
  std::map<int, std::vector<Values>> editions{};  // Each entry's present row is the last.
  std::map<int, Status> statuses{};
  bool was_renamed = false;
};

// A birth in OpenCRVS.
struct Event {
  std::vector<Values> editions{};
  bool is_revoked = false;
  std::string sealing_action{};  // empty: it is not sealed
};

class Town {
 public:
  using Filter = std::function<bool(const Seen&)>;
  // These are the entries. The child's second birth may belong to the office S.
  enum Id : uint8_t { kBirth, kSecondBirth, kPassport, kCard, kMothersBirth, kMothersPassport };

  Town(Stage& place, uint64_t seed);

  int Below(size_t count) { return static_cast<int>(random_() % count); }
  bool OneIn(int count) { return Below(count) == 0; }
  auto OneOf(const auto& all) { return all[Below(std::size(all))]; }
  // Prefers the entries in focus. Null if none fits.
  Entry* Draw(const Filter& fits);
  Entry& DrawAny();
  // Returns an attribute that sources and clerks disagree about, and a value that nobody has used yet.
  std::pair<std::string, std::string> DrawChange(const Entry& entry);
  std::string NewName();

  const Seen& SeenOf(const Entry& entry) const { return judge->view().records[entry.id]; }
  // Asks the offices and the border post about all records.
  View Look();

  Stage& stage;
  std::vector<Entry> entries;
  std::vector<Source> sources;
  std::map<int, Event> events;  // by entry
  std::optional<Judge> judge;
  std::string north = "N";  // This office keeps all records but those of S.
  // Each history leaves some hazards out, so that the others get their turn.
  bool has_statuses = true, has_differing_lists = true, has_seals = true;
  bool has_silence = true;  // Some sources lack attributes.

 private:
  void AddSources();
  Seen LookAt(const Entry& entry);

  std::mt19937_64 random_;
  Id focus_ = kBirth;  // The entry after it is in focus too.
  int names_ = 0;
  std::map<int, app::AttestationNumber> collected_;  // by entry
};

Values InLowerCase(Values values);
// Returns the values that people change, for the trace.
std::string Summary(const Values& row);

struct Step {
  int weight;
  void (*take)(Town&);
};
std::vector<Step> TableSteps();
std::vector<Step> SingleSteps();
std::vector<Step> DeskSteps();
std::vector<Step> DoubtSteps();

Source& RegisterOf(Town& town, const Entry& entry);
Source& DrawList(Town& town, const Entry& entry);
// Returns the rows that the source has had for this entry. It has at least one.
std::vector<Values>& EditionsOf(Source& source, const Entry& entry);
std::string EditionOfMapping(const Source& source);
std::string CellsOf(const TableRow& row);
// The source sends its present row, with --correct and --skip-bad.
void SendNightly(Town& town, Source& source, const Entry& entry);

// In these, the entry's register exports its row. This one does so without --correct.
void ExportPlainly(Town& town, const Entry& entry);
// Repeats the row, often with --again or --decide valid.
void ExportAgain(Town& town, const Entry& entry);
void ExportChange(Town& town, const Entry& entry);
void ExportStatus(Town& town, const Entry& entry, Status status);

}  // namespace symbolon::world::guarantees
