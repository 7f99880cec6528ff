#include "client/judge/chip_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/chip/check_chip.h"
#include "client/judge/evidence.h"
#include "client/judge/signer_report.h"
#include "client/time_text.h"

namespace symbolon {
namespace {

using documents::ChipCheck;
using documents::ChipComparison;
using documents::CopyCheck;
using symbolon::WordsFor;

CheckWords WordsFor(ChipComparison comparison) {
  switch (comparison) {
    case ChipComparison::kSame:
      return {"same", "as in the record"};
    case ChipComparison::kDiffers:
      return {"differs", "NOT as in the record"};
    case ChipComparison::kNotDisclosed:
      return {"not_disclosed", "not compared: not disclosed"};
    case ChipComparison::kNotInRecord:
      return {"not_in_record", "not compared: none in the record"};
    case ChipComparison::kNotRead:
      break;
  }
  return {"not_read", "not compared: not read from the chip"};
}

CheckWords WordsFor(CopyCheck::State state) {
  switch (state) {
    case CopyCheck::State::kUnconfirmed:
      return {"not_checked", "not checked: these files are not confirmed"};
    case CopyCheck::State::kAnswered:
      return {"answered", "no: the chip itself has answered the challenge, perhaps from afar"};
    case CopyCheck::State::kFailed:
      return {"failed", "the response is WRONG"};
    case CopyCheck::State::kWithheld:
      return {"withheld", "NOT CHECKED"};
    case CopyCheck::State::kNotPossible:
      return {"not_possible", "cannot be checked"};
    case CopyCheck::State::kNotAsked:
      break;
  }
  return {"not_checked", "not checked: only a chip reader, or a response to --challenge, finds one"};
}

Json ChipJson(const ChipCheck& check, uint64_t now_ms) {
  Json attributes = Json::object();
  for (const auto& [slot, result] : check.attributes) attributes[std::string(slot)] = WordsFor(result).code;

  Json json = Json::object();
  if (!check.attributes.empty()) {
    json = {{"attributes", attributes},
            {"data_group_1", WordsFor(check.data_group_1).code},
            {"portrait", WordsFor(check.portrait).code}};
  }
  json.update(SignerJson({check.signer, check.revocation}, now_ms));
  json["zone"] = WordsFor(check.zone).code;
  json["copy"] = WordsFor(check.copy.state).code;
  if (!check.keys_not_given.empty()) json["signed_not_given"] = check.keys_not_given;
  Json& groups = json["data_groups"] = Json::object();
  for (const auto& [number, result] : check.data_groups)
    groups[std::to_string(number)] = WordsFor(result).code;
  return json;
}

std::string ChipLine(std::string_view name, std::string_view text) {
  return fmt::format("  {:<24} {}", name, text);
}

std::vector<int> DataGroupsThatAre(ChipComparison wanted, const ChipCheck& check) {
  std::vector<int> numbers;
  for (const auto& [number, result] : check.data_groups) {
    if (result == wanted) numbers.push_back(number);
  }
  return numbers;
}

// What does not depend on a record.
void AddSignedFiles(const ChipCheck& check, std::vector<std::string>& lines) {
  for (const auto& [label, result] : {std::pair("NOT as signed", ChipComparison::kDiffers),
                                      {"as signed", ChipComparison::kSame},
                                      {"read, not checked", ChipComparison::kNotRead}}) {
    const std::vector<int> numbers = DataGroupsThatAre(result, check);
    if (!numbers.empty())
      lines.push_back(ChipLine(label, fmt::format("data group {}", fmt::join(numbers, ", "))));
  }
  if (!check.keys_not_given.empty())
    lines.push_back(ChipLine("signed, but not given",
                             fmt::format("data group {}, with which a reader detects a copied chip",
                                         fmt::join(check.keys_not_given, ", "))));
  if (!check.attributes.empty()) return;
  lines.push_back(
      ChipLine("zone on the paper", check.zone == ChipComparison::kSame      ? "the same as on the chip"
                                    : check.zone == ChipComparison::kDiffers ? "NOT as on the chip"
                                                                             : "not compared"));
}

std::vector<std::string_view> SlotsThatAre(ChipComparison wanted, const ChipCheck& check) {
  std::vector<std::string_view> slots;
  for (const auto& [slot, result] : check.attributes) {
    if (result == wanted) slots.push_back(slot);
  }
  return slots;
}

std::vector<std::string> ChipLines(const ChipCheck& check, uint64_t now_ms) {
  std::vector<std::string> lines = {"  The chip:"};
  const auto line = [&](std::string_view name, const std::string& text) {
    lines.push_back(ChipLine(name, text));
  };
  const auto when = [](const char* before, const std::optional<uint64_t>& ms) {
    return ms ? before + TimeText(*ms) : "";
  };
  for (const auto& [label, result] : {std::pair("differs", ChipComparison::kDiffers),
                                      {"compared, the same", ChipComparison::kSame},
                                      {"disclosed, not compared", ChipComparison::kNotRead}}) {
    const auto slots = SlotsThatAre(result, check);
    if (!slots.empty()) line(label, fmt::format("{}", fmt::join(slots, ", ")));
  }
  if (!check.attributes.empty()) {
    line("data group 1", WordsFor(check.data_group_1).text);
    line("portrait", check.portrait == ChipComparison::kSame ? "its hash is as in the record"
                                                             : WordsFor(check.portrait).text);
  }
  AddSignedFiles(check, lines);
  const documents::SignerCheck& signer = check.signer;
  line("signer", WordsFor(signer.state).text);
  if (signer.state == documents::SignerCheck::State::kNoCsca) line("CSCA that it names", signer.issuer);
  if (!signer.csca_file.empty()) {
    line("CSCA", fmt::format("{}, from {}", signer.issuer, signer.csca_file));
    line("certificates",
         when("valid until ", signer.valid_until_ms) + when("; chip signed ", signer.signed_at_ms));
  }
  if (const auto& list = signer.master_list) {
    line("master list", "signed by " + list->signer + when(" on ", list->signed_at_ms));
    line("", list->anchored ? "a CSCA that was given separately has certified this signer"
                            : "it is unaltered, but no CSCA that was given separately confirms who made it");
  }
  const documents::RevocationCheck& revocation = check.revocation;
  std::string about = WordsFor(revocation.state).text + when(" on ", revocation.revoked_at_ms);
  if (const auto& issued = revocation.issued_at_ms) {
    about +=
        fmt::format(" ({}, issued {} ago)", revocation.file, AgeText(now_ms - std::min(now_ms, *issued)));
  }
  line("revocation of signer", about);
  line("exact copy", WordsFor(check.copy.state).text + (check.copy.why.empty() ? "" : ": " + check.copy.why));
  return lines;
}

// What the verdict is about.
std::string ChipPart(const ChipCheck& check) {
  if (check.verdict == PaperReason::kAccepted || check.verdict == PaperReason::kChipSignerRevoked) return "";
  if (check.verdict == PaperReason::kOtherDocument) return "the DTC and the files are of two chips";
  if (check.verdict == PaperReason::kChipNotChecked) {
    return check.signer.state == documents::SignerCheck::State::kTrusted
               ? WordsFor(check.revocation.state).text
               : WordsFor(check.signer.state).text;
  }
  if (check.signer.state == documents::SignerCheck::State::kBadSignature)
    return WordsFor(check.signer.state).text;
  if (check.data_group_1 == ChipComparison::kDiffers) return "data group 1";
  const auto is_other = [](const auto& attribute) { return attribute.second == ChipComparison::kDiffers; };
  if (std::ranges::any_of(check.attributes, is_other)) return "security object";
  const std::vector<int> altered = DataGroupsThatAre(ChipComparison::kDiffers, check);
  if (!altered.empty()) return fmt::format("data group {}", fmt::join(altered, ", "));
  return "the zone on the paper is not the chip's; if the reader may have erred, read it again";
}

VerdictPart CopyPart(const ChipCheck& check) {
  switch (check.copy.state) {
    case CopyCheck::State::kNotAsked:
    case CopyCheck::State::kAnswered:
      return {};
    case CopyCheck::State::kUnconfirmed:
      return {PaperReason::kChipNotChecked, WordsFor(check.signer.state).text, VerdictPart::kMissing};
    case CopyCheck::State::kFailed:
      return {PaperReason::kChallengeFailed, check.copy.why};
    case CopyCheck::State::kWithheld:
    case CopyCheck::State::kNotPossible:
      break;
  }
  return {PaperReason::kChallengeUnanswered, check.copy.why, VerdictPart::kMissing};
}

void AddPicture(const ChipCheck& check, const documents::ChipContents& chip, bool with_bytes,
                ChipReport& report) {
  if (!check.picture)
    return report.lines.push_back(
        ChipLine("picture", chip.data_groups.contains(2) ? "not shown" : "not read"));
  if (!check.picture->ok()) {
    const std::string why(check.picture->status().message());
    report.json["picture_problem"] = why;
    return report.lines.push_back(ChipLine("picture", "cannot be shown: " + why));
  }
  const documents::Portrait& portrait = **check.picture;
  const bool is_confirmed = report.accepted;
  Json& json = report.json["picture"] = {
      {"media_type", portrait.media_type}, {"width", portrait.width},
      {"height", portrait.height},         {"offset", chip.data_group_2_at + portrait.offset},
      {"length", portrait.length},         {"confirmed", is_confirmed}};
  report.lines.push_back(
      ChipLine("picture", fmt::format("{}, {} x {}{}", portrait.media_type, portrait.width, portrait.height,
                                      is_confirmed ? "" : "; NOT CONFIRMED, because of its signer")));
  if (!with_bytes) return report.lines.push_back(ChipLine("", "the desk shows it, and --portrait prints it"));
  const std::string base64 =
      ToBase64(ByteView(chip.data_groups.at(2)).substr(portrait.offset, portrait.length));
  json["base64"] = base64;
  report.lines.push_back(ChipLine("", fmt::format("data:{};base64,{}", portrait.media_type, base64)));
}

struct ReportedChip {
  VerdictPart part;  // This covers the files and the response.
  ChipReport report;
};

absl::StatusOr<ReportedChip> ReportChip(const ChipFiles& files, const documents::ChipContents& chip,
                                        const absl::StatusOr<ChipCheck>& checked, uint64_t now_ms) {
  if (absl::IsInvalidArgument(checked.status()) && !files.sod.empty() && !IsDataUrl(files.sod))
    return Annotate(checked.status(), files.sod);
  if (!checked.ok()) return absl::InvalidArgumentError(checked.status().message());
  ChipReport report{ChipJson(*checked, now_ms), ChipLines(*checked, now_ms),
                    checked->verdict == PaperReason::kAccepted};
  AddPicture(*checked, chip, files.with_portrait, report);
  const JoinedVerdict both =
      Join({{checked->verdict, ChipPart(*checked), std::nullopt}, {CopyPart(*checked)}});
  return ReportedChip{{both->reason, both->part}, std::move(report)};
}

}  // namespace

absl::StatusOr<PassportChip> CheckPassportChip(const ChipFiles& files, const ChipEvidence& chip,
                                               const std::optional<std::string>& zone, uint64_t now_ms) {
  const auto& [contents, store] = chip;
  const auto checked = documents::AuthenticateChip(contents, zone, store ? &*store : nullptr, now_ms);
  ASSIGN_OR_RETURN(ReportedChip reported, ReportChip(files, contents, checked, now_ms));
  return PassportChip{zone.value_or(contents.mrz.value_or("")), reported.part.reason, reported.part.detail,
                      std::move(reported.report)};
}

ChipReport PassportChip::AddTo(VerdictParts& parts) const {
  const PaperReason of_record = parts.reason();
  ChipReport joined = report;
  joined.json["reason"] = verdict.name();
  joined.json["record_reason"] = of_record.name();
  parts.others.push_back({verdict, part, VerdictPart::kFollowing, VerdictPart::kPassport});
  if (parts.reason() != of_record) joined.lines.push_back(ChipLine("without the chip", of_record.name()));
  return joined;
}

absl::StatusOr<ChipReport> CompareChip(const ChipFiles& files, const ChipEvidence& chip, uint64_t now_ms,
                                       VerdictParts& parts) {
  const auto& [contents, store] = chip;
  const auto checked = documents::CheckChip(contents, *parts.record.facts, store ? &*store : nullptr, now_ms);
  ASSIGN_OR_RETURN(ReportedChip reported, ReportChip(files, contents, checked, now_ms));
  auto& [of_chip, report] = reported;
  const PaperReason of_record = parts.reason();
  report.json["reason"] = of_chip.reason.name();
  report.json["record_reason"] = of_record.name();
  // The chip's reason must not hide a doubt about the record.
  if (of_chip.reason != PaperReason::kAccepted && of_record != PaperReason::kAccepted)
    report.lines.push_back(fmt::format("  {}", of_record.sentence()));
  parts.others.push_back(std::move(of_chip));
  return std::move(report);
}

}  // namespace symbolon
