"""Runs the nights of exports_plan.py: each table has one source, and a post checks papers and traveller lists."""
import dataclasses

import register
from exports_plan import TravellerList
from register import NETWORK, OFFICE, POST, Row
from tour import own_addresses
from trial import COLOURS, Trial, outcome_of, reasons_of
from workplace import read, write


@dataclasses.dataclass
class Result:
    value: str
    night: int
    row: Row = None  # of the paper or the traveller
    travellers: TravellerList = None
    exported: list = None
    reasons: str = ''  # the codes with which the program explains it
    asked_again: bool = False  # for an approval


def job_of(export):
    """Writes the table, and returns the job that publishes it."""
    return f'{register.export(export.table, export.rows, export.empty_columns, export.delimiter)} {export.options}'


class Agency(Trial):
    """The copy's `results` has what each job has achieved, and each night's verdict on each paper that was ever issued."""

    night = 0

    def before_upgrade(self):
        register.found(self, own_addresses()[0])
        for table in self.plan.tables:
            register.write_mapping(table.name, **table.fields)
        if self.plan.has_approvals:
            register.demand_approvals(self)
        self.work(range(self.plan.upgrade_night))
        self.copy.results = {}
        if self.plan.has_approvals:
            self.ask_for_approval(job_of(self.plan.nights[self.plan.upgrade_night].exports[0]))

    def after_upgrade(self):
        self.work(range(self.plan.upgrade_night, len(self.plan.nights)))

    def work(self, nights):
        for self.night in nights:
            jobs = self.plan.nights[self.night]
            for export in jobs.exports:
                done, asked_again = self.publish(job_of(export))
                assert 'rows' in done.json, f'{export.table}: {done.out}{done.err}'
                self.note(f'publish {export.table}', outcome_of(done), exported=export.rows, asked_again=asked_again,
                          reasons=' '.join(reasons_of(done)))
            self.collect_papers(jobs.current)
            if self.night >= self.plan.upgrade_night:
                self.check_papers()
                for travellers in jobs.lists:
                    self.check_list(travellers)

    def note(self, what, value, **about):
        self.copy.results[f'night {self.night}: {what}'] = Result(COLOURS.get(value, value), self.night, **about)

    def collect_papers(self, rows):
        """A certificate is known by the values on it, because the two copies may attest them on different nights."""
        for row in rows:
            if row.zone:
                self.copy.papers[row.zone] = row
            elif row.state == 'ok' and row not in self.copy.papers.values():
                shown = self.ask(f'records show {row.number} {OFFICE}').json
                if shown.get('status') != 'valid':
                    continue
                given, born = shown['attributes']['given_name'], shown['attributes']['birth_date']
                file = f'{NETWORK}/{row.number}-{given}-{born}.paper'
                if file not in self.copy.papers:
                    register.hand_out(self, row.number, file)
                    self.copy.papers[file] = row.but(given=given, born=born)

    def check_papers(self):
        texts = [row.zone or read(name).strip() for name, row in self.copy.papers.items()]
        write('papers.txt', ''.join(f'{text}\n' for text in texts))
        verdicts = self.ask(f'verify papers.txt --lines --linearizable {POST}').objects
        for (name, row), verdict in zip(self.copy.papers.items(), verdicts, strict=True):
            self.note(name.replace('\n', ' '), verdict['answer'], row=row)

    def check_list(self, travellers):
        register.write_table('list.csv', travellers.columns, zip(*travellers.columns.values()))
        done = self.ask(f'travellers list.csv --yes {travellers.options} {POST}')
        what = f'list {list(travellers.columns)} {travellers.options}'
        self.note(what, 'finished' if 'people' in done.json else 'refused', travellers=travellers)
        for person in done.json.get('people', []):
            row = travellers.travellers[person['line'] - 2]
            is_expired = person['answer'] != 'not_valid' and any(one['expired'] for one in person['documents'])
            self.note(f'{what}, line {person["line"]}, {row.number}', 'expired' if is_expired else person['answer'], row=row,
                      travellers=travellers, reasons=' '.join(one['reason'] for one in person['documents']))
