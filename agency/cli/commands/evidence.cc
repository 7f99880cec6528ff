#include "ledger/proofs/evidence.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "client/files.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

constexpr size_t kMaxEvidenceFile = 1 << 20;

Json ShowHead(const Console& console, const ledger::Head& head,
              const std::vector<ledger::EvidenceFacts::Signer>& signers) {
  console.Line(fmt::format("  a ledger of {} entries with the root {}, signed by", head.size,
                           ToHex(head.ledger_root)));
  Json signed_by = Json::array();
  for (const ledger::EvidenceFacts::Signer& signer : signers) {
    const std::string time = TimeText(signer.time_ms);
    console.Line(fmt::format("    {:<16} {:<12} at {}", signer.node, signer.agency, time));
    signed_by.push_back({{"node", signer.node}, {"agency", signer.agency}, {"time", time}});
  }
  return {{"size", head.size}, {"root", ToHex(head.ledger_root)}, {"signed_by", signed_by}};
}

absl::StatusOr<ExitCode> Verify(const Console& console, const std::string& file,
                                const std::string& trust_file) {
  ASSIGN_OR_RETURN(const ledger::Trust trust, ReadTrustFile(trust_file));
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(file, kMaxEvidenceFile));
  const auto evidence = ledger::DecodeEvidence(bytes, trust.network());
  if (!evidence.ok()) {
    return absl::InvalidArgumentError(
        fmt::format("{}: this is no evidence file, or it is damaged. Use EVIDENCE-1", file));
  }
  const auto facts = CheckEvidence(*evidence, trust.network(), trust.registry());
  if (absl::IsNotFound(facts.status())) {
    console.Bad(fmt::format("not checked: {}. Get a newer trust bundle (symbolon member trust)",
                            std::string(facts.status().message())));
    console.Object({{"ok", false}, {"reason", std::string(facts.status().message())}});
    return kNotChecked;
  }
  if (!facts.ok()) {
    console.Bad(fmt::format("this proves nothing: {}", std::string(facts.status().message())));
    console.Object({{"ok", false}, {"reason", std::string(facts.status().message())}});
    return kNotVerified;
  }
  const bool same_size = evidence->first.head.size == evidence->second.head.size;
  console.Line(same_size ? "These are two ledgers of one size, and there can be only one:"
                         : "A ledger only grows, but the second of these does not begin with the first:");
  const Json first = ShowHead(console, evidence->first.head, facts->first);
  const Json second = ShowHead(console, evidence->second.head, facts->second);
  if (facts->liars.empty()) {
    console.Doubtful(
        "somebody has lied, but this does not show who: nobody has signed both, and a node that leads can "
        "give honest "
        "nodes different entries");
  } else {
    const bool one = facts->liars.size() == 1;
    console.Bad(fmt::format("{} {} signed both. {}", fmt::join(facts->liars, " and "), one ? "has" : "have",
                            one ? "Its agency lies, its key was stolen, or it ran on an old copy of its disk."
                                : "Of each, the agency lies, the key was stolen, or it ran on an old copy of "
                                  "its disk."));
  }
  console.Line("  next: docs/operating/disputes.md says what the members do now");
  console.Object({{"ok", true}, {"liars", facts->liars}, {"first", first}, {"second", second}});
  return kOk;
}

}  // namespace

void AddEvidence(CLI::App& app, Context& context) {
  CLI::App* evidence =
      app.add_subcommand("evidence", "Evidence of equivocation: contradictory signed tree heads");
  evidence->require_subcommand(1);
  auto file = std::make_shared<std::string>();
  auto trust = std::make_shared<std::string>("trust.json");
  CLI::App* verify =
      evidence->add_subcommand("verify", "Verify evidence offline, and name who signed both heads");
  verify
      ->add_option("FILE", *file,
                   "EVIDENCE-1 from a node's data directory, or a client's client.toml.evidence-...")
      ->required();
  verify->add_option("--trust", *trust, "Trust bundle")->capture_default_str();
  OnRun(verify, context, [=](const Console& console) { return Verify(console, *file, *trust); });
}

}  // namespace symbolon::cli
