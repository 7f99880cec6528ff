#include "client/governance/proposal_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "api/tls.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/toml_table.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "ledger/members/genesis.h"

namespace symbolon {
namespace {

constexpr char kFormat[] = "symbolon-proposal/v1";
constexpr size_t kMaxStewardBytes = 64 << 10;

// False when it is no base64 text.
bool ReadBase64(const Json& value, Bytes* out) {
  if (!value.is_string()) return false;
  auto bytes = FromBase64(value.get<std::string>());
  if (bytes.ok()) *out = *std::move(bytes);
  return bytes.ok();
}

bool ReadSignature(const Json& item, ledger::StewardSignature* out) {
  Bytes signature;
  const bool good = item.is_object() && item.contains("agency") && item["agency"].is_string() &&
                    item.contains("key_id") && item["key_id"].is_number_unsigned() &&
                    ReadBase64(item.value("signature", Json()), &signature) &&
                    signature.size() == out->signature.size();
  if (!good) return false;
  out->agency = item["agency"].get<std::string>();
  out->key_id = item["key_id"].get<uint32_t>();
  std::copy(signature.begin(), signature.end(), out->signature.begin());
  return true;
}

// Nodes admit connections by the authorities of all agencies, and what is said of a change does not show their names.
absl::Status CheckAuthority(const ledger::Action& action, const ledger::Registry& registry) {
  const auto* const change = std::get_if<ledger::ChangeAgency>(&action);
  if (change == nullptr) return absl::OkStatus();
  const ledger::Agency& next = change->agency;
  for (const ledger::Agency& other : registry.agencies) {
    if (other.id == next.id || other.ca_certificate == next.ca_certificate ||
        !api::HaveOneName(other.ca_certificate, next.ca_certificate)) {
      continue;
    }
    return absl::FailedPreconditionError(
        fmt::format("the certificate authority of {} has the same name as that of {}, whose nodes and "
                    "clients could then be refused everywhere: do not sign, and ask {} for another",
                    next.id, other.id, next.id));
  }
  return absl::OkStatus();
}

}  // namespace

std::string ProposalFile::BundleWarning() const {
  size_t bytes = proposal.size();
  for (const Bytes& header : membership) bytes += header.size();
  return WarnOfBundleSize(bytes);
}

absl::StatusOr<ProposalFile> ReadProposalFile(const std::string& file) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxProposalBytes));
  return ProposalFromJson(ParseJson(text), file);
}

absl::StatusOr<ProposalFile> ProposalFromJson(const Json& json, const std::string& file) {
  const auto wrong = [&](const std::string& what) {
    return absl::InvalidArgumentError(fmt::format("{}: {}", file, what));
  };
  if (!json.is_object() || json.value("format", Json()) != kFormat) {
    return wrong("not a proposal (format symbolon-proposal/v1)");
  }
  ProposalFile out;
  if (!ReadBase64(json.value("proposal", Json()), &out.proposal))
    return wrong("field proposal is not base64");
  RETURN_IF_ERROR(Annotate(out.Decode().status(), file));
  if (!json.contains("signatures") || !json["signatures"].is_array()) {
    return wrong("field signatures is not a list");
  }
  for (const Json& item : json["signatures"]) {
    if (!ReadSignature(item, &out.signatures.emplace_back())) {
      return wrong("field signatures: not {agency, key_id, signature}");
    }
  }
  for (const Json& item : json.value("membership", Json::array())) {
    if (!ReadBase64(item, &out.membership.emplace_back())) return wrong("field membership is not base64");
  }
  return out;
}

absl::Status WriteProposalFile(const std::string& file, const ProposalFile& proposal) {
  ASSIGN_OR_RETURN(const Json json, ProposalToJson(proposal));
  return files::WriteFileAtomically(file, json.dump(1) + "\n", 0644);
}

absl::StatusOr<Json> ProposalToJson(const ProposalFile& proposal) {
  ASSIGN_OR_RETURN(const ledger::Proposal decoded, proposal.Decode());
  Json json = {{"format", kFormat},
               {"says", fmt::format("{}, in version {} of the registry",
                                    ledger::DescribeAction(decoded.action), decoded.registry_version)},
               {"proposal", ToBase64(proposal.proposal)},
               {"signatures", Json::array()}};
  for (const ledger::StewardSignature& signature : proposal.signatures) {
    json["signatures"].push_back({{"agency", signature.agency},
                                  {"key_id", signature.key_id},
                                  {"signature", ToBase64(View(signature.signature))}});
  }
  for (const Bytes& header : proposal.membership) json["membership"].push_back(ToBase64(header));
  return json;
}

ProposalFile FirstProposal(const Digest& network, uint8_t liars) {
  return {ledger::EncodeProposal({network, 0, ledger::ChangeTolerance{liars}}), {}};
}

absl::StatusOr<ledger::Membership> MembersFor(const ProposalFile& file, const ledger::Genesis& genesis) {
  ASSIGN_OR_RETURN(const ledger::Proposal proposal, file.Decode());
  ASSIGN_OR_RETURN(const Bytes genesis_bytes, ledger::EncodeGenesis(genesis));
  ledger::Membership members = ledger::MembershipAtGenesis(genesis, genesis_bytes);
  if (proposal.network != members.network) {
    return absl::InvalidArgumentError("the proposal is another network's");
  }
  for (const Bytes& header : file.membership) {
    auto next = ledger::Follow(members, header);
    if (!next.ok()) return Annotate(next.status(), "the proposal's field membership");
    members = *std::move(next);
  }
  if (members.version != proposal.registry_version) {
    return absl::InvalidArgumentError(
        "the proposal does not show the members whom it changes: let it be proposed again");
  }
  return members;
}

ledger::SignatureCount CountSignatures(const ProposalFile& file, const ledger::Proposal& proposal,
                                       const ledger::Membership& members) {
  return ledger::CountSignatures(members, {proposal, file.proposal, file.signatures});
}

std::string WhoMustSign(const ledger::SignatureCount& count) {
  if (count.IsEnough()) return "";
  if (!count.renewed_by.empty()) return fmt::format("a steward of {} must sign", count.renewed_by);
  if (count.missing == 0) {
    return fmt::format("{} more of those who decide afterwards must sign", count.missing_new);
  }
  const size_t more = std::max(count.missing, count.missing_new);  // they may be the same people
  const std::string all = fmt::format("{} more steward{} must sign", more, more == 1 ? "" : "s");
  if (more == count.missing) return all;
  return fmt::format("{}, {} of them from among those who decide now", all, count.missing);
}

absl::StatusOr<Bytes> AssembleDecision(const ProposalFile& file, const ledger::Membership& members) {
  ASSIGN_OR_RETURN(const ledger::Proposal proposal, file.Decode());
  const ledger::SignatureCount count = CountSignatures(file, proposal, members);
  if (!count.IsEnough()) return absl::FailedPreconditionError(WhoMustSign(count));
  return ledger::EncodeDecision(file.proposal, count.good);
}

absl::StatusOr<StewardFile> ReadStewardFile(const std::string& file) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxStewardBytes));
  ASSIGN_OR_RETURN(const TomlTable table, TomlTable::Parse(text, file));
  RETURN_IF_ERROR(table.OnlyThese({"agency", "key_id", "key", "genesis"}));
  ASSIGN_OR_RETURN(const std::string agency, table.String("agency"));
  ASSIGN_OR_RETURN(const int64_t key_id, table.Integer("key_id", 1, 0xffffffff));
  ASSIGN_OR_RETURN(const std::string key_file, table.String("key"));
  ASSIGN_OR_RETURN(const std::string genesis_file, table.String("genesis"));
  const std::filesystem::path folder = std::filesystem::path(file).parent_path();
  ASSIGN_OR_RETURN(SigningKey key, files::ReadKeyFile((folder / key_file).string()));
  const auto bytes = files::ReadWholeFile((folder / genesis_file).string(), kMaxGenesisBytes);
  if (!bytes.ok()) return Annotate(bytes.status(), file + " needs the network's genesis");
  auto genesis = ledger::DecodeGenesis(*bytes);
  if (!genesis.ok()) return Annotate(genesis.status(), genesis_file);
  const ledger::Steward steward{agency, static_cast<uint32_t>(key_id), key.public_key()};
  return StewardFile{steward, std::move(key), *std::move(genesis)};
}

absl::Status AddSignatures(const ProposalFile& copy, ProposalFile& file) {
  if (copy.proposal != file.proposal) return absl::InvalidArgumentError("this is another proposal");
  file.signatures.insert(file.signatures.end(), copy.signatures.begin(), copy.signatures.end());
  return absl::OkStatus();
}

absl::Status Sign(const StewardFile& steward, const ledger::Membership& members, ProposalFile& file) {
  const ledger::Steward& who = steward.steward;
  ASSIGN_OR_RETURN(const ledger::Proposal proposal, file.Decode());
  RETURN_IF_ERROR(CheckAuthority(proposal.action, *members.registry));
  std::erase_if(file.signatures, [&](const ledger::StewardSignature& s) {
    return s.agency == who.agency && s.key_id == who.key_id;
  });
  ledger::StewardSignature signature = ledger::SignProposal(file.proposal, who, steward.key);
  RETURN_IF_ERROR(steward.key.Failure());
  file.signatures.push_back(std::move(signature));
  const auto good = CountSignatures(file, proposal, members).good;
  if (std::ranges::find(good, file.signatures.back()) != good.end()) return absl::OkStatus();
  file.signatures.pop_back();
  return absl::FailedPreconditionError(
      fmt::format("this key is not that of steward {} of {}: neither do the members know it, nor does the "
                  "proposal name it",
                  who.key_id, who.agency));
}

}  // namespace symbolon
