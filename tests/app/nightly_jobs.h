#pragma once
// The nightly jobs of docs/guides/nightly.md: a register's export, and a police list.

#include "office/vault/cases/run_memories.h"
#include "tests/app/small_office.h"

namespace symbolon::app::walk {

class NightlyJobs : public SmallOffice {
 protected:
  void SetUp() override { UseNewVault(); }

  // Returns the passport of the person who has this birth.
  static Paper PassportOf(const Paper& birth, const std::string& issued = "2021-03-15") {
    Paper passport = birth.Without({"mother_family_name", "mother_given_name"}).Passport(issued);
    const auto checked = [](const std::string& text) { return text + identity::MrzCheckDigit(text); };
    const auto date = [&](const char* name) {
      return checked(absl::StrReplaceAll(passport.values.at(name), {{"-", ""}}).substr(2));
    };
    const std::string own = checked(passport.number()), born = date("birth_date"),
                      rest = date("expiry_date") + checked(std::string(14, '<'));
    std::string& zone = passport.values["mrz"];
    zone = absl::StrReplaceAll(zone.substr(0, 44), {{" ", "<"}}) + own + "THA" + born +
           birth.values.at("sex") + rest + identity::MrzCheckDigit(own + born + rest);
    return passport;
  }
  // Returns what the police know of a paper.
  static Paper Reported(const Paper& paper,
                        const std::vector<std::string>& known = {"family_name", "given_name", "birth_date"}) {
    Paper report{paper.type, {{"document_number", paper.number()}}};
    for (const std::string& name : known) report.values[name] = paper.values.at(name);
    return report;
  }

  // Each letter of `statuses` is that of a row, as in Rows. Attributes whose names begin with a capital are not mapped.
  PublishTable Job(const std::string& source, const Papers& papers, const std::string& statuses = "",
                   const std::string& settings = "keep_years = 100") {
    static const std::map<char, std::string> kWords = {{'v', "Active"}, {'s', "Lost"}, {'r', "Cancelled"}};
    std::string rows = "Status",
                mapping = fmt::format(
                    "version = 4\nrecord_type = '{}'\nsource = '{}'\n{}\n[status.Status]\n"
                    "Active = 'valid'\nLost = 'suspended'\nCancelled = 'revoked'\n[fields]\n",
                    papers[0].type, source, settings);
    for (const auto& [name, value] : papers[0].values) {
      rows += "," + name;
      if (!absl::ascii_isupper(name[0])) mapping += fmt::format("{0} = {{ column = '{0}' }}\n", name);
    }
    for (size_t i = 0; i < papers.size(); ++i)
      rows += fmt::format("\n{},{}", kWords.at(statuses.empty() ? 'v' : statuses.at(i)), Row(papers[i]));
    return {{.file = vault_->Write(source + ".csv", rows + "\n"),
             .mapping = vault_->Write(source + ".toml", mapping),
             .skip_bad = true,
             .correct = true,
             .yes = true,
             .attest_revoked = true}};
  }
  PublishTable PoliceList(const Papers& papers, const std::string& statuses) {
    return Job("Police", papers, statuses, "only_statuses = true");
  }

  // Moves the source's runs into the past, as far as their allowance and their absent rows are concerned.
  void HoursPass(const std::string& source, uint64_t hours, const std::string& type = "birth") {
    const auto age = [ms = hours * office::kMsOfHour](office::RunMemory& memory) {
      memory.last_table_ms -= ms;
      memory.shared_until_ms -= ms;
      for (office::RunMemory::Counted& one : memory.counted) one.until_ms -= ms;
      for (auto& [number, time_ms] : memory.last_listed_ms) time_ms -= ms;
      return absl::OkStatus();
    };
    const auto vault = vault_->Open();
    office::RunMemories memories(*vault, *identity::FindRecordType(type), office::kWholeAgency);
    ASSERT_TRUE(memories.Change(source, age).ok());
  }

  // Runs the job, and returns all that calls for a person's attention. That is nothing after an ordinary night.
  std::string Complaints(const PublishTable& job) {
    const TableReport report = Do(job);
    std::vector<std::string> all;
    for (const auto* const sums : {&report.sums, &report.warnings}) {
      for (const office::ReasonSum& sum : *sums) all.push_back(sum.reason);
    }
    for (const auto& [word, is_said] : {std::pair("failed", !report.ok),
                                        {"kept", report.kept_count > 0},
                                        {"twice", !report.twice.empty()}}) {
      if (is_said) all.emplace_back(word);
    }
    for (const ShownCase& one : Do(ListCases()).cases) all.push_back("case:" + one.reason);
    return absl::StrJoin(all, " ");
  }
};

}  // namespace symbolon::app::walk
