#pragma once
// What an office knows of its sources of one record type, and the pure rule that says which names are one source
// (docs/specification/office.md#sources).

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "office/model/source.h"

namespace symbolon::office {

// By the name of each source that has run, these are the unnamed sources that it has taken over with `former_source`.
using DeclaredSources = std::map<std::string, std::set<std::string>>;

// Each link leads from one name to another.
using SourceLinks = std::vector<std::pair<std::string, std::string>>;

struct KnownSources {
  DeclaredSources declared{};
  std::map<SourceId, SlotSet>
      slots{};  // Each source that has run is here, with all attributes that it has ever read.
  // The rest is what clerks and earlier releases have concluded about unnamed sources. No table adds to it.
  std::map<std::string, std::string> source_of_mapping{};  // by Mapping::source
  SourceLinks continues{};      // The first source counts all decisions of the second as its own.
  SourceLinks shares_values{};  // The first lineage counts the values of the second as its own.
  std::set<SourceId>
      have_run_unlisted{};  // These have run under release 0.5.0 or 0.6.0, which kept no listings.
};

// Returns the source that has this name, with all its other names. For an unnamed source that a named one has taken over,
// that is the named one.
Source SourceNamed(const std::string& name, const KnownSources& known);

// Returns the source of a mapping whose Mapping::source is `stated`.
Source SourceOfMapping(const std::string& stated, const KnownSources& known);

}  // namespace symbolon::office
