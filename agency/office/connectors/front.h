#pragma once
// What `symbolon office` answers: to OpenCRVS, and to a person who wants to know whether all is well.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "http/server.h"
#include "office/connectors/access_token.h"
#include "office/connectors/comparison.h"
#include "office/connectors/health.h"
#include "office/connectors/opencrvs_client.h"
#include "office/connectors/paper_credential.h"
#include "office/vault/sources/event_queue.h"

namespace symbolon::office {

inline constexpr char kComparisonPart[] = "comparison with OpenCRVS";
inline constexpr char kTriggersPart[] = "triggers of OpenCRVS";

// Works on the web server's thread, with a queue of its own. It never waits for our network.
class Front {
 public:
  struct Parts {
    std::shared_ptr<EventQueue> queue;  // null: OpenCRVS is not configured
    std::optional<OpenCrvsClient> opencrvs;
    std::set<std::string> event_types;  // whose triggers count
    // Null if the office signs no paper credentials.
    std::function<absl::StatusOr<std::string>(const documents::Json& request, WrongRequests&)> issue_paper;
    std::optional<TriggerSecret> trigger_secret{};
  };
  // The references must outlive it.
  Front(Parts parts, const Health& health, RefusedTriggers& refused)
      : parts_(std::move(parts)), health_(health), refused_(refused) {}

  // The page at "/". Its status is 503 when somebody should look after something.
  http::Response Get(std::string_view path);

  // An action in OpenCRVS: .../events/{type}/actions/{ACTION}. Once it has answered 200, the event is on the disk.
  // "/credentials/paper": see paper_credential.h.
  http::Response Take(const http::Post& post);

 private:
  absl::StatusOr<documents::Json> CheckToken(std::string_view authorization);
  // Returns the claims of the trigger's token, or none if it has the secret instead.
  absl::StatusOr<documents::Json> CheckTrigger(std::string_view authorization);
  absl::StatusOr<http::Response> Answer(const http::Post& post);

  Parts parts_;
  const Health& health_;
  RefusedTriggers& refused_;
  std::optional<AuthKey> key_;
  int64_t key_asked_s_ = 0;
  WrongRequests wrong_requests_;
  int64_t wrong_since_s_ = 0;
};

}  // namespace symbolon::office
