#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "app/core/context.h"
#include "app/operations/records.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "identity/travel_documents.h"
#include "office/admission/expired.h"
#include "office/registering/given_records.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/filings.h"

namespace symbolon::app {
namespace {

struct Selected : office::Version {
  office::HeldRecord held;
  Bytes filed{};
};

std::string JoinedWords(const RecordSelector& choice) {
  return fmt::format("{}", fmt::join(choice.words, " "));
}

// Returns false if the record is erased, hidden, or of another type.
absl::StatusOr<bool> AddFound(office::Vault& vault, RecordId id, const std::string& type,
                              std::vector<Selected>& all) {
  absl::StatusOr<office::HeldRecord> held = vault.records().Record(id);
  if (absl::IsNotFound(held.status())) return false;
  RETURN_IF_ERROR(held.status());
  if ((!type.empty() && held->record.type->name != type) || !MaySee(vault.log().actor(), *held)) return false;
  ASSIGN_OR_RETURN(const office::Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(Bytes filed, office::Filings(vault).FiledNumber(id, held->number));
  all.push_back({version, *std::move(held), std::move(filed)});
  return true;
}

// A replaced version must not pass for an erased record, or a caller would take its erasure for done.
absl::Status NoRecordWith(office::Vault& vault, AttestationNumber attestation, std::optional<RecordId> id,
                          const std::string& type) {
  const std::string text = fmt::format("the vault has no record with attestation {}", attestation);
  if (!id || !type.empty()) return absl::NotFoundError(text);
  ASSIGN_OR_RETURN(const office::Access access, vault.records().AccessTo(*id));
  if (access == office::Access::kHidden) return absl::NotFoundError(text);
  ASSIGN_OR_RETURN(const RecordId newest, office::NewestVersionForActor(vault, *id));
  std::vector<Selected> kept;
  RETURN_IF_ERROR(AddFound(vault, newest, type, kept).status());
  ASSIGN_OR_RETURN(const office::Version last, vault.records().Get(newest));
  if (office::IsExpired(last))
    return absl::NotFoundError(
        fmt::format("{}: this record was erased when its retention ended. To revoke or suspend it, name it "
                    "alone: --attestation {}",
                    text, AttestationText(last)));
  if (kept.empty()) return absl::NotFoundError(text + ": this record was erased or replaced");
  const auto& next = kept[0].attestation;
  return WithReason(
      absl::NotFoundError(next ? fmt::format("{}: attestation {} has taken its place", text, *next) : text),
      "replaced");
}

absl::StatusOr<std::vector<Selected>> FindMatching(Context& context, const RecordSelector& choice,
                                                   bool names_one) {
  if (!choice.words.empty() && choice.attestation.size() + choice.id.size() > 0)
    return absl::InvalidArgumentError("name records by words or by attestations, not by both");
  RETURN_IF_ERROR(context.OpenVault());
  office::Vault& vault = context.vault();
  std::vector<Selected> all;
  std::set<AttestationNumber> attestations;
  std::set<RecordId> ids_given;
  for (const AttestationNumber attestation : choice.attestation) {
    if (!attestations.insert(attestation).second) continue;
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.records().ByAttestation(attestation));
    ASSIGN_OR_RETURN(const bool is_there, AddFound(vault, id.value_or(RecordId()), choice.type, all));
    if (!is_there) return NoRecordWith(vault, attestation, id, choice.type);
  }
  for (const RecordId id : choice.id) {
    if (!ids_given.insert(id).second) continue;
    ASSIGN_OR_RETURN(const bool is_there, AddFound(vault, id, choice.type, all));
    if (!is_there)
      return absl::NotFoundError(
          fmt::format("the vault has no record with id {}: was it erased or replaced?", id));
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids,
                   names_one ? vault.search().FindMeant(JoinedWords(choice), kMostFound)
                             : vault.search().Find(JoinedWords(choice), kMostFound));
  for (const RecordId id : ids) RETURN_IF_ERROR(AddFound(vault, id, choice.type, all).status());
  if (!all.empty()) return all;
  if (choice.words.empty())
    return absl::NotFoundError(
        "name a record: give its number in the register, the person's name, or --attestation");
  return absl::NotFoundError(
      "no record has this number or these names. Check the spelling, or try one name only. A row that waits "
      "for a clerk is in `symbolon records cases`");
}

absl::StatusOr<Selected> FindOne(Context& context, const RecordSelector& choice) {
  if (choice.attestation.size() + choice.id.size() > 1)
    return absl::InvalidArgumentError("this command takes one record");
  ASSIGN_OR_RETURN(std::vector<Selected> all, FindMatching(context, choice, /*names_one=*/true));
  // 0012 and 12 may be two people.
  const auto number = identity::RegisterNumberInParts(office::WithoutOffice(JoinedWords(choice)));
  const auto is_other = [&](const Selected& found) {
    return !number.ok() || (found.held.number != *number && found.filed != *number);
  };
  if (!std::ranges::all_of(all, is_other)) std::erase_if(all, is_other);
  if (all.size() == 1) return std::move(all[0]);
  const bool has_several_series = std::ranges::any_of(all, [&](const Selected& one) {
    return !is_other(one) && identity::SeriesOf(one.held.record) != identity::SeriesOf(all[0].held.record);
  });
  // A status must not choose between a passport and a visa, nor between people whom a renumbering or a hand-over has left with
  // one number.
  if (!has_several_series &&
      std::ranges::all_of(all, [&](const Selected& one) { return is_other(one) || one.filed == *number; }))
    std::erase_if(all, [](const Selected& found) { return found.standing != office::Standing::kValid; });
  if (all.size() == 1) return std::move(all[0]);
  if (context.options().confirm) {
    ASSIGN_OR_RETURN(const auto views, context.View(IdsIn(all), IfWithheld::kNumberOnly, ShownAs::kFound));
    for (const RecordView& view : views) context.options().note("  " + view.Title());
  }
  if (has_several_series)
    return WithReason(
        absl::FailedPreconditionError("several passports, cards or visas have this number: `symbolon records "
                                      "find` lists them, and --attestation names one"),
        "ambiguous_number");
  return absl::FailedPreconditionError(
      "several records have these words: give the number of the record, and --type if it is not enough");
}

// The record whose whole number this is.
absl::StatusOr<Selected> FindByNumber(Context& context, const std::string& word, const std::string& type) {
  const auto number = identity::RegisterNumberInParts(office::WithoutOffice(word));
  absl::StatusOr<Selected> found = FindOne(context, {{word}, {}, {}, type});
  if (!found.ok() && !absl::IsNotFound(found.status())) return Annotate(found.status(), word);
  const auto plain = [](Bytes parts) {
    std::erase(parts, '-');
    return Bytes(identity::WithoutZerosInFront(parts));
  };
  if (found.ok() && number.ok() &&
      (plain(found->held.number) == plain(*number) || plain(found->filed) == plain(*number)))
    return found;
  return absl::NotFoundError(fmt::format("no record has the number {}; nothing was changed", word));
}

// "12 13" is one number with a space in it, or two numbers.
absl::StatusOr<std::vector<Selected>> FindByWords(Context& context, const RecordSelector& choice) {
  absl::StatusOr<Selected> one = FindOne(context, choice);
  const auto has_digit = [](const std::string& word) {
    return word.find_first_of("0123456789") != std::string::npos;
  };
  std::vector<Selected> each;
  if (choice.words.size() > 1 && std::ranges::all_of(choice.words, has_digit)) {
    for (const std::string& word : choice.words) {
      absl::StatusOr<Selected> found = FindByNumber(context, word, choice.type);
      if (!found.ok() && absl::IsNotFound(one.status())) return found.status();
      if (!found.ok()) break;
      each.push_back(*std::move(found));
    }
    if (each.size() == choice.words.size()) {
      if (absl::IsNotFound(one.status())) return each;
      return absl::FailedPreconditionError(
          "these are the numbers of several records, and together that of another: put one number in "
          "quotation marks, or "
          "name several records with --attestation");
    }
    each.clear();
  }
  RETURN_IF_ERROR(one.status());
  each.push_back(*std::move(one));
  return each;
}

}  // namespace

absl::StatusOr<RecordId> SelectByNumber(Context& context, const std::string& number,
                                        const std::string& type) {
  ASSIGN_OR_RETURN(const Selected one, FindByNumber(context, number, type));
  return one.id;
}

absl::StatusOr<std::vector<RecordId>> RecordSelector::SelectAll(Context& context) const {
  ASSIGN_OR_RETURN(const std::vector<Selected> all, FindMatching(context, *this, /*names_one=*/false));
  return IdsIn(all);
}

absl::StatusOr<RecordId> RecordSelector::SelectOne(Context& context) const {
  ASSIGN_OR_RETURN(const Selected one, FindOne(context, *this));
  return one.id;
}

absl::StatusOr<std::vector<RecordId>> RecordSelector::SelectEach(Context& context) const {
  const bool by_words = attestation.empty() && id.empty();
  ASSIGN_OR_RETURN(std::vector<Selected> all, by_words ? FindByWords(context, *this)
                                                       : FindMatching(context, *this, /*names_one=*/false));
  std::set<RecordId> seen;
  std::erase_if(all, [&](const Selected& found) { return !seen.insert(found.id).second; });
  return IdsIn(all);
}

}  // namespace symbolon::app
