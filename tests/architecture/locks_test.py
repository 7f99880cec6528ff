"""What a mutex guards (ABSL_GUARDED_BY) is only touched with that mutex held. clang checks it; the build uses GCC."""
import concurrent.futures
import os
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
ROOMS = ('api', 'storage', 'node')
# Only libc++ says of std::mutex that it is a lock.
CLANG = ['clang++', '-std=c++20', '-stdlib=libc++', '-D_LIBCPP_ENABLE_THREAD_SAFETY_ANNOTATIONS', '-fsyntax-only',
         '-DBOOST_ASIO_HAS_STD_INVOKE_RESULT', '-w', '-Wthread-safety', '-Werror=thread-safety', '-I', str(ROOT),
         '-I', str(ROOT / 'core')]


def check(room, folder, generated):
    sources = sorted((ROOT / room).rglob('*.cc'))
    sources = [s for s in sources if s.name != 'main.cc']
    together = pathlib.Path(folder) / f'{room}.cc'
    together.write_text(''.join(f'#include "{s}"\n' for s in sources), encoding='utf-8')
    return subprocess.run([*CLANG, '-isystem', generated, str(together)], check=False).returncode


def main(generated):
    with tempfile.TemporaryDirectory() as folder, \
            concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as threads:
        return any(list(threads.map(lambda room: check(room, folder, generated), ROOMS)))


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
