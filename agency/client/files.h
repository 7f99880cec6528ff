#pragma once
// Reading and writing the files that people hand to commands, with sizes capped.

#include <absl/status/statusor.h>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/observer.h"
#include "client/time_text.h"
#include "identity/credential.h"
#include "identity/presentation.h"
#include "ledger/proofs/head.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

using Path = std::filesystem::path;

// No such file is larger.
inline constexpr size_t kMaxGenesisBytes = 4 << 20;
inline constexpr size_t kMaxProfileBytes = 64 << 10;
inline constexpr size_t kMaxPemBytes = 64 << 10;

absl::StatusOr<identity::Credential> ReadCredentialFile(const std::string& file);
// What somebody shows, as a text. InvalidArgument when it is longer than any presentation.
absl::StatusOr<std::string> ReadShownFile(const std::string& file);
absl::StatusOr<identity::Presentation> ReadPresentationFile(const std::string& file);
absl::Status WritePresentationFile(const std::string& file, const identity::Presentation& presentation);

// A signed head, when a majority of the voters has signed it by what is trusted. InvalidArgument otherwise;
// `name` says in the message what it is.
absl::StatusOr<ledger::SignedHead> ReadHead(ByteView bytes, const ledger::Trust& trust,
                                            const std::string& name);

// A trust bundle (trust.json): what a verifier without network goes by. Decisions that were verified before are not verified
// again (client/trust/verified_members.h).
absl::StatusOr<ledger::Trust> ReadTrustFile(const std::string& file);
// The same for a desk that cannot ask anybody. It remembers, beside the file, the newest bundle that was ever there. An older one that
// is put in its place does not count: whoever brings it may want keys back that have ended, or an agency that was suspended.
absl::StatusOr<ledger::Trust> ReadNewestTrustFile(const std::string& file, const Note& note = NoNote);
// `membership`: the headers of all accepted decisions and configurations since the genesis (ledger::Follow).
// `head` gives the bundle a date: the newest signed head. Empty: the bundle has none. Fails rather than replace a bundle that can be
// read by one that cannot.
absl::Status WriteTrustFile(const std::string& file, ByteView genesis, const std::vector<Bytes>& membership,
                            ByteView head);

// Whether the bundle says that the statuses beside it are kept in segments.
bool BundleNeedsSegments(const std::string& file);

// The same of what is trusted, with its date. FailedPrecondition when the file holds a newer state of this network: it never goes
// back. It writes nothing that ReadTrustFile would refuse. Without `needs_segments`, the file keeps what it says of them. If it
// needs segments and has 256 KiB or more, a new head is written into it only once a day, and otherwise into a hidden file beside it.
absl::Status RenewTrustFile(const std::string& file, const ledger::Trust& trust,
                            std::optional<bool> needs_segments = std::nullopt);

// Returns a warning if member headers with so many bytes bring a trust bundle near its limit, and otherwise nothing.
std::string WarnOfBundleSize(size_t header_bytes);

uint64_t NowMs();  // milliseconds since 1970, by this machine's clock

}  // namespace symbolon
