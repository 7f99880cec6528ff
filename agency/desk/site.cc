#include "desk/site.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/folder_files.h"
#include "client/profile/profile.h"
#include "client/trust/training.h"
#include "desk/file_folder.h"
#include "desk/pages.h"
#include "desk/site_words.h"
#include "files/atomic_file.h"
#include "files/lock.h"

namespace symbolon::desk {
namespace {

// The service worker's file name. A folder with this file counts as a generated site.
constexpr char kSiteWorker[] = "symbolon-worker.js";
constexpr char kSiteAssets[] = "assets";
constexpr char kSiteBundle[] = "trust.json";
// The page reads them in the other order. So its bundle is never older than its snapshot, and knows the signers.
constexpr const char* kSiteData[] = {kSiteBundle, "status.snapshot"};
constexpr char kSiteSegments[] = "status.snapshot.segments";
constexpr size_t kMaxSiteDataBytes = 256 << 20;
// What `verify --trust` remembers beside the two.
constexpr std::string_view kPostMemory[] = {"trust.json.newest",       ".trust.json.head",
                                            ".trust.json.newest.head", ".status.snapshot.newest",
                                            "status.snapshot.lock",    "status.snapshot.refused"};

std::string_view BuiltFile(std::string_view name) {
  const auto found = std::ranges::find(PageFiles(), fmt::format("/{}", name), &PageFile::path);
  return found->contents;
}

void RemoveFrom(const Path& folder, const std::function<bool(const std::string&)>& is_unwanted) {
  std::error_code ignored;
  for (const std::string& name : NamesIn(folder)) {
    if (is_unwanted(name)) std::filesystem::remove_all(folder / name, ignored);
  }
}

// A web server runs as another user, so the umask must not count.
absl::Status MakePublicFolder(const Path& folder) {
  using std::filesystem::perms;
  const Path parent = folder.parent_path();
  if (!parent.empty() && !files::FileExists(parent.string())) RETURN_IF_ERROR(MakePublicFolder(parent));
  RETURN_IF_ERROR(files::CreateDirectories(folder.string()));
  constexpr perms kReadable = perms::group_read | perms::group_exec | perms::others_read | perms::others_exec;
  std::error_code not_ours;  // then its owner has chosen who reads it
  std::filesystem::permissions(folder, kReadable, std::filesystem::perm_options::add, not_ours);
  return absl::OkStatus();
}

absl::Status CopySiteData(const Path& from, const Path& to) {
  for (const char* const name : kSiteData) {
    const auto bytes = files::ReadWholeFile((from / name).string(), kMaxSiteDataBytes);
    if (absl::IsNotFound(bytes.status())) continue;
    RETURN_IF_ERROR(bytes.status());
    // A phone downloads a file again whenever its time has changed.
    if (files::ReadWholeFile((to / name).string(), kMaxSiteDataBytes).value_or("") == *bytes) continue;
    RETURN_IF_ERROR(files::WriteFileAtomically((to / name).string(), *bytes));
  }
  return absl::OkStatus();
}

// Segments are too many to copy, and a new one is of no effect until an index names it. So the post writes them straight
// into the site.
absl::Status LinkSiteSegments(const Site& site, const Path& work) {
  const Path folder = Path(site.folder) / kSiteSegments;
  RETURN_IF_ERROR(CreateFolderForOwnerOfParent(folder.string()));
  RETURN_IF_ERROR(MakePublicFolder(folder));
  std::error_code error;
  const Path target = std::filesystem::absolute(folder, error);
  if (!error) std::filesystem::create_directory_symlink(target, work / kSiteSegments, error);
  return error ? files::ErrnoStatus(error.value(), "linking", folder.string()) : absl::OkStatus();
}

absl::Status PublishSiteData(const Site& site, const Path& work, bool in_segments) {
  RETURN_IF_ERROR(CopySiteData(work, site.folder));
  RemoveFrom(site.folder, [&](const std::string& name) {
    return files::IsUnfinished(name) || (name == kSiteSegments && !in_segments) ||
           std::ranges::count(kPostMemory, name) > 0;
  });
  return absl::OkStatus();
}

// A post keeps locks and copies beside its files, so it works in a private folder. `before_data` runs once it has succeeded.
absl::StatusOr<offline::Synced> RenewSiteData(
    const Site& site, const PostSync& sync,
    const std::function<absl::Status(const offline::Synced&)>& before_data) {
  ASSIGN_OR_RETURN(const FileFolder work, FileFolder::Make());
  RETURN_IF_ERROR(CopySiteData(site.folder, work.path()));
  const std::string bundle = (Path(work.path()) / kSiteBundle).string();
  using enum offline::SnapshotLayout;
  const bool in_segments = site.layout == kAsBefore ? BundleNeedsSegments(bundle) : site.layout == kSegments;
  if (in_segments || files::FileExists((Path(site.folder) / kSiteSegments).string()))
    RETURN_IF_ERROR(LinkSiteSegments(site, work.path()));
  absl::StatusOr<offline::Synced> synced = sync({bundle, site.profile, in_segments ? kSegments : kWhole});
  if (!synced.ok()) {
    const absl::Status& error = synced.status();
    const absl::Status told(error.code(), absl::StrReplaceAll(error.message(), {{work.path(), site.folder}}));
    return ReasonOf(error).empty() ? told : WithReason(told, ReasonOf(error));
  }
  RETURN_IF_ERROR(before_data(*synced));
  RETURN_IF_ERROR(PublishSiteData(site, work.path(), in_segments));
  return synced;
}

std::map<std::string, Bytes> SiteAssets() {
  std::map<std::string, Bytes> assets;
  for (const char* const name : {"site.js", "style.css", "zxing_reader.wasm", "pdf.js", "pdf.worker.js"}) {
    assets[name] = BuiltFile(name);
  }
  // On the home screen, an iPhone keeps what the page has stored.
  assets["manifest.json"] = R"({"name":"Symbolon","start_url":"../","scope":"../","display":"standalone"})";
  constexpr std::string_view kTexts = "/texts.";
  for (const PageFile& file : PageFiles()) {
    if (!file.path.starts_with(kTexts)) continue;
    const std::string language = Path(file.path.substr(kTexts.size())).stem().string();
    Json words = CertificateWords(language);
    words["texts"] = ParseJson(file.contents);
    assets[language + ".json"] = words.dump();
  }
  return assets;
}

// An asset's name has its hash, so no cache can mix two versions of the page. index.html names them, and comes last.
absl::Status WriteSitePage(const Path& folder, Json settings) {
  RETURN_IF_ERROR(MakePublicFolder(folder / kSiteAssets));
  std::set<std::string> written;
  std::vector<std::pair<std::string, std::string>> blanks;
  for (const auto& [name, contents] : SiteAssets()) {
    const std::string hashed = fmt::format("{}-{}", ToHex(Sha256(contents)).substr(0, 12), name);
    const std::string address = fmt::format("{}/{}", kSiteAssets, hashed);
    RETURN_IF_ERROR(files::WriteFileAtomically((folder / address).string(), contents));
    written.insert(hashed);
    settings["assets"][name] = address;
    blanks.emplace_back("{" + name + "}", address);
  }
  blanks.emplace_back("{settings}", settings.dump());
  const std::string page = absl::StrReplaceAll(std::string(BuiltFile("site.html")), blanks);
  RETURN_IF_ERROR(files::WriteFileAtomically((folder / "index.html").string(), page));
  RemoveFrom(folder / kSiteAssets, [&](const std::string& name) { return !written.contains(name); });
  return absl::OkStatus();
}

// Hidden files are those of a web host or a repository. A bundle that is there chooses the network.
absl::Status CheckUnused(const std::string& folder) {
  for (const std::string& name : NamesIn(folder)) {
    const bool is_of_post = std::ranges::count(kSiteData, name) + std::ranges::count(kPostMemory, name) > 0;
    if (is_of_post || name == kSiteSegments || name == "statuslists" || name.starts_with('.') ||
        files::IsUnfinished(name))
      continue;
    return absl::FailedPreconditionError(fmt::format(
        "{} has other files, such as {}: the site needs a directory of its own, because all of it is public",
        folder, name));
  }
  return absl::OkStatus();
}

}  // namespace

bool IsSite(const std::string& folder) {
  return files::FileExists((Path(folder) / kSiteWorker).string());
}

absl::StatusOr<offline::Synced> WriteSite(const Site& site, const SitePolicy& policy, const PostSync& sync) {
  if (!IsSite(site.folder)) RETURN_IF_ERROR(CheckUnused(site.folder));
  RETURN_IF_ERROR(MakePublicFolder(site.folder));
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder(site.folder));
  // The page comes first, because it reads either layout, and the page before it may not.
  return RenewSiteData(site, sync, [&](const offline::Synced& synced) -> absl::Status {
    RETURN_IF_ERROR(
        files::WriteFileAtomically((Path(site.folder) / kSiteWorker).string(), BuiltFile(kSiteWorker)));
    const absl::StatusOr<ClientProfile> profile = LoadProfile(site.profile);
    return WriteSitePage(site.folder,
                         {{"network", ToHex(synced.network)},
                          {"max_age_seconds", policy.max_age_seconds},
                          {"accept_expired", policy.accepts_expired},
                          {"on_demand", policy.is_on_demand},
                          {"training", profile.ok() && IsTrainingNetwork(profile->genesis_file)}});
  });
}

absl::StatusOr<offline::Synced> SyncSite(const Site& site, const PostSync& sync) {
  if (site.layout != offline::SnapshotLayout::kAsBefore) {
    return absl::InvalidArgumentError(
        fmt::format("{} is a site: give --segments or --no-segments to `symbolon site`, which also renews "
                    "the page. `sync` then "
                    "keeps to that choice",
                    site.folder));
  }
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder(site.folder));
  return RenewSiteData(site, sync, [](const offline::Synced&) { return absl::OkStatus(); });
}

}  // namespace symbolon::desk
