"""Certificates are renewed by one command, and no node is restarted for it."""
import http.client
import re
import socket
import ssl
import subprocess
import threading
import unittest

from network import BIN, ONE_NODE, Network, symbolon, wait_until
from web_test import free_port


def trusting_context(client=None):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if client:
        context.load_cert_chain(client / 'tls.crt', client / 'tls.key')
    return context


def shown_at(port, client):
    """The certificate that a new connection gets."""
    with socket.create_connection(('127.0.0.1', port)) as s, trusting_context(client).wrap_socket(s) as tls:
        return tls.getpeercert(binary_form=True)


class CertificateTest(unittest.TestCase):
    def test_a_running_node_shows_the_renewed_certificate_and_no_request_is_lost(self):
        with Network(ONE_NODE, up=False) as network:
            agency = network.path / 'THA-DOPA'
            node, operator = agency / 'node', agency / 'operator'
            web = free_port()
            with open(node / 'node.toml', 'a', encoding='utf-8') as config:
                config.write(f'\n[http]\nlisten = "127.0.0.1:{web}"\ncertificate = "tls.crt"\nprivate_key = "tls.key"\n')
            network.must('network', 'up', network.path)
            grpc = int(re.search(r'listen = "127.0.0.1:(\d+)"', (node / 'node.toml').read_text()).group(1))

            wait_until(lambda: symbolon('node', 'status', '--profile', operator / 'client.toml').code == 0, 'the node is well')
            processes = network.pids('THA-DOPA')
            done, lost = threading.Event(), []

            def ask_on_new_connections():
                while not done.is_set():
                    status = symbolon('node', 'status', '--profile', operator / 'client.toml')
                    if status.code != 0:
                        lost.append(status.out)

            def ask_on_one_connection():
                connection = http.client.HTTPSConnection('127.0.0.1', web, context=trusting_context())
                connection.connect()
                connection.auto_open = False
                while not done.is_set():
                    connection.request('GET', '/health')
                    answer = connection.getresponse()
                    if answer.status != 200 or answer.read() != b'well\n':
                        lost.append(answer.status)

            threads = [threading.Thread(target=f) for f in (ask_on_new_connections, ask_on_one_connection)]
            for thread in threads:
                thread.start()
            try:
                network.must('network', 'renew', *agency.glob('*/tls.crt'))
                renewed = ssl.PEM_cert_to_DER_cert((node / 'tls.crt').read_text())
                for port in (grpc, web):
                    wait_until(lambda port=port: shown_at(port, operator) == renewed, 'the renewed certificate is shown')
            finally:
                done.set()
                for thread in threads:
                    thread.join()
            self.assertEqual(lost, [])
            self.assertEqual(network.pids('THA-DOPA'), processes)

    def test_a_node_with_a_wrong_name_does_not_start_and_says_what_helps(self):
        with Network(ONE_NODE, up=False) as network:
            node, authority = network.path / 'THA-DOPA' / 'node', network.path / 'THA-DOPA' / 'authority'
            request = subprocess.run(['openssl', 'req', '-new', '-key', node / 'tls.key', '-subj', '/CN=other'],
                                     capture_output=True, check=True).stdout
            subprocess.run(['openssl', 'x509', '-req', '-CA', authority / 'ca.crt', '-CAkey', authority / 'ca.key',
                            '-out', node / 'tls.crt'], input=request, capture_output=True, check=True)
            start = subprocess.run([BIN / 'symbolond', '--config', node / 'node.toml'], capture_output=True, text=True,
                                   check=False)
            self.assertEqual(start.returncode, 2)
            self.assertIn('the name tha-dopa-1.node.symbolon', start.stderr)
            network.must(*re.search(r'symbolon (network renew [^"]*)', start.stderr).group(1).split())
            network.must('network', 'up', network.path)


if __name__ == '__main__':
    unittest.main()
