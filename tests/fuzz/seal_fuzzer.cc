// Reads the bytes of a Data Matrix as a Visible Digital Seal, under both profiles.

#include <cstdint>
#include <cstdlib>
#include <string>

#include "client/seals/sealed_document.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace seals = symbolon::seals;
  const std::string bytes(data, data + size);
  const auto seal = seals::ReadBinarySeal(bytes);
  if (!seal.ok() || !seal->body.ok()) return 0;
  for (const uint16_t profile : {seals::kVisaProfile, seals::kEmergencyProfile}) {
    const auto document = seals::ReadSealedDocument(profile, *seal->body, 2026);
    if (!document.ok()) continue;
    if (!HasPrintedZone(*document, document->zone)) std::abort();
    if (document->visa) CompareWithPassport(*document, document->zone);
  }
  return 0;
}
