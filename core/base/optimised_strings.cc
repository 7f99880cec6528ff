// Since C++20 each file brings its own copies of std::string's methods, and optimised code keeps few, because it inlines them. These
// optimised copies serve the cold code (scripts/cmake/Modules.cmake). They also serve libraries such as RocksDB, which would
// otherwise be linked with the cold code's slow copies.
#include <string>
#include <string_view>

// NOLINTBEGIN(bugprone-std-namespace-modification): these only instantiate what the library defines.
template class std::basic_string<char>;
template class std::basic_string_view<char>;
// NOLINTEND(bugprone-std-namespace-modification)
