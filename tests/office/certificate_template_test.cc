// Templates that an office has changed, and values and templates that mean harm.

#include <gmock/gmock.h>

#include "base/text_encoding.h"
#include "tests/office/certificates.h"
#include "tests/support/sizes.h"

namespace symbolon::office {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr auto kInvalid = absl::StatusCode::kInvalidArgument;

std::string Replaced(std::string text, const std::string& from, const std::string& to) {
  const size_t at = text.find(from);
  EXPECT_NE(at, std::string::npos) << from;
  return at == std::string::npos ? text : text.replace(at, from.size(), to);
}

class CertificateTemplate : public ::testing::Test {
 protected:
  // Of the page with the office's template for births in English.
  std::string OfficeText(const std::string& svg) {
    WriteFile(folder_ / "birth.en.svg", svg);
    Templates templates(folder_.path());
    const absl::Status status = PrintOne(templates, PageOf(birth_, "en"), folder_ / "page.pdf");
    return status.ok() ? OutputOf("pdftotext -layout " + folder_ / "page.pdf" + " -")
                       : std::string(status.message());
  }
  std::string BuiltIn() { return FileContents(WriteTemplate(folder_ / "new", *birth_.type, "en").value()); }

  const TemporaryFolder folder_;
  const identity::Record birth_ = SampleRecords("births_tha")[1];
};

TEST_F(CertificateTemplate, AnOfficeChangesWordsAndAddsValues) {
  const std::string svg = Replaced(BuiltIn(), ">Certificate of Birth<", ">Extract {birth_year}, {sex.es}<");
  EXPECT_THAT(OfficeText(svg), AllOf(HasSubstr("Extract 2024, Masculino"), HasSubstr("JAIDEE")));
}

TEST_F(CertificateTemplate, AnEmbeddedPictureIsPrintedFromItsPixelsAlone) {
  const std::string link =
      "data:image/jpeg;base64," + ToBase64(OutputOf("ppmmake rgb:0/c8/0 30 20 | cjpeg -rgb"));
  const std::string damaged = "data:image/png;base64," + ToBase64("\x89PNG");
  OfficeText(Replaced(
      BuiltIn(), "</svg>",
      "<image width=\"15\" height=\"10\" href=\"" + link + "\"/><image href=\"" + damaged + "\"/></svg>"));
  EXPECT_THAT(OutputOf("pdftoppm -r 25.4 -x 12 -y 5 -W 1 -H 1 " + folder_ / "page.pdf" + " | pnmtoplainpnm"),
              HasSubstr("0 200 0"));

  Templates templates(folder_.path());
  std::vector<std::string_view> links;
  for (const SvgNode& part : templates.Find(*birth_.type, "en").value()->children) {
    if (part.name == "image") links.push_back(part.Attribute("href"));
  }
  EXPECT_THAT(links, testing::ElementsAre(testing::StartsWith("data:image/png;"), ""));
}

// Inkscape's users put things into groups, which have a look that is passed on.
TEST_F(CertificateTemplate, TheCodeStaysInAnyGroup) {
  const std::string svg = BuiltIn();
  const size_t code = svg.find("<rect id=\"code\"");
  const std::string square = svg.substr(code, svg.find("/>", code) + 2 - code);
  OfficeText(Replaced(svg, square, "<g data-rows=\"\" stroke-width=\"0.1\" fill=\"red\">" + square + "</g>"));
  OutputOf("pdftoppm -r 200 -png -singlefile " + folder_ / "page.pdf" + " " + folder_ / "page");
  EXPECT_EQ(ReadCode(folder_ / "page.png"), LongCode());
}

// When somebody has edited a text with Inkscape, its place and its font are in a <tspan>.
TEST_F(CertificateTemplate, ATextThatInkscapeMadeKeepsItsPlaceAndItsWidth) {
  const std::string text =
      "<text data-width=\"30\"><tspan x=\"100\" y=\"200\" style=\"font-size:9px;font-family:'Noto Sans'\">"
      "W{birth_year}W</tspan></text>";
  OfficeText(Replaced(BuiltIn(), "</svg>", text + "</svg>"));
  const std::string words = OutputOf("pdftotext -bbox " + folder_ / "page.pdf" + " -");
  const size_t word = words.rfind("<word", words.find(">W2024W<"));
  ASSERT_NE(word, std::string::npos);
  const auto millimetres = [&](const std::string& name) {
    return std::stod(words.substr(words.find(name, word) + name.size() + 2)) * 25.4 / 72;
  };
  EXPECT_NEAR(millimetres("xMin"), 100, 0.5);
  EXPECT_NEAR(millimetres("xMax"), 130, 0.5);
}

TEST_F(CertificateTemplate, AnOfficesWorkIsNotOverwritten) {
  BuiltIn();
  EXPECT_EQ(WriteTemplate(folder_ / "new", *birth_.type, "en").status().code(),
            absl::StatusCode::kAlreadyExists);
}

TEST_F(CertificateTemplate, MistakesAreNamed) {
  const std::string svg = BuiltIn();
  EXPECT_THAT(OfficeText(Replaced(svg, "{sex}", "{gender}")),
              AllOf(HasSubstr("birth.en.svg"), HasSubstr("{gender}")));
  EXPECT_THAT(OfficeText(Replaced(svg, "id=\"code\"", "id=\"cod\"")), HasSubstr("id=\"code\""));
  EXPECT_THAT(OfficeText(Replaced(svg, "{sex}", std::string(9000, 'a'))), HasSubstr("divide it"));
  EXPECT_THAT(OfficeText(Replaced(svg, "sans-serif", std::string(9000, 'a'))), HasSubstr("font-family"));
  EXPECT_THAT(OfficeText("<svg><text></svg>"), HasSubstr("birth.en.svg"));
}

// The picture would cover the page.
TEST_F(CertificateTemplate, LoadsNothing) {
  Templates templates;
  const auto page = PageOf(birth_, "en");
  const Bytes honest = RenderPng(templates, page, 50).value();
  WriteFile(folder_ / "secret.png", honest);
  WriteFile(folder_ / "secret.svg",
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"210\" height=\"297\"><rect id=\"r\" "
            "width=\"210\" height=\"297\"/></svg>");
  WriteFile(folder_ / "secret.css", "text { fill: red }");
  const std::string svg = BuiltIn();
  for (const std::string& url :
       {folder_.path() + "/secret", "file://" + folder_.path() + "/secret", std::string("secret")}) {
    for (const std::string& element :
         {"<image width=\"210\" height=\"297\" href=\"" + url + ".png\"/>",
          "<image width=\"210\" height=\"297\" href=\"" + url + ".svg\"/>",
          "<use href=\"" + url + ".svg#r\"/>", "<style>@import url(\"" + url + ".css\");</style>",
          "<xi:include xmlns:xi=\"http://www.w3.org/2001/XInclude\" href=\"" + url + ".svg\"/>"}) {
      WriteFile(folder_ / "birth.en.svg", Replaced(svg, "</svg>", element + "</svg>"));
      Templates own(folder_.path());
      EXPECT_EQ(RenderPng(own, page, 50).value(), honest) << element;
    }
  }
  EXPECT_THAT(
      OfficeText("<!DOCTYPE svg [<!ENTITY e SYSTEM \"/etc/hostname\">]>" + Replaced(svg, "Child", "&e;")),
      HasSubstr("not an SVG file"));
}

TEST_F(CertificateTemplate, ValuesAreOnlyText) {
  const std::string hostile = "</text><script>x</script>&lt;{issuer}\"'";
  identity::Record record = birth_;
  record.values[identity::FindSlot(*record.type, "birth_place")->number] = hostile;
  EXPECT_THAT(PrintedText(PageOf(record, "en")), HasSubstr(hostile));
}

TEST_F(CertificateTemplate, ValuesThatNoRecordHasAreRefusedAndNotRepeated) {
  Templates templates;
  for (const std::string& value :
       {std::string("secret\x01"), std::string("secret\0", 7), std::string("secret\xff"),
        std::string("secret\n"), std::string(65536, 's')}) {
    identity::Record record = birth_;
    record.values[identity::FindSlot(*record.type, "birth_place")->number] = value;
    const absl::Status status = RenderPng(templates, PageOf(record, "en"), 50).status();
    EXPECT_EQ(status.code(), kInvalid);
    EXPECT_THAT(std::string(status.message()),
                AllOf(HasSubstr("birth_place"), Not(HasSubstr("secret")), Not(HasSubstr("sss"))));
    CertificatePage page = PageOf(birth_, "en");
    page.issuer = value;
    EXPECT_EQ(RenderPng(templates, page, 50).status().code(), kInvalid);
  }
}

TEST_F(CertificateTemplate, APdfFileHasAllPagesOrIsNotThere) {
  Templates templates;
  const std::string file = folder_ / "births.pdf";
  auto births = SampleRecords("births_tha");
  births.resize(10, births[0]);
  const auto print_all = [&](const absl::Status& last) {
    return RenderPdf(templates, file, [&](const PrintPage& print) {
      for (const identity::Record& record : births) EXPECT_EQ(print(PageOf(record, "th")), absl::OkStatus());
      return last;
    });
  };
  EXPECT_EQ(print_all(absl::DataLossError("a broken record")), absl::DataLossError("a broken record"));
  EXPECT_TRUE(std::filesystem::is_empty(folder_.path()));
  EXPECT_EQ(print_all(absl::OkStatus()), absl::OkStatus());
  EXPECT_THAT(OutputOf("pdfinfo " + file), AllOf(HasSubstr("Pages:           10"), HasSubstr("(A4)")));
  EXPECT_EQ(std::filesystem::status(file).permissions(),
            std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
  // Each font once, and not once a page.
  const std::string fonts = OutputOf("pdffonts " + file);
  EXPECT_LT(std::ranges::count(fonts, '\n'), 15);
}

// The last pages are drawn by other threads.
TEST_F(CertificateTemplate, ManyPagesKeepTheirOrderAndLookAsOneAloneDoes) {
  constexpr int kPages = 10;
  Templates templates;
  const auto page = [&](int number) {
    CertificatePage numbered = PageOf(birth_, "th");
    numbered.attestation_number = "NUMBER" + std::to_string(number % kPages);
    numbered.is_suspended = numbered.is_deceased = number == kPages - 1;
    return numbered;
  };
  const auto print_all = [&](const PrintPage& print) {
    for (int i = 1; i <= kPages; ++i) EXPECT_EQ(print(page(i)), absl::OkStatus());
    return absl::OkStatus();
  };
  const auto numbers_in = [](const std::string& files) {
    return OutputOf("for f in " + files +
                    "; do pdftotext $f -; done | sed -n 's/.*NUMBER\\(.\\).*/\\1/p' | uniq | tr -d '\\n'");
  };
  ASSERT_EQ(RenderPdf(templates, folder_ / "all.pdf", print_all), absl::OkStatus());
  EXPECT_EQ(numbers_in(folder_ / "all.pdf"), "1234567890");
  EXPECT_THAT(OutputOf("pdftotext -f 9 -l 9 " + folder_ / "all.pdf" + " -"), HasSubstr("For heirs"));
  const std::vector<Bytes> each = RenderEachPdf(templates, print_all).value();
  for (size_t i = 0; i < each.size(); ++i) WriteFile(folder_ / ("each" + std::to_string(i)), each[i]);
  EXPECT_EQ(numbers_in(folder_ / "each?"), "1234567890");

  ASSERT_EQ(PrintOne(templates, page(kPages), folder_ / "alone.pdf"), absl::OkStatus());
  const std::string last = "-f 10 " + folder_ / "all.pdf", alone = folder_ / "alone.pdf";
  EXPECT_EQ(OutputOf("pdftotext -layout " + last + " -"), OutputOf("pdftotext -layout " + alone + " -"));
  EXPECT_TRUE(OutputOf("pdftoppm -gray -r 100 " + last) == OutputOf("pdftoppm -gray -r 100 " + alone));
}

// Each script has a font of its own, and Cairo wants to keep only ten open.
TEST_F(CertificateTemplate, ManyPagesInManyScriptsPrint) {
  const size_t kPages = QuickOrFull(20, 150);
  std::string texts;
  for (int i = 0; i < 8; ++i) {
    texts += "<text x=\"9\" y=\"9\" font-size=\"" + std::to_string(3 + i) +
             "\">a ก ب א क ক ਕ ક କ க క ಕ ക ක ກ ཀ က ა Ա ሀ ក ᠠ ⵣ ߊ ހ ܐ ᐁ Ꭰ</text>";
  }
  WriteFile(
      folder_ / "birth.en.svg",
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"210mm\" height=\"297mm\" viewBox=\"0 0 210 297\">"
      "<rect id=\"code\" x=\"50\" y=\"50\" width=\"70\" height=\"70\"/>" +
          texts + "</svg>");
  Templates templates(folder_.path());
  const auto print_all = [&](const PrintPage& print) {
    CertificatePage page = PageOf(birth_, "en");
    page.code = "SHORT";
    for (size_t i = 0; i < kPages; ++i) EXPECT_EQ(print(page), absl::OkStatus());
    return absl::OkStatus();
  };
  ASSERT_EQ(RenderPdf(templates, folder_ / "all.pdf", print_all), absl::OkStatus());
  EXPECT_THAT(OutputOf("pdfinfo " + folder_ / "all.pdf"), HasSubstr(" " + std::to_string(kPages) + "\n"));
}

}  // namespace
}  // namespace symbolon::office
