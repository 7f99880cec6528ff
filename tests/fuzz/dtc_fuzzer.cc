// libFuzzer target for Digital Travel Credentials, single files of a chip, and the portrait in data group 2. dtc_seeds.cc writes a
// corpus.

#include <algorithm>
#include <cstdlib>

#include "client/documents/chip/chip_contents.h"
#include "client/documents/chip/portrait.h"

namespace symbolon::documents {
namespace {

// A page cuts the picture out of the file that it has sent, so its place there must be right.
void CheckPortrait(ByteView data_group_2, ByteView file, size_t at) {
  const auto portrait = FindPortrait(data_group_2);
  if (!portrait.ok()) return;
  const ByteView picture = data_group_2.substr(portrait->offset, portrait->length);
  if (picture.size() != portrait->length || file.substr(at + portrait->offset, portrait->length) != picture)
    std::abort();
  const auto [shorter, longer] = std::minmax(portrait->width, portrait->height);
  if (shorter == 0 || longer > kMaxPortraitSide) std::abort();
}

void Read(ByteView input) {
  CheckPortrait(input, input, 0);
  if (const std::optional<int> number = ChipFileNumber(input)) {
    ChipContents chip;
    // What was taken once is no contradiction the second time.
    if (AddChipFile(*number, input, chip).ok() && !AddChipFile(*number, input, chip).ok()) std::abort();
  }
  ChipContents chip;
  if (!AddDtc(input, chip).ok()) return;
  if (!chip.mrz || !chip.ef_sod) std::abort();
  CheckPortrait(chip.data_groups.at(2), input, chip.data_group_2_at);
}

}  // namespace
}  // namespace symbolon::documents

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  symbolon::documents::Read({reinterpret_cast<const char*>(data), size});
  return 0;
}
