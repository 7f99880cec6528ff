"""Each table of the vault is used only as vault_tables.py permits, and that list has nothing that is not needed."""
import collections
import functools
import pathlib
import re
import types
import unittest
from collections.abc import Iterator, Mapping
from typing import Any

import vault_tables
from vault_sql import CREATES, IN_SMALL_LETTERS, UNNAMED, Access, Source, parse, statements, triggers
from vault_tables import Permission

AGENCY = pathlib.Path(__file__).resolve().parents[2] / 'agency'
VAULT = 'office/vault/'
CONNECTION = re.compile(r'\b(Database|SqlText|OpenDatabase|OpenSqlite|OpenTemporarySqlite|OpenPostgres)\b')
PERMISSIONS = ('READERS', 'WRITERS', 'TRIGGERS')
EXCEPTIONS = ('WHOLE_VAULT', 'RUN_TIME_NAMES', 'CONNECTIONS')

Grant = tuple[str, str, str]  # the name of a list, who, and the table if the list names one


@functools.cache
def product() -> dict[str, Source]:
    return {path.relative_to(AGENCY).as_posix(): parse(path.read_text(encoding='utf-8')) for path in sorted(AGENCY.rglob('*'))
            if path.suffix in ('.h', '.cc', '.inc') and 'node_modules' not in path.parts}


class Check:
    """`lists` has the attributes of vault_tables.py."""

    def __init__(self, sources: Mapping[str, Source], lists: Any) -> None:
        self.sources, self.lists = sources, lists
        self.tables = {table for source in sources.values() for literal in source.literals for table in CREATES.findall(literal)}
        self.owner = {table: store for store, tables in lists.OWNERS.items() for table in tables.split()}
        self.grants = [((name, who, table), reason) for name in PERMISSIONS for who, tables, reason in getattr(lists, name)
                       for table in tables.split()]
        self.grants += [((name, who, ''), reason) for name in EXCEPTIONS for who, reason in getattr(lists, name).items()]
        self.granted = {grant for grant, _ in self.grants}
        self.listed_apart = {who for name, who, _ in self.granted if name != 'RUN_TIME_NAMES'}
        self.used: set[Grant] = set()

    def uses(self, name: str, who: str, table: str = '') -> bool:
        self.used.add((name, who, table))
        return (name, who, table) in self.granted

    def store_of(self, file: str) -> str:
        path = file.removeprefix(VAULT)
        return path if path in self.listed_apart else path.partition('/')[0]

    def refusal(self, access: Access) -> str:
        """Returns why the access is not permitted, or nothing."""
        file, table, writes, trigger_on = access
        store, verb, owner = self.store_of(file), 'writes' if writes else 'reads', self.owner.get(table)
        if not file.startswith(VAULT):
            # Words such as FROM are also in texts for people, so only a table or a connection makes it SQL.
            is_sql = table in self.tables or file in self.lists.CONNECTIONS
            return f'{verb} {table} outside the vault' if is_sql else ''
        if table not in self.tables:
            is_free = (self.uses('RUN_TIME_NAMES', file.removeprefix(VAULT))
                       or table == UNNAMED and self.uses('WHOLE_VAULT', store))
            return '' if is_free else f'{verb} {table}: write the name of a table of the schema directly after its keyword'
        if trigger_on:
            is_free = self.owner.get(trigger_on) == owner or self.uses('TRIGGERS', trigger_on, table)
            return '' if is_free else f'a trigger on {trigger_on} {verb} {table}, which belongs to {owner}'
        is_free = (store == owner or self.uses('WHOLE_VAULT', store)
                   or not writes and ('WRITERS', store, table) in self.granted
                   or self.uses('WRITERS' if writes else 'READERS', store, table))
        return '' if is_free else f'{verb} {table}, which belongs to {owner}'

    def faults_of_code(self) -> Iterator[str]:
        accesses = set(statements(self.sources, VAULT, self.tables))
        for file, source in self.sources.items():
            accesses.update(triggers(file, source, self.tables))
            if any(IN_SMALL_LETTERS.search(literal) for literal in source.literals):
                yield f'{file}: write the keywords of SQL in capitals'
            if not file.startswith(VAULT) and CONNECTION.search(source.code) and not self.uses('CONNECTIONS', file):
                yield f'{file}: uses a database outside the vault'
        yield from (f'{access.file}: {why}' for access in sorted(accesses) if (why := self.refusal(access)))
        active = {(self.store_of(access.file), access.table) for access in accesses if access.writes}
        yield from (f'{store} owns {table}, but never writes it' for table, store in self.owner.items()
                    if table in self.tables and (store, table) not in active)

    def faults_of_lists(self) -> Iterator[str]:
        """Call it after faults_of_code, which notes the permissions that are used."""
        owners = collections.Counter(table for tables in self.lists.OWNERS.values() for table in tables.split())
        yield from (f'{table} has {owners[table]} owners' for table in sorted(self.tables) if owners[table] != 1)
        yield from (f'{table} has an owner, but does not exist' for table in owners if table not in self.tables)
        for grant, reason in self.grants:
            entry = ' '.join(grant).strip()
            if not re.fullmatch(r'\S+( \S+){3,}\.', reason):
                yield f'{entry}: give the reason in a sentence'
            if grant not in self.used:
                yield f'{entry}: is no longer used'

    def findings(self) -> list[str]:
        return [*self.faults_of_code(), *self.faults_of_lists()]


class Ownership(unittest.TestCase):
    maxDiff = None

    def test_the_product_keeps_to_the_list(self):
        self.assertEqual(Check(product(), vault_tables).findings(), [])

    def test_planted_sql_is_found(self):
        """Each case is a file in the log's folder, unless it names another place."""
        reads, writes, unnamed = 'reads cases, which belongs', 'writes cases, which belongs', re.escape(UNNAMED)
        cases = [
            ('Use("SELECT 1 FROM cases");', reads),
            ('Run("DELETE FROM cases");', writes),
            ('Run("UPDATE OR IGNORE cases SET state = 0");', writes),
            ('Run("INSERT INTO cases(id) VALUES (1)");', writes),
            ('Execute("DELETE FROM ties; DROP TABLE cases");', writes),
            ('Run("DELETE FROM "  // one literal\n "ca" "ses");', writes),
            ('Run(R"sql(DELETE\n  FROM "cases")sql");', writes),
            ('const char quote = \'"\'; Run("DELETE FROM cases");', writes),
            ('Use("SELECT 1 FROM (SELECT 1) AS one, cases");', reads),
            ('Run("DELETE FROM ties WHERE line IN (SELECT id FROM cases)");', reads),
            ('Run("DELETE FROM records");', 'writes records'),  # The log may read them.
            ('Use(SqlText::Intern(fmt::format("SELECT 1 FROM ties {}", "JOIN cases ON id = line")));', reads),
            ('Run(WithTiedLines("DELETE FROM cases"));', writes),
            ('Use(sql::kCasesWithNumber);', reads),
            ('using namespace sql; Use(kCasesWithNumber);', reads),
            ('Run(kForgetOldPairs, now);', 'writes twins'),
            ('database_.Insert("cases", rows);', writes),
            ('database_.Insert(kTable, rows);', f'writes {unnamed}'),
            ('Execute(fmt::format("DELETE FROM {}", kTable));', f'writes {unnamed}'),
            ('Execute(absl::StrFormat("UPDATE %s SET id = 0", table));', f'writes {unnamed}'),
            ('for (const std::string table : {"ties", "cases"}) Execute("DELETE FROM " + table);', f'writes {unnamed}'),
            ('Execute("DELETE " + Rest("FROM ties"));', f'writes {unnamed}'),
            ('Execute("DELETE FROM notice_" + part);', f'writes {unnamed}'),
            ('Use(SqlText::Intern("SELECT 1 FROM ties, " + table));', f'reads {unnamed}'),
            ('Run("delete from cases");', 'in capitals'),
            ('Run("Delete From cases");', 'in capitals'),
            ('Use("with one as (select cases.id from cases) select 1 from one");', 'in capitals'),
            ('Run(kDropCases);', writes),
            ('Use("SELECT 1 FROM nowhere");', 'reads nowhere'),
            ('Execute("CREATE TRIGGER t AFTER INSERT ON log BEGIN DELETE FROM cases; END");', 'a trigger on log writes cases',
             'office/vault/maintenance'),
            ('Use("SELECT 1 FROM cases");', 'reads cases outside the vault', 'office/waiting'),
            ('Use(sql::kCasesWithNumber);', 'reads cases outside the vault', 'app'),
            ('auto tables = OpenDatabase(place, false);', 'uses a database outside the vault', 'app'),
        ]
        files = {f'{(*place, VAULT + "log")[0]}/planted{i}.cc': (code, words) for i, (code, words, *place) in enumerate(cases)}
        permitted = {VAULT + 'log/permitted.cc': parse('// DELETE FROM cases\nRun("DELETE FROM ties WHERE line IN '
                                                       '(SELECT id FROM records) AND \'cases\' = ?"); Json{{"cases", 1}};')}
        permitted[VAULT + 'cases/permitted.h'] = parse('inline constexpr char kDropCases[] = "DELETE FROM cases";')
        found = Check(product() | permitted | {file: parse(code) for file, (code, _) in files.items()}, vault_tables).findings()
        for file, (code, words) in files.items():
            with self.subTest(code):
                self.assertRegex('\n'.join(one for one in found if one.startswith(file)), words)
        self.assertEqual([one for one in found if 'permitted.' in one], [])

    def test_planted_faults_of_the_list_are_found(self):
        lists = types.SimpleNamespace(**vars(vault_tables))
        lists.OWNERS = lists.OWNERS | {'audit': 'tally gone'}
        lists.READERS = [*lists.READERS, Permission('log', 'cases', ''), Permission('log', 'staff', 'It was needed once.')]
        lists.WRITERS = [*lists.WRITERS, Permission('log', 'drafts', 'todo'), Permission('log', 'twins', 'It was needed once.')]
        lists.TRIGGERS = [*lists.TRIGGERS, Permission('log', 'cases', 'It was needed once.')]
        lists.WHOLE_VAULT = lists.WHOLE_VAULT | {'nowhere': 'It was needed once.'}
        planted = parse('Execute("CREATE TABLE orphans (id INTEGER); DELETE FROM drafts WHERE line IN (SELECT id FROM cases)");')
        found = Check(product() | {VAULT + 'log/planted.cc': planted}, lists).findings()
        for expected in ['orphans has 0 owners', 'tally has 2 owners', 'gone has an owner, but does not exist',
                         'audit owns tally, but never writes it', 'READERS log cases: give the reason in a sentence',
                         'WRITERS log drafts: give the reason in a sentence', 'READERS log staff: is no longer used',
                         'WRITERS log twins: is no longer used', 'TRIGGERS log cases: is no longer used',
                         'WHOLE_VAULT nowhere: is no longer used']:
            self.assertIn(expected, found)


if __name__ == '__main__':
    unittest.main()
