#include "tests/system/attacker/leader_lies.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <thread>

#include "base/status_macros.h"
#include "files/key_file.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/configuration.h"
#include "node/applying/head_message.h"
#include "tests/system/attacker/entries.h"

namespace symbolon::attacker {
namespace {

using consensus::AppendRequest;
using consensus::Heartbeat;
using consensus::Index;
using consensus::LogPosition;
using consensus::MessageBody;

constexpr uint64_t kNobodyHasSoMuch = uint64_t{1} << 60;
constexpr uint64_t kYear500Million = uint64_t{15'778'800'000'000} * 1'000'000;  // in milliseconds since 1970

LogPosition NextPosition(const Office& office) {
  return {Index(office.end.last.index + 1), office.term};
}

// ---- an entry that is false

template <typename Falsify>
MessageBody FalseHeader(const Office& office, Falsify falsify) {
  ledger::EntryHeader header = NoOpAfter(office.end.last, office.term);
  falsify(header);
  return Committed(office.end.last, EntryOf(NextPosition(office), header));
}

absl::StatusOr<MessageBody> HeaderTerm(const Liar&, const Office& office) {
  return FalseHeader(office, [](ledger::EntryHeader& header) { header.term = UINT64_MAX; });
}

absl::StatusOr<MessageBody> HeaderTime(const Liar&, const Office& office) {
  return FalseHeader(office, [](ledger::EntryHeader& header) { header.time_ms = kYear500Million; });
}

absl::StatusOr<MessageBody> HeaderIndex(const Liar&, const Office& office) {
  return FalseHeader(office, [](ledger::EntryHeader& header) { ++header.index; });
}

absl::StatusOr<MessageBody> AttestationNumber(const Liar&, const Office& office) {
  return FalseHeader(office, [](ledger::EntryHeader& header) { ++header.first_attestation_number; });
}

absl::StatusOr<MessageBody> NoHeader(const Liar&, const Office& office) {
  return Committed(office.end.last,
                   EntryOf(NextPosition(office), consensus::EntryKind::kNormal, Bytes("rubbish")));
}

// The members as they are, by a decision that was never made.
absl::StatusOr<MessageBody> FalseConfiguration(const Liar& liar, const Office& office) {
  return FalseHeader(office, [&](ledger::EntryHeader& header) {
    header.kind = ledger::Kind::kConfiguration;
    header.payload = ledger::EncodeConfiguration(
        {office.end.network, office.end.last.index, ledger::MembersOf(liar.files().genesis.registry)});
  });
}

// A good batch of one attestation, signed by the member's own registrar, that is said to take two numbers.
absl::StatusOr<MessageBody> AttestationCount(const Liar& liar, const Office& office) {
  const auto self = liar.files().genesis.registry.FindNode(liar.config().node_number);
  if (!self || self->agency->batch_keys.empty() || self->agency->record_types.empty()) {
    return absl::FailedPreconditionError("the member issues nothing");
  }
  const std::filesystem::path node_folder = std::filesystem::path(liar.config().file).parent_path();
  ASSIGN_OR_RETURN(const SigningKey key,
                   files::ReadKeyFile(node_folder.parent_path() / "registrar" / "batch.key"));
  const ledger::BatchBody body(std::vector<Digest>(1));
  ledger::BatchHeader batch;
  batch.network = office.end.network;
  batch.issuer = self->agency->id;
  batch.key_id = self->agency->batch_keys.front().id;
  batch.sequence = 1'000'000;
  batch.record_type = self->agency->record_types.front();
  batch.version = 1;
  batch.count = 1;
  batch.commitment_root = ledger::CommitmentRoot(body);
  ledger::EntryHeader header = NoOpAfter(office.end.last, office.term);
  header.kind = ledger::Kind::kBatch;
  header.attestation_count = 2;
  header.payload = ledger::SignBatch(batch, key);
  return Committed(office.end.last, EntryOf(NextPosition(office), header, ledger::EncodeBatchBody(body)));
}

// ---- what the receiver has, and what is committed

absl::StatusOr<MessageBody> FalseMatch(const Liar&, const Office&) {
  return Heartbeat{.commit = Index(), .round = 0, .match = Index(kNobodyHasSoMuch)};
}

absl::StatusOr<MessageBody> FalseCommit(const Liar&, const Office& office) {
  return AppendRequest{.prev = PositionOf(office.end.last),
                       .entries = {},
                       .commit = Index(kNobodyHasSoMuch),
                       .match = Index()};
}

// The last committed entry is said to be of another term.
absl::StatusOr<MessageBody> FalsePrevious(const Liar&, const Office& office) {
  return AppendRequest{.prev = {Index(office.end.last.index), office.term},
                       .entries = {},
                       .commit = Index(),
                       .match = Index()};
}

// The last committed entry is replaced.
absl::StatusOr<MessageBody> Replacement(const Liar&, const Office& office) {
  const ledger::Place& before = office.end.before_last;
  return Committed(before, EntryOf({Index(before.index + 1), office.term}, NoOpAfter(before, office.term)));
}

// ---- heads

absl::StatusOr<MessageBody> NamedSize(const Liar&, const Office& office) {
  const node::HeadNews news{.named_size = kNobodyHasSoMuch, .final_head = {}};
  return consensus::ApplicationMessage{node::EncodeHeadMessage(news, office.end.network)};
}

}  // namespace

const std::vector<LeaderLie>& LeaderLies() {
  static const std::vector<LeaderLie> lies = {
      {"header-term", "an entry whose header states the largest term", HeaderTerm},
      {"header-time", "an entry of the year 500 million", HeaderTime},
      {"header-index", "an entry whose header states another index", HeaderIndex},
      {"no-header", "an entry that is no entry", NoHeader},
      {"attestation-number", "an entry that states a false attestation number", AttestationNumber},
      {"attestation-count", "a batch that is said to hold more than it does", AttestationCount},
      {"configuration", "a configuration that nobody has decided", FalseConfiguration},
      {"match", "the receiver has acknowledged what it never had", FalseMatch},
      {"commit", "more is committed than anybody has", FalseCommit},
      {"previous", "a committed entry is of another term", FalsePrevious},
      {"replacement", "another entry in place of a committed one", Replacement},
      {"named-size", "the others should sign the head of a size that nobody has", NamedSize},
  };
  return lies;
}

absl::Status LieAsLeader(Liar& liar, const std::vector<std::string>& names) {
  const auto& nodes = liar.others();
  if (names.size() > nodes.size()) return absl::InvalidArgumentError("more lies than nodes");
  ASSIGN_OR_RETURN(const Office office, Lead(liar));
  std::vector<MessageBody> lies;
  for (const std::string& name : names) {
    const auto lie = std::find_if(LeaderLies().begin(), LeaderLies().end(),
                                  [&](const LeaderLie& known) { return known.name == name; });
    if (lie == LeaderLies().end()) return absl::NotFoundError("no lie is called " + name);
    ASSIGN_OR_RETURN(lies.emplace_back(), lie->say(liar, office));
  }
  for (int times = 0; times < 10 && !lies.empty(); ++times) {
    for (size_t i = 0; i < nodes.size(); ++i) {
      RETURN_IF_ERROR(liar.Tell(nodes[i], office.term, {Heartbeat{}, lies[i % lies.size()]}));
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::attacker
