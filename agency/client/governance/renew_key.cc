#include "client/governance/renew_key.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/toml_table.h"
#include "client/files.h"
#include "client/governance/agency_change.h"
#include "client/governance/decide.h"
#include "client/profile/ownership.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "files/key_file.h"

namespace symbolon {
namespace {

// Neither the registry nor this folder has a key with this number. A call that was broken off may have left one.
uint32_t NewKeyId(const ledger::Agency& agency, const ClientProfile& profile) {
  uint32_t id = profile.batch_key_id;
  for (const ledger::BatchKey& key : KeysOfOffice(agency, OfficeOf(profile))) id = std::max(id, key.id);
  do ++id;
  while (files::FileExists(RenewedKeyFile(profile, id)));
  return id;
}

absl::Status WriteProfile(const std::string& profile_file, const ClientProfile& profile, uint32_t id) {
  const Path folder = std::filesystem::path(profile_file).parent_path();
  const Path key = Path(RenewedKeyFile(profile, id)).lexically_relative(folder.empty() ? "." : folder);
  ASSIGN_OR_RETURN(const std::string text, files::ReadWholeFile(profile_file, kMaxProfileBytes));
  const auto next = WithBatchKey(text, id, key.string());
  if (!next.ok()) return Annotate(next.status(), profile_file);
  return files::WriteFileAtomically(profile_file, *next);
}

// Up to a space or an equals sign.
std::string_view FirstWord(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  return line.substr(0, line.find_first_of(" \t\r=#"));
}

}  // namespace

absl::StatusOr<std::string> WithBatchKey(const std::string& profile, uint32_t id, const std::string& file) {
  std::string out;
  bool inside = false;
  for (size_t at = 0; at < profile.size();) {
    const size_t end = std::min(profile.find('\n', at), profile.size());
    const std::string_view line = std::string_view(profile).substr(at, end - at);
    at = end + 1;
    const std::string_view word = FirstWord(line);
    if (word.starts_with('[')) inside = word == "[batch_key]";
    if (!inside || (word != "id" && word != "file")) out += fmt::format("{}\n", line);
    if (word == "[batch_key]") out += fmt::format("id = {}\nfile = \"{}\"\n", id, file);
  }
  // Whatever else TOML allows is for a person to change.
  const auto top = TomlTable::Parse(out, "the new profile");
  const auto key = top.ok() ? top->Table("batch_key") : top.status();
  if (key.ok() && key->Integer("id", 1, 0xffffffff).value_or(0) == id &&
      key->String("file").value_or("") == file) {
    return out;
  }
  return absl::InvalidArgumentError(fmt::format(
      "cannot be changed by a program. Write it yourself: [batch_key], id = {}, file = \"{}\"", id, file));
}

absl::Status CheckHasRenewedKey(const ClientProfile& profile, const ledger::Registry& registry) {
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  const ledger::BatchKey* const own =
      agency == nullptr ? nullptr : agency->FindBatchKey(profile.batch_key_id);
  if (own == nullptr || own->valid_until == ledger::kOpenEnd) return absl::OkStatus();
  const auto keys = KeysOfOffice(*agency, OfficeOf(profile));
  const auto valid = std::ranges::find(keys, ledger::kOpenEnd, &ledger::BatchKey::valid_until);
  // A file that cannot be read is another fault, such as a token that is away.
  const absl::StatusOr<uint32_t> found = FindRenewedKey(profile, registry);
  if (valid == keys.end() || !found.ok() || *found != 0) return absl::OkStatus();
  return WithReason(absl::UnavailableError(
                        fmt::format("the office has another batch key now: copy it to {} from the folder "
                                    "where it was made (symbolon member renew-key). No restart is needed",
                                    RenewedKeyFile(profile, valid->id))),
                    kSigningKeyReplaced);
}

absl::StatusOr<RenewedKey> RenewBatchKey(const std::string& profile_file, const std::string& steward_file,
                                         const Note& note, const KeyRenewal& how) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file));
  if (profile.batch_key_id == 0) {
    return absl::InvalidArgumentError(profile_file + " has no [batch_key]: give a registrar's profile");
  }
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(profile_file, note));
  const ledger::Agency* const agency = now.trust.registry().FindAgency(profile.agency);
  if (agency == nullptr) return absl::NotFoundError(profile.agency + " is no member");

  if (OfficeOf(profile) != 0 && !files::FileExists(steward_file)) {
    return absl::NotFoundError(
        fmt::format("there is no {}. An office without a steward renews its key by a request: "
                    "docs/guides/offices.md#renewing-keys",
                    steward_file));
  }
  ASSIGN_OR_RETURN(const StewardFile steward, ReadStewardFile(steward_file));
  ASSIGN_OR_RETURN(const std::string warning, CheckRoomForKeys(*agency, 1));
  if (!warning.empty()) note("warning: " + warning);
  // The old key may be lost.
  const std::string token =
      how.token.empty() ? files::TokenOfKeyFile(profile.batch_key_file).value_or("") : how.token;
  RenewedKey renewed{.new_id = how.prepared != 0 ? how.prepared : NewKeyId(*agency, profile)};
  renewed.file = RenewedKeyFile(profile, renewed.new_id);
  const ledger::BatchKey* const known = agency->FindBatchKey(how.prepared);
  if (how.prepared != 0 &&
      (!files::FileExists(renewed.file) || (known != nullptr && known->valid_until != ledger::kOpenEnd)))
    return absl::NotFoundError(renewed.file + " is no prepared key: make one with --prepare");
  if (ledger::OfficeOfKey(renewed.new_id) != OfficeOf(profile)) {
    return absl::FailedPreconditionError(
        fmt::format("the office has no key number left: delete the files batch-*.key beside {} that were "
                    "never registered",
                    profile.batch_key_file));
  }
  ASSIGN_OR_RETURN(const SigningKey key, how.prepared != 0 ? files::ReadKeyFile(renewed.file)
                                                           : files::MakeKeyFile(renewed.file, token));
  if (how.only_prepares) return renewed;
  if (known != nullptr && known->key == key.public_key()) {  // an interrupted call has registered it
    RETURN_IF_ERROR(WriteProfile(profile_file, profile, renewed.new_id));
    return renewed;
  }
  // Whichever was stolen: the profile may name one that another clerk has replaced since.
  ledger::Agency terms = TermsOf(*agency);
  for (const ledger::BatchKey& old : KeysOfOffice(terms, OfficeOf(profile)))
    renewed.old_ids.push_back(old.id);
  SetKeysOfOffice(OfficeOf(profile), {{renewed.new_id, key.public_key()}}, terms);
  ASSIGN_OR_RETURN(renewed.entry_index,
                   DecideAlone(now, ledger::ChangeAgency{std::move(terms)}, steward,
                               Path(renewed.file).replace_extension(".proposal").string()));
  RETURN_IF_ERROR(WriteProfile(profile_file, profile, renewed.new_id));
  return renewed;
}

}  // namespace symbolon
