// The commands of `symbolon notices` for cards, partners and the exchange with them.

#include "app/notices/partners.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/commands/command.h"

namespace symbolon::cli {
namespace {

void PrintCard(const Console& console, const app::CardReply& card) {
  console.Good(fmt::format("the card of {} is {}. Give it to your partners; it holds no secret", card.name,
                           *card.file));
  console.Line("  read its fingerprint to them: " + card.fingerprint);
}

void PrintNewPartner(const Console& console, const app::CardReply& card) {
  console.Good(card.name + " is a partner. It must add this office's card, too");
}

void PrintPartners(const Console& console, const app::ListPartners::Reply& reply) {
  for (const Json& one : reply.partners) {
    const auto text = [&](const char* field) { return TextField(one, field); };
    const std::vector<std::string> sends = one["send"], receives = one["receive"],
                                   countries = one["countries"];
    console.Line(fmt::format("{}  {}  {}; its card ends {}", text("name"), text("fingerprint"),
                             text("agreement"), text("card_until")));
    if (one["protection_agency"] == true) console.Line("  is a protection agency");
    const std::string whose = countries.empty()
                                  ? "of protected people"
                                  : fmt::format("by {} {}", text("by"), fmt::join(countries, ", "));
    if (!sends.empty())
      console.Line(fmt::format("  is sent: {}, {}, {}", fmt::join(sends, ", "), whose,
                               text("url").empty() ? "as files" : "to " + text("url")));
    if (!receives.empty()) console.Line(fmt::format("  may send: {}", fmt::join(receives, ", ")));
  }
  if (reply.partners.empty()) console.Line("this office has no partners");
}

void PrintExchanged(const Console& console, const app::ExchangeNotices::Reply& done) {
  for (const office::Delivery& one : done.in) {
    const std::string line = fmt::format("{}: {}", one.file.empty() ? one.partner : one.file, one.outcome);
    one.why.empty() ? console.Good(line) : console.Bad(line + ": " + one.why);
  }
  for (const std::string& problem : done.problems)
    console.Bad(problem + " (nothing is lost; it is tried again)");
  console.Line(fmt::format("sent: {0}. Files for partners are in {1}/outbox, and theirs go into {1}/inbox",
                           done.sent, done.folder));
}

void AddPartnerOptions(CLI::App& command, app::AddPartner& request) {
  office::PartnerTerms& terms = request.terms;
  command.add_option("CARD", request.card, "The partner's card")->required();
  command.add_option("--agreement", terms.agreement, "Name of the agreement or law, for the log")->required();
  for (CLI::Option* option : {command.add_option("--send", terms.sends, "Events that it is sent"),
                              command.add_option("--receive", terms.receives, "Events that it may send")})
    option->delimiter(',')->allow_extra_args(false)->check(CLI::IsMember({"death", "birth", "marriage"}));
  command
      .add_option("--country", terms.countries,
                  "Whose events it is sent, such as VNM; \"all\" for an agency of your own state")
      ->delimiter(',')
      ->allow_extra_args(false);
  command.add_flag(
      "--protection-agency", terms.is_protection_agency,
      "Declare that it protects refugees, as UNHCR does, so that it may be told of their deaths");
  const auto set_by = [&terms](const std::string& by) { terms.by_birth_country = by == "birth_country"; };
  command.add_option_function<std::string>("--by", set_by, "What --country is compared with")
      ->check(CLI::IsMember({"nationality", "birth_country"}))
      ->default_str("nationality");
  command
      .add_option("--keep-days", terms.keep_days,
                  "For how long its notices are kept after they arrive, once they are decided")
      ->check(CLI::Range(1, 73000))
      ->capture_default_str();
  auto* url =
      command.add_option("--url", terms.url, "Address of its service; without it, notices travel as files");
  auto* token = command.add_option("--token-file", request.token_file,
                                   "File with the token that it has issued to this office");
  url->needs(token->needs(url));
  command.add_flag("--yes", request.yes, "Do not ask (needed in scripts)");
}

}  // namespace

void AddPartners(CLI::App& notices, Context& context) {
  auto& exchange = AddOperation<app::ExchangeNotices>(
      notices, context, "exchange",
      "Take partners' files, send what was released, and repeat what is not answered", PrintExchanged);
  exchange.command->add_option("--folder", exchange.request.folder,
                               "Directory with inbox and outbox (default: notices, beside the profile)");
  exchange.command->add_flag(
      "--now", exchange.request.now,
      "Repeat, and ask the ledger about received notices, even if that was done today");
  auto& address = AddOperation<app::WriteCard>(notices, context, "address",
                                               "Write this office's card, for its partners", PrintCard);
  address.command->add_option("--out", address.request.out, "File to write")->required();
  auto& renew = AddOperation<app::RenewNoticeKey>(
      notices, context, "renew-key", "Replace this office's notice key, and write its new card", PrintCard);
  renew.command->add_option("--out", renew.request.out, "File to write")->required();
  renew.command
      ->add_option("--overlap-days", renew.request.overlap_days, "Days until earlier keys are deleted")
      ->check(CLI::Range(0, 730))
      ->capture_default_str();
  renew.command->add_flag("--yes", renew.request.yes, "Do not ask (needed in scripts)");
  auto& add = AddOperation<app::AddPartner>(notices, context, "add-partner",
                                            "Add a partner by its card, or replace its card and agreement",
                                            PrintNewPartner);
  AddPartnerOptions(*add.command, add.request);
  auto& remove = AddOperation<app::RemovePartner>(notices, context, "remove-partner",
                                                  "End the exchange with a partner", PrintPartners);
  remove.command->add_option("NAME", remove.request.name, "As `notices partners` lists it")->required();
  AddOperation<app::ListPartners>(notices, context, "partners", "List the partners and their agreements",
                                  PrintPartners);
}

}  // namespace symbolon::cli
