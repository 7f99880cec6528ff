#include "node/answering/web.h"

#include <charconv>
#include <string>
#include <string_view>
#include <utility>

#include "api/revoked_signer.h"
#include "api/status_list_numbers.h"
#include "base/status_macros.h"
#include "node/answering/metrics_text.h"
#include "node/answering/status_page.h"
#include "node/status_lists.h"

namespace symbolon::node {
namespace {

constexpr std::string_view kStatusLists = "/statuslists/";
constexpr size_t kMaxStatusList = size_t{1} << 20;

http::Response Say(bool yes, const char* what) {
  return {.status = yes ? 200 : 503, .body = std::string(yes ? "" : "not ") + what + "\n"};
}

}  // namespace

absl::StatusOr<std::unique_ptr<Web>> Web::Start(const Context* context, const LedgerFiles* files,
                                                Sources sources) {
  const Config::Http& config = context->config.http;
  if (config.listen_address.empty()) return nullptr;
  std::unique_ptr<Web> web(new Web(context, files, std::move(sources)));
  http::Options options{config.listen_address, context->files.http_tls,
                        [web = web.get()] { web->NoteMinute(); }};
  if (!context->config.witnessed_logs.empty()) {
    options.on_post = [web = web.get()](const http::Post& post) -> http::Response {
      if (post.path != "/add-checkpoint") return {.status = 404};
      return web->witness_.AddCheckpoint(post.body);
    };
    options.max_body_bytes = size_t{64} << 10;
  }
  ASSIGN_OR_RETURN(web->server_,
                   http::Server::Start(std::move(options), [web = web.get()](std::string_view path) {
                     return web->Answer(path);
                   }));
  context->log->Info("web_port", {{"port", web->server_->port()}});
  return web;
}

Web::Web(const Context* context, const LedgerFiles* files, Sources sources)
    : context_(context),
      files_(files),
      sources_(std::move(sources)),
      witness_(context),
      history_(context->options.disk, context->PathInData("LAST_DAY")) {}

http::Response Web::Answer(std::string_view path) const {
  if (path == "/") {
    return {.type = "text/html; charset=utf-8", .body = StatusPage(*context_, sources_.state(), history_)};
  }
  if (path == "/metrics") {
    return {.type = "text/plain; version=0.0.4; charset=utf-8",
            .body = MetricsText(*context_, sources_.state(), sources_.in_flight())};
  }
  if (path == "/health") return Say(!context_->failed(), "well");
  if (path == "/ready") return Say(sources_.is_ready(), "ready");
  if (path.starts_with(kStatusLists)) return AnswerStatusList(path.substr(kStatusLists.size()));
  return AnswerFile(path.substr(1));
}

http::Response Web::AnswerStatusList(std::string_view text) const {
  if (text == "revoked") {
    absl::StatusOr<Bytes> lines =
        ReadStatusLists(*context_, api::kFirstRevokedSigner, /*known=*/{}, SIZE_MAX);
    return lines.ok() ? http::Response{.body = *std::move(lines), .for_all_pages = true}
                      : http::Response{.status = 503};
  }
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_number = error == std::errc() && end == text.data() + text.size();
  auto list = is_number
                  ? context_->data.Read(context_->PathInData(api::StatusListFile(number)), kMaxStatusList)
                  : absl::StatusOr<Bytes>(absl::NotFoundError(""));
  if (absl::IsNotFound(list.status())) return {.status = 404, .body = "there is no such list\n"};
  if (!list.ok()) return {.status = 503, .body = "the list cannot be read\n"};
  return {.type = "application/statuslist+jwt", .body = *std::move(list), .for_all_pages = true};
}

http::Response Web::AnswerFile(std::string_view name) const {
  auto file = files_->Read(name);
  if (absl::IsNotFound(file.status())) return {.status = 404, .body = "there is no such file, or not yet\n"};
  if (absl::IsFailedPrecondition(file.status())) {
    return {.status = 410, .body = std::string(file.status().message()) + "\n"};
  }
  if (absl::IsOutOfRange(file.status()) && name.starts_with("status/")) {
    return {.status = 416, .body = std::string(file.status().message()) + "\n"};
  }
  if (!file.ok()) return {.status = 503, .body = "try again later\n"};
  const bool is_text = name == "checkpoint" || name == "cosigned" || name == "keys";
  return {.type = is_text ? "text/plain; charset=utf-8" : "application/octet-stream",
          .body = std::move(file->bytes),
          .is_final = file->is_final,
          .for_all_pages = name.starts_with("status/")};
}

void Web::NoteMinute() {
  const api::NodeState state = sources_.state();
  const auto verifications = static_cast<uint64_t>(context_->metrics.verifications.Value());
  history_.Add({.time = context_->clock.NowMs() / 60'000,
                .health = WorstOf(state),
                .attestations = state.attestation_count,
                .verifications = verifications - std::exchange(verifications_, verifications),
                .free_disk_bytes = context_->free_disk_bytes});
}

}  // namespace symbolon::node
