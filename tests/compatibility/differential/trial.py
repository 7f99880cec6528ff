"""Runs one plan in two copies of a network: one stays with the release, and the other is upgraded to today's programs."""
import copy
import dataclasses
import shlex
import shutil

import register
from register import APPROVER, ASKER, NETWORK, OFFICE
from replay import Commands

from network import BIN, Result

COLOURS = {'verified': 'green', 'not_verified': 'red', 'number_matches': 'green', 'not_valid': 'red'}


@dataclasses.dataclass
class Call:
    words: list
    result: Result


@dataclasses.dataclass
class Copy:
    """What has happened in one copy. A part of the test keeps all that it must remember here."""
    calls: list = dataclasses.field(default_factory=list)  # since the upgrade
    results: dict = dataclasses.field(default_factory=dict)
    papers: dict = dataclasses.field(default_factory=dict)
    requests: dict = dataclasses.field(default_factory=dict)  # {job: its request from before the upgrade, or None once approved}


class Trial(Commands):
    """A part of the test defines `before_upgrade` and `after_upgrade`. Files that they change belong into NETWORK."""

    def __init__(self, released_programs, plan):
        super().__init__(released_programs)
        self.plan, self.copy = plan, Copy()

    def run_both_copies(self):
        """Returns the Copy with the release, and the upgraded one. They take turns, because they have the same addresses."""
        self.before_upgrade()
        self.kill_nodes(NETWORK)
        shutil.move(NETWORK, 'original')
        original, both = dataclasses.replace(self.copy, calls=[]), []
        for self.programs in self.programs, BIN:
            self.copy = copy.deepcopy(original)
            # PLACE would tell a node that it runs on a copy.
            shutil.copytree('original', NETWORK, ignore=shutil.ignore_patterns('PLACE'))
            self.must(f'network up {NETWORK}')
            self.after_upgrade()
            both.append(self.copy)
            self.kill_nodes(NETWORK)
            shutil.rmtree(NETWORK)
        return both

    def run(self, words):
        return self.noted(words, super().run(words))

    def noted(self, words, result):
        self.copy.calls.append(Call(words, result))
        return result

    def ask(self, line):
        return self.run(shlex.split(line))

    def find(self, number, record_type):
        """Returns the published record, or None. `records show` of 0.5.0 crashes at an eVisa."""
        found = self.ask(f'records find {number} --type {record_type} {OFFICE}').json.get('records', [])
        return max((one for one in found if one['number'] == number), key=lambda one: one['attestation_number'], default=None)

    def ask_for_approval(self, job):
        """Begins a job before the upgrade. The plan says whether the second clerk answers before it, too."""
        if 'approval_needed' not in self.ask(f'{job} {ASKER}').out:
            return
        self.copy.requests[job] = register.newest_request(self)
        if self.plan.approves_before_upgrade:
            self.approve(self.copy.requests[job])
            self.copy.requests[job] = None

    def approve(self, request):
        self.must(f'clerk approve {request} --yes {APPROVER}')

    def publish(self, job):
        """Returns the job's last result, and whether it has needed a second approval."""
        line = f'{job} {ASKER if self.plan.has_approvals else OFFICE}'
        approvals = int(job in self.copy.requests)
        if request := self.copy.requests.pop(job, None):
            self.approve(request)
        done = self.ask(line)
        while 'approval_needed' in done.out and approvals < 2:
            self.approve(register.newest_request(self))
            done, approvals = self.ask(line), approvals + 1
        return done, approvals > 1


def outcome_of(job):
    return 'finished' if job.code == 0 else 'applied' if job.json.get('applied') else 'refused'


def reasons_of(job):
    """The codes with which a job explains its result."""
    said = job.json
    return [one['reason'] for one in (*said.get('sums', []), *said.get('warnings', []), said.get('error', {})) if 'reason' in one]
