"""The tour's steps for every command and option of the desk's /api/run. They use the network of tour_national.py."""
import base64
import http.server
import json
import pathlib
import threading

from desk_page import Page
from tour_national import ASK_WALLET, BORDER, PARTNER, STAFF, STATE, add, issue, notice_about, record_file, show
from tour_offices import EMBLEM
from tour_records import ZONE
from workplace import NATIONAL, PHL, THA, profile, read, steward, write

import chip_test
from network import SAMPLES, write_births
from web_test import HOLDER

WHY = '--yes --ground=error --reason=Mistaken'
PASSPHRASE = '--passphrase-file=<state/passphrase'


def register(page, kind, name, options='', case='', **more):
    said = page.run(f'records add <{record_file(kind, name, **more)} --type={kind} --keep-years=100 --yes {options}', case)
    return said.get('attestation_number')


def tables(page):
    table, mapping = write_births(pathlib.Path('scratch'), 3)
    publish = f'publish <{table} --mapping=<{mapping}'
    page.run(f'{publish} --check --type=birth')
    page.run(f'{publish} --type=death', 'other type')
    page.run(f'{publish} --yes')
    page.run(f'{publish} --yes', 'repeated')
    page.run('records revoke 980000000003 --yes')
    page.run(f'{publish} --again --yes')
    write(table, read(table).replace('02,Somewhere', '02,Nearby') + '91,2024-05-06,Other,One,F,2023-02-30,Somewhere,91\n'
          '92,2024-05-06,Family,Given,F,2023-01-03,Somewhere,92\n')
    page.run(f'{publish} --correct --check')
    page.run(f'{publish} --correct --yes', 'bad rows')
    page.run(f'{publish} --correct --skip-bad --name=May --yes')
    refused = page.run('records waiting')['refused'][0]
    page.run(f'records waiting --refused={refused["id"]} --out=>refused.csv --mapping-out=>refused.toml')
    page.run(f'records waiting --dismiss={refused["item"]} --send')
    write('scratch/cells.json', json.dumps({5: {5: '2023-02-28'}}))
    page.run(f'records mend <{table} --mapping=<{mapping} --cells=<scratch/cells.json --out=>mended.csv --changes=>changes.csv')

    write('scratch/unclear.csv', 'number,registered,family,given,sex,born,colour\n1,05/06/2024,Family,Given,Q,01/02/2023,red\n')
    propose = 'publish <scratch/unclear.csv --type=birth'
    question = next(one for one in page.run(f'{propose} --propose=>first.toml')['questions'] if one['choices'])
    page.run(f'{propose} --propose=>second.toml --keep-years=100 --column=colour=birth_place --value=sex:Q=F '
             f'"--answer={question["id"]}={question["choices"][0]["answer"]}"')

    write('scratch/passport.csv', '\n'.join(read(SAMPLES / 'travel_documents_vnm.csv').splitlines()[:3]) + '\n')
    page.run(f'publish <scratch/passport.csv "--mapping=<{SAMPLES}/travel_documents_vnm.mapping.toml"')
    page.run('member lookup-keys --budget=all:all:all:border:200 --add=all:all --add=birth:birth_year_only')
    page.run('records tag')


def papers(page):
    register(page, 'birth', 'Plain', '--check')
    register(page, 'birth', 'Plain', case='refused', birth_date='2024-02-30')
    number = register(page, 'birth', 'Plain')
    register(page, 'birth', 'Plain', case='repeated')
    register(page, 'birth', 'Plain', case='differs', birth_place='Elsewhere')
    for record in ('B1-Plain --type=birth', f'--attestation={number}'):
        page.run(f'records find {record}')
        page.run(f'records show {record} --history')
    page.run('records find Rakthai Plain')
    for command in ('find', 'show', 'revoke --yes'):
        page.run(f'records {command} B1-Nobody', 'no such record')
    page.run('records show Rakthai', 'several')
    page.run('records export B1-Plain --type=birth --out=>plain.credential')
    page.run(f"records export --attestation={number} --as=sd-jwt '--holder-key={HOLDER}' --out=>plain.sd-jwt")
    page.run('records export B1-Plain --as=vds-nc --out=>seal.svg')

    write('scratch/emblem.svg', EMBLEM)
    page.run('records letterhead --state=Pilipinas --check --preview=>preview.png --language=fil')
    page.run('records letterhead --state=Pilipinas --state-english=Philippines --officer=Cruz --officer-title=Registrar '
             '--emblem=<scratch/emblem.svg')
    page.run('records letterhead --remove=emblem --remove=officer')
    page.run('records letterhead --emblem=<state/passphrase', 'no picture')
    page.run('records letterhead')
    page.run('records certificate B1-Plain --language=fil --check-at=https://check.symbolon.example --out=>plain.pdf')
    page.run(f'records certificate --attestation={number}-{number} --out=>range.pdf')
    day = page.run('records show B1-Plain')['published'][:10]
    page.run(f'records certificate --published={day} --out=>day.pdf')


def changes(page):
    number = register(page, 'birth', 'Changed')
    page.run('records suspend B1-Changed', 'not confirmed')
    page.run('records correct B1-Changed --set=birth_date=2024-02-30 --yes', 'refused')
    for act in ('suspend', 'reinstate', 'correct --set=birth_place=Elsewhere --set=sex=M', 'reissue', 'revoke', 'erase'):
        number = page.run(f'records {act} B1-Changed --type=birth {WHY}')['attestation_number']
        page.run(f'records {act} --attestation={number} --yes', 'repeated')
    survivor = register(page, 'birth', 'Twice')
    register(page, 'birth', 'Twice', case='duplicate', registration_number='B2-Twice')
    page.run(f'records revoke B2-Twice --survivor={survivor} --ground=duplicate --yes')
    page.run('records reinstate B2-Twice --yes', 'revoked')
    page.run('records certificate B2-Twice --out=>revoked.pdf', 'revoked')


def bad_requests(page):
    for line in ('records backup', 'records show B1-Plain --id=1', 'records show B1-Plain --office=N',
                 'records show B1-Plain --profile=other.toml', 'records show --type=', 'records waiting word',
                 'records export B1-Plain --out=../file', 'node status request.json'):
        page.run(line, 'unknown')
    for name, request in {'command': {'command': 'frobnicate'}, 'form': {'command': 1}, 'body': '[]',
                          'value': {'command': 'records show', 'options': {'attestation': 1}},
                          'words': {'command': 'records show', 'words': 'B1-Plain'}}.items():
        page.send(page.source(f'with wrong {name}'), request)
    page.send(page.source('with a false flag'),
              {'command': 'records suspend', 'words': ['B1-Plain'], 'options': {'yes': False}, 'about': {'page': 'records'}})
    for line in ('records show', 'records add', 'records export B1-Plain', 'records correct B1-Plain --yes', 'publish',
                 'records certificate B1-Plain', 'notices show', 'notices confirm 1 --yes', 'notices release --id=1', 'lookup'):
        page.run(line, 'missing argument')
    for line in ('records show --attestation=x', 'records suspend B1-Plain --ground=whim --yes', 'notices show x',
                 'records show B1-Plain --attestation=0', 'records add none.json --type=birth'):
        page.run(line, 'bad argument')
    for line in ('audit', 'journal show', 'member submit', 'clerk requests', 'records restrict --attestation=0', 'log show'):
        page.run(line, 'not permitted')


def locked_vault(t, page):
    t.must(f'records passphrase --new-passphrase-file state/passphrase {PARTNER}')
    page.run('records show B1-Plain', 'locked')
    page.run('records show B1-Plain --passphrase-file=<state/tokens/unnamed', 'wrong passphrase')
    page.run(f'records suspend B1-Twice --yes {PASSPHRASE}')
    # Deriving the key is slow. So the other commands only show that they take the option, and fail on its missing file.
    for line in ('publish <scratch/births.csv --mapping=<scratch/births.mapping.toml', 'records waiting', 'records tag',
                 'records add <scratch/record.json --type=birth --keep-years=100 --yes', 'records find B1-Plain',
                 'records export B1-Plain --out=no.txt', 'records certificate B1-Plain --out=no.pdf', 'records letterhead',
                 'records offer --attestation=0', 'notices list', 'notices show 1', 'notices dismiss 1', 'notices exchange',
                 *(f'records {act} B1-Plain --yes' for act in ('correct --set=sex=M', 'reissue', 'reinstate', 'revoke', 'erase')),
                 *(f'notices {act} 1 --attestation=0 --yes' for act in ('confirm', 'undo')),
                 *(f'notices {act} --id=1 --to={THA}' for act in ('release', 'withhold', 'withdraw'))):
        page.run(f'{line} --passphrase-file=none.txt', 'no such file')
    page.run(f'doctor {PASSPHRASE}', moving=['faults'])


def registrar(t):
    """An office with a vault of its own, and without log-ins."""
    page = Page(t, 'registrar', f'{PARTNER} {steward(PHL, NATIONAL)}')
    for step in (papers, changes, tables, bad_requests):
        step(page)
    locked_vault(t, page)
    page.server.end()


def openid_provider(t):
    """Starts a provider that only shows its configuration, and returns the file with the desk's settings for it."""
    class Configuration(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response_only(200)
            self.end_headers()
            endpoints = {f'{name}_endpoint': f'{url}/{name}' for name in ('authorization', 'token', 'userinfo')}
            self.wfile.write(json.dumps({'issuer': url, **endpoints}).encode())

    server = t.enter_context(http.server.HTTPServer(('127.0.0.1', 0), Configuration))
    url = f'http://127.0.0.1:{server.server_port}'
    threading.Thread(target=server.serve_forever, daemon=True).start()
    t.callback(server.shutdown)
    write('scratch/openid.toml', f'issuer = "{url}"\nclient_id = "desk"\nclient_secret_file = "../state/passphrase"\n'
          'scope = "openid"\nname_claim = "name"\nrole_claim = "role"\noffice_claim = "office"\nclerk_role = "clerk"\n'
          'supervisor_role = "supervisor"\nauditor_role = "auditor"\n'
          f'grace_minutes = 5\nrequire_auth_time = true\npost_logout_redirect_uri = "{url}"\n')
    t.accepted('openid.toml', 'scratch/openid.toml')
    return 'scratch/openid.toml'


def jurisdiction(t, ana, sam):
    record = f'--attestation={register(ana, "birth", "Secret", "--restricted")}'
    for line in (f'records show {record}', 'records find B1-Secret', f'records unrestrict {record}'):
        sam.run(line, 'restricted')
    ana.run(f'records show {record} --history', 'restricted')
    ana.run(f'records unrestrict {record}')
    for command in ('show', 'find', 'restrict', 'suspend --yes', 'offer', 'certificate --out=>no.pdf', 'export --out=>no.txt'):
        sam.run(f'records {command} {record}', 'other office')
    register(sam, 'birth', 'Secret', case='duplicate', registration_number='B2-Secret')
    sam.run('records waiting')
    offer = ana.run(f'records offer {record}')
    issue(t, 'scratch/wallet', offer['url'], offer['tx_code'], lambda: ana.run(f'records offer --ticket={offer["ticket"]}'))
    ana.run(f'records restrict {record}')
    for line in ('records tag', 'member lookup-keys', 'log show'):
        ana.run(line, 'not permitted')


def approvals(ana, ben, sam):
    register(ana, 'birth', 'Approved')
    for decision in ('reject', 'approve --yes'):
        ana.run(f'records revoke B1-Approved {WHY}', 'approval needed')
        request = next(one['request'] for one in ben.run('clerk requests')['requests'] if one['clerk'] == 'ana')
        ana.run(f'clerk approve {request} --yes', 'own request')
        sam.run(f'clerk {decision} {request}', 'other office')
        ben.run(f'clerk {decision} {request}')
        ben.run(f'clerk {decision} {request}', 'repeated')


def deaths(t, ana, sam):
    born = register(ana, 'birth', 'Late')
    add(t, 'death', 'Late', f'--office W {STATE}', sex='M')
    register(ana, 'birth', 'Emigrant', nationality='PHL')
    register(ana, 'death', 'Emigrant', nationality='PHL')
    listed = ana.run('notices list')
    late, abroad = notice_about('Late', listed), notice_about('Undecided', listed)
    ana.run(f'notices show {abroad} --search=B1-Plain --out=>notice.txt')
    sam.run(f'notices show {abroad}', 'other office')
    ana.run(f'notices confirm {late} --attestation={born} --yes', 'weak match')
    ana.run(f'notices confirm {late} --attestation={born} --by-hand --yes')
    ana.run('records show B1-Late', 'deceased')
    ana.run(f'notices undo {late} --attestation={born} --yes')
    ana.run(f'notices dismiss {notice_about("Emigrant", listed)}')
    birth, death = (f'--id={ana.run(f"records show {kind}1-Emigrant")["id"]} --to={PHL}' for kind in 'BD')
    ana.run(f'notices release {death}', 'no statement')
    ana.run(f'notices withhold {birth}')
    ana.run(f'notices release {birth} --nobody-has-fled --requested')
    ana.run(f'notices release {death} --nobody-has-fled --passport=X902')
    ana.run('notices exchange --now')
    ana.run(f'notices withdraw {death}')
    ana.run('notices list --all')


def office_log(eva):
    (line, *_) = eva.run('log show --actor=ana --act=revoke')['lines']
    eva.run(f'log show --id=2 --before={line["line"]}')
    eva.run('log unusual')
    eva.run('log export --out=>log.jsonl')
    eva.run('log check <scratch/log.jsonl --since=<scratch/log.jsonl')
    first, _, *rest = read('scratch/log.jsonl').splitlines(keepends=True)
    write('scratch/log.jsonl', ''.join([first, *rest]))
    eva.run('log check <scratch/log.jsonl', 'changed')
    for line in ('records show B1-Plain', 'records waiting', 'notices list', 'clerk requests', 'status 0', 'node list'):
        eva.run(line, 'not permitted')


def clerks(t):
    """The shared desk of the state. Ben's office is above Ana's, Sam's is another one, and Eva is the auditor."""
    page = Page(t, 'not logged in', f'{STATE} --shared --openid {openid_provider(t)}')
    page.port.ask('/api/provider', {'redirect_uri': f'http://{page.port.address}/'}, page.key)
    page.run('records show B1-Plain')
    ana, ben, sam, eva = map(page.logged_in, STAFF)
    page.port.ask('/api/about', {}, ana.key, case='of an office')
    page.port.ask('/api/types', {}, ana.key)
    status, kind, text = page.port.fetch('/api/countries', {}, ana.key)  # Its keys are data, so one stands for all.
    t.facts.add(f'route desk POST /api/countries: {status} {kind} THA={json.loads(text).get("THA")}')
    status, kind, _ = page.port.fetch('/api/call', {'operation': 'records drafts'}, ana.key)  # Its job may not have ended yet.
    t.facts.add(f'route desk POST /api/call: {status} {kind}')
    jurisdiction(t, ana, sam)
    approvals(ana, ben, sam)
    deaths(t, ana, sam)
    office_log(eva)
    page.server.end()


def passports(page):
    write('scratch/crew.csv', 'Name,Nationality,Passport\nTran,VNM,X0000001\n')
    page.run('travellers <scratch/crew.csv', 'question')
    page.run('travellers <scratch/crew.csv --answer=column:state=VNM --count')
    page.run('travellers <scratch/crew.csv --answer=column:state=VNM --yes --incomplete --purpose=border --or-offline')

    # The ledger does not have this passport, so that the verdicts do not change on the day when the sample expires.
    chip = chip_test.Chip()
    chip.folder = pathlib.Path('scratch')
    chip.certify('signer', '-CA', chip.certify('csca'), '-CAkey', 'scratch/csca.key')
    dg1 = chip_test.data_group_1(dict(zip(('mrz_line1', 'mrz_line2'), ZONE.split())))
    dg2 = chip_test.data_group_2(bytes.fromhex('ffd8 ffc0 000b 08 0213 019d 01011100 ffd9'))
    sod, tlv = chip.sign(dg1, dg2), chip_test.tlv
    page.run(f'verify <{chip.file("zone", ZONE.encode())} --purpose=border', 'zone')
    page.run(f'verify --chip=<{chip.file("dg1", dg1)} --dg2=<{chip.file("dg2", dg2)} --sod=<{chip.file("sod", sod)} '
             f'--csca=<scratch/csca.crt --crl=<{chip.crl("crl")} --offline')
    dtc = tlv('30', b'\x02\x01\x01', tlv('30', tlv('80', sod), tlv('81', dg1), tlv('82', dg2)))
    page.run(f'verify --dtc=data:;base64,{base64.b64encode(dtc).decode()} --offline')


def verifier(t):
    t.settle(NATIONAL)
    page = Page(t, 'verifier', BORDER)
    present = 'present <scratch/plain.credential'
    page.run(present)
    page.run(f'{present} --disclose=given_name,birth_date --offline --qr=>code.svg --out=>code.txt')
    page.run(f'{present} --disclose=given_name --disclose=sex --full --out=>full.txt')
    for option in ('--linearizable', '--offline'):
        page.run(f'verify <scratch/code.txt {option}')
    page.run('verify <scratch/plain.sd-jwt', 'sd-jwt')
    page.run('verify <state/passphrase --or-offline', 'unreadable')
    write('scratch/lines', f'{read("scratch/code.txt").strip()}\nno paper\n')
    page.run('verify <scratch/lines --lines')
    request = page.run(ASK_WALLET)
    page.run(f'verify --wallet --ticket={request["ticket"]}', 'waits')
    show(t, request['url'])
    page.run(f'verify --wallet --ticket={request["ticket"]}')
    passports(page)
    look_up = f'lookup --issuer={THA} --type=birth --by=no_place family_name=Rakthai birth_date=1950-02-03 sex=F'
    page.run(f'{look_up} given_name=Plain --purpose=registration')
    page.run(f'{look_up} given_name=Nobody --purpose=registration', 'nobody')
    page.run(f'{look_up} given_name=Plain --purpose=curiosity', 'refused')
    page.run('status 0 1')
    page.run('status 100000', 'no such attestation')
    for line in ('records show B1-Plain', 'records mend', 'publish', 'notices list', 'log check'):
        page.run(line, 'not permitted')
    page.server.end()


def auditor(t):
    page = Page(t, 'auditor', profile(THA, 'auditor', NATIONAL))
    entries = page.run('audit --number=0 --number=1 --report=>report.json')['entries']
    page.run('audit --full')
    page.run(f'audit --since=<scratch/report.json --before={entries}', moving=['newest_entries'])
    page.run('audit --at=2020-01-01 --number=0 --paper=<scratch/code.txt', moving=['newest_entries'])
    page.run('audit --at=2020-01-01 --time-zone=Asia/Bangkok --number=0', moving=['newest_entries'])
    listed = page.run(f'ledger list --agency={PHL} --kind=batch --key=1 --before={entries} --limit=2 --cached')['entries']
    page.run(f'ledger show {listed[0]["entry"]} --cached')
    page.run('ledger list --first=2020-01-01 --last=2200-01-01 --out=>entries.csv')
    page.run('journal export --one-file --out=>journal.file')
    page.run('journal show --first=2020-01-01 --last=2200-01-01 --head=<scratch/journal.file')
    page.run('lookup sex=F', 'not permitted')
    page.server.end()


def operator(t):
    own = profile(THA, 'operator', NATIONAL)
    page = Page(t, 'operator', f'{own} {steward(THA, NATIONAL)}')
    page.run(f'node status {THA}-1 --history --timeout=60', moving=['exit', 'warnings', 'history', 'peers', 'role'])
    page.run('node list')
    page.run('member list')
    t.must(f'member propose policy --agencies-renew-keys no {own} --out scratch/policy')
    t.must(f'member sign scratch/policy --yes {steward(PHL, NATIONAL)}')
    proposal = page.value('<scratch/policy')
    for command in ('show', 'sign --yes', 'submit'):
        page.run(f'member {command} {proposal}')
    page.server.end()
    page = Page(t, 'operator without a steward', own)
    page.run('member sign <scratch/policy --yes')
    page.server.end()
