#pragma once
// Reads CSV (RFC 4180) piece by piece in bounded memory. One character separates the fields. A field may be
// quoted with '"': then it may have several lines, and a quote inside it is doubled. Rows end with LF, CR LF
// or CR. Empty lines are skipped. What cannot be read is refused, never repaired.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tables/table/encoding_check.h"
#include "tables/table/table_row.h"
#include "tables/text/text_decoder.h"

namespace symbolon::office {

// Fills the buffer with up to `size` bytes of the file and returns their number. 0 means the end of the file.
using ChunkSource = std::function<absl::StatusOr<size_t>(char* buffer, size_t size)>;

// One file. Not thread-safe.
class CsvReader : public RowSource {
 public:
  CsvReader(ChunkSource source, TextDecoder decoder, char delimiter);
  ~CsvReader() override;
  CsvReader(const CsvReader&) = delete;
  CsvReader& operator=(const CsvReader&) = delete;

  // A row's problem is kBadQuoting, kBadCharacter (a NUL), or one that ends the file at once: kFieldTooLong,
  // kRowTooLong, kTooManyColumns, or kBadEncoding with the line of the bad byte. UTF-8 under a code page is
  // kBadEncoding too. A last value that neither a line end nor a quote ends has the doubt kCutLine.
  absl::StatusOr<bool> Next(TableRow& row) override;

 private:
  enum class State : uint8_t { kRowStart, kFieldStart, kPlain, kQuoted, kQuoteInQuoted };

  absl::Status Refill();
  void Begin(TableRow& row);
  bool Take(TableRow& row, char c);
  void Add(TableRow& row, char c);
  void EndField(TableRow& row);
  void Problem(TableRow& row, identity::RejectCode code);
  bool Finish(TableRow& row);
  void CountLine(char c);

  ChunkSource source_;
  TextDecoder decoder_;
  Utf8Watch utf8_;
  char delimiter_;
  std::string raw_;      // one chunk of the file
  std::string text_;     // its UTF-8
  size_t position_ = 0;  // in text_
  bool at_end_ = false;
  std::optional<EncodingFault> encoding_fault_;
  bool past_limit_ = false;

  State state_ = State::kRowStart;
  std::string field_;
  size_t row_bytes_ = 0;
  uint64_t line_ = 1;  // of the next character
  bool after_cr_ = false;
};

}  // namespace symbolon::office
