"""Records in which every name, text, number and date is a marker: a value that exists nowhere else."""
import datetime
import random
import string

from check_digit import checked
from record_types_test import CATALOGUE, Record

THAI_LETTERS = 'กขคงจชซดตทนบปผพฟมยรลวสห'
NUMBERS = 'registration_number', 'individual_number', 'visa_number', 'document_number'
# The first year for each kind of date, so that a record's dates are in a possible order. A kind has ten years.
YEARS = {'birth': 1960, 'marriage': 1995, 'death': 1995, 'registration': 2010, 'issue': 2005,
         'granted': 2010, 'valid': 2015, 'expiry': 2045}
# These would end a marriage, or need a record of their own.
LEFT_OUT = 'dissolution_date', 'replaces_document_number'


class Markers:
    """Draws markers, and remembers them in `drawn`."""

    def __init__(self, seed: int = 1) -> None:
        self.random = random.Random(seed)
        self.drawn: set[str] = set()

    def keep(self, value: str) -> str:
        self.drawn.add(value)
        return value

    def word(self, letters: str = string.ascii_lowercase) -> str:
        return self.keep(''.join(self.random.choices(letters, k=10)).capitalize())

    def number(self) -> str:
        """Its letters are no hexadecimal digits, so that no hash has it by chance."""
        return self.keep(''.join(self.random.choices('GHJKLM', k=2) + self.random.choices('123456789', k=7)))

    def date(self, kind: str) -> str:
        day = str(datetime.date(YEARS[kind], 1, 1) + datetime.timedelta(self.random.randrange(3650)))
        return self.date(kind) if day in self.drawn else self.keep(day)

    def attribute(self, name: str, kind: str) -> str:
        if kind.endswith('date'):
            return self.date(name.split('_')[-2])
        return self.number() if kind == 'number' else self.word(THAI_LETTERS) if kind == 'name' else self.word()


class MarkedRecord(Record):
    def __init__(self, kind: str, markers: Markers) -> None:
        super().__init__(kind)
        for slot in (CATALOGUE['record_types'] | CATALOGUE['office_types'])[kind]['slots']:
            is_free = slot['type'] in ('name', 'latin_name', 'text', 'number', 'date', 'partial_date')
            if is_free and slot['presence'] != 'derived' and slot['name'] not in LEFT_OUT:
                self.values[slot['name']] = markers.attribute(slot['name'], slot['type'])
        self.number = next(self.values[name] for name in NUMBERS if name in self.values)
        # Of the first spouse, if there are two.
        self.person = {name: self.values[('party_1_' if kind == 'marriage' else '') + name]
                       for name in ('family_name_latin', 'given_name_latin', 'birth_date', 'sex')}
        self.name_attribute = next(name for name in self.values if name.endswith('family_name_latin'))
        self.free_text = next(name for name in self.values if name.endswith('_place'))
        if kind == 'travel_document':
            self.zone = self.values['mrz'] = self.passport('THA', self.number, markers)
        elif kind == 'visa':
            self.zone = self.passport(self.values['passport_state'], self.values['passport_number'], markers)

    def passport(self, state: str, number: str, markers: Markers) -> str:
        """Each line of the zone is a marker, too."""
        born, expiry = (self.values[name][2:].replace('-', '') for name in ('birth_date', 'expiry_date'))
        fields = [checked(field) for field in (number, born, expiry, '<' * 14)]
        names = '{family_name_latin}<<{given_name_latin}'.format(**self.values).upper()
        lines = f'P<{state}{names}'.ljust(44, '<'), '{}THA{}F{}{}'.format(*fields) + checked(''.join(fields))[-1]
        return '\n'.join(map(markers.keep, lines))
