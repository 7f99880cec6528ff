// A passphrase is the words that a person sees, and what earlier releases have hashed still opens.

#include <gmock/gmock.h>

#include <array>
#include <filesystem>

#include "base/error_reason.h"
#include "office/passphrase_forms.h"
#include "office/passphrase_lock.h"
#include "office/vault/staff/staff.h"
#include "office/vault/vault.h"

namespace symbolon::office {
namespace {

Bytes Utf16File(std::u16string_view text, bool is_big_endian) {
  Bytes bytes;
  for (const char16_t unit : text) {
    for (const int shift : {is_big_endian ? 8 : 0, is_big_endian ? 0 : 8})
      bytes += static_cast<char>(unit >> shift);
  }
  return bytes;
}

// Returns the ways in which editors and shells save these words.
std::vector<Bytes> FilesWithWords(const std::string& utf8, const std::u16string& utf16) {
  std::vector<Bytes> files;
  for (const char* const mark : {"", "\uFEFF"}) {
    for (const char* const end : {"", "\n", "\r\n", " \r\n", "\nand a second line\n"})
      files.push_back(mark + utf8 + end);
  }
  for (const bool is_big_endian : {false, true}) {
    for (const char16_t* const mark : {u"", u"\uFEFF"}) {
      for (const char16_t* const end : {u"", u"\n", u"\r\n"})
        files.push_back(Utf16File(mark + utf16 + end, is_big_endian));
    }
  }
  return files;
}

// The Thai letters CHO CHANG and YO YING, and the Chinese for "above", contain the byte of a line end in UTF-16.
const std::pair<std::string, std::u16string> kTypedWords[] = {
    {"kettle drum seven olive", u"kettle drum seven olive"},
    {"café crème für 5 €", u"café crème für 5 €"},
    {"น้ำดื่มของช้างใหญ่", u"น้ำดื่มของช้างใหญ่"},
    {"ช้างใหญ่ดื่มน้ำ", u"ช้างใหญ่ดื่มน้ำ"},
    {"парольбезпробелов", u"парольбезпробелов"},
    {"山上有水 水上有船 𠮷", u"山上有水 水上有船 𠮷"}};

std::string WordsOfFile(const Bytes& file) {
  return PassphraseForms(PassphraseOfFile(file)).words();
}

// Returns how many keys were made until the lock opened, or minus that number if it did not.
int KeysToOpen(ByteView passphrase, const SaltedKey& lock) {
  int keys = 0;
  const auto opens = [&](const Secret<32>& key) -> absl::StatusOr<bool> {
    ++keys;
    return key.view() == lock.key.view();
  };
  return TryPassphraseKeys(passphrase, lock.salt, opens).value() ? keys : -keys;
}

SaltedKey ReleasedLock(const Bytes& file, const Bytes& salt = Bytes(kPassphraseSaltBytes, 's')) {
  return {salt, KeyFromPassphrase(file.substr(0, file.find_first_of("\r\n")), salt).value()};
}

TEST(PassphraseWords, EveryFileGivesWhatAKeyboardGives) {
  for (const auto& [typed, wide] : kTypedWords) {
    for (const Bytes& file : FilesWithWords(typed, wide))
      EXPECT_EQ(WordsOfFile(file), typed) << testing::PrintToString(file);
  }
  for (const char* const file : {"cafe\u0301 five", "caf\xE9 five \r\n", " \tcafé five\u00A0 ",
                                 "café\u00A0\uFB01ve", "\u200Fcafé ｆｉ\u200Bve", "café five\x1A"})
    EXPECT_EQ(WordsOfFile(file), "café five") << file;
  EXPECT_EQ(WordsOfFile(Utf16File(u"\uFEFFcafe\u0301 five \r\nmore", false)), "café five");
  EXPECT_EQ(WordsOfFile("น\u0E49\u0E4D\u0E32"), "น\u0E49\u0E33");
}

TEST(PassphraseWords, WhatLooksDifferentStaysDifferent) {
  for (const char* const other : {"Café five", "cafe five", "café  five", "caféfive"})
    EXPECT_EQ(WordsOfFile(other), other);
  const Bytes random("\x93\x01\xD8\xFF\0\xDC\xE7 \x11\x80\xDB\xFE\x7F ", 14), blank(12, ' ');
  EXPECT_EQ(WordsOfFile(random), random);
  EXPECT_EQ(WordsOfFile(blank), blank);
}

TEST(PassphraseKeys, ANewOneOpensAtOnceWithEveryFormAndInEarlierReleasesWithTheWords) {
  const SaltedKey lock = NewPassphraseKey("\uFEFFthese cafe\u0301 words ").value();
  for (const char* const given : {"these café words", "these caf\xE9 words", "\uFEFFthese cafe\u0301 words "})
    EXPECT_EQ(KeysToOpen(given, lock), 1) << given;
  EXPECT_EQ(KeysToOpen("these other words", lock), -1);
  EXPECT_EQ(ReleasedLock("these café words\n", lock.salt).key.view(), lock.key.view());
  EXPECT_NE(NewPassphraseKey("these café words").value().salt, lock.salt);
}

TEST(PassphraseKeys, TheFormsIncludeWhatAReleaseHasHashed) {
  for (const auto& [typed, wide] : kTypedWords) {
    for (const Bytes& file : FilesWithWords(typed, wide)) {
      const Bytes hashed = file.substr(0, file.find_first_of("\r\n"));
      EXPECT_EQ(PassphraseForms(PassphraseOfFile(file)).bytes(), hashed);
      EXPECT_THAT(PassphraseForms(typed).All(/*with_rare=*/true), testing::Contains(hashed));
    }
  }
  EXPECT_THAT(PassphraseForms("café").All(/*with_rare=*/false),
              testing::IsSupersetOf({"\uFEFFcafe\u0301 ", "caf\xE9 "}));
  EXPECT_THAT(PassphraseForms("plain words").All(/*with_rare=*/false), testing::SizeIs(5));
  EXPECT_THAT(PassphraseForms("plain words").All(/*with_rare=*/true), testing::SizeIs(10));
}

TEST(PassphraseKeys, AReleasedOneOpensAtOnceWithItsFileAndAlsoWithItsWords) {
  const Bytes file = "\uFEFFkettle drum seven olive\r\n";
  const SaltedKey lock = ReleasedLock(file);
  EXPECT_EQ(KeysToOpen(PassphraseOfFile(file), lock), 1);
  EXPECT_EQ(KeysToOpen("kettle drum seven olive", lock), 2);
  EXPECT_EQ(KeysToOpen(PassphraseOfFile(file), ReleasedLock(file, "word, by chance.")), 2);
}

TEST(PassphraseLogIn, AllFormsAreOneAttemptAndReleasedHashesOpen) {
  std::string folder = testing::TempDir() + "symbolon-passphrase-XXXXXX";
  ASSERT_NE(mkdtemp(folder.data()), nullptr);
  const auto vault = Vault::Open(folder + "/vault", {folder + "/key", {}}, true, SystemUser()).value();
  const OfficeLog::As as(vault->log(), {SystemUser()});
  Staff staff(*vault);
  ASSERT_EQ(staff.Add({Actor::Kind::kClerk, "ana"}, "\uFEFFthese cafe\u0301 words "), absl::OkStatus());
  for (uint32_t i = 1; i < kMostWrongTries; ++i)
    EXPECT_EQ(ReasonOf(staff.LogIn("ana", "these thé words ", 1).status()), "wrong_login");
  EXPECT_EQ(staff.Get("ana")->tries, kMostWrongTries - 1);
  EXPECT_EQ(staff.LogIn("ana", "these café words", 1).status(), absl::OkStatus());
  ASSERT_EQ(staff.SetPassphrase("ana", Utf16File(u"\uFEFFsome other words\r\n", true)), absl::OkStatus());
  EXPECT_EQ(staff.LogIn("ana", "some other words  ", 1).status(), absl::OkStatus());

  const std::string released = "\uFEFFthese cafe\u0301 words ";
  std::array<char, crypto_pwhash_STRBYTES> hash{};
  ASSERT_EQ(crypto_pwhash_str(hash.data(), released.data(), released.size(), crypto_pwhash_OPSLIMIT_MIN,
                              crypto_pwhash_MEMLIMIT_MIN),
            0);
  Transaction transaction = vault->Begin().value();
  ASSERT_EQ(staff.Insert({{Actor::Kind::kClerk, "ben"}, hash.data()}), absl::OkStatus());
  ASSERT_EQ(transaction.Commit(), absl::OkStatus());
  EXPECT_EQ(staff.LogIn("ben", released, 1).status(), absl::OkStatus());
  EXPECT_EQ(staff.LogIn("ben", "these café words", 1).status(), absl::OkStatus());
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace symbolon::office
