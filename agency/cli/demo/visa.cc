// Chapter: Viet Nam issues an eVisa, which counts only with its passport.

#include <fmt/format.h>

#include "app/all_operations.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"
#include "client/offline/sync.h"
#include "client/verify/paper_checker.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

constexpr char kVisaOffice[] = "VNM-XNC", kVisaNumber[] = "EV2600001", kDayOfArrival[] = "2030-06-01";
constexpr char kVisitorsZone[] =
    "P<PHLSPECIMEN<<BEN<<<<<<<<<<<<<<<<<<<<<<<<<<\nX9014002<3PHL8003041M4012313<<<<<<<<<<<<<<04";
constexpr char kStrangersZone[] =
    "P<VNMTRAN<<LE<MINH<ANH<<<<<<<<<<<<<<<<<<<<<<\nX9014002<3VNM9210022F3302107999000000002<<12";

// Returns the seal of the first visa.
absl::StatusOr<std::string> IssueSampleVisas(const Stage& stage) {
  // Nothing serves this address, so the post gets the status list from the issuer's node.
  const Path profile = Profile(stage.network, kVisaOffice, "registrar");
  ASSIGN_OR_RETURN(const Bytes settings, files::ReadWholeFile(profile, 1 << 16));
  RETURN_IF_ERROR(
      files::WriteFileAtomically(profile, "status_lists = \"http://127.0.0.1:9/statuslists\"\n" + settings));
  const std::string table = stage.samples / "visas_vnm";
  const app::PublishTable publish{{.file = table + ".csv", .mapping = table + ".mapping.toml", .yes = true}};
  RETURN_IF_ERROR(stage.Call(kVisaOffice, publish).status());
  app::ExportRecord request{{.words = {kVisaNumber}}};
  request.returns_text = true;
  request.as = "vds-nc";
  ASSIGN_OR_RETURN(const auto seal, stage.Call(kVisaOffice, request));
  return *seal.text;
}

}  // namespace

absl::Status TellVisa(Stage& stage) {
  stage.tell.Chapter("Viet Nam issues an eVisa. It counts only with its passport");
  ASSIGN_OR_RETURN(const std::string seal, IssueSampleVisas(stage));
  const offline::Post post{stage.work / "post" / "trust.json", Profile(stage.network, "PHL-PSA", "verifier")};
  const auto check = [&](const char* step, const char* what, const char* zone,
                         PaperReason expected) -> absl::Status {
    if (Json said;
        !stage.run_command({"sync", "--profile", post.profile, "--out", stage.work / "post"}, said))
      return absl::InternalError("symbolon sync: " + said.dump());
    const CheckOptions options{.seal = {.zones = zone, .day = kDayOfArrival, .destination = "VNM"}};
    ASSIGN_OR_RETURN(const CheckedPaper checked,
                     PaperChecker({.bundle = post.bundle}, Remark).Check(seal, options));
    const std::string_view reason = checked.result->reason.name();
    stage.tell.Step(step, checked.result->reason == expected, fmt::format("{}: {}", what, reason),
                    {{"reason", reason}});
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(check("visa",
                        "before a flight to Viet Nam, the offline post reads its seal and the passport",
                        kVisitorsZone, PaperReason::kAccepted));
  RETURN_IF_ERROR(check("visa_other_passport", "the same seal with somebody else's passport", kStrangersZone,
                        PaperReason::kOtherDocument));

  ASSIGN_OR_RETURN(
      const auto asked,
      stage.Call(kVisaOffice, app::AskVisas{{{{"PHL", "X9014002", "1980-03-04"}}, kDayOfArrival}}));
  const std::string& answer = asked.visas[0].answer;
  stage.tell.Step("visa_without_paper", answer == visas::kValid,
                  "without the paper, the issuer answers from the passport's data: " + answer,
                  {{"answer", answer}});
  RETURN_IF_ERROR(
      stage.Call(kVisaOffice, app::RevokeRecords{{{.words = {kVisaNumber}}, /*yes=*/true}}).status());
  return check("visa_revoked", "Viet Nam revokes the visa. Its seal after the post's next sync",
               kVisitorsZone, PaperReason::kRevoked);
}

}  // namespace symbolon::cli
