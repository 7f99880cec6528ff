"""plant.py BUILD [NAME...]: plants known faults in the office, one at a time, and fails if a test misses its fault.

BUILD is a folder that scripts/build has made. With names, only the faults whose names contain one of them are planted.
`plant.py --check` builds nothing, and fails if the pattern of a fault no longer matches the code."""
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import NamedTuple

AGENCY = pathlib.Path(__file__).resolve().parents[3] / 'agency'
MOST_SEEDS = 1000


class Test(NamedTuple):
    program: str
    arguments: list[str]
    failure: str  # a pattern for the line with which it reports the fault


class Fault(NamedTuple):
    file: str
    pattern: str
    replacement: str
    test: Test


def world(violation: str) -> Test:
    return Test('symbolon-world-sim', ['0', str(MOST_SEEDS)], f'^seed .*{violation}')


def guarantees(violation: str) -> Test:
    return Test('symbolon-world-sim', ['--guarantees', '0', str(MOST_SEEDS)], f'^seed .*{violation}')


def fixed_history(name: str, violation: str) -> Test:
    return Test('symbolon-world-sim', ['--fixed', name], f'^{name}: {violation}')


def unit(case: str) -> Test:
    return Test('office_test', [f'--gtest_filter={case}'], rf'^\[  FAILED  \] {case}')


FAULTS = {
    'a number with a space is a new record': Fault(
        'office/vault/records/number_shape.cc', r'shape == own \|\|', 'true ||',
        unit('OfficeRules.ANumberInAnotherSpellingBringsNothingBackAlsoInAReleasedVault'),
    ),
    'a child with the same birthday is a correction': Fault(
        'office/rules/match.cc', r'ours == theirs \|\|', 'true ||',
        unit('OfficeRules.OtherPeopleAreOtherRecords'),
    ),
    'a correction may be in the future': Fault(
        'office/rules/decide.cc', r'!faults.empty\(\)', 'false',
        unit('OfficeRules.ACorrectionObeysTheRulesForNewRecords'),
    ),
    'an OpenCRVS event may be in the future': Fault(
        'office/rules/registration.cc', r'\*row.record, now_ms', '*row.record, now_ms * 2',
        world('a date in the future is attested'),
    ),
    'a correction may contradict the zone': Fault(
        'tables/record_rules.cc', r'record\).contradicted', 'record).doubtful',
        unit('OfficeRules.ACorrectionObeysTheRulesForNewRecords'),
    ),
    'a death may follow its registration': Fault(
        'tables/record_rules.cc', r'if \(IsAfterDay\(date, ', 'if (false && IsAfterDay(date, ',
        unit('OfficeRules.ImpossibleEventsAreRefusedAndUnlikelyOnesGetAWarning'),
    ),
    'a given name becomes the family name': Fault(
        'tables/row_mapper.cc', r'has_two_names &&', 'false &&',
        unit('OfficeRules.AGivenNameDoesNotBecomeTheFamilyName'),
    ),
    'a number loses its separators': Fault(
        'tables/row_mapper.cc', r'key_ != raw', 'false',
        fixed_history('written_number', 'a number is not shown as registered'),
    ),
    'a lost birth returns restricted without a tag': Fault(
        'office/vault/outbox/tag_limits.cc', r'return repeats_lost', 'return false',
        fixed_history('lost_and_restricted', 'the look-up of the returned birth is not green'),
    ),
    'a dry run skips the vault': Fault(
        'office/publish/check_file.cc', r'if \(vault == nullptr\)', 'if (true)',
        world('a dry run says something else'),
    ),
    'status lists wait for a command': Fault(
        'office/executor/registrar.cc', r'PublishDueLists\(\*this, vault_\)', 'absl::OkStatus()',
        world('(an SD-JWT has another verdict|a seal is)'),
    ),
    'a suspension does not reach the status list': Fault(
        'office/vault/writing/record_writer_suspensions.cc', r'LedgerOutbox\(vault_\).MarkListDue\(last.id\)', 'absl::OkStatus()',
        world('(an SD-JWT has another verdict|a seal is)'),
    ),
    'a status in a table is passed over': Fault(
        'office/publish/apply_statuses.cc', r'decisions.to_revoke.push_back\(newest\);', '',
        world('`publish`: false green code: it is revoked'),
    ),
    "the executor stops a table that lifts the office's suspension": Fault(
        'office/publish/apply_statuses.cc', r'LiftableByTable\(.*, stored.causes\)', 'stored.causes',
        world('has not passed admission'),
    ),
    'lost rows are published as new': Fault(
        'office/admission/known.cc', r'found.known = Known::kUndecided', '',
        world(r'false green .*\(restored\)'),
    ),
    'a restore destroys what was revoked': Fault(
        'office/executor/registrar_recovery.cc', r'erasures.contains\(notes.ErasureMark',
        r'now[i] == api::AttestationStatus::kRevoked || \g<0>',
        world('destroyed before its time'),
    ),
    "the thief's reinstatement is adopted": Fault(
        'office/executor/registrar_recovery.cc', r'const bool has_ended =',
        r'if (status == ledger::Status::kValid) return writer_->SetSuspended(attestation, false); \g<0>',
        world('`a theft`: false green code: it is suspended'),
    ),
    "the simulated node refuses a batch of an office that takes its own clock for the ledger's": Fault(
        'office/executor/registrar_clock.cc', r'(?s)clock\.head_ms(.*?)clock\.error_ms', r'NowMs()\g<1>0',
        world('(destroyed before its time|RESOURCE_EXHAUSTED)'),
    ),
    "the office's clock dates a batch": Fault(
        'office/executor/registrar.cc', r'\bNow\(\)', 'NowMs()',
        world('RESOURCE_EXHAUSTED'),
    ),
    'a reissue drops a request': Fault(
        'office/vault/approvals/outdated_requests.cc', r'!request.intent.is_whole', 'true',
        world('a request is dropped'),
    ),
    'the end of a request is not logged': Fault(
        'office/vault/approvals/request_endings.cc', r'return log_.Add\(\{Act::kLapse[^;]*', 'return absl::OkStatus()',
        world('the end of a request is not in the log'),
    ),
    'no approval is asked for': Fault(
        'office/executor/executor.cc', r'Permit\(intent\)', 'Permit({})',
        world('lacks its approval'),
    ),
    'a namesake matches a death': Fault(
        # Both the comparison and the keys of the index must ignore the date of birth.
        'office/rules/people.cc', r'(?s)DatesAgree\(a.birth_date, b.birth_date\)(.*)\.append\(period\)', r'true\1',
        world('a twin or a namesake matches a death'),
    ),
    'undoing lifts any suspension': Fault(
        'office/rules/death.cc', r'\(one, \{Cause.*\}', '(one, one.causes',
        unit('DeathRules.UndoingLiftsNoOtherCause'),
    ),
    'a late protection status is missed': Fault(
        'office/notices/outbox.cc', r'if \(may_leave\) return false', 'if (true) return false',
        world('lost protection: a notice has arrived'),
    ),
    "the limit forgets a day's earlier runs": Fault(
        'office/publish/run_limit.cc', r'until_ms > now_ms && ', 'until_ms < now_ms && ',
        guarantees('more than the limit allows'),
    ),
    'a confirmation past the limit covers any values': Fault(
        'office/publish/row_changes.cc', r'change.values = MarkOfValue\(Sha256\(plain\)\);', '',
        guarantees('more than the limit allows'),
    ),
    'a later table replaces all held rows': Fault(
        'office/publish/held_rows.cc', r'plan.changes.listed.contains\(row.number\)', 'true',
        guarantees('is forgotten'),
    ),
    'an approval is used up before its change is stored': Fault(
        'office/vault/approvals/approval_use.cc', r'(  RETURN_IF_ERROR\(UseUpApproval\(vault, request\)\);\n)[^}]*',
        r'\1  RETURN_IF_ERROR(transaction.Commit());\n  return store();\n',
        Test('symbolon-world-sim', ['--sweep', '1', '0', '4'], 'a request is gone'),
    ),
}


def planted_text(fault: Fault) -> str | None:
    """Returns the file's text with the fault, or None if the fault no longer fits the code."""
    path = AGENCY / fault.file
    if not path.exists():
        return None
    text, count = re.subn(fault.pattern, fault.replacement, path.read_text())
    return text if count > 0 else None


def check() -> int:
    stale = {name: fault for name, fault in FAULTS.items() if planted_text(fault) is None}
    for name, fault in stale.items():
        print(f'{name}: {fault.file} has no {fault.pattern}')
    return int(bool(stale))


def build_with(fault: Fault, build: str, folder: pathlib.Path) -> pathlib.Path:
    """Compiles only the changed file, unoptimised as the tests are, and returns the test's program with it.

    That file comes first on the linker's line, so its functions take the place of the library's. This misses a call which the
    compiler has inlined, so plant a fault in a large function."""
    text = planted_text(fault)
    assert text is not None, f'{fault.file} has no {fault.pattern}'
    (folder / 'planted.cc').write_text(text)
    program = fault.test.program
    *commands, link = subprocess.check_output(['ninja', '-t', 'commands', program], cwd=build, text=True).splitlines()
    compiler = next(line for line in commands if f'/{program}.dir/' in line).partition(' -MD ')[0]
    link = link.replace(f'-o bin/{program}', f'-o {folder}/{program}').replace(' -', f' {folder}/planted.o -Wl,-z,muldefs -', 1)
    subprocess.run(f'{compiler} -w -c {folder}/planted.cc -o {folder}/planted.o && {link}', shell=True, cwd=build, check=True)
    return folder / program


def first_failure(program: pathlib.Path, test: Test) -> str | None:
    with subprocess.Popen([program, *test.arguments], stdout=subprocess.PIPE, text=True) as run:
        assert run.stdout is not None
        found = next((line.strip() for line in run.stdout if re.search(test.failure, line)), None)
        run.terminate()
    return found


def main(build: str, *names: str) -> int:
    chosen = {name: fault for name, fault in FAULTS.items() if not names or any(part in name for part in names)}
    assert chosen, 'no fault has such a name'
    missed = False
    for name, fault in chosen.items():
        with tempfile.TemporaryDirectory() as folder:
            found = first_failure(build_with(fault, build, pathlib.Path(folder)), fault.test)
        print(f'{name}: {found or "NOT FOUND"}', flush=True)
        missed |= not found
    return int(missed)


if __name__ == '__main__':
    sys.exit(check() if sys.argv[1:] == ['--check'] else main(*sys.argv[1:]))
