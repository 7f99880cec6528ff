"""The ledger knows institutions, and no personal data leaves its owner: marked values are looked for in all bytes that left the
clients (before TLS), in every node's data folder and in every log, in the forms in which they could hide."""
import base64
import gzip
import hashlib
import unittest
import zlib

from leaks import assert_no_leaks, leaks, tapping
from network import MAPPING, THREE_NODES, Network, contents, symbolon, wait_until

# One marked value for each kind of attribute. interfaces/leaks_test.py takes many more through all interfaces.
MARKED = {'number': '7314159265', 'family': 'Zyxwvutson', 'given': 'Qplmarkeda', 'place': 'Hiddenville-on-Sea',
          'person': '8271828182845', 'born': '1971-03-09', 'registered': '1999-08-07'}
MAPPING_ORDER = 'number,registered,family,given,sex,born,place,person'
ROWS = 20
AGREEMENT = hashlib.sha256(b'what the members agreed on').hexdigest()


class Search(unittest.TestCase):
    def test_a_planted_value_is_found_in_every_disguise(self):
        def token(data):
            return b'e30.' + base64.urlsafe_b64encode(b'{"lst":"' + base64.urlsafe_b64encode(data).rstrip(b'=') + b'"}').rstrip(b'=')

        name = 'Zyxwv Üttson'
        utf8, digest = name.encode(), hashlib.sha256(name.encode()).digest()
        planted = {'plain': utf8, 'capitals': 'ZYXWV ÜTTSON'.encode(), 'zone': 'ZYXWV<ÜTTSON'.encode(), 'JSON': rb'Zyxwv \u00dcttson',
                   'URL': b'Zyxwv%20%C3%9Cttson', 'UTF-16': name.encode('utf-16'), 'hex': base64.b16encode(utf8), 'digest': digest,
                   'digest in hex': digest.hex().encode(), 'digest in base64': base64.b64encode(digest),
                   'gzip': gzip.compress(utf8 * 9), 'status list': token(zlib.compress(utf8 * 9))}
        for shift in range(4):
            planted[f'base64 of a longer text, {shift}'] = base64.b64encode(b'\xff' * shift + utf8 + b'\xff')
            planted[f'base64 behind letters, {shift}'] = b'x' * shift + base64.b64encode(utf8)
        places = {how: b'\n\0\xff' + data + b'\xff\n' for how, data in planted.items()}
        self.assertEqual(leaks([name, 'Somebody'], {'clean': b'Zyxwv\n', **places}), {(name, how) for how in planted})
        # The example of RFC 9285 is "Hello!!" in Base45.
        self.assertRaisesRegex(AssertionError, 'Hello!! is in a code', assert_no_leaks, ['Hello!!'], {'a code': b'%69 VD92EX0'})


class Leak(unittest.TestCase):
    def test_nothing_personal_leaves_the_registrar(self):
        with Network(f'agreement = "{AGREEMENT}"\n{THREE_NODES}') as network:
            network.must('member', 'lookup-keys', '--profile', network.profile('THA-DOPA', 'registrar'), '--steward',
                         network.path / 'THA-DOPA' / 'steward' / 'steward.toml', '--budget', 'all:all:all:registration:9')
            network.settle()
            founded = network.must('member', 'list', '--profile', network.profile('PHL-PSA', 'auditor'))
            self.assertEqual(founded['agreement'], AGREEMENT)
            captured = network.folder / 'captured'
            env = tapping(captured)
            csv = network.folder / 'marked.csv'
            lines = [MAPPING_ORDER]
            for i in range(ROWS):
                lines.append(','.join([MARKED['number'] + str(i), MARKED['registered'], MARKED['family'],
                                       MARKED['given'], 'F', MARKED['born'], MARKED['place'],
                                       MARKED['person']]))
            csv.write_text('\n'.join(lines) + '\n')
            mapping = network.folder / 'marked.toml'
            mapping.write_text(MAPPING)
            registrar = network.profile('THA-DOPA', 'registrar')
            published = network.must('publish', csv, '--mapping', mapping, '--profile', registrar, env=env)
            self.assertEqual(published['attested'], ROWS)
            credential = network.credential('THA-DOPA', MARKED['number'] + '0', env=env)
            self.assertIn(MARKED['family'].encode(), credential.read_bytes(), 'the marks are not where they should be')
            shown = network.folder / 'shown'
            network.must('present', credential, '--disclose', 'family_name,birth_date,personal_number,birth_place', '--offline',
                         '--profile', registrar, '--out', shown, env=env)
            for agency in ('THA-DOPA', 'PHL-PSA', 'UNHCR-REG'):
                network.must('verify', shown, '--profile', network.profile(agency, 'verifier'), env=env)
            person = [f'family_name={MARKED["family"]}', f'given_name={MARKED["given"]}', f'birth_date={MARKED["born"]}', 'sex=F']
            looked_up = symbolon('lookup', *person, '--issuer', 'THA-DOPA', '--type', 'birth', '--by', 'no_place', '--purpose',
                                 'registration', '--linearizable', '--profile', network.profile('PHL-PSA', 'verifier'), env=env)
            self.assertEqual(looked_up.json['found'], 'several', looked_up.out)
            first = published['batches'][0]['first_attestation']
            revoked = network.records('THA-DOPA', 'revoke', MARKED['number'] + '0', '--yes', env=env)
            self.assertIn(revoked.json['attestation_number'] - first, range(ROWS), revoked.out)
            network.settle()
            network.must('status', first, '--profile', registrar, env=env)
            network.must('audit', '--profile', network.profile('PHL-PSA', 'auditor'), '--report', network.folder / 'report', env=env)
            network.must('export', '--profile', network.profile('PHL-PSA', 'auditor'), '--out', network.folder / 'export', env=env)
            members = network.must('member', 'list', '--profile', network.profile('PHL-PSA', 'auditor'))
            self.assertEqual(members['registry_digest'], founded['registry_digest'], 'whoever has a paper is no member')
            network.must('network', 'down', network.path)  # so that everything is on disk

            sent = captured.read_bytes()
            self.assertGreater(len(sent), ROWS * 32, 'the tap caught nothing')
            self.assertIn(b'symbolon.v1.Publishing', sent, 'the tap does not see requests')
            files = contents(network.path) | contents(network.folder / 'export')
            self.assertGreater(len(files), 60)
            assert_no_leaks(MARKED.values(), {'what the clients sent': sent, 'the report': (network.folder / 'report').read_bytes(), **files})

    def test_no_node_writes_down_who_was_checked(self):
        with Network(THREE_NODES) as network:
            network.publish_sample('THA-DOPA', 'births_tha')

            def written():
                return sum(map(len, contents(network.path / 'PHL-PSA' / 'node').values()))

            def writes_little():
                before = written()
                network.must('status', *[5] * 1000, '--profile', network.profile('PHL-PSA', 'verifier'))
                return written() - before < 1000
            network.settle()
            wait_until(writes_little, 'not even a byte for each, once the node has stored the batch')


if __name__ == '__main__':
    unittest.main(verbosity=2)
