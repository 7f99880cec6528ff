#include "client/documents/chip/check_chip.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/security_object.h"
#include "tests/client/documents/passports.h"

namespace symbolon::documents::passports {
namespace {

using ledger::Verdict;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Pair;
using Signer = SignerCheck::State;
using Revocation = RevocationCheck::State;
using Shown = std::map<std::string, std::optional<Bytes>>;

class ChipTest : public ::testing::Test {
 protected:
  absl::StatusOr<ChipCheck> Compare(const ChipContents& chip, const Shown& shown,
                                    const std::vector<Bytes>& files = {}) const {
    identity::PresentationFacts facts;
    const identity::RecordType& type = *identity::FindRecordType("travel_document");
    for (const auto& [slot, value] : shown)
      facts.attributes.push_back({identity::FindSlot(type, slot), value});
    CscaStore store;
    for (const Bytes& file : files) EXPECT_EQ(store.Add(file, "file"), absl::OkStatus());
    return CheckChip(chip, facts, files.empty() ? nullptr : &store, kNowMs);
  }

  // The right chip of a Vietnamese passport, by this signer.
  ChipCheck Check(const Party& signer, const std::vector<Bytes>& files, const Signing& how = {}) const {
    return Compare({std::nullopt, EfSod(lds_, signer, how)}, {{"dg1_hash", hash_}, {"issuing_state", "VNM"}},
                   files)
        .value();
  }

  const Party csca_ = Certify(EcKey(), CscaTraits());
  const Party signer_ = Certify(EcKey(), {}, &csca_);
  const Bytes hash_ = HashOfLength(DataGroup1(kSpecimenMrz), 32), portrait_ = Bytes(32, 'p');
  const Bytes lds_ = Lds("sha256", {{1, hash_}, {2, portrait_}, {11, hash_}, {14, hash_}, {15, hash_}});
  const Bytes sod_ = EfSod(lds_, signer_);
};

TEST_F(ChipTest, EveryDisclosedAttributeIsCompared) {
  const auto values = SlotValues(ReadSecurityObject(sod_).value());
  const Shown all(values.begin(), values.end());
  ASSERT_EQ(all.size(), std::size(kChipSlots));
  EXPECT_EQ(Compare({kSpecimenMrz, sod_}, all).value().verdict, Verdict::kAccepted);
  for (const auto& [slot, value] : values) {
    Shown other = all;
    other[slot] = Bytes(value.size(), '?');
    const ChipCheck check = Compare({std::nullopt, sod_}, other).value();
    EXPECT_EQ(check.verdict, Verdict::kDg1Mismatch) << slot;
    EXPECT_THAT(check.attributes, Contains(Pair(slot, ChipComparison::kDiffers)));
  }
  // A chip without the data group that the record has.
  const Bytes fewer = EfSod(Lds("sha256", {{1, hash_}}), signer_);
  const ChipCheck check =
      Compare({kSpecimenMrz, fewer}, {{"dg1_hash", hash_}, {"dg2_hash", portrait_}}).value();
  EXPECT_EQ(check.verdict, Verdict::kDg1Mismatch);
  EXPECT_EQ(check.portrait, ChipComparison::kDiffers);
}

TEST_F(ChipTest, WhatWasNotComparedIsSaid) {
  ChipCheck check = Compare({std::nullopt, sod_}, {{"dg1_hash", hash_}, {"dg15_hash", std::nullopt}}).value();
  EXPECT_EQ(check.verdict, Verdict::kAccepted);
  EXPECT_EQ(check.portrait, ChipComparison::kNotDisclosed);
  EXPECT_EQ(check.data_group_1, ChipComparison::kNotRead);
  EXPECT_THAT(check.attributes, Contains(Pair("dg15_hash", ChipComparison::kNotInRecord)));
  EXPECT_EQ(check.signer.state, Signer::kNotChecked);
  EXPECT_EQ(check.revocation.state, Revocation::kNotChecked);

  check = Compare({kSpecimenMrz, std::nullopt}, {{"dg1_hash", hash_}, {"dg2_hash", portrait_}}).value();
  EXPECT_EQ(check.verdict, Verdict::kAccepted);
  EXPECT_THAT(check.attributes, Contains(Pair("dg1_hash", ChipComparison::kSame)));
  EXPECT_EQ(check.portrait, ChipComparison::kNotRead);
  EXPECT_EQ(check.signer.state, Signer::kNotRead);
}

TEST_F(ChipTest, TheZoneOrTheWholeObjectStandsInForTheHash) {
  Bytes other = kSpecimenMrz;
  other[7] = 'X';
  const Shown whole = {{"sod_hash", SlotValues(ReadSecurityObject(sod_).value())["sod_hash"]}};
  for (const Shown& shown : {whole, Shown{{"mrz", kSpecimenMrz}}}) {
    EXPECT_EQ(Compare({kSpecimenMrz, sod_}, shown).value().verdict, Verdict::kAccepted);
    EXPECT_EQ(Compare({other, sod_}, shown).value().verdict, Verdict::kDg1Mismatch);
  }
  EXPECT_EQ(Compare({other, sod_}, whole).value().portrait, ChipComparison::kSame);
  EXPECT_EQ(Compare({std::nullopt, sod_}, {{"mrz", other}}).value().verdict, Verdict::kDg1Mismatch);
  const Bytes padded = sod_ + Bytes(9, '\0');
  for (const Shown& shown : {whole, Shown{{"sod_hash", HashOfLength(padded, 32)}}}) {
    EXPECT_EQ(Compare({std::nullopt, padded}, shown).value().verdict, Verdict::kAccepted);
  }
  EXPECT_FALSE(Compare({kSpecimenMrz, std::nullopt}, whole).ok());
  EXPECT_FALSE(Compare({kSpecimenMrz, sod_}, {{"hash_algorithm", "sha256"}}).ok());
}

TEST_F(ChipTest, TheAlgorithmsOfRealStatesAreTrusted) {
  for (const char* curve :
       {"P-224", "P-256", "P-384", "P-521", "brainpoolP256r1", "brainpoolP384r1", "brainpoolP512r1"}) {
    const Party csca = Certify(EcKey(curve), CscaTraits());
    EXPECT_EQ(Check(Certify(EcKey(curve), {}, &csca), {Der(csca)}).verdict, Verdict::kAccepted) << curve;
  }
  const Party rsa = Certify(RsaKey(), CscaTraits());
  for (const EVP_MD* digest : {EVP_sha1(), EVP_sha224(), EVP_sha512()}) {
    for (const auto& [csca, pss] : {std::pair(&csca_, false), {&rsa, false}, {&rsa, true}}) {
      const Party signer = Certify(signer_.key, {.digest = digest, .pss = pss}, csca);
      EXPECT_EQ(Check(signer, {Der(*csca)}).signer.state, Signer::kTrusted);
    }
  }
}

TEST_F(ChipTest, TheRightKeyIsFoundAmongTheCertificatesOfAState) {
  const Party older = Certify(EcKey(), CscaTraits());
  Traits expired = CscaTraits(), no_authority = CscaTraits();
  expired.until = -1;
  no_authority.extensions["basicConstraints"] = "critical,CA:FALSE";  // link certificates of Italy and Turkey
  const Bytes link = Der(Certify(csca_.key, CscaTraits(), &older));
  for (const Bytes& file : {Der(older) + Der(csca_), link, Der(Certify(csca_.key, no_authority, &older)),
                            Der(Certify(csca_.key, expired)) + link}) {
    EXPECT_EQ(Check(signer_, {file}).signer.state, Signer::kTrusted);
  }
  const Party reordered = Certify(signer_.key, {.issuer = "CN=csca,O=Government,C=vn"}, &csca_);
  EXPECT_EQ(Check(reordered, {Der(csca_)}).signer.state, Signer::kTrusted);
  EXPECT_EQ(Check(signer_, {Der(csca_), Der(signer_)}, {.flags = CMS_NOCERTS}).signer.state,
            Signer::kTrusted);
}

TEST_F(ChipTest, ASignerForWhomNobodyAnswersIsNeitherGreenNorForged) {
  const Party namesake = Certify(EcKey(), CscaTraits()), thai = Certify(EcKey(), CscaTraits("C=th,CN=CSCA"));
  const Party odd = Certify(KeyOnUnknownCurve(), CscaTraits());
  Traits expired = CscaTraits();
  expired.until = -1;
  const auto with = [&](const Traits& traits) {
    return Check(Certify(signer_.key, traits, &csca_), {Der(csca_)});
  };
  const std::pair<ChipCheck, Signer> cases[] = {
      {Check(signer_, {Der(namesake)}), Signer::kNoCsca},
      {Check(signer_, {Der(namesake)}, {.enclosed = &csca_}), Signer::kNoCsca},
      {Check(Certify(EcKey(), {.serial = 3}, &signer_), {Der(csca_), Der(signer_)}), Signer::kNoCsca},
      {Check(signer_, {}, {.flags = CMS_NOCERTS}), Signer::kNoCertificate},
      {Check(signer_, {Der(csca_)}, {.flags = CMS_NOCERTS, .enclosed = &csca_}), Signer::kNoCertificate},
      {Check(Certify(signer_.key, {}, &thai), {Der(thai)}), Signer::kOtherCountry},
      {Check(Certify(signer_.key, {}, &odd), {Der(odd)}), Signer::kUnsupported},
      {Check(Certify(odd.key, {}, &csca_), {Der(csca_)}), Signer::kUnsupported},
      {with({.extensions = {{"1.2.3.4", "critical,ASN1:NULL"}}}), Signer::kUnsupported},
      {with(ListSignerTraits()), Signer::kOtherPurpose},
      {with({.extensions = {{"keyUsage", "keyAgreement"}}}), Signer::kOtherPurpose},
      {with({.until = -1}), Signer::kExpired},
      {Check(signer_, {Der(Certify(csca_.key, expired))}), Signer::kExpired},
      {with({.from = 1}), Signer::kNotYetValid},
      {with({.from = -50}), Signer::kSigningTime}};
  for (size_t i = 0; i < std::size(cases); ++i) {
    EXPECT_EQ(cases[i].first.signer.state, cases[i].second) << i;
    EXPECT_EQ(cases[i].first.verdict, ledger::Verdict::kChipNotChecked) << i;
  }
  // That does not excuse another person's chip.
  EXPECT_EQ(Compare({std::nullopt, sod_}, {{"dg1_hash", portrait_}}, {Der(namesake)}).value().verdict,
            Verdict::kDg1Mismatch);
}

TEST_F(ChipTest, CertificatesAreReadInEveryForm) {
  const Party other = Certify(EcKey(), CscaTraits("C=DE,CN=CSCA"));
  const Bytes list = MasterList(Der(other) + Tlv('\x30', "damaged") + Der(csca_), other);
  for (const Bytes& file :
       {Der(csca_) + "\n", "01 Germany\n" + Pem(Der(other)) + Pem("x", "PRIVATE KEY") + Pem(Der(csca_)),
        Bundle(csca_), Pem(Bundle(csca_), "PKCS7"), list, Pem(list, "CMS")}) {
    EXPECT_EQ(Check(signer_, {file}).signer.state, Signer::kTrusted);
  }
  for (const Bytes& file : {Bytes(), Bytes("notes"), Der(csca_).substr(0, 200),
                            Pem(Der(csca_)) + Pem("damaged"), Pem(Der(csca_)).substr(0, 200), sod_,
                            Sign(lds_, csca_), Sign("x", other, {.type = "2.23.136.1.1.2"})}) {
    EXPECT_THAT(std::string(CscaStore().Add(file, "a.pem").message()), HasSubstr("a.pem: not a certificate"));
  }
}

TEST_F(ChipTest, AMasterListProvesItsOriginOnlyWithAnAnchor) {
  const Party germany = Certify(EcKey(), CscaTraits("C=DE,CN=CSCA"));
  const Party lister = Certify(EcKey(), ListSignerTraits(), &germany);
  Bytes list = MasterList(Der(germany) + Der(csca_), lister);
  const auto about = [&](const std::vector<Bytes>& files) {
    return Check(signer_, files).signer.master_list.value_or(SignerCheck::MasterList{"none", std::nullopt});
  };
  EXPECT_EQ(about({list}).signer, "CN=List Signer,C=DE");
  EXPECT_EQ(about({list}).signed_at_ms, kNowMs - 100 * kDayMs);
  EXPECT_FALSE(about({list}).anchored);
  EXPECT_TRUE(about({list, Der(germany)}).anchored);
  EXPECT_FALSE(about({list, Der(germany), Crl(germany, {2})}).anchored);
  EXPECT_FALSE(about({MasterList(Der(csca_), Certify(EcKey(), {}, &germany)), Der(germany)}).anchored);
  list[list.find("Government")] = 'g';
  EXPECT_THAT(std::string(CscaStore().Add(list, "de.ml").message()), HasSubstr("does not fit"));
}

TEST_F(ChipTest, ARevokedSignerIsRefused) {
  // The state's newest key, under a new name, signs the list for all its keys.
  const Party renamed = Certify(EcKey(), CscaTraits("C=VN,CN=New CSCA"), &csca_);
  for (const Bytes& crl :
       {Crl(csca_, {7, 2}), Pem(Crl(csca_, {2}), "X509 CRL"), Crl(renamed, {2}), Crl(csca_, {1}),
        Crl(csca_, {2}, -10, /*delta=*/true), Crl(csca_, {}, -1) + Crl(csca_, {2})}) {
    const ChipCheck check = Check(signer_, {Der(csca_), Der(renamed), crl});
    EXPECT_EQ(check.verdict, ledger::Verdict::kChipSignerRevoked);
    EXPECT_EQ(check.revocation.revoked_at_ms, kNowMs - 11 * kDayMs);
  }
  const Party expired = Certify(signer_.key, {.until = -1}, &csca_);
  EXPECT_EQ(Check(expired, {Der(csca_), Crl(csca_, {2}, -300)}).verdict, ledger::Verdict::kChipSignerRevoked);
}

TEST_F(ChipTest, OnlyAListOfTheSignersCscaCounts) {
  const Party thai = Certify(EcKey(), CscaTraits("C=TH,CN=CSCA"));
  const Party cards = Certify(EcKey(), CscaTraits("C=VN,CN=Identity cards"));
  const Party unknown = Certify(EcKey(), CscaTraits());
  const std::tuple<Bytes, Revocation, Verdict> cases[] = {
      {Crl(csca_, {7}), Revocation::kNotRevoked, Verdict::kAccepted},
      {Crl(csca_, {7}, -91), Revocation::kOutdated, Verdict::kAccepted},
      {Crl(csca_, {7}, -10, /*delta=*/true), Revocation::kNotChecked, Verdict::kAccepted},
      {Crl(thai, {2}), Revocation::kNotChecked, Verdict::kAccepted},
      {Crl(cards, {7}), Revocation::kNotChecked, Verdict::kAccepted},
      {Crl(cards, {2}), Revocation::kUnverified, ledger::Verdict::kChipNotChecked},
      {Crl(unknown, {2}), Revocation::kUnverified, ledger::Verdict::kChipNotChecked},
      {Crl(unknown, {}), Revocation::kUnverified, ledger::Verdict::kChipNotChecked}};
  for (size_t i = 0; i < std::size(cases); ++i) {
    const auto& [crl, state, verdict] = cases[i];
    const ChipCheck check = Check(signer_, {Der(csca_), Der(thai), Der(cards), crl});
    EXPECT_EQ(check.revocation.state, state) << i;
    EXPECT_EQ(check.verdict, verdict) << i;
  }
  const Bytes three = Crl(csca_, {}, -200) + Crl(csca_, {}, -3) + Crl(csca_, {}, -100);
  EXPECT_EQ(Check(signer_, {Der(csca_), three}).revocation.issued_at_ms, kNowMs - 3 * kDayMs);
}

TEST_F(ChipTest, FoldersAreReadWithinLimits) {
  std::string folder = ::testing::TempDir() + "symbolon-csca-XXXXXX";
  ASSERT_NE(mkdtemp(folder.data()), nullptr);
  const auto write = [&](const std::string& name, const Bytes& bytes) {
    std::ofstream(folder + "/" + name) << bytes;
    return folder + "/" + name;
  };
  const auto error = [&](const std::vector<std::string>& crl = {}) {
    return std::string(CscaStore::Read({folder}, crl).status().message());
  };
  EXPECT_THAT(error(), HasSubstr("no files"));
  EXPECT_THAT(error({write("vn.cer", Der(csca_))}), HasSubstr("vn.cer: has no revocation list"));
  write("vn.crl", Crl(csca_, {}));
  const CscaStore lists = CscaStore::Read({}, {folder}).value();
  EXPECT_EQ(lists.revocation_lists().size(), 1);
  EXPECT_TRUE(lists.entries().empty());  // --crl gives no trust anchor
  const std::string notes = write("notes.txt", "no certificate");
  EXPECT_THAT(error(), HasSubstr("notes.txt"));
  std::filesystem::resize_file(notes, kMaxCscaFileBytes + 1);
  EXPECT_THAT(error(), HasSubstr("longer than"));
  std::filesystem::resize_file(notes, kMaxCscaFileBytes);
  EXPECT_THAT(error(std::vector(8, notes)), HasSubstr("32 MiB together"));
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace symbolon::documents::passports
