#pragma once
// A member's node in the hands of somebody dishonest: it has the real keys and certificate, and says what it
// likes.

#include <absl/status/statusor.h>
#include <grpcpp/channel.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/peer.h"
#include "consensus/message.h"
#include "ledger/proofs/head.h"
#include "ledger/state/place.h"
#include "node/config.h"

namespace symbolon::attacker {

// Where the ledger ends while nothing is under way.
struct End {
  ledger::Place last, before_last;  // after the last entry, and after the one before it
  ledger::SignedHead head;          // over all of it
  Digest network{};

  consensus::Term next_term() const { return consensus::Term(last.term + 1); }
};

// Of the entry that leads to this place.
inline consensus::LogPosition PositionOf(const ledger::Place& place) {
  return {consensus::Index(place.index), consensus::Term(place.term)};
}

class Liar {
 public:
  // `node_config`: node.toml of the member's node.
  static absl::StatusOr<Liar> Open(const std::string& node_config);

  const node::NodeFiles& files() const { return files_; }
  const node::Config& config() const { return config_; }
  consensus::NodeId self() const { return consensus::NodeId(config_.node_number); }
  const std::vector<consensus::NodeId>& others() const { return others_; }

  // What all messages carry; who has heard a larger number refuses them. The node's next start has the number
  // that the first of these takes: for it the node must not run.
  absl::Status TakeNextIncarnation();
  void set_incarnation(uint64_t incarnation) { incarnation_ = incarnation; }
  // The f of the network, for counting signatures.
  size_t liars = 0;
  size_t quorum() const { return (others_.size() + 1 + liars) / 2 + 1; }
  // What all messages show from now on.
  void Show(std::shared_ptr<const consensus::VoteProof> proof) { proof_ = std::move(proof); }
  const std::shared_ptr<const consensus::VoteProof>& proof() const { return proof_; }

  consensus::Message Say(consensus::NodeId to, consensus::Term term, consensus::MessageBody body) const {
    return {self(), to, term, std::move(body), incarnation_, proof_};
  }
  // Does not wait, and may be lost: for nodes that may be silent themselves.
  void Send(const consensus::Message& message) const { peers_.at(message.to)->Send(message); }

  // Returns when the other node has read all of it, or has refused to read on.
  absl::Status Tell(consensus::NodeId to, consensus::Term term,
                    const std::vector<consensus::MessageBody>& bodies) const;
  absl::Status TellAll(consensus::Term term, const std::vector<consensus::MessageBody>& bodies) const;
  // The same for messages that are made one after the other, until there is none.
  using Next = std::function<std::optional<consensus::Message>()>;
  absl::Status Tell(consensus::NodeId to, const Next& next) const;

  // Waits until the newest final heads of all others are over the same entries.
  absl::StatusOr<End> AwaitQuiet() const;
  // Of the entries in that node's ledger.
  absl::StatusOr<std::vector<ledger::EntryHeader>> Fetch(consensus::NodeId of, uint64_t first,
                                                         uint64_t last) const;

 private:
  Liar(node::Config config, node::NodeFiles files) : config_(std::move(config)), files_(std::move(files)) {}
  // Nothing while there are not two entries.
  absl::StatusOr<std::optional<End>> EndAt(consensus::NodeId node) const;

  node::Config config_;
  node::NodeFiles files_;
  uint64_t incarnation_ = 0;
  std::shared_ptr<const consensus::VoteProof> proof_;
  std::vector<consensus::NodeId> others_;
  std::map<consensus::NodeId, std::shared_ptr<grpc::Channel>> channels_;
  std::map<consensus::NodeId, std::unique_ptr<api::Peer>> peers_;
};

}  // namespace symbolon::attacker
