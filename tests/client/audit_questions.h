#pragma once
// A fixture that audits an exported ledger, and asks it questions.

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "client/audit/period.h"
#include "client/audit/run_audit.h"
#include "client/past/past_status.h"
#include "tests/client/exported_ledger.h"

namespace symbolon {

inline constexpr uint64_t kHourOfLedgerMs = 3'600'000, kDayOfLedgerMs = 24 * kHourOfLedgerMs;

class AuditQuestions : public ::testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove_all(request_.state); }

  void Export(ledger::fixtures::TestLedger& ledger) {
    exported_.emplace(ledger);
    request_.bundle = exported_->folder();
    request_.trust = exported_->trust();
  }
  Audited Audit(const AuditState::Ask& ask = nullptr) {
    Chronicle chronicle({});
    return RunAudit({}, request_, chronicle, ask).value();
  }
  // Without `audits`, only the state is read.
  absl::StatusOr<Json> List(const EntryFilter& filter, uint64_t before = UINT64_MAX, uint64_t limit = 1000,
                            bool audits = false) {
    absl::StatusOr<Json> page;
    const absl::Status status =
        ReadAuditedLedger({}, audits ? request_ : AuditRequest{.state = request_.state},
                          /*prefers_last_audit=*/true, [&](const AuditedLedger& ledger) {
                            return (page = ListEntries(ledger, filter, before, limit)).status();
                          });
    return status.ok() ? page : status;
  }
  // `question` is a number or a paper.
  Json StatusAt(const std::string& time, const std::variant<uint64_t, identity::Presentation>& question,
                const std::string& zone = "UTC") {
    Json status;
    Audit([&](const Audited& audit, const AuditIndex& index, const AuditedLedger& ledger) {
      const PastStatus past(audit, index, ledger.archive,
                            ParsePeriod(time, ParseTimeZone(zone).value()).value());
      status = question.index() == 0
                   ? past.OfNumber(std::get<0>(question)).value()
                   : past.OfPaper(std::get<1>(question), std::bind_front(FetchBody, request_)).value();
      return absl::OkStatus();
    });
    return status;
  }
  static std::string InOneLine(const std::string& text) {
    return absl::StrJoin(absl::StrSplit(text, absl::ByAnyChar(" \n"), absl::SkipEmpty()), " ");
  }
  // Returns the answer for a terminal and for a printer, each without its line breaks and bullets.
  std::vector<std::string> TextsOf(const Json& status) {
    const Audited audit = Audit();
    const std::string printed = PastStatusText(audit, Json::array({status}));
    return {InOneLine(absl::StrJoin(PastStatusLines(audit, Json::array({status})), " ")),
            InOneLine(absl::StrReplaceAll(printed, {{"\n- ", "\n"}}))};
  }

  std::optional<ExportedLedger> exported_;
  AuditRequest request_{.state = ::testing::TempDir() + "audit_questions_" + std::to_string(getpid())};
};

}  // namespace symbolon
