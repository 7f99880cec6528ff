#pragma once
// Dispatches the gRPC and HTTP calls of `symbolon serve` to their handlers, and keeps metrics about them.

#include <absl/status/statusor.h>
#include <google/protobuf/message.h>
#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/admin/monitor.h"
#include "serve/internal/registrar_calls.h"
#include "serve/internal/verifier_calls.h"

namespace symbolon::serve::internal {

// A unary method: one request, one reply.
struct Method {
  std::string name;       // "Verify"
  std::string grpc_path;  // "/symbolon.service.v1.Verifier/Verify"
  std::string http_path;  // "/v1/verify"
  bool is_post = true;
  const Message* request = nullptr;  // the protobuf prototypes of the request and the reply
  const Message* reply = nullptr;
  // Whether the method belongs to the gRPC service Registrar.
  bool uses_office = false;
  // The permission that the caller needs. It is checked before the request is examined or a stored reply is returned.
  app::Right right{};
  using Handler = std::function<absl::Status(Call&, const Message&, Message&)>;
  Handler run{};
};

// Thread-safe.
class Methods {
 public:
  static absl::StatusOr<std::unique_ptr<Methods>> Open(const ServiceOptions& options,
                                                       const ClientProfile& profile,
                                                       app::Application& application);

  // Finds a method by its gRPC or HTTP path. Returns null if there is none.
  const Method* Find(std::string_view path) const;
  // Runs the method and updates the metrics. `key` is the idempotency key from a request header, or empty.
  absl::Status Answer(const Method& method, const Caller& caller, Message& request, std::string_view key,
                      Message& reply);
  // Checks that the caller may open a verification stream.
  absl::Status AdmitStream(const Caller& caller);
  // Verifies the documents that have arrived on a stream so far.
  absl::Status VerifyStreamed(const Caller& caller, const pb::VerifyManyRequest& request,
                              pb::VerifyManyReply& reply);

  // Counts a call that was refused before it reached a method.
  void CountRefusal(absl::StatusCode code);
  // Whether the service can verify documents: a node is reachable, or an offline status snapshot is available.
  bool IsServing() const { return Health().ok(); }
  // Returns why the service cannot verify documents, or OK.
  absl::Status Health() const;
  // Returns the metrics in the text format of Prometheus.
  std::string Metrics();
  const app::Monitor& monitor() const { return *monitor_; }
  size_t max_request_bytes() const { return max_request_bytes_; }

 private:
  Methods(const ServiceOptions& options, pb::State fixed, app::Application& application);
  void AddAll();
  void Add(const char* name, app::Right right, Method::Handler run);
  // Adds a method whose messages have the same field names as the request and the reply of `Operation`.
  template <typename Operation>
  void Add(const char* name);
  // Adds a method whose handler `translate` converts between the messages and `Operation`.
  template <typename Operation, typename Calls, typename Request, typename Reply>
  void Add(const char* name, Calls& calls, absl::Status (Calls::*translate)(Call&, const Request&, Reply&));
  absl::Status Run(const Method& method, const Caller& caller, const Message& request, Message& reply);
  // Returns the store of Registrar replies, which answers retried calls. The store is opened at its first use, because
  // the database may be down at startup.
  absl::StatusOr<app::StoredReplies*> OfficeReplies();
  void CountVerdicts(const Message& reply);

  app::Application& application_;
  const size_t max_request_bytes_;
  bool has_office_ = false;
  std::shared_ptr<app::StoredReplies> replies_;  // It is null at a post that cannot write its file.
  absl::Mutex replies_mutex_;
  // Equals `replies_`, unless the office keeps its records on a database server.
  std::shared_ptr<app::StoredReplies> office_replies_;
  // Limits the number of concurrent Registrar calls.
  Turns seats_{"calls to the office", kMaxOfficeCalls, 0};
  VerifierCalls verifier_;
  RegistrarCalls registrar_;
  std::vector<Method> all_;
  prometheus::Registry registry_;
  prometheus::Family<prometheus::Counter>& calls_;
  prometheus::Family<prometheus::Histogram>& seconds_;
  std::vector<prometheus::Counter*> verdicts_;  // by pb::Answer
  prometheus::Gauge& offline_;
  prometheus::Gauge& snapshot_time_;
  std::optional<app::Monitor> monitor_;
};

}  // namespace symbolon::serve::internal
