#include "identity/present.h"

#include <fmt/format.h>

#include <fstream>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/verify.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/statements.h"
#include "client/verdict/validity.h"
#include "client/verify/online.h"
#include "office/certificate/code_path.h"

namespace symbolon::cli {
namespace {

struct PresentOptions {
  std::string credential;
  std::vector<std::string> disclose;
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
  ASSIGN_OR_RETURN(identity::Presentation presentation,
                   holding.credential ? identity::Present(*holding.credential, o.disclose)
                                      : identity::Present(*holding.code, o.disclose));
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
  if (!status.is_null() && status != "valid") {
    console.Bad(
        fmt::format("this record is {}, and whoever checks it will see that", status.get<std::string>()));
  }
  if (!o.offline && !o.full) console.Line("  for desks with a network (--offline is for others)");
  console.Object(
      {{"ok", true}, {"disclosed", disclosed}, {"bytes", bytes}, {"file", o.out}, {"status", status}});
  return kOk;
}

// What the holder has, and what the ledger says about it today.
absl::StatusOr<ExitCode> Report(const Console& console, const PresentOptions& o) {
  ASSIGN_OR_RETURN(const identity::Credential credential, ReadCredentialFile(o.credential));
  std::vector<std::string> all;
  for (const identity::Slot& slot : credential.record.type->slots) {
    if (credential.record.values[slot.number]) all.emplace_back(slot.name);
  }
  ASSIGN_OR_RETURN(identity::Presentation everything, identity::Present(credential, all));
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile, *client));
  ASSIGN_OR_RETURN(const JoinedVerdict verdict,
                   VerifyOnline(std::move(everything), trust, *client, false, {.now_ms = NowMs()}));
  const bool has_expired = verdict->facts && ValidityOf(*verdict->facts, NowMs()) == kHasExpired;
  Print(console, *verdict, {.validity = has_expired ? kHasExpired : ""});
  console.Object(VerdictJson(*verdict));
  return ExitCodeOf(verdict->answer());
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
