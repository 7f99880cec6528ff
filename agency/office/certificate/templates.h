#pragma once
// The templates of certificates: built-in ones, and those that an office has changed.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <map>
#include <string>

#include "identity/catalogue/catalogue.h"
#include "office/certificate/svg_tree.h"
#include "office/certificate/words.h"

namespace symbolon::office {

// InvalidArgument, with those that there are, for another language.
absl::StatusOr<const Language*> LanguageOf(const std::string& code);

// Not thread-safe.
class Templates {
 public:
  // Only built-in templates.
  Templates() = default;
  // Those in `folder`, such as birth.th.svg, and built-in ones in place of those that are not there.
  explicit Templates(std::string folder) : folder_(std::move(folder)) {}

  // Reads the template when it is first asked for. It is valid as long as this object. InvalidArgument, with the
  // file and what is wrong, when the office's template cannot be used.
  absl::StatusOr<const SvgNode*> Find(const identity::RecordType& type, const std::string& language);

 private:
  std::string folder_;
  std::map<std::string, SvgNode> read_;  // by file name
};

// Writes the built-in template into `folder`, for the office to change, and gives the file's path.
// AlreadyExists, and nothing is written, when the office has one already.
absl::StatusOr<std::string> WriteTemplate(const std::string& folder, const identity::RecordType& type,
                                          const std::string& language);

}  // namespace symbolon::office
