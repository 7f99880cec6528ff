"""One paper gets one verdict, wherever it is shown."""
import itertools
import json
import pathlib
import subprocess
import unittest

from desk_scans_test import Desk
from lookup_test import permit
from network import BIN, ONE_NODE, Network, symbolon, wait_until
from served import Served
from service_test import CODE_ONLY, birth, passport
from web_test import free_port

THA = 'THA-DOPA'
PLAN = ONE_NODE.replace('"birth"', '"birth", "marriage", "identity_document", "travel_document"').replace(
    'one.symbolon', 'training.symbolon'
)

# The reason and the validity: online; at an offline post and on the public page, where they differ.
TABLE = {
    'valid': ['accepted'],
    'suspended': ['suspended'],
    'suspended, then corrected': ['suspended'],
    'old paper of a correction': ['replaced', 'revoked', 'revoked'],  # a snapshot has no successors
    'old paper of a correction that was revoked': ['replaced', 'revoked', 'revoked'],
    'revoked': ['revoked'],
    'erased': ['revoked'],
    'card': ['accepted'],
    'card that never expires': ['accepted'],
    'expired card': ['record_expired expired'],
    'expired card, without the date': ['expiry_not_disclosed expiry_not_disclosed'],
    'expired and revoked card': ['revoked expired'],
    'expired passport, disclosing only its zone': ['record_expired expired'],
    'marriage': ['accepted'],
    'ended marriage': ['marriage_ended ended'],
    'ended marriage, without its end': ['end_not_disclosed end_not_disclosed'],
    'of another network': ['not_this_record', 'bad_head_signature', 'bad_head_signature'],
    # The public page reads no documents and zones, and no office can be asked offline.
    'seal of a marriage': ['accepted', 'accepted', 'not_supported'],
    'seal of an ended marriage': ['marriage_ended ended', 'marriage_ended ended', 'not_supported'],
    'SD-JWT of a marriage': ['accepted', 'accepted', 'not_supported'],
    'SD-JWT of an ended marriage, without disclosures': ['marriage_ended ended', 'marriage_ended ended', 'not_supported'],
    'SD-JWT': ['accepted', 'accepted', 'not_supported'],
    'SD-JWT, revoked since': ['revoked', 'revoked', 'not_supported'],
    'seal, suspended since': ['suspended', 'suspended', 'not_supported'],
    'expired zone': ['passport_expired expired', 'office_not_asked expired', 'not_supported'],
    'zone that one of two offices has revoked': ['offices_disagree', 'office_not_asked', 'not_supported'],
    'zone whose duplicate was ended': ['accepted', 'office_not_asked', 'not_supported'],
}


def card(number, **more):
    return {
        'type': 'identity_document',
        'attributes': {
            'document_number': number,
            'document_kind': 'national_id',
            'issuing_country': 'THA',
            'issue_date': '2010-01-01',
            'family_name': 'Doe',
            'sex': 'F',
            **more,
        },
    }


def marriage(number, **more):
    return {
        'type': 'marriage',
        'attributes': {
            'registration_number': number,
            'registration_date': '2010-01-01',
            'marriage_date': '2010-01-01',
            'party_1_family_name': 'Doe',
            'party_1_sex': 'F',
            'party_2_family_name': 'Roe',
            'party_2_sex': 'M',
            **more,
        },
    }


def lines_of(*command, typed=None):
    return [
        json.loads(line)
        for line in subprocess.run(command, input=typed, stdout=subprocess.PIPE, text=True, check=False).stdout.splitlines()
    ]


class Papers(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.net = net = self.enterContext(Network(PLAN, up=False))
        web = f'127.0.0.1:{free_port()}'
        with open(net.path / THA / 'node/node.toml', 'a', encoding='utf-8') as config:
            config.write(f'\n[http]\nlisten = "{web}"\n')
        self.registrar, self.verifier = net.profile(THA, 'registrar'), net.profile(THA, 'verifier')
        self.registrar.write_text(f'status_lists = "http://{web}/statuslists"\n' + self.registrar.read_text())
        net.must('network', 'up', net.path)
        net.must('signer', 'new', '--profile', self.registrar, '--country', 'TH')
        self.office = self.serve(self.registrar)
        self.files = (net.folder / f'paper-{i}' for i in itertools.count())

    def serve(self, profile, *more):
        served = Served(profile, *more)
        self.addCleanup(served.end)
        return served

    def code(self, record, office=None):
        return (office or self.office).call('publish', {'record': record, 'certificate': CODE_ONLY})['code']

    def do(self, *command):
        return self.net.must('records', *command, '--yes', '--profile', self.registrar)

    def document(self, number, form):
        file = next(self.files)
        self.net.must('records', 'export', number, '--as', form, '--out', file, '--profile', self.registrar)
        return file.read_text()

    def part(self, number, attributes):
        return self.net.present(THA, number, attributes, '--offline', '--withhold-end').read_text().strip()

    def file(self, text):
        file = next(self.files)
        file.write_text(text)
        return file

    def births(self):
        papers = {
            name: self.code(birth(i))
            for i, name in enumerate(['valid', 'suspended', 'old paper of a correction', 'revoked', 'erased'])
        }
        papers |= {
            'SD-JWT': self.document('77-0', 'sd-jwt'),
            'seal, suspended since': self.document('77-1', 'vds-nc'),
            'SD-JWT, revoked since': self.document('77-3', 'sd-jwt'),
        }
        papers['old paper of a correction that was revoked'] = self.code(birth(5))
        for change in 'suspend 77-1', 'suspend 77-2', 'correct 77-2 --set sex=M', 'revoke 77-3', 'erase 77-4':
            self.do(*change.split())
        self.do('correct', '77-5', '--set', 'sex=M')
        self.do('revoke', '77-5', '--ground', 'fraud')
        with Network(PLAN) as other:
            papers['of another network'] = self.code(birth(0), self.serve(other.profile(THA, 'registrar')))
        return papers | {'suspended, then corrected': self.part('77-2', 'sex')}

    def papers_that_end(self):
        papers = {
            'card': self.code(card('C1', expiry_date='2099-01-01')),
            'card that never expires': self.code(card('C2')),
            'expired card': self.code(card('C3', expiry_date='2020-01-01')),
            'expired card, without the date': self.part('C3', 'sex'),
            'expired and revoked card': self.code(card('C4', expiry_date='2020-01-01')),
            'marriage': self.code(marriage('M1')),
            'seal of a marriage': self.document('M1', 'vds-nc'),
            'ended marriage': self.code(marriage('M2', dissolution_date='2020-05-05', dissolution_kind='divorce')),
            'ended marriage, without its end': self.part('M2', 'marriage_date'),
            'seal of an ended marriage': self.document('M2', 'vds-nc'),
            'SD-JWT of a marriage': self.document('M1', 'sd-jwt'),
            'SD-JWT of an ended marriage, without disclosures': self.document('M2', 'sd-jwt').split('~')[0] + '~',
        }
        self.do('revoke', 'C4')
        return papers

    def zones(self):
        permit(self.net, THA, '--budget', 'all:travel_document:all:border:100')
        south = self.serve(
            pathlib.Path(self.net.must('network', 'add-office', self.net.path, '--agency', THA, '--name', 'South')['profile'])
        )
        records = {
            'expired zone': passport('P1', -2),
            'zone that one of two offices has revoked': passport('P2'),
            'zone whose duplicate was ended': passport('P3'),
        }
        for record in records.values():
            self.code(record)
            copy = south.call('publish', {'record': record, 'certificate': CODE_ONLY})
        self.do('revoke', 'P2', '--ground', 'lost')
        self.do('revoke', 'P3', '--survivor', copy['attestationNumber'])
        papers = {name: record['attributes']['mrz'] for name, record in records.items()}
        return papers | {'expired passport, disclosing only its zone': self.part('P1', 'mrz')}

    def test_all_interfaces_agree(self):
        papers = self.births() | self.papers_that_end() | self.zones()
        texts, online = [papers[name] for name in TABLE], ('--profile', self.verifier)
        stick, post = self.net.folder / 'stick', self.net.folder / 'post'
        self.net.must('sync', *online, '--out', stick)
        self.net.must('sync', '--from', stick, '--out', post)
        desk, border = Desk(self.verifier), self.serve(self.verifier)
        self.addCleanup(desk.close)
        scanner, typed = (BIN / 'symbolon', '--json', 'verify', '-'), '\n'.join(texts) + '\n'
        commands = {name: symbolon('verify', self.file(papers[name]), *online) for name in TABLE}
        for front, column, verdicts in [
            ('command', 0, [done.json for done in commands.values()]),
            ('scanner', 0, lines_of(*scanner, *online, typed=typed)),
            ('desk', 0, [desk.verdict(text) for text in texts]),
            ('service', 0, [border.call('verify', {'code': text}) for text in texts]),
            ('library', 0, lines_of(BIN / 'library-front', self.verifier, *texts)),
            ('offline post', 1, lines_of(*scanner, '--offline', '--trust', post / 'trust.json', typed=typed)),
            ('public page', 2, lines_of('node', pathlib.Path(__file__).with_name('page_front.mjs'), post, *texts)),
        ]:
            with self.subTest(front):
                self.assertEqual(
                    {name: f'{one["reason"]} {one.get("validity", "")}'.strip() for name, one in zip(TABLE, verdicts)},
                    {name: row[column % len(row)] for name, row in TABLE.items()},
                )
                self.assertTrue(all(one['training'] for one in verdicts))
                self.assertIn('altered, or of another network', verdicts[list(TABLE).index('of another network')]['sentence'])

        for name in 'valid', 'revoked', 'expired zone', 'seal of a marriage':
            scanned = f'\x02]Q1{papers[name]}\t\x03'.swapcase()
            self.assertEqual(border.call('verify', {'code': scanned})['reason'], commands[name].json['reason'])
        german = papers['valid'].translate(str.maketrans('YZ:-/*+', 'ZYÖß-(`'))
        self.assertIn('keyboard layout', json.dumps(border.call('verify', {'code': german})))

        disputed = commands['zone that one of two offices has revoked']
        self.assertEqual(
            (disputed.code, [one['status'] for one in disputed.json['passport']['records']]), (4, ['valid', 'revoked'])
        )
        self.assertEqual(
            (commands['expired card'].code, commands['expired card'].json['attributes']['expiry_date']), (4, '2020-01-01')
        )
        self.assertEqual(commands['old paper of a correction'].json['successor']['status'], 'suspended')
        revoked_since = papers['old paper of a correction that was revoked']
        self.assertEqual(border.call('verify', {'code': revoked_since})['successorStatus'], 'STATUS_REVOKED')
        listed = self.net.folder / 'passengers.csv'
        listed.write_text('Name,Passport number,Issuing state\nDOE JANE,P2,THA\n')
        self.assertIn('Two offices disagree', symbolon('travellers', listed, '--yes', *online).out)
        offline = ('--offline', '--trust', post / 'trust.json')
        for name, flags, headline in [
            ('old paper of a correction that was revoked', online, 'that one is revoked'),
            ('old paper of a correction', offline, 'revoked or replaced'),
            ('expired card', online, 'GENUINE, BUT EXPIRED'),
            ('expired card', [*online, '--accept-expired'], 'VERIFIED, but EXPIRED'),
            ('ended marriage', online, 'HAS ENDED'),
            ('expired card, without the date', online, 'not show when it expires'),
        ]:
            said = subprocess.run(
                [BIN / 'symbolon', 'verify', self.file(papers[name]), *flags],
                capture_output=True,
                text=True,
                check=False,
            )
            self.assertIn(headline, said.stdout.splitlines()[0])
        self.do('revoke', '77-0')
        self.assertEqual(symbolon('verify', self.file(papers['SD-JWT']), '--linearizable', *online).json['reason'], 'revoked')

    def test_an_open_scanner_learns_that_an_issuer_is_suspended(self):
        self.code(birth(1))
        document = self.document('77-1', 'sd-jwt')
        scanner = self.enterContext(
            subprocess.Popen(
                [BIN / 'symbolon', '--json', 'verify', '-', '--profile', self.verifier],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            )
        )

        def scan():
            print(document, file=scanner.stdin, flush=True)
            return json.loads(scanner.stdout.readline())['reason']

        self.assertEqual(scan(), 'accepted')
        operator, proposal = ('--profile', self.net.profile(THA, 'operator')), next(self.files)
        self.net.must('member', 'propose', 'agency', THA, '--suspend', '--out', proposal, *operator)
        self.net.must('member', 'sign', proposal, '--yes', '--steward', self.net.path / THA / 'steward/steward.toml')
        self.net.must('member', 'submit', proposal, *operator)
        wait_until(lambda: scan() != 'accepted', 'the scanner to refuse')


if __name__ == '__main__':
    unittest.main()
