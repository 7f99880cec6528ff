#include "client/verify/paper_checker.h"

#include <chrono>
#include <utility>

#include "base/status_macros.h"
#include "client/check_address.h"
#include "client/connect.h"
#include "client/documents/check_document.h"
#include "client/files.h"
#include "client/offline/post_link.h"
#include "client/patience.h"
#include "client/verify/online.h"
#include "client/verify/result_json.h"
#include "client/verify/unconfirmed.h"

namespace symbolon {
namespace {

// Long enough to get past one node that is down.
constexpr std::chrono::seconds kWaitForNodes{3};

// With profile and trust bundle in one folder, what was asked for online also serves offline.
std::string ListsBeside(const std::string& file) {
  return (Path(file).parent_path() / "statuslists").string();
}

}  // namespace

CheckedPaper UnreadablePaper(const absl::Status& why) {
  return {.result = {ledger::Verdict::kMalformedPresentation, std::string(why.message()), std::nullopt}};
}

Json PaperJson(const CheckedPaper& paper) {
  Json json = VerdictJson(paper.result);
  if (paper.result.facts && !paper.passport) json.update(UnconfirmedJson(*paper.result.facts));
  if (paper.chip) json["chip"] = paper.chip->json;
  if (paper.passport) json["passport"] = passports::FindingJson(*paper.passport);
  if (paper.zone) json["passport"]["zone"] = passports::ZoneJson(*paper.zone);
  if (paper.issuer_has_left) json["issuer_has_left"] = true;
  if (paper.fell_back) json["offline"] = true;
  if (paper.by_snapshot) json["by_snapshot"] = true;
  return json;
}

absl::StatusOr<PaperChecker::Connection> PaperChecker::Reach(const TrustSources& sources, const Note& note,
                                                             std::unique_ptr<api::Client> open,
                                                             const std::string& first_node) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(sources.profile, note));
  if (sources.by_snapshot && sources.link == nullptr) {
    RETURN_IF_ERROR(offline::SyncFromNodes({sources.bundle, sources.profile}, {.note = note}).status());
  }
  // Another agency's node learns what is checked here, so the first node gets a new chance.
  if (open && open->NodeName() == first_node) {
    auto trust = LoadTrust(profile, *open);
    if (trust.ok()) return Connection{std::move(open), first_node, *std::move(trust)};
    if (IsAway(trust.status()))
      return trust.status();  // otherwise the profile may have a new certificate by now
  }
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  std::string first = client->NodeName();
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile, *client));
  return Connection{std::move(client), std::move(first), std::move(trust)};
}

absl::Status PaperChecker::Take(absl::StatusOr<Connection> reached) {
  if (IsAway(reached.status()) && !sources_.bundle.empty()) {
    if (sources_.link != nullptr) sources_.link->Wake(/*is_away=*/true);
    return ReadBundle();
  }
  trust_.reset();
  RETURN_IF_ERROR(reached.status());
  client_ = std::move(reached->client);
  first_node_ = std::move(reached->first_node);
  trust_ = std::move(reached->trust);
  lists_.emplace(ListsBeside(sources_.profile), /*online=*/true);
  if (!sources_.bundle.empty()) statuses_.emplace(sources_.bundle, *trust_, note_);
  return absl::OkStatus();
}

absl::Status PaperChecker::Refresh() {
  trust_.reset();
  if (sources_.profile.empty()) return ReadBundle();
  if (sources_.link != nullptr) return RefreshInTime();
  return Take(Reach(sources_, note_, std::move(client_), first_node_));
}

absl::Status PaperChecker::ReadFilesAgain() {
  if (sources_.bundle.empty() || !trust_) return absl::OkStatus();
  if (!client_) return ReadBundle();
  statuses_.emplace(sources_.bundle, *trust_, note_);
  return absl::OkStatus();
}

absl::Status PaperChecker::RefreshInTime() {
  const auto ends_within = [this](std::chrono::seconds time) {
    return reaching_.wait_for(time) == std::future_status::ready;
  };
  // Its connection is of use, but what it has learned may be hours old.
  if (reaching_.valid() && ends_within({})) {
    if (auto late = reaching_.get(); late.ok()) {
      client_ = std::move(late->client);
      first_node_ = std::move(late->first_node);
    }
  }
  if (sources_.link->state().offline && ReadBundle().ok()) return absl::OkStatus();
  if (!reaching_.valid()) {
    reaching_ = std::async(std::launch::async, &Reach, sources_, note_, std::move(client_), first_node_);
    if (ends_within(kWaitForNodes)) return Take(reaching_.get());
    sources_.link->Wake(/*is_away=*/false);
  }
  return ReadBundle().ok() ? absl::OkStatus() : Take(reaching_.get());
}

absl::Status PaperChecker::ReadBundle() {
  client_.reset();
  trust_.reset();
  if (sources_.bundle.empty()) return absl::InvalidArgumentError("name a profile or a trust bundle");
  ASSIGN_OR_RETURN(trust_, ReadNewestTrustFile(sources_.bundle, note_));
  lists_.emplace(ListsBeside(sources_.bundle), /*online=*/false);
  statuses_.emplace(sources_.bundle, *trust_, note_);
  return absl::OkStatus();
}

absl::StatusOr<CheckedPaper> PaperChecker::Judge(std::string_view text, const CheckOptions& options) {
  identity::VerifyOptions limits = options.limits;
  limits.now_ms = NowMs();
  CheckedPaper paper{.result = {}, .fell_back = !client_ && !sources_.profile.empty()};
  if (documents::IsDocument(text)) {
    paper.result = documents::CheckDocument(text, *trust_, *lists_, limits);
    return paper;
  }
  const absl::StatusOr<identity::Presentation> presentation =
      IsWebAddress(text) ? WebAddressIsNoPaper() : identity::DecodePresentationText(text);
  if (!presentation.ok()) {
    paper.result = UnreadablePaper(presentation.status()).result;
    return paper;
  }
  const bool asks = client_ && !sources_.by_snapshot;
  if (asks) {
    ASSIGN_OR_RETURN(paper.result,
                     VerifyOnline(*presentation, *trust_, *client_, options.linearizable, limits));
  } else {
    paper.result = identity::VerifyPresentation(*presentation, *trust_, limits);
  }
  if (!statuses_) return paper;
  ASSIGN_OR_RETURN(paper.by_snapshot, statuses_->Amend(paper.result, *trust_, limits));
  // Also online, so that a wrong name shows before the outage.
  ASSIGN_OR_RETURN(const auto distrusted, offline::FindDistrusted(options.distrusted, *trust_));
  if (!asks) {
    offline::Distrust(distrusted, *presentation, *trust_, limits, paper.result);
  } else if (const absl::Status kept = statuses_->Remember(paper.result); !kept.ok()) {
    note_("this refusal will not be known offline: " + std::string(kept.message()));
  }
  return paper;
}

absl::StatusOr<CheckedPaper> PaperChecker::Check(std::string_view text, const CheckOptions& options) {
  if (passports::LooksLikeZone(text) || (text.empty() && options.chip.any())) return CheckZone(text, options);
  std::string without_address;
  if (text.find("://") != std::string_view::npos) text = without_address = WithoutWebAddresses(text);
  if (!trust_) RETURN_IF_ERROR(Refresh());
  absl::StatusOr<CheckedPaper> judged = Judge(text, options);
  const auto is_open = [](identity::Answer answer) {
    return answer == identity::Answer::kNotChecked || answer == identity::Answer::kStatusUnknown;
  };
  // What cannot be settled offline is worth the wait for a slow link.
  if (judged.ok() && is_open(judged->result.answer()) && reaching_.valid() &&
      !sources_.link->state().offline) {
    RETURN_IF_ERROR(Take(reaching_.get()));
    judged = Judge(text, options);
  }
  if (IsAway(judged.status()) && !sources_.bundle.empty()) {
    RETURN_IF_ERROR(Take(judged.status()));
    judged = Judge(text, options);
  }
  ASSIGN_OR_RETURN(CheckedPaper paper, std::move(judged));
  ASSIGN_OR_RETURN(paper.chip, CompareChip(options.chip, NowMs(), paper.result));
  if (paper.result.facts && paper.result.reason != ledger::Verdict::kRevoked) {
    const ledger::Agency* const issuer = trust_->registry().FindAgency(paper.result.facts->issuer);
    paper.issuer_has_left = issuer != nullptr && issuer->standing == ledger::Standing::kFormer;
  }
  return paper;
}

}  // namespace symbolon
