#include "office/publish/proposed_source.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/publish/table_source.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kSameSource = "same:", kNewSource = "new", kNewList = "statuses";

absl::StatusOr<std::set<std::string>> NamesOfSources(Vault* vault, const std::vector<Remembered>& remembered,
                                                     const identity::RecordType& type) {
  std::set<std::string> names;
  for (const Remembered& one : remembered) {
    if (one.mapping.type == &type) names.insert(NameOfMapping(one.mapping));
  }
  return names;
}

// A person knows a source by its last table better than by a name that the program has made up.
absl::Status AddLastTables(Vault& vault, const identity::RecordType& type, Question& question) {
  constexpr size_t kMostPublications = 200;
  ASSIGN_OR_RETURN(const std::vector<Publication> all, Publications(vault).List(0, kMostPublications));
  for (Question::Choice& choice : question.choices) {
    const auto last = std::ranges::find_if(all, [&](const Publication& one) {
      return one.type == &type && one.office == vault.log().office() &&
             choice.answer == std::string(kSameSource) + one.source_name;
    });
    if (last != all.end()) choice.reads = last->name;
  }
  return absl::OkStatus();
}

// The checksum keeps apart the sources of two offices, and two tables that are proposed before either is published.
std::string NewName(const Proposal& proposal, OfficeId office, const std::set<std::string>& taken) {
  std::vector<std::string> headings;
  std::ranges::transform(proposal.table.columns, std::back_inserter(headings), &SampleColumn::written);
  for (int attempt = 0;; ++attempt) {
    const Digest hash = Sha256(fmt::format("{} {} {}", office, NameOfAnsweredMapping(headings), attempt));
    std::string name =
        fmt::format("{} {} {}", absl::StrReplaceAll(std::string(proposal.type->name), {{"_", " "}}),
                    proposal.only_statuses ? "list" : "register", ToHex(hash).substr(0, 8));
    if (!taken.contains(name)) return name;
  }
}

// Returns the newest remembered mapping of that source, or null.
const Mapping* MappingOfSource(const std::string& name, const std::vector<Remembered>& remembered,
                               const identity::RecordType& type) {
  const auto found = std::ranges::find_if(remembered, [&](const Remembered& one) {
    return one.mapping.type == &type && NameOfMapping(one.mapping) == name;
  });
  return found == remembered.end() ? nullptr : &found->mapping;
}

bool MayHaveStatuses(const Proposal& proposal) {
  const auto offers_status = [](const Question& question) {
    return question.kind == Question::Kind::kUnused && question.open &&
           std::ranges::any_of(question.choices,
                               [](const auto& one) { return one.answer.starts_with("status:"); });
  };
  return !proposal.statuses.empty() || std::ranges::any_of(proposal.questions, offers_status);
}

// It has no guess without a stated name, because either mistake would hurt.
Question QuestionOfSource(std::set<std::string> sources, const std::string& said,
                          const ProposalOptions& options, const Proposal& proposal) {
  const bool has_name = !options.source.empty();
  Question question{.kind = Question::Kind::kSource,
                    .id = "source",
                    .answer = has_name ? std::string(kNewSource) : "",
                    .is_required = !has_name};
  // A job repeats its answer after that source has become part of the named one.
  sources.insert(proposal.former_sources.begin(), proposal.former_sources.end());
  for (const std::string& name : sources) {
    if (!has_name || IsUnnamed(name)) question.choices.push_back({std::string(kSameSource) + name});
  }
  question.choices.push_back({std::string(kNewSource)});
  if (said == kNewList || MayHaveStatuses(proposal)) question.choices.push_back({std::string(kNewList)});
  return question;
}

std::string SourceAnswerOf(const ProposalOptions& options) {
  return options.answers.contains("source") ? options.answers.at("source") : "";
}

absl::Status NameSource(Vault* vault, const std::vector<Remembered>& remembered,
                        const ProposalOptions& options, Proposal& proposal) {
  if (options.source.empty() && options.before != nullptr) {
    TakeSourceOf(*options.before, proposal);
    return absl::OkStatus();
  }
  const identity::RecordType& type = *proposal.type;
  ASSIGN_OR_RETURN(const std::set<std::string> sources, NamesOfSources(vault, remembered, type));
  const std::string said = SourceAnswerOf(options);
  const std::string same = said.starts_with(kSameSource) ? said.substr(kSameSource.size()) : "";
  std::string name = options.source.empty() && !IsUnnamed(same) ? same : options.source;
  const Mapping* earlier = MappingOfSource(name, remembered, type);
  if (earlier == nullptr) earlier = MappingOfSource(same, remembered, type);
  if (earlier != nullptr) TakeSourceOf(*earlier, proposal);
  if (!said.empty() && same.empty()) proposal.only_statuses = said == kNewList;

  Question question = QuestionOfSource(sources, said, options, proposal);
  RETURN_IF_ERROR(question.Take(options.answers));
  if (!question.open || (!sources.empty() && !sources.contains(name) && question.choices.size() > 1)) {
    if (vault != nullptr) RETURN_IF_ERROR(AddLastTables(*vault, type, question));
    proposal.questions.push_back(std::move(question));
  }
  if (IsUnnamed(same) && std::ranges::count(proposal.former_sources, same) == 0)
    proposal.former_sources.push_back(same);
  if (name.empty())
    name = NewName(proposal, vault != nullptr ? vault->log().office() : kWholeAgency, sources);
  proposal.source = std::move(name);
  proposal.version = kNewestMappingVersion;
  return absl::OkStatus();
}

}  // namespace

absl::Status CheckNameOfSource(const std::string& name) {
  const bool is_one_line = std::ranges::none_of(name, [](uint8_t c) { return c < ' '; });
  if (is_one_line && name.size() <= 200 && !absl::StripAsciiWhitespace(name).empty() && !IsUnnamed(name))
    return absl::OkStatus();
  return absl::InvalidArgumentError(
      "--source: write a name of your own for the register or list, in one line of at most 200 bytes");
}

void TakeSourceOf(const Mapping& earlier, Proposal& proposal) {
  proposal.version = earlier.version;
  proposal.source = earlier.source;
  //FORMER
  proposal.change_limit = earlier.change_limit;
  proposal.only_statuses = earlier.only_statuses;
}

absl::StatusOr<Proposal> ProposeWithSource(const TableSample& table, ProposalOptions options,
                                           const std::vector<Remembered>& remembered, Vault* vault) {
  options.only_statuses |= SourceAnswerOf(options) == kNewList;
  ASSIGN_OR_RETURN(Proposal proposal, ProposeMapping(table, options));
  RETURN_IF_ERROR(NameSource(vault, remembered, options, proposal));
  // The sources depend on the record type, and the needed attributes on the source.
  if (proposal.only_statuses != options.only_statuses) {
    options.only_statuses = proposal.only_statuses;
    ASSIGN_OR_RETURN(proposal, ProposeMapping(table, options));
    RETURN_IF_ERROR(NameSource(vault, remembered, options, proposal));
  }
  AddAnsweredWords(options.answers, proposal);
  return proposal;
}

}  // namespace symbolon::office
