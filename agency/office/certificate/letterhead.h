#pragma once
// What an office puts on all its certificates: the state, its emblem, and who signs. The office's vault keeps it.

#include <absl/status/statusor.h>

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::office {

class Vault;

// Each part may be empty.
struct Letterhead {
  std::string state{};
  std::string state_english{};
  std::string officer{};
  std::string officer_title{};
  Bytes emblem{};  // a PNG file from EmblemOf (emblem.h)
};

struct LetterheadPart {
  std::string_view name;
  std::string Letterhead::*value;
};
// Vaults store the parts in this order.
inline constexpr std::array<LetterheadPart, 5> kLetterheadParts = {
    {{"state", &Letterhead::state},
     {"state_english", &Letterhead::state_english},
     {"officer", &Letterhead::officer},
     {"officer_title", &Letterhead::officer_title},
     {"emblem", &Letterhead::emblem}}};

// New values for some parts of a letterhead. An empty value removes the part.
class LetterheadChange {
 public:
  // Sets one part to a text, or to the contents of the emblem's file. Fails with InvalidArgument for a text that cannot
  // be printed (`letterhead_too_long`, `letterhead_no_text`), or with an error of EmblemOf.
  absl::Status Set(std::string_view part, ByteView value);
  bool empty() const;
  // Applies the new values, and returns the names of the changed parts, separated by spaces.
  std::string ApplyTo(Letterhead& letterhead) const;

 private:
  std::array<std::optional<std::string>, kLetterheadParts.size()> values_;
};

// Reads and changes the stored letterhead of the current user's office. An office without a letterhead inherits that of
// its parent office. Not thread-safe.
class KeptLetterhead {
 public:
  explicit KeptLetterhead(Vault& vault) : vault_(vault) {}

  absl::StatusOr<Letterhead> Get();
  // Stores the change, and logs the names of the changed parts in the same transaction. Returns the new letterhead.
  absl::StatusOr<Letterhead> Change(const LetterheadChange& change);

 private:
  Vault& vault_;
};

}  // namespace symbolon::office
