#pragma once
// What people do in the world. A step calls operations, tells the judge what its caller meant, and has the world checked.

#include "app/publishing/tables.h"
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
std::vector<Step> ServerSteps();
std::vector<Step> TheftSteps();
std::vector<Step> LateSteps();

// These are a clerk's decisions. They leave it to their caller to have the world checked.
void Suspend(World& world, Entry& entry);
void Revoke(World& world, Entry& entry);
void Erase(World& world, Entry& entry);
// Tells the judge of a clerk's revocation without a ground.
void EndWithoutGround(Fate& fate);

// Returns the number of the request that `ask` makes for the first clerk.
uint64_t AskForApproval(World& world, const Entry& entry,
                        const std::function<absl::Status(const app::Principal&)>& ask);
// The request's record has changed. So its approval must fail, and it must be its author's task.
void DemandLapse(World& world, Entry& entry, uint64_t request);

void BackUp(World& world, int at);
// Restores the site's last backup, and revokes what that lacks.
void Restore(World& world, int at);
void RevokeLost(World& world, int at);
// Returns a table whose only row is left out.
app::PublishTable EmptyTable(World& world, int at);

// Makes an exchange in which nothing is lost. Each released notice must then have arrived once.
void DeliverAllNotices(World& world);
// Ends a history whose records are kept for one year. That year passes.
void OutliveRetention(World& world);
// The register still lists each duplicate that a clerk has revoked. It suspends that row, and may take this back.
void ExportDuplicates(World& world);

void PublishRow(World& world, Entry& entry, const std::string& status);
// Adds the entry as a single record.
void Register(World& world, Entry& entry);
// Publishes all these entries as valid rows, in one table for each office and type.
void PublishRegisters(World& world, const Entries& entries, bool corrects = false);
// No table reaches its limit here. But one that equals an earlier one is held if it takes back a later change. If `first` says
// so, a clerk answers that the table is right, and this returns the result of publishing it again.
Result<app::TableReport> LetThroughIfHeld(World& world, Scene scene, const app::PublishTable& table,
                                          Result<app::TableReport> first);
// Writes a table of entries of one type, and returns its path. Without statuses, all rows are valid.
std::string WriteTable(World& world, const Entries& entries, const std::vector<std::string>& statuses = {});
std::string WriteMapping(World& world, const Entry& example, bool with_year);

// Publishes the entry's present row with --correct, and again after each power cut. Nobody undoes this.
void ExportToTheEnd(World& world, Entry& entry);
// Returns the steps in which two sources, or a source and a clerk, decide about the same thing.
std::vector<Step> RivalSteps();

}  // namespace symbolon::world
