#include "app/publishing/tables.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "app/core/context.h"
#include "app/publishing/issued_types.h"
#include "base/error_reason.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "identity/canonical/iso3166.h"
#include "office/publish/check_file.h"
#include "office/publish/propose.h"
#include "office/publish/remembered.h"
#include "office/publish/survey.h"
#include "office/publish/unsearchable.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/retention.h"
#include "office/vault/sources/mapping_store.h"
#include "office/waiting/waiting.h"

namespace symbolon::app {
namespace {

// An agency's name begins with its country, as in THA-DOPA. A proposal needs no profile.
absl::StatusOr<std::string> CountryOfAgency(Context& context) {
  if (!files::FileExists(context.profile_file())) return "";
  RETURN_IF_ERROR(context.OpenProfile());
  const std::string start = context.profile().agency.substr(0, context.profile().agency.find('-'));
  return identity::IsAlpha3(start) ? start : "";
}

// Attributes have no ':' and values no '='. Names of columns and texts can have both.
absl::Status ReadChoices(const TableRequest& options, office::ProposalOptions& known) {
  known.keep_years = options.keep_years.value_or(0);
  for (const std::string& answer : options.answer) RETURN_IF_ERROR(office::AddAnswer(answer, known.answers));
  known.source = options.source;
  if (!options.sheet.empty()) RETURN_IF_ERROR(office::AddAnswer("sheet=" + options.sheet, known.answers));
  // A choice without a column names an attribute that the table lacks.
  for (const std::string& choice : options.column) {
    const size_t end = choice.rfind('=');
    if (end == std::string::npos) return absl::InvalidArgumentError("write --column \"COLUMN=ATTRIBUTE\"");
    if (end == 0) known.lacking.insert(choice.substr(1));
    if (end > 0) known.chosen[choice.substr(0, end)] = choice.substr(end + 1);
  }
  for (const std::string& choice : options.value) {
    const size_t colon = choice.find(':'), end = choice.rfind('=');
    if (colon == std::string::npos || end == std::string::npos || end < colon)
      return absl::InvalidArgumentError("write --value \"ATTRIBUTE:TEXT=VALUE\", such as \"sex:Varon=M\"");
    known.chosen_values[{choice.substr(0, colon), choice.substr(colon + 1, end - colon - 1)}] =
        choice.substr(end + 1);
  }
  return absl::OkStatus();
}

// A person may yet change the type, so for them any type's attribute passes. A column that is read shows that its choice
// was understood, as "middle_name" is in a birth.
absl::Status CheckChosenAttributes(const office::ProposalOptions& known, const office::Proposal& proposal,
                                   bool may_change_type) {
  const auto attributes_of = [](const identity::RecordType& type) {
    std::vector<std::string_view> names;
    for (const identity::Slot& slot : type.slots) {
      if (slot.presence != identity::Presence::kDerived && slot.presence != identity::Presence::kReserved)
        names.push_back(slot.name);
    }
    return names;
  };
  std::vector<std::pair<std::string, std::string>> choices(known.chosen.begin(), known.chosen.end());
  for (const std::string& attribute : known.lacking) choices.emplace_back("", attribute);
  for (const auto& choice : choices) {
    const auto has_it = [&](const identity::RecordType* type) {
      return std::ranges::count(attributes_of(*type), choice.second) > 0;
    };
    if (choice.second.empty() || proposal.FieldOf(choice.first) != nullptr || has_it(proposal.type) ||
        (may_change_type && std::ranges::any_of(identity::AllIssuedTypes(), has_it)))
      continue;
    return absl::InvalidArgumentError(fmt::format(
        "--column \"{0}={1}\": a record of type {2} has no attribute \"{1}\". Give another --type, "
        "or one of: {3}",
        choice.first, choice.second, proposal.type->name, fmt::join(attributes_of(*proposal.type), ", ")));
  }
  return absl::OkStatus();
}

// The period that one clerk has chosen is no default for others.
absl::Status ProposeRetention(Context& context, office::Proposal& proposal) {
  office::Retention retention(context.vault());
  ASSIGN_OR_RETURN(const auto offices, office::Offices(context.vault()).List());
  const bool is_own_choice = offices.empty() || (office::HasWholeVault(context.vault().log().actor()) &&
                                                 proposal.keep_years != office::UsualYears(*proposal.type));
  if (!is_own_choice) proposal.keep_years = office::UsualYears(*proposal.type);
  ASSIGN_OR_RETURN(const uint64_t years,
                   is_own_choice ? retention.Period(*proposal.type) : retention.DefaultYears(*proposal.type));
  if (years > 0) proposal.keep_years = years;
  return absl::OkStatus();
}

// A proposal needs no vault. The folder of older releases may hold any office's answers, so beside a vault it serves only a command
// that acts for the whole agency.
absl::StatusOr<office::Proposal> ProposeForOffice(Context& context, const std::string& file,
                                                  const office::ProposalOptions& known,
                                                  office::KeptSample& sample) {
  office::StoredMappings in_folder = office::MappingFilesBeside(context.profile_file());
  if (!context.OpenProfile().ok() || !HasVault(context.profile()))
    return office::ProposeForFile(file, known, in_folder, nullptr, &sample);
  if (!context.caller().office_code().empty() || !office::HasWholeVault(context.caller().actor()))
    in_folder.clear();
  if (absl::Status opened = context.OpenVault({.any_network = true}); !opened.ok()) {
    // A known table would become another source. The desk asks for the passphrase.
    if (known.source.empty()) return opened;
    context.options().warn("the answers in the vault are not used: " + std::string(opened.message()));
    if (!in_folder.empty())
      in_folder = office::CurrentMappingFiles(context.profile_file(), VaultPlace(context.profile()));
    return office::ProposeForFile(file, known, in_folder, nullptr, &sample);
  }
  office::MappingStore store(context.vault());
  ASSIGN_OR_RETURN(office::StoredMappings own, store.Of(context.vault().log().office()));
  ASSIGN_OR_RETURN(const office::StoredMappings unassigned, store.Unassigned());
  for (const office::StoredMapping& one : in_folder) {
    if (std::ranges::count(unassigned, one.text, &office::StoredMapping::text) > 0) own.push_back(one);
  }
  ASSIGN_OR_RETURN(office::Proposal proposal,
                   office::ProposeForFile(file, known, own, &context.vault(), &sample));
  if (known.keep_years == 0) RETURN_IF_ERROR(ProposeRetention(context, proposal));
  return proposal;
}

absl::Status RememberMapping(Context& context, const TableRequest& request, uint64_t publication) {
  office::MappingStore store(context.vault());
  const office::OfficeId own = context.vault().log().office();
  ASSIGN_OR_RETURN(const auto edit, office::RememberingOf(request.file, request.mapping, publication));
  RETURN_IF_ERROR(store.Change(own, edit));
  if (own != office::kWholeAgency) return absl::OkStatus();
  office::StoredMappings added;
  edit(added);
  RETURN_IF_ERROR(office::ReplaceMappingFile(context.profile_file(), added.at(0)));
  return office::ListCurrentMappingFiles(context.vault(), context.profile_file());
}

constexpr uint64_t kSlowToRebuild = 100'000;
constexpr uint64_t kRowsPerProgress = 32;  // a front may take a lock for each report

// The key attribute has the number as the office writes it.
Attributes NumberedAttributes(const office::NumberedRecord& of) {
  Attributes all = AttributesOf(of.record);
  all[std::string(of.record.type->slots[of.record.type->key_slot].name)] = of.number;
  return all;
}

std::vector<TableReport::Remark> RemarksOn(const std::vector<office::Refused>& rows, bool with_cells) {
  std::vector<TableReport::Remark> remarks;
  for (const office::Refused& r : rows) {
    remarks.push_back({r.line, r.column, r.reason});
    if (with_cells) remarks.back() = {r.line, r.column, r.reason, r.earlier_line, r.row.whose, r.row.value};
  }
  return remarks;
}

// A row takes over what was corrected by hand, so showing it counts as a view of the stored record.
absl::Status ReportChangedRows(Context& context, const office::PublishSummary& s, TableReport& report) {
  report.corrected = s.corrected;
  ASSIGN_OR_RETURN(const auto views,
                   context.ViewById(IdsIn(s.corrections, s.status_changes, s.kept), IfWithheld::kSkip));
  for (const auto& [line, id, after, is_second] : s.corrections) {
    if (!views.contains(id)) continue;
    const RecordView& stored = views.at(id);
    report.corrections.push_back({.line = line,
                                  .before = NumberedAttributes({stored.number, stored.record}),
                                  .after = NumberedAttributes(after),
                                  .is_second = is_second,
                                  .given = after,
                                  .stored = stored});
  }
  for (const auto& [line, id, act, row] : s.status_changes) {
    if (!views.contains(id)) continue;
    report.status_changes.push_back({.line = line,
                                     .attributes = NumberedAttributes(row),
                                     .act = std::string(ActName(act)),
                                     .given = row});
  }
  for (const auto& [line, id, time_ms, row] : s.kept) {
    if (views.contains(id))
      report.kept.push_back(
          {.line = line, .attributes = NumberedAttributes(row), .corrected = TimeText(time_ms)});
  }
  return absl::OkStatus();
}

// Only a check and a person learn the other record's number.
absl::Status ReportTwice(Context& context, const std::vector<office::Twice>& twice, TableReport& report) {
  const bool has_person = context.options().confirm != nullptr;
  const std::vector<RecordId> ids =
      report.checked_only || has_person ? IdsIn(twice) : std::vector<RecordId>();
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kNumberOnly));
  for (const auto& [line, id, row, other] : twice) {
    report.twice.push_back({line});
    if (!views.contains(id)) continue;
    if (has_person) report.twice_texts.push_back(fmt::format("line {}: {} and {}", line, row.number, other));
    if (report.checked_only)
      report.twice.back() = {.line = line, .attributes = NumberedAttributes(row), .other_number = other};
  }
  return absl::OkStatus();
}

absl::Status ReportOutcome(Context& context, const office::PublishSummary& s, TableReport& report) {
  static_cast<office::TableOutcome&>(report) = static_cast<const office::TableOutcome&>(s);
  report.ok = (s.refused == 0 || !s.refused_file.empty()) && !s.held;
  report.is_stopped = s.is_stopped;
  report.has_blocking_rows = s.has_blocking_rows;
  report.kept_count = s.kept.size();
  if (s.publication != 0) report.publication = s.publication;
  auto counts = s.status_counts;
  report.statuses = {counts[office::Act::kRevoke], counts[office::Act::kSuspend],
                     counts[office::Act::kReinstate]};
  report.refusals = RemarksOn(s.refusals, report.checked_only);
  if (report.checked_only) report.doubts = s.doubts_with_examples;
  report.odd = RemarksOn(s.odd, report.checked_only);
  return ReportTwice(context, s.twice, report);
}

absl::StatusOr<std::vector<office::StatedAnswer>> StatedAnswersOf(const std::vector<AnswerToDoubt>& answers) {
  std::vector<office::StatedAnswer> stated;
  for (const auto& [column, name, word] : answers) {
    const std::optional<identity::RejectCode> reason = identity::ReasonNamed(name);
    const std::optional<office::DoubtAnswer> answer = office::DoubtAnswerNamed(word);
    if (!reason || !answer ||
        (answer == office::DoubtAnswer::kNone && !office::RuleOfDoubt(*reason).may_be_none))
      return absl::InvalidArgumentError(
          "doubts: give the column, the reason and one of the answers of a doubt that a check has listed");
    stated.push_back({*reason, column, *answer});
  }
  return stated;
}

absl::StatusOr<office::PublishOptions> PublishOptionsOf(const TableRequest& o) {
  if (o.file.empty()) return absl::InvalidArgumentError("FILE is required");
  if (!o.answer.empty())
    return absl::InvalidArgumentError(
        "--answer is for --propose, which writes the answers into the mapping file");
  if (o.mapping.empty())
    return absl::InvalidArgumentError(
        "add --mapping FILE. If you have no mapping file yet, --propose FILE writes one for this table");
  if (!o.propose.empty()) return absl::InvalidArgumentError("--mapping excludes --propose");
  office::PublishOptions options{.file = o.file,
                                 .mapping_file = o.mapping,
                                 .record_type = o.type,
                                 .sheet = o.sheet,
                                 .name = o.name,
                                 .out = o.out,
                                 .batch_size = o.batch_size,
                                 .skip_bad = o.skip_bad,
                                 .correct = o.correct,
                                 .again = o.again,
                                 .attest_revoked = o.attest_revoked};
  for (const auto status : {ledger::Status::kValid, ledger::Status::kSuspended, ledger::Status::kRevoked}) {
    if (o.decide == ledger::StatusName(status)) options.decision = status;
  }
  ASSIGN_OR_RETURN(options.doubt_answers, StatedAnswersOf(o.doubts));
  if (!o.decide.empty() && !options.decision)
    return absl::InvalidArgumentError("--decide: write valid, suspended or revoked");
  return options;
}

office::PublishCallbacks CheckingCallbacks(Context& context, const TableRequest& request) {
  office::PublishCallbacks callbacks;
  if (request.shows_checking) callbacks.on_checking = std::bind_front(context.options().progress, "checking");
  return callbacks;
}

// Counts the open questions of a proposed mapping. Returns whether one of them needs an answer.
absl::StatusOr<bool> ReportGuesses(const TableRequest& request, TableReport& report) {
  const std::string& file = request.mapping;
  // A pipe can be read only once.
  if (std::error_code error; !std::filesystem::is_regular_file(file, error)) return false;
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, office::kMaxMappingBytes));
  const std::vector<size_t> lines = office::LinesWith(text, office::kOpenQuestion);
  report.unchecked_guesses = lines.size();
  if (lines.empty()) return false;
  request.on_guesses(
      fmt::format("{} still has guesses, in {} {}. Check each, and then delete its comment. Also check "
                  "keep_years, and every other line that is marked \"please check\"",
                  file, lines.size() == 1 ? "line" : "lines", fmt::join(lines, ", ")));
  return text.find(office::kRequiredQuestion) != Bytes::npos;
}

// Lists what the vault does not know, and what undoes it. Only a person sees whose records they are.
absl::Status ConfirmRevokingLost(Context& context, bool yes, const office::Lost& lost,
                                 const std::string& question) {
  const CallOptions& call = context.options();
  for (const office::LostBatch& b : lost.batches) {
    call.note(fmt::format("  {}  attestations {} to {}: not in the vault", TimeText(b.time_ms),
                          b.first_attestation, b.first_attestation + b.count - 1));
  }
  const std::vector<RecordId> ids = call.confirm ? IdsIn(lost.changes) : std::vector<RecordId>();
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  for (const office::LostChange& c : lost.changes) {
    std::string whose;
    if (const auto view = views.find(c.id); view != views.end())
      whose = fmt::format(" ({}: {})", view->second.number_as_registered,
                          office::NamesAndDates(view->second.record));
    const char* const undo = c.status == ledger::Status::kRevoked     ? "reissue"
                             : c.status == ledger::Status::kSuspended ? "reinstate"
                                                                      : "suspend";
    call.note(fmt::format("  {}  attestation {}{}: {}. To undo it: symbolon records {} --attestation {}",
                          TimeText(c.time_ms), c.attestation, whose, ledger::StatusName(c.status), undo,
                          c.attestation));
  }
  if (yes) call.warn(question);  // also into the log of a script
  return context.Confirm(yes, question);
}

absl::StatusOr<office::PublishSummary> PublishInDialogue(Context& context, const TableRequest& request,
                                                         const office::PublishOptions& options) {
  const CallOptions& call = context.options();
  office::PublishCallbacks callbacks = CheckingCallbacks(context, request);
  callbacks.on_checked = [&](const office::PublishSummary&) {
    call.progress("", 0, 0);
    return absl::OkStatus();
  };
  callbacks.on_rebuilding = [&](uint64_t versions) {
    if (versions > kSlowToRebuild)
      call.note("The vault gets faster indexes, once. Meanwhile other commands cannot change it.");
  };
  callbacks.on_progress = [&](uint64_t done, uint64_t total) {
    if (done % kRowsPerProgress == 0) call.progress("publishing", done, total);
  };
  bool is_shown = false;
  callbacks.ask = [&](const office::PublishSummary& summary, const std::string& question) -> absl::Status {
    if (request.preview && !std::exchange(is_shown, true)) {
      TableReport changes;
      changes.warnings = summary.warnings;
      RETURN_IF_ERROR(ReportChangedRows(context, summary, changes));
      request.preview(changes);
    }
    return context.Confirm(request.yes, question);
  };
  if (request.answer_doubts) {
    callbacks.answer_doubts = [&](const std::vector<office::DoubtQuestion>& questions) {
      call.progress("", 0, 0);
      return StatedAnswersOf(request.answer_doubts(questions)).value();
    };
  }
  if (!request.yes) callbacks.confirm_revoked = call.confirm;
  if (request.revoke_lost)
    callbacks.revoke_lost = std::bind_front(ConfirmRevokingLost, std::ref(context), request.yes);
  auto summary = office::Publish(context.registrar(), context.vault(), options, callbacks);
  if (summary.ok()) return summary;
  return ExplainRejectedType(summary.status(), context.registrar().trust(), context.profile().agency);
}

absl::Status KeepBadRows(Context& context, const TableRequest& request,
                         const office::PublishSummary& summary) {
  // Without skip_bad there is no file of bad rows, and the exit code reports them at every run.
  if (summary.refused > 0 && !request.skip_bad) return absl::OkStatus();
  ASSIGN_OR_RETURN(office::Waiting waiting, office::Waiting::Open(context.vault(), NowMs()));
  const std::string& file = request.file;
  return waiting.NoteTable(request.name.empty() ? Path(file).filename().string() : request.name,
                           request.mapping, summary);
}

absl::StatusOr<office::ReviewedProposal> ProposeWithAnswers(Context& context, const ProposeMapping& request,
                                                            office::ProposalOptions known,
                                                            office::PersonsAnswers said,
                                                            office::KeptSample& sample) {
  const auto propose = [&](const office::ProposalOptions& options) {
    return ProposeForOffice(context, request.file, options, sample);
  };
  said.columns.insert(said.columns.end(), request.reading.begin(), request.reading.end());
  said.answers.insert(known.answers.begin(), known.answers.end());
  if (request.by_columns) return office::ProposeToPerson(std::move(known), said, propose);
  known.answers = std::move(said.answers);
  ASSIGN_OR_RETURN(office::Proposal proposal, propose(known));
  return office::ReviewedProposal{std::move(proposal), {}};
}

}  // namespace

absl::StatusOr<ProposeMapping::Reply> ProposeMapping::Run(Context& context) const {
  if (file.empty() || propose.empty()) return absl::InvalidArgumentError("FILE and --propose are required");
  if (!mapping.empty()) return absl::InvalidArgumentError("--mapping excludes --propose");
  if (keep_years && (*keep_years < 1 || *keep_years > 200))
    return absl::InvalidArgumentError("--keep-years: write a number from 1 to 200");
  if (files::FileExists(propose))
    return absl::AlreadyExistsError(propose + " exists: delete it, or name another file");
  office::ProposalOptions known{.record_type = type, .country = "", .find_provinces = {}};
  ASSIGN_OR_RETURN(known.country, CountryOfAgency(context));
  RETURN_IF_ERROR(ReadChoices(*this, known));
  known.is_for_person = for_person;
  known.issued_types = IssuedTypesOf(context, /*asks_node=*/false);
  office::PersonsAnswers so_far = said;
  office::KeptSample sample;
  absl::StatusOr<office::ReviewedProposal> first = ProposeWithAnswers(context, *this, known, so_far, sample);
  const bool names_encoding = known.answers.contains("encoding") || said.answers.contains("encoding");
  if (ReasonOf(first.status()) == "bad_encoding" && !names_encoding && (ask_encoding || by_columns)) {
    ASSIGN_OR_RETURN(std::optional<office::Question> question, office::EncodingQuestionOf(file));
    if (question && !ask_encoding) return Reply{{}, {}, first.status(), {}, {}, std::move(question)};
    if (const auto answered = question ? ask_encoding(*question) : std::nullopt) {
      so_far = *answered;
      first = ProposeWithAnswers(context, *this, known, so_far, sample);
    }
  }
  ASSIGN_OR_RETURN(office::ReviewedProposal table, std::move(first));
  // The members may have allowed the type since this computer last asked.
  if (table.proposal.forbidden_type != nullptr) {
    known.issued_types = IssuedTypesOf(context, /*asks_node=*/true);
    ASSIGN_OR_RETURN(table, ProposeWithAnswers(context, *this, known, so_far, sample));
  }
  RETURN_IF_ERROR(CheckChosenAttributes(known, table.proposal, by_columns));
  // The mapping is proposed again after each answer, because an answer can settle other questions or raise new ones.
  while (const std::optional<office::PersonsAnswers> more = ask ? ask(table) : std::nullopt) {
    ASSIGN_OR_RETURN(table, ProposeWithAnswers(context, *this, known, *more, sample));
  }
  const std::string text = office::MappingText(table.proposal);
  RETURN_IF_ERROR(files::WriteFileAtomically(propose, text));
  Reply reply{std::move(table.proposal), known.answers, office::ParseMapping(text, propose)};
  reply.review = std::move(table.review);
  if (!reply.mapping.ok()) return reply;
  ASSIGN_OR_RETURN(reply.examples, office::FirstRecords(file, *reply.mapping));
  return reply;
}

void to_json(Json& json, const ProposeMapping::Reply& reply) {
  if (reply.encoding_question) {
    json = {{"ok", true}, {"encoding_question", office::ToJson(*reply.encoding_question)}};
    return;
  }
  json = office::ToJson(reply.proposal);
  json["problem"] = reply.mapping.ok() ? Json() : Json(std::string(reply.mapping.status().message()));
  if (!reply.review.columns.empty() || reply.review.asks_type) json["review"] = office::ToJson(reply.review);
  json["examples"] = Json::array();
  for (const auto& [number, record] : reply.examples) json["examples"].push_back(AttributesOf(record));
}

absl::StatusOr<CheckTable::Reply> CheckTable::Run(Context& context) const {
  ASSIGN_OR_RETURN(const office::PublishOptions options, PublishOptionsOf(*this));
  Reply reply;
  reply.checked_only = true;
  RETURN_IF_ERROR(ReportGuesses(*this, reply).status());
  absl::Status opened = context.OpenProfile();
  const absl::StatusOr<ledger::Trust> trust = opened.ok() ? LoadTrust(context.profile()) : opened;
  const auto lookups =
      trust.ok() ? office::LookupRulesOf(*trust, context.profile().agency) : ledger::LookupRules();
  const bool has_vault = opened.ok() && HasVault(context.profile());
  if (has_vault) opened = context.OpenVault();
  if (correct) RETURN_IF_ERROR(opened);
  if (has_vault && !opened.ok())
    context.options().warn("not compared with the vault: " + std::string(opened.message()));
  ASSIGN_OR_RETURN(const office::PublishSummary summary,
                   office::CheckFile(options, has_vault && opened.ok() ? &context.vault() : nullptr, lookups,
                                     CheckingCallbacks(context, *this)));
  // While the vault is locked, published rows look new.
  if (trust.ok() && opened.ok()) RETURN_IF_ERROR(CheckMayIssue(context, *trust, summary));
  RETURN_IF_ERROR(ReportOutcome(context, summary, reply));
  RETURN_IF_ERROR(ReportChangedRows(context, summary, reply));
  if (!summary.status_changes.empty()) reply.record_type = summary.status_changes[0].record.record.type->name;
  reply.example_numbers = summary.example_numbers;
  for (const office::NumberedRecord& example : summary.examples) {
    reply.record_type = example.record.type->name;
    reply.examples.push_back(NumberedAttributes(example));
    if (const size_t i = reply.first_records.size(); i < office::kRecordsShown)
      reply.first_records.push_back({summary.example_numbers[i], example.record});
  }
  return reply;
}

absl::StatusOr<TableReport> PublishTable::Run(Context& context) const {
  const CallOptions& call = context.options();
  ASSIGN_OR_RETURN(office::PublishOptions options, PublishOptionsOf(*this));
  TableReport report;
  ASSIGN_OR_RETURN(const bool needs_answer, ReportGuesses(*this, report));
  options.guesses_confirmed = report.unchecked_guesses > 0 && (!yes || needs_answer) && call.confirm;
  if (options.guesses_confirmed)
    RETURN_IF_ERROR(call.confirm("The records will be published with these guesses."));
  RETURN_IF_ERROR(context.OpenVault({.create = true}));
  context.profile().tags_later |= tag_later;
  RETURN_IF_ERROR(context.OpenRegistrar());
  ASSIGN_OR_RETURN(const office::PublishSummary summary, PublishInDialogue(context, *this, options));
  call.progress("", 0, 0);
  if (context.profile().tags_later && summary.attested > 1 &&
      !office::LookupRulesOf(context.registrar().trust(), context.profile().agency).keys.empty())
    call.note(
        "look-ups find these records once they are tagged: by `symbolon records tag`, or by a desk or "
        "service whose profile has tag_later");
  if (const absl::Status kept = KeepBadRows(context, *this, summary); !kept.ok())
    call.warn("`records waiting` will not list the bad rows: " + std::string(kept.message()));
  RETURN_IF_ERROR(ReportOutcome(context, summary, report));
  context.registrar().Unlock();  // others need not wait while the table is read once more
  if (const absl::Status kept =
          report.applied ? RememberMapping(context, *this, summary.publication) : absl::OkStatus();
      !kept.ok())
    call.warn("the mapping is not remembered: " + std::string(kept.message()));
  if (context.caller().channel() != Channel::kTerminal) return report;
  if (const absl::StatusOr<DecisionCount> decisions = CountDecisions(context); decisions.ok()) {
    report.decisions = *decisions;
  } else {
    call.warn("the tasks that wait were not counted: " + std::string(decisions.status().message()));
  }
  return report;
}

}  // namespace symbolon::app
