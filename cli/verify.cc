#include "cli/verify.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "client/profile.h"
#include "client/revocation.h"

namespace symbolon::cli {
namespace {

using identity::Answer;
using identity::PresentationResult;
using ledger::Verdict;

// The age of older knowledge is said in the first line. A node's own proof is younger.
constexpr uint64_t kFreshMs = 20'000;

Json Value(const identity::DisclosedAttribute& attribute) {
  if (!attribute.value) return nullptr;
  return attribute.slot->type == identity::ValueType::kBytes ? ToHex(*attribute.value) : *attribute.value;
}

// "The sentence. (reason: what it is about)"
std::string Why(const PresentationResult& result) {
  return fmt::format("{} ({}{}{})", ledger::VerdictSentence(result.reason),
                     ledger::VerdictName(result.reason), result.part.empty() ? "" : ": ", result.part);
}

uint64_t NumberOf(const identity::Presentation& presentation) {
  const auto* const statement = std::get_if<ledger::SignedStatement>(&presentation.proof);
  return statement != nullptr ? statement->statement.attestation_number
                              : std::get<ledger::AttestationProof>(presentation.proof).attestation_number;
}

// When it was revoked, and whether another certificate took its place.
void AddRevocation(const Bytes& receipt, const ledger::Trust& trust, const PresentationResult& alone,
                   PresentationResult& result) {
  const auto revocation =
      ReadRevocation(receipt, trust, result.facts->issuer, *result.facts->attestation_number);
  if (!revocation) return;
  result.facts->revoked_at_ms = revocation->time_ms;
  if (revocation->successor) result.reason = Verdict::kReplaced;
  // Nobody may have signed that it was valid after that.
  if (!alone.facts || alone.facts->status != ledger::Status::kValid) return;
  if (alone.facts->head.time_ms <= revocation->time_ms + ledger::kClocksDifferMs) return;
  for (const ledger::Signer& signer : alone.facts->head.signers) result.liars.push_back(signer.node);
}

}  // namespace

absl::StatusOr<PresentationResult> VerifyOnline(identity::Presentation presentation, ledger::Trust& trust,
                                                api::Client& client, bool linearizable,
                                                const identity::VerifyOptions& options) {
  const uint64_t number = NumberOf(presentation);
  constexpr api::Freshness kNewest{.mode = api::Freshness::Mode::kLinearizable};
  ASSIGN_OR_RETURN(api::Verified answer, client.Verify(number, linearizable ? kNewest : api::Freshness()));
  // The paper may be newer than what this node knows. Without a leader, the first answer stands.
  if (answer.status == api::AttestationStatus::kUnknown && answer.proof.empty() && !linearizable) {
    answer = client.Verify(number, kNewest).value_or(answer);
  }
  // What the presentation shows by itself. How many have signed that does not matter here.
  PresentationResult alone = identity::VerifyPresentation(presentation, trust, {.now_ms = options.now_ms});
  if (answer.proof.empty()) {
    if (alone.facts) alone.facts->status.reset();
    const bool is_void = answer.status == api::AttestationStatus::kVoid;
    alone.reason = is_void       ? Verdict::kAttestationVoid
                   : alone.facts ? Verdict::kStatusUnknown
                                 : Verdict::kUnknownAttestation;
    return alone;
  }
  ASSIGN_OR_RETURN(ledger::AttestationProof proof, ledger::DecodeAttestationProof(answer.proof));
  if (proof.attestation_number != number) return PresentationResult{Verdict::kOtherAttestation, "", {}};
  RETURN_IF_ERROR(FollowMembers(client, trust).status());  // to those who have signed the proof
  presentation.proof = std::move(proof);
  PresentationResult result = identity::VerifyPresentation(presentation, trust, options);
  if (result.reason == Verdict::kRevoked) AddRevocation(answer.revocation, trust, alone, result);
  return result;
}

ExitCode ExitCodeOf(Answer answer) {
  switch (answer) {
    case Answer::kVerified:
      return kOk;
    case Answer::kStatusUnknown:
      return kStatusUnknown;
    case Answer::kNotChecked:
      return kNotChecked;
    case Answer::kUnreadable:
      return kUnreadable;
    case Answer::kNotVerified:
      break;
  }
  return kNotVerified;
}

Json ToJson(const PresentationResult& result) {
  constexpr const char* kAnswers[] = {"not_verified", "unreadable", "not_checked", "status_unknown",
                                      "verified"};
  const bool verified = result.answer() == Answer::kVerified;
  Json json = {{"ok", verified},
               {"verified", verified},
               {"answer", kAnswers[static_cast<size_t>(result.answer())]},
               {"reason", ledger::VerdictName(result.reason)},
               {"sentence", ledger::VerdictSentence(result.reason)},
               {"part", result.part}};
  if (!result.facts) return json;
  const identity::PresentationFacts& f = *result.facts;
  Json attributes = Json::object();
  for (const auto& a : f.attributes) attributes[std::string(a.slot->name)] = Value(a);
  for (const auto& [name, value] : f.other_claims) attributes.emplace(name, value);
  json["record_type"] = f.record_type->name;
  json["attributes"] = attributes;
  json["issuer"] = f.issuer;
  json["issuer_name"] = f.issuer_name;
  if (f.attestation_number) {
    json["attestation_number"] = *f.attestation_number;
    json["attested_at"] = TimeText(f.attested_at_ms);
    json["head_size"] = f.head.size;
  }
  json["status"] = nullptr;
  if (f.status) {
    json["status"] = {{"value", ledger::StatusName(*f.status)},
                      {"as_of", TimeText(f.head.time_ms)},
                      {"age_seconds", f.age_ms / 1000}};
  }
  if (f.revoked_at_ms) json["revoked_at"] = TimeText(*f.revoked_at_ms);
  if (!result.liars.empty()) json["liars"] = result.liars;
  if (f.holder_silent) json["holder_signed"] = false;
  json["trust_as_of"] = f.trust_time_ms ? Json(TimeText(*f.trust_time_ms)) : Json(nullptr);
  return json;
}

void Print(const Console& console, const PresentationResult& result) {
  switch (result.answer()) {
    case Answer::kVerified: {
      const uint64_t age_ms = result.facts->age_ms;
      console.Good(age_ms < kFreshMs
                       ? "VERIFIED"
                       : fmt::format("VERIFIED: it was valid {} ago. A later revocation is not known here",
                                     AgeText(age_ms)));
      break;
    }
    case Answer::kStatusUnknown:
      console.Doubtful("GENUINE, BUT NOT KNOWN TO BE VALID NOW: " + Why(result));
      break;
    case Answer::kNotChecked:
      console.Doubtful("CANNOT BE CHECKED HERE: " + Why(result));
      break;
    case Answer::kUnreadable:
      console.Doubtful("UNREADABLE: " + Why(result));
      break;
    case Answer::kNotVerified:
      console.Bad("NOT VERIFIED: " + Why(result));
      break;
  }
  if (!result.liars.empty()) {
    console.Bad(fmt::format(
        "These nodes have signed that it was valid after it was revoked: {}. Keep this code, it is "
        "evidence against them",
        fmt::join(result.liars, ", ")));
  }
  if (!result.facts) return;
  const identity::PresentationFacts& f = *result.facts;
  const auto line = [&](std::string_view name, const std::string& text) {
    console.Line(fmt::format("  {:<24} {}", name, text));
  };
  for (const auto& a : f.attributes) {
    line(a.slot->name, a.value ? Value(a).get<std::string>() : "(none in the record)");
  }
  for (const auto& [name, value] : f.other_claims) line(name, value);
  line("issuer", fmt::format("{} ({})", f.issuer, f.issuer_name));
  const std::string_view type = f.record_type->name;
  if (f.attestation_number) {
    line("attestation", fmt::format("{}, number {}, taken into the ledger {}", type, *f.attestation_number,
                                    TimeText(f.attested_at_ms)));
  } else {
    line("document", std::string(type));
  }
  const std::string who =
      f.attestation_number ? fmt::format("{} nodes", f.head.signers.size()) : "the issuer";
  line("status", f.status ? fmt::format("{}, as {} signed {} ago", ledger::StatusName(*f.status), who,
                                        AgeText(f.age_ms))
                          : "not known");
  if (f.revoked_at_ms) line("revoked", TimeText(*f.revoked_at_ms));
  if (result.answer() != Answer::kNotVerified)
    console.Line("  Compare these lines with the paper and the person.");
  if (f.holder_silent) {
    console.Note(
        "this credential belongs to a key on the holder's device, which has not signed here: it may be a "
        "copy");
  }
}

}  // namespace symbolon::cli
