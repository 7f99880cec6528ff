#include "office/vault/search/record_finder.h"

#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "identity/catalogue/catalogue.h"
#include "office/rules/hold.h"
#include "office/rules/people.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/search/people_index.h"
#include "office/vault/search/postgres_index.h"
#include "office/vault/search/search_index.h"

namespace symbolon::office {
namespace {

// Results descend by their places. A place is an id, plus one of these ranks if the number itself has found the record.
constexpr uint64_t kRenumberedRank = uint64_t{1} << 40, kNumberedHereRank = 2 * kRenumberedRank;
// If a number may also be a passport's, the words have this rank, so that the passport's visas come last.
constexpr uint64_t kWordRank = kRenumberedRank / 2;

class RecordFinder {
 public:
  RecordFinder(VaultWithSearch& vault, const RecordQuery& query, std::optional<OfficeId> named)
      : vault_(vault), query_(query), named_(named), office_(named ? named : query.office) {
    const auto number = identity::RegisterNumberInParts(query.words);
    if (number.ok() && number->find_first_of("0123456789") != Bytes::npos) number_ = *number;
    if (number_ && query.by_passport && (query.type.empty() || query.type == "visa")) {
      const identity::Canonical<Bytes> whole = identity::RegisterNumber(query.words);
      if (whole.ok()) passport_ = identity::WithoutZerosInFront(*whole);
    }
    if (query.needs_search_keys())
      person_.emplace(number_ ? "" : query.words, query.born, query.parent, query.similar);
  }

  absl::StatusOr<RecordPage> Run(size_t most) {
    constexpr size_t kMostAtOnce = 1024;
    const ReadScope reads = vault_.CacheReads();
    ASSIGN_OR_RETURN(without_keys_, person_ ? SearchIndex(vault_).Position() : kNoRecord);
    RecordPage page{.named = named_};
    uint64_t below = query_.after == 0 ? UINT64_MAX : query_.after, last = 0;
    for (size_t count = 2 * std::min(most, kMostAtOnce / 2) + 1;; count = kMostAtOnce) {
      ASSIGN_OR_RETURN(const std::vector<uint64_t> places, Candidates(below, count));
      for (const uint64_t place : places) ReadAhead(vault_).Content(IdAt(place));
      for (const uint64_t place : places) {
        ASSIGN_OR_RETURN(const bool fits, Fits(place));
        if (!fits) continue;
        if (page.ids.size() == most) return RecordPage{std::move(page.ids), last, named_};
        page.ids.push_back(IdAt(last = place));
      }
      if (places.size() < count) return page;
      below = places.back();
    }
  }

 private:
  static RecordId IdAt(uint64_t place) { return RecordId(place % kWordRank); }
  uint64_t RankOfWords() const { return passport_ ? kWordRank : 0; }

  std::vector<uint64_t> HashesOf(const std::vector<Bytes>& words) const {
    std::vector<uint64_t> hashes(words.size());
    std::ranges::transform(words, hashes.begin(),
                           [&](const Bytes& one) { return vault_.key().WordHash(one); });
    return hashes;
  }

  absl::StatusOr<std::vector<RecordId>> WithWords(const std::vector<Bytes>& words, RecordId below,
                                                  size_t most) {
    return vault_.record_index().FindWords(HashesOf(words), most, below, office_);
  }

  void ExpectSources(RecordId below, size_t most) {
    if (passport_) PeopleIndex(vault_).ExpectStating(*passport_);
    for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
      if (number_ && vault_.hashes().HasLocalNumbers(*type))
        ReadAhead(vault_).Number(vault_.hashes().NumberKey(*type, *number_, office_));
    }
    for (const std::vector<Bytes>& keys :
         person_ && !number_ ? person_->KeySets() : std::set{SearchWords(query_.words)}) {
      if (!keys.empty())
        PostgresIndex(vault_.storage().database()).ExpectWords(HashesOf(keys), most, below, office_);
    }
  }

  // Returns each source's ids with their rank.
  auto AskSources(RecordId below, size_t most) {
    std::vector<std::pair<uint64_t, absl::StatusOr<std::vector<RecordId>>>> all;
    RecordSearch& search = vault_.search();
    Database& database = vault_.storage().database();
    for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
      if (number_ && vault_.hashes().HasLocalNumbers(*type))
        all.emplace_back(kNumberedHereRank,
                         search.WithNumberKey(vault_.hashes().NumberKey(*type, *number_, office_)));
    }
    if (number_) all.emplace_back(kRenumberedRank, Filings(vault_).Find(*number_));
    if (person_ && !number_) {
      all.emplace_back(0, database.Integers<RecordId>(
                              "SELECT id FROM records WHERE id >= ? AND id < ? ORDER BY id DESC LIMIT ?",
                              without_keys_, below, most));
      for (const std::vector<Bytes>& keys : person_->KeySets())
        all.emplace_back(0, WithWords(keys, below, most));
    } else if (query_.words.empty() && query_.office) {
      all.emplace_back(0,
                       database.Integers<RecordId>("SELECT id FROM owners WHERE office BETWEEN ?1 AND ?1 AND "
                                                   "id + 0 < ?2 ORDER BY office DESC, id DESC LIMIT ?3",
                                                   office_, below, most));
    } else if (query_.words.empty() && query_.lists_all) {
      all.emplace_back(0, database.Integers<RecordId>(
                              "SELECT id FROM records WHERE id < ? ORDER BY id DESC LIMIT ?", below, most));
    } else {
      all.emplace_back(RankOfWords(), WithWords(SearchWords(query_.words), below, most));
    }
    if (passport_) all.emplace_back(0, PeopleIndex(vault_).StatingAnyOf({*passport_}));
    return all;
  }

  // Returns the highest places below this one.
  absl::StatusOr<std::vector<uint64_t>> Candidates(uint64_t below, size_t most) {
    const RecordId end(std::clamp(below, RankOfWords() + 1, kRenumberedRank) - RankOfWords());
    if (vault_.is_on_server()) ExpectSources(end, most);
    std::set<uint64_t> places;
    for (const auto& [rank, ids] : AskSources(end, most)) {
      RETURN_IF_ERROR(ids.status());
      for (const RecordId id : *ids) {
        if (rank > 0) ranked_.emplace(id, rank + id.value());
        if (rank + id.value() < below) places.insert(rank + id.value());
      }
    }
    return std::vector(places.rbegin(), std::next(places.rbegin(), std::min(most, places.size())));
  }

  // Other records state numbers too, such as that of a birth. A visa that the words find was on an earlier page.
  bool IsFoundOnlyByPassport(const HeldRecord& held) const {
    const std::vector<Bytes> own = SearchWords(held.record, held.number);
    const auto is_own = [&](const Bytes& word) { return std::ranges::count(own, word) > 0; };
    return identity::WithoutZerosInFront(held.record.Get("passport_number")) == *passport_ &&
           !std::ranges::all_of(SearchWords(query_.words), is_own);
  }

  absl::StatusOr<bool> Fits(uint64_t place) {
    if (const auto best = ranked_.find(IdAt(place)); best != ranked_.end() && best->second != place)
      return false;
    const absl::StatusOr<HeldRecord> held = vault_.records().Record(IdAt(place));
    if (absl::IsNotFound(held.status())) return false;
    RETURN_IF_ERROR(held.status());
    if (passport_ && place < kWordRank && !IsFoundOnlyByPassport(*held)) return false;
    // While a correction is on its way, only the new version may have the restriction.
    ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(IdAt(place)));
    ASSIGN_OR_RETURN(const Access access,
                     newest == IdAt(place) ? Access::kRead : vault_.records().AccessTo(newest));
    if (access == Access::kHidden) return false;
    // An office's number goes on finding a record that it has handed over.
    return MaySee(vault_.log().actor(), *held) && (!query_.office || held->office == query_.office) &&
           (!named_ || held->office == named_ || place >= kNumberedHereRank) &&
           (query_.type.empty() || held->record.type->name == query_.type) &&
           (!person_ || person_->Fits(held->record));
  }

  VaultWithSearch& vault_;
  const RecordQuery& query_;
  const std::optional<OfficeId> named_, office_;
  std::optional<Bytes> number_, passport_;
  std::optional<SoughtPerson> person_;
  RecordId without_keys_{};              // All versions from this one on are candidates.
  std::map<RecordId, uint64_t> ranked_;  // A record is listed only at its highest place.
};

}  // namespace

absl::StatusOr<RecordPage> FindPage(VaultWithSearch& vault, RecordQuery query, size_t most) {
  std::optional<OfficeId> named;
  if (const size_t colon = query.words.find(':'); colon != std::string::npos) {
    const absl::StatusOr<OfficeEntry> office = Offices(vault).Find(query.words.substr(0, colon));
    if (!absl::IsNotFound(office.status())) RETURN_IF_ERROR(office.status());
    if (office.ok()) named = office->id, query.words.erase(0, colon + 1);
  }
  if (query.words.empty()) query.similar &= !query.parent.empty();
  return RecordFinder(vault, query, named).Run(most);
}

absl::StatusOr<RecordPage> FindPageByBirth(VaultWithSearch& vault, RecordQuery query, size_t most) {
  constexpr size_t kMostOrdered = 500;
  const ReadScope reads = vault.CacheReads();
  const uint64_t first = std::exchange(query.after, 0);
  ASSIGN_OR_RETURN(const RecordPage all, FindPage(vault, query, kMostOrdered));
  if (all.next) return FindPage(vault, std::move(query), most);
  std::vector<std::pair<Bytes, RecordId>> births;
  for (const RecordId id : all.ids) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
    births.emplace_back(FirstBirthDate(held.record), id);
  }
  std::ranges::sort(births, std::greater());
  RecordPage page{.named = all.named, .total = births.size()};
  for (uint64_t i = first; i < births.size() && i - first < most; ++i) page.ids.push_back(births[i].second);
  if (first + page.ids.size() < births.size()) page.next = first + page.ids.size();
  return page;
}

}  // namespace symbolon::office
