#include "client/verify/paper_checker.h"

#include <algorithm>
#include <atomic>
#include <thread>
#include <tuple>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/judge/judge.h"
#include "client/nodes/patience.h"
#include "client/scans/scan.h"
#include "client/verdict/node_proofs.h"
#include "client/verify/evidence_source.h"
#include "client/verify/result_json.h"
#include "client/verify/unconfirmed.h"

namespace symbolon {
namespace {

// Calls `work` once for each number below `count`. Each thread gets at least `worth_a_thread` of them.
void OnAllCores(size_t count, size_t worth_a_thread, const std::function<void(size_t)>& work) {
  static const size_t cores = std::thread::hardware_concurrency();
  std::atomic<size_t> next = 0;
  const auto run = [&] {
    for (size_t i = next++; i < count; i = next++) work(i);
  };
  std::vector<std::jthread> others;
  for (size_t i = 1; i < std::min(cores, count / worth_a_thread); ++i) others.emplace_back(run);
  run();
}

// Another state's seal needs no connection, and a passport's look-up makes its own.
bool NeedsMembers(const ShownPaper& paper) {
  return !std::holds_alternative<papers::IcaoSeal>(paper) && !std::holds_alternative<papers::Zone>(paper);
}

// Findings from before a change of these are void.
auto BasisOf(const PostState& post) {
  return std::tuple(post.is_connected, post.trust != nullptr ? post.trust->followed_count() : 0);
}

// Answers the judge's questions until it has finished.
absl::StatusOr<CheckedPaper> FinishCheck(PaperJudge& judge, PaperEvidence& evidence, EvidenceSource& source,
                                         const CheckOptions& options) {
  while (!judge.has_finished()) {
    evidence.post = source.link().state();
    evidence.now_ms = NowMs();
    const std::optional<EvidenceQuestion> question = judge.Continue(evidence);
    if (!question) break;
    ASSIGN_OR_RETURN(const bool is_answered, source.Gather(*question, judge.paper(), options, evidence));
    if (is_answered) continue;
    evidence = {.has_awaited_connection = evidence.has_awaited_connection ||
                                          std::holds_alternative<questions::Connection>(*question)};
    judge.Restart();
  }
  if (judge.proved()) source.Remember(*judge.proved());
  return judge.TakeVerdict();
}

absl::StatusOr<CheckedPaper> CheckOnePaper(ShownPaper paper, EvidenceSource& source,
                                           const CheckOptions& options) {
  source.LookForRefusals();
  if (NeedsMembers(paper)) RETURN_IF_ERROR(source.link().RefreshIfDue());
  PaperJudge judge(std::move(paper), options);
  PaperEvidence evidence;
  return FinishCheck(judge, evidence, source, options);
}

// Checks many papers. The evidence about codes is gathered at once, and they are judged on all cores as far as it
// reaches.
class PaperBatch {
 public:
  PaperBatch(const std::vector<std::string_view>& texts, EvidenceSource& source, const CheckOptions& options)
      : source_(source), options_(options), checks_(texts.size()) {
    OnAllCores(texts.size(), kManyHashes, [&](size_t i) {
      checks_[i] = std::make_unique<Check>(DecodePaper(ReadScan(texts[i]), options.chip.any()), options);
    });
  }

  std::vector<absl::StatusOr<CheckedPaper>> Run() {
    absl::Status ready = source_.link().RefreshIfDue();
    if (ready.ok()) JudgeCodes();
    std::vector<absl::StatusOr<CheckedPaper>> papers;
    papers.reserve(checks_.size());
    for (std::unique_ptr<Check>& check : checks_) {
      papers.push_back(ready.ok() ? Finish(*check) : ready);
      check.reset();
      if (IsAway(papers.back().status())) ready = papers.back().status();  // The others need not wait again.
    }
    return papers;
  }

 private:
  static constexpr size_t kManyHashes = 1024, kManySignatures = 64;

  struct Check {
    Check(ShownPaper paper, const CheckOptions& options) : judge(std::move(paper), options) {}
    PaperJudge judge;
    PaperEvidence evidence;
  };

  void JudgeCodes() {
    std::vector<Check*> codes;
    std::vector<questions::Proof> asked_for;
    for (const std::unique_ptr<Check>& check : checks_) {
      const auto* const code = std::get_if<papers::Code>(&check->judge.paper());
      if (code == nullptr) continue;
      codes.push_back(check.get());
      asked_for.push_back({AttestationOf(code->presentation), IssuerOf(code->presentation)});
    }
    EvidenceSource::Answers asked = source_.AskAboutCodes(asked_for, options_);
    has_given_up_ = asked.has_given_up;
    const PostState post = source_.link().state();
    basis_ = BasisOf(post);
    if (post.trust == nullptr) return;
    source_.LookForRefusals();
    const uint64_t now_ms = NowMs();
    for (size_t i = 0; i < codes.size(); ++i) {
      PaperEvidence& evidence = codes[i]->evidence;
      evidence.post = post;
      evidence.now_ms = now_ms;
      if (i < asked.answers.size() && asked.answers[i])
        evidence.proof =
            Gathered<NodeProof>(NodeProof{*std::move(asked.answers[i]), /*is_from_stream=*/true});
      if (post.has_bundle) evidence.stored_status = source_.ReadStoredStatus(asked_for[i].number, options_);
    }
    OnAllCores(codes.size(), post.asks_nodes ? kManyHashes : kManySignatures,
               [&](size_t i) { codes[i]->judge.Continue(codes[i]->evidence); });
  }

  absl::StatusOr<CheckedPaper> Finish(Check& check) {
    NodeLink& link = source_.link();
    if (!check.judge.has_finished() && NeedsMembers(check.judge.paper())) {
      if (!has_given_up_ || link.state().trust == nullptr) RETURN_IF_ERROR(link.RefreshIfDue());
      if (BasisOf(link.state()) != basis_) {
        check.judge.Restart();
        check.evidence = {.proof = std::move(check.evidence.proof)};
      }
    }
    return FinishCheck(check.judge, check.evidence, source_, options_);
  }

  EvidenceSource& source_;
  const CheckOptions& options_;
  std::vector<std::unique_ptr<Check>> checks_;
  bool has_given_up_ = false;
  decltype(BasisOf({})) basis_;
};

Json PairJson(const CheckedPair& pair) {
  constexpr const char* kSubjects[] = {"paper", "passport", "comparison"};
  Json json = {{"at_fault", pair.at_fault ? Json(kSubjects[*pair.at_fault]) : Json()},
               {"paper_answer", VerdictJson({pair.paper_reason, "", std::nullopt}).at("answer")},
               {"paper_reason", pair.paper_reason.name()},
               {"passport_reason", pair.passport_reason ? pair.passport_reason->name() : "unchecked"}};
  if (pair.passport_finding) json["passport"] = passports::FindingJson(*pair.passport_finding);
  return json;
}

}  // namespace

CheckedPaper UnreadablePaper(const absl::Status& why) {
  return {{}, Join({{PaperReason::kMalformedPresentation, std::string(why.message()), std::nullopt}})};
}

Json PaperJson(const CheckedPaper& paper) {
  Json json = VerdictJson(*paper.result);
  if (paper.result->facts && !paper.passport && !paper.holder_signed && !paper.seal)
    json.update(UnconfirmedJson(*paper.result->facts));
  if (paper.holder_signed)
    json.update({{"holder_signed", true}, {"proves_holder", false}, {"not_shown", paper.not_shown}});
  if (paper.seal) json["seal"] = SealJson(*paper.seal);
  if (paper.holder) json["holder"] = HolderJson(*paper.holder);
  if (paper.pair) json["pair"] = PairJson(*paper.pair);
  if (paper.chip) json["chip"] = paper.chip->json;
  if (paper.passport) json["passport"] = passports::FindingJson(*paper.passport);
  if (paper.zone) json["passport"]["zone"] = passports::ZoneJson(*paper.zone);
  if (!paper.validity.empty()) json["validity"] = paper.validity;
  if (paper.successor) {
    json["successor"] = {{"attestation_number", paper.successor->attestation},
                         {"status", ledger::StatusName(paper.successor->status)}};
  }
  if (paper.is_training) json["training"] = true;
  if (paper.issuer_has_left) json["issuer_has_left"] = true;
  if (paper.fell_back) json["offline"] = true;
  if (paper.by_snapshot) json["by_snapshot"] = true;
  if (paper.is_list_current) json["list_is_current"] = true;
  if (paper.is_stale_online) json["clock_may_be_wrong"] = true;
  return json;
}

PaperChecker::PaperChecker(TrustSources sources, Note note)
    : source_(std::make_unique<EvidenceSource>(std::move(sources), std::move(note))) {}
PaperChecker::~PaperChecker() = default;
PaperChecker::PaperChecker(PaperChecker&&) noexcept = default;
PaperChecker& PaperChecker::operator=(PaperChecker&&) noexcept = default;

const TrustSources& PaperChecker::sources() const {
  return source_->link().sources();
}

absl::Status PaperChecker::Refresh() {
  return source_->link().Refresh();
}

absl::Status PaperChecker::RefreshIfDue() {
  return source_->link().RefreshIfDue();
}

void PaperChecker::LookForNewFiles() {
  source_->link().LookForNewFiles();
}

const ledger::Trust* PaperChecker::trust() const {
  return source_->link().trust();
}

absl::StatusOr<CheckedPaper> PaperChecker::Check(std::string_view text, const CheckOptions& options) {
  return CheckOnePaper(DecodePaper(ReadScan(text), options.chip.any()), *source_, options);
}

std::vector<absl::StatusOr<CheckedPaper>> PaperChecker::CheckAll(const std::vector<std::string_view>& texts,
                                                                 const CheckOptions& options) {
  return PaperBatch(texts, *source_, options).Run();
}

absl::StatusOr<CheckedPaper> PaperChecker::CheckWallet(const wallet::Answer& answer,
                                                       const CheckOptions& options) {
  if (!answer.presentation.ok()) return UnreadablePaper(answer.presentation.status());
  // Any other paper could be a copy.
  if (!documents::IsCredential(*answer.presentation))
    return CheckedPaper{{}, Join({{PaperReason::kNotAsAsked, "it is no SD-JWT credential", std::nullopt}})};
  return CheckOnePaper(papers::Document{*answer.presentation, &answer}, *source_, options);
}

absl::StatusOr<std::vector<passports::Finding>> PaperChecker::CheckPassports(
    const std::vector<passports::Passport>& all, const passports::AskOptions& options) {
  return source_->AskOffices(all, options);
}

absl::StatusOr<std::vector<passports::Queries>> PaperChecker::CountQueries(
    const std::vector<passports::Passport>& all, const std::string& purpose) {
  return source_->CountQueries(all, purpose);
}

absl::StatusOr<std::vector<JoinedVerdict>> PaperChecker::CheckAttestations(
    const std::vector<uint64_t>& numbers, const identity::VerifyOptions& limits) {
  ASSIGN_OR_RETURN(std::vector<Gathered<NodeProof>> proofs, source_->AskMajority(numbers));
  const CheckOptions options{.limits = limits};
  std::vector<JoinedVerdict> verdicts;
  for (size_t i = 0; i < numbers.size(); ++i) {
    PaperJudge judge(papers::Attestation{numbers[i]}, options);
    PaperEvidence evidence{.proof = std::move(proofs[i])};
    ASSIGN_OR_RETURN(CheckedPaper paper, FinishCheck(judge, evidence, *source_, options));
    verdicts.push_back(std::move(paper.result));
  }
  return verdicts;
}

}  // namespace symbolon
