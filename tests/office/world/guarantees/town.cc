#include "tests/office/world/guarantees/town.h"

#include <fmt/ranges.h>

#include "tests/office/world/guarantees/history.h"

namespace symbolon::world::guarantees {
namespace {

constexpr int kSteps = 36;

// Leaves out what follows from other values, because no source maps it.
Values ValuesOf(const app::Attributes& attributes) {
  Values values(attributes.begin(), attributes.end());
  std::erase_if(
      values, [](const auto& one) { return one.first.ends_with("_latin") || one.first == "parents_known"; });
  if (values.contains("mrz")) std::erase(values["mrz"], '\n');
  return values;
}

Status StatusNamed(const std::string& name) {
  const auto* const found = std::ranges::find(kStatusNames, name);
  Demand(found != std::end(kStatusNames), "a record has an unknown status; " + name);
  return static_cast<Status>(found - std::begin(kStatusNames));
}

Status StatusOf(Verdict verdict) {
  if (verdict == Verdict::kAmber) return Status::kAbsent;
  if (verdict == Verdict::kGreen) return Status::kValid;
  return verdict == Verdict::kSuspended ? Status::kSuspended : Status::kRevoked;
}

OpenCase Describe(const app::ShownCase& shown) {
  OpenCase open{shown.reason, shown.evidence};
  if (shown.record) open.record = MarkIn(ValuesOf(shown.record->attributes)).entry;
  if (shown.row) {
    open.row = ValuesOf(shown.row->attributes);
    open.record = MarkIn(open.row).entry;
  }
  return open;
}

std::set<int> RecordsIn(const app::ShownCase& shown) {
  std::set<int> records;
  if (shown.row) records.insert(MarkIn(ValuesOf(shown.row->attributes)).entry);
  if (shown.record) records.insert(MarkIn(ValuesOf(shown.record->attributes)).entry);
  if (shown.against) records.insert(MarkIn(ValuesOf(shown.against->attributes)).entry);
  return records;
}

}  // namespace

std::string Summary(const Values& row) {
  std::vector<std::string> words;
  for (const char* const name : {"family_name", "birth_place", "father_family_name"})
    words.push_back(row.contains(name) ? "'" + row.at(name) + "'" : "-");
  return fmt::to_string(fmt::join(words, " "));
}

Town::Town(Stage& place, uint64_t seed, Reached& counts) : stage(place), reached(counts), random_(seed) {
  entries = {{kBirth, kChild, Kind::kBirth},       {kSecondBirth, kChild, Kind::kSecondBirth},
             {kPassport, kChild, Kind::kPassport}, {kCard, kChild, Kind::kLatePassport},
             {kMothersBirth, kWife, Kind::kBirth}, {kMothersPassport, kWife, Kind::kPassport}};
  for (Entry& entry : entries) {
    entry.office = north;
    entry.has_personal_number = true;
    if (!entry.IsDocument()) entry.adopted = {{"birth_place", "Hue"}, {"father_family_name", ""}};
  }
  entries[kCard].is_card = true;
  if (OneIn(4)) entries[kSecondBirth].office = "S";
  if (OneIn(3)) focus_ = kPassport;
  has_statuses = !OneIn(3);
  has_differing_lists = !OneIn(3);
  has_seals = OneIn(3);
  has_silence = OneIn(3);
  has_neighbours = !OneIn(3);
  AddSources();
  if (has_neighbours) AddNeighbours();
  stage.OpenOffices();
  judge.emplace(Look(), reached);
}

void Town::AddSources() {
  sources = {{"Town", "birth", {"state", "t_"}, /*is_register=*/true},
             {"South", "birth", {"standing", "s_"}, /*is_register=*/true, /*is_southern=*/true},
             {"Passports", "travel_document", {"status", "p_"}, /*is_register=*/true},
             {"Court", "birth", {"ruling", "c_"}},
             {"Police", "travel_document", {"alert", "a_"}},
             {"Tribunal", "travel_document", {"order", "o_"}}};
  for (Source& source : sources) {
    if (OneIn(2)) source.layout.name = source.title;
    source.layout.has_extra_word = OneIn(2);
    source.layout.version = source.layout.name.empty() ? OneOf(std::array{1, 3}) : OneOf(std::array{1, 4, 4});
    if (source.is_register) continue;
    source.layout.only_statuses = OneIn(4);
    if (source.layout.only_statuses && OneIn(2))
      source.omitted = {"mrz", "mrz_format", "expiry_date", "issue_date", "nationality"};
    if (!OneIn(4))
      source.ground = source.title == "Police" ? "lost" : OneOf(std::array{"court_order", "fraud"});
    if (has_silence) source.omitted.insert("personal_number");
    if (has_silence && OneIn(2)) source.omitted.insert("birth_place");
    // Unrelated status words alone keep two sources apart.
    if (OneIn(4)) source.layout.heading = source.type == "birth" ? "state" : "status";
  }
}

// A small limit needs few neighbours, which keeps most histories quick.
void Town::AddNeighbours() {
  const std::optional<int> limit = OneIn(4) ? std::nullopt : std::optional(OneOf(std::array{0, 1, 2, 2}));
  for (Source& source : sources) source.layout.change_limit = limit;
  for (int neighbour = 1; neighbour <= limit.value_or(kDefaultLimit) + 4; ++neighbour) {
    Entry entry{static_cast<int>(entries.size()), kStranger, entries[focus_].kind};
    entry.office = north;
    entry.neighbour = neighbour;
    if (!entry.IsDocument()) entry.adopted = {{"birth_place", NewName()}, {"father_family_name", NewName()}};
    entries.push_back(entry);
  }
}

void Town::LetHoursPass(int hours) {
  stage.LetHoursPass(hours);
  judge->limits().NoteHours(hours);
  if (hours < 2 * 24) return;
  reached.Note(Reached::kQuestionLasts, hours > 30 * 24 && !judge->view().questions.empty());
  judge->SeeAfterClerk(Look());
}

Entry* Town::Draw(const Filter& fits) {
  std::vector<Entry*> urn;
  for (Entry& entry : entries) {
    const int weight = entry.id == focus_ ? 16 : entry.id == focus_ + 1 ? 8 : entry.neighbour > 0 ? 3 : 1;
    if (fits(SeenOf(entry))) urn.insert(urn.end(), weight, &entry);
  }
  return urn.empty() ? nullptr : OneOf(urn);
}

Entry& Town::DrawAny() {
  return *Draw([](const Seen&) { return true; });
}

// Only DoubtSteps change the given name, because a row with two other names may be about another person.
std::pair<std::string, std::string> Town::DrawChange(const Entry& entry) {
  const char* const name = entry.IsDocument()
                               ? "birth_place"
                               : OneOf(std::array{"birth_place", "family_name", "father_family_name"});
  return {name, NewName()};
}

std::string Town::NewName() {
  constexpr const char* kSyllables[] = {"ban", "cao",  "dinh", "gia", "hoa", "khe",
                                        "lam", "minh", "phu",  "son", "tra", "vu"};
  constexpr int kCount = std::size(kSyllables);
  ++names_;
  return fmt::format("V{}{}", kSyllables[names_ % kCount], kSyllables[names_ / kCount % kCount]);
}

std::string Town::TitleOf(const std::string& name) const {
  const std::string source = name.substr(0, name.find(" ("));
  return titles.contains(source) ? titles.at(source) + name.substr(source.size()) : name;
}

Seen Town::LookAt(const Entry& entry) {
  Seen seen{entry.Title(), entry.office, !entry.IsDocument(), entry.neighbour > 0};
  const auto shown = stage.Show(entry);
  if (!shown) return seen;
  seen.status = StatusNamed(shown->status.value());
  seen.values = ValuesOf(shown->attributes);
  seen.is_restricted = shown->restricted;
  const app::AttestationNumber attestation = shown->attestation_number.value();
  seen.attestation = attestation.value();
  for (const app::CauseSource& one : shown->sources.value_or(std::vector<app::CauseSource>())) {
    if (!one.reference.empty()) seen.causes.insert(one.cause + " " + TitleOf(one.reference));
  }
  const bool is_new =
      SeenOf(entry).status == Status::kAbsent || seen.attestation != SeenOf(entry).attestation;
  // The border is asked only after a change, because that takes most of the time.
  if (!is_new && seen.status == SeenOf(entry).status) {
    seen.paper = SeenOf(entry).paper;
    seen.is_found = SeenOf(entry).is_found;
    seen.is_found_green = SeenOf(entry).is_found_green;
    return seen;
  }
  if (is_new) stage.border.Collect(stage.home, attestation.value(), entries);
  const Paper* const paper = stage.border.Newest(entry);
  if (paper == nullptr) throw std::runtime_error("a published record has no paper; " + entry.Title());
  seen.paper = StatusOf(stage.border.Verify(paper->code));
  const Verdict lookup = stage.border.LookUp(entry, kHome, paper->values);
  seen.is_found = lookup != Verdict::kAmber;
  seen.is_found_green = lookup == Verdict::kGreen;
  stage.Trace(fmt::format("    {} is {}, as attestation {} {}", seen.title, NameOf(seen.status),
                          attestation.value(), seen.causes));
  return seen;
}

View Town::Look() {
  View view;
  for (const Entry& entry : entries) view.records.push_back(LookAt(entry));
  for (const std::string& office : std::set{north, entries[kSecondBirth].office}) {
    for (const app::ShownCase& shown : stage.Cases(office)) {
      if (shown.reason == "past_limit") {
        view.questions.emplace(shown.id, TitleOf(shown.changes.value().source));
      } else {
        view.cases.emplace(shown.id, Describe(shown));
      }
      view.scopes.emplace(shown.id, CaseScope{office, RecordsIn(shown)});
      if (!judge->view().scopes.contains(shown.id))
        stage.Trace(fmt::format("    case {} at {}: {}, {}", shown.id, office, shown.reason, shown.evidence));
    }
  }
  return view;
}

void Live(Stage& stage, uint64_t seed, Reached& reached) {
  Town town(stage, seed, reached);
  // Each history leaves some kinds of steps out, so that the others meet more often. The first kind is always there.
  std::vector<Step> urn;
  for (const auto& steps : {TableSteps(), SingleSteps(), DeskSteps(), DoubtSteps()}) {
    for (const Step& step : steps)
      urn.insert(urn.end(), !urn.empty() && town.OneIn(3) ? 0 : step.weight, step);
  }
  for (const Entry& entry : town.entries) {
    if (entry.neighbour == 0 && town.OneIn(entry.id == Town::kSecondBirth ? 3 : 2))
      ExportPlainly(town, entry);
  }
  if (town.has_neighbours) {
    ExportNeighbours(town);
    for (const Step& step : NightSteps()) urn.insert(urn.end(), step.weight, step);
  }
  for (int i = 0; i < kSteps; ++i) town.OneOf(urn).take(town);
}

}  // namespace symbolon::world::guarantees
