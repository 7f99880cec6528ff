"""writes_test.py COMPILER: these do not compile, however they are spelled: a change of records outside the executor, the use of
a vault's connection outside the vault, and a statement whose text may change or be freed."""
import os
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
PRIVATE_PERMIT = 'WritePermit.*private|private.*WritePermit'
NOT_CONSTANT = 'constant expression|consteval'
# Each statement, and the error that it must cause. The controls, with None, must cause none.
STATEMENTS = {
    'Executor(registrar).Apply({{}, ChangePlan{.to_erase = ids}})': None,
    'Executor::ApplyLocal(vault, RestrictionPlan{ids[0], true})': None,
    '[&](WritePermit permit) { return vault.writer(permit).Erase(ids); }': None,
    'vault.writer(WritePermit()).Erase(ids)': PRIVATE_PERMIT,
    '(&vault)->writer({}).SetStanding(ids, Standing::kValid)': PRIVATE_PERMIT,
    'RecordWriter(vault, WritePermit{}).Restrict(ids[0], false)': PRIVATE_PERMIT,
    'MergeVault(vault, {}, source, nullptr)': PRIVATE_PERMIT,
    '[] { struct Heir : WritePermit { Heir() {} }; }': PRIVATE_PERMIT,
    "vault.writer(std::bit_cast<WritePermit>('x'))": 'no matching.*bit_cast',
    'vault.writer(TestPermit::Make())': 'TestPermit',
    'vault.Erase(ids)': 'no member named .Erase',
    'vault.records().SetStanding(ids, Standing::kValid)': 'no member named .SetStanding',
    'vault.writer_->Erase(ids)': 'writer_.*private',
    'registrar.writer_->Erase(ids)': 'writer_.*private',
    'registrar.AttestReady({}, 0)': 'AttestReady.*private',
    'registrar.FlushOutbox()': 'FlushOutbox.*private',
    'registrar.RevokeLost({})': 'RevokeLost.*private',
    'registrar.EraseExpired()': 'EraseExpired.*private',
    'registrar.Finish()': 'Finish.*private',
    '&Registrar::BeginMove': 'BeginMove.*private',
    'sizeof(Executor::Round)': 'Round.*private',
    'vault.Connect()': 'no member named .Connect',
    'vault.storage().Connect()': 'incomplete type',
    'vault.database_->Run("DELETE FROM cases")': 'database_.*protected',
    'database.Use("SELECT 1")': None,
    'database.Use(kNextExpiry)': None,
    'database.Use(SqlText::Intern(text + " LIMIT 1"))': None,
    'database.Use((text + " LIMIT 1").c_str())': NOT_CONSTANT,
    'database.Run(text.c_str(), 1)': NOT_CONSTANT,
    'database.Expect(text.data())': NOT_CONSTANT,
    'database.Use(text)': 'cannot convert|no viable conversion',
    'SqlText(&text)': 'private',
    '[&] { constexpr char kLocal[] = "SELECT 1"; return database.Use(kLocal); }()': NOT_CONSTANT,
    '[&] { static char buffer[] = "SELECT 1"; return database.Use(buffer); }()': NOT_CONSTANT,
}
HEAD = """#include <bit>
#include "office/executor/round.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/writing/record_writer.h"
using namespace symbolon::office;
#line 1 "planted"
"""
PARAMETERS = ('Registrar& registrar, Vault& vault, const std::vector<RecordId>& ids, const VaultToMerge& source, '
              'Database& database, const std::string& text')


def main(compiler):
    """All are compiled at once, each in a function and on a line of its own, because the headers take the time."""
    source = HEAD + ''.join(f'void F{i}({PARAMETERS}) {{ (void)({code}); }}\n' for i, code in enumerate(STATEMENTS))
    includes = '-I.', '-Icore', '-Iagency', '-Iscripts/cmake/old_abseil'
    command = [compiler, '-std=c++23', '-fsyntax-only', '-w', *includes, '-xc++', '-']
    said = subprocess.run(command, input=source, cwd=ROOT, env=os.environ | {'LC_ALL': 'C'}, capture_output=True, text=True,
                          check=False).stderr
    # g++ refuses a string's text at the planted line, and once more inside std::string.
    problems = re.findall(r'^(?!planted:|.*/basic_string.h:.*not a constant expression).*error: .*', said, re.M)
    for line, (code, expected) in enumerate(STATEMENTS.items(), 1):
        errors = '\n'.join(re.findall(rf'^planted:{line}:.*error: (.*)', said, re.M))
        if not (re.search(expected, errors) if expected else not errors):
            problems.append(f'{code}: {errors or "compiles"}')
    print('\n'.join(problems) or 'no planted statement compiles')
    return int(bool(problems))


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
