#pragma once
// These pure rules say which mappings are one source (docs/specification/office.md#sources).

#include <set>
#include <string>
#include <vector>

#include "office/model/source.h"

namespace symbolon::office {

// A mapping with which an office has published tables of one layout.
struct KnownMapping {
  std::string name{};      // the name that it states, or kUnnamedSource with a hash of what it reads
  std::string headings{};  // a hash of all headings of the table
  std::set<std::string>
      status_words{};  // Each has its column, but not its meaning, which may have been mended.
  SlotSet slots{};     // It reads these attributes.
  // IdentifySource sets the rest. These are guesses, so they concern no suspension.
  std::string source{};       // the lineage under which the vault notes its values
  std::string former_name{};  // the unnamed lineage that it has taken over, unless that has run again
  SlotSet dropped{};          // Its table has lost the column with these attributes.
  bool has_alternated =
      false;  // An earlier layout of its proposals has run after it, so they may be two lists.
  bool has_own_causes = true;  // Release 0.6.0 noted a mapping's suspensions under its lineage.

  bool operator==(const KnownMapping&) const = default;
};

// A clerk's answer to the case `other_source`.
struct SourceAnswer {
  std::string one{}, other{};
  bool are_same = false;
};

// What an office knows of its sources of one record type.
struct KnownSources {
  std::vector<KnownMapping> mappings{};  // the oldest first
  std::vector<SourceAnswer> answers{};
  std::set<SourceId> have_run{};  // Release 0.5.0 kept only these ids.
};

// What a table's other mappings suggest about its present one.
struct SourceHints {
  std::set<std::string> neighbours{};  // the layouts whose mappings read one column more, fewer or instead
  std::string mended{};          // the mapping of this layout that revokes what the present one calls valid
  std::set<SourceId> senders{};  // the sources that have published a table of this name
  bool is_continued = false;     // A proposal has stated that it continues this unnamed source.
  bool corrects = false;         // The job may replace records.
};

// A proposal that continues an unnamed source with other headings has that source's name, this text, and a hash of the headings.
inline constexpr std::string_view kOtherLayout = "/+";
std::string WithoutLayout(const std::string& name);

// Finds the source of `mapping`, and adds the mapping to `known`.
Source IdentifySource(KnownMapping mapping, KnownSources& known, const SourceHints& hints = {});
// Returns the source with this name, and with all its aliases.
Source SourceNamed(const std::string& name, const KnownSources& known);

}  // namespace symbolon::office
