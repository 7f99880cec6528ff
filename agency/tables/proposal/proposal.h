#pragma once
// Proposes a mapping file for a table of which nothing is known. It goes by the names of the columns, in many languages, and
// by what is in them. A person has to look at the result: what is published can never be changed.

#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tables/mapping.h"
#include "tables/proposal/table_sample.h"
#include "tables/text/cell_guess.h"

namespace symbolon::office {

struct ProposedField {
  const identity::Slot* slot = nullptr;
  std::vector<std::string> columns{};  // empty for a constant, or a value of the machine-readable zone
  std::string constant{};
  bool from_mrz = false;
  std::string join = " ";
  std::string format{};  // of a date
  identity::Calendar calendar = identity::Calendar::kGregorian;
  std::string lang{};     // of a name
  Translations values{};  // empty if the column has the codes already
  std::optional<EstimateColumn> year_only_if{};
  bool sure = true;
  std::vector<std::string> placeholders{};  // of this field alone
  bool join_is_guess = false;               // nothing shows that its columns belong together
  bool is_remembered = false;               // it is from ProposalOptions::before
  std::set<std::string> said_values{};      // the texts that it translated there
  std::vector<size_t> questions{};          // positions in Proposal::questions
  std::optional<int> utc_offset{};
  std::optional<bool> remove_titles{};
  bool remove_dit = false;
  std::optional<TimeUnit> unit{};
  bool column_is_guess = false;      // A question asks to confirm the column.
  bool is_only_year = false;         // It is a date of birth, but its heading names the year.
  bool is_guessed_by_cells = false;  // Its heading does not say that the column has this date.
  std::optional<bool> refuse_signs{};
};

struct Proposal {
  TableSample table;  // has personal data
  const identity::RecordType* type = nullptr;
  // The columns fit this type better, but the agency may not issue it. It is usually null.
  const identity::RecordType* forbidden_type = nullptr;
  uint64_t keep_years = 0;  // always a guess: the law of the country decides
  // These four are as in Mapping.
  std::string source{};
  std::vector<std::string> former_sources{};
  std::optional<uint64_t> change_limit{};
  std::vector<StatedAnswer> doubt_answers{};
  bool only_statuses = false;
  std::vector<std::string> placeholders;
  std::vector<ProposedField> fields;  // in slot order
  std::string ef_sod;                 // the column with the chip's security object; empty for none
  std::vector<StatusMapping> statuses;
  bool has_status_table = false;  // as of a Mapping
  KnownColumns known_columns{};   // likewise
  // Every record needs them, but no column seems to have them. A table may lack the date of birth or one name, if a person says so.
  std::vector<const identity::Slot*> missing;
  // Also those that are answered. Until then, the mapping goes by a guess.
  std::vector<Question> questions;

  // nullptr if there is none.
  const ProposedField* FieldFor(const identity::Slot& slot) const;
  const ProposedField* FieldOf(const std::string& column) const;
  bool HasStatusIn(const std::string& column) const;
  const SampleColumn* OnlyColumnOf(const ProposedField& field) const;
  void Add(ProposedField field);
  void Ask(Question question, ProposedField& about);
  // Copies all that `earlier` says about its source.
  void TakeSourceOf(const Mapping& earlier);
};

// A mapping with which the office has published a table.
struct Remembered {
  Mapping mapping;
  // No question was open in it. Version 0.1.0 asked none, so its files may have wrong guesses that nobody has seen.
  bool is_answered = false;
};

struct ProposalOptions {
  std::string record_type;  // empty: it is found by the columns
  std::string country;      // the office's, in alpha-3; empty: it is found by the cells
  FindProvinces find_provinces;
  // What a person says about columns: the attribute, or "" for none. Everything else follows from it as if the column had
  // this name.
  std::map<std::string, std::string> chosen{};
  std::set<std::string, std::less<>> lacking{};  // the attributes that the table is said to lack
  bool Lacks(const identity::Slot& slot) const { return lacking.contains(slot.name); }
  // The same about texts: {attribute, text} and the value.
  std::map<std::pair<std::string, std::string>, std::string> chosen_values{};
  uint64_t keep_years = 0;  // 0: a guess
  // A person gives the answers while they see this very table. A job gives the same ones every night.
  bool is_for_person = false;
  std::string source{};  // It is empty unless the caller states the name.
  // The table is a list of statuses, which needs few attributes.
  bool only_statuses = false;
  // The mapping file with which the office has published such a table before. It counts more than a guess, and less than what
  // is chosen.
  const Mapping* before = nullptr;
  bool before_is_answered = true;  // if not, it may have guesses that nobody was asked about
  // With it, somebody has answered the questions about the type and the unused columns.
  bool HasAccountedFor() const { return before != nullptr && before_is_answered && before->has_status_table; }
  Answers answers{};
  int current_year = 0;  // 0: not known
  // `before` is from 0.3.0, and nothing tells what the columns held when it was answered.
  bool before_covers_all_codes = false;
  // The numbers of the known types that the agency may issue; empty if they are not known. No other type is guessed or offered.
  std::set<uint16_t> issued_types{};
  bool MayIssue(const identity::RecordType& type) const {
    return issued_types.empty() || issued_types.contains(type.type);
  }
};

absl::StatusOr<Proposal> ProposeMapping(TableSample table, const ProposalOptions& given);

// Adds the status words that are answered although the table lacks them.
void AddAnsweredWords(const Answers& answers, Proposal& proposal);

// The mapping file. Comments say what has to be checked or filled in.
std::string MappingText(const Proposal& proposal);

// Returns a guess at the retention period of a record type.
uint64_t UsualYears(const identity::RecordType& type);

}  // namespace symbolon::office
