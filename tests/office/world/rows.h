#pragma once
// What an office expects of a row or a single record that it gives to the product.

#include "tests/office/world/world.h"

namespace symbolon::world {

// What the person or program that publishes has asked for.
struct Wish {
  bool has_statuses = false;  // and may change those of published records
  bool corrects = false, again = false, attests_revoked = false, restricts = false;
  bool decides_valid = false;  // about rows that wait
  bool is_of_opencrvs = false;
};

// Whether the vault may have a reason to keep this entry back until a clerk has decided.
bool MayWait(World& world, const Entry& entry);
// Tells whether it must do so, for a record that is not among `ignored`.
bool MustWait(World& world, const Entry& entry, const Entries& ignored = {});

class ExpectedRow {
 public:
  // Made before the call. `status` is "valid", "suspended", "revoked", or "faulty" for a valid row without its sex.
  ExpectedRow(World& world, Entry& entry, std::string status, Wish wish);

  // Tells the judge what has become of the row. `refusal` is the reason, if the row was refused.
  void Settle(Effect effect, const std::string& refusal) const;

 private:
  void Admit(Fate& fate) const;
  void Return(Fate& fate) const;
  void NoteStatus(Effect effect, bool is_refused) const;

  World& world_;
  Entry& entry_;
  const std::string status_;
  const Wish wish_;
  const bool must_wait_, return_must_wait_, may_wait_, waits_as_restricted_;
};

}  // namespace symbolon::world
