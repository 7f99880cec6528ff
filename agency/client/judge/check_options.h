#pragma once
// What a caller asks of the check of a paper.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "client/nodes/before_asking.h"
#include "client/passports/passport.h"
#include "identity/verify_presentation.h"

namespace symbolon {
namespace passports {
class KnownTags;
}

// The paths of a chip's files as a reader saves them, each empty if not given. In place of a path, a file of the chip
// may be a "data:" URL with base64 (RFC 2397), so that a portrait need not be written anywhere.
struct ChipFiles {
  std::string dg1;  // data group 1 (the machine-readable zone), or anything that `whole` accepts
  std::string sod;  // the security object
  std::vector<std::string> csca;  // files or folders of the country signing CAs that verify `sod`
  std::vector<std::string> crl;
  std::string dg2 = {};  // data group 2, with the portrait
  // A Digital Travel Credential (DTC), or a folder with the files of one chip under any names.
  std::string whole = {};
  bool with_portrait = false;  // If true, the report includes the picture, and not only its offset.
  std::string dg15 = {};       // This data group has the key that verifies a response.
  // If the caller has challenged the chip, these are its challenge, and the chip's response if there was one.
  std::optional<Bytes> challenge = {};
  Bytes response = {};

  bool any() const { return !dg1.empty() || !sod.empty() || !dg2.empty() || !dg15.empty() || !whole.empty(); }
  auto operator<=>(const ChipFiles&) const = default;
};

inline constexpr std::string_view kBase64Mark = ";base64,";
// Whether the name is a "data:" URL, which must not be quoted in a message.
inline bool IsDataUrl(const std::string& name) {
  return name.starts_with("data:") && name.contains(kBase64Mark);
}

namespace seals {

// Says when the state of a passport that comes with another paper is asked.
enum class PassportCheck : uint8_t {
  kWherePermitted,
  kDemanded,  // The verdict is also amber if a member state permits no check.
  kSkipped,
};
inline PassportCheck PassportCheckOf(bool is_demanded, bool is_skipped) {
  if (is_demanded) return PassportCheck::kDemanded;
  return is_skipped ? PassportCheck::kSkipped : PassportCheck::kWherePermitted;
}

// Optional inputs for checking a seal. The passport of a certificate's holder is given in the same way.
struct SealOptions {
  std::string zones{};  // the machine-readable zones of the passport and of the sealed document, in any order
  std::string day{};    // the day of arrival, as YYYY-MM-DD; by default today in the local time zone
  std::string destination{};  // the state that must have issued a visa; by default the post's own
  PassportCheck passport_check = PassportCheck::kWherePermitted;
  std::vector<std::string> csca{}, crl{};  // files or folders of country signing CAs and revocation lists
  std::string csca_folder{};               // another folder of CA certificates; ignored if it has no files
};

}  // namespace seals

struct CheckOptions {
  identity::VerifyOptions limits = {};  // the time in `limits` is ignored in favour of this machine's clock
  bool linearizable = false;            // the node first catches up with all acknowledged writes
  ChipFiles chip = {};
  std::vector<std::string> distrusted = {};          // nodes whose signatures in a QR code are ignored
  std::string purpose = passports::kDefaultPurpose;  // the purpose stated to a passport's issuer
  bool waits_for_nodes = false;     // CheckAll waits for a slow node even if TrustSources::link is set
  bool accepts_expired = false;     // A paper that has expired, or hides its end, counts as verified.
  BeforeAsking before_asking = {};  // called before a passport is looked up
  seals::SealOptions seal = {};
  // If true, a certificate is compared with the passport in `seal.zones` or `chip`. Otherwise only a visa takes a
  // passport, so that a caller who expects a visa never gets a certificate's verdict.
  bool compares_holder = false;
  std::string own_state = {};      // This is the post's state, if no profile tells it.
  bool is_one_of_several = false;  // Another paper may be the visa that the options in `seal` are meant for.
  std::shared_ptr<passports::KnownTags> known_tags = {};  // A passport that is known here costs no query.
};

}  // namespace symbolon
