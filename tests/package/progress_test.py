"""What scripts/setup and scripts/build show at a terminal. apt is a mock, and the project has only three shell commands."""
import contextlib
import json
import os
import pty
import shutil
import signal
import subprocess
import termios
import unittest

from setup_test import DEBIAN_12, ROOT, Machine

APT = '''Reading package lists...
1 upgraded, 1 newly installed, 0 to remove and 5 not upgraded.
Get:1 mirror one
Get:2 mirror two
Unpacking one (1) ...
Unpacking two (1) ...
Setting up one (1) ...
Setting up two (1) ...
'''
PROJECT = '''cmake_minimum_required(VERSION 4.4)
project(tiny NONE)
set(ignored ${SYMBOLON_TESTS})
set(SYMBOLON_TESTS OFF CACHE BOOL "")
set(SYMBOLON_WERROR OFF CACHE BOOL "")
add_custom_command(OUTPUT a COMMAND touch a)
add_custom_command(OUTPUT b COMMAND compiler COMMAND touch b DEPENDS a)
add_custom_command(OUTPUT c COMMAND touch c DEPENDS b)
add_custom_target(symbolon DEPENDS c)
'''
PRESETS = {'version': 3, 'configurePresets': [{'name': 'release', 'generator': 'Ninja', 'binaryDir': 'build/release'}],
           'buildPresets': [{'name': 'release', 'configurePreset': 'release'}]}


class Terminal(Machine):
    def setUp(self):
        super().setUp()
        for name in ('scripts/build', 'scripts/progress'):
            shutil.copy(ROOT / name, self.folder / name)
        (self.folder / 'os-release').write_text(DEBIAN_12)

    def at_terminal(self, *command, code=0, columns=80, prompt=None, answer=b'', term='xterm'):
        """Returns the lines that remain on the screen. The answer is typed once the prompt has appeared."""
        child, terminal = pty.fork()
        if child == 0:
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            termios.tcsetwinsize(1, (24, columns))
            os.chdir(self.folder)
            os.execve(command[0], command, self.environment | {'TERM': term})
        self.written = ''
        with contextlib.suppress(OSError):  # Linux reports the end of a terminal as an error.
            while more := os.read(terminal, 4096):
                self.written += more.decode()
                if prompt and prompt in self.written:
                    os.write(terminal, answer)
                    prompt = None
        status = os.waitpid(child, 0)[1]
        os.close(terminal)
        self.assertEqual(os.waitstatus_to_exitcode(status), code, self.written)
        lines = [line.split('\r')[-1].replace('\033[K', '') for line in self.written.split('\r\n')]
        self.assertEqual(lines.pop(), '', 'the last line is ended')
        return lines


@unittest.skipUnless(shutil.which('dpkg'), 'these systems have dpkg')
class Setup(Terminal):
    def setUp(self):
        super().setUp()
        self.installing(f'printf "{APT}"')

    def installing(self, script):
        self.mock('sudo', f'case "$*" in *update*) echo Hit:1 mirror;; *install*) {script};; tee*) cat;; esac')

    def test_success_takes_two_lines_that_do_not_wrap(self):
        self.assertEqual(self.at_terminal('scripts/setup', 'programs'),
                         ['Updating the list of packages', 'Installing packages: 2 of 2'])
        self.assertIn('\rDownloading packages: 1 of 2', self.written)
        self.assertEqual(self.at_terminal('scripts/setup', 'programs', columns=11), ['Updating t', 'Installing'])

    def test_a_failure_shows_everything_and_keeps_its_exit_code(self):
        self.installing(f'printf "{APT}"; printf "disk full" >&2; exit 100')
        self.assertEqual(self.at_terminal('scripts/setup', 'programs', code=100)[2:], [*APT.splitlines(), 'disk full'])

    def test_the_question_of_sudo_stays_and_is_answered(self):
        self.installing(f'printf "Password: " >/dev/tty; read -r word </dev/tty; [ "$word" = secret ] && printf "{APT}"')
        self.assertEqual(self.at_terminal('scripts/setup', 'programs', prompt='Password: ', answer=b'secret\n')[1:],
                         ['Password: secret', 'Installing packages: 2 of 2'])

    def test_ctrl_c_lets_the_step_tidy_up_and_ends_the_script(self):
        self.installing(f'trap "echo tidying; touch tidy; exit 0" INT; printf "{APT}"; while :; do sleep 0.1; done')
        self.at_terminal('scripts/setup', 'programs', prompt='Installing packages: 2', answer=b'\x03', code=-signal.SIGINT)
        self.assertTrue((self.folder / 'tidy').exists())

    def test_a_pipe_a_dumb_terminal_and_the_script_alone_get_everything(self):
        everything = f'Hit:1 mirror\n{APT}'
        self.assertEqual(self.setup(DEBIAN_12, TERM='xterm').stdout, everything)
        self.assertEqual(self.at_terminal('scripts/setup', 'programs', term='dumb'), everything.splitlines())
        (self.folder / 'scripts/progress').unlink()
        self.assertEqual(self.at_terminal('scripts/setup', 'programs'), everything.splitlines())


class Build(Terminal):
    BUILD = ('scripts/build', 'release', 'symbolon')

    def setUp(self):
        super().setUp()
        self.environment['SYMBOLON_SETUP'] = 'skip'
        (self.folder / 'CMakeLists.txt').write_text(PROJECT)
        (self.folder / 'CMakePresets.json').write_text(json.dumps(PRESETS))
        self.mock('compiler', '')

    def test_success_takes_two_lines_and_then_none(self):
        self.assertEqual(self.at_terminal(*self.BUILD), ['Configuring', 'Compiling: 3 of 3'])
        self.assertEqual(self.at_terminal(*self.BUILD), [])

    def test_warnings_are_shown(self):
        (self.folder / 'CMakeLists.txt').write_text(PROJECT + 'message(WARNING "old library")\n')
        self.mock('compiler', 'echo "b.cc:1: warning: unused" >&2')
        screen = self.at_terminal(*self.BUILD)
        self.assertIn('  old library', screen)
        self.assertEqual(screen[-2:], ['Compiling: 3 of 3', 'b.cc:1: warning: unused'])

    def test_a_failure_shows_everything(self):
        self.mock('compiler', 'echo "b.cc:1: error: unknown"; exit 1')
        self.assertLessEqual({'[1/3] Generating a', 'b.cc:1: error: unknown'}, set(self.at_terminal(*self.BUILD, code=1)))

    def test_a_pipe_gets_only_the_lines_of_ninja(self):
        said = subprocess.check_output(self.BUILD, cwd=self.folder, env=self.environment | {'TERM': 'xterm'}, text=True)
        self.assertEqual(said, '[1/3] Generating a\n[2/3] Generating b\n[3/3] Generating c\n')


if __name__ == '__main__':
    unittest.main()
