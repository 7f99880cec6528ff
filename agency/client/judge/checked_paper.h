#pragma once
// The verdict on a paper, and what interfaces show beside it.

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/judge/certificate_holder.h"
#include "client/judge/check_seal.h"
#include "client/judge/chip_report.h"
#include "client/nodes/revocation.h"
#include "client/passports/passport.h"
#include "client/verdict/join.h"
#include "client/verdict/validity.h"

namespace symbolon {

struct PaperDetails {
  std::optional<ChipReport> chip = {};
  bool issuer_has_left = false;  // The issuer has left the network, so nobody can revoke the paper.
  bool fell_back = false;        // Too few nodes have answered, so the offline rules have decided.
  bool by_snapshot = false;      // The status was taken from the snapshot.
  // `zone` and `passport` are set if the text is a readable machine-readable zone.
  std::optional<passports::Zone> zone = {};
  std::optional<passports::Finding> passport = {};
  std::string_view validity = {};  // such as "expired", or empty (client/verdict/validity.h)
  // True if a node has just returned an old status, which points to a fault in the network or in this machine's clock.
  bool is_stale_online = false;
  bool is_training = false;                     // the network is a training network
  std::optional<NewestVersion> successor = {};  // the record that replaces the paper, according to a node
  bool holder_signed = false;  // a wallet has signed for this check, with the key in its credential
  std::vector<std::string> not_shown = {};  // requested attributes that the wallet has not shown
  // The seal's details, for an eVisa or an ICAO seal of another state.
  std::shared_ptr<const seals::CheckedSeal> seal = {};
  // This is set if a genuine certificate was compared with a passport.
  std::shared_ptr<const CheckedHolder> holder = {};
};

struct CheckedPaper : PaperDetails {
  JoinedVerdict result{};
};

}  // namespace symbolon
