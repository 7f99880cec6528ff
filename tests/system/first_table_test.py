"""A registrar publishes a table whose headings the vocabulary lacks, and needs at most three answers more than it has columns."""
import os
import pathlib
import pty
import re
import shutil
import subprocess
import unittest
from collections.abc import Callable

from network import BIN, ONE_NODE, Network

ISSUER = 'THA-DOPA'
TABLES = pathlib.Path(__file__).with_name('first_tables')
GROOMS_FIRST = {'"First spouse: sex"': 'In all rows: Male, and the second spouse Female'}
PROMPT = re.compile(r'(Type a number|Press Enter|Type yes)[^\n]*:\s*\n$')


def converse(reply: Callable[[str], str], *arguments: object) -> tuple[int, str]:
    """Runs symbolon at a terminal, and types the reply to what it has printed before each prompt."""
    person, terminal = pty.openpty()
    process = subprocess.Popen([BIN / 'symbolon', *map(str, arguments)], stdin=terminal, stdout=terminal, stderr=terminal,
                               env=os.environ | {'NO_COLOR': '1'})
    os.close(terminal)
    seen, answered = b'', 0
    try:
        while chunk := os.read(person, 4096):
            seen += chunk
            if PROMPT.search(new := seen[answered:].decode(errors='replace')):
                answered = len(seen)
                os.write(person, reply(new).encode() + b'\n')
    except OSError:  # The program has ended.
        pass
    finally:
        os.close(person)
    return process.wait(), seen.decode()


class FirstTable(unittest.TestCase):
    def setUp(self) -> None:
        self.net = Network(re.sub('issues = .*', 'issues = ["birth", "death", "marriage"]', ONE_NODE))
        self.net.__enter__()
        self.addCleanup(self.net.__exit__)

    def publish(self, name: str, knows: dict[str, str], changes: tuple[str, ...] = ()) -> str:
        """`knows` has the reply to each question that has its key. The `changes` are typed at the last question."""
        table = pathlib.Path(shutil.copy(TABLES / name, self.net.folder))
        most = len(re.split('[;,]', table.read_text(encoding='utf-8').splitlines()[0])) + 3 + len(changes)
        typed: list[str] = []
        left = list(changes)

        def reply(shown: str) -> str:
            self.assertLess(len(typed), most, typed)
            self.assertNotIn('not one of the answers', shown)
            if 'Type yes' in shown:
                answer = left.pop(0) if left else 'yes'
            else:
                answer = next((said for key, said in knows.items() if key in shown), '?')
                self.assertNotEqual(answer, '?', shown)
                # The right choice must be among those that are shown at once.
                if listed := re.search(rf'^ +(\d+)\. {re.escape(answer)}(, or the whole name)?(   .*|\r)$', shown, re.M):
                    answer = listed[1]
                else:
                    self.assertIn("country's name", shown, answer)
            typed.append(answer)
            return answer
        code, seen = converse(reply, 'publish', table, '--profile', self.net.profile(ISSUER, 'registrar'))
        self.assertEqual(code, 0, seen)
        return seen

    def assert_record(self, number: str, **expected: str) -> None:
        attributes = self.net.records(ISSUER, 'show', number).json['attributes']
        self.assertEqual({name: attributes.get(name) for name in expected}, expected)

    def test_a_word_for_citizens_takes_a_countrys_name(self) -> None:
        seen = self.publish('kelahiran.csv', {'"WNI" in': 'Indonesia', '"Warganegara" in': 'MYS'})
        self.assertIn('1. Thailand', seen)
        self.assert_record('3273-LU-0003', family_name='Sukarni', sex='F', nationality='IDN')
        self.assert_record('3273-LU-0004', nationality='MYS')

    def test_enter_at_the_question_of_the_source_loses_no_answer(self) -> None:
        self.publish('kelahiran.csv', {'"WNI" in': 'Indonesia', '"Warganegara" in': 'MYS'})
        table = self.net.folder / 'other.csv'
        table.write_text('Number,Surname,Given names,Sex,Date of birth,Date of registration\n'
                         '7/24,Mora,Noa,F,2024-01-14,2024-02-13\n')
        at_source = ['', 'new']
        code, seen = converse(lambda shown: 'yes' if 'Type yes' in shown else at_source.pop(0),
                              'publish', table, '--profile', self.net.profile(ISSUER, 'registrar'))
        self.assertEqual((code, at_source), (0, []), seen)

    def test_each_doubt_costs_one_answer_and_enter_leaves_it_to_a_clerk(self) -> None:
        table = self.net.folder / 'births.csv'
        table.write_text('Number,Surname,Given names,Sex,Date of birth,Date of registration\n'
                         '7/24,Mora,Noa,F,2024-01-14,2024-02-13\n8/24,Soto,Ida,F,1900-01-01,2024-02-14\n'
                         '9/24,Vega,Joy (cancelled),F,2024-01-16,2024-02-15\n10/24,Rey,Ren?e,F,2024-01-17,2024-02-16\n'
                         '11/24,Paz,Eva,F,2024-01-18,2024-02-17\n')
        answers = {'"1900-01-01"': 'none', '"Joy (cancelled)"': 'leave out', '"Ren?e"': '', 'Type yes': 'yes'}
        code, seen = converse(lambda shown: answers.pop(next(key for key in answers if key in shown)),
                              'publish', table, '--type', 'birth', '--profile', self.net.profile(ISSUER, 'registrar'))
        self.assertEqual((code, answers), (2, {}), seen)
        self.assertNotIn('birth_date', self.net.records(ISSUER, 'show', '8/24').json['attributes'])
        self.assertEqual(len(self.net.records(ISSUER, 'list').json['records']), 3)
        (case,) = self.net.records(ISSUER, 'cases').json['cases']
        self.assertEqual(case['doubt']['reason'], 'damaged_letters')

    def test_deaths_with_their_own_months_sexes_citizens_and_statuses(self) -> None:
        seen = self.publish('zgony.csv', {
            'Which type': 'Death', '"Lp."': 'Not published', '"Nazwisko"': 'Family name', '"Imiona"': 'Given names',
            '"Płeć"': 'Sex ("M" is Male, "K" is Female)', '"Miejscowość"': 'Place of death',
            'column "Obywatelstwo"': 'Nationality ("Niemcy" is Germany)', '"polskie" in': 'Polska',
            '"Stan aktu"': 'Status of the record ("aktualny" is valid, "projekt" is left out)'})
        self.assertEqual(seen.count('The table is read as follows'), 1)
        self.assertRegex(seen, r'Urodzony .*Date of birth   \(a guess\)')
        self.assertEqual(re.findall('is a sum|missing|required', seen), ['is a sum'])
        self.assert_record('1465/103/2024', family_name='Zając', given_name='Łucja', sex='F', birth_date='1950-01-09',
                           death_date='2024-10-30', registration_date='2024-11-05', death_place='Warszawa', nationality='POL')
        self.assert_record('1465/104/2024', sex='M', death_date='2024-12-01', nationality='DEU')
        self.assertEqual(len(self.net.records(ISSUER, 'list').json['records']), 4)

    def test_marriages_keep_both_dates_of_birth_and_a_slip_costs_one_answer(self) -> None:
        seen = self.publish('matrimonios.csv', {
            'Which type': 'Marriage', '"Lugar de celebración"': 'Not published', '"Clase de matrimonio"': 'Kind of marriage',
            '"Fecha de celebración"': 'Date of marriage',
            '"Apellidos del contrayente"': 'First spouse: family name', '"Nombres del contrayente"': 'First spouse: given names',
            '"Apellidos de la contrayente"': 'Second spouse: family name',
            '"Nombres de la contrayente"': 'Second spouse: given names', **GROOMS_FIRST}, changes=('4 place of marriage',))
        self.assertNotIn('party_', seen)
        self.assert_record('07712302', party_1_family_name='Zapata Muñoz', party_1_birth_date='1988-01-15',
                           party_2_given_name='Luisa Fernanda', party_2_birth_date='1985-11-30', marriage_date='2024-03-09',
                           registration_date='2024-03-19', marriage_place='Envigado', marriage_kind='religious')

    def test_marriages_with_whole_names_and_one_ambiguous_day(self) -> None:
        self.publish('hazassagok.csv', {
            'Which type': 'Marriage', 'How are the dates': 'DD.MM.YYYY', '"Kelt"': 'Date of marriage and of registration',
            '"Helység"': 'Place of marriage', '"Férj neve"': 'First spouse: family name',
            '"Feleség neve"': 'Second spouse: family name',
            '"Szertartás"': 'Kind of marriage ("polgári" is Civil, "egyházi" is Religious)', **GROOMS_FIRST})
        self.assert_record('H-13/2024', party_1_family_name='Varga Ödön', party_1_birth_date='1979-06-05', party_2_sex='F',
                           party_2_birth_date='1988-03-02', marriage_date='2024-06-01', registration_date='2024-06-01',
                           marriage_kind='religious')


if __name__ == '__main__':
    unittest.main()
