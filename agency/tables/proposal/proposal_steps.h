#pragma once
// The steps of ProposeMapping(). Each adds fields to the proposal, or changes those that are there.

#include <vector>

#include "tables/proposal/column_slots.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

// A column with more different texts than this has no codes, however they are written.
inline constexpr size_t kMostCodes = 1000;

// Returns the one column from which an attribute of the proposal's type is read, or null.
const ColumnFacts* ColumnOf(const char* attribute, const std::vector<ColumnFacts>& columns,
                            const Proposal& proposal);
// Whether hardly a row has a later day in `dates` than in the attribute's column. It is false without such a column.
bool IsNeverLater(const ColumnFacts& dates, const char* attribute, const std::vector<ColumnFacts>& columns,
                  const Proposal& proposal);

// What each column means, with the heading above it. Asks whose the columns are below a heading that is not known.
absl::StatusOr<std::vector<ColumnMeaning>> MeaningsOfColumns(const ProposalOptions& options,
                                                             Proposal& proposal);

// Before the fields are added: the type that a person has named, or a guess. Follows an answer that names the date of the event.
absl::Status ChooseType(const ProposalOptions& options, std::vector<ColumnFacts>& columns,
                        Proposal& proposal);
// After all other steps: asks for the type unless the table proves it, and whether an unused column is a status or the event.
// `as_read` are the columns before EmptyPlaceholders(), which takes "not valid" for "none".
absl::Status AskAboutRecords(const std::vector<ColumnFacts>& columns,
                             const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                             Proposal& proposal);

// Whether most rows of a proposal of births were registered within two years of the birth. It is false if only
// their cells suggest one of these dates, because other events are registered as promptly.
bool AreRegisteredAsInfants(const Proposal& proposal);

// People's names. Registries have one column for the whole name, or several for its parts, and often the same again in Latin
// letters.
void AddNames(const std::vector<ColumnFacts>& columns, Proposal& proposal);
// Asks whether to remove the titles and remarks that a column of names has.
absl::Status AskAboutTitles(const ProposalOptions& options, Proposal& proposal);
// Asks about signs that no name has, and texts such as "Father unknown".
absl::Status AskAboutOddities(const ProposalOptions& options, Proposal& proposal);
// Whether two columns are alternatives: the same names in two spellings, or a name and a former one.
bool AreTwoSpellings(const ColumnFacts& one, const ColumnFacts& other, const TableSample& table);

// The machine-readable zone of passports, in whatever columns its lines are, and what it tells that no column does.
void AddPassportFields(Proposal& proposal);

// Takes the code from each text that is only similar to the name of a country, so that it is asked for.
void DropSimilarStates(ProposedField& field);

// These four steps are for eVisas. Before the fields are added, a column counts as chosen if its heading alone names the
// visa's last day.
void ChooseNamedLastDay(std::vector<ColumnFacts>& columns);
// Removes the dates that may be the passport's, and the codes of states that are only guessed, so that they are asked for.
void DropGuessedVisaTerms(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                          Proposal& proposal);
// Takes the unit of the stay from its heading, or asks for it.
absl::Status AskAboutUnitOfStay(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                                Proposal& proposal);
// A column of nationalities that was chosen for the passport's state still gives the nationality.
void KeepNationality(const ProposalOptions& options, Proposal& proposal);

// Where every year, book or office counts from 1, its column belongs to the number of the record.
void MakeKeyUnique(const std::vector<ColumnFacts>& columns, Proposal& proposal);

// The country of most cells, in alpha-3; empty if they do not tell.
std::string CountryOfCells(const Proposal& proposal);
// What an office leaves out of its table, because it is the same in all rows or follows from another column.
void AddWhatGoesWithoutSaying(const std::string& country, Proposal& proposal);
// An estimated date is often entered as 1 January, and another column says so. Asks about each of its texts that is no yes or no.
absl::Status MarkEstimatedDates(const std::vector<ColumnFacts>& columns,
                                const std::vector<SampleColumn>& as_read, const ProposalOptions& options,
                                Proposal& proposal);

// A date whose day, month and year have a column each.
absl::Status AddDividedDates(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                             Proposal& proposal);
// A column such as "Year of birth" gives the date of birth of a person who has no other.
void AddYearsOfBirth(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                     Proposal& proposal);
// After AskAboutFields(): years alone hardly show their calendar, so they get that of the table's dates.
void SetCalendarOfYears(Proposal& proposal);

// Before all other steps: empties the cells whose text is guessed or said to mean "none", although it could be a value. Returns a
// question for each such text, also of columns that will not be used.
absl::StatusOr<std::vector<Question>> EmptyPlaceholders(const Answers& answers, TableSample& table);
// The texts of the fields that can only mean "none".
std::vector<std::string> PlaceholdersOf(const Proposal& proposal);
// After all other steps: raises those of `questions` that concern a field, and asks about dates such as 1 January 1900.
absl::Status AskAboutPlaceholders(const std::vector<Question>& questions, const ProposalOptions& options,
                                  Proposal& proposal);
// Asks about joined columns, dates and codes for sexes, and follows the answers.
absl::Status AskAboutFields(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                            Proposal& proposal);

// Before all other steps: an answer about an attribute or a value counts as the choice of that column or value.
ProposalOptions WithAnswersAsChoices(ProposalOptions options);
// The last step: sets Proposal::missing, and asks for those attributes, and for the codes of unknown texts.
absl::Status AskForWhatIsNeeded(const std::vector<ColumnFacts>& columns, const ProposalOptions& options,
                                Proposal& proposal);
// For Question::Choice::reads.
std::string SomeTextsOf(const SampleColumn& column);

// Takes over what the office's mapping file says (ProposalOptions::before).
void KeepWhatWasSaid(const ProposalOptions& options, Proposal& proposal);
// What a person has said about texts (ProposalOptions::chosen_values).
void TranslateAsChosen(const ProposalOptions& options, Proposal& proposal);

}  // namespace symbolon::office
