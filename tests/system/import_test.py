"""A new node or mirror takes the ledger from an export, and fetches only the rest."""
import os
import pathlib
import re
import shutil
import subprocess
import unittest
from collections.abc import Callable

from mirror_test import Mirror, liar
from network import BIN, FOUR_NODES, ONE_NODE, WAIT, Network, decide, symbolon, wait_until, write_births
from web_test import open_web_port

THA = 'THA-DOPA'


def import_command(config: pathlib.Path | str, export: pathlib.Path) -> list[pathlib.Path | str]:
    return [BIN / 'symbolond', '--config', config, '--import', export]


def take(config: pathlib.Path | str, export: pathlib.Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(import_command(config, export), capture_output=True, text=True, timeout=WAIT, check=False)


def flip(file: pathlib.Path, at: int = -1) -> None:
    content = bytearray(file.read_bytes())
    content[at] ^= 1
    file.write_bytes(content)


class Import(unittest.TestCase):
    published = 0

    def publish(self, entries: int) -> None:
        done = self.net.publish(THA, *write_births(self.net.folder, entries, self.published + 1), '--batch-size', 1)
        self.assertEqual(done.code, 0, done.out + done.err)
        self.published += entries

    def export(self, name: str) -> tuple[pathlib.Path, int]:
        folder = self.net.folder / name
        return folder, self.net.must('export', '--profile', self.net.profile(THA, 'auditor'), '--out', folder)['entries']

    def must_take(self, config: pathlib.Path | str, export: pathlib.Path) -> int:
        """Returns how many entries were new."""
        done = take(config, export)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stderr, r'importing: \d+ of \d+ entries')
        return int(re.search(r'(\d+) of them new', done.stdout)[1])

    def refuse_wrong_exports(self, config: str, earlier: pathlib.Path, export: pathlib.Path, size: int) -> None:
        last = f'001.p/{size - 256}'

        def add_unsigned_entries(copy: pathlib.Path) -> None:
            shutil.copytree(earlier, copy, dirs_exist_ok=True)

        def take_other_genesis(copy: pathlib.Path) -> None:
            with Network(ONE_NODE, up=False) as stranger:
                shutil.copy(stranger.path / 'genesis', copy)

        # The first ones are found before anything is written. Each later one leaves the verified entries before it.
        faults: list[tuple[str, Callable[[pathlib.Path], object]]] = [
            ('it is of another network', take_other_genesis),
            ('the voters have not signed its head', lambda copy: flip(copy / 'head')),
            ('the file head is missing', lambda copy: (copy / 'head').unlink()),
            ('no signed head covers the later ones', add_unsigned_entries),
            ('its file checkpoint', lambda copy: flip(copy / 'checkpoint', 0)),
            ('do not lead to the root', lambda copy: flip(copy / 'tile/1/000.p/1')),
            ('its file tile/0/000 is not what', lambda copy: flip(copy / 'tile/0/000')),
            ('its entry 256 in tile/entries/000 is not', lambda copy: flip(copy / 'tile/entries/000')),
            ('its body of entry 100 in body/100 is wrong', lambda copy: flip(copy / 'body/100')),
            ('it is incomplete: the file body/150 is missing', lambda copy: (copy / 'body/150').unlink()),
            (f'tile/entries/{last} is cut off', lambda copy: os.truncate(copy / 'tile/entries' / last, 9)),
        ]
        for cause, damage in faults:
            with self.subTest(cause):
                copy = shutil.copytree(export, self.net.folder / 'wrong')
                damage(copy)
                refused = take(config, copy)
                shutil.rmtree(copy)
                self.assertEqual(refused.returncode, 1, refused.stderr)
                self.assertIn(cause, refused.stderr)

    def kill_at_entry_200(self, config: pathlib.Path, export: pathlib.Path) -> None:
        copy = shutil.copytree(export, self.net.folder / 'stalls')
        (copy / 'body/200').unlink()
        os.mkfifo(copy / 'body/200')
        with subprocess.Popen(import_command(config, copy), stderr=subprocess.DEVNULL) as process, open(copy / 'body/200', 'wb'):
            process.kill()

    def test_a_mirror_and_a_learner_that_then_votes(self) -> None:
        self.net = net = self.enterContext(Network(ONE_NODE, up=False))
        web = open_web_port(net)
        self.publish(1)
        earlier, _ = self.export('earlier')
        self.publish(260)
        export, size = self.export('export')
        self.publish(1)

        # Its source has only the bodies that came after the export.
        source = liar(web, lambda path, body: None if path.startswith('/body') and int(path[6:]) <= size else body)
        mirror = Mirror(net, 'SHIPPED', self.enterContext(source))
        self.refuse_wrong_exports(mirror.config, earlier, export, size)
        self.assertEqual(self.must_take(mirror.config, export), size - 256)
        with mirror, Mirror(net, 'EMPTY', mirror.web) as empty:
            wait_until(lambda: empty.size() > size, lambda: (mirror.left(), empty.left()))
            self.assertEqual(symbolon('audit', '--profile', mirror.profile('auditor')).code, 0)
            self.assertIn('in use by another process', take(mirror.config, export).stderr)
        self.assertEqual(self.must_take(mirror.config, export), 0)

        node = net.must('network', 'add-node', net.path, '--agency', THA)
        config = pathlib.Path(node['directory']) / 'node.toml'
        self.kill_at_entry_200(config, export)
        self.assertEqual(self.must_take(config, export), size - 192)
        net.must('network', 'up', net.path)
        decide(net.path, 'add-node', '--request', node['request'], '--kind', 'learner')
        decide(net.path, 'promote', node['name'])
        self.publish(1)  # The new node is now the only voter.
        self.assertEqual((net.status(THA, node['name'])['kind'], net.audit().code), ('voter', 0))

    def test_a_node_is_replaced_where_a_voter_may_lie(self) -> None:
        self.net = net = self.enterContext(Network(FOUR_NODES))
        self.publish(1)
        earlier, _ = self.export('earlier')
        decide(net.path, 'tolerance', 1)
        self.publish(2)
        export, size = self.export('export')
        net.kill('KEN-CRS')

        def replace(folder: pathlib.Path) -> dict:
            return symbolon('network', 'replace-node', net.path, '--agency', 'KEN-CRS', '--import', folder).json

        self.assertIn('make a newer export', replace(earlier)['error']['message'])
        without_members = shutil.copytree(export, net.folder / 'wrong', ignore=shutil.ignore_patterns('membership'))
        self.assertIn('its file membership', replace(without_members)['error']['message'])
        waits = replace(export)
        self.assertEqual(net.status('KEN-CRS', pathlib.Path(waits['directory']) / 'request.json')['head_size'], size)
        shutil.rmtree(export)  # The disk has been sent back.
        self.publish(1)
        self.assertTrue(net.replace_node('KEN-CRS', '--import', export)['done'])
        net.kill('PHL-PSA')
        self.publish(1)  # The quorum now needs the new voter.
        self.assertEqual(net.audit('KEN-CRS').code, 0)


if __name__ == '__main__':
    unittest.main()
