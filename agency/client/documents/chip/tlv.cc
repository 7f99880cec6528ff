#include "client/documents/chip/tlv.h"

#include <openssl/asn1.h>
#include <openssl/err.h>

namespace symbolon::documents {

std::optional<TlvElement> TakeTlv(ByteView& bytes) {
  if (bytes.empty()) return std::nullopt;
  const unsigned char* at = Data(bytes);
  long length = 0;
  int tag = 0, tag_class = 0;
  const int form = ASN1_get_object(&at, &length, &tag, &tag_class, static_cast<long>(bytes.size()));
  if ((form & ~V_ASN1_CONSTRUCTED) != 0) {  // an error, or an indefinite length
    ERR_clear_error();
    return std::nullopt;
  }
  const auto header = static_cast<size_t>(at - Data(bytes));
  const ByteView whole = bytes.substr(0, header + static_cast<size_t>(length));
  bytes.remove_prefix(whole.size());
  return TlvElement{whole, whole.substr(header)};
}

ByteView TlvValue(ByteView elements, ByteView tag) {
  while (const std::optional<TlvElement> element = TakeTlv(elements)) {
    if (element->whole.starts_with(tag)) return element->value;
  }
  return {};
}

}  // namespace symbolon::documents
