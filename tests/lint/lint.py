"""Runs linters on the source files that exempt.txt does not list. Exits with 1 if there is a finding."""
import argparse
import collections
import fcntl
import json
import os
import pathlib
import re
import subprocess
import sys

import clang_tidy
import sources

HERE = pathlib.Path(__file__).resolve().parent
PROJECT = HERE.parents[1]
# This is TypeScript 7. The package `typescript` is version 6, which typescript-eslint needs, and both claim .bin/tsc.
TSC = '@typescript/native/bin/tsc'


def run(root, *command):
    """What the command says, if it fails."""
    done = subprocess.run(command, cwd=root, check=False, capture_output=True, text=True, errors='replace')
    return [(done.stdout + done.stderr).strip() or f'{command[0]} exited with {done.returncode}'] if done.returncode else []


def install_packages(directory):
    lock, installed = directory / 'package-lock.json', directory / 'node_modules' / '.package-lock.json'
    with lock.open('rb') as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)  # several tests may begin at the same time
        if not installed.exists() or installed.stat().st_mtime_ns < lock.stat().st_mtime_ns:
            subprocess.run(['npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'],
                           cwd=directory, check=True)
            installed.touch()


def npm_program(path):
    install_packages(HERE)
    return HERE / 'node_modules' / path


def eslint(root, _build, files):
    return run(root, npm_program('.bin/eslint'), '--config', HERE / 'eslint.config.mjs', '--max-warnings=0', *files)


def tsc(root, build, files):
    """Each file is checked under the nearest tsconfig.json, or else under the desk's."""
    projects = collections.defaultdict(list)
    for file in files:
        configs = (root / directory / 'tsconfig.json' for directory in pathlib.Path(file).parents)
        projects[next(filter(os.path.exists, configs), None)].append(str(root / file))
    found = []
    for nearest, members in projects.items():
        config = {'extends': str(nearest or PROJECT / 'agency/desk/web/tsconfig.json'), 'files': members,
                  'include': [f'{nearest.parent}/**/*.d.ts'] if nearest else [], 'compilerOptions': {'noEmit': True}}
        if nearest:
            config['compilerOptions']['typeRoots'] = [f'{nearest.parent}/node_modules/@types']
            if nearest.with_name('package-lock.json').exists():
                install_packages(nearest.parent)
        path = build / 'lint' / 'tsconfig.json'
        path.write_text(json.dumps(config), encoding='utf-8')
        for output in run(root, npm_program(TSC), '--project', path, '--pretty', 'false'):
            errors = re.split(r'\n(?=\S)', output)
            old = tuple(f'{file}(' for file in sources.exempt(root))
            found += [error for error in errors if not error.startswith(old)]
    return found


def flake8(root, _build, files):
    return run(root, 'flake8', '--config', PROJECT / '.flake8', '--jobs=1', *files)


def mypy(root, build, files):
    # One by one, because files in different directories may have the same name. Exempt modules have no types.
    options = ['--strict', '--follow-imports=silent', '--allow-untyped-calls', '--ignore-missing-imports', '--no-error-summary']
    return [text for file in files for text in run(root, 'mypy', *options, '--cache-dir', build / 'lint' / 'mypy', file)]


def shellcheck(root, _build, files):
    return run(root, 'shellcheck', '--external-sources', '--source-path=SCRIPTDIR', '--format=gcc', *files)


Linter = collections.namedtuple('Linter', 'check languages checks_tests')
LINTERS = {
    'clang-tidy': Linter(clang_tidy.check, {'c++'}, True),
    'eslint': Linter(eslint, {'javascript', 'typescript'}, True),
    'tsc': Linter(tsc, {'typescript'}, False),
    'flake8': Linter(flake8, {'python'}, True),
    'mypy': Linter(mypy, {'python'}, False),
    'shellcheck': Linter(shellcheck, {'shell'}, True),
}


def lint(root, build, names):
    (build / 'lint').mkdir(parents=True, exist_ok=True)
    found = sources.stale_entries(root)
    if found:  # a moved file would get findings that nobody needs to fix
        print('\n'.join(found))
        return 1
    exempt = sources.exempt(root)
    new = {file: language for file, language in sources.all_sources(root).items() if file not in exempt}
    failed = False
    for name in names:
        linter = LINTERS[name]
        files = [file for file, language in new.items()
                 if language in linter.languages and (linter.checks_tests or not file.startswith('tests/'))]
        found = linter.check(root, build, files) if files else []
        print(*found, f'{name}: {"FAILED" if found else "clean"} (files: {len(files)})', sep='\n', flush=True)
        failed |= bool(found)
    return int(failed)


def main():
    parser = argparse.ArgumentParser(prog='scripts/lint', description=__doc__)
    parser.add_argument('linters', nargs='*', metavar='LINTER', help=f'{", ".join(LINTERS)} (default: all)')
    parser.add_argument('--except', dest='without', choices=LINTERS, metavar='LINTER', help='leave this one out')
    parser.add_argument('--moved', nargs=2, metavar=('OLD', 'NEW'), help='follow the move of an exempt file or a directory')
    parser.add_argument('--root', type=pathlib.Path, default=PROJECT, help='the source tree')
    parser.add_argument('--build', type=pathlib.Path, default=PROJECT / 'build/release', help='its build directory')
    arguments = parser.parse_args()
    if unknown := set(arguments.linters) - set(LINTERS):
        parser.error(f'no linter is named {", ".join(sorted(unknown))}; there are {", ".join(LINTERS)}')
    if arguments.moved:
        moved = sources.follow_move(arguments.root, *arguments.moved)
        return 0 if moved else 'no exempt file has moved from {} to {}'.format(*arguments.moved)
    names = [name for name in arguments.linters or LINTERS if name != arguments.without]
    return lint(arguments.root.resolve(), arguments.build.resolve(), names)


if __name__ == '__main__':
    sys.exit(main())
