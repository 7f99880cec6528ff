// Each element of the template becomes text again, children first: what they say decides whether a row stays,
// and how far the rows below it move.

#include "office/certificate/fill.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <iterator>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "identity/display/in_words.h"
#include "office/certificate/code_path.h"
#include "office/certificate/placeholder.h"
#include "office/certificate/specimen.h"
#include "office/certificate/text_fit.h"

namespace symbolon::office {
namespace {

constexpr double kClosestRows = 0.88;  // of the distance that the template gives them
constexpr double kLineHeight = 1.35;   // of the letters' size
constexpr std::string_view kUnlessRepeats = "data-unless-repeats", kIf = "data-if", kUnless = "data-unless";

struct Part {
  std::string svg;
  double growth = 0;  // by how much what is below must move down
  bool has_placeholders = false;
  bool has_values = false;
  std::string codes = {};  // of a specimen, in copies of their groups: they are drawn last, over its mark

  bool absent() const { return has_placeholders && !has_values; }
};

bool IsCodeSquare(const SvgNode& node) {
  return node.name == "rect" && node.Attribute("id") == "code";
}

bool IsAddressSquare(const SvgNode& node) {
  return node.name == "rect" && node.Attribute("id") == "check_at_code";
}

// No id marks it: an older template may have any id for an emblem of its own.
bool IsEmblemSquare(const SvgNode& node) {
  return node.name == "rect" && node.Has("data-emblem");
}

// The second number of "translate(x, y)", which is how text editors and Inkscape move a group.
double MovedDown(const SvgNode& node) {
  std::string_view transform = node.Attribute("transform");
  if (!transform.starts_with("translate(")) return 0;
  transform.remove_prefix(std::min(transform.find_first_of(", "), transform.size()));
  transform.remove_prefix(std::min(transform.find_first_not_of(", "), transform.size()));
  double y = 0;
  std::from_chars(transform.data(), transform.data() + transform.size(), y);
  return y;
}

// The element that places the letters of a <text>: Inkscape puts a <tspan> with a place and a font of its own into
// each text that somebody edits.
const SvgNode& InnermostText(const SvgNode& text) {
  for (const SvgNode& child : text.children) {
    if (child.name == "tspan" && child.Has("y")) return InnermostText(child);
  }
  return text;
}

// Where the first text in `node` stands, and the last.
struct Extent {
  double top;
  double bottom;
};
std::optional<Extent> ExtentOf(const SvgNode& node) {
  std::optional<Extent> extent;
  if (node.name == "text") {
    const double y = InnermostText(node).Number("y");
    extent = {y, y};
  }
  for (const SvgNode& child : node.children) {
    const std::optional<Extent> inner = ExtentOf(child);
    if (!inner) continue;
    extent =
        extent ? Extent{std::min(extent->top, inner->top), std::max(extent->bottom, inner->bottom)} : *inner;
  }
  if (extent) extent = {extent->top + MovedDown(node), extent->bottom + MovedDown(node)};
  return extent;
}

void AppendOpenTag(std::string& out, const SvgNode& node, const std::string& more_transform = {}) {
  out += "<" + node.name;
  for (const auto& [key, value] : node.attributes) {
    if (key != "transform" || more_transform.empty())
      out += fmt::format(" {}=\"{}\"", key, EscapedForMarkup(value));
  }
  if (!more_transform.empty()) {
    out += fmt::format(" transform=\"{} {}\"", EscapedForMarkup(node.Attribute("transform")), more_transform);
  }
  out += ">";
}

std::string ScaledAround(double x, double y, double scale) {
  return fmt::format("translate({:.3f} {:.3f}) scale({:.4f})", x * (1 - scale), y * (1 - scale), scale);
}

void Enclose(Part& part, const std::string& open, const std::string& element) {
  const std::string close = "</" + element + ">";
  // What is in <defs> and the like is drawn from elsewhere, so it must stay where it is.
  if (element != "g" && element != "a") part.svg += std::exchange(part.codes, "");
  part.svg = open + part.svg + close;
  if (!part.codes.empty()) part.codes = open + part.codes + close;
}

// All text in `node`, with single spaces.
void CollectText(const SvgNode& node, std::string& out) {
  for (const char c : node.text) {
    const bool space = c == ' ' || c == '\n' || c == '\t' || c == '\r';
    if (!space) out += c;
    if (space && !out.empty() && out.back() != ' ') out += ' ';
  }
  for (const SvgNode& child : node.children) CollectText(child, out);
}

// `node` with `line` as its only text. Its elements, such as the <tspan> that Inkscape makes, stay.
void AppendWithText(std::string& out, const SvgNode& node, std::string& line,
                    const std::string& transform = {}) {
  AppendOpenTag(out, node, transform);
  for (const SvgNode& child : node.children) {
    if (!child.name.empty()) {
      AppendWithText(out, child, line);
    } else if (child.text.find_first_not_of(" \t\r\n") != std::string::npos) {
      out += EscapedForMarkup(std::exchange(line, ""));
    }
  }
  out += "</" + node.name + ">";
}

class Filler {
 public:
  // `mark` is laid over all of `root` but its codes.
  Filler(const CertificatePage& page, double page_width, const SvgNode& root, std::string mark = {})
      : page_(page), page_width_(page_width), root_(root), mark_(std::move(mark)) {}

  absl::StatusOr<Part> Fill(const SvgNode& node, Font font, bool in_text = false) {
    if (node.name.empty()) return FillPiece(node, in_text);
    if (IsLeftOut(node)) return Part();
    if (IsCodeSquare(node))
      return FillCode(node, page_.code, IsEvisa(*page_.record.type) ? DrawAnyText : DrawCode);
    if (IsAddressSquare(node))
      return page_.check_at_code ? FillCode(node, page_.check_at, DrawAnyText) : Part();
    if (IsEmblemSquare(node)) return FillEmblemSquare(node);
    if (IsRepetition(node)) return Part{.svg = "", .has_placeholders = true};
    Inherit(font, node);
    if (node.name == "text" && node.Has("data-width")) return FillFitted(node, font);
    if (node.Has("data-rows")) return FillRows(node, font);
    Part part;
    for (const SvgNode& child : node.children) {
      ASSIGN_OR_RETURN(const Part inner, Fill(child, font, in_text || node.name == "text"));
      Join(part, inner);
      part.growth = std::max(part.growth, inner.growth);
    }
    std::string open;
    AppendOpenTag(open, node);
    Close(part, open, node);
    if (node.name == "text" && part.absent()) part.svg.clear();
    return part;
  }

 private:
  static void Inherit(Font& font, const SvgNode& node) {
    const auto take = [&](std::string& into, std::string_view property) {
      if (const std::string_view value = node.Style(property); !value.empty()) into = value;
    };
    take(font.family, "font-family");
    std::erase_if(font.family, [](char c) { return c == '\'' || c == '"'; });
    take(font.weight, "font-weight");
    take(font.style, "font-style");
    const std::string_view size = node.Style("font-size");
    std::from_chars(size.data(), size.data() + size.size(), font.size);
  }

  bool IsLeftOut(const SvgNode& node) const {
    const auto has_values = [&](std::string_view condition) {
      return Substitute(node.Attribute(condition), page_).has_values;
    };
    return (node.Has(kIf) && !has_values(kIf)) || (node.Has(kUnless) && has_values(kUnless));
  }

  bool IsRepetition(const SvgNode& node) const {
    if (node.name != "text" || !node.Has(kUnlessRepeats)) return false;
    std::string all;
    CollectText(node, all);
    return OnlyRepeats(Substitute(all, page_).text, Substitute(node.Attribute(kUnlessRepeats), page_).text);
  }

  static void Join(Part& part, const Part& inner) {
    part.svg += inner.svg;
    part.codes += inner.codes;
    part.has_placeholders |= inner.has_placeholders;
    part.has_values |= inner.has_values;
  }

  void Close(Part& part, const std::string& open, const SvgNode& node) const {
    if (&node == &root_) part.svg += mark_;
    Enclose(part, open, node.name);
  }

  static Part FillEmblemSquare(const SvgNode& node) {
    return {
        fmt::format("<rect id=\"{}\" transform=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" "
                    "style=\"fill:none;stroke:none\"/>",
                    kFilledEmblemSquare, EscapedForMarkup(node.Attribute("transform")), node.Number("x"),
                    node.Number("y"), node.Number("width"), node.Number("height"))};
  }

  Part FillPiece(const SvgNode& node, bool in_text) const {
    if (!in_text) return {EscapedForMarkup(node.text)};
    const SubstitutedText text = Substitute(node.text, page_, /*isolates=*/true);
    return {EscapedForMarkup(text.text), 0, text.has_placeholders, text.has_values};
  }

  // A text that may not be wider than data-width.
  Part FillFitted(const SvgNode& node, Font font) const {
    const SvgNode& innermost = InnermostText(node);
    Inherit(font, innermost);
    std::string all;
    CollectText(node, all);
    const SubstitutedText text = Substitute(all, page_, /*isolates=*/true);
    Part part{"", 0, text.has_placeholders, text.has_values};
    if (part.absent()) return part;
    const FittedText fitted = FitText(text.text, font, node.Number("data-width"));
    const double line_height = font.size * fitted.scale * kLineHeight;
    bool is_in_isolate = false;  // A value that was wrapped keeps its direction on the next line.
    for (size_t i = 0; i < fitted.lines.size(); ++i) {
      std::string line = fitted.lines[i];
      if (is_in_isolate) line.insert(0, kBeginIsolate);
      const size_t begin = line.rfind(kBeginIsolate);
      is_in_isolate = begin != std::string::npos && line.find(kEndIsolate, begin) == std::string::npos;
      std::string transform;
      if (fitted.scale != 1)
        transform = ScaledAround(innermost.Number("x"), innermost.Number("y"), fitted.scale);
      if (i > 0)
        transform = fmt::format("translate(0 {:.3f}) {}", static_cast<double>(i) * line_height, transform);
      AppendWithText(part.svg, node, line, transform);
    }
    part.growth = static_cast<double>(fitted.lines.size() - 1) * line_height;
    return part;
  }

  // Rows that need more than the page has first move closer, and then all of them become smaller.
  absl::StatusOr<Part> FillRows(const SvgNode& node, const Font& font) {
    ASSIGN_OR_RETURN(Part rows, StackRows(node, font));
    std::string transform;
    const std::optional<Extent> extent = ExtentOf(node);
    if (node.Has("data-bottom") && extent) {
      const double top = extent->top - MovedDown(node);
      const double room = node.Number("data-bottom") - top;
      const auto needed = [&] { return extent->bottom - extent->top + rows.growth; };
      if (needed() > room) {
        // Not everything in a row can move closer, hence a little more than what is missing.
        row_distance_ = std::max(kClosestRows, 1 - 1.3 * (needed() - room) / needed());
        ASSIGN_OR_RETURN(rows, StackRows(node, font));
        row_distance_ = 1;
      }
      if (needed() > room) transform = ScaledAround(page_width_ / 2, top, room / needed());
    }
    std::string open;
    AppendOpenTag(open, node, transform);
    Close(rows, open, node);
    return rows;
  }

  // Rows without a value disappear, and the others close up. What has no text is no row, and moves with the others.
  absl::StatusOr<Part> StackRows(const SvgNode& node, const Font& font) {
    std::vector<double> tops;
    for (const SvgNode& child : node.children) {
      if (const auto extent = ExtentOf(child)) tops.push_back(extent->top);
    }
    Part part;
    size_t next = 0;  // row
    for (const SvgNode& child : node.children) {
      ASSIGN_OR_RETURN(Part row, Fill(child, font));
      if (part.growth != 0 && !(row.svg.empty() && row.codes.empty()))
        Enclose(row, fmt::format("<g transform=\"translate(0 {:.3f})\">", part.growth), "g");
      if (ExtentOf(child)) {
        next = std::min(next + 1, tops.size() - 1);
        const double height = next == 0 ? 0 : tops[next] - tops[next - 1];
        if (row.absent()) {
          row.svg.clear();
          row.codes.clear();
          row.growth = -height;
        } else if (!child.Has("data-rows")) {
          row.growth -= height * (1 - row_distance_);
        }
      }
      Join(part, row);
      part.growth += row.growth;
    }
    return part;
  }

  absl::StatusOr<Part> FillCode(const SvgNode& node, const std::string& text,
                                decltype(DrawCode)& draw) const {
    const double side = std::min(node.Number("width"), node.Number("height"));
    ASSIGN_OR_RETURN(const CodePath code, draw(text, side, node.Number("data-grows-to")));
    const double growth = (code.side - side) / 2;  // in each direction
    Part part;
    (mark_.empty() ? part.svg : part.codes) = fmt::format(
        "<g transform=\"{} translate({} {}) scale({:.6f})\">"
        "<path style=\"fill:#fff;stroke:none\" d=\"M0 0h{}v{}H0z\"/>"
        "<path style=\"fill:none;stroke:#000;stroke-width:1;stroke-linecap:butt;stroke-dasharray:none\" "
        "d=\"{}\"/></g>",
        EscapedForMarkup(node.Attribute("transform")), node.Number("x") - growth, node.Number("y") - growth,
        code.side / code.modules, code.modules, code.modules, code.path);
    return part;
  }

  const CertificatePage& page_;
  const double page_width_;
  const SvgNode& root_;
  const std::string mark_;
  double row_distance_ = 1;  // of what the template gives
};

const SvgNode* FindCodeSquare(const SvgNode& node) {
  if (IsCodeSquare(node)) return &node;
  for (const SvgNode& child : node.children) {
    if (const SvgNode* const square = FindCodeSquare(child)) return square;
  }
  return nullptr;
}

// Pango's time grows with the square of the length of a text, and of a font's name.
constexpr size_t kLongestText = 8 << 10;

bool HasLongFontName(const SvgNode& node) {
  return node.Style("font-family").size() > kLongestText ||
         std::ranges::any_of(node.children, HasLongFontName);
}

absl::Status CheckTexts(const SvgNode& node, const identity::RecordType& type) {
  for (const std::string_view name : {kUnlessRepeats, kIf, kUnless})
    RETURN_IF_ERROR(CheckPlaceholders(node.Attribute(name), type));
  if (node.name == "text") {
    std::string all;
    CollectText(node, all);
    if (all.size() > kLongestText)
      return absl::InvalidArgumentError(
          fmt::format("a <text> has more than {} bytes: divide it", kLongestText));
    return CheckPlaceholders(all, type);
  }
  for (const SvgNode& child : node.children) RETURN_IF_ERROR(CheckTexts(child, type));
  return absl::OkStatus();
}

}  // namespace

double LargestCodeSide(const SvgNode& svg) {
  const SvgNode& square = *FindCodeSquare(svg);
  return std::max(std::min(square.Number("width"), square.Number("height")), square.Number("data-grows-to"));
}

bool HasAddressSquare(const SvgNode& svg) {
  return IsAddressSquare(svg) || std::ranges::any_of(svg.children, HasAddressSquare);
}

bool HasEmblemSquare(const SvgNode& svg) {
  return IsEmblemSquare(svg) || std::ranges::any_of(svg.children, HasEmblemSquare);
}

Letterhead WithDefaultState(Letterhead letterhead, const SvgNode& svg, std::string_view agency_state,
                            std::string_view language) {
  // Older templates lack the attribute. Their offices may have drawn a heading where {state} has always been empty.
  if (!svg.Has("data-default-state") || agency_state.empty()) return letterhead;
  if (!letterhead.state.empty() || !letterhead.state_english.empty()) return letterhead;
  letterhead.state = identity::CountryInWords(agency_state, language);
  const std::string english = identity::CountryInWords(agency_state, "en");
  if (english != letterhead.state) letterhead.state_english = english;
  return letterhead;
}

absl::Status CheckTemplate(const SvgNode& svg, const identity::RecordType& type) {
  if (FindCodeSquare(svg) == nullptr) {
    return absl::InvalidArgumentError(
        "there is no <rect id=\"code\">, the square in which the code is drawn");
  }
  if (HasLongFontName(svg))
    return absl::InvalidArgumentError(fmt::format("a font-family has more than {} bytes", kLongestText));
  return CheckTexts(svg, type);
}

absl::StatusOr<std::string> FillTemplate(const SvgNode& svg, const CertificatePage& page) {
  std::string_view box = svg.Attribute("viewBox");
  std::array<double, 3> numbers{};
  for (double& number : numbers) {
    box.remove_prefix(std::min(box.find_first_not_of(", "), box.size()));
    const auto end = std::from_chars(box.data(), box.data() + box.size(), number).ptr;
    box.remove_prefix(static_cast<size_t>(end - box.data()));
  }
  const auto [left, top, width] = numbers;
  Part mark;
  if (page.is_specimen || page.is_suspended) {
    ASSIGN_OR_RETURN(const SvgNode words, ParseSvg(SpecimenMark(page, left, top)));
    ASSIGN_OR_RETURN(mark, Filler(page, width, words).Fill(words, {}));
  }
  ASSIGN_OR_RETURN(Part part, Filler(page, width, svg, std::move(mark.svg)).Fill(svg, {}));
  if (LacksCjkFont(part.svg))
    return absl::FailedPreconditionError(
        "no font has the letters of this certificate: install the package fonts-noto-cjk");
  return std::move(part.svg);
}

}  // namespace symbolon::office
