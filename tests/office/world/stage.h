#pragma once
// The home state's registry and a border post, without power cuts. Fixed histories and those of the guarantees play here.

#include "app/operations/record_changes.h"
#include "app/publishing/tables.h"
#include "app/tasks/cases.h"
#include "base/error_reason.h"
#include "tests/office/world/border.h"
#include "tests/office/world/violation.h"

namespace symbolon::world {

// Describes a source's table and its mapping.
struct Layout {
  std::string heading = "status";  // This names the status column.
  // The source's words for "valid", "suspended" and "revoked" are these, with this prefix.
  std::string prefix{};
  std::string name{};           // This names the source, and is empty for an unnamed one.
  bool has_extra_word = false;  // The mapping lists a status word that no row uses.
  std::string dropped{};        // The table has this attribute's column, but the mapping does not read it.
  bool only_statuses = false;
  int version = 1;
  std::optional<int> change_limit{};
  std::string former_source{};
};

struct TableRow {
  Values values;
  std::string status = "valid";
};

class Stage {
 public:
  // With a `database`, the vault moves there, and all that the database had is deleted.
  Stage(const std::filesystem::path& place, const std::string& database, std::string& trace);

  void Trace(const std::string& line) { trace_ += line + "\n"; }

  // Calls an operation at the home state's registry, for an office or for the whole agency.
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> Try(const std::string& office, const Operation& request,
                                                const std::string& ground = "") {
    return TryAs(app::Principal::SystemUser(app::Channel::kTerminal).ForOffice(office), request, ground);
  }
  template <typename Operation>
  absl::StatusOr<typename Operation::Reply> TryAs(const app::Principal& caller, const Operation& request,
                                                  const std::string& ground = "") {
    federation->Wait(1000);
    auto reply = home.application().Call(
        caller, request, {.why = {ground}, .confirm = [](const std::string&) { return absl::OkStatus(); }});
    Trace(fmt::format("  {}: {} {} -> {} {:.160}", caller.office_code(), Operation::kPolicy.name, ground,
                      reply.ok() ? "done" : ReasonOf(reply.status()), std::string(reply.status().message())));
    return reply;
  }
  // Like Try, but the call must succeed.
  template <typename Operation>
  Operation::Reply Do(const std::string& office, const Operation& request, const std::string& ground = "") {
    return Must(Try(office, request, ground));
  }

  // Opens the offices N, S and W.
  void OpenOffices();
  void LetHoursPass(uint64_t hours);
  void LetDaysPass(uint64_t days) { LetHoursPass(24 * days); }
  // Writes a table and its mapping. All rows have the same attributes.
  app::PublishTable Table(const std::string& type, const std::vector<TableRow>& rows,
                          const Layout& layout = {}) const;
  // Returns the newest version of the entry's record, or nothing if it was never published.
  std::optional<app::ShowRecord::Reply> Show(const Entry& entry);
  std::vector<app::ShownCase> Cases(const std::string& office);

  const std::filesystem::path folder;
  std::optional<Federation> federation;
  Site home;
  Border border;
  bool lifts_limit = false;  // Every mapping is written with a limit that no table reaches.

 private:
  std::string& trace_;
};

// Returns the name under which the office knows the table's mapping, which states none.
std::string UnnamedSourceOf(const app::PublishTable& table);
app::RecordSelector SelectorOf(const Entry& entry);
// Names the entry's record for a change.
app::ChangeRequest The(const Entry& entry);
app::AddRecord FormOf(const Entry& entry);

// Creates a stage, and plays on it. Returns the violation, which is empty if there was none. `folder` is made and removed.
std::string Play(uint64_t seed, const std::filesystem::path& folder, const std::string& database,
                 std::string& trace, const std::function<void(Stage&)>& play);

}  // namespace symbolon::world
