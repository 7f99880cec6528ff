// Gives the judge each kind of paper, with each piece of evidence good, bad, missing and stale, in all combinations.
// A state names the reason that docs/specification/verdicts.md gives for it alone. The page's table of answers, and its
// rule for verdicts of several parts, say what a combination must get.

#include "client/judge/judge.h"

#include <absl/strings/str_split.h>
#include <gmock/gmock.h>

#include <fstream>
#include <functional>
#include <regex>

#include "base/text_encoding.h"
#include "client/documents/chip/csca_files.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"
#include "client/scans/scan.h"
#include "client/time_text.h"
#include "client/verify/paper_checker.h"
#include "client/verify/result_json.h"
#include "client/wallet/request.h"
#include "files/atomic_file.h"
#include "identity/present.h"
#include "tests/client/documents/chip_responses.h"
#include "tests/client/documents/document_office.h"
#include "tests/identity/issued.h"

namespace symbolon::judge_test {
namespace {

using documents::DocumentOffice;
using documents::kOfficeNow;
using documents::ListStanding;
using documents::Must;
using ledger::Status;

constexpr uint64_t kNowMs = uint64_t{kOfficeNow} * 1000, kMinuteMs = 60'000, kHourMs = 60 * kMinuteMs;

struct Scene {
  std::string text;
  const wallet::Answer* answer = nullptr;
  CheckOptions options;
  PaperEvidence evidence;
};

struct State {
  std::string name, reason;
  std::function<void(Scene&)> apply = [](Scene&) {};
  bool hides_others = false;  // Nothing else can be known of the paper.
};
using Piece = std::vector<State>;

template <typename T>
Gathered<T> Present(T value) {
  return Gathered<T>(std::move(value));
}

// Returns the exit code that the page gives for a reason.
int ExitCodeOnThePage(const std::string& reason) {
  static const std::map<std::string, int> codes = [] {
    std::ifstream page(SYMBOLON_SOURCE_DIR "/docs/specification/verdicts.md");
    const std::regex of_reason(R"(\| (\d+) \| `(\w+)` \|.*)"),
        of_answer(R"(\| [a-z, ]+ \| (\d) \| ([-\d, ]+) \|)");
    std::map<int, std::string> names;
    std::map<std::string, int> all;
    std::smatch row;
    for (std::string line; std::getline(page, line);) {
      if (std::regex_match(line, row, of_reason)) all[names[std::stoi(row[1])] = row[2]] = kNotVerified;
      if (!std::regex_match(line, row, of_answer)) continue;
      for (const std::string& range : std::vector<std::string>(absl::StrSplit(row[2].str(), ", "))) {
        for (int number = std::stoi(range); number <= std::stoi(range.substr(range.find('-') + 1)); ++number)
          all[names.at(number)] = std::stoi(row[1]);
      }
    }
    return all;
  }();
  return codes.at(reason);
}

// Red outweighs amber, and amber outweighs green.
int Weight(const std::string& reason) {
  const int code = ExitCodeOnThePage(reason);
  return code == kNotVerified ? 2 : code == kOk ? 0 : 1;
}

void ExpectVerdict(Scene scene, const std::vector<const State*>& states) {
  const bool is_hidden = std::ranges::any_of(states, &State::hides_others);
  std::map<int, std::vector<std::string>> by_weight;
  std::string names;
  for (const State* state : states) {
    state->apply(scene);
    names += state->name + "; ";
    if (!is_hidden || state->hides_others) by_weight[Weight(state->reason)].push_back(state->reason);
  }
  PaperJudge judge(scene.answer != nullptr ? papers::Document{scene.text, scene.answer}
                                           : DecodePaper(ReadScan(scene.text), scene.options.chip.any()),
                   scene.options);
  const std::optional<EvidenceQuestion> question = judge.Continue(scene.evidence);
  ASSERT_FALSE(question) << names << "the judge asks question " << question->index();
  const absl::StatusOr<CheckedPaper> paper = judge.TakeVerdict();
  ASSERT_TRUE(paper.ok()) << names << paper.status();
  const std::string reason(paper->result->reason.name());
  EXPECT_THAT(by_weight.rbegin()->second, testing::Contains(reason)) << names << paper->result->part;
  EXPECT_EQ(ExitCodeOf(paper->result->answer()), ExitCodeOnThePage(reason)) << reason;
}

void ExpectAllCombinations(const Scene& scene, const std::vector<Piece>& pieces,
                           std::vector<const State*> chosen = {}) {
  if (chosen.size() == pieces.size()) return ExpectVerdict(scene, chosen);
  const Piece& piece = pieces[chosen.size()];
  chosen.emplace_back();
  for (const State& state : piece) {
    chosen.back() = &state;
    ExpectAllCombinations(scene, pieces, chosen);
  }
}

// A ledger in which THA-DOPA has published a record, and what its nodes answer about it.
struct Published {
  Published(const char* type, const DocumentOffice& office)
      : issued(
            1, [&](ledger::BatchHeader& batch) { batch.record_type = identity::FindRecordType(type)->type; },
            office.registry().agencies[0].ca_certificate),
        credential(issued.CredentialOf(0)) {
    issued.SignAt(kNowMs - 48 * kHourMs);
    credential.statement = issued.StatementOf(0);
    stale = AnswerAt(kNowMs - 5 * kMinuteMs);
    issued.AppendNoOp();
    valid = AnswerAt(kNowMs);
    issued.SetStatus(0, Status::kRevoked);
    revoked = AnswerAt(kNowMs);
  }

  api::Verified AnswerAt(uint64_t time_ms) {
    issued.SignAt(time_ms);
    return {api::AttestationStatus::kValid,
            {},
            EncodeAttestationProof(issued.ProofOf(0)),
            Bytes(View(issued.StatementOf(0).statement.commitment)),
            ""};
  }

  identity::testing::Issued issued;
  identity::Credential credential;
  api::Verified valid, revoked, stale;
};

class Judging : public testing::Test {
 protected:
  static constexpr uint64_t kValidSize = 3;  // Published::valid is of a ledger with so many entries.

  static Scene Offline(const Published& world) {
    Scene scene;
    scene.evidence = {.now_ms = kNowMs,
                      .post = {.trust = &world.issued.trust(), .state = "THA", .has_bundle = true},
                      .today = Present(TimeText(kNowMs).substr(0, 10)),
                      .members = Present(std::monostate()),
                      .stored_status = Present(StoredStatus()),
                      .newest_head = Present(NewestKnownHead{kValidSize, kNowMs}),
                      .newer_status = Gathered<NewerStatus>::Missing(),
                      .last_entry = Gathered<api::AsOf>::Missing(),
                      .predecessors = Present(std::vector<FormerNetwork>())};
    scene.options.seal.passport_check = seals::PassportCheck::kSkipped;
    return scene;
  }

  static Scene Online(const Published& world) {
    Scene scene = Offline(world);
    scene.evidence.post = {.trust = &world.issued.trust(),
                           .state = "THA",
                           .has_profile = true,
                           .is_connected = true,
                           .asks_nodes = true,
                           .may_reach_nodes = true};
    return scene;
  }

  static Piece Proof(const Published& world) {
    const auto is = [](const api::Verified& answer) {
      return [answer](Scene& scene) { scene.evidence.proof = Present(NodeProof{answer}); };
    };
    return {{"valid proof", "accepted", is(world.valid)},
            {"proof of a revocation", "revoked", is(world.revoked)},
            {"stale proof", "too_old", is(world.stale)}};
  }

  static Piece Snapshot(const std::string& without_one) {
    const auto is = [](Status status, uint64_t age_ms) {
      return [=](Scene& scene) {
        scene.evidence.stored_status = Present(StoredStatus{{{{kValidSize, kNowMs - age_ms, {}}, status}}});
      };
    };
    const auto refusal = [](Scene& scene) {
      scene.evidence.stored_status = Present(StoredStatus{{}, {{Status::kRevoked, {9, kNowMs, {}}}}});
    };
    return {{"valid in the snapshot", "accepted", is(Status::kValid, 0)},
            {"suspended in the snapshot", "suspended", is(Status::kSuspended, 0)},
            {"remembered refusal", "revoked", refusal},
            {"no snapshot", without_one},
            {"old snapshot", "too_old", is(Status::kValid, 25 * kHourMs)}};
  }

  static Piece Clock() {
    return {{"right clock", "accepted"},
            {"clock ahead", "too_old", [](Scene& scene) { scene.evidence.now_ms += 48 * kHourMs; }}};
  }

  static Piece Code(const Published& world) {
    const auto is = [&](const char* birth_date, size_t cut) {
      identity::Presentation shown =
          Must(identity::Present(world.credential, std::vector<std::string>{"birth_date"}));
      shown.disclosures[0].value = birth_date;
      const std::string text = identity::PresentationQrText(shown);
      return [text = text.substr(0, text.size() - cut)](Scene& scene) { scene.text = text; };
    };
    return {{"genuine code", "accepted", is("2024-01-12", 0)},
            {"altered code", "not_this_record", is("2004-01-12", 0)},
            {"cut code", "malformed_presentation", is("2024-01-12", 30), true}};
  }

  // The reasons are those of section 5 of docs/specification/documents.md.
  Piece Document(const std::function<std::string(const documents::DocumentSigner&)>& issue) const {
    const auto is = [](std::string text) {
      return [text = std::move(text)](Scene& scene) { scene.text = text; };
    };
    const auto forged = [&](const documents::DocumentSigner& signer) {
      std::string text = issue(signer);
      const size_t in_signature = std::min(text.find('~'), text.size() - 3) - 20;
      text[in_signature] = text[in_signature] == 'A' ? 'B' : 'A';
      return text;
    };
    return {{"genuine document", "accepted", is(issue(signer_))},
            {"altered document", "bad_signature", is(forged(signer_))},
            {"signer of another authority", "bad_signature", is(issue(office_.SignerOf(1, "THA-DOPA")))},
            {"cut document", "malformed_presentation", is(issue(signer_).substr(0, 300)), true},
            {"expired signer", "signer_expired", is(issue(expired_))},
            {"forged under an expired signer", "bad_signature", is(forged(expired_))},
            {"signer from the future", "head_from_future", is(issue(office_.SignerOf(0, "", 30)))}};
  }

  static Piece Signer(bool is_online) {
    const auto is = [](const absl::StatusOr<SignerStanding>& standing) {
      return [standing](Scene& scene) { scene.evidence.signer = Gathered<SignerStanding>(standing); };
    };
    Piece all = {{"signer in force", "accepted", is(SignerStanding{})},
                 {"revoked signer", "signer_revoked", is(SignerStanding{.is_revoked = true})},
                 {"unreadable revocations", "status_unknown", is(absl::InternalError("disk"))}};
    if (is_online) all.push_back({"old revocations", "too_old", is(SignerStanding{.is_overdue = true})});
    return all;
  }

  Piece List(const Published& world) const {
    const auto is = [&](documents::DocumentStatus status, ListStanding standing,
                        const documents::DocumentSigner& signer) {
      const Bytes token = Must(SignStatusList(signer, DocumentOffice::PositionSecret(), 0, reference_.uri,
                                              {&status, 1}, kOfficeNow));
      documents::SignerNotes notes;
      const auto issuers = documents::Issuers(world.issued.trust()).Noting(notes);
      const ListEvidence list{Must(documents::StatusList::Read(token, reference_.uri, issuers, kOfficeNow)),
                              standing};
      return [list](Scene& scene) { scene.evidence.list = Present(list); };
    };
    const auto none = [](Scene& scene) {
      scene.evidence.list = Present(ListEvidence{absl::NotFoundError("none")});
    };
    const auto expired = [](const auto& set_list) {
      return [set_list](Scene& scene) {
        set_list(scene);
        scene.evidence.list =
            Present(ListEvidence{absl::FailedPreconditionError("expired"), {}, *scene.evidence.list->list});
      };
    };
    using enum documents::DocumentStatus;
    const ListStanding current{ListStanding::kCurrent, kNowMs};
    const auto outdated_since = [](uint64_t time_ms) {
      return ListStanding{ListStanding::kOutdated, time_ms};
    };
    return {{"valid in the list", "accepted", is(kValid, current, signer_)},
            {"revoked in the list", "revoked", is(kRevoked, current, signer_)},
            {"no list", "status_unknown", none},
            {"valid in an expired list", "status_unknown", expired(is(kValid, current, signer_))},
            {"revoked in an expired list", "revoked", expired(is(kRevoked, current, signer_))},
            {"list within its grace", "accepted", is(kValid, outdated_since(kNowMs - kMinuteMs), signer_)},
            {"outdated list", "too_old", is(kValid, outdated_since(kNowMs - kMinuteMs - 1), signer_)},
            {"grace in the future", "too_old", is(kValid, outdated_since(kNowMs + kHourMs), signer_)},
            {"valid under an expired signer", "status_unknown", is(kValid, current, expired_)},
            {"revoked under an expired signer", "revoked", is(kRevoked, current, expired_)}};
  }

  // `of_none` is the reason if the state has no record, or could not be asked.
  static Piece Office(const std::string& zone, const std::string& of_none = "") {
    const auto is = [&](passports::Outcome outcome, std::optional<Status> status, const char* reason) {
      OfficeAnswer answer{
          {.outcome = outcome, .zone_matches = status.has_value(), .expiry_date = "2040-01-01"}};
      identity::PresentationFacts facts;
      facts.record_type = identity::FindRecordType("travel_document");
      facts.status = status;
      if (status) answer.finding.record = {PaperReason::kTooOld, "", facts};
      const std::string mrz = Must(passports::ReadZone(zone, 2027)).mrz;
      return State{std::string("the state says ") + reason, !status && !of_none.empty() ? of_none : reason,
                   [=](Scene& scene) { scene.evidence.offices[mrz] = Present(answer); }};
    };
    using enum passports::Outcome;
    return {is(kValid, Status::kValid, "accepted"), is(kRevoked, Status::kRevoked, "revoked"),
            is(kNotRegistered, {}, "not_registered"), is(kNotAsked, {}, "office_not_asked"),
            is(kNotAsked, Status::kValid, "too_old")};
  }

  static Piece Passport(const std::string& own, const std::string& other) {
    const auto is = [](const std::string& zone) {
      return [zone](Scene& scene) { scene.options.seal.zones = zone; };
    };
    return {{"its passport", "accepted", is(own)},
            {"another passport", "other_document", is(other)},
            {"no passport", "passport_needed"},
            {"misread passport", "bad_zone", is(own.substr(0, 60))}};
  }

  static Bytes Sample(const std::string& name) {
    return Must(files::ReadWholeFile(SYMBOLON_SOURCE_DIR "/samples/seals/" + name, 9999));
  }

  std::string Evisa(const documents::DocumentSigner& signer) const {
    const identity::Record visa = identity::RecordWith("visa", {{"family_name_latin", "SPECIMEN"},
                                                                {"given_name_latin", "BEN"},
                                                                {"birth_date", "1980-03-04"},
                                                                {"sex", "M"},
                                                                {"nationality", "PHL"},
                                                                {"visa_number", "EV1"},
                                                                {"passport_state", "PHL"},
                                                                {"passport_number", "X9014002"},
                                                                {"valid_from", "2026-01-15"},
                                                                {"expiry_date", "2036-01-14"},
                                                                {"entries", "multiple"},
                                                                {"stay_days", "90"}});
    return Must(IssueVdsNc(visa, signer, reference_,
                           documents::SealOnLedger{visas_.issued.network(), visas_.issued.NumberOf(0)}));
  }

  const DocumentOffice office_;
  const documents::DocumentSigner signer_ = office_.SignerOf(0), expired_ = office_.SignerOf(0, "", -400);
  const documents::StatusReference reference_{
      DocumentOffice::kListUri, documents::StatusPlaceOf(DocumentOffice::PositionSecret(), 0).index};
  const Published births_{"birth", office_}, visas_{"travel_document", office_};
};

TEST_F(Judging, ACodeByANodesProof) {
  Piece proof = Proof(births_);
  Piece clock = Clock();
  clock[1].reason = "accepted";  // A majority shows no newer head.
  clock.push_back(
      {"clock behind", "head_from_future", [](Scene& scene) { scene.evidence.now_ms -= kHourMs; }});
  clock.push_back(
      {"cut off for a minute", "too_old", [](Scene& scene) {
         scene.evidence.now_ms += kMinuteMs + 1;
         scene.evidence.newest_head = Present(NewestKnownHead{kValidSize, kNowMs, true, kMinuteMs + 1});
       }});
  ExpectAllCombinations(Online(births_), {Code(births_), proof, clock});
  const Piece none = {{"the ledger lacks it", "status_unknown",
                       [](Scene& scene) { scene.evidence.proof = Present(NodeProof{}); }}};
  ExpectAllCombinations(Online(births_), {{Code(births_)[0]}, none, clock});
}

TEST_F(Judging, ACodeByTheSnapshot) {
  Piece code = Code(births_);
  code[1].reason = "bad_head_signature";  // Offline, the voters' signatures show the change.
  ExpectAllCombinations(Offline(births_), {code, Snapshot("too_old"), Clock()});
}

// One slow voter dates a new paper half an hour before the snapshot of a connected service.
TEST_F(Judging, OnlySizesProveThatASnapshotShouldHaveTheNumber) {
  const auto lacks = [](uint64_t size, uint64_t time_ms) {
    return [=](Scene& scene) {
      scene.evidence.stored_status =
          Present(StoredStatus{{{{size, time_ms, {}}, std::optional<Status>(), /*has_number=*/false}}});
    };
  };
  Scene scene = Online(births_);
  scene.evidence.post.has_bundle = true;
  const State code = Code(births_)[0];
  const Piece proof = Proof(births_);
  const State later{"smaller and later snapshot", "accepted", lacks(kValidSize - 1, kNowMs + kHourMs / 2)};
  ExpectAllCombinations(scene, {{code}, {proof[0], proof[1]}, {later}});
  const State as_large{"snapshot of the same size", "unknown_attestation",
                       lacks(kValidSize, kNowMs - kHourMs)};
  ExpectVerdict(scene, {&code, proof.data(), &as_large});
}

TEST_F(Judging, ADocumentIsNotRedOnlyBecauseTheClockIsPastItsEnd) {
  const auto is = [](std::string text) {
    return [text = std::move(text)](Scene& scene) { scene.text = text; };
  };
  const std::string credential =
      Must(IssueSdJwtVc(DocumentOffice::Passport(), signer_, {.now_s = kOfficeNow, .status = reference_}));
  const Piece document = {
      {"credential", "expired", is(credential)},
      {"seal", "expired", is(Must(IssueVdsNc(DocumentOffice::Passport(), signer_, reference_)))},
      {"added claim", "not_this_record", is(credential + ToBase64Url(R"(["salt","sex","M"])") + "~")}};
  const Piece policy = {{"usual policy", "accepted"}, {"expired codes count", "accepted", [](Scene& on) {
                                                         on.options.accepts_expired = true;
                                                       }}};
  const Piece list = List(visas_), signer = Signer(false);
  Scene scene = Offline(visas_);
  scene.evidence.now_ms += kHourMs * 24 * 365 * 5;
  ExpectAllCombinations(scene, {document, policy, {signer[0], signer[1]}, {list[0], list[1]}});
}

TEST_F(Judging, ACredentialOrASealByItsList) {
  const Piece credential = Document([&](const auto& signer) {
    return Must(IssueSdJwtVc(DocumentOffice::Birth(), signer, {.now_s = kOfficeNow, .status = reference_}));
  });
  const Piece seal = Document(
      [&](const auto& signer) { return Must(IssueVdsNc(DocumentOffice::Birth(), signer, reference_)); });
  for (const Piece& document : {credential, seal}) {
    ExpectAllCombinations(Online(births_), {document, Signer(true), List(births_)});
    ExpectAllCombinations(Offline(births_), {document, Signer(false), List(births_), Clock()});
  }
}

TEST_F(Judging, AListThatNamesNoEntryCountsFromWhenItWasLastServed) {
  Scene scene = Online(births_);
  scene.text = Must(IssueVdsNc(DocumentOffice::Birth(), signer_, reference_));
  const Bytes token = Must(
      SignStatusList(signer_, DocumentOffice::PositionSecret(), 0, reference_.uri, {}, kOfficeNow - 3600));
  const auto list = documents::StatusList::Read(token, reference_.uri, births_.issued.trust(), kOfficeNow);
  const auto is = [&](uint64_t served_s_ago, uint64_t last_entry_s_ago) {
    return [=](Scene& later) {
      later.evidence.list = Present(ListEvidence{list, {.true_until_ms = kNowMs - served_s_ago * 1000}});
      later.evidence.last_entry = Present(api::AsOf{kValidSize, kNowMs - last_entry_s_ago * 1000});
    };
  };
  const Piece served = {{"just served", "accepted", is(30, 1)},
                        {"served before the last entry", "too_old", is(90, 1)},
                        {"the network is quiet", "accepted", is(90, 100)}};
  ExpectAllCombinations(scene, {served, Signer(true)});
}

TEST_F(Judging, AnEvisaWithItsPassport) {
  const Piece visa = Document([&](const auto& signer) { return Evisa(signer); });
  const Piece passport = Passport(Sample("passport-other.txt"), Sample("passport.txt"));
  ExpectAllCombinations(Online(visas_), {visa, Signer(true), Proof(visas_), passport});
  Scene without_list = Offline(visas_);
  without_list.evidence.list = Present(ListEvidence{absl::NotFoundError("none")});
  ExpectAllCombinations(without_list, {visa, Signer(false), Snapshot("status_unknown"), passport});
  Scene asking = Online(visas_);
  asking.options.seal.passport_check = seals::PassportCheck::kWherePermitted;
  ExpectAllCombinations(
      asking, {visa, {Signer(true)[0]}, Proof(visas_), {passport[0]}, Office(Sample("passport-other.txt"))});
}

// Returns the JSON of the verdict on a scene in these states.
Json VerdictOn(Scene scene, const std::vector<State>& states) {
  for (const State& state : states) state.apply(scene);
  PaperJudge judge(DecodePaper(ReadScan(scene.text), /*has_chip=*/false), scene.options);
  EXPECT_FALSE(judge.Continue(scene.evidence));
  return PaperJson(Must(judge.TakeVerdict()));
}

// Returns what is at fault, the paper's own reason, and the passport's.
std::string PairOn(const Scene& scene, const std::vector<State>& states) {
  const Json pair = VerdictOn(scene, states).at("pair");
  return TextField(pair, "at_fault") + ": " + TextField(pair, "paper_reason") + ", " +
         TextField(pair, "passport_reason");
}

TEST_F(Judging, AVisaAndItsPassportEachKeepTheirOwnVerdict) {
  Scene scene = Online(visas_);
  scene.text = Evisa(signer_);
  const Piece passport = Passport(Sample("passport-other.txt"), Sample("passport.txt"));
  const Piece proof = Proof(visas_), office = Office(Sample("passport-other.txt"));
  Signer(true)[0].apply(scene);
  EXPECT_EQ(PairOn(scene, {proof[0], passport[0]}), ": accepted, unchecked");
  EXPECT_EQ(PairOn(scene, {proof[0], passport[1]}), "comparison: passport_needed, unchecked");
  EXPECT_EQ(PairOn(scene, {proof[0], passport[3]}), "passport: passport_needed, bad_zone");
  EXPECT_FALSE(VerdictOn(scene, {proof[0], passport[2]}).contains("pair"));
  passport[0].apply(scene);
  scene.options.seal.passport_check = seals::PassportCheck::kWherePermitted;
  EXPECT_EQ(PairOn(scene, {proof[0], office[1]}), "passport: accepted, revoked");
  EXPECT_EQ(PairOn(scene, {proof[0], office[2]}), "passport: accepted, not_registered");
  EXPECT_EQ(PairOn(scene, {proof[2], office[1]}), "passport: too_old, revoked");
  EXPECT_EQ(PairOn(scene, {proof[1], office[0]}), "paper: revoked, accepted");
  EXPECT_EQ(PairOn(scene, {proof[1], office[1]}), "paper: revoked, revoked");
  scene.options.seal.day = "2999-01-01";
  EXPECT_EQ(PairOn(scene, {proof[0], office[0]}), "paper: record_expired, passport_expired");
}

TEST_F(Judging, ACertificateKeepsItsVerdictBesideABadPassport) {
  Scene scene = Online(births_);
  scene.options.compares_holder = true;
  scene.options.seal.passport_check = seals::PassportCheck::kWherePermitted;
  Code(births_)[0].apply(scene);
  Proof(births_)[0].apply(scene);
  const Piece passport = Passport(Sample("passport.txt"), ""), office = Office(Sample("passport.txt"));
  EXPECT_EQ(PairOn(scene, {passport[0], office[1]}), "passport: accepted, revoked");
  EXPECT_EQ(PairOn(scene, {passport[0], office[0]}), "comparison: accepted, accepted");
  EXPECT_EQ(PairOn(scene, {passport[3]}), "passport: accepted, bad_zone");
}

TEST_F(Judging, AListIsCurrentOnlyIfANodeHasJustSaidSo) {
  Scene online = Online(births_), offline = Offline(births_);
  online.text = offline.text = Must(IssueVdsNc(DocumentOffice::Birth(), signer_, reference_));
  const State signer = Signer(true)[0], current = List(births_)[0], within_grace = List(births_)[5];
  EXPECT_TRUE(VerdictOn(online, {signer, current}).contains("list_is_current"));
  EXPECT_FALSE(VerdictOn(online, {signer, within_grace}).contains("list_is_current"));
  EXPECT_FALSE(VerdictOn(offline, {signer, current}).contains("list_is_current"));
}

TEST_F(Judging, AVisaIsJudgedByTheDayThatTheJudgeIsGiven) {
  Scene scene = Online(visas_);
  scene.text = Evisa(signer_);
  scene.options.seal.zones = Sample("passport-other.txt");
  const auto is = [](const char* day) {
    return [day](Scene& on) { on.evidence.today = Present(std::string(day)); };
  };
  const Piece day = {{"today", "accepted"},
                     {"long before", "not_yet_valid", is("2000-01-01")},
                     {"long after", "record_expired", is("2999-01-01")}};
  ExpectAllCombinations(scene, {day, {Signer(true)[0]}, {Proof(visas_)[0]}});
}

TEST_F(Judging, AWalletsAnswer) {
  const documents::P256Key key = Must(documents::P256Key::Generate());
  Bytes point(65, '\0');
  EVP_PKEY_get_octet_string_param(key.get(), "pub", documents::passports::Out(point), point.size(), nullptr);
  const Json jwk = {{"kty", "EC"},
                    {"crv", "P-256"},
                    {"x", ToBase64Url(point.substr(1, 32))},
                    {"y", ToBase64Url(point.substr(33))}};
  const std::string credential =
      Must(IssueSdJwtVc(DocumentOffice::Birth(), signer_, {kOfficeNow, reference_, jwk.dump()}));
  const auto is = [&](const char* nonce, int64_t time_s) {
    const Json payload = {{"iat", time_s},
                          {"aud", "post"},
                          {"nonce", nonce},
                          {"sd_hash", ToBase64Url(View(Sha256(credential)))}};
    const std::string part =
        ToBase64Url(R"({"alg":"ES256","typ":"kb+jwt"})") + "." + ToBase64Url(payload.dump());
    return [text = credential + part + "." + ToBase64Url(Must(key.Sign(part)))](Scene& scene) {
      scene.text = text;
    };
  };
  const Piece binding = {{"signed for this check", "accepted", is("now", kOfficeNow)},
                         {"signed for another check", "holder_not_proved", is("then", kOfficeNow - 3600)},
                         {"not signed", "holder_not_proved", [&](Scene& scene) { scene.text = credential; }},
                         {"signed by a wrong clock", "status_unknown", is("now", kOfficeNow - 3600)}};
  const wallet::Answer answer{Must(wallet::Query::Of("birth", {"sex"})), {"post", "now"}, ""};
  Scene scene = Online(births_);
  scene.answer = &answer;
  ExpectAllCombinations(scene, {binding, Signer(true), List(births_)});
}

TEST_F(Judging, APassportWithItsChip) {
  using namespace documents::passports;  // NOLINT(google-build-using-namespace)
  const Party csca = Certify(EcKey(), CscaTraits("C=UT,CN=CSCA"));
  const Key key = EcKey();
  const auto with = [&](const Traits& signer, const Bytes& signed_mrz, bool has_csca) {
    const Bytes lds = Lds("sha256", {{1, documents::HashOfLength(documents::DataGroup1(signed_mrz), 32)},
                                     {15, documents::HashOfLength(DataGroup15(key), 32)}});
    ChipEvidence chip{{kSpecimenMrz, EfSod(lds, Certify(EcKey(), signer, &csca)), {{15, DataGroup15(key)}}},
                      {}};
    if (has_csca) {
      EXPECT_TRUE(chip.store.emplace().Add(Der(csca), "csca").ok());
    }
    return [chip](Scene& scene) { scene.evidence.chip = Present(chip); };
  };
  const Piece chip = {
      {"genuine chip", "accepted", with({}, kSpecimenMrz, true)},
      {"altered chip", "dg1_mismatch", with({}, Bytes(kSpecimenMrz).replace(5, 1, "X"), true)},
      {"no CSCA", "chip_not_checked", with({}, kSpecimenMrz, false)},
      {"expired signer", "chip_not_checked", with({.until = -1}, kSpecimenMrz, true)}};
  const auto answers = [](const Bytes& response) {
    return [response](Scene& scene) {
      ChipEvidence challenged = *scene.evidence.chip;
      challenged.contents.challenge = kChallenge;
      challenged.contents.response = response;
      scene.evidence.chip = Present(challenged);
    };
  };
  const Piece response = {
      {"no challenge", "accepted"},
      {"right response", "accepted", answers(EcdsaResponse(key))},
      {"wrong response", "challenge_failed", answers(EcdsaResponse(EcKey()))},
      {"no response", "challenge_unanswered", answers("")},
      {"cut response", "challenge_unanswered", answers(EcdsaResponse(key).substr(0, 50))}};
  Scene scene = Online(births_);
  scene.text = kSpecimenMrz;
  scene.evidence.now_ms = documents::passports::kNowMs;
  ExpectAllCombinations(scene, {Office(kSpecimenMrz)});
  scene.options.chip.sod = "sod";
  ExpectAllCombinations(scene, {Office(kSpecimenMrz), chip, response});
}

TEST_F(Judging, AStickerWithItsPassport) {
  const auto is = [](const char* file, const char* signers) {
    const auto store =
        Must(documents::ReadCscaStore({SYMBOLON_SOURCE_DIR "/samples/seals/" + std::string(signers)}, {}));
    return [=](Scene& scene) {
      scene.text = Sample(file);
      scene.evidence.seal_signers = Present(store);
    };
  };
  const Piece seal = {{"genuine seal", "accepted", is("visa.bin", "trust")},
                      {"altered seal", "bad_signature", is("visa-altered.bin", "trust"), true},
                      {"revoked signer", "signer_revoked", is("visa-revoked-signer.bin", "trust"), true},
                      {"no CSCA", "seal_not_checked", is("visa.bin", "trust/DEVA-1A.pem"), true}};
  const std::string printed = Sample("visa-zone.txt");
  Piece passport = Passport(printed + Sample("passport.txt"), printed + Sample("passport-other.txt"));
  passport[2].apply = [&](Scene& scene) { scene.options.seal.zones = printed; };
  passport.pop_back();  // A misread passport leaves the printed zone unread, too.
  const Piece destination = {
      {"at its state's border", "accepted",
       [&](Scene& scene) {
         scene.evidence.post.state = Must(passports::ReadZone(printed, 2027)).issuing_state;
       }},
      {"at another border", "other_destination", [](Scene& scene) { scene.evidence.post.state = "GHA"; }},
      {"at an unknown border", "other_destination", [](Scene& scene) { scene.evidence.post.state = ""; }}};
  ExpectAllCombinations(Online(births_), {seal, passport, Office(printed, "status_unknown"), destination});
}

}  // namespace
}  // namespace symbolon::judge_test
