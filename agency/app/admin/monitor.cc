#include "app/admin/monitor.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "app/admin/metrics_page.h"
#include "app/admin/readiness.h"
#include "app/core/connections.h"
#include "client/files.h"
#include "office/national/openid.h"

namespace symbolon::app {
namespace {

// An office with a vault file has no load balancer to tell, and may pay for its link to the nodes.
constexpr std::chrono::seconds kPauseWithDatabase{2}, kPauseWithFile{30};
constexpr std::chrono::seconds kLongestCheck{20}, kLongestTurn{10};
constexpr char kNotCheckedYet[] = "starting", kCheckOverdue[] = "check_overdue";

// Returns the reason of the first urgent fault, or an empty text.
std::string WhyNotReady(const std::map<std::string, api::Warning>& faults) {
  const auto first = std::ranges::find_if(faults, [](const auto& fault) { return fault.second.urgent; });
  return first == faults.end() ? "" : first->first;
}

}  // namespace

Monitor::Monitor(Application& application, const ClientProfile& profile, const offline::PostLink& link,
                 bool has_callers_in_vault, office::OpenIdProvider* provider)
    : application_(application),
      link_(link),
      provider_(provider),
      has_office_(profile.batch_key_id != 0),
      has_callers_in_vault_(has_callers_in_vault),
      pause_(profile.vault_url.empty() ? kPauseWithFile : kPauseWithDatabase),
      latest_{{kNotCheckedYet, {true, "", ""}}} {
  const auto repeat = [this](std::optional<PeriodicTask>& task, absl::Duration pause,
                             void (Monitor::*step)()) {
    const auto work = [this, step](const absl::Notification&) {
      (this->*step)();
      return absl::OkStatus();
    };
    task.emplace("monitoring", pause, pause, work, NoNote);
  };
  if (has_office_) repeat(checking_, absl::FromChrono(pause_), &Monitor::Check);
  repeat(logging_, absl::Milliseconds(250), &Monitor::LogChanges);
}

void Monitor::Check() {
  const auto reply = application_.Call(Principal::Connector("monitor", {Right::kVerify}), CheckReadiness());
  const CheckReadiness::Reply found = reply.value_or(CheckReadiness::Reply());
  Faults faults;
  for (const Fault& fault : found.checkup.faults()) faults[fault.warning.reason] = fault.warning;
  if (!reply.ok())
    faults["check_failed"] = {true, std::string(reply.status().message()) + ".", "Run: symbolon doctor"};
  const bool has_moved = !primary_.empty() && !found.primary.empty() && found.primary != primary_;
  if (has_moved)
    application_.options().note(
        fmt::format("failover: the primary database is now {}, and was {}", found.primary, primary_));
  if (!found.primary.empty()) primary_ = found.primary;

  const absl::MutexLock lock(&mutex_);
  if (faults.contains("turn_held") && !latest_.contains("turn_held")) ++turns_held_;
  latest_ = std::move(faults);
  has_lost_attestations_ = found.has_lost_attestations;
  unsent_ms_ = found.unsent_ms;
  checked_ = std::chrono::steady_clock::now();
  if (has_moved) ++failovers_;
}

void Monitor::LogChanges() {
  const Note& note = application_.options().note;
  Faults faults = AllFaults();
  faults.erase(kNotCheckedYet);
  for (const auto& [reason, fault] : faults) {
    if (!logged_.contains(reason)) note(fmt::format("fault {}: {} {}", reason, fault.what, fault.remedy));
  }
  for (const auto& [reason, fault] : logged_) {
    if (!faults.contains(reason)) note(fmt::format("fault {} has ended", reason));
  }
  logged_ = std::move(faults);
}

Monitor::Faults Monitor::FaultsOfChanges() const {
  Faults faults = has_office_ ? Faults() : FaultsOfVerifying();
  // It is not urgent, because all desks share the provider: a load balancer would only cut off the sessions that have a grace.
  if (const absl::Status outage = provider_ != nullptr ? provider_->Outage() : absl::OkStatus(); !outage.ok())
    faults["provider_unavailable"] = {false, std::string(outage.message()) + ".",
                                      "Check the provider and the client secret, and then log in once"};
  if (!has_office_) return faults;
  const office::WriteQueue* const queue = application_.connections().queue();
  const absl::MutexLock lock(&mutex_);
  faults.insert(latest_.begin(), latest_.end());
  if (queue != nullptr && queue->BusyFor() > kLongestTurn)
    faults.insert({"turn_held",
                   {true, "Acts wait, because an earlier one, or another program, keeps the office's turn.",
                    "Run: symbolon doctor"}});
  if (std::chrono::steady_clock::now() > checked_ + pause_ + kLongestCheck)
    faults[kCheckOverdue] = {true, "The database, a node or the hardware token keeps the checks waiting.",
                             "Run: symbolon doctor"};
  return faults;
}

// A supervisor revokes lost records at a desk, so the load balancer must not cut off all desks until then.
Monitor::Faults Monitor::FaultsForLoadBalancer() const {
  Faults faults = FaultsOfChanges();
  const auto behind = faults.find("vault_behind");
  const absl::MutexLock lock(&mutex_);
  if (has_callers_in_vault_ && has_lost_attestations_ && behind != faults.end())
    behind->second.urgent = false;
  return faults;
}

Monitor::Faults Monitor::FaultsOfVerifying() const {
  if (has_callers_in_vault_ && application_.connections().key() == nullptr)
    return {{"callers_unknown",
             {true, "Nobody could log in since this desk has started.", "Start the database"}}};
  const offline::LinkState link = link_.state();
  const uint64_t max_age_ms = application_.options().post.outage_seconds() * 1000;
  // None of these four is urgent, because verdicts go on, and say what they rest on.
  Faults faults;
  if (!link.stall.ok())
    faults["node_stalled"] = {false, std::string(link.stall.message()) + ".", "Run: symbolon doctor"};
  if (!link.silent_node.empty())
    faults["node_silent"] = {
        false, link.silent_node + " does not answer. Passports need a node or mirror of this agency.",
        "Run: symbolon doctor"};
  if (!link.write_failure.ok())
    faults["cannot_write"] = {false,
                              fmt::format("This post cannot store revocations for an outage: {}.",
                                          std::string(link.write_failure.message())),
                              "Free space on its disk, or let its user write there"};
  if (link.is_cut_off)
    faults["cut_off"] = {false, "No majority of the voters answers, so statuses grow old.",
                         "Run: symbolon doctor"};
  if (link.snapshot_ms && *link.snapshot_ms + max_age_ms >= NowMs()) return faults;
  if (link.offline || link.is_cut_off) {
    faults["cannot_verify"] = {true,
                               "No majority of the voters answers, and the status snapshot is missing or too "
                               "old, so valid papers are amber.",
                               "Run: symbolon doctor"};
    return faults;
  }
  return link.contact_ms ? faults : Faults{{kNotCheckedYet, {true, "", ""}}};
}

Monitor::Faults Monitor::AllFaults() const {
  Faults faults = FaultsOfChanges();
  faults.merge(FaultsOfVerifying());
  return faults;
}

bool Monitor::DoubtsDatabase() const {
  const Faults faults = FaultsOfChanges();
  return faults.contains("database_away") || faults.contains("standby_away") ||
         faults.contains(kCheckOverdue);
}

std::optional<http::Response> Monitor::Readiness(std::string_view path) const {
  if (path != "/ready" && path != "/ready/verify") return std::nullopt;
  const Faults faults = path == "/ready" ? FaultsForLoadBalancer() : FaultsOfVerifying();
  const std::string why_not = WhyNotReady(faults);
  Json body = {
      {"status", why_not.empty() ? "READY" : "NOT_READY"}, {"reason", why_not}, {"faults", Json::array()}};
  for (const auto& [reason, fault] : faults) body["faults"].push_back(reason);
  return http::Response{
      .status = why_not.empty() ? 200 : 503, .type = "application/json", .body = body.dump() + "\n"};
}

std::string Monitor::Metrics() const {
  MetricsPage page;
  page.Gauge("symbolon_office_fault", "1 for each present fault.");
  for (const auto& [reason, fault] : AllFaults())
    page.Add(1, {{"reason", reason}, {"urgent", fmt::to_string(fault.urgent)}});
  page.Gauge("symbolon_office_ready", "1 while the server is ready for this work.");
  page.Add(WhyNotReady(FaultsOfChanges()).empty(), {{"work", "acts"}});
  page.Add(WhyNotReady(FaultsOfVerifying()).empty(), {{"work", "verify"}});
  const absl::MutexLock lock(&mutex_);
  page.Gauge("symbolon_office_unsent_seconds", "Age of the oldest change that waits for the ledger, or 0.");
  page.Add(unsent_ms_ / 1000);
  page.Counter("symbolon_office_failovers_total", "Changes of the primary database.");
  page.Add(failovers_);
  page.Counter("symbolon_office_turns_held_total", "Times that a program has kept the turn to sign.");
  page.Add(turns_held_);
  return page.Text();
}

}  // namespace symbolon::app
