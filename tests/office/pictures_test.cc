// Reading the codes in PDF, PNG and JPEG files.

#include <absl/strings/str_replace.h>
#include <cairo-pdf.h>
#include <endian.h>
#include <gmock/gmock.h>
#include <qrencode.h>
#include <zlib.h>

#include "base/text_encoding.h"
#include "files/shared_library.h"
#include "office/pictures/file_codes.h"
#include "tests/office/certificates.h"

namespace symbolon::office {
namespace {

class Pictures : public ::testing::Test {
 protected:
  using Texts = std::vector<std::string>;
  static constexpr int kWidth = 600, kHeight = 240;
  static constexpr char kSmudged[] = "A black bar crosses this code.";

  // Draws the codes side by side. The ground stays transparent.
  static void DrawPage(cairo_surface_t* surface, const Texts& texts) {
    cairo_t* const drawing = cairo_create(surface);
    cairo_scale(drawing, 4, 4);
    for (const std::string& text : texts) {
      QRcode* const code = QRcode_encodeData(static_cast<int>(text.size()),
                                             reinterpret_cast<const uint8_t*>(text.data()), 0, QR_ECLEVEL_M);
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

  // Returns what the programs of a pipeline make of the bytes.
  Bytes Through(ByteView bytes, const std::string& pipeline) const {
    WriteFile(file_, bytes);
    return OutputOf("(" + pipeline + ") < " + file_);
  }

  static Bytes Seal(const std::string& name) {
    return FileContents(SYMBOLON_SOURCE_DIR "/samples/seals/" + name);
  }

  // Returns a PNG file with both PNG files side by side, with the transparent ground made white.
  Bytes Beside(ByteView left, ByteView right) const {
    constexpr char kToGrey[] = "pngtopam -mix -background=rgb:f/f/f | ppmtopgm | pamdepth -quiet 255";
    WriteFile(folder_ / "left", Through(left, kToGrey));
    return Through(right,
                   std::string(kToGrey) + " | pnmcat -white -lr " + folder_ / "left" + " - | pnmtopng");
  }

  // Returns "PAGE: CODE" or "PAGE: ERROR" for each entry, sorted.
  Texts Read(ByteView bytes) const {
    WriteFile(file_, bytes);
    EXPECT_TRUE(IsPictureFile(file_));
    const std::vector<CodeOnPage> found = ReadCodesInFile(file_).value();
    Texts texts;
    for (const auto& [page, code, is_foreign] : found)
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
  // A reader that guesses could take the second for a Chinese or Japanese encoding.
  const Texts texts = {"FIRST", "Zoé Müller", "https://check.example.org"};
  for (const Bytes& file : {Png(texts), Jpeg(texts), Pdf({texts})})
    EXPECT_EQ(Read(file), (Texts{"1: FIRST", "1: Zoé Müller"}));
}

TEST_F(Pictures, ASmallSealIsFoundOnALargePage) {
  const Bytes page = Through(
      Seal("visa.png"), "pngtopam | pnmpad -white -left 555 -top 777 -width 2240 -height 2800 | pnmtopng");
  EXPECT_EQ(Read(page), Texts{"1: " + ToHex(Seal("visa.bin"))});
}

TEST_F(Pictures, ASealMayHaveAnyOfIcaosSymbologies) {
  const Bytes seal = Seal("visa.bin");
  const Bytes cut_out = Through(seal, "dmtxwrite -e 8 -d 2 -m 1");
  for (const Bytes& file : {Seal("visa-eci.png"), Seal("visa-aztec.png"), Png({seal}), cut_out})
    EXPECT_EQ(Read(file), Texts{"1: " + ToHex(seal)});
}

TEST_F(Pictures, AQrCodeDoesNotHideTheSealBesideIt) {
  for (const char* const seal : {"visa.png", "visa-aztec.png"})
    EXPECT_EQ(Read(Beside(Png({"FILE 17"}), Seal(seal))),
              (Texts{"1: FILE 17", "1: " + ToHex(Seal("visa.bin"))}));
}

TEST_F(Pictures, PostageIsPassedOver) {
  const Bytes postage = Through("{\"parcel\": 17}", "dmtxwrite");
  EXPECT_EQ(Read(Beside(Png({"A"}), postage)), Texts{"1: A"});
}

TEST_F(Pictures, ADataMatrixWithInvalidC40IsNoPaper) {
  // After an upper shift comes a value beyond 127.
  const Bytes png = Through(
      "P1 12 12 101010101010 100011110111 100100100100 101011101111 100110010000 100101001011 "
      "110101100100 100101100001 100100001000 111101111101 111011110010 111111111111 ",
      "pnmpad -white -left 4 -right 4 -top 4 -bottom 4 | pamenlarge 10 | pnmtopng");
  EXPECT_THAT(Read(png), ::testing::ElementsAre(::testing::StartsWith("1: no QR code")));
}

TEST_F(Pictures, PagesKeepTheirOrderWhenOneReaderTakesSeveral) {
  std::vector<Texts> pages;
  Texts expected;
  for (int page = 1; page <= 9; ++page) {
    pages.push_back({"PAGE " + std::to_string(page)});
    expected.push_back(std::to_string(page) + ": " + pages.back()[0]);
  }
  EXPECT_EQ(Read(Pdf(pages)), expected);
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

TEST_F(Pictures, ACodeThatHasLostACornerDoesNotHideEither) {
  const Bytes torn =
      Through(Png({"B"}), "pngtopam -mix -background=rgb:f/f/f | pamcut -height 85 | pnmtopng");
  EXPECT_THAT(
      Read(Beside(Png({"A"}), torn)),
      ::testing::ElementsAre("1: A", ::testing::StartsWith("1: a QR code was found, but cannot be read")));
}

TEST_F(Pictures, ACopyOfACodeIsNotTakenForAnUnreadableOne) {
  EXPECT_EQ(Read(Png({"A", "A", "A"})), Texts{"1: A"});
}

TEST_F(Pictures, AWhiteLineThroughFinderPatternsHidesNoCode) {
  for (const size_t thickness : {1, 2, 4}) {
    const size_t width = kWidth * thickness, height = kHeight * thickness;
    const Bytes clean =
        Through(Jpeg({"A", "B"}, "-jpeg -r " + std::to_string(72 * thickness)), "djpeg -grayscale");
    const size_t start = clean.size() - width * height;
    // The row is like the gap that pdftoppm leaves at 200 dots per inch. The column crosses two patterns of the first code.
    Bytes with_row = clean, with_column = clean;
    std::fill_n(&with_row[start + 104 * thickness * width], thickness * width, '\xff');
    for (size_t y = 0; y < height; ++y)
      std::fill_n(&with_column[start + y * width + 45 * thickness], thickness, '\xff');
    for (const Bytes& picture : {with_row, with_column})
      EXPECT_EQ(Read(Through(picture, "pnmtopng")), (Texts{"1: A", "1: B"})) << thickness;
  }
}

TEST_F(Pictures, ATinyPictureHasNoCode) {
  EXPECT_THAT(Read(Through("P1 1 1 1 ", "pnmtopng")),
              ::testing::ElementsAre(::testing::StartsWith("1: no QR code")));
}

TEST_F(Pictures, APngFileMayHaveAnyDepth) {
  const Bytes colours = Through(Jpeg({"A"}), "djpeg -pnm | ppmtopgm | pgmtoppm rgb:0/0/8-rgb:f/f/c");
  for (const char* const conversion :
       {"pamdepth 65535 | pamtopng", "ppmtopgm | pamdepth 3 | pamtopng -interlace", "pnmtopng"})
    EXPECT_EQ(Read(Through(colours, conversion)), Texts{"1: A"}) << conversion;
}

TEST_F(Pictures, AJpegFileMayHaveAnyCodingAndAVideoBehindIt) {
  const Bytes jpeg = Through(Jpeg({"A"}), "jpegtran -arithmetic -progressive");
  EXPECT_EQ(Read(jpeg + "ftypmp42 \xff\xda"), Texts{"1: A"});
}

TEST_F(Pictures, AJpegFileMayHaveCmykColours) {
  EXPECT_EQ(Read(Jpeg({"A"}, "-jpegcmyk -r 72")), Texts{"1: A"});
}

TEST_F(Pictures, APdfFileMayFollowAByteOrderMark) {
  EXPECT_EQ(Read("\xef\xbb\xbf\r\n" + Pdf({{"A"}})), Texts{"1: A"});
}

TEST_F(Pictures, OtherFormatsAreRefusedByName) {
  using std::string_literals::operator""s;
  const std::pair<Bytes, std::string> files[] = {{"II*\0"s, "TIFF"},
                                                 {"RIFF\x24\0\0\0WEBPVP8L"s, "WebP"},
                                                 {"\0\0\0\x18"s + "ftypheic", "HEIC"},
                                                 {"\0\0\0\x1c"s + "ftypavif", "AVIF"},
                                                 {Through("P1 1 1 1 ", "pamtogif -quiet"), "GIF"},
                                                 {Through("P1 1 1 1 ", "ppmtobmp -quiet"), "BMP"}};
  for (const auto& [file, format] : files)
    ExpectRefused(file, format + " files are not read: save the scan as PDF");
}

TEST_F(Pictures, ATitleCannotHidePages) {
  EXPECT_EQ(Read(Pdf({{"A"}, {"B"}}, "Title\nPages: 1")), (Texts{"1: A", "2: B"}));
}

TEST_F(Pictures, ASubtypeCannotHidePages) {
  Bytes pdf = Pdf({{"A"}, {"B"}}, "A title with as many letters as the entry below");
  const Bytes entry = "/GTS_PDFXVersion (PDF/X-3:2002\\nPages: 1)";
  const size_t title = pdf.find("/Title"), length = pdf.find(')', title) + 1 - title;
  pdf.replace(title, length, entry + Bytes(length - entry.size(), ' '));
  EXPECT_EQ(Read(pdf), (Texts{"1: A", "2: B"}));
}

// `qpdf --linearize` has written the file. Then `/N 2` in its first object was changed to `/N 1`.
TEST_F(Pictures, TheHintsOfALinearizedFileCannotHidePages) {
  const Bytes pdf = FileContents(SYMBOLON_SOURCE_DIR "/tests/office/hidden_page.pdf");
  EXPECT_EQ(Read(pdf), (Texts{"1: A", "2: B"}));
}

TEST_F(Pictures, NorCanItsTreeHideAPageThatTheHintsName) {
  const Bytes pdf = FileContents(SYMBOLON_SOURCE_DIR "/tests/office/hidden_page.pdf");
  EXPECT_EQ(Read(absl::StrReplaceAll(pdf, {{"/N 1", "/N 2"}})), (Texts{"1: A", "2: B"}));
  ExpectRefused(absl::StrReplaceAll(pdf, {{"/N 1", "/N 2"}, {"/Count 2", "/Count 1"}}),
                "the PDF file is damaged");
}

TEST_F(Pictures, AFileWithAllItsPagesAndPixelsIsRead) {
  EXPECT_EQ(Read(Pdf({{"A"}}) + Bytes(10'000, '\0') + "<p>1 object"), Texts{"1: A"});
  Bytes jpeg = Jpeg({"A"});
  EXPECT_EQ(Read(jpeg.substr(0, jpeg.size() - 2)), Texts{"1: A"}) << "It lacks only its closing mark.";
  jpeg.insert(jpeg.rfind("\xff\xda"), "stray");
  EXPECT_EQ(Read(jpeg + "ftypmp42 \xff\xda"), Texts{"1: A"});
}

TEST_F(Pictures, ACutFileIsRefusedThoughItsCodeIsWhole) {
  const auto cut = [](const Bytes& file) { return file.substr(0, file.size() - 30); };
  ExpectRefused(cut(Png({"A"})), "its end is missing");
  ExpectRefused(cut(Jpeg({"A"})), "cannot be decoded");
  ExpectRefused(cut(Pdf({{"A"}})), "end of the PDF file is missing");
  ExpectRefused(Pdf({{"A"}}) + "99 0 obj" + Bytes(10'000, 'x'), "end of the PDF file is missing");
  ExpectRefused(cut(Through(Jpeg({"A"}), "jpegtran -arithmetic")), "its end is missing");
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

TEST_F(Pictures, AMissingLibraryNamesTheCauseAndThePackage) {
  EXPECT_THAT(files::SharedLibrary("libabsent.so.1", "libabsent1").status().ToString(),
              ::testing::ContainsRegex("No such file.*install the package libabsent1"));
}

}  // namespace
}  // namespace symbolon::office
