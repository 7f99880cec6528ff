"""More unattended jobs, as in jobs.py. They run on the network of register.py, which releases have prepared since 0.4.0."""
import json
import subprocess

import register
from register import APPROVER, ASKER, NETWORK, NO_END, OFFICE, POST, Row, export
from workplace import read, write

CORRECTED_VISA, CANCELLED_VISA = Row('V1001', 'Araya', 'V', optional='M90'), Row('V1002', 'Banda', 'V', optional='M90')
FIRST_VISA = Row('V1003', 'Chanda', 'V', optional='EV101')
BIRTH, CARD = Row('B1001', 'Dlamini'), Row('K1001', 'Eze', 'I')
VALID_PASSPORT, STOLEN_PASSPORT = Row('P1001', 'Farouk', 'P'), Row('P1002', 'Gomez', 'P')
PERMIT = Row('N1001', 'Hakimi')
TO_APPROVE = [Row('B1002', 'Ibrahim')]
TO_APPROVE_WITH_HELD_ROW = [Row('P1003', 'Jansen', 'P'), Row('P1004', 'Kamara', 'PP')]
COUNTS = ['attested', 'corrected', 'refused', 'statuses']


def prepare(place, address):
    # Release 0.4.0 fails at the step `unnamed_token` of jobs.py only on a machine with a second token.
    subprocess.run('softhsm2-util --init-token --free --label spare --pin 4711 --so-pin 5678'.split(),
                   env=place.env, check=True, stdout=subprocess.DEVNULL)
    register.found(place, address)
    published = {'visas': [CORRECTED_VISA, CANCELLED_VISA, FIRST_VISA], 'births': [BIRTH], 'cards': [CARD],
                 'passports': [VALID_PASSPORT, STOLEN_PASSPORT], 'permits': [PERMIT]}
    for table, rows in published.items():
        register.write_mapping(table, **{'birth_date': register.estimates('Estimated')} if table == 'births' else {})
        place.must(f'{export(table, rows)} {OFFICE}')
    place.must(f'records revoke {STOLEN_PASSPORT.number} --ground lost --yes {OFFICE}')
    for row in BIRTH, PERMIT:
        register.hand_out(place, row.number, f'{row.number}.paper')

    register.demand_approvals(place)
    write('form.json', json.dumps({'registration_number': 'B1003', 'registration_date': '2024-06-01', 'family_name': 'Okafor',
                                   'given_name': 'Ada', 'sex': 'F', 'birth_date': '2024-05-06'}))
    for line in (export('births', TO_APPROVE), export('passports', TO_APPROVE_WITH_HELD_ROW),
                 'records add form.json --type birth --keep-years 110 --yes'):
        assert 'approval_needed' in place.run(f'{line} {ASKER}'.split()).out
        place.must(f'clerk approve {register.newest_request(place)} --yes {APPROVER}')
    place.must(f'network down {NETWORK}')


def publish(night, step, table, *rows, expected=None):
    night.step(step, f'{export(table, rows)} --correct {OFFICE}', only=COUNTS, expected=expected)


def verdict(night, step, row, expected=None):
    if row.zone:
        write(f'{row.number}.paper', row.zone)
    night.step(step, f'verify {row.number}.paper --linearizable {POST}', only=['answer'], expected=expected)


def check_list(night, step, headings, *rows, options='', expected=None):
    register.write_table('list.csv', headings, rows)
    done = night.ask(f'travellers list.csv --yes {options} {POST}')
    people = sorted(done.json.get('people', []), key=lambda one: one['line'])
    night.note(step, {'exit': done.code, 'answers': [one['answer'] for one in people]}, expected)


def approvals(night):
    night.must(f'network up {NETWORK}')
    night.step('approved_form', f'clerk finish {register.newest_request(night)} {ASKER}', only=[])
    night.step('approved_table', f'{export("births", TO_APPROVE)} {ASKER}', only=COUNTS)
    # The approver of 0.5.0 has not seen the row that this release held.
    done = night.ask(f'{export("passports", TO_APPROVE_WITH_HELD_ROW)} {ASKER}')
    night.note('approved_with_held_row', {'asks_again': 'approval_needed' in done.out},
               expected={'asks_again': night.release.name == 'e2e476b'})
    night.must(f'clerk rule publish --off {OFFICE}')


def visas(night):
    publish(night, 'visa_corrected', 'visas', CORRECTED_VISA.but(optional='S30'),
            expected={'exit': 2, 'attested': 0, 'refused': 1})
    verdict(night, 'corrected_visa', CORRECTED_VISA, expected={'exit': 0, 'answer': 'verified'})
    publish(night, 'visa_cancelled', 'visas', CANCELLED_VISA.but(optional='', state='void'))
    verdict(night, 'cancelled_visa', CANCELLED_VISA)
    publish(night, 'visa_like_cancelled', 'visas', CANCELLED_VISA.but(optional='S30', expiry='2060-05-06'),
            expected={'exit': 2, 'attested': 0, 'refused': 1})
    publish(night, 'second_visa', 'visas', FIRST_VISA.but(optional='EV102', issued='2025-01-10', expiry='2062-03-15'))
    verdict(night, 'first_visa', FIRST_VISA)
    newest = Row('V1009', 'Okonkwo', 'V', optional='M90')
    night.must(f'{export("visas", [newest])} {OFFICE}')
    night.step('visa_by_number', f'lookup issuing_state=THA document_number={newest.number} --issuer THA-DOPA '
               f'--type travel_document --by document --purpose border --linearizable {POST}', only=['found'])


def readings(night):
    publish(night, 'unlisted_mark', 'births', BIRTH.but(born='1990-01-02', basis='Hospital card'),
            Row('B1004', 'Lindgren', basis='Hospital card'))
    verdict(night, 'wrong_birthday', BIRTH)
    publish(night, 'two_letter_code', 'passports', Row('P1005', 'Moreau', 'PO'))
    publish(night, 'no_nationality', 'passports', Row('P1006', 'Nakamura', 'P', nationality='XXX'))
    attributes = night.ask(f'records show P1006 {OFFICE}').json.get('attributes', {})
    night.note('stated_nationality', {'value': attributes.get('nationality')}, expected={'value': 'XXX'})
    publish(night, 'no_end_in_zone', 'cards', Row('K1002', 'Petrov', 'I', zone_expiry=NO_END), CARD.but(state='void'))
    publish(night, 'expired_without_end', 'cards', Row('K1003', 'Quispe', 'I', expiry='2025-01-15', zone_expiry=NO_END),
            Row('K1004', 'Rossi', 'I'), expected={'exit': 2, 'attested': 1, 'refused': 1})
    register.write_mapping('cards', expiry_date='column = "short_expiry", format = "MRZ"')
    publish(night, 'year_47', 'cards', Row('K1005', 'Silva', 'I', expiry='2047-12-31'))
    night.step('lost_certificate', f'records reissue {PERMIT.number} --ground lost --yes {OFFICE}', only=[])
    verdict(night, 'lost_paper', PERMIT)


def lists(night):
    def both(*cells):
        return [[row.number, *cells] for row in (VALID_PASSPORT, STOLEN_PASSPORT)]

    number, state, standing = 'Passport number', 'Issuing state', '--answer column:state=Nationality'
    check_list(night, 'doubtful_state', [number, "Seaman's book number", state], *both('S77', 'THA'),
               expected={'exit': 1, 'answers': ['not_checked', 'not_valid']})
    check_list(night, 'doubtful_expiry', [number, state, "Seaman's book number", 'Expiry date'],
               *both('THA', 'S77', '2021-02-14'))
    check_list(night, 'empty_column', [number, 'ID card number', state], *both('', 'THA'))
    check_list(night, 'six_digits', [number, state, 'Expiry date (YYMMDD)'], *both('THA', '610214'))
    check_list(night, 'six_digits_expired', [number, state, 'Expiry date (YYMMDD)'], *both('THA', '200214'),
               expected={'exit': 1, 'answers': ['expired', 'not_valid']})
    check_list(night, 'answer_without_column', [number, state], *both('THA'), options=standing)
    check_list(night, 'answer_beside_state', [number, 'Nationality', state], *both('FRA', 'THA'), options=standing)
    check_list(night, 'cards_by_number', ['Document number', state], ['K1004', 'THA'], [CARD.number, 'THA'])


def evisa(night):
    """Release 0.4.0 has no eVisas, so these commands may fail."""
    profile, traveller = OFFICE.split()[1], Row('P1007', 'Ueda', 'P')
    write(profile, 'status_lists = "http://127.0.0.1:9/statuslists"\n' + read(profile))
    write('passport.txt', traveller.zone)
    write('evisa.json', json.dumps({
        'visa_number': 'EV1', 'family_name': traveller.family, 'given_name': traveller.given, 'birth_date': traveller.born,
        'sex': 'F', 'passport_state': 'THA', 'passport_number': traveller.number, 'valid_from': '2025-01-15',
        'expiry_date': '2055-01-15', 'entries': 'single', 'stay_days': '30'}))
    for line in ('signer new --country TH', 'records add evisa.json --type visa --keep-years 40 --yes',
                 'records export EV1 --as vds-nc --out evisa.seal'):
        night.ask(f'{line} {OFFICE}')
    done = night.ask(f'verify evisa.seal --passport passport.txt --check-passport {POST}')
    night.note('unconfirmed_passport', {'exit': done.code, 'reason': done.json.get('reason') if done.objects else None},
               expected={'exit': 3, 'reason': 'not_registered'})


def duplicates(night):
    """Release 0.4.0 has no cases."""
    if night.release.name == '7c40383':
        return
    rows = Row('B3001', 'Varga'), Row('B3002', 'Varga')
    night.must(f'{export("births", rows)} {OFFICE}')
    night.must(f'clerk rule revoke {OFFICE}')
    case = next(one for one in night.must(f'records cases {OFFICE}')['cases']
                if one['reason'] == 'duplicate' and one['record']['attributes']['family_name'] == 'Varga')

    def revocations():
        return {'requests': sum(one['act'] == 'revoke' for one in night.must(f'clerk requests {OFFICE}')['requests'])}

    for side, clerk in ('record', ASKER), ('against', APPROVER):
        night.ask(f'records decide {case["id"]} accept --survivor {case[side]["attestation_number"]} {clerk}')
    night.note('opposite_requests', revocations(), expected={'requests': 1})
    night.must(f'records decide {case["id"]} dismiss {OFFICE}')
    night.note('request_of_closed_case', revocations(), expected={'requests': 0})
    night.must(f'clerk rule revoke --off {OFFICE}')


def overtaken_request(night):
    """Only releases from 0.7.0 on have recorded this."""
    if night.release.name in ('7c40383', 'e2e476b', '98aae48'):
        return
    night.must(f'{export("births", [Row("B3003", "Wongsa")])} {OFFICE}')
    night.must(f'clerk rule correct {OFFICE}')
    night.ask(f'records correct B3003 --set family_name=Wongsaa --yes {ASKER}')
    request = register.newest_request(night)
    night.must(f'clerk rule correct --off {OFFICE}')
    night.must(f'records correct B3003 --adoption --set family_name=Srisuk --yes {OFFICE}')
    approved = night.ask(f'clerk approve {request} --yes {APPROVER}')
    name = night.must(f'records show B3003 {OFFICE}')['attributes']['family_name']
    night.note('overtaken_request', {'exit': approved.code, 'name': name}, expected={'exit': 2, 'name': 'Srisuk'})


def overview(night):
    write('offices.csv', 'code,name\nN,North\n')
    night.must(f'clerk offices offices.csv {OFFICE}')

    def to_print():
        return night.must(f'clerk overview {OFFICE}')['offices'][0]['backlog']['to_print']

    before = to_print()
    night.must(f'{export("births", [Row("B2001", "Tanaka")])} --office N {OFFICE}')
    night.note('overview_of_agency', {'more_to_print': to_print() - before})


JOBS = [approvals, visas, readings, lists, evisa, duplicates, overtaken_request, overview]
