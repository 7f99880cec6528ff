#include "tests/bench/options.h"

#include <fmt/format.h>

#include <charconv>
#include <string_view>

#include "base/status_macros.h"

namespace symbolon::bench {
namespace {

absl::StatusOr<uint64_t> Number(std::string_view name, std::string_view text, uint64_t min, uint64_t max) {
  uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || value < min || value > max) {
    return absl::InvalidArgumentError(fmt::format("{} must be a number from {} to {}", name, min, max));
  }
  return value;
}

void MakeQuick(Options& options) {
  options.single_requests = 1600;
  options.attestations = uint64_t{1} << 17;
  options.read_seconds = 2;
  options.turns = 3;
  options.age = 20'000;
  options.failovers = 2;
  options.sustained_seconds = 10;
  options.grow_to = 3'000'000;
  options.rows = 100'000;
  options.borders_seconds = 30;
}

void MakeTiny(Options& options) {
  options.tiny = true;
  options.turns = 1;
  options.turn_seconds = 1;
  options.age = 1000;
  options.clients = 3;
  options.single_requests = 120;
  options.attestations = 4096;
  options.read_seconds = 1;
  options.failovers = 1;
  options.sustained_seconds = 1;
  options.grow_to = 100'000;
  options.rows = 1000;
  options.borders_seconds = 2;
}

}  // namespace

const char kUsage[] =
    "usage: symbolon-bench [--quick | --tiny] [--json FILE] [--dir DIR] [--only GROUP[,GROUP]] [--clients "
    "N]\n"
    "                      [--single-requests N] [--attestations N] [--read-seconds N] [--failovers N]\n"
    "                      [--sustained-seconds N] [--grow-to N] [--rows N] [--borders-seconds N]\n"
    "                      [--borders-kbit N]\n"
    "                      [--before DIR] [--turns N] [--turn-seconds N]\n"
    "                      [--age N] [--own-percent N] [--aged DIR] [--aged-vault sqlite|postgres]\n"
    "  Measures nodes of this project, members of etcd and a gRPC echo, one after the other.\n"
    "  Groups of rows: writes, bulk, sustained, failover, learner, office, lookup, travellers, audit,\n"
    "  growth, locks, borders, national, tagging, people, aged, tags, decisions, segments, joining,\n"
    "  pictures (all by default) and versions.\n"
    "  --only also takes these parts of a group:\n"
    "  aged.{make,restart,pages,upkeep,audit,operations,starts,queue}, bulk.{echo,etcd}, "
    "tagging.{background,tags},\n"
    "  national.{registrations,distant,tenfold}, people.{publishing,deaths,holds,check,namesakes},\n"
    "  audit.{export,index,pages}, tags.{search,conversion,batches}, "
    "versions.{ledger,large,office}.\n";

bool Options::Wants(const std::string& group) const {
  if (only.empty()) return group != "versions";
  const auto has = [&](const std::string& text) {
    return ("," + only + ",").find("," + text) != std::string::npos;
  };
  return has(group + ",") || has(group + ".") || has(group.substr(0, group.find('.')) + ",");
}

absl::StatusOr<Options> ParseOptions(int argc, char** argv) {
  Options options;
  for (int i = 1; i < argc; ++i) {
    if (std::string_view(argv[i]) == "--quick") MakeQuick(options);
    if (std::string_view(argv[i]) == "--tiny") MakeTiny(options);
  }
  for (int i = 1; i < argc; ++i) {
    const std::string name = argv[i];
    if (name == "--quick" || name == "--tiny") continue;
    if (i + 1 == argc)
      return absl::InvalidArgumentError(fmt::format("{} is unknown or lacks its value", name));
    const std::string value = argv[++i];
    if (name == "--json") {
      options.json_file = value;
    } else if (name == "--dir") {
      options.dir = value;
    } else if (name == "--only") {
      options.only = value;
    } else if (name == "--clients") {
      ASSIGN_OR_RETURN(const uint64_t n, Number(name, value, 3, 256));
      options.clients = static_cast<int>(n);
    } else if (name == "--single-requests") {
      ASSIGN_OR_RETURN(options.single_requests, Number(name, value, 100, 10'000'000));
    } else if (name == "--attestations") {
      ASSIGN_OR_RETURN(options.attestations, Number(name, value, 4096, 100'000'000));
    } else if (name == "--read-seconds") {
      ASSIGN_OR_RETURN(const uint64_t n, Number(name, value, 1, 600));
      options.read_seconds = static_cast<int>(n);
    } else if (name == "--failovers") {
      ASSIGN_OR_RETURN(const uint64_t n, Number(name, value, 1, 100));
      options.failovers = static_cast<int>(n);
    } else if (name == "--sustained-seconds") {
      ASSIGN_OR_RETURN(const uint64_t n, Number(name, value, 1, 86400));
      options.sustained_seconds = static_cast<int>(n);
    } else if (name == "--grow-to") {
      ASSIGN_OR_RETURN(options.grow_to, Number(name, value, 100'000, 10'000'000'000));
    } else if (name == "--rows") {
      ASSIGN_OR_RETURN(options.rows, Number(name, value, 100, 100'000'000));
    } else if (name == "--borders-kbit") {
      ASSIGN_OR_RETURN(const uint64_t n, Number(name, value, 32, 1'000'000));
      options.borders_kbit = static_cast<int>(n);
    } else if (name == "--borders-seconds") {
      ASSIGN_OR_RETURN(const uint64_t n, Number(name, value, 1, 86400));
      options.borders_seconds = static_cast<int>(n);
    } else if (name == "--before") {
      options.before = value;
    } else if (name == "--turns") {
      ASSIGN_OR_RETURN(options.turns, Number(name, value, 1, 100));
    } else if (name == "--turn-seconds") {
      ASSIGN_OR_RETURN(options.turn_seconds, Number(name, value, 1, 600));
    } else if (name == "--age") {
      ASSIGN_OR_RETURN(options.age, Number(name, value, 1000, 100'000'000));
    } else if (name == "--own-percent") {
      ASSIGN_OR_RETURN(options.own_percent, Number(name, value, 1, 100));
    } else if (name == "--aged") {
      options.aged = value;
    } else if (name == "--aged-vault") {
      if (value != "sqlite" && value != "postgres")
        return absl::InvalidArgumentError("--aged-vault must be sqlite or postgres");
      options.aged_on_postgres = value == "postgres";
    } else {
      return absl::InvalidArgumentError(fmt::format("{} is unknown", name));
    }
  }
  return options;
}

}  // namespace symbolon::bench
