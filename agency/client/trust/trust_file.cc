// Reads and writes trust bundles, for client/files.h.

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <mutex>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/trust/bundle_text.h"
#include "client/trust/head_order.h"
#include "client/trust/verified_members.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

constexpr size_t kLargeBundleBytes = 256 << 10;

// Its members are verified, but its head is not.
struct OpenedBundle {
  SharedMembers members;
  std::optional<Bytes> head;
  bool needs_segments = false;
};

// Returns what follows `start` in the file, if the file begins with it and the rest is short. It reads in small pieces, because
// fresh memory for a large file takes longer to get than to fill.
std::optional<Bytes> ShortRestAfter(const std::string& file, ByteView start) {
  struct stat facts {};
  if (::stat(file.c_str(), &facts) != 0 || !S_ISREG(facts.st_mode) ||
      std::cmp_less(facts.st_size, start.size()) ||
      std::cmp_greater(facts.st_size, start.size() + kMaxBundleEndingBytes))
    return std::nullopt;
  const files::FileDescriptor fd(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
  Bytes buffer(2 * kMaxBundleEndingBytes, '\0');
  const auto next = [&](size_t most) {
    const ssize_t count = ::read(fd.get(), buffer.data(), std::min(most, buffer.size()));
    return ByteView(buffer.data(), static_cast<size_t>(std::max<ssize_t>(count, 0)));
  };
  while (!start.empty()) {
    const ByteView piece = next(start.size());
    if (piece.empty() || !start.starts_with(piece)) return std::nullopt;
    start.remove_prefix(piece.size());
  }
  return Bytes(next(buffer.size()));
}

bool Completes(const BundleEnding& ending, const VerifiedMembers& members) {
  return ending.has_headers == (members.trust.followed_count() > 0);
}

// A server reads its bundle again and again, and usually only the head has changed.
std::optional<OpenedBundle> OpenKnownBundle(const std::string& file) {
  for (const SharedMembers& members : MembersInProcess()) {
    const std::optional<Bytes> rest = ShortRestAfter(file, *members->text);
    const auto ending = rest ? FindBundleEnding(*rest) : std::nullopt;
    if (!ending || ending->Text() != *rest || !Completes(*ending, *members)) continue;
    RecallMembers(members->text, MembersMemory::kProcess);  // It now counts as the last one used.
    return OpenedBundle{members, ending->head, ending->needs_segments};
  }
  return std::nullopt;
}

absl::StatusOr<OpenedBundle> OpenBundleText(Bytes text, MembersMemory memory) {
  const std::optional<BundleEnding> ending = FindBundleEnding(text);
  const Bytes end = ending ? ending->Text() : "";
  text.resize(text.size() - end.size());
  const auto start = std::make_shared<const Bytes>(std::move(text));
  if (const SharedMembers known = ending ? RecallMembers(start, memory) : nullptr;
      known && Completes(*ending, *known))
    return OpenedBundle{known, ending->head, ending->needs_segments};
  ASSIGN_OR_RETURN(BundleFields fields, ParseBundle(*start + end));
  ASSIGN_OR_RETURN(SharedMembers members, VerifyMembers(fields.genesis, fields.headers, memory));
  return OpenedBundle{std::move(members), std::move(fields.head), fields.needs_segments};
}

absl::StatusOr<OpenedBundle> OpenBundle(const std::string& file) {
  if (std::optional<OpenedBundle> known = OpenKnownBundle(file)) return *std::move(known);
  ASSIGN_OR_RETURN(Bytes text, files::ReadWholeFile(file, ledger::kMaxMemberHistoryBytes));
  // A user who may not change the bundle must not get round that by writing to the cache.
  const bool is_writable = ::faccessat(AT_FDCWD, file.c_str(), W_OK, AT_EACCESS) == 0;
  auto opened =
      OpenBundleText(std::move(text), is_writable ? MembersMemory::kProcessAndDisk : MembersMemory::kProcess);
  if (!opened.ok()) return Annotate(opened.status(), file);
  return opened;
}

absl::StatusOr<ledger::Trust> Dated(ledger::Trust trust, const std::optional<Bytes>& head,
                                    const std::string& name) {
  if (!head) return trust;
  ASSIGN_OR_RETURN(const ledger::SignedHead read, ReadHead(*head, trust, name + ": field head"));
  if (RenewDate(read, trust)->newer_registry)
    return absl::InvalidArgumentError(name + ": field membership: lacks changes that the head covers");
  return trust;
}

// A large bundle may leave later heads to this file, so that it need not be written for each. Returns an empty name for a small one.
std::string LaterHeadFile(const std::string& file, const VerifiedMembers& members) {
  if (members.text->size() < kLargeBundleBytes) return "";
  return Path(file).replace_filename("." + Path(file).filename().string() + ".head").string();
}

struct KeptBundle {
  ledger::Trust trust;
  uint64_t own_time_ms = 0;  // This is the time of the head in the bundle itself, or 0.
  bool needs_segments = false;
};

absl::StatusOr<KeptBundle> ReadKeptBundle(const std::string& file) {
  ASSIGN_OR_RETURN(const OpenedBundle opened, OpenBundle(file));
  ASSIGN_OR_RETURN(ledger::Trust trust, Dated(opened.members->trust, opened.head, file));
  const uint64_t own_time_ms = trust.date() ? trust.date()->time_ms : 0;
  if (const std::string later = LaterHeadFile(file, *opened.members); !later.empty())
    trust =
        Dated(trust, files::ReadWholeFile(later, kMaxBundleEndingBytes).value_or(""), later).value_or(trust);
  return KeptBundle{std::move(trust), own_time_ms, opened.needs_segments};
}

// A copy of a post's bundle may lack the hidden file, so the bundle's own head must not get old. Nobody copies the two bundles
// that a client keeps for itself.
bool MayLeaveHeadBeside(const std::string& file, const KeptBundle& kept, const ledger::Trust& next) {
  constexpr uint64_t kRewrittenAfterMs = uint64_t{24} * 3'600'000;
  if (!next.date() || kept.trust.membership().registry_digest != next.membership().registry_digest)
    return false;
  return file.ends_with(".members") || file.ends_with(".newest") ||
         (kept.needs_segments && next.date()->time_ms < kept.own_time_ms + kRewrittenAfterMs);
}

// The threads of a process share a file's temporary name, so two at once could leave a mixture.
absl::Status WriteInTurn(const std::string& file, std::initializer_list<ByteView> parts) {
  static std::mutex mutex;
  static auto* const of_files = new std::map<std::string, std::weak_ptr<std::mutex>>;
  std::unique_lock finding(mutex);
  std::erase_if(*of_files, [](const auto& one) { return one.second.expired(); });
  std::shared_ptr<std::mutex> own = (*of_files)[file].lock();
  if (!own) (*of_files)[file] = own = std::make_shared<std::mutex>();
  finding.unlock();
  const std::lock_guard turn(*own);
  ASSIGN_OR_RETURN(files::GrowingFile out, files::GrowingFile::Create(file));
  for (const ByteView part : parts) RETURN_IF_ERROR(out.Append(part));
  return out.Finish();
}

absl::Status WriteBundleText(const std::string& file, ByteView members, const BundleEnding& ending) {
  const Bytes end = ending.Text();
  if (members.size() + end.size() > ledger::kMaxMemberHistoryBytes) {
    return absl::ResourceExhaustedError(
        fmt::format("{} stays as it is: the new trust bundle has more than {} MiB", file,
                    ledger::kMaxMemberHistoryBytes >> 20));
  }
  return WriteInTurn(file, {members, end});
}

bool IsNewer(const ledger::Trust& a, const ledger::Trust& b) {
  if (!a.date() || !b.date()) return a.date().has_value();
  return std::pair(a.date()->head.head.size, a.date()->time_ms) >
         std::pair(b.date()->head.head.size, b.date()->time_ms);
}

}  // namespace

absl::StatusOr<ledger::Trust> ReadTrustFile(const std::string& file) {
  ASSIGN_OR_RETURN(KeptBundle kept, ReadKeptBundle(file));
  return std::move(kept.trust);
}

bool BundleNeedsSegments(const std::string& file) {
  const auto opened = OpenBundle(file);
  return opened.ok() && opened->needs_segments;
}

absl::StatusOr<ledger::Trust> ReadNewestTrustFile(const std::string& file, const Note& note) {
  const std::string memory = file + ".newest";
  auto known = ReadKeptBundle(memory);
  auto read = ReadKeptBundle(file);
  if ((absl::IsInvalidArgument(read.status()) || absl::IsResourceExhausted(read.status())) && known.ok()) {
    note(fmt::format("{}. Using {}", std::string(read.status().message()), memory));
    return std::move(known->trust);
  }
  RETURN_IF_ERROR(read.status());
  ledger::Trust trust = std::move(read->trust);
  const bool is_known = known.ok() && known->trust.network() == trust.network();
  const bool corrects = is_known && CorrectsDate(trust, known->trust);
  if (is_known && !corrects && IsNewer(known->trust, trust)) {
    note(fmt::format("{} is older than what was there before: using {}", file, memory));
    return std::move(known->trust);
  }
  // What no majority has signed may be made up, and would hide the truth from then on.
  const auto& history = trust.membership().history;
  const bool is_signed = trust.date() && (history.empty() || history.back() <= trust.date()->head.head.size);
  // A release that refuses the bundle falls back on the copy, so that must need segments too.
  const bool differs =
      !is_known || corrects || IsNewer(trust, known->trust) || known->needs_segments != read->needs_segments;
  // Who may not write here goes by the file alone.
  if (is_signed && differs) RenewTrustFile(memory, trust, read->needs_segments).IgnoreError();
  return trust;
}

absl::Status WriteTrustFile(const std::string& file, ByteView genesis, const std::vector<Bytes>& membership,
                            ByteView head) {
  const BundleEnding ending{!membership.empty(), head.empty() ? std::nullopt : std::optional(Bytes(head))};
  if (ReadTrustFile(file).ok()) {
    const std::string name = file + " stays as it is: the new trust bundle";
    const auto members = VerifyMembers(genesis, membership, MembersMemory::kProcessAndDisk);
    RETURN_IF_ERROR(Annotate(members.status(), name));
    RETURN_IF_ERROR(Dated((*members)->trust, ending.head, name).status());
  }
  return WriteBundleText(file, MembersText(genesis, membership), ending);
}

absl::Status RenewTrustFile(const std::string& file, const ledger::Trust& trust,
                            std::optional<bool> needs_segments) {
  const auto size_of = [](const ledger::Trust& t) { return t.date() ? t.date()->head.head.size : 0; };
  const auto before = ReadKeptBundle(file);
  const bool is_same_network = before.ok() && before->trust.network() == trust.network();
  if (is_same_network &&
      (size_of(before->trust) > size_of(trust) || before->trust.followed_count() > trust.followed_count())) {
    return absl::FailedPreconditionError(fmt::format(
        "{} is newer than what the node shows: it knows {} changes of the members and {} entries, "
        "the node shows {} and {}. Ask another node, or again later",
        file, before->trust.followed_count(), size_of(before->trust), trust.followed_count(),
        size_of(trust)));
  }
  ASSIGN_OR_RETURN(const SharedMembers members, RememberMembers(trust));
  BundleEnding ending{
      trust.followed_count() > 0, {}, needs_segments.value_or(is_same_network && before->needs_segments)};
  if (trust.date()) ending.head = EncodeSignedHead(trust.network(), trust.date()->head);
  RETURN_IF_ERROR(
      Dated(members->trust, ending.head, file + " stays as it is: the new trust bundle").status());
  const std::string later = LaterHeadFile(file, *members);
  if (later.empty()) return WriteBundleText(file, *members->text, ending);
  if (is_same_network && before->needs_segments == ending.needs_segments &&
      MayLeaveHeadBeside(file, *before, trust))
    return WriteInTurn(later, {*ending.head});
  RETURN_IF_ERROR(WriteBundleText(file, *members->text, ending));
  ::unlink(later.c_str());
  return absl::OkStatus();
}

std::string WarnOfBundleSize(size_t header_bytes) {
  const size_t bytes = header_bytes / 3 * 4;  // They are written in base64.
  if (bytes < ledger::kMaxMemberHistoryBytes / 4 * 3) return "";
  return fmt::format(
      "The trust bundle has about {:.1f} MiB, and grows with each decision. Above {} MiB, no post can renew "
      "it",
      static_cast<double>(bytes) / (1 << 20), ledger::kMaxMemberHistoryBytes >> 20);
}

}  // namespace symbolon
