#include "client/trust/head_order.h"

#include "client/files.h"

namespace symbolon {

bool CorrectsHeadTime(uint64_t next_ms, uint64_t kept_ms) {
  const uint64_t latest_ms = NowMs() + ledger::kClocksDifferMs;
  return kept_ms > latest_ms && next_ms <= latest_ms;
}

bool CorrectsDate(const ledger::Trust& next, const ledger::Trust& kept) {
  const auto &next_date = next.date(), &kept_date = kept.date();
  return next_date && kept_date && next_date->head.head == kept_date->head.head &&
         CorrectsHeadTime(next_date->time_ms, kept_date->time_ms);
}

ledger::Checked<ledger::HeadFacts> RenewDate(const ledger::SignedHead& head, ledger::Trust& trust) {
  auto facts = trust.SetDate(head);
  const auto& date = trust.date();
  if (!facts.ok() || !date || date->head.head != head.head ||
      !CorrectsHeadTime(facts->time_ms, date->time_ms))
    return facts;
  trust.ForgetDate();
  return trust.SetDate(head);
}

}  // namespace symbolon
