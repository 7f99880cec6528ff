// Gives sets of papers to CheckParty in every order and with repetitions. The real judge checks each paper, with fixed
// evidence. tests/service/party_test.py has the cases with nodes, offices and chips.

#include "client/verify/party.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>

#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"
#include "client/judge/judge.h"
#include "client/time_text.h"
#include "client/verify/paper_checker.h"
#include "tests/client/documents/document_office.h"
#include "tests/identity/issued.h"
#include "tests/identity/made_zone.h"

namespace symbolon::party_test {
namespace {

using documents::DocumentOffice;
using documents::DocumentStatus;
using documents::kOfficeNow;
using documents::Must;
using identity::Answer;
using Names = std::vector<std::string>;

constexpr uint64_t kNowMs = uint64_t{kOfficeNow} * 1000;

// A traveller's name is also the number of the passport.
std::string ZoneOf(const std::string& name) {
  return identity::MadeZone{"P<PHL", name, "400101", "PHL", name + "<<BEN", "800304"}.Text();
}

class Parties : public testing::Test {
 protected:
  Parties() {
    for (const char* const name : {"ADAMS", "BROWN", "BANNED", "LOST"}) {
      AddVisa(name, name == std::string("BANNED") ? DocumentStatus::kRevoked : DocumentStatus::kValid);
      AddPassport(name, name == std::string("LOST") ? ledger::Status::kRevoked : ledger::Status::kValid);
    }
    AddCertificate("ADAMS", DocumentStatus::kValid);
    AddCertificate("BANNED", DocumentStatus::kRevoked);
    papers_["compared ADAMS"] = {.text = papers_["birth ADAMS"].text, .compares_holder = true};
    papers_["one line ADAMS"] = {.text = ZoneOf("ADAMS").erase(44, 1)};
    papers_["misread"] = {.text = ZoneOf("BROWN").replace(47, 1, "X")};
    papers_["blank page"] = {.unread = UnreadablePaper(absl::InvalidArgumentError("no code"))};
    papers_["failing"] = {.text = kFailing};
  }

  absl::StatusOr<PartyVerdict> Check(const Names& names) {
    std::vector<PartyPaper> papers;
    for (const std::string& name : names) papers.push_back(papers_.at(name));
    return CheckParty(
        papers, {}, [&](const std::vector<std::string_view>& texts, const CheckOptions& options) {
          std::vector<absl::StatusOr<CheckedPaper>> verdicts;
          for (const std::string_view text : texts) {
            const auto [known, is_new] =
                judged_.try_emplace({std::string(text), options.seal.zones, options.compares_holder});
            if (is_new) known->second = Judge(std::string(text), options);
            verdicts.push_back(known->second);
          }
          return verdicts;
        });
  }

  // Returns the reason, the document at fault, and whether the party waits for a passport.
  std::string Said(const Names& names) {
    const absl::StatusOr<PartyVerdict> party = Check(names);
    if (!party.ok()) return std::string(party.status().message());
    std::string at_fault = party->at_fault() ? names[*party->at_fault()] : "";
    if (at_fault == "one line ADAMS") at_fault = "passport ADAMS";
    if (at_fault == "compared ADAMS") at_fault = "birth ADAMS";
    return fmt::format("{}: {}{}", party->verdict().result->reason.name(), at_fault,
                       party->waits_for_passport ? ", waits" : "");
  }

  std::map<std::string, PartyPaper> papers_;

 private:
  static constexpr char kFailing[] = "a paper whose check fails";

  void AddDocument(const std::string& name, const std::string& text, DocumentStatus status) {
    papers_[name] = {.text = text};
    const Bytes token = Must(SignStatusList(signer_, DocumentOffice::PositionSecret(), 0, reference_.uri,
                                            {&status, 1}, kOfficeNow));
    lists_[text] = {documents::StatusList::Read(token, reference_.uri, issued_.trust(), kOfficeNow)};
  }

  void AddVisa(const std::string& name, DocumentStatus status) {
    const identity::Record visa = identity::RecordWith("visa", {{"family_name_latin", name},
                                                                {"given_name_latin", "BEN"},
                                                                {"birth_date", "1980-03-04"},
                                                                {"sex", "F"},
                                                                {"nationality", "PHL"},
                                                                {"visa_number", "V" + name},
                                                                {"passport_state", "PHL"},
                                                                {"passport_number", name},
                                                                {"valid_from", "2026-01-15"},
                                                                {"expiry_date", "2036-01-14"},
                                                                {"entries", "multiple"},
                                                                {"stay_days", "90"}});
    const documents::SealOnLedger place{issued_.network(), issued_.NumberOf(0)};
    AddDocument("visa " + name, Must(IssueVdsNc(visa, signer_, reference_, place)), status);
  }

  void AddCertificate(const std::string& name, DocumentStatus status) {
    const identity::Record birth = identity::RecordWith("birth", {{"family_name_latin", name},
                                                                  {"given_name_latin", "BEN"},
                                                                  {"birth_date", "1980-03-04"},
                                                                  {"sex", "F"}});
    AddDocument("birth " + name,
                Must(IssueSdJwtVc(birth, signer_, {.now_s = kOfficeNow, .status = reference_})), status);
  }

  void AddPassport(const std::string& name, ledger::Status status) {
    papers_["passport " + name] = {.text = ZoneOf(name)};
    identity::PresentationFacts facts;
    facts.record_type = identity::FindRecordType("travel_document");
    facts.status = status;
    const auto outcome =
        status == ledger::Status::kValid ? passports::Outcome::kValid : passports::Outcome::kRevoked;
    offices_[ZoneOf(name)] =
        Gathered<OfficeAnswer>(OfficeAnswer{{.outcome = outcome,
                                             .zone_matches = true,
                                             .record = {{PaperReason::kAccepted, "", facts}},
                                             .expiry_date = "2040-01-01"}});
  }

  absl::StatusOr<CheckedPaper> Judge(const std::string& text, const CheckOptions& options) {
    if (text == kFailing) return absl::UnavailableError("no node answers");
    const PaperEvidence evidence{
        .now_ms = kNowMs,
        .post = {.trust = &issued_.trust(), .state = "THA"},
        .today = Gathered<std::string>(TimeText(kNowMs).substr(0, 10)),
        .signer = Gathered<SignerStanding>(SignerStanding()),
        .list = Gathered<ListEvidence>(lists_[text]),
        .predecessors = Gathered<std::vector<FormerNetwork>>(std::vector<FormerNetwork>()),
        .offices = offices_};
    PaperJudge judge(DecodePaper(text, /*has_chip=*/false), options);
    if (judge.Continue(evidence)) return absl::InternalError("the judge lacks evidence");
    return judge.TakeVerdict();
  }

  const DocumentOffice office_;
  const documents::DocumentSigner signer_ = office_.SignerOf(0);
  const documents::StatusReference reference_{
      DocumentOffice::kListUri, documents::StatusPlaceOf(DocumentOffice::PositionSecret(), 0).index};
  const identity::testing::Issued issued_{1, [](ledger::BatchHeader&) {},
                                          office_.registry().agencies[0].ca_certificate};
  std::map<std::string, ListEvidence> lists_;
  std::map<std::string, Gathered<OfficeAnswer>> offices_;
  std::map<std::tuple<std::string, std::string, bool>, absl::StatusOr<CheckedPaper>> judged_;
};

TEST_F(Parties, EachVisaGetsThePassportWithItsNumber) {
  EXPECT_EQ(Said({"visa ADAMS", "visa BROWN", "passport BROWN", "passport ADAMS"}), "accepted: ");
  EXPECT_EQ(Said({"visa ADAMS", "visa BROWN", "passport BROWN"}), "passport_needed: visa ADAMS, waits");
  EXPECT_EQ(Said({"visa ADAMS", "passport BROWN"}), "passport_needed: visa ADAMS, waits");
  EXPECT_EQ(Must(Check({"visa ADAMS", "passport BROWN", "one line ADAMS", "passport ADAMS"})).group_of,
            (std::vector<size_t>{0, 1, 0, 0}));
}

TEST_F(Parties, ACodeWithoutItsChipIsTheSamePaper) {
  papers_["with chip"] = {.text = "a damaged code", .chip = {.dg1 = "dg1", .sod = "", .csca = {}, .crl = {}}};
  papers_["without chip"] = {.text = "a damaged code"};
  EXPECT_EQ(Must(Check({"with chip", "birth ADAMS", "without chip"})).group_of,
            (std::vector<size_t>{0, 1, 0}));
}

TEST_F(Parties, TheVerdictNamesTheDocumentAtFault) {
  EXPECT_EQ(Said({"birth ADAMS", "visa BANNED", "passport BANNED"}), "revoked: visa BANNED");
  EXPECT_EQ(Said({"visa LOST", "passport LOST"}), "revoked: passport LOST");
  EXPECT_EQ(Said({"visa ADAMS", "passport ADAMS", "blank page"}), "malformed_presentation: blank page");
}

TEST_F(Parties, ACertificateIsComparedOnlyIfAsked) {
  EXPECT_EQ(Said({"birth ADAMS", "passport BROWN"}), "accepted: ");
  EXPECT_EQ(Said({"compared ADAMS", "passport BROWN", "passport ADAMS"}), "accepted: ");
  EXPECT_EQ(Said({"compared ADAMS", "birth ADAMS"}), "passport_needed: birth ADAMS, waits");
  EXPECT_EQ(Said({"compared ADAMS", "passport BROWN"}), "passport_differs: birth ADAMS, waits");
  EXPECT_EQ(Said({"compared ADAMS", "passport LOST"}), "revoked: passport LOST, waits");
  EXPECT_EQ(Must(Check({"compared ADAMS", "passport LOST"})).group_of, (std::vector<size_t>{0, 1}));
}

TEST_F(Parties, AFailedCheckHidesNoRefusalAndLeavesNoGreen) {
  EXPECT_EQ(Said({"failing", "passport LOST"}), "revoked: passport LOST");
  EXPECT_EQ(Said({"failing", "passport ADAMS"}), "no node answers");
}

TEST_F(Parties, NeitherOrderNorRepetitionChangesTheVerdictAndARedPaperMakesItRed) {
  Names all;
  for (const auto& [name, paper] : papers_) all.push_back(name);
  const Names red = {"birth BANNED", "passport LOST", "visa BANNED"};
  std::map<Answer, int> seen;
  for (unsigned seed = 0; seed < 60; ++seed) {
    std::mt19937 random(seed);
    Names set;
    std::ranges::sample(all, std::back_inserter(set), 1 + seed % 6, random);
    const std::string said = Said(set);
    SCOPED_TRACE(fmt::format("seed {}: {}", seed, said));
    const absl::StatusOr<PartyVerdict> party = Check(set);
    if (party.ok()) ++seen[party->verdict().result->answer()];
    ASSERT_EQ(party.ok() && party->verdict().result->answer() == Answer::kNotVerified,
              std::ranges::find_first_of(set, red) != set.end());
    do {
      Names repeated = set;
      for (size_t more = random() % 3; more > 0; --more)
        repeated.insert(repeated.begin() + static_cast<ptrdiff_t>(random() % repeated.size()),
                        set[random() % set.size()]);
      ASSERT_EQ(Said(repeated), said) << testing::PrintToString(repeated);
    } while (std::ranges::next_permutation(set).found);
  }
  for (const Answer answer : {Answer::kVerified, Answer::kStatusUnknown, Answer::kNotVerified})
    EXPECT_GT(seen[answer], 0);
}

}  // namespace
}  // namespace symbolon::party_test
