"""add_release.py SOURCE FOLDER: keeps the interface and stored data of the programs in SYMBOLON_BIN. See scripts/add-release."""
import pathlib
import re
import shutil
import sys
import tempfile

import interface
import promises
import questions
import tour_cases
import tour_decisions
import tour_federation
import tour_lists
import tour_mappings
import tour_national
import tour_upgraded
from stored import Stored, pack
from tour import Tour
from workplace import read, write

from network import BIN


def not_toured(tour, source):
    """What the release has, and the tour has not shown. Settings, metrics and routes are found in its sources."""
    ran = {re.split(r' \(|:', fact.removeprefix('json symbolon '))[0] for fact in tour.facts if fact.startswith('json symbolon ')}
    groups = {command.rpartition(' ')[0] for command in tour.commands}
    yield from (f'command {command}' for command in sorted(tour.commands - ran - groups - {'help'}))  # It prints no JSON.
    code = ''.join(file.read_text(encoding='utf-8') for file in source.rglob('*.cc')
                   if file.relative_to(source).parts[0] not in ('tests', 'build'))
    settings = {name for names in re.findall(r'OnlyThese\(\s*\{(.*?)\}', code, re.S) for name in re.findall(r'"(\w+)"', names)}
    for kind, names in (('setting', settings), ('metric', set(re.findall(r'"((?:symbolon|process)_\w+)"', code)))):
        shown = {word for fact in tour.facts if fact.startswith(kind) for word in re.findall(r'\w+', fact)}
        yield from (f'{kind} {name}' for name in sorted(names - shown))
    protos = ''.join(file.read_text(encoding='utf-8') for file in source.glob('proto/**/*.proto'))
    # The routes under /api/ serve only the desk's own pages.
    routes = re.findall(r'(?:path [=!]=|Path\[\] =|option \((?:get|post)\) =) "(/(?!grpc\.|symbolon\.|api/)[^"]*)"',
                        code + protos)
    asked = {re.search(r' (/[^ :]*)', fact)[1] for fact in tour.facts if fact.startswith('route ')}
    asked |= {re.sub(r'[A-Z]+$', '', route) for route in asked}  # the sources have /request/ for /request/ID
    yield from (f'route {route}' for route in sorted(set(routes) - asked))


def keep(source, folder):
    """Fills the folder, and returns the facts of the interface that the manual shows."""
    with Tour(BIN, source) as tour:
        tour.walk()
        tour.walk_national()
        gaps = list(not_toured(tour, source))
        if gaps:
            sys.exit('add steps to tests/compatibility/tour_*.py for:\n  ' + '\n  '.join(gaps))
        facts = promises.documented(interface.listed(tour.facts), source)
        tour_decisions.on_a_server(tour)
        tour_lists.on_a_server(tour)
        tour_mappings.on_a_server(tour)
        tour_cases.on_a_server(tour)
        tour_national.dump(tour)
        tour_federation.fill(tour)
        tour_upgraded.fill(tour)
        pack(folder / 'data.tar.xz', tour.addresses[0].partition(':')[0])
    with Stored(BIN, folder) as stored:
        (folder / 'answers.jsonl').write_text('\n'.join(questions.answers(stored)) + '\n', encoding='utf-8')
    with Stored(BIN, folder) as stored:
        unstable = list(stored.differences())
    if unstable:
        sys.exit('the release does not repeat its own answers; see MOVING in questions.py:\n  ' + '\n  '.join(unstable))
    return facts


if __name__ == '__main__':
    checkout, release = (pathlib.Path(argument).resolve() for argument in sys.argv[1:])
    if release.exists():
        sys.exit(f'{release} exists: what a release has promised is never written anew')
    version = re.findall(r'project\(symbolon VERSION (\S+)', read(checkout / 'CMakeLists.txt'))[0]
    if version in interface.COMMITS:
        sys.exit(f'version {version} is already the release {interface.COMMITS[version]}')
    with tempfile.TemporaryDirectory(prefix='symbolon-release-') as unfinished:
        made = pathlib.Path(unfinished, release.name)
        made.mkdir()
        facts = keep(checkout, made)
        shutil.copytree(made, release)
    write(interface.RECORDED, ''.join(f'{fact}\n' for fact in facts))
    write(interface.RELEASE_LIST, f'{read(interface.RELEASE_LIST)}{version} {release.name}\n')
    print(f'added {release}')
