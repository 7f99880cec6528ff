"""Unattended jobs with a police list or a shifted row. They go on from jobs_guarantees.py."""
from typing import Any

from jobs_guarantees import Source, passport, step
from workplace import read, write

OFFICE, POLICE = Source('booklet', 'Passport office'), Source('notice', 'Lost property')
FAMILIES = 'Vanterpool Wojcikowski Xiaoming Yarborough'.split()
BIRTHS = [{'registration_number': f'B3{900 + i}', 'registration_date': '2024-06-01', 'family_name': family, 'given_name': 'Odile',
           'sex': 'F', 'birth_date': f'{1953 + 9 * i}-02-14'} for i, family in enumerate(FAMILIES)]
FOUND, TWICE, BESIDE = map(passport, BIRTHS[:3])
SHIFTED = BIRTHS[3]


def police_list(*rows: dict[str, str], status: str) -> str:
    job = POLICE.table(*rows, status=status, options='--skip-bad')
    write('table.toml', 'only_statuses = true\n' + read('table.toml'))
    return job


def lists(night: Any) -> None:
    night.must(OFFICE.table(FOUND, TWICE, BESIDE))
    night.must(police_list(FOUND, BESIDE, status='suspended'))
    step(night, 'short_row', police_list(FOUND | {'mrz': '', 'sex': ''}, status='valid'), FOUND, exit=0, status='valid')
    step(night, 'repeated_report', police_list(TWICE, TWICE, BESIDE | {'status': 'valid'}, status='suspended'), BESIDE,
         exit=0, status='valid')


def shifted_row(night: Any) -> None:
    columns = 'registration_number', 'family_name', 'given_name', 'sex', 'birth_date', 'registration_date'
    born = {name: SHIFTED[name] for name in columns}
    night.must(OFFICE.table(born))
    job = OFFICE.table(born, status='revoked', options='--skip-bad')
    write('table.csv', read('table.csv').replace('Odile', 'Odile, Jr.'))
    step(night, 'shifted_name', job, born, exit=0, cases=['ended_in_other_register'])


JOBS = [lists, shifted_row]
