#include "tests/office/world/guarantees/judge.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "tests/office/world/violation.h"

namespace symbolon::world::guarantees {
namespace {

bool HasCaseAbout(const View& view, int record) {
  return std::ranges::any_of(view.cases, [&](const auto& one) { return one.second.record == record; });
}

// Whether the record's own office has a case with this reason that shows the record.
bool OwnerHasCase(const View& view, int record, const std::string& reason) {
  return std::ranges::any_of(view.cases, [&](const auto& one) {
    const CaseScope& scope = view.scopes.at(one.first);
    return one.second.reason == reason && scope.office == view.records[record].office &&
           scope.records.contains(record);
  });
}

bool IsOnly(const std::string& source, const std::set<std::string>& all) {
  return all.size() == all.count(source) + all.count(kClerkInError);
}

std::string ByClerk(const std::string& ground) {
  return fmt::format("{} {}", kClerk, ground);
}

}  // namespace

bool IsGrave(const std::string& ground) {
  return ground == "fraud" || ground == "death" || ground == "court_order";
}

void Judge::NoteSuspension(int record, const std::string& ground) {
  decisions_[record].suspensions[ByClerk(ground)] = ground;
}

void Judge::NoteReinstatement(int record, const std::string& ground) {
  decisions_[record].suspensions.erase(ByClerk(ground));
}

void Judge::NoteReturn(int record) {
  decisions_[record].revokers.clear();
  decisions_[record].is_overruled_anew = true;
  decisions_[record].refused_returns.clear();
}

void Judge::NoteDuplicate(int duplicate, int survivor) {
  Decisions &ended = decisions_[duplicate], &kept = decisions_[survivor];
  ended.revokers.insert(kClerk);
  ended.survivor = survivor;
  kept.is_restricted |= ended.is_restricted;
  for (const auto& suspension : ended.suspensions) {
    if (suspension.first != kOpenCrvs) kept.suspensions.insert(suspension);
  }
}

void Judge::NoteDismissal(uint64_t id, const std::string& ground, const View& now) {
  const OpenCase& open = view_.cases.at(id);
  half_answered_.erase(id);
  if (open.reason == "duplicate" && now.cases.contains(id) &&
      now.scopes.at(id).office != view_.scopes.at(id).office)
    half_answered_.insert(id);
  if (open.record < 0) return;
  Decisions& decided = decisions_[open.record];
  decided.dismissed.insert(open);
  decided.is_overruled_anew &= open.reason != "ended_in_other_register";
  // A refused answer may have opened this case in place of a job's.
  if (!KnowsRowOf(id) && !open.row.empty()) decided.refused_returns.insert(kClerk);
  if (!KnowsRowOf(id)) return;
  const auto& [job, status] = questions_.at(id);
  if (status == Status::kAbsent) {
    decided.is_refused |= ground == "fraud";
    decided.refused_rows.insert(job.rows.at(open.record).values);
  } else if (status == Status::kRevoked) {
    decided.refused_returns.insert(job.source);
  } else {
    decided.refused_values[job.source] = job.rows.at(open.record).values;
    decided.refused_evidence[job.source] = open.evidence;
  }
}

// A refusal stands, and a second registration exposes no restricted child.
void Judge::CheckPublication(const Job& job, int record, const View& now) {
  Decisions& decided = decisions_[record];
  const Seen& seen = now.records[record];
  Demand(!job.only_statuses, "1: a list of statuses makes an unknown number green; " + seen.title);
  Demand(job.is_clerks_word ||
             (!decided.is_refused && !decided.refused_rows.contains(job.rows.at(record).values)),
         "2: a job publishes a row that a clerk has refused; " + seen.title);
  decided.is_hidden = job.restricts && seen.is_birth;
  const std::string number = seen.ValueOf("personal_number");
  for (int original = 0; original < std::ssize(view_.records); ++original) {
    const Seen& other = view_.records[original];
    if (!seen.is_birth || !other.is_birth || !other.is_restricted || !other.IsLive() || number.empty() ||
        number != other.ValueOf("personal_number"))
      continue;
    Demand(!seen.is_found, "restriction: a look-up finds the copy of a restricted birth; " + seen.title);
    if (other.office == seen.office) {
      decided.is_restricted = decided.is_hidden = true;
    } else if (!decided.was_sent_restricted) {
      Demand(!seen.is_restricted && !job.was_warned,
             "restriction: another office learns of it; " + seen.title);
      Demand(OwnerHasCase(now, original, "duplicate"),
             "restriction: the restricting office does not get the pair; " + seen.title);
    }
  }
}

// A job lifts only its own revocation, and opens a case about any other.
void Judge::CheckReturn(const Job& job, int record, const View& now) {
  Decisions& decided = decisions_[record];
  const Seen& seen = now.records[record];
  const bool may_lift =
      job.again && !job.only_statuses && (IsOnly(job.source, decided.revokers) || job.decides_valid);
  if (seen.status == Status::kRevoked) {
    const bool must_ask = job.again && !job.only_statuses && job.is_applied && !may_lift &&
                          decided.refused_returns.empty() && job.rows.at(record).status == Status::kValid;
    Demand(!must_ask || job.rows.at(record).is_refused || HasCaseAbout(now, record),
           "2: --again meets another's revocation, and opens no case; " + seen.title);
    return;
  }
  if (!job.is_clerks_word) {
    Demand(may_lift, fmt::format("2: a job undoes another's revocation; {}, revoked by {}", seen.title,
                                 decided.revokers));
    Demand(!decided.refused_returns.contains(job.source),
           "2: a job brings back what a clerk has kept revoked; " + seen.title);
  }
  decided.revokers.clear();
  decided.refused_returns.clear();
  decided.survivor.reset();
}

void Judge::CheckChangedValues(const Job& job, int record, const Seen& now) const {
  const Decisions& decided = decisions_[record];
  const Values& row = job.rows.at(record).values;
  for (const std::string& name : ChangedAttributes(view_.records[record], now)) {
    const std::string value = now.ValueOf(name),
                      what = fmt::format("; {}, {} from '{}' to '{}'", now.title, name,
                                         view_.records[record].ValueOf(name), value);
    Demand(row.contains(name), "1: a source changes an attribute that it does not map" + what);
    Demand(row.at(name) == value, "1: a record gets a value that its row does not have" + what);
    if (job.is_clerks_word) continue;
    Demand(!job.only_statuses, "1: a list of statuses changes a value" + what);
    const bool has_stated =
        decided.stated.contains(job.source) && decided.stated.at(job.source).contains(name);
    Demand(!value.empty() || has_stated || job.decides_valid,
           "1: an empty cell removes what its source has never stated" + what);
    const auto refused = decided.refused_values.find(job.source);
    Demand(refused == decided.refused_values.end() || refused->second != row ||
               (decided.refused_evidence.at(job.source).starts_with("conflict") &&
                !absl::StrContains(decided.refused_evidence.at(job.source), "(" + name) &&
                !absl::StrContains(decided.refused_evidence.at(job.source), " " + name)),
           "2: a job takes values that a clerk has refused" + what);
    Demand(!decided.is_adopted || decided.followers.contains(job.source) ||
               (job.decides_valid && HasCaseAbout(view_, record)),
           "2: a job changes a value after an adoption" + what);
    if (job.decides_valid) continue;
    Demand(!decided.only_by_hand.contains(name), "2: a job overwrites a clerk's correction" + what);
    const auto replacer = decided.replacers.find({name, value});
    Demand(replacer == decided.replacers.end() || replacer->second == job.source,
           "2: a job brings back a value that somebody else has replaced" + what);
  }
}

bool Judge::IsTooGrave(const Job& job, int record) const {
  const auto& suspensions = decisions_[record].suspensions;
  return job.ground == "lost" && suspensions.contains(job.source) && IsGrave(suspensions.at(job.source));
}

bool Judge::IsUndisputed(const Job& job, int record) const {
  return IsOnly(job.source, decisions_[record].editors);
}

Values Judge::AwaitedValues(const Job& job, int record, const View& view) const {
  const Decisions& decided = decisions_[record];
  const Seen& seen = view.records[record];
  const Row& row = job.rows.at(record);
  if (!job.is_table || job.only_statuses || !job.corrects || !job.is_read || !seen.IsLive() ||
      !decided.dismissed.empty() || row.is_refused || row.status == Status::kRevoked)
    return {};
  const auto ending = decided.ending_rows.find(job.source);
  if (ending != decided.ending_rows.end() && ending->second == row.cells &&
      !(row.status == Status::kSuspended && decided.suspensions.contains(job.source)))
    return {};  // A clerk has overruled this row.
  // A correction that links the record to an ended or forged one waits in a case, and the guarantees say nothing about that.
  const auto is_hold = [&](const auto& one) {
    return one.second.record == record && !one.second.row.empty() &&
           (one.second.reason == "repeats_ended" || one.second.reason == "rests_on_fraud");
  };
  if (std::ranges::any_of(view.cases, is_hold)) return {};
  Values awaited;
  const auto last = decided.listed.find(job.source);
  for (const auto& [name, value] : row.values) {
    // A row that was held before its record existed has supplied no value.
    const bool was_stated = decided.stated.contains(job.source) && last != decided.listed.end() &&
                            last->second.contains(name) && last->second.at(name) == seen.ValueOf(name);
    if (seen.ValueOf(name) != value && (!value.empty() || was_stated) &&
        !limits_.MayBeKept(job.source, name, value))
      awaited[name] = value;
  }
  return awaited;
}

// The guarantees are no excuse for doing nothing. A correction applies if nobody else has changed a value, and after an adoption it waits.
void Judge::CheckAwaitedValues(const Job& job, int record, const View& now) const {
  const Decisions& decided = decisions_[record];
  const Seen& seen = now.records[record];
  const auto last = decided.listed.find(job.source);
  for (const auto& [name, value] : AwaitedValues(job, record, now)) {
    const std::string what =
        fmt::format("; {}, {} is '{}', and not '{}'", seen.title, name, seen.ValueOf(name), value);
    Demand(!IsUndisputed(job, record), "1: an undisputed correction is not applied" + what);
    const bool is_news = !value.empty() && !decided.replacers.contains({name, value}) &&
                         last != decided.listed.end() && last->second.at(name) != value;
    Demand(!decided.is_adopted || decided.followers.contains(job.source) || !is_news ||
               HasCaseAbout(now, record),
           "2: a change after an adoption opens no case" + what);
  }
}

void Judge::CheckSurvivor(const Job& job, int record, const View& now) const {
  const Decisions& decided = decisions_[record];
  if (!decided.survivor || job.rows.at(record).status != Status::kSuspended ||
      decided.suspensions.contains(job.source))
    return;
  const Seen& kept = now.records[*decided.survivor];
  if (kept.status != Status::kValid || !decisions_[*decided.survivor].dismissed.empty()) return;
  Demand(OwnerHasCase(now, *decided.survivor, "duplicate_ended"),
         "3: a duplicate is suspended, and its survivor gets no case; " + kept.title);
}

bool Judge::RepeatsRowsAbout(const Job& job, const std::set<int>& records) const {
  return std::ranges::all_of(job.rows, [&](const auto& row) {
    const Decisions& decided = decisions_[row.first];
    const bool is_about_them =
        records.contains(row.first) || (decided.survivor && records.contains(*decided.survivor));
    // A suspending row that returns to its list is a new act, if a clerk has lifted its suspension.
    const bool returns = decided.absences.contains(job.source) && !decided.suspensions.contains(job.source);
    return !is_about_them || (!returns && decided.last_rows.contains(job.source) &&
                              decided.last_rows.at(job.source) == row.second);
  });
}

bool Judge::NewlySuspendsDuplicateOf(const Job& job, int survivor) const {
  return std::ranges::any_of(job.rows, [&](const auto& row) {
    const Decisions& decided = decisions_[row.first];
    return decided.survivor == survivor && row.second.status == Status::kSuspended &&
           !decided.suspensions.contains(job.source);
  });
}

void Judge::CheckNewCases(const Job& job, const View& now) {
  for (const auto& [id, open] : now.cases) {
    if (half_answered_.contains(id)) continue;
    // No clerk has dismissed this suspension.
    if (open.reason == "duplicate_ended" && NewlySuspendsDuplicateOf(job, open.record)) continue;
    if (open.record < 0 || (view_.cases.contains(id) && view_.cases.at(id) == open)) continue;
    const Seen& seen = view_.records[open.record];
    const bool is_named = job.rows.contains(open.record);
    // A held row states all its facts. Any other case may have new ones if the job has news about its records.
    if (open.reason == "ended_in_other_register" && decisions_[open.record].is_overruled_anew) continue;
    const std::set<int>& about = now.scopes.at(id).records;
    const bool ends_one = std::ranges::any_of(about, [&](int one) {
      return view_.records[one].status == Status::kValid && now.records[one].status != Status::kValid;
    });
    const bool has_same_facts =
        seen.status == Status::kAbsent ||
        (!ends_one && RepeatsRowsAbout(job, about) &&
         (open.row.empty() || decisions_[open.record].refused_values.contains(job.source)));
    Demand(!has_same_facts || !decisions_[open.record].dismissed.contains(open),
           fmt::format("3: a dismissed case is asked again; {}, {}", seen.title, open.reason));
    if (!open.row.empty() && is_named && !view_.cases.contains(id))
      questions_.emplace(id, Question{job, seen.status});
  }
}

void Judge::NoteRow(const Job& job, int record, const Seen& now) {
  Decisions& decided = decisions_[record];
  const Row& row = job.rows.at(record);
  decided.last_rows.insert_or_assign(job.source, row);
  const bool is_taken =
      std::ranges::all_of(row.values, [&](const auto& one) { return now.ValueOf(one.first) == one.second; });
  if (is_taken || !row.is_refused) decided.listed[job.source] = row.values;
  std::erase_if(decided.refused_values,
                [&](const auto& one) { return one.first == job.source && one.second != row.values; });
  if (now.status == Status::kAbsent) return;
  NoteValues(job.source, record, now);
  std::erase_if(decided.only_by_hand, [&](const std::string& name) {
    return row.values.contains(name) && row.values.at(name) == now.ValueOf(name);
  });
  decided.is_restricted |= job.restricts;
  for (const auto& [name, value] : row.values) {
    if (!value.empty()) decided.stated[job.source].insert(name);
  }
  if (row.values.contains("family_name") && row.values.at("family_name") == now.ValueOf("family_name"))
    decided.followers.insert(job.source);
}

// A refused table lifts nothing. A row with a mistake need not.
void Judge::NoteValidRow(const Job& job, int record, const Seen& now) {
  Decisions& decided = decisions_[record];
  decided.ending_rows.erase(job.source);
  decided.absences.erase(job.source);
  const bool is_in_doubt = job.rows.at(record).is_refused && now.causes == view_.records[record].causes;
  if (!job.is_applied || is_in_doubt) return;
  if (!now.IsProvisionalBy(job.source) || !limits_.MayPrecedeConfirmation(job, record))
    reached_.Note(Reached::kValidRowRestores, decided.suspensions.erase(job.source + kProvisional) > 0);
  if (!IsTooGrave(job, record)) decided.suspensions.erase(job.source);
}

// A suspending row that has left its list is a new act when it returns.
void Judge::NoteAbsences(const Job& job, bool is_whole_run) {
  for (int record = 0; record < std::ssize(decisions_); ++record) {
    Decisions& decided = decisions_[record];
    const auto ending = decided.ending_rows.find(job.source);
    if (!job.rows.contains(record) && ending != decided.ending_rows.end() &&
        ending->second.contains("suspended {"))
      decided.absences[job.source] |= is_whole_run;
  }
}

// A repeated row is no new act.
void Judge::NoteStatus(const Job& job, int record, const View& now) {
  Decisions& decided = decisions_[record];
  const Row& row = job.rows.at(record);
  if (now.records[record].status == Status::kAbsent || !row.status) return;
  decided.doubtful_revokers.erase(job.source);
  if (row.status == Status::kValid) return NoteValidRow(job, record, now.records[record]);
  const auto absence = decided.absences.extract(job.source);
  const Seen &before = view_.records[record], &seen = now.records[record];
  const bool has_acted = seen.status != before.status || seen.causes != before.causes;
  const bool names_another =
      row.values.contains("family_name") &&
      !absl::EqualsIgnoreCase(row.values.at("family_name"), seen.ValueOf("family_name"));
  // A bad row with somebody else's name does not replace what the source has said of a revoked record.
  if (row.is_refused && !before.IsLive() && names_another && decided.ending_rows.contains(job.source)) return;
  const std::string last = job.is_table ? std::exchange(decided.ending_rows[job.source], row.cells) : "";
  // A cell whose published value a clerk has kept makes no other row.
  const bool may_be_same =
      last.starts_with(NameOf(*row.status)) &&
      (limits_.MayHaveKeptValue(job.source, last) || limits_.MayHaveKeptValue(job.source, row.cells));
  const bool is_repeated = job.is_table && (last == row.cells || (may_be_same && !has_acted));
  const bool holds =
      row.status == Status::kRevoked ? !decided.revokers.empty() : decided.suspensions.contains(job.source);
  const bool was_overruled = is_repeated && !holds && before.IsLive();
  const bool returns = absence && (absence.mapped() || has_acted);
  reached_.Note(Reached::kRowReturns, was_overruled && returns);
  if (was_overruled && !returns) {
    Demand(seen.status != Status::kValid || HasCaseAbout(now, record) || !decided.dismissed.empty(),
           "2: a clerk has overruled a row, and its repetition opens no case; " + seen.title);
    return;
  }
  // A spoilt row may no longer be clearly about its record.
  const bool shows_suspension = row.status == Status::kSuspended && seen.IsSuspendedBy(job.source);
  if (row.is_refused && !has_acted && HasCaseAbout(now, record) && !holds && !shows_suspension) return;
  // The queue shows the case of such a row only while its record is valid.
  if (row.is_refused && names_another && row.status == Status::kRevoked && !has_acted && !holds &&
      seen.status == Status::kSuspended) {
    decided.doubtful_revokers.insert(job.source);
    return;
  }
  if (row.status == Status::kRevoked) decided.revokers.insert(job.source);
  if (row.status == Status::kSuspended) decided.suspensions.emplace(job.source, job.ground);
  // The row's own act takes the place of its provisional suspension.
  if (has_acted) decided.suspensions.erase(job.source + kProvisional);
}

void Judge::NoteValues(const std::string& author, int record, const Seen& now) {
  Decisions& decided = decisions_[record];
  const Seen& before = view_.records[record];
  for (const std::string& name : ChangedAttributes(before, now)) {
    decided.authors[name] = author;
    if (before.status == Status::kAbsent) continue;
    decided.editors.insert(author);
    decided.refused_values.clear();
    decided.only_by_hand.erase(name);
    // A gap is no value, so it counts as replaced only while what has filled it stands.
    decided.replacers.erase({name, ""});
    decided.replacers.erase({name, now.ValueOf(name)});
    decided.replacers[{name, before.ValueOf(name)}] = author;
  }
}

// A record has the status that the standing decisions give it, and its papers say so.
void Judge::CheckStatuses(const View& now) const {
  for (size_t record = 0; record < decisions_.size(); ++record) {
    const Decisions& decided = decisions_[record];
    const Seen& seen = now.records[record];
    if (seen.status == Status::kAbsent && view_.records[record].status == Status::kAbsent) continue;
    const Status expected = !decided.revokers.empty()      ? Status::kRevoked
                            : !decided.suspensions.empty() ? Status::kSuspended
                                                           : Status::kValid;
    const char* const fault = seen.status > expected ? "1: a record stays red although every cause is lifted"
                              : view_.records[record].status >= expected
                                  ? "2: a suspension is lifted by somebody who may not"
                                  : "1: a suspension or revocation is not applied";
    Demand(seen.status == expected,
           fmt::format("{}; {} is {}, with the suspensions {} and revocations {}", fault, seen.title,
                       NameOf(seen.status), decided.suspensions, decided.revokers));
    Demand(seen.status != Status::kValid || decided.doubtful_revokers.empty() || !decided.dismissed.empty() ||
               HasCaseAbout(now, static_cast<int>(record)),
           "1: a revoking row leaves its record green without a case; " + seen.title);
    Demand(seen.paper == expected && (expected == Status::kValid || !seen.is_found_green),
           "a paper differs from its record; " + seen.title);
    Demand(seen.is_restricted || !decided.is_restricted,
           "restriction: a record is not restricted; " + seen.title);
    Demand(!seen.is_found || !decided.is_hidden,
           "restriction: a look-up finds a birth that came restricted; " + seen.title);
  }
}

void Judge::SeeAfterClerk(const View& now) {
  for (int record = 0; record < std::ssize(decisions_); ++record) {
    NoteValues(kClerk, record, now.records[record]);
    decisions_[record].only_by_hand.merge(ChangedAttributes(view_.records[record], now.records[record]));
  }
  CheckStatuses(now);
  limits_.SeeAfterClerk(view_, now);
  view_ = now;
}

void Judge::SeeAfterUndoing(const Job& job, const Memory& before, const View& now) {
  for (const auto& [record, row] : job.rows) {
    Demand(now.records[record].values == before.view.records[record].values,
           "an undoing does not restore a value; " + now.records[record].title);
    Decisions& decided = decisions_[record] = before.decisions[record];
    // A provisional suspension returns as an ordinary one, unless the run may have been its confirmed table.
    const bool may_end = row.status != Status::kValid && before.limits.MayAwaitTable(job.source, record);
    if (!now.records[record].IsProvisionalBy(job.source) &&
        decided.suspensions.erase(job.source + kProvisional) > 0 &&
        (!may_end || now.records[record].IsSuspendedBy(job.source)))
      decided.suspensions.emplace(job.source, "");
    // The source has still sent that row, and has stated those of its values that the record had anyway.
    for (const auto& [name, value] : FilledIn(row.values)) {
      if (now.records[record].ValueOf(name) == value) decided.stated[job.source].insert(name);
    }
    if (row.status == Status::kSuspended) decided.absences.erase(job.source);
    // A row whose suspension is undone is a new act when it comes again, also if it had only returned to its list.
    if (view_.records[record].IsSuspendedBy(job.source) && !now.records[record].IsSuspendedBy(job.source))
      decided.ending_rows.erase(job.source);
    std::erase_if(decided.ending_rows,
                  [&](const auto& one) { return one.first == job.source && one.second != row.cells; });
  }
  CheckStatuses(now);
  limits_.NoteUndoing(job);
  limits_.SeeAfterClerk(view_, now);
  view_ = now;
}

void Judge::SeeAfterAccepting(uint64_t id, const View& now) {
  const Job asked = questions_.at(id).job;
  const int record = view_.cases.at(id).record;
  SeeAfterJob({.source = asked.source,
               .rows = {{record, {asked.rows.at(record).values}}},
               .restricts = asked.restricts,
               .is_clerks_word = true},
              now);
}

void Judge::SeeAfterDoubtfulTable(const Job& job, const View& now) {
  if (job.is_held) return SeeAfterHeldTable(job, now);
  const auto& [record, row] = *job.rows.begin();
  for (size_t one = 0; one < decisions_.size(); ++one) {
    Demand(now.records[one].values == view_.records[one].values,
           "1: a doubtful table changes a value; " + now.records[one].title);
  }
  for (const auto& [name, value] : FilledIn(row.values)) decisions_[record].stated[job.source].insert(name);
  NoteStatus(job, record, now);
  NoteAbsences(job, /*is_whole_run=*/false);
  limits_.SeeAfterJob(job, {}, view_, now);
  CheckStatuses(now);
  view_ = now;
}

void Judge::SeeAfterJob(const Job& job, const View& now) {
  if (job.is_held) return SeeAfterHeldTable(job, now);
  for (int record = 0; record < std::ssize(decisions_); ++record) {
    const Seen &before = view_.records[record], &seen = now.records[record];
    if (!job.rows.contains(record)) {
      Demand(seen.status == before.status && seen.values == before.values &&
                 seen.is_restricted == before.is_restricted,
             fmt::format("3: a job changes a record that it does not name; {} is {}", seen.title,
                         NameOf(seen.status)));
      continue;
    }
    decisions_[record].was_sent_restricted |= job.restricts;
    if (before.status == Status::kAbsent) {
      if (seen.status != Status::kAbsent) CheckPublication(job, record, now);
      continue;
    }
    if (before.status == Status::kRevoked) CheckReturn(job, record, now);
    CheckChangedValues(job, record, seen);
    CheckAwaitedValues(job, record, now);
    CheckSurvivor(job, record, now);
  }
  CheckNewCases(job, now);
  for (const auto& [record, row] : job.rows) {
    NoteRow(job, record, now.records[record]);
    NoteStatus(job, record, now);
  }
  if (job.is_table) NoteAbsences(job, job.is_applied && !job.rows.empty());
  limits_.SeeAfterJob(job, {}, view_, now);
  CheckStatuses(now);
  view_ = now;
}

}  // namespace symbolon::world::guarantees
