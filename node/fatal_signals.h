#pragma once

namespace symbolon::node {

// From now on, a crash writes one line to the log, with the event `crashed` and the signal's name. The line holds no address
// and nothing from memory. The process then ends by that signal, as it would have.
void LogFatalSignals();

}  // namespace symbolon::node
