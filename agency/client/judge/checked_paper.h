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

// What holds for each of two documents by itself, if a certificate or a visa comes with its holder's passport.
struct CheckedPair {
  std::optional<VerdictPart::Subject> at_fault =
      {};  // what the verdict's reason is about, unless it is green
  PaperReason paper_reason = PaperReason::kAccepted;
  // This is empty if no state has confirmed the passport, and nothing speaks against it.
  std::optional<PaperReason> passport_reason = {};
  std::optional<passports::Finding> passport_finding = {};  // This is set if its state was to be asked.
};

struct PaperDetails {
  std::optional<ChipReport> chip = {};
  bool is_visa = false;
  bool awaits_holder = false;    // It is genuine, and was to be compared with a passport, but none was given.
  bool issuer_has_left = false;  // The issuer has left the network, so nobody can revoke the paper.
  bool fell_back = false;        // Too few nodes have answered, so the offline rules have decided.
  bool by_snapshot = false;      // The status was taken from the snapshot.
  // The status is that of a list, and a node has just confirmed that the list lacks no change, however old it is.
  bool is_list_current = false;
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
  std::optional<CheckedPair> pair = {};
};

struct CheckedPaper : PaperDetails {
  JoinedVerdict result{};
};

}  // namespace symbolon
