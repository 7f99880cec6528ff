// The ways in which records arrive: tables, forms, the service, a watched folder, OpenCRVS, and files of format 0.

#include <span>

#include "app/connectors/operations.h"
#include "app/operations/records.h"
#include "app/publishing/publications.h"
#include "app/publishing/tables.h"
#include "app/publishing/whole_vault.h"
#include "app/registering/operations.h"
#include "app/tasks/cases.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "identity/record_tree.h"
#include "office/connectors/event_worker.h"
#include "office/connectors/watched_folder.h"
#include "office/registering/given_records.h"
#include "tests/office/world/rows.h"
#include "tests/office/world/steps.h"

namespace symbolon::world {
namespace {

bool ShareARegister(const Entry& a, const Entry& b) {
  return a.site == b.site && a.office == b.office && a.Type() == b.Type();
}

Entry& DrawAny(World& world) {
  return *world.Draw([](const Entry&) { return true; });
}

Result<app::TableReport> PublishAfterDryRun(World& world, const Scene& scene,
                                            const app::PublishTable& table) {
  const auto said = Must(world.sites[scene.site].Ask(app::CheckTable{table}, scene.office));
  auto result = world.Do(scene, table);
  if (!result.reply || !result.reply->ok) return result;
  world.Meet(Hazard::kDryRun);
  const app::TableReport& done = *result.reply;
  Demand(said.refused == done.refused && said.corrected == done.corrected,
         fmt::format("a dry run says something else; {} refused and {} corrected, and then {} and {}",
                     said.refused, said.corrected, done.refused, done.corrected));
  return result;
}

Effect Publish(World& world, const Entries& entries, const std::vector<std::string>& statuses, Wish wish) {
  wish.again &=
      std::ranges::none_of(entries, [&](const Entry* entry) { return HasCancelledCopy(world, *entry); });
  Site& site = world.sites[entries[0]->site];
  app::PublishTable request{{.file = WriteTable(world, entries, statuses),
                             .mapping = WriteMapping(world, *entries[0], site.settings.numbers_have_year),
                             .decide = wish.decides_valid ? "valid" : "",
                             .skip_bad = true,
                             .correct = wish.corrects,
                             .again = wish.again,
                             .yes = true}};
  request.attest_revoked = wish.attests_revoked;
  request.batch_size = 1 + world.Below(6);
  request.tag_later = world.OneIn(5);
  Scene scene{
      entries[0]->site, entries[0]->office, entries,
      fmt::format("correct={:d} again={:d} decide={:d} attest_revoked={:d} tag_later={:d}", wish.corrects,
                  wish.again, wish.decides_valid, wish.attests_revoked, request.tag_later)};
  std::vector<ExpectedRow> rows;
  for (size_t i = 0; i < entries.size(); ++i) {
    rows.emplace_back(world, *entries[i], statuses[i], wish);
    scene.detail += fmt::format(" [{} {} {}]", entries[i]->Title(), entries[i]->edition, statuses[i]);
  }
  const Judge before = world.judge;
  const auto result =
      LetThroughIfHeld(world, scene, request,
                       world.OneIn(6) ? PublishAfterDryRun(world, scene, request) : world.Do(scene, request));
  if (result.reply && !result.reply->ok) {
    Demand(world.is_renumbering, "a whole table is refused with " + result.reply->sums.at(0).reason);
    world.Check();
    return Effect::kNo;
  }
  if (result.effect == Effect::kNo) Must(result.status);
  if (request.tag_later || result.effect == Effect::kMaybe) {
    for (const Entry* const entry : entries) site.untagged.insert(entry->id);
  }
  std::map<uint64_t, std::string> refusals;
  if (result.reply) {
    for (const auto& refusal : result.reply->refusals) refusals[refusal.line] = refusal.reason;
  }
  // A row may wait because a later row of the same table suspends or revokes its person's other record.
  for (const bool is_valid : {false, true}) {
    for (size_t i = 0; i < rows.size(); ++i) {
      if ((statuses[i] == "valid") == is_valid) rows[i].Settle(result.effect, refusals[i + 2]);
    }
  }
  world.Check();
  if (!result.reply || !result.reply->publication) return result.effect;
  world.Trace(fmt::format("    publication {}", *result.reply->publication));
  world.publications.push_back({scene.site, *result.reply->publication, {}, before, world.judge});
  for (const Entry* const entry : entries) world.publications.back().rows.push_back(*entry);
  return result.effect;
}

void PublishExport(World& world) {
  const Entry& first = DrawAny(world);
  const Entries entries = world.Where([&](const Entry& entry) {
    return ShareARegister(entry, first) &&
           (entry.id == first.id || world.OneIn(world.given.contains(entry.id) ? 2 : 10));
  });
  const Wish wish{.has_statuses = true,
                  .corrects = world.OneIn(2),
                  .again = world.OneIn(6),
                  .attests_revoked = world.OneIn(2),
                  .decides_valid = world.OneIn(8)};
  // A wrong mapping revokes all rows, and the office publishes them again.
  const bool is_wrong = world.OneIn(10), has_statuses = world.OneIn(2);
  std::vector<std::string> statuses;
  for (Entry* const entry : entries) {
    if (world.OneIn(wish.corrects ? 2 : 10)) ++entry->edition;
    const char* const status =
        has_statuses
            ? world.OneOf(std::array{"valid", "valid", "suspended", "suspended", "revoked", "faulty"})
            : "valid";
    statuses.emplace_back(is_wrong ? "revoked" : status);
  }
  Publish(world, entries, statuses, wish);
  if (is_wrong && world.OneIn(2))
    Publish(world, entries, {entries.size(), "valid"}, {.has_statuses = true, .again = true});
}

// No row of this table may replace a record.
void SwapTwins(World& world) {
  const Entries twins =
      world.Where([&](const Entry& entry) { return entry.person <= kTwin && entry.kind == Kind::kBirth; });
  for (Entry* const entry : twins) {
    if (!world.given.contains(entry->id)) Register(world, *entry);
    if (!world.IsLive(*entry) || !ShareARegister(*entry, *twins[0])) return;
  }
  Entry one = *twins[0], other = *twins[1];
  one.has_twins_number = other.has_twins_number = true;
  std::swap(one.is_in_opencrvs, other.is_in_opencrvs);
  const std::string mapping = WriteMapping(world, one, world.sites[one.site].settings.numbers_have_year);
  world.Do({one.site, one.office, twins, "with swapped numbers"},
           app::PublishTable{{.file = WriteTable(world, {&one, &other}),
                              .mapping = mapping,
                              .skip_bad = true,
                              .correct = true,
                              .yes = true}});
}

// A record that would wait as a new row does not return by an undoing either, and the reply must name it.
// It does not wait for a suspension that the same undoing puts back: the two records stood like that before the table.
void NoteHeld(World& world, const Entries& returning, const Entries& had_to_wait, const Entries& were_free,
              const app::UndoPublication::Reply& reply) {
  Entries sure;
  std::vector<Effect> holds;
  for (Entry* const entry : returning) {
    if (world.IsLive(*entry)) sure.push_back(entry);
    const bool must_wait = std::ranges::count(had_to_wait, entry) > 0 && MustWait(world, *entry) &&
                           !world.judge.Possibly(*entry, &Fate::IsDeceased);
    const bool must_return = std::ranges::count(were_free, entry) > 0 && MustWait(world, *entry);
    const bool may_wait = !must_return && MayWait(world, *entry);
    holds.push_back(must_wait ? Effect::kYes : may_wait ? Effect::kMaybe : Effect::kNo);
  }
  for (size_t i = 0; i < returning.size(); ++i)
    world.judge.Note(*returning[i], holds[i], [](Fate& fate) {
      if (fate.IsLive()) fate.life = Life::kRevoked;
    });
  world.Check();
  for (const Entry* const entry : sure) {
    const bool is_named = std::ranges::any_of(reply.records, [&](const auto& one) {
      return one.act == "held" && one.number.ends_with(entry->Row(false).at(entry->Key()));
    });
    Demand(is_named != world.IsLive(*entry), "an undoing misreports what it holds; " + entry->Title());
  }
}

void UndoExport(World& world) {
  if (world.publications.empty() || world.OneIn(3)) PublishExport(world);
  if (world.publications.empty()) return;
  const auto drawn =
      world.publications.end() - 1 - (world.OneIn(2) ? 0 : world.Below(world.publications.size()));
  World::Publication undone = std::move(*drawn);
  const auto next = world.publications.erase(drawn);
  const std::span later(next, world.publications.end());
  const Site& site = world.sites[undone.site];
  Scene scene{.site = undone.site,
              .detail = std::to_string(undone.number),
              .must_finish = true,
              .may_be_refused = site.was_restored};
  scene.office = world.entries[undone.rows[0].id].office;
  Entries earlier;
  for (Entry& row : undone.rows) {
    scene.entries.push_back(&world.entries[row.id]);
    scene.may_be_refused |= scene.entries.back()->office != row.office;
    row.site = undone.site;
    row.edition = undone.before.FatesOf(row).rbegin()->edition;
    earlier.push_back(&row);
    world.may_be_replaced.insert(row.id);
  }
  const app::UndoPublication request{undone.number, WriteTable(world, earlier),
                                     WriteMapping(world, *earlier[0], site.settings.numbers_have_year)};
  const auto result = world.Do(scene, request);
  if (!result.reply) return;
  Demand(result.reply->ok || site.was_renumbered || site.was_restored, "the earlier table does not suffice");
  if (!result.reply->ok) return;
  // Only its present office can see a restricted record, so that office undoes it.
  for (const Entry* const entry : scene.entries) {
    const bool may_be_hidden = entry->SuggestsRefugee() || world.judge.Possibly(*entry, &Fate::is_restricted);
    if (!may_be_hidden || entry->office == scene.office) continue;
    Scene of_owner = scene;
    of_owner.office = entry->office;
    world.Do(of_owner, request);
  }
  std::erase_if(scene.entries,
                [&](const Entry* entry) { return world.judge.Possibly(*entry, &Fate::IsLive); });
  Entries had_to_wait = scene.entries, were_free = scene.entries, revoked_by_it = scene.entries;
  std::erase_if(revoked_by_it,
                [&](const Entry* entry) { return !undone.before.Possibly(*entry, &Fate::IsLive); });
  std::erase_if(were_free, [&](const Entry* entry) { return MayWait(world, *entry); });
  std::erase_if(had_to_wait, [&](const Entry* entry) { return !MustWait(world, *entry, revoked_by_it); });
  for (const Entry& row : undone.rows) {
    // A later row may have said the same again.
    const bool is_last = world.entries[row.id].times_given++ == row.times_given;
    world.judge.Undo(row, is_last ? Effect::kYes : Effect::kMaybe, undone.before, undone.after);
    for (World::Publication& one : later) {
      for (Judge* const state : {&one.before, &one.after})
        state->UndoInLaterState(row, undone.before, undone.after);
    }
  }
  NoteHeld(world, scene.entries, had_to_wait, were_free, *result.reply);
}

void Add(World& world, Entry& entry, const Wish& wish) {
  const ExpectedRow row(world, entry, "valid", wish);
  const app::AddRecord request{
      .file = world.sites[entry.site].Write("record.json", Json(FilledIn(world.RowOf(entry))).dump()),
      .type = entry.Type(),
      .keep_years = world.keep_years,
      .restricted = wish.restricts,
      .decide = wish.decides_valid ? "valid" : "",
      .yes = true};
  const Scene scene =
      About(entry, fmt::format("restricted={:d} decide={:d}", wish.restricts, wish.decides_valid));
  auto result = world.Do(scene, request);
  // A form is checked before the ledger is asked for the time. So a slow clock shows as a date in the future, and the clerk sets it.
  int64_t& clock_error_ms = world.sites[entry.site].clock_error_ms;
  if (clock_error_ms < 0 && result.reply && !result.reply->ok &&
      result.reply->refusals.at(0).reason == "in_future") {
    clock_error_ms = 0;
    result = world.Do(scene, request);
  }
  if (result.effect == Effect::kNo) Must(result.status);
  row.Settle(result.effect, result.reply && !result.reply->ok ? result.reply->refusals.at(0).reason : "");
  world.Check();
}

void AddAtDesk(World& world) {
  Entry& entry = DrawAny(world);
  Add(world, entry,
      {.restricts = !entry.office.empty() && !world.given.contains(entry.id) && world.OneIn(4),
       .decides_valid = world.OneIn(6),
       .is_by_clerk = true});
}

// Tells whether the holder has a record that was ended for fraud, and whose grounds this entry's office may not read.
bool MayRestOnHiddenFraud(World& world, const Entry& entry) {
  const auto hides_fraud = [&](const Entry& other) {
    return other.site == entry.site && other.person == entry.person && other.office != entry.office &&
           world.judge.Possibly(other, &Fate::was_fraud);
  };
  return !world.Where(hides_fraud).empty();
}

// A refusal without a ground covers only the values that the clerk has seen. It covers the number if the case was about
// fraud, or about a revoked record that would return.
void NoteRefusal(World& world, const app::ShownCase& dismissed, const Mark& seen, Effect effect) {
  const Entry& entry = world.entries[seen.entry];
  world.judge.Note(entry, effect, [&](Fate& fate) {
    fate.refused_editions.insert(seen.edition);
    fate.is_number_refused |= dismissed.record || dismissed.evidence.contains("fraud");
  });
  if (!MayRestOnHiddenFraud(world, entry)) return;
  world.judge.Note(entry, Effect::kMaybe, [&](Fate& fate) {
    fate.is_number_refused |= fate.refused_editions.contains(seen.edition);
  });
}

// Accepting a held form is the same as giving it again with a decision. Dismissing changes no paper, but a held row then stays refused.
void AnswerCase(World& world) {
  Entry& drawn = DrawAny(world);
  Register(world, drawn);
  for (const app::ShownCase& one : Must(world.sites[drawn.site].Ask(app::ListCases(), drawn.office)).cases) {
    if (one.reason == "past_limit") continue;  // The guarantees have its three answers.
    const Mark mark = one.row ? MarkIn({one.row->attributes.begin(), one.row->attributes.end()}) : Mark{-1};
    if (mark.entry != drawn.id || mark.edition != drawn.edition || one.record ||
        one.origin.starts_with("table.csv")) {
      if (one.reason == "conflict") world.kept_in_conflict.insert(mark.entry);
      if (one.reason == "duplicate_ended" && one.record)
        world.dismissed_survivors.insert(
            MarkIn({one.record->attributes.begin(), one.record->attributes.end()}).entry);
      const Effect effect =
          world.Do(About(drawn, "dismiss " + one.reason), app::DecideCase{one.id, "dismiss"}).effect;
      if (one.row && one.reason != "conflict" && !world.IsLive(world.entries[mark.entry]))
        NoteRefusal(world, one, mark, effect);
      continue;
    }
    const ExpectedRow row(world, drawn, "valid", {.decides_valid = true, .is_by_clerk = true});
    row.Settle(world.Do(About(drawn, "accept " + one.reason), app::DecideCase{one.id, "accept"}).effect, "");
  }
}

void AddByService(World& world) {
  Entry& entry = DrawAny(world);
  const ExpectedRow row(world, entry, "valid", {});
  const auto result = world.Do(
      About(entry), app::PublishRecords{{{entry.Type(), FilledIn(world.RowOf(entry))}}, world.keep_years});
  if (result.effect == Effect::kNo) Must(result.status);
  const bool is_refused = result.reply && !result.reply->outcomes.at(0).refusals.empty();
  row.Settle(result.effect, is_refused ? result.reply->outcomes[0].refusals[0].reason : "");
  world.Check();
}

// A folder gives its reasons as sentences in a file.
std::string RefusalInFolder(const app::PublishWatchedFile::Reply& reply) {
  if (reply.ok) return "";
  const bool lacks_year = files::ReadWholeFile(reply.refused_file, 1 << 20)
                              .value_or("")
                              .contains(identity::ReasonSentence(identity::RejectCode::kIncompleteNumber));
  return lacks_year ? "incomplete_number" : "a reason in the folder";
}

void DropIntoFolder(World& world) {
  Entry& entry = DrawAny(world);
  const Site& site = world.sites[entry.site];
  std::string status = world.OneOf(std::array{"valid", "valid", "suspended", "revoked"});
  // A folder only suspends a cancelled record, so the judge must know whether there is one.
  const bool is_live = world.IsLive(entry);
  if (status == "revoked" && !is_live && world.border.Newest(entry) != nullptr) status = "suspended";
  const auto folder = Must(office::WatchedFolder::Open(
      {site.folder / "watched", WriteMapping(world, entry, site.settings.numbers_have_year)}));
  const std::string file = site.folder / "watched/publishing/table.csv";
  std::filesystem::rename(WriteTable(world, {&entry}, {status}), file);
  const ExpectedRow row(world, entry, status == "revoked" && is_live ? "suspended" : status,
                        {.is_of_folder = true});
  Scene scene = About(entry, status);
  scene.by_connector = true;
  const auto result = world.Do(scene, app::PublishWatchedFile{*folder, file});
  if (result.effect == Effect::kNo) Must(result.status);
  if (result.effect == Effect::kMaybe) world.sites[entry.site].untagged.insert(entry.id);
  row.Settle(result.effect, result.reply ? RefusalInFolder(*result.reply) : "");
  world.Check();
}

// Lets OpenCRVS have this one event, and returns the settings with which a connector reads it.
office::OpenCrvsSettings ServeEvent(World& world, const Entry& entry, bool is_revoked) {
  constexpr char kTime[] = "2024-03-20T10:00:00.000Z";
  office::OpenCrvsSettings settings;
  settings.auth = settings.events = "https://opencrvs.invalid";
  settings.client_secret_file = world.sites[entry.site].Write("opencrvs.secret", "made up");
  settings.country.keep_years = world.keep_years;
  office::EventForm& form = settings.country.forms.emplace_back();
  form.type = identity::FindRecordType(form.event = "birth");
  const Values row = world.RowOf(entry);
  for (const auto& [name, value] : row) {
    if (name != entry.Key()) form.fields[name] = {name};
  }
  Json actions = Json::array();
  Entry then = entry;
  for (then.edition = 0; then.edition <= entry.edition; ++then.edition) {
    actions.push_back({{"type", then.edition == 0 ? "REGISTER" : "APPROVE_CORRECTION"},
                       {"declaration", world.RowOf(then)},
                       {"registrationNumber", row.at(entry.Key())}});
  }
  if (is_revoked) actions.push_back({{"type", "CUSTOM"}, {"customActionType", "REVOKE_REGISTRATION"}});
  for (Json& action : actions) action.update({{"status", "Accepted"}, {"createdAt", kTime}});
  world.federation->Serve(settings.auth + "/token", R"({"access_token": "made up"})");
  world.federation->Serve(
      settings.events + "/events/search",
      fmt::format(R"({{"total": 1, "results": [{{"id": "e", "createdAt": "{0}", "updatedAt": "{0}"}}]}})",
                  kTime));
  world.federation->Serve(settings.events + "/events/e",
                          Json{{"type", "birth"}, {"actions", actions}}.dump());
  return settings;
}

Result<app::SyncReply> Trigger(World& world, const Scene& scene, const office::OpenCrvsSettings& settings) {
  const auto events = Must(office::OpenCrvsEvents::Create(settings.country));
  Site& site = world.sites[scene.site];
  const auto open_queue = [&] { return site.Ask(app::OpenEventQueue(), scene.office); };
  // The office's own clock says when the event is due. One that is fast is corrected during the call.
  const int64_t slow_by_ms = std::max<int64_t>(0, -site.clock_error_ms);
  Must(Must(open_queue()).queue->Add("e", world.federation->ledger().now_ms() - slow_by_ms));
  Result<app::SyncReply> result;
  // The queue is opened within the call, as a connector does after each power cut.
  const auto follow = [&](const app::Principal& caller, const app::CallOptions& options) -> absl::Status {
    ASSIGN_OR_RETURN(const auto opened, open_queue());
    office::EventWorker worker(*opened.queue, *events, office::OpenCrvsClient(settings));
    ASSIGN_OR_RETURN(result.reply, site.application().Call(caller, app::FollowEvents{worker}, options));
    return result.reply->stopped;
  };
  static_cast<Outcome&>(result) = world.Perform(scene, app::FollowEvents::kPolicy, follow);
  if (result.effect != Effect::kYes) result.reply.reset();
  // The next event has the same name, and one that waits would prevent a merge.
  Must(open_queue()).queue->Forget("e").IgnoreError();
  return result;
}

void FollowOpenCrvs(World& world, bool by_trigger) {
  Entry* const entry = world.Draw(&Entry::is_in_opencrvs);
  if (entry == nullptr) return;
  const bool is_revoked = world.OneIn(3);
  if (world.OneIn(4)) ++entry->edition;
  const office::OpenCrvsSettings settings = ServeEvent(world, *entry, is_revoked);
  const ExpectedRow row(world, *entry, "valid", {.corrects = true, .is_of_opencrvs = true});
  Scene scene = About(*entry, fmt::format("{} revoked={:d}", entry->edition, is_revoked));
  scene.by_connector = true;
  const auto follow = [&] {
    return by_trigger ? Trigger(world, scene, settings)
                      : world.Do(scene, app::SyncRegister{.settings = settings, .yes = true});
  };
  auto result = follow();
  // A connector takes up an interrupted revocation when it starts again.
  while (is_revoked && result.effect == Effect::kMaybe) result = follow();
  if (result.effect == Effect::kNo) Must(result.status);
  const bool has_problem = result.reply && !result.reply->problems.empty();
  const bool is_sure = !has_problem && world.IsLive(*entry);
  world.judge.Note(*entry, is_sure ? result.effect : Effect::kMaybe, [&](Fate& fate) {
    fate.causes.erase("opencrvs");
    if (is_revoked) fate.causes.insert("opencrvs");
  });
  if (!is_revoked)
    row.Settle(result.effect, has_problem ? "a problem; " + result.reply->problems.begin()->second : "");
  world.Check();
}

// A registrar mistypes the year in OpenCRVS.
void RegisterInTheFuture(World& world) {
  Entry* const entry =
      world.Draw([&](const Entry& one) { return one.is_in_opencrvs && !world.given.contains(one.id); });
  if (entry == nullptr) return;
  Entry mistyped = *entry;
  mistyped.adopted["registration_date"] = "2062-01-01";
  Scene scene = About(*entry, "registered in 2062");
  scene.by_connector = true;
  const uint64_t before = world.federation->ledger().state().attestation_count();
  world.Do(scene,
           app::SyncRegister{.settings = ServeEvent(world, mistyped, /*is_revoked=*/false), .yes = true});
  Demand(world.federation->ledger().state().attestation_count() == before,
         "a date in the future is attested");
}

// A duplicate's row never changes its survivor, so a clerk must hear of it.
void DemandCaseOfSurvivor(World& world, const Entry& survivor) {
  if (!world.IsLive(survivor) || !world.judge.Surely(survivor, &Fate::IsGood) ||
      world.dismissed_survivors.contains(survivor.id))
    return;
  const auto cases = Must(world.sites[survivor.site].Ask(app::ListCases(), survivor.office)).cases;
  const auto is_about_it = [&](const app::ShownCase& one) {
    return one.reason == "duplicate_ended" && one.record &&
           one.record->attestation_number == world.AttestationOf(survivor);
  };
  Demand(std::ranges::any_of(cases, is_about_it),
         "a suspended duplicate's survivor gets no case; " + survivor.Title());
}

std::string Format0Credential(World& world, const Entry& entry) {
  const identity::Record record =
      Must(office::CheckGiven(nullptr, {entry.Type(), FilledIn(world.RowOf(entry))})).record.value();
  const identity::RecordSecret secret;
  const ledger::BatchBody body({Must(identity::RecordTree::Build(record, secret)).commitment()});
  const ledger::fixtures::TestLedger old(1);
  ledger::BatchHeader header = ledger::fixtures::MakeBatchHeader(old.network(), {}, body);
  header.issuer = kAgencies[world.sites[entry.site].state];
  header.record_type = record.type->type;
  const Bytes attested = EncodeEntryHeader(
      old.Next({ledger::Kind::kBatch, SignBatch(header, ledger::fixtures::KeyNamed("old")), "", 1}));
  return Json{{"format", "symbolon-credential/v1"},
              {"network", ToHex(header.network)},
              {"record_type", entry.Type()},
              {"record_version", 1},
              {"attributes", app::AttributesOf(record)},
              {"secret", std::string(64, '0')},
              {"position", 0},
              {"commitment_path", Json::array()},
              {"receipt", ToBase64(Writer().Label("symbolon/receipt/v1").Vec16(attested).bytes())}}
      .dump();
}

void ImportFormat0(World& world) {
  // Format 0 knew no offices, no visas, and no separators such as the numbers of births may have.
  Entry* const drawn = world.Draw([](const Entry& one) {
    return one.Type() != "birth" && one.kind != Kind::kVisa && one.office.empty();
  });
  if (drawn == nullptr) return;
  Entry& entry = *drawn;
  const Site& site = world.sites[entry.site];
  const ExpectedRow row(world, entry, "valid", {});
  const app::ImportCredentials request{
      {site.Write("old.json", Format0Credential(world, entry))},
      {site.Write("statuses.json", R"({"statuses": [{"attestation_number": 0, "status": "valid"}]})")},
      world.keep_years};
  const auto result = world.Do(About(entry), request);
  Demand(result.effect != Effect::kNo || !absl::IsInvalidArgument(result.status), result.status.ToString());
  row.Settle(result.reply && result.reply->attested == 0 ? Effect::kNo : result.effect, "");
  world.Check();
}

}  // namespace

// The limit of a run is left to the histories of the guarantees.
std::string WriteMapping(World& world, const Entry& example, bool with_year) {
  std::string text = fmt::format(
      "version = 1\nrecord_type = '{}'\nrecord_version = 1\nkeep_years = {}\nchange_limit = "
      "1000\n[csv]\nencoding = "
      "'utf-8'\ndelimiter = ','\n"
      "[status.status]\nvalid = 'valid'\nfaulty = 'valid'\nleave_out = 'leave_out'\nsuspended = "
      "'suspended'\nrevoked = 'revoked'\n[fields]\n",
      example.Type(), world.keep_years);
  for (const auto& [name, value] : example.Row(false)) {
    const bool has_year = with_year && example.Type() == "birth" && name == example.Key();
    text += has_year ? fmt::format("{0} = {{ columns = ['year', '{0}'] }}\n", name)
                     : fmt::format("{0} = {{ column = '{0}' }}\n", name);
  }
  return world.sites[example.site].Write(with_year ? "yearly.toml" : "plain.toml", text);
}

std::string WriteTable(World& world, const Entries& entries, const std::vector<std::string>& statuses) {
  std::string text = "year,status";
  for (const auto& [name, value] : entries[0]->Row(false)) text += "," + name;
  for (size_t i = 0; i < entries.size(); ++i) {
    const Entry& entry = *entries[i];
    const std::string status = statuses.empty() ? "valid" : statuses[i];
    text += fmt::format("\n{},{}", entry.is_in_opencrvs ? "" : "2024", status);
    for (const auto& [name, value] : entry.Row(false))
      text += status == "faulty" && name.ends_with("sex") ? "," : "," + value;
  }
  return world.sites[entries[0]->site].Write("table.csv", *world.tables.insert(text + "\n"));
}

Result<app::TableReport> LetThroughIfHeld(World& world, Scene scene, const app::PublishTable& table,
                                          Result<app::TableReport> first) {
  if (!first.reply || !first.reply->held) return first;
  Demand(world.tables.count(Must(files::ReadWholeFile(table.file, 1 << 20))) > 1, "a new table is held");
  scene.must_finish = true;
  Site& site = world.sites[scene.site];
  site.runs_approved_table =
      world.Do(scene, app::DecideCase{first.reply->past_limit_case, "apply"}).was_approved;
  auto again = world.Do(scene, table);
  site.runs_approved_table = false;
  return again;
}

void PublishRow(World& world, Entry& entry, const std::string& status) {
  Publish(world, {&entry}, {status}, {.has_statuses = true});
}

void ExportToTheEnd(World& world, Entry& entry) {
  const size_t publications = world.publications.size();
  do {
    world.may_be_replaced.insert(entry.id);
  } while (Publish(world, {&entry}, {"valid"}, {.has_statuses = true, .corrects = true}) == Effect::kMaybe);
  if (world.publications.size() > publications) world.publications.pop_back();
}

void Register(World& world, Entry& entry) {
  Add(world, entry, {});
}

void PublishRegisters(World& world, const Entries& entries, bool corrects) {
  std::map<std::tuple<int, std::string, std::string>, Entries> tables;
  for (Entry* const entry : entries) tables[{entry->site, entry->office, entry->Type()}].push_back(entry);
  for (const auto& [key, rows] : tables)
    Publish(world, rows, {rows.size(), "valid"}, {.has_statuses = true, .corrects = corrects});
}

void ExportDuplicates(World& world) {
  for (const auto& [duplicate, survivor] : world.survivors) {
    if (!world.sure_duplicates.contains(duplicate)) continue;
    Entry& entry = world.entries[duplicate];
    const bool is_news = !world.judge.Possibly(entry, &Fate::IsSuspendedByTable);
    if (Publish(world, {&entry}, {"suspended"}, {.has_statuses = true}) == Effect::kYes && is_news)
      DemandCaseOfSurvivor(world, world.entries[survivor]);
    if (world.OneIn(2)) UndoExport(world);
    Publish(world, {&entry}, {"valid"}, {.has_statuses = true});
  }
}

std::vector<Step> SourceSteps() {
  return {{{"publish"}, 16, PublishExport},
          {{}, 1, SwapTwins},
          {{"records undo"}, 5, UndoExport},
          {{"records add"}, 6, AddAtDesk},
          {{"records decide"}, 3, AnswerCase},
          {{"registry publish"}, 2, AddByService},
          {{"office watch"}, 2, DropIntoFolder},
          {{"office events"}, 2, [](World& world) { FollowOpenCrvs(world, true); }},
          {{"office sync"}, 2, [](World& world) { FollowOpenCrvs(world, false); }},
          {{}, 1, RegisterInTheFuture},
          {{"records import"}, 1, ImportFormat0}};
}

}  // namespace symbolon::world
