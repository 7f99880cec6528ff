// What must hold of signed heads, whoever leads and whatever crashes (docs/specification/consensus.md, "Signed heads").

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <algorithm>

#include "base/sha256.h"
#include "ledger/merkle/compact_range.h"
#include "tests/simulation/checker.h"

namespace symbolon::simulation {

using consensus::Standing;

namespace {

std::string Describe(const node::HeadMessage& message) {
  if (const auto* vote = std::get_if<node::HeadVote>(&message)) {
    return fmt::format("signs the head of size {}", vote->size);
  }
  const auto& news = std::get<node::HeadNews>(message);
  return fmt::format("names size {}, its newest final head is of size {}", news.named_size,
                     news.final_head ? news.final_head->head.size : 0);
}

}  // namespace

// The liar signs anything. So a head can be final as soon as it lacks only that signature.
void Checker::CheckOneHistory(uint64_t node) {
  Seen& s = seen(node);
  const storage::SignedTree now = s.parts->ledger().last_signed();
  if (std::exchange(s.signed_last, now) == now) return;
  std::set<uint64_t>& signers = signers_[now.head];
  signers.insert(node);
  const bool can_be_final = signers.size() + ignored_.size() >= genesis_.Majority();
  if (can_be_final) world_->Count("heads that a liar can make final");
  const std::vector<consensus::Entry> log = ReadEntries(s, consensus::Index(1), consensus::Index(now.size));
  ledger::CompactRange tree;
  for (const consensus::Entry& entry : log) tree.Append(ledger::EntryLeafHash(entry.data->header));
  if (tree.Root() != now.root && !s.harmed)
    return world_->Violate(fmt::format("I-16: node {} has signed a head that is not that of its log", node));
  if (tree.Root() != now.root) return;
  for (size_t i = 0; i < log.size(); ++i) {
    const Bytes& header = log[i].data->header;
    if (i == history_.size() && can_be_final) history_.push_back(header);
    if (i >= history_.size() || history_[i] == header) continue;
    if (!can_be_final) return world_->Count("heads of a second history that cannot be final");
    return world_->Violate(
        fmt::format("I-16: heads of two histories can be final; they part at entry {}", i + 1));
  }
}

// What a node applies or signs is committed, and durable in its log. The reference takes it from there: by I-02 any
// node's log will do.
bool Checker::MayKnow(uint64_t node, uint64_t size) {
  const consensus::MemoryLog& log = seen(node).durable;
  if (size > committed()) {
    world_->Violate(fmt::format("I-03: node {} applied entry {}, {} are committed", node, size, committed()));
  } else if (size > log.LastIndex().value()) {
    world_->Violate(fmt::format("I-06: node {} applied entry {}, its durable log ends at {}", node, size,
                                log.LastIndex()));
  }
  while (!world_->failed() && ledger_.size() < size) {
    const consensus::Entry& entry = log.entries()[ledger_.size()];
    if (!invariants_.IsCommitted(entry.position())) {
      world_->Violate(fmt::format("I-03: node {} applied entry {} of term {}, which is not committed", node,
                                  entry.index, entry.term));
      break;
    }
    dates_.OnCommitted(entry);
    const absl::Status status = ledger_.Apply(entry.data);
    if (!status.ok()) world_->Violate(std::string(status.message()));
    const Digest& root = ledger_.HeadAt(ledger_.size()).ledger_root;
    world_->Mix(root[0] | uint64_t{root[1]} << 8 | uint64_t{root[2]} << 16 | uint64_t{root[3]} << 24);
  }
  return !world_->failed();
}

void Checker::CheckHeadMessage(uint64_t node, const consensus::ApplicationMessage& message) {
  if (node::DecodeComplaint(message.bytes) || node::DecodeClockMessage(message.bytes)) return;
  const auto read = node::DecodeHeadMessage(message.bytes, founders_->network());
  if (!read.ok()) return world_->Violate(fmt::format("node {} sends: {}", node, read.status().ToString()));
  if (world_->tracing()) world_->Trace(fmt::format("node {} {}", node, Describe(*read)));
  if (const auto* vote = std::get_if<node::HeadVote>(&*read)) return CheckVote(node, *vote);
  CheckSigned(node);  // a leader may have signed in this turn, and end in it
  const auto& news = std::get<node::HeadNews>(*read);
  if (!news.final_head) return;
  for (const ledger::HeadSignature& signature : news.final_head->signatures) {
    NoteSignature(news.final_head->head.size, signature);
  }
}

void Checker::CheckVote(uint64_t node, const node::HeadVote& vote) {
  const Seen& s = seen(node);
  const auto wrong = [&](const std::string& what) {
    world_->Violate(fmt::format("I-09: node {} signs the head of size {} {}", node, vote.size, what));
  };
  // A dishonest leader may hold it back, and show it much later.
  signed_at_.emplace(std::tuple(vote.size, vote.signature.node, vote.signature.time_ms), world_->now());
  if (!MayKnow(node, vote.size)) return;
  const Standing standing = s.parts->raft().standing();
  if (standing != Standing::kMember) return wrong(fmt::format("as {}", fmt::streamed(standing)));
  if (vote.size < s.signed_last.size) return wrong(fmt::format("after that of size {}", s.signed_last.size));
  if (vote.size != s.parts->ledger().last_signed().size) return wrong("and has not noted it on its disk");
  const uint64_t log_end = s.parts->raft().last().index.value();
  if (vote.size == s.signed_last.size) {
    world_->Count("heads signed again");
    if (log_end > vote.size) return wrong(fmt::format("again, though its log goes on to {}", log_end));
  }
  if (vote.signature.time_ms != s.machine->WallMilliseconds())
    return wrong("at another time than its clock's");
  const Bytes head = ledger::EncodeHead(founders_->network(), ledger_.HeadAt(vote.size));
  const PublicKey& key = Founders::RegisteredNode(node, ledger::NodeKind::kVoter).log_key;
  if (vote.signature.node != node || !ledger::VerifyHeadSignature(head, vote.signature, key)) {
    return wrong("with a signature that is not its own over that head");
  }
  NoteSignature(vote.size, vote.signature);
}

// No node signs a smaller size after a larger one, nor two heads of one size. It has noted what it signs before.
void Checker::CheckSigned(uint64_t node) {
  Seen& s = seen(node);
  const storage::SignedTree now = s.parts->ledger().last_signed();
  if (now == s.signed_last || world_->failed()) return;
  if (now.size <= s.signed_last.size) {
    return world_->Violate(fmt::format("I-09: node {} has signed a head of size {} after one of size {}",
                                       node, now.size, s.signed_last.size));
  }
  s.signed_last = now;
  if (!MayKnow(node, now.size)) return;
  if (s.parts->raft().uses_locks()) world_->Count("heads checked against commit proofs");
  if (now.head != Sha256(ledger::EncodeHead(founders_->network(), ledger_.HeadAt(now.size)))) {
    world_->Violate(
        fmt::format("I-09: node {} has signed another head than its {} entries lead to", node, now.size));
  }
}

// A majority has signed what a node shows as final, and it is what the committed entries lead to.
void Checker::CheckShown(uint64_t node) {
  Seen& s = seen(node);
  const std::shared_ptr<const node::FinalHead> head = s.parts->applying().view()->head;
  if (head == nullptr || head == s.shown || world_->failed()) return;
  s.shown = head;
  const ledger::SignedHead& shown = head->signed_head;
  // A leader tells nobody of its own signature when it needs no other.
  for (const ledger::HeadSignature& signature : shown.signatures) NoteSignature(shown.head.size, signature);
  const auto verified = shown_.find(head->size());
  if (verified != shown_.end() && verified->second == shown) return;
  const auto facts = ledger_.trust().VerifyHead(shown);
  if (!facts.ok()) {
    return world_->Violate(
        fmt::format("I-09: node {} shows a final head of size {}: {}", node, head->size(), facts.message()));
  }
  // The time is compared with the signatures: the trust counts a head as older once others vote.
  std::vector<uint64_t> times;
  for (const ledger::Signer& signer : facts->signers) times.push_back(signer.time_ms);
  std::sort(times.rbegin(), times.rend());
  const uint64_t majority_at = times.at(ledger_.MembersAt(head->size()).voters().size() / 2);
  if (!ledger_.LeadsTo(shown.head) || majority_at != head->time_ms) {
    return world_->Violate(
        fmt::format("I-09: node {} shows a final head of size {} that is not that of its "
                    "entries, or with another time than a majority's",
                    node, head->size()));
  }
  shown_.insert_or_assign(head->size(), shown);
}

// The promise of signed heads: once a majority has signed a size, no majority signs a smaller one. So a final head with
// a later time never lacks a change for which a client had a receipt. The times are the world's, as clocks may be wrong.
void Checker::NoteSignature(uint64_t size, const ledger::HeadSignature& signature) {
  if (size > ledger_.size() || !signatures_.emplace(size, signature.node, signature.time_ms).second) return;
  const consensus::Configuration& members = ledger_.MembersAt(size);
  SignedSize& here = signed_sizes_[size];
  // A dishonest member may have held its signature back.
  const auto made = signed_at_.find({size, signature.node, signature.time_ms});
  here.signed_at[signature.node] = ignored_.contains(signature.node) ? 0
                                   : made != signed_at_.end()        ? made->second
                                                                     : world_->now();
  const auto voters_since = [&](Time time) {
    return static_cast<size_t>(
        std::count_if(here.signed_at.begin(), here.signed_at.end(), [&](const auto& item) {
          return item.second >= time && members.IsVoter(consensus::NodeId(item.first));
        }));
  };
  if (!here.final_since && voters_since(0) >= members.Majority()) {
    here.final_since = world_->now();
    world_->Count("heads made final");
  }
  for (auto larger = signed_sizes_.upper_bound(size); larger != signed_sizes_.end(); ++larger) {
    const std::optional<Time> since = larger->second.final_since;
    if (!since || voters_since(*since + 1) < members.Majority()) continue;
    return world_->Violate(fmt::format(
        "I-09: a majority signs the head of size {} when that of size {} is final", size, larger->first));
  }
}

}  // namespace symbolon::simulation
