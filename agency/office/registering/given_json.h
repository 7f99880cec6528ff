#pragma once
// Reads a single record's attributes from JSON.

#include <absl/status/statusor.h>

#include <string_view>

#include "office/model/given_record.h"

namespace symbolon::office {

// Expects one object whose values are texts. InvalidArgument names the first key that has another kind of value, or two
// different values.
absl::StatusOr<GivenAttributes> ParseGivenAttributes(std::string_view json);

}  // namespace symbolon::office
