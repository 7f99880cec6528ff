"""Publishing: bad files are refused before anything is sent, and an interrupted run ends well when run again."""
import contextlib
import os
import pathlib
import random
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import time
import unittest

from network import (BIN, MAPPING, ONE_NODE, SAMPLES, THREE_NODES, Network, long_test, start, symbolon, wait_until,
                     write_births)


def attestations(network):
    audit = network.audit()
    assert audit.code == 0, audit.out
    return audit.json['attestations']


class Proposing(unittest.TestCase):
    """A clerk has a table and no mapping file."""

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix='symbolon-test-'))
        self.addCleanup(shutil.rmtree, self.folder)
        self.table = SAMPLES / 'exports' / 'births_per.csv'
        self.mapping = self.folder / 'births.mapping.toml'

    def test_the_proposal_is_written_and_can_be_checked(self):
        proposal = symbolon('publish', self.table, '--propose', self.mapping)
        self.assertEqual(proposal.code, 0, proposal.out)
        self.assertEqual(proposal.json['mapping'], self.mapping.read_text())
        sex = next(c for c in proposal.json['columns'] if c['name'] == 'Sexo')
        self.assertEqual(sex, {'name': 'Sexo', 'attribute': 'sex', 'sure': True, 'samples': ['M', 'H'], 'format': None,
                               'values': {'H': 'M', 'M': 'F'}, 'is_status': False})
        checked = symbolon('publish', self.table, '--mapping', self.mapping, '--check')
        self.assertEqual((checked.code, checked.json['rows']), (0, 14), checked.out)

    def test_a_script_has_to_name_a_code_page(self):
        table = self.folder / 'births.csv'
        table.write_bytes(self.table.read_bytes().decode().encode('cp1252'))
        refused = symbolon('publish', table, '--propose', self.mapping)
        self.assertEqual((refused.code, refused.json['error']['reason']), (2, 'bad_encoding'))
        self.assertIn("--answer 'encoding=", refused.json['error']['message'])
        self.assertFalse(self.mapping.exists())

    def test_a_guess_is_reported_until_it_is_answered(self):
        table = self.folder / 'births.csv'
        table.write_text('No.,Registered,Surname,Sex,Born\n1,2024-05-17,Moyo,F,03/04/2024\n')
        for answers, guesses, born in ([], 1, '2024-04-03'), (['--answer', 'date:Born=MM/DD/YYYY'], 0, '2024-03-04'):
            self.mapping.unlink(missing_ok=True)
            symbolon('publish', table, '--propose', self.mapping, *answers)
            checked = symbolon('publish', table, '--mapping', self.mapping, '--check').json
            self.assertEqual((checked['unchecked_guesses'], checked['examples'][0]['birth_date']), (guesses, born))

    def test_an_unknown_attribute_is_an_error(self):
        for choice in 'Distrito=zzz', '=zzz', 'Distrito=passport_number':
            said = symbolon('publish', self.table, '--propose', self.mapping, '--type', 'birth', '--column', choice)
            self.assertEqual(said.code, 2, choice)
            self.assertRegex(said.json['error']['message'], f'no attribute "{choice.split("=")[1]}".* birth_place,')
            self.assertFalse(self.mapping.exists())

    def test_no_file_is_overwritten(self):
        self.mapping.write_text('mine')
        self.assertEqual(symbolon('publish', self.table, '--propose', self.mapping).code, 2)
        self.assertEqual(self.mapping.read_text(), 'mine')

    def test_what_a_person_reads_has_no_cells_of_the_table(self):
        p = subprocess.run([BIN / 'symbolon', 'publish', self.table, '--propose', self.mapping], capture_output=True, check=True)
        shown = (p.stdout + p.stderr).decode()
        self.assertIn('Departamento', shown)
        for cell in ('Quispe', 'Belén', 'Peruana', '99004915'):
            self.assertNotIn(cell, shown)


class BadFiles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.network = Network(ONE_NODE)
        cls.network.__enter__()

    @classmethod
    def tearDownClass(cls):
        cls.network.__exit__()

    def refused(self, csv, mapping, *more):
        before = attestations(self.network)
        result = self.network.publish('THA-DOPA', csv, mapping, *more)
        self.assertEqual(result.code, 2, result.out)
        self.assertEqual(attestations(self.network), before, 'something was published')
        return [(r['line'], r['reason']) for r in result.json.get('refusals', [])], result

    def test_a_pipe(self):
        pipe = self.network.folder / 'pipe.csv'
        os.mkfifo(pipe)
        self.assertIn('save it as a file', self.refused(pipe, SAMPLES / 'births_tha.mapping.toml')[1].out)

    def test_underscores_in_headings_are_not_taken_for_a_wrong_encoding(self):
        said = self.refused(SAMPLES / 'births_bgd.csv', SAMPLES / 'births_tha.mapping.toml')[1].out
        self.assertIn('The file has: brn; registration_date', said)
        self.assertNotIn('misread', said)

    def test_duplicate_number(self):
        refusals, _ = self.refused(SAMPLES / 'bad' / 'births_duplicate_number.csv', SAMPLES / 'births_tha.mapping.toml')
        self.assertEqual(refusals, [(5, 'duplicate_key')])

    def test_field_of_ten_megabytes(self):
        csv = self.network.folder / 'long.csv'
        csv.write_text('number,registered,family,given,sex,born,place,person\n'
                       '1,2024-01-01,' + 'A' * (10 << 20) + ',B,F,2023-01-01,C,5\n')
        mapping = self.network.folder / 'long.toml'
        mapping.write_text(MAPPING)
        refusals, result = self.refused(csv, mapping)
        self.assertIn((2, 'field_too_long'), refusals)
        self.assertEqual(result.json['refusals'][0]['column'], 'family')

    def test_messages_never_hold_the_value(self):
        csv = self.network.folder / 'value.csv'
        csv.write_text('number,registered,family,given,sex,born,place,person\n1,2024-01-01,Secretname,B,F,never-born,C,5\n')
        mapping = self.network.folder / 'value.toml'
        mapping.write_text(MAPPING)
        refusals, result = self.refused(csv, mapping)
        self.assertEqual(refusals, [(2, 'bad_date')])
        for text in (result.out, result.err):
            self.assertNotIn('never-born', text)
            self.assertNotIn('Secretname', text)

    def test_unknown_mapping_setting_names_file_line_and_field(self):
        mapping = self.network.folder / 'bad.toml'
        mapping.write_text(MAPPING + 'colour = { column = "place" }\n')
        csv, _ = write_births(self.network.folder, 1)
        result = self.network.publish('THA-DOPA', csv, mapping)
        self.assertEqual(result.code, 2)
        self.assertIn('bad.toml', result.json['error']['message'])
        self.assertIn('colour', result.json['error']['message'])

    def test_skip_bad_publishes_the_good_rows_and_keeps_the_others_with_reasons(self):
        before = attestations(self.network)
        csv = self.network.folder / 'births.csv'
        csv.write_bytes((SAMPLES / 'bad' / 'births_impossible_date.csv').read_bytes())
        result = self.network.publish('THA-DOPA', csv, SAMPLES / 'births_tha.mapping.toml', '--skip-bad')
        self.assertEqual(result.code, 0, result.out)
        self.assertEqual(result.json['refused'], 6)
        self.assertEqual(attestations(self.network) - before, result.json['attested'])
        self.assertGreater(result.json['attested'], 0)
        kept = pathlib.Path(result.json['refused_file']).read_text(encoding='utf-8')
        self.assertEqual(kept.count('There is no such day'), 4)
        original = (SAMPLES / 'bad' / 'births_impossible_date.csv').read_text(encoding='utf-8-sig').splitlines()
        for line in original[2:8]:
            self.assertIn(line, kept)

    def test_the_next_table_with_the_same_columns_gets_the_same_mapping(self):
        self.network.publish_sample('THA-DOPA', 'births_tha')
        again = symbolon('publish', SAMPLES / 'births_tha.csv', '--propose', self.network.folder / 'again.toml',
                         '--profile', self.network.profile('THA-DOPA', 'registrar'))
        self.assertIn('keep_years = 110', again.json['mapping'])
        checked = symbolon('publish', SAMPLES / 'births_tha.csv', '--mapping', self.network.folder / 'again.toml', '--check',
                           '--correct', '--profile', self.network.profile('THA-DOPA', 'registrar'))
        self.assertEqual((checked.json['unchanged'], checked.json['corrections']), (checked.json['rows'], []), checked.out)


def has_batch(vault):
    try:
        with contextlib.closing(sqlite3.connect(f'file:{vault}?mode=ro', uri=True)) as rows:
            return rows.execute('SELECT count(*) FROM batches').fetchone()[0] > 0
    except sqlite3.OperationalError:
        return False


class Interrupted(unittest.TestCase):
    ROWS = 12000  # so that the vault gets the indexes of a large one

    def run_again_and_again(self, sign, seed):
        rng = random.Random(seed)
        with Network(THREE_NODES) as network:
            rows = self.ROWS
            csv, mapping = write_births(network.folder, rows)
            arguments = ['publish', csv, '--mapping', mapping, '--profile', network.profile('THA-DOPA', 'registrar'),
                         '--batch-size', 300]
            with start(*arguments) as p:  # first at a known moment, then by chance
                vault = network.profile('THA-DOPA', 'registrar').with_name('records.vault')
                wait_until(lambda: p.poll() is not None or has_batch(vault), 'a batch in the vault')
                p.send_signal(sign)
                p.communicate()
            interruptions = 0
            while interruptions < 6:
                p = start(*arguments)
                try:
                    p.communicate(timeout=0.05 + rng.random() * 0.4)
                    rows += self.ROWS  # the machine was faster than the interruption
                    write_births(network.folder, rows)
                except subprocess.TimeoutExpired:
                    p.send_signal(sign)
                    p.communicate()
                    interruptions += 1
            last = symbolon(*arguments)
            self.assertEqual(last.code, 0, last.out + last.err)
            self.assertEqual((attestations(network), last.json['attested'] + last.json['unchanged']), (rows, rows))
            again = symbolon(*arguments)
            self.assertEqual((again.json['attested'], again.json['unchanged']), (0, rows))
            for number in rng.sample(range(1, rows + 1), 5):
                shown = network.present('THA-DOPA', f'98{number:010}', 'birth_year,family_name')
                network.must('verify', shown, '--profile', network.profile('PHL-PSA', 'verifier'), '--linearizable')

    def test_a_first_table_is_not_held_for_repeating_what_it_has_published(self):
        with Network(ONE_NODE) as network:
            csv, mapping = write_births(network.folder, 1000)
            mapping.write_text(MAPPING)  # It has the default limit.
            registrar = network.profile('THA-DOPA', 'registrar')
            with start('publish', csv, '--mapping', mapping, '--profile', registrar, '--batch-size', 10) as p:
                wait_until(lambda: p.poll() is not None or has_batch(registrar.with_name('records.vault')), 'a batch in the vault')
                p.kill()
                p.communicate()
            again = network.publish('THA-DOPA', csv, mapping)
            self.assertEqual((again.code, attestations(network)), (0, 1000), again.out[:1000])

    @long_test
    def test_by_ctrl_c(self):
        self.run_again_and_again(signal.SIGINT, 1)

    def test_by_sigkill(self):
        self.run_again_and_again(signal.SIGKILL, 2)

    @long_test
    def test_when_the_node_was_without_power(self):
        rows = 300
        with Network(ONE_NODE) as network:
            csv, mapping = write_births(network.folder, rows)
            p = start('publish', csv, '--mapping', mapping, '--profile', network.profile('THA-DOPA', 'registrar'), '--batch-size', 1)
            wait_until(lambda: attestations(network) > 0, 'the first batch')
            network.kill('THA-DOPA')
            time.sleep(8)  # until the pauses between attempts are as long as they become
            network.must('network', 'up', network.path)
            out, err = p.communicate()
            self.assertEqual(p.returncode, 0, out + err)
            self.assertEqual(attestations(network), rows)


if __name__ == '__main__':
    unittest.main(verbosity=2)
