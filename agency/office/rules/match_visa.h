#pragma once
// These pure rules find the visa that a table's row is about. Several visas may carry their holder's passport number,
// so the optional data of their zones keep them apart (identity::SeriesOf). But a register may also correct those data,
// or omit them from a cancellation. The visa's dates then identify it.

#include <vector>

#include "office/rules/plan.h"

namespace symbolon::office {

// A stored visa with the row's number and holder, whose zone has other optional data.
struct OtherVisa {
  StoredVersion stored;
  bool has_own_row = false;  // Another row of the same table is about it.
};

struct VisaRow {
  const identity::Record& record;
  bool ends = false;      // The row is revoked or suspended.
  bool is_known = false;  // The vault knows a visa with the row's own optional data.

  bool OmitsOptionalData() const;
};

struct VisaMatch {
  const StoredVersion* meant = nullptr;  // It points into the argument `others`.
  std::vector<RecordId> doubtful{};      // A clerk must say whether the row ends one of these visas.
};

// Tells whether two records with one number may be one visa, although their zones have different optional data.
bool MayBeSameVisa(const identity::Record& a, const identity::Record& b);

VisaMatch MatchVisa(const VisaRow& row, const std::vector<OtherVisa>& others);

}  // namespace symbolon::office
