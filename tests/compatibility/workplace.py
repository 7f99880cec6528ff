"""A folder in which one version's programs are run, with relative paths, so that it can be packed and used elsewhere."""
import contextlib
import http.client
import json
import os
import pathlib
import re
import sqlite3
import subprocess
import sys
import tomllib

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'system'))

from network import WAIT, Network, kill, running_nodes, symbolon, wait_until  # noqa: E402
from postgres import script as postgres  # noqa: E402

THA, PHL, UNHCR, KEN = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG', 'KEN-CRS'
VOTERS = (THA, PHL, UNHCR)
TOKEN = 'a-token-that-protects-nothing'  # of `symbolon serve`, also in stored data
NATIONAL = 'national'  # the network with a shared vault
SHARED_PROFILE, DUMP = f'{NATIONAL}/{THA}/registrar/client.toml', 'state/vault.sql'
UNTIDY_PASSPHRASE = 'untidy-passphrase'


def profile(agency, role, network='network'):
    return f'--profile {network}/{agency}/{role}/client.toml'


def steward(agency, network='network'):
    return f'--steward {network}/{agency}/steward/steward.toml'


def write(file, text, mode=0o644):
    file = pathlib.Path(file)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding='utf-8')
    file.chmod(mode)


def write_untidy_passphrase():
    """As an editor may save it: with a byte order mark, a separate accent, and a space at the end."""
    write(UNTIDY_PASSPHRASE, '\ufeffthese cafe\u0301 words protect nothing \r\n', 0o600)


def read(file):
    return pathlib.Path(file).read_text(encoding='utf-8')


def vault_version(folder):
    """A large vault has 3. One that releases before 0.4.0 must refuse has 100 more, or 200 if 0.4.0 must refuse it too."""
    with contextlib.closing(sqlite3.connect(f'{folder}/records.vault')) as vault:
        return vault.execute('PRAGMA user_version').fetchone()[0]


def fetch(address, path, body=None, token=None, tls=None):
    """Status, type and text of the answer. The status is 0 without one."""
    connection = (http.client.HTTPSConnection(address, context=tls, timeout=WAIT) if tls
                  else http.client.HTTPConnection(address, timeout=WAIT))
    try:
        connection.request('GET' if body is None else 'POST', path, body if not isinstance(body, dict) else json.dumps(body),
                           {'Authorization': f'Bearer {token}'} if token else {})
        answer = connection.getresponse()
        return answer.status, answer.headers.get_content_type(), answer.read().decode(errors='surrogateescape')
    except ConnectionError:
        return 0, '', ''
    finally:
        connection.close()


class Server:
    """A program that runs until it is ended. Its output goes to a file."""

    def __init__(self, command, log, env):
        self.log = pathlib.Path(log).resolve()
        with self.log.open('wb') as out:
            self.process = subprocess.Popen(command, stdout=out, stderr=out, env={**os.environ, **env})

    def objects(self):
        whole_lines = self.log.read_text(encoding='utf-8').split('\n')[:-1]
        return [json.loads(line) for line in whole_lines if line.startswith('{')]

    def wait_for(self, condition, what):
        def done():
            assert self.process.poll() is None, f'ended before {what}:\n{self.log.read_text(encoding="utf-8")}'
            return condition()
        wait_until(done, what)

    def first_with(self, field):
        self.wait_for(lambda: any(field in said for said in self.objects()), f'{self.log.name} had the field "{field}"')
        return next(said for said in self.objects() if field in said)

    def end(self):
        self.process.terminate()
        return self.process.wait()


class Workplace(contextlib.ExitStack):
    """A new temporary folder is the current one while this is entered. Leaving ends all that was started in it."""

    def __init__(self, programs):
        super().__init__()
        self.programs, self.env = programs, {}

    def __enter__(self):
        self.net = Network()
        self.push(self.net.__exit__)
        self.enter_context(contextlib.chdir(self.net.folder))
        return self

    def run(self, words):
        return symbolon(*words, programs=self.programs, env=self.env)

    def settle(self, network='network'):
        """Waits until every voter shows all that was acknowledged. It reads their metrics, which costs no process."""
        ports = [tomllib.loads(read(file))['http']['listen'] for file in pathlib.Path(network).glob('*/node/node.toml')]

        def settled():
            metrics = ''.join(fetch(port, '/metrics')[2] for port in ports)
            sizes = re.findall(r'^symbolon_(?:head|log)_entries (\S+)', metrics, re.M)
            return len(sizes) == 2 * len(ports) and len(set(sizes)) == 1
        wait_until(settled, f'all voters of {network} have a head with all entries')

    def new_database(self):
        """Starts a PostgreSQL server, and returns the address of an empty database."""
        folder = postgres('start', 'fsync=off')
        self.callback(postgres, 'stop', folder)
        return postgres('database', folder, 'vault')

    def start_wallet_front(self):
        """Starts it on a free port, names that in the profiles, and returns what it says at its start."""
        words = '--json wallet-front --listen 127.0.0.1:0 --token-file state/tokens/unnamed'.split()
        said = self.start('front.log', 'symbolon', *words).first_with('url')
        for file in pathlib.Path(NATIONAL).glob('*/*/client.toml'):
            write(file, re.sub(r'(?m)^front = .*', f'front = "{said["url"]}"', read(file)))
        return said

    def kill_nodes(self, folder):
        kill([pid for pid, config in running_nodes().items() if config.is_relative_to(pathlib.Path(folder).resolve())])

    def start(self, log, program, *words):
        server = Server([self.programs / program, *words], log, self.env)
        self.callback(server.end)
        return server
