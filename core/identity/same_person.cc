#include "identity/same_person.h"

namespace symbolon::identity {

// It begins as the look-up input of the profile "no_place", which costs five times as much by LookupInputs().
Bytes PersonMark(const Record& record) {
  if (record.type->name != "birth" && record.type->name != "death") return {};
  const ByteView family = record.Get("family_name_latin"), born = record.Get("birth_date"),
                 sex = record.Get("sex");
  if (family.empty() || born.empty() || born.find('X') != ByteView::npos || sex.empty()) return {};
  const ByteView fields[] = {"symbolon/lookup/v1",           "no_place", family,
                             record.Get("given_name_latin"), born,       sex};
  const ByteView mother[] = {record.Get("mother_family_name_latin"), record.Get("mother_given_name_latin")};
  size_t size = mother[0].size() + mother[1].size() + 2;
  for (const ByteView field : fields) size += 2 + field.size();
  Bytes mark(size, '\n');
  char* at = mark.data();
  for (const ByteView field : fields) {
    *at++ = static_cast<char>(field.size() >> 8);
    *at++ = static_cast<char>(field.size());
    at += field.copy(at, field.size());
  }
  for (const ByteView name : mother) at += name.copy(at, name.size()) + 1;
  return mark;
}

}  // namespace symbolon::identity
