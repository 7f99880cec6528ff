"""A network of real processes for the system tests: symbolon and symbolond as a person would run them."""
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import tempfile
import time
import unittest

import forking
import green_notes

ROOT = pathlib.Path(__file__).resolve().parents[2]
BIN = pathlib.Path(os.environ['SYMBOLON_BIN'])
SAMPLES = ROOT / 'samples'
WAIT = 120  # seconds; a bound for a broken product, not a measurement
LONG = 'SYMBOLON_LONG_TESTS' in os.environ  # scripts/long-tests
PRELOADED = os.environ.get('LD_PRELOAD', '')
long_test = unittest.skipUnless(LONG, 'scripts/long-tests')


class Result:
    """What a command said: exit code, JSON objects from standard output, both outputs as text."""

    def __init__(self, code, out, err):
        self.code, self.out, self.err = code, out, err
        self.objects = [json.loads(line) for line in out.splitlines() if line.startswith('{')]

    @property
    def json(self):
        assert self.objects, f"exit {self.code}: {self.err}"
        return self.objects[-1]


def symbolon(*arguments, env=None, timeout=600, programs=BIN):
    p = forking.run([programs / 'symbolon', '--json', *map(str, arguments)], {**os.environ, **(env or {})}, timeout)
    result = Result(p.returncode, p.stdout.decode(), p.stderr.decode(errors='replace'))
    if programs == BIN:
        green_notes.check_command(arguments, result)
    return result


def start(*arguments, env=None):
    return subprocess.Popen([BIN / 'symbolon', '--json', *map(str, arguments)], stdout=subprocess.PIPE,
                            stderr=subprocess.PIPE, env={**os.environ, **(env or {})})


def wait_until(condition, what):
    """Returns the first true value of `condition`. `what` is a text, or a function that gives one when the wait was in vain."""
    deadline, pause = time.monotonic() + WAIT, 0.02
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f'gave up waiting: {what() if callable(what) else what}')
        time.sleep(pause)
        pause = min(1.5 * pause, 0.5)  # most conditions start a process
    return value


def wait_for_text(read, words):
    """A log gets its line some time after the deed."""
    wait_until(lambda: words in read(), lambda: f'{words} in:\n{read()[-4000:]}')


def contents(folder):
    """{file: its bytes} of all below a folder. A program that runs there may delete or rename a file after it was listed."""
    found = {}
    for parent, _, names in os.walk(folder):
        for file in filter(os.path.isfile, (pathlib.Path(parent, name) for name in names)):
            with contextlib.suppress(FileNotFoundError):
                found[file] = file.read_bytes()
    return found


def copy_in_use(folder, to, *left_out):
    """Copies a folder in which a program may be running, without the files that it has not finished."""
    def copy(source, target):
        with contextlib.suppress(FileNotFoundError):
            shutil.copy2(source, target)
    return shutil.copytree(folder, to, ignore=shutil.ignore_patterns('*.tmp.*', *left_out), copy_function=copy)


def has_ended(pid):
    """With all its threads, so that its locks and ports are free."""
    process = pathlib.Path('/proc', str(pid))
    try:
        return len(list((process / 'task').iterdir())) <= 1 and 'State:\tZ' in (process / 'status').read_text()
    except OSError:
        return True


def running_nodes():
    """{process: the file of its configuration}, by whatever path it was started."""
    found = {}
    for pid in filter(str.isdigit, os.listdir('/proc')):
        try:
            with open(f'/proc/{pid}/cmdline', 'rb', buffering=0) as file:
                command = file.read().decode(errors='replace').split('\0')
            if os.path.basename(command[0]) == 'symbolond':
                found[int(pid)] = pathlib.Path('/proc', pid, 'cwd', command[2]).resolve()
        except (OSError, IndexError):  # it has ended, or is another user's
            pass
    return found


def kill(pids):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    wait_until(lambda: all(map(has_ended, pids)), f'the processes {pids} to end')


def is_frozen(pid):
    try:
        return all(re.search(r'State:\t[TZ]', (thread / 'status').read_text())
                   for thread in pathlib.Path('/proc', str(pid), 'task').iterdir())
    except OSError:  # A thread has ended since the listing.
        return has_ended(pid)


def freeze(pids):
    """Returns once all their threads have stopped. A node answers on while the thread that got the signal waits for the disk."""
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    wait_until(lambda: all(map(is_frozen, pids)), f'the processes {pids} to stop')


def preloading(library):
    """The environment in which a program loads this library, besides those that the whole test has."""
    return {'LD_PRELOAD': f'{library} {PRELOADED}'}


class Clock:
    """A wall clock of its own for the programs that get `env` (nemesis/wall_clock.c). As a context manager, for all that start."""

    def __init__(self, file, days=0):
        self.file = pathlib.Path(file)
        self.file.write_bytes(bytes(8))
        library = BIN.parent / 'lib' / 'libwall_clock.so'
        assert library.exists(), f'time cannot pass without {library}: build it'
        self.env = {**preloading(library), 'SYMBOLON_TEST_WALL_CLOCK': str(file)}
        self.set(days)

    def set(self, days):
        """Ahead of the true time."""
        self.days = days
        with self.file.open('r+b') as file:
            file.write(struct.pack('=q', int(days * 86400) * 10**9))

    def __enter__(self):
        os.environ.update(self.env)
        return self

    def __exit__(self, *_):
        os.environ['LD_PRELOAD'] = PRELOADED
        del os.environ['SYMBOLON_TEST_WALL_CLOCK']


class Network:
    """The training network in a folder of its own. Use as a context manager. Without `up` no node is started yet.

    Many tests stop two of its five voters, or count its entries. So f is 0, unless the plan states it or `tolerance` is None.
    """

    def __init__(self, plan=None, up=True, tolerance=0):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix='symbolon-test-'))
        self.path = self.folder / 'network'
        self.plan, self.up, self.tolerance = plan, up, None if 'tolerance' in (plan or '') else tolerance

    def __enter__(self):
        arguments = ['network', 'init', '--out', self.path]
        if self.tolerance is not None:
            arguments += ['--tolerance', self.tolerance]
        if self.plan:
            (self.folder / 'network.toml').write_text(self.plan)
            arguments += ['--config', self.folder / 'network.toml']
        try:
            self.must(*arguments)
            if self.up:
                self.must('network', 'up', self.path)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        # `network down` would wait for the last leader's attempt to hand over.
        kill([pid for pid, config in running_nodes().items() if config.is_relative_to(self.folder.resolve())])
        shutil.rmtree(self.folder, ignore_errors=True)

    def must(self, *arguments, **keywords):
        result = symbolon(*arguments, **keywords)
        if result.code != 0:
            raise AssertionError(f'symbolon {" ".join(map(str, arguments))}: exit {result.code}\n{result.out}\n{result.err}')
        return result.json if result.objects else {}

    def status(self, agency, *node):
        """Also of a node that is not well."""
        return symbolon('node', 'status', *node, '--profile', self.profile(agency, 'operator')).json

    def settle(self):
        """Waits until each founding node that runs shows all that any of them has acknowledged. A client's own node does so at
        once, the others a moment later."""
        def head_size(agency):
            status = self.status(agency)
            return None if status.get('kind') == 'removed' else status.get('head_size', 0)
        sizes = {folder.name: head_size(folder.name) for folder in self.path.iterdir() if folder.is_dir() and self.pids(folder.name)}
        newest = max(size or 0 for size in sizes.values())
        for agency in (agency for agency, size in sizes.items() if size is not None and size < newest):
            wait_until(lambda a=agency: (size := head_size(a)) is None or size >= newest, f'{agency} to have {newest} entries')

    def profile(self, agency, role):
        return self.path / agency / role / 'client.toml'

    def publish(self, agency, csv, mapping, *more):
        return symbolon('publish', csv, '--mapping', mapping, '--profile', self.profile(agency, 'registrar'), *more)

    def publish_sample(self, agency, name, *more):
        return self.publish(agency, SAMPLES / f'{name}.csv', SAMPLES / f'{name}.mapping.toml', *more)

    def records(self, agency, command, *record, **keywords):
        return symbolon('records', command, *record, '--profile', self.profile(agency, 'registrar'), **keywords)

    def credential(self, agency, *record, **keywords):
        """The holder's file of a record."""
        file = self.folder / 'credential.json'
        done = self.records(agency, 'export', *record, '--out', file, **keywords)
        assert done.code == 0, done.out
        return file

    def present(self, agency, record, attributes='birth_date', *more, **keywords):
        """A presentation of a record."""
        file = self.folder / f'{record}.presentation'
        self.must('present', self.credential(agency, record, **keywords), '--disclose', attributes, '--out', file, *more, **keywords)
        return file

    def pids(self, agency, node='node'):
        """The processes that run the agency's node in this folder."""
        return [pid for pid, config in running_nodes().items() if config == (self.path / agency / node / 'node.toml').resolve()]

    def kill(self, agency, node='node'):
        kill(self.pids(agency, node))

    def start(self, agency, *more):
        """Does not wait for the node."""
        folder = self.path / agency / 'node'
        with (folder / 'symbolond.log').open('a') as log:
            subprocess.run(['setsid', '--fork', BIN / 'symbolond', '--config', folder / 'node.toml', *more], stdout=log, stderr=log, check=True)

    def replace_node(self, agency, *more):
        return replace_node(self.path, agency, *more)

    def audit(self, agency='THA-DOPA'):
        return symbolon('audit', '--profile', self.profile(agency, 'auditor'))


ONE_NODE = """
origin = "one.symbolon.example"

[[agency]]
id = "THA-DOPA"
name = "Department of Provincial Administration"
issues = ["birth"]
clients = ["registrar", "verifier", "auditor", "operator"]
"""

THREE_NODES = ONE_NODE + """
[[agency]]
id = "PHL-PSA"
name = "Philippine Statistics Authority"
issues = ["birth", "identity_document"]
clients = ["registrar", "verifier", "auditor", "operator"]

[[agency]]
id = "UNHCR-REG"
name = "UNHCR Registration"
issues = ["protection_status"]
clients = ["registrar", "verifier", "auditor", "operator"]
"""

FOUR_NODES = THREE_NODES + """
[[agency]]
id = "KEN-CRS"
name = "Civil Registration Services"
issues = ["birth"]
clients = ["registrar", "verifier", "auditor", "operator"]
"""

RECOMMENDED = 'tolerance = 1' + FOUR_NODES

MAPPING = """
version = 1
record_type = "birth"
record_version = 1
keep_years = 100
[csv]
encoding = "utf-8"
delimiter = ","
[fields]
registration_number = { column = "number" }
registration_date = { column = "registered", format = "YYYY-MM-DD" }
family_name = { column = "family" }
given_name = { column = "given" }
family_name_latin = { column = "family" }
given_name_latin = { column = "given" }
sex = { column = "sex" }
birth_date = { column = "born", format = "YYYY-MM-DD" }
birth_place = { column = "place" }
personal_number = { column = "person" }
"""


def decide(network, *proposal, by='THA-DOPA'):
    """All stewards of the network in this folder decide it, and it is carried out. Returns what the proposal says."""
    file = network / 'decision.proposal'
    operator = ('--profile', min(network.glob('*/operator/client.toml'), key=lambda path: by not in path.parts))
    steps = [('member', 'propose', *proposal, *operator, '--out', file)]
    steps += [('member', 'sign', file, '--yes', '--steward', steward) for steward in network.glob('*/steward/steward.toml')]
    done = []
    for step in [*steps, ('member', 'submit', file, *operator)]:
        done.append(symbolon(*step))
        assert done[-1].code == 0, done[-1].out + done[-1].err
    file.unlink()
    return done[0].json


def replace_node(network, agency, *more):
    """With the signatures of all other stewards. Returns what the last run says."""
    command = ['network', 'replace-node', network, '--agency', agency, *more]
    waits = symbolon(*command)
    assert (waits.code, waits.json.get('waits_for')) == (1, 'signatures'), waits.out + waits.err
    copies = []
    for steward in network.glob('*/steward/steward.toml'):
        if agency not in steward.parts:
            copies.append(shutil.copy(waits.json['proposal'], steward.parent / 'replacement'))
            signed = symbolon('member', 'sign', copies[-1], '--yes', '--steward', steward)
            assert signed.code == 0, signed.out + signed.err
    done = symbolon(*command, '--signed', *copies)
    assert done.code == 0, f'the new node has not joined: {done.out}{done.err}'
    return done.json


def write_births(folder, rows, first=1):
    """A CSV of `rows` births and its mapping; returns their paths. Every 28th child seems the same, so the mapping has no limit."""
    csv, mapping = folder / 'births.csv', folder / 'births.mapping.toml'
    with csv.open('w') as f:
        f.write('number,registered,family,given,sex,born,place,person\n')
        for i in range(first, first + rows):
            f.write(f'98{i:010},2024-05-06,Family,Given,F,2023-01-{1 + i % 28:02},Somewhere,7{i:012}\n')
    mapping.write_text(MAPPING.replace('\nversion = 1', '\nversion = 4\nsource = "Namesakes"\nchange_limit = 1_000_000_000'))
    return csv, mapping
