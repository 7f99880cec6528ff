#pragma once
// The version of this build. To use it, link the library symbolon_version.

namespace symbolon {

// The version and the commit, such as "1.2.0 (9c0ffee)".
const char* Version();

}  // namespace symbolon
