#pragma once
// What an officer asks of a wallet, as a DCQL query (OpenID4VP 1.0, section 6). Pure.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/documents/json.h"
#include "identity/verify_presentation.h"

namespace symbolon::wallet {

inline constexpr char kQueryId[] = "record";
inline constexpr size_t kMostAsked = 12;
inline constexpr size_t kMostMoreSets = 256;

// A record may lack one of a person's two names, relatives, and optional attributes. A wallet shows nothing unless it has
// all that a query demands, so these may be left out, except a date of birth. Of a marriage it also asks for the end, if
// there is one.
class Query {
 public:
  // Fails with InvalidArgument for an unknown type or attribute, and for too few or too many.
  static absl::StatusOr<Query> Of(const std::string& type, const std::vector<std::string>& attributes);

  const identity::RecordType& type() const { return *type_; }
  std::vector<std::string> attributes() const;
  // `is_brief`: a relative is shown with all that was asked, or not at all.
  // `more_sets` limits the claim sets that lack optional attributes.
  documents::Json Dcql(bool is_brief = false, size_t more_sets = kMostMoreSets) const;

  // Returns the requested attributes that `facts` lacks.
  std::vector<std::string> NotShown(const identity::PresentationFacts& facts) const;
  // Drops what a wallet has shown unasked.
  void KeepAsked(identity::PresentationFacts& facts) const;
  bool IsAnsweredBy(const identity::PresentationFacts& facts) const;

 private:
  using Slots = std::vector<const identity::Slot*>;
  bool IsOptional(const identity::Slot& slot) const;
  std::vector<Slots> SetsOfPeople(bool is_brief) const;
  std::vector<Slots> AcceptedSets(bool is_brief, size_t more_sets) const;

  const identity::RecordType* type_ = nullptr;
  Slots slots_;
};

}  // namespace symbolon::wallet
