#include "client/documents/chip/security_object.h"

#include <gtest/gtest.h>

#include "base/sha256.h"
#include "base/text_encoding.h"
#include "client/documents/chip/chip_slots.h"
#include "client/documents/chip/data_group_1.h"
#include "tests/client/documents/passports.h"

namespace symbolon::documents::passports {
namespace {

class SecurityObjectTest : public ::testing::Test {
 protected:
  const Party csca_ = Certify(EcKey(), CscaTraits());
  const Party signer_ = Certify(EcKey(), {}, &csca_);
  const Bytes hash_ = HashOfLength(DataGroup1(kSpecimenMrz), 32);
  const Bytes lds_ = Lds("sha256", {{1, hash_}});
};

TEST_F(SecurityObjectTest, HashesThatAStateHasSignedAreRead) {
  const Party rsa = Certify(RsaKey(), {}, &csca_);
  for (const char* name : {"sha1", "sha224", "sha256", "sha384", "sha512"}) {
    const EVP_MD* const digest = EVP_get_digestbyname(name);
    const Bytes hash(EVP_MD_get_size(digest), '1'), other(hash.size(), 'x');
    for (const auto& [signer, pss] : {std::pair(&signer_, false), {&rsa, false}, {&rsa, true}}) {
      const Bytes lds = Lds(name, {{1, hash}, {2, other}, {14, other}}, /*version=*/pss ? 1 : 0);
      const auto read = ReadSecurityObject(EfSod(lds, *signer, {.digest = digest, .pss = pss}));
      ASSERT_TRUE(read.ok()) << name << read.status();
      EXPECT_EQ(read->signature.state, pki::Signature::State::kValid) << name;
      EXPECT_EQ(read->hash_algorithm, name);
      EXPECT_EQ(read->hashes, (std::map<int, Bytes>{{1, hash}, {2, other}, {14, other}}));
    }
  }
}

TEST_F(SecurityObjectTest, TheEnvelopesOfRealPassportsAreReadAndTheirChangesNoticed) {
  const Party stranger = Certify(EcKey(), {.serial = 9}, &csca_);
  const std::map<std::string, Signing> ways = {
      {"China", {.type = "1.2.840.113549.1.7.1"}},
      {"Belgium", {.type = "1.3.27.1.1.1"}},
      {"Netherlands", {.type = "1.2.528.1.1006.1.20.1"}},
      {"Malaysia", {.identifier = "CN=CSCA,O=Government,C=VN"}},
      {"Malaysia, with the CSCA", {.identifier = "CN=csca,O=Government,C=VN", .enclosed = &csca_}},
      {"Ukraine", {.identifier = "CN=Something else"}},
      {"New Zealand", {.flags = CMS_STREAM}},
      {"key identifier", {.flags = CMS_USE_KEYID}},
      {"no attributes", {.flags = CMS_NOATTR}}};
  for (const auto& [way, signing] : ways) {
    const Bytes good = EfSod(lds_, signer_, signing);
    const auto read = ReadSecurityObject(good);
    ASSERT_TRUE(read.ok()) << way << read.status();
    EXPECT_EQ(SlotValues(*read)["dsc_fingerprint"], View(Sha256(Der(signer_)))) << way;
    for (const size_t at : {good.find(hash_), good.size() - 10}) {  // the content, the signature
      Bytes altered = good;
      altered[at] ^= 1;
      EXPECT_EQ(ReadSecurityObject(altered).status().code(), absl::StatusCode::kDataLoss) << way << at;
    }
  }
  EXPECT_TRUE(ReadSecurityObject(EfSod(lds_, signer_, {.second = &stranger})).value().signature.signer);
}

TEST_F(SecurityObjectTest, AWrongSaltLengthIsNoForgeryAndUnusableParametersCannotBeChecked) {
  const Party rsa = Certify(RsaKey(), {}, &csca_);
  for (const unsigned flags : {0, CMS_NOATTR}) {
    Bytes file = EfSod(lds_, rsa, {.pss = true, .flags = flags});
    const size_t signature = file.size() - EVP_PKEY_get_size(rsa.key.get());
    const size_t salt = file.rfind("\xa2\x03\x02\x01", signature) + 4;  // saltLength [2] INTEGER
    file[salt] ^= 1;
    EXPECT_EQ(ReadSecurityObject(file).value().signature.state, pki::Signature::State::kValid) << flags;
    for (const size_t at : {file.find(hash_), signature + 9}) {
      Bytes altered = file;
      altered[at] ^= 1;
      EXPECT_EQ(ReadSecurityObject(altered).status().code(), absl::StatusCode::kDataLoss) << flags << at;
    }
    file[file.rfind("\x60\x86\x48\x01\x65\x03\x04\x02\x01", salt) + 8] = 99;  // the mask's hash is unknown
    EXPECT_EQ(ReadSecurityObject(file).value().signature.state, pki::Signature::State::kUnsupported) << flags;
  }
}

TEST_F(SecurityObjectTest, NoChangeOfASignatureGoesUnnoticed) {
  const Party rsa = Certify(RsaKey(), {}, &csca_);
  for (const auto& [signer, pss] : {std::pair(&signer_, false), {&rsa, false}, {&rsa, true}}) {
    for (const unsigned flags : {0, CMS_NOATTR}) {
      const Bytes file = EfSod(lds_, *signer, {.pss = pss, .flags = flags});
      // An ECDSA signature has a structure, which is damaged too. It follows the algorithm and a header.
      const size_t first = signer == &rsa ? file.size() - EVP_PKEY_get_size(rsa.key.get())
                                          : file.rfind("\x2a\x86\x48\xce\x3d\x04\x03\x02") + 10;
      for (const size_t at : {first, first + 1, first + 2, first + 4, file.size() - 1}) {
        Bytes altered = file;
        altered[at] ^= '\x80';
        EXPECT_EQ(ReadSecurityObject(altered).status().code(), absl::StatusCode::kDataLoss) << at - first;
      }
    }
  }
}

TEST_F(SecurityObjectTest, AReadersPaddingIsNoPartOfTheFile) {
  const Bytes file = EfSod(lds_, signer_);
  EXPECT_EQ(ReadSecurityObject(file + Bytes(99, '\0')).value().hash, Sha256(file));
  EXPECT_EQ(ReadSecurityObject(file + "more").status().code(), absl::StatusCode::kInvalidArgument);
}

TEST_F(SecurityObjectTest, WithoutItsSignersCertificateItIsPublishedButNotProved) {
  Bytes file = EfSod(lds_, signer_, {.flags = CMS_NOCERTS});
  EXPECT_EQ(ReadSecurityObject(file).value().signature.state, pki::Signature::State::kNoCertificate);
  const pki::Certificate at_hand[] = {csca_.certificate, signer_.certificate};
  EXPECT_EQ(ReadSecurityObject(file, at_hand).value().signature.signer, signer_.certificate);

  identity::Record record(*identity::FindRecordType("travel_document"));
  record.values[identity::FindSlot(*record.type, "mrz")->number] = kSpecimenMrz;
  EXPECT_EQ(SetChipSlots(file, record), std::nullopt);
  EXPECT_EQ(record.Get("dg1_hash"), hash_);
  EXPECT_EQ(record.Get("dsc_fingerprint"), "");
  file[file.find(hash_)] ^= 1;
  EXPECT_EQ(SetChipSlots(file, record), identity::RejectCode::kBadSod);
}

// Whatever bit is turned: it is noticed, and no answer has another hash.
TEST_F(SecurityObjectTest, NoBitCanBeChanged) {
  const Bytes good = EfSod(lds_, Certify(EcKey("P-256", "named_curve"), {}, &csca_));
  for (size_t i = 0; i < good.size(); ++i) {
    Bytes bad = good;
    bad[i] ^= static_cast<char>(1 << i % 8);
    const auto read = ReadSecurityObject(bad);
    EXPECT_TRUE(!read.ok() || read->hashes.at(1) == hash_) << i;
    EXPECT_FALSE(ReadSecurityObject(good.substr(0, i)).ok()) << i;
  }
}

TEST_F(SecurityObjectTest, WhatDoc9303DoesNotHaveIsRefused) {
  std::vector<std::pair<int, Bytes>> many;
  for (int i = 1; i <= 17; ++i) many.emplace_back(i, hash_);
  const Bytes contents[] = {Lds("sha256", {{2, hash_}}),                       // no data group 1
                            Lds("sha256", {{1, hash_}, {1, Bytes(32, 'y')}}),  // which one?
                            Lds("sha256", {{1, Bytes(20, 'x')}}),  // the hash of another algorithm
                            Lds("md5", {{1, Bytes(16, 'x')}}),
                            Lds("sha256", {{1, hash_}}, 7),
                            Lds("sha256", many),
                            lds_ + '\0',
                            ""};
  for (const Bytes& content : contents) {
    const auto read = ReadSecurityObject(EfSod(content, signer_));
    EXPECT_EQ(read.status().code(), absl::StatusCode::kInvalidArgument) << ToHex(content);
  }
  EXPECT_FALSE(ReadSecurityObject(EfSod(lds_, signer_, {.type = "2.23.136.1.1.2"})).ok());
  EXPECT_FALSE(ReadSecurityObject(EfSod(lds_, signer_) + Bytes(kMaxSecurityObjectBytes, '\0')).ok());
}

TEST(DataGroup1, HasTheLinesOfThePassport) {
  const Bytes dg1 = DataGroup1(kSpecimenMrz);
  EXPECT_EQ(ToHex(dg1.substr(0, 5)), "615b5f1f58");  // as in Doc 9303-10
  EXPECT_EQ(*ReadMrz(dg1), kSpecimenMrz);
  EXPECT_EQ(*ReadMrz(dg1 + Bytes(35, '\0')), kSpecimenMrz);
  const Bytes card =
      "I<UTOD231458907<<<<<<<<<<<<<<<\n7408122F1204159UTO<<<<<<<<<<<6\nERIKSSON<<ANNA<MARIA<<<<<<<<<<";
  EXPECT_EQ(*ReadMrz(DataGroup1(card)), card);
}

// The specimen of BSI TR-03105-5, and what its EF.SOD says.
TEST(DataGroup1, HasTheHashThatGermanySigned) {
  const Bytes dg1 = DataGroup1(
      "P<D<<MUSTERMANN<<ERIKA<<<<<<<<<<<<<<<<<<<<<<\nC11T002JM4D<<9608122F1310317<<<<<<<<<<<<<<<6");
  EXPECT_EQ(ToHex(HashOfLength(dg1, 20)), "fb1bc1921f4dc07947408a7cdd5cc0c928353809");
}

TEST(DataGroup1, NoOtherDataGroupIsRead) {
  for (const char tag : {'\x75', '\x63', '\x76'}) {  // face, fingers, irises
    Bytes other = DataGroup1(kSpecimenMrz);
    other[0] = tag;
    EXPECT_FALSE(ReadMrz(other).ok());
  }
  EXPECT_FALSE(ReadMrz("").ok());
  EXPECT_FALSE(ReadMrz(DataGroup1(kSpecimenMrz) + "x").ok());
}

}  // namespace
}  // namespace symbolon::documents::passports
