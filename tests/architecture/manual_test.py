"""The manual agrees with itself and with the code: its links, the pages that the product names, its figures and metrics."""
import os
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
DOCS = ROOT / 'docs'
GENERATED = {'.git', '.cache', 'build', 'node_modules', '__pycache__'}
SOURCES = {'.cc', '.h', '.proto', '.py', '.mjs', '.ts', '.tsx', '.toml', '.yaml', '.h2m', '.service'}
FENCED = re.compile(r'^ *```.*?^ *```', re.M | re.S)
LINK = re.compile(r'\]\(([^)\s]+)[^)]*\)|\b(?:src|href)="([^"]+)"|^\[[^]]+\]: +(\S+)', re.M)
# As the source tree and as the Debian packages have them.
NAMED_PAGE = re.compile(r'(?:\bdocs|/usr/share/doc/[\w-]+)/([\w/-]+\.md(?:#[\w-]+)?)')
NAMED_SOURCE = re.compile(r'(?<![\w/.*<>{}-])(?:\w[\w.-]*/)*\w[\w-]*\.(?:cc|h|inc|py|tsx?|mjs|proto|cmake)\b(?![/(])')
COMMENT = re.compile(r'(?:^|\s)(?://|#|/?\*) (.*)', re.M)


def read(file):
    return (ROOT / file).read_text(encoding='utf-8')


def files(suffixes):
    for directory, below, names in os.walk(ROOT):
        below[:] = sorted(set(below) - GENERATED)
        yield from (pathlib.Path(directory, name) for name in sorted(names) if pathlib.Path(name).suffix in suffixes)


def anchors(page):
    """Those that GitHub gives to the headings."""
    found = set()
    for heading in re.findall(r'^#+ +(.+)$', FENCED.sub('', read(page)), re.M):
        name = re.sub(r'[^\w\- ]', '', re.sub(r'\]\([^)]*\)', '', heading).strip().lower()).replace(' ', '-')
        unique, repeat = name, 0
        while unique in found:
            repeat += 1
            unique = f'{name}-{repeat}'
        found.add(unique)
    return found


def links(page):
    prose = re.sub(r'`[^`\n]*`', '', FENCED.sub('', read(page)))
    return [target for target in map(''.join, LINK.findall(prose)) if not re.match(r'[a-z]+:', target)]


def resolves(page, target):
    path, _, anchor = target.partition('#')
    file = page.parent / path if path else page
    return file.exists() and (not anchor or file.suffix == '.md' and anchor in anchors(file))


def section(page, heading):
    return re.search(rf'^## {heading}\n(.*?)(?=^## |\Z)', read(page), re.M | re.S)[1]


def rows(text):
    """The cells of the tables' rows, without their headers."""
    bodies = re.findall(r'^\|[-|]+\|\n((?:\|.*\n)+)', text, re.M)
    return [[cell.strip() for cell in row.strip('|').split('|')] for body in bodies for row in body.splitlines()]


class Manual(unittest.TestCase):
    maxDiff = None

    def assert_all_resolve(self, references):
        self.assertTrue(references)
        self.assertEqual([f'{source.relative_to(ROOT)}: {target}' for source, base, target in references
                          if not resolves(base, target)], [])

    def test_every_link_and_anchor_resolves(self):
        self.assert_all_resolve([(page, page, target) for page in files({'.md'}) for target in links(page)])

    def test_the_pages_that_messages_alerts_and_comments_name_exist(self):
        self.assert_all_resolve([(file, DOCS / 'any', target)
                                 for file in files(SOURCES) for target in NAMED_PAGE.findall(read(file))])

    def test_the_source_files_that_pages_and_new_comments_name_exist(self):
        """A name may be any end of a path."""
        suffixes = {'.cc', '.h', '.inc', '.py', '.ts', '.tsx', '.mjs', '.proto', '.cmake'}
        paths = [file.relative_to(ROOT) for file in files(suffixes)]
        known = {'/'.join(path.parts[first:]) for path in paths for first in range(len(path.parts))}
        exempt = set(read('tests/lint/exempt.txt').splitlines())
        texts = {page.relative_to(ROOT): FENCED.sub('', read(page)) for page in files({'.md'})}
        texts.update({path: '\n'.join(COMMENT.findall(read(path))) for path in paths if path.as_posix() not in exempt})
        named = [(path, name) for path, text in texts.items() for name in NAMED_SOURCE.findall(text)]
        self.assertTrue(named)
        self.assertEqual([f'{path}: {name}' for path, name in named if name not in known], [])

    def test_the_architecture_page_maps_the_folders_of_the_agency(self):
        mapped = {name for cell, *_ in rows(section('docs/design/architecture.md', "The agency's folders"))
                  for name in re.findall(r'`([\w/]+)`', cell)}
        folders = {file.parent.relative_to(ROOT / 'agency').as_posix() for file in files({'.cc', '.h'})
                   if ROOT / 'agency' in file.parents and ROOT / 'agency/sdk/include' not in file.parents}
        self.assertEqual(folders - mapped, set())
        self.assertEqual([name for name in mapped if not (ROOT / 'agency' / name).is_dir()], [])

    def test_the_index_lists_every_page(self):
        index = DOCS / 'README.md'
        listed = {(DOCS / target.partition('#')[0]).resolve() for target in links(index)}
        self.assertEqual(sorted(set(DOCS.rglob('*.md')) - listed - {index}), [])

    def test_the_architecture_page_draws_the_folders_at_the_top(self):
        drawn = set(re.findall(r'^[├└]── ([\w.]+)/', section('docs/design/architecture.md', 'Folders'), re.M))
        with_code = {file.relative_to(ROOT).parts[0] for file in files({'.cc', '.h', '.proto', '.py', '.ts'})
                     if file.parent != ROOT}
        self.assertEqual(with_code - drawn, set())
        self.assertEqual([name for name in drawn if not (ROOT / name).is_dir()], [])
        self.assertLessEqual(len(drawn), 16)

    def test_the_figures_of_the_readme_are_those_of_the_performance_page(self):
        measured = {name: values for name, *values in rows(read('docs/design/performance.md'))}
        quoted = {name: values for name, *values in rows(section('README.md', 'Figures'))}
        self.assertTrue(quoted)
        self.assertEqual(quoted, {name: measured.get(name) for name in quoted})

    def test_the_list_of_metrics_is_what_a_node_exports(self):
        code = ''.join(read(file) for file in (ROOT / 'node').rglob('*.cc'))
        exported = set(re.findall(r'"((?:symbolon|process)_\w+)"', code))
        table = rows(section('docs/operating/monitoring.md', 'Metrics'))
        listed = {name for row in table for name in re.findall(r'`(\w+)`', row[0])}
        self.assertEqual(listed, exported)


if __name__ == '__main__':
    unittest.main()
