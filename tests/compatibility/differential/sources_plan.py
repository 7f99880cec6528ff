"""Draws the nights of three registers, of the police's list beside each, and of their clerk. It runs no program."""
import dataclasses
import random

from exports_plan import FAMILIES, GIVEN, MAPPING_VERSIONS
from register import Row

NIGHTS = 5
PLACES = ['Lampang', 'Phrae', 'Surin', 'Trang']
MEANINGS = {'Valid': 'valid', 'Lost': 'suspended', 'Cancelled': 'revoked', 'Frozen': 'suspended'}
USUAL_WORDS = ('Valid', 'Lost', 'Cancelled')


@dataclasses.dataclass(frozen=True)
class Entry(Row):
    """`person` stays the same whatever the register changes."""
    person: int = 0
    place: str = ''
    mother: str = ''
    personal_number: str = ''
    passport: str = ''  # of an eVisa's holder


@dataclasses.dataclass(frozen=True)
class Source:
    """A list with its mapping, as they are on one night."""
    owner: str  # register or police
    options: str
    name: str = ''
    version: int = 1  # of the mapping. A job that proposes one gives --source only if this is 4.
    change_limit: int = None
    takes_over: bool = False  # A mapping of version 4 continues the unnamed sources that have sent its table.
    has_only_statuses: bool = False
    words: tuple = USUAL_WORDS
    unread: tuple = ('Remarks',)  # the headings of empty columns
    has_personal_number: bool = True
    has_renamed_column: bool = False  # The personal numbers are still there, under a heading that no proposal knows.
    has_category: bool = False  # The eVisas have a column for their type.
    reads_code: bool = False  # Otherwise the mapping says that each passport has the code P.
    proposes: bool = False  # The job lets `--propose` write its mapping anew.


@dataclasses.dataclass(frozen=True)
class Export:
    register: str
    source: Source
    rows: tuple
    mishap: str = ''


@dataclasses.dataclass(frozen=True)
class Act:
    """A clerk enters or changes a record, or answers the case about its row or about a run past its limit."""
    register: str
    verb: str  # add, suspend, reinstate, revoke, reissue, correct, adopt, accept, dismiss, apply or discard
    row: Entry  # as the clerk wants it to be
    ground: str = ''

    @property
    def rows(self):
        return (self.row,)


class Register:
    def __init__(self, name, dice, families):
        self.name, self.dice, self.families = name, dice, families
        self.people = 0
        self.rows = [self.new_row() for _ in range(3)]
        self.exports, self.alerts = [], {}  # The police's rows are kept by person.
        self.withdrawn = []  # the police's rows that have left their list, and may return
        self.entered = set()  # the people whom a clerk has entered before their rows came
        self.follow_ups = []  # what the register does before its next export, because of a clerk's act
        self.doubted = [row for row in self.rows if row.code == 'PP']  # rows that may wait for a clerk
        self.resent = []  # unchanged rows that the next export has in any case
        self.is_full = self.chance(0.7)
        proposes = name == 'evisas' or (name == 'births' and self.chance(0.4))
        self.source = self.with_version(Source('register', self.options(), 'Register' * (not proposes and self.chance(0.25)),
                                               has_category=self.chance(0.35), proposes=proposes))
        self.police = self.second_list() if not proposes and self.chance(0.75) else None

    def chance(self, probability):
        return self.dice.random() < probability

    def options(self):
        return ' '.join(flag for flag, probability in (('--correct', 0.85), ('--skip-bad', 0.4)) if self.chance(probability))

    def second_list(self):
        """It is an extract of the same system, so it has the register's headings, or all but one."""
        words = self.dice.choice([('Lost',), ('Valid', 'Lost'), USUAL_WORDS])
        return self.with_version(Source('police', self.options(), 'Police' * self.chance(0.4), words,
                                        has_personal_number=self.chance(0.75), has_only_statuses=self.chance(0.35)))

    def with_version(self, source):
        version = self.dice.choice(MAPPING_VERSIONS)
        return dataclasses.replace(source, **self.version_4(source) if version == 4 else {'version': version})

    def version_4(self, source):
        """Returns the settings of such a mapping. These tables are so small that they seldom pass the default limit."""
        return {'version': 4, 'name': source.owner.title(), 'change_limit': self.dice.choice([None, 0, 1, 2]),
                'takes_over': self.chance(0.6)}

    def day(self, first_year, last_year):
        return f'{self.dice.randint(first_year, last_year)}-{self.dice.randint(1, 12):02}-{self.dice.randint(13, 28)}'

    def digits(self, count):
        return str(self.dice.randrange(10**(count - 1), 10**count))

    def new_row(self):
        self.people += 1
        code = ('PP' if self.chance(0.12) else 'P') if self.name == 'passports' else ''
        return Entry(self.name[0].upper() + self.digits(7), next(self.families), code, self.dice.choice(GIVEN),
                     self.day(1950, 2015), issued=self.day(2016, 2020), expiry=self.day(2050, 2060), state='Valid',
                     person=self.people, place=self.dice.choice(PLACES), mother=next(self.families),
                     personal_number=self.digits(10), passport='B' + self.digits(7))

    def with_other_values(self, row):
        given, born, family = {'given': row.given + 'na'}, {'born': self.day(1950, 2015)}, {'family': next(self.families)}
        changes = [given, born, family, given | born, given | family]
        return row.but(**self.dice.choice(changes + [{'place': row.place + 'ko'}] * (self.name != 'evisas')))

    def changed(self, row):
        earlier = [one for export in self.exports for one in export.rows if one.person == row.person]
        former = [one for one in earlier if one.but(state=row.state) != row and one.number == row.number]
        if former and self.chance(0.5):  # The register takes a mistake back.
            return former[-1].but(state=row.state)
        if row.place and self.name != 'evisas' and self.chance(0.6 if row.person in self.entered else 0.1):
            return row.but(place='')
        if self.chance(0.55):
            return self.with_other_values(row)
        return row.but(state=self.dice.choice(['Cancelled', *['Lost' if row.state == 'Valid' else 'Valid'] * 3]))

    def edited(self, source):
        edits = [{'unread': ('Notes',) if 'Remarks' in source.unread else ('Remarks',)},
                 {'unread': tuple(dict.fromkeys([*source.unread, 'Desk']))}, self.version_4(source)]
        if not source.proposes:
            edits += [{'name': source.owner.title()}, {'words': tuple(dict.fromkeys([*source.words, 'Frozen']))}]
        if source.owner == 'register' and self.name != 'evisas':
            edits.append({'has_personal_number': False})
        if source.proposes and self.name != 'evisas' and self.chance(0.6):  # The column goes, gets another heading, or returns.
            edits = [{'has_personal_number': not source.has_personal_number,
                      'has_renamed_column': source.has_personal_number and self.chance(0.5)}]
        return dataclasses.replace(source, **self.dice.choice(edits))

    def export(self):
        """The register's table of the next night, which sometimes has a mishap."""
        before = self.rows
        if self.exports:
            self.rows = [self.changed(row) if row.state != 'Cancelled' and self.chance(0.3) else row for row in before]
            self.rows += [self.new_row()] * self.chance(0.15)
            self.source = self.edited(self.source) if self.chance(0.3) else self.source
        while self.follow_ups:
            self.follow_ups.pop()()
        rows = [row for row in self.rows if self.is_full or row not in before or row in self.resent] or self.rows
        self.resent = []
        export = Export(self.name, self.source, tuple(rows))
        self.exports.append(self.with_mishap(export) if self.exports and self.chance(0.25) else export)
        return self.exports[-1]

    def with_mishap(self, export):
        mishap = self.dice.choice(['repeated', 'renumbered', 'impossible_date', 'missing_row', 'swapped_names',
                                   'old_export', 'old_export'])
        row, *others = self.dice.sample(export.rows, len(export.rows))
        if mishap == 'old_export':  # Somebody sends it by hand, and forgets the job's options.
            return Export(self.name, dataclasses.replace(export.source, options=''), self.dice.choice(self.exports).rows, mishap)
        if mishap == 'swapped_names':
            rows = tuple(one.but(family=one.given, given=one.family) for one in export.rows)
            return dataclasses.replace(export, rows=rows, mishap=mishap)
        rows = {'repeated': [row, row.but(state=self.dice.choice(['Valid', 'Lost']))], 'missing_row': [] if others else [row],
                'renumbered': [row.but(number=row.number + 'A')], 'impossible_date': [row.but(born='1990-02-31')]}[mishap]
        return dataclasses.replace(export, rows=(*rows, *others), mishap=mishap)

    def police_export(self):
        """The police report a paper as lost, found or void. They copy its values from the register on that day."""
        row = self.dice.choice(self.exports[-1].rows if not self.exports[-1].mishap else self.exports[0].rows)
        states = [word for word in (*self.police.words, 'Lost') if word != 'Frozen']
        self.alerts[row.person] = row.but(state=self.dice.choice(states))
        if self.withdrawn and self.chance(0.7):  # The paper is lost again, and its very row returns.
            row = self.withdrawn.pop()
            self.alerts[row.person] = row
        self.police = self.edited(self.police) if self.chance(0.15) else self.police
        return Export(self.name, self.police, tuple(self.alerts.values()))

    def withdrawal(self):
        """A lost paper is found. Mostly a clerk reinstates it, and then the police's list runs without its row."""
        lost = [row for row in self.alerts.values() if row.state == 'Lost']
        others = [row for row in self.exports[0].rows if lost and row.person != lost[-1].person]
        if not others or not self.chance(0.45):
            return []
        self.withdrawn.append(self.alerts.pop(lost[-1].person))
        self.alerts = self.alerts or {others[0].person: others[0].but(state='Lost')}
        return [*[Act(self.name, 'reinstate', lost[-1])] * self.chance(0.8),
                Export(self.name, self.police, tuple(self.alerts.values()))]

    def entries(self, export):
        """A clerk enters some of the export's new records at the counter, before the table comes."""
        known = {row.person for earlier in self.exports[:-1] for row in earlier.rows}
        rows = [row for row in export.rows if row.person not in known and row.state == 'Valid' and row.code != 'PP'
                and self.name != 'evisas' and not export.mishap and self.chance(0.35)]
        self.entered |= {row.person for row in rows}
        return [Act(self.name, 'add', row) for row in rows]

    def act(self):
        row = self.dice.choice(self.rows)
        verb = self.dice.choice(['suspend', 'reinstate', 'revoke', 'reissue', 'correct', 'accept', 'dismiss',
                                 *['adopt'] * 3 * (self.name == 'births')])
        if verb == 'revoke':  # The register then enters the person again.
            self.follow_ups.append(lambda: self.enter_again(row))
        if verb == 'correct' and self.name == 'births':
            row = row.but(given=row.given + 'lee')
        elif verb == 'correct':
            row = row.but(place='Yala', passport='C' + self.digits(7))
        if verb == 'adopt':
            row = row.but(family=next(self.families), mother=next(self.families))
        if verb in ('correct', 'adopt') and self.chance(0.6):
            self.follow_ups.append(lambda: self.replace(row.person, lambda _: row))
        grounds = {'suspend': ['lost', 'court_order'], 'revoke': ['fraud'], 'dismiss': ['', 'error', 'fraud']}
        return Act(self.name, verb, row, self.dice.choice(grounds.get(verb, [''])))

    def replace(self, person, change):
        self.rows = [change(row) if row.person == person else row for row in self.rows]

    def enter_again(self, row):
        number = row.number[0] + self.digits(7)
        self.replace(row.person, lambda _: row.but(number=number, state='Valid'))
        self.doubted.append(row.but(number=number))

    def dismissals(self):
        """The clerk dismisses rows that have waited. Then somebody mends the mapping, or gives the number to another child."""
        acts = [Act(self.name, 'dismiss', row, self.dice.choice(['', 'error', 'fraud']))
                for row in self.doubted if self.chance(0.7)]
        for act in acts:
            if act.row.code == 'PP':
                self.source = dataclasses.replace(self.source, reads_code=True)
            elif self.chance(0.5):
                self.replace(act.row.person, lambda row: self.new_row().but(number=row.number))
            self.resent += [row for row in self.rows if row.number == act.row.number]
        self.doubted = []
        return acts

    def night(self):
        export = self.export()
        steps = [*self.entries(export), export, *self.dismissals()]
        if self.police and (self.withdrawn or self.chance(0.5)):
            steps += [self.police_export(), *self.withdrawal()]
        if self.chance(0.5):
            steps.append(Act(self.name, self.dice.choice(['apply', 'apply', 'discard']), self.rows[0]))
        return steps + [self.act()] * self.chance(0.5)


class Plan:
    """`before` and `after` are the steps on each side of the upgrade."""

    def __init__(self, seed):
        dice = random.Random(seed)
        names = [family + ending for ending in ('', 'a', 'son') for family in FAMILIES]
        self.has_approvals, self.approves_before_upgrade = dice.random() < 0.3, dice.random() < 0.7
        self.before, self.after = [], []
        upgrades_first = dice.random() < 0.3
        for name in 'births', 'passports', 'evisas':
            register = Register(name, dice, iter(dice.sample(names, len(names))))
            steps = [step for _ in range(NIGHTS) for step in register.night()]
            upgrade = 0 if upgrades_first else dice.randrange(1, len(steps) * 2 // 3)
            self.before += steps[:upgrade]
            self.after += steps[upgrade:]
