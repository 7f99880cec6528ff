// `symbolon records`: what a registry office does with records that it has published.
#include "app/operations/records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>

#include "app/operations/retention.h"
#include "cli/commands/command.h"
#include "cli/replies.h"
#include "office/rules/admission_words.h"
#include "office/rules/suspension.h"

namespace symbolon::cli {
namespace {

void PrintFoundRecords(const Console& console, const app::FindRecords::Reply& reply) {
  for (const app::RecordView& found : reply.records) {
    console.Line(fmt::format("  {}  ({} {}{}{}{})", found.Title(), found.standing,
                             found.published.substr(0, 10), found.suspended ? ", suspended" : "",
                             found.office ? ", office " + found.office->code : "",
                             found.unsent ? "; the last change is not yet in effect" : ""));
  }
  if (reply.next)
    console.Line(fmt::format("  (there are more: add --after {} for the next page)", *reply.next));
  if (reply.records.empty() && !reply.next) console.Line("No record is found.");
}

// The vault lists the newest records first, but those of one batch are shuffled. So each page is put in order.
void PrintListedRecords(const Console& console, app::FindRecords::Reply page) {
  std::ranges::stable_sort(page.records, [](const app::RecordView& a, const app::RecordView& b) {
    const std::string day_a = a.published.substr(0, 10), day_b = b.published.substr(0, 10);
    if (day_a != day_b) return day_a > day_b;
    if (a.record_type != b.record_type) return a.record_type < b.record_type;
    return strverscmp(a.number_as_registered.c_str(), b.number_as_registered.c_str()) < 0;
  });
  PrintFoundRecords(console, page);
}

std::string OpenCaseText(const app::OpenCase& one) {
  if (!one.id) return "its office has an open case or request about it";
  if (one.kind == "notice")
    return fmt::format("a death may be this person's: symbolon notices show {}", *one.id);
  return fmt::format("case {} is open: {}", *one.id, office::CaseSentence(one.reason.value()));
}

void PrintShownRecord(const Console& console, const app::ShowRecord::Reply& shown) {
  console.Line(shown.Title());
  for (const auto& [name, value] :
       ShownAttributes(shown.record_type, shown.number_as_registered, shown.attributes))
    console.Line(fmt::format("  {:<26} {}", name, value));
  if (shown.office)
    console.Line(fmt::format("of office {}, {}{}", shown.office->code, shown.office->name,
                             shown.restricted ? "; restricted" : ""));
  const std::string status = shown.status
                                 ? fmt::format("attestation {}, {}", *shown.attestation_number, *shown.status)
                                 : shown.standing;
  console.Line(fmt::format("{}, published {}; id {} in the vault", status, shown.published, shown.id));
  if (shown.unsent)
    console.Doubtful(
        "Its last change is not yet in effect. A running desk, service or connector sends it, and so does "
        "`symbolon records waiting --send`.");
  const bool is_revoked = shown.status && *shown.status == "revoked";
  if (is_revoked && !shown.history) console.Line("  To see when and why it was revoked, add --history.");
  console.Line("kept until " + shown.keep_until.value_or("it is erased"));
  if (shown.causes)
    console.Line((is_revoked ? "it was also suspended for: " : "suspended for: ") +
                 office::CausesInWords(*shown.causes));
  if (shown.sources) PrintCauseSources(console, *shown.sources);
  if (shown.causes && shown.may_change && !is_revoked)
    console.Line(fmt::format("  To lift a cause, use `symbolon records reinstate` with --cause {}",
                             fmt::join(*shown.causes, " or --cause ")));
  if (shown.deceased) console.Line("the person has died: certificates are printed with that mark");
  for (const app::OpenCase& one : shown.state.open.value().cases) console.Doubtful(OpenCaseText(one));
  for (const app::OpenRequest& one : shown.requests) console.Doubtful(OpenRequestText(one));
  if (shown.history) PrintHistory(console, *shown.history);
}

void PrintExportedRecord(const Console& console, const app::ExportRecord::Reply& reply) {
  console.Good(
      fmt::format("{} in {}. It is for the holder alone: delete it here afterwards", reply.as, reply.file));
}

void PrintRestriction(const Console& console, const app::RestrictRecord::Reply& reply) {
  console.Good(reply.restricted ? "only its own office sees this record from now on"
                                : "all offices see this record from now on");
  if (!reply.restricted) return;
  if (reply.found_by.empty()) return console.Line("  no look-up finds it at present");
  console.Doubtful(
      fmt::format("other agencies still learn that it exists, and its status, by these look-ups: {}",
                  fmt::join(reply.found_by, ", ")));
}

void PrintAddedRecord(const Console& console, const app::AddRecord::Reply& added) {
  PrintProblems(console, added.refusals);
  PrintProblems(console, added.warnings);
  if (added.same_person) console.Doubtful("compare it with the record " + *added.same_person);
  if (!added.ok) {
    console.Bad("the record is refused");
  } else if (added.attestation_number) {
    console.Good(
        fmt::format("attestation {}{}", *added.attestation_number, added.is_new ? "" : ", as before"));
  } else {
    console.Good("the record is good");
  }
}

void AddAcceptDoubtOption(CLI::App& command, std::vector<std::string>& doubts) {
  command
      .add_option("--accept-doubt", doubts,
                  "REASON or ATTRIBUTE:REASON of a doubted value that is right; may be repeated")
      ->allow_extra_args(false);
}

void AddAddRecord(CLI::App& records, Context& context) {
  auto& o = AddOperation<app::AddRecord>(records, context, "add", "Publish one new record", PrintAddedRecord);
  o.command->add_option("FILE", o.request.file, "Its attributes as a JSON object")->required();
  o.command->add_option("--type", o.request.type, "Record type, such as birth")->required();
  o.command
      ->add_option("--keep-years", o.request.keep_years,
                   "Retention period (default: the agency's, or else your last one)")
      ->check(CLI::Range(1, 200));
  o.command->add_option("--decide", o.request.decide, "If it waits for a decision (needs_decision)")
      ->check(CLI::IsMember({"valid"}));
  AddAcceptDoubtOption(*o.command, o.request.accept_doubts);
  o.command->add_flag("--restricted", o.request.restricted,
                      "Only its own office sees it, in a vault that has many");
  o.command->add_flag("--check", o.request.check, "Dry run: validate the record and send nothing");
  o.command->add_flag("--yes", o.request.yes, "Do not ask (needed in scripts)");
  AddReasonOptions(*o.command, o.office);
}

void AddSelectorOptions(CLI::App& command, app::RecordSelector& selector) {
  auto* words =
      command.add_option("RECORD", selector.words, "Record number, OFFICE:NUMBER, or the person's names");
  auto* number =
      command.add_option("--attestation", selector.attestation, "Attestation number, as a verifier shows it");
  auto* id = command.add_option("--id", selector.id, "Id in the vault, as the office's log shows it");
  for (CLI::Option* option : {number, id}) option->allow_extra_args(false)->excludes(words);
  command.add_option("--type", selector.type, "Record type, such as birth");
}

template <typename Operation, typename Print>
OperationCommand<Operation>& AddForRecord(CLI::App& records, Context& context, const char* name,
                                          const char* help, Print print) {
  auto& o = AddOperation<Operation>(records, context, name, help, print);
  AddSelectorOptions(*o.command, o.request);
  if (Operation::kPolicy.audit == app::Audit::kChange) AddReasonOptions(*o.command, o.office);
  return o;
}

void AddExportRecord(CLI::App& records, Context& context) {
  auto& o = AddForRecord<app::ExportRecord>(records, context, "export", "Export the holder's credential",
                                            PrintExportedRecord);
  o.command->add_option("--out", o.request.out, "File to write; .svg: as a QR code")->required();
  o.command
      ->add_option("--as", o.request.as,
                   "credential (for Symbolon), sd-jwt (for wallets), or vds-nc (a seal for border software)")
      ->capture_default_str()
      ->check(CLI::IsMember({"credential", "sd-jwt", "vds-nc"}));
  o.command->add_option("--holder-key", o.request.holder_key,
                        "Public key of the wallet (JWK or did:jwk), for sd-jwt");
  o.command->add_flag("--without-iss", o.request.without_iss,
                      "For sd-jwt: leave out the claim iss, which some wallets refuse.");
}

void PrintRetention(const Console& console, const app::ShowRetention::Reply& reply) {
  if (reply.periods.empty()) console.Line("the agency has set no period: give --type and --years");
  for (const auto& [type, years] : reply.periods) console.Line(fmt::format("{}: {} years", type, years));
  const auto list = [&](const std::string& heading, const std::vector<app::RecordView>& records) {
    if (!records.empty()) console.Doubtful(heading + "; `symbolon records keep` extends them:");
    for (const app::RecordView& one : records)
      console.Line(fmt::format("  {} {} (id {}), until {}", one.record_type, one.number_as_registered, one.id,
                               one.keep_until.value_or("")));
  };
  list("these will be destroyed within 90 days", reply.expiring);
  if (!reply.expiring.empty()) console.Line("Their certificates stay valid, and no death will suspend them.");
  list("these have a suspiciously short period", reply.too_short);
  if (reply.more) console.Line("  (and more)");
}

void AddRetention(CLI::App& records, Context& context) {
  struct Arguments {
    OfficeOptions office;
    app::SetRetention set;
  };
  auto o = std::make_shared<Arguments>();
  CLI::App* command = records.add_subcommand(
      "retention", "Show or set how long the agency keeps records, and list those that end early");
  auto* type = command->add_option("--type", o->set.type, "Record type whose period is set");
  auto* years = command->add_option("--years", o->set.years, "Period for new records");
  type->needs(years->needs(type));
  AddOfficeOptions(*command, o->office);
  OnRun(command, context, [=](const Console& console) {
    if (years->count() == 0) return CallAndPrint(console, o->office, app::ShowRetention{}, PrintRetention);
    return CallAndPrint(console, o->office, o->set, [](const Console& to, const app::Done&) {
      to.Good("the period is set. Stored records keep their dates: `symbolon records keep` extends them");
    });
  });
}

void AddKeep(CLI::App& records, Context& context) {
  const auto print = [](const Console& console, const app::ExtendRetention::Reply& reply) {
    console.Good(fmt::format("records that are kept longer now: {}", reply.extended));
  };
  auto& o =
      AddForRecord<app::ExtendRetention>(records, context, "keep", "Extend the retention of records", print);
  o.command->add_option("--years", o.request.years, "Period, counted from a record's first publication")
      ->required();
  o.command->add_flag("--all", o.request.all, "All records of --type in your jurisdiction");
  o.command->add_flag("--yes", o.request.yes, "Do not ask before --all (needed in scripts)");
}

struct ChangeArguments {
  OfficeOptions office;
  app::ChangeRequest request;
  std::vector<std::string> settings, doubts;       // correct
  std::string decide;                              // correct
  bool adoption = false, unlinked = false;         // correct
  std::optional<app::AttestationNumber> survivor;  // revoke
  bool all = false;                                // reissue
  std::string cause;                               // reinstate
  std::string reference;                           // suspend and reinstate
};

absl::StatusOr<ExitCode> ChangeChosen(const Console& console, ChangeArguments o, office::Act act) {
  using office::Act;
  if (o.all) return ReissueAll(console, o.office, o.request.yes);
  o.request.preview = ChangePreview(console);
  const auto call = [&](const auto& request) {
    return CallAndPrint(console, o.office, request, PrintChange);
  };
  if (o.unlinked)
    Remark(
        "warning: with --unlinked, every reader of the ledger can tell this from an ordinary correction, and "
        "can still match the old certificate with the new one. Use --adoption, unless a law forbids the "
        "link");
  if (act == Act::kCorrect)
    return call(app::CorrectRecord{o.request, o.settings, {}, o.unlinked, o.decide, o.adoption, o.doubts});
  if (act == Act::kReissue) return call(app::ReissueRecord{o.request, o.decide});
  if (act == Act::kSuspend) return call(app::SuspendRecord{o.request, o.reference});
  if (act == Act::kReinstate) return call(app::ReinstateRecord{o.request, o.cause, o.reference});
  if (act == Act::kErase) return call(app::EraseRecords{o.request});
  return o.survivor ? call(app::RevokeDuplicates{o.request, o.survivor})
                    : call(app::RevokeRecords{o.request});
}

void AddRecordChanges(CLI::App& records, Context& context) {
  using office::Act;
  auto o = std::make_shared<ChangeArguments>();
  const auto change = [&](const char* name, const char* help, Act act) {
    CLI::App* command = records.add_subcommand(name, help);
    AddSelectorOptions(*command, o->request);
    AddOfficeOptions(*command, o->office);
    command->add_flag("--yes", o->request.yes, "Do not ask (needed in scripts)");
    AddReasonOptions(*command, o->office);
    OnRun(command, context, [=](const Console& console) { return ChangeChosen(console, *o, act); });
    return command;
  };
  CLI::App* const correct = change("correct", "Replace a record with a corrected version", Act::kCorrect);
  correct->add_flag("--adoption", o->adoption,
                    "Hide the record from other offices, and protect the former identity; the ledger shows "
                    "an ordinary correction, but "
                    "look-up tags suggest what has changed");
  correct
      ->add_flag(
          "--unlinked", o->unlinked,
          "Like --adoption, but the old certificate names no successor, which stands out on the ledger")
      ->excludes("--adoption");
  correct->add_option("--decide", o->decide, "If it waits for a decision (needs_decision)")
      ->check(CLI::IsMember({"valid"}));
  AddAcceptDoubtOption(*correct, o->doubts);
  correct->add_option("--set", o->settings, "ATTRIBUTE=VALUE; may be repeated")->required();
  CLI::App* const reissue = change("reissue", "Replace a lost certificate", Act::kReissue);
  reissue->add_option("--decide", o->decide, "Bring back a record that was revoked by mistake")
      ->check(CLI::IsMember({"valid"}));
  reissue->add_flag("--all", o->all, "All records signed with a former batch key, after a key compromise")
      ->excludes("RECORD")
      ->excludes("--attestation")
      ->excludes("--id");
  change("suspend", "Suspend a certificate until it is reinstated", Act::kSuspend)
      ->add_option("--reference", o->reference,
                   "Number of the case, which tells it from others with the same ground");
  CLI::App* const reinstate =
      change("reinstate", "Make a suspended certificate valid again", Act::kReinstate);
  reinstate->add_option("--reference", o->reference,
                        "Which case or table's source has ended, as `records show` names it");
  reinstate->add_option("--cause", o->cause, "Which of several causes has ended, as `records show` names it");
  change("revoke", "Revoke the certificates of one or several records permanently", Act::kRevoke)
      ->add_option("--survivor", o->survivor,
                   "Of a duplicate: the attestation that stays valid, in any office of the agency");
  change("erase", "Revoke certificates and destroy their records", Act::kErase);
}

void AddListRecords(CLI::App& records, Context& context) {
  auto& o = AddOperation<app::FindRecords>(records, context, "list", "List the records, the newest first",
                                           PrintListedRecords);
  o.request.lists_all = true;
  o.command->add_option("--type", o.request.type, "Record type, such as birth");
  o.command->add_option("--in-office", o.request.in_office,
                        "Code of the office that owns the records, without those below it");
  o.command->add_option("--after", o.request.after, "Go on where the previous page has ended");
}

void AddFindAndShow(CLI::App& records, Context& context) {
  auto& find = AddForRecord<app::FindRecords>(
      records, context, "find", "Find records by number, name, date of birth or parent", PrintFoundRecords);
  find.command->add_option("--born", find.request.born, "YYYY-MM-DD, YYYY-MM or YYYY; implies --similar");
  find.command->add_option("--parent", find.request.parent, "Names of the mother or the father");
  find.command->add_option("--in-office", find.request.in_office,
                           "Code of the office that owns the record, without those below it");
  find.command->add_flag("--similar", find.request.similar, "Also find names that sound alike");
  find.command->add_option("--after", find.request.after, "Go on where the previous page has ended");
  auto& show = AddForRecord<app::ShowRecord>(records, context, "show", "Show one record and its status",
                                             PrintShownRecord);
  show.command->add_flag("--history", show.request.history, "Also what the office's log says of it");
  show.command->add_flag("--newest", show.request.newest,
                         "Follow --attestation to the version that has replaced it");
  show.request.without_status = [&context](const auto& shown) {
    PrintShownRecord(Console(context.json), shown);
  };
}

void AddRestrictions(CLI::App& records, Context& context) {
  AddForRecord<app::RestrictRecord>(records, context, "restrict",
                                    "Hide a record from the vault's other offices", PrintRestriction);
  auto& unrestrict = AddForRecord<app::UnrestrictRecord>(records, context, "unrestrict",
                                                         "Let them see it again", PrintRestriction);
  unrestrict.command->add_flag("--yes", unrestrict.request.yes, "Do not ask at a terminal");
}

}  // namespace

void AddRecords(CLI::App& app, Context& context) {
  CLI::App* records = app.add_subcommand("records", "Find, correct, revoke and erase what was published");
  records->require_subcommand(1);
  // Declaring options is slow, so this stops at the command that is to run.
  const auto is_named = [&](CLI::App* command) { return command->get_name() == context.subcommand; };
  for (const auto add : {AddListRecords, AddFindAndShow, AddExportRecord, AddRecordChanges, AddRestrictions,
                         AddRetention, AddKeep, AddAddRecord, AddWaiting, AddPublications, AddCertificate,
                         AddOffer, AddVault, AddMigrate, AddWholeVault}) {
    add(*records, context);
    if (!records->get_subcommands(is_named).empty()) return;
  }
}

}  // namespace symbolon::cli
