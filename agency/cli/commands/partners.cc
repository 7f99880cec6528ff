// `symbolon notices address`, `add-partner`, `remove-partner`, `partners` and `exchange`: with whom notices are exchanged, and how.

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/office.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/notices/courier.h"

namespace symbolon::cli {
namespace {

struct PartnerOptions {
  OfficeOptions office;
  office::Partner partner;
  std::string card, name, by = "nationality", token_file, folder;
  bool at_once = false;
  bool yes = false;
};

absl::StatusOr<ExitCode> WriteCard(const Console& console, const PartnerOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kAnyVault));
  ASSIGN_OR_RETURN(const office::Courier courier, office::Courier::Open(office.profile, *office.vault));
  ASSIGN_OR_RETURN(const std::string card, courier.Card());
  RETURN_IF_ERROR(files::WriteFileAtomically(o.card, card));
  const office::NoticeAddress own = courier.address();
  console.Good(
      fmt::format("the card of {} is {}. Give it to your partners; it holds no secret", own.Name(), o.card));
  console.Line("  read its fingerprint to them: " + own.Fingerprint());
  console.Object({{"ok", true}, {"file", o.card}, {"name", own.Name()}, {"fingerprint", own.Fingerprint()}});
  return kOk;
}

absl::StatusOr<ExitCode> AddPartner(const Console& console, const PartnerOptions& o) {
  ASSIGN_OR_RETURN(const Bytes card, files::ReadWholeFile(o.card, office::kMaxNoticeBytes));
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kAnyVault));
  ASSIGN_OR_RETURN(office::Courier courier, office::Courier::Open(office.profile, *office.vault));
  office::Partner partner = o.partner;
  ASSIGN_OR_RETURN(partner.address, courier.ReadCard(card));
  partner.by_birth_country = o.by == "birth_country";
  if (!o.token_file.empty()) {
    ASSIGN_OR_RETURN(const Bytes token, files::ReadWholeFile(o.token_file, kMaxProfileBytes));
    partner.token = std::string(absl::StripAsciiWhitespace(token));
  }
  if (!o.yes)
    RETURN_IF_ERROR(Confirm(
        console,
        fmt::format(
            "This is the card of {}, with the fingerprint {}. Compare that with your partner by telephone.",
            partner.name(), partner.address.Fingerprint()),
        "add --yes"));
  RETURN_IF_ERROR(office::SetPartner(*office.vault, partner));
  console.Good(partner.name() + " is a partner. It must add this office's card, too");
  console.Object({{"ok", true}, {"name", partner.name()}, {"fingerprint", partner.address.Fingerprint()}});
  return kOk;
}

absl::StatusOr<ExitCode> ListPartners(const Console& console, const PartnerOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  if (!o.name.empty()) RETURN_IF_ERROR(office::RemovePartner(*office.vault, o.name));
  ASSIGN_OR_RETURN(const std::vector<office::Partner> all, office::PartnersOf(*office.vault));
  Json list = Json::array();
  for (const office::Partner& one : all) {
    list.push_back(office::PartnerJson(one));
    console.Line(fmt::format("{}  {}  {}; its card ends {}", one.name(), one.address.Fingerprint(),
                             one.agreement, TextField(list.back(), "card_until")));
    if (!one.sends.empty())
      console.Line(fmt::format("  is sent: {}, by {} {}, {}", fmt::join(one.sends, ", "),
                               TextField(list.back(), "by"), fmt::join(one.countries, ", "),
                               one.url.empty() ? "as files" : "to " + one.url));
    if (!one.receives.empty()) console.Line(fmt::format("  may send: {}", fmt::join(one.receives, ", ")));
  }
  if (all.empty()) console.Line("this office has no partners");
  console.Object({{"ok", true}, {"partners", list}});
  return kOk;
}

absl::StatusOr<ExitCode> ExchangeNotices(const Console& console, const PartnerOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  ASSIGN_OR_RETURN(office::Courier courier, office::Courier::Open(office.profile, *office.vault));
  const std::string folder = o.folder.empty() ? office::NoticesFolder(office.profile) : o.folder;
  ASSIGN_OR_RETURN(const office::Exchanged done, courier.Exchange(folder, o.at_once));
  Json in = Json::array();
  bool is_refused = false, waits = !done.problems.empty();
  for (const office::Delivery& one : done.in) {
    in.push_back({{"file", one.name}, {"partner", one.partner}, {"outcome", one.outcome}, {"why", one.why}});
    const std::string line = fmt::format("{}: {}", one.name.empty() ? one.partner : one.name, one.outcome);
    one.why.empty() ? console.Good(line) : console.Bad(line + ": " + one.why);
    (one.outcome == "waits" ? waits : is_refused) |= !one.why.empty();
  }
  for (const std::string& problem : done.problems)
    console.Bad(problem + " (nothing is lost; it is tried again)");
  console.Line(fmt::format("sent: {}. Files for partners are in {}/outbox, and theirs go into {}/inbox",
                           done.sent, folder, folder));
  console.Object({{"ok", !is_refused && !waits},
                  {"in", in},
                  {"sent", done.sent},
                  {"problems", done.problems},
                  {"folder", folder}});
  return waits ? kNotChecked : is_refused ? kBadInput : kOk;
}

}  // namespace

void AddPartners(CLI::App& notices, Context& context) {
  auto o = std::make_shared<PartnerOptions>();
  const auto add = [&](const char* name, const char* help,
                       absl::StatusOr<ExitCode> (*run)(const Console&, const PartnerOptions&)) {
    CLI::App* command = notices.add_subcommand(name, help);
    AddOfficeOptions(*command, o->office);
    OnRun(command, context, [=](const Console& console) { return run(console, *o); });
    return command;
  };
  CLI::App* exchange =
      add("exchange", "Take partners' files, send what was released, and repeat what is not answered",
          ExchangeNotices);
  exchange->add_option("--folder", o->folder,
                       "Directory with inbox and outbox (default: notices, beside the profile)");
  exchange->add_flag("--now", o->at_once,
                     "Repeat, and ask the ledger about received notices, even if that was done today");
  add("address", "Write this office's card, for its partners", WriteCard)
      ->add_option("--out", o->card, "File to write")
      ->required();
  CLI::App* partner =
      add("add-partner", "Add a partner by its card, or replace its card and agreement", AddPartner);
  partner->add_option("CARD", o->card, "The partner's card")->required();
  partner->add_option("--agreement", o->partner.agreement, "Name of the agreement or law, for the log")
      ->required();
  for (CLI::Option* option :
       {partner->add_option("--send", o->partner.sends, "Events that it is sent"),
        partner->add_option("--receive", o->partner.receives, "Events that it may send")})
    option->delimiter(',')->allow_extra_args(false)->check(CLI::IsMember({"death", "birth", "marriage"}));
  partner
      ->add_option("--country", o->partner.countries,
                   "Whose events it is sent, such as VNM; \"all\" for an agency of your own state")
      ->delimiter(',')
      ->allow_extra_args(false);
  partner->add_option("--by", o->by, "What --country is compared with")
      ->check(CLI::IsMember({"nationality", "birth_country"}))
      ->capture_default_str();
  partner
      ->add_option("--keep-days", o->partner.keep_days,
                   "For how long its notices are kept after they arrive, once they are decided")
      ->check(CLI::Range(1, 73000))
      ->capture_default_str();
  auto* url = partner->add_option("--url", o->partner.url,
                                  "Address of its service; without it, notices travel as files");
  url->needs(
      partner
          ->add_option("--token-file", o->token_file, "File with the token that it has issued to this office")
          ->needs(url));
  partner->add_flag("--yes", o->yes, "Do not ask (needed in scripts)");
  add("remove-partner", "End the exchange with a partner", ListPartners)
      ->add_option("NAME", o->name, "As `notices partners` lists it")
      ->required();
  add("partners", "List the partners and their agreements", ListPartners);
}

}  // namespace symbolon::cli
