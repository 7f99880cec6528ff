#include "tests/office/simulation/history.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <deque>
#include <fstream>
#include <random>

#include "base/error_reason.h"
#include "client/files.h"
#include "files/key_file.h"
#include "office/connectors/reconciler.h"
#include "office/executor/publish_lists.h"
#include "office/publish/change_records.h"
#include "office/publish/publisher.h"
#include "office/publish/reissue.h"
#include "office/registering/given_records.h"
#include "office/vault/database/postgres.h"
#include "office/vault/log/office_log.h"
#include "office/vault/maintenance/migration.h"
#include "office/vault/recovery/recovery_notes.h"
#include "office/vault/staff/approvals.h"
#include "office/vault/staff/staff.h"
#include "tests/office/simulation/lists.h"
#include "tests/office/simulation/model.h"
#include "tests/office/simulation/node.h"
#include "tests/office/simulation/people.h"
#include "tests/office/simulation/registers.h"

namespace symbolon::office::simulation {
namespace {

namespace fs = std::filesystem;
using ledger::fixtures::TestNetwork;

constexpr int kSteps = 24;
constexpr int64_t kHour = 3'600'000, kDay = 24 * kHour;
constexpr char kPassphrase[] = "a passphrase for the simulation";

const OpenCrvsEvents& BirthEvents() {
  static const auto events = [] {
    CountrySettings settings;
    settings.keep_years = 1;
    EventForm& form = settings.forms.emplace_back();
    form.type = identity::FindRecordType("birth");
    form.event = "birth";
    for (const char* const name : {"family_name", "given_name", "birth_date", "sex", "registration_date"})
      form.fields[name] = {name};
    return Must(OpenCrvsEvents::Create(settings));
  }();
  return *events;
}

class History {
 public:
  History(uint64_t seed, fs::path folder, std::string database, Seen& seen)
      : random_(seed),
        folder_(std::move(folder)),
        database_(std::move(database)),
        seen_(seen),
        has_many_callers_(seed % 4 == 2) {}

  const std::string& trace() const { return trace_; }

  void Run() {
    Found();
    const int move_at = database_.empty() ? -1 : OneIn(2) ? 0 : Below(kSteps / 2);
    for (int i = 0; i < kSteps; ++i) {
      if (i == move_at) Move();
      TakeStep();
    }
    TheMachine().clock_error_ms = 0;
    has_power_cuts_ = false;
    actor_ = {Actor::Kind::kConnector, "the end"};
    Must(Step("revoke lost", [&] { return RevokeLost(); }));  // nothing blocks the office for good
    JudgeLog();
  }

 private:
  int Below(size_t count) { return static_cast<int>(random_() % count); }
  bool OneIn(int count) { return Below(count) == 0; }

  void Found() {
    TheMachine() = {network_.ledger.now_ms()};
    network_.ledger.AppendNoOp();
    network_.on_entry = [this](const ledger::EntryHeader& entry) { Observe(entry); };
    profile_.agency = TestNetwork::AgencyId(register_.agency);
    profile_.members_file = folder_ / "members";
    profile_.batch_key_id = 1;
    profile_.batch_key_file = folder_ / "batch.key";
    profile_.genesis_file = folder_ / "genesis";
    Must(files::WriteKeyFile(profile_.batch_key_file, TestNetwork::BatchKeyOf(register_.agency)));
    std::ofstream(profile_.genesis_file) << network_.ledger.network().genesis_bytes();
    std::ofstream mapping(folder_ / "mapping");
    mapping << fmt::format(
        "version = 1\nrecord_type = '{}'\nrecord_version = 1\nkeep_years = 1\n[csv]\nencoding = "
        "'utf-8'\ndelimiter = ','\n[fields]\n",
        register_.type);
    for (const std::string& name : Columns()) mapping << fmt::format("{0} = {{ column = '{0}' }}\n", name);
    mapping.close();
    fs::copy_file(folder_ / "mapping", folder_ / "with statuses");
    std::ofstream(folder_ / "with statuses", std::ios::app)
        << "[status.status]\n0 = 'valid'\n1 = 'suspended'\n2 = 'leave_out'\n3 = 'revoked'\n";
    OpenVault();
    if (OneIn(16)) {  // a list takes longer to sign than a step
      lists_.emplace(folder_, *vault_);
      profile_.status_lists_url = "https://registry.example/statuslists";
    }
    has_power_cuts_ = !OneIn(4);
    has_thief_ = OneIn(3);
    if (!OneIn(3)) return;
    for (const char* const name : {"ana", "ben"})
      Must(Staff(*vault_).Add({Actor::Kind::kClerk, name}, kPassphrase));
    clerks_ = Must(Staff(*vault_).List());
    for (const Act act : {Act::kRevoke, Act::kReinstate}) Must(Approvals(*vault_, NowMs()).SetRule(act, 0));
  }

  void OpenVault() {
    vault_.reset();
    vault_ = Must(Vault::Open(has_moved_ ? database_ : (folder_ / "vault").string(), opener_, !has_moved_,
                              SystemUser()));
  }

  void Sql(const std::string& sql) { Must(Must(OpenPostgres(database_))->Execute(sql)); }
  void ForEachTable(std::string_view sql) {
    Sql(fmt::format(
        "DO $$ DECLARE t name; BEGIN FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' "
        "LOOP EXECUTE format('{}', t); END LOOP; END $$",
        sql));
  }

  void Move() {
    trace_ += "\nmigrate";
    Sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    const auto migrate = [&] {
      return MigrateVault(folder_ / "vault", database_, opener_, [](auto...) {}).status();
    };
    if (has_power_cuts_) {
      TheMachine().steps_left = 1 + Below(16);
      migrate().IgnoreError();
      TheMachine().steps_left = -1;
    }
    Must(migrate());
    has_moved_ = true;
    backed_up_.reset();
    OpenVault();
    Demand(vault_->is_on_server(), "the vault has not moved");
    JudgeVault();
  }

  void TakeStep() {
    actor_ = clerks_.empty() || OneIn(4) ? Actor{Actor::Kind::kConnector, "service"} : clerks_[Below(2)];
    const int person =
        held_.empty() || OneIn(5) ? Below(kPeopleCount) : *std::next(held_.begin(), Below(held_.size()));
    const int kind = Below(26);
    const auto step = [&](std::string_view name, const std::function<absl::Status()>& work) {
      Step(name, work).IgnoreError();
    };
    if (has_lost_ && !OneIn(3)) return step("revoke lost", [&] { return RevokeLost(); });
    if (kind < 5 || held_.empty()) return step("table", [&] { return PublishTable(); });
    if (has_many_callers_ && OneIn(3)) return step("together", [&] { return ActTogether(); });
    if (kind < 7)
      return step("given", [&] {
        const std::vector<GivenRecord> records = {Row(person), Row(Below(kPeopleCount))};
        PublishMutation mutation(records, 1);
        return ApplyAlone(*registrar_, *vault_, mutation);
      });
    if (kind < 9 && &register_ == &kBirths) return step("opencrvs", [&] { return FollowRegister(); });
    const auto act = static_cast<Act>(static_cast<int>(Act::kCorrect) + Below(6));
    if (kind < 17) return step(ActName(act), [&] { return Change(act, person); });
    if (kind == 17) return step("status set", [&] { return SetStatusOf(person); });
    if (kind < 20 && !clerks_.empty()) return step("approve", [&] { return Approve(); });
    if (kind == 20) return step("reissue all", [&] { return ReissueEverybody(); });
    if (kind < 23) return backed_up_ && !OneIn(3) ? Restore() : BackUp();
    if (kind < 25 && has_thief_) return Steal(person);
    constexpr int64_t kErrors[] = {0, 0, 0, 0, 0, 13 * kHour, -13 * kHour, kDay, 800 * kDay, -800 * kDay};
    TheMachine().clock_error_ms = kErrors[Below(std::size(kErrors))];
    network_.ledger.Wait(OneIn(8) ? 364 * kDay : Below(100) * kHour);
    trace_ += fmt::format("\nit is {}, and the clock is off by {} hours", TimeText(network_.ledger.now_ms()),
                          TheMachine().clock_error_ms / kHour);
  }

  // As one command: with a registrar of its own, and perhaps a power cut.
  absl::Status Step(std::string_view name, const std::function<absl::Status()>& work) {
    trace_ += fmt::format("\n{} by {}", name, actor_.name);
    Machine& machine = TheMachine();
    machine.true_ms = network_.ledger.now_ms();
    std::optional<OfficeLog::As> as(std::in_place, vault_->log(), Author{actor_});
    registrar_ =
        Must(Registrar::Open(profile_, *vault_, std::make_unique<Node>(network_), {.retry_for_ms = 0}));
    const uint64_t lines_before = Must(vault_->log().Head()).lines;
    if (has_power_cuts_ && OneIn(5)) machine.steps_left = 1 + Below(OneIn(2) ? 5 : 16);
    absl::Status done = work();
    // Without patience, a batch that was made anew is not sent at once.
    if (absl::IsOutOfRange(done) && !has_power_cuts_) done = work();
    const bool was_cut = std::exchange(machine.steps_left, -1) == 0;
    const std::string outcome = was_cut ? "power cut" : done.ok() ? "done" : "refused " + ReasonOf(done);
    ++seen_[fmt::format("{}: {}", name, outcome)];

    trace_ += fmt::format(" -> {} {:.70}", outcome, std::string(done.message()));
    Demand(was_cut || !(absl::IsInternal(done) || absl::IsDataLoss(done) || absl::IsResourceExhausted(done)),
           done.ToString());
    registrar_.reset();
    as.reset();
    if (was_cut) OpenVault();
    for (uint64_t line = Must(vault_->log().Head()).lines; name == "table" && line > lines_before; --line)
      lines_of_tables_.insert(line);
    if (done.ok() && !was_cut && !has_lost_) {
      model_.JudgeLedger();
      // With a wrong clock the office signs no list, and warns of that.
      if (lists_ && (machine.clock_error_ms == 0 || !Must(HasDueLists(profile_, *vault_))))
        lists_->Judge(network_.status_list, model_);
    }
    JudgeVault();
    return done;
  }

  std::vector<std::string> Columns() const {
    std::vector<std::string> names;
    for (const auto& [name, value] : RowOf(register_, 0, 0, 0, false, false).attributes)
      names.push_back(name);
    return names;
  }

  GivenRecord Row(int person, bool is_of_opencrvs = false) {
    const int spelling = is_of_opencrvs ? 0 : Below(3), name = OneIn(3) ? Below(3) : 0;
    const bool has_moved = OneIn(6), is_faulty = !is_of_opencrvs && OneIn(12);
    trace_ += fmt::format(" [{}: {} {} {}{}]", person, kPeople[person].numbers[spelling],
                          kPeople[person].family_names[name], PlaceOf(person, has_moved),
                          is_faulty ? " faulty" : "");
    return RowOf(register_, person, spelling, name, has_moved, is_faulty);
  }

  absl::Status PublishTable() {
    std::vector<int> people(1 + Below(held_.empty() ? 8 : 4));
    const bool has_statuses = OneIn(4);
    std::vector<RowStatus> statuses;
    std::string table = fmt::format("{},status\n", fmt::join(Columns(), ","));
    for (int& person : people) {
      for (const auto& [name, value] : Row(person = Below(kPeopleCount)).attributes) table += value + ",";
      statuses.push_back(static_cast<RowStatus>(has_statuses ? std::max(0, Below(7) - 3) : 0));
      table += fmt::format("{}\n", static_cast<int>(statuses.back()));
      if (has_statuses) trace_ += kRowStatusNames[static_cast<size_t>(statuses.back())];
    }
    std::ofstream(folder_ / "table.csv") << table;
    PublishOptions options{folder_ / "table.csv", folder_ / (has_statuses ? "with statuses" : "mapping"), ""};
    options.batch_size = 1 + Below(4);
    options.skip_bad = true;
    options.correct = OneIn(2);
    // An attestation outlives a record whose time is over, and nothing then tells whose it was.
    const bool may_insist = network_.ledger.now_ms() < ledger::fixtures::kStartTime * 1000 + kMsPerYear;
    options.again = OneIn(8) && may_insist;
    if (OneIn(4) && may_insist) options.decision = static_cast<ledger::Status>(Below(3));
    trace_ += fmt::format(" correct={} again={} decide={}", options.correct, options.again,
                          options.decision ? StatusName(*options.decision) : "");
    // A corrected version begins suspended, and is reinstated last.
    std::vector<int> lifted;
    const absl::Cleanup lift = [&] {
      for (const int person : lifted) model_.Lift(person, Model::kSuspended);
    };
    // The question names the lines that come back.
    options.ask = [&](const PublishSummary& asked, const std::string& question) {
      for (const StatusInRow& row : asked.status_changes) {
        const int person = people[row.line - 2];
        if (row.act == Act::kReinstate && !suspended_here_.contains(person)) lifted.push_back(person);
      }
      const size_t at = question.find(": lines ");
      if (at == std::string::npos || question.find("be revoked: lines") != std::string::npos)
        return absl::OkStatus();
      for (size_t i = 0; i < people.size(); ++i) {
        if (question.find(std::to_string(i + 2), at) == std::string::npos) continue;
        model_.Lift(people[i], Model::kRevoked);
        // A record that returns keeps its suspensions, unless they were erased or lost with it.
        const bool begins_anew =
            may_be_forgotten_.contains(people[i]) || has_thief_ || backed_up_ || has_moved_;
        if (begins_anew && question.find("be suspended: lines") == std::string::npos)
          LiftSuspension(people[i]);
        if (!suspended_here_.contains(people[i])) lifted.push_back(people[i]);
      }
      return absl::OkStatus();
    };
    std::optional<PublishSummary> dry_run;
    if (OneIn(4)) {
      RETURN_IF_ERROR(BeginPublishing(*registrar_, *vault_).status());
      ASSIGN_OR_RETURN(dry_run, CheckFile(options, vault_.get()));
    }
    ASSIGN_OR_RETURN(const PublishSummary summary, Publish(*registrar_, *vault_, options));
    // Records can run out between the two: the ledger's clock moves with what the first has sent.
    Demand(!dry_run || summary.expired > 0 ||
               (dry_run->refused == summary.refused && dry_run->corrected == summary.corrected),
           "the dry run said something else");
    for (const Refused& row : summary.refusals) ++seen_["row: " + row.reason];
    Demand(!has_forged_, "the thief's batch was not reported");
    const bool took_all =
        summary.refused == 0 && std::ranges::count(summary.warnings, 0U, &ReasonSum::rows) == 0 && may_insist;
    // A row that a person has called valid may be an erased record, and nothing tells that another row is the same.
    for (size_t i = 0; i < people.size() && took_all && options.decision != ledger::Status::kValid; ++i) {
      if (statuses[i] == RowStatus::kSuspended || statuses[i] == RowStatus::kRevoked)
        model_.DemandNotValid(people[i]);
    }
    return absl::OkStatus();
  }

  void LiftSuspension(int person) {
    model_.Lift(person, Model::kSuspended);
    suspended_here_.erase(person);
  }

  absl::Status FollowRegister() {
    const OfficeLog::As as(vault_->log(), {{Actor::Kind::kConnector, "OpenCRVS"}});
    Reconciled done;
    Reconciler reconciler(*vault_, BirthEvents(), *registrar_, done);
    RETURN_IF_ERROR(reconciler.Begin());
    RegisteredEvent event;
    event.row.record = Must(CheckGiven(nullptr, Row(0, /*is_of_opencrvs=*/true))).record;
    event.row.key = kPeople[0].numbers[0];
    event.type = event.row.record->type;
    using State = RegisteredEvent::State;
    event.state = OneIn(2) ? State::kRegistered : OneIn(6) ? State::kEnded : State::kRevoked;
    const identity::Slot* const date = identity::FindSlot(*event.type, "registration_date");
    if (OneIn(2)) event.corrected = {identity::FindSlot(*event.type, "birth_place"), date};
    if (OneIn(6)) event.row.record->values[date->number] = "2062-01-01";
    trace_ += fmt::format(" state {}", static_cast<int>(event.state));
    if (event.state == State::kRegistered && !suspended_here_.contains(0)) model_.Lift(0, Model::kSuspended);
    RETURN_IF_ERROR(reconciler.Take("event", std::move(event)));
    return reconciler.Finish();
  }

  // What a clerk finds: the newest version that the vault can show.
  absl::StatusOr<Version> Find(int person) {
    trace_ += fmt::format(" person {}", person);
    for (RecordId id = Must(vault_->records().NextId()) - 1; id > kNoRecord; id = id - 1) {
      if (const auto held = vault_->records().Record(id); held.ok() && PersonOf(held->record) == person)
        return vault_->records().Get(id);
    }
    return WithReason(absl::NotFoundError(""), "no_record");
  }

  void Announce(Act act, int person, const Version& version) {
    if (act == Act::kReinstate) LiftSuspension(person);
    if (act == Act::kErase) {
      model_.MayDestroy(person);
      may_be_forgotten_.insert(person);
    }
    if (act > Act::kReissue || !version.undecided || version.standing != Standing::kEnded) return;
    model_.Lift(person, Model::kRevoked);
  }

  void Acknowledge(Act act, int person, const Version& version) {
    const Model::Status status = model_.attestations().at(version.attestation->value()).status;
    unacknowledged_.erase(version.attestation->value());
    if (act == Act::kSuspend) suspended_here_.insert(person);
    if (act == Act::kErase) erased_.insert(version.attestation->value());
    if (act != Act::kReinstate)
      Demand(status == (act == Act::kSuspend ? Model::kSuspended : Model::kRevoked),
             "acknowledged, but not on the ledger");
  }

  // Announced when its turn comes, since an earlier one may be about the same record.
  class Caller final : public RecordMutation {
   public:
    Caller(History& history, Act act, int person, const Version& version)
        : RecordMutation({act, {version.id}}), history_(history), person_(person), version_(version) {
      if (act == Act::kCorrect) change_.settings = {"birth_place=" + PlaceOf(person, true)};
    }
    absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault& vault) override {
      history_.Announce(change_.act, person_, Must(vault.records().Get(version_.id)));
      return RecordMutation::Prepare(registrar, vault);
    }
    absl::Status Finish(Vault& vault, absl::Status applied) override {
      RETURN_IF_ERROR(RecordMutation::Finish(vault, std::move(applied)));
      history_.Acknowledge(change_.act, person_, version_);
      return absl::OkStatus();
    }

   private:
    History& history_;
    const int person_;
    const Version version_;
  };

  absl::Status ActTogether() {
    RETURN_IF_ERROR(Executor(*registrar_).FinishPending().status());
    std::deque<std::vector<GivenRecord>> given;
    std::deque<PublishMutation> registrations;
    std::deque<Caller> changes;
    std::vector<Mutation*> mutations;
    for (int i = 2 + Below(3), person = Below(kPeopleCount); i > 0; --i) {
      if (OneIn(2)) person = *std::next(held_.begin(), Below(held_.size()));
      const auto act = static_cast<Act>(static_cast<int>(Act::kCorrect) + Below(5));
      if (const absl::StatusOr<Version> version = Find(person); version.ok() && !OneIn(4)) {
        trace_ += fmt::format(" {}", ActName(act));
        mutations.push_back(&changes.emplace_back(*this, act, person, *version));
      } else {
        mutations.push_back(&registrations.emplace_back(given.emplace_back(1, Row(person)), 1));
      }
      mutations.back()->author.actor = clerks_.empty() ? actor_ : clerks_[Below(2)];
    }
    Executor(*registrar_).ApplyTogether(mutations);
    absl::Status all;
    for (const Mutation* const mutation : mutations) all.Update(mutation->status);
    return all;
  }

  absl::Status Change(Act act, int person) {
    RETURN_IF_ERROR(BeginChange(*registrar_, *vault_, act));
    ASSIGN_OR_RETURN(const Version version, Find(person));
    const std::string settings[] = {"birth_place=" + PlaceOf(person, true),
                                    std::string("family_name=") + kPeople[person].family_names[2],
                                    fmt::format("{}=2062-01-01", register_.date), register_.contradiction,
                                    fmt::format("{}=N/{}", register_.number, person)};
    RecordChange change{act, {version.id}};
    if (act == Act::kCorrect)
      trace_ += " " + change.settings.emplace_back(settings[Below(person == 0 ? 4 : 5)]);
    Announce(act, person, version);
    RETURN_IF_ERROR(ChangeRecords(*registrar_, *vault_, change).status());
    Demand(act > Act::kReissue || version.standing != Standing::kEnded ||
               actor_.kind != Actor::Kind::kClerk || std::ranges::count(Log(), "approve", &LogLine::act) > 0,
           "one clerk has undone a revocation");
    Acknowledge(act, person, version);
    return absl::OkStatus();
  }

  absl::Status SetStatusOf(int person) {
    RETURN_IF_ERROR(Executor(*registrar_).FinishPending().status());
    ASSIGN_OR_RETURN(const Version version, Find(person));
    const auto status = static_cast<ledger::Status>(Below(3));
    trace_ += fmt::format(" {}", StatusName(status));
    Announce(ActOf(status), person, version);
    if (!Must(vault_->records().IsSuspended(version.attestation)))
      unacknowledged_.insert(version.attestation->value());
    RETURN_IF_ERROR(SetStatus(*registrar_, *vault_, {{version.attestation->value(), status, {}}}).status());
    Acknowledge(ActOf(status), person, version);
    return absl::OkStatus();
  }

  absl::Status Approve() {
    RETURN_IF_ERROR(Executor(*registrar_).FinishPending().status());
    Approvals approvals(*vault_, NowMs());
    ASSIGN_OR_RETURN(const std::vector<ApprovalRequest> all, approvals.Requests());
    if (all.empty()) return WithReason(absl::NotFoundError(""), "no_request");
    const ApprovalRequest& request = all[Below(all.size())];
    if (OneIn(5)) return approvals.Reject(request.number);
    if (!request.intent.is_whole) return approvals.Approve(request.number);
    const Version version = Must(vault_->records().Get(request.intent.records.First(1)[0]));
    const int person = PersonOf(Must(vault_->records().Record(version.id)).record);
    Announce(request.intent.act, person, version);
    RETURN_IF_ERROR(ApproveChange(*registrar_, *vault_, request.number).status());
    Acknowledge(request.intent.act, person, version);
    return absl::OkStatus();
  }

  absl::Status ReissueEverybody() {
    RETURN_IF_ERROR(BeginPublishing(*registrar_, *vault_).status());
    std::vector<RecordId> ids;
    for (int person = 0; person < kPeopleCount; ++person) {
      if (const auto version = Find(person); version.ok()) ids.push_back(version->id);
    }
    return ReissueAll(*registrar_, *vault_, ids, [](uint64_t) {});
  }

  absl::Status RevokeLost() {
    has_forged_ = false;
    RETURN_IF_ERROR(BeginPublishing(*registrar_, *vault_, [](const Lost&, const std::string&) {
                      return absl::OkStatus();
                    }).status());
    has_lost_ = false;
    return absl::OkStatus();
  }

  void BackUp() {
    trace_ += "\nbackup";
    fs::remove(folder_ / "backup");
    if (has_moved_) {
      Sql("DROP SCHEMA IF EXISTS backup CASCADE; CREATE SCHEMA backup");
      ForEachTable("CREATE TABLE backup.%1$I AS TABLE %1$I");
    } else {
      Must(vault_->backups().BackUp(folder_ / "backup", kPassphrase));
    }
    backed_up_ = held_;
  }

  void Restore() {
    JudgeLog();
    vault_.reset();
    if (has_moved_) {
      ForEachTable("TRUNCATE %1$I; INSERT INTO %1$I TABLE backup.%1$I");
    } else {
      fs::copy_file(folder_ / "backup", folder_ / "vault", fs::copy_options::overwrite_existing);
    }
    if (OneIn(2)) fs::remove(ErasuresFile(folder_ / "vault"));
    OpenVault();
    Must(vault_->backups().NoteRestored());
    held_ = *backed_up_;
    has_lost_ = true;
    has_forged_ = false;
    // The ledger does not say whose a suspension is, nor who has lifted it. The restore lists both.
    suspended_here_.clear();
    for (const int person : std::exchange(reinstated_by_thief_, {})) model_.Lift(person, Model::kSuspended);
    Step("restore", [&] { return Executor(*registrar_).FinishPending().status(); }).IgnoreError();
  }

  void Steal(int person) {
    has_lost_ = true;
    if (OneIn(4)) {
      trace_ += "\nthe thief publishes";
      has_forged_ = network_.ledger.AppendBatch(register_.agency, 1).verdict == ledger::Verdict::kAccepted;
      return;
    }
    const auto status = static_cast<Model::Status>(Below(3));
    for (const auto& [number, one] : model_.attestations()) {
      if (one.person != person || one.status == Model::kRevoked || one.status == status) continue;
      trace_ += fmt::format("\nthe thief sets {} of person {} to {}", number, person,
                            StatusName(static_cast<ledger::Status>(status)));
      network_.ledger.AppendStatus(register_.agency, {{number, static_cast<ledger::Status>(status), {}}});
      if (status == Model::kValid) reinstated_by_thief_.insert(person);
      // `status set` was cut off before the vault noted it, and so before it was acknowledged.
      if (status == Model::kValid && unacknowledged_.contains(number)) model_.Lift(person, Model::kSuspended);
      model_.ChangedByThief(number, status);
    }
  }

  std::vector<LogLine> Log() { return Must(vault_->log().Read(1, Must(vault_->log().Head()).lines)); }

  // The line must be there before the ledger hears of the change.
  void DemandLine(RecordId id, const std::set<std::string>& acts) {
    const auto names = [&](const LogLine& line) {
      return acts.contains(line.act) &&
             (IdRanges::Parse(line.records)->Has(id) || IdRanges::Parse(line.successors)->Has(id));
    };
    Demand(std::ranges::any_of(Log(), names), fmt::format("not in the log: {} of id {}", *acts.begin(), id));
  }

  void Observe(const ledger::EntryHeader& entry) {
    if (entry.kind == ledger::Kind::kBatch) {
      const VaultBatch batch = Must(vault_->outbox().PendingBatch(Must(vault_->outbox().Pending()).at(0)));
      DemandLine(batch.first, {"publish", "correct", "reissue"});
      for (size_t i = 0; i < batch.records.size(); ++i) {
        const identity::Record& record = batch.records[i].record;
        JudgeAttested(register_, batch.records[i], TimeText(entry.time_ms));
        if (lists_) lists_->Attested(entry.first_attestation_number + i, batch.first.value() + i);
        // A batch may be sent long after it was made, but none was made before the ledger began.
        model_.Attested(entry.first_attestation_number + i, PersonOf(record),
                        ledger::fixtures::kStartTime * 1000 + kMsPerYear);
        trace_ += fmt::format(" <{} is of {}>", entry.first_attestation_number + i, PersonOf(record));
      }
      return;
    }
    const auto sent = Must(ledger::DecodeSignedStatusTransaction(entry.payload));
    for (const auto& [number, status, successor] : sent.transaction.changes) {
      trace_ += fmt::format(" <{} {}>", number, successor ? "replaced" : StatusName(status));
      const std::optional<RecordId> id = Must(vault_->records().ByAttestation(AttestationNumber(number)));
      const bool is_replaced = id && Must(vault_->records().NewestVersionOf(*id)) != *id;
      if (id)
        DemandLine(*id, is_replaced
                            ? std::set<std::string>{"correct", "reissue"}
                            : std::set<std::string>{std::string(ActName(ActOf(status))), "erase", "submit"});
      model_.Changed(number, static_cast<Model::Status>(status), successor, id && !is_replaced);
    }
  }

  void JudgeVault() {
    std::set<int> held;
    for (const DueChange& one : Must(vault_->records().Attested(kNoRecord, SIZE_MAX))) {
      const absl::StatusOr<HeldRecord> record = vault_->records().Record(one.id);
      if (!record.ok()) continue;
      held.insert(PersonOf(record->record));
      Demand(!erased_.contains(one.attestation.value()) || record->standing != Standing::kValid ||
                 !vault_->records().CheckMayShow(one.id).ok(),
             "an erased record is shown");
    }
    model_.JudgeVault(held_, held, network_.ledger.now_ms());
    held_ = std::move(held);
  }

  void JudgeLog() {
    std::set<std::string> open;
    const std::vector<ApprovalRequest> waiting = Must(Approvals(*vault_, NowMs()).Requests());
    const std::vector<LogLine> lines = Log();
    for (const LogLine& line : lines) {
      if (line.act == "request") open.insert(fmt::format("request {}", line.number));
      open.erase(line.detail.substr(0, line.detail.find(':')));
      const bool has_rule = line.actor_kind == "clerk" && (line.act == "revoke" || line.act == "reinstate");
      Demand(!has_rule || (!line.approver.empty() && line.approver != line.actor),
             fmt::format("line {} ({} {}) lacks its approval", line.number, line.act, line.detail));
      if (!line.detail.ends_with("record_ended")) continue;
      const LogLine& request = lines.at(std::stoull(line.detail.substr(line.detail.find(' '))) - 1);
      if (request.detail != "revoke 1" || request.records.empty() || has_thief_ || backed_up_) continue;
      if (lines_of_tables_.contains(request.number))
        continue;  // it is about the versions that the table has met
      const Version newest = Must(vault_->records().Get(
          Must(vault_->records().NewestVersionOf(RecordId(std::stoull(request.records))))));
      Demand(newest.erased || newest.standing != Standing::kValid || newest.undecided,
             "a request was dropped while its record lives");
    }
    for (const ApprovalRequest& request : waiting) open.erase(fmt::format("request {}", request.number));
    Demand(open.empty(), "the end of a request is not in the log");
  }

  std::mt19937_64 random_;
  const fs::path folder_;
  const std::string database_;
  const Opener opener_{folder_ / "vault.key", [] { return kPassphrase; }};
  Seen& seen_;
  const bool has_many_callers_;
  std::string trace_;
  const Register& register_ = OneIn(8) ? kDeaths : OneIn(6) ? kPassports : kBirths;
  Network network_{register_.agency};
  std::optional<Lists> lists_;
  Model model_;
  ClientProfile profile_;
  std::unique_ptr<Vault> vault_;
  std::unique_ptr<Registrar> registrar_;
  std::vector<Actor> clerks_;
  Actor actor_ = SystemUser();
  bool has_power_cuts_ = false, has_thief_ = false, has_moved_ = false;
  bool has_lost_ = false;    // the ledger may have what the vault does not know
  bool has_forged_ = false;  // a batch of the thief is among it
  std::set<int> held_, suspended_here_, may_be_forgotten_, reinstated_by_thief_;
  std::optional<std::set<int>> backed_up_;
  std::set<uint64_t> erased_, unacknowledged_, lines_of_tables_;
};

}  // namespace

std::string RunHistory(uint64_t seed, const fs::path& folder, const std::string& database, Seen& seen) {
  History history(seed, folder, database, seen);
  try {
    history.Run();
    return "";
  } catch (const std::exception& broken) {
    return history.trace() + "\n" + broken.what();
  }
}

}  // namespace symbolon::office::simulation
