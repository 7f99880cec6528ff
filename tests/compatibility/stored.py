"""A release's stored data, brought back to life, and the answers that the release gave about them."""
import contextlib
import datetime
import errno
import hashlib
import itertools
import json
import pathlib
import re
import shlex
import shutil
import socket
import sqlite3
import struct
import subprocess
import time

from tour_lists import IN_A_FILE, ON_A_SERVER, adopt, number
from wallet import Wallet
from workplace import DUMP, NATIONAL, SHARED_PROFILE, TOKEN, Workplace, fetch, read, write

from network import BIN, Result, wait_until
from opencrvs import OpenCrvs

WALL_CLOCK = BIN.parent / 'lib' / 'libwall_clock.so'  # tests/system/nemesis/wall_clock.c
HOUR = 3600
# Releases have printed these fields, and today's programs do not. Each is a command and the end of a path in its output.
RETIRED = {('audit', '.seals'),
           *((command, field) for command in ('verify', 'lookup', 'holder')
             for field in ('.checkpoint_size', '.status.as_of_index'))}


def pack(archive, host):
    """Of the current folder. PLACE tells a node that it runs on a copy."""
    write('about.json', json.dumps({'host': host, 'made': int(time.time())}))
    subprocess.run(['tar', '--owner=0', '--group=0', '--sort=name', '--exclude=./scratch', '--exclude=PLACE', '--exclude=LOG*',
                    '--exclude=symbolond.log', '--no-wildcards-match-slash', '--exclude=./*.log', '-cJf', archive, '.'],
                   check=True)


class Stored(Workplace):
    """The programs' clock starts at the same hour in every run, soon after the data were made. So nothing in them expires."""
    ARCHIVE = 'data.tar.xz'

    def __init__(self, programs, release):
        super().__init__(programs)
        self.release, self.server, self.database = release, None, None

    def __enter__(self):
        super().__enter__()
        try:
            self.unpack()
            self.start_servers()
        except BaseException:
            self.close()
            raise
        return self

    def unpack(self):
        subprocess.run(['tar', '--no-same-owner', '-xJf', self.release / self.ARCHIVE], check=True)
        pathlib.Path('new').mkdir()
        about = json.loads(read('about.json'))
        self.reserve(about['host'])
        self.callback(self.kill_nodes, '.')  # before the addresses are given up

        assert WALL_CLOCK.exists(), f'{WALL_CLOCK} is missing: build the target wall_clock'
        start = (about['made'] // HOUR + 2) * HOUR
        self.began = datetime.datetime.fromtimestamp(start, datetime.UTC).strftime('%Y-%m-%d %H:%M:%S UTC')
        self.ahead_ns = start * 10**9 - time.time_ns()
        pathlib.Path('clock').write_bytes(struct.pack('q', self.ahead_ns))
        self.env = {'LD_PRELOAD': str(WALL_CLOCK), 'SYMBOLON_TEST_WALL_CLOCK': str(pathlib.Path('clock').resolve())}

    def start_servers(self):
        # No trigger comes and no search works, so the office knows of an event only by its queue.
        crvs = OpenCrvs(pathlib.Path('new').resolve(), None)
        self.callback(crvs.close)
        crvs.events = json.loads(read('office/events.json'))
        crvs.trouble['/api/events/events/search'] = 503
        write('office/office.toml', re.sub(r'http://127\.0\.0\.1:\d+', crvs.url, read('office/office.toml')))

        if pathlib.Path(DUMP).exists():
            url = self.database = self.new_database()
            subprocess.run(['psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', DUMP, url], stdout=subprocess.DEVNULL, check=True)
            write(SHARED_PROFILE, read(SHARED_PROFILE).replace('DATABASE', url))
            self.start_wallet_front()

    def reserve(self, host):
        """Two runs with one release's data would need the same addresses. The second waits for the first."""
        lock = self.enter_context(socket.socket(socket.AF_UNIX))
        while True:
            try:
                return lock.bind('\0symbolon-compatibility-' + host)
            except OSError as error:
                if error.errno != errno.EADDRINUSE:
                    raise
                time.sleep(0.1)

    def call(self, path, body=None, token_file=None):
        token = read(token_file).strip() if token_file else TOKEN
        status, _, text = fetch(self.server.first_with('http')['http'].split('/')[2], path, body and body.encode(), token)
        return Result(status, text.replace('\n', ''), '')

    def rights(self, token_file):
        """Tries all routes that the service has today, so a right that the token has gained shows as well as a lost one."""
        routes = [path for path, methods in sorted(self.call('/v1/openapi.json').json['paths'].items())
                  if self.call(path, '{}' if 'post' in methods else None, token_file).code not in (401, 403)]
        return Result(0, json.dumps({'routes': routes}), '')

    def check_wallet(self, wallet, *words):
        request = self.run([*words, '--no-wait']).objects[0]
        assert 'url' in request, request
        fetch(*Wallet(wallet).response(request['url'], time.time() + self.ahead_ns / 10**9))
        return self.run([*words, '--no-wait', f'--ticket={request["ticket"]}'])

    def ask(self, question):
        """A question is the arguments of `symbolon`, or one of:
            start PROGRAM ARGUMENTS   runs until the end
            await ARGUMENTS           is repeated until it succeeds
            files FOLDER              their SHA-256 digests
            post PATH BODY [FILE]     to the service that was started last, with that token; the exit code is the HTTP status
            rights FILE               the routes of that service which let this token in
            wallet NAME ARGUMENTS     that wallet answers the command's request
            move FOLDER FOLDER        as a courier does
            kill FOLDER               ends the nodes in it
        """
        first, *rest = words = shlex.split(question)
        if first == 'start':
            self.server = self.start(f'new/{rest[0]}-{time.monotonic_ns()}.log', *rest)
            return Result(0, '', '')
        if first == 'post':
            return self.call(*rest)
        if first == 'rights':
            return self.rights(*rest)
        if first == 'wallet':
            return self.check_wallet(*rest)
        if first == 'move':
            shutil.move(*rest)
            return Result(0, '', '')
        if first == 'kill':
            self.kill_nodes(*rest)
            return Result(0, '', '')
        if first == 'await':
            wait_until(lambda: self.run(rest).code == 0, question)
            return Result(0, '', '')
        if first == 'files':
            files = sorted(file for file in pathlib.Path(*rest).rglob('*') if file.is_file())
            return Result(0, json.dumps({str(file): hashlib.sha256(file.read_bytes()).hexdigest() for file in files}), '')
        if words == ['network', 'up', NATIONAL]:
            self.kill_nodes('network')  # No later question needs them, and idle nodes cost processor time.
        result = self.run(words)
        if words[:2] == ['network', 'up']:
            assert result.code == 0, result.out + result.err
            self.settle(words[2])
        return result

    def change_shared_vaults(self, statement):
        """Runs the statement in each vault of the national network."""
        for file in pathlib.Path(NATIONAL).rglob('*.vault'):
            with contextlib.closing(sqlite3.connect(file)) as vault, vault:
                vault.create_function('check_vault_key', -1, lambda *_: None)  # A trigger calls it after a change of key.
                vault.execute(statement)
        if self.database:
            script = f'ALTER TABLE settings DISABLE TRIGGER USER; {statement}; ALTER TABLE settings ENABLE TRIGGER USER'
            subprocess.run(['psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-c', script, self.database], check=True)

    def adopt_anew(self, approval):
        """The release's request has left the child's personal number out. So its author states that. The rule is off by now."""
        (office,) = (one for one in (IN_A_FILE, ON_A_SERVER) if approval.endswith(one.approver))
        return self.ask(f'{adopt("Pending")} {office.asker}')

    def differences(self, upgraded=True):
        """Between the release's answers and those of these programs. Only `upgraded` ones need the changelog's steps."""
        answers = map(json.loads, read(self.release / 'answers.jsonl').splitlines())
        if upgraded:
            # Sealing the adoptions adds cases and log lines, whose numbers many answers have. So it has a check of its own.
            self.change_shared_vaults("INSERT INTO settings VALUES ('adoptions sealed', '') ON CONFLICT DO NOTHING")
        for kept in map(with_upgrade_steps if upgraded else dict, with_searches_joined(answers)):
            result = self.ask(kept['ask'])
            if kept['ask'].startswith('clerk approve ') and 'adoption_leftovers' in result.out:
                result = self.adopt_anew(kept['ask'])
            if result.code != kept['exit']:
                yield f'{kept["ask"]}: exit {result.code}, not {kept["exit"]}: {result.out[:500]}{result.err[:500]}'
            else:
                command = kept['ask'].split()[2 if kept['ask'].startswith('wallet ') else 0]
                for path, what in missing(*with_overruled_rows_asked_anew(kept, as_released(kept, result.objects)), ''):
                    if not any(command == of and path.endswith(field) for of, field in RETIRED):
                        yield f'{kept["ask"]}: output{path} {what}'


def check_the_nodes_have_read_their_state(folder):
    """A node that cannot read it makes it again from the log, and gives the same answers."""
    logs = list(folder.rglob('symbolond*.log'))
    assert logs, f'no node has run in {folder}'
    for log in logs:
        assert 'made again' not in read(log), f'{log}:\n{read(log)}'


def with_upgrade_steps(kept):
    """Releases up to 0.8.0 were green where that is not safe. The changelog's options give the same answer, if any does."""
    if kept['ask'].startswith('start ') and 'serve' in kept['ask'].split():
        return kept | {'ask': kept['ask'] + ' --max-age 1d'}  # Its stored replies are hours old.
    if not kept['ask'].startswith('verify '):
        return kept
    if ' --passport ' in kept['ask']:
        for verdict in kept['said']:
            verdict.get('seal', {}).pop('not_for', None)
        return kept | {'ask': kept['ask'] + ' --skip-passport' + ' --visa-for THA' * ('--visa-for' not in kept['ask'])}
    said = kept['said'][0] if kept['exit'] == 0 and kept['said'] else {}
    if said.get('issuer_has_left'):
        amber = {'ok': False, 'verified': False, 'answer': 'status_unknown', 'reason': 'issuer_has_left'}
        return kept | {'exit': 4, 'said': [said | amber]}
    hides_its_end = said.get('record_type') in ('identity_document', 'travel_document', 'protection_status')
    return kept | {'ask': kept['ask'] + ' --accept-expired'} if hides_its_end else kept


def with_overruled_rows_asked_anew(kept, objects):
    """Release 0.7.0 could not tell an overruled row from a second loss. So the list's next run asks anew, also where a clerk has
    answered. Returns the expected and the present output, each with its cases in the order of their records."""
    def in_order(cases):
        return [{'cases': sorted(cases, key=lambda case: case['record']['number'])}]

    cases = kept['said'][0].get('cases', []) if kept['ask'].startswith('records cases ') else []
    if not any((case.get('record') or {}).get('number') == number('Asked') and 'not_applied' not in case for case in cases):
        return kept['said'], objects
    anew = [{field: value for field, value in case.items() if field not in ('id', 'time')} for case in cases]
    return in_order([*anew, {'record': {'number': number('Answered')}}]), in_order(objects[0]['cases'])


def as_released(kept, objects):
    """Leaves out what is new: a route of the right to verify, a case's answer, and own deaths that match no record."""
    if kept['ask'].startswith('post /v1/list-cases '):
        for case in objects[0].get('cases', []):
            case['answers'] = [one for one in case['answers'] if one['word'] != 'keep-published']
    if kept['ask'].startswith('rights ') and '/v1/verify' in kept['said'][0]['routes']:
        return [{'routes': [route for route in objects[0]['routes'] if route != '/v1/verify-party']}]
    if kept['ask'].startswith('notices list --all'):
        listed = {one['notice'] for one in kept['said'][0]['notices']}
        objects[0]['notices'] = [one for one in objects[0]['notices']
                                 if one['notice'] in listed or one['partner'] or one['matched']]
    return objects


def with_searches_joined(answers):
    """Successive searches for single records of one vault become one search for all, which saves a process for each."""
    def vault(kept):
        search = re.fullmatch(r'records find --attestation \d+ (--profile \S+)', kept['ask'])
        return search[1] if search and kept['exit'] == 0 else None

    for whose, group in itertools.groupby(answers, vault):
        if whose is None:
            yield from group
        else:
            records = [record for kept in group for record in kept['said'][0]['records']]
            numbers = ' '.join(f'--attestation {record["attestation_number"]}' for record in records)
            yield {'ask': f'records find {numbers} {whose}', 'exit': 0, 'said': [{'ok': True, 'records': records}]}


def missing(kept, now, path):
    """Yields the path and the fault of each difference. Objects may have gained fields, and all else must be equal."""
    if isinstance(kept, dict) and isinstance(now, dict):
        for key, value in kept.items():
            yield from missing(value, now[key], f'{path}.{key}') if key in now else [(f'{path}.{key}', 'is gone')]
    elif isinstance(kept, list) and isinstance(now, list) and len(kept) == len(now):
        for i, pair in enumerate(zip(kept, now)):
            yield from missing(*pair, f'{path}[{i}]')
    elif kept != now:
        yield path, f'is {now!r}, not {kept!r}'
