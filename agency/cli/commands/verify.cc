#include "cli/verify.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <termios.h>
#include <unistd.h>

#include <csignal>
#include <set>
#include <utility>

#include "app/verifying/file_verdict.h"
#include "app/verifying/papers.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/held_output.h"
#include "cli/post_policy.h"
#include "cli/scanner.h"
#include "cli/verify_passport.h"
#include "cli/verify_seal.h"
#include "cli/wallet_counter.h"
#include "client/files.h"
#include "client/profile/check_address.h"
#include "office/pictures/file_codes.h"
#include "office/travellers/check_list.h"

namespace symbolon::cli {
namespace {

constexpr uint64_t kMaxAgeDays = uint64_t{100} * 365;

struct VerifyArguments {
  OfficeOptions office;
  app::PaperRequest check;
  app::File presentation;
  bool lines = false;  // it has many
  std::string trust = "trust.json";
  bool require_status = false;
  bool wallet = false;
  std::string type;  // of what a wallet is asked for
  std::vector<std::string> asked;
  CounterOptions counter;
  std::string passport_file, zone_file;
  bool passport_follows = false;
  bool names_passport = false;  // An option asks for a comparison with a passport.
};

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
    case PaperReason::kOtherDestination:
      return "";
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

ExitCode AsRequired(const VerifyArguments& o, ExitCode code) {
  return o.require_status && code != kOk ? kNotVerified : code;
}

Json VerdictOnPage(const CheckedPaper& paper, size_t page) {
  Json verdict = PaperJson(paper);
  if (page != 0) verdict["page"] = page;
  return verdict;
}

ExitCode SayPaper(const Console& console, const VerifyArguments& o, const CheckedPaper& paper,
                  size_t page = 0) {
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
  if (paper.issuer_has_left)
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
  if (const std::string next = NextStepWithPassport(paper).value_or(
          NextStep(result, o.check.offline || o.office.post.by_snapshot || paper.fell_back));
      !next.empty())
    console.Line("  next: " + next);
  return AsRequired(o, ExitCodeOf(result.answer()));
}

absl::StatusOr<ExitCode> SayReply(const Console& console, const VerifyArguments& o,
                                  const absl::StatusOr<app::VerifyPaper::Reply>& reply) {
  RETURN_IF_ERROR(reply.status());
  if (!reply->is_traveller_list) return SayPaper(console, o, reply->paper);
  console.Doubtful("NOT CHECKED: " + reply->paper.result->part);
  console.Object(reply->json());
  return AsRequired(o, reply->exit_code());
}

ExitCode SayPaperInFile(const Console& console, const VerifyArguments& o, const app::PaperInFile& found) {
  if (found.has_code) return SayPaper(console, o, found.paper, found.page);
  const identity::PresentationResult& result = *found.paper.result;
  if (result.reason == PaperReason::kReaderFailed) {
    console.Doubtful("NOT CHECKED: " + result.part);
    console.Line("  This says nothing about the paper. Scan its code, or check the file on another machine.");
  } else {
    console.Doubtful("UNREADABLE: " + result.part);
  }
  console.Object(VerdictOnPage(found.paper, found.page));
  return AsRequired(o, ExitCodeOf(result.answer()));
}

absl::StatusOr<ExitCode> VerifyPictureFile(const Console& console, const VerifyArguments& o,
                                           Session& session) {
  const auto check = [&](const std::string& code) -> absl::StatusOr<CheckedPaper> {
    ASSIGN_OR_RETURN(auto reply, session.Call(app::VerifyPaper{o.check, /*file=*/{}, code}));
    return std::move(reply.paper);
  };
  const auto codes = office::ReadCodesInFile(o.presentation, console.Watch("reading pages"));
  std::set<size_t> failed_pages;
  const auto say = [&](const app::PaperInFile& found) {
    const bool is_one_of_many = codes.ok() && codes->size() > 1;
    if (is_one_of_many) console.Line(fmt::format("Page {}:", found.page));
    if (SayPaperInFile(console, o, found) != kOk) failed_pages.insert(found.page);
    if (is_one_of_many) console.Line("");
  };
  ASSIGN_OR_RETURN(const app::FileVerdict verdict, app::JudgeFile(codes, check, say));
  const ExitCode worst = AsRequired(o, ExitCodeOf(verdict.worst().paper.result->answer()));
  // A page may show another paper whose code is missing or destroyed, so green says how many it covers.
  constexpr char kOthersUnchecked[] = "Any other paper in this file was not checked.";
  if (verdict.papers.size() == 1) {
    if (worst == kOk) console.Line(fmt::format("Found one certificate. {}", kOthersUnchecked));
    return worst;
  }
  if (worst == kOk) {
    console.Good(fmt::format("Found {} certificates, and all are verified.", verdict.papers.size()));
    console.Line(kOthersUnchecked);
    return kOk;
  }
  console.Doubtful(fmt::format("Not everything in this file is verified. See {} {}.",
                               failed_pages.size() == 1 ? "page" : "pages", fmt::join(failed_pages, ", ")));
  const auto has_several = [&](size_t page) {
    return std::ranges::count(verdict.papers, page, &app::PaperInFile::page) > 1;
  };
  if (std::ranges::any_of(failed_pages, has_several))
    console.Line(
        "The verdicts of one page are in no particular order. To learn which is whose, scan each paper by "
        "itself.");
  return worst;
}

// What a scanner types is long and personal: it does not appear on the screen.
class HiddenTyping {
 public:
  HiddenTyping() : is_person_(isatty(STDIN_FILENO) == 1 && tcgetattr(STDIN_FILENO, &before_) == 0) {
    if (!is_person_) return;
    termios hidden = before_;
    hidden.c_lflag &=
        ~static_cast<tcflag_t>(ECHO | ICANON);  // a line may be longer than the terminal's own buffer
    hidden.c_cc[VINTR] = _POSIX_VDISABLE;       // see Scanner::is_interrupted
    tcsetattr(STDIN_FILENO, TCSANOW, &hidden);
  }
  ~HiddenTyping() { Restore(); }
  void Restore() const {
    if (is_person_) tcsetattr(STDIN_FILENO, TCSANOW, &before_);
  }
  HiddenTyping(const HiddenTyping&) = delete;
  HiddenTyping& operator=(const HiddenTyping&) = delete;
  bool is_person() const { return is_person_; }

 private:
  termios before_{};
  const bool is_person_;
};

// A scanner types one line for each person, and a passport reader two or three.
absl::StatusOr<ExitCode> VerifyScans(const Console& console, const VerifyArguments& o, Session& session) {
  RETURN_IF_ERROR(session.Call(app::VerifyCodes{o.check}).status());
  app::VerifyPaper scan{o.check};
  scan.prefers_speed = true;
  const HiddenTyping hidden;
  if (hidden.is_person()) console.Note("ready: scan a code or a passport (Ctrl-D ends)");
  std::optional<ExitCode> worst;
  std::optional<ExitCode> of_address;  // counts only if no paper comes
  const auto say = [&](const absl::StatusOr<app::VerifyPaper::Reply>& reply) {
    const auto checked = SayReply(console, o, reply);
    if (!checked.ok()) console.Error(checked.status());  // the next one may be luckier
    const ExitCode code = checked.ok() ? *checked : ExitCodeOf(checked.status());
    std::optional<ExitCode>& counted = IsWebAddress(*scan.text) ? of_address : worst;
    if (!counted || code != kOk) counted = code;
    console.Line("");
  };
  // A program expects one verdict for each paper. But a person scans the passport that a visa has asked for.
  const bool joins = hidden.is_person() || o.passport_follows;
  std::optional<app::VerifyPaper::Reply> waiting_visa;
  Scanner scanner;
  passports::ZoneJoiner joiner;
  for (bool more = true; more;) {
    std::optional<std::string> line = scanner.Next();
    more = line.has_value();
    for (const std::string& text : line ? joiner.Add(*std::move(line)) : joiner.Finish()) {
      const auto visa = std::exchange(waiting_visa, std::nullopt);
      const bool is_for_visa = visa && passports::LooksLikeZone(text);
      if (visa && !is_for_visa) say(*visa);
      scan.zones = is_for_visa ? scan.zones + "\n" + text : o.check.zones;
      if (!is_for_visa) scan.text = text;
      const auto reply = session.Call(scan);
      if (joins && reply.ok() && reply->paper.result->reason == PaperReason::kPassportNeeded) {
        waiting_visa = *reply;
        console.Note("this is a visa: now scan its passport");
      } else {
        say(reply);
      }
    }
  }
  if (scanner.is_interrupted()) {
    hidden.Restore();
    std::raise(SIGINT);
  }
  if (waiting_visa) say(*waiting_visa);
  if (!worst) worst = of_address;
  if (worst || hidden.is_person()) return worst.value_or(kOk);
  return SayPaper(console, o,
                  UnreadablePaper(absl::InvalidArgumentError(
                      "nothing was read: take the picture again, with the whole code on it")));
}

absl::StatusOr<ExitCode> VerifyWallet(const Console& console, const VerifyArguments& o, Session& session) {
  const auto invite = [&]() -> absl::StatusOr<wallet::Invitation> {
    ASSIGN_OR_RETURN(const auto reply, session.Call(app::VerifyWallet{o.check, o.type, o.asked}));
    return *reply.invitation;
  };
  const auto step = [&](const std::string& ticket) -> absl::StatusOr<WalletStep> {
    ASSIGN_OR_RETURN(const auto reply, session.Call(app::VerifyWallet{o.check, o.type, o.asked, ticket}));
    return reply.paper ? WalletStep(SayPaper(console, o, *reply.paper)) : WalletStep(reply.problem);
  };
  return ServeWallet(console, o.counter, invite, step);
}

absl::StatusOr<ExitCode> Verify(const Console& console, VerifyArguments o) {
  o.check.or_offline = !o.office.post.trust_file.empty();
  if (o.check.offline) o.office.post.trust_file = o.trust;
  for (const std::string& file : {o.passport_file, o.zone_file}) {
    if (file.empty()) continue;
    ASSIGN_OR_RETURN(const std::string zone, ReadShownFile(file));
    o.check.zones += zone + "\n";
  }
  // A script's empty variable must not drop the comparison without a word.
  if (o.names_passport && o.check.zones.empty() && o.presentation != "-" &&
      (o.check.chip + o.check.dtc).empty())
    console.Note("warning: no passport is given, so none is compared or checked");
  if (o.passport_follows && o.presentation != "-")
    return absl::InvalidArgumentError("--passport-follows is for a scanner: give - in place of a file");
  Session session(console, o.office);
  if (o.wallet) return VerifyWallet(console, o, session);
  if (o.presentation != "-" && office::IsPictureFile(o.presentation))
    return VerifyPictureFile(console, o, session);
  if (!o.lines && o.presentation != "-")
    return SayReply(console, o, session.Call(app::VerifyPaper{o.check, o.presentation}));
  const app::File file = o.presentation == "-" ? "/dev/stdin" : o.presentation;
  if (office::IsTravellerFile(file)) return SayReply(console, o, app::PointToTravellers());
  if (!o.lines) return VerifyScans(console, o, session);
  const auto render = [&](app::VerifyLines::Papers papers) {
    const auto say = [&] {
      for (const auto& paper : papers) SayPaper(console, o, *paper);
    };
    return [held = HeldOutput(say)] { held.Release(); };
  };
  ASSIGN_OR_RETURN(const auto reply, session.Call(app::VerifyLines{o.check, file, render}));
  return AsRequired(o, reply.worst);
}

void AddSealOptions(CLI::App& verify, VerifyArguments& o) {
  verify.add_option(
      "--passport", o.passport_file,
      "With a visa or --compare-holder: file with the machine-readable zone of its holder's passport");
  verify
      .add_flag(
          "--passport-follows", o.passport_follows,
          "With piped scans: give a visa and the passport that follows it one verdict, as at a terminal")
      ->excludes("--lines");
  verify.add_option("--zone", o.zone_file,
                    "With another state's seal: file with the zone that is printed beside it");
  verify.add_option("--on", o.check.on,
                    "With a seal: day of arrival as YYYY-MM-DD (default: today, local time)");
  verify.add_option("--visa-for", o.check.visa_for,
                    "With an eVisa: state that must have issued it, such as THA");
  verify.add_flag("--check-passport", o.check.check_passport,
                  "With a visa or --compare-holder: also ask the passport's state");
  verify
      .add_flag("--compare-holder", o.check.compare_holder,
                "Compare a certificate with its holder's passport, from --passport, --chip or --dtc")
      ->excludes("--zone");
}

}  // namespace

void AddVerify(CLI::App& app, Context& context) {
  auto o = std::make_shared<VerifyArguments>();
  CLI::App* verify = app.add_subcommand(
      "verify",
      "Verify a printed certificate, a presentation, an SD-JWT credential, a seal, a visa or the "
      "machine-readable zone of a passport");
  verify->add_option("PRESENTATION", o->presentation,
                     "Certificates in a PDF, PNG or JPEG file, a file with a code's text, a DTC, the folder "
                     "of a chip, or - to read one after another from standard input (a scanner)");
  verify->add_flag("--lines", o->lines, "The file has many presentations, one on each line");
  verify
      ->add_option("--purpose", o->check.purpose,
                   "Purpose of the query about a passport, as the issuer's quotas name it")
      ->capture_default_str();
  auto* profile = AddVerifierOptions(*verify, o->office);
  auto* offline = verify->add_flag("--offline", o->check.offline, "Verify offline, against the trust bundle");
  verify->add_option("--trust", o->trust, "Trust bundle, for --offline")
      ->capture_default_str()
      ->needs(offline);
  verify
      ->add_option("--or-offline", o->office.post.trust_file,
                   "Trust bundle to fall back to when no node answers")
      ->excludes(offline);
  verify
      ->add_option("--max-trust-age", o->office.post.max_trust_age_days,
                   "Maximum age of the trust bundle, in days")
      ->check(CLI::Range(uint64_t{0}, kMaxAgeDays))
      ->capture_default_str();
  verify
      ->add_flag("--linearizable", o->check.linearizable,
                 "Linearizable read: include every change acknowledged so far")
      ->excludes(offline);
  verify->add_flag("--require-status", o->require_status,
                   "Exit with 1 for all that is not verified, also when only the status is unknown");
  AddPostPolicy(*verify, o->office.post);
  verify->get_option("--by-snapshot")->excludes("--linearizable");
  verify->add_option("--signatures", o->office.post.signatures,
                     "Voter signatures required (default: a majority)");
  verify->add_option("--chip", o->check.chip,
                     "DG1 file read from the passport's chip, or a folder with all its files");
  verify->add_option(
      "--sod", o->check.sod,
      "The security object (EF.SOD) of the same chip: it must fit every disclosed chip attribute");
  verify->add_option("--dg2", o->check.dg2, "DG2 file of the same chip, with the portrait");
  verify->add_option("--dg15", o->check.dg15, "DG15 file of the same chip, with the key for --response");
  verify->add_option("--challenge", o->check.challenge,
                     "The 8 random bytes that you have sent to the chip, in hexadecimal");
  verify->add_option("--response", o->check.response,
                     "The chip's signature of the challenge, in hexadecimal");
  verify->add_option("--dtc", o->check.dtc,
                     "ICAO Digital Travel Credential of type 1, in place of the chip's files");
  verify->add_flag("--portrait", o->check.with_portrait,
                   "Print the chip's portrait in base64, if its hash matches");
  auto* csca = verify->add_option(
      "--csca", o->check.csca,
      "CSCA certificates, master lists and CRLs, and signers of seals: a file or directory; repeatable");
  csca->allow_extra_args(false);
  verify
      ->add_option("--crl", o->check.crl,
                   "Revocation lists of document signers: a file or directory; repeatable")
      ->allow_extra_args(false)
      ->needs(csca);
  AddSealOptions(*verify, *o);
  offline->excludes(profile);
  auto* asks_wallet = verify->add_flag(
      "--wallet", o->wallet, "Show a QR code to a wallet, and verify its answer (docs/guides/wallets.md)");
  for (const char* const other :
       {"PRESENTATION", "--lines", "--offline", "--chip", "--sod", "--dg2", "--dg15", "--challenge",
        "--response", "--dtc", "--passport", "--compare-holder", "--zone", "--on", "--visa-for"})
    asks_wallet->excludes(other);
  verify->add_option("--type", o->type, "Record type that the wallet is asked for, such as birth")
      ->needs(asks_wallet);
  verify->add_option("--ask", o->asked, "Attributes that the wallet is asked for, with commas between them")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->needs(asks_wallet);
  AddCounterOptions(*verify, o->counter, asks_wallet);
  OnRun(verify, context, [o, verify](const Console& console) {
    o->names_passport = verify->count("--passport") > 0 || o->check.check_passport || o->check.compare_holder;
    return Verify(console, *o);
  });
}

}  // namespace symbolon::cli
