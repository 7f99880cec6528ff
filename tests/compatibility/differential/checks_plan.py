"""Draws records with their fates, papers of every kind, and the forms of `verify` that check them. It runs no program."""
import dataclasses
import random

from exports_plan import FAMILIES, GIVEN
from register import Row
from workplace import THA, read

from network import SAMPLES

CIVIL = ('birth', 'death', 'marriage', 'identity_document', 'protection_status')
WITH_ZONE = {'passport': 'P', 'card': 'I', 'sticker': 'V'}
FATES = ['valid'] * 5 + ['suspend', 'revoke', 'correct', 'erase']
FAR_EXPIRY = '2061-02-14'
CODES = ('short', 'signed', 'full')
# {form of a paper: the kinds of records that have it}
FORMS = {**dict.fromkeys(CODES, (*CIVIL, 'passport')), 'sd-jwt': CIVIL, 'wallet': ('birth',), 'vds-nc': CIVIL[:3],
         'evisa': ('visa',), 'pdf': ('birth', 'marriage', 'visa'), 'png': ('birth', 'visa'), 'zone': tuple(WITH_ZONE),
         **dict.fromkeys(('chip folder', 'chip files', 'dtc'), ('passport',))}
PICTURES = ('pdf', 'png')
TEXTS = (*CODES, 'sd-jwt', 'vds-nc', 'evisa', 'zone')
SEALS = ('visa.bin', 'visa.bin', 'visa.png', 'visa-altered.bin', 'visa-expired.bin', 'visa-other-country.bin', 'visa-transit.bin',
         'visa-other-purpose.bin', 'visa-revoked-signer.bin', 'emergency.bin')
SEALS_PASSPORT = read(SAMPLES / 'seals/passport.txt').strip()
OTHER_FILES = ('foreign zone', 'unregistered zone', 'traveller list', 'web address', 'text', 'empty')
# The post's situations, in their order, each with the ways in which it may check.
WAYS = {
    'before its sync': ('online', 'linearizable', 'by snapshot', 'or offline', 'offline', 'offline', 'trust only'),
    'after its sync': ('online', 'linearizable', 'by snapshot', 'offline', 'offline later', 'offline much later',
                       'offline earlier'),
    'without its node': ('online', 'or offline'),
    'without any node': ('or offline',),
}
CHALLENGES = (['--challenge'], ['--challenge', '--response'], ['--challenge', '--response'],
              ['--challenge', '--wrong-response'], ['--challenge', '--cut-response'])
POLICIES = ('--require-status', '--accept-expired', '--max-age 7d', '--max-trust-age 400', '--signatures 1', '--purpose visa')


@dataclasses.dataclass(frozen=True)
class Record:
    kind: str
    row: Row
    fate: str
    changes_late: bool  # after the upgrade, and after the post's first sync
    passport: Row  # of its holder


@dataclasses.dataclass(frozen=True)
class Paper:
    form: str
    record: Record = None
    damage: str = ''  # altered or cut
    damaged_at: float = 0  # as a part of its length
    is_new: bool = False  # It is issued after the upgrade.


@dataclasses.dataclass(frozen=True)
class Check:
    papers: tuple
    entrance: str  # file, lines, pipe or follows
    way: str
    passport: str  # the zone that is shown with the paper, if any
    options: tuple  # Those that take a file or a key are drawn without it.


class Plan:
    """The papers are issued before the upgrade, unless they are new. `checks` has those of each situation of the post."""

    has_approvals = False

    def __init__(self, seed):
        self.dice = dice = random.Random(seed)
        holders = [Row(f'P{dice.randrange(10**6, 10**7)}', family, 'P', dice.choice(GIVEN), f'{1950 + 9 * i}-05-{10 + i}',
                       issued='2018-06-01', expiry=self.expiry()) for i, family in enumerate(dice.sample(FAMILIES, 4))]
        # A death would suspend or hold its person's other papers, so the last holder has only that.
        self.records = [self.record('passport', row, row) for row in holders[:3]]
        for kind in *CIVIL, 'birth', 'card', 'sticker', 'visa', 'visa':
            holder = holders[3] if kind == 'death' else holders[len(self.records) % 3]
            row = holder.but(number=f'N{dice.randrange(10**6, 10**7)}', code=WITH_ZONE.get(kind, ''),
                             expiry=FAR_EXPIRY if kind == 'visa' else self.expiry())
            self.records.append(self.record(kind, row, holder))
        self.passports = holders[:3]
        self.syncs_segments = self.chance(0.3)
        cheap = [form for form in FORMS if form not in PICTURES]
        forms = [*cheap, 'evisa', 'zone', 'seal', 'seal', dice.choice(OTHER_FILES)]
        chosen = ([*forms, dice.choice(PICTURES)], forms, dice.sample(TEXTS, 3), dice.sample(TEXTS, 1))
        self.checks = {situation: [self.check(form, dice.choice(WAYS[situation])) for form in its_forms]
                       for situation, its_forms in zip(WAYS, chosen)}

    def chance(self, probability):
        return self.dice.random() < probability

    def expiry(self):
        return '2021-03-04' if self.chance(0.15) else FAR_EXPIRY

    def record(self, kind, row, holder):
        return Record(kind, row, self.dice.choice(FATES), self.chance(0.5), holder)

    def papers(self):
        return list(dict.fromkeys(paper for checks in self.checks.values() for check in checks for paper in check.papers))

    def paper(self, form):
        if form not in FORMS:
            return Paper(self.dice.choice(SEALS) if form == 'seal' else form)
        records = [record for record in self.records if record.kind in FORMS[form]]
        if form == 'sd-jwt':  # An expired document gets none.
            records = [record for record in records if record.row.expiry == FAR_EXPIRY or record.kind in CIVIL[:3]]
        record = self.dice.choice(records)
        if form != 'wallet' and form not in PICTURES and self.chance(0.2):
            return Paper(form, record, self.dice.choice(['altered', 'cut']), self.dice.uniform(0.1, 0.99))
        return Paper(form, record, is_new=form != 'wallet' and record.fate in ('valid', 'correct') and self.chance(0.3))

    def check(self, form, way):
        dice, papers, entrance = self.dice, [self.paper(form)], 'file'
        if form in TEXTS and self.chance(0.35):
            entrance = dice.choice(['lines', 'pipe', 'follows'])
            papers += [self.paper(dice.choice(TEXTS)) for _ in range(dice.randrange(3))]
        record, passport = papers[0].record, ''
        is_visa = form == 'seal' or (record and record.kind == 'visa')
        options = [policy for policy in POLICIES if self.chance(0.1)]
        # Each copy prints its own new papers, and the quickest voters sign them. So `--distrust` would meet them by chance.
        if self.chance(0.1) and not any(paper.is_new for paper in papers):
            options.append(f'--distrust {THA}-1')
        if form == 'wallet':
            return Check(tuple(papers), entrance, 'linearizable' if way == 'linearizable' else 'online', '', tuple(options))
        if self.chance(0.8 if is_visa else 0.25 if form in (*CODES, 'sd-jwt', 'vds-nc', *PICTURES) else 0):
            own = record.passport.zone if record else SEALS_PASSPORT
            passport = own if self.chance(0.8) else dice.choice(self.passports).zone
            options += ['--check-passport'] * self.chance(0.4)
        if is_visa:
            options += [dice.choice(['--on 2030-01-01', '--on 2017-01-01', '--on 2070-01-01'])] * self.chance(0.5)
            options += [dice.choice(['--visa-for THA', '--visa-for VNM'])] * self.chance(0.3)
        if form == 'seal':
            options += ['--csca'] * self.chance(0.9) + ['--zone'] * self.chance(0.5)
        if 'chip' in form or form == 'dtc' or (form in CODES and record.kind == 'passport' and entrance == 'file'):
            likelihoods = {'--csca': 0.8, '--crl': 0.2, '--portrait': 0.3, '--sod': 0.7 * (form in CODES)}
            options += [option for option, probability in likelihoods.items() if self.chance(probability)]
            options += dice.choice(CHALLENGES) if self.chance(0.4) else []
        return Check(tuple(papers), entrance, way, passport, tuple(options))
