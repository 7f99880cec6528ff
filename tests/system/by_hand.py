"""Makes transactions and presentations byte by byte, as docs/specification/formats.md says them: also those that no honest program makes."""
import base64
import hashlib
import os
import pathlib
import subprocess
import tempfile
import time

VALID, REVOKED, VOID = 0, 1, 3
BIRTH = 1, 1  # record type and version


def u8(n):
    return n.to_bytes(1, 'big')


def u16(n):
    return n.to_bytes(2, 'big')


def u32(n):
    return n.to_bytes(4, 'big')


def u64(n):
    return n.to_bytes(8, 'big')


def vec8(data):
    return u8(len(data)) + data


def vec16(data):
    return u16(len(data)) + data


def label(text):
    return f'symbolon/{text}'.encode() + b'\0'


def tag(text):
    return f'symbolon/{text}'.encode().ljust(16, b'\0')


def sha256(*parts):
    return hashlib.sha256(b''.join(parts)).digest()


# ---- keys, as the product keeps them: 64 hexadecimal digits

def new_key(file):
    file.write_text(os.urandom(32).hex())
    return file


def openssl(key_file, *command):
    with tempfile.TemporaryDirectory(prefix='symbolon-test-') as folder:
        pkcs8 = pathlib.Path(folder) / 'key'
        pkcs8.write_bytes(bytes.fromhex('302e020100300506032b657004220420' + key_file.read_text().strip()))
        return subprocess.run(['openssl', *command, '-inkey' if command[0] == 'pkeyutl' else '-in', pkcs8], check=True,
                              capture_output=True).stdout


def public_key(key_file):
    return openssl(key_file, 'pkey', '-inform', 'DER', '-pubout', '-outform', 'DER')[-32:]


def sign(key_file, message):
    with tempfile.NamedTemporaryFile(prefix='symbolon-test-') as file:
        file.write(message)
        file.flush()
        return openssl(key_file, 'pkeyutl', '-keyform', 'DER', '-sign', '-rawin', '-in', file.name)


# ---- trees (section 2)

def root(leaves):
    if len(leaves) == 1:
        return leaves[0]
    left = 1 << (len(leaves) - 1).bit_length() - 1
    return sha256(b'\1', root(leaves[:left]), root(leaves[left:]))


def path(leaves, index):
    if len(leaves) == 1:
        return []
    left = 1 << (len(leaves) - 1).bit_length() - 1
    if index < left:
        return path(leaves[:left], index) + [root(leaves[left:])]
    return path(leaves[left:], index - left) + [root(leaves[:left])]


def path8(hashes):
    return u8(len(hashes)) + b''.join(hashes)


# ---- what issuers sign (sections 3, 5 and 6)

class Record:
    """A birth that never was. It has a family name, and nobody needs to see the rest."""

    def __init__(self, family_name):
        self.value = family_name.encode()
        self.salt = os.urandom(32)
        leaf = (tag('rec/v1') + u16(BIRTH[0]) + u8(BIRTH[1]) + u8(0) + self.salt + vec8(b'family_name') + u8(1) + vec16(self.value))
        leaves = [sha256(b'\0', leaf)] + [os.urandom(32) for _ in range(31)]
        self.commitment, self.multiproof = root(leaves), path(leaves, 0)

    def present(self, proof):
        shown = label('presentation/v3') + u8(1) + u8(0) + self.salt + u8(1) + vec16(self.value) + path8(self.multiproof) + proof
        return 'symbolon-presentation-v3:' + base64.urlsafe_b64encode(shown).decode().rstrip('=')


class Issuer:
    def __init__(self, network, agency, key_id, key_file):
        self.who, self.key_file = network + vec8(agency.encode()) + u32(key_id), key_file

    def signed(self, transaction):
        return transaction + sign(self.key_file, transaction)

    def batch(self, sequence, record):
        """Its signed bytes and its body."""
        leaf = sha256(b'\0', tag('com/v1'), u32(0), record.commitment)
        issued = int(time.time()) // 3600 * 3600
        return self.signed(label('batch/v1') + self.who + u64(sequence) + u16(BIRTH[0]) + u8(BIRTH[1]) + u32(1) + leaf
                           + bytes(32) + u64(issued)), record.commitment

    def revocation(self, sequence, number):
        change = u64(number) + u8(REVOKED) + u64(2**64 - 1)
        return self.signed(label('status/v1') + self.who + u64(sequence) + u16(1) + change)


# ---- what stewards sign (section 4.1)

class Agency:
    """The terms of an agency, as a decision states them."""

    def __init__(self, terms):
        def take(size):
            nonlocal terms
            taken, terms = terms[:size], terms[size:]
            return taken

        def number(size):
            return int.from_bytes(take(size), 'big')
        self.standing, self.id = number(1), take(number(1))
        self.name, self.authority = take(number(2)), take(number(2))
        self.types = [number(2) for _ in range(number(1))]
        self.batch_keys = [(number(4), take(32), take(16))[:2] for _ in range(number(1))]
        self.clients = [take(33) for _ in range(number(1))]
        assert terms == b'\0', 'there are no nodes here'

    def terms(self):
        return (u8(self.standing) + vec8(self.id) + vec16(self.name) + vec16(self.authority)
                + u8(len(self.types)) + b''.join(map(u16, self.types))
                + u8(len(self.batch_keys)) + b''.join(u32(i) + key + u64(0) + u64(2**64 - 1) for i, key in self.batch_keys)
                + u8(len(self.clients)) + b''.join(sorted(self.clients)) + u8(0))


def proposal(network, version, action, fields):
    return label('proposal/v1') + network + u64(version) + u8(action) + fields


def decision(proposed, stewards, signs=None):
    """`stewards`: their key files by agency. `signs`: what they have signed, if it is something else."""
    signatures = [vec8(agency.encode()) + u32(1) + sign(key, signs or proposed) for agency, key in sorted(stewards.items())]
    return vec16(proposed) + u8(len(signatures)) + b''.join(signatures)


# ---- what nodes sign (sections 9 and 10)

class Ledger:
    """An export of fewer than 256 entries and attestations."""

    def __init__(self, folder):
        head = (folder / 'head').read_bytes()
        self.head, self.signatures = head[:201], head[201:]
        self.network, self.size = head[17:49], int.from_bytes(head[49:57], 'big')
        bundle, self.headers = (folder / 'tile/entries/000.p' / str(self.size)).read_bytes(), []
        while bundle:
            end = 2 + int.from_bytes(bundle[:2], 'big')
            self.headers.append(bundle[2:end])
            bundle = bundle[end:]

    def find(self, payload):
        """The header of the entry, and the number of its first attestation."""
        header = next(h for h in self.headers if h.endswith(payload))
        return header, int.from_bytes(header[41:49], 'big')

    @staticmethod
    def signed_by(signers, message):
        """`signers`: log keys by the numbers of the nodes."""
        now = u64(int(time.time() * 1000))
        return u8(len(signers)) + b''.join(u64(n) + now + sign(key, message + now) for n, key in sorted(signers.items()))

    def proof(self, batch, statuses, signers=None):
        """An attestation proof of the batch's record, for a presentation. `statuses`: those of all attestations."""
        header, number = self.find(batch)
        chunk = bytearray(64)
        for i, status in enumerate(statuses):
            chunk[i // 4] |= status << 2 * (i % 4)
        assert sha256(b'\0', tag('sta/v1'), u64(0), bytes(chunk)) == self.head[89:121], 'other statuses'
        leaves = [sha256(b'\0', h) for h in self.headers]
        assert root(leaves) == self.head[57:89]
        short_head = self.head[49:57] + self.head[121:137] + self.head[169:201]
        return (u8(2) + u64(number) + vec16(header) + path8([]) + path8(path(leaves, self.headers.index(header))) + bytes(chunk)
                + path8([]) + short_head + (self.signed_by(signers, self.head) if signers else self.signatures))

    def statement(self, batch, issuer, record, signers):
        """The nodes' word that the batch's record is valid, for a presentation."""
        header, number = self.find(batch)
        short = (u64(number) + vec8(issuer.encode()) + u16(BIRTH[0]) + u8(BIRTH[1]) + header[32:40] + u8(VALID) + self.head[129:137])
        return u8(1) + short + self.signed_by(signers, label('statement/v1') + self.network + record.commitment + short)
