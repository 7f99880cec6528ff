"""What a release is asked about the sources that tour_mappings.py has left.

The answers keep what happens to each record. They leave out a table's warnings, and how a case is described.
"""
from tour_mappings import (FAMILY, HOLDERS, IN_A_FILE, MOVED, ON_A_SERVER, SOURCES, SUSPENDED, birthday, newest_mapping, number,
                           propose, publish)


def show(ask, office, name):
    return ask(f'records show {number(name)} {office.options}', only=['status', 'attributes'])


def run_table(ask, office, table, mapping):
    return ask(publish(office, table, mapping), only=['rows', 'unchanged', 'attested', 'corrected'])


def run_unchanged(ask, office, table, mapping):
    said = run_table(ask, office, table, mapping)
    assert said['attested'] == said['corrected'] == 0, said


def past_limit(ask, office):
    """The waiting corrections are confirmed, and the next run applies them."""
    assert show(ask, office, MOVED[0])['attributes']['birth_place'] == 'Somewhere'
    listed = ask(f'records cases {office.options}', only=[])
    (case,) = (one['id'] for one in listed['cases'] if one['reason'] == 'past_limit')
    ask(f'records decide {case} apply {office.options}', only=[])
    ask(publish(office, 'fourth-moved', 'sources/fourth.toml'), only=[])
    for name in (MOVED[0], MOVED[-1]):
        assert show(ask, office, name)['attributes']['birth_place'] == 'Harbour'


def published_tables(ask, office):
    """Each mapping reads its table as it did."""
    for source in SOURCES:
        run_unchanged(ask, office, 'fourth-moved' if source == 'fourth' else f'{source}-whole', newest_mapping(office, source))
    for name, family in (('Valdrin', FAMILY), ('Odile', FAMILY), ('Whole', f'{FAMILY} dit Lacombe')):
        assert show(ask, office, name)['attributes']['family_name'] == family, name
    assert show(ask, office, 'Declared')['attributes']['birth_date'] == birthday('Declared')


def suspensions(ask, office):
    """Each source calls everybody valid, and lifts only its own suspension. The nightly job proposes its mapping anew."""
    run_unchanged(ask, office, 'edited-lifts-later', newest_mapping(office, 'edited'))
    assert show(ask, office, 'Later')['status'] == 'valid'
    for position, source in enumerate(SOURCES):
        assert show(ask, office, SUSPENDED[position])['status'] == 'suspended', source
        mapping = newest_mapping(office, source)
        if source == 'nightly':
            mapping = f'new/nightly-{office.name}.toml'
            ask(propose(office, 'lifts', mapping), only=[])
        run_unchanged(ask, office, f'{source}-lifts', mapping)
        if source == 'edited':  # Its mapping has suspended this record both before and after the edit.
            run_unchanged(ask, office, 'edited-lifts', 'sources/edited.toml')
        assert show(ask, office, SUSPENDED[position])['status'] == 'valid', source


def list_in_two_files(ask, office):
    """A file's row lifts the suspension of its passport alone. The row that the clerk has overruled is not sent again."""
    def statuses():
        return [show(ask, office, name)['status'] for name in HOLDERS]

    run_unchanged(ask, office, 'passports', 'sources/passports.toml')
    assert statuses() == ['suspended', 'suspended', 'valid']
    for table, expected in (('south-lifts', ['suspended', 'valid', 'valid']), ('north-lifts', ['valid'] * 3)):
        run_unchanged(ask, office, f'police-{table}', 'sources/police.toml')
        assert statuses() == expected, table


def ask_all(ask):
    """Publishing may not need an approval any more."""
    for office in (IN_A_FILE, ON_A_SERVER):
        for step in (past_limit, published_tables, suspensions, list_in_two_files):
            step(ask, office)
