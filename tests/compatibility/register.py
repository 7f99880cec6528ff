"""A state's register with one node: its people, its mappings and its exports."""
import csv
import dataclasses

from workplace import THA, profile, steward, write

from check_digit import checked

NETWORK = 'register'
OFFICE, POST = profile(THA, 'registrar', NETWORK), profile(THA, 'verifier', NETWORK)
ASKER, APPROVER = (f'{OFFICE} --clerk {name} --clerk-passphrase-file passphrase' for name in ('ana', 'ben'))
NO_END = '<<<<<<'

PERSON = {'family_name': 'column = "family"', 'given_name': 'column = "given"', 'sex': 'const = "F"',
          'birth_date': 'column = "born"'}
DOCUMENT = PERSON | {'document_number': 'column = "number"', 'issue_date': 'column = "issued"',
                     'expiry_date': 'column = "expiry"'}
WITH_ZONE = DOCUMENT | {'mrz': 'column = "zone"', 'issuing_state': 'const = "THA"', 'nationality': 'const = "THA"'}
MAPPINGS = {
    'births': ('birth', PERSON | {'registration_number': 'column = "number"', 'registration_date': 'column = "issued"'}),
    'passports': ('travel_document', WITH_ZONE | {'document_code': 'const = "P"', 'mrz_format': 'const = "td3"'}),
    'cards': ('travel_document', WITH_ZONE | {'document_code': 'const = "I"', 'mrz_format': 'const = "td2"'}),
    'visas': ('travel_document', WITH_ZONE | {'document_code': 'const = "V"', 'mrz_format': 'const = "mrva"'}),
    'permits': ('identity_document', DOCUMENT | {'document_kind': 'const = "national_id"', 'issuing_country': 'const = "THA"'}),
}


def six_digits(day):
    return day[2:].replace('-', '')


@dataclasses.dataclass(frozen=True)
class Row:
    """A row has a zone if it has a document code."""
    number: str
    family: str
    code: str = ''
    given: str = 'Mira'
    born: str = '1990-09-27'
    basis: str = ''
    issued: str = '2024-06-01'
    expiry: str = '2061-02-14'
    zone_expiry: str = ''  # if it differs from `expiry`
    nationality: str = 'THA'
    optional: str = ''
    state: str = 'ok'

    def but(self, **changes):
        return dataclasses.replace(self, **changes)

    @property
    def short_expiry(self):
        return six_digits(self.expiry)

    @property
    def zone(self):
        if not self.code:
            return ''
        width = 44 if self.code[0] in 'PV' else 36
        number, born = checked(self.number.ljust(9, '<')), checked(six_digits(self.born))
        rest = (checked(self.zone_expiry or self.short_expiry) + self.optional).ljust(width - 22, '<')
        last = '<' if self.code[0] == 'V' else checked(number + born + rest)[-1]
        first_line = f'{self.code:<<2}THA{self.family}<<{self.given}'.upper().ljust(width, '<')
        return f'{first_line}\n{number}{self.nationality}{born}F{rest}{last}'


def estimates(mark):
    """The field of a mapping that keeps only the year of birth where the column `basis` has this text."""
    return f'column = "born", drop_below_year_if = ["basis", "{mark}"]'


def write_mapping(table, version, **other_fields):
    """A field that is None is left out. In version 4, the table's name is that of its source."""
    record_type, fields = MAPPINGS[table]
    lines = [f'{name} = {{ {source} }}\n' for name, source in (fields | other_fields).items() if source]
    head = f'version = {version}\n' + f'source = "{table}"\n' * (version == 4)
    write(f'{NETWORK}/{table}.toml', f'{head}record_type = "{record_type}"\nkeep_years = 110\n[fields]\n{"".join(lines)}'
          '[status.state]\nok = "valid"\nlost = "suspended"\nvoid = "revoked"\n')


def write_table(file, headings, rows, delimiter=','):
    with open(file, 'w', encoding='utf-8', newline='') as out:
        csv.writer(out, delimiter=delimiter).writerows([headings, *rows])


def export(table, rows, empty_columns=(), delimiter=','):
    """Writes the table, and returns the arguments that publish it."""
    columns = ['number', 'family', 'given', 'born', 'issued', 'state', *empty_columns]
    columns += ['basis'] if table == 'births' else ['expiry', 'short_expiry', 'zone']
    write_table(f'{NETWORK}/{table}.csv', columns, ([getattr(row, name, '') for name in columns] for row in rows), delimiter)
    return f'publish {NETWORK}/{table}.csv --mapping {NETWORK}/{table}.toml --yes'


def found(place, address):
    write('register.toml', f'origin = "register.symbolon.example"\n[[agency]]\nid = "{THA}"\nname = "{THA}"\n'
          f'issues = ["birth", "travel_document", "identity_document"]\naddress = "{address}"\n'
          'clients = ["registrar", "verifier", "operator"]\n')
    place.must(f'network init --config register.toml --out {NETWORK}')
    place.must(f'network up {NETWORK}')
    place.must(f'member lookup-keys {OFFICE} {steward(THA, NETWORK)} --budget all:all:all:border:10000')


def demand_approvals(place):
    write('passphrase', 'these words protect nothing', 0o600)
    for name in 'ana', 'ben':
        place.must(f'clerk add {name} --new-passphrase-file passphrase {OFFICE}')
    place.must(f'clerk rule publish {OFFICE}')


def newest_request(place):
    return place.must(f'clerk requests {OFFICE}')['requests'][-1]['request']


def hand_out(place, number, file):
    """Writes the paper of a record without a zone."""
    place.must(f'records export {number} --out credential.json {OFFICE}')
    place.must(f'present credential.json --disclose birth_date,given_name --out {file}')
