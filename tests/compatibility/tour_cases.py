"""The tour's steps that leave sources, cases, an adoption and approvals in a vault. They use the network of tour_national.py."""
import json

from tour_national import STATE
from tour_offices import birth
from workplace import NATIONAL, PHL, write

from network import MAPPING

# Each source has a name, which may be empty, and its words for a valid and for a suspended row.
SOURCES = {'register': ('', 'active', 'hold'), 'counter': ('', 'found', 'lost'),
           'police': ('Police', 'clear', 'listed'), 'court': ('Court', 'clear', 'listed')}
# A person's given name says what happens to their record. The register's first table has these people.
REGISTERED = ('Named', 'Unnamed', 'Joined', 'Referenced', 'Forged', 'Refused', 'Conflict', 'Kept', 'Duplicate', 'Namesake',
              'Heir', 'Adopted', 'Paused', 'Barred', 'Banned')
PEOPLE = (*REGISTERED, 'Waitingrow', 'Approvedrow', 'Waitingform', 'Approvedform')
ADOPTIVE_NAMES = '--set family_name=Srisuk --set family_name_latin=Srisuk'


class Office:
    """The options with which commands act on a vault, in one of its offices, or as a clerk."""

    def __init__(self, name, vault, office=''):
        self.papers, self.vault, self.options = f'cases/{name}', vault, f'{office} {vault}'.strip()
        self.ana, self.ben = (f'{vault} --clerk {who} --clerk-passphrase-file state/passphrase' for who in ('ana', 'ben'))


IN_A_FILE = Office('file', f'--profile {NATIONAL}/{PHL}/office-coast/client.toml')
ON_A_SERVER = Office('server', STATE, '--office N1')


def number(name, second=False):
    """`second` gives the number under which the same person is registered once more."""
    return str((7500 if second else 6100) + PEOPLE.index(name))


def birthday(name):
    """They are years apart, so that nobody resembles anybody else."""
    return f'{1960 + 3 * PEOPLE.index(name)}-07-18'


def row(name, state='active', place='Somewhere', second=False):
    return f'{number(name, second)},2024-05-06,Wongsa,{name},M,{birthday(name)},{place},55{number(name)},{state}\n'


# The rows of each table. Its name begins with its source.
TABLES = {
    'register-first': [row(name) for name in REGISTERED],
    'register-suspends': [row(name, 'hold') for name in ('Unnamed', 'Joined')],
    'register-lifts': [row('Unnamed')],
    'counter-suspends': [row('Unnamed', 'lost')],
    'counter-lifts': [row('Unnamed', 'found')],
    'counter-joins': [row('Joined', 'found')],
    **{f'{source}-suspends': [row('Named', 'listed')] for source in ('police', 'court')},
    **{f'{source}-lifts': [row('Named', 'clear')] for source in ('police', 'court')},
    'court-bans': [row('Banned', 'listed')],
    'register-barred': [row('Barred', second=True)],
    'register-held': [row('Forged', second=True), row('Refused', second=True), row('Conflict', place='Harbour'),
                      row('Kept', place='Harbour')],
    'register-duplicates': [row(name, second=second) for name in ('Duplicate', 'Namesake', 'Heir') for second in (False, True)],
    'register-doubts': [row('Heir', 'hold', second=True)],
    'register-before-adoption': [row('Adopted')],
    'register-waiting': [row('Waitingrow'), row('Paused', 'hold')],
    'register-approved': [row('Approvedrow')],
}


def publish(table):
    return f'publish cases/{table}.csv --mapping cases/{table.partition("-")[0]}.toml --correct --yes'


def case_about(name, listed):
    """Returns the only case about this person, or None."""
    found = [case for case in listed['cases']
             if name in (case[part]['attributes']['given_name'] for part in ('row', 'record') if case.get(part))]
    assert len(found) <= 1, found
    return found[0] if found else None


def write_files():
    for source, (name, valid, suspended) in SOURCES.items():
        write(f'cases/{source}.toml',
              f'source = "{name}"' * bool(name) + f'{MAPPING}[status.state]\n{valid} = "valid"\n{suspended} = "suspended"\n')
    for table, rows in TABLES.items():
        write(f'cases/{table}.csv', 'number,registered,family,given,sex,born,place,person,state\n' + ''.join(rows))
    for name in ('Waitingform', 'Approvedform'):
        record = birth(number(name), given_name=name, given_name_latin=name, birth_date=birthday(name))
        write(f'cases/{name}.json', json.dumps(record))


def sources(t, office):
    """Leaves three records with two causes each, a table's cause with a ground, and one that another source has not lifted."""
    for table in ('register-first', *(f'{source}-suspends' for source in SOURCES), 'counter-joins'):
        t.publish_as_it_stands(f'{publish(table)} {office.options}', office.options, 'sources')
    t.accepted('mapping', 'cases/police.toml')
    t.must(f'{publish("court-bans")} --ground court_order {office.options}', 'sources')
    for reference in ('12/2026', '13/2026'):
        t.must(f'records suspend {number("Referenced")} --ground court_order --reference {reference} --yes {office.options}',
               'with a reference')
    t.must(f'records show {number("Named")} {office.options}', 'sources')


def cases(t, office):
    """Leaves an open and a dismissed case each for a held row, a conflict and a duplicate, and a survivor with a cause."""
    for name in ('Forged', 'Refused'):
        t.must(f'records revoke {number(name)} --ground fraud --yes {office.options}')
    for name in ('Conflict', 'Kept'):
        t.must(f'records correct {number(name)} --set birth_place=Hillside --yes {office.options}')
    for table in ('register-held', 'register-duplicates', 'register-doubts'):
        t.publish_as_it_stands(f'{publish(table)} --skip-bad {office.options}', office.options, 'cases')
    survivor = t.must(f'records show {number("Heir")} {office.options}')['attestation_number']
    t.must(f'records revoke {number("Heir", second=True)} --survivor {survivor} --yes {office.options}', 'survivor')
    listed = t.must(f'records cases {office.options}')
    for name in ('Refused', 'Kept', 'Namesake'):
        t.must(f'records decide {case_about(name, listed)["id"]} dismiss {office.options}')


def refused_row(t, office):
    """Leaves a row that only a clerk's refusal keeps out, because the record that it repeats is valid again."""
    t.must(f'records suspend {number("Barred")} --ground fraud --yes {office.options}')
    t.must(f'{publish("register-barred")} --skip-bad {office.options}', 'cases')
    case = case_about('Barred', t.must(f'records cases {office.options}'))
    t.must(f'records decide {case["id"]} keep-refused --ground fraud {office.options}')
    t.must(f'records reinstate {number("Barred")} --yes {office.options}')


def adoption(t, office):
    t.paper(number('Adopted'), f'{office.papers}-before-adoption', office.options)
    t.must(f'records correct {number("Adopted")} --unlinked --ground court_order {ADOPTIVE_NAMES} '
           f'--set personal_number=55{number("Adopted")} --yes {office.options}',
           'adoption')
    t.paper(number('Adopted'), f'{office.papers}-after-adoption', office.options)


def approvals(t, office):
    """Ana asks to publish two tables and two new records. Ben approves one of each, and Ana finishes none."""
    t.must(f'clerk rule publish {office.vault}')
    for table, form in (('register-waiting', 'Waitingform'), ('register-approved', 'Approvedform')):
        t.case('approval needed', f'{publish(table)} {office.ana}')
        t.case('approval needed', f'records add cases/{form}.json --type birth --keep-years 100 --yes {office.ana}')
    for request in t.must(f'clerk requests {office.vault}', 'to publish')['requests'][-2:]:
        t.must(f'clerk approve {request["request"]} --yes {office.ben}', 'to publish')


def fill(t, office):
    for step in (sources, cases, refused_row, adoption, approvals):
        step(t, office)


def in_a_file(t):
    write_files()
    t.must(f'network add-office {NATIONAL} --agency {PHL} --name coast')
    for name in ('ana', 'ben'):
        t.must(f'clerk add {name} --new-passphrase-file state/passphrase {IN_A_FILE.vault}')
    fill(t, IN_A_FILE)
    t.must(f'records check {IN_A_FILE.vault}')


def on_a_server(t):
    """Runs only for the stored data."""
    t.must(f'clerk rule revoke --off {STATE}')
    fill(t, ON_A_SERVER)
    t.must(f'clerk rule revoke {STATE}')
