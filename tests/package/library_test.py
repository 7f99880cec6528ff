"""The installed library, as a partner uses it: the example is built outside the checkout."""
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from network import BIN, ONE_NODE, ROOT, Network

AGENCY, RECORD = 'THA-DOPA', '910-2567-00002'
# Makes the example print notes, and ask for linearizable answers if it has a bundle to fall back on.
STRICT = '''options.linearizable = !options.profile.empty() && std::ifstream(options.trust_bundle);
            options.note = [](const std::string& text) { std::cout << "note: " << text << std::endl; };'''


def output(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


class LibraryTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix='symbolon-partner-')))
        output('cmake', '--install', BIN.parent, '--prefix', folder / 'usr')
        cls.programs = folder / 'usr/bin'
        shutil.copytree(ROOT / 'samples/examples/verify', folder / 'source')
        output('cmake', '-S', folder / 'source', '-B', folder / 'build', f'-DCMAKE_PREFIX_PATH={folder}/usr',
               '-DCMAKE_CXX_COMPILER=g++')
        output('cmake', '--build', folder / 'build')
        cls.example, cls.library = folder / 'build/verify', next(folder.glob('usr/**/libsymbolon.so'))

        source, cls.strict = folder / 'source' / next(ROOT.glob('samples/examples/verify/*.cc')).name, cls.example
        cls.example = shutil.copy(cls.example, folder / 'verify')
        before, after = source.read_text().split('symbolon::Verifier verifier')
        source.write_text(f'#include <fstream>\n{before}{STRICT}symbolon::Verifier verifier{after}')
        output('cmake', '--build', folder / 'build')

    def check(self, profile, bundle, code, program=None):
        done = subprocess.run([program or self.example, profile, bundle], input=code, capture_output=True, text=True, check=False)
        self.assertEqual(done.stderr, '', 'the library prints nothing')
        self.assertEqual(done.returncode == 0, bool(re.search('(?m)^verified', done.stdout)))
        return done.stdout

    def test_a_printed_certificate_is_verified_online_and_offline(self):
        with Network(ONE_NODE) as net:
            profile, bundle, picture = net.profile(AGENCY, 'verifier'), net.folder / 'trust.json', net.folder / 'paper.png'
            self.assertEqual(net.publish_sample(AGENCY, 'births_tha').code, 0)
            self.assertEqual(net.records(AGENCY, 'certificate', RECORD, '--out', picture).code, 0)
            code = output('zbarimg', '--quiet', '--nodbus', '--raw', '-Sdisable', '-Sqrcode.enable', picture)
            net.must('member', 'trust', '--profile', profile, '--out', bundle)

            self.assertRegex(self.check(profile, '', code), r'(?s)^verified online: accepted.*  family_name_latin: JAIDEE')
            self.assertRegex(self.check('', bundle, code), r'(?s)^verified offline: accepted.*  family_name_latin: JAIDEE')
            self.assertRegex(self.check(profile, '', code[:-40]), r'^not accepted online: malformed_presentation: .*\. \w')
            self.assertRegex(self.check(net.folder / 'none.toml', bundle, code), '^not accepted online: NOT_FOUND')
            self.assertRegex(self.check(profile, net.folder / 'none.json', code, self.strict), '^note: no fallback')

            self.assertEqual(net.records(AGENCY, 'revoke', RECORD, '--yes').code, 0)
            self.assertRegex(self.check(profile, bundle, code), '^not accepted online: revoked')

            net.kill(AGENCY)
            self.assertRegex(self.check(profile, '', code), '^not accepted online: UNAVAILABLE')
            self.assertRegex(self.check(profile, bundle, code), '^not accepted offline: revoked', 'as it has seen online')
            self.assertRegex(self.check(profile, bundle, code, self.strict), '(?m)^not accepted online: UNAVAILABLE')

    def test_the_programs_are_installed_with_it(self):
        for name in ('symbolon', 'symbolond'):
            self.assertEqual(output(self.programs / name, '--version'), output(BIN / name, '--version'))

    def test_it_has_no_database(self):
        everything = output('ldd', self.example) + output('nm', '--demangle', self.library)
        self.assertIn('libgrpc', everything)
        self.assertEqual(set(re.findall('rocksdb|sqlite', everything.lower())), set())

    def test_it_changes_nothing_in_the_partners_process(self):
        exported = output('nm', '--dynamic', '--demangle', '--defined-only', '--format=just-symbols', self.library).splitlines()
        self.assertIn('symbolon::abi0::LibraryVersion()', exported)
        self.assertEqual([name for name in exported if not name.startswith('symbolon::abi0::')], [])
        called = output('nm', '--dynamic', '--demangle', '--undefined-only', '--format=just-symbols', self.library)
        self.assertEqual(re.findall(r'(?m)^(?:signal|sigaction|setenv|putenv|setlocale|umask|chdir)\b|gpr_set_log_function|'
                                    r'SetLogHandler|SetMutexDeadlockDetectionMode|EnableDefaultHealthCheckService', called), [])


if __name__ == '__main__':
    unittest.main(verbosity=2)
