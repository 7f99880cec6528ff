// The cases of the operations that hand out papers, check them, and look people up.
#include <algorithm>

#include "office/signer.h"
#include "provision/free_ports.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

WALK(PrintCertificates, kPrint, Reach::kViewer) {
  step.HandsOut();
  if (!step.Call({.words = {step.record().number}, .out = step.Out("birth.pdf")})) return;
  step.Expect({{"pages", 1}, {"offline", true}});
  EXPECT_TRUE(step.Shows("%PDF"));
  step.ExpectLogged("print", step.record());
}

WALK(ReportWithCertificates, kPrint, Reach::kViewer) {
  step.HandsOut();
  const auto* const reply = step.Call({.attestations = {step.record().attestation}, .without_pdf = true});
  if (!reply) return;
  EXPECT_NE(reply->reports.at(0).code, "");
  step.ExpectLogged("print", step.record());
}

WALK(IssuePaperCredential, kPrint, Reach::kViewer) {
  static const auto signer = office::LoadSigner(step.vault.command().connections().Profile().value()).value();
  const Entry& record = step.record();
  documents::Json request;
  request["credentialData"]["credentialSubject"] = {
      {"fn", record.family}, {"gn", record.given}, {"dob", "2024-08-02"}, {"rn", record.number}};
  std::map<RecordId, int> wrong;
  step.RefusedIf(!step.sees(), "UNAVAILABLE");  // as for a record that has not arrived yet
  const auto* const reply = step.Call({signer, request, wrong});
  if (!reply) return;
  EXPECT_EQ(std::ranges::count(reply->credential, '~'), 5) << "a token and four disclosures";
  step.ExpectLogged("print", record);
}

WALK(SetLetterhead, kManageOffice, Reach::kAll) {
  if (!step.Call({.officer = step.caller.role})) return;
  step.Expect({{"saved", true}, {"officer", step.caller.role}});
  EXPECT_EQ(step.vault.Do(SetLetterhead(), step.caller.code).officer, step.caller.role);
}

void StartWalletFront(SharedVault& vault) {
  if (std::filesystem::exists(vault.PathOf("front.pid"))) return;
  vault.AtEnd("kill $(cat front.pid)");
  const int port = cli::FreePorts().Next().value();
  vault.Shell(fmt::format(R"(
      symbolon --json wallet-front --listen 127.0.0.1:{0} --token-file wallet.token >front.out 2>front.log &
      echo $! >front.pid
      until [ -s front.out ]; do kill -0 $!; sleep 0.05; done
      printf '[wallets]\nfront = "http://127.0.0.1:{0}"\ntoken_file = "../../../wallet.token"\n' >>'{1}')",
                          port, vault.profile()));
}

WALK(OfferRecord, kOffer, Reach::kViewer) {
  step.HandsOut();
  StartWalletFront(step.vault);
  const auto* const reply = step.Call({step.Selector()});
  if (!reply) return;
  EXPECT_TRUE(reply->url.starts_with("openid-credential-offer://"));
  step.ExpectLogged("export", step.record());
}

// No wallet answers in these two cases. The tests of the desk have one.
WALK(FinishOffer, kOffer, Reach::kNoVault) {
  StartWalletFront(step.vault);
  const std::string ticket = step.Once([&] { return step.vault.Do(OfferRecord{step.Selector()}).ticket; });
  if (step.Call({ticket})) step.Expect({{"waits", true}, {"issued", nullptr}});
}

WALK(VerifyWallet, kVerify, Reach::kNoVault) {
  StartWalletFront(step.vault);
  if (!step.Call({{}, "birth", {"birth_date"}})) return;
  step.Expect({{"waits", true}});
  EXPECT_TRUE(step.Shows("openid4vp://"));
}

// Whoever is shown a certificate may read it, even that of a restricted record.
std::string CodeOnPaper(Step& step) {
  step.Typed(Json(step.record().Values()).dump());
  const ReportWithCertificates print{.attestations = {step.record().attestation}, .without_pdf = true};
  return step.Once([&] { return step.vault.Do(print).reports.at(0).code; });
}

WALK(VerifyPaper, kVerify, Reach::kNoVault) {
  if (!step.Call({{}, {}, CodeOnPaper(step)})) return;
  step.Expect({{"answer", "verified"}});
  EXPECT_TRUE(step.Shows(absl::AsciiStrToUpper(step.record().given)));
}

WALK(VerifyParty, kVerify, Reach::kNoVault) {
  const std::string code = CodeOnPaper(step);
  if (!step.Call({{}, {{.text = code}, {.text = code}}})) return;
  step.Expect({{"answer", "verified"}});
  EXPECT_TRUE(step.Shows(absl::AsciiStrToUpper(step.record().given)));
}

WALK(VerifyCodes, kVerify, Reach::kNoVault) {
  const std::string code = CodeOnPaper(step);
  const auto* const reply = step.Call({{}, {code, "no code"}});
  if (!reply) return;
  EXPECT_EQ(reply->papers.at(0).value().result->answer(), identity::Answer::kVerified);
  EXPECT_NE(reply->papers.at(1).value().result->answer(), identity::Answer::kVerified);
}

WALK(VerifyLines, kVerify, Reach::kNoVault) {
  const auto* const reply = step.Call({{}, step.vault.Write("codes", CodeOnPaper(step) + "\n")});
  if (!reply) return;
  EXPECT_EQ(reply->worst, kOk);
  EXPECT_TRUE(step.Shows(absl::AsciiStrToUpper(step.record().given)));
}

WALK(GetStatuses, kVerify, Reach::kNoVault) {
  if (step.Call({{step.record().attestation}})) step.Expect({{"statuses/0/status", "valid"}});
}

const LookUpRequest kAskForBirth{{kAgency}, "birth", {"no_place"}, "registration"};

// Returns the family name of a published person whose given name is Mali.
std::string PersonToLookUp(Step& step) {
  return step.Once([&] { return step.vault.Publish({.given = "Mali"}).family; });
}

WALK(LookUpPerson, kLookUp, Reach::kAll) {
  if (!step.Call(
          {kAskForBirth,
           {"family_name=" + PersonToLookUp(step), "given_name=Mali", "birth_date=2024-08-02", "sex=F"}}))
    return;
  step.Expect({{"ok", true}, {"issuers/0/issuer", kAgency}});
  EXPECT_EQ(step.ExpectLogged("look_up").detail, "THA-DOPA registration 1");
}

WALK(LookUpTable, kLookUp, Reach::kAll) {
  const std::string table = "family_name,given_name,birth_date,sex\nNobody,Mali,2024-08-02,F\n" +
                            PersonToLookUp(step) + ",Mali,2024-08-02,F\n";
  if (!step.Call({kAskForBirth, step.vault.Write("people.csv", table), step.Out("answers.csv")})) return;
  step.Expect({{"people", 2}, {"one", 1}, {"other", 1}});
  EXPECT_EQ(step.ExpectLogged("look_up").detail, "THA-DOPA registration 2");
}

WALK(AnswerVisas, kCheckVisas, Reach::kAll) {
  if (!step.Call({{{{"VNM", "X9014002", "1992-10-02"}}}})) return;
  step.Expect({{"visas/0/answer", "ask_the_state"}});
  EXPECT_EQ(step.ExpectLogged("look_up").detail, "THA-DOPA visa 1");
}

WALK(AskVisas, kVerify, Reach::kAll) {
  step.RefusedIf(step.caller.principal.channel() == Channel::kService || step.caller.role == "connector",
                 "no_right");
  if (step.Call({{{{"VNM", "X9014002", "1992-10-02"}}}})) step.Expect({{"visas/0/answer", "ask_the_state"}});
}

WALK(CheckTravellers, kVerify, Reach::kAll) {
  CheckTravellers request;
  request.words = {step.vault.Write(
      "crew.csv", "Family name,Given names,Passport number,Issuing state\nJaidee,Mali,X9014002,THA\n")};
  request.yes = step.yes();
  const auto* const reply = step.Call(request);
  if (!reply) return;
  EXPECT_EQ(reply->checked.value().at(0).answer, office::ListAnswer::kNotFound);
  EXPECT_EQ(step.ExpectLogged("look_up").detail, "THA-DOPA border 1");
}

}  // namespace
}  // namespace symbolon::app::walk
