"""What scripts/setup and the packages choose on each system. The package manager is a mock, so nothing is installed."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
UBUNTU = '''PRETTY_NAME="Ubuntu 24.04.3 LTS"
NAME="Ubuntu"
VERSION_ID="24.04"
VERSION="24.04.3 LTS (Noble Numbat)"
VERSION_CODENAME=noble
ID=ubuntu
ID_LIKE=debian
UBUNTU_CODENAME=noble
'''
OLD_UBUNTU = 'ID=ubuntu\nID_LIKE=debian\nVERSION_ID="22.04"\n'
DEBIAN_12 = 'ID=debian\nVERSION_ID="12"\n'
DEBIAN_13 = 'ID=debian\nVERSION_ID="13"\n'
ARCH = 'ID=arch\nBUILD_ID=rolling\n'
# Each system's libsodium before and after the security update.
LIBSODIUM = ((UBUNTU, '1.0.18-1build3', '1.0.18-1ubuntu0.24.04.1'),
             (DEBIAN_12, '1.0.18-1', '1.0.18-1+deb12u1'),
             (DEBIAN_13, '1.0.18-1+b2', '1.0.18-1+deb13u1'))


class Machine(unittest.TestCase):
    """A copy of the script, run by a user whose sudo only prints its arguments."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ('scripts/setup', 'debian/libsodium-version', 'tests/desk/find_browser.mjs'):
            (self.folder / name).parent.mkdir(parents=True)
            shutil.copy(ROOT / name, self.folder / name)
        (self.folder / 'build/etcd/usr/share/gocode/src/go.etcd.io/etcd/raft/testdata').mkdir(parents=True)
        (self.folder / 'bin').mkdir()
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith('SYMBOLON_')}
        self.environment.update(PATH=f'{self.folder}/bin:{os.environ["PATH"]}', DPKG_ADMINDIR=str(self.folder),
                                SYMBOLON_OS_RELEASE=str(self.folder / 'os-release'))
        self.mock('id', 'echo 1000')
        self.mock('sudo', 'cat >/dev/null; echo "$@"')
        self.has_packages({})

    def mock(self, name, script):
        program = self.folder / 'bin' / name
        program.write_text(f'#!/bin/sh\n{script}\n')
        program.chmod(0o755)

    def has_packages(self, versions):
        (self.folder / 'status').write_text(''.join(
            f'Package: {name}\nStatus: install ok installed\nVersion: {version}\n'
            'Architecture: all\nMaintainer: -\nDescription: -\n\n'
            for name, version in versions.items()))

    def run_on(self, system, *command, code=0, **settings):
        (self.folder / 'os-release').write_text(system)
        done = subprocess.run(command, cwd=self.folder, env=self.environment | settings, input='', capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def setup(self, system, group='programs', **settings):
        return self.run_on(system, 'scripts/setup', group, **settings)

    def installs(self, system, group='programs', **settings):
        found = re.search('apt-get install .*--no-install-recommends (.*)', self.setup(system, group, **settings).stdout)
        return set(found[1].split()) if found else set()


@unittest.skipUnless(shutil.which('dpkg'), 'these systems have dpkg')
class DebianAndUbuntu(Machine):
    def test_ubuntu_differs_only_in_clang_and_the_browser(self):
        ubuntu, debian = self.installs(UBUNTU, 'all'), self.installs(DEBIAN_12, 'all')
        self.assertEqual(ubuntu - debian, {'clang-18', 'clangd-18', 'llvm-18', 'libclang-rt-18-dev'})
        self.assertEqual(debian - ubuntu,
                         {'clang-22', 'clangd-22', 'llvm-22', 'libclang-rt-22-dev', 'clang-tidy-22', 'chromium-headless-shell'})

    def test_the_demo_gets_its_libraries_and_no_tool_of_the_tests(self):
        for_demo = self.installs(UBUNTU)
        self.assertLessEqual({'clang-18', 'g++', 'libgrpc++-dev', 'librocksdb-dev', 'poppler-utils'}, for_demo)
        self.assertLessEqual({'postgresql', 'libgtest-dev', 'etcd-server'}, self.installs(UBUNTU, 'all') - for_demo)

    def test_the_node_gets_nothing_of_the_office(self):
        for_node = self.installs(DEBIAN_12, 'node')
        self.assertLessEqual({'libgrpc++-dev', 'librocksdb-dev', 'libgtest-dev'}, for_node)
        self.assertLessEqual({'postgresql', 'libpq-dev', 'librsvg2-dev', 'chromium-headless-shell'},
                             self.installs(DEBIAN_12, 'tests') - for_node)

    def test_an_old_cmake_or_node_stops_the_setup_where_it_is_needed(self):
        self.mock('node', 'echo v18.20.4')
        self.assertRegex(self.setup(DEBIAN_12, code=1).stderr, 'Node.js 26 or later .* has 18.20.4.*scripts/setup tools')
        self.setup(DEBIAN_12, 'node')
        self.mock('cmake', 'echo cmake version 4.10.0')
        self.setup(DEBIAN_12, 'node')
        self.mock('cmake', 'echo cmake version 3.25.1')
        self.assertRegex(self.setup(DEBIAN_12, 'node', code=1).stderr, 'CMake 4.4 or later .* has 3.25.1')

    def test_the_tools_are_installed_only_on_request(self):
        self.mock('micromamba', '')
        self.assertNotIn('micromamba', self.setup(DEBIAN_12, 'all').stdout)
        self.assertRegex(self.setup(DEBIAN_12, 'tools').stdout, '(?s)micromamba create .* cmake=4.4.* create .* nodejs=26')

    def test_only_a_libsodium_without_the_fix_is_replaced(self):
        others = dict.fromkeys(self.installs(UBUNTU) | self.installs(DEBIAN_12), '1')
        for system, old, fixed in LIBSODIUM:
            with self.subTest(fixed):
                self.has_packages(others | {'libsodium23': old})
                self.assertEqual(self.installs(system), {'libsodium23'})
                self.has_packages(others | {'libsodium23': fixed})
                self.assertEqual(self.setup(system).stdout, '', 'sudo is not needed')

    def test_our_packages_ask_for_the_libsodium_of_their_system(self):
        self.assertEqual(set(re.findall('libsodium23[^,]*', (ROOT / 'debian/control').read_text())),
                         {'libsodium23 (>= ${libsodium:Version})'})
        for system, _, fixed in LIBSODIUM:
            rule = self.run_on(system, 'make', '--dry-run', '--file', ROOT / 'debian/rules', 'override_dh_gencontrol')
            self.assertIn(f'-Vlibsodium:Version={fixed}', rule.stdout.split())

    def test_a_browser_of_ones_own_is_taken_and_a_missing_one_is_reported(self):
        self.assertIn('need Chrome or Chromium', self.setup(UBUNTU, 'tests', SYMBOLON_BROWSER='own-browser').stderr)
        self.mock('own-browser', '')
        self.assertEqual(self.setup(UBUNTU, 'tests', SYMBOLON_BROWSER='own-browser').stderr, '')
        self.assertNotIn('chromium-headless-shell', self.installs(DEBIAN_12, 'tests', SYMBOLON_BROWSER='own-browser'))

    def test_wsl_refuses_only_a_drive_without_file_modes(self):
        self.assertIn('clang-18', self.installs(UBUNTU, WSL_DISTRO_NAME='Ubuntu'))
        self.mock('stat', 'echo 777')
        self.assertIn('your Linux home', self.setup(UBUNTU, code=1, WSL_DISTRO_NAME='Ubuntu').stderr)


class OtherSystems(Machine):
    @unittest.skipIf(os.environ.get('SYMBOLON_SETUP') == 'skip', 'the probes do not find the libraries of this machine')
    def test_a_system_that_has_everything_passes(self):
        self.assertEqual(self.setup(ARCH, 'tests').stdout, '')

    def test_an_old_library_stops_the_setup_unless_it_is_skipped(self):
        (self.folder / 'grpc++.pc').write_text('Name: gRPC++\nDescription: -\nVersion: 1.30.2\n')
        self.environment['PKG_CONFIG_PATH'] = str(self.folder)
        said = self.setup(OLD_UBUNTU, code=1)
        self.assertRegex(said.stderr, '(?s)gRPC 1.51.*docker compose up')
        self.assertNotIn('Ninja', said.stderr)
        self.assertEqual(said.stdout, '')
        self.setup(OLD_UBUNTU, SYMBOLON_SETUP='skip')

    def test_missing_headers_and_programs_are_named(self):
        self.assertIn('rocksdb/db.h', self.setup(ARCH, code=1, CXX='c++ -nostdinc').stderr)
        self.assertIn('not found: no-compiler', self.setup(ARCH, code=1, CXX='no-compiler').stderr)

    def test_a_mac_is_sent_to_docker(self):
        self.mock('uname', 'echo Darwin')
        self.assertRegex(self.setup('', code=1).stderr, '(?s)only on Linux.*docker compose up')

    def test_git_for_windows_keeps_the_line_ends(self):
        shutil.copy(ROOT / '.gitattributes', self.folder)
        for command in ('init', 'add .gitattributes scripts', 'checkout-index --all --prefix=clone/'):
            self.run_on('', 'git', '-c', 'core.autocrlf=true', *command.split())
        self.assertEqual((self.folder / 'clone/scripts/setup').read_bytes(), (ROOT / 'scripts/setup').read_bytes())


if __name__ == '__main__':
    unittest.main()
