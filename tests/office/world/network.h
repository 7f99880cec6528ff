#pragma once
// All that an office reaches over a network: the nodes of two states, and web servers. No socket is opened, because the linker
// routes api::Client::Create and http::Ask to the one Federation that exists.

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "api/tls.h"
#include "base/secret.h"
#include "ledger/members/offices.h"
#include "ledger/members/tagging.h"
#include "tests/ledger/fixtures.h"

namespace symbolon::world {

// The people's home state, and the state in which some of them live.
enum State : uint8_t { kHome, kHost };
inline constexpr std::array<const char*, 2> kAgencies = {"VNM-REG", "THA-REG"};
inline constexpr char kPurpose[] = "border";

const api::GeneratedAuthority& AuthorityOf(State state);
Secret<32> LookupSeedOf(State state);
std::string ListsUrlOf(State state);

class Federation {
 public:
  // Founds a network at the machine's time. Its agencies have the batch keys 1 and 1001, and permit look-ups. A successor has
  // the text of an agreement.
  explicit Federation(int generation = 0, const std::string& agreement = "");
  ~Federation();

  ledger::fixtures::TestLedger& ledger();
  // Replaces a batch key with the next one.
  void RenewKey(State state, uint32_t key_id);
  // These sign with an office's batch key, as its thief does. No vault hears of it.
  void ForgeStatus(State state, uint32_t key_id, const ledger::StatusChange& change);
  void ForgeBirth(State state, uint32_t key_id);
  // Lets time pass, on the ledger and on the machine.
  void Wait(uint64_t ms);
  // Returns the checkpoint of the ledger's present end.
  std::string Checkpoint();
  // From now on, this URL has this answer.
  void Serve(const std::string& url, std::string body);

  // If set, it is called when the ledger has taken an office's transaction, before the office hears of that.
  std::function<void(const ledger::EntryHeader&)> on_entry;

  struct Shared;
  // These copy the ledger and all that the nodes keep, and go back to such a copy. No client may outlive `GoBackTo`.
  std::shared_ptr<const Shared> Copy() const;
  void GoBackTo(const Shared& copy);

 private:
  std::unique_ptr<Shared> shared_;
};

}  // namespace symbolon::world
