#pragma once
// Turns a paper and the evidence about it into the parts of a verdict (docs/specification/verdicts.md). The judge does
// no I/O, and reads neither a clock nor the time zone. Where it lacks evidence, it stops with a question, and continues
// when that is answered.

#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "client/judge/check_options.h"
#include "client/judge/checked_paper.h"
#include "client/judge/evidence.h"
#include "client/judge/paper.h"

namespace symbolon {

// What the judge's steps have found so far.
struct Judgement {
  VerdictParts parts{};
  PaperDetails details{};
  std::optional<ProvedStatus> proved{};
  // These four are about a credential or a seal.
  bool is_signer_overdue = false;
  documents::SignerNotes notes{};
  documents::StatusReference list{};
  bool by_list = false;
  bool by_node = false;  // A node has answered about this very record.
  // The seal and the holder are also in `details`, where they cannot be changed.
  std::shared_ptr<seals::CheckedSeal> seal{};
  std::shared_ptr<CheckedHolder> holder{};
  VerdictPart terms{};                   // This is the seal's part about the day of arrival and the passport.
  std::shared_ptr<PassportChip> chip{};  // A passport's chip is judged before its zone, and joined after it.
};

class PaperJudge {
 public:
  // `options` must outlive the judge.
  PaperJudge(ShownPaper paper, const CheckOptions& options) : paper_(std::move(paper)), options_(&options) {}

  const ShownPaper& paper() const { return paper_; }

  // Judges as far as the evidence reaches. Returns what is needed next, or nothing when the judge has finished.
  std::optional<EvidenceQuestion> Continue(const PaperEvidence& evidence);
  // Forgets all findings. Call this when the post has lost or gained its connection.
  void Restart();

  bool has_finished() const { return outcome_.has_value(); }
  const std::optional<ProvedStatus>& proved() const { return found_.proved; }
  // Joins the parts, after the judge has finished. An error means that the check could not be made.
  absl::StatusOr<CheckedPaper> TakeVerdict();

 private:
  ShownPaper paper_;
  const CheckOptions* options_;
  size_t steps_done_ = 0;
  Judgement found_;
  std::optional<absl::Status> outcome_;
};

}  // namespace symbolon
