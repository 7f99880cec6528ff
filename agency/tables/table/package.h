#pragma once
// The container of a workbook: a ZIP file with XML parts (ECMA-376 part 2), read piece by piece within limits.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "tables/table/table_row.h"

struct zip;
struct zip_file;
struct XML_ParserStruct;

namespace symbolon::office {

inline constexpr uint64_t kMaxUnpackedBytes = uint64_t{2} << 30;
// Real sheets unpack to 5 to 30 times their size.
inline constexpr uint64_t kMaxUnpackRatio = 100;

// Rejected() wraps a RejectCode in an error that means "the file is invalid". RejectOf() extracts the code, and returns
// nullopt for other errors.
absl::Status Rejected(identity::RejectCode code);
std::optional<identity::RejectCode> RejectOf(const absl::Status& status);

// The attributes of one XML element. Names have no namespace prefix.
class XmlAttributes {
 public:
  explicit XmlAttributes(const char** pairs) : pairs_(pairs) {}
  // Returns the attribute's value, or an empty string if it is missing.
  std::string_view operator[](std::string_view name) const;

 private:
  const char** pairs_;
};

// Receives the SAX events of one XML part. Names have no namespace prefix.
class XmlHandler {
 public:
  virtual ~XmlHandler() = default;
  virtual void Open(std::string_view name, const XmlAttributes& attributes) = 0;
  virtual void Close(std::string_view /*name*/) {}
  virtual void Text(std::string_view /*piece*/) {}

  // A handler sets this to stop parsing. It then gets no more events, and reading fails with this code.
  std::optional<identity::RejectCode> problem;
};

// Reads one ZIP file. Not thread-safe.
class Package {
 public:
  // One part that is being read. The package and the handler must outlive it.
  class Part {
   public:
    ~Part();
    Part(const Part&) = delete;
    Part& operator=(const Part&) = delete;

    // Parses the next few kilobytes, and calls the handler. Returns false at the end of the part.
    absl::StatusOr<bool> Feed();

   private:
    friend class Package;
    Part(Package& package, zip_file* file, uint64_t size, XmlHandler& handler);

    Package& package_;
    zip_file* file_;
    uint64_t left_;  // the unread bytes, according to the size that the ZIP file declares
    XmlHandler& handler_;
    XML_ParserStruct* parser_;
    size_t depth_ = 0;
    size_t bytes_since_event_ = 0;
  };

  // For an invalid file, all functions of this class fail with Rejected(kBadWorkbook) or Rejected(kWorkbookTooLarge).
  static absl::StatusOr<std::unique_ptr<Package>> Open(TableFile file);
  ~Package();
  Package(const Package&) = delete;
  Package& operator=(const Package&) = delete;

  bool Has(const std::string& part) const;
  absl::StatusOr<std::unique_ptr<Part>> OpenPart(const std::string& part, XmlHandler& handler);
  absl::Status ReadPart(const std::string& part, XmlHandler& handler);
  // Counts bytes that a handler has made from a reference, such as to a shared text, as if they had been unpacked. Returns
  // false if the package has then yielded more than its size allows.
  bool CountExpansion(uint64_t bytes);

 private:
  struct Source;
  explicit Package(TableFile file);
  absl::Status Failure() const;
  std::string NameInZip(std::string part) const;

  std::unique_ptr<Source> source_;
  zip* archive_ = nullptr;
  uint64_t unpacked_ = 0;
};

}  // namespace symbolon::office
