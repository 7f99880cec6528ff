"""Desk, service and wallet front as a service manager and a renewal hook meet them."""
import http.client
import json
import os
import re
import signal
import socket
import ssl
import subprocess
import unittest

from network import BIN, ONE_NODE, ROOT, WAIT, Network, start, symbolon, wait_for_text, wait_until


def shown_at(port):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.set_alpn_protocols(['h2'])
    with context.wrap_socket(socket.create_connection(('127.0.0.1', port), WAIT)) as connection:
        return ssl.DER_cert_to_PEM_cert(connection.getpeercert(binary_form=True))


def free_port():
    with socket.create_server(('127.0.0.1', 0)) as free:
        return free.getsockname()[1]


class UnitsTest(unittest.TestCase):
    def test_a_start_may_be_long_but_has_an_end(self):
        for unit in 'symbolon-node', 'symbolon.symbolon-desk', 'symbolon.symbolon-serve':
            self.assertIn('\nTimeoutStartSec=30min\n', (ROOT / f'debian/{unit}.service').read_text())

    def test_patronictl_has_the_certificate_that_the_sample_demands(self):
        sections = dict(re.findall(r'^(\w+):\n((?:  .*\n)+)', (ROOT / 'samples/patroni/config.yml').read_text(), re.M))
        for key in 'certfile', 'keyfile':
            self.assertIn(re.search(f'{key}: .*', sections['restapi'])[0], sections['ctl'])


class ServersTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(ONE_NODE))
        cls.folder, cls.profile = cls.net.folder, cls.net.profile('THA-DOPA', 'verifier')

    def issue(self, key):
        subprocess.run(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'group:P-256', '-nodes', '-subj', '/CN=web',
                        '-keyout', key, '-out', 'web.crt'], cwd=self.folder, check=True, capture_output=True)
        return (self.folder / 'web.crt').read_text()

    def start(self, command, *options):
        """Without a terminal. Returns when the server has reported that it is ready."""
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager, (self.folder / f'{command}.log').open('w') as log:
            manager.bind(str(self.folder / f'{command}.socket'))
            manager.settimeout(WAIT)
            server = self.enterContext(subprocess.Popen(
                [BIN / 'symbolon', command, *options, '--certificate', 'web.crt', '--private-key', 'web.key'], cwd=self.folder,
                stdout=log, stderr=log, start_new_session=True, env={**os.environ, 'NOTIFY_SOCKET': manager.getsockname()}))
            self.addCleanup(server.kill)
            self.assertEqual(manager.recv(100), b'READY=1')
        return server

    def test_a_certificate_is_renewed_while_they_run(self):
        first, ports, servers = self.issue('web.key'), [], {}

        def address():
            ports.append(free_port())
            return f'127.0.0.1:{ports[-1]}'

        servers['desk'] = self.start('desk', '--profile', self.profile, '--no-browser', '--listen', address())
        servers['serve'] = self.start('serve', '--profile', self.profile, '--token-file', 'tokens',
                                      '--http', address(), '--grpc', address())
        servers['wallet-front'] = self.start('wallet-front', '--url', 'https://wallet.example', '--token-file', 'tokens',
                                             '--listen', address())
        self.assertEqual(set(map(shown_at, ports)), {first})

        second = self.issue('next.key')
        for name, server in servers.items():
            server.send_signal(signal.SIGHUP)
            wait_for_text((self.folder / f'{name}.log').read_text, 'renewing the TLS certificate has failed: web.crt')
        self.assertEqual(set(map(shown_at, ports)), {first}, 'until the key has come too')

        (self.folder / 'next.key').replace(self.folder / 'web.key')
        wait_until(lambda: set(map(shown_at, ports)) == {second}, 'the new certificate')
        for server in servers.values():
            server.terminate()
        self.assertEqual([server.wait(WAIT) for server in servers.values()], [0, 0, 0])

    def test_only_a_training_desk_is_published_without_tls_and_it_needs_its_key(self):
        port = free_port()
        command = ('desk', '--profile', self.profile, '--no-browser', '--listen', f'0.0.0.0:{port}')
        self.assertIn('give it a certificate', symbolon(*command).json['error']['message'])

        desk = self.enterContext(start(*command, '--published-port', 9000))
        self.addCleanup(desk.terminate)
        address, key = json.loads(desk.stdout.readline())['address'].split('#')
        self.assertEqual(address, 'http://127.0.0.1:9000/')
        for given, status in ((key, 200), ('0' * 32, 401)):
            connection = http.client.HTTPConnection('127.0.0.1', port)
            self.addCleanup(connection.close)
            connection.request('POST', '/api/about', headers={'Authorization': f'Bearer {given}'})
            self.assertEqual(connection.getresponse().status, status)

        mark = self.net.path / 'genesis.training'
        self.addCleanup(mark.rename(self.folder / 'mark').rename, mark)
        self.assertIn('only for training networks', symbolon(*command, '--published-port', 9000).json['error']['message'])

    def test_a_desk_closes_with_its_terminal(self):
        window, terminal = os.openpty()
        command = ['setsid', '--ctty', BIN / 'symbolon', '--json', 'desk', '--profile', self.profile, '--no-browser']
        desk = self.enterContext(subprocess.Popen(command, stdin=terminal, stdout=subprocess.PIPE))
        self.addCleanup(desk.kill)
        os.close(terminal)
        self.assertTrue(json.loads(desk.stdout.readline())['ok'])
        os.close(window)
        self.assertEqual(desk.wait(WAIT), 0)


if __name__ == '__main__':
    unittest.main(verbosity=2)
