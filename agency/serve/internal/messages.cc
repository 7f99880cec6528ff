#include "serve/internal/messages.h"

#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/utf8.h"
#include "client/scans/zone.h"
#include "client/verify/result_json.h"
#include "identity/catalogue/catalogue.h"
#include "identity/paper_reason.h"
#include "serve/internal/error_details.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

std::string DumpAnyBytes(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

pb::Answer AnswerFor(identity::Answer answer) {
  switch (answer) {
    case identity::Answer::kVerified:
      return pb::ANSWER_VERIFIED;
    case identity::Answer::kStatusUnknown:
      return pb::ANSWER_STATUS_UNKNOWN;
    case identity::Answer::kNotChecked:
      return pb::ANSWER_NOT_CHECKED;
    case identity::Answer::kUnreadable:
      return pb::ANSWER_UNREADABLE;
    case identity::Answer::kNotVerified:
      break;
  }
  return pb::ANSWER_NOT_VERIFIED;
}

void FillFacts(const identity::PresentationFacts& facts, pb::Verdict& out) {
  out.set_record_type(std::string(facts.record_type->name));
  auto& attributes = *out.mutable_attributes();
  auto& names = *out.mutable_display_names();
  for (const identity::DisclosedAttribute& attribute : facts.attributes) {
    if (std::optional<std::string> text = TextOf(attribute)) {
      const std::string name(attribute.slot->name);
      attributes[name] = AsUtf8(*std::move(text));
      if (attribute.slot->type == identity::ValueType::kName) names[name] = attributes[name];
      if (attribute.slot->type == identity::ValueType::kLatinName)
        names[name] = absl::StrReplaceAll(attributes[name], {{"<", " "}});
    } else {
      out.add_absent_attributes(std::string(attribute.slot->name));
    }
  }
  for (const auto& [name, value] : facts.other_claims) attributes.insert({AsUtf8(name), AsUtf8(value)});
  out.set_issuer(AsUtf8(facts.issuer));
  out.set_issuer_name(AsUtf8(facts.issuer_name));
  out.set_holder_unproved(facts.holder_silent);
  if (facts.attestation_number) out.set_attestation_number(*facts.attestation_number);
  if (facts.revoked_at_ms) Fill(*facts.revoked_at_ms, *out.mutable_revoked_at());
  if (!facts.status) return;
  out.set_status(StatusFor(*facts.status));
  Fill(facts.head.time_ms, *out.mutable_status_as_of());
  out.set_status_age_seconds(static_cast<uint32_t>(std::min<uint64_t>(facts.age_ms / 1000, UINT32_MAX)));
}

// The issuer confirms a zone as a whole, so its names are no attributes of their own.
void FillNamesOfZone(const passports::Zone& zone, pb::Verdict& out) {
  auto& names = *out.mutable_display_names();
  if (!zone.family_name.empty()) names.insert({"family_name_latin", zone.family_name});
  if (!zone.given_name.empty()) names.insert({"given_name_latin", zone.given_name});
}

}  // namespace

std::string AsUtf8(std::string text) {
  if (IsUtf8(text)) return text;
  return Json::parse(DumpAnyBytes(text)).get<std::string>();
}

bool IsRequired(const google::protobuf::FieldDescriptor& field) {
  return field.has_presence() && field.name() != "revision";
}

absl::StatusOr<Json> FieldsOf(const google::protobuf::Message& request) {
  for (int i = 0; i < request.GetDescriptor()->field_count(); ++i) {
    const google::protobuf::FieldDescriptor* const field = request.GetDescriptor()->field(i);
    if (!field->is_repeated()) continue;
    RETURN_IF_ERROR(CheckCount(request.GetReflection()->FieldSize(request, field), kMaxNames,
                               std::string(field->name()).c_str()));
  }
  std::string text;
  if (!google::protobuf::util::MessageToJsonString(request, &text).ok())
    return absl::InvalidArgumentError("the request has no JSON form");
  const Json given = ParseJson(text);
  Json fields = Json::object();
  for (int i = 0; i < request.GetDescriptor()->field_count(); ++i) {
    const google::protobuf::FieldDescriptor& field = *request.GetDescriptor()->field(i);
    const std::string name(field.name());
    const Json value = given.value(std::string(field.json_name()), Json());
    if (value.is_null() && IsRequired(field) && field.real_containing_oneof() == nullptr)
      return absl::InvalidArgumentError(name + " is missing");
    if (std::count(value.begin(), value.end(), "") > 0)
      return absl::InvalidArgumentError(name + " has an empty value");
    if (!value.is_null()) fields[name.starts_with("attestation_number") ? "attestation" : name] = value;
  }
  return fields;
}

absl::Status FillFromJson(const Json& json, google::protobuf::Message& message) {
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  if (google::protobuf::util::JsonStringToMessage(DumpAnyBytes(json), &message, options).ok())
    return absl::OkStatus();
  return absl::InternalError("the answer does not fit " + std::string(message.GetTypeName()));
}

void Fill(uint64_t time_ms, google::protobuf::Timestamp& out) {
  constexpr uint64_t kLastSecond = 253402300799;  // of the year 9999; JSON has no form for later ones
  out.set_seconds(static_cast<int64_t>(std::min(time_ms / 1000, kLastSecond)));
}

void Fill(const absl::Status& error, pb::Error& out) {
  out.set_code(absl::StatusCodeToString(error.code()));
  out.set_message(AsUtf8(std::string(error.message())));
  out.set_reason(ReasonOf(error));
  AddProblems(error, out);
}

void Fill(const wallet::Invitation& invitation, pb::WalletInvitation& out) {
  out.set_url(invitation.url);
  out.set_tx_code(invitation.tx_code);
  out.set_ticket(invitation.ticket);
  Fill(invitation.until_ms, *out.mutable_until());
}

pb::Status StatusFor(ledger::Status status) {
  if (status == ledger::Status::kValid) return pb::STATUS_VALID;
  return status == ledger::Status::kSuspended ? pb::STATUS_SUSPENDED : pb::STATUS_REVOKED;
}

absl::Status Fill(const CheckedPaper& paper, pb::Verdict& out) {
  if (paper.seal) RETURN_IF_ERROR(FillFromJson(SealJson(*paper.seal), *out.mutable_seal()));
  if (paper.holder) RETURN_IF_ERROR(FillFromJson(HolderJson(*paper.holder), *out.mutable_holder()));
  if (paper.passport || paper.chip || paper.pair) {
    const Json json = PaperJson(paper);
    if (paper.pair) RETURN_IF_ERROR(FillFromJson(json["pair"], *out.mutable_pair()));
    if (paper.passport) RETURN_IF_ERROR(FillFromJson(json["passport"], *out.mutable_passport()));
    if (paper.chip) RETURN_IF_ERROR(FillFromJson(json["chip"], *out.mutable_chip()));
  }
  const identity::PresentationResult& result = *paper.result;
  out.set_answer(AnswerFor(result.answer()));
  out.set_verified(out.answer() == pb::ANSWER_VERIFIED);
  out.set_reason(std::string(result.reason.name()));
  // The reason's own sentence for "accepted" is about entries of the ledger.
  constexpr std::string_view kPassed =
      "The paper has passed its checks. Compare it with these details, and with the person.";
  out.set_sentence(std::string(result.reason == PaperReason::kAccepted ? kPassed : result.reason.sentence()));
  out.set_part(AsUtf8(result.part));
  out.set_issuer_has_left(paper.issuer_has_left);
  out.set_expired(paper.validity == kHasExpired);
  out.set_validity(std::string(paper.validity));
  out.set_training(paper.is_training);
  if (paper.successor) out.set_successor_status(StatusFor(paper.successor->status));
  out.set_offline(paper.fell_back);
  out.set_holder_signed(paper.holder_signed);
  for (const std::string& name : paper.not_shown) out.add_not_shown(name);
  out.set_by_snapshot(paper.by_snapshot);
  if (!result.facts) return absl::OkStatus();
  FillFacts(*result.facts, out);
  if (paper.zone && paper.passport && paper.passport->zone_matches) FillNamesOfZone(*paper.zone, out);
  return absl::OkStatus();
}

absl::Status CheckCount(size_t count, int most, const char* what) {
  if (std::cmp_less_equal(count, most)) return absl::OkStatus();
  return WithReason(
      absl::InvalidArgumentError(fmt::format("a request has at most {} {}, not {}", most, what, count)),
      "too_many");
}

}  // namespace symbolon::serve::internal
