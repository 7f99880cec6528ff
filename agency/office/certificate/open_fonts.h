#pragma once

namespace symbolon::office {

// Opens all installed fonts for the life of the process, so that several threads can draw at once. Otherwise Cairo may
// close a font that another thread is about to use. The first call takes about 20 ms. The drawing libraries must
// already be loaded. Thread-safe.
void KeepFontsOpen();

}  // namespace symbolon::office
