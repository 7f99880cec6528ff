#pragma once
// A private PostgreSQL server, near or distant.

#include <absl/status/statusor.h>

#include <chrono>
#include <memory>
#include <string>
#include <thread>

#include "client/files.h"
#include "files/file_descriptor.h"

namespace symbolon::bench {

class PostgresServer {
 public:
  // With a `round_trip`, vaults reach it through a relay that holds each answer back for so long.
  static absl::StatusOr<std::unique_ptr<PostgresServer>> Start(const Path& logs,
                                                               std::chrono::milliseconds round_trip = {});
  ~PostgresServer();

  // Moves the profile's vault into a new database. `programs` is as for SymbolonIn.
  absl::Status MoveIn(const Path& profile, const std::string& database,
                      const std::string& programs = "") const;
  absl::Status Sql(const std::string& database, const std::string& sql) const;
  // Does now what the server would otherwise do beside the next measurement.
  absl::Status Settle(const std::string& database) const;
  const std::string& folder() const { return folder_; }

 private:
  absl::StatusOr<std::string> Script(std::vector<std::string> words) const;
  void Relay(std::chrono::milliseconds round_trip) const;

  Path log_;
  std::string folder_;
  files::FileDescriptor listener_;
  std::jthread relay_;
};

}  // namespace symbolon::bench
