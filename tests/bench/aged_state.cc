#include "tests/bench/aged_state.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cmath>

#include "app/core/connections.h"
#include "app/registering/operations.h"
#include "app/table.h"
#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "office/notices/decisions.h"
#include "office/registering/given_records.h"
#include "tests/bench/office_table.h"
#include "tests/bench/program.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

constexpr uint64_t kOffices = 50, kBirthsOfADay = 44, kDeathsOfADay = 2;
constexpr int kKeysOfGuest = 25;

app::Principal OfficerOf(uint64_t office) {
  return app::Principal::SystemUser(app::Channel::kTerminal)
      .ForOffice(office == 0 ? "" : std::to_string(office));
}

absl::Status LiveBesideGuest(SymbolonNetwork& network, uint64_t entries, uint64_t own_percent) {
  AgedState state(network.folder(), 0);
  RETURN_IF_ERROR(state.application().Unlock(nullptr));
  ASSIGN_OR_RETURN(const auto client, network.Connect(network.issuers()[0].agency, "registrar"));
  std::atomic<uint64_t> again = 0;
  std::vector<Client> guests;
  for (Issuer& issuer : network.issuers()) {
    guests.emplace_back([&, own = &issuer](uint64_t) {
      ASSIGN_OR_RETURN(const ReadyBatch batch, MakeBatch(*own, network.trust().network(), 1));
      return Send(*client, batch, again);
    });
  }
  for (uint64_t own = 0, foreign = 0; own + foreign < entries;) {
    RETURN_IF_ERROR(state.LiveOneDay());
    own += AgedState::kEntriesOfADay;
    const uint64_t each = (own * (100 - own_percent) / own_percent - foreign) / guests.size();
    if (each > 0) RETURN_IF_ERROR(RunCount(guests, each).status());
    foreign += each * guests.size();
    if (own % 1000 == 0) Progress(fmt::format("{} of {} entries", own + foreign, entries));
  }
  return absl::OkStatus();
}

absl::Status Age(SymbolonNetwork& network, uint64_t entries, uint64_t own_percent) {
  const Path profile = cli::Profile(network.folder(), kAgedAgency, "registrar");
  Progress(fmt::format("aging a state to {} entries", entries));
  RETURN_IF_ERROR(PermitLookUps(network.folder(), kAgedAgency));
  RETURN_IF_ERROR(AddOffices(profile, kOffices));
  RETURN_IF_ERROR(LiveBesideGuest(network, entries, own_percent));
  // Only now, because signing a list after each change would take most of the time, and leaves no history.
  RETURN_IF_ERROR(
      AddSettings(profile, "tag_later = true\nstatus_lists = \"https://id.example/statuslists\""));
  RETURN_IF_ERROR(RunSymbolon(profile, {"signer", "new"}).status());
  RETURN_IF_ERROR(RunSymbolon(profile, {"signer", "lists"}).status());
  return network.Stop();
}

}  // namespace

AgedState::AgedState(Path folder, uint64_t first_person)
    : folder_(std::move(folder)),
      application_({.profile_file = profile(), .is_server = true}),
      next_person_(first_person),
      random_(first_person) {}

absl::StatusOr<uint64_t> AgedState::Entries() const {
  ASSIGN_OR_RETURN(const ClientProfile of_operator, LoadProfile(profile("operator")));
  ASSIGN_OR_RETURN(const auto client, Connect(of_operator));
  ASSIGN_OR_RETURN(const api::NodeState state, client->State());
  return state.last_index;
}

absl::StatusOr<Json> AgedState::Call(const std::string& operation, const Json& request, uint64_t office) {
  const app::JsonOperation* const found = app::FindJsonOperation(operation);
  if (found == nullptr) return absl::NotFoundError("there is no operation " + operation);
  const auto in_folder = [&](const Json& name) { return (folder_ / name.get<std::string>()).string(); };
  ASSIGN_OR_RETURN(const app::DecodedCall call, found->decode(request, in_folder));
  Json reply;
  const auto code = call(application_, OfficerOf(office), {.emit = [&](const Json& said) { reply = said; }});
  RETURN_IF_ERROR(Annotate(code.status(), operation));
  if (*code != kOk) return absl::InternalError(operation + ": " + reply.dump());
  return reply;
}

absl::StatusOr<uint64_t> AgedState::Register(office::GivenRecord record, uint64_t office) {
  // Now and then somebody resembles a person who has died, and a clerk must decide.
  for (const bool is_decided : {false, true}) {
    record.is_decided_valid = is_decided;
    ASSIGN_OR_RETURN(const auto reply,
                     application_.Call(OfficerOf(office), app::PublishRecords{{record}, 100}));
    if (reply.outcomes[0].is_new) return reply.outcomes[0].attestation->value();
  }
  return absl::InternalError("a record was refused: " + Json(record.attributes).dump());
}

absl::StatusOr<uint64_t> AgedState::RegisterBirth(uint64_t office, bool is_left_alone) {
  const uint64_t number = next_person_++;
  ASSIGN_OR_RETURN(const uint64_t attestation, Register({"birth", DrawBirth(number)}, office));
  if (!is_left_alone) unchanged_.push_back({number, attestation, office});
  return attestation;
}

AgedState::Person AgedState::TakeAnybody() {
  const Person taken = std::exchange(unchanged_[random_() % unchanged_.size()], unchanged_.back());
  unchanged_.pop_back();
  return taken;
}

absl::Status AgedState::RegisterDeath(bool as_desk) {
  if (unchanged_.empty()) return absl::FailedPreconditionError("nobody was registered");
  const Person person = TakeAnybody();
  office::GivenAttributes death = DrawBirth(person.number);
  death.erase("birth_country");
  death["death_date"] = "2024-02-28";
  ASSIGN_OR_RETURN(const uint64_t attestation, Register({"death", death}, person.office));
  ASSIGN_OR_RETURN(const Json found, Call("records find", {{"attestation", {attestation}}}, person.office));
  ASSIGN_OR_RETURN(const Json shown,
                   Call("notices show", {{"death", found.at("records").at(0).at("id")}}, person.office));
  const uint64_t notice = shown.at("notice");
  const Json request = {{"notice", notice}, {"attestation", {person.attestation}}, {"yes", true}};
  if (as_desk) return Call("notices confirm", request, person.office).status();
  const auto confirm = [&](office::Registrar& registrar, office::Vault& vault) -> absl::Status {
    ASSIGN_OR_RETURN(const auto id,
                     vault.records().ByAttestation(office::AttestationNumber(person.attestation)));
    return office::NoticeDecisions(vault, NowMs())
        .Confirm(registrar, notice, {id.value()}, /*by_hand=*/false);
  };
  return WithTurn(person.office, confirm);
}

absl::Status AgedState::WithTurn(uint64_t office, const office::TurnWork& work) {
  ASSIGN_OR_RETURN(const auto officer,
                   application_.Call(OfficerOf(0), app::ActForOffice{std::to_string(office)}));
  return application_.connections().queue()->WithTurn({officer.actor}, work, NoNote);
}

// It stores what RegisterBirth does, but saves the questions to the node with which each turn begins.
absl::Status AgedState::RegisterInTurn(office::Registrar& registrar, office::Vault& vault, uint64_t office) {
  const uint64_t number = next_person_++;
  for (const bool is_decided : {false, true}) {
    const std::vector<office::GivenRecord> records = {{"birth", DrawBirth(number), is_decided}};
    office::PublishMutation birth(records, 100);
    ASSIGN_OR_RETURN(office::Decided decided, birth.Prepare(registrar, vault));
    if (decided.plan.to_attest.empty()) continue;
    const auto applied =
        office::Executor(registrar).Apply({std::move(decided.intent), std::move(decided.plan)});
    RETURN_IF_ERROR(birth.Finish(vault, applied.status()));
    unchanged_.push_back({number, birth.outcomes()[0].attestation.value().value(), office});
    return absl::OkStatus();
  }
  return absl::InternalError("a birth was refused: " + Json(DrawBirth(number)).dump());
}

absl::Status AgedState::LiveOneDay() {
  if (Interrupted()) return absl::CancelledError("interrupted");
  // The sizes of offices follow Zipf's law, too. Office 1 is the largest.
  const auto office =
      static_cast<uint64_t>(std::pow(kOffices + 1, std::uniform_real_distribution()(random_)));
  app::ReportWithCertificates certificates{.without_pdf = true};
  const auto births = [&](office::Registrar& registrar, office::Vault& vault) {
    for (uint64_t i = 0; i < kBirthsOfADay; ++i) {
      RETURN_IF_ERROR(RegisterInTurn(registrar, vault, office));
      certificates.attestations.emplace_back(unchanged_.back().attestation);
    }
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(WithTurn(office, births));
  RETURN_IF_ERROR(application_.Call(OfficerOf(office), certificates).status());
  const Person person = TakeAnybody();
  const Json request = {
      {"attestation", {person.attestation}}, {"set", {"registration_date=2024-03-02"}}, {"yes", true}};
  RETURN_IF_ERROR(Call("records correct", request, person.office).status());
  for (uint64_t i = 0; i < kDeathsOfADay; ++i) RETURN_IF_ERROR(RegisterDeath());
  return absl::OkStatus();
}

absl::Status CopyFolder(const Path& from, const Path& to) {
  std::error_code error;
  std::filesystem::remove_all(to, error);
  if (!error) std::filesystem::create_directories(to.parent_path(), error);
  if (!error) std::filesystem::copy(from, to, std::filesystem::copy_options::recursive, error);
  sync();  // Otherwise the first write to a copied file would wait for all of it.
  return error ? files::ErrnoStatus(error.value(), "copying", from) : absl::OkStatus();
}

absl::Status MakeAgedStates(const Options& options, const Path& scratch, const Path& out) {
  // Both start first, so that their ports differ.
  std::array<std::unique_ptr<SymbolonNetwork>, 2> networks;
  for (const Side side : {kMeasured, kReference}) {
    ASSIGN_OR_RETURN(networks[side], SymbolonNetwork::StartWithGuest(scratch / kAgedFolders[side],
                                                                     kKeysOfGuest, kAgedAgency, "VNM-XNC"));
  }
  RETURN_IF_ERROR(Age(*networks[kReference], options.age / 10, options.own_percent));
  RETURN_IF_ERROR(Age(*networks[kMeasured], options.age, options.own_percent));
  const Path unfinished = out.string() + ".unfinished";
  RETURN_IF_ERROR(CopyFolder(scratch, unfinished));
  return std::rename(unfinished.c_str(), out.c_str()) == 0 ? absl::OkStatus()
                                                           : files::ErrnoStatus(errno, "making", out);
}

}  // namespace symbolon::bench
