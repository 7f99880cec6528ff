"""Trust bundles (formats.md section 12.3), and the genesis in them (section 4). A refused bundle leaves an audit no finding."""
from . import histories, keys
from .case import no_finding, sound
from .drafts import add_node, change_agency, configuration, flip, longer, no_op, shorter
from .layouts import ZEROS, base64_text
from .ledger import Ledger
from .members import A, B, C, E, REMOVED, VOTER, agency, batch_key, client, genesis, node, steward, stewards


def texts():
    ledger = histories.no_ops(1)
    text, head = ledger.trust(), base64_text(ledger.signed_head())
    digits = head.rstrip('=')
    padding = head[len(digits):]
    yield sound('trust-byte-order-mark', 'The bundle begins with a byte order mark.', ledger, trust=b'\xef\xbb\xbf' + text)
    yield sound('trust-optional-fields', 'The bundle has an empty list of member headers, and needs_segments.', ledger,
                trust=ledger.trust(membership=[], needs_segments=True))
    for name, about, trust in [
        ('no-json', 'The bundle is cut short.', text[:-3]),
        ('text-follows', 'Text follows the bundle.', text + b'{}'),
        ('no-object', 'The bundle is a list.', b'[' + text + b']'),
        ('utf-16', 'The bundle is in UTF-16.', text.decode().encode('utf-16-le')),
        ('format', 'The bundle has another format.', ledger.trust(format='symbolon-trust/v2')),
        ('no-genesis', 'The bundle has no genesis.', b'{"format": "symbolon-trust/v1"}'),
        ('unknown-field', 'The bundle has an unknown field.', ledger.trust(comment='')),
        ('repeated-field', 'The bundle repeats a field.', text.replace(b'{', b'{"format": "symbolon-trust/v1",')),
        ('segments-false', 'needs_segments is false.', ledger.trust(needs_segments=False)),
        ('segments-1', 'needs_segments is the number 1.', ledger.trust(needs_segments=1)),
        ('membership-no-list', 'The member headers are an object.', ledger.trust(membership={})),
        ('header-no-text', 'A member header is a number.', ledger.trust(membership=[1])),
        ('head-null', 'The head is null.', ledger.trust(head=None)),
        ('head-empty', 'The head is an empty text.', ledger.trust(head='')),
        ('no-padding', 'Base64 lacks its padding.', ledger.trust(head=digits)),
        ('spare-bits', 'Base64 has a bit set behind its last byte.',
         ledger.trust(head=digits[:-1] + chr(ord(digits[-1]) + 1) + padding)),
        ('white-space', 'Base64 has a line break.', ledger.trust(head=head[:64] + '\n' + head[64:])),
    ]:
        yield no_finding(f'trust-{name}', about, ledger, trust=trust)


def with_header_of(size):
    rest = len(Ledger(change_agency(E, certificate=b'')).headers[0])
    return Ledger(change_agency(E, certificate=b'c' * (size - rest)))


def contents():
    longest = with_header_of(65535)
    yield sound('trust-longest-header', 'An entry and its member header have 65,535 bytes.', longest,
                trust=longest.newest_trust())
    ledger = histories.grown()
    headers = ledger.member_headers
    same_index = Ledger(change_agency(E), add_node(4).with_header(index=1))
    yield sound('trust-repeated-configuration', 'A member header of the bundle is accepted, but changes nothing.',
                Ledger(configuration()), trust=ledger.trust(Ledger(configuration()).headers))
    for name, about, trust in [
        ('header-malformed', 'A member header lacks a byte.', ledger.trust([shorter(headers[0])])),
        ('header-no-op', 'A member header is a no-op.', ledger.trust(ledger.headers)),
        ('header-other-kind', 'A member header of kind 0 holds a configuration.',
         ledger.trust(Ledger(configuration().with_header(kind=0)).headers)),
        ('header-too-long', 'A member header has 65,536 bytes.', ledger.trust(with_header_of(65536).headers)),
        ('header-index-0', 'A member header has the index 0.', ledger.trust(Ledger(add_node(4).with_header(index=0)).headers)),
        ('header-index-repeated', 'Two member headers have one index.', ledger.trust(same_index.headers)),
        ('header-forged', 'The signature of a steward is altered.', ledger.trust([flip(-40)(headers[0])])),
        ('header-skipped', 'A configuration comes without its decision.', ledger.trust(headers[1:])),
        ('header-unknown-rules', 'A member header follows rules 200.', ledger.trust(Ledger(add_node(4), rules=200).headers)),
        ('head-half', 'Only half of the voters have signed the date.', ledger.trust(headers, ledger.signed_head([1, 2]))),
        ('head-unknown-voters', 'The member headers do not lead to the voters of the date.',
         ledger.trust(headers[:2], ledger.signed_head())),
        ('head-other-registry', 'The date has a false registry digest at the last member header.',
         ledger.trust(headers, ledger.signed_head(registry_digest=ZEROS))),
        ('head-newer-registry', 'The date has a newer registry than the member headers.',
         ledger.trust(signed_head=Ledger(no_op(), add_node(4, VOTER)).signed_head())),
        ('head-other-network', 'The date is of another network.', ledger.trust(headers, ledger.signed_head(network=ZEROS))),
    ]:
        yield no_finding(f'trust-{name}', about, ledger, trust=trust)


def geneses():
    """Each export is empty, and is right in all else. The rules that decisions can break too have more cases there."""
    def first(**fields):
        return genesis(first_agency=fields)

    def first_node(**fields):
        return first(nodes=[node(1, VOTER, **fields)])

    agencies = genesis()['agencies']
    for name, about, patch in [('label', 'The label of the genesis is wrong.', flip(0)),
                               ('short', 'The genesis lacks a byte.', shorter), ('long', 'A byte follows the genesis.', longer)]:
        yield no_finding(f'genesis-{name}', about, Ledger(patch_genesis=patch))
    for name, about, value in [
        ('origin-empty', 'The origin is empty.', genesis(origin='')),
        ('origin-long', 'The origin has 65 characters.', genesis(origin='o' * 65)),
        ('origin-plus', 'The origin has a plus sign.', genesis(origin='a+b')),
        ('origin-space', 'The origin has a space.', genesis(origin='a b')),
        ('granularity', 'The granularity is 0.', genesis(granularity=0)),
        ('agencies-unsorted', 'The agencies descend.', genesis(agencies=agencies[::-1])),
        ('agency-repeated', 'An agency is listed twice.', genesis(agencies=agencies + [agency(E, id=agencies[-1]['id'])])),
        ('agency-id', 'An agency id is in lower case.', genesis(agencies=agencies + [agency('eee-reg')])),
        ('record-types-unsorted', 'The record types descend.', first(record_types=[2, 1])),
        ('keys-unsorted', 'The batch keys descend.', first(batch_keys=[batch_key(A, 2), batch_key(A, 1)])),
        ('key-id-repeated', 'Two batch keys have one id.', first(batch_keys=[batch_key(A), batch_key(A, 2, id=1)])),
        ('key-never-valid', 'A batch key ends where it begins.', first(batch_keys=[batch_key(A, valid_from=5, valid_until=5)])),
        ('key-small-order', 'A batch key is the identity.', first(batch_keys=[batch_key(A, key=keys.IDENTITY)])),
        ('clients-unsorted', 'The clients descend.', first(clients=[client(A, 2), client(A, 1)])),
        ('nodes-unsorted', 'The nodes of an agency descend.', first(nodes=[node(11), node(1, VOTER)])),
        ('node-number-repeated', 'Two agencies have a node 2.', first(nodes=[node(1, VOTER), node(11, number=2)])),
        ('node-name-repeated', 'Two nodes have one name.', first_node(name='NODE-2')),
        ('node-address', 'An address has no port.', first_node(address='host')),
        ('node-key-repeated', 'Two nodes have one TLS key.', first_node(tls_key=node(2)['tls_key'])),
        ('node-removed', 'A node is removed already.', first(nodes=[node(1, VOTER), node(11, REMOVED)])),
        ('two-voters', 'An agency has two voters.', first(nodes=[node(1, VOTER), node(11, VOTER)])),
        ('no-voter', 'There is only a learner.', genesis(0, learners=[1])),
        ('129-nodes', 'There are 129 nodes.', genesis(learners=range(11, 1271, 10))),
        ('threshold-high', 'The threshold is above the number of stewards.', genesis(threshold=4)),
        ('threshold-without-stewards', 'There is a threshold, but no steward.', genesis(threshold=1, stewards=[])),
        ('stewards-unsorted', 'The stewards descend.', genesis(stewards=stewards(C, B, A))),
        ('steward-key', 'The key of a steward is the example of section 11.',
         genesis(stewards=stewards(A, B) + [steward(C, key=keys.UNUSABLE_KEYS['is the example of section 11'])])),
    ]:
        yield no_finding(f'genesis-{name}', about, Ledger(genesis=value))


GROUPS = texts, contents, geneses
