"""With SYMBOLON_WERROR, the build refuses code that touches an ABSL_GUARDED_BY member without its mutex.

This plants such a fault under the compiler flags of each of the product's targets. The argument is the build folder.
"""
import json
import pathlib
import re
import shlex
import subprocess
import sys

UNGUARDED_WRITE = '''#include <absl/base/thread_annotations.h>
#include <mutex>
struct Counter {
  void Good() { const std::lock_guard lock(mutex); locked = 1; }
  void Bad() { unlocked = 1; }
  std::mutex mutex;
  int locked ABSL_GUARDED_BY(mutex), unlocked ABSL_GUARDED_BY(mutex);
};
'''
# The analysis is not required of tests, generated messages, the tables of record types, and what runs before main().
NOT_ANALYSED = re.compile(r'^tests/|^proto/|\.pb\.cc|/catalogue/|cmake_pch|/symbolon_(process|version)\.dir/')


def main(build):
    missed, analysed = [], 0
    for entry in json.loads(pathlib.Path(build, 'compile_commands.json').read_text(encoding='utf-8')):
        *compiler, _, output, _, _ = shlex.split(entry['command'])  # It ends with -o OUTPUT -c SOURCE.
        if NOT_ANALYSED.search(output):
            continue
        analysed += 1
        done = subprocess.run([*compiler, '-fsyntax-only', '-xc++', '-'], cwd=build, input=UNGUARDED_WRITE,
                              text=True, capture_output=True, check=False)
        if re.findall(r"error: writing variable '(\w+)'", done.stderr) != ['unlocked']:
            missed.append(f'{output} is built without the lock analysis, which needs clang and SYMBOLON_WERROR.\n{done.stderr}')
    if not analysed:
        return f'{build} compiles nothing of the product.'
    return ''.join(missed) or None


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
