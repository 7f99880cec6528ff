#pragma once
// A passphrase is the words that a person sees, however a keyboard or an editor has encoded them
// (docs/specification/formats.md section 13.2). Programs pass it on as it was given, and only the code that hashes it
// calls these pure functions.

#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::office {

// Returns the passphrase that a file gives: its first line. UTF-16 stays whole, because its letters may contain the
// byte of a line end.
std::string PassphraseOfFile(std::string content);

// Byte strings that a passphrase may stand for. They are wiped at the end.
class PassphraseForms {
 public:
  explicit PassphraseForms(ByteView given);
  ~PassphraseForms();
  PassphraseForms(const PassphraseForms&) = delete;
  PassphraseForms& operator=(const PassphraseForms&) = delete;

  // New keys and hashes are made of the words. They are the same for all encodings of a passphrase.
  const std::string& words() const { return words_; }
  // Releases up to 0.7.0 hashed these bytes instead.
  const std::string& bytes() const { return bytes_; }
  // Counts the code points that a person has typed.
  size_t characters() const { return characters_; }
  // False if the encoding is unknown. Then the same bytes give the same words, but typing them may not.
  bool is_unicode() const { return is_unicode_; }

  // Returns `words`, `bytes`, and what else those releases have hashed if the same words came from another file or
  // keyboard. Each form occurs once, and the likely ones come first. Plain ASCII has 5, or 10 `with_rare`.
  const std::vector<std::string>& All(bool with_rare);

 private:
  void Add(const std::string& form);

  std::string bytes_, text_, words_;
  size_t characters_ = 0;
  bool is_unicode_ = false;
  std::vector<std::string> all_;
};

}  // namespace symbolon::office
