"""The tour's steps for eVisas and other states' seals. They use the shared vault of tour_national.py."""
import base64
import pathlib
import shutil

from tour_national import BORDER, SERVE_STATE, STATE
from tour_servers import Port
from workplace import NATIONAL, PHL, read, write

from network import SAMPLES

CONSULATE = f'--office W {STATE}'
# All visas are for one passport. Each covers one year, and has that year in its number.
# The revoked one is the last, because a fraud holds only the visas that begin before its end.
YEARS = {'valid': 2035, 'suspended': 2036, 'held': 2037, 'accepted': 2038, 'revoked': 2039}
PASSPORT = {'state': 'PHL', 'number': 'X9014002', 'birthDate': '1980-03-04'}
ISSUED = ('valid', 'suspended', 'revoked')
CATEGORY = 'ท่องเที่ยว (TR)'  # Only the valid one has a category.
ASK_ISSUER = f'visa {" ".join(PASSPORT.values())} --visa-for THA'


def number(name):
    return f'EV{YEARS[name]}'


def day(name):
    return f'{YEARS[name]}-06-01'


def publish(table):
    return f'publish visas/{table}.csv --mapping visas/mapping.toml --yes {CONSULATE}'


def verify(name, file=None):
    return f'verify {file or f"visas/{name}.seal"} --passport visas/passport.txt --on {day(name)} --visa-for THA'


def write_files():
    mapping = read(SAMPLES / 'visas_vnm.mapping.toml').replace('"Days of stay"', '"Days of stay", unit = "days"')
    write('visas/mapping.toml', mapping + 'category = { column = "Category" }\n')
    write('visas/passport.txt', read(SAMPLES / 'seals/passport-other.txt'))
    write('visas/other-passport.txt', read(SAMPLES / 'seals/passport.txt'))
    header = read(SAMPLES / 'visas_vnm.csv').splitlines()[0] + ',Category\n'
    for table, names in (('issued', ISSUED), ('after-fraud', ('held', 'accepted'))):
        write(f'visas/{table}.csv', header + ''.join(
            f'{number(name)},Specimen,Ben,1980-03-04,M,PHL,PHL,X9014002,{YEARS[name]}-01-15,{YEARS[name]}-12-14,multiple,90,'
            f'{CATEGORY * (name == "valid")}\n' for name in names))


def issue(t):
    """Leaves the seals of a valid, a suspended and a revoked eVisa, a printed sheet, and two held eVisas."""
    write_files()
    t.must(publish('issued'), 'visas')
    t.accepted('mapping', 'visas/mapping.toml')
    for name in ISSUED:
        t.must(f'records export {number(name)} --as vds-nc --out visas/{name}.seal {CONSULATE}', 'visa')
    t.must(f'records certificate {number("valid")} --out visas/valid.pdf {CONSULATE}', 'visa')
    t.must(f'records suspend {number("suspended")} --ground court_order --yes {CONSULATE}', 'visa')
    t.must(f'clerk rule revoke --off {STATE}', 'off')
    t.must(f'records revoke {number("revoked")} --ground fraud --yes {CONSULATE}', 'visa')
    t.must(f'clerk rule revoke {STATE}')
    t.case('held visas', publish('after-fraud'))
    t.must(f'signer lists {STATE}')
    t.settle(NATIONAL)


def check(t):
    """Leaves the snapshot of an offline post."""
    for name in ISSUED:
        t.case(f'{name} visa', f'{verify(name)} --linearizable {BORDER}')
    t.case('visa without passport', f'verify visas/valid.seal --on {day("valid")} {BORDER}')
    t.must(f'sync {BORDER} --out visas/post', 'visas')
    printed = t.run(f'{verify("valid", "visas/valid.pdf")} --offline --trust visas/post/trust.json'.split())
    assert printed.code == 0, printed.out
    # Whether the snapshot is newer than the status list depends on time.
    t.note('symbolon verify (printed visa)', 0, [{name: value for name, value in printed.json.items() if name != 'by_snapshot'}])
    shutil.copytree(SAMPLES / 'seals', 'scratch/seals')
    t.case('sticker', 'verify scratch/seals/visa.bin --csca scratch/seals/trust --passport scratch/seals/passport.txt '
                      '--zone scratch/seals/visa-zone.txt --on 2030-01-01')


def service(t):
    """Leaves a carrier's token and a token for cases, which accepts one of the held eVisas."""
    for right, options in (('visas', '--quota 100'), ('cases', '--office W')):
        write(f'state/tokens/may-{right}', t.must(f'clerk token may-{right} --may {right} {options} {STATE}')['token'], 0o600)
    server = t.start('state.log', *SERVE_STATE.split(), '--accept-files')
    port = Port(t, 'service', server.first_with('http')['http'].split('/')[2])

    def call(right, route, body):
        said = port.ask(f'/v1/{route}', body, read(f'state/tokens/may-{right}'))
        assert 'message' not in said, f'{route}: {said}'
        return said

    case = case_about('accepted', call('cases', 'list-cases', {}))
    call('cases', 'decide-case', {'id': case['id'], 'answer': 'accept'})
    call('visas', 'check-visas', {'passports': [PASSPORT, PASSPORT | {'number': 'X1'}], 'on': day('valid')})
    sheet = {'file': base64.b64encode(pathlib.Path('visas/valid.pdf').read_bytes()).decode(), 'on': day('valid'),
             'passport': read('visas/passport.txt')}
    port.ask('/v1/verify', sheet, read('state/tokens/may-verify'), case='file')

    post = f'{NATIONAL}/{PHL}/verifier/visas.toml'
    write(post, read(BORDER.split()[1]) +
          f'[visas.THA]\nurl = "http://{port.address}"\ntoken_file = "../../../state/tokens/may-visas"\n')
    t.must(f'{ASK_ISSUER} --on {day("valid")} --profile {post}')
    t.accepted('client.toml', post)
    t.case('revoked', f'{ASK_ISSUER} --on {day("revoked")} --profile {post}')
    server.end()


def case_about(name, listed):
    return next(case for case in listed['cases'] if case.get('row', {}).get('number') == number(name))
