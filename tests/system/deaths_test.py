"""The options with which a clerk searches from a death and ends a protection, and a notice that outlasts its network."""
import hashlib
import json
import shutil
import unittest

from network import Network
from notices_test import PLAN, STATEMENT, THA, VNM, Offices


class Deaths(Offices):
    @classmethod
    def setUpClass(cls):
        cls.net = cls.enterClassContext(Network(PLAN))
        cls().agree(THA, VNM, '--send=death', '--country=VNM')
        cls().agree(VNM, THA, '--receive=death')

    def setUp(self):
        pass

    def waits(self, number, *more):
        notices = self.must(VNM, 'notices', 'list', '--all', *more)['notices']
        return next(one['waits'] for one in notices if one['attributes']['registration_number'] == number)

    def confirm_by_hand(self, shown):
        self.must(VNM, 'notices', 'confirm', shown['notice'], '--attestation', shown['records'][0]['attestation_number'], '--yes',
                  '--by-hand')

    def test_a_clerk_can_search_from_any_death(self):
        self.add(VNM, 'birth', 'B1', family_name='Sombat', given_name='Lek')
        self.add(VNM, 'death', 'D1', family_name='Wongsa', given_name='Noi')
        shown = self.must(VNM, 'notices', 'show', '--death=D1', '--search=Sombat')
        self.assertEqual((shown['waits'], [one['number'] for one in shown['records']]), (False, ['B1']))
        self.confirm_by_hand(shown)
        self.assertFalse(self.waits('D1', '--again'))
        self.add(VNM, 'protection_status', 'R1', family_name='Sombat', given_name='Lek')
        self.assertTrue(self.waits('D1'))
        self.assertEqual({one['number'] for one in self.must(VNM, 'notices', 'show', '--death=D1')['records']}, {'B1', 'R1'})

    def test_a_death_leaves_on_a_stick_once_the_protection_is_erased(self):
        person = {'family_name': 'Luong', 'given_name': 'Bich', 'birth_date': '1985-04-17'}
        incomplete = self.net.folder / 'status.json'
        incomplete.write_text(json.dumps(person))
        self.add(THA, 'death', 'D2', **person)
        self.assertEqual(self.office(THA, 'records', 'add', incomplete, '--type=protection_status', '--keep-years=9').code, 2)
        self.assertEqual(self.release('D2', STATEMENT).json['error']['reason'], 'protected_person')
        self.must(THA, 'notices', 'erase-protection', 'Luong', '--yes')
        self.assertEqual(self.release('D2', STATEMENT).code, 0)
        self.must(THA, 'notices', 'exchange', '--folder', self.net.folder / 'stick')
        self.assertEqual(len(list((self.net.folder / 'stick').rglob('*.notice'))), 1)

    def test_a_waiting_notice_follows_to_a_successor_network(self):
        self.add(VNM, 'birth', 'B3')
        self.add(THA, 'death', 'D3')
        self.assertEqual(self.release('D3', STATEMENT).code, 0)
        self.carry(THA, VNM)
        self.carry(VNM, THA)
        notice = max(notice for notice, _ in self.waiting())
        ledger, agreement = self.net.folder / 'ledger', self.net.folder / 'agreement'
        self.net.must('export', '--profile', self.net.profile(THA, 'auditor'), '--out', ledger)
        shutil.copy(ledger / 'checkpoint', agreement)
        plan = f'agreement = "{hashlib.sha256(agreement.read_bytes()).hexdigest()}"\n' + PLAN.replace('notices.', 'next.')
        old, self.net = self.net, self.enterContext(Network(plan))
        for agency in (THA, VNM):
            for file in old.profile(agency, 'registrar').parent.glob('records.vault*'):
                shutil.copy(file, self.folder(agency).parent)
            self.must(agency, 'records', 'reattest', '--predecessor', ledger, '--agreement', agreement, '--yes')
        self.assertNotIn('D3', [one['number'] for one in self.must(THA, 'notices', 'list')['dispatches']])
        shown = self.must(VNM, 'notices', 'show', notice)
        self.assertEqual((shown['attributes']['registration_number'], shown['state'], shown['waits']), ('D3', 'replaced', True))
        self.confirm_by_hand(shown)


if __name__ == '__main__':
    unittest.main()
