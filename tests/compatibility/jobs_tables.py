"""Unattended jobs with tables that a release misread, or warned of without a cause, and a question about one of their
records. They need 0.6.0.
"""
from jobs_proposals import propose
from register import NETWORK, OFFICE
from workplace import THA

BIRTHS = 'Birth registration number,Registered on,Surname,Given names,Sex,Date of birth\n'


def check(night, step, table, expected, answers=''):
    propose(night, step, table, answers)
    done = night.ask(f'publish {step}.csv --mapping {step}.toml --check {OFFICE}')
    reasons = {one['reason'] for one in done.json['warnings']}
    warnings = {reason: reason in reasons for reason in ('whole_name', 'describing_row', 'dates_partly_converted')}
    night.note(step, {'exit': done.code, **warnings}, expected)


def tables(night):
    check(night, 'whole_names', 'Birth registration number,Registered on,Full name,Sex,Date of birth\n'
          'W1,19/03/2024,Maria dos Santos Silva,F,17/02/2024\n', {'exit': 0, 'whole_name': False},
          '--type birth --answer attribute:given_name=none')
    check(night, 'underlined_headings', f'{BIRTHS}-----,-----,-----,-----,---,-----\nU1,19/03/2024,Moyo,Rudo,F,17/02/2024\n',
          {'exit': 0, 'describing_row': True}, '--type birth')
    check(night, 'all_dates_converted', f'{BIRTHS}C1,19/03/2024,Ncube,Chipo,F,2024-02-01\n'
          'C2,20/03/2024,Sibanda,Tino,M,2024-01-02\n', {'exit': 0, 'dates_partly_converted': True}, '--type birth')
    said = propose(night, 'run_together', 'acta,fecha_registro,nombres,primerapellido,sexo,fechanacimiento\n'
                   '7,18/03/2024,Elena,Paz,F,17/02/2024\n')
    family = [one['name'] for one in said['columns'] if one['attribute'] == 'family_name']
    night.note('run_together', {'family_name': family}, expected={'family_name': ['primerapellido']})


def corrected_while_suspended(night):
    night.must(f'publish whole_names.csv --mapping whole_names.toml --yes {OFFICE}')
    night.must(f'records suspend W1 --ground court_order --yes {OFFICE}')
    number = night.must(f'records correct W1 --set birth_place=Recife --yes {OFFICE}')['attestation_number']
    day = night.must(f'records show W1 {OFFICE}')['published'][:10]
    night.must(f'network down {NETWORK}')
    night.must(f'export --node {NETWORK}/{THA}/node/node.toml --out new/register_export')
    said = night.ask(f'audit --bundle new/register_export --number {number} --at {day}').json
    night.note('valid_between_entries', {'valid': 'valid' in [span['status'] for span in said['statuses'][0]['spans']]},
               expected={'valid': False})


JOBS = [tables, corrected_while_suspended]
