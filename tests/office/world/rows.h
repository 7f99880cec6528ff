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
  bool is_of_folder = false;  // It suspends only provisionally, and lifts only such a suspension.
  bool is_by_clerk = false;   // It is a form, or an accepted case.
};

// Whether the vault may have a reason to keep this entry back until a clerk has decided.
bool MayWait(World& world, const Entry& entry);
// Tells whether a table may have cancelled another birth of this birth's person. Whether the two then return together, or wait
// for a clerk, is a matter of taste, so no step asks for that.
bool HasCancelledCopy(World& world, const Entry& entry);
// Tells whether the entry must wait, for a record that is not among `ignored`.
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
  bool IsKeptRefused(const Fate& fate) const;
  void NoteOtherPerson(Effect effect) const;
  void NoteRestrictedCopy() const;
  void NoteStatus(Effect effect, const std::string& refusal) const;

  World& world_;
  Entry& entry_;
  const std::string status_;
  const Wish wish_;
  const bool must_wait_, may_wait_, waits_as_restricted_;
};

}  // namespace symbolon::world
