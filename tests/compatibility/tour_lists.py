"""The tour's steps that leave a list of statuses, overruled rows and adoptions in a vault. They follow tour_national.py."""
import json

from register import MAPPINGS, Row, write_table
from tour_national import STATE
from tour_offices import birth
from workplace import NATIONAL, PHL, UNTIDY_PASSPHRASE, write, write_untidy_passphrase

from network import MAPPING

# A person's given name says what happens to their passport or birth.
HOLDERS = ('Lost', 'Found', 'Asked', 'Answered', 'Relisted', 'Unregistered')
CHILDREN = ('Restored', 'Adopted', 'Pending', 'Entered')
OVERRULED = ('Found', 'Asked', 'Answered', 'Relisted')
STATUSES = '[status.state]\nok = "valid"\nlost = "suspended"\nvoid = "revoked"\n'
FAMILY, ADOPTIVE_FAMILY = 'Kittisak', 'Boonmee'


class Office:
    """The options with which commands act on a vault, in one of its offices, or as a clerk."""

    def __init__(self, name, vault, code=''):
        self.papers, self.vault, self.place = f'lists/{name}', vault, code and f'--office {code}'
        self.options = f'{self.place} {vault}'.strip()
        self.asker, self.approver = (f'{vault} --clerk {who} --clerk-passphrase-file {UNTIDY_PASSPHRASE}'
                                     for who in ('lek', 'mai'))


IN_A_FILE = Office('file', f'--profile {NATIONAL}/{PHL}/office-harbour/client.toml')
ON_A_SERVER = Office('server', STATE, 'S')


def number(name):
    return f'AB71000{HOLDERS.index(name)}' if name in HOLDERS else str(8200 + CHILDREN.index(name))


def birthday(name):
    """They are years apart, so that nobody resembles anybody else."""
    return f'{1961 + 4 * (HOLDERS + CHILDREN).index(name)}-10-23'


def passport(name, state='ok', reported='', family=FAMILY):
    row = Row(number(name), family, 'P', name, birthday(name))
    return [row.number, row.family, row.given, row.born, row.issued, row.expiry, row.zone, state, reported]


def child(name, state='ok', place='Somewhere', family=FAMILY):
    return [number(name), '2024-05-06', family, name, 'F', birthday(name), place, f'44{number(name)}', state]


def police(*rows, relisted_on='2025-03-01'):
    """Every list repeats the overruled rows, because a row that leaves a list and returns may report a second loss."""
    return [*rows, *(passport(name, 'lost', relisted_on if name == 'Relisted' else '2025-03-01') for name in OVERRULED)]


def births(*rows):
    """Likewise, every export repeats the overruled cancellation."""
    return [*rows, child('Restored', 'void')]


# The rows of each table. Its name begins with its source.
TABLES = {
    'passports-first': [passport(name) for name in HOLDERS if name != 'Unregistered'],
    'passports-later': [passport('Unregistered')],
    'police-first': police(passport('Lost', 'lost'), passport('Unregistered', 'lost')),
    'police-lifts': police(passport('Lost', family='Kittisac'), passport('Unregistered')),
    'police-relists': police(passport('Unregistered'), relisted_on='2025-09-01'),
    'births-first': [child(name) for name in CHILDREN],
    'births-cancels': births(child('Adopted'), child('Entered')),
    'births-meddles': births(child('Adopted', place='Coast'), child('Entered')),
    'births-follows': births(child('Adopted', family=ADOPTIVE_FAMILY), child('Entered')),
    'births-corrects': births(child('Adopted', place='Harbour', family=ADOPTIVE_FAMILY), child('Entered', place='')),
    'births-pending': births(child('Pending', place='Harbour')),
}


def publish(table):
    return f'publish lists/{table}.csv --mapping lists/{table.partition("-")[0]}.toml --correct --skip-bad --yes'


def adopt(name):
    return (f'records correct {number(name)} --adoption --ground court_order --set family_name={ADOPTIVE_FAMILY} '
            f'--set family_name_latin={ADOPTIVE_FAMILY} --set personal_number=44{number(name)} --yes')


def write_files():
    write_untidy_passphrase()
    fields = ''.join(f'{name} = {{ {source} }}\n' for name, source in MAPPINGS['passports'][1].items())
    passports = f'version = 1\nrecord_type = "travel_document"\nkeep_years = 100\n[fields]\n{fields}{STATUSES}'
    write('lists/passports.toml', f'source = "Passport office"\n{passports}')
    write('lists/police.toml', f'source = "Border police"\nonly_statuses = true\n{passports}')
    write('lists/births.toml', f'source = "District"{MAPPING}{STATUSES}')
    for table, rows in TABLES.items():
        headings = ('number registered family given sex born place person state' if table.startswith('births')
                    else 'number family given born issued expiry zone state reported')
        write_table(f'lists/{table}.csv', headings.split(), rows)
    write('lists/entered.json', json.dumps(birth(
        number('Entered'), family_name=FAMILY, family_name_latin=FAMILY, given_name='Entered', given_name_latin='Entered',
        birth_date=birthday('Entered'), birth_place='Somewhere', personal_number=f'44{number("Entered")}')))


def cases_about(name, listed):
    return [case['id'] for case in listed['cases'] if (case.get('record') or {}).get('number') == number(name)]


def list_of_statuses(t, office):
    """A clerk reinstates four passports that stay on the list. One has an open case, one an answered case, and two have none."""
    def reinstate(*names):
        for name in names:
            t.must(f'records reinstate {number(name)} --yes {office.options}')

    t.must(f'{publish("passports-first")} {office.options}', 'passports')
    t.must(f'{publish("police-first")} {office.options}', 'list of statuses')
    t.accepted('mapping', 'lists/police.toml')
    reinstate('Asked', 'Answered')
    t.must(f'{publish("police-first")} {office.options}', 'overruled rows')
    (case,) = cases_about('Answered', t.must(f'records cases {office.options}', 'overruled rows'))
    t.must(f'records decide {case} keep-valid {office.options}')
    reinstate('Found', 'Relisted')


def register_of_births(t, office):
    """Leaves a record that a clerk has entered before its row came, an overruled cancellation, and an adoption."""
    t.must(f'records add lists/entered.json --type birth --keep-years 100 --yes {office.options}')
    for table in ('births-first', 'births-cancels'):
        t.must(f'{publish(table)} {office.options}', 'births')
    t.must(f'records reissue {number("Restored")} --decide valid --ground court_order --yes {office.options}', 'revoked')
    t.paper(number('Adopted'), f'{office.papers}-before-adoption', office.options)
    t.must(f'{adopt("Adopted")} {office.options}', 'linked adoption')
    t.paper(number('Adopted'), f'{office.papers}-after-adoption', office.options)


def waiting_adoption(t, office):
    """The request stays when its rule is lifted."""
    for name in ('lek', 'mai'):
        t.must(f'clerk add {name} {office.place} --new-passphrase-file {UNTIDY_PASSPHRASE} {office.vault}')
    t.must(f'clerk rule correct {office.vault}')
    t.case('approval needed', f'{adopt("Pending")} {office.asker}')
    t.must(f'clerk requests {office.vault}', 'adoption')
    t.must(f'clerk rule correct --off {office.vault}', 'off')


def fill(t, office):
    for step in (list_of_statuses, register_of_births, waiting_adoption):
        step(t, office)


def in_a_file(t):
    write_files()
    t.must(f'network add-office {NATIONAL} --agency {PHL} --name harbour')
    fill(t, IN_A_FILE)


def on_a_server(t):
    """Runs only for the stored data, and before publishing needs an approval."""
    t.must(f'clerk rule revoke --off {STATE}')
    fill(t, ON_A_SERVER)
    t.must(f'clerk rule revoke {STATE}')
