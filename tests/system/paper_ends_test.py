"""A presentation shows the end of its paper unless the holder declines, and what may have ended is not green."""
import json
import pathlib
import unittest
from typing import Any

from check_digit import checked
from network import ONE_NODE, Network, symbolon
from notices_test import STATEMENT, VNM, Offices

THA = 'THA-DOPA'
PLAN = ONE_NODE.replace('"birth"', '"marriage", "identity_document", "travel_document"')
PERSON = {'family_name': 'Okafor', 'given_name': 'Ada', 'sex': 'F', 'birth_date': '1980-01-02', 'nationality': 'THA'}
DIVORCE = {'dissolution_date': '2020-05-05', 'dissolution_kind': 'divorce'}
DISSOLUTION = list(DIVORCE)
Record = tuple[str, dict[str, str]]


def card(number: str, **more: str) -> Record:
    issued = {'document_kind': 'national_id', 'document_number': number, 'issuing_country': 'THA', 'issue_date': '2010-01-01'}
    return 'identity_document', PERSON | issued | more


def marriage(number: str, **more: str) -> Record:
    spouses = {f'party_{n}_{name}': value for n in (1, 2) for name, value in PERSON.items()} | {'party_2_given_name': 'Ben'}
    days = {'registration_date': '2010-01-01', 'marriage_date': '2010-01-01'}
    return 'marriage', spouses | days | {'registration_number': number} | more


def travel_document(number: str, in_zone: str, **more: str) -> Record:
    fields = [checked(field) for field in (number.ljust(9, '<'), '800102', in_zone, '<' * 14)]
    zone = 'P<THAOKAFOR<<ADA'.ljust(44, '<') + '\n{}THA{}F{}{}'.format(*fields) + checked(''.join(fields))[-1]
    issued = {'document_code': 'P', 'issuing_state': 'THA', 'document_number': number, 'issue_date': '2010-01-01'}
    return 'travel_document', PERSON | issued | {'mrz': zone, 'mrz_format': 'td3'} | more


def publish(net: Any, record: Record, *flags: str) -> int:
    """Returns the attestation number."""
    kind, values = record
    form = net.folder / 'form.json'
    form.write_text(json.dumps(values))
    office = ('--profile', net.profile(THA, 'registrar'))
    added = net.must('records', 'add', form, '--type', kind, '--keep-years=100', '--yes', *flags, *office)
    return int(added['attestation_number'])


class PaperEnds(unittest.TestCase):
    net: Any
    verifier: tuple[str, pathlib.Path]
    part: pathlib.Path

    @classmethod
    def setUpClass(cls) -> None:
        cls.net = cls.enterClassContext(Network(PLAN))
        cls.verifier = ('--profile', cls.net.profile(THA, 'verifier'))
        cls.part = cls.net.folder / 'part'

    def credential(self, record: Record, *flags: str) -> pathlib.Path:
        attestation = publish(self.net, record, *flags)
        return pathlib.Path(self.net.credential(THA, '--attestation', attestation))

    def show(self, held: pathlib.Path, name: str, *flags: str) -> tuple[list[str], str]:
        """Returns the attributes that `present` has added, and the reason of a check. The holder must be warned of amber."""
        made = self.net.must('present', held, '--disclose', name, '--out', self.part, *flags)
        verdict = symbolon('verify', self.part, *self.verifier)
        self.assertEqual(made.get('validity'), verdict.json.get('validity'))
        self.assertEqual(verdict.code, 4 if 'validity' in made else 0)
        return [one for one in made['disclosed'] if one != name], verdict.json['reason']

    def report(self, credential: pathlib.Path) -> tuple[int, str]:
        done = symbolon('holder', 'report', credential, *self.verifier)
        return done.code, done.json['reason']

    def test_a_card_that_never_expires_proves_that(self) -> None:
        held = self.credential(card('C1'))
        self.assertEqual(self.show(held, 'sex'), (['expiry_date'], 'accepted'))
        self.assertEqual(self.show(held, 'expiry_date', '--withhold-end'), ([], 'accepted'))
        self.assertEqual(self.report(held), (0, 'accepted'))

    def test_an_expired_card_is_amber_unless_the_post_accepts_it(self) -> None:
        held = self.credential(card('C2', expiry_date='2020-01-01'))
        self.assertEqual(self.show(held, 'sex'), (['expiry_date'], 'record_expired'))
        self.assertEqual(self.show(held, 'sex', '--withhold-end'), ([], 'expiry_not_disclosed'))
        self.net.must('verify', self.part, '--accept-expired', *self.verifier)
        self.assertEqual(self.report(held), (4, 'record_expired'))

    def test_a_code_passes_on_only_what_it_shows(self) -> None:
        held = self.credential(marriage('M1'))
        self.assertEqual(self.report(held), (0, 'accepted'))
        self.assertEqual(self.show(held, 'marriage_date'), (DISSOLUTION, 'accepted'))
        self.assertEqual(self.show(self.part, 'marriage_date'), (DISSOLUTION, 'accepted'))
        self.assertEqual(self.show(self.part, 'marriage_date', '--withhold-end'), ([], 'end_not_disclosed'))
        self.assertEqual(self.show(self.part, 'marriage_date'), ([], 'end_not_disclosed'))

    def test_an_ended_marriage_is_amber_at_every_post(self) -> None:
        held = self.credential(marriage('M2', **DIVORCE))
        self.assertEqual(self.show(held, 'marriage_date'), (DISSOLUTION, 'marriage_ended'))
        self.assertEqual(symbolon('verify', self.part, '--accept-expired', *self.verifier).code, 4)
        self.assertEqual(self.report(held), (4, 'marriage_ended'))

    def test_a_zone_shows_the_end_only_if_it_has_the_date(self) -> None:
        held = self.credential(travel_document('P1', '450506', expiry_date='2045-05-06'))
        self.assertEqual(self.show(held, 'mrz'), ([], 'accepted'))
        self.assertEqual(self.show(held, 'sex'), (['expiry_date'], 'accepted'))
        # Only a correction by hand, or an earlier release, gives a record a date that its zone lacks.
        lifelong = publish(self.net, travel_document('P2', '<<<<<<', expiry_date='<<<<<<'))
        corrected = self.net.must('records', 'correct', '--attestation', lifelong, '--set', 'expiry_date=2020-01-01', '--yes',
                                  '--accept-doubt', 'mrz_contradicts_row', '--profile', self.net.profile(THA, 'registrar'))
        held = pathlib.Path(self.net.credential(THA, '--attestation', corrected['attestation_number']))
        self.assertEqual(self.show(held, 'mrz'), (['expiry_date'], 'record_expired'))
        self.assertEqual(self.show(held, 'mrz', '--withhold-end'), ([], 'expiry_not_disclosed'))


class Notices(Offices):
    def test_a_partner_takes_the_notice_of_a_marriage_whether_or_not_it_has_ended(self) -> None:
        self.agree(THA, VNM, '--send', 'marriage', '--country', 'VNM')
        self.agree(VNM, THA, '--receive', 'marriage')
        ends: dict[str, dict[str, str]] = {'M1': {}, 'M2': DIVORCE}
        for number, end in ends.items():
            publish(self.net, marriage(number, party_1_nationality='VNM', **end))
            self.must(THA, 'notices', 'release', number, '--to', VNM, STATEMENT, '--requested')
        self.assertEqual(self.carry(THA, VNM), ['received', 'received'])


if __name__ == '__main__':
    unittest.main()
