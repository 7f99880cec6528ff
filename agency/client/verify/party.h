#pragma once
// Judges all papers of a traveller or a family, a "party", together (docs/specification/verdicts.md#several-papers).
// The verdict depends on the set of papers alone, and neither on their order nor on repetitions.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "client/judge/check_options.h"
#include "client/judge/checked_paper.h"

namespace symbolon {

// One thing that was read.
struct PartyPaper {
  std::string text{};  // This is a code, a document or a machine-readable zone. With a chip, it may be empty.
  ChipFiles chip{};
  bool compares_holder = false;  // This asks for CheckOptions::compares_holder for this paper alone.
  // If nothing could be read, this is the verdict that says why, and the other members are ignored.
  std::optional<CheckedPaper> unread{};
  // The code is of no known kind, but a file number, say. If its check fails, it is unreadable.
  bool is_foreign = false;
};

// The verdict on one paper, with the passport and the printed zone that belong to it.
struct PartyCheck {
  absl::StatusOr<CheckedPaper> paper;  // An error remains only beside a red verdict.
  std::vector<size_t> places{};  // These are the places of all its parts in the caller's list, ascending.
  // These two are the first places of the paper and of its passport. A companion from the options has none.
  std::optional<size_t> place_of_paper{}, place_of_passport{};
};

struct PartyVerdict {
  std::vector<PartyCheck> checks;  // There is at least one. They are in the order of the caller's list.
  size_t worst = 0;                // This check decides.
  // For each of the caller's papers, this is the worst check that it is a part of.
  std::vector<size_t> check_of;
  // For each of the caller's papers, this is the first place of a paper that repeats it or belongs to it, or its own.
  std::vector<size_t> group_of;
  bool waits_for_passport = false;  // A visa, or a certificate that is to be compared, lacks its passport.

  const CheckedPaper& verdict() const { return *checks[worst].paper; }
  // Returns the place of the document that the verdict's reason is about. A green verdict has none.
  std::optional<size_t> at_fault() const;
};

// Checks each text by itself, as PaperChecker::CheckAll does.
using CheckTexts = absl::FunctionRef<std::vector<absl::StatusOr<CheckedPaper>>(
    const std::vector<std::string_view>& texts, const CheckOptions& options)>;

// The zones and the chip in `options` are stated to belong to the paper, if there is only one. So another person's
// passport makes a visa red. Beside several papers they are further papers. Fails if `papers` is empty, or if a check
// fails and none is red.
absl::StatusOr<PartyVerdict> CheckParty(std::span<const PartyPaper> papers, const CheckOptions& options,
                                        CheckTexts check);

// Returns the deciding check as PaperJson does, with the object "party" of docs/reference/json-output.md.
Json PartyJson(const PartyVerdict& party);

}  // namespace symbolon
