// Chapter: one record is shown beside what the ledger holds of it, and the nodes' files are searched for both.

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <limits>
#include <string>
#include <vector>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/demo/stage.h"
#include "files/atomic_file.h"
#include "identity/record_tree.h"
#include "ledger/proofs/attestation_proof.h"
#include "provision/up.h"

namespace symbolon::cli {
namespace {

constexpr char kRegistry[] = "THA-DOPA";
constexpr int kAppliedWithinMs = 60000;

struct SearchResult {
  size_t files = 0;
  bool has_commitment = false;
  bool has_value = false;
};

// Reads every file of a node: its store, its log and its configuration. Case is ignored in the values.
absl::StatusOr<SearchResult> SearchNode(const Path& folder, ByteView commitment,
                                        const std::vector<std::string>& values) {
  SearchResult result;
  for (const auto& item : std::filesystem::recursive_directory_iterator(folder)) {
    if (std::error_code gone; !item.is_regular_file(gone)) continue;
    auto content = files::ReadWholeFile(item.path().string(), std::numeric_limits<size_t>::max());
    if (absl::IsNotFound(content.status())) continue;  // The running node has just replaced it.
    RETURN_IF_ERROR(content.status());
    const auto has = [&](ByteView part) { return content->find(part) != Bytes::npos; };
    ++result.files;
    // RocksDB's write-ahead log may cut the commitment in two, at the end of a block.
    const size_t half = commitment.size() / 2;
    result.has_commitment |= has(commitment.substr(0, half)) || has(commitment.substr(half));
    absl::AsciiStrToUpper(&*content);
    result.has_value |= std::ranges::any_of(values, has);
  }
  return result;
}

absl::Status TellSearch(Stage& stage, const identity::Record& record, const Digest& commitment) {
  std::vector<std::string> values;
  for (const char* const name : {"family_name_latin", "family_name", "birth_date", "personal_number"})
    values.push_back(absl::AsciiStrToUpper(std::string(record.Get(name))));
  size_t files = 0;
  size_t with_commitment = 0;
  size_t with_value = 0;
  for (const std::string& agency : stage.agencies) {
    RETURN_IF_ERROR(
        WaitForApplied(stage.network, agency, stage.entry_of_sample[kRegistry], kAppliedWithinMs));
    ASSIGN_OR_RETURN(const SearchResult found,
                     SearchNode(NodeDir(stage.network, agency), View(commitment), values));
    files += found.files;
    with_commitment += found.has_commitment ? 1 : 0;
    with_value += found.has_value ? 1 : 0;
  }
  const size_t nodes = stage.agencies.size();
  stage.tell.Step("search_commitment", with_commitment == nodes,
                  fmt::format("a search of the nodes' {} files finds the commitment at {} of {} nodes", files,
                              with_commitment, nodes),
                  {{"files", files}, {"nodes", with_commitment}});
  stage.tell.Step("search_name", with_value == 0,
                  fmt::format("it finds the family name, date of birth or personal number at {} of {} nodes",
                              with_value, nodes),
                  {{"files", files}, {"nodes", with_value}});
  return absl::OkStatus();
}

}  // namespace

absl::Status TellPrivacy(Stage& stage) {
  stage.tell.Chapter("Each node stores the ledger in RocksDB: a record's hash, but never the record");
  ASSIGN_OR_RETURN(const identity::Credential credential, stage.CredentialOf(kRegistry, kTraveller));
  ASSIGN_OR_RETURN(const auto tree, identity::RecordTree::Build(credential.record, credential.secret));

  ASSIGN_OR_RETURN(const ClientProfile profile, stage.ProfileOf(kRegistry, "verifier"));
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(const api::Verified answer,
                   client->Verify(credential.statement.statement.attestation_number,
                                  {api::Freshness::Mode::kLinearizable, 0}));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile, *client));
  ASSIGN_OR_RETURN(const ledger::AttestationProof proof, ledger::DecodeAttestationProof(answer.proof));
  const auto facts = ledger::VerifyAttestation(proof, tree.commitment(), trust);
  if (!facts.ok())
    return absl::DataLossError(fmt::format("the ledger lacks the record: {}", facts.message()));

  const auto in_office = [&](const char* label, const char* name) {
    return fmt::format("{:<17}{}", label, credential.record.Get(name));
  };
  const std::vector<std::array<std::string, 2>> rows = {
      {"in the registry's office", "in the ledger"},
      {in_office("family name", "family_name_latin"),
       fmt::format("attestation  {}", facts->attestation_number)},
      {in_office("given name", "given_name_latin"), "issuer       " + facts->batch.issuer},
      {in_office("date of birth", "birth_date"), fmt::format("status       {}", StatusName(facts->status))},
      {in_office("personal number", "personal_number"),
       "commitment   " + ToHex(answer.commitment).substr(0, 24) + "…"}};
  for (const auto& [left, right] : rows) stage.console.Line(fmt::format("  {:<36}{}", left, right));
  stage.tell.Step(
      "commitment", answer.commitment == View(tree.commitment()),
      "the commitment is the salted hash of this record",
      {{"attestation_number", facts->attestation_number}, {"commitment", ToHex(answer.commitment)}});
  return TellSearch(stage, credential.record, tree.commitment());
}

}  // namespace symbolon::cli
