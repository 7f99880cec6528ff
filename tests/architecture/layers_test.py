"""Checks the layers of agency/ by following #include lines through all headers: no cycles, and no way around the application."""
import collections
import pathlib
import re
import sys
from collections.abc import Iterable, Iterator, Mapping

from rooms_test import INCLUDE, ROOT

Graph = Mapping[str, Iterable[str]]

STORAGE = ('office/vault/', 'office/executor/', 'office/admission/', 'office/publish/', 'office/changes/', 'office/answers/',
           'office/undo/', 'office/tagging/', 'office/format0/')
# Each entry has the folders, what they must not reach, and the advice for whoever does.
OUT_OF_REACH = [
    (('cli/', 'desk/', 'serve/', 'front/'), (*STORAGE, 'app/core/context.h'), 'an interface calls an operation of app/'),
    (('office/model/', 'office/rules/', 'tables/'), (*STORAGE, 'storage/', 'files/', 'api/', 'http/'), 'pure code does no I/O'),
]


def read_includes(root: pathlib.Path) -> Graph:
    """Returns {file: [headers]}. Both are named as an #include names them from its include root."""
    names = {path: path.relative_to(parent).as_posix() for parent in (root / 'core', root / 'agency')
             for path in sorted(parent.rglob('*')) if path.suffix in ('.h', '.cc', '.inc') and 'node_modules' not in path.parts}
    return {file: [names.get((path.parent / header).resolve(), header)
                   for _, header in INCLUDE.findall(path.read_text(encoding='utf-8'))]
            for path, file in names.items()}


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
    includes = read_includes(root)
    found = [*cycles(root, includes), *forbidden_paths(includes), *vault_order(root, includes)]
    print('\n'.join(found) or 'the layers hold')
    return 1 if found else 0


if __name__ == '__main__':
    sys.exit(main())
