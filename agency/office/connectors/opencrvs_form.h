#pragma once
// Maps the fields of a country's forms in OpenCRVS to attributes, by [opencrvs.birth] and [opencrvs.death] of
// office.toml.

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
  std::string event;  // OpenCRVS's id of the event type
  // Maps each attribute to its form fields. The values of several fields are joined with spaces.
  std::map<std::string, std::vector<std::string>> fields;
  // For each attribute, maps the options of its form field to attribute values.
  std::map<std::string, Texts> values;
  std::string place_kind;  // the field that gives the kind of place
  Texts place_fields;      // for each kind, the field that names the place
  // Maps a person, such as "mother", to the field that is true when that person's attributes must be left out.
  Texts unknown_if;
  // The attributes that the connector has not always imported. Records published earlier may lack these attributes,
  // although OpenCRVS had their values.
  std::set<std::string> added_attributes;
  // The member of `added_attributes` that is imported by default. If its value is unreadable, the record is published
  // without it, so that a software upgrade does not stop any birth or death from being published.
  std::string dispensable_attribute;

  bool operator==(const EventForm&) const = default;
};

// Returns the default forms with the changes of the table [opencrvs]. Types whose `event` is empty are left out.
absl::StatusOr<std::vector<EventForm>> ReadEventForms(const TomlTable& opencrvs);

// Returns an import mapping whose columns are the form's fields. Fails with InvalidArgument if the fields are not
// enough for a record, for example because the name is missing.
absl::StatusOr<Mapping> MappingOf(const EventForm& form, uint64_t keep_years);

}  // namespace symbolon::office
