#pragma once
// Reads Abseil's header of this name as a library that was built with NDEBUG has read it (Dependencies.cmake).

#pragma push_macro("NDEBUG")
#undef NDEBUG
#define NDEBUG
#include_next <absl/synchronization/mutex.h>
#pragma pop_macro("NDEBUG")

// Including this again turns the assertions back on.
#include <cassert>
