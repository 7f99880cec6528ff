#include "files/owner.h"

#include <grp.h>
#include <linux/capability.h>
#include <pwd.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "files/atomic_file.h"

namespace symbolon::files {
namespace {

bool IsRootInFolderOfAnother(const std::string& folder, struct stat* found) {
  return geteuid() == 0 && stat(folder.c_str(), found) == 0 && found->st_uid != 0;
}

}  // namespace

absl::Status BecomeOwnerOf(const std::string& folder) {
  struct stat found = {};
  if (!IsRootInFolderOfAnother(folder, &found)) return absl::OkStatus();
  const passwd* const user = getpwuid(found.st_uid);
  const gid_t group = user == nullptr ? found.st_gid : user->pw_gid;
  const int joined = user == nullptr ? setgroups(0, nullptr) : initgroups(user->pw_name, group);
  if (joined == 0 && setgid(group) == 0 && setuid(found.st_uid) == 0) return absl::OkStatus();
  return ErrnoStatus(errno, "becoming the owner of", folder);
}

// New files belong to the file system user. Changing that user switches off root's capabilities over files, so they are
// switched on again (capabilities(7)).
void CreateFilesForOwnerOf(const std::string& folder) {
  struct stat found = {};
  if (!IsRootInFolderOfAnother(folder, &found)) return;
  __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> capabilities = {};
  if (syscall(SYS_capget, &header, capabilities.data()) != 0) return;
  if ((capabilities[0].effective & CAP_TO_MASK(CAP_DAC_OVERRIDE)) == 0) return;
  setfsgid(found.st_gid);
  setfsuid(found.st_uid);
  if (syscall(SYS_capset, &header, capabilities.data()) != 0) setfsuid(0);
}

}  // namespace symbolon::files
