#include "cli/verify_seal.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/verify.h"
#include "cli/verify_passport.h"
#include "client/files.h"
#include "client/verdict/validity.h"
#include "identity/travel_documents.h"

namespace symbolon::cli {
namespace {

std::string StayInWords(const seals::Stay& stay) {
  if (stay.kind == "transit") return "transit only, without entry";
  if (stay.kind == "until_expiry") return "until the last day";
  if (stay.kind == "decided_at_entry") return "decided at entry";
  std::vector<std::string> parts;
  for (const auto& [count, unit] :
       {std::pair(stay.years, "year"), {stay.months, "month"}, {stay.days, "day"}}) {
    if (count > 0) parts.push_back(fmt::format("{} {}{}", count, unit, count == 1 ? "" : "s"));
  }
  return fmt::to_string(fmt::join(parts, ", "));
}

void PrintSealLine(const Console& console, std::string_view name, const std::string& text) {
  if (!text.empty()) console.Line(fmt::format("  {:<24} {}", name, text));
}

void PrintSealedDocument(const Console& console, const seals::CheckedSeal& seal, const std::string& issuer) {
  const auto line = std::bind_front(PrintSealLine, std::cref(console));
  const auto& [zone, terms] = *seal.document;
  line(terms ? "visa" : "emergency document", fmt::format("{} of {}", zone.number, zone.issuing_state));
  if (terms) line("category", terms->category);
  const bool has_passport = terms && seal.passport;
  if (has_passport) {
    PrintVisaBesidePassport(console, seal);
  } else {
    PrintNameIn(console, zone);
    line("birth_date", zone.birth_date);
    line("sex", zone.sex);
    line("nationality", zone.nationality);
  }
  line("issuer", issuer);
  if (terms)
    line("first day", terms->valid_from.empty() ? "not in the seal: read it on the visa" : terms->valid_from);
  line("last day",
       zone.expiry_date == identity::kNoExpiry && seal.kind != "evisa" ? "not stated" : zone.expiry_date);
  line("day of arrival", seal.day);
  if (seal.kind != "evisa") line("printed zone", seal.printed ? "compared" : "not compared: --zone takes it");
  if (!terms) return;
  line("entries", !terms->entries       ? "not stated"
                  : terms->entries == 0 ? "multiple"
                                        : fmt::format("{}, not counted here", *terms->entries));
  line("stay", StayInWords(terms->stay));
  if (has_passport) return;
  line("for the passport",
       terms->passport_number + (terms->passport_state.empty() ? "" : " of ") + terms->passport_state);
}

}  // namespace

void PrintSeal(const Console& console, const identity::PresentationResult& result,
               const PaperDetails& details) {
  const seals::CheckedSeal& seal = *details.seal;
  if (result.answer() == identity::Answer::kVerified) {
    console.Good(fmt::format("VERIFIED: {} of {}{}", seal.document->visa ? "a visa" : "an emergency document",
                             seal.document->zone.issuing_state, seal.passport ? ", for this passport" : ""));
  } else {
    PrintHeadline(console, {result.reason, result.part, std::nullopt}, details);
  }
  if (!seal.document) return;
  if (seal.kind == "evisa")
    PrintSealLine(console, "only for entry to",
                  seal.document->zone.issuing_state + (seal.not_for.empty() ? "" : ", NOT " + seal.not_for));
  const auto& facts = result.facts;
  PrintSealedDocument(console, seal, facts ? fmt::format("{} ({})", facts->issuer, facts->issuer_name) : "");
  if (seal.about.contains("signer")) {
    PrintSealLine(console, "signer",
                  fmt::format("{}, certified by {}", TextField(seal.about["signer"], "name"),
                              TextField(seal.about["signer"], "issuer")));
    const std::string revocation = TextField(seal.about["revocation"], "state");
    PrintSealLine(
        console, "revocation of signer",
        revocation == "not_revoked" ? "not revoked" : "not known: get the state's current revocation list");
  }
  if (facts && facts->attestation_number)
    PrintSealLine(console, "attestation", std::to_string(*facts->attestation_number));
  PrintSealLine(
      console, "status",
      facts && facts->status
          ? fmt::format("{}, {}", StatusInWords(*facts->status, details.validity == kHasExpired),
                        details.is_list_current ? "as a node has just confirmed"
                                                : fmt::format("as signed {} ago", AgeText(facts->age_ms)))
          : "not known");
}

}  // namespace symbolon::cli
