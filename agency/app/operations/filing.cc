#include "app/operations/filing.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <absl/strings/strip.h>
#include <fmt/format.h>

#include "app/core/context.h"
#include "files/atomic_file.h"
#include "office/national/hand_over.h"
#include "office/publish/renumbering.h"
#include "office/vault/offices/offices.h"

namespace symbolon::app {
namespace {

constexpr size_t kMaxNumberListBytes = 16 << 20;

absl::StatusOr<office::OfficeId> OfficeWithCode(Context& context, const std::string& code) {
  if (code == "*") return office::kWholeAgency;
  ASSIGN_OR_RETURN(const office::OfficeEntry entry, office::Offices(context.vault()).Find(code));
  return entry.id;
}

// With `from`, the numbers are that office's.
absl::StatusOr<std::vector<RecordId>> ListedRecords(Context& context, const HandOverRecords& request) {
  std::vector<std::string> numbers = request.records.words;
  if (!request.list.empty()) {
    ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(request.list, kMaxNumberListBytes));
    for (const auto line :
         absl::StrSplit(absl::StripPrefix(text, "\xEF\xBB\xBF"), '\n', absl::SkipWhitespace()))
      numbers.emplace_back(absl::StripAsciiWhitespace(line));
    if (numbers.empty())
      return absl::InvalidArgumentError(request.list + " is empty: write one number in each line");
  }
  std::vector<RecordId> ids;
  if (const RecordSelector& named = request.records; named.attestation.size() + named.id.size() > 0) {
    ASSIGN_OR_RETURN(ids, (RecordSelector{{}, named.attestation, named.id, named.type}.SelectEach(context)));
  }
  const std::string prefix = request.from.empty() || request.from == "*" ? "" : request.from + ":";
  for (const std::string& number : numbers) {
    ASSIGN_OR_RETURN(ids.emplace_back(), SelectByNumber(context, prefix + number, request.records.type));
  }
  return ids;
}

}  // namespace

absl::StatusOr<RenumberRecords::Reply> RenumberRecords::Run(Context& context) const {
  if (file.empty() || mapping.empty())
    return absl::InvalidArgumentError("name the table, and its new mapping with --mapping");
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Renumbering plan,
                   office::PlanRenumbering(context.vault(), {file, mapping, "", sheet}));
  Reply reply{check, plan.moved.size(), plan.unchanged, plan.without_record, plan.waiting, plan.refused};
  const auto shown = std::span(plan.moved).first(std::min(plan.moved.size(), office::kMaxShown));
  ASSIGN_OR_RETURN(const auto views, context.ViewById(IdsIn(shown), IfWithheld::kNumberOnly));
  for (const office::MovedRow& row : shown) {
    if (!views.contains(row.id)) continue;
    reply.changes.push_back({row.line, row.before, row.after});
    if (!check && !yes && context.options().confirm)
      context.options().note(fmt::format("  line {}: {} becomes {}", row.line, row.before, row.after));
  }
  if (check || plan.moved.empty()) return reply;
  RETURN_IF_ERROR(context.Confirm(
      yes, fmt::format("{} records will be filed under new numbers. Their papers stay as they are.",
                       reply.renumbered)));
  RETURN_IF_ERROR(context.OpenRegistrar());
  RETURN_IF_ERROR(office::Renumber(context.registrar(), context.vault(), plan));
  return reply;
}

absl::StatusOr<HandOverRecords::Reply> HandOverRecords::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault());
  office::HandOver request;
  ASSIGN_OR_RETURN(request.to, OfficeWithCode(context, to));
  ASSIGN_OR_RETURN(request.ids, ListedRecords(context, *this));
  if (request.ids.empty()) {
    if (from.empty() || from == to || !records.type.empty())
      return absl::InvalidArgumentError(
          "name some records, or another office with --from and without --type");
    RETURN_IF_ERROR(office::CheckIsStateWide(context.vault().log().actor()));
    ASSIGN_OR_RETURN(request.from, OfficeWithCode(context, from));
    request.closes = !keep_open && request.from != office::kWholeAgency;
  }
  office::HandedOver done;
  const auto warn_of_requests = [&](const char* fate) {
    if (!done.lapsing.empty())
      context.options().warn(
          fmt::format("warning: these requests for approval {}: {}", fate, fmt::join(done.lapsing, ", ")));
  };
  if (check || !yes) {
    ASSIGN_OR_RETURN(done, office::HandOverRecords(nullptr, context.vault(), request));
    warn_of_requests("would lapse, so have them decided first");
  }
  if (!check) {
    RETURN_IF_ERROR(context.Confirm(
        yes, fmt::format("{} records will belong to {}, which also sees the restricted ones.{}", done.records,
                         to, request.closes ? " " + from + " will be closed." : "")));
    RETURN_IF_ERROR(context.OpenRegistrar());
    ASSIGN_OR_RETURN(done, office::HandOverRecords(&context.registrar(), context.vault(), request));
    warn_of_requests("have lapsed, so the new office must ask again");
  }
  return Reply{check, done.records, done.renumbered, request.closes};
}

}  // namespace symbolon::app
