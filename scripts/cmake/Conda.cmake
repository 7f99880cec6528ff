# The toolchain of the preset `current`: the compiler and the libraries that scripts/current-libraries installs in build/conda.
get_filename_component(conda ${CMAKE_CURRENT_LIST_DIR}/../../build/conda REALPATH)
set(CMAKE_C_COMPILER ${conda}/bin/gcc)
set(CMAKE_CXX_COMPILER ${conda}/bin/g++)
set(CMAKE_PREFIX_PATH ${conda})
set(Python3_EXECUTABLE /usr/bin/python3 CACHE FILEPATH "The system's Python has the tests' packages")
# A header or library of the system beside these would be of another version.
set(CMAKE_SYSTEM_IGNORE_PREFIX_PATH / /usr /usr/local)
set(ENV{PKG_CONFIG_LIBDIR} ${conda}/lib/pkgconfig:${conda}/share/pkgconfig)
