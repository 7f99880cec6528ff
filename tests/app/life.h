#pragma once
// Gives tests the papers of one person, and the ways in which an office publishes them.

#include <absl/strings/str_replace.h>

#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "identity/canonical/mrz.h"
#include "office/notices/protection.h"
#include "office/registering/given_records.h"
#include "office/vault/base/vault_storage.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {

// A record as a register or a form has it.
struct Paper {
  std::string type = "birth";
  office::GivenAttributes values = Entry().Values();

  std::string number() const {
    if (type == "visa") return values.at("visa_number");
    if (type == "protection_status") return values.at("individual_number");
    return values.at(type.ends_with("_document") ? "document_number" : "registration_number");
  }
  Paper With(office::GivenAttributes changes) const {
    changes.insert(values.begin(), values.end());
    return {type, changes};
  }
  Paper Without(const std::vector<std::string>& names) const {
    Paper narrower = *this;
    for (const std::string& name : names) narrower.values.erase(name);
    return narrower;
  }
  Paper Again() const { return With({{"registration_number", NewNumber()}}); }
  Paper Death() const { return {"death", Again().With({{"death_date", "2024-08-19"}}).values}; }
  Paper Card(const std::string& issued = "2020-01-10", const std::string& expiry = "2040-01-10") const {
    return {"identity_document", Without({"registration_number", "registration_date"})
                                     .With({{"document_number", NewNumber()},
                                            {"document_kind", "national_id"},
                                            {"issuing_country", "THA"},
                                            {"issue_date", issued},
                                            {"expiry_date", expiry}})
                                     .values};
  }
  Paper RefugeeStatus() const {
    return {"protection_status", Without({"registration_number", "registration_date"})
                                     .With({{"individual_number", NewNumber()},
                                            {"status_kind", "refugee"},
                                            {"granting_country", "THA"},
                                            {"granted_date", "2020-01-01"}})
                                     .values};
  }
  // Returns this woman's marriage, at which she takes the family name of her husband.
  Paper Marriage(const std::string& husbands_name) const {
    return {"marriage",
            {{"registration_number", NewNumber()},
             {"registration_date", "2024-08-20"},
             {"marriage_date", "2024-08-10"},
             {"party_1_family_name", values.at("family_name")},
             {"party_1_given_name", values.at("given_name")},
             {"party_1_birth_date", values.at("birth_date")},
             {"party_1_family_name_after", husbands_name},
             {"party_1_sex", "F"},
             {"party_2_family_name", husbands_name},
             {"party_2_given_name", "Tom"},
             {"party_2_sex", "M"}}};
  }
  Paper Passport(const std::string& issued = "2024-08-10") const {
    Paper passport = With({{"document_number", "P" + NewNumber().substr(3)},
                           {"document_code", "P"},
                           {"issuing_state", "THA"},
                           {"mrz_format", "td3"},
                           {"issue_date", issued},
                           {"expiry_date", "2034" + issued.substr(4)}});
    std::erase_if(passport.values, [](const auto& one) { return one.first.starts_with("registration_"); });
    const auto checked = [](const std::string& text) { return text + identity::MrzCheckDigit(text); };
    const std::string own = checked(passport.values["document_number"]), born = checked("240802"),
                      rest = checked("34" + issued.substr(5, 2) + issued.substr(8)) +
                             checked(std::string(14, '<'));
    passport.values["mrz"] =
        fmt::format("P<THA{:<<39}{}THA{}F{}{}",
                    absl::AsciiStrToUpper(values.at("family_name") + "<<" + values.at("given_name")), own,
                    born, rest, identity::MrzCheckDigit(own + born + rest));
    return {"travel_document", passport.values};
  }
};

class Life : public testing::Test {
 protected:
  static SharedVault& Shared() {
    static SharedVault vault;
    return vault;
  }
  // Continues in an empty vault without offices or clerks. That is cheaper than starting a network.
  void UseNewVault() {
    static SharedVault network(SharedVault::kWithoutStaff);
    static std::vector<std::string> unused;
    // An agency has at most 254 offices, which is room for 18 of these groups.
    if (unused.empty()) unused = network.AddOutposts(14);
    vault_ = &network;
    vault_->UseProfile(unused.back());
    unused.pop_back();
    office_ = "";
  }
  // Continues as North in a vault that has the usual offices and staff, but no records.
  void UseNewSharedVault() {
    UseNewVault();
    vault_->AddOfficesAndStaff();
    office_ = kNorth;
  }
  void SetUp() override {
    for (const ShownCase& one : vault_->Do(ListCases()).cases) vault_->Do(DecideCase{one.id, "dismiss"});
  }

  template <typename Operation>
  auto Try(const Operation& request, const std::string& ground = "") {
    return vault_->command().Call(Principal::SystemUser(Channel::kTerminal).ForOffice(office_), request,
                                  {.why = {ground}});
  }
  template <typename Operation>
  auto Do(const Operation& request, const std::string& ground = "") {
    return Try(request, ground).value();
  }

  static RecordSelector Select(const Paper& paper) { return {.words = {paper.number()}, .type = paper.type}; }
  static ChangeRequest The(const Paper& paper) { return {Select(paper), true}; }
  ShowRecord::Reply Show(const Paper& paper) { return Do(ShowRecord{Select(paper)}); }
  std::string Status(const Paper& paper) { return Show(paper).status.value(); }
  std::string Value(const Paper& paper, const std::string& name) { return Show(paper).attributes[name]; }

  static AddRecord Form(const Paper& paper) {
    return {.type = paper.type, .keep_years = 100, .yes = true, .attributes = Json(paper.values).dump()};
  }
  Paper Add(const Paper& paper) {
    const auto reply = Do(Form(paper));
    EXPECT_TRUE(reply.ok) << Encode(reply.refusals);
    return paper;
  }

  static std::string Row(const Paper& paper) {
    std::string cells;
    for (const auto& [name, value] : paper.values) cells += "," + value;
    return cells.substr(1);
  }
  // Mappings differ by the heading of their status column.
  TableRequest Table(const std::vector<Paper>& papers, const std::string& status = "valid",
                     const std::string& heading = "status", const std::string& source = "") {
    std::string
        rows = heading,
        mapping = fmt::format(
            "version = 1\nrecord_type = '{}'\nkeep_years = 100\nsource = '{}'\n{}[status.{}]\nvalid = "
            "'valid'\nsuspended = 'suspended'\nrevoked = 'revoked'\n[fields]\n",
            papers[0].type, source, has_default_limit_ ? "" : "change_limit = 1000\n", heading);
    for (const auto& [name, value] : papers[0].values) {
      rows += "," + name;
      mapping += fmt::format("{0} = {{ column = '{0}' }}\n", name);
    }
    for (const Paper& paper : papers) rows += "\n" + status + "," + Row(paper);
    return {.file = vault_->Write(heading + ".csv", rows + "\n"),
            .mapping = vault_->Write("map.toml", mapping),
            .correct = true,
            .yes = true};
  }
  // Replaces a text in the file of a table or a mapping.
  static void Edit(const std::string& file, const std::string& from, const std::string& to) {
    std::string text = files::ReadWholeFile(file, 1 << 20).value();
    EXPECT_GT(absl::StrReplaceAll({{from, to}}, &text), 0) << from;
    EXPECT_TRUE(files::WriteFileAtomically(file, text, 0600).ok());
  }
  PublishTable::Reply Export(const Paper& paper, const auto&... how) {
    return Do(PublishTable{Table({paper}, how...)});
  }
  // Publishes a table that equals an earlier one and takes back later changes, so a clerk must confirm it.
  PublishTable::Reply Repeat(const TableRequest& table) {
    const uint64_t question = Do(PublishTable{table}).past_limit_case;
    EXPECT_TRUE(Do(ShowCase{question}).changes->is_earlier_table);
    Do(DecideCase{question, "apply"});
    return Do(PublishTable{table});
  }

  ShownCase OnlyCase(const std::string& reason) {
    const std::vector<ShownCase> all = Do(ListCases()).cases;
    EXPECT_EQ(all.size(), 1U);
    EXPECT_EQ(all.at(0).reason, reason);
    return all[0];
  }

  static std::string ReasonsOf(const auto& problems) {
    std::string reasons;
    for (const auto& one : problems) reasons += (reasons.empty() ? "" : " ") + one.reason;
    return reasons;
  }

  // With `again`, all deaths are compared anew first.
  IncomingNotice Listed(const Paper& death, bool again = false) {
    for (const auto& one : Do(ListNotices{.all = true, .again = again, .catches_up = true}).notices) {
      if (one.attributes && one.attributes->at("registration_number") == death.number()) return one;
    }
    throw std::runtime_error("the death reaches no clerk");
  }
  uint64_t NoticeOf(const Paper& death) { return Listed(death).notice; }
  void Confirm(uint64_t notice, const Paper& paper) {
    Do(ConfirmDeath{notice, {Show(paper).attestation_number.value()}, false, true});
  }

  // Puts the vault into a state that an earlier release has left.
  void Sql(const std::string& sql) {
    ASSERT_TRUE(vault_->Open()->storage().Connect().value()->Execute(sql).ok());
  }

  SharedVault* vault_ = &Shared();
  std::string office_ = kNorth;
  bool has_default_limit_ = false;  // Cases that share a vault would share their sources' allowances.
  const Paper birth_;
};

}  // namespace symbolon::app::walk
