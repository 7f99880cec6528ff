#include "identity/verify_presentation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "identity/present.h"
#include "tests/identity/issued.h"

namespace symbolon::identity {
namespace {

using ledger::AttestationProof;
using ledger::Status;
using ledger::Verdict;
using testing::Issued;

const std::vector<std::string> kNames = {"family_name_latin", "birth_date", "nationality", "birth_year"};

// With the statement that the voters have signed. The record has no nationality.
Presentation WithStatement(const Issued& issued, size_t record = 0) {
  return *Present(issued.CredentialOf(record), kNames);
}

// With the whole proof.
Presentation WithStatus(const Issued& issued, size_t record = 0) {
  Presentation p = WithStatement(issued, record);
  p.proof = issued.ProofOf(record);
  return p;
}

PresentationResult Verify(const Issued& issued, const Presentation& p, VerifyOptions options = {}) {
  if (options.now_ms == 0) options.now_ms = issued.TimeOfEntry(issued.size()) + 60'000;
  return VerifyPresentation(p, issued.trust(), options);
}

PaperReason ReasonFor(const Issued& issued, const Presentation& p, const VerifyOptions& options = {}) {
  return Verify(issued, p, options).reason;
}

AttestationProof& ProofIn(Presentation& p) {
  return std::get<AttestationProof>(p.proof);
}
ledger::SignedStatement& StatementIn(Presentation& p) {
  return std::get<ledger::SignedStatement>(p.proof);
}

TEST(VerifyPresentation, SaysWhoAttestedWhatAndWhen) {
  const Issued issued;
  for (const Presentation& p : {WithStatus(issued), WithStatement(issued)}) {
    const PresentationResult result = Verify(issued, p);
    ASSERT_EQ(result.answer(), Answer::kVerified) << result.reason.name();
    const PresentationFacts& facts = *result.facts;
    EXPECT_EQ(facts.record_type->name, "birth");
    EXPECT_EQ(facts.issuer, "THA-DOPA");
    EXPECT_EQ(facts.issuer_name, "Department of Provincial Administration");
    EXPECT_EQ(facts.attestation_number, issued.NumberOf(0));
    EXPECT_EQ(facts.attested_at_ms, issued.TimeOfEntry(2));
    EXPECT_EQ(facts.status, Status::kValid);
    EXPECT_EQ(facts.age_ms, 60'000u);
    ASSERT_EQ(facts.attributes.size(), 4u);
    EXPECT_EQ(facts.attributes[0].slot->name, "family_name_latin");
    EXPECT_EQ(facts.attributes[0].value, "JAIDEE");
    EXPECT_EQ(facts.attributes[1].value, "2024-01-12");
    EXPECT_EQ(facts.attributes[2].slot->name, "nationality");
    EXPECT_EQ(facts.attributes[2].value, std::nullopt);
  }
}

TEST(VerifyPresentation, EveryRecordOfTheBatchAndEverySlotVerifies) {
  const Issued issued;
  for (size_t record = 0; record < Issued::kRecords; ++record) {
    const Credential credential = issued.CredentialOf(record);
    std::vector<std::string> all;
    for (const Slot& slot : credential.record.type->slots) {
      all.emplace_back(slot.name);
      Presentation p = *Present(credential, std::vector{all.back()});
      EXPECT_EQ(ReasonFor(issued, p), PaperReason::kAccepted);
      p.proof = issued.ProofOf(record);
      const PresentationResult result = Verify(issued, p);
      ASSERT_EQ(result.reason, PaperReason::kAccepted) << slot.name;
      EXPECT_EQ(result.facts->attributes[0].value, credential.record.values[slot.number]);
      EXPECT_EQ(result.facts->attestation_number, issued.NumberOf(record));
    }
    EXPECT_EQ(ReasonFor(issued, *Present(credential, all)), PaperReason::kAccepted);
  }
}

TEST(VerifyPresentation, WhatIsChangedInTheDisclosuresIsNotThisRecord) {
  const Issued issued;
  const Presentation other = WithStatus(issued, 1);
  const std::vector<std::pair<const char*, std::function<void(Presentation&)>>> changes = {
      {"value", [](auto& p) { p.disclosures[0].value = "JAIDEF"; }},
      {"foreign salt", [&](auto& p) { p.disclosures[0].salt = other.disclosures[0].salt; }},
      {"salt of another slot", [&](auto& p) { p.disclosures[0].salt = p.disclosures[1].salt; }},
      {"foreign disclosure", [&](auto& p) { p.disclosures[3] = other.disclosures[3]; }},
      {"present said to be absent", [](auto& p) { p.disclosures[0].value.reset(); }},
      {"absent said to be present", [](auto& p) { p.disclosures[2].value = "THA"; }},
      {"absent said to be empty", [](auto& p) { p.disclosures[2].value = ""; }},
      {"values exchanged", [](auto& p) { std::swap(p.disclosures[0].value, p.disclosures[3].value); }},
      {"moved to the next slot", [](auto& p) { p.disclosures[0].slot = 3; }},
      {"hash of the multiproof", [](auto& p) { p.multiproof[1][0] ^= 1; }},
      {"hashes exchanged", [](auto& p) { std::swap(p.multiproof[0], p.multiproof[1]); }},
      {"proof of another record", [&](auto& p) { p.proof = other.proof; }},
  };
  for (const auto& [what, change] : changes) {
    Presentation p = WithStatus(issued);
    change(p);
    const PresentationResult result = Verify(issued, p);
    EXPECT_EQ(result.reason, Verdict::kNotThisRecord) << what;
    EXPECT_EQ(result.answer(), Answer::kNotVerified) << what;
    EXPECT_FALSE(result.facts) << what;

    // Voters have signed a statement about another commitment.
    p = WithStatement(issued);
    change(p);
    if (std::holds_alternative<ledger::SignedStatement>(p.proof)) {
      EXPECT_EQ(ReasonFor(issued, p), Verdict::kBadHeadSignature) << what;
    }
  }
}

// Each field of a statement is signed, and so is the network.
TEST(VerifyPresentation, AStatementSaysOnlyWhatTheVotersHaveSigned) {
  const Issued issued;
  const std::vector<std::pair<const char*, std::function<void(ledger::Statement&)>>> changes = {
      {"number", [](auto& s) { s.attestation_number ^= 1; }},
      {"issuer", [](auto& s) { s.issuer = "OTHER-1"; }},
      {"time", [](auto& s) { s.attested_at_ms += 1; }},
      {"status", [](auto& s) { s.status = Status::kSuspended; }},
  };
  for (const auto& [what, change] : changes) {
    Presentation p = WithStatement(issued);
    change(StatementIn(p).statement);
    EXPECT_EQ(ReasonFor(issued, p), Verdict::kBadHeadSignature) << what;
  }
  Presentation p = WithStatement(issued);
  StatementIn(p).statement.voters_index = 5;
  EXPECT_EQ(ReasonFor(issued, p), Verdict::kVotersUnknown);
  p = WithStatement(issued);
  StatementIn(p).signatures.resize(1);
  EXPECT_EQ(ReasonFor(issued, p), Verdict::kTooFewSignatures);
  // Without signatures it only says whom to ask about.
  StatementIn(p).signatures.clear();
  const PresentationResult result = Verify(issued, p);
  EXPECT_EQ(result.reason, PaperReason::kNeedsNode);
  EXPECT_EQ(result.answer(), Answer::kNotChecked);
  EXPECT_FALSE(result.facts);
  EXPECT_EQ(ReasonFor(Issued(2), WithStatement(issued)), Verdict::kBadHeadSignature);
}

TEST(VerifyPresentation, ARecordHasNoOtherNumber) {
  const Issued issued;
  for (uint32_t number = 0; number <= Issued::kRecords; ++number) {
    Presentation p = WithStatus(issued);
    if (ProofIn(p).attestation_number == number) continue;
    ProofIn(p).attestation_number = number;
    EXPECT_EQ(Verify(issued, p).answer(), Answer::kNotVerified) << number;
  }
}

TEST(VerifyPresentation, AHashTooManyOrTooFewIsNamedInEveryPath) {
  const Issued issued;
  using Path = std::vector<Digest>;
  const std::vector<std::function<Path&(Presentation&)>> paths = {
      [](Presentation& p) -> Path& { return p.multiproof; },
      [](Presentation& p) -> Path& { return ProofIn(p).commitment_path; },
      [](Presentation& p) -> Path& { return ProofIn(p).ledger_path; },
      [](Presentation& p) -> Path& { return ProofIn(p).status.path; },
  };
  for (const auto& path : paths) {
    Presentation p = WithStatus(issued);
    path(p).emplace_back();
    EXPECT_EQ(ReasonFor(issued, p), Verdict::kExtraHash);
    if (path(p).size() == 1) continue;  // it was empty
    path(p).resize(path(p).size() - 2);
    EXPECT_EQ(ReasonFor(issued, p), Verdict::kMissingHash);
  }
}

TEST(VerifyPresentation, AnotherNetworkIsNotTrusted) {
  const Issued here(1), there(2);
  EXPECT_EQ(ReasonFor(there, WithStatus(there)), PaperReason::kAccepted);
  EXPECT_EQ(ReasonFor(here, WithStatus(there)), Verdict::kWrongNetwork);
}

TEST(VerifyPresentation, AForgedEntryHeaderLeadsToAnotherRoot) {
  const Issued issued;
  const Presentation good = WithStatus(issued);
  const size_t size = issued.ReceiptOf(2).entry_header.size();
  for (size_t i = 0; i < size; ++i) {
    Presentation p = good;
    ProofIn(p).entry_header[i] ^= 1;
    const PresentationResult result = Verify(issued, p);
    // Such a header may say that it is of a newer program.
    const bool newer =
        result.reason == Verdict::kRulesUnknown || result.reason == Verdict::kUnknownRecordType;
    EXPECT_EQ(result.answer(), newer ? Answer::kNotChecked : Answer::kNotVerified) << i;
    EXPECT_FALSE(result.facts) << i;
  }
}

// Nodes that put into their ledger what no honest node would.
TEST(VerifyPresentation, ALedgerThatTookABatchByAWrongIssuerDoesNotHelp) {
  const auto reason_when = [](const testing::ChangeBatch& change) {
    const Issued issued(1, change);
    return ReasonFor(issued, WithStatus(issued));
  };
  EXPECT_EQ(reason_when([](auto& b) { b.issuer = "XXX-NOBODY"; }), Verdict::kUnknownIssuer);
  EXPECT_EQ(reason_when([](auto& b) { b.key_id = 2; }), Verdict::kUnknownKey);
  EXPECT_EQ(reason_when([](auto& b) { b.network[0] ^= 1; }), Verdict::kWrongNetwork);
  EXPECT_EQ(reason_when([](auto& b) { b.record_type = 3; }), Verdict::kRecordTypeNotAllowed);
  EXPECT_EQ(reason_when([](auto& b) { b.record_type = 2; }), Verdict::kNotThisRecord);
  EXPECT_EQ(reason_when([](auto& b) { b.version = 9; }), Verdict::kUnknownRecordType);
}

// ---- status

constexpr uint64_t kDayMs = 86'400'000;

TEST(VerifyPresentationStatus, RevokedAndSuspendedAreNotVerifiedButTheRecordIsProved) {
  for (const auto& [status, reason] : {std::pair(Status::kRevoked, PaperReason::kRevoked),
                                       std::pair(Status::kSuspended, PaperReason::kSuspended)}) {
    Issued issued;
    issued.SetStatus(0, status);
    const PresentationResult result = Verify(issued, WithStatus(issued));
    EXPECT_EQ(result.answer(), Answer::kNotVerified);
    EXPECT_EQ(result.reason, reason);
    ASSERT_TRUE(result.facts);
    EXPECT_EQ(result.facts->status, status);
    EXPECT_EQ(result.facts->attributes.size(), kNames.size());
    EXPECT_EQ(ReasonFor(issued, WithStatement(issued)), reason);
    // The neighbour is not touched.
    EXPECT_EQ(ReasonFor(issued, WithStatus(issued, 1)), PaperReason::kAccepted);
  }
}

TEST(VerifyPresentationStatus, KnowledgeGrowsTooOldAndIsRenewedBySigningAgain) {
  Issued issued;
  const uint64_t signed_ms = issued.TimeOfEntry(2);
  const VerifyOptions later = {.now_ms = signed_ms + kDayMs, .max_status_age_ms = kDayMs};
  EXPECT_EQ(ReasonFor(issued, WithStatus(issued), later), PaperReason::kAccepted);
  const VerifyOptions too_late = {.now_ms = signed_ms + kDayMs + 1, .max_status_age_ms = kDayMs};
  const PresentationResult old = Verify(issued, WithStatus(issued), too_late);
  EXPECT_EQ(old.reason, PaperReason::kTooOld);
  EXPECT_EQ(old.answer(), Answer::kStatusUnknown);
  EXPECT_EQ(ReasonFor(issued, WithStatement(issued), too_late), PaperReason::kTooOld);
  issued.SignAt(too_late.now_ms - 10'000);
  EXPECT_EQ(Verify(issued, WithStatus(issued), too_late).facts->age_ms, 10'000u);
}

// It was revoked right before all nodes went down for a day.
TEST(VerifyPresentationStatus, WhatWasProvedBeforeARevocationStaysOldAfterAnOutage) {
  Issued issued;
  const Presentation before = WithStatus(issued);
  issued.SetStatus(0, Status::kRevoked);
  const VerifyOptions options = {.now_ms = issued.TimeOfEntry(3) + kDayMs, .max_status_age_ms = 600'000};
  issued.SignAt(options.now_ms);
  EXPECT_EQ(ReasonFor(issued, before, options), PaperReason::kTooOld);
  EXPECT_EQ(ReasonFor(issued, WithStatus(issued), options), PaperReason::kRevoked);
}

TEST(VerifyPresentationStatus, ALeadersClockThatIsAheadMakesNoOldProofNew) {
  Issued issued;
  const uint64_t signed_ms = issued.TimeOfEntry(2) - kDayMs;  // the entries say tomorrow
  issued.SignAt(signed_ms);
  const VerifyOptions options = {.now_ms = signed_ms + kDayMs / 2, .max_status_age_ms = 600'000};
  EXPECT_EQ(ReasonFor(issued, WithStatus(issued), options), PaperReason::kTooOld);
}

// With more signatures fewer liars can hide a change, and the age is that of the oldest one that is needed.
TEST(VerifyPresentationStatus, HowManyHaveSignedIsForTheVerifierToAsk) {
  Issued issued;
  const uint64_t now_ms = issued.TimeOfEntry(2) + kDayMs;
  issued.Sign({{0, now_ms - 9000}, {1, now_ms - 1000}, {2, now_ms - 5000}});
  const auto ask = [&](size_t signatures) {
    return Verify(issued, WithStatus(issued), {.now_ms = now_ms, .signatures = signatures});
  };
  EXPECT_EQ(ask(0).facts->age_ms, 5000u);
  EXPECT_EQ(ask(3).facts->age_ms, 9000u);
  EXPECT_EQ(ask(4).reason, Verdict::kTooFewSignatures);
  issued.Sign({{1, now_ms}});
  EXPECT_EQ(ask(0).reason, Verdict::kTooFewSignatures);
}

TEST(VerifyPresentationStatus, AProofFromTheFutureHasNoAge) {
  const Issued issued;
  const uint64_t signed_ms = issued.TimeOfEntry(2);
  const PresentationResult small = Verify(issued, WithStatus(issued), {.now_ms = signed_ms - 120'000});
  EXPECT_EQ(small.reason, PaperReason::kAccepted);  // clocks may differ by two minutes
  EXPECT_EQ(small.facts->age_ms, 0u);
  const PresentationResult large = Verify(issued, WithStatus(issued), {.now_ms = signed_ms - 121'000});
  EXPECT_EQ(large.answer(), Answer::kStatusUnknown);
  EXPECT_EQ(large.reason, Verdict::kHeadFromFuture);
}

TEST(VerifyPresentationStatus, AnOldTrustBundleIsNotEnoughAndAnUndatedOneIsNamed) {
  Issued issued;
  const uint64_t dated_ms = issued.TimeOfEntry(2);
  ledger::Trust trust = issued.trust();
  ASSERT_TRUE(trust.SetDate(issued.head()).ok());
  const auto after = [&](int64_t ms) {
    issued.SignAt(dated_ms + ms);
    const VerifyOptions options = {.now_ms = dated_ms + ms};
    EXPECT_EQ(Verify(issued, WithStatus(issued), options).facts->trust_time_ms, std::nullopt);
    return VerifyPresentation(WithStatus(issued), trust, options);
  };
  EXPECT_EQ(after(30 * kDayMs).reason, PaperReason::kAccepted);
  EXPECT_EQ(after(30 * kDayMs).facts->trust_time_ms, dated_ms);
  EXPECT_EQ(after(30 * kDayMs + 1).reason, PaperReason::kTrustTooOld);
  EXPECT_EQ(after(30 * kDayMs + 1).answer(), Answer::kStatusUnknown);
  EXPECT_EQ(after(-121'000).reason, Verdict::kHeadFromFuture);
}

TEST(VerifyPresentationStatus, AForgedStatusIsRefused) {
  Issued issued;
  issued.SetStatus(0, Status::kRevoked);
  Presentation p = WithStatus(issued);
  ProofIn(p).status.chunk.fill(0);
  EXPECT_EQ(ReasonFor(issued, p), Verdict::kBadHeadSignature);
  // An older state under the newest head.
  const Issued before;
  p = WithStatus(before);
  ProofIn(p).head = issued.head();
  EXPECT_EQ(Verify(issued, p).answer(), Answer::kNotVerified);
}

}  // namespace
}  // namespace symbolon::identity
