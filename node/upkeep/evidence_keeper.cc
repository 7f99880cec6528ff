#include "node/upkeep/evidence_keeper.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

constexpr size_t kMaxEvidence = 16;
constexpr size_t kMaxEvidenceBytes = size_t{64}
                                     << 10;  // two heads with the signatures of 128 nodes take a third
constexpr uint64_t kSomebody = 0;

std::vector<uint64_t> Accused(const ledger::Evidence& evidence, const ledger::Registry& registry) {
  std::vector<uint64_t> accused = ledger::AccusedBy(evidence, registry);
  if (accused.empty()) accused.push_back(kSomebody);
  return accused;
}

std::string Describe(const ledger::EvidenceFacts& facts) {
  if (!facts.liars.empty()) {
    return fmt::format("{} signed two ledgers that contradict each other.", fmt::join(facts.liars, ", "));
  }
  return fmt::format("Somebody has lied: {} and {} have signed ledgers that contradict each other.",
                     facts.first.front().node, facts.second.front().node);
}

}  // namespace

EvidenceKeeper::EvidenceKeeper(Context* context, const Applying* applying)
    : context_(context), applying_(applying) {
  for (size_t number = 1; number <= kMaxEvidence; ++number) {
    const std::string file = FileOf(number);
    const auto bytes = context->options.disk->Read(file, kMaxEvidenceBytes);
    // Going on would hide the evidence, and overwrite it with the next.
    if (!bytes.ok() && !absl::IsNotFound(bytes.status())) context->Fail(bytes.status());
    if (!bytes.ok()) break;
    const auto evidence = ledger::DecodeEvidence(*bytes, context->files.network);
    const auto facts = evidence.ok() ? CheckEvidence(*evidence, context->files.network, registry())
                                     : absl::StatusOr<ledger::EvidenceFacts>(evidence.status());
    if (facts.ok()) Tell(*evidence, *facts, file, "an earlier start");
  }
}

std::string EvidenceKeeper::FileOf(size_t number) const {
  return context_->PathInData(fmt::format("EVIDENCE-{}", number));
}

void EvidenceKeeper::Turn() {
  const ReadViewPtr view = applying_->view();
  if (others_.empty() || !view->head) return;
  std::erase_if(others_, [&](const auto& other) { return Compare(other, view->head->signed_head); });
}

// Whether that head has served its purpose.
bool EvidenceKeeper::Compare(const ledger::SignedHead& other, const ledger::SignedHead& own) {
  const uint64_t size = other.head.size, own_size = own.head.size;
  if (own_size < size) return false;
  ledger::Evidence evidence{other, own, {}, {}};
  if (own_size > size) {
    const auto leaf = applying_->ledger()->LeafHash(size + 1);
    auto path = applying_->ledger()->InclusionPath(size + 1, own_size);
    if (!leaf.ok() || !path.ok()) return false;  // damage is found and told elsewhere
    evidence.next_leaf = *leaf;
    evidence.path = *std::move(path);
  }
  return Keep(evidence, "this node").ok() && !ledger::AccusedBy(evidence, registry()).empty();
}

void EvidenceKeeper::Take(const ledger::Node& from, const std::vector<Bytes>& evidence) {
  for (size_t i = 0; i < std::min(evidence.size(), kMaxEvidence); ++i) {
    if (not_believed_.contains(from.number)) return;
    const auto read = evidence[i].size() > kMaxEvidenceBytes
                          ? absl::InvalidArgumentError("it is too long")
                          : ledger::DecodeEvidence(evidence[i], context_->files.network);
    const absl::Status kept = read.ok() ? Keep(*read, from.name) : read.status();
    if (!absl::IsInvalidArgument(kept)) continue;
    not_believed_.insert(from.number);
    context_->log->Warning("evidence_refused", {{"from", from.name}, {"reason", kept.message()}});
  }
}

absl::Status EvidenceKeeper::Keep(const ledger::Evidence& evidence, std::string_view from) {
  const std::vector<uint64_t> accused = Accused(evidence, registry());
  const bool is_new =
      std::any_of(accused.begin(), accused.end(), [&](uint64_t node) { return !accused_.contains(node); });
  const size_t kept = context_->evidence.All().size();
  if (!is_new || kept >= kMaxEvidence) return absl::OkStatus();
  ASSIGN_OR_RETURN(const ledger::EvidenceFacts facts,
                   CheckEvidence(evidence, context_->files.network, registry()));
  const std::string file = FileOf(kept + 1);
  const Bytes bytes = EncodeEvidence(context_->files.network, evidence);
  context_->data.WriteOrKeep(file, bytes).IgnoreError();  // A full disk must not hide a fork.
  Tell(evidence, facts, file, from);
  return absl::OkStatus();
}

void EvidenceKeeper::Tell(const ledger::Evidence& evidence, const ledger::EvidenceFacts& facts,
                          const std::string& file, std::string_view from) {
  const std::vector<uint64_t> accused = Accused(evidence, registry());
  accused_.insert(accused.begin(), accused.end());
  const std::string says = fmt::format("{} Evidence: {}", Describe(facts), file);
  context_->evidence.Add({EncodeEvidence(context_->files.network, evidence), says});
  context_->log->Error("evidence", {{"from", from}, {"file", file}, {"reason", says}});
}

}  // namespace symbolon::node
