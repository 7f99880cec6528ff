#pragma once
// Tells the caller of an operation which requests for approval have lapsed by it, and which of the caller's own nobody
// can approve.

#include <absl/status/statusor.h>

#include <cstdint>
#include <set>
#include <string>

#include "app/core/application.h"
#include "office/executor/executor.h"
#include "office/model/approval.h"

namespace symbolon::app {

// Each call has one. No act needs to know what it ends: the watch compares the requests before and after it.
class RequestWatch : public office::LapseGuard {
 public:
  explicit RequestWatch(const CallOptions& options);

  // Notes the requests that wait now. Call it before each change.
  absl::Status Begin(office::Vault& vault);
  bool has_requests() const { return !waiting_.empty(); }
  // Ends the requests that can no longer be carried out, and reports the noted ones that have lapsed.
  // `has_changed_staff` also ends those whose authors are gone.
  absl::Status ReportLapses(office::Vault& vault, bool has_changed_staff) const;

  // Returns a sentence about each request that this call has made, and that no other clerk can approve. With
  // `may_repeat`, a call that has made none is taken to repeat the caller's earlier requests.
  absl::StatusOr<std::string> ReportLackOfApprovers(office::Vault& vault, bool may_repeat) const;

  absl::Status Confirm(const std::vector<office::EndangeredRequest>& requests) const override;

 private:
  const CallOptions& options_;
  const uint64_t began_ms_;
  std::set<uint64_t> waiting_;
};

// Begins the watch when a queued mutation turns out to concern stored records. So a new registration costs no further query.
class WatchedMutation : public office::Mutation {
 public:
  WatchedMutation(office::Mutation& inner, RequestWatch& watch) : inner_(inner), watch_(watch) {
    author = inner.author;
    warn = inner.warn;
  }

  bool attests() const override { return inner_.attests(); }
  absl::StatusOr<office::Decided> Prepare(office::Registrar& registrar, office::Vault& vault) override;
  absl::Status Finish(office::Vault& vault, absl::Status applied) override {
    return inner_.Finish(vault, std::move(applied));
  }
  absl::Status ExpectPrepare(office::Vault& vault) const override { return inner_.ExpectPrepare(vault); }
  void ExpectFinish(office::Vault& vault) const override { inner_.ExpectFinish(vault); }

 private:
  office::Mutation& inner_;
  RequestWatch& watch_;
};

}  // namespace symbolon::app
