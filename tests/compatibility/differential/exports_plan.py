"""Draws an agency's mappings, nightly exports and traveller lists from a seed. It runs no program."""
import dataclasses
import datetime
import itertools
import random

from register import NO_END, Row, estimates

NIGHTS = 4
MAPPING_VERSIONS = (1, 1, 2, 3, 4, 4, 4)
FAMILIES = [a + b + c
            for a, b, c in itertools.product(('Ba', 'Ko', 'Mi', 'Ru', 'Te'), ('lan', 'dor', 'sik', 'gem'), ('ov', 'ez', 'ith'))]
GIVEN = ['Ada', 'Bianca', 'Chipo', 'Dalia', 'Esther', 'Farah', 'Greta', 'Hoa']
CODES = {'passports': ['P', 'P', 'PP', 'PO', 'PD'], 'cards': ['I', 'I', 'ID'], 'visas': ['V', 'V', 'VC']}
MARKS = {'Estimated': ['', 'Estimated', 'ESTIMATED', 'Hospital card', 'Baptism record'], 'Yes': ['', 'Yes', 'No', 'N/A', '2']}
OPTIONAL_DATA = ['', 'M90', 'S30', 'EV10203', 'C1<4471']
DATE_COLUMNS = {'Expiry date': '%Y-%m-%d', 'Valid until': '%d/%m/%Y', 'Expiry date (YYMMDD)': '%y%m%d',
                'Passport expiry': '%d %b %Y', 'Expiry (DDMMYY)': '%d%m%y', 'Expiry (YYYYMMDD)': '%Y%m%d'}
NUMBERS = ['Passport number', 'Passport no', 'Document number']
OTHER_NUMBERS = ["Seaman's book number", 'ID card number', 'Visa number']
STANDING_ANSWERS = ['column:state=Nationality', 'nationality=yes', 'column:number=Travel doc', 'state:Korea=KOR']


@dataclasses.dataclass
class Export:
    table: str
    rows: list
    options: str
    empty_columns: list
    delimiter: str


@dataclasses.dataclass
class TravellerList:
    columns: dict  # {heading: cells}
    options: str


@dataclasses.dataclass
class Night:
    exports: list
    lists: list
    current: list  # All rows as the register has them that evening.


class Table:
    """One table of the register, which changes from day to day."""

    def __init__(self, name, dice, families):
        self.name, self.dice, self.families, self.rows = name, dice, families, []
        self.version = dice.choice(MAPPING_VERSIONS)
        self.corrects, self.is_full = dice.random() < 0.85, dice.random() < 0.5
        flags = ['--correct'] * self.corrects + [flag for flag in ('--skip-bad', '--attest-revoked') if dice.random() < 0.4]
        self.form = ' '.join(flags), dice.sample(['Remarks', 'Phone', 'Middle name'], dice.randrange(3)), dice.choice(',;\t')
        self.mark = dice.choice([None, 'Estimated', 'Estimated', 'Yes']) if name == 'births' else None
        self.fields = {'birth_date': estimates(self.mark)} if self.mark else {}
        if name in CODES:
            self.fields |= {field: None for field in ('issue_date', 'nationality') if dice.random() < 0.3}
            if dice.random() < 0.3:
                self.fields['expiry_date'] = 'column = "short_expiry", format = "MRZ"'

    def day(self, first_year, last_year):
        return f'{self.dice.randint(first_year, last_year)}-{self.dice.randint(1, 12):02}-{self.dice.randint(2, 28):02}'

    def new_row(self):
        dice = self.dice
        row = Row(f'{self.name[:2].upper()}{dice.randrange(10**6, 10**7)}', next(self.families),
                  dice.choice(CODES.get(self.name, [''])), dice.choice(GIVEN), self.day(1950, 2015),
                  dice.choice(MARKS.get(self.mark, [''])), self.day(2016, 2020), self.day(2050, 2060))
        unusual = {'passports': [{'nationality': 'XXX'}, {'expiry': self.day(2021, 2025)}],
                   'cards': [{'zone_expiry': NO_END}, {'expiry': '2047-12-31'}],
                   'permits': [{'expiry': ''}, {'expiry': '2099-12-31'}, {'expiry': '2150-01-01'}]}
        if self.name in unusual and dice.random() < 0.35:
            return row.but(**dice.choice(unusual[self.name]))
        return row.but(optional=dice.choice(OPTIONAL_DATA)) if self.name == 'visas' else row

    def changed(self, row):
        changes = [{'state': 'void'}, {'state': 'lost' if row.state == 'ok' else 'ok'}]
        if self.corrects:
            year = int(row.born[:4])
            changes += [{'given': row.given + 'na'}, {'born': self.day(year, year)}]
            if self.mark:
                changes.append({'born': self.day(year, year), 'basis': self.dice.choice(MARKS[self.mark])})
            if self.name == 'visas':
                changes += [{'optional': f'D{self.dice.randrange(10, 366)}'}] * 2
        return row.but(**self.dice.choice(changes))

    def next_day(self):
        dice, before = self.dice, self.rows
        self.rows = [self.changed(row) if row.state != 'void' and dice.random() < 0.45 else row for row in before]
        self.rows += [self.new_row() for _ in range(dice.randint(1, 2) if before else 4)]
        unchanged = [row for row in self.rows if row in before and row.optional and row.state == 'ok' and row.issued < '2021']
        if unchanged and not self.has_second_visa() and dice.random() < 0.3:
            self.rows.append(unchanged[0].but(optional='EV20304', issued=self.day(2022, 2025), expiry=self.day(2061, 2065)))
        listed = [row for row in self.rows if self.is_full or row not in before]
        # Some registers drop a visa's optional data when they cancel it.
        listed = [row.but(optional='') if row.state == 'void' and not self.has_second_visa() and dice.random() < 0.4 else row
                  for row in listed]
        if '--skip-bad' in self.form[0] and dice.random() < 0.3:
            listed.append(self.new_row().but(born='1990-02-31'))
        return Export(self.name, dice.sample(listed, len(listed)), *self.form)

    def has_second_visa(self):
        return len({row.number for row in self.rows}) < len(self.rows)


def draw_list(dice, rows, options):
    number = dice.choice(NUMBERS)
    rows = [row for row in rows if row.code.startswith('P') or (row.code and number == 'Document number')]
    columns = {number: [row.number for row in rows], 'Issuing state': [dice.choice(['THA', 'TH', 'Thailand'])] * len(rows)}
    optional = {'Nationality': [dice.choice(['THA', 'THA', 'FRA', 'Korea']) for _ in rows],
                'Date of birth': [row.born for row in rows], 'Remarks': [''] * len(rows), 'Travel doc': [''] * len(rows)}
    if dice.random() < 0.2:
        columns['Issuing state'][0] = ''
    other, is_filled = dice.choice(OTHER_NUMBERS), dice.random() < 0.5
    optional[other] = [f'S{7700 + i}' if is_filled else '' for i in range(len(rows))]
    expiry, pattern = dice.choice(list(DATE_COLUMNS.items()))
    optional[expiry] = [datetime.date.fromisoformat(row.expiry).strftime(pattern) for row in rows]
    columns |= {heading: cells for heading, cells in optional.items() if dice.random() < 0.6}
    shuffled = dict(dice.sample(list(columns.items()), len(columns)))
    return TravellerList({'Family name': [row.family for row in rows]} | shuffled, options)


class Plan:
    def __init__(self, seed):
        dice = random.Random(seed)
        families = iter(dice.sample(FAMILIES, len(FAMILIES)))
        self.tables = [Table(name, dice, families)
                       for name in ['passports', *dice.sample(['births', 'cards', 'visas', 'permits'], 2)]]
        self.has_approvals = dice.random() < 0.35
        answers = ' '.join(f'--answer "{answer}"' for answer in STANDING_ANSWERS if dice.random() < 0.3)
        self.nights = []
        for _ in range(NIGHTS):
            exports = [table.next_day() for table in dice.sample(self.tables, len(self.tables))]
            current = [row for table in self.tables for row in table.rows]
            self.nights.append(Night(exports, [draw_list(dice, current, answers) for _ in range(2)], current))
        self.upgrade_night = dice.randrange(NIGHTS)
        self.approves_before_upgrade = dice.random() < 0.5  # that night's first job
