#pragma once
// A network of which only the statuses and the voters' keys exist, so that it can have any size. For tests and the benchmark.

#include <map>
#include <string>
#include <vector>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/offline/sync.h"
#include "client/trust/head_order.h"
#include "identity/present.h"
#include "ledger/snapshot/status_snapshot.h"
#include "tests/identity/issued.h"
#include "tests/ledger/fixtures.h"

namespace symbolon::offline {

class StatusWorld {
 public:
  explicit StatusWorld(uint64_t attestations, size_t agencies = 3) : members(agencies) {
    Publish(attestations);
  }

  // Each call is one entry.
  void Publish(uint64_t count, ledger::Status status = ledger::Status::kValid) {
    ++size;
    for (uint64_t i = 0; status != ledger::Status::kValid && i < count; ++i)
      changed_at_[statuses.count() + i] = size;
    statuses.Append(count, status);
  }
  void Set(uint64_t number, ledger::Status status) {
    statuses.Set(number, status);
    changed_at_[number] = ++size;
  }

  // By a majority of today's voters.
  ledger::SignedHead Head() {
    ledger::Head head = members.state().MakeHead();
    head.size = size;
    head.status_root = statuses.Root();
    head.status_count = statuses.count();
    return members.SignedBy(Majority(), head, now_ms);
  }

  ledger::SnapshotUpdate Update(uint64_t since) {
    ledger::SnapshotUpdate update{Head(), since, {}};
    for (const auto& [number, at] : changed_at_) {
      if (at > since) ledger::AppendRun(update.runs, {number, 1, statuses.Get(number)});
    }
    return update;
  }

  SnapshotSource Source() {
    const auto follow = [this](ledger::Trust& trust) -> absl::Status {
      for (const uint64_t index : members.state().membership().history) {
        RETURN_IF_ERROR(trust.FollowNew(members.entries()[index - 1].header));
      }
      return RenewDate(Head(), trust).ok() ? absl::OkStatus() : absl::InvalidArgumentError("another network");
    };
    const auto read = [this](api::SnapshotPart part) -> absl::StatusOr<Bytes> {
      if (part.kind == api::SnapshotPart::Kind::kUpdate)
        return EncodeUpdate(members.network().id(), Update(part.number));
      return ledger::EncodeSegment(
          {part.number, size, statuses.count(), ledger::CompressSegment(CopySegment(statuses, part.number))});
    };
    return {follow, read};
  }

  // A post that knows only the genesis.
  Post NewPost(const Path& folder) const {
    std::filesystem::create_directories(folder);
    Post post{(folder / "trust.json").string()};
    WriteTrustFile(post.bundle, members.network().genesis_bytes(), {}, "").IgnoreError();
    return post;
  }

  // The code of a birth certificate with this number, for which today's voters sign that it has this status.
  std::string Paper(uint64_t number, uint64_t time_ms, ledger::Status status = ledger::Status::kValid) {
    identity::Credential credential = identity::testing::Issued().CredentialOf(0);
    ledger::Statement& said = credential.statement.statement;
    said.attestation_number = number;
    said.status = status;
    said.voters_index = members.state().membership().voters_index;
    credential.statement.signatures.clear();
    for (const uint64_t node : Majority()) {
      const SigningKey key =
          ledger::fixtures::LogKeyOf(members.state().registry().FindNode(node)->node->name);
      credential.statement.signatures.push_back(
          ledger::SignHead(EncodeStatement(members.network().id(), said), node, time_ms, key));
    }
    return identity::PresentationQrText(
        *identity::Present(credential, std::vector<std::string>{"birth_date"}));
  }

  ledger::fixtures::TestLedger members;
  ledger::StatusRegister statuses;
  uint64_t size = 100;  // past the entries of `members`
  uint64_t now_ms = NowMs();

 private:
  std::vector<uint64_t> Majority() const {
    std::vector<uint64_t> voters = members.Voters();
    voters.resize(voters.size() / 2 + 1);
    return voters;
  }

  std::map<uint64_t, uint64_t> changed_at_;
};

}  // namespace symbolon::offline
