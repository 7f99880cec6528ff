#include "office/tagging/tag_published.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <future>

#include "base/status_macros.h"
#include "client/nodes/send.h"
#include "ledger/entries/batch_limits.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/entries/tag_transaction.h"
#include "office/admission/known.h"
#include "office/executor/lookup_tags.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/outbox/tag_notes.h"

namespace symbolon::office {
namespace {

constexpr int kRetryForMs = 120'000;

absl::Status SendTags(Registrar& registrar, const AttestedBatch& batch, const ledger::TagLists& tags) {
  const ClientProfile& profile = registrar.profile();
  ASSIGN_OR_RETURN(const SigningKey key, LoadBatchKey(profile));
  api::Client& client = registrar.client();
  ledger::TagTransaction transaction;
  transaction.network = registrar.trust().network();
  transaction.issuer = profile.agency;
  transaction.key_id = profile.batch_key_id;
  transaction.first_attestation_number = batch.first_attestation.value();
  transaction.count = batch.count;
  transaction.tag_root = TagRoot(tags);
  ASSIGN_OR_RETURN(transaction.sequence, client.NextSequence(transaction.issuer, transaction.key_id));
  const Bytes signed_bytes = ledger::SignTagTransaction(transaction, key);
  RETURN_IF_ERROR(key.Failure());
  Writer body;
  tags.Write(body);
  return SendSigned(client, registrar.trust(), signed_bytes, kRetryForMs,
                    [&] { return client.SubmitTags(signed_bytes, body.bytes()); })
      .status();
}

files::FileDescriptor OpenKeyFolder(const ClientProfile& profile) {
  const auto folder = std::filesystem::path(profile.batch_key_file).parent_path() / ".";
  return files::FileDescriptor(open(folder.c_str(), O_RDONLY | O_CLOEXEC));
}

// By record type and profile: the entry that has brought its newest key.
using KeyAges = std::map<std::pair<uint16_t, uint16_t>, uint64_t>;

KeyAges AgesOfKeys(Registrar& registrar) {
  KeyAges since;
  std::vector<ledger::LookupKey> before;
  for (const Bytes& header : registrar.trust().followed()) {
    const ledger::DecodedEntry entry = ledger::DecodeEntry(header, {});
    const ledger::Decision* const decision = entry.payload.decision();
    const auto* const change =
        decision == nullptr ? nullptr : std::get_if<ledger::ChangeLookup>(&decision->proposal.action);
    if (change == nullptr || change->agency != registrar.profile().agency) continue;
    for (const ledger::LookupKey& key : change->rules.keys) {
      if (std::ranges::count(before, key) == 0) since[{key.record_type, key.profile}] = entry.header.index;
    }
    before = change->rules.keys;
  }
  return since;
}

// While the tags of one batch are computed, those of the one before are sent, and the next one is read.
class Tagger {
 public:
  Tagger(Vault& vault, Registrar& registrar, const TagOptions& options)
      : vault_(vault),
        registrar_(registrar),
        options_(options),
        keys_(registrar.LookupKeys()),
        notes_(vault, MarkOfKeys(vault, keys_)) {}

  absl::StatusOr<TaggedRecords> Run() {
    ASSIGN_OR_RETURN(end_, vault_.records().NextId());
    if (options_.only_due) {
      RETURN_IF_ERROR(Pass(TagPass::kDue));
      return TaggedRecords{tagged_, 0};
    }
    RETURN_IF_ERROR(notes_.RaiseWatermark());
    // What another server has begun comes second: it may have been killed.
    if (vault_.is_on_server()) RETURN_IF_ERROR(Pass(TagPass::kOrdinaryNotBegun));
    // A revoked duplicate must not be found before its survivor.
    for (const TagPass pass : {TagPass::kOrdinary, TagPass::kLimited, TagPass::kDue})
      RETURN_IF_ERROR(Pass(pass));
    RETURN_IF_ERROR(notes_.RaiseWatermark());
    ASSIGN_OR_RETURN(const uint64_t all, notes_.CountAll());
    return TaggedRecords{tagged_, all - std::min(all, tagged_)};
  }

 private:
  struct Job {
    BatchToTag batch;
    std::vector<std::optional<HeldRecord>> records{};
    std::map<RecordId, TagLimit> limits{};
    std::vector<OfficeLookupKey> missing{};
    std::future<absl::StatusOr<MadeTags>> tags{};  // the last member: its end waits for the thread

    TagLimit LimitAt(size_t i) const {
      return limits.contains(batch.first + i) ? limits.at(batch.first + i) : TagLimit();
    }
    bool HasDue() const {
      return std::ranges::any_of(limits, [](const auto& one) { return one.second.is_due; });
    }
    // The program that has attested them may have been killed before it told the ledger.
    bool AwaitsRevocation() const {
      return std::ranges::any_of(limits, [&](const auto& one) {
        const std::optional<HeldRecord>& held = records[one.first - batch.first];
        if (one.second.awaits_status) return true;
        return held && held->standing != Standing::kValid && held->standing != Standing::kEnded;
      });
    }
  };

  absl::Status Pass(TagPass pass) {
    if (keys_.empty()) return absl::OkStatus();
    below_ = end_;
    for (std::unique_ptr<Job> job, next;; job = std::move(next)) {
      ASSIGN_OR_RETURN(next, NextJob(pass));
      ASSIGN_OR_RETURN(MadeTags made, job ? job->tags.get() : MadeTags());
      if (next && made.left_out.ok()) next->tags = std::async(std::launch::async, Compute, next.get());
      if (job) RETURN_IF_ERROR(Send(*job, std::move(made)));
      if (!next) return absl::OkStatus();
    }
  }

  // Null at the end.
  absl::StatusOr<std::unique_ptr<Job>> NextJob(TagPass pass) {
    while (true) {
      done_ = std::max(done_, end_ - below_);
      goes_on_ = goes_on_ && options_.on_progress(done_, end_ - kFirstRecord);
      if (!goes_on_) break;
      ASSIGN_OR_RETURN(std::optional<BatchToTag> batch, notes_.Take(options_.from, below_, pass));
      if (!batch) break;
      below_ = batch->first;
      auto job = std::make_unique<Job>(Job{*std::move(batch)});
      ASSIGN_OR_RETURN(const ledger::SignedBatch sent, ledger::DecodeSignedBatch(job->batch.signed_batch));
      ASSIGN_OR_RETURN(std::vector<OfficeLookupKey> keys,
                       LoadLookupKeys(registrar_.profile(), registrar_.trust(), sent.header.record_type));
      if (keys.empty() && pass != TagPass::kDue) RETURN_IF_ERROR(notes_.NoteDone(below_));
      if (keys.empty()) continue;
      ASSIGN_OR_RETURN(job->records, vault_.records().RecordsOf(job->batch.first, job->batch.count));
      ASSIGN_OR_RETURN(job->limits, TagLimits(vault_).Of(job->batch));
      if (job->AwaitsRevocation()) continue;
      RETURN_IF_ERROR(FindMissing(std::move(keys), sent.header, *job));
      if (!job->missing.empty()) return job;
      RETURN_IF_ERROR(NoteDone(*job));
    }
    return nullptr;
  }

  // If nobody can be found by a key, the batch needs random tags all the same: nodes call it untagged, unless it has got some tags
  // since that key came.
  absl::Status FindMissing(std::vector<OfficeLookupKey> keys, const ledger::BatchHeader& header, Job& job) {
    const auto since = [&](const OfficeLookupKey& key) {
      return since_[{header.record_type, key.profile->id}];
    };
    uint64_t tagged_after = header.has_tags() ? job.batch.entry_index : 0;
    std::vector<std::optional<bool>> has;
    for (const OfficeLookupKey& key : keys) {
      ASSIGN_OR_RETURN(has.emplace_back(), HasTags(job, key, header));
      if (has.back().value_or(false)) tagged_after = std::max(tagged_after, since(key));
    }
    for (size_t i = 0; i < keys.size(); ++i) {
      if (!has[i].value_or(since(keys[i]) <= tagged_after)) job.missing.push_back(std::move(keys[i]));
    }
    return absl::OkStatus();
  }

  // Whether the ledger has tags of this key for the batch. One record tells it for all, unless it has so many newer namesakes that no node
  // shows it by this tag. Empty: nobody can be found by this key.
  absl::StatusOr<std::optional<bool>> HasTags(const Job& job, const OfficeLookupKey& key,
                                              const ledger::BatchHeader& header) {
    const bool has_due = job.HasDue();
    for (size_t i = 0; i < job.records.size(); ++i) {
      const std::optional<HeldRecord>& held = job.records[i];
      const TagLimit limit = job.LimitAt(i);
      if (!held || !Allows(limit.scope, *key.profile, held->record) || limit.is_due != has_due) continue;
      std::vector<Bytes> inputs = identity::LookupInputs(*key.profile, held->record, held->number);
      if (inputs.empty()) continue;
      Digest trait_key{};
      const auto tag = LookupTagOf(key, inputs[0], &trait_key);
      for (Bytes& input : inputs) sodium_memzero(input.data(), input.size());
      RETURN_IF_ERROR(tag.status());
      std::vector<ledger::LookupTag> tags = {{key.profile->id, *tag}};
      if (identity::TraitOf(*key.profile, held->record) == identity::kVisaKind)
        tags.push_back({key.profile->id, lookup::TraitTag(trait_key, identity::kVisaKind)});
      ASSIGN_OR_RETURN(
          const std::vector<api::TagMatch> matches,
          registrar_.client().FindTags(header.issuer, tags, {api::Freshness::Mode::kLinearizable, 0}));
      const uint64_t number = job.batch.first_attestation.value() + i;
      if (std::ranges::find(matches, number, &api::TagMatch::attestation_number) != matches.end())
        return true;
      if (matches.size() < api::kMaxTagMatches) return false;
    }
    return std::nullopt;
  }

  static absl::StatusOr<MadeTags> Compute(const Job* job) {
    constexpr int kLowestPriority = 19;
    setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()),
                kLowestPriority);  // the threads that it starts inherit that
    std::vector<const identity::Record*> contents;
    std::vector<ByteView> numbers;
    std::vector<TagScope> scopes;
    for (const std::optional<HeldRecord>& held : job->records) {
      scopes.push_back(job->LimitAt(scopes.size()).scope);
      contents.push_back(held ? &held->record : nullptr);
      numbers.push_back(held ? ByteView(held->number) : ByteView());
    }
    return MakeLookupTags(job->missing, contents, std::move(numbers), std::move(scopes));
  }

  absl::Status Send(const Job& job, MadeTags made) {
    if (made.lists[0].empty()) return made.left_out;
    RETURN_IF_ERROR(registrar_.Relock());
    const absl::Status sent = SendWithKey(job, std::move(made));
    registrar_.Unlock();
    return sent;
  }

  absl::Status SendWithKey(const Job& job, MadeTags made) {
    ASSIGN_OR_RETURN(const bool is_done, notes_.IsDone(job.batch.first));
    if (is_done && !job.HasDue()) return absl::OkStatus();
    RETURN_IF_ERROR(FollowMembers(registrar_.client(), registrar_.trust()).status());
    if (registrar_.LookupKeys() != keys_)
      return absl::AbortedError("the agency has other look-up keys now: run `symbolon records tag` again");
    RETURN_IF_ERROR(LeaveOutErased(job, made));
    ASSIGN_OR_RETURN(const ledger::TagLists tags, ledger::TagLists::Make(std::move(made.lists)));
    RETURN_IF_ERROR(SendTags(registrar_, job.batch, tags));
    RETURN_IF_ERROR(vault_.network().CountTransaction());
    RETURN_IF_ERROR(made.left_out);
    tagged_ += job.batch.count;
    return NoteDone(job);
  }

  absl::Status NoteDone(const Job& job) {
    RETURN_IF_ERROR(TagLimits(vault_).NoteTagged(job.limits));
    return notes_.NoteDone(job.batch.first);
  }

  // Others have had the key since the records were read.
  absl::Status LeaveOutErased(const Job& job, MadeTags& made) {
    ASSIGN_OR_RETURN(const uint64_t kept, notes_.CountKept(job.batch));
    if (std::cmp_equal(kept,
                       std::ranges::count_if(job.records, [](const auto& held) { return held.has_value(); })))
      return absl::OkStatus();
    ASSIGN_OR_RETURN(const auto now, vault_.records().RecordsOf(job.batch.first, job.batch.count));
    for (size_t i = 0; i < now.size(); ++i) {
      if (now[i]) continue;
      for (ledger::LookupTag& tag : made.lists[i]) randombytes_buf(tag.tag.data(), tag.tag.size());
    }
    return absl::OkStatus();
  }

  Vault& vault_;
  Registrar& registrar_;
  const TagOptions& options_;
  const std::vector<ledger::LookupKey> keys_;
  KeyAges since_ = AgesOfKeys(registrar_);
  TagNotes notes_;
  RecordId end_{}, below_{};
  uint64_t done_ = 0, tagged_ = 0;
  bool goes_on_ = true;
};

}  // namespace

absl::StatusOr<TaggedRecords> TagPublished(Vault& vault, Registrar& registrar, const TagOptions& options) {
  RETURN_IF_ERROR(FollowMembers(registrar.client(), registrar.trust()).status());
  absl::StatusOr<TaggedRecords> done;
  RETURN_IF_ERROR(
      registrar.WithoutKey([&] { return (done = Tagger(vault, registrar, options).Run()).status(); }));
  return done;
}

void TagWhatIsDue(Vault& vault, Registrar& registrar) {
  if (registrar.profile().tags_later) return;
  const auto first = TagLimits(vault).FirstDueBatch();
  const absl::Status tagged =
      first.ok() && *first ? TagPublished(vault, registrar, {.from = **first, .only_due = true}).status()
                           : first.status();
  if (tagged.ok()) return;
  registrar.profile().note("warning: look-ups miss some records until you run `symbolon records tag`: " +
                           std::string(tagged.message()));
}

// A low priority is not enough: it counts only within a control group, and the nodes work for the tags, too. This lock ends with its
// process, and is independent of the flock() by which programs take turns. If it fails, only speed is lost.
files::FileDescriptor PauseBackgroundTagging(const ClientProfile& profile) {
  files::FileDescriptor folder = OpenKeyFolder(profile);
  struct flock lock = {};
  lock.l_type = F_RDLCK;
  fcntl(folder.get(), F_OFD_SETLK, &lock);
  return folder;
}

bool IsBackgroundTaggingPaused(const ClientProfile& profile) {
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  return fcntl(OpenKeyFolder(profile).get(), F_OFD_GETLK, &lock) == 0 && lock.l_type == F_RDLCK;
}

absl::StatusOr<std::set<std::string>> LookUpsThatFind(Vault& vault, Registrar& registrar, RecordId id) {
  FollowMembers(registrar.client(), registrar.trust()).IgnoreError();  // Restricting needs no network.
  ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
  ASSIGN_OR_RETURN(const TagScope scope, TagLimits(vault).ScopeOf(id));
  std::set<std::string> names;
  for (const ledger::LookupKey& key : registrar.LookupKeys()) {
    const identity::LookupProfile* const by = identity::FindLookupProfile(key.profile);
    if (by == nullptr || key.record_type != held.record.type->type || !Allows(scope, *by, held.record))
      continue;
    if (!identity::LookupInputs(*by, held.record, held.number).empty()) names.emplace(by->name);
  }
  return names;
}

}  // namespace symbolon::office
