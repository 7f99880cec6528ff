#include "office/vault/sources/row_sources.h"

#include <sstream>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/model/by_hand.h"
#include "office/vault/sources/publications.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {
namespace {

// Each source has a setting with this prefix, its id, its layout and its slots. The value is the day of its last run times
// kSourceDay, plus KnownSource::since.
constexpr uint64_t kSourceDay = uint64_t{1} << 40;
std::string PrefixOfSources(const identity::RecordType& type, OfficeId office) {
  return fmt::format("rows of {} {}", type.name, office);
}

absl::StatusOr<bool> ReversesCorrection(Vault& vault, const HeldRecord& old, const HeldRecord& next) {
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault).HistoryOf(*next.replaces));
  for (const RecordEvent& event : history) {
    for (const auto& [slot, change] : event.values) {
      if (change.after == HashOfValue(old.record, slot) && change.before == HashOfValue(next.record, slot))
        return true;
    }
  }
  return false;
}

}  // namespace

absl::Status RowSources::Note(const identity::RecordType& type, const KnownSource& source) {
  Settings settings(vault_.storage().database());
  const std::string name = fmt::format("{} {} {} {}", PrefixOfSources(type, vault_.log().office()), source.id,
                                       source.layout, source.slots);
  const uint64_t today = NowMs() / 86'400'000;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> last, settings.Number(name));
  if (last && *last / kSourceDay == today) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordId since, last ? RecordId(*last % kSourceDay) : vault_.records().NextId());
  return settings.Set(name, today * kSourceDay + since.value());
}

absl::StatusOr<std::vector<KnownSource>> RowSources::Recent(const identity::RecordType& type,
                                                            OfficeId office) {
  constexpr size_t kMostSources = 16;
  const std::string prefix = PrefixOfSources(type, office);
  if (read_.contains(prefix)) return read_[prefix];
  ASSIGN_OR_RETURN(auto noted, Settings(vault_.storage().database()).Numbers(prefix));
  std::ranges::sort(noted, std::greater(), [](const auto& one) { return one.second; });
  std::vector<KnownSource>& all = read_[prefix];
  all.resize(std::min(noted.size(), kMostSources));
  for (size_t i = 0; i < all.size(); ++i) {
    std::istringstream(noted[i].first) >> all[i].id >> all[i].layout >> all[i].slots;
    all[i].since = RecordId(noted[i].second % kSourceDay);
  }
  return all;
}

absl::Status RowSources::KeepLastRows(HeldRecord& next) {
  if (!next.replaces || !next.author)
    return absl::OkStatus();  // A pending batch that is signed anew has them already.
  const absl::StatusOr<HeldRecord> old = vault_.records().Record(*next.replaces);
  if (!old.ok()) return absl::IsNotFound(old.status()) ? absl::OkStatus() : old.status();
  if (next.author->source.empty()) {
    next.behind = old->behind;
    if (next.author->publication == Author::kUndoing && !old->behind.empty()) {
      ASSIGN_OR_RETURN(const std::vector<KnownSource> known, Recent(*old->record.type, *old->office));
      for (const KnownSource& one : known) {
        if (auto former = next.behind.extract(BeforeConflict(one.id)))
          next.behind[one.id].merge(former.mapped());
      }
    }
    LeaveBehind(*old, 0, {}, next);
    return absl::OkStatus();
  }
  std::vector<KnownSource> all;
  for (const OfficeId office : std::set{*old->office, next.author->actor.office, kWholeAgency}) {
    ASSIGN_OR_RETURN(const std::vector<KnownSource> some, Recent(*old->record.type, office));
    all.insert(all.end(), some.begin(), some.end());
  }
  const auto own = std::ranges::find(all, IdOfSource(next.author->source), &KnownSource::id);
  if (own == all.end()) return absl::OkStatus();
  std::set<SourceId> others;
  for (const KnownSource& one : all) {
    if (one.id != own->id && one.layout != own->layout) others.insert(one.id);
  }
  // A new source that brings a former value back may be the stale one. The next run of the other source then corrects it again.
  ASSIGN_OR_RETURN(const bool may_be_stale, !others.empty() && own->since > *next.replaces
                                                ? ReversesCorrection(vault_, *old, next)
                                                : false);
  if (may_be_stale) others.clear();
  LeaveBehind(*old, own->slots, others, next);
  return absl::OkStatus();
}

absl::Status RowSources::TakeOver(Vault& source, OfficeId from, OfficeId to) {
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    ASSIGN_OR_RETURN(const auto noted,
                     Settings(source.storage().database()).Numbers(PrefixOfSources(*type, from)));
    for (const auto& [name, value] : noted)
      RETURN_IF_ERROR(
          Settings(vault_.storage().database()).Set(PrefixOfSources(*type, to) + " " + name, value));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
