#pragma once
// Finding somebody who was registered twice.

#include "identity/record.h"

namespace symbolon::identity {

// One is born and dies once. Two births, or two deaths, have the same mark if they have the same names, date of birth, sex and
// mother. Empty if too little is known, and for all other records, which can follow one another. Personal data.
Bytes PersonMark(const Record& record);

}  // namespace symbolon::identity
