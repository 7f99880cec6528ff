"""A ledger whose voters do as they are told: the caller says whether an entry counts, and the ledger applies its effect."""
import dataclasses
import json

from . import keys, layouts, members
from .drafts import VALID, VOID
from .layouts import BATCH, CONFIGURATION, DECISION, STATUS, TAGS, base64_text, label, listed, sha256, uint, vec
from .members import FOUNDED, VOTER

TRANSACTIONS = BATCH, STATUS, TAGS


def unchanged(data):
    return data


def voters_in(nodes):
    return sorted({node['number'] for node in nodes if node['kind'] == VOTER})


def signature_line(name, signature_type, key, signature):
    key_id = sha256(name.encode() + b'\n' + uint(8, signature_type) + keys.public(key))[:4]
    return f'\N{EM DASH} {name} {base64_text(key_id + signature)}\n'.encode()


class Ledger:
    def __init__(self, *accepted, genesis=None, patch_genesis=unchanged, rules=1):
        genesis = genesis or members.genesis()
        self.origin = genesis['origin']
        self.genesis = patch_genesis(layouts.genesis(genesis))
        self.network = sha256(self.genesis)
        self.headers, self.bodies, self.member_headers, self.rejected = [], {}, [], []
        self.rules, self.term, self.time = rules, 1, FOUNDED
        self.statuses, self.sequences = bytearray(), {}
        self.version = self.last_decision = self.voters_index = self.f = 0
        nodes = sorted((node for agency in genesis['agencies'] for node in agency['nodes']), key=lambda node: node['number'])
        self.in_force = [members.member(node['number'], node['kind']) for node in nodes]
        self.digests = {name: sha256(label(name) + self.network) for name in ('registry', 'voters')}
        self.accept(*accepted)

    @property
    def size(self):
        return len(self.headers)

    def accept(self, *drafts):
        for draft in drafts:
            self.append(draft, counts=True)
        return self

    def reject(self, verdict, about, draft):
        self.append(draft, counts=False)
        self.rejected.append({'index': self.size, 'verdict': verdict, 'about': about})
        return self

    def complete(self, draft):
        """Fills in what the draft leaves to its place in the ledger."""
        fields = {'network': self.network} if draft.fields else {}
        if draft.kind in TRANSACTIONS:
            fields['sequence'] = self.sequences.get((draft.fields['issuer'], draft.fields['key_id']), 0) + 1
        elif draft.kind == DECISION:
            fields['version'] = self.version
        elif draft.kind == CONFIGURATION:
            fields['decision'] = self.last_decision
        header = {'rules': self.rules, 'index': self.size + 1, 'term': self.term, 'time': self.time + 1000, 'kind': draft.kind,
                  'first': len(self.statuses), 'count': draft.fields['count'] if draft.kind == BATCH else 0}
        return dataclasses.replace(draft, fields=fields | draft.fields, header=header | draft.header)

    def append(self, draft, counts):
        draft = self.complete(draft)
        patch = {part: draft.patches.get(part, unchanged) for part in ('message', 'payload', 'header', 'body')}
        payload = patch['payload'](self.signed(draft, patch['message'](layouts.MESSAGES[draft.kind](draft.fields))))
        self.headers.append(patch['header'](layouts.entry_header(draft.header, payload)))
        if body := patch['body'](layouts.body(draft.fields)):
            self.bodies[self.size] = body
        self.rules, self.term, self.time = (max(getattr(self, name), draft.header[name]) for name in ('rules', 'term', 'time'))
        if draft.header['count'] <= 4096:  # otherwise the bytes are no header
            self.statuses += bytes([VALID if counts else VOID]) * draft.header['count']
        if counts:
            self.apply(draft.kind, draft.fields)
        return self

    @staticmethod
    def signed(draft, message):
        def steward_signature(signer):
            agency, key_id = signer['agency'], signer['key_id']
            return vec(8, agency) + uint(32, key_id) + draft.sign(f'steward {agency} {key_id}', message)

        if draft.kind in TRANSACTIONS:
            return message + draft.sign(f'batch {draft.fields["issuer"]} {draft.fields["key_id"]}', message)
        if draft.kind == DECISION:
            return vec(16, message) + listed(8, steward_signature, draft.fields['signers'])
        return message

    def apply(self, kind, fields):
        if kind in TRANSACTIONS:
            self.sequences[fields['issuer'], fields['key_id']] = fields['sequence']
        if kind == STATUS:
            for change in fields['changes']:
                if change['number'] < len(self.statuses):
                    self.statuses[change['number']] = change['status'] % 4
        elif kind == DECISION:
            self.version, self.last_decision = self.version + 1, self.size
            self.chain_registry()
        elif kind == CONFIGURATION and (fields['members'], fields['f']) != (self.in_force, self.f):
            self.chain_registry()
            if voters_in(fields['members']) != voters_in(self.in_force):
                self.voters_index = self.size
                self.chain('voters')
            self.in_force, self.f = fields['members'], fields['f']

    def chain(self, name):
        self.digests[name] = sha256(label(name) + self.digests[name] + layouts.leaf_hash(self.headers[-1]))

    def chain_registry(self):
        self.chain('registry')
        self.member_headers.append(self.headers[-1])

    def leaves(self):
        return [layouts.leaf_hash(header) for header in self.headers]

    def head(self):
        return {'network': self.network, 'size': self.size, 'ledger_root': layouts.tree_root(self.leaves()),
                'status_root': layouts.status_root(self.statuses), 'status_count': len(self.statuses),
                'voters_index': self.voters_index, 'voters_digest': self.digests['voters'],
                'registry_digest': self.digests['registry']}

    def majority(self):
        voters = voters_in(self.in_force)
        return voters[:len(voters) // 2 + 1]

    def signed_head(self, signers=None, time=None, sign=keys.sign, **false_fields):
        """`time` is that of all signatures, or a dictionary by signer."""
        head = layouts.head(self.head() | false_fields)

        def signature(number):
            signed_at = uint(64, time[number] if isinstance(time, dict) else time or self.time)
            return uint(64, number) + signed_at + sign(f'log {number}', head + signed_at)
        return head + listed(8, signature, self.majority() if signers is None else signers)

    def checkpoint_text(self, **false_fields):
        head = self.head() | {'origin': self.origin} | false_fields
        return f'{head["origin"]}\n{head["size"]}\n{base64_text(head["ledger_root"])}\n'.encode()

    def log_line(self, text, number=1, sign=keys.sign):
        return signature_line(self.origin, 1, f'log {number}', sign(f'log {number}', text))

    def cosignature_line(self, text, number=1, sign=keys.sign, time=FOUNDED // 1000):
        signature = sign(f'cosigning {number}', f'cosignature/v1\ntime {time}\n'.encode() + text)
        return signature_line(f'{self.origin}/NODE-{number}', 4, f'cosigning {number}', uint(64, time) + signature)

    def checkpoint(self, **false_fields):
        text = self.checkpoint_text(**false_fields)
        return text + b'\n' + self.log_line(text)

    def export(self, **head_options):
        """Returns the files by their names. The options are those of signed_head."""
        files = {'genesis': self.genesis, 'head': self.signed_head(**head_options), 'checkpoint': self.checkpoint(**head_options)}
        if self.member_headers:
            files['membership'] = b''.join(vec(16, header) for header in self.member_headers)
        files |= layouts.hash_tiles(self.leaves()) | layouts.tiles('entries', [vec(16, header) for header in self.headers])
        return files | {f'body/{layouts.path_of(index)}': body for index, body in self.bodies.items()}

    def trust(self, headers=(), signed_head=None, **other_fields):
        """Without arguments, the trust bundle has only the genesis."""
        fields = {'format': 'symbolon-trust/v1', 'genesis': base64_text(self.genesis)}
        if headers:
            fields['membership'] = [base64_text(header) for header in headers]
        if signed_head:
            fields['head'] = base64_text(signed_head)
        return json.dumps(fields | other_fields, indent=1).encode() + b'\n'

    def newest_trust(self):
        return self.trust(self.member_headers, self.signed_head())
