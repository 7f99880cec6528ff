#include "api/internal/consensus_conversion.h"

#include <fmt/format.h>

#include <limits>

#include "base/status_macros.h"

namespace symbolon::api::internal {
namespace {

using consensus::Index;
using consensus::NodeId;
using consensus::Term;

void Set(v1::LogPosition* out, const consensus::LogPosition& p) {
  out->set_index(p.index.value());
  out->set_term(p.term.value());
}

void Set(v1::ConsensusEntry* out, const consensus::Entry& entry) {
  out->set_term(entry.term.value());
  out->set_kind(static_cast<uint32_t>(entry.kind));
  out->set_header(entry.data->header);
  out->set_body(entry.data->body);
}

consensus::LogPosition Position(const v1::LogPosition& p) {
  return {Index(p.index()), Term(p.term())};
}

// Zeros stand for "not said", and are not sent.
template <size_t N>
std::string BytesOf(const std::array<uint8_t, N>& value) {
  return value == std::array<uint8_t, N>() ? std::string() : std::string(View(value));
}

// One overload per kind of body, each naming all of its members: neither a new kind nor a new member compiles
// until it has its place here.
struct BodyWriter {
  v1::ConsensusMessage& out;

  void operator()(const consensus::PreVoteRequest& b) const {
    const auto& [last, lock] = b;
    Set(out.mutable_pre_vote_request()->mutable_last(), last);
    if (lock != consensus::LogPosition()) Set(out.mutable_pre_vote_request()->mutable_lock(), lock);
  }
  void operator()(const consensus::PreVoteReply& b) const {
    const auto& [granted] = b;
    out.mutable_pre_vote_reply()->set_granted(granted);
  }
  void operator()(const consensus::VoteRequest& b) const {
    const auto& [last, transfer, lock] = b;
    Set(out.mutable_vote_request()->mutable_last(), last);
    out.mutable_vote_request()->set_transfer(transfer);
    if (lock != consensus::LogPosition()) Set(out.mutable_vote_request()->mutable_lock(), lock);
  }
  void operator()(const consensus::VoteReply& b) const {
    const auto& [granted] = b;
    out.mutable_vote_reply()->set_granted(granted);
  }
  void operator()(const consensus::AppendRequest& b) const {
    const auto& [prev, entries, commit, round, match, root] = b;
    v1::AppendRequest* append = out.mutable_append_request();
    Set(append->mutable_prev(), prev);
    append->mutable_entries()->Reserve(static_cast<int>(entries.size()));
    for (const consensus::Entry& entry : entries) Set(append->add_entries(), entry);
    append->set_commit(commit.value());
    append->set_round(round);
    append->set_match(match.value());
    append->set_root(BytesOf(root));
  }
  void operator()(const consensus::AppendReply& b) const {
    const auto& [accepted, last, partial, prev, hint, round, recovering, full] = b;
    v1::AppendReply* reply = out.mutable_append_reply();
    reply->set_accepted(accepted);
    reply->set_last(last.value());
    reply->set_partial(partial);
    reply->set_prev(prev.value());
    Set(reply->mutable_hint(), hint);
    reply->set_round(round);
    reply->set_recovering(recovering);
    reply->set_full(full);
  }
  void operator()(const consensus::Heartbeat& b) const {
    const auto& [commit, round, match] = b;
    v1::Heartbeat* heartbeat = out.mutable_heartbeat();
    heartbeat->set_commit(commit.value());
    heartbeat->set_round(round);
    heartbeat->set_match(match.value());
  }
  void operator()(const consensus::HeartbeatReply& b) const {
    const auto& [round] = b;
    out.mutable_heartbeat_reply()->set_round(round);
  }
  void operator()(const consensus::ReadRequest& b) const {
    const auto& [id] = b;
    out.mutable_read_request()->set_id(id);
  }
  void operator()(const consensus::ReadReply& b) const {
    const auto& [id, confirmed, index] = b;
    v1::ReadReply* reply = out.mutable_read_reply();
    reply->set_id(id);
    reply->set_confirmed(confirmed);
    reply->set_index(index.value());
  }
  void operator()(const consensus::TimeoutNow&) const { out.mutable_timeout_now(); }
  void operator()(const consensus::Removed& b) const {
    const auto& [position] = b;
    Set(out.mutable_removed()->mutable_position(), position);
  }
  void operator()(const consensus::ApplicationMessage& b) const {
    const auto& [bytes, rules] = b;
    out.set_application(bytes);
    out.set_rules(rules);
  }
  void operator()(const consensus::ProofRequest&) const { out.mutable_proof_request(); }
  void operator()(const consensus::SignRequest& b) const {
    const auto& [named, certificate, proof, again, held, path] = b;
    Writer positions;
    Write(named, positions);
    Write(certificate, positions);
    Write(proof, positions);
    v1::SignRequest* request = out.mutable_sign_request();
    request->set_positions(positions.Take());
    request->set_again(again);
    request->set_held(held.value());
    for (const Digest& hash : path) request->mutable_path()->append(View(hash));
  }
  void operator()(const consensus::SignReply& b) const {
    const auto& [ack, lock, locked_at] = b;
    v1::SignReply* reply = out.mutable_sign_reply();
    reply->set_ack_index(ack.index.value());
    reply->set_ack_signature(BytesOf(ack.signature));
    reply->set_lock_index(lock.index.value());
    reply->set_lock_signature(BytesOf(lock.signature));
    Set(reply->mutable_locked_at(), locked_at);
  }
  void operator()(const consensus::ProofNotice& b) const {
    const auto& [proof] = b;
    Writer bytes;
    Write(proof, bytes);
    out.set_proof_notice(bytes.Take());
  }
};

absl::Status Bad(const std::string& what) {
  return absl::InvalidArgumentError("consensus message: " + what);
}

template <size_t N>
absl::Status ReadBytes(const std::string& in, const char* what, std::array<uint8_t, N>* out) {
  if (in.empty()) return absl::OkStatus();
  if (in.size() != N) return Bad(fmt::format("{} of a wrong length", what));
  std::copy(in.begin(), in.end(), out->begin());
  return absl::OkStatus();
}

absl::StatusOr<consensus::Entry> ReadEntry(v1::ConsensusEntry& in, Index index) {
  if (in.kind() > static_cast<uint32_t>(consensus::EntryKind::kConfiguration))
    return Bad("entry of an unknown kind");
  if (in.term() == 0) return Bad("entry without a term");
  if (in.header().empty() || in.header().size() > kMaxEntryHeaderBytes) {
    return Bad(fmt::format("an entry's header has 1 to {} bytes", kMaxEntryHeaderBytes));
  }
  if (in.body().size() > kMaxEntryBodyBytes) {
    return Bad(fmt::format("an entry's body has at most {} bytes", kMaxEntryBodyBytes));
  }
  consensus::Entry entry;
  entry.index = index;
  entry.term = Term(in.term());
  entry.kind = static_cast<consensus::EntryKind>(in.kind());
  entry.data = std::make_shared<const consensus::EntryData>(
      consensus::EntryData{std::move(*in.mutable_header()), std::move(*in.mutable_body())});
  return entry;
}

absl::StatusOr<consensus::MessageBody> ReadAppend(v1::AppendRequest& in, Term term) {
  if (in.entries_size() > kMaxEntriesPerMessage) {
    return Bad(fmt::format("at most {} entries in one message", kMaxEntriesPerMessage));
  }
  if (in.prev().index() > std::numeric_limits<uint64_t>::max() - kMaxEntriesPerMessage) {
    return Bad("prev.index past the end of numbers");
  }
  consensus::AppendRequest append;
  append.prev = Position(in.prev());
  append.entries.reserve(static_cast<size_t>(in.entries_size()));
  Term at = append.prev.term;
  for (v1::ConsensusEntry& e : *in.mutable_entries()) {
    // Terms never fall along a log, and a leader has no entry of a term past its own (Raft paper 5.3).
    if (Term(e.term()) < at || Term(e.term()) > term) return Bad("entry's term out of order");
    at = Term(e.term());
    ASSIGN_OR_RETURN(consensus::Entry entry, ReadEntry(e, append.prev.index + append.entries.size() + 1));
    append.entries.push_back(std::move(entry));
  }
  append.commit = Index(in.commit());
  append.round = in.round();
  append.match = Index(in.match());
  RETURN_IF_ERROR(ReadBytes(in.root(), "root", &append.root));
  return append;
}

absl::StatusOr<consensus::MessageBody> ReadSignRequest(const v1::SignRequest& in) {
  constexpr size_t kLongestPath = 128;
  Reader positions(in.positions(), "sign request");
  consensus::SignRequest request{.named = consensus::ReadPosition(positions),
                                 .certificate = ReadCertificate(positions, consensus::Claim::Kind::kAck),
                                 .proof = ReadCertificate(positions, consensus::Claim::Kind::kLock),
                                 .again = in.again(),
                                 .held = Index(in.held())};
  RETURN_IF_ERROR(positions.ExpectEnd());
  Reader path(in.path(), "path of a sign request");
  request.path.resize(std::min(in.path().size() / sizeof(Digest), kLongestPath));
  for (Digest& hash : request.path) hash = path.Fixed32("hash");
  RETURN_IF_ERROR(path.ExpectEnd());
  return request;
}

absl::StatusOr<consensus::MessageBody> ReadSignReply(const v1::SignReply& in) {
  consensus::SignReply reply{.ack = {Index(in.ack_index())},
                             .lock = {Index(in.lock_index())},
                             .locked_at = Position(in.locked_at())};
  RETURN_IF_ERROR(ReadBytes(in.ack_signature(), "signature", &reply.ack.signature));
  RETURN_IF_ERROR(ReadBytes(in.lock_signature(), "signature", &reply.lock.signature));
  return reply;
}

absl::StatusOr<consensus::MessageBody> ReadProofNotice(const std::string& in) {
  Reader bytes(in, "commit proof");
  consensus::ProofNotice notice{ReadCertificate(bytes, consensus::Claim::Kind::kLock)};
  RETURN_IF_ERROR(bytes.ExpectEnd());
  return notice;
}

absl::StatusOr<consensus::MessageBody> ReadBody(v1::ConsensusMessage& in) {
  switch (in.body_case()) {
    case v1::ConsensusMessage::kPreVoteRequest:
      return consensus::PreVoteRequest{Position(in.pre_vote_request().last()),
                                       Position(in.pre_vote_request().lock())};
    case v1::ConsensusMessage::kPreVoteReply:
      return consensus::PreVoteReply{in.pre_vote_reply().granted()};
    case v1::ConsensusMessage::kVoteRequest:
      return consensus::VoteRequest{Position(in.vote_request().last()), in.vote_request().transfer(),
                                    Position(in.vote_request().lock())};
    case v1::ConsensusMessage::kVoteReply:
      return consensus::VoteReply{in.vote_reply().granted()};
    case v1::ConsensusMessage::kAppendRequest:
      return ReadAppend(*in.mutable_append_request(), Term(in.term()));
    case v1::ConsensusMessage::kAppendReply: {
      const v1::AppendReply& r = in.append_reply();
      return consensus::AppendReply{.accepted = r.accepted(),
                                    .last = Index(r.last()),
                                    .partial = r.partial(),
                                    .prev = Index(r.prev()),
                                    .hint = Position(r.hint()),
                                    .round = r.round(),
                                    .recovering = r.recovering(),
                                    .full = r.full()};
    }
    case v1::ConsensusMessage::kHeartbeat:
      return consensus::Heartbeat{Index(in.heartbeat().commit()), in.heartbeat().round(),
                                  Index(in.heartbeat().match())};
    case v1::ConsensusMessage::kHeartbeatReply:
      return consensus::HeartbeatReply{in.heartbeat_reply().round()};
    case v1::ConsensusMessage::kReadRequest:
      return consensus::ReadRequest{in.read_request().id()};
    case v1::ConsensusMessage::kReadReply:
      return consensus::ReadReply{in.read_reply().id(), in.read_reply().confirmed(),
                                  Index(in.read_reply().index())};
    case v1::ConsensusMessage::kTimeoutNow:
      return consensus::TimeoutNow{};
    case v1::ConsensusMessage::kRemoved:
      return consensus::Removed{Position(in.removed().position())};
    case v1::ConsensusMessage::kApplication:
      if (in.application().size() > kMaxApplicationBytes) return Bad("application message too long");
      return consensus::ApplicationMessage{std::move(*in.mutable_application()), in.rules()};
    case v1::ConsensusMessage::kProofRequest:
      return consensus::ProofRequest{};
    case v1::ConsensusMessage::kSignRequest:
      return ReadSignRequest(in.sign_request());
    case v1::ConsensusMessage::kSignReply:
      return ReadSignReply(in.sign_reply());
    case v1::ConsensusMessage::kProofNotice:
      return ReadProofNotice(in.proof_notice());
    case v1::ConsensusMessage::BODY_NOT_SET:
      break;
  }
  return Bad("no body, or one of an unknown kind");
}

}  // namespace

v1::ConsensusMessage ToProto(const consensus::Message& message, const Digest& network) {
  const auto& [from, to, term, body, incarnation, proof, signature] = message;
  v1::ConsensusMessage out;
  out.set_network(Bytes(View(network)));
  out.set_from(from.value());
  out.set_to(to.value());
  out.set_term(term.value());
  out.set_incarnation(incarnation);
  if (proof != nullptr) out.set_proof(consensus::EncodeVoteProof(proof.get()));
  out.set_signature(BytesOf(signature));
  std::visit(BodyWriter{out}, body);
  return out;
}

absl::StatusOr<consensus::Message> FromProto(v1::ConsensusMessage&& message, const Link& link) {
  if (message.network() != View(link.network)) return Bad("of another network");
  if (message.from() != link.from) return Bad("sender is not the node of the certificate");
  if (message.to() != link.to) return Bad("addressed to another node");
  consensus::Message read;
  read.from = NodeId(message.from());
  read.to = NodeId(message.to());
  read.term = Term(message.term());
  read.incarnation = message.incarnation();
  ASSIGN_OR_RETURN(read.proof, consensus::DecodeVoteProof(message.proof()));
  RETURN_IF_ERROR(ReadBytes(message.signature(), "signature", &read.signature));
  ASSIGN_OR_RETURN(read.body, ReadBody(message));
  return read;
}

}  // namespace symbolon::api::internal
