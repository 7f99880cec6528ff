#pragma once
// Escapes untrusted text, such as that from a node, a ledger or a file, for display.

#include <string>
#include <string_view>

namespace symbolon {

// Nothing in the result can command a terminal: a line break is shown as " / ", other control characters and marks that
// turn the direction of writing as \u202e.
std::string Visible(std::string_view text);

}  // namespace symbolon
