#include "node/answering/lookups.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "ledger/members/lookup_rules.h"
#include "ledger/members/tagging.h"

namespace symbolon::node {
namespace {

using ledger::LookupOutcome;

constexpr std::chrono::seconds kBetweenReopenings{2};

absl::Status DoesNone() {
  return absl::FailedPreconditionError(std::string(api::kNoLookups));
}

// The same words for every reason.
absl::Status Refused(const ledger::Agency& issuer) {
  return absl::PermissionDeniedError(fmt::format(
      "the rules of {} do not permit this question now: \"symbolon member list\" shows who may ask for "
      "what, and how often a day",
      issuer.id));
}

absl::Status HasNoSuchKey(const ledger::Agency& issuer) {
  return absl::InvalidArgumentError(
      fmt::format("{} has no such look-up key: ask with one of the registry", issuer.id));
}

uint32_t BudgetFor(const ledger::Registry& registry, const ledger::LookupRules& rules,
                   const std::string& asker, const api::LookupQuestion& question) {
  const ledger::Agency* agency = registry.FindAgency(asker);
  if (agency == nullptr || agency->standing != ledger::Standing::kMember) return 0;
  return ledger::BudgetOf(rules, asker, question.record_type, question.profile, question.purpose);
}

// What else a client calls a purpose could name a person.
std::string WithoutInventions(const ledger::LookupRules& rules, const std::string& purpose) {
  const bool known =
      std::any_of(rules.budgets.begin(), rules.budgets.end(),
                  [&](const ledger::LookupBudget& budget) { return budget.purpose == purpose; });
  return known ? purpose : "";
}

const ledger::LookupKey* FindKey(const ledger::LookupRules& rules, const api::LookupQuestion& question) {
  for (const ledger::LookupKey& key : rules.keys) {
    if (key.record_type == question.record_type && key.profile == question.profile &&
        key.epoch == question.epoch) {
      return &key;
    }
  }
  return nullptr;
}

ledger::JournalLine LineAbout(const api::Caller& caller, const Digest& client,
                              const api::LookupQuestion& question, const ledger::LookupRules& rules) {
  ledger::JournalLine line;
  line.asker = caller.agency;
  line.client = client;
  line.record_type = question.record_type;
  line.profile = question.profile;
  line.epoch = question.epoch;
  line.purpose = WithoutInventions(rules, question.purpose);
  line.questions = static_cast<uint16_t>(question.blinded.size());
  return line;
}

}  // namespace

void Lookups::Open() {
  const NodeFiles& files = context_->files;
  if (files.lookup_seeds.empty()) return;
  journal_ = std::make_unique<JournalKeeper>(
      context_->options.disk, context_->PathInData("journal"), [&files](const ledger::JournalHead& head) {
        return ledger::SignJournalHead(head, files.genesis, files.node_name, files.cosigning_key);
      });
  has_all_seeds_ = true;  // until ReadOn finds a key without one
  OpenJournal();
}

void Lookups::OpenJournal() {
  if (const absl::Status opened = journal_->Open(); !opened.ok()) Failed(opened).IgnoreError();
  next_reopening_ = context_->runtime->Now() + kBetweenReopenings;
}

bool Lookups::IsReopeningDue() const {
  const absl::Status failure = JournalFailure();
  return !failure.ok() && !absl::IsDataLoss(failure) && context_->runtime->Now() >= next_reopening_.load();
}

void Lookups::DoBackgroundWork() {
  if (IsReopeningDue()) OpenJournal();
  if (IsBehind()) ReadOn();
}

absl::StatusOr<api::LookupAnswer> Lookups::Evaluate(const api::Caller& caller, const Digest& client,
                                                    const api::LookupQuestion& question) {
  const MembershipViewPtr members = applying_->membership();
  const auto self = members->registry().FindNode(context_->self.value());
  if (!journal_ || !self) return DoesNone();
  const ledger::Agency& issuer = *self->agency;
  // The offices' budget is large. It must not let the agency's posts try names.
  const bool is_for_others = caller.agency == issuer.id && caller.role != api::Role::kRegistrar &&
                             question.purpose == ledger::kTaggingPurpose;
  const uint32_t per_day =
      is_for_others ? 0 : BudgetFor(members->registry(), issuer.lookup, caller.agency, question);

  // Some key is used in any case, so that a refusal takes as long as an answer.
  const lookup::KeyUse use{issuer.id, question.record_type, question.profile, question.epoch};
  const std::vector<Secret<32>>& seeds = context_->files.lookup_seeds;
  const ledger::LookupKey* registered = FindKey(issuer.lookup, question);
  const absl::StatusOr<lookup::KeyPair> key = registered == nullptr
                                                  ? lookup::DeriveKeyPair(seeds.front(), lookup::KeyInfo(use))
                                                  : lookup::FindKeyPair(seeds, use, registered->key);
  if (!key.ok()) {
    context_->NoteError(key.status());
    return Failed(key.status());
  }
  auto evaluation = lookup::BlindEvaluate(*key, question.blinded);

  ledger::JournalLine line = LineAbout(caller, client, question, issuer.lookup);
  line.time_ms = context_->clock.NowMs();
  line.outcome = per_day == 0                                ? LookupOutcome::kNotPermitted
                 : registered == nullptr || !evaluation.ok() ? LookupOutcome::kNoSuchKey
                                                             : LookupOutcome::kEvaluated;
  if (per_day != 0) CompareWithJournal(caller, question.journal_size);
  auto noted = journal_->Note(std::move(line), per_day, question.journal_size);
  if (!noted.ok()) return Failed(noted.status());
  Metrics& metrics = context_->metrics;
  (noted->outcome == LookupOutcome::kEvaluated ? metrics.lookups : metrics.refused_lookups).Increment();
  switch (noted->outcome) {
    case LookupOutcome::kEvaluated:
      return api::LookupAnswer{
          std::move(evaluation->elements), std::move(evaluation->proofs), noted->left_today,
          std::move(noted->head),          std::move(noted->proof),       IsIncomplete(issuer, question)};
    case LookupOutcome::kNoSuchKey:
      return registered == nullptr ? HasNoSuchKey(issuer) : evaluation.status();
    case LookupOutcome::kNotPermitted:
    case LookupOutcome::kBudgetUsedUp:
      break;
  }
  return Refused(issuer);
}

// A journal that was restored or lost is consistent, so only an asker can tell. Its word is no proof, and stops nothing.
void Lookups::CompareWithJournal(const api::Caller& caller, uint64_t known_lines) {
  const std::optional<uint64_t> lines = journal_->lines();
  if (!lines || known_lines <= *lines) return;
  std::call_once(first_shortfall_, [&] {
    std::string what = fmt::format(
        "A client of {} says that it has seen {} lines of this node's journal of look-ups, which had only "
        "{}. If that "
        "is true, lines are lost, and such clients refuse this node's answers.",
        caller.agency, known_lines, *lines);
    context_->log->Error("journal_shortened", {{"reason", what}});
    shortfall_.Renew(std::move(what));
  });
}

void Lookups::AddAdvice(api::NodeState& state) const {
  const auto what = shortfall_.Get();
  if (what->empty()) return;
  state.advice.push_back(
      {false, *what, "Read docs/operating/runbooks.md#a-lost-or-damaged-journal.", "journal_shortened"});
}

UntaggedBatches::IsEnded Lookups::IsEnded() const {
  return [this](uint64_t first, uint32_t count) {
    return applying_->state().Read([&](const ledger::State& state, const ReadViewPtr&) {
      for (uint64_t number = first; number < first + count; ++number) {
        if (state.StatusOf(number) != ledger::Status::kRevoked) return false;
      }
      return true;
    });
  };
}

// The rows share a database with the applied entries, and are written after them. So no crash leaves them ahead of the ledger, and they
// go when that is made again. A program that does not know them only leaves them behind.
absl::StatusOr<bool> Lookups::ReadEntries(const ledger::Agency& agency, uint64_t last,
                                          const std::function<void(UntaggedBatches&)>& ask) {
  // Each takes some tens of milliseconds.
  constexpr uint64_t kEntriesAtOnce = 2000, kBatchesAtOnce = 10'000;
  storage::LedgerStore& stored = *applying_->ledger();
  absl::Status readable;
  const auto seek = [&](const Bytes& key) {
    auto row = stored.SeekCoverage(key);
    readable.Update(row.status());
    return std::move(row).value_or(std::nullopt);
  };
  UntaggedBatches untagged(agency.id, seek, kBatchesAtOnce);
  uint64_t read = untagged.Position();
  for (const uint64_t end = std::min(last, read + kEntriesAtOnce); read < end; untagged.SetPosition(++read)) {
    ASSIGN_OR_RETURN(const ledger::Verdict verdict, stored.VerdictOf(read + 1));
    ASSIGN_OR_RETURN(const Bytes header, stored.Header(read + 1));
    if (verdict == ledger::Verdict::kAccepted) untagged.Take(ledger::DecodeEntry(header, {}));
  }
  ask(untagged);
  RETURN_IF_ERROR(readable);
  RETURN_IF_ERROR(stored.PutCoverage(untagged.changes()));
  return read >= last && !untagged.is_exhausted();
}

void Lookups::ReadOn() {
  const uint64_t applied = applying_->view()->applied_index;
  const MembershipViewPtr members = applying_->membership();
  const auto self = members->registry().FindNode(context_->self.value());
  if (!self) return;
  const ledger::Agency& agency = *self->agency;
  const std::lock_guard lock(reading_);
  if (keys_with_seeds_ != agency.lookup.keys) {
    keys_with_seeds_ = agency.lookup.keys;
    has_all_seeds_ = std::ranges::all_of(keys_with_seeds_, [&](const ledger::LookupKey& key) {
      return lookup::FindKeyPair(context_->files.lookup_seeds,
                                 {agency.id, key.record_type, key.profile, key.epoch}, key.key)
          .ok();
    });
  }
  std::vector<uint16_t> types;
  const auto ask = [&](UntaggedBatches& untagged) { types = untagged.Types(IsEnded()); };
  // The search for rot reports an entry that cannot be read.
  if (!ReadEntries(agency, applied, ask).value_or(false)) return;
  untagged_types_.Renew(std::move(types));
  reported_ = applied;
}

// What the node has not read yet may be untagged.
bool Lookups::IsIncomplete(const ledger::Agency& agency, const api::LookupQuestion& question) {
  const uint64_t applied = applying_->view()->applied_index;
  const std::lock_guard lock(reading_);
  bool finds_all = false;
  const auto ask = [&](UntaggedBatches& untagged) {
    finds_all = untagged.FindsAll(question.record_type, question.profile, IsEnded());
  };
  return !ReadEntries(agency, applied, ask).value_or(false) || !finds_all;
}

absl::Status Lookups::Failed(const absl::Status& why) {
  if (log_limit_.Allow(context_->runtime->Now()))
    context_->log->Error("lookup_failed", {{"reason", why.message()}});
  return DoesNone();
}

absl::StatusOr<api::JournalPages> Lookups::ReadJournal(const api::Caller& caller, uint32_t first_day,
                                                       uint32_t last_day) const {
  const MembershipViewPtr members = applying_->membership();
  const auto self = members->registry().FindNode(context_->self.value());
  if (!self || self->agency->id != caller.agency) {
    return absl::PermissionDeniedError(
        "a node shows its journal of look-ups to auditors of its own agency only");
  }
  if (!journal_) return DoesNone();
  return journal_->Pages(first_day, last_day);
}

}  // namespace symbolon::node
