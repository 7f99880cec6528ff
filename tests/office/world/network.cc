#include "tests/office/world/network.h"

#include <mutex>

#include "http/client.h"
#include "identity/canonical/lookup_profile.h"
#include "identity/catalogue/catalogue.h"
#include "ledger/checkpoint/checkpoint.h"
#include "ledger/journal/journal_head.h"
#include "ledger/proofs/statement.h"
#include "lookup/voprf.h"
#include "node/answering/untagged_batches.h"
#include "tests/office/world/node.h"
#include "tests/office/world/violation.h"

namespace symbolon::world {

using ledger::fixtures::TestNetwork;

struct Federation::Shared {
  struct Agency {
    node::UntaggedBatches untagged;
    ledger::MemoryTree journal{};
    std::map<uint64_t, Bytes> lists{};
    bool has_lagged = false;
  };

  // Indexes the entry that was appended last.
  void Index() {
    TheMachine().true_ms = network.ledger.now_ms();
    const auto& last = network.ledger.entries().back();
    const ledger::DecodedEntry entry = ledger::DecodeEntry(last.header, last.body);
    for (Agency& agency : agencies) agency.untagged.Take(entry);
    const ledger::TagLists* const lists = entry.payload.tag_lists();
    for (uint32_t i = 0; lists != nullptr && i < lists->size(); ++i) {
      for (const ledger::LookupTag& tag : lists->at(i))
        tagged[tag.tag][TaggedRunOf(entry.header)->first_number + i] = entry.header.index;
    }
  }

  void Decide(ledger::Action action) {
    auto& book = network.ledger;
    const Bytes proposal =
        ledger::EncodeProposal({book.network().id(), book.state().membership().version, std::move(action)});
    const auto signature =
        SignProposal(proposal, book.state().registry().stewards[0], TestNetwork::StewardKey(0));
    Append({ledger::Kind::kGovernance, ledger::EncodeDecision(proposal, {signature}), "", 0});
  }

  void Append(const ledger::fixtures::TestTransaction& transaction) {
    const auto outcome = network.ledger.Append(transaction);
    Demand(outcome.verdict == ledger::Verdict::kAccepted, std::string(VerdictName(outcome.verdict)));
    Index();
  }

  Network network;
  std::array<Agency, 2> agencies{
      {{node::UntaggedBatches(kAgencies[kHome])}, {node::UntaggedBatches(kAgencies[kHost])}}};
  std::map<Digest, std::map<uint64_t, uint64_t, std::greater<>>> tagged{};  // entries, by tag and attestation
  std::map<std::string, std::string> pages{};
  std::mutex signing{};  // the voters are asked for statements at the same time
};

namespace {

Federation::Shared* the_federation = nullptr;

std::string NodeNameOf(State state) {
  return std::string(kAgencies[state]) + "-1";
}

lookup::KeyPair LookupKeyOf(State state, uint16_t type, uint16_t profile) {
  return lookup::DeriveKeyPair(LookupSeedOf(state), lookup::KeyInfo({kAgencies[state], type, profile, 1}));
}

ledger::LookupRules LookupsOf(State state) {
  constexpr std::pair<const char*, const char*> kWays[] = {{"birth", "certificate"},
                                                           {"death", "certificate"},
                                                           {"marriage", "certificate"},
                                                           {"travel_document", "zone"},
                                                           {"travel_document", "document"}};
  ledger::LookupRules rules;
  for (const auto& [type_name, by] : kWays) {
    const uint16_t type = identity::FindRecordType(type_name)->type,
                   profile = identity::FindLookupProfile(by)->id;
    rules.keys.push_back({type, profile, 1, LookupKeyOf(state, type, profile).public_key});
    rules.budgets.push_back({"", type, profile, kPurpose, 100'000});
    rules.budgets.push_back({kAgencies[state], type, profile, std::string(ledger::kTaggingPurpose), 100'000});
  }
  SortLookupRules(rules);
  return rules;
}

ledger::Genesis GenesisOf(int generation, const std::string& agreement) {
  ledger::Genesis genesis = TestNetwork(2, ledger::fixtures::kDay, /*issue_all=*/true).genesis();
  genesis.origin += std::to_string(generation);
  genesis.created_ms = TheMachine().true_ms;
  if (!agreement.empty()) genesis.agreement = Sha256(agreement);
  for (const State state : {kHome, kHost}) {
    ledger::Agency& agency = genesis.registry.agencies[state];
    agency.id = kAgencies[state];
    agency.ca_certificate = Must(api::CertificateDer(AuthorityOf(state).certificate));
    agency.nodes = {ledger::fixtures::MakeNode(state + 1, ledger::NodeKind::kVoter, NodeNameOf(state))};
    agency.batch_keys[1] = {ledger::FirstKeyOf(1),
                            TestNetwork::BatchKeyOf(state, ledger::FirstKeyOf(1)).public_key()};
  }
  genesis.registry.stewards = {{kAgencies[kHome], 1, TestNetwork::StewardKey(0).public_key()}};
  genesis.registry.steward_threshold = 1;
  SortRegistry(genesis.registry);
  return genesis;
}

// Adds proofs, statements, tags and look-ups to a node that takes transactions.
class ProvingNode final : public SubmittingNode {
 public:
  ProvingNode(Federation::Shared& shared, world::State state)
      : SubmittingNode(shared.network),
        shared_(shared),
        own_(shared.agencies[state]),
        book_(shared.network.ledger),
        state_(state) {}

  std::string NodeName() const override { return NodeNameOf(state_); }
  absl::StatusOr<Bytes> Genesis() override { return book_.network().genesis_bytes(); }

  absl::StatusOr<api::NewestHead> Head() override {
    const ledger::SignedHead head = book_.SignedNow();
    const ledger::Checkpoint end{book_.network().genesis().origin, head.head.size, head.head.ledger_root};
    return api::NewestHead{EncodeSignedHead(book_.network().id(), head),
                           Must(SignCheckpoint(end, ledger::fixtures::LogKeyOf(NodeName())))};
  }

  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first, uint64_t second) override {
    return book_.tree().Consistency(first, second);
  }

  absl::StatusOr<api::MembershipState> Membership(uint64_t after_index) override {
    api::MembershipState members;
    for (const uint64_t index : book_.state().membership().history) {
      if (index > after_index) members.headers.push_back(book_.entries()[index - 1].header);
    }
    return members;
  }

  absl::StatusOr<api::Submitted> SubmitTags(const Bytes& bytes, const Bytes& body) override {
    return Submit({ledger::Kind::kTags, bytes, body, 0},
                  Must(ledger::DecodeSignedTagTransaction(bytes)).transaction);
  }

  absl::Status PutStatusList(uint64_t list, const Bytes& token) override {
    RETURN_IF_ERROR(Power());
    shared_.pages[fmt::format("{}/{}", ListsUrlOf(state_), list)] = own_.lists[list] = token;
    return Power();
  }

  // It answers as node/answering/recent_changes.cc does.
  api::MissedChange FirstMissedBy(const api::ListScope& list) const {
    const auto& entries = book_.entries();
    const auto is_in_list = [&](const ledger::StatusChange& change) {
      if (change.attestation_number < list.first || change.attestation_number >= list.end) return false;
      const uint64_t index = Must(book_.attestations().BatchOf(change.attestation_number))->entry_index;
      const ledger::EntryHeader entry = Must(ledger::DecodeEntryHeader(entries[index - 1].header));
      return ledger::OfficeOfKey(Must(ledger::DecodeSignedBatch(entry.payload)).header.key_id) == list.office;
    };
    for (size_t i = list.entry; i < entries.size(); ++i) {
      const ledger::EntryHeader header = Must(ledger::DecodeEntryHeader(entries[i].header));
      if (header.kind != ledger::Kind::kStatus || entries[i].outcome.verdict != ledger::Verdict::kAccepted)
        continue;
      const auto sent = Must(ledger::DecodeSignedStatusTransaction(header.payload)).transaction;
      if (sent.issuer == list.agency && std::ranges::any_of(sent.changes, is_in_list))
        return {entries.size(), header.index, header.time_ms};
    }
    return {entries.size()};
  }

  absl::StatusOr<Bytes> ReadSnapshot(api::SnapshotPart part) override {
    if (part.kind == api::SnapshotPart::Kind::kMissedChange) return FirstMissedBy(*part.scope).Encode();
    if (part.kind != api::SnapshotPart::Kind::kStatusLists) return absl::UnimplementedError("no snapshots");
    const auto list = own_.lists.lower_bound(part.number);
    return list == own_.lists.end() ? "" : fmt::format("{} {}\n", list->first, list->second);
  }

  absl::StatusOr<api::Verified> Verify(uint64_t number, api::Freshness freshness) override {
    ASSIGN_OR_RETURN(api::Verified answer, SubmittingNode::Verify(number, freshness));
    if (answer.status == api::AttestationStatus::kUnknown) return answer;
    answer.proof = EncodeAttestationProof(book_.MakeProof(number));
    answer.commitment = View(book_.CommitmentOf(number));
    return answer;
  }

  absl::Status VerifyMany(
      const std::vector<uint64_t>& numbers, api::Freshness freshness,
      const std::function<void(size_t, absl::StatusOr<api::Verified>)>& on_reply) override {
    for (size_t i = 0; i < numbers.size(); ++i) on_reply(i, Verify(numbers[i], freshness));
    return absl::OkStatus();
  }

  absl::StatusOr<std::vector<Bytes>> SignStatements(const std::vector<uint64_t>& numbers) override {
    const std::lock_guard lock(shared_.signing);
    // Once in a longer history, both voters are a moment behind the node that has acknowledged a record.
    constexpr uint64_t kLateAttestation = 10;
    if (numbers == std::vector{kLateAttestation} && !std::exchange(own_.has_lagged, true))
      return std::vector{Bytes()};
    std::vector<Bytes> all;
    for (const uint64_t number : numbers) {
      const uint64_t index = Must(book_.attestations().BatchOf(number))->entry_index;
      const auto entry = Must(ledger::DecodeEntryHeader(book_.entries()[index - 1].header));
      const auto batch = Must(ledger::DecodeSignedBatch(entry.payload)).header;
      const ledger::Statement said{number,
                                   book_.CommitmentOf(number),
                                   batch.issuer,
                                   batch.record_type,
                                   batch.version,
                                   entry.time_ms,
                                   *book_.state().StatusOf(number),
                                   book_.state().membership().voters_index};
      const auto signature = ledger::SignHead(EncodeStatement(batch.network, said), state_ + 1,
                                              book_.now_ms(), ledger::fixtures::LogKeyOf(NodeName()));
      all.push_back(ledger::EncodeSignedStatement(batch.network, {said, {signature}}));
    }
    return all;
  }

  absl::StatusOr<api::LookupAnswer> Evaluate(const api::LookupQuestion& question) override {
    const auto key = LookupKeyOf(state_, question.record_type, question.profile);
    const lookup::Evaluation done = Must(BlindEvaluate(key, question.blinded));
    ledger::MemoryTree& journal = own_.journal;
    journal.Append(question.blinded[0]);
    const auto is_ended = [&](uint64_t first, uint32_t count) {
      while (count > 0 && book_.state().StatusOf(first + count - 1) == ledger::Status::kRevoked) --count;
      return count == 0;
    };
    const Bytes head = Must(ledger::SignJournalHead(
        {journal.size(), journal.Root(), book_.now_ms() / 1000}, book_.network().genesis(), NodeName(),
        ledger::fixtures::KeyNamed("cosigning key of " + NodeName())));
    return api::LookupAnswer{done.elements,
                             done.proofs,
                             100'000,
                             head,
                             question.journal_size == 0
                                 ? ledger::Proof()
                                 : journal.Consistency(question.journal_size, journal.size()),
                             !own_.untagged.FindsAll(question.record_type, question.profile, is_ended)};
  }

  absl::StatusOr<std::vector<api::TagMatch>> FindTags(const std::string&,
                                                      const std::vector<ledger::LookupTag>& tags,
                                                      api::Freshness, api::AsOf*) override {
    std::vector<api::TagMatch> all;
    for (uint32_t i = 0; i < tags.size(); ++i) {
      const size_t most = all.size() + api::kMaxTagMatches;
      for (const auto& [number, index] : shared_.tagged[tags[i].tag]) {
        if (all.size() < most)
          all.push_back(
              {i, number, Must(Verify(number, {})), EncodeTagProof(book_.MakeTagProof(index, number))});
      }
    }
    return all;
  }

 private:
  Federation::Shared& shared_;
  Federation::Shared::Agency& own_;
  ledger::fixtures::TestLedger& book_;
  const world::State state_;
};

}  // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): the signature is that of api::Client::Create.
absl::StatusOr<std::unique_ptr<api::Client>> CreateClient(api::ClientOptions options) asm(
    "__wrap__ZN8symbolon3api6Client6CreateENS0_13ClientOptionsE");
absl::StatusOr<std::unique_ptr<api::Client>> CreateClient(api::ClientOptions options) {
  return std::make_unique<ProvingNode>(*the_federation,
                                       options.node_name == NodeNameOf(kHome) ? kHome : kHost);
}
// NOLINTEND(performance-unnecessary-value-param)

absl::StatusOr<http::Answer> AskWeb(const http::Request& request) asm(
    "__wrap__ZN8symbolon4http3AskERKNS0_7RequestE");
absl::StatusOr<http::Answer> AskWeb(const http::Request& request) {
  // A search in OpenCRVS has a single page.
  if (request.body.find(R"("offset":1)") != Bytes::npos) return http::Answer{200, R"({"results":[]})"};
  const auto page = the_federation->pages.find(request.url);
  return page == the_federation->pages.end() ? http::Answer{404, ""} : http::Answer{200, page->second};
}

const api::GeneratedAuthority& AuthorityOf(State state) {
  const auto create = [](State of) {
    return Must(api::CreateAuthority(kAgencies[of], ledger::fixtures::kStartTime, 3650));
  };
  static const std::array both = {create(kHome), create(kHost)};
  return both[state];
}

Secret<32> LookupSeedOf(State state) {
  return Secret<32>(Sha256(NodeNameOf(state)));
}

std::string ListsUrlOf(State state) {
  return fmt::format("https://state{}.invalid/statuslists", int{state});
}

Federation::Federation(int generation, const std::string& agreement)
    : shared_(new Shared{{.ledger = ledger::fixtures::TestLedger(GenesisOf(generation, agreement))}}) {
  the_federation = shared_.get();
  shared_->network.on_entry = [this](const ledger::EntryHeader& entry) {
    shared_->Index();
    if (on_entry) on_entry(entry);
  };
  ledger().AppendNoOp();
  for (const State state : {kHome, kHost})
    shared_->Decide(ledger::ChangeLookup{kAgencies[state], LookupsOf(state)});
}

Federation::~Federation() = default;

// A ledger's state cannot be copied, so this replays its entries.
static std::unique_ptr<Federation::Shared> CopyOf(const Federation::Shared& shared) {
  const ledger::fixtures::TestLedger& original = shared.network.ledger;
  std::unique_ptr<Federation::Shared> copy(
      new Federation::Shared{{ledger::fixtures::TestLedger(original.network().genesis()),
                              shared.network.entry_of_transaction, shared.network.on_entry},
                             shared.agencies,
                             shared.tagged,
                             shared.pages});
  ledger::fixtures::TestLedger& replayed = copy->network.ledger;
  for (const auto& entry : original.entries()) replayed.AppendBytes(entry.header, entry.body);
  replayed.Wait(original.now_ms() - replayed.now_ms());
  return copy;
}

std::shared_ptr<const Federation::Shared> Federation::Copy() const {
  return CopyOf(*shared_);
}

void Federation::GoBackTo(const Shared& copy) {
  shared_ = CopyOf(copy);
  the_federation = shared_.get();
  TheMachine().true_ms = ledger().now_ms();
}

ledger::fixtures::TestLedger& Federation::ledger() {
  return shared_->network.ledger;
}

void Federation::RenewKey(State state, uint32_t key_id) {
  ledger::Agency agency = *ledger().state().registry().FindAgency(kAgencies[state]);
  agency.nodes.clear();
  agency.lookup = {};
  std::erase_if(agency.batch_keys, [](const auto& key) { return key.valid_until != ledger::kOpenEnd; });
  for (ledger::BatchKey& key : agency.batch_keys) {
    const uint32_t id = key.id == key_id ? key_id + 1 : key.id;
    key = {id, TestNetwork::BatchKeyOf(state, id).public_key()};
  }
  shared_->Decide(ledger::ChangeAgency{agency});
}

void Federation::ForgeStatus(State state, uint32_t key_id, const ledger::StatusChange& change) {
  const uint64_t sequence = ledger().state().ExpectedSequence(kAgencies[state], key_id);
  const ledger::StatusTransaction forged{
      ledger().network().id(), kAgencies[state], key_id, sequence, {change}};
  shared_->Append(
      {ledger::Kind::kStatus, SignStatusTransaction(forged, TestNetwork::BatchKeyOf(state, key_id)), "", 0});
}

void Federation::ForgeBirth(State state, uint32_t key_id) {
  ledger::fixtures::BatchOptions options;
  options.key_id = key_id;
  options.sequence = ledger().state().ExpectedSequence(kAgencies[state], key_id);
  const ledger::BatchBody body = ledger::fixtures::MakeBody(options);
  ledger::BatchHeader header = ledger::fixtures::MakeBatchHeader(ledger().network(), options, body);
  header.issuer = kAgencies[state];
  shared_->Append({ledger::Kind::kBatch, SignBatch(header, TestNetwork::BatchKeyOf(state, key_id)),
                   EncodeBatchBody(body), 1});
}

void Federation::Wait(uint64_t ms) {
  ledger().Wait(ms);
  TheMachine().true_ms = ledger().now_ms();
}

std::string Federation::Checkpoint() {
  return Must(ProvingNode(*shared_, kHome).Head()).checkpoint;
}

void Federation::Serve(const std::string& url, std::string body) {
  shared_->pages[url] = std::move(body);
}

}  // namespace symbolon::world
