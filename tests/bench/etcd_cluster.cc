#include "tests/bench/etcd_cluster.h"

#include <fmt/format.h>

#include <chrono>
#include <filesystem>
#include <thread>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "provision/process.h"
#include "tests/bench/etcd_client.h"
#include "tests/bench/load.h"
#include "tests/bench/ports.h"
#include "tests/bench/sites.h"

namespace symbolon::bench {
namespace {

constexpr char kProgram[] = "/usr/bin/etcd";  // Debian's etcd-server
constexpr size_t kMembers = 4;
constexpr int kStopGraceMs = 20000;
constexpr auto kReadyTimeout = std::chrono::seconds(60);
constexpr auto kPoll = std::chrono::milliseconds(50);

}  // namespace

absl::StatusOr<std::unique_ptr<EtcdCluster>> EtcdCluster::Start(const std::string& folder,
                                                                const Sites* sites) {
  if (!files::FileExists(kProgram)) {
    return absl::NotFoundError(fmt::format("{} is missing: scripts/setup installs etcd-server", kProgram));
  }
  std::unique_ptr<EtcdCluster> cluster(new EtcdCluster(folder, sites));
  RETURN_IF_ERROR(files::CreateDirectories(folder));
  ASSIGN_OR_RETURN(cluster->tls_, MakeTlsFiles(folder + "/tls"));
  RETURN_IF_ERROR(cluster->ChooseNamesAndPorts());
  for (size_t i = 0; i < cluster->members_.size(); ++i) RETURN_IF_ERROR(cluster->Spawn(i));
  RETURN_IF_ERROR(cluster->AwaitLeader());
  return cluster;
}

EtcdCluster::~EtcdCluster() {
  Stop().IgnoreError();
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

absl::Status EtcdCluster::Stop() {
  absl::Status first;
  for (Member& member : members_) {
    if (member.pid == 0) continue;
    // Over slow links each leader would take seconds to hand over.
    const absl::Status status = cli::EndProcess(member.pid, sites_ == nullptr ? kStopGraceMs : 0);
    member.pid = 0;
    if (first.ok()) first = status;
  }
  return first;
}

absl::Status EtcdCluster::Restart() {
  RETURN_IF_ERROR(Stop());
  for (size_t i = 0; i < members_.size(); ++i) RETURN_IF_ERROR(Spawn(i));
  return AwaitLeader();
}

std::vector<pid_t> EtcdCluster::pids() const {
  std::vector<pid_t> pids;
  for (const Member& member : members_) pids.push_back(member.pid);
  return pids;
}

absl::Status EtcdCluster::ChooseNamesAndPorts() {
  const size_t count = sites_ == nullptr ? kMembers : sites_->size();
  const std::vector<int> ports = FreePorts(static_cast<int>(2 * count));
  if (ports.empty()) return absl::ResourceExhaustedError("no free ports");
  for (size_t i = 0; i < count; ++i) {
    Member member;
    member.name = fmt::format("etcd{}", i + 1);
    member.data = fmt::format("{}/{}", folder_, member.name);
    member.log = fmt::format("{}/{}.log", folder_, member.name);
    member.host = sites_ == nullptr ? "127.0.0.1" : Sites::Host(i);
    member.client_port = ports[2 * i];
    member.peer_port = ports[2 * i + 1];
    member.peer_url =
        fmt::format("https://{}:{}", sites_ == nullptr ? kServerName : member.host, member.peer_port);
    initial_cluster_ += fmt::format("{}{}={}", i == 0 ? "" : ",", member.name, member.peer_url);
    members_.push_back(std::move(member));
  }
  return absl::OkStatus();
}

absl::Status EtcdCluster::Spawn(size_t index) {
  Member& member = members_[index];
  std::vector<std::string> arguments = {
      "/usr/bin/env",
      "NO_PROXY=*",
      kProgram,
      "--name=" + member.name,
      "--data-dir=" + member.data,
      fmt::format("--listen-client-urls=https://{}:{}", member.host, member.client_port),
      fmt::format("--advertise-client-urls=https://{}:{}", kServerName, member.client_port),
      fmt::format("--listen-peer-urls=https://{}:{}", member.host, member.peer_port),
      "--initial-advertise-peer-urls=" + member.peer_url,
      "--initial-cluster=" + initial_cluster_,
      "--initial-cluster-state=new",
      "--client-cert-auth",
      "--trusted-ca-file=" + tls_.authority_file,
      "--cert-file=" + tls_.certificate_file,
      "--key-file=" + tls_.key_file,
      "--logger=zap",
      "--log-level=error",
  };
  const auto spawn = [&](const std::vector<std::string>& more) -> absl::Status {
    arguments.insert(arguments.end(), more.begin(), more.end());
    ASSIGN_OR_RETURN(member.pid, cli::SpawnDetached(arguments, member.log));
    return absl::OkStatus();
  };
  if (sites_ == nullptr) {
    return spawn({"--peer-client-cert-auth", "--peer-trusted-ca-file=" + tls_.authority_file,
                  "--peer-cert-file=" + tls_.certificate_file, "--peer-key-file=" + tls_.key_file});
  }
  // Our certificate names no address, so members make their own. Without pre-votes one late member could depose the leader.
  return sites_->At(index, [&] { return spawn({"--peer-auto-tls", "--pre-vote"}); });
}

absl::Status EtcdCluster::AwaitLeader() {
  const auto deadline = std::chrono::steady_clock::now() + kReadyTimeout;
  for (int i = 0; i < size(); ++i) {
    // Each attempt needs a new channel, as Dial explains.
    const auto ask = [&] { return EtcdClient(client_port(i), tls_, members_[i].host).Status(); };
    absl::StatusOr<EtcdClient::MemberStatus> status = ask();
    while (!status.ok() || !status->has_leader) {
      if (Interrupted() || std::chrono::steady_clock::now() > deadline) {
        return absl::UnavailableError(fmt::format("etcd does not get ready; see {} ({})", members_[i].log,
                                                  std::string(status.status().message())));
      }
      std::this_thread::sleep_for(kPoll);
      status = ask();
    }
    if (status->leads) leader_ = i;
    version_ = status->version;
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
