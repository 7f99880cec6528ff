#include "serve/internal/verifier_calls.h"

#include <algorithm>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/described_person.h"
#include "client/files.h"
#include "client/verify/lookup_summary.h"
#include "office/travellers/list_report.h"

namespace symbolon::serve::internal {
namespace {

TrustSources SourcesOf(const ServiceOptions& options, offline::PostLink& link) {
  return {options.profile, offline::PostOf(options.profile).bundle, options.by_snapshot, &link};
}

// Half of them wait for the node.
int CodeCheckers() {
  return 2 * static_cast<int>(std::clamp(std::thread::hardware_concurrency(), 2u, 8u));
}

bool IsPassport(const pb::VerifyRequest& request) {
  return request.has_chip() || passports::LooksLikeZone(request.code());
}

// Only these may use a budget. The verdict on any other paper must never be an old one.
bool AsksAnOffice(const pb::VerifyRequest& request) {
  return request.code().empty() || passports::LooksLikeZone(request.code());
}

// So that a caller's bytes are never taken for a path.
std::string AsDataUrl(const std::string& bytes) {
  return bytes.empty() ? "" : "data:;base64," + ToBase64(bytes);
}

void FillFailure(const absl::Status& error, pb::Verdict& out) {
  out.Clear();
  out.set_answer(pb::ANSWER_NOT_CHECKED);
  out.set_reason("error");
  Fill(error, *out.mutable_error());
  out.set_sentence(out.error().message());
}

absl::Status FillChecked(const absl::StatusOr<CheckedPaper>& paper, pb::Verdict& out) {
  return paper.ok() ? Fill(*paper, out) : paper.status();
}

absl::StatusOr<office::TravellerList> ReadGivenList(const pb::CheckListRequest& request) {
  if (request.files().empty()) return absl::InvalidArgumentError("files is missing: give the list");
  RETURN_IF_ERROR(CheckCount(request.files().size(), kMaxNames, "files"));
  std::vector<office::ListFile> files;
  for (const pb::CheckListRequest::File& file : request.files())
    files.push_back({file.name().empty() ? "list" : file.name(), file.content()});
  return office::ReadTravellerList(files, {.answers = {request.answers().begin(), request.answers().end()},
                                           .accept_incomplete = request.incomplete(),
                                           .current_year = std::stoi(TimeText(NowMs()))});
}

absl::StatusOr<LookupWish> ReadGivenWish(const pb::LookUpRequest& request) {
  if (request.issuers().empty() || request.purpose().empty())
    return absl::InvalidArgumentError("a look-up needs issuers and a purpose");
  RETURN_IF_ERROR(CheckCount(request.issuers().size(), kMaxNames, "issuers"));
  RETURN_IF_ERROR(CheckCount(request.by().size(), kMaxNames, "profiles"));
  RETURN_IF_ERROR(CheckCount(request.attributes().size(), kMaxNames, "attributes"));
  std::vector<std::string> by(request.by().begin(), request.by().end()), said;
  if (by.empty()) by = {"strict"};
  ASSIGN_OR_RETURN(LookupWish wish, WishFor(request.record_type(), by));
  SetIssuers({request.issuers().begin(), request.issuers().end()}, wish);
  wish.purpose = request.purpose();
  wish.linearizable = request.linearizable();
  for (const auto& [name, value] : request.attributes())
    said.push_back(std::string(name).append("=").append(value));
  std::ranges::sort(said);
  RETURN_IF_ERROR(AddPerson(said, wish));
  return wish;
}

absl::Status FillFindings(const std::vector<LookupFinding>& findings, pb::LookUpReply& out) {
  out.set_found(std::string(FoundName(SumUp(findings))));
  for (const LookupFinding& finding : findings) {
    pb::LookUpReply::Issuer& issuer = *out.add_issuers();
    issuer.set_issuer(finding.issuer);
    issuer.set_answer(FindingKindName(finding.kind));
    issuer.set_by(std::string(finding.by));
    issuer.set_incomplete(finding.incomplete);
    for (const std::string& line : finding.confirmed) issuer.add_confirmed(line);
    if (finding.left_today) issuer.set_left_today(*finding.left_today);
    if (!finding.why.ok()) Fill(finding.why, *issuer.mutable_error());
    for (const identity::PresentationResult& record : finding.records)
      RETURN_IF_ERROR(Fill(CheckedPaper{record}, *issuer.add_records()));
  }
  return absl::OkStatus();
}

}  // namespace

VerifierCalls::VerifierCalls(const ServiceOptions& options, pb::State fixed, StoredReplies& replies)
    : options_(options),
      fixed_(std::move(fixed)),
      replies_(replies),
      link_(offline::PostOf(options.profile)),
      for_codes_(SourcesOf(options, link_), options.note, "checks of codes", CodeCheckers(), kMaxGrpcCalls),
      for_asking_(SourcesOf(options, link_), options.note, "passports, lists and look-ups", kAskingAtOnce,
                  kMaxSlowWaiting) {}

CheckOptions VerifierCalls::OptionsFor(const pb::VerifyRequest& request) const {
  CheckOptions options = options_.check;
  options.linearizable = request.linearizable();
  if (!request.purpose().empty()) options.purpose = request.purpose();
  options.chip.dg1 = AsDataUrl(request.chip().dg1());
  options.chip.dg2 = AsDataUrl(request.chip().dg2());
  options.chip.sod = AsDataUrl(request.chip().sod());
  options.chip.whole = AsDataUrl(request.chip().dtc());
  return options;
}

absl::Status VerifierCalls::VerifyPassport(const pb::VerifyRequest& request, pb::Verdict& reply) {
  const auto check = [&] {
    return for_asking_.With([&](PaperChecker& checker) {
      return FillChecked(checker.Check(request.code(), OptionsFor(request)), reply);
    });
  };
  return AsksAnOffice(request) ? replies_.Once("Verify", request, reply, check) : check();
}

absl::Status VerifierCalls::Verify(const pb::VerifyRequest& request, pb::Verdict& reply) {
  if (request.code().empty() && !request.has_chip())
    return absl::InvalidArgumentError("code is missing: give the text that the scanner has read");
  reply.set_id(request.id());
  if (IsPassport(request)) return VerifyPassport(request, reply);
  return for_codes_.With([&](PaperChecker& checker) {
    return FillChecked(checker.CheckAll({request.code()}, OptionsFor(request))[0], reply);
  });
}

absl::Status VerifierCalls::VerifyMany(const pb::VerifyManyRequest& request, pb::VerifyManyReply& reply) {
  RETURN_IF_ERROR(CheckCount(request.papers().size(), kMaxItems, "papers"));
  const auto finish = [&](int i, const absl::Status& status) {
    if (!status.ok()) FillFailure(status, *reply.mutable_verdicts(i));
    reply.mutable_verdicts(i)->set_id(request.papers(i).id());
  };
  std::vector<int> places[2];  // of the codes, by whether they are linearizable
  for (int i = 0; i < request.papers_size(); ++i) {
    const pb::VerifyRequest& paper = request.papers(i);
    pb::Verdict& verdict = *reply.add_verdicts();
    if (IsPassport(paper)) {
      pb::VerifyRequest keyed = paper;
      if (keyed.idempotency_key().empty() && !request.idempotency_key().empty())
        keyed.set_idempotency_key(ToHex(Sha256({request.idempotency_key(), "/", std::to_string(i)})));
      finish(i, VerifyPassport(keyed, verdict));
    } else {
      places[paper.linearizable() ? 1 : 0].push_back(i);
    }
  }
  for (const std::vector<int>& group : places) {
    if (group.empty()) continue;
    std::vector<std::string_view> codes;
    codes.reserve(group.size());
    for (const int i : group) codes.emplace_back(request.papers(i).code());
    std::vector<absl::StatusOr<CheckedPaper>> papers;
    const absl::Status had_turn = for_codes_.With([&](PaperChecker& checker) {
      papers = checker.CheckAll(codes, OptionsFor(request.papers(group[0])));
      return absl::OkStatus();
    });
    for (size_t k = 0; k < group.size(); ++k)
      finish(group[k], had_turn.ok() ? FillChecked(papers[k], *reply.mutable_verdicts(group[k])) : had_turn);
  }
  return absl::OkStatus();
}

absl::Status VerifierCalls::CheckList(const pb::CheckListRequest& request, pb::CheckListReply& reply) {
  passports::AskOptions ask{.limits = options_.check.limits, .linearizable = request.linearizable()};
  if (!request.purpose().empty()) ask.purpose = request.purpose();
  const auto check = [&](PaperChecker& checker) -> absl::Status {
    ASSIGN_OR_RETURN(const office::TravellerList list, ReadGivenList(request));
    if (list.HasOpenQuestions()) return FillFromJson(office::ListJson(list, nullptr), reply);
    ASSIGN_OR_RETURN(const office::ListPlan plan, office::PlanListCheck(list, ask.purpose, checker));
    Json json = office::ListJson(list, &plan);
    if (request.count_only()) return FillFromJson(json, reply);
    ASSIGN_OR_RETURN(const auto checked, office::CheckTravellers(list, ask, checker, {}));
    json.update(office::ListReportJson(list, checked));
    json["checked"] = true;
    return FillFromJson(json, reply);
  };
  return replies_.Once("CheckList", request, reply, [&] { return for_asking_.With(check); });
}

absl::Status VerifierCalls::LookUp(const pb::LookUpRequest& request, pb::LookUpReply& reply) {
  ASSIGN_OR_RETURN(const LookupWish wish, ReadGivenWish(request));
  const auto look = [&](PaperChecker&) -> absl::Status {
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(options_.profile, options_.note));
    ASSIGN_OR_RETURN(const auto findings, symbolon::LookUp(profile, wish));
    return FillFindings(findings[0], reply);
  };
  return replies_.Once("LookUp", request, reply, [&] { return for_asking_.With(look); });
}

absl::Status VerifierCalls::AskWallet(const pb::AskWalletRequest& request, pb::WalletInvitation& reply) {
  ASSIGN_OR_RETURN(
      const wallet::Query query,
      wallet::Query::Of(request.record_type(), {request.attributes().begin(), request.attributes().end()}));
  ASSIGN_OR_RETURN(const Turns::Turn turn, for_wallets_.Take());
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(options_.profile, options_.note));
  ASSIGN_OR_RETURN(const wallet::Invitation invitation, wallet::AskWallet(profile.wallets, query));
  Fill(invitation, reply);
  return absl::OkStatus();
}

absl::Status VerifierCalls::VerifyWallet(const pb::WalletTicket& request, pb::VerifyWalletReply& reply) {
  ASSIGN_OR_RETURN(const Turns::Turn turn, for_wallets_.Take());
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(options_.profile, options_.note));
  CheckOptions options = options_.check;
  options.linearizable = request.linearizable();
  const auto judge = [&](const wallet::Answer& answer) {
    return for_codes_.With([&](PaperChecker& checker) {
      return FillChecked(checker.CheckWallet(answer, options), *reply.mutable_verdict());
    });
  };
  ASSIGN_OR_RETURN(const bool has_answered, wallet::CollectAnswer(profile.wallets, request.ticket(), judge));
  reply.set_waits(!has_answered);
  return absl::OkStatus();
}

absl::Status VerifierCalls::GetState(const pb::GetStateRequest&, pb::State& reply) {
  const offline::LinkState state = link_.state();
  reply = fixed_;
  reply.set_offline(state.offline);
  reply.set_problem(AsUtf8(std::string(state.problem.message())));
  if (state.contact_ms) Fill(*state.contact_ms, *reply.mutable_last_contact());
  if (state.snapshot_ms) Fill(*state.snapshot_ms, *reply.mutable_snapshot_as_of());
  return absl::OkStatus();
}

}  // namespace symbolon::serve::internal
