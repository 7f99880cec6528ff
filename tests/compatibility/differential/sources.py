"""Runs the steps of sources_plan.py, and reads after each the register's records, papers and cases."""
import json
import pathlib

import register
from register import NETWORK, OFFICE, POST
from sources_plan import MEANINGS, Act, Export
from tour import own_addresses
from trial import Trial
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


def values_of(row, name):
    return {attribute: getattr(row, field, field) for attribute, (_, field) in COLUMNS[name].items()}


def columns_of(export):
    """The attributes for which the table has a column with a known heading."""
    is_there = {'personal_number': export.source.has_personal_number, 'category': export.source.has_category}
    return [one for one in COLUMNS[export.register] if is_there.get(one, True)]


def mapping_of(source, name, attributes, former_sources):
    fields = {attribute: f'column = "{COLUMNS[name][attribute][0]}"' for attribute in attributes}
    fields |= {attribute: f'const = "{value}"' for attribute, value in CONSTANTS.get(name, {}).items()}
    if name == 'passports' and not source.reads_code:
        fields['document_code'] = 'const = "P"'
    lines = [f'version = {source.version}', f'record_type = "{TYPES[name]}"', 'keep_years = 110',
             f'source = "{source.name}"' * bool(source.name), 'only_statuses = true' * source.has_only_statuses,
             f'change_limit = {source.change_limit}' * (source.change_limit is not None),
             f'former_source = {json.dumps(former_sources)}' * bool(former_sources),
             '[fields]', *(f'{attribute} = {{ {field} }}' for attribute, field in fields.items()),
             '[status.Status]', *(f'{word} = "{MEANINGS[word]}"' for word in source.words)]
    return '\n'.join(lines) + '\n'


class Office(Trial):
    """The copy's `papers` has each register's zones, and its `attestations` the numbers of all that each register has had."""

    def found(self):
        register.found(self, own_addresses()[0])

    def before_upgrade(self):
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
            if isinstance(step, Act):
                self.carry_out(step)
            else:
                self.publish(self.prepare(step))
            self.read_records(step)
            self.verify_zones(step)
            self.must(f'records cases {OFFICE}')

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
        former_sources = self.unnamed_sources_of(table, source) if source.takes_over else []
        job = f'publish {table} --mapping {mapping} --yes {source.options}'
        if not source.proposes:
            write(mapping, mapping_of(source, name, attributes, former_sources))
        elif job not in self.copy.requests:
            self.propose(table, mapping, source, ''.join(f'--answer "source=same:{one}"' for one in former_sources[:1]))
        return job

    def propose(self, table, mapping, source, options=''):
        pathlib.Path(mapping).unlink(missing_ok=True)
        naming = f'--source {source.name}' * (source.version == 4)
        return self.ask(f'publish {table} --propose {mapping} {ANSWERS} {naming} {options} {OFFICE}').json

    def unnamed_sources_of(self, table, source):
        """A proposal offers their names as answers to its question `source`."""
        questions = self.propose(table, 'unused.toml', source).get('questions', [])
        return [choice['answer'].removeprefix('same:') for one in questions if one['id'] == 'source' for choice in one['choices']
                if choice['answer'].startswith('same:unnamed') and choice['reads'] == pathlib.Path(table).name]

    def carry_out(self, act):
        ground = f'--ground {act.ground}' * bool(act.ground)
        if act.verb in ('accept', 'dismiss'):
            self.decide(f'{act.verb} {ground}', lambda case: (case.get('row') or {}).get('number') == act.row.number)
        elif act.verb in ('apply', 'discard'):
            self.decide(act.verb, lambda case: case['reason'] == 'past_limit')
        elif act.verb == 'add':
            filled = {one: value for one, value in values_of(act.row, act.register).items() if value}
            write('form.json', json.dumps(filled | CONSTANTS.get(act.register, {})))
            self.publish(f'records add form.json --type {TYPES[act.register]} --keep-years 110 --yes')
        else:
            self.change_record(act, ground)

    def decide(self, answer, is_meant):
        """Answers the last of the cases that are meant, if there is one."""
        cases = [case['id'] for case in self.must(f'records cases {OFFICE}')['cases'] if is_meant(case)]
        if cases:
            self.publish(f'records decide {cases[-1]} {answer}')

    def change_record(self, act, ground):
        values = values_of(act.row, act.register)
        corrected = {'births': 'given_name', 'passports': 'birth_place', 'evisas': 'passport_number'}[act.register]
        attributes = {'correct': [corrected], 'adopt': ['family_name', 'mother_family_name']}.get(act.verb, [])
        command = 'correct --unlinked' if act.verb == 'adopt' else act.verb
        changes = ' '.join(f'--set {one}={values[one]}' for one in attributes)
        self.ask(f'records {command} {act.row.number} --type {TYPES[act.register]} {changes} {ground} --yes {OFFICE}')

    def read_records(self, step):
        """Reads the records that the step names, and the status of each attestation that the register has ever had."""
        known = self.copy.attestations.setdefault(step.register, [])
        for number in sorted({row.number for row in step.rows}):
            found = self.find(number, TYPES[step.register])
            if found and found['attestation_number'] not in known:
                known.append(found['attestation_number'])
        if known:
            self.must(f'status {" ".join(map(str, known))} --linearizable {POST}')

    def verify_zones(self, step):
        zones = self.copy.papers.setdefault(step.register, [])
        zones += [zone for zone in dict.fromkeys(row.zone for row in step.rows) if zone and zone not in zones]
        if zones:
            self.verify_lines(zones)
