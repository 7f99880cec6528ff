#include "office/connectors/settings.h"

#include <algorithm>
#include <filesystem>

#include "base/status_macros.h"
#include "base/toml_table.h"
#include "files/atomic_file.h"
#include "identity/canonical/country.h"
#include "identity/canonical/subdivision.h"
#include "tables/doubts.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxSettingsBytes = 1 << 20;

absl::StatusOr<std::string> ReadUrl(const TomlTable& table, const char* key) {
  ASSIGN_OR_RETURN(std::string url, table.String(key));
  if (!url.starts_with("https://") && !url.starts_with("http://"))
    return table.Error(key, "must begin with https:// or http://");
  while (url.ends_with('/')) url.pop_back();
  return url;
}

absl::Status ReadActions(const TomlTable& table, CountrySettings& settings) {
  for (const auto& [key, actions] : {std::pair("suspend_actions", &settings.suspend_actions),
                                     {"reinstate_actions", &settings.reinstate_actions},
                                     {"restrict_actions", &settings.restrict_actions},
                                     {"unrestrict_actions", &settings.unrestrict_actions},
                                     {"ignore_actions", &settings.ignore_actions}}) {
    if (!table.Has(key)) continue;
    ASSIGN_OR_RETURN(*actions, table.Strings(key));
    if (std::ranges::find(*actions, "") != actions->end()) return table.Error(key, "has an empty name");
  }
  for (const std::vector<std::string>* const actions :
       {&settings.suspend_actions, &settings.reinstate_actions, &settings.restrict_actions,
        &settings.unrestrict_actions}) {
    const auto named = std::ranges::find_first_of(settings.ignore_actions, *actions);
    if (named != settings.ignore_actions.end())
      return table.Error("ignore_actions",
                         "names " + *named + ", which another list of actions has too, perhaps by default");
  }
  const auto both = std::ranges::find_first_of(settings.suspend_actions, settings.reinstate_actions);
  if (both == settings.suspend_actions.end()) return absl::OkStatus();
  return table.Error(table.Has("suspend_actions") ? "suspend_actions" : "reinstate_actions",
                     "names " + *both + ", which would both suspend and reinstate");
}

// As in a mapping, no setting may call a value real whose next instance is likely to be wrong.
absl::Status ReadAcceptedDoubts(const TomlTable& table, CountrySettings& settings) {
  if (!table.Has("accept_doubts")) return absl::OkStatus();
  ASSIGN_OR_RETURN(settings.accept_doubts, table.Strings("accept_doubts"));
  for (const std::string& name : settings.accept_doubts) {
    const std::optional<identity::RejectCode> doubt = identity::ReasonNamed(name.substr(name.find(':') + 1));
    if (!doubt || !IsDoubt(*doubt))
      return table.Error("accept_doubts",
                         "names " + name + ", which is no REASON or ATTRIBUTE:REASON of a doubt");
    if (RuleOfDoubt(*doubt).needs_person)
      return table.Error("accept_doubts", "names " + name + ", which a clerk must answer for each record");
  }
  return absl::OkStatus();
}

absl::Status ReadCountries(const TomlTable& file, CountrySettings& settings) {
  if (!file.Has("countries")) return absl::OkStatus();
  ASSIGN_OR_RETURN(const TomlTable countries, file.Table("countries"));
  for (const std::string& own : countries.Keys()) {
    ASSIGN_OR_RETURN(const std::string code, countries.String(own));
    if (!code.empty() && !identity::CanonicalCountry(code).ok())
      return countries.Error(own, "is neither a code of ISO 3166-1 such as BGD, nor \"\" to leave it out");
    settings.countries[own] = code;
  }
  return absl::OkStatus();
}

class SettingsReader {
 public:
  explicit SettingsReader(const std::string& file) : folder_(std::filesystem::absolute(file).parent_path()) {}

  absl::StatusOr<OfficeSettings> Read(const TomlTable& file) const {
    RETURN_IF_ERROR(
        file.OnlyThese({"listen", "certificate", "private_key", "opencrvs", "places", "countries", "watch"}));
    OfficeSettings settings;
    ASSIGN_OR_RETURN(settings.listen, file.StringOr("listen", settings.listen));
    ASSIGN_OR_RETURN(settings.certificate_file, FileOr(file, "certificate"));
    ASSIGN_OR_RETURN(settings.private_key_file, FileOr(file, "private_key"));
    if (file.Has("certificate") != file.Has("private_key"))
      return file.Error("certificate", "and private_key belong together: give both or neither");
    if (file.Has("opencrvs")) {
      ASSIGN_OR_RETURN(settings.opencrvs, ReadOpenCrvs(file));
    }
    if (file.Has("watch")) {
      ASSIGN_OR_RETURN(const TomlTable table, file.Table("watch"));
      RETURN_IF_ERROR(table.OnlyThese({"folder", "mapping", "keep_days"}));
      settings.watch.emplace();
      ASSIGN_OR_RETURN(settings.watch->folder, File(table, "folder"));
      ASSIGN_OR_RETURN(settings.watch->mapping_file, File(table, "mapping"));
      ASSIGN_OR_RETURN(settings.watch->keep_days,
                       table.IntegerOr("keep_days", 1, WatchSettings::kMostKeepDays, 0));
    }
    return settings;
  }

 private:
  absl::StatusOr<std::string> File(const TomlTable& table, const char* key) const {
    ASSIGN_OR_RETURN(const std::string path, table.String(key));
    if (path.empty()) return table.Error(key, "is empty");
    return (folder_ / path).string();
  }
  absl::StatusOr<std::string> FileOr(const TomlTable& table, const char* key) const {
    return table.Has(key) ? File(table, key) : std::string();
  }

  absl::StatusOr<OpenCrvsSettings> ReadOpenCrvs(const TomlTable& file) const {
    ASSIGN_OR_RETURN(const TomlTable table, file.Table("opencrvs"));
    RETURN_IF_ERROR(table.OnlyThese({"auth", "events", "client_id", "client_secret_file", "public_key",
                                     "trigger_secret_file", "keep_years", "time_zone", "suspend_actions",
                                     "reinstate_actions", "restrict_actions", "unrestrict_actions",
                                     "ignore_actions", "accept_doubts", "compare_hours", "birth", "death"}));
    OpenCrvsSettings settings;
    ASSIGN_OR_RETURN(settings.auth, ReadUrl(table, "auth"));
    ASSIGN_OR_RETURN(settings.events, ReadUrl(table, "events"));
    ASSIGN_OR_RETURN(settings.client_id, table.String("client_id"));
    ASSIGN_OR_RETURN(settings.client_secret_file, File(table, "client_secret_file"));
    ASSIGN_OR_RETURN(settings.public_key_file, FileOr(table, "public_key"));
    ASSIGN_OR_RETURN(settings.trigger_secret_file, FileOr(table, "trigger_secret_file"));
    ASSIGN_OR_RETURN(const int64_t years, table.Integer("keep_years", 1, 200));
    settings.country.keep_years = static_cast<uint64_t>(years);
    ASSIGN_OR_RETURN(settings.compare_hours, table.IntegerOr("compare_hours", 0, 720, 24));
    ASSIGN_OR_RETURN(const std::string zone, table.String("time_zone"));
    if (!absl::LoadTimeZone(zone, &settings.country.time_zone))
      return table.Error("time_zone", "is not a time zone such as Asia/Dhaka");
    RETURN_IF_ERROR(ReadActions(table, settings.country));
    RETURN_IF_ERROR(ReadAcceptedDoubts(table, settings.country));
    RETURN_IF_ERROR(ReadCountries(file, settings.country));
    ASSIGN_OR_RETURN(settings.country.forms, ReadEventForms(table));
    if (!file.Has("places")) return settings;
    ASSIGN_OR_RETURN(const TomlTable places, file.Table("places"));
    for (const std::string& id : places.Keys()) {
      ASSIGN_OR_RETURN(const std::string code, places.String(id));
      const auto canonical = identity::CanonicalSubdivision(code);
      if (!canonical.ok() || canonical->empty())
        return places.Error(id, "is not a code of ISO 3166-2 such as BD-13");
      settings.country.places[id] = *canonical;
    }
    return settings;
  }

  const std::filesystem::path folder_;
};

}  // namespace

absl::StatusOr<OfficeSettings> LoadOfficeSettings(const std::string& file) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxSettingsBytes));
  ASSIGN_OR_RETURN(const TomlTable table, TomlTable::Parse(text, file));
  return SettingsReader(file).Read(table);
}

}  // namespace symbolon::office
