#include "client/governance/founder.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>

#include "api/tls.h"
#include "base/encoding.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/utf8.h"
#include "client/governance/agency_change.h"
#include "client/json.h"
#include "client/visible.h"
#include "files/atomic_file.h"
#include "ledger/entries/record_types.h"

namespace symbolon {
namespace {

constexpr size_t kMaxFounderFile = 256 << 10;
constexpr size_t kMaxAuthorityBytes = 32 << 10;  // so that the agency fits into one decision
constexpr size_t kMaxDisplayName = 256;
constexpr size_t kSpokenDigits = 32;
constexpr uint64_t kYear2200Ms = 7'258'118'400'000;

Bytes EncodeFounder(const Founder& founder) {
  Writer out;
  out.Label(labels::kFounder).U64(founder.created_ms);
  ledger::EncodeAgency(founder.agency, out);
  return out.Raw(View(founder.steward_key)).Take();
}

absl::StatusOr<Founder> DecodeFounder(ByteView bytes) {
  Reader in(bytes, "founder");
  Founder founder;
  in.Label(labels::kFounder);
  founder.created_ms = in.U64("created");
  founder.agency = ledger::DecodeAgency(in);
  founder.steward_key = in.Fixed32("steward's key");
  RETURN_IF_ERROR(in.ExpectEnd());
  return founder;
}

// People read the first fields, so they must say what is signed.
Json FounderJson(const Founder& founder, ByteView signature) {
  return {{"format", kFounderFormat},
          {"agency", founder.agency.id},
          {"name", founder.agency.display_name},
          {"issues", RecordTypeNamesOf(founder.agency)},
          {"address", founder.node().address},
          {"digest", FounderDigest(founder)},
          {"founder", ToBase64(EncodeFounder(founder))},
          {"signature", ToBase64(signature)}};
}

absl::StatusOr<Bytes> FounderField(const Json& json, const char* field) {
  const Json value = json.value(field, Json());
  auto bytes = FromBase64(value.is_string() ? value.get<std::string>() : "?");
  if (!bytes.ok()) return absl::InvalidArgumentError(fmt::format("field {} is not base64", field));
  return bytes;
}

absl::StatusOr<Founder> ReadSignedFounder(const Json& json) {
  ASSIGN_OR_RETURN(const Bytes bytes, FounderField(json, "founder"));
  ASSIGN_OR_RETURN(const Bytes signature, FounderField(json, "signature"));
  ASSIGN_OR_RETURN(Founder founder, DecodeFounder(bytes));
  if (!VerifySignature(founder.steward_key, bytes, signature)) {
    return absl::InvalidArgumentError("its steward's signature does not hold");
  }
  RETURN_IF_ERROR(CheckFounder(founder));
  const Json expected = FounderJson(founder, signature);
  for (const auto& field : expected.items()) {
    if (json.value(field.key(), Json()) == field.value()) continue;
    return absl::InvalidArgumentError(fmt::format("field {} is not what was signed", field.key()));
  }
  if (json.size() != expected.size()) return absl::InvalidArgumentError("it has fields that were not signed");
  return founder;
}

ledger::Registry RegistryOfOne(const Founder& founder) {
  ledger::Registry registry;
  registry.agencies = {founder.agency};
  registry.stewards = {founder.steward()};
  registry.steward_threshold = 1;
  return registry;
}

}  // namespace

std::string FoundingNodeName(const std::string& agency) {
  return agency + "-1";
}

absl::Status CheckAgencyNames(const std::string& id, const std::string& display_name) {
  if (!ledger::IsAgencyId(id)) {
    return absl::InvalidArgumentError(
        fmt::format("{}: an agency's id is a country and a name in capital letters, such as THA-DOPA", id));
  }
  if (display_name.empty() || display_name.size() > kMaxDisplayName || !IsUtf8(display_name) ||
      Visible(display_name) != display_name) {
    return absl::InvalidArgumentError(fmt::format(
        "an agency's name is 1 to {} bytes of UTF-8, without control characters", kMaxDisplayName));
  }
  return absl::OkStatus();
}

absl::Status CheckNodeAddress(const std::string& address) {
  const std::string host = address.substr(0, address.rfind(':'));
  const bool is_ipv6 = host.size() > 2 && host.front() == '[' && host.back() == ']';
  const std::string_view more = is_ipv6 ? ":." : "-._";
  const std::string inner = is_ipv6 ? host.substr(1, host.size() - 2) : host;
  const auto fits = [&](char c) { return absl::ascii_isalnum(c) || more.contains(c); };
  if (!ledger::IsHostPort(address) || !std::ranges::all_of(inner, fits)) {
    return absl::InvalidArgumentError(fmt::format(
        "address {}: must be host:port, such as node.dopa.example:4100 or [2001:db8::1]:4100", address));
  }
  if (inner == "0.0.0.0" || inner == "::") {
    return absl::InvalidArgumentError(
        fmt::format("address {}: must be the one at which the others reach the node", address));
  }
  return absl::OkStatus();
}

absl::Status CheckFounder(const Founder& founder) {
  const ledger::Agency& agency = founder.agency;
  RETURN_IF_ERROR(CheckAgencyNames(agency.id, agency.display_name));
  const auto wrong = [&](const std::string& what) {
    return absl::InvalidArgumentError(fmt::format("agency {}: {}", agency.id, what));
  };
  if (founder.created_ms > kYear2200Ms) return wrong("its time is after the year 2200");
  if (agency.nodes.size() != 1) return wrong(fmt::format("has {} nodes instead of one", agency.nodes.size()));
  const ledger::Node& node = founder.node();
  if (node.number != 0 || node.kind != ledger::NodeKind::kVoter || node.name != FoundingNodeName(agency.id)) {
    return wrong("its node must be the voter " + FoundingNodeName(agency.id));
  }
  RETURN_IF_ERROR(CheckNodeAddress(node.address));
  if (TermsOf(agency).batch_keys != agency.batch_keys) return wrong("a batch key is valid only for a time");
  if (agency.ca_certificate.size() > kMaxAuthorityBytes) {
    return wrong(fmt::format("its authority's certificate has more than {} bytes", kMaxAuthorityBytes));
  }
  RETURN_IF_ERROR(Annotate(api::CertificatePem(agency.ca_certificate).status(),
                           fmt::format("agency {}: its certificate authority", agency.id)));
  ledger::Registry alone = RegistryOfOne(founder);
  alone.agencies.front().nodes.front().number = 1;
  return ledger::CheckRegistry(alone);
}

absl::StatusOr<std::string> SignFounder(const Founder& founder, const SigningKey& steward) {
  RETURN_IF_ERROR(CheckFounder(founder));
  const Signature signature = steward.Sign(EncodeFounder(founder));
  RETURN_IF_ERROR(steward.Failure());
  return FounderJson(founder, View(signature)).dump(1) + "\n";
}

absl::StatusOr<Founder> ReadFounderFile(const std::string& file) {
  const auto text = files::ReadWholeFile(file, kMaxFounderFile);
  if (!text.ok() && !absl::IsResourceExhausted(text.status())) return text.status();
  const Json json = ParseJson(text.value_or(""));
  if (!json.is_object() || json.value("format", Json()) != kFounderFormat) {
    return absl::InvalidArgumentError(
        fmt::format("{} is not a whole .founder file (format {}, at most {} KiB). symbolon network prepare "
                    "makes one",
                    file, kFounderFormat, kMaxFounderFile >> 10));
  }
  auto founder = ReadSignedFounder(json);
  if (founder.ok()) return founder;
  return absl::InvalidArgumentError(
      fmt::format("{} was altered or is damaged: {}. Ask its state for it again", file,
                  std::string(founder.status().message())));
}

std::vector<ledger::Node> NodesAsPrepared(const ledger::Agency& agency) {
  std::vector<ledger::Node> nodes = agency.nodes;
  for (ledger::Node& node : nodes) node.number = 0;
  if (nodes.size() == 1 && nodes.front().IsMember()) nodes.front().kind = ledger::NodeKind::kVoter;
  return nodes;
}

absl::StatusOr<Founder> FounderIn(const ledger::Registry& registry, const ledger::Agency& agency) {
  const ledger::Steward* const steward = registry.FindSteward(agency.id, kFirstStewardKey);
  const auto stewards = std::ranges::count(registry.stewards, agency.id, &ledger::Steward::agency);
  if (stewards != 1 || steward == nullptr) {
    return absl::InvalidArgumentError(
        stewards == 1 ? fmt::format("agency {}: its steward is not {}/1", agency.id, agency.id)
                      : fmt::format("agency {}: has {} stewards instead of one", agency.id, stewards));
  }
  Founder founder{0, agency, steward->key};
  founder.agency.nodes = NodesAsPrepared(agency);
  RETURN_IF_ERROR(CheckFounder(founder));
  return founder;
}

std::string FounderDigest(const Founder& founder) {
  return MemberDigest(RegistryOfOne(founder), founder.agency);
}

std::string MemberDigest(const ledger::Registry& registry, const ledger::Agency& agency) {
  ledger::Agency part = TermsOf(agency);
  part.nodes = NodesAsPrepared(agency);
  Writer out;
  ledger::EncodeAgency(part, out);
  for (const ledger::Steward& steward : registry.stewards) {
    if (steward.agency == agency.id) out.U32(steward.key_id).Raw(View(steward.key));
  }
  return InGroups(ToHex(Sha256(out.bytes())).substr(0, kSpokenDigits));
}

std::string InGroups(const std::string& digits) {
  constexpr size_t kGroup = 4;
  std::string out;
  for (size_t at = 0; at < digits.size(); at += kGroup)
    out += (at == 0 ? "" : " ") + digits.substr(at, kGroup);
  return out;
}

std::vector<std::string> RecordTypeNamesOf(const ledger::Agency& agency) {
  std::vector<std::string> names;
  for (const ledger::RecordType& type : ledger::kRecordTypes) {
    if (std::ranges::count(agency.record_types, type.number) > 0) names.emplace_back(type.name);
  }
  return names;
}

}  // namespace symbolon
