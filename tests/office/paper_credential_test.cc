#include "office/connectors/paper_credential.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "client/documents/sd_jwt_vc.h"
#include "identity/canonical/value.h"
#include "office/vault/writing/record_writer.h"
#include "tests/client/documents/document_office.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

class PaperCredentialTest : public testing::Test {
 protected:
  PaperCredentialTest() {
    std::string path = testing::TempDir() + "symbolon-paper-XXXXXX";
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    vault_ = *Vault::Open((folder_ / "vault").string(), {(folder_ / "vault.key").string(), {}}, true,
                          SystemUser());
    batch_.time_ms = 1;
    batch_.keep_until_ms = UINT32_MAX;
    batch_.records.push_back({"910256700002", documents::DocumentOffice::Birth(), {}, {}, Standing::kValid});
    EXPECT_TRUE(vault_->writer(TestPermit::Make()).Add(batch_).ok());
  }
  ~PaperCredentialTest() override { std::filesystem::remove_all(folder_); }

  // As OpenCRVS asks, for a certificate with this given name.
  absl::StatusOr<std::string> Issue(const char* given_name,
                                    const std::string& lists = "https://registry.example/status") {
    const documents::Json subject = {
        {"rn", "910256700002"}, {"gn", given_name}, {"fn", "ใจดี"}, {"dob", "2024-01-XX"}, {"sex", "M"}};
    return IssueForPaper(
        *vault_, signer_, {lists},
        {{"issuerDid", "did:web:other"}, {"credentialData", {{"credentialSubject", subject}}}},
        documents::kOfficeNow, wrong_, [](RecordId) { return absl::OkStatus(); });
  }

  const documents::DocumentOffice office_;
  const documents::DocumentSigner signer_ = office_.SignerOf(0);
  std::filesystem::path folder_;
  std::unique_ptr<Vault> vault_;
  VaultBatch batch_;
  WrongRequests wrong_;
};

TEST_F(PaperCredentialTest, SaysWhatTheVaultHasAndCanBeRevoked) {
  EXPECT_TRUE(absl::IsUnavailable(Issue("กาญจน์").status()));  // not on the ledger yet
  ASSERT_TRUE(
      vault_->writer(TestPermit::Make()).Confirm(batch_.first, "receipt", 3, AttestationNumber(7)).ok());
  const std::string text = documents::Must(Issue("กาญจน์"));
  const documents::VerifiedCredential credential = documents::Must(
      documents::VerifySdJwtVc(text, office_.registry(), {.now_s = documents::kOfficeNow + 60}));
  EXPECT_EQ(credential.agency, "THA-DOPA");
  EXPECT_EQ(credential.claims["given_name"], "กาญจน์");
  EXPECT_EQ(credential.claims["registration_number"], "910256700002");
  EXPECT_FALSE(credential.claims.contains("sex"));
  EXPECT_EQ(credential.status.uri, "https://registry.example/status/0");

  // A correction is still on its way, or somebody tries numbers.
  for (const char* other : {"Somchai", "", "กาญ"})
    EXPECT_TRUE(absl::IsUnavailable(Issue(other).status())) << other;
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetStanding({batch_.first}, Standing::kToRevoke).ok());
  EXPECT_TRUE(absl::IsFailedPrecondition(Issue("กาญจน์").status()));
}

TEST_F(PaperCredentialTest, TheLongestNamesFitIntoTheCode) {
  std::string name;
  while (
      identity::CanonicalValue(*identity::FindSlot(*batch_.records[0].record.type, "given_name"), name + "ম")
          .ok())
    name += "ম";
  VaultBatch batch;
  batch.keep_until_ms = UINT32_MAX;
  batch.records.push_back({"7",
                           identity::RecordWith("birth", {{"family_name", name},
                                                          {"given_name", name},
                                                          {"birth_date", "2024-01-02"},
                                                          {"registration_number", "7"}}),
                           {},
                           {},
                           Standing::kValid});
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).Add(batch).ok());
  ASSERT_TRUE(
      vault_->writer(TestPermit::Make()).Confirm(batch.first, "receipt", 3, AttestationNumber(7)).ok());
  const documents::Json subject = {{"rn", "7"}, {"gn", name}, {"fn", name}, {"dob", "2024-01-02"}};
  const std::string text = documents::Must(
      IssueForPaper(*vault_, signer_, {"https://registry.example/status"},
                    {{"credentialData", {{"credentialSubject", subject}}}}, documents::kOfficeNow, wrong_,
                    [](RecordId) { return absl::OkStatus(); }));
  EXPECT_LE(text.size(), 2953u);
  EXPECT_EQ(
      documents::Must(documents::VerifySdJwtVc(text, office_.registry(), {.now_s = documents::kOfficeNow}))
          .claims["family_name"],
      name);
}

TEST_F(PaperCredentialTest, WhatDoesNotFitIsRefused) {
  ASSERT_TRUE(
      vault_->writer(TestPermit::Make()).Confirm(batch_.first, "receipt", 3, AttestationNumber(7)).ok());
  const absl::Status status = Issue("กาญจน์", "https://registry.example/" + std::string(1500, 'x')).status();
  EXPECT_TRUE(absl::IsOutOfRange(status)) << status;
  EXPECT_NE(status.message().find("a QR code holds 2953"), std::string::npos) << status;
}

TEST_F(PaperCredentialTest, NobodyCanTryAllNamesOrDates) {
  ASSERT_TRUE(
      vault_->writer(TestPermit::Make()).Confirm(batch_.first, "receipt", 3, AttestationNumber(7)).ok());
  for (int i = 0; i < 10; ++i) EXPECT_TRUE(absl::IsUnavailable(Issue("Somchai").status()));
  EXPECT_TRUE(absl::IsResourceExhausted(Issue("กาญจน์").status()));
}

}  // namespace
}  // namespace symbolon::office
