"""What users stored with a release opens whole, and they can go on with it: releases/*/answers.jsonl still holds."""
import pathlib
import subprocess
import unittest

from interface import RELEASES
from stored import Stored
from tour_records import BIRTHS, REGISTRAR, table
from workplace import THA, read, vault_version, write

from network import BIN, Network, write_births

# A network of one node, made by commit af9c2810, with keys that protect nothing else and certificates for ten years. It has two
# batches of five records, a revocation and a changed address. Its office has no vault.
BEFORE_VAULTS = pathlib.Path(__file__).resolve().with_name('before_vaults.tar.xz')


class StoredData(unittest.TestCase):
    def test_every_release_gets_its_own_answers(self):
        self.assertTrue(RELEASES)
        for release in RELEASES:
            differences = []
            with self.subTest(release.name), Stored(BIN, release) as stored:
                try:
                    differences.extend(stored.differences(join=True))
                except AssertionError as error:
                    differences.append(f'the later questions were not asked: {error}')
                if differences:
                    self.fail('\n' + '\n'.join(differences))
                self.check_the_nodes_have_read_their_state(pathlib.Path())
                self.check_the_vault_stays_whole_when_it_gets_large(stored)

    def test_a_network_from_before_vaults_is_read_and_continued(self):
        net = Network()
        self.addCleanup(net.__exit__)
        net.path.mkdir()
        subprocess.run(['tar', '--no-same-owner', '-C', net.path, '-xJf', BEFORE_VAULTS], check=True)
        net.must('network', 'up', net.path)
        known = net.must('status', *range(10), '--profile', net.profile(THA, 'verifier'))['statuses']
        self.assertEqual(sorted(said['status'] for said in known), ['revoked'] + ['valid'] * 9)
        # The office begins with an empty vault, and is told so.
        published = net.publish(THA, *write_births(net.folder, 5, first=11), '--revoke-lost', '--decide', 'valid', '--yes')
        self.assertEqual(published.code, 0, published.out)
        self.assertEqual(net.audit().json['attestations'], 15)
        self.check_the_nodes_have_read_their_state(net.folder)

    def check_the_nodes_have_read_their_state(self, folder):
        """A node that cannot read it makes it again from the log, and gives the same answers."""
        logs = list(folder.rglob('symbolond*.log'))
        self.assertTrue(logs)
        for log in logs:
            self.assertNotIn('made again', read(log), log)

    def check_the_vault_stays_whole_when_it_gets_large(self, stored):
        questions = [f'records find {words} {REGISTRAR}' for words in ['Jaidee', 'ใจดี', *BIRTHS.values()]]
        questions.append(f'publish {table("births_tha")} --check --correct {REGISTRAR}')
        before = [stored.ask(question).objects for question in questions]
        self.assertTrue(before[0][0]['records'])
        rows, mapping = write_births(pathlib.Path('new'), 10_000, first=1_000_000)
        # Without days of birth and personal numbers they get fewer look-up tags, which take most of the time.
        fields = read(mapping).replace('"born",', '"born", drop_below_year_if = ["place", "Somewhere"],')
        write(mapping, fields.replace('personal_number =', '# personal_number ='))
        published = stored.ask(f'publish {rows} --mapping {mapping} {REGISTRAR}')
        self.assertEqual(published.code, 0, published.out)
        self.assertEqual(vault_version(f'network/{THA}/registrar'), 3)
        self.assertEqual([stored.ask(question).objects for question in questions], before)


if __name__ == '__main__':
    unittest.main()
