"""Runs every command, asks every route and uses every setting, and notes what the programs show of their interface.

It leaves behind what users keep. When a release is added, that folder becomes its stored data. A new command, field, route or
setting is promised from the first release in which a step here shows it.
"""
import concurrent.futures
import json
import random
import shlex
import socket
import tempfile

import interface
import tour_cases
import tour_decisions
import tour_federation
import tour_ledger
import tour_lists
import tour_mappings
import tour_members
import tour_national
import tour_offices
import tour_records
import tour_rights
import tour_servers
import tour_service
import tour_visas
from workplace import Workplace, read

PORTS = 25
STEPS = (tour_members.found, tour_servers.two_ledgers, tour_records.publish, tour_records.hand_out, tour_records.change,
         tour_records.verify, tour_records.look_up, tour_members.change_agencies, tour_servers.office, tour_servers.desk,
         tour_offices.offices, tour_offices.daily_work, tour_offices.clerks, tour_offices.clients, tour_service.serve,
         tour_members.change_nodes, tour_records.lock, tour_records.keep,
         tour_ledger.questions, tour_ledger.doubtful_date, tour_ledger.segments, tour_servers.web, tour_servers.grpc,
         tour_members.stop, tour_members.succeed, tour_federation.found)
# These need none of the steps above.
NATIONAL_STEPS = (tour_national.found, tour_national.share, tour_national.notices, tour_national.wallets, tour_national.service,
                  tour_rights.shared_desk, tour_rights.supervisor, tour_rights.service, tour_decisions.in_a_file,
                  tour_cases.in_a_file, tour_lists.in_a_file, tour_mappings.in_a_file, tour_visas.issue, tour_visas.check,
                  tour_visas.service, tour_national.lock, tour_national.doctor)


def own_addresses():
    """The genesis fixes the nodes' addresses, also of stored data. So they are on a loopback address that nothing else
    uses, and below the ports that the kernel hands out."""
    while True:
        host, first = '127.' + '.'.join(str(random.randrange(2, 255)) for _ in range(3)), random.randrange(20_000, 30_000)
        try:
            for port in range(first, first + PORTS):
                socket.create_server((host, port)).close()
            return [f'{host}:{port}' for port in range(first, first + PORTS)]
        except OSError:
            continue


class Tour(Workplace):
    def __init__(self, programs, source):
        """`source` is the checkout that the programs were built from."""
        super().__init__(programs)
        self.addresses = own_addresses()
        self.facts = interface.of_help(programs) | set(interface.of_protos(source))
        self.commands = {fact.removeprefix('command symbolon ') for fact in self.facts if fact.startswith('command symbolon ')}

    def note(self, source, code, objects):
        if code is not None:
            self.facts.add(f'exit {source}: {code}')
        for said in objects:
            self.facts.update(interface.of_json(source, said))

    def command_in(self, words):
        return max((c for c in self.commands if words[:c.count(' ') + 1] == c.split()), key=len, default='')

    def case(self, name, line):
        """Runs a command that may fail. `name` tells this outcome from the command's others."""
        words = shlex.split(line)
        command = self.command_in(words)
        result = self.run(words)
        self.note(' '.join(filter(None, ['symbolon', command, name and f'({name})'])), result.code, result.objects)
        return result

    def must(self, line, name=''):
        result = self.case(name, line)
        assert result.code == 0, f'symbolon {line}: exit {result.code}\n{result.out}\n{result.err}'
        return result.json

    def publish_as_it_stands(self, line, options, name):
        """Publishes a table, and calls its doubtful values real. `options` name its vault."""
        if self.run(shlex.split(f'{line} --check')).json.get('doubts'):
            self.case('doubts', line)
            for case in self.must(f'records cases {options}', 'doubts')['cases']:
                if case['reason'] == 'doubt':
                    self.must(f'records decide {case["id"]} real {options}', 'doubts')
        return self.must(line, name)

    def paper(self, record, name, registrar):
        """A holder's credential file, and a presentation made of it."""
        self.must(f'records export {record} --out {name}.credential {registrar}')
        self.must(f'present {name}.credential --disclose family_name_latin,birth_date --offline --out {name}', 'offline')

    def wrote(self, kind, file):
        """A JSON file that other software reads."""
        self.note(f'file {kind}', None, [json.loads(read(file))])

    def accepted(self, kind, *files):
        """A program has read these TOML files. It refuses a setting that it does not know."""
        for file in files:
            self.facts |= interface.of_settings(kind, file)

    def demo(self):
        with tempfile.TemporaryDirectory(prefix='symbolon-test-') as folder:
            return self.run(['demo', '--records', 1000, '--certificate', folder + '/certificate.pdf'])

    def walk_national(self):
        for step in NATIONAL_STEPS:
            step(self)

    def walk(self):
        with concurrent.futures.ThreadPoolExecutor(1) as beside:
            demo = beside.submit(self.demo)  # it mostly waits
            for step in STEPS:
                step(self)
            # Why a forged proof is refused depends on the size of the ledger at that moment.
            steps = [said | {'reason': ''} if 'reason' in said else said for said in demo.result().objects]
            self.note('symbolon demo', demo.result().code, steps)
