#include "client/nodes/any_node.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/refusal.h"
#include "tests/client/test_node.h"

namespace symbolon {
namespace {

class Node : public SilentNode {
 public:
  Node(std::string name, absl::Status status) : name_(std::move(name)), status_(std::move(status)) {}

  std::string NodeName() const override { return name_; }
  absl::StatusOr<uint64_t> NextSequence(const std::string&, uint32_t) override {
    if (!status_.ok()) return status_;
    return name_.starts_with("LIAR") ? 12 : 7;
  }
  absl::StatusOr<std::vector<api::TagMatch>> FindTags(const std::string&,
                                                      const std::vector<ledger::LookupTag>&, api::Freshness,
                                                      api::AsOf*) override {
    if (!status_.ok()) return status_;
    return std::vector<api::TagMatch>();
  }
  absl::StatusOr<api::Submitted> SubmitBatch(const Bytes&, const Bytes&) override {
    if (!status_.ok()) return status_;
    return api::Submitted{.receipt = name_.starts_with("LIAR") ? "rejected" : "accepted"};
  }
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>&, api::Freshness,
                                                                api::AsOf*) override {
    if (!status_.ok()) return status_;
    return std::vector{name_.starts_with("LIAR") ? api::AttestationStatus::kRevoked
                                                 : api::AttestationStatus::kValid};
  }
  // Breaks off behind two entries, unless it is well.
  absl::Status ReadEntries(uint64_t first, uint64_t last,
                           const std::function<absl::Status(api::LedgerEntry)>& on_entry) override {
    if (last == 0) return status_;
    for (uint64_t index = first; index <= last; ++index) {
      if (!status_.ok() && index == first + 2) return status_;
      if (const absl::Status status = on_entry({.header = std::to_string(index), .body = {}}); !status.ok())
        return status;
    }
    return absl::OkStatus();
  }

 private:
  const std::string name_;
  const absl::Status status_;
};

std::unique_ptr<api::Client> Asking(const absl::Status& first, const absl::Status& second,
                                    const Note& note = NoNote) {
  std::vector<std::unique_ptr<api::Client>> nodes;
  nodes.push_back(std::make_unique<Node>("FIRST", first));
  nodes.push_back(std::make_unique<Node>("SECOND", second));
  return AskAny(
      std::move(nodes), [](api::Client&) { return absl::OkStatus(); },
      [] { return std::vector<std::unique_ptr<api::Client>>(); }, {}, note);
}

const absl::Status kWell;
const absl::Status kAway = absl::UnavailableError("away");

TEST(AnyNodeTest, AsksTheNextNodeWhenOneCannotAnswerAndStaysThere) {
  for (const absl::Status& status :
       {kAway, absl::DeadlineExceededError("slow"),
        api::WithRefusalReason(absl::PermissionDeniedError(
            "the key of this client certificate is not registered in the ledger (key digest 00): ask")),
        absl::FailedPreconditionError("node 1 was removed from the network")}) {
    std::string noted;
    const auto client = Asking(status, kWell, [&](const std::string& text) { noted += text; });
    EXPECT_EQ(client->NextSequence("", 1).value(), 7u);
    EXPECT_THAT(noted, testing::EndsWith(": asking SECOND"));
    EXPECT_EQ(client->NodeName(), "SECOND");
  }
}

TEST(AnyNodeTest, AVerdictOrARequestToWaitIsTheAnswer) {
  for (const absl::Status& status :
       {api::WithRefusalReason(absl::FailedPreconditionError("rejected: bad_signature")),
        absl::ResourceExhaustedError("busy"), absl::PermissionDeniedError("not you")}) {
    EXPECT_EQ(Asking(status, kWell)->NextSequence("", 1).status(), status);
  }
}

// The own node is away. The first letter of another node's name is its agency.
std::unique_ptr<api::Client> AskingOthers(const std::vector<std::pair<std::string, absl::Status>>& others) {
  std::vector<std::unique_ptr<api::Client>> nodes;
  nodes.push_back(std::make_unique<Node>("", kAway));
  for (const auto& [name, status] : others) nodes.push_back(std::make_unique<Node>(name, status));
  return AskAny(
      std::move(nodes), [](api::Client&) { return kWell; },
      [] { return std::vector<std::unique_ptr<api::Client>>(); },
      {.agency_of = [](const std::string& name) { return name.substr(0, 1); },
       .check_receipt =
           [](api::Client& node, const api::Submitted&, ByteView) {
             return node.NodeName() == "FORGER" ? absl::DataLossError("a false receipt") : kWell;
           }});
}

TEST(AnyNodeTest, TheNodeOfAnotherAgencyCannotRefuseASubmissionAlone) {
  for (const absl::Status& no :
       {api::WithRefusalReason(absl::FailedPreconditionError("rejected: bad_signature")),
        absl::OutOfRangeError("the next must be 9"), absl::ResourceExhaustedError("busy")}) {
    EXPECT_TRUE(AskingOthers({{"A", no}, {"B", kWell}, {"C", kWell}})->SubmitBatch({}, {}).ok());
    EXPECT_TRUE(absl::IsUnavailable(AskingOthers({{"A", no}, {"B", kAway}})->SubmitBatch({}, {}).status()));
    EXPECT_EQ(AskingOthers({{"A", no}, {"B", no}})->SubmitBatch({}, {}).status(), no);
  }
}

// Otherwise a registrar would take a valid record for revoked.
TEST(AnyNodeTest, TheNodesOfOneDishonestAgencyArePassedOver) {
  const auto client = [] {
    return AskingOthers({{"LIAR-1", kWell}, {"LIAR-2", kWell}, {"A", kWell}, {"B", kWell}});
  };
  EXPECT_EQ(client()->GetStatus({1}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).value(),
            std::vector{api::AttestationStatus::kValid});
  EXPECT_EQ(client()->NextSequence("", 1).value(), 7u);
  EXPECT_EQ(client()->SubmitBatch({}, {})->receipt, "accepted");
  const auto reader = client();
  EXPECT_TRUE(reader->NextSequence("", 1).ok());
  EXPECT_TRUE(absl::IsUnavailable(reader->ReadEntries(1, 0, {})))
      << "it could invent batches that must be revoked";
  EXPECT_TRUE(
      absl::IsUnavailable(AskingOthers({{"FORGER", kWell}, {"A", kWell}})->SubmitBatch({}, {}).status()));
}

// The issuer knows whose tag it is.
TEST(AnyNodeTest, ATagIsShownToNoOtherAgency) {
  const auto client = AskingOthers({{"A", kWell}, {"B", kWell}});
  EXPECT_TRUE(client->NextSequence("", 1).ok());
  EXPECT_EQ(client->FindTags("", {ledger::LookupTag()}, {}).status(), kAway);
  const auto with_second_node = Asking(kAway, kWell);
  EXPECT_TRUE(with_second_node->NextSequence("", 1).ok());
  EXPECT_TRUE(with_second_node->FindTags("", {ledger::LookupTag()}, {}).ok());
}

TEST(AnyNodeTest, WhenNoneAnswersTheErrorIsTheFirstNodes) {
  const auto client = Asking(kAway, absl::UnavailableError("away, too"));
  EXPECT_EQ(client->NextSequence("", 1).status(), kAway);
  EXPECT_EQ(client->NodeName(), "FIRST");
}

// A desk stays open while the members replace one node after the other.
TEST(AnyNodeTest, WhenAllHaveLeftThoseThatHaveJoinedAreAsked) {
  std::vector<std::unique_ptr<api::Client>> nodes;
  nodes.push_back(std::make_unique<Node>("FIRST", kAway));
  bool has_joined = false;
  const auto client = AskAny(
      std::move(nodes), [](api::Client&) { return absl::OkStatus(); },
      [&] {
        std::vector<std::unique_ptr<api::Client>> now;
        now.push_back(std::make_unique<Node>("FIRST", kWell));
        if (has_joined) now.push_back(std::make_unique<Node>("SECOND", kWell));
        return now;
      });
  EXPECT_EQ(client->NextSequence("", 1).status(), kAway);
  has_joined = true;
  EXPECT_EQ(client->NextSequence("", 1).value(), 7u);
  EXPECT_EQ(client->NodeName(), "SECOND");
}

TEST(AnyNodeTest, ANodeIsLookedAtBeforeItsAnswersCount) {
  absl::Status check = absl::DataLossError("it shows another ledger");
  int checks = 0;
  std::vector<std::unique_ptr<api::Client>> nodes;
  nodes.push_back(std::make_unique<Node>("FIRST", kWell));
  const auto client = AskAny(std::move(nodes), [&](api::Client&) {
    ++checks;
    return check;
  });
  EXPECT_EQ(client->NextSequence("", 1).status(), check);
  EXPECT_EQ(client->VerifyMany({1}, {}, {}), check);
  check = absl::OkStatus();
  EXPECT_TRUE(client->NextSequence("", 1).ok());
  EXPECT_TRUE(client->NextSequence("", 1).ok());
  EXPECT_EQ(checks, 3);
}

TEST(AnyNodeTest, AnotherNodeGoesOnWithTheEntriesThatAreMissing) {
  std::string read;
  const auto note = [&](const api::LedgerEntry& entry) {
    read += entry.header;
    return read.size() < 6 ? absl::OkStatus() : absl::UnavailableError("the reader's disk");
  };
  EXPECT_TRUE(Asking(kAway, kWell)->ReadEntries(1, 5, note).ok());
  EXPECT_EQ(read, "12345");
  EXPECT_EQ(Asking(kWell, kWell)->ReadEntries(6, 9, note).message(), "the reader's disk");
  EXPECT_EQ(read, "123456");
}

}  // namespace
}  // namespace symbolon
