"""Checks the arrows between rooms from the #include lines: who may see whom, and that gRPC stays inside api/."""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]

# A room may include itself and these.
MAY_INCLUDE = {
    'base': set(),
    'files': {'base'},
    'consensus': {'base'},
    'ledger': {'base'},
    'identity': {'base', 'ledger'},
    'lookup': {'base'},
    'storage': {'base', 'files', 'ledger', 'consensus'},
    'api': {'base', 'ledger', 'consensus', 'proto'},
    'http': {'base'},
    'node': {'base', 'files', 'ledger', 'consensus', 'lookup', 'storage', 'api', 'http'},
    'client': {'base', 'files', 'ledger', 'identity', 'lookup', 'api', 'http'},
    'sdk': {'base', 'client'},
    'tables': {'base', 'identity'},
    'provision': {'base', 'files', 'ledger', 'identity', 'storage', 'api', 'client'},
    'office': {'base', 'files', 'ledger', 'identity', 'lookup', 'api', 'http', 'client', 'tables'},
    'app': {'base', 'files', 'ledger', 'identity', 'lookup', 'api', 'http', 'client', 'tables', 'office'},
    'desk': {'base', 'files', 'identity', 'http', 'client', 'office', 'app'},
    'serve': {'base', 'files', 'identity', 'api', 'http', 'client', 'tables', 'office', 'app', 'proto'},
    'front': {'base', 'files', 'identity', 'http', 'client', 'office'},
    'cli': {'base', 'files', 'ledger', 'identity', 'lookup', 'storage', 'api', 'http', 'client', 'office', 'desk', 'serve',
            'front', 'tables', 'provision', 'app'},
}
# Third-party headers that belong to some rooms, or folders of them.
ONLY_IN = {
    'grpc': {'api', 'serve/internal'}, 'google/': {'api', 'serve/internal'}, 'rocksdb': {'storage'}, 'unicode/': {'base', 'identity', 'tables'},
    'qrencode': {'office'}, 'sqlite3': {'office/vault'}, 'libpq': {'office/vault'},
    'librsvg': {'office'}, 'cairo': {'office'}, 'pango': {'office'}, 'intel-ipsec-mb': {'base'},
    'zip.h': {'tables'}, 'expat.h': {'tables'}, 'curl/': {'http'},
    'CLI/': {'cli'}, 'boost/': {'api', 'http', 'office'}, 'prometheus/': {'node', 'serve', 'app/admin'},
    'openssl/x509': {'api', 'client/documents', 'files'},
}
# Only programs print, or read standard input.
PROGRAMS = ('cli/', 'node/')
TERMINAL = re.compile(r'\b(std(in|out|err)|STD(IN|OUT|ERR)_FILENO|std::c(in|out|err|log))\b|\b(printf|puts|perror|getchar|fmt::print)\(')
# Who decides by the words of an error breaks when they change. Errors have codes and reasons (base/error_reason.h).
READS_MESSAGE = re.compile(r'\bmessage(\(\)\)?)?\.(find|starts_with|ends_with|includes|startsWith|endsWith)\(|'
                           r'(StrContains|StartsWith|EndsWith)\([^,]*message\(\)')
# Here the words of gRPC and of released nodes become codes.
MAY_READ_MESSAGES = ('api/refusal.cc', 'api/internal/connection.cc')
# The compiler keeps the vault's writer to the executor (writes_test.py). It cannot see SQL, or who poses as a test.
MAY_CHANGE_RECORDS = ('office/vault/', 'office/model/write_permit.h', 'office/model/admitted.h')
CHANGES_RECORDS = re.compile(r'\bTestPermit\b|(INTO|UPDATE|DELETE FROM) (records|batches)\b')
# Some builds of libstdc++ measure a condition variable's timeouts by the wall clock. On Linux, those of a future are monotonic.
TIMED_WAIT = re.compile(r'\bwait_(for|until)\(')
MAY_WAIT_FOR_FUTURES = ('client/nodes/background.h', 'node/node.cc')
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.M)


def violations(root):
    for library in sorted([*root.glob('agency/*/CMakeLists.txt'), *root.glob('core/*/CMakeLists.txt')]):
        if library.parent.name not in MAY_INCLUDE:
            yield f'{library.relative_to(root)}: add this room to MAY_INCLUDE'
    for room, allowed in MAY_INCLUDE.items():
        parent = next((folder for folder in (root / 'core', root / 'agency') if (folder / room).is_dir()), root)
        for path in sorted((parent / room).rglob('*')):
            if path.suffix not in ('.h', '.cc', '.inc', '.ts', '.tsx') or 'node_modules' in path.parts:
                continue
            file = path.relative_to(parent).as_posix()
            text = path.read_text(encoding='utf-8')
            code = re.sub(r'//.*', '', text)
            if not file.startswith(PROGRAMS) and TERMINAL.search(code):
                yield f'{path.relative_to(root)}: uses the terminal; a library tells its caller (client/observer.h)'
            if file not in MAY_READ_MESSAGES and READS_MESSAGE.search(code):
                yield f'{path.relative_to(root)}: searches the text of an error; decide by its code or reason'
            if file not in MAY_WAIT_FOR_FUTURES and TIMED_WAIT.search(code):
                yield f'{path.relative_to(root)}: may wait by the wall clock; use base/monotonic_condition.h'
            if parent.name == 'agency' and not file.startswith(MAY_CHANGE_RECORDS) and CHANGES_RECORDS.search(code):
                yield f'{path.relative_to(root)}: changes records; make a plan for the executor'
            if not re.match(r'office/vault/database/sqlite.*cc', file) and re.search(r'\bsqlite3|\b(PRAGMA|VACUUM)\b', code):
                yield f'{path.relative_to(root)}: knows SQLite; use office/vault/database/database.h'
            if file.startswith(('office/model/', 'office/rules/')) and re.search(r'\b(Vault|Registrar)[&*]', code):
                yield f'{path.relative_to(root)}: rules get what is stored as an argument'
            for quote, name in INCLUDE.findall(text):
                where = f'{path.relative_to(root)}: #include {name}'
                if room == 'front' and name.startswith('office/') and name != 'office/certificate/words.h':
                    yield f'{where}: the public front knows nothing of a vault'
                first = name.split('/')[0]
                if quote == '"' and first in MAY_INCLUDE | {'proto': 0} and first != room and first not in allowed:
                    yield f'{where}: {room}/ may not see {first}/'
                if first in ('core', 'agency'):
                    yield f'{where}: name the header without core/ or agency/'
                if quote == '"' and first == 'tests':
                    yield f'{where}: product code may not see tests/'
                for prefix, rooms in ONLY_IN.items():
                    if name.startswith(prefix) and not file.startswith(tuple(f'{r}/' for r in rooms)):
                        yield f'{where}: belongs to {", ".join(sorted(rooms))}/'
                if file.startswith('sdk/include/') and ('/' in name or '.' in name) and first != 'symbolon':
                    yield f'{where}: installed headers need only the standard library'
                if room == 'api' and path.suffix == '.h' and 'internal' not in path.parts and (
                        name.startswith(('grpc', 'google/', 'proto/'))):
                    yield f'{where}: public headers of api/ keep gRPC out'


if __name__ == '__main__':
    found = list(violations(pathlib.Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT))
    print('\n'.join(found) or 'all arrows point the right way')
    sys.exit(1 if found else 0)
