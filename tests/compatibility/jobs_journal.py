"""Unattended look-ups at a node whose journal has had a fault."""
import pathlib

import jobs
from workplace import THA, profile

JOURNAL = pathlib.Path(f'network/{THA}/node/data/journal')
LOOKUP = (f'lookup family_name=Araya given_name=Mira birth_date=2024-05-06 sex=F --issuer {THA} --type birth --by no_place '
          f'--purpose border --exact {jobs.POST}')


def start_nodes(night):
    night.must('network up network')
    night.settle()


def journal_reopens(night):
    """A file stands in the place of the journal's folder while the node starts."""
    night.kill_nodes(f'network/{THA}')
    aside = JOURNAL.rename(JOURNAL.with_name('aside'))
    JOURNAL.touch()
    start_nodes(night)
    JOURNAL.unlink()
    aside.rename(JOURNAL)
    night.note('journal_reopens', {'exit': night.ask(LOOKUP).code}, expected={'exit': 0})


def journal_ahead(night):
    night.kill_nodes(f'network/{THA}')
    max(JOURNAL.iterdir()).rename(JOURNAL / '2100-01-01')
    start_nodes(night)
    night.must(LOOKUP)
    rows = night.must(f'journal show {profile(THA, "auditor")}')['rows']
    night.note('journal_ahead', {'dated_ahead': any('2100-01-01' in row['days'] for row in rows)},
               expected={'dated_ahead': False})


JOBS = [journal_reopens, journal_ahead]
