"""What a release is asked about the list of statuses, the overruled rows and the adoptions that tour_lists.py has left.

The answers keep what happens to each record. They leave out a table's warnings, and how a case or a request is described.
"""
from tour_lists import ADOPTIVE_FAMILY, FAMILY, IN_A_FILE, ON_A_SERVER, OVERRULED, cases_about, number, publish
from tour_national import BORDER, STATE

DESCRIPTION_OF_A_CASE = ['reason', 'answers', 'can_accept', 'evidence', 'origin', 'sources']


def show(ask, office, name):
    return ask(f'records show {number(name)} {office.options}', only=['status', 'attributes'])


def run_table(ask, office, table):
    """Returns how many records it has corrected."""
    return ask(f'{publish(table)} {office.options}', only=['attested', 'corrected'])['corrected']


def overruled_rows(ask, office):
    """An unchanged row undoes no clerk's act, and nobody is asked twice."""
    for table in ('police-first', 'births-cancels'):
        assert run_table(ask, office, table) == 0
    for name in (*OVERRULED, 'Restored'):
        assert show(ask, office, name)['status'] == 'valid', name
    listed = ask(f'records cases {office.options}', only=['cases'], without=DESCRIPTION_OF_A_CASE)
    assert [len(cases_about(name, listed)) for name in ('Found', 'Asked', 'Answered')] == [1, 1, 0], listed


def list_of_statuses(ask, office):
    """It changes no value, and makes no passport valid that only it knows. A new date of report is a new loss."""
    assert run_table(ask, office, 'police-lifts') == 0
    lifted = show(ask, office, 'Lost')
    assert (lifted['status'], lifted['attributes']['family_name']) == ('valid', FAMILY), lifted
    assert show(ask, office, 'Unregistered')['status'] == 'suspended'
    for table in ('passports-later', 'police-relists'):
        run_table(ask, office, table)
    for name, status in (('Unregistered', 'valid'), ('Relisted', 'suspended'), ('Found', 'valid')):
        assert show(ask, office, name)['status'] == status, name


def adoption(ask, office):
    """A row with the former name changes nothing, although it would after an ordinary correction."""
    assert run_table(ask, office, 'births-meddles') == 0
    assert show(ask, office, 'Adopted')['attributes']['family_name'] == ADOPTIVE_FAMILY
    verdict = ['answer', 'reason', 'attestation_number']
    assert ask(f'verify {office.papers}-before-adoption --linearizable {BORDER}', (1,), only=verdict)['reason'] == 'replaced'
    ask(f'verify {office.papers}-after-adoption --linearizable {BORDER}', only=verdict)


def former_name(ask):
    """Another office finds the child by neither name."""
    for family in (ADOPTIVE_FAMILY, FAMILY):
        ask(f'records find {family} Adopted --office N1 {STATE}', (2,), only=[])


def later_exports(ask, office):
    """The register may correct the child once it has followed the adoption, and may remove a value that it has listed."""
    assert run_table(ask, office, 'births-follows') == 0
    assert run_table(ask, office, 'births-corrects') == 2
    assert show(ask, office, 'Adopted')['attributes']['birth_place'] == 'Harbour'
    assert not show(ask, office, 'Entered')['attributes'].get('birth_place')


def waiting_adoption(ask, office):
    listed = ask(f'clerk requests {office.vault}', only=['requests'], without=['shown'])['requests']
    (request,) = (one for one in listed if one['act'] == 'correct')
    assert request['adoption'] and not request['unlinked'], request
    ask(f'clerk approve {request["request"]} --yes {office.approver}', only=[])
    assert run_table(ask, office, 'births-pending') == 0
    assert show(ask, office, 'Pending')['attributes']['family_name'] == ADOPTIVE_FAMILY


def ask_all(ask):
    """Neither publishing nor revoking may need an approval any more."""
    former_name(ask)
    for office in (IN_A_FILE, ON_A_SERVER):
        for step in (overruled_rows, list_of_statuses, adoption, later_exports, waiting_adoption):
            step(ask, office)
