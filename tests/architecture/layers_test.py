"""Checks the layers by following #include lines through all headers: no cycles, no way around the application, and no I/O
in pure code."""
import collections
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping

from rooms_test import INCLUDE, ROOT

Graph = Mapping[str, Iterable[str]]
Sources = Mapping[str, pathlib.Path]

STORAGE = ('office/vault/', 'office/executor/', 'office/admission/', 'office/publish/', 'office/changes/', 'office/answers/',
           'office/undo/', 'office/tagging/', 'office/format0/')
JUDGE = ('client/judge/', 'client/verdict/')
OFFICE_RULES = ('office/model/', 'office/rules/')
# These verify signatures, but also load private keys from files and tokens. So the .cc files that pure code calls may include
# them, but neither pure code nor its headers may.
SIGNING = ('client/documents/p256_key.h', 'client/documents/signer.h')
# Each entry has the folders, what they must not reach, and the advice for whoever does.
OUT_OF_REACH = [
    (('cli/', 'desk/', 'serve/', 'front/'), (*STORAGE, 'app/core/context.h'), 'an interface calls an operation of app/'),
    ((*OFFICE_RULES, 'tables/'), ('api/',), 'rules need nothing of a node'),
    (JUDGE, SIGNING, 'the judge has no private key'),
]

# Pure code has no file, socket, clock, time zone, environment, thread or generator of its own.
PURE = ('consensus/', 'ledger/', 'identity/', 'tables/', *JUDGE, *OFFICE_RULES)
DOES_IO = (*STORAGE, 'storage/', 'files/', 'http/', 'api/client.h', 'api/peer.h', 'api/server.h', 'client/files.h')
SYSTEM_HEADER = re.compile(r'(thread|condition_variable|future|random|fstream|iostream|filesystem|unistd\.h|fcntl\.h|'
                           r'dirent\.h|netdb\.h|pthread\.h|(sys|netinet|absl/random)/.*|absl/time/clock\.h|fmt/os\.h)$')
# What pure code calls may guard a cache, or convert a certificate's date.
ONLY_IN_HELPERS = ('mutex', 'shared_mutex', 'ctime', 'time.h')
# These compile without their own header, because others include it. <chrono> and Abseil also have calendars, which are pure.
SYSTEM_USE = {
    'a file': r'\b(basic_)?[io]?fstream\b|\bfilebuf\b|\bfilesystem::|(?<![\w.>])(f(re)?open|popen|open(at|dir)?|[lf]?stat)\(|'
              r'\bfmt::(output_|buffered_)?file\b|\b(BIO_new_file|parse_file|X509_STORE_load_\w+|X509_STORE_set_default_paths)\(',
    'a clock': r'\b(system|steady|high_resolution|utc|file)_clock\b|\babsl::(Now|GetCurrentTimeNanos)\(|\bNowMs\(|'
               r'(?<![\w.>])(time|clock|clock_gettime|gettimeofday|timespec_get|X509_cmp_current_time|X509_gmtime_adj)\(',
    'the environment': r'\b(secure_)?getenv\(|\benviron\b',
    'the time zone': r'\b(localtime(_r)?|mktime|tzset|ctime(_r)?|current_zone|locate_zone|(Local|Load)TimeZone|createDefault)\(|'
                     r'\bFormatTime\((?![^;]*Zone)',
}
COMMENT_OR_TEXT = re.compile(r"""//.*|/\*[\s\S]*?\*/|'(\\.|[^'\\])'|"(\\.|[^"\\\n])*\"""")


def find_sources(root: pathlib.Path) -> dict[str, pathlib.Path]:
    """Names each file as an #include names it from its include root."""
    parents = {'core': root / 'core', 'agency': root / 'agency', 'api': root, 'consensus': root}
    return {path.relative_to(parent).as_posix(): path for folder, parent in parents.items()
            for path in sorted((root / folder).rglob('*'))
            if path.suffix in ('.h', '.cc', '.inc') and 'node_modules' not in path.parts}


def read_includes(sources: Sources) -> Graph:
    """Returns {file: [headers]}."""
    names = {path: file for file, path in sources.items()}
    return {file: [names.get((path.parent / header).resolve(), header)
                   for _, header in INCLUDE.findall(path.read_text(encoding='utf-8'))]
            for file, path in sources.items()}


def shortest_paths(graph: Graph, start: str) -> Iterator[list[str]]:
    """Yields a shortest path to each node that `start` reaches, the nearest first. In a cycle, `start` is one of them."""
    seen, paths = set(), collections.deque([[start]])
    while paths:
        path = paths.popleft()
        for node in graph.get(path[-1], ()):
            if node not in seen:
                seen.add(node)
                paths.append([*path, node])
                yield paths[-1]


def cycles(root: pathlib.Path, includes: Graph) -> Iterator[str]:
    """A folder counts apart from its subfolders."""
    folder = {file: file.rpartition('/')[0] for file in includes if (root / 'agency' / file).exists()}
    edges: dict[str, dict[str, str]] = collections.defaultdict(dict)
    for file, own in folder.items():
        for header in includes[file]:
            if folder.get(header, own) != own:
                edges[own].setdefault(folder[header], f'{file} includes {header}')
    found = {frozenset(path): path for start in edges for path in shortest_paths(edges, start) if path[-1] == start}
    for path in found.values():
        yield 'a cycle of folders: ' + '; '.join(edges[a][b] for a, b in zip(path, path[1:]))


def forbidden_paths(includes: Graph) -> Iterator[str]:
    for folders, forbidden, advice in OUT_OF_REACH:
        # A header of these folders is reported itself, and not again for each file that includes it.
        outward = {file: [header for header in headers if not header.startswith(folders)] for file, headers in includes.items()}
        for file in includes:
            if file.startswith(folders):
                if path := next((path for path in shortest_paths(outward, file) if path[-1].startswith(forbidden)), None):
                    yield f'{" -> ".join(path)}: {advice}'


def impurities(sources: Sources, includes: Graph) -> Iterator[str]:
    """Follows pure code to its headers, and each header to its .cc file, because that is what a call runs."""
    def is_impure(header: str) -> bool:
        return header.startswith(DOES_IO) or SYSTEM_HEADER.match(header) is not None

    def uses(file: str) -> Iterator[str]:
        yield from (header for header in includes[file] if not is_impure(header) and header not in SIGNING)
        if file.endswith('.h'):
            yield file.removesuffix('.h') + '.cc'

    graph = {'': [file for file in sources if file.startswith(PURE)], **{file: list(uses(file)) for file in sources}}
    for _, *path in shortest_paths(graph, ''):
        if (file := path[-1]) not in sources:
            continue
        for header in includes[file]:
            if is_impure(header) or (header in ONLY_IN_HELPERS and file.startswith(PURE)):
                yield f'{" -> ".join(path)} -> {header}: pure code does no I/O'
        code = COMMENT_OR_TEXT.sub('', sources[file].read_text(encoding='utf-8'))
        for what, pattern in SYSTEM_USE.items():
            if use := re.search(pattern, code):
                yield f'{" -> ".join(path)}: reads {what} with {use.group()}, but must be pure'


def undeclared_names(root: pathlib.Path, sources: Sources, folders: tuple[str, ...]) -> Iterator[str]:
    """The build joins a module's files into one unit, where pure code could call its neighbours without including them."""
    unit = ''.join(f'#include "{file}"\n' for file in sources if file.startswith(folders) and file.endswith('.cc'))
    includes = '-I.', '-Icore', '-Iagency', f'-I{ROOT}/scripts/cmake/old_abseil'
    done = subprocess.run(['g++', '-std=c++23', '-fsyntax-only', '-w', *includes, '-xc++', '-'], input=unit,
                          cwd=root, env=os.environ | {'LC_ALL': 'C'}, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        errors = re.findall(r'.*error: .*', done.stderr) or [done.stderr]
        yield from (f'{error}: pure code must compile apart from its module' for error in errors)


def vault_order(root: pathlib.Path, includes: Graph) -> Iterator[str]:
    """The architecture page lists the vault's folders from the lowest up. Its table has `Vault` itself as `vault.h`."""
    page = (root / 'docs/design/architecture.md').read_text(encoding='utf-8')
    order = re.findall(r'^\| `office/vault/([\w.]+)` \|', page, re.M)
    rank = {file: order.index(part) if (part := file.split('/')[2].replace('.cc', '.h')) in order else -1
            for file in includes if file.startswith('office/vault/')}
    for file, own in rank.items():
        if own < 0:
            yield f'{file}: give its folder a place on the architecture page'
        yield from (f'{file} includes {header}, which lies above it'
                    for header in includes[file] if rank.get(header, 0) > own >= 0)


def main() -> int:
    root = pathlib.Path(sys.argv[1]).resolve() if len(sys.argv) > 1 else ROOT
    sources = find_sources(root)
    includes = read_includes(sources)
    found = [*cycles(root, includes), *forbidden_paths(includes), *vault_order(root, includes), *impurities(sources, includes),
             *undeclared_names(root, sources, JUDGE), *undeclared_names(root, sources, OFFICE_RULES)]
    print('\n'.join(found) or 'the layers hold')
    return 1 if found else 0


if __name__ == '__main__':
    sys.exit(main())
