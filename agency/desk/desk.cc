#include "desk/desk.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>

#include "app/admin/monitor.h"
#include "base/error_reason.h"
#include "base/json_reader.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/offline/post_link.h"
#include "client/profile/own_certificate.h"
#include "client/profile/profile.h"
#include "client/profile/web_certificate.h"
#include "client/trust/training.h"
#include "desk/file_folder.h"
#include "desk/pages.h"
#include "desk/recent_logins.h"
#include "desk/requests.h"
#include "files/atomic_file.h"
#include "http/server.h"
#include "identity/canonical/iso3166.h"
#include "identity/catalogue/catalogue.h"
#include "identity/visa.h"
#include "office/certificate/in_words.h"
#include "office/certificate/provinces.h"
#include "office/certificate/subdivision.h"
#include "office/certificate/words.h"
#include "office/national/sessions.h"

namespace symbolon::desk {
namespace {

// Pages poll their jobs, each for two seconds.
constexpr int kThreads = 16, kThreadsIfShared = 96;
constexpr char kKeyIfShared[] = "00000000000000000000000000000000";
constexpr size_t kMaxFile = 512 << 20;
constexpr size_t kMaxJson = 4 << 20;
constexpr char kFileRoute[] = "/api/file/";
constexpr size_t kMaxLogin = 8 << 10;
constexpr size_t kMaxLanguage = 8;
constexpr char kHello[] = "/hello/";
constexpr char kPagePolicy[] =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; "
    "img-src 'self' blob: data:; media-src 'self' blob:; worker-src 'self'; font-src 'self' data:; "
    "frame-src blob:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

std::string RandomName(size_t bytes) {
  Bytes random(bytes, '\0');
  randombytes_buf(random.data(), random.size());
  return ToHex(random);
}

absl::StatusOr<Json> ReadRequest(ByteView body) {
  std::expected<Json, JsonFault> asked = ReadJsonWithin<Json>(body, {.values = kMaxValuesOfRequest});
  if (!asked) return absl::InvalidArgumentError("the request: " + asked.error().text);
  if (!asked->is_object()) return absl::InvalidArgumentError("a JSON object is expected");
  return *std::move(asked);
}

http::Response Say(int status, const Json& body) {
  return {.status = status,
          .type = "application/json",
          .body = body.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

// The own state is offered only where eVisas can be printed, which needs status lists.
std::set<std::string> VisaStates(const ClientProfile& profile) {
  std::set<std::string> states;
  for (const auto& [state, service] : profile.visa_services) states.insert(state);
  const std::string own = identity::StateOfAgency(profile.agency);
  if (!own.empty() && profile.role == "registrar" && !profile.status_lists_url.empty()) states.insert(own);
  return states;
}

// {"record_type": "birth", "attributes": {...}, "language": "th"}, as a certificate says it.
absl::StatusOr<Json> Words(const Json& asked) {
  const identity::RecordType* const type = identity::FindRecordType(asked.value("record_type", ""));
  const std::string language = asked.value("language", "");
  if (type == nullptr || office::FindLanguage(language) == nullptr)
    return absl::InvalidArgumentError("there is no such record type or language");
  identity::Record record(*type);
  const Json attributes = asked.value("attributes", Json::object());
  for (const auto& [name, value] : attributes.items()) {
    const identity::Slot* const slot = identity::FindSlot(*type, name);
    if (slot == nullptr || !value.is_string()) continue;
    const bool hexadecimal = slot->type == identity::ValueType::kBytes;
    record.values[slot->number] =
        hexadecimal ? FromHex(value.get<std::string>()).value_or("") : value.get<std::string>();
  }
  Json sections = Json::array();
  for (const office::WordedSection& section : office::InWords(record, language)) {
    Json rows = Json::array();
    for (const office::WordedRow& row : section.rows) {
      rows.push_back({{"label", row.label},
                      {"value", row.value},
                      {"in_english", row.in_english},
                      {"attributes", row.attributes}});
    }
    sections.push_back({{"heading", section.heading}, {"rows", rows}});
  }
  return sections;
}

// {"country": "BD", "language": "th"}: the code that records have for this country, and its provinces by their codes.
absl::StatusOr<Json> Provinces(const Json& asked) {
  const std::string country = asked.value("country", ""), language = asked.value("language", "");
  const auto code = identity::Alpha3Of(country);
  if (!code || office::FindLanguage(language) == nullptr)
    return absl::InvalidArgumentError("there is no such country or language");
  Json names = Json::object();
  for (const auto& [part, name] : office::ProvincesOf(country)) {
    names[part] = office::SubdivisionInWords(part, language);
  }
  return Json{{"country", *code}, {"provinces", names}};
}

// Records have three letters for a country, and browsers know its name by two.
Json CountryCodes() {
  Json codes = Json::object();
  for (char first = 'A'; first <= 'Z'; ++first) {
    for (char second = 'A'; second <= 'Z'; ++second) {
      const std::string two = {first, second};
      if (const auto three = identity::Alpha3Of(two)) codes[std::string(*three)] = two;
    }
  }
  return codes;
}

Json LinkJson(const offline::LinkState& link, uint64_t max_age_seconds) {
  const auto time = [](const std::optional<uint64_t>& ms) {
    return ms ? Json(TimeText(*ms)) : Json(nullptr);
  };
  return {{"offline", link.offline || link.is_cut_off},
          {"offline_since", time(link.offline ? link.contact_ms : std::nullopt)},
          {"snapshot_as_of", time(link.snapshot_ms)},
          {"too_old", link.snapshot_ms && *link.snapshot_ms + max_age_seconds * 1000 < NowMs()},
          {"segments", link.segments},
          {"segments_done", link.segments_done},
          {"problem", std::string(link.problem.message())},
          {"problem_code", absl::StatusCodeToString(link.problem.code())},
          {"problem_reason", ReasonOf(link.problem)}};
}

// From the newest of the profile's files. No node is asked.
absl::StatusOr<ledger::Trust> NewestKnownTrust(const ClientProfile& profile, const std::string& trust_file) {
  absl::StatusOr<ledger::Trust> trust = LoadTrust(profile);
  absl::StatusOr<ledger::Trust> synced = ReadTrustFile(trust_file);
  if (synced.ok() && (!trust.ok() || synced->followed_count() > trust->followed_count())) return synced;
  return trust;
}

// Their names by their ids.
absl::StatusOr<Json> Agencies(const ClientProfile& profile, const std::string& trust_file) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, NewestKnownTrust(profile, trust_file));
  Json names = Json::object();
  for (const ledger::Agency& agency : trust.registry().agencies) names[agency.id] = agency.display_name;
  return names;
}

// This asks no node, so a form opens during an outage.
absl::StatusOr<Json> IssuedTypes(const ClientProfile& profile, const std::string& trust_file) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, NewestKnownTrust(profile, trust_file));
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  Json names = Json::array();
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    if (IsEvisa(*type) && identity::StateOfAgency(profile.agency).empty()) continue;
    if (agency != nullptr && agency->MayIssue(type->type)) names.push_back(type->name);
  }
  return names;
}

bool IsVaultAway(const absl::Status& status) {
  return absl::IsUnavailable(status) && ReasonOf(status) != "provider_unavailable";
}

http::Response Refuse(const absl::Status& status) {
  const int otherwise = IsVaultAway(status) ? 503 : 400;
  return Say(absl::IsPermissionDenied(status) || absl::IsUnauthenticated(status) ? 403 : otherwise,
             {{"error", std::string(status.message())},
              {"code", absl::StatusCodeToString(status.code())},
              {"reason", ReasonOf(status)}});
}

http::Response Say(const absl::StatusOr<Json>& answer) {
  return answer.ok() ? Say(200, *answer) : Refuse(answer.status());
}

// A new address of this machine. Whoever has the place of an earlier desk has another one, so what its pages have left in the
// browser, such as a service worker, does not see this desk.
std::string OwnAddress() {
  return fmt::format("127.{}.{}.{}:0", randombytes_uniform(256), randombytes_uniform(256),
                     1 + randombytes_uniform(254));
}

std::string BrowserOrigin(const DeskOptions& options, const http::Server& server) {
  if (options.published_port != 0) return fmt::format("http://127.0.0.1:{}", options.published_port);
  // A certificate is for a name. Without one, a name could lead the browser to somebody else.
  if (options.certificate_file.empty()) return "http://" + server.address();
  return fmt::format("https://{}:{}", options.listen.substr(0, options.listen.rfind(':')), server.port());
}

class LocalDesk final : public Desk {
 public:
  LocalDesk(const DeskOptions& options, ClientProfile profile, FileFolder files,
            app::Application& application, RunCommand run, std::unique_ptr<office::OpenIdProvider> provider)
      : profile_file_(options.profile),
        trust_file_(application.options().post.trust_file),
        language_file_(options.profile + ".language"),
        steward_file_(options.steward_file),
        link_(&application.StartSyncing()),
        max_age_seconds_(application.options().post.outage_seconds()),
        profile_(std::move(profile)),
        files_(std::move(files)),
        provider_(std::move(provider)),
        application_(application),
        run_(std::move(run)),
        sessions_(application.DeskSessions(profile_.role == "registrar" ? VaultPlace(profile_) : "",
                                           provider_.get())) {}

  absl::Status Listen(const DeskOptions& options) {
    if (options.unlock || !profile_.vault_url.empty() || sessions_.AreNeeded())
      RETURN_IF_ERROR(application_.Unlock(options.ask_passphrase));
    const bool may_have_clerks = sessions_.AreNeeded() || !sessions_.is_open_to_all();
    const bool is_shared =
        options.is_shared || provider_ || (!options.certificate_file.empty() && may_have_clerks);
    if (is_shared && options.listen.empty())
      return absl::FailedPreconditionError("a shared desk needs --listen HOST:PORT");
    if (is_shared && !may_have_clerks && profile_.role != "registrar")
      return absl::FailedPreconditionError(
          "only a registrar's desk has log-ins: leave out --shared, and send its user the printed address");
    if (is_shared && !may_have_clerks)
      return absl::FailedPreconditionError(
          "a shared desk needs log-ins: add clerks (symbolon clerk add), or give --openid");
    if (is_shared) key_ = kKeyIfShared;
    const bool is_published = options.published_port != 0;
    is_private_ = !is_shared && !is_published && options.certificate_file.empty();
    monitor_.emplace(application_, profile_, *link_, /*has_callers_in_vault=*/is_shared, provider_.get());
    http::Options http{.listen_address = options.listen.empty() ? OwnAddress() : options.listen,
                       .every_minute = [this] { EveryMinute(); },
                       .on_post = [this](const http::Post& post) { return AnswerAnything(post); },
                       .may_post = [this](std::string_view authorization) { return HasKey(authorization); },
                       .max_body_bytes = kMaxJson,
                       .uploads = {kFileRoute, kMaxFile},
                       .threads = is_shared ? kThreadsIfShared : kThreads,
                       .page_policy = kPagePolicy,
                       .allows_plain_text = is_published};
    if (is_shared)
      http.may_post_much = [this](std::string_view authorization) {
        return sessions_.IsGenuine(TokenIn(authorization));
      };
    ASSIGN_OR_RETURN(renewal_, FollowWebCertificate(options.certificate_file, options.private_key_file,
                                                    http.tls, application_.options().note));
    ASSIGN_OR_RETURN(
        server_, http::Server::Start(std::move(http), [this](std::string_view path) { return Page(path); }));
    address_ = BrowserOrigin(options, *server_);
    if (is_shared) stable_address_ = address_ + "/";
    const std::string language = files::ReadWholeFile(language_file_, kMaxLanguage).value_or("");
    address_ += fmt::format("/#{}{}{}", key_, language.empty() ? "" : "-", language);
    EveryMinute();
    return files::WriteFileAtomically(
        door(), fmt::format("<!doctype html><meta http-equiv=\"refresh\" content=\"0;url={}\">\n", address_),
        0600);
  }

  bool asks_for_login() override { return sessions_.AreNeeded(); }
  std::string stable_address() const override { return stable_address_; }
  std::string address() const override { return address_; }
  std::string door() const override { return files_.path() + "/.door.html"; }

 private:
  http::Response Page(std::string_view path) const {
    if (path.starts_with(kHello)) return Hello(path);
    if (path == "/health") return {.type = "application/json", .body = "{\"status\":\"SERVING\"}\n"};
    if (path == "/metrics") return {.type = "text/plain; version=0.0.4", .body = monitor_->Metrics()};
    if (auto ready = monitor_->Readiness(path)) return *std::move(ready);
    const auto files = PageFiles();
    const auto file = std::ranges::find(files, path, &PageFile::path);
    if (file == files.end()) return {.status = 404, .body = "there is no such page\n"};
    return {.type = file->type, .body = Bytes(file->contents)};
  }

  // Shows that this is the desk: only it knows the key. A page asks before it sends anything, because the desk may have ended, and
  // another user of the machine may have taken its address.
  http::Response Hello(std::string_view path) const {
    unsigned char proof[crypto_auth_hmacsha256_BYTES];
    crypto_auth_hmacsha256_state state;
    crypto_auth_hmacsha256_init(&state, reinterpret_cast<const unsigned char*>(key_.data()), key_.size());
    crypto_auth_hmacsha256_update(&state, reinterpret_cast<const unsigned char*>(path.data()), path.size());
    crypto_auth_hmacsha256_final(&state, proof);
    return {.body = ToHex(ByteView(reinterpret_cast<const char*>(proof), sizeof proof))};
  }

  void EveryMinute() {
    jobs_.Forget();
    files_.Forget();
    recent_.ForgetOld(NowMs());
  }

  // "Bearer KEY", or "Bearer KEY.TOKEN".
  bool HasKey(std::string_view authorization) const {
    const std::string expected = "Bearer " + key_;
    const std::string_view given = authorization.substr(0, authorization.find('.'));
    return given.size() == expected.size() &&
           sodium_memcmp(given.data(), expected.data(), expected.size()) == 0;
  }

  static std::string_view TokenIn(std::string_view authorization) {
    const size_t dot = authorization.find('.');
    return dot == std::string_view::npos ? "" : authorization.substr(dot + 1);
  }
  static std::string_view TokenOf(const http::Post& post) { return TokenIn(post.authorization); }

  absl::StatusOr<app::Principal> ConfirmedUserOf(std::string_view token, bool is_at_work,
                                                 office::OfficeEntry* its_office = nullptr) {
    const office::Actor expected =
        recent_.Use(token, NowMs(), /*is_at_work=*/false).value_or(office::Actor());
    const auto asked = sessions_.UserOf(token, NowMs(), is_at_work, expected, its_office);
    if (!asked.ok() && !IsVaultAway(asked.status())) recent_.Forget(token);
    ASSIGN_OR_RETURN(const auto person, asked);
    if (!person) return UserWithoutLogIn();
    recent_.Keep(token, *person, NowMs());
    return app::Principal::Person(*person, app::Channel::kDesk);
  }

  // While the database is away, a recent log-in stands in, and `is_confirmed` is false.
  absl::StatusOr<app::Principal> UserOf(std::string_view token, bool is_at_work, bool& is_confirmed,
                                        office::OfficeEntry* its_office = nullptr) {
    const std::optional<office::Actor> recent = recent_.Use(token, NowMs(), is_at_work);
    is_confirmed = false;
    if (!recent || !monitor_->DoubtsDatabase()) {
      absl::StatusOr<app::Principal> user = ConfirmedUserOf(token, is_at_work, its_office);
      is_confirmed = user.ok();
      if (!recent || !IsVaultAway(user.status())) return user;
    }
    return app::Principal::Person(*recent, app::Channel::kDesk);
  }

  // A desk that has started without its database does not know yet whether there are clerks.
  absl::StatusOr<app::Principal> UserWithoutLogIn() {
    if (key_ == kKeyIfShared) return NoLogIns();
    if (sessions_.is_open_to_all()) return app::Principal::SystemUser(app::Channel::kDesk);
    return app::Principal::Connector("desk", {app::Right::kVerify});
  }

  absl::Status NoLogIns() const {
    if (sessions_.is_open_to_all()) return absl::FailedPreconditionError("this desk has no log-ins");
    return WithReason(absl::UnavailableError("the vault's database does not answer: try again later"),
                      "database_unavailable");
  }

  // Each clerk has one, so no name leads to another's file.
  absl::StatusOr<std::string> FolderOf(const app::Principal& user) const {
    return user.actor().stamp.empty() ? files_.path() : files_.Within(ToHex(user.actor().stamp));
  }

  // The JSON library throws when a value has another type than expected.
  http::Response AnswerAnything(const http::Post& post) {
    try {
      return Answer(post);
    } catch (const Json::exception&) {
      return Refuse(absl::InvalidArgumentError("the request has another form than the desk expects"));
    } catch (...) {
      return Say(500, {{"error", "this has failed on an error in this program: please report it"},
                       {"code", "INTERNAL"}});
    }
  }

  http::Response Answer(const http::Post& post) {
    if (post.path == "/api/about") return Say(About(TokenOf(post)));
    if (post.path == "/api/agencies") return Say(Agencies(profile_, trust_file_));
    if (post.path == "/api/types") return Say(IssuedTypes(profile_, trust_file_));
    if (post.path == "/api/countries") return Say(200, CountryCodes());
    if (post.path == "/api/login") return Say(LogIn(post.body));
    if (post.path == "/api/language") return Remember(post.body);
    if (post.path == "/api/logout") {
      recent_.Forget(TokenOf(post));
      const absl::StatusOr<std::string> next = sessions_.LogOut(TokenOf(post));
      return next.ok() ? Say(200, {{"address", *next}}) : Refuse(next.status());
    }
    if (post.path == "/api/provider") return Say(ToProvider(post.body));
    bool is_confirmed = false;
    absl::StatusOr<app::Principal> user = UserOf(TokenOf(post), /*is_at_work=*/true, is_confirmed);
    if (!user.ok()) return Refuse(user.status());
    const absl::StatusOr<std::string> folder = FolderOf(*user);
    return folder.ok() ? AnswerUser(post, *user, is_confirmed, *folder) : Refuse(folder.status());
  }

  http::Response AnswerUser(const http::Post& post, const app::Principal& user, bool is_confirmed,
                            const std::string& folder) {
    if (post.path == "/api/jobs") return Say(200, jobs_.List(user));
    if (post.path.starts_with(kFileRoute))
      return Keep(folder, post.path.substr(sizeof kFileRoute - 1), post.body);
    const absl::StatusOr<Json> read = ReadRequest(post.body);
    if (!read.ok()) return Refuse(read.status());
    const Json& asked = *read;
    Request request{application_, user, run_, files_, folder, profile_file_, steward_file_, is_private_};
    if (!is_confirmed)
      request.confirm_login = [&] { return ConfirmedUserOf(TokenOf(post), /*is_at_work=*/true).status(); };
    if (post.path == "/api/run") return Run(user, DecodeCommand(asked, request), asked);
    if (post.path == "/api/call") return Run(user, DecodeCall(asked, request), asked);
    if (post.path == "/api/job") return WaitFor(user, asked);
    if (post.path == "/api/read") return Read(folder, asked);
    if (post.path == "/api/import") return Say(Import(folder, asked));
    if (post.path == "/api/words") return Say(Words(asked));
    if (post.path == "/api/labels") return Say(200, office::Labels(asked.value("language", "")));
    if (post.path == "/api/provinces") return Say(Provinces(asked));
    return Say(404, {{"error", "there is no such service"}});
  }

  // Pages ask this to see whether their session has ended, so it does not prolong it.
  absl::StatusOr<Json> About(std::string_view token) {
    bool is_confirmed = false;
    office::OfficeEntry own;
    const absl::StatusOr<app::Principal> user = UserOf(token, /*is_at_work=*/false, is_confirmed, &own);
    if (!absl::IsUnauthenticated(user.status())) RETURN_IF_ERROR(user.status());
    Json about = {{"agency", profile_.agency},
                  {"role", profile_.role},
                  {"issues_documents", !profile_.status_lists_url.empty()},
                  {"has_wallet_front", !profile_.wallets.front.empty()},
                  {"visa_states", VisaStates(profile_)},
                  {"training", IsTrainingNetwork(profile_.genesis_file)},
                  {"has_steward", !steward_file_.empty()},
                  {"may_sign", !steward_file_.empty() && is_private_},
                  {"certificate_days", DaysLeft(profile_.certificate_file).value_or(0)},
                  {"trust", files::FileExists(trust_file_)},
                  {"link", LinkJson(link_->state(), max_age_seconds_)},
                  {"has_provider", provider_ != nullptr},
                  {"login_needed", !user.ok()}};
    if (!user.ok() || user->actor().stamp.empty()) return about;
    about["user"] = {{"name", user->actor().name}, {"role", KindName(user->actor().kind)}};
    if (user->actor().is_supervisor) about["user"]["supervisor"] = true;
    if (!is_confirmed || user->actor().office == office::kWholeAgency) return about;
    about["user"]["office"] = {{"code", own.code}, {"name", own.name}};
    return about;
  }

  // {"trust", "snapshot"}: files that the page has sent.
  absl::StatusOr<Json> Import(const std::string& folder, const Json& asked) {
    ASSIGN_OR_RETURN(const std::string bundle, PathOf(folder, asked.value("trust", Json())));
    ASSIGN_OR_RETURN(const std::string snapshot, PathOf(folder, asked.value("snapshot", Json())));
    ASSIGN_OR_RETURN(const offline::Synced synced, link_->Import(bundle, snapshot));
    return Json{{"as_of", TimeText(synced.time_ms)}};
  }

  absl::StatusOr<std::string> Reported(absl::StatusOr<std::string> step) {
    if (provider_ && !step.ok()) provider_->Report("a log-in has failed", step.status(), NowMs());
    return step;
  }

  // {"redirect_uri"}. The provider compares that with the addresses that it knows of this client.
  absl::StatusOr<Json> ToProvider(ByteView body) {
    ASSIGN_OR_RETURN(const Json asked, ReadRequest(body));
    office::OpenIdAnswer answer{asked.value("redirect_uri", "")};
    ASSIGN_OR_RETURN(const std::string address, Reported(sessions_.BeginAtProvider(answer, NowMs())));
    return Json{{"address", address}, {"verifier", answer.verifier}};
  }

  // {"name", "passphrase"}, or the members of office::OpenIdAnswer
  absl::StatusOr<Json> LogIn(ByteView body) {
    if (!sessions_.AreNeeded()) return NoLogIns();
    if (body.size() > kMaxLogin) return absl::InvalidArgumentError("the name or the passphrase is too long");
    ASSIGN_OR_RETURN(const Json asked, ReadRequest(body));
    std::string passphrase = asked.value("passphrase", "");
    const WipeOnExit wipe(passphrase);
    const office::OpenIdAnswer answer{asked.value("redirect_uri", ""), asked.value("verifier", ""),
                                      asked.value("code", ""), asked.value("state", "")};
    ASSIGN_OR_RETURN(const std::string token,
                     asked.contains("code") ? Reported(sessions_.LogIn(answer, NowMs()))
                                            : sessions_.LogIn(asked.value("name", ""), passphrase, NowMs()));
    return Json{{"token", token}};
  }

  // For the next desk with this profile.
  http::Response Remember(ByteView body) {
    const std::string language = ReadRequest(body).value_or(Json::object()).value("language", "");
    if (office::FindLanguage(language) == nullptr)
      return Refuse(absl::InvalidArgumentError("no such language"));
    if (!stable_address_.empty()) return Say(200, {});  // each browser keeps its own
    const absl::Status kept = files::WriteFileAtomically(language_file_, language, 0600);
    return kept.ok() ? Say(200, {}) : Refuse(kept);
  }

  // Gives the file a name that no other has; what was sent as "births.csv" still ends in .csv.
  static http::Response Keep(const std::string& folder, std::string_view ending, ByteView body) {
    const std::string name = fmt::format("{}.{}", RandomName(8), ending);
    const absl::StatusOr<std::string> path = PathOf(folder, name);
    if (!path.ok()) return Refuse(path.status());
    const absl::Status kept = files::WriteFileAtomically(*path, body, 0600);
    return kept.ok() ? Say(200, {{"file", name}}) : Refuse(kept);
  }

  static http::Response Read(const std::string& folder, const Json& asked) {
    const absl::StatusOr<std::string> path = PathOf(folder, asked.value("file", Json()));
    if (!path.ok()) return Refuse(path.status());
    absl::StatusOr<Bytes> contents = files::ReadWholeFile(*path, kMaxFile);
    if (!contents.ok()) return Say(404, {{"error", "this file is gone: make it again"}, {"reason", "gone"}});
    return {.type = "application/octet-stream", .body = *std::move(contents)};
  }

  http::Response Run(const app::Principal& user, absl::StatusOr<Work> work, const Json& asked) {
    if (!work.ok()) return Refuse(work.status());
    const uint64_t job = jobs_.Start(user, *std::move(work), asked.value("about", Json()));
    if (job == 0)
      return Say(503, {{"error", "the desk is busy: try again in a moment"}, {"reason", "desk_busy"}});
    return Say(200, jobs_.Wait(user, job, 0));
  }

  http::Response WaitFor(const app::Principal& user, const Json& asked) {
    const Json job = jobs_.Wait(user, asked.value("job", uint64_t{0}), asked.value("seen", uint64_t{0}));
    return job.is_null() ? Say(404, {{"error", "this work is no longer known"}, {"reason", "gone"}})
                         : Say(200, job);
  }

  const std::string profile_file_;
  const std::string trust_file_;
  const std::string language_file_;
  const std::string steward_file_;
  offline::PostLink* const link_;
  const uint64_t max_age_seconds_;
  const ClientProfile profile_;
  const FileFolder files_;
  std::string key_ = RandomName(16);
  std::string address_, stable_address_;
  bool is_private_ = false;
  std::unique_ptr<PeriodicTask> renewal_;
  const std::unique_ptr<office::OpenIdProvider> provider_;
  app::Application& application_;
  const RunCommand run_;
  office::Sessions sessions_;
  RecentLogIns recent_;
  std::optional<app::Monitor> monitor_;
  Jobs jobs_;
  std::unique_ptr<http::Server> server_;  // the first to end
};

}  // namespace

absl::StatusOr<std::unique_ptr<Desk>> Desk::Start(const DeskOptions& options, app::Application& application,
                                                  RunCommand run) {
  ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(options.profile));
  if (options.published_port != 0 && !IsTrainingNetwork(profile.genesis_file)) {
    return absl::FailedPreconditionError(
        "--published-port is only for training networks, because it serves without TLS: "
        "give --certificate and --private-key instead");
  }
  ASSIGN_OR_RETURN(FileFolder files, FileFolder::Make());
  std::unique_ptr<office::OpenIdProvider> provider;
  if (!options.provider_file.empty()) {
    if (profile.role != "registrar")
      return absl::InvalidArgumentError("log-ins are kept in a vault: --openid needs a registrar's profile");
    ASSIGN_OR_RETURN(provider,
                     office::OpenIdProvider::Load(options.provider_file, application.options().note));
  }
  auto desk = std::make_unique<LocalDesk>(options, std::move(profile), std::move(files), application,
                                          std::move(run), std::move(provider));
  RETURN_IF_ERROR(desk->Listen(options));
  return desk;
}

}  // namespace symbolon::desk
