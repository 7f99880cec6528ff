// An audit demands the cosignature of an outside witness.

#include <gmock/gmock.h>

#include <optional>

#include "base/error_reason.h"
#include "client/audit/audit_report.h"
#include "client/audit/cosigned_checkpoints.h"
#include "client/audit/run_audit.h"
#include "tests/client/exported_ledger.h"

namespace symbolon {
namespace {

class AuditWithWitness : public ::testing::Test {
 protected:
  void SetUp() override {
    for (int i = 0; i < 5; ++i) {
      ledger_.AppendBatch(0, 1);
      const ledger::Head head = ledger_.state().MakeHead();
      checkpoints_[head.size] = {ledger_.network().genesis().origin, head.size, head.ledger_root};
    }
  }
  static std::string KeyOf(const std::string& witness,
                           ledger::SignatureType type = ledger::SignatureType::kCosignature) {
    return ledger::VerifierKey::Make(witness, type, ledger::fixtures::KeyNamed(witness).public_key())
        ->ToString();
  }
  static ledger::SignedNote Cosigned(const ledger::Checkpoint& checkpoint, const std::string& witness = "w1",
                                     uint64_t hours_ago = 0) {
    const uint64_t time_s = NowMs() / 1000 - hours_ago * 3600;
    ledger::SignedNote note = ledger::ParseNote(SignedCheckpoint(checkpoint)).value();
    note.signatures.push_back(
        ledger::Cosign(checkpoint, witness, ledger::fixtures::KeyNamed(witness), time_s));
    return note;
  }
  absl::StatusOr<Audited> Audit(const std::vector<ledger::SignedNote>& notes,
                                const std::vector<std::string>& keys = {KeyOf("w1")}) {
    const ExportedLedger exported(ledger_);
    EXPECT_TRUE(WriteCosigned(exported.folder(), notes).ok());
    Chronicle chronicle({});
    return RunAudit({}, {.bundle = exported.folder(), .trust = exported.trust(), .witnesses = keys},
                    chronicle);
  }

  ledger::fixtures::TestLedger ledger_;
  std::map<uint64_t, ledger::Checkpoint> checkpoints_;
};

TEST_F(AuditWithWitness, NamesTheNewestCosignatureOfEachWitness) {
  const Audited audit = Audit({Cosigned(checkpoints_[2], "w1", 9), Cosigned(checkpoints_[5], "w2"),
                               Cosigned(checkpoints_[3], "w1", 3), Cosigned(checkpoints_[1], "w1", 20)},
                              {KeyOf("w1"), KeyOf("w2")})
                            .value();
  EXPECT_TRUE(audit.Agrees());
  EXPECT_TRUE(audit.unknown_files.empty());
  const Json witnesses = AuditJson(audit).at("witnesses");
  EXPECT_EQ(witnesses.at(0).at("entries"), 3);
  EXPECT_EQ(witnesses.at(0).at("age_seconds").get<uint64_t>() / 3600, 3u);
  EXPECT_EQ(witnesses.at(1).at("entries"), 5);
  EXPECT_THAT(AuditText(audit), ::testing::HasSubstr("The witness w1 cosigned entries 1 to 3"));
}

TEST_F(AuditWithWitness, FailsWithoutACosignatureOfThisLedger) {
  ledger::Checkpoint of_other_log = checkpoints_[5], larger = checkpoints_[5];
  of_other_log.origin = "other.example";
  larger.size = 6;
  ledger::SignedNote forged = Cosigned(checkpoints_[5]);
  forged.signatures.back().signature.back() ^= 1;
  EXPECT_EQ(ReasonOf(Audit({}).status()), "not_cosigned");
  for (const auto& note : {Cosigned(checkpoints_[5], "w2"), Cosigned(of_other_log), Cosigned(larger), forged})
    EXPECT_EQ(ReasonOf(Audit({note}).status()), "not_cosigned") << note.text;
  EXPECT_TRUE(absl::IsInvalidArgument(Audit({}, {KeyOf("w1", ledger::SignatureType::kEd25519)}).status()));
}

TEST_F(AuditWithWitness, AMemberIsNoOutsideWitness) {
  const std::string own =
      "cosigning key of " + ledger_.network().genesis().registry.members().front().node->name;
  const auto key = ledger::VerifierKey::Make("w1", ledger::SignatureType::kCosignature,
                                             ledger::fixtures::KeyNamed(own).public_key());
  EXPECT_THAT(Audit({}, {key->ToString()}).status().message(), ::testing::HasSubstr("no outside witness"));
}

TEST_F(AuditWithWitness, ACosignedCheckpointOfAnotherHistoryIsAFinding) {
  for (const uint64_t size : {3u, 4u, 5u}) {
    ledger::Checkpoint other = checkpoints_[size];
    other.root[0] ^= 1;
    const Audited audit = Audit({Cosigned(checkpoints_[5]), Cosigned(other, "w1", 1)}).value();
    EXPECT_EQ(audit.report.finding.value().entry_index, size);
    EXPECT_TRUE(audit.witnessed.empty());
  }
}

}  // namespace
}  // namespace symbolon
