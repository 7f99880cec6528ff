#include "client/documents/list_cache.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/jwt.h"
#include "client/documents/outdated_note.h"
#include "client/kept_files.h"
#include "files/atomic_file.h"
#include "http/client.h"

namespace symbolon::documents {
namespace {

constexpr int64_t kAskAgainS = 60, kAskLedgerAgainS = 2, kAskSlowAgencyAgainS = 30;
constexpr char kListWithdrawn[] = "list_withdrawn";

absl::StatusOr<Bytes> Download(const std::string& uri, std::chrono::seconds within = http::Request().within) {
  ASSIGN_OR_RETURN(
      http::Answer answer,
      http::Ask({.url = uri, .within = within, .accept = "application/statuslist+jwt, */*;q=0.1"}));
  if (answer.status != 200) {
    return WithReason(
        absl::UnavailableError(fmt::format("its server answers with HTTP status {}", answer.status)),
        answer.status == 404 ? kListWithdrawn : "");
  }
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

// Returns the entry of the ledger up to which the list is current.
uint64_t EntryOf(const absl::StatusOr<StatusList>& list) {
  return list.ok() && list->ledger() ? list->ledger()->scope.entry : 0;
}

// A leader's clock may have been ahead, so an entry's time alone must not begin the minute of grace.
uint64_t HeardAt(int64_t now_s) {
  return static_cast<uint64_t>(now_s) * 1000 + 999;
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
      tokens.push_back(files::ReadWholeFile(file->path(), kMaxListFileBytes).value_or(""));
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
    if (known.ok() && known->agency() == list.agency() && list.IsOlderThan(*known)) return absl::OkStatus();
    kept.token = token;
    kept.standing = {};
    kept.ledger_asked_s = 0;
    RETURN_IF_ERROR(Write(NameOfList(list.agency(), uri), token,
                          /*unconfirmed_s=*/kStatusListLifeS));  // It may have travelled for days.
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

absl::Status ListCache::NoteOutdatedLists(const Issuers& issuers, int64_t now_s,
                                          const AskAboutList& ask) const {
  absl::Status failure, outdated;
  for (const Bytes& token : Tokens()) {
    const auto list = StatusList::Read(token, AddressOfList(token), issuers, now_s);
    if (!list.ok() || !list->ledger()) continue;
    const std::string file = FileOf(NameOfList(list->agency(), list->uri()));
    const auto counting = ReadKeptFile(file, kMaxListFileBytes);
    const auto note = OutdatedNote::Read(file, token);
    failure.Update(counting.ok() ? note.status() : counting.status());
    // A file with an earlier release's name may have a list that no longer counts.
    if (!note.ok() || counting.value_or(std::nullopt) != token) continue;
    if (!*note) {
      ASSIGN_OR_RETURN(const ListStanding standing, ask(*list->ledger()));
      if (standing.kind != ListStanding::kOutdated) continue;
      if (OutdatedNote{std::min(standing.true_until_ms, HeardAt(now_s))}.Write(file, token).since_ms == 0)
        failure.Update(
            absl::InternalError(list->uri() + " is outdated, which cannot be noted in " + folder_));
    }
    outdated.Update(
        absl::FailedPreconditionError(list->uri() + " lacks a change, so its documents are amber"));
  }
  return failure.ok() ? outdated : failure;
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
  auto token = ReadKeptFile(file, kMaxListFileBytes);
  if (token.ok() && !*token)
    token = ReadKeptFile(file = FileOf(uri), kMaxListFileBytes);  // as earlier releases name it
  if (!token.ok() || !*token) return kept;
  kept.token = **std::move(token);
  std::error_code missing;
  const auto written = std::filesystem::last_write_time(file, missing);
  if (missing) return kept;
  const auto age = std::filesystem::file_time_type::clock::now() - written;
  kept.asked_s = kept.confirmed_s = now_s - std::chrono::duration_cast<std::chrono::seconds>(age).count();
  return kept;
}

// The file's date says when the list was last known to be current.
absl::Status ListCache::Write(const std::string& name, const Bytes& token, int64_t unconfirmed_s) const {
  RETURN_IF_ERROR(KeepFile(FileOf(name), token));
  std::error_code ignored;
  std::filesystem::last_write_time(
      FileOf(name), std::filesystem::file_time_type::clock::now() - std::chrono::seconds(unconfirmed_s),
      ignored);
  return absl::OkStatus();
}

ListStanding ListCache::AskLedger(const absl::StatusOr<StatusList>& list) const {
  return list.ok() && list->ledger() && renewal_.ask_ledger ? renewal_.ask_ledger(*list->ledger())
                                                            : ListStanding();
}

ListCache::Found ListCache::Fetch(const Wanted& wanted, const Found& known) const {
  const std::string& uri = wanted.uri;
  const bool is_good = wanted.IsGood(known.list), linearizable = wanted.linearizable;
  const auto standing_of = [&](const Found& one) {
    return one.token == known.token ? known.standing : AskLedger(one.list);
  };
  Found newest;
  const absl::StatusOr<Bytes> served =
      Download(uri, is_good && !linearizable ? renewal_.within : http::Request().within);
  newest.token = served.value_or("");
  newest.list = served.ok() ? wanted.read(*served) : served.status();
  newest.standing = standing_of(newest);
  // Many posts reach the members' nodes, but not the web.
  const bool is_withdrawn = ReasonOf(served.status()) == kListWithdrawn;
  const bool has_failed = is_good ? !newest.list.ok() || newest.list->IsOlderThan(*known.list)
                                  : !wanted.IsGood(newest.list) && !is_withdrawn;
  if (!renewal_.ask_nodes || !(has_failed || newest.standing.kind == ListStanding::kOutdated)) return newest;
  // The agency must not learn which lists of others are here.
  std::vector<Bytes> at_hand = Tokens();
  std::erase_if(at_hand, [&](const Bytes& other) {
    return !AddressOfList(other).starts_with(uri.substr(0, uri.rfind('/') + 1));
  });
  for (const Bytes& token : renewal_.ask_nodes(wanted.agency, std::move(at_hand))) {
    if (AddressOfList(token) != uri || token == newest.token || (is_withdrawn && token == known.token))
      continue;
    Found other{token, wanted.read(token)};
    if (!other.list.ok() || (newest.list.ok() && other.list->IsOlderThan(*newest.list))) continue;
    other.standing = standing_of(other);
    // Without the ledger's word, only the list's own server can vouch for this very moment.
    if (!linearizable || other.standing.kind != ListStanding::kNotAsked) newest = std::move(other);
  }
  return newest;
}

absl::StatusOr<StatusList> ListCache::Replace(const Wanted& wanted, absl::StatusOr<StatusList> known,
                                              Kept& kept) {
  kept.asked_s = kept.fetched_s = wanted.now_s;
  Found newest = Fetch(wanted, {kept.token, known, kept.standing});
  const bool may_stay = known.ok() && (kept.standing.kind == ListStanding::kCurrent || !wanted.linearizable);
  if (!newest.list.ok()) return may_stay ? known : newest.list;
  // Somebody on the way may show an old list again.
  if (known.ok() && newest.list->IsOlderThan(*known)) return known;
  const bool is_new = std::exchange(kept.token, newest.token) != newest.token;
  kept.standing = newest.standing;
  const bool is_confirmed =
      kept.standing.kind == ListStanding::kNotAsked || kept.standing.kind == ListStanding::kCurrent;
  const auto current_s = static_cast<int64_t>(kept.standing.true_until_ms / 1000);
  if (is_confirmed)
    kept.confirmed_s =
        kept.standing.kind == ListStanding::kCurrent ? std::min(current_s, wanted.now_s) : wanted.now_s;
  // Who may not write here asks again each time.
  if (is_confirmed || is_new)
    Write(NameOfList(wanted.agency, wanted.uri), kept.token,
          is_confirmed ? wanted.now_s - kept.confirmed_s : kStatusListLifeS)
        .IgnoreError();
  return std::move(newest.list);
}

std::optional<StatusList> ListCache::GetExpired(const std::string& agency, const std::string& uri,
                                                const Issuers& issuers, int64_t now_s) {
  const Bytes& token = Find(agency, uri, now_s).token;
  auto list = StatusList::Read(token, uri, issuers.Without(revoked_), SigningTimeOfList(token));
  return list.ok() && list->agency() == agency ? std::optional(*std::move(list)) : std::nullopt;
}

absl::StatusOr<StatusList> ListCache::Get(const std::string& agency, const StatusReference& reference,
                                          const Issuers& issuers, int64_t now_s, int64_t max_age_s,
                                          bool linearizable) {
  const std::string& uri = reference.uri;
  const auto read = [&](ByteView token) -> absl::StatusOr<StatusList> {
    SignerNotes notes;
    ASSIGN_OR_RETURN(StatusList list, StatusList::Read(token, uri, issuers.Without(revoked_).Noting(notes),
                                                       TimeFor(token, now_s)));
    if (list.agency() != agency) return absl::InvalidArgumentError("another agency has signed it");
    return list;
  };
  // A clock that was set back must not keep it from asking.
  const auto is_within = [&](int64_t time_s, int64_t seconds) { return std::abs(now_s - time_s) < seconds; };
  Kept& kept = Find(agency, uri, now_s);
  absl::StatusOr<StatusList> list =
      kept.token.empty() ? absl::NotFoundError("it is not known here") : read(kept.token);
  // The office has probably signed another by now.
  if (ReasonOf(list.status()) == kSignerRevoked) kept = {};
  const std::string file = FileOf(NameOfList(agency, uri));
  const auto stored_note = is_archive_ ? std::optional<OutdatedNote>() : OutdatedNote::Read(file, kept.token);
  const std::optional<OutdatedNote> note = stored_note.value_or(std::nullopt);
  if (note) kept.standing = {ListStanding::kOutdated, note->since_ms};
  const auto is_outdated = [&] { return kept.standing.kind == ListStanding::kOutdated; };
  if (!is_outdated() && (linearizable || !is_within(kept.ledger_asked_s, kAskLedgerAgainS))) {
    kept.standing = AskLedger(list);
    kept.ledger_asked_s = now_s;
  }

  const Wanted wanted{agency, uri, now_s, max_age_s, linearizable, read};
  const bool is_good = wanted.IsGood(list);
  // An old copy of a vault suspends the places that it does not know, and no entry says when that has ended.
  const bool is_settled = is_good && kept.standing.kind == ListStanding::kCurrent &&
                          list->CheckValid(agency, reference).ok() && is_within(kept.asked_s, list->ttl_s());
  const bool has_just_asked =
      is_outdated() ? is_within(kept.fetched_s, kAskLedgerAgainS) ||
                          (note && now_s < note->retry_s && is_within(note->retry_s, kAskAgainS))
                    : is_within(kept.asked_s, std::min(is_good ? list->ttl_s() : kAskAgainS, kAskAgainS));
  const uint64_t entry_before = EntryOf(list);
  OutdatedNote heard{HeardAt(now_s), note ? note->retry_s : 0};
  if (online_ && !is_settled && (linearizable || !has_just_asked)) {
    // One check at a time waits for a frozen agency.
    if (note && note->retry_s != 0)
      OutdatedNote{note->since_ms, now_s + kAskSlowAgencyAgainS}.Write(file, kept.token);
    const auto slow_from = std::chrono::steady_clock::now() + std::chrono::seconds(3);
    list = Replace(wanted, std::move(list), kept);
    heard.retry_s = std::chrono::steady_clock::now() < slow_from ? 0 : now_s + kAskSlowAgencyAgainS;
  }
  if (is_outdated() && stored_note.ok()) {
    heard.since_ms = std::min(heard.since_ms, kept.standing.true_until_ms);
    // A list that was only signed anew gets no new grace.
    if (note && EntryOf(list) <= entry_before) heard.since_ms = std::min(heard.since_ms, note->since_ms);
    if (OutdatedNote::Read(file, kept.token).value_or(std::nullopt) != heard)
      heard = heard.Write(file, kept.token);
    kept.standing.true_until_ms = heard.since_ms;
  }
  standing_ = kept.standing;
  if (!stored_note.ok() && standing_.kind != ListStanding::kCurrent) standing_ = {ListStanding::kOutdated, 0};
  if (standing_.kind <= ListStanding::kNoAnswer)
    standing_.true_until_ms = static_cast<uint64_t>(kept.confirmed_s) * 1000;
  return list;
}

}  // namespace symbolon::documents
