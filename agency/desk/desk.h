#pragma once
// The desk: pages in the browser for all who work with a profile. The pages call the same operations as the commands do, so
// both say the same.
//
// Everything that the pages ask for needs the key in the first address. The browser keeps it for this address and port alone,
// and sends it in a header. Before that, the desk has to show that it knows the key, too. So pages of others, and other users of
// the machine, get nothing, also when the desk has ended.
//
// If the vault has clerks, the header also has the token of a log-in. That alone says who acts. So a shared desk has a key that
// everybody knows, and an address that stays the same.

#include <absl/status/statusor.h>

#include <memory>
#include <string>
#include <vector>

#include "desk/requests.h"

namespace symbolon::desk {

struct DeskOptions {
  std::string profile;
  std::string listen;  // host:port; empty: a new address of this machine
  // The port on its host's loopback at which a container publishes `listen`, or 0. Such a desk needs no certificate, so only a
  // training network may have one.
  int published_port = 0;
  // PEM files, for other machines of the office.
  std::string certificate_file;
  std::string private_key_file;
  std::string steward_file;   // if pages may permit look-ups, or sign proposals
  std::string provider_file;  // settings of an OpenID provider; the desk is a shared one then
  bool is_shared = false;     // it also is with a certificate and clerks
  // Of the vault. Asked at the start if it has clerks, or with `unlock`.
  std::function<absl::StatusOr<std::string>()> ask_passphrase;
  bool unlock = false;
};

class Desk {
 public:
  static absl::StatusOr<std::unique_ptr<Desk>> Start(const DeskOptions& options,
                                                     app::Application& application, RunCommand run);
  virtual ~Desk() = default;  // deletes the files that pages have sent or asked for
  virtual bool asks_for_login() = 0;
  // Of a shared desk; else empty.
  virtual std::string stable_address() const = 0;
  // With the key.
  virtual std::string address() const = 0;
  // A file that only this user can read, and that sends a browser to the address. A command line can be read by others.
  virtual std::string door() const = 0;
};

}  // namespace symbolon::desk
