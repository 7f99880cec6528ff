#include "office/vault/approvals/approvals.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/duplicate_requests.h"
#include "office/vault/approvals/lapse_forecast.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/approvals/request_encoding.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/approvals/request_text.h"
#include "office/vault/approvals/table_approval.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/publications.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/staff/keyed_acts.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {
namespace {

// Release 0.4.0 counted the rows that a clerk had decided, but named no objections. Since then, only a new record
// can count as decided without naming one, and its first line tells the releases apart.
bool PredatesObjections(const Intent& asked, const Intent& now) {
  if (asked.act != Act::kPublish || HasLine(asked, kOverrideLine) || now.shown.empty()) return false;
  return !HasLine(asked, kValuesLine) || asked.shown[0] != now.shown[0];
}

// The content of a table's intent begins with the hash of its file. An undoing names its publication in the first line.
bool HaveOneSubject(const Intent& one, const Intent& other) {
  const auto subject = [](const Intent& intent) {
    if (!intent.content.empty()) return intent.content.substr(0, std::tuple_size_v<Digest>);
    return intent.shown.empty() ? "" : intent.shown[0];
  };
  return one.act == other.act && subject(one) == subject(other);
}

}  // namespace

Approvals::Approvals(VaultWithSearch& vault, uint64_t now_ms)
    : vault_(vault), database_(vault.storage().database()), now_ms_(now_ms) {}

absl::StatusOr<StoredRules> Approvals::AllRules() {
  ASSIGN_OR_RETURN(const Bytes plain, vault_.storage().SealedSetting("rules", VaultKey::Sealed::kRules));
  if (plain.empty()) return StoredRules();
  Reader in(plain, "rules of the vault");
  StoredRules rules{ReadCounts(in)};
  if (in.ok() && in.remaining() > 0) rules.exempting_unnamed = ReadCounts(in);
  RETURN_IF_ERROR(in.ExpectEnd());
  return rules;
}

absl::StatusOr<ApprovalRules> Approvals::Rules() {
  ASSIGN_OR_RETURN(StoredRules rules, AllRules());
  if (vault_.log().actor().is_unnamed_token)
    std::erase_if(rules.all, [&](const auto& rule) { return rules.exempting_unnamed.contains(rule.first); });
  return std::move(rules.all);
}

absl::Status Approvals::SetRule(Act act, std::optional<uint64_t> above, bool exempts_unnamed) {
  if (!MayNeedApproval(act)) return absl::InvalidArgumentError("no approval can be demanded for this act");
  RETURN_IF_ERROR(CheckIsStateWide(vault_.log().actor()));
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const std::vector<Actor> staff, Staff(vault_).List());
  if (above && std::ranges::count(staff, Actor::Kind::kClerk, &Actor::kind) < 2)
    return absl::FailedPreconditionError("an approval takes two clerks: add them first (symbolon clerk add)");
  ASSIGN_OR_RETURN(StoredRules rules, AllRules());
  rules.all.erase(act);
  rules.exempting_unnamed.erase(act);
  if (above) rules.all[act] = *above;
  if (above && exempts_unnamed) rules.exempting_unnamed[act] = *above;
  if (above && act == Act::kUnrestrict) RETURN_IF_ERROR(RefuseOlderPrograms(database_));
  Writer out;
  WriteCounts(out, rules.all);
  if (!rules.exempting_unnamed.empty()) WriteCounts(out, rules.exempting_unnamed);
  RETURN_IF_ERROR(vault_.storage().SetSealedSetting("rules", VaultKey::Sealed::kRules, out.bytes()));
  const std::string rule =
      above ? fmt::format("above {}{}", *above, exempts_unnamed ? ", except for unnamed tokens" : "") : "off";
  RETURN_IF_ERROR(vault_.log().Add({Act::kSetRule, {}, fmt::format("{} {}", ActName(act), rule)}));
  return transaction.Commit();
}

absl::Status Approvals::Store(const ApprovalRequest& request) {
  Writer out;
  out.U64(request.time_ms).Vec32(request.approver.name).Vec32(request.approver.stamp);
  Bytes plain = out.Raw(EncodeAsked(request.asker, request.why, request.intent)).Take();
  const WipeOnExit wipe(plain);
  const Bytes sealed = vault_.key().Seal(VaultKey::Sealed::kRequest, request.number, plain);
  return database_.Run(
      "INSERT INTO requests VALUES (?, ?, ?) ON CONFLICT (line) DO UPDATE SET sealed = excluded.sealed",
      request.number, request.time_ms + kRequestLastsMs, sealed);
}

absl::Status Approvals::Delete(uint64_t number) {
  RETURN_IF_ERROR(DestroyDraftOfRequest(database_, number));
  return DeleteRequest(database_, number);
}

absl::Status Approvals::Lapse(uint64_t number, std::string_view why) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const bool waits, database_.HasRow("SELECT 1 FROM requests WHERE line = ?", number));
  if (waits) RETURN_IF_ERROR(RequestEndings(vault_).End(number, why));
  return transaction.Commit();
}

std::string Approvals::TallyName(Act act) const {
  const OfficeId office = vault_.log().office();
  return office == kWholeAgency ? std::string(ActName(act)) : fmt::format("{} {}", ActName(act), office);
}

// Returns whether one is restricted.
absl::StatusOr<bool> Approvals::CheckRecords(const Intent& intent) {
  bool is_restricted = intent.is_restricted;
  if (HasWholeVault(vault_.log().actor())) return is_restricted;
  ASSIGN_OR_RETURN(const OfficePolicy policy, Offices(vault_).Policy());
  const bool hands_out = intent.act == Act::kPrint || intent.act == Act::kExport;
  for (const RecordId id : intent.records.First(SIZE_MAX)) {
    if (absl::Status may = vault_.records().CheckMayChange(id);
        ReasonOf(may) != kReasonOtherOffice || !hands_out) {
      RETURN_IF_ERROR(may);
    } else if (!MayHandOutAnywhere(vault_.log().actor(), policy)) {
      return OutsideJurisdiction("hand it out");
    }
    if (is_restricted || vault_.log().office() == kWholeAgency) continue;
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(id);
    is_restricted = held.ok() && IsRestricted(*held);
  }
  return is_restricted;
}

absl::StatusOr<ApprovalState> Approvals::ReadState() {
  ApprovalState state;
  ASSIGN_OR_RETURN(state.rules, Rules());
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kTally));
  for (const auto& [act, above] : state.rules) {
    const std::string name = TallyName(act);
    RETURN_IF_ERROR(get.Restart().Bind(0, ByteView(name)).Bind(1, now_ms_).Step().status());
    state.counted[act] = get.Integer(0);
  }
  return state;
}

// Before the deed and in the transaction of the decision, so that two commands cannot both take what is left.
absl::Status Approvals::Count(const Intent& intent) {
  ASSIGN_OR_RETURN(const ApprovalRules rules, Rules());
  RETURN_IF_ERROR(database_.Run("DELETE FROM tally WHERE until <= ?", now_ms_));
  for (const auto& [act, count] : intent.counts) {
    if (count == 0 || !rules.contains(act)) continue;
    RETURN_IF_ERROR(database_.Run("INSERT INTO tally VALUES (?, ?, ?)", TallyName(act),
                                  now_ms_ + kApprovalWindowMs, count));
  }
  return absl::OkStatus();
}

absl::StatusOr<uint64_t> Approvals::Ask(const Intent& intent, const std::vector<ApprovalRequest>& waiting,
                                        const std::string& why) {
  OfficeLog& log = vault_.log();
  const auto is_own = [&](const ApprovalRequest& one) { return one.asker.stamp == log.actor().stamp; };
  if (static_cast<size_t>(std::ranges::count_if(waiting, is_own)) >= kMostRequestsOfAClerk) {
    return absl::FailedPreconditionError(
        fmt::format("not done: {}, and {} of your requests wait already (symbolon clerk requests)", why,
                    kMostRequestsOfAClerk));
  }
  ASSIGN_OR_RETURN(const uint64_t number, log.Append({Act::kRequest, intent.records, intent.CountsText()}));
  RETURN_IF_ERROR(Store({number, now_ms_, log.actor(), log.why(), intent}));
  RETURN_IF_ERROR(log.Tie(number, intent.records));
  return number;
}

absl::Status Approvals::CheckIsNamed(const std::string& otherwise) {
  RETURN_IF_ERROR(vault_.log().CheckMayChange());
  const Actor actor = vault_.log().actor();
  const bool is_named = actor.kind == Actor::Kind::kClerk || actor.kind == Actor::Kind::kService;
  return is_named ? Staff(vault_).CheckLogIn(actor) : LogInNeeded(otherwise);
}

// No rule counts such an intent, and it settles no request. So it needs no transaction.
absl::StatusOr<bool> Approvals::IsUnregulated(const Intent& intent) {
  ASSIGN_OR_RETURN(const ApprovalRules rules, Rules());
  for (const auto& [act, count] : intent.counts) {
    if (count > 0 && rules.contains(act)) return false;
  }
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kRequests));
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return true;
    Bytes plain = vault_.key().Unseal(VaultKey::Sealed::kRequest, get.Integer(0), get.Blob(1)).value_or("");
    const WipeOnExit wipe(plain);
    const absl::StatusOr<ApprovalRequest> request = DecodeRequest(get.Integer(0), plain);
    if (!request.ok() || get.Integer(2) <= now_ms_ ||
        (request->intent.act == intent.act && request->asker.stamp == vault_.log().actor().stamp))
      return false;
  }
}

static auto FindApprovalOfTable(const std::vector<ApprovalRequest>& all, const Intent& intent,
                                const OfficeLog& log) {
  return std::ranges::find_if(all, [&](const ApprovalRequest& one) {
    return !one.approver.name.empty() &&
           EncodeAsked(one.asker, one.why, {}) == EncodeAsked(log.actor(), log.why(), {}) &&
           IsPartOfTable(intent, one.intent);
  });
}

absl::StatusOr<bool> Approvals::CoverTable(const Intent& intent) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const std::vector<ApprovalRequest> all, LoadFirst());
  RETURN_IF_ERROR(transaction.Commit());
  return FindApprovalOfTable(all, intent, vault_.log()) != all.end();
}

// What an interrupted act has left is another intent. If the old approval does not cover it, that is of no further use.
absl::Status Approvals::DeleteIfResumed(const ApprovalRequest& request, const Intent& intent) {
  if (request.approver.name.empty() || request.asker.stamp != vault_.log().actor().stamp ||
      !HaveOneSubject(request.intent, intent))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool is_begun, IsBegun(vault_, request.number));
  return is_begun ? Delete(request.number) : absl::OkStatus();
}

absl::Status Approvals::Permit(const Intent& wanted, std::optional<KeyedAct> keyed) {
  OfficeLog& log = vault_.log();
  log.SetApproval("", 0);
  // The clerk may have been removed while the command waited for its turn.
  RETURN_IF_ERROR(Staff(vault_).CheckLogIn(log.actor()));
  Intent intent = wanted;
  ASSIGN_OR_RETURN(intent.is_restricted, CheckRecords(wanted));
  if (intent.is_restricted && log.actor().is_visiting) return OnlyItsOwnOffice();
  ASSIGN_OR_RETURN(Authorization allowed, Authorize(intent, log.actor(), {}));
  if (allowed.kind == Authorization::kExempt) return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool is_unregulated, IsUnregulated(intent));
  if (is_unregulated) return AskBeforeLapse(vault_, intent);
  const ReadScope reads(database_);
  ExpectPermission(vault_, log.actor());
  Settings(database_).Expect({kFirstUpgrade});
  database_.Expect(sql::kOldRequests, now_ms_);
  ASSIGN_OR_RETURN(const ApprovalRules rules, Rules());
  for (const auto& [act, above] : rules) database_.Expect(sql::kTally, TallyName(act), now_ms_);
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const std::vector<ApprovalRequest> all, LoadFirst());
  ASSIGN_OR_RETURN(const auto upgraded_at, Settings(database_).Number(kFirstUpgrade));
  const auto same = std::ranges::find_if(all, [&](const ApprovalRequest& one) {
    // Most requests differ here already, which saves copying and encoding a large intent for each of them.
    if (one.intent.act != intent.act || one.intent.content != intent.content) return false;
    // A request keeps the meaning that it had in its release. Those of 0.3.0 show neither a period nor all values.
    std::vector<std::string_view> unknown;
    if (one.number <= upgraded_at) unknown = {kKeepYearsLine, kValuesLine, kOverrideLine};
    if (PredatesObjections(one.intent, intent)) unknown.push_back(kOverrideLine);
    return EncodeAsked(one.asker, one.why, BindingOf(one.intent, unknown)) ==
           EncodeAsked(log.actor(), log.why(), BindingOf(intent, unknown));
  });
  ASSIGN_OR_RETURN(ApprovalState state, ReadState());
  state.is_approved = same != all.end() && !same->approver.name.empty();
  ASSIGN_OR_RETURN(allowed, Authorize(intent, log.actor(), state));
  auto used = state.is_approved ? same : all.end();
  // A part that needs no approval must not use up that of the whole.
  if (allowed.kind == Authorization::kMustAsk) {
    used = FindApprovalOfTable(all, intent, log);
  }
  for (auto one = all.begin(); one != all.end(); ++one) {
    if (one != same && one != used) RETURN_IF_ERROR(DeleteIfResumed(*one, intent));
  }
  if (allowed.kind != Authorization::kMustAsk || used != all.end()) {
    RETURN_IF_ERROR(AskBeforeLapse(vault_, intent));
    if (same != all.end() && same != used)
      RETURN_IF_ERROR(RequestEndings(vault_).End(same->number, "not_needed"));
    if (used == all.end()) RETURN_IF_ERROR(Count(intent));
    if (used != all.end()) log.SetApproval(used->approver.name, used->number);
    return transaction.Commit();
  }
  // Such a request would lapse before any clerk saw it.
  ASSIGN_OR_RETURN(const bool has_ended, HasLostItsVersions(vault_, intent));
  if (has_ended)
    return WithReason(absl::FailedPreconditionError(
                          "nothing was changed, and no approval was requested: an attestation that you have "
                          "named is revoked already. `symbolon records show` prints its record's status"),
                      "revoked");
  const std::string& broken = allowed.broken_rule;
  uint64_t number = same == all.end() ? 0 : same->number;
  if (number == 0) {
    RETURN_IF_ERROR(CheckOneRecordIsKept(vault_, intent, log.why(), all));
    ASSIGN_OR_RETURN(number, Ask(intent, all, broken));
  }
  if (keyed && intent.is_whole) {
    const bool makes_version = intent.act == Act::kCorrect || intent.act == Act::kReissue;
    RETURN_IF_ERROR(KeyedActs(vault_).AddAsked(*keyed, number, makes_version));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return WithReason(
      absl::FailedPreconditionError(fmt::format(
          "not done yet: {0}. Request {1} waits for `symbolon clerk approve {1}`{2}", broken, number,
          intent.is_whole ? ", which carries it out"
                          : ". Then run this command again, or `clerk finish` for one record")),
      "approval_needed");
}

absl::StatusOr<uint64_t> Approvals::Demand(const Intent& intent) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const std::vector<ApprovalRequest> all, LoadFirst());
  ASSIGN_OR_RETURN(const uint64_t number, Ask(intent, all, "a second clerk must approve this"));
  RETURN_IF_ERROR(transaction.Commit());
  return number;
}

absl::Status Approvals::Approve(uint64_t number) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(CheckIsNamed("only a clerk approves: log in with --clerk NAME"));
  ASSIGN_OR_RETURN(ApprovalRequest request, Load(number));
  request.approver = vault_.log().actor();
  if (request.approver.stamp == request.asker.stamp)
    return WithReason(
        absl::FailedPreconditionError("this is your own request: another clerk must approve it"),
        "own_request");
  RETURN_IF_ERROR(Store(request));
  RETURN_IF_ERROR(
      vault_.log().Add({Act::kApprove, request.intent.records, fmt::format("request {}", number)}));
  return transaction.Commit();
}

absl::Status Approvals::Reject(uint64_t number) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(CheckIsNamed("only a clerk rejects: log in with --clerk NAME"));
  ASSIGN_OR_RETURN(const ApprovalRequest request, Load(number));
  if (request.asker.stamp == vault_.log().actor().stamp) {
    RETURN_IF_ERROR(Delete(number));
  } else {
    RETURN_IF_ERROR(DeleteRequest(database_, number));
    RETURN_IF_ERROR(
        database_.Run("INSERT INTO lapsed VALUES (?, ?, ?)", number, now_ms_, ByteView("rejected")));
  }
  RETURN_IF_ERROR(
      vault_.log().Add({Act::kReject, request.intent.records, fmt::format("request {}", number)}));
  return transaction.Commit();
}

absl::Status HandOut(VaultWithSearch& vault, Act act, const std::vector<RecordId>& ids,
                     const std::string& form, ByteView content) {
  for (const RecordId id : ids) RETURN_IF_ERROR(vault.records().CheckMayShow(id));
  Intent intent = Intent::Of(act, ids);
  intent.shown = {form};
  intent.content = content;
  RETURN_IF_ERROR(Approvals(vault, NowMs()).Permit(intent));
  return StoreApproved(vault, vault.log().author().request, [&] {
    return vault.log().Note({act, intent.records, form});
  });
}

void ExpectPermission(VaultWithSearch& vault, const Actor& actor) {
  Staff(vault).ExpectLogIn(actor);
  Settings(vault.storage().database()).Expect({"offices", "rules"});
  vault.storage().database().Expect(sql::kRequests);
}

}  // namespace symbolon::office
