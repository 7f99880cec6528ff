#include "node/authorities.h"

#include <gmock/gmock.h>

#include <ctime>

#include "api/certificate_checks.h"
#include "api/tls.h"
#include "base/error_reason.h"
#include "ledger/entries/entry_header.h"
#include "node/certificates.h"
#include "node/peer_watch.h"
#include "tests/node/forwarding_peer.h"
#include "tests/node/hand_runtime.h"
#include "tests/node/test_network.h"

namespace symbolon::node {
namespace {

// The node's own agency changes its authority.
class AuthoritiesTest : public testing::Test {
 protected:
  static constexpr std::chrono::hours kOneDay{24};

  NodeOptions Options() {
    runtime_.wall_ms = static_cast<uint64_t>(std::time(nullptr)) * 1000;
    NodeOptions options = network_.OptionsFor(0);
    options.runtime = &runtime_;
    return options;
  }
  // The entry of a decision for a fresh authority, and a client's certificate of that.
  std::pair<Bytes, std::string> Change(ledger::Standing standing = ledger::Standing::kMember) {
    ledger::Agency terms = *members_.registry->FindNode(1)->agency;
    const auto authority = api::CreateAuthority(terms.id, std::time(nullptr), 365).value();
    terms.nodes.clear();
    terms.standing = standing;
    terms.ca_certificate = api::CertificateDer(authority.certificate).value();
    const auto client =
        api::IssueCertificate(authority, {"client", {}, false, true, std::time(nullptr)}).value();
    return {ledger::EncodeEntryHeader(
                {.rules = ledger::kNewestRules,
                 .index = 10 + headers_.size(),
                 .term = 1,
                 .time_ms = runtime_.wall_ms,
                 .kind = ledger::Kind::kGovernance,
                 .payload = network_.MakeDecision(members_.version, ledger::ChangeAgency{terms})}),
            client.identity.certificate_chain};
  }
  void Apply(const Bytes& header) {
    members_ = ledger::Follow(members_, header).value();
    headers_.push_back(header);
    Pass({});
  }
  void Pass(std::chrono::milliseconds time) {
    runtime_.Pass(time);
    context_.authorities.Follow(members_, headers_);
  }
  bool LetsIn(const std::string& chain) const {
    return api::CheckClientCertificate(chain, *context_.authorities.of_callers().Get()).ok();
  }
  std::string Own() const { return context_.files.tls.Get()->certificate_chain; }

  test::TestNetwork network_{{.nodes = 2}};
  HandRuntime runtime_;
  Context context_{Options(), LoadNodeFiles(Options().config).value(), [](const absl::Status&) {}};
  ledger::Membership members_ = ledger::MembershipAtGenesis(network_.genesis(), network_.genesis_bytes());
  std::vector<Bytes> headers_;
};

TEST_F(AuthoritiesTest, TheFormerOneCountsForThirtyDaysAndTheNodeWarns) {
  const auto [decision, renewed] = Change();
  EXPECT_FALSE(LetsIn(renewed));
  EXPECT_FALSE(IssuerWarning(context_));
  Apply(decision);
  EXPECT_TRUE(LetsIn(renewed));
  EXPECT_FALSE(IssuerWarning(context_).value().urgent);
  Pass(29 * kOneDay);
  EXPECT_TRUE(LetsIn(Own()));
  EXPECT_THAT(IssuerWarning(context_).value().what,
              testing::HasSubstr("former authority, which counts for 1 more"));
  Pass(kOneDay);
  EXPECT_FALSE(LetsIn(Own()));
  EXPECT_TRUE(LetsIn(renewed));
  EXPECT_THAT(IssuerWarning(context_).value().what, testing::HasSubstr("Other nodes refuse"));
}

TEST_F(AuthoritiesTest, AChangeWithASuspensionEndsAllFormerOnesAtOnce) {
  const auto [first, of_first] = Change();
  Apply(first);
  const auto [second, of_second] = Change(ledger::Standing::kSuspended);
  Apply(second);
  EXPECT_FALSE(LetsIn(Own()));
  EXPECT_FALSE(LetsIn(of_first));
  EXPECT_TRUE(LetsIn(of_second));
}

TEST_F(AuthoritiesTest, APeerCanShowOnlyWhatTheStewardsHaveSigned) {
  const auto [decision, renewed] = Change();
  Bytes altered = decision;
  altered[altered.size() / 2] ^= 1;
  EXPECT_FALSE(context_.authorities.Learn(2, {&altered, 1}).ok());
  EXPECT_FALSE(LetsIn(renewed));
  EXPECT_TRUE(context_.authorities.Learn(2, {&decision, 1}).ok());
  EXPECT_TRUE(LetsIn(renewed));
}

TEST_F(AuthoritiesTest, ALinkThatIsRefusedOrWorksOneWayIsNamed) {
  struct Link final : test::ForwardingPeer {
    Link() : ForwardingPeer(nullptr) {}
    absl::Status LinkStatus() const override { return status; }
    absl::Status status;
  };
  const auto link = std::make_shared<Link>();
  bool calls = false;
  PeerWatch watch(&context_, {.find_peer = [&](uint64_t node) { return node == 2 ? link : nullptr; },
                              .is_called_by = [&](uint64_t) { return calls; }});
  const auto is_troubled_after = [&](std::chrono::seconds time) {
    runtime_.Pass(time);
    watch.Turn(*members_.registry, /*has_leader=*/true, runtime_.now);
    return context_.troubled_peers.Get()->contains(2);
  };
  EXPECT_FALSE(is_troubled_after(PeerWatch::kPatience));
  EXPECT_TRUE(is_troubled_after(PeerWatch::kPatience));
  EXPECT_THAT(network_.LogLines(), testing::HasSubstr("it does not reach this node"));
  calls = true;
  EXPECT_FALSE(is_troubled_after(PeerWatch::kPatience));
  link->status = WithReason(absl::UnavailableError("another key"), api::kHandshakeFailed);
  EXPECT_FALSE(is_troubled_after(PeerWatch::kPatience));
  EXPECT_TRUE(is_troubled_after(PeerWatch::kPatience));
  EXPECT_THAT(network_.LogLines(),
              testing::HasSubstr(R"("cannot_connect","peer":"NODE-2","reason":"another key")"));
}

}  // namespace
}  // namespace symbolon::node
