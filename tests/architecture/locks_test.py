"""What a mutex guards (ABSL_GUARDED_BY) is only touched with that mutex held. clang's lock analysis checks it."""
import concurrent.futures
import functools
import os
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'tests' / 'lint'))

import clang_tidy  # noqa: E402

ROOTS = [ROOT, ROOT / 'core', ROOT / 'agency']
# Each is parsed as one translation unit, because most of the time goes into the same headers.
UNITS = [('agency',), ('core', 'consensus', 'storage', 'api', 'node')]
# -w would silence the analysis, too.
CLANG = [f'clang++-{clang_tidy.VERSION}', '-std=c++20', '-fsyntax-only', '-ferror-limit=0', '-Wno-everything',
         '-Werror=thread-safety', '-DSYMBOLON_LOCK_ANALYSIS', '-include', ROOT / 'tests/architecture/annotated_mutex.h',
         *(f'-I{root}' for root in ROOTS)]


@functools.cache
def sees_annotations(file):
    text = file.read_text(encoding='utf-8')
    headers = (root / name for name in re.findall(r'^#include "(.+)"', text, re.M) for root in ROOTS)
    return bool(re.search('GUARDED_BY|_LOCKS_', text)) or any(map(sees_annotations, filter(os.path.exists, headers)))


def check(folders, flags):
    sources = [source for folder in folders for source in sorted((ROOT / folder).rglob('*.cc'))]
    together = ''.join(f'#include "{source}"\n' for source in sources if sees_annotations(source))
    return together and subprocess.run([*CLANG, *flags, '-xc++', '-'], input=together, text=True, check=False,
                                       env=clang_tidy.ENVIRONMENT).returncode


def main(build):
    flags = clang_tidy.flags_of_build(pathlib.Path(build))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as threads:
        return any(list(threads.map(lambda folders: check(folders, flags), UNITS)))


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
