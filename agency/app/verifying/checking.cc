#include "app/verifying/checking.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include "base/error_reason.h"
#include "base/text_encoding.h"
#include "client/documents/chip/active_authentication.h"
#include "client/nodes/patience.h"
#include "client/scans/scan.h"
#include "client/visas/visa_query.h"
#include "files/atomic_file.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

absl::Status WriteLookUpLine(Context& context, const std::string& detail) {
  RETURN_IF_ERROR(context.OpenProfile());
  ASSIGN_OR_RETURN(const bool is_shared, office::IsShared(VaultPlace(context.profile())));
  if (!is_shared) return absl::OkStatus();
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  absl::Status noted =
      context.vault().log().Note({.act = office::Act::kLookUp, .detail = detail, .is_explained = false});
  context.CloseVault();  // the other state may be slow
  return noted;
}

// An empty challenge is refused too, because the caller believes that it has asked for the check.
absl::Status ReadChallenge(const PaperRequest& request, ChipFiles& chip) {
  if (!request.challenge) {
    return request.response.empty()
               ? absl::OkStatus()
               : absl::InvalidArgumentError("a response needs the challenge that you have sent");
  }
  if (!chip.any()) return absl::InvalidArgumentError("a challenge needs the files of a chip, or a DTC");
  const auto read = [](std::string hex) {
    std::erase_if(hex, absl::ascii_isspace);
    return FromHex(absl::AsciiStrToLower(hex));
  };
  const absl::StatusOr<Bytes> challenge = read(*request.challenge), response = read(request.response);
  if (!challenge.ok() || challenge->size() != documents::kChallengeBytes)
    return absl::InvalidArgumentError(
        "the challenge must be 8 bytes: in hexadecimal for the command, and in base64 over HTTP");
  if (!response.ok())
    return absl::InvalidArgumentError("the response must be hexadecimal, with two digits for each byte");
  chip.challenge = *challenge;
  chip.response = *response;
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::shared_ptr<PaperChecker>> LeaseChecker(Context& context, const CheckRequest& request) {
  if (request.offline && (request.or_offline || request.linearizable))
    return absl::InvalidArgumentError("--offline excludes --or-offline and --linearizable");
  if (request.linearizable && !request.or_offline && context.connections().options().post.by_snapshot)
    return absl::InvalidArgumentError("--linearizable excludes --by-snapshot");
  return context.connections().LeaseChecker(/*asks_nodes=*/!request.offline,
                                            request.offline || request.or_offline);
}

absl::Status RefreshTrust(Context& context, PaperChecker& checker) {
  const Note& note = context.options().note;
  const TrustSources& sources = checker.sources();
  const bool is_offline = sources.profile.empty();
  const absl::Status ready = checker.Refresh();
  if (!is_offline && IsAway(ready)) note("without the network, `symbolon verify --offline` may still tell");
  RETURN_IF_ERROR(ready);
  // Otherwise this would show only in an outage.
  if (!is_offline && !sources.bundle.empty() && !files::FileExists(sources.bundle))
    note(sources.bundle + " does not exist, so there is no fallback: run `symbolon sync`");
  if (is_offline && !checker.trust()->date()) {
    note(
        "this trust bundle has no date, so its age cannot be checked: it may name nodes that were "
        "removed long ago. `symbolon member trust` makes one with a date");
  }
  return absl::OkStatus();
}

CheckOptions CheckOptionsOf(Context& context, const CheckRequest& request) {
  const PostOptions& post = context.connections().options().post;
  CheckOptions options{.limits = post.limits(),
                       .linearizable = request.linearizable,
                       .distrusted = post.distrusted,
                       .purpose = request.purpose,
                       .accepts_expired = post.accepts_expired,
                       .own_state = post.own_state};
  options.before_asking = LookUpLog(context);
  return options;
}

absl::StatusOr<CheckOptions> ChipOptionsOf(Context& context, const PaperRequest& request) {
  const PostOptions& post = context.connections().options().post;
  if (request.check_passport && request.skip_passport)
    return absl::InvalidArgumentError("--check-passport excludes --skip-passport");
  CheckOptions options = CheckOptionsOf(context, request);
  ChipFiles& chip = options.chip;
  chip = {
      request.chip, request.sod,           {},          {request.crl.begin(), request.crl.end()}, request.dg2,
      request.dtc,  request.with_portrait, request.dg15};
  RETURN_IF_ERROR(ReadChallenge(request, chip));
  if ((!chip.sod.empty() || !chip.whole.empty()) && MayHoldCertificates(post.csca_folder))
    chip.csca.push_back(post.csca_folder);
  chip.csca.insert(chip.csca.end(), request.csca.begin(), request.csca.end());
  if (!chip.crl.empty() && chip.csca.empty()) return absl::InvalidArgumentError("--crl requires --csca");
  options.seal = {.zones = ReadScan(request.zones),
                  .passport_check = seals::PassportCheckOf(request.check_passport, request.skip_passport),
                  .csca = {request.csca.begin(), request.csca.end()},
                  .crl = chip.crl,
                  .csca_folder = post.csca_folder};
  options.compares_holder = request.compare_holder;
  ASSIGN_OR_RETURN(options.seal.day, visas::ReadArrivalDay(request.on));
  ASSIGN_OR_RETURN(options.seal.destination, visas::ReadDestination(request.visa_for));
  return options;
}

BeforeAsking LookUpLog(Context& context) {
  // A long list must not wait for a failed database again and again.
  const auto has_failed = std::make_shared<bool>(false);
  return [&context, has_failed](const ledger::Agency& issuer, const std::string& purpose, size_t count) {
    if (*has_failed) return absl::OkStatus();
    // Any other purpose is free text, which might name the person.
    const bool is_known =
        std::ranges::any_of(issuer.lookup.budgets, [&](const auto& one) { return one.purpose == purpose; });
    absl::Status logged =
        WriteLookUpLine(context, fmt::format("{} {} {}", issuer.id, is_known ? purpose : "?", count));
    const std::string reason = ReasonOf(logged);
    const bool is_locked = reason == "passphrase_needed";
    if (logged.ok() || reason == "login_needed") return logged;
    *has_failed = true;
    const std::string warning =
        "warning: a look-up is not in the office's log: " +
        (is_locked ? "the vault is locked, so add --passphrase-file FILE" : std::string(logged.message()));
    context.options().warn(warning);
    if (const ApplicationOptions& all = context.connections().options(); all.is_server) all.note(warning);
    return absl::OkStatus();
  };
}

void HideRestricted(Context& context, LookupWish& wish) {
  if (office::HasWholeVault(context.caller().actor()) && context.caller().office_code().empty()) return;
  wish.is_hidden = [&context](uint64_t attestation) -> absl::StatusOr<bool> {
    if (!HasVault(context.profile())) return false;
    RETURN_IF_ERROR(context.OpenVault());
    const absl::Cleanup close = [&] { context.CloseVault(); };  // the other state may be slow
    office::VersionReader& records = context.vault().records();
    ASSIGN_OR_RETURN(const auto id, records.ByAttestation(AttestationNumber(attestation)));
    ASSIGN_OR_RETURN(const office::Access access, id ? records.AccessTo(*id) : office::Access::kRead);
    return access == office::Access::kHidden;
  };
}

std::vector<std::string> SplitAtCommas(const std::vector<std::string>& lists) {
  return absl::StrSplit(absl::StrJoin(lists, ","), ',', absl::SkipEmpty());
}

}  // namespace symbolon::app
