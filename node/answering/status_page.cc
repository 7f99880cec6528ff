#include "node/answering/status_page.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "base/text_encoding.h"
#include "node/certificates.h"

namespace symbolon::node {
namespace {

constexpr std::string_view kHead = R"(<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="refresh" content="30"><title>{title}</title><style>
:root {{ color-scheme: light dark; --quiet: #6b7280; --line: #8884; --well: #1a7f37; --warning: #b35900; --urgent: #cf222e }}
body {{ font: 16px/1.5 system-ui, sans-serif; max-width: 46rem; margin: 2rem auto; padding: 0 1rem }}
h1 {{ font-size: 1.6rem; line-height: 1.25; margin: 0 0 2rem }}
h1 small {{ display: block; font-size: 1rem; font-weight: normal; color: var(--quiet) }}
h2 {{ font-size: 1.1rem; margin: 2rem 0 .5rem }}
ul, dl {{ margin: 0; padding: 0; list-style: none }} li {{ padding: .5rem 0; border-top: 1px solid var(--line) }}
li p {{ margin: 0 }} .remedy, figcaption, footer {{ color: var(--quiet) }}
.well {{ color: var(--well); fill: var(--well) }} .warning {{ color: var(--warning); fill: var(--warning) }}
.urgent {{ color: var(--urgent); fill: var(--urgent) }}
figure {{ margin: 0 0 1rem }} figcaption {{ display: flex; justify-content: space-between; font-size: .875rem }}
svg {{ display: block; width: 100%; height: 3rem; background: #8882 }} svg.strip {{ height: 1rem }} path {{ fill: #3b82f6 }}
table {{ border-collapse: collapse; width: 100% }} td, th {{ text-align: left; padding: .4rem .5rem .4rem 0; border-top: 1px solid var(--line) }}
th {{ font-weight: 600 }} .number {{ text-align: right; font-variant-numeric: tabular-nums }}
footer {{ margin: 2rem 0; font-size: .875rem }}
</style></head><body>
)";

constexpr const char* kClasses[] = {"well", "warning", "urgent"};

std::string Number(uint64_t value) {
  std::string out = std::to_string(value);
  for (size_t at = out.size(); at > 3; at -= 3) out.insert(at - 3, ",");
  return out;
}

std::string Size(uint64_t bytes) {
  return bytes < uint64_t{10} << 30 ? fmt::format("{} MiB", Number(bytes >> 20))
                                    : fmt::format("{} GiB", Number(bytes >> 30));
}

// ---- the last day

// What a chart shows of five minutes; nothing where the node did not run.
struct Column {
  Health health = Health::kWell;
  uint64_t published = 0;
  uint64_t verified = 0;
  uint64_t free_disk_bytes = 0;
};
constexpr uint64_t kMinutesOfColumn = 5;
constexpr size_t kColumns = History::kMinutes / kMinutesOfColumn;
using Day = std::array<std::optional<Column>, kColumns>;

Day Summarise(const History& history) {
  Day day;
  if (history.minutes().empty()) return day;
  const uint64_t end = history.minutes().back().time / kMinutesOfColumn;
  const Minute* before = nullptr;
  for (const Minute& minute : history.minutes()) {
    const uint64_t age = end - minute.time / kMinutesOfColumn;
    if (age < kColumns) {
      std::optional<Column>& column = day[kColumns - 1 - age];
      if (!column) column.emplace();
      column->health = std::max(column->health, minute.health);
      if (before != nullptr)
        column->published += minute.attestations - std::min(minute.attestations, before->attestations);
      column->verified += minute.verifications;
      column->free_disk_bytes = minute.free_disk_bytes;
    }
    before = &minute;
  }
  return day;
}

std::string Strip(const Day& day) {
  std::string out = fmt::format(
      "<figure><figcaption><span>Was it well? Grey: it did not run</span></figcaption>"
      "<svg class=\"strip\" viewBox=\"0 0 {} 1\" preserveAspectRatio=\"none\">",
      kColumns);
  for (size_t i = 0; i < kColumns; ++i) {
    if (!day[i]) continue;
    out += fmt::format("<rect class=\"{}\" x=\"{}\" width=\"1.05\" height=\"1\"/>",
                       kClasses[static_cast<size_t>(day[i]->health)], i);
  }
  return out + "</svg></figure>\n";
}

std::string Chart(const Day& day, std::string_view title, uint64_t Column::*value,
                  std::string (*text)(uint64_t), std::string_view unit) {
  uint64_t most = 0;
  for (const auto& column : day) most = std::max(most, column ? (*column).*value : 0);
  std::string path;
  for (size_t i = 0; i < kColumns && most != 0; ++i) {
    if (!day[i]) continue;
    const double height = 38.0 * static_cast<double>((*day[i]).*value) / static_cast<double>(most);
    path += fmt::format("M{} 40v-{:.1f}h1v{:.1f}z", i, height, height);
  }
  return fmt::format(
      "<figure><figcaption><span>{}</span><span>{}</span></figcaption>"
      "<svg viewBox=\"0 0 {} 40\" preserveAspectRatio=\"none\"><path d=\"{}\"/></svg></figure>\n",
      title, most == 0 ? "none yet" : fmt::format("at most {}{}", text(most), unit), kColumns, path);
}

// ---- what will fail next

// By what the last day has taken.
std::optional<uint64_t> DaysUntilDiskIsFull(const History& history) {
  constexpr uint64_t kEnoughMinutes = 60;
  if (history.minutes().empty()) return std::nullopt;
  const Minute& first = history.minutes().front();
  const Minute& last = history.minutes().back();
  if (last.time - first.time < kEnoughMinutes || first.free_disk_bytes <= last.free_disk_bytes)
    return std::nullopt;
  const uint64_t taken = first.free_disk_bytes - last.free_disk_bytes;
  return static_cast<uint64_t>(static_cast<double>(last.free_disk_bytes) / static_cast<double>(taken) *
                               static_cast<double>(last.time - first.time) / (24 * 60));
}

std::string Expectations(const Context& context, const api::NodeState& state, const History& history) {
  std::string out = "<h2>What will fail next?</h2>\n<ul>\n";
  const int32_t more = state.failures_tolerable;
  if (state.kind == "mirror") {
    out += fmt::format("<li>This mirror reads {}.\n",
                       state.leader_name.empty() ? "nobody now" : EscapedForMarkup(state.leader_name));
  } else {
    out += fmt::format("<li>{} of {} voters can be reached. {}\n", state.voters_reachable, state.voters,
                       more < 0    ? "That is too few: the network stands still."
                       : more == 0 ? "When one more fails, the network stands still."
                       : more == 1 ? "The network can do without one more."
                                   : fmt::format("The network can do without {} more.", more));
    out += state.liars_tolerable == 0
               ? "It withstands no voter that lies.\n"
               : fmt::format("Of the voters that fail, {} may lie.\n", state.liars_tolerable);
  }
  const auto days = DaysUntilDiskIsFull(history);
  out += fmt::format("<li>The disk has {} left. {}\n", Size(context.free_disk_bytes),
                     !days          ? "Nothing says that it will be full."
                     : *days > 3650 ? "At today's pace that is enough for more than ten years."
                                    : fmt::format("At today's pace it is full in {} days.", *days));
  const auto now_s = static_cast<int64_t>(context.runtime->WallMilliseconds() / 1000);
  const auto certificates = CertificateExpiries(context);
  const auto next = std::min_element(certificates.begin(), certificates.end(),
                                     [](const auto& a, const auto& b) { return a.expiry_s < b.expiry_s; });
  if (next != certificates.end()) {
    out += fmt::format("<li>The next certificate expires on {:%d %B %Y}, in {} days.\n",
                       fmt::gmtime(next->expiry_s), (next->expiry_s - now_s) / 86400);
  }
  return out + "</ul>\n";
}

// ---- the rest

std::string Verdict(const api::NodeState& state) {
  constexpr const char* kVerdicts[] = {"✓ It works.", "! It works, but it needs you.",
                                       "✗ It does not do all of its work."};
  const auto worst = static_cast<size_t>(WorstOf(state));
  return fmt::format("<h2>Does it work?</h2>\n<p class=\"{}\"><strong>{}</strong></p>\n", kClasses[worst],
                     kVerdicts[worst]);
}

std::string Remedies(const api::NodeState& state) {
  std::string out = "<h2>What must I do?</h2>\n<ul>\n";
  const std::vector<api::Warning> warnings = state.WarningsAndAdvice();
  if (warnings.empty()) out += "<li>Nothing.\n";
  for (const api::Warning& warning : warnings) {
    out += fmt::format("<li><p class=\"{}\">{}</p><p class=\"remedy\">{}</p>\n",
                       warning.urgent ? "urgent" : "warning", EscapedForMarkup(warning.what),
                       EscapedForMarkup(warning.remedy));
  }
  return out + "</ul>\n";
}

std::string Nodes(const api::NodeState& state) {
  std::string out =
      "<h2>The nodes</h2>\n<table><tr><th>node<th>agency<th><th class=\"number\">entries</tr>\n";
  const auto row = [&out, &state](std::string_view name, std::string_view agency, std::string_view kind,
                                  bool reachable, uint64_t entries) {
    out += fmt::format("<tr><td>{}<td>{}<td{}>{}{}<td class=\"number\">{}</tr>\n", EscapedForMarkup(name),
                       EscapedForMarkup(agency), reachable ? "" : " class=\"warning\"",
                       reachable ? kind : "cannot be reached", name == state.leader_name ? ", leads" : "",
                       entries == 0 ? "" : Number(entries));
  };
  row(state.node_name, "this node", state.kind, true, state.last_index);
  for (const api::PeerState& peer : state.peers) {
    row(peer.name, peer.agency, peer.kind, peer.reachable, peer.match_index);
  }
  return out + "</table>\n";
}

}  // namespace

Health WorstOf(const api::NodeState& state) {
  if (state.warnings.empty()) return Health::kWell;
  return state.warnings.front().urgent ? Health::kUrgent : Health::kWarning;
}

std::string StatusPage(const Context& context, const api::NodeState& state, const History& history) {
  const Day day = Summarise(history);
  std::string out = fmt::format(fmt::runtime(kHead), fmt::arg("title", EscapedForMarkup(state.node_name)));
  out += fmt::format("<h1>{}<small>a node of {}, with {} attestations</small></h1>\n",
                     EscapedForMarkup(state.node_name), EscapedForMarkup(context.files.genesis.origin),
                     Number(state.attestation_count));
  out += Verdict(state);
  out += Expectations(context, state, history);
  out += Remedies(state);
  out += "<h2>The last day</h2>\n" + Strip(day);
  out += Chart(day, "Attestations published", &Column::published, Number, " in five minutes");
  out += Chart(day, "Verifications answered here", &Column::verified, Number, " in five minutes");
  out += Chart(day, "Free space on the disk", &Column::free_disk_bytes, Size, "");
  out += "<figcaption><span>24 hours ago</span><span>now</span></figcaption>\n";
  out += Nodes(state);
  const auto now_s = static_cast<time_t>(context.runtime->WallMilliseconds() / 1000);
  out += fmt::format(
      "<footer>Symbolon {}. As of {:%d %B %Y, %H:%M:%S} UTC; the page renews itself. For programs: "
      "<a href=\"metrics\">metrics</a>, <a href=\"health\">health</a>, <a "
      "href=\"checkpoint\">checkpoint</a>.</footer>\n"
      "</body></html>\n",
      EscapedForMarkup(state.version), fmt::gmtime(now_s));
  return out;
}

}  // namespace symbolon::node
