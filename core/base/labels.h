#pragma once
// Every leaf tag and every label of the project, in one place: two things that are hashed or signed can be
// mistaken for one another only if they share one. docs/specification/formats.md carries the same table.

#include <string_view>

namespace symbolon::labels {

// Merkle leaves begin with one of these, zero-padded to 16 bytes.
inline constexpr std::string_view kRecordLeaf = "symbolon/rec/v1";      // attribute of a record
inline constexpr std::string_view kCommitmentLeaf = "symbolon/com/v1";  // commitment in a batch
inline constexpr std::string_view kTagLeaf = "symbolon/tag/v1";         // look-up tags in a batch
inline constexpr std::string_view kEntryLeaf = "symbolon/ent/v1";       // entry header: leaf of the ledger
inline constexpr std::string_view kStatusLeaf = "symbolon/sta/v1";      // chunk of the status register
inline constexpr std::string_view kJournalLeaf = "symbolon/jou/v1";     // line of a journal of look-ups

// Other hashes and all signed messages begin with one of these and a NUL.
inline constexpr std::string_view kGenesis = "symbolon/genesis/v1";
inline constexpr std::string_view kRegistry = "symbolon/registry/v1";  // chained digest of decisions
inline constexpr std::string_view kVoters = "symbolon/voters/v1";      // chained digest of changes of voters
inline constexpr std::string_view kHead = "symbolon/head/v1";          // the state at one size (signed)
inline constexpr std::string_view kVote = "symbolon/vote/v1";          // for a candidate of Raft (signed)
inline constexpr std::string_view kClaim = "symbolon/claim/v1";        // ACK or LOCK of a position (signed)
inline constexpr std::string_view kEvidence = "symbolon/evidence/v1";  // two heads that contradict each other
inline constexpr std::string_view kStatement = "symbolon/statement/v1";  // about one attestation (signed)
inline constexpr std::string_view kBatch = "symbolon/batch/v1";
inline constexpr std::string_view kStatus = "symbolon/status/v1";
inline constexpr std::string_view kTags = "symbolon/tags/v1";  // new look-up tags for an older batch
inline constexpr std::string_view kConfiguration = "symbolon/configuration/v1";
inline constexpr std::string_view kProposal = "symbolon/proposal/v1";
inline constexpr std::string_view kFounder =
    "symbolon/founder/v1";  // what a state brings to a network (signed)
inline constexpr std::string_view kClientList = "symbolon/clients/v1";
inline constexpr std::string_view kSalt = "symbolon/salt/v1";
inline constexpr std::string_view kLookupTag = "symbolon/lookuptag/v1";
inline constexpr std::string_view kJournal = "symbolon/journal/v1";  // how it stands before a day
inline constexpr std::string_view kPresentation = "symbolon/presentation/v3";
inline constexpr std::string_view kReceipt = "symbolon/receipt/v2";
inline constexpr std::string_view kProof = "symbolon/proof/v2";
inline constexpr std::string_view kTagProof = "symbolon/tagproof/v1";
inline constexpr std::string_view kSnapshot = "symbolon/snapshot/v1";  // all statuses, with their head
inline constexpr std::string_view kSnapshotSegment = "symbolon/segment/v1";
inline constexpr std::string_view kSnapshotUpdate = "symbolon/update/v1";
inline constexpr std::string_view kStatusPositions = "symbolon/positions/v1";
inline constexpr std::string_view kRevokedSigner = "symbolon/revokedsigner/v1";
inline constexpr std::string_view kOfficeRequest = "symbolon/officerequest/v1";
inline constexpr std::string_view kOfficeLog = "symbolon/officelog/v1";  // the chain of an office's log
inline constexpr std::string_view kOfficeLogExport = "symbolon/officelogexport/v1";

}  // namespace symbolon::labels
