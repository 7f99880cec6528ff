"""Five states with f = 1. Each has a node, an office and a post, which are used as their people would use them."""
import base64
import contextlib
import itertools
import json
import os
import pathlib
import re
import shutil
import sys
import tempfile
import threading

import bed as beds
import isolation
import links
from web import Web

os.environ.setdefault('SYMBOLON_BIN', str(beds.BIN))
os.environ.pop('SYMBOLON_FORK_SERVER', None)  # Its commands would all run in one network namespace.
sys.path += [str(beds.ROOT / 'tests' / folder) for folder in ('system', 'service')]
import network  # noqa: E402
from desk_scans_test import Desk  # noqa: E402
from lookup_test import zone  # noqa: E402
from served import Served  # noqa: E402

AGENCIES = [(f'{state}-REG', 'birth', 'travel_document') for state in ('THA', 'PHL', 'VNM', 'BGD', 'KEN')]
symbolon, wait_until = network.symbolon, network.wait_until


def must(*arguments):
    done = symbolon(*arguments)
    assert done.code == 0, f'{arguments[:2]}: {done.out[-600:]}{done.err[-600:]}'
    return done.json


def crew_list(passports):
    rows = [f'Doe,Jane,{one["issuing_state"]},{one["document_number"]}' for one in passports]
    return '\n'.join(['Family name,Given name,Issuing state,Passport number', *rows, ''])


def as_request(table):
    return {'files': [{'name': 'crew.csv', 'content': base64.b64encode(table.encode()).decode()}]}


class States:
    def __init__(self, bed):
        self.bed, self.nodes, self.links = bed, bed.nodes, bed.links
        self._numbers, self._ports = itertools.count(1), itertools.count(links.PORT + 1)
        self.services, self.desks, self.web = {}, {}, Web(self.links, self.nodes)

    def start(self):
        for node in self.nodes:
            node.start()
        for node in self.nodes:
            wait_until(self.leader, 'a leader')
            must('status', '0', '--linearizable', '--profile', self.profile(node, 'registrar'))
            must('member', 'lookup-keys', '--profile', self.profile(node, 'registrar'), '--budget', 'all:all:all:border:100000',
                 '--steward', node.folder.parent / 'steward' / 'steward.toml')
        network.decide(self.bed.network, 'tolerance', 1)
        self.await_all_well()

    def profile(self, node, role):
        return self.bed.network / node.agency / role / 'client.toml'

    def service(self, node, role):
        if (node, role) not in self.services:
            self.services[node, role] = Served(self.profile(node, role), *([] if role == 'verifier' else ['--keep-years', '100']))
        return self.services[node, role]

    def end_service(self, node, role):
        if service := self.services.pop((node, role), None):
            service.end()

    def desk(self, node):
        """Returns the desk of the node's post, and starts it unless it runs."""
        if node not in self.desks:
            self.desks[node] = Desk(self.profile(node, 'verifier'))
            threading.Thread(target=self.desks[node].process.stderr.read, daemon=True).start()  # A full pipe would stop it.
        return self.desks[node]

    def file(self, text):
        path = self.bed.folder / f'file-{next(self._numbers)}'
        path.write_text(text)
        return path

    def birth(self, node):
        number = next(self._numbers)
        return {'type': 'birth', 'attributes': {
            'registration_number': f'B-{number}', 'registration_date': '2024-05-06', 'family_name': 'Doe', 'given_name': 'Jane',
            'sex': 'F', 'birth_date': f'{1930 + number % 89}-01-{1 + number % 28:02}', 'birth_country': node.agency[:3]}}

    def passport(self, node):
        number, state = f'X{next(self._numbers):07}', node.agency[:3]
        lines = zone(number, state=state)
        return {'type': 'travel_document', 'attributes': {
            'mrz': lines, 'mrz_format': 'td3', 'document_code': 'P', 'issuing_state': state, 'document_number': number,
            'sex': 'F', 'family_name': 'Doe', 'expiry_date': f'20{lines[66:68]}-{lines[68:70]}-{lines[70:72]}'}}

    def visa(self):
        """Returns the record, and the zone of its passport."""
        number = f'{next(self._numbers):07}'
        name = number.translate(str.maketrans('0123456789', 'ABDFKLMRST'))  # A revoked person's next visa may be held.
        return {'type': 'visa', 'attributes': {
            'visa_number': f'EV{number}', 'family_name': name, 'given_name': 'Jane', 'sex': 'F', 'birth_date': '1980-01-02',
            'passport_state': 'FRA', 'passport_number': f'X{number}', 'valid_from': '2024-01-01', 'expiry_date': '2099-01-01',
            'entries': 'multiple', 'stay_days': '30'}}, zone(f'X{number}', f'{name}<<JANE', 'FRA')

    def publish(self, node, record, role='registrar'):
        return self.service(node, role).call('publish', {'record': record, 'certificate': {'withoutPdf': True}})

    def status(self, node):
        return symbolon('node', 'status', '--profile', self.profile(node, 'operator')).json

    def leader(self):
        name = self.status(self.nodes[0]).get('leader') or ''
        return next((node for node in self.nodes if name.startswith(node.agency)), None)

    def await_all_well(self):
        for node in self.nodes:
            symbolon('member', 'list', '--profile', self.profile(node, 'operator'))  # Release 0.4.0 learns of moves only so.
        size = max(self.status(node).get('head_size', 0) for node in self.nodes)

        def is_well(node):
            self.bed.tend()
            status = self.status(node)
            return status.get('head_size', 0) >= size and status.get('failures_tolerable') == 1 and status.get('leader')
        for node in self.nodes:
            wait_until(lambda n=node: is_well(n), lambda n=node: f'{n} to be well: {json.dumps(self.status(n))}')

    @contextlib.contextmanager
    def cut_off(self, node):
        """Drops all packets between this state and the others."""
        pairs = [pair for other in self.nodes if other != node
                 for pair in ((node.number, other.number), (other.number, node.number))]
        self.links.block(pairs)
        yield
        self.links.unblock(pairs)

    @contextlib.contextmanager
    def hidden_from_web(self, nodes):
        """Drops all packets from the web's machine to these nodes."""
        pairs = [(self.web.machine, node.number) for node in nodes]
        self.links.block(pairs)
        yield
        self.links.unblock(pairs)

    @contextlib.contextmanager
    def down(self, *nodes):
        for node in nodes:
            node.kill()
        yield
        for node in nodes:
            node.start()

    @contextlib.contextmanager
    def outage(self):
        """All nodes are down. It ends when they have a leader again."""
        with self.down(*self.nodes):
            yield
        wait_until(self.leader, 'a leader')

    def _new_address(self, node):
        return f'{links.address(node.number)}:{next(self._ports)}'

    def move(self, node):
        address, name = self._new_address(node), self.status(node)['node']
        node.kill()
        network.decide(self.bed.network, 'address', name, address)
        config = node.folder / 'node.toml'
        config.write_text(re.sub('(?m)^listen.*', f'listen = "{address}"', config.read_text(), count=1))
        node.start()

    def replace(self, node):
        """The new node then takes over the old one's folder and disk, so that all faults apply to it."""
        node.kill()
        with self.links.entered(node.number):
            done = network.replace_node(self.bed.network, node.agency, '--address', self._new_address(node), '--timeout', 60)
        new = pathlib.Path(done['directory'])
        network.kill([pid for pid, config in network.running_nodes().items() if config.parent == new])
        shutil.rmtree(node.data)
        shutil.move(new / 'data', node.data)
        shutil.copytree(new, node.folder, dirs_exist_ok=True)
        shutil.rmtree(new)
        config = node.folder / 'node.toml'
        config.write_text(config.read_text().replace('data_dir = "data"', 'data_dir = "disk/data"'))
        node.start('--moved')


@contextlib.contextmanager
def running():
    """Starts this program again in its own namespaces, and gives it the states. After an error, their folder is kept."""
    if not isolation.is_inside():
        if obstacles := isolation.obstacles():
            sys.exit('\n'.join(obstacles))
        isolation.enter()
    isolation.settle()
    folder = pathlib.Path(tempfile.mkdtemp(prefix='symbolon-states-'))
    print(f'five states in {folder}, with the programs in {beds.BIN}', flush=True)
    with beds.Bed(folder, len(AGENCIES), True, False, AGENCIES) as bed:
        states = States(bed)
        states.start()
        yield states
        for service in states.services.values():
            service.end()
        network.kill([desk.process.pid for desk in states.desks.values()])
    shutil.rmtree(folder)
