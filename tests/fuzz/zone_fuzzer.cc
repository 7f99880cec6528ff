// What a scanner or a passport reader types.

#include <cstdint>
#include <cstdlib>
#include <sstream>
#include <string>

#include "client/scans/scan.h"
#include "client/scans/zone.h"

namespace {

// A zone that is read is recognised, and its canonical form says the same.
void Read(const std::string& text) {
  const bool is_zone = symbolon::passports::LooksLikeZone(text);
  const auto zone = symbolon::passports::ReadZone(text, 2026);
  if (!zone.ok()) return;
  const auto again = symbolon::passports::ReadZone(zone->mrz, 2026);
  if (!again.ok() || again->mrz != zone->mrz || again->number != zone->number) std::abort();
  if (!is_zone && text.size() <= 1024) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string text(data, data + size);
  Read(text);
  const std::string scan = symbolon::ReadScan(text);
  if (symbolon::ReadScan(scan) != scan || scan.empty() != text.empty()) std::abort();
  if (symbolon::EndsScan(text, '\t')) Read(scan);
  symbolon::passports::ZoneJoiner joiner;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    for (const std::string& paper : joiner.Add(line)) Read(paper);
  }
  for (const std::string& paper : joiner.Finish()) Read(paper);
  return 0;
}
