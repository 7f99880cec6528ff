"""The tour's steps for registrars, holders, verifiers and auditors."""
import csv
import pathlib
import shutil
import subprocess

from workplace import PHL, THA, UNHCR, UNTIDY_PASSPHRASE, profile, read, steward, write, write_untidy_passphrase

from network import write_births
from web_test import HOLDER

TABLES = {'births_tha': THA, 'births_bgd': PHL, 'identity_documents_phl': PHL, 'travel_documents_vnm': PHL,
          'protection_status_unhcr': UNHCR}
REGISTRAR, VERIFIER, AUDITOR = profile(THA, 'registrar'), profile(PHL, 'verifier'), profile(THA, 'auditor')
# Births of births_tha.csv, by what becomes of them.
BIRTHS = {'valid': '910-2567-00002', 'suspended': '910-2567-00003', 'revoked': '941-2564-00001', 'corrected': '980000000001',
          'reissued': '980000000002', 'erased': '980000000003', 'reinstated': '980000000004'}
OWN_TABLE = 'tables/births.csv --mapping tables/births.mapping.toml'
LOOK_UP = f'lookup --issuer {THA} --type birth --by no_place --linearizable {VERIFIER} --purpose'
KAN = 'family_name=Jaidee given_name=Kan birth_date=2024-01-12 sex=M'
# What all rows of write_births have in common.
NAMESAKE = 'family_name=Family given_name=Given sex=F'
UTF_16_PASSPHRASE = 'backups/utf-16-passphrase'
ZONE = 'P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<\nL898902C36UTO7408122F1204159ZE184226B<<<<<10\n'


def table(name):
    return f'tables/{name}.csv --mapping tables/{name}.mapping.toml'


def publish(t):
    t.must(f'member lookup-keys {REGISTRAR} {steward(THA)} --budget all:all:all:registration:200')
    for name, agency in TABLES.items():
        t.must(f'publish {table(name)} {profile(agency, "registrar")}')
        t.accepted('mapping', f'tables/{name}.mapping.toml')
    # These tags come after their records.
    t.must(f'member lookup-keys {profile(PHL, "registrar")} {steward(PHL)} --budget all:all:all:registration:200')
    t.must(f'records tag {profile(PHL, "registrar")}')
    write_births(pathlib.Path('tables'), 6)
    t.must(f'publish {OWN_TABLE} {REGISTRAR}')
    t.settle()
    t.must(f'publish tables/births_tha.csv --propose tables/proposed.toml --keep-years 100 {REGISTRAR}', 'propose')
    write('scratch/unclear.csv', 'number,registered,family,given,sex,born,colour\n1,05/06/2024,Family,Given,Q,01/02/2023,red\n')
    t.case('propose', f'publish scratch/unclear.csv --propose scratch/unclear.toml --type birth {REGISTRAR}')

    # The settings that no sample has.
    rare = [line for line in read('tables/travel_documents_vnm.mapping.toml').splitlines() if 'hash' not in line]
    mapping = 'ef_sod = "chip"\nsheet = "Passports"\n' + '\n'.join(rare)
    mapping = mapping.replace('"ngay_sinh",', '"ngay_sinh", drop_below_year_if = ["noi_sinh", "?"], keep_day_if = ["*"],')
    mapping = mapping.replace('"ho" }', '"ho", lang = "vi", placeholders = ["?"], remove_titles = true }')
    mapping = mapping.replace('const = "td3"', 'from = "mrz"')
    write('tables/chips.mapping.toml', mapping)
    with open('tables/travel_documents_vnm.csv', encoding='utf-8', newline='') as source:
        header, first, *_ = csv.reader(source)
    write('tables/chips.csv', f'{",".join(header)},chip\n{",".join(first)},\n')
    t.must(f'publish {table("chips")} --check', 'check')
    t.accepted('mapping', 'tables/chips.mapping.toml')
    mapping = read('tables/births.mapping.toml').replace('"registered",', '"registered", utc_offset = "+07:00",')
    write('scratch/status.toml', mapping + '[status.place]\nSomewhere = "suspended"\n')
    t.must('publish tables/births.csv --mapping scratch/status.toml --check', 'check')
    t.accepted('mapping', 'scratch/status.toml')


def hand_out(t):
    """Papers of every kind, while all of them are valid."""
    pathlib.Path('papers').mkdir()
    t.must(f'signer new {REGISTRAR} --country TH')
    t.must(f'signer renew {REGISTRAR}')
    for name, number in BIRTHS.items():
        t.paper(number, f'papers/{name}', REGISTRAR)
    for name in ('valid', 'suspended', 'revoked'):
        for form in ('sd-jwt', 'vds-nc'):
            t.must(f'records export {BIRTHS[name]} --as {form} --out papers/{name}.{form} {REGISTRAR}')
    t.must(f"records export {BIRTHS['valid']} --as sd-jwt --holder-key '{HOLDER}' --out papers/bound.sd-jwt {REGISTRAR}")
    t.paper('X9014002', 'papers/passport', profile(PHL, 'registrar'))
    t.paper('9999-0001-2258-0037', 'papers/card', profile(PHL, 'registrar'))
    t.paper('--attestation 120', 'papers/refugee', profile(UNHCR, 'registrar'))
    t.must('records template birth --language th --templates templates')
    t.must(f'records certificate {BIRTHS["valid"]} --language th --templates templates --out scratch/printed.png {REGISTRAR}')
    scanned = subprocess.run(['zbarimg', '--nodbus', '--raw', '-q', '-Sdisable', '-Sqrcode.enable', 'scratch/printed.png'],
                             capture_output=True, check=True)
    write('papers/printed', scanned.stdout.decode())
    t.must('present papers/valid.credential', 'list')
    t.must('present papers/valid.credential --disclose family_name_latin,birth_year --out papers/short --qr scratch/short.svg')
    for form in ('offline', 'full'):
        t.must(f'present papers/valid.credential --disclose given_name,birth_date --{form} --out papers/{form} {VERIFIER}', form)


def change(t):
    changed = [t.must(f'records revoke {BIRTHS["revoked"]} --yes {REGISTRAR}'),
               t.must(f'records suspend {BIRTHS["suspended"]} --yes {REGISTRAR}')]
    t.must(f'records correct {BIRTHS["corrected"]} --set birth_place=Elsewhere --yes {REGISTRAR}')
    t.must(f'records reissue {BIRTHS["reissued"]} --yes {REGISTRAR}')
    t.must(f'records erase {BIRTHS["erased"]} --yes {REGISTRAR}')
    t.must(f'records suspend {BIRTHS["reinstated"]} --yes {REGISTRAR}')
    changed.append(t.must(f'records reinstate {BIRTHS["reinstated"]} --yes {REGISTRAR}'))
    t.must(f'signer lists {REGISTRAR}')
    t.case('not confirmed', f'records revoke {BIRTHS["valid"]} {REGISTRAR}')
    t.case('no such record', f'records show 0 {REGISTRAR}')
    t.must(f'records show {BIRTHS["corrected"]} {REGISTRAR}')
    t.must(f'records find {BIRTHS["corrected"]} {REGISTRAR}')
    t.settle()
    known = t.must(f'status {" ".join(str(said["attestation_number"]) for said in changed)} --linearizable {VERIFIER}')
    t.must(f'audit {AUDITOR} --before {known["as_of_index"]}', 'before')
    t.case('no such attestation', f'status 100000 --linearizable {VERIFIER}')

    # The next export has a changed row, a bad one, and two people who seem to be registered twice.
    rows = read('tables/births.csv').replace('2023-01-07,Somewhere', '2023-01-07,Nearby')
    write('scratch/next.csv', rows + '91,2024-05-06,Family,Given,F,2023-02-30,Somewhere,91\n'
          '92,2024-05-06,Family,Given,F,2023-01-06,Somewhere,92\n93,2024-05-06,Other,One,M,2023-03-04,Somewhere,93\n'
          '94,2024-05-06,Other,One,M,2023-03-04,Somewhere,94\n')
    next_table = f'publish scratch/next.csv --mapping tables/births.mapping.toml --correct {REGISTRAR}'
    t.must(f'records renumber scratch/next.csv --mapping tables/births.mapping.toml --check {REGISTRAR}')
    t.case('check with findings', f'{next_table} --check')
    t.case('bad rows', f'{next_table} --yes')
    t.case('skip bad rows', f'{next_table} --yes --skip-bad')
    t.settle()


def verify(t):
    t.must(f'member trust {VERIFIER} --out trust.json --list scratch/issuers')
    t.wrote('trust bundle', 'trust.json')
    t.wrote('list of issuers', 'scratch/issuers.json')
    for name in ('short', 'full', 'printed', 'suspended', 'revoked', 'corrected', 'valid.sd-jwt', 'bound.sd-jwt', 'valid.vds-nc',
                 'revoked.sd-jwt'):
        t.case(name, f'verify papers/{name} --linearizable {VERIFIER}')
    offline = '--offline --trust trust.json'
    t.case('offline', f'verify papers/offline {offline}')
    t.case('offline without statement', f'verify papers/short {offline}')
    t.case('offline without status list', f'verify papers/valid.sd-jwt {offline}')
    t.case('old statement', f'verify papers/offline {offline} --max-age 0')
    t.case('old trust bundle', f'verify papers/offline {offline} --max-trust-age 0')
    t.case('other network', f'verify evidence/paper {offline}')
    write('scratch/forged', read('papers/valid.vds-nc').replace('KAN', 'TAN'))
    t.case('forged', f'verify scratch/forged {offline}')
    write('scratch/text', 'no paper\n')
    t.case('unreadable', f'verify scratch/text {offline}')
    write('scratch/zone', ZONE)
    t.case('zone', f'verify scratch/zone --purpose border {VERIFIER}')
    t.case('zone offline', f'verify scratch/zone {offline}')
    t.case('no visa', f'verify papers/offline --passport scratch/zone {offline}')
    t.case('another holder', f'verify papers/printed --passport scratch/zone --compare-holder --linearizable {VERIFIER}')
    dg1 = b'\x61\x5b\x5f\x1f\x58' + read('scratch/zone').replace('\n', '').encode()
    pathlib.Path('scratch/dg1').write_bytes(dg1)
    t.case('chip', f'verify --chip scratch/dg1 {offline}')
    pathlib.Path('scratch/dtc').write_bytes(bytes.fromhex('3068 020101 3061 815d') + dg1 + bytes.fromhex('8200 a000'))
    t.case('dtc of type 3', f'verify --dtc scratch/dtc {offline}')
    t.case('no file', f'verify scratch/none {offline}')
    t.must(f'sync {VERIFIER} --out scratch/stick')
    t.must('sync --from scratch/stick --out scratch/post', 'import')
    t.case('by snapshot', f'verify papers/offline {VERIFIER} --by-snapshot --or-offline scratch/post/trust.json')
    write('scratch/lines', read('papers/short').strip() + '\n' + read('papers/revoked').strip() + '\n')
    t.case('lines', f'verify scratch/lines --lines --linearizable {VERIFIER}')
    t.must(f'holder report papers/valid.credential {VERIFIER}')
    t.case('revoked', f'holder report papers/revoked.credential {VERIFIER}')


def look_up(t):
    t.must(f'{LOOK_UP} registration {KAN}')
    t.case('nobody', f'{LOOK_UP} registration {NAMESAKE} birth_date=1999-09-09')
    t.case('several', f'{LOOK_UP} registration {NAMESAKE} birth_date=2023-01-06')
    t.case('not valid', f'{LOOK_UP} registration {NAMESAKE} birth_date=2023-01-04')
    t.case('refused', f'{LOOK_UP} curiosity {KAN}')
    t.case('too little', f'{LOOK_UP} registration sex=F')
    write('tables/people.csv', 'family_name,given_name,birth_date,sex\nJaidee,Kan,2024-01-12,M\nJaidee,Nobody,2024-01-12,M\n')
    t.must(f'{LOOK_UP} registration --table tables/people.csv --answers tables/answers.csv', 'table')
    write('tables/crew.csv', 'Name,Nationality,Passport\nTran,VNM,X9014002\nSignature,,\n')
    t.case('question', f'travellers tables/crew.csv {VERIFIER}')
    t.must(f'travellers tables/crew.csv --answer column:state=Nationality --count {VERIFIER}', 'count')
    t.case('', f'travellers tables/crew.csv --answer column:state=VNM --yes --report tables/report.csv {VERIFIER}')
    t.case('list', f'verify tables/crew.csv {VERIFIER}')

    t.must(f'journal show {AUDITOR}')
    t.must(f'journal verify {AUDITOR}')
    t.must(f'journal export {AUDITOR} --out journal')
    t.must(f'journal export {AUDITOR} --one-file --out journal.file')
    shutil.copytree('journal', 'scratch/journal')
    day = min(file for file in pathlib.Path('scratch/journal').iterdir() if file.name != 'head')
    day.write_bytes(day.read_bytes().partition(b'\n')[2])
    t.case('changed', 'journal verify scratch/journal --trust trust.json')
    t.case('changed', 'journal show scratch/journal --trust trust.json')
    t.case('not permitted', f'journal show {VERIFIER} --node {THA}-1')


def lock(t):
    """Leaves a vault with a passphrase, and backups of it and of its agency's keys. The backups' passphrase is in UTF-16."""
    registrar, folder = profile(UNHCR, 'registrar'), f'network/{UNHCR}/registrar'
    write_untidy_passphrase()
    t.must(f'records rekey --yes {registrar}')
    t.must(f'records passphrase --new-passphrase-file {UNTIDY_PASSPHRASE} {registrar}')
    write(UTF_16_PASSPHRASE, '', 0o600)
    pathlib.Path(UTF_16_PASSPHRASE).write_text('wide words protect nothing at all\r\n', encoding='utf-16')
    t.must(f'records backup --out backups/locked-vault --backup-passphrase-file {UTF_16_PASSPHRASE} '
           f'--passphrase-file {UNTIDY_PASSPHRASE} {registrar}')
    t.must(f'node backup network/{UNHCR}/authority --out backups/authority --passphrase-file {UTF_16_PASSPHRASE}')
    write(f'{folder}/to-restore.toml', 'vault = "to-restore.vault"\n' + read(f'{folder}/client.toml'))


def keep(t):
    """Backups, an export and audits."""
    pathlib.Path('tables/later').mkdir()
    write_births(pathlib.Path('tables/later'), 1, 21)  # for later versions; a larger batch would be shuffled
    write('passphrase', 'seven words that protect nothing at all\n', 0o600)
    t.must(f'records backup --out backups/vault --backup-passphrase-file passphrase {REGISTRAR}')
    t.must(f'node backup network/{THA}/node network/genesis --out backups/node --passphrase-file passphrase')
    t.must('node restore backups/node --to scratch/restored --passphrase-file passphrase')
    for name in ('restored', 'to-restore'):
        write(f'network/{THA}/registrar/{name}.toml',
              read(f'network/{THA}/registrar/client.toml').replace('records.vault', f'{name}.vault'))
    t.must(f'records restore backups/vault --backup-passphrase-file passphrase --profile network/{THA}/registrar/restored.toml')
    t.settle()
    t.must(f'member trust {VERIFIER} --out trust.json')
    shutil.copy('trust.json', f'network/{PHL}/verifier')  # beside the status lists that it has fetched
    t.must(f'sync {VERIFIER} --out snapshot')
    t.must('site --from snapshot --out scratch/site')
    t.must(f'export {AUDITOR} --out export')
    t.must(f'audit {AUDITOR} --number 0 --number 1 --report report.json')
    t.wrote('audit report', 'report.json')
    t.must(f'audit {AUDITOR} --state scratch/audit-state --full', 'state')
    # An audit that cannot write its report keeps the file from which it goes on.
    t.case('no folder for the report', 'audit --bundle export --trust trust.json --resume interrupted --report none/report.json')
    assert pathlib.Path('interrupted').exists(), 'the audit has not saved how far it is'
    shutil.copytree('export', 'scratch/export')
    write('scratch/export/README', 'no part of an export\n')
    body = min(file for file in pathlib.Path('scratch/export').glob('bod*/**/*') if file.is_file())
    body.write_bytes(bytes(byte ^ 1 for byte in body.read_bytes()))
    t.case('changed entry', 'audit --bundle scratch/export --trust trust.json')
    body.unlink()
    t.case('missing file', 'audit --bundle scratch/export --trust trust.json')
