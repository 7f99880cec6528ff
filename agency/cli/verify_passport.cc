#include "cli/verify_passport.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/office.h"
#include "cli/verify.h"
#include "client/files.h"
#include "identity/travel_documents.h"
#include "office/certificate/whole_name.h"

namespace symbolon::cli {
namespace {

void PrintPassportVerdict(const Console& console, const identity::PresentationResult& result,
                          const passports::Finding& finding) {
  const auto doubtful = [&](std::string_view heading) {
    console.Doubtful(fmt::format("{}: {} ({}{}{})", heading, result.reason.sentence(), result.reason.name(),
                                 result.part.empty() ? "" : ": ", result.part));
  };
  switch (result.reason.code()) {
    case PaperReason::kAccepted:
      return console.Good(finding.expired
                              ? "VERIFIED, but EXPIRED: the whole zone matches the record of its issuer"
                              : "VERIFIED: the whole zone matches a valid record");
    case PaperReason::kRevoked:
    case PaperReason::kSuspended:
      return console.Bad(fmt::format("NOT VERIFIED: the office has {0} the document with this {1} ({0})",
                                     result.reason.name(), finding.zone_matches ? "zone" : "number"));
    case PaperReason::kNumberOnly:
      return doubtful("ONLY THE NUMBER MATCHES");
    case PaperReason::kPassportExpired:
      return doubtful("EXPIRED");
    case PaperReason::kNotRegistered:
      return doubtful("NOT REGISTERED");
    case PaperReason::kStateNoMember:
      return doubtful("NO MEMBER");
    case PaperReason::kOfficeNotAsked:
      return doubtful("COULD NOT ASK");
    default:
      return PrintHeadline(console, identity::PresentationResult{result.reason, result.part, std::nullopt});
  }
}

void PrintPassportLine(const Console& console, std::string_view name, const std::string& text) {
  if (!text.empty()) console.Line(fmt::format("  {:<24} {}", name, text));
}

std::string PassportCheckInWords(const std::optional<identity::PresentationResult>& check, bool has_expired) {
  if (!check) return "not checked: it may be lost or forged";
  if (check->answer() == identity::Answer::kVerified)
    return has_expired ? "EXPIRED, but its state has not revoked it" : "its state has a valid record of it";
  return fmt::format("{}: {}{}",
                     check->answer() == identity::Answer::kNotVerified ? "NOT VALID" : "not confirmed",
                     check->reason.sentence(), check->part.empty() ? "" : fmt::format(" ({})", check->part));
}

struct ComparedLine {
  std::string_view label;  // as in the lists of differences
  std::string on_paper, in_passport;
};

// `own_verdict` is what PassportCheckInWords says of the passport.
void PrintColumns(const Console& console, std::string_view paper, const std::vector<ComparedLine>& lines,
                  const std::vector<std::string_view>& differences, const passports::Zone& passport,
                  const std::string& own_verdict) {
  size_t width = paper.size();
  for (const ComparedLine& line : lines) width = std::max(width, line.on_paper.size());
  console.Line(fmt::format("  {:<24} {:<{}}   {}", "", paper, width, passport.kind));
  for (const auto& [label, on_paper, in_passport] : lines) {
    const bool differs = std::ranges::count(differences, label) > 0;
    console.Line(fmt::format("{} {:<24} {:<{}}   {}", differs ? '!' : ' ',
                             fmt::format("{}{}", label, differs ? " differs" : ""), on_paper, width,
                             in_passport));
  }
  PrintPassportLine(console, "passport shown",
                    fmt::format("{} of {}{}", passport.number, passport.issuing_state,
                                passport.kind == identity::kPassportKind ? "" : ", which is NO PASSPORT"));
  PrintPassportLine(console, "the passport itself", own_verdict);
}

std::string JoinedName(const std::string& family, const std::string& given) {
  return family + (family.empty() || given.empty() ? "" : ", ") + given;
}

std::vector<ComparedLine> HolderLines(const identity::PresentationFacts& facts, std::string_view party,
                                      const passports::Zone& passport) {
  // Latin letters come first, because the passport has no others.
  const auto shown = [&](const std::string& name) -> std::string {
    for (const std::string& wanted : {name + "_latin", name}) {
      for (const identity::DisclosedAttribute& attribute : facts.attributes) {
        if (attribute.value && attribute.slot->name == wanted) return Shown(*attribute.slot, attribute.value);
      }
    }
    return "(not shown)";
  };
  const std::string person = party.empty() ? "" : fmt::format("{}_", party);
  const office::NameAttributes name = office::NameAttributesOf(person);
  const std::string given = office::ShowsWholeName(facts, person) ? "" : shown(name.given);
  return {
      {"name", JoinedName(shown(name.family), given), JoinedName(passport.family_name, passport.given_name)},
      {"birth_date", shown(person + "birth_date"), passport.birth_date},
      {"sex", shown(person + "sex"), passport.sex}};
}

}  // namespace

void PrintNameIn(const Console& console, const passports::Zone& zone) {
  PrintPassportLine(console, zone.given_name.empty() ? "name" : "family_name", zone.family_name);
  PrintPassportLine(console, "given_name", zone.given_name);
}

void PrintPassport(const Console& console, const identity::PresentationResult& result,
                   const passports::Zone& zone, const passports::Finding& finding, bool chip_accepted) {
  PrintPassportVerdict(console, result, finding);
  const auto line = std::bind_front(PrintPassportLine, std::cref(console));
  if (finding.is_kind_unknown()) console.Line(fmt::format("  {}", passports::kKindUnknown));
  if (!finding.zone_matches) {
    console.Line(chip_accepted ? "  As the state has signed it on the chip:"
                               : "  As read, and not confirmed:");
  }
  line(zone.kind, fmt::format("{} of {}", zone.number, zone.issuing_state));
  PrintNameIn(console, zone);
  line("birth_date", zone.birth_date);
  line("sex", zone.sex);
  line("nationality", zone.nationality);
  line("expiry_date", zone.expiry_date == identity::kNoExpiry
                          ? "does not expire"
                          : zone.expiry_date + (finding.expired ? " (EXPIRED)" : ""));
  if (zone.expiry_date.empty())
    line("expiry_date", "NOT CHECKED: the zone does not show it, so read it on the document");
  line("office",
       finding.office + (finding.left_today
                             ? fmt::format(", which answers {} more such queries today", *finding.left_today)
                             : ""));
  if (finding.record && finding.record->facts) {
    const identity::PresentationFacts& facts = *finding.record->facts;
    line("record",
         fmt::format("attestation {}: {}, as {} nodes signed {} ago",
                     facts.attestation_number ? std::to_string(*facts.attestation_number) : "not known",
                     facts.status ? StatusInWords(*facts.status, finding.expired) : "not known",
                     facts.head.signers.size(), AgeText(facts.age_ms)));
    if (facts.revoked_at_ms) line("revoked", TimeText(*facts.revoked_at_ms));
  }
  if (result.answer() == identity::Answer::kVerified) {
    console.Line(
        "  Not confirmed: the printed portrait, and all else on the paper outside the zone. A copy has the "
        "same zone, and it does not prove who holds it.");
  } else if (!finding.other_purposes.empty()) {
    console.Line("  next: if one of these purposes is yours, name it with --purpose");
  } else if (finding.why == passports::Why::kZoneDiffers) {
    console.Line("  next: read the zone again, and inspect the document itself");
  } else if (result.answer() == identity::Answer::kNotChecked &&
             result.reason != PaperReason::kChipNotChecked &&
             result.reason != PaperReason::kChallengeUnanswered) {
    console.Line("  next: this does not show a forgery: inspect the document itself");
  }
}

void PrintVisaBesidePassport(const Console& console, const seals::CheckedSeal& seal) {
  const auto& [visa, terms] = *seal.document;
  const passports::Zone& passport = *seal.passport;
  std::vector<std::string_view> differences = seal.differences.decisive;
  differences.insert(differences.end(), seal.differences.doubtful.begin(), seal.differences.doubtful.end());
  PrintColumns(console, "visa",
               {{"name", JoinedName(visa.family_name, visa.given_name),
                 JoinedName(passport.family_name, passport.given_name)},
                {"birth_date", visa.birth_date, passport.birth_date},
                {"sex", visa.sex, passport.sex},
                {"nationality", visa.nationality, passport.nationality},
                {"passport_number", terms->passport_number, passport.number},
                {"passport_state", terms->passport_state.empty() ? "(not shown)" : terms->passport_state,
                 passport.issuing_state}},
               differences, passport,
               PassportCheckInWords(seal.passport_check, passport.expiry_date < seal.day));
}

void PrintHolder(const Console& console, const identity::PresentationResult& result,
                 const CheckedHolder& holder) {
  const auto line = std::bind_front(PrintPassportLine, std::cref(console));
  if (!holder.passport) return;
  const HolderMatch& match = holder.match;
  console.Line(match.matches
                   ? "  It has the same name and date of birth as this passport. A namesake who was "
                     "born on that day passes too."
                   : "  It does not show the same person as this passport. Names can change.");
  line(match.matches ? "who fits" : "who comes closest", std::string(match.party));
  line("not disclosed", fmt::to_string(fmt::join(match.not_disclosed, ", ")));
  if (result.facts) {
    PrintColumns(console, "certificate", HolderLines(*result.facts, match.party, *holder.passport),
                 match.differences, *holder.passport,
                 PassportCheckInWords(holder.passport_check, holder.passport_has_expired));
  }
  if (holder.passport_has_expired) line("passport's last day", holder.passport->expiry_date + " (EXPIRED)");
}

}  // namespace symbolon::cli
