#pragma once
// What `symbolon notices` says.

#include "cli/console.h"
#include "office/notices/decisions.h"
#include "office/notices/outbox.h"

namespace symbolon::cli {

// Each prints its lines, and returns the same for scripts. Names are printed only by the last one, or to a person.
Json SayNotice(const Console& console, const office::ShownNotice& shown);
Json SayDispatch(const Console& console, const office::ShownDispatch& shown);
absl::StatusOr<Json> SaySideBySide(const Console& console, office::Vault& vault,
                                   const office::ShownNotice& shown);

// For `records waiting`: how many wait, as a line and as the field `notices`.
absl::Status CountNotices(const Console& console, office::Vault& vault, Json& json);

}  // namespace symbolon::cli
