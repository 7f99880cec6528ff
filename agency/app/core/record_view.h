#pragma once
// A stored record as one caller sees it.

#include <optional>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "app/core/record_state.h"
#include "identity/record.h"
#include "office/model/cause.h"
#include "office/model/ids.h"

namespace symbolon::app {

using office::AttestationNumber;
using office::RecordId;

// A record's values by attribute name, in the order that its record type defines. Binary values are hexadecimal.
using Attributes = nlohmann::ordered_map<std::string, std::string>;
Attributes AttributesOf(const identity::Record& record);

struct OfficeName {
  std::string code;
  std::string name;
  SYMBOLON_FIELDS(code, name);
};

// One reason why a record is suspended. `reference` names the data source or the case behind it, and may be empty.
struct CauseSource {
  std::string cause, reference;
  SYMBOLON_FIELDS(cause, reference);
};
// Returns every cause with its source, or nothing if no cause has a source.
Omittable<std::vector<CauseSource>> SourcesOf(const office::Causes& causes);

// Only Context::View constructs a RecordView, so every view has passed the access check and is logged. A view does not
// contain the record's secret.
class RecordView {
 public:
  identity::Record record;
  std::string record_type;
  // `number` is the record's normalized number in the office's register. `number_as_registered` is that number as the
  // register writes it, such as D-9/2026.
  std::string number;
  std::string number_as_registered;
  Omittable<std::string> filed_as{};  // the current register number, if it differs from the printed number
  RecordId id{};
  RecordState state{};
  // This is "published", "on its way" (not yet confirmed by the ledger), "about to be revoked" or "revoked".
  std::string standing;
  // The time of publication.
  std::string published;
  // The date on which the record will be destroyed. Unset if it is kept until somebody erases it.
  std::optional<std::string> keep_until;
  // The record's number on the ledger. Unset until the ledger has confirmed the record.
  std::optional<AttestationNumber> attestation_number;
  Attributes attributes;
  // The Latin-script name attributes that change automatically when the name in the original script is corrected.
  std::vector<std::string_view> follows;
  std::optional<OfficeName> office;  // the owning office; unset if the agency itself owns the record
  bool restricted = false;           // whether the record is hidden from other offices
  bool may_change = false;
  bool suspended = false;  // according to the office's local data; the ledger is not queried
  Omittable<bool>
      unsent{};  // set while the ledger lacks the record or its last change, which is then not yet in effect
  SYMBOLON_FIELDS(record_type, number, number_as_registered, filed_as, id, standing, published,
                  attestation_number, attributes, follows, office, restricted, may_change, keep_until,
                  suspended, unsent, state);

  // Returns a title such as "birth 12/2024: JAIDEE, KAN, 2024-01-12", or only the number if the attributes are
  // withheld.
  std::string Title() const;

 private:
  friend class Context;
  explicit RecordView(const identity::RecordType& type) : record(type), record_type(type.name) {}
};

}  // namespace symbolon::app
