"""Unattended jobs that watch a ledger. They bring their own ledgers, and need 0.6.0."""
import http.server
import pathlib
import subprocess
import threading

from workplace import read

from network import ONE_NODE, Network, symbolon, wait_until

# Three nodes of 0.6.0 have written this export. Its leader's clock was 8 hours fast for one batch, and was then set right.
# Attestation 1 was revoked seconds later, four hours before the asked time. The head is of the next day.
FAST_CLOCK_EXPORT = pathlib.Path(__file__).resolve().with_name('fast_clock_export.tar.xz')
AFTER_THE_REVOCATION = '2027-01-04T07:19'
# This is the cosigning key whose seed is 32 times the byte 02.
WITNESS_KEY = 'witness.example+3176bd45+BIE5dw6ofRdfVqNUZsNMfszLjYqRtO43ol32D1uPybOU'


def fast_clock(night):
    subprocess.run(['tar', '--no-same-owner', '-xJf', FAST_CLOCK_EXPORT, '-C', 'new'], check=True)
    done = night.ask(f'audit --bundle new/fast_clock_export --number 1 --at {AFTER_THE_REVOCATION}')
    night.note('fast_clock', {'exit': done.code, 'status_then': done.json['statuses'][0]['status_then']},
               expected={'exit': 4, 'status_then': 'unknown'})


class ContradictingWitness(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers['Content-Length']))
        self.send_error(422)

    def log_message(self, *_):
        pass


def witness_contradicts(night):
    with http.server.HTTPServer(('127.0.0.1', 0), ContradictingWitness) as witness, Network(ONE_NODE, up=False) as network:
        threading.Thread(target=witness.serve_forever, daemon=True).start()
        folder = network.path / 'THA-DOPA' / 'node'
        with open(folder / 'node.toml', 'a', encoding='utf-8') as config:
            config.write('\n[http]\nlisten = "127.0.0.1:0"\n'
                         f'[[witness]]\nurl = "http://127.0.0.1:{witness.server_port}"\nkey = "{WITNESS_KEY}"\n')
        network.must('network', 'up', network.path)
        wait_until(lambda: 'witness_refuses' in read(folder / 'symbolond.log'), 'the witness has answered')
        witness.shutdown()
        status = symbolon('node', 'status', '--profile', network.profile('THA-DOPA', 'operator'))
    urgent = [warning['reason'] for warning in status.json['warnings'] if warning['urgent']]
    night.note('witness_contradicts', {'exit': status.code, 'urgent': urgent},
               expected={'exit': 1, 'urgent': ['witness_contradicts']})


JOBS = [fast_clock, witness_contradicts]
