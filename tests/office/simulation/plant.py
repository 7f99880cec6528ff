"""plant.py BUILD: plants known faults in the office, one at a time. The simulator must find each."""
import pathlib
import re
import subprocess
import sys
import tempfile

OFFICE = pathlib.Path(__file__).resolve().parents[3] / 'agency/office'
# The file, a pattern, what takes its place, and the violation.
FAULTS = {
    'a number with a space is a new record': (
        'vault/search/number_shape.cc',
        r'shape == own \|\|',
        'true ||',
        'valid again after a revocation',
    ),
    'a child with the same birthday is a correction': ('rules/match.cc', r'ours == theirs \|\|', 'true ||', 'replaced another'),
    'a correction may be in the future': ('rules/decide.cc', r'!faults.empty\(\)', 'false', 'in the future'),
    'an OpenCRVS event may be in the future': (
        'rules/registration.cc', r'\*row.record, now_ms', '*row.record, now_ms * 2', 'in the future',
    ),
    'a correction may contradict the zone': (
        '../tables/record_rules.cc', r'record\).contradicted', 'record).doubtful', 'contradicts its zone',
    ),
    'a death may follow its registration': (
        '../tables/record_rules.cc', r'if \(IsAfterDay\(date, ', 'if (false && IsAfterDay(date, ', 'after its registration',
    ),
    'a given name becomes the family name': ('../tables/row_mapper.cc', r'has_two_names &&', 'false &&', 'as the family name'),
    'a number loses its separators': ('../tables/row_mapper.cc', r'key_ != raw', 'false', 'printed as registered'),
    'a dry run skips the vault': ('publish/publisher.cc', r'comparer \?', 'false ?', 'dry run'),
    'status lists wait for a command': (
        'executor/registrar.cc', r'PublishDueLists\(\*this, vault_\)', 'absl::OkStatus()', 'status list',
    ),
    'a suspension does not reach the status list': (
        'vault/records/record_writer_suspensions.cc', r'vault_.outbox\(\).MarkListDue\(last.id\)', 'absl::OkStatus()',
        'status list differs',
    ),
    'a status in a table is passed over': (
        'publish/row_statuses.cc', r'statuses.to_revoke.push_back\(newest\);', '', 'against its status',
    ),
    "a table lifts the office's suspension": (
        'publish/row_statuses.cc', r'own, statuses\)', 'stored.causes, statuses)',
        'valid again after a suspension',
    ),
    'lost rows are published as new': ('admission/known.cc', r'found.known = Known::kUndecided', '', 'valid again'),
    'a restore destroys what was revoked': (
        'executor/registrar_recovery.cc',
        r'erasures.contains\(notes.ErasureMark',
        r'now[i] == api::AttestationStatus::kRevoked || \g<0>',
        'destroyed without',
    ),
    "the thief's reinstatement is adopted": (
        'executor/registrar_recovery.cc',
        r'const bool has_ended =',
        r'if (status == ledger::Status::kValid) return writer_->SetSuspended(attestation, false); \g<0>',
        'valid again after a suspension',
    ),
    "the office's clock says what is too old": (
        'executor/registrar_clock.cc',
        r'(?s)clock\.head_ms(.*?)clock\.error_ms',
        r'NowMs()\g<1>0',
        'destroyed without',
    ),
    "the office's clock dates a batch": ('executor/registrar.cc', r'\bNow\(\)', 'NowMs()', 'send it again later'),
    'a reissue drops a request': ('vault/staff/approvals.cc', r'!request.intent.is_whole', 'true', 'request was dropped'),
    'the end of a request is not logged': (
        'vault/log/office_log.cc',
        r'return Append\(\{Act::kLapse[^;]*',
        'return absl::OkStatus()',
        'end of a request',
    ),
    'no approval is asked for': ('executor/executor.cc', r'Permit\(intent\)', 'Permit({})', 'lacks its approval'),
    'a namesake matches a death': (
        # Both the comparison and the keys of the index must ignore the date of birth.
        'rules/people.cc', r'(?s)DatesAgree\(a.birth_date, b.birth_date\)(.*)\.append\(period\)', r'true\1',
        'a namesake is offered',
    ),
    'undoing lifts any suspension': ('rules/death.cc', r'\(one, \{Cause.*\}', '(one, one.causes', 'another cause was lifted'),
    'a late protection status is missed': (
        'notices/outbox.cc', r'if \(!is_protected\) return false', 'if (true) return false',
        'protected person has left',
    ),
}


def search(build, folder, file, pattern, fault, violation):
    """The changed file comes first on the linker's line, so its functions take the place of the library's.

    That misses a call which the compiler has inlined, so plant a fault in a large function."""
    text, count = re.subn(pattern, fault, (OFFICE / file).read_text())
    assert count > 0, f'{file} has no {pattern}'
    (folder / 'planted.cc').write_text(text)
    *commands, link = subprocess.check_output(
        ['ninja', '-t', 'commands', 'symbolon-office-sim'], cwd=build, text=True
    ).splitlines()
    compiler = next(line for line in commands if '/symbolon-office-sim.dir/' in line).partition(' -MD ')[0]
    link = link.replace('-o bin/symbolon-office-sim', f'-o {folder}/sim').replace(
        ' -', f' {folder}/planted.o -Wl,-z,muldefs -', 1
    )
    subprocess.run(f'{compiler} -w -c {folder}/planted.cc -o {folder}/planted.o && {link}', shell=True, cwd=build, check=True)
    for first in range(0, 3000, 25):
        said = subprocess.run([folder / 'sim', str(first), str(first + 25)], capture_output=True, text=True, check=False).stdout
        if found := re.search(f'^seed .*{violation}', said, re.M):
            return found[0]
    return None


def main(build):
    subprocess.run(['ninja', 'symbolon-office-sim'], cwd=build, check=True)
    missed = False
    for name, fault in FAULTS.items():
        with tempfile.TemporaryDirectory() as folder:
            found = search(build, pathlib.Path(folder), *fault)
        print(f'{name}: {found or "NOT FOUND"}', flush=True)
        missed |= not found
    return int(missed)


if __name__ == '__main__':
    sys.exit(main(sys.argv[1]))
