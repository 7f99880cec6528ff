#include "office/connectors/osia.h"

#include <fmt/format.h>

#include <map>

#include "base/status_macros.h"

namespace symbolon::office {
namespace {

const std::map<std::string, OsiaStatus, std::less<>> kOsiaStatuses = {{"CLAIMED", OsiaStatus::kClaimed},
                                                                      {"VALID", OsiaStatus::kValid},
                                                                      {"INVALID", OsiaStatus::kInvalid},
                                                                      {"REVOKED", OsiaStatus::kRevoked}};

absl::Status NotOsia(size_t person, std::string_view why) {
  return absl::InvalidArgumentError(fmt::format("person {} of the OSIA file {}", person, why));
}

// Texts as they are, numbers in decimal: the gender is 0, 1, 2 or 9.
std::string OsiaValue(const documents::Json& data, const std::string& name) {
  if (const std::string* text = documents::FindString(data, name)) return *text;
  const std::optional<int64_t> number = documents::FindInteger(data, name);
  return number ? std::to_string(*number) : "";
}

}  // namespace

absl::StatusOr<OsiaImport> ReadOsiaPersons(const documents::Json& persons, std::string_view identity_type,
                                           const JsonRecords& records) {
  if (!persons.is_array()) return absl::InvalidArgumentError("the OSIA file is no list of persons");
  OsiaImport import;
  for (size_t i = 0; i < persons.size(); ++i) {
    const auto identities = persons[i].is_object() ? persons[i].find("identities") : persons[i].end();
    if (identities == persons[i].end() || !identities->is_array())
      return NotOsia(i + 1, "has no list of identities");
    for (const documents::Json& identity : *identities) {
      const documents::Json* biographic = documents::FindObject(identity, "biographicData");
      const std::string* type = documents::FindString(identity, "identityType");
      const std::string* status = documents::FindString(identity, "status");
      if (biographic == nullptr || type == nullptr || status == nullptr || !kOsiaStatuses.contains(*status))
        return NotOsia(i + 1, "has an identity without type, status or biographic data");
      if (const auto biometric = identity.find("biometricData"); biometric != identity.end()) {
        import.biometric_skipped += biometric->is_array() ? biometric->size() : 1;
      }
      if (*type != identity_type) continue;
      OsiaIdentity& found = import.identities.emplace_back();
      found.person = i + 1;
      found.status = kOsiaStatuses.at(*status);
      if (found.status == OsiaStatus::kClaimed) continue;
      const documents::Json* contextual = documents::FindObject(identity, "contextualData");
      found.row = records.Read([&](const std::string& column) {
        const std::string value = OsiaValue(*biographic, column);
        return value.empty() && contextual != nullptr ? OsiaValue(*contextual, column) : value;
      });
    }
  }
  return import;
}

}  // namespace symbolon::office
