"""A mirror reads the ledger over HTTP and serves it to its agency. It believes nobody."""
import contextlib
import http.server
import json
import os
import shutil
import signal
import struct
import subprocess
import threading
import unittest
import urllib.error
import urllib.request

from network import BIN, ONE_NODE, SAMPLES, WAIT, Network, symbolon, wait_until
from web_test import free_port, open_web_port

WALL_CLOCK = BIN.parent / 'lib' / 'libwall_clock.so'  # nemesis/wall_clock.c


class Mirror:
    """A running mirror of THA-DOPA with a web port of its own. Use as a context manager."""

    def __init__(self, network, name, *sources):
        self.network, self.name, self.web = network, name, f'http://127.0.0.1:{free_port()}'
        more = [word for source in sources for word in ('--source', source)]
        made = network.must('network', 'add-mirror', network.path, '--agency', 'THA-DOPA', '--name', name, *more)
        self.address, self.config = made['address'], made['config']
        with open(self.config, 'a', encoding='utf-8') as config:
            config.write(f'\n[http]\nlisten = "{self.web.removeprefix("http://")}"\n')
        self.log_file = network.folder / f'{name}.log'
        self.clock = network.folder / f'{name}.clock'
        self.clock.write_bytes(bytes(8))

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.end(signal.SIGTERM)

    def put_clock_forward(self, seconds):
        with open(self.clock, 'r+b') as clock:
            clock.write(struct.pack('=q', seconds * 10**9))

    def start(self):
        env = {**os.environ, 'LD_PRELOAD': str(WALL_CLOCK), 'SYMBOLON_TEST_WALL_CLOCK': str(self.clock)}
        with open(self.log_file, 'a', encoding='utf-8') as log:
            self.process = subprocess.Popen([BIN / 'symbolond', '--config', self.config], stderr=log, env=env)

    def end(self, how):
        self.process.send_signal(how)
        return self.process.wait(WAIT)

    def left(self):
        """Why it has left its sources, by their URLs."""
        lines = [json.loads(line) for line in self.log_file.read_text().splitlines()]
        return {line['url']: line['reason'] for line in lines if line['event'] == 'source_left'}

    def get(self, path):
        try:
            with urllib.request.urlopen(f'{self.web}/{path}') as answer:
                return answer.read()
        except (urllib.error.URLError, ConnectionError):
            return None

    def size(self):
        """Entries under its newest checkpoint."""
        return int((self.get('checkpoint') or b'\n0').split(b'\n')[1])

    def profile(self, role):
        """Of a client that asks this mirror first."""
        folder = self.network.path / 'THA-DOPA' / f'{role}-{self.name}'
        if not folder.exists():
            shutil.copytree(self.network.path / 'THA-DOPA' / role, folder)
            profile = folder / 'client.toml'
            profile.write_text(f'node = "{self.name}"\nmirror = "{self.address}"\n' + profile.read_text())
        return folder / 'client.toml'


@contextlib.contextmanager
def liar(node, lie):
    """A web server that shows what `lie` makes of a node's files. None: there is no such file."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            try:
                with urllib.request.urlopen(node + self.path) as answer:
                    body = lie(self.path, answer.read())
            except urllib.error.HTTPError:
                body = None
            self.send_response(404 if body is None else 200)
            self.end_headers()
            self.wfile.write(body or b'')

        def log_message(self, *_):
            pass

    server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f'http://127.0.0.1:{server.server_port}'
    server.shutdown()
    server.server_close()


def altered(where):
    return lambda path, body: body[:-1] + bytes([body[-1] ^ 1]) if path.startswith(where) else body


class MirrorTest(unittest.TestCase):
    def test_a_voter_is_asked_when_the_mirror_has_stalled(self):
        with Network(ONE_NODE, up=False) as network:
            cut = threading.Event()
            with liar(open_web_port(network), lambda _, body: None if cut.is_set() else body) as source, Mirror(network, 'FIRST', source) as mirror:
                network.publish_sample('THA-DOPA', 'births_tha')
                verify = ('verify', network.present('THA-DOPA', '910-2567-00002'), '--profile', mirror.profile('verifier'))
                wait_until(lambda: mirror.get('ready') and mirror.size() == network.status('THA-DOPA')['head_size'], 'the mirror has it')
                cut.set()
                network.records('THA-DOPA', 'revoke', '910-2567-00002', '--yes')
                self.assertEqual(symbolon(*verify).json['reason'], 'accepted')
                mirror.put_clock_forward(90)
                later = {'LD_PRELOAD': str(WALL_CLOCK), 'SYMBOLON_TEST_WALL_CLOCK': str(mirror.clock)}
                self.assertEqual(symbolon(*verify, env=later).json['reason'], 'revoked')
                network.kill('THA-DOPA')
                self.assertEqual([symbolon(*verify, *more, env=later).json['reason'] for more in ([], ['--max-age', '1h'])],
                                 ['too_old', 'accepted'], 'the mirror is all that is left')

    def test_an_agency_works_with_its_mirror(self):
        with Network(ONE_NODE, up=False) as network:
            node = open_web_port(network)
            with Mirror(network, 'FIRST', node) as first, Mirror(network, 'SECOND', first.web) as second:
                wait_until(lambda: second.get('ready'), 'the mirror of the mirror is ready')
                registrar = second.profile('registrar')
                published = symbolon('publish', SAMPLES / 'births_tha.csv', '--mapping', SAMPLES / 'births_tha.mapping.toml',
                                     '--profile', registrar)
                self.assertEqual((published.code, published.err), (0, ''), published.out)
                shown = network.folder / 'shown'
                credential = network.folder / 'credential'
                number = '910-2567-00002'
                self.assertEqual(symbolon('records', 'export', number, '--out', credential, '--profile', registrar).code, 0)
                network.must('present', credential, '--disclose', 'birth_date', '--out', shown)
                size = network.status('THA-DOPA')['head_size']
                wait_until(lambda: second.get('ready') and second.size() == size, 'the mirror of the mirror has it')

                # Nobody else is there to answer.
                network.must('network', 'down', network.path)
                self.assertEqual(first.end(signal.SIGKILL), -signal.SIGKILL)
                checked = symbolon('verify', shown, '--profile', second.profile('verifier'))
                self.assertEqual((checked.code, checked.json['reason']), (0, 'accepted'), checked.out + checked.err)
                audited = symbolon('audit', '--profile', second.profile('auditor'))
                self.assertEqual((audited.code, audited.json['entries']), (0, size), audited.out + audited.err)
                export = network.folder / 'export'
                network.must('export', '--profile', second.profile('auditor'), '--out', export)
                self.assertEqual(symbolon('audit', '--bundle', export).code, 0)

                # What it missed, it reads when it is back.
                network.must('network', 'up', network.path)
                revoked = symbolon('records', 'revoke', number, '--yes', '--profile', registrar)
                self.assertEqual(revoked.code, 0, revoked.out + revoked.err)
                first.start()
                size = network.status('THA-DOPA')['head_size']
                wait_until(lambda: second.size() == size, 'both have caught up')
                network.must('network', 'down', network.path)
                checked = symbolon('verify', shown, '--profile', second.profile('verifier'))
                self.assertEqual((checked.code, checked.json['reason']), (1, 'revoked'), checked.out + checked.err)

    def test_nothing_false_gets_through(self):
        with Network(ONE_NODE, up=False) as network, Network(ONE_NODE, up=False) as stranger, contextlib.ExitStack() as all_:
            node, other = open_web_port(network), open_web_port(stranger)
            old = {}
            lies = {'ENTRY': altered('/tile/entries'), 'BODY': altered('/body'), 'HEAD': altered('/head'),
                    'WITHHELD': lambda path, body: None if path.startswith('/tile') else body}
            liars = {name: all_.enter_context(liar(node, lie)) for name, lie in lies.items()}
            liars['STRANGER'] = other
            # It had shown the truth once, and stands still.
            stale = all_.enter_context(liar(node, lambda path, body: old.setdefault(path, body)))
            before = all_.enter_context(Mirror(network, 'STALE', stale, node))
            wait_until(lambda: before.get('ready'), 'it shows what is there')
            old_size = before.size()
            self.assertEqual(network.publish_sample('THA-DOPA', 'births_tha').code, 0)

            deceived = {name: all_.enter_context(Mirror(network, name, url)) for name, url in liars.items()}
            warned = all_.enter_context(Mirror(network, 'ALL', *liars.values(), node))
            wait_until(lambda: warned.get('ready') and warned.size() > old_size, 'the last source is right')
            self.assertEqual(set(warned.left()), set(liars.values()))
            for name, mirror in deceived.items():
                wait_until(mirror.left, f'{name} is found out')
                self.assertEqual((mirror.get('ready'), mirror.get('head'), mirror.size()), (None, None, 0), name)
                status = symbolon('node', 'status', '--profile', mirror.profile('operator')).json
                self.assertEqual((status['kind'], status['attestations'], status['head_size']), ('mirror', 0, 0), name)
            self.assertTrue(before.size() == old_size or stale in before.left(), 'it reads from one source at a time')
            before.put_clock_forward(30)
            wait_until(lambda: before.size() > old_size, 'a source that stands still is left')
            self.assertIn(stale, before.left())


if __name__ == '__main__':
    unittest.main()
