#include "office/connectors/opencrvs_client.h"

#include <absl/strings/match.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/secret.h"
#include "base/status_macros.h"
#include "client/documents/jwt.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "http/client.h"
#include "http/form.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxSecretFile = 4 << 10;
constexpr uint64_t kEventsPerPage = 200;
constexpr char kSealedFlag[] = "sealed";

absl::Status BusyOrBroken(const std::string& address, int status) {
  return absl::UnavailableError(
      fmt::format("OpenCRVS {} (HTTP {} from {})",
                  status == 429 ? "asks this office to slow down" : "is out of order", status, address));
}

std::optional<absl::Time> TimeIn(const documents::Json* object, std::string_view name) {
  const std::string* text = object != nullptr ? documents::FindString(*object, name) : nullptr;
  absl::Time time;
  std::string why;
  if (text == nullptr || !absl::ParseTime(absl::RFC3339_full, *text, &time, &why)) return std::nullopt;
  return absl::FromUnixMillis(absl::ToUnixMillis(time));  // as its index has it
}

// A range needs both ends.
documents::Json FromThenOn(absl::Time time) {
  const std::string first = time == absl::InfinitePast()
                                ? "1000-01-01T00:00:00.000Z"
                                : absl::FormatTime("%E4Y-%m-%dT%H:%M:%E3SZ", time, absl::UTCTimeZone());
  return {{"type", "range"}, {"gte", first}, {"lte", "9999-01-01T00:00:00.000Z"}};
}

// OpenCRVS's index refuses offsets past 10,000. So each page begins at the time where the last one ended.
std::string QueryFor(const EventSearch& search) {
  documents::Json clause = {{"eventType", search.event},

                            {"createdAt", FromThenOn(search.created)}};
  if (search.changed_since) clause["updatedAt"] = FromThenOn(*search.changed_since);
  const auto by = [](const char* field) { return documents::Json{{"field", field}, {"direction", "asc"}}; };
  return documents::Json{{"query", {{"type", "and"}, {"clauses", documents::Json::array({clause})}}},
                         {"sort", documents::Json::array({by("createdAt"), by("id")})},
                         {"limit", kEventsPerPage},
                         {"offset", search.created_then}}
      .dump();
}

bool HasSealFlag(const documents::Json& result) {
  const auto flags = result.find("flags");
  return flags != result.end() && std::find(flags->begin(), flags->end(), kSealedFlag) != flags->end();
}

// The token lists its scopes as query strings, such as type=record.search&flags.noneOf=sealed.
bool SearchExcludesSealed(const std::string& token) {
  const absl::StatusOr<documents::Jwt> jwt = documents::ReadJwt(token, "RS256");
  if (!jwt.ok() || !jwt->payload.contains("scope")) return false;
  const documents::Json& scopes = jwt->payload.at("scope");
  return std::any_of(scopes.begin(), scopes.end(), [](const documents::Json& scope) {
    const std::string text = scope.is_string() ? scope.get<std::string>() : "";
    return absl::StrContains(text, "record.search") &&
           text.find(kSealedFlag, text.find("noneOf")) != std::string::npos;
  });
}

ListedEvent ReadListed(const documents::Json& result, const std::string& id) {
  const documents::Json* statuses = documents::FindObject(result, "legalStatuses");
  const documents::Json* registered =
      statuses != nullptr ? documents::FindObject(*statuses, "REGISTERED") : nullptr;
  const std::string* number =
      registered != nullptr ? documents::FindString(*registered, "registrationNumber") : nullptr;
  const std::optional<absl::Time> accepted = TimeIn(registered, "acceptedAt");
  const std::optional<absl::Time> updated = TimeIn(&result, "updatedAt");
  const std::string* status = documents::FindString(result, "status");
  return {id, number != nullptr ? *number : "", !accepted || !updated || *updated > *accepted,
          status != nullptr ? *status : "REGISTERED", HasSealFlag(result)};
}

}  // namespace

bool ConcernsAllEvents(const absl::Status& status) {
  return absl::IsUnavailable(status) || absl::IsUnauthenticated(status) || absl::IsPermissionDenied(status);
}

absl::Status OpenCrvsClient::LogIn() {
  const absl::Status is_private = files::CheckPrivate(settings_.client_secret_file);
  absl::StatusOr<std::string> read =
      is_private.ok() ? files::ReadWholeFile(settings_.client_secret_file, kMaxSecretFile) : is_private;
  if (!read.ok()) return absl::UnauthenticatedError(read.status().message());
  std::string& secret = *read;
  const WipeOnExit wipe(secret);
  std::string form =
      fmt::format("grant_type=client_credentials&client_id={}&client_secret={}",
                  http::PercentEncoded(settings_.client_id),
                  http::PercentEncoded(std::string_view(secret).substr(0, secret.find_first_of("\r\n"))));
  const WipeOnExit wipe_form(form);
  ASSIGN_OR_RETURN(const http::Answer answer, http::Ask({.url = settings_.auth + "/token",
                                                         .content_type = "application/x-www-form-urlencoded",
                                                         .body = form}));
  if (answer.status == 429 || answer.status >= 500) return BusyOrBroken(settings_.auth, answer.status);
  const absl::StatusOr<documents::Json> json = documents::ReadJson(answer.body, "the answer of OpenCRVS");
  const std::string* token = json.ok() ? documents::FindString(*json, "access_token") : nullptr;
  if (answer.status == 400 || answer.status == 401 || answer.status == 403) {
    return absl::UnauthenticatedError(fmt::format(
        "OpenCRVS does not let this office in (HTTP {}): is client_id right, and the secret in {}?",
        answer.status, settings_.client_secret_file));
  }
  if (answer.status != 200 || token == nullptr) {
    return absl::UnauthenticatedError(
        fmt::format("{}/token gives no token (HTTP {}): is `auth` the address of OpenCRVS's auth service?",
                    settings_.auth, answer.status));
  }
  token_ = *token;
  search_excludes_sealed_ = SearchExcludesSealed(token_);
  return absl::OkStatus();
}

// The first form is that of OpenCRVS's sources, the second that of its manual.
std::string OpenCrvsClient::ScopeText(std::string_view scope) const {
  std::vector<std::string> types;
  for (const EventForm& form : settings_.country.forms) types.push_back(form.event);
  return fmt::format("type={0}&event={1} (also written {0}[event={2}])", scope, fmt::join(types, ","),
                     fmt::join(types, "|"));
}

absl::StatusOr<documents::Json> OpenCrvsClient::AskEvents(const std::string& path, const std::string& body,
                                                          std::string_view scope) {
  http::Answer answer;
  // A token lives for some minutes. Whether it still does, the answer says.
  for (int attempt = 0; attempt < 2; ++attempt) {
    if (token_.empty()) RETURN_IF_ERROR(LogIn());
    ASSIGN_OR_RETURN(answer, http::Ask({.url = settings_.events + path,
                                        .authorization = "Bearer " + token_,
                                        .content_type = body.empty() ? "" : "application/json",
                                        .body = body}));
    if (answer.status != 401) break;
    token_.clear();
  }
  const std::string address =
      fmt::format("is `events` ({}) the address of its events service?", settings_.events);
  switch (answer.status) {
    case 200: {
      absl::StatusOr<documents::Json> json = documents::ReadJson(answer.body, "the answer of OpenCRVS");
      if (json.ok()) return json;
      return absl::InvalidArgumentError(fmt::format("{}: {}", std::string(json.status().message()), address));
    }
    case 401:
      return absl::UnauthenticatedError(
          fmt::format("OpenCRVS refuses the token that {} gave (HTTP 401): {}", settings_.auth, address));
    case 403:
      token_.clear();  // it has the scopes of the time when it was given
      return absl::PermissionDeniedError(
          fmt::format("OpenCRVS refuses this client (HTTP 403): it needs the scope {}", ScopeText(scope)));
    case 404:
      return absl::NotFoundError(
          fmt::format("OpenCRVS shows nothing (HTTP 404): has this client the scope {}, for all areas and "
                      "for sealed records? And {}",
                      ScopeText(scope), address));
    case 500:  // may be about this one event, which must not hold up the others
      return absl::InternalError(BusyOrBroken(settings_.events, answer.status).message());
    default:
      if (answer.status == 429 || answer.status > 500) return BusyOrBroken(settings_.events, answer.status);
      return absl::FailedPreconditionError(
          fmt::format("OpenCRVS answers HTTP {}: {}", answer.status, address));
  }
}

absl::StatusOr<documents::Json> OpenCrvsClient::GetEvent(const std::string& id) {
  // An id of dots must not lead to another path.
  return AskEvents("/events/" + absl::StrReplaceAll(http::PercentEncoded(id), {{".", "%2E"}}), "",
                   "record.read");
}

absl::StatusOr<documents::Json> OpenCrvsClient::Search(const std::string& query) {
  ASSIGN_OR_RETURN(documents::Json answer, AskEvents("/events/search", query, "record.search"));
  if (answer.contains("results") && answer.at("results").is_array()) return answer;
  return absl::InvalidArgumentError(
      fmt::format("{}/events/search gives no list of events", settings_.events));
}

absl::StatusOr<SearchedEvent> OpenCrvsClient::SearchForEvent(const std::string& id, const std::string& type,
                                                             absl::Time updated) {
  const documents::Json clause = {{"id", id}, {"eventType", type}};
  const documents::Json query = {{"query", {{"type", "and"}, {"clauses", documents::Json::array({clause})}}},
                                 {"limit", 1},
                                 {"offset", 0}};
  ASSIGN_OR_RETURN(const documents::Json answer, Search(query.dump()));
  for (const documents::Json& result : answer.at("results")) {
    const std::string* found = documents::FindString(result, "id");
    if (found == nullptr || *found != id) continue;
    // All actions of an imported event may have the same time.
    const ListedEvent listed = ReadListed(result, id);
    const bool is_registered = listed.status == "REGISTERED" || !listed.registration_number.empty();
    const bool is_current = is_registered && TimeIn(&result, "updatedAt") >= updated;
    const SealFlag without_flag = is_current ? SealFlag::kNotSet : SealFlag::kOutdated;
    return SearchedEvent{.flag = listed.has_seal_flag ? SealFlag::kSet : without_flag,
                         .status = is_registered ? listed.status : "",
                         .is_current = is_current};
  }
  return SearchedEvent();
}

absl::StatusOr<std::vector<ListedEvent>> OpenCrvsClient::NextPage(EventSearch& search) {
  const absl::StatusOr<documents::Json> answer = Search(QueryFor(search));
  if (absl::IsInternal(answer.status())) return absl::UnavailableError(answer.status().message());
  RETURN_IF_ERROR(answer.status());
  const absl::Status no_list = absl::InvalidArgumentError(
      fmt::format("{}/events/search gives no list of events in the order asked for", settings_.events));
  const documents::Json& results = answer->at("results");
  // `total` counts what the offset has skipped, too.
  const auto total =
      static_cast<uint64_t>(std::max<int64_t>(documents::FindInteger(*answer, "total").value_or(0), 0));
  const uint64_t passed = search.created_then + results.size();
  if (!results.empty() && total < passed) return no_list;
  EventSearch next = search;
  next.left = total - std::min(total, passed);
  std::vector<ListedEvent> page;
  for (const documents::Json& result : results) {
    const std::string* id = documents::FindString(result, "id");
    const std::optional<absl::Time> created = TimeIn(&result, "createdAt");
    if (id == nullptr || id->empty() || !created || *created < next.created) return no_list;
    next.created_then = *created == next.created ? next.created_then + 1 : 1;
    next.created = *created;
    page.push_back(ReadListed(result, *id));
  }
  search = std::move(next);
  return page;
}

absl::StatusOr<std::string> OpenCrvsClient::GetPublicKey() const {
  if (!settings_.public_key_file.empty())
    return files::ReadWholeFile(settings_.public_key_file, kMaxSecretFile);
  ASSIGN_OR_RETURN(http::Answer answer, http::Ask({.url = settings_.auth + "/.well-known"}));
  if (answer.status == 200) return std::move(answer.body);
  return absl::UnavailableError(
      fmt::format("OpenCRVS's auth service does not tell its public key (HTTP {})", answer.status));
}

}  // namespace symbolon::office
