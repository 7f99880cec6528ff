"""`verify --lines` says of each line what a single check says, in order, however long the list is."""
import re
import subprocess
import unittest

from network import BIN, ONE_NODE, WAIT, Network, symbolon, write_births

NOT_VERIFIED, UNREADABLE = 1, 5
TIMES = re.compile(r'\d+ s ago|\d+ min ago|"(as_of|trust_as_of)":"[^"]*"|"(age_seconds|\w*_size)":\d+')


class Lines(unittest.TestCase):
    net: Network
    codes: list[str]  # two valid ones, a revoked one, and a damaged one

    @classmethod
    def setUpClass(cls) -> None:
        cls.net = cls.enterClassContext(Network(ONE_NODE))
        assert cls.net.publish('THA-DOPA', *write_births(cls.net.folder, 3)).code == 0
        cls.codes = [cls.net.present('THA-DOPA', f'98{i:010}').read_text().strip('\n') for i in (1, 2, 3)]
        cls.codes.append(cls.codes[0][:40])
        assert cls.net.records('THA-DOPA', 'revoke', '980000000003', '--yes').code == 0
        cls.net.settle()

    def command(self, *words: str) -> list[str]:
        return ['timeout', str(WAIT), f'{BIN}/symbolon', *words, '--profile', str(self.net.profile('THA-DOPA', 'verifier'))]

    def verify(self, text: str, *words: str) -> tuple[int, str]:
        file = self.net.folder / 'list'
        file.write_text(text)
        done = subprocess.run(self.command(*words, str(file)), capture_output=True, text=True, check=False)
        return done.returncode, TIMES.sub('', done.stdout)

    def test_a_long_list_gets_the_single_verdicts_in_order(self) -> None:
        # More than two questions to the node. A refusal gives the exit code, whatever follows it.
        order = [bin(i).count('1') % 4 for i in range(4500)] + [2, 3, 0]
        for form in (['--json', 'verify'], ['verify']):
            singles = [self.verify(code, *form) for code in self.codes]
            self.assertEqual([code for code, _ in singles], [0, 0, NOT_VERIFIED, UNREADABLE])
            code, said = self.verify('\n \n'.join(self.codes[i] for i in order), *form, '--lines')
            self.assertEqual(code, NOT_VERIFIED)
            self.assertTrue(said == ''.join(singles[i][1] for i in order), said[:2000])

    def test_a_pipe_gets_each_answer_before_it_sends_the_next_line(self) -> None:
        with subprocess.Popen(self.command('--json', 'verify', '--lines', '-'), stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True) as desk:
            assert desk.stdin and desk.stdout
            for code, answer in zip(self.codes, ('verified', 'verified', 'not_verified', 'unreadable')):
                desk.stdin.write(code + '\n\n')
                desk.stdin.flush()
                self.assertIn(f'"answer":"{answer}"', desk.stdout.readline())
        self.assertEqual(desk.returncode, NOT_VERIFIED)

    def test_an_endless_line_is_unreadable_and_spoils_no_other(self) -> None:
        code, said = self.verify(f'{"A" * (4 << 20)}\n{self.codes[0]}\n', '--json', 'verify', '--lines')
        self.assertEqual((code, re.findall(r'"answer":"(\w+)"', said)), (UNREADABLE, ['unreadable', 'verified']))

    def test_a_list_without_codes_is_an_error(self) -> None:
        self.assertIn('has no codes', self.verify(' \n\r\n', '--json', 'verify', '--lines')[1])
        missing = symbolon('verify', '--lines', self.net.folder / 'none', '--profile', self.net.profile('THA-DOPA', 'verifier'))
        self.assertIn('opening', missing.json['error']['message'])


if __name__ == '__main__':
    unittest.main()
