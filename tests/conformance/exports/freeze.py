"""Writes cases.json and cases.tar.xz from the generator. Run it after adding a case."""
import io
import json
import lzma
import pathlib
import tarfile

from generator import (cases_decisions, cases_entries, cases_files, cases_heads, cases_nodes, cases_transactions, cases_trust)

INDEX = pathlib.Path(__file__).resolve().with_name('cases.json')
ARCHIVE = INDEX.with_name('cases.tar.xz')
MODULES = cases_entries, cases_transactions, cases_decisions, cases_nodes, cases_heads, cases_files, cases_trust
CHECKED_AT = '2026-01-02T00:00:00Z'


def generate():
    """Returns the rows of the index, and the files of the archive by their names."""
    rows, files, bundles = [], {}, {}
    for case in (case for module in MODULES for group in module.GROUPS for case in group()):
        if any(row['name'] == case.name for row in rows):
            raise ValueError(f'two cases are named {case.name}')
        trust = bundles.setdefault(case.trust, f'trust/{case.name if bundles else "usual"}.json')
        files |= {trust: case.trust} | {f'exports/{case.name}/{name}': content for name, content in case.files.items()}
        rows.append({'name': case.name, 'about': case.about, 'trust': trust, 'time': CHECKED_AT} | case.expected)
    return rows, files


def index_text(rows):
    """Gives each case and each rejected entry a line."""
    lines = [json.dumps(row).replace('{"index"', '\n  {"index"').replace(', \n', ',\n') for row in rows]
    return '[\n' + ',\n'.join(lines) + '\n]\n'


def archive_bytes(files):
    tar = io.BytesIO()
    with tarfile.open(fileobj=tar, mode='w', format=tarfile.USTAR_FORMAT) as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return lzma.compress(tar.getvalue(), preset=7 | lzma.PRESET_EXTREME)


def main():
    rows, files = generate()
    INDEX.write_text(index_text(rows), encoding='utf-8')
    ARCHIVE.write_bytes(archive_bytes(files))
    print(f'{len(rows)} cases in {ARCHIVE.stat().st_size} bytes')


if __name__ == '__main__':
    main()
