#pragma once
// The text of an SQL statement that a connection may prepare once and keep.
//
// Statements often have `column + 0` where `column` would do. The value is the same, and NULL stays NULL. But neither
// SQLite nor PostgreSQL matches that expression with an index of the column, so they cannot use such an index to search,
// to sort, or to find a minimum. That leaves the planner with the index of the statement's other condition, which is
// the selective one. For example, `WHERE replaces = ? AND id + 0 > ?` looks up one row by `replaces`, and never walks
// through all later ids. `+column` has the same effect. Do not simplify either: the results would stay the same, but a
// large vault may become slow.

#include <initializer_list>
#include <string>

namespace symbolon::office {

// A connection finds its prepared statements by the address of their text. So this type accepts only text that never
// changes and lives as long as the program. Any other text, such as the c_str() of a string or a local array, does not
// compile. The type is as cheap to copy as a pointer.
class SqlText {
 public:
  // Takes a string literal or a static constant. Reading the text makes the compiler refuse a static buffer, too.
  // NOLINTNEXTLINE(google-explicit-constructor): a statement is written as a literal
  consteval SqlText(const char* text) : text_(*text == '\0' ? "" : text) {}
  // Takes text that was composed at run time, and keeps one copy of each distinct text for ever. So bind values as
  // parameters, instead of writing them into the text. It is thread-safe.
  static SqlText Intern(std::string text);

  constexpr const char* c_str() const { return text_; }

 private:
  explicit SqlText(const std::string* interned) : text_(interned->c_str()) {}

  const char* text_;
};

// Several statements, for a loop that runs each.
using SqlList = std::initializer_list<SqlText>;

}  // namespace symbolon::office
