#include "app/registering/stored_replies.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>
#include <sodium.h>

#include <utility>

#include "app/core/connections.h"
#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/staff/keyed_acts.h"
#include "office/vault/staff/reply_store.h"

namespace symbolon::app {
namespace {

constexpr size_t kNonceBytes = crypto_secretbox_NONCEBYTES;
constexpr size_t kSealBytes = kNonceBytes + crypto_secretbox_MACBYTES;

// docs/reference/service.md states these limits.
constexpr int kMostWaitingForKeys = 16;
constexpr absl::Duration kWaitForKey = absl::Seconds(30);

unsigned char* Unsigned(Bytes& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

// Only its request opens a reply, so re-keying must leave it under the salt of its time. The present salt comes first.
std::vector<Bytes> SaltsOfReplies(const office::VaultKey& present) {
  std::vector<Bytes> salts;
  for (const office::VaultKey* key = &present; key != nullptr; key = key->former())
    salts.push_back(fmt::format("{} {}\n", key->NumberHash("replies 1"), key->NumberHash("replies 2")));
  return salts;
}

Digest RowOfReply(const Bytes& salt, const StoredReplies::Request& request) {
  return Sha256({salt, request.owner, "symbolon idempotency key\n", request.key});
}

Digest SecretOfReply(const Bytes& salt, const StoredReplies::Request& request) {
  return Sha256({"symbolon stored reply\n", salt + request.method, "\n", request.bytes});
}

Bytes SealReply(const Digest& secret, Bytes plain) {
  Bytes sealed(kSealBytes + plain.size(), '\0');
  randombytes_buf(sealed.data(), kNonceBytes);
  crypto_secretbox_easy(Unsigned(sealed) + kNonceBytes, Unsigned(plain), plain.size(), Unsigned(sealed),
                        secret.data());
  return sealed;
}

std::optional<Bytes> OpenReply(const Digest& secret, Bytes sealed) {
  if (sealed.size() < kSealBytes) return std::nullopt;
  Bytes plain(sealed.size() - kSealBytes, '\0');
  const int failed = crypto_secretbox_open_easy(Unsigned(plain), Unsigned(sealed) + kNonceBytes,
                                                sealed.size() - kNonceBytes, Unsigned(sealed), secret.data());
  return failed == 0 ? std::optional(plain) : std::nullopt;
}

// A vault that is behind may have lost the removal of the caller's token.
absl::Status CheckMayReplay(Connections& connections) {
  ASSIGN_OR_RETURN(const ClientProfile profile, connections.Profile());
  ASSIGN_OR_RETURN(const auto vault, connections.LeaseVault(profile, nullptr));
  return connections.watch().Check(profile, *vault).status();
}

}  // namespace

absl::StatusOr<std::unique_ptr<StoredReplies>> StoredReplies::InFile(const std::string& file) {
  ASSIGN_OR_RETURN(office::ReplyStore store, office::ReplyStore::InFile(file));
  return std::unique_ptr<StoredReplies>(new StoredReplies(std::move(store), {Bytes()}));
}

absl::StatusOr<std::unique_ptr<StoredReplies>> StoredReplies::InVault(Application& application) {
  ASSIGN_OR_RETURN(const ClientProfile profile, application.connections().Profile());
  ASSIGN_OR_RETURN(const auto vault, application.connections().LeaseVault(profile, nullptr));
  ASSIGN_OR_RETURN(office::ReplyStore store, office::ReplyStore::InVault(*vault));
  std::unique_ptr<StoredReplies> replies(new StoredReplies(std::move(store), SaltsOfReplies(vault->key())));
  replies->connections_ = &application.connections();
  return replies;
}

StoredReplies::StoredReplies(office::ReplyStore store, std::vector<Bytes> salts)
    : salts_(std::move(salts)), store_(std::make_shared<office::ReplyStore>(std::move(store))) {}

absl::Status StoredReplies::FollowKey() {
  absl::Status checked = store_->CheckKey();
  if (ReasonOf(checked) != "rekeying") return checked;
  ASSIGN_OR_RETURN(const office::VaultKey key, connections_->CurrentVaultKey());
  store_->BindKey(key);
  salts_ = SaltsOfReplies(key);
  return absl::OkStatus();
}

absl::Status StoredReplies::Claim(const Digest& row) {
  const absl::MutexLock lock(&mutex_);
  const auto is_free = [&]() ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return !at_work_.contains(row); };
  const absl::Duration patience = ++waiting_ > kMostWaitingForKeys ? absl::ZeroDuration() : kWaitForKey;
  const bool is_ours = mutex_.AwaitWithTimeout(absl::Condition(&is_free), patience);
  --waiting_;
  if (!is_ours)
    return WithReason(absl::AbortedError("a request with this idempotency key is at work: try again"),
                      "key_at_work");
  at_work_.insert(row);
  return absl::OkStatus();
}

absl::Status StoredReplies::Read(Job& job) {
  job.salt = salts_.front();
  for (const Bytes& salt : salts_) {
    const Digest row = RowOfReply(salt, job.request);
    ASSIGN_OR_RETURN(std::optional<office::StoredReply> reply, store_->Get(View(row)));
    if (!reply || reply->until_ms < NowMs()) continue;
    job.salt = salt;
    job.sealed = std::move(reply->sealed);
    break;
  }
  return absl::OkStatus();
}

absl::Status StoredReplies::Write(const std::vector<Job*>& jobs) {
  ASSIGN_OR_RETURN(office::Transaction transaction, store_->Begin());
  RETURN_IF_ERROR(store_->RemoveExpired(NowMs()));
  for (const Job* const job : jobs) {
    const Digest row = RowOfReply(job->salt, job->request);
    RETURN_IF_ERROR(store_->Add(View(row), job->sealed.value(), NowMs() + office::kKeysLastMs));
  }
  return transaction.Commit();
}

// Callers who arrive together share one round trip to read, and one commit.
void StoredReplies::Serve(const Gatherer<Job>::Take& take) {
  std::vector<Job*> to_read, to_write;
  for (Job* const job : take()) (job->stores ? to_write : to_read).push_back(job);
  const absl::Status written = to_write.empty() ? absl::OkStatus() : Write(to_write);
  for (Job* const job : to_write) job->status = written;
  if (to_read.empty()) return;
  const office::ReadScope reads = store_->CacheReads();
  for (const Job* const job : to_read) {
    for (const Bytes& salt : salts_) store_->Expect(View(RowOfReply(salt, job->request)));
  }
  const absl::Status has_key = office::CatchingExceptions([this] { return FollowKey(); });
  for (Job* const job : to_read) job->status = has_key.ok() ? Read(*job) : has_key;
}

// A failure may come between an act and its reply. So the vault also stores the key with the act (KeyedActs).
absl::StatusOr<std::optional<Bytes>> StoredReplies::Once(const Request& request,
                                                         absl::FunctionRef<absl::StatusOr<Bytes>()> work,
                                                         const Note& warn) {
  if (request.key.size() > kMaxKeyBytes)
    return absl::InvalidArgumentError(fmt::format("an idempotency key has at most {} bytes", kMaxKeyBytes));
  const Digest row = RowOfReply("", request);
  RETURN_IF_ERROR(Claim(row));
  const absl::Cleanup release = [&] {
    const absl::MutexLock lock(&mutex_);
    at_work_.erase(row);
  };
  Job job{request};
  gatherer_.Run(job);
  RETURN_IF_ERROR(job.status);
  if (job.sealed) {
    if (connections_ != nullptr) RETURN_IF_ERROR(CheckMayReplay(*connections_));
    if (std::optional<Bytes> reply = OpenReply(SecretOfReply(job.salt, request), *job.sealed)) return reply;
    return office::KeyReused();
  }
  ASSIGN_OR_RETURN(Bytes reply, work());
  job.stores = true;
  job.sealed = SealReply(SecretOfReply(job.salt, request), std::move(reply));
  gatherer_.Run(job);
  // The work is done, so an error would only make the caller repeat it.
  if (!job.status.ok())
    warn("a reply was not stored, so a repeated request would be carried out again: " +
         std::string(job.status.message()));
  return std::nullopt;
}

}  // namespace symbolon::app
