"""The check of the interface notices a broken promise, and accepts it only with an entry in the changelog."""
import pathlib
import tempfile
import unittest

import interface
import promises
from workplace import write

RELEASED = {'command symbolon status', 'command symbolon status get', 'flag symbolon status get --linearizable switch optional',
            'flag symbolon records export --with-iss switch optional', 'flag symbolon records export --out VALUE',
            'exit symbolon verify (expired): 4', 'json symbolon verify: status.as_of_index number',
            'json symbolon verify: status.value string', 'json symbolon status: as_of_index number',
            'json service POST /v1/find: attestationNumber string'}


def broken(gone, entries, section='Removed', release='2.0.0', more=()):
    """Returns what is reported if the facts with this text go."""
    today = {fact for fact in RELEASED if gone not in fact}.union(more)
    sections = {'2.0.0': '', '1.0.0': '', release: f'### {section}\n\n' + ''.join(f'- {entry}\n' for entry in entries)}
    changelog = '# Changelog\n' + ''.join(f'\n## {version} - 2030-01-01\n\n{text}' for version, text in sections.items())
    return promises.unannounced(interface.lost(RELEASED, today), today, promises.announcements(changelog, '1.0.0'))


class Promises(unittest.TestCase):
    def test_an_option_may_go_only_with_a_new_entry_that_names_it_and_its_command(self):
        entry, option = '`records export --with-iss` had no effect.', ['flag symbolon records export --with-iss switch optional']
        self.assertEqual(broken('--with-iss', [entry]), [])
        self.assertEqual(broken('--with-iss', []), option)
        self.assertEqual(broken('--with-iss', ['`records export --without-iss`', '`verify --with-iss`']), option)
        self.assertEqual(broken('--with-iss', [entry], section='Added'), option)
        self.assertEqual(broken('--with-iss', [entry], release='1.0.0'), option)

    def test_the_entry_for_a_command_covers_its_options_but_not_the_reverse(self):
        self.assertEqual(broken('status get', ['`status get` is gone.']), [])
        self.assertEqual(len(broken('status get', ['`status --linearizable` is gone.'])), 2)

    def test_the_entry_for_one_command_s_field_covers_no_other_command(self):
        self.assertEqual(broken('as_of_index', ['`verify` has lost `as_of_index`.']),
                         ['json symbolon status: as_of_index number'])
        self.assertEqual(broken('/v1/find', ['`/v1/find` has lost `attestationNumber`.']), [])

    def test_another_exit_code_needs_an_entry_too(self):
        now = ['exit symbolon verify (expired): 1']
        self.assertEqual(broken('(expired)', ['`verify` exits with 1 for an expired paper.'], 'Changed', more=now), [])
        self.assertEqual(len(broken('(expired)', ['`verify` is faster.'], 'Changed', more=now)), 1)

    def test_a_field_that_the_manual_does_not_show_is_not_promised(self):
        source = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        write(source / 'README.md', 'Read `status.value` of `symbolon verify`, or call `/v1/find`.')
        write(source / 'proto/service.proto', 'uint64 attestation_number = 1;')
        write(source / 'proto' / promises.PEERS_PROTO, 'uint64 as_of_index = 1;')
        self.assertEqual(RELEASED.difference(promises.documented(RELEASED, source)),
                         {'json symbolon verify: status.as_of_index number', 'json symbolon status: as_of_index number'})

    def test_a_renamed_field_is_lost_though_its_name_occurs_elsewhere(self):
        def facts(**said):
            return set(interface.of_json('x', said))

        released = interface.listed(facts(count=1, rows=[{'count': 2}], notes=[], status=None))
        grown = {'count': 1, 'rows': [{'count': 2, 'new': 3}], 'notes': ['text'], 'status': {'as_of': 4}}
        self.assertEqual(interface.lost(released, facts(**grown)), [])
        self.assertEqual(interface.lost(released, facts(**grown | {'rows': [{'total': 2}]})), ['json x: rows[].count number'])
        self.assertEqual(interface.lost(released, facts(**grown | {'count': '1'})), ['json x: count number'])

    def test_a_flag_may_become_optional_but_not_required(self):
        optional, required = (set(interface.flags_in('x', f'  --out TEXT{"":18}File\n{notes}'))
                              for notes in ('', f'{"":30}(required)\n'))
        self.assertEqual(interface.lost(required, optional), [])
        self.assertEqual(interface.lost(optional, required), ['flag x --out VALUE optional'])


if __name__ == '__main__':
    unittest.main()
