"""The commands of each guide, and of some operating pages, work on a fresh training network and print what the page shows."""
import json
import unittest

from network import ROOT, SAMPLES, long_test
from opencrvs import CLIENT, SECRET, OpenCrvs
from pages import Checkout, fenced, steps
from postgres import script as postgres

GUIDES = ROOT / 'docs/guides'
START = steps(GUIDES / 'getting-started.md')[-1]
ELSEWHERE = {'getting-started': 'tests/system/readme_test.py', 'wallets': 'tests/desk/wallet_guide_test.mjs'}
NO_COMMANDS = {'text', 'toml', 'ini', 'ts', 'csv', 'json', 'mermaid'}


class Coverage(unittest.TestCase):
    def test_a_test_runs_the_commands_of_every_guide(self):
        guides = list(GUIDES.glob('*.md'))
        self.assertTrue(guides)
        for guide in guides:
            with self.subTest(guide.name):
                self.assertEqual({language for language, _ in fenced(guide)} - NO_COMMANDS, {'sh'})
                if guide.stem in ELSEWHERE:
                    self.assertIn(guide.name, (ROOT / ELSEWHERE[guide.stem]).read_text(encoding='utf-8'))
                else:
                    self.assertTrue(hasattr(Guides, 'test_' + guide.stem.replace('-', '_')), 'add it to the class Guides')


class Pages(unittest.TestCase):
    directory = GUIDES

    def setUp(self):
        self.checkout = self.enterContext(Checkout())
        self.checkout.type(*START)

    def follow(self):
        """The page that the test is named after."""
        page = steps(self.directory / (self.id().rpartition('.test_')[2].replace('_', '-') + '.md'))
        self.assertTrue(any(shown for _, shown in page), 'the page shows no output')
        self.checkout.follow(page)


@long_test
class Guides(Pages):
    test_certificates = test_check_page = test_clerks = test_desk = test_events = test_lookups = test_mapping = Pages.follow
    test_nightly = test_notices = test_offices = test_offline = test_passports = test_recovery = Pages.follow
    test_stolen_computer = test_visas = Pages.follow

    def test_refugees(self):
        self.follow()
        agency, host = (self.checkout.network.profile(name, 'registrar').parent for name in ('UNHCR-REG', 'THA-DOPA'))
        sent = {file.parent.name for file in agency.glob('notices/outbox/*/*')}
        self.assertEqual(sent, {'THA-DOPA', 'PHL-PSA', 'VNM-XNC'})  # The host state gets only the answer to its notice.
        self.checkout.type('''cd $NET/UNHCR-REG/registrar
for file in status.json $NET/death.json; do
  sed -i 's/Karim/Uddin/; s/Nasima/Joya/; s/1990/1971/; s/00020/00021/; s/D-7/D-8/' $file
done
symbolon records add status.json --type protection_status --yes
symbolon records correct 999-00000021 --set travel_document_number=R1200345 --yes    # somebody else's
symbolon records add $NET/death.json --type death --yes
{ symbolon --json notices release D-8 --to VNM-XNC || true; } | grep -q protected_person''')
        self.checkout.type('''cd $NET/UNHCR-REG/registrar
symbolon records correct 999-00000021 --set former_habitual_residence=PHL --yes
symbolon records correct 999-00000021 --set former_habitual_residence= --yes
{ symbolon --json notices release D-8 --to PHL-PSA || true; } | grep -q protected_person
symbolon records correct 999-00000020 --set nationality=XXB --yes    # It might be Viet Nam's.
{ symbolon --json notices release D-7 --to VNM-XNC || true; } | grep -q protected_person''')
        self.checkout.type('''cd $NET/THA-DOPA/registrar
symbolon notices add-partner $NET/BGD-ORG.card --agreement Convention --send death --country BGD --yes
{ symbolon --json notices release D-7 --to BGD-ORG --nobody-has-fled || true; } | grep -q protected_person
symbolon notices exchange''')
        self.assertEqual(list(host.glob('notices/outbox/BGD-ORG/*')), [])

    def test_opencrvs(self):
        """The reader has an OpenCRVS with one birth, and has written office.toml for it."""
        office = self.checkout.network.profile('BGD-ORG', 'registrar').parent
        registry = OpenCrvs(self.checkout.folder, 'http://127.0.0.1:8350')
        self.addCleanup(registry.close)
        birth = json.loads((SAMPLES / 'opencrvs_birth_events.json').read_text())[0]['actions'][1]['declaration']
        registry.trigger = lambda *_: None  # the connector does not run yet
        registry.register('BGD99R0000001', birth)
        (office / 'opencrvs.secret').write_text(SECRET + '\n')
        (office / 'opencrvs.secret').chmod(0o600)
        (office / 'office.toml').write_text(f'''[opencrvs]
auth = "{registry.url}/auth"
events = "{registry.url}/api/events"
client_id = "{CLIENT}"
client_secret_file = "opencrvs.secret"
keep_years = 100
time_zone = "Asia/Dhaka"
''')
        self.follow()


@long_test
class Operating(Pages):
    """Their ```shell blocks need root or other machines, and are not run here; see machines_test.py."""
    directory = ROOT / 'docs/operating'
    test_clients = test_governance = test_monitoring = test_replacing_a_node = Pages.follow

    def test_national(self):
        server = postgres('start', 'fsync=off')
        self.addCleanup(postgres, 'stop', server)
        self.checkout.type(f"export DATABASE='{postgres('database', server, 'vault')}'")
        self.follow()

    def test_vault_recovery(self):
        self.test_national()
        for office in '--office 1001', '':
            self.checkout.type(f'symbolon records waiting {office} > left\n[ $(grep -cE "again-|lost-|hidden" left) = 0 ]')


if __name__ == '__main__':
    unittest.main()
