#include "app/verifying/papers.h"

#include <fmt/format.h>

#include <utility>

#include "app/verifying/checking.h"
#include "client/documents/check_document.h"
#include "client/files.h"
#include "client/scans/scan.h"
#include "office/travellers/check_list.h"

namespace symbolon::app {
namespace {

// More codes than these may take a healthy node longer than a server waits for a silent one.
constexpr size_t kCodesOfFamily = 32;

// The files of a chip may stand where a paper does.
absl::StatusOr<VerifyPaper> SortFiles(VerifyPaper request) {
  if (request.file.empty()) return request;
  if (request.text) return absl::InvalidArgumentError("give a file or a text, not both");
  if (!HoldsChip(request.file)) return request;
  if (!request.dtc.empty()) return absl::InvalidArgumentError("name only one DTC or folder of a chip");
  request.dtc.swap(request.file);
  return request;
}

// InvalidArgument is no error here, but makes the paper unreadable.
absl::StatusOr<std::string> ShownText(const VerifyPaper& request) {
  if (request.file.empty()) return request.text.value_or("");
  ASSIGN_OR_RETURN(std::string text, ReadShownFile(request.file));
  // Without a text, a chip would be checked by itself.
  if (text.empty()) return absl::InvalidArgumentError(request.file + ": is empty");
  return text;
}

// A code needs no refresh: the node's proof shows whether the members have changed, and the checker notices newer files.
// A passport's check follows the members, too. But neither a document nor a snapshot shows that an issuer is suspended.
absl::StatusOr<CheckedPaper> CheckText(Context& context, const CheckRequest& request, const std::string& text,
                                       const CheckOptions& options) {
  ASSIGN_OR_RETURN(const auto checker, LeaseChecker(context, request));
  const bool is_passport = text.empty() || passports::LooksLikeZone(text);
  // Another state's seal needs neither a profile nor a trust bundle.
  if (seals::IsIcaoSeal(text)) return checker->Check(text, options);
  // A passport has an answer also when no node does.
  if (is_passport && checker->sources().bundle.empty()) return checker->Check(text, options);
  const bool lacks_proof = checker->sources().by_snapshot || documents::IsDocument(text);
  const bool refreshes =
      checker->trust() == nullptr || (!request.prefers_speed && (request.linearizable || lacks_proof));
  if (refreshes) RETURN_IF_ERROR(RefreshTrust(context, *checker));
  const offline::PostLink* const link = checker->sources().link;
  if (is_passport || link == nullptr) return checker->Check(text, options);
  // Unlike Check, this gives up on a silent node after a few seconds.
  ASSIGN_OR_RETURN(CheckedPaper paper, std::move(checker->CheckAll({text}, options)[0]));
  const identity::Answer answer = paper.result->answer();
  const bool is_open = answer == identity::Answer::kNotChecked || answer == identity::Answer::kStatusUnknown;
  if (!is_open || !paper.fell_back || request.prefers_speed || link->state().offline) return paper;
  // What cannot be settled offline is worth the wait for a slow link.
  RETURN_IF_ERROR(checker->Refresh());
  return checker->Check(text, options);
}

std::vector<absl::StatusOr<CheckedPaper>> CheckEachText(Context& context, const CheckRequest& request,
                                                        const std::vector<std::string_view>& texts,
                                                        CheckOptions options) {
  std::vector<absl::StatusOr<CheckedPaper>> papers, together;
  std::vector<std::string_view> of_network = texts;
  std::erase_if(of_network, seals::IsIcaoSeal);
  const bool is_batch = of_network.size() > 1;
  if (is_batch) {
    const auto checker = LeaseChecker(context, request);
    absl::Status ready = checker.status();
    if (ready.ok() && ((*checker)->trust() == nullptr || !request.prefers_speed))
      ready = RefreshTrust(context, **checker);
    options.waits_for_nodes = of_network.size() > kCodesOfFamily;
    together =
        ready.ok() ? (*checker)->CheckAll(of_network, options) : decltype(together)(of_network.size(), ready);
  }
  auto next = together.begin();
  for (const std::string_view text : texts) {
    papers.push_back(is_batch && !seals::IsIcaoSeal(text)
                         ? std::move(*next++)
                         : CheckText(context, request, std::string(text), options));
  }
  return papers;
}

absl::StatusOr<PartyVerdict> CheckPapers(Context& context, const CheckRequest& request,
                                         std::span<const PartyPaper> papers, const CheckOptions& options) {
  return CheckParty(papers, options,
                    [&](const std::vector<std::string_view>& texts, const CheckOptions& with) {
                      return CheckEachText(context, request, texts, with);
                    });
}

// The caller expects the check of a chip. In a stream, the certificates may be meant for a later seal.
absl::Status RefuseUnusedCertificates(const PaperRequest& request, const PartyVerdict& party) {
  const CheckedPaper& worst = party.verdict();
  const auto has_seal = [](const PartyCheck& one) { return one.paper.ok() && one.paper->seal; };
  if (request.csca.empty() || request.prefers_speed || std::ranges::any_of(party.checks, has_seal) ||
      (!worst.zone && !worst.result->facts) || worst.result->answer() == identity::Answer::kNotVerified)
    return absl::OkStatus();
  return absl::InvalidArgumentError("--csca needs the files of a chip, a DTC, or a visa's seal");
}

absl::StatusOr<PartyPaper> ReadItem(Context& context, const PaperRequest& shared, const ShownItem& item) {
  if (item.unread) return PartyPaper{.unread = item.unread};
  PartyPaper paper{.text = item.text, .compares_holder = item.compare_holder, .is_foreign = item.is_foreign};
  VerifyPaper alone{{{},
                     item.chip,
                     item.sod,
                     item.dg2,
                     item.dtc,
                     shared.csca,
                     shared.crl,
                     shared.with_portrait,
                     item.dg15,
                     item.challenge,
                     item.response},
                    item.file};
  if (!item.text.empty()) alone.text = item.text;
  ASSIGN_OR_RETURN(alone, SortFiles(std::move(alone)));
  if (alone.challenge ||
      !(alone.chip + alone.sod + alone.dg2 + alone.dtc + alone.dg15 + alone.response).empty()) {
    ASSIGN_OR_RETURN(const CheckOptions options, ChipOptionsOf(context, alone));
    paper.chip = options.chip;
  }
  if (alone.file.empty()) return paper;
  absl::StatusOr<std::string> shown = ShownText(alone);
  if (!absl::IsInvalidArgument(shown.status())) RETURN_IF_ERROR(shown.status());
  if (shown.ok() ? office::IsTravellerList(*shown) : office::IsTravellerFile(alone.file))
    return PartyPaper{.unread = PointToTravellers().paper};
  if (!shown.ok()) return PartyPaper{.unread = UnreadablePaper(shown.status())};
  paper.text = *std::move(shown);
  return paper;
}

}  // namespace

VerifyPaper::Reply PointToTravellers() {
  constexpr char kWhat[] = "this is a passenger or crew list: check it with `symbolon travellers FILE`";
  return {{}, UnreadablePaper(absl::InvalidArgumentError(kWhat)), /*is_traveller_list=*/true};
}

Json VerifyPaper::Reply::json() const {
  Json verdict = PaperJson(paper);
  if (is_traveller_list) verdict["traveller_list"] = true;
  return verdict;
}

absl::StatusOr<VerifyPaper::Reply> VerifyPaper::Run(Context& context) const {
  ASSIGN_OR_RETURN(const VerifyPaper sorted, SortFiles(*this));
  const absl::StatusOr<std::string> shown = ShownText(sorted);
  if (!absl::IsInvalidArgument(shown.status())) RETURN_IF_ERROR(shown.status());
  ASSIGN_OR_RETURN(const CheckOptions options, ChipOptionsOf(context, sorted));
  if (file.empty() && !text && !options.chip.any())
    return absl::InvalidArgumentError(
        "PRESENTATION is required: name a file, the folder of a chip, or - for a scanner");
  if (!prefers_speed && (shown.ok() ? office::IsTravellerList(*shown) : office::IsTravellerFile(file)))
    return PointToTravellers();
  const PartyPaper given =
      shown.ok() ? PartyPaper{*shown} : PartyPaper{.unread = UnreadablePaper(shown.status())};
  ASSIGN_OR_RETURN(PartyVerdict party, CheckPapers(context, sorted, {&given, 1}, options));
  if (!options.chip.any()) RETURN_IF_ERROR(RefuseUnusedCertificates(*this, party));
  return Reply{{}, *std::move(party.checks[party.worst].paper)};
}

absl::StatusOr<VerifyParty::Reply> VerifyParty::Run(Context& context) const {
  constexpr size_t kMostPapers = 5000;
  if (papers.size() > kMostPapers)
    return absl::InvalidArgumentError(fmt::format("one check takes at most {} papers", kMostPapers));
  ASSIGN_OR_RETURN(CheckOptions options, ChipOptionsOf(context, *this));
  if (!check_id.empty())
    options.known_tags =
        context.connections().open_checks().TagsOf(context.caller().actor().name + "\n" + check_id);
  std::vector<PartyPaper> read;
  for (const ShownItem& item : papers) {
    ASSIGN_OR_RETURN(read.emplace_back(), ReadItem(context, *this, item));
  }
  ASSIGN_OR_RETURN(PartyVerdict party, CheckPapers(context, *this, read, options));
  if (!options.chip.any() && std::ranges::none_of(read, &ChipFiles::any, &PartyPaper::chip))
    RETURN_IF_ERROR(RefuseUnusedCertificates(*this, party));
  return Reply{{}, std::move(party)};
}

absl::StatusOr<VerifyCodes::Reply> VerifyCodes::Run(Context& context) const {
  ASSIGN_OR_RETURN(const CheckOptions options, ChipOptionsOf(context, *this));
  ASSIGN_OR_RETURN(const auto checker, LeaseChecker(context, *this));
  if (checker->trust() == nullptr) RETURN_IF_ERROR(RefreshTrust(context, *checker));
  return Reply{{}, checker->CheckAll(codes, options)};
}

Json VerifyWallet::Reply::json() const {
  if (paper) return PaperJson(*paper);
  if (!problem.reason.empty())
    return {{"waits", true}, {"problem", problem.reason}, {"problem_text", problem.text}};
  if (!invitation) return {{"waits", true}};
  return {{"waits", true},
          {"url", invitation->url},
          {"ticket", invitation->ticket},
          {"until", TimeText(invitation->until_ms)}};
}

absl::StatusOr<VerifyWallet::Reply> VerifyWallet::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(const auto checker, LeaseChecker(context, *this));
  Reply reply;
  if (ticket) {
    const auto judge = [&](const wallet::Answer& answer) -> absl::Status {
      ASSIGN_OR_RETURN(reply.paper, checker->CheckWallet(answer, CheckOptionsOf(context, *this)));
      return absl::OkStatus();
    };
    ASSIGN_OR_RETURN(reply.problem, wallet::CollectAnswer(context.profile().wallets, *ticket, judge));
    return reply;
  }
  if (type.empty() || ask.empty())
    return absl::InvalidArgumentError("say what you need to see, such as: --type birth --ask birth_date");
  ASSIGN_OR_RETURN(const wallet::Query query, wallet::Query::Of(type, SplitAtCommas(ask)));
  if (!prefers_speed)
    RETURN_IF_ERROR(checker->RefreshIfDue());  // nobody should show data that cannot be checked
  const absl::StatusOr<ledger::Trust> trust = LoadTrust(context.profile());
  const ledger::Agency* const own =
      trust.ok() ? trust->registry().FindAgency(context.profile().agency) : nullptr;
  const std::string& asker = own != nullptr ? own->display_name : context.profile().agency;
  ASSIGN_OR_RETURN(reply.invitation, wallet::AskWallet(context.profile().wallets, query, asker));
  return reply;
}

}  // namespace symbolon::app
