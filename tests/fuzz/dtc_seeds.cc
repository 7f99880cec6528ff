// dtc_seeds DIRECTORY: generates the corpus of dtc_fuzzer.cc.

#include <fstream>

#include "client/documents/chip/data_group_1.h"
#include "tests/client/documents/chip_files.h"

namespace symbolon::documents::passports {
namespace {

int WriteDtcSeeds(const std::string& directory) {
  const Bytes dg1 = DataGroup1(kSpecimenMrz), sod = Tlv('\x77', "not read by this target");
  const Bytes signature = Tlv('\xa0', Tlv('\x30', "")) + Tlv('\xa1', Tlv('\x30', ""));
  std::vector<Bytes> seeds = {dg1, sod, Tlv('\x6b', Tlv('\x5c', "\x5f\x0e")) + "\xff\xff"};
  for (const Bytes& picture : {Jpeg(413, 531), Jp2(240, 320), Codestream(2048, 2048)}) {
    for (const Bytes& dg2 :
         {DataGroup2By19794(picture), DataGroup2By19794(picture, 2), DataGroup2By39794(picture)}) {
      seeds.push_back(dg2);
      seeds.push_back(Dtc({{0, sod}, {1, dg1}, {2, dg2}, {14, Tlv('\x6e', "keys")}}));
      seeds.push_back(Dtc({{0, sod}, {1, dg1}, {2, dg2}}, Tlv('\xb6', Tlv('\x30', "")), signature));
      seeds.push_back(Dtc({{1, dg1}, {2, dg2}}, Tlv('\xb7', Tlv('\x30', "")), signature));
    }
  }
  int count = 0;
  for (const Bytes& seed : seeds) {
    if (!(std::ofstream(directory + "/dtc-" + std::to_string(count++)) << seed)) return 1;
  }
  return 0;
}

}  // namespace
}  // namespace symbolon::documents::passports

int main(int argc, char** argv) {
  return argc == 2 ? symbolon::documents::passports::WriteDtcSeeds(argv[1]) : 2;
}
