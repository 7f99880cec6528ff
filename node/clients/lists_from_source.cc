#include "node/clients/lists_from_source.h"

#include <chrono>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "base/text_encoding.h"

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
  return context_->runtime->Now() + kBetweenListsOfSource;
}

absl::StatusOr<Bytes> ListsFromSource::Read(const Bytes& digest) {
  const std::string names[] = {digest.empty() ? "clients/index" : "clients/" + ToHex(digest)};
  ASSIGN_OR_RETURN(std::vector<http::Answer> answers, connection_->Get(names));
  if (answers.front().status != 200) return absl::UnavailableError("it has no client lists now");
  return std::move(answers.front().body);
}

}  // namespace symbolon::node
