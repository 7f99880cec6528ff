"""What boot_packages runs inside its virtual machine. It changes that machine for good, so never run it elsewhere."""
import json
import pathlib
import re
import shlex
import ssl
import subprocess
import time
import unittest
import urllib.error
import urllib.request

HOME = pathlib.Path('/var/lib/symbolon-serve')
TOKEN = 'a-token-for-the-guest'
PASSPHRASE = 'the words of a clerk'
BIRTH = {'record': {'type': 'birth', 'attributes': {
    'registration_number': '957-2569-00017', 'family_name_latin': 'Saelim', 'given_name_latin': 'Anong', 'sex': 'F',
    'family_name': 'แซ่ลิ้ม', 'given_name': 'อนงค์', 'registration_date': '2026-02-09', 'registration_office': 'Mae Sai',
    'birth_date': '2026-02-03', 'birth_country': 'THA', 'birth_subdivision': 'TH-57'}}, 'certificate': {'language': 'th'}}
FOUND = '''symbolon network prepare --agency THA-DOPA --name Registry --issues birth --address 127.0.0.1:4100 --out NET
symbolon network found NET/THA-DOPA.founder --origin guest.example --out genesis'''


def shell(commands, check=True):
    print(f'[{time.monotonic():.0f} s] {commands.strip().splitlines()[0][:100]}')
    done = subprocess.run(['sh', '-ec', commands], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600)
    if check and done.returncode != 0:
        raise AssertionError(f'{commands}\n{done.stdout}{done.stderr}')
    return done.stdout.strip()


def wait_until(condition, what, pause=2):
    for _ in range(20):
        time.sleep(pause)
        if found := condition():
            return found
    raise AssertionError(f'waited in vain for {what}')


def property_of(unit, name):
    return shell(f'systemctl show --value --property {name} symbolon-{unit}')


def drop_in(unit, settings):
    folder = pathlib.Path(f'/etc/systemd/system/symbolon-{unit}.service.d')
    folder.mkdir(exist_ok=True)
    (folder / 'test.conf').write_text(f'[Service]\n{settings}\n')
    shell('systemctl daemon-reload')


def block_of(page, words):
    """The fenced block of a page that has these words."""
    return next(block for block in re.findall(r'(?s)```\w+\n(.*?)```', pathlib.Path(page).read_text()) if words in block)


def issue_web_certificate():
    shell(f'''cd {HOME}; openssl req -x509 -newkey ec -pkeyopt group:P-256 -nodes -subj /CN=web \
              -addext subjectAltName=IP:127.0.0.1 -keyout web.key -out web.crt; chown symbolon-serve: web.*''')


def ask(port, path, body=None, token=TOKEN):
    """It trusts only the newest web certificate."""
    data = json.dumps(body).encode() if isinstance(body, dict) else body
    request = urllib.request.Request(f'https://127.0.0.1:{port}{path}', data, {'Authorization': f'Bearer {token}'})
    trust = ssl.create_default_context(cafile=HOME / 'web.crt')
    try:
        return json.load(urllib.request.urlopen(request, timeout=120, context=trust))
    except urllib.error.HTTPError as refusal:
        raise AssertionError(refusal.read()) from None


class Units(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(lambda: print(shell('systemctl stop "symbolon-*"; journalctl -u "symbolon-*" -o cat -n 100')))
        shell('dpkg --install /mnt/packages/*.deb')
        shell(f'mkdir /srv/agency; cd /srv/agency; {FOUND}')
        cls.joined = shell('cd /srv/agency; symbolon network join NET --genesis genesis --service --yes')
        cls.port_at_start = shell('bash -c "</dev/tcp/127.0.0.1/4100" && echo listens', check=False)
        shell(f'''cd {HOME}; umask 077; cp -r /srv/agency/genesis /srv/agency/NET/THA-DOPA/registrar/* .
                  sed -i s,../../genesis,genesis, client.toml; echo {TOKEN} > token; echo {PASSPHRASE} > words
                  symbolon clerk add ana --new-passphrase-file words; chown -R symbolon-serve: .''')
        issue_web_certificate()
        # The paths are relative, as in the manual.
        for unit, options in (('desk', '--listen 0.0.0.0:8443'), ('serve', '--http 0.0.0.0:8080 --token-file token')):
            shell(f'''echo 'OPTIONS="{options} --certificate web.crt --private-key web.key"' >> /etc/default/symbolon-{unit}''')

    def start(self, unit):
        self.addCleanup(shell, f'systemctl stop symbolon-{unit}')
        shell(f'systemctl start symbolon-{unit}')

    def change(self, unit, settings):
        self.addCleanup(drop_in, unit, '')
        drop_in(unit, settings)

    def test_the_node_listens_once_it_is_said_to_run_and_returns_after_a_hangup(self):
        self.assertIn('it runs', self.joined)
        self.assertEqual(self.port_at_start, 'listens')
        shell('systemctl kill --signal HUP symbolon-node')
        wait_until(lambda: property_of('node', 'SubState') == 'running', 'the restart')
        self.assertEqual(property_of('node', 'NRestarts'), '1')

    def test_a_start_without_a_profile_fails(self):
        self.addCleanup((HOME / 'client.toml').rename(HOME / 'away').rename, HOME / 'client.toml')
        for unit in ('desk', 'serve'):
            self.assertRaisesRegex(AssertionError, 'exited with error code', self.start, unit)

    def test_the_service_prints_a_certificate_that_verifies(self):
        self.start('serve')
        born = ask(8080, '/v1/publish', BIRTH)
        self.assertTrue(born['pdf'].startswith('JVBER'), '%PDF in Base64')
        self.assertEqual(ask(8080, '/v1/verify', {'code': born['code']})['attributes']['birth_date'], '2026-02-03')

    def test_the_desk_outlives_a_renewal_and_keeps_uploads_out_of_run(self):
        self.start('desk')
        key, process = '0' * 32, property_of('desk', 'MainPID')
        session = ask(8443, '/api/login', {'name': 'ana', 'passphrase': PASSPHRASE}, key)['token']
        issue_web_certificate()
        shell('systemctl reload symbolon-desk; systemctl kill --signal HUP symbolon-desk; sleep 3')
        name = ask(8443, '/api/file/csv', b'a,b\n', f'{key}.{session}')['file']
        self.assertEqual(property_of('desk', 'MainPID'), process)
        self.assertEqual(shell(f'find /run -name {name}'), '')
        upload = shell(f'find /proc/{process}/root/run/symbolon-desk -name {name}')
        self.assertEqual(int(shell(f'stat --file-system --format %b {upload}')) * 4096, 768 << 20)

    def test_the_manuals_settings_open_port_443(self):
        self.change('desk', block_of('/usr/share/doc/symbolon/operating/deployment.md', 'CAP_NET_BIND_SERVICE'))
        self.addCleanup(shell, 'sed -i s/:443/:8443/ /etc/default/symbolon-desk')
        shell('sed -i s/:8443/:443/ /etc/default/symbolon-desk')
        self.start('desk')
        self.assertEqual(ask(443, '/api/agencies', {}, '0' * 32), {'THA-DOPA': 'Registry'})

    def test_the_manuals_settings_for_tokens_admit_libusb_and_devices(self):
        """This kernel has no USB, so another device stands for a token."""
        self.addCleanup(shell, 'chmod o-r /dev/cpu_dma_latency')
        shell('mkdir -p /var/lib/softhsm/tokens; chmod o+r /dev/cpu_dma_latency')
        probe = "import ctypes; open('/dev/cpu_dma_latency'); assert ctypes.CDLL('libusb-1.0.so.0').libusb_init(None) == 0"
        only_probe = f'Type=oneshot\nRestart=no\nExecStart=\nExecStart=/usr/bin/python3 -c "{probe}"\n'
        self.change('serve', only_probe)
        self.assertRaises(AssertionError, self.start, 'serve')
        drop_in('serve', only_probe + block_of('/usr/share/doc/symbolon/operating/deployment.md', 'PrivateDevices'))
        self.start('serve')

    def test_the_wallet_front_takes_its_credentials(self):
        for source, name in (('token', 'tokens'), ('web.crt', 'tls.crt'), ('web.key', 'tls.key')):
            shell(f'install -D -m 600 {HOME / source} /etc/symbolon/wallet-front/{name}')
        self.start('wallet-front')
        self.assertEqual(ask(443, '/.well-known/openid-credential-issuer')['credential_issuer'], 'https://wallet.example')

    def test_the_renewal_runs_in_the_directory_of_another_user(self):
        shell('''printf 'NETWORK=/srv/agency/NET\\nAGENCY=THA-DOPA\\n' >> /etc/default/symbolon-renew
                 chown -R nobody /srv/agency''')
        self.change('renew', 'TemporaryFileSystem=/etc/symbolon')  # It refuses to work on the machine of a node.
        self.start('renew.timer')
        self.start('renew')
        self.assertIn('no certificate is due', shell('journalctl --sync; journalctl -u symbolon-renew'))


class TrainingDesk:
    """The desk of compose.yaml, called from outside its container as its pages call it."""

    def __init__(self, logs='docker logs $(docker ps --latest --quiet)'):
        printed = r'open at (http://127\.0\.0\.1:8440)/#(\w+)'
        self.address, self.key = wait_until(lambda: re.search(printed, shell(logs)), 'the desk', 5).groups()

    def post(self, route, body):
        data = json.dumps(body).encode() if isinstance(body, dict) else body
        request = urllib.request.Request(f'{self.address}/api/{route}', data, {'Authorization': f'Bearer {self.key}'})
        with urllib.request.urlopen(request, timeout=120) as answer:
            return answer.read()

    def call(self, operation, **request):
        job = json.loads(self.post('call', {'operation': operation, 'request': request}))
        while not job['done']:
            job = json.loads(self.post('job', {'job': job['job'], 'seen': job['progress']}))
        return job['objects'][-1]

    def verify(self, code):
        return self.call('verify', file=json.loads(self.post('file/txt', code.encode()))['file'])

    def print_certificate(self, folder: str) -> str:
        """Leaves certificate.pdf in the folder, and returns the code that a scanner reads from it."""
        self.call('records certificate', words=['910-2567-00002'], out='certificate.pdf')
        pathlib.Path(folder, 'certificate.pdf').write_bytes(self.post('read', {'file': 'certificate.pdf'}))
        return shell(f'cd {folder}; pdftoppm -gray -r 200 -singlefile certificate.pdf page; zbarimg --nodbus --raw -q page.pgm')


class Containers(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(shell, 'systemctl stop docker.socket docker containerd')
        shell('systemctl start docker || { journalctl -u docker -n 30; false; }')
        shell('docker load --input /mnt/image.tar')

    def tearDown(self):
        print(shell('docker ps --all; for one in $(docker ps -aq); do docker logs --tail 5 $one 2>&1; docker rm -f $one; done'))

    def wait_for_health(self, count):
        wait_until(lambda: len(shell('docker ps --quiet --filter health=healthy').split()) == count, 'healthy containers', 10)

    def test_the_nodes_of_compose_become_healthy_and_a_certificate_verifies(self):
        nodes = re.findall(r'(\S+):\n +<<: \*node', pathlib.Path('/mnt/docker/compose.yaml').read_text())
        shell(f'docker-compose --file /mnt/docker/compose.yaml up --detach {" ".join(nodes)}')
        self.wait_for_health(5)
        office, post = (shell(f'docker ps --quiet --filter name=symbolon.{name}') for name in ('tha-dopa', 'phl-psa'))

        def inside(container, commands):
            return shell(f'docker exec {container} sh -ec {shlex.quote(commands)}')

        def send(url, token, body):
            return json.loads(inside(office, f"wget -nv -O - --content-on-error --retry-connrefused {url} "
                                             f"--header 'Authorization: Bearer {token}' --post-data '{json.dumps(body)}'"))

        inside(office, f'''cd network/THA-DOPA/registrar; echo {TOKEN} > token
                           symbolon serve --http 127.0.0.1:8080 --token-file token > /proc/1/fd/2 2>&1 &
                           symbolon desk --profile ../verifier/client.toml --listen 127.0.0.1:8443 > /tmp/desk 2>&1 &''')
        code = send('127.0.0.1:8080/v1/publish', TOKEN, BIRTH)['code']
        verify = 'symbolon verify - --linearizable --profile network/PHL-PSA/verifier/client.toml'
        self.assertRegex(inside(post, f'echo {shlex.quote(code)} | {verify}'), '(?s)✓ VERIFIED.*SAELIM')
        key = wait_until(lambda: re.search(r'/#(\w+)', inside(office, 'cat /tmp/desk')), 'the desk')[1]
        provinces = send('127.0.0.1:8443/api/provinces', key, {'country': 'TH', 'language': 'th'})['provinces']
        self.assertEqual(provinces['TH-57'], 'เชียงราย')

    def test_compose_builds_a_training_desk_that_verifies_its_certificate(self):
        # The guest has no network. So the base image has our dependencies already, and packages stand in for the sources.
        shell('''docker run --name base --user root --workdir / symbolon sh -ec '
                     dpkg --purge symbolon symbolon-node; userdel symbolon; rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*'
                 docker commit base debian:12-slim; docker tag debian:12-slim mambaorg/micromamba:2; docker rm base
                 mkdir /srv/clone; cd /mnt; cp -r compose.yaml .dockerignore docker packages/*.deb /srv/clone''')
        compose = 'cd /srv/clone; docker-compose'
        shell(f'{compose} up --detach')
        desk, container = TrainingDesk(), shell('docker ps --quiet')
        self.assertEqual(shell(f'docker port {container}'), '8440/tcp -> 127.0.0.1:8440')
        code = desk.print_certificate('/tmp')
        verdict = desk.verify(code)
        self.assertEqual((verdict['reason'], verdict['attributes']['family_name_latin']), ('accepted', 'JAIDEE'))
        # The image also has the decoders that the command needs.
        shell(f'docker cp /tmp/certificate.pdf {container}:/tmp')
        verify = 'symbolon verify /tmp/certificate.pdf --profile net/PHL-PSA/verifier/client.toml'
        self.assertIn('✓ VERIFIED', shell(f'docker exec {container} {verify}'))
        self.wait_for_health(1)

        self.assertEqual(shell(f'{compose} stop >&2; docker wait {container}'), '0')
        shell(f'{compose} up --detach --force-recreate')
        self.assertEqual(TrainingDesk().verify(code)['reason'], 'accepted', 'a new container has the same network')
        self.assertRaisesRegex(urllib.error.HTTPError, '401', desk.verify, code)  # It has a new key.

    def test_the_node_of_the_readme_becomes_healthy(self):
        shell(f"docker run --rm --user root --volume /root:/here --workdir /here symbolon sh -ec '{FOUND}'")
        steps = block_of('/mnt/docker/README.md', 'network join')
        shell('cd /root; ' + steps.replace('--interactive --tty', '').replace('--service', '--service --yes'))
        self.wait_for_health(1)


if __name__ == '__main__':
    assert __file__ == '/mnt/in_guest.py', __doc__
    unittest.main(verbosity=2)
