#include "cli/verify_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>

#include "cli/verify.h"
#include "cli/verify_passport.h"
#include "cli/verify_seal.h"
#include "client/verify/paper_checker.h"

namespace symbolon::cli {
namespace {

// Returns nothing where the advice for other papers holds.
std::optional<std::string> NextStepWithPassport(const CheckedPaper& paper) {
  if (paper.pair && paper.pair->at_fault == VerdictPart::kPassport) {
    if (paper.result->answer() == identity::Answer::kNotVerified) return "do not accept the passport";
    if (paper.result->reason == PaperReason::kPassportExpired) return "ask for a current passport";
    if (paper.result->part == seals::kAboutPassport) return "inspect the passport itself";
  }
  switch (paper.result->reason.code()) {
    case PaperReason::kPassportNeeded:
      return "read the passport, and give its zone with --passport";
    case PaperReason::kPassportDiffers:
      return paper.seal ? "compare the visa with the passport and the person"
                        : "compare both papers with the person, and ask for proof of any change of name";
    case PaperReason::kSealNotChecked:
      return paper.seal && paper.seal->kind != "other"
                 ? "inspect the document itself, and get the certificates of the state's seal signers"
                 : "inspect the document itself";
    case PaperReason::kNotYetValid:
    case PaperReason::kVisaPassportExpired:
      return "";
    case PaperReason::kOtherDestination:
      return "if it is meant for another state, name that with --visa-for. Offline, name your own with "
             "--own-state";
    default:
      return paper.seal && !paper.result->facts ? std::optional("") : std::nullopt;
  }
}

std::string NextStep(const identity::PresentationResult& result, bool offline) {
  if (result.reason == ledger::Verdict::kRulesUnknown) return "";  // the reason says it
  if (result.reason == ledger::Verdict::kUnknownRecordType) return "install a newer version of this program";
  if (result.reason == PaperReason::kIssuerSuspended) {
    return "only the members can end this: call the office, or ask for another document";
  }
  if (result.reason == PaperReason::kChipNotChecked) {
    return "this does not show a forgery: inspect the passport itself, and get the state's current "
           "certificates";
  }
  if (result.reason == PaperReason::kChallengeUnanswered)
    return "this does not show a forgery: ask for what is missing, or inspect the passport itself";
  if (result.reason == PaperReason::kChallengeFailed)
    return "make sure that this is the challenge that the chip got, and inspect the passport itself";
  if (result.reason == PaperReason::kRecordExpired || result.reason == PaperReason::kExpired)
    return "ask for a current document";
  if (result.reason == PaperReason::kExpiryNotDisclosed || result.reason == PaperReason::kEndNotDisclosed)
    return "ask for the printed paper, or for a presentation that shows its end. For a check of age alone, "
           "add --accept-expired";
  if (result.reason == PaperReason::kMarriageEnded) return "do not accept it as proof of a current marriage";
  if (result.reason == PaperReason::kIssuerHasLeft)
    return "ask the issuer directly, or ask for another document";
  if (result.reason == PaperReason::kOfficesDisagree) return "ask the issuing state before you accept it";
  if (result.reason == PaperReason::kFormerNetwork || (result.reason == PaperReason::kNeedsNode && !offline))
    return "ask the holder for a certificate of today's network";
  if (result.reason == PaperReason::kSignerRevoked)
    return "ask for the printed certificate, or for a new document";
  if (result.reason == PaperReason::kSignerExpired)
    return "check this machine's clock. If it is right, ask for the printed certificate, or for a new "
           "document";
  if (result.reason == ledger::Verdict::kHeadFromFuture) return "set this machine's clock, and check again";
  if (result.reason == PaperReason::kBadZone) return "read the zone again, with all its lines";
  if (result.reason.code() >= PaperReason::kNumberOnly && result.reason.code() < PaperReason::kBadZone)
    return "";  // PrintPassport says it
  const bool doubtful = result.answer() == identity::Answer::kStatusUnknown;
  if (result.reason == PaperReason::kNeedsNode || result.reason == ledger::Verdict::kSignerDistrusted) {
    return "ask online, or ask the holder for a newly printed paper";
  }
  if (result.answer() == identity::Answer::kNotChecked || result.reason == PaperReason::kTrustTooOld) {
    return offline ? "ask online, or get a newer trust bundle (symbolon sync)" : "ask another node";
  }
  if (!doubtful) return "";
  if (result.facts && !result.facts->attestation_number) {
    return offline ? "ask online" : "ask again later, or ask the issuer";
  }
  if (result.reason == PaperReason::kTooOld && !result.part.empty())
    return "ask again later, and have your IT staff run symbolon doctor";
  return offline ? "ask online, or get a newer status snapshot (symbolon sync)"
                 : "ask again with --linearizable";
}

Json VerdictOnPage(const CheckedPaper& paper, size_t page) {
  Json verdict = PaperJson(paper);
  if (page != 0) verdict["page"] = page;
  return verdict;
}

bool IsVerified(const PartyCheck& check) {
  return check.paper.ok() && check.paper->result->answer() == identity::Answer::kVerified;
}

std::string OriginInWords(const PaperOrigin& origin) {
  return origin.page == 0 ? origin.file : fmt::format("{}, page {}", origin.file, origin.page);
}

void PrintCheck(const Console& console, const PartyCheck& check, bool is_without_nodes, bool has_code,
                size_t page) {
  if (!check.paper.ok()) return console.Error(check.paper.status());
  if (has_code) return PrintPaper(console, *check.paper, is_without_nodes, page);
  const identity::PresentationResult& result = *check.paper->result;
  if (result.reason == PaperReason::kReaderFailed) {
    console.Doubtful("NOT CHECKED: " + result.part);
    console.Line("  This says nothing about the paper. Scan its code, or check the file on another machine.");
  } else {
    console.Doubtful("UNREADABLE: " + result.part);
  }
  console.Object(VerdictOnPage(*check.paper, page));
}

}  // namespace

void PrintPaper(const Console& console, const CheckedPaper& paper, bool is_without_nodes, size_t page) {
  const identity::PresentationResult& result = *paper.result;
  if (paper.seal) {
    PrintSeal(console, result, paper);
  } else if (paper.zone && paper.passport) {
    PrintPassport(console, result, *paper.zone, *paper.passport, paper.chip && paper.chip->accepted);
  } else if (!console.json()) {
    Print(console, result, paper);
  }
  if (paper.holder) PrintHolder(console, result, *paper.holder);
  if (paper.holder_signed)
    console.Line("  The holder's key has signed for this check. That proves a key, not a face.");
  if (!paper.not_shown.empty() && result.reason != PaperReason::kNotAsAsked)
    console.Line(
        fmt::format("  Not shown, and perhaps not in the record: {}", fmt::join(paper.not_shown, ", ")));
  if (paper.chip) {
    for (const std::string& line : paper.chip->lines) console.Line(line);
  }
  if (paper.issuer_has_left && result.reason != PaperReason::kIssuerHasLeft)
    console.Line("  Its issuer has left the network: nobody can revoke this any more.");
  if (paper.fell_back)
    console.Line("  No node with a current status has answered: this was checked offline.");
  if (paper.is_stale_online) {
    console.Line(
        "  A node has answered just now. So this computer's clock is ahead, or the network stands still: "
        "symbolon doctor tells which.");
  }
  if (paper.is_training) console.Line("  TRAINING NETWORK: none of its papers is real.");
  if (paper.by_snapshot) console.Line("  The status is that of the snapshot.");
  if (console.json()) console.Object(VerdictOnPage(paper, page));
  if (const std::string next =
          NextStepWithPassport(paper).value_or(NextStep(result, is_without_nodes || paper.fell_back));
      !next.empty())
    console.Line("  next: " + next);
}

// A page may show another paper whose code is missing or destroyed, so green says how many it covers.
void PrintPages(const Console& console, const PartyVerdict& party, const std::vector<PaperOrigin>& origins,
                bool is_without_nodes) {
  constexpr char kOthersUnchecked[] = "Any other paper in this file was not checked.";
  std::set<size_t> failed_pages;
  for (size_t i = 0; i < origins.size(); ++i) {
    const PartyCheck& check = party.checks[party.check_of[i]];
    if (origins.size() > 1) console.Line(fmt::format("Page {}:", origins[i].page));
    PrintCheck(console, check, is_without_nodes, origins[i].has_code, origins[i].page);
    if (origins.size() > 1) console.Line("");
    if (!IsVerified(check)) failed_pages.insert(origins[i].page);
  }
  for (const PartyCheck& check : party.checks) {
    if (!check.places.empty()) continue;
    console.Line("The passport:");
    PrintCheck(console, check, is_without_nodes, /*has_code=*/true, /*page=*/0);
  }
  if (IsVerified(party.checks[party.worst])) {
    if (origins.size() == 1) return console.Line(fmt::format("Found one certificate. {}", kOthersUnchecked));
    console.Good(fmt::format("Found {} certificates, and all are verified.", origins.size()));
    return console.Line(kOthersUnchecked);
  }
  if (origins.size() == 1) return;
  if (failed_pages.empty()) return console.Doubtful("The passport is not verified.");
  console.Doubtful(fmt::format("Not everything in this file is verified. See {} {}.",
                               failed_pages.size() == 1 ? "page" : "pages", fmt::join(failed_pages, ", ")));
  const auto has_several = [&](size_t page) {
    return std::ranges::count(origins, page, &PaperOrigin::page) > 1;
  };
  if (std::ranges::any_of(failed_pages, has_several))
    console.Line(
        "The verdicts of one page are in no particular order. To learn which is whose, scan each paper by "
        "itself.");
}

// The party's verdict comes last, where it stays on the screen.
void PrintFiles(const Console& console, const PartyVerdict& party, const std::vector<PaperOrigin>& origins,
                bool is_without_nodes) {
  if (console.json()) {
    Json json = PartyJson(party);
    for (const PaperOrigin& origin : origins)
      json["party"]["papers"].push_back(
          {{"file", origin.file}, {"page", origin.page == 0 ? Json() : Json(origin.page)}});
    return console.Object(json);
  }
  const auto name_of = [&](std::optional<size_t> place) {
    return place ? OriginInWords(origins[*place]) : "the passport";
  };
  for (const PartyCheck& check : party.checks) {
    console.Line(name_of(check.place_of_paper) +
                 (check.place_of_passport ? " with " + name_of(check.place_of_passport) : "") + ":");
    PrintCheck(console, check, is_without_nodes,
               !check.place_of_paper || origins[*check.place_of_paper].has_code,
               /*page=*/0);
    console.Line("");
  }
  const identity::PresentationResult& worst = *party.verdict().result;
  if (worst.answer() == identity::Answer::kVerified) return console.Good("ALL PAPERS ARE VERIFIED");
  const std::string fault = fmt::format("{} ({})", name_of(party.at_fault()), worst.reason.name());
  if (worst.answer() == identity::Answer::kNotVerified) return console.Bad("NOT VERIFIED: " + fault);
  console.Doubtful("NOT ALL PAPERS ARE VERIFIED: " + fault);
}

}  // namespace symbolon::cli
