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
  // The path of a client profile (client.toml). If it is empty, the Verifier works only offline.
  std::string profile = {};
  // The path of a trust bundle (trust.json), for offline checks. If `profile` is also set, the bundle is used when no
  // node answers. If this path is empty, the Verifier works only online.
  std::string trust_bundle = {};

  // If true, the answer includes every change that was acknowledged before the call. The trust bundle is then not
  // used.
  bool linearizable = false;
  // The maximum ages of a signed status and of the trust bundle. If unset, the defaults of `symbolon verify` apply. A
  // negative age counts as zero. With neither this nor `trust_bundle`, a status counts for only a minute.
  std::optional<std::chrono::seconds> max_status_age = {};
  std::optional<std::chrono::seconds> max_trust_age = {};
  // How many voting nodes must have signed a status. A value below a majority is raised to a majority. A value above
  // the number of voting nodes makes every check fail.
  size_t signatures = 0;

  // Receives log messages, for example when another node is tried. They contain no personal data. The callback must
  // not throw.
  std::function<void(const std::string&)> note = {};

  // The purpose sent with a query to a passport's issuer, as named in that issuer's quotas. The default is "border".
  std::string purpose = {};
};

// Files of a passport's chip, as `symbolon verify` takes them. Leave a member empty to omit that file.
struct Chip {
  // The file of data group 1, a folder with all chip files, or a Digital Travel Credential.
  std::string dg1 = {};
  std::string sod = {};                // the document security object
  std::vector<std::string> csca = {};  // certificates of country signing CAs
  std::vector<std::string> crl = {};   // certificate revocation lists
};

// The facts against which a visa's seal (its signed barcode) is checked, as in the options of `symbolon verify`.
struct Arrival {
  std::string passport = {};      // the machine-readable zone of the passport
  std::string printed_zone = {};  // the zone on a visa sticker or an emergency document
  std::string day = {};           // YYYY-MM-DD; by default today in the local time zone
  std::string destination = {};   // the state that must have issued the visa; by default that of the profile
  // The passport is checked wherever its state permits that. If this is true, the verdict is amber where it does not.
  bool check_passport = false;
};

// Keeps its connection between calls. One thread at a time may use a Verifier; make one for each thread.
class Verifier {
 public:
  // Construction cannot fail. Check reports any setup error, and the next call of Check tries the setup again.
  explicit Verifier(VerifierOptions options);
  Verifier(Verifier&&) noexcept;
  Verifier& operator=(Verifier&&) noexcept;
  ~Verifier();

  // `code` is the text of a QR code or a file, or a machine-readable zone. Waits up to 30 seconds for each node that
  // it asks. A node learns only the number of the record's hash on the ledger. With an empty `code`, the chip is
  // checked by itself.
  [[nodiscard]] Verdict Check(std::string_view code, const Chip& chip = {});

  // Checks an eVisa's code, or the bytes of another state's seal. That state's certificates come from `chip.csca`.
  [[nodiscard]] Verdict CheckVisa(std::string_view seal, const Arrival& arrival, const Chip& chip = {});

  // Accepts genuine but expired papers, as `symbolon verify --accept-expired` does. Off by default.
  void AcceptExpired(bool accepts);
  // Leaves out the check of a visa's passport, as `symbolon verify --skip-passport` does. Off by default.
  void SkipPassport(bool skips);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace abi0
}  // namespace symbolon
