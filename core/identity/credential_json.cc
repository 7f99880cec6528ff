// The JSON form of a credential.

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

#include "base/encoding.h"
#include "base/format0.h"
#include "base/json_reader.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "identity/credential.h"
#include "identity/record_tree.h"
#include "ledger/proofs/receipt.h"

namespace symbolon::identity {
namespace {

using nlohmann::json;
using nlohmann::ordered_json;

constexpr char kCredentialOfFormat0[] = "symbolon-credential/v1";

absl::Status Refuse(const std::string& field, const std::string& why) {
  return absl::InvalidArgumentError(fmt::format("credential: field {}: {}", field, why));
}

// Wipes every string of a document when the scope ends: the secret and the values were in it.
template <typename Json>
class WipeStringsOnExit {
 public:
  explicit WipeStringsOnExit(Json& document) : document_(document) {}
  ~WipeStringsOnExit() { Wipe(document_); }
  WipeStringsOnExit(const WipeStringsOnExit&) = delete;
  WipeStringsOnExit& operator=(const WipeStringsOnExit&) = delete;

 private:
  static void Wipe(Json& node) {
    if (node.is_string()) {
      auto& text = node.template get_ref<std::string&>();
      sodium_memzero(text.data(), text.size());
    } else if (node.is_structured()) {
      for (auto& child : node) Wipe(child);
    }
  }

  Json& document_;
};

absl::StatusOr<json> Parse(std::string_view text) {
  if (text.size() > kMaxCredentialText) {
    return absl::InvalidArgumentError("credential: the file is too long to be a credential");
  }
  std::expected<json, JsonFault> document = ReadJsonWithin<json>(text, {.depth = 2});
  if (!document) return absl::InvalidArgumentError("credential: " + document.error().text);
  if (!document->is_object()) return absl::InvalidArgumentError("credential: not a JSON object");
  return *std::move(document);
}

// `fields` are those of its format alone.
absl::Status CheckFields(const json& document, std::set<std::string> fields) {
  fields.insert({"format", "network", "record_type", "record_version", "attributes", "secret"});
  for (const auto& [name, value] : document.items()) {
    if (!fields.contains(name)) return Refuse(PrintableName(name), "is not a field of a credential");
  }
  for (const std::string& name : fields) {
    if (!document.contains(name)) return Refuse(name, "is missing");
  }
  return absl::OkStatus();
}

absl::StatusOr<std::string_view> Text(const json& document, const char* field) {
  const json& value = document.at(field);
  if (!value.is_string()) return Refuse(field, "must be text");
  return std::string_view(value.get_ref<const std::string&>());
}

absl::StatusOr<uint32_t> Number(const json& document, const char* field, uint32_t max) {
  const json& value = document.at(field);
  if (!value.is_number_unsigned() || value.get<uint64_t>() > max) {
    return Refuse(field, fmt::format("must be a whole number from 0 to {}", max));
  }
  return static_cast<uint32_t>(value.get<uint64_t>());
}

absl::StatusOr<Digest> Hash(const std::string& field, std::string_view hex) {
  absl::StatusOr<Digest> digest = DigestFromHex(hex);
  if (!digest.ok()) return Refuse(field, "must be 64 hexadecimal digits in lower case");
  return digest;
}

absl::StatusOr<const RecordType*> Type(const json& document) {
  ASSIGN_OR_RETURN(const std::string_view name, Text(document, "record_type"));
  ASSIGN_OR_RETURN(const uint32_t version, Number(document, "record_version", 255));
  bool known = false;
  for (const RecordType* type : AllRecordTypes()) {
    if (type->name != name) continue;
    if (type->version == version) return type;
    known = true;
  }
  if (known) return Refuse("record_version", "this program does not know this version of the record type");
  return Refuse("record_type", "this program's catalogue has no such record type");
}

absl::StatusOr<Bytes> AttributeValue(const Slot& slot, const json& value) {
  const std::string field = fmt::format("attributes.{}", slot.name);
  if (slot.type == ValueType::kReserved) return Refuse(field, "is reserved and must stay absent");
  if (!value.is_string()) return Refuse(field, "must be text");
  const auto& text = value.get_ref<const std::string&>();
  if (text.empty()) return Refuse(field, "is empty; leave it out if it is absent");
  if (text.size() > kMaxValueBytes) return Refuse(field, "is longer than any value");
  if (slot.type != ValueType::kBytes) return text;
  absl::StatusOr<Bytes> bytes = FromHex(text);
  if (!bytes.ok()) return Refuse(field, "must be hexadecimal digits in lower case, two for each byte");
  return bytes;
}

absl::Status ReadAttributes(const json& document, Record& record) {
  const json& attributes = document.at("attributes");
  if (!attributes.is_object()) return Refuse("attributes", "must be an object of name and value");
  for (const auto& [name, value] : attributes.items()) {
    const Slot* slot = FindSlot(*record.type, name);
    if (slot == nullptr) {
      return Refuse("attributes." + PrintableName(name),
                    fmt::format("record type {} has no attribute of this name", record.type->name));
    }
    ASSIGN_OR_RETURN(record.values[slot->number], AttributeValue(*slot, value));
  }
  return absl::OkStatus();
}

absl::StatusOr<RecordSecret> ReadSecret(const json& document) {
  ASSIGN_OR_RETURN(const std::string_view hex, Text(document, "secret"));
  RecordSecret secret;
  size_t length = 0;
  // FromHex would leave a copy on the heap. Upper case would be a second notation.
  const bool lower = hex.find_first_not_of("0123456789abcdef") == std::string_view::npos;
  if (!lower || hex.size() != 2 * RecordSecret::size() ||
      sodium_hex2bin(secret.data(), RecordSecret::size(), hex.data(), hex.size(), nullptr, &length,
                     nullptr) != 0 ||
      length != RecordSecret::size()) {
    return Refuse("secret", "must be 64 hexadecimal digits in lower case");
  }
  return secret;
}

absl::StatusOr<ledger::SignedStatement> ReadStatement(const json& document, const RecordType& type) {
  ASSIGN_OR_RETURN(const std::string_view text, Text(document, "statement"));
  const absl::StatusOr<Bytes> bytes = FromBase64(text);
  if (!bytes.ok()) return Refuse("statement", "must be base64 with padding");
  Reader in(*bytes, "statement");
  ledger::SignedStatement statement = ledger::ReadShortStatement(in);
  if (absl::Status read = in.ExpectEnd(); !read.ok()) return Refuse("statement", std::string(read.message()));
  if (statement.statement.record_type != type.type || statement.statement.version != type.version) {
    return Refuse("statement", "is about another record type");
  }
  return statement;
}

bool IsOfFormat0(const json& document) {
  return document.contains("format") && document.at("format") == kCredentialOfFormat0;
}

// A receipt of format 0 begins with an entry header as it is today. The proof behind it is not needed.
absl::StatusOr<ledger::EntryHeader> ReadFormat0Entry(const json& document) {
  ASSIGN_OR_RETURN(const std::string_view text, Text(document, "receipt"));
  const Bytes receipt = FromBase64(text).value_or("");
  Reader in(receipt, "receipt");
  in.Label("symbolon/receipt/v1");
  auto entry = ledger::DecodeEntryHeader(in.Vec16("entry header"));
  if (!entry.ok() || entry->kind != ledger::Kind::kBatch) return Refuse("receipt", "is damaged");
  return entry;
}

absl::StatusOr<std::vector<Digest>> ReadFormat0Path(const json& document) {
  const json& hashes = document.at("commitment_path");
  if (!hashes.is_array()) return Refuse("commitment_path", "must be an array");
  std::vector<Digest> path;
  for (const json& hash : hashes) {
    ASSIGN_OR_RETURN(path.emplace_back(),
                     Hash("commitment_path", hash.is_string() ? hash.get<std::string>() : ""));
  }
  return path;
}

ordered_json AttributesToJson(const Record& record) {
  ordered_json attributes = ordered_json::object();
  for (const Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (!value) continue;
    attributes[std::string(slot.name)] = slot.type == ValueType::kBytes ? ToHex(*value) : *value;
  }
  return attributes;
}

// The first slot whose value JSON cannot carry.
std::string SlotThatIsNotUtf8(const Record& record) {
  for (const Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    if (!value || slot.type == ValueType::kBytes) continue;
    try {
      std::string text = json(*value).dump();
      sodium_memzero(text.data(), text.size());
    } catch (const std::exception&) {
      return fmt::format("attributes.{}", slot.name);
    }
  }
  return "attributes";
}

}  // namespace

absl::StatusOr<std::string> WriteCredential(const Credential& credential) {
  const RecordType& type = *credential.record.type;
  ordered_json document;
  const WipeStringsOnExit wipe(document);
  document["format"] = kCredentialFormat;
  document["network"] = ToHex(credential.network);
  document["record_type"] = type.name;
  document["record_version"] = type.version;
  document["attributes"] = AttributesToJson(credential.record);
  std::string secret = ToHex(credential.secret.view());
  const WipeOnExit wipe_secret(secret);
  document["secret"] = secret;
  Writer statement;
  ledger::WriteShortStatement(credential.statement, statement);
  document["statement"] = ToBase64(statement.bytes());
  try {
    return document.dump(2) + "\n";
  } catch (const std::exception&) {
    return Refuse(SlotThatIsNotUtf8(credential.record), "is not UTF-8");
  }
}

absl::StatusOr<Credential> ReadCredential(std::string_view text) {
  ASSIGN_OR_RETURN(json document, Parse(text));
  const WipeStringsOnExit wipe(document);
  if (IsOfFormat0(document)) {
    return absl::InvalidArgumentError(Format0Message(
        "a credential",
        "its issuer attests the record anew with `symbolon records import`, and hands out a new one"));
  }
  RETURN_IF_ERROR(CheckFields(document, {"statement"}));
  ASSIGN_OR_RETURN(const std::string_view format, Text(document, "format"));
  if (format != kCredentialFormat) {
    return Refuse("format", fmt::format("this program reads \"{}\"", kCredentialFormat));
  }
  ASSIGN_OR_RETURN(const RecordType* type, Type(document));
  Credential credential(*type);
  RETURN_IF_ERROR(ReadAttributes(document, credential.record));
  ASSIGN_OR_RETURN(const std::string_view network, Text(document, "network"));
  ASSIGN_OR_RETURN(credential.network, Hash("network", network));
  ASSIGN_OR_RETURN(credential.secret, ReadSecret(document));
  ASSIGN_OR_RETURN(credential.statement, ReadStatement(document, *type));
  return credential;
}

absl::StatusOr<Format0Credential> ReadFormat0Credential(std::string_view text) {
  ASSIGN_OR_RETURN(json document, Parse(text));
  const WipeStringsOnExit wipe(document);
  if (!IsOfFormat0(document))
    return Refuse("format", fmt::format("is not \"{}\", format 0", kCredentialOfFormat0));
  RETURN_IF_ERROR(CheckFields(document, {"position", "commitment_path", "receipt"}));
  ASSIGN_OR_RETURN(const RecordType* type, Type(document));
  Format0Credential old{Record(*type)};
  RETURN_IF_ERROR(ReadAttributes(document, old.record));
  ASSIGN_OR_RETURN(const std::string_view network, Text(document, "network"));
  ASSIGN_OR_RETURN(old.network, Hash("network", network));
  ASSIGN_OR_RETURN(const RecordSecret secret, ReadSecret(document));
  ASSIGN_OR_RETURN(const uint32_t position, Number(document, "position", ledger::kMaxBatchCount - 1));
  ASSIGN_OR_RETURN(const std::vector<Digest> path, ReadFormat0Path(document));
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, ReadFormat0Entry(document));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(entry.payload));
  ASSIGN_OR_RETURN(const RecordTree tree, RecordTree::Build(old.record, secret));
  if (batch.header.network != old.network ||
      ledger::CheckCommitment(batch.header, position, tree.commitment(), path).has_value()) {
    return absl::InvalidArgumentError(
        "credential: does not fit its own commitment, so it was altered or damaged");
  }
  old.issuer = batch.header.issuer;
  old.attestation_number = entry.first_attestation_number + position;
  return old;
}

}  // namespace symbolon::identity
