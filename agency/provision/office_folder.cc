#include "provision/office_folder.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include "api/signing_request.h"
#include "base/status_macros.h"
#include "client/json.h"
#include "client/nodes/connect.h"
#include "client/offices/roster.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "ledger/members/genesis.h"
#include "ledger/members/offices.h"

namespace symbolon::cli {

std::string OfficeFolder::FolderName(const std::string& name, const std::string& prefix) {
  std::string folder = prefix;
  for (const char c : name) folder += !absl::ascii_isascii(c) || absl::ascii_isalnum(c) || c == '_' ? c : '-';
  return folder;
}

absl::StatusOr<OfficeFolder> OfficeFolder::At(const Path& network, const std::string& agency,
                                              const std::string& name, const std::string& prefix) {
  RETURN_IF_ERROR(CheckOfficeName(name));
  const auto genesis = files::ReadWholeFile(GenesisFile(network), kMaxGenesisBytes);
  if (!genesis.ok()) return Annotate(genesis.status(), "copy the network's genesis from your agency");
  OfficeFolder office(network / agency / FolderName(name, prefix), GenesisFile(network),
                      {.network = ledger::NetworkId(*genesis), .agency = agency, .name = name});
  if (files::FileExists(office.request_file())) {
    ASSIGN_OR_RETURN(office.request_,
                     ReadOfficeRequest(office.request_file(), OfficeRequest::Kind::kRegistration,
                                       office.request_.network, agency));
  }
  if (office.name() != name || files::FileExists(office.profile_file())) {
    return absl::AlreadyExistsError(
        fmt::format("the office \"{}\" exists already in {}: keys are never overwritten", office.name(),
                    office.folder_.string()));
  }
  return office;
}

// The request comes last: keys without one were never handed over.
absl::Status OfficeFolder::MakeKeys(const std::string& token) {
  if (has_keys()) return absl::OkStatus();
  std::error_code ignored;
  const bool is_new = !files::FileExists(folder_);
  RETURN_IF_ERROR(files::CreateDirectories(folder_, 0750));
  const absl::StatusOr<SigningKey> key = files::MakeKeyFile(folder_ / "batch.key", token);
  if (!key.ok() && is_new) std::filesystem::remove(folder_, ignored);
  RETURN_IF_ERROR(key.status());
  ASSIGN_OR_RETURN(api::GeneratedRequest tls, api::MakeSigningRequest(ClientNameOf(key->public_key()), {}));
  const WipeOnExit wipe(tls.private_key);
  RETURN_IF_ERROR(files::WriteFileAtomically(folder_ / "tls.key", tls.private_key, 0600));
  RETURN_IF_ERROR(files::WriteFileAtomically(folder_ / "tls.csr", tls.request));
  request_.pem = tls.request;
  RETURN_IF_ERROR(SignOfficeRequest(*key, request_));
  return WriteOfficeRequest(request_file(), request_);
}

absl::StatusOr<std::string> OfficeFolder::ReadOwnCertificate(const std::string& file) const {
  ASSIGN_OR_RETURN(std::string certificate, files::ReadWholeFile(file, kMaxPemBytes));
  const auto spki = api::SpkiDigest(certificate);
  if (!spki.ok()) return Annotate(spki.status(), file);
  ASSIGN_OR_RETURN(const api::SigningRequest own, api::ReadSigningRequest(request_.pem));
  if (*spki == own.spki_digest) return certificate;
  return absl::InvalidArgumentError(
      fmt::format("{} is the certificate of another key, not that of \"{}\"", file, name()));
}

absl::StatusOr<uint32_t> OfficeFolder::AskKeyId(const std::string& certificate_file) const {
  if (!has_keys()) {
    return absl::NotFoundError(fmt::format(
        "there is no {}: give the directory and name for which the request was made", request_file()));
  }
  RETURN_IF_ERROR(ReadOwnCertificate(certificate_file).status());
  ClientProfile profile;
  profile.agency = request_.agency;
  profile.role = "registrar";
  profile.genesis_file = genesis_;
  profile.members_file = profile_file() + ".members";
  profile.evidence_file = profile_file() + ".evidence";
  profile.certificate_file = certificate_file;
  profile.private_key_file = folder_ / "tls.key";
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
  RETURN_IF_ERROR(client->GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).status());
  RETURN_IF_ERROR(FollowMembers(*client, trust).status());
  const ledger::Agency* const agency = trust.registry().FindAgency(request_.agency);
  const ledger::BatchKey* const key = agency == nullptr ? nullptr : FindKeyOnLedger(*agency, batch_key());
  if (key != nullptr) return key->id;
  return absl::FailedPreconditionError(
      fmt::format("the stewards have not registered the key {} yet: run this again when they have",
                  FingerprintOf(batch_key())));
}

absl::Status OfficeFolder::Finish(const std::string& certificate_file, uint32_t key_id,
                                  const std::string& vault) const {
  ASSIGN_OR_RETURN(const std::string certificate, ReadOwnCertificate(certificate_file));
  RETURN_IF_ERROR(files::WriteFileAtomically(folder_ / "tls.crt", certificate));
  // A string of JSON is one of TOML.
  const std::string vault_line = vault.empty() ? "" : fmt::format("vault = {}\n", Json(vault).dump());
  return files::WriteFileAtomically(
      profile_file(),
      fmt::format(
          "# Office {} of {}: {}\nagency = \"{}\"\nrole = \"registrar\"\ngenesis = \"../../genesis\"\n{}\n"
          "[tls]\ncertificate = \"tls.crt\"\nprivate_key = \"tls.key\"\n\n"
          "[batch_key]\nid = {}\nfile = \"batch.key\"\n",
          ledger::OfficeOfKey(key_id), request_.agency, name(), request_.agency, vault_line, key_id));
}

}  // namespace symbolon::cli
