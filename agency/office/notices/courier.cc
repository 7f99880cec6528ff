#include "office/notices/courier.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/jwt.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/offline/sync_lists.h"
#include "client/profile/ownership.h"
#include "client/verify/online.h"
#include "files/atomic_file.h"
#include "http/client.h"
#include "office/executor/publish_lists.h"
#include "office/notices/inbox.h"
#include "office/notices/protection.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

constexpr int64_t kCardLastsS = int64_t{2} * 365 * 86400;
constexpr uint64_t kFileAgainMs = 86'400'000, kCallAgainMs = 600'000;
constexpr size_t kNoticeNameDigits = 24;
constexpr int kNodeWithinMs = 10'000;
constexpr char kNoticeEnding[] = ".notice", kAnswerEnding[] = ".answer";

int64_t SecondsNow() {
  return static_cast<int64_t>(NowMs() / 1000);
}

std::string FingerprintOfKey(const NoticeKey& key) {
  return NoticeAddress{.key = NoticeKeyOf(key.seed)}.Fingerprint();
}

// It shows neither what the message is about, nor that it belongs to another.
std::string FileNameOf(uint64_t thread, uint64_t sequence) {
  return ToHex(Sha256(fmt::format("{} {}", thread, sequence))).substr(0, kNoticeNameDigits);
}

// Without those that a program is still writing. A folder inside that cannot be read counts as a file, so somebody is told.
std::vector<Path> FilesIn(const Path& folder, bool with_folders = false) {
  std::vector<Path> all;
  std::error_code error, ignored;
  for (std::filesystem::directory_iterator file(folder, error), end; !error && file != end;
       file.increment(error)) {
    const std::string name = file->path().filename();
    if (name.starts_with('.') || files::IsUnfinished(name)) continue;
    if (file->is_regular_file(ignored)) all.push_back(file->path());
    if (with_folders && file->is_directory(ignored) && !file->is_symlink(ignored))
      std::ranges::copy(FilesIn(file->path(), true), std::back_inserter(all));
  }
  if (error && with_folders) all.push_back(folder);
  std::ranges::sort(all);
  return all;
}

absl::Status WriteInto(const Path& folder, const std::string& name, const std::string& text) {
  RETURN_IF_ERROR(files::CreateDirectories(folder, 0750));
  return files::WriteFileAtomically(folder / name, text, 0640);
}

// What was answered, replaced or held back meanwhile must not leave any more.
absl::Status RemoveNotices(const Path& folder,
                           const std::function<bool(const std::string& name)>& is_stopped) {
  for (const Path& file : FilesIn(folder)) {
    std::error_code error;
    if (file.extension() == kNoticeEnding && is_stopped(file.stem().string().substr(0, kNoticeNameDigits)))
      std::filesystem::remove(file, error);
    if (error) return files::ErrnoStatus(error.value(), "removing the stopped notice", file);
  }
  return absl::OkStatus();
}

absl::Status RemoveFromOutboxes(const ClientProfile& profile, Vault& vault,
                                const std::function<bool(const std::string& name)>& is_stopped) {
  ASSIGN_OR_RETURN(const std::vector<Partner> partners, PartnersOf(vault));
  ASSIGN_OR_RETURN(const std::string last, LastNoticesFolder(vault));
  for (const Partner& partner : partners) {
    for (const std::string& folder : {NoticesFolder(profile), last}) {
      if (!folder.empty())
        RETURN_IF_ERROR(RemoveNotices(Path(folder) / "outbox" / partner.name(), is_stopped));
    }
  }
  return absl::OkStatus();
}

bool IsRefusedForGood(const absl::Status& status) {
  return (absl::IsInvalidArgument(status) || absl::IsPermissionDenied(status)) &&
         std::set<std::string>{"too_large",     "bad_notice",    "misaddressed",   "altered",
                               "other_network", "bad_signature", "unknown_partner"}
             .contains(ReasonOf(status));
}

}  // namespace

Courier::Courier(ClientProfile profile, Vault& vault, documents::DocumentSigner signer, ledger::Trust trust,
                 std::unique_ptr<api::Client> client)
    : profile_(std::move(profile)),
      vault_(&vault),
      signer_(std::move(signer)),
      trust_(std::move(trust)),
      client_(std::move(client)),
      revoked_(RevokedSignersOf(profile_)) {}

absl::StatusOr<Courier> Courier::Open(const ClientProfile& profile, Vault& vault) {
  ASSIGN_OR_RETURN(documents::DocumentSigner signer, LoadSigner(profile));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile, kNodeWithinMs));
  // Withdrawals need no node. All else does, and fails later.
  absl::StatusOr<ledger::Trust> trust = LoadTrust(profile, *client);
  const bool is_online = trust.ok();
  if (!is_online) trust = LoadTrust(profile);
  RETURN_IF_ERROR(trust.status());
  RETURN_IF_ERROR(vault.network().CheckNetwork(trust->network()));
  Courier courier(profile, vault, std::move(signer), *std::move(trust), std::move(client));
  ASSIGN_OR_RETURN(courier.keys_, LiveNoticeKeys(vault, NowMs()));
  if (is_online && courier.revoked_.IsDue())
    offline::LearnRevokedSigners(profile, courier.trust_, courier.revoked_);
  return courier;
}

NoticeAddress Courier::address() const {
  return {profile_.agency, OfficeOf(profile_), NoticeKeyOf(keys_[0].seed), SecondsNow() + kCardLastsS};
}

absl::StatusOr<std::string> Courier::Card() const {
  ASSIGN_OR_RETURN(const std::string token,
                   documents::SignJwt(signer_, kCardTokenType, ToPayload(address(), trust_.network())));
  return token + '\n';
}

absl::StatusOr<NoticeAddress> Courier::ReadCard(std::string_view text) {
  const auto card =
      documents::VerifyJwt(std::string(absl::StripAsciiWhitespace(std::string(text))), kCardTokenType,
                           documents::Issuers(trust_).Without(revoked_), SecondsNow());
  if (!card.ok())
    return Annotate(card.status(), "no valid card of a member, as `symbolon notices address` writes it");
  ASSIGN_OR_RETURN(NoticeAddress partner, ReadAddress(card->payload, trust_.network()));
  if (std::ranges::count(keys_, partner.Fingerprint(), FingerprintOfKey) > 0)
    return absl::InvalidArgumentError(
        "this is the office's own card: give it to the partner, and add theirs");
  return partner;
}

absl::StatusOr<std::string> Courier::Seal(NoticeMessage message, const NoticeKey& from,
                                          const Partner& to) const {
  message.from = FingerprintOfKey(from);
  message.to = to.address.Fingerprint();
  ASSIGN_OR_RETURN(std::string token,
                   documents::SignJwt(signer_, kNoticeTokenType, ToPayload(message, trust_.network())));
  return SealEnvelope(std::move(token), to.address);
}

// Relatives can make presentations, too. So the agency that has signed must be the record's issuer.
absl::StatusOr<Delivery> Courier::Take(const Partner& partner, const NoticeMessage& message) {
  Inbox inbox(*vault_, NowMs());
  const auto outcome = [&](const char* code, std::string why = "") {
    return Delivery{"", partner.name(), code, std::move(why)};
  };
  ASSIGN_OR_RETURN(const bool is_repeated, inbox.Has(partner, message));
  if (is_repeated) return outcome("repeated");
  if (message.kind == kNoticeWithdrawn) {
    RETURN_IF_ERROR(inbox.Take(partner, message, nullptr, trust_.network(), {}));
    return outcome(kNoticeReceived);
  }
  absl::StatusOr<identity::Presentation> shown = identity::DecodePresentationText(message.presentation);
  if (!shown.ok()) return outcome("not_valid", "its presentation cannot be read");
  const OnlineCheck how{.now_ms = NowMs(), .linearizable = true, .accepts_expired = true};
  ASSIGN_OR_RETURN(const CheckedPaper checked, VerifyOnline(*std::move(shown), trust_, *client_, how));
  const identity::PresentationResult& result = *checked.result;
  const std::string verdict(result.reason.sentence());
  // A notice reports a record, which may well be that of a divorce.
  const bool has_only_ended =
      result.reason == PaperReason::kMarriageEnded || result.reason == PaperReason::kIssuerHasLeft;
  const identity::Answer answer = has_only_ended ? identity::Answer::kVerified : result.answer();
  if (answer == identity::Answer::kNotChecked || answer == identity::Answer::kStatusUnknown)
    return absl::UnavailableError("the ledger cannot confirm it now: " + verdict);
  if (answer != identity::Answer::kVerified)
    return outcome("not_valid", "the ledger does not confirm its record: " + verdict);
  const identity::PresentationFacts& facts = *result.facts;
  if (facts.record_type == nullptr) return outcome("not_valid", "its record is of an unknown type");
  if (facts.issuer != partner.address.agency)
    return outcome("other_issuer", "its record is that of another agency");
  if (std::ranges::count(partner.receives, facts.record_type->name) == 0)
    return outcome("not_agreed", fmt::format("the agreement covers no notice of a {} from this partner",
                                             facts.record_type->name));
  RETURN_IF_ERROR(inbox.Take(partner, message, facts.record_type, trust_.network(),
                             AttestationNumber(*facts.attestation_number)));
  return outcome(kNoticeReceived);
}

// Returns the token, and the key that has opened it.
absl::StatusOr<std::pair<std::string, NoticeKey*>> Courier::Decrypt(std::string_view envelope) {
  absl::Status refusal;
  for (NoticeKey& key : keys_) {
    absl::StatusOr<std::string> token = OpenEnvelope(envelope, key.seed);
    if (token.ok()) return std::pair(*std::move(token), &key);
    if (ReasonOf(token.status()) != "misaddressed") return token.status();
    refusal.Update(token.status());
  }
  RETURN_IF_ERROR(NoteMisaddressedNotice(*vault_, NowMs()));
  return refusal;
}

absl::StatusOr<Delivery> Courier::Receive(std::string_view envelope) {
  ASSIGN_OR_RETURN(auto opened, Decrypt(envelope));
  auto& [token, key] = opened;
  const WipeOnExit wipe(token);
  const auto signed_by = documents::VerifyJwt(token, kNoticeTokenType,
                                              documents::Issuers(trust_).Without(revoked_), SecondsNow());
  if (!signed_by.ok())
    return WithReason(
        absl::InvalidArgumentError("no member has signed it: " + std::string(signed_by.status().message())),
        "bad_signature");
  ASSIGN_OR_RETURN(const NoticeMessage message, ReadMessage(signed_by->payload, trust_.network()));
  if (message.to != FingerprintOfKey(*key))
    return WithReason(absl::InvalidArgumentError("it was signed for another office"), "misaddressed");
  ASSIGN_OR_RETURN(const std::vector<Partner> partners, PartnersOf(*vault_));
  const auto partner = std::ranges::find_if(partners, [&](const Partner& one) {
    return one.address.agency == signed_by->agency && !message.from.empty() &&
           (one.address.Fingerprint() == message.from || one.former_fingerprint == message.from);
  });
  if (partner == partners.end()) {
    return WithReason(
        absl::PermissionDeniedError(fmt::format(
            "it is from an office of {} whose card was not added here: symbolon notices add-partner",
            signed_by->agency)),
        "unknown_partner");
  }
  if (keys_.size() > 1 && key->used_by.insert(partner->name()).second)
    RETURN_IF_ERROR(NoteNoticeKeyUsed(*vault_, *key, partner->name()));
  if (message.kind == kNoticeAnswer) {
    ASSIGN_OR_RETURN(const bool is_new, Outbox(*vault_, NowMs()).TakeAnswer(*partner, message));
    return Delivery{"", partner->name(), is_new ? "answered" : "repeated"};
  }
  ASSIGN_OR_RETURN(Delivery delivery, Take(*partner, message));
  RETURN_IF_ERROR(
      vault_->AwaitStandby());  // of a repeated one, too: its first commit may have been cut short
  ASSIGN_OR_RETURN(delivery.answer, Seal({kNoticeAnswer, message.thread, message.sequence, "", "",
                                          delivery.why.empty() ? kNoticeReceived : delivery.outcome},
                                         *key, *partner));
  delivery.file = FileNameOf(message.thread, message.sequence);
  return delivery;
}

// A file goes last, so after a kill it counts as repeated.
absl::Status Courier::ReadInbox(const std::string& folder, Exchanged& done) {
  const Path inbox = Path(folder) / "inbox";
  for (const Path& file : FilesIn(inbox, /*with_folders=*/true)) {
    absl::StatusOr<Bytes> text = files::ReadWholeFile(file, kMaxNoticeBytes);
    if (absl::IsNotFound(text.status())) continue;  // another program has taken it
    if (absl::IsResourceExhausted(text.status())) text = Bytes(kMaxNoticeBytes + 1, ' ');
    absl::StatusOr<Delivery> delivery = text.ok() ? Receive(*text) : text.status();
    std::error_code ignored;  // then it is read again
    if (delivery.ok()) {
      if (!delivery->answer.empty())
        RETURN_IF_ERROR(WriteInto(Path(folder) / "outbox" / delivery->partner, delivery->file + kAnswerEnding,
                                  delivery->answer));
      std::filesystem::remove(file, ignored);
    } else if (IsRefusedForGood(delivery.status())) {
      RETURN_IF_ERROR(files::CreateDirectories(Path(folder) / "refused", 0750));
      std::filesystem::rename(file, Path(folder) / "refused" / file.filename(), ignored);
    }
    const std::string outcome = IsRefusedForGood(delivery.status()) ? ReasonOf(delivery.status()) : "waits";
    done.in.push_back(delivery.value_or(Delivery{"", "", outcome, std::string(delivery.status().message())}));
    done.in.back().file = file.lexically_relative(inbox);
  }
  return absl::OkStatus();
}

absl::Status Courier::Post(const Partner& partner, const std::string& envelope, Exchanged& done) {
  constexpr size_t kLongestQuote = 300;
  ASSIGN_OR_RETURN(const http::Answer answer,
                   http::Ask({partner.url + "/v1/notice", "Bearer " + partner.token, "application/json",
                              Json{{"notice", envelope}}.dump()}));
  const Json reply = ParseJson(answer.body);
  if (answer.status != 200)
    return absl::UnavailableError(fmt::format("its service answers {}: {}", answer.status,
                                              TextField(reply, "message").substr(0, kLongestQuote)));
  ASSIGN_OR_RETURN(Delivery delivery, Receive(TextField(reply, "answer")));
  done.in.push_back(std::move(delivery));
  return absl::OkStatus();
}

// A partner knows the sender by the card that it has added. So during an overlap, a notice goes out under each card that the
// partner may have, until its answer shows which.
absl::Status Courier::Send(const NoticeMessage& message, const Partner& partner, const std::string& folder,
                           Exchanged& done) {
  absl::Status posted;
  for (const NoticeKey& key : keys_) {
    ASSIGN_OR_RETURN(const std::string envelope, Seal(message, key, partner));
    if (partner.url.empty()) {
      const std::string copy = &key == keys_.data() ? "" : "-" + FingerprintOfKey(key);
      RETURN_IF_ERROR(
          WriteInto(folder, FileNameOf(message.thread, message.sequence) + copy + kNoticeEnding, envelope));
    } else if (posted = Post(partner, envelope, done); posted.ok()) {
      break;
    }
    if (key.used_by.contains(partner.name())) break;
  }
  return posted;
}

absl::Status Courier::CheckNoProtectionLost(Outbox& outbox) {
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile_, kNodeWithinMs));
  ASSIGN_OR_RETURN(const std::unique_ptr<Registrar> registrar,
                   Registrar::Open(profile_, *vault_, std::move(client), {.retry_for_ms = kNodeWithinMs}));
  return outbox.CheckNoProtectionLost(*registrar);
}

absl::Status Courier::SendDue(const std::string& folder, bool at_once, Exchanged& done) {
  const uint64_t now_ms = NowMs();
  Outbox outbox(*vault_, now_ms);
  ASSIGN_OR_RETURN(const std::vector<Partner> partners, PartnersOf(*vault_));
  // A clock that was ahead must not stop the repeating.
  const auto is_due = [&](const Dispatch& one) {
    return at_once || one.due_ms <= now_ms || one.due_ms > now_ms + kFileAgainMs;
  };
  const auto names_people = [](const Dispatch& one) { return one.kind != kNoticeWithdrawn; };
  ASSIGN_OR_RETURN(std::vector<Dispatch> all, outbox.OnTheirWay());
  absl::Status statuses;
  if (std::ranges::any_of(all, [&](const Dispatch& one) { return is_due(one) && names_people(one); })) {
    statuses = CheckNoProtectionLost(outbox);
    ASSIGN_OR_RETURN(all, outbox.OnTheirWay());  // it may have waited for others who publish
  }
  for (const Partner& partner : partners) {
    const Path out = Path(folder) / "outbox" / partner.name();
    const ledger::Agency* const agency = trust_.registry().FindAgency(partner.address.agency);
    absl::Status trouble;
    if (partner.address.until_s <= SecondsNow())
      trouble = absl::FailedPreconditionError("its card has expired: ask for a new one, and add it");
    if (agency == nullptr || agency->standing != ledger::Standing::kMember)
      trouble = absl::FailedPreconditionError("its agency is suspended, or has left the network");
    std::set<std::string> wanted;
    for (const Dispatch& dispatch : all) {
      if (dispatch.partner != partner.name()) continue;
      const std::string name = FileNameOf(dispatch.thread, dispatch.sequence);
      const bool is_stopped = names_people(dispatch) && ReasonOf(statuses) == kStatusesLost;
      if (!is_stopped) wanted.insert(name);
      if (!is_stopped && !is_due(dispatch)) continue;
      absl::Status sent = trouble.ok() && names_people(dispatch) ? statuses : trouble;
      if (sent.ok()) {
        ASSIGN_OR_RETURN(std::optional<NoticeMessage> message, outbox.BeginSending(dispatch));
        if (!message) continue;
        sent = trouble = Send(*message, partner, out, done);
      }
      const std::string problem =
          sent.ok() ? "" : fmt::format("{}: {}", partner.name(), std::string(sent.message()));
      RETURN_IF_ERROR(
          outbox.NoteAttempt(dispatch, now_ms + (sent.ok() ? kFileAgainMs : kCallAgainMs), problem));
      if (sent.ok()) ++done.sent;
      if (!sent.ok() && std::ranges::count(done.problems, problem) == 0) done.problems.push_back(problem);
    }
    const absl::Status removed =
        RemoveNotices(out, [&](const std::string& name) { return !wanted.contains(name); });
    if (!removed.ok()) done.problems.emplace_back(removed.message());
  }
  return absl::OkStatus();
}

absl::StatusOr<Exchanged> Courier::Exchange(const std::string& folder, bool at_once) {
  Exchanged done;
  const OfficeLog::As whole_vault(vault_->log(), {{Actor::Kind::kConnector, "notices"}});
  RETURN_IF_ERROR(files::CreateDirectories(Path(folder) / "inbox", 0750));
  RETURN_IF_ERROR(ReadInbox(folder, done));
  if (folder != NoticesFolder(profile_))
    RETURN_IF_ERROR(SetLastNoticesFolder(*vault_, std::filesystem::absolute(folder)));
  RETURN_IF_ERROR(SendDue(folder, at_once, done));
  if (const absl::Status followed = Inbox(*vault_, NowMs()).Follow(*client_, trust_, at_once); !followed.ok())
    done.problems.push_back("the statuses of partners' records are not known: " +
                            std::string(followed.message()));
  return done;
}

absl::Status RemoveStoppedNotices(const ClientProfile& profile, Vault& vault) {
  ASSIGN_OR_RETURN(const auto released,
                   NoticeStore(vault).Dispatches(Dispatch::kOnItsWay, std::nullopt, INT64_MAX));
  std::set<std::string> wanted;
  for (const Dispatch& one : released) wanted.insert(FileNameOf(one.thread, one.sequence));
  return RemoveFromOutboxes(profile, vault, [&](const std::string& name) { return !wanted.contains(name); });
}

absl::Status RecallProtectedNotices(const ClientProfile& profile, Vault& vault) {
  ASSIGN_OR_RETURN(const auto released,
                   NoticeStore(vault).Dispatches(Dispatch::kOnItsWay, std::nullopt, INT64_MAX));
  const OfficeLog::As whole_vault(vault.log(), {{Actor::Kind::kConnector, "notices"}});
  std::set<std::string> stopped;
  for (const Dispatch& one : released) {
    if (one.kind == kNoticeWithdrawn) continue;
    // A correction destroys the values in the file, so the newest version stands for them.
    ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(one.record));
    const absl::StatusOr<HeldRecord> held = vault.records().Record(newest);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    ASSIGN_OR_RETURN(const bool may_leave, MayStillLeave(vault, one, held->record));
    if (!may_leave) stopped.insert(FileNameOf(one.thread, one.sequence));
  }
  if (stopped.empty()) return absl::OkStatus();
  return RemoveFromOutboxes(profile, vault, [&](const std::string& name) { return stopped.contains(name); });
}

std::string NoticesFolder(const ClientProfile& profile) {
  return Path(profile.members_file).replace_filename("notices");
}

}  // namespace symbolon::office
