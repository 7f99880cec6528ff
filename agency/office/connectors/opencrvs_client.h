#pragma once
// What this office asks OpenCRVS: for the record of an event, and which events are registered.

#include <absl/status/statusor.h>
#include <absl/time/time.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/json.h"
#include "office/connectors/settings.h"

namespace symbolon::office {

struct ListedEvent {
  std::string id;
  std::string registration_number;
  bool changed_after_registration = true;  // also by printing a certificate
  std::string status = "REGISTERED";
  bool has_seal_flag = false;
};

// What a search tells about the flag `sealed` of one event.
enum class SealFlag : uint8_t {
  kSet,
  kNotSet,    // An OpenCRVS that has no flags gives this answer too.
  kWithheld,  // The results lack the event, because of the client's scope or because the event is very new.
  kOutdated,  // The results show an earlier state of the event, which has no such flag.
};

// What a search tells about one event.
struct SearchedEvent {
  SealFlag flag = SealFlag::kWithheld;
  std::string
      status{};  // It is empty unless the results show the event as it was at its registration or later.
  bool is_current = false;  // The results show the event's last change.
};

// A walk through the events of one type, in the order in which they were created.
struct EventSearch {
  std::string event;
  std::optional<absl::Time> changed_since = {};
  // How far it has come.
  absl::Time created = absl::InfinitePast();  // of the last event
  uint64_t created_then = 0;                  // so many of those before were created in the same millisecond
  uint64_t left = 0;                          // events behind the last one
};

// Whether there is no use in asking for other events now: OpenCRVS is away or busy, or does not let this office read.
bool ConcernsAllEvents(const absl::Status& status);

// Errors say what to look after. Not thread-safe.
class OpenCrvsClient {
 public:
  explicit OpenCrvsClient(OpenCrvsSettings settings) : settings_(std::move(settings)) {}

  // OpenCRVS notes in the record that this client has read it, so ask only when there is something to learn. NotFound also when
  // the client's scope hides the event.
  absl::StatusOr<documents::Json> GetEvent(const std::string& id);

  // Searches for one event of this type, because only search results have flags and a status. The event is a registered one,
  // and was last changed at the time `updated`.
  absl::StatusOr<SearchedEvent> SearchForEvent(const std::string& id, const std::string& type,
                                               absl::Time updated);

  // Tells whether the latest token has a scope for searching that leaves out sealed events.
  bool search_excludes_sealed() const { return search_excludes_sealed_; }

  // Up to 200 events, and none at the end. OpenCRVS leaves out what the client's scope hides. After an error `search` is as before.
  absl::StatusOr<std::vector<ListedEvent>> NextPage(EventSearch& search);

  // The key with which the auth service signs, in PEM form.
  absl::StatusOr<std::string> GetPublicKey() const;

 private:
  absl::Status LogIn();
  // With a body it is a POST.
  absl::StatusOr<documents::Json> AskEvents(const std::string& path, const std::string& body,
                                            std::string_view scope);
  // The answer has the array `results`.
  absl::StatusOr<documents::Json> Search(const std::string& query);
  std::string ScopeText(std::string_view scope) const;

  const OpenCrvsSettings settings_;
  std::string token_;
  bool search_excludes_sealed_ = false;
};

}  // namespace symbolon::office
