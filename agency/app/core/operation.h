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

// What an operation leaves in the office's log. Searches, views and look-ups are logged only in a shared vault.
enum class Audit : uint8_t {
  kNone,    // It shows no stored record: Context::View refuses it.
  kSearch,  // A line names the records that were found, also if there are none.
  kView,    // A line names the stored records that it shows.
  kChange,  // It logs what it changes, prints or exports. Stored records that it shows are logged as views.
  kLookUp,  // A line names the issuer, the purpose and the count, never the person.
};

// What the application must know of an operation beside its right. These are bits.
enum Trait : uint8_t {
  kAddsPeople = 1,  // It may show that somebody has fled, so notices that lie in an outbox are checked again.
  kIsFrequent = 2,  // On a server, the periodic watch records the vault's progress, and not each call.
  kIsUrgent =
      4,  // It may use the connections that are reserved, so that clerks cannot keep a border waiting.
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

// A reply derives from this if a library gives its whole JSON, such as a verdict. It has `Json json() const` then.
struct OwnJson : Done {};

// Returns the reply as `--json` and the desk give it. It begins with "ok", which is true unless the reply says otherwise.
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

// A reply derives from this if the operation has said everything through CallOptions::emit. No last object follows then.
struct Streamed {};

}  // namespace symbolon::app
