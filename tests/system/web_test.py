"""A node's web port: anybody can follow the ledger with it, and monitors see how the node is."""
import base64
import json
import os
import socket
import subprocess
import time
import unittest
import urllib.error
import urllib.request
import zlib

from network import ONE_NODE, ROOT, Network, symbolon, wait_until

# The key of RFC 7515, appendix A.3.
HOLDER = json.dumps({'kty': 'EC', 'crv': 'P-256', 'x': 'f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU',
                     'y': 'x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0'})


def free_port():
    with socket.socket() as s:
        s.bind(('127.0.0.1', 0))
        return s.getsockname()[1]


def open_web_port(network, agency='THA-DOPA'):
    """Starts the node with one. A network that is not up yet saves an election."""
    address = f'http://127.0.0.1:{free_port()}'
    network.must('network', 'down', network.path)
    with open(network.path / agency / 'node' / 'node.toml', 'a', encoding='utf-8') as config:
        config.write(f'\n[http]\nlisten = "{address.removeprefix("http://")}"\n')
    network.must('network', 'up', network.path)
    return address


def part(token, number):
    text = token.split('.')[number]
    return json.loads(base64.urlsafe_b64decode(text + '=' * (-len(text) % 4)))


class WebTest(unittest.TestCase):
    def test_wallets_learn_which_documents_are_still_valid(self):
        with Network(ONE_NODE, up=False) as network:
            lists = open_web_port(network) + '/statuslists'
            registrar = network.profile('THA-DOPA', 'registrar')
            registrar.write_text(f'status_lists = "{lists}"\n' + registrar.read_text())
            self.assertEqual(network.publish_sample('THA-DOPA', 'births_tha').code, 0)
            network.must('signer', 'new', '--profile', registrar, '--country', 'TH')

            def status(number):
                file = network.folder / 'document'
                done = network.records('THA-DOPA', 'export', number, '--as', 'sd-jwt', '--out', file)
                if done.code == 0:
                    places[number] = part(file.read_text().split('~')[0], 1)['status']['status_list']
                network.must('signer', 'lists', '--profile', registrar)
                place = places[number]
                with urllib.request.urlopen(place['uri']) as answer:
                    self.assertEqual(answer.headers['Content-Type'], 'application/statuslist+jwt')
                    self.assertEqual(answer.headers['Access-Control-Allow-Origin'], '*')
                    packed = part(answer.read().decode(), 1)['status_list']['lst']
                statuses = zlib.decompress(base64.urlsafe_b64decode(packed + '=' * (-len(packed) % 4)))
                return statuses[place['idx'] // 4] >> 2 * (place['idx'] % 4) & 3

            places = {}
            wanted, other = '910-2567-00002', '910-2567-00003'
            self.assertEqual([status(wanted), status(other)], [0, 0])
            self.assertEqual(network.records('THA-DOPA', 'suspend', wanted, '--yes').code, 0)
            self.assertEqual([status(wanted), status(other)], [2, 0])
            self.assertEqual(network.records('THA-DOPA', 'erase', wanted, '--yes').code, 0)
            self.assertEqual([status(wanted), status(other)], [1, 0])

    def test_a_border_post_checks_what_wallets_show(self):
        with Network(ONE_NODE, up=False) as network:
            lists = open_web_port(network) + '/statuslists'
            registrar, desk = (network.profile('THA-DOPA', role) for role in ('registrar', 'verifier'))
            registrar.write_text(f'status_lists = "{lists}"\n' + registrar.read_text())
            self.assertEqual(network.publish_sample('THA-DOPA', 'births_tha').code, 0)
            network.must('signer', 'new', '--profile', registrar, '--country', 'TH')
            network.must('signer', 'lists', '--profile', registrar)
            trust = desk.parent / 'trust.json'
            network.must('member', 'trust', '--profile', desk, '--out', trust)

            def document(number, form, *more):
                file = network.folder / f'{number}.{form}'
                self.assertEqual(network.records('THA-DOPA', 'export', number, '--as', form, '--out', file, *more).code, 0)
                return file

            def check(shown, code, reason, *more):
                done = symbolon('verify', shown, *(more or ('--profile', desk)))
                self.assertEqual((done.code, done.json['reason']), (code, reason), done.out)
                return done.json

            offline = ('--offline', '--trust', trust)
            number, other = '910-2567-00002', '910-2567-00003'
            credential, seal = document(number, 'sd-jwt'), document(number, 'vds-nc')
            check(credential, 4, 'status_unknown', *offline)  # nobody has asked for the list yet
            record = network.records('THA-DOPA', 'show', number).json['attributes']
            seen = check(credential, 0, 'accepted')
            self.assertEqual((seen['attributes'], seen['issuer'], seen['status']['value']), (record, 'THA-DOPA', 'valid'))
            self.assertNotIn('holder_signed', seen)
            self.assertEqual(check(seal, 0, 'accepted')['attributes'],
                             {name: record[name] for name in ('family_name_latin', 'given_name_latin', 'birth_date', 'sex',
                                                              'registration_number')})
            bound = document(other, 'sd-jwt', '--holder-key', HOLDER)
            self.assertFalse(check(bound, 0, 'accepted')['holder_signed'])

            altered = network.folder / 'altered'
            altered.write_text(seal.read_text().replace('KAN', 'TAN'))
            self.assertNotIn('attributes', check(altered, 1, 'bad_signature'))
            altered.write_text(credential.read_text() + bound.read_text().split('~')[1] + '~')
            self.assertNotIn('attributes', check(altered, 1, 'not_this_record'))
            altered.write_text(seal.read_text()[:-20])
            check(altered, 5, 'malformed_presentation')
            altered.write_text(json.dumps({'data': {'hdr': {'is': 'UTO', 't': 'icao.vacc', 'v': 1}, 'msg': {}},
                                           'sig': {'alg': 'ES256', 'cref': 'UT01', 'sigvl': 'AA=='}}))
            self.assertIn('from outside this network', check(altered, 3, 'seal_not_checked')['part'])

            self.assertEqual(network.records('THA-DOPA', 'revoke', number, '--yes').code, 0)
            network.must('signer', 'lists', '--profile', registrar)
            (kept,) = (file for file in (desk.parent / 'statuslists').iterdir() if file.name != 'asked')
            an_hour_ago = time.time() - 3601
            os.utime(kept, (an_hour_ago, an_hour_ago))
            self.assertEqual(check(seal, 1, 'revoked')['attributes']['given_name_latin'], 'KAN')

            network.must('network', 'down', network.path)
            check(credential, 1, 'revoked', *offline)
            self.assertGreaterEqual(check(bound, 0, 'accepted', *offline)['status']['age_seconds'], 0)
            time.sleep(1)
            check(bound, 4, 'too_old', *offline, '--max-age', 0)
            kept.write_text(bound.read_text())
            check(bound, 4, 'status_unknown', *offline)

    def test_anybody_can_follow_the_ledger(self):
        with Network(ONE_NODE, up=False) as network:
            address = open_web_port(network)
            self.assertEqual(network.publish_sample('THA-DOPA', 'births_tha').code, 0)

            def answers(path):
                try:
                    return urllib.request.urlopen(f'{address}/{path}').status == 200
                except urllib.error.HTTPError:
                    return False
            wait_until(lambda: answers('ready'), 'the node is ready')
            self.assertTrue(answers('health'))
            self.assertFalse(answers('../node.toml'))
            auditor = ROOT / 'samples' / 'examples' / 'audit' / 'audit.py'
            audited = subprocess.run([auditor, address, '--trust', network.path / 'trust.json', '--json'],
                                     capture_output=True, text=True, check=False)
            self.assertEqual(audited.returncode, 0, audited.stdout + audited.stderr)
            self.assertEqual(json.loads(audited.stdout)['attestations'], 40)


if __name__ == '__main__':
    unittest.main()
