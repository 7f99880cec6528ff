#include "office/notices/protection.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <iterator>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "identity/canonical/country.h"
#include "identity/visa.h"
#include "office/rules/flight.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {
namespace {

// A name alone leads to the other names and numbers of those who bear it, but not to their relatives: among a state's namesakes,
// one always has a protected relative.
absl::Status AddLinkedPeople(Vault& vault, const NamedPerson& person, std::vector<NamedPerson>& all) {
  ASSIGN_OR_RETURN(std::vector<PersonMatch> matches, PeopleIndex(vault).FindLinked(person));
  for (PersonMatch& match : matches) {
    if (match.likeness < Likeness::kPossible) continue;
    if (match.likeness != Likeness::kSame && SexesDiffer(person, match.person)) continue;
    if (HaveOnlyNamesInCommon(person, match.person)) {
      all.push_back(StatesOtherName(match.person, person)
                        ? match.person
                        : NamedPerson{.personal_number = match.person.personal_number,
                                      .documents = match.person.documents});
      continue;
    }
    if (person.role == NamedPerson::kSubject)
      std::ranges::move(PeopleNamedIn(match.held.record), std::back_inserter(all));
    else
      all.push_back(std::move(match.person));
  }
  if (person.birth_number.empty() || person.is_newborn) return absl::OkStatus();
  // The birth that a record names counts even under other names. But numbers begin anew each year.
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.search().Find(person.birth_number, INT32_MAX));
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
    const ByteView born = held.record.Get("birth_date");
    const bool is_other_year =
        !person.birth_date.empty() && !person.birth_date.starts_with(born.substr(0, 4));
    if (held.record.type->name == "birth" && !is_other_year)
      std::ranges::move(PeopleNamedIn(held.record), std::back_inserter(all));
  }
  return absl::OkStatus();
}

absl::Status CheckIsOneIdentity(const std::vector<identity::Record>& found) {
  if (found.empty())
    return WithReason(
        absl::NotFoundError("no protected identity without a record has these words. One that has a "
                            "record goes with it: symbolon records erase"),
        "no_such_identity");
  const auto is_same = [&first = found[0]](const identity::Record& one) {
    return one.values[one.type->key_slot] == first.values[first.type->key_slot] &&
           ComparePeople(ProtectedBy(one).at(0), ProtectedBy(first).at(0)) >= Likeness::kPossible;
  };
  if (std::all_of(found.begin() + 1, found.end(), is_same)) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError("nothing was erased: several identities have these words. Add the "
                                    "record's number, a name or the date of birth"),
      "several_identities");
}

absl::StatusOr<bool> NamesProtectedPerson(Vault& vault, const identity::Record& record, ByteView passport) {
  if (SuggestsRefugee(record)) return true;
  ASSIGN_OR_RETURN(const bool protects_any, ProtectedPeople(vault).HasAny());
  if (!protects_any) return false;
  const std::vector<NamedPerson> named = PeopleNamedIn(record, passport);
  std::vector<NamedPerson> all = named;
  for (const NamedPerson& person : named) RETURN_IF_ERROR(AddLinkedPeople(vault, person, all));
  // A relative in a linked record may have fled under another name, such as her name before marriage.
  const std::vector<NamedPerson> linked(all.begin() + std::ssize(named), all.end());
  for (const NamedPerson& person : linked) {
    if (person.role != NamedPerson::kSubject) RETURN_IF_ERROR(AddLinkedPeople(vault, person, all));
  }
  for (const NamedPerson& person : all) {
    ASSIGN_OR_RETURN(const bool is_protected, ProtectedPeople(vault).Has(person));
    if (is_protected) return true;
  }
  return false;
}

// A state that has ended, such as North Viet Nam, may be any state of today.
bool MayComeFrom(const identity::Record& record, ByteView state) {
  const std::array countries = {record.Get("nationality"), record.Get("birth_country"),
                                record.Get("former_habitual_residence"),
                                record.Get("birth_subdivision").substr(0, 2)};
  return std::ranges::any_of(countries, [&](ByteView country) {
    const identity::Canonical<Bytes> present = identity::CanonicalCountry(country);
    return !country.empty() && (!present.ok() || *present == state);
  });
}

// XXA is the code of a stateless person. The other codes with XX leave the nationality open, so it may be that of a document's issuer.
bool StatesNationality(const identity::Record& status) {
  const ByteView nationality = status.Get("nationality");
  return nationality == "XXA" || (!nationality.empty() && !nationality.starts_with("XX"));
}

// A possible match is enough to name a state of origin, but only a sure one names a state that may be told.
absl::StatusOr<Clearance> ClearanceOfDeath(Vault& vault, const Partner& partner,
                                           const identity::Record& death) {
  const std::string state = identity::StateOfAgency(partner.address.agency);
  Clearance clearance{partner.is_protection_agency ? Clearance::kEntrusted : Clearance::kForbidden};
  if (state.empty()) return clearance;
  const NamedPerson person = SubjectsOf(death)[0];
  ASSIGN_OR_RETURN(std::vector<identity::Record> known, ProtectedPeople(vault).RecordsOf(person));
  known.push_back(death);
  ASSIGN_OR_RETURN(const std::vector<PersonMatch> matches, PeopleIndex(vault).FindLinked(person));
  for (const PersonMatch& match : matches) {
    const identity::Record& record = match.held.record;
    if (match.likeness >= Likeness::kPossible) known.push_back(record);
    if (match.likeness != Likeness::kSame || record.type->name != "protection_status") continue;
    const ByteView document = record.Get("travel_document_number");
    if (record.Get("granting_country") == state) clearance = {Clearance::kEntrusted};
    if (clearance.kind == Clearance::kForbidden && !document.empty() && StatesNationality(record))
      clearance = {Clearance::kIfIssuer, Bytes(document)};
  }
  const bool is_origin = std::ranges::any_of(known, [&](const auto& one) { return MayComeFrom(one, state); });
  return is_origin ? Clearance{Clearance::kForbidden} : clearance;
}

}  // namespace

absl::StatusOr<Clearance> ClearanceOf(Vault& vault, const Partner& partner, const identity::Record& record,
                                      ByteView passport) {
  const OfficeLog::As whole_vault(vault.log(), {{Actor::Kind::kConnector, "notices"}});
  ASSIGN_OR_RETURN(const bool is_protected, NamesProtectedPerson(vault, record, passport));
  if (!is_protected) return Clearance();
  if (record.type->name != "death") return Clearance{Clearance::kForbidden};
  return ClearanceOfDeath(vault, partner, record);
}

absl::StatusOr<bool> MayStillLeave(Vault& vault, const Dispatch& dispatch, const identity::Record& record) {
  const absl::StatusOr<Partner> partner = FindPartner(vault, dispatch.partner);
  if (!absl::IsNotFound(partner.status())) RETURN_IF_ERROR(partner.status());
  ASSIGN_OR_RETURN(const Clearance clearance,
                   ClearanceOf(vault, partner.value_or(Partner()), record, dispatch.passport));
  return clearance.kind != Clearance::kForbidden &&
         (clearance.kind != Clearance::kIfIssuer || dispatch.passport == clearance.travel_document);
}

absl::StatusOr<uint64_t> EraseProtectedIdentity(Vault& vault, const std::vector<std::string>& words,
                                                const std::function<absl::Status()>& ask) {
  RETURN_IF_ERROR(CheckIsStateWide(vault.log().actor()));
  RETURN_IF_ERROR(vault.log().CheckMayChange());
  if (words.empty()) return absl::InvalidArgumentError("give the record's number, or the person's names");
  ProtectedPeople people(vault);
  RETURN_IF_ERROR(vault.log().NoteReading(Act::kSearch, {}));
  ASSIGN_OR_RETURN(const std::vector<identity::Record> found, people.WithoutRecord(words));
  RETURN_IF_ERROR(CheckIsOneIdentity(found));
  RETURN_IF_ERROR(ask());
  Intent intent{Act::kErase, {{Act::kErase, 1}}};
  intent.is_restricted = true;
  intent.shown = {intent.content = fmt::format("the protection of {}", fmt::join(words, " "))};
  RETURN_IF_ERROR(Approvals(vault, NowMs()).Permit(intent));
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  RETURN_IF_ERROR(UseUpApproval(vault, vault.log().author().request));
  for (const identity::Record& kept : found) RETURN_IF_ERROR(people.Erase(kept));
  RETURN_IF_ERROR(vault.log().Append({Act::kErase, {}, "a protected identity"}).status());
  RETURN_IF_ERROR(transaction.Commit());
  RETURN_IF_ERROR(NoticeStore(vault).PurgeDeleted());
  return found.size();
}

}  // namespace symbolon::office
