"""No file costs a command more than its size justifies."""
import json
import os
import pathlib
import shlex
import shutil
import unittest

import cost
from network import BIN, ONE_NODE, ROOT, SAMPLES, Network
from worst_cases import in_csv, in_json, in_text, in_toml, in_workbook, workbook_bytes

AGENCY = 'network/THA-DOPA'
REGISTRAR, VERIFIER, AUDITOR, OPERATOR = (f'--profile {AGENCY}/{role}/client.toml'
                                          for role in ('registrar', 'verifier', 'auditor', 'operator'))
TABLE, MAPPING, RECORD = SAMPLES / 'births_tha.csv', SAMPLES / 'births_tha.mapping.toml', '910-2567-00002'
LISTS, SEALS = ROOT / 'tests/fuzz/travellers', SAMPLES / 'seals'
OFFLINE = '--offline --trust trust.json'

# These make the ordinary files.
SET_UP = f'''publish {TABLE} --mapping {MAPPING} {REGISTRAR}
records export {RECORD} --out credential.json {REGISTRAR}
present credential.json --disclose birth_date --offline --out paper.txt {REGISTRAR}
records certificate {RECORD} --out paper.pdf {REGISTRAR}
records template birth --templates templates
member trust --out trust.json {VERIFIER}
member propose agency THA-DOPA --name Other --out name.proposal {OPERATOR}
audit --report report.json {AUDITOR}
export --out export {AUDITOR}
log export --out log.jsonl {REGISTRAR}
signer new {REGISTRAR}
notices address --out own.card {REGISTRAR}
records backup --out backup --backup-passphrase-file passphrase {REGISTRAR}
network prepare --agency KEN-CRS --name Kenya --issues birth --address 127.0.0.1:4100 --out kenya
client request --agency THA-DOPA --name post --role verifier --genesis network/genesis --out post'''

# The ordinary file, its cases, and a command in which FILE stands for a case.
# That lies beside the ordinary file, unless it is a sample.
READERS = [
    (TABLE, in_csv, f'publish FILE --mapping {MAPPING} --check {REGISTRAR}'),
    (TABLE, in_workbook, f'publish FILE --mapping {MAPPING} --check {REGISTRAR}'),
    (SAMPLES / 'exports/births_ken.csv', in_csv, f'publish FILE --propose out {REGISTRAR}'),
    (SAMPLES / 'travel_documents_vnm.csv', in_csv, f'publish FILE --mapping {SAMPLES}/travel_documents_vnm.mapping.toml --check'),
    (MAPPING, in_toml, f'publish {TABLE} --mapping FILE --check'),
    (SAMPLES / 'national/offices.csv', in_csv, f'clerk offices FILE {REGISTRAR}'),
    ('people.csv', in_csv, f'lookup --table FILE --answers out --type birth --issuer THA-DOPA --purpose registration {VERIFIER}'),
    ('numbers.txt', in_text, f'records hand-over --list FILE --from 1001 --to 5001 --check {REGISTRAR}'),
    (LISTS / 'documents.csv', in_csv, f'travellers FILE --count {VERIFIER}'),
    (LISTS / 'documents.csv', in_workbook, f'travellers FILE --count {VERIFIER}'),
    (LISTS / 'crew.edi', in_text, f'travellers FILE --count {VERIFIER}'),
    (LISTS / 'bookings.edi', in_text, f'travellers FILE --count {VERIFIER}'),
    ('birth.json', in_json, f'records add FILE --type birth --check {REGISTRAR}'),
    ('credential.json', in_json, 'present FILE --disclose birth_date --offline --out out'),
    ('credential.json', in_json, f'records import FILE {REGISTRAR}'),
    ('paper.txt', in_text, f'verify FILE {OFFLINE}'),
    ('paper.txt', in_text, f'verify --lines FILE {OFFLINE}'),
    ('paper.pdf', in_text, f'verify FILE {OFFLINE}'),
    (SEALS / 'visa.png', in_text, f'verify FILE {OFFLINE}'),
    (SEALS / 'visa.bin', in_text, f'verify FILE --csca {SEALS}/trust {OFFLINE}'),
    (SEALS / 'visa.bin', in_text, f'verify --chip FILE --sod FILE {OFFLINE}'),
    (SEALS / 'visa.bin', in_text, f'verify --dtc FILE {OFFLINE}'),
    (SEALS / 'passport.txt', in_text, f'verify FILE {VERIFIER}'),
    (SEALS / 'trust/csca-de.pem', in_text, f'verify {SEALS}/visa.bin --csca FILE {OFFLINE}'),
    (SEALS / 'trust/crl-de.pem', in_text, f'verify {SEALS}/visa.bin --csca {SEALS}/trust --crl FILE {OFFLINE}'),
    (SEALS / 'visa.png', in_text, f'records letterhead --emblem FILE --check {REGISTRAR}'),
    ('trust.json', in_json, 'verify paper.txt --offline --trust FILE'),
    ('report.json', in_json, 'audit --bundle export --since FILE'),
    ('export/head', in_text, 'evidence verify FILE --trust trust.json'),
    ('export/head', in_text, 'journal verify FILE --trust trust.json'),
    ('log.jsonl', in_text, 'log check FILE'),
    ('own.card', in_text, f'notices add-partner FILE --agreement Treaty --receive death --yes {REGISTRAR}'),
    ('name.proposal', in_json, f'member show FILE {OPERATOR}'),
    ('kenya/KEN-CRS.founder', in_json, 'network found FILE --origin other.example --out out'),
    ('post/post.csr', in_text, 'client add network FILE --agency THA-DOPA --role verifier'),
    (f'{AGENCY}/steward/steward.toml', in_toml, 'member sign name.proposal --steward FILE --yes'),
    (f'{AGENCY}/verifier/client.toml', in_toml, 'node list --profile FILE'),
    (f'{AGENCY}/node/node.toml', in_toml, 'symbolond --check-config --config FILE'),
    ('network/network.toml', in_toml, 'network init --config FILE --out out'),
    ('network/genesis', in_text, 'client request --agency THA-DOPA --name post --role verifier --genesis FILE --out out'),
    (SAMPLES / 'office.toml', in_toml, f'office sync --check --config FILE {REGISTRAR}'),
    ('passphrase', in_text, f'records backup --out out --backup-passphrase-file FILE {REGISTRAR}'),
    ('backup', in_text, f'records restore FILE --backup-passphrase-file passphrase {VERIFIER}'),
    ('templates/birth.en.svg', in_text, f'records certificate {RECORD} --templates templates --out out.pdf {REGISTRAR}'),
    (SAMPLES / 'national/clerks.csv', in_csv, f'clerk import FILE --out out {REGISTRAR}'),
]


class Files(cost.CostTest):
    @classmethod
    def setUpClass(cls):
        cls.starter = cls.enterClassContext(cost.starter())
        cls.folder = folder = cls.enterClassContext(Network(ONE_NODE)).folder
        (folder / 'birth.json').write_text(json.dumps(json.loads((SAMPLES / 'birth.json').read_bytes())['record']['attributes']))
        (folder / 'people.csv').write_text('family_name,given_name,birth_date,sex\n' + 'Jaidee,Mali,2024-01-02,F\n' * 2)
        (folder / 'numbers.txt').write_text(RECORD + '\n')
        (folder / 'passphrase').write_text('these words protect nothing\n')
        for line in SET_UP.splitlines():
            code, said, _, _ = cls.run_line(line)
            assert code == 0, f'{line}: {said}'

    @classmethod
    def run_line(cls, line):
        shutil.rmtree(cls.folder / 'out', ignore_errors=True)
        for name in ('out', 'out.pdf'):
            (cls.folder / name).unlink(missing_ok=True)
        words = shlex.split(line if line.startswith('symbolond') else 'symbolon ' + line)
        return cls.starter.submit(cost.run, [BIN / words[0], *words[1:]], cls.folder).result()

    def test_every_reader(self):
        for ordinary, cases_of, line in READERS:
            if os.environ.get('SYMBOLON_READER', '') in line:
                self.judge_reader(self.folder / ordinary, cases_of, line)

    def judge_reader(self, ordinary, cases_of, line):
        seed = ordinary.read_bytes()
        suffix = '.xlsx' if cases_of is in_workbook else ordinary.suffix
        folder = ordinary.parent if ordinary.is_relative_to(self.folder) else self.folder
        file = folder / f'case{suffix}' if 'FILE' in line else ordinary

        def run(contents):
            file.write_bytes(contents)
            file.chmod(0o600)
            return self.run_line(line.replace('FILE', str(file)))
        _, said, usual_seconds, usual_mib = run(workbook_bytes([['a']]) if cases_of is in_workbook else seed)
        self.assertNotIn('--help', said, 'the command no longer reaches its file')

        def measure(contents):
            code, said, seconds, mib = run(contents)
            # A file has been read like one that is taken if it gets a question, if its rows are refused one by one, or
            # if its pages have no code.
            is_refused = code in (2, 5) and len(said) < 1000 and '--answer' not in said and 'no QR code' not in said
            return cost.Cost(seconds, mib - usual_mib, is_refused, said, code not in range(6), usual_seconds)
        command = ' '.join(word for word in line.split() if '/' not in word)
        self.judge(f'{command} ({pathlib.Path(ordinary.name).with_suffix(suffix)})', cases_of(seed), measure)
        file.write_bytes(seed)


if __name__ == '__main__':
    unittest.main()
