#pragma once
// Saying what a verification has found.

#include "cli/console.h"
#include "client/verify/result_json.h"

namespace symbolon::cli {

// Of a paper that somebody shows, it also says how that ends, and that it does not prove who holds it.
// `fits_passport` adds to a green headline that the paper was compared with a passport.
void Print(const Console& console, const identity::PresentationResult& result, bool is_paper = false,
           bool is_printed = true, bool fits_passport = false);

}  // namespace symbolon::cli
