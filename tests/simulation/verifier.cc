#include <absl/strings/match.h>
#include <fmt/format.h>

#include "base/encoding.h"
#include "ledger/proofs/attestation_proof.h"
#include "tests/simulation/clients.h"

namespace symbolon::simulation {

using api::AttestationStatus;
using api::Freshness;

bool IsExpected(const Office& office, uint64_t node, const absl::Status& status) {
  if (absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status)) return true;
  if (absl::IsFailedPrecondition(status) &&
      absl::StrContains(status.message(), "was removed from the network")) {
    office.world->Count("answers of removed nodes");
    return true;
  }
  const bool damage = absl::IsDataLoss(status) || absl::IsInternal(status);
  if (damage && office.disk_in_trouble(node)) {
    office.world->Count("answers that name damage");
    return true;
  }
  return false;
}

uint64_t Office::AnyNode(Random& dice) const {
  const uint64_t founding = founders->founding_nodes();
  uint64_t node = dice.Between(1, founders->nodes());
  if (node > founding && !network->IsUp(node)) node = dice.Between(1, founding);
  return !plan->IsDishonest(node) ? node : AnyNode(dice);
}

void Verifier::Ask(uint64_t dice_seed) {
  Random dice(dice_seed);
  Read read;
  read.node = office_->AnyNode(dice);
  // What is known, and sometimes what is not yet.
  read.attestation = dice.Below(office_->history->known_attestations() + 2);
  read.freshness.mode = dice.Pick(std::array{Freshness::Mode::kAny, Freshness::Mode::kAtLeast,
                                             Freshness::Mode::kLinearizable, Freshness::Mode::kLinearizable});
  if (read.freshness.mode == Freshness::Mode::kAtLeast) {
    read.freshness.index = office_->history->last_acknowledged() + dice.Below(2);
  }
  Begin(read, [](bool) {});
}

void Verifier::AskNode(uint64_t node, std::function<void(bool)> done) {
  Read read;
  read.node = node;
  read.attestation = chance_.Below(office_->history->known_attestations() + 1);
  read.freshness.mode = Freshness::Mode::kLinearizable;
  Begin(read, std::move(done));
}

void Verifier::Begin(Read read, std::function<void(bool)> done) {
  read.invoked = office_->world->now();
  read.committed = office_->checker->committed();
  office_->network->Call<api::Verified>(
      Network::kOutside, read.node, fmt::format("verification of {}", read.attestation), Office::kPatience,
      Office::kReadOwed,
      [read](api::Backend& backend, const api::Abandoned& abandoned, api::Done<api::Verified> answer) {
        if (read.freshness.mode == Freshness::Mode::kAny)
          return answer(backend.Verify(read.attestation, api::MayRead::kDisk));
        backend.WaitFor(read.freshness, abandoned,
                        [&backend, read, answer = std::move(answer)](const absl::StatusOr<api::AsOf>& fresh) {
                          if (!fresh.ok()) return answer(fresh.status());
                          answer(backend.Verify(read.attestation, api::MayRead::kDisk));
                        });
      },
      [this, read, done = std::move(done)](const absl::StatusOr<api::Verified>& result) {
        OnAnswer(read, result);
        done(result.ok());
      });
}

void Verifier::OnAnswer(Read read, const absl::StatusOr<api::Verified>& result) {
  World& world = *office_->world;
  // No number of voters promises more (docs/design/threat-model.md). The proof is checked all the same.
  if (read.freshness.mode == Freshness::Mode::kLinearizable &&
      office_->network->WasMisled(read.node, read.invoked))
    read.freshness.mode = Freshness::Mode::kAny;
  const bool linearizable = read.freshness.mode == Freshness::Mode::kLinearizable;
  if (linearizable && office_->network->HasCuts()) {
    world.Count(result.ok() ? "linearizable reads while links are cut"
                            : "linearizable reads refused while links are cut");
  }
  if (!result.ok()) {
    world.Count("reads without an answer");
    if (world.tracing()) {
      world.Trace(fmt::format("verifier hears from node {} about attestation {}: {}", read.node,
                              read.attestation, std::string(result.status().message())));
    }
    if (!IsExpected(*office_, read.node, result.status())) {
      world.Violate(fmt::format("node {} refuses to verify {}: {}", read.node, read.attestation,
                                result.status().ToString()));
    }
    return;
  }
  constexpr const char* kCounts[] = {"reads of any freshness", "reads at least as fresh",
                                     "linearizable reads"};
  world.Count(kCounts[static_cast<size_t>(read.freshness.mode)]);
  read.returned = world.now();
  read.status = result->status;
  read.as_of = result->as_of.applied_index;
  if (linearizable && read.as_of < read.committed) {
    world.Violate(fmt::format("I-10: node {} answers as of entry {}; when it was asked, {} were committed",
                              read.node, read.as_of, read.committed));
  }
  office_->history->Add(read);
  world.Mix(read.as_of << 8 | static_cast<uint64_t>(read.status));
  if (world.tracing()) {
    world.Trace(fmt::format("verifier hears from node {}: attestation {} has status {} as of {}", read.node,
                            read.attestation, static_cast<int>(read.status), read.as_of));
  }
  CheckProof(read, *result);
}

// Whatever exists comes with a proof of the same moment.
void Verifier::CheckProof(const Read& read, const api::Verified& verified) {
  World& world = *office_->world;
  const auto wrong = [&](const std::string& what) {
    world.Violate(fmt::format("node {} proves attestation {} {}", read.node, read.attestation, what));
  };
  const bool exists = read.status != AttestationStatus::kUnknown && read.status != AttestationStatus::kVoid;
  if (verified.proof.empty() == exists) return wrong("though it does not exist, or does not prove it");
  if (!exists || !chance_.Chance(0.2)) return;
  const auto proof = ledger::DecodeAttestationProof(verified.proof);
  if (!proof.ok()) return wrong("by what cannot be read");
  const Digest commitment = Reader(verified.commitment, "answer").Fixed32("commitment");
  const auto facts = ledger::VerifyAttestation(*proof, commitment, office_->trust());
  if (!facts.ok()) return wrong("by what does not verify: " + facts.message());
  if (facts->attestation_number != read.attestation || facts->head.size != read.as_of ||
      static_cast<AttestationStatus>(facts->status) != read.status) {
    return wrong("to be something else than it answers");
  }
  world.Count("proofs verified");
}

}  // namespace symbolon::simulation
