#pragma once
// Escapes untrusted text, such as that from a node, a ledger or a file, for display.

#include <string>
#include <string_view>

namespace symbolon {

// Returns text that is safe to print on a terminal. A line break becomes " / ". Other control characters and
// bidirectional formatting characters become escapes such as \u202e.
std::string Visible(std::string_view text);

}  // namespace symbolon
