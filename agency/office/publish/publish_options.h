#pragma once
// What the caller of a publication decides beforehand, and what it is told and asked on the way.

#include <absl/status/status.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "office/executor/begin.h"
#include "office/publish/publish_summary.h"
#include "tables/doubts.h"

namespace symbolon::office {

struct PublishOptions {
  std::string file;
  std::string mapping_file;
  std::string record_type;  // must be the mapping's; empty: whatever the mapping says
  std::string sheet{};      // of a workbook; empty: the mapping's
  std::string name{};       // in the list of publications; empty: the file's
  std::string out{};  // a folder for the credentials of the rows, and for the file of skip_bad; empty: none
  uint32_t batch_size = 4096;
  bool skip_bad = false;  // publish the good rows; bad ones go to refused-<file>.csv beside the file
  bool correct = false;   // rows that have changed replace what was published; otherwise they are bad
  bool again = false;     // publish also what was revoked or erased
  std::optional<ledger::Status> decision{};  // about the rows that wait for one; otherwise they are bad
  // Nobody can confirm a change of status, so each waits in a case. Records are only suspended provisionally meanwhile.
  bool is_unattended = false;
  bool guesses_confirmed = false;  // by a person, although the mapping has open lines
  bool attest_revoked = false;     // the confirmation that RevokedRows needs
  // A person has given these answers about this very table. The source keeps them for the rows that they settle.
  std::vector<StatedAnswer> doubt_answers{};

  // Returns the name by which publications and cases call the table.
  std::string TableName() const {
    return name.empty() ? std::filesystem::path(file).filename().string() : name;
  }
};

struct PublishCallbacks {
  // Asks a person for the confirmation that RevokedRows needs, if one is there.
  std::function<absl::Status(const std::string& question)> confirm_revoked = nullptr;
  // Asks a person about the doubts that hold rows, if one is there. The table is planned again unless no answer is returned.
  std::function<std::vector<StatedAnswer>(const std::vector<DoubtQuestion>&)> answer_doubts = nullptr;
  // Whether to revoke the attestations that the vault does not have. Without it they are an error.
  AskAboutLost revoke_lost = nullptr;
  // Asked before records are corrected or get another status. The summary has them.
  std::function<absl::Status(const PublishSummary&, const std::string& question)> ask =
      [](const PublishSummary&, const std::string& question) {
        return absl::FailedPreconditionError(question);
      };
  // Before anything of the file is sent, and also if nothing is new.
  std::function<absl::Status(const PublishSummary&)> on_checked = [](const PublishSummary&) {
    return absl::OkStatus();
  };
  // Of the first reading. The total is an estimate, or 0.
  std::function<void(uint64_t rows, uint64_t total)> on_checking = [](uint64_t, uint64_t) {};
  // Before the indexes of a vault with so many versions are rebuilt (RecordSearch::ExpectRecords).
  std::function<void(uint64_t versions)> on_rebuilding = [](uint64_t) {};
  // Of the second reading.
  std::function<void(uint64_t rows, uint64_t total)> on_progress = [](uint64_t, uint64_t) {};
};

}  // namespace symbolon::office
