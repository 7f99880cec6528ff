#include "client/verify/chip_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "client/documents/chip/check_chip.h"
#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/security_object.h"
#include "client/files.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

using documents::ChipCheck;
using documents::ChipComparison;

constexpr size_t kMaxDataGroup1 = 4096;  // it has at most 95 bytes

struct ChipWords {
  const char* code;  // for JSON
  const char* text;
};

ChipWords WordsFor(ChipComparison comparison) {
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

ChipWords WordsFor(documents::SignerCheck::State state) {
  using enum documents::SignerCheck::State;
  switch (state) {
    case kNotChecked:
      return {"not_checked", "not checked without --csca: anybody may have signed"};
    case kTrusted:
      return {"trusted", "certified by a state's CSCA"};
    case kBadSignature:
      return {"bad_signature", "the signature of the security object does not fit"};
    case kNoCertificate:
      return {"no_certificate", "the signer's certificate is neither on the chip nor in --csca"};
    case kUnsupported:
      return {"unsupported", "an algorithm, curve or critical extension is not supported"};
    case kNoCsca:
      return {"no_csca", "no CSCA in --csca has certified the signer"};
    case kOtherCountry:
      return {"other_country", "the signer's CSCA is not that of the issuing state"};
    case kOtherPurpose:
      return {"other_purpose", "the signer's certificate is not for signing chips"};
    case kExpired:
      return {"expired", "the certificate of the signer or of its CSCA has expired"};
    case kNotYetValid:
      return {"not_yet_valid", "the certificate of the signer or of its CSCA is not valid yet"};
    case kSigningTime:
      return {"signing_time", "the signing time is outside the validity of the signer's certificate"};
    case kNotRead:
      break;
  }
  return {"not_read", "not checked without --sod and --csca"};
}

ChipWords WordsFor(documents::RevocationCheck::State state) {
  using enum documents::RevocationCheck::State;
  switch (state) {
    case kNotRevoked:
      return {"not_revoked", "not revoked"};
    case kOutdated:
      return {"outdated", "not revoked, but a newer revocation list is due"};
    case kRevoked:
      return {"revoked", "REVOKED"};
    case kUnverified:
      return {"unverified", "a revocation list cannot be verified as that of the signer's CSCA"};
    case kNotChecked:
      break;
  }
  return {"not_checked", "not checked: no revocation list of the signer's CSCA"};
}

uint64_t AgeAt(uint64_t now_ms, uint64_t then_ms) {
  return now_ms - std::min(now_ms, then_ms);
}

Json ChipJson(const ChipCheck& check, uint64_t now_ms) {
  const auto add_time = [](Json& to, const char* key, const std::optional<uint64_t>& ms) {
    if (ms) to[key] = TimeText(*ms);
  };
  const auto add_text = [](Json& to, const char* key, const std::string& text) {
    if (!text.empty()) to[key] = text;
  };
  Json attributes = Json::object();
  for (const auto& [slot, result] : check.attributes) attributes[std::string(slot)] = WordsFor(result).code;

  Json signer = {{"state", WordsFor(check.signer.state).code}};
  add_text(signer, "name", check.signer.name);
  add_text(signer, "issuer", check.signer.issuer);
  add_text(signer, "country", check.signer.country);
  add_text(signer, "file", check.signer.csca_file);
  add_time(signer, "signed_at", check.signer.signed_at_ms);
  add_time(signer, "valid_until", check.signer.valid_until_ms);
  if (const auto& list = check.signer.master_list) {
    signer["master_list"] = {{"signer", list->signer}, {"anchored", list->anchored}};
    add_time(signer["master_list"], "signed_at", list->signed_at_ms);
  }

  Json revocation = {{"state", WordsFor(check.revocation.state).code}};
  add_text(revocation, "file", check.revocation.file);
  add_time(revocation, "issued_at", check.revocation.issued_at_ms);
  if (const auto& issued = check.revocation.issued_at_ms)
    revocation["age_seconds"] = AgeAt(now_ms, *issued) / 1000;
  add_time(revocation, "revoked_at", check.revocation.revoked_at_ms);
  return {{"attributes", attributes},
          {"data_group_1", WordsFor(check.data_group_1).code},
          {"portrait", WordsFor(check.portrait).code},
          {"signer", signer},
          {"revocation", revocation}};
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
    lines.push_back(fmt::format("  {:<24} {}", name, text));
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
  line("data group 1", WordsFor(check.data_group_1).text);
  line("portrait", check.portrait == ChipComparison::kSame
                       ? "its hash is as in the record; the picture itself is not read"
                       : WordsFor(check.portrait).text);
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
    about += fmt::format(" ({}, issued {} ago)", revocation.file, AgeText(AgeAt(now_ms, *issued)));
  }
  line("revocation of signer", about);
  line("exact copy", "not checked: only the reader's active or chip authentication finds one");
  return lines;
}

// What the verdict is about.
std::string ChipPart(const ChipCheck& check) {
  if (check.verdict == ledger::Verdict::kChipSignerRevoked) return "";
  if (check.verdict == ledger::Verdict::kChipNotChecked) {
    return check.signer.state == documents::SignerCheck::State::kTrusted
               ? WordsFor(check.revocation.state).text
               : WordsFor(check.signer.state).text;
  }
  if (check.signer.state == documents::SignerCheck::State::kBadSignature)
    return WordsFor(check.signer.state).text;
  return check.data_group_1 == ChipComparison::kDiffers ? "data group 1" : "security object";
}

absl::StatusOr<ChipCheck> CheckChipFiles(const ChipFiles& files, const identity::PresentationFacts& facts,
                                         uint64_t now_ms) {
  documents::ChipContents chip;
  if (!files.dg1.empty()) {
    ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(files.dg1, kMaxDataGroup1));
    const absl::StatusOr<Bytes> mrz = documents::ReadMrz(bytes);
    if (!mrz.ok()) return Annotate(mrz.status(), files.dg1);
    chip.mrz = *mrz;
  }
  if (!files.sod.empty()) {
    ASSIGN_OR_RETURN(chip.ef_sod, files::ReadWholeFile(files.sod, documents::kMaxSecurityObjectBytes));
  }
  std::optional<documents::CscaStore> store;
  std::vector<std::string> csca = files.csca;
  std::erase(csca, "");  // a script's way to say none
  if (!csca.empty() || !files.crl.empty()) {
    ASSIGN_OR_RETURN(store, documents::CscaStore::Read(csca, files.crl));
  }
  absl::StatusOr<ChipCheck> check = documents::CheckChip(chip, facts, store ? &*store : nullptr, now_ms);
  if (absl::IsInvalidArgument(check.status())) return Annotate(check.status(), files.sod);
  if (!check.ok()) return absl::InvalidArgumentError(check.status().message());
  return check;
}

}  // namespace

absl::StatusOr<std::optional<ChipReport>> CompareChip(const ChipFiles& files, uint64_t now_ms,
                                                      identity::PresentationResult& result) {
  if (!files.any() || !result.facts || result.answer() == identity::Answer::kNotVerified) return std::nullopt;
  ASSIGN_OR_RETURN(const ChipCheck check, CheckChipFiles(files, *result.facts, now_ms));
  ChipReport report{ChipJson(check, now_ms), ChipLines(check, now_ms)};
  report.json["record_reason"] = ledger::VerdictName(result.reason);
  if (check.verdict == ledger::Verdict::kAccepted) return report;
  // The chip's reason must not hide a doubt about the record.
  if (result.reason != ledger::Verdict::kAccepted) {
    report.lines.push_back(fmt::format("  {}", ledger::VerdictSentence(result.reason)));
  }
  result.reason = check.verdict;
  result.part = ChipPart(check);
  return report;
}

}  // namespace symbolon
