#include "office/notices/inbox.h"

#include <absl/cleanup/cleanup.h>
#include <gmock/gmock.h>

#include <filesystem>
#include <string>

#include "office/vault/notices/notice_store.h"
#include "office/vault/vault.h"

namespace symbolon::office {
namespace {

TEST(InboxTest, AClockThatWasAheadDoesNotStopTheFollowingOfANotice) {
  std::string folder = testing::TempDir() + "symbolon-notices-XXXXXX";
  ASSERT_NE(mkdtemp(folder.data()), nullptr);
  const absl::Cleanup remove_folder = [&] { std::filesystem::remove_all(folder); };
  const auto vault = Vault::Open(folder + "/vault", {folder + "/key", {}}, true, SystemUser()).value();
  NoticeStore store(*vault);
  const auto add = [&](uint64_t due_ms) {
    StoredNotice notice;
    notice.due_ms = due_ms;
    notice.thread = due_ms;
    EXPECT_EQ(store.Put(notice), absl::OkStatus());
    return notice.id;
  };

  constexpr uint64_t kDay = 86'400'000, kNow = 100 * kDay;
  const uint64_t due = add(kNow), of_fast_clock = add(kNow + 365 * kDay);
  add(kNow + kDay);
  add(kNeverDue);
  EXPECT_THAT(Inbox(*vault, kNow).Due(0, 10).value(), testing::ElementsAre(due, of_fast_clock));
}

}  // namespace
}  // namespace symbolon::office
