#pragma once
// Operations that ask other states about people by blind look-up. They use the issuers' daily budgets.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/core/table_view.h"
#include "app/verifying/papers.h"
#include "client/verify/lookup_summary.h"
#include "office/travellers/check_list.h"

namespace symbolon::app {

// Says who is asked, and how. In `issuer` and `by`, commas separate names, too.
struct LookUpRequest {
  std::vector<std::string> issuer{};
  std::string type{};
  std::vector<std::string> by{};  // look-up profiles, which are tried in order; empty: "strict"
  std::string purpose{};
  bool linearizable = false;
  bool exact = false;  // as in LookupWish

  // Converts the request to a LookupWish that has no people yet. Fails with InvalidArgument if it could find nobody.
  absl::StatusOr<LookupWish> Wish() const;
};

struct LookUpPerson : LookUpRequest {
  static constexpr Policy kPolicy{"lookup", Right::kLookUp, Audit::kLookUp, kIsUrgent};
  std::vector<std::string> words{};  // ATTRIBUTE=VALUE
  SYMBOLON_FIELDS(words, issuer, type, by, purpose);
  struct Reply : OwnJson {
    std::vector<LookupFinding> findings{};  // one for each issuer
    bool of_certificate = false;
    std::set<std::string> unchecked{};  // as UncheckedLines
    bool may_have_two_names = false;    // nobody was found, but the profile one_family_name would ask more
    Json json() const;
    ExitCode exit_code() const { return ExitCodeOf(SumUp(findings)); }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

inline constexpr char kBadLine[] = "bad_line";

// Looks up many people at one issuer, as a visa desk does overnight. If the table leaves open how it is to be read,
// InvalidArgument has the questions, and nobody is looked up.
struct LookUpTable : LookUpRequest {
  static constexpr Policy kPolicy{"lookup table", Right::kLookUp, Audit::kLookUp, kIsUrgent};
  std::string file{};  // CSV or xlsx
  // A CSV file of line, answer and attestation. What has an answer there is not asked again.
  std::string answers{};
  std::vector<std::string> said{};  // answers to questions about the table, as QUESTION=ANSWER
  std::function<void(const office::Question&)> on_question = [](const office::Question&) {};
  struct Mistake {
    uint64_t line = 0;
    std::string why;  // never quotes a value
    SYMBOLON_FIELDS(line, why);
  };
  struct Transliterated {
    uint64_t line = 0;
    std::string asked_as;
    SYMBOLON_FIELDS(line, asked_as);
  };
  struct Reply {
    bool ok = false;
    TableAccountView table;
    uint64_t people = 0;
    uint64_t before = 0;          // answered by earlier calls
    uint64_t one = 0;             // one valid record
    uint64_t other = 0;           // nobody, several, or one that is not valid
    uint64_t not_searchable = 0;  // part of `other`: not found, and the issuer has untagged records
    uint64_t bad = 0;             // something is wrong in this line, or too little is known
    uint64_t not_answered = 0;    // the daily quota is used up, or the issuer's node is down: call again
    std::map<std::string, uint64_t> totals;      // by answer, with what earlier calls have answered
    std::vector<Mistake> mistakes;               // what is wrong in the first bad lines
    Omittable<std::set<std::string>> unchecked;  // as UncheckedLines, if certificates are checked
    Omittable<std::string> validity;             // what no answer shows, as ValidityOf says it
    // These sum up the LookupFindings of this call.
    uint64_t queries = 0;
    uint64_t further_queries = 0;
    std::vector<uint64_t> respelled;  // line numbers
    std::vector<Transliterated> transliterated;
    bool sibling_may_match = false;
    std::set<uint64_t> spellings_left_out;  // line numbers, including those of earlier calls
    SYMBOLON_FIELDS(ok, table, people, before, one, other, not_searchable, bad, not_answered, totals,
                    mistakes, unchecked, validity, queries, further_queries, respelled, transliterated,
                    sibling_may_match, spellings_left_out);
    ExitCode exit_code() const { return ok ? kOk : kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks the passport numbers of a passenger or crew list.
struct CheckTravellers : CheckRequest {
  static constexpr Policy kPolicy{"travellers", Right::kVerify, Audit::kLookUp, kIsUrgent};
  std::vector<File> words{};                                      // the files of one list
  std::vector<std::string> answer{};                              // QUESTION=ANSWER
  std::function<absl::StatusOr<office::TravellerList>()> read{};  // if set, it replaces ReadList
  bool incomplete = false;                                        // parts of a PAXLST may be missing
  bool count = false;                                             // only counts the queries, and sends none
  bool yes = false;
  // Receives what the check will cost, before that is confirmed. An error ends the call.
  std::function<absl::Status(const office::ListPlan&)> on_plan{};
  std::string visa_for{}, on{};  // With a destination, its eVisas are checked too, as in VisasRequest.
  SYMBOLON_MORE_FIELDS(CheckRequest, words, answer, incomplete, count, yes, visa_for, on);
  struct Reply : OwnJson {
    office::TravellerList list{};
    std::optional<office::ListPlan> plan{};  // none while the list has open questions
    std::optional<std::vector<office::CheckedTraveller>> checked{};
    std::string visa_for{}, on{};
    Json json() const;
    ExitCode exit_code() const;
  };
  absl::StatusOr<office::TravellerList> ReadList() const;
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
