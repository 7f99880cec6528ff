"""The bytes of docs/specification/formats.md. Values are dictionaries, and are encoded whether or not they keep the rules."""
import base64
import hashlib

NO_OP, BATCH, STATUS, DECISION, CONFIGURATION, TAGS = range(6)
NONE = 2**64 - 1
ZEROS = bytes(32)


def sha256(data):
    return hashlib.sha256(data).digest()


def base64_text(data):
    return base64.b64encode(data).decode()


def uint(bits, number):
    return (number % 2**bits).to_bytes(bits // 8, 'big')


def vec(bits, value):
    data = value.encode() if isinstance(value, str) else value
    return uint(bits, len(data)) + data


def listed(bits, encode, values):
    return uint(bits, len(values)) + b''.join(map(encode, values))


def label(name):
    return f'symbolon/{name}/v1\0'.encode()


def leaf_hash(data):
    return sha256(b'\0' + data)


def tree_root(hashes):
    while len(hashes) > 1:
        unpaired = hashes[len(hashes) // 2 * 2:]
        hashes = [sha256(b'\1' + left + right) for left, right in zip(hashes[::2], hashes[1::2])] + unpaired
    return hashes[0] if hashes else sha256(b'')


def numbered_root(tag, bits, contents):
    """The root of a tree whose leaves hold a tag, their own number and a content."""
    prefix = label(tag)
    return tree_root([leaf_hash(prefix + uint(bits, number) + content) for number, content in enumerate(contents)])


def status_root(statuses):
    padded = statuses + bytes(-len(statuses) % 256)
    packed = bytes(a | b << 2 | c << 4 | d << 6 for a, b, c, d in zip(*(padded[first::4] for first in range(4))))
    return numbered_root('sta', 64, [packed[first:first + 64] for first in range(0, len(packed), 64)])


def node(value):
    return (uint(64, value['number']) + vec(8, value['name']) + uint(8, value['kind']) + vec(8, value['address'])
            + value['tls_key'] + value['log_key'] + value['cosigning_key'])


def batch_key(value):
    return uint(32, value['id']) + value['key'] + uint(64, value['valid_from']) + uint(64, value['valid_until'])


def client(value):
    return uint(8, value['role']) + value['digest']


def agency(value):
    return (vec(8, value['id']) + vec(16, value['name']) + vec(16, value['certificate'])
            + listed(8, lambda number: uint(16, number), value['record_types']) + listed(8, batch_key, value['batch_keys'])
            + listed(8, client, value['clients']) + listed(8, node, value['nodes']))


def steward(value):
    return vec(8, value['agency']) + uint(32, value['key_id']) + value['key']


def stewards(value):
    return uint(8, value['threshold']) + listed(8, steward, value['stewards'])


def genesis(value):
    return (label('genesis') + vec(8, value['origin']) + uint(64, value['created']) + ZEROS
            + uint(32, value['granularity']) + listed(16, agency, value['agencies']) + stewards(value))


def lookup_key(value):
    return uint(16, value['record_type']) + uint(16, value['profile']) + uint(32, value['epoch']) + value['key']


def budget(value):
    return (vec(8, value['asker']) + uint(16, value['record_type']) + uint(16, value['profile']) + vec(8, value['purpose'])
            + uint(32, value['per_day']))


ACTIONS = {
    1: lambda value: vec(8, value['agency']) + node(value['node']),
    2: lambda value: uint(64, value['number']) + uint(8, value['kind']),
    3: lambda value: uint(64, value['number']),
    4: lambda value: b'',
    5: lambda value: uint(64, value['number']) + vec(8, value['address']),
    6: lambda value: uint(8, value['standing']) + agency(value['agency']),
    7: lambda value: vec(8, value['agency']),
    8: lambda value: uint(32, value['granularity']) + uint(8, value['renew']) + stewards(value),
    9: lambda value: vec(8, value['agency']) + listed(16, lookup_key, value['keys']) + listed(16, budget, value['budgets']),
    10: lambda value: uint(8, value['f']),
}


def proposal(value):
    fields = ACTIONS[value['action']](value) if value['action'] in ACTIONS else b''
    return label('proposal') + value['network'] + uint(64, value['version']) + uint(8, value['action']) + fields


def member(value):
    return (uint(64, value['number']) + uint(8, value['kind']) + vec(8, value['agency']) + vec(8, value['name'])
            + vec(8, value['address']) + value['tls_key'])


def configuration(value):
    return (label('configuration') + value['network'] + uint(64, value['decision']) + listed(8, member, value['members'])
            + (uint(8, value['f']) if value['f'] else b''))


def tag_lists(value):
    return [listed(8, lambda tag: uint(16, tag['profile']) + tag['tag'], tags) for tags in value.get('tags', ())]


def transaction(name, value):
    return label(name) + value['network'] + vec(8, value['issuer']) + uint(32, value['key_id']) + uint(64, value['sequence'])


def batch(value):
    tag_root = numbered_root('tag', 32, tag_lists(value)) if value['tags'] else ZEROS
    return (transaction('batch', value) + uint(16, value['record_type']) + uint(8, value['version']) + uint(32, value['count'])
            + numbered_root('com', 32, value['commitments']) + tag_root + uint(64, value['issue_time']))


def change(value):
    return uint(64, value['number']) + uint(8, value['status']) + uint(64, value['successor'])


def status_transaction(value):
    return transaction('status', value) + listed(16, change, value['changes'])


def tag_transaction(value):
    return (transaction('tags', value) + uint(64, value['first']) + uint(32, value['count'])
            + numbered_root('tag', 32, tag_lists(value)))


# The part of a payload that comes before its signatures, by the kind of entry.
MESSAGES = {NO_OP: lambda value: b'', BATCH: batch, STATUS: status_transaction, DECISION: proposal,
            CONFIGURATION: configuration, TAGS: tag_transaction}


def body(value):
    return b''.join(value.get('commitments', ())) + b''.join(tag_lists(value))


def entry_header(value, payload):
    return (b'symbolon/ent/v1' + uint(8, value['rules']) + uint(64, value['index']) + uint(64, value['term'])
            + uint(64, value['time']) + uint(8, value['kind']) + uint(64, value['first']) + uint(32, value['count'])
            + vec(16, payload))


def head(value):
    return (label('head') + value['network'] + uint(64, value['size']) + value['ledger_root'] + value['status_root']
            + uint(64, value['status_count']) + uint(64, value['voters_index']) + value['voters_digest']
            + value['registry_digest'])


def path_of(number):
    groups = f'{number:,}'.split(',')
    return '/'.join([f'x{group:0>3}' for group in groups[:-1]] + [f'{groups[-1]:0>3}'])


def tiles(folder, items):
    """The files of one level, by their names."""
    files = {}
    for first in range(0, len(items), 256):
        tile = items[first:first + 256]
        files[f'tile/{folder}/{path_of(first // 256)}' + (f'.p/{len(tile)}' if len(tile) < 256 else '')] = b''.join(tile)
    return files


def hash_tiles(hashes, level=0):
    if not hashes:
        return {}
    above = [tree_root(hashes[first:first + 256]) for first in range(0, len(hashes) - 255, 256)]
    return tiles(level, hashes) | hash_tiles(above, level + 1)
