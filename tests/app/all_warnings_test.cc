// Lists every warning that a table can get. None may accompany a newly attested value that it doubts.

#include <absl/strings/str_split.h>

#include <regex>

#include "tables/doubts.h"
#include "tests/app/nightly_jobs.h"
#include "tests/office/import/xlsx.h"

namespace symbolon::app::walk {
namespace {

using ReasonNames = std::set<std::string>;

ReasonNames ReasonsIn(const std::string& text) {
  return absl::StrSplit(text, ' ', absl::SkipEmpty());
}

// These codes are never warnings of a table.
const ReasonNames kOnlyRefusals = ReasonsIn(
    "bad_encoding bad_character too_long untransliterable no_name bad_date day_without_month incomplete_date "
    "two_digit_year year_out_of_range partial_in_calendar day_number unclear_date_order bad_sex bad_country "
    "bad_subdivision bad_number bad_integer bad_bytes bad_enum bad_mrz bad_check_digit mrz_format_mismatch "
    "mrz_contradicts_row bad_sod dg1_mismatch missing_value unexpected_value not_canonical before_birth "
    "before_first_day long_category in_future not_in_passports unknown_value changed_number unexpected_date "
    "formula_without_result sum_row wrong_column_count duplicate_key status_not_applied no_header "
    "missing_column "
    "duplicate_column empty_file field_too_long row_too_long too_many_columns other_file_type bad_workbook "
    "workbook_too_large several_sheets other_date_order bad_quoting");

// These codes are about look-ups, about other records, or about rows that are not published.
const ReasonNames kCodesOfNoValue = ReasonsIn(
    "needs_latin same_person person_was_revoked may_be_erased left_out_but_valid other_sheet describing_row");

// These reasons have no code, and are named here as the sources write them.
const ReasonNames kReasonsOfNoValue = ReasonsIn(
    // The row is not attested, or its record keeps the value in question.
    "changed_by_other_source corrected_since differs dissolution_removed kEndedByClerk kNeedsDecision "
    "kOtherZeros "
    "kReasonOtherPerson kCasePastLimit kCaseUnknownNumber revoked_not_attested "
    // A person has decided that with --decide.
    "objection_overridden "
    // They are about other records, or about a status or a restriction.
    "expired_record holder_has_other_visa number_of_passport other_cause other_visa_valid passport_lost "
    "replaced_document_valid restricted_again same_person statuses_not_applied statuses_not_read "
    "kCaseVisaMayHaveEnded kCaseEndedElsewhere "
    // They are about the mapping or the queue.
    "former_source no_keep_years retention_not_extended short_retention question_ended question_waits "
    "older_table");

class AllWarnings : public NightlyJobs {
 protected:
  struct Example {
    std::string reason;
    Papers rows;
    std::function<void(PublishTable&)> change = [](PublishTable&) {};
    size_t sound = 0;  // So many rows have no doubt.
  };

  static Paper Birth(const office::GivenAttributes& values) { return Paper().With(values); }
  static Paper Visa(const office::GivenAttributes& values) {
    const Paper visa = Paper()
                           .Without({"registration_number", "registration_date"})
                           .With({{"visa_number", NewNumber()},
                                  {"passport_state", "THA"},
                                  {"passport_number", "P" + NewNumber().substr(3)},
                                  {"valid_from", "2030-03-01"},
                                  {"expiry_date", "2030-05-31"},
                                  {"issue_date", "2024-08-12"},
                                  {"entries", "single"},
                                  {"stay_days", "30"}});
    return {"visa", visa.With(values).values};
  }
  static auto InMapping(const std::string& from, const std::string& to) {
    return [=](PublishTable& job) { Edit(job.mapping, from, to); };
  }
  // Saves the table as a workbook, and replaces texts in its XML.
  auto InWorkbook(const std::map<std::string, std::string>& replaced,
                  const std::vector<std::string>& merged = {}) {
    return [=, this](PublishTable& job) {
      std::string rows;
      for (const std::string& line :
           std::vector<std::string>(absl::StrSplit(Contents(job.file), '\n', absl::SkipEmpty()))) {
        std::vector<std::string> cells = absl::StrSplit(line, ',');
        for (std::string& cell : cells) cell = office::Xlsx::Inline(cell);
        rows += (rows.empty() ? "<row>" : "<row >") + absl::StrJoin(cells, "") + "</row>";
      }
      office::Xlsx book;
      book.AddSheet("Births", rows, "visible", merged);
      auto parts = book.Parts();
      for (auto& [name, xml] : parts) absl::StrReplaceAll(replaced, &xml);
      job.file = vault_->Write("book.xlsx", office::Zipped(parts));
    };
  }

  std::vector<Example> Doubts() {
    const Paper bride = Paper(), passport = Paper().Passport();
    return {
        {"digit_in_name", {Birth({{"given_name", "Ada 2"}})}},
        {"whole_name", {Birth({{"family_name", "Ada Orlan"}, {"given_name", ""}})}},
        {"damaged_letters", {Birth({{"given_name", "Ren?e"}, {"family_name", "PeÃ±a"}})}},
        {"stand_in_date", {Birth({{"birth_date", "1900-01-01"}})}},
        {"year_as_day", {Birth({{"birth_date", "1905-06-09"}})}},
        {"looks_like_none", {Birth({{"family_name", "NULL"}})}},
        {"looks_like_none", {Birth({{"father_family_name", "KNOWN"}, {"father_given_name", "NOT"}})}},
        {"half_unknown", {Birth({{"mother_given_name", "Mary UNKNOWN"}})}},
        {"half_unknown", {Birth({{"father_family_name", "Unknown MARLICK"}})}},
        {"half_unknown", {Birth({{"father_family_name", "D/o Mohan Belhare"}})}},
        {"details_withdrawn",
         {Birth({{"father_family_name", "Tendai"}, {"Father.detailsNotAvailable", "true"}})}},
        {"country_or_none", {Birth({{"nationality", "NA"}})}},
        {"zero_for_sex", {Birth({{"sex", "0"}})}},
        {"title_in_name", {Birth({{"given_name", "Miss Rudo"}})}},
        {"sign_in_name", {Birth({{"family_name", "Torvik/Torvig"}})}},
        {"marked_row",
         {Birth({{"given_name", "Joy (cancelled)"}})},
         InMapping("'given_name'", "'given_name', remove_titles = true")},
        {"marked_row", {Birth({{"registration_number", "6/24 VOID"}})}},
        {"ditto_mark", {Paper(), Birth({{"family_name", "ditto"}})}, [](PublishTable&) {}, 1},
        {"shared_number", {Birth({{"personal_number", "4101"}}), Birth({{"personal_number", "4101"}})}},
        {"digits_lost",
         {Birth({{"personal_number", "3201014102250010"}}),
          Birth({{"personal_number", "3201014102250020"}})}},
        {"empty_column", {Birth({{"family_name", ""}}), Birth({{"family_name", ""}})}},
        {"shifted_midnight",
         {Birth({{"birth_date", "2024-02-28T22:00:00Z"}}), Birth({{"birth_date", "2024-03-31T22:00:00Z"}})}},
        {"surname_cut",
         {Birth({{"family_name", "Valdrin dit Lacombe"}})},
         InMapping("'family_name'", "'family_name', remove_titles = true, remove_dit = true")},
        {"spreadsheet_error",
         {Birth({{"birth_place", "####"}})},
         InMapping("'birth_place'", "'birth_place', placeholders = ['####']")},
        {"incomplete_number",
         {Birth({{"Book", ""}})},
         InMapping("column = 'registration_number'", "columns = ['Book', 'registration_number']")},
        {"guessed_date",
         {Birth({{"Printed", "2024-09-01"}})},
         InMapping("'registration_date' }", "'Printed' } # please check")},
        {"other_sex_codes",
         {Birth({{"sex", "N"}}), Paper()},
         InMapping("'sex'", "'sex', values = { N = 'F', F = 'F' }")},
        {"dates_partly_converted",
         {Birth({{"registration_date", "20/08/2024"}})},
         InMapping("'registration_date'", "'registration_date', format = 'DD/MM/YYYY'")},
        {"cut_line",
         {Birth({{"tail", "Mombasa"}}), Birth({{"tail", "Mombasa"}}), Birth({{"tail", "Momb"}})},
         [](PublishTable& job) {
           Edit(job.mapping, "\ntail =", "\nbirth_place =");
           Edit(job.file, "Momb\n", "Momb");
         },
         2},
        {"other_persons_column",
         {Paper()},
         [](PublishTable& job) { Edit(job.file, "Status,", ",,,,Father,Child,,\nStatus,"); }},
        {"hidden_row", {Paper()}, InWorkbook({{"<row >", "<row hidden='1'>"}})},
        {"struck_row",
         {Birth({{"given_name", "Njeri"}})},
         InWorkbook({{"<t>Njeri</t>", "<r><rPr><strike/></rPr><t>Njeri</t></r>"}})},
        {"legacy_font",
         {Paper()},
         InWorkbook({{"<numFmts>", "<fonts><font><name val='VNI-Helve'/></font></fonts><numFmts>"}})},
        {"merged_cells",
         {Birth({{"birth_place", "Voi"}}), Birth({{"birth_place", ""}})},
         InWorkbook({}, {"C2:C3"}),
         1},
        {"unlikely_age", {Birth({{"birth_date", "1861-03-15"}}).Death()}},
        {"same_parties",
         {bride.With({{"birth_date", "1990-03-15"}, {"given_name", "Tom"}})
              .Marriage(bride.values.at("family_name"))
              .With({{"party_2_birth_date", "1990-03-15"}})}},
        {"name_not_in_mrz", {Paper().Passport().With({{"given_name", "Patrick"}})}},
        {"other_century", {passport.With({{"expiry_date", "2134-08-10"}})}},
        {"bad_stay", {Visa({{"stay_days", "36 hours"}})}},
        {"odd_passport_number", {Visa({{"passport_number", "20417788301"}})}},
        {"short_passport_number", {Visa({{"passport_state", "USA"}, {"passport_number", "20417788"}})}},
        {"several_latin_forms", {Visa({{"family_name", "Öztürk"}})}},
        {"stand_in_name", {Visa({{"given_name", "FNU"}})}},
        {"vanished_status", {Paper()}, [this](PublishTable& job) {
           Do(job);
           const std::string mapping = Contents(job.mapping);
           job = Job("Without status", {Paper()});
           Edit(job.file, "Status,", "");
           Edit(job.file, "Active,", "");
           job.mapping =
               vault_->Write("plain.toml", mapping.substr(0, mapping.find("[status")) + "[columns]\n" +
                                               mapping.substr(mapping.find("[fields]")));
         }}};
  }

  // These are no doubts, because a refusal or another question stops their rows.
  static std::vector<Example> Bars() {
    return {{"after_registration", {Paper().Death().With({{"death_date", "2024-08-21"}})}},
            {"no_latin_family_name", {Birth({{"family_name_latin", ""}, {"given_name_latin", "Ada"}})}},
            {"not_foreseen",
             {Birth({{"Basis", "circa"}})},
             InMapping("'birth_date'", "'birth_date', drop_below_year_if = ['Basis', 'Estimated']")},
            {"status_not_read", {Birth({{"Remarks", "Cancelled"}})}}};
  }

  PublishTable JobOf(const Example& one, const std::string& statuses = "") {
    PublishTable job = Job(NewName(), one.rows, statuses);
    one.change(job);
    return job;
  }
};

TEST_F(AllWarnings, EachCodeIsADoubtWithAnExampleOrListedAsSomethingElse) {
  ReasonNames doubts, bars;
  for (const Example& one : Doubts()) doubts.insert(one.reason);
  for (const Example& one : Bars()) bars.insert(one.reason);
  for (uint8_t number = 0; number <= std::to_underlying(identity::RejectCode::kBadQuoting); ++number) {
    const auto code = static_cast<identity::RejectCode>(number);
    const std::string name(identity::ReasonName(code));
    EXPECT_EQ(doubts.count(name) + bars.count(name) + kOnlyRefusals.count(name) + kCodesOfNoValue.count(name),
              1U)
        << name;
    EXPECT_EQ(office::IsDoubt(code), !bars.contains(name) && !kCodesOfNoValue.contains(name)) << name;
  }
}

TEST_F(AllWarnings, AWarningWithoutACodeIsListedAsBeingAboutNoAttestedValue) {
  const std::filesystem::path office = SYMBOLON_SOURCE_DIR "/agency/office";
  std::string sources =
      Contents(office / "rules/admission_words.cc") + Contents(office / "admission/other_visas.cc");
  for (const auto& file : std::filesystem::directory_iterator(office / "publish"))
    sources += Contents(file.path());
  // A warning begins with its column and its reason, and its sentence follows.
  const std::regex warning(R"re(\{"[a-z_]*",\s+(?:"([a-z_]+)"|(k\w+)),\s+(?!"\w+"))re");
  size_t count = 0;
  for (size_t at = 0; (at = sources.find("{\"", at + 1)) != std::string::npos;) {
    std::cmatch found;
    if (!std::regex_search(sources.c_str() + at, found, warning, std::regex_constants::match_continuous))
      continue;
    EXPECT_THAT(kReasonsOfNoValue, testing::Contains(found[1].str() + found[2].str()));
    ++count;
  }
  EXPECT_GT(count, 20U);
}

TEST_F(AllWarnings, AStruckRowIsHeldInTheFileOfRefusedRowsToo) {
  PublishTable job = JobOf({"struck_row",
                            {Birth({{"family_name", "Njeri"}})},
                            InWorkbook({{"<t>Njeri</t>", "<r><rPr><strike/></rPr><t>Njeri</t></r>"}})});
  job.file = Do(job).refused_file;
  EXPECT_EQ(ReasonsOf(Do(job).doubts), "struck_row");
}

TEST_F(AllWarnings, EachDoubtHoldsItsRowsUntilAPersonCallsThemReal) {
  for (const Example& one : Doubts()) {
    SCOPED_TRACE(one.reason);
    PublishTable job = JobOf(one);
    const TableReport held = Do(job);
    EXPECT_THAT(ReasonsOf(held.doubts), HasSubstr(one.reason)) << ReasonsOf(held.sums);
    EXPECT_EQ(held.attested, one.sound);
    for (const office::DoubtQuestion& doubt : held.doubts)
      job.doubts.push_back({doubt.column, doubt.reason, "real"});
    EXPECT_EQ(ReasonsOf(Do(CheckTable{job}).sums), "");
  }
}

TEST_F(AllWarnings, TheOtherWarningsAboutValuesStopTheirRowsToo) {
  for (const Example& one : Bars()) EXPECT_EQ(Do(JobOf(one)).attested, 0U) << one.reason;
  EXPECT_EQ(Do(JobOf(Bars().at(2), "s")).attested, 0U);
}

}  // namespace
}  // namespace symbolon::app::walk
