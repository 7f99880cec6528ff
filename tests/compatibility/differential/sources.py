"""Runs the steps of sources_plan.py, and notes after each what has become of the register's papers."""
import dataclasses
import json
import pathlib

import register
from register import NETWORK, OFFICE, POST
from sources_plan import MEANINGS, Act, Export
from tour import own_addresses
from trial import COLOURS, Trial, outcome_of, reasons_of
from workplace import write

# {attribute: (heading, field of the row or else a text for all rows)}
PERSON = {'family_name': ('Surname', 'family'), 'given_name': ('Given names', 'given'), 'sex': ('Sex', 'F'),
          'birth_date': ('Date of birth', 'born')}
CITIZEN = PERSON | {'birth_place': ('Place of birth', 'place'), 'personal_number': ('Personal number', 'personal_number')}
COLUMNS = {
    'births': {'registration_number': ('Birth registration number', 'number'), 'registration_date': ('Registered on', 'issued'),
               **CITIZEN, 'mother_family_name': ("Mother's surname", 'mother')},
    'passports': {'document_number': ('Passport number', 'number'), 'document_code': ('Document code', 'code'), **CITIZEN,
                  'issue_date': ('Date of issue', 'issued'), 'expiry_date': ('Date of expiry', 'expiry'), 'mrz': ('MRZ', 'zone')},
    'evisas': {'visa_number': ('Visa No', 'number'), **PERSON, 'passport_number': ('Passport No', 'passport'),
               'passport_state': ('Passport country', 'GHA'), 'entries': ('Entries', 'single'),
               'valid_from': ('Valid from', 'issued'), 'expiry_date': ('Valid until', 'expiry'),
               'stay_days': ('Days of stay', '30'), 'category': ('Visa type', 'Tourist')},
}
CONSTANTS = {'passports': {'issuing_state': 'THA', 'nationality': 'THA', 'mrz_format': 'td3'}}
TYPES = {'births': 'birth', 'passports': 'travel_document', 'evisas': 'visa'}
ANSWERS = '--keep-years 110 --answer unused=none ' + ' '.join(f'--answer status:Status:{word}={status}'
                                                              for word, status in MEANINGS.items())


@dataclasses.dataclass
class Record:
    attributes: dict
    statuses: dict  # of all attestations that it has had, with the newest last

    @property
    def status(self):
        return [*self.statuses.values()][-1]


@dataclasses.dataclass
class Result:
    outcome: str
    asked_again: bool  # for an approval
    reasons: list
    refusals: dict  # {number: why its row was refused}
    records: dict  # {number: Record} of the whole register
    colours: dict  # {(number, paper): its verdict}. A paper is a zone, or the place of an attestation among the record's.
    asked_about: tuple = ()  # After a table with empty cells, these numbers have a case about their values.


def values_of(row, name):
    return {attribute: getattr(row, field, field) for attribute, (_, field) in COLUMNS[name].items()}


def columns_of(export):
    """The attributes for which the table has a column with a known heading."""
    is_there = {'personal_number': export.source.has_personal_number, 'category': export.source.has_category}
    return [one for one in COLUMNS[export.register] if is_there.get(one, True)]


def mapping_of(source, name, attributes):
    fields = {attribute: f'column = "{COLUMNS[name][attribute][0]}"' for attribute in attributes}
    fields |= {attribute: f'const = "{value}"' for attribute, value in CONSTANTS.get(name, {}).items()}
    if name == 'passports' and not source.reads_code:
        fields['document_code'] = 'const = "P"'
    lines = [f'source = "{source.name}"' * bool(source.name), 'version = 1', f'record_type = "{TYPES[name]}"', 'keep_years = 110',
             '[fields]', *(f'{attribute} = {{ {field} }}' for attribute, field in fields.items()),
             '[status.Status]', *(f'{word} = "{MEANINGS[word]}"' for word in source.words)]
    return '\n'.join(lines) + '\n'


class Office(Trial):
    """The copy's `results` has a Result for each step, in the plan's order. Its `papers` has each register's zones."""

    def before_upgrade(self):
        register.found(self, own_addresses()[0])
        if self.plan.has_approvals:
            register.demand_approvals(self)
        self.work(self.plan.before)
        for name in TYPES if self.plan.has_approvals else ():
            step = next(step for step in self.plan.after if step.register == name)
            if isinstance(step, Export):
                self.ask_for_approval(self.prepare(step))

    def after_upgrade(self):
        self.work(self.plan.after)

    def work(self, steps):
        for step in steps:
            earlier = self.copy.results.setdefault(step.register, [])
            done, asked_again = (self.carry_out(step), False) if isinstance(step, Act) else self.run_job(step)
            height = 1 + step.rows[0].zone.count('\n')  # of a row, in lines
            refusals = {step.rows[0 if isinstance(step, Act) else (one['line'] - 2) // height].number: one['reason']
                        for one in done.json.get('refusals', [])}
            records = self.look_at(step, earlier[-1].records if earlier else {})
            colours = self.colours(step, records)
            earlier.append(Result(outcome_of(done), asked_again, reasons_of(done), refusals, records, colours,
                                  self.asked_about(step)))

    def asked_about(self, step):
        if isinstance(step, Act) or step.register == 'evisas' or all(row.place for row in step.rows):
            return ()
        cases = self.ask(f'records cases {OFFICE}').json.get('cases', [])
        return tuple(sorted(case['row']['number'] for case in cases if case['reason'] == 'conflict'))

    def prepare(self, export):
        """Writes the table and its mapping, and returns the job that publishes them."""
        name, source = export.register, export.source
        table, mapping = (f'{NETWORK}/{name}-{source.owner}.{ending}' for ending in ('csv', 'toml'))
        attributes = columns_of(export)
        headings = {one: COLUMNS[name][one][0] for one in attributes}
        headings |= {'personal_number': 'Z_KEY'} if source.has_renamed_column else {}
        register.write_table(table, [*headings.values(), 'Status', *source.unread],
                             ([*map(values_of(row, name).get, headings), row.state, *('' for _ in source.unread)]
                              for row in export.rows))
        job = f'publish {table} --mapping {mapping} --yes {source.options}'
        if not source.proposes:
            write(mapping, mapping_of(source, name, attributes))
        elif job not in self.copy.requests:
            pathlib.Path(mapping).unlink(missing_ok=True)
            self.ask(f'publish {table} --propose {mapping} {ANSWERS} {OFFICE}')
        return job

    def run_job(self, export):
        return self.publish(self.prepare(export))

    def carry_out(self, act):
        ground = f'--ground {act.ground}' * bool(act.ground)
        if act.verb in ('accept', 'dismiss'):
            listed = self.ask(f'records cases {OFFICE}')
            held = [case['id'] for case in listed.json['cases'] if (case.get('row') or {}).get('number') == act.row.number]
            return self.publish(f'records decide {held[0]} {act.verb} {ground}')[0] if held else listed
        values = values_of(act.row, act.register)
        if act.verb == 'add':
            filled = {one: value for one, value in values.items() if value}
            write('form.json', json.dumps(filled | CONSTANTS.get(act.register, {})))
            return self.publish(f'records add form.json --type {TYPES[act.register]} --keep-years 110 --yes')[0]
        corrected = {'births': 'given_name', 'passports': 'birth_place', 'evisas': 'passport_number'}[act.register]
        attributes = {'correct': [corrected], 'adopt': ['family_name', 'mother_family_name']}.get(act.verb, [])
        command = 'correct --unlinked' if act.verb == 'adopt' else act.verb
        changes = ' '.join(f'--set {one}={values[one]}' for one in attributes)
        return self.ask(f'records {command} {act.row.number} --type {TYPES[act.register]} {changes} {ground} --yes {OFFICE}')

    def look_at(self, step, records):
        """Returns the register's records, with those read again that the step names."""
        records = dict(records)
        for number in sorted({row.number for row in step.rows}):
            if found := self.find(number, TYPES[step.register]):
                known = records[number].statuses if number in records else {}
                records[number] = Record(found['attributes'], known | {found['attestation_number']: None})
        attestations = ' '.join(str(one) for record in records.values() for one in record.statuses)
        said = self.must(f'status get {attestations} --linearizable {POST}')['statuses'] if records else []
        statuses = {one['attestation_number']: one['status'] for one in said}
        return {number: Record(record.attributes, {one: statuses[one] for one in record.statuses})
                for number, record in records.items()}

    def colours(self, step, records):
        """A certificate or an eVisa has the status of its attestation. The part `checks` shows the papers themselves."""
        colours = {(number, place): 'green' if status == 'valid' else 'red' for number, record in records.items()
                   for place, status in enumerate(record.statuses.values())}
        zones = self.copy.papers.setdefault(step.register, {})
        zones |= {row.zone: row.number for row in step.rows if row.zone}
        if zones:
            write('zones.txt', ''.join(f'{zone}\n' for zone in zones))
            verdicts = self.ask(f'verify zones.txt --lines --linearizable {POST}').objects
            colours |= {(number, zone): COLOURS.get(verdict['answer'], 'amber')
                        for (zone, number), verdict in zip(zones.items(), verdicts, strict=True)}
        return colours
