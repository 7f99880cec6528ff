#include "office/format0/format0_files.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <tuple>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/json.h"
#include "files/atomic_file.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxStatusFileBytes = size_t{256} << 20;

using OldStatuses = std::map<uint64_t, ledger::Status>;

// "unknown" and "void" say nothing about a record that has a receipt, so they count as missing.
absl::Status AddOldStatuses(const Json& answer, OldStatuses& statuses) {
  const auto wrong = [] {
    return absl::InvalidArgumentError("is no answer of `symbolon --json status get`");
  };
  if (!answer.is_object() || !answer.contains("statuses") || !answer["statuses"].is_array()) return wrong();
  for (const Json& item : answer["statuses"]) {
    if (!item.is_object() || !item.value("attestation_number", Json()).is_number_unsigned()) return wrong();
    const auto number = item["attestation_number"].get<uint64_t>();
    for (const auto status : {ledger::Status::kValid, ledger::Status::kRevoked, ledger::Status::kSuspended}) {
      if (item.value("status", Json()) != std::string(ledger::StatusName(status))) continue;
      if (statuses.emplace(number, status).first->second == status) continue;
      return absl::InvalidArgumentError(fmt::format(
          "gives attestation {} a second status: ask the old network once more, for all", number));
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<OldStatuses> ReadOldStatuses(const std::vector<std::string>& status_files) {
  OldStatuses statuses;
  for (const std::string& file : status_files) {
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxStatusFileBytes));
    uint64_t line = 0;
    for (const auto piece : absl::StrSplit(text, '\n')) {
      ++line;
      const std::string_view answer(piece.data(), piece.size());
      if (answer.find_first_not_of(" \r") == std::string_view::npos) continue;
      RETURN_IF_ERROR(
          Annotate(AddOldStatuses(ParseJson(answer), statuses), fmt::format("{}, line {}", file, line)));
    }
  }
  return statuses;
}

absl::StatusOr<std::vector<std::string>> CredentialPaths(const std::vector<std::string>& paths,
                                                         const std::vector<std::string>& status_files) {
  std::vector<std::string> found;
  for (const std::string& path : paths) {
    std::error_code error;
    if (!std::filesystem::is_directory(path, error)) {
      found.push_back(path);
      continue;
    }
    const size_t before = found.size();
    for (const auto& entry : std::filesystem::directory_iterator(path, error)) {
      const auto is_this = [&](const std::string& file) {
        std::error_code gone;
        return std::filesystem::equivalent(file, entry.path(), gone);
      };
      if (entry.path().extension() == ".json" &&
          std::none_of(status_files.begin(), status_files.end(), is_this))
        found.push_back(entry.path().string());
    }
    if (error) return absl::InvalidArgumentError(fmt::format("{}: {}", path, error.message()));
    if (found.size() == before) return absl::NotFoundError(path + " has no credential files (*.json)");
  }
  std::sort(found.begin(), found.end());
  return found;
}

absl::Status GiveOldStatuses(const OldStatuses& statuses, std::vector<Format0File>& all) {
  std::map<uint64_t, const Format0File*> missing;
  for (Format0File& file : all) {
    const auto known = statuses.find(file.attestation);
    if (known == statuses.end()) {
      missing[file.attestation] = &file;
    } else {
      file.status = known->second;
    }
  }
  if (missing.empty()) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("{}: the old status of attestation {} is missing ({} in all), and it may have been "
                  "revoked. Ask the old "
                  "network with the old program, and add --statuses FILE: seq {} {} | xargs -n 4096 symbolon "
                  "--json status "
                  "get --linearizable --profile OLD_PROFILE > FILE",
                  missing.begin()->second->path, missing.begin()->first, missing.size(),
                  missing.begin()->first, missing.rbegin()->first));
}

absl::StatusOr<std::vector<Format0File>> OneForEachRecord(std::vector<Format0File> all) {
  const auto is_revoked = [](const Format0File& file) { return file.status == ledger::Status::kRevoked; };
  std::stable_sort(all.begin(), all.end(), [&](const Format0File& a, const Format0File& b) {
    return std::tuple(a.type->type, ByteView(a.number), is_revoked(a)) <
           std::tuple(b.type->type, ByteView(b.number), is_revoked(b));
  });
  std::vector<Format0File> kept;
  for (Format0File& file : all) {
    if (kept.empty() || kept.back().type != file.type || kept.back().number != file.number) {
      kept.push_back(std::move(file));
    } else if (!is_revoked(file) && file.attestation != kept.back().attestation) {
      return absl::FailedPreconditionError(fmt::format(
          "{} and {} have the same number, and neither was revoked: name only the one that counts",
          kept.back().path, file.path));
    }
  }
  return kept;
}

}  // namespace

absl::StatusOr<identity::Format0Credential> ReadFormat0File(const std::string& path) {
  ASSIGN_OR_RETURN(Bytes text, files::ReadWholeFile(path, identity::kMaxCredentialText));
  const WipeOnExit wipe(text);
  auto credential = identity::ReadFormat0Credential(text);
  if (!credential.ok()) return Annotate(credential.status(), path);
  return credential;
}

absl::StatusOr<std::vector<Format0File>> SurveyFormat0(const std::vector<std::string>& paths,
                                                       const std::vector<std::string>& status_files,
                                                       const std::string& agency) {
  ASSIGN_OR_RETURN(const OldStatuses statuses, ReadOldStatuses(status_files));
  ASSIGN_OR_RETURN(const std::vector<std::string> names, CredentialPaths(paths, status_files));
  std::vector<Format0File> all;
  Digest network{};
  for (const std::string& path : names) {
    ASSIGN_OR_RETURN(const identity::Format0Credential old, ReadFormat0File(path));
    if (old.issuer != agency) {
      return absl::FailedPreconditionError(
          fmt::format("{} was attested by {}, and this is the profile of {}", path, old.issuer, agency));
    }
    if (all.empty()) network = old.network;
    if (old.network != network) {
      return absl::FailedPreconditionError(fmt::format(
          "{} and {} are of two networks: import each with the statuses of its own", all[0].path, path));
    }
    const identity::RecordType& type = *old.record.type;
    const std::optional<Bytes>& number = old.record.values[type.key_slot];
    if (!number) return absl::InvalidArgumentError(path + ": the record has no number");
    all.push_back({path, &type, *number, old.attestation_number});
  }
  RETURN_IF_ERROR(GiveOldStatuses(statuses, all));
  return OneForEachRecord(std::move(all));
}

}  // namespace symbolon::office
