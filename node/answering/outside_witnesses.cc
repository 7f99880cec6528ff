#include "node/answering/outside_witnesses.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "http/client.h"
#include "ledger/checkpoint/checkpoint.h"

namespace symbolon::node {
namespace {

// The voters sign again as often when nothing new happens.
constexpr std::chrono::seconds kBetweenQuestions{10};
// A node that stops waits for the answer.
constexpr std::chrono::seconds kWitnessAnswers{5};

}  // namespace

OutsideWitnesses::OutsideWitnesses(const Context* context, const Queries* queries)
    : context_(context), queries_(queries) {
  const auto prove = [queries](uint64_t first, uint64_t second) {
    return queries->ConsistencyProof(first, second);
  };
  for (const Config::Witness& witness : context->config.witnesses) {
    const auto post = [url = witness.url + "/add-checkpoint"](Bytes body) {
      return http::Ask({.url = url,
                        .content_type = "text/plain; charset=utf-8",
                        .body = std::move(body),
                        .within = kWitnessAnswers});
    };
    witnesses_.emplace_back(witness.key, post, prove);
  }
  last_outcomes_.resize(witnesses_.size(), absl::StatusCode::kOk);
  if (!witnesses_.empty()) {
    worker_ = context->runtime->NewWorker(WorkerKind::kUpkeep, [this] { return Turn(); });
  }
}

void OutsideWitnesses::Start() {
  if (worker_) worker_->Start();
}

void OutsideWitnesses::Stop() {
  if (worker_) worker_->Stop();
}

Bytes OutsideWitnesses::Cosigned() const {
  const std::lock_guard lock(mutex_);
  return answered_.cosigned;
}

std::vector<Bytes> OutsideWitnesses::CosignedByEach() const {
  const std::lock_guard lock(mutex_);
  return answered_.cosigned_by_each;
}

void OutsideWitnesses::AddWarnings(api::NodeState& state) const {
  const std::lock_guard lock(mutex_);
  for (const api::Warning& warning : answered_.warnings) {
    if (warning.urgent) {
      state.warnings.insert(state.warnings.begin(), warning);
    } else {
      state.advice.push_back(warning);
    }
  }
}

MonotonicTime OutsideWitnesses::Turn() {
  const MonotonicTime next = context_->runtime->Now() + kBetweenQuestions;
  const uint64_t signed_ms = queries_->HeadTimeMs();  // first, so that the head is at least so new
  const auto newest = queries_->Head();
  if (!newest.ok()) return context_->runtime->Now() + std::chrono::seconds(1);  // no head is final yet
  auto note = ledger::ParseNote(newest->checkpoint);
  const auto checkpoint = note.ok() ? ledger::ParseCheckpoint(note->text) : note.status();
  if (!checkpoint.ok()) return next;
  std::vector<ledger::NoteSignature> cosignatures;
  for (size_t i = 0; i < witnesses_.size(); ++i) {
    if (context_->stopping) return kNever;
    const auto signatures = witnesses_[i].Ask(*note, {checkpoint->size, signed_ms}, context_->clock.NowMs());
    const absl::StatusCode last = std::exchange(last_outcomes_[i], signatures.status().code());
    if (signatures.ok()) {
      cosignatures.insert(cosignatures.end(), signatures->begin(), signatures->end());
    } else if (last != last_outcomes_[i]) {  // A contradiction has a code of its own.
      Publish(Cosigned());                   // Whoever reads the log then finds the warning in the status.
      context_->log->Warning("witness_refuses",
                             {{"witness", witnesses_[i].name()}, {"reason", signatures.status().message()}});
    }
  }
  note->signatures.insert(note->signatures.end(), cosignatures.begin(), cosignatures.end());
  Publish(cosignatures.empty() ? Cosigned() : FormatNote(*note).value_or(Cosigned()));
  return next;
}

void OutsideWitnesses::Publish(Bytes cosigned) {
  Answered answered{std::move(cosigned), {}, {}};
  for (const AskedWitness& witness : witnesses_) {
    if (!witness.cosigned().empty()) answered.cosigned_by_each.push_back(witness.cosigned());
    const std::optional<api::Warning> warning = witness.Warning();
    if (!warning) continue;
    // The metrics have one series for each reason.
    const auto same = std::ranges::find(answered.warnings, warning->reason, &api::Warning::reason);
    if (same == answered.warnings.end()) {
      answered.warnings.push_back(*warning);
    } else {
      same->what += " " + warning->what;
    }
  }
  const std::lock_guard lock(mutex_);
  answered_ = std::move(answered);
}

}  // namespace symbolon::node
