"""Unattended jobs on records that have ended, and return. They need 0.7.0, and have two networks of their own."""
import glob
import hashlib
import json
import pathlib
import shutil

from jobs_guarantees import REGISTER
from tour import own_addresses
from workplace import THA, profile, read, steward, write


def born(number, family):
    return {'registration_number': f'B{number}', 'registration_date': '2024-06-01', 'family_name': family, 'given_name': 'Lena',
            'sex': 'F', 'birth_date': f'{1950 + number}-05-06', 'birth_place': 'Nan'}


def found_network(night, name, address, settings=''):
    """Returns the option that names its registrar's profile."""
    write('new/plan.toml', f'origin = "{name}.symbolon.example"\n{settings}[[agency]]\nid = "{THA}"\nname = "{THA}"\n'
          f'issues = ["birth"]\naddress = "{address}"\nclients = ["registrar", "verifier", "auditor", "operator"]\n')
    night.must(f'network init --config new/plan.toml --out new/{name}')
    night.must(f'network up new/{name}')
    return profile(THA, 'registrar', f'new/{name}')


def publish(night, office, record, options=''):
    REGISTER.table(record)
    return night.ask(f'publish table.csv --mapping table.toml --yes {options} {office}').json


def show(night, office, record):
    return night.must(f'records show {record["registration_number"]} {office}')


def erased_and_restricted(night, office):
    """A form may take an erased number only in the office that has inherited it."""
    birth = born(1, 'Adeyemi')
    publish(night, office, birth)
    night.must(f'records erase B1 --yes {office}')
    write('offices.csv', 'code,name\nN,North\n')
    night.must(f'clerk offices offices.csv --local-numbers birth {office}')
    night.must(f'records hand-over --from * --to N --yes {office}')
    write('form.json', json.dumps(birth))
    night.must(f'records add form.json --type birth --keep-years 110 --restricted --decide valid --yes --office N {office}')
    lines = ' '.join(f'{name}={birth[name]}' for name in ('registration_number', 'family_name', 'given_name', 'birth_date'))
    said = night.ask(f'lookup {lines} --issuer {THA} --type birth --by certificate --purpose border --linearizable '
                     f'{profile(THA, "verifier", "new/former")}')
    night.note('erased_and_restricted', {'found': said.json['found']}, expected={'found': 'one'})


def log_after_undo(night, office):
    birth = born(2, 'Brandt')
    night.must(f'records undo {publish(night, office, birth)["publication"]} --yes {office}')
    publish(night, office, birth | {'birth_place': 'Loei'})
    lines = night.must(f'log show --act correct {office}')['lines']
    night.note('log_after_undo', {'corrections': len(lines)}, expected={'corrections': 0})


def undo_after_theft(night, office):
    birth = born(3, 'Chaudhry')
    wrong = publish(night, office, birth)['publication']
    shutil.copytree(f'new/former/{THA}', 'new/former/stolen', ignore=shutil.ignore_patterns('records.vault*', 'node'))
    thief = profile('stolen', 'registrar', 'new/former')
    night.must(f'status set revoked {show(night, office, birth)["attestation_number"]} {thief}')
    publish(night, office, born(4, 'Dimitrov'), '--revoke-lost')
    night.must(f'records reissue B3 --yes {office}')
    night.must(f'records undo {wrong} --yes {office}')
    night.note('undo_after_theft', {'status': show(night, office, birth)['status']}, expected={'status': 'revoked'})


def request_for_revoked(night, office):
    birth = born(6, 'Farouk')
    publish(night, office, birth)
    night.must(f'records revoke B6 --yes {office}')
    attestation = show(night, office, birth)['attestation_number']
    night.must(f'clerk add ana --new-passphrase-file passphrase {office}')
    night.must(f'clerk add ben --new-passphrase-file passphrase {office}')
    night.must(f'clerk rule revoke {office}')
    done = night.ask(f'status set revoked {attestation} --clerk ana --clerk-passphrase-file passphrase {office}')
    night.note('request_for_revoked', {'exit': done.code, 'asks': 'approval_needed' in done.out},
               expected={'exit': 2, 'asks': False})
    night.must(f'clerk rule revoke --off {office}')


def moved_fraud(night, office, address):
    birth = born(5, 'Esposito')
    publish(night, office, birth)
    night.must(f'records revoke B5 --ground fraud --yes {office}')
    night.must(f'export {profile(THA, "auditor", "new/former")} --out new/end')
    night.kill_nodes('new/former')

    digest = hashlib.sha256(read('new/end/checkpoint').encode()).hexdigest()
    office = found_network(night, 'successor', address, f'agreement = "{digest}"\n')
    for file in glob.glob(f'new/former/{THA}/registrar/records.vault*'):
        shutil.copy(file, pathlib.Path('new/successor', THA, 'registrar'))
    night.must(f'records reattest --predecessor new/end --agreement new/end/checkpoint --yes {office}')
    publish(night, office, birth, '--again')
    night.note('moved_fraud', {'status': show(night, office, birth)['status']}, expected={'status': 'revoked'})
    night.kill_nodes('new/successor')


def returning_records(night):
    former, successor, *_ = own_addresses()
    office = found_network(night, 'former', former)
    night.must(f'member lookup-keys {office} {steward(THA, "new/former")} --add birth:certificate '
               '--budget all:birth:certificate:border:1000')
    for job in log_after_undo, undo_after_theft, request_for_revoked, erased_and_restricted:
        job(night, office)
    moved_fraud(night, office, successor)


JOBS = [returning_records]
