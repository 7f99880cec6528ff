"""What a registry office does with records that it has published: find, correct, issue again, revoke, erase, and bring back."""
import os
import pty
import re
import shutil
import subprocess
import unittest

from network import BIN, ONE_NODE, SAMPLES, Network, start, symbolon, write_births

ISSUER = 'THA-DOPA'
NEW_SOURCE = '2\n'  # This answers that a table does not come from the office's only source.


def at_terminal(answer, *arguments):
    """What a person sees who types `answer`, and the exit code."""
    person, terminal = pty.openpty()
    process = subprocess.Popen([BIN / 'symbolon', *map(str, arguments)], stdin=terminal, stdout=terminal, stderr=terminal)
    os.close(terminal)
    os.write(person, answer.encode() + b'\n\x04')  # A further question finds the end of the input.
    seen = b''
    try:
        while chunk := os.read(person, 4096):
            seen += chunk
    except OSError:  # the other end is closed
        pass
    os.close(person)
    return process.wait(), seen.decode()


class Records(unittest.TestCase):
    def setUp(self):
        self.net = Network(ONE_NODE)
        self.net.__enter__()
        self.addCleanup(self.net.__exit__)
        self.registrar = self.net.profile(ISSUER, 'registrar')
        self.vault = self.registrar.parent / 'records.vault'
        self.csv, self.mapping = write_births(self.net.folder, 20)
        self.assertEqual(self.publish()['attested'], 20)

    def publish(self, *more, code=0):
        done = self.net.publish(ISSUER, self.csv, self.mapping, *more)
        self.assertEqual(done.code, code, done.out + done.err)
        return done.json

    def counts(self, *more):
        done = self.publish(*more)
        return done['attested'], done['unchanged'], done['ended']

    def do(self, command, *record):
        done = self.net.records(ISSUER, command, *record)
        self.assertEqual(done.code, 0, done.out + done.err)
        return done.json

    def answer(self, presentation):
        desk = self.net.profile(ISSUER, 'verifier')
        return symbolon('verify', presentation, '--linearizable', '--profile', desk).json['reason']

    def test_first_mistakes_are_answered_with_the_remedy(self):
        printing = ('records', 'certificate', '--out', self.vault.parent / 'out.pdf')
        for role, words, code, remedy in (
                ('verifier', ('publish', SAMPLES / 'births_tha.csv', '--mapping', SAMPLES / 'births_tha.mapping.toml'),
                 'NOT_FOUND', "give a registrar's profile"),
                ('verifier', ('records', 'find', 'given'), 'NOT_FOUND', "give a registrar's profile"),
                ('registrar', (*printing, '12345'), 'NOT_FOUND', 'no valid record has this number'),
                ('registrar', (*printing, '--published', '29/12/2026'), 'NOT_FOUND', 'YYYY-MM-DD'),
                ('registrar', (*printing, '--published', '2001-12-29'), 'NOT_FOUND', 'nothing to print'),
                ('registrar', ('log', 'show', '--act', 'looked'), 'INVALID_ARGUMENT', 'look_up, ')):
            with self.subTest(remedy):
                done = symbolon(*words, '--profile', self.net.profile(ISSUER, role))
                self.assertEqual((done.code, done.json['error']['code']), (2, code))
                self.assertIn(remedy, done.json['error']['message'])

    def test_a_person_is_offered_the_mapping_that_a_job_must_name(self):
        publish = ('publish', self.csv, '--profile', self.registrar.parent)
        code, seen = at_terminal('yes', *publish)
        self.assertEqual(code, 0, seen)
        self.assertIn(f'The mapping {self.mapping} is used.', seen)
        self.assertIn('20 were already published', seen)
        job = symbolon(*publish)
        self.assertEqual(job.code, 2)
        self.assertIn('--mapping', job.json['error']['message'])

    def test_a_person_says_what_an_unknown_column_holds(self):
        table = self.net.folder / 'other.csv'
        table.write_text('Registration number,Registration date,Surname,Given name,Sex,Date of birth,Miejsce\n'
                         '7/24,2024-05-26,Nowak,Jan,Male,2024-05-20,Radom\n')
        code, seen = at_terminal(f'{NEW_SOURCE}not published\nchange\n7 cradle\nplace of birth\nyes',
                                 'publish', table, '--profile', self.registrar)
        self.assertEqual(code, 0, seen)
        self.assertIn('What does the column "Miejsce" hold?   Radom', seen)
        self.assertEqual(self.do('show', '7/24')['attributes']['birth_place'], 'Radom')

    def test_a_person_sees_the_bad_rows_and_then_publishes_the_good_ones(self):
        table = self.net.folder / 'whole.csv'
        table.write_text('Matrícula,Data do registro,Nome do registrado,Sexo,Data de nascimento,Nome da mãe,UF\n'
                         '7/24,26/05/2024,Maria dos Santos,F,20/05/2024,Ana dos Santos,SP\n'
                         '8/24,26/05/2024,Jo?o Lima,M,21/05/2024,Eva Lima,SP\nTotal: 2\n')
        publish = ('publish', table, '--profile', self.registrar)
        code, seen = at_terminal(NEW_SOURCE + 'real\nno', *publish)
        self.assertEqual((code, len(self.do('list')['records'])), (2, 20), seen)
        self.assertRegex(seen, r'(?s)line 3, 8/24.* Name +Maria dos Santos.* Name +Ana dos Santos.*Not used: UF'
                               r'.*No unused column says.*is a sum.*Publish the 2 good rows\?')
        self.assertFalse(table.with_suffix('.mapping.toml').exists(), 'refused guesses must not be used again')
        at_terminal(NEW_SOURCE, *publish, '--check')
        code, seen = at_terminal('', *publish, '--mapping', table.with_suffix('.mapping.toml'))
        self.assertEqual(code, 2, seen)
        self.assertIn('add --skip-bad', seen)
        code, seen = at_terminal('real\nyes', *publish)
        self.assertEqual((code, seen.count('seem to be lost'), seen.count('✗')), (0, 1, 0), seen)
        self.assertIn('Published 2 records.', seen)
        # A row that may be another person's waits for a clerk, and does not stop the new one.
        table.write_text(table.read_text().replace('Maria dos Santos,F,20', 'Rita Costa,F,19')
                         .replace('Total: 2', '9/24,26/05/2024,Davi Rocha,M,22/05/2024,Lia Rocha,SP'))
        self.assertIn('Published 1 record.', at_terminal('yes', *publish)[1])

    def test_a_cancelled_row_is_not_published_in_haste(self):
        table = self.net.folder / 'notes.csv'

        def publish(answers, *notes):
            rows = (f'{i}/24,2024-05-26,Mensah,{name},M,2024-05-2{i},{note}'
                    for i, (name, note) in enumerate(zip(('Kofi', 'Yaw', 'Kojo', 'Nii', 'Ato'), notes, strict=True)))
            header = 'Birth registration number,Registered on,Surname,Given name,Sex,Date of birth,Note\n'
            table.write_text(header + '\n'.join(rows))
            return at_terminal(NEW_SOURCE + answers, 'publish', table, '--profile', self.registrar)[1]
        self.assertRegex(publish('no', 'Late', 'At home', 'Struck out by order', 'Twin', 'Name added'),
                         r'(?s)says "Struck out by order".*Publish the 5 good rows')
        self.assertIn('nothing was published', publish('\n\n\nyes', 'Kept', 'Kept', 'Gone', 'Kept', 'Kept'))

    def test_an_act_on_an_attestation_names_its_record(self):
        office = {'SYMBOLON_PROFILE': str(self.registrar.parent)}
        listed = symbolon('records', 'list', env=office).json['records']
        self.assertEqual(len(listed), 20)
        record = listed[3]
        code, seen = at_terminal('', 'status', 'set', 'suspended', record['attestation_number'], '--profile', self.registrar)
        self.assertEqual(code, 0, seen)
        self.assertIn(f"birth {record['attributes']['registration_number']} is suspended (attestation {record['attestation_number']})", seen)

    def test_status_set_changes_all_of_its_attestations_or_none(self):
        def status_set(*words, role='registrar'):
            return symbolon('status', 'set', *words, '--profile', self.net.profile(ISSUER, role)).code

        self.assertEqual(status_set('revoked', 1, '--successor', 5), 0)
        self.assertEqual([status_set('revoked', 0, 99), status_set('valid', 1), status_set('revoked', 0, role='verifier')],
                         [2, 2, 2])
        self.assertEqual([self.net.records(ISSUER, 'show', '--attestation', number).json['status'] for number in (0, 1)],
                         ['valid', 'revoked'])

    def test_a_mapping_without_a_retention_period_warns_and_keeps_its_records_for_ever(self):
        self.csv, self.mapping = write_births(self.net.folder, 1, first=21)
        self.mapping.write_text(self.mapping.read_text().replace('keep_years = 100', ''))
        self.assertIn('no_keep_years', [warning['reason'] for warning in self.publish()['warnings']])
        self.assertIsNone(self.net.records(ISSUER, 'show', '980000000021').json['keep_until'])

    def test_a_list_is_in_the_order_of_numbers_and_a_history_has_no_ids(self):
        numbers = re.findall(r'birth (\d+)', at_terminal('', 'records', 'list', '--profile', self.registrar)[1])
        self.assertEqual((len(numbers), numbers), (20, sorted(numbers)))
        seen = at_terminal('', 'records', 'show', numbers[0], '--history', '--profile', self.registrar)[1]
        self.assertRegex(seen, r'history:\s+\d{4}-\d\d-\d\d.* publish')
        self.assertNotRegex(seen.partition('history:')[2], r'\bid \d')

    def test_a_clerk_finds_and_revokes_the_right_record(self):
        self.assertEqual(len(self.do('find', 'given', 'FAMILY')['records']), 20)
        (found,) = self.do('find', '98 0000000007')['records']
        self.assertEqual(found['attributes']['birth_date'], '2023-01-08')
        stranger, shown = (self.net.present(ISSUER, f'98000000000{i}') for i in (6, 7))
        revoke = ('records', 'revoke', '980000000007', '--profile', self.registrar)
        self.assertIn('--yes', symbolon(*revoke).json['error']['message'])
        code, seen = at_terminal('no', *revoke)
        self.assertEqual(code, 2, seen)
        for told in ('birth 980000000007: Family', 'Given', '2023-01-08\r\n', 'This is final'):
            self.assertIn(told, seen)
        self.assertEqual(self.answer(shown), 'accepted')
        self.do('suspend', '980000000007', '--yes')
        self.assertEqual(self.answer(shown), 'suspended')
        self.do('certificate', '980000000007', '--out', self.net.folder / 'sheet.pdf')
        self.assertIn(b'SUSPENDED', subprocess.check_output(['pdftotext', self.net.folder / 'sheet.pdf', '-']))
        self.do('reinstate', '980000000007', '--yes')
        self.assertEqual(self.answer(shown), 'accepted')
        code, seen = at_terminal('yes', *revoke)
        self.assertEqual(code, 0, seen)
        self.assertEqual([self.answer(shown), self.answer(stranger)], ['revoked', 'accepted'])
        # The register still has it, and nobody has said that it should be valid again.
        self.assertEqual(self.counts(), (0, 19, 1))

    def test_a_proposal_asks_a_person_and_no_script(self):
        table = self.net.folder / 'births_per.csv'
        table.write_bytes((SAMPLES / 'exports/births_per.csv').read_bytes().decode().encode('cp1252'))
        propose = ('publish', table, '--profile', self.registrar, '--propose')
        code, seen = at_terminal('windows-1252\n' + NEW_SOURCE + '99\nnot published\n\x04', *propose, self.net.folder / 'asked.toml')
        self.assertEqual((code, seen.count('not one of the answers')), (0, 1), seen)
        self.assertRegex(seen, r'1\. windows-1252 .*[áéíóúñ]')
        source = re.search(r'version = 4\n.*\nsource = "(.*)"', (self.net.folder / 'asked.toml').read_text())[1]
        symbolon(*propose, self.net.folder / 'answered.toml', '--answer', 'unused=none', '--answer', 'encoding=windows-1252', '--source', source)
        self.assertEqual(*((self.net.folder / name).read_text() for name in ('asked.toml', 'answered.toml')))
        self.assertNotIn('press Enter', at_terminal('', *propose, self.net.folder / 'script.toml', '--yes')[1])

    def test_messages_say_what_to_do_next(self):
        for command, advice in ((('status', '1/2026'), 'records show 1/2026'), (('records', 'find'), 'say whom to find'),
                                (('records', 'suspend', '980000000007', '--yes'), "a clerk's decision without a ground"),
                                (('records', 'suspend', '980000000007', '--yes', '--ground=court_order'), 'birth 980000000007:'),
                                (('records', 'show', '980000000007', '--history'), 'ground: a court order')):
            self.assertIn(advice, at_terminal('', *command, '--profile', self.registrar)[1])

    def test_a_check_shows_numbers_as_the_register_writes_them(self):
        self.csv.write_text(self.csv.read_text().replace('980000000001', '1/2026'))
        self.assertIn('1/2026', at_terminal('', 'publish', self.csv, '--mapping', self.mapping, '--check', '--profile', self.registrar)[1])

    def test_a_corrected_export_replaces_what_was_published(self):
        old = self.net.present(ISSUER, '980000000001')
        table = self.csv.read_text()
        self.csv.write_text(table.replace('980000000001', '0980000000001'))
        self.assertEqual([r['reason'] for r in self.publish(code=2)['refusals']], ['other_zeros'])
        self.csv.write_text(table)
        self.csv.write_text(self.csv.read_text().replace('Family,Given', 'Famille,Given', 1))
        refused = self.publish(code=2)
        self.assertEqual(self.publish('--check', code=2)['sums'], refused['sums'])
        self.assertEqual(refused['refusals'], [{'line': 2, 'column': '', 'reason': 'changed_since_published'}])
        code, seen = at_terminal('yes', 'publish', self.csv, '--mapping', self.mapping, '--profile', self.registrar, '--correct')
        self.assertEqual(code, 0, seen)
        self.assertIn('Family → Famille', seen)
        self.assertEqual(self.answer(old), 'replaced')
        self.assertEqual(self.answer(self.net.present(ISSUER, '980000000001')), 'accepted')
        self.assertEqual(self.publish()['unchanged'], 20)
        # By hand, too. What follows from a date is computed again.
        self.do('correct', '980000000002', '--set', 'birth_date=2022-12-31', '--yes')
        (found,) = self.do('find', '980000000002')['records']
        self.assertEqual(found['attributes']['birth_year'], '2022')

    def test_a_second_office_with_the_same_key_is_warned_before_it_revokes(self):
        folder = self.registrar.parent.with_name('second')
        shutil.copytree(self.registrar.parent, folder, ignore=shutil.ignore_patterns('records.vault*'))
        second = ('--profile', folder / 'client.toml')
        csv, mapping = write_births(folder, 2, first=100)
        publish = ('publish', csv, '--mapping', mapping, *second)
        certificate = self.net.present(ISSUER, '980000000001')

        def assert_warns(text, before):
            self.assertRegex(text, r'1 batch signed at \d+-\d\d-\d\d \d\d:\d\d:\d\d UTC')
            for words in ('second office', 'Revoking is for ever'):
                self.assertIn(words, text.partition(before)[0])
            self.assertIn(before, text)

        assert_warns(symbolon(*publish).json['error']['message'], before='--revoke-lost')
        assert_warns(at_terminal('no', *publish, '--revoke-lost')[1], before='Type yes')
        (folder / 'passphrase').write_text('nobody will guess this\n')
        passphrase = ('--backup-passphrase-file', folder / 'passphrase')
        self.net.must('records', 'backup', '--out', folder / 'backup', *passphrase, *second)
        assert_warns(at_terminal('', 'records', 'restore', folder / 'backup', *passphrase, *second)[1], before='--revoke-lost')
        # Until here the first office has lost nothing, and works on.
        self.assertEqual(self.answer(certificate), 'accepted')
        self.assertEqual(self.counts(), (0, 20, 0))
        assert_warns(symbolon(*publish, '--revoke-lost', '--yes').err, before='will be revoked')
        self.assertEqual(self.answer(certificate), 'revoked')

    def test_what_is_erased_does_not_come_back(self):
        """Also by a backup, and also with the vault's key."""
        secrets = self.net.folder / 'passphrase'
        secrets.write_text('nobody will guess this\n')
        backup = self.net.folder / 'vault.backup'
        passphrase = ('--backup-passphrase-file', secrets)
        self.do('backup', '--out', backup, *passphrase)
        shown = self.net.present(ISSUER, '980000000004')
        erased = self.do('erase', '980000000004', '--yes')
        self.assertTrue(erased['erased'])
        self.assertEqual(self.answer(shown), 'revoked')
        # After the backup one record was corrected, one was issued again, and one was published.
        self.do('correct', '980000000005', '--set', 'birth_date=2022-02-02', '--yes')
        self.do('reissue', '980000000006', '--yes')
        self.csv.write_text(self.csv.read_text().replace('2023-01-06', '2022-02-02') +
                            '1,2024-05-06,Late,Comer,F,2023-01-01,Somewhere,1\n')
        self.assertEqual(self.counts(), (1, 19, 1))

        def doctor_warns():
            checkup = symbolon('doctor', '--profile', self.registrar).json
            return 'lost_attestations' in [one['reason'] for one in checkup['warnings']]

        self.vault.unlink()
        wrong = secrets.with_name('wrong')
        wrong.write_text('some other words\n')
        self.assertIn('original file', self.net.records(ISSUER, 'restore', backup, '--backup-passphrase-file', wrong).out)
        backup.with_name('erasures').write_text(self.csv.read_text())
        done = self.net.records(ISSUER, 'restore', backup, *passphrase)
        self.assertEqual((done.code, 'is no copy of records.vault.erasures' in done.err, doctor_warns()), (0, True, True))
        restored = done.json
        self.assertEqual([restored['erased'], restored['replaced'], restored['lost']], [1, 2, 3])
        log = self.net.must('log', 'show', '--profile', self.registrar)['lines']
        self.assertEqual([line['act'] for line in log[:4]], ['begin_log', 'publish', 'back_up', 'restore'])
        self.assertEqual([line['actor_kind'] for line in log if line['act'] == 'erase'], ['connector'])
        self.assertEqual(self.net.records(ISSUER, 'find', '980000000004').code, 2)
        # Nobody can show the three new ones, so they must not stay valid. All three people get new certificates.
        self.assertIn('--revoke-lost', self.publish(code=2)['error']['message'])
        self.assertIn('--revoke-lost', self.net.records(ISSUER, 'reissue', '980000000007', '--yes').out)
        self.assertEqual(self.counts('--revoke-lost', '--decide', 'valid', '--yes'), (3, 17, 1))
        self.assertFalse(doctor_warns())
        lost = self.net.must('status', 20, 21, 22, '--linearizable', '--profile', self.registrar)['statuses']
        self.assertEqual({s['status'] for s in lost}, {'revoked'})
        for number in ('980000000005', '980000000006', '1'):
            self.assertEqual(self.answer(self.net.present(ISSUER, number)), 'accepted')
        self.assertEqual(self.net.audit(ISSUER).code, 0)

    def test_the_vault_opens_for_its_owner_alone(self):
        key = self.vault.with_name('records.vault.key')
        other = key.read_text()
        key.write_text(other[::-1].strip() + '\n')
        self.assertIn('another vault', self.net.records(ISSUER, 'find', 'given').out)
        key.write_text(other)
        passphrase = self.net.folder / 'passphrase'
        passphrase.write_text('nobody will guess this\n')
        self.do('passphrase', '--new-passphrase-file', passphrase)
        self.assertFalse(key.exists())
        self.do('find', 'given', '--passphrase-file', passphrase)
        passphrase.write_text('something else\n')
        self.assertIn('not the passphrase', self.net.records(ISSUER, 'find', 'given', '--passphrase-file', passphrase).out)

    def test_several_clerks_work_at_once(self):
        clerks = []
        for i in range(4):
            folder = self.net.folder / str(i)
            folder.mkdir()
            csv, mapping = write_births(folder, 300, first=1000 + 200 * i)  # a third of each file is also in the next one
            clerks.append(start('publish', csv, '--mapping', mapping, '--profile', self.registrar, '--batch-size', 50))
        for clerk in clerks:
            out, _ = clerk.communicate()
            self.assertEqual(clerk.returncode, 0, out)
        self.assertEqual(self.net.audit(ISSUER).json['attestations'], 20 + 900)


if __name__ == '__main__':
    unittest.main()
