"""Unattended jobs whose rows return, are written in another way, or have lost a value. They go on from jobs_guarantees.py."""
from typing import Any

from jobs_guarantees import NORTH, Source, act, again, decide, form, step, without
from register import write_table

REGISTER, POLICE = Source('condition', 'Province'), Source('report', 'Border police')
FAMILIES = 'Montgomery Nakashima Oyelaran Przybylski Quintanilla Rasmussen Szymanski'.split()
BIRTHS = [{'registration_number': f'B3{700 + i}', 'registration_date': '2024-06-01', 'family_name': family, 'given_name': 'Yusuf',
           'sex': 'M', 'birth_date': f'{1951 + 7 * i}-11-23', 'birth_place': 'Nan', 'personal_number': f'077{3700 + i}'}
          for i, family in enumerate(FAMILIES)]
ENTERED, LOST_TWICE, OTHER, RESTORED, SHORTENED, UNKNOWN, FORGED = BIRTHS


def repeated_rows(night: Any) -> None:
    night.must(REGISTER.table(*BIRTHS[1:]))
    night.must(POLICE.table(LOST_TWICE, status='suspended'))
    act(night, 'reinstate', LOST_TWICE)
    night.must(POLICE.table(OTHER, status='suspended'))
    step(night, 'returned_row', POLICE.table(LOST_TWICE, status='suspended'), LOST_TWICE, exit=0, status='suspended')
    night.must(REGISTER.table(RESTORED, status='revoked'))
    act(night, 'reissue', RESTORED, '--decide valid --ground court_order')
    step(night, 'rewritten_row', REGISTER.table(RESTORED | {'sex': 'm'}, status='revoked'), RESTORED, exit=0, status='valid')


def lost_values(night: Any) -> None:
    number = SHORTENED['personal_number']
    step(night, 'lost_zeros', REGISTER.table(SHORTENED | {'personal_number': number[1:]}), SHORTENED,
         exit=0, personal_number=number)
    step(night, 'doubtful_value', REGISTER.table(UNKNOWN | {'birth_place': 'NULL'}), UNKNOWN, exit=2, cases=['doubtful_value'])
    night.must(form(ENTERED))
    night.must(REGISTER.table(ENTERED))
    step(night, 'withdrawn_value', REGISTER.table(without(ENTERED, 'personal_number') | {'birth_place': ''}), ENTERED,
         exit=0, cases=['conflict'])


def lost_column(night: Any) -> None:
    cells = {'Birth registration number': 'B3800', 'Surname': 'Thibodeaux', 'Given name': 'Wanda', 'Sex': 'F',
             'Date of birth': '2017-03-21', 'Registered on': '2017-04-17', 'Place of birth': 'Nan'}
    for name, row in ('whole', cells), ('narrower', without(cells, 'Place of birth')):
        write_table('province.csv', list(row), [list(row.values())])
        night.ask(f'publish province.csv --propose new/{name}.toml --keep-years 110 --answer unused=none {NORTH}')
        job = f'publish province.csv --mapping new/{name}.toml --correct --yes {NORTH}'
        if name == 'whole':
            night.must(job)
    step(night, 'proposal_loses_column', job, {'registration_number': 'B3800'}, exit=0, birth_place='Nan')


def refusal(night: Any) -> None:
    act(night, 'revoke', FORGED, '--ground fraud')
    night.must(REGISTER.table(again(FORGED), options='--skip-bad'))
    decide(night, again(FORGED), 'keep-refused')
    other_day = again(FORGED) | {'birth_date': '1993-10-02', 'personal_number': '0779999'}
    step(night, 'inherited_fraud', REGISTER.table(other_day, options='--skip-bad'), other_day, exit=0, status=None)


JOBS = [repeated_rows, lost_values, lost_column, refusal]
