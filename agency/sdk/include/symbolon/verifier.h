#pragma once
// Verifies presentations, SD-JWT credentials, VDS-NC seals and passports, as `symbolon verify` does. See
// docs/reference/library.md.

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "symbolon/verdict.h"

namespace symbolon {
inline namespace abi0 {

// The version and the commit of the library, such as "1.2.0 (9c0ffee)".
const char* LibraryVersion();

struct VerifierOptions {
  // A client profile (client.toml). Empty: offline only.
  std::string profile = {};
  // A trust bundle (trust.json). With a profile, it counts when no node answers. Empty: online only.
  std::string trust_bundle = {};

  // The answer includes every change that was acknowledged before the call. The trust bundle is then not used.
  bool linearizable = false;
  // If unset, the defaults of `symbolon verify` apply. A negative age counts as zero.
  std::optional<std::chrono::seconds> max_status_age = {};
  std::optional<std::chrono::seconds> max_trust_age = {};
  // Voter signatures that a status needs. Less than a majority counts as a majority; more than there are voters refuses all.
  size_t signatures = 0;

  // Takes remarks for a log, such as that another node is asked. They hold no personal data. Must not throw.
  std::function<void(const std::string&)> note = {};

  // Why the office of a passport is asked, as its quotas name it. Empty: "border".
  std::string purpose = {};
};

// Files of a passport's chip, as `symbolon verify` takes them. Empty: not read.
struct Chip {
  std::string dg1 = {};  // or a folder with all files of the chip, or a Digital Travel Credential
  std::string sod = {};
  std::vector<std::string> csca = {};
  std::vector<std::string> crl = {};
};

// What a visa's seal is checked with, as in the options of `symbolon verify`.
struct Arrival {
  std::string passport = {};      // the machine-readable zone of the passport
  std::string printed_zone = {};  // the zone on a visa sticker or an emergency document
  std::string day = {};           // YYYY-MM-DD; by default today in the local time zone
  std::string destination = {};   // the state that must have issued an eVisa
  bool check_passport = false;    // The passport's state is asked, too.
};

// Keeps its connection between calls. One thread at a time may use a Verifier; make one for each thread.
class Verifier {
 public:
  // Cannot fail: errors come from Check, and the next call tries again.
  explicit Verifier(VerifierOptions options);
  Verifier(Verifier&&) noexcept;
  Verifier& operator=(Verifier&&) noexcept;
  ~Verifier();

  // `code` is the text of a QR code or a file, or a machine-readable zone. Waits up to 30 seconds for each node that it
  // asks. A node learns only the attestation number. With an empty `code`, the chip is checked by itself.
  [[nodiscard]] Verdict Check(std::string_view code, const Chip& chip = {});

  // Checks an eVisa's code, or the bytes of another state's seal. That state's certificates come from `chip.csca`.
  [[nodiscard]] Verdict CheckVisa(std::string_view seal, const Arrival& arrival, const Chip& chip = {});

  // Accepts genuine but expired papers, as `symbolon verify --accept-expired` does. Off by default.
  void AcceptExpired(bool accepts);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace abi0
}  // namespace symbolon
