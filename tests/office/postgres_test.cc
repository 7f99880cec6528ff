// The queue of writes and the kept answers of a connection to PostgreSQL. Run it with `scripts/postgres run`.

#include "office/vault/database/postgres.h"

#include <gtest/gtest.h>

#include <cstdlib>

#include "office/vault/database/read_scope.h"
#include "office/vault/database/schema.h"
#include "office/vault/database/vault_format.h"

namespace symbolon::office {
namespace {

class PostgresPipeline : public testing::Test {
 protected:
  using Ids = std::vector<uint64_t>;

  void SetUp() override {
    const char* const url = std::getenv("SYMBOLON_DATABASE");
    if (url == nullptr) GTEST_SKIP() << "SYMBOLON_DATABASE names no database";
    own_ = OpenPostgres(url).value();
    other_ = OpenPostgres(url).value();
    if (own_->Format().value() == 0) {
      Must(MakeFirstTables(*own_));
      Must(AddTables(*own_));
      Must(own_->SetFormat(kSharedFormat));
    }
    Must(own_->Execute("DELETE FROM unprinted"));
  }

  static void Must(const absl::Status& status) { EXPECT_EQ(status, absl::OkStatus()); }
  static absl::Status Add(Database& database, uint64_t id) {
    return database.Run("INSERT INTO unprinted VALUES (?)", id);
  }
  Ids All() { return own_->Integers("SELECT id FROM unprinted ORDER BY id").value(); }

  std::unique_ptr<Database> own_, other_;
};

TEST_F(PostgresPipeline, AnswersFollowOwnWritesTriggersAndRollbacks) {
  const ReadScope reads(*own_);
  {
    const Transaction whole = Transaction::Begin(*own_).value();
    Must(own_->Run("INSERT INTO records VALUES (1, 1, 0, NULL, x'')"));
    EXPECT_EQ(All(), Ids{});
    Must(own_->Insert("unprinted", Rows{1}.Add(1).Add(2).Add(3).Add(4).Add(5)));
    EXPECT_EQ(All(), (Ids{1, 2, 3, 4, 5}));
    {
      const Transaction part = Transaction::Begin(*own_).value();
      Must(own_->Run("UPDATE records SET standing = 4"));
      EXPECT_EQ(All(), (Ids{2, 3, 4, 5}));
    }
    EXPECT_EQ(All(), (Ids{1, 2, 3, 4, 5}));
    for (const uint64_t value : {7, 8}) {
      Must(Settings(*own_).Set("some thing", value));
      EXPECT_EQ(Settings(*own_).Number("some thing").value(), value);
      EXPECT_EQ(Settings(*own_).Numbers("some").value().at(0).second, value);
      EXPECT_EQ(own_->Integer("SELECT value FROM settings WHERE name = 'some thing'").value(), value);
    }
  }
  EXPECT_EQ(All(), Ids{});
}

TEST_F(PostgresPipeline, EachScopeTurnAndTransactionReadsAfresh) {
  for (uint64_t count = 0; count < 9; Must(Add(*other_, ++count))) {
    const ReadScope reads(*own_);
    EXPECT_EQ(All().size(), count);
    Must(Add(*other_, ++count));
    EXPECT_EQ(All().size(), count - 1);
    EXPECT_TRUE(own_->TakeTurn(/*waits=*/true).value());
    EXPECT_EQ(All().size(), count);
    Must(Add(*other_, ++count));
    Transaction transaction = Transaction::Begin(*own_).value();
    EXPECT_EQ(All().size(), count);
    Must(transaction.Commit());
    own_->EndTurn();
  }
}

TEST_F(PostgresPipeline, AQueuedWriteThatFailsEndsTheWholeTransaction) {
  for (const bool reads : {false, true}) {
    Transaction whole = Transaction::Begin(*own_).value();
    Must(Add(*own_, 1));
    Transaction first = Transaction::Begin(*own_).value();
    Must(Add(*own_, 1));
    Must(first.Commit());
    if (reads) {
      const Transaction second = Transaction::Begin(*own_).value();
      EXPECT_FALSE(own_->HasRow("SELECT 12").ok());
    }
    EXPECT_NE(whole.Commit().message().find("duplicate key"), std::string::npos);
  }
  EXPECT_EQ(All(), Ids{});
  EXPECT_TRUE(own_->HasRow("SELECT 12").value());
}

TEST_F(PostgresPipeline, AnExpectedQueryGoesWithTheNextRoundTrip) {
  static constexpr char kHas[] = "SELECT 1 FROM unprinted WHERE id = ?";
  const ReadScope reads(*own_);
  own_->Expect(kHas, uint64_t{1});
  EXPECT_EQ(All(), Ids{});
  for (const uint64_t id : {1, 2}) Must(Add(*other_, id));
  EXPECT_FALSE(own_->HasRow(kHas, uint64_t{1}).value());
  EXPECT_TRUE(own_->HasRow(kHas, uint64_t{2}).value());
}

TEST_F(PostgresPipeline, NoViewOrForeignKeyCanChangeAnAnswerUnnoticed) {
  EXPECT_FALSE(own_->HasRow("SELECT 1 FROM pg_views WHERE schemaname = current_schema() UNION ALL SELECT 1 "
                            "FROM pg_constraint WHERE contype = 'f'")
                   .value());
}

}  // namespace
}  // namespace symbolon::office
