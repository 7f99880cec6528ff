"""Runs the nights of exports_plan.py: each table has one source, and a post checks papers and traveller lists."""
import register
from register import NETWORK, OFFICE, POST
from tour import own_addresses
from trial import Trial
from workplace import read


def job_of(export):
    """Writes the table, and returns the job that publishes it."""
    return f'{register.export(export.table, export.rows, export.empty_columns, export.delimiter)} {export.options}'


class Agency(Trial):
    """The copy's `papers` has each paper that was ever issued, by its zone or its file, with the row that it shows."""

    def found(self):
        register.found(self, own_addresses()[0])

    def before_upgrade(self):
        for table in self.plan.tables:
            register.write_mapping(table.name, table.version, **table.fields)
        if self.plan.has_approvals:
            register.demand_approvals(self)
        for night in self.plan.nights[:self.plan.upgrade_night]:
            self.run_jobs(night)
        if self.plan.has_approvals:
            self.ask_for_approval(job_of(self.plan.nights[self.plan.upgrade_night].exports[0]))

    def after_upgrade(self):
        for night in self.plan.nights[self.plan.upgrade_night:]:
            self.run_jobs(night)
            self.verify_lines([row.zone or read(name).strip() for name, row in self.copy.papers.items()])
            for travellers in night.lists:
                register.write_table('list.csv', travellers.columns, zip(*travellers.columns.values()))
                self.ask(f'travellers list.csv --yes {travellers.options} {POST}')

    def run_jobs(self, night):
        for export in night.exports:
            done = self.publish(job_of(export))
            assert 'rows' in done.json, f'{export.table}: {done.out}{done.err}'
        self.collect_papers(night.current)

    def collect_papers(self, rows):
        """A certificate is handed out once for each set of values that its record has had."""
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
