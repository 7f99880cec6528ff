#include "tables/table/workbook.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <set>

#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "identity/canonical/unicode.h"
#include "tables/table/legacy_fonts.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxStyles = 65'536;  // as in Excel
constexpr size_t kMaxRelations = 10 * kMaxSheets;
constexpr size_t kMaxNameBytes = 1024;
constexpr size_t kMaxNotes = 100'000;

template <class Number, class... Base>
std::optional<Number> XmlNumber(std::string_view text, Base... base) {
  Number number{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base...);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

bool IsXmlTrue(std::string_view text) {
  return text == "1" || text == "true";
}

bool IsStrike(std::string_view name, const XmlAttributes& attributes) {
  return name == "strike" && (attributes["val"].empty() || IsXmlTrue(attributes["val"]));
}

// Empty for the usual colour, in any of its notations: black of a font, and white of a fill.
std::string ColourOf(const XmlAttributes& attributes, bool of_font) {
  const std::string_view rgb = attributes["rgb"], theme = attributes["theme"], index = attributes["indexed"];
  const double tint = XmlNumber<double>(attributes["tint"]).value_or(0);
  const bool is_usual = of_font ? rgb.ends_with("000000") || theme == "1" || index == "8"
                                : rgb.ends_with("FFFFFF") || theme == "0" || index == "9";
  if ((is_usual && tint == 0) || index == "64" || IsXmlTrue(attributes["auto"])) return "";
  return fmt::format("{:.8} {:.3} {:.3} {:.2}", rgb, theme, index, tint);
}

// "_x000D_" stands for a character that XML cannot hold.
void Unescape(std::string& text) {
  constexpr size_t kLength = 7;
  std::string plain;
  size_t done = 0;
  for (size_t at = text.find("_x"); at != std::string::npos; at = text.find("_x", std::max(at + 1, done))) {
    if (at + kLength > text.size() || text[at + kLength - 1] != '_') continue;
    const std::optional<uint32_t> code = XmlNumber<uint32_t>(std::string_view(text).substr(at + 2, 4), 16);
    if (!code) continue;
    const bool is_half = *code >= 0xD800 && *code <= 0xDFFF;
    plain.append(text, done, at - done) +=
        identity::EncodeUtf8({is_half ? U'\uFFFD' : static_cast<char32_t>(*code)});
    done = at + kLength;
  }
  text.replace(0, done, plain);
}

// Collects the text of a string or a value. Phonetic guides (rPh) are no part of it.
class TextCollector : public XmlHandler {
 protected:
  void OpenText(std::string_view name) {
    if (name == "rPh") phonetic_ = true;
    collecting_ = !phonetic_ && (name == "t" || name == "v");
  }
  void CloseText(std::string_view name) {
    if (name == "rPh") phonetic_ = false;
    collecting_ = false;
  }
  void Text(std::string_view piece) override {
    if (!collecting_) return;
    collected_ += piece;
    if (collected_.size() > kMaxFieldBytes) problem = identity::RejectCode::kFieldTooLong;
  }

  std::string collected_;

 private:
  bool collecting_ = false;
  bool phonetic_ = false;
};

// The parts that one part refers to.
class Relations : public XmlHandler {
 public:
  struct Target {
    std::string type;  // the last word of it: the strict and the transitional format differ in the rest
    std::string part;
  };

  // `of` is empty for the package itself.
  absl::Status Read(Package& package, const std::string& of) {
    folder_ = of.substr(0, of.rfind('/') + 1);
    const std::string part = folder_ + "_rels/" + of.substr(folder_.size()) + ".rels";
    return package.Has(part) ? package.ReadPart(part, *this) : Rejected(identity::RejectCode::kOtherFileType);
  }

  void Open(std::string_view name, const XmlAttributes& attributes) override {
    if (name != "Relationship") return;
    const std::string_view type = attributes["Type"], target = attributes["Target"], id = attributes["Id"];
    if (type.size() + target.size() + id.size() > kMaxNameBytes) return;  // a link to somewhere else
    std::string part(target);
    std::ranges::replace(part, '\\', '/');
    by_id[std::string(id)] = {std::string(type.substr(type.rfind('/') + 1)),
                              part.starts_with('/') ? part.substr(1) : folder_ + part};
    if (by_id.size() > kMaxRelations) problem = identity::RejectCode::kWorkbookTooLarge;
  }

  // Empty if there is none.
  std::string PartOfType(std::string_view type) const {
    for (const auto& [id, target] : by_id) {
      if (target.type == type) return target.part;
    }
    return "";
  }

  std::map<std::string, Target, std::less<>> by_id;

 private:
  std::string folder_;
};

// "C7" is in column 2. Nothing for a reference without letters.
std::optional<size_t> ColumnOfReference(std::string_view reference) {
  size_t column = 0;
  for (const char c : reference.substr(0, 4)) {
    if (c < 'A' || c > 'Z') break;
    column = column * 26 + static_cast<size_t>(c - 'A' + 1);
  }
  return column == 0 ? std::nullopt : std::optional(column - 1);
}

// "G2:H4"
std::optional<MergedCells> RangeOf(std::string_view reference) {
  const std::string_view from = reference.substr(0, reference.find(':')),
                         to = reference.substr(reference.find(':') + 1);
  const auto line = [](std::string_view cell) {
    return XmlNumber<uint32_t>(cell.substr(std::min(cell.size(), cell.find_first_of("0123456789"))))
        .value_or(0);
  };
  const std::optional<size_t> first = ColumnOfReference(from), last = ColumnOfReference(to);
  if (!first || !last) return std::nullopt;
  return MergedCells{line(from), line(to), *first, *last};
}

// The lines of a sheet that have a note. Threaded comments are saved as notes, too.
class NotedLines : public XmlHandler {
 public:
  // Most sheets refer to no other part, and damaged notes do not keep the cells from being read.
  void Read(Package& package, const std::string& sheet) {
    Relations relations;
    relations.Read(package, sheet).IgnoreError();
    std::string part = relations.PartOfType("comments");  // such as xl/worksheets/../comments1.xml
    for (size_t up = part.find("/../", 1); up != std::string::npos; up = part.find("/../", 1)) {
      const size_t folder = part.rfind('/', up - 1) + 1;
      part.erase(folder, up + 4 - folder);
    }
    if (!part.empty() && package.Has(part)) package.ReadPart(part, *this).IgnoreError();
  }
  void Open(std::string_view name, const XmlAttributes& attributes) override {
    if (name != "comment" || lines.size() == kMaxNotes) return;
    if (const std::optional<MergedCells> cell = RangeOf(attributes["ref"])) lines.insert(cell->first_line);
  }

  std::set<uint64_t> lines;
};

// A date's time stays only if it may be a midnight that was converted to UTC (written_date.h).
std::string LateTimeOf(double day) {
  const double minutes = std::round((day - std::floor(day)) * 86400) / 60;
  if (!(minutes > 720 && minutes < 1440) || std::fmod(minutes, 15) != 0) return "";
  return fmt::format(" {}:{:02}", static_cast<int>(minutes) / 60, static_cast<int>(minutes) % 60);
}

}  // namespace

class Workbook::SheetList : public XmlHandler {
 public:
  SheetList(Workbook& book, const Relations& relations) : book_(book), relations_(relations) {}

  void Open(std::string_view name, const XmlAttributes& attributes) override {
    if (name == "fileVersion" && attributes["appName"] == "Calc") book_.days_ = identity::DayCount::kCalc1900;
    if (name == "workbookPr" && IsXmlTrue(attributes["date1904"])) book_.days_ = identity::DayCount::k1904;
    if (name == "calcPr") book_.never_computed_ = IsXmlTrue(attributes["fullCalcOnLoad"]);
    if (name != "sheet") return;
    const auto target = relations_.by_id.find(attributes["id"]);
    if (target == relations_.by_id.end() || target->second.type != "worksheet") return;
    const std::string_view state = attributes["state"], sheet = attributes["name"];
    if (book_.sheets_.size() == kMaxSheets || sheet.size() > kMaxNameBytes) {
      problem = identity::RejectCode::kWorkbookTooLarge;
      return;
    }
    book_.sheets_.push_back({std::string(sheet), target->second.part, !state.empty() && state != "visible"});
  }

 private:
  Workbook& book_;
  const Relations& relations_;
};

class Workbook::Strings : public TextCollector {
 public:
  explicit Strings(Workbook& book) : book_(book) {}

  void Open(std::string_view name, const XmlAttributes& attributes) override {
    OpenText(name);
    is_struck_ |= IsStrike(name, attributes);
    is_legacy_ |= name == "rFont" && IsLegacyFont(attributes["val"]);
  }
  void Close(std::string_view name) override {
    CloseText(name);
    if (name != "si") return;
    Unescape(collected_);
    book_.text_.insert(book_.text_.end(), collected_.begin(), collected_.end());
    book_.text_ends_.push_back(static_cast<uint32_t>(book_.text_.size()));
    book_.struck_texts_.push_back(std::exchange(is_struck_, false));
    book_.legacy_texts_.push_back(std::exchange(is_legacy_, false));
    collected_.clear();
    if (book_.text_.size() + sizeof(uint32_t) * book_.text_ends_.size() > kMaxSharedStringBytes)
      problem = identity::RejectCode::kWorkbookTooLarge;
  }

 private:
  Workbook& book_;
  bool is_struck_ = false, is_legacy_ = false;
};

class Workbook::Styles : public XmlHandler {
 public:
  explicit Styles(Workbook& book) : book_(book) {}

  // Other lists have the same elements, for named styles and conditional formats.
  void Open(std::string_view name, const XmlAttributes& attributes) override {
    if (name == "numFmts") in_formats_ = true;
    if (name == "cellXfs") in_styles_ = true;
    if (name == "fonts") in_fonts_ = true;
    if (in_fonts_ && name == "font") struck_fonts_.push_back(false);
    if (in_fonts_ && !struck_fonts_.empty() && IsStrike(name, attributes)) struck_fonts_.back() = true;
    if (in_fonts_ && name == "name" && IsLegacyFont(attributes["val"]))
      legacy_fonts_.insert(struck_fonts_.size() - 1);
    const uint32_t id = XmlNumber<uint32_t>(attributes["numFmtId"]).value_or(0);
    if (in_formats_ && name == "numFmt") by_id_[id] = &book_.formats_.emplace_back(attributes["formatCode"]);
    if (in_styles_ && name == "xf") {
      const CellFormat*& format = by_id_[id];
      if (format == nullptr) format = &book_.formats_.emplace_back(CellFormat::BuiltIn(id));
      book_.styles_.push_back(format);
      const uint32_t font = XmlNumber<uint32_t>(attributes["fontId"]).value_or(0);
      book_.struck_styles_.push_back(font < struck_fonts_.size() && struck_fonts_[font]);
      book_.legacy_styles_.push_back(legacy_fonts_.contains(font));
    }
    ReadColours(name, attributes);
    if (std::max(book_.styles_.size(), struck_fonts_.size()) > kMaxStyles ||
        book_.formats_.size() > kMaxRelations)
      problem = identity::RejectCode::kWorkbookTooLarge;
  }
  void Close(std::string_view name) override {
    if (name == "numFmts") in_formats_ = false;
    if (name == "cellXfs") in_styles_ = false;
    if (name == "fonts") in_fonts_ = false;
    if (name == "fills") in_fills_ = false;
  }

 private:
  void ReadColours(std::string_view name, const XmlAttributes& attributes) {
    if (name == "fills") in_fills_ = true;
    if (in_fills_ && name == "fill" && fills_ < kMaxStyles) ++fills_;
    if (in_fills_ && (name == "fgColor" || name == "color"))
      fill_colours_[fills_ - 1] = ColourOf(attributes, /*of_font=*/false);
    if (in_fonts_ && name == "color")
      font_colours_[struck_fonts_.size() - 1] = ColourOf(attributes, /*of_font=*/true);
    if (!in_styles_ || name != "xf") return;
    const std::pair both(fill_colours_[XmlNumber<uint32_t>(attributes["fillId"]).value_or(0)],
                         font_colours_[XmlNumber<uint32_t>(attributes["fontId"]).value_or(0)]);
    if (both.first.empty() && both.second.empty()) return;
    book_.colours_.resize(book_.styles_.size());
    book_.colours_.back() = colour_numbers_.emplace(both, colour_numbers_.size() + 1).first->second;
  }

  Workbook& book_;
  std::map<uint32_t, const CellFormat*> by_id_;
  bool in_formats_ = false;
  bool in_styles_ = false;
  bool in_fonts_ = false;
  std::vector<bool> struck_fonts_;
  std::set<size_t> legacy_fonts_;
  bool in_fills_ = false;
  size_t fills_ = 0;
  std::map<size_t, std::string> fill_colours_, font_colours_;
  std::map<std::pair<std::string, std::string>, uint32_t> colour_numbers_;
};

class Workbook::SheetReader : public RowSource, private TextCollector {
 public:
  SheetReader(Workbook& book, std::string part) : book_(book), part_name_(std::move(part)) {}

  absl::StatusOr<bool> Next(TableRow& row) override {
    while (ready_.empty() && more_) {
      absl::Status fed = Feed();
      if (fed.ok()) continue;
      more_ = false;
      TableRow& last = ready_.emplace_back();
      last.line = std::max<uint64_t>(line_, 1);
      last.problem = RejectOf(fed);
      last.problem_field = column_;
      if (!last.problem) return fed;
    }
    if (ready_.empty()) return false;
    row = std::move(ready_.front());
    ready_.pop_front();
    return true;
  }

  std::span<const MergedCells> merged() const override { return merged_; }

 private:
  absl::Status Feed() {
    if (part_ == nullptr) {
      notes_.Read(*book_.package_, part_name_);
      ASSIGN_OR_RETURN(part_, book_.package_->OpenPart(part_name_, *this));
    }
    ASSIGN_OR_RETURN(more_, part_->Feed());
    return absl::OkStatus();
  }

  // Rows and cells need not say where they are. Then they follow the one before.
  void Open(std::string_view name, const XmlAttributes& attributes) override {
    OpenText(name);
    if (name == "sheetData") in_data_ = true;
    if (name == "mergeCell" && merged_.size() < kMaxMergedRanges) {
      if (const std::optional<MergedCells> range = RangeOf(attributes["ref"])) merged_.push_back(*range);
    }
    if (!in_data_) return;
    if (name == "row") {
      const uint64_t line = XmlNumber<uint32_t>(attributes["r"]).value_or(line_ + 1);
      if (line <= line_) problem = identity::RejectCode::kBadWorkbook;
      line_ = line;
      row_ = TableRow();
      if (IsXmlTrue(attributes["hidden"]) || XmlNumber<double>(attributes["ht"]).value_or(1) < 1)
        row_.doubt = identity::RejectCode::kHiddenRow;
      column_ = row_bytes_ = 0;
    } else if (name == "c") {
      column_ = ColumnOfReference(attributes["r"]).value_or(column_);
      type_ = attributes["t"];
      style_ = XmlNumber<uint32_t>(attributes["s"]).value_or(0);
      has_formula_ = has_value_ = false;
      is_struck_ = style_ < book_.struck_styles_.size() && book_.struck_styles_[style_];
      is_legacy_ = style_ < book_.legacy_styles_.size() && book_.legacy_styles_[style_];
      collected_.clear();
    }
    is_struck_ |= IsStrike(name, attributes);
    is_legacy_ |= name == "rFont" && IsLegacyFont(attributes["val"]);
    has_formula_ |= name == "f";
    has_value_ |= name == "v" || name == "is";
  }

  void Close(std::string_view name) override {
    CloseText(name);
    if (name == "sheetData") in_data_ = false;
    if (!in_data_) return;
    if (name == "c") EndCell();
    if (name != "row" || row_.fields.empty()) return;
    row_.line = line_;
    row_.has_note = notes_.lines.contains(line_);
    ready_.push_back(std::exchange(row_, TableRow()));
  }

  void EndCell() {
    const CellKind kind = ReadValue();
    if (problem) return;
    if (!collected_.empty()) {
      row_bytes_ += collected_.size();
      if (column_ >= kMaxColumns) problem = identity::RejectCode::kTooManyColumns;
      if (row_bytes_ > kMaxRowBytes) problem = identity::RejectCode::kRowTooLong;
      if (column_ < row_.fields.size()) problem = identity::RejectCode::kBadWorkbook;
      if (problem) return;
      // A few bytes can name a long shared text, a long format or a distant column. Texts as long as a value may repeat freely.
      const size_t expanded = collected_.size() + column_ - row_.fields.size();
      if (!book_.package_->CountExpansion(expanded - std::min(expanded, identity::kMaxTextBytes))) {
        problem = identity::RejectCode::kWorkbookTooLarge;
        return;
      }
      row_.fields.resize(column_);
      row_.kinds.resize(column_);
      row_.fields.push_back(collected_);
      row_.kinds.push_back(kind);
      if (!book_.colours_.empty()) row_.colours.resize(column_ + 1);
      if (style_ < book_.colours_.size()) row_.colours.back() = book_.colours_[style_];
      // Letters from U+0800 to U+1FFF show that the cell was converted, and has only kept its font.
      if (is_legacy_ && collected_.find_first_of("\xE0\xE1") == std::string::npos)
        row_.in_legacy_font.push_back(column_);
      if (is_struck_) row_.doubt = identity::RejectCode::kStruckRow;
    }
    ++column_;
  }

  // Replaces `collected_` by the text of the cell.
  CellKind ReadValue() {
    const bool is_number = type_.empty() || type_ == "n";
    // Libraries that write formulas leave the result out, or write 0.
    if (has_formula_ && (!has_value_ || (is_number && (collected_.empty() ||
                                                       (book_.never_computed_ && collected_ == "0"))))) {
      collected_ = "#N/A";
      return CellKind::kNoResult;
    }
    if (collected_.empty()) return CellKind::kText;
    if (is_number) return ReadNumber();
    if (type_ == "d") {
      collected_.resize(std::min(collected_.size(), collected_.find('T')));
      return CellKind::kDate;
    }
    if (type_ == "s") {
      ReadSharedString();
      if (!collected_.empty()) Format().Frame(collected_);
    } else if (type_ == "b") {
      collected_ = IsXmlTrue(collected_) ? "TRUE" : "FALSE";
    } else if (type_ == "e") {
      if (collected_ != "#N/A") collected_ = "#VALUE!";  // each program has errors of its own
    } else {
      Unescape(collected_);
      Format().Frame(collected_);
    }
    return CellKind::kText;
  }

  CellKind ReadNumber() {
    const std::optional<double> number = XmlNumber<double>(collected_);
    if (!number) problem = identity::RejectCode::kBadWorkbook;
    const CellKind kind = Format().Show(number.value_or(0), book_.days_, collected_);
    if (kind == CellKind::kDate && collected_.size() == sizeof "YYYY-MM-DD" - 1)
      collected_ += LateTimeOf(number.value_or(0));
    return kind;
  }

  const CellFormat& Format() const {
    static const CellFormat general;
    return style_ < book_.styles_.size() ? *book_.styles_[style_] : general;
  }

  void ReadSharedString() {
    const std::optional<uint32_t> index = XmlNumber<uint32_t>(collected_);
    if (!index || *index >= book_.text_ends_.size()) {
      problem = identity::RejectCode::kBadWorkbook;
      return;
    }
    is_struck_ |= book_.struck_texts_[*index];
    is_legacy_ |= book_.legacy_texts_[*index];
    const auto start = book_.text_.begin();
    collected_.assign(start + (*index == 0 ? 0 : book_.text_ends_[*index - 1]),
                      start + book_.text_ends_[*index]);
  }

  Workbook& book_;
  const std::string part_name_;
  std::unique_ptr<Package::Part> part_;
  bool more_ = true;
  std::deque<TableRow> ready_;
  std::vector<MergedCells> merged_;
  NotedLines notes_;

  bool in_data_ = false;
  TableRow row_;
  uint64_t line_ = 0;
  size_t row_bytes_ = 0;
  size_t column_ = 0;
  std::string type_;
  uint32_t style_ = 0;
  bool has_formula_ = false;
  bool has_value_ = false;
  bool is_struck_ = false, is_legacy_ = false;
};

absl::StatusOr<std::unique_ptr<Workbook>> Workbook::Open(TableFile file) {
  std::unique_ptr<Workbook> book(new Workbook());
  ASSIGN_OR_RETURN(book->package_, Package::Open(std::move(file)));
  Package& package = *book->package_;
  Relations of_package, of_book;
  RETURN_IF_ERROR(of_package.Read(package, ""));
  const std::string main = of_package.PartOfType("officeDocument");
  if (!main.ends_with(".xml")) return Rejected(identity::RejectCode::kOtherFileType);  // such as xlsb
  RETURN_IF_ERROR(of_book.Read(package, main));
  SheetList sheets(*book, of_book);
  RETURN_IF_ERROR(package.ReadPart(main, sheets));
  if (book->sheets_.empty()) return Rejected(identity::RejectCode::kOtherFileType);  // such as docx
  Styles styles(*book);
  Strings strings(*book);
  const std::pair<const char*, XmlHandler*> optional_parts[] = {{"styles", &styles},
                                                                {"sharedStrings", &strings}};
  for (const auto& [type, handler] : optional_parts) {
    const std::string part = of_book.PartOfType(type);
    if (!part.empty() && package.Has(part)) RETURN_IF_ERROR(package.ReadPart(part, *handler));
  }
  return book;
}

Workbook::~Workbook() {
  for (char& c : text_) *static_cast<volatile char*>(&c) = 0;
}

std::unique_ptr<RowSource> Workbook::Read(const Sheet& sheet) {
  return std::make_unique<SheetReader>(*this, sheet.part);
}

}  // namespace symbolon::office
