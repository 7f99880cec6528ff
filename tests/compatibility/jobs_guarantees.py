"""More unattended jobs, as in jobs.py, on records that several sources and clerks decide about (docs/reference/life.md).

Each history has its own person. `prepare` runs its beginning with the release, and a job of the night runs its end. Release 0.4.0
stores no sources, survivors or cases, so it skips the histories that need them.
"""
import dataclasses
import json
import pathlib

from register import Row, write_table
from workplace import THA, profile, steward, write

from opencrvs import ADDS_SEAL, CLIENT, SECRET, OpenCrvs

NETWORK = 'sources'
VAULT, POST = profile(THA, 'registrar', NETWORK), profile(THA, 'verifier', NETWORK)
NORTH, SOUTH = (f'--office {code} {VAULT}' for code in 'NS')
FAMILIES = ('Abara Bergman Castillo Dubois Eriksen Fontaine Gallo Horvat Ibsen Jovanovic Kimura Laurent Mendez Novak Olsen '
            'Pereira Quinn Romano Sandhu Torres Ulrich Vidal Walsh').split()
UNUSED_FAMILIES = iter(FAMILIES)


def birth():
    """Each call gives another person, who resembles nobody else."""
    family = next(UNUSED_FAMILIES)
    i = FAMILIES.index(family)
    return {'registration_number': f'B{3100 + i}', 'registration_date': '2024-06-01', 'family_name': family,
            'given_name': 'Mira', 'sex': 'F', 'birth_date': f'{1945 + 3 * i}-05-06', 'birth_place': 'Nan',
            'personal_number': f'55{3100 + i}'}


def again(born):
    """The same birth under another number."""
    return born | {'registration_number': born['registration_number'].replace('B3', 'B7')}


def passport(born):
    row = Row(born['registration_number'].replace('B', 'P'), born['family_name'], 'P', born=born['birth_date'])
    return {'document_number': row.number, 'document_code': 'P', 'issuing_state': 'THA', 'mrz_format': 'td3', 'mrz': row.zone,
            'issue_date': row.issued, 'expiry_date': row.expiry, **without(born, 'registration_number', 'registration_date')}


def without(record, *names):
    return {name: value for name, value in record.items() if name not in names}


def number(record):
    return record.get('document_number') or record['registration_number']


def type_of(record):
    return 'travel_document' if 'mrz' in record else 'death' if 'death_date' in record else 'birth'


@dataclasses.dataclass(frozen=True)
class Source:
    """Its mapping reads the attributes that its rows have, and the status from the column `heading`."""
    heading: str
    name: str = ''
    more_words: str = ''
    place_heading: str = 'birth_place'

    def table(self, *records, status='valid', options='--correct'):
        """Writes the table and its mapping, and returns the arguments that publish them. A record may have its own `status`."""
        names = list(without(records[0], 'status'))
        headings = [self.place_heading if name == 'birth_place' else name for name in names]
        write_table('table.csv', [*headings, self.heading],
                    ([*(record[name] for name in names), record.get('status', status)] for record in records))
        write('table.toml', f'source = "{self.name}"\n' * bool(self.name) +
              f'version = 1\nrecord_type = "{type_of(records[0])}"\nkeep_years = 110\n[fields]\n' +
              ''.join(f'{name} = {{ column = "{heading}" }}\n' for name, heading in zip(names, headings)) +
              f'[status.{self.heading}]\nvalid = "valid"\nsuspended = "suspended"\nrevoked = "revoked"\n{self.more_words}')
        return f'publish table.csv --mapping table.toml --yes {options} {NORTH}'


REGISTER, POLICE, COURT, TOWN = Source('state'), Source('alert'), Source('decree'), Source('entry')
NAMED_POLICE, NAMED_COURT = Source('alert', 'Police'), Source('decree', 'Court')

LISTED, MISSPELT, FOUND, CANCELLED, BANNED, STOLEN, FORGED, ERASED = (passport(birth()) for _ in range(8))
ADOPTED, RENAMED, MISTYPED, ON_HOLD, REFUSED, REINSTATED, HONEST = (birth() for _ in range(7))
HEIR, SURVIVOR, DEAD, MARRIED, NEWBORN, HIDDEN, MOVED, IN_OPENCRVS = (birth() for _ in range(8))
ADOPTED |= {'mother_family_name': 'Firstmother', 'father_family_name': ''}
DEAD = without(DEAD, 'personal_number')
NAMESAKE = passport(DEAD)


def has_cases(release):
    return release.name != '7c40383'


def form(record, options='', office=NORTH):
    write('form.json', json.dumps(record))
    return f'records add form.json --type {type_of(record)} --keep-years 110 --yes {options} {office}'


def act(place, verb, record, options=''):
    return place.must(f'records {verb} {number(record)} --type {type_of(record)} --yes {options} {NORTH}')


def show(place, record, office=NORTH):
    return place.run(f'records show {number(record)} --type {type_of(record)} {office}'.split()).json


def open_cases(place):
    """Release 0.4.0 has no such command."""
    listed = place.run(f'records cases {NORTH}'.split())
    return listed.json.get('cases', []) if listed.objects else []


def decide(place, record, answer):
    (case,) = (case for case in open_cases(place) if case.get('row') and number(case['row']['attributes']) == number(record))
    place.must(f'records decide {case["id"]} {answer} {NORTH}')


def keep(place, survivor):
    act(place, 'revoke', again(survivor), f'--survivor {show(place, survivor)["attestation_number"]}')


def prepare(place, address, release):
    write('sources.toml', f'origin = "sources.symbolon.example"\n[[agency]]\nid = "{THA}"\nname = "{THA}"\n'
          f'issues = ["birth", "death", "travel_document"]\naddress = "{address}"\n'
          'clients = ["registrar", "verifier", "operator"]\n')
    write('offices.csv', 'code,name\nN,North\nS,South\n')
    for line in (f'network init --config sources.toml --out {NETWORK}', f'network up {NETWORK}',
                 f'member lookup-keys {VAULT} {steward(THA, NETWORK)} --budget all:all:all:border:1000',
                 f'clerk offices offices.csv {VAULT}'):
        place.must(line)
    prepare_passports(place)
    prepare_births(place)
    if has_cases(release):
        prepare_cases(place)
    place.must(f'network down {NETWORK}')


def prepare_passports(place):
    place.must(REGISTER.table(LISTED, MISSPELT, FOUND, CANCELLED, BANNED, STOLEN, FORGED, ERASED))
    place.must(POLICE.table(FOUND, status='suspended'))
    place.must(COURT.table(BANNED, status='suspended', options='--ground court_order'))
    act(place, 'revoke', FORGED, '--ground fraud')
    act(place, 'erase', ERASED)


def prepare_births(place):
    place.must(REGISTER.table(ADOPTED))
    act(place, 'correct', ADOPTED, '--unlinked --ground court_order --set mother_family_name=Adoptive')
    place.must(REGISTER.table(MARRIED, MISTYPED, IN_OPENCRVS, REFUSED, REINSTATED, HONEST,
                              HEIR, again(HEIR), SURVIVOR, again(SURVIVOR)))
    place.must(REGISTER.table(again(HEIR), status='suspended'))
    for survivor in HEIR, SURVIVOR:
        keep(place, survivor)
    place.must(TOWN.table(RENAMED, ON_HOLD))
    place.must(TOWN.table(ON_HOLD, status='suspended'))
    for child in HIDDEN, MOVED:
        place.must(form(child, '--restricted'))


def prepare_cases(place):
    place.must(NAMED_COURT.table(RENAMED | {'family_name': 'Ordered'}))
    place.must(Source('today').table(MISTYPED | {'family_name': 'Typo'}))
    place.must(NAMED_POLICE.table(STOLEN, status='revoked', options='--ground lost'))
    for record in REFUSED, REINSTATED, HONEST:
        act(place, 'suspend', record, '--ground fraud')
    place.must(REGISTER.table(again(REFUSED), again(REINSTATED), options='--skip-bad'))
    for record in REFUSED, REINSTATED:
        decide(place, again(record), 'dismiss --ground fraud')
    for record in DEAD, again(DEAD) | {'death_date': '2024-05-20'}:
        place.must(form(record))
    (notice,) = place.must(f'notices list {NORTH}')['notices']
    place.must(f'notices confirm {notice["notice"]} --attestation {show(place, DEAD)["attestation_number"]} --yes {NORTH}')
    place.must(REGISTER.table(NAMESAKE, options='--skip-bad'))


def step(night, name, line, record, **expected):
    """Runs the line, and notes what `expected` names: `exit`, fields of the reply, and the record's status and attributes.

    The record's facts are None if it is not published. `cases` are the reasons of the cases that the line has opened.
    """
    earlier = {case['id'] for case in open_cases(night)} if 'cases' in expected else None
    done, shown = night.ask(line), show(night, record)
    facts = done.json | shown.get('attributes', {}) | {key: shown.get(key) for key in ('status', 'restricted')}
    facts |= {'exit': done.code, 'warnings': [one['reason'] for one in done.json.get('warnings', [])]}
    if 'cases' in expected:
        facts['cases'] = [case['reason'] for case in open_cases(night) if case['id'] not in earlier]
    night.note(name, {key: facts.get(key) for key in expected}, expected)


def values(night):
    night.must(f'network up {NETWORK}')
    step(night, 'narrower_list', POLICE.table(without(LISTED, 'personal_number', 'birth_place'), status='suspended'), LISTED,
         exit=0, unchanged=1, status='suspended', personal_number=LISTED['personal_number'], birth_place='Nan')
    statuses = ['suspended', 'revoked', 'valid']
    rows = [record | {'birth_place': 'Naan', 'status': status} for record, status in zip((MISSPELT, CANCELLED, FOUND), statuses)]
    done = night.ask(POLICE.table(*rows, options=''))
    night.note('differing_values', {'exit': done.code, 'statuses': [show(night, row)['status'] for row in rows]},
               expected={'exit': 2, 'statuses': ['suspended', 'revoked', 'suspended']})
    step(night, 'after_adoption', REGISTER.table(ADOPTED | {'father_family_name': 'Firstfather'}), ADOPTED,
         exit=2, mother_family_name='Adoptive', father_family_name=None, cases=['conflict'])
    step(night, 'both_names', REGISTER.table(MARRIED | {'family_name': 'Srisuk', 'given_name': 'Nicha'}, NEWBORN), MARRIED,
         exit=2, attested=1, family_name=MARRIED['family_name'], cases=['other_names'])


def edited_mappings(night):
    edited = dataclasses.replace(TOWN, more_words='frozen = "suspended"\n')
    # Any table lifts a suspension whose source is not known.
    status, cases = ('suspended', ['other_source']) if has_cases(night.release) else ('valid', [])
    step(night, 'edited_mapping_lifts', edited.table(ON_HOLD), ON_HOLD, exit=0, status=status, cases=cases)
    if not has_cases(night.release):
        return
    for name, source in ('edited_mapping', edited), ('named_mapping', dataclasses.replace(edited, name='Town')):
        step(night, name, source.table(RENAMED), RENAMED, exit=0, family_name='Ordered', cases=[])
    step(night, 'replaced_value', Source('shelf').table(RENAMED), RENAMED, exit=2, family_name='Ordered', cases=['conflict'])


def returns(night):
    for name, record, status in ('again_revoked', FORGED, 'revoked'), ('again_erased', ERASED, None):
        step(night, name, REGISTER.table(record, options='--again'), record, exit=0, status=status, warnings=['ended_by_clerk'])
    step(night, 'again_decided', REGISTER.table(FORGED, options='--again --decide valid'), FORGED, exit=0, status='valid')
    if has_cases(night.release):
        step(night, 'again_stolen', REGISTER.table(STOLEN, options='--again'), STOLEN,
             exit=2, status='revoked', cases=['revoked_by_other'])


def survivors(night):
    step(night, 'survivor_valid_row', REGISTER.table(HEIR), HEIR, exit=0, status='valid')
    if has_cases(night.release):
        step(night, 'duplicate_suspended', REGISTER.table(again(SURVIVOR), status='suspended'), SURVIVOR,
             exit=0, status='valid', cases=['duplicate_ended'])


def grounds(night):
    if has_cases(night.release):
        night.note('cause_elsewhere', {'causes': show(night, BANNED, SOUTH)['causes']}, expected={'causes': ['withheld']})
    step(night, 'found_but_banned', f'records reinstate {number(BANNED)} --ground lost --yes {NORTH}', BANNED,
         exit=0, status='suspended')


def histories(night):
    if night.release.name in ('7c40383', 'e2e476b', '98aae48', 'd161357'):
        return
    lines = show(night, ADOPTED, f'--history {SOUTH}')['history']
    night.note('correction_elsewhere', {'named': [line['detail'] for line in lines if line['act'] == 'correct']},
               expected={'named': ['']})


def answered_cases(night):
    if not has_cases(night.release):
        return
    step(night, 'dismissed_row', REGISTER.table(again(REFUSED), again(HONEST), options='--decide valid'), again(REFUSED),
         exit=2, attested=1, kept_refused=1, status=None)
    act(night, 'reinstate', REINSTATED)
    step(night, 'dismissed_row_uncontradicted', REGISTER.table(again(REINSTATED)), again(REINSTATED), exit=2, status=None)
    decide(night, NAMESAKE, 'accept')
    night.must(POLICE.table(NAMESAKE, status='suspended'))
    step(night, 'living_namesake', POLICE.table(NAMESAKE), NAMESAKE, exit=0, status='valid')


def daily_and_full_export(night):
    if has_cases(night.release):
        step(night, 'full_export', REGISTER.table(MISTYPED), MISTYPED, exit=0, family_name='Typo', cases=['other_source'])


def found_by_look_up(night, born):
    person = ' '.join(f'{name}={born[name]}' for name in ('family_name', 'given_name', 'birth_date', 'sex'))
    done = night.ask(f'lookup {person} --issuer {THA} --type birth --by no_place --purpose border --linearizable {POST}')
    return done.json['found']


def restrictions(night):
    for name, child, office in ('restricted_again', HIDDEN, NORTH), ('restricted_elsewhere', MOVED, SOUTH):
        night.must(form(again(child), office=office))
        result = {'restricted': show(night, again(child), office)['restricted'], 'found': found_by_look_up(night, child)}
        night.note(name, result, expected={'restricted': office == NORTH, 'found': 'nobody'})


def declaration(born):
    return {'child.name': {'firstname': born['given_name'], 'surname': born['family_name']}, 'child.gender': 'female',
            'child.dob': born['birth_date']}


def sync_with(crvs):
    """Writes the settings for this mock, and returns the arguments that follow it."""
    write('new/opencrvs.secret', SECRET + '\n', 0o600)
    write('new/opencrvs.pem', crvs.public_key.decode())
    write('new/office.toml', f'[opencrvs]\nauth = "{crvs.url}/auth"\nevents = "{crvs.url}/api/events"\nclient_id = "{CLIENT}"\n'
          'client_secret_file = "opencrvs.secret"\npublic_key = "opencrvs.pem"\nkeep_years = 110\ntime_zone = "UTC"\n')
    return f'office sync --config new/office.toml --yes {NORTH}'


def opencrvs(night):
    crvs = OpenCrvs(pathlib.Path('new').resolve(), None)
    night.callback(crvs.close)
    sync = sync_with(crvs)
    event = crvs.register(number(IN_OPENCRVS), declaration(IN_OPENCRVS), at='2024-06-01T05:00:00.000Z')
    crvs.correct(event, declaration(IN_OPENCRVS | {'given_name': 'Miriam'}))
    step(night, 'opencrvs_correction', sync, IN_OPENCRVS,
         exit=0, given_name='Miriam', personal_number=IN_OPENCRVS['personal_number'])
    crvs.custom(event, ADDS_SEAL)
    step(night, 'sealed_flag', sync, IN_OPENCRVS, exit=0, restricted=True)


JOBS = [values, edited_mappings, returns, survivors, grounds, answered_cases, daily_and_full_export, restrictions, opencrvs,
        histories]
