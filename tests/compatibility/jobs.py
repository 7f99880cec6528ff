"""Unattended jobs. `prepare` is what an agency has done with a release, and each function in JOBS is a job of the next night.

A job names its steps, and asserts nothing: replay.py compares what they achieve. It uses only what release 0.3.0 has.
"""
import base64
import json
import pathlib
import subprocess

from workplace import KEN, THA, TOKEN, profile, read, steward, write

from network import SAMPLES

VNM = 'VNM-XNC'
OFFICE, WITH_OFFICES, POST = profile(THA, 'registrar'), profile(VNM, 'registrar'), profile(KEN, 'verifier')
LOCKED = profile(KEN, 'registrar')
FIELDS = ['registration_number', 'registration_date', 'family_name', 'given_name', 'sex', 'birth_date']
GROUNDS = ['error', 'holder_request', 'fraud', 'court_order', '']
REGISTERED = ['Araya', 'Banda', 'Chanda', 'Dlamini', 'Eze']
STRANGERS = [f'{first}o{second}tunko' for first in 'BDFGK' for second in 'lmr']  # Each has further spellings.
SIGNER = f'network/{THA}/registrar/signer.key'
FULL_URI = 'pkcs11:token=registry;object=signer;type=private?pin-value=4711'


def birth(number, family, given='Mira'):
    return dict(zip(FIELDS, (number, '2024-06-01', family, given, 'F', '2024-05-06')))


def export(name, *rows):
    """Writes a table of (number, family name, status, given name), and returns the arguments that publish it."""
    lines = [','.join([*birth(number, family, *given).values(), status]) for number, family, status, *given in rows]
    write(f'{name}.csv', '\n'.join([','.join([*FIELDS, 'state']), *lines, '']))
    return f'publish {name}.csv --mapping births.toml --correct --yes {OFFICE}'


def prepare(place, addresses):
    write('plan.toml', 'origin = "jobs.symbolon.example"\n' + ''.join(
        f'[[agency]]\nid = "{agency}"\nname = "{agency}"\nissues = ["birth", "travel_document"]\naddress = "{address}"\n'
        'clients = ["registrar", "verifier", "auditor", "operator"]\n' for agency, address in zip((THA, KEN, VNM), addresses)))
    place.must('network init --config plan.toml --out network')
    for agency, web in zip((THA, KEN, VNM), addresses[3:]):
        node = f'network/{agency}/node/node.toml'
        write(node, read(node) + f'\n[http]\nlisten = "{web}"\n')
    registrar = OFFICE.split()[1]
    write(registrar, f'status_lists = "http://{addresses[3]}/statuslists"\n' + read(registrar))
    place.must('network up network')
    quotas = ' '.join(f'--budget all:all:all:{quota}' for quota in ('visa:30', 'school:30', 'border:1000'))
    for agency in THA, VNM:
        place.must(f'member lookup-keys {profile(agency, "registrar")} {steward(agency)} {quotas}')
    write('passphrase', 'these words protect nothing', 0o600)
    write('tokens', TOKEN, 0o600)
    prepare_records(place)
    prepare_mappings(place)
    prepare_signer(place)
    place.must('network down network')


def prepare_records(place):
    write('births.toml', 'version = 1\nrecord_type = "birth"\nrecord_version = 1\nkeep_years = 110\n[fields]\n' +
          ''.join(f'{name} = {{ column = "{name}" }}\n' for name in FIELDS) + '[status.state]\nok = "valid"\nvoid = "revoked"\n')
    families = {'A1': 'Okafor', 'A2': 'Petrov', 'B1': 'Quispe', 'B2': 'Rossi', '13': 'Silva', 'C2': 'Tanaka', '701': 'Umar',
                '702': 'Vargas', 'S1': 'Weber', 'S2': 'Xavier', 'W1': 'Yilmaz', 'L9': 'Böll',
                **{f'L{i}': family for i, family in enumerate(REGISTERED)}}
    place.must(export('first', *((number, family, 'ok') for number, family in families.items())))
    for number in 'A1', 'A2', 'B1', 'B2', 'C2', 'S1', 'S2':
        place.must(f'records export {number} --out credential.json {OFFICE}')
        place.must(f'present credential.json --disclose birth_date --out {number}.paper')
    for act in 'erase 13', 'suspend S1', 'suspend S2 --ground fraud':
        place.must(f'records {act} --yes {OFFICE}')
    passports = SAMPLES / 'travel_documents_vnm'
    place.must(f'publish {passports}.csv --mapping {passports}.mapping.toml {WITH_OFFICES}')
    place.must(f'records revoke X9014002 --ground lost --yes {WITH_OFFICES}')


def prepare_mappings(place):
    write('kenya.csv', read(SAMPLES / 'exports/births_ken.csv'))
    place.must(f'publish kenya.csv --propose kenya.toml --answer unused=none --keep-years 110 {LOCKED}')
    write('offices.csv', 'code,name\nN,North\n')
    place.must(f'clerk offices offices.csv {WITH_OFFICES}')
    for office in OFFICE, LOCKED, WITH_OFFICES:
        place.must(f'publish kenya.csv --mapping kenya.toml {office}')
    place.must(f'records passphrase --new-passphrase-file passphrase {LOCKED}')


def prepare_signer(place):
    pathlib.Path('token').mkdir()
    write('softhsm2.conf', 'directories.tokendir = token\n')
    for command in ('openssl genpkey -algorithm ec -pkeyopt group:P-256 -out signer.pem',
                    'softhsm2-util --init-token --free --label registry --pin 4711 --so-pin 5678',
                    'softhsm2-util --import signer.pem --token registry --pin 4711 --label signer --id 01'):
        subprocess.run(command.split(), env=place.env, check=True, stdout=subprocess.DEVNULL)
    for file in pathlib.Path(SIGNER).parent.glob('signer.*'):
        file.unlink()
    place.must(f'signer new --country TH --token {FULL_URI} {OFFICE}')
    place.must(f'records export W1 --as sd-jwt --out W1.paper {OFFICE}')


def verdict(night, step, paper):
    night.step(step, f'verify {paper}.paper --linearizable {POST}')


def stored_answers(night):
    night.step('unchanged_table', f'publish kenya.csv --mapping kenya.toml {OFFICE}')
    night.step('backup', f'records backup --out new/backup --backup-passphrase-file passphrase {OFFICE}')
    night.step('doctor', f'doctor {OFFICE}')
    for name, office, unlock in ('locked', LOCKED, '--passphrase-file passphrase'), ('offices', WITH_OFFICES, ''):
        night.step(f'propose_{name}', f'publish kenya.csv --propose new/{name}.toml {office}', only=['keep_years'])
        night.step(f'publish_{name}', f'publish kenya.csv --mapping new/{name}.toml {office} {unlock}')
    night.must(f'records backup --out new/offices --backup-passphrase-file passphrase {WITH_OFFICES}')
    has_old_mappings = pathlib.Path(f'network/{VNM}/registrar/mappings').exists()
    night.step('doctor_offices', f'doctor {WITH_OFFICES}',
               expected={'faults': [{'reason': 'unassigned_mappings'}] * has_old_mappings})
    write('new/kenya.csv', read('kenya.csv').replace('Father,\n', 'Father,imefutwa\n', 1))
    night.step('new_remark', f'publish new/kenya.csv --mapping kenya.toml {OFFICE}')


def exports(night):
    night.step('routine', export('a', ('A1', 'Okafor', 'ok', 'Miriam'), ('A2', 'Petrov', 'void'), ('A3', 'Zulu', 'ok')))
    verdict(night, 'corrected_paper', 'A1')
    verdict(night, 'cancelled_paper', 'A2')
    rows = ('B1', 'Quispe', 'void'), ('B2', 'Rossi', 'void'), ('B3', 'Quispe', 'ok'), ('B4', 'Nakamura', 'ok')
    night.step('held_row', export('b', *rows), expected={'exit': 2, 'applied': True, 'attested': 1, 'refused': 1})
    verdict(night, 'cancelled_beside_held', 'B2')
    night.step('new_beside_held', f'records show B4 {OFFICE}', only=['status'])
    night.step('held_record', f'records show B3 {OFFICE}', only=['status'])
    night.step('like_erased', export('c', ('13/2025', 'Moreau', 'ok'), ('C2', 'Tanaka', 'void')),
               expected={'exit': 2, 'applied': True, 'attested': 0, 'refused': 1})
    verdict(night, 'cancelled_beside_erased', 'C2')
    night.step('renumbered', export('d', ('701/2024', 'Umar', 'ok'), ('702/2024', 'Vargas', 'ok')))
    night.step('bad_row', export('e', ('E1', 'Lindgren', 'ok'), ('', 'Kowalski', 'ok')))
    cards = SAMPLES / 'identity_documents_phl'
    night.step('check_other_type', f'publish {cards}.csv --mapping {cards}.mapping.toml --check {OFFICE}', only=[],
               expected={'exit': 2})


def suspensions(night):
    for step, number in ('repeated', 'S1'), ('beside_fraud', 'S2'):
        night.step(f'suspend_{step}', f'records suspend {number} --yes {OFFICE}', only=['status'])
        night.step(f'reinstate_{step}', f'records reinstate {number} --yes {OFFICE}', only=['status'])
        verdict(night, f'paper_{step}', number)


def lookups(night):
    asked = f'--issuer {THA} --type birth --by no_place --linearizable {POST}'
    for step, purpose, families in ('tight_table', 'visa', STRANGERS + REGISTERED), ('ample_table', 'border', ['Boll', 'Eze']):
        write(f'{step}.csv', 'family_name,given_name,birth_date,sex\n' +
              ''.join(f'{one},Mira,2024-05-06,F\n' for one in families))
        night.step(step, f'lookup --table {step}.csv --answers new/{step} --purpose {purpose} {asked}')
        night.note(f'{step}_quota', {'used': quota_used(night, THA, purpose)})
    night.step('next_lookup', f'lookup family_name=Eze given_name=Mira birth_date=2024-05-06 sex=F --purpose visa {asked}')
    person = 'given_name=Mira birth_date=2024-05-06 sex=F'
    answers = [night.ask(f'lookup family_name={one} {person} --purpose school {asked}') for one in STRANGERS + REGISTERED]
    night.note('single_lookups', {'found': [answer.json['found'] for answer in answers]})
    night.note('single_lookups_quota', {'used': quota_used(night, THA, 'school')}, expected={'used': 24})


def quota_used(night, issuer, purpose):
    rows = night.must(f'journal show {profile(issuer, "auditor")}')['rows']
    return sum(row['asked'] for row in rows if row['purpose'] == purpose)


def passenger_list(night):
    write('crew.csv', 'Passport number,Issuing state\nX9007001,VNM\nX9014002,VNM\nX9999999,VNM\n')
    night.step('travellers', f'travellers crew.csv --yes {POST}')
    night.note('travellers_quota', {'used': quota_used(night, VNM, 'border')})


def service_calls(night):
    night.ask(f'start symbolon --json serve --http 127.0.0.1:0 --grpc 127.0.0.1:0 --token-file tokens {OFFICE}')
    for i, (ground, family) in enumerate(zip(GROUNDS, ['Gonzalez', 'Hussein', 'Ivanova', 'Jansen', 'Mbeki'])):
        name = ground or 'no_ground'
        first, second = ({'record': {'type': 'birth', 'attributes': birth(number, family)}} for number in (f'G{i}', f'H8{i}'))
        number = night.post(f'register_{name}', 'publish', first)['attestationNumber']
        night.post(f'revoke_{name}', 'revoke', {'attestationNumber': number, 'ground': ground})
        night.post(f'anew_{name}', 'publish', second)
    night.server.end()


def signers(night):
    exporting = f'records export L0 --as sd-jwt --out new/sd-jwt {OFFICE}'
    for step, flag in ('iss', ''), ('without_iss', '--without-iss'):
        night.must(f'{exporting} {flag}')
        night.note(step, {'has_iss': 'iss' in json.loads(base64.urlsafe_b64decode(read('new/sd-jwt').split('.')[1] + '=='))})
    # The key file holds the URI as it was given. Release 0.4.0 could make no signer with these.
    write('pin', '4711', 0o600)
    write(SIGNER, f'pkcs11:object=signer?pin-source=file:{pathlib.Path("pin").resolve()}\n', 0o600)
    night.step('unnamed_token', exporting)
    write(SIGNER, 'pkcs11:token=registry;object=signer\n', 0o600)
    write('openssl.cnf', 'openssl_conf = init\n[init]\nengines = engines\n[engines]\ncard = card\n[card]\nengine_id = pkcs11\n'
          'MODULE_PATH = /usr/lib/softhsm/libsofthsm2.so\nPIN = 4711\ninit = 0\n')
    night.env['OPENSSL_CONF'] = 'openssl.cnf'
    night.step('engine_pin', f'signer lists {OFFICE}', only=[])
    night.step('engine_revoke', f'records revoke W1 --yes {OFFICE}', only=[])
    verdict(night, 'engine_revoked_paper', 'W1')
    del night.env['OPENSSL_CONF']


def single_database(night):
    night.must(f'records migrate --to {night.new_database()} --yes --passphrase-file passphrase {LOCKED}')
    night.step('doctor_database', f'doctor --passphrase-file passphrase {LOCKED}')


JOBS = [stored_answers, exports, suspensions, lookups, passenger_list, service_calls, signers, single_database]
