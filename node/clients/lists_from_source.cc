#include "node/clients/lists_from_source.h"

#include <chrono>
#include <utility>
#include <vector>

#include "api/revoked_signer.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "node/status_lists.h"

namespace symbolon::node {
namespace {

constexpr std::chrono::seconds kBetweenListsOfSource{2};

}  // namespace

absl::StatusOr<std::unique_ptr<ListsFromSource>> ListsFromSource::Start(Context* context,
                                                                        NamedClients* clients,
                                                                        const std::string& url) {
  std::unique_ptr<ListsFromSource> lists(new ListsFromSource(context, clients));
  const auto is_member = [context](const std::string& chain) {
    return context->authorities.IsMembersServer(chain);
  };
  ASSIGN_OR_RETURN(lists->connection_, http::Connection::To(url, context->files.more_authorities, is_member));
  lists->worker_ =
      context->runtime->NewWorker(WorkerKind::kUpkeep, [self = lists.get()] { return self->Turn(); });
  lists->worker_->Start();
  return lists;
}

ListsFromSource::~ListsFromSource() {
  if (connection_) connection_->Cancel();
  if (worker_) worker_->Stop();
}

MonotonicTime ListsFromSource::Turn() {
  if (context_->stopping || context_->failed()) return kNever;
  const std::optional<absl::Status> end = copier_.Take(Read(copier_.Next()));
  if (!end) return kAtOnce;
  if (end->ok()) clients_->SetCaughtUp();
  if (end->ok() && context_->runtime->Now() >= signers_due_) CopyRevokedSigners();
  return context_->runtime->Now() + kBetweenListsOfSource;
}

void ListsFromSource::CopyRevokedSigners() {
  signers_due_ = context_->runtime->Now() + std::chrono::minutes(1);
  const std::string names[] = {"statuslists/revoked"};
  const auto answers = connection_->Get(names);
  if (!answers.ok() || answers->front().status != 200) return;
  for (const Bytes& entry : api::RevokedSignersIn(answers->front().body))
    KeepRevokedSigner(*context_, entry).IgnoreError();
}

absl::StatusOr<Bytes> ListsFromSource::Read(const Bytes& digest) {
  const std::string names[] = {digest.empty() ? "clients/index" : "clients/" + ToHex(digest)};
  ASSIGN_OR_RETURN(std::vector<http::Answer> answers, connection_->Get(names));
  if (answers.front().status != 200) return absl::UnavailableError("it has no client lists now");
  return std::move(answers.front().body);
}

}  // namespace symbolon::node
