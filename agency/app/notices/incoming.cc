#include "app/notices/incoming.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "app/core/context.h"
#include "app/operations/records.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "office/admission/expired.h"
#include "office/notices/decisions.h"
#include "office/notices/outbox.h"
#include "office/notices/protection.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/offices/offices.h"

namespace symbolon::app {
namespace {

constexpr size_t kMostNoticesListed = 100;
// Enough for what a clerk has just registered. A periodic task compares the rest.
constexpr size_t kMostComparedInPassing = 10;

absl::Status OpenForNotice(Context& context, uint64_t notice) {
  return notice == 0 ? absl::InvalidArgumentError("NOTICE is required") : context.OpenVault();
}

// Asks the ledger about this notice, or about those that are due. What is known without it is shown all the same.
bool FollowPartners(Context& context, std::optional<uint64_t> notice = {}) {
  const absl::Status asked = [&]() -> absl::Status {
    office::Inbox inbox(context.vault(), NowMs());
    ASSIGN_OR_RETURN(const auto due, inbox.Due(0, 1));
    if (!notice && due.empty()) return absl::OkStatus();
    ASSIGN_OR_RETURN(const auto client, Connect(context.profile(), /*timeout_ms=*/5000));
    ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(context.profile(), *client));
    return notice ? inbox.FollowNow(*client, trust, {*notice}) : inbox.Follow(*client, trust);
  }();
  if (!asked.ok())
    context.options().warn("partners may have revoked a record since: " + std::string(asked.message()));
  return asked.ok();
}

absl::StatusOr<IncomingNotice> DescribeNotice(Context& context, const office::ShownNotice& shown,
                                              const std::map<RecordId, RecordView>& views) {
  const office::StoredNotice& stored = shown.notice;
  // A partner's event is no stored record, so it has no view.
  const identity::Record* event = shown.event ? &*shown.event : nullptr;
  if (stored.record) event = views.contains(*stored.record) ? &views.at(*stored.record).record : nullptr;
  std::vector<OfficeName> waits_at;
  for (const office::OfficeId id : shown.waits_at) {
    OfficeName& name = waits_at.emplace_back(OfficeName{"", context.profile().agency});
    if (id == office::kWholeAgency) continue;
    ASSIGN_OR_RETURN(const office::OfficeEntry entry, office::Offices(context.vault()).Get(id));
    name = {entry.code, entry.name};
  }
  return IncomingNotice{.notice = stored.id,
                        .time = TimeText(stored.time_ms),
                        .record_type = stored.type,
                        .partner = stored.record ? std::nullopt : std::optional(stored.partner),
                        .state = stored.status != "valid" ? stored.status
                                 : stored.is_corrected    ? "corrected"
                                                          : "new",
                        .waits = shown.waits,
                        .attributes = event == nullptr ? std::nullopt : std::optional(AttributesOf(*event)),
                        .passport = stored.passport,
                        .person = event == nullptr ? "" : office::NamesAndDates(*event),
                        .matched = shown.is_matched,
                        .waits_at = std::move(waits_at)};
}

// A reply has a page of each of five lists, so its cursor has a position in each. A list that has ended has none.
using ListPosition = std::optional<uint64_t>;
using NoticeCursor = std::array<ListPosition, 5>;

absl::StatusOr<NoticeCursor> ReadNoticeCursor(const std::string& text, bool all) {
  const std::string start = all ? "0.0.0.0.0" : "0..0.0.";
  const std::vector<std::string> parts = absl::StrSplit(text.empty() ? start : text, '.');
  NoticeCursor cursor;
  for (size_t i = 0; i < parts.size(); ++i) {
    int64_t after = 0;
    if (parts.size() != cursor.size() || (!parts[i].empty() && !absl::SimpleAtoi(parts[i], &after)) ||
        after < 0)
      return absl::InvalidArgumentError("after: give the `next` of the page before, unchanged");
    if (!parts[i].empty()) cursor[i] = after;
  }
  return cursor;
}

std::string NoticeCursorText(const NoticeCursor& cursor) {
  return absl::StrJoin(cursor, ".", [](std::string* text, const ListPosition& position) {
    if (position) *text += std::to_string(*position);
  });
}

absl::Status ListIncoming(Context& context, bool waiting, ListPosition& position, ListNotices::Reply& reply) {
  if (!position) return absl::OkStatus();
  ASSIGN_OR_RETURN(
      const auto page,
      office::NoticeDecisions(context.vault(), NowMs()).List(waiting, kMostNoticesListed, *position));
  const auto& all = page.items;
  std::vector<RecordId> ids;
  for (const office::ShownNotice& one : all) {
    if (one.notice.record) ids.push_back(*one.notice.record);
  }
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  for (const office::ShownNotice& one : all) {
    ASSIGN_OR_RETURN(reply.notices.emplace_back(), DescribeNotice(context, one, views));
  }
  position = page.next == 0 ? ListPosition() : page.next;
  reply.more |= waiting && position;
  return absl::OkStatus();
}

absl::Status ListOutgoing(Context& context, office::Dispatch::State state, const char* name,
                          ListPosition& position, ListNotices::Reply& reply) {
  if (!position) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto page,
                   office::Outbox(context.vault(), NowMs()).List(state, kMostNoticesListed, *position));
  const auto& all = page.items;
  std::vector<RecordId> ids(all.size());
  std::ranges::transform(all, ids.begin(), [](const auto& one) { return one.dispatch.record; });
  ASSIGN_OR_RETURN(const auto views, context.ViewById(ids, IfWithheld::kSkip));
  for (const auto& [dispatch, kind] : all) {
    OutgoingNotice one{.id = dispatch.record,
                       .partner = dispatch.partner,
                       .state = name,
                       .since = TimeText(dispatch.time_ms),
                       .kind = kind,
                       .may_have_left = dispatch.left != RecordId(),
                       .refusal = dispatch.answer == office::kNoticeReceived ? "" : dispatch.answer,
                       .problem = dispatch.problem,
                       .since_ms = dispatch.time_ms};
    if (views.contains(one.id)) {
      const RecordView& view = views.at(one.id);
      one.number = view.number_as_registered;
      one.record_type = view.record_type;
      one.restricted = view.restricted;
      one.attributes.emplace(view.attributes);
      one.person = office::NamesAndDates(view.record);
      ASSIGN_OR_RETURN(const office::Partner partner, office::FindPartner(context.vault(), one.partner));
      ASSIGN_OR_RETURN(const auto clearance, office::ClearanceOf(context.vault(), partner, view.record));
      one.needs_statement = clearance.NeedsStatementFor(partner);
    }
    reply.dispatches.push_back(std::move(one));
  }
  position = page.next == 0 ? ListPosition() : page.next;
  reply.more |= state == office::Dispatch::kWaits && position;
  return absl::OkStatus();
}

absl::Status ExportPresentation(office::Vault& vault, const office::StoredNotice& notice, const File& out) {
  if (notice.presentation.empty())
    return absl::FailedPreconditionError(
        "only a partner's notice has a presentation, and only until it is erased");
  RETURN_IF_ERROR(office::HandOut(vault, office::Act::kExport, {}, fmt::format("notice {}", notice.id)));
  return files::WriteFileAtomically(out, notice.presentation + '\n', 0600);
}

// A person who is there sees whose records these are.
absl::StatusOr<std::vector<RecordId>> SelectDeceased(Context& context,
                                                     const std::vector<AttestationNumber>& attestations) {
  office::VersionReader& records = context.vault().records();
  std::vector<RecordId> ids;
  for (const AttestationNumber one : std::set(attestations.begin(), attestations.end())) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, records.ByAttestation(one));
    ASSIGN_OR_RETURN(const office::Version version, id ? records.Get(*id) : office::Version());
    ASSIGN_OR_RETURN(ids.emplace_back(), IsExpired(version) && records.CheckMayShow(version.id).ok()
                                             ? version.id
                                             : RecordSelector{.attestation = {one}}.SelectOne(context));
    RETURN_IF_ERROR(records.CheckMayShow(ids.back()));
  }
  if (!context.options().confirm) return ids;
  ASSIGN_OR_RETURN(const auto views, context.View(ids, IfWithheld::kSkip));
  for (const RecordView& view : views) context.options().note(view.Title());
  return ids;
}

absl::StatusOr<std::vector<AttestationNumber>> AttestationsOfVersions(office::Vault& vault,
                                                                      const std::vector<RecordId>& ids) {
  std::vector<AttestationNumber> attestations;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(id));
    if (version.attestation) attestations.push_back(*version.attestation);
  }
  return attestations;
}

// A notice and its only match are opened together, like the two records of a case. Several matches are a list.
absl::StatusOr<std::map<RecordId, RecordView>> ViewRecordsOfNotice(Context& context,
                                                                   const office::ShownNotice& shown,
                                                                   bool has_searched) {
  std::vector<RecordId> opened, candidates;
  for (const office::ComparedRecord& one : shown.records) {
    if (!one.expired) candidates.push_back(one.stored.version.id);
  }
  if (candidates.size() == 1 && !has_searched) opened.swap(candidates);
  if (shown.notice.record) opened.push_back(*shown.notice.record);
  ASSIGN_OR_RETURN(auto views, context.ViewById(opened, IfWithheld::kSkip, ShownAs::kOpened));
  // Reading a partner's notice counts as a view, although it is no stored record.
  if (views.empty()) RETURN_IF_ERROR(context.NoteShown({}, ShownAs::kOpened));
  ASSIGN_OR_RETURN(auto listed, context.ViewById(candidates, IfWithheld::kSkip,
                                                 has_searched ? ShownAs::kFound : ShownAs::kListed));
  views.merge(listed);
  return views;
}

absl::StatusOr<uint64_t> SelectNotice(Context& context, const ShowNotice& request) {
  if (request.death == RecordId() && request.death_words.empty()) {
    RETURN_IF_ERROR(OpenForNotice(context, request.notice));
    return request.notice;
  }
  RETURN_IF_ERROR(context.OpenVault());
  const RecordSelector by_words{.words = {request.death_words}, .type = "death"};
  ASSIGN_OR_RETURN(const RecordId id,
                   request.death == RecordId() ? by_words.SelectOne(context) : request.death);
  ASSIGN_OR_RETURN(const RecordView view, context.View(id));
  if (view.record_type != "death" || !view.attestation_number)
    return absl::InvalidArgumentError("name a death that the ledger has");
  return office::Inbox(context.vault(), NowMs()).NoticeOf(id);
}

}  // namespace

absl::StatusOr<ListNotices::Reply> ListNotices::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  Reply reply;
  reply.has_vault = HasVault(context.profile());
  if (!reply.has_vault) return reply;
  RETURN_IF_ERROR(context.OpenVault());
  office::Inbox inbox(context.vault(), NowMs());
  office::Outbox outbox(context.vault(), NowMs());
  if (again) RETURN_IF_ERROR(inbox.CompareAgain());
  ASSIGN_OR_RETURN(const bool has_compared, inbox.Compare(catches_up ? UINT64_MAX : kMostNoticesListed));
  ASSIGN_OR_RETURN(const bool has_collected, outbox.Collect(catches_up ? UINT64_MAX : 100'000));
  reply.more = !has_compared || !has_collected;
  reply.followed = FollowPartners(context);
  ASSIGN_OR_RETURN(NoticeCursor cursor, ReadNoticeCursor(after, all));
  auto& [waiting, decided, unsent, sent, withheld] = cursor;
  RETURN_IF_ERROR(ListIncoming(context, /*waiting=*/true, waiting, reply));
  RETURN_IF_ERROR(ListIncoming(context, /*waiting=*/false, decided, reply));
  RETURN_IF_ERROR(ListOutgoing(context, office::Dispatch::kWaits, "waits", unsent, reply));
  RETURN_IF_ERROR(ListOutgoing(context, office::Dispatch::kOnItsWay, "on_its_way", sent, reply));
  RETURN_IF_ERROR(ListOutgoing(context, office::Dispatch::kWithheld, "withheld", withheld, reply));
  if (cursor != NoticeCursor()) reply.next = NoticeCursorText(cursor);
  ASSIGN_OR_RETURN(const auto partners, office::PartnersOf(context.vault()));
  for (const office::Partner& one : partners) reply.partners.push_back(one.name());
  return reply;
}

absl::StatusOr<ShowNotice::Reply> ShowNotice::Run(Context& context) const {
  ASSIGN_OR_RETURN(const uint64_t number, SelectNotice(context, *this));
  office::Vault& vault = context.vault();
  // What the clerk sees now must not come back as new after the decision.
  office::Inbox inbox(vault, NowMs());
  RETURN_IF_ERROR(inbox.Compare(kMostComparedInPassing).status());
  RETURN_IF_ERROR(inbox.Refresh(number));
  ASSIGN_OR_RETURN(const office::StoredNotice stored, office::NoticeStore(vault).Get(number));
  // The partner's revocation ends the task that the clerk has just opened. The clerk should see why.
  office::NoticeDecisions decisions(vault, NowMs());
  const bool could_read = !stored.record && decisions.MayRead(number);
  const bool is_followed = stored.record || FollowPartners(context, number);
  ASSIGN_OR_RETURN(const auto shown, decisions.Show(number, search, could_read));
  ASSIGN_OR_RETURN(const auto views, ViewRecordsOfNotice(context, shown, /*has_searched=*/!search.empty()));
  if (!out.empty()) RETURN_IF_ERROR(ExportPresentation(vault, shown.notice, out));
  ASSIGN_OR_RETURN(IncomingNotice described, DescribeNotice(context, shown, views));
  Reply reply{std::move(described), {}, is_followed, shown.finds_more};
  for (const office::ComparedRecord& one : shown.records) {
    const RecordId id = one.stored.version.id;
    if (one.expired && one.stored.version.attestation) {
      const std::string type(one.expired->record.type->name);
      reply.records.push_back({*one.stored.version.attestation,
                               type,
                               one.expired->number,
                               {},
                               {},
                               false,
                               false,
                               false,
                               one.stored.suspended,
                               one.is_marked,
                               type + " " + one.expired->number,
                               false,
                               true});
    }
    if (!views.contains(id) || !views.at(id).attestation_number) continue;
    const RecordView& view = views.at(id);
    reply.records.push_back({*view.attestation_number, view.record_type, view.number_as_registered,
                             view.office, view.attributes, one.is_match, one.is_by_name_only, one.sex_differs,
                             one.stored.suspended, one.is_marked, view.Title(), one.is_similar});
  }
  return reply;
}

absl::StatusOr<ConfirmDeath::Reply> ConfirmDeath::Run(Context& context) const {
  context.SaveIfApprovalNeeded(*this);
  if (attestation.empty()) return absl::InvalidArgumentError("--attestation is required");
  RETURN_IF_ERROR(OpenForNotice(context, notice));
  ASSIGN_OR_RETURN(const auto ids, SelectDeceased(context, attestation));
  RETURN_IF_ERROR(context.Confirm(
      yes,
      "These papers will be refused everywhere. Is this the person who has died, and no twin or namesake?"));
  RETURN_IF_ERROR(context.OpenRegistrar());
  office::NoticeDecisions decisions(context.vault(), NowMs());
  RETURN_IF_ERROR(decisions.Confirm(context.registrar(), notice, ids, by_hand));
  return Reply{notice, attestation};
}

absl::StatusOr<UndoDeath::Reply> UndoDeath::Run(Context& context) const {
  context.SaveIfApprovalNeeded(*this);
  RETURN_IF_ERROR(OpenForNotice(context, notice));
  ASSIGN_OR_RETURN(const auto ids, SelectDeceased(context, attestation));
  RETURN_IF_ERROR(context.Confirm(
      yes, "The papers that this death has suspended will be valid again, unless they have another cause."));
  RETURN_IF_ERROR(context.OpenRegistrar());
  office::NoticeDecisions decisions(context.vault(), NowMs());
  ASSIGN_OR_RETURN(const office::Undone undone, decisions.Undo(context.registrar(), notice, ids));
  Reply reply{notice};
  ASSIGN_OR_RETURN(reply.reinstated, AttestationsOfVersions(context.vault(), undone.reinstated));
  ASSIGN_OR_RETURN(reply.still_suspended, AttestationsOfVersions(context.vault(), undone.staying));
  if (!undone.causes.empty()) reply.causes = CauseNames(undone.causes);
  return reply;
}

absl::StatusOr<DismissNotice::Reply> DismissNotice::Run(Context& context) const {
  RETURN_IF_ERROR(OpenForNotice(context, notice));
  RETURN_IF_ERROR(office::NoticeDecisions(context.vault(), NowMs()).Dismiss(notice));
  return Reply{notice};
}

absl::StatusOr<EraseNotice::Reply> EraseNotice::Run(Context& context) const {
  RETURN_IF_ERROR(OpenForNotice(context, notice));
  RETURN_IF_ERROR(context.Confirm(yes, "What the partner has sent will be destroyed. This is final."));
  RETURN_IF_ERROR(office::NoticeDecisions(context.vault(), NowMs()).Erase(notice));
  return Reply{notice};
}

absl::StatusOr<bool> CatchUpNotices(Context& context) {
  constexpr size_t kMostCollected = 20'000;
  const size_t most_compared =
      context.caller().channel() == Channel::kTerminal ? 1000 : kMostComparedInPassing;
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const bool has_compared, office::Inbox(context.vault(), NowMs()).Compare(most_compared));
  ASSIGN_OR_RETURN(const bool has_collected,
                   office::Outbox(context.vault(), NowMs()).Collect(kMostCollected));
  return has_compared && has_collected;
}

absl::StatusOr<NoticeCounts> CountNotices(Context& context) {
  ASSIGN_OR_RETURN(const bool is_current, CatchUpNotices(context));
  office::Outbox outbox(context.vault(), NowMs());
  office::NoticeDecisions decisions(context.vault(), NowMs());
  ASSIGN_OR_RETURN(const auto in, decisions.List(/*waiting=*/true, kMostNoticesListed));
  ASSIGN_OR_RETURN(const auto out, outbox.List(office::Dispatch::kWaits, kMostNoticesListed));
  const bool is_full = in.next != 0 || out.next != 0;
  return NoticeCounts{in.items.size(), out.items.size(), !is_current || is_full};
}

}  // namespace symbolon::app
