"""Publishes the records of checks_plan.py, and makes their papers."""
import concurrent.futures
import json
import pathlib

from checks_plan import SEALS_PASSPORT
from register import NETWORK, OFFICE, Row
from wallet import Wallet
from workplace import fetch, write

from chip_test import ChipMaker, data_group_2, openssl, tlv
from network import SAMPLES, wait_until

FOLDER = pathlib.Path(NETWORK, 'papers')
CHALLENGE = bytes(range(8))
PORTRAIT = data_group_2(bytes.fromhex('ffd8 ffc0 000b 08 0213 019d 01011100 ffd9'))
CORRECTIONS = {'visa': 'stay_days=60', 'marriage': 'party_2_given_name=Other', 'death': 'death_place=Other',
               'protection_status': 'case_number=7'}
OTHER_TEXTS = {'foreign zone': SEALS_PASSPORT, 'unregistered zone': Row('P1', 'Nobody', 'P').zone,
               'traveller list': 'Name,Passport number,Issuing state\nDOE JANE,P2,THA\n',
               'web address': 'https://check.example/', 'text': 'This is no paper.', 'empty': ''}


def type_of(record):
    return 'travel_document' if record.row.code else record.kind


def attributes_of(record):
    row = record.row
    person = {'family_name': row.family, 'given_name': row.given, 'sex': 'F', 'birth_date': row.born}
    entry = {'registration_number': row.number, 'registration_date': row.issued}
    document = {'document_number': row.number, 'issue_date': row.issued, 'expiry_date': row.expiry}
    if row.code:
        return person | document | {'document_code': row.code, 'issuing_state': 'THA', 'nationality': 'THA', 'mrz': row.zone,
                                    'mrz_format': {'P': 'td3', 'I': 'td2', 'V': 'mrva'}[row.code]}
    divorce = {'dissolution_date': row.expiry, 'dissolution_kind': 'divorce'} if row.expiry < '2026' else {}
    return {
        'birth': person | entry,
        'death': person | entry | {'death_date': row.issued},
        'marriage': {f'party_1_{name}': value for name, value in person.items()} | entry | divorce |
                    {'marriage_date': row.issued, 'party_2_family_name': 'Spouse', 'party_2_sex': 'M'},
        'identity_document': person | document | {'document_kind': 'national_id', 'issuing_country': 'THA'},
        'protection_status': person | {'individual_number': row.number, 'status_kind': 'refugee', 'granting_country': 'THA',
                                       'granted_date': row.issued, 'expiry_date': row.expiry},
        'visa': person | {'visa_number': row.number, 'passport_number': record.passport.number, 'passport_state': 'THA',
                          'nationality': 'THA', 'valid_from': row.issued, 'expiry_date': row.expiry, 'entries': 'single',
                          'stay_days': '30'},
    }[record.kind]


def damaged(content, paper):
    at = int(len(content) * paper.damaged_at)
    other = b'7' if content[at:at + 1] != b'7' else b'8'
    return {'': content, 'cut': content[:at], 'altered': content[:at] + other + content[at + 1:]}[paper.damage]


class Front:
    """The wallet front, as a wallet calls it."""

    def __init__(self, address):
        self.address = address

    def ask(self, path, body, token=None):
        return json.loads(fetch(self.address, path, body, token)[2])


class Issuer(ChipMaker):
    def __init__(self, place, front):
        self.place, self.front, self.folder = place, front, FOLDER

    def make_chip_keys(self):
        FOLDER.mkdir()
        csca = self.certify('csca', '-subj', '/C=TH/CN=csca')
        signer = self.certify('signer', '-subj', '/C=TH/CN=signer', '-CA', csca, '-CAkey', FOLDER / 'csca.key')
        self.crl('revoked.crl', signer)
        self.certify('chip')
        openssl('pkey', '-in', FOLDER / 'chip.key', '-pubout', '-outform', 'DER', '-out', FOLDER / 'public')
        openssl('dgst', '-sha256', '-sign', FOLDER / 'chip.key', '-out', FOLDER / 'response', self.file('challenge', CHALLENGE))

    def records(self, command, record, options=''):
        return self.place.must(f'records {command} {record.row.number} --type {type_of(record)} {options} {OFFICE}')

    def publish(self, record):
        write('record.json', json.dumps(attributes_of(record)))
        self.place.must(f'records add record.json --type {type_of(record)} --keep-years 110 --yes {OFFICE}')

    def change(self, record):
        value = CORRECTIONS.get(record.kind, 'birth_place=Other')
        if record.fate != 'valid':
            self.records(record.fate, record, '--yes' + f' --set {value}' * (record.fate == 'correct'))

    def issue(self, paper, file):
        """Writes the paper into the file, or a chip into a folder of that name."""
        if not paper.record:
            file.write_bytes(OTHER_TEXTS[paper.form].encode() if paper.form in OTHER_TEXTS
                             else (SAMPLES / 'seals' / paper.form).read_bytes())
        elif paper.form in ('chip folder', 'chip files', 'dtc'):
            self.issue_chip(paper, file)
        elif paper.form == 'wallet':
            self.offer(paper.record, Wallet(file))
        elif paper.form in ('pdf', 'png'):
            attestation = self.place.find(paper.record.row.number, type_of(paper.record))['attestation_number']
            self.place.must(f'records certificate --attestation {attestation} --out {file} {OFFICE}')
        else:
            self.issue_text(paper, file)
            file.write_bytes(damaged(file.read_bytes().strip(), paper))

    def issue_text(self, paper, file):
        record = paper.record
        if paper.form == 'zone':
            write(file, record.row.zone)
        elif paper.form in ('sd-jwt', 'vds-nc', 'evisa'):
            self.records('export', record, f'--as {paper.form.replace("evisa", "vds-nc")} --out {file}')
        else:
            self.records('export', record, '--out credential.json')
            names = [name + '_latin' * name.endswith('_name') for name in attributes_of(record)]
            form = {'short': '', 'signed': f'--offline {OFFICE}', 'full': f'--full {OFFICE}'}[paper.form]
            self.place.must(f'present credential.json --disclose {",".join(names)} {form} --out {file}')

    def chip_of(self, row):
        groups = {'dg1': b'\x61\x5b\x5f\x1f\x58' + row.zone.replace('\n', '').encode(), 'dg2': PORTRAIT,
                  'dg15': tlv('6f', (FOLDER / 'public').read_bytes())}
        return groups | {'sod': self.sign(*groups.values())}

    def issue_chip(self, paper, file):
        chip = self.chip_of(paper.record.row)
        part = list(chip)[int(paper.damaged_at * 100) % len(chip)]
        chip[part] = damaged(chip[part], paper)
        if paper.form == 'dtc':
            groups = (tlv(tag, chip[name]) for tag, name in (('80', 'sod'), ('81', 'dg1'), ('82', 'dg2')))
            file.write_bytes(tlv('30', b'\x02\x01\x01', tlv('30', *groups)))
            return
        file.mkdir()
        for name, content in chip.items():
            (file / name).write_bytes(content)

    def offer(self, record, wallet):
        offer = self.place.ask(f'records offer {record.row.number} --no-wait {OFFICE}').objects[0]
        with concurrent.futures.ThreadPoolExecutor(1) as phone:
            received = phone.submit(wallet.receive, self.front, offer['url'], offer['tx_code'])
            finish = f'records offer --ticket={offer["ticket"]} --no-wait {OFFICE}'
            wait_until(lambda: received.done() or self.place.ask(finish).json.get('issued'), 'the credential')
            received.result()
