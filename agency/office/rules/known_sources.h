#pragma once
// What an office knows of its sources of one record type, and the pure rule that says which names are one source
// (docs/specification/office.md#sources).

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/model/source.h"

namespace symbolon::office {

// What the mappings of version 4 have said of their source.
struct DeclaredSource {
  std::set<std::string> former_names{};  // It has taken over these unnamed sources.
  SlotSet slots{};                       // One of its mappings has read these attributes.
  bool has_lost_limit = false;           // Its last run had an older mapping.

  bool operator==(const DeclaredSource&) const = default;
};
using DeclaredSources = std::map<std::string, DeclaredSource>;  // by name

// A mapping before version 4, with which an office has published tables of one layout.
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
  // It may be an edit of any of these unnamed lineages, which have not run since. That only lets a clerk be asked.
  std::set<std::string> may_follow{};

  bool operator==(const KnownMapping&) const = default;
};

// A clerk's answer to the case `other_source`.
struct SourceAnswer {
  std::string one{}, other{};
  bool are_same = false;
};

struct KnownSources {
  std::vector<KnownMapping> mappings{};  // the oldest first
  std::vector<SourceAnswer> answers{};
  std::set<SourceId> have_run{};  // Release 0.5.0 kept only these ids.
  DeclaredSources declared{};
  std::set<SourceId>
      have_run_unlisted{};  // These have run under release 0.5.0 or 0.6.0, which kept no listings.
};

// Returns the source that has this name, with all its other names. For a name that a source of version 4 has taken over, that
// is the source of version 4. No other source shares anything with one of version 4.
Source SourceNamed(const std::string& name, const KnownSources& known);
// Tells whether this is the name of a source of version 4, or one that such a source has taken over.
bool BelongsToDeclared(const std::string& name, const KnownSources& known);
// Returns the attributes that the mappings of this source have read before version 4.
SlotSet SlotsOnceRead(const Source& source, const KnownSources& known);

}  // namespace symbolon::office
