"""Registers that change from day to day, as an office's do. The rates are model-written estimates for a busy office."""
import collections
import dataclasses
import datetime
import functools
import itertools
import random

from check_digit import checked

WORKING_DAYS_OF_YEAR = 250
SYLLABLES = [first + vowel for first in 'bdfgklmnprstvz' for vowel in 'aeiou']
PLACES = ['Lampang', 'Phrae', 'Surin', 'Trang']
VALID, SUSPENDED, REVOKED = 'Valid', 'Suspended', 'Cancelled'


@dataclasses.dataclass(frozen=True)
class Rates:
    """Each is the share of a register's entries to which this happens in a year."""
    new: float = 0.10
    corrected: float = 0.05
    cancelled: float = 0.01
    suspended: float = 0.005
    lifted: float = 0.003
    renewed: float = 0
    registered_twice: float = 0
    dissolved: float = 0


@functools.cache
def plausible(birthday):
    """The first day of Unix is a doubt, which would hold its row."""
    return '1970-01-02' if birthday in ('1969-12-31', '1970-01-01') else birthday


def day_before(days):
    return str(datetime.date.today() - datetime.timedelta(days))


class Register:
    """`rows` has each entry by its number. A row's keys are attributes, and `Status`."""
    TYPE, KEY, RATES = 'birth', 'registration_number', Rates(registered_twice=0.002)
    CORRECTED = 'given_name', 'family_name', 'birth_place'

    def __init__(self, size, seed):
        self.dice, self.numbers, self.rows = random.Random(seed), itertools.count(4_100_001), {}
        self.changed = set()  # the numbers of the rows for the next table of differences
        for _ in range(size):
            self.put(self.new_row())
        self.changed.clear()

    def name(self):
        return ''.join(self.dice.choices(SYLLABLES, k=3)).title()

    def person(self, prefix=''):
        return {f'{prefix}family_name': self.name(), f'{prefix}given_name': self.name(), f'{prefix}sex': self.dice.choice('FM'),
                f'{prefix}birth_date': plausible(day_before(self.dice.randrange(9_000, 28_000)))}

    def number(self):
        return {self.KEY: f'A{next(self.numbers)}', 'Status': VALID}

    def new_row(self):
        return self.number() | self.person() | {'registration_date': day_before(20), 'birth_place': self.dice.choice(PLACES)}

    def put(self, row):
        self.rows[row[self.KEY]] = row
        self.changed.add(row[self.KEY])

    def how_many(self, rate):
        """Events come independently, so some days have several times the usual number."""
        expected = len(self.rows) * rate / WORKING_DAYS_OF_YEAR
        times = itertools.accumulate(self.dice.expovariate(1) for _ in itertools.count())
        return sum(1 for _ in itertools.takewhile(lambda time: time < expected, times))

    def some(self, rate, status=VALID):
        count = self.how_many(rate)
        rows = [row for row in self.rows.values() if row['Status'] == status] if count else []
        return self.dice.sample(rows, min(len(rows), count))

    def corrected(self, row):
        attribute = self.dice.choice(self.CORRECTED)
        return row | {attribute: row[attribute] + 'n'}

    def work(self, share_of_day=1.0):
        rates = Rates(*(rate * share_of_day for rate in dataclasses.astuple(self.RATES)))
        for row in self.some(rates.corrected):
            self.put(self.corrected(row))
        for rate, before, after in ((rates.lifted, SUSPENDED, VALID), (rates.suspended, VALID, SUSPENDED),
                                    (rates.cancelled, VALID, REVOKED)):
            for row in self.some(rate, before):
                self.put(row | {'Status': after})
        for row in self.some(rates.renewed):
            self.renew(row)
        for row in self.some(rates.registered_twice):
            self.put(row | self.number())
        for row in self.some(rates.dissolved):
            self.put(row | {'dissolution_date': day_before(2)})
        for _ in range(self.how_many(rates.new)):
            self.put(self.new_row())

    def renew(self, row):
        raise NotImplementedError

    def whole(self):
        return list(self.rows.values())

    def differences(self):
        rows = [self.rows[number] for number in sorted(self.changed)]
        self.changed.clear()
        return rows

    def parts(self, count):
        """Divides the register by its numbers, as among branches."""
        parts = collections.defaultdict(list)
        for number, row in self.rows.items():
            parts[int(number[1:]) % count].append(row)
        return list(parts.values())


class Deaths(Register):
    TYPE = 'death'

    def new_row(self):
        return super().new_row() | {'death_date': day_before(25)}


class Marriages(Register):
    TYPE, RATES, CORRECTED = 'marriage', Rates(corrected=0.02, dissolved=0.03), ('party_1_given_name', 'party_2_family_name')

    def new_row(self):
        return (self.number() | self.person('party_1_') | self.person('party_2_')
                | {'registration_date': day_before(20), 'marriage_date': day_before(25), 'dissolution_date': ''})


class Cards(Register):
    """A card lasts ten years, and keeps its number when it is renewed."""
    TYPE, KEY, RATES = 'identity_document', 'document_number', Rates(new=0.03, corrected=0.02, renewed=0.10)

    def new_row(self):
        return (self.number() | self.person() | self.term(self.dice.randrange(100, 3_000))
                | {'document_kind': 'national_id', 'issuing_country': 'THA', 'birth_place': self.dice.choice(PLACES)})

    def term(self, age_in_days):
        return {'issue_date': day_before(age_in_days), 'expiry_date': day_before(age_in_days - 3_650)}

    def renew(self, row):
        self.put(row | self.term(1))


class Passports(Cards):
    """A renewed passport gets a new number, and the register cancels the old one."""
    TYPE, CORRECTED = 'travel_document', ('birth_place',)
    RATES = Rates(new=0.03, corrected=0.01, suspended=0.02, lifted=0.005, renewed=0.15)

    def new_row(self):
        return self.with_zone(
            self.number() | self.person() | self.term(self.dice.randrange(100, 3_000))
            | {'document_code': 'P', 'issuing_state': 'THA', 'nationality': 'THA', 'mrz_format': 'td3',
               'birth_place': self.dice.choice(PLACES), 'replaces_document_number': ''})

    def with_zone(self, row):
        number = checked(row[self.KEY].ljust(9, '<'))
        born, expiry = (checked(row[date][2:].replace('-', '')) for date in ('birth_date', 'expiry_date'))
        rest = expiry.ljust(22, '<')
        names = f'P<THA{row["family_name"]}<<{row["given_name"]}'.upper().ljust(44, '<')
        return row | {'mrz': f'{names}\n{number}THA{born}{row["sex"]}{rest}{checked(number + born + rest)[-1]}'}

    def successor(self, row):
        return self.with_zone(row | self.number() | self.term(1) | {'replaces_document_number': row[self.KEY]})

    def renew(self, row):
        self.put(self.successor(row))
        self.put(row | {'Status': REVOKED})


class PassportsWithoutCancellations(Passports):
    """The register says nothing of the old passport's end."""

    def renew(self, row):
        if not any(row[self.KEY] == other['replaces_document_number'] for other in self.rows.values()):
            self.put(self.successor(row))


class PoliceList(Register):
    """It begins empty, and gains the lost passports of a register. A third of them are found."""
    TYPE, KEY, LOST = Passports.TYPE, Passports.KEY, 0.03

    def __init__(self, passports, seed):
        super().__init__(0, seed)
        self.passports = passports

    def work(self, share_of_day=1.0):
        lost = [row for row in self.rows.values() if row['Status'] == SUSPENDED]
        for row in lost[:self.passports.how_many(self.LOST / 3 * share_of_day)]:
            self.put(row | {'Status': VALID})
        for row in self.passports.some(self.LOST * share_of_day):
            self.put({name: row[name] for name in (self.KEY, 'family_name', 'birth_date')} | {'Status': SUSPENDED})
