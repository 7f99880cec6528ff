#include "app/publishing/publications.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "app/core/context.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/undo/undo_publication.h"
#include "office/vault/sources/publications.h"

namespace symbolon::app {

absl::StatusOr<ListPublications::Reply> ListPublications::Run(Context& context) const {
  using Event = office::RecordEvent;
  constexpr std::array kStates = {"interrupted", "published", "undoing", "undone"};
  RETURN_IF_ERROR(context.OpenVault());
  office::Publications publications(context.vault());
  ASSIGN_OR_RETURN(const std::vector<office::Publication> all, publications.List(before, office::kMaxShown));
  Reply reply;
  for (const office::Publication& one : all) {
    ASSIGN_OR_RETURN(auto counts, publications.CountsOf(one.number));
    reply.publications.push_back(
        {one.number, TimeText(one.time_ms), one.by, one.name, std::string(one.type->name),
         kStates.at(one.state), counts[Event::kAdded] + counts[Event::kReturned], counts[Event::kCorrected],
         counts[Event::kRevoked], counts[Event::kSuspended] + counts[Event::kStillSuspended],
         counts[Event::kReinstated] + counts[Event::kProvisionalLifted]});
  }
  return reply;
}

absl::StatusOr<UndoPublication::Reply> UndoPublication::Run(Context& context) const {
  if (earlier.empty() != mapping.empty())
    return absl::InvalidArgumentError("give --earlier and --mapping together");
  RETURN_IF_ERROR(check ? context.OpenVault() : context.OpenRegistrar());
  if (!check) RETURN_IF_ERROR(office::BeginPublishing(context.registrar(), context.vault()).status());
  ASSIGN_OR_RETURN(const office::Publication found, office::Publications(context.vault()).Get(publication));
  office::Undoing undoing(context.vault(), found);
  office::UndoPreview planned;
  Reply reply;
  bool goes_on = false;
  const auto prepare = [&]() -> absl::Status {
    if (!earlier.empty())
      RETURN_IF_ERROR(undoing.ReadEarlier({earlier, mapping, std::string(found.type->name)}));
    ASSIGN_OR_RETURN(planned, undoing.Preview());
    reply = {static_cast<const office::UndoOutcome&>(planned), planned.missing == 0 || skip_missing, check,
             publication};
    ASSIGN_OR_RETURN(const auto views, context.ViewById(IdsIn(planned.examples), IfWithheld::kSkip));
    for (const auto& [id, act] : planned.examples) {
      if (views.contains(id))
        reply.records.push_back({views.at(id).number, views.at(id).attestation_number, std::string(act)});
    }
    if (preview) preview(reply);
    if (const office::Actor& actor = context.vault().log().actor();
        !office::HasWholeVault(actor) && actor.office != found.office && !found.is_handed_over)
      context.options().warn(
          "tell the office that has published this: if it has restricted records in it, only it can undo "
          "those");
    if (planned.held > 0)
      context.profile().note(fmt::format(
          "warning: held records stay revoked: {}. Their person has another record that is revoked or "
          "suspended, or has died. If one is right, publish its row with --again --decide valid",
          planned.held));
    if (planned.kept_adoptions > 0)
      context.options().warn(fmt::format(
          "records of adopted children that keep this publication's values: {}. Their former values may name "
          "the birth parents, so mend what is wrong with `symbolon records correct`",
          planned.kept_adoptions));
    if (!planned.in_doubt.empty())
      context.profile().note(fmt::format(
          "warning: expired records that may still have the wrong values are suspended: attestations {}. If "
          "a paper is right, lift that with `symbolon records reinstate --attestation`",
          fmt::join(planned.in_doubt, ", ")));
    if (!planned.without_survivor.empty())
      context.options().warn(
          fmt::format("this revokes records that were kept instead of their duplicates, so these people will "
                      "have no valid record. To bring a duplicate back, run `symbolon records reissue "
                      "--decide valid --attestation` with its number: {}",
                      fmt::join(planned.without_survivor, ", ")));
    goes_on = !check && reply.ok && found.state != office::Publication::kUndone;
    return context.Confirm(
        yes || !goes_on,
        fmt::format("Publication {} will be undone: {} revoked, {} attested anew, {} suspended, {} "
                    "reinstated. Records that are attested anew need new certificates.",
                    publication, reply.revoked, reply.restored, reply.suspended, reply.reinstated));
  };
  RETURN_IF_ERROR(check ? prepare() : context.registrar().WithoutKey(prepare));
  if (goes_on)
    RETURN_IF_ERROR(undoing.CarryOut(context.registrar(), planned,
                                     std::bind_front(context.options().progress, "undoing")));
  return reply;
}

}  // namespace symbolon::app
