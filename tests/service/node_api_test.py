"""docs/reference/node-api.md is true of a running node: its example, and its table of roles."""
import base64
import json
import os
import pathlib
import re
import subprocess
import unittest

import buf
from network import ONE_NODE, ROOT, WAIT, Network

PAGE = (ROOT / 'docs/reference/node-api.md').read_text(encoding='utf-8')
CLIENTS = {'registrar', 'verifier', 'auditor', 'operator'}
GROUPS = {'client': CLIENTS, 'member': CLIENTS | {'node'}}
TWO_NODES = ONE_NODE + '''
[[agency]]
id = "PHL-PSA"
name = "Philippine Statistics Authority"
issues = ["birth"]
clients = ["verifier", "operator"]
'''


def block(language: str) -> str:
    return ''.join(re.findall(rf'```{language}\n(.*?)```', PAGE, re.S))


class NodeApi(unittest.TestCase):
    net: Network
    address: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.net = cls.enterClassContext(Network(TWO_NODES))
        nodes = cls.net.must('member', 'list', '--profile', cls.net.profile('THA-DOPA', 'verifier'))['nodes']
        cls.address = next(node['address'] for node in nodes if node['name'] == 'THA-DOPA-1')

    def call(self, client: pathlib.Path, method: str, *options: str) -> subprocess.CompletedProcess[str]:
        tls = ['--cacert', f'{self.net.path}/THA-DOPA/authority/ca.crt', '--servername', 'tha-dopa-1.node.symbolon',
               '--cert', f'{client}/tls.crt', '--key', f'{client}/tls.key']
        return buf.curl(*tls, f'https://{self.address}/{method}', *options)

    def test_the_lines_of_the_page_print_what_it_shows(self) -> None:
        (self.net.folder / 'net').symlink_to(self.net.path)
        (self.net.folder / 'proto').symlink_to(ROOT / 'proto')
        done = subprocess.run(['bash', '-euo', 'pipefail', '-c', block('sh')], cwd=self.net.folder, capture_output=True,
                              text=True, env={**os.environ, 'PATH': buf.PATH}, timeout=WAIT, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        shown = block('text').splitlines()
        self.assertTrue(shown)
        self.assertEqual([line for line in shown if line not in done.stdout.splitlines()], [], done.stdout)

    def test_the_table_of_roles_has_every_call_and_who_is_let_in(self) -> None:
        table = {}
        for service, calls, who in re.findall(r'^\| `(\w+)` \| (`.*`) \| ([a-z, ]+) \|$', PAGE, re.M):
            roles = {role for word in who.split(', ') for role in GROUPS.get(word, {word})} - {'unregistered'}
            table.update({f'{service}/{call}': roles for call in re.findall(r'`(\w+)`', calls)})
        agency = self.net.path / 'THA-DOPA'
        listed = self.call(agency / 'verifier', '', '--list-methods').stdout
        self.assertIn('grpc.health.v1.Health/Check', listed.split())
        offered = {method.removeprefix('symbolon.v1.') for method in listed.split() if method.startswith('symbolon.')}
        self.assertEqual(set(table), offered)
        # A refusal names all roles that are let in.
        for call, roles in table.items():
            if others := GROUPS['member'] - roles:
                refusal = self.call(agency / min(others), f'symbolon.v1.{call}').stderr
                named = re.findall(r'needs the role (.*);', refusal)
                self.assertEqual([set(text.split(' or ')) for text in named], [roles], call)

    def test_reflection_has_the_comments(self) -> None:
        # On the wire, the project's own messages are those of gRPC's reflection.
        schema = self.net.folder / 'reflection.proto'
        messages = (ROOT / 'proto/reflection.proto').read_text().replace('symbolon.reflection;', 'grpc.reflection.v1;')
        service = 'service ServerReflection { rpc ServerReflectionInfo(stream Request) returns (stream Reply); }'
        schema.write_text(messages + service)
        reply = self.call(self.net.path / 'THA-DOPA' / 'verifier', 'grpc.reflection.v1.ServerReflection/ServerReflectionInfo',
                          '--schema', str(schema), '-d', '{"file_containing_symbol": "symbolon.v1.Verification"}')
        described = base64.b64decode(json.loads(reply.stdout)['files']['descriptors'][0])
        self.assertIn(b'A status alone proves nothing about a paper', described)

    def test_a_certificate_that_is_not_registered_gets_no_reflection(self) -> None:
        stranger, authority = self.net.folder / 'stranger', self.net.path / 'THA-DOPA' / 'authority'
        stranger.mkdir()
        subprocess.run(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-noenc',
                        '-subj', '/CN=x', '-CA', authority / 'ca.crt', '-CAkey', authority / 'ca.key',
                        '-keyout', stranger / 'tls.key', '-out', stranger / 'tls.crt'], capture_output=True, check=True)
        done = self.call(stranger, '', '--list-services')
        self.assertEqual(done.stdout, '')
        self.assertIn('is not registered', done.stderr)


if __name__ == '__main__':
    unittest.main()
