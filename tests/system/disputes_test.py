"""Two signed ledgers that contradict each other are found, and become evidence. Witnesses outside the network watch its checkpoints."""
import base64
import http.server
import json
import shutil
import subprocess
import threading
import unittest
import urllib.error
import urllib.request

import by_hand
from network import BIN, ONE_NODE, Network, symbolon, wait_for_text, wait_until
from web_test import open_web_port

# This is the cosigning key whose seed is 32 times the byte 02.
WITNESS_KEY = 'witness.example+3176bd45+BIE5dw6ofRdfVqNUZsNMfszLjYqRtO43ol32D1uPybOU'


def fetch(url, body=None):
    """Status, type and text."""
    try:
        answer = urllib.request.urlopen(url, data=body)
    except urllib.error.HTTPError as error:
        answer = error
    with answer:
        return answer.status, answer.headers['Content-Type'], answer.read().decode()


def b64(data):
    return base64.b64encode(data).decode()


def configure(network, text):
    network.must('network', 'down', network.path)
    with open(network.path / 'THA-DOPA' / 'node' / 'node.toml', 'a', encoding='utf-8') as config:
        config.write(text)
    network.must('network', 'up', network.path)


class ContradictingWitness(http.server.BaseHTTPRequestHandler):
    """It answers that no checkpoint continues the one that it has cosigned."""

    def do_POST(self):
        self.rfile.read(int(self.headers['Content-Length']))
        self.send_error(422)

    def log_message(self, *_):
        pass


class DisputesTest(unittest.TestCase):
    def test_a_client_finds_out_a_node_that_begins_another_ledger(self):
        with Network(ONE_NODE) as network:
            desk, trust = network.profile('THA-DOPA', 'verifier'), network.folder / 'trust.json'
            self.assertEqual(network.publish_sample('THA-DOPA', 'births_tha').code, 0)
            network.must('member', 'trust', '--profile', desk, '--out', trust)
            signed = network.status('THA-DOPA')['head_size']

            network.must('network', 'down', network.path)
            node = network.path / 'THA-DOPA' / 'node'
            shutil.rmtree(node / 'data')
            with subprocess.Popen([BIN / 'symbolond', '--config', node / 'node.toml', '--create'], stderr=subprocess.DEVNULL) as liar:
                wait_until(lambda: network.status('THA-DOPA').get('head_size', 0) > 0, 'the node signs again')
                liar.terminate()

            def is_longer_after_a_start():  # each one adds an entry
                network.must('network', 'down', network.path)
                network.must('network', 'up', network.path)
                return network.status('THA-DOPA')['head_size'] > signed
            wait_until(is_longer_after_a_start, 'the other ledger is the longer one')

            refused = symbolon('member', 'trust', '--profile', desk, '--out', trust)
            self.assertGreater(refused.code, 0)
            self.assertIn('another ledger', refused.out)
            (evidence,) = desk.parent.glob('client.toml.evidence-*')
            proved = symbolon('evidence', 'verify', evidence, '--trust', trust)
            self.assertEqual((proved.code, proved.json['liars']), (0, ['THA-DOPA-1']))

            evidence.write_bytes(evidence.read_bytes()[:-1])
            self.assertGreater(symbolon('evidence', 'verify', evidence, '--trust', trust).code, 0)

    def test_the_audit_of_a_node_finds_that_the_trust_bundle_has_other_statuses(self):
        with Network(ONE_NODE) as network:
            auditor, trust = network.profile('THA-DOPA', 'auditor'), network.path / 'trust.json'
            self.assertEqual(network.publish_sample('THA-DOPA', 'births_tha').code, 0)
            network.must('member', 'trust', '--profile', network.profile('THA-DOPA', 'verifier'), '--out', trust)
            bundle = json.loads(trust.read_text())
            head = base64.b64decode(bundle['head'])[:201]
            head = head[:89] + by_hand.sha256(b'other statuses') + head[121:]
            signatures = by_hand.Ledger.signed_by({1: network.path / 'THA-DOPA' / 'node' / 'log.key'}, head)
            network.must('records', 'revoke', '910-2567-00002', '--yes', '--profile', network.profile('THA-DOPA', 'registrar'))
            trust.write_text(json.dumps(bundle | {'head': b64(head + signatures)}))

            audit = symbolon('audit', '--profile', auditor)
            self.assertEqual(audit.code, 1, audit.out)
            self.assertIn('the head in the trust bundle does not agree', audit.json['finding']['detail'])

    def test_a_node_is_not_well_while_its_witness_contradicts_it(self):
        witness = self.enterContext(http.server.HTTPServer(('127.0.0.1', 0), ContradictingWitness))
        threading.Thread(target=witness.serve_forever).start()
        self.addCleanup(witness.shutdown)
        network = self.enterContext(Network(ONE_NODE, up=False))
        configure(network, '\n[http]\nlisten = "127.0.0.1:0"\n'
                           f'[[witness]]\nurl = "http://127.0.0.1:{witness.server_port}"\nkey = "{WITNESS_KEY}"\n')
        wait_for_text((network.path / 'THA-DOPA/node/symbolond.log').read_text, 'witness_refuses')
        status = symbolon('node', 'status', '--profile', network.profile('THA-DOPA', 'operator'))
        urgent = [warning['reason'] for warning in status.json['warnings'] if warning['urgent']]
        self.assertEqual((status.code, urgent), (1, ['witness_contradicts']))

    def test_one_network_is_a_witness_of_another(self):
        with Network(ONE_NODE, up=False) as log, Network(ONE_NODE.replace('one.', 'two.'), up=False) as witness:
            log_web, witness_web = open_web_port(log), open_web_port(witness)
            keys = fetch(f'{log_web}/keys')[2].splitlines()
            log_keys = [key for key in keys if key.startswith('one.symbolon.example+')]
            # Logs of other software may have an origin that is not the name of their key, and extension lines.
            other_key = by_hand.new_key(witness.folder / 'other.key')
            typed = b'\x01' + by_hand.public_key(other_key)
            other_id = by_hand.sha256(b'other.example\n', typed)[:4]
            configure(witness, f'\n[[witnessed_log]]\nkeys = {log_keys}\n'.replace("'", '"') + '[[witnessed_log]]\n'
                      f'origin = "another tree"\nkeys = ["other.example+{other_id.hex()}+{b64(typed)}"]\n')
            name = 'two.symbolon.example/THA-DOPA-1'
            (witness_key,) = [key for key in fetch(f'{witness_web}/keys')[2].splitlines() if key.startswith(name)]
            configure(log, f'\n[[witness]]\nurl = "{witness_web}"\nkey = "{witness_key}"\n')
            self.assertEqual(log.publish_sample('THA-DOPA', 'births_tha').code, 0)

            def newest():
                return fetch(f'{log_web}/checkpoint')[2]
            wait_until(lambda: f'\u2014 {name} ' in newest(), 'the newest checkpoint is cosigned')
            self.assertEqual(fetch(f'{log_web}/cosigned')[2].split('\n\n')[0], newest().split('\n\n')[0])

            node, exported = ['--profile', log.profile('THA-DOPA', 'auditor')], log.folder / 'export'
            log.must('export', *node, '--out', exported)
            for source in node, ['--bundle', exported]:
                audit = symbolon('audit', *source, '--witness', witness_key)
                self.assertEqual((audit.code, audit.json['witnesses'][0]['entries']), (0, audit.json['entries']))

            size = newest().splitlines()[1]
            again = fetch(f'{witness_web}/add-checkpoint', f'old 0\n\n{newest()}'.encode())
            self.assertEqual(again, (409, 'text/x.tlog.size', f'{size}\n'))
            forged = newest().replace(f'\n{size}\n', f'\n{int(size) + 1}\n')
            self.assertEqual(fetch(f'{witness_web}/add-checkpoint', f'old {size}\n\n{forged}'.encode())[0], 403)
            other = newest().replace('one.', 'three.')
            self.assertEqual(fetch(f'{witness_web}/add-checkpoint', f'old 0\n\n{other}'.encode())[0], 404)

            text = f'another tree\n1\n{b64(bytes(32))}\nTimestamp: 5\n'
            signature = b64(other_id + by_hand.sign(other_key, text.encode()))
            request = f'old 0\n\n{text}\n\u2014 other.example {signature}\n'.encode()
            status, _, answer = fetch(f'{witness_web}/add-checkpoint', request)
            self.assertEqual(status, 200, answer)
            cosignature = base64.b64decode(answer.split()[2])
            message = f'cosignature/v1\ntime {int.from_bytes(cosignature[4:12], "big")}\n{text}'.encode()
            self.assertEqual(cosignature[12:], by_hand.sign(witness.path / 'THA-DOPA' / 'node' / 'cosigning.key', message))
            self.assertEqual(fetch(f'{witness_web}/add-checkpoint', request), (409, 'text/x.tlog.size', '1\n'))


if __name__ == '__main__':
    unittest.main()
