// `symbolon notices`: a clerk decides about deaths, and about what partners are told.

#include "cli/notices.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "app/notices/partners.h"
#include "cli/commands/command.h"
#include "cli/replies.h"
#include "office/rules/suspension.h"

namespace symbolon::cli {
namespace {

void PrintConfirmed(const Console& console, const app::ConfirmDeath::Reply& reply) {
  console.Good(fmt::format(
      "suspended with the ground death: attestation {}. To take it back: symbolon notices undo {}",
      fmt::join(reply.suspended, ", "), reply.notice));
}

void PrintUndone(const Console& console, const app::UndoDeath::Reply& reply) {
  console.Good(reply.reinstated.empty()
                   ? "this death no longer counts against these records"
                   : fmt::format("valid again: attestation {}", fmt::join(reply.reinstated, ", ")));
  if (!reply.causes) return;
  console.Doubtful(
      fmt::format("attestation {} stays suspended for: {}. To lift that: symbolon records reinstate",
                  fmt::join(reply.still_suspended, ", "), office::CausesInWords(*reply.causes)));
}

auto PrintClosed(const char* how) {
  return [how](const Console& console, const app::DismissNotice::Reply& reply) {
    console.Good(fmt::format("notice {} {}. No record was changed", reply.notice, how));
  };
}

void PrintWithheld(const Console& console, const app::DispatchRequest::Reply& reply) {
  if (reply.withdrawal) console.Line("the notice had not left, so the partner hears nothing");
  console.Good("withheld from " + reply.partner + ", also after a correction");
}

void PrintLeaving(const Console& console, const app::DispatchRequest::Reply& reply) {
  if (reply.withdrawal == "not_needed") return PrintWithheld(console, reply);
  if (reply.withdrawal == "due_after_restore")
    console.Line(
        "this vault was restored, and cannot know whether a notice has left. A withdrawal names nobody");
  console.Good(fmt::format(
      "it leaves for {} with the next `symbolon notices exchange`, or by a running service", reply.partner));
}

void PrintResumed(const Console& console, const app::ResumeNotices::Reply& reply) {
  console.Good(reply.was_stopped ? "notices can be released again" : "notices were not stopped");
}

void PrintUnprotected(const Console& console, const app::EraseProtection::Reply& /*reply*/) {
  console.Good("the identity is erased. A table that still has its row will protect it again");
}

// Each of these three adds one option to several commands.
void AddNoticeNumber(auto&... o) {
  (o.command->add_option("NOTICE", o.request.notice, "Its number, as `notices list` shows it")->required(),
   ...);
}
void AddNoticeYes(auto&... o) {
  (o.command->add_flag("--yes", o.request.yes, "Do not ask (needed in scripts)"), ...);
}
void AddNoticeReason(auto&... o) {
  (o.command->add_option("--reason", o.office.why.reason, "Why, for the office's log"), ...);
}

void AddIncomingNotices(CLI::App& notices, Context& context) {
  auto& list = AddOperation<app::ListNotices>(notices, context, "list",
                                              "List the deaths and notices that wait", PrintNotices);
  auto& show = AddOperation<app::ShowNotice>(
      notices, context, "show", "Show a notice beside the records that match it", PrintSideBySide);
  auto& confirm = AddOperation<app::ConfirmDeath>(
      notices, context, "confirm", "Suspend the records of the person who has died", PrintConfirmed);
  auto& undo = AddOperation<app::UndoDeath>(notices, context, "undo", "Reinstate what a death has suspended",
                                            PrintUndone);
  auto& dismiss =
      AddOperation<app::DismissNotice>(notices, context, "dismiss", "File a notice without changing a record",
                                       PrintClosed("waits no more for this office"));
  auto& erase = AddOperation<app::EraseNotice>(notices, context, "erase", "Destroy what a partner has sent",
                                               PrintClosed("is erased"));
  AddNoticeNumber(show, confirm, undo, dismiss, erase);
  auto* const number = show.command->get_option("NOTICE")->required(false);
  show.command
      ->add_option("--death", show.request.death_words,
                   "Instead of NOTICE: the number of a death that was registered here")
      ->excludes(number);
  list.request.catches_up = true;
  list.command->add_option("--after", list.request.after, "Continue a long list, as its last line says");
  list.command->add_flag("--all", list.request.all,
                         "Also the newest that were decided, and what was withheld");
  list.command->add_flag("--again", list.request.again,
                         "Compare all deaths again, and not only those that new records concern");
  show.command->add_option("--search", show.request.search,
                           "Also show the records with this number or these names");
  show.command->add_option("--out", show.request.out, "Write the partner's presentation to this file");
  confirm.command
      ->add_option("--attestation", confirm.request.attestation, "A record to suspend; may be repeated")
      ->required()
      ->allow_extra_args(false);
  confirm.command->add_flag("--by-hand", confirm.request.by_hand,
                            "Also records that do not match, match by name only, or have another sex; also "
                            "for a notice that was replaced");
  undo.command->add_option("--attestation", undo.request.attestation, "Only this record; may be repeated")
      ->allow_extra_args(false);
  AddNoticeYes(confirm, undo, erase);
  AddNoticeReason(confirm, undo, dismiss);
}

void AddDispatchOptions(CLI::App& command, app::DispatchRequest& request) {
  auto* words =
      command.add_option("RECORD", request.words, "Record number, OFFICE:NUMBER, or the person's names");
  command.add_option("--id", request.id, "Id in the vault, as `notices list` shows it")
      ->expected(1)
      ->excludes(words);
  command.add_option("--type", request.type, "Record type, such as death");
  command.add_option("--to", request.to, "The partner")->required();
}

void AddOutgoingNotices(CLI::App& notices, Context& context) {
  auto& resume = AddOperation<app::ResumeNotices>(
      notices, context, "resume",
      "After a restore: state that all lost protection statuses were entered again", PrintResumed);
  auto& release = AddOperation<app::ReleaseNotice>(
      notices, context, "release", "Let a partner be told of a record, or of its correction", PrintLeaving);
  auto& withhold = AddOperation<app::WithholdNotice>(notices, context, "withhold",
                                                     "Keep a record from a partner", PrintWithheld);
  auto& withdraw = AddOperation<app::WithdrawNotice>(notices, context, "withdraw",
                                                     "Tell a partner to disregard a notice", PrintLeaving);
  auto& erase = AddOperation<app::EraseProtection>(notices, context, "erase-protection",
                                                   "Stop protecting an identity that no record states",
                                                   PrintUnprotected);
  erase.command->add_option("WORDS", erase.request.words, "The record's number, names, or the date of birth")
      ->required();
  AddDispatchOptions(*release.command, release.request);
  AddDispatchOptions(*withhold.command, withhold.request);
  AddDispatchOptions(*withdraw.command, withdraw.request);
  AddNoticeYes(resume, erase);
  AddNoticeReason(resume, release, withhold, withdraw, erase);
  release.command->add_flag("--nobody-has-fled", release.request.nobody_has_fled,
                            "Your statement, which is logged: no named person, parents and spouses included, "
                            "has sought protection");
  release.command->add_flag("--requested", release.request.requested,
                            "The person or a parent has asked for it; births and marriages need this");
  release.command->add_option("--passport", release.request.passport,
                              "Number of the deceased's passport or Convention travel document, which helps "
                              "the partner to find the person");
}

}  // namespace

void AddNotices(CLI::App& app, Context& context) {
  CLI::App* notices = app.add_subcommand("notices",
                                         "Suspend the papers of the dead, and tell partners of deaths, "
                                         "births and marriages (docs/guides/notices.md)");
  notices->require_subcommand(1);
  AddIncomingNotices(*notices, context);
  AddOutgoingNotices(*notices, context);
  AddPartners(*notices, context);
}

}  // namespace symbolon::cli
