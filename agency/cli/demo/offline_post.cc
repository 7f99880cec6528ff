// Chapter: a post without a network tells a good certificate from one that was revoked after it was printed.

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <vector>

#include "app/operations/record_changes.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"
#include "client/nodes/statements.h"
#include "client/offline/snapshot_file.h"
#include "client/offline/sync.h"
#include "client/verify/paper_checker.h"
#include "office/certificate/code_text.h"

namespace symbolon::cli {
namespace {

constexpr char kPrintingOffice[] = "THA-DOPA";
constexpr char kPostAgency[] = "PHL-PSA";
constexpr char kWrongBirth[] = "963-2567-00040";

// With the voters' signatures that it is valid.
absl::StatusOr<std::string> PrintedCode(const Stage& stage, const char* number) {
  ASSIGN_OR_RETURN(identity::Credential credential, stage.CredentialOf(kPrintingOffice, number));
  ASSIGN_OR_RETURN(const ClientProfile profile, stage.ProfileOf(kPrintingOffice, "registrar"));
  ASSIGN_OR_RETURN(const auto statements,
                   GetStatements(profile, {credential.statement.statement.attestation_number}));
  credential.statement = statements.front();
  ASSIGN_OR_RETURN(office::CertificateCode code, office::CodeOf(credential));
  return std::move(code.text);
}

absl::Status RevokeBirth(const Stage& stage) {
  RETURN_IF_ERROR(stage.Call(kPrintingOffice, app::RevokeRecords{{{{kWrongBirth}}, /*yes=*/true}}).status());
  ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> node, stage.ClientOf(kPostAgency, "verifier"));
  api::AsOf as_of;
  return node->GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, &as_of).status();
}

absl::Status TellOfflineCheck(Stage& stage, PaperChecker& post, const std::string& step,
                              const std::string& what, const std::string& code, PaperReason expected) {
  ASSIGN_OR_RETURN(const CheckedPaper paper, post.Check(code, {}));
  const std::string_view reason = paper.result->reason.name();
  stage.tell.Step(step, paper.result->reason == expected, fmt::format("{}: {}", what, reason),
                  {{"reason", reason}});
  return absl::OkStatus();
}

}  // namespace

absl::Status TellOfflinePost(Stage& stage) {
  stage.tell.Chapter("A border post without a network gets all statuses on a USB stick");
  ASSIGN_OR_RETURN(const std::string good, PrintedCode(stage, kTraveller));
  ASSIGN_OR_RETURN(const std::string revoked, PrintedCode(stage, kWrongBirth));
  RETURN_IF_ERROR(RevokeBirth(stage));

  const offline::Post stick{(stage.work / "stick" / "trust.json").string(),
                            Profile(stage.network, kPostAgency, "verifier").string()};
  const offline::Post post{(stage.work / "post" / "trust.json").string()};
  const std::string snapshot = offline::SnapshotBeside(stick.bundle);
  RETURN_IF_ERROR(offline::SyncFromNodes(stick, {}).status());
  ASSIGN_OR_RETURN(const offline::Synced synced, offline::Import(stick.bundle, snapshot, post));
  std::error_code ignored;
  const uintmax_t bytes = std::filesystem::file_size(snapshot, ignored);
  stage.tell.Step("snapshot", synced.attestations > 0,
                  fmt::format("the post imports the signed status of {} attestations, in {} bytes",
                              synced.attestations, bytes),
                  {{"attestations", synced.attestations}, {"bytes", bytes}});

  PaperChecker checker({.bundle = post.bundle}, Remark);
  RETURN_IF_ERROR(TellOfflineCheck(stage, checker, "offline_valid",
                                   "a good certificate, without asking a node", good,
                                   PaperReason::kAccepted));
  return TellOfflineCheck(stage, checker, "offline_revoked", "one that was revoked after it was printed",
                          revoked, PaperReason::kRevoked);
}

}  // namespace symbolon::cli
