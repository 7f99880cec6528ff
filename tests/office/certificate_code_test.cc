// The code on a sheet that was photographed, folded and copied. zbarimg reads it.

#include <cairo.h>
#include <gdk-pixbuf/gdk-pixbuf.h>
#include <gmock/gmock.h>

#include <numbers>

#include "identity/presentation.h"
#include "office/certificate/code_text.h"
#include "tests/identity/issued.h"
#include "tests/office/certificates.h"

namespace symbolon::office {
namespace {

// Turns a PNG file a little and saves it as a poor JPEG file.
void Photograph(const std::string& png, double degrees, const char* quality, const std::string& jpeg) {
  cairo_surface_t* const sheet = cairo_image_surface_create_from_png(png.c_str());
  const int width = cairo_image_surface_get_width(sheet);
  const int height = cairo_image_surface_get_height(sheet);
  cairo_surface_t* const photograph = cairo_image_surface_create(CAIRO_FORMAT_RGB24, width, height);
  cairo_t* const drawing = cairo_create(photograph);
  cairo_set_source_rgb(drawing, 0.8, 0.8, 0.8);
  cairo_paint(drawing);
  cairo_translate(drawing, width / 2.0, height / 2.0);
  cairo_rotate(drawing, degrees * std::numbers::pi / 180);
  cairo_set_source_surface(drawing, sheet, -width / 2.0, -height / 2.0);
  cairo_paint(drawing);
  cairo_surface_flush(photograph);

  // Cairo has 32 bits a pixel with blue first, GdkPixbuf 24 bits with red first.
  GdkPixbuf* const picture = gdk_pixbuf_new(GDK_COLORSPACE_RGB, FALSE, 8, width, height);
  for (int y = 0; y < height; ++y) {
    const unsigned char* from =
        cairo_image_surface_get_data(photograph) + y * cairo_image_surface_get_stride(photograph);
    unsigned char* to = gdk_pixbuf_get_pixels(picture) + y * gdk_pixbuf_get_rowstride(picture);
    for (int x = 0; x < width; ++x, from += 4, to += 3) std::reverse_copy(from, from + 3, to);
  }
  EXPECT_TRUE(gdk_pixbuf_save(picture, jpeg.c_str(), "jpeg", nullptr, "quality", quality, nullptr));
  g_object_unref(picture);
  cairo_destroy(drawing);
  cairo_surface_destroy(photograph);
  cairo_surface_destroy(sheet);
}

TEST(CertificateCode, IsReadFromAPoorCopyThatLiesAtAnAngle) {
  const TemporaryFolder folder;
  Templates templates;
  const auto record = SampleRecords("protection_status_unhcr")[3];
  for (const char* const language : {"en", "ar"}) {
    WriteFile(folder / "page.png", RenderPng(templates, PageOf(record, language), 200).value());
    for (const double degrees : {-2.0, 1.0, 1.7}) {
      Photograph(folder / "page.png", degrees, "15", folder / "page.jpeg");
      EXPECT_EQ(ReadCode(folder / "page.jpeg"), LongCode()) << language << ", " << degrees << " degrees";
    }
  }
}

TEST(CertificateCode, IsReadFromThePdfFileAlsoIfItIsPrintedOnUsLetterPaper) {
  const TemporaryFolder folder;
  Templates templates;
  const auto record = SampleMarriage();
  ASSERT_EQ(PrintOne(templates, PageOf(record, "th"), folder / "page.pdf"), absl::OkStatus());
  // Eleven inches, less a printer's margin of a quarter.
  OutputOf("pdftoppm -r 200 -H 2150 -png -singlefile " + folder / "page.pdf" + " " + folder / "page");
  EXPECT_EQ(ReadCode(folder / "page.png"), LongCode());
}

// Three nodes sign in a network of five voters.
CertificateCode CodeSignedBy(size_t nodes, const identity::Record& record, double side = kLargestCodeSide) {
  identity::Credential credential(*record.type);
  credential.record = record;
  credential.statement = identity::testing::Issued().StatementOf(0);
  std::vector<ledger::HeadSignature>& signatures = credential.statement.signatures;
  signatures.resize(nodes, signatures.front());
  for (size_t i = 0; i < nodes; ++i) signatures[i].node = i + 1;
  return CodeOf(credential, side).value();
}

// Returns the names of what the code shows.
std::string ShownOf(const identity::Record& record, size_t signatures = 3) {
  const auto code = identity::DecodePresentationText(CodeSignedBy(signatures, record).text).value();
  std::string names;
  for (const identity::Disclosure& shown : code.disclosures)
    names.append(record.type->slots[shown.slot].name).append(" ");
  return names;
}

TEST(CertificateCode, ConfirmsTheParentsOfAChildAndTheDateOfADeathOrMarriage) {
  EXPECT_EQ(
      ShownOf(SampleRecords("births_tha")[1]),
      "family_name_latin given_name_latin birth_date sex birth_country nationality "
      "mother_family_name_latin mother_given_name_latin father_family_name_latin father_given_name_latin ");
  // "Ama" says no more than AMA, so there is room for more.
  EXPECT_EQ(ShownOf(identity::RecordWith("death", {{"family_name", "Kouassi"},
                                                   {"given_name", "Ama"},
                                                   {"family_name_latin", "KOUASSI"},
                                                   {"given_name_latin", "AMA"},
                                                   {"birth_date", "1948-07-02"},
                                                   {"sex", "F"},
                                                   {"registration_number", "1200034"},
                                                   {"death_date", "2024-02-29"},
                                                   {"spouse_family_name_latin", "KOFFI"},
                                                   {"spouse_given_name_latin", "YAO"}})),
            "family_name_latin given_name_latin birth_date sex death_date "
            "spouse_family_name_latin spouse_given_name_latin ");
  EXPECT_EQ(ShownOf(SampleMarriage()),
            "party_1_family_name_latin party_1_given_name_latin party_1_birth_date "
            "party_2_family_name_latin party_2_given_name_latin party_2_birth_date marriage_date "
            "dissolution_date dissolution_kind ");
}

TEST(CertificateCode, ProvesThatAParentHasAWholeName) {
  identity::Record birth = SampleRecords("births_tha")[1];
  const auto clear = [&](const char* name) {
    birth.values[identity::FindSlot(*birth.type, name)->number].reset();
  };
  for (const char* const name : {"mother_given_name", "mother_given_name_latin"}) clear(name);
  EXPECT_THAT(ShownOf(birth), testing::HasSubstr("mother_family_name_latin mother_given_name_latin "));
  clear("mother_family_name_latin");
  EXPECT_THAT(ShownOf(birth), testing::HasSubstr("mother_family_name mother_given_name "));
}

TEST(CertificateCode, GrowsBeforeItDropsAPromisedLine) {
  const TemporaryFolder folder;
  Templates templates;
  const identity::Record birth = SampleRecords("births_tha")[1];
  for (const size_t voters : {9, 14}) {
    EXPECT_THAT(
        ShownOf(birth, voters / 2 + 1),
        testing::AllOf(testing::HasSubstr("birth_date sex"), testing::HasSubstr("father_given_name_latin")));
    const CertificateCode code = CodeSignedBy(voters / 2 + 1, birth);
    EXPECT_THAT(code.left_out, testing::IsEmpty());
    EXPECT_EQ(code.is_weak, voters == 14);
    CertificatePage page = PageOf(birth, "th");
    page.code = code.text;
    WriteFile(folder / "page.png", RenderPng(templates, page, 200).value());
    Photograph(folder / "page.png", 1.0, "15", folder / "page.jpeg");
    EXPECT_EQ(ReadCode(folder / "page.jpeg"), code.text) << voters << " voters";
  }
}

TEST(CertificateCode, GrowsForAPassportButKeepsItsErrorCorrection) {
  identity::Record birth = SampleRecords("births_tha")[1];
  birth.values[identity::FindSlot(*birth.type, "family_name")->number] = "Müller";
  EXPECT_THAT(ShownOf(birth), testing::StartsWith("family_name "));
  const identity::Record plain = SampleRecords("births_tha")[1];
  for (size_t signatures = 3; signatures < 8; ++signatures)
    EXPECT_EQ(CodeSignedBy(signatures, birth).is_weak, CodeSignedBy(signatures, plain).is_weak) << signatures;
}

TEST(CertificateCode, NamesThePromisedLinesThatItsSquareCannotHold) {
  const identity::Record birth = SampleRecords("births_tha")[1];
  EXPECT_THAT(CodeSignedBy(11, birth).left_out, testing::Contains("birth_date"));
  const CertificateCode in_small_square = CodeSignedBy(5, birth, /*side=*/59);
  EXPECT_THAT(in_small_square.left_out, testing::Contains("father_given_name_latin"));
  EXPECT_LE(in_small_square.text.size(), LongCode().size());
}

TEST(CertificateCode, AnUnreadableOneIsRefused) {
  Templates templates;
  const auto record = SampleMarriage();
  CertificatePage page = PageOf(record, "en");
  for (const std::string& code : {std::string(), std::string("lower case"), std::string(4000, 'A')}) {
    page.code = code;
    EXPECT_EQ(RenderPng(templates, page, 50).status().code(), absl::StatusCode::kInvalidArgument)
        << code.size();
  }
}

}  // namespace
}  // namespace symbolon::office
