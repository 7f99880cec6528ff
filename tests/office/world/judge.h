#pragma once
// Knows what was decided about each entry, and says which verdicts its holder may get. It includes nothing of the product.

#include <functional>
#include <optional>
#include <set>

#include "tests/office/world/families.h"

namespace symbolon::world {

enum class Life : uint8_t {
  kAbsent,
  kBarred,  // It arrived revoked, and nobody has agreed to attest that.
  kLive,
  kRevoked,
  kErased,
};

// The sum of the decisions about one entry.
struct Fate {
  Life life = Life::kAbsent;
  std::set<std::string> causes{};  // of its suspension
  bool is_provisional =
      false;  // The cause "table" comes from a watched folder, and no clerk has confirmed it.
  int edition = 0;
  Values by_hand{};
  bool is_ended_by_clerk = false;
  bool lacks_ground = false;  // That clerk gave none, and so may take the revocation back with --again.
  std::set<int> refused_editions{};  // A clerk has dismissed a held row with these values.
  bool is_number_refused = false;    // That refusal covers all other values, too.
  bool is_kept_longer = false;
  bool is_restricted = false;
  bool may_lack_tags = false;  // because it was restricted
  bool protects = false;       // the vault has seen it with a sign of flight
  bool is_in_doubt = false;    // a restore has lost decisions about it, so it may be red without a cause
  bool begins_anew = false;    // It was erased or undone, so its next record is a new one.
  std::optional<bool>
      paper_has_year{};  // This is set if it was attested as revoked, so that only the register has made its paper.
  bool was_deceased = false;  // It was so when it was erased, or in a backup that was restored.
  bool was_fraud = false;     // as a clerk has found at any time

  bool IsLive() const { return life == Life::kLive; }
  bool IsGood() const { return IsLive() && causes.empty(); }
  bool IsDeceased() const;
  bool IsRefused(int row_edition) const {
    return is_number_refused || refused_editions.contains(row_edition);
  }
  bool IsSuspendedByTable() const {
    return causes.contains("table") || causes.contains("table of duplicate");
  }
  // The register's valid row also lifts what a survivor has inherited from that register.
  void LiftTable() {
    causes.erase("table");
    causes.erase("table of duplicate");
  }
  bool IsRenamed() const {
    return by_hand.size() > by_hand.count("birth_place") + by_hand.count("marriage_place");
  }
  auto operator<=>(const Fate&) const = default;
};

enum class Verdict : uint8_t { kGreen, kAmber, kSuspended, kRevoked };

// What the border says about one entry.
struct Sighting {
  std::optional<Verdict> code{};    // of its newest code on the present network
  Values values{};                  // in that code
  std::optional<Verdict> lookup{};  // by its zone, or by the lines of its certificate
  bool tags_are_due = false;
  // Its office has untagged records. One may be newer than what a look-up finds, so a red result may be amber.
  bool office_lacks_tags = false;
  // An office revoked this document before it was merged, and no verifier lets another office overrule that.
  bool is_disputed = false;
  std::map<bool, Verdict>
      of_register{};  // These are look-ups of the register's own paper, with and without a year.
};

// Whether a decision has taken effect. After a power cut, nobody knows.
enum class Effect : uint8_t { kNo, kMaybe, kYes };

// Keeps all fates that are possible for each entry. A sighting rules some out, and it is a violation if none is left.
class Judge {
 public:
  using Decision = std::function<void(Fate&)>;
  using Question = std::function<bool(const Fate&)>;

  explicit Judge(size_t entries) : fates_(entries, {Fate()}), decisions_(entries) {}

  void Note(const Entry& entry, Effect effect, const Decision& decision);
  bool Surely(const Entry& entry, const Question& holds) const;
  bool Possibly(const Entry& entry, const Question& holds) const;
  // Takes back what a publication has changed between `before` and `after`. All other decisions stay.
  void Undo(const Entry& entry, Effect effect, const Judge& before, const Judge& after);
  // The same in the state before or after a later publication, so that undoing that one as well does not bring this one back.
  void UndoInLaterState(const Entry& entry, const Judge& before, const Judge& after);
  const std::set<Fate>& FatesOf(const Entry& entry) const { return fates_[entry.id]; }
  void See(const Entry& entry, const Sighting& sighting);
  // The entry's vault is put back to the time of `backup`. What is red must stay red.
  // Returns whether it has lost a decision.
  bool Restore(const Entry& entry, const Judge& backup);

 private:
  std::vector<std::set<Fate>> fates_;
  std::vector<int> decisions_;
};

}  // namespace symbolon::world
