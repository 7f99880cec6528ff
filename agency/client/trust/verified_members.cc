#include "client/trust/verified_members.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/trust/bundle_text.h"
#include "files/atomic_file.h"
#include "ledger/entries/entry_header.h"

namespace symbolon {
namespace {

constexpr size_t kHistoriesInProcess = 6, kHistoriesOnDisk = 16;
// Verifying fewer takes less time than starting a process.
constexpr size_t kLeastHeadersOnDisk = 16;

struct ProcessMemory {
  std::mutex mutex;
  std::vector<SharedMembers> histories;
};

ProcessMemory& TheProcessMemory() {
  static auto* const memory = new ProcessMemory;
  return *memory;
}

SharedMembers KeepInProcess(SharedMembers members) {
  auto& [mutex, histories] = TheProcessMemory();
  const std::lock_guard lock(mutex);
  std::erase(histories, members);
  histories.insert(histories.begin(), members);
  if (histories.size() > kHistoriesInProcess) histories.pop_back();
  return members;
}

// Returns an empty path if the user has no such place.
std::filesystem::path MembersCacheFolder() {
  for (const auto& [variable, below] :
       {std::pair("STATE_DIRECTORY", ""), {"XDG_CACHE_HOME", "/symbolon"}, {"HOME", "/.cache/symbolon"}}) {
    const char* const value = secure_getenv(variable);
    const std::string folder = value == nullptr ? "" : value;
    if (folder.starts_with('/')) return folder.substr(0, folder.find(':')) + below + "/verified-members";
  }
  return {};
}

// Another version may judge decisions differently, or save them differently.
std::string NameInMembersCache(ByteView text) {
  const std::string program =
      fmt::format("symbolon verified members 1 {} {}\n", SYMBOLON_VERSION, ledger::kNewestRules);
  return fmt::format("{}-{}", text.size(), ToHex(Sha256({program, text})));
}

// Returns nothing unless the file is this user's, and nobody else may write it.
Bytes ReadOwnCacheFile(const std::filesystem::path& file) {
  const files::FileDescriptor fd(::open(file.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
  struct stat facts {};
  if (!fd.valid() || ::fstat(fd.get(), &facts) != 0 || facts.st_uid != ::geteuid() ||
      (facts.st_mode & (S_IWGRP | S_IWOTH)) != 0 ||
      std::cmp_greater(facts.st_size, ledger::kMaxMemberHistoryBytes))
    return "";
  Bytes bytes(static_cast<size_t>(facts.st_size), '\0');
  return ::read(fd.get(), bytes.data(), bytes.size()) == facts.st_size ? bytes : "";
}

// Returns the trust that the first `size` bytes of `text` prove, if it is on disk. The checksum covers the name, too.
std::optional<ledger::Trust> RestoreFromDisk(const std::shared_ptr<const Bytes>& text, size_t size) {
  const std::string name = NameInMembersCache(ByteView(*text).substr(0, size));
  const Bytes file = ReadOwnCacheFile(MembersCacheFolder() / name);
  const ByteView saved = ByteView(file).substr(std::min(file.size(), sizeof(Digest)));
  if (!file.starts_with(View(Sha256({name, saved})))) return std::nullopt;
  auto trust = ledger::Trust::Restore(
      saved, [text, size] { return HeadersInMembersText(ByteView(*text).substr(0, size)); });
  return trust.ok() ? std::optional(*std::move(trust)) : std::nullopt;
}

std::vector<std::filesystem::path> FilesInMembersCache() {
  std::vector<std::filesystem::path> all;
  std::error_code error;
  for (std::filesystem::directory_iterator file(MembersCacheFolder(), error), end; !error && file != end;
       file.increment(error))
    all.push_back(file->path());
  return all;
}

void KeepOnDisk(const VerifiedMembers& members) {
  const std::filesystem::path folder = MembersCacheFolder();
  if (members.trust.followed_count() < kLeastHeadersOnDisk || folder.empty() ||
      !files::CreateDirectories(folder, 0700).ok())
    return;
  const std::string name = NameInMembersCache(*members.text);
  const Bytes saved = members.trust.Save();
  files::WriteFileAtomically(folder / name, Bytes(View(Sha256({name, saved}))) + saved, 0600).IgnoreError();
  std::error_code ignored;
  std::multimap<std::filesystem::file_time_type, std::filesystem::path> by_age;
  for (const auto& file : FilesInMembersCache())
    by_age.emplace(std::filesystem::last_write_time(file, ignored), file);
  for (; by_age.size() > kHistoriesOnDisk; by_age.erase(by_age.begin()))
    std::filesystem::remove(by_age.begin()->second, ignored);
}

bool UsesDisk(MembersMemory memory) {
  return memory == MembersMemory::kProcessAndDisk && !MembersCacheFolder().empty();
}

// Returns the trust of the longest remembered history with which `text` begins.
std::optional<ledger::Trust> RecallBeginning(const std::shared_ptr<const Bytes>& text, MembersMemory memory) {
  std::optional<ledger::Trust> trust;
  size_t known = 0;
  for (const SharedMembers& members : MembersInProcess()) {
    if (members->text->size() <= known || !text->starts_with(*members->text)) continue;
    known = members->text->size();
    trust = members->trust;
  }
  if (!UsesDisk(memory)) return trust;
  std::set<size_t, std::greater<>> sizes;
  for (const auto& file : FilesInMembersCache())
    sizes.insert(std::strtoull(file.filename().c_str(), nullptr, 10));
  for (const size_t size : sizes) {
    if (size <= known || size > text->size()) continue;
    if (auto restored = RestoreFromDisk(text, size)) return restored;
  }
  return trust;
}

SharedMembers KeepMembers(std::shared_ptr<const Bytes> text, ledger::Trust trust) {
  return KeepInProcess(
      std::make_shared<const VerifiedMembers>(VerifiedMembers{std::move(text), std::move(trust)}));
}

}  // namespace

std::vector<SharedMembers> MembersInProcess() {
  auto& [mutex, histories] = TheProcessMemory();
  const std::lock_guard lock(mutex);
  return histories;
}

void ForgetMembersInProcess() {
  auto& [mutex, histories] = TheProcessMemory();
  const std::lock_guard lock(mutex);
  histories.clear();
}

SharedMembers RecallMembers(const std::shared_ptr<const Bytes>& text, MembersMemory memory) {
  for (const SharedMembers& members : MembersInProcess()) {
    if (members->text == text || *members->text == *text) return KeepInProcess(members);
  }
  auto trust = UsesDisk(memory) ? RestoreFromDisk(text, text->size()) : std::nullopt;
  return trust ? KeepMembers(text, *std::move(trust)) : nullptr;
}

absl::StatusOr<SharedMembers> VerifyMembers(ByteView genesis, const std::vector<Bytes>& headers,
                                            MembersMemory memory) {
  const auto text = std::make_shared<const Bytes>(MembersText(genesis, headers));
  if (SharedMembers known = RecallMembers(text, memory)) return known;
  std::optional<ledger::Trust> earlier = RecallBeginning(text, memory);
  absl::StatusOr<ledger::Trust> trust = earlier ? *std::move(earlier) : ledger::Trust::FromGenesis(genesis);
  if (!trust.ok()) return Annotate(trust.status(), "field genesis");
  while (trust->followed_count() < headers.size())
    RETURN_IF_ERROR(Annotate(trust->Follow(headers[trust->followed_count()]), "field membership"));
  SharedMembers members = KeepMembers(text, *std::move(trust));
  if (UsesDisk(memory)) KeepOnDisk(*members);
  return members;
}

absl::StatusOr<SharedMembers> RememberMembers(const ledger::Trust& trust) {
  // The digest covers the network and every header that has changed anything.
  for (const SharedMembers& members : MembersInProcess()) {
    if (members->trust.membership().registry_digest == trust.membership().registry_digest &&
        members->trust.followed_count() == trust.followed_count())
      return members;
  }
  ASSIGN_OR_RETURN(const Bytes genesis, ledger::EncodeGenesis(trust.genesis()));
  ledger::Trust undated = trust;
  undated.ForgetDate();
  SharedMembers members =
      KeepMembers(std::make_shared<const Bytes>(MembersText(genesis, trust.followed())), std::move(undated));
  KeepOnDisk(*members);
  return members;
}

}  // namespace symbolon
