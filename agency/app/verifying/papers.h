#pragma once
// Operations that verify a "paper", which is anything that a person presents: a QR code, a document, a passport or a
// wallet's credential. An invalid paper yields a normal reply with a verdict; an error status means that the paper
// could not be checked. These operations do not need the vault.

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/verify/paper_checker.h"
#include "client/verify/party.h"
#include "client/verify/result_json.h"

namespace symbolon::app {

// The options that all checks share.
struct CheckRequest {
  std::string purpose = passports::kDefaultPurpose;  // the purpose stated to a passport's issuer
  bool or_offline = false;  // falls back to the local trust bundle if no node answers
  bool offline = false;     // uses only the local trust bundle
  // If true, the node first catches up with all acknowledged writes.
  bool linearizable = false;
  // Set this for a stream of checks, as from the API or a scanner. The cached list of network members may then be up to
  // ten seconds old even for documents and traveller lists, and a slow node is not retried.
  bool prefers_speed = false;
  SYMBOLON_FIELDS(purpose, or_offline);
};

// Adds the inputs for checking a passport's chip or a seal (a signed barcode, as on a visa).
struct PaperRequest : CheckRequest {
  // The chip's data group 1, security object and data group 2 (portrait), or a Digital Travel Credential (DTC).
  FileOrData chip{}, sod{}, dg2{}, dtc{};
  std::vector<File> csca{}, crl{};  // country signing CA certificates, and revocation lists
  bool with_portrait = false;
  // Data group 15, the caller's challenge to the chip, and the chip's response. The last two are hexadecimal.
  FileOrData dg15{};
  std::optional<std::string> challenge{};
  std::string response{};
  // For a seal: the machine-readable zones of the passport and of the sealed document, the day of arrival, and the
  // destination state.
  std::string zones{}, on{}, visa_for{};
  // The passport beside a visa or a certificate is checked wherever its state permits that. The first flag demands the
  // check in any case, and the second leaves it out.
  bool check_passport = false, skip_passport = false;
  // If true, a certificate is compared with the passport in `zones`, or with the chip.
  bool compare_holder = false;
  SYMBOLON_MORE_FIELDS(CheckRequest, offline, linearizable, chip, sod, dg2, dtc, csca, crl, zones, on,
                       visa_for, check_passport, skip_passport, compare_holder);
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
    ExitCode exit_code() const { return ExitCodeOf(paper.result->answer()); }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// One thing that was read: a text, a chip, or both if the chip is stated to be that paper's.
struct ShownItem {
  std::string text{};
  File file{};  // This stands in for `text` or `dtc`, as in VerifyPaper.
  FileOrData chip{}, sod{}, dg2{}, dtc{}, dg15{};
  std::optional<std::string> challenge{};
  std::string response{};
  bool compare_holder = false;  // If true, this certificate is compared with its holder's passport.
  // These two are described in client/verify/party.h.
  std::optional<CheckedPaper> unread{};
  bool is_foreign = false;
  SYMBOLON_FIELDS(text, file, chip, sod, dg2, dtc, compare_holder);
};

// Checks all papers of a traveller or a family together.
struct VerifyParty : PaperRequest {
  static constexpr Policy kPolicy{"verify party", Right::kVerify, Audit::kLookUp, kIsUrgent};
  std::vector<ShownItem> papers{};
  // For ten minutes, a caller's requests with the same name query no office twice about a passport.
  std::string check_id{};
  SYMBOLON_MORE_FIELDS(PaperRequest, papers, check_id);
  struct Reply : OwnJson {
    PartyVerdict party{};
    Json json() const { return PartyJson(party); }
    ExitCode exit_code() const { return ExitCodeOf(party.verdict().result->answer()); }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks many codes with one request to the node. If `codes` is empty, it only tests whether checks are possible.
struct VerifyCodes : PaperRequest {
  static constexpr Policy kPolicy{"verify codes", Right::kVerify, Audit::kLookUp, kIsUrgent};
  std::vector<std::string_view> codes{};
  struct Reply : Done {
    std::vector<absl::StatusOr<CheckedPaper>> papers{};  // in the order of the codes
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks a file or a pipe of any length that has one code per line. Verdicts are emitted in input order, and are
// flushed before a read from a pipe blocks. The first error ends the call, after the verdicts of all earlier lines are
// emitted.
struct VerifyLines : PaperRequest {
  static constexpr Policy kPolicy{"verify lines", Right::kVerify, Audit::kLookUp, kIsUrgent};
  File file{};
  // If `render` is set, it replaces CallOptions::emit. Several threads call it concurrently, and every StatusOr that it
  // receives is OK. It returns a function that prints those papers. The returned functions run in input order.
  using Papers = std::span<const absl::StatusOr<CheckedPaper>>;
  std::function<std::function<void()>(Papers)> render{};
  SYMBOLON_MORE_FIELDS(PaperRequest, file);
  struct Reply : Streamed {
    ExitCode worst = kOk;  // This is that of a refusal, or else of the last paper that is not verified.
    SYMBOLON_FIELDS();
    ExitCode exit_code() const { return worst; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks a wallet's credential in two steps. A call without `ticket` invites the wallet to show attributes. A later
// call with the invitation's ticket checks the wallet's answer, if that has arrived.
struct VerifyWallet : CheckRequest {
  static constexpr Policy kPolicy{"verify wallet", Right::kVerify, Audit::kNone, kIsUrgent};
  std::string type{};
  std::vector<std::string> ask{};  // names of attributes; commas separate them, too
  std::optional<std::string> ticket{};
  SYMBOLON_MORE_FIELDS(CheckRequest, linearizable, type, ask, ticket);
  struct Reply : OwnJson {
    std::optional<wallet::Invitation> invitation{};
    std::optional<CheckedPaper> paper{};
    wallet::Problem problem{};  // why the answer has not arrived, if that is known
    Json json() const;
    ExitCode exit_code() const { return paper ? ExitCodeOf(paper->result->answer()) : kNotChecked; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the reply for a passenger or crew list that was passed to VerifyPaper by mistake.
VerifyPaper::Reply PointToTravellers();

}  // namespace symbolon::app
