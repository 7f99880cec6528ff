#pragma once
// Prints the replies of `symbolon notices` as human-readable text. A notice reports a death, birth or marriage.

#include "app/notices/incoming.h"
#include "cli/console.h"

namespace symbolon::cli {

// Prints the list of notices. Personal names appear only at an interactive terminal.
void PrintNotices(const Console& console, const app::ListNotices::Reply& reply);
// Prints a notice's attributes beside the records that may match it, and highlights the differences.
void PrintSideBySide(const Console& console, const app::ShowNotice::Reply& reply);

}  // namespace symbolon::cli
