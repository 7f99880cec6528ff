#pragma once
// Operations that check what somebody shows: a code, a document, a passport or a wallet's credential. A refusal is a
// verdict, and an error means that nothing is known. None of them needs the vault.

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/verify/paper_checker.h"
#include "client/verify/result_json.h"

namespace symbolon::app {

// Says whom a check asks.
struct CheckRequest {
  std::string purpose = passports::kDefaultPurpose;  // the purpose stated to a passport's issuer
  bool or_offline = false;                           // the post's trust bundle counts if no node answers
  bool offline = false;                              // only that bundle counts
  bool linearizable = false;
  // Set this for a stream of checks, as from the service or a scanner. The list of members may then be ten seconds old also
  // for documents and traveller lists, and a slow node gets no second chance.
  bool prefers_speed = false;
  SYMBOLON_FIELDS(purpose, or_offline);
};

// Adds the files of a passport's chip, which ChipFiles explains, and what seals::SealOptions explains.
struct PaperRequest : CheckRequest {
  FileOrData chip{}, sod{}, dg2{}, dtc{};
  std::vector<File> csca{}, crl{};
  bool with_portrait = false;
  std::string zones{}, on{}, visa_for{};
  bool check_passport = false;
  SYMBOLON_MORE_FIELDS(CheckRequest, offline, linearizable, chip, sod, dg2, dtc, csca, crl, zones, on,
                       visa_for, check_passport);
};

// Checks one paper. Without `file` and `text`, it checks the chip by itself.
struct VerifyPaper : PaperRequest {
  static constexpr Policy kPolicy{"verify", Right::kVerify, Audit::kLookUp, kIsUrgent};
  File file{};                        // a paper, a DTC, or the folder of a chip
  std::optional<std::string> text{};  // what a scanner has read, instead of a file
  SYMBOLON_MORE_FIELDS(PaperRequest, file, text);
  struct Reply : OwnJson {
    CheckedPaper paper{};
    bool is_traveller_list = false;  // the paper is unreadable because it is a passenger or crew list
    Json json() const;
    ExitCode exit_code() const { return ExitCodeOf(paper.result.answer()); }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks many codes with one question to the node. Without codes, it only finds out whether checks are possible.
struct VerifyCodes : PaperRequest {
  static constexpr Policy kPolicy{"verify codes", Right::kVerify, Audit::kLookUp, kIsUrgent};
  std::vector<std::string_view> codes{};
  struct Reply : Done {
    std::vector<absl::StatusOr<CheckedPaper>> papers{};  // in the order of the codes
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks a file or a pipe of any length that has a code on each line. It emits the verdicts in the order of the lines, and
// all of them before it waits for a pipe. The first error ends it, after the verdicts before that line.
struct VerifyLines : PaperRequest {
  static constexpr Policy kPolicy{"verify lines", Right::kVerify, Audit::kLookUp, kIsUrgent};
  File file{};
  // If set, this takes the place of CallOptions::emit. Several threads call it at once with papers that are all OK. It
  // returns the step that prints them, and these steps run in order.
  using Papers = std::span<const absl::StatusOr<CheckedPaper>>;
  std::function<std::function<void()>(Papers)> render{};
  SYMBOLON_MORE_FIELDS(PaperRequest, file);
  struct Reply : Streamed {
    ExitCode worst = kOk;  // the exit code of the last paper that is not verified
    SYMBOLON_FIELDS();
    ExitCode exit_code() const { return worst; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Without a ticket, invites a wallet to show attributes. With the invitation's ticket, checks the answer if it has come.
struct VerifyWallet : CheckRequest {
  static constexpr Policy kPolicy{"verify wallet", Right::kVerify, Audit::kNone, kIsUrgent};
  std::string type{};
  std::vector<std::string> ask{};  // names of attributes; commas separate them, too
  std::optional<std::string> ticket{};
  SYMBOLON_MORE_FIELDS(CheckRequest, linearizable, type, ask, ticket);
  struct Reply : OwnJson {
    std::optional<wallet::Invitation> invitation{};
    std::optional<CheckedPaper> paper{};
    Json json() const;
    ExitCode exit_code() const { return paper ? ExitCodeOf(paper->result.answer()) : kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The reply to a passenger or crew list that was given as a paper.
VerifyPaper::Reply PointToTravellers();

}  // namespace symbolon::app
