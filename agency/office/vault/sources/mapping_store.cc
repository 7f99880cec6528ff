#include "office/vault/sources/mapping_store.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/json.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/open_database.h"
#include "office/vault/offices/offices.h"

namespace symbolon::office {
namespace {

constexpr char kUnassignedMappings[] = "mappings unassigned", kImportedMappings[] = "mappings imported";
constexpr char kColumnQuestions[] = "mappings questions", kUnexaminedMappings[] = "mappings unexamined";

std::string MappingsSetting(OfficeId office) {
  return fmt::format("mappings {}", office);
}

std::string DismissedColumnsSetting(OfficeId office) {
  return fmt::format("mappings dismissed {}", office);
}

}  // namespace

std::string ColumnQuestion::Item() const {
  return "column-" + ToHex(Sha256(fmt::format("{}\n{}\n{}", office, source, column))).substr(0, 10);
}

absl::StatusOr<StoredMappings> MappingStore::Read(const std::string& list) {
  ASSIGN_OR_RETURN(const Bytes text, vault_.storage().SealedSetting(list, VaultKey::Sealed::kMappings));
  StoredMappings all;
  for (const Json& one : text.empty() ? Json::array() : ParseJson(text))
    all.push_back({TextField(one, "name"), TextField(one, "text"), TextField(one, "why"),
                   one.value("publication", uint64_t{0}), TextField(one, "former_name"),
                   TextField(one, "former_text")});
  return all;
}

absl::Status MappingStore::Update(const std::string& list, const Edit& edit) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const StoredMappings before, Read(list));
  StoredMappings all = before;
  edit(all);
  if (all == before) return absl::OkStatus();
  Json json = Json::array();
  for (const StoredMapping& one : all)
    json.push_back({{"name", one.name},
                    {"text", one.text},
                    {"why", one.why_unassigned},
                    {"publication", one.publication},
                    {"former_name", one.former_name},
                    {"former_text", one.former_text}});
  const std::string text = json.dump(-1, ' ', false, Json::error_handler_t::replace);
  RETURN_IF_ERROR(vault_.storage().SetSealedSetting(list, VaultKey::Sealed::kMappings, text));
  return transaction.Commit();
}

absl::StatusOr<StoredMappings> MappingStore::Of(OfficeId office) {
  return Read(MappingsSetting(office));
}

absl::Status MappingStore::Change(OfficeId office, const Edit& edit) {
  return Update(MappingsSetting(office), edit);
}

absl::Status MappingStore::ForgetReadingOf(OfficeId office, uint64_t publication) {
  return Change(office, [&](StoredMappings& all) {
    const auto brought = std::ranges::find(all, publication, &StoredMapping::publication);
    if (brought == all.end()) return;
    *brought = {brought->former_name, brought->former_text};
    if (brought->name.empty()) all.erase(brought);
  });
}

absl::StatusOr<StoredMappings> MappingStore::Unassigned() {
  return Read(kUnassignedMappings);
}

absl::Status MappingStore::SetAside(const StoredMappings& mappings) {
  return Update(kUnassignedMappings, [&](StoredMappings& all) {
    for (const StoredMapping& one : mappings) {
      if (std::ranges::count(all, one) == 0) all.push_back(one);
    }
  });
}

// Returns the number of conflicts.
absl::StatusOr<size_t> MappingStore::Give(OfficeId office, const StoredMappings& mappings,
                                          const std::string& origin) {
  ASSIGN_OR_RETURN(const OfficeEntry owner, Offices(vault_).Get(office));
  const std::string why = fmt::format("it comes from {}, but {} has another mapping for the same columns",
                                      origin, office == kWholeAgency ? "the agency" : "office " + owner.code);
  StoredMappings conflicts;
  RETURN_IF_ERROR(Change(office, [&](StoredMappings& all) {
    for (const StoredMapping& one : mappings) {
      if (std::ranges::count(all, one.name, &StoredMapping::name) == 0) all.push_back({one.name, one.text});
      if (std::ranges::count(all, one) == 0) conflicts.push_back({one.name, one.text, why});
    }
  }));
  RETURN_IF_ERROR(SetAside(conflicts));
  return conflicts.size();
}

absl::Status MappingStore::Assign(const StoredMapping& mapping, const std::vector<OfficeId>& offices) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  for (const OfficeId office : offices) {
    RETURN_IF_ERROR(Change(office, [&](StoredMappings& all) {
      std::erase_if(all, [&](const StoredMapping& one) { return one.name == mapping.name; });
      all.insert(all.begin(), StoredMapping{mapping.name, mapping.text});
    }));
  }
  RETURN_IF_ERROR(Update(kUnassignedMappings, [&](StoredMappings& all) { std::erase(all, mapping); }));
  return transaction.Commit();
}

absl::StatusOr<ColumnQuestions> MappingStore::ReadQuestions(const std::string& list) {
  ASSIGN_OR_RETURN(const StoredMappings stored, Read(list));
  ColumnQuestions all;
  for (const StoredMapping& entry : stored) {
    const Json one = ParseJson(entry.text);
    all.push_back({OfficeId(one.value("office", kWholeAgency.value())), TextField(one, "source"),
                   TextField(one, "column"), TextField(one, "table"), one.value("time", uint64_t{0}),
                   one.value("codes", std::set<std::string>())});
  }
  return all;
}

absl::Status MappingStore::AddQuestion(const std::string& list, ColumnQuestion question) {
  return Update(list, [&](StoredMappings& all) {
    auto entry = std::ranges::find(all, question.Item(), &StoredMapping::name);
    Json one = {{"office", question.office.value()},
                {"source", question.source},
                {"column", question.column},
                {"table", question.table},
                {"time", question.time_ms}};
    if (entry == all.end()) entry = all.insert(all.begin(), StoredMapping{question.Item()});
    if (!entry->text.empty()) one = ParseJson(entry->text);
    question.codes.merge(one.value("codes", std::set<std::string>()));
    one["codes"] = question.codes;
    entry->text = one.dump(-1, ' ', false, Json::error_handler_t::replace);
  });
}

absl::Status MappingStore::RemoveQuestion(const std::string& item) {
  return Update(kColumnQuestions, [&](StoredMappings& all) {
    std::erase_if(all, [&](const auto& one) { return one.name == item; });
  });
}

absl::StatusOr<ColumnQuestions> MappingStore::Questions() {
  ASSIGN_OR_RETURN(ColumnQuestions all, ReadQuestions(kColumnQuestions));
  const Actor& actor = vault_.log().actor();
  std::erase_if(all, [&](const auto& one) { return !HasWholeVault(actor) && one.office != actor.office; });
  return all;
}

absl::StatusOr<ColumnQuestions> MappingStore::Dismissed(OfficeId office) {
  return ReadQuestions(DismissedColumnsSetting(office));
}

absl::Status MappingStore::Ask(const ColumnQuestion& question) {
  return AddQuestion(kColumnQuestions, question);
}

absl::Status MappingStore::Dismiss(const ColumnQuestion& question) {
  return AddQuestion(DismissedColumnsSetting(question.office), question);
}

absl::Status MappingStore::Close(const std::string& item, bool is_no_status) {
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const ColumnQuestions open, Questions());
  const auto found = std::ranges::find(open, item, &ColumnQuestion::Item);
  if (found == open.end()) return absl::OkStatus();
  if (is_no_status) RETURN_IF_ERROR(Dismiss(*found));
  RETURN_IF_ERROR(RemoveQuestion(item));
  return transaction.Commit();
}

// Dismissals stay behind: in the other office's tables, the same codes may be a status.
absl::Status MappingStore::PassQuestions(VaultWithRecords& source, OfficeId from, OfficeId to) {
  ASSIGN_OR_RETURN(ColumnQuestions open, MappingStore(source).ReadQuestions(kColumnQuestions));
  for (ColumnQuestion& one : open) {
    if (one.office != from) continue;
    if (&source == &vault_) RETURN_IF_ERROR(RemoveQuestion(one.Item()));
    one.office = to;
    RETURN_IF_ERROR(Ask(one));
  }
  return absl::OkStatus();
}

absl::StatusOr<StoredMappings> MappingStore::Unexamined() {
  return Read(kUnexaminedMappings);
}

absl::StatusOr<bool> MappingStore::HasImported(const std::string& place) {
  ASSIGN_OR_RETURN(const auto database, OpenDatabase(place, /*create=*/false));
  return Settings(*database).Has(kImportedMappings);
}

// The files stay, for older programs and older backups. So the vault notes them, or a discarded one would return.
absl::StatusOr<size_t> MappingStore::Import(StoredMappings files) {
  if (files.empty()) return 0;
  ASSIGN_OR_RETURN(const StoredMappings seen, Read(kImportedMappings));
  std::erase_if(files, [&](const StoredMapping& one) { return std::ranges::count(seen, one) > 0; });
  if (files.empty()) return 0;
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  RETURN_IF_ERROR(Update(kImportedMappings,
                         [&](StoredMappings& all) { all.insert(all.end(), files.begin(), files.end()); }));
  ASSIGN_OR_RETURN(const auto offices, Offices(vault_).List());
  ASSIGN_OR_RETURN(const StoredMappings own, Of(kWholeAgency));
  std::erase_if(files, [&](const StoredMapping& one) { return std::ranges::count(own, one) > 0; });
  RETURN_IF_ERROR(Update(kUnexaminedMappings, [&](StoredMappings& all) {
    for (const StoredMapping& one : files) all.push_back({one.name});
  }));
  size_t unassigned = files.size();
  if (offices.empty()) {
    ASSIGN_OR_RETURN(unassigned, Give(kWholeAgency, files, "a server's folder"));
  } else {
    for (StoredMapping& one : files)
      one.why_unassigned = "it comes from a server's folder, which all offices shared";
    RETURN_IF_ERROR(SetAside(files));
  }
  RETURN_IF_ERROR(transaction.Commit());
  return unassigned;
}

absl::Status MappingStore::HandOver(OfficeId from, OfficeId to) {
  StoredMappings moved;
  RETURN_IF_ERROR(Change(from, [&](StoredMappings& all) { all.swap(moved); }));
  RETURN_IF_ERROR(PassQuestions(vault_, from, to));
  return Give(to, moved, "a hand-over").status();
}

absl::Status MappingStore::TakeOver(VaultWithRecords& source, OfficeId to) {
  ASSIGN_OR_RETURN(const StoredMappings own, MappingStore(source).Of(kWholeAgency));
  ASSIGN_OR_RETURN(const StoredMappings unassigned, MappingStore(source).Unassigned());
  RETURN_IF_ERROR(SetAside(unassigned));
  RETURN_IF_ERROR(PassQuestions(source, kWholeAgency, to));
  return Give(to, own, "a merged vault").status();
}

}  // namespace symbolon::office
