#pragma once
// Lets a mirror (a read-only replica) poll one upstream server: every few seconds for missing lists of client keys, and
// every minute for revoked document signers. Each server is polled on a separate thread, so a server that hangs or
// withholds a list delays neither the other servers nor the ledger's replication.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "http/client.h"
#include "node/clients/list_copier.h"
#include "node/context.h"

namespace symbolon::node {

class ListsFromSource {
 public:
  // `context` and `clients` must outlive the result.
  static absl::StatusOr<std::unique_ptr<ListsFromSource>> Start(Context* context, NamedClients* clients,
                                                                const std::string& url);
  ~ListsFromSource();

 private:
  ListsFromSource(Context* context, NamedClients* clients)
      : context_(context), clients_(clients), copier_(clients) {}
  // Runs one polling step, and returns the time of the next step.
  MonotonicTime Turn();
  void CopyRevokedSigners();
  absl::StatusOr<Bytes> Read(const Bytes& digest);

  Context* const context_;
  NamedClients* const clients_;
  ListCopier copier_;
  MonotonicTime signers_due_{};
  std::unique_ptr<http::Connection> connection_;
  std::unique_ptr<Worker> worker_;
};

}  // namespace symbolon::node
