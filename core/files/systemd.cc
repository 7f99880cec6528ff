#include "files/systemd.h"

#ifdef SYMBOLON_HAS_SYSTEMD
#include <systemd/sd-daemon.h>
#endif

namespace symbolon::files {

void NotifySystemd([[maybe_unused]] const char* state) {
#ifdef SYMBOLON_HAS_SYSTEMD
  sd_notify(/*unset_environment=*/0, state);
#endif
}

}  // namespace symbolon::files
