#pragma once
// Judges the seal of a visa or an emergency travel document, without a network (docs/guides/visas.md).

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "client/seals/sealed_document.h"

namespace symbolon::seals {

// A verdict has this `part` if its reason concerns the passport, and not the visa.
inline constexpr char kAboutPassport[] = "the passport";

// These are given beside a seal. Each may be empty.
struct SealOptions {
  std::string zones{};  // the machine-readable zones of the passport and of the sealed document, in any order
  std::string day{};    // the day of arrival, as YYYY-MM-DD; by default today in the local time zone
  std::string destination{};               // An eVisa must be of this state.
  bool checks_passport = false;            // The passport's state is asked about it, too.
  std::vector<std::string> csca{}, crl{};  // as in documents::CscaStore::Read
  std::string csca_folder{};               // This one counts only if it has files.
};

struct CheckedSeal {
  std::string_view kind{};                   // "visa", "evisa", "emergency" or "other"
  Json about = Json::object();               // the header, the signature and the signer of a binary seal
  std::optional<SealedDocument> document{};  // It is set only if the seal is genuine, as are the following.
  std::string day{};
  std::optional<passports::Zone> passport{}, printed{};
  Differences differences{};
  std::optional<identity::PresentationResult>
      passport_check{};  // It is set if the passport's state was to be asked.
};

// Tells whether a text from ReadScan looks like a binary seal in hexadecimal, or like an ICAO Datastructure for Barcode.
bool IsIcaoSeal(std::string_view text);

// Checks who has signed such a text, and fills in `seal`. A genuine seal gets kStatusUnknown. An error means that a file of
// certificates cannot be read.
absl::StatusOr<identity::PresentationResult> AuthenticateSeal(std::string_view text,
                                                              const SealOptions& options, uint64_t now_ms,
                                                              CheckedSeal& seal);

// Compares a genuine seal with the zones, the day and the destination, and notes the outcome in `seal`. Returns the
// gravest objection, or kAccepted.
identity::PresentationResult JudgeTerms(const SealOptions& options, uint64_t now_ms, CheckedSeal& seal);

// Returns the object "seal" of docs/reference/json-output.md.
Json SealJson(const CheckedSeal& seal);

}  // namespace symbolon::seals
