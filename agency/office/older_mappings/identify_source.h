#pragma once
// These pure rules guess which mappings before version 4 are one source (docs/specification/office.md#mappings-before-version-4).

#include <set>
#include <string>

#include "office/rules/known_sources.h"

namespace symbolon::office {

// What a table's other mappings suggest about its present one.
struct SourceHints {
  std::set<std::string> neighbours{};  // the layouts whose mappings read one column more, fewer or instead
  std::string mended{};          // the mapping of this layout that revokes what the present one calls valid
  std::set<SourceId> senders{};  // the sources that have published a table of this name
  bool is_continued = false;     // A proposal has stated that it continues this unnamed source.
  bool corrects = false;         // The job may replace records.
  bool is_as_proposed = false;   // No person has removed an attribute from the mapping (IsAsProposed).
};

// A proposal that continues an unnamed source with other headings has that source's name, this text, and a hash of the headings.
inline constexpr std::string_view kOtherLayout = "/+";
std::string WithoutLayout(const std::string& name);

// Finds the source of `mapping`, and adds the mapping to `known`.
Source IdentifySource(KnownMapping mapping, KnownSources& known, const SourceHints& hints = {});
// Returns the name under which the suspensions of one of the known mappings are noted.
std::string NameForCauses(const KnownMapping& mapping, const KnownSources& known);

}  // namespace symbolon::office
