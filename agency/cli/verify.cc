#include "cli/verify.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>

#include "cli/office.h"
#include "cli/verify_pair.h"
#include "client/files.h"
#include "client/verdict/validity.h"
#include "office/certificate/whole_name.h"

namespace symbolon::cli {
namespace {

using identity::Answer;
using identity::PresentationResult;

// The age of older knowledge is said in the first line. A node's own proof is younger.
constexpr uint64_t kFreshMs = 20'000;

// A revoked record may have been a fraud, so the terminal does not call it genuine.
std::string_view ReasonInWords(const PresentationResult& result) {
  if (result.reason != PaperReason::kRevoked) return result.reason.sentence();
  // Only a node can tell whether there is a successor.
  return result.facts && !result.facts->revoked_at_ms ? "The record's issuer has revoked or replaced it."
                                                      : "The record's issuer has revoked it.";
}

// "The sentence. (reason: what it is about)"
std::string Why(const PresentationResult& result, const PaperDetails& details) {
  const std::string_view sentence = ReasonInWords(result);
  return fmt::format("{} ({}{}{})",
                     details.pair ? PairInWords(result, details, sentence) : std::string(sentence),
                     result.reason.name(), result.part.empty() ? "" : ": ", result.part);
}

std::string GreenHeadline(const identity::PresentationFacts& facts, const PaperDetails& details) {
  const std::string_view end = ValidityWords(details.validity);
  std::string headline = fmt::format(
      "VERIFIED{}{}{}", details.holder ? ", with the same name and date of birth as this passport" : "",
      end.empty() ? "" : ", but ", end);
  if (facts.age_ms >= kFreshMs && !details.is_list_current) {
    headline += fmt::format(": it was {} {} ago. A later revocation is not known here",
                            StatusInWords(ledger::Status::kValid, details.validity == kHasExpired),
                            AgeText(facts.age_ms));
  }
  if (details.pair && details.pair->passport_reason == PaperReason::kPassportExpired)
    headline += ". The passport has expired";
  return headline;
}

std::string_view DoubtInWords(PaperReason reason) {
  if (reason == PaperReason::kPassportDiffers) return "NOT AS IN THE PASSPORT";
  if (reason == PaperReason::kMarriageEnded) return "THE MARRIAGE HAS ENDED";
  if (reason == PaperReason::kOtherDestination) return "NOT FOR THIS STATE";
  const bool has_expired = reason == PaperReason::kRecordExpired || reason == PaperReason::kExpired;
  return has_expired ? "EXPIRED" : "NOT KNOWN TO BE VALID NOW";
}

// The label of a disclosed attribute. Nothing for the absent given names of somebody who has a whole name.
std::optional<std::string> LabelOf(const identity::PresentationFacts& facts, std::string_view attribute) {
  const std::optional<std::string_view> person = office::PersonNamedBy(attribute);
  if (!person || !office::ShowsWholeName(facts, *person)) return std::string(attribute);
  const office::NameAttributes name = office::NameAttributesOf(*person);
  if (!attribute.starts_with(name.family)) return std::nullopt;
  return name.whole + std::string(attribute.substr(name.family.size()));
}

void PrintWhatToCompare(const Console& console, const identity::PresentationFacts& facts) {
  const bool shows_number = std::ranges::any_of(
      facts.attributes, [](const auto& a) { return a.value && a.slot->name.ends_with("_number"); });
  console.Line("  Only the lines above are confirmed. Compare them with the paper and the person.");
  if (shows_number) console.Line("  Ignore spaces and punctuation within a number.");
  console.Line("  A paper does not prove who holds it, nor that the person is alive.");
}

// Whether the attribute says who the record is about. A marriage is about both parties.
bool NamesThePerson(const identity::DisclosedAttribute& attribute) {
  std::string_view name = attribute.slot->name;
  if (name.starts_with("party_")) name.remove_prefix(std::string_view("party_1_").size());
  return name.starts_with("family_name") || name.starts_with("given_name") || name == "birth_date" ||
         name == "birth_year";
}

}  // namespace

std::string_view StatusInWords(ledger::Status status, bool has_expired) {
  return has_expired && status == ledger::Status::kValid ? "not revoked" : ledger::StatusName(status);
}

void PrintHeadline(const Console& console, const PresentationResult& result, const PaperDetails& details) {
  const std::string why = Why(result, details);
  const bool blames_passport = details.pair && details.pair->at_fault == VerdictPart::kPassport;
  if (blames_passport && result.answer() != Answer::kNotVerified)
    return console.Doubtful("CHECK THE PASSPORT: " + why);
  switch (result.answer()) {
    case Answer::kVerified:
      console.Good(GreenHeadline(*result.facts, details));
      break;
    case Answer::kStatusUnknown:
      console.Doubtful(fmt::format("GENUINE, BUT {}: {}", DoubtInWords(result.reason), why));
      break;
    case Answer::kNotChecked:
      console.Doubtful("CANNOT BE CHECKED HERE: " + why);
      break;
    case Answer::kUnreadable:
      console.Doubtful("UNREADABLE: " + why);
      break;
    case Answer::kNotVerified:
      console.Bad("NOT VERIFIED: " + why);
      break;
  }
}

void Print(const Console& console, const PresentationResult& result, const PaperDetails& details) {
  PrintHeadline(console, result, details);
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
  const auto attributes = [&](bool of_person) {
    for (const auto& a : f.attributes) {
      const std::optional<std::string> label = LabelOf(f, a.slot->name);
      if (!label || NamesThePerson(a) != of_person) continue;
      const bool is_visa = a.slot->name == "document_code" && a.value && a.value->starts_with('V');
      line(*label, (a.value ? Shown(*a.slot, a.value) : "(none in the record)") +
                       (is_visa ? " (a visa, not a passport)" : ""));
    }
  };
  attributes(/*of_person=*/true);
  line("issuer", fmt::format("{} ({})", f.issuer, f.issuer_name));
  attributes(/*of_person=*/false);
  for (const auto& [name, value] : f.other_claims) line(name, value);
  const std::string_view type = f.record_type->name;
  if (f.attestation_number) {
    line("attestation",
         fmt::format("{} ({}), published {}", *f.attestation_number, type, TimeText(f.attested_at_ms)));
  } else {
    line("document", std::string(type));
  }
  const std::string who = !f.attestation_number    ? "the issuer"
                          : f.head.signers.empty() ? "the voters"
                                                   : fmt::format("{} nodes", f.head.signers.size());
  line("status", f.status ? fmt::format("{}, {}", StatusInWords(*f.status, details.validity == kHasExpired),
                                        details.is_list_current
                                            ? "as a node has just confirmed"
                                            : fmt::format("as {} signed {} ago", who, AgeText(f.age_ms)))
                          : "not known");
  if (f.revoked_at_ms) line("revoked", TimeText(*f.revoked_at_ms));
  if (result.answer() != Answer::kNotVerified) {
    if (!details.holder_signed) {
      PrintWhatToCompare(console, f);
    } else {
      console.Line("  Only the lines above are confirmed. Compare them with the person.");
    }
  }
  if (f.holder_silent) {
    console.Note(
        "this credential belongs to a key on the holder's device, which has not signed here: it may be a "
        "copy");
  }
}

}  // namespace symbolon::cli
