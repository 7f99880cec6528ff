"""What a mutex guards (ABSL_GUARDED_BY) is only touched with that mutex held. clang checks it; the build uses GCC."""
import concurrent.futures
import os
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
ROOMS = ('api', 'storage', 'node')
# These have few locks. Only the files that declare one are compiled, a header with its source.
ROOMS_WITH_FEW_LOCKS = ('client', 'office', 'desk', 'cli')
# Only libc++ says of std::mutex that it is a lock.
CLANG = ['clang++', '-std=c++20', '-stdlib=libc++', '-D_LIBCPP_ENABLE_THREAD_SAFETY_ANNOTATIONS', '-fsyntax-only',
         '-w', '-Wthread-safety', '-Werror=thread-safety', '-I', str(ROOT)]


def declares_lock(source):
    return any(f.exists() and b'ABSL_GUARDED_BY' in f.read_bytes() for f in (source, source.with_suffix('.h')))


def check(room, folder, generated):
    sources = sorted((ROOT / room).rglob('*.cc'))
    sources = [s for s in sources if s.name != 'main.cc']
    if room in ROOMS_WITH_FEW_LOCKS:
        sources = list(filter(declares_lock, sorted((ROOT / room).rglob('*.h')) + sources))
    together = pathlib.Path(folder) / f'{room}.cc'
    together.write_text(''.join(f'#include "{s}"\n' for s in sources), encoding='utf-8')
    return subprocess.run([*CLANG, '-isystem', generated, str(together)], check=False).returncode


def main(generated):
    with tempfile.TemporaryDirectory() as folder, \
            concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as threads:
        return any(list(threads.map(lambda room: check(room, folder, generated), ROOMS + ROOMS_WITH_FEW_LOCKS)))


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
