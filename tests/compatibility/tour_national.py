"""The tour's third network: a state with a shared vault on PostgreSQL, its partner for notices, and a front for wallets."""
import concurrent.futures
import json
import pathlib
import re
import shutil
import subprocess
import time

import interface
from tour_offices import birth
from tour_servers import Port
from wallet import Wallet, openssl, query_of
from workplace import DUMP, NATIONAL, PHL, SHARED_PROFILE, THA, TOKEN, profile, read, steward, write

from network import wait_until

STATE, PARTNER = (profile(agency, 'registrar', NATIONAL) for agency in (THA, PHL))
BORDER = profile(PHL, 'verifier', NATIONAL)
SERVE_STATE = f'symbolon --json serve {STATE} --token-file state/tokens/unnamed --http 127.0.0.1:0'
RIGHTS = ('verify', 'find', 'publish', 'print', 'correct', 'suspend', 'reinstate', 'revoke', 'notice', 'offer')
STAFF = {'ana': '--office N1', 'ben': '--office N', 'sam': '--office S', 'eva': '--role auditor'}
ASK_WALLET = 'verify --wallet --type=birth --ask=family_name_latin,birth_date'
# Each has a year of birth of their own, so that a death matches one person only.
PEOPLE = ('Plain', 'Hidden', 'Dead', 'Abroad', 'Undecided', 'Holder', 'Merged', 'Released', 'Unsent', 'Stranger', 'Late',
          'Exported', 'Served', 'Erased', 'Departed')


def clerk(name):
    return f'{STATE} --clerk {name} --clerk-passphrase-file state/passphrase'


def record_file(kind, name, **more):
    """Writes the record of one of PEOPLE. Its number is like B1-Plain for a birth, and D1-Plain for a death."""
    attributes = birth(f'{kind[0].upper()}1-{name}', given_name=name, given_name_latin=name, nationality='THA',
                       birth_date=f'{1950 + 3 * PEOPLE.index(name)}-02-03')
    write('scratch/record.json', json.dumps(attributes | ({'death_date': '2024-05-02'} if kind == 'death' else {}) | more))
    return 'scratch/record.json'


def add(t, kind, name, who, **more):
    file = record_file(kind, name, **more)
    return t.must(f'records add {file} --type {kind} --keep-years 100 --yes {who}')['attestation_number']


def carry(sender, receiver):
    inbox = pathlib.Path(NATIONAL, receiver, 'registrar/notices/inbox')
    inbox.mkdir(parents=True, exist_ok=True)
    for file in pathlib.Path(NATIONAL, sender, 'registrar/notices/outbox', receiver).iterdir():
        file.rename(inbox / file.name)


def notice_about(name, listed):
    return next(one['notice'] for one in listed['notices'] if (one['attributes'] or {}).get('given_name') == name)


def front_of(t):
    return Port(t, 'wallet front', re.search(r'front = "http://(.*)"', read(SHARED_PROFILE))[1])


def found(t):
    write('scratch/national.toml', 'origin = "national.symbolon.example"\ntolerance = 0\n' + ''.join(
        f'[[agency]]\nid = "{agency}"\nname = "Registry {agency}"\naddress = "{address}"\n'
        'issues = ["birth", "death", "travel_document"]\nclients = ["registrar", "verifier", "auditor", "operator"]\n'
        'votes = true\n'
        for agency, address in zip((THA, PHL), t.addresses[19:])))
    t.must(f'network init --config scratch/national.toml --out {NATIONAL}')
    t.accepted('network.toml', 'scratch/national.toml')
    write('state/tokens/unnamed', TOKEN + '\n', 0o600)
    wallets = '\n[wallets]\nfront = ""\ntoken_file = "../../../state/tokens/unnamed"\n'
    for agency, web in zip((THA, PHL), t.addresses[21:23]):
        node, office, post = (f'{NATIONAL}/{agency}/{file}.toml' for file in ('node/node', 'registrar/client', 'verifier/client'))
        write(node, f'{read(node)}\n[http]\nlisten = "{web}"\n')
        write(office, f'status_lists = "http://{web}/statuslists"\ntag_later = false\n{read(office)}{wallets}')
        write(post, read(post) + wallets)
        t.accepted('client.toml', office)
    t.note('symbolon wallet-front', None, [t.start_wallet_front()])
    t.must(f'network up {NATIONAL}')
    t.must(f'member lookup-keys {STATE} {steward(THA, NATIONAL)} --budget all:all:all:registration:200')
    for agency, who in ((THA, STATE), (PHL, PARTNER)):
        t.must(f'signer new --country {agency[:2]} {who}')
        t.must(f'notices address --out scratch/{agency}.card {who}')


def share(t):
    """The vault moves to PostgreSQL, takes over another office's vault, and gets offices, clerks and named tokens."""
    t.must(f'records migrate --to {t.new_database()} --yes {STATE}')
    write('scratch/offices.csv', 'code,name,parent\nN,North,\nN1,Hill town,N\nS,South,\nW,West,\n')
    t.must(f'clerk offices scratch/offices.csv --print jurisdiction --local-numbers marriage {STATE}', 'import')
    t.must(f'clerk offices {STATE}')
    west = t.must(f'network add-office {NATIONAL} --agency {THA} --name west')['profile']
    add(t, 'birth', 'Merged', f'--profile {west}')
    t.must(f'records migrate --merge W={west} --yes {STATE}', 'merge')
    shutil.rmtree(pathlib.Path(west).parent)

    write('state/passphrase', 'these words protect nothing at all\n', 0o600)
    for name, options in STAFF.items():
        t.must(f'clerk add {name} {options} --new-passphrase-file state/passphrase {STATE}')
    write('scratch/clerks.csv', 'name,office,role\nwim,W,clerk\n')
    t.must(f'clerk import scratch/clerks.csv --out scratch/passphrases.csv {STATE}')
    t.case('not removed', f'clerk readmit wim {STATE}')
    tokens = {f'may-{right}': f'{right} --office N1' for right in RIGHTS}
    tokens |= {'south': f'{",".join(RIGHTS)} --office S', 'exempt': 'revoke --exempt', 'removed': 'find'}
    for name, options in tokens.items():
        write(f'state/tokens/{name}', t.must(f'clerk token {name} --may {options} {STATE}')['token'], 0o600)
    t.must(f'clerk remove removed {STATE}')
    t.must(f'clerk rule revoke {STATE}')
    t.must(f'clerk list {STATE}', 'shared vault')

    add(t, 'birth', 'Plain', f'--office N1 --restricted {STATE}')
    for name in ('Hidden', 'Late'):
        add(t, 'birth', name, f'--office N1 {STATE}')
    t.must(f'records unrestrict B1-Plain {STATE}')
    t.must(f'records restrict B1-Hidden {STATE}')
    t.must(f'records show B1-Plain --history --office N1 {STATE}', 'shared vault')
    t.case('other office', f'records suspend B1-Plain --yes --office S {STATE}')
    t.must(f'records hand-over --from N1 --to S --check {STATE}')
    t.must(f'records list --type birth --in-office N1 {STATE}')
    t.must(f'member lookup-keys {STATE} {steward(THA, NATIONAL)} --next-epoch --check', 'check')
    t.must(f'records revived {STATE}')
    t.must(f'log unusual {STATE}')
    t.must(f'records retention --type birth --years 100 {STATE}', 'set')
    t.must(f'records retention {STATE}')
    t.must(f'records mappings {STATE}')
    t.must(f'records keep B1-Plain --years 100 {STATE}')


def notices(t):
    """Leaves two confirmed deaths, an undecided notice, and a released and a withheld one."""
    terms = '--agreement Treaty --send death,birth --receive death,birth --yes'
    t.must(f'notices add-partner scratch/{PHL}.card {terms} --country all {STATE}')
    t.must(f'notices remove-partner {PHL} {STATE}')
    t.must(f'notices add-partner scratch/{PHL}.card {terms} --country PHL {STATE}')
    t.must(f'notices renew-key --out scratch/{THA}.card --overlap-days 0 --yes {STATE}')
    t.must(f'notices add-partner scratch/{THA}.card {terms} --country THA {PARTNER}')
    t.must(f'notices partners {STATE}')
    born = {name: add(t, 'birth', name, f'--office N1 {STATE}') for name in ('Dead', 'Abroad', 'Undecided')}
    add(t, 'death', 'Dead', f'--office S {STATE}')
    for name in ('Abroad', 'Undecided', 'Stranger'):
        add(t, 'death', name, PARTNER)
        t.must(f'notices release D1-{name} --to {THA} --nobody-has-fled --passport X901 {PARTNER}')
    t.must(f'notices exchange {PARTNER}')
    shutil.copy(min(pathlib.Path(NATIONAL, PHL, 'registrar/notices/outbox', THA).iterdir()), 'scratch/notice')
    carry(PHL, THA)
    t.settle(NATIONAL)
    t.must(f'notices exchange {STATE}')

    for name in ('Released', 'Unsent'):
        add(t, 'death', name, f'--office N1 {STATE}', nationality='PHL')
    listed = t.must(f'notices list {STATE}')
    dead, abroad, stranger = (notice_about(name, listed) for name in ('Dead', 'Abroad', 'Stranger'))
    t.must(f'notices show {abroad} {STATE}')
    t.case('no match', f'notices confirm {dead} --attestation {born["Abroad"]} --yes {STATE}')
    for act in ('confirm', 'undo', 'confirm'):
        t.must(f'notices {act} {dead} --attestation {born["Dead"]} --yes --office N1 {STATE}')
    t.must(f'notices confirm {abroad} --attestation {born["Abroad"]} --yes --office N1 {STATE}')
    t.must(f'notices dismiss {stranger} {STATE}')
    t.must(f'notices erase {stranger} --yes {STATE}')
    t.must(f'notices withdraw D1-Stranger --to {THA} {PARTNER}')
    t.must(f'notices release D1-Released --to {PHL} --nobody-has-fled {STATE}')
    t.must(f'notices withhold D1-Unsent --to {PHL} {STATE}')
    t.case('nothing lost', f'notices resume --yes {STATE}')
    t.must(f'notices show --death D1-Unsent --search B1-Plain {STATE}')
    refused = record_file('birth', 'Plain', nationality='XXB', registration_date='')
    t.case('refused refugee', f'records add {refused} --type birth --yes {PARTNER}')
    t.must(f'notices erase-protection Plain --yes {PARTNER}')


def issue(t, wallet, url, digits, finish):
    """The wallet redeems an offer, while the office calls `finish` until the credential is issued."""
    finish()  # so that the reply before the wallet has come is noted in every run
    with concurrent.futures.ThreadPoolExecutor(1) as phone:
        received = phone.submit(Wallet(wallet).receive, front_of(t), url, digits)
        wait_until(lambda: received.done() or finish().get('issued'), 'the credential')
        received.result()


def show(t, url):
    front_of(t).ask(*Wallet('state/wallet').response(url, time.time())[1:], route='/response/ID')


def wallets(t):
    """Leaves a wallet with the credential of B1-Holder."""
    front = front_of(t)
    for path in ('/health', '/.well-known/oauth-authorization-server', '/.well-known/openid-credential-issuer'):
        front.ask(path, until=200)
    add(t, 'birth', 'Holder', f'--office N1 {STATE}')
    offer = t.case('invitation', f'records offer B1-Holder --no-wait {STATE}').objects[0]
    issue(t, 'state/wallet', offer['url'], offer['tx_code'],
          lambda: t.case('ticket', f'records offer --ticket={offer["ticket"]} --no-wait {STATE}').json)
    request = t.case('invitation', f'{ASK_WALLET} --no-wait {BORDER}').objects[0]
    show(t, request['url'])
    t.must(f'verify --wallet --ticket={request["ticket"]} {BORDER}', 'wallet')

    post = f'{NATIONAL}/{PHL}/verifier'
    openssl(f'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=post -keyout {post}/r.key -out {post}/r.crt')
    write(f'{post}/signing.toml', read(f'{post}/client.toml') + 'request_key = "r.key"\nrequest_certificate = "r.crt"\n')
    request = t.case('invitation', f'{ASK_WALLET} --no-wait --profile {post}/signing.toml').objects[0]
    t.accepted('client.toml', f'{post}/signing.toml')
    session = query_of(request['url'])['request_uri'].rpartition('/')[2]
    front.ask(f'/request/{session}', route='/request/ID')
    for call in ('poll', 'close'):
        front.ask(f'/counter/{call}', {'front': f'http://{front.address}', 'id': session}, TOKEN, '/counter/CALL', call)


def service(t):
    server = t.start('state.log', *SERVE_STATE.split())
    port = Port(t, 'service', server.first_with('http')['http'].split('/')[2])

    def call(token, route, body, case=''):
        return port.ask(f'/v1/{route}', body, read(f'state/tokens/{token}'), case=case)

    plain = {'attestationNumber': call('may-find', 'find', {'recordType': 'birth', 'number': 'B1-Plain'})['attestationNumber']}
    call('may-find', 'revoke', plain, 'no right')
    call('south', 'revoke', plain, 'other office')
    offer = call('may-offer', 'offer', plain)
    issue(t, 'scratch/wallet', offer['url'], offer['txCode'],
          lambda: call('may-offer', 'finish-offer', {'ticket': offer['ticket']}))
    request = call('may-verify', 'ask-wallet', {'recordType': 'birth', 'attributes': ['birth_date']})
    show(t, request['url'])
    call('may-verify', 'verify-wallet', {'ticket': request['ticket']})
    call('may-notice', 'notice', {'notice': read('scratch/notice')})
    call('may-revoke', 'revoke', plain, 'approval needed')
    server.end()


def lock(t):
    t.must(f'records passphrase --new-passphrase-file state/passphrase {PARTNER}')


def doctor(t):
    """The missing snapshot is always a fault. Other faults depend on the machine, so only the metrics are noted."""
    file = pathlib.Path(SHARED_PROFILE).with_name('single.toml')
    write(file, 'single_database = true\n' + read(SHARED_PROFILE))
    t.run(['doctor', '--profile', file, '--trust', 'scratch/none/trust.json', '--prometheus', 'scratch/doctor.prom'])
    t.facts.update(interface.of_metrics(read('scratch/doctor.prom')))
    t.must(f'clerk offices --profile {file}')
    t.accepted('client.toml', file)
    file.unlink()


def dump(t):
    """Runs only for the stored data. The address of this run's database is not kept."""
    t.must(f'signer lists {STATE}')
    t.must(f'log export --out state/log.jsonl {STATE}')
    t.settle(NATIONAL)
    t.must(f'network down {NATIONAL}')
    url = re.search(r'postgresql://[^"]+', read(SHARED_PROFILE))[0]
    statements = subprocess.check_output(['pg_dump', '--no-owner', '--no-privileges', url], text=True)
    # Older versions of PostgreSQL do not know these lines.
    write(DUMP, re.sub(r'(?m)^(\\(un)?restrict|SET transaction_timeout) .*\n', '', statements))
    write(SHARED_PROFILE, read(SHARED_PROFILE).replace(url, 'DATABASE'))
    for ending in ('', '-wal', '-shm'):
        pathlib.Path(SHARED_PROFILE).with_name(f'records.vault{ending}').unlink(missing_ok=True)
