"""A folder in which one version's programs are run, with relative paths, so that it can be packed and used elsewhere."""
import contextlib
import json
import os
import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'system'))

from network import Network, symbolon, wait_until  # noqa: E402

THA, PHL, UNHCR, KEN = 'THA-DOPA', 'PHL-PSA', 'UNHCR-REG', 'KEN-CRS'
VOTERS = (THA, PHL, UNHCR)


def profile(agency, role, network='network'):
    return f'--profile {network}/{agency}/{role}/client.toml'


def steward(agency):
    return f'--steward network/{agency}/steward/steward.toml'


def write(file, text, mode=0o644):
    file = pathlib.Path(file)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text, encoding='utf-8')
    file.chmod(mode)


def read(file):
    return pathlib.Path(file).read_text(encoding='utf-8')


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

    def settle(self):
        """Waits until every voter shows all that was acknowledged."""
        def settled():
            states = [self.run(f'node status {profile(agency, "operator")}'.split()).json for agency in VOTERS]
            sizes = {state.get(field) for state in states for field in ('head_size', 'last_index')}
            return len(sizes) == 1 and None not in sizes
        wait_until(settled, 'all voters have a head with all entries')

    def start(self, log, program, *words):
        server = Server([self.programs / program, *words], log, self.env)
        self.callback(server.end)
        return server
