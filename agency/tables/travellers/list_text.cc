#include "tables/travellers/list_text.h"

#include <absl/status/statusor.h>
#include <absl/strings/str_replace.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/status_macros.h"
#include "tables/proposal/encoding_question.h"
#include "tables/proposal/question.h"
#include "tables/table/encoding_check.h"
#include "tables/table/table_row.h"
#include "tables/text/text_decoder.h"
#include "tables/travellers/edifact.h"
#include "tables/travellers/read_list.h"
#include "tables/travellers/traveller.h"

namespace symbolon::office {
namespace {

// Returns whether all bytes were valid. The encoding must be known.
bool AppendReplacing(ByteView bytes, const std::string& encoding, std::string& text) {
  return TextDecoder::Create(encoding, TextDecoder::BadByte::kIsReplaced)->Decode(bytes, /*last=*/true, text);
}

// Returns why some letters are lost, or an empty text.
std::string AppendPartOfList(const EncodedPart& part, std::string& text) {
  const bool has_mark = HasByteOrderMark(part.bytes);
  // In the code page, each such letter would become two wrong ones.
  if (!has_mark && IsCodePage(part.encoding) && IsUtf8BeyondAscii(part.bytes)) {
    AppendReplacing(part.bytes, "us-ascii", text);
    return fmt::format("is UTF-8, and not {}. Give the answer encoding=utf-8", part.encoding);
  }
  if (AppendReplacing(part.bytes, part.encoding, text)) return "";
  if (has_mark) return "has damaged bytes. Ask the carrier to send it again";
  return fmt::format("has bytes that are not {}. Name its encoding, as in the answer encoding=windows-1252",
                     part.encoding);
}

// A zero byte would make its whole row unreadable. Those at the end only fill a block.
void ReplaceZeroBytes(std::string& text) {
  const size_t end = text.find_last_not_of('\0') + 1;
  text =
      absl::StrReplaceAll(text.substr(0, end), {{std::string(1, '\0'), std::string(kReplacementCharacter)}}) +
      text.substr(end);
}

}  // namespace

absl::StatusOr<std::string> DecodeListFile(const ListFile& file, const Answers& answers,
                                           TravellerList& list) {
  ASSIGN_OR_RETURN(TableEncoding encoding, EncodingOfTable(FileOfBytes(file.bytes), answers));
  const bool is_named = answers.contains("encoding");
  const std::vector<EncodedPart> parts = is_named || HasByteOrderMark(file.bytes) || !IsEdifact(file.bytes)
                                             ? std::vector<EncodedPart>{{file.bytes, encoding.name}}
                                             : SplitByEncoding(file.bytes);
  std::string text;
  std::string loss;
  for (const EncodedPart& part : parts) {
    if (std::string why = AppendPartOfList(part, text); loss.empty()) loss = std::move(why);
  }
  if (!loss.empty()) {
    list.remarks.push_back(
        {"encoding", fmt::format("{} {}. Until then, some letters are lost, and a passport whose "
                                 "number or state has one of them is not checked.",
                                 file.name, loss)});
  }
  const bool may_help = is_named || !loss.empty() || HasManyZeroBytes(text);
  if (encoding.question && may_help && std::ranges::count(list.questions, "encoding", &Question::id) == 0) {
    // Numbers and codes are the same in all code pages.
    encoding.question->open = false;
    encoding.question->is_required = false;
    list.questions.push_back(*std::move(encoding.question));
  }
  if (!IsEdifact(text) && !HasManyZeroBytes(text)) ReplaceZeroBytes(text);
  return text;
}

std::string RoughText(ByteView start) {
  std::string bytes(start);
  if (!HasByteOrderMark(bytes) && HasManyZeroBytes(bytes)) std::erase(bytes, '\0');
  std::string text;
  AppendReplacing(bytes, "utf-8", text);
  return text;
}

}  // namespace symbolon::office
