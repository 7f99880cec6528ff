// Compares certificates with passports. The cut and transliterated names are the examples of Doc 9303, parts 3 and 4.

#include "client/judge/certificate_holder.h"

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <array>
#include <map>

#include "client/seals/sealed_document.h"
#include "tests/identity/made_zone.h"

namespace symbolon {
namespace {

// An empty value is disclosed as absent.
using DisclosedLines = std::map<std::string, std::string>;

passports::Zone PassportNamed(const std::string& name, const std::string& born = "800215",
                              const std::string& start = "P<THA") {
  return passports::ReadZone(identity::MadeZone{.start = start, .name = name, .born = born}.Text(), 2027)
      .value();
}

HolderMatch MatchOf(const char* type, const DisclosedLines& lines, const passports::Zone& passport) {
  identity::PresentationFacts facts;
  facts.record_type = identity::FindRecordType(type);
  for (const auto& [name, value] : lines) {
    facts.attributes.push_back(
        {identity::FindSlot(*facts.record_type, name), value.empty() ? std::nullopt : std::optional(value)});
  }
  return MatchHolder(facts, passport);
}

std::string Said(const HolderMatch& match) {
  return match.matches ? "matches" : match.Part().detail;
}

// Compares the birth of Mali Suk, with these changes.
std::string BirthWith(DisclosedLines lines, const passports::Zone& passport = PassportNamed("SUK<<MALI")) {
  lines.insert({{"family_name_latin", "SUK"},
                {"given_name_latin", "MALI"},
                {"birth_date", "1980-02-15"},
                {"sex", "F"}});
  std::erase_if(lines, [](const auto& line) { return line.second == "undisclosed"; });
  return Said(MatchOf("birth", lines, passport));
}

std::string Named(const std::string& family, const std::string& given, const std::string& in_passport) {
  return BirthWith({{"family_name_latin", family}, {"given_name_latin", given}}, PassportNamed(in_passport));
}

std::string Registered(const std::string& family, const std::string& given, const std::string& in_passport) {
  return BirthWith({{"family_name", family},
                    {"given_name", given},
                    {"family_name_latin", "undisclosed"},
                    {"given_name_latin", "undisclosed"}},
                   PassportNamed(in_passport));
}

TEST(CertificateHolder, EveryTypeAboutOnePersonIsCompared) {
  const DisclosedLines mali = {
      {"family_name_latin", "SUK"}, {"given_name_latin", "MALI"}, {"birth_date", "1980-02-15"}, {"sex", "F"}};
  ASSERT_GT(identity::AllRecordTypes().size(), 5U);
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    const std::string name(type->name);
    if (name == "marriage") continue;
    EXPECT_EQ(Said(MatchOf(name.c_str(), mali, PassportNamed("SUK<<MALI"))), "matches") << name;
    EXPECT_EQ(Said(MatchOf(name.c_str(), mali, PassportNamed("SUK<<MALA", "800216"))), "name, birth_date")
        << name;
  }
}

TEST(CertificateHolder, ACutNameFitsInEachWayThatDoc9303Shows) {
  const std::string bennelong = "BENNELONG<WOOLOOMOOLOO<WARRANDYTE<WARNAMBOOL";
  for (const char* const cut :
       {"BENNELONG<WOOLOOMOOLOO<WARRANDYTE<W<<DI", "BENNELONG<WOOLOOM<WARRAND<WARNAM<<DINGO",
        "BENNEL<WOOLOO<WARRAN<WARNAM<<DINGO<POTO"}) {
    EXPECT_EQ(Named(bennelong, "DINGO<POTOROO", cut), "matches") << cut;
    EXPECT_EQ(Named(bennelong, "POTOROO<DINGO", cut), "name") << cut;
  }
  EXPECT_EQ(
      Named("NILAVADHANANANDA", "CHAYAPA<DEJTHAMRONG<KRASUANG", "NILAVADHANANANDA<<CHAYAPA<DEJTHAMRONG<K"),
      "matches");
  EXPECT_EQ(Named("NILAVADHANANANDA", "ARNPOL<PETCH<CHARONGUANG", "NILAVADHANANANDA<<ARNPOL<PETCH<CHARONGU"),
            "matches");
  EXPECT_EQ(Named("PAPANDROPOULOUS", "JONATHON<WARREN<TREVOR", "PAPANDROPOULOUS<<JONATHON<WARREN<TREVOR"),
            "matches");
}

TEST(CertificateHolder, ANameWithRoomToSpareWasNotCut) {
  EXPECT_EQ(Named("SUK", "MALINEE", "SUK<<MALI"), "name");
  EXPECT_EQ(Named("SUK", "MALI<ANNA", "SUK<<MALI"), "name");
  EXPECT_EQ(Named("SUK", "MALI", "SUK"), "name");
  const std::string one_filler_left = "PAPANDROPOULOUS<<JOSEPHINE<WANDA<MARIA";
  EXPECT_EQ(Named("PAPANDROPOULOUS", "JOSEPHINE<WANDA<MARIA<ZOE", one_filler_left), "matches");
  EXPECT_EQ(Named("PAPANDROPOULOUS", "JOSEPHINE<WANDA<MARIAN", one_filler_left), "name");
}

TEST(CertificateHolder, WordsMayBeJoinedButNotDividedElsewhere) {
  EXPECT_EQ(Named("DE<LA<CRUZ", "ANA", "DELACRUZ<<ANA"), "matches");
  EXPECT_EQ(Named("SATRIYA", "SUDARPA", "SATRIYA<SUDARPA"), "matches");
  EXPECT_EQ(Named("LI", "NAN", "LIN<<AN"), "name");
  EXPECT_EQ(Named("SUK", "MALI", "MALI<<SUK"), "name");
}

TEST(CertificateHolder, AWholeNameFitsThePassportsNamesInEitherOrder) {
  EXPECT_EQ(Named("MARIA<EDUARDA<DOS<SANTOS", "", "DOS<SANTOS<<MARIA<EDUARDA"), "matches");
  EXPECT_EQ(Named("NGUYEN<VAN<AN", "", "NGUYEN<<VAN<AN"), "matches");
  EXPECT_EQ(Registered("Amina Achieng", "", "ACHIENG<<AMINA"), "matches");
  EXPECT_EQ(Named("ACHIENG", "AMINA", "AMINA<ACHIENG"), "matches");
  EXPECT_EQ(
      Named("MARIA<EDUARDA<APARECIDA<DOS<SANTOS<OLIVEIRA", "", "DOS<SANTOS<OLIVEIRA<<MARIA<EDUARDA<APAR"),
      "matches");
  // A son's name may be made of his father's and his grandfather's.
  EXPECT_EQ(Named("AHMED<ALI<HASSAN", "", "ALI<<HASSAN<AHMED"), "name");
  EXPECT_EQ(Named("AHMED<ALI<HASSAN", "", "HASSAN<<ALI<AHMED"), "name");
  EXPECT_EQ(Named("AHMED<ALI<HASSAN", "", "HASSAN<<AHMED"), "name");
  EXPECT_EQ(Named("AN<LIN", "", "LI<<NAN"), "name");
}

TEST(CertificateHolder, ARegisteredNameFitsEachOfItsTransliterations) {
  const std::array<const char*, 3> cases[] = {
      {"Cañon", "Térèsa", "CANXXON<<TERESA"},
      {"Cañon", "Térèsa", "CANON<<TERESA"},
      {"O’Connor", "Enya Siobhan", "OCONNOR<<ENYA<SIOBHAN"},
      {"Smith-Jones", "Susie Margaret", "SMITH<JONES<<SUSIE<MARGARET"},
      {"Öztürk", "Åsa", "OEZTUERK<<AASA"},
      {"Öztürk", "Åsa", "OZTURK<<ASA"},
      {"Öztürk", "Åsa", "OEZTUXXRK<<ASA"},
      {"Иванова", "Юлия", "IVANOVA<<IULIIA"},
      {"بن زكريا الرازي", "ابو بكر محمد", "BN<ZKRYA<ALRAZY<<ABW<BKR<MXHMD"},
      {"", "Arkfreith", "ARKFREITH"}};
  for (const auto& [family, given, passport] : cases)
    EXPECT_EQ(Registered(family, given, passport), "matches") << passport;
  EXPECT_EQ(Registered("Suk", "Michael", "SUK<<MICHAL"), "name");
}

TEST(CertificateHolder, ALatinFormHasOtherSpellingsOnlyBesideItsRegisteredName) {
  const passports::Zone muller = PassportNamed("MULLER<<MALI");
  EXPECT_EQ(BirthWith({{"family_name_latin", "MUELLER"}, {"family_name", "Müller"}}, muller), "matches");
  EXPECT_EQ(BirthWith({{"family_name_latin", "MUELLER"}}, muller), "name");
}

TEST(CertificateHolder, AScriptWithoutATableNeedsItsLatinForm) {
  EXPECT_EQ(BirthWith({{"family_name", "สุข"}, {"given_name", "มาลี"}}), "matches");
  EXPECT_EQ(Registered("สุข", "มาลี", "SUK<<MALI"), "name not disclosed");
  EXPECT_EQ(BirthWith({{"family_name", "สุข"}, {"given_name", "มาลี"}, {"given_name_latin", ""}},
                      PassportNamed("SUK")),
            "name not disclosed");
}

TEST(CertificateHolder, WhatIsNotDisclosedDoesNotAgree) {
  EXPECT_EQ(BirthWith({{"family_name_latin", "undisclosed"}}), "name not disclosed");
  EXPECT_EQ(BirthWith({{"birth_date", "undisclosed"}, {"birth_year", "1980"}}), "birth_date not disclosed");
  EXPECT_EQ(BirthWith({{"sex", "undisclosed"}}), "sex not disclosed");
  EXPECT_EQ(Named("SUK", "undisclosed", "SUK"), "name not disclosed");
  EXPECT_EQ(Named("SUK", "", "SUK"), "matches");
}

TEST(CertificateHolder, APartialDateAgreesOnlyWithTheSamePart) {
  const std::array<const char*, 3> cases[] = {
      {"1980-XX-XX", "80<<<<", "matches"},       {"1980-02-XX", "8002<<", "matches"},
      {"1980-XX-XX", "800101", "birth_date"},    {"1980-02-15", "80<<<<", "birth_date"},
      {"1980-02-15", "<<<<<<", "birth_date"},    {"XXXX-XX-XX", "<<<<<<", "birth_date not disclosed"},
      {"", "<<<<<<", "birth_date not disclosed"}};
  for (const auto& [record, passport, said] : cases)
    EXPECT_EQ(BirthWith({{"birth_date", record}}, PassportNamed("SUK<<MALI", passport)), said)
        << record << passport;
}

TEST(CertificateHolder, AnotherSexOrKindOfDocumentIsADifference) {
  EXPECT_EQ(BirthWith({{"sex", "M"}}), "sex");
  EXPECT_EQ(BirthWith({{"sex", "X"}}), "matches");
  EXPECT_EQ(BirthWith({}, PassportNamed("SUK<<MALI", "800215", "V<THA")), "document_kind");
}

TEST(CertificateHolder, ARelativeIsNotTheHolder) {
  for (const auto& [type, relative] :
       {std::pair("birth", "mother_"), {"birth", "father_"}, {"death", "spouse_"}}) {
    const DisclosedLines lines = {{relative + std::string("family_name_latin"), "SUK"},
                                  {relative + std::string("given_name_latin"), "MALI"},
                                  {"birth_date", "1980-02-15"},
                                  {"sex", "F"}};
    EXPECT_EQ(Said(MatchOf(type, lines, PassportNamed("SUK<<MALI"))), "name not disclosed") << relative;
  }
}

TEST(CertificateHolder, OnePartyToAMarriageMustFitAsAWhole) {
  DisclosedLines lines = {{"party_1_family_name_latin", "ROE"}, {"party_1_given_name_latin", "KIM"},
                          {"party_1_birth_date", "1979-06-01"}, {"party_2_family_name_latin", "SUK"},
                          {"party_2_given_name_latin", "MALI"}, {"party_2_birth_date", "1980-02-15"}};
  const auto compare = [&](const char* name, const char* born) {
    const HolderMatch match = MatchOf("marriage", lines, PassportNamed(name, born));
    return std::string(match.party) + ": " + Said(match);
  };
  EXPECT_EQ(compare("ROE<<KIM", "790601"), "party_1: matches");
  EXPECT_EQ(compare("SUK<<MALI", "800215"), "party_2: matches");
  EXPECT_EQ(compare("ROE<<KIM", "800215"), "party_1: birth_date, sex not disclosed");
  EXPECT_EQ(compare("ROE<<MALI", "800215"), "party_2: name, sex not disclosed");
  lines.insert({{"party_2_family_name_after", "Roe"}, {"party_1_sex", "M"}});
  EXPECT_EQ(compare("ROE<<MALI", "800215"), "party_2: matches");
  EXPECT_EQ(compare("ROE<<KIM", "790601"), "party_1: sex");
}

TEST(VisaHolder, ItsNumberLetsASimilarNamePassAndMakesAnotherBirthdayDecisive) {
  const seals::SealedDocument visa{PassportNamed("LI<<NAN", "800215", "V<VNM"), seals::VisaTerms{"N1234567"}};
  const auto compare = [&](const char* name, const char* born) {
    const seals::Differences found = CompareWithPassport(visa, PassportNamed(name, born));
    return fmt::format("{}|{}", fmt::join(found.decisive, " "), fmt::join(found.doubtful, " "));
  };
  EXPECT_EQ(compare("LIN<<AN", "800215"), "|");
  EXPECT_EQ(compare("LI<<NA", "80<<<<"), "|birth_date name");
  EXPECT_EQ(compare("LI<<NAN", "800216"), "birth_date|");
}

}  // namespace
}  // namespace symbolon
