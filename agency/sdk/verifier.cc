#include "symbolon/verifier.h"

#include <sodium.h>

#include <algorithm>

#include "base/status_macros.h"
#include "base/version.h"
#include "client/files.h"
#include "client/profile/profile.h"
#include "client/verify/paper_checker.h"
#include "client/verify/result_json.h"
#include "client/visas/visa_query.h"
#include "client/visible.h"

namespace symbolon {
inline namespace abi0 {
namespace {

constexpr std::chrono::seconds kLongestAge = std::chrono::years(100);

uint64_t AgeMs(const std::optional<std::chrono::seconds>& age, uint64_t otherwise) {
  return age ? std::chrono::milliseconds(std::clamp(*age, std::chrono::seconds(0), kLongestAge)).count()
             : otherwise;
}

std::string Dump(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Answer PublicAnswer(identity::Answer answer) {
  switch (answer) {
    case identity::Answer::kVerified:
      return Answer::kVerified;
    case identity::Answer::kStatusUnknown:
      return Answer::kStatusUnknown;
    case identity::Answer::kNotChecked:
      return Answer::kNotChecked;
    case identity::Answer::kUnreadable:
      return Answer::kUnreadable;
    case identity::Answer::kNotVerified:
      break;
  }
  return Answer::kNotVerified;
}

Verdict PublicVerdict(const absl::StatusOr<CheckedPaper>& paper) {
  Verdict verdict;
  if (!paper.ok()) {
    verdict.error = absl::StatusCodeToString(paper.status().code());
    verdict.sentence = Visible(std::string(paper.status().message()));
    verdict.json = Dump(ErrorJson(paper.status()));
    return verdict;
  }
  const identity::PresentationResult& result = *paper->result;
  verdict.answer = PublicAnswer(result.answer());
  verdict.reason = result.reason.name();
  verdict.sentence = result.reason.sentence();
  verdict.detail = Visible(result.part);
  verdict.offline = paper->fell_back;
  verdict.json = Dump(PaperJson(*paper));
  if (!result.facts) return verdict;
  const identity::PresentationFacts& facts = *result.facts;
  verdict.record_type = facts.record_type->name;
  verdict.issuer = facts.issuer;
  for (const identity::DisclosedAttribute& attribute : facts.attributes) {
    if (auto text = TextOf(attribute)) verdict.attributes.emplace(attribute.slot->name, *std::move(text));
  }
  verdict.attributes.insert(facts.other_claims.begin(), facts.other_claims.end());
  if (facts.status) verdict.status_age = std::chrono::seconds(facts.age_ms / 1000);
  return verdict;
}

}  // namespace

const char* LibraryVersion() {
  return Version();
}

struct Verifier::State {
  PaperChecker checker;
  CheckOptions options = {};
  bool skips_passport = false;

  absl::StatusOr<CheckedPaper> Check(std::string_view code, const Arrival& arrival, const Chip& chip) {
    options.chip = {chip.dg1, chip.sod, chip.csca, chip.crl};
    options.seal = {
        .zones = arrival.passport + (arrival.printed_zone.empty() ? "" : "\n") + arrival.printed_zone,
        .passport_check = seals::PassportCheckOf(arrival.check_passport, skips_passport),
        .csca = chip.csca,
        .crl = chip.crl};
    ASSIGN_OR_RETURN(options.seal.day, visas::ReadArrivalDay(arrival.day));
    ASSIGN_OR_RETURN(options.seal.destination, visas::ReadDestination(arrival.destination));
    if (sodium_init() < 0) return absl::InternalError("libsodium cannot start");
    RETURN_IF_ERROR(checker.RefreshIfDue());
    return checker.Check(code, options);
  }
};

Verifier::Verifier(VerifierOptions options) {
  const auto note = [to = std::move(options.note)](const std::string& text) {
    if (to) to(Visible(text));
  };
  if (options.linearizable) options.trust_bundle.clear();
  const bool has_sodium = sodium_init() >= 0;
  // Otherwise this would show only in an outage.
  if (!options.profile.empty() && !options.trust_bundle.empty() && has_sodium) {
    const absl::Status read = ReadTrustFile(options.trust_bundle).status();
    if (!read.ok()) note("no fallback without a trust bundle: " + std::string(read.message()));
  }
  state_ = std::make_unique<State>(State{PaperChecker({options.profile, options.trust_bundle}, note)});
  identity::VerifyOptions& limits = state_->options.limits;
  const auto profile = LoadProfile(options.profile);  // The first check reports a failure.
  if (!options.max_status_age && profile.ok() && profile->max_age_seconds)
    options.max_status_age = std::chrono::seconds(*profile->max_age_seconds);
  limits.accepts_old_status = options.max_status_age || !options.trust_bundle.empty();
  limits.max_status_age_ms = AgeMs(options.max_status_age, limits.max_status_age_ms);
  limits.max_trust_age_ms = AgeMs(options.max_trust_age, limits.max_trust_age_ms);
  limits.signatures = options.signatures;
  state_->options.linearizable = options.linearizable;
  if (!options.purpose.empty()) state_->options.purpose = options.purpose;
}

Verifier::Verifier(Verifier&&) noexcept = default;
Verifier& Verifier::operator=(Verifier&&) noexcept = default;
Verifier::~Verifier() = default;

void Verifier::AcceptExpired(bool accepts) {
  state_->options.accepts_expired = accepts;
}

void Verifier::SkipPassport(bool skips) {
  state_->skips_passport = skips;
}

Verdict Verifier::Check(std::string_view code, const Chip& chip) {
  return CheckVisa(code, {}, chip);
}

Verdict Verifier::CheckVisa(std::string_view seal, const Arrival& arrival, const Chip& chip) {
  Verdict verdict = PublicVerdict(state_->Check(seal, arrival, chip));
  if (state_->checker.sources().profile.empty()) verdict.offline = true;
  return verdict;
}

}  // namespace abi0
}  // namespace symbolon
