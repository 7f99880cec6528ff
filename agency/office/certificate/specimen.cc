#include "office/certificate/specimen.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "ledger/members/genesis.h"

namespace symbolon::office {
namespace {

// What `network init` without a plan has called its network in every release.
constexpr std::string_view kTrainingOrigin = "training.symbolon.example";
constexpr size_t kMostGenesisBytesRead = 16 << 20;
constexpr size_t kLargestTrainingMark = 4096;

std::string TrainingMarkFile(const std::string& genesis_file) {
  return genesis_file + ".training";
}

bool IsOnOneMachine(const ledger::Agency& agency) {
  return std::ranges::all_of(agency.nodes,
                             [](const ledger::Node& node) { return node.address.starts_with("127.0.0.1:"); });
}

}  // namespace

absl::Status MarkAsTraining(const std::string& genesis_file, ByteView genesis) {
  return files::WriteFileAtomically(
      TrainingMarkFile(genesis_file),
      fmt::format("This network is for training, so its certificates say \"specimen\":\n{}\n",
                  ToHex(ledger::NetworkId(genesis))));
}

bool IsTrainingNetwork(const std::string& genesis_file) {
  const Bytes bytes = files::ReadWholeFile(genesis_file, kMostGenesisBytesRead).value_or("");
  const Bytes mark = files::ReadWholeFile(TrainingMarkFile(genesis_file), kLargestTrainingMark).value_or("");
  if (mark.find(ToHex(ledger::NetworkId(bytes))) != Bytes::npos) return true;
  const absl::StatusOr<ledger::Genesis> genesis = ledger::DecodeGenesis(bytes);
  return genesis.ok() && genesis->origin == kTrainingOrigin &&
         std::ranges::all_of(genesis->registry.agencies, IsOnOneMachine);
}

// The large words are pale, so that the record stays legible. A copier may lose them, but not the line at the top. Styles are
// inline, where a template's own rules do not reach them.
std::string SpecimenMark(const Language& language, double x, double y) {
  const Language& english = kLanguages[0];
  const auto text = [](std::string_view words, double at, double size, double width, double opacity) {
    return fmt::format(
        "<text x=\"105\" y=\"{}\" data-width=\"{}\" style=\"font-family:Noto Sans, Noto Sans Thai, Noto Sans "
        "Bengali, Noto Sans Arabic, "
        "sans-serif;font-weight:bold;font-size:{}px;text-anchor:middle;direction:ltr;"
        "stroke:none;fill:#b00020;fill-opacity:{}\">{}</text>",
        at, width, size, opacity, words);
  };
  const auto line = [](const Language& in) {
    return fmt::format("{} – {}", WordFor("specimen", in), WordFor("specimen_note", in));
  };
  constexpr double kPale = 0.16;
  const bool is_english = &language == &english;
  std::string top = text(line(english), 9.6, is_english ? 3.4 : 2.8, 190, 1);
  std::string across = text(WordFor("specimen", english), is_english ? 145 : 155, 30, 200, kPale);
  if (!is_english) {
    top += text(line(language), 6.2, 2.8, 190, 1);
    across += text(WordFor("specimen", language), 118, 30, 200, kPale);
  }
  return fmt::format(
      "<svg x=\"{}\" y=\"{}\" width=\"100%\" height=\"100%\" viewBox=\"0 0 210 297\" "
      "preserveAspectRatio=\"xMidYMin\">{}<g transform=\"rotate(-35 105 130)\">{}</g></svg>",
      x, y, top, across);
}

}  // namespace symbolon::office
