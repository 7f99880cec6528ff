"""A state whose batch, steward and node signing keys lie on a PKCS #11 token (SoftHSM2)."""
import ctypes
import os
import re
import shutil
import socket
import subprocess
import sys
import unittest.mock

from network import BIN, ROOT, Network, symbolon, wait_for_text, wait_until, write_births

sys.path.append(str(ROOT / 'tests/service'))
from served import Served  # noqa: E402

AGENCY = 'THA-DOPA'


def store_certificate(key_id, der):
    """Calls PKCS #11 itself, because softhsm2-util imports only keys."""
    module, number = ctypes.CDLL('/usr/lib/softhsm/libsofthsm2.so'), ctypes.c_ulong

    class Attribute(ctypes.Structure):
        _fields_ = [('type', number), ('value', ctypes.c_char_p), ('size', number)]

    # CKA_CLASS, CKA_TOKEN, CKA_VALUE, CKA_CERTIFICATE_TYPE, CKA_SUBJECT and CKA_ID
    values = {0: bytes(number(1)), 1: b'\1', 0x11: der, 0x80: bytes(number(0)), 0x101: b'\x30\0', 0x102: key_id}
    template = (Attribute * len(values))(*((name, value, len(value)) for name, value in values.items()))
    slots, session, read_write = (number * 2)(), number(), number(6)
    results = [module.C_Initialize(None), module.C_GetSlotList(1, slots, ctypes.byref(number(2))),
               module.C_OpenSession(number(slots[0]), read_write, None, None, ctypes.byref(session)),
               module.C_CreateObject(session, template, number(len(values)), ctypes.byref(number())), module.C_Finalize(None)]
    assert not any(results), results


class TokenTest(unittest.TestCase):
    def setUp(self):
        self.net = Network()
        self.addCleanup(self.net.__exit__)
        self.tokens, self.pin, settings = (self.net.folder / name for name in ('tokens', 'pin', 'softhsm2.conf'))
        self.tokens.mkdir()
        self.pin.write_text('4711\n')
        settings.write_text(f'directories.tokendir = {self.tokens}\n')
        os.environ['SOFTHSM2_CONF'] = str(settings)
        os.environ['SYMBOLON_TOKEN_STATE'] = os.environ['XDG_STATE_HOME'] = str(self.net.folder)
        subprocess.run(['softhsm2-util', '--init-token', '--free', '--label', 'registry', '--pin', '4711', '--so-pin', '5678'],
                       check=True, stdout=subprocess.DEVNULL)
        self.token = f'pkcs11:token=registry?pin-source=file:{self.pin}'

    def prepare(self, token):
        with socket.create_server(('127.0.0.1', 0)) as free:
            address = f'127.0.0.1:{free.getsockname()[1]}'
        return symbolon('network', 'prepare', '--agency', AGENCY, '--name', 'Registry', '--issues', 'birth',
                        '--address', address, '--out', self.net.path, '--token', token)

    def publish(self, first):
        return self.net.publish(AGENCY, *write_births(self.net.folder, 2, first))

    def found(self, token):
        net, prepared = self.net, self.prepare(token)
        self.assertEqual(prepared.code, 0, prepared.out)
        net.must('network', 'found', net.path / f'{AGENCY}.founder', '--origin', 'example.org', '--out', net.folder / 'genesis')
        net.must('network', 'join', net.path, '--genesis', net.folder / 'genesis', '--yes')
        net.must('network', 'up', net.path)

    def test_a_token_with_the_limits_of_hardware(self):
        net, registrar = self.net, self.net.profile(AGENCY, 'registrar')
        self.found(f'{self.token}&module-path={BIN.parent}/lib/libsmall_token.so')
        table, mapping = write_births(net.folder, 3001)
        self.assertEqual(net.publish(AGENCY, table, mapping).code, 0)
        old = net.present(AGENCY, '980000003000')
        table.write_text(table.read_text().replace('Somewhere', 'Elsewhere', 3000))
        self.assertEqual(net.publish(AGENCY, table, mapping, '--correct', '--yes').json['corrected'], 3000)
        net.must('records', 'revoke', '980000003001', '--yes', '--profile', registrar)
        verified = symbolon('verify', old, '--linearizable', '--profile', net.profile(AGENCY, 'verifier'))
        self.assertEqual(verified.json['reason'], 'replaced')

        # From here on the node signs without the module's faults.
        net.must('network', 'down', net.path)
        for key in net.path.glob(f'{AGENCY}/node/[lc]o*.key'):
            key.write_text(re.sub('module-path=[^&\n]*', 'module-path=/usr/lib/softhsm/libsofthsm2.so', key.read_text()))
        net.must('network', 'up', net.path)
        served = Served(registrar)
        self.addCleanup(served.end)
        revoke = ('revoke', {'attestationNumber': net.records(AGENCY, 'show', '980000000001').json['attestation_number']})
        (net.folder / 'broken').touch()
        self.assertEqual((served.error(*revoke)[:2], served.ask('/health')[0]), ((503, 'token_failed'), 503))
        (net.folder / 'broken').unlink()
        self.pin.write_text('4712\n')
        for _ in range(2):
            self.assertIn('PIN is incorrect', served.error(*revoke)[2])
            self.assertIn('PIN is incorrect', self.publish(4000).out)
        self.assertEqual((net.folder / 'refused').read_text(), 'x')
        self.pin.write_text('4711\n')
        wait_until(lambda: served.ask('/health')[0] == 200, 'the token')
        served.call(*revoke)

    def test_keys_that_are_on_the_token_are_taken(self):
        def make(number, label):
            key = self.net.folder / 'key.pem'
            subprocess.run(['openssl', 'genpkey', '-algorithm', 'ed25519', '-out', key], check=True)
            subprocess.run(['softhsm2-util', '--import', key, '--token', 'registry', '--pin', '4711',
                            '--label', label, '--id', f'0{number}'],
                           check=True, stdout=subprocess.DEVNULL)

        for number, label in enumerate(['batch', 'steward', 'log', 'cosigning'], 1):
            make(number, label)
        for path, words in (('id=%01', 'needs several keys'), ('object=other', 'has no Ed25519'),
                            ('slot-id=99999', 'no PKCS #11 token fits')):
            self.assertIn(words, self.prepare(self.token.replace('?', f';{path}?')).out)
        self.found(self.token.replace('?', ';object={key}?'))
        self.assertIn('object=batch', (self.net.path / AGENCY / 'registrar/batch.key').read_text())
        self.assertEqual(self.publish(1).code, 0)

    def test_all_signing_keys_work_from_the_token_and_none_is_in_a_file(self):
        net, own = self.net, self.net.path / AGENCY
        self.found(self.token)
        self.assertEqual(self.publish(1).code, 0)
        net.must('member', 'renew-key', '--profile', net.profile(AGENCY, 'registrar'), '--steward', own / 'steward/steward.toml')
        self.assertEqual(self.publish(3).code, 0)
        net.must('verify', net.present(AGENCY, '980000000003'), '--profile', net.profile(AGENCY, 'verifier'))
        for key in ['registrar/batch-2.key', 'steward/steward.key', 'node/log.key', 'node/cosigning.key']:
            self.assertRegex((own / key).read_text(), '^pkcs11:', key)

        away = self.tokens.rename(net.folder / 'away')
        self.tokens.mkdir()
        self.assertIn('no PKCS #11 token fits', self.publish(5).json['error']['message'])
        wait_until(lambda: not net.pids(AGENCY), 'the node to stop at its next signature')
        wait_for_text((own / 'node/symbolond.log').read_text, 'PKCS #11 token')

        shutil.rmtree(self.tokens)
        away.rename(self.tokens)
        net.must('network', 'up', net.path)
        self.assertEqual(self.publish(5).code, 0)
        self.assertEqual(net.audit().json['attestations'], 6)

    def test_a_document_signer_signs_and_asks_for_its_renewal_without_an_engine(self):
        net, key = self.net, self.net.folder / 'key.pem'
        self.enterContext(unittest.mock.patch.dict(os.environ, OPENSSL_ENGINES=str(net.folder)))
        for number, curve in enumerate(['P-256', 'P-384', 'secp256k1'], 1):
            subprocess.run(['openssl', 'genpkey', '-algorithm', 'ec', '-pkeyopt', f'group:{curve}', '-out', key], check=True)
            subprocess.run(['softhsm2-util', '--import', key, '--token', 'registry', '--pin', '4711',
                            '--label', curve, '--id', f'0{number}'], check=True, stdout=subprocess.DEVNULL)
        self.found(self.token)
        registrar = net.profile(AGENCY, 'registrar')
        for file in registrar.parent.glob('signer.*'):
            file.unlink()
        new = 'signer', 'new', '--country', 'TH', '--profile', registrar, '--token'
        for label, words in (('P-384', 'P-256'), ('secp256k1', 'P-256'), ('other', 'has no ECDSA private key')):
            self.assertIn(words, symbolon(*new, self.token.replace('?', f';object={label}?')).json['error']['message'])
        net.must(*new, self.token.replace('?', ';object=P-256;type=private?'))
        # Every second signature ends with a zero bit.
        for _ in range(6):
            net.must('network', 'renew', registrar.with_name('signer.crt'), '--request')
            checked = subprocess.run(['openssl', 'req', '-verify', '-noout', '-in', registrar.with_name('signer.csr')],
                                     check=True, capture_output=True, text=True)
            self.assertIn('verify OK', checked.stdout + checked.stderr)
        self.assertNotIn('signer_key', symbolon('doctor', '--profile', registrar).out)
        (net.folder / 'broken').touch()
        module = {'PKCS11_MODULE_PATH': f'{BIN.parent}/lib/libsmall_token.so'}
        self.assertIn('signer_key', symbolon('doctor', '--profile', registrar, env=module).out)

    def test_a_signers_public_half_may_be_in_its_private_key_or_a_certificate(self):
        net, key = self.net, self.net.folder / 'key.pem'
        subprocess.run(['openssl', 'genpkey', '-algorithm', 'ec', '-pkeyopt', 'group:P-256', '-out', key], check=True)
        subprocess.run(['softhsm2-util', '--import', key, '--token', 'registry', '--pin', '4711', '--no-public-key',
                        '--label', 'signer', '--id', '01'], check=True, stdout=subprocess.DEVNULL)
        public = subprocess.check_output(['openssl', 'pkey', '-in', key, '-pubout', '-outform', 'der'])
        certificate = subprocess.check_output(['openssl', 'req', '-x509', '-key', key, '-subj', '/CN=Signer', '-outform', 'der'])
        self.found(self.token)
        registrar, uri = net.profile(AGENCY, 'registrar'), self.token.replace('?', ';object=signer?')

        def new_signer(token):
            for file in registrar.parent.glob('signer.*'):
                file.unlink()
            return symbolon('signer', 'new', '--country', 'TH', '--profile', registrar, '--token', token)

        def assert_signs(token):
            made = new_signer(token)
            self.assertEqual(made.code, 0, made.out)
            net.must('network', 'renew', registrar.with_name('signer.crt'), '--request')
            self.assertIn(public, subprocess.check_output(
                ['openssl', 'req', '-verify', '-in', registrar.with_name('signer.csr'), '-outform', 'der']))

        store_certificate(b'\2', certificate)
        self.assertIn('has no ECDSA public key', new_signer(uri).out)
        (net.folder / 'point').write_bytes(b'\x04\x41' + public[-65:])
        assert_signs(f'{uri}&module-path={BIN.parent}/lib/libsmall_token.so')
        for _ in range(2):  # A renewal leaves a second certificate.
            store_certificate(b'\1', certificate)
            assert_signs(uri)

    def test_a_signers_uri_may_leave_out_the_token_and_what_openssl_cnf_says(self):
        net, key, settings = self.net, self.net.folder / 'key.pem', self.net.folder / 'openssl.cnf'
        for command in (['openssl', 'genpkey', '-algorithm', 'ec', '-pkeyopt', 'group:P-256', '-out', key],
                        ['softhsm2-util', '--import', key, '--token', 'registry', '--pin', '4711', '--label', 'signer',
                         '--id', '01'],
                        ['softhsm2-util', '--init-token', '--free', '--label', 'spare', '--pin', '4711', '--so-pin', '5678']):
            subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        self.found(self.token)
        registrar = net.profile(AGENCY, 'registrar')
        for file in registrar.parent.glob('signer.*'):
            file.unlink()
        whole = self.token.replace('?', ';object=signer?')
        net.must('signer', 'new', '--country', 'TH', '--profile', registrar, '--token', whole)

        def sign(uri, engine=''):
            registrar.with_name('signer.key').write_text(uri + '\n')
            settings.write_text('openssl_conf = init\n[init]\nengines = engines\n[engines]\ncard = card\n'
                                f'[card]\nengine_id = pkcs11\ninit = 0\n{engine}')
            return symbolon('network', 'renew', registrar.with_name('signer.crt'), '--request',
                            env={'OPENSSL_CONF': str(settings)})

        self.assertEqual(sign(f'pkcs11:object=signer?pin-source=file:{self.pin}').code, 0)
        without_pin = 'pkcs11:token=registry;object=signer'
        self.assertIn('needs a PIN', sign(without_pin).out)
        self.assertEqual(sign(without_pin, 'PIN = 4711\n').code, 0)
        (net.folder / 'broken').touch()  # Only the module that the settings name fails now.
        self.assertIn('token_failed', sign(without_pin, f'PIN = 4711\nMODULE_PATH = {BIN.parent}/lib/libsmall_token.so\n').out)

    def test_a_wrong_token_is_named_without_its_pin_and_leaves_nothing(self):
        for token, words in [('pkcs11:token=registry?pin-value=secret99', 'PIN is incorrect'),
                             ('pkcs11:token=other?pin-value=secret99', 'no PKCS #11 token fits'),
                             ('pkcs11:token=registry', 'needs a PIN'), ('/dev/hsm', 'no PKCS #11 URI')]:
            done = self.prepare(token)
            self.assertIn(words, done.json['error']['message'])
            self.assertNotIn('secret99', done.out + done.err)
            self.assertFalse((self.net.path / AGENCY).exists())


if __name__ == '__main__':
    unittest.main(verbosity=2)
