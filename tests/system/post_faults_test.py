"""A fault of the post's own machine is never a verdict.

As SQLite tests its I/O errors, the sweep fails a check's first file operation or remote call, then its second, and so on to
the last: once, and from that point on. CI draws a few of these points, and scripts/long-tests runs them all.
"""
import collections
import json
import os
import random
import shutil
import sys
import unittest
import unittest.mock

from chip_test import ChipMaker, data_group_1
from io_faults import ANY, FOR_EVER, FULL_DISK, IoFaults
from lookup_test import PASSPORT_MAPPING, permit, zone
from network import LONG, ROOT, SAMPLES, THREE_NODES, Clock, Network, symbolon, wait_until, write_births
from web_test import open_web_port

sys.path.append(str(ROOT / 'tests' / 'service'))
from served import Served  # noqa: E402

THA, PHL, UNHCR = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG'
PLAN = THREE_NODES.replace('["birth"]', '["birth", "travel_document"]').replace('["protection_status"]', '["birth"]')
SECOND = 1 / 86400  # A test's clock counts in days.
GOOD, REVOKED = '980000000001', '980000000002'
Paper = collections.namedtuple('Paper', 'file options reason')


class PostFaults(ChipMaker, unittest.TestCase):
    """The post has checked all papers while they were valid. Some were revoked since, over a minute ago."""

    @classmethod
    def setUpClass(cls):
        net = cls.net = cls.enterClassContext(Network(PLAN, up=False))
        cls.clock = cls.enterClassContext(Clock(net.folder / 'clock'))
        cls.web, cls.post = open_web_port(net), net.profile(PHL, 'verifier')
        cls.folder = cls.post.parent  # Thus the sweep also fails the reading of a chip's files.
        cls.papers = {}
        cls.issue_at_thailand()
        cls.issue_at_others()
        cls().add_chip()
        net.settle()
        for name, paper in cls.papers.items():
            assert (done := cls.verify(paper)).code in (0, 4), f'{name}: {done.out}'
        net.must('sync', '--profile', cls.post)
        cls.aged = shutil.copytree(cls.folder, net.folder / 'aged')
        cls.revoke()
        cls.faults = IoFaults(net.folder / 'faults', cls.folder, int(cls.web.rpartition(':')[2]))

    @classmethod
    def add(cls, name, text, reason, *options):
        (cls.net.folder / name).write_text(text)
        cls.papers[name] = Paper(cls.net.folder / name, options, reason)

    @classmethod
    def make_signer(cls, agency, lists):
        registrar = cls.net.profile(agency, 'registrar')
        registrar.write_text(f'status_lists = "{lists}/statuslists"\n' + registrar.read_text())
        cls.net.must('signer', 'new', '--country', 'TH', '--profile', registrar)

    @classmethod
    def issue_at_thailand(cls):
        net, export = cls.net, lambda number, form: cls.net.credential(THA, number, '--as', form).read_text()
        cls.make_signer(THA, cls.web)
        permit(net, THA, '--budget', 'all:all:all:border:1000000')
        net.publish(THA, *write_births(net.folder, 2))
        heading, visa = (SAMPLES / 'visas_vnm.csv').read_text().splitlines()[:2]
        earlier = visa.replace('EV2600001', 'EV2').replace('2026', '2025')
        (net.folder / 'visas.csv').write_text('\n'.join([heading, visa, earlier]))
        assert net.publish(THA, net.folder / 'visas.csv', SAMPLES / 'visas_vnm.mapping.toml', '--yes').code == 0
        zones = {number: zone(number, state='THA', days=1000) for number in ('GOOD1', 'LOST1')}
        (net.folder / 'passports.toml').write_text(PASSPORT_MAPPING)
        (net.folder / 'passports.csv').write_text(
            'zone,expiry\n' + ''.join(f'{lines[:44]} {lines[45:]},{lines[66:72]}\n' for lines in zones.values()))
        assert net.publish(THA, net.folder / 'passports.csv', net.folder / 'passports.toml').code == 0
        for state, birth, passport, reason in ('good', GOOD, 'GOOD1', 'accepted'), ('revoked', REVOKED, 'LOST1', 'revoked'):
            code = net.present(THA, birth, 'birth_date', '--offline', '--profile', net.profile(THA, 'registrar'))
            cls.add(f'{state} code', code.read_text(), reason)
            cls.add(f'{state} credential', export(birth, 'sd-jwt'), reason)
            cls.add(f'{state} seal', export(birth, 'vds-nc'), reason)
            cls.add(f'{state} passport', zones[passport], reason)
        arrival = '--passport', SAMPLES / 'seals/passport-other.txt', '--on', '2030-01-01', '--visa-for', 'THA'
        cls.add('good eVisa', export('EV2600001', 'vds-nc'), 'accepted', *arrival)
        cls.add('revoked eVisa', export('EV2', 'vds-nc'), 'revoked', *arrival)
        cls.add('sticker', (SAMPLES / 'seals/visa.bin').read_bytes().hex(), 'status_unknown', '--passport',
                SAMPLES / 'seals/passport.txt', '--csca', shutil.copytree(SAMPLES / 'seals/trust', cls.folder / 'seal-signers'))

    @classmethod
    def issue_at_others(cls):
        """Posts get these lists only from the nodes."""
        for agency, name, reason in (UNHCR, 'stolen signer', 'signer_revoked'), (PHL, 'outdated list', 'too_old'):
            cls.net.publish(agency, *write_births(cls.net.folder, 1))
            shutil.copytree(cls.net.path / agency / 'registrar', cls.net.path / agency / 'without-lists')
            cls.make_signer(agency, f'{cls.web}/{agency}')
            cls.add(name, cls.net.credential(agency, GOOD, '--as', 'sd-jwt').read_text(), reason)

    def add_chip(self):
        csca = self.certify('csca', country='TH')
        self.certify('signer', '-CA', csca, '-CAkey', self.folder / 'csca.key', country='TH')
        lines = self.papers['good passport'].file.read_text()
        dg1 = data_group_1({'mrz_line1': lines[:44], 'mrz_line2': lines[45:]})
        (self.folder / 'dg1').write_bytes(dg1)
        (self.folder / 'sod').write_bytes(self.sign(dg1))
        self.add('chip', lines, 'accepted', '--chip', self.folder / 'dg1', '--sod', self.folder / 'sod', '--csca', csca)

    @classmethod
    def revoke(cls):
        net, thief = cls.net, cls.net.profile(UNHCR, 'registrar')
        for number in REVOKED, 'LOST1', 'EV2':
            net.must('records', 'revoke', number, '--yes', '--profile', net.profile(THA, 'registrar'))
        net.must('signer', 'revoke', thief.with_name('signer.crt'), '--yes', '--profile', thief)
        # This copy of the office has no signer, so it signs no new list.
        net.must('records', 'revoke', GOOD, '--yes', '--profile', net.profile(PHL, 'without-lists'))
        cls.clock.set(90 * SECOND)
        net.publish(THA, *write_births(net.folder, 1, first=3))  # The voters sign a head with the new time.
        net.settle()

    @classmethod
    def verify(cls, paper, *more, env=None):
        return symbolon('verify', paper.file, *paper.options, *(more or ('--profile', cls.post)), env=env)

    def restore_post(self):
        shutil.rmtree(self.folder)
        shutil.copytree(self.aged, self.folder)

    def assert_not_false(self, name, verdict):
        expected = self.papers[name].reason
        if expected in ('accepted', 'status_unknown'):
            self.assertNotEqual(verdict.get('answer', '').lower().removeprefix('answer_'), 'not_verified', verdict)
        else:
            self.assertNotEqual(verdict.get('reason'), 'accepted', verdict)
            self.assertNotIn(verdict.get('reason'), ('bad_signature', 'not_this_record', 'bad_head_signature'), verdict)

    def sweep(self, what, run, check_under_fault, check_afterwards):
        """Each fault begins with the aged post."""
        for kinds, is_lasting in (ANY, False), (ANY, True), (FULL_DISK, True):
            self.restore_post()
            with self.faults.failing(kinds, first=FOR_EVER):
                run()
                points = range(1, self.faults.count + 1)
            self.assertTrue(points or kinds == FULL_DISK)
            for first in points if LONG else random.sample(points, min(len(points), 1)):
                with self.subTest(what=what, kinds=kinds, first=first, is_lasting=is_lasting):
                    self.restore_post()
                    with self.faults.failing(kinds, first, FOR_EVER if is_lasting else first):
                        check_under_fault()
                    check_afterwards()
            print(f'{what}: {len(points)} points', flush=True)

    def test_each_operation_of_a_check_fails(self):
        for name, paper in self.papers.items():
            def run(paper=paper):
                return self.verify(paper, env=self.faults.env)

            def under_fault(name=name, run=run):
                # The second check relies on what the first has stored.
                for done in run(), run():
                    self.assertGreaterEqual(done.code, 0, done.err)
                    self.assert_not_false(name, done.json)
            self.sweep(name, run, under_fault,
                       lambda paper=paper: self.assertEqual(self.verify(paper).json.get('reason'), paper.reason))

    def verdicts_offline(self, env=None):
        """Checks the papers that need neither a node nor a passport."""
        names = [name for name, paper in self.papers.items() if not paper.options and 'passport' not in name]
        lines = self.net.folder / 'lines'
        lines.write_text(''.join(self.papers[name].file.read_text().strip() + '\n' for name in names))
        done = symbolon('verify', '--lines', lines, '--offline', '--trust', f'{self.post}.trust.json', env=env)
        return dict(zip(names, done.objects, strict=True))

    def assert_right_offline(self):
        verdicts = self.verdicts_offline()
        self.assertEqual({name: verdict.get('reason') for name, verdict in verdicts.items()},
                         {name: self.papers[name].reason for name in verdicts})

    def test_each_operation_of_a_sync_fails(self):
        def run():
            return symbolon('sync', '--profile', self.post, env=self.faults.env)

        self.restore_post()
        usual_warnings = run().err
        self.assert_right_offline()

        def under_fault():
            """A sync that reports nothing unusual has brought every revocation."""
            done = run()
            self.assertGreaterEqual(done.code, 0, done.err)
            for name, verdict in self.verdicts_offline().items():
                if self.papers[name].reason == 'accepted':
                    self.assertEqual(verdict.get('reason'), 'accepted', 'what was here still counts')
                elif (done.code, done.err) == (0, usual_warnings):
                    self.assert_not_false(name, verdict)

        def afterwards():
            self.net.must('sync', '--profile', self.post)
            self.assert_right_offline()
        self.sweep('sync', run, under_fault, afterwards)

    def test_a_stick_carries_along_that_a_list_is_outdated(self):
        self.restore_post()
        stick, far = self.net.folder / 'stick', self.net.folder / 'far'
        self.net.must('sync', '--profile', self.post, '--out', stick)
        self.net.must('sync', '--from', stick, '--out', far)
        done = self.verify(self.papers['outdated list'], '--offline', '--trust', far / 'trust.json')
        self.assertEqual(done.json['reason'], 'too_old')

    def test_the_clock_of_the_post_is_wrong(self):
        clock = Clock(self.net.folder / 'clock of the post')
        for days in 1 / 24, 1, 365, -1 / 24, -1, -365:
            with self.subTest(days=days):
                self.restore_post()
                clock.set(self.clock.days + days)
                for name, paper in self.papers.items():
                    self.assert_not_false(name, self.verify(paper, env=clock.env).json)
                self.net.must('sync', '--profile', self.post)
                for name, verdict in self.verdicts_offline(clock.env).items():
                    self.assert_not_false(name, verdict)
                    if self.papers[name].reason == 'revoked':
                        self.assertEqual(verdict.get('reason'), 'revoked', name)
                self.assert_right_offline()

    def test_a_full_disk_hides_no_stolen_signer(self):
        self.restore_post()
        paper = self.papers['stolen signer']
        with self.faults.failing(FULL_DISK):
            reasons = [self.verify(paper, env=self.faults.env).json['reason'] for _ in range(2)]
            doctor = symbolon('doctor', '--profile', self.post, env=self.faults.env)
        self.assertEqual(reasons, ['signer_revoked'] * 2)
        self.assertIn('cannot_write', [fault['reason'] for fault in doctor.json['faults']])

    def test_a_service_needs_no_restart_after_a_fault(self):
        self.restore_post()
        names = [name for name, paper in self.papers.items() if not paper.options]
        with unittest.mock.patch.dict(os.environ, self.faults.env), self.faults.failing(FULL_DISK):
            served = Served(self.post)
            self.addCleanup(served.end)

            def verify(name):
                return json.loads(served.ask('/v1/verify', {'code': self.papers[name].file.read_text()})[1])

            def is_right():
                return all(verify(name).get('reason') == self.papers[name].reason for name in names)

            def cannot_write():
                return 'cannot_write' in json.loads(served.ask('/ready/verify')[1])['faults']
            wait_until(cannot_write, 'readiness names the full disk')
            self.assertTrue(is_right())
        wait_until(lambda: not cannot_write(), 'readiness sees that the disk takes files again')
        self.assert_right_offline()
        for first in range(1, 60) if LONG else random.sample(range(1, 60), 1):
            for last in first, FOR_EVER:
                with self.subTest(first=first, last=last), self.faults.failing(ANY, first, last):
                    for name in names:
                        self.assert_not_false(name, verify(name))
                wait_until(is_right, f'the right verdicts after the faults {first} to {last}')


if __name__ == '__main__':
    unittest.main()
