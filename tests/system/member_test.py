"""Members change by decisions of the stewards, through the command line alone: a node is added, takes over its agency's
vote, the old one goes; and whoever checks, offline too, believes the new one by the decisions. Agencies come and go, too."""
import json
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from network import THREE_NODES, WAIT, Network, start, symbolon, wait_until, write_births

PLAN = THREE_NODES + '\n'


class Members(unittest.TestCase):
    def setUp(self):
        self.network = Network(PLAN)
        self.network.__enter__()
        self.addCleanup(self.network.__exit__)

    def operator(self, agency='PHL-PSA'):
        return self.network.profile(agency, 'operator')

    def propose(self, *what, name='change'):
        file = self.network.folder / f'{name}.proposal'
        self.network.must('member', 'propose', *what, '--profile', self.operator(), '--out', file)
        return file

    def sign(self, file, *agencies, network=None):
        """Each on a machine that has nothing but a copy of the steward's folder."""
        for agency in agencies:
            with tempfile.TemporaryDirectory() as machine:
                steward = shutil.copytree((network or self.network).path / agency / 'steward', f'{machine}/steward')
                self.network.must('member', 'sign', file, '--yes', '--steward', f'{steward}/steward.toml')

    def decide(self, *what):
        file = self.propose(*what)
        self.sign(file, 'THA-DOPA', 'UNHCR-REG')
        self.network.must('member', 'submit', file, '--profile', self.operator())
        self.network.settle()

    def members(self):
        listed = self.network.must('member', 'list', '--profile', self.operator())
        return {n['name']: (n['decided'], n['in_force']) for n in listed['nodes']}, listed

    def test_a_voter_is_replaced_and_the_new_node_is_believed(self):
        net = self.network
        self.assertEqual(net.publish_sample('THA-DOPA', 'births_tha').code, 0)

        made = net.must('network', 'add-node', net.path, '--agency', 'THA-DOPA')
        self.assertEqual((made['number'], made['name']), (4, 'THA-DOPA-2'))
        net.must('network', 'up', net.path)
        status = net.status('THA-DOPA', made['request'])
        self.assertEqual(status['kind'], 'joining')

        # One of two stewards is too few; the file says what it is about.
        file = self.propose('add-node', '--request', made['request'])
        self.assertIn('add node 4 THA-DOPA-2 of THA-DOPA as voter', json.loads(pathlib.Path(file).read_text())['says'])
        for missing in ('2 more stewards', '1 more steward'):
            refused = symbolon('member', 'submit', file, '--profile', self.operator())
            self.assertEqual(refused.code, 2)
            self.assertIn(f'{missing} must sign', refused.out)
            self.sign(file, 'THA-DOPA')
        # Not everybody hands decisions in.
        self.sign(file, 'PHL-PSA')
        self.assertEqual(symbolon('member', 'submit', file, '--profile', net.profile('PHL-PSA', 'verifier')).code, 3)

        done = net.must('member', 'submit', file, '--profile', self.operator())
        self.assertTrue(done['carried_out'])
        self.assertFalse(done['existing'])
        again = net.must('member', 'submit', file, '--profile', self.operator())
        self.assertTrue(again['existing'])
        self.assertEqual(again['entry_index'], done['entry_index'])
        members, listed = self.members()
        self.assertEqual(members['THA-DOPA-2'], ('voter', 'voter'))
        self.assertEqual(members['THA-DOPA-1'], ('learner', 'learner'))
        self.assertTrue(listed['carried_out'])

        self.decide('remove', 'THA-DOPA-1')
        members, _ = self.members()
        self.assertEqual(members['THA-DOPA-1'], ('removed', 'none'))
        of = {role: net.profile('THA-DOPA', role) for role in ('registrar', 'verifier', 'auditor', 'operator')}
        wait_until(lambda: net.status('THA-DOPA', 'THA-DOPA-1')['kind'] == 'removed',
                   'the old node knows that it is removed')

        # The agency's clients are told to ask another node. They learn of the new one, and ask that from then on.
        first = symbolon('member', 'list', '--profile', of['verifier'])
        self.assertEqual(first.code, 0, first.out)
        self.assertEqual(first.err, 'THA-DOPA-1 was removed from the network: asking PHL-PSA-1\n')
        net.kill('THA-DOPA')
        self.assertEqual(symbolon('member', 'list', '--profile', of['verifier']).err, '')
        audit = symbolon('audit', '--profile', of['auditor'])
        self.assertEqual(audit.err, 'THA-DOPA-1 cannot answer now: asking PHL-PSA-1\n')
        self.assertEqual(audit.json['attestations'], 40)
        credential = net.credential('THA-DOPA', '910-2567-00002')
        presentation = net.folder / 'presentation'
        net.must('present', credential, '--disclose', 'birth_date', '--out', presentation)
        verified = net.must('verify', presentation, '--profile', of['verifier'])
        self.assertTrue(verified['verified'])
        net.must('member', 'list', '--profile', of['operator'])
        wait_until(lambda: net.status('THA-DOPA')['voters_reachable'] == 3, 'the new node hears all voters')
        status = net.status('THA-DOPA')
        self.assertEqual((status['kind'], status['voters']), ('voter', 3))

        # Offline, with a bundle of today; the genesis alone does not know the node.
        seen = net.folder / 'seen'
        net.must('export', '--profile', of['auditor'], '--out', seen)
        trust = net.folder / 'trust.json'
        issuers = net.folder / 'issuers'
        net.must('member', 'trust', '--profile', self.operator(), '--out', trust, '--list', issuers)
        for agency in ('THA-DOPA', 'PHL-PSA'):  # any program can check by the list whom an agency has certified
            subprocess.run(['openssl', 'verify', '-CAfile', f'{issuers}.pem', net.path / agency / 'registrar/tls.crt'],
                           check=True)
            self.assertIn(f'"iss": "{agency}"', pathlib.Path(f'{issuers}.json').read_text(encoding='utf-8'))
        self.assertEqual(symbolon('audit', '--bundle', seen, '--trust', trust).code, 0)
        (seen / 'membership').unlink()
        self.assertGreater(symbolon('audit', '--bundle', seen, '--trust', net.path / 'trust.json').code, 0)

    def test_what_waits_is_withdrawn(self):
        net = self.network
        made = net.must('network', 'add-node', net.path, '--agency', 'UNHCR-REG', '--name', 'UNHCR-BACKUP')
        file = self.propose('add-node', '--request', made['request'])
        self.sign(file, 'THA-DOPA', 'PHL-PSA')
        waits = symbolon('member', 'submit', file, '--profile', self.operator(), '--timeout', '2')  # it never runs
        self.assertEqual(waits.code, 1, waits.out)
        self.assertFalse(waits.json['carried_out'])
        self.decide('withdraw')
        members, listed = self.members()
        self.assertTrue(listed['carried_out'])
        self.assertEqual(members['UNHCR-REG-1'], ('voter', 'voter'))
        self.decide('demote', '2')
        members, _ = self.members()
        self.assertEqual(members['PHL-PSA-1'], ('learner', 'learner'))


    def test_a_registrars_folder_is_copied(self):
        """What docs/operating/runbooks.md says under "A stolen key", step by step."""
        net, office = self.network, self.network.path / 'THA-DOPA'
        registrar, steward = office / 'registrar/client.toml', office / 'steward/steward.toml'
        table = write_births(net.folder, 3)
        desk = net.profile('PHL-PSA', 'verifier')

        def publish(profile, *more):
            return symbolon('publish', table[0], '--mapping', table[1], '--profile', profile, *more)

        def answers():
            return [symbolon('verify', paper, '--linearizable', '--profile', desk).json['reason'] for paper in papers]

        self.assertEqual(publish(registrar).code, 0)
        papers = [net.present('THA-DOPA', f'98{i:010}') for i in (1, 2, 3)]
        thief = office / 'stolen/client.toml'
        older = registrar.read_text()
        shutil.copytree(registrar.parent, thief.parent)
        net.must('records', 'revoke', f'98{1:010}', '--yes', '--profile', thief)
        net.must('records', 'suspend', f'98{2:010}', '--yes', '--profile', thief)
        table = write_births(net.folder, 4)
        self.assertEqual(publish(thief, '--again', '--yes').json['attested'], 2)

        # The thief follows the first renewal. The second one ends what he has, though this clerk's profile names an older key.
        renew = ('member', 'renew-key', '--profile', registrar, '--steward', steward)
        self.assertEqual(net.must(*renew)['old_keys'], [1])
        shutil.copy(registrar.with_name('batch-2.key'), thief.parent)
        net.must('records', 'suspend', f'98{3:010}', '--yes', '--profile', thief)
        registrar.write_text(older)
        self.assertEqual(net.must(*renew)['old_keys'], [2])
        self.assertIn('key_not_valid', symbolon('records', 'reinstate', f'98{3:010}', '--yes', '--profile', thief).out)

        # Another client takes over, with the newest key. The old one hands the decision in, and is let in no more.
        registrar.write_text(older)
        made = pathlib.Path(net.must('network', 'add-key', net.path, '--agency', 'THA-DOPA', '--role', 'registrar')['directory'])
        proposal = net.folder / 'replace.proposal'
        net.must('member', 'propose', 'agency', 'THA-DOPA', '--add-client', f'registrar={made}/tls.crt',
                 '--remove-client', registrar.with_name('tls.crt'), '--profile', registrar, '--out', proposal)
        self.sign(proposal, 'THA-DOPA')
        self.assertTrue(net.must('member', 'submit', proposal, '--profile', registrar)['carried_out'])
        self.assertIn('not registered', publish(thief).out)
        registrar = made / 'client.toml'
        self.assertIn('id = 3\n', registrar.read_text())

        # The new profile has never asked who the members are.
        registrar.with_name('client.toml.members').unlink(missing_ok=True)
        found = publish(registrar).json['error']['message']
        self.assertIn('not in your vault: 2 attestations (3 to 4)', found)
        self.assertEqual([found.count(status) for status in ('is revoked', 'is suspended')], [1, 2])
        self.assertIn('--yes', publish(registrar, '--revoke-lost').json['error']['message'])
        self.assertEqual(publish(registrar, '--revoke-lost', '--yes').json['attested'], 1)
        for i in (2, 3):
            net.must('records', 'reinstate', f'98{i:010}', '--yes', '--profile', registrar)
        self.assertEqual(answers(), ['revoked', 'accepted', 'accepted'])
        net.must('records', 'reissue', f'98{1:010}', '--yes', '--profile', registrar)
        # The thief has a copy of the vault, too.
        reissue = ('records', 'reissue', '--all', '--yes', '--profile', registrar)
        self.assertEqual([net.must(*reissue)['reissued'] for _ in range(2)], [2, 0])
        self.assertEqual(answers(), ['revoked', 'replaced', 'replaced'])
        statuses = net.must('status', *range(9), '--linearizable', '--profile', registrar)['statuses']
        self.assertEqual([s['status'] for s in statuses], ['revoked'] * 5 + ['valid'] * 4)

    def test_an_agency_joins_renews_its_key_is_suspended_and_leaves(self):
        net = self.network
        kenya = Network()  # its own folder, which begins with the genesis and nothing else
        self.addCleanup(kenya.__exit__)
        kenya.path.mkdir()
        shutil.copy(net.path / 'genesis', kenya.path)
        made = kenya.must('network', 'add-agency', kenya.path, '--id', 'KEN-CRS', '--name', 'Civil Registration Services',
                          '--issues', 'birth,death')
        registrar, steward = kenya.profile('KEN-CRS', 'registrar'), kenya.path / 'KEN-CRS' / 'steward' / 'steward.toml'
        published = 0

        def publish(*more):
            nonlocal published
            published += 1
            return kenya.publish('KEN-CRS', *write_births(net.folder, 1, published), *more)

        def standing():
            return {a['id']: a['standing'] for a in self.members()[1]['agencies']}['KEN-CRS']

        self.assertGreater(publish().code, 0)  # nobody knows it yet
        self.decide('agency', 'KEN-CRS', '--request', made['request'])
        self.assertEqual(publish().code, 0)
        presentation = kenya.present('KEN-CRS', f'98{published:010}')

        # Its steward has a say from now on, and alone is enough to replace a key.
        self.decide('policy', '--add-steward', steward.with_suffix('.json'))
        before = registrar.read_text()
        net.must('member', 'renew-key', '--profile', registrar, '--steward', steward)
        net.settle()
        # Whoever began before the decision, and knows nothing of it, ends with the new key.
        registrar.write_text(before)
        pathlib.Path(f'{registrar}.members').unlink()
        self.assertEqual(publish().code, 0)

        self.decide('agency', 'KEN-CRS', '--suspend')
        self.assertEqual(standing(), 'suspended')
        self.assertGreater(publish().code, 0)
        self.decide('agency', 'KEN-CRS', '--reinstate')
        self.assertEqual(publish().code, 0)

        # Its node is in no genesis, and neither is the authority that certifies it.
        node = kenya.must('network', 'add-node', kenya.path, '--agency', 'KEN-CRS')
        self.sign(node['proposal'], 'THA-DOPA')
        self.sign(node['proposal'], 'KEN-CRS', network=kenya)
        submitted = start('member', 'submit', node['proposal'], '--profile', self.operator())
        kenya.must('network', 'up', kenya.path)
        self.assertEqual(submitted.wait(WAIT), 0)
        submitted.communicate()
        net.settle()
        self.assertEqual(self.members()[0]['KEN-CRS-1'], ('voter', 'voter'))
        kenya.must('member', 'list', '--profile', kenya.profile('KEN-CRS', 'operator'))  # learns of the node
        wait_until(lambda: kenya.status('KEN-CRS').get('node') == 'KEN-CRS-1', 'the new node answers its operator')

        refused = symbolon('member', 'propose', 'remove-agency', 'KEN-CRS', '--profile', self.operator(), '--out', 'p')
        self.assertIn('still has nodes', refused.out)
        self.decide('remove', 'KEN-CRS-1')
        self.decide('remove-agency', 'KEN-CRS')
        self.assertEqual(standing(), 'former')
        self.assertGreater(publish().code, 0)
        checked = symbolon('verify', presentation, '--accept-expired', '--profile', net.profile('PHL-PSA', 'verifier'))
        self.assertEqual((checked.code, checked.json['reason'], checked.json['issuer_has_left']), (4, 'issuer_has_left', True))


if __name__ == '__main__':
    unittest.main()
