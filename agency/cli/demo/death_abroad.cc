// Chapter: a citizen of Viet Nam dies in Thailand, and his passport is refused everywhere.

#include <fmt/format.h>

#include "app/notices/incoming.h"
#include "app/notices/partners.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"
#include "client/files.h"
#include "client/nodes/statements.h"
#include "client/offline/sync.h"
#include "client/verify/paper_checker.h"
#include "files/atomic_file.h"
#include "office/certificate/code_text.h"

namespace symbolon::cli {
namespace {

constexpr char kHostState[] = "THA-DOPA", kHomeState[] = "VNM-XNC", kThirdState[] = "PHL-PSA";
constexpr char kHisPassport[] = "X9021003", kHisDeath[] = "D-1";

// The agency makes its card, and the partner adds it on these terms.
absl::Status HandCardOver(const Stage& stage, const char* agency, const char* partner,
                          office::PartnerTerms terms) {
  const Path card = stage.work / fmt::format("{}.card", agency);
  terms.agreement = "Vienna Convention on Consular Relations, article 37";
  RETURN_IF_ERROR(stage.Call(agency, app::WriteCard{card.c_str()}).status());
  return stage.Call(partner, app::AddPartner{.card = card.c_str(), .terms = terms, .yes = true}).status();
}

absl::Status BecomePartners(const Stage& stage) {
  for (const auto& [agency, country] : {std::pair(kHostState, "TH"), {kHomeState, "VN"}}) {
    const Path profile = Profile(stage.network, agency, "registrar");
    if (Json said; !stage.run_command({"signer", "new", "--country", country, "--profile", profile}, said))
      return absl::InternalError("symbolon signer new: " + said.dump());
  }
  RETURN_IF_ERROR(HandCardOver(stage, kHomeState, kHostState, {.sends = {"death"}, .countries = {"VNM"}}));
  return HandCardOver(stage, kHostState, kHomeState, {.receives = {"death"}});
}

absl::Status RegisterAndRelease(const Stage& stage) {
  const std::string file = stage.work / "death.json", today = TimeText(NowMs()).substr(0, 10);
  const Json death = {{"registration_number", kHisDeath},
                      {"registration_date", today},
                      {"death_date", today},
                      {"death_country", "THA"},
                      {"family_name", "Nguyen"},
                      {"given_name", "Van An"},
                      {"birth_date", "1978-04-30"},
                      {"sex", "M"},
                      {"nationality", "VNM"}};
  RETURN_IF_ERROR(files::WriteFileAtomically(file, death.dump(), 0600));
  const app::AddRecord add{.file = file, .type = "death", .keep_years = 100, .yes = true};
  RETURN_IF_ERROR(stage.Call(kHostState, add).status());
  const app::RecordSelector his{.words = {"Nguyen", "Van", "An"}, .type = "death"};
  return stage.Call(kHostState, app::ReleaseNotice{{his, kHomeState}, /*nobody_has_fled=*/true}).status();
}

// Returns what has become of the file.
absl::StatusOr<std::string> Carry(const Stage& stage, const char* from, const char* to) {
  ASSIGN_OR_RETURN(const auto sent, stage.Call(from, app::ExchangeNotices{}));
  const Path inbox = Profile(stage.network, to, "registrar").replace_filename("notices") / "inbox";
  RETURN_IF_ERROR(files::CreateDirectories(inbox, 0750));
  std::error_code error;
  std::filesystem::copy(Path(sent.folder) / "outbox" / to, inbox, error);
  if (error) return files::ErrnoStatus(error.value(), "copying into", inbox);
  ASSIGN_OR_RETURN(const auto taken, stage.Call(to, app::ExchangeNotices{}));
  return taken.in.empty() ? "" : taken.in[0].outcome;
}

absl::Status TellVerdict(Stage& stage, const char* step, const char* what, const TrustSources& sources,
                         const std::string& paper, PaperReason expected) {
  ASSIGN_OR_RETURN(const CheckedPaper checked,
                   PaperChecker(sources, Remark)
                       .Check(paper, {.linearizable = !sources.profile.empty(), .accepts_expired = true}));
  const std::string_view reason = checked.result->reason.name();
  stage.tell.Step(step, checked.result->reason == expected, fmt::format("{}: {}", what, reason),
                  {{"reason", reason}});
  return absl::OkStatus();
}

}  // namespace

absl::Status TellDeathAbroad(Stage& stage) {
  stage.tell.Chapter("A citizen of Viet Nam dies in Thailand. Nobody can use his passport afterwards");
  RETURN_IF_ERROR(BecomePartners(stage));
  RETURN_IF_ERROR(stage.PermitLookups(kHomeState, "PHL-PSA:travel_document:zone:border:100").status());
  ASSIGN_OR_RETURN(identity::Credential credential, stage.CredentialOf(kHomeState, kHisPassport));
  ASSIGN_OR_RETURN(const ClientProfile home, stage.ProfileOf(kHomeState, "registrar"));
  const uint64_t attestation = credential.statement.statement.attestation_number;
  ASSIGN_OR_RETURN(const auto statements, GetStatements(home, {attestation}));
  credential.statement = statements.front();
  ASSIGN_OR_RETURN(const office::CertificateCode code, office::CodeOf(credential));
  const std::string& certificate = code.text;
  const std::string zone(credential.record.Get("mrz"));
  const TrustSources border{.profile = Profile(stage.network, kThirdState, "verifier")};

  RETURN_IF_ERROR(RegisterAndRelease(stage));
  ASSIGN_OR_RETURN(const std::string notice, Carry(stage, kHostState, kHomeState));
  ASSIGN_OR_RETURN(const std::string answer, Carry(stage, kHomeState, kHostState));
  stage.tell.Step("notice", notice == "received" && answer == "answered",
                  "a Thai clerk sends the notice as an encrypted file, which no node sees",
                  {{"outcome", notice}});
  RETURN_IF_ERROR(TellVerdict(stage, "before_confirmation",
                              "nothing happens by itself. The passport in the Philippines", border, zone,
                              PaperReason::kAccepted));
  const app::ConfirmDeath confirm{
      .notice = 1, .attestation = {app::AttestationNumber{attestation}}, .yes = true};
  RETURN_IF_ERROR(stage.Call(kHomeState, confirm).status());
  RETURN_IF_ERROR(TellVerdict(stage, "deceased", "a Vietnamese clerk compares and confirms. The passport now",
                              border, zone, PaperReason::kSuspended));
  const offline::Post post{stage.work / "post" / "trust.json", border.profile};
  RETURN_IF_ERROR(offline::SyncFromNodes(post, {}).status());
  return TellVerdict(stage, "deceased_offline", "its certificate, at the offline post after a sync",
                     {.bundle = post.bundle}, certificate, PaperReason::kSuspended);
}

}  // namespace symbolon::cli
