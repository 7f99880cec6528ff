#include "office/vault/database/sql_text.h"

#include <mutex>
#include <set>
#include <utility>

namespace symbolon::office {

SqlText SqlText::Intern(std::string text) {
  static std::mutex mutex;
  static auto& all = *new std::set<std::string>;
  const std::lock_guard lock(mutex);
  return SqlText(&*all.insert(std::move(text)).first);
}

}  // namespace symbolon::office
