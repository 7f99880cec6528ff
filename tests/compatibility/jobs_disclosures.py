"""Unattended jobs by which a release told more about a person than it should. They need 0.6.0."""
import json
import pathlib

import jobs_guarantees
import jobs_proposals
import register
from workplace import write

from opencrvs import FOUNDLING, OpenCrvs


def sealed_at_registration(night):
    night.must(f'network up {jobs_guarantees.NETWORK}')
    folder = pathlib.Path('new/foundling').resolve()
    folder.mkdir()
    crvs = OpenCrvs(folder, None)
    night.callback(crvs.close)
    born = jobs_guarantees.IN_OPENCRVS | {'registration_number': 'B4400', 'family_name': 'Zielinski', 'birth_date': '2024-05-30'}
    sync = jobs_guarantees.sync_with(crvs)
    crvs.register(born['registration_number'], jobs_guarantees.declaration(born) | FOUNDLING)
    crvs.fails_to_find_one = True
    done = night.ask(sync)
    night.note('seal_unknown', {'exit': done.code, 'found': jobs_guarantees.found_by_look_up(night, born)},
               expected={'exit': 0, 'found': 'nobody'})


def guessed_birthdays(night):
    night.must(f'network up {register.NETWORK}')
    jobs_proposals.propose(night, 'guessed', f'{jobs_proposals.HOLDER},Valid from,Valid until,Days of stay\n'
                           'V790,Owusu,Ama,F,1984-04-15,B7790001,GHA,single,2025-01-15,2045-01-15,30\n')
    night.must(f'publish guessed.csv --mapping guessed.toml --yes {register.OFFICE}')
    write('new/carrier', night.must(f'clerk token carrier --may visas --quota 100 {register.OFFICE}')['token'], 0o600)
    night.ask(f'start symbolon --json serve --http 127.0.0.1:0 --grpc 127.0.0.1:0 --token-file tokens {register.OFFICE}')
    passports = [{'state': 'GHA', 'number': 'B7790001', 'birthDate': f'1984-04-{day}'} for day in (14, 15)]
    said = night.ask(f"post /v1/check-visas '{json.dumps({'passports': passports})}' new/carrier").json
    night.note('guessed_birthdays', {'answers': [one['answer'] for one in said['visas']]},
               expected={'answers': ['not_checked'] * 2})
    night.server.end()


JOBS = [sealed_at_registration, guessed_birthdays]
