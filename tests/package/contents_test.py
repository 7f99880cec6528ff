"""contents_test.py FOLDER: its packages have the notices of what they contain, and a scanner can use their bill of materials."""
import json
import pathlib
import platform
import subprocess
import sys
import tempfile
import unittest
import urllib.parse
from typing import Any

FOLDER = pathlib.Path(sys.argv[1])
SYSTEM = platform.freedesktop_os_release()


def properties(part: dict[str, Any]) -> dict[str, str]:
    return {one['name']: one['value'] for one in part.get('properties', [])}


def qualifiers(part: dict[str, Any]) -> dict[str, str]:
    return dict(urllib.parse.parse_qsl(part['purl'].partition('?')[2]))


class Contents(unittest.TestCase):
    def setUp(self) -> None:
        bill = json.loads(next(FOLDER.glob('*.cdx.json')).read_text(encoding='utf-8'))
        self.parts = {part['bom-ref']: part for part in bill['components']}
        self.needs = {one['ref']: one['dependsOn'] for one in bill['dependencies']}
        self.debs = {ref: part for ref, part in self.parts.items() if part.get('purl', '').startswith('pkg:deb/')}

    def test_the_systems_packages_belong_to_their_system(self) -> None:
        [system] = [part for part in self.parts.values() if part['type'] == 'operating-system']
        self.assertEqual((system['name'], system['version']), (SYSTEM['ID'], SYSTEM['VERSION_ID']))
        self.assertCountEqual(self.needs[system['bom-ref']], self.debs)
        self.assertEqual({qualifiers(part)['distro'] for part in self.debs.values()}, {'{ID}-{VERSION_ID}'.format_map(SYSTEM)})

    def test_a_library_names_the_source_under_which_its_faults_are_filed(self) -> None:
        for start, source in (('libssl3', 'openssl'), ('librocksdb-dev', 'rocksdb'), ('libboost1', r'boost1\.\d+')):
            [part] = [part for part in self.debs.values() if part['name'].startswith(start)]
            self.assertRegex(properties(part)['aquasecurity:trivy:SrcName'], f'^{source}$')
            self.assertRegex(qualifiers(part)['upstream'], rf'^{source}@\d')

    def test_each_package_has_the_notices_of_what_it_contains(self) -> None:
        for name in ('symbolon', 'symbolon-node', 'libsymbolon0'):
            [ref] = [ref for ref, part in self.parts.items() if part['name'] == name]
            needed = [self.debs[one] for one in self.needs[ref] if one in self.debs]
            embedded = [part['name'] for part in needed if 'symbolon:embedded' in properties(part)]
            self.assertIn('libtoml11-dev', embedded)
            with tempfile.TemporaryDirectory() as root:
                subprocess.run(['dpkg-deb', '--extract', next(FOLDER.glob(f'{name}_*.deb')), root], check=True)
                for part in embedded:
                    self.assertEqual(pathlib.Path(root, 'usr/share/doc', name, 'embedded', part, 'copyright').read_bytes(),
                                     pathlib.Path('/usr/share/doc', part, 'copyright').read_bytes())


if __name__ == '__main__':
    unittest.main(argv=sys.argv[:1])
