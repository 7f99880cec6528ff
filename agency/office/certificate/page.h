#pragma once
// What one printed certificate says.

#include <absl/status/status.h>

#include <string>

#include "identity/record.h"
#include "office/certificate/letterhead.h"

namespace symbolon::office {

struct CertificatePage {
  const identity::Record& record;  // must live as long as the page
  std::string language;            // one of kLanguages (words.h)
  std::string issuer;              // name of the agency
  std::string attestation_number;
  std::string attested_date;     // YYYY-MM-DD
  std::string code;              // text of the QR code, in its alphanumeric mode; up to 1,540 characters
  std::string check_at = {};     // an address where anybody can check the code, if there is one
  std::string status_date = {};  // YYYY-MM-DD, if the code has a signed status
  std::string number = {};     // as the register writes it, with its separators; empty: as the record has it
  bool check_at_code = false;  // `check_at` is a small QR code too, if the template has a square for it
  const Letterhead* letterhead = nullptr;  // must live as long as the page
  bool is_specimen = false;
  bool is_suspended = false;
  bool is_deceased = false;   // that is why it is suspended
  std::string visa_for = {};  // the state that has issued an eVisa
};

// InvalidArgument unless all values have their canonical form: no control characters, no endless texts. Names
// what is wrong, but not the value.
absl::Status CheckPage(const CertificatePage& page);

}  // namespace symbolon::office
