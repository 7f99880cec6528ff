#pragma once
// The state of one history, and what its steps have in common: drawing, calling operations, and judging.

#include <deque>
#include <random>

#include "app/core/record_view.h"
#include "tests/office/world/border.h"
#include "tests/office/world/coverage.h"
#include "tests/office/world/violation.h"

namespace symbolon::world {

using Entries = std::vector<Entry*>;

// The sites are those of kHome and kHost, and on PostgreSQL an office with its own vault until that is merged.
inline constexpr int kOutpost = 2;

// Where an operation is called, and what it is about.
struct Scene {
  int site = 0;
  std::string office{};
  Entries entries{};
  std::string detail{};  // for the trace
  std::string ground{};
  bool must_finish =
      false;  // It is called again after a power cut, and must succeed unless it may be refused.
  bool may_be_refused = false;
  bool by_connector = false, by_approver = false;
};

inline Scene About(Entry& entry, std::string detail = "") {
  return {entry.site, entry.office, {&entry}, std::move(detail)};
}

struct Outcome {
  Effect effect = Effect::kNo;
  absl::Status status{};
  bool was_approved = false;
};

template <typename Reply>
struct Result : Outcome {
  std::optional<Reply> reply{};  // none after an error, or if an approver has carried the change out
};

class World {
 public:
  using Filter = std::function<bool(const Entry&)>;
  using Call = std::function<absl::Status(const app::Principal&, const app::CallOptions&)>;
  struct Backup {
    Judge judge;
    Site::Settings settings;
    std::vector<Entry> entries;
    std::set<int> stored;
  };

  struct Publication {
    int site;
    uint64_t number;
    std::vector<Entry> rows;
    Judge before, after;
    bool is_backed_up = false;
  };

  World(uint64_t seed, const std::filesystem::path& place, std::string database_url, Coverage& coverage,
        std::string& trace);

  int Below(size_t count) { return static_cast<int>(random_() % count); }
  bool OneIn(int count) { return Below(count) == 0; }
  auto OneOf(const auto& all) { return all[Below(std::size(all))]; }
  Entries Where(const Filter& fits);
  // Prefers the entries of the person in focus. Null if none fits.
  Entry* Draw(const Filter& fits);
  // All entries of which this vault has heard.
  Scene WholeVault(int site, bool must_finish = false);
  Values RowOf(const Entry& entry) { return entry.Row(sites[entry.site].settings.numbers_have_year); }
  app::AttestationNumber AttestationOf(const Entry& entry) {
    return app::AttestationNumber(border.Newest(entry)->attestation);
  }
  // Whether it is certain that the vault has the entry, and that it has not ended.
  bool IsLive(const Entry& entry) const;
  // Tells whether the office of `entry` can know that another entry of its person in that vault is that person's.
  bool AreLinked(const Entry& entry, const Entry& other);
  void Trace(const std::string& line) { trace_ += line + "\n"; }
  void Meet(Hazard hazard) { ++coverage_.hazards[static_cast<size_t>(hazard)]; }

  // Calls an operation, during which the power may fail. If it needs an approval, a second clerk gives it.
  template <typename Operation>
  Result<typename Operation::Reply> Do(const Scene& scene, const Operation& request) {
    Result<typename Operation::Reply> result;
    const auto call = [&](const app::Principal& caller, const app::CallOptions& options) {
      auto reply = sites[scene.site].application().Call(caller, request, options);
      if (!reply.ok()) return reply.status();
      result.reply.emplace(*std::move(reply));
      if constexpr (requires { reply->stopped; }) return result.reply->stopped;
      return absl::OkStatus();
    };
    static_cast<Outcome&>(result) = Perform(scene, Operation::kPolicy, call);
    if (result.effect != Effect::kYes) result.reply.reset();
    return result;
  }
  // Does the same with any work at the scene's site.
  Outcome Perform(const Scene& scene, const app::Policy& policy, const Call& call);

  // Collects new papers, and judges each entry that a call was about or that has changed on the ledger.
  void Check();
  void CheckAll();
  // Says that the entry's paper is red, although no check will see that.
  void NoteRed(const Entry& entry) { was_red_[entry.id] = Effect::kYes; }
  // Moves all sites to a new network.
  void Succeed(const std::string& agreement);

  const std::filesystem::path folder;
  const std::string database;  // empty: there is no PostgreSQL
  std::optional<Federation> federation;
  std::deque<Site> sites;
  Border border;
  std::vector<Entry> entries;
  Judge judge{entries.size()};
  Who focus = kWife;
  State main_state = kHome;  // Most steps happen there, and its vault may move to PostgreSQL.
  bool keeps_focus = false, is_renumbering = false;
  uint64_t keep_years = 80;
  std::vector<Publication> publications;
  std::map<int, Backup> backups;      // by site
  std::set<int> given;                // the entries that a vault was given
  std::set<int> stored;               // the entries whose records the auditor has last seen in a vault
  std::set<int> erased;               // the entries that a clerk has ever tried to erase
  std::multiset<std::string> tables;  // the texts of all that were written
  std::set<int> listed_by_police;     // the entries that the police have last called suspended
  std::set<int> may_be_replaced;      // the entries whose good papers may be replaced until the next check
  // A clerk has decided about these pairs: a death and an entry, or a duplicate and its survivor.
  std::set<std::pair<int, int>> compared;
  // Each pair is a duplicate and the entry that a clerk has kept instead.
  std::set<std::pair<int, int>> survivors;
  std::set<int>
      sure_duplicates;  // These have not come back since, and no erasure or restore has touched the pair.
  std::map<int, uint64_t>
      restricted_forms;               // These cases were opened for entries that came as restricted forms.
  std::set<int> dismissed_survivors;  // A clerk has dismissed a case about these entries' duplicates.
  std::set<int> kept_in_conflict;     // A clerk has chosen these entries' values over those of a source.
  std::set<int> disowned;             // A clerk may have said that these entries are not the deceased's.
  // Each pair is a death, and a document that a clerk has accepted in spite of it.
  std::set<std::pair<int, int>> deaths_of_others;
  std::set<int> released;               // the entries of which the home state may be told
  std::map<int, uint64_t> due_notices;  // These entries' notices must arrive, with these attestations.
  std::set<int> erased_notices;  // The home state has erased these entries' notices, so none need return.
  std::vector<std::string> envelopes;  // all that have left the host state
  std::string last_operation;
  // If set, it gets each call first, and must leave the world as it has found it.
  std::function<void(const Scene&, const app::Policy&, const Call&)> before_call;

 private:
  struct Attestation {
    std::optional<int> entry{};
    std::optional<ledger::Status> status{};
  };

  Outcome AttemptOnce(const Scene& scene, std::string_view name, const std::function<absl::Status()>& work,
                      bool may_fail);
  Outcome Attempt(const Scene& scene, std::string_view name, const std::function<absl::Status()>& work,
                  bool may_fail);
  Outcome WithApproval(const Scene& scene, std::string_view name, const std::function<absl::Status()>& work);
  void Count(const Scene& scene, const std::string& name, Effect effect);
  void PassOnDeaths(const Entry& entry);
  void Collect(uint64_t number, Attestation& attestation);

  std::mt19937_64 random_;
  Coverage& coverage_;
  std::string& trace_;
  bool has_power_cuts_ = false;
  int generation_ = 0;
  std::vector<Attestation> attestations_;
  std::set<int> to_judge_;
  std::map<int, Effect> was_red_;  // by entry, at the last check
  std::array<std::map<std::string, bool>, kPeople>
      tried_;  // operations, and whether they have ever succeeded
};

}  // namespace symbolon::world
