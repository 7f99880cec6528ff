#include "tests/office/world/border.h"

#include "app/operations/records.h"
#include "app/verifying/lookups.h"
#include "app/verifying/papers.h"
#include "app/verifying/statuses.h"
#include "app/verifying/visas.h"
#include "base/error_reason.h"
#include "identity/present.h"
#include "tests/office/world/violation.h"

namespace symbolon::world {

Verdict AskAboutVisa(Site& issuer, const Values& visa) {
  const visas::VisaQuery passport{visa.at("passport_state"), visa.at("passport_number"),
                                  visa.at("birth_date")};
  const visas::VisaAnswer said = Must(issuer.Ask(app::AnswerVisas{{{passport}}})).visas[0];
  if (said.answer == visas::kValid) return Verdict::kGreen;
  return said.reason.empty() ? Verdict::kAmber : Verdict::kRevoked;
}

std::optional<int> Border::CollectVisa(Site& site, uint64_t attestation) {
  app::ExportRecord request{{.attestation = {app::AttestationNumber(attestation)}}};
  const app::Attributes attributes =
      Must(site.Ask(app::FindRecords{{.attestation = request.attestation}})).records[0].attributes;
  Paper paper{attestation, {attributes.begin(), attributes.end()}};
  paper.number = paper.values.at("visa_number");
  request.returns_text = true;
  request.as = "vds-nc";
  if (site.has_lists) {
    const auto seal = site.Ask(request);  // A suspended visa gets none.
    if (ReasonOf(seal.status()) != "record_not_valid") paper.document = *Must(seal).text;
  }
  const int entry = MarkIn(paper.values).entry;
  papers_[entry].push_back(std::move(paper));
  return entry;
}

std::optional<int> Border::Collect(Site& site, uint64_t attestation, const std::vector<Entry>& entries) {
  app::ExportRecord request{{.attestation = {app::AttestationNumber(attestation)}}};
  request.returns_text = true;
  const auto exported = site.Ask(request);
  if (ReasonOf(exported.status()) == "only_as_seal") return CollectVisa(site, attestation);
  if (!exported.ok()) return std::nullopt;
  const identity::Credential credential = Must(identity::ReadCredential(*exported->text));
  Demand(!credential.statement.signatures.empty(), "a paper needs a network, although all voters answer");
  const app::Attributes attributes = app::AttributesOf(credential.record);
  Paper paper{attestation, {attributes.begin(), attributes.end()}};
  paper.office = site.folder;
  const Entry& entry = entries.at(MarkIn(paper.values).entry);
  std::vector<std::string> names;
  for (const auto& [name, value] : paper.values) names.push_back(name);
  // Like a printed code, it also shows that the record has no end.
  for (const char* const name : {"expiry_date", "dissolution_date", "dissolution_kind"}) {
    if (!paper.values.contains(name) && identity::FindSlot(*credential.record.type, name) != nullptr)
      names.emplace_back(name);
  }
  paper.code = PresentationQrText(Must(Present(credential, names)));
  paper.number = paper.values.at(entry.Key());
  if (paper.number.starts_with("2024")) paper.number.insert(4, " ");
  request.as = "sd-jwt";
  if (site.has_lists) paper.document = *Must(site.Ask(request)).text;
  papers_[entry.id].push_back(std::move(paper));
  return entry.id;
}

const Paper* Border::Newest(const Entry& entry) {
  const std::vector<Paper>& papers = papers_[entry.id];
  return papers.empty() || papers.back().is_of_predecessor ? nullptr : &papers.back();
}

Verdict Border::Verify(const std::string& text, const std::string& passport) {
  app::VerifyPaper request;
  request.text = text;
  request.purpose = kPurpose;
  request.zones = passport;
  request.skip_passport = !passport.empty();  // The passport is an entry of its own, with its own verdict.
  // A status list is otherwise kept for some minutes.
  request.linearizable = text.starts_with("ey") || text.starts_with('{');
  request.prefers_speed = true;
  const identity::PresentationResult result = *Must(post_.Ask(request)).paper.result;
  last_reason_ = result.reason;
  if (result.answer() == identity::Answer::kVerified) return Verdict::kGreen;
  Demand(result.answer() != identity::Answer::kUnreadable, "a paper is unreadable; " + result.part);
  if (result.answer() != identity::Answer::kNotVerified) return Verdict::kAmber;
  return result.facts && result.facts->status == ledger::Status::kSuspended ? Verdict::kSuspended
                                                                            : Verdict::kRevoked;
}

Verdict Border::LookUp(const Entry& entry, State state, const Values& values) {
  if (entry.is_card) return Verify(values.at("mrz"));
  if (entry.IsDocument()) return Verify(std::string(values.at("mrz")).insert(44, "\n"));
  app::LookUpPerson request{{{kAgencies[state]}, entry.Type(), {"certificate"}, kPurpose}};
  for (const auto& [name, value] : values) {
    const bool is_own_name = name.ends_with("_name") && !name.starts_with("mother");
    if (is_own_name || name == entry.Key() || name == entry.Type() + "_date")
      request.words.push_back(fmt::format("{}={}", name, value));
  }
  const Json answer = Must(post_.Ask(request)).json();
  if (answer["found"] == "one") return Verdict::kGreen;
  return answer["found"] == "not_valid" && !answer.value("in_doubt", false) ? Verdict::kRevoked
                                                                            : Verdict::kAmber;
}

// Most offices here sign no status lists, so the ledger's status stands in for a code.
void Border::RecheckVisa(const Entry& entry, Paper& paper) {
  if (!paper.is_of_predecessor) {
    const std::string status =
        Must(post_.Ask(app::GetStatuses{{app::AttestationNumber(paper.attestation)}})).statuses[0].status;
    paper.verdict = status == "valid"       ? Verdict::kGreen
                    : status == "suspended" ? Verdict::kSuspended
                                            : Verdict::kRevoked;
  }
  if (paper.document.empty()) return;
  const auto with_passport = [&](Kind kind) {
    return Verify(paper.document, Entry{.person = entry.person, .kind = kind}.Row(false).at("mrz"));
  };
  // A move makes the seal of a valid visa amber, like any good code of the predecessor.
  const Verdict seen = with_passport(Kind::kPassport);
  const bool fits = paper.verdict == Verdict::kGreen ? seen == Verdict::kAmber : seen > Verdict::kAmber;
  Demand(paper.is_of_predecessor ? fits : seen == paper.verdict,
         fmt::format("a seal is {}, unlike its record; {}", last_reason_.name(), entry.Title()));
  Demand(with_passport(Kind::kLatePassport) > Verdict::kAmber,
         "a visa is not red with another passport; " + entry.Title());
}

void Border::Recheck(const Entry& entry, Paper& paper) {
  if (entry.kind == Kind::kVisa) return RecheckVisa(entry, paper);
  const Verdict code = Verify(paper.code), document = paper.document.empty() ? code : Verify(paper.document);
  if (!paper.is_of_predecessor) {
    Demand(code == document, fmt::format("an SD-JWT has another verdict than its code; {}, {}", entry.Title(),
                                         last_reason_.name()));
    paper.verdict = code;
  } else if (paper.verdict == Verdict::kGreen) {
    Demand(code == Verdict::kAmber, "a good code of the predecessor is not amber; " + entry.Title());
  } else {
    Demand(code > Verdict::kAmber, "a red code of the predecessor is red no more; " + entry.Title());
    Demand(document > Verdict::kAmber, "a red SD-JWT of the predecessor is red no more; " + entry.Title());
  }
}

Sighting Border::Inspect(const Entry& entry, Site& issuer) {
  Sighting seen{.values = entry.Row(issuer.settings.numbers_have_year),
                .tags_are_due = issuer.untagged.contains(entry.id),
                .office_lacks_tags = !issuer.untagged.empty()};
  for (Paper& paper : papers_[entry.id]) {
    Recheck(entry, paper);
    seen.values = paper.values;
    seen.values[entry.Key()] = paper.number;
    if (paper.is_of_predecessor) continue;
    Demand(seen.code.value_or(Verdict::kRevoked) == Verdict::kRevoked, "attested twice; " + entry.Title());
    seen.code = paper.verdict;
  }
  if (entry.kind == Kind::kVisa) {
    seen.lookup = AskAboutVisa(issuer, seen.values);
    seen.tags_are_due = seen.code != Verdict::kGreen;  // "Ask the state" is right for all but a valid visa.
    return seen;
  }
  if (entry.kind != Kind::kStatus) seen.lookup = LookUp(entry, issuer.state, seen.values);
  std::vector<Paper>& papers = papers_[entry.id];
  if (seen.code == Verdict::kRevoked) papers.back().has_ended = true;
  seen.is_disputed =
      entry.IsDocument() && std::ranges::any_of(papers, [&](const Paper& paper) {
        return paper.has_ended && !paper.is_of_predecessor && paper.office != papers.back().office;
      });
  for (const bool has_year : {false, true}) {
    if (issuer.was_renumbered && entry.Type() == "birth" &&
        seen.code.value_or(Verdict::kRevoked) == Verdict::kRevoked)
      seen.of_register[has_year] = LookUp(entry, issuer.state, entry.Row(has_year));
  }
  return seen;
}

void Border::NoteEndOfNetwork() {
  for (auto& [entry, papers] : papers_) {
    for (Paper& paper : papers) paper.is_of_predecessor = true;
  }
}

}  // namespace symbolon::world
