"""The nodes of two builds form one network, and open each other's data. SYMBOLON_BIN and SYMBOLON_OTHER_BIN name the programs."""
import os
import pathlib
import signal
import socket
import ssl
import subprocess
import tomllib
import unittest

from network import BIN, RECOMMENDED, Network, wait_until, write_births

CURRENT, DEBIAN = BIN, pathlib.Path(os.environ['SYMBOLON_OTHER_BIN'])
ROWS, ROUNDS = 2000, 6  # Each round leaves a table in every family, and RocksDB compacts four.


class TwoBuilds(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(RECOMMENDED, up=False))
        self.builds = {'THA-DOPA': CURRENT, 'UNHCR-REG': CURRENT, 'PHL-PSA': DEBIAN, 'KEN-CRS': DEBIAN}
        self.attestations = 0
        for agency in self.builds:
            self.start(agency, '--create')

    def start(self, agency, *more):
        folder = self.net.path / agency / 'node'
        with (folder / 'symbolond.log').open('a') as log:
            subprocess.run(['setsid', '--fork', self.builds[agency] / 'symbolond', '--config', folder / 'node.toml', *more],
                           stdout=log, stderr=log, check=True)
        wait_until(lambda: 'head_size' in self.net.status(agency), lambda: (folder / 'symbolond.log').read_text())

    def restart(self, agency):
        os.kill(*self.net.pids(agency), signal.SIGTERM)
        wait_until(lambda: not self.net.pids(agency), f'{agency} to stop')
        self.start(agency)

    def publish(self, agency, programs):
        table, mapping = write_births(self.net.folder, ROWS, self.attestations + 1)
        registrar = self.net.profile(agency, 'registrar')
        self.net.must('publish', table, '--mapping', mapping, '--profile', registrar, programs=programs)
        self.attestations += ROWS
        self.net.settle()

    def tables(self):
        return set((self.net.path / 'THA-DOPA/node').rglob('*.sst'))

    def test_each_build_goes_on_with_the_data_of_the_other(self):
        written = set()
        for turn in range(ROUNDS):
            # Each build's client asks the nodes of both.
            self.publish(('THA-DOPA', 'PHL-PSA')[turn % 2], (CURRENT, DEBIAN)[turn // 2 % 2])
            self.restart('THA-DOPA')
            written |= self.tables()
        wait_until(lambda: written - self.tables(), 'a compaction')
        self.publish('THA-DOPA', CURRENT)  # This is only in the write-ahead logs.

        for agency in self.builds:
            self.net.kill(agency)
        self.builds = {agency: DEBIAN if build == CURRENT else CURRENT for agency, build in self.builds.items()}
        for agency in self.builds:
            self.start(agency)
        self.publish('PHL-PSA', CURRENT)
        audits = [self.net.must('audit', '--full', '--profile', self.net.profile(agency, 'auditor'), programs=programs)
                  for agency in self.builds for programs in (CURRENT, DEBIAN)]
        self.assertEqual({audit['attestations'] for audit in audits}, {self.attestations})
        self.assertEqual(len({audit['status_root'] for audit in audits}), 1)

    def test_a_client_without_a_certificate_gets_no_byte(self):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        context.set_alpn_protocols(['h2'])

        def greeting(agency):
            settings = tomllib.loads((self.net.path / agency / 'node/node.toml').read_text())
            with socket.create_connection(('127.0.0.1', int(settings['listen'].rpartition(':')[2])), timeout=60) as plain:
                try:
                    with context.wrap_socket(plain) as tls:
                        return tls.recv(1)
                except (ssl.SSLError, ConnectionResetError):
                    return b''
        self.assertEqual({greeting(agency) for agency in self.builds}, {b''})
        # With a certificate, the same call gets the first frame of HTTP/2.
        verifier = self.net.path / 'THA-DOPA/verifier'
        context.load_cert_chain(verifier / 'tls.crt', verifier / 'tls.key')
        self.assertNotIn(b'', [greeting(agency) for agency in self.builds])


if __name__ == '__main__':
    unittest.main()
