// Reading the codes in PDF, PNG and JPEG files.

#include <cairo-pdf.h>
#include <endian.h>
#include <gmock/gmock.h>
#include <qrencode.h>
#include <zlib.h>

#include "files/shared_library.h"
#include "office/pictures/data_matrix.h"
#include "office/pictures/file_codes.h"
#include "office/pictures/qr_codes.h"
#include "tests/office/certificates.h"

namespace symbolon::office {
namespace {

class Pictures : public ::testing::Test {
 protected:
  using Texts = std::vector<std::string>;
  static constexpr int kWidth = 600, kHeight = 200;
  static constexpr char kSmudged[] = "A black bar crosses this code.";

  // Draws the codes side by side. The ground stays transparent.
  static void DrawPage(cairo_surface_t* surface, const Texts& texts) {
    cairo_t* const drawing = cairo_create(surface);
    cairo_scale(drawing, 4, 4);
    for (const std::string& text : texts) {
      QRcode* const code = QRcode_encodeString8bit(text.c_str(), 0, QR_ECLEVEL_M);
      for (int i = 0; i < code->width * code->width; ++i) {
        const int row = i / code->width, column = i % code->width;
        if (code->data[i] & 1) cairo_rectangle(drawing, 8 + column, 8 + row, 1, 1);
      }
      if (text == kSmudged) cairo_rectangle(drawing, 8, 17, code->width, code->width - 18);
      QRcode_free(code);
      cairo_translate(drawing, 48, 0);
    }
    cairo_fill(drawing);
    cairo_show_page(drawing);
    cairo_destroy(drawing);
  }

  Bytes Pdf(const std::vector<Texts>& pages, const char* title = "Certificates") const {
    cairo_surface_t* const surface = cairo_pdf_surface_create(file_.c_str(), kWidth, kHeight);
    cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_TITLE, title);
    for (const Texts& page : pages) DrawPage(surface, page);
    cairo_surface_destroy(surface);
    return FileContents(file_);
  }

  Bytes Png(const Texts& texts) const {
    cairo_surface_t* const surface = cairo_image_surface_create(CAIRO_FORMAT_ARGB32, kWidth, kHeight);
    DrawPage(surface, texts);
    cairo_surface_write_to_png(surface, file_.c_str());
    cairo_surface_destroy(surface);
    return FileContents(file_);
  }

  Bytes Jpeg(const Texts& texts, const std::string& options = "-jpeg -r 72") const {
    Pdf({texts});
    // pdftoppm cannot write CMYK to a pipe.
    OutputOf("pdftoppm -singlefile " + options + " " + file_ + " " + file_);
    return FileContents(file_ + ".jpg");
  }

  // Returns "PAGE: CODE" or "PAGE: ERROR" for each entry, sorted.
  Texts Read(ByteView bytes) const {
    WriteFile(file_, bytes);
    EXPECT_TRUE(IsPictureFile(file_));
    const std::vector<CodeOnPage> found = ReadCodesInFile(file_).value();
    Texts texts;
    for (const auto& [page, code] : found)
      texts.push_back(std::to_string(page) + ": " + code.value_or(std::string(code.status().message())));
    std::ranges::sort(texts);
    return texts;
  }

  void ExpectRefused(ByteView bytes, const std::string& words, size_t padded_size = 0) const {
    WriteFile(file_, bytes);
    std::filesystem::resize_file(file_, std::max(bytes.size(), padded_size));
    EXPECT_TRUE(IsPictureFile(file_));
    const absl::Status status = ReadCodesInFile(file_).status();
    EXPECT_EQ(status.code(), absl::StatusCode::kInvalidArgument);
    EXPECT_THAT(status.ToString(), ::testing::HasSubstr(words));
  }

 private:
  const TemporaryFolder folder_;
  const std::string file_ = folder_ / "scan";
};

TEST_F(Pictures, EveryCodeComesWithItsExactBytes) {
  // ZBar would take the second for a Chinese or Japanese encoding.
  const Texts texts = {"FIRST", "Zoé Müller", "https://check.example.org"};
  for (const Bytes& file : {Png(texts), Jpeg(texts), Pdf({texts})})
    EXPECT_EQ(Read(file), (Texts{"1: FIRST", "1: Zoé Müller"}));
}

TEST_F(Pictures, ASmallSealIsFoundOnALargePage) {
  const std::string sample = SYMBOLON_SOURCE_DIR "/samples/seals/visa";
  const GreyPicture seal = DecodePng(FileContents(sample + ".png")).value();
  GreyPicture page{8 * seal.width, 10 * seal.height, Bytes(80 * seal.pixels.size(), '\xFF')};
  for (size_t y = 0; y < seal.height; ++y)
    page.pixels.replace((y + 777) * page.width + 555, seal.width, seal.pixels, y * seal.width, seal.width);
  EXPECT_EQ(ReadDataMatrices(page).value(), Texts{FileContents(sample + ".bin")});
}

TEST_F(Pictures, EveryPageWithoutACertificateIsNamed) {
  using ::testing::StartsWith;
  EXPECT_THAT(Read(Pdf({{"A"}, {}, {"https://check.example.org"}, {"A"}})),
              ::testing::ElementsAre("1: A", StartsWith("2: no QR code"),
                                     StartsWith("3: only the QR code of a web address"), "4: A"));
}

TEST_F(Pictures, AnUnreadableCodeDoesNotHideBesideAReadableOne) {
  EXPECT_THAT(
      Read(Jpeg({"A", kSmudged})),
      ::testing::ElementsAre("1: A", ::testing::StartsWith("1: a QR code was found, but cannot be read")));
}

TEST_F(Pictures, ACopyOfACodeIsNotTakenForAnUnreadableOne) {
  EXPECT_EQ(Read(Png({"A", "A", "A"})), Texts{"1: A"});
}

TEST_F(Pictures, AWhiteLineThroughFinderPatternsHidesNoCode) {
  for (const size_t thickness : {1, 2, 4}) {
    const GreyPicture clean =
        DecodeJpeg(Jpeg({"A", "B"}, "-jpeg -r " + std::to_string(72 * thickness))).value();
    // The row is like the gap that pdftoppm leaves at 200 dots per inch. The column crosses two patterns of the first code.
    GreyPicture with_row = clean, with_column = clean;
    std::fill_n(&with_row.pixels[104 * thickness * clean.width], thickness * clean.width, '\xff');
    for (size_t y = 0; y < clean.height; ++y)
      std::fill_n(&with_column.pixels[y * clean.width + 45 * thickness], thickness, '\xff');
    for (const GreyPicture& picture : {with_row, with_column}) {
      const QrCodes codes = ReadQrCodes(picture).value();
      EXPECT_THAT(codes.contents, ::testing::UnorderedElementsAre("A", "B")) << thickness;
      EXPECT_FALSE(codes.has_unreadable) << thickness;
    }
  }
}

TEST_F(Pictures, ATinyPictureHasNoCode) {
  EXPECT_TRUE(ReadQrCodes({1, 1, "x"}).value().contents.empty());
}

TEST_F(Pictures, AJpegFileMayHaveCmykColours) {
  EXPECT_EQ(Read(Jpeg({"A"}, "-jpegcmyk -r 72")), Texts{"1: A"});
}

TEST_F(Pictures, APdfFileMayFollowAByteOrderMark) {
  EXPECT_EQ(Read("\xef\xbb\xbf\r\n" + Pdf({{"A"}})), Texts{"1: A"});
}

TEST_F(Pictures, ATiffFileIsRefusedWithAdvice) {
  ExpectRefused(ByteView("II*\0", 4), "save the scan as PDF");
}

TEST_F(Pictures, ATitleCannotHidePages) {
  EXPECT_EQ(Read(Pdf({{"A"}, {"B"}}, "Title\nPages: 1")), (Texts{"1: A", "2: B"}));
}

TEST_F(Pictures, ACutFileIsRefusedThoughItsCodeIsWhole) {
  const auto cut = [](const Bytes& file) { return file.substr(0, file.size() - 30); };
  ExpectRefused(cut(Png({"A"})), "cannot be decoded");
  ExpectRefused(cut(Jpeg({"A"})), "cannot be decoded");
  ExpectRefused(cut(Pdf({{"A"}})), "end of the PDF file is missing");
}

TEST_F(Pictures, ADamagedFileIsRefused) {
  ExpectRefused("\x89PNG", "cannot be decoded");
  ExpectRefused("\xff\xd8\xff\xd9", "cannot be decoded");
  ExpectRefused("%PDF-1.4\n%%EOF", "damaged");
}

TEST_F(Pictures, StrayBytesOfACameraDoNoHarm) {
  Bytes jpeg = Jpeg({"A"});
  jpeg.insert(jpeg.rfind("\xff\xda"), "stray");
  EXPECT_EQ(Read(jpeg), Texts{"1: A"});
}

TEST_F(Pictures, LimitsAreCheckedBeforeAnythingIsDecoded) {
  ExpectRefused(Pdf(std::vector<Texts>(kMaxPdfPages + 1)), "201 pages, and the limit is 200");
  ExpectRefused("%PDF", "limit of 256 MiB", kMaxPictureFileBytes + 1);

  // Only the headers state these sizes.
  Bytes jpeg = Jpeg({});
  jpeg.replace(jpeg.find("\xff\xc0") + 5, 4, "\x23\x28\x23\x28");
  ExpectRefused(jpeg, "9000 x 9000 pixels, and the limit is 80 million");

  Bytes png = Png({});
  const size_t header = png.find("IHDR");
  constexpr size_t kHeaderBytes = 17;
  png.replace(header + 4, 8, "\0\1\0\0\0\1\0\0", 8);
  const uint32_t sum = htobe32(crc32(0, reinterpret_cast<const Bytef*>(&png[header]), kHeaderBytes));
  png.replace(header + kHeaderBytes, sizeof sum, reinterpret_cast<const char*>(&sum), sizeof sum);
  ExpectRefused(png, "65536 x 65536 pixels");
}

TEST_F(Pictures, AMissingDecoderNamesItsPackage) {
  EXPECT_THAT(files::SharedLibrary("libabsent.so.1", "libabsent1").status().ToString(),
              ::testing::HasSubstr("install the package libabsent1"));
}

}  // namespace
}  // namespace symbolon::office
