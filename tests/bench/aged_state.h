#pragma once
// A state that has registered one event at a time: its node, its vault with offices, and its log.

#include <random>

#include "app/core/application.h"
#include "office/executor/write_queue.h"
#include "office/model/given_record.h"
#include "provision/layout.h"
#include "tests/bench/options.h"

namespace symbolon::bench {

inline constexpr char kAgedAgency[] = "THA-DOPA";
inline constexpr const char* kAgedFolders[] = {"older", "younger"};  // by Side

// Works in the folder of a running network, as a server does. Not thread-safe.
class AgedState {
 public:
  // Its new people are those of DrawBirth from `first_person` on.
  AgedState(Path folder, uint64_t first_person);

  const Path& folder() const { return folder_; }
  Path profile(const std::string& role = "registrar") const {
    return cli::Profile(folder_, kAgedAgency, role);
  }
  app::Application& application() { return application_; }
  absl::StatusOr<uint64_t> Entries() const;

  // Calls an operation as the desk does, for an office or, with 0, for the agency. Files are in the state's folder.
  absl::StatusOr<Json> Call(const std::string& operation, const Json& request, uint64_t office = 0);
  // Returns the attestation. Later corrections and deaths pass over a record that `is_left_alone`.
  absl::StatusOr<uint64_t> RegisterBirth(uint64_t office, bool is_left_alone = false);
  // Registers the death of somebody whom this object has registered, and confirms it. The desk's operation opens a new connection
  // for that, which would take most of the time of aging.
  absl::Status RegisterDeath(bool as_desk = false);
  // One office's births and certificates, a correction and deaths.
  absl::Status LiveOneDay();
  static constexpr uint64_t kEntriesOfADay = 50;

 private:
  struct Person {
    uint64_t number = 0, attestation = 0, office = 0;
  };
  absl::StatusOr<uint64_t> Register(office::GivenRecord record, uint64_t office);
  absl::Status WithTurn(uint64_t office, const office::TurnWork& work);
  absl::Status RegisterInTurn(office::Registrar& registrar, office::Vault& vault, uint64_t office);
  Person TakeAnybody();

  Path folder_;
  app::Application application_;
  uint64_t next_person_;
  std::mt19937_64 random_;
  std::vector<Person> unchanged_;
};

// Ages two states in `scratch`, to Options::age and to a tenth of it. `out` appears when both are whole, and has kAgedFolders.
absl::Status MakeAgedStates(const Options& options, const Path& scratch, const Path& out);

absl::Status CopyFolder(const Path& from, const Path& to);

}  // namespace symbolon::bench
