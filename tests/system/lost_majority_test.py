"""Does what docs/operating/lost-majority.md says, command by command, in a network that has lost two of four nodes."""
import os
import re
import shutil
import subprocess
import unittest

from lookup_test import PASSPORT_MAPPING, permit, zone
from network import BIN, RECOMMENDED, ROOT, SAMPLES, Network, kill, running_nodes, symbolon, write_births

COMMANDS = re.findall(r'```sh\n(.*?)```', (ROOT / 'docs/operating/lost-majority.md').read_text(), re.DOTALL)
THA = 'THA-DOPA'
PLAN = RECOMMENDED.replace('["birth"]', '["birth", "travel_document"]', 1)
PASSPORT = zone('GOOD1', state='THA')


def number(i):
    return f'98{i:010}'


class LostMajority(unittest.TestCase):
    def run_page(self, *blocks):
        for commands in blocks:
            with open(self.net.folder / 'said', 'w+') as said:  # no pipe: a node may go on
                done = subprocess.run(['bash', '-eo', 'pipefail', '-c', commands], cwd=self.net.folder, stdout=said, stderr=said,
                                      check=False, env={**os.environ, 'PATH': f'{BIN}:{os.environ["PATH"]}'})
                said.seek(0)
                self.assertEqual(done.returncode, 0, commands + said.read())

    def lose(self, agency):
        self.net.kill(agency)
        for folder in (self.net.path / agency).iterdir():
            shutil.rmtree(folder)

    def on_successor(self, agency, role):
        return ['--profile', self.net.folder / 'net-2' / agency / role / 'client.toml']

    def verdicts(self, agency, rows):
        """On new papers of these rows; None where there is none."""
        folder, registrar = self.net.folder, self.on_successor(agency, 'registrar')

        def verdict(row):
            if symbolon('records', 'export', number(row), '--out', folder / 'new.credential', *registrar).code != 0:
                return None
            self.net.must('present', folder / 'new.credential', '--disclose', 'birth_date', '--out', folder / 'new')
            return symbolon('verify', folder / 'new', '--linearizable', *self.on_successor('PHL-PSA', 'verifier')).json['reason']
        return [verdict(row) for row in rows]

    def issue_passport_and_visas(self):
        net, registrar = self.net, self.net.profile(THA, 'registrar')
        registrar.write_text('status_lists = "http://127.0.0.1:9/statuslists"\n' + registrar.read_text())
        net.must('signer', 'new', '--country', 'TH', '--profile', registrar)
        permit(net, THA, '--add', 'travel_document:zone', '--budget', 'all:travel_document:zone:border:1000')
        (net.folder / 'passports.csv').write_text(f'zone,expiry\n"{PASSPORT}",{PASSPORT[66:72]}\n')
        (net.folder / 'passports.toml').write_text(PASSPORT_MAPPING)
        self.assertEqual(net.publish(THA, net.folder / 'passports.csv', net.folder / 'passports.toml').code, 0)
        self.assertEqual(net.publish_sample(THA, 'visas_vnm').code, 0)
        self.assertEqual(net.records(THA, 'certificate', 'EV2600001', '--out', net.folder / 'old-visa.pdf').code, 0)

    def check_passport_and_visa(self):
        net, post = self.net, self.on_successor('PHL-PSA', 'verifier')
        (net.folder / 'passport.txt').write_text(PASSPORT)
        net.must('records', 'certificate', 'EV2600001', '--out', net.folder / 'visa.pdf', *self.on_successor(THA, 'registrar'))
        visa = [net.folder / 'visa.pdf', '--passport', SAMPLES / 'seals/passport-other.txt', '--visa-for', 'THA']
        for paper in [net.folder / 'passport.txt'], visa:
            self.assertEqual(net.must('verify', *paper, '--linearizable', *post)['reason'], 'accepted')

    def test_what_the_page_says(self):
        self.net = net = self.enterContext(Network(PLAN))
        folder = net.folder
        (folder / 'net').symlink_to(net.path)
        (folder / 'passphrase').write_text('nobody will guess this\n')
        passphrase = ['--backup-passphrase-file', folder / 'passphrase']
        for agency in (THA, 'KEN-CRS'):
            self.assertEqual(net.publish(agency, *write_births(folder, 5)).code, 0)
        short = net.present(THA, number(1)).rename(folder / 'short')
        papers = [net.present(THA, number(row), 'birth_date', '--offline', '--profile', net.profile(THA, 'registrar'))
                  for row in range(1, 6)]
        self.issue_passport_and_visas()
        # Kenya will have only this backup.
        self.assertEqual(net.records('KEN-CRS', 'backup', '--out', folder / 'ken.backup', *passphrase).code, 0)
        net.must('export', '--profile', net.profile(THA, 'auditor'), '--out', folder / 'early-ledger')
        net.must('sync', '--profile', net.profile(THA, 'verifier'), '--out', folder / 'old-post')
        self.assertEqual(net.publish('KEN-CRS', *write_births(folder, 7)).code, 0)
        self.assertEqual(net.records('KEN-CRS', 'reissue', number(5), '--yes').code, 0)
        for agency in (THA, 'KEN-CRS'):
            for command, row in (('revoke', 2), ('suspend', 3), ('erase', 4)):
                self.assertEqual(net.records(agency, command, number(row), '--yes').code, 0)
        self.assertEqual(net.records('KEN-CRS', 'revoke', number(7), '--yes').code, 0)
        # As in nodes.md.
        self.run_page(f'cd net && symbolon node backup genesis PHL-PSA --out {folder}/phl.backup '
                      f'--passphrase-file {folder}/passphrase')

        net.kill('PHL-PSA')
        (folder / 'old-disk').mkdir()
        (net.path / 'PHL-PSA' / 'node' / 'data').rename(folder / 'old-disk' / 'data')
        self.lose('PHL-PSA')
        self.lose('UNHCR-REG')
        restore, start, export, agree, found, move, lookups, signer, verifiers = COMMANDS
        self.run_page(restore, start)
        self.assertEqual(net.publish(THA, *write_births(folder, 1, 6)).code, 0)
        late = net.present(THA, number(6)).rename(folder / 'late')

        kill([pid for pid, config in running_nodes().items() if config.is_relative_to((folder / 'phl').resolve())])
        self.run_page(export, agree, found)
        (shutil.copytree(folder / 'old-ledger', folder / 'cut') / 'head').unlink()
        self.assertIn('head is missing', symbolon('audit', '--bundle', folder / 'cut').json['error']['message'])
        self.assertEqual(len(net.must('member', 'list', *self.on_successor('PHL-PSA', 'verifier'))['agreement']), 64)

        copy, *rest = move.splitlines()
        self.run_page(copy)
        csv, mapping = write_births(folder, 7)
        for command in (['publish', csv, '--mapping', mapping], ['records', 'export', number(1), '--out', folder / 'never']):
            self.assertEqual(symbolon(*command, *self.on_successor(THA, 'registrar')).json['error']['reason'], 'other_network')
        self.run_page(*rest, lookups, signer)
        faults = symbolon('doctor', *self.on_successor(THA, 'registrar')).json['faults']
        self.assertNotIn('status_lists', [fault['topic'] for fault in faults])
        self.assertEqual(self.verdicts(THA, range(1, 7)), ['accepted', None, 'suspended', None, 'accepted', 'accepted'])
        net.must('publish', csv, '--mapping', mapping, *self.on_successor(THA, 'registrar'))
        net.must('records', 'reinstate', number(3), '--yes', *self.on_successor(THA, 'registrar'))
        self.assertEqual(self.verdicts(THA, range(1, 8)),
                         ['accepted', None, 'accepted', None, 'accepted', 'accepted', 'accepted'])

        # The numbers that were erased on the predecessor are those of other records now.
        registrar = self.on_successor(THA, 'registrar')
        for file in (folder / 'net-2' / THA / 'registrar').glob('records.vault*'):
            if file.suffix != '.erasures':
                file.unlink()
        net.must('records', 'restore', folder / 'after.backup', *passphrase, *registrar)
        self.assertEqual(self.verdicts(THA, (1, 6)), ['accepted', 'accepted'])

        kenya = self.on_successor('KEN-CRS', 'registrar')
        self.assertTrue(net.must('records', 'restore', folder / 'ken.backup', *passphrase, *kenya)['needs_reattest'])
        verifier, agreed = self.on_successor('PHL-PSA', 'verifier'), ['--agreement', folder / 'agreement.txt']
        for command in (['records', 'reattest', '--yes', *kenya], ['sync', *verifier]):
            early = [*command, '--predecessor', folder / 'early-ledger']
            self.assertEqual(symbolon(*early, *agreed).json['error']['reason'], 'before_agreed_end')
            self.assertIn('is not the agreement', symbolon(*early, '--agreement', folder / 'early-ledger' / 'checkpoint').out)
            self.assertEqual(symbolon(*early).code, 2)
        moved = net.must('records', 'reattest', '--predecessor', folder / 'old-ledger', *agreed, '--yes', *kenya)
        self.assertEqual([moved[count] for count in ('valid', 'suspended', 'undecided')], [1, 1, 3])
        waiting = {one['number']: one for one in symbolon('records', 'waiting', *kenya).json['undecided']}
        self.assertEqual([waiting[number(row)]['change'] for row in (2, 4, 5)], ['revoked', 'revoked', 'replaced'])
        net.must('records', 'reissue', '--attestation', waiting[number(5)]['attestation_number'], '--yes', *kenya)
        symbolon('publish', csv, '--mapping', mapping, '--skip-bad', *kenya)
        self.assertEqual(self.verdicts('KEN-CRS', range(1, 8)), ['accepted', None, 'suspended', None, 'accepted', None, None])
        self.assertIn('records reattest` again', symbolon('records', 'revoke', number(2), '--yes', *kenya).err)

        self.run_page(verifiers)
        net.must('sync', *verifier, '--out', folder / 'stick')
        self.assertEqual(len(net.must('sync', '--from', folder / 'stick', '--out', folder / 'post')['predecessors']), 1)
        for how in (verifier, ['--offline', '--trust', folder / 'post' / 'trust.json']):
            said = [symbolon('verify', paper, *how) for paper in papers]
            self.assertEqual([(one.json['reason'], one.code) for one in said],
                             [('former_network', 4), ('revoked', 1), ('suspended', 1), ('revoked', 1), ('former_network', 4)])
            self.assertEqual(said[0].json['status']['value'], 'valid')
            self.assertEqual(symbolon('verify', short, *how).json['answer'], 'not_checked', 'without signatures, but not forged')

        # A post that has only what it knew of the old network.
        old, new = folder / 'old-post', folder / 'new-post'
        for source in (verifier, ['--from', folder / 'stick'], ['--predecessor', folder / 'old-ledger', *agreed]):
            self.assertIn(f'sync --predecessor {old} --out NEW', symbolon('sync', *source, '--out', old).json['error']['message'])
        net.must('sync', *self.on_successor(THA, 'verifier'), '--out', new)
        self.assertFalse(net.must('sync', '--predecessor', old, '--out', new)['is_agreed_end'])
        self.assertEqual(symbolon('verify', papers[0], '--offline', '--trust', new / 'trust.json').json['reason'],
                         'former_network')
        net.must('sync', '--predecessor', old, *self.on_successor(THA, 'verifier'))
        self.assertEqual(symbolon('verify', late, *self.on_successor(THA, 'verifier')).json['answer'], 'not_checked')

        self.check_passport_and_visa()


if __name__ == '__main__':
    unittest.main()
