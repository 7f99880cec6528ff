// The operation LookUpTable of lookups.h.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <span>
#include <sstream>

#include "app/verifying/checking.h"
#include "app/verifying/lookups.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/holders/described_person.h"
#include "client/online/lookup.h"
#include "client/verdict/validity.h"
#include "files/atomic_file.h"
#include "office/certificate/provinces.h"
#include "office/publish/file_source.h"
#include "tables/proposal/people_table.h"

namespace symbolon::app {
namespace {

constexpr size_t kMaxAnswerBytes = size_t{256} << 20;
constexpr size_t kMostMistakesNamed = 20;
constexpr size_t kMostMissesRespelled = 50'000;    // They are kept in memory.
constexpr char kNobodySoFar[] = "not_searchable";  // it is asked for again

struct PersonRow {
  uint64_t line = 0;
  identity::Record person;
};

// The first line of the answers. It says what was asked, because the same lines of another table are other people.
absl::StatusOr<std::string> HeaderFor(const LookUpTable& table, const office::Answers& said,
                                      const LookupWish& wish) {
  ASSIGN_OR_RETURN(const std::unique_ptr<office::FileSource> source, office::FileSource::Open(table.file));
  RETURN_IF_ERROR(source->ReadAll());
  std::string hash = ToHex(source->Finish());
  for (const auto& [id, answer] : said)
    hash = ToHex(View(Sha256(fmt::format("{}\n{}={}", hash, id, answer))));
  return fmt::format("line,answer,attestation,{}:{}:{}:{}\n", wish.issuers[0], wish.type->name,
                     wish.profiles[0]->name, hash.substr(0, 16));
}

// What was answered so far, by line. It is written as a whole, so a call that breaks off leaves no half lines.
class AnswersFile {
 public:
  AnswersFile(std::string file, std::string header) : file_(std::move(file)), header_(std::move(header)) {}

  absl::Status Read() {
    if (!files::FileExists(file_)) return absl::OkStatus();
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file_, kMaxAnswerBytes));
    if (!text.starts_with(header_)) {
      return absl::InvalidArgumentError(
          file_ + ": has the answers to another question, or for another table: name another file");
    }
    std::istringstream in(text.substr(header_.size()));
    for (std::string line; std::getline(in, line);) {
      const size_t comma = std::min(line.find(','), line.size());
      of_[std::strtoull(line.c_str(), nullptr, 10)] = line.substr(comma);
    }
    std::istringstream marked(files::ReadWholeFile(MarksFile(), kMaxAnswerBytes).value_or(""));
    for (uint64_t line = 0; marked >> line;) only_as_typed_.insert(line);
    return absl::OkStatus();
  }

  // The lines whose further spellings were left out. They have a file of their own, because scripts read the columns of this one.
  std::set<uint64_t>& only_as_typed() { return only_as_typed_; }

  bool Has(uint64_t line) const {
    return of_.contains(line) && of_.at(line) != fmt::format(",{},", kNobodySoFar);
  }
  void Add(uint64_t line, std::string_view answer, const std::string& attestation) {
    of_[line] = fmt::format(",{},{}", answer, attestation);
  }

  std::map<std::string, uint64_t> Totals() const {
    std::map<std::string, uint64_t> totals;
    for (const auto& [line, answer] : of_) {
      if (!answer.empty()) ++totals[answer.substr(1, answer.find(',', 1) - 1)];
    }
    return totals;
  }

  absl::Status Write() const {
    if (!only_as_typed_.empty())
      RETURN_IF_ERROR(files::WriteFileAtomically(MarksFile(),
                                                 fmt::format("{}\n", fmt::join(only_as_typed_, "\n")), 0600));
    if (only_as_typed_.empty()) std::remove(MarksFile().c_str());
    std::string text = header_;
    for (const auto& [line, answer] : of_) text += fmt::format("{}{}\n", line, answer);
    return files::WriteFileAtomically(file_, text, 0600);
  }

 private:
  std::string MarksFile() const { return file_ + ".spellings-left-out"; }

  const std::string file_;
  const std::string header_;
  std::map<uint64_t, std::string> of_;
  std::set<uint64_t> only_as_typed_;
};

absl::StatusOr<office::PeopleTable> OpenPeople(const LookUpTable& table, office::FileSource& source,
                                               const LookupWish& wish, const office::Answers& said) {
  const auto provinces = [&](const std::vector<std::string>& names, const std::string&) {
    return office::ProvinceCodes(names, wish.issuers[0].substr(0, wish.issuers[0].find('-')));
  };
  ASSIGN_OR_RETURN(
      office::PeopleTable people,
      office::PeopleTable::Open(source.AsTable(), TypeOfPerson(*wish.type, wish.profiles[0]),
                                AttributesAsked(*wish.type, *wish.profiles[0]), said, provinces));
  std::ranges::for_each(people.open_questions(), table.on_question);
  RETURN_IF_ERROR(office::DemandAnswers(people.open_questions()));
  return people;
}

// Empty if the person can be looked up.
std::string MistakeIn(const office::PeopleTable& people, const absl::StatusOr<identity::Record>& person,
                      const identity::RecordType& type, const identity::LookupProfile& by) {
  if (!people.fault().empty()) return people.fault();
  if (!person.ok()) return std::string(person.status().message());
  if (!identity::LookupInputs(by, *person).empty()) return "";
  return fmt::format("too little: {} needs {}", by.name, fmt::join(AttributesAsked(type, by), ", "));
}

// One question after the other.
class Asker {
 public:
  Asker(const ClientProfile& profile, LookupWish wish, AnswersFile& answers, LookUpTable::Reply& summary)
      : profile_(profile), wish_(std::move(wish)), answers_(answers), summary_(summary) {}

  // Whether it makes sense to go on. If the day's budget is too small for all, as many as possible are asked for.
  absl::StatusOr<bool> Ask(const std::vector<PersonRow>& rows) {
    if (rows.empty()) return true;
    wish_.defers_spellings = true;
    ASSIGN_OR_RETURN(const auto findings, AskAbout(rows));
    for (size_t i = 0; i < rows.size(); ++i) {
      Note(rows[i].line, findings[i]);
      answers_.only_as_typed().erase(rows[i].line);
      if (!findings[i][0].spellings_left_out) continue;
      answers_.only_as_typed().insert(rows[i].line);
      if (misses_.size() < kMostMissesRespelled) misses_.push_back(rows[i]);
    }
    RETURN_IF_ERROR(answers_.Write());
    return findings.back()[0].kind != LookupFinding::Kind::kRefused;
  }

  // Call it after the last row. A failure leaves the answers as typed standing.
  absl::Status AskFurtherSpellings() {
    wish_.defers_spellings = false;
    wish_.before_asking = nullptr;  // These people are in the log already.
    for (std::span<const PersonRow> rest = misses_; !rest.empty() && summary_.not_answered == 0;) {
      const auto rows = rest.first(std::min(rest.size(), api::kMaxLookups));
      rest = rest.subspan(rows.size());
      wish_.left_for_second_round = left_today_;
      const auto findings = AskAbout(rows);
      if (!findings.ok() || (*findings)[0][0].queries == 0) break;
      for (size_t i = 0; i < rows.size(); ++i) Revise(rows[i].line, (*findings)[i]);
      RETURN_IF_ERROR(answers_.Write());
    }
    return absl::OkStatus();
  }

 private:
  absl::StatusOr<std::vector<std::vector<LookupFinding>>> AskAbout(std::span<const PersonRow> rows) {
    wish_.people.clear();
    for (const PersonRow& row : rows) wish_.people.push_back(row.person);
    ASSIGN_OR_RETURN(auto findings, LookUp(profile_, wish_));
    left_today_ = findings[0][0].left_today.value_or(0);
    for (const std::vector<LookupFinding>& one : findings) {
      summary_.queries += one[0].queries;
      summary_.further_queries += one[0].further_queries;
    }
    return findings;
  }

  // A match in a further spelling replaces the miss that was noted.
  void Revise(uint64_t line, const std::vector<LookupFinding>& findings) {
    if (!findings[0].spellings_left_out && findings[0].why.ok()) answers_.only_as_typed().erase(line);
    if (findings[0].records.empty()) return;
    --summary_.other;
    if (!answers_.Has(line)) --summary_.not_searchable;
    std::erase_if(summary_.transliterated, [&](const auto& one) { return one.line == line; });
    Note(line, findings);
  }

  void Note(uint64_t line, const std::vector<LookupFinding>& findings) {
    if (findings[0].respelled) summary_.respelled.push_back(line);
    if (findings[0].sibling_may_match()) summary_.sibling_may_match = true;
    if (!findings[0].asked_as.empty()) summary_.transliterated.push_back({line, findings[0].asked_as});
    const Found found = SumUp(findings);
    if (found == Found::kNotAnswered && !findings[0].incomplete) {
      ++summary_.not_answered;
      return;
    }
    ++(found == Found::kOne ? summary_.one : summary_.other);
    if (findings[0].incomplete) {
      ++summary_.not_searchable;
      return answers_.Add(line, kNobodySoFar, "");
    }
    auto records = findings[0].records;
    // A correction leaves the old version behind.
    if (found == Found::kOne)
      std::erase_if(records, [](const auto& one) { return one.reason != PaperReason::kAccepted; });
    const bool names_it = records.size() == 1 && records[0].facts;
    answers_.Add(line, FoundName(found),
                 names_it ? std::to_string(*records[0].facts->attestation_number) : "");
  }

  const ClientProfile& profile_;
  LookupWish wish_;
  AnswersFile& answers_;
  LookUpTable::Reply& summary_;
  std::vector<PersonRow> misses_;
  uint32_t left_today_ = 0;
};

absl::StatusOr<LookUpTable::Reply> LookUpRows(Context& context, const LookUpTable& table, LookupWish wish) {
  LookUpTable::Reply summary;
  office::Answers said;
  for (const std::string& one : table.said) RETURN_IF_ERROR(office::AddAnswer(one, said));
  ASSIGN_OR_RETURN(const std::unique_ptr<office::FileSource> source, office::FileSource::Open(table.file));
  const identity::RecordType& type = *wish.type;
  const identity::LookupProfile* const by = wish.profiles[0];
  absl::StatusOr<office::PeopleTable> people = OpenPeople(table, *source, wish, said);
  if (!people.ok()) return Annotate(people.status(), table.file);
  ASSIGN_OR_RETURN(std::string header, HeaderFor(table, said, wish));
  AnswersFile answers(table.answers, std::move(header));
  RETURN_IF_ERROR(answers.Read());
  if (by->is_certificate()) summary.unchecked.emplace();
  identity::PresentationFacts undisclosed;
  undisclosed.record_type = &type;
  if (const auto unknown = ValidityOf(undisclosed, 0); !unknown.empty() && by->name != "zone")
    summary.validity.emplace(unknown);
  Asker asker(context.profile(), std::move(wish), answers, summary);
  std::vector<PersonRow> rows;
  bool go_on = true;
  while (true) {
    uint64_t line = 0;
    std::vector<std::string> attributes;
    ASSIGN_OR_RETURN(const bool more, people->Next(line, attributes));
    absl::StatusOr<identity::Record> person = DescribePerson(type, attributes, by);
    if (summary.unchecked) summary.unchecked->merge(UncheckedLines(type, attributes));
    for (std::string& one : attributes) sodium_memzero(one.data(), one.size());
    if (go_on && (!more || rows.size() == api::kMaxLookups)) {
      ASSIGN_OR_RETURN(go_on, asker.Ask(std::exchange(rows, {})));
    }
    if (!more) break;
    context.options().progress("looking up", ++summary.people, 0);
    const std::string mistake = MistakeIn(*people, person, type, *by);
    if (!mistake.empty() && summary.mistakes.size() < kMostMistakesNamed)
      summary.mistakes.push_back({line, mistake});
    if (answers.Has(line)) {
      ++summary.before;
    } else if (!mistake.empty()) {
      ++summary.bad;
      answers.Add(line, kBadLine, "");
    } else if (go_on) {
      rows.push_back({line, *std::move(person)});
    } else {
      ++summary.not_answered;
    }
  }
  RETURN_IF_ERROR(answers.Write());  // bad lines after the last question
  RETURN_IF_ERROR(asker.AskFurtherSpellings());
  summary.table = {people->Account()};
  summary.totals = answers.Totals();
  summary.spellings_left_out = answers.only_as_typed();
  summary.ok = summary.not_answered == 0;
  return summary;
}

}  // namespace

absl::StatusOr<LookUpTable::Reply> LookUpTable::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(LookupWish wish, Wish());
  if (wish.issuers.size() != 1 || wish.profiles.size() != 1)
    return absl::InvalidArgumentError(
        "a table is looked up at one issuer, and in one way: give --issuer and --by once");
  wish.before_asking = LookUpLog(context);
  wish.limits = context.connections().options().post.limits();
  HideRestricted(context, wish);
  return LookUpRows(context, *this, std::move(wish));
}

}  // namespace symbolon::app
