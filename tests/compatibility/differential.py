"""Runs drawn jobs twice: with a release throughout, and with an upgrade to today's programs on the way. See README.md.

differential.py RELEASE [--seeds COUNT] [--first SEED]. scripts/differential calls it, and sets SYMBOLON_RELEASED_BIN.
"""
import argparse
import collections
import dataclasses
import os
import pathlib
import random
import shlex
import shutil
import sys

import differences
import register
from drawn_jobs import DATE_COLUMNS, NUMBERS, OTHER_NUMBERS, Plan, TravellerList
from register import APPROVER, ASKER, NETWORK, OFFICE, POST, Row
from replay import Commands
from tour import own_addresses
from workplace import read, write

from network import BIN

COLOURS = {'verified': 'green', 'not_verified': 'red', 'number_matches': 'green', 'not_valid': 'red'}
# The results that an upgrade must keep, each with those that are as good.
PROMISED = {'red': {'red'}, 'expired': {'expired', 'red'}, 'green': {'green'},
            'finished': {'finished'}, 'applied': {'applied', 'finished'}}


@dataclasses.dataclass
class Result:
    value: str
    night: int
    row: Row = None  # of the paper or the traveller
    travellers: TravellerList = None
    exported: list = None
    reasons: str = ''  # the codes with which the program explains it
    asked_again: bool = False  # for an approval


class Agency(Commands):
    """`results` has what each job has achieved, and each night's verdict on each paper that was ever issued."""

    def __init__(self, programs, plan):
        super().__init__(programs)
        self.plan, self.upgrades, self.night = plan, False, 0
        self.results, self.zones, self.papers = {}, {}, {}

    def run_both_copies(self):
        """Returns the results with the release, and with the upgrade. The copies take turns, because they have one address."""
        register.found(self, own_addresses()[0])
        for table in self.plan.tables:
            register.write_mapping(table.name, **table.fields)
        if self.plan.has_approvals:
            register.demand_approvals(self)
        self.work(range(self.plan.upgrade_night))
        self.kill_nodes(NETWORK)
        shutil.move(NETWORK, 'original')
        zones, papers, both = self.zones, self.papers, []
        for self.upgrades in False, True:
            self.results, self.zones, self.papers = {}, dict(zones), dict(papers)
            # PLACE would tell the node that it runs on a copy.
            shutil.copytree('original', NETWORK, ignore=shutil.ignore_patterns('PLACE'))
            if not (self.upgrades and self.plan.upgrade_step == 'start'):
                self.must(f'network up {NETWORK}')
            both.append(self.work(range(self.plan.upgrade_night, len(self.plan.nights))))
            self.kill_nodes(NETWORK)
            shutil.rmtree(NETWORK)
        return both

    def work(self, nights):
        for self.night in nights:
            jobs = self.plan.nights[self.night]
            for export in jobs.exports:
                self.publish(export)
                self.upgrade_before(self.plan.upgrade_step)  # The job may have needed no approval.
            self.collect_papers(jobs.current)
            if self.night >= self.plan.upgrade_night:
                self.check_papers()
                for travellers in jobs.lists:
                    self.check_list(travellers)
        return self.results

    def note(self, what, value, **about):
        self.results[f'night {self.night}: {what}'] = Result(COLOURS.get(value, value), self.night, **about)

    def upgrade_before(self, step):
        if self.upgrades and (self.night, step) == (self.plan.upgrade_night, self.plan.upgrade_step):
            self.kill_nodes(NETWORK)
            self.programs, self.upgrades = BIN, False
            self.must(f'network up {NETWORK}')

    def publish(self, export):
        line = register.export(export.table, export.rows, export.empty_columns, export.delimiter)
        words = f'{line} {export.options} {ASKER if self.plan.has_approvals else OFFICE}'.split()
        self.upgrade_before('start')
        done, approvals = self.run(words), 0
        while 'approval_needed' in done.out and approvals < 2:
            self.upgrade_before('approve')
            self.must(f'clerk approve {register.newest_request(self)} --yes {APPROVER}')
            self.upgrade_before('finish')
            done, approvals = self.run(words), approvals + 1
        assert 'rows' in done.json, f'{line}: {done.out}{done.err}'
        outcome = 'finished' if done.code == 0 else 'applied' if done.json.get('applied') else 'refused'
        self.note(f'publish {export.table}', outcome, exported=export.rows, asked_again=approvals > 1,
                  reasons=' '.join(one['reason'] for one in done.json['sums'] + done.json['warnings']))

    def collect_papers(self, rows):
        """A certificate is known by the values on it, because the two copies may attest them on different nights."""
        for row in rows:
            if row.zone:
                self.zones[row.zone] = row
            elif row.state == 'ok' and row not in self.papers.values():
                shown = self.run(f'records show {row.number} {OFFICE}'.split()).json
                if shown.get('status') != 'valid':
                    continue
                file = '{number}-{given_name}-{birth_date}.paper'.format(number=row.number, **shown['attributes'])
                if file not in self.papers:
                    register.hand_out(self, row.number, file)
                    self.papers[file] = row.but(given=shown['attributes']['given_name'], born=shown['attributes']['birth_date'])

    def check_papers(self):
        texts = [*self.zones, *(read(file).strip() for file in self.papers)]
        write('papers.txt', ''.join(f'{text}\n' for text in texts))
        verdicts = self.run(f'verify papers.txt --lines --linearizable {POST}'.split()).objects
        for (name, row), verdict in zip((self.zones | self.papers).items(), verdicts, strict=True):
            self.note(name.replace('\n', ' '), verdict['answer'], row=row)

    def check_list(self, travellers):
        register.write_table('list.csv', travellers.columns, zip(*travellers.columns.values()))
        done = self.run(shlex.split(f'travellers list.csv --yes {travellers.options} {POST}'))
        what = f'list {list(travellers.columns)} {travellers.options}'
        self.note(what, 'finished' if 'people' in done.json else 'refused', travellers=travellers)
        for person in done.json.get('people', []):
            row = travellers.travellers[person['line'] - 2]
            is_expired = person['answer'] != 'not_valid' and any(one['expired'] for one in person['documents'])
            self.note(f'{what}, line {person["line"]}, {row.number}', 'expired' if is_expired else person['answer'], row=row,
                      travellers=travellers, reasons=' '.join(one['reason'] for one in person['documents']))


def is_good_in_register(old, plan):
    """Whether the register still has the paper's values, in a valid row. A list shows only a number."""
    def has_paper(row):
        return old.travellers or (row.zone == old.row.zone and row.given == old.row.given and old.row.born in birthdays(row))

    def birthdays(row):
        return [f'{row.born[:4]}-XX-XX' if row.basis.lower() in ('estimated', 'yes') else row.born]

    rows = [row for row in plan.nights[old.night].current if row.number == old.row.number and has_paper(row)]
    return bool(rows) and all(row.state == 'ok' for row in rows)


def shows_past_expiry(result):
    has_date = DATE_COLUMNS.keys() & result.travellers.columns.keys() if result.travellers else result.row.zone
    return bool(has_date) and result.row.expiry < '2026'


def is_in_doubt(result):
    """Whether another document of the list may own the passport's state, or an expiry date that is over."""
    columns = result.travellers.columns if result.travellers else {}
    other = next((heading for heading in OTHER_NUMBERS if any(columns.get(heading, []))), None)
    if other is None or result.value != 'not_checked':
        return False
    order = [heading for heading in columns if heading in (*NUMBERS, other, 'Issuing state', *DATE_COLUMNS)]
    follows_passport = order[0] in NUMBERS and order.index('Issuing state') < order.index(other)
    return not follows_passport or shows_past_expiry(result)


def follows_register(old, new, plan):
    """Even a listed exception may change a verdict only towards what the register says."""
    if is_good_in_register(old, plan):
        return old.value == 'red' and (new.value == ('expired' if shows_past_expiry(old) else 'green') or is_in_doubt(new))
    if not old.row.zone:
        return new.value in ('red', 'not issued')
    if old.travellers or old.row.code.startswith('V'):
        return new.value == 'red'
    # The former zone of a corrected passport or card is amber, because its number still matches.
    is_former_zone = any(row.number == old.row.number and row.zone != old.row.zone and row.state == 'ok'
                         for row in plan.nights[old.night].current)
    return new.value == 'red' or (is_former_zone and new.value == 'not_checked')


def misread_by_0_5_0(row):
    """Returns the listed step that shows how that release held, refused or misread such a row."""
    steps = {'two_letter_code': len(row.code) == 2, 'no_nationality': row.nationality != 'THA', 'no_end_in_zone': row.zone_expiry,
             'year_47': row.expiry == '2047-12-31', 'unlisted_mark': row.basis.lower() not in ('', 'estimated', 'yes', 'no'),
             'visa_corrected': row.optional}
    return next((step for step, applies in steps.items() if applies), None)


def reads_missed_expiry(old, new):
    has_six_digits = old.travellers and {'Expiry date (YYMMDD)', 'Expiry (DDMMYY)'} & old.travellers.columns.keys()
    return has_six_digits and (old.value, new.value) == ('green', 'expired') and shows_past_expiry(old)


def finishes_with_new_approval(old, new, plan):
    """Only the first job of that night has a request from before the upgrade."""
    return old.exported == plan.nights[plan.upgrade_night].exports[0].rows and old.night == plan.upgrade_night and \
        new.value in PROMISED[old.value]


def rows_until(night, plan):
    return [row for jobs in plan.nights[:night + 1] for export in jobs.exports for row in export.rows]


def exception_from_0_4_0(old, new, plan):
    if reads_missed_expiry(old, new):
        return 'six_digits_expired'
    if old.value == 'green' and is_in_doubt(new):
        return 'doubtful_state'
    if new.asked_again and finishes_with_new_approval(old, new, plan):
        attested_wrong_value = 'not_foreseen' in new.reasons and any(row.nationality == 'XXX' for row in old.exported)
        replaced_first_visa = any(row.code.startswith('V') and row.number == other.number and row.issued != other.issued
                                  for row in old.exported for other in rows_until(old.night - 1, plan))
        return 'approved_with_held_row' if attested_wrong_value or replaced_first_visa else None
    # A second visa replaced the first one, or stopped the whole table as a repeated number.
    visas = [row.number for row in plan.nights[old.night].current if row.code.startswith('V')]
    is_concerned = old.row and old.row.number in visas and len(set(visas)) < len(visas)
    return 'second_visa' if is_concerned and follows_register(old, new, plan) else None


def exception_from_0_5_0(old, new, plan):
    if reads_missed_expiry(old, new):
        return 'six_digits_expired'
    if new.asked_again and finishes_with_new_approval(old, new, plan):
        was_misread = any(reason in old.reasons
                          for reason in ('needs_decision', 'new_reading', 'not_foreseen', 'mrz_contradicts_row'))
        changes_visa = any((row.number, row.issued) == (other.number, other.issued) and row.optional != other.optional
                           for row in old.exported for other in rows_until(old.night, plan))
        return 'approved_with_held_row' if was_misread or changes_visa else None
    if old.row is None or not follows_register(old, new, plan):
        return None
    # One refused card stopped the whole table.
    rows = [row for row in rows_until(old.night, plan) if row.number == old.row.number or
            (old.row.code.startswith('I') and misread_by_0_5_0(row.but(code='')) in ('no_end_in_zone', 'year_47'))]
    return next(filter(None, map(misread_by_0_5_0, rows)), None)


# Each returns the step of differences.md that allows a change, if there is one.
EXCEPTIONS = {'7c40383': exception_from_0_4_0, 'e2e476b': exception_from_0_5_0}


def valid_beside_unpublished_visa(results, plan):
    """Returns (night, number) of each valid visa whose number a cancelled, unpublished one has too. A list shows only that
    number. Without --attest-revoked no post can know of the second visa, and its office was told so."""
    cancelled = {row.number for one in results if 'revoked_not_attested' in one.reasons
                 for row in one.exported if row.state == 'void' and row.code.startswith('V')}
    return {(one.night, one.row.number) for one in results
            if one.value == 'green' and not one.travellers and one.row.number in cancelled and is_good_in_register(one, plan)}


def compare(release, programs, seed, counts):
    plan = Plan(seed)
    with Agency(programs, plan) as agency:
        stayed, upgraded = agency.run_both_copies()
    # A cancellation may be lost for both copies, if the release has refused the only export that had it.
    green_papers = set.intersection(*({(one.night, one.row.number) for one in results.values()
                                       if one.value == 'green' and not one.travellers} for results in (stayed, upgraded)))
    shared_numbers = valid_beside_unpublished_visa(upgraded.values(), plan)
    on_refused_lists = {what: dataclasses.replace(one, value='refused') for what, one in upgraded.items() if one.travellers}
    for what, old in (on_refused_lists | stayed).items():
        new = upgraded.get(what, Result('not issued', old.night))
        was_green = old.travellers and old.row and (old.night, old.row.number) in green_papers
        is_false_green = new.value == 'green' and (shows_past_expiry(new) or not (was_green or is_good_in_register(new, plan)))
        if old.value not in PROMISED and not is_false_green:
            continue
        if new.value in PROMISED.get(old.value, ()) and not new.asked_again:
            counts[f'kept {old.value}'] += 1
        elif new.travellers and new.value == 'green' and (new.night, new.row.number) in shared_numbers:
            counts['listed second_visa'] += 1
        elif release in EXCEPTIONS and (step := EXCEPTIONS[release](old, new, plan)) in differences.steps():
            counts[f'listed {step}'] += 1
        else:
            counts['broken'] += 1
            print(f'seed {seed}, {what}: {old.value} became {new.value}', 'after a new approval' * new.asked_again,
                  new.reasons, flush=True)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('release')
    parser.add_argument('--seeds', type=int, default=10)
    parser.add_argument('--first', type=int, default=random.randrange(10**9))
    options, counts = parser.parse_args(), collections.Counter()
    print(f'{options.seeds} seeds from {options.first}', flush=True)
    for seed in range(options.first, options.first + options.seeds):
        compare(options.release, pathlib.Path(os.environ['SYMBOLON_RELEASED_BIN']), seed, counts)
    print(', '.join(f'{what}: {count}' for what, count in sorted(counts.items())))
    return 1 if counts['broken'] or not counts['kept green'] else 0


if __name__ == '__main__':
    sys.exit(main())
