"""The tour's steps that leave a source of every kind of mapping in a vault. They use the network of tour_national.py."""
from register import Row, write_table
from tour_national import STATE
from workplace import NATIONAL, PHL, write


class Office:
    """The options with which commands act on a vault, in one of its offices."""

    def __init__(self, name, options):
        self.name, self.options = name, options


IN_A_FILE = Office('file', f'--profile {NATIONAL}/{PHL}/office-delta/client.toml')
ON_A_SERVER = Office('server', f'--office W {STATE}')

# The first lines of each source's mapping. A job proposes that of the source `nightly`.
HEADS = {'first': 'version = 1', 'second': 'version = 2\nsource = "Clinic"', 'third': 'version = 3', 'edited': 'version = 3',
         'renamed': 'version = 3', 'fourth': 'version = 4\nsource = "Civil register"'}
SOURCES = (*HEADS, 'nightly')
# Each source has a person whom it suspends, and whose given name is that of the source.
SUSPENDED = tuple(source.title() for source in SOURCES)
# The source `fourth` corrects so many birthplaces that its run is past the limit.
MOVED = ('Amara', 'Bongani', 'Chidi', 'Dalia', 'Emeka', 'Farai', 'Gugu', 'Halima')
# Versions 1 to 3 cut "dit Lacombe" from the name, and version 1 keeps the day where the column of estimates has an unknown text.
OTHERS = {'first': ('Valdrin', 'Declared'), 'third': ('Odile',), 'edited': ('Later',), 'fourth': ('Whole', *MOVED)}
WITH_DIT = ('Valdrin', 'Odile', 'Whole')
PEOPLE = (*SUSPENDED, *(name for names in OTHERS.values() for name in names))
HOLDERS = ('Northern', 'Southern', 'Recovered')
FAMILY = 'Marchand'
HEADINGS = ('Registration number', 'Date of registration', 'Surname', 'Given names', 'Sex', 'Date of birth', 'Place of birth')
FIELDS = '''record_type = "birth"
keep_years = 100
[fields]
registration_number = { column = "Registration number" }
registration_date = { column = "Date of registration" }
family_name = { column = "Surname", remove_titles = true }
given_name = { column = "Given names" }
sex = { column = "Sex" }
birth_date = { column = "Date of birth" }
birth_place = { column = "Place of birth" }
'''
PASSPORTS = '''version = 4
source = "Passport office"
record_type = "travel_document"
keep_years = 100
[fields]
document_number = { column = "number" }
family_name = { column = "family" }
given_name = { column = "given", refuse_signs = true }
sex = { const = "F" }
birth_date = { column = "born" }
issue_date = { column = "issued" }
expiry_date = { column = "expiry" }
mrz = { column = "zone" }
issuing_state = { const = "THA" }
nationality = { const = "THA" }
document_code = { const = "P" }
mrz_format = { const = "td3" }
'''
POLICE = '''version = 4
source = "Police of the provinces"
only_statuses = true
record_type = "travel_document"
[fields]
document_number = { column = "Passport" }
family_name = { column = "Surname" }
birth_date = { column = "Born" }
[status."Report"]
"Lost" = "suspended"
"Recovered" = "valid"
'''


def number(name):
    return f'AB73000{HOLDERS.index(name)}' if name in HOLDERS else str(9300 + PEOPLE.index(name))


def birthday(name):
    """They are years apart, so that nobody resembles anybody else."""
    return f'{1932 + 3 * (PEOPLE + HOLDERS).index(name)}-11-17'


def status_column(source):
    return f'Status in the {source} register'


def write_births(source, table, names, suspended=(), place='Somewhere'):
    def row(name):
        family = f'{FAMILY} dit Lacombe' if name in WITH_DIT else FAMILY
        cells = [number(name), '2024-05-06', family, name, 'F', birthday(name), place if name in MOVED else 'Somewhere',
                 'on hold' if name in suspended else 'active']
        return cells + ['declared' if name == 'Declared' else ''] * (source == 'first')

    write_table(f'sources/{source}-{table}.csv', [*HEADINGS, status_column(source)] + ['Basis'] * (source == 'first'),
                map(row, names))


def mapping_of(source, head):
    estimates = ', drop_below_year_if = ["Basis", "estimated"]' * (source == 'first')
    fields = FIELDS.replace('"Date of birth"', f'"Date of birth"{estimates}')
    return f'{head}\n{fields}[status."{status_column(source)}"]\nactive = "valid"\n"on hold" = "suspended"\n'


def write_files():
    """A source's table `whole` is its register, and its table `lifts` calls the suspended people of all sources valid."""
    for source, head in HEADS.items():
        write(f'sources/{source}.toml', mapping_of(source, head))
    write('sources/edited-later.toml', mapping_of('edited', HEADS['edited']) + 'disputed = "suspended"\n')
    for source in SOURCES:
        write_births(source, 'whole', [source.title(), *OTHERS.get(source, ())], [source.title(), 'Later'])
        write_births(source, 'lifts', SUSPENDED)
    write_births('edited', 'early', ['Edited'], ['Edited'])
    write_births('edited', 'lifts-later', ['Later'])
    write_births('fourth', 'moved', ['Fourth', *OTHERS['fourth']], ['Fourth'], place='Harbour')

    write('sources/passports.toml', PASSPORTS)
    rows = (Row(number(name), FAMILY, 'P', name, birthday(name)) for name in HOLDERS)
    write_table('sources/passports.csv', 'number family given born issued expiry zone'.split(),
                ([row.number, row.family, row.given, row.born, row.issued, row.expiry, row.zone] for row in rows))
    write('sources/police.toml', POLICE)
    for table, reports in {'north': {'Northern': 'Lost', 'Recovered': 'Lost'}, 'south': {'Southern': 'Lost'},
                           'north-lifts': {'Northern': 'Recovered'}, 'south-lifts': {'Southern': 'Recovered'}}.items():
        write_table(f'sources/police-{table}.csv', ['Passport', 'Surname', 'Born', 'Report'],
                    ([number(name), FAMILY, birthday(name), report] for name, report in reports.items()))


def publish(office, table, mapping):
    return f'publish sources/{table}.csv --mapping {mapping} --correct --yes {office.options}'


def propose(office, table, mapping):
    """As a job does every night, without naming its source."""
    column = status_column('nightly')
    return (f'publish sources/nightly-{table}.csv --type birth --propose {mapping} --keep-years 100 '
            f'--answer "status:{column}:active=valid" --answer "status:{column}:on hold=suspended" {office.options}')


def newest_mapping(office, source):
    return {'edited': 'sources/edited-later.toml', 'renamed': f'sources/renamed-{office.name}.toml',
            'nightly': f'sources/nightly-{office.name}.toml'}.get(source, f'sources/{source}.toml')


def registers(t, office):
    """The source `edited` has gained a status word between two runs, and `renamed` has moved to version 4."""
    t.must(publish(office, 'edited-early', 'sources/edited.toml'), 'mappings')
    t.must(publish(office, 'renamed-whole', 'sources/renamed.toml'), 'mappings')
    (cause,) = t.must(f'records show {number("Renamed")} {office.options}', 'mappings')['sources']
    write(newest_mapping(office, 'renamed'), mapping_of(
        'renamed', f'version = 4\nsource = "Hospital"\nformer_source = "{cause["reference"]}"\nchange_limit = 20'))
    t.must(propose(office, 'whole', newest_mapping(office, 'nightly')) + ' --answer source=new', 'nightly proposal')
    for source in SOURCES:
        t.publish_as_it_stands(publish(office, f'{source}-whole', newest_mapping(office, source)), office.options, 'mappings')
    t.accepted('mapping', 'sources/first.toml', newest_mapping(office, 'renamed'))
    assert t.case('past the limit', publish(office, 'fourth-moved', 'sources/fourth.toml')).json['past_limit_case']
    t.must(f'records cases {office.options}', 'past the limit')


def list_in_two_files(t, office):
    """A clerk reinstates a passport that the northern file still calls lost."""
    t.must(publish(office, 'passports', 'sources/passports.toml'), 'passports')
    t.accepted('mapping', 'sources/passports.toml')
    for table in ('police-north', 'police-south'):
        t.must(publish(office, table, 'sources/police.toml'), 'list in two files')
    t.must(f'records reinstate {number("Recovered")} --yes {office.options}')


def in_a_file(t):
    write_files()
    t.must(f'network add-office {NATIONAL} --agency {PHL} --name delta')
    registers(t, IN_A_FILE)
    list_in_two_files(t, IN_A_FILE)


def on_a_server(t):
    """Runs only for the stored data, and before publishing needs an approval."""
    registers(t, ON_A_SERVER)
    list_in_two_files(t, ON_A_SERVER)
