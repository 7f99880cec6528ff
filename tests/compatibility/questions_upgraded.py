"""What a release is asked about the converted tag index, the status segments and the eVisa that tour_upgraded.py has left."""
import tour_visas
from tour_records import NAMESAKE
from tour_upgraded import FIND, FIRST_ROW, ISSUER, POST, SEGMENT, UPGRADED, number, row


def verdicts(ask, post, name, reason):
    """The early paper is in the first segment, and the late one in the second."""
    for segment, table in enumerate(FIRST_ROW):
        said = ask(f'verify segments/{table}-{name} --offline --trust {post}/trust.json', (0, 1),
                   only=['answer', 'reason', 'attestation_number'])
        assert (said['reason'], said['attestation_number'] // SEGMENT) == (reason, segment), said


def segments_without_node(ask):
    ask('sync --from segments/post --out new/one-file', only=['attestations', 'segments'])
    for post in ('segments/post', 'new/one-file'):
        verdicts(ask, post, 'valid', 'accepted')
        verdicts(ask, post, 'revoked', 'revoked')


def tag_index(ask):
    """The early tags are only in the converted index. The node reads the late ones from its log."""
    for table in FIRST_ROW:
        for name, code in (('valid', 0), ('revoked', 1)):
            ask(f'{FIND} {NAMESAKE} birth_date=2023-01-{1 + row(table, name):02}', (code,))


def segments_follow_changes(ask):
    for table in FIRST_ROW:
        ask(f'records revoke {number(table, "to-revoke")} --yes {ISSUER}')
    ask(f'verify segments/late-to-revoke --linearizable {POST}', (1,), only=['reason'])  # waits for a head with both changes
    assert ask(f'sync {POST} --out segments/post', only=['attestations', 'segments'])['segments']
    verdicts(ask, 'segments/post', 'to-revoke', 'revoked')
    verdicts(ask, 'segments/post', 'valid', 'accepted')


def ask_all(ask):
    segments_without_node(ask)
    ask(f'network up {UPGRADED}')
    tag_index(ask)
    segments_follow_changes(ask)
    visa = ask(f'records show {tour_visas.number("valid")} {ISSUER}', only=['status', 'attributes'])
    assert visa['attributes']['category'] == tour_visas.CATEGORY, visa
    ask(f'kill {UPGRADED}')
