#pragma once
// An event of OpenCRVS 2.x as a record. An event is a list of actions; what they declare adds up to the record.

#include <absl/status/statusor.h>
#include <absl/time/time.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/json.h"
#include "office/connectors/opencrvs_form.h"
#include "office/registering/json_records.h"
#include "office/rules/registration.h"

namespace symbolon::office {

// What a country adds to what OpenCRVS tells.
struct CountrySettings {
  uint64_t keep_years = 0;
  absl::TimeZone time_zone;                   // in which a registration has its date
  std::map<std::string, std::string> places;  // OpenCRVS's id of an area or a facility → ISO 3166-2
  std::map<std::string, std::string>
      countries;  // a code of OpenCRVS's own → ISO 3166-1; empty: it is left out
  std::vector<EventForm> forms;
  // These name custom actions, or types of action that this program does not know. Before 2.2, a country can revoke only by
  // a custom action. The defaults are those of the reference country.
  std::vector<std::string> suspend_actions = {"REVOKE_REGISTRATION"};
  std::vector<std::string> reinstate_actions = {"REINSTATE_REVOKE_REGISTRATION"};
  std::vector<std::string> restrict_actions = {"SEAL"}, unrestrict_actions = {"UNSEAL"};
  std::vector<std::string> ignore_actions;
  std::vector<std::string> accept_doubts;  // as in GivenRecord, for all events
};

// Tells whether an event must be read after an action of this type. That is so for every type that is unknown.
bool MayChangeRecord(std::string_view action_type);

// Thread-safe.
class OpenCrvsEvents {
 public:
  static absl::StatusOr<std::unique_ptr<OpenCrvsEvents>> Create(CountrySettings settings);

  // InvalidArgument when it is no event.
  absl::StatusOr<RegisteredEvent> Read(const documents::Json& event) const;

  const CountrySettings& settings() const { return settings_; }

 private:
  explicit OpenCrvsEvents(CountrySettings settings) : settings_(std::move(settings)) {}

  const CountrySettings settings_;
  std::map<std::string, std::unique_ptr<JsonRecords>> types_;  // by EventForm::event
};

}  // namespace symbolon::office
