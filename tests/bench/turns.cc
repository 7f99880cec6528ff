#include "tests/bench/turns.h"

#include <unistd.h>

#include <algorithm>
#include <array>

#include "base/status_macros.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/table.h"

namespace symbolon::bench {
namespace {

constexpr uint64_t kMostTurns = 10;

// Before the clock starts, and again for the client that is alone.
uint64_t FewOf(uint64_t each) {
  return each / 10 + 1;
}

Load SumOfTurns(const std::vector<Load>& turns) {
  Load sum;
  std::vector<double> p50, p99;
  for (const Load& turn : turns) {
    sum.requests += turn.requests;
    sum.seconds += turn.seconds;
    sum.max_ms = std::max(sum.max_ms, turn.max_ms);
    p50.push_back(turn.p50_ms);
    p99.push_back(turn.p99_ms);
  }
  sum.p50_ms = Median(p50);
  sum.p99_ms = Median(p99);
  return sum;
}

// The first `width` clients of each contender send their requests from `first` on.
absl::StatusOr<std::vector<Outcome>> TakeTurns(std::span<const Contender> contenders, size_t width,
                                               uint64_t first, uint64_t each, uint64_t turns) {
  std::vector<Outcome> outcomes(contenders.size());
  std::vector<std::vector<Load>> loads(contenders.size());
  for (uint64_t turn = 0; turn < turns; ++turn) {
    const uint64_t from = each * turn / turns, to = each * (turn + 1) / turns;
    for (size_t k = 0; k < contenders.size(); ++k) {
      const size_t i = turn % 2 == 0 ? k : contenders.size() - 1 - k;
      std::vector<Client> clients;
      for (const Client& client : std::span(contenders[i].clients).first(width))
        clients.emplace_back([&](uint64_t n) { return client(first + from + n); });
      ASSIGN_OR_RETURN(const Figures before, contenders[i].counters());
      const double cpu = CpuSeconds(contenders[i].nodes), client_cpu = CpuSeconds(getpid());
      ASSIGN_OR_RETURN(loads[i].emplace_back(), RunCount(clients, to - from));
      outcomes[i].rates.push_back(loads[i].back().per_second());
      outcomes[i].waits_ms.push_back(loads[i].back().p50_ms);
      const double to_us = 1e6 / static_cast<double>(each * width);
      outcomes[i].cpu_us += (CpuSeconds(contenders[i].nodes) - cpu) * to_us;
      outcomes[i].client_cpu_us += (CpuSeconds(getpid()) - client_cpu) * to_us;
      ASSIGN_OR_RETURN(const Figures after, contenders[i].counters());
      outcomes[i].counts.resize(after.size());
      for (size_t c = 0; c < after.size(); ++c)
        outcomes[i].counts[c] += (after[c] - before[c]) / static_cast<double>(each * width);
    }
  }
  for (size_t i = 0; i < contenders.size(); ++i) outcomes[i].load = SumOfTurns(loads[i]);
  return outcomes;
}

}  // namespace

uint64_t RequestsForTurns(uint64_t each) {
  return each + 2 * FewOf(each);
}

absl::StatusOr<std::vector<Outcome>> RunByTurns(std::span<const Contender> contenders, uint64_t each) {
  const size_t width = contenders.front().clients.size();
  const uint64_t few = FewOf(each);
  RETURN_IF_ERROR(TakeTurns(contenders, width, 0, few, 1).status());
  ASSIGN_OR_RETURN(std::vector<Outcome> outcomes,
                   TakeTurns(contenders, width, few, each, std::min(each, kMostTurns)));
  ASSIGN_OR_RETURN(const std::vector<Outcome> alone,
                   TakeTurns(contenders, 1, few + each, few, std::min(few, kMostTurns)));
  for (size_t i = 0; i < outcomes.size(); ++i) {
    outcomes[i].alone = alone[i].load;
    outcomes[i].waits_ms = alone[i].waits_ms;
    outcomes[i].counts_alone = alone[i].counts;
  }
  return outcomes;
}

Row WithTurns(Row row, const std::vector<double>& values, const std::vector<double>& references) {
  row.value = Median(values);
  row.reference = Median(references);
  for (size_t i = 0; i < values.size(); ++i) row.ratios.push_back(values[i] / references[i]);
  return row;
}

void Compare(uint64_t turns, const std::vector<Row>& rows, Report& report, const Turn& measure) {
  std::vector<std::array<std::vector<double>, 2>> taken(rows.size());
  for (uint64_t step = 0; step < 2 * turns; ++step) {
    const uint64_t turn = step / 2;
    const Side side = (step + turn) % 2 == 0 ? kMeasured : kReference;
    const absl::StatusOr<Figures> figures =
        Interrupted() ? absl::CancelledError("interrupted") : measure(side, turn);
    if (!figures.ok()) return report.NoteIfFailed(rows[0].what, figures.status());
    for (size_t i = 0; i < rows.size(); ++i) taken[i][side].push_back(figures->at(i));
  }
  for (size_t i = 0; i < rows.size(); ++i)
    report.Add(WithTurns(rows[i], taken[i][kMeasured], taken[i][kReference]));
}

void RunPart(const Options& options, const std::string& name, Report& report,
             const std::function<absl::Status()>& part) {
  if (!options.Wants(name) || Interrupted()) return;
  Progress(name);
  report.NoteIfFailed(name, part());
}

}  // namespace symbolon::bench
