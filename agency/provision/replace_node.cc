#include "provision/replace_node.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "base/status_macros.h"
#include "client/governance/admission.h"
#include "client/governance/propose.h"
#include "client/governance/submit.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "provision/hand_over.h"
#include "provision/node_folder.h"
#include "provision/run_import.h"
#include "provision/service.h"
#include "provision/tls_key.h"
#include "provision/undo.h"
#include "provision/up.h"
#include "storage/lost_data.h"

namespace symbolon::cli {
namespace {

constexpr int kAnswerMs = 3000, kStartMs = 20'000;

// One run. Each step looks at what is there, and does what is missing.
class Replacement {
 public:
  Replacement(const ReplacementObserver& observer, const ReplaceNodeOptions& options, ClientProfile profile,
              MembersNow now)
      : observer_(observer),
        o_(options),
        agency_(options.wanted.agency),
        profile_(std::move(profile)),
        now_(std::move(now)) {}

  absl::StatusOr<Json> Run() {
    DropUnfinishedNode();
    if (!files::FileExists(StateFile()) && !o_.copies.empty()) return TellIfDone();
    RETURN_IF_ERROR(files::FileExists(StateFile()) ? Resume() : Begin());
    RETURN_IF_ERROR(Prepare());
    RETURN_IF_ERROR(Import());
    ASSIGN_OR_RETURN(std::string waits_for, StartNext());
    if (waits_for.empty()) {
      ASSIGN_OR_RETURN(waits_for, Decide(o_.copies));
    }
    says_.update({{"ok", waits_for.empty()}, {"done", waits_for.empty()}, {"waits_for", waits_for}});
    if (!waits_for.empty()) return says_;
    RETURN_IF_ERROR(Finish());
    return says_;
  }

 private:
  Path StateFile() const { return o_.network / agency_ / "replacement.json"; }
  Path ProposalFileName() const { return ProposalFor(o_.network, agency_, next_.name); }
  const ledger::Registry& registry() const { return now_.trust.registry(); }

  absl::StatusOr<ledger::Node> ChooseOld() const {
    std::vector<ledger::Node> own;
    for (const auto& member : registry().members()) {
      const ledger::Node& node = *member.node;
      const bool is_meant =
          o_.old_node.empty() || o_.old_node == node.name || o_.old_node == std::to_string(node.number);
      if (member.agency->id == agency_ && is_meant) own.push_back(node);
    }
    if (own.size() > 1)
      std::erase_if(own, [](const ledger::Node& node) { return node.kind != ledger::NodeKind::kVoter; });
    if (own.size() == 1) return own.front();
    return absl::InvalidArgumentError(
        fmt::format("name one of the nodes of {} with --node: symbolon member list shows them", agency_));
  }

  absl::StatusOr<Path> FolderOfOld(const std::string& name) const {
    if (!o_.old_folder.empty()) {
      RETURN_IF_ERROR(files::ReadWholeFile(ConfigIn(o_.old_folder), kMaxProfileBytes).status());
      return o_.old_folder;
    }
    ASSIGN_OR_RETURN(const std::vector<NodeFolder> nodes, NodesOf(o_.network));
    for (const NodeFolder& node : nodes) {
      const auto request = ReadNodeRequest(node.node);
      if ((request.ok() ? request->node.name : node.node) == name) return node.dir;
    }
    return Path();
  }

  // The registrar's has every seed that the agency ever had.
  std::vector<Path> Seeds() const {
    if (!o_.seed.empty()) return {o_.seed};
    std::vector<Path> seeds = {RoleDir(o_.network, agency_, "registrar") / "lookup.seed"};
    if (!old_.folder.empty()) seeds.push_back(old_.folder / "lookup.seed");
    return seeds;
  }

  // Signatures belong to a replacement that was begun before.
  absl::StatusOr<Json> TellIfDone() const {
    const std::string& file = o_.copies.front();
    ASSIGN_OR_RETURN(const Admission copy, ReadAdmissionFile(file));
    ASSIGN_OR_RETURN(const SimulatedAdmission course, SimulateAdmission(copy, now_.trust.genesis()));
    const auto* const removal = std::get_if<ledger::RemoveNode>(&course.proposals.back().action);
    const auto next = registry().FindNode(course.node.node.number);
    const auto old = registry().FindNode(removal == nullptr ? 0 : removal->number);
    if (course.node.agency != agency_ || !next || next->node->log_key != course.node.node.log_key || !old ||
        old->node->IsMember()) {
      return absl::FailedPreconditionError(
          fmt::format("no replacement is under way in {}, and {} is of none that {} has made: run this where "
                      "it was begun, or begin one without --signed",
                      (o_.network / agency_).string(), file, agency_));
    }
    observer_.done(fmt::format("that is done: {} has replaced {}", next->node->name, old->node->name));
    return Json{{"ok", true},
                {"done", true},
                {"waits_for", ""},
                {"old", old->node->name},
                {"name", next->node->name}};
  }

  // An earlier run may have been killed while it made the node. Nobody has seen its keys, so they can be deleted.
  void DropUnfinishedNode() const {
    const Json noted = ParseJson(files::ReadWholeFile(StateFile(), kMaxProfileBytes).value_or(""));
    if (!noted.is_object() || !noted.value("making", Json()).is_number_unsigned()) return;
    const uint64_t number = noted["making"];
    const bool is_service = noted.value("new_folder", Json()) == kServiceDir.string();
    const Path folder = is_service ? kServiceDir : AddedNodeDir(o_.network, agency_, number);
    const auto request = ReadNodeRequest(NodeRequest(folder));
    if ((request.ok() && request->node.number == number) || registry().FindNode(number)) return;
    std::error_code ignored;  // what stays is passed over, or named
    if (!is_service) std::filesystem::remove_all(folder, ignored);
    const Bytes config = files::ReadWholeFile(ConfigIn(folder), kMaxProfileBytes).value_or("");
    if (config.find(fmt::format("\nnode = {}\n", number)) != Bytes::npos)
      std::filesystem::remove(ConfigIn(folder), ignored);
    std::filesystem::remove(StateFile(), ignored);
  }

  absl::Status Begin() {
    ASSIGN_OR_RETURN(const ledger::Node old, ChooseOld());
    ASSIGN_OR_RETURN(const Path folder, FolderOfOld(old.name));
    old_ = PathsOfNode(old.name, folder);
    if (!registry().FindAgency(agency_)->lookup.keys.empty() &&
        std::ranges::none_of(Seeds(), [](const Path& file) { return files::FileExists(file); })) {
      return absl::FailedPreconditionError(
          "the new node needs the agency's lookup.seed, or look-ups and passport checks would end: name the "
          "registrar's copy with --seed");
    }
    const auto client = ConnectTo(profile_, old.name, kAnswerMs);
    const auto state = client.ok() ? (*client)->State() : client.status();
    is_old_copy_ = state.ok() && std::ranges::count(state->warnings, "old_copy", &api::Warning::reason) > 0;
    NewNode wanted = o_.wanted;
    wanted.members = registry();
    ASSIGN_OR_RETURN(wanted.number, FreeNodeNumber(o_.network, agency_, registry()));
    if (wanted.service) RETURN_IF_ERROR(CheckServiceIsFree());
    const Path next = wanted.service ? kServiceDir : AddedNodeDir(o_.network, agency_, wanted.number);
    const Json noted = {{"old", old.name},
                        {"old_folder", folder.empty() ? "" : std::filesystem::absolute(folder).string()},
                        {"old_copy", is_old_copy_},
                        {"new_folder", std::filesystem::absolute(next).string()},
                        {"making", wanted.number}};
    Undo undo;
    RETURN_IF_ERROR(files::WriteFileAtomically(undo.WillMake(StateFile()), noted.dump(1) + "\n"));
    ASSIGN_OR_RETURN(const NewNodeFolder made,
                     AddNodeFolder(o_.network, wanted, static_cast<int64_t>(NowMs() / 1000)));
    undo.Keep();
    observer_.done(fmt::format("node {} {} at {}, in {}, is to replace {}", made.number, made.name,
                               made.address, made.folder.string(), old.name));
    return Resume();
  }

  absl::Status Resume() {
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(StateFile(), kMaxProfileBytes));
    Json noted = ParseJson(text);
    const auto field = [&](const char* name) {
      return noted.is_object() && noted.value(name, Json()).is_string() ? noted[name].get<std::string>() : "";
    };
    const auto old = registry().FindNodeByName(field("old"));
    const auto request = ReadNodeRequest(NodeRequest(field("new_folder")));
    if (!old || !request.ok())
      return absl::InvalidArgumentError(StateFile().string() +
                                        " names no replacement that could go on: delete it to begin anew");
    if (noted.erase("making") > 0)
      RETURN_IF_ERROR(files::WriteFileAtomically(StateFile(), noted.dump(1) + "\n"));
    request_ = *request;
    request_.node.kind = old->node->IsMember() ? old->node->kind : ledger::NodeKind::kVoter;
    old_number_ = old->node->number;
    is_old_copy_ = noted.value("old_copy", Json()) == true;
    old_ = PathsOfNode(old->node->name, o_.old_folder.empty() ? Path(field("old_folder")) : o_.old_folder);
    next_ = PathsOfNode(request_.node.name, field("new_folder"));
    if (!o_.old_data.empty()) old_.data = o_.old_data;
    if (std::error_code none; std::filesystem::equivalent(old_.data, next_.data, none)) old_.data.clear();
    says_ = {{"old", old_.name},
             {"name", next_.name},
             {"directory", next_.folder.string()},
             {"proposal", ProposalFileName().string()}};
    return absl::OkStatus();
  }

  // Once the new node has run, its operator may have changed its settings.
  absl::Status Prepare() {
    if (files::FileExists(ProposalFileName())) return absl::OkStatus();
    ASSIGN_OR_RETURN(const bool has_seed, CarrySeed(Seeds(), next_));
    if (has_seed) observer_.done("it has the seed for look-ups");
    if (old_.folder.empty()) {
      observer_.warning(
          fmt::format("the node.toml of {} is not here (--old): if it had a web port, give the new node its "
                      "[http] settings",
                      old_.name));
    } else {
      // Two nodes on one machine cannot have the same port.
      RETURN_IF_ERROR(CarrySettings(old_, next_, /*leaves_web_port=*/RunsIn(old_.folder)));
      observer_.done("it has the settings of " + old_.name);
    }
    return Propose();
  }

  // If another decision has come between the two steps, the second one is proposed alone.
  absl::Status Propose() {
    const Path steward_file = StewardDir(o_.network, agency_) / "steward.toml";
    std::optional<StewardFile> steward;
    if (files::FileExists(steward_file)) {
      ASSIGN_OR_RETURN(steward, ReadStewardFile(steward_file));
    }
    if (registry().FindNode(request_.node.number))
      return symbolon::Propose(now_, ledger::RemoveNode{old_number_}, ProposalFileName()).status();
    ASSIGN_OR_RETURN(Admission proposal, ProposeReplacement(request_, old_number_, now_.trust));
    if (steward) RETURN_IF_ERROR(SignAdmission(*steward, proposal));
    return WriteAdmissionFile(ProposalFileName(), proposal);
  }

  // It is noted as done, because the disk may be gone by the next run, and the new node must then keep running.
  absl::Status Import() {
    if (o_.import.empty() || !CertificateToFetch(next_.folder).empty()) return absl::OkStatus();
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(StateFile(), kMaxProfileBytes));
    Json noted = ParseJson(text);
    const auto votes = [&](const ledger::Member& member) {
      return member.number == request_.node.number && member.kind == ledger::NodeKind::kVoter;
    };
    // A node gets its vote only when it has caught up.
    if (noted.contains("imported") || std::ranges::any_of(now_.trust.membership().in_force.members, votes))
      return absl::OkStatus();
    if (next_.folder != kServiceDir) {
      RETURN_IF_ERROR(StopIn(next_.folder));
    } else if (RunsIn(next_.folder)) {
      return absl::FailedPreconditionError(
          "the new node cannot take an export while it runs: systemctl stop symbolon-node, and run this "
          "command again");
    }
    ASSIGN_OR_RETURN(const std::string summary,
                     RunNodeImport(ConfigIn(next_.folder), o_.import, observer_.note));
    observer_.done(summary);
    noted["imported"] = true;
    return files::WriteFileAtomically(StateFile(), noted.dump(1) + "\n");
  }

  // Each of the two says what it waits for; empty: nothing.
  absl::StatusOr<std::string> StartNext() {
    if (!CertificateToFetch(next_.folder).empty() || next_.folder == kServiceDir) {
      observer_.detail("  " + StartNewNode(o_.network, next_.folder));
    } else {
      RETURN_IF_ERROR(StartIn(next_.folder));
    }
    if (!CertificateToFetch(next_.folder).empty()) return "certificate";
    ASSIGN_OR_RETURN(const std::unique_ptr<api::Client> client, ConnectTo(profile_, request_, kAnswerMs));
    // Until it has read the ledger, it may not know this operator.
    for (Patience patience(kStartMs); IsAway(client->State().status());) {
      if (patience.Wait()) continue;
      observer_.failure(fmt::format("{} does not answer at {}. Start it, and run this command again",
                                    next_.name, request_.node.address));
      if (const std::string log = LogTail(next_.folder, 3); !log.empty()) observer_.detail(log);
      return "node";
    }
    return "";
  }

  absl::StatusOr<std::string> Decide(const std::vector<std::string>& copies) {
    if (!registry().FindNode(old_number_)->node->IsMember()) return "";
    const std::string file = ProposalFileName();
    if (!IsAdmissionFile(file)) {
      observer_.warning(
          fmt::format("{} is admitted. Have the stewards sign {}, and submit it: symbolon member submit. "
                      "Then run this command again",
                      next_.name, file));
      return "signatures";
    }
    ASSIGN_OR_RETURN(Admission proposal, ReadAdmissionFile(file));
    for (const std::string& name : copies) {
      ASSIGN_OR_RETURN(const Admission copy, ReadAdmissionFile(name));
      RETURN_IF_ERROR(Annotate(AddSignatures(copy, proposal), name));
    }
    if (!copies.empty()) RETURN_IF_ERROR(WriteAdmissionFile(file, proposal));
    ASSIGN_OR_RETURN(const Json shown, DescribeAdmission(proposal, now_.trust.genesis(), &now_.trust));
    if (!shown.value("problem", "").empty()) {
      observer_.warning("another decision came first, so the proposal is made anew");
      RETURN_IF_ERROR(Propose());
      return Decide({});
    }
    if (const std::string who = shown["who_must_sign"]; !who.empty()) {
      observer_.warning(fmt::format("{} waits for the stewards:", file));
      observer_.proposal(shown);
      observer_.detail(fmt::format("  next: {}, each once: symbolon member sign {} --steward steward.toml",
                                   who, Path(file).filename().string()));
      observer_.detail("  then: run this command again, with --signed and the files that come back");
      return "signatures";
    }
    return Submit(proposal, shown["steps"]);
  }

  absl::StatusOr<std::string> Submit(const Admission& proposal, const Json& steps) {
    ASSIGN_OR_RETURN(const std::vector<Bytes> decisions, AssembleAdmission(proposal, now_.trust));
    for (size_t i = 0; i < decisions.size(); ++i) {
      ASSIGN_OR_RETURN(const DecisionResult result, SubmitDecision(*now_.client, now_.trust, decisions[i],
                                                                   o_.timeout_s * 1000, observer_.waits_for));
      observer_.done(
          fmt::format("decided in entry {}: {}", result.entry_index, steps[i]["says"].get<std::string>()));
      if (result.carried_out) continue;
      observer_.warning(fmt::format("{} is still catching up: run this command again later", next_.name));
      return "catching_up";
    }
    return "";
  }

  // What is lost does not stop it: the old node may be gone for good.
  absl::Status Finish() {
    if (!old_.folder.empty() && RunsIn(old_.folder)) RETURN_IF_ERROR(StopIn(old_.folder));
    RETURN_IF_ERROR(CarryRevokedSigners(next_, profile_, now_.trust));
    // An old copy has lists that call revoked documents valid.
    const bool has_lost_data =
        !old_.data.empty() && !storage::CheckNoLostData(*storage::OperatingSystemDisk(), old_.data).ok();
    const auto lists = is_old_copy_ || has_lost_data ? absl::FailedPreconditionError("it ran on an old copy")
                                                     : CarryStatusLists(old_, next_, profile_);
    says_["status_lists"] = lists.ok() ? Json(*lists) : Json();
    lists.ok() ? observer_.done(fmt::format("{} status lists are carried over", *lists))
               : observer_.warning(fmt::format("no status lists are carried over ({}). Each office that has "
                                               "a signer runs: symbolon signer lists",
                                               std::string(lists.status().message())));
    const Path archive = o_.network / agency_ / ("journal-" + old_.name);
    const absl::Status archived =
        ArchiveJournal(old_, now_.trust.genesis(), Profile(o_.network, agency_, "auditor"), archive);
    says_["journal"] = archived.ok() ? Json(archive.string()) : Json();
    archived.ok()
        ? observer_.done(fmt::format("its journal is archived: symbolon journal show {} --trust trust.json",
                                     archive.string()))
        : observer_.warning("no journal is archived: " + std::string(archived.message()));
    RETURN_IF_ERROR(TakeWebPort());
    observer_.done(fmt::format("{} has replaced {}", next_.name, old_.name));
    observer_.detail(
        fmt::format("  last: switch {} off for good, and destroy its keys, also in backups", old_.name));
    observer_.detail("        If mirrors or posts read its web port, lead that address to the new node");
    std::error_code ignored;  // another run would do the same again
    std::filesystem::remove(StateFile(), ignored);
    return absl::OkStatus();
  }

  absl::Status TakeWebPort() {
    if (!HasWebPort(old_) || HasWebPort(next_)) return absl::OkStatus();
    RETURN_IF_ERROR(CarrySettings(old_, next_, /*leaves_web_port=*/false));
    if (next_.folder == kServiceDir) {
      observer_.detail("  next: systemctl restart symbolon-node, so that it takes the web port");
      return absl::OkStatus();
    }
    RETURN_IF_ERROR(StopIn(next_.folder));
    return StartNext().status();
  }

  const ReplacementObserver& observer_;
  const ReplaceNodeOptions& o_;
  const std::string agency_;
  const ClientProfile profile_;
  MembersNow now_;
  NodePaths old_, next_;
  ledger::AddNode request_;
  uint64_t old_number_ = 0;
  bool is_old_copy_ = false;
  Json says_;
};

}  // namespace

absl::StatusOr<Json> ReplaceNode(const ReplacementObserver& observer, const ReplaceNodeOptions& options) {
  const Path profile_file = Profile(options.network, options.wanted.agency, "operator");
  ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(profile_file, observer.note));
  ASSIGN_OR_RETURN(const files::FileDescriptor lock, files::LockFolder(profile_file.parent_path()));
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(profile_file, observer.note));
  return Replacement(observer, options, std::move(profile), std::move(now)).Run();
}

}  // namespace symbolon::cli
