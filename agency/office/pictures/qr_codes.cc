#include "office/pictures/qr_codes.h"

#include <zbar.h>

#include <algorithm>
#include <memory>

#include "base/status_macros.h"
#include "files/shared_library.h"

namespace symbolon::office {
namespace {

// The smallest QR code has 21 modules on a side.
constexpr uint32_t kSmallestCodePixels = 21;

const files::SharedLibrary& ZbarLibrary() {
  static const files::SharedLibrary library("libzbar.so.0", "libzbar0");
  return library;
}

#define SYMBOLON_ZBAR(function) SYMBOLON_FUNCTION_OF(ZbarLibrary(), function)

void AddQrCodes(const GreyPicture& picture, std::vector<Bytes>& codes) {
  using namespace zbar;  // NOLINT(google-build-using-namespace): the macro needs the plain names.
  const std::shared_ptr<zbar_image_scanner_t> scanner(SYMBOLON_ZBAR(zbar_image_scanner_create)(),
                                                      SYMBOLON_ZBAR(zbar_image_scanner_destroy));
  const auto configure = SYMBOLON_ZBAR(zbar_image_scanner_set_config);
  configure(scanner.get(), ZBAR_NONE, ZBAR_CFG_ENABLE, 0);
  configure(scanner.get(), ZBAR_QRCODE, ZBAR_CFG_ENABLE, 1);
  // Otherwise ZBar guesses an encoding. A wrong guess changes signed text, and a genuine seal would look forged.
  configure(scanner.get(), ZBAR_QRCODE, ZBAR_CFG_BINARY, 1);

  const std::shared_ptr<zbar_image_t> image(SYMBOLON_ZBAR(zbar_image_create)(),
                                            SYMBOLON_ZBAR(zbar_image_destroy));
  SYMBOLON_ZBAR(zbar_image_set_format)(image.get(), zbar_fourcc('Y', '8', '0', '0'));
  SYMBOLON_ZBAR(zbar_image_set_size)(image.get(), picture.width, picture.height);
  SYMBOLON_ZBAR(zbar_image_set_data)(image.get(), picture.pixels.data(), picture.pixels.size(), nullptr);
  SYMBOLON_ZBAR(zbar_scan_image)(scanner.get(), image.get());

  const zbar_symbol_t* symbol = SYMBOLON_ZBAR(zbar_image_first_symbol)(image.get());
  for (; symbol != nullptr; symbol = SYMBOLON_ZBAR(zbar_symbol_next)(symbol)) {
    const ByteView code(SYMBOLON_ZBAR(zbar_symbol_get_data)(symbol),
                        SYMBOLON_ZBAR(zbar_symbol_get_data_length)(symbol));
    if (!code.empty() && std::ranges::count(codes, code) == 0) codes.emplace_back(code);
  }
}

}  // namespace

absl::StatusOr<std::vector<Bytes>> ReadQrCodes(GreyPicture picture) {
  RETURN_IF_ERROR(ZbarLibrary().status());
  std::vector<Bytes> codes;
  // ZBar misses large codes that are grainy or blurred. All smaller sizes together cost a third more.
  for (; std::min(picture.width, picture.height) >= kSmallestCodePixels; picture = HalfSize(picture))
    AddQrCodes(picture, codes);
  return codes;
}

}  // namespace symbolon::office
