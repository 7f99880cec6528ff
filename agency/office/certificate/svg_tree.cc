#include "office/certificate/svg_tree.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "base/status_macros.h"
#include "office/certificate/drawing_libraries.h"

namespace symbolon::office {
namespace {

constexpr size_t kDeepestElement = 100;

// GMarkup knows no entities but the five of XML, so that a template can neither grow without end nor read files.
struct SvgTreeBuilder {
  SvgNode document;
  std::vector<SvgNode*> open = {&document};

  static void Start(GMarkupParseContext*, const char* name, const char** keys, const char** values,
                    void* self, GError** error) {
    auto& open = static_cast<SvgTreeBuilder*>(self)->open;
    if (open.size() > kDeepestElement) {
      g_set_error(error, G_MARKUP_ERROR, G_MARKUP_ERROR_INVALID_CONTENT,
                  "more than %zu elements in each other", kDeepestElement);
      return;
    }
    SvgNode& node = open.back()->children.emplace_back();
    node.name = name;
    for (; *keys != nullptr; ++keys, ++values) node.attributes.emplace_back(*keys, *values);
    open.push_back(&node);
  }
  static void End(GMarkupParseContext*, const char*, void* self, GError**) {
    static_cast<SvgTreeBuilder*>(self)->open.pop_back();
  }
  static void Text(GMarkupParseContext*, const char* text, gsize size, void* self, GError**) {
    SvgNode node;
    node.text.assign(text, size);
    static_cast<SvgTreeBuilder*>(self)->open.back()->children.push_back(std::move(node));
  }
};

std::string_view TrimmedProperty(std::string_view text) {
  const size_t begin = text.find_first_not_of(" \t\r\n");
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(" \t\r\n") - begin + 1);
}

}  // namespace

std::string_view SvgNode::Attribute(std::string_view key) const {
  const auto found = std::ranges::find(attributes, key, &std::pair<std::string, std::string>::first);
  return found == attributes.end() ? std::string_view() : std::string_view(found->second);
}

bool SvgNode::Has(std::string_view key) const {
  return std::ranges::find(attributes, key, &std::pair<std::string, std::string>::first) != attributes.end();
}

double SvgNode::Number(std::string_view key, double otherwise) const {
  const std::string_view value = TrimmedProperty(Attribute(key));
  std::from_chars(value.data(), value.data() + value.size(), otherwise);
  return otherwise;
}

std::string_view SvgNode::Style(std::string_view property) const {
  std::string_view rest = Attribute("style");
  while (!rest.empty()) {
    const std::string_view one = rest.substr(0, rest.find(';'));
    rest.remove_prefix(std::min(rest.size(), one.size() + 1));
    const size_t colon = one.find(':');
    if (colon != std::string_view::npos && TrimmedProperty(one.substr(0, colon)) == property) {
      return TrimmedProperty(one.substr(colon + 1));
    }
  }
  return Attribute(property);
}

absl::StatusOr<SvgNode> ParseSvg(std::string_view svg) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  const GMarkupParser parser = {&SvgTreeBuilder::Start, &SvgTreeBuilder::End, &SvgTreeBuilder::Text, nullptr,
                                nullptr};
  SvgTreeBuilder builder;
  const Drawn<GMarkupParseContext> context(
      g_markup_parse_context_new(&parser, G_MARKUP_TREAT_CDATA_AS_TEXT, &builder, nullptr));
  GError* error = nullptr;
  if (!g_markup_parse_context_parse(context.get(), svg.data(), static_cast<gssize>(svg.size()), &error) ||
      !g_markup_parse_context_end_parse(context.get(), &error)) {
    const Drawn<GError> owned(error);
    return absl::InvalidArgumentError(fmt::format("not an SVG file: {}", owned->message));
  }
  for (SvgNode& node : builder.document.children) {
    if (node.name == "svg") return std::move(node);
  }
  return absl::InvalidArgumentError("not an SVG file: its first element is not <svg>");
}

}  // namespace symbolon::office
