#include "node/certificates.h"

#include <gmock/gmock.h>

#include <ctime>

#include "api/tls.h"
#include "files/atomic_file.h"
#include "tests/node/hand_runtime.h"
#include "tests/node/test_network.h"

namespace symbolon::node {
namespace {

using testing::HasSubstr;

class CertificateCareTest : public testing::Test {
 protected:
  CertificateCareTest() { runtime_.wall_ms = static_cast<uint64_t>(std::time(nullptr)) * 1000; }

  NodeOptions Options() {
    NodeOptions options = network_.OptionsFor(0);
    options.runtime = &runtime_;
    return options;
  }
  std::string Read(int node) {
    return files::ReadWholeFile(network_.NodeDir(node) + "/tls.crt", 1 << 20).value();
  }
  // What new connections get once this is in the file.
  std::string ShownWith(const std::string& certificate) {
    EXPECT_TRUE(files::WriteFileAtomically(network_.NodeDir(0) + "/tls.crt", certificate).ok());
    runtime_.Pass(std::chrono::seconds(2));
    care_.Turn(runtime_.now);
    return context_.files.tls.Get()->certificate_chain;
  }

  test::TestNetwork network_{{.nodes = 2}};
  HandRuntime runtime_;
  Context context_{Options(), LoadNodeFiles(Options().config).value(), [](const absl::Status&) {}};
  CertificateCare care_{&context_};
};

TEST_F(CertificateCareTest, WhatOthersWouldRefuseIsLoggedAndChangesNothing) {
  const std::string first = Read(0), renewed = network_.Renewed(0);
  EXPECT_EQ(ShownWith(first.substr(0, first.size() / 2)), first);
  EXPECT_THAT(network_.LogLines(), HasSubstr("no X.509 certificate in PEM form found"));
  EXPECT_EQ(ShownWith(Read(1)), first);
  EXPECT_THAT(network_.LogLines(), HasSubstr("the private key does not belong to the certificate"));
  EXPECT_NE(renewed, first);
  EXPECT_EQ(ShownWith(renewed), renewed);
}

TEST_F(CertificateCareTest, WarnsThreeMonthsAhead) {
  runtime_.Pass(std::chrono::hours(24 * 270));
  care_.Turn(runtime_.now);
  EXPECT_THAT(network_.LogLines(), Not(HasSubstr("certificate_expires")));
  runtime_.Pass(std::chrono::hours(24 * 10));
  care_.Turn(runtime_.now);
  EXPECT_THAT(network_.LogLines(), HasSubstr(R"("certificate_expires","certificate":"node","days_left":8)"));
}

}  // namespace
}  // namespace symbolon::node
