// Chapter: four registries and a refugee agency publish their files, and publish them again.

#include <fmt/format.h>

#include "app/operations/records.h"
#include "app/publishing/tables.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"

namespace symbolon::cli {
namespace {

struct Source {
  const char* agency;
  const char* file;
};

constexpr Source kSources[] = {{"THA-DOPA", "births_tha"},
                               {"BGD-ORG", "births_bgd"},
                               {"PHL-PSA", "identity_documents_phl"},
                               {"VNM-XNC", "travel_documents_vnm"},
                               {"UNHCR-REG", "protection_status_unhcr"}};

absl::StatusOr<app::TableReport> PublishSample(const Stage& stage, const Source& source) {
  app::PublishTable request;
  request.file = (stage.samples / source.file).string() + ".csv";
  request.mapping = (stage.samples / source.file).string() + ".mapping.toml";
  return stage.Call(source.agency, request);
}

}  // namespace

absl::StatusOr<identity::Credential> Stage::CredentialOf(const std::string& agency,
                                                         const char* number) const {
  app::ExportRecord request{{{number}}};
  request.returns_text = true;
  ASSIGN_OR_RETURN(const auto exported, Call(agency, request));
  return identity::ReadCredential(*exported.text);
}

absl::Status TellPublishing(Stage& stage) {
  stage.tell.Chapter("They publish hashes of their records, and the nodes agree on their order by Raft");
  for (const Source& source : kSources) {
    ASSIGN_OR_RETURN(const app::TableReport s, PublishSample(stage, source));
    if (!s.batches.empty()) stage.entry_of_sample[source.agency] = s.batches.back().entry_index;
    stage.tell.Step(
        "publish", s.refused == 0 && s.attested == s.rows,
        fmt::format("{:<10} {} records of {}.csv attested", source.agency, s.attested, source.file),
        {{"agency", source.agency}, {"file", source.file}, {"attested", s.attested}});
  }
  ASSIGN_OR_RETURN(const app::TableReport again, PublishSample(stage, kSources[0]));
  stage.tell.Step("publish_again", again.attested == 0 && again.unchanged == again.rows,
                  fmt::format("{:<10} the same file again: {} attested, {} were there", kSources[0].agency,
                              again.attested, again.unchanged),
                  {{"attested", again.attested}, {"unchanged", again.unchanged}});
  return absl::OkStatus();
}

}  // namespace symbolon::cli
