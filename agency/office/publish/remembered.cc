#include "office/publish/remembered.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "office/publish/column_questions.h"
#include "office/publish/file_source.h"
#include "office/publish/survey.h"
#include "office/publish/table_source.h"
#include "office/vault/sources/mapping_store.h"

namespace symbolon::office {
namespace {

constexpr char kAnsweredEnding[] = ".answered.toml";

// A file of refused rows has one more column, with the reasons.
std::string MappingNameFor(const std::vector<std::string>& columns, bool is_answered) {
  std::set<std::string> names;
  for (const std::string& name : columns) names.insert(is_answered ? ColumnKey(name) : name);
  names.erase("");
  std::erase_if(names, [](const std::string& name) { return name.starts_with(kReasonsSign); });
  std::string all;
  for (const std::string& name : names) all += name + '\n';
  const std::string short_name = ToHex(View(Sha256(all))).substr(0, 16);
  return short_name + (is_answered ? kAnsweredEnding : ".toml");
}

std::string ListOfCurrentMappings(const std::string& profile_file) {
  return std::filesystem::path(profile_file).replace_filename("mappings.current");
}

absl::Status WriteIfChanged(const std::string& file, const std::string& text) {
  if (files::ReadWholeFile(file, kMaxMappingBytes).value_or("") == text) return absl::OkStatus();
  return files::WriteFileAtomically(file, text, 0600);
}

absl::StatusOr<Remembered> ParseRemembered(const StoredMapping& stored) {
  ASSIGN_OR_RETURN(Mapping mapping, ParseMapping(stored.text, "the remembered mapping"));
  return Remembered{std::move(mapping), stored.name.ends_with(kAnsweredEnding)};
}

// Whether the table has all columns of the field, and no other field needs one of them.
bool CanBeChosen(const FieldMapping& said, const Mapping& mapping, const TableSample& table) {
  return !said.columns.empty() && std::ranges::all_of(said.columns, [&](const std::string& name) {
    const auto uses = std::ranges::count_if(mapping.fields, [&](const FieldMapping& field) {
      return std::ranges::find(field.columns, name) != field.columns.end();
    });
    return uses == 1 && std::ranges::find(table.columns, name, &SampleColumn::name) != table.columns.end();
  });
}

// Whether somebody has joined further columns to those that the headings give for a name.
bool IsPartOfName(const ProposedField& guess, const FieldMapping& said) {
  return said.slot->type == identity::ValueType::kName && guess.columns.size() < said.columns.size() &&
         std::ranges::all_of(guess.columns, [&](const std::string& column) {
           return std::ranges::count(said.columns, column) > 0;
         });
}

void AddTexts(const FieldMapping& said, bool is_answered, const TableSample& table,
              ProposalOptions& options) {
  if (!said.values || said.columns.size() != 1) return;
  const auto column = std::ranges::find(table.columns, said.columns.front(), &SampleColumn::name);
  if (column == table.columns.end()) return;
  // M is a woman beside H, and a man beside F.
  const bool has_same_codes = std::ranges::all_of(column->values, [&](const auto& value) {
    return said.values->contains(value.first) || IsNone(value.first);
  });
  if (said.slot->type == identity::ValueType::kSex && !(is_answered && has_same_codes)) return;
  for (const auto& [text, rows] : column->values) {
    const auto value = said.values->find(text);
    if (value != said.values->end() && !HasNoWord(text))
      options.chosen_values.emplace(std::pair(std::string(said.slot->name), text), value->second);
  }
}

// Each proposal has other checksums of its table's codes, but they stand before the fields.
StoredMapping Replacing(const StoredMapping& former, StoredMapping next) {
  const auto reading = [](std::string_view text) {
    return text.substr(std::min(text.find("[fields"), text.size()));
  };
  if (reading(former.text) == reading(next.text))
    return {next.name, next.text, "", former.publication, former.former_name, former.former_text};
  next.former_name = former.name;
  next.former_text = former.text;
  return next;
}

}  // namespace

std::vector<Remembered> AllRemembered(const StoredMappings& stored) {
  std::vector<Remembered> all;
  for (const StoredMapping& one : stored) {
    if (absl::StatusOr<Remembered> parsed = ParseRemembered(one); parsed.ok())
      all.push_back(*std::move(parsed));
  }
  return all;
}

absl::StatusOr<std::optional<Remembered>> RememberedMapping(const StoredMappings& stored,
                                                            const TableSample& table) {
  std::vector<std::string> names;
  std::ranges::transform(table.columns, std::back_inserter(names), &SampleColumn::written);
  return RememberedMapping(stored, names);
}

absl::StatusOr<std::optional<Remembered>> RememberedMapping(const StoredMappings& stored,
                                                            const std::vector<std::string>& names) {
  for (const bool is_answered : {true, false}) {
    const auto found = std::ranges::find(stored, MappingNameFor(names, is_answered), &StoredMapping::name);
    if (found == stored.end()) continue;
    ASSIGN_OR_RETURN(Remembered one, ParseRemembered(*found));
    return one;
  }
  return std::nullopt;
}

std::string NameOfAnsweredMapping(const std::vector<std::string>& columns) {
  return MappingNameFor(columns, /*is_answered=*/true);
}

std::vector<Remembered> MappingsThatFit(const StoredMappings& stored, const Proposal& proposal) {
  std::vector<Remembered> all = AllRemembered(stored);
  std::erase_if(all, [&](const Remembered& one) {
    const auto is_there = [&](const std::string& name) { return proposal.table.HasColumn(name); };
    return one.mapping.type != proposal.type || !std::ranges::all_of(one.mapping.Columns(), is_there);
  });
  return all;
}

void KeepColumnsUnread(const std::vector<Remembered>& earlier, const Proposal& guess,
                       ProposalOptions& options) {
  for (const SampleColumn& column : guess.table.columns) {
    const std::string key = ColumnKey(column.name);
    const auto has_had = [&](const Remembered& one) { return one.mapping.known_columns.contains(key); };
    const auto has_read = [&](const Remembered& one) {
      return std::ranges::count(one.mapping.Columns(), key, ColumnKey) > 0;
    };
    if (guess.FieldOf(column.name) != nullptr && std::ranges::any_of(earlier, has_had) &&
        std::ranges::none_of(earlier, has_read))
      options.chosen.emplace(column.name, "");
  }
}

void AddWhatWasSaid(const StoredMappings& stored, const Proposal& guess, ProposalOptions& options) {
  for (const Remembered& earlier : AllRemembered(stored)) {
    const Mapping& mapping = earlier.mapping;
    if (mapping.type != guess.type) continue;
    for (const FieldMapping& said : mapping.fields) {
      const ProposedField* now = guess.FieldFor(*said.slot);
      if (now != nullptr && now->columns == said.columns) {
        AddTexts(said, earlier.is_answered, guess.table, options);
        continue;
      }
      const auto is_chosen = [&](const auto& one) { return one.second == said.slot->name; };
      const bool is_known = (now != nullptr && now->sure && !IsPartOfName(*now, said)) ||
                            std::ranges::any_of(options.chosen, is_chosen) || options.Lacks(*said.slot) ||
                            options.answers.contains("attribute:" + std::string(said.slot->name));
      // In this table, the heading of another table's last day may be that of the passport's expiry.
      const bool is_last_day = IsEvisa(*guess.type) && said.slot->name == "expiry_date";
      if (is_known || is_last_day || !CanBeChosen(said, mapping, guess.table)) continue;
      for (const std::string& column : said.columns) options.chosen.emplace(column, said.slot->name);
      AddTexts(said, earlier.is_answered, guess.table, options);
    }
  }
}

absl::StatusOr<std::function<void(StoredMappings&)>> RememberingOf(const std::string& table_file,
                                                                   const std::string& mapping_file,
                                                                   uint64_t publication) {
  ASSIGN_OR_RETURN(Bytes text, files::ReadWholeFile(mapping_file, kMaxMappingBytes));
  ASSIGN_OR_RETURN(const Mapping mapping, ParseMapping(text, mapping_file));
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(table_file));
  ASSIGN_OR_RETURN(const std::unique_ptr<Table> table, OpenTableFor(mapping, source->AsTable()));
  bool is_answered = true;
  for (size_t at = 0; (at = text.find(kOpenQuestion, at)) != Bytes::npos; is_answered = false)
    text.erase(at, text.find('\n', at) - at);
  const StoredMapping added{MappingNameFor(table->header().fields, is_answered), text, "", publication};
  return [added, answered = MappingNameFor(table->header().fields, true),
          only_statuses = mapping.only_statuses, source = mapping.source](StoredMappings& all) {
    // A register with the same headings must not be proposed as a list of statuses.
    const auto is_of_register = [&](const StoredMapping& one) {
      if (one.name != added.name && one.name != answered) return false;
      const absl::StatusOr<Remembered> before = ParseRemembered(one);
      return before.ok() && !before->mapping.only_statuses && before->mapping.source != source;
    };
    if (only_statuses && std::ranges::any_of(all, is_of_register)) return;
    const auto is_replaced = [&](const StoredMapping& one) {
      return one.name == added.name || one.name == answered;
    };
    const auto former = std::ranges::find_if(all, is_replaced);
    StoredMapping next = former == all.end() ? added : Replacing(*former, added);
    std::erase_if(all, is_replaced);
    all.insert(all.begin(), std::move(next));
  };
}

StoredMappings MappingFilesBeside(const std::string& profile_file) {
  const auto folder = std::filesystem::path(profile_file).replace_filename("mappings");
  std::error_code error;
  std::vector<std::pair<std::filesystem::file_time_type, std::filesystem::path>> files;
  for (const auto& file : std::filesystem::directory_iterator(folder, error))
    files.emplace_back(file.last_write_time(error), file.path());
  std::sort(files.rbegin(), files.rend());
  StoredMappings mappings;
  for (const auto& [time, file] : files) {
    const Bytes text = files::ReadWholeFile(file, kMaxMappingBytes).value_or("");
    if (ParseMapping(text, file.string()).ok()) mappings.push_back({file.filename(), text});
  }
  return mappings;
}

StoredMappings CurrentMappingFiles(const std::string& profile_file, const std::string& place) {
  StoredMappings all = MappingFilesBeside(profile_file);
  if (all.empty() || !MappingStore::HasImported(place).value_or(true)) return all;
  const Bytes current =
      files::ReadWholeFile(ListOfCurrentMappings(profile_file), kMaxMappingBytes).value_or("");
  std::erase_if(all, [&](const StoredMapping& one) { return current.find(one.name) == Bytes::npos; });
  return all;
}

absl::Status ListCurrentMappingFiles(Vault& vault, const std::string& profile_file) {
  const StoredMappings in_folder = MappingFilesBeside(profile_file);
  if (in_folder.empty()) return absl::OkStatus();
  const OfficeLog::As as(vault.log(), {SystemUser()});
  ASSIGN_OR_RETURN(const StoredMappings own, MappingStore(vault).Of(kWholeAgency));
  ASSIGN_OR_RETURN(const StoredMappings unassigned, MappingStore(vault).Unassigned());
  std::string current;
  for (const StoredMapping& file : in_folder) {
    const auto kept = std::ranges::find(own, file.name, &StoredMapping::name);
    if (kept == own.end() && std::ranges::count(unassigned, file.text, &StoredMapping::text) == 0) continue;
    if (kept != own.end() && kept->text != file.text) continue;
    ASSIGN_OR_RETURN(Mapping mapping, ParseMapping(file.text, file.name));
    RETURN_IF_ERROR(AddLaterAnswers(vault, mapping));
    if (mapping.lists_columns || !HasOpenQuestion(mapping)) current += file.name + "\n";
  }
  return WriteIfChanged(ListOfCurrentMappings(profile_file), current);
}

absl::Status ReplaceMappingFile(const std::string& profile_file, const StoredMapping& current) {
  const auto file = std::filesystem::path(profile_file).replace_filename("mappings") / current.name;
  return files::FileExists(file) ? WriteIfChanged(file, current.text) : absl::OkStatus();
}

bool ImportMappingFiles(Vault& vault, const std::string& profile_file, const Note& warn) {
  const absl::StatusOr<size_t> unassigned = MappingStore(vault).Import(MappingFilesBeside(profile_file));
  if (!unassigned.ok())
    warn("warning: the folder `mappings` is not imported yet: " + std::string(unassigned.status().message()));
  if (unassigned.value_or(0) > 0)
    warn("warning: some mappings of this server conflict, or belong to no office: symbolon records mappings");
  ListCurrentMappingFiles(vault, profile_file).IgnoreError();  // The folder may be read-only.
  return unassigned.ok();
}

}  // namespace symbolon::office
