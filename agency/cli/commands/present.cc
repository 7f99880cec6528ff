#include "identity/present.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <fstream>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/verify.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/statements.h"
#include "client/time_text.h"
#include "client/verdict/validity.h"
#include "client/verify/online.h"
#include "identity/travel_documents.h"
#include "office/certificate/code_path.h"

namespace symbolon::cli {
namespace {

struct PresentOptions {
  std::string credential;
  std::vector<std::string> disclose;
  bool withholds_end = false;
  bool offline = false;
  bool full = false;
  std::string profile;
  size_t signatures = 0;
  std::string qr;
  std::string out;
};

// A node's whole proof, for a court or an audit.
absl::StatusOr<ledger::AttestationProof> FullProof(const PresentOptions& o, uint64_t number) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(const api::Verified answer, client->Verify(number, {}));
  if (answer.proof.empty()) {
    return absl::NotFoundError(fmt::format("the node cannot prove attestation {} yet; try again", number));
  }
  return ledger::DecodeAttestationProof(answer.proof);
}

// For a desk without a network: with what the voters say today, or with what the credential has.
absl::Status AddStatement(const PresentOptions& o, ledger::SignedStatement& statement) {
  if (!o.profile.empty()) {
    ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
    const ledger::Statement said = statement.statement;
    ASSIGN_OR_RETURN(statement,
                     StatementSource(profile).GetOutside(said.issuer, said.attestation_number, o.signatures));
  }
  if (!statement.signatures.empty()) return absl::OkStatus();
  return absl::FailedPreconditionError(
      "this credential has no signed statement of its status: add --profile, or ask the office that issued "
      "it");
}

// What can be shown: of the holder's file everything, of a certificate's code what it shows.
struct Holding {
  std::optional<identity::Credential> credential;
  std::optional<identity::Presentation> code;
  identity::Record record;
};

absl::StatusOr<Holding> ReadHolding(const std::string& file) {
  char first = 0;
  std::ifstream(file) >> first;
  if (first == '{') {
    ASSIGN_OR_RETURN(identity::Credential credential, ReadCredentialFile(file));
    identity::Record record = credential.record;
    return Holding{std::move(credential), {}, std::move(record)};
  }
  ASSIGN_OR_RETURN(identity::Presentation code, ReadPresentationFile(file));
  ASSIGN_OR_RETURN(const identity::RecordType* const type, identity::TypeOf(code));
  identity::Record record(*type);
  for (const identity::Disclosure& d : code.disclosures) record.values[d.slot] = d.value;
  return Holding{{}, std::move(code), std::move(record)};
}

// A check is green only with these, even if the record has no values for them.
constexpr auto kEndAttributes =
    std::to_array<std::string_view>({"expiry_date", "dissolution_date", "dissolution_kind"});

bool ZoneHasExpiry(const identity::Record& record) {
  const ByteView zone = record.Get("mrz");
  return !identity::LacksExpiry(zone) &&
         identity::ExpiryOfZone(zone, std::stoi(TimeText(NowMs()))) == record.Get("expiry_date");
}

// Adds the attributes that show the paper's end or its absence, as far as the holding has them.
std::vector<std::string> WithEnd(const Holding& holding, std::vector<std::string> names) {
  if (std::ranges::count(names, "mrz") > 0 && ZoneHasExpiry(holding.record)) return names;
  for (const std::string_view name : kEndAttributes) {
    const identity::Slot* const slot = identity::FindSlot(*holding.record.type, name);
    if (slot == nullptr || std::ranges::count(names, name) > 0) continue;
    if (holding.credential ||
        std::ranges::count(holding.code->disclosures, slot->number, &identity::Disclosure::slot) > 0)
      names.emplace_back(name);
  }
  return names;
}

// Returns what ValidityOf will say to a verifier.
std::string_view ValidityShownBy(const identity::Presentation& presentation,
                                 const identity::RecordType& type) {
  identity::PresentationFacts facts;
  facts.record_type = &type;
  for (const identity::Disclosure& d : presentation.disclosures)
    facts.attributes.push_back({&type.slots[d.slot], d.value});
  return ValidityOf(facts, NowMs());
}

// Without a choice the command says what there is to choose from.
ExitCode ListAttributes(const Console& console, const identity::Record& record) {
  console.Line("choose with --disclose:");
  Json attributes = Json::object();
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (!value) continue;
    const std::string text = slot.type == identity::ValueType::kBytes ? ToHex(*value) : *value;
    console.Line(fmt::format("  {:<26} {}", slot.name, text));
    attributes[std::string(slot.name)] = text;
  }
  console.Object({{"ok", true}, {"record_type", record.type->name}, {"attributes", attributes}});
  return kOk;
}

absl::StatusOr<ExitCode> Present(const Console& console, const PresentOptions& o) {
  ASSIGN_OR_RETURN(const Holding holding, ReadHolding(o.credential));
  if (o.disclose.empty()) return ListAttributes(console, holding.record);
  const std::vector<std::string> names = o.withholds_end ? o.disclose : WithEnd(holding, o.disclose);
  ASSIGN_OR_RETURN(identity::Presentation presentation, holding.credential
                                                            ? identity::Present(*holding.credential, names)
                                                            : identity::Present(*holding.code, names));
  const uint64_t number = std::get<ledger::SignedStatement>(presentation.proof).statement.attestation_number;
  Json status;  // null: a node must say it
  if (o.full) {
    ASSIGN_OR_RETURN(presentation.proof, FullProof(o, number));
  } else if (o.offline) {
    auto& said = std::get<ledger::SignedStatement>(presentation.proof);
    RETURN_IF_ERROR(AddStatement(o, said));
    status = ledger::StatusName(said.statement.status);
  } else {
    std::get<ledger::SignedStatement>(presentation.proof).signatures.clear();
  }
  RETURN_IF_ERROR(WritePresentationFile(o.out, presentation));
  if (!o.qr.empty())
    RETURN_IF_ERROR(office::WriteCodePicture(o.qr, identity::PresentationQrText(presentation)));
  const size_t bytes = identity::EncodePresentation(presentation).size();
  Json disclosed = Json::array();
  for (const auto& d : presentation.disclosures) {
    disclosed.push_back(holding.record.type->slots[d.slot].name);
  }
  console.Good(fmt::format("presentation of {} attributes, {} bytes, in {}", disclosed.size(), bytes, o.out));
  if (const auto added = std::span(names).subspan(o.disclose.size()); !added.empty()) {
    console.Line(fmt::format("  it also shows {}, which a check needs (--withhold-end leaves that out)",
                             fmt::join(added, " and ")));
  }
  const std::string_view validity = ValidityShownBy(presentation, *holding.record.type);
  if (!validity.empty())
    console.Doubtful(fmt::format("a check will not be green: {}", ValidityWords(validity)));
  if (!status.is_null() && status != "valid") {
    console.Bad(
        fmt::format("this record is {}, and whoever checks it will see that", status.get<std::string>()));
  }
  if (!o.offline && !o.full) console.Line("  for desks with a network (--offline is for others)");
  Json made = {{"ok", true}, {"disclosed", disclosed}, {"bytes", bytes}, {"file", o.out}, {"status", status}};
  if (!validity.empty()) made["validity"] = validity;
  console.Object(made);
  return kOk;
}

// What the holder has, and what the ledger says about it today.
absl::StatusOr<ExitCode> Report(const Console& console, const PresentOptions& o) {
  ASSIGN_OR_RETURN(const identity::Credential credential, ReadCredentialFile(o.credential));
  std::vector<std::string> all;
  for (const identity::Slot& slot : credential.record.type->slots) {
    if (credential.record.values[slot.number] || std::ranges::count(kEndAttributes, slot.name) > 0)
      all.emplace_back(slot.name);
  }
  ASSIGN_OR_RETURN(identity::Presentation everything, identity::Present(credential, all));
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile, *client));
  ASSIGN_OR_RETURN(const CheckedPaper checked,
                   VerifyOnline(std::move(everything), trust, *client, {.now_ms = NowMs()}));
  Print(console, *checked.result, checked);
  Json verdict = VerdictJson(*checked.result);
  if (!checked.validity.empty()) verdict["validity"] = checked.validity;
  console.Object(verdict);
  return ExitCodeOf(checked.result->answer());
}

}  // namespace

void AddPresent(CLI::App& app, Context& context) {
  auto o = std::make_shared<PresentOptions>();
  CLI::App* present =
      app.add_subcommand("present", "Selective disclosure: present some attributes of a credential");
  present->add_option("CREDENTIAL", o->credential, "Credential file, or the text of a certificate's QR code")
      ->required();
  auto* disclose =
      present
          ->add_option("--disclose", o->disclose, "Attribute names, separated by commas (default: list them)")
          ->delimiter(',');
  present
      ->add_flag("--withhold-end", o->withholds_end,
                 "Do not add the expiry date, or whether a marriage has ended. A check is then amber")
      ->needs(disclose);
  auto* offline =
      present->add_flag("--offline", o->offline, "Include the signed status, for offline verifiers");
  auto* profile = present->add_option("--profile", o->profile, "Client profile: fetch the current status");
  present->add_flag("--full", o->full, "Include the full Merkle proof, for a court or an audit")
      ->excludes(offline)
      ->needs(profile);
  present->add_option("--signatures", o->signatures,
                      "Voter signatures to include, for verifiers that require more than a majority");
  present->add_option("--qr", o->qr, "Also write a QR code (SVG)");
  auto* out = present->add_option("--out", o->out, "File to write");
  disclose->needs(out);
  out->needs(disclose);
  OnRun(present, context, [=](const Console& console) { return Present(console, *o); });

  CLI::App* holder = app.add_subcommand("holder", "A holder's access to their own record");
  holder->require_subcommand(1);
  CLI::App* report =
      holder->add_subcommand("report", "Show what was attested, by whom and when, and its current status");
  report->add_option("CREDENTIAL", o->credential, "Credential file")->required();
  report->add_option("--profile", o->profile, "Client profile")->required();
  OnRun(report, context, [=](const Console& console) { return Report(console, *o); });
}

}  // namespace symbolon::cli
