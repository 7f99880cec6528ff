#include "node/config.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <sys/stat.h>

#include <filesystem>

#include "api/tls.h"
#include "base/sha256.h"
#include "files/atomic_file.h"
#include "tests/node/test_network.h"

namespace symbolon::node {
namespace {

using testing::HasSubstr;

const std::string kSmallest = R"(
node = 3
genesis = "../genesis"
data_dir = "data"
listen = "127.0.0.1:7400"
certificate = "tls.crt"
private_key = "/etc/keys/tls.key"
log_key = "log.key"
cosigning_key = "cosigning.key"
)";

std::string ErrorOf(const std::string& text) {
  const auto config = ParseConfig(text, "/srv/symbolon/node.toml");
  return config.ok() ? "OK" : std::string(config.status().message());
}

TEST(Config, RequiredFieldsSufficeAndPathsAreRelativeToTheFile) {
  const auto config = ParseConfig(kSmallest, "/srv/symbolon/node.toml");
  ASSERT_TRUE(config.ok()) << config.status();
  EXPECT_EQ(config->node_number, 3u);
  EXPECT_EQ(config->genesis_file, "/srv/genesis");
  EXPECT_EQ(config->data_dir, "/srv/symbolon/data");
  EXPECT_EQ(config->private_key_file, "/etc/keys/tls.key");
  EXPECT_EQ(config->log_level, "info");
}

TEST(Config, UnknownFieldIsRefusedWithFileLineAndName) {
  EXPECT_THAT(
      ErrorOf(kSmallest + "heartbeat = 3\n"),
      testing::AllOf(HasSubstr("/srv/symbolon/node.toml"), HasSubstr("line 10"), HasSubstr("heartbeat")));
  EXPECT_THAT(ErrorOf(kSmallest + "[consensus]\nticks = 3\n"), HasSubstr("consensus.ticks"));
}

TEST(Config, MissingFieldIsNamed) {
  EXPECT_THAT(ErrorOf("node = 1\n"), HasSubstr("genesis"));
  EXPECT_THAT(ErrorOf(""), HasSubstr("node"));
}

TEST(Config, NumbersOutOfRangeAreRefused) {
  EXPECT_THAT(ErrorOf(kSmallest + "[memory]\nblock_cache_mib = 1\n"), HasSubstr("block_cache_mib"));
  EXPECT_THAT(ErrorOf(kSmallest + "[consensus]\nheartbeat_ticks = 20\nelection_ticks = 20\n"),
              HasSubstr("must be below"));
  EXPECT_THAT(
      ErrorOf(kSmallest + "[consensus]\nelection_ticks = 20\nelection_delay_ticks = 2001\n"),
      testing::AllOf(HasSubstr("line"), HasSubstr("election_delay_ticks"), HasSubstr("at most 100 times")));
}

TEST(Config, WitnessesAreNamedWithTheirKeys) {
  const auto key = [](const std::string& name, ledger::SignatureType type) {
    const SigningKey signing = SigningKey::FromSeed(Secret<32>(Sha256(name)));
    return ledger::VerifierKey::Make(name, type, signing.public_key())->ToString();
  };
  const std::string log = key("log.example", ledger::SignatureType::kEd25519);
  const std::string witness = key("w.example", ledger::SignatureType::kCosignature);
  const auto text = [](const std::string& of_witness, const std::string& of_log) {
    return fmt::format(
        "[[witness]]\nurl = \"https://w.example/\"\nkey = \"{}\"\n[[witnessed_log]]\nkeys = [\"{}\"]\n",
        of_witness, of_log);
  };
  const std::string http = "[http]\nlisten = \"127.0.0.1:80\"\n";
  const auto config = ParseConfig(kSmallest + http + text(witness, log), "/srv/symbolon/node.toml");
  ASSERT_TRUE(config.ok()) << config.status();
  EXPECT_EQ(config->witnesses.at(0).url, "https://w.example");
  EXPECT_EQ(config->witnesses.at(0).key.ToString(), witness);
  EXPECT_EQ(config->witnessed_logs.at(0).keys.at(0).ToString(), log);
  EXPECT_EQ(config->witnessed_logs.at(0).origin, "log.example");
  EXPECT_THAT(ErrorOf(kSmallest + http + text(witness, log) + "origin = \"a\\nb\"\n"), HasSubstr("one line"));
  EXPECT_THAT(ErrorOf(kSmallest + text(witness, log)), HasSubstr("needs [http]"));
  EXPECT_THAT(ErrorOf(kSmallest + http + text(log, log)), HasSubstr("another kind"));
  EXPECT_THAT(ErrorOf(kSmallest + http + text(witness, witness)), HasSubstr("another kind"));
}

TEST(Config, TheSeedForLookUpsIsAFileAndAMirrorHasNone) {
  const std::string lookup = "[lookup]\nseed = \"lookup.seed\"\n";
  EXPECT_EQ(ParseConfig(kSmallest + lookup, "/srv/symbolon/node.toml")->lookup_seed_file,
            "/srv/symbolon/lookup.seed");
  EXPECT_THAT(ErrorOf(kSmallest + lookup + "[mirror]\nsources = [\"https://a.example\"]\n"),
              HasSubstr("lookup: needs a node"));
}

TEST(Config, WrongLogLevelIsRefused) {
  EXPECT_THAT(ErrorOf(kSmallest + "log_level = \"loud\"\n"), HasSubstr("log_level"));
}

TEST(NodeFiles, KeysMustBeThoseOfTheGenesis) {
  test::TestNetwork network({.nodes = 2});
  auto config = LoadConfig(network.ConfigFile(0));
  ASSERT_TRUE(config.ok()) << config.status();
  EXPECT_TRUE(LoadNodeFiles(*config).ok());
  config->log_key_file = network.NodeDir(1) + "/log.key";
  const auto files = LoadNodeFiles(*config);
  ASSERT_FALSE(files.ok());
  EXPECT_THAT(std::string(files.status().message()), HasSubstr("field log_key"));
}

TEST(NodeFiles, SecretThatOthersMayReadIsRefused) {
  test::TestNetwork network({.nodes = 1});
  const auto config = LoadConfig(network.ConfigFile(0));
  ASSERT_TRUE(config.ok());
  ASSERT_EQ(chmod((network.NodeDir(0) + "/cosigning.key").c_str(), 0644), 0);
  const auto files = LoadNodeFiles(*config);
  ASSERT_FALSE(files.ok());
  EXPECT_THAT(std::string(files.status().message()), HasSubstr("cosigning.key"));
}

TEST(NodeFiles, NodeThatTheGenesisDoesNotKnowIsRefused) {
  test::TestNetwork network({.nodes = 1});
  auto config = LoadConfig(network.ConfigFile(0));
  ASSERT_TRUE(config.ok());
  config->node_number = 9;
  const auto files = LoadNodeFiles(*config);
  ASSERT_FALSE(files.ok());
  EXPECT_THAT(std::string(files.status().message()), HasSubstr("no node 9"));
}

TEST(NodeFiles, ANodeThatIsAddedLaterSaysWhatItIs) {
  test::TestNetwork network({.nodes = 1});
  auto config = LoadConfig(network.ConfigFile(network.MakeNode(0)));
  ASSERT_TRUE(config.ok()) << config.status();
  EXPECT_EQ(LoadNodeFiles(*config)->node_name, "NODE-2");
  const auto error_with = [&](auto change) {
    Config changed = *config;
    change(changed);
    return std::string(LoadNodeFiles(changed).status().message());
  };
  EXPECT_THAT(error_with([](Config& c) { c.node_name = ""; }), HasSubstr("no node 2"));
  EXPECT_THAT(error_with([](Config& c) { c.node_name = "lower"; }), HasSubstr("field name"));
  EXPECT_THAT(error_with([](Config& c) { c.agency = "ZZZ-REG"; }), HasSubstr("field agency"));
  // A new agency is in no genesis: the node's own authority comes first in a file.
  Config later = *config;
  later.agency = "ZZZ-REG";
  later.authorities_file = network.NodeDir(0) + "/authorities.pem";
  const auto authority = [] { return api::CreateAuthority("ZZZ-REG", time(nullptr), 1)->certificate; };
  const std::string own = authority(), others = authority();
  ASSERT_TRUE(files::WriteFileAtomically(later.authorities_file, own + others).ok());
  EXPECT_EQ(LoadNodeFiles(later)->more_authorities, own + others);
  // What the registry says later must agree.
  const auto files = LoadNodeFiles(*config);
  ledger::Registry registry = files->genesis.registry;
  EXPECT_TRUE(CheckSelf(*config, *files, registry).ok());
  registry.agencies[0].nodes.push_back(network.Admission(1, ledger::NodeKind::kVoter).node);
  EXPECT_TRUE(CheckSelf(*config, *files, registry).ok());
  registry.agencies[0].nodes.back().cosigning_key = registry.agencies[0].nodes.back().log_key;
  EXPECT_THAT(std::string(CheckSelf(*config, *files, registry).message()), HasSubstr("field cosigning_key"));
  registry.agencies[0].nodes.back().name = "OTHER";
  EXPECT_THAT(std::string(CheckSelf(*config, *files, registry).message()), HasSubstr("field name"));
}

}  // namespace
}  // namespace symbolon::node
