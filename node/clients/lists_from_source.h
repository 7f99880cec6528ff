#pragma once
// In a mirror: asks one source, every few seconds, for client lists that this mirror lacks, and every minute for revoked
// document signers. Each source has its own thread, so one that is silent or withholds a list delays neither the others nor
// the ledger.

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
