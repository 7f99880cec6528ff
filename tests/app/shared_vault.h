// A running network of one node. Its agency usually has a shared vault with the offices North and South.
#pragma once

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <sodium.h>
#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "app/all_operations.h"
#include "app/core/connections.h"
#include "files/atomic_file.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app::walk {

inline constexpr char kAgency[] = "THA-DOPA", kNorth[] = "N", kSouth[] = "S";

// A marker is a name or number that no other text has. So wherever one appears, a record has been shown.
inline constexpr std::string_view kNamePrefix = "qzxw", kNumberPrefix = "739150";
inline constexpr size_t kMarkerSize = 11;

inline std::string NewNumber() {
  static int count = 10'000;
  return fmt::format("{}{}", kNumberPrefix, ++count);
}

// The letters are scattered, because similar names would be taken for one person.
inline std::string NewName() {
  static uint64_t count = 0;
  std::string name = "Qzxw";
  for (uint64_t bits = ++count * 2'654'435'761; name.size() < kMarkerSize; bits /= 26)
    name += static_cast<char>('a' + bits % 26);
  return name;
}

inline absl::StatusOr<std::string> Passphrase() {
  return "only for this test";
}

inline std::string Contents(const std::string& file) {
  return files::ReadWholeFile(file, 1 << 26).value();
}

// The values of a birth or a death. A new one has new markers.
struct Entry {
  std::string type = "birth", number = NewNumber(), family = NewName(), given = NewName();
  std::string nationality = "THA";
  bool restricted = false;
  // SharedVault::Publish sets these.
  std::string owner{};
  RecordId id{};
  AttestationNumber attestation{};

  // Returns another entry about the same person.
  Entry Twin(const char* of_type = "birth") const {
    return {.type = of_type, .family = family, .given = given};
  }

  office::GivenAttributes Values() const {
    office::GivenAttributes values = {{"registration_number", number}, {"registration_date", "2024-08-20"},
                                      {"family_name", family},         {"given_name", given},
                                      {"birth_date", "2024-08-02"},    {"sex", "F"},
                                      {"nationality", nationality}};
    if (type == "death") values["death_date"] = "2024-08-19";
    return values;
  }
};

// A temporary folder for networks. Its end stops their nodes.
class Scratch {
 public:
  Scratch() {
    if (sodium_init() < 0 || mkdtemp(folder_.data()) == nullptr)
      throw std::runtime_error("no temporary folder");
  }
  ~Scratch() {
    for (const std::string& command : at_end_) TryShell(command);
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  std::string PathOf(const std::string& name) const { return folder_ + "/" + name; }
  std::string Write(const std::string& name, const std::string& text) const {
    std::ofstream(PathOf(name)) << text;
    EXPECT_EQ(chmod(PathOf(name).c_str(), 0600), 0);
    return PathOf(name);
  }
  // Runs commands in the folder, and returns their output. They find `symbolon`, and the sources in $SOURCE.
  std::string Shell(const std::string& commands) const {
    if (!TryShell(commands)) throw std::runtime_error(commands + "\n" + Contents(PathOf("errors")));
    return std::string(absl::StripAsciiWhitespace(Contents(PathOf("output"))));
  }
  void AtEnd(const std::string& commands) { at_end_.push_back(commands); }

  // Returns the registrar's profile. `settings` are further lines for the top of the network's plan.
  std::string StartNetwork(const std::string& name, const std::string& settings = "") {
    Write("plan.toml", fmt::format(R"({}
        origin = "{}.symbolon.example"
        [[agency]]
        id = "THA-DOPA"
        name = "Registry"
        issues = ["birth", "death", "marriage", "travel_document", "identity_document", "protection_status"]
        clients = ["registrar", "verifier", "auditor", "operator"])",
                                   settings, name));
    AtEnd("symbolon network down " + name);
    Shell(fmt::format("symbolon network init --config plan.toml --out {0}; symbolon network up {0}", name));
    return PathOf(name + "/THA-DOPA/registrar/client.toml");
  }
  // Returns the address of an empty PostgreSQL database. The first call starts the server.
  std::string NewDatabase() {
    const std::string script = "\"$SOURCE/scripts/postgres\" ";
    if (postgres_.empty()) {
      postgres_ = Shell(script + "start fsync=off");
      AtEnd(script + "stop " + postgres_);
    }
    return Shell(script + "database " + postgres_ + " vault" + NewNumber());
  }

 private:
  bool TryShell(const std::string& commands) const {
    const std::string script =
        "set -e; PATH=$(realpath \"$SYMBOLON_BIN\"):$PATH; SOURCE='" SYMBOLON_SOURCE_DIR "'; cd '" + folder_ +
        "'; exec </dev/null >output 2>errors\n" + commands;
    return std::system(script.c_str()) == 0;  // NOLINT(bugprone-command-processor)
  }

  std::string folder_ = std::filesystem::temp_directory_path() / "symbolon-test-XXXXXX";
  std::string postgres_;  // the folder of the database server
  std::vector<std::string> at_end_;
};

// Whatever fails here throws, which ends the test.
class SharedVault : public Scratch {
 public:
  enum Staffing : uint8_t { kWithStaff, kWithoutStaff };
  explicit SharedVault(Staffing staffing = kWithStaff) {
    UseProfile(StartNetwork("net"));
    if (staffing == kWithStaff) AddOfficesAndStaff();
  }
  void AddOfficesAndStaff() {
    Do(SetOffices{Write("offices.csv", "code,name,parent\nN,North,\nS,South,\n")});
    Do(ImportClerks{Write("clerks.csv",
                          "name,office,role\nclerk-N,N,clerk\nasker,N,clerk\nclerk-S,S,clerk\nchief,*,"
                          "clerk\nauditor,,auditor\nhead-N,N,supervisor\nhead-S,S,supervisor\n"),
                    PathOf("passphrases" + NewNumber())});
    // Tests give these tokens other rights in each Principal. Only their quota is read from the vault.
    for (const std::string code : {kNorth, kSouth})
      Do(AddToken{.name = "token-" + code, .may = {"visas"}, .quota = 100}, code);
  }

  // The vault that most tests share. It also has a document signer, status lists and look-ups.
  static SharedVault& Common() {
    static SharedVault common;
    [[maybe_unused]] static const std::string said = common.Shell(R"(cd net/THA-DOPA/registrar
        sed -i '1i status_lists = "https://symbolon.example/statuslists"' client.toml
        symbolon signer new --country TH
        symbolon member lookup-keys --steward ../steward/steward.toml --budget THA-DOPA:birth:no_place:registration:1000 \
          --budget THA-DOPA:travel_document:document:border:1000)");
    return common;
  }

  // Starts the applications anew with this profile.
  void UseProfile(const std::string& file) {
    profile_ = file;
    server_.reset();
    command_.emplace(ApplicationOptions{file});
  }
  const std::string& profile() const { return profile_; }
  Application& command() { return command_.value(); }
  Application& server() {
    if (!server_ && !server_.emplace(ApplicationOptions{.profile_file = profile_, .is_server = true})
                         .Unlock(Passphrase)
                         .ok())
      throw std::runtime_error("the vault stays locked");
    return *server_;
  }
  // Opens the vault itself, to see what the operations have left there.
  std::shared_ptr<office::Vault> Open() {
    Connections& connections = command().connections();
    return connections.LeaseVault(connections.Profile().value(), Passphrase).value();
  }
  office::Actor Member(const std::string& name) {
    const auto members = office::Staff(*Open()).Members().value();
    for (const office::StaffMember& member : members) {
      if (member.actor.name == name) return member.actor;
    }
    throw std::runtime_error("nobody is called " + name);
  }

  // Calls an operation as the administrator, for the whole vault or for one office.
  template <typename Operation>
  Operation::Reply Do(const Operation& request, const std::string& code = "") {
    return command().Call(Principal::SystemUser(Channel::kTerminal).ForOffice(code), request).value();
  }
  ShowRecord::Reply Show(AttestationNumber attestation) {
    return Do(ShowRecord{{.attestation = {attestation}}});
  }
  std::string StatusOf(const Entry& entry) {
    return Do(GetStatuses{{entry.attestation}, true}).statuses.at(0).status;
  }

  Entry Publish(Entry entry, const std::string& code = kNorth) {
    const auto outcome =
        Do(PublishRecords{{{entry.type, entry.Values(), false, entry.restricted}}, 100}, code).outcomes.at(0);
    if (!outcome.is_new) throw std::runtime_error(Encode(outcome.refusals).dump());
    entry.owner = code;
    entry.attestation = outcome.attestation.value();
    entry.id = Open()->records().ByAttestation(entry.attestation).value().value();
    for (const std::string& marker : {entry.number, entry.family, entry.given}) Mark(marker, entry);
    return entry;
  }
  // Corrects the given name by hand, and returns the new one.
  std::string Rename(const Entry& entry) {
    std::string name = NewName();
    Do(CorrectRecord{{{.attestation = {entry.attestation}}, true}, {"given_name=" + name}});
    Mark(name, entry);
    return name;
  }
  // For a person whom a partner's notice names, too. From now on only the number tells of the stored record.
  void UnmarkNames(const Entry& entry) {
    for (const std::string& name : {entry.family, entry.given}) marked_.erase(absl::AsciiStrToLower(name));
  }
  // The stored records by their markers, which are in lower case.
  const std::map<std::string, std::vector<Entry>>& marked() const { return marked_; }

  // Adds offices that keep vaults of their own, and returns their profiles.
  std::vector<std::string> AddOutposts(int count) {
    std::string command = R"(symbolon --json network add-office "$PWD/net" --agency THA-DOPA)";
    for (int i = 0; i < count; ++i) command += fmt::format(" --name Outpost{}", ++outposts_);
    const Json added = Json::parse(Shell(command));
    std::vector<std::string> profiles;
    for (const Json& one : added.at("offices")) profiles.push_back(one.at("profile"));
    return profiles;
  }
  std::string AddOutpost() { return AddOutposts(1).at(0); }

 private:
  void Mark(const std::string& marker, const Entry& entry) {
    marked_[absl::AsciiStrToLower(marker)].push_back(entry);
  }

  std::string profile_;
  int outposts_ = 0;
  std::optional<Application> command_, server_;
  std::map<std::string, std::vector<Entry>> marked_;
};

}  // namespace symbolon::app::walk
