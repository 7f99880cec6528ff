// Deaths at home and abroad, and what the host state tells the home state.

#include "app/admin/periodic_tasks.h"
#include "app/notices/incoming.h"
#include "app/notices/partners.h"
#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

void MakePartners(World& world) {
  for (const State state : {kHome, kHost}) {
    Site& site = world.sites[state];
    if (std::exchange(site.has_partner, true)) continue;
    const std::string card = site.folder / "card";
    Must(world.sites[1 - state].Ask(app::WriteCard{card}));
    Must(site.Ask(app::AddPartner{
        card,
        {"a treaty", {"death", "birth"}, {"death", "birth"}, {state == kHost ? "VNM" : "THA"}},
        {},
        true}));
  }
}

// Whether the host's vault knows that somebody in this entry has fled, or somebody in the birth that it refers to.
bool IsProtected(World& world, const Entry& entry) {
  return std::ranges::any_of(world.entries, [&](const Entry& other) {
    if (other.site != kHost) return false;
    if (other.kind == Kind::kBirthAbroad && entry.IsDeath() && entry.person == kChild)
      return world.IsLive(other) && !world.sites[kHost].settings.numbers_have_year &&
             IsProtected(world, other);
    const Entry& marriage = *std::ranges::find(world.entries, Kind::kMarriage, &Entry::kind);
    if (entry.has_married_name && other.person == kWife &&
        !(marriage.site == kHost && world.IsLive(marriage)))
      return false;
    return std::ranges::count(entry.Named(), other.person) > 0 && world.judge.Surely(other, &Fate::protects);
  });
}

// A relative's or a namesake's flight is reason enough to keep a notice back.
bool MayBeProtected(World& world, const Entry& entry) {
  return std::ranges::any_of(world.entries, [&](const Entry& other) {
    return other.SuggestsRefugee() && world.given.contains(other.id) &&
           (other.person == kStranger) == (entry.person == kStranger);
  });
}

Entry* DrawEventAbroad(World& world, bool avoids_refugees = false) {
  MakePartners(world);
  Entry* const entry = world.Draw([&](const Entry& one) {
    return one.site == kHost && (one.kind == Kind::kDeathAbroad || one.kind == Kind::kBirthAbroad) &&
           !(avoids_refugees && MayBeProtected(world, one));
  });
  if (entry != nullptr && !world.given.contains(entry->id)) Register(world, *entry);
  Entry& marriage = *std::ranges::find(world.entries, Kind::kMarriage, &Entry::kind);
  if (marriage.site == kHost && !world.given.contains(marriage.id)) Register(world, marriage);
  return entry == nullptr || world.border.Newest(*entry) == nullptr ? nullptr : entry;
}

app::DispatchRequest ToHomeState(World& world, const Entry& entry) {
  return {{.attestation = {world.AttestationOf(entry)}}, kAgencies[kHome]};
}

void ReleaseEvent(World& world, Entry* entry) {
  if (entry == nullptr) return;
  const auto result = world.Do(About(*entry), app::ReleaseNotice{ToHomeState(world, *entry), true, true});
  Demand(result.effect != Effect::kYes || !IsProtected(world, *entry),
         "lost protection: a notice is released; " + entry->Title());
  const bool is_free =
      world.judge.Surely(*entry, [](const Fate& fate) { return fate.IsGood() && !fate.is_restricted; }) &&
      !MayBeProtected(world, *entry) && !world.sites[kHost].was_restored && world.IsLive(*entry);
  Demand(result.effect != Effect::kNo || !is_free,
         "a notice is kept back without a reason; " + result.status.ToString());
  if (result.effect != Effect::kNo) world.released.insert(entry->id);
  if (result.effect == Effect::kYes) world.due_notices[entry->id] = world.AttestationOf(*entry).value();
}

void Release(World& world) {
  ReleaseEvent(world, DrawEventAbroad(world));
}

template <typename Operation>
void HoldBack(World& world) {
  if (world.released.empty()) Release(world);
  Entry* const entry = DrawEventAbroad(world);
  if (entry == nullptr) return;
  world.due_notices.erase(entry->id);
  const Effect effect = world.Do(About(*entry), Operation{ToHomeState(world, *entry)}).effect;
  if (effect == Effect::kYes && !world.backups.contains(kHost)) world.released.erase(entry->id);
}

// Null if the notice does not say what it is about.
Entry* EventOf(World& world, const app::IncomingNotice& notice) {
  if (!notice.attributes) return nullptr;
  const Entries found = world.Where([&](const Entry& entry) {
    return entry.kind >= Kind::kDeath && entry.Type() == notice.record_type &&
           notice.attributes->at("registration_number").ends_with(entry.Row(false).at(entry.Key()));
  });
  return found.at(0);
}

std::vector<app::IncomingNotice> NoticesAt(World& world, int site, const std::string& office = "") {
  return Must(world.sites[site].Ask(app::ListNotices{.all = true, .catches_up = true}, office)).notices;
}

// A notice need not arrive if its record has changed since its release, if a sign of flight has come up, or if its recipient
// has erased it.
void ForgetOutdatedNotices(World& world) {
  std::erase_if(world.due_notices, [&](const auto& due) {
    const Entry& entry = world.entries[due.first];
    return !world.IsLive(entry) || world.AttestationOf(entry).value() != due.second ||
           MayBeProtected(world, entry) || world.erased_notices.contains(entry.id) ||
           !world.judge.Surely(entry, [](const Fate& fate) { return fate.IsGood() && !fate.is_restricted; });
  });
}

// After a re-keying, a notice also goes out under the former card, whose fingerprint then ends the file's name. A partner that
// has only the new card refuses this copy.
bool IsUnderFormerCard(const std::filesystem::path& file) {
  return file.stem().string().contains('-');
}

// Brings an envelope to the home state, and its answer back. Unless the courier is reliable, either may be lost.
void Deliver(World& world, const std::string& envelope, bool is_reliable, bool is_copy = false) {
  const auto is_lost = [&] { return !is_reliable && world.OneIn(5); };
  if (is_lost()) return world.Trace("an envelope is lost");
  Scene scene{kHome, "", world.Where([&](const Entry& entry) { return world.released.contains(entry.id); })};
  scene.must_finish = is_reliable;
  scene.may_be_refused = is_copy;
  const auto result = world.Do(scene, app::DeliverNotice{envelope});
  if (is_reliable && ReasonOf(result.status) != "unknown_partner") Must(result.status);
  if (!result.reply || is_lost()) return;
  const absl::Status answered = world.sites[kHost].Ask(app::DeliverNotice{result.reply->answer}).status();
  // The answer to a late envelope may come from a key whose card the host has replaced.
  if (is_reliable || !world.sites[kHome].was_rekeyed || ReasonOf(answered) != "unknown_partner")
    Must(answered);
}

// The courier takes what lies in the host's outbox.
void Carry(World& world, bool is_reliable) {
  ForgetOutdatedNotices(world);
  std::set<uint64_t> known;
  for (const auto& notice : NoticesAt(world, kHome)) known.insert(notice.notice);
  const auto outbox = world.sites[kHost].folder / "notices/outbox" / kAgencies[kHome];
  std::filesystem::create_directories(outbox);
  for (const auto& file : std::set<std::filesystem::path>(std::filesystem::directory_iterator(outbox), {})) {
    Deliver(world, world.envelopes.emplace_back(Must(files::ReadWholeFile(file, 1 << 20))), is_reliable,
            world.sites[kHost].was_rekeyed && IsUnderFormerCard(file));
    std::filesystem::remove(file);
  }
  for (const auto& notice : NoticesAt(world, kHome)) {
    const Entry* const event = EventOf(world, notice);
    if (known.contains(notice.notice) || !notice.partner || event == nullptr) continue;
    Demand(world.released.contains(event->id), "a notice has left without a release; " + event->Title());
    Demand(!IsProtected(world, *event), "lost protection: a notice has arrived; " + event->Title());
  }
}

// Somebody whose notice is released turns out to have fled.
void GrantProtection(World& world) {
  Entry* const status = world.Draw([&](const Entry& entry) {
    const auto is_own = [&](int id) { return world.entries[id].person == entry.person; };
    return entry.kind == Kind::kStatus && std::ranges::any_of(world.released, is_own);
  });
  if (status != nullptr) Register(world, *status);
}

void ExchangeUnreliably(World& world, const auto& exchange) {
  world.Do(world.WholeVault(kHost), exchange);
  if (world.OneIn(6)) HoldBack<app::WithholdNotice>(world);
  Carry(world, /*is_reliable=*/false);
  // What has left cannot be called back, so this one may arrive whatever has happened since.
  if (world.envelopes.empty() || world.OneIn(2)) return;
  world.Meet(Hazard::kLateNotice);
  Deliver(world, world.OneOf(world.envelopes), /*is_reliable=*/false);
}

template <typename Operation>
void Exchange(World& world) {
  MakePartners(world);
  if (world.released.empty() || world.OneIn(2)) Release(world);
  ExchangeUnreliably(world, Operation());
}

// One notice goes all its way.
void Notify(World& world) {
  ReleaseEvent(world, DrawEventAbroad(world, /*avoids_refugees=*/true));
  if (world.OneIn(4)) GrantProtection(world);
  for (int left = 1 + world.Below(2); left > 0; --left)
    ExchangeUnreliably(world, app::ExchangeNotices{.now = true});
  DeliverAllNotices(world);
}

std::string CauseOf(const Entry& death) {
  return fmt::format("death {}", death.id);
}

bool EndsWithDeath(const Entry& entry) {
  return entry.Type() == "birth" || entry.IsDocument();
}

struct Case {
  Entry *record = nullptr, *death = nullptr;
  uint64_t notice = 0;
  bool is_due = false;  // It is certain that the record waits for a clerk because of this death.
};

Entry& BirthOf(World& world, Who person) {
  return *std::ranges::find(world.entries, person, &Entry::person);
}

// A new name leads to the former one by a personal number, by the corrected birth, or by the marriage.
bool AreLinked(World& world, const Case& one) {
  if (!world.AreLinked(*one.record, *one.death)) return false;
  if (one.death->has_personal_number && one.record->has_personal_number) return true;
  if (const Entry& birth = BirthOf(world, one.record->person); !one.death->adopted.empty())
    return world.IsLive(birth) && world.judge.Surely(birth, &Fate::IsRenamed) &&
           world.AreLinked(*one.record, birth);
  if (!one.death->has_married_name) return true;
  const Entry& marriage = world.entries[one.death->id - 1];
  return marriage.site == one.death->site && world.IsLive(marriage) &&
         !world.judge.Possibly(marriage, &Fate::is_restricted);
}

// A record and a death of one person in one vault must come before a clerk, whichever was first.
void DemandOffer(World& world, Case& one) {
  Site& site = world.sites[one.record->site];

  one.is_due = AreLinked(world, one) && world.IsLive(*one.record) && world.IsLive(*one.death) &&
               one.death->site == one.record->site && world.judge.Surely(*one.death, &Fate::IsGood) &&
               !world.judge.Possibly(*one.record, &Fate::IsDeceased) &&
               !world.compared.contains({one.death->id, one.record->id}) &&
               !world.deaths_of_others.contains({one.death->id, one.record->id});
  Demand(!one.is_due || one.notice != 0, "a death reaches no clerk; " + one.record->Title());
  if (one.notice == 0) return;
  const auto reply = site.Ask(app::ShowNotice{.notice = one.notice}, one.record->office);
  // Whatever has become of a death, the clerk must be able to see and undo what it has suspended.
  const bool has_suspended =
      world.IsLive(*one.record) && world.judge.Surely(*one.record, [&](const Fate& fate) {
        return fate.causes.contains(CauseOf(*one.death));
      });
  if (absl::IsNotFound(reply.status()) && !has_suspended && !world.judge.Surely(*one.death, &Fate::IsGood))
    return;
  const auto shown = Must(reply);
  bool is_offered = false;
  for (const app::DeathCandidate& candidate : shown.records) {
    const Entry& entry =
        world.entries[MarkIn({candidate.attributes.begin(), candidate.attributes.end()}).entry];
    Demand(!candidate.match || std::ranges::count(entry.Named(), one.death->person) > 0,
           "a twin or a namesake matches a death; " + entry.Title());
    is_offered |= entry.id == one.record->id;
  }
  Demand(is_offered || !has_suspended, "a notice hides what it has suspended; " + one.record->Title());
  Demand(!one.is_due || (is_offered && shown.waits), "a death reaches no clerk; " + one.record->Title());
}

// Finds the notice of a death of this record's holder. If nobody has registered one yet, the office does so.
Case OpenCase(World& world, Entry* record) {
  if (record == nullptr) return {};
  const Kind own = world.sites[record->site].state == kHome ? Kind::kDeath : Kind::kDeathAbroad;
  Entry* const death = world.OneOf(world.Where([&](const Entry& entry) {
    return entry.person == record->person &&
           (entry.kind == own || (entry.IsDeath() && world.released.contains(entry.id)));
  }));
  if (!world.given.contains(death->id)) {
    const Entry& birth = BirthOf(world, record->person);
    if (birth.site == death->site && !death->has_married_name &&
        world.judge.Surely(birth, &Fate::IsRenamed) && !world.OneIn(3))
      death->adopted.insert(birth.Corrections().back());
    Register(world, *death);
  }
  Case one{record, death};
  world.last_operation = "notices list";
  for (const auto& notice : NoticesAt(world, record->site, record->office)) {
    if (EventOf(world, notice) == death) one.notice = std::max(one.notice, notice.notice);
  }
  DemandOffer(world, one);
  // Whatever the clerk does next settles all records that are there now.
  for (const int id : world.given) {
    // An undone record is a revoked one in the vault.
    const auto is_there = [](const Fate& fate) { return fate.life != Life::kAbsent || fate.begins_anew; };
    if (world.judge.Possibly(world.entries[id], is_there)) world.compared.insert({death->id, id});
  }
  return one;
}

Entry* DrawMortal(World& world, const Judge::Question& is_apt = &Fate::IsLive) {
  return world.Draw([&](const Entry& entry) {
    return EndsWithDeath(entry) && world.border.Newest(entry) != nullptr &&
           world.judge.Possibly(entry, is_apt);
  });
}

void Confirm(World& world) {
  const Case one = OpenCase(world, DrawMortal(world));
  if (one.notice == 0 || world.judge.Possibly(*one.record, [&](const Fate& fate) {
        return fate.causes.contains(CauseOf(*one.death));
      }))
    return;
  const auto result = world.Do(
      About(*one.record, one.death->Title()),
      app::ConfirmDeath{one.notice,
                        {world.AttestationOf(*one.record)},
                        /*by_hand=*/one.is_due && world.judge.Possibly(*one.record, &Fate::IsRenamed)});
  Demand(result.effect != Effect::kNo || !one.is_due,
         "a death cannot be confirmed; " + result.status.ToString());
  world.judge.Note(*one.record, result.effect, [&](Fate& fate) { fate.causes.insert(CauseOf(*one.death)); });
}

// When the confirmed registration of a death has ended, another valid one in this vault takes its place.
void ExpectOtherDeaths(World& world, const Case& one, Effect effect, bool was_confirmed) {
  Judge& judge = world.judge;
  if (world.IsLive(*one.death) && judge.Surely(*one.death, &Fate::IsGood)) return;
  const Entries others = world.Where([&](const Entry& other) {
    return &other != one.death && other.IsDeath() && other.person == one.record->person &&
           other.site == one.record->site && judge.Possibly(other, &Fate::IsGood);
  });
  for (Entry* const other : others) {
    judge.Note(*one.record, std::min(effect, Effect::kMaybe),
               [&](Fate& fate) { fate.causes.insert(CauseOf(*other)); });
    const bool is_sure =
        was_confirmed && !judge.Possibly(*one.death, &Fate::IsGood) && world.IsLive(*other) &&
        judge.Surely(*other, &Fate::IsGood) && AreLinked(world, {one.record, other}) &&
        !judge.Possibly(*other, &Fate::is_restricted) && !world.disowned.contains(one.record->id);
    if (!is_sure) continue;
    world.Trace("    a second registration of the death must keep it red");
    judge.Note(*one.record, effect, [&](Fate& fate) {
      if (fate.IsGood()) fate.causes.insert(CauseOf(*other));
    });
  }
}

void Undo(World& world) {
  if (DrawMortal(world, &Fate::IsDeceased) == nullptr) Confirm(world);
  world.Check();
  const Case one = OpenCase(world, DrawMortal(world, &Fate::IsDeceased));
  if (one.notice == 0) return;
  const auto result = world.Do(About(*one.record, one.death->Title()),
                               app::UndoDeath{one.notice, {world.AttestationOf(*one.record)}});
  const std::string cause = CauseOf(*one.death);
  const bool was_confirmed =
      world.judge.Surely(*one.record, [&](const Fate& fate) { return fate.causes.contains(cause); });
  world.judge.Note(*one.record, result.effect, [&](Fate& fate) { fate.causes.erase(cause); });
  ExpectOtherDeaths(world, one, result.effect, was_confirmed);
  world.disowned.insert(one.record->id);
}

// The death comes before a clerk again. Until that clerk decides, the judge expects its records to stay suspended.
void RevokeConfirmedDeath(World& world) {
  if (DrawMortal(world, &Fate::IsDeceased) == nullptr) Confirm(world);
  world.Check();
  const Case one = OpenCase(world, DrawMortal(world, &Fate::IsDeceased));
  const auto is_confirmed = [&](const Fate& fate) { return fate.causes.contains(CauseOf(*one.death)); };
  if (one.notice == 0 || !world.IsLive(*one.record) || !world.IsLive(*one.death) ||
      !world.judge.Surely(*one.record, is_confirmed))
    return;
  const auto show = [&] {
    return Must(world.sites[one.record->site].Ask(app::ShowNotice{.notice = one.notice}, one.record->office));
  };
  if (const std::string state = show().state; state == "withdrawn" || state == "revoked") return;
  Revoke(world, *one.death);
  world.Check();
  if (world.judge.Possibly(*one.death, &Fate::IsLive)) return;
  world.Meet(Hazard::kRevokedDeath);
  const auto shown = show();
  Demand(shown.waits && shown.state == "revoked", "a revoked death reaches no clerk; " + shown.state);
}

void Dismiss(World& world) {
  const Case one = OpenCase(world, DrawMortal(world));
  if (one.notice == 0) return;
  for (const int id : world.given) {
    if (world.entries[id].person == one.record->person) world.disowned.insert(id);
  }
  world.Do(About(*one.record, one.death->Title()), app::DismissNotice{one.notice});
}

void EraseReceived(World& world) {
  Notify(world);
  for (const auto& notice : NoticesAt(world, kHome)) {
    Entry* const event = EventOf(world, notice);
    if (!notice.partner || event == nullptr) continue;
    world.erased_notices.insert(event->id);
    world.Do({kHome, "", {event}}, app::EraseNotice{notice.notice});
  }
}

// A stored record goes on protecting whom it names.
void EraseIdentity(World& world) {
  Entry& entry = *world.Draw(&Entry::SuggestsRefugee);
  if (!world.given.contains(entry.id)) PublishRow(world, entry, "faulty");
  const Effect effect =
      world.Do({entry.site, "", {&entry}}, app::EraseProtection{{world.RowOf(entry).at(entry.Key())}}).effect;
  world.judge.Note(entry, effect, [](Fate& fate) { fate.protects &= fate.IsLive() && fate.by_hand.empty(); });
}

// The administrator first enters again what a restore may have lost.
void Resume(World& world) {
  const auto may_be_lost = [&](const Entry& entry) {
    return entry.SuggestsRefugee() && world.judge.Possibly(entry, &Fate::is_in_doubt);
  };
  PublishRegisters(world, world.Where(may_be_lost));
  world.Do(world.WholeVault(kHost), app::ResumeNotices());
}

}  // namespace

void DeliverAllNotices(World& world) {
  ForgetOutdatedNotices(world);
  if (world.due_notices.empty()) return;
  for (Site& site : world.sites) site.clock_error_ms = 0;
  MakePartners(world);
  world.Do(world.WholeVault(kHost, /*must_finish=*/true), app::ExchangeNotices{.now = true});
  Carry(world, /*is_reliable=*/true);
  const std::vector<app::IncomingNotice> notices = NoticesAt(world, kHome);
  for (const auto& due : world.due_notices) {
    const Entry& entry = world.entries[due.first];
    const auto arrived = std::ranges::count_if(notices, [&](const app::IncomingNotice& one) {
      return one.partner && EventOf(world, one) == &entry && (one.state == "new" || one.state == "corrected");
    });
    world.Meet(Hazard::kDueNotice);
    Demand(arrived == 1,
           fmt::format("a released notice does not arrive once; {} times {}", arrived, entry.Title()));
  }
}

std::vector<Step> NoticeSteps() {
  return {{{"notices release"}, 5, Release},
          {{"notices withhold"}, 1, HoldBack<app::WithholdNotice>},
          {{"notices withdraw"}, 1, HoldBack<app::WithdrawNotice>},
          {{"notices exchange", "notices deliver"}, 2, Exchange<app::ExchangeNotices>},
          {{}, 3, Notify},
          {{"periodic notices"}, 1, Exchange<app::ExchangeDueNotices>},
          {{"notices confirm"}, 8, Confirm},
          {{"notices undo"}, 3, Undo},
          {{}, 2, RevokeConfirmedDeath},
          {{"notices dismiss"}, 1, Dismiss},
          {{"notices erase"}, 1, EraseReceived},
          {{"notices erase-protection"}, 1, EraseIdentity},
          {{"notices resume"}, 1, Resume}};
}

}  // namespace symbolon::world
