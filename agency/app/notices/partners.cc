#include "app/notices/partners.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "app/core/context.h"
#include "client/files.h"
#include "client/online/lookup.h"
#include "files/atomic_file.h"
#include "identity/visa.h"
#include "office/notices/courier.h"
#include "office/notices/outbox.h"
#include "office/notices/protection.h"

namespace symbolon::app {
namespace {

absl::StatusOr<office::Courier> OpenCourier(Context& context, VaultNeeds needs = {}) {
  RETURN_IF_ERROR(context.OpenVault(needs));
  return office::Courier::Open(context.profile(), context.vault());
}

struct SelectedDispatch {
  office::Outbox outbox;
  office::Partner partner;
  RecordId id;
};

absl::StatusOr<SelectedDispatch> SelectDispatch(Context& context, const DispatchRequest& request) {
  if (request.to.empty()) return absl::InvalidArgumentError("--to is required");
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(office::Partner partner, office::FindPartner(context.vault(), request.to));
  // A selector finds no erased record. The outbox checks the caller's access itself.
  const bool has_id = request.id.size() == 1 && request.id[0] != RecordId();
  ASSIGN_OR_RETURN(const RecordId id, has_id ? request.id[0] : request.SelectOne(context));
  return SelectedDispatch{{context.vault(), NowMs()}, std::move(partner), id};
}

absl::StatusOr<std::set<uint64_t>> DocumentsAt(const ClientProfile& profile, const office::Partner& partner,
                                               const char* by, const std::vector<std::string>& said) {
  ASSIGN_OR_RETURN(LookupWish wish, WishFor("travel_document", {by}));
  wish.issuers = {partner.address.agency};
  wish.purpose = "registration";
  wish.linearizable = true;
  RETURN_IF_ERROR(AddPerson(said, wish));
  ASSIGN_OR_RETURN(const auto findings, LookUp(profile, wish));
  RETURN_IF_ERROR(findings[0][0].why);
  std::set<uint64_t> attestations;
  for (const identity::PresentationResult& found : findings[0][0].records) {
    if (found.facts) attestations.insert(found.facts->attestation_number.value());
  }
  return attestations;
}

// The look-ups are blind, so a partner that has not issued the document learns nothing. The second one keeps a mistyped number
// from leading to somebody else's issuer.
absl::StatusOr<bool> HasIssued(const ClientProfile& profile, const office::Partner& partner, ByteView number,
                               const identity::Record& holder) {
  ASSIGN_OR_RETURN(const std::set<uint64_t> with_number,
                   DocumentsAt(profile, partner, "document",
                               {"issuing_state=" + identity::StateOfAgency(partner.address.agency),
                                fmt::format("document_number={}", number)}));
  if (with_number.empty()) return false;
  std::vector<std::string> person;
  for (const char* const name : {"family_name_latin", "given_name_latin", "birth_date", "sex"})
    person.push_back(
        fmt::format("{}={}", name, absl::StrReplaceAll(std::string(holder.Get(name)), {{"<", " "}})));
  ASSIGN_OR_RETURN(const std::set<uint64_t> of_holder, DocumentsAt(profile, partner, "no_place", person));
  return std::ranges::any_of(with_number, [&](uint64_t one) { return of_holder.contains(one); });
}

}  // namespace

absl::StatusOr<CardReply> WriteCard::Run(Context& context) const {
  ASSIGN_OR_RETURN(const office::Courier courier, OpenCourier(context, {.create = true}));
  ASSIGN_OR_RETURN(const std::string card, courier.Card());
  RETURN_IF_ERROR(files::WriteFileAtomically(out, card));
  return Reply{out, courier.address().Name(), courier.address().Fingerprint()};
}

absl::StatusOr<CardReply> RenewNoticeKey::Run(Context& context) const {
  RETURN_IF_ERROR(OpenCourier(context).status());  // without a signer there would be no new card
  RETURN_IF_ERROR(context.Confirm(
      yes, fmt::format("Every partner must add the new card. The old one ends in {} days.", overlap_days)));
  RETURN_IF_ERROR(office::ReplaceNoticeKey(context.vault(), NowMs(), overlap_days));
  context.options().note(fmt::format(
      "The old key ends in {} days. Back up the vault: earlier backups lack the new one.", overlap_days));
  auto card = WriteCard{out}.Run(context);
  return card.ok()
             ? card
             : Annotate(card.status(),
                        "the key is replaced, but you must write its card with `symbolon notices address`");
}

absl::StatusOr<CardReply> AddPartner::Run(Context& context) const {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(card, office::kMaxNoticeBytes));
  ASSIGN_OR_RETURN(office::Courier courier, OpenCourier(context, {.create = true}));
  office::Partner partner{terms};
  ASSIGN_OR_RETURN(partner.address, courier.ReadCard(text));
  const std::string state = identity::StateOfAgency(partner.address.agency);
  if (terms.is_protection_agency && !state.empty() &&
      state != identity::StateOfAgency(context.profile().agency))
    return absl::InvalidArgumentError(fmt::format(
        "{} belongs to another state, so it cannot be your protection agency", partner.address.agency));
  if (!token_file.empty()) {
    ASSIGN_OR_RETURN(const Bytes token, files::ReadWholeFile(token_file, kMaxProfileBytes));
    partner.token = std::string(absl::StripAsciiWhitespace(token));
  }
  const std::string question = fmt::format(
      "This is the card of {}, with the fingerprint {}. Compare that with your partner by telephone.",
      partner.name(), partner.address.Fingerprint());
  RETURN_IF_ERROR(context.Confirm(yes, question));
  RETURN_IF_ERROR(office::SetPartner(context.vault(), partner));
  return Reply{{}, partner.name(), partner.address.Fingerprint()};
}

absl::StatusOr<ListPartners::Reply> ListPartners::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const auto all, office::PartnersOf(context.vault()));
  Reply reply;
  std::ranges::transform(all, std::back_inserter(reply.partners), office::PartnerJson);
  return reply;
}

absl::StatusOr<RemovePartner::Reply> RemovePartner::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  RETURN_IF_ERROR(office::RemovePartner(context.vault(), name));
  return ListPartners().Run(context);
}

ExitCode ExchangeNotices::Reply::exit_code() const {
  if (!problems.empty() || std::ranges::count(in, "waits", &office::Delivery::outcome) > 0)
    return kNotChecked;
  return std::ranges::all_of(in, [](const auto& one) { return one.why.empty(); }) ? kOk : kBadInput;
}

absl::StatusOr<ExchangeNotices::Reply> ExchangeNotices::Run(Context& context) const {
  ASSIGN_OR_RETURN(office::Courier courier, OpenCourier(context));
  const std::string place = folder.empty() ? office::NoticesFolder(context.profile()) : std::string(folder);
  ASSIGN_OR_RETURN(office::Exchanged done, courier.Exchange(place, now));
  Reply reply{std::move(done), place};
  reply.ok = reply.exit_code() == kOk;
  return reply;
}

absl::StatusOr<office::Delivery> DeliverNotice::Run(Context& context) const {
  ASSIGN_OR_RETURN(office::Courier courier, OpenCourier(context));
  return courier.Receive(envelope);
}

absl::StatusOr<ReleaseNotice::Reply> ReleaseNotice::Run(Context& context) const {
  ASSIGN_OR_RETURN(SelectedDispatch one, SelectDispatch(context, *this));
  ReleaseNotice by_id = *this;
  by_id.id = {one.id};
  context.SaveIfApprovalNeeded(by_id);
  RETURN_IF_ERROR(context.OpenRegistrar());
  const auto has_issued = [&](ByteView number) -> absl::StatusOr<bool> {
    ASSIGN_OR_RETURN(const office::HeldRecord death, context.vault().records().Record(one.id));
    const absl::StatusOr<bool> has = HasIssued(context.profile(), one.partner, number, death.record);
    RETURN_IF_ERROR(Annotate(has.status(),
                             "not released, because the partner must confirm that it has issued the "
                             "travel document (docs/guides/refugees.md)"));
    return *has;
  };
  RETURN_IF_ERROR(one.outbox.ReleaseTo(context.registrar(), one.partner, one.id,
                                       {nobody_has_fled, requested, passport, has_issued}));
  if (one.partner.is_protection_agency)
    RETURN_IF_ERROR(office::RecallProtectedNotices(context.profile(), context.vault()));
  return Reply{one.id, to};
}

absl::StatusOr<WithholdNotice::Reply> WithholdNotice::Run(Context& context) const {
  ASSIGN_OR_RETURN(SelectedDispatch one, SelectDispatch(context, *this));
  RETURN_IF_ERROR(one.outbox.Withhold(one.partner, one.id));
  RETURN_IF_ERROR(office::RemoveStoppedNotices(context.profile(), context.vault()));
  return Reply{one.id, to};
}

absl::StatusOr<WithdrawNotice::Reply> WithdrawNotice::Run(Context& context) const {
  constexpr const char* kNames[] = {"due", "due_after_restore", "not_needed"};
  ASSIGN_OR_RETURN(SelectedDispatch one, SelectDispatch(context, *this));
  ASSIGN_OR_RETURN(const office::Withdrawal withdrawal, one.outbox.Withdraw(one.partner, one.id));
  RETURN_IF_ERROR(office::RemoveStoppedNotices(context.profile(), context.vault()));
  return Reply{one.id, to, kNames[static_cast<size_t>(withdrawal)]};
}

absl::StatusOr<ResumeNotices::Reply> ResumeNotices::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  RETURN_IF_ERROR(
      context.Confirm(yes,
                      "You state that every protection status that the vault had lost is in it again, "
                      "also revoked and refused ones, and refugees' documents. Whoever is missing is not "
                      "protected from notices."));
  RETURN_IF_ERROR(context.OpenRegistrar());
  Reply reply;
  ASSIGN_OR_RETURN(reply.was_stopped, office::Outbox(context.vault(), NowMs()).Resume(context.registrar()));
  return reply;
}

absl::StatusOr<EraseProtection::Reply> EraseProtection::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  const auto ask = [&] {
    return context.Confirm(
        yes, "Notices about this person can then reach the state from which they may have fled.");
  };
  ASSIGN_OR_RETURN(const uint64_t erased, office::EraseProtectedIdentity(context.vault(), words, ask));
  return Reply{erased};
}

}  // namespace symbolon::app
