#include "client/verify/chip_files.h"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/chip/chip_contents.h"
#include "client/documents/chip/csca_files.h"
#include "client/judge/evidence.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

using documents::ChipContents;

bool IsChipFolder(const std::string& name) {
  std::error_code error;
  return !IsDataUrl(name) && std::filesystem::is_directory(name, error);
}

absl::StatusOr<Bytes> ChipFileBytes(const std::string& name) {
  if (IsDataUrl(name))
    return FromBase64(std::string_view(name).substr(name.find(kBase64Mark) + kBase64Mark.size()));
  absl::StatusOr<Bytes> bytes = files::ReadWholeFile(name, documents::kMaxChipFileBytes);
  if (!absl::IsResourceExhausted(bytes.status())) return bytes;
  return absl::InvalidArgumentError(name + ": is longer than 1 MiB, the limit for a DTC or a file of a chip");
}

struct ChipBeingRead {
  ChipContents chip;
  bool has_dtc = false;
  absl::Status contradiction;  // This names the first file that differs from an earlier one.
};

// The contents tell what it is, unless `number` does.
absl::Status AddChipFileNamed(const std::string& name, std::optional<int> number, ChipBeingRead& read) {
  ASSIGN_OR_RETURN(const Bytes bytes, ChipFileBytes(name));
  if (number == 1 && documents::IsDtc(bytes)) number.reset();
  if (!number) number = documents::ChipFileNumber(bytes);
  const auto add_to = [&](ChipContents& chip) {
    const absl::Status added =
        number ? documents::AddChipFile(*number, bytes, chip) : documents::AddDtc(bytes, chip);
    return IsDataUrl(name) ? added : Annotate(added, name);
  };
  // A file that is sound by itself can fail only by contradicting another.
  ChipContents alone;
  RETURN_IF_ERROR(add_to(alone));
  read.contradiction.Update(add_to(read.chip));
  read.has_dtc |= !number;
  return absl::OkStatus();
}

absl::Status AddChipFolder(const std::string& folder, ChipBeingRead& read) {
  std::set<std::string> names;
  size_t count = 0;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (++count > kMaxChipFolderFiles) {
      return absl::InvalidArgumentError(fmt::format("{}: has more than {} files: name the folder of one chip",
                                                    folder, kMaxChipFolderFiles));
    }
    std::error_code ignored;
    // One that cannot be opened must fail the check, not weaken it.
    if (at->is_regular_file(ignored) && (!std::ifstream(at->path()) || HoldsChip(at->path())))
      names.insert(at->path());
  }
  if (error) return files::ErrnoStatus(error.value(), "reading", folder);
  if (names.empty())
    return absl::InvalidArgumentError(folder + ": has no files of a chip (EF.SOD, EF.DG1, EF.DG2)");
  for (const std::string& name : names) RETURN_IF_ERROR(AddChipFileNamed(name, std::nullopt, read));
  return absl::OkStatus();
}

}  // namespace

bool MayHoldCertificates(const std::string& folder) {
  std::error_code error;
  return std::filesystem::exists(folder, error) && !std::filesystem::is_empty(folder, error);
}

bool HoldsChip(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return IsChipFolder(path);
  constexpr std::streamsize kBeginning = 4096;  // all of a file whose length has the short form
  Bytes beginning(kBeginning, '\0');
  beginning.resize(
      static_cast<size_t>(std::ifstream(path, std::ios::binary).read(beginning.data(), kBeginning).gcount()));
  return documents::IsDtc(beginning) || documents::ChipFileNumber(beginning).has_value();
}

absl::StatusOr<ChipEvidence> ReadChipFiles(const ChipFiles& files) {
  ChipBeingRead read;
  const auto add = [&](const std::string& name, std::optional<int> number) {
    if (name.empty()) return absl::OkStatus();
    return number.value_or(1) == 1 && IsChipFolder(name) ? AddChipFolder(name, read)
                                                         : AddChipFileNamed(name, number, read);
  };
  RETURN_IF_ERROR(add(files.whole, std::nullopt));
  RETURN_IF_ERROR(add(files.dg1, 1));
  RETURN_IF_ERROR(add(files.sod, documents::kSecurityObjectFile));
  RETURN_IF_ERROR(add(files.dg2, 2));
  RETURN_IF_ERROR(add(files.dg15, 15));
  if (!files.challenge || !read.has_dtc) RETURN_IF_ERROR(read.contradiction);
  read.chip.has_files_of_another_chip = !read.contradiction.ok();
  read.chip.challenge = files.challenge;
  read.chip.response = files.response;
  ChipEvidence chip{std::move(read.chip), std::nullopt};
  std::vector<std::string> csca = files.csca;
  std::erase(csca, "");  // a script's way to say none
  if (!csca.empty() || !files.crl.empty()) {
    ASSIGN_OR_RETURN(chip.store, documents::ReadCscaStore(csca, files.crl));
  }
  return chip;
}

}  // namespace symbolon
