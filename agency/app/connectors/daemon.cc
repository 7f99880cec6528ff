#include "app/connectors/daemon.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <map>
#include <thread>
#include <utility>

#include "app/connectors/operations.h"
#include "app/core/connections.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/ledger_clock.h"
#include "client/profile/web_certificate.h"
#include "office/connectors/event_worker.h"
#include "office/connectors/front.h"
#include "office/connectors/watched_folder.h"

namespace symbolon::app {
namespace {

constexpr auto kLookEvery = std::chrono::milliseconds(500);
constexpr auto kLongestPause = std::chrono::seconds(30);
constexpr auto kDeleteEvery = std::chrono::minutes(10);
constexpr char kEventsPart[] = "records of OpenCRVS";
constexpr char kListsPart[] = "status lists";
constexpr char kFolderPart[] = "watched folder";
constexpr char kOldTablesPart[] = "old tables of the watched folder";

// Members use those that are declared before them.
class ConnectorDaemon {
 public:
  ConnectorDaemon(Application& application, const office::OfficeSettings& settings, const std::string& code,
                  const ConnectorOutput& output)
      : application_(application),
        settings_(settings),
        output_(output),
        follower_(Principal::Connector(kOpenCrvsConnector, {Right::kFollowRegister}).ForOffice(code)),
        printer_(Principal::Connector(kOpenCrvsConnector, {Right::kPrint}).ForOffice(code)),
        watcher_(Principal::Connector(kFolderPart, {Right::kPublish}).ForOffice(code)) {}

  absl::Status Start() {
    RETURN_IF_ERROR(application_.Call(watcher_, CheckConnector(), {.warn = output_.note}).status());
    if (settings_.watch) {
      ASSIGN_OR_RETURN(folder_, office::WatchedFolder::Open(*settings_.watch));
    }
    if (!settings_.opencrvs) return absl::OkStatus();
    RETURN_IF_ERROR(StartOpenCrvs(*settings_.opencrvs));
    return Listen();
  }

  [[noreturn]] void WorkForEver() {
    std::chrono::milliseconds pause = kLookEvery;
    while (true) {
      bool well = true;
      if (worker_) well &= Report(kEventsPart, WorkOnEvents());
      if (worker_) Compare();
      if (signer_) well &= Report(kListsPart, WorkOnLists());
      if (folder_) well &= Report(kFolderPart, WorkOnFolder());
      if (folder_) DeleteOldTables();
      pause = well ? kLookEvery : std::min<std::chrono::milliseconds>(2 * pause, kLongestPause);
      std::this_thread::sleep_for(pause);
    }
  }

  void StopListening() { server_.reset(); }

 private:
  // The status page shows when a part waits, such as for a person who is publishing something else.
  CallOptions OptionsFor(const char* part) {
    return {
        .note = [this, part](const std::string& text) { health_.Set(part, absl::UnavailableError(text)); },
        .warn = application_.options().note};
  }

  absl::Status StartOpenCrvs(const office::OpenCrvsSettings& opencrvs) {
    ASSIGN_OR_RETURN(events_, office::OpenCrvsEvents::Create(opencrvs.country));
    ASSIGN_OR_RETURN(const auto for_worker, application_.Call(follower_, OpenEventQueue()));
    ASSIGN_OR_RETURN(const auto for_front, application_.Call(follower_, OpenEventQueue()));
    queue_ = for_worker.queue;
    // The settings or the clock may have been corrected since the last run.
    RETURN_IF_ERROR(queue_->RetryAll(NowMs()));
    worker_.emplace(*queue_, *events_, office::OpenCrvsClient(opencrvs));
    comparison_.emplace(*queue_, refused_, opencrvs.compare_hours);
    office::Front::Parts parts{for_front.queue, office::OpenCrvsClient(opencrvs), {}, nullptr};
    for (const office::EventForm& form : opencrvs.country.forms) parts.event_types.insert(form.event);
    if (!opencrvs.trigger_secret_file.empty()) {
      ASSIGN_OR_RETURN(parts.trigger_secret, office::TriggerSecret::Load(opencrvs.trigger_secret_file));
    }
    ASSIGN_OR_RETURN(const ClientProfile profile, application_.connections().Profile());
    if (!profile.status_lists_url.empty()) {
      ASSIGN_OR_RETURN(signer_, office::LoadSigner(profile));
      parts.issue_paper = [this](const documents::Json& request, auto& wrong) -> absl::StatusOr<std::string> {
        ASSIGN_OR_RETURN(auto reply,
                         application_.Call(printer_, IssuePaperCredential{*signer_, request, wrong}));
        return std::move(reply.credential);
      };
    }
    front_.emplace(std::move(parts), health_, refused_);
    return absl::OkStatus();
  }

  absl::Status Listen() {
    http::Options http{.listen_address = settings_.listen,
                       .on_post = [this](const http::Post& post) { return front_->Take(post); }};
    ASSIGN_OR_RETURN(renewal_, FollowWebCertificate(settings_.certificate_file, settings_.private_key_file,
                                                    http.tls, application_.options().note));
    ASSIGN_OR_RETURN(server_, http::Server::Start(std::move(http), [this](std::string_view path) {
                       return front_->Get(path);
                     }));
    output_.good(fmt::format("waiting for OpenCRVS on {}", settings_.listen));
    output_.object({{"ok", true}, {"port", server_->port()}});
    return absl::OkStatus();
  }

  absl::Status WorkOnEvents() {
    ASSIGN_OR_RETURN(const auto done,
                     application_.Call(follower_, FollowEvents{*worker_}, OptionsFor(kEventsPart)));
    for (const auto& [event, problem] : done.problems) {
      output_.bad(fmt::format("event {} of OpenCRVS waits: {}", event, problem));
      output_.object({{"ok", false}, {"event", event}, {"problem", problem}});
    }
    if (done.records.changes() == 0) return done.stopped;
    output_.good("records of OpenCRVS: " + done.records.Text());
    output_.object(ReplyJson(done.records));
    return done.stopped;
  }

  // A failed comparison does not slow down the other work.
  void Compare() {
    if (const uint64_t count = refused_.count(); std::exchange(said_refused_, count) != count) {
      const std::string why(refused_.status().message());
      output_.bad(fmt::format("{} ({} so far): {}", office::kTriggersPart, count, why));
      output_.object({{"ok", false}, {"refused_triggers", count}, {"problem", why}});
    }
    Report(office::kComparisonPart, comparison_->Work(NowMs(), [this](uint64_t since_ms) -> absl::Status {
      const absl::Time since = absl::FromUnixMillis(static_cast<int64_t>(since_ms));
      const SyncRegister sync{.settings = *settings_.opencrvs, .since = since, .yes = true};
      ASSIGN_OR_RETURN(const auto done,
                       application_.Call(follower_, sync, OptionsFor(office::kComparisonPart)));
      if (done.records.changes() > 0) {
        output_.doubtful(fmt::format("{} has found what no trigger told: {}", office::kComparisonPart,
                                     done.records.Text()));
        output_.object(ReplyJson(done.records));
      }
      return done.stopped;
    }));
  }

  absl::Status WorkOnLists() {
    const SignPaperStatuses sign{.only_if_due = !lists_are_due_};
    RETURN_IF_ERROR(application_.Call(follower_, sign, OptionsFor(kListsPart)).status());
    lists_are_due_ = false;
    return absl::OkStatus();
  }

  absl::Status WorkOnFolder() {
    ASSIGN_OR_RETURN(const std::string file, folder_->Next());
    if (file.empty()) return absl::OkStatus();
    ASSIGN_OR_RETURN(const auto done, application_.Call(watcher_, PublishWatchedFile{*folder_, file},
                                                        OptionsFor(kFolderPart)));
    if (done.held) {
      output_.bad(
          fmt::format("{} is held, and nothing of it was published: see {}", done.file, done.refused_file));
    } else {
      output_.good(fmt::format("{}: {} published, {} before", done.file, done.attested, done.unchanged));
      if (done.refused > 0) output_.bad(fmt::format("{} bad rows: see {}", done.refused, done.refused_file));
    }
    if (done.past_limit_case != 0)
      output_.doubtful(
          fmt::format("case {} waits for a decision: see `symbolon records cases`", done.past_limit_case));
    if (!done.twice_file.empty())
      output_.doubtful(fmt::format("somebody seems to be registered twice: see {}", done.twice_file));
    if (!done.warnings_file.empty())
      output_.doubtful(fmt::format("some rows may have mistakes: see {}", done.warnings_file));
    output_.object(ReplyJson(done));
    return absl::OkStatus();
  }

  // A file that cannot be deleted does not slow down publishing.
  void DeleteOldTables() {
    const auto now = std::chrono::steady_clock::now();
    if (settings_.watch->keep_days == 0 || now < next_deletion_) return;
    next_deletion_ = now + kDeleteEvery;
    Report(kOldTablesPart, folder_->DeleteOldFiles([this] { return ReadVotersTime(); }));
  }

  absl::StatusOr<uint64_t> ReadVotersTime() {
    ASSIGN_OR_RETURN(const ClientProfile profile, application_.connections().Profile());
    ASSIGN_OR_RETURN(const auto client, Connect(profile, /*timeout_ms=*/5000));
    ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
    ASSIGN_OR_RETURN(const LedgerClock clock, ReadLedgerClock(*client, trust));
    return clock.head_ms;
  }

  // Reports a failure only when it is new. Returns whether the part works.
  bool Report(const std::string& part, const absl::Status& status) {
    health_.Set(part, status);
    if (status != said_[part]) {
      if (status.ok()) {
        output_.good(part + ": works again");
      } else {
        output_.error(Annotate(status, part + " (nothing is lost; trying again)"));
      }
    }
    said_[part] = status;
    return status.ok();
  }

  Application& application_;
  const office::OfficeSettings& settings_;
  const ConnectorOutput& output_;
  const Principal follower_, printer_, watcher_;
  std::unique_ptr<office::WatchedFolder> folder_;
  std::chrono::steady_clock::time_point next_deletion_;
  std::unique_ptr<office::OpenCrvsEvents> events_;
  std::shared_ptr<office::EventQueue> queue_;
  std::optional<office::EventWorker> worker_;
  bool lists_are_due_ = true;  // the program before may have been ended before it signed them
  office::Health health_;
  office::RefusedTriggers refused_;
  uint64_t said_refused_ = 0;
  std::optional<documents::DocumentSigner> signer_;
  std::optional<office::DailyComparison> comparison_;
  std::map<std::string, absl::Status> said_;
  std::optional<office::Front> front_;
  std::unique_ptr<PeriodicTask> renewal_;
  std::unique_ptr<http::Server> server_;
};

}  // namespace

absl::Status RunConnectors(Application& application, const office::OfficeSettings& settings,
                           const std::string& office_code, const ConnectorOutput& output,
                           const std::function<void()>& wait_for_stop) {
  ConnectorDaemon daemon(application, settings, office_code, output);
  RETURN_IF_ERROR(daemon.Start());
  // The work is not awaited, because a large table may take minutes.
  std::thread(&ConnectorDaemon::WorkForEver, &daemon).detach();
  wait_for_stop();
  daemon.StopListening();
  std::quick_exit(0);
}

}  // namespace symbolon::app
