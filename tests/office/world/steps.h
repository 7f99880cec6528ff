#pragma once
// What people do in the world. A step calls operations, tells the judge what its caller meant, and has the world checked.

#include "tests/office/world/world.h"

namespace symbolon::world {

struct Step {
  std::vector<std::string> operations;  // that it is drawn for
  int weight = 1;
  std::function<void(World&)> take;
};

std::vector<Step> SourceSteps();
std::vector<Step> ClerkSteps();
std::vector<Step> NoticeSteps();
std::vector<Step> VaultSteps();

// Ends a history whose records are kept for one year. That year passes.
void OutliveRetention(World& world);
// The register still lists each duplicate that a clerk has revoked. It suspends that row, and may take this back.
void ExportDuplicates(World& world);

void PublishRow(World& world, Entry& entry, const std::string& status);
// Adds the entry as a single record.
void Register(World& world, Entry& entry);
// Publishes all these entries as valid rows, in one table for each office and type.
void PublishRegisters(World& world, const Entries& entries, bool corrects = false);
// Writes a table of entries of one type, and returns its path. Without statuses, all rows are valid.
std::string WriteTable(World& world, const Entries& entries, const std::vector<std::string>& statuses = {});
std::string WriteMapping(World& world, const Entry& example, bool with_year);

// Publishes the entry's present row with --correct, and again after each power cut. Nobody undoes this.
void ExportToTheEnd(World& world, Entry& entry);
// Returns the steps in which two sources, or a source and a clerk, decide about the same thing.
std::vector<Step> RivalSteps();

}  // namespace symbolon::world
