"""The tour's steps that leave an office's decisions in a vault. They use the network of tour_national.py."""
import pathlib

from tour_national import STATE, clerk
from workplace import NATIONAL, PHL, profile, write

from network import MAPPING

EAST_FOLDER = f'{NATIONAL}/{PHL}/office-east'
EAST = f'--profile {EAST_FOLDER}/client.toml'  # Its vault is a file.
EAST_CLERK = f'{EAST} --clerk ana --clerk-passphrase-file state/passphrase'
HILL_TOWN = f'--office N1 {STATE}'  # Its vault is on PostgreSQL.
AUDIT_STATE = '--state decisions/audit-state'
CONTINUED_AUDIT = f'audit {profile(PHL, "auditor", NATIONAL)} {AUDIT_STATE}'
DRAFT = 'What a clerk had typed: มะลิ'
# Each table has one person, with a number, a name and a year of birth. The row `repeated` repeats the forged one.
ROWS = {'suspended': (801, 'Anong', 2001), 'forged': (802, 'Boon', 2004), 'repeated': (803, 'Boon', 2004),
        'undone': (804, 'Chai', 2007), 'to-undo': (805, 'Dara', 2010), 'lost': (806, 'Kulap', 2013)}
NUMBER = {name: number for name, (number, *_) in ROWS.items()}


def publish(name):
    return f'publish decisions/{name}.csv --mapping decisions/mapping.toml --yes'


def write_tables():
    write('decisions/mapping.toml', MAPPING)
    for name, (number, given, year) in ROWS.items():
        write(f'decisions/{name}.csv', 'number,registered,family,given,sex,born,place,person\n'
              f'{number},{year}-05-06,Suksan,{given},F,{year}-01-02,Somewhere,{year}\n')


def lose_a_revoked_record(t):
    """The restored vault cannot know whose record was revoked, so it holds the rows of that time."""
    passphrase = '--backup-passphrase-file state/passphrase'
    t.must(f'records backup --out scratch/east.backup {passphrase} {EAST}')
    t.must(f'{publish("lost")} {EAST}')
    t.must(f'records revoke {NUMBER["lost"]} --yes {EAST}')
    t.settle(NATIONAL)
    for file in pathlib.Path(EAST_FOLDER).glob('records.vault*'):
        file.unlink()
    t.case('lost records', f'records restore scratch/east.backup {passphrase} {EAST}')
    t.must(f'records waiting --revoke-lost --yes {EAST}', 'held')


def decide(t, office):
    """Leaves a record with two causes, a held row, an undone publication, and one that can still be undone."""
    published = {name: t.must(f'{publish(name)} {office}') for name in ('suspended', 'forged', 'undone', 'to-undo')}
    for ground in ('lost', 'court_order'):
        t.must(f'records suspend {NUMBER["suspended"]} --ground {ground} --yes {office}', 'with a ground')
    t.case('several causes', f'records reinstate {NUMBER["suspended"]} --yes {office}')
    t.must(f'records revoke {NUMBER["forged"]} --ground fraud --yes {office}')
    t.case('held', f'{publish("repeated")} --skip-bad {office}')
    t.must(f'records undo {published["undone"]["publication"]} --yes {office}', 'done')


def save_draft(t, who):
    record = t.must(f'records show {NUMBER["suspended"]} {who}', 'suspended')['attestation_number']
    t.must(f'records save-draft correction --text "{DRAFT}" --attestation {record} {who}')
    t.must(f'records drafts {who}')


def in_a_file(t):
    """The key is replaced last, so all decisions have passed through that."""
    write_tables()
    t.must(f'network add-office {NATIONAL} --agency {PHL} --name east')
    decide(t, EAST)
    lose_a_revoked_record(t)
    t.must(f'clerk add ana --new-passphrase-file state/passphrase {EAST}')
    save_draft(t, EAST_CLERK)
    t.must(f'records rekey --yes {EAST}')


def on_a_server(t):
    """Runs only for the stored data. The audit comes first, so that its state is behind the ledger."""
    t.settle(NATIONAL)
    t.must(f'{CONTINUED_AUDIT} --report decisions/report.json')
    t.must(f'clerk rule revoke --off {STATE}')
    decide(t, HILL_TOWN)
    t.must(f'clerk rule revoke {STATE}')
    save_draft(t, clerk('ana'))
    t.must(f'records rekey --yes {STATE}')
