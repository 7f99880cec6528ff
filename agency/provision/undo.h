#pragma once
// Removes the files of a command that fails half way.

#include <set>
#include <utility>
#include <vector>

#include "client/files.h"

namespace symbolon::cli {

// Unless Keep() is called, the destructor removes the files and folders announced through WillMake and WillFill. It
// never removes what was there before.
class Undo {
 public:
  Undo() = default;
  ~Undo();
  Undo(const Undo&) = delete;
  Undo& operator=(const Undo&) = delete;

  // Call it before a file or folder is made. Returns the path.
  Path WillMake(Path path);
  // Call it before files with unknown names are made in a folder to which nobody else writes.
  void WillFill(const Path& folder);
  void Keep();

 private:
  std::vector<Path> made_;
  std::vector<std::pair<Path, std::set<Path>>> filled_;  // each folder with its earlier contents
};

}  // namespace symbolon::cli
