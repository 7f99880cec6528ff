"""Each check of this folder can fail: it names a fault that is planted in a copy of the tree."""
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
LEFT_OUT = shutil.ignore_patterns('.git', '.cache', 'build', 'node_modules', '__pycache__')


class Planted(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / 'tree'
        shutil.copytree(ROOT, self.root, ignore=LEFT_OUT)

    def append(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        with (self.root / name).open('a', encoding='utf-8') as file:
            file.write(text + '\n')

    def replace(self, name, old, new):
        file = self.root / name
        file.write_text(file.read_text(encoding='utf-8').replace(old, new), encoding='utf-8')

    def empty_sources(self):
        """So that a check which parses them is quick."""
        for file in [*self.root.rglob('*.cc'), *self.root.rglob('*.h')]:
            if file.parent.name != 'architecture':
                file.write_text('')

    def assert_finds(self, check, findings, *arguments):
        done = subprocess.run([sys.executable, self.root / f'tests/architecture/{check}_test.py', *arguments],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, 1, done.stdout)
        for finding in findings:
            self.assertRegex(done.stdout, finding)
        return done.stdout

    def test_planted(self):
        """Every check has a test here."""
        checks = [file.name.removesuffix('_test.py') for file in self.root.glob('tests/architecture/*_test.py')]
        self.assertEqual([check for check in checks if not hasattr(self, f'test_{check}')], [])

    def test_locks(self):
        self.append('compile_commands.json', json.dumps([{'command': 'c++ -std=c++23 -o node/planted.o -c node/planted.cc'}]))
        self.assert_finds('locks', ['node/planted.o is built without the lock analysis'], self.root)

    @unittest.skipUnless(shutil.which('clang-format-14'), 'the check needs this version')
    def test_format(self):
        self.empty_sources()
        files = ['core/base/planted.h', 'agency/serve/planted.cc', 'node/planted.cc']
        for file in files:
            self.append(file, 'int   x ;')
        self.assert_finds('format', files)

    def test_rooms(self):
        faults = {
            'node/a.cc': ('#include "identity/record.h"', 'may not see identity/'),
            'node/b.cc': ('#include "agency/client/json.h"', 'without core/ or agency/'),
            'node/c.cc': ('#include "tests/support/any.h"', 'may not see tests/'),
            'node/d.cc': ('changed.wait_for(lock, timeout);', 'by the wall clock'),
            'agency/client/a.cc': ('puts("");', 'uses the terminal'),
            'agency/office/a.cc': ('status.message().find("gone");', 'text of an error'),
            'agency/serve/a.cc': ('Use("UPDATE records SET standing = 0");', 'make a plan for the executor'),
            'agency/serve/permit.cc': ('struct TestPermit {};', 'make a plan for the executor'),
            'agency/office/rules/a.cc': ('void Decide(Vault& vault);', 'as an argument'),
            'agency/tables/a.cc': ('#include "office/model/act.h"', 'may not see office/'),
            'agency/provision/a.cc': ('#include "cli/console.h"', 'may not see cli/'),
            'agency/app/a.cc': ('#include "desk/desk.h"', 'may not see desk/'),
            'agency/unlisted/CMakeLists.txt': ('', 'add this room'),
            'agency/cli/a.cc': ('#include <sqlite3.h>', 'belongs to office'),
            'agency/sdk/include/a.h': ('#include <absl/status/status.h>', 'only the standard library'),
            'api/a.h': ('#include <grpcpp/grpcpp.h>', 'keep gRPC out'),
        }
        for file, (text, _) in faults.items():
            self.append(file, text)
        self.assert_finds('rooms', [f'{file}: .*{words}' for file, (_, words) in faults.items()])

    def test_layers(self):
        self.empty_sources()
        chains = [
            ['cli/a.cc', 'office/vault/vault.h'],
            ['cli/b.cc', 'office/publish/a.h'],
            ['desk/a.cc', 'app/a.h', 'office/notices/a.h', 'office/executor/a.h'],
            ['serve/internal/a.cc', 'app/a.inc', 'app/core/context.h'],
            ['office/rules/a.cc', 'office/waiting/a.h', 'office/vault/vault.h'],
            ['office/model/a.h', 'client/a.h', 'files/atomic_file.h'],
            ['office/model/b.cc', 'filesystem'],
            ['client/judge/a.cc', 'client/b.h', 'client/c.h', 'api/client.h'],
            ['client/verdict/a.cc', 'client/d.h', 'client/documents/signer.h'],
        ]
        for chain in chains:
            for file, header in zip(chain, chain[1:]):
                self.append(f'agency/{file}', f'#include "{header}"')
        self.append('consensus/a.cc', '#include <thread>')
        self.append('core/ledger/a.cc', 'auto now = std::chrono::system_clock::now();')
        self.append('agency/desk/b.cc', '#include "../office/vault/vault.h"')
        self.append('agency/app/allowed.cc', '#include "office/vault/vault.h"')
        self.append('agency/office/vault/log/a.cc', '#include "office/vault/cases/cases.h"')
        # These folders form a cycle, although no files do.
        for folder, other in [('tables', 'tables/x'), ('tables/x', 'tables/y'), ('tables/y', 'tables')]:
            self.append(f'agency/{folder}/a.h', '')
            self.append(f'agency/{folder}/a.cc', f'#include "{other}/a.h"')
        output = self.assert_finds('layers', [*map(' -> '.join, chains), 'desk/b.cc -> office/vault/vault.h',
                                              'consensus/a.cc -> thread', 'ledger/a.cc: reads a clock',
                                              'log/a.cc includes office/vault/cases/cases.h, which lies above',
                                              'a cycle of folders: .*tables/x/a.cc includes tables/y/a.h'])
        self.assertNotIn('allowed.cc', output)

    def test_layers_keep_the_judge_pure(self):
        """The build compiles the judge in one unit with its neighbours, so that none of these needs its #include."""
        for folder in 'client/judge', 'client/verdict', 'office/model', 'office/rules':
            for file in self.root.glob(f'agency/{folder}/*.cc'):
                if file.name != 'record_steps.cc':
                    file.write_text('')  # The check compiles them.
        step = 'absl::Status ProveCode(StepContext& step) {'
        self.replace('agency/client/judge/record_steps.cc', step, step + """
            (void)ReadTrustFile("trust.json");
            std::ifstream file("trust.json");
            (void)std::getenv("HOME");
            (void)std::time(nullptr);
            (void)absl::LocalTimeZone();""")
        self.append('agency/client/judge/libraries.h', 'absl::FormatTime(time); fmt::file file; X509_cmp_current_time(end);')
        self.append('agency/client/judge/included.h', '#include "client/files.h"\n#include "client/visas/visa_query.h"')
        self.assert_finds('layers', [
            "record_steps.cc:.*'ReadTrustFile' was not declared", 'included.h -> client/files.h',
            'included.h -> client/visas/visa_query.h -> client/visas/visa_query.cc: reads the time zone',
            *(f'libraries.h: reads {what}' for what in ('a file', 'a clock', 'the time zone')),
            *(f'record_steps.cc: reads {what}' for what in ('a file', 'the environment', 'a clock', 'the time zone'))])

    def test_writes(self):
        self.replace('agency/office/model/write_permit.h', 'private:', 'public:')
        self.replace('agency/office/vault/database/sql_text.h', 'consteval SqlText', 'constexpr SqlText')
        self.assert_finds('writes', [r'vault.writer\(WritePermit\(\)\).Erase\(ids\): compiles',
                                     r'c_str\(\), 1\): compiles'], 'g++')

    def test_vault(self):
        methods = ''.join(f'void F{i}();' for i in range(31))
        self.append('agency/office/vault/a.h', f'class A {{ friend class B; public: {methods} }};')
        self.append('agency/app/a.cc', 'vault.storage().Run("DELETE FROM holds");')
        self.assert_finds('vault', ['FAIL: test_no_class_has_too_many', 'FAIL: test_no_class_has_a_friend',
                                    'FAIL: test_only_the_vault_uses', 'FAIL: test_only_the_writers'])

    def test_ownership(self):
        self.append('agency/office/vault/log/a.cc', 'database_.Run("DELETE FROM drafts");')
        self.assert_finds('ownership', ['log/a.cc: writes drafts, which belongs to staff'])

    def test_data_protection(self):
        self.replace('proto/publishing.proto', 'BatchRequest {', 'BatchRequest {\n  string birth_date = 99;')
        self.assert_finds('data_protection', ['FAIL: test_the_assessment_lists', 'FAIL: test_no_message_has'])

    def test_hazards(self):
        self.replace('tests/hazards.md', '| RB-01 |', '| RB-99 |')
        self.append('tests/hazards.md', '| RB-02 | again | untested |\n`consensus:No.SuchTest` [page](gone.md)')
        self.replace('docs/specification/consensus.md', 'I-14', '')
        self.assert_finds('hazards', ['RB-01 is missing', 'RB-99 is no id', 'RB-02 for the second time', 'RB-02 has neither',
                                      'no consensus:No.SuchTest', 'links to gone.md', 'I-14 is missing'])

    def test_manual(self):
        self.append(pathlib.Path('docs', 'unlisted.md'), '[a link](glossary.md#no-such-heading)')
        self.append('node/planted.cc', f'// {pathlib.Path("docs", "gone.md")}\n"symbolon_unlisted_total"')
        self.replace('README.md', ' attestations/s', '0 attestations/s')
        self.append('undrawn/a.cc', '')
        self.append('agency/office/unmapped/a.cc', '// See moved' + '.h.')
        self.assert_finds('manual', ['no-such-heading', 'planted.cc: gone.md', 'FAIL: test_the_index_lists_every_page',
                                     'FAIL: test_the_figures', 'symbolon_unlisted_total', 'undrawn', 'office/unmapped',
                                     'a.cc: moved.h'])


if __name__ == '__main__':
    unittest.main()
