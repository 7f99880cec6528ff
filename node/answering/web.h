#pragma once
// What a node offers to any web client: how it is, and the ledger to follow.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>

#include "api/server.h"
#include "http/server.h"
#include "node/answering/history.h"
#include "node/answering/ledger_files.h"
#include "node/answering/log_witness.h"
#include "node/context.h"

namespace symbolon::node {

//   /         the status page, for people
//   /metrics  for Prometheus
//   /health   200 while the process can go on
//   /ready    200 while it answers clients
//   /statuslists/N   which documents of this node's agency are still valid, as its registrar has signed it
//   /statuslists/revoked  the revoked document signers of all agencies
//   /status/...      the status snapshot, its segments and updates
//   others    the files of an export, and what outside witnesses have cosigned
//   POST /add-checkpoint   this node as a witness of other logs
class Web {
 public:
  // Thread-safe.
  struct Sources {
    std::function<api::NodeState()> state;
    std::function<api::InFlight()> in_flight;
    std::function<bool()> is_ready;
  };

  // Null when the configuration has no [http]. All must outlive it.
  static absl::StatusOr<std::unique_ptr<Web>> Start(const Context* context, const LedgerFiles* files,
                                                    Sources sources);

 private:
  Web(const Context* context, const LedgerFiles* files, Sources sources);
  http::Response Answer(std::string_view path) const;
  http::Response AnswerStatusList(std::string_view number) const;
  http::Response AnswerFile(std::string_view name) const;
  void NoteMinute();

  const Context* const context_;
  const LedgerFiles* const files_;
  const Sources sources_;
  LogWitness witness_;
  // These belong to the server's thread.
  History history_;
  uint64_t verifications_ = 0;
  std::unique_ptr<http::Server> server_;  // last: it uses all of the above
};

}  // namespace symbolon::node
