"""A network grows and shrinks by decisions alone, while every member publishes and checks papers. No request is lost. Meanwhile a
batch key is stolen, and is worth nothing when it has been replaced. The long run is scripts/growth."""
import json
import random
import shutil
import subprocess
import sys
import threading
import time
import unittest

from network import BIN, THREE_NODES, Network, symbolon, wait_until, write_births

FOUNDERS = ('THA-DOPA', 'PHL-PSA', 'UNHCR-REG')
PLAN = THREE_NODES.replace('protection_status', 'birth')
ROWS = 20          # births in a table
CLERKS_PAUSE = .5  # seconds for each member, so that the load does not grow with the network
DESKS_PAUSE = .02


class Work:
    """What all clients were told."""

    def __init__(self):
        self.papers, self.attested = [], 0  # acknowledged, so every desk must find them good
        self.seconds, self.wrong = {'publish': [], 'verify': []}, []

    def note(self, what, begin, is_right, answer):
        self.seconds[what].append(time.monotonic() - begin)
        if not is_right:
            self.wrong.append(f'{what}: {answer}')


class Member:
    """An agency at work: a clerk publishes one table after the other, and a desk that stays open checks everybody's papers."""

    def __init__(self, network, name, node='node'):
        self.network, self.name, self.node, self.published = network, name, node, 0
        self.registrar = network.profile(name, 'registrar')
        self.folder = network.folder / name
        self.folder.mkdir()
        self.clerk, self.counter, self.leaves = threading.Lock(), threading.Lock(), threading.Event()
        self.desk = subprocess.Popen([BIN / 'symbolon', '--json', 'verify', '-', '--profile', network.profile(name, 'verifier')],
                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.threads = [threading.Thread(target=self._repeat, args=work)
                        for work in ((self._publish, CLERKS_PAUSE), (self._check, DESKS_PAUSE))]
        for thread in self.threads:
            thread.start()

    def leave(self):
        self.leaves.set()
        for thread in self.threads:
            thread.join()
        self.desk.communicate()

    def publish(self, profile, *more):
        csv, mapping = write_births(self.folder, ROWS, self.published + 1)
        self.published += ROWS
        return symbolon('publish', csv, '--mapping', mapping, '--profile', profile, *more)

    def newest_paper(self, profile):
        credential, shown = self.folder / 'credential', self.folder / 'shown'
        self.network.must('records', 'export', f'98{self.published:010}', '--out', credential, '--profile', profile)
        self.network.must('present', credential, '--disclose', 'birth_date', '--out', shown)
        return shown.read_text()

    def check(self, paper):
        """What the desk says of it."""
        with self.counter:
            self.desk.stdin.write(paper)
            self.desk.stdin.flush()
            return json.loads(self.desk.stdout.readline())

    def _repeat(self, work, pause):
        while not self.leaves.wait(pause * len(self.network.members)):
            try:
                work(self.network.work)
            except Exception as e:  # no answer at all
                self.network.work.wrong.append(f'{self.name}: {e!r}')
                return

    def _publish(self, work):
        with self.clerk:
            begin = time.monotonic()
            said = self.publish(self.registrar)
            work.note('publish', begin, said.code == 0 and said.json['attested'] == ROWS, said.out)
            work.attested += ROWS
            work.papers.append(self.newest_paper(self.registrar))

    def _check(self, work):
        if work.papers:
            begin = time.monotonic()
            said = self.check(random.choice(work.papers[-100:]))
            work.note('verify', begin, said.get('verified'), said)


class GrowingNetwork(Network):
    """More than half of the members' stewards decide."""

    def __enter__(self):
        super().__enter__()
        self.work, self.members = Work(), []
        self.members += [Member(self, name) for name in FOUNDERS]
        return self

    def __exit__(self, *_):
        for member in self.members:
            member.leave()
        super().__exit__()

    def operator(self):
        return self.profile(self.members[-1].name, 'operator')

    def decide(self, *what):
        proposal = self.folder / 'proposal'
        self.must('member', 'propose', *what, '--profile', self.operator(), '--out', proposal)
        self.sign_and_submit(proposal)

    def sign_and_submit(self, proposal):
        for member in self.members:
            steward = self.path / member.name / 'steward' / 'steward.toml'
            if not self.must('member', 'sign', proposal, '--yes', '--steward', steward)['who_must_sign']:
                break
        self.must('member', 'submit', proposal, '--profile', self.operator())

    def renew_key(self, member):
        self.catch_up(member)
        self.must('member', 'renew-key', '--profile', member.registrar, '--steward', self.path / member.name / 'steward/steward.toml')

    def catch_up(self, member):
        """A proposal builds on the decisions that the member's node knows. The last one may have gone through another node."""
        symbolon('status', 0, '--linearizable', '--profile', self.profile(member.name, 'verifier'))

    def admit(self, name):
        agency = self.must('network', 'add-agency', self.path, '--id', name, '--name', name, '--issues', 'birth',
                           '--profile', self.operator())
        self.sign_and_submit(agency['proposal'])
        node = self.must('network', 'add-node', self.path, '--agency', name)
        self.must('network', 'up', self.path)
        self.sign_and_submit(node['proposal'])
        self.decide('policy', '--add-steward', self.path / name / 'steward' / 'steward.json',
                    '--threshold', (len(self.members) + 1) // 2 + 1)
        self.members.append(Member(self, name, node['directory']))
        self.catch_up(self.members[-1])

    def dismiss(self, member):
        self.catch_up(self.members[-1])
        self.decide('remove', f'{member.name}-1')
        self.kill(member.name, member.node)  # its clerk and its desk go on with the nodes of others
        member.leave()
        self.decide('policy', '--remove-steward', f'{member.name}/1', '--threshold', (len(self.members) - 1) // 2 + 1)
        self.members.remove(member)
        self.decide('remove-agency', member.name)


def steal_a_key(net, victim):
    """Returns what the thief has signed, and how long desks believed it after the office began to replace the key."""
    stolen = victim.registrar.parent.with_name('stolen') / 'client.toml'
    wait_until(lambda: victim.published, f'the clerk of {victim.name} to publish')
    with victim.clerk:
        assert victim.publish(victim.registrar).code == 0
        net.work.attested += ROWS
        shutil.copytree(victim.registrar.parent, stolen.parent)
        assert victim.publish(stolen).code == 0
        forged = victim.newest_paper(stolen)
        for member in net.members:
            wait_until(lambda m=member: m.check(forged)['verified'], f'the thief to deceive {member.name}')
        noticed = victim.publish(victim.registrar)
        assert f'not in your vault: {ROWS} attestations' in noticed.out, noticed.out

        begin = time.monotonic()
        net.renew_key(victim)
        cleared = victim.publish(victim.registrar, '--revoke-lost', '--yes')
        assert cleared.code == 0, cleared.out
        net.work.attested += ROWS
        for member in net.members:
            wait_until(lambda m=member: m.check(forged)['reason'] == 'revoked', f'{member.name} to refuse the forgery')
        seconds = time.monotonic() - begin

        profile = stolen.read_text()
        for member in net.members:
            stolen.write_text(f'node = "{member.name}-1"\n{profile}')
            assert 'key_not_valid' in victim.publish(stolen, '--revoke-lost', '--yes').out, f'the thief still publishes through {member.name}'
        revoked = symbolon('records', 'revoke', f'98{1:010}', '--yes', '--profile', stolen)
        assert 'key_not_valid' in revoked.out, revoked.out
    return forged, seconds


def look_back(net, forged):
    """With all clients at rest: nothing acknowledged is missing at any member, and all have one ledger."""
    papers, of_thief, founding, export = (net.folder / name for name in ('papers', 'of_thief', 'founding', 'export'))
    papers.write_text(''.join(net.work.papers))
    of_thief.write_text(forged)
    # The auditors have never asked anybody, and all nodes that the genesis names have left.
    (net.path / 'trust.json').rename(founding)
    net.must('member', 'trust', '--profile', net.operator(), '--out', net.path / 'trust.json')
    for member in net.members:
        desk = net.profile(member.name, 'verifier')
        net.must('verify', '--lines', papers, '--profile', desk)
        assert symbolon('verify', of_thief, '--profile', desk).json['reason'] == 'revoked'
    audits = []

    def audit_one_size():
        """An election between two audits adds an entry."""
        audits[:] = [net.must('audit', '--profile', net.profile(member.name, 'auditor')) for member in net.members]
        # An auditor that trusts the genesis alone can follow all decisions.
        shutil.rmtree(export, ignore_errors=True)
        net.must('export', '--profile', net.profile(net.members[0].name, 'auditor'), '--out', export)
        audits.append(net.must('audit', '--bundle', export, '--trust', founding))
        return len({audit['entries'] for audit in audits}) == 1
    wait_until(audit_one_size, 'all members to have the same number of entries')
    ledgers = {(audit['root'], audit['attestations'], sum(m['revoked'] for m in audit['months'])) for audit in audits}
    assert ledgers == {(audits[0]['root'], net.work.attested + ROWS, ROWS)}, (ledgers, net.work.attested)


def grow_and_shrink(most, left):
    """Returns the work that was done, and for how many seconds the stolen key was of use."""
    with GrowingNetwork(PLAN) as net:
        for i in range(len(FOUNDERS), most):
            net.admit(f'NEW-A{i + 1}')
        net.renew_key(net.members[0])  # while its clerk works
        forged, seconds = steal_a_key(net, net.members[-left])
        while len(net.members) > left:
            net.dismiss(net.members[0])
        for member in net.members:
            member.leave()
        assert not net.work.wrong, (len(net.work.wrong), net.work.wrong[:3])
        look_back(net, forged)
        return net.work, seconds


class Growth(unittest.TestCase):
    def test_none_of_the_founders_is_left_and_nothing_is_lost(self):
        grow_and_shrink(most=6, left=3)


def main(most, left):
    begin = time.monotonic()
    work, seconds = grow_and_shrink(most, left)
    print(f'from {len(FOUNDERS)} members to {most}, and to {left}: {time.monotonic() - begin:.0f} s')
    for what, times in work.seconds.items():
        print(f'  {what:8} {len(times):6} requests, none lost; median {sorted(times)[len(times) // 2]:.2f} s, slowest {max(times):.2f} s')
    print(f'  the stolen key was worth nothing {seconds:.1f} s after the office began to replace it')


if __name__ == '__main__':
    if len(sys.argv) == 3:
        main(*map(int, sys.argv[1:]))
    else:
        unittest.main()
