"""All that is made from --help: the command reference, the manual page and the completion."""
import os
import pathlib
import re
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SYMBOLON = pathlib.Path(os.environ['SYMBOLON_BIN']) / 'symbolon'
PAGE = ROOT / 'docs/reference/commands.md'


def output(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding='utf-8').stdout


def completions(line):
    """What Bash offers for the last word after `symbolon`."""
    script = '. "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _symbolon "$1" "${!#}"; echo "${COMPREPLY[@]}"'
    return sorted(output('bash', '-c', script, ROOT / 'debian/completions/symbolon', SYMBOLON, *line.split(' ')).split())


class Help(unittest.TestCase):
    def test_the_command_reference_is_up_to_date(self):
        self.assertTrue(output(ROOT / 'scripts/command-reference', '--print') == PAGE.read_text(encoding='utf-8'),
                        'docs/reference/commands.md is stale. Run scripts/command-reference.')

    def test_every_command_stands_under_a_role(self):
        headings = re.findall(r'^(\S.*):$', output(SYMBOLON, '--help'), re.M)
        self.assertEqual([heading for heading in headings if not heading.startswith('Commands for ')], ['Options'],
                         'Add each command to a role in AddAllCommands, in agency/cli/commands/command.cc.')

    def test_the_manual_page_has_the_commands_of_the_reference(self):
        shown = re.findall(r'^Usage: \S*?(symbolon(?: [a-z][a-z0-9-]*)*)', output(ROOT / 'debian/all-help', SYMBOLON), re.M)
        self.assertIn('symbolon member propose agency', shown)
        self.assertEqual(shown, re.findall(r'^#+ (symbolon\b.*)', PAGE.read_text(encoding='utf-8'), re.M))

    def test_the_completion_offers_the_commands_of_every_role(self):
        self.assertEqual(completions(''), sorted(re.findall(r'^## symbolon (\S+)$', PAGE.read_text(encoding='utf-8'), re.M)))

    def test_the_completion_offers_further_commands_and_options(self):
        for line, offered in {'ver': ['verify'], 'records era': ['erase'], '--json records era': ['erase'],
                              'records add --type birth --prof': ['--profile'], 'audit --bun': ['--bundle'],
                              '--he': ['--help'], 'records add ': []}.items():
            with self.subTest(line):
                self.assertEqual(completions(line), offered)


if __name__ == '__main__':
    unittest.main()
