"""Unattended jobs whose tables are in doubt, or repeat what a clerk has overruled. They go on from jobs_guarantees.py."""
from jobs_guarantees import NORTH, Source, act, again, decide, step
from register import write_table

REGISTER, HOSPITAL = Source('standing', 'District'), Source('ward', 'Hospital')
NIGHTLY = '--correct --skip-bad'
FAMILIES = 'Achterberg Boateng Cisneros Dvorak Engstrom Fujiwara Grimaldi Haddad Ivanescu Jablonski Kowalczyk Lefebvre'.split()
BIRTHS = [{'registration_number': f'B3{500 + i}', 'registration_date': '2024-06-01', 'family_name': family, 'given_name': 'Tomas',
           'sex': 'M', 'birth_date': f'{1950 + 5 * i}-08-19', 'birth_place': 'Nan', 'personal_number': f'66{3500 + i}'}
          for i, family in enumerate(FAMILIES)]
RENAMED, TWICE, BESIDE, SPOILT, DAMAGED, EMPTIED, ADOPTED, FOUND, RESTORED, MISTAKEN, FORGED, MISTYPED = BIRTHS


def endings(night):
    night.must(REGISTER.table(*BIRTHS))
    renamed = RENAMED | {'given_name': 'Thomas', 'birth_date': '1950-09-18'}
    step(night, 'renamed_and_cancelled', REGISTER.table(renamed, status='revoked', options=NIGHTLY), RENAMED, status='revoked')
    rows = TWICE, TWICE | {'status': 'suspended'}, BESIDE | {'status': 'revoked'}
    step(night, 'beside_repeated_row', REGISTER.table(*rows, options=NIGHTLY), BESIDE, exit=2, status='revoked')
    step(night, 'spoilt_row', REGISTER.table(SPOILT | {'sex': '?!'}, status='suspended'), SPOILT, exit=2, status='suspended')


def values(night):
    step(night, 'lost_letters', REGISTER.table(DAMAGED | {'family_name': 'Engstr??m'}, options=NIGHTLY), DAMAGED,
         exit=0, family_name=DAMAGED['family_name'])
    step(night, 'empty_cell', HOSPITAL.table(EMPTIED | {'birth_place': ''}), EMPTIED, exit=0, birth_place='Nan')
    unnamed = Source('note')
    night.must(unnamed.table(MISTYPED))
    night.must(unnamed.table(MISTYPED | {'birth_date': '2005-08-18'}))
    step(night, 'taken_back', Source('note', place_heading='born_at').table(MISTYPED), MISTYPED,
         exit=0, birth_date=MISTYPED['birth_date'])


def adoptions(night):
    act(night, 'correct', ADOPTED, '--unlinked --ground court_order --set family_name=Adoptive')
    adopted = ADOPTED | {'family_name': 'Adoptive'}
    step(night, 'decided_adoption', REGISTER.table(ADOPTED | {'family_name': 'Firstfather'}, options='--correct --decide valid'),
         ADOPTED, exit=2, family_name='Adoptive')
    night.ask(REGISTER.table(adopted, options='--correct --decide valid'))
    step(night, 'followed_adoption', REGISTER.table(adopted | {'birth_place': 'Loei'}), ADOPTED, exit=0, birth_place='Loei')


def repetitions(night):
    night.must(REGISTER.table(FOUND, status='suspended'))
    act(night, 'reinstate', FOUND, '--cause table')
    step(night, 'repeated_row', REGISTER.table(FOUND, status='suspended'), FOUND,
         exit=0, status='valid', cases=['ended_in_other_register'])
    night.must(REGISTER.table(RESTORED, status='revoked'))
    act(night, 'reissue', RESTORED, '--decide valid --ground court_order')
    step(night, 'repeated_revocation', REGISTER.table(RESTORED, status='revoked'), RESTORED, exit=0, status='valid')


def clerks_acts(night):
    act(night, 'revoke', MISTAKEN, '--ground error')
    step(night, 'again_after_error', REGISTER.table(MISTAKEN, options='--again'), MISTAKEN, exit=0, status='valid')
    act(night, 'revoke', FORGED, '--ground fraud')
    night.must(REGISTER.table(again(FORGED), options=NIGHTLY))
    decide(night, again(FORGED), 'dismiss --ground error')
    other = again(FORGED) | {'family_name': 'Zielinski', 'birth_date': '2021-02-17', 'personal_number': '669999'}
    step(night, 'dismissed_number', REGISTER.table(other), other, exit=0, status='valid')


def proposals(night):
    answers = ' '.join(f'--answer status:Status:{word}={meaning}'
                       for word, meaning in (('Good', 'valid'), ('Frozen', 'suspended')))
    headings = ['Birth registration number', 'Surname', 'Given name', 'Sex', 'Date of birth', 'Registered on', 'Status']
    for name, word, more in ('first', 'Good', []), ('second', 'Frozen', ['Remarks']), ('third', 'Good', ['Notes']):
        row = ['B3600', 'Underwood', 'Ines', 'F', '2019-03-21', '2019-04-17', word, *('' for _ in more)]
        write_table('nightly.csv', headings + more, [row])
        night.ask(f'publish nightly.csv --propose new/{name}.toml --keep-years 110 --answer unused=none {answers} {NORTH}')
        job = f'publish nightly.csv --mapping new/{name}.toml --yes {NORTH}'
        if name != 'third':
            night.must(job)
    step(night, 'continued_proposal', job, {'registration_number': 'B3600'}, exit=0, status='valid')


JOBS = [endings, values, adoptions, repetitions, clerks_acts, proposals]
