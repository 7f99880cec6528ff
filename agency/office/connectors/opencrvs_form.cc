#include "office/connectors/opencrvs_form.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/documents/json.h"
#include "identity/canonical/value.h"
#include "office/connectors/opencrvs_mapping.h"

namespace symbolon::office {
namespace {

// Each type, and the one attribute among its defaults that older programs did not read.
constexpr std::pair<const char*, const char*> kFormTypes[] = {{"birth", "personal_number"},
                                                              {"death", "nationality"}};

// Adds to `texts`. An empty text takes its key away.
absl::Status ReadTextsInto(const TomlTable& parent, const std::string& key, EventForm::Texts& texts) {
  if (!parent.Has(key)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable table, parent.Table(key));
  for (const std::string& name : table.Keys()) {
    ASSIGN_OR_RETURN(texts[name], table.String(name));
    if (texts[name].empty()) texts.erase(name);
  }
  return absl::OkStatus();
}

absl::Status ReadFormFields(const TomlTable& fields, EventForm& form) {
  for (const std::string& attribute : fields.Keys()) {
    const identity::Slot* const slot = identity::FindSlot(*form.type, attribute);
    if (slot == nullptr)
      return fields.Error(attribute, fmt::format("is no attribute of a {}: see docs/specification/records.md",
                                                 form.type->name));
    if (slot->number == form.type->key_slot) return fields.Error(attribute, "is always that of OpenCRVS");
    if (slot->presence == identity::Presence::kDerived || slot->presence == identity::Presence::kReserved)
      return fields.Error(attribute, "cannot come from a field");
    const absl::StatusOr<std::string> one = fields.String(attribute);
    auto ids = one.ok() ? std::vector<std::string>{*one} : fields.Strings(attribute);
    if (!ids.ok()) return fields.Error(attribute, "must be the id of a field, or a list of ids");
    std::erase(*ids, "");
    form.fields[attribute] = *std::move(ids);
    if (form.fields[attribute].empty()) form.fields.erase(attribute);
  }
  return absl::OkStatus();
}

absl::Status ReadFormValues(const TomlTable& values, EventForm& form) {
  for (const std::string& attribute : values.Keys()) {
    if (!form.fields.contains(attribute)) return values.Error(attribute, "is no attribute that has a field");
    RETURN_IF_ERROR(ReadTextsInto(values, attribute, form.values[attribute]));
    for (const auto& [option, value] : form.values[attribute]) {
      if (!identity::CanonicalValue(*identity::FindSlot(*form.type, attribute), value).ok())
        return values.Error(attribute,
                            fmt::format("cannot be \"{}\": see docs/specification/records.md", value));
    }
  }
  return absl::OkStatus();
}

absl::Status ReadFormInto(const TomlTable& parent, EventForm& form) {
  const std::string name(form.type->name);
  if (!parent.Has(name)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable table, parent.Table(name));
  RETURN_IF_ERROR(table.OnlyThese({"event", "place_kind", "place_fields", "unknown_if", "fields", "values"}));
  ASSIGN_OR_RETURN(form.event, table.StringOr("event", form.event));
  ASSIGN_OR_RETURN(form.place_kind, table.StringOr("place_kind", form.place_kind));
  RETURN_IF_ERROR(ReadTextsInto(table, "place_fields", form.place_fields));
  RETURN_IF_ERROR(ReadTextsInto(table, "unknown_if", form.unknown_if));
  for (const auto& [person, field] : form.unknown_if) {
    if (identity::FindSlot(*form.type, person + "_family_name_latin") == nullptr)
      return table.Error("unknown_if", fmt::format("names \"{}\", of whom a {} says nothing", person, name));
  }
  if (table.Has("fields")) {
    ASSIGN_OR_RETURN(const TomlTable fields, table.Table("fields"));
    RETURN_IF_ERROR(ReadFormFields(fields, form));
  }
  if (!table.Has("values")) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable values, table.Table("values"));
  return ReadFormValues(values, form);
}

}  // namespace

absl::StatusOr<std::vector<EventForm>> ReadEventForms(const TomlTable& opencrvs) {
  ASSIGN_OR_RETURN(const TomlTable defaults, TomlTable::Parse(kDefaultForms, "the default forms"));
  std::vector<EventForm> forms;
  for (const auto& [name, not_always_read] : kFormTypes) {
    EventForm form;
    form.type = identity::FindRecordType(name);
    RETURN_IF_ERROR(ReadFormInto(defaults, form));
    form.dispensable_attribute = not_always_read;
    auto always_read = form.fields;
    always_read.erase(not_always_read);
    RETURN_IF_ERROR(ReadFormInto(opencrvs, form));
    if (form.event.empty()) continue;
    if (std::ranges::find(forms, form.event, &EventForm::event) != forms.end())
      return opencrvs.Error(name, "has the `event` of another type");
    for (const auto& [attribute, ids] : form.fields) {
      if (!always_read.contains(attribute)) form.added_attributes.insert(attribute);
    }
    forms.push_back(std::move(form));
  }
  return forms;
}

// TOML writes texts and lists of them as JSON does.
absl::StatusOr<Mapping> MappingOf(const EventForm& form, uint64_t keep_years) {
  const auto quoted = [](const documents::Json& value) {
    return value.dump(-1, ' ', false, documents::Json::error_handler_t::replace);
  };
  std::string text = fmt::format(
      "version = 4\nsource = \"Forms of OpenCRVS\"\nrecord_type = \"{}\"\nkeep_years = {}\n"
      "[fields.registration_number]\ncolumn = \"{}\"\n",
      form.type->name, keep_years, kRegistrationNumber);
  for (const auto& [attribute, ids] : form.fields) {
    text += fmt::format("[fields.{}]\ncolumns = {}\n", attribute, quoted(ids));
    const auto values = form.values.find(attribute);
    if (values == form.values.end() || values->second.empty()) continue;
    text += fmt::format("[fields.{}.values]\n", attribute);
    for (const auto& [option, value] : values->second) text += quoted(option) + " = " + quoted(value) + "\n";
  }
  return ParseMapping(text, fmt::format("the mapping made of [opencrvs.{}]", form.type->name));
}

}  // namespace symbolon::office
