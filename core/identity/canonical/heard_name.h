#pragma once
// A person's name as it is heard (docs/specification/records.md section 2.9): Mohammed, Muhammad and Mohamed are the same.
// Tags of these values are published, so the rules never change. Better rules get a profile of their own. Pure.

#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// The field heard_name of a person with these Latin names. Empty only if both names are. Personal data.
Bytes HeardName(ByteView family_latin, ByteView given_latin);

// What a desk asks for, one after the other, until somebody is found: HeardName(), and then what the register
// may have if it spells sounds in another way. At most six different values. Personal data.
std::vector<Bytes> HeardNameVariants(ByteView family_latin, ByteView given_latin);

}  // namespace symbolon::identity
