#include "office/travellers/check_list.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/file_source.h"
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

CheckedDocument WithFinding(const ListedDocument& document, passports::Finding finding) {
  CheckedDocument checked{.document = document, .reason = passports::OutcomeName(finding.outcome)};
  switch (finding.outcome) {
    case passports::Outcome::kValid:
    case passports::Outcome::kNumberOnly:
      checked.answer = document.is_expiry_unclear ? ListAnswer::kNotChecked : ListAnswer::kNumberMatches;
      if (document.is_expiry_unclear) checked.reason = "unclear_expiry";
      break;
    case passports::Outcome::kExpired:
      checked.answer = ListAnswer::kExpired;
      break;
    case passports::Outcome::kRevoked:
    case passports::Outcome::kSuspended:
      checked.answer = ListAnswer::kNotValid;
      break;
    case passports::Outcome::kNotRegistered:
      checked.answer = ListAnswer::kNotFound;
      break;
    case passports::Outcome::kNotAsked:
      checked.reason = passports::WhyName(finding.why);
      break;
    case passports::Outcome::kNoMember:
      break;
  }
  checked.finding = std::move(finding);
  return checked;
}

CheckedDocument WithoutPassport(const Traveller& traveller) {
  if (!traveller.documents.empty()) return {.document = traveller.documents[0], .reason = "no_passport"};
  return {.reason = traveller.row_damaged ? "bad_row" : "no_document"};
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
  for (const Traveller& traveller : list.travellers) {
    for (const ListedDocument& document : traveller.documents) {
      if (IsAskedFor(document)) all.push_back({document.state, document.number, document.expiry});
    }
  }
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

bool CheckedTraveller::has_problem() const {
  return answer < ListAnswer::kNotChecked || has_bad_visa ||
         std::ranges::any_of(documents, [](const CheckedDocument& one) {
           return one.shared || one.finding.expired || one.finding.contrary;
         });
}

std::vector<CheckedTraveller> SortFindings(const TravellerList& list,
                                           std::vector<passports::Finding> findings) {
  std::map<std::pair<std::string, std::string>, std::set<std::string>> holders;
  for (const Traveller& traveller : list.travellers) {
    for (const ListedDocument& document : traveller.documents) {
      if (IsAskedFor(document)) holders[{document.state, document.number}].insert(Folded(traveller.name));
    }
  }
  std::vector<CheckedTraveller> all;
  size_t next = 0;
  for (const Traveller& traveller : list.travellers) {
    CheckedTraveller checked{.index = all.size()};
    for (const ListedDocument& document : traveller.documents) {
      if (IsAskedFor(document)) {
        checked.documents.push_back(WithFinding(document, std::move(findings.at(next++))));
        checked.documents.back().shared = holders[{document.state, document.number}].size() > 1;
      } else if (document.kind == ListedDocument::Kind::kPassport) {
        checked.documents.push_back({.document = document, .reason = WhyNotAskedFor(document)});
      }
    }
    if (checked.documents.empty()) checked.documents.push_back(WithoutPassport(traveller));
    std::ranges::stable_sort(checked.documents, {}, &CheckedDocument::answer);
    checked.answer = checked.documents[0].answer;
    all.push_back(std::move(checked));
  }
  // Among hundreds from states that are no members, those whom the officer can still check must not be lost.
  std::ranges::stable_sort(all, {}, [](const CheckedTraveller& one) {
    return std::tuple(!one.has_problem(), one.answer,
                      one.documents[0].finding.outcome == passports::Outcome::kNoMember);
  });
  return all;
}

void AddVisas(const TravellerList& list, const std::vector<std::optional<visas::VisaAnswer>>& answers,
              std::vector<CheckedTraveller>& checked) {
  for (CheckedTraveller& one : checked) {
    one.visa = answers[one.index];
    const bool names_visa = std::ranges::count(list.travellers[one.index].documents,
                                               ListedDocument::Kind::kVisa, &ListedDocument::kind) > 0;
    one.has_bad_visa =
        one.visa && one.visa->answer == visas::kAskTheState && (names_visa || !one.visa->reason.empty());
  }
  std::ranges::stable_sort(checked, {}, [](const CheckedTraveller& one) { return !one.has_problem(); });
}

absl::StatusOr<std::vector<CheckedTraveller>> CheckTravellers(const TravellerList& list,
                                                              passports::AskOptions options,
                                                              PaperChecker& checker,
                                                              const Observer& observer) {
  RETURN_IF_ERROR(CheckNoOpenQuestions(list));
  std::vector<size_t> holders,
      open;  // of each passport; the passports of each traveller that have no finding yet
  for (const Traveller& traveller : list.travellers) {
    const auto count = static_cast<size_t>(std::ranges::count_if(traveller.documents, IsAskedFor));
    holders.insert(holders.end(), count, open.size());
    open.push_back(count);
  }
  auto done = static_cast<uint64_t>(std::ranges::count(open, 0U));
  observer.progress(done, open.size());
  options.on_finding = [&, tell = options.on_finding](size_t index, const passports::Finding& finding) {
    tell(index, finding);
    if (--open[holders[index]] == 0) observer.progress(++done, open.size());
  };
  ASSIGN_OR_RETURN(std::vector<passports::Finding> findings,
                   checker.CheckPassports(PassportsToAsk(list), options));
  return SortFindings(list, std::move(findings));
}

}  // namespace symbolon::office
