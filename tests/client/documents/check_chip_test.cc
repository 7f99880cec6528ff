#include "client/documents/chip/check_chip.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "base/error_reason.h"
#include "client/documents/chip/csca_files.h"
#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/security_object.h"
#include "tests/client/documents/chip_files.h"

namespace symbolon::documents::passports {
namespace {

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
  EXPECT_EQ(Compare({kSpecimenMrz, sod_}, all).value().verdict, PaperReason::kAccepted);
  for (const auto& [slot, value] : values) {
    Shown other = all;
    other[slot] = Bytes(value.size(), '?');
    const ChipCheck check = Compare({std::nullopt, sod_}, other).value();
    EXPECT_EQ(check.verdict, PaperReason::kDg1Mismatch) << slot;
    EXPECT_THAT(check.attributes, Contains(Pair(slot, ChipComparison::kDiffers)));
  }
  // A chip without the data group that the record has.
  const Bytes fewer = EfSod(Lds("sha256", {{1, hash_}}), signer_);
  const ChipCheck check =
      Compare({kSpecimenMrz, fewer}, {{"dg1_hash", hash_}, {"dg2_hash", portrait_}}).value();
  EXPECT_EQ(check.verdict, PaperReason::kDg1Mismatch);
  EXPECT_EQ(check.portrait, ChipComparison::kDiffers);
}

TEST_F(ChipTest, SignedKeysThatWereNotGivenAreNamed) {
  EXPECT_THAT(Check(signer_, {}).keys_not_given, testing::ElementsAre(14, 15));
  const Bytes without = EfSod(Lds("sha256", {{1, hash_}}), signer_);
  EXPECT_TRUE(Compare({kSpecimenMrz, without}, {{"dg1_hash", hash_}}).value().keys_not_given.empty());
}

TEST_F(ChipTest, WhatWasNotComparedIsSaid) {
  ChipCheck check = Compare({std::nullopt, sod_}, {{"dg1_hash", hash_}, {"dg15_hash", std::nullopt}}).value();
  EXPECT_EQ(check.verdict, PaperReason::kAccepted);
  EXPECT_EQ(check.portrait, ChipComparison::kNotDisclosed);
  EXPECT_EQ(check.data_group_1, ChipComparison::kNotRead);
  EXPECT_THAT(check.attributes, Contains(Pair("dg15_hash", ChipComparison::kNotInRecord)));
  EXPECT_EQ(check.signer.state, Signer::kNotChecked);
  EXPECT_EQ(check.revocation.state, Revocation::kNotChecked);

  check = Compare({kSpecimenMrz, std::nullopt}, {{"dg1_hash", hash_}, {"dg2_hash", portrait_}}).value();
  EXPECT_EQ(check.verdict, PaperReason::kAccepted);
  EXPECT_THAT(check.attributes, Contains(Pair("dg1_hash", ChipComparison::kSame)));
  EXPECT_EQ(check.portrait, ChipComparison::kNotRead);
  EXPECT_EQ(check.signer.state, Signer::kNotRead);
}

TEST_F(ChipTest, TheZoneOrTheWholeObjectStandsInForTheHash) {
  Bytes other = kSpecimenMrz;
  other[7] = 'X';
  const Shown whole = {{"sod_hash", SlotValues(ReadSecurityObject(sod_).value())["sod_hash"]}};
  for (const Shown& shown : {whole, Shown{{"mrz", kSpecimenMrz}}}) {
    EXPECT_EQ(Compare({kSpecimenMrz, sod_}, shown).value().verdict, PaperReason::kAccepted);
    EXPECT_EQ(Compare({other, sod_}, shown).value().verdict, PaperReason::kDg1Mismatch);
  }
  EXPECT_EQ(Compare({other, sod_}, whole).value().portrait, ChipComparison::kSame);
  EXPECT_EQ(Compare({std::nullopt, sod_}, {{"mrz", other}}).value().verdict, PaperReason::kDg1Mismatch);
  const Bytes padded = sod_ + Bytes(9, '\0');
  for (const Shown& shown : {whole, Shown{{"sod_hash", HashOfLength(padded, 32)}}}) {
    EXPECT_EQ(Compare({std::nullopt, padded}, shown).value().verdict, PaperReason::kAccepted);
  }
  EXPECT_FALSE(Compare({kSpecimenMrz, std::nullopt}, whole).ok());
  EXPECT_FALSE(Compare({kSpecimenMrz, sod_}, {{"hash_algorithm", "sha256"}}).ok());
}

class WholeChipTest : public ChipTest {
 protected:
  WholeChipTest() { EXPECT_EQ(store_.Add(Der(csca_), "file"), absl::OkStatus()); }

  ChipContents SignedBy(const Party& signer, const Bytes& dg2) const {
    const Bytes lds = Lds("sha256", {{1, hash_}, {2, HashOfLength(dg2, 32)}, {14, HashOfLength(dg14_, 32)}});
    return {kSpecimenMrz, EfSod(lds, signer), {{2, dg2}, {14, dg14_}}};
  }
  ChipCheck Alone(const ChipContents& chip, const std::optional<Bytes>& zone = {}) const {
    return AuthenticateChip(chip, zone, &store_, kNowMs).value();
  }

  // The specimen is of Utopia.
  const Party csca_ = Certify(EcKey(), CscaTraits("C=UT,CN=CSCA")), signer_ = Certify(EcKey(), {}, &csca_);
  CscaStore store_;
  const Bytes dg2_ = DataGroup2By19794(Jpeg(413, 531)), dg14_ = Tlv('\x6e', "keys");
  const Bytes other_face_ = DataGroup2By19794(Jpeg(413, 532));
  const Bytes other_mrz_ = Bytes(kSpecimenMrz).replace(7, 1, "X");
  const ChipContents chip_ = SignedBy(signer_, dg2_);
};

TEST_F(WholeChipTest, AnyFileThatIsNotAsSignedRefusesTheChipAndHidesItsPortrait) {
  EXPECT_EQ(Alone(chip_).verdict, PaperReason::kAccepted);
  EXPECT_EQ(Alone(chip_).picture.value()->height, 531U);
  std::vector<ChipContents> altered(5, chip_);
  altered[0].mrz = other_mrz_;
  altered[1].data_groups[2] = other_face_;
  altered[2].data_groups[14] = Tlv('\x6e', "other keys");
  altered[3].data_groups[11] = Tlv('\x6b', "never signed");
  altered[4].ef_sod->back() ^= 1;
  for (size_t i = 0; i < altered.size(); ++i) {
    EXPECT_EQ(Alone(altered[i]).verdict, PaperReason::kDg1Mismatch) << i;
    EXPECT_FALSE(Alone(altered[i]).picture) << i;
  }
}

TEST_F(WholeChipTest, ByItselfItNeedsAState) {
  const Party forger = Certify(EcKey(), {});
  EXPECT_EQ(Alone(SignedBy(forger, other_face_)).verdict, PaperReason::kChipNotChecked);
  EXPECT_EQ(AuthenticateChip(chip_, {}, nullptr, kNowMs)->verdict, PaperReason::kChipNotChecked);
  const ChipCheck without_object = Alone({kSpecimenMrz, std::nullopt, chip_.data_groups});
  EXPECT_EQ(without_object.verdict, PaperReason::kChipNotChecked);
  EXPECT_FALSE(without_object.picture);
  ASSERT_EQ(store_.Add(Crl(csca_, {2}), "crl"), absl::OkStatus());
  EXPECT_EQ(Alone(chip_).verdict, PaperReason::kChipSignerRevoked);
}

TEST_F(WholeChipTest, TheZoneOnThePaperMustBeTheChips) {
  const ChipContents only_object = {std::nullopt, chip_.ef_sod};
  for (const ChipContents& chip : {chip_, only_object}) {
    EXPECT_EQ(Alone(chip, kSpecimenMrz).zone, ChipComparison::kSame);
    EXPECT_EQ(Alone(chip, other_mrz_).verdict, PaperReason::kDg1Mismatch);
  }
  EXPECT_EQ(Alone(chip_).zone, ChipComparison::kNotRead);
  EXPECT_FALSE(AuthenticateChip(only_object, {}, &store_, kNowMs).ok());
}

TEST_F(WholeChipTest, BesideARecordAPortraitNeedsTheStateOrTheRecord) {
  const Shown data = {{"dg1_hash", hash_}},
              face = {{"dg1_hash", hash_}, {"dg2_hash", HashOfLength(dg2_, 32)}};
  const ChipContents forged = SignedBy(Certify(EcKey(), {}), other_face_);
  EXPECT_EQ(Compare(forged, data)->verdict, PaperReason::kChipNotChecked);
  EXPECT_EQ(Compare(forged, face)->verdict, PaperReason::kDg1Mismatch);
  EXPECT_EQ(Compare(chip_, face)->verdict, PaperReason::kAccepted);
  EXPECT_EQ(Compare(chip_, data, {Der(csca_)})->verdict, PaperReason::kAccepted);
}

TEST(Portrait, IsFoundInBothWrappersAndBothFormats) {
  for (const auto& [picture, type] : {std::pair(Jpeg(240, 320), "image/jpeg"),
                                      {Jp2(240, 320), "image/jp2"},
                                      {Codestream(240, 320), "image/jp2"}}) {
    for (const Bytes& file :
         {DataGroup2By19794(picture), DataGroup2By19794(picture, 3), DataGroup2By39794(picture)}) {
      const Portrait found = FindPortrait(file).value();
      EXPECT_EQ(file.substr(found.offset, found.length), picture);
      EXPECT_EQ(std::tuple(found.media_type, found.width, found.height), std::tuple(type, 240U, 320U));
    }
  }
}

TEST(Portrait, OneThatIsTooLargeOrOfAnotherFormatIsNotOffered) {
  const auto problem = [](const Bytes& picture) {
    return FindPortrait(DataGroup2By39794(picture)).status().ToString();
  };
  EXPECT_EQ(problem(Jpeg(2048, 2048)), "OK");
  EXPECT_THAT(problem(Jpeg(2049, 10)), HasSubstr("2049 x 10 pixels"));
  EXPECT_THAT(problem(Jp2(10, 4'000'000'000)), HasSubstr("the limit is 2048"));
  for (const Bytes& other : {Bytes("<svg/>"), Jpeg(0, 0), Jp2(240, 320).substr(0, 50)}) {
    EXPECT_THAT(problem(other), HasSubstr("no usable header"));
  }
  EXPECT_THAT(problem(""), HasSubstr("no face"));
}

TEST(ChipFiles, AreKnownByTheirContentsAndReadWithoutPadding) {
  const Bytes dg1 = DataGroup1(kSpecimenMrz), dg2 = DataGroup2By39794(Jp2(240, 320));
  EXPECT_EQ(ChipFileNumber(dg1), 1);
  EXPECT_EQ(ChipFileNumber(dg2.substr(0, 20)), 2);
  EXPECT_EQ(ChipFileNumber(Tlv('\x76', "iris")), 4);
  for (const Bytes& other :
       {Bytes("a reader's log"), Bytes("written today"), Tlv('\x61', Tlv('\x4f', "EF.DIR"))}) {
    EXPECT_EQ(ChipFileNumber(other), std::nullopt) << other;
  }
  ChipContents chip;
  EXPECT_THAT(AddChipFile(2, dg2.substr(0, 20), chip).ToString(), HasSubstr("cut off"));
  EXPECT_THAT(AddChipFile(2, dg1, chip).ToString(), HasSubstr("not data group 2"));
  EXPECT_EQ(AddChipFile(2, dg2 + Bytes(7, '\xff'), chip), absl::OkStatus());
  EXPECT_EQ(chip.data_groups.at(2), dg2);
  EXPECT_EQ(AddChipFile(2, dg2, chip), absl::OkStatus());
  EXPECT_THAT(AddChipFile(2, DataGroup2By39794(Jp2(1, 1)), chip).ToString(), HasSubstr("one chip only"));
}

TEST_F(WholeChipTest, OnlyAWholeDtcOfType1IsRead) {
  const std::pair<int, Bytes> sod = {0, *chip_.ef_sod}, dg1 = {1, DataGroup1(kSpecimenMrz)}, dg2 = {2, dg2_};
  const Bytes dtc = Dtc({sod, dg1, dg2, {14, dg14_}});
  ChipContents read;
  ASSERT_EQ(AddDtc(dtc, read), absl::OkStatus());
  EXPECT_EQ(std::tie(read.mrz, read.ef_sod, read.data_groups),
            std::tie(chip_.mrz, chip_.ef_sod, chip_.data_groups));
  EXPECT_EQ(dtc.substr(read.data_group_2_at, dg2_.size()), dg2_);

  const auto add = [](const Bytes& bytes) {
    ChipContents chip;
    return AddDtc(bytes, chip);
  };
  const Bytes info = Tlv('\xb6', Tlv('\x30', "")),
              signature = Tlv('\xa0', Tlv('\x30', "")) + Tlv('\xa1', Tlv('\x30', ""));
  EXPECT_EQ(ReasonOf(add(Dtc({sod, dg1, dg2}, "", signature))), "dtc_type_2");
  EXPECT_THAT(add(Dtc({sod, dg1, dg2}, info)).ToString(), HasSubstr("type 2 (eMRTD-PC-bound)"));
  EXPECT_THAT(add(Dtc({dg1, dg2}, info, signature)).ToString(), HasSubstr("type 3 (PC-bound)"));
  EXPECT_THAT(add(Dtc({dg1, dg2})).ToString(), HasSubstr("lacks EF.SOD"));
  EXPECT_THAT(add(Dtc({sod, dg1, dg2, {2, other_face_}})).ToString(), HasSubstr("twice"));
  EXPECT_THAT(add(dtc.substr(0, dtc.size() - 1)).ToString(), HasSubstr("cut off"));
  EXPECT_THAT(add(Bytes(dtc).replace(6, 1, "\x02")).ToString(), HasSubstr("version"));
  EXPECT_THAT(add(dtc + Bytes(kMaxChipFileBytes, '\0')).ToString(), HasSubstr("1 MiB"));
}

TEST_F(ChipTest, TheAlgorithmsOfRealStatesAreTrusted) {
  for (const char* curve :
       {"P-224", "P-256", "P-384", "P-521", "brainpoolP256r1", "brainpoolP384r1", "brainpoolP512r1"}) {
    const Party csca = Certify(EcKey(curve), CscaTraits());
    EXPECT_EQ(Check(Certify(EcKey(curve), {}, &csca), {Der(csca)}).verdict, PaperReason::kAccepted) << curve;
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
    EXPECT_EQ(cases[i].first.verdict, PaperReason::kChipNotChecked) << i;
  }
  // That does not excuse another person's chip.
  EXPECT_EQ(Compare({std::nullopt, sod_}, {{"dg1_hash", portrait_}}, {Der(namesake)}).value().verdict,
            PaperReason::kDg1Mismatch);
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

TEST_F(ChipTest, AnAuthorityVouchesOnlyForItsOwnState) {
  const auto state = [&](const std::string& country, const char* issuer) {
    const Party csca = Certify(csca_.key, CscaTraits("C=" + country + ",CN=CSCA"));
    return Compare({std::nullopt, EfSod(lds_, Certify(signer_.key, {}, &csca))},
                   {{"dg1_hash", hash_}, {"issuing_state", issuer}}, {Der(csca)})
        ->signer.state;
  };
  for (const auto& [country, issuer] :
       {std::pair("KS", "RKS"), {"EU", "EUE"}, {"UN", "UNO"}, {"UN", "UNK"}}) {
    EXPECT_EQ(state(country, issuer), Signer::kTrusted) << issuer;
    EXPECT_EQ(state(country, "VNM"), Signer::kOtherCountry) << country;
    EXPECT_EQ(state("TH", issuer), Signer::kOtherCountry) << issuer;
  }
}

TEST_F(ChipTest, TheDownloadsOfIcaoAreRead) {
  const Bytes lists = Ldif("pkdMasterListContent", Tlv('\x30', "damaged")) +
                      Ldif("pkdMasterListContent", MasterList(Der(csca_), csca_));
  const Bytes signers = Ldif("userCertificate;binary", Der(signer_));
  EXPECT_EQ(Check(signer_, {lists}).signer.state, Signer::kTrusted);
  EXPECT_EQ(Check(signer_, {lists, signers}, {.flags = CMS_NOCERTS}).signer.state, Signer::kTrusted);
  EXPECT_EQ(Check(signer_, {Ldif("userCertificate;binary", Der(csca_))}).signer.state, Signer::kNoCsca);
  EXPECT_EQ(
      Check(signer_, {lists, Ldif("certificateRevocationList;binary", Crl(csca_, {2}))}).revocation.state,
      Revocation::kRevoked);
  EXPECT_THAT(std::string(CscaStore().Add(lists.substr(0, lists.size() - 9), "file").message()),
              HasSubstr("cut off"));
  EXPECT_THAT(
      std::string(CscaStore().Add(lists + signers.substr(0, signers.rfind("\n ") + 1), "file").message()),
      HasSubstr("download it again"));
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
    EXPECT_EQ(check.verdict, PaperReason::kChipSignerRevoked);
    EXPECT_EQ(check.revocation.revoked_at_ms, kNowMs - 11 * kDayMs);
  }
  const Party expired = Certify(signer_.key, {.until = -1}, &csca_);
  EXPECT_EQ(Check(expired, {Der(csca_), Crl(csca_, {2}, -300)}).verdict, PaperReason::kChipSignerRevoked);
}

TEST_F(ChipTest, OnlyAListOfTheSignersCscaCounts) {
  const Party thai = Certify(EcKey(), CscaTraits("C=TH,CN=CSCA"));
  const Party cards = Certify(EcKey(), CscaTraits("C=VN,CN=Identity cards"));
  const Party unknown = Certify(EcKey(), CscaTraits());
  const std::tuple<Bytes, Revocation, PaperReason> cases[] = {
      {Crl(csca_, {7}), Revocation::kNotRevoked, PaperReason::kAccepted},
      {Crl(csca_, {7}, -91), Revocation::kOutdated, PaperReason::kAccepted},
      {Crl(csca_, {7}, -10, /*delta=*/true), Revocation::kNotChecked, PaperReason::kAccepted},
      {Crl(thai, {2}), Revocation::kNotChecked, PaperReason::kAccepted},
      {Crl(cards, {7}), Revocation::kNotChecked, PaperReason::kAccepted},
      {Crl(cards, {2}), Revocation::kUnverified, PaperReason::kChipNotChecked},
      {Crl(unknown, {2}), Revocation::kUnverified, PaperReason::kChipNotChecked},
      {Crl(unknown, {}), Revocation::kUnverified, PaperReason::kChipNotChecked}};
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
    return std::string(ReadCscaStore({folder}, crl).status().message());
  };
  EXPECT_THAT(error(), HasSubstr("no files"));
  EXPECT_THAT(error({write("vn.cer", Der(csca_))}), HasSubstr("vn.cer: has no revocation list"));
  write("vn.crl", Crl(csca_, {}));
  const CscaStore lists = ReadCscaStore({}, {folder}).value();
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
