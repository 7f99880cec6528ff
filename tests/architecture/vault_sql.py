"""Finds which tables the string literals of C++ files read and write. It needs neither a build nor a database.

A statement may be composed of several literals, and each is read by itself. That finds every table as long as its name stands
in the same literal as the keyword before it, such as FROM. So a literal in which the name is missing is reported as such.
"""
import re
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

UNNAMED = '(a name that is supplied at run time)'

TOKEN = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\((?P<raw>.*?)\)\1"|"(?P<plain>(?:\\.|[^"\\\n])*)"'
                   r"|'(?:\\.|[^'\\])'|[\w']+|\S", re.S)
CREATES = re.compile(r'\bCREATE (?:[A-Z]+ )*?TABLE (?:IF NOT EXISTS )?(\w+)')
TRIGGER = re.compile(r'\bCREATE TRIGGER (?:IF NOT EXISTS )?\w+ [^;]*? ON (\w+)(.*?\bEND\b)')
WRITING = r'INTO|(?<!DO )UPDATE(?: OR [A-Z]+)?|DELETE(?: FROM)?|TRUNCATE(?: TABLE)?|COPY|(?:DROP|ALTER) TABLE(?: IF EXISTS)?'
# A keyword and the names of tables after it, which commas may separate. A subquery or a function ends the list.
NAMES = re.compile(rf'\b(?:(?P<writes>{WRITING})|FROM|JOIN)\b(?P<names>(?: [\w.]+(?: AS \w+| [a-z]\w*)?,)* ?[^\s(),;]*\(?)')
KEYWORD = re.compile(r'\b(SELECT|FROM|JOIN|WHERE|USING|IN)\b')
SUBQUERY_NAME = re.compile(r'(\w+)(?: \([\w, ]+\))? AS \(')
CATALOGUE = re.compile(r'(pg_|sqlite_|pragma_|information_schema\.)\w+')
IN_SMALL_LETTERS = re.compile(r'(^|\() ?(?=[A-Z]?[a-z])'
                              r'(?i:select ([^.]|\.\w)* from \w|insert (or \w+ )?into \w|delete from \w|update \w+ set \w)')
SHARED_CONSTANT = re.compile(r'\bconst(?:expr)? [^;=(){}]*?\b(k\w+)(?:\[\])? =([^;]*);')


class Source(NamedTuple):
    code: str  # without comments, and with each literal replaced by its index in quotes
    literals: list[str]  # Adjacent ones are joined, as the compiler joins them.

    def literals_in(self, code: str) -> list[str]:
        return [self.literals[int(index)] for index in re.findall(r'"(\d+)"', code)]


class Access(NamedTuple):
    file: str
    table: str
    writes: bool
    trigger_on: str = ''  # the table whose change runs the statement, if that is in a trigger


def parse(text: str) -> Source:
    literals: list[str] = []
    code, end, follows_literal = [], 0, False
    for token in TOKEN.finditer(text):
        code.append(' ' if token.start() > end else '')
        end = token.end()
        literal = token['plain'] if token['raw'] is None else token['raw']
        if token[0].startswith(('//', '/*')):
            continue
        if literal is None:
            code.append(token[0] if token[0] != "'\"'" else "' '")
        elif follows_literal:
            literals[-1] += literal
        else:
            code.append(f'"{len(literals)}"')
            literals.append(literal)
        follows_literal = literal is not None
    return Source(''.join(code), [re.sub(r'(\s|\\[nt])+', ' ', literal) for literal in literals])


def tables_in(sql: str, known: Collection[str]) -> Iterator[tuple[str, bool]]:
    """Yields each name that stands in the place of a table, and whether the statement writes it."""
    sql = re.sub(r"'[^']*'|\\?\"", '', sql)
    subqueries = SUBQUERY_NAME.findall(sql)
    for found in NAMES.finditer(sql):
        writes = bool(found['writes'])
        for entry in found['names'].split(','):
            name = (entry.split() or [''])[0]
            if name.endswith('(') and not writes:
                continue
            name = name.removesuffix('(')
            if name not in subqueries and not CATALOGUE.fullmatch(name):
                yield name if re.fullmatch(r'[\w.]*[^\W_]', name) else UNNAMED, writes
    # SQL has more places for a table than those above, so each mention counts as reading.
    if KEYWORD.search(sql):
        yield from ((word, False) for word in re.findall(r'\w+', sql) if word in known)


def triggers(file: str, source: Source, known: Collection[str]) -> Iterator[Access]:
    for literal in source.literals:
        for table, body in TRIGGER.findall(literal):
            yield from (Access(file, name, writes, table) for name, writes in tables_in(body, known))


def statements(sources: Mapping[str, Source], shared: str, known: Collection[str]) -> Iterator[Access]:
    """A constant in a header of the folder `shared` counts for each file that names it, and not for that header."""
    constants, own = {}, {file: source.code for file, source in sources.items()}
    for file, source in sources.items():
        if file.startswith(shared) and file.endswith('.h'):
            prefix = 'sql::' if '::sql {' in source.code else ''
            constants.update({prefix + name: source.literals_in(value) for name, value in SHARED_CONSTANT.findall(source.code)})
            own[file] = SHARED_CONSTANT.sub('', source.code)
    for file, source in sources.items():
        named = set(re.findall(r'\b(?:sql::)?k\w+', own[file]))
        if 'using namespace sql' in own[file]:
            named |= {f'sql::{name}' for name in named}
        for literal in source.literals_in(own[file]) + [one for name in named for one in constants.get(name, ())]:
            yield from (Access(file, name, writes) for name, writes in tables_in(TRIGGER.sub('', literal), known))
        # Database::Insert takes the name of a table, and rows.
        for argument in re.findall(r'[.>]Insert\(([^,;()]*(?:\([^()]*\))?[^,;()]*),', source.code):
            literal_only = re.fullmatch(r' ?"(\d+)" ?', argument)
            yield Access(file, source.literals[int(literal_only[1])] if literal_only else UNNAMED, True)
