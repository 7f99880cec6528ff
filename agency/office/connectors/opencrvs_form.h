#pragma once
// Maps the fields of a country's forms in OpenCRVS to attributes, by [opencrvs.birth] and [opencrvs.death] of office.toml.

#include <absl/status/statusor.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/toml_table.h"
#include "tables/mapping.h"

namespace symbolon::office {

// A field is named by its id. A slash selects a member of its value: "child.name/surname".
struct EventForm {
  using Texts = std::map<std::string, std::string>;

  const identity::RecordType* type = nullptr;
  std::string event;                                       // OpenCRVS's id of the event type
  std::map<std::string, std::vector<std::string>> fields;  // by attribute; several are joined with spaces
  std::map<std::string, Texts> values;                     // by attribute: what the options of its field mean
  std::string place_kind;                                  // the field that gives the kind of place
  Texts place_fields;                                      // for each kind, the field that names the place
  Texts unknown_if;  // "mother" → the field that is true when her attributes are to be left out
  // These attributes were not always read, so published records may lack them although OpenCRVS had them.
  std::set<std::string> added_attributes;
  // The added attribute that is read by default. It is left out when it is unreadable, so that an upgrade
  // holds no event back.
  std::string dispensable_attribute;

  bool operator==(const EventForm&) const = default;
};

// Returns the default forms with the changes of the table [opencrvs]. Types whose `event` is empty are left out.
absl::StatusOr<std::vector<EventForm>> ReadEventForms(const TomlTable& opencrvs);

// Returns a mapping whose columns are the form's fields, or InvalidArgument if they make no record, say for lack of a name.
absl::StatusOr<Mapping> MappingOf(const EventForm& form, uint64_t keep_years);

}  // namespace symbolon::office
