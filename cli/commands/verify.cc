#include "cli/verify.h"

#include <termios.h>
#include <unistd.h>

#include <sstream>

#include "base/status_macros.h"
#include "cli/chip.h"
#include "cli/commands/command.h"
#include "client/connect.h"
#include "client/files.h"
#include "office/documents/check_document.h"
#include "storage/disk/atomic_file.h"

namespace symbolon::cli {
namespace {

constexpr uint64_t kMsPerSecond = 1000;
constexpr uint64_t kMsPerDay = 86400 * kMsPerSecond;
constexpr size_t kMaxListBytes = size_t{256} << 20;
constexpr uint64_t kMaxAgeDays = uint64_t{100} * 365;

struct VerifyArguments {
  std::string presentation;
  bool lines = false;  // it has many
  std::string profile = "client.toml";
  bool offline = false;
  std::string trust = "trust.json";
  bool linearizable = false;
  uint64_t max_age_seconds = identity::VerifyOptions().max_status_age_ms / kMsPerSecond;
  uint64_t max_trust_age_days = identity::VerifyOptions().max_trust_age_ms / kMsPerDay;
  size_t signatures = 0;
  ChipFiles chip;
};

identity::PresentationResult Unreadable(const absl::Status& why) {
  return {ledger::Verdict::kMalformedPresentation, std::string(why.message()), std::nullopt};
}

// What a desk needs, made ready once for all whom it checks.
class Desk {
 public:
  static absl::StatusOr<Desk> Open(const Console& console, const VerifyArguments& o) {
    Desk desk(o);
    if (o.offline) {
      ASSIGN_OR_RETURN(desk.trust_, ReadNewestTrustFile(o.trust));
      if (!desk.trust_->date()) {
        console.Note(
            "this trust bundle has no date, so its age cannot be checked: it may name nodes that were "
            "removed "
            "long ago. `symbolon member trust` makes one with a date");
      }
      return desk;
    }
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile));
    ASSIGN_OR_RETURN(desk.client_, Connect(profile));
    ASSIGN_OR_RETURN(desk.trust_, LoadTrust(profile, *desk.client_));
    return desk;
  }

  // What somebody shows may be a presentation, a credential or a seal. Other texts are unreadable: that is an answer, too.
  absl::StatusOr<identity::PresentationResult> Check(std::string_view text) {
    const identity::VerifyOptions options{NowMs(), o_.max_age_seconds * kMsPerSecond,
                                          o_.max_trust_age_days * kMsPerDay, o_.signatures};
    if (office::IsDocument(text)) return office::CheckDocument(text, *trust_, lists_, options);
    const auto presentation = identity::DecodePresentationText(text);
    if (!presentation.ok()) return Unreadable(presentation.status());
    if (!client_) return identity::VerifyPresentation(*presentation, *trust_, options);
    return VerifyOnline(*presentation, *trust_, *client_, o_.linearizable, options);
  }

  bool IssuerHasLeft(const identity::PresentationResult& result) const {
    if (!result.facts || result.reason == ledger::Verdict::kRevoked) return false;
    const ledger::Agency* const issuer = trust_->registry().FindAgency(result.facts->issuer);
    return issuer != nullptr && issuer->standing == ledger::Standing::kFormer;
  }

 private:
  // Status lists are beside the profile or the trust bundle. In one folder, what was asked for online also serves offline.
  explicit Desk(const VerifyArguments& o)
      : o_(o),
        lists_((Path(o.offline ? o.trust : o.profile).parent_path() / "statuslists").string(), !o.offline) {}

  const VerifyArguments& o_;
  std::unique_ptr<api::Client> client_;  // none without a network
  std::optional<ledger::Trust> trust_;
  office::ListCache lists_;
};

std::string NextStep(const identity::PresentationResult& result, bool offline) {
  if (result.reason == ledger::Verdict::kRulesUnknown) return "";  // the reason says it
  if (result.reason == ledger::Verdict::kUnknownRecordType) return "install a newer version of this program";
  if (result.reason == ledger::Verdict::kIssuerSuspended) {
    return "only the members can end this: call the office, or ask for another document";
  }
  if (result.reason == ledger::Verdict::kChipNotChecked) {
    return "this does not show a forgery: inspect the passport itself, and get the state's current "
           "certificates";
  }
  const bool doubtful = result.answer() == identity::Answer::kStatusUnknown;
  if (result.answer() == identity::Answer::kNotChecked || result.reason == ledger::Verdict::kTrustTooOld) {
    return offline ? "ask online, or get a newer trust bundle (symbolon member trust)" : "ask another node";
  }
  if (!doubtful) return "";
  if (result.facts && !result.facts->attestation_number) {
    return offline ? "ask online" : "ask again later, or ask the issuer";
  }
  return offline ? "ask online, or ask the holder for a newer presentation" : "ask again with --linearizable";
}

absl::StatusOr<ExitCode> CheckOne(const Console& console, const VerifyArguments& o, Desk& desk,
                                  const absl::StatusOr<std::string>& text) {
  if (!text.ok() && !absl::IsInvalidArgument(text.status())) return text.status();
  ASSIGN_OR_RETURN(identity::PresentationResult result,
                   text.ok() ? desk.Check(*text) : Unreadable(text.status()));
  ASSIGN_OR_RETURN(const std::optional<ChipReport> chip, CompareChip(o.chip, NowMs(), result));
  Print(console, result);
  Json json = cli::ToJson(result);
  if (chip) {
    for (const std::string& line : chip->lines) console.Line(line);
    json["chip"] = chip->json;
  }
  if (desk.IssuerHasLeft(result)) {
    console.Line("  Its issuer has left the network: nobody can revoke this any more.");
    json["issuer_has_left"] = true;
  }
  console.Object(json);
  if (const std::string next = NextStep(result, o.offline); !next.empty()) console.Line("  next: " + next);
  return ExitCodeOf(result.answer());
}

// A file with a code on each line. When the node cannot be asked any more, the whole file can be checked again.
absl::StatusOr<ExitCode> CheckLines(const Console& console, const VerifyArguments& o, Desk& desk) {
  ASSIGN_OR_RETURN(const Bytes text, storage::ReadWholeFile(o.presentation, kMaxListBytes));
  std::istringstream in(text);
  std::vector<std::string> codes;
  for (std::string line; std::getline(in, line);) {
    if (line.find_first_not_of(" \t\r") != std::string::npos) codes.push_back(std::move(line));
  }
  if (codes.empty()) return absl::InvalidArgumentError(o.presentation + ": has no codes");
  Progress progress(console, "checking", codes.size());
  ExitCode worst = kOk;
  for (size_t i = 0; i < codes.size(); ++i) {
    ASSIGN_OR_RETURN(const ExitCode code, CheckOne(console, o, desk, codes[i]));
    if (code != kOk) worst = code;
    progress.Set(i + 1);
  }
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
    tcsetattr(STDIN_FILENO, TCSANOW, &hidden);
  }
  ~HiddenTyping() {
    if (is_person_) tcsetattr(STDIN_FILENO, TCSANOW, &before_);
  }
  HiddenTyping(const HiddenTyping&) = delete;
  HiddenTyping& operator=(const HiddenTyping&) = delete;
  bool is_person() const { return is_person_; }

 private:
  termios before_{};
  const bool is_person_;
};

absl::StatusOr<ExitCode> Verify(const Console& console, const VerifyArguments& o) {
  auto desk = Desk::Open(console, o);
  if (!o.offline && ExitCodeOf(desk.status()) == kNotChecked) {
    console.Note("without the network, `symbolon verify --offline` may still tell");
  }
  RETURN_IF_ERROR(desk.status());
  if (o.lines) return CheckLines(console, o, *desk);
  if (o.presentation != "-") return CheckOne(console, o, *desk, ReadShownFile(o.presentation));
  // A scanner types one line for each person.
  const HiddenTyping hidden;
  if (hidden.is_person()) console.Note("ready: scan a code (Ctrl-D ends)");
  std::optional<ExitCode> worst;
  while (const std::optional<std::string> line = NextScan()) {
    const auto checked = CheckOne(console, o, *desk, *line);
    if (!checked.ok()) console.Error(checked.status());  // the next one may be luckier
    const ExitCode code = checked.ok() ? *checked : ExitCodeOf(checked.status());
    if (!worst || code != kOk) worst = code;
    console.Line("");
  }
  if (worst || hidden.is_person()) return worst.value_or(kOk);
  return CheckOne(
      console, o, *desk,
      absl::InvalidArgumentError("nothing was read: take the picture again, with the whole code on it"));
}

}  // namespace

void AddVerify(CLI::App& app, Context& context) {
  auto o = std::make_shared<VerifyArguments>();
  CLI::App* verify =
      app.add_subcommand("verify", "Verify a presentation, an SD-JWT credential or a VDS-NC seal");
  verify
      ->add_option("PRESENTATION", o->presentation,
                   "File to verify, or - to read one after another from standard input (a scanner)")
      ->required();
  verify->add_flag("--lines", o->lines, "The file has many presentations, one on each line");
  auto* profile =
      verify->add_option("--profile", o->profile, "Verifier's client profile")->capture_default_str();
  auto* offline = verify->add_flag("--offline", o->offline, "Verify offline, against the trust bundle");
  verify->add_option("--trust", o->trust, "Trust bundle, for --offline")
      ->capture_default_str()
      ->needs(offline);
  verify->add_option("--max-trust-age", o->max_trust_age_days, "Maximum age of the trust bundle, in days")
      ->check(CLI::Range(uint64_t{0}, kMaxAgeDays))
      ->capture_default_str()
      ->needs(offline);
  verify
      ->add_flag("--linearizable", o->linearizable,
                 "Linearizable read: include every change acknowledged so far")
      ->excludes(offline);
  verify->add_option("--max-age", o->max_age_seconds, "Maximum age of the status proof, in seconds")
      ->check(CLI::Range(uint64_t{0}, kMaxAgeDays * 86400))
      ->capture_default_str();
  verify->add_option("--signatures", o->signatures, "Voter signatures required (default: a majority)");
  verify->add_option("--chip", o->chip.dg1,
                     "DG1 file read from the passport's chip; must match the disclosed dg1_hash");
  auto* sod = verify->add_option(
      "--sod", o->chip.sod,
      "The security object (EF.SOD) of the same chip: it must fit every disclosed chip attribute");
  auto* csca = verify->add_option(
      "--csca", o->chip.csca,
      "CSCA certificates, master lists and CRLs for --sod: a file or directory; repeatable");
  csca->allow_extra_args(false)->needs(sod);
  verify
      ->add_option("--crl", o->chip.crl,
                   "Revocation lists of document signers: a file or directory; repeatable")
      ->allow_extra_args(false)
      ->needs(csca);
  offline->excludes(profile);
  OnRun(verify, context, [=](const Console& console) { return Verify(console, *o); });
}

}  // namespace symbolon::cli
