"""Runs the checks of checks_plan.py at another state's post, in a network of three voters."""
import contextlib
import os
import pathlib
import shlex
import subprocess
import time

from checks_papers import CHALLENGE, FOLDER, Front, Issuer
from checks_plan import CIVIL, PICTURES, Record
from register import NETWORK, OFFICE, Row
from tour import own_addresses
from trial import Trial
from wallet import Wallet
from workplace import PHL, THA, TOKEN, VOTERS, fetch, profile, read, steward, write

from network import SAMPLES, Clock, Result, wait_until

POST, STICK = profile(PHL, 'verifier', NETWORK), f'{NETWORK}/stick'
OFFLINE, OR_OFFLINE = f'--offline --trust {STICK}/trust.json', f'--or-offline {STICK}/trust.json {POST}'
LATER_BIRTHS = [Record('birth', row, 'valid', False, row) for row in (Row('B1', 'Moyo'), Row('B2', 'Dube'))]
# {way: (its options, the days by which the post's clock is ahead)}
WAYS = {'online': (POST, 0), 'linearizable': (f'--linearizable {POST}', 0), 'or offline': (OR_OFFLINE, 0),
        'by snapshot': (f'--by-snapshot {OR_OFFLINE}', 0), 'offline': (OFFLINE, 0),
        'trust only': (f'--offline --trust {NETWORK}/trust.json', 0), 'offline later': (OFFLINE, 2),
        'offline much later': (OFFLINE, 45), 'offline earlier': (OFFLINE, -1)}


class Post(Trial):
    """The copy's `papers` has the file of each paper."""

    def before_upgrade(self):
        self.issuer.make_chip_keys()
        for record in self.plan.records:
            self.issuer.publish(record)
        with self.wallet_front():
            self.issue(is_new=False)
        self.change(changes_late=False)
        self.must(f'member trust --out {NETWORK}/trust.json {POST}')
        self.sync(LATER_BIRTHS[0])

    def after_upgrade(self):
        self.change(changes_late=True)
        self.issue(is_new=True)
        self.must(f'signer lists {OFFICE}')
        self.settle(NETWORK)
        changes = {'after its sync': lambda: self.sync(LATER_BIRTHS[1]),
                   'without its node': lambda: self.kill_nodes(f'{NETWORK}/{PHL}'),
                   'without any node': lambda: self.kill_nodes(NETWORK)}
        with self.wallet_front():
            for situation, checks in self.plan.checks.items():
                changes.get(situation, lambda: None)()
                for check in checks:
                    self.check(check)

    def found(self):
        addresses = own_addresses()
        self.issuer = Issuer(self, Front(addresses[-1]))
        issues = ', '.join(f'"{kind}"' for kind in (*CIVIL, 'travel_document'))
        write('network.toml', 'origin = "checks.symbolon.example"\n' + ''.join(
            f'[[agency]]\nid = "{agency}"\nname = "{agency}"\naddress = "{address}"\nissues = [{issues}]\n'
            'clients = ["registrar", "verifier", "operator"]\n' for agency, address in zip(VOTERS, addresses)))
        self.must(f'network init --config network.toml --out {NETWORK}')
        for agency, web in zip(VOTERS, addresses[3:]):
            node = f'{NETWORK}/{agency}/node/node.toml'
            write(node, f'{read(node)}\n[http]\nlisten = "{web}"\n')
        write(f'{NETWORK}/token', TOKEN + '\n', 0o600)
        wallets = f'\n[wallets]\nfront = "http://{self.issuer.front.address}"\ntoken_file = "../../token"\n'
        office, post = OFFICE.split()[1], POST.split()[1]
        write(office, f'status_lists = "http://{addresses[3]}/statuslists"\n{read(office)}{wallets}')
        write(post, read(post) + wallets)
        self.must(f'network up {NETWORK}')
        self.must(f'member lookup-keys {OFFICE} {steward(THA, NETWORK)} --budget all:all:all:border:10000')
        self.must(f'signer new --country TH {OFFICE}')

    @contextlib.contextmanager
    def wallet_front(self):
        words = f'--json wallet-front --listen {self.issuer.front.address} --token-file {NETWORK}/token'.split()
        server = self.start('front.log', 'symbolon', *words)
        wait_until(lambda: fetch(self.issuer.front.address, '/health')[0] == 200, 'the wallet front')
        yield
        server.end()

    def issue(self, is_new):
        for place, paper in enumerate(self.plan.papers()):
            if paper.is_new == is_new:
                ending = f'.{paper.form[-3:]}' * paper.form.endswith(PICTURES)
                self.copy.papers[paper] = FOLDER / f'paper-{place}{ending}'
                self.issuer.issue(paper, self.copy.papers[paper])

    def change(self, changes_late):
        for record in self.plan.records:
            if record.changes_late == changes_late:
                self.issuer.change(record)

    def sync(self, later_birth):
        self.must(f'signer lists {OFFICE}')
        # Without a later entry, chance would decide whether an eVisa's status list or the snapshot is newer.
        self.issuer.publish(later_birth)
        self.settle(NETWORK)
        self.must(f'sync --out {STICK} {"--segments" * self.plan.syncs_segments} {POST}')

    def check(self, check):
        paper, (way, days_ahead) = check.papers[0], WAYS[check.way]
        file, options = self.copy.papers[paper], f'{way} {" ".join(self.options_of(check))}'
        # A fork server keeps the file that it has first seen under a name, so each offset has its own name.
        with Clock(f'clock{days_ahead}', days_ahead) if days_ahead else contextlib.nullcontext():
            if paper.form == 'wallet':
                self.ask_wallet(Wallet(file), options)
            elif paper.form == 'chip files':
                self.ask(f'verify --chip {file}/dg1 --dg2 {file}/dg2 --sod {file}/sod --dg15 {file}/dg15 {options}')
            elif check.entrance == 'file':
                self.ask(f'verify {"--dtc" * (paper.form == "dtc")} {file} {options}')
            else:
                self.check_scans(check, options)

    def check_scans(self, check, options):
        texts = [read(self.copy.papers[one]) for one in check.papers]
        if check.entrance == 'follows' and check.passport:
            texts.insert(1, check.passport)
        write('scans.txt', ''.join(f'{text}\n' for text in texts))
        if check.entrance == 'lines':
            self.ask(f'verify scans.txt --lines {options}')
        else:
            self.pipe('scans.txt', f'verify - {"--passport-follows" * (check.entrance == "follows")} {options}')

    def options_of(self, check):
        """Gives the drawn options their files and keys."""
        paper, seals, response = check.papers[0], SAMPLES / 'seals', (FOLDER / 'response').read_bytes()
        values = {'--csca': FOLDER / 'csca.crt' if paper.record else seals / 'trust', '--crl': FOLDER / 'revoked.crl',
                  '--zone': seals / ('emergency-zone.txt' if 'emergency' in paper.form else 'visa-zone.txt'),
                  '--challenge': CHALLENGE.hex(), '--response': response.hex()}
        for option in check.options:
            if option == '--sod':
                chip = self.issuer.chip_of(paper.record.row)
                yield f'--chip {self.issuer.file("dg1", chip["dg1"])} --sod {self.issuer.file("sod", chip["sod"])}'
            elif option == '--wrong-response':
                yield f'--response {response[:-1].hex()}{response[-1] ^ 1:02x}'
            elif option == '--cut-response':
                yield f'--response {response[:40].hex()}'
            else:
                yield f'{option} {shlex.quote(str(values[option]))}' if option in values else option
        if check.passport and check.entrance != 'follows':
            write('passport.txt', check.passport)
            yield '--passport passport.txt'

    def pipe(self, file, line):
        words = shlex.split(line)
        done = subprocess.run([self.programs / 'symbolon', '--json', *words], input=pathlib.Path(file).read_bytes(),
                              capture_output=True, env=os.environ, check=False)
        self.noted(words, Result(done.returncode, done.stdout.decode(), done.stderr.decode(errors='replace')))

    def ask_wallet(self, wallet, options):
        request = self.ask(f'verify --wallet --type birth --ask family_name_latin,birth_date --no-wait {options}').objects[0]
        if 'ticket' in request:
            self.issuer.front.ask(*wallet.response(request['url'], time.time())[1:])
            self.ask(f'verify --wallet --ticket={request["ticket"]} {options}')
