#pragma once
// A client of several nodes: it asks one after the other until one answers.

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "api/client.h"
#include "client/nodes/silent_nodes.h"
#include "client/observer.h"

namespace symbolon {

// Asks the first node, and keeps to a node as long as it answers. When a node cannot be reached, is not ready, was
// removed or does not know the client, the next one is asked, and `note` is told. When none answers, the error is that of the
// node that was asked first. A node that `silent` knows is asked last.
//
// So a call may be sent more than once. Queries change nothing, and what is submitted counts once by its bytes.
// VerifyMany does not change the node while its stream runs: ask again for the numbers without a reply. FindTags asks the current node
// if that is believed, and otherwise the first. ReadEntries without a last index asks only a node that is believed (Doubts).
//
// `check` looks at a node before its answers count, once a minute, and when it has told of new members. Its error is the answer
// to whatever was asked. But a stalled node (kNodeStalled) still finds tags, and answers when no other does.
using CheckNode = std::function<absl::Status(api::Client& node)>;
// `find` is asked for the nodes of now when none of those that are known answers: a desk may stay open longer than they are members.
using FindNodes = std::function<std::vector<std::unique_ptr<api::Client>>()>;
// The node of another agency may lie. Its receipts and proofs are checked, and an error of the check takes the place of its answer.
// What they do not prove counts only when the node of a second agency says the same: an error, that a transaction was accepted, the
// next sequence, that an attestation is unknown or void, and a linearizable status. This needs two other agencies with nodes.
struct Doubts {
  // Empty for a node that the client believes.
  std::function<std::string(const std::string& node)> agency_of = [](const std::string&) { return ""; };
  std::function<absl::Status(api::Client& node, const api::Submitted& answer, ByteView sent)> check_receipt =
      {};
  std::function<absl::Status(api::Client& node, const api::Verified& answer, uint64_t number)> check_proof =
      {};
};
std::unique_ptr<api::Client> AskAny(
    std::vector<std::unique_ptr<api::Client>> nodes,
    CheckNode check = [](api::Client&) { return absl::OkStatus(); },
    FindNodes find = [] { return std::vector<std::unique_ptr<api::Client>>(); }, Doubts doubts = {},
    Note note = NoNote, std::shared_ptr<SilentNodes> silent = nullptr);

// Has a client of AskAny check its node now, and go on to the next if that fails.
absl::Status CheckNodeNow(api::Client& any);

// The next three functions take a client of AskAny, and the id of the agency that has issued a paper. That agency's
// state should not hear which of its papers a foreign post checks. Nodes that the client believes do not count.

// Whether the client now asks a node of that state, and whether it has any.
bool AsksStateOf(api::Client& any, const std::string& issuer);
bool HasNodeOfStateOf(api::Client& any, const std::string& issuer);
// Works like Verify, but asks no node of that state, not even for a second opinion. An empty `issuer` excludes none.
absl::StatusOr<api::Verified> VerifyOutside(api::Client& any, const std::string& issuer, uint64_t number,
                                            api::Freshness freshness);

// Whether two agencies' ids begin with the same state or organisation.
bool AreOfOneState(std::string_view agency, std::string_view other);

}  // namespace symbolon
