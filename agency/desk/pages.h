#pragma once
// The files of the desk's pages, as desk/web/build has made them.

#include <span>
#include <string_view>

namespace symbolon::desk {

struct PageFile {
  std::string_view path;  // "/app.js"
  std::string_view type;
  std::string_view contents;
};
std::span<const PageFile> PageFiles();

}  // namespace symbolon::desk
