#include "tables/table/csv_reader.h"

#include <sodium.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::office {
namespace {

constexpr size_t kChunkBytes = size_t{64} * 1024;

void Wipe(std::string& s) {
  sodium_memzero(s.data(), s.size());
}

// How many characters at the start mean nothing but themselves, with or without quotes around them.
size_t OrdinaryRun(ByteView text, char delimiter) {
  const auto is_special = [delimiter](char c) {
    return c == delimiter ||
           (static_cast<uint8_t>(c) <= '"' && (c == '"' || c == '\n' || c == '\r' || c == '\0'));
  };
  return std::ranges::find_if(text, is_special) - text.begin();
}

}  // namespace

CsvReader::CsvReader(ChunkSource source, TextDecoder decoder, char delimiter)
    : source_(std::move(source)),
      decoder_(std::move(decoder)),
      delimiter_(delimiter),
      raw_(kChunkBytes, '\0') {}

CsvReader::~CsvReader() {
  Wipe(raw_);
  Wipe(text_);
  Wipe(field_);
}

absl::Status CsvReader::Refill() {
  Wipe(text_);
  text_.clear();
  position_ = 0;
  while (!at_end_ && text_.empty()) {
    ASSIGN_OR_RETURN(const size_t size, source_(raw_.data(), raw_.size()));
    if (size > raw_.size())
      return absl::InternalError("the source of the CSV file returned more bytes than were asked for");
    at_end_ = size == 0;
    const ByteView bytes(raw_.data(), size);
    const bool is_valid = decoder_.Decode(bytes, at_end_, text_);
    if (decoder_.reads_code_page()) utf8_.See(bytes, at_end_);
    if (utf8_.is_utf8()) {
      Wipe(text_);
      text_.clear();
      encoding_fault_ = EncodingFault::kIsUtf8;
    } else if (!is_valid) {
      encoding_fault_ = decoder_.has_mark() ? EncodingFault::kBadByteUnderMark : EncodingFault::kBadByte;
    }
    at_end_ |= encoding_fault_.has_value();
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> CsvReader::Next(TableRow& row) {
  Begin(row);
  if (past_limit_) return false;
  while (true) {
    if (position_ == text_.size()) {
      if (!at_end_) RETURN_IF_ERROR(Refill());
      if (position_ == text_.size()) return Finish(row);
    }
    // Inside a field, most characters are only added. The last one of a chunk is left for the steps below.
    if (state_ != State::kRowStart && state_ != State::kQuoteInQuoted && !after_cr_) {
      const size_t room =
          std::min({text_.size() - position_ - 1, kMaxFieldBytes - field_.size(), kMaxRowBytes - row_bytes_});
      const size_t run = OrdinaryRun({text_.data() + position_, room}, delimiter_);
      field_.append(text_.data() + position_, run);
      position_ += run;
      row_bytes_ += run;
      if (run > 0 && state_ == State::kFieldStart) state_ = State::kPlain;
    }
    const char c = text_[position_++];
    if (state_ == State::kRowStart) row.line = line_ + (after_cr_ && c != '\n' ? 1 : 0);
    CountLine(c);
    if (Take(row, c) || past_limit_) return true;
  }
}

void CsvReader::Begin(TableRow& row) {
  row_bytes_ = 0;
  row.line = line_;
  row.kinds.clear();
  row.problem.reset();
  row.problem_field = 0;
  row.encoding_fault.reset();
  row.doubt.reset();
  for (std::string& field : row.fields) Wipe(field);
  row.fields.clear();
}

// CR LF is one line end, and so is CR alone.
void CsvReader::CountLine(char c) {
  if (after_cr_ && c != '\n') ++line_;
  if (c == '\n') ++line_;
  after_cr_ = c == '\r';
}

// True when `c` ended the row.
bool CsvReader::Take(TableRow& row, char c) {
  const bool line_end = c == '\n' || c == '\r';
  if (state_ == State::kRowStart) {
    if (line_end) return false;  // an empty line, or the LF of a CR LF
    state_ = State::kFieldStart;
  }
  if (c == '\0') Problem(row, identity::RejectCode::kBadCharacter);
  if (state_ == State::kQuoted) {
    if (c == '"') {
      state_ = State::kQuoteInQuoted;
    } else {
      Add(row, c);
    }
    return false;
  }
  if (state_ == State::kQuoteInQuoted && c == '"') {
    Add(row, c);
    state_ = State::kQuoted;
    return false;
  }
  if (line_end || c == delimiter_) {
    EndField(row);
    state_ = line_end ? State::kRowStart : State::kFieldStart;
    return line_end;
  }
  if (state_ == State::kFieldStart && c == '"') {
    state_ = State::kQuoted;
    return false;
  }
  // This is a quote inside a plain field, or text after the closing quote.
  if (c == '"' || state_ == State::kQuoteInQuoted) Problem(row, identity::RejectCode::kBadQuoting);
  state_ = State::kPlain;
  Add(row, c);
  return false;
}

void CsvReader::Add(TableRow& row, char c) {
  if (field_.size() >= kMaxFieldBytes) return Problem(row, identity::RejectCode::kFieldTooLong);
  if (row_bytes_ >= kMaxRowBytes) return Problem(row, identity::RejectCode::kRowTooLong);
  ++row_bytes_;
  field_.push_back(c);
}

void CsvReader::EndField(TableRow& row) {
  if (row.fields.size() == kMaxColumns) return Problem(row, identity::RejectCode::kTooManyColumns);
  row.fields.push_back(field_);
  Wipe(field_);
  field_.clear();
}

void CsvReader::Problem(TableRow& row, identity::RejectCode code) {
  past_limit_ = identity::IsOfWholeFile(code);
  if (row.problem && !past_limit_) return;
  row.problem = code;
  row.problem_field = row.fields.size();
}

bool CsvReader::Finish(TableRow& row) {
  if (encoding_fault_) {
    row.encoding_fault = std::exchange(encoding_fault_, std::nullopt);
    row.problem = identity::RejectCode::kBadEncoding;
    row.line = line_ + (after_cr_ ? 1 : 0);
    row.problem_field = row.fields.size();
    state_ = State::kRowStart;
    return true;
  }
  if (state_ == State::kRowStart) return false;
  if (state_ == State::kQuoted) Problem(row, identity::RejectCode::kBadQuoting);
  if (state_ != State::kQuoteInQuoted) row.doubt = identity::RejectCode::kCutLine;
  EndField(row);
  state_ = State::kRowStart;
  return true;
}

}  // namespace symbolon::office
