// `symbolon records`: what a registry office does with records that it has published.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/office.h"
#include "cli/reissue_all.h"
#include "client/connect.h"
#include "client/documents/claims.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"
#include "client/files.h"
#include "client/statements.h"
#include "client/status_change.h"
#include "files/atomic_file.h"
#include "identity/canonical/number.h"
#include "identity/credential.h"
#include "office/certificate/code_path.h"
#include "office/publish/by_hand.h"
#include "office/publish/correct.h"
#include "office/publish/known.h"
#include "office/publish/publish_lists.h"

namespace symbolon::cli {
namespace {

using office::HeldRecord;
using office::Standing;
using office::Vault;
using office::Version;

constexpr size_t kMostFound = 50;

struct RecordsOptions {
  OfficeOptions office;
  std::vector<std::string> words;  // that find it
  std::string type;
  std::optional<uint64_t> attestation;  // instead of words
  std::vector<std::string> settings;
  std::string out;
  std::string as = "credential";
  std::string holder_key;
  bool all = false;  // reissue
  bool yes = false;
};

const char* StandingName(const Version& version) {
  if (version.standing == Standing::kEnded) return "revoked";
  if (version.standing != Standing::kValid) return "about to be revoked";
  return version.attestation ? "published" : "on its way";
}

std::string Title(const HeldRecord& held) {
  return fmt::format("{} {}: {}", held.record.type->name, held.number, office::WhoseIs(held.record));
}

struct Found {
  Version version;
  HeldRecord held;
};

absl::StatusOr<std::vector<Found>> FindRecords(Vault& vault, const RecordsOptions& o) {
  std::vector<Found> all;
  std::vector<uint64_t> ids;
  if (o.attestation) {
    ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault.ByAttestation(*o.attestation));
    if (id) ids.push_back(*id);
  } else {
    ASSIGN_OR_RETURN(ids, vault.Find(fmt::format("{}", fmt::join(o.words, " ")), kMostFound));
  }
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(HeldRecord held, vault.Record(id));
    if (!o.type.empty() && held.record.type->name != o.type) continue;
    ASSIGN_OR_RETURN(const Version version, vault.Get(id));
    all.push_back({version, std::move(held)});
  }
  return all;
}

absl::Status NobodyFound(const RecordsOptions& o) {
  return absl::NotFoundError(
      o.attestation ? fmt::format("the vault has no record with attestation {}", *o.attestation)
                    : "no record has all of these words: try the number of the record, or one name only");
}

// The one record that is meant: of several the only one that is valid.
absl::StatusOr<Found> FindOne(const Console& console, Vault& vault, const RecordsOptions& o) {
  ASSIGN_OR_RETURN(std::vector<Found> all, FindRecords(vault, o));
  if (all.empty()) return NobodyFound(o);
  // 0012 and 12 may be two people.
  const auto number = identity::NumberInParts(fmt::format("{}", fmt::join(o.words, " ")));
  const auto is_other = [&](const Found& found) { return !number.ok() || found.held.number != *number; };
  if (!std::ranges::all_of(all, is_other)) std::erase_if(all, is_other);
  if (all.size() > 1) {
    std::vector<Found> valid;
    for (Found& found : all) {
      if (found.version.standing == Standing::kValid) valid.push_back(std::move(found));
    }
    if (valid.size() == 1) return std::move(valid[0]);
    if (IsPersonThere(console)) {
      for (const Found& found : valid) console.Note("  " + Title(found.held));
    }
    return absl::FailedPreconditionError(
        "several records have these words: give the number of the record, and --type if it is not enough");
  }
  return std::move(all[0]);
}

Json ToJson(const Found& found) {
  Json json = {{"record_type", found.held.record.type->name},
               {"number", found.held.number},
               {"standing", StandingName(found.version)},
               {"published", TimeText(found.version.time_ms)},
               {"attestation_number", nullptr},
               {"attributes", AttributesJson(found.held.record)},
               {"follows", office::LatinThatFollows(found.held.record)}};
  if (found.version.attestation) json["attestation_number"] = *found.version.attestation;
  return json;
}

absl::StatusOr<ExitCode> Find(const Console& console, const RecordsOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  ASSIGN_OR_RETURN(const std::vector<Found> all, FindRecords(*office.vault, o));
  if (all.empty()) return NobodyFound(o);
  Json list = Json::array();
  for (const Found& found : all) {
    console.Line(fmt::format("  {}  ({} {})", Title(found.held), StandingName(found.version),
                             TimeText(found.version.time_ms).substr(0, 10)));
    list.push_back(ToJson(found));
  }
  if (all.size() == kMostFound) console.Line(fmt::format("  (the newest {} are shown)", kMostFound));
  console.Object({{"ok", true}, {"records", list}});
  return kOk;
}

absl::StatusOr<ExitCode> ShowRecord(const Console& console, const RecordsOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  ASSIGN_OR_RETURN(const Found found, FindOne(console, *office.vault, o));
  console.Line(Title(found.held));
  const Json attributes = AttributesJson(found.held.record);
  for (const auto& [name, value] : attributes.items()) {
    console.Line(fmt::format("  {:<26} {}", name, value.get<std::string>()));
  }
  Json json = ToJson(found);
  std::string status = StandingName(found.version);
  if (found.version.attestation) {
    api::AsOf as_of;
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(office.profile));
    ASSIGN_OR_RETURN(const auto statuses, client->GetStatus({*found.version.attestation}, {}, &as_of));
    status = fmt::format("attestation {}, {}", *found.version.attestation, StatusName(statuses[0]));
    json["status"] = StatusName(statuses[0]);
  }
  console.Line(fmt::format("{}, published {}", status, TimeText(found.version.time_ms)));
  console.Object(json);
  return kOk;
}

// The holder's own file. Its statement is signed today, if the network can be reached.
absl::StatusOr<std::string> AsCredential(const Console& console, const Office& office, const Found& found) {
  ASSIGN_OR_RETURN(identity::Credential credential, office.vault->Credential(found.version.id));
  auto statements = GetStatements(office.profile, {credential.statement.statement.attestation_number});
  if (statements.ok()) {
    credential.statement = std::move(statements->front());
  } else {
    console.Note("without the network the credential says nothing to desks that have none: " +
                 std::string(statements.status().message()));
  }
  return identity::WriteCredential(credential);
}

absl::StatusOr<std::string> AsDocument(const RecordsOptions& o, const Office& office, const Found& found) {
  if (office.profile.status_lists_url.empty()) {
    return absl::FailedPreconditionError(
        o.office.profile + ": needs `status_lists`, where others learn whether a document is still valid");
  }
  const auto now_s = static_cast<int64_t>(NowMs() / 1000);
  if (documents::ExpiryOf(found.held.record).value_or(INT64_MAX) <= now_s)
    return absl::FailedPreconditionError(
        "this document has expired, so nobody would accept it in another form");
  ASSIGN_OR_RETURN(const documents::DocumentSigner signer, LoadSigner(o.office.profile));
  const documents::StatusReference status =
      office::StatusOfRecord(*office.vault, found.version.id, office.profile.status_lists_url);
  if (o.as == "vds-nc") return documents::IssueVdsNc(found.held.record, signer, status);
  return documents::IssueSdJwtVc(found.held.record, signer, {now_s, status, o.holder_key});
}

absl::StatusOr<ExitCode> ExportRecord(const Console& console, const RecordsOptions& o) {
  if (o.out.ends_with(".png") || o.out.ends_with(".pdf"))
    return absl::InvalidArgumentError("a code is written as .svg, and everything else as text");
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kVault));
  ASSIGN_OR_RETURN(const Found found, FindOne(console, *office.vault, o));
  if (found.version.standing != Standing::kValid)
    return absl::FailedPreconditionError("this record was revoked");
  ASSIGN_OR_RETURN(std::string text, o.as == "credential" ? AsCredential(console, office, found)
                                                          : AsDocument(o, office, found));
  const WipeOnExit wipe(text);
  RETURN_IF_ERROR(o.out.ends_with(".svg") ? office::WriteCodePicture(o.out, text)
                                          : files::WriteFileAtomically(o.out, text, 0600));
  console.Good(fmt::format("{} in {}. It is for the holder alone: delete it here afterwards", o.as, o.out));
  console.Object({{"ok", true}, {"as", o.as}, {"file", o.out}});
  return kOk;
}

void SayWhenWalletsLearnIt(const Console& console, const Office& office) {
  if (office.profile.status_lists_url.empty()) return;
  console.Line("  Wallets and other programs learn it from the next status lists: symbolon signer lists");
}

// Shows whose record it is, and asks.
absl::Status AskWhether(const Console& console, const RecordsOptions& o, const Found& found,
                        const std::string& what) {
  if (IsPersonThere(console)) console.Note(Title(found.held));
  return o.yes ? absl::OkStatus() : Confirm(console, what, "add --yes");
}

absl::StatusOr<ExitCode> End(const Console& console, const RecordsOptions& o, Standing standing) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kRegistrar));
  RETURN_IF_ERROR(office.registrar->Finish().status());
  ASSIGN_OR_RETURN(const Found found, FindOne(console, *office.vault, o));
  const bool erase = standing == Standing::kToErase;
  const bool ended = found.version.standing == Standing::kEnded;
  if (ended && !erase) return absl::FailedPreconditionError("this record is revoked already");
  RETURN_IF_ERROR(AskWhether(
      console, o, found,
      erase ? "The certificate of this record will be revoked, and the record destroyed. Both are final."
            : "The certificate of this record will be revoked. This is final."));
  if (ended) {
    RETURN_IF_ERROR(office.vault->EraseEnded(found.version.id));
  } else {
    RETURN_IF_ERROR(office.vault->Decide(found.version.id, standing));
    const absl::Status told = office.registrar->TellDecisions();
    // The network does not let this office in, and may never do so again: nothing was revoked.
    if (absl::IsPermissionDenied(told))
      RETURN_IF_ERROR(office.vault->Decide(found.version.id, Standing::kValid));
    RETURN_IF_ERROR(told);
  }
  const uint64_t number = found.version.attestation.value_or(0);
  if (erase) {
    console.Good(fmt::format("Erased on {}: the record with attestation {}.", TimeText(NowMs()), number));
    console.Line("  Its secret is destroyed, so nobody can show the record any more.");
    const ledger::Agency* const agency =
        office.registrar->trust().registry().FindAgency(office.profile.agency);
    if (agency != nullptr && !agency->lookup.keys.empty()) {
      console.Line(
          "  Whoever looks for this person still finds that there was a record, until your agency has new "
          "look-up keys (docs/lookups.md#key-rotation).");
    }
    console.Line("  Older backups still have it: make a new one (symbolon records backup), and delete them.");
  } else {
    console.Good(fmt::format("attestation {} is revoked", number));
  }
  SayWhenWalletsLearnIt(console, office);
  console.Object({{"ok", true}, {"attestation_number", number}, {"erased", erase}});
  return kOk;
}

// For a while: nothing of it is kept in the vault, since the ledger knows.
absl::StatusOr<ExitCode> Suspend(const Console& console, const RecordsOptions& o, ledger::Status status) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kRegistrar));
  RETURN_IF_ERROR(office.registrar->Finish().status());
  ASSIGN_OR_RETURN(const Found found, FindOne(console, *office.vault, o));
  if (!found.version.attestation || found.version.standing != Standing::kValid) {
    return absl::FailedPreconditionError("this record is revoked");
  }
  const bool suspend = status == ledger::Status::kSuspended;
  const identity::RecordType& type = *found.held.record.type;
  ASSIGN_OR_RETURN(const office::InRegister noted, office.vault->StandingInRegister(type, found.held.number));
  if (!suspend && noted == office::InRegister::kRevoked)
    return absl::FailedPreconditionError("OpenCRVS has revoked this registration: reinstate it there");
  const bool revoked_there = noted != office::InRegister::kValid;
  RETURN_IF_ERROR(AskWhether(
      console, o, found,
      suspend         ? "The certificate of this record will be refused until you reinstate it."
      : revoked_there ? "The certificate of this record will be valid again when OpenCRVS reinstates it."
                      : "The certificate of this record will be valid again."));
  const uint64_t number = *found.version.attestation;
  // The office and the register each lift only their own suspension.
  if (revoked_there) {
    RETURN_IF_ERROR(office.vault->SetStandingInRegister(
        type, found.held.number,
        suspend ? office::InRegister::kRevokedAndSuspendedHere : office::InRegister::kRevoked));
    if (!suspend)
      console.Doubtful("your own suspension is lifted, but OpenCRVS has revoked this registration");
    status = ledger::Status::kSuspended;
  }
  RETURN_IF_ERROR(office.registrar->ChangeStatus({{number, status, std::nullopt}}));
  console.Good(fmt::format("attestation {} is {}", number, ledger::StatusName(status)));
  SayWhenWalletsLearnIt(console, office);
  console.Object({{"ok", true}, {"attestation_number", number}, {"status", ledger::StatusName(status)}});
  return kOk;
}

// Publishes the record once more, in the place of the version that is there.
absl::StatusOr<ExitCode> Replace(const Console& console, const RecordsOptions& o, bool correct) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kRegistrar));
  RETURN_IF_ERROR(office::BeginPublishing(*office.registrar, *office.vault).status());
  ASSIGN_OR_RETURN(const Found found, FindOne(console, *office.vault, o));
  if (found.version.standing != Standing::kValid) {
    return absl::FailedPreconditionError(
        "this record was revoked: publish it from the register with --again");
  }
  ASSIGN_OR_RETURN(const office::InRegister in_register,
                   office.vault->StandingInRegister(*found.held.record.type, found.held.number));
  if (in_register != office::InRegister::kValid) {
    return absl::FailedPreconditionError(
        "OpenCRVS has revoked this registration, and a new version would be valid: reinstate it there first");
  }
  HeldRecord next{found.held.number, found.held.record, {},
                  found.version.id,  Standing::kValid,  found.held.by_hand};
  if (correct) {
    RETURN_IF_ERROR(office::SetAttributes(o.settings, next));
    if (next.record.values == found.held.record.values) {
      return absl::FailedPreconditionError("nothing was changed: the record has these values already");
    }
    office::NoteByHand(found.held, NowMs(), next);
  }
  if (IsPersonThere(console)) PrintDifferences(console, found.held.record, next.record);
  RETURN_IF_ERROR(
      AskWhether(console, o, found,
                 correct ? "This record will be corrected. Certificates of the old version will be refused."
                         : "This record will get a new certificate. The old one will be refused."));
  ASSIGN_OR_RETURN(const uint64_t keep_until_ms, office.vault->KeepUntil(found.version.id));
  std::vector<HeldRecord> records;
  records.push_back(std::move(next));
  ASSIGN_OR_RETURN(const office::PublishedBatch batch,
                   office.registrar->Attest(std::move(records), keep_until_ms));
  RETURN_IF_ERROR(office.registrar->TellDecisions());
  console.Good(fmt::format("attestation {} takes the place of {}", batch.first_attestation,
                           found.version.attestation.value_or(0)));
  SayWhenWalletsLearnIt(console, office);
  console.Object({{"ok", true},
                  {"attestation_number", batch.first_attestation},
                  {"replaces", found.version.attestation.value_or(0)}});
  return kOk;
}

}  // namespace

void AddRecords(CLI::App& app, Context& context) {
  auto o = std::make_shared<RecordsOptions>();
  CLI::App* records = app.add_subcommand("records", "Find, correct, revoke and erase what was published");
  records->require_subcommand(1);
  using Run = std::function<absl::StatusOr<ExitCode>(const Console&, const RecordsOptions&)>;
  const auto add = [&](const char* name, const char* help, Run run) {
    CLI::App* command = records->add_subcommand(name, help);
    auto* words = command->add_option("RECORD", o->words, "Record number, or the person's names");
    auto* number =
        command->add_option("--attestation", o->attestation, "Attestation number, as a verifier shows it");
    words->excludes(number);
    command->add_option("--type", o->type, "Record type, such as birth");
    AddOfficeOptions(*command, o->office);
    OnRun(command, context, [=](const Console& console) { return run(console, *o); });
    return command;
  };
  const auto change = [&](const char* name, const char* help, Run run) {
    CLI::App* command = add(name, help, std::move(run));
    command->add_flag("--yes", o->yes, "Do not ask (needed in scripts)");
    return command;
  };
  add("find", "Find records by number or name", Find);
  add("show", "Show one record and its status", ShowRecord);
  CLI::App* write = add("export", "Export the holder's credential", ExportRecord);
  write->add_option("--out", o->out, "File to write; .svg: as a QR code")->required();
  write
      ->add_option("--as", o->as,
                   "credential (for Symbolon), sd-jwt (for wallets), or vds-nc (a seal for border software)")
      ->capture_default_str()
      ->check(CLI::IsMember({"credential", "sd-jwt", "vds-nc"}));
  write->add_option("--holder-key", o->holder_key, "Public key of the wallet (JWK), for sd-jwt");
  change("correct", "Replace a record with a corrected version",
         [](const Console& console, const RecordsOptions& r) { return Replace(console, r, true); })
      ->add_option("--set", o->settings, "ATTRIBUTE=VALUE; may be repeated")
      ->required();
  change("reissue", "Replace a lost certificate",
         [](const Console& console, const RecordsOptions& r) {
           return r.all ? ReissueAll(console, r.office, r.yes) : Replace(console, r, false);
         })
      ->add_flag("--all", o->all, "All records signed with a former batch key, after a key compromise")
      ->excludes("RECORD")
      ->excludes("--attestation");
  change("suspend", "Suspend a certificate until it is reinstated",
         [](const Console& console, const RecordsOptions& r) {
           return Suspend(console, r, ledger::Status::kSuspended);
         });
  change("reinstate", "Make a suspended certificate valid again",
         [](const Console& console, const RecordsOptions& r) {
           return Suspend(console, r, ledger::Status::kValid);
         });
  change("revoke", "Revoke a certificate permanently", [](const Console& console, const RecordsOptions& r) {
    return End(console, r, Standing::kToRevoke);
  });
  change("erase", "Revoke a certificate and destroy the record",
         [](const Console& console, const RecordsOptions& r) { return End(console, r, Standing::kToErase); });
  AddCertificate(*records, context);
  AddVault(*records, context);
  AddTag(*records, context);
  AddImport(*records, context);
}

}  // namespace symbolon::cli
