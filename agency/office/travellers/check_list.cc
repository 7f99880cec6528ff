#include "office/travellers/check_list.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

#include "base/status_macros.h"
#include "client/files.h"
#include "identity/travel_documents.h"
#include "office/publish/file_source.h"
#include "office/travellers/list_visas.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

// At most `most` bytes of the file.
absl::StatusOr<Bytes> StartOfListFile(const std::string& path, size_t most) {
  constexpr size_t kPiece = size_t{64} << 10;
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(path));
  const TableFile file = source->AsTable();
  Bytes bytes;
  for (size_t count = 1; count > 0 && bytes.size() < most;) {
    const size_t size = bytes.size();
    bytes.resize(std::min(most, size + kPiece));
    ASSIGN_OR_RETURN(count, file.read(size, bytes.data() + size, bytes.size() - size));
    bytes.resize(size + count);
  }
  return bytes;
}

absl::Status CheckNoOpenQuestions(const TravellerList& list) {
  return list.HasOpenQuestions() ? absl::FailedPreconditionError("the list has open questions")
                                 : absl::OkStatus();
}

// Empty if it is asked. The number of a card or a visa could be that of somebody's passport, so only passports are.
std::string_view WhyNotAskedFor(const ListedDocument& document) {
  if (document.kind != ListedDocument::Kind::kPassport) return "no_passport";
  if (document.number.empty()) return "bad_number";
  if (document.state.empty() && document.is_state_unclear) return "unclear_state";
  if (document.state.empty()) return document.written_state.empty() ? "no_state" : "unknown_state";
  return "";
}

bool IsAskedFor(const ListedDocument& document) {
  return WhyNotAskedFor(document).empty();
}

struct AskedDocument {
  const ListedDocument* document;
  size_t traveller;
};

// A quota may run out, so the less likely of two readings waits until all other rows have been asked for.
std::vector<AskedDocument> InOrderOfAsking(const TravellerList& list) {
  std::vector<AskedDocument> certain, doubtful;
  for (size_t i = 0; i < list.travellers.size(); ++i) {
    const std::vector<ListedDocument>& documents = list.travellers[i].documents;
    const std::optional<SecondReading>& second = list.travellers[i].second_reading;
    for (const ListedDocument& document : documents) {
      const bool is_doubted =
          second && second->is_evident && second->has_first && &document == documents.data();
      if (IsAskedFor(document)) (is_doubted ? doubtful : certain).push_back({&document, i});
    }
    if (second && IsAskedFor(second->document))
      (second->is_evident ? certain : doubtful).push_back({&second->document, i});
  }
  certain.insert(certain.end(), doubtful.begin(), doubtful.end());
  return certain;
}

CheckedDocument WithFinding(const ListedDocument& document, passports::Finding finding) {
  CheckedDocument checked{.document = document, .reason = passports::OutcomeName(finding.outcome)};
  // A list has no zones, so a valid record confirms only the number.
  const JoinedVerdict verdict = Join({passports::JudgeFinding({}, finding)});
  const bool matches =
      verdict->reason == PaperReason::kAccepted || verdict->reason == PaperReason::kNumberOnly;
  if (verdict->answer() == identity::Answer::kNotVerified) {
    checked.answer = ListAnswer::kNotValid;
  } else if (finding.outcome == passports::Outcome::kExpired) {
    checked.answer = ListAnswer::kExpired;
  } else if (matches && document.is_expiry_unclear) {
    checked.reason = "unclear_expiry";
  } else if (matches) {
    checked.answer = ListAnswer::kNumberMatches;
  } else if (verdict->reason == PaperReason::kNotRegistered) {
    checked.answer = ListAnswer::kNotFound;
  } else if (finding.outcome == passports::Outcome::kNotAsked) {
    checked.reason = passports::WhyName(finding.why);
  }
  if (finding.record && finding.record->facts && finding.record->facts->trait != identity::kPassportKind)
    checked.doubt = finding.record->facts->trait;
  checked.finding = std::move(finding);
  return checked;
}

// Tells whether an office that offers this check has given no usable answer.
bool LacksAnswer(const CheckedDocument& checked) {
  using passports::Why;
  const Why why = checked.finding.why;
  return checked.finding.outcome == passports::Outcome::kNotAsked && why != Why::kNone &&
         why != Why::kNoOffice && why != Why::kNoKey && why != Why::kNotPermitted;
}

// A problem always counts, and a missing answer withholds a match. Only an evident second reading can also match, in
// place of a first one that has led to no record.
void JoinSecondReading(const Traveller& traveller, CheckedDocument second,
                       std::vector<CheckedDocument>& lines) {
  const SecondReading& reading = *traveller.second_reading;
  const bool has_first = reading.has_first && traveller.documents[0].kind == ListedDocument::Kind::kPassport;
  const bool has_same_number = has_first && lines[0].document.number == second.document.number;
  if (has_same_number && !second.document.state.empty() && lines[0].document.state == second.document.state) {
    if (!second.finding.expired || lines[0].finding.expired) return;
    lines[0] = std::move(second);
    lines[0].doubt = "expiry";
    return;
  }
  const bool first_stands = has_first && (lines[0].finding.record || LacksAnswer(lines[0]) ||
                                          (!has_same_number && lines[0].answer == ListAnswer::kNotFound));
  second.doubt = has_same_number ? "state" : "number";
  if (has_first && reading.is_evident) lines[0].doubt = second.doubt;

  const bool is_problem = second.answer == ListAnswer::kNotValid || second.finding.contrary ||
                          (second.finding.expired && !(has_first && lines[0].finding.expired)) ||
                          (reading.is_evident && second.answer == ListAnswer::kNotFound);
  const bool matches = reading.is_evident && !first_stands && second.finding.record;
  const bool withholds = (LacksAnswer(second) || second.document.state.empty()) &&
                         std::ranges::count(lines, ListAnswer::kNumberMatches, &CheckedDocument::answer) > 0;
  if (!is_problem && !matches && !withholds) return;
  if (has_first && !first_stands && (matches || has_same_number)) lines.erase(lines.begin());
  lines.push_back(std::move(second));
}

CheckedDocument WithoutPassport(const Traveller& traveller) {
  if (!traveller.documents.empty()) return {.document = traveller.documents[0], .reason = "no_passport"};
  return {.reason = traveller.row_damaged ? "bad_row" : "no_document"};
}

// The list alone can show that a passport has expired or is shared, also where no office was asked.
TravellerResult ResultOfPassport(const CheckedDocument& checked) {
  using enum TravellerResult;
  if (checked.answer == ListAnswer::kNotValid) return kNotValid;
  if (checked.answer == ListAnswer::kNotFound) return kNotFound;
  if (checked.answer == ListAnswer::kExpired || checked.finding.expired) return kExpired;
  if (checked.shared || checked.finding.contrary) return kConflict;
  return checked.answer == ListAnswer::kNumberMatches ? kNumberMatches : kNotChecked;
}

// Only the issuer's own clerks get a reason. For anybody else, a revoked eVisa looks like none.
TravellerResult ResultOfVisa(const visas::VisaAnswer& visa, const Traveller& traveller) {
  using enum TravellerResult;
  if (visa.answer == visas::kValid) return kNumberMatches;
  if (visa.answer != visas::kAskTheState) return kNotChecked;
  if (IsRevokedOrSuspended(visa)) return kNotValid;
  if (visa.reason == "expired" || visa.reason == "passport_expired") return kExpired;
  const bool names_visa =
      std::ranges::count(traveller.documents, ListedDocument::Kind::kVisa, &ListedDocument::kind) > 0;
  return names_visa || !visa.reason.empty() ? kVisaNotConfirmed : kNoEvisa;
}

// Among hundreds from states that are no members, those whom the officer can still check must not be lost.
void SortWorstFirst(std::vector<CheckedTraveller>& checked) {
  std::ranges::sort(checked, {}, [](const CheckedTraveller& one) {
    const bool is_of_no_member = one.documents[0].finding.outcome == passports::Outcome::kNoMember;
    return std::tuple(one.result, one.answer, !one.has_problem() && is_of_no_member, one.index);
  });
}

}  // namespace

absl::StatusOr<TravellerList> ReadTravellerFiles(const std::vector<std::string>& paths, ListOptions options) {
  options.today = TimeText(NowMs()).substr(0, sizeof "YYYY-MM-DD" - 1);
  std::deque<Bytes> contents;
  std::vector<ListFile> files;
  size_t left = kMaxListBytes + 1;
  for (const std::string& path : paths) {
    ASSIGN_OR_RETURN(contents.emplace_back(), StartOfListFile(path, left));
    left -= contents.back().size();
    files.push_back({ListedText(std::filesystem::path(path).filename().string()), contents.back()});
  }
  return ReadTravellerList(files, options);
}

bool IsTravellerFile(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return false;
  const absl::StatusOr<Bytes> bytes = StartOfListFile(path, kMaxListBytes);
  return bytes.ok() && IsTravellerList(*bytes);
}

size_t ListPlan::at_most() const {
  size_t sum = 0;
  for (const passports::Queries& one : queries) sum += one.at_most;
  return sum;
}

std::vector<passports::Passport> PassportsToAsk(const TravellerList& list) {
  std::vector<passports::Passport> all;
  for (const auto& [document, traveller] : InOrderOfAsking(list))
    all.push_back({document->state, document->number, document->expiry, "", document->may_be_other_kind});
  return all;
}

absl::StatusOr<ListPlan> PlanListCheck(const TravellerList& list, const std::string& purpose,
                                       PaperChecker& checker) {
  RETURN_IF_ERROR(CheckNoOpenQuestions(list));
  const std::vector<passports::Passport> all = PassportsToAsk(list);
  std::set<std::pair<std::string, std::string>> different;
  for (const passports::Passport& passport : all) different.emplace(passport.issuing_state, passport.number);
  ListPlan plan{.passports = different.size(), .queries = {}};
  ASSIGN_OR_RETURN(plan.queries, checker.CountQueries(all, purpose));
  return plan;
}

ListOutcome OutcomeOfList(const TravellerList& list, const std::vector<CheckedTraveller>& checked) {
  if (std::ranges::any_of(checked, &CheckedTraveller::has_problem)) return ListOutcome::kStop;
  const bool lacks_people = std::ranges::any_of(list.remarks, [](const ListRemark& remark) {
    return remark.code == "incomplete" || remark.code == "total";
  });
  const bool all_match = std::ranges::all_of(
      checked, [](const CheckedTraveller& one) { return one.result == TravellerResult::kNumberMatches; });
  return all_match && !lacks_people ? ListOutcome::kNumbersMatch : ListOutcome::kIncomplete;
}

std::vector<CheckedTraveller> SortFindings(const TravellerList& list,
                                           std::vector<passports::Finding> findings) {
  std::map<std::pair<std::string, std::string>, std::set<std::string>> holders;
  std::map<const ListedDocument*, size_t> places;
  for (const auto& [document, traveller] : InOrderOfAsking(list)) {
    holders[{document->state, document->number}].insert(Folded(list.travellers[traveller].name));
    places.emplace(document, places.size());
  }
  const auto line_of = [&](const ListedDocument& document) {
    if (!IsAskedFor(document))
      return CheckedDocument{.document = document, .reason = WhyNotAskedFor(document)};
    CheckedDocument line = WithFinding(document, std::move(findings.at(places.at(&document))));
    line.shared = holders[{document.state, document.number}].size() > 1;
    return line;
  };
  std::vector<CheckedTraveller> all;
  for (const Traveller& traveller : list.travellers) {
    CheckedTraveller checked{.index = all.size()};
    for (const ListedDocument& document : traveller.documents) {
      if (document.kind == ListedDocument::Kind::kPassport) checked.documents.push_back(line_of(document));
    }
    if (traveller.second_reading)
      JoinSecondReading(traveller, line_of(traveller.second_reading->document), checked.documents);
    if (checked.documents.empty()) checked.documents.push_back(WithoutPassport(traveller));
    std::ranges::stable_sort(checked.documents, {}, &CheckedDocument::answer);
    checked.answer = checked.documents[0].answer;
    checked.result = std::ranges::min(checked.documents | std::views::transform(ResultOfPassport));
    all.push_back(std::move(checked));
  }
  SortWorstFirst(all);
  return all;
}

void AddVisas(const TravellerList& list, const std::vector<std::optional<visas::VisaAnswer>>& answers,
              const std::vector<std::string>& days, std::vector<CheckedTraveller>& checked) {
  for (CheckedTraveller& one : checked) {
    one.visa = answers[one.index];
    one.visa_day = days[one.index];
    if (!one.visa) continue;
    const TravellerResult of_visa = ResultOfVisa(*one.visa, list.travellers[one.index]);
    one.is_decided_by_visa = of_visa < one.result;
    one.result = std::min(one.result, of_visa);
  }
  SortWorstFirst(checked);
}

absl::StatusOr<std::vector<CheckedTraveller>> CheckTravellers(const TravellerList& list,
                                                              passports::AskOptions options,
                                                              PaperChecker& checker,
                                                              const Observer& observer) {
  RETURN_IF_ERROR(CheckNoOpenQuestions(list));
  const std::vector<AskedDocument> asked = InOrderOfAsking(list);
  // Each traveller has this many passports without a finding.
  std::vector<size_t> open(list.travellers.size());
  for (const AskedDocument& one : asked) ++open[one.traveller];
  auto done = static_cast<uint64_t>(std::ranges::count(open, 0U));
  observer.progress(done, open.size());
  options.on_finding = [&, tell = options.on_finding](size_t index, const passports::Finding& finding) {
    tell(index, finding);
    if (--open[asked[index].traveller] == 0) observer.progress(++done, open.size());
  };
  ASSIGN_OR_RETURN(std::vector<passports::Finding> findings,
                   checker.CheckPassports(PassportsToAsk(list), options));
  return SortFindings(list, std::move(findings));
}

}  // namespace symbolon::office
