#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "app/verifying/file_papers.h"
#include "app/verifying/papers.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/held_output.h"
#include "cli/post_policy.h"
#include "cli/scanner.h"
#include "cli/verify_report.h"
#include "cli/wallet_counter.h"
#include "client/files.h"
#include "client/judge/pairing.h"
#include "client/profile/check_address.h"
#include "client/visas/visa_query.h"
#include "office/pictures/file_codes.h"
#include "office/travellers/check_list.h"

namespace symbolon::cli {
namespace {

constexpr uint64_t kMaxAgeDays = uint64_t{100} * 365;

struct VerifyArguments {
  OfficeOptions office;
  app::PaperRequest check;
  std::vector<app::File> files;
  bool lines = false;  // The one file has many papers.
  std::string trust = "trust.json";
  bool require_status = false;
  bool wallet = false;
  std::string type;  // of what a wallet is asked for
  std::vector<std::string> asked;
  CounterOptions counter;
  std::string passport_file, zone_file;
  bool passport_follows = false;
  bool names_passport = false;  // --passport is given.
};

ExitCode AsRequired(const VerifyArguments& o, ExitCode code) {
  return o.require_status && code != kOk ? kNotVerified : code;
}

bool IsWithoutNodes(const VerifyArguments& o) {
  return o.check.offline || o.office.post.by_snapshot;
}

ExitCode SayPaper(const Console& console, const VerifyArguments& o, const CheckedPaper& paper) {
  PrintPaper(console, paper, IsWithoutNodes(o));
  return AsRequired(o, ExitCodeOf(paper.result->answer()));
}

absl::StatusOr<ExitCode> SayReply(const Console& console, const VerifyArguments& o,
                                  const absl::StatusOr<app::VerifyPaper::Reply>& reply) {
  RETURN_IF_ERROR(reply.status());
  if (!reply->is_traveller_list) return SayPaper(console, o, reply->paper);
  console.Doubtful("NOT CHECKED: " + reply->paper.result->part);
  console.Object(reply->json());
  return AsRequired(o, reply->exit_code());
}

absl::StatusOr<ExitCode> VerifyFiles(const Console& console, const VerifyArguments& o, Session& session) {
  app::VerifyParty request{o.check};
  std::vector<PaperOrigin> origins;
  for (const app::File& file : o.files) {
    std::vector<app::PaperInFile> found = {{0, {.file = file}}};
    if (office::IsPictureFile(file)) {
      ASSIGN_OR_RETURN(found,
                       app::PapersInFile(office::ReadCodesInFile(file, console.Watch("reading pages"))));
    }
    for (auto& [page, item] : found) {
      origins.push_back({file, page, /*has_code=*/!item.unread});
      request.papers.push_back(std::move(item));
    }
  }
  ASSIGN_OR_RETURN(const auto reply, session.Call(request));
  (o.files.size() == 1 ? PrintPages : PrintFiles)(console, reply.party, origins, IsWithoutNodes(o));
  return AsRequired(o, reply.exit_code());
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
    if (!counted || (code != kOk && counted != kNotVerified)) counted = code;
    console.Line("");
  };
  // A program expects one verdict for each paper. But a person scans the passport that a visa has asked for.
  const bool joins = hidden.is_person() || o.passport_follows;
  std::optional<app::VerifyPaper::Reply> waiting_visa;
  bool is_said = false;  // The person has seen the verdict on the waiting visa.
  Scanner scanner;
  passports::ZoneJoiner joiner;
  for (bool more = true; more;) {
    std::optional<std::string> line = scanner.Next();
    more = line.has_value();
    for (const std::string& text : line ? joiner.Add(*std::move(line)) : joiner.Finish()) {
      const auto visa = std::exchange(waiting_visa, std::nullopt);
      const bool is_for_visa = visa && passports::LooksLikeZone(text);
      if (visa && !is_for_visa && !is_said) say(*visa);
      // A passport that is read twice still belongs to its visa.
      const bool is_repeated = !visa && scan.zones != o.check.zones && scan.zones.ends_with("\n" + text);
      if (!is_repeated) scan.zones = is_for_visa ? scan.zones + "\n" + text : o.check.zones;
      if (!is_repeated && !is_for_visa) scan.text = text;
      const auto reply = session.Call(scan);
      // A revoked visa waits too, because its passport alone would end the check with a green verdict.
      if (!joins || !reply.ok() || !LacksPassport(reply->paper) ||
          reply->paper.result->reason == PaperReason::kBadZone) {
        say(reply);
        continue;
      }
      waiting_visa = *reply;
      is_said = hidden.is_person() && reply->paper.result->reason != PaperReason::kPassportNeeded;
      if (is_said) say(reply);
      console.Note(reply->paper.seal ? "this is a visa: now scan its passport"
                                     : "now scan the holder's passport");
    }
  }
  if (scanner.is_interrupted()) {
    hidden.Restore();
    std::raise(SIGINT);
  }
  if (waiting_visa && !is_said) say(*waiting_visa);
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
  o.office.post.accepts_outage = o.check.or_offline = !o.office.post.trust_file.empty();
  const app::File first = o.files.empty() ? "" : o.files[0];
  if (o.files.size() > 1 && (o.lines || std::ranges::count(o.files, "-") > 0))
    return absl::InvalidArgumentError("--lines and - take no further files");
  if (o.check.offline) o.office.post.trust_file = o.trust;
  ASSIGN_OR_RETURN(o.office.post.own_state, visas::ReadDestination(o.office.post.own_state));
  for (const std::string& file : {o.passport_file, o.zone_file}) {
    if (file.empty()) continue;
    ASSIGN_OR_RETURN(const std::string zone, ReadShownFile(file));
    o.check.zones += zone + "\n";
  }
  // A script's empty variable must not drop the comparison without a word.
  if (o.names_passport && o.check.zones.empty() && first != "-" && (o.check.chip + o.check.dtc).empty())
    console.Note("warning: no passport is given, so none is compared or checked");
  if (o.passport_follows && first != "-")
    return absl::InvalidArgumentError("--passport-follows is for a scanner: give - in place of a file");
  Session session(console, o.office);
  if (o.wallet) return VerifyWallet(console, o, session);
  if (o.files.size() > 1 || (first != "-" && office::IsPictureFile(first)))
    return VerifyFiles(console, o, session);
  if (!o.lines && first != "-") return SayReply(console, o, session.Call(app::VerifyPaper{o.check, first}));
  const app::File file = first == "-" ? "/dev/stdin" : first;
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
                    "With a visa: state that must have issued it, such as THA (default: your own)");
  verify.add_flag(
      "--check-passport", o.check.check_passport,
      "With a visa or --compare-holder: be amber also where the passport's state permits no check");
  verify
      .add_flag("--skip-passport", o.check.skip_passport,
                "With a visa or --compare-holder: do not ask the passport's state")
      ->excludes("--check-passport");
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
  verify->add_option("PRESENTATION", o->files,
                     "Certificates in a PDF, PNG or JPEG file, a file with a code's text, a DTC, the folder "
                     "of a chip, or - to read one after another from standard input (a scanner). Several "
                     "files are the papers of one traveller or family");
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
      ->add_option("--own-state", o->office.post.own_state,
                   "With --offline: your state, such as THA, whose visas count here")
      ->needs(offline);
  verify
      ->add_option("--or-offline", o->office.post.trust_file,
                   "Trust bundle to fall back to when no node answers, with statuses up to --max-age old")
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
    o->names_passport = verify->count("--passport") > 0;
    return Verify(console, *o);
  });
}

}  // namespace symbolon::cli
