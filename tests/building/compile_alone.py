#!/usr/bin/env python3
"""Checks that source files compile alone. A unity build and precompiled headers both hide a missing #include."""
import argparse
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'tests/lint'))
from clang_tidy import ENVIRONMENT, flags_of_build  # noqa: E402


def git(*arguments):
    return subprocess.check_output(['git', *arguments, '--', '*.cc', '*.h'], cwd=ROOT, text=True).split()


def sources_newest_first():
    """Uncommitted files come first. A changed header counts as a change of the .cc file beside it."""
    changed = git('ls-files', '--others', '--exclude-standard') + git('diff', '--name-only', 'HEAD')
    changed += git('log', '--name-only', '--format=')
    sources = dict.fromkeys((ROOT / name).with_suffix('.cc') for name in changed)
    return [source for source in sources if source.is_file()]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('build', type=pathlib.Path, help='a build folder in which the target generated_headers is built')
    parser.add_argument('files', nargs='*', help='default: all')
    parser.add_argument('--newest', type=int, metavar='N', help='only the N files that have changed last')
    parser.add_argument('--compiler', help="a command, which may have options; default: the build's compiler")
    arguments = parser.parse_args()
    files = arguments.files or sources_newest_first()[:arguments.newest]
    commands = json.loads((arguments.build / 'compile_commands.json').read_text(encoding='utf-8'))
    command = shlex.split(arguments.compiler) if arguments.compiler else shlex.split(commands[0]['command'])[:1]
    compiler = [*command, '-std=c++23', '-fsyntax-only', '-w', *flags_of_build(arguments.build)]

    def compiles(file):
        done = subprocess.run([*compiler, file], env=ENVIRONMENT, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            print(f'{file} does not compile alone:\n{done.stderr}', flush=True)
        return done.returncode == 0

    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as threads:
        compiled = sum(threads.map(compiles, files))
    print(f'{compiled} of {len(files)} files compile alone.')
    return 0 if files and compiled == len(files) else 1


if __name__ == '__main__':
    sys.exit(main())
