#include "client/documents/list_cache.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "http/server.h"
#include "tests/client/documents/document_office.h"

namespace symbolon::documents {
namespace {

constexpr int64_t kHour = 3600;
constexpr int64_t kDay = 86400;

class ListCacheTest : public testing::Test {
 protected:
  ListCacheTest() {
    server_ = Must(http::Server::Start({.listen_address = "127.0.0.1:0"}, [this](std::string_view) {
      ++asked_;
      return http::Response{.status = served_.empty() ? 503 : 200, .body = served_};
    }));
    uri_ = "http://127.0.0.1:" + std::to_string(server_->port()) + "/0";
  }
  ~ListCacheTest() override { std::filesystem::remove_all(folder_); }

  static std::filesystem::path NewFolder() {
    std::string path = testing::TempDir() + "symbolon-lists-XXXXXX";
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    return path;
  }
  void Serve(int64_t signed_s, size_t agency = 0) {
    served_ = Must(
        SignStatusList(office_.SignerOf(agency), DocumentOffice::PositionSecret(), 0, uri_, {}, signed_s));
  }
  // When the list that counts was signed; 0: there is none.
  int64_t Known(ListCache& cache, int64_t now_s) {
    const auto list = cache.Get("THA-DOPA", {uri_}, office_.registry(), now_s, kDay);
    return list.ok() ? list->issued_s() : 0;
  }

  const DocumentOffice office_;
  const std::filesystem::path folder_ = NewFolder();
  std::string uri_;
  Bytes served_;  // empty: the server is out of order
  int asked_ = 0;
  std::unique_ptr<http::Server> server_;
  ListCache desk_{folder_ / "lists", true};
};

TEST_F(ListCacheTest, AsksAgainAfterAMinute) {
  Serve(kOfficeNow);
  for (const int64_t later : {int64_t{0}, int64_t{59}})
    EXPECT_EQ(Known(desk_, kOfficeNow + later), kOfficeNow);
  EXPECT_EQ(asked_, 1);
  Serve(kOfficeNow + 60);
  EXPECT_EQ(Known(desk_, kOfficeNow + 60), kOfficeNow + 60);
  EXPECT_EQ(asked_, 2);
}

TEST_F(ListCacheTest, GoesOnWithoutANetworkUntilTheListHasExpired) {
  Serve(kOfficeNow);
  EXPECT_EQ(Known(desk_, kOfficeNow), kOfficeNow);
  served_.clear();
  ListCache offline((folder_ / "lists").string(), false);
  for (ListCache* desk : {&desk_, &offline}) {
    EXPECT_EQ(Known(*desk, kOfficeNow + kStatusListLifeS - 1), kOfficeNow);
    EXPECT_EQ(Known(*desk, kOfficeNow + kStatusListLifeS), 0);
  }
  EXPECT_EQ(asked_, 2);  // once for a newer one, not for each person
}

TEST_F(ListCacheTest, TheLedgerSaysWhenAListIsFetchedAndAnOldCopyConfirmsNothing) {
  const auto covering = [&](uint64_t entry) {
    return Must(SignStatusList(office_.SignerOf(0), DocumentOffice::PositionSecret(), 0, uri_, {}, kOfficeNow,
                               ListOnLedger{{}, {.entry = entry}}));
  };
  uint64_t last_change = 5;
  Bytes at_node = served_ = covering(5);
  desk_.set_renewal({.ask_nodes = [&](const auto&...) { return std::vector{at_node}; },
                     .ask_ledger =
                         [&](const ListOnLedger& list) {
                           return ListStanding{list.scope.entry < last_change ? ListStanding::kOutdated
                                                                              : ListStanding::kCurrent};
                         }});
  const auto standing_after = [&](int64_t seconds) {
    Known(desk_, kOfficeNow + seconds);
    return desk_.standing().kind;
  };
  for (const int64_t seconds : {0, 600}) EXPECT_EQ(standing_after(seconds), ListStanding::kCurrent);
  EXPECT_EQ(asked_, 1);
  last_change = 6;
  EXPECT_EQ(standing_after(603), ListStanding::kOutdated);
  at_node = covering(6);
  EXPECT_EQ(standing_after(606), ListStanding::kCurrent);
}

class OutdatedListTest : public ListCacheTest {
 protected:
  OutdatedListTest() { Sign(kOfficeNow); }

  void Sign(int64_t time_s) {
    served_ = Must(SignStatusList(office_.SignerOf(0), DocumentOffice::PositionSecret(), 0, uri_, {}, time_s,
                                  ListOnLedger{{}, {.entry = 5}}));
  }
  // Returns the second at which the grace begins for a new program of the post. A fast leader has dated the change.
  int64_t GraceBegins(const std::filesystem::path& folder, int64_t now_s) {
    ListCache post(folder, /*online=*/true);
    post.set_renewal({.ask_ledger = [](const ListOnLedger&) {
      return ListStanding{ListStanding::kOutdated, (kOfficeNow + kDay) * 1000};
    }});
    Known(post, now_s);
    EXPECT_EQ(post.standing().kind, ListStanding::kOutdated);
    return static_cast<int64_t>(post.standing().true_until_ms / 1000);
  }
};

TEST_F(OutdatedListTest, TheGraceBeginsWhenThePostFirstHearsOfAChangeThatIsDatedAhead) {
  for (const int64_t later : {0, 90}) EXPECT_EQ(GraceBegins(folder_, kOfficeNow + later), kOfficeNow);
  Sign(kOfficeNow + 100);
  EXPECT_EQ(GraceBegins(folder_, kOfficeNow + 100), kOfficeNow) << "The new list lacks the same change.";
}

TEST_F(OutdatedListTest, ThereIsNoGraceIfTheHearingCannotBeStored) {
  std::ofstream(folder_ / "file") << "This is no folder.";
  EXPECT_EQ(GraceBegins(folder_ / "file" / "lists", kOfficeNow), 0);
}

TEST_F(ListCacheTest, ADownloadConfirmsAListThatNamesNoEntryOfTheLedger) {
  Serve(kOfficeNow);
  EXPECT_EQ(Known(desk_, kOfficeNow + 60), kOfficeNow);
  EXPECT_EQ(static_cast<int64_t>(desk_.standing().true_until_ms / 1000), kOfficeNow + 60);
}

TEST_F(ListCacheTest, AListMayEndWithWhiteSpace) {
  Serve(kOfficeNow);
  served_ += " \r\n";
  ListCache offline((folder_ / "lists").string(), false);
  for (ListCache* desk : {&desk_, &offline}) EXPECT_EQ(Known(*desk, kOfficeNow), kOfficeNow);
}

TEST_F(ListCacheTest, AnOldOrForeignListReplacesNone) {
  Serve(kOfficeNow);
  EXPECT_EQ(Known(desk_, kOfficeNow), kOfficeNow);
  Serve(kOfficeNow - kHour);
  EXPECT_EQ(Known(desk_, kOfficeNow + kHour), kOfficeNow);
  Serve(kOfficeNow + kHour, 1);
  EXPECT_EQ(Known(desk_, kOfficeNow + 2 * kHour), kOfficeNow);
  EXPECT_EQ(asked_, 3);
}

}  // namespace
}  // namespace symbolon::documents
