"""Types the pages that need root and several machines, with their own host names, ports and paths. It needs root.

A machine is a mount namespace with its own /etc, /var/lib and home. It has no package manager and no systemd: tests/package tries
those. Python does what a page says in words, such as sending a file to another state.
"""
import contextlib
import json
import os
import pathlib
import pty
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import unittest

from network import BIN, ROOT, SAMPLES, WAIT, kill, running_nodes, wait_until
from pages import fenced, kill_group, missing, script
from patroni_test import Patroni

PASSWORD = 'the words of an operator'
ANSWERS = {rb'Type yes to go on:\S*\s*$': 'yes', rb'(Passphrase of the \w+|for new role|Enter it again): $': PASSWORD}
STATES = {'THA-DOPA': 'node.dopa.example', 'PHL-PSA': 'node.psa.example', 'BGD-ORG': 'node.org.example',
          'VNM-XNC': 'node.xnc.example', 'KEN-CRS': 'node.crs.example'}
HOSTS = {name: f'127.0.0.{n}' for n, name in enumerate(['localhost', *STATES.values(), 'mirror.dopa.example'], 1)}
ENTER = '''for folder in /etc /var/lib; do
  mount -t overlay overlay -o lowerdir=$HOME/root$folder:$folder $folder
  mount --bind $HOME/root$folder/symbolon $folder/symbolon
done
mount -t tmpfs tmpfs /run
sudo() { if [ "$1" = -u ]; then setpriv --reuid "$2" --regid "$2" --init-groups "${@:3}"; else "$@"; fi; }
. ~/shell-state
'''
LEAVE = '\n{ declare -px; echo "cd ${PWD@Q}"; } > ~/shell-state'
START_NODE = re.search('^ExecStart=/usr/bin/(.*)', (ROOT / 'debian/symbolon-node.service').read_text(), re.M)[1]


def blocks(page):
    return [text for language, text in fenced(f'docs/operating/{page}.md') if language in ('sh', 'shell')]


def commands(page):
    return ''.join(blocks(page)).replace('\\\n', '').splitlines()


def listens(host, port):
    with socket.socket() as probe:
        return probe.connect_ex((HOSTS[host], port)) == 0


class Machine:
    """With a person at its terminal, who confirms and types passwords."""

    def __init__(self, test, agency, hosts=HOSTS):
        self.test, self.agency, self.said = test, agency, b''
        self.home, self.jobs = test.folder / agency, {}
        self.net, self.etc = self.home / 'net', self.home / 'root/etc'
        self.own = self.net / agency
        for folder in 'etc/symbolon', 'etc/ssl', 'var/lib/symbolon':
            (self.home / 'root' / folder).mkdir(parents=True)
        (self.etc / 'hosts').write_text(''.join(f'{address} {name}\n' for name, address in hosts.items()))
        (self.home / 'shell-state').touch()
        screen, self.terminal = pty.openpty()
        test.addCleanup(os.close, self.terminal)
        threading.Thread(target=self.answer, args=[screen], daemon=True).start()

    def answer(self, screen):
        with open(screen, 'r+b', buffering=0) as file, contextlib.suppress(OSError):
            unanswered = b''
            while text := file.read(4096):
                self.said, unanswered = self.said + text, unanswered[-100:] + text
                for question, answer in ANSWERS.items():
                    if re.search(question, unanswered):
                        unanswered = b''
                        file.write(f'{answer}\n'.encode())

    def type(self, *lines):
        """Returns the standard output. Each state puts in its own name and address."""
        typed = '\n'.join(lines).replace('THA-DOPA', self.agency).replace(STATES['THA-DOPA'], STATES[self.agency])
        environment = {'PATH': f'{BIN.resolve()}:{os.environ["PATH"]}', 'HOME': self.home, 'NET': self.net, 'SAMPLES': SAMPLES}
        with tempfile.TemporaryFile('a+', encoding='utf-8') as out:
            shell = subprocess.Popen(['unshare', '--mount', 'bash', '-euo', 'pipefail', '-c', ENTER + script(typed) + LEAVE],
                                     cwd=self.home, env=environment, stdin=self.terminal, stdout=out, stderr=self.terminal,
                                     start_new_session=True)
            self.test.addCleanup(kill_group, shell.pid)
            code = shell.wait(2 * WAIT)
            out.seek(0)
            printed = out.read()
        self.test.assertEqual(code, 0, f'{self.agency}: {typed}\n{printed}{self.said[-2000:].decode(errors="replace")}')
        return printed

    def start(self, command):
        """As a job, which outlives its shell."""
        self.jobs[command] = [int(self.type('set -m', f'{command} </dev/null &>>~/log &', 'echo $!'))]
        self.test.addCleanup(kill, self.jobs[command])

    def certify(self, file, host):
        self.type(f'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout {file}.key -out {file}.crt '
                  f'-subj /CN={host} -addext subjectAltName=DNS:{host} -addext basicConstraints=CA:false '
                  f'-CA {self.own}/authority/ca.crt -CAkey {self.own}/authority/ca.key')

    def open_http_port(self):
        host = STATES[self.agency]
        self.certify('/etc/symbolon/web', host)
        with (self.etc / 'symbolon/node.toml').open('a') as config:
            config.write(f'\n[http]\nlisten = "{HOSTS[host]}:4180"\ncertificate = "web.crt"\nprivate_key = "web.key"\n')

    def status(self):
        return json.loads(self.type('symbolon --json node status --profile $NET/THA-DOPA/operator/client.toml || true'))

    def wait_for_its_node(self):
        wait_until(lambda: self.status().get('head_size'), lambda: f'{self.status()}\n{(self.home / "log").read_text()[-2000:]}')


class Pages(unittest.TestCase):
    """Each page is unpacked into names, so a command that is added to it fails here until it is typed."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.addCleanup(lambda: kill([pid for pid, config in running_nodes().items() if config.is_relative_to(self.folder)]))

    def test_founding_and_nodes(self):
        *founders, newcomer = [Machine(self, agency) for agency in STATES]
        prepare, found, join, sign, submit, *admission = commands('founding')
        first = founders[0]
        for state in founders:
            state.type(prepare)
            shutil.copy(state.net / f'{state.agency}.founder', first.home)
        first.type(found)
        for state in founders:
            (state.home / 'genesis').write_bytes((first.home / 'genesis').read_bytes())
            state.type(join)
            state.open_http_port()
            state.start(START_NODE)
        for state in founders:
            state.wait_for_its_node()
            state.type('cd $NET/THA-DOPA/steward', sign)
            shutil.copy(state.net / f'{state.agency}.first.proposal', first.own / 'operator')
        first.type('cd ../operator', submit)
        self.assertEqual(first.status()['liars_tolerable'], 1)
        newcomer.type(prepare)
        self.admit(newcomer, founders, *admission)
        self.follow_nodes(first)

    def admit(self, newcomer, members, propose, join, sign, submit):
        member, *stewards = members
        shutil.copy(newcomer.net / 'KEN-CRS.founder', member.own / 'operator')
        member.type(propose)
        proposal = member.own / 'operator/ken.proposal'
        for file in proposal, member.home / 'genesis':
            shutil.copy(file, newcomer.home)
        newcomer.type(join)
        newcomer.start(START_NODE)
        for steward in stewards:
            copy = shutil.copy(proposal, steward.own / 'steward')
            steward.type(sign)
            shutil.copy(copy, proposal)
        member.type(submit)
        newcomer.wait_for_its_node()

    def import_an_export(self, machine, export, stop, take, start):
        self.assertEqual([stop, start], [f'sudo systemctl {verb} symbolon-node' for verb in ('stop', 'start')])
        machine.type('cd $NET/THA-DOPA', export.replace('/mnt/disk', '~/disk'))
        kill(machine.jobs[START_NODE])
        self.assertIn('the node has all', machine.type('cd', take.replace('/mnt/disk', '~/disk')))
        machine.start(START_NODE)
        machine.wait_for_its_node()

    def follow_nodes(self, machine):
        checksums, install, demo, backup, restore, add_node, add_mirror, run_mirror, *shipping = commands('nodes')
        self.assertTrue(install.startswith('sudo apt install '))
        machine.type('cd', 'echo package > one.deb', 'sha256sum one.deb > SHA256SUMS', checksums)
        self.assertIn('Everything held', machine.type('cd', demo))
        machine.type(backup, restore, 'cmp genesis NEW/genesis', 'diff -r THA-DOPA/steward NEW/THA-DOPA/steward')
        self.import_an_export(machine, *shipping)
        lines = re.findall(r'(?:node|mirror) = ".*?"', machine.type(add_mirror))
        machine.start(run_mirror)
        profile = machine.own / 'operator/client.toml'
        profile.write_text('\n'.join([*lines, profile.read_text()]))
        machine.wait_for_its_node()
        self.assertEqual(machine.status()['node'], 'THA-DOPA-MIRROR')
        machine.type('cd $NET/THA-DOPA', 'symbolon member lookup-keys --profile registrar --steward steward/steward.toml',
                     add_node)

    def test_national(self):
        create, migrate, offices, approvals, hand_over, servers, token, dump, merge = blocks('national')
        compare, revoke_lost = [block for block in blocks('vault-recovery') if 'records restore' in block]
        cluster = Patroni(self)
        subnet = pathlib.Path(cluster.folder, 'subnet').read_text().strip()
        machine = Machine(self, 'THA-DOPA', HOSTS | {f'db{n}.example': f'{subnet}.{n}' for n in (1, 2, 3)})
        shutil.copy(f'{cluster.folder}/ca.crt', machine.etc / 'ssl/vault-ca.crt')
        machine.type('symbolon network init --out $NET', 'symbolon network up $NET',
                     f"(umask 077; echo '*:*:vault:symbolon:{PASSWORD}' > ~/.pgpass)",
                     'symbolon network add-office $NET --agency THA-DOPA --name chiang-mai',
                     f'export PGHOST={cluster.folder}/{cluster.roles()[0]}', create, 'unset PGHOST')
        printed = machine.type('exec 2>&1', migrate, offices, approvals, hand_over, token)
        shown = ''.join(text for language, text in fenced('docs/operating/national.md') if language == 'text')
        self.assertEqual(missing(shown.splitlines(), printed), [])
        machine.type(compare, revoke_lost)
        machine.type(f'echo {PASSWORD} > passphrase', dump, 'pg_restore --list vault.dump', 'gpgconf --kill gpg-agent')
        machine.type('mv $NET/THA-DOPA/*chiang-mai* chiang-mai', 'cp $NET/genesis chiang-mai',
                     'sed -i s,../../genesis,genesis, chiang-mai/client.toml',
                     'symbolon publish $SAMPLES/births_bgd.csv --mapping $SAMPLES/births_bgd.mapping.toml '
                     '--profile chiang-mai/client.toml', merge)
        machine.certify('desk', 'localhost')
        for server, port in zip(servers.splitlines(), (8443, 8080), strict=True):
            machine.start(server)
            wait_until(lambda p=port: listens('localhost', p), (machine.home / 'log').read_text)
            machine.type(f'curl -fsS --retry 5 --cacert ../authority/ca.crt https://localhost:{port}/ready')


if __name__ == '__main__':
    # The pages' ports are fixed, and some listen on every interface.
    if os.geteuid() != 0 or subprocess.call(['unshare', '--mount', '--net', 'true']) != 0:
        print('skipped: this test needs root and namespaces')
        sys.exit(77)
    unittest.main()
