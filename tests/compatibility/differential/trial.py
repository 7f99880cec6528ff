"""Runs one plan in two copies of a network: one stays with the reference's programs, and the other is upgraded to today's."""
import copy
import dataclasses
import shlex
import shutil

import register
from comparison import Call
from register import APPROVER, ASKER, NETWORK, OFFICE, POST
from workplace import Workplace, write

from network import BIN
from postgres import script as postgres


@dataclasses.dataclass
class Copy:
    """What has happened in one copy. A part of the test keeps all that it must remember here."""
    calls: list = dataclasses.field(default_factory=list)  # since the upgrade
    papers: dict = dataclasses.field(default_factory=dict)
    attestations: dict = dataclasses.field(default_factory=dict)
    requests: dict = dataclasses.field(default_factory=dict)  # {job: its request from before the upgrade, or None once approved}


class Trial(Workplace):
    """A part of the test defines `found`, `before_upgrade` and `after_upgrade`. Files that they change belong into NETWORK."""

    def __init__(self, reference_programs, plan, on_postgres):
        super().__init__(reference_programs)
        self.plan, self.on_postgres, self.copy = plan, on_postgres, Copy()

    def run_both_copies(self):
        """Returns the reference's calls, and the upgraded copy's. The copies take turns, because they have the same addresses."""
        self.found()
        if self.on_postgres:
            self.move_vault_to_postgres()
        self.before_upgrade()
        self.kill_nodes(NETWORK)
        shutil.move(NETWORK, 'original')
        self.sql('CREATE DATABASE original TEMPLATE vault')
        original, both = dataclasses.replace(self.copy, calls=[]), []
        for self.programs in self.programs, BIN:
            self.copy = copy.deepcopy(original)
            # PLACE would tell a node that it runs on a copy.
            shutil.copytree('original', NETWORK, ignore=shutil.ignore_patterns('PLACE'))
            self.sql('DROP DATABASE vault', 'CREATE DATABASE vault TEMPLATE original OWNER symbolon')
            self.must(f'network up {NETWORK}')
            self.after_upgrade()
            both.append(self.copy.calls)
            self.kill_nodes(NETWORK)
            shutil.rmtree(NETWORK)
        return both

    def move_vault_to_postgres(self):
        self.server = postgres('start', 'fsync=off')
        self.callback(postgres, 'stop', self.server)
        self.must(f'records migrate --to {postgres("database", self.server, "vault")} --yes {OFFICE}')

    def sql(self, *statements):
        """Runs them as the server's administrator. It does nothing if the vault is a file."""
        for statement in statements if self.on_postgres else ():
            postgres('sql', self.server, 'postgres', statement)

    def run(self, words):
        return self.noted(words, super().run(words))

    def noted(self, words, result):
        """A crash fails the history even if both copies have it."""
        assert result.code >= 0, f'{shlex.join(words)} died of signal {-result.code}\n{result.err}'
        self.copy.calls.append(Call(shlex.join(words), result.code, result.objects))
        return result

    def ask(self, line):
        return self.run(shlex.split(line))

    def must(self, line):
        done = self.ask(line)
        assert done.code == 0, f'{line}\n{done.out}{done.err}'
        return done.json

    def find(self, number, record_type):
        """Returns the newest published record with this number, or None."""
        found = self.ask(f'records find {number} --type {record_type} {OFFICE}').json.get('records', [])
        return max((one for one in found if one['number'] == number), key=lambda one: one['attestation_number'], default=None)

    def verify_lines(self, papers):
        write('papers.txt', ''.join(f'{paper}\n' for paper in papers))
        done = self.ask(f'verify papers.txt --lines --linearizable {POST}')
        assert len(done.objects) == len(papers), f'{len(papers)} papers need as many verdicts:\n{done.out}{done.err}'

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
        """Runs the job with up to two approvals, and returns its last result."""
        line = f'{job} {ASKER if self.plan.has_approvals else OFFICE}'
        approvals = int(job in self.copy.requests)
        if request := self.copy.requests.pop(job, None):
            self.approve(request)
        done = self.ask(line)
        while 'approval_needed' in done.out and approvals < 2:
            self.approve(register.newest_request(self))
            done, approvals = self.ask(line), approvals + 1
        return done
