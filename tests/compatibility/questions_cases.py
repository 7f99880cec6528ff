"""What a release is asked about the sources, cases, adoption and approvals that tour_cases.py has left.

The answers keep what happens to each record. They leave out how a case or a request is described, and the label that the program
makes up for an unnamed source.
"""
from tour_cases import IN_A_FILE, ON_A_SERVER, case_about, number, publish
from tour_national import BORDER


def show(ask, office, name, second=False, also=()):
    return ask(f'records show {number(name, second)} {office.options}', only=['status', 'attributes', *also])


def run_table(ask, office, table):
    """None of these tables may attest anything."""
    said = ask(f'{publish(table)} --skip-bad {office.options}', only=['attested', 'corrected'])
    assert said['attested'] == said['corrected'] == 0, said


def open_cases(ask, office):
    return ask(f'records cases {office.options}', without=['evidence', 'origin', 'sources'])


def approvals(ask, office):
    listed = ask(f'clerk requests {office.vault}', without=['shown'])['requests']
    requests = [one for one in listed if one['act'] == 'publish']
    assert [one['approver'] for one in requests] == ['', '', 'ben', 'ben'], requests
    waiting_table, waiting_form, _, approved_form = (one['request'] for one in requests)
    ask(f'records show {number("Waitingrow")} {office.options}', (2,))
    for request in (waiting_table, waiting_form):
        ask(f'clerk approve {request} --yes {office.ben}')
    for table, form in (('register-approved', approved_form), ('register-waiting', waiting_form)):
        assert ask(f'{publish(table)} {office.ana}', only=['attested', 'statuses'])['attested'] == 1
        ask(f'clerk finish {form} {office.ana}')
    for name in ('Waitingrow', 'Approvedrow', 'Waitingform', 'Approvedform'):
        assert show(ask, office, name)['status'] == 'valid'
    assert show(ask, office, 'Paused')['status'] == 'suspended'
    ask(f'clerk rule publish --off {office.vault}')


def sources(ask, office):
    """Each source lifts only its own suspension."""
    assert {one['reference'] for one in show(ask, office, 'Named', also=['sources'])['sources']} == {'Police', 'Court'}
    for name, source, status in (('Named', 'police', 'suspended'), ('Named', 'court', 'valid'),
                                 ('Unnamed', 'register', 'suspended'), ('Unnamed', 'counter', 'valid')):
        run_table(ask, office, f'{source}-lifts')
        assert show(ask, office, name)['status'] == status
    assert show(ask, office, 'Joined')['status'] == 'suspended'
    for reference, status in (('12/2026', 'suspended'), ('13/2026', 'valid')):
        assert ask(f'records reinstate {number("Referenced")} --reference {reference} --yes {office.options}')['status'] == status
    found = ask(f'records reinstate {number("Banned")} --ground lost --yes {office.options}', only=['status'])
    assert found['status'] == 'suspended', "a table's cause has lost its ground"
    assert show(ask, office, 'Heir')['status'] == 'suspended'
    assert ask(f'records reinstate {number("Heir")} --yes {office.options}', only=['status'])['status'] == 'valid'


def accept_cases(ask, office, listed):
    def accept(case, options=''):
        ask(f'records decide {case["id"]} accept {options}{office.options}')

    accept(case_about('Forged', listed))
    assert show(ask, office, 'Forged', second=True)['status'] == 'valid'
    accept(case_about('Conflict', listed))
    assert show(ask, office, 'Conflict')['attributes']['birth_place'] == 'Harbour'
    accept(case_about('Duplicate', listed), f'--survivor {show(ask, office, "Duplicate")["attestation_number"]} ')
    assert show(ask, office, 'Duplicate', second=True)['status'] == 'revoked'


def dismissed_cases(ask, office):
    """The same rows change nothing, and nobody is asked again."""
    run_table(ask, office, 'register-held')
    ask(f'records show {number("Refused", second=True)} {office.options}', (2,))
    assert show(ask, office, 'Kept')['attributes']['birth_place'] == 'Hillside'
    listed = open_cases(ask, office)
    assert not any(case_about(name, listed) for name in ('Refused', 'Kept', 'Namesake')), listed


def refused_row(ask, office):
    """No table publishes it, although nothing contradicts it any more."""
    ask(f'{publish("register-barred")} --decide valid {office.options}', (2,), only=['attested'])
    ask(f'records show {number("Barred", second=True)} {office.options}', (2,))


def adoption(ask, office):
    run_table(ask, office, 'register-before-adoption')
    assert show(ask, office, 'Adopted')['attributes']['family_name'] == 'Srisuk'
    before = ask(f'verify {office.papers}-before-adoption --linearizable {BORDER}', (1,))
    assert before['reason'] == 'revoked', before
    ask(f'verify {office.papers}-after-adoption --linearizable {BORDER}')


def finish_requests(ask):
    """Afterwards, publishing needs no approval."""
    for office in (IN_A_FILE, ON_A_SERVER):
        approvals(ask, office)


def ask_all(ask):
    """Neither publishing nor revoking may need an approval any more."""
    for office in (IN_A_FILE, ON_A_SERVER):
        listed = open_cases(ask, office)
        sources(ask, office)
        accept_cases(ask, office, listed)
        dismissed_cases(ask, office)
        refused_row(ask, office)
        adoption(ask, office)
