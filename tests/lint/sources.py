"""Which files the linters check: every source file in the tree, committed or not, that exempt.txt does not list."""
import os
import pathlib
import re

EXEMPT = 'tests/lint/exempt.txt'
SUFFIXES = {
    'c++': '.cc .cpp .cxx .c .h .hpp',
    'javascript': '.js .jsx .mjs .cjs',
    'typescript': '.ts .tsx .mts .cts',
    'python': '.py',
    'shell': '.sh .bash',
}
LANGUAGE_OF_SUFFIX = {suffix: language for language, suffixes in SUFFIXES.items() for suffix in suffixes.split()}
INTERPRETERS = {'shell': rb'(ba|da)?sh', 'python': rb'python[\d.]*', 'javascript': rb'node'}
GENERATED = {'build', 'node_modules', '__pycache__'}


def language_of(file):
    if file.suffix in LANGUAGE_OF_SUFFIX:
        return LANGUAGE_OF_SUFFIX[file.suffix]
    with file.open('rb') as stream:
        first = stream.readline(200)
    return next((language for language, name in INTERPRETERS.items() if re.match(rb'#!.*[/ ]' + name + rb'\s', first)), None)


def is_source_directory(path):
    hidden = path.name.startswith('.') and path.name != '.ci'
    return not (hidden or path.name in GENERATED or (path / 'CMakeCache.txt').exists())


def all_sources(root):
    """{path below root: language}"""
    found = {}
    for directory, below, names in os.walk(root):
        below[:] = sorted(name for name in below if is_source_directory(pathlib.Path(directory, name)))
        for file in (pathlib.Path(directory, name) for name in sorted(names)):
            if file.is_file() and not file.is_symlink() and (language := language_of(file)):
                found[str(file.relative_to(root))] = language
    return found


def exempt(root):
    return {line for line in (root / EXEMPT).read_text(encoding='utf-8').splitlines() if line and not line.startswith('#')}


def stale_entries(root):
    """A stale entry would exempt the next new file of that name."""
    return [f'{EXEMPT} lists {path}, which is gone. Delete the line, or run: scripts/lint --moved {path} NEW_PATH'
            for path in sorted(exempt(root)) if not (root / path).is_file()]


def follow_move(root, old, new):
    """Renames the entries of the files that went from old to new, and returns their number."""
    old, new = os.path.normpath(old), os.path.normpath(new)
    entries = exempt(root)
    moves = {path: new + path.removeprefix(old) for path in entries if path == old or path.startswith(old + '/')}
    moves = {path: to for path, to in moves.items() if not (root / path).exists() and (root / to).is_file()}
    comments = [line for line in (root / EXEMPT).read_text(encoding='utf-8').splitlines() if line.startswith('#')]
    lines = comments + sorted({moves.get(path, path) for path in entries})
    (root / EXEMPT).write_text(''.join(f'{line}\n' for line in lines), encoding='utf-8')
    return len(moves)
