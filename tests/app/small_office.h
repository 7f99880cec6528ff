#pragma once
// A vault without offices or clerks, and short ways to publish tables there and to read what has come of them.

#include <absl/strings/str_join.h>
#include <gmock/gmock.h>

#include "office/vault/base/vault_storage.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {

using testing::HasSubstr;

// Returns a birth with a new number. The name is written as "Family, Given".
inline Paper Born(const std::string& name, const std::string& date = "1961-05-07") {
  const size_t comma = name.find(", ");
  return Paper().With(
      {{"family_name", name.substr(0, comma)}, {"given_name", name.substr(comma + 2)}, {"birth_date", date}});
}

// Checks these fields of a reply. A name may be a path, such as "records/0/number". Null also means absent.
inline testing::AssertionResult Says(const Json& reply, const Json& fields) {
  for (const auto& field : fields.items()) {
    const Json::json_pointer path("/" + field.key());
    if ((reply.contains(path) ? reply.at(path) : Json()) != field.value())
      return testing::AssertionFailure() << field.key() << " is not " << field.value() << " in " << reply;
  }
  return testing::AssertionSuccess();
}
template <HasFields Reply>
testing::AssertionResult Says(const Reply& reply, const Json& fields) {
  return Says(ReplyJson(reply), fields);
}

// The cases share one vault, but no people. A case that changes the whole vault begins with UseNewVault.
class SmallOffice : public Life {
 protected:
  using Papers = std::vector<Paper>;

  void SetUp() override {
    static const auto kCommon = [this] {
      UseNewVault();
      return std::pair(vault_, vault_->profile());
    }();
    vault_ = kCommon.first;
    vault_->UseProfile(kCommon.second);
    office_ = "";
  }

  // Returns "done", or else the reason of the refusal. If that has no reason, it returns the message.
  template <typename Operation>
  std::string Outcome(const Operation& request, const std::string& ground = "") {
    const absl::Status status = Try(request, ground).status();
    if (status.ok()) return "done";
    return ReasonOf(status).empty() ? status.ToString() : ReasonOf(status);
  }
  template <typename Operation>
  std::string Complaint(const Operation& request, const std::string& ground = "") {
    return std::string(Try(request, ground).status().message());
  }
  // Returns the reply, and all that a terminal would print beside it.
  template <typename Operation>
  std::string Heard(const Operation& request) {
    std::string text;
    const Note hear = [&](const std::string& line) { text += line + "\n"; };
    Application application({vault_->profile(), hear});
    const auto reply =
        application.Call(Principal::SystemUser(Channel::kTerminal), request, {.note = hear, .warn = hear});
    return text + ReplyJson(reply.value()).dump();
  }
  template <typename Operation>
  auto AsClerk(const std::string& name, const Operation& request, const std::string& ground = "") {
    const Principal clerk = Principal::Person(vault_->Member(name), Channel::kTerminal);
    return vault_->command().Call(clerk.ForOffice(office_), request, {.why = {ground}});
  }

  // Writes a table, and returns `how` with its files. Each letter of `statuses` is that of a row: valid, suspended,
  // revoked, or x for a draft. A dash omits its row, and so does a missing letter. Without letters, all rows are valid.
  TableRequest Rows(const Papers& papers, std::string statuses = "", TableRequest how = {}) {
    static const std::map<char, std::string> kWords = {
        {'v', "valid"}, {'s', "suspended"}, {'r', "revoked"}, {'x', "draft"}};
    if (statuses.empty()) statuses.assign(papers.size(), 'v');
    const TableRequest table = Table({papers[0]});
    Edit(table.mapping, "[fields]", "draft = 'leave_out'\n[fields]");
    std::string text = Contents(table.file);
    text.resize(text.find('\n') + 1);
    for (size_t i = 0; i < statuses.size(); ++i) {
      if (statuses[i] != '-') text += kWords.at(statuses[i]) + "," + Row(papers.at(i)) + "\n";
    }
    how.file = vault_->Write("status.csv", text);
    how.mapping = table.mapping;
    how.yes = true;
    return how;
  }
  TableReport Publish(const Papers& papers, const std::string& statuses = "", const TableRequest& how = {}) {
    return Do(PublishTable{Rows(papers, statuses, how)});
  }
  static UndoPublication Undoing(const TableReport& report) {
    return {.publication = report.publication.value(), .yes = true};
  }
  // Returns the refusals of a table, as in "2:new_numbering 4:needs_decision".
  static std::string RefusedLines(const TableReport& report) {
    return absl::StrJoin(report.refusals, " ", [](std::string* out, const TableReport::Remark& one) {
      *out += fmt::format("{}:{}", one.line, one.reason);
    });
  }

  AttestationNumber AttestationOf(const Paper& paper) { return Show(paper).attestation_number.value(); }
  // Returns the first letter of each record's status on the ledger, or a dash if the vault lacks the record.
  std::string Statuses(std::span<const Paper> papers) {
    std::string letters;
    for (const Paper& paper : papers) {
      const auto shown = Try(ShowRecord{Select(paper)});
      letters += absl::IsNotFound(shown.status()) ? '-' : shown.value().status.value()[0];
    }
    return letters;
  }
  // Returns the text in the QR code of the record's certificate.
  std::string CodeOf(const Paper& paper) {
    const ReportWithCertificates print{.attestations = {AttestationOf(paper)}, .without_pdf = true};
    return Do(print).reports.at(0).code;
  }
  VerifyPaper::Reply Verify(const std::string& text) {
    VerifyPaper request{{}, {}, text};
    request.linearizable = true;
    return Do(request);
  }
  Paper AddRestricted(const Paper& paper) {
    AddRecord form = Form(paper);
    form.restricted = true;
    EXPECT_TRUE(Do(form).ok);
    return paper;
  }
  // Returns the form of a clerk who has decided that the record is valid, whatever stands against it.
  static AddRecord Insisting(const Paper& paper) {
    AddRecord form = Form(paper);
    form.decide = "valid";
    return form;
  }
  // Registers and confirms the death of the person who has this birth, and returns its notice.
  uint64_t Dies(const Paper& birth) {
    const uint64_t notice = NoticeOf(Add(birth.Death()));
    Confirm(notice, birth);
    return notice;
  }

  // Each line of `offices` has a code, a name and the code of the parent.
  void AddOffices(const std::string& offices, std::optional<uint64_t> local_types = {}) {
    vault_->Do(SetOffices{vault_->Write("offices.csv", "code,name,parent\n" + offices), "", local_types});
  }
  void Hire(const std::string& name, const std::string& code = "") {
    vault_->Do(AddClerk{name, "clerk", Passphrase}, code);
  }
  // From now on, this act of ana or ben needs the other's approval.
  void DemandApproval(const std::string& act) {
    for (const char* const name : {"ana", "ben"}) Hire(name);
    Do(SetApprovalRule{act});
  }
  RequestView OnlyRequest() {
    const std::vector<RequestView> all = Do(ListRequests()).requests;
    EXPECT_EQ(all.size(), 1U);
    return all.at(0);
  }

  uint64_t Count(office::SqlText sql) {
    return vault_->Open()->storage().Connect().value()->Integer(sql).value().value();
  }
  std::filesystem::path Folder() const { return std::filesystem::path(vault_->profile()).parent_path(); }
  std::string BackUp() { return vault_->Do(BackUpVault{vault_->PathOf(NewNumber()), Passphrase}).backup; }
  // Loses the vault and its key, but not the list of erasures, and restores the backup.
  FinishRestore::Reply Restore(const std::string& backup) {
    vault_->UseProfile(vault_->profile());
    for (const char* const ending : {"", "-wal", "-shm", ".key"})
      std::filesystem::remove(Folder() / fmt::format("records.vault{}", ending));
    vault_->Do(PlaceBackup{backup, Passphrase});
    return vault_->Do(FinishRestore());
  }
  // Only a case whose name ends in "OnPostgres" calls this, because the quick suite omits those.
  void MoveToPostgres() { vault_->Do(MoveVault{vault_->NewDatabase(), true}); }
};

}  // namespace symbolon::app::walk
