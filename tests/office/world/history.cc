#include "tests/office/world/history.h"

#include <sodium.h>

#include <atomic>
#include <thread>

#include "app/operations/records.h"
#include "tests/office/world/auditor.h"
#include "tests/office/world/steps.h"
#include "tests/office/world/sweep/sweep.h"

namespace symbolon::world {
namespace {

constexpr int kSteps = 24;

const std::vector<Step>& AllSteps() {
  static const auto steps = [] {
    std::vector<Step> all;
    for (const auto& some : {SourceSteps(), ClerkSteps(), NoticeSteps(), VaultSteps(), RivalSteps(),
                             ServerSteps(), TheftSteps(), LateSteps()})
      all.insert(all.end(), some.begin(), some.end());
    return all;
  }();
  return steps;
}

const Step* StepFor(const std::string& operation) {
  const auto step = std::ranges::find_if(
      AllSteps(), [&](const Step& one) { return std::ranges::count(one.operations, operation) > 0; });
  return step == AllSteps().end() ? nullptr : &*step;
}

std::atomic<uint64_t> next_stream = 0;

uint32_t SeededWord() {
  thread_local std::mt19937_64 stream(next_stream++);
  return static_cast<uint32_t>(stream());
}

// Its own office finds each live record by the number on its paper. No other office sees a restricted one.
void SearchVaults(World& world) {
  for (const Entry* const entry : world.Where([&](const Entry& one) { return world.IsLive(one); })) {
    Site& site = world.sites[entry->site];
    const auto finds = [&](const std::string& office) {
      const auto found = site.Ask(
          app::FindRecords{{.words = {world.border.Newest(*entry)->number}, .type = entry->Type()}}, office);
      return found.ok() && std::ranges::any_of(found->records, [&](const auto& view) {
               return view.attestation_number == world.AttestationOf(*entry);
             });
    };
    Demand(finds(entry->office), "a record is not found by its printed number; " + entry->Title());
    if (!world.judge.Surely(*entry, &Fate::is_restricted)) continue;
    Demand(entry->kind != Kind::kVisa || AskAboutVisa(site, world.RowOf(*entry)) == Verdict::kAmber,
           "a restricted visa does not answer like none; " + entry->Title());
    for (const std::string& office : site.settings.offices)
      Demand(office == entry->office || !finds(office),
             "another office sees a restricted record; " + entry->Title());
  }
}

void Live(World& world, const Coverage::Pair& aim) {
  // Each history leaves some kinds of steps out, so that the others meet more often.
  std::vector<const Step*> urn = {StepFor("publish")};
  for (const Step& step : AllSteps()) urn.insert(urn.end(), world.OneIn(3) ? 0 : step.weight, &step);
  if (!world.database.empty() && (world.OneIn(2) || world.before_call)) StepFor("records move")->take(world);
  if (world.OneIn(3)) StepFor("clerk set-offices")->take(world);
  PublishRegisters(world, world.Where([&](const Entry& entry) {
    const bool is_common = entry.kind == Kind::kBirth || entry.kind == Kind::kPassport ||
                           entry.kind == Kind::kVisa ||
                           (entry.kind == Kind::kStatus && world.main_state == kHost);
    return is_common && world.OneIn(4) != (entry.person == world.focus);
  }));
  const int aim_at = world.Below(kSteps / 2), backup_at = world.Below(kSteps / 2);
  for (int i = 0; i < kSteps; ++i) {
    if (i == backup_at) StepFor("records backup")->take(world);
    world.keeps_focus = i == aim_at || i == aim_at + 1;
    const Step* const aimed = StepFor(i == aim_at ? aim.first : aim.second);
    (world.keeps_focus ? aimed : world.OneOf(urn))->take(world);
    world.Check();
    AuditRecords(world);
  }
  // Drawn steps seldom withdraw a notice from a vault on PostgreSQL, but a sweep must meet every operation.
  if (world.before_call) {
    for (const char* const operation : {"notices release", "notices withdraw"})
      StepFor(operation)->take(world);
    world.Check();
  }
  world.last_operation = "the end";
  DeliverAllNotices(world);
  world.CheckAll();
  for (Site& site : world.sites) AuditRequests(site);
  SearchVaults(world);
  if (world.keep_years > 1) return ExportDuplicates(world);
  OutliveRetention(world);
  SearchVaults(world);
  StepFor("notices release")->take(world);
}

}  // namespace

std::set<std::string> UndrawnOperations() {
  std::set<std::string> names = ChangingOperations();
  std::erase_if(names, StepFor);
  return names;
}

Coverage::Pair AimOf(uint64_t seed) {
  static const std::vector names(ChangingOperations().begin(), ChangingOperations().end());
  return {names[seed % names.size()], names[(seed + seed / names.size()) % names.size()]};
}

History RunHistory(uint64_t seed, const std::filesystem::path& folder, const std::string& database,
                   Coverage& coverage, Sweep* sweep) {
  History history;
  RunSeeded(seed, [&] {
    World world(seed, folder, database, coverage, history.trace);
    if (sweep != nullptr) world.before_call = std::bind_front(&Sweep::Take, sweep, std::ref(world));
    try {
      Live(world, AimOf(seed));
    } catch (const std::exception& broken) {
      history.violation = fmt::format("after `{}`: {}", world.last_operation, broken.what());
    }
  });
  std::filesystem::remove_all(folder);
  return history;
}

void RunSeeded(uint64_t seed, const std::function<void()>& work) {
  next_stream = seed << 20;
  // A new thread does not continue the random stream of an earlier history.
  std::thread(work).join();
}

void UseSeededRandomness() {
  static randombytes_implementation seeded{
      [] { return "seeded"; },
      SeededWord,
      nullptr,
      nullptr,
      [](void* bytes, size_t size) { std::generate_n(static_cast<uint8_t*>(bytes), size, SeededWord); },
      nullptr};
  randombytes_set_implementation(&seeded);
}

}  // namespace symbolon::world
