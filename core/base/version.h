#pragma once
// Which build this is. Link symbolon_version for it.

namespace symbolon {

// The version and the commit, such as "1.2.0 (9c0ffee)".
const char* Version();

}  // namespace symbolon
