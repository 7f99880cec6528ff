#include "serve/internal/verifier_calls.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "app/verifying/file_verdict.h"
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

app::CheckRequest CheckOf(const std::string& purpose, bool linearizable) {
  return {.purpose = purpose.empty() ? passports::kDefaultPurpose : purpose,
          .or_offline = true,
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

// This is no error, because released callers may set the flag for every paper.
void WarnOfMissingPassport(const pb::VerifyRequest& request, pb::Verdict& verdict) {
  if (request.check_passport() && request.passport().empty() && !IsAboutChip(request) &&
      !verdict.has_passport())
    verdict.add_call_warnings("check_passport is set, but no passport is given, so none was checked");
}

absl::StatusOr<std::vector<office::CodeOnPage>> ReadGivenFile(const std::string& file) {
  ASSIGN_OR_RETURN(auto codes, office::ReadCodesInBytes(file, {kMaxFileBytes, kMaxFilePages}));
  if (codes.size() <= kMaxFileCodes) return codes;
  return absl::InvalidArgumentError(
      fmt::format("the file has {} codes, and the limit is {}: split it", codes.size(), kMaxFileCodes));
}

absl::Status FillPaperInFile(const app::PaperInFile& found, pb::Verdict& out) {
  out.set_page(static_cast<uint32_t>(found.page));
  RETURN_IF_ERROR(Fill(found.paper, out));
  if (!found.has_code) out.set_sentence("The file could not be checked: " + out.part());
  return absl::OkStatus();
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
      trust_file_(application.options().post.trust_file),
      link_(application.StartSyncing()),
      for_codes_("checks of codes", CodeCheckers(), kMaxGrpcCalls),
      for_other_states_("passports, lists and look-ups", kStateQueriesAtOnce, kMaxSlowWaiting) {}

template <typename Operation>
absl::StatusOr<typename Operation::Reply> VerifierCalls::Check(Call& call, Turns& turns,
                                                               const Operation& request) {
  ASSIGN_OR_RETURN(const Turns::Turn turn, WaitForTurn(turns, call));
  if (link().offline && !files::FileExists(trust_file_)) return NoTrustDataError();
  absl::StatusOr<typename Operation::Reply> reply = call.Run(request);
  if (absl::IsNotFound(reply.status()) && !files::FileExists(trust_file_)) return NoTrustDataError();
  return reply;
}

app::PaperRequest VerifierCalls::PaperOf(const pb::VerifyRequest& request) const {
  app::PaperRequest paper{CheckOf(request.purpose(), request.linearizable())};
  if (!IsAboutChip(request) && !IsAboutSeal(request)) return paper;
  paper.zones = request.passport() + (request.printed_zone().empty() ? "" : "\n") + request.printed_zone();
  paper.on = request.on();
  paper.visa_for = request.visa_for();
  paper.check_passport = request.check_passport();
  paper.compare_holder = request.compare_holder();
  paper.chip = AsDataUrl(request.chip().dg1());
  paper.dg2 = AsDataUrl(request.chip().dg2());
  paper.sod = AsDataUrl(request.chip().sod());
  paper.dtc = AsDataUrl(request.chip().dtc());
  paper.dg15 = AsDataUrl(request.chip().dg15());
  if (request.has_challenge()) paper.challenge = ToHex(request.challenge());
  paper.response = ToHex(request.response());
  paper.csca = options_.csca;
  paper.crl = options_.crl;
  return paper;
}

absl::StatusOr<CheckedPaper> VerifierCalls::CheckPaper(Call& call, const pb::VerifyRequest& request) {
  const app::VerifyPaper paper{PaperOf(request), {}, ShownIn(request)};
  ASSIGN_OR_RETURN(auto checked, Check(call, IsPassport(request) ? for_other_states_ : for_codes_, paper));
  return std::move(checked.paper);
}

absl::Status VerifierCalls::VerifyFile(Call& call, const pb::VerifyRequest& request, pb::Verdict& reply) {
  if (!options_.accepts_files) {
    return WithReason(
        absl::FailedPreconditionError("this service takes no files: start it with --accept-files, or "
                                      "give the text of the QR code in code"),
        "files_not_accepted");
  }
  if (!ShownIn(request).empty()) return absl::InvalidArgumentError("give only one of code, seal and file");
  pb::VerifyRequest of_code = request;
  of_code.clear_file();
  const auto check = [&](const std::string& code) -> absl::StatusOr<CheckedPaper> {
    of_code.set_code(code);
    RETURN_IF_ERROR(CheckHolderRequest(of_code));
    return CheckPaper(call, of_code);
  };
  ASSIGN_OR_RETURN(const Turns::Turn turn, WaitForTurn(for_files_, call));
  ASSIGN_OR_RETURN(const app::FileVerdict verdict, app::JudgeFile(ReadGivenFile(request.file()), check));
  for (const app::PaperInFile& found : verdict.papers)
    RETURN_IF_ERROR(FillPaperInFile(found, *reply.add_papers()));
  RETURN_IF_ERROR(FillPaperInFile(verdict.worst(), reply));
  WarnOfMissingPassport(request, reply);
  return absl::OkStatus();
}

absl::Status VerifierCalls::Verify(Call& call, const pb::VerifyRequest& request, pb::Verdict& reply) {
  reply.set_id(request.id());
  if (request.has_file()) return VerifyFile(call, request, reply);
  if (!request.code().empty() && !request.seal().empty())
    return absl::InvalidArgumentError("give code or seal, not both");
  if (ShownIn(request).empty() && !request.has_chip()) return CodeIsMissing(request);
  RETURN_IF_ERROR(CheckHolderRequest(request));
  const auto check = [&]() -> absl::Status {
    RETURN_IF_ERROR(FillChecked(CheckPaper(call, request), reply));
    WarnOfMissingPassport(request, reply);
    return absl::OkStatus();
  };
  return AsksAnOffice(request) ? call.Once("Verify", request, reply, check, /*shares_keys=*/true) : check();
}

absl::Status VerifierCalls::VerifyMany(Call& call, const pb::VerifyManyRequest& request,
                                       pb::VerifyManyReply& reply) {
  RETURN_IF_ERROR(CheckCount(request.papers().size(), kMaxItems, "papers"));
  const auto finish = [&](int i, const absl::Status& status) {
    if (!status.ok()) FillFailure(status, *reply.mutable_verdicts(i));
    reply.mutable_verdicts(i)->set_id(request.papers(i).id());
  };
  std::vector<int> places[2];  // of the codes, by whether they are linearizable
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
      places[paper.linearizable() ? 1 : 0].push_back(i);
      WarnOfMissingPassport(paper, verdict);
    }
  }
  for (const std::vector<int>& group : places) {
    if (group.empty()) continue;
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
  return call.Once("LookUp", request, reply, look, /*shares_keys=*/true);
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
