#include "office/vault/staff/staff.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/retry_after.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/profile/profile.h"
#include "client/visible.h"
#include "office/passphrase_forms.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/open_database.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/staff/staff_removals.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostInSetting = 500;
constexpr char kSupervises[] = "supervise";  // A row has this in the place of a token's rights.

// A token's quota stands among its rights, so that earlier releases can still read the row.
constexpr std::string_view kQuotaAmongRights = "quota=";

// The hash is sealed like the records, so it need not cost as much as the key of a backup. Nobody guesses a random one.
absl::StatusOr<std::string> HashOfPassphrase(std::string_view passphrase, bool is_random = false) {
  std::array<char, crypto_pwhash_STRBYTES> hash{};
  if (crypto_pwhash_str(hash.data(), passphrase.data(), passphrase.size(),
                        is_random ? crypto_pwhash_OPSLIMIT_MIN : crypto_pwhash_OPSLIMIT_INTERACTIVE,
                        is_random ? crypto_pwhash_MEMLIMIT_MIN : crypto_pwhash_MEMLIMIT_INTERACTIVE) != 0) {
    return absl::ResourceExhaustedError("64 MiB of memory are needed to hash a passphrase");
  }
  return std::string(hash.data());
}

// All forms are one attempt. A wrong passphrase takes equally long for every name, whether it has a costly hash, the cheap
// one of a random passphrase, or none.
bool IsPassphraseOf(const std::string& hash, std::string_view passphrase) {
  const bool is_costly =
      !hash.empty() && crypto_pwhash_str_needs_rehash(hash.c_str(), crypto_pwhash_OPSLIMIT_INTERACTIVE,
                                                      crypto_pwhash_MEMLIMIT_INTERACTIVE) != 1;
  PassphraseForms forms(passphrase);
  return std::ranges::any_of(forms.All(/*with_rare=*/false), [&](const std::string& form) {
    if (!is_costly) HashOfPassphrase(form).IgnoreError();
    return !hash.empty() && crypto_pwhash_str_verify(hash.c_str(), form.data(), form.size()) == 0;
  });
}

std::string NewStamp() {
  return ToHex(Secret<16>::Random().view());
}

absl::Status CheckClerkName(const std::string& name) {
  const bool is_plain = Visible(name) == name && absl::StripAsciiWhitespace(name) == name;
  if (is_plain && !name.empty() && name.size() <= kMaxClerkNameBytes) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("a name has 1 to {} bytes of UTF-8, without invisible characters or spaces at its ends",
                  kMaxClerkNameBytes));
}

void WriteMember(const StaffMember& one, Writer& out) {
  out.U8(one.actor.kind == Actor::Kind::kClerk ? 0 : one.actor.kind == Actor::Kind::kAuditor ? 1 : 2);
  out.Vec8(one.actor.name).Vec8(one.actor.stamp).Vec8(one.hash).U32(one.tries).U64(one.tried_ms);
}

StaffMember ReadMember(Reader& in) {
  StaffMember one;
  const uint8_t role = in.U8("role");
  one.actor.kind = role == 0   ? Actor::Kind::kClerk
                   : role == 1 ? Actor::Kind::kAuditor
                               : Actor::Kind::kService;
  one.actor.name = in.Vec8("name");
  one.actor.stamp = in.Vec8("stamp");
  one.hash = in.Vec8("hash");
  one.tries = in.U32("tries");
  one.tried_ms = in.U64("time");
  return one;
}

// What was tampered with lets nobody in.
std::optional<StaffMember> MemberInRow(const VaultKey& key, const Statement& row) {
  const Bytes plain = key.Unseal(VaultKey::Sealed::kStaff, row.Integer(0), row.Blob(1)).value_or("");
  Reader in(plain, "clerk of the vault");
  StaffMember one = ReadMember(in);
  one.actor.office = OfficeId(in.U64("office"));
  one.actor.is_exempt = in.U8("is exempt") != 0;
  one.is_removed = in.U8("is removed") != 0;
  one.subject = in.Vec16("subject");
  one.rights = absl::StrSplit(std::string(in.Vec8("rights")), ' ', absl::SkipEmpty());
  if (const auto quota = one.rights.lower_bound(std::string(kQuotaAmongRights));
      quota != one.rights.end() && quota->starts_with(kQuotaAmongRights))
    one.quota = std::stoul(one.rights.extract(quota).value().substr(kQuotaAmongRights.size()));
  one.actor.prints_anywhere = one.rights.contains("print_anywhere");
  one.actor.is_supervisor = one.actor.kind == Actor::Kind::kClerk && one.rights.erase(kSupervises) > 0;
  return in.ExpectEnd().ok() ? std::optional(std::move(one)) : std::nullopt;
}

std::string StoredRightsOf(const StaffMember& member) {
  if (member.actor.is_supervisor) return kSupervises;
  return absl::StrJoin(member.rights, " ") +
         (member.quota == 0 ? "" : fmt::format(" {}{}", kQuotaAmongRights, member.quota));
}

uint64_t SessionRow(const VaultWithSearch& vault, std::string_view token) {
  return vault.key().NumberHash(fmt::format("session {}", token));
}

}  // namespace

std::string RandomPassphrase() {
  constexpr std::string_view kLetters = "abcdefghjkmnpqrstuvwxyz23456789";
  std::string text;
  for (int i = 1; i < 25; ++i) text += i % 5 == 0 ? '-' : kLetters[randombytes_uniform(kLetters.size())];
  return text;
}

absl::Status CheckHasPassphrase(const StaffMember& member) {
  if (member.actor.kind != Actor::Kind::kService && member.subject.empty()) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError(
                        "this name has no passphrase: it logs in with a token, or by the provider"),
                    "no_passphrase");
}

absl::StatusOr<bool> HasClerks(const std::string& place) {
  // An empty file is being made, and opening it could get in the way.
  std::error_code none;
  if (!IsDatabaseUrl(place) && (std::filesystem::file_size(place, none) == 0 || none)) return false;
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> database, OpenDatabase(place, /*create=*/false));
  return Settings(*database).Has("staff");
}

Staff::Staff(VaultWithSearch& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<bool> IsShared(const std::string& place) {
  if (IsDatabaseUrl(place)) return true;
  if (std::error_code none; std::filesystem::file_size(place, none) == 0 || none) return false;
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> database, OpenDatabase(place, /*create=*/false));
  ASSIGN_OR_RETURN(const uint64_t format, database->Format());
  return format >= kSharedFormat;
}

absl::StatusOr<bool> Staff::HasTable() {
  return vault_.log().IsIndexed();
}

absl::StatusOr<std::vector<StaffMember>> Staff::ReadSetting() {
  std::vector<StaffMember> all;
  ASSIGN_OR_RETURN(const Bytes plain, vault_.storage().SealedSetting("staff", VaultKey::Sealed::kStaff));
  Reader in(plain, "clerks of the vault");
  while (in.ok() && in.remaining() > 0) all.push_back(ReadMember(in));
  RETURN_IF_ERROR(in.ExpectEnd());
  return all;
}

absl::Status Staff::MoveToTable() {
  ASSIGN_OR_RETURN(const std::vector<StaffMember> all, ReadSetting());
  for (const StaffMember& one : all) RETURN_IF_ERROR(Store(one));
  return all.empty() ? absl::OkStatus() : RequireLogIn();
}

absl::Status Staff::RequireLogIn() {
  RETURN_IF_ERROR(BeginSharing(vault_));
  return Settings(database_).Set("staff", vault_.key().Seal(VaultKey::Sealed::kStaff, 0, ""));
}

uint64_t Staff::RowOf(const std::string& name) const {
  return vault_.key().NumberHash("staff " + absl::AsciiStrToLower(name));
}

absl::StatusOr<std::vector<StaffMember>> Staff::Members(bool only_services) {
  ASSIGN_OR_RETURN(const bool has_table, HasTable());
  if (!has_table) return only_services ? std::vector<StaffMember>() : ReadSetting();
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT name, sealed FROM staff WHERE is_service >= ?"));
  get.Bind(0, uint64_t{only_services});
  std::vector<StaffMember> all;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    if (std::optional<StaffMember> one = MemberInRow(vault_.key(), get)) all.push_back(*std::move(one));
  }
  std::ranges::sort(all, {}, [](const StaffMember& one) -> const std::string& { return one.actor.name; });
  return all;
}

absl::StatusOr<std::optional<StaffMember>> Staff::ReadRow(std::optional<uint64_t> row) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kStaffMember));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, row).Step());
  return found ? MemberInRow(vault_.key(), get) : std::nullopt;
}

absl::StatusOr<std::optional<StaffMember>> Staff::Find(const std::string& name) {
  ASSIGN_OR_RETURN(const bool has_table, HasTable());
  if (has_table) return ReadRow(RowOf(name));
  ASSIGN_OR_RETURN(std::vector<StaffMember> all, ReadSetting());
  for (StaffMember& one : all) {
    if (absl::EqualsIgnoreCase(one.actor.name, name)) return std::move(one);
  }
  return std::nullopt;
}

absl::Status Staff::Store(const StaffMember& member) {
  const bool stays = !member.hash.empty() || !member.subject.empty();
  Writer out;
  ASSIGN_OR_RETURN(const bool has_table, HasTable());
  if (!has_table) {
    ASSIGN_OR_RETURN(std::vector<StaffMember> all, ReadSetting());
    auto place =
        std::ranges::find(all, member.actor.name, [](const StaffMember& one) { return one.actor.name; });
    if (place != all.end()) place = all.erase(place);
    if (stays) all.insert(place, member);
    for (const StaffMember& one : all) WriteMember(one, out);
    return vault_.storage().SetSealedSetting("staff", VaultKey::Sealed::kStaff, out.bytes());
  }
  WriteMember(member, out);
  out.U64(member.actor.office.value())
      .U8(member.actor.is_exempt ? 1 : 0)
      .U8(member.is_removed ? 1 : 0)
      .Vec16(member.subject)
      .Vec8(StoredRightsOf(member));
  const uint64_t row = RowOf(member.actor.name);
  if (!stays) return database_.Run("DELETE FROM staff WHERE name = ?", row);
  const Bytes sealed = vault_.key().Seal(VaultKey::Sealed::kStaff, row, out.bytes());
  return database_.Run(
      "INSERT INTO staff VALUES (?, ?, ?) ON CONFLICT (name) DO UPDATE SET sealed = excluded.sealed", row,
      uint64_t{member.actor.kind == Actor::Kind::kService}, sealed);
}

absl::Status Staff::CheckRoom(bool for_service, size_t more) {
  ASSIGN_OR_RETURN(const std::vector<StaffMember> in_setting, ReadSetting());
  if (for_service || in_setting.size() + more > kMostInSetting) RETURN_IF_ERROR(BeginSharing(vault_));
  ASSIGN_OR_RETURN(Statement count, database_.Use("SELECT count(*) FROM staff WHERE is_service = ?"));
  RETURN_IF_ERROR(count.Bind(0, uint64_t{for_service}).Step().status());
  if (count.Integer(0) + more <= (for_service ? kMostTokens : kMostClerks)) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("a vault has at most {} clerks and auditors, and {} tokens", kMostClerks, kMostTokens));
}

absl::Status Staff::CheckNewName(const std::string& name) {
  RETURN_IF_ERROR(CheckClerkName(name));
  ASSIGN_OR_RETURN(const std::optional<StaffMember> same, Find(name));
  return same ? WithReason(absl::AlreadyExistsError("somebody has this name already: choose another, or end "
                                                    "that log-in with `symbolon clerk remove`"),
                           "name_taken")
              : absl::OkStatus();
}

absl::Status Staff::Insert(StaffMember member) {
  Actor& actor = member.actor;
  if (actor.kind == Actor::Kind::kAuditor && actor.office != kWholeAgency)
    return absl::InvalidArgumentError("an auditor reads the log of all offices, and belongs to none");
  ASSIGN_OR_RETURN(const bool may_add, Offices(vault_).IsWithin(actor.office, vault_.log().office()));
  if (!may_add) return CheckIsStateWide(vault_.log().actor());
  RETURN_IF_ERROR(CheckNewName(actor.name));
  if (actor.is_supervisor) {
    RETURN_IF_ERROR(RequireLogIn());
    RETURN_IF_ERROR(RefuseOlderPrograms(database_));  // They cannot read a supervisor's requests.
  }
  actor.stamp = NewStamp();
  if (member.subject.empty()) RETURN_IF_ERROR(StaffRemovals(vault_).NoteAdded(actor.name));
  RETURN_IF_ERROR(StaffRemovals(vault_).NoteAdded(StaffRemovals::PassphraseTrackingKey(actor.name)));
  RETURN_IF_ERROR(Store(member));
  RETURN_IF_ERROR(RaiseFormat(database_, kFormatWithClerks));
  ASSIGN_OR_RETURN(const bool has_table, HasTable());
  if (has_table && actor.kind != Actor::Kind::kService) RETURN_IF_ERROR(RequireLogIn());
  ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault_).Get(actor.office));
  // Such a token counts as a second person, so the auditor must notice it like a new clerk.
  const char* const may_approve = member.rights.contains("approve") ? ", may approve" : "";
  return vault_.log().Add(
      {Act::kAddClerk,
       {},
       fmt::format("{}{}{} ({}){}", actor.name, office.id == kWholeAgency ? "" : ", ", office.code,
                   actor.is_supervisor ? "supervisor" : KindName(actor.kind), may_approve)});
}

absl::StatusOr<StaffMember> Staff::Get(const std::string& name) {
  ASSIGN_OR_RETURN(std::optional<StaffMember> found, Find(name));
  if (!found) return absl::NotFoundError("no clerk has this name: see `symbolon clerk list`");
  return *std::move(found);
}

absl::Status Staff::Change(const std::string& name, const std::function<absl::Status(StaffMember&)>& change) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  ASSIGN_OR_RETURN(StaffMember found, Get(name));
  RETURN_IF_ERROR(change(found));
  RETURN_IF_ERROR(Store(found));
  return transaction.Commit();
}

absl::Status Staff::Add(const Actor& person, std::string_view passphrase) {
  ASSIGN_OR_RETURN(std::string hash, HashOfPassphrase(PassphraseForms(passphrase).words()));
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(CheckRoom(/*for_service=*/false, 1));
  RETURN_IF_ERROR(Insert({person, std::move(hash)}));
  return transaction.Commit();
}

absl::Status Staff::AddMany(const std::vector<Actor>& people,
                            const std::function<absl::Status(const std::vector<std::string>&)>& keep) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(CheckRoom(/*for_service=*/false, people.size()));
  std::vector<std::string> passphrases;
  for (const Actor& person : people) {
    ASSIGN_OR_RETURN(std::string hash,
                     HashOfPassphrase(passphrases.emplace_back(RandomPassphrase()), /*is_random=*/true));
    RETURN_IF_ERROR(
        Annotate(Insert({person, std::move(hash)}), Visible(person.name.substr(0, kMaxClerkNameBytes))));
  }
  RETURN_IF_ERROR(keep(passphrases));
  return transaction.Commit();
}

absl::StatusOr<std::string> Staff::AddService(Actor service, std::set<std::string> rights, uint32_t quota) {
  std::string token = ToHex(Secret<32>::Random().view());
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(CheckRoom(/*for_service=*/true, 1));
  RETURN_IF_ERROR(Insert({.actor = std::move(service),
                          .hash = Bytes(View(Sha256(token))),
                          .rights = std::move(rights),
                          .quota = quota}));
  RETURN_IF_ERROR(transaction.Commit());
  return token;
}

absl::Status Staff::UseQuota(const Actor& service, uint64_t queries, uint64_t now_ms) {
  constexpr uint64_t kMsInDay = 86'400'000;
  ASSIGN_OR_RETURN(const StaffMember member, Get(service.name));
  // The setting has the day in its upper half, and that day's queries in the lower one.
  const std::string setting = fmt::format("queries {}", RowOf(service.name));
  const uint64_t today = now_ms / kMsInDay;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> stored, Settings(database_).Number(setting));
  const uint64_t used = stored && *stored >> 32 == today ? *stored & UINT32_MAX : 0;
  if (used + queries <= member.quota) return Settings(database_).Set(setting, today << 32 | (used + queries));
  const absl::Status used_up = absl::ResourceExhaustedError(
      fmt::format("this token may ask about {} passports a day, and has {} left until midnight UTC",
                  member.quota, member.quota - std::min<uint64_t>(used, member.quota)));
  return WithRetryAfter(WithReason(used_up, "quota_used_up"), (kMsInDay - now_ms % kMsInDay + 999) / 1000);
}

absl::Status Staff::Remove(const std::string& name) {
  return Change(name, [&](StaffMember& one) -> absl::Status {
    RETURN_IF_ERROR(StaffRemovals(vault_).NoteRemoved(one.actor.name));
    RETURN_IF_ERROR(Drafts(vault_, one.actor).RemoveAll());
    one.hash.clear();
    one.is_removed = true;
    return vault_.log().Add({Act::kRemoveClerk, {}, one.actor.name});
  });
}

absl::Status Staff::Move(const std::string& name, OfficeId to) {
  return Change(name, [&](StaffMember& one) -> absl::Status {
    RETURN_IF_ERROR(CheckHasPassphrase(one));
    if (one.actor.kind == Actor::Kind::kAuditor)
      return absl::InvalidArgumentError("an auditor reads the log of all offices, and belongs to none");
    std::vector<std::string> codes;
    for (const OfficeId id : {one.actor.office, to}) {
      ASSIGN_OR_RETURN(const bool is_within, Offices(vault_).IsWithin(id, vault_.log().office()));
      if (!is_within) return CheckIsStateWide(vault_.log().actor());
      ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault_).Get(id));
      codes.push_back(id == kWholeAgency ? "*" : office.code);
    }
    if (one.actor.office == to) return absl::OkStatus();
    // A restored database would let the clerk into the former office again.
    RETURN_IF_ERROR(StaffRemovals(vault_).NoteRemoved(StaffRemovals::PassphraseTrackingKey(one.actor.name)));
    RETURN_IF_ERROR(Drafts(vault_, one.actor).RemoveAll());
    one.actor.office = to;
    one.actor.stamp = NewStamp();
    return vault_.log().Add(
        {Act::kMoveClerk, {}, fmt::format("{}: {} → {}", one.actor.name, codes[0], codes[1])});
  });
}

absl::Status Staff::Readmit(const std::string& name) {
  return Change(name, [&](StaffMember& one) {
    if (!one.is_removed) return absl::FailedPreconditionError("this person was not removed");
    one.subject.clear();
    return vault_.log().Add({Act::kAddClerk, {}, one.actor.name});
  });
}

absl::Status Staff::SetPassphrase(const std::string& name, std::string_view passphrase) {
  ASSIGN_OR_RETURN(const std::string hash, HashOfPassphrase(PassphraseForms(passphrase).words()));
  return Change(name, [&](StaffMember& one) -> absl::Status {
    RETURN_IF_ERROR(CheckHasPassphrase(one));
    RETURN_IF_ERROR(StaffRemovals(vault_).NoteRemoved(StaffRemovals::PassphraseTrackingKey(one.actor.name)));
    one = {one.actor, hash};
    one.actor.stamp = NewStamp();
    return vault_.log().Add({Act::kSetPassphrase, {}, one.actor.name});
  });
}

absl::StatusOr<std::vector<Actor>> Staff::List() {
  ASSIGN_OR_RETURN(std::vector<StaffMember> all, Members());
  std::vector<Actor> actors;
  for (StaffMember& one : all) {
    if (!one.is_removed) actors.push_back(std::move(one.actor));
  }
  return actors;
}

// Only the subject is stable at a provider. So a person keeps the name of the first log-in.
absl::StatusOr<Actor> Staff::Admit(Actor person, const std::string& subject) {
  const OfficeLog::As as(vault_.log(), {{Actor::Kind::kConnector, "OpenID provider"}});
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(RequireLogIn());
  const std::string setting = fmt::format("subject {}", vault_.key().NumberHash("subject " + subject));
  ASSIGN_OR_RETURN(const std::optional<uint64_t> row, Settings(database_).Number(setting));
  ASSIGN_OR_RETURN(const std::optional<StaffMember> earlier, ReadRow(row));
  if (earlier && earlier->subject == subject) person.name = earlier->actor.name;
  ASSIGN_OR_RETURN(std::optional<StaffMember> known, Find(person.name));
  ASSIGN_OR_RETURN(const bool was_removed, known ? false : StaffRemovals(vault_).TakeRemoval(person.name));
  if (was_removed) {
    RETURN_IF_ERROR(Store(known.emplace(StaffMember{person, "", subject, {}, /*is_removed=*/true})));
    RETURN_IF_ERROR(Settings(database_).Set(setting, RowOf(person.name)));
    RETURN_IF_ERROR(transaction.Commit());
  }
  if (known && (known->subject != subject || known->is_removed)) {
    return WithReason(
        absl::UnauthenticatedError(known->is_removed
                                       ? "this name was removed from the vault (symbolon clerk readmit)"
                                       : "somebody else has this name in the vault (symbolon clerk remove)"),
        "not_admitted");
  }
  if (!known || known->actor.kind != person.kind || known->actor.office != person.office ||
      known->actor.is_supervisor != person.is_supervisor) {
    RETURN_IF_ERROR(known ? Store({known->actor}) : CheckRoom(/*for_service=*/false, 1));
    RETURN_IF_ERROR(Insert({person, "", subject}));
    RETURN_IF_ERROR(Settings(database_).Set(setting, RowOf(person.name)));
    ASSIGN_OR_RETURN(known, Find(person.name));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return known.value_or(StaffMember()).actor;
}

// A try counts before it is judged: neither a kill nor many tries at once get past the limit.
absl::StatusOr<Actor> Staff::LogIn(const std::string& name, std::string_view passphrase, uint64_t now_ms) {
  const OfficeLog::As as(vault_.log(), {SystemUser()});
  absl::Status wrong =
      WithReason(absl::UnauthenticatedError("the name or the passphrase is wrong"), "wrong_login");
  StaffMember tried;
  absl::Status counted = Change(name, [&](StaffMember& one) {
    if (one.actor.kind == Actor::Kind::kService || one.hash.empty()) return absl::NotFoundError("");
    if (now_ms >= one.tried_ms + kShutOutMs) one.tries = 0;
    if (one.tries >= kMostWrongTries) {
      return WithReason(
          absl::UnauthenticatedError(fmt::format(
              "too many wrong passphrases: wait {} minutes, or get a new one (symbolon clerk passphrase)",
              kShutOutMs / 60'000)),
          "shut_out");
    }
    ++one.tries;
    one.tried_ms = now_ms;
    tried = one;
    return absl::OkStatus();
  });
  if (!counted.ok() && !absl::IsNotFound(counted)) return counted;
  if (!IsPassphraseOf(tried.hash, passphrase)) {
    if (tried.tries == kMostWrongTries)
      RETURN_IF_ERROR(vault_.log().Note({Act::kLockOut, {}, tried.actor.name}));
    return wrong;
  }
  RETURN_IF_ERROR(Change(name, [](StaffMember& one) {
    one.tries = 0;
    return absl::OkStatus();
  }));
  RETURN_IF_ERROR(CheckLogIn(tried.actor));
  return tried.actor;
}

absl::StatusOr<std::string> Staff::OfficeCodeOf(const std::string& name) {
  ASSIGN_OR_RETURN(const bool has_offices, HasTable());
  ASSIGN_OR_RETURN(const std::optional<StaffMember> found, has_offices ? Find(name) : std::nullopt);
  ASSIGN_OR_RETURN(const OfficeEntry office, Offices(vault_).Get(found ? found->actor.office : kWholeAgency));
  return office.code;
}

absl::StatusOr<bool> Staff::HasValidLogIn(const Actor& actor) {
  ASSIGN_OR_RETURN(const std::optional<StaffMember> found, Find(actor.name));
  return found && found->actor.stamp == actor.stamp && !found->is_removed;
}

absl::Status Staff::CheckLogIn(const Actor& actor) {
  ASSIGN_OR_RETURN(const bool is_here, actor.stamp.empty() ? true : HasValidLogIn(actor));
  return is_here ? absl::OkStatus() : LogInNeeded("this log-in has ended");
}

absl::StatusOr<Bytes> Staff::ReadSession(std::string_view token) {
  const uint64_t row = SessionRow(vault_, token);
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kSession));
  ASSIGN_OR_RETURN(const bool found, get.Bind(0, row).Step());
  return found ? vault_.key().Unseal(VaultKey::Sealed::kSession, row, get.Blob(0)).value_or("") : "";
}

absl::Status Staff::StoreSession(std::string_view token, ByteView session, uint64_t until_ms) {
  const uint64_t row = SessionRow(vault_, token);
  return database_.Run(
      "INSERT INTO sessions VALUES (?, ?, ?) ON CONFLICT (token) DO UPDATE SET sealed = excluded.sealed", row,
      until_ms, vault_.key().Seal(VaultKey::Sealed::kSession, row, session));
}

absl::Status Staff::RemoveSession(std::string_view token) {
  return database_.Run("DELETE FROM sessions WHERE token = ?", SessionRow(vault_, token));
}

absl::Status Staff::RemoveOldSessions(uint64_t now_ms) {
  return database_.Run("DELETE FROM sessions WHERE until <= ?", now_ms);
}

void Staff::ExpectLogIn(const Actor& actor) {
  if (!actor.stamp.empty()) database_.Expect(sql::kStaffMember, RowOf(actor.name));
}

void Staff::ExpectSession(std::string_view token) {
  database_.Expect(sql::kSession, SessionRow(vault_, token));
}

absl::Status RemoveAllSessions(Database& database) {
  return database.Run("DELETE FROM sessions");
}

}  // namespace symbolon::office
