#include "office/vault/database/postgres_reads.h"

#include <absl/strings/match.h>
#include <absl/strings/str_replace.h>

#include <algorithm>

#include "office/vault/database/schema.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostAnswerBytes = 8 << 20, kMostWantedReads = 2048;

std::vector<std::string_view> WordsOfSql(std::string_view sql) {
  constexpr char kBetween[] = " \n(),;.\"";
  std::vector<std::string_view> words;
  for (size_t at = 0; (at = sql.find_first_not_of(kBetween, at)) != sql.npos; at += words.back().size())
    words.push_back(sql.substr(at, sql.find_first_of(kBetween, at) - at));
  return words;
}

void AddWrittenTables(std::string_view sql, std::set<std::string_view>& tables) {
  const std::vector<std::string_view> words = WordsOfSql(sql);
  for (size_t i = 0; i + 2 < words.size(); ++i) {
    if (words[i] != "INTO" && words[i] != "UPDATE" && words[i] != "DELETE") continue;
    const std::string_view table = words[words[i] == "DELETE" ? i + 2 : i + 1];
    if (!tables.insert(table).second) continue;
    for (const std::string_view body : TriggersOn(table)) AddWrittenTables(body, tables);
  }
}

}  // namespace

PostgresReads::Known& PostgresReads::Of(std::string_view sql) {
  std::unique_ptr<Known>& known = known_[sql];
  if (known) return *known;
  known = std::make_unique<Known>();
  for (const std::string_view word : WordsOfSql(sql)) known->words.insert(word);
  AddWrittenTables(sql, known->written_tables);
  const std::string rest = absl::StrReplaceAll(
      std::string(sql), {{"settings WHERE name = '", ""}, {"settings WHERE name = CAST($1 AS TEXT)", ""}});
  known->names_its_settings =
      !absl::StrContains(rest, "settings") && !absl::StrContains(rest, "||") && !known->words.contains("OR");
  return *known;
}

PostgresLink::Result PostgresReads::Find(const Request& read) {
  const auto& answers = Of(read.sql).answers;
  const auto found = answers.find(read.parameters);
  return found == answers.end() ? nullptr : found->second;
}

void PostgresReads::Keep(const Request& read, const PostgresLink::Result& answer) {
  Known& known = Of(read.sql);

  bytes_ += SYMBOLON_PQ(resultMemorySize)(answer.get()) + read.bytes();
  if (is_full()) return;
  known.answers[read.parameters] = answer;
  answered_[&known] = read.sql;
}

bool PostgresReads::is_full() const {
  return bytes_ > kMostAnswerBytes;
}

// Nearly every transaction changes a setting, so that must spare the answers about other settings.
void PostgresReads::NoteWrite(const Request& write) {
  const std::set<std::string_view>& tables = Of(write.sql).written_tables;
  const Bytes* const setting = write.sql.starts_with("INSERT INTO settings VALUES (CAST($1 AS TEXT), $2) ON")
                                   ? std::get_if<Bytes>(write.parameters.data())
                                   : nullptr;
  for (const auto& [known, sql] : answered_) {
    for (const std::string_view table : tables) {
      if (!known->words.contains(table)) continue;
      if (setting == nullptr || table != "settings" || !known->names_its_settings ||
          sql.find(*setting) != sql.npos)
        known->answers.clear();
      std::erase_if(known->answers, [&](const auto& one) {
        return !one.first.empty() && one.first[0] == write.parameters[0];
      });
    }
  }
}

void PostgresReads::DropAnswers() {
  for (const auto& [known, sql] : std::exchange(answered_, {})) known->answers.clear();
  bytes_ = 0;
}

void PostgresReads::Want(const Request& read) {
  if (is_full()) DropAnswers();
  if (wanted_.size() < kMostWantedReads) wanted_.insert(read);
}

std::set<PostgresReads::Request> PostgresReads::TakeWanted() {
  std::erase_if(wanted_, [&](const Request& read) { return Of(read.sql).answers.contains(read.parameters); });
  return std::exchange(wanted_, {});
}

}  // namespace symbolon::office
