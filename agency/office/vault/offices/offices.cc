#include "office/vault/offices/offices.h"

#include <fmt/format.h>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/visible.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

// Releases read settings by their names, so they pass over this one.
std::string LetterheadSetting(OfficeId office) {
  return office == kWholeAgency ? "letterhead" : fmt::format("letterhead {}", office);
}

}  // namespace

Offices::Offices(VaultWithLog& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<std::vector<OfficeEntry>> Offices::Read(Statement& get) {
  for (std::vector<OfficeEntry> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({OfficeId(get.Integer(0)), OfficeId(get.Integer(1)), std::string(get.Blob(2)),
                   std::string(get.Blob(3))});
  }
}

absl::StatusOr<OfficeEntry> Offices::Get(OfficeId id) {
  if (id == kWholeAgency) return OfficeEntry();
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kOffice));
  ASSIGN_OR_RETURN(std::vector<OfficeEntry> found, Read(get.Bind(0, id)));
  if (found.empty())
    return absl::DataLossError(fmt::format("{} lacks office {}: restore a backup", vault_.file(), id));
  return std::move(found[0]);
}

absl::StatusOr<OfficeEntry> Offices::Find(const std::string& code) {
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kOfficeByCode));
  ASSIGN_OR_RETURN(std::vector<OfficeEntry> found, Read(get.Bind(0, ByteView(code))));
  if (!found.empty()) return std::move(found[0]);
  return WithReason(absl::NotFoundError(fmt::format("no office has the code {}: see `symbolon clerk offices`",
                                                    Visible(code.substr(0, kMaxOfficeCodeBytes)))),
                    "no_such_office");
}

absl::StatusOr<std::vector<OfficeEntry>> Offices::List() {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT * FROM offices ORDER BY code"));
  return Read(get);
}

absl::StatusOr<bool> Offices::IsWithin(OfficeId office, OfficeId top) {
  if (office == top || top == kWholeAgency) return true;
  return database_.HasRow(sql::kIsWithin, office, top);
}

absl::StatusOr<Actor> Offices::ActFor(Actor actor, const std::string& code) {
  if (code.empty() || (code == "*" && actor.office == kWholeAgency)) return actor;
  ASSIGN_OR_RETURN(const OfficeEntry office, Find(code));
  ASSIGN_OR_RETURN(const bool is_within, IsWithin(office.id, actor.office));
  if (!is_within)
    return WithReason(absl::FailedPreconditionError(code + " is outside your jurisdiction"),
                      kReasonOtherOffice);
  actor.is_visiting |= IsAuthenticated(actor) && actor.office != office.id;
  actor.office = office.id;
  return actor;
}

absl::StatusOr<OfficePolicy> Offices::Policy() {
  ASSIGN_OR_RETURN(const Bytes plain, vault_.storage().SealedSetting("offices", VaultKey::Sealed::kOffices));
  if (plain.empty()) return OfficePolicy();
  Reader in(plain, "rules for offices");
  const OfficePolicy policy{in.U64("local types"), in.U8("prints anywhere") != 0};
  RETURN_IF_ERROR(in.ExpectEnd());
  return policy;
}

absl::StatusOr<Bytes> Offices::StoredLetterhead(OfficeId office) {
  return vault_.storage().SealedSetting(LetterheadSetting(office), VaultKey::Sealed::kLetterhead);
}

absl::Status Offices::StoreLetterhead(OfficeId office, ByteView encoded) {
  return vault_.storage().SetSealedSetting(LetterheadSetting(office), VaultKey::Sealed::kLetterhead, encoded);
}

absl::Status Offices::Put(const OfficeEntry& office) {
  return database_.Run(
      "INSERT INTO offices VALUES (?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET "
      "parent = excluded.parent, name = excluded.name",
      office.id, office.parent, office.code, office.name);
}

}  // namespace symbolon::office
