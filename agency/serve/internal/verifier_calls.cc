#include "serve/internal/verifier_calls.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "app/verifying/file_papers.h"
#include "app/verifying/lookups.h"
#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/scans/scan.h"
#include "files/atomic_file.h"
#include "office/pictures/file_codes.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

// A snapshot is never as new as a linearizable read.
app::CheckRequest CheckOf(const std::string& purpose, bool linearizable, bool or_offline = false) {
  return {.purpose = purpose.empty() ? passports::kDefaultPurpose : purpose,
          .or_offline = or_offline || !linearizable,
          .linearizable = linearizable,
          .prefers_speed = true};
}

// Half of them wait for the node.
int CodeCheckers() {
  return 2 * static_cast<int>(std::clamp(std::thread::hardware_concurrency(), 2u, 8u));
}

const std::string& ShownIn(const pb::VerifyRequest& request) {
  return request.seal().empty() ? request.code() : request.seal();
}

bool IsAboutSeal(const pb::VerifyRequest& request) {
  return !(request.seal() + request.passport() + request.printed_zone() + request.on() + request.visa_for())
              .empty() ||
         seals::IsIcaoSeal(ReadScan(request.code()));
}

bool IsAboutChip(const pb::VerifyRequest& request) {
  return request.chip().ByteSizeLong() > 0 || request.has_challenge() || !request.response().empty();
}

// Such papers have options of their own, and may wait for another state.
bool IsPassport(const pb::VerifyRequest& request) {
  return request.has_chip() || request.compare_holder() || IsAboutChip(request) || IsAboutSeal(request) ||
         passports::LooksLikeZone(ReadScan(request.code()));
}

// Only these may use a budget. The verdict on any other paper must never be an old one.
bool AsksAnOffice(const pb::VerifyRequest& request) {
  return ShownIn(request).empty() || passports::LooksLikeZone(ReadScan(request.code()));
}

// A check changes nothing, so it is pointless once nobody waits for its verdict.
absl::StatusOr<Turns::Turn> WaitForTurn(Turns& turns, const Call& call) {
  return turns.TakeUnless([&call] { return call.CallerHasGone(); });
}

absl::Status CodeIsMissing(const pb::VerifyRequest& request) {
  if (request.passport().empty() && request.printed_zone().empty())
    return absl::InvalidArgumentError("code is missing: give the text that the scanner has read");
  return absl::InvalidArgumentError(
      fmt::format("code is missing: to check a passport by itself, give its zone in code. The field {} only "
                  "accompanies another paper",
                  request.passport().empty() ? "printed_zone" : "passport"));
}

// With only one of the two papers, the verdict could be green although nothing was compared.
absl::Status CheckHolderRequest(const pb::VerifyRequest& request) {
  if (!request.compare_holder()) return absl::OkStatus();
  if (AsksAnOffice(request)) return absl::InvalidArgumentError("compare_holder needs a certificate in code");
  const pb::Chip& chip = request.chip();
  if (request.passport().empty() && chip.dg1().empty() && chip.dtc().empty())
    return absl::InvalidArgumentError("compare_holder needs passport, or a chip with dg1 or dtc");
  return absl::OkStatus();
}

absl::StatusOr<std::vector<office::CodeOnPage>> ReadGivenFile(const std::string& file) {
  ASSIGN_OR_RETURN(auto codes, office::ReadCodesInBytes(file, {kMaxFileBytes, kMaxFilePages}));
  if (codes.size() <= kMaxFileCodes) return codes;
  return absl::InvalidArgumentError(
      fmt::format("the file has {} codes, and the limit is {}: split it", codes.size(), kMaxFileCodes));
}

// So that a caller's bytes are never taken for a path.
std::string AsDataUrl(const std::string& bytes) {
  return bytes.empty() ? "" : "data:;base64," + ToBase64(bytes);
}

// `Request` is VerifyRequest or Paper, and `Files` is app::PaperRequest or app::ShownItem.
template <typename Request, typename Files>
void CopyChip(const Request& request, Files& files) {
  files.chip = AsDataUrl(request.chip().dg1());
  files.dg2 = AsDataUrl(request.chip().dg2());
  files.sod = AsDataUrl(request.chip().sod());
  files.dtc = AsDataUrl(request.chip().dtc());
  files.dg15 = AsDataUrl(request.chip().dg15());
  if (request.has_challenge()) files.challenge = ToHex(request.challenge());
  files.response = ToHex(request.response());
}

void FillFailure(const absl::Status& error, pb::Verdict& out) {
  out.Clear();
  out.set_answer(pb::ANSWER_NOT_CHECKED);
  out.set_reason("error");
  Fill(error, *out.mutable_error());
  out.set_sentence(out.error().message());
}

// A stored verdict knows nothing of a later revocation. Returns whether it is no longer green for that reason.
bool ExpireRepeated(const app::PostOptions& post, pb::Verdict& stored) {
  const uint64_t now_s = NowMs() / 1000;
  const uint64_t age_s = now_s - std::min<uint64_t>(now_s, stored.status_as_of().seconds());
  if (!stored.verified() || age_s <= post.outage_seconds()) return false;
  const PaperReason too_old = PaperReason::kTooOld;
  stored.set_verified(false);
  stored.set_answer(pb::ANSWER_STATUS_UNKNOWN);
  stored.set_reason(std::string(too_old.name()));
  stored.set_sentence(std::string(too_old.sentence()));
  stored.set_part(
      fmt::format("its status is {} old: check it again with a new idempotency key", AgeText(age_s * 1000)));
  stored.set_status_age_seconds(static_cast<uint32_t>(age_s));
  return true;
}

absl::Status FillChecked(const absl::StatusOr<CheckedPaper>& paper, pb::Verdict& out) {
  return paper.ok() ? Fill(*paper, out) : paper.status();
}

// Where a paper of a party was found.
struct Origin {
  std::string id;
  size_t page = 0;
};

absl::Status FillParty(const app::VerifyParty& request, const std::vector<Origin>& origins,
                       const PartyVerdict& party, pb::Verdict& reply) {
  const auto fill = [&](const PartyCheck& check, std::optional<size_t> place, pb::Verdict& out) {
    if (!check.paper.ok()) FillFailure(check.paper.status(), out);
    if (check.paper.ok()) RETURN_IF_ERROR(Fill(*check.paper, out));
    if (!place) return absl::OkStatus();
    if (!origins[*place].id.empty()) out.set_id(origins[*place].id);
    out.set_page(static_cast<uint32_t>(origins[*place].page));
    if (request.papers[*place].unread) out.set_sentence("The file could not be checked: " + out.part());
    return absl::OkStatus();
  };
  for (size_t i = 0; i < origins.size(); ++i)
    RETURN_IF_ERROR(fill(party.checks[party.check_of[i]], i, *reply.add_papers()));
  const PartyCheck& worst = party.checks[party.worst];
  return fill(worst, party.at_fault().or_else([&] { return worst.place_of_paper; }), reply);
}

absl::StatusOr<office::TravellerList> ReadGivenList(const pb::CheckListRequest& request) {
  if (request.files().empty()) return absl::InvalidArgumentError("files is missing: give the list");
  RETURN_IF_ERROR(CheckCount(request.files().size(), kMaxNames, "files"));
  std::vector<office::ListFile> files;
  for (const pb::CheckListRequest::File& file : request.files())
    files.push_back({file.name().empty() ? "list" : file.name(), file.content()});
  return office::ReadTravellerList(files, {.answers = {request.answers().begin(), request.answers().end()},
                                           .accept_incomplete = request.incomplete(),
                                           .today = TimeText(NowMs()).substr(0, sizeof "YYYY-MM-DD" - 1)});
}

absl::StatusOr<app::LookUpPerson> ReadGivenPerson(const pb::LookUpRequest& request) {
  RETURN_IF_ERROR(CheckCount(request.issuers().size(), kMaxNames, "issuers"));
  RETURN_IF_ERROR(CheckCount(request.by().size(), kMaxNames, "profiles"));
  RETURN_IF_ERROR(CheckCount(request.attributes().size(), kMaxNames, "attributes"));
  app::LookUpPerson person{{{request.issuers().begin(), request.issuers().end()},
                            request.record_type(),
                            {request.by().begin(), request.by().end()},
                            request.purpose(),
                            request.linearizable()}};
  for (const auto& [name, value] : request.attributes())
    person.words.push_back(std::string(name).append("=").append(value));
  std::ranges::sort(person.words);
  person.exact = request.exact();
  return person;
}

absl::Status FillFindings(const std::vector<LookupFinding>& findings, pb::LookUpReply& out) {
  out.set_found(std::string(FoundName(SumUp(findings))));
  out.set_in_doubt(SumUp(findings) == Found::kInDoubt);
  if (LeftOutSpellings(findings)) out.add_call_warnings(kSpellingsNotTried);
  for (const LookupFinding& finding : findings) {
    pb::LookUpReply::Issuer& issuer = *out.add_issuers();
    issuer.set_issuer(finding.issuer);
    issuer.set_answer(FindingKindName(finding.kind));
    issuer.set_by(std::string(finding.by));
    issuer.set_incomplete(finding.incomplete);
    issuer.set_queries(finding.queries);
    issuer.set_further_queries(finding.further_queries);
    issuer.set_spellings_left_out(finding.spellings_left_out);
    issuer.set_respelled(finding.respelled);
    issuer.set_sibling_may_match(finding.sibling_may_match());
    issuer.set_asked_as(finding.asked_as);
    for (const std::string& line : finding.confirmed) issuer.add_confirmed(line);
    if (finding.left_today) issuer.set_left_today(*finding.left_today);
    if (!finding.why.ok()) Fill(finding.why, *issuer.mutable_error());
    for (const identity::PresentationResult& record : finding.records)
      RETURN_IF_ERROR(
          Fill(CheckedPaper{{.fell_back = finding.is_offline, .validity = finding.validity}, Join({record})},
               *issuer.add_records()));
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status NoTrustDataError() {
  return absl::UnavailableError("no node answers, and there is no status snapshot yet");
}

VerifierCalls::VerifierCalls(ServiceOptions options, pb::State fixed, app::Application& application)
    : options_(std::move(options)),
      fixed_(std::move(fixed)),
      post_(application.options().post),
      link_(application.StartSyncing()),
      for_codes_("checks of codes", CodeCheckers(), kMaxGrpcCalls),
      for_other_states_("passports, lists and look-ups", kStateQueriesAtOnce, kMaxSlowWaiting) {}

template <typename Operation>
absl::StatusOr<typename Operation::Reply> VerifierCalls::Check(Call& call, Turns& turns,
                                                               const Operation& request) {
  ASSIGN_OR_RETURN(const Turns::Turn turn, WaitForTurn(turns, call));
  if (link().offline && !files::FileExists(post_.trust_file)) return NoTrustDataError();
  absl::StatusOr<typename Operation::Reply> reply = call.Run(request);
  if (absl::IsNotFound(reply.status()) && !files::FileExists(post_.trust_file)) return NoTrustDataError();
  return reply;
}

app::PaperRequest VerifierCalls::PaperOf(const pb::VerifyRequest& request) const {
  app::PaperRequest paper{CheckOf(request.purpose(), request.linearizable(), request.or_offline())};
  paper.compare_holder = request.compare_holder();
  if (!request.has_file() && !IsAboutChip(request) && !IsAboutSeal(request)) return paper;
  paper.zones = request.passport() + (request.printed_zone().empty() ? "" : "\n") + request.printed_zone();
  paper.on = request.on();
  paper.visa_for = request.visa_for();
  paper.check_passport = request.check_passport();
  paper.skip_passport = request.skip_passport();
  CopyChip(request, paper);
  paper.csca = options_.csca;
  paper.crl = options_.crl;
  return paper;
}

absl::StatusOr<CheckedPaper> VerifierCalls::CheckPaper(Call& call, const pb::VerifyRequest& request) {
  const app::VerifyPaper paper{PaperOf(request), {}, ShownIn(request)};
  ASSIGN_OR_RETURN(auto checked, Check(call, IsPassport(request) ? for_other_states_ : for_codes_, paper));
  return std::move(checked.paper);
}

absl::StatusOr<std::vector<app::PaperInFile>> VerifierCalls::ReadFile(Call& call, const std::string& file) {
  if (!options_.accepts_files) {
    return WithReason(
        absl::FailedPreconditionError("this service takes no files: start it with --accept-files, or "
                                      "give the text of the QR code in code"),
        "files_not_accepted");
  }
  ASSIGN_OR_RETURN(const Turns::Turn turn, WaitForTurn(for_files_, call));
  return app::PapersInFile(ReadGivenFile(file));
}

absl::Status VerifierCalls::CheckParty(Call& call, app::VerifyParty party,
                                       const google::protobuf::RepeatedPtrField<pb::Paper>& papers,
                                       pb::Verdict& reply) {
  std::vector<Origin> origins;
  for (const pb::Paper& paper : papers) {
    const bool has_chip = paper.chip().ByteSizeLong() > 0;
    const int given = int{!paper.code().empty()} + int{!paper.seal().empty()} + int{paper.has_file()};
    if (given > 1) return absl::InvalidArgumentError("give only one of code, seal and file");
    if (given == 0 && !has_chip)
      return absl::InvalidArgumentError("a paper is empty: give code, seal, file or chip");
    if (paper.has_file() && has_chip)
      return absl::InvalidArgumentError("give a file and a chip as two papers");
    std::vector<app::PaperInFile> found = {{0, {.text = paper.code() + paper.seal()}}};
    if (paper.has_file()) {
      ASSIGN_OR_RETURN(found, ReadFile(call, paper.file()));
    }
    for (auto& [page, item] : found) {
      CopyChip(paper, item);
      item.compare_holder = paper.compare_holder();
      party.papers.push_back(std::move(item));
      origins.push_back({paper.id(), page});
    }
    RETURN_IF_ERROR(CheckCount(origins.size(), kMaxFileCodes, "papers"));
  }
  const auto is_passport = [](const app::ShownItem& item) {
    return item.text.empty() || seals::IsIcaoSeal(ReadScan(item.text)) ||
           passports::LooksLikeZone(ReadScan(item.text));
  };
  const bool may_ask_office =
      !(party.zones + party.chip + party.dtc).empty() || std::ranges::any_of(party.papers, is_passport);
  ASSIGN_OR_RETURN(const auto checked, Check(call, may_ask_office ? for_other_states_ : for_codes_, party));
  return FillParty(party, origins, checked.party, reply);
}

absl::Status VerifierCalls::VerifyParty(Call& call, const pb::VerifyPartyRequest& request,
                                        pb::Verdict& reply) {
  if (request.papers().empty())
    return absl::InvalidArgumentError("papers is missing: give all that was read");
  RETURN_IF_ERROR(CheckCount(request.papers().size(), kMaxFileCodes, "papers"));
  app::VerifyParty party{
      {CheckOf(request.purpose(), request.linearizable(), request.or_offline())}, {}, request.check_id()};
  party.on = request.on();
  party.visa_for = request.visa_for();
  party.skip_passport = request.skip_passport();
  party.csca = options_.csca;
  party.crl = options_.crl;
  return CheckParty(call, std::move(party), request.papers(), reply);
}

absl::Status VerifierCalls::VerifyFile(Call& call, const pb::VerifyRequest& request, pb::Verdict& reply) {
  google::protobuf::RepeatedPtrField<pb::Paper> papers;
  pb::Paper& file = *papers.Add();
  file.set_file(request.file());
  file.set_code(ShownIn(request));
  return CheckParty(call, {PaperOf(request)}, papers, reply);
}

absl::Status VerifierCalls::Verify(Call& call, const pb::VerifyRequest& request, pb::Verdict& reply) {
  reply.set_id(request.id());
  if (request.has_file()) return VerifyFile(call, request, reply);
  if (!request.code().empty() && !request.seal().empty())
    return absl::InvalidArgumentError("give code or seal, not both");
  if (ShownIn(request).empty() && !request.has_chip()) return CodeIsMissing(request);
  RETURN_IF_ERROR(CheckHolderRequest(request));
  const auto check = [&] { return FillChecked(CheckPaper(call, request), reply); };
  if (!AsksAnOffice(request)) return check();
  RETURN_IF_ERROR(call.Once("Verify", request, reply, check, /*shares_keys=*/true));
  if (reply.repeated()) ExpireRepeated(post_, reply);
  return absl::OkStatus();
}

absl::Status VerifierCalls::VerifyMany(Call& call, const pb::VerifyManyRequest& request,
                                       pb::VerifyManyReply& reply) {
  RETURN_IF_ERROR(CheckCount(request.papers().size(), kMaxItems, "papers"));
  const auto finish = [&](int i, const absl::Status& status) {
    if (!status.ok()) FillFailure(status, *reply.mutable_verdicts(i));
    reply.mutable_verdicts(i)->set_id(request.papers(i).id());
  };
  // Codes with the same `linearizable` and `or_offline` are checked together.
  std::map<std::pair<bool, bool>, std::vector<int>> places;
  for (int i = 0; i < request.papers_size(); ++i) {
    const pb::VerifyRequest& paper = request.papers(i);
    pb::Verdict& verdict = *reply.add_verdicts();
    if (paper.has_file() || IsPassport(paper)) {
      pb::VerifyRequest keyed = paper;
      if (keyed.idempotency_key().empty() && !request.idempotency_key().empty())
        keyed.set_idempotency_key(ToHex(Sha256({request.idempotency_key(), "/", std::to_string(i)})));
      finish(i, Verify(call, keyed, verdict));
      call.MoveWarningsTo(verdict);
    } else {
      places[{paper.linearizable(), paper.linearizable() && paper.or_offline()}].push_back(i);
    }
  }
  for (const std::vector<int>& group : places | std::views::values) {
    app::VerifyCodes many{PaperOf(request.papers(group[0]))};
    for (const int i : group) many.codes.emplace_back(request.papers(i).code());
    const auto checked = Check(call, for_codes_, many);
    for (size_t k = 0; k < group.size(); ++k)
      finish(group[k], checked.ok() ? FillChecked(checked->papers[k], *reply.mutable_verdicts(group[k]))
                                    : checked.status());
  }
  // Otherwise the metrics would count the papers that were given up as "not checked".
  return call.CallerHasGone() ? CallerHasGoneError() : absl::OkStatus();
}

absl::Status VerifierCalls::CheckList(Call& call, const pb::CheckListRequest& request,
                                      pb::CheckListReply& reply) {
  app::CheckTravellers travellers{CheckOf(request.purpose(), request.linearizable())};
  travellers.read = [&] { return ReadGivenList(request); };
  travellers.count = request.count_only();
  travellers.visa_for = request.visa_for();
  travellers.on = request.on();
  travellers.yes = !travellers.count;
  const auto check = [&]() -> absl::Status {
    ASSIGN_OR_RETURN(const auto report, Check(call, for_other_states_, travellers));
    RETURN_IF_ERROR(FillFromJson(report.json(), reply));
    reply.set_checked(report.checked.has_value());
    return absl::OkStatus();
  };
  return call.Once("CheckList", request, reply, check, /*shares_keys=*/true);
}

absl::Status VerifierCalls::LookUp(Call& call, const pb::LookUpRequest& request, pb::LookUpReply& reply) {
  ASSIGN_OR_RETURN(const app::LookUpPerson person, ReadGivenPerson(request));
  const auto look = [&]() -> absl::Status {
    ASSIGN_OR_RETURN(const auto found, Check(call, for_other_states_, person));
    return FillFindings(found.findings, reply);
  };
  RETURN_IF_ERROR(call.Once("LookUp", request, reply, look, /*shares_keys=*/true));
  if (!reply.repeated()) return absl::OkStatus();
  for (pb::LookUpReply::Issuer& issuer : *reply.mutable_issuers()) {
    for (pb::Verdict& record : *issuer.mutable_records()) {
      if (!ExpireRepeated(post_, record) || reply.found() != FoundName(Found::kOne)) continue;
      reply.set_found(std::string(FoundName(Found::kInDoubt)));
      reply.set_in_doubt(true);
    }
  }
  return absl::OkStatus();
}

absl::Status VerifierCalls::AskWallet(Call& call, const pb::AskWalletRequest& request,
                                      pb::WalletInvitation& reply) {
  const app::VerifyWallet ask{
      CheckOf("", false), request.record_type(), {request.attributes().begin(), request.attributes().end()}};
  ASSIGN_OR_RETURN(const Turns::Turn turn, WaitForTurn(for_wallets_, call));
  ASSIGN_OR_RETURN(const auto asked, call.Run(ask));
  Fill(*asked.invitation, reply);
  return absl::OkStatus();
}

absl::Status VerifierCalls::VerifyWallet(Call& call, const pb::WalletTicket& request,
                                         pb::VerifyWalletReply& reply) {
  const app::VerifyWallet collect{CheckOf("", request.linearizable()), "", {}, request.ticket()};
  ASSIGN_OR_RETURN(const auto shown, Check(call, for_wallets_, collect));
  reply.set_waits(!shown.paper);
  return shown.paper ? Fill(*shown.paper, *reply.mutable_verdict()) : absl::OkStatus();
}

absl::Status VerifierCalls::GetState(pb::State& reply) {
  const offline::LinkState state = link_.state();
  reply = fixed_;
  reply.set_offline(state.offline);
  absl::Status problem = state.problem;
  problem.Update(state.stall);
  if (state.is_cut_off) problem.Update(absl::UnavailableError("no majority of the voters answers"));
  reply.set_problem(AsUtf8(std::string(problem.message())));
  if (state.contact_ms) Fill(*state.contact_ms, *reply.mutable_last_contact());
  if (state.snapshot_ms) Fill(*state.snapshot_ms, *reply.mutable_snapshot_as_of());
  return absl::OkStatus();
}

}  // namespace symbolon::serve::internal
