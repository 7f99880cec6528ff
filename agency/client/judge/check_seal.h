#pragma once
// Checks the seal (signed barcode) of a visa or an emergency travel document offline (docs/guides/visas.md).

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <vector>

#include "client/json.h"
#include "client/judge/check_options.h"
#include "client/seals/sealed_document.h"
#include "client/verdict/join.h"

namespace symbolon::documents {
class CscaStore;
}

namespace symbolon::seals {

// The value of PresentationResult::part when the verdict concerns the passport, and not the paper beside it.
inline constexpr char kAboutPassport[] = "the passport";

struct CheckedSeal {
  std::string_view kind{};      // "visa", "evisa", "emergency" or "other"
  Json about = Json::object();  // the header, the signature and the signer of a binary seal
  // This field and the following fields are set only if the seal is genuine.
  std::optional<SealedDocument> document{};
  std::string day{};
  std::optional<passports::Zone> passport{},
      printed{};  // the zones printed on the passport and on the sealed document
  Differences differences{};
  // The verdict on the passport, if its state was to be asked.
  std::optional<identity::PresentationResult> passport_check{};
  // If an eVisa is another state's, this is the destination, or else the state of the verifier's agency.
  std::string not_for{};
};

// Tells whether a text from ReadScan looks like a binary seal in hexadecimal, or like an ICAO Datastructure for
// Barcode.
bool IsIcaoSeal(std::string_view text);

// Verifies the signer of a text that IsIcaoSeal accepts, and fills in `seal`. A genuine seal gets the verdict
// kStatusUnknown. If the seal needs `signers`, and they could not be read, that error is returned.
absl::StatusOr<identity::PresentationResult> AuthenticateSeal(
    std::string_view text, const absl::StatusOr<const documents::CscaStore*>& signers, uint64_t now_ms,
    CheckedSeal& seal);

// Compares a genuine seal with the zones and the day in `options`, and stores the outcome in `seal`. Returns
// the most serious problem, or kAccepted. If `options` has no day, the day is `today`.
VerdictPart JudgeTerms(const SealOptions& options, uint64_t now_ms, const std::string& today,
                       CheckedSeal& seal);

// Call this for a paper that is no visa. It fails with the reason "no_visa" if the options show that the caller would
// take the verdict for that on a visa.
absl::Status RefuseOptionsOfVisa(const SealOptions& asked, bool compares_holder, bool is_zone);

// Returns the object "seal" of docs/reference/json-output.md.
Json SealJson(const CheckedSeal& seal);

}  // namespace symbolon::seals
