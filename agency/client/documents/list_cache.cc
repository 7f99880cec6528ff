#include "client/documents/list_cache.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/jwt.h"
#include "files/atomic_file.h"
#include "http/client.h"

namespace symbolon::documents {
namespace {

constexpr int64_t kAskAgainS = 60;
constexpr char kListWithdrawn[] = "list_withdrawn";
constexpr size_t kMaxListFile = 16 << 20;  // as http::Answer

absl::StatusOr<Bytes> Download(const std::string& uri, std::chrono::seconds within = http::Request().within,
                               bool* is_outdated = nullptr) {
  ASSIGN_OR_RETURN(
      http::Answer answer,
      http::Ask({.url = uri, .within = within, .accept = "application/statuslist+jwt, */*;q=0.1"}));
  if (answer.status != 200) {
    return WithReason(
        absl::UnavailableError(fmt::format("its server answers with HTTP status {}", answer.status)),
        answer.status == 404 ? kListWithdrawn : "");
  }
  if (is_outdated != nullptr) *is_outdated = answer.is_outdated;
  return std::move(answer.body);
}

// With the agency, so that none can push another's list aside by naming its address.
std::string NameOfList(const std::string& agency, const std::string& uri) {
  return agency + " " + uri;
}

// As it says itself.
std::string AddressOfList(ByteView token) {
  const auto jwt = ParseJwt(token.substr(0, token.find_first_of(" \t\r\n")), "statuslist+jwt");
  const std::string* const subject = jwt.ok() ? FindString(jwt->payload, "sub") : nullptr;
  return subject != nullptr ? *subject : "";
}

}  // namespace

std::string ListsBeside(const std::string& file) {
  return (std::filesystem::path(file).parent_path() / "statuslists").string();
}

int64_t SigningTimeOfList(ByteView token) {
  const auto jwt = ReadJwt(token, "ES256");
  if (!jwt.ok() || !jwt->payload.contains("iat") || !jwt->payload["iat"].is_number_integer()) return 0;
  return jwt->payload["iat"].get<int64_t>();
}

std::vector<Bytes> ListCache::Tokens() const {
  std::vector<Bytes> tokens;
  std::error_code error;
  for (std::filesystem::directory_iterator file(folder_, error), end; !error && file != end;
       file.increment(error)) {
    if (file->path().extension() == ".jwt" || file->path().extension() == kRevokedEnding)
      tokens.push_back(files::ReadWholeFile(file->path(), kMaxListFile).value_or(""));
  }
  return tokens;
}

absl::Status ListCache::Take(const Bytes& token, const Issuers& all, int64_t now_s) {
  if (api::IsRevokedSigner(token)) return revoked_.Take(token, all);
  const Issuers issuers = all.Without(revoked_);
  const std::string uri = AddressOfList(token);
  ASSIGN_OR_RETURN(const StatusList list, StatusList::Read(token, uri, issuers, TimeFor(token, now_s)));
  Kept& kept = Find(list.agency(), uri, now_s);
  if (kept.token != token) {
    const absl::StatusOr<StatusList> known =
        StatusList::Read(kept.token, uri, issuers, TimeFor(kept.token, now_s));
    if (known.ok() && known->agency() == list.agency() && known->issued_s() > list.issued_s())
      return absl::OkStatus();
    kept.token = token;
    const std::string file = FileOf(NameOfList(list.agency(), uri));
    RETURN_IF_ERROR(files::CreateDirectories(folder_));
    RETURN_IF_ERROR(files::WriteFileAtomically(file, token));
    // Its date says when a verifier here has asked the server. This list may have travelled for days.
    std::error_code ignored;
    std::filesystem::last_write_time(
        file, std::filesystem::file_time_type::clock::now() - std::chrono::seconds(kStatusListLifeS),
        ignored);
  }
  taken_.insert(uri);
  return absl::OkStatus();
}

absl::Status ListCache::Renew(std::set<std::string> more, const Issuers& issuers, int64_t now_s) {
  for (const Bytes& token : Tokens()) more.insert(AddressOfList(token));
  more.erase("");
  for (const std::string& uri : taken_) more.erase(uri);
  std::set<std::string> servers;
  for (const std::string& uri : more) servers.insert(uri.substr(0, uri.rfind('/')));
  for (const std::string& url : servers) AskForRevoked(url, issuers).IgnoreError();  // its lists fail, too
  absl::Status first;
  for (const std::string& uri : more) {
    const absl::StatusOr<Bytes> token = Download(uri);
    first.Update(Annotate(token.ok() ? Take(*token, issuers, now_s) : token.status(), uri));
  }
  return first;
}

absl::Status ListCache::AskForRevoked(const std::string& url, const Issuers& issuers) {
  ASSIGN_OR_RETURN(const http::Answer answer, http::Ask({.url = url + "/revoked"}));
  for (const Bytes& entry : api::RevokedSignersIn(answer.body)) revoked_.Take(entry, issuers).IgnoreError();
  return absl::OkStatus();
}

std::string ListCache::FileOf(const std::string& name) const {
  return (std::filesystem::path(folder_) / (ToHex(Sha256(name)) + ".jwt")).string();
}

ListCache::Kept& ListCache::Find(const std::string& agency, const std::string& uri, int64_t now_s) {
  const auto [found, is_new] = kept_.try_emplace(NameOfList(agency, uri));
  Kept& kept = found->second;
  if (!is_new) return kept;
  std::string file = FileOf(found->first);
  if (!files::FileExists(file)) file = FileOf(uri);  // as earlier releases name it
  std::error_code missing;
  const auto written = std::filesystem::last_write_time(file, missing);
  absl::StatusOr<Bytes> token = files::ReadWholeFile(file, kMaxListFile);
  if (missing || !token.ok()) return kept;
  const auto age = std::filesystem::file_time_type::clock::now() - written;
  kept = {*std::move(token), now_s - std::chrono::duration_cast<std::chrono::seconds>(age).count()};
  return kept;
}

absl::StatusOr<StatusList> ListCache::Get(const std::string& agency, const std::string& uri,
                                          const Issuers& issuers, int64_t now_s, int64_t max_age_s,
                                          bool linearizable) {
  const auto read = [&](ByteView token) -> absl::StatusOr<StatusList> {
    ASSIGN_OR_RETURN(StatusList list,
                     StatusList::Read(token, uri, issuers.Without(revoked_), TimeFor(token, now_s)));
    if (list.agency() != agency) return absl::InvalidArgumentError("another agency has signed it");
    return list;
  };
  Kept& kept = Find(agency, uri, now_s);
  absl::StatusOr<StatusList> known =
      kept.token.empty() ? absl::NotFoundError("it is not known here") : read(kept.token);
  // The office has probably signed another by now.
  if (ReasonOf(known.status()) == kSignerRevoked) kept = {};
  const bool good = known.ok() && now_s - known->issued_s() <= max_age_s;
  // A clock that was set back must not keep it from asking.
  const bool just_asked =
      std::abs(now_s - kept.asked_s) < std::min(good ? known->ttl_s() : kAskAgainS, kAskAgainS);
  confirmed_s_ = kept.confirmed_s;
  if (!online_ || (just_asked && !linearizable)) return known;

  kept.asked_s = now_s;
  const bool renews = good && !linearizable;
  bool is_outdated = false;
  absl::StatusOr<Bytes> token =
      Download(uri, renews ? renewal_.within : http::Request().within, &is_outdated);
  absl::StatusOr<StatusList> newest = token.ok() ? read(*token) : token.status();
  // Many posts reach the members' nodes, but not the web.
  const bool is_withdrawn = ReasonOf(token.status()) == kListWithdrawn;
  const bool needs_nodes = renews ? !newest.ok() || newest->issued_s() < known->issued_s()
                                  : !linearizable && !token.ok() && !is_withdrawn;
  if (needs_nodes && renewal_.ask_nodes) {
    // The agency must not learn which lists of others are here.
    std::vector<Bytes> at_hand = Tokens();
    std::erase_if(at_hand, [&](const Bytes& other) {
      return !AddressOfList(other).starts_with(uri.substr(0, uri.rfind('/') + 1));
    });
    for (Bytes& other : renewal_.ask_nodes(agency, std::move(at_hand))) {
      if (AddressOfList(other) != uri || (is_withdrawn && other == kept.token)) continue;
      absl::StatusOr<StatusList> list = read(other);
      if (!list.ok() || (newest.ok() && list->issued_s() < newest->issued_s())) continue;
      newest = std::move(list);
      token = std::move(other);
    }
  }
  if (!newest.ok()) return known.ok() && !linearizable ? known : newest;
  // Somebody on the way may show an old list again.
  if (known.ok() && newest->issued_s() < known->issued_s()) return known;
  kept.token = *std::move(token);
  if (is_outdated) return newest;  // It counts only as of its signing, or of its last confirmation.
  confirmed_s_ = kept.confirmed_s = now_s;
  // Who may not write here asks again each time.
  if (files::CreateDirectories(folder_).ok()) {
    files::WriteFileAtomically(FileOf(NameOfList(agency, uri)), kept.token).IgnoreError();
  }
  return newest;
}

}  // namespace symbolon::documents
