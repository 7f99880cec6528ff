"""What somebody tries who has the real keys of one agency, one steward or one node, and programs of his own. Each message is made
by hand, and the same code makes one that is taken. So the others are refused for what they say."""
import base64
import collections
import json
import shutil
import subprocess
import unittest

from by_hand import REVOKED, VALID, VOID, Agency, Issuer, Ledger, Record, decision, new_key, proposal, public_key, sha256, u32, u64, vec8
from lying import is_elected, leader, start_lying
from network import BIN, Network, long_test, symbolon, wait_until

HONEST, DISHONEST, ROBBED, REMOVED = AGENCIES = ('THA-DOPA', 'PHL-PSA', 'BGD-ORG', 'KEN-CRS')  # three of their four stewards decide
NODES = {agency: number for number, agency in enumerate(AGENCIES, 1)}
PLAN = 'origin = "attacked.symbolon.example"\n' + ''.join(f"""
[[agency]]
id = "{agency}"
name = "Registrar of {agency}"
issues = ["birth"]
clients = ["registrar", "verifier", "auditor", "operator"]
""" for agency in AGENCIES)
REMOVE_NODE, CHANGE_AGENCY, CHANGE_POLICY = 3, 6, 8  # actions of a decision
MEMBER, SUSPENDED = 1, 2


def setUpModule():
    global net, network_id
    net = unittest.enterModuleContext(Network(PLAN))
    network_id = sha256((net.path / 'genesis').read_bytes())
    # Decisions about agencies begin when all voters are there. Later one lies.
    assert Bed().change(HONEST, AGENCIES, name=b'Honest') == ''


class Bed(unittest.TestCase):
    sequences = dict.fromkeys(AGENCIES, 1)  # the next of each first batch key

    def attack(self, *arguments):
        """What the nodes say to it; empty: they take it."""
        done = subprocess.run([BIN / 'symbolon-attacker', *map(str, arguments)], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode == 0, done.stderr == '', done.stderr)
        return done.stderr

    def write(self, name, payload, body=b''):
        file = net.folder / f'{name}.by-hand'
        file.write_bytes(payload)
        (net.folder / f'{name}.by-hand.body').write_bytes(body)
        return file

    def hand_in(self, kind, payload, body=b'', by=DISHONEST):
        file, answers = self.write(kind, payload, body), []

        def is_answered():  # and not while the nodes elect a leader
            answers.append(self.attack('submit', '--profile', net.profile(by, 'registrar'), f'{kind}={file}'))
            return 'send again' not in answers[-1]
        net.settle()
        wait_until(is_answered, 'an answer')
        net.settle()
        return answers[-1]

    def is_elected(self, *arguments):
        """Whether the node of REMOVED is elected when it asks for votes. It does what the arguments say then."""
        net.kill(REMOVED)
        others = {f'{agency}-1': net.pids(agency)[0] for agency in AGENCIES if agency != REMOVED}
        # It may have led. While the others elect somebody they vote for nobody in a term that has begun.
        wait_until(lambda: leader(net.profile(HONEST, 'operator')) in others, 'another leader')
        with start_lying(net.path / REMOVED / 'node/node.toml', *arguments) as liar:
            elected = is_elected(liar, net.profile(HONEST, 'operator'), others)
        self.assertEqual(liar.returncode == 0, elected)
        return elected

    def lead(self, *transactions):
        """The node of REMOVED writes them into the ledger of all."""
        files = [f'{kind}={self.write(f"{kind}-{i}", *bytes_)}' for i, (kind, *bytes_) in enumerate(transactions)]
        self.assertTrue(self.is_elected('write', *files))

    # ---- issuers

    def issuer(self, agency):
        return Issuer(network_id, agency, 1, net.path / agency / 'registrar/batch.key')

    def publish(self, agency):
        """A record, and the batch that attests it."""
        record = Record('Impostor')
        batch, body = self.issuer(agency).batch(self.sequences[agency], record)
        self.assertEqual(self.hand_in('batch', batch, body, agency), '')
        self.sequences[agency] += 1
        return record, batch

    def ledger(self):
        folder = net.folder / 'export'
        shutil.rmtree(folder, ignore_errors=True)
        net.must('export', '--profile', net.profile(HONEST, 'auditor'), '--out', folder)
        return Ledger(folder)

    def statuses(self):
        count = self.audit()['attestations']
        known = net.must('status', *range(count), '--linearizable', '--profile', net.profile(HONEST, 'verifier'))['statuses']
        return [{'valid': VALID, 'revoked': REVOKED, 'void': VOID}[s['status']] for s in known]

    def audit(self):
        return net.must('audit', '--profile', net.profile(HONEST, 'auditor'))

    def assert_rejected(self, transactions, verdicts):
        """A dishonest leader writes them, and they get these verdicts."""
        before = collections.Counter(self.audit()['rejected_entries'])
        self.lead(*transactions)

        def new():
            return collections.Counter(self.audit()['rejected_entries']) - before
        wait_until(lambda: new().total() >= len(verdicts), 'the ledger has them')
        self.assertEqual(new(), collections.Counter(verdicts))

    # ---- members

    def members(self):
        return net.must('member', 'list', '--profile', net.profile(HONEST, 'verifier'))

    def trust(self):
        file = net.folder / 'newest.json'
        net.must('member', 'trust', '--profile', net.profile(HONEST, 'verifier'), '--out', file)
        return file.read_text()

    def terms(self, agency):
        """As they are now."""
        file, change = net.folder / 'terms', '--suspend'
        if {a['id']: a['standing'] for a in self.members()['agencies']}[agency] == 'suspended':
            change = '--reinstate'
        net.must('member', 'propose', 'agency', agency, change, '--profile', net.profile(HONEST, 'operator'), '--out', file)
        terms = Agency(base64.b64decode(json.loads(file.read_text())['proposal'])[len(proposal(network_id, 0, 0, b'')):])
        terms.standing = MEMBER if change == '--suspend' else SUSPENDED
        return terms

    def propose(self, action, fields, network=None, version=None):
        return proposal(network or network_id, self.members()['registry_version'] if version is None else version, action, fields)

    def decide(self, proposed, *agencies, signs=None):
        return decision(proposed, {agency: net.path / agency / 'steward/steward.key' for agency in agencies}, signs)

    def change(self, agency, by, **fields):
        """The answer to a decision that changes these terms of an agency."""
        terms = self.terms(agency)
        for field, value in fields.items():
            setattr(terms, field, value)
        return self.hand_in('decision', self.decide(self.propose(CHANGE_AGENCY, terms.terms()), *by))


class GovernanceAttacks(Bed):
    def new_keys(self, *ids):
        return [(i, public_key(new_key(net.folder / f'{i}.key'))) for i in ids]

    @long_test
    def test_one_steward_changes_the_batch_keys_and_clients_of_its_agency_and_nothing_else(self):
        def renew(*new, agency=DISHONEST, **more):
            return self.change(agency, [DISHONEST], batch_keys=[*self.terms(agency).batch_keys, *new], **more)
        self.assertEqual(renew(*self.new_keys(2)), '')
        others = self.terms(HONEST)
        for more in ({'name': others.name + b'!'}, {'types': [1, 2]}, {'standing': SUSPENDED}, {'authority': others.authority}):
            self.assertIn('too_few_stewards', renew(*self.new_keys(3), **more), more)
        self.assertIn('too_few_stewards', renew(*self.new_keys(3, 4)))
        self.assertIn('too_few_stewards', renew(*self.new_keys(3), agency=HONEST))
        self.assertIn('registry_not_well_formed', renew((3, others.batch_keys[0][1])))

    @long_test
    def test_a_suspended_agency_does_nothing_alone(self):
        others = [agency for agency in AGENCIES if agency != DISHONEST]
        self.assertEqual(self.change(DISHONEST, others, standing=SUSPENDED), '')
        record = Record('Impostor')
        batch = self.issuer(DISHONEST).batch(self.sequences[DISHONEST], record)
        self.assertIn('record_type_not_allowed', self.hand_in('batch', *batch))
        self.assertIn('too_few_stewards', self.change(DISHONEST, [DISHONEST], standing=MEMBER))
        self.assertIn('too_few_stewards', self.change(DISHONEST, [DISHONEST], clients=[]))
        self.assertEqual(self.change(DISHONEST, others, standing=MEMBER), '')  # it may hand in what the others have signed

    @long_test
    def test_nobody_is_locked_out_by_a_policy(self):
        def policy(keys, *by, threshold=3, granularity=3600):
            stewards = b''.join(vec8(a.encode()) + u32(1) + keys[a] for a in sorted(keys))
            fields = u32(granularity) + bytes([1, threshold, len(keys)]) + stewards
            return self.hand_in('decision', self.decide(self.propose(CHANGE_POLICY, fields), *by))
        now = {agency: public_key(net.path / agency / 'steward/steward.key') for agency in AGENCIES}
        self.assertIn('too_few_stewards', policy({DISHONEST: now[DISHONEST]}, DISHONEST, threshold=1))
        nobodys = {agency: key for agency, (_, key) in zip(AGENCIES, self.new_keys(5, 6, 7, 8))}
        self.assertIn('too_few_new_stewards', policy({**nobodys, DISHONEST: now[DISHONEST]}, *AGENCIES))
        self.assertEqual(policy(now, *AGENCIES, granularity=1800), '')

    @long_test
    def test_a_decision_counts_in_one_network_and_once(self):
        def name():
            return {a['id']: a['name'] for a in self.members()['agencies']}[HONEST]
        terms, stewards = self.terms(HONEST), (HONEST, DISHONEST, ROBBED)
        before, terms.name = name(), b'Replayed'
        elsewhere = self.propose(CHANGE_AGENCY, terms.terms(), network=sha256(b'another network'))
        self.assertIn('wrong_network', self.hand_in('decision', self.decide(elsewhere, *stewards)))
        here = self.propose(CHANGE_AGENCY, terms.terms())
        unused = self.decide(self.propose(CHANGE_AGENCY, self.terms(ROBBED).terms().replace(b'Registrar', b'Overtaken')), *stewards)
        taken = self.decide(here, *stewards)
        self.assertEqual(self.hand_in('decision', taken), '')
        self.assertEqual(name(), 'Replayed')
        self.assertEqual(self.change(HONEST, stewards, name=before.encode()), '')

        version = self.members()['registry_version']
        self.assertEqual(self.hand_in('decision', taken), '')  # the receipt of that time
        self.assertIn(f'has version {version} by now', self.hand_in('decision', unused))
        again = self.propose(CHANGE_AGENCY, terms.terms())
        self.assertIn('bad_steward_signature', self.hand_in('decision', self.decide(again, *stewards, signs=here)))
        # A dishonest leader looks at none of this, but all others do.
        self.assert_rejected([('decision', taken), ('decision', self.decide(elsewhere, *stewards))],
                             ['other_registry_version', 'wrong_network'])
        self.assertEqual((name(), self.members()['registry_version']), (before, version))

    def test_nobody_revokes_what_another_agency_has_attested(self):
        _, own = self.publish(DISHONEST)
        _, others = self.publish(HONEST)
        ledger, thief = self.ledger(), self.issuer(DISHONEST)
        number = ledger.find(others)[1]
        foreign = thief.revocation(self.sequences[DISHONEST], number)
        self.assertIn('not_issuers_attestation', self.hand_in('status', foreign))
        forged = Issuer(network_id, HONEST, 1, thief.key_file).revocation(self.sequences[HONEST], number)
        self.assertIn('may not submit for', self.hand_in('status', forged))
        self.assert_rejected([('status', foreign), ('status', forged)], ['not_issuers_attestation', 'bad_signature'])
        self.assertEqual(self.hand_in('status', thief.revocation(self.sequences[DISHONEST], ledger.find(own)[1])), '')
        self.sequences[DISHONEST] += 1
        self.assertEqual((self.statuses()[number], self.statuses()[ledger.find(own)[1]]), (VALID, REVOKED))

    @long_test
    def test_what_a_stolen_key_signs_after_its_end_is_believed_nowhere(self):
        stolen = self.issuer(ROBBED)
        stolen.key_file = shutil.copy(stolen.key_file, net.folder / 'stolen.key')
        trust = net.folder / 'trust.json'  # of a desk without a network

        def offline(bundle, record, batch):
            trust.write_text(bundle)
            (net.folder / 'shown').write_text(record.present(self.ledger().proof(batch, self.statuses())))
            return symbolon('verify', net.folder / 'shown', '--offline', '--trust', trust).json['reason']
        early = self.publish(ROBBED)
        before = self.trust()
        self.assertEqual(offline(before, *early), 'accepted')

        net.must('member', 'renew-key', '--profile', net.profile(ROBBED, 'registrar'), '--steward', net.path / ROBBED / 'steward/steward.toml')
        record = Record('Latecomer')
        late, body = stolen.batch(self.sequences[ROBBED], record)
        self.assertIn('key_not_valid', self.hand_in('batch', late, body, ROBBED))
        attestations = self.audit()['attestations']
        self.lead(('batch', late, body))
        wait_until(lambda: self.audit()['attestations'] > attestations, 'the ledger has it')

        # Who does not know that the key has ended sees that the nodes did.
        self.assertEqual(offline(before, record, late), 'attestation_void')
        self.assertEqual(offline(self.trust(), record, late), 'key_not_valid')
        self.assertEqual(offline(before, record, late), 'key_not_valid', 'the desk has gone back to an older bundle')
        self.assertEqual(offline(before, *early), 'accepted')
        desk = net.profile(HONEST, 'verifier')
        members = desk.with_name('client.toml.members')
        members.write_text(before)
        self.assertEqual(symbolon('verify', net.folder / 'shown', '--profile', desk).json['reason'], 'accepted')
        self.assertGreater(len(json.loads(members.read_text())['membership']), len(json.loads(before).get('membership', [])))


@long_test
class RemovedNode(Bed):
    """Runs last: the network has a voter less afterwards."""

    def signs_head(self):
        self.assertEqual(self.attack('--node', net.path / REMOVED / 'node/node.toml', 'sign-head'), '')
        return f'{REMOVED}-1' in {signer['node'] for signer in self.audit()['signed_by']}

    def believed(self, record, batch, *agencies):
        """What a desk makes of a statement, and of a proof, that the nodes of these agencies have signed."""
        trust, shown = net.folder / 'trust-now.json', net.folder / 'shown'
        trust.write_text(self.trust())
        ledger, reasons = self.ledger(), set()
        signers = {NODES[agency]: net.path / agency / 'node/log.key' for agency in agencies}
        for proof in (ledger.statement(batch, HONEST, record, signers), ledger.proof(batch, self.statuses(), signers)):
            shown.write_text(record.present(proof))
            reasons.add(symbolon('verify', shown, '--offline', '--trust', trust).json['reason'])
        return reasons

    def test_nobody_counts_a_node_after_its_removal(self):
        net.kill(REMOVED)
        attested = self.publish(HONEST)
        wait_until(self.signs_head, 'its signature counts')
        self.assertTrue(self.is_elected('lead'))
        self.assertEqual(self.believed(*attested, HONEST, DISHONEST, REMOVED), {'accepted'})

        removal = self.propose(REMOVE_NODE, u64(NODES[REMOVED]))
        self.assertEqual(self.hand_in('decision', self.decide(removal, HONEST, DISHONEST, ROBBED)), '')
        wait_until(lambda: self.members()['carried_out'], 'it is removed')
        self.assertFalse(any(self.signs_head() for _ in range(3)))
        self.assertFalse(self.is_elected('lead'))
        self.assertEqual(self.believed(*attested, HONEST, DISHONEST), {'accepted'})
        self.assertEqual(self.believed(*attested, HONEST, REMOVED), {'signer_no_longer_voter'})


if __name__ == '__main__':
    unittest.main()
