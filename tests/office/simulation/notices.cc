// Deaths at home and abroad. Notices travel as they are after the courier has opened them, and may be lost, late or repeated.

#include <fmt/format.h>

#include <array>
#include <fstream>
#include <random>

#include "base/error_reason.h"
#include "client/files.h"
#include "client/verify/online.h"
#include "files/key_file.h"
#include "office/notices/decisions.h"
#include "office/notices/outbox.h"
#include "office/publish/change_records.h"
#include "office/registering/given_records.h"
#include "tests/office/simulation/history.h"
#include "tests/office/simulation/model.h"
#include "tests/office/simulation/node.h"
#include "tests/office/simulation/people.h"

namespace symbolon::office::simulation {
namespace {

// A woman, her twin, her namesake, and somebody else. The host may spell a name in the second way.
constexpr struct {
  const char *family, *given[2], *born;
} kCitizens[] = {{"Tran", {"Minh Anh", "Minhanh"}, "1990-03-14"},
                 {"Tran", {"Minh Chau", "Minh-Chau"}, "1990-03-14"},
                 {"Tran", {"Minh Anh", "MINH ANH"}, "1975-01-02"},
                 {"Pham", {"Thuy", "Thúy"}, "1990-03-14"}};

class NoticeHistory {
 public:
  NoticeHistory(uint64_t seed, const std::filesystem::path& folder, Seen& seen)
      : random_(seed), folder_(folder), seen_(seen) {}

  const std::string& trace() const { return trace_; }

  void Run() {
    Found();
    for (int i = 0; i < 30; ++i) TakeStep();
    has_power_cuts_ = false;
    Must(Step(kHost, "finish", [&] { return Executor(*registrar_).FinishPending().status(); }));
    Must(Step(kHome, "finish", [&] { return Executor(*registrar_).FinishPending().status(); }));
    Must(Step(kHome, "carry", [&] { return Carry(/*is_reliable=*/true); }));
    JudgeDelivery();
    JudgeFollowing();
  }

 private:
  enum Side : uint8_t { kHome, kHost };
  struct Site {
    ClientProfile profile;
    std::unique_ptr<Vault> vault;
    Partner partner;  // the other one
  };

  int Below(size_t count) { return static_cast<int>(random_() % count); }
  bool OneIn(int count) { return Below(count) == 0; }
  Vault& vault(Side side) { return *sites_[side].vault; }
  ledger::Status StatusOf(uint64_t attestation) {
    return network_.ledger.state().StatusOf(attestation).value();
  }

  void Open(Side side) {
    sites_[side].vault.reset();
    const std::string file = folder_ / fmt::format("vault-{}", int{side});
    sites_[side].vault = Must(Vault::Open(file, {file + ".key", {}}, /*create=*/true, SystemUser()));
  }

  void Found() {
    TheMachine() = {network_.ledger.now_ms()};
    network_.ledger.AppendNoOp();
    network_.on_entry = [this](const ledger::EntryHeader& entry) { Observe(entry); };
    std::ofstream(folder_ / "genesis") << network_.ledger.network().genesis_bytes();
    for (const Side side : {kHome, kHost}) {
      ClientProfile& profile = sites_[side].profile;
      profile.agency = ledger::fixtures::TestNetwork::AgencyId(side);
      profile.members_file = folder_ / "no members";
      profile.genesis_file = folder_ / "genesis";
      profile.batch_key_id = 1;
      profile.batch_key_file = folder_ / fmt::format("batch-{}.key", int{side});
      Must(files::WriteKeyFile(profile.batch_key_file, ledger::fixtures::TestNetwork::BatchKeyOf(side)));
      Open(side);
      sites_[side].partner = {{"a treaty", {"death"}, {"death"}, {side == kHost ? "VNM" : "THA"}},
                              {ledger::fixtures::TestNetwork::AgencyId(1 - side)}};
      Must(SetPartner(vault(side), sites_[side].partner));
    }
    for (int person = 0; person < std::ssize(kCitizens); ++person)
      Must(Step(kHome, "birth", [&] { return Register(kHome, "birth", person); }));
    has_power_cuts_ = !OneIn(4);
  }

  void TakeStep() {
    const int person = OneIn(2) ? 0 : Below(std::size(kCitizens));
    const Side side = OneIn(4) ? kHome : kHost;
    const int kind = Below(24);
    const auto step = [&](Side at, std::string_view name, const std::function<absl::Status()>& work) {
      trace_ += fmt::format("\nperson {}:", person);
      Step(at, name, work).IgnoreError();
    };
    const auto act = static_cast<Act>(static_cast<int>(Act::kCorrect) + Below(6));
    if (kind < 4) return step(side, "death", [&] { return Register(side, "death", person); });
    if (kind < 6) return step(side, "change a death", [&] { return Change(side, "death", person, act); });
    if (kind < 8)
      return step(kHome, "change a birth",
                  [&] { return Change(kHome, "birth", person, std::min(act, Act::kReinstate)); });
    if (kind < 12) return step(kHost, "release", [&] { return ReleaseDeath(person); });
    if (kind < 13) return step(kHost, "hold back", [&] { return HoldBack(person); });
    if (kind < 14 && OneIn(2))
      return step(kHost, "protect", [&] { return Register(kHost, "protection_status", person); });
    if (kind < 18) return step(kHome, "carry", [&] { return Carry(/*is_reliable=*/false); });
    if (kind < 22) return step(kHome, "confirm", [&] { return Confirm(); });
    step(kHome, "undo", [&] { return Undo(); });
  }

  absl::Status Step(Side side, std::string_view name, const std::function<absl::Status()>& work) {
    network_.ledger.Wait(1000);
    Machine& machine = TheMachine();
    machine.true_ms = network_.ledger.now_ms();
    at_ = side;
    registrar_ = Must(Registrar::Open(sites_[side].profile, vault(side),
                                      std::make_unique<Node>(network_, side), {.retry_for_ms = 0}));
    if (has_power_cuts_ && OneIn(4)) machine.steps_left = 1 + Below(6);
    const absl::Status done = work();
    const bool was_cut = std::exchange(machine.steps_left, -1) == 0;
    const std::string outcome = was_cut ? "power cut" : done.ok() ? "done" : "refused " + ReasonOf(done);
    ++seen_[fmt::format("{}: {}", name, outcome)];
    trace_ += fmt::format(" {} at {} -> {} {:.70}", name, int{side}, outcome, std::string(done.message()));
    Demand(was_cut || !(absl::IsInternal(done) || absl::IsDataLoss(done)), done.ToString());
    registrar_.reset();
    if (was_cut) Open(kHome), Open(kHost);
    return was_cut ? absl::CancelledError("no power") : done;
  }

  absl::Status Register(Side side, const std::string& type, int person) {
    const auto& who = kCitizens[person];
    GivenAttributes row = {{"family_name", who.family},
                           {"given_name", who.given[type == "birth" ? 0 : Below(2)]},
                           {"birth_date", who.born},
                           {"sex", "F"},
                           {"birth_place", PlaceOf(person, false)},
                           {"nationality", "VNM"}};
    const std::string number = fmt::format("N{}", person + 1);
    if (type == "protection_status")
      row.insert({{"individual_number", number},
                  {"status_kind", "refugee"},
                  {"granting_country", "THA"},
                  {"granted_date", "2020-01-01"}});
    if (type != "protection_status")
      row.insert({{"registration_number", number}, {"registration_date", "2024-03-20"}});
    if (type == "death") row["death_date"] = "2024-03-19";
    const std::vector<GivenRecord> records = {{type, row}};
    PublishMutation mutation(records, 100);
    return ApplyAlone(*registrar_, vault(side), mutation);
  }

  // The newest version that the vault has.
  absl::StatusOr<Version> Find(Side side, std::string_view type, int person) {
    for (RecordId id = Must(vault(side).records().NextId()) - 1; id > kNoRecord; id = id - 1) {
      if (const auto held = vault(side).records().Record(id);
          held.ok() && held->record.type->name == type && PersonOf(held->record) == person)
        return vault(side).records().Get(id);
    }
    return WithReason(absl::NotFoundError(""), "no_record");
  }

  absl::Status Change(Side side, std::string_view type, int person, Act act) {
    RETURN_IF_ERROR(BeginChange(*registrar_, vault(side), act));
    ASSIGN_OR_RETURN(const Version version, Find(side, type, person));
    trace_ += fmt::format(" {}", ActName(act));
    const bool suspends_birth = type == "birth" && act == Act::kSuspend,
               reinstates_birth = type == "birth" && act == Act::kReinstate;
    if (suspends_birth) may_be_suspended_.insert(person), may_have_other_cause_.insert(person);
    if (reinstates_birth) has_other_cause_.erase(person);
    RecordChange change{act, {version.id}};
    if (act == Act::kCorrect) change.settings = {"birth_place=" + PlaceOf(person, OneIn(2))};
    RETURN_IF_ERROR(ChangeRecords(*registrar_, vault(side), change).status());
    if (suspends_birth) has_other_cause_.insert(person);
    if (reinstates_birth) may_have_other_cause_.erase(person);
    return absl::OkStatus();
  }

  absl::Status ReleaseDeath(int person) {
    Outbox outbox(vault(kHost), NowMs());
    RETURN_IF_ERROR(Executor(*registrar_).FinishPending().status());
    RETURN_IF_ERROR(outbox.Collect().status());
    ASSIGN_OR_RETURN(const Version death, Find(kHost, "death", person));
    const bool states = !OneIn(6);
    if (states && death.attestation) may_leave_.insert(death.attestation->value());
    RETURN_IF_ERROR(outbox.ReleaseTo(*registrar_, sites_[kHost].partner, death.id, {states}));
    Demand(!Find(kHost, "protection_status", person).ok(), "the death of a protected person was released");
    must_arrive_[person] = death.attestation.value().value();
    return absl::OkStatus();
  }

  absl::Status HoldBack(int person) {
    ASSIGN_OR_RETURN(const Version death, Find(kHost, "death", person));
    Outbox outbox(vault(kHost), NowMs());
    must_arrive_.erase(person);
    RETURN_IF_ERROR(OneIn(2) ? outbox.Withhold(sites_[kHost].partner, death.id)
                             : outbox.Withdraw(sites_[kHost].partner, death.id).status());
    if (death.attestation) may_leave_.erase(death.attestation->value());
    return absl::OkStatus();
  }

  static uint64_t AttestationIn(const NoticeMessage& message) {
    return AttestationOf(Must(identity::DecodePresentationText(message.presentation)));
  }

  absl::Status Carry(bool is_reliable) {
    Outbox outbox(vault(kHost), NowMs());
    ASSIGN_OR_RETURN(const std::vector<Dispatch> leaving, outbox.OnTheirWay());
    std::vector<NoticeMessage> arriving;
    for (const Dispatch& dispatch : leaving) {
      if (dispatch.kind != kNoticeWithdrawn) may_have_left_.insert(dispatch.thread);
      ASSIGN_OR_RETURN(const std::optional<NoticeMessage> left, outbox.BeginSending(dispatch));
      if (!left) continue;
      const NoticeMessage& message = *left;
      Demand(message.kind != kNoticeWithdrawn || may_have_left_.contains(message.thread),
             "a notice that never left is withdrawn");
      if (!message.presentation.empty()) {
        Demand(may_leave_.contains(AttestationIn(message)), "a notice has left without a release");
        Demand(!Find(kHost, "protection_status", person_of_.at(AttestationIn(message))).ok(),
               "a notice about a protected person has left");
      }
      sent_.push_back(message);
      if (is_reliable || !OneIn(4)) arriving.push_back(message);
    }
    if (!sent_.empty() && OneIn(2)) arriving.push_back(sent_[Below(sent_.size())]);
    for (const NoticeMessage& message : arriving) {
      Inbox inbox(vault(kHome), NowMs());
      const bool withdraws = message.kind == kNoticeWithdrawn;
      ASSIGN_OR_RETURN(const bool is_repeated, inbox.Has(sites_[kHome].partner, message));
      const bool is_taken =
          is_repeated || withdraws || StatusOf(AttestationIn(message)) == ledger::Status::kValid;
      if (is_taken)
        RETURN_IF_ERROR(inbox.Take(
            sites_[kHome].partner, message, withdraws ? nullptr : identity::FindRecordType("death"),
            network_.ledger.network().id(), AttestationNumber(withdraws ? 0 : AttestationIn(message))));
      if (!is_taken)
        std::erase_if(must_arrive_, [&](const auto& one) {
          return one.second == AttestationIn(message);
        });  // a clerk is told
      if (is_reliable || !OneIn(4))
        RETURN_IF_ERROR(
            outbox
                .TakeAnswer(sites_[kHost].partner, {kNoticeAnswer, message.thread, message.sequence, "", "",
                                                    is_taken ? kNoticeReceived : "not_valid"})
                .status());
    }
    return absl::OkStatus();
  }

  absl::StatusOr<std::vector<ShownNotice>> Review() {
    Inbox inbox(vault(kHome), NowMs());
    RETURN_IF_ERROR(inbox.Compare().status());
    if (!has_power_cuts_ || OneIn(2))
      RETURN_IF_ERROR(inbox.Follow(registrar_->client(), registrar_->trust(), /*all=*/true));
    ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, NoticeStore(vault(kHome)).Newest(100));
    std::vector<ShownNotice> all;
    for (const uint64_t id : ids) {
      ASSIGN_OR_RETURN(all.emplace_back(), NoticeDecisions(vault(kHome), NowMs()).Show(id));
    }
    return all;
  }

  uint64_t AttestationOfDeath(const StoredNotice& notice) {
    return notice.record ? Must(vault(kHome).records().Get(
                                    Must(vault(kHome).records().NewestVersionOf(*notice.record))))
                               .attestation.value()
                               .value()
                         : notice.attestation.value();
  }

  // The clerk ticks whatever is offered.
  absl::Status Confirm() {
    RETURN_IF_ERROR(Executor(*registrar_).FinishPending().status());
    ASSIGN_OR_RETURN(std::vector<ShownNotice> all, Review());
    std::erase_if(all, [](const ShownNotice& one) { return !one.event; });
    if (all.empty()) return WithReason(absl::NotFoundError(""), "no_notice");
    const ShownNotice& shown = all[Below(all.size())];
    const int person = PersonOf(*shown.event);
    trace_ += fmt::format(" notice {} of {}", shown.notice.id, person);
    Demand(shown.records.size() == 1 && PersonOf(shown.records[0].stored.held->record) == person,
           "a twin or a namesake is offered, or the deceased is not");
    const Version& birth = shown.records[0].stored.version;
    if (StatusOf(AttestationOfDeath(shown.notice)) == ledger::Status::kValid)
      may_be_suspended_.insert(person);
    RETURN_IF_ERROR(NoticeDecisions(vault(kHome), NowMs())
                        .Confirm(*registrar_, shown.notice.id, {birth.id}, /*by_hand=*/false));
    Demand(StatusOf(AttestationOfDeath(shown.notice)) == ledger::Status::kValid,
           "a death that is not valid was confirmed");
    Demand(StatusOf(birth.attestation.value().value()) == ledger::Status::kSuspended &&
               Must(IsDeceased(vault(kHome), birth.id)),
           "confirmed, but not suspended for death");
    return absl::OkStatus();
  }

  static bool HasSuspended(const ShownNotice& shown) {
    return std::ranges::any_of(shown.records, &ComparedRecord::is_marked);
  }

  absl::Status Undo() {
    RETURN_IF_ERROR(Executor(*registrar_).FinishPending().status());
    ASSIGN_OR_RETURN(std::vector<ShownNotice> all, Review());
    std::erase_if(all, std::not_fn(HasSuspended));
    if (all.empty()) return WithReason(absl::NotFoundError(""), "no_notice");
    const ShownNotice& shown = all[Below(all.size())];
    const StoredVersion& birth = shown.records[0].stored;
    trace_ += fmt::format(" notice {}", shown.notice.id);
    RETURN_IF_ERROR(NoticeDecisions(vault(kHome), NowMs()).Undo(*registrar_, shown.notice.id, {}).status());
    const bool has_other_death = std::ranges::count_if(all, [&](const ShownNotice& one) {
                                   return one.records[0].stored.version.id == birth.version.id;
                                 }) > 1;
    const bool is_valid = StatusOf(birth.version.attestation.value().value()) == ledger::Status::kValid;
    Demand(!is_valid || !has_other_death, "valid again while another death stands");
    Demand(is_valid || has_other_death || may_have_other_cause_.contains(PersonOf(birth.held->record)),
           "a mistake was not undone");
    return absl::OkStatus();
  }

  void Observe(const ledger::EntryHeader& entry) {
    if (entry.kind == ledger::Kind::kBatch) {
      const VaultBatch batch =
          Must(vault(at_).outbox().PendingBatch(Must(vault(at_).outbox().Pending()).at(0)));
      person_of_[entry.first_attestation_number] = PersonOf(batch.records[0].record);
      if (batch.records[0].record.type->name == "birth") births_.insert(entry.first_attestation_number);
      return;
    }
    const auto sent = Must(ledger::DecodeSignedStatusTransaction(entry.payload));
    for (const auto& [number, status, successor] : sent.transaction.changes) {
      if (!births_.contains(number) || successor) continue;
      const int person = person_of_.at(number);
      Demand(status == ledger::Status::kValid || may_be_suspended_.contains(person),
             "a birth was suspended without a clerk");
      Demand(status != ledger::Status::kValid || !has_other_cause_.contains(person),
             "a suspension with another cause was lifted");
    }
  }

  // A family name and a birthday are enough to be taken for a protected person. The clerk must be told.
  bool WaitsForTwinsSake(int person) {
    if (person > 1 || !Find(kHost, "protection_status", 1 - person).ok()) return false;
    const auto waiting = Must(Outbox(vault(kHost), NowMs()).List(Dispatch::kWaits, 100)).items;
    return std::ranges::any_of(waiting, [&](const ShownDispatch& one) {
      const absl::StatusOr<HeldRecord> held = vault(kHost).records().Record(one.dispatch.record);
      return held.ok() && PersonOf(held->record) == person && one.dispatch.answer == kProtectedPerson;
    });
  }

  void JudgeDelivery() {
    std::vector<ShownNotice> all;
    Must(Step(kHome, "review", [&] { return all = Must(Review()), absl::OkStatus(); }));
    for (const auto& [person, attestation] : must_arrive_) {
      if (StatusOf(attestation) != ledger::Status::kValid || Find(kHost, "protection_status", person).ok())
        continue;
      const auto is_it = [&, attestation = attestation](const ShownNotice& one) {
        return !one.notice.record && one.notice.attestation.value() == attestation &&
               one.notice.status == "valid";
      };
      const auto arrived = std::ranges::count_if(all, is_it);
      Demand(arrived == 1 || (arrived == 0 && WaitsForTwinsSake(person)),
             fmt::format("the notice about person {} was lost, or came twice", person));
    }
    for (int person = 0; person < std::ssize(kCitizens); ++person) {
      const absl::StatusOr<Version> death = Find(kHome, "death", person);
      Demand(!death.ok() || death->standing != Standing::kValid ||
                 std::ranges::any_of(all,
                                     [&](const ShownNotice& one) { return one.notice.record == death->id; }),
             "a death at home has reached no clerk");
    }
  }

  // A confirmed death is revoked. It comes before a clerk again, and nothing else happens.
  void JudgeFollowing() {
    std::vector<ShownNotice> before, after;
    Must(Step(kHome, "review", [&] { return before = Must(Review()), absl::OkStatus(); }));
    for (size_t i = 0; i < before.size(); ++i) {
      if (!HasSuspended(before[i]) || before[i].notice.status != "valid") continue;
      const Side side = before[i].notice.record ? kHome : kHost;
      Must(Step(side, "change a death", [&] {
        return Change(side, "death", PersonOf(before[i].records[0].stored.held->record), Act::kRevoke);
      }));
      Must(Step(kHome, "review", [&] { return after = Must(Review()), absl::OkStatus(); }));
      Demand(after[i].waits && after[i].notice.status == "revoked", "a revoked death has reached no clerk");
      Demand(StatusOf(after[i].records.at(0).stored.version.attestation.value().value()) ==
                 ledger::Status::kSuspended,
             "a birth was reinstated without a clerk");
    }
  }

  std::mt19937_64 random_;
  const std::filesystem::path folder_;
  Seen& seen_;
  std::string trace_;
  Network network_{1, /*issue_all=*/true};
  std::array<Site, 2> sites_;
  Side at_ = kHome;
  std::unique_ptr<Registrar> registrar_;
  bool has_power_cuts_ = false;
  std::vector<NoticeMessage> sent_;
  std::map<uint64_t, int> person_of_;  // by attestation
  std::map<int, uint64_t> must_arrive_;
  std::set<uint64_t> births_, may_leave_;
  std::set<uint64_t> may_have_left_;  // threads
  std::set<int> may_be_suspended_, may_have_other_cause_, has_other_cause_;
};

}  // namespace

std::string RunNoticeHistory(uint64_t seed, const std::filesystem::path& folder, Seen& seen) {
  std::filesystem::create_directories(folder / "notices");
  NoticeHistory history(seed, folder / "notices", seen);
  try {
    history.Run();
    return "";
  } catch (const std::exception& broken) {
    return history.trace() + "\n" + broken.what();
  }
}

}  // namespace symbolon::office::simulation
