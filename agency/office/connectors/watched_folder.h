#pragma once
// A folder for exports of a register: what is put there is published.
//
//   folder/births.csv                  put there by the register, or by a person
//   folder/publishing/births.csv       while it is being published; after a crash, that goes on
//   folder/done/births.csv             all rows are published
//   folder/done/twice-births.txt       beside it, here or in refused/: who seems to be registered twice
//   folder/refused/births.csv          it is held past its limit, or some rows are bad, and
//   folder/refused/refused-births.csv  these are the bad ones, with reasons. Correct them and put the file into the folder.

#include <absl/status/statusor.h>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>

#include "office/connectors/settings.h"
#include "office/publish/publisher.h"

namespace symbolon::office {

// Not thread-safe.
class WatchedFolder {
 public:
  // Makes the folders.
  static absl::StatusOr<std::unique_ptr<WatchedFolder>> Open(WatchSettings settings);

  // The next file that is complete: it has not grown for three seconds, or for a minute if its last line has no end. Empty: there
  // is none.
  absl::StatusOr<std::string> Next();
  // Publishes it and puts it where it belongs. With an error it stays; call it again after a while.
  // `view` gets the stored records whose numbers are about to be written into a file.
  absl::StatusOr<PublishSummary> Publish(const std::string& file, Registrar& registrar, Vault& vault,
                                         const std::function<absl::Status(const std::vector<Twice>&)>& view);
  // Deletes the files that were moved to done/ or refused/ more than `keep_days` ago. A failure does not spare the others.
  // Both this computer's clock and the voters' must show that age. `voters_time_ms` is called only if a file seems so old.
  absl::Status DeleteOldFiles(const std::function<absl::StatusOr<uint64_t>()>& voters_time_ms) const;

 private:
  struct Seen {
    uint64_t size = 0;
    std::chrono::steady_clock::time_point since;
  };

  explicit WatchedFolder(WatchSettings settings) : settings_(std::move(settings)) {}
  std::filesystem::path Below(const char* name) const {
    return std::filesystem::path(settings_.folder) / name;
  }

  const WatchSettings settings_;
  std::map<std::string, Seen> seen_;
};

}  // namespace symbolon::office
