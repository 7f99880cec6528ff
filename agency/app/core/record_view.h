#pragma once
// A stored record as one caller sees it.

#include <optional>
#include <string>
#include <vector>

#include "app/core/operation.h"
#include "identity/record.h"
#include "office/model/cause.h"
#include "office/model/ids.h"

namespace symbolon::app {

using office::AttestationNumber;
using office::RecordId;

// A record's values by their names in the catalogue, in its order. Bytes are hexadecimal.
using Attributes = nlohmann::ordered_map<std::string, std::string>;
Attributes AttributesOf(const identity::Record& record);

struct OfficeName {
  std::string code;
  std::string name;
  SYMBOLON_FIELDS(code, name);
};

// A cause of a suspension with its table's source or its case's reference, which may be empty.
struct CauseSource {
  std::string cause, reference;
  SYMBOLON_FIELDS(cause, reference);
};
// Returns every cause with its source, or nothing if no cause has a source.
Omittable<std::vector<CauseSource>> SourcesOf(const office::Causes& causes);

// Only Context::View makes one, so each has passed the check of access and is in the log. It has no secret.
class RecordView {
 public:
  identity::Record record;
  std::string record_type;
  std::string number;
  std::string number_as_registered;
  Omittable<std::string> filed_as{};  // the register's present number, if that is not the printed one
  RecordId id{};
  std::string standing;  // "published", "on its way", "about to be revoked" or "revoked"
  std::string published;
  std::optional<std::string> keep_until;                // when it will be destroyed; none: only by an erasure
  std::optional<AttestationNumber> attestation_number;  // none while it is on its way to the ledger
  Attributes attributes;
  std::vector<std::string_view>
      follows;                       // the Latin names that a correction of the original script changes, too
  std::optional<OfficeName> office;  // the owning office; none: the agency itself
  bool restricted = false;
  bool may_change = false;
  bool suspended = false;  // This is what the vault knows, without asking the ledger.
  SYMBOLON_FIELDS(record_type, number, number_as_registered, filed_as, id, standing, published,
                  attestation_number, attributes, follows, office, restricted, may_change, keep_until,
                  suspended);

  // Returns a title such as "birth 12/2024: JAIDEE, KAN, 2024-01-12", or only the number if the attributes are withheld.
  std::string Title() const;

 private:
  friend class Context;
  explicit RecordView(const identity::RecordType& type) : record(type), record_type(type.name) {}
};

}  // namespace symbolon::app
