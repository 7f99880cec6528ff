#include "node/answering/log_witness.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/checkpoint/cosignature.h"
#include "ledger/merkle/hash.h"

namespace symbolon::node {
namespace {

constexpr size_t kMaxCheckpointText = 4096;

http::Response Refuse(const absl::Status& why) {
  int status = 503;
  if (absl::IsInvalidArgument(why)) status = 400;
  if (absl::IsPermissionDenied(why)) status = 403;
  if (absl::IsAborted(why)) status = 409;
  if (absl::IsFailedPrecondition(why)) status = 422;
  return {.status = status, .body = std::string(why.message()) + "\n"};
}

}  // namespace

std::string LogWitness::FileOf(const std::string& origin) const {
  return context_->PathInData("WITNESSED-" + ToHex(Sha256(origin)).substr(0, 16));
}

// A file that cannot be read is no reason to begin anew: the log could show another history.
absl::Status LogWitness::Remember(const std::string& origin, ledger::WitnessedLog& log) const {
  log.root = ledger::EmptyRoot();
  const auto text = context_->data.Read(FileOf(origin), kMaxCheckpointText);
  if (absl::IsNotFound(text.status())) return absl::OkStatus();
  const auto last = text.ok() ? ledger::ParseCheckpoint(*text) : text.status();
  if (!last.ok()) return absl::UnavailableError("the last checkpoint cannot be read");
  log.size = last->size;
  log.root = last->root;
  return absl::OkStatus();
}

http::Response LogWitness::AddCheckpoint(ByteView body) {
  const auto request = ledger::ParseAddCheckpoint(body);
  if (!request.ok()) return Refuse(request.status());
  const std::string origin = request->note.text.substr(0, request->note.text.find('\n'));
  const auto& logs = context_->config.witnessed_logs;
  const auto known =
      std::find_if(logs.begin(), logs.end(), [&](const auto& log) { return log.origin == origin; });
  if (known == logs.end()) return {.status = 404, .body = "this node is no witness of this log\n"};

  const std::lock_guard lock(mutex_);
  ledger::WitnessedLog log{.keys = known->keys};
  if (const absl::Status read = Remember(origin, log); !read.ok()) return Refuse(read);
  const auto checkpoint = JudgeAddCheckpoint(*request, log);
  if (absl::IsAborted(checkpoint.status())) {
    return {.status = 409, .type = "text/x.tlog.size", .body = fmt::format("{}\n", log.size)};
  }
  if (!checkpoint.ok()) return Refuse(checkpoint.status());
  const absl::Status kept = context_->data.Write(FileOf(origin), FormatCheckpoint(*checkpoint));
  if (!kept.ok()) return Refuse(absl::UnavailableError("the disk of the witness does not take it"));
  const ledger::NoteSignature cosignature = ledger::CosignText(
      request->note.text, ledger::CosigningName(context_->files.genesis, context_->files.node_name),
      context_->files.cosigning_key, context_->clock.NowMs() / 1000);
  return {.body = FormatCosignatures(*checkpoint, {cosignature})};
}

}  // namespace symbolon::node
