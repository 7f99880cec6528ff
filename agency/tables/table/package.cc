#include "tables/table/package.h"

#include <absl/strings/cord.h>
#include <expat.h>
#include <zip.h>

#include <algorithm>
#include <array>

#include "base/status_macros.h"

namespace symbolon::office {
namespace {

constexpr char kRejectPayload[] = "symbolon/reject";
constexpr size_t kFeedBytes = 4096;
constexpr uint64_t kUnpackedBytesAtAnyRatio = uint64_t{1} << 20;
constexpr size_t kMaxXmlDepth = 64;
constexpr size_t kMaxXmlTagBytes = size_t{1} << 20;  // expat keeps a tag in memory until it is complete

std::string_view WithoutPrefix(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

}  // namespace

absl::Status Rejected(identity::RejectCode code) {
  absl::Status status = absl::InvalidArgumentError(std::string(identity::ReasonSentence(code)));
  status.SetPayload(kRejectPayload, absl::Cord(std::string(1, static_cast<char>(code))));
  return status;
}

std::optional<identity::RejectCode> RejectOf(const absl::Status& status) {
  const auto payload = status.GetPayload(kRejectPayload);
  if (!payload) return std::nullopt;
  return static_cast<identity::RejectCode>((*payload)[0]);
}

std::string_view XmlAttributes::operator[](std::string_view name) const {
  for (const char** pair = pairs_; *pair != nullptr; pair += 2) {
    if (WithoutPrefix(pair[0]) == name) return pair[1];
  }
  return {};
}

// The file as libzip wants it.
struct Package::Source {
  TableFile file;
  uint64_t position = 0;
  uint64_t packed = 0;  // bytes read so far
  absl::Status failure{};
  zip_error_t error{};

  zip_int64_t Read(char* buffer, size_t size) {
    const absl::StatusOr<size_t> count = file.read(position, buffer, size);
    if (!count.ok()) {
      failure = count.status();
      zip_error_set(&error, ZIP_ER_READ, 0);
      return -1;
    }
    position += *count;
    packed += *count;
    return static_cast<zip_int64_t>(*count);
  }

  static zip_int64_t Do(void* self, void* data, zip_uint64_t size, zip_source_cmd_t command) {
    Source& source = *static_cast<Source*>(self);
    switch (command) {
      case ZIP_SOURCE_SUPPORTS:
        return ZIP_SOURCE_SUPPORTS_SEEKABLE;
      case ZIP_SOURCE_READ:
        return source.Read(static_cast<char*>(data), size);
      case ZIP_SOURCE_SEEK: {
        const zip_int64_t to =
            zip_source_seek_compute_offset(source.position, source.file.size, data, size, &source.error);
        if (to < 0) return -1;
        source.position = static_cast<uint64_t>(to);
        return 0;
      }
      case ZIP_SOURCE_TELL:
        return static_cast<zip_int64_t>(source.position);
      case ZIP_SOURCE_STAT: {
        auto* const stat = static_cast<zip_stat_t*>(data);
        zip_stat_init(stat);
        stat->size = source.file.size;
        stat->valid = ZIP_STAT_SIZE;
        return sizeof *stat;
      }
      case ZIP_SOURCE_ERROR:
        return zip_error_to_data(&source.error, data, size);
      default:  // there is nothing to open, close or free
        return 0;
    }
  }
};

Package::Package(TableFile file) : source_(new Source{std::move(file)}) {}

Package::~Package() {
  if (archive_ != nullptr) zip_discard(archive_);
}

absl::Status Package::Failure() const {
  return source_->failure.ok() ? Rejected(identity::RejectCode::kBadWorkbook) : source_->failure;
}

absl::StatusOr<std::unique_ptr<Package>> Package::Open(TableFile file) {
  std::unique_ptr<Package> package(new Package(std::move(file)));
  zip_source_t* const source = zip_source_function_create(&Source::Do, package->source_.get(), nullptr);
  if (source == nullptr) return package->Failure();
  package->archive_ = zip_open_from_source(source, ZIP_RDONLY, nullptr);
  if (package->archive_ == nullptr) {
    zip_source_free(source);
    return package->Failure();
  }
  uint64_t left = kMaxUnpackedBytes;
  for (zip_int64_t i = 0; i < zip_get_num_entries(package->archive_, 0); ++i) {
    zip_stat_t stat;
    if (zip_stat_index(package->archive_, i, 0, &stat) != 0) return package->Failure();
    if (stat.size > left) return Rejected(identity::RejectCode::kWorkbookTooLarge);
    left -= stat.size;
  }
  package->source_->packed = 0;  // the search for the directory has unpacked nothing
  return package;
}

// Some programs for Windows write backslashes.
std::string Package::NameInZip(std::string part) const {
  if (zip_name_locate(archive_, part.c_str(), ZIP_FL_NOCASE) < 0) std::ranges::replace(part, '/', '\\');
  return part;
}

bool Package::Has(const std::string& part) const {
  return zip_name_locate(archive_, NameInZip(part).c_str(), ZIP_FL_NOCASE) >= 0;
}

absl::StatusOr<std::unique_ptr<Package::Part>> Package::OpenPart(const std::string& part,
                                                                 XmlHandler& handler) {
  zip_stat_t stat;
  if (zip_stat(archive_, NameInZip(part).c_str(), ZIP_FL_NOCASE, &stat) != 0) return Failure();
  zip_file_t* const file = zip_fopen_index(archive_, stat.index, 0);
  if (file == nullptr) return Failure();
  return std::unique_ptr<Part>(new Part(*this, file, stat.size, handler));
}

absl::Status Package::ReadPart(const std::string& part, XmlHandler& handler) {
  ASSIGN_OR_RETURN(const std::unique_ptr<Part> open, OpenPart(part, handler));
  for (bool more = true; more;) {
    ASSIGN_OR_RETURN(more, open->Feed());
  }
  return absl::OkStatus();
}

bool Package::CountExpansion(uint64_t bytes) {
  unpacked_ += bytes;
  return unpacked_ <= kUnpackedBytesAtAnyRatio + kMaxUnpackRatio * source_->packed;
}

Package::Part::Part(Package& package, zip_file* file, uint64_t size, XmlHandler& handler)
    : package_(package), file_(file), left_(size), handler_(handler), parser_(XML_ParserCreate(nullptr)) {
  XML_SetUserData(parser_, this);
  XML_SetElementHandler(
      parser_,
      [](void* self, const char* name, const char** attributes) {
        Part& part = *static_cast<Part*>(self);
        part.bytes_since_event_ = 0;
        if (part.handler_.problem) return;
        if (++part.depth_ > kMaxXmlDepth) {
          part.handler_.problem = identity::RejectCode::kBadWorkbook;
        } else {
          part.handler_.Open(WithoutPrefix(name), XmlAttributes(attributes));
        }
      },
      [](void* self, const char* name) {
        Part& part = *static_cast<Part*>(self);
        --part.depth_;
        if (!part.handler_.problem) part.handler_.Close(WithoutPrefix(name));
      });
  XML_SetCharacterDataHandler(parser_, [](void* self, const char* text, int length) {
    Part& part = *static_cast<Part*>(self);
    part.bytes_since_event_ = 0;
    if (!part.handler_.problem) part.handler_.Text({text, static_cast<size_t>(length)});
  });
  // ECMA-376 part 2 forbids a DTD. So there are no entities to expand.
  XML_SetStartDoctypeDeclHandler(parser_, [](void* self, const char*, const char*, const char*, int) {
    XML_StopParser(static_cast<Part*>(self)->parser_, XML_FALSE);
  });
}

Package::Part::~Part() {
  XML_ParserFree(parser_);
  zip_fclose(file_);
}

absl::StatusOr<bool> Package::Part::Feed() {
  std::array<char, kFeedBytes> buffer{};
  const zip_int64_t count = zip_fread(file_, buffer.data(), buffer.size());
  if (count < 0) return package_.Failure();
  const auto size = static_cast<size_t>(count);
  // The stated size may be false, so what comes out is counted too.
  bytes_since_event_ += size;
  if (size > left_ || bytes_since_event_ > kMaxXmlTagBytes || !package_.CountExpansion(size)) {
    return Rejected(identity::RejectCode::kWorkbookTooLarge);
  }
  left_ -= size;
  const XML_Status parsed = XML_Parse(parser_, buffer.data(), static_cast<int>(size), size == 0);
  if (handler_.problem) return Rejected(*handler_.problem);
  if (parsed != XML_STATUS_OK) return Rejected(identity::RejectCode::kBadWorkbook);
  return size > 0;
}

}  // namespace symbolon::office
