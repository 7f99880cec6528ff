"""Certificates are renewed through a node, by one command on the authority's machine."""
import os
import shutil
import subprocess
import tempfile
import unittest

from mirror_test import Mirror
from network import ONE_NODE, Clock, Network, symbolon, wait_until
from web_test import open_web_port

THA = 'THA-DOPA'


class Renewal(unittest.TestCase):
    def setUp(self):
        self.clock = self.enterContext(Clock(self.enterContext(tempfile.NamedTemporaryFile()).name))
        self.net = net = self.enterContext(Network(ONE_NODE, up=False))
        self.web = open_web_port(net)
        self.posts = {name: net.folder / name for name in ('mae-sot', 'stolen')}
        for name, post in self.posts.items():
            request = net.must('client', 'request', '--agency', THA, '--role', 'verifier', '--name', name, '--genesis',
                               net.path / 'genesis',
                               '--out', post)['request']
            net.must('client', 'add', net.path, request, '--agency', THA, '--role', 'verifier')
            shutil.copy(net.path / THA / 'clients' / 'certificates' / f'{name}.crt', post / 'tls.crt')
        # The authority's machine has no folder of the node.
        self.authority = net.folder / 'authority-machine'
        shutil.copytree(net.path, self.authority, ignore=shutil.ignore_patterns('node'))

    def contact(self, post):
        return symbolon('member', 'list', '--profile', self.posts[post] / 'client.toml')

    def renew_all(self, **keywords):
        return symbolon('network', 'renew-all', self.authority, '--agency', THA, **keywords)

    def go_to(self, day):
        self.clock.set(day)
        wait_until(lambda: not symbolon('doctor', '--profile',
                                        self.authority / THA / 'operator' / 'client.toml').out.count('wrong_clock'), 'a new head')

    @unittest.skipUnless(os.geteuid() == 0, 'needs root')
    def test_root_leaves_all_files_to_the_owner(self):
        self.go_to(700)
        self.contact('mae-sot')
        self.net.folder.chmod(0o711)
        for file in [self.authority, *self.authority.rglob('*')]:
            shutil.chown(file, 'nobody')
        done = self.renew_all()
        self.assertEqual(done.code, 0, done.out)
        self.assertIn('mae-sot', [one['whose'] for one in done.json['renewed']])
        self.assertEqual([file for file in self.authority.rglob('*') if file.owner() != 'nobody'], [])

    def test_with_the_key_of_the_authority(self):
        net = self.net
        self.assertEqual(self.renew_all().json['renewed'], [])
        self.go_to(700)
        self.assertEqual([self.contact(post).err for post in self.posts], ['', ''])
        net.must('client', 'revoke', self.authority, 'stolen', '--agency', THA)
        before = (self.posts['stolen'] / 'tls.crt').read_text()
        self.assertIn('set the clock', self.renew_all(env=Clock(net.folder / 'wrong', days=701).env).json['error']['message'])
        done = self.renew_all()
        self.assertEqual(done.code, 0, done.out)
        self.assertEqual(sorted(one['whose'] for one in done.json['renewed'] if '/' not in one['whose']),
                         ['THA-DOPA-1', 'mae-sot'])
        self.assertIn('is renewed for 82', self.contact('mae-sot').err)
        self.assertGreater(self.contact('stolen').code, 0)
        self.assertEqual((self.posts['stolen'] / 'tls.crt').read_text(), before)
        listed = {client['name']: client for client in net.must('client', 'list', self.authority, '--agency', THA)['clients']}
        self.assertGreater(listed['mae-sot']['expires'], listed['stolen']['expires'])

        self.clock.set(900)
        net.kill(THA)
        net.start(THA)
        wait_until(lambda: self.contact('mae-sot').code == 0, lambda: self.contact('mae-sot').out)

    def test_the_operators_own_certificate_has_expired(self):
        own = self.authority / THA / 'operator' / 'tls.crt'
        before = own.read_text()
        self.assertEqual(self.renew_all(env=Clock(self.net.folder / 'wrong', days=900).env).code, 3)
        self.assertEqual(own.read_text(), before, 'a wrong clock changes nothing')
        self.go_to(800)
        self.net.must('network', 'renew', self.net.path / THA / 'node' / 'tls.crt')
        self.clock.set(830)
        self.net.kill(THA)
        self.net.start(THA)
        wait_until(lambda: self.renew_all().code == 0, lambda: self.renew_all().out)
        self.assertNotEqual(own.read_text(), before)

        # One that was made without a lifetime.
        issuer = self.authority / THA / 'authority'
        request = self.net.must('network', 'renew', own, '--request')['requests'][0]['request']
        subprocess.run(['openssl', 'x509', '-req', '-in', request, '-CA', issuer / 'ca.crt', '-CAkey', issuer / 'ca.key',
                        '-days', '0', '-out', own.with_name('zero.crt')], check=True, capture_output=True)
        files = self.net.must('network', 'renew', own, own.with_name('zero.crt'))['certificates']
        self.assertEqual(files[0]['valid_until'], files[1]['valid_until'])

    def test_a_mirror_and_its_client(self):
        with Mirror(self.net, 'MIRROR', self.web) as mirror:
            shutil.copytree(self.net.path / THA / 'MIRROR', self.authority / THA / 'MIRROR',
                            ignore=shutil.ignore_patterns('data'))
            mirror.put_clock_forward(700 * 86400)
            self.go_to(700)
            profile = self.posts['mae-sot'] / 'client.toml'
            profile.write_text(f'node = "MIRROR"\nmirror = "{mirror.address}"\n' + profile.read_text())
            wait_until(lambda: self.contact('mae-sot').err == '', 'the mirror to serve')
            self.assertIn('mae-sot', [one['whose'] for one in self.renew_all().json['renewed']])
            self.assertIn('is renewed', self.contact('mae-sot').err)
            self.assertTrue((self.net.path / THA / 'MIRROR' / 'data' / 'tls.crt').exists())

    def test_with_an_authority_elsewhere(self):
        (self.authority / THA / 'authority' / 'ca.key').unlink()
        self.go_to(780)
        self.assertIn('expires in 4', self.contact('mae-sot').err)
        waits = self.renew_all()
        self.assertEqual((waits.code, len(waits.json['requests']), waits.json['renewed']), (1, 6, []))  # roles, node, post
        issuer = self.net.path / THA / 'authority'
        for request in waits.json['requests']:
            subprocess.run(['openssl', 'x509', '-req', '-in', request, '-CA', issuer / 'ca.crt', '-CAkey', issuer / 'ca.key',
                            '-days', '400',
                            '-copy_extensions', 'copy', '-out', request.removesuffix('csr') + 'crt'], check=True,
                           capture_output=True)
        done = self.renew_all()
        self.assertEqual((done.code, len(done.json['renewed'])), (0, 6), done.out)
        self.assertRegex(self.contact('mae-sot').err, 'is renewed for (399|400) days')
        self.assertEqual(list((self.authority / THA / 'renewals').iterdir()), [])


if __name__ == '__main__':
    unittest.main()
