"""What the vault has accepted reaches the ledger without a person. A post uses a second machine, or else soon turns amber."""
import json
import shutil
import unittest

from lookup_test import permit, zone
from mirror_test import Mirror
from network import ONE_NODE, Clock, Network, start, symbolon, wait_until, write_births
from served import Served
from web_test import open_web_port

THA, BIRTH = 'THA-DOPA', '980000000001'


class Outage(unittest.TestCase):
    def setUp(self):
        self.net = self.enterContext(Network(ONE_NODE.replace('"birth"', '"birth", "travel_document"'), up=False))
        self.clock = self.enterContext(Clock(self.net.folder / 'clock'))
        self.web = open_web_port(self.net)
        self.net.publish(THA, *write_births(self.net.folder, 1))

    def serve(self, profile, *more):
        served = Served(profile, *more)
        self.addCleanup(served.end)
        return served

    def test_a_waiting_revocation_is_shown_and_then_sent(self):
        net, office = self.net, self.net.profile(THA, 'registrar')
        paper = net.present(THA, BIRTH)

        def is_unsent():
            return net.records(THA, 'find', BIRTH).json['records'][0].get('unsent')
        net.kill(THA)
        with start('records', 'revoke', BIRTH, '--yes', '--profile', office) as revoking:
            wait_until(is_unsent, 'the vault has accepted the revocation')
            revoking.kill()
        self.clock.set(40 / 86400)
        self.assertIn('unsent_changes', symbolon('doctor', '--profile', office).out)
        served = self.serve(office)
        wait_until(lambda: 'unsent_changes' in served.ask('/ready')[1], 'the service names the fault')
        self.assertRegex(served.ask('/metrics')[1], r'\nsymbolon_office_unsent_seconds \d\d')
        net.start(THA)
        wait_until(lambda: not is_unsent(), 'the service has sent it')
        self.assertEqual(symbolon('verify', paper, '--profile', net.profile(THA, 'verifier')).json['reason'], 'revoked')

    def test_only_a_post_that_has_chosen_so_is_green_after_a_minute(self):
        net, post = self.net, self.net.profile(THA, 'verifier')
        paper = {'code': net.present(THA, BIRTH, 'birth_date', '--offline').read_text()}
        other = shutil.copytree(post.parent, post.parent.with_name('other')) / post.name
        strict, lenient = self.serve(post), self.serve(other, '--max-age', '1h')
        for served in strict, lenient:
            wait_until(lambda s=served: s.ask('/ready/verify')[0] == 200, 'the snapshot')
        net.kill(THA)
        self.clock.set(62 / 86400)

        verdict = strict.call('verify', paper)
        self.assertEqual((verdict['reason'], verdict['offline']), ('too_old', True))
        self.assertRegex(verdict['part'], r'its status is \d+ (s|min) old')
        self.assertEqual(lenient.call('verify', paper)['reason'], 'accepted')
        self.assertEqual([served.ask('/ready/verify')[0] for served in (strict, lenient)], [503, 200])

        self.assertEqual(lenient.error('verify', {**paper, 'linearizable': True})[0], 503)
        verdicts = [served.call('verify', {**paper, 'linearizable': True, 'orOffline': True}) for served in (strict, lenient)]
        self.assertEqual([(one['reason'], one['offline']) for one in verdicts], [('too_old', True), ('accepted', True)])

    def test_a_post_verifies_although_it_cannot_store_replies(self):
        permit(self.net, THA, '--budget', 'all:all:all:border:1000')
        post = self.net.profile(THA, 'verifier')
        post.with_name('client.toml.replies').mkdir()  # Even root cannot open it then, as on a read-only disk.
        served = self.serve(post)
        self.assertIn('idempotency keys have no effect', served.log.read_text())
        self.assertEqual(served.call('verify', {'code': self.net.present(THA, BIRTH).read_text()})['reason'], 'accepted')
        said = served.call('verify', {'code': zone('UNKNOWN1', state='THA')}, Idempotency_Key='a-key-for-one-passport')
        self.assertEqual(said['reason'], 'not_registered')
        self.assertIn('cannot store replies', json.dumps(said))

    def test_a_post_turns_from_its_mirror_to_its_node(self):
        net = self.net
        permit(net, THA, '--budget', 'all:all:all:border:1000')
        with Mirror(net, 'SECOND', self.web) as mirror:
            post = mirror.profile('verifier')
            wait_until(lambda: mirror.size() == net.status(THA)['head_size'], 'the mirror has caught up')
            net.kill(THA)
            config = net.path / THA / 'node/node.toml'
            config.write_text(config.read_text().replace(self.web.removeprefix('http://'), '127.0.0.1:0'))
            self.clock.set(90 / 86400)
            net.must('network', 'up', net.path)
            net.publish(THA, *write_births(net.folder, 1, first=2))
            for _ in 'the mirror is ahead of the post', 'it is behind':
                synced = symbolon('sync', '--from', mirror.web, '--profile', net.profile(THA, 'verifier'))
                self.assertIn('has stalled', synced.err)
                self.assertEqual(synced.json['attestations'], 2)
        served = self.serve(post)
        self.assertEqual(served.call('verify', {'code': zone('UNKNOWN1', state='THA')})['reason'], 'not_registered')
        wait_until(lambda: json.loads(served.ask('/ready/verify')[1])['faults'] == ['node_silent'], 'readiness shows it')


if __name__ == '__main__':
    unittest.main()
