#pragma once
// What an operation declares. An operation is a struct whose members are its request:
//
//   struct ShowRecord {
//     static constexpr Policy kPolicy{"records show", Right::kRead, Audit::kView};
//     bool history = false;
//     SYMBOLON_FIELDS(history);  // what a page may set; without this list, the desk does not offer the operation
//     struct Reply { ... };      // with a field list, and with `ExitCode exit_code() const` unless that is always 0
//     absl::StatusOr<Reply> Run(Context& context) const;
//   };
//
// Only Application::Call makes a Context, and it links only for the operations in app/table.inc.

#include <cstdint>
#include <string_view>

#include "app/core/fields.h"
#include "app/core/principal.h"
#include "client/exit_codes.h"

namespace symbolon::app {

class Context;

// What an operation leaves in the office's log. Searches, views, lists and look-ups are logged only in a shared vault.
enum class Audit : uint8_t {
  kNone,    // The operation shows no stored record, and Context::View fails if it tries.
  kSearch,  // A line names the records that were found, also if there are none.
  kView,    // A line names the stored records that the operation shows, as opened or as listed (context.h).
  // The operation logs what it changes, prints or exports. Records that it shows are logged as with kView.
  kChange,
  kLookUp,  // A line names the issuer, the purpose and the count, never the person.
};

// Bit flags for operations that need special handling.
enum Trait : uint8_t {
  // The operation may add a record that identifies a refugee. Unsent notices to other states are then checked again, so
  // that they do not expose that person.
  kAddsPeople = 1,
  // On a server, a periodic task saves the state that detects a database rollback, so each call need not save it.
  kIsFrequent = 2,
  // The operation may use the reserved connections, so that clerks' work cannot delay a border check.
  kIsUrgent = 4,
  // The operation may end a log-in and its requests for approval, or ask for that.
  kChangesStaff = 8,
};

struct Policy {
  std::string_view name;
  Right right;
  Audit audit;
  uint8_t traits = 0;

  bool Has(Trait trait) const { return (traits & trait) != 0; }
};

// The reply of an operation that has nothing to say but that it has succeeded.
struct Done {
  SYMBOLON_FIELDS();
};

// A reply derives from this if it builds its JSON without a field list. It must then define `Json json() const`.
struct OwnJson : Done {};

// Returns the reply as JSON for `--json` and the web interface. The first key is "ok", which defaults to true.
template <typename Reply>
Json ReplyJson(const Reply& reply) {
  if constexpr (std::is_base_of_v<OwnJson, Reply>) return reply.json();
  Json json = {{"ok", true}};
  json.update(Encode(reply));
  return json;
}

template <typename Reply>
ExitCode ExitCodeOfReply(const Reply& reply) {
  if constexpr (requires { reply.exit_code(); }) return reply.exit_code();
  return kOk;
}

// A reply derives from this if the operation sends all results through CallOptions::emit. No final JSON follows.
struct Streamed {};

}  // namespace symbolon::app
