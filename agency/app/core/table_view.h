#pragma once
// The part of a reply that lists the unused columns and the warnings of a table that was read without a mapping file.

#include "app/core/application.h"
#include "tables/proposal/column_reader.h"

namespace symbolon::app {

struct TableAccountView : office::TableAccount {
  SYMBOLON_FIELDS(unused, warnings);
};

}  // namespace symbolon::app
