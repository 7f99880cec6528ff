#include "client/offices/registration.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "api/refusal.h"
#include "api/signing_request.h"
#include "base/status_macros.h"
#include "client/governance/agency_change.h"
#include "client/governance/consequences.h"
#include "client/governance/lookup_keys.h"
#include "client/governance/proposal_file.h"
#include "client/governance/submit.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "files/lock.h"

namespace symbolon {
namespace {

constexpr int kOfficeDecisionMs = 120'000;
constexpr int kOfficeDecisionAttempts = 5;

// One node is enough to pass the list on.
absl::Status CheckListIsOut(const ClientsResult& result, std::vector<std::string>& warnings) {
  if (std::ranges::none_of(result.nodes, [](const ListAtNode& node) { return node.status.ok(); }) &&
      !result.nodes.empty()) {
    return Annotate(result.nodes[0].status, "no node took the agency's list of clients; run this again");
  }
  if (!result.at_majority)
    warnings.emplace_back("most voters do not have the agency's new list of clients yet");
  return absl::OkStatus();
}

// Others may have signed it since an earlier call.
absl::StatusOr<ProposalFile> SignWithStewardsAtHand(const OfficeAdminFiles& files, const ledger::Trust& trust,
                                                    ledger::Action action, const std::string& proposal_file) {
  const ledger::Membership& members = trust.membership();
  ProposalFile file{
      ledger::EncodeProposal({members.network, members.version, std::move(action)}), {}, trust.followed()};
  auto before = ReadProposalFile(proposal_file);
  if (before.ok() && before->proposal == file.proposal) file = *std::move(before);
  ASSIGN_OR_RETURN(const StewardFile own, ReadStewardFile(files.clients.steward_file));
  RETURN_IF_ERROR(Sign(own, members, file));
  for (const std::string& other : files.stewards) {
    if (AssembleDecision(file, members).ok()) break;
    const absl::StatusOr<StewardFile> steward = ReadStewardFile(other);
    if (steward.ok()) Sign(*steward, members, file).IgnoreError();  // it may be a steward no more
  }
  return file;
}

}  // namespace

absl::StatusOr<OfficeAdmin> OfficeAdmin::Open(OfficeAdminFiles files) {
  ASSIGN_OR_RETURN(files::FileDescriptor lock, files::LockFolder(files.roster.parent_path().string()));
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(files.clients.profile_file, files.clients.note));
  const ledger::Agency* const agency = now.trust.registry().FindAgency(files.agency);
  if (agency == nullptr || agency->standing == ledger::Standing::kFormer) {
    return absl::NotFoundError(files.agency + " is no member of the network");
  }
  ASSIGN_OR_RETURN(Roster roster, ReadRoster(files.roster, now.trust.network(), files.agency));
  return OfficeAdmin(std::move(files), std::move(lock), std::move(now), std::move(roster));
}

absl::StatusOr<ListedOffice> OfficeAdmin::Find(const std::string& name) const {
  for (ListedOffice& office : List()) {
    if (office.name != name) continue;
    if (office.number != 0) return std::move(office);
    return absl::NotFoundError("the key of the first office is replaced with: symbolon member renew-key");
  }
  return absl::NotFoundError(
      fmt::format("{} has no office named \"{}\": see symbolon network list-offices", files_.agency, name));
}

absl::Status OfficeAdmin::CheckNames(const std::vector<std::string>& names, bool replace) const {
  const std::vector<ListedOffice> offices = List();
  for (const std::string& name : names) {
    if (replace) RETURN_IF_ERROR(Find(name).status());
    const auto found = std::ranges::find(offices, name, &ListedOffice::name);
    if (replace || found == offices.end()) continue;
    return absl::AlreadyExistsError(
        fmt::format("\"{}\" is office {} of {} already. Choose another name; or, if that office has lost its "
                    "keys, add --replace",
                    name, found->number, files_.agency));
  }
  return CheckRoomForKeys(agency(), names.size()).status();
}

absl::StatusOr<NewOffice> OfficeAdmin::ReadNewOffice(const std::string& file) const {
  ASSIGN_OR_RETURN(OfficeRequest request, ReadOfficeRequest(file, OfficeRequest::Kind::kRegistration,
                                                            now_.trust.network(), files_.agency));
  if (const ledger::BatchKey* const key = FindKeyOnLedger(agency(), request.batch_key); key != nullptr) {
    return absl::AlreadyExistsError(fmt::format(
        "{}: this request was registered before, for office {}. {}", file, ledger::OfficeOfKey(key->id),
        key->valid_until == ledger::kOpenEnd
            ? "Its certificate is " + RosterFile(files_.roster, key->id, "crt").string()
            : "Its key has ended: the office must make new keys"));
  }
  if (ledger::HoldsKey(now_.trust.registry(), request.batch_key)) {
    return absl::AlreadyExistsError(file + ": its key is registered for something else");
  }
  const auto tls = api::ReadSigningRequest(request.pem);
  if (!tls.ok()) return Annotate(tls.status(), file);
  std::string pem = request.pem;
  const std::string beside = Path(file).replace_extension(".crt");
  if (!files_.clients.authority) {
    auto certificate = files::ReadWholeFile(beside, kMaxPemBytes);
    if (!certificate.ok()) {
      return Annotate(
          certificate.status(),
          "the key of the agency's authority is not here, so let your PKI certify the office's tls.csr");
    }
    if (api::SpkiDigest(*certificate).value_or(Digest{}) != tls->spki_digest) {
      return absl::InvalidArgumentError(fmt::format("{} is no certificate for the key in {}", beside, file));
    }
    pem = *std::move(certificate);
  }
  return NewOffice{file, std::move(request), std::move(pem)};
}

// 0: it does not wait, or another key has got its id meanwhile.
uint32_t OfficeAdmin::WaitingId(const PublicKey& key) const {
  for (const auto& [id, request] : roster_) {
    if (request.batch_key == key && agency().FindBatchKey(id) == nullptr) return id;
  }
  return 0;
}

uint32_t OfficeAdmin::NextKeyId(uint32_t office) const {
  uint32_t id = ledger::FirstKeyOf(office);
  for (const ledger::BatchKey& key : KeysOfOffice(agency(), office)) id = key.id + 1;
  while (roster_.contains(id)) ++id;
  return id;
}

absl::StatusOr<std::vector<NewOffice>> OfficeAdmin::Plan(const std::vector<std::string>& request_files,
                                                         bool replace) const {
  std::vector<NewOffice> offices;
  std::vector<std::string> names;
  for (const std::string& file : request_files) {
    ASSIGN_OR_RETURN(NewOffice office, ReadNewOffice(file));
    for (const NewOffice& other : offices) {
      if (other.request.name != office.request.name && other.request.batch_key != office.request.batch_key)
        continue;
      return absl::InvalidArgumentError(
          fmt::format("{} repeats the name or the key of {}: give each office once", file, other.file));
    }
    office.key_id = WaitingId(office.request.batch_key);
    if (office.key_id == 0) names.push_back(office.request.name);
    offices.push_back(std::move(office));
  }
  RETURN_IF_ERROR(CheckRoomForKeys(agency(), offices.size()).status());
  RETURN_IF_ERROR(CheckNames(names, replace));
  const std::vector<ListedOffice> listed = List();
  uint32_t last = listed.empty() ? 0 : listed.back().number;
  for (NewOffice& office : offices) {
    const auto old = std::ranges::find(listed, office.request.name, &ListedOffice::name);
    if (office.key_id == 0) office.key_id = NextKeyId(old == listed.end() ? ++last : old->number);
    office.replaces = old != listed.end() && old->key != office.request.batch_key;
  }
  return offices;
}

absl::Status OfficeAdmin::Unlist(uint32_t key_id) {
  for (const char* extension : {"crt", "request"}) {
    std::error_code error;
    const Path file = RosterFile(files_.roster, key_id, extension);
    std::filesystem::remove(file, error);
    if (error) return files::ErrnoStatus(error.value(), "removing", file);
  }
  roster_.erase(key_id);
  return files::SyncDirectory(files_.roster);
}

// A request that still waits is forgotten with its client.
absl::Status OfficeAdmin::RevokeOfficeClients(const std::vector<std::string>& clients,
                                              std::vector<std::string>& warnings) {
  if (clients.empty()) return absl::OkStatus();
  const std::set<std::string> wanted(clients.begin(), clients.end());
  ASSIGN_OR_RETURN(const ClientsResult all, ListClients(files_.clients));
  std::set<std::string> names;
  for (const NamedClient& client : all.clients) {
    if (wanted.contains(client.name)) names.insert(client.name);
  }
  if (names.empty()) {
    warnings.emplace_back(
        "the office's client is not known here by name: revoke it as docs/operating/clients.md says");
  } else {
    ASSIGN_OR_RETURN(const ClientsResult revoked,
                     RevokeClients(files_.clients, {names.begin(), names.end()}));
    RETURN_IF_ERROR(CheckListIsOut(revoked, warnings));
  }
  for (const auto& [id, request] : Roster(roster_)) {
    if (wanted.contains(ClientNameOf(request.batch_key)) && agency().FindBatchKey(id) == nullptr) {
      RETURN_IF_ERROR(Unlist(id));
    }
  }
  return absl::OkStatus();
}

absl::Status OfficeAdmin::Admit(const std::vector<NewOffice>& offices, std::vector<std::string>& warnings) {
  std::vector<NewClient> clients;
  clients.reserve(offices.size());
  for (const NewOffice& office : offices) {
    clients.push_back(
        {ClientNameOf(office.request.batch_key), ledger::Role::kRegistrar, office.client_pem, office.file});
  }
  ASSIGN_OR_RETURN(const ClientsResult added, AddClients(files_.clients, clients, {.may_exist = true}));
  RETURN_IF_ERROR(files::CreateDirectories(files_.roster, 0750));
  for (size_t i = 0; i < offices.size(); ++i) {
    const uint32_t id = offices[i].key_id;
    RETURN_IF_ERROR(
        files::WriteFileAtomically(RosterFile(files_.roster, id, "crt"), added.clients[i].certificate));
    RETURN_IF_ERROR(WriteOfficeRequest(RosterFile(files_.roster, id, "request"), offices[i].request));
    roster_[id] = offices[i].request;
  }
  return CheckListIsOut(added, warnings);
}

// Before the registration, whose proposal it would void. Without it, offices publish all the same.
absl::Status OfficeAdmin::AllowOfficesTagging(std::vector<std::string>& warnings) {
  const auto allow = [](const ledger::Agency& now) {
    ledger::ChangeLookup change{now.id, now.lookup};
    AllowTagging(now.id, change.rules);
    return change;
  };
  if (allow(agency()).rules == agency().lookup) return absl::OkStatus();
  const absl::StatusOr<OfficeDecision> decided = Decide(allow, "");
  if (!absl::IsFailedPrecondition(decided.status())) RETURN_IF_ERROR(decided.status());
  if (!decided.ok() || decided->entry_index == 0) {
    warnings.emplace_back(
        "the offices have no budget for look-up tags yet. Once they are registered, run: symbolon member "
        "lookup-keys");
  }
  return absl::OkStatus();
}

absl::StatusOr<OfficeDecision> OfficeAdmin::Decide(const MakeAction& make, const std::string& proposal_file) {
  for (int attempt = 1;; ++attempt) {
    const ledger::Action action = make(agency());
    const ledger::Membership members = now_.trust.membership();
    if (const ledger::Verdict verdict = ledger::JudgeAction(members, action);
        verdict != ledger::Verdict::kAccepted) {
      return absl::FailedPreconditionError("this cannot be decided: " + WhyNot(members, action, verdict));
    }
    ASSIGN_OR_RETURN(const ProposalFile file,
                     SignWithStewardsAtHand(files_, now_.trust, action, proposal_file));
    const absl::StatusOr<Bytes> decision = AssembleDecision(file, members);
    if (absl::IsFailedPrecondition(decision.status())) {
      if (!proposal_file.empty()) RETURN_IF_ERROR(WriteProposalFile(proposal_file, file));
      return OfficeDecision{.proposal = proposal_file,
                            .who_must_sign = std::string(decision.status().message())};
    }
    RETURN_IF_ERROR(decision.status());
    const auto result = SubmitDecision(*now_.client, now_.trust, *decision, kOfficeDecisionMs, NoNote);
    if (result.ok()) return OfficeDecision{.entry_index = result->entry_index};
    if (!api::IsRejectedAs(result.status(), ledger::Verdict::kOtherRegistryVersion) ||
        attempt == kOfficeDecisionAttempts) {
      return result.status();
    }
    // Another decision came first. Our node must have it before we ask.
    RETURN_IF_ERROR(now_.client->GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).status());
    RETURN_IF_ERROR(FollowMembers(*now_.client, now_.trust).status());
  }
}

absl::StatusOr<OfficeDecision> OfficeAdmin::Register(const std::vector<NewOffice>& offices) {
  std::vector<std::string> warnings, old_clients;
  ASSIGN_OR_RETURN(std::string few_keys, CheckRoomForKeys(agency(), offices.size()));
  if (!few_keys.empty()) warnings.push_back(std::move(few_keys));
  RETURN_IF_ERROR(Admit(offices, warnings));
  const std::vector<ListedOffice> listed = List();
  for (const NewOffice& office : offices) {
    const auto old = std::ranges::find(listed, ledger::OfficeOfKey(office.key_id), &ListedOffice::number);
    for (const std::string& client : old->clients) {
      if (client != ClientNameOf(office.request.batch_key)) old_clients.push_back(client);
    }
  }
  RETURN_IF_ERROR(RevokeOfficeClients(old_clients, warnings));
  RETURN_IF_ERROR(AllowOfficesTagging(warnings));
  const auto add_keys = [&](const ledger::Agency& now) {
    ledger::Agency terms = TermsOf(now);
    for (const NewOffice& office : offices) {
      SetKeysOfOffice(ledger::OfficeOfKey(office.key_id), {{office.key_id, office.request.batch_key}}, terms);
    }
    return ledger::ChangeAgency{std::move(terms)};
  };
  ASSIGN_OR_RETURN(OfficeDecision decision, Decide(add_keys, files_.roster / "register.proposal"));
  decision.warnings = std::move(warnings);
  return decision;
}

absl::StatusOr<OfficeDecision> OfficeAdmin::Stop(const ListedOffice& office) {
  std::vector<std::string> warnings;
  RETURN_IF_ERROR(RevokeOfficeClients(office.clients, warnings));
  OfficeDecision decision;
  if (office.state == ListedOffice::State::kActive) {
    const auto end_keys = [&](const ledger::Agency& now) {
      ledger::Agency terms = TermsOf(now);
      SetKeysOfOffice(office.number, {}, terms);
      return ledger::ChangeAgency{std::move(terms)};
    };
    RETURN_IF_ERROR(files::CreateDirectories(files_.roster, 0750));
    ASSIGN_OR_RETURN(decision,
                     Decide(end_keys, files_.roster / fmt::format("stop-{}.proposal", office.number)));
  }
  decision.warnings = std::move(warnings);
  return decision;
}

}  // namespace symbolon
