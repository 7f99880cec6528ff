#!/usr/bin/python3
"""Audits an export of a Symbolon ledger, by section 12.1 of docs/specification/formats.md.

The exit code is 0 if the export is sound, 1 if it is not, and 2 if the audit cannot be made.
"""
import argparse
import json
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field

from checks import Broken, CannotJudge, Reader, checking, require
from crypto import leaf_hash, merkle_root, test_library
from entry_header import has_unknown_rules, read_header
from export_files import LARGEST_MEMBERSHIP, TILE_WIDTH, Export, open_export, path_number, split_headers, tiles
from heads import Head, check_checkpoint, check_head, read_signed_head
from ledger_state import Ledger
from transactions import LARGEST_BODY
from trust_bundle import Trust, load_trust

SOUND, NOT_SOUND, CANNOT_JUDGE = 0, 1, 2
LARGEST_HEAD = LARGEST_CHECKPOINT = 1 << 20
LARGEST_ENTRY_TILE = TILE_WIDTH * (2 + 65535)


@dataclass
class Outcome:
    code: int = SOUND
    problem: str | None = None
    entry: int | None = None
    reason: str | None = None
    ledger: Ledger | None = None
    other_files: list[str] = field(default_factory=list)
    later_entries: int = 0


def follow_members(membership: bytes, trust: Trust) -> bool:
    """Step 2. The result is false if a member header names unknown rules."""
    known = {header.data for header in trust.members.headers}
    for data in split_headers(membership):
        if has_unknown_rules(data):
            return False
        if data not in known:
            trust.members.follow(read_header(data))
    return True


def read_entries(export: Export, size: int) -> Iterator[tuple[int, bytes, bytes]]:
    """Each entry's index, its header, and the leaf hash that tile level 0 has for it."""
    for (hashes_name, positions), (headers_name, _) in zip(tiles(0, size), tiles('entries', size)):
        with checking(f'the file {hashes_name}'):
            reader = Reader(export.read(hashes_name, 32 * TILE_WIDTH))
            hashes = [reader.take(32) for _ in positions]
            reader.finish()
        with checking(f'the file {headers_name}'):
            reader = Reader(export.read(headers_name, LARGEST_ENTRY_TILE))
            headers = [reader.vector(2) for _ in positions]
            reader.finish()
        yield from zip((position + 1 for position in positions), headers, hashes)


def compare_with_date(trust: Trust, ledger: Ledger) -> None:
    """Step 6: the trust bundle's date is an earlier head that the auditor has kept."""
    if trust.date and trust.date.head.size == len(ledger.leaves):
        kept = trust.date.head
        with checking("the trust bundle's head"):
            ledger.check_gives(kept._replace(voters_digest=trust.members.voters[kept.voters_index].digest))


def replay(export: Export, head: Head, trust: Trust, ledger: Ledger) -> None:
    """Steps 4 to 6."""
    compare_with_date(trust, ledger)
    for index, header, stored_hash in read_entries(export, head.size):
        with checking(f'entry {index}', entry=index):
            require(leaf_hash(header) == stored_hash, 'its header does not have the leaf hash in tile level 0')
            ledger.append(header, export.find(f'body/{path_number(index)}', LARGEST_BODY))
        compare_with_date(trust, ledger)
    with checking('the file head'):
        ledger.check_gives(head)


def check_upper_tiles(export: Export, hashes: list[bytes], level: int = 1) -> None:
    """Step 7. `hashes` are those of the level below."""
    roots = [merkle_root(hashes[end - TILE_WIDTH:end]) for end in range(TILE_WIDTH, len(hashes) + 1, TILE_WIDTH)]
    for name, positions in tiles(level, len(roots)):
        with checking(f'the file {name}'):
            require(export.read(name, 32 * TILE_WIDTH) == b''.join(roots[positions.start:positions.stop]),
                    'the entries do not lead to its hashes')
    if roots:
        check_upper_tiles(export, roots, level + 1)


def audit(export: Export, trust: Trust, ledger: Ledger) -> None:
    """The steps of section 12.1. The first broken rule ends them."""
    genesis = trust.genesis
    with checking('the file genesis'):
        require(export.read('genesis', len(genesis.data)) == genesis.data, "it is not the trust bundle's genesis")
    with checking('the file membership'):
        membership = export.find('membership', LARGEST_MEMBERSHIP) or b''
        if len(membership) > LARGEST_MEMBERSHIP:
            raise CannotJudge('the file membership is larger than 128 MiB')
        knows_members = follow_members(membership, trust)
    with checking('the file head'):
        signed = read_signed_head(export.read('head', LARGEST_HEAD))
        # Otherwise the audit cannot succeed: either the entries have these rules too, or the file `membership` is wrong.
        if knows_members:
            check_head(signed, trust.members, trust.date)

    replay(export, signed.head, trust, ledger)

    with checking('the file membership'):
        expected = b''.join(len(header.data).to_bytes(2, 'big') + header.data for header in ledger.members.headers)
        require(membership == expected, 'it does not have exactly the member headers of the ledger')
    check_upper_tiles(export, ledger.leaves)
    with checking('the file checkpoint'):
        check_checkpoint(export.read('checkpoint', LARGEST_CHECKPOINT), signed.head, genesis.origin, trust.members.registry)


def judge(place: str, trust_path: str) -> Outcome:
    ledger = None
    try:
        test_library()
        trust = load_trust(trust_path)
        proven_size = trust.proven_size()  # The audit adds the export's member headers to those of the bundle.
        export = open_export(place)
        ledger = Ledger(trust.genesis)
        audit(export, trust, ledger)
        return Outcome(ledger=ledger, other_files=export.other_files(), later_entries=max(0, proven_size - len(ledger.leaves)))
    except Broken as broken:
        cause = f'{broken.cause} ({broken.verdict})' if broken.verdict else broken.cause
        if broken.verdict == 'rules_unknown':  # section 7.4
            return Outcome(CANNOT_JUDGE, f'The export cannot be judged: {cause}.', broken.entry, broken.verdict, ledger)
        return Outcome(NOT_SOUND, f'The export is not sound: {cause}.', broken.entry, broken.verdict, ledger)
    except (CannotJudge, OSError) as error:
        return Outcome(CANNOT_JUDGE, f'The export cannot be judged: {error}.', ledger=ledger)
    except Exception as error:  # Python would exit with 1, which would blame the export for a fault of this program.
        return Outcome(CANNOT_JUDGE, f'The export cannot be judged, because this program has failed: {error!r}.', ledger=ledger)


def report(outcome: Outcome, as_json: bool) -> str:
    """Size, attestations and rejected entries are those of the entries that the audit has replayed."""
    ledger = outcome.ledger
    size, attestations, rejected = (len(ledger.leaves), len(ledger.statuses), ledger.rejected) if ledger else (0, 0, [])
    if as_json:
        return json.dumps({'sound': outcome.code == SOUND, 'problem': outcome.problem, 'entry': outcome.entry,
                           'reason': outcome.reason, 'size': size, 'attestations': attestations,
                           'later_entries': outcome.later_entries,
                           'rejected': [{'index': index, 'verdict': verdict} for index, verdict in rejected]})
    lines = [f'The nodes have rightly rejected entry {index}: {verdict}.' for index, verdict in rejected]
    lines += [f'The file {name!a} is no part of the export, and was not checked.' for name in outcome.other_files]
    if outcome.later_entries == 1:
        lines.append('The trust bundle proves 1 later entry, which was not audited.')
    elif outcome.later_entries:
        lines.append(f'The trust bundle proves {outcome.later_entries} later entries, which were not audited.')
    lines.append(outcome.problem or f'The export is sound. Entries: {size}. Attestations: {attestations}.')
    return '\n'.join(lines)


def main(argv: list[str]) -> int:
    """`argv` has the arguments without the program's name."""
    parser = argparse.ArgumentParser(prog='audit.py', description=__doc__)
    parser.add_argument('export', metavar='EXPORT', help="the directory of an export, or the URL of a node's web port")
    parser.add_argument('--trust', metavar='FILE', required=True, help='a trust bundle from a source that you trust')
    parser.add_argument('--json', action='store_true', help='print the outcome as one JSON object')
    try:
        arguments = parser.parse_args(argv)
    except SystemExit as stop:
        return CANNOT_JUDGE if stop.code else 0
    outcome = judge(arguments.export, arguments.trust)
    try:
        print(report(outcome, arguments.json), flush=True)
    except (OSError, UnicodeError) as error:
        print(f'The outcome cannot be written: {error}.', file=sys.stderr)
        with suppress(OSError):
            sys.stdout.close()  # Otherwise Python would try again at its end, and exit with another code.
        return CANNOT_JUDGE
    return outcome.code


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
