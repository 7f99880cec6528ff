// The operation VerifyLines of papers.h.

#include <fcntl.h>
#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "app/verifying/checking.h"
#include "base/in_order.h"
#include "base/status_macros.h"
#include "client/profile/check_address.h"
#include "client/scans/scan.h"
#include "files/atomic_file.h"
#include "files/file_descriptor.h"
#include "office/travellers/check_list.h"

namespace symbolon::app {
namespace {

// One question to the node. It must be long beside a round trip.
constexpr size_t kCodesAtOnce = 2048;
constexpr size_t kCodeBytesAtOnce = size_t{4} << 20;
constexpr size_t kVerdictsAtOnce = 128;
constexpr int kPipeRefillMs = 2;  // a writer that has more needs no longer

class CodeFile {
 public:
  explicit CodeFile(std::string path) : path_(std::move(path)) {}

  bool has_ended() const { return has_ended_ && addresses_ == 0; }

  // Some more codes. Unless it `waits`, none may be there yet.
  absl::StatusOr<std::vector<std::string>> Next(bool waits) {
    if (!fd_.valid()) fd_ = files::FileDescriptor(open(path_.c_str(), O_RDONLY | O_CLOEXEC));
    if (!fd_.valid()) return files::ErrnoStatus(errno, "opening", path_);
    for (bytes_ = 0; !has_ended_ && codes_.size() < kCodesAtOnce && bytes_ < kCodeBytesAtOnce;) {
      pollfd input{fd_.get(), POLLIN, 0};
      if ((!waits || !codes_.empty()) && poll(&input, 1, kPipeRefillMs) <= 0) break;
      RETURN_IF_ERROR(Read());
    }
    for (; has_ended_ && addresses_ > 0 && codes_.size() < kCodesAtOnce; --addresses_)
      codes_.push_back(address_);
    return std::exchange(codes_, {});
  }

 private:
  absl::Status Read() {
    char buffer[1 << 16];
    const ssize_t count = read(fd_.get(), buffer, sizeof buffer);
    if (count < 0) return errno == EINTR ? absl::OkStatus() : files::ErrnoStatus(errno, "reading", path_);
    for (std::string_view rest(buffer, static_cast<size_t>(count)); !rest.empty();) {
      const auto end = static_cast<size_t>(
          std::ranges::find_if(rest, [](char c) { return IsScanControl(c); }) - rest.begin());
      // One byte too many is enough to refuse it.
      line_ += rest.substr(0, std::min(end, identity::kMaxPresentationText + 1 - line_.size()));
      if (end == rest.size()) break;
      if (EndsScan(line_, rest[end])) {
        EndLine();
      } else if (!line_.empty() && line_.size() <= identity::kMaxPresentationText) {
        line_ += rest[end];
      }
      rest.remove_prefix(end + 1);
    }
    if (count > 0) return absl::OkStatus();
    EndLine();
    Take(joiner_.Finish());
    has_ended_ = true;
    return absl::OkStatus();
  }

  void EndLine() {
    if (line_.find_first_not_of(" \t") != std::string::npos) Take(joiner_.Add(ReadScan(line_)));
    line_.clear();
  }

  void Take(std::vector<std::string> codes) {
    for (std::string& code : codes) {
      if (!IsWebAddress(code)) {
        has_paper_ = true;
        addresses_ = 0;
        bytes_ += code.size();
        codes_.push_back(std::move(code));
      } else if (!has_paper_) {
        if (addresses_++ == 0 || code.size() < address_.size()) address_ = std::move(code);
      }
    }
  }

  const std::string path_;
  files::FileDescriptor fd_;
  bool has_ended_ = false;
  std::string line_;
  passports::ZoneJoiner joiner_;
  std::vector<std::string> codes_;
  size_t bytes_ = 0;  // of these
  // Web addresses count only in a file that has nothing else. All get the same verdict, so one stands for them.
  bool has_paper_ = false;
  size_t addresses_ = 0;
  std::string address_;
};

// 0: unknown, because a pipe can be read only once.
uint64_t CountCodes(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return 0;
  uint64_t count = 0;
  for (CodeFile file(path); !file.has_ended();) {
    const auto codes = file.Next(/*waits=*/true);
    if (!codes.ok()) return 0;
    count += codes->size();
  }
  return count;
}

// A later doubt must not hide a refusal.
ExitCode WorseOf(ExitCode earlier, ExitCode later) {
  return earlier == kNotVerified || later == kOk ? earlier : later;
}

// Puts verdicts into words on all cores, while the caller checks the next codes.
class VerdictPrinter {
 public:
  VerdictPrinter(const VerifyLines& request, const CallOptions& options)
      : request_(request), options_(options), total_(CountCodes(request.file)) {}

  // Up to the first error, which it returns.
  absl::Status Add(std::vector<absl::StatusOr<CheckedPaper>> papers) {
    Flush();
    papers_ = std::move(papers);
    const auto failed = std::ranges::find_if(papers_, [](const auto& paper) { return !paper.ok(); });
    for (std::span rest(papers_.begin(), failed); !rest.empty();) {
      const auto some = rest.first(std::min(rest.size(), kVerdictsAtOnce));
      rest = rest.subspan(some.size());
      wording_.Add([this, some] { return Word(some); });
    }
    return failed == papers_.end() ? absl::OkStatus() : failed->status();
  }

  void Flush() {
    while (!wording_.empty()) {
      const Worded worded = wording_.Take();
      worded.print();
      worst_ = WorseOf(worst_, worded.code);
      options_.progress("checking", printed_ += worded.count, total_);
    }
  }

  uint64_t printed() const { return printed_; }
  ExitCode worst() const { return worst_; }

 private:
  struct Worded {
    std::function<void()> print;
    size_t count = 0;
    ExitCode code = kOk;
  };

  Worded Word(VerifyLines::Papers papers) const {
    ExitCode worst = kOk;
    std::vector<Json> verdicts;
    for (const auto& paper : papers) {
      worst = WorseOf(worst, ExitCodeOf(paper->result->answer()));
      if (!request_.render) verdicts.push_back(PaperJson(*paper));
    }
    if (request_.render) return {request_.render(papers), papers.size(), worst};
    return {[this, all = std::move(verdicts)] { std::ranges::for_each(all, options_.emit); }, papers.size(),
            worst};
  }

  const VerifyLines& request_;
  const CallOptions& options_;
  const uint64_t total_;
  uint64_t printed_ = 0;
  ExitCode worst_ = kOk;
  std::vector<absl::StatusOr<CheckedPaper>> papers_;  // wording_ reads them
  InOrder<Worded> wording_;
};

absl::Status CheckCodes(std::span<const std::string> codes, PaperChecker& checker,
                        const CheckOptions& options, VerdictPrinter& printer) {
  // A passport costs a query, which must not be spent after an error. A linearizable read is a round trip of its own.
  const auto is_alone = [&](const std::string& code) {
    return options.linearizable || passports::LooksLikeZone(code);
  };
  while (!codes.empty()) {
    const std::vector<std::string_view> together(codes.begin(), std::ranges::find_if(codes, is_alone));
    if (together.empty()) printer.Flush();
    RETURN_IF_ERROR(printer.Add(together.empty() ? std::vector{checker.Check(codes[0], options)}
                                                 : checker.CheckAll(together, options)));
    codes = codes.subspan(std::max<size_t>(together.size(), 1));
  }
  return absl::OkStatus();
}

absl::Status CheckCodeFile(CodeFile file, PaperChecker& checker, const CheckOptions& options,
                           VerdictPrinter& printer) {
  for (bool waits = true; !file.has_ended();) {
    ASSIGN_OR_RETURN(const std::vector<std::string> codes, file.Next(waits));
    RETURN_IF_ERROR(CheckCodes(codes, checker, options, printer));
    waits = codes.empty();
    if (waits) printer.Flush();
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<VerifyLines::Reply> VerifyLines::Run(Context& context) const {
  if (file.empty())
    return absl::InvalidArgumentError("PRESENTATION is required: name a file, or - for a pipe");
  ASSIGN_OR_RETURN(CheckOptions options, ChipOptionsOf(context, *this));
  if (office::IsTravellerFile(file)) {
    context.options().emit(PointToTravellers().json());
    return Reply{{}, kUnreadable};
  }
  ASSIGN_OR_RETURN(const auto checker, LeaseChecker(context, *this));
  RETURN_IF_ERROR(RefreshTrust(context, *checker));
  options.waits_for_nodes = true;
  VerdictPrinter printer(*this, context.options());
  const absl::Status checked = CheckCodeFile(CodeFile(file), *checker, options, printer);
  printer.Flush();
  if (printer.printed() == 0)
    return checked.ok() ? absl::InvalidArgumentError(file + ": has no codes") : checked;
  RETURN_IF_ERROR(Annotate(checked, "after verdict " + std::to_string(printer.printed())));
  return Reply{{}, printer.worst()};
}

}  // namespace symbolon::app
