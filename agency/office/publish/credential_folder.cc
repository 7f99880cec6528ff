#include "office/publish/credential_folder.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <span>

#include "base/format0.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/statements.h"
#include "files/atomic_file.h"
#include "office/format0/format0_files.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

constexpr size_t kCredentialsAtOnce = 1024;

enum class InFile : uint8_t { kNothingToKeep, kThisCredential, kAnother };

absl::StatusOr<InFile> WhatIsIn(const std::string& file, const identity::Credential& credential,
                                Vault& vault) {
  const absl::StatusOr<identity::Credential> there = ReadCredentialFile(file);
  if (absl::IsNotFound(there.status())) return InFile::kNothingToKeep;
  // What nobody can read was cut off by a kill.
  if (absl::IsInvalidArgument(there.status()))
    return ReadFormat0File(file).ok() ? InFile::kAnother : InFile::kNothingToKeep;
  RETURN_IF_ERROR(there.status());
  if (there->network != credential.network) return InFile::kAnother;
  const AttestationNumber attestation(there->statement.statement.attestation_number);
  if (attestation == AttestationNumber(credential.statement.statement.attestation_number))
    return InFile::kThisCredential;
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.records().ByAttestation(attestation));
  if (!id) return InFile::kAnother;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(*id));
  return version.standing == Standing::kValid ? InFile::kAnother : InFile::kNothingToKeep;
}

// Empty: the folder has this credential.
absl::StatusOr<std::string> FileFor(const identity::Credential& credential, Vault& vault,
                                    const std::string& folder) {
  const identity::RecordType& type = *credential.record.type;
  // A number has only letters and digits. So 1/12 and 11/2 want the same name.
  const std::string stem =
      fmt::format("{}/{}-{}", folder, type.name, credential.record.values[type.key_slot].value_or(""));
  const AttestationNumber attestation(credential.statement.statement.attestation_number);
  for (const std::string& file : {stem + ".json", fmt::format("{}-{}.json", stem, attestation)}) {
    ASSIGN_OR_RETURN(const InFile there, WhatIsIn(file, credential, vault));
    if (there != InFile::kAnother) return there == InFile::kThisCredential ? "" : file;
  }
  return absl::AlreadyExistsError(folder + " has the credentials of another network: name another folder");
}

// Two syncs for each file would take longer than all the rest.
absl::Status WriteUnsynced(const std::string& file, const identity::Credential& credential) {
  ASSIGN_OR_RETURN(std::string text, identity::WriteCredential(credential));
  const WipeOnExit wipe(text);
  const files::FileDescriptor fd(open(file.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  if (!fd.valid()) return files::ErrnoStatus(errno, "creating", file);
  const ssize_t written = write(fd.get(), text.data(), text.size());
  if (written == static_cast<ssize_t>(text.size())) return absl::OkStatus();
  return files::ErrnoStatus(written < 0 ? errno : ENOSPC, "writing", file);
}

absl::Status WriteSomeCredentials(const ClientProfile& profile, Vault& vault, std::span<const RecordId> ids,
                                  const std::string& folder) {
  std::vector<identity::Credential> lacking;
  std::vector<uint64_t> numbers;
  std::vector<RecordId> exported;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (version.standing != Standing::kValid || version.erased) continue;  // others have worked meanwhile
    ASSIGN_OR_RETURN(identity::Credential credential, vault.records().Credential(id));
    ASSIGN_OR_RETURN(const std::string file, FileFor(credential, vault, folder));
    if (file.empty()) continue;
    numbers.push_back(credential.statement.statement.attestation_number);
    exported.push_back(id);
    lacking.push_back(std::move(credential));
  }
  if (lacking.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(std::vector<ledger::SignedStatement> statements, GetStatements(profile, numbers));
  RETURN_IF_ERROR(vault.log().Note({Act::kExport, IdRanges::Of(std::move(exported)), "credential"}));
  for (size_t i = 0; i < lacking.size(); ++i) {
    lacking[i].statement = std::move(statements[i]);
    // Asked again: one of those before it may have taken the name.
    ASSIGN_OR_RETURN(const std::string file, FileFor(lacking[i], vault, folder));
    if (!file.empty()) RETURN_IF_ERROR(WriteUnsynced(file, lacking[i]));
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status PrepareCredentialFolder(const std::string& folder) {
  if (!files::FileExists(folder + "/published.index")) return files::CreateDirectories(folder, 0700);
  return absl::FailedPreconditionError(
      folder + ": " +
      Format0Message("a folder of credentials",
                     "take them into the vault with `symbolon records import`, or what was revoked becomes "
                     "valid again. Then give --out another folder"));
}

absl::Status WriteCredentialFolder(const ClientProfile& profile, Vault& vault,
                                   const std::vector<RecordId>& ids, const std::string& folder) {
  for (size_t i = 0; i < ids.size(); i += kCredentialsAtOnce) {
    const auto some = std::span(ids).subspan(i, std::min(kCredentialsAtOnce, ids.size() - i));
    RETURN_IF_ERROR(Annotate(WriteSomeCredentials(profile, vault, some, folder),
                             "the records are published; run the command again for their credentials"));
  }
  const files::FileDescriptor fd(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return fd.valid() && syncfs(fd.get()) == 0 ? absl::OkStatus()
                                             : files::ErrnoStatus(errno, "syncing", folder);
}

}  // namespace symbolon::office
