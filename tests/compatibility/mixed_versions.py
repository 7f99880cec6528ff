"""The last release's programs beside today's. See scripts/mixed-versions, which sets SYMBOLON_RELEASED_BIN."""
import concurrent.futures
import os
import pathlib
import shlex
import shutil
import signal
import subprocess
import tempfile
import threading
import unittest

from interface import RELEASES
from stored import Stored
from tour_records import AUDITOR, REGISTRAR, VERIFIER
from workplace import PHL, THA, VOTERS, profile, write

from network import BIN, ONE_NODE, RECOMMENDED, SAMPLES, Network, symbolon, wait_until, write_births

RELEASE = RELEASES[-1]
OLD, NEW = pathlib.Path(os.environ['SYMBOLON_RELEASED_BIN']).resolve(), BIN.resolve()


def wait_for_more(results, writers):
    """Waits until each writer has begun and finished two further turns, and so added to its list, or until one has failed."""
    wanted = {name: len(so_far) + 3 for name, so_far in results.items()}  # One turn may be under way.
    wait_until(lambda: any(writer.done() for writer in writers) or all(len(results[name]) >= wanted[name] for name in wanted),
               'more writes')


class MixedVersions(unittest.TestCase):
    maxDiff = None

    def assert_the_release_s_answers(self, clients, nodes):
        with tempfile.TemporaryDirectory(prefix='symbolon-test-') as folder:
            # `network up` starts the symbolond that is beside it.
            shutil.copy(clients / 'symbolon', folder)
            shutil.copy(nodes / 'symbolond', folder)
            with Stored(pathlib.Path(folder), RELEASE) as stored:
                self.assertEqual(list(stored.differences(upgraded=clients == NEW)), [])

    def test_old_clients_against_new_nodes(self):
        self.assert_the_release_s_answers(clients=OLD, nodes=NEW)

    def test_new_clients_against_old_nodes(self):
        self.assert_the_release_s_answers(clients=NEW, nodes=OLD)

    def must(self, programs, line, code=0):
        result = symbolon(*shlex.split(line), programs=programs, env=self.stored.env)
        self.assertEqual(result.code, code, f'{programs}/symbolon {line}\n{result.out}{result.err}')
        return result.json

    def publish(self, programs, agency, row):
        """Returns the new attestation's number."""
        folder = pathlib.Path('new', agency)
        folder.mkdir(exist_ok=True)
        table, mapping = write_births(folder, 1, row)
        (batch,) = self.must(programs, f'publish {table} --mapping {mapping} {profile(agency, "registrar")}')['batches']
        return batch['first_attestation']

    def upgrade(self, net, node, start):
        """`node` is an agency and a folder in it. `start` starts the nodes that are down, with today's program."""
        def program():
            (pid,) = net.pids(*node)
            return pathlib.Path(f'/proc/{pid}/exe').resolve()

        self.assertEqual(program(), OLD / 'symbolond')
        os.kill(*net.pids(*node), signal.SIGTERM)
        wait_until(lambda: not net.pids(*node), f'{node} ends')
        start()
        self.assertEqual(program(), NEW / 'symbolond')

    def test_a_rolling_upgrade_loses_no_write_and_both_versions_audit_it(self):
        self.stored = self.enterContext(Stored(OLD, RELEASE))
        self.stored.ask('network up network')
        before = self.must(OLD, f'audit {AUDITOR} --report new/before.json')['attestations']
        done, acknowledged = threading.Event(), {THA: [], PHL: []}

        def write_on(programs, agency):
            while not done.is_set():
                acknowledged[agency].append(self.publish(programs, agency, 1000 + len(acknowledged[agency])))

        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            writers = [pool.submit(write_on, OLD, THA), pool.submit(write_on, NEW, PHL)]
            try:
                wait_for_more(acknowledged, writers)
                for node in sorted(pathlib.Path('network').glob('*/node*/node.toml')):
                    self.upgrade(self.stored.net, node.parts[1:3], lambda: self.must(NEW, 'network up network'))
                    wait_for_more(acknowledged, writers)
            finally:
                done.set()
            for writer in writers:
                writer.result()

        self.stored.settle()
        numbers = sorted(acknowledged[THA] + acknowledged[PHL])
        self.assertEqual(numbers, list(range(before, before + len(numbers))))
        for agency in VOTERS:
            known = self.must(OLD, f'status {" ".join(map(str, numbers))} --linearizable {profile(agency, "verifier")}')
            self.assertEqual([row['status'] for row in known['statuses']], ['valid'] * len(numbers))
        self.must(NEW, f'export {AUDITOR} --out new/export')
        audits = []
        for programs in (OLD, NEW):
            live = self.must(programs, f'audit {AUDITOR} --since new/before.json')
            self.assertEqual(live['attestations'], before + len(numbers))
            exported = self.must(programs, 'audit --bundle new/export --trust trust.json')
            audits.append((live['status_root'], exported['root'], exported['status_root']))
        self.assertEqual(*audits)
        print(f'{len(numbers)} writes during the upgrade', flush=True)

    def test_four_voters_are_upgraded_one_by_one_while_both_versions_write_and_verify(self):
        net = Network()
        self.addCleanup(net.__exit__)
        (net.folder / 'network.toml').write_text(RECOMMENDED)
        net.must('network', 'init', '--config', net.folder / 'network.toml', '--out', net.path, programs=OLD)
        net.must('network', 'up', net.path, programs=OLD)
        agencies = sorted(path.parts[-3] for path in net.path.glob('*/node/node.toml'))
        self.assertEqual([net.status(agency)['liars_tolerable'] for agency in agencies], [1] * 4)
        done, papers = threading.Event(), {THA: [], PHL: []}

        def verdict(paper, programs, agency):
            return symbolon('verify', paper, '--linearizable', '--profile', net.profile(agency, 'verifier'),
                            programs=programs).json.get('reason')

        def issue_and_revoke(agency, programs, partner, partners_programs):
            """The partner checks each paper at once. Every second one is then revoked, and checked again."""
            folder, office = net.folder / agency, ('--profile', net.profile(agency, 'registrar'))
            folder.mkdir()
            while not done.is_set():
                row = 1 + len(papers[agency])
                table, mapping = write_births(folder, 1, row)
                net.must('publish', table, '--mapping', mapping, *office, programs=programs)
                number, paper, reason = f'98{row:010}', folder / f'{row}.paper', 'accepted'
                net.must('records', 'export', number, '--out', folder / f'{row}.credential', *office, programs=programs)
                net.must('present', folder / f'{row}.credential', '--disclose', 'birth_date', '--out', paper, programs=programs)
                self.assertEqual(verdict(paper, partners_programs, partner), reason)
                if row % 2:
                    net.must('records', 'revoke', number, '--yes', *office, programs=programs)
                    reason = 'revoked'
                    self.assertEqual(verdict(paper, partners_programs, partner), reason)
                papers[agency].append((paper, reason))

        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            writers = [pool.submit(issue_and_revoke, THA, OLD, PHL, NEW), pool.submit(issue_and_revoke, PHL, NEW, THA, OLD)]
            try:
                wait_for_more(papers, writers)
                for agency in agencies:
                    self.upgrade(net, (agency, 'node'), lambda: net.must('network', 'up', net.path))
                    wait_for_more(papers, writers)
            finally:
                done.set()
            for writer in writers:
                writer.result()

        issued = papers[THA] + papers[PHL]
        for programs, agency in zip((OLD, NEW) * 2, agencies):
            self.assertEqual([(paper, verdict(paper, programs, agency)) for paper, _ in issued], issued)
        for programs in (OLD, NEW):
            audit = net.must('audit', '--profile', net.profile(THA, 'auditor'), programs=programs)
            self.assertEqual(audit['attestations'], len(issued))
        print(f'{len(issued)} papers during the upgrade', flush=True)

    def test_the_old_verifier_gives_new_papers_the_same_verdicts(self):
        self.stored = self.enterContext(Stored(NEW, RELEASE))
        self.stored.ask('network up network')
        record = f'--attestation {self.publish(NEW, THA, 1000)}'
        self.stored.settle()
        for form in ('credential', 'sd-jwt', 'vds-nc'):
            self.must(NEW, f'records export {record} --as {form} --out new/{form} {REGISTRAR}')
        self.must(NEW, f'signer lists {REGISTRAR}')
        for form, flag in (('short', ''), ('offline', '--offline'), ('full', '--full')):
            self.must(NEW, f'present new/credential --disclose given_name,birth_date {flag} --out new/{form} {VERIFIER}')
        self.must(NEW, f'records certificate {record} --out new/printed.png {REGISTRAR}')
        scanner = ['zbarimg', '--nodbus', '--raw', '-q', '-Sdisable', '-Sqrcode.enable']
        write('new/printed', subprocess.check_output([*scanner, 'new/printed.png'], text=True))
        desk = f'network/{THA}/verifier'  # it has fetched no status list yet
        self.must(NEW, f'member trust {VERIFIER} --out {desk}/new-trust.json')
        shutil.copy('trust.json', f'{desk}/old-trust.json')

        def same(paper, how, code=0):
            old, new = (self.must(programs, f'verify new/{paper} {how}', code) for programs in (OLD, NEW))
            for field in ('reason', 'attributes', 'issuer'):
                self.assertEqual(old[field], new[field], f'{paper} {how}')

        online = f'--linearizable --profile {desk}/client.toml'
        with_proof = ('offline', 'full', 'printed')
        for paper in ('short', *with_proof, 'sd-jwt', 'vds-nc'):
            same(paper, online)
        for paper in (*with_proof, 'sd-jwt', 'vds-nc'):
            for bundle in ('old', 'new'):
                same(paper, f'--offline --trust {desk}/{bundle}-trust.json')
        self.must(NEW, f'records revoke {record} --yes {REGISTRAR}')
        for paper in ('short', *with_proof):
            same(paper, online, code=1)

    def test_the_old_verifier_accepts_a_new_evisa(self):
        net = self.enterContext(Network(ONE_NODE.replace('"birth"', '"travel_document"')))
        office, post, seal = net.profile(THA, 'registrar'), net.profile(THA, 'verifier'), net.folder / 'seal'
        office.write_text('status_lists = "http://127.0.0.1:9/statuslists"\n' + office.read_text())
        net.must('signer', 'new', '--country', 'TH', '--profile', office)
        net.publish_sample(THA, 'visas_vnm')
        net.must('records', 'correct', 'EV2600001', '--set', 'category=ท่องเที่ยว (TR)', '--yes', '--profile', office)
        net.must('records', 'export', 'EV2600001', '--as', 'vds-nc', '--out', seal, '--profile', office)
        net.must('sync', '--out', net.folder / 'post', '--profile', post)
        with_passport = ['--passport', SAMPLES / 'seals' / 'passport-other.txt', '--on', '2030-01-01', '--visa-for', 'THA']
        for how in ['--profile', post], ['--offline', '--trust', net.folder / 'post' / 'trust.json']:
            for programs in (OLD, NEW):
                net.must('verify', seal, *with_passport, *how, programs=programs)


if __name__ == '__main__':
    unittest.main(verbosity=2)
