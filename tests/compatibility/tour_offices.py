"""The tour's steps for a large agency: further offices, their clerks, and named clients."""
import json
import pathlib
import shutil

from workplace import THA, profile, read, write

from network import write_births

AGENCY = f'network --agency {THA}'
# The second office keeps its keys away from the agency. Its vault has clerks.
NORTH = f'branch/{THA}/office-north'
BRANCH = f'--profile {NORTH}/client.toml'
BRANCH_TABLE = 'branch/births.csv --mapping branch/births.mapping.toml'
BRANCH_BIRTHS = {'valid': 980000000042, 'revoked': 980000000043, 'to revoke': 980000000044}
EMBLEM = '<svg xmlns="http://www.w3.org/2000/svg" width="64" height="64"><circle cx="32" cy="32" r="30"/></svg>'


def clerk(name):
    return f'{BRANCH} --clerk {name} --clerk-passphrase-file branch/{name}'


def birth(number, **more):
    return {'registration_number': str(number), 'registration_date': '2024-05-06', 'family_name': 'Rakthai', 'given_name': 'Mali',
            'family_name_latin': 'Rakthai', 'given_name_latin': 'Mali', 'sex': 'F', 'birth_date': '2024-05-01', **more}


def offices(t):
    """One office joins by a request. Another is stopped, and taken over."""
    pathlib.Path('branch').mkdir()
    shutil.copy('network/genesis', 'branch')
    add = f'network add-office branch --agency {THA} --name north'
    request = t.must(add, 'request')['request']
    t.wrote('request of an office', request)
    certificate = t.must(f'network register-offices network {request} --agency {THA} --yes')['certificate']
    file = t.must(f'{add} --certificate {certificate}', 'certificate')['profile']
    write(file, 'check_at = "https://check.symbolon.example"\ncheck_at_code = true\n' + read(file))
    t.accepted('client.toml', file)
    write_births(pathlib.Path('branch'), 3, 42)
    t.must(f'publish {BRANCH_TABLE} --out branch/credentials {BRANCH}', 'out')
    t.paper(BRANCH_BIRTHS['valid'], 'papers/of-second-office', BRANCH)
    t.must(f'signer request {BRANCH}')
    t.must(f'signer certify {NORTH}/signer.request --country TH --out {NORTH}/signer.crt {profile(THA, "registrar")}')

    south = '--profile ' + t.must(f'network add-office {AGENCY} --name south')['profile']
    write('scratch/record.json', json.dumps(birth(401, birth_date='2024-03-01')))
    t.must(f'records add scratch/record.json --type birth --keep-years 100 --yes {south}')
    t.must(f'network stop-office {AGENCY} --name south --yes')
    t.must(f'network take-over-office {AGENCY} --name south --yes')
    t.must(f'network list-offices {AGENCY}')


def daily_work(t):
    """Leaves a letterhead, a refused row and a possible duplicate in the second office's vault."""
    write('scratch/emblem.svg', EMBLEM)
    t.must('records letterhead --state ราชอาณาจักรไทย --state-english "Kingdom of Thailand" --officer Somchai '
           f'--officer-title Registrar --emblem scratch/emblem.svg {BRANCH}')
    add = f'records add scratch/record.json --type birth --keep-years 100 --yes {BRANCH}'
    write('scratch/record.json', json.dumps(birth(501)))
    number = t.must(add)['attestation_number']
    write('scratch/record.json', json.dumps(birth(502, birth_date='2024-02-30')))
    t.case('refused', add)
    t.must(f'status set suspended {number} {BRANCH}')
    t.must(f'status {number} --linearizable {BRANCH}')

    header = read('branch/births.csv').splitlines()[0]
    write('scratch/branch.csv', f'{header}\n503,2024-05-06,Other,Two,M,2023-02-30,Somewhere,503\n'
          '504,2024-05-06,Other,Two,M,2023-03-04,Somewhere,504\n505,2024-05-06,Other,Two,M,2023-03-04,Somewhere,505\n')
    table = 'scratch/branch.csv --mapping branch/births.mapping.toml'
    t.case('skip bad rows', f'publish {table} --yes --skip-bad {BRANCH}')
    write('scratch/cells.json', json.dumps({2: {5: '2023-02-28'}}))
    t.must(f'records mend {table} --cells scratch/cells.json --out scratch/mended.csv --changes scratch/changes.csv')
    newest = t.must(f'records publications {BRANCH}')['publications'][0]['publication']
    t.must(f'records undo {newest} --check {BRANCH}')
    t.must(f'records waiting {BRANCH}')


def clerks(t):
    """One request is approved, one is rejected, and one is left waiting."""
    for name, role in (('ana', 'clerk'), ('ben', 'clerk'), ('eva', 'auditor')):
        write(f'branch/{name}', f'the words of {name} protect nothing\n', 0o600)
        t.must(f'clerk add {name} --role {role} --new-passphrase-file branch/{name} {BRANCH}')
    t.must(f'clerk passphrase eva --new-passphrase-file branch/ben {BRANCH}')
    t.must(f'clerk remove eva {BRANCH}')
    t.must(f'clerk rule revoke --above 0 --exempt-unnamed {BRANCH}')
    t.must(f'clerk list {BRANCH}')
    for name, number in BRANCH_BIRTHS.items():
        t.case('approval needed', f'records revoke {number} --ground fraud --reason "{name}" --yes {clerk("ana")}')
    requests = {said['reason']: said['request'] for said in t.must(f'clerk requests {BRANCH}')['requests']}
    t.must(f'clerk approve {requests["revoked"]} --yes {clerk("ben")}')
    t.must(f'clerk reject {requests["valid"]} --ground error {clerk("ben")}')
    t.must(f'log show {BRANCH}')
    t.must(f'log export --out branch/log.jsonl {BRANCH}')
    lines = read('branch/log.jsonl').splitlines(keepends=True)
    t.note('file log of an office', None, map(json.loads, lines))
    t.must('log check branch/log.jsonl')
    write('scratch/log.jsonl', ''.join(lines[:1] + lines[2:]))
    t.case('changed', 'log check scratch/log.jsonl')


def clients(t):
    """The client in post/ stays, and the one named "lost" is revoked."""
    t.must(f'client request --agency {THA} --role verifier --name post --genesis network/genesis --out post')
    t.must(f'client add network {next(pathlib.Path("post").glob("*.csr"))} --agency {THA} --role verifier')
    t.must(f'client renew {AGENCY}')
    shutil.copy(f'network/{THA}/clients/certificates/post.crt', 'post/tls.crt')
    t.must(f'client add {AGENCY} --name lost --role verifier', 'with a profile')
    t.must(f'client revoke network lost --agency {THA}')
    t.must(f'client sign {AGENCY}')
    t.must(f'client list {AGENCY}')
