#include "client/files.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <chrono>
#include <set>
#include <utility>

#include "base/format0.h"
#include "base/memo.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/json.h"
#include "files/atomic_file.h"
#include "ledger/entries/entry_header.h"

namespace symbolon {
namespace {

constexpr size_t kMaxTrustBytes = 8 << 20;

// Refuses an unknown field, and one that occurs twice: two programs would read two networks from one file.
absl::StatusOr<Json> ParseTrust(const Bytes& text) {
  std::set<std::string> seen;
  std::string refused;
  const auto look = [&](int depth, Json::parse_event_t event, const Json& parsed) {
    if (depth > 2) return false;  // no trust bundle is nested deeper
    if (event != Json::parse_event_t::key || depth != 1 || !refused.empty()) return true;
    const auto& name = parsed.get_ref<const std::string&>();
    if (name != "format" && name != "genesis" && name != "membership" && name != "head") {
      refused = fmt::format("field {}: is not a field of a trust bundle", name);
    } else if (!seen.insert(name).second) {
      refused = fmt::format("field {}: occurs twice", name);
    }
    return true;
  };
  Json json = Json::parse(text, look, false);
  const bool whole = text.find('\0') == Bytes::npos;  // the parser takes a NUL for the end
  if (!whole || !json.is_object() || json.value("format", Json()) != "symbolon-trust/v1") {
    return absl::InvalidArgumentError("not a trust bundle (format symbolon-trust/v1)");
  }
  if (!refused.empty()) return absl::InvalidArgumentError(refused);
  return json;
}

// The bytes of a JSON text in base64.
absl::StatusOr<Bytes> BytesIn(const Json& json) {
  if (!json.is_string()) return absl::InvalidArgumentError("is not base64");
  return FromBase64(json.get_ref<const std::string&>());
}

// Format 0 gave configurations the number that tags have now, and tags are in no bundle.
bool IsFormat0Configuration(const Json& item) {
  const auto entry = ledger::DecodeEntryHeader(BytesIn(item).value_or(""));
  return entry.ok() && entry->rules == 0 && entry->kind == ledger::Kind::kTags;
}

absl::StatusOr<ledger::Trust> TrustWithoutHead(const Json& json, const std::string& file) {
  const absl::StatusOr<Bytes> genesis = BytesIn(json.value("genesis", Json()));
  auto trust = genesis.ok() ? ledger::Trust::FromGenesis(*genesis) : genesis.status();
  if (!trust.ok()) return Annotate(trust.status(), file + ": field genesis");
  const Json membership = json.value("membership", Json::array());
  if (!membership.is_array()) return absl::InvalidArgumentError(file + ": field membership: is not a list");
  if (std::any_of(membership.begin(), membership.end(), IsFormat0Configuration)) {
    return absl::InvalidArgumentError(
        file + ": " +
        Format0Message("a trust bundle", "get that of the new network (symbolon member trust)"));
  }
  for (const Json& item : membership) {
    const absl::StatusOr<Bytes> header = BytesIn(item);
    const absl::Status followed = header.ok() ? trust->Follow(*header) : header.status();
    if (!followed.ok()) return Annotate(followed, file + ": field membership");
  }
  return trust;
}

bool IsNewer(const ledger::Trust& a, const ledger::Trust& b) {
  if (!a.date() || !b.date()) return a.date().has_value();
  return std::pair(a.date()->head.head.size, a.date()->time_ms) >
         std::pair(b.date()->head.head.size, b.date()->time_ms);
}

}  // namespace

absl::StatusOr<identity::Credential> ReadCredentialFile(const std::string& file) {
  ASSIGN_OR_RETURN(Bytes json, files::ReadWholeFile(file, identity::kMaxCredentialText));
  WipeOnExit wipe(json);
  auto credential = identity::ReadCredential(json);
  if (!credential.ok()) return Annotate(credential.status(), file);
  return credential;
}

absl::StatusOr<std::string> ReadShownFile(const std::string& file) {
  absl::StatusOr<Bytes> text = files::ReadWholeFile(file, identity::kMaxPresentationText);
  if (!absl::IsResourceExhausted(text.status())) return text;
  return absl::InvalidArgumentError(file + ": is longer than any presentation");
}

absl::StatusOr<identity::Presentation> ReadPresentationFile(const std::string& file) {
  ASSIGN_OR_RETURN(const std::string text, ReadShownFile(file));
  auto presentation = identity::DecodePresentationText(text);
  if (!presentation.ok()) return Annotate(presentation.status(), file);
  return presentation;
}

absl::Status WritePresentationFile(const std::string& file, const identity::Presentation& presentation) {
  return files::WriteFileAtomically(file, identity::PresentationLine(presentation) + "\n", 0600);
}

absl::StatusOr<ledger::SignedHead> ReadHead(ByteView bytes, const ledger::Trust& trust,
                                            const std::string& name) {
  absl::StatusOr<ledger::SignedHead> head = ledger::DecodeSignedHead(bytes, trust.network());
  if (!head.ok()) return Annotate(head.status(), name);
  const auto facts = trust.VerifyHead(*head);
  if (!facts.ok()) return absl::InvalidArgumentError(fmt::format("{}: {}", name, facts.message()));
  return head;
}

absl::StatusOr<ledger::Trust> ReadTrustFile(const std::string& file) {
  ASSIGN_OR_RETURN(Bytes text, files::ReadWholeFile(file, kMaxTrustBytes));
  const absl::StatusOr<Json> json = ParseTrust(text);
  if (!json.ok()) return Annotate(json.status(), file);
  // A command reads its bundle for each connection, and usually only the head has changed.
  constexpr size_t kRememberedBundles = 4;
  static auto* const checked = new Memo<absl::StatusOr<ledger::Trust>>(kRememberedBundles);
  Json members = *json;
  members.erase("head");
  auto trust = checked->Get(Sha256(members.dump()), [&] { return TrustWithoutHead(members, file); });
  RETURN_IF_ERROR(trust.status());
  if (json->contains("head")) {
    const absl::StatusOr<Bytes> bytes = BytesIn((*json)["head"]);
    if (!bytes.ok()) return Annotate(bytes.status(), file + ": field head");
    ASSIGN_OR_RETURN(const ledger::SignedHead head, ReadHead(*bytes, *trust, file + ": field head"));
    if (trust->SetDate(head)->newer_registry) {
      return absl::InvalidArgumentError(file + ": field membership: lacks changes that the head covers");
    }
  }
  return trust;
}

absl::StatusOr<ledger::Trust> ReadNewestTrustFile(const std::string& file, const Note& note) {
  const std::string memory = file + ".newest";
  auto known = ReadTrustFile(memory);
  auto read = ReadTrustFile(file);
  if (absl::IsInvalidArgument(read.status()) && known.ok()) {
    note(fmt::format("{}. Using {}", std::string(read.status().message()), memory));
    return known;
  }
  ASSIGN_OR_RETURN(ledger::Trust trust, std::move(read));
  const bool is_known = known.ok() && known->network() == trust.network();
  if (is_known && IsNewer(*known, trust)) {
    note(fmt::format("{} is older than what was there before: using {}", file, memory));
    return known;
  }
  // What no majority has signed may be made up, and would hide the truth from then on.
  const auto& history = trust.membership().history;
  const bool is_signed = trust.date() && (history.empty() || history.back() <= trust.date()->head.head.size);
  // Who may not write here goes by the file alone.
  if (is_signed && (!is_known || IsNewer(trust, *known))) RenewTrustFile(memory, trust).IgnoreError();
  return trust;
}

absl::Status WriteTrustFile(const std::string& file, ByteView genesis, const std::vector<Bytes>& membership,
                            ByteView head) {
  Json json = {{"format", "symbolon-trust/v1"}, {"genesis", ToBase64(genesis)}};
  for (const Bytes& header : membership) json["membership"].push_back(ToBase64(header));
  if (!head.empty()) json["head"] = ToBase64(head);
  return files::WriteFileAtomically(file, json.dump(1) + "\n");
}

absl::Status RenewTrustFile(const std::string& file, const ledger::Trust& trust) {
  const auto size_of = [](const ledger::Trust& t) { return t.date() ? t.date()->head.head.size : 0; };
  const auto before = ReadTrustFile(file);
  if (before.ok() && before->network() == trust.network() &&
      (size_of(*before) > size_of(trust) || before->followed().size() > trust.followed().size())) {
    return absl::FailedPreconditionError(fmt::format(
        "{} is newer than what the node shows: it knows {} changes of the members and {} entries, "
        "the node shows {} and {}. Ask another node, or again later",
        file, before->followed().size(), size_of(*before), trust.followed().size(), size_of(trust)));
  }
  ASSIGN_OR_RETURN(const Bytes genesis, ledger::EncodeGenesis(trust.genesis()));
  const Bytes head = trust.date() ? EncodeSignedHead(trust.network(), trust.date()->head) : Bytes();
  return WriteTrustFile(file, genesis, trust.followed(), head);
}

uint64_t NowMs() {
  return static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(
                                   std::chrono::system_clock::now().time_since_epoch())
                                   .count());
}

std::string AgeText(uint64_t ms) {
  const uint64_t seconds = ms / 1000, minutes = seconds / 60, hours = minutes / 60;
  if (hours >= 48) return fmt::format("{} days", hours / 24);
  if (minutes >= 120) return fmt::format("{} h", hours);
  if (seconds >= 120) return fmt::format("{} min", minutes);
  return fmt::format("{} s", seconds);
}

std::string TimeText(uint64_t ms) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(static_cast<std::time_t>(ms / 1000)));
}

}  // namespace symbolon
