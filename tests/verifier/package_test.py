"""The package as a partner gets it: packed, installed outside the checkout, and used on the papers of real networks."""
import json
import pathlib
import re
import subprocess
import tarfile
import tempfile
import unittest

from network import BIN, ONE_NODE, ROOT, Network

AGENCY, RECORD = 'THA-DOPA', '910-2567-00002'
SOURCE = ROOT / 'agency/verifier'
QUIET = ('--no-audit', '--no-fund', '--loglevel=error')
EXAMPLES = re.findall(r'(?ms)^```js\n// (\S+)\n(.*?)^```', (SOURCE / 'README.md').read_text(encoding='utf-8'))
TYPED = '''import { type Answer, readTrust, verify } from '@symbolon/verifier';
export const answer: Answer = verify('', { trust: readTrust(''), now: new Date() }).answer;
// @ts-expect-error: the time is missing
verify('', { trust: readTrust('') });
'''
VERIFY_ALL = '''import { readFileSync } from 'node:fs';
import { readTrust, verify } from '@symbolon/verifier';
const [bundle, ...papers] = process.argv.slice(2).map((file) => readFileSync(file, 'utf8'));
const options = { trust: readTrust(bundle), now: Date.now() };
console.log(JSON.stringify(papers.map((paper) => verify(paper, options))));
'''


class PackageTest(unittest.TestCase):
    @classmethod
    def output(cls, *command, cwd=None, check=True):
        done = subprocess.run(command, cwd=cwd or cls.folder, check=False, capture_output=True, text=True)
        if check and done.returncode != 0:
            raise AssertionError(f'{command}: {done.stdout}{done.stderr}')
        return done.stdout

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix='symbolon-partner-')))
        # `run` has compiled it, and other tests are reading the result.
        packed = cls.output('npm', 'pack', '--ignore-scripts', '--pack-destination', cls.folder, *QUIET, cwd=SOURCE).strip()
        # This test reaches no registry. What the package asks for comes from what its lock file has installed.
        noble = [SOURCE / 'node_modules' / name for name in json.loads((SOURCE / 'package.json').read_text())['dependencies']]
        files = cls.output('npm', 'pack', '--ignore-scripts', *QUIET, *noble).split()
        (cls.folder / 'package.json').write_text(json.dumps({'private': True}))
        cls.output('npm', 'install', '--offline', '--ignore-scripts', *QUIET, packed, *files)
        for name, text in [*EXAMPLES, ('typed.mts', TYPED), ('all.mjs', VERIFY_ALL)]:
            (cls.folder / name).write_text(text, encoding='utf-8')

    def verify_in_cpp(self, file, bundle):
        said = self.output(BIN / 'symbolon', '--json', 'verify', '--lines', file, '--offline', '--trust', bundle, check=False)
        return [json.loads(line) for line in said.splitlines()]

    def test_its_types_resolve(self):
        self.output(SOURCE / 'node_modules/.bin/tsc', '--strict', '--noEmit', '--module', 'nodenext', '--lib', 'es2022',
                    '--skipDefaultLibCheck', 'typed.mts')

    def test_the_examples_check_a_printed_certificate_and_show_a_part_of_it(self):
        with Network(ONE_NODE) as net:
            def sync():
                net.must('sync', '--profile', net.profile(AGENCY, 'verifier'), '--out', self.folder / 'post')
                return json.loads(self.output(BIN / 'symbolon', '--json', 'sync', '--from', 'post', '--out', 'copy'))['network']

            self.assertEqual(net.publish_sample(AGENCY, 'births_tha').code, 0)
            self.assertEqual(net.records(AGENCY, 'certificate', RECORD, '--out', self.folder / 'paper.png').code, 0)
            self.assertEqual(net.records(AGENCY, 'export', RECORD, '--out', self.folder / 'credential.json').code, 0)
            code = self.output('zbarimg', '--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable', 'paper.png')
            (self.folder / 'code.txt').write_text(code)
            network = sync()
            self.assertRegex(self.output('node', 'check.mjs', network, 'code.txt'), r"(?s)^verified.*family_name_latin: 'JAIDEE'")

            for held in ('code.txt', 'credential.json'):
                (self.folder / 'shown.txt').write_text(self.output('node', 'show.mjs', held))
                [result] = self.verify_in_cpp('shown.txt', 'post/trust.json')
                self.assertTrue(result['verified'])
                self.assertEqual(result['attributes'], {'family_name_latin': 'JAIDEE', 'birth_date': '2024-01-12'})

            self.assertEqual(net.records(AGENCY, 'correct', RECORD, '--set', 'given_name=Kant', '--yes').code, 0)
            net.settle()
            sync()
            self.assertRegex(self.output('node', 'check.mjs', network, 'code.txt'), '^not_verified: revoked')

    def test_it_judges_the_papers_of_releases_as_the_program_does(self):
        def essence(result):
            return [result.get(field) for field in ('answer', 'reason', 'attributes', 'issuer', 'issuer_has_left')]

        archives = list(ROOT.glob('tests/compatibility/releases/*/data.tar.xz'))
        self.assertTrue(archives)
        for archive in archives:
            old = self.folder / archive.parent.name
            with tarfile.open(archive) as data:
                data.extractall(old, [member for member in data if re.match(r'\./(papers/|trust\.json)', member.name)])
            papers = [paper for paper in (old / 'papers').iterdir() if paper.read_bytes().lower().startswith(b'symbolon')]
            (old / 'all').write_text('\n'.join(paper.read_text() for paper in papers))
            expected = self.verify_in_cpp(old / 'all', old / 'trust.json')
            results = json.loads(self.output('node', 'all.mjs', old / 'trust.json', *papers))
            self.assertEqual(list(map(essence, results)), list(map(essence, expected)))
            self.assertGreater(sum('attributes' in result for result in results), 3)


if __name__ == '__main__':
    unittest.main()
