#include "tests/support/traced_raft.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "consensus/protocol/protocol.h"
#include "tests/support/trace_text.h"

namespace symbolon::consensus {
namespace {

// What the configuration entries among `entries` say, as far as they can be read.
std::string ConfigurationsIn(const std::vector<Entry>& entries, const ConfigurationReader& read) {
  std::vector<std::string> items;
  for (const Entry& entry : entries) {
    if (entry.kind != EntryKind::kConfiguration || !read || !entry.data) continue;
    const absl::StatusOr<Configuration> configuration = read(*entry.data);
    if (configuration.ok()) items.push_back(fmt::format("[{},{}]", entry.index, TraceText(*configuration)));
  }
  return items.empty() ? "" : fmt::format(R"(,"configurations":[{}])", fmt::join(items, ","));
}

// How far `log` still has the entries that it had `before`. The bytes are compared, because a liar can make two entries
// of one index and term. Whatever an input has appended is not durable yet.
Index CommonEnd(const std::vector<Entry>& before, const Log& log) {
  const Index shorter = std::min(Index(before.size()), log.last().index);
  for (Index end = std::min(log.durable(), shorter); end < shorter; end = Next(end)) {
    const Entry& old = before[end.value()];
    const Entry& now = *log.InTail(Next(end));
    if (old.term != now.term || *old.data != *now.data) return end;
  }
  return shorter;
}

// What a node has signed since its last line.
using SignedClaims = std::shared_ptr<std::vector<std::string>>;

SignedClaims WatchSigning(Certifying& certifying) {
  auto claims = std::make_shared<std::vector<std::string>>();
  if (!certifying.sign) return claims;
  certifying.sign = [claims, sign = certifying.sign](const Claim& claim) {
    const Signature signature = sign(claim);
    claims->push_back(TraceText(claim, signature));
    return signature;
  };
  return claims;
}

// Passes every input on, and writes down what became of it.
class TracedRaft final : public Protocol {
 public:
  TracedRaft(Protocol&& node, TraceSink sink, ConfigurationReader read, Certifying certifying,
             SignedClaims claims, std::vector<Entry> entries)
      : Protocol(std::move(node)),
        sink_(std::move(sink)),
        read_configuration_(std::move(read)),
        certifying_(std::move(certifying)),
        claims_(std::move(claims)),
        entries_(std::move(entries)),
        written_locks_(locks()) {}

  void Tick() override {
    Protocol::Tick();
    Write(R"("input":"tick")");
  }

  absl::Status Step(Message message) override {
    const std::string input =
        fmt::format(R"("input":"step","message":{}{})",
                    TraceText(message, certifying_.check ? &certifying_ : nullptr), Context(message.body));
    absl::Status status = Protocol::Step(std::move(message));
    Write(input, status);
    return status;
  }

  absl::StatusOr<LogPosition> Propose(const EntryFactory& make) override {
    absl::StatusOr<LogPosition> position = Protocol::Propose(make);
    WriteProposal(R"("input":"propose")", position);
    return position;
  }

  absl::StatusOr<LogPosition> ProposeConfiguration(const EntryFactory& make, const Configuration& next,
                                                   bool forced) override {
    absl::StatusOr<LogPosition> position = Protocol::ProposeConfiguration(make, next, forced);
    WriteProposal(fmt::format(R"("input":"propose_configuration","configuration":{},"forced":{})",
                              TraceText(next), forced),
                  position);
    return position;
  }

  void SetDiskFull(bool full) override {
    Protocol::SetDiskFull(full);
    Write(fmt::format(R"("input":"disk_full","full":{})", full));
  }

  absl::Status ReadIndex(ReadId id) override {
    absl::Status status = Protocol::ReadIndex(id);
    Write(fmt::format(R"("input":"read_index","id":{})", id), status);
    return status;
  }

  absl::Status TransferLeadership(NodeId target) override {
    absl::Status status = Protocol::TransferLeadership(target);
    Write(fmt::format(R"("input":"transfer_leadership","target":{})", target), status);
    return status;
  }

  absl::StatusOr<Effects> TakeEffects() override {
    absl::StatusOr<Effects> effects = Protocol::TakeEffects();
    constexpr std::string_view kInput = R"("input":"take_effects")";
    if (effects.ok()) {
      Write(fmt::format("{},{}", kInput, TraceText(*effects)));
    } else {
      Write(kInput, effects.status());
    }
    return effects;
  }

  absl::Status Persisted(PersistToken token) override {
    absl::Status status = Protocol::Persisted(token);
    Write(fmt::format(R"("input":"persisted","token":{})", token), status);
    return status;
  }

  absl::Status EnterTerm(Term term) override {
    absl::Status status = Protocol::EnterTerm(term);
    Write(fmt::format(R"("input":"enter_term","term":{})", term), status);
    return status;
  }

  absl::Status Committed(LogPosition entry) override {
    absl::Status status = Protocol::Committed(entry);
    Write(fmt::format(R"("input":"committed","entry":[{},{}])", entry.index, entry.term), status);
    return status;
  }

  absl::Status Applied(Index index) override {
    absl::Status status = Protocol::Applied(index);
    Write(fmt::format(R"("input":"applied","index":{})", index), status);
    return status;
  }

 private:
  void WriteProposal(std::string_view input, const absl::StatusOr<LogPosition>& position) {
    if (!position.ok()) return Write(input, position.status());
    Write(fmt::format(R"({},"position":{})", input, TraceText(*position)));
  }

  void Write(std::string_view input, const absl::Status& status = absl::OkStatus()) {
    sink_(fmt::format(R"({{"node":{},{},"result":"{}"{}{},"state":{}}})", id(), input, TraceText(status),
                      LogChange(), LockChange(), TraceState(*this)));
  }

  // What the rules of locks need beside a message. The root is no part of the message's text, because a driver adds it.
  std::string Context(const MessageBody& body) const {
    if (!certifying_.sign) return "";
    if (const auto* append = std::get_if<AppendRequest>(&body)) {
      return fmt::format(R"(,"after":{})",
                         TraceText(Position{append->prev.index, append->prev.term, append->root}));
    }
    if (!std::holds_alternative<SignRequest>(body) && !std::holds_alternative<ProofNotice>(body)) return "";
    std::vector<std::string> ahead;
    for (const Configuration& step : certifying_.configurations_ahead()) ahead.push_back(TraceText(step));
    return fmt::format(R"(,"ahead":[{}])", fmt::join(ahead, ","));
  }

  // What the input did to the locks, and what it signed.
  std::string LockChange() {
    std::string out;
    if (locks().lock != written_locks_.lock || locks().proof != written_locks_.proof) {
      written_locks_ = locks();
      out += fmt::format(R"(,"locks":{})", TraceText(locks(), &certifying_));
    }
    if (!claims_->empty()) out += fmt::format(R"(,"signed":[{}])", fmt::join(*claims_, ","));
    claims_->clear();
    return out;
  }

  // What the input did to the log: where it was cut, and what was appended.
  std::string LogChange() {
    const Index common = CommonEnd(entries_, log());
    std::string out;
    if (common.value() < entries_.size()) out += fmt::format(R"(,"cut":{})", Next(common));
    entries_.resize(common.value());
    if (common < last().index) {
      std::vector<Entry> appended;
      for (Index i = Next(common); i <= last().index; i = Next(i)) appended.push_back(*log().InTail(i));
      out += fmt::format(R"(,"appended":{})", TraceText(appended));
      out += ConfigurationsIn(appended, read_configuration_);
      if (certifying_.sign) out += fmt::format(R"(,"leaves":{})", TraceLeaves(appended));
      entries_.insert(entries_.end(), appended.begin(), appended.end());
    }
    return out;
  }

  TraceSink sink_;
  ConfigurationReader read_configuration_;
  Certifying certifying_;
  SignedClaims claims_;
  // The log and the locks when the last line was written.
  std::vector<Entry> entries_;
  Locks written_locks_;
};

// What the process found on its disk; nullopt if it cannot be read.
std::optional<std::vector<Entry>> StoredLog(const LogView& view) {
  const Index last = view.LastIndex();
  std::vector<Entry> entries;
  while (entries.size() < last.value()) {
    absl::StatusOr<std::vector<Entry>> read = view.Read(Index(entries.size() + 1), last, size_t{1} << 20);
    if (!read.ok() || read->empty()) return std::nullopt;
    entries.insert(entries.end(), read->begin(), read->end());
  }
  return entries;
}

}  // namespace

std::string TraceHeader(bool closed, const std::vector<std::string_view>& proven) {
  return fmt::format(R"({{"trace":"symbolon-consensus","version":1,"closed":{}{}}})", closed,
                     proven.empty() ? "" : fmt::format(R"(,"proven":["{}"])", fmt::join(proven, R"(",")")));
}

std::string TraceProof(const Message& message) {
  return fmt::format(R"({{"node":{},"input":"proof","from":{},"proof":{},"result":"ok"}})", message.to,
                     message.from, TraceText(*message.proof));
}

absl::StatusOr<std::unique_ptr<Raft>> CreateTraced(const TraceSink& sink, Options options,
                                                   HardState hard_state, const LogView* view) {
  if (!sink) return Raft::Create(std::move(options), hard_state, view);
  const ConfigurationReader read = options.read_configuration;
  const std::optional<std::vector<Entry>> log = StoredLog(*view);
  const SignedClaims claims = WatchSigning(options.certifying);
  const Certifying certifying = options.certifying;
  std::string start = fmt::format(
      R"("node":{},"input":"start","options":{},"genesis":{},"hard_state":{},"applied":{},"committed":{},"log":{}{})",
      options.id, TraceText(options), TraceText(options.genesis), TraceText(hard_state), options.applied,
      std::max(options.applied, options.committed), log ? TraceText(*log) : "null",
      log ? ConfigurationsIn(*log, read) : "");
  absl::StatusOr<std::unique_ptr<Raft>> raft = Raft::Create(std::move(options), hard_state, view);
  if (!raft.ok()) {
    sink(fmt::format(R"({{{},"result":"{}"}})", start, TraceText(raft.status())));
    return raft;
  }
  if (certifying.sign && log)
    start +=
        fmt::format(R"(,"leaves":{},"locks":{})", TraceLeaves(*log), TraceText((*raft)->locks(), nullptr));
  sink(fmt::format(R"({{{},"result":"ok","state":{}}})", start, TraceState(**raft)));
  return std::make_unique<TracedRaft>(static_cast<Protocol&&>(**raft), sink, read, certifying, claims,
                                      log.value_or(std::vector<Entry>()));
}

}  // namespace symbolon::consensus
