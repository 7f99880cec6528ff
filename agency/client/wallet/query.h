#pragma once
// Builds the DCQL query (OpenID4VP 1.0, section 6) for the attributes that an officer requests from a wallet. It does
// no I/O.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/documents/json.h"
#include "identity/verify_presentation.h"

namespace symbolon::wallet {

inline constexpr char kQueryId[] = "record";
inline constexpr size_t kMostAsked = 12;  // the most attributes in one query
// The default limit on the number of claim sets that omit optional attributes.
inline constexpr size_t kMaxExtraClaimSets = 256;

// A wallet shows nothing unless it has every claim that a query requires. So the query also accepts claim sets without
// the data that a record may lack: the given or the family name, relatives, and optional attributes other than a date
// of birth. For a marriage, the query also asks for its dissolution, if any.
class Query {
 public:
  // Fails with InvalidArgument for an unknown type or attribute, and for too few or too many attributes.
  static absl::StatusOr<Query> Of(const std::string& type, const std::vector<std::string>& attributes);

  const identity::RecordType& type() const { return *type_; }
  std::vector<std::string> attributes() const;
  // Returns the query as JSON. With `is_brief`, a wallet must show either all or none of a relative's requested
  // attributes. `more_sets` limits the number of claim sets that omit optional attributes.
  documents::Json Dcql(bool is_brief = false, size_t more_sets = kMaxExtraClaimSets) const;

  // Returns the requested attributes that `facts` lacks.
  std::vector<std::string> NotShown(const identity::PresentationFacts& facts) const;
  // Removes the attributes that were not requested from `facts`.
  void KeepAsked(identity::PresentationFacts& facts) const;
  bool IsAnsweredBy(const identity::PresentationFacts& facts) const;

 private:
  using Slots = std::vector<const identity::Slot*>;
  bool IsOptional(const identity::Slot& slot) const;
  // Returns the full set of requested attributes, and its variants without some names, relatives or the dissolution.
  std::vector<Slots> BaseClaimSets(bool is_brief) const;
  std::vector<Slots> AcceptedSets(bool is_brief, size_t more_sets) const;

  const identity::RecordType* type_ = nullptr;
  Slots slots_;
};

}  // namespace symbolon::wallet
