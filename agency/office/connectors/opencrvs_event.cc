#include "office/connectors/opencrvs_event.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/status_macros.h"
#include "office/connectors/opencrvs_mapping.h"

namespace symbolon::office {
namespace {

std::string TextOf(const documents::Json& object, std::string_view name) {
  const std::string* text = documents::FindString(object, name);
  return text != nullptr ? *text : "";
}

// OpenCRVS has its own revocation since 2.2. A country's custom actions may have the same names.
constexpr std::string_view kRevoke = "REVOKE_REGISTRATION", kReinstate = "REINSTATE_REGISTRATION";

struct ActionType {
  std::string_view name;
  bool moves_updated_at;  // updateActions in packages/commons/src/events/state/utils.ts
  // After it there may be something to publish, correct, suspend or reinstate. A trigger does not say which custom action it
  // is for. A printed certificate shows that the record should be published by now, even if its trigger was lost.
  bool may_change_record;
};

// The types of OpenCRVS 2.0 to 2.2. VALIDATE is in histories from earlier versions.
constexpr ActionType kActionTypes[] = {{"CREATE", true, false},
                                       {"DELETE", false, false},
                                       {"NOTIFY", true, false},
                                       {"DECLARE", true, false},
                                       {"EDIT", true, false},
                                       {"VALIDATE", false, false},
                                       {"REJECT", true, false},
                                       {"DUPLICATE_DETECTED", false, false},
                                       {"MARK_AS_DUPLICATE", false, true},
                                       {"MARK_AS_NOT_DUPLICATE", false, false},
                                       {"ARCHIVE", true, true},
                                       {"UNARCHIVE", true, true},
                                       {"REGISTER", true, true},
                                       {"PRINT_CERTIFICATE", true, true},
                                       {"REQUEST_CORRECTION", true, false},
                                       {"APPROVE_CORRECTION", true, true},
                                       {"REJECT_CORRECTION", true, false},
                                       {kRevoke, true, true},
                                       {kReinstate, true, true},
                                       {"CUSTOM", true, true},
                                       {"READ", false, false},
                                       {"ASSIGN", false, false},
                                       {"UNASSIGN", false, false}};

// Returns nullptr for a type that is unknown.
const ActionType* FindActionType(std::string_view name) {
  const ActionType* const found = std::ranges::find(kActionTypes, name, &ActionType::name);
  return found != std::end(kActionTypes) ? found : nullptr;
}

// The actions of an event, in the order in which they were taken.
class Actions {
 public:
  explicit Actions(const documents::Json& list) {
    for (const documents::Json& action : list) sorted_.push_back(&action);
    // The times are all in UTC and of one length.
    std::stable_sort(sorted_.begin(), sorted_.end(), [](const documents::Json* a, const documents::Json* b) {
      return TextOf(*a, "createdAt") < TextOf(*b, "createdAt");
    });
  }

  std::vector<const documents::Json*> Accepted() const {
    std::vector<const documents::Json*> accepted;
    for (const documents::Json* action : sorted_) {
      if (TextOf(*action, "status") == "Accepted") accepted.push_back(action);
    }
    return accepted;
  }

  // nullptr: there is none, or the action names none.
  const documents::Json* Named(const documents::Json& action, std::string_view by) const {
    const std::string id = TextOf(action, by);
    for (const documents::Json* other : sorted_) {
      if (!id.empty() && TextOf(*other, "id") == id) return other;
    }
    return nullptr;
  }

  std::vector<const documents::Json*> Undecided() const {
    std::set<std::string> decided;
    for (const documents::Json* action : sorted_) decided.insert(TextOf(*action, "originalActionId"));
    std::vector<const documents::Json*> undecided;
    for (const documents::Json* action : sorted_) {
      if (TextOf(*action, "status") == "Requested" && !decided.contains(TextOf(*action, "id")))
        undecided.push_back(action);
    }
    return undecided;
  }

  // Returns the name of a custom action, or a type that is unknown. The settings cannot name any other action.
  std::string NameInSettings(const documents::Json& action) const {
    const std::string type = TextOf(action, "type");
    if (type != "CUSTOM") return FindActionType(type) == nullptr ? type : "";
    const documents::Json* request =
        action.contains("customActionType") ? &action : Named(action, "originalActionId");
    return request != nullptr ? TextOf(*request, "customActionType") : "";
  }

 private:
  std::vector<const documents::Json*> sorted_;
};

// What the accepted actions declare together.
class Declaration {
 public:
  explicit Declaration(std::set<std::string> wanted) : wanted_(std::move(wanted)) {}

  // The action that accepts a request is a second one, and the request has the values.
  void Apply(const Actions& actions, const documents::Json& action) {
    if (const documents::Json* request = actions.Named(action, "originalActionId")) Merge(*request);
    Merge(action);
  }

  // "field", "field/member" or deeper. Empty unless it is a text or a whole number.
  std::string Value(std::string_view column) const {
    const documents::Json* object = &fields_;
    for (size_t slash = column.find('/'); slash != std::string_view::npos; slash = column.find('/')) {
      object = documents::FindObject(*object, column.substr(0, slash));
      if (object == nullptr) return "";
      column.remove_prefix(slash + 1);
    }
    const std::optional<int64_t> number = documents::FindInteger(*object, column);
    return number ? std::to_string(*number) : TextOf(*object, column);
  }

  bool IsTrue(const std::string& field) const {
    const auto found = fields_.find(field);
    return found != fields_.end() && found->is_boolean() && found->get<bool>();
  }

 private:
  void Merge(const documents::Json& action) {
    const documents::Json* declared = documents::FindObject(action, "declaration");
    if (declared == nullptr) return;
    for (const std::string& field : wanted_) {
      const auto found = declared->find(field);
      if (found != declared->end()) fields_.merge_patch(documents::Json{{field, *found}});  // a null removes
    }
  }

  std::set<std::string> wanted_;
  documents::Json fields_ = documents::Json::object();
};

std::set<std::string> FieldsOf(const EventForm& form) {
  std::set<std::string> fields;
  const auto add = [&](const std::string& column) { fields.insert(column.substr(0, column.find('/'))); };
  add(form.place_kind);
  for (const auto& [kind, field] : form.place_fields) add(field);
  for (const auto& [person, field] : form.unknown_if) add(field);
  for (const auto& [attribute, columns] : form.fields) std::ranges::for_each(columns, add);
  return fields;
}

std::string CountryCode(const CountrySettings& settings, const std::string& code) {
  const auto own = settings.countries.find(code);
  return own != settings.countries.end() ? own->second : code;
}

struct PlaceOfEvent {
  std::string country;
  std::string area;  // ISO 3166-2
};

PlaceOfEvent FindPlace(const EventForm& form, const Declaration& declaration,
                       const CountrySettings& settings) {
  const auto field = form.place_fields.find(declaration.Value(form.place_kind));
  if (field == form.place_fields.end()) return {};
  const std::string& where = field->second;
  // A facility is a text, an address an object.
  const std::string facility = declaration.Value(where);
  const auto known =
      settings.places.find(facility.empty() ? declaration.Value(where + "/administrativeArea") : facility);
  PlaceOfEvent place{CountryCode(settings, declaration.Value(where + "/country")),
                     known != settings.places.end() ? known->second : ""};
  if (place.country.empty()) place.country = place.area.substr(0, 2);
  return place;
}

using EventCells = std::map<std::string, std::string>;  // by the columns of the mapping

EventCells CellsOf(const EventForm& form, const Mapping& mapping, const Declaration& declaration,
                   const CountrySettings& settings) {
  const PlaceOfEvent place = FindPlace(form, declaration, settings);
  EventCells cells = {{kCountryOfEvent, place.country}, {kAreaOfEvent, place.area}};
  for (const FieldMapping& field : mapping.fields) {
    const std::string_view name = field.slot->name;
    const auto unknown_if = form.unknown_if.find(std::string(name.substr(0, name.find('_'))));
    const bool unknown = unknown_if != form.unknown_if.end() && declaration.IsTrue(unknown_if->second);
    for (const std::string& column : field.columns) {
      const std::string value = unknown ? "" : declaration.Value(column);
      cells.emplace(column,
                    field.slot->type == identity::ValueType::kCountry ? CountryCode(settings, value) : value);
    }
  }
  return cells;
}

std::vector<const identity::Slot*> SlotsThatDiffer(const Mapping& mapping,
                                                   const std::vector<EventCells>& states) {
  std::vector<const identity::Slot*> slots;
  for (const FieldMapping& field : mapping.fields) {
    const auto differs = [&](const EventCells& cells) {
      return std::ranges::any_of(field.columns, [&](const std::string& column) {
        return cells.at(column) != states.back().at(column);
      });
    };
    if (std::ranges::any_of(states, differs)) slots.push_back(field.slot);
  }
  return slots;
}

bool HasAction(const std::vector<std::string>& names, const std::string& action) {
  return std::ranges::find(names, action) != names.end();
}

// Returns the actions that `reinstating` takes back: the one whose name is part of its own, or else the one at its place in the
// settings. If the lists cannot be paired, it takes back those that no other action names.
std::vector<std::string> CounterpartsOf(const std::string& reinstating, const CountrySettings& settings) {
  const auto named_by = [&](const std::string& action) {
    std::string longest;
    for (const std::string& one : settings.suspend_actions) {
      if (one.size() > longest.size() && action.find(one) != std::string::npos) longest = one;
    }
    return longest;
  };
  std::vector<std::string> suspending = settings.suspend_actions, others;
  for (const std::string& one : settings.reinstate_actions) {
    if (std::erase(suspending, named_by(one)) == 0 && named_by(one).empty()) others.push_back(one);
  }
  if (!named_by(reinstating).empty()) {
    if (!others.empty()) suspending.clear();
    suspending.push_back(named_by(reinstating));
    return suspending;
  }
  if (suspending.size() == others.size())
    return {suspending[std::ranges::find(others, reinstating) - others.begin()]};
  return suspending.empty() ? settings.suspend_actions : suspending;
}

// `standing` has the suspending actions that nothing has taken back. Returns false for an action that the settings do not name.
bool FollowNamedAction(const std::string& action, const CountrySettings& settings,
                       std::set<std::string>& standing, RegisteredEvent& event) {
  const bool seals = HasAction(settings.restrict_actions, action),
             unseals = HasAction(settings.unrestrict_actions, action);
  if (seals || (unseals && event.is_sealed)) event.is_sealed = seals;
  if (HasAction(settings.suspend_actions, action)) {
    standing.insert(action);
  } else if (HasAction(settings.reinstate_actions, action)) {
    for (const std::string& one : CounterpartsOf(action, settings)) standing.erase(one);
  } else {
    return seals || unseals || HasAction(settings.ignore_actions, action);
  }
  return true;
}

// Returns the event's `updatedAt` as OpenCRVS computes it for its index (getActionUpdateMetadata in packages/commons).
absl::Time UpdatedAt(const Actions& actions) {
  std::string time;
  for (const documents::Json* action : actions.Accepted()) {
    const ActionType* const type = FindActionType(TextOf(*action, "type"));
    if (type == nullptr || !type->moves_updated_at) continue;
    const documents::Json* original = actions.Named(*action, "originalActionId");
    time = TextOf(original != nullptr && TextOf(*original, "status") == "Accepted" ? *original : *action,
                  "createdAt");
  }
  absl::Time at;
  std::string why;
  if (!absl::ParseTime(absl::RFC3339_full, time, &at, &why)) return absl::InfiniteFuture();
  return absl::FromUnixMillis(absl::ToUnixMillis(at));
}

// A registration in the evening has another date in UTC.
std::string DateIn(const absl::TimeZone& zone, const std::string& time) {
  absl::Time at;
  std::string why;
  // The mapping refuses what is no date.
  return absl::ParseTime(absl::RFC3339_full, time, &at, &why) ? absl::FormatTime("%Y-%m-%d", at, zone) : time;
}

}  // namespace

bool MayChangeRecord(std::string_view action_type) {
  const ActionType* const type = FindActionType(action_type);
  return type == nullptr || type->may_change_record;
}

absl::StatusOr<std::unique_ptr<OpenCrvsEvents>> OpenCrvsEvents::Create(CountrySettings settings) {
  auto events = std::unique_ptr<OpenCrvsEvents>(new OpenCrvsEvents(std::move(settings)));
  for (const EventForm& form : events->settings_.forms) {
    ASSIGN_OR_RETURN(Mapping mapping, MappingOf(form, events->settings_.keep_years));
    events->types_[form.event] = JsonRecords::Create(std::move(mapping));
  }
  return events;
}

absl::StatusOr<RegisteredEvent> OpenCrvsEvents::Read(const documents::Json& event) const {
  const auto list = event.is_object() ? event.find("actions") : event.end();
  if (list == event.end() || !list->is_array() || documents::FindString(event, "type") == nullptr) {
    return absl::InvalidArgumentError("OpenCRVS sent something else than an event with its actions");
  }
  const Actions actions(*list);
  RegisteredEvent result;
  const auto form = std::ranges::find(settings_.forms, TextOf(event, "type"), &EventForm::event);
  if (form == settings_.forms.end()) return result;
  for (const documents::Json* request : actions.Undecided()) {
    const std::string kind = TextOf(*request, "type"), name = actions.NameInSettings(*request);
    result.undecided = true;
    result.revocation_undecided |= kind == kRevoke || kind == kReinstate || FindActionType(kind) == nullptr ||
                                   HasAction(settings_.suspend_actions, name) ||
                                   HasAction(settings_.reinstate_actions, name);
  }

  const JsonRecords& records = *types_.at(form->event);
  Declaration declaration(FieldsOf(*form));
  std::vector<EventCells> states;  // since the registration
  std::string number;
  std::string date;
  std::set<std::string> revocations;  // by the actions that the settings name
  bool is_revoked = false, is_archived = false, is_duplicate = false;
  for (const documents::Json* action : actions.Accepted()) {
    const std::string kind = TextOf(*action, "type");
    // A correction that was only asked for changes nothing.
    if (kind == "REQUEST_CORRECTION" || kind == "REJECT_CORRECTION" || kind == "PRINT_CERTIFICATE") continue;
    if (kind == "APPROVE_CORRECTION") {
      if (const documents::Json* request = actions.Named(*action, "requestId"))
        declaration.Apply(actions, *request);
    }
    declaration.Apply(actions, *action);
    if (kind == "REGISTER" && !TextOf(*action, "registrationNumber").empty()) {
      number = TextOf(*action, "registrationNumber");
      date = DateIn(settings_.time_zone, TextOf(*action, "createdAt"));
    }
    const std::string name = actions.NameInSettings(*action);
    const bool is_named = FollowNamedAction(name, settings_, revocations, result);
    if (!is_named && FindActionType(kind) == nullptr) result.unknown_actions.insert(kind);
    if (number.empty()) continue;
    // A custom action from before the registration cannot end it.
    if (!is_named && kind == "CUSTOM" && !name.empty()) {
      result.other_actions.insert(name);
      result.unknown_actions.insert(name);
    }
    if (kind == kRevoke || kind == kReinstate) is_revoked = kind == kRevoke;
    if (kind == "ARCHIVE" || kind == "UNARCHIVE") is_archived = kind == "ARCHIVE";
    is_duplicate |= kind == "MARK_AS_DUPLICATE";
    EventCells cells = CellsOf(*form, records.mapping(), declaration, settings_);
    if (states.empty() || cells != states.back()) states.push_back(std::move(cells));
  }
  if (number.empty()) return result;

  using State = RegisteredEvent::State;
  result.state = is_revoked || !revocations.empty() ? State::kRevoked : State::kRegistered;
  if (is_archived || is_duplicate) result.state = State::kEnded;
  result.corrected = SlotsThatDiffer(records.mapping(), states);
  result.type = form->type;
  result.updated = UpdatedAt(actions);
  EventCells& cells = states.back();
  cells[kRegistrationNumber] = number;
  cells[kRegistrationDate] = date;
  const auto read = [&] { return records.Read([&](const std::string& column) { return cells.at(column); }); };
  result.row = read();
  if (const auto spare = form->fields.find(form->dispensable_attribute);
      !result.row.ok() && spare != form->fields.end()) {
    for (const std::string& column : spare->second) cells[column].clear();
    result.row = read();
  }
  return result;
}

}  // namespace symbolon::office
