"""An agency moves to its state's own certificate authority, which the openssl command plays (docs/operating/authorities.md)."""
import json
import shutil
import signal
import ssl
import subprocess
import threading
import unittest

from certificate_test import shown_at
from mirror_test import Mirror
from network import BIN, THREE_NODES, Network, symbolon, wait_until, write_births
from web_test import free_port

THA, PHL, UNHCR, KEN = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG', 'KEN-CRS'
RSA, EC = ['rsa:2048'], ['ec', '-pkeyopt', 'ec_paramgen_curve:P-384']


def openssl(*arguments):
    subprocess.run(['openssl', *map(str, arguments)], capture_output=True, check=True)


def issuing_authority(folder, kind):
    """ca.crt, ca.key and chain.pem of an intermediate authority. The chain begins with the national root."""
    folder.mkdir()
    new = ('req', '-x509', '-nodes', '-days', 400, '-newkey', *kind)
    openssl(*new, '-subj', f'/CN={folder.name} root', '-keyout', folder / 'root.key', '-out', folder / 'root.crt')
    openssl(*new, '-subj', f'/CN={folder.name} issuing', '-keyout', folder / 'ca.key', '-out', folder / 'ca.crt',
            '-CA', folder / 'root.crt', '-CAkey', folder / 'root.key')
    (folder / 'chain.pem').write_text((folder / 'root.crt').read_text() + (folder / 'ca.crt').read_text())
    return folder


def answer(authority, request, chain=''):
    """Puts the authority's answer to a signing request in the place of the certificate."""
    new = request.with_suffix('.new')
    openssl('x509', '-req', '-in', request, '-copy_extensions', 'copy', '-days', 200, '-out', new,
            '-CA', authority / 'ca.crt', '-CAkey', authority / 'ca.key')
    new.write_text(new.read_text() + chain)
    new.replace(request.with_suffix('.crt'))


class AuthorityTest(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(THREE_NODES, up=False))
        self.web = free_port()
        with open(self.net.path / THA / 'node' / 'node.toml', 'a', encoding='utf-8') as config:
            config.write(f'\n[http]\nlisten = "127.0.0.1:{self.web}"\n')

    def decide(self, *what, proposal=None):
        operator = self.net.profile(PHL, 'operator')
        file, says = proposal or self.net.folder / 'proposal', ''
        if not proposal:
            says = self.net.must('member', 'propose', *what, '--profile', operator, '--out', file)['says']
        for agency in THA, PHL:
            self.net.must('member', 'sign', file, '--yes', '--steward', self.net.path / agency / 'steward' / 'steward.toml')
        self.net.must('member', 'submit', file, '--profile', operator)
        return says

    def warnings(self, agency):
        found = self.net.status(agency, f'{agency}-1').get('warnings', [{'what': 'no answer'}])
        return ' '.join(warning['what'] for warning in found)

    def wait_until_well(self, *agencies):
        for agency in agencies:
            wait_until(lambda a=agency: not self.warnings(a), lambda a=agency: f'{a} to be well: {self.warnings(a)}')

    def wait_until_shown(self, agency, node):
        listen = next(line for line in (node / 'node.toml').read_text().splitlines() if line.startswith('listen'))
        port = int(listen.strip('"').rpartition(':')[2])
        first = (node / 'tls.crt').read_text().partition('-----END')[0] + '-----END CERTIFICATE-----'
        wait_until(lambda: shown_at(port, self.net.path / PHL / 'operator') == ssl.PEM_cert_to_DER_cert(first),
                   f'{agency} to show its new certificate')

    def verify(self, paper):
        return symbolon('verify', paper, '--profile', self.net.profile(PHL, 'verifier')).json['reason']

    def document(self, record):
        """With a status list that the same signer has signed."""
        registrar, file = self.net.profile(THA, 'registrar'), self.net.folder / f'{record}.document'
        self.net.must('records', 'export', f'98{record:010}', '--as', 'sd-jwt', '--out', file, '--profile', registrar)
        self.net.must('signer', 'lists', '--profile', registrar)
        return file

    def test_agencies_change_their_authorities_under_load(self):
        net = self.net
        registrar = net.profile(THA, 'registrar')
        registrar.write_text(f'status_lists = "http://127.0.0.1:{self.web}/statuslists"\n' + registrar.read_text())
        net.must('network', 'up', net.path)
        joined = net.must('network', 'add-agency', net.path, '--id', KEN, '--name', 'Civil Registration', '--issues', 'birth')
        self.decide(proposal=joined['proposal'])
        net.settle()
        added = net.must('network', 'add-node', net.path, '--agency', KEN)
        net.must('network', 'up', net.path)
        self.decide(proposal=added['proposal'])
        net.settle()
        net.must('member', 'list', '--profile', net.profile(KEN, 'operator'))  # learns of its node
        nodes = {THA: 'node', PHL: 'node', UNHCR: 'node', KEN: f'node-{added["number"]}'}
        processes = {agency: net.pids(agency, node) for agency, node in nodes.items()}
        self.assertEqual(net.publish(THA, *write_births(net.folder, 2)).code, 0)
        net.must('signer', 'new', '--profile', registrar, '--country', 'TH')
        old_document = self.document(1)

        done, results = threading.Event(), {THA: [], KEN: []}

        def publish(agency):
            (net.folder / agency).mkdir()
            while not done.is_set():
                results[agency].append(net.publish(agency, *write_births(net.folder / agency, 1, 10 + len(results[agency]))))

        def wait_for_load():
            before = {agency: len(published) for agency, published in results.items()}
            wait_until(lambda: all(len(results[agency]) > count + 1 for agency, count in before.items()), 'more records')

        thai, kenyan = issuing_authority(net.folder / 'Thai', RSA), issuing_authority(net.folder / 'Kenyan', EC)
        threads = [threading.Thread(target=publish, args=[agency]) for agency in results]
        for thread in threads:
            thread.start()
        try:
            # Thailand's authority keeps its key. The node gets its answer early, with the chain; the clients without.
            net.must('network', 'renew', '--request', *(net.path / THA).glob('*/tls.crt'),
                     registrar.with_name('signer.crt'))
            answer(thai, net.path / THA / 'node' / 'tls.csr', (thai / 'ca.crt').read_text() + (thai / 'root.crt').read_text())
            wait_until(lambda: 'cannot be used' in self.warnings(THA), 'the node to wait for the decision')
            self.assertIn('within 30 days', self.decide('agency', THA, '--authority', thai / 'chain.pem'))
            net.settle()
            self.wait_until_shown(THA, net.path / THA / 'node')
            wait_for_load()  # with certificates of the former authority
            wait_until(lambda: 'counts until' in symbolon('status', 0, '--profile', net.profile(THA, 'verifier')).err,
                       'a client to warn of its certificate')
            for role in 'registrar', 'verifier', 'auditor', 'operator':
                answer(thai, net.path / THA / role / 'tls.csr')

            self.decide('agency', KEN, '--authority', kenyan / 'ca.crt')
            net.settle()
            wait_until(lambda: 'former authority' in self.warnings(KEN), 'the node to ask for a new certificate')
            net.must('network', 'renew', '--new-authority', kenyan, *(net.path / KEN).glob('*/tls.crt'))
            self.wait_until_shown(KEN, net.path / KEN / nodes[KEN])
            wait_for_load()
        finally:
            done.set()
            for thread in threads:
                thread.join()
        published = results[THA] + results[KEN]
        self.assertEqual([result.out + result.err for result in published if result.code != 0], [])
        self.assertEqual({agency: net.pids(agency, node) for agency, node in nodes.items()}, processes)

        # Every link from and to these two is made anew.
        for agency in THA, KEN:
            net.kill(agency, nodes[agency])
        net.must('network', 'up', net.path)
        self.wait_until_well(*nodes)
        for agency in nodes:
            wait_until(lambda a=agency: net.status(a, f'{a}-1').get('attestations') == 2 + len(published), 'all records')
        self.assertEqual(net.audit().code, 0)

        answer(thai, registrar.with_name('signer.csr'))
        self.assertEqual([self.verify(old_document), self.verify(self.document(2))], ['accepted', 'accepted'])
        net.must('member', 'trust', '--profile', registrar, '--out', net.folder / 'trust.json', '--list', net.folder / 'issuers')
        listed = {issuer['iss']: issuer for issuer in json.loads((net.folder / 'issuers.json').read_text())['issuers']}
        self.assertEqual(len(listed[THA]['former_certificates']), 1)

    def test_a_stolen_authority_ends_at_once_and_who_was_away_catches_up(self):
        net, own = self.net, self.net.path / THA
        with open(own / 'node' / 'node.toml', 'a', encoding='utf-8') as config:
            config.write('certificate = "tls.crt"\nprivate_key = "tls.key"\n')
        registrar = net.profile(THA, 'registrar')
        registrar.write_text(f'status_lists = "https://localhost:{self.web}/statuslists"\n' + registrar.read_text())
        net.must('network', 'renew', own / 'node' / 'tls.crt', '--name', 'localhost')
        net.must('network', 'up', net.path)
        mirror = Mirror(net, 'THA-DOPA-MIRROR', f'https://localhost:{self.web}')  # does not run yet
        post = mirror.profile('verifier')
        self.assertEqual(net.publish(THA, *write_births(net.folder, 1)).code, 0)
        net.must('signer', 'new', '--profile', registrar, '--country', 'TH')
        document, paper = self.document(1), net.present(THA, '980000000001')
        scanner = self.enterContext(subprocess.Popen(
            [BIN / 'symbolon', '--json', 'verify', '-', '--profile', net.profile(THA, 'verifier')],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True))

        def scan():
            print(paper.read_text().strip(), file=scanner.stdin, flush=True)
            return json.loads(scanner.stdout.readline())

        self.assertTrue(scan()['verified'])

        self.decide('agency', PHL, '--name', 'PSA')  # the first decision about an agency needs all voters
        net.kill(UNHCR)
        thai = issuing_authority(net.folder / 'Thai', EC)
        self.assertIn('taken for stolen', self.decide('agency', THA, '--authority', thai / 'ca.crt', '--suspend'))
        self.decide('agency', THA, '--reinstate')
        self.assertEqual(self.verify(document), 'key_not_valid')
        wait_until(lambda: 'does not accept' in symbolon('node', 'status', '--profile', net.profile(THA, 'operator')).out,
                   'the node to refuse the old certificate')
        net.must('network', 'renew', '--new-authority', thai, *own.glob('*/tls.crt'))

        # Only the changed node is left to tell the one that was away. Without its vote nothing is signed.
        net.kill(PHL)
        net.kill(THA)
        nodes = [subprocess.Popen([BIN / 'symbolond', '--config', net.path / agency / 'node' / 'node.toml'],
                                  stderr=subprocess.DEVNULL) for agency in (THA, UNHCR)]
        for node in nodes:
            self.addCleanup(node.wait)
            self.addCleanup(node.kill)
        wait_until(lambda: net.status(UNHCR, 'THA-DOPA-1').get('node') == 'THA-DOPA-1', 'a client that was away to be answered')
        wait_until(lambda: net.status(UNHCR).get('registry_version') == 3, 'the node that was away to catch up')
        wait_until(lambda: scan().get('verified'), 'the running client to connect with its new certificate')

        # A mirror that knows only the genesis, and a post that knows no more and reaches nothing else.
        with mirror:
            wait_until(lambda: symbolon('verify', paper, '--profile', post).code == 0 and mirror.size() > 0, 'the mirror to read')
            size = net.status(THA)['head_size']
            wait_until(lambda: mirror.size() >= size, 'the mirror to have all')
            for node in nodes:
                node.send_signal(signal.SIGKILL)
                node.wait()
            post.with_name('client.toml.members').unlink()
            self.assertTrue(net.must('verify', paper, '--profile', post)['verified'])

    def test_what_is_no_authority_or_not_the_agencys_changes_nothing(self):
        net, own = self.net, self.net.path / THA
        net.must('network', 'up', net.path)
        thai, other = issuing_authority(net.folder / 'Thai', EC), issuing_authority(net.folder / 'Other', EC)
        weak = issuing_authority(net.folder / 'Weak', ['rsa:1024'])
        (thai / 'two.pem').write_text((thai / 'ca.crt').read_text() + (other / 'ca.crt').read_text())
        for file, words in ((own / 'node' / 'tls.crt', 'not the certificate of an authority'), (weak / 'ca.crt', 'too weak'),
                            (thai / 'two.pem', 'not one chain'), (thai / 'ca.key', 'no X.509 certificate')):
            refused = symbolon('member', 'propose', 'agency', THA, '--authority', file, '--out', net.folder / 'proposal',
                               '--profile', net.profile(THA, 'operator'))
            self.assertIn(words, refused.json['error']['message'])
        self.assertFalse((net.folder / 'proposal').exists())

        foreign = net.path / PHL / 'node' / 'tls.crt'
        before = foreign.read_text()
        shutil.copy(thai / 'ca.key', other / 'ca.key')
        shutil.copy(own / 'node' / 'tls.key', own / 'auditor' / 'tls.key')
        for arguments, words in (([foreign, '--new-authority', thai, '--authority', own / 'authority'], 'has not issued it'),
                                 ([foreign, '--new-authority', other], 'does not belong'),
                                 ([own / 'auditor' / 'tls.crt', '--request'], 'does not belong')):
            self.assertIn(words, symbolon('network', 'renew', *arguments).json['error']['message'])
        self.assertEqual(foreign.read_text(), before)


if __name__ == '__main__':
    unittest.main()
