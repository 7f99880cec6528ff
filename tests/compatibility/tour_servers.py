"""The tour's steps for all that listens: nodes, a mirror, the office and the desk."""
import functools
import glob
import json
import pathlib
import re
import shutil
import ssl
import subprocess

import interface
from tour_members import agency_plan, check_config, symbolond
from tour_records import BIRTHS, REGISTRAR, VERIFIER
from workplace import THA, VOTERS, fetch, profile, read, write

from network import SAMPLES, wait_until, write_births
from opencrvs import CLIENT, PATHS, SECRET, OpenCrvs

MIRROR = f'network/{THA}/THA-DOPA-MIRROR/mirror.toml'
OFFICE = ('symbolon', '--json', 'office', *REGISTRAR.split(), '--config', 'office/office.toml')
# This is the cosigning key whose seed is 32 times the byte 02.
WITNESS_KEY = 'witness.example+3176bd45+BIE5dw6ofRdfVqNUZsNMfszLjYqRtO43ol32D1uPybOU'
STANDARD_METHODS = ['/grpc.health.v1.Health/Check', '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo',
                    '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo']
FORMS = '''suspend_actions = ["REVOKE_REGISTRATION"]
reinstate_actions = ["REINSTATE_REVOKE_REGISTRATION"]
restrict_actions = ["SEAL"]
unrestrict_actions = ["UNSEAL"]
ignore_actions = ["ISSUE_CERTIFIED_COPY"]
[opencrvs.birth]
event = "birth"
place_kind = "child.placeOfBirth"
place_fields = { HEALTH_FACILITY = "child.birthLocation" }
unknown_if = { mother = "mother.detailsNotAvailable" }
fields = { sex = "child.gender", given_name = ["child.name/firstname", "child.name/middlename"] }
values = { birth_type = { TWIN = "twin" } }
[opencrvs.death]
event = "death"
[countries]
FAR = ""
'''


class Port:
    """Asks a server, and notes status, type and fields of its answers."""

    def __init__(self, tour, name, address, tls=None):
        self.tour, self.name, self.address, self.tls = tour, name, address, tls

    def fetch(self, path, body=None, token=None):
        return fetch(self.address, path, body, token, self.tls)

    def ask(self, path, body=None, token=None, route=None, case='', until=None):
        """`route` stands for a path with data in it. `until` is the status to wait for, if the server needs time."""
        source = f'{self.name} {"GET" if body is None else "POST"} {route or path}' + (case and f' ({case})')
        answers = []

        def answered():
            answers.append(self.fetch(path, body() if callable(body) else body, token))
            return until in (None, answers[-1][0])
        wait_until(answered, f'route {source}: {until}')
        status, kind, text = answers[-1]
        self.tour.facts.add(f'route {source}: {status} {kind}')
        if kind != 'application/json':
            return text
        self.tour.note(source, None, [json.loads(text)])
        return json.loads(text)


def audit_with_witness(t, auditor, key):
    """Leaves an export with the witness's cosignature."""
    write('witnessed/key', key)
    wait_until(lambda: t.run(f'audit {auditor} --witness {key}'.split()).code == 0, 'the witness has cosigned an entry')
    t.must(f'export {auditor} --out witnessed/export')
    t.must(f'audit --bundle witnessed/export --witness {key}', 'witness')
    t.case('not cosigned', f'audit --bundle witnessed/export --witness {WITNESS_KEY}')


def two_ledgers(t):
    """A small network begins its ledger twice, which leaves evidence. The tour's own network starts as its witness."""
    write('scratch/other.toml', 'origin = "other.symbolon.example"\n' + agency_plan(THA, t.addresses[7]))
    t.must('network init --config scratch/other.toml --out scratch/first')
    config = f'scratch/first/{THA}/node/node.toml'
    write(config, f'{read(config)}\n[http]\nlisten = "{t.addresses[8]}"\n')
    shutil.copytree('scratch/first', 'scratch/second')
    other, witness = Port(t, 'node', t.addresses[8]), Port(t, 'node', t.addresses[3])

    def begin(folder, first_row):
        t.must(f'network up {folder}')
        table, mapping = write_births(pathlib.Path('scratch'), 1, first_row)
        t.must(f'publish {table} --mapping {mapping} {profile(THA, "registrar", folder)}')

    begin('scratch/first', 1)
    desk = profile(THA, 'verifier', 'scratch/first')
    pathlib.Path('evidence').mkdir()
    t.paper('--attestation 0', 'evidence/paper', profile(THA, 'registrar', 'scratch/first'))
    t.must(f'member trust {desk} --out evidence/trust.json')
    status = f'node status {profile(THA, "operator", "scratch/first")}'
    wait_until(lambda: t.run(status.split()).code == 0, 'node status ends with 0')
    t.facts.add('exit symbolon node status: 0')
    log_key = other.ask('/keys').splitlines()[0]
    symbolond(t, 'data folder in use', '--config', config)
    t.must('network down scratch/first')
    t.case('unreachable', f'verify evidence/paper {desk}')

    config = f'network/{THA}/node/node.toml'
    write(config, f'{read(config)}\n[[witnessed_log]]\nkeys = ["{log_key}"]\n')
    check_config(t, 'node.toml', config)
    t.must('network up network')
    witness_key = next(key for key in witness.ask('/keys', until=200).splitlines() if f'/{THA}-1+' in key)
    config = f'scratch/second/{THA}/node/node.toml'
    write(config, f'{read(config)}\n[[witness]]\nurl = "http://{witness.address}"\nkey = "{witness_key}"\n')
    check_config(t, 'node.toml', config)

    begin('scratch/second', 2)
    t.case('other record', f'verify evidence/paper --linearizable {profile(THA, "verifier", "scratch/second")}')
    t.case('another ledger', f'member trust {desk} --out scratch/trust.json')
    shutil.copy(*glob.glob(f'scratch/first/{THA}/verifier/client.toml.evidence-*'), 'evidence/evidence')
    t.must('evidence verify evidence/evidence --trust evidence/trust.json')
    changed = bytearray(pathlib.Path('evidence/evidence').read_bytes())
    changed[len(changed) // 4] ^= 1
    pathlib.Path('scratch/evidence').write_bytes(changed)
    t.case('changed', 'evidence verify scratch/evidence --trust evidence/trust.json')

    def once_more():
        checkpoint = other.ask('/cosigned', until=200)  # the witness may be at the next one already
        return f'old {checkpoint.splitlines()[1]}\n\n{checkpoint}'.encode()
    witness.ask('/add-checkpoint', once_more, until=200)
    witness.ask('/add-checkpoint', re.sub(rb'^old \d+', b'old 0', once_more()), case='wrong size')
    audit_with_witness(t, profile(THA, 'auditor', 'scratch/second'), witness_key)
    t.must('network down scratch/second')


def ledger_routes(port):
    for path in ('/ready', '/health', '/', '/checkpoint', '/genesis', '/head', '/keys', '/membership'):
        port.ask(path, until=200)
    index = wait_until(lambda: port.ask('/clients/index', until=200), 'a client list').encode(errors='surrogateescape')
    port.ask(f'/clients/{index[-32:].hex()}', route='/clients/DIGEST', until=200)
    port.ask('/status/snapshot', until=200)
    port.ask('/status/segment/0', route='/status/segment/NUMBER')
    port.ask('/status/update/0', route='/status/update/SIZE')
    port.ask('/tile/0/000.p/1', route='/tile/LEVEL/INDEX')
    port.ask('/tile/entries/000.p/1', route='/tile/entries/INDEX')
    body = min(file for file in pathlib.Path('export').glob('bod*/**/*') if file.is_file()).relative_to('export')
    port.ask(f'/{body}', route=f'/{body.parent}/INDEX')
    port.ask('/tile/0/999', route='/tile/LEVEL/INDEX', case='not yet')


def web(t):
    node = Port(t, 'node', t.addresses[3])
    ledger_routes(node)
    node.ask('/statuslists/0', route='/statuslists/NUMBER')

    def of_a_leader():
        texts = [Port(t, 'node', address).ask('/metrics') for address in t.addresses[3:3 + len(VOTERS)]]
        t.facts.update(*map(interface.of_metrics, texts))
        return any(re.search(r'^symbolon_leader 1', text, re.M) for text in texts)
    wait_until(of_a_leader, 'metric symbolon_leader is 1 on some node')

    made = t.must(f'network add-mirror network --agency {THA} --source http://{node.address} --address {t.addresses[7]}')
    write(made['config'], f'{read(made["config"])}\n[http]\nlisten = "{t.addresses[8]}"\n')
    check_config(t, 'mirror.toml', MIRROR)
    server, mirror = t.start('mirror.log', 'symbolond', '--config', made['config']), Port(t, 'mirror', t.addresses[8])
    server.wait_for(lambda: mirror.fetch('/checkpoint')[2].split('\n')[:3] == node.fetch('/checkpoint')[2].split('\n')[:3],
                    'the mirror has the ledger')
    ledger_routes(mirror)
    mirror.ask('/metrics')
    verifier = f'network/{THA}/verifier/mirror.toml'
    write(verifier, f'node = "{made["name"]}"\nmirror = "{made["address"]}"\n' + read(f'network/{THA}/verifier/client.toml'))
    t.must(f'verify papers/short --profile {verifier}', 'short')
    t.accepted('client.toml', verifier)
    t.note('symbolond (stopped)', server.end(), [])
    symbolond(t, 'import', '--config', MIRROR, '--import', 'export')


def note_served(t, package, url, options):
    """A method may be in a .proto file, and yet not be served. Each gets an empty message."""
    pathlib.Path('scratch/empty').write_bytes(bytes(5))

    def status_of(method):
        answer = subprocess.run(
            ['curl', '-s', '--noproxy', '*', '--max-time', '120', *options, '-H', 'Content-Type: application/grpc',
             '-H', 'TE: trailers', '--data-binary', '@scratch/empty', '-D', '-', '-o', 'scratch/reply', url + method],
            capture_output=True, text=True, check=False)
        return re.search(r'^grpc-status: (\d+)', answer.stdout, re.M)

    for method in [fact.split()[1] for fact in t.facts if fact.startswith(f'rpc /{package}.')] + STANDARD_METHODS:
        # curl drops an answer that comes before its request has ended, so it may have to ask again.
        if wait_until(functools.partial(status_of, method), f'an answer to {method}')[1] != '12':  # UNIMPLEMENTED
            t.facts.add(f'served {method}' + f' beside {package}' * (method in STANDARD_METHODS))


def grpc(t):
    client = f'network/{THA}/verifier'
    note_served(t, 'symbolon.v1', f'https://{THA.lower()}-1.node.symbolon',
                ['--http2', '--cacert', f'network/{THA}/authority/ca.crt', '--cert', f'{client}/tls.crt',
                 '--key', f'{client}/tls.key', '--connect-to', f'::{t.addresses[0]}'])


def office(t):
    """One event of OpenCRVS is published, and one is left in the queue."""
    folder = pathlib.Path('office')
    (folder / 'inbox').mkdir(parents=True)
    write_births(folder, 2, 11)[0].rename(folder / 'inbox/births.csv')
    crvs = OpenCrvs(folder.resolve(), None)
    t.callback(crvs.close)
    write(folder / 'opencrvs.secret', SECRET + '\n', 0o600)
    write(folder / 'trigger.secret', 'the-secret-of-the-tour-for-its-triggers\n', 0o600)
    write(folder / 'opencrvs.pem', crvs.public_key.decode())
    events = json.loads(read(SAMPLES / 'opencrvs_birth_events.json'))[:2]
    places = re.findall(r'^[0-9a-f-]{36} = "BD-.*\n', read(SAMPLES / 'office.toml'), re.M)
    write(folder / 'office.toml', f'''listen = "127.0.0.1:0"
certificate = "../network/{THA}/node/tls.crt"
private_key = "../network/{THA}/node/tls.key"
[opencrvs]
auth = "{crvs.url}/auth"
events = "{crvs.url}/api/events"
client_id = "{CLIENT}"
client_secret_file = "opencrvs.secret"
public_key = "opencrvs.pem"
trigger_secret_file = "trigger.secret"
keep_years = 100
compare_hours = 0
time_zone = "Asia/Dhaka"
{FORMS}[watch]
folder = "inbox"
mapping = "births.mapping.toml"
keep_days = 36500
[places]
{"".join(places)}''')
    for event in events:
        for action in event['actions']:
            if action['type'] in ('CREATE', 'DECLARE', 'REGISTER'):
                crvs.act(event, action)
    write(folder / 'events.json', json.dumps(crvs.events))
    crvs.trouble[f'/api/events/events/{events[1]["id"]}'] = 503

    server = t.start('office.log', *OFFICE)
    tls = ssl.create_default_context(cafile=f'network/{THA}/authority/ca.crt')
    tls.check_hostname = False
    port = Port(t, 'office', f'127.0.0.1:{server.first_with("port")["port"]}', tls)
    t.accepted('office.toml', folder / 'office.toml')
    port.ask('/', until=200)
    for path in PATHS:
        port.ask(path.format('birth', 'REGISTER'), {}, crvs.token(eventId=events[0]['id']), path.format('TYPE', 'ACTION'))
    trigger = PATHS[0].format('birth', 'REGISTER')
    port.ask(trigger, {}, 'x.y.z', PATHS[0].format('TYPE', 'ACTION'), 'bad token')
    said = [server.first_with(field) for field in ('port', 'published', 'file')]
    t.note('symbolon office', None, said)

    attributes = t.must(f'records show {BIRTHS["valid"]} {REGISTRAR}')['attributes']
    subject = {'rn': BIRTHS['valid'], 'gn': attributes['given_name'], 'fn': attributes['family_name'],
               'dob': attributes['birth_date']}
    request = {'issuerDid': 'did:web:x', 'credentialData': {'type': ['VerifiableCredential'], 'credentialSubject': subject}}
    write('papers/of-opencrvs.sd-jwt', port.ask('/credentials/paper', request, crvs.token()))
    port.ask(trigger, {}, crvs.token(eventId=events[1]['id']), PATHS[0].format('TYPE', 'ACTION'))
    port.ask('/', case='an event waits', until=503)
    gone = '00000000-0000-4000-8000-000000000000'
    port.ask(trigger, {}, crvs.token(eventId=gone), PATHS[0].format('TYPE', 'ACTION'))
    server.end()
    t.must(f'office forget {gone} {REGISTRAR}')
    crvs.trouble.clear()
    t.case('check', f'office sync --config office/office.toml --check {REGISTRAR}')
    t.case('nothing to do', f'office {REGISTRAR}')


def desk(t, whose=VERIFIER):
    """Its routes serve only its own pages, so they are no part of the interface."""
    server = t.start('desk.log', 'symbolon', '--json', 'desk', '--no-browser', '--listen', '127.0.0.1:0', *whose.split())
    said = server.first_with('address')
    t.note('symbolon desk', None, [said])
    address, key = re.match(r'http://(.*)/#([0-9a-f]+)', said['address']).groups()
    server.wait_for(lambda: json.loads(fetch(address, '/api/about', {}, key)[2])['link']['snapshot_as_of'], 'the first sync')
    server.end()
