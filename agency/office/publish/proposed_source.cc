#include "office/publish/proposed_source.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/publish/table_source.h"
#include "office/vault/cases/cases.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kSameSource = "same:", kNewSource = "new", kNewList = "statuses";

struct EarlierSource {
  std::string name{}, last_table{};
  const Mapping* mapping = nullptr;           // the newest remembered one, if any
  std::vector<std::string> former_sources{};  // A mapping states these to continue an unnamed source.
};
using EarlierSources = std::vector<EarlierSource>;

const EarlierSource* FindEarlier(const EarlierSources& all, const std::string& name) {
  const auto found = std::ranges::find(all, name, &EarlierSource::name);
  return found == all.end() ? nullptr : &*found;
}

// The publications of early releases do not name their source, so the remembered mappings may add some.
absl::StatusOr<EarlierSources> ListEarlierSources(Vault& vault, const std::vector<Remembered>& remembered,
                                                  const identity::RecordType& type) {
  ASSIGN_OR_RETURN(const std::vector<OfficeSource> listed, SourcesOfOffice(vault, type));
  EarlierSources all;
  for (const OfficeSource& one : listed) {
    all.push_back({one.name, one.last_table});
    if (IsUnnamed(one.name)) all.back().former_sources = {one.name};
  }
  for (const Remembered& one : remembered) {
    if (one.mapping.type->name != type.name) continue;
    ASSIGN_OR_RETURN(const std::vector<std::string> names, NamesToContinue(vault, one.mapping));
    if (names.empty()) continue;
    auto source = std::ranges::find(all, names.front(), &EarlierSource::name);
    if (source == all.end()) source = all.insert(source, {names.front()});
    if (source->mapping != nullptr) continue;
    source->mapping = &one.mapping;
    if (IsUnnamed(names.front())) source->former_sources = names;
  }
  return all;
}

// Returns a name such as "birth register 5f0c21ab". Its checksum differs with the office, and with `key`.
std::string MadeUpSourceName(const Proposal& proposal, OfficeId office, const std::string& key) {
  return fmt::format("{} {} {}", absl::StrReplaceAll(std::string(proposal.type->name), {{"_", " "}}),
                     proposal.only_statuses ? "list" : "register",
                     ToHex(Sha256(fmt::format("{} {}", office, key))).substr(0, 8));
}

// The headings keep two tables apart that are proposed before either is published.
std::string UnusedSourceName(const Proposal& proposal, OfficeId office, const EarlierSources& taken) {
  std::vector<std::string> headings;
  std::ranges::transform(proposal.table.columns, std::back_inserter(headings), &SampleColumn::written);
  for (std::string key = NameOfAnsweredMapping(headings);; key += '+') {
    std::string name = MadeUpSourceName(proposal, office, key);
    if (FindEarlier(taken, name) == nullptr) return name;
  }
}

bool MayHaveStatuses(const Proposal& proposal) {
  const auto offers_status = [](const Question& question) {
    return question.kind == Question::Kind::kUnused && question.open &&
           std::ranges::any_of(question.choices,
                               [](const auto& one) { return one.answer.starts_with("status:"); });
  };
  return !proposal.statuses.empty() || std::ranges::any_of(proposal.questions, offers_status);
}

std::string SourceAnswerOf(const ProposalOptions& options) {
  return options.answers.contains("source") ? options.answers.at("source") : "";
}

// Without a stated name it has no guess, because either mistake would hurt. With one, only unnamed sources can be meant.
Question QuestionOfSource(const EarlierSources& sources, const ProposalOptions& options,
                          const Proposal& proposal) {
  const bool has_name = !options.source.empty();
  Question question{.kind = Question::Kind::kSource,
                    .id = "source",
                    .answer = has_name ? std::string(kNewSource) : "",
                    .is_required = !has_name};
  for (const EarlierSource& one : sources) {
    if (!has_name || IsUnnamed(one.name))
      question.choices.push_back({std::string(kSameSource) + one.name, one.last_table});
  }
  question.choices.push_back({std::string(kNewSource)});
  if (SourceAnswerOf(options) == kNewList || MayHaveStatuses(proposal))
    question.choices.push_back({std::string(kNewList)});
  return question;
}

// A job repeats its answer every night, also after the unnamed source has got the job's name.
absl::StatusOr<bool> IsTakenOver(Vault* vault, const std::string& former, const ProposalOptions& options,
                                 const identity::RecordType& type) {
  if (vault == nullptr || options.source.empty() || !IsUnnamed(former)) return false;
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(*vault, type));
  return SourceNamed(former, known).HasName(options.source);
}

// An unnamed source gets a name, because each edit of its mapping would make it another one.
absl::Status ContinueSourceOf(Vault* vault, const Mapping& before, Proposal& proposal) {
  proposal.TakeSourceOf(before);
  if (!IsUnnamed(before.source)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<std::string> names,
                   vault != nullptr ? NamesToContinue(*vault, before) : std::vector<std::string>());
  if (!names.empty() && !IsUnnamed(names.front())) {
    proposal.source = names.front();
  } else {
    proposal.source =
        MadeUpSourceName(proposal, vault != nullptr ? vault->log().office() : kWholeAgency, before.source);
    proposal.former_sources = names;
  }
  return absl::OkStatus();
}

absl::Status NameSource(Vault* vault, const std::vector<Remembered>& remembered,
                        const ProposalOptions& options, Proposal& proposal) {
  if (options.source.empty() && options.before != nullptr)
    return ContinueSourceOf(vault, *options.before, proposal);
  ASSIGN_OR_RETURN(EarlierSources sources, vault != nullptr
                                               ? ListEarlierSources(*vault, remembered, *proposal.type)
                                               : EarlierSources());
  const std::string said = SourceAnswerOf(options);
  const std::string same = said.starts_with(kSameSource) ? said.substr(kSameSource.size()) : "";
  ASSIGN_OR_RETURN(const bool is_taken_over, IsTakenOver(vault, same, options, *proposal.type));
  if (is_taken_over) sources.push_back({.name = same, .former_sources = {same}});
  Question question = QuestionOfSource(sources, options, proposal);
  RETURN_IF_ERROR(question.Take(options.answers));

  const EarlierSource *const named = FindEarlier(sources, options.source), *const chosen =
                                                                               FindEarlier(sources, same);
  if (!question.open || (!sources.empty() && named == nullptr && question.choices.size() > 1))
    proposal.questions.push_back(std::move(question));
  const EarlierSource* const earlier = named != nullptr ? named : chosen;
  if (earlier != nullptr && earlier->mapping != nullptr) proposal.TakeSourceOf(*earlier->mapping);
  if (!said.empty() && same.empty()) proposal.only_statuses = said == kNewList;
  for (const std::string& former : chosen != nullptr ? chosen->former_sources : std::vector<std::string>()) {
    if (std::ranges::count(proposal.former_sources, former) == 0) proposal.former_sources.push_back(former);
  }
  proposal.source = options.source.empty() && !IsUnnamed(same) ? same : options.source;
  if (proposal.source.empty())
    proposal.source =
        UnusedSourceName(proposal, vault != nullptr ? vault->log().office() : kWholeAgency, sources);
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Proposal> ProposeWithSource(const TableSample& table, ProposalOptions options,
                                           const std::vector<Remembered>& remembered, Vault* vault,
                                           std::optional<Proposal> known) {
  options.only_statuses |= SourceAnswerOf(options) == kNewList;
  const bool is_known = known && known->only_statuses == options.only_statuses;
  ASSIGN_OR_RETURN(Proposal proposal, is_known ? *std::move(known) : ProposeMapping(table, options));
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
