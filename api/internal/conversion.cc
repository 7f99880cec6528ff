#include "api/internal/conversion.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"

namespace symbolon::api::internal {
namespace {

absl::StatusOr<Transaction> CheckedTransaction(Transaction::Kind kind, std::string&& signed_bytes,
                                               std::string&& body) {
  if (signed_bytes.empty() || signed_bytes.size() > kMaxSignedBytes) {
    return absl::InvalidArgumentError(fmt::format("the signed bytes have {} bytes; 1 to {} are allowed",
                                                  signed_bytes.size(), kMaxSignedBytes));
  }
  if (body.size() > kMaxBodyBytes) {
    return absl::InvalidArgumentError(
        fmt::format("the body has {} bytes; at most {} are allowed", body.size(), kMaxBodyBytes));
  }
  const bool has_body = kind == Transaction::Kind::kBatch || kind == Transaction::Kind::kTags;
  if (!has_body && !body.empty()) return absl::InvalidArgumentError("only batches and tags have a body");
  return Transaction{kind, std::move(signed_bytes), std::move(body)};
}

// One of several byte strings of the same length. The caller has compared the lengths.
template <size_t N>
std::array<uint8_t, N> Fixed(const std::string& bytes) {
  std::array<uint8_t, N> out{};
  std::copy(bytes.begin(), bytes.end(), out.begin());
  return out;
}

template <typename Field>
bool AllHave(const Field& field, size_t size) {
  return std::all_of(field.begin(), field.end(),
                     [size](const std::string& bytes) { return bytes.size() == size; });
}

absl::Status TooManyLookups(const char* what) {
  return absl::InvalidArgumentError(
      fmt::format("1 to {} {} in one call, of 32 bytes each", kMaxLookups, what));
}

void WriteWarning(const Warning& warning, v1::Warning* out) {
  out->set_urgent(warning.urgent);
  out->set_what(warning.what);
  out->set_remedy(warning.remedy);
  out->set_reason(warning.reason);
}

Warning ReadWarning(const v1::Warning& in) {
  return {.urgent = in.urgent(), .what = in.what(), .remedy = in.remedy(), .reason = in.reason()};
}

}  // namespace

void Write(const Freshness& freshness, v1::Freshness* out) {
  switch (freshness.mode) {
    case Freshness::Mode::kAny:
      out->set_any(true);
      return;
    case Freshness::Mode::kAtLeast:
      out->set_at_least_index(freshness.index);
      return;
    case Freshness::Mode::kLinearizable:
      out->set_linearizable(true);
      return;
  }
}

absl::StatusOr<Freshness> Read(const v1::Freshness& in) {
  switch (in.mode_case()) {
    case v1::Freshness::MODE_NOT_SET:
      return Freshness{};
    case v1::Freshness::kAny:
      if (!in.any()) return absl::InvalidArgumentError("freshness: `any` is either true or left out");
      return Freshness{};
    case v1::Freshness::kAtLeastIndex:
      return Freshness{Freshness::Mode::kAtLeast, in.at_least_index()};
    case v1::Freshness::kLinearizable:
      if (!in.linearizable())
        return absl::InvalidArgumentError("freshness: `linearizable` is either true or left out");
      return Freshness{Freshness::Mode::kLinearizable, 0};
  }
  return absl::InvalidArgumentError("freshness: unknown mode");
}

void Write(const AsOf& as_of, v1::AsOf* out) {
  out->set_applied_index(as_of.applied_index);
  out->set_applied_time_ms(as_of.applied_time_ms);
}

AsOf Read(const v1::AsOf& in) {
  return {in.applied_index(), in.applied_time_ms()};
}

absl::StatusOr<AttestationStatus> Read(v1::AttestationStatus in) {
  if (!v1::AttestationStatus_IsValid(in)) {
    return absl::DataLossError(
        "the node answered a status that this version does not know: upgrade this program");
  }
  return static_cast<AttestationStatus>(in);
}

void Write(Submitted submitted, v1::SubmitReply* out) {
  out->set_receipt(std::move(submitted.receipt));
  out->set_existing(submitted.existing);
  out->set_first_attestation(submitted.first_attestation);
  out->set_attestation_count(submitted.attestation_count);
  out->set_entry_index(submitted.entry_index);
}

Submitted Read(v1::SubmitReply&& in) {
  return {std::move(*in.mutable_receipt()), in.existing(), in.first_attestation(), in.attestation_count(),
          in.entry_index()};
}

absl::StatusOr<Transaction> Read(v1::SubmitBatchRequest&& in) {
  return CheckedTransaction(Transaction::Kind::kBatch, std::move(*in.mutable_signed_batch()),
                            std::move(*in.mutable_body()));
}

absl::StatusOr<Transaction> Read(v1::SubmitTagsRequest&& in) {
  return CheckedTransaction(Transaction::Kind::kTags, std::move(*in.mutable_signed_transaction()),
                            std::move(*in.mutable_body()));
}

absl::StatusOr<Transaction> Read(v1::SubmitStatusRequest&& in) {
  return CheckedTransaction(Transaction::Kind::kStatus, std::move(*in.mutable_signed_transaction()), {});
}

absl::StatusOr<Transaction> Read(v1::SubmitDecisionRequest&& in) {
  return CheckedTransaction(Transaction::Kind::kGovernance, std::move(*in.mutable_decision()), {});
}

absl::StatusOr<Transaction> Read(v1::ForwardRequest&& in) {
  constexpr Transaction::Kind kKinds[] = {Transaction::Kind::kBatch, Transaction::Kind::kStatus,
                                          Transaction::Kind::kGovernance, Transaction::Kind::kTags};
  if (std::none_of(std::begin(kKinds), std::end(kKinds),
                   [&](auto kind) { return in.kind() == static_cast<uint32_t>(kind); })) {
    return absl::InvalidArgumentError("only what clients submit is forwarded");
  }
  return CheckedTransaction(static_cast<Transaction::Kind>(in.kind()), std::move(*in.mutable_signed_bytes()),
                            std::move(*in.mutable_body()));
}

void Write(const Transaction& transaction, v1::ForwardRequest* out) {
  out->set_kind(static_cast<uint32_t>(transaction.kind));
  out->set_signed_bytes(transaction.signed_bytes);
  out->set_body(transaction.body);
}

void Write(Verified verified, v1::VerifyReply* out) {
  out->set_status(static_cast<v1::AttestationStatus>(verified.status));
  Write(verified.as_of, out->mutable_as_of());
  out->set_proof(std::move(verified.proof));
  out->set_commitment(std::move(verified.commitment));
  out->set_revocation(std::move(verified.revocation));
}

absl::StatusOr<Verified> Read(v1::VerifyReply&& in) {
  Verified verified;
  ASSIGN_OR_RETURN(verified.status, Read(in.status()));
  verified.as_of = Read(in.as_of());
  verified.proof = std::move(*in.mutable_proof());
  verified.commitment = std::move(*in.mutable_commitment());
  verified.revocation = std::move(*in.mutable_revocation());
  return verified;
}

void Write(const LookupQuestion& question, v1::EvaluateRequest* out) {
  out->set_record_type(question.record_type);
  out->set_profile(question.profile);
  out->set_epoch(question.epoch);
  out->set_purpose(question.purpose);
  out->set_journal_size(question.journal_size);
  for (const Digest& element : question.blinded) out->add_blinded(Bytes(View(element)));
}

absl::StatusOr<LookupQuestion> Read(const v1::EvaluateRequest& in) {
  if (in.record_type() > 0xffff || in.profile() > 0xffff) {
    return absl::InvalidArgumentError("record_type and profile are at most 65535");
  }
  if (in.purpose().empty() || in.purpose().size() > kMaxPurposeLength) {
    return absl::InvalidArgumentError(fmt::format("purpose: 1 to {} characters", kMaxPurposeLength));
  }
  if (in.blinded().empty() || in.blinded_size() > static_cast<int>(kMaxLookups) ||
      !AllHave(in.blinded(), sizeof(Digest))) {
    return TooManyLookups("blinded elements");
  }
  LookupQuestion question{.record_type = static_cast<uint16_t>(in.record_type()),
                          .profile = static_cast<uint16_t>(in.profile()),
                          .epoch = in.epoch(),
                          .purpose = in.purpose(),
                          .blinded = {},
                          .journal_size = in.journal_size()};
  for (const std::string& element : in.blinded()) question.blinded.push_back(Fixed<32>(element));
  return question;
}

void Write(LookupAnswer answer, v1::EvaluateReply* out) {
  for (const Digest& element : answer.evaluated) out->add_evaluated(Bytes(View(element)));
  for (const Signature& proof : answer.proofs) out->add_proofs(Bytes(View(proof)));
  out->set_left_today(answer.left_today);
  out->set_incomplete(answer.incomplete);
  out->set_journal_head(std::move(answer.journal_head));
  for (const Digest& hash : answer.journal_proof) out->add_journal_proof(Bytes(View(hash)));
}

absl::StatusOr<LookupAnswer> Read(v1::EvaluateReply&& in) {
  if (!AllHave(in.evaluated(), sizeof(Digest)) || !AllHave(in.proofs(), sizeof(Signature)) ||
      !AllHave(in.journal_proof(), sizeof(Digest))) {
    return absl::DataLossError("the node answered elements or proofs of a wrong length");
  }
  LookupAnswer answer;
  for (const std::string& element : in.evaluated()) answer.evaluated.push_back(Fixed<32>(element));
  for (const std::string& proof : in.proofs()) answer.proofs.push_back(Fixed<64>(proof));
  answer.left_today = in.left_today();
  answer.incomplete = in.incomplete();
  answer.journal_head = std::move(*in.mutable_journal_head());
  for (const std::string& hash : in.journal_proof()) answer.journal_proof.push_back(Fixed<32>(hash));
  return answer;
}

void Write(const std::vector<ledger::LookupTag>& tags, v1::FindTagsRequest* out) {
  for (const ledger::LookupTag& tag : tags) {
    v1::Tag* t = out->add_tags();
    t->set_profile(tag.profile);
    t->set_tag(Bytes(View(tag.tag)));
  }
}

absl::StatusOr<std::vector<ledger::LookupTag>> ReadTags(const v1::FindTagsRequest& in) {
  std::vector<ledger::LookupTag> tags;
  for (const v1::Tag& tag : in.tags()) {
    if (tag.profile() > 0xffff || tag.tag().size() != sizeof(Digest)) return TooManyLookups("tags");
    tags.push_back({static_cast<uint16_t>(tag.profile()), Fixed<32>(tag.tag())});
  }
  if (tags.empty() || tags.size() > kMaxLookups) return TooManyLookups("tags");
  if (in.issuer().empty())
    return absl::InvalidArgumentError("issuer: name the agency that has made the tags");
  return tags;
}

void Write(std::vector<TagMatch> matches, v1::FindTagsReply* out) {
  for (TagMatch& match : matches) {
    v1::TagMatch* m = out->add_matches();
    m->set_tag(match.tag);
    m->set_attestation_number(match.attestation_number);
    Write(std::move(match.attestation), m->mutable_attestation());
    m->set_tag_proof(std::move(match.tag_proof));
  }
}

absl::StatusOr<std::vector<TagMatch>> ReadMatches(v1::FindTagsReply&& in, size_t tags) {
  std::vector<TagMatch> matches;
  for (v1::TagMatch& match : *in.mutable_matches()) {
    if (match.tag() >= tags) return absl::DataLossError("the node found a tag that was not asked for");
    ASSIGN_OR_RETURN(Verified attestation, Read(std::move(*match.mutable_attestation())));
    matches.push_back({.tag = match.tag(),
                       .attestation_number = match.attestation_number(),
                       .attestation = std::move(attestation),
                       .tag_proof = std::move(*match.mutable_tag_proof())});
  }
  return matches;
}

void Write(JournalPage page, v1::JournalPage* out) {
  out->set_day(page.day);
  out->set_lines(std::move(page.lines));
  out->set_head(std::move(page.head));
}

JournalPage Read(v1::JournalPage&& in) {
  return {in.day(), std::move(*in.mutable_lines()), std::move(*in.mutable_head())};
}

void Write(const std::vector<Digest>& proof, v1::ProofReply* out) {
  for (const Digest& hash : proof) out->add_hashes(Bytes(View(hash)));
}

absl::StatusOr<std::vector<Digest>> Read(const v1::ProofReply& in) {
  if (in.hashes_size() > kMaxProofHashes)
    return absl::DataLossError("the node answered a proof of too many hashes");
  std::vector<Digest> proof;
  for (const std::string& hash : in.hashes()) {
    if (hash.size() != sizeof(Digest))
      return absl::DataLossError("the node answered a hash that is not 32 bytes long");
    std::copy(hash.begin(), hash.end(), proof.emplace_back().begin());
  }
  return proof;
}

void Write(NewestHead newest, v1::GetHeadReply* out) {
  out->set_head(std::move(newest.head));
  out->set_checkpoint(std::move(newest.checkpoint));
  for (Bytes& evidence : newest.evidence) out->add_evidence(std::move(evidence));
  for (Bytes& note : newest.cosigned) out->add_cosigned(std::move(note));
  v1::NodeReport& report = *out->mutable_report();
  report.set_certificate_end_ms(newest.report.certificate_end_ms);
  report.set_does_lookups(newest.report.does_lookups);
  for (const uint16_t type : newest.report.untagged_types) report.add_untagged_types(type);
  for (const uint64_t node : newest.report.old_copies) report.add_old_copies(node);
  report.set_incarnation(newest.report.incarnation);
  report.set_mark_writes(newest.report.mark_writes);
  report.set_unfit(newest.report.is_unfit);
}

NewestHead Read(v1::GetHeadReply&& in) {
  const v1::NodeReport& report = in.report();
  return {std::move(*in.mutable_head()),
          std::move(*in.mutable_checkpoint()),
          {std::make_move_iterator(in.mutable_evidence()->begin()),
           std::make_move_iterator(in.mutable_evidence()->end())},
          {report.certificate_end_ms(),
           report.does_lookups(),
           {report.untagged_types().begin(), report.untagged_types().end()},
           {report.old_copies().begin(), report.old_copies().end()},
           report.incarnation(),
           report.mark_writes(),
           report.unfit()},
          {in.cosigned().begin(), in.cosigned().end()}};
}

void Write(LedgerEntry entry, v1::LedgerEntry* out) {
  out->set_header(std::move(entry.header));
  out->set_body(std::move(entry.body));
  out->set_verdict(entry.verdict);
}

LedgerEntry Read(v1::LedgerEntry&& in) {
  return {std::move(*in.mutable_header()), std::move(*in.mutable_body()), in.verdict()};
}

void Write(MembershipState membership, v1::GetMembershipReply* out) {
  out->set_applied_index(membership.applied_index);
  out->set_registry_version(membership.registry_version);
  out->set_decided_at(membership.decided_at);
  out->set_in_force_at(membership.in_force_at);
  out->set_carried_out(membership.carried_out);
  out->set_waits_for(std::move(membership.waits_for));
  for (Bytes& header : membership.headers) out->add_headers(std::move(header));
}

MembershipState Read(v1::GetMembershipReply&& in) {
  MembershipState membership{.applied_index = in.applied_index(),
                             .registry_version = in.registry_version(),
                             .decided_at = in.decided_at(),
                             .in_force_at = in.in_force_at(),
                             .carried_out = in.carried_out(),
                             .waits_for = std::move(*in.mutable_waits_for()),
                             .headers = {}};
  for (std::string& header : *in.mutable_headers()) membership.headers.push_back(std::move(header));
  return membership;
}

void Write(const NodeState& state, v1::GetNodeStatusReply* out) {
  out->set_node_name(state.node_name);
  out->set_node_number(state.node_number);
  out->set_role(state.role);
  out->set_term(state.term);
  out->set_leader_name(state.leader_name);
  out->set_last_index(state.last_index);
  out->set_commit_index(state.commit_index);
  out->set_applied_index(state.applied_index);
  out->set_attestation_count(state.attestation_count);
  out->set_head_size(state.head_size);
  out->set_head_time_ms(state.head_time_ms);
  out->set_voters(state.voters);
  out->set_voters_reachable(state.voters_reachable);
  out->set_failures_tolerable(state.failures_tolerable);
  out->set_liars_tolerable(state.liars_tolerable);
  for (const PeerState& peer : state.peers) {
    v1::PeerStatus* p = out->add_peers();
    p->set_name(peer.name);
    p->set_number(peer.number);
    p->set_address(peer.address);
    p->set_reachable(peer.reachable);
    p->set_match_index(peer.match_index);
    p->set_kind(peer.kind);
    p->set_caught_up(peer.caught_up);
    p->set_agency(peer.agency);
    p->set_outdated(peer.outdated);
    p->set_last_contact_ms(peer.last_contact_ms);
    p->set_problem(peer.problem);
  }
  out->set_version(state.version);
  out->set_last_error(state.last_error);
  out->set_kind(state.kind);
  out->set_registry_version(state.registry_version);
  out->set_change_under_way(state.change_under_way);
  out->set_waits_for(state.waits_for);
  out->set_rules(state.rules);
  out->set_standing(state.standing);
  for (const Warning& warning : state.warnings) WriteWarning(warning, out->add_warnings());
  for (const Warning& warning : state.advice) WriteWarning(warning, out->add_advice());
  for (const CertificateEnd& certificate : state.certificates) {
    v1::CertificateEnd* c = out->add_certificates();
    c->set_name(certificate.name);
    c->set_time_ms(certificate.time_ms);
  }
}

NodeState Read(const v1::GetNodeStatusReply& in) {
  NodeState state;
  state.node_name = in.node_name();
  state.node_number = in.node_number();
  state.role = in.role();
  state.term = in.term();
  state.leader_name = in.leader_name();
  state.last_index = in.last_index();
  state.commit_index = in.commit_index();
  state.applied_index = in.applied_index();
  state.attestation_count = in.attestation_count();
  state.head_size = in.head_size();
  state.head_time_ms = in.head_time_ms();
  state.voters = in.voters();
  state.voters_reachable = in.voters_reachable();
  state.failures_tolerable = in.failures_tolerable();
  state.liars_tolerable = in.liars_tolerable();
  for (const v1::PeerStatus& p : in.peers()) {
    state.peers.push_back({.name = p.name(),
                           .number = p.number(),
                           .address = p.address(),
                           .reachable = p.reachable(),
                           .match_index = p.match_index(),
                           .kind = p.kind(),
                           .caught_up = p.caught_up(),
                           .agency = p.agency(),
                           .outdated = p.outdated(),
                           .last_contact_ms = p.last_contact_ms(),
                           .problem = p.problem()});
  }
  state.version = in.version();
  state.last_error = in.last_error();
  state.kind = in.kind();
  state.registry_version = in.registry_version();
  state.change_under_way = in.change_under_way();
  state.waits_for = in.waits_for();
  state.rules = in.rules();
  state.standing = in.standing();
  for (const v1::Warning& warning : in.warnings()) state.warnings.push_back(ReadWarning(warning));
  for (const v1::Warning& warning : in.advice()) state.advice.push_back(ReadWarning(warning));
  for (const v1::CertificateEnd& c : in.certificates()) {
    state.certificates.push_back({.name = c.name(), .time_ms = c.time_ms()});
  }
  return state;
}

}  // namespace symbolon::api::internal
