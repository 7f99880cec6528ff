"""Makes the inputs that cost a reader most, from one ordinary input. Each case is a name, and a function of a size in bytes."""
import copy
import csv
import io
import itertools
import json
import re
import tomllib
import zipfile
from xml.sax.saxutils import escape

# Each is repeated to fill a text. The combining marks are of two classes, so that normalising has to sort them.
UNITS = {'letters': 'a', 'marks': '\u0301\u0316', 'words': 'de ', 'digits': '1', 'signs': '<(-/.,_x0041_'}


def text_of(unit, size):
    return 'A' + unit * (size // len(unit.encode()))


def numbered(item, number):
    """A copy that differs from the others, so that none is dropped as a repetition."""
    if isinstance(item, dict | list) and item:
        first = next(iter(item)) if isinstance(item, dict) else 0
        item = copy.copy(item)
        item[first] = numbered(item[first], number)
        return item
    return f'{item}{number}' if isinstance(item, str) else item + number if type(item) is int else item


def count_of(item, size):
    return max(1, size // (len(json.dumps(item)) + 4))


def in_tree(value, path=''):
    """The cases of a value as JSON has them. A list stands for its kind by its first item."""
    if isinstance(value, str):
        for name, unit in UNITS.items():
            yield f'{path} {name}', lambda size, unit=unit: text_of(unit, size)
    elif isinstance(value, list) and value:
        first = value[0]
        yield f'{path} repeated', lambda size: [first] * count_of(first, size)
        yield f'{path} distinct', lambda size: [numbered(first, i) for i in range(count_of(first, size))]
        if isinstance(first, dict):
            yield f'{path} empty items', lambda size: [{}] * (size // 4)
        for name, make in in_tree(first, path + '[0]'):
            yield name, lambda size, make=make: [make(size), *value[1:]]
    elif isinstance(value, dict):
        yield f'{path} many names', lambda size: value | {f'n{i:07}': 'a' for i in range(size // 17)}
        yield f'{path} long name', lambda size: value | {text_of(UNITS['marks'], size): 'a'}
        for key, member in value.items():
            for name, make in in_tree(member, f'{path}.{key}'):
                yield name, lambda size, key=key, make=make: value | {key: make(size)}


def written_by(write, cases):
    for name, make in cases:
        yield name, lambda size, make=make: write(make(size))


def json_bytes(value):
    return json.dumps(value, ensure_ascii=False, separators=(',', ':')).encode()


def json_shapes():
    yield 'nested arrays', lambda size: b'{"a":' + b'[' * (size // 2) + b']' * (size // 2) + b'}'
    yield 'empty objects', lambda size: b'{"a":[' + b'{},' * (size // 3) + b'{}]}'
    yield 'long number', lambda size: b'{"a":' + b'1' * size + b'}'


def in_json(seed):
    yield from written_by(json_bytes, in_tree(json.loads(seed)))
    yield from json_shapes()


def toml_value(value):
    if isinstance(value, dict):
        return '{' + ', '.join(f'{toml_value(key)} = {toml_value(one)}' for key, one in value.items()) + '}'
    if isinstance(value, list):
        return '[' + ', '.join(map(toml_value, value)) + ']'
    return json.dumps(value, ensure_ascii=False)


def toml_bytes(tree):
    def lines(table):
        return ''.join(f'{toml_value(key)} = {toml_value(value)}\n' for key, value in table.items())
    tables = {key: value for key, value in tree.items() if isinstance(value, dict)}
    text = lines({key: value for key, value in tree.items() if key not in tables})
    return (text + ''.join(f'[{key}]\n{lines(table)}' for key, table in tables.items())).encode()


def in_toml(seed):
    yield from written_by(toml_bytes, in_tree(tomllib.loads(seed.decode())))
    yield 'nested arrays', lambda size: b'a = ' + b'[' * (size // 2) + b']' * (size // 2) + b'\n' + seed
    yield 'dotted name', lambda size: b'a.' * (size // 2) + b'a = 1\n' + seed
    yield 'many tables', lambda size: seed + b'\n[[a]]' * (size // 6)
    yield 'comments', lambda size: b'#\n' * (size // 2) + seed


def in_rows(seed):
    header, row, *rest = itertools.islice(csv.reader(io.StringIO(seed.decode('utf-8-sig'))), 4)

    def with_cell(cells, at, text):
        return [*cells[:at], text, *cells[at + 1:]]
    for name, unit in UNITS.items():
        yield f'heading {name}', lambda size, unit=unit: [header + [text_of(unit, size)], *(one + ['a'] for one in [row, *rest])]
        # No limit on one cell refuses these, which are a little longer than any value.
        yield f'all cells {name}', lambda size, unit=unit: (
            [header] + [[text_of(unit, 300)] * len(row)] * (size // 300 // len(row) + 1))
        for at, heading in enumerate(header):
            yield f'{heading} {name}', lambda size, unit=unit, at=at: [header, with_cell(row, at, text_of(unit, size)), *rest]
    yield 'many columns', lambda size: [header + [f'c{i}' for i in range(size // 10)], row + ['a'] * (size // 10)]
    yield 'repeated rows', lambda size: [header] + [row] * count_of(row, size)
    yield 'namesakes', lambda size: [header] + [numbered(row, i) for i in range(count_of(row, size))]


def csv_bytes(rows):
    out = io.StringIO()
    csv.writer(out).writerows(rows)
    return out.getvalue().encode()


def in_csv(seed):
    yield from written_by(csv_bytes, in_rows(seed))
    yield 'open quote', lambda size: seed + b'"' + b'a,\n' * (size // 3)


def workbook_bytes(rows):
    """All texts are shared."""
    texts = {}
    cells = ''.join('<row>' + ''.join(f'<c t="s"><v>{texts.setdefault(cell, len(texts))}</v></c>' for cell in row) + '</row>'
                    for row in rows)

    def relations(**targets):
        links = ''.join(f'<Relationship Id="{kind}" Type="/{kind}" Target="{target}"/>' for kind, target in targets.items())
        return f'<Relationships>{links}</Relationships>'
    parts = {'_rels/.rels': relations(officeDocument='xl/workbook.xml'),
             'xl/_rels/workbook.xml.rels': relations(worksheet='sheet.xml', sharedStrings='texts.xml'),
             'xl/workbook.xml': '<workbook><sheets><sheet name="One" id="worksheet"/></sheets></workbook>',
             'xl/sheet.xml': f'<worksheet><sheetData>{cells}</sheetData></worksheet>',
             'xl/texts.xml': '<sst>' + ''.join(f'<si><t>{escape(text)}</t></si>' for text in texts) + '</sst>'}
    out = io.BytesIO()
    with zipfile.ZipFile(out, 'w') as package:
        for name, text in parts.items():
            package.writestr(name, text)
    return out.getvalue()


def in_workbook(seed):
    """`seed` is CSV."""
    header = next(csv.reader(io.StringIO(seed.decode('utf-8-sig'))))
    yield from written_by(workbook_bytes, in_rows(seed))
    for name, unit in UNITS.items():
        yield f'one shared text of {name}', lambda size, unit=unit: workbook_bytes(
            [header] + [[text_of(unit, min(size // 2, 60_000))] * len(header)] * (size // 50 // len(header) + 1))


def in_text(seed):
    """For any other format: some words are filled, and some lines are repeated."""
    def some(pattern, most):
        found = list(re.finditer(pattern, seed))
        return enumerate(found[::len(found) // most + 1])  # Unlike their places, these numbers are the same in each run.

    def replaced(match, middle):
        return seed[:match.start()] + middle + seed[match.end():]
    for (number, word), (name, unit) in itertools.product(some(rb'\w+', 8), UNITS.items()):
        yield f'word {number} {name}', lambda size, word=word, unit=unit: replaced(word, text_of(unit, size).encode())
    for number, line in some(rb"[^\n']+['\n]+", 12):
        yield f'line {number}', lambda size, line=line: replaced(line, line[0] * (size // len(line[0]) + 1))
    yield 'whole', lambda size: seed * (size // len(seed) + 1)
    yield 'padded', lambda size: seed + b' ' * size
