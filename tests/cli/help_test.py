"""The help, usage errors, and all that is made from --help: the command reference, the manual page and the completion."""
import functools
import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
SYMBOLON = pathlib.Path(os.environ['SYMBOLON_BIN']) / 'symbolon'
PAGE = ROOT / 'docs/reference/commands.md'


def output(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding='utf-8').stdout


@functools.cache
def all_help():
    return output(ROOT / 'debian/all-help', SYMBOLON)


def completions(line):
    """What Bash offers for the last word after `symbolon`."""
    script = '. "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _symbolon "$1" "${!#}"; echo "${COMPREPLY[@]}"'
    return sorted(output('bash', '-c', script, ROOT / 'debian/completions/symbolon', SYMBOLON, *line.split(' ')).split())


class Help(unittest.TestCase):
    def refusal(self, line):
        with tempfile.TemporaryDirectory() as empty:
            done = subprocess.run([SYMBOLON, *shlex.split(line)], cwd=empty, capture_output=True, encoding='utf-8', timeout=60)
        self.assertEqual((done.returncode, done.stdout), (2, ''), done.stderr)
        return done.stderr

    def test_the_help_command_shows_the_same_as_the_option(self):
        for words in ([], ['publish'], ['records'], ['records', 'export'], ['member', 'propose', 'agency'], ['help']):
            self.assertEqual(output(SYMBOLON, 'help', *words), output(SYMBOLON, *words, '--help'))

    def test_the_first_lines_name_a_first_command_and_partners_find_the_service(self):
        text = output(SYMBOLON, '--help')
        self.assertIn('`symbolon demo`', text.split('Usage:')[0])
        self.assertRegex(text, r"Commands for partners' software:\n  serve ")

    def test_a_missing_command_gets_the_list(self):
        self.assertEqual(self.refusal(''), output(SYMBOLON, '--help'))
        self.assertEqual(self.refusal('records'), output(SYMBOLON, 'records', '--help'))

    def test_an_unknown_command_gets_a_suggestion(self):
        for line, word, meant in (('pubish births.csv', 'pubish', 'publish'), ('help pubish', 'pubish', 'publish'),
                                  ('--json records fnid', 'fnid', 'records find'), ('recods export', 'recods', 'records'),
                                  ('status ste 1', 'ste', 'status set'), ('records search kan', 'search', 'records find'),
                                  ('erase 1', 'erase', 'records erase` or `symbolon notices erase'),
                                  ('status get 1', 'get', 'status --help'),
                                  ('records xylophone', 'xylophone', 'records --help')):
            with self.subTest(line):
                self.assertEqual(self.refusal(line), f'error: unknown command `{word}`: try `symbolon {meant}`\n')

    def test_other_mistakes_name_the_remedy(self):
        self.assertEqual(self.refusal('records add a.json'), 'error: --type is required\nSee `symbolon records add --help`.\n')
        for line, remedy in {'records find jaidee': 'with --profile, or in SYMBOLON_PROFILE',
                             'records find jaidee --profile .': './client.toml',
                             'records find jaidee --bron=2024': 'Did you mean --born?',
                             '--type birth records find jaidee': 'Put --type after the command. See `symbolon records find',
                             'records revoke 1 --ground stolen': 'stolen is not one of error, duplicate',
                             'audit': 'give exactly one of --profile, --bundle\n'}.items():
            with self.subTest(line):
                self.assertIn(remedy, self.refusal(line))

    def test_every_example_is_shown_and_parses(self):
        examples = set(re.findall(r'^  \$ symbolon (.*)', all_help(), re.M))
        source = (ROOT / 'agency/cli/commands/help.cc').read_text(encoding='utf-8')
        table = re.search(r'kHelpExamples\[\] = \{(.*?)\};', source, re.S)[1]
        self.assertEqual(len(examples), len(re.findall(r'"\)?,\n', table)))
        for example in examples:
            # The parser looks for surplus arguments after all its other checks, and before it runs the command.
            with self.subTest(example):
                self.assertIn('argument was not expected: --surplus\n', self.refusal(f'{example} --surplus'))

    def test_constraints_are_in_words(self):
        self.assertEqual(re.findall(r'\bU?INT\b|\w TEXT[:=]|REQUIRED|Needs:|Excludes:|Option Group|Positionals', all_help()), [])
        self.assertIn('(from 0 to 1000000000; default: 0; not with --off)', output(SYMBOLON, 'help', 'clerk', 'rule'))

    def test_long_lists_of_commands_have_groups(self):
        for command in ('records', 'clerk', 'notices', 'network'):
            self.assertNotIn('Subcommands:', output(SYMBOLON, 'help', command),
                             'Add it to GroupLongLists, in agency/cli/commands/help_groups.cc.')

    def test_long_lists_of_options_have_groups(self):
        for group in all_help().split('\n\n'):
            self.assertLessEqual(len(re.findall(r'^  --', group, re.M)), 12,
                                 f'Add these to GroupOptions, in agency/cli/commands/help_groups.cc:\n{group}')

    def test_rare_commands_are_listed_on_request(self):
        self.assertNotIn('save-draft', output(SYMBOLON, 'help', 'records'))
        self.assertIn('symbolon help --all records', output(SYMBOLON, 'help', 'records'))
        self.assertIn('save-draft', output(SYMBOLON, 'help', '--all', 'records'))

    def test_the_command_reference_is_up_to_date(self):
        self.assertTrue(output(ROOT / 'scripts/command-reference', '--print') == PAGE.read_text(encoding='utf-8'),
                        'docs/reference/commands.md is stale. Run scripts/command-reference.')

    def test_every_command_stands_under_a_role(self):
        headings = re.findall(r'^(\S.*):$', output(SYMBOLON, '--help'), re.M)
        self.assertEqual([heading for heading in headings if not heading.startswith('Commands for ')], ['Options'],
                         'Add each command to a role in AddAllCommands, in agency/cli/commands/command.cc.')

    def test_the_manual_page_has_the_commands_of_the_reference(self):
        shown = re.findall(r'^Usage: \S*?(symbolon(?: [a-z][a-z0-9-]*)*)', all_help(), re.M)
        self.assertIn('symbolon member propose agency', shown)
        self.assertEqual(shown, re.findall(r'^#+ (symbolon\b.*)', PAGE.read_text(encoding='utf-8'), re.M))

    def test_the_completion_offers_the_commands_of_every_role(self):
        self.assertEqual(completions(''), sorted(re.findall(r'^## symbolon (\S+)$', PAGE.read_text(encoding='utf-8'), re.M)))

    def test_the_completion_offers_further_commands_and_options(self):
        for line, offered in {'ver': ['verify'], 'records era': ['erase'], '--json records era': ['erase'],
                              'records add --type birth --prof': ['--profile'], 'audit --bun': ['--bundle'],
                              '--he': ['--help'], 'records add ': [], 'help records era': ['erase']}.items():
            with self.subTest(line):
                self.assertEqual(completions(line), offered)


if __name__ == '__main__':
    unittest.main()
