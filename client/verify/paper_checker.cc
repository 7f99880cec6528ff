#include "client/verify/paper_checker.h"

#include "base/status_macros.h"
#include "client/connect.h"
#include "client/documents/check_document.h"
#include "client/files.h"
#include "client/patience.h"
#include "client/verify/online.h"
#include "client/verify/result_json.h"

namespace symbolon {
namespace {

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
  if (paper.chip) json["chip"] = paper.chip->json;
  if (paper.issuer_has_left) json["issuer_has_left"] = true;
  if (paper.fell_back) json["offline"] = true;
  return json;
}

absl::Status PaperChecker::Refresh() {
  trust_.reset();
  if (sources_.profile.empty()) return ReadBundle();
  // Another agency's node learns what is checked here, so the first node gets a new chance.
  if (client_ && client_->NodeName() != first_node_) client_.reset();
  const bool was_open = client_ != nullptr;
  absl::Status asked = AskNetwork();
  // The profile may have a new certificate by now.
  if (!asked.ok() && was_open && !IsAway(asked)) asked = AskNetwork();
  return IsAway(asked) && !sources_.bundle.empty() ? ReadBundle() : asked;
}

absl::Status PaperChecker::AskNetwork() {
  std::unique_ptr<api::Client> client = std::move(client_);  // an error closes it
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(sources_.profile, note_));
  if (!client) {
    ASSIGN_OR_RETURN(client, Connect(profile));
    first_node_ = client->NodeName();
  }
  ASSIGN_OR_RETURN(trust_, LoadTrust(profile, *client));
  client_ = std::move(client);
  lists_.emplace(ListsBeside(sources_.profile), /*online=*/true);
  return absl::OkStatus();
}

absl::Status PaperChecker::ReadBundle() {
  client_.reset();
  trust_.reset();
  if (sources_.bundle.empty()) return absl::InvalidArgumentError("name a profile or a trust bundle");
  ASSIGN_OR_RETURN(trust_, ReadNewestTrustFile(sources_.bundle, note_));
  lists_.emplace(ListsBeside(sources_.bundle), /*online=*/false);
  return absl::OkStatus();
}

absl::StatusOr<identity::PresentationResult> PaperChecker::Judge(std::string_view text,
                                                                 const CheckOptions& options) {
  identity::VerifyOptions limits = options.limits;
  limits.now_ms = NowMs();
  if (documents::IsDocument(text)) return documents::CheckDocument(text, *trust_, *lists_, limits);
  const auto presentation = identity::DecodePresentationText(text);
  if (!presentation.ok()) return UnreadablePaper(presentation.status()).result;
  if (!client_) return identity::VerifyPresentation(*presentation, *trust_, limits);
  return VerifyOnline(*presentation, *trust_, *client_, options.linearizable, limits);
}

absl::StatusOr<CheckedPaper> PaperChecker::Check(std::string_view text, const CheckOptions& options) {
  if (!trust_) RETURN_IF_ERROR(Refresh());
  absl::StatusOr<identity::PresentationResult> result = Judge(text, options);
  if (IsAway(result.status()) && !sources_.bundle.empty()) {
    RETURN_IF_ERROR(ReadBundle());
    result = Judge(text, options);
  }
  RETURN_IF_ERROR(result.status());
  CheckedPaper paper{.result = *std::move(result), .fell_back = !client_ && !sources_.profile.empty()};
  ASSIGN_OR_RETURN(paper.chip, CompareChip(options.chip, NowMs(), paper.result));
  if (paper.result.facts && paper.result.reason != ledger::Verdict::kRevoked) {
    const ledger::Agency* const issuer = trust_->registry().FindAgency(paper.result.facts->issuer);
    paper.issuer_has_left = issuer != nullptr && issuer->standing == ledger::Standing::kFormer;
  }
  return paper;
}

}  // namespace symbolon
