#include "office/certificate/master_page.h"

#include <fmt/format.h>

#include "base/text_encoding.h"
#include "identity/display/sections.h"
#include "office/certificate/code_text.h"
#include "office/certificate/svg_tree.h"
#include "office/certificate/whole_name.h"

namespace symbolon::office {
namespace {

// Millimetres. Pages of a language that is written from right to left are mirrored.
constexpr double kPageWidth = 210;
constexpr double kLeft = 20;
constexpr double kRight = 190;
constexpr double kValueColumn = 70;
constexpr double kEnglishColumn = 135;
constexpr double kGap = 4;
constexpr double kCodeSide = 66;  // room for 1,540 characters
constexpr double kCodeTop = 206;  // The largest code then ends within the printable part of US Letter paper.
constexpr double kBesideCode = 92;
constexpr double kAddressCodeSide = 23;  // room for 106 characters
constexpr double kEmblemSide = 22;
constexpr double kNumberWidth = 36;
constexpr double kSealRadius = 15;

constexpr std::string_view kSans =
    "Noto Sans, Noto Sans Thai, Noto Sans Bengali, Noto Sans Arabic, sans-serif";
constexpr std::string_view kSerif =
    "Noto Serif, Noto Serif Thai, Noto Serif Bengali, Noto Naskh Arabic, serif";
constexpr std::string_view kColour = "#17365d";  // dark enough for every copier

class MasterPageWriter {
 public:
  MasterPageWriter(const identity::RecordType& type, const Language& language)
      : type_(type), language_(language), is_english_(language.code == "en") {}

  std::string Write() {
    out_ = fmt::format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"210mm\" height=\"297mm\" viewBox=\"0 0 210 297\"\n"
        "     xml:lang=\"{}\" font-family=\"{}\" font-size=\"3.7\" data-default-state=\"\">\n"
        "<!-- {} certificate. One unit is a millimetre. docs/reference/templates.md explains names in braces "
        "and "
        "data-...\n"
        "     attributes. -->\n",
        language_.code, kSerif, type_.name);
    Ornament(13);
    Ornament(286);
    Head();
    Sections();
    if (!IsEvisa(type_)) SignatureAndSeal();  // An eVisa is sent as a file, so nobody signs or stamps it.
    Code();
    return out_ + "</svg>\n";
  }

 private:
  double X(double x) const { return language_.right_to_left ? kPageWidth - x : x; }

  // A text that begins at `x`. On a mirrored page one that `is_latin` ends there, or its last sign would come first.
  void Text(double x, double y, double width, std::string_view text, const std::string& look = {},
            bool is_latin = false) {
    const char* const mirrored = is_latin ? " text-anchor=\"end\"" : " direction=\"rtl\"";
    out_ += fmt::format("<text x=\"{}\" y=\"{}\" data-width=\"{}\"{}{}>{}</text>\n", X(x), y, width,
                        language_.right_to_left ? mirrored : "", look, EscapedForMarkup(text));
  }
  // The same in English, in the same place. English is written from left to right on every page.
  void English(double x, double y, double width, std::string_view text, const std::string& look = {}) {
    const double left = language_.right_to_left ? kPageWidth - x - width : x;
    out_ += fmt::format("<text x=\"{}\" y=\"{}\" data-width=\"{}\"{}>{}</text>\n", left, y, width, look,
                        EscapedForMarkup(text));
  }

  std::string_view Word(std::string_view key) const { return WordFor(key, language_); }
  std::string_view EnglishWord(std::string_view key) const { return WordFor(key, kLanguages[0]); }

  // Waves of different height that cross each other, as on banknotes.
  void Ornament(double y) {
    out_ += fmt::format("<g fill=\"none\" stroke=\"{}\" stroke-width=\"0.12\">\n", kColour);
    for (const double height : {-4.0, -2.4, -0.8, 0.8, 2.4, 4.0}) {
      out_ += fmt::format("<path d=\"M{} {}q2.5 {} 5 0", kLeft, y, height);
      for (double x = kLeft + 5; x < kRight; x += 5) out_ += "t5 0";
      out_ += "\"/>\n";
    }
    out_ += "</g>\n";
  }

  void Centred(double x, double y, double width, std::string_view text, const std::string& look) {
    out_ += fmt::format("<text x=\"{}\" y=\"{}\" data-width=\"{}\" text-anchor=\"middle\"{}>{}</text>\n",
                        X(x), y, width, look, EscapedForMarkup(text));
  }

  static std::string Sans(double size) {
    return fmt::format(" font-family=\"{}\" font-size=\"{}\"", kSans, size);
  }
  static std::string Coloured(double size) {
    return fmt::format(" font-size=\"{}\" fill=\"{}\"", size, kColour);
  }

  // The emblem, the state and the register's number stand side by side: a record with all its rows leaves no room for more.
  void Head() {
    constexpr double kMiddle = kPageWidth / 2;
    constexpr double kBetween = kRight - kLeft - 2 * (kNumberWidth + 2);
    out_ += fmt::format(
        "<rect data-emblem=\"\" x=\"{0}\" y=\"17\" width=\"{1}\" height=\"{1}\" fill=\"none\" "
        "stroke=\"#000\" "
        "stroke-width=\"0.2\"/>\n",
        language_.right_to_left ? kRight - kEmblemSide : kLeft, kEmblemSide);
    out_ += "<g data-rows=\"\" data-bottom=\"35.5\">\n";
    Centred(kMiddle, 23.5, kBetween, "{state}", Coloured(4.7) + " font-weight=\"bold\"");
    Centred(kMiddle, 28.8, kBetween, "{state_english}", Coloured(3.6));
    Centred(kMiddle, 33.8, kBetween, "{issuer}", " font-size=\"3.6\"");
    out_ += "</g>\n";
    Number(kRight - kNumberWidth / 2);
    Centred(kMiddle, 45.5, kRight - kLeft, Word(type_.name), Coloured(7.5));
    if (!is_english_) Centred(kMiddle, 51, kRight - kLeft, EnglishWord(type_.name), Coloured(3.6));
  }

  void Number(double x) {
    const std::string_view key = type_.slots[type_.key_slot].name;
    Centred(x, 22, kNumberWidth, Word(key), Sans(2.7));
    if (!is_english_) Centred(x, 25.2, kNumberWidth, EnglishWord(key), Sans(2.1));
    Centred(x, is_english_ ? 27 : 29.8, kNumberWidth, fmt::format("{{{}}}", key),
            " font-size=\"3.9\" font-weight=\"bold\"");
  }

  // The seal is as far from the large code as can be.
  void SignatureAndSeal() {
    constexpr double kSeal = kRight - kSealRadius;
    constexpr double kWidth = kSeal - kSealRadius - kGap - kBesideCode;
    out_ += fmt::format("<g transform=\"translate(0 {})\">\n", kCodeTop + 5);
    Label(kBesideCode, kWidth, "signature");
    out_ += fmt::format(
        "<g fill=\"none\" stroke=\"{}\" stroke-width=\"0.2\">\n<path d=\"M{} 15H{}\"/>\n"
        "<circle cx=\"{}\" cy=\"12\" r=\"{}\" stroke-dasharray=\"0.8 0.8\"/>\n</g>\n",
        kColour, X(kBesideCode), X(kBesideCode + kWidth), X(kSeal), kSealRadius);
    Centred(kSeal, is_english_ ? 13 : 11.6, 2 * kSealRadius, Word("seal"), Sans(2.9));
    if (!is_english_) Centred(kSeal, 15, 2 * kSealRadius, EnglishWord("seal"), Sans(2.1));
    out_ += "<g data-rows=\"\" data-bottom=\"27.5\">\n";
    Centred(kBesideCode + kWidth / 2, 19.4, kWidth, "{officer}", " font-size=\"3.4\"");
    Centred(kBesideCode + kWidth / 2, 23.8, kWidth, "{officer_title}", Sans(2.8));
    out_ += "</g>\n</g>\n";
  }

  void Sections() {
    const double row_height = is_english_ ? 6.2 : 7.2;
    double y = is_english_ ? 55 : 58;
    out_ += fmt::format("<g data-rows=\"\" data-bottom=\"{}\">\n", kCodeTop - kGap);
    for (const identity::CertificateSection& section : identity::SectionsOf(type_)) {
      out_ += fmt::format("<g data-rows=\"\" transform=\"translate(0 {:.1f})\">\n", y);
      Heading(section.heading);
      double inner = 6.5;
      for (const identity::CertificateRow& row : section.rows) {
        out_ += fmt::format("<g transform=\"translate(0 {:.1f})\">\n", inner);
        Row(row);
        out_ += "</g>\n";
        inner += row_height;
      }
      out_ += "</g>\n";
      y += inner + 2;
    }
    out_ += "</g>\n";
  }

  void Heading(std::string_view key) {
    const std::string look =
        fmt::format(" font-family=\"{}\" font-size=\"3.1\" font-weight=\"bold\" fill=\"{}\"", kSans, kColour);
    out_ += "<g>\n";
    Text(kLeft, 0, kEnglishColumn - kLeft - kGap, Word(key), look);
    if (!is_english_) English(kEnglishColumn, 0, kRight - kEnglishColumn, EnglishWord(key), look);
    out_ += fmt::format("<path d=\"M{} 1.6H{}\" stroke=\"{}\" stroke-width=\"0.2\"/>\n</g>\n", kLeft, kRight,
                        kColour);
  }

  void Label(double x, double width, std::string_view key) {
    Text(x, 0, width, Word(key), fmt::format(" font-family=\"{}\" font-size=\"2.9\"", kSans));
    if (Word(key) == EnglishWord(key)) return;
    Text(x, language_.right_to_left ? 3.2 : 2.7, width, EnglishWord(key),
         fmt::format(" font-family=\"{}\" font-size=\"2.1\"", kSans));
  }

  // The label names only what the record has of the two.
  void BirthTypeLabel(double width) {
    for (const auto& [conditions, label] :
         {std::pair(R"(data-if="{birth_type}" data-unless="{birth_order}")", "birth_type_alone"),
          {R"(data-if="{birth_order}" data-unless="{birth_type}")", "birth_order_alone"}}) {
      out_ += fmt::format("<g {}>\n", conditions);
      Label(kLeft, width, label);
      out_ += "</g>\n";
    }
    out_ += "<g data-if=\"{birth_type}\">\n<g data-if=\"{birth_order}\">\n";
    Label(kLeft, width, "birth_type");
    out_ += "</g>\n</g>\n";
  }

  // A template serves all records, so it has both labels of a name.
  void RowLabel(const identity::CertificateRow& row) {
    constexpr double kWidth = kValueColumn - kLeft - kGap;
    if (row.label == "birth_type") return BirthTypeLabel(kWidth);
    if (row.label != "family_name") return Label(kLeft, kWidth, row.label);
    const std::string given = NameAttributesOf(row.value.substr(1, row.value.find(row.label) - 1)).given;
    for (const auto& [condition, label] : {std::pair("if", "family_name"), {"unless", "name"}}) {
      out_ += fmt::format("<g data-{0}=\"{{{1}, {1}_latin}}\">\n", condition, given);
      Label(kLeft, kWidth, label);
      out_ += "</g>\n";
    }
  }

  void Row(const identity::CertificateRow& row) {
    RowLabel(row);
    // On an English page only Latin names are left for the second column.
    const bool is_translation = row.english.find(".en") != std::string_view::npos;
    if (row.english.empty() || (is_english_ && is_translation)) {
      Text(kValueColumn, 0, kRight - kValueColumn, WithProvince(row));
      return;
    }
    Text(kValueColumn, 0, kEnglishColumn - kGap - kValueColumn, row.value);
    English(kEnglishColumn, 0, kRight - kEnglishColumn, row.english,
            fmt::format(" data-unless-repeats=\"{}\"", row.value));
  }

  // Some rows name the province only in their second column. In one column it stands between place and country.
  static std::string WithProvince(const identity::CertificateRow& row) {
    std::string value(row.value);
    const std::string_view first = row.english.substr(0, row.english.find(','));
    if (first.ends_with("_subdivision") && !value.starts_with(first))
      value.insert(value.find(','), fmt::format(", {}", first.substr(1)));
    return value;
  }

  void Square(std::string_view id, double x, double y, double side, const std::string& more = {}) {
    out_ += fmt::format(
        "<rect id=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" fill=\"none\" stroke=\"#000\" "
        "stroke-width=\"0.2\"{}/>\n",
        id, language_.right_to_left ? kPageWidth - x - side : x, y, side, side, more);
  }

  void Code() {
    // Both squares have a white margin.
    const double address_code = kRight + 2 - kAddressCodeSide;
    Square("code", kLeft - 2, kCodeTop, kCodeSide, fmt::format(" data-grows-to=\"{}\"", kLargestCodeSide));
    Square("check_at_code", address_code, kCodeTop + kCodeSide - kAddressCodeSide, kAddressCodeSide);
    const double width = kRight - kBesideCode;
    const double narrow = address_code - kBesideCode;  // of what may come to stand beside the small code
    double y = kCodeTop + (IsEvisa(type_) ? 5 : 38);
    const auto row = [&](double height, const auto& write) {
      out_ += fmt::format("<g transform=\"translate(0 {:.1f})\">\n", y);
      write();
      out_ += "</g>\n";
      y += height;
    };
    const auto sentence = [&](std::string_view key, double room) {
      row(is_english_ ? 4.2 : 3.2, [&] { Text(kBesideCode, 0, room, Word(key), Sans(2.6)); });
      if (is_english_) return;
      row(4, [&] { Text(kBesideCode, 0, room, EnglishWord(key), Sans(2.1), /*is_latin=*/true); });
    };
    out_ += fmt::format("<g data-rows=\"\" data-bottom=\"{}\">\n", kCodeTop + kCodeSide - 1);
    if (IsEvisa(type_)) {
      row(4.4, [&] { Text(kBesideCode, 0, width, "{officer}", " font-size=\"3.4\""); });
      row(7, [&] { Text(kBesideCode, 0, width, "{officer_title}", Sans(2.8)); });
    }
    sentence(IsEvisa(type_) ? "visa_note" : "check", width);
    // Without an address this group has no value, so its promise disappears too.
    out_ += "<g data-rows=\"\">\n";
    sentence("check_at", narrow);
    row(4.6, [&] { Text(kBesideCode, 0, narrow, "{check_at}", Coloured(3.3), /*is_latin=*/true); });
    out_ += "</g>\n";
    for (const std::string_view fact : {"attestation_number", "attested_date", "status_date"}) {
      const std::string label = Word(fact) == EnglishWord(fact)
                                    ? std::string(Word(fact))
                                    : fmt::format("{} / {}", Word(fact), EnglishWord(fact));
      row(3.6, [&] {
        Text(kBesideCode, 0, 43, label, Sans(2.1));
        Text(kBesideCode + 44, 0, narrow - 44, fmt::format("{{{}}}", fact), " font-size=\"2.6\"");
      });
    }
    out_ += "</g>\n";
  }

  const identity::RecordType& type_;
  const Language& language_;
  const bool is_english_;
  std::string out_;
};

}  // namespace

std::string MasterPage(const identity::RecordType& type, const Language& language) {
  return MasterPageWriter(type, language).Write();
}

}  // namespace symbolon::office
