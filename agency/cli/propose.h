#pragma once
// `symbolon publish FILE --propose`: writes a mapping file for a table, and says what a person has to check in it.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>
#include <vector>

#include "app/publishing/tables.h"
#include "cli/call.h"
#include "cli/console.h"
#include "cli/questioner.h"
#include "identity/record.h"
#include "tables/proposal/column_reader.h"

namespace symbolon::cli {

absl::Status ProposeMappingFile(const Console& console, const OfficeOptions& caller,
                                const app::TableRequest& options);

// Whether a person runs the command, so that it may ask about the table's columns.
bool MayAskAboutMapping(const Console& console, const app::TableRequest& options);

// Finds the mapping for a table together with a person, and sets `request.mapping`. The arguments must outlive it.
class MappingDialogue {
 public:
  MappingDialogue(const Console& console, Session& session, app::TableRequest& request)
      : console_(console),
        session_(session),
        request_(request),
        questioner_(console, Questioner::Mode::kPublish) {}

  // Takes the newest mapping file beside the table. Without one, or if the request has options for a proposal, it
  // proposes a new file there.
  absl::Status Choose();
  // Prints how a new proposal reads the columns, and its guesses. The person must see them before confirming.
  void PrintReading() const;
  // Returns true after "yes". After a change it proposes anew, keeps all other answers, and returns false. Any other
  // answer is an error, and deletes a new proposal.
  absl::StatusOr<bool> ConfirmOrChange(const std::string& question);
  // Use it instead if no row can be published. Returns whether it has proposed anew.
  absl::StatusOr<bool> OfferChange();

 private:
  std::string FileNumber(int number) const;
  absl::Status Propose();
  absl::StatusOr<bool> ChangeIfAsked(const std::string& answer);
  std::string_view HowToChange() const;

  const Console& console_;
  Session& session_;
  app::TableRequest& request_;
  Questioner questioner_;
  int earlier_files_ = 0;  // They are never replaced.
  bool has_proposed_ = false;
  std::vector<std::string> overview_, unused_, guesses_, doubts_;
};

// Shows a person at a terminal how the first of the records was read, in the words of its certificate.
void PrintFirstRecord(const Console& console, const std::vector<office::NumberedRecord>& records);

// Names the unused columns of a table, and prints the warnings about it.
void PrintAccount(const Console& console, const office::TableAccount& account);

// Lines that ask the question, and show the option for each answer. Only a person at a terminal sees names and dates in them.
std::vector<std::string> QuestionLines(const Console& console, const office::Question& question);

}  // namespace symbolon::cli
