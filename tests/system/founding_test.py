"""States found a network together, and a fifth joins it. As root, each is a Unix user who cannot read the others' folders."""
import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import unittest

from network import BIN, WAIT, Result, kill, running_nodes, wait_until, write_births

FIRST_UID = 61001  # no account needs to exist
TLS_FOLDERS = ['node', 'registrar', 'verifier', 'auditor', 'operator']


def can_change_user():
    try:
        return os.geteuid() == 0 and subprocess.run(['true'], user=FIRST_UID, group=FIRST_UID, extra_groups=[],
                                                    cwd='/', check=False).returncode == 0
    except OSError:  # root of a namespace that has no other users
        return False


AS_USERS = can_change_user()


class State:
    """All that it does happens in its home, and files reach it only by `receive`."""

    def __init__(self, test, agency):
        self.test, self.id, self.commands = test, agency, 0
        self.home = test.folder / agency
        self.net = self.home / 'net'
        self.own, self.founder = self.net / agency, self.net / f'{agency}.founder'
        self.home.mkdir(mode=0o700)
        uid = FIRST_UID + len(list(test.folder.iterdir()))
        self.user = {'user': uid, 'group': uid, 'extra_groups': []} if AS_USERS else {}
        self.take(self.home)
        # Bound, but not listening: the node can take the port, and nobody else is given it.
        port = test.enterContext(socket.socket())
        port.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        port.bind(('127.0.0.1', 0))
        self.address = f'127.0.0.1:{port.getsockname()[1]}'

    def take(self, path):
        if AS_USERS:
            os.chown(path, self.user['user'], self.user['group'])

    def receive(self, file):
        copy = pathlib.Path(shutil.copyfile(file, self.home / file.name))
        self.take(copy)
        return copy

    def run(self, *command):
        done = subprocess.run(list(map(str, command)), cwd=self.home, env={**os.environ, 'HOME': str(self.home)},
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=2 * WAIT, check=False,
                              **self.user)
        return Result(done.returncode, done.stdout, done.stderr)

    def symbolon(self, *arguments):
        self.commands += 1
        return self.run(self.test.programs / 'symbolon', '--json', *arguments)

    def must(self, *arguments):
        done = self.symbolon(*arguments)
        self.test.assertEqual(done.code, 0, f'{self.id}: {arguments}\n{done.out}{done.err}')
        return done.json

    def files(self):
        return {path: path.is_file() and path.read_bytes() for path in self.home.rglob('*')}

    def refused(self, words, *arguments):
        """With an error that has these words, and without a change."""
        before, done = self.files(), self.symbolon(*arguments)
        self.test.assertEqual(done.code, 2, done.out + done.err)
        self.test.assertRegex(done.json['error']['message'], words)
        self.test.assertEqual(self.files(), before)

    def preparation(self, *more, out=None):
        return ['network', 'prepare', '--agency', self.id, '--name', f'Registry of {self.id}', '--issues', 'birth,death',
                '--address', self.address, '--out', out or self.net, *more]

    def profile(self, role):
        return ['--profile', self.own / role / 'client.toml']

    def sign(self, proposal):
        copy = self.receive(proposal)
        return copy, self.must('member', 'sign', copy, '--yes', '--steward', self.own / 'steward/steward.toml')

    def openssl(self, arguments):
        done = self.run('openssl', *arguments.split())
        self.test.assertEqual(done.code, 0, done.err)

    def make_pki(self, key):
        """A national root, and below it issuing.crt with issuing.key."""
        for name, issuer in (('root', ''), ('issuing', '-CA root.crt -CAkey root.key')):
            self.openssl(f'req -x509 -newkey {key} -noenc -keyout {name}.key -out {name}.crt -subj /CN={self.id}-{name} {issuer}')

    def certify(self, folder, by='issuing'):
        self.openssl(f'x509 -req -in net/{self.id}/{folder}/tls.csr -CA {by}.crt -CAkey {by}.key -copy_extensions copy '
                     f'-out net/{self.id}/{folder}/tls.crt')


EC = 'ec -pkeyopt ec_paramgen_curve:P-384'


class Founding(unittest.TestCase):
    def setUp(self):
        # Other users may be unable to reach TMPDIR, and the build's folder.
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(dir='/tmp' if AS_USERS else None))).resolve()
        self.folder.chmod(0o755)
        self.addCleanup(lambda: kill([pid for pid, config in running_nodes().items() if config.is_relative_to(self.folder)]))
        self.programs = BIN
        if AS_USERS:
            self.programs = self.folder / 'bin'
            self.programs.mkdir()
            self.programs.chmod(0o755)
            for name in ('symbolon', 'symbolond'):
                shutil.copyfile(BIN / name, self.programs / name).chmod(0o755)

    def publish_and_verify(self, issuer, verifier):
        csv, mapping = map(issuer.receive, write_births(self.folder, 1))
        issuer.must('publish', csv, '--mapping', mapping, *issuer.profile('registrar'))
        issuer.must('records', 'export', '980000000001', '--out', 'credential', *issuer.profile('registrar'))
        issuer.must('present', 'credential', '--disclose', 'birth_date', '--out', 'shown')
        verdict = verifier.must('verify', verifier.receive(issuer.home / 'shown'), *verifier.profile('verifier'))
        self.assertEqual((verdict['verified'], verdict['issuer']), (True, issuer.id))

    def test_four_states_found_a_network_and_a_fifth_joins_in_one_signing_round(self):
        states = tha, bgd, phl, vnm = [State(self, agency) for agency in ('THA-DOPA', 'BGD-ORG', 'PHL-PSA', 'VNM-XNC')]
        bgd.make_pki('rsa:2048')
        phl.make_pki(EC)
        own_pki = {bgd: ['--authority', 'issuing.crt', '--authority-key', 'issuing.key'], phl: ['--authority', 'issuing.crt']}
        digests = {state.id: state.must(*state.preparation(*own_pki.get(state, [])))['digest'] for state in states}
        for folder in TLS_FOLDERS:
            phl.certify(folder)
        self.assertEqual([path.name for path, text in bgd.files().items() if text == (bgd.home / 'issuing.key').read_bytes()],
                         ['issuing.key'])
        if AS_USERS:
            self.assertIn('denied', bgd.run('env', 'LC_ALL=C', 'ls', tha.own).err)

        for first, state in enumerate(states):
            files = [state.receive(other.founder) for other in states[first:] + states[:first]]
            found = state.must('network', 'found', *files, '--origin', 'states.example', '--out', 'genesis')
            self.assertEqual((state.home / 'genesis').read_bytes(), (tha.home / 'genesis').read_bytes())
            joined = state.must('network', 'join', state.net, '--genesis', 'genesis', '--yes')
            self.assertEqual({member['id']: member['digest'] for member in joined['members']}, digests)
            self.assertEqual(joined['digest'], state.run('sha256sum', 'genesis').out.split()[0])
            up = state.must('network', 'up', 'net')
            if state is tha:
                self.assertEqual(sorted(up['waits_for']), ['BGD-ORG-1', 'PHL-PSA-1', 'VNM-XNC-1'])
            self.assertLessEqual(state.commands, 4)
        self.assertEqual([found[field] for field in ('failures_tolerated', 'liars_tolerated', 'steward_threshold', 'warnings')],
                         [1, 1, 3, []])
        for state in states:
            wait_until(lambda s=state: s.symbolon('node', 'status', *s.profile('operator')).json.get('head_size'), 'a final head')
        faults = tha.symbolon('doctor', *tha.profile('operator')).json['faults']
        self.assertIn('first_decision', [fault['reason'] for fault in faults])
        signed = [state.sign(state.net / f'{state.id}.first.proposal') for state in (bgd, phl, vnm)]
        self.assertIn('leave', str([said for _, said in signed]))
        copies = [tha.receive(copy) for copy, _ in signed]
        tha.must('member', 'submit', *copies, *tha.profile('operator'))
        # Some of the others' certificates end within 30 days. That is shown, and does not change the exit code.
        self.assertEqual(tha.must('node', 'status', *tha.profile('operator'))['liars_tolerable'], 1)
        self.publish_and_verify(bgd, phl)
        self.assertFalse(bgd.must('records', 'letterhead', *bgd.profile('registrar'))['specimen'])
        if AS_USERS:  # the same relative path names another user's node
            (bgd.net / tha.id).mkdir()
            (bgd.net / tha.id / 'node').mkdir()
            self.assertIn('node.toml is missing', bgd.symbolon('network', 'up', 'net').out)
            shutil.rmtree(bgd.net / tha.id)

        ken = State(self, 'KEN-CRS')
        digest = ken.must(*ken.preparation())['digest']
        admit = ['member', 'propose', 'admit', tha.receive(ken.founder), '--out', 'admission', *tha.profile('operator')]
        self.assertEqual(tha.must(*admit)['digest'], digest)
        proposal = tha.home / 'admission'
        ken.must('network', 'join', ken.net, '--genesis', ken.receive(vnm.home / 'genesis'),
                 '--proposal', ken.receive(proposal), '--yes')
        ken.must('network', 'up', ken.net)
        self.assertIn('not admitted', ken.symbolon('node', 'status', *ken.profile('operator')).out)
        for state in (bgd, phl, vnm):
            self.assertIn('must sign', tha.symbolon('member', 'submit', proposal if state is bgd else tha.receive(proposal),
                                                    *tha.profile('operator')).out)
            proposal, signed = state.sign(proposal)
            self.assertIn(digest, signed['says'])
        proposal = tha.receive(proposal)

        # As if `member submit` had been cut off after the first decision.
        (self.folder / 'first').write_text(json.dumps(json.loads(proposal.read_text())['steps'][0]))
        tha.must('member', 'submit', tha.receive(self.folder / 'first'), *tha.profile('operator'))
        shown = tha.must('member', 'show', proposal, *tha.profile('operator'))
        self.assertEqual([step['decided'] for step in shown['steps']], [True, False, False])
        self.assertTrue(tha.must('member', 'submit', proposal, *tha.profile('operator'))['carried_out'])
        members = tha.must('member', 'list', *tha.profile('operator'))
        self.assertEqual([node['in_force'] for node in members['nodes']], ['voter'] * 5)
        self.assertIn('KEN-CRS', [steward['agency'] for steward in members['stewards']])
        self.assertIn('is a member already', tha.symbolon(*admit).out)
        self.publish_and_verify(ken, vnm)

        # The other commands take one state's directory, also without its authority's key.
        node = phl.must('network', 'add-node', phl.net, '--agency', phl.id)
        phl.certify(pathlib.Path(node['directory']).name)
        config = pathlib.Path(node['directory'], 'node.toml')
        self.assertEqual(phl.run(self.programs / 'symbolond', '--check-config', '--config', config).code, 0)

    def test_wrong_files_are_refused_and_change_nothing(self):
        tha, bgd, phl = [State(self, agency) for agency in ('THA-DOPA', 'BGD-ORG', 'PHL-PSA')]
        for state in (tha, bgd):
            state.must(*state.preparation())
        bgd.must(*bgd.preparation(out='again'))
        phl.refused('no record type', *phl.preparation('--issues', 'brith', out='new/net'))
        tha.refused('never overwritten', *tha.preparation())
        tha.refused('holds the keys of THA-DOPA', *bgd.preparation(out=tha.net))

        def found(*files, out='genesis'):
            return ['network', 'found', *files, '--origin', 'states.example', '--out', out]

        def join(state, genesis, *more):
            return ['network', 'join', state.net, '--genesis', genesis, *more]

        other = bgd.receive(tha.founder)
        altered = bgd.home / 'altered'
        altered.write_text(other.read_text().replace(tha.address, bgd.address))
        bgd.take(altered)
        bgd.refused('altered was altered', *found(bgd.founder, altered))
        bgd.refused('not a whole .founder file', *found(bgd.founder, bgd.own / 'steward/steward.json'))
        bgd.refused('THA-DOPA is given twice', *found(other, bgd.founder, other))
        bgd.refused('different files of BGD-ORG', *found(other, bgd.founder, 'again/BGD-ORG.founder'))

        digest = bgd.must(*found(other, bgd.founder))['digest']
        bgd.must(*found(other, out='foreign'))
        bgd.must(*found(other, 'again/BGD-ORG.founder', out='impostor'))
        bgd.refused('is not this genesis', *found(other))
        bgd.refused('is no genesis', *join(bgd, other, '--yes'))
        bgd.refused('founded without BGD-ORG', *join(bgd, 'foreign', '--yes'))
        bgd.refused('not what was prepared here', *join(bgd, 'impostor', '--yes'))
        bgd.refused('another genesis', *join(bgd, 'genesis', '--yes', '--digest', digest[::-1]))
        bgd.refused(f'add --yes.*{digest[:4]} {digest[4:8]}', *join(bgd, 'genesis'))
        bgd.run('touch', bgd.own / 'node/data')  # the store cannot be made, when the genesis is written already
        before = bgd.files()
        self.assertGreater(bgd.symbolon(*join(bgd, 'genesis', '--yes')).code, 0)
        self.assertEqual(bgd.files(), before)
        (bgd.own / 'node/data').unlink()
        bgd.must(*join(bgd, 'genesis', '--yes', '--digest', digest))
        shutil.rmtree(bgd.own / 'node/data')  # a node that lost its disk must not get an empty one
        bgd.refused('joined this network already', *join(bgd, 'genesis', '--yes'))

        phl.make_pki(EC)
        phl.refused('root.key: the private key does not belong',
                    *phl.preparation('--authority', 'issuing.crt', '--authority-key', 'root.key'))
        phl.must(*phl.preparation('--authority', 'issuing.crt'))
        phl.must(*found(phl.founder))
        phl.certify('node')
        phl.certify('registrar', by='root')
        phl.run('cp', phl.own / 'node/tls.crt', phl.own / 'verifier')
        phl.certify('operator')
        phl.refused(r'wrong: \(1\) \S+registrar/tls.crt.*\(2\) \S+verifier/tls.crt.*another key.*\(3\).*auditor/tls.csr[^(]*$',
                    *join(phl, 'genesis', '--yes'))


if __name__ == '__main__':
    unittest.main()
