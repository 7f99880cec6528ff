#include "client/audit/audit.h"

#include <absl/time/time.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <optional>

#include "app/admin/audit_metrics.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "client/audit/audit_report.h"
#include "client/audit/entry_json.h"
#include "client/audit/period.h"
#include "client/audit/run_audit.h"
#include "client/files.h"
#include "client/past/past_status.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "office/pictures/file_codes.h"

namespace symbolon::cli {
namespace {

struct AuditOptions {
  AuditRequest request{.remark = Remark};
  std::string report;
  std::string metrics;
  std::vector<uint64_t> numbers;
  std::vector<std::string> papers;
  std::optional<std::string> at;
  std::string time_zone = "UTC";
  uint64_t before = 0;
};

void Print(const Console& console, const Audited& audit) {
  if (audit.fork) return console.Bad(Describe(*audit.fork));
  const ledger::AuditReport& r = audit.report;
  console.Line(fmt::format("  {} entries, {} attestations; {} entries accepted", r.entries, r.attestations,
                           r.accepted));
  if (audit.full_replay_ms != 0) console.Line("  replayed now: " + DescribeReplayed(audit));
  for (const auto& [issuer, count] : r.by_issuer)
    console.Line(fmt::format("  {:<14} {}", issuer, DescribeIssued(r, issuer)));
  for (const auto& [verdict, count] : r.rejected) {
    console.Line(fmt::format("  rejected as {}: {} entries", ledger::VerdictName(verdict), count));
  }
  for (const std::string& name : audit.unknown_files) {
    console.Line(fmt::format("  not read: {} does not belong to an export", name));
  }
  for (const std::string& node : audit.not_compared)
    console.Line(fmt::format("  not compared: {} gave no head, or no proof", node));
  for (const Witnessed& witnessed : audit.witnessed) console.Line("  " + Describe(witnessed));
  for (const Json& run : DatedAheadJson(audit.dated_ahead)) console.Doubtful(DescribeDatedAhead(run));
  for (const Json& run : DatedBehindJson(audit.dated_behind)) console.Doubtful(DescribeDatedBehind(run));
  for (const WrongFile& wrong : audit.wrong_files) console.Bad(Describe(wrong));
  if (!audit.wrong_files.empty() && audit.head_time_ms != 0) {
    const auto head = ledger::DecodeSignedHead(audit.head, audit.trust->network());
    if (head.ok()) console.Line(fmt::format("  the signed head covers {} entries", head->head.size));
  }
  if (!audit.wrong_files.empty())
    console.Bad("the audit has failed: this export is not what the nodes have signed");
  if (audit.Agrees() && audit.later) {
    console.Doubtful("the history is sound only " + DescribeMissing(audit));
    console.Line("  next: audit a newer export, or a node that is not behind (symbolon doctor)");
    return;
  }
  if (audit.Agrees()) {
    console.Good(fmt::format(
        "{} with the head that the nodes signed {} ago; root {}",
        audit.IsIncremental() ? "the last audit and the entries since agree" : "the whole history agrees",
        AgeText(NowMs() - std::min(NowMs(), audit.head_time_ms)), ToHex(r.root)));
    return;
  }
  if (r.finding) console.Bad(Describe(*r.finding));
}

struct AskedPaper {
  std::string name;
  identity::Presentation presentation;
};

// A page without a readable code is an error, because the report would otherwise seem to cover it.
absl::Status AddPapersIn(const Console& console, const std::string& file, std::vector<AskedPaper>& papers) {
  std::vector<office::CodeOnPage> codes;
  if (office::IsPictureFile(file)) {
    ASSIGN_OR_RETURN(codes, office::ReadCodesInFile(file, console.Watch("reading pages")));
  } else {
    ASSIGN_OR_RETURN(codes.emplace_back().code, ReadShownFile(file));
  }
  for (const office::CodeOnPage& found : codes) {
    std::string name = Path(file).filename();
    if (codes.size() > 1) name += fmt::format(", page {}", found.page);
    auto paper = found.code.ok() ? DecodePaperForAudit(*found.code) : found.code.status();
    RETURN_IF_ERROR(Annotate(paper.status(), name));
    papers.push_back({name, *std::move(paper)});
  }
  return absl::OkStatus();
}

// Checks the question before the audit begins. The callback fills in `statuses`.
absl::StatusOr<AuditState::Ask> AskAboutPast(const Console& console, const AuditOptions& o, Json& statuses) {
  if (o.numbers.empty() && o.papers.empty())
    return absl::InvalidArgumentError("--at needs an attestation (--number) or a paper (--paper)");
  ASSIGN_OR_RETURN(const absl::TimeZone zone, ParseTimeZone(o.time_zone));
  ASSIGN_OR_RETURN(const Period period, ParsePeriod(*o.at, zone));
  std::vector<AskedPaper> papers;
  for (const std::string& file : o.papers) RETURN_IF_ERROR(AddPapersIn(console, file, papers));
  return [&o, &statuses, period, papers](const Audited& audit, const AuditIndex& index,
                                         const AuditedLedger& ledger) -> absl::Status {
    const PastStatus past(audit, index, ledger.archive, period);
    Json answers = Json::array();
    for (const uint64_t number : o.numbers) {
      ASSIGN_OR_RETURN(answers.emplace_back(), past.OfNumber(number));
    }
    for (const AskedPaper& paper : papers) {
      ASSIGN_OR_RETURN(answers.emplace_back(),
                       past.OfPaper(paper.presentation, std::bind_front(FetchBody, o.request)));
      answers.back()["paper"] = paper.name;
    }
    statuses = std::move(answers);
    return absl::OkStatus();
  };
}

// The text for a printer, beside the JSON.
std::string TextFileOf(const std::string& report) {
  return std::filesystem::path(report).replace_extension(".txt").string();
}

// Only a sound audit of a ledger that is no shorter may replace a sound report. Any other one may be the only evidence of a
// finding, or of the head that a later ledger has lost.
absl::Status KeepFormerReport(const Console& console, const Audited& audit, const std::string& file) {
  constexpr size_t kLargestReport = size_t{1} << 30, kDigitsOfName = 8;
  if (!files::FileExists(file)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kLargestReport));
  if (text.empty()) return absl::OkStatus();
  const Json former = ParseJson(text);
  if (audit.Agrees() && former.is_object() && former.value("ok", Json()) == true &&
      former.value("entries", Json()) <= Json(audit.report.entries))
    return absl::OkStatus();
  const std::string kept = Path(file).replace_extension(
      fmt::format(".kept-{}.json", ToHex(Sha256(text)).substr(0, kDigitsOfName)));
  RETURN_IF_ERROR(files::WriteFileAtomically(kept, text, 0600));
  console.Line("  the former report is kept as " + kept);
  return absl::OkStatus();
}

// `statuses` is null unless a question was answered.
absl::Status WriteReport(const Audited& audit, const Json& months, const Json& statuses,
                         const AuditOptions& o) {
  Json json = AuditJson(audit);
  if (!statuses.is_null()) json["statuses"] = statuses;
  const mode_t mode = o.papers.empty() ? 0644 : 0600;  // A paper's attributes are personal data.
  // An issuer in it may be no UTF-8.
  const std::string text = json.dump(1, ' ', false, Json::error_handler_t::replace);
  RETURN_IF_ERROR(files::WriteFileAtomically(o.report, text + "\n", mode));
  return files::WriteFileAtomically(
      TextFileOf(o.report), statuses.is_null() ? AuditText(audit, months) : PastStatusText(audit, statuses),
      mode);
}

absl::StatusOr<ExitCode> ListEarlierEntries(const Console& console, const AuditOptions& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.request.profile, Remark));
  ASSIGN_OR_RETURN(const Json entries, EntriesBefore(profile, o.before, o.request.since));
  for (const Json& entry : entries) {
    const std::string what = entry.contains("decision")
                                 ? DecisionInWords(entry)
                                 : fmt::format("{} of {}, for {} attestations", entry.value("kind", ""),
                                               entry.value("agency", ""), entry.value("count", uint64_t{0}));
    console.Line(fmt::format("  {:>8}  {}  {}: {}", entry.value("entry", uint64_t{0}),
                             entry.value("time", ""), entry.value("verdict", ""), what));
  }
  if (entries.empty()) console.Line(fmt::format("  there is no entry before entry {}", o.before));
  console.Object({{"ok", true}, {"newest_entries", entries}});
  return kOk;
}

absl::StatusOr<Audited> AuditWithMetrics(const Console& console, const AuditOptions& o, Chronicle& chronicle,
                                         const AuditState::Ask& ask) {
  if (!o.metrics.empty()) RETURN_IF_ERROR(app::NoteAuditBegins(o.metrics));
  absl::StatusOr<Audited> audit = RunAudit(console.Watch("auditing"), o.request, chronicle, ask);
  if (o.metrics.empty()) return audit;
  const absl::Status written = app::WriteAuditMetrics(o.metrics, audit);
  if (written.ok()) return audit;
  // A finding is reported even if the file cannot be written.
  if (audit.ok() && audit->Agrees()) return written;
  Remark(std::string(written.message()));
  return audit;
}

// Only the report itself is copied before it is replaced.
absl::Status CheckOutputsSpareEvidence(const AuditOptions& o) {
  const auto check = [](const std::string& output, std::initializer_list<std::string> heads) {
    std::error_code missing;
    const auto is_output = [&](const auto& head) {
      return std::filesystem::equivalent(output, head, missing);
    };
    if (std::ranges::none_of(heads, is_output)) return absl::OkStatus();
    return absl::InvalidArgumentError(output +
                                      ": has an earlier head, and would be overwritten. Name another file");
  };
  const std::string head_of_state = o.request.state.empty() ? "" : o.request.state + "/head.json";
  for (const std::string& output : {TextFileOf(o.report), o.metrics, o.request.resume})
    RETURN_IF_ERROR(check(output, {o.request.since, o.report, head_of_state}));
  return check(o.report, {head_of_state});
}

absl::StatusOr<ExitCode> Audit(const Console& console, const AuditOptions& o) {
  if (o.before != 0) return ListEarlierEntries(console, o);
  if (!o.report.empty() && TextFileOf(o.report) == o.report) {
    return absl::InvalidArgumentError(
        "--report names the file for JSON, e.g. report.json; the text is written beside it, as report.txt");
  }
  RETURN_IF_ERROR(CheckOutputsSpareEvidence(o));
  Json statuses;
  ASSIGN_OR_RETURN(const AuditState::Ask ask, o.at ? AskAboutPast(console, o, statuses) : AuditState::Ask());
  Chronicle chronicle(o.numbers);
  ASSIGN_OR_RETURN(const Audited audit, AuditWithMetrics(console, o, chronicle, ask));
  Json json = AuditJson(audit);
  json.update(chronicle.ToJson());
  if (o.at && statuses.is_null()) {
    Print(console, audit);
    console.Bad("the question is not answered, because the audit has failed");
  } else if (!o.at) {
    Print(console, audit);
    for (const Event& event : chronicle.events()) {
      console.Line(fmt::format("  {}  {}: {} by {} (entry {})", TimeText(event.time_ms), event.attestation,
                               event.what, event.agency, event.entry));
    }
  } else {
    // The audit's green mark is left out, because it could be taken for a verdict on the paper.
    for (const std::string& line : PastStatusLines(audit, statuses)) console.Line(line);
    json["statuses"] = statuses;
  }
  if (audit.Agrees() && !o.request.since.empty()) {
    const std::string agrees = "it still agrees with the earlier head in " + o.request.since;
    statuses.is_null() ? console.Good(agrees) : console.Line("  the ledger is sound, and " + agrees);
  }
  console.Object(json);
  if (!o.report.empty()) {
    RETURN_IF_ERROR(KeepFormerReport(console, audit, o.report));
    RETURN_IF_ERROR(WriteReport(audit, json["months"], statuses, o));
    console.Line(fmt::format("  report: {} to print, {} for programs", TextFileOf(o.report), o.report));
  }
  std::error_code none;  // that there is no such file
  if (!o.request.resume.empty()) std::filesystem::remove(o.request.resume, none);
  return audit.Agrees() ? ExitCodeOfPastStatuses(statuses) : kNotVerified;
}

}  // namespace

void AddAudit(CLI::App& app, Context& context) {
  auto o = std::make_shared<AuditOptions>();
  CLI::App* audit = app.add_subcommand("audit", "Replay and verify the whole ledger");
  auto* source = audit->add_option_group("source");
  source->add_option("--profile", o->request.profile, "Auditor's client profile: audit a running node");
  auto* bundle = source->add_option("--bundle", o->request.bundle, "Directory of an export");
  source->require_option(1);
  audit
      ->add_option("--trust", o->request.trust,
                   "Trust bundle for --bundle (default: the export's own genesis)")
      ->needs(bundle);
  audit->add_option(
      "--since", o->request.since,
      "Earlier audit report, or `head` of an export: prove that the ledger is consistent with it");
  audit->add_option("--number", o->numbers, "Also print the history of this attestation; may be repeated");
  audit->add_option("--report", o->report, "JSON report to write; a printable .txt is written beside it");
  audit->add_option("--resume", o->request.resume,
                    "Progress file: the same command resumes an interrupted audit");
  audit
      ->add_option("--before", o->before,
                   "Do not audit: list the 50 entries before this one, each proved to be in the ledger")
      ->check(CLI::Range(uint64_t{1}, uint64_t{INT64_MAX}))
      ->excludes(bundle)
      ->excludes("--number")
      ->excludes("--report")
      ->excludes("--resume");
  audit
      ->add_option("--state", o->request.state,
                   "Folder that keeps what was verified: replay only new entries, and resume if interrupted")
      ->excludes("--resume")
      ->excludes("--before");
  audit->add_flag("--full", o->request.full, "Replay all entries even with --state");
  auto* at = audit
                 ->add_option("--at", o->at,
                              "Report the status of --number or --paper on this day or at this time, such as "
                              "2026-05-03 or 2026-05-03T14:30")
                 ->excludes("--resume")
                 ->excludes("--before");
  audit
      ->add_option("--time-zone", o->time_zone,
                   "Time zone of --at, of the printed times and of a paper's last day, such as Asia/Bangkok")
      ->capture_default_str()
      ->needs(at);
  audit
      ->add_option("--paper", o->papers,
                   "Certificate or presentation to ask about with --at; may be repeated")
      ->needs(at);
  audit
      ->add_option(
          "--witness", o->request.witnesses,
          "Key of an outside witness: demand its cosignature, and say how old it is; may be repeated")
      ->excludes("--resume")
      ->excludes("--before");
  audit
      ->add_option("--prometheus", o->metrics,
                   "Also write the outcome to this file, for the node exporter's textfile collector")
      ->excludes("--before");
  OnRun(audit, context, [=](const Console& console) { return Audit(console, *o); });
}

}  // namespace symbolon::cli
