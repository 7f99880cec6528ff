#pragma once

namespace symbolon::office {

// Lets several threads draw at once. The first call opens all installed fonts for the life of the process, which takes about
// 20 ms. The drawing libraries must be loaded. Thread-safe.
void KeepFontsOpen();

}  // namespace symbolon::office
