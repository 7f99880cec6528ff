#include "tests/bench/test_batches.h"

#include <cstring>
#include <ctime>
#include <random>

#include "base/status_macros.h"
#include "client/nodes/patience.h"
#include "ledger/entries/batch.h"

namespace symbolon::bench {
namespace {

constexpr uint16_t kBirth = 1;
constexpr uint64_t kIssueTimeGrid = 3600;  // what a network's plan has unless it says otherwise
constexpr int kPatienceMs = 3'600'000;     // a run says how often it was needed

Digest RandomDigest() {
  static thread_local std::mt19937_64 random{std::random_device{}()};
  Digest out;
  for (size_t i = 0; i < out.size(); i += sizeof(uint64_t)) {
    const uint64_t word = random();
    std::memcpy(out.data() + i, &word, sizeof word);
  }
  return out;
}

}  // namespace

absl::StatusOr<ReadyBatch> MakeBatch(Issuer& issuer, const Digest& network, uint32_t count,
                                     uint16_t tags_each) {
  std::vector<std::vector<ledger::LookupTag>> tags(count);
  for (auto& list : tags) {
    for (uint16_t profile = 1; profile <= tags_each; ++profile) list.push_back({profile, RandomDigest()});
  }
  return MakeBatch(issuer, network, std::move(tags));
}

absl::StatusOr<ReadyBatch> MakeBatch(Issuer& issuer, const Digest& network,
                                     std::vector<std::vector<ledger::LookupTag>> tags) {
  const auto count = static_cast<uint32_t>(tags.size());
  std::vector<Digest> commitments(count);
  for (Digest& commitment : commitments) commitment = RandomDigest();
  ASSIGN_OR_RETURN(const ledger::BatchBody body,
                   ledger::BatchBody::WithTags(std::move(commitments), std::move(tags)));
  const auto now = static_cast<uint64_t>(std::time(nullptr));
  const ledger::BatchHeader header{.network = network,
                                   .issuer = issuer.agency,
                                   .key_id = issuer.key_id,
                                   .sequence = issuer.next_sequence++,
                                   .record_type = kBirth,
                                   .version = 1,
                                   .count = count,
                                   .commitment_root = ledger::CommitmentRoot(body),
                                   .tag_root = ledger::TagRoot(body),
                                   .issue_time_s = now - now % kIssueTimeGrid};
  return ReadyBatch{ledger::SignBatch(header, *issuer.key), ledger::EncodeBatchBody(body)};
}

absl::StatusOr<std::vector<ReadyBatch>> MakeBatches(Issuer& issuer, const Digest& network, uint64_t batches,
                                                    uint32_t count) {
  std::vector<ReadyBatch> out;
  for (uint64_t i = 0; i < batches; ++i) {
    ASSIGN_OR_RETURN(ReadyBatch batch, MakeBatch(issuer, network, count));
    out.push_back(std::move(batch));
  }
  return out;
}

absl::Status Send(api::Client& client, const ReadyBatch& batch, std::atomic<uint64_t>& again) {
  Patience patience(kPatienceMs);
  while (true) {
    const absl::Status status = client.SubmitBatch(batch.signed_batch, batch.body).status();
    if (status.ok() || !MayPass(status) || !patience.Wait()) return status;
    ++again;
  }
}

absl::StatusOr<Contender> MakeWriters(SymbolonNetwork& network, size_t clients, uint64_t each,
                                      uint32_t count) {
  Contender contender;
  ASSIGN_OR_RETURN(contender.nodes, network.Pids());
  for (Issuer& issuer : std::span(network.issuers()).first(clients)) {
    ASSIGN_OR_RETURN(const std::shared_ptr<api::Client> client, network.Connect(issuer.agency, "registrar"));
    // Only the first client sends all of its batches, so the next load begins after what the others have sent.
    ASSIGN_OR_RETURN(issuer.next_sequence, client->NextSequence(issuer.agency, issuer.key_id));
    ASSIGN_OR_RETURN(auto batches,
                     MakeBatches(issuer, network.trust().network(), RequestsForTurns(each), count));
    contender.clients.emplace_back([client, batches = std::move(batches)](uint64_t n) {
      std::atomic<uint64_t> again = 0;
      return Send(*client, batches[n], again);
    });
  }
  return contender;
}

}  // namespace symbolon::bench
