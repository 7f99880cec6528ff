#include "office/vault/records/record_hashes.h"

#include <fmt/format.h>

#include "base/secret.h"
#include "identity/canonical/number.h"
#include "identity/canonical/register_number.h"
#include "identity/same_person.h"
#include "identity/travel_documents.h"

namespace symbolon::office {

uint64_t RecordHashes::NumberKey(const identity::RecordType& type, ByteView number,
                                 std::optional<OfficeId> office) const {
  return key_.NumberHash(NumberText(type, number, office));
}

std::string RecordHashes::NumberText(const identity::RecordType& type, ByteView number,
                                     std::optional<OfficeId> office) const {
  return NumberRange(type, office) + ':' + identity::WithoutZerosInFront(number);
}

std::optional<uint64_t> RecordHashes::PersonKey(const identity::Record& record) const {
  Bytes mark = identity::PersonMark(record);
  const WipeOnExit wipe(mark);
  return mark.empty() ? std::nullopt : std::optional(key_.WordHash(mark));
}

std::string RecordHashes::NumberRange(const identity::RecordType& type,
                                      std::optional<OfficeId> office) const {
  const OfficeId of = HasLocalNumbers(type) ? office.value_or(log_.office()) : kWholeAgency;
  return of == kWholeAgency ? std::string(type.name) : fmt::format("{}@{}", type.name, of);
}

}  // namespace symbolon::office
