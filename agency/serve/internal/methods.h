#pragma once
// All calls of the service, over gRPC or HTTP, and their metrics.

#include <absl/status/statusor.h>
#include <google/protobuf/message.h>
#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>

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
  const Message* request = nullptr;  // prototypes
  const Message* reply = nullptr;
  bool uses_office = false;
  app::Right right{};  // checked before the request is looked at, or a stored reply is given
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
  // `key` is an idempotency key from a header, or empty.
  absl::Status Answer(const Method& method, const Caller& caller, Message& request, std::string_view key,
                      Message& reply);
  absl::Status AdmitStream(const Caller& caller);
  // Verifies the papers that a stream has brought so far.
  absl::Status VerifyStreamed(const Caller& caller, const pb::VerifyManyRequest& request,
                              pb::VerifyManyReply& reply);

  // Counts a call that was refused before it reached a method.
  void CountRefusal(absl::StatusCode code);
  // Whether it can give verdicts: a node answers, or it has a snapshot.
  bool IsServing() const { return Health().ok(); }
  // Returns why the service cannot give verdicts, or OK.
  absl::Status Health() const;
  // Returns the metrics in the text format of Prometheus.
  std::string Metrics();
  const app::Monitor& monitor() const { return *monitor_; }

 private:
  Methods(const ServiceOptions& options, pb::State fixed, app::Application& application);
  void AddAll();
  void Add(const char* name, app::Right right, Method::Handler run);
  // Adds a method that is nothing but this operation.
  template <typename Operation>
  void Add(const char* name);
  // Adds a method that translates for this operation.
  template <typename Operation, typename Calls, typename Request, typename Reply>
  void Add(const char* name, Calls& calls, absl::Status (Calls::*translate)(Call&, const Request&, Reply&));
  absl::Status Run(const Method& method, const Caller& caller, const Message& request, Message& reply);
  // Opens the office's stored replies at their first use, because the database may be down at the start.
  absl::StatusOr<app::StoredReplies*> OfficeReplies();
  void CountVerdicts(const Message& reply);

  app::Application& application_;
  bool has_office_ = false;
  std::shared_ptr<app::StoredReplies> replies_;
  absl::Mutex replies_mutex_;
  std::shared_ptr<app::StoredReplies> office_replies_;  // `replies_`, unless the vault is on a server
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
