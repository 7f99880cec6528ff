"""A node whose disk lost something comes back with nobody's help: a real process is stopped, its files are harmed in one way
after another, and it must be a member again, with the same ledger as the others (docs/specification/storage.md, Recovery)."""
import os
import pathlib
import random
import re
import shutil
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent / 'nemesis'))

import bed as beds  # noqa: E402
import damage  # noqa: E402
from network import WAIT, long_test, symbolon, wait_for_text, wait_until, write_births  # noqa: E402
from watcher import Watcher  # noqa: E402

PUBLISHER, VICTIM = 0, 1


def table_of(family, node):
    """The largest table file of a column family; its name is in the properties at the end of the file."""
    def holds(file):
        return re.search(rb'column\.family.{0,60}' + family.encode(), file.read_bytes(), re.DOTALL) is not None
    return max((f for f in node.data.glob('*/*.sst') if holds(f)), key=lambda f: f.stat().st_size)


def log_of(node):
    file = max((node.data / 'log').glob('*.log'), key=lambda f: f.stat().st_size)
    assert file.stat().st_size > 0
    return file


def overwrite(file, begin, part, byte=None):
    """A part of the file, from so far on (both of 1), with other bytes."""
    content = bytearray(file.read_bytes())
    first, last = int(begin * len(content)), int((begin + part) * len(content))
    for i in range(first, max(last, first + 1)):
        content[i] = content[i] ^ 0x20 if byte is None else byte
    file.write_bytes(content)


class ThreeNodes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix='symbolon-test-')))
        cls.bed = cls.enterClassContext(beds.Bed(cls.folder, 3, isolated=False, own_clocks=False))
        for node in cls.bed.nodes:
            node.start()
        cls.watcher = cls.enterClassContext(Watcher(cls.bed))
        cls.victim = cls.bed.nodes[VICTIM]
        cls.published = cls.entries = 0
        wait_until(lambda: len({s['leader'] for s in cls.watcher.states().values()} - {''}) == 1, 'a leader')
        for _ in range(4):
            cls.publish()

    @classmethod
    def publish(cls, rows=40):
        csv, mapping = write_births(cls.folder, rows, first=1 + cls.published)
        cls.published += rows
        profile = cls.bed.network / cls.bed.nodes[PUBLISHER].agency / 'registrar' / 'client.toml'
        done = symbolon('publish', csv, '--mapping', mapping, '--profile', profile)
        assert done.code == 0, done.out + done.err
        cls.entries = done.json['batches'][-1]['entry_index']

    def audit(self, node):
        return symbolon('audit', '--profile', self.bed.network / node.agency / 'auditor' / 'client.toml')

    def state(self, node):
        return self.watcher.states().get(node.agency)

    def has_everything(self, node):
        """It is a member, and can prove all that was published."""
        state = self.state(node)
        return state and state['standing'] == 'member' and state['head'] >= self.entries

    def harm_and_start(self, harm, gracefully):
        """Harms the victim's files while it is down and the others go on; returns what it has logged since."""
        self.publish()
        wait_until(lambda: self.has_everything(self.victim) or not self.victim.running(), 'the node to have something to lose')
        if gracefully:
            self.victim.ask_to_stop()
            self.victim.await_stop()
        else:
            self.victim.kill()
        harm(self.victim)
        self.publish()
        begin = self.victim.log.stat().st_size
        self.victim.start()
        return lambda: self.victim.log.read_bytes()[begin:].decode(errors='replace')


class Damage(ThreeNodes):
    def expect_back(self, harm, gracefully, said):
        log = self.harm_and_start(harm, gracefully)

        def is_back():
            self.assertTrue(self.victim.running(), log())
            return self.has_everything(self.victim)
        wait_until(is_back, lambda: f'the node to come back: {log()[-2000:]}')
        for words in said:
            wait_for_text(log, words)
        self.publish()
        wait_until(lambda: all(map(self.has_everything, self.bed.nodes)), 'all to agree')
        reports = [self.audit(node) for node in self.bed.nodes]
        for report in reports:
            self.assertEqual(report.code, 0, report.out + report.err)
            self.assertEqual(report.json['attestations'], self.published)

    @long_test
    def test_a_damaged_entry_header(self):
        def harm(node):
            overwrite(table_of('headers', node), 0.3, 0.2, byte=0)
        self.expect_back(harm, True, ['is damaged', '"event":"recovered"'])

    @long_test
    def test_a_flipped_bit_in_every_table_file(self):
        def harm(node):
            for file in node.data.glob('*/*.sst'):
                overwrite(file, 0.3, 0)
        self.expect_back(harm, True, ['is damaged'])

    def test_a_damaged_body(self):
        def harm(node):
            overwrite(table_of('bodies', node), 0.3, 0.2, byte=0)
        self.expect_back(harm, True, ['is damaged', '"event":"recovered"'])

    @long_test
    def test_a_damaged_tile_of_the_tree(self):
        def harm(node):
            overwrite(table_of('tiles', node), 0.2, 0.3, byte=0)
        self.expect_back(harm, True, ['is made again from the log'])

    def test_a_lost_end_of_the_log(self):
        def harm(node):
            os.truncate(log_of(node), log_of(node).stat().st_size // 2)
        self.expect_back(harm, False, ['votes as if it had them', '"event":"recovered"'])

    def test_a_damaged_log(self):
        def harm(node):
            overwrite(log_of(node), 0.5, 0)
        self.expect_back(harm, False, ['votes as if it had them', '"event":"recovered"'])

    def test_a_torn_write_that_nobody_was_told_of(self):
        def harm(node):
            with open(log_of(node), 'ab') as file:
                file.write(b'half a record, and whatever was there before' * 8)
        self.expect_back(harm, False, ['incomplete write'])

    def test_one_copy_of_each_mark(self):
        def harm(node):
            damage.rot_mark_copies(node.data / 'MARK', random.Random(1))
        self.expect_back(harm, False, ['"event":"serving"'])


class Lost(ThreeNodes):
    """What no node comes back from as a member: it says so, and ends."""

    def expect_refusal(self):
        self.assertEqual(self.victim.process.wait(WAIT), 1)
        self.victim.remove()  # A later kill would report this end as a crash.

    def test_a_copy_is_refused_and_the_folder_itself_is_not(self):
        original = self.folder / 'original'

        def harm(node):
            shutil.move(node.data, original)
            shutil.copytree(original, node.data)
        log = self.harm_and_start(harm, gracefully=True)
        self.expect_refusal()
        self.assertIn('Never start a copy or a backup', log())
        shutil.rmtree(self.victim.data)
        shutil.move(original, self.victim.data)
        self.victim.start()
        wait_until(lambda: self.has_everything(self.victim), lambda: f'the node to come back: {log()}')

    def test_a_lost_store_or_mark_is_refused(self):
        kept = self.folder / 'kept'
        log = self.harm_and_start(lambda node: shutil.move(node.data, kept), gracefully=True)
        self.expect_refusal()
        self.assertIn('only a node that has never run may begin with nothing', log())
        self.assertFalse(self.victim.data.exists())

        def harm(node):
            shutil.move(kept, node.data)
            overwrite(node.data / 'MARK', 0, 1)
        log = self.harm_and_start(harm, gracefully=False)
        self.expect_refusal()
        self.assertIn('replace the node under a new identity', log())


if __name__ == '__main__':
    unittest.main(verbosity=2)
