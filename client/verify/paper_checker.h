#pragma once
// The one entrance to the verdict on what somebody shows: a presentation, an SD-JWT credential or a VDS-NC seal, with a
// passport's chip or without.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "api/client.h"
#include "client/documents/list_cache.h"
#include "client/observer.h"
#include "client/verify/chip_report.h"

namespace symbolon {

// By what papers are judged. With both files, the trust bundle counts when no node answers.
struct TrustSources {
  std::string profile = {};  // empty: offline
  std::string bundle = {};   // empty: online only

  bool operator==(const TrustSources&) const = default;
};

struct CheckOptions {
  identity::VerifyOptions limits = {};  // the time is this machine's, whatever is said here
  bool linearizable = false;            // as in VerifyOnline
  ChipFiles chip = {};
};

struct CheckedPaper {
  identity::PresentationResult result;
  std::optional<ChipReport> chip = {};
  bool issuer_has_left = false;  // nobody can revoke the paper any more
  bool fell_back = false;        // no node has answered, so the trust bundle was used
};

// The verdict on what could not even be read as a text.
CheckedPaper UnreadablePaper(const absl::Status& why);

// What `symbolon --json verify` prints.
Json PaperJson(const CheckedPaper& paper);

// Not thread-safe.
class PaperChecker {
 public:
  PaperChecker(TrustSources sources, Note note) : sources_(std::move(sources)), note_(std::move(note)) {}

  const TrustSources& sources() const { return sources_; }

  // Learns who the members are now. The connection stays open from one call to the next while the first node answers.
  absl::Status Refresh();
  // By what the last Refresh has learned. Null before it, or when it has failed.
  const ledger::Trust* trust() const { return trust_ ? &*trust_ : nullptr; }

  // Calls Refresh if nothing is trusted yet. A text that is no paper is unreadable: that is a verdict, too. An error means that
  // nothing is known about the paper.
  absl::StatusOr<CheckedPaper> Check(std::string_view text, const CheckOptions& options);

 private:
  absl::Status AskNetwork();
  absl::Status ReadBundle();
  absl::StatusOr<identity::PresentationResult> Judge(std::string_view text, const CheckOptions& options);

  TrustSources sources_;
  Note note_;
  std::unique_ptr<api::Client> client_;  // none without a network
  std::string first_node_;
  std::optional<ledger::Trust> trust_;
  std::optional<documents::ListCache> lists_;
};

}  // namespace symbolon
