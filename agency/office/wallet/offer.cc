#include "office/wallet/offer.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"
#include "client/files.h"
#include "client/offline/sync_lists.h"
#include "http/form.h"
#include "office/admission/known.h"
#include "office/executor/publish_lists.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/log/office_log.h"
#include "office/vault/staff/staff.h"
#include "office/wallet/documents.h"

namespace symbolon::office {
namespace {

// It asks the ledger, because others may have revoked the record. A wallet may read the status list at once, so that is renewed.
absl::Status CheckAndRenewList(RecordId id, Registrar& registrar, Vault& vault) {
  RETURN_IF_ERROR(BeginChange(registrar, vault, Act::kExport));
  RETURN_IF_ERROR(vault.records().CheckMayShow(id));
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, id));
  ASSIGN_OR_RETURN(const bool is_valid, IsValidOnLedger(registrar, stored.version.attestation));
  RETURN_IF_ERROR(CheckMayOffer(stored, is_valid));
  const Actor actor = vault.log().actor();
  RETURN_IF_ERROR(CheckMayChange(actor));
  // The clerk may have been removed since the offer was made.
  RETURN_IF_ERROR(Staff(vault).CheckLogIn(actor));
  if (documents::RevokedSigners revoked = RevokedSignersOf(registrar.profile()); revoked.IsDue())
    offline::LearnRevokedSigners(registrar.profile(), registrar.trust(), revoked);
  RETURN_IF_ERROR(vault.outbox().MarkListDue(id, NowMs() - kListIsNewMs));
  Executor(registrar).SignDueLists();
  return absl::OkStatus();
}

absl::StatusOr<DocumentParts> PartsForWallet(const ClientProfile& profile, Vault& vault,
                                             const TakeTurn& take_turn, RecordId id) {
  RETURN_IF_ERROR(take_turn(std::bind_front(CheckAndRenewList, id)));
  ASSIGN_OR_RETURN(DocumentParts parts, PartsOfDocument(profile, vault, id));
  RETURN_IF_ERROR(documents::CheckIsNoEvisa(*parts.record.type));
  ASSIGN_OR_RETURN(const bool is_due, HasDueLists(profile, vault));
  if (is_due)
    return absl::UnavailableError(
        "no wallet could check it until its status list is signed: symbolon signer lists");
  return parts;
}

// The keyed hash keeps a clerk from naming another record, or from going on with the offer of somebody else.
std::string TicketOf(Vault& vault, const std::string& session, RecordId id, uint64_t until_ms) {
  const std::string text = fmt::format("offer.{}.{}.{}", session, id, until_ms);
  const Actor& actor = vault.log().actor();
  return fmt::format(
      "{}.{:016x}", text,
      vault.key().NumberHash(fmt::format("ticket {} of {} {}", text, KindName(actor.kind), actor.name)));
}

struct OfferTicket {
  std::string session;
  RecordId id{};
  uint64_t until_ms = 0;
};

absl::StatusOr<OfferTicket> ReadOfferTicket(const std::string& text) {
  const std::vector<std::string> parts = absl::StrSplit(text, '.');
  OfferTicket ticket;
  uint64_t id = 0;
  if (parts.size() != 5 || !std::ranges::all_of(text, absl::ascii_isgraph) ||
      !absl::SimpleAtoi(parts[2], &id) || !absl::SimpleAtoi(parts[3], &ticket.until_ms))
    return absl::InvalidArgumentError("this is not the ticket of an offer");
  ticket.id = RecordId(id);
  ticket.session = parts[1];
  return ticket;
}

absl::StatusOr<std::string> CredentialFor(const ClientProfile& profile, Vault& vault,
                                          const TakeTurn& take_turn, const OfferTicket& ticket,
                                          const std::string& holder_key) {
  if (NowMs() > ticket.until_ms)
    return WithReason(absl::DeadlineExceededError("the offer has expired"), "wallet_expired");
  ASSIGN_OR_RETURN(const DocumentParts parts, PartsForWallet(profile, vault, take_turn, ticket.id));
  ASSIGN_OR_RETURN(std::string credential,
                   documents::IssueSdJwtVc(parts.record, parts.signer,
                                           {parts.now_s, parts.status, holder_key, /*names_issuer=*/false}));
  RETURN_IF_ERROR(
      vault.log().Note({Act::kExport, IdRanges::Span(ticket.id, 1), "to the wallet that took the offer"}));
  return credential;
}

}  // namespace

absl::StatusOr<wallet::Invitation> OfferToWallet(const ClientProfile& profile, Vault& vault,
                                                 const TakeTurn& take_turn, RecordId id) {
  using wallet::Json;
  ASSIGN_OR_RETURN(const DocumentParts parts, PartsForWallet(profile, vault, take_turn, id));
  const std::string session = wallet::RandomId(),
                    digits = fmt::format("{:06}", randombytes_uniform(1'000'000));
  const std::string_view type = parts.record.type->name;
  // The front comes first, so that its absence uses no approval up.
  RETURN_IF_ERROR(
      wallet::CallFront(profile.wallets, "offer", {{"id", session}, {"type", type}, {"tx_code", digits}})
          .status());
  const uint64_t until_ms = NowMs() + wallet::kSessionLastsMs;
  RETURN_IF_ERROR(HandOut(vault, Act::kExport, {id}, "offer to a wallet"));
  const Json grant = {{"pre-authorized_code", session},
                      {"tx_code", {{"input_mode", "numeric"}, {"length", digits.size()}}}};
  const Json offer = {{"credential_issuer", profile.wallets.front},
                      {"credential_configuration_ids", Json::array({type})},
                      {"grants", {{wallet::kPreAuthorizedGrant, grant}}}};
  return wallet::Invitation{"openid-credential-offer://?" +
                                http::FormOf({{"credential_offer", offer.dump()}}, wallet::kPlainInCodes),
                            digits, TicketOf(vault, session, id, until_ms), until_ms};
}

absl::StatusOr<OfferNews> PollOffer(const ClientProfile& profile, const std::string& ticket) {
  ASSIGN_OR_RETURN(const OfferTicket read, ReadOfferTicket(ticket));
  ASSIGN_OR_RETURN(const wallet::Json news,
                   wallet::CallFront(profile.wallets, "poll", {{"id", read.session}}));
  return OfferNews{wallet::TextIn(news, "holder_key"), wallet::ProblemIn(news)};
}

absl::Status IssueToWallet(const ClientProfile& profile, Vault& vault, const TakeTurn& take_turn,
                           const std::string& ticket, const std::string& holder_key) {
  ASSIGN_OR_RETURN(const OfferTicket read, ReadOfferTicket(ticket));
  const std::string genuine = TicketOf(vault, read.session, read.id, read.until_ms);
  if (genuine.size() != ticket.size() || sodium_memcmp(genuine.data(), ticket.data(), ticket.size()) != 0)
    return absl::PermissionDeniedError("this ticket was altered, or is that of somebody else's offer");
  const absl::StatusOr<std::string> credential = CredentialFor(profile, vault, take_turn, read, holder_key);
  if (credential.ok())
    return wallet::CallFront(profile.wallets, "give", {{"id", read.session}, {"credential", *credential}})
        .status();
  wallet::CallFront(profile.wallets, "close", {{"id", read.session}})
      .IgnoreError();  // so that the wallet need not wait
  return credential.status();
}

}  // namespace symbolon::office
