#include "cli/console.h"

#include <gtest/gtest.h>
#include <pty.h>
#include <unistd.h>

#include <functional>

namespace symbolon::cli {
namespace {

using ::testing::internal::CaptureStderr;
using ::testing::internal::CaptureStdout;
using ::testing::internal::GetCapturedStderr;
using ::testing::internal::GetCapturedStdout;

// Everything that `print` writes, on both outputs.
std::string Printed(const std::function<void()>& print) {
  CaptureStdout();
  CaptureStderr();
  print();
  return GetCapturedStdout() + GetCapturedStderr();
}

// An issuer's, a node's or a file's text: clears the screen, turns the line round, and adds a line of its
// own.
constexpr char kHostile[] = "ใจดี\033[2J\u202Eabc\u2066\u200F\u061C\u200B\U000E0041\u009B1m\xff\n✓ VERIFIED\r";
constexpr char kHarmless[] =
    "ใจดี\\u001b[2J\\u202eabc\\u2066\\u200f\\u061c\\u200b\\udb40\\udc41\\u009b1m\uFFFD / ✓ VERIFIED\\u000d";

TEST(Console, TextOfOthersCannotCommandTheTerminal) {
  const Console console(false);
  const std::string line = std::string(kHarmless) + "\n";
  EXPECT_EQ(Printed([&] { console.Line(kHostile); }), line);
  EXPECT_EQ(Printed([&] { console.Note(kHostile); }), line);
  EXPECT_EQ(Printed([&] { console.Good(kHostile); }), "✓ " + line);
  EXPECT_EQ(Printed([&] { console.Bad(kHostile); }), "✗ " + line);
  EXPECT_EQ(Printed([&] { console.Error(absl::InternalError(kHostile)); }), "error: " + line);
}

TEST(Console, JsonStaysJsonAndSaysTheSame) {
  const std::string text = Printed([] { Console(true).Object({{"issuer", kHostile}}); });
  EXPECT_EQ(text.find('\n'), text.size() - 1);
  EXPECT_EQ(text.find("\u202E"), std::string::npos);
  EXPECT_EQ(text.find("\u009B"), std::string::npos);
  std::string expected = kHostile;
  expected.replace(expected.find('\xff'), 1, "\uFFFD");
  EXPECT_EQ(Json::parse(text)["issuer"].get<std::string>(), expected);
}

TEST(Console, ANoteDoesNotContinueTheLineOfAProgressBar) {
  int screen = -1;
  int terminal = -1;
  ASSERT_EQ(openpty(&screen, &terminal, nullptr, nullptr, nullptr), 0);
  const int original = dup(STDERR_FILENO);
  dup2(terminal, STDERR_FILENO);
  {
    const Console console(false);
    Progress bar(console, "publishing", 10);
    bar.Set(10);
    console.Note("asking another node");
  }
  dup2(original, STDERR_FILENO);
  close(original);
  close(terminal);
  std::string shown;
  for (char byte = 0; read(screen, &byte, 1) == 1;) shown += byte;
  close(screen);
  EXPECT_TRUE(shown.ends_with("10 of 10\r\033[Kasking another node\r\n")) << shown;
}

}  // namespace
}  // namespace symbolon::cli
