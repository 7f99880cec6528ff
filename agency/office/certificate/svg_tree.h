#pragma once
// An SVG file as a tree, for templates. Only elements, attributes and text are kept: document types, entities
// of their own and processing instructions are not.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace symbolon::office {

struct SvgNode {
  std::string name;  // empty for a piece of text
  std::string text;
  std::vector<std::pair<std::string, std::string>> attributes;
  std::vector<SvgNode> children;

  // Empty when there is no such attribute.
  std::string_view Attribute(std::string_view key) const;
  bool Has(std::string_view key) const;
  // A number at the start of the attribute, such as 3.5 of "3.5px".
  double Number(std::string_view key, double otherwise = 0) const;
  // A property of style="...", or else the attribute of that name.
  std::string_view Style(std::string_view property) const;
};

// InvalidArgument with the line when `svg` is not well-formed or its root is not <svg>.
absl::StatusOr<SvgNode> ParseSvg(std::string_view svg);

}  // namespace symbolon::office
