#include "client/passports/known_tags.h"

#include "base/sha256.h"
#include "base/status_macros.h"

namespace symbolon::passports {
namespace {

Digest HashOf(const std::string& purpose, const Passport& passport) {
  return Sha256({purpose, "\n", passport.issuing_state, "\n", passport.number, "\n", passport.mrz});
}

}  // namespace

absl::StatusOr<LookupTags> KnownTags::GetOrAsk(const ledger::LookupKey& key, const std::string& purpose,
                                               const std::vector<Bytes>& inputs,
                                               absl::FunctionRef<absl::StatusOr<LookupTags>()> ask) {
  Digest question = Sha256({View(key.key), purpose});
  for (const Bytes& input : inputs) question = Sha256({View(question), input});
  {
    const absl::MutexLock lock(&mutex_);
    if (const auto known = tags_.find(question); known != tags_.end()) return known->second;
  }
  ASSIGN_OR_RETURN(const LookupTags tags, ask());
  const absl::MutexLock lock(&mutex_);
  return tags_[question] = tags;
}

bool KnownTags::WasAnnounced(const std::string& purpose, const Passport& passport) const {
  const absl::MutexLock lock(&mutex_);
  return announced_.contains(HashOf(purpose, passport));
}

void KnownTags::NoteAnnounced(const std::string& purpose, const std::vector<Passport>& passports) {
  const absl::MutexLock lock(&mutex_);
  for (const Passport& passport : passports) announced_.insert(HashOf(purpose, passport));
}

std::shared_ptr<KnownTags> OpenChecks::TagsOf(const std::string& name) {
  const auto now = std::chrono::steady_clock::now();
  const Digest key = Sha256(name);
  const absl::MutexLock lock(&mutex_);
  std::erase_if(checks_, [&](const auto& check) { return check.second.ends < now; });
  if (const auto open = checks_.find(key); open != checks_.end()) return open->second.tags;
  auto tags = std::make_shared<KnownTags>();
  if (checks_.size() < kMostChecks) checks_[key] = {tags, now + kLife};
  return tags;
}

}  // namespace symbolon::passports
