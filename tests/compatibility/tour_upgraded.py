"""A network of one node that is large enough for two status segments, and for a tag index on disk.

The node converts that index from the format of release 0.5.0. These steps run only for the stored data.
"""
import hashlib
import pathlib
import struct
import subprocess
import time
import tomllib

from tour_records import LOOK_UP, VERIFIER
from wallet import openssl
from workplace import THA, profile, read, steward, write

from network import wait_for_text, write_births

UPGRADED = 'upgraded'
NODE = f'{UPGRADED}/{THA}/node'
ISSUER, POST = (profile(THA, role, UPGRADED) for role in ('registrar', 'verifier'))
FIND = LOOK_UP.replace(VERIFIER, POST) + ' registration'
# The first row of each table of births. The early ones come before the filler, and the late ones after it.
FIRST_ROW = {'early': 1, 'late': 11}
ROWS = {'valid': 0, 'revoked': 1, 'to-revoke': 2}
FULL_BATCH, SEGMENT = 4096, 1 << 20
RANGE_DIGITS = len('0x0000')  # The key of a row of tags begins with its range.


def row(table, name):
    return FIRST_ROW[table] + ROWS[name]


def number(table, name):
    return f'98{row(table, name):010}'


def publish(t, table):
    rows, mapping = write_births(pathlib.Path('scratch'), len(ROWS), FIRST_ROW[table])
    t.must(f'publish {rows} --mapping {mapping} {ISSUER}')
    for name in ROWS:
        t.paper(number(table, name), f'segments/{table}-{name}', ISSUER)
    t.must(f'records revoke {number(table, "revoked")} --yes {ISSUER}')


def root_of(commitments):
    """Their number must be a power of two."""
    level = [hashlib.sha256(b'\0symbolon/com/v1\0' + struct.pack('>I', position) + commitment).digest()
             for position, commitment in enumerate(commitments)]
    while len(level) > 1:
        level = [hashlib.sha256(b'\1' + left + right).digest() for left, right in zip(level[::2], level[1::2])]
    return level[0]


def proto_field(tag, content):
    length, varint = len(content), []
    while length > 127:
        varint.append(length & 127 | 128)
        length >>= 7
    return bytes([tag << 3 | 2, *varint, length]) + content


def submit_batch(address, office, signed, body):
    message = proto_field(1, signed) + proto_field(2, body)
    answer = subprocess.run(
        ['curl', '-s', '--noproxy', '*', '--http2', '--cacert', f'{UPGRADED}/{THA}/authority/ca.crt',
         '--connect-to', f'::{address}', '--cert', office / 'tls.crt', '--key', office / 'tls.key',
         '-H', 'Content-Type: application/grpc', '-H', 'TE: trailers', '--data-binary', '@-', '-D', '-', '-o', 'scratch/reply',
         f'https://{THA.lower()}-1.node.symbolon/symbolon.v1.Publishing/SubmitBatch'],
        input=struct.pack('>BI', 0, len(message)) + message, capture_output=True, check=True).stdout.decode()
    assert 'grpc-status: 0' in answer, answer


def attest_filler(t, address):
    """A further office attests a segment's worth of deaths. Their commitments are equal, so they take no space in the archive.

    A node writes its tag index to disk only after half as many attestations. The layout is in docs/specification/formats.md.
    """
    client = pathlib.Path(t.must(f'network add-office {UPGRADED} --agency {THA} --name filler')['profile'])
    key_id = tomllib.loads(read(client))['batch_key']['id']
    pkcs8_prefix = '302e020100300506032b657004220420'
    pathlib.Path('scratch/batch.der').write_bytes(bytes.fromhex(pkcs8_prefix + read(client.with_name('batch.key'))))
    network_id = hashlib.sha256(pathlib.Path(UPGRADED, 'genesis').read_bytes()).digest()
    commitments = [b'filler, not a commitment'.ljust(32)] * FULL_BATCH
    root, death, version, no_tags, today = root_of(commitments), 2, 1, bytes(32), int(time.time()) // 86400 * 86400
    for sequence in range(1, SEGMENT // FULL_BATCH + 1):
        header = (b'symbolon/batch/v1\0' + network_id + bytes([len(THA)]) + THA.encode() +
                  struct.pack('>IQHBI32s32sQ', key_id, sequence, death, version, FULL_BATCH, root, no_tags, today))
        pathlib.Path('scratch/header').write_bytes(header)
        signature = openssl('pkeyutl -sign -rawin -keyform DER -inkey scratch/batch.der -in scratch/header')
        submit_batch(address, client.parent, header + signature, b''.join(commitments))


def ldb(family, *words):
    """Runs RocksDB's tool on the stopped node."""
    return subprocess.check_output(['ldb', f'--db={NODE}/data/ledger', f'--column_family={family}', '--hex', *words], text=True)


def tag_rows():
    """{key: value}, both as 0x and hexadecimal digits."""
    return dict(line.split(' : ') for line in ldb('tags', 'scan').splitlines())


def rewrite_tag_index_as_in_0_5_0():
    """Only the keys of the rows differ, and the state of the tree is missing (docs/specification/storage.md).

    Returns the old rows' values by their ranges.
    """
    last_entry = ldb('default', 'get', '0x' + b'tag index'.hex())[2:18]
    ranges = {}
    for key, items in tag_rows().items():
        ranges[key[:RANGE_DIGITS]] = items
        ldb('tags', 'delete', key)
        ldb('tags', 'put', key[:RANGE_DIGITS] + last_entry, items)
    ldb('default', 'delete', '0x' + b'tag tree'.hex())
    assert ranges, 'the node has not written its tag index'
    return ranges


def check_conversion(ranges):
    """Each range has its items in the root of a tree, and the empty row that only a conversion writes."""
    rows = tag_rows()
    roots = {key[:RANGE_DIGITS]: items for key, items in rows.items() if key[RANGE_DIGITS:].startswith('01')}
    assert roots == ranges and all(rows.get(key) == '0x' for key in ranges) and len(rows) == 2 * len(ranges), (ranges, rows)


def found(t):
    address, web = t.addresses[23:25]
    write('scratch/upgraded.toml', f'origin = "upgraded.symbolon.example"\n[[agency]]\nid = "{THA}"\nname = "Registry {THA}"\n'
          f'issues = ["birth", "death", "travel_document"]\naddress = "{address}"\n')
    t.must(f'network init --config scratch/upgraded.toml --out {UPGRADED}')
    write(f'{NODE}/node.toml', read(f'{NODE}/node.toml') + f'\n[http]\nlisten = "{web}"\n')
    t.must(f'network up {UPGRADED}')
    t.must(f'member lookup-keys {ISSUER} {steward(THA, UPGRADED)} --budget {THA}:birth:no_place:registration:200')
    pathlib.Path('segments').mkdir()
    publish(t, 'early')
    attest_filler(t, address)
    t.must(f'network down {UPGRADED}')


def fill(t):
    """Leaves a converted tag index, a post with segments, and a vault in a file whose eVisa has a category."""
    found(t)
    ranges = rewrite_tag_index_as_in_0_5_0()
    log = pathlib.Path(NODE, 'symbolond.log')
    log.unlink()  # A new node also reports a conversion, of no rows.
    t.must(f'network up {UPGRADED}')
    wait_for_text(lambda: read(log), 'tag_index_converted')
    publish(t, 'late')
    t.must(f'publish visas/issued.csv --mapping visas/mapping.toml --yes {ISSUER}')
    t.settle(UPGRADED)
    t.must(f'sync {POST} --segments --out segments/post')
    t.must(f'network down {UPGRADED}')
    check_conversion(ranges)
