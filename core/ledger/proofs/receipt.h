#pragma once
// A receipt: offline proof that an entry is in the ledger (docs/specification/formats.md section 10). It shows that the ledger holds
// the entry and that its signer had the right to sign. Whether the nodes accepted the entry, and its status since, only
// an attestation proof shows.

#include <absl/status/statusor.h>

#include <optional>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/entry_header.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/checked.h"
#include "ledger/proofs/head.h"
#include "ledger/proofs/trust.h"

namespace symbolon::ledger {

struct Receipt {
  Bytes entry_header;               // exact bytes
  std::vector<Digest> ledger_path;  // from the entry to the ledger root, nearest sibling first
  Digest status_root{};             // of the head
  SignedHead head;                  // in its short form
  bool operator==(const Receipt&) const = default;
};

// The parts must fit their length prefixes.
Bytes EncodeReceipt(const Receipt& receipt);
absl::StatusOr<Receipt> DecodeReceipt(ByteView bytes);

// The same without the label, for use inside a presentation.
void WriteReceipt(const Receipt& receipt, Writer& out);
Receipt ReadReceipt(Reader& in);

// The header of the entry in a proof. Refused when it cannot be read, or follows rules that this program does not know.
Checked<EntryHeader> ReadProvedEntry(ByteView entry_header);

struct ReceiptFacts {
  EntryHeader entry;
  std::optional<SignedBatch> batch;  // when the entry is one
  HeadFacts head;
};

// Verifies the voters' signatures, the path, and the issuer's signature and right to sign, by the rules of apply that
// need no state. A decision's
// signatures are not judged: whoever submitted it knows what was signed.
Checked<ReceiptFacts> VerifyReceipt(const Receipt& receipt, const Trust& trust,
                                    const HeadPolicy& policy = {});

// nullopt when the path shows the commitment at this position of the batch, else why not.
std::optional<Refusal> CheckCommitment(const BatchHeader& batch, uint32_t position, const Digest& commitment,
                                       const std::vector<Digest>& path);

}  // namespace symbolon::ledger
