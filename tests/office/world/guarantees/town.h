#pragma once
// The state of one history of the guarantees, and what its steps have in common.

#include <random>

#include "tests/office/world/guarantees/judge.h"
#include "tests/office/world/stage.h"

namespace symbolon::world::guarantees {

// A row of a table.
struct Line {
  const Entry* entry = nullptr;
  Values values;
  Status status = Status::kValid;
};

// The options of a job.
struct Flags {
  bool corrects = false, skips_bad = false, again = false, decides_valid = false;
  bool is_spoilt = false;  // Its rows may have mistakes.
};
inline constexpr Flags kNightly{.corrects = true, .skips_bad = true};

// A register or a list that sends tables.
struct Source {
  std::string title, type;
  Layout layout;
  bool is_register = false, is_southern = false;
  std::set<std::string> omitted{};                // Its table has no columns for these attributes.
  std::string ground{};                           // Its suspending and revoking tables give this.
  std::map<int, std::vector<Values>> editions{};  // Each entry's present row is the last.
  std::map<int, Status> statuses{};
  std::vector<std::vector<Line>> exports{};  // of its sound nights
  std::string unnamed_as{};  // The office knows its unnamed mapping by this name, once that has run.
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
  // These are the entries. The child's second birth may belong to the office S. The births or the passports of
  // some neighbours may follow.
  enum Id : uint8_t { kBirth, kSecondBirth, kPassport, kCard, kMothersBirth, kMothersPassport };

  Town(Stage& place, uint64_t seed, Reached& counts);

  int Below(size_t count) { return static_cast<int>(random_() % count); }
  bool OneIn(int count) { return Below(count) == 0; }
  auto OneOf(const auto& all) { return all[Below(std::size(all))]; }
  // Prefers the entries in focus. Null if none fits.
  Entry* Draw(const Filter& fits);
  Entry& DrawAny();
  // Returns an attribute that sources and clerks disagree about, and a value that nobody has used yet.
  std::pair<std::string, std::string> DrawChange(const Entry& entry);
  std::string NewName();
  void LetHoursPass(int hours);

  const Seen& SeenOf(const Entry& entry) const { return judge->view().records[entry.id]; }
  // Asks the offices and the border post about all records.
  View Look();

  Stage& stage;
  Reached& reached;
  std::vector<Entry> entries;
  std::vector<Source> sources;
  std::map<int, Event> events;                // by entry
  std::map<std::string, std::string> titles;  // of the sources, by the names of their unnamed mappings
  std::optional<Judge> judge;
  std::set<std::string>
      dismissed_numbers;    // A clerk has left out the rows that repeat these personal numbers.
  std::string north = "N";  // This office keeps all records but those of S.
  // Each history leaves some hazards out, so that the others get their turn.
  bool has_statuses = true, has_differing_lists = true, has_seals = true;
  bool has_neighbours = true;  // Registers send whole exports.
  bool has_silence = true;     // Some sources lack attributes.

 private:
  void AddSources();
  void AddNeighbours();
  // Puts a source's title in place of the name of its unnamed mapping.
  std::string TitleOf(const std::string& name) const;
  Seen LookAt(const Entry& entry);

  std::mt19937_64 random_;
  Id focus_ = kBirth;  // The entry after it is in focus too.
  int names_ = 0;
};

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
std::vector<Step> NightSteps();

bool Covers(const Source& source, const Entry& entry);
Source& RegisterOf(Town& town, const Entry& entry);
Source& DrawList(Town& town, const Entry& entry);
// Returns the rows that the source has had for this entry. It has at least one.
std::vector<Values>& EditionsOf(Source& source, const Entry& entry);
std::string CellsOf(const TableRow& row);
Line PresentLine(Source& source, const Entry& entry);
// Runs the table, and adds the source's limit and the reply to the job.
void RunTable(Town& town, Source& source, const std::string& office, const app::PublishTable& table,
              Job& job);
// The source sends these rows, of which there is at least one. Returns what the judge was told.
Job SendLines(Town& town, Source& source, const std::vector<Line>& lines, Flags flags);
// The neighbours' register sends its first export.
void ExportNeighbours(Town& town);
// The source sends its present row, with --correct and --skip-bad.
void SendNightly(Town& town, Source& source, const Entry& entry);

// In these, the entry's register exports its row. This one does so without --correct.
void ExportPlainly(Town& town, const Entry& entry);
// Repeats the row, often with --again or --decide valid.
void ExportAgain(Town& town, const Entry& entry);
void ExportChange(Town& town, const Entry& entry);
void ExportStatus(Town& town, const Entry& entry, Status status);

}  // namespace symbolon::world::guarantees
