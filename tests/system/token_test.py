"""A state whose batch, steward and node signing keys lie on a PKCS #11 token (SoftHSM2)."""
import os
import shutil
import socket
import subprocess
import unittest

from network import Network, symbolon, wait_for_text, wait_until, write_births

AGENCY = 'THA-DOPA'


class TokenTest(unittest.TestCase):
    def setUp(self):
        self.net = Network()
        self.addCleanup(self.net.__exit__)
        self.tokens, self.pin, settings = (self.net.folder / name for name in ('tokens', 'pin', 'softhsm2.conf'))
        self.tokens.mkdir()
        self.pin.write_text('4711\n')
        settings.write_text(f'directories.tokendir = {self.tokens}\n')
        os.environ['SOFTHSM2_CONF'] = str(settings)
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

    def test_all_signing_keys_work_from_the_token_and_none_is_in_a_file(self):
        net, own = self.net, self.net.path / AGENCY
        self.assertEqual(self.prepare(self.token).code, 0)
        net.must('network', 'found', net.path / f'{AGENCY}.founder', '--origin', 'example.org', '--out', net.folder / 'genesis')
        net.must('network', 'join', net.path, '--genesis', net.folder / 'genesis', '--yes')
        net.must('network', 'up', net.path)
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
