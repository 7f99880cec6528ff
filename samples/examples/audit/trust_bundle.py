"""The trust bundle (section 12.3): the only thing that the auditor believes."""
import json
from typing import Any, NamedTuple

from checks import Broken, CannotJudge, checking, distinct, from_base64, require
from entry_header import read_header
from heads import SignedHead, check_head, read_signed_head
from members import Membership
from registry import Genesis, read_genesis

LARGEST_BUNDLE = 128 << 20
FIELDS = {'format', 'genesis', 'membership', 'head', 'needs_segments'}


class Trust(NamedTuple):
    genesis: Genesis
    members: Membership
    date: SignedHead | None

    def proven_size(self) -> int:
        """The ledger has at least this many entries."""
        return max(self.date.head.size if self.date else 0, self.members.last_change())


def without_repeated_fields(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    require(distinct([name for name, _ in pairs]), 'a field is repeated')
    return dict(pairs)


def read_fields(data: bytes) -> dict[str, Any]:
    # No text in a bundle has a bracket, and millions of empty lists would fill the memory.
    if data.count(b'{') + data.count(b'[') > 2:
        raise Broken('it has more brackets than one object with one list needs')
    try:
        fields = json.loads(data.decode('utf-8-sig'), object_pairs_hook=without_repeated_fields)
    except (ValueError, RecursionError):
        raise Broken('it is not JSON') from None
    if not isinstance(fields, dict) or not isinstance(fields.get('membership', []), list):
        raise Broken('it is not an object with a list of member headers')
    require(fields.get('format') == 'symbolon-trust/v1', 'its format is not symbolon-trust/v1')
    require(fields.keys() <= FIELDS, 'it has an unknown field')
    require(fields.get('needs_segments', True) is True, 'its field needs_segments is not true')
    return fields


def read_trust(data: bytes) -> Trust:
    fields = read_fields(data)
    with checking('its genesis'):
        genesis = read_genesis(from_base64(fields.get('genesis', '')))
    members = Membership(genesis)
    for position, text in enumerate(fields.get('membership', []), 1):
        with checking(f'member header {position}'):
            members.follow(read_header(from_base64(text)))
    if 'head' not in fields:
        return Trust(genesis, members, None)
    with checking('its head'):
        date = read_signed_head(from_base64(fields['head']))
        check_head(date, members, None)
    return Trust(genesis, members, date)


def load_trust(path: str) -> Trust:
    """A fault of the bundle is no fault of the export, so it ends the audit without a finding."""
    with open(path, 'rb') as file:
        data = file.read(LARGEST_BUNDLE + 1)
    if len(data) > LARGEST_BUNDLE:
        raise CannotJudge(f'the trust bundle {path} is larger than 128 MiB')
    try:
        return read_trust(data)
    except Broken as broken:
        raise CannotJudge(f'the trust bundle {path} is refused: {broken.cause}') from None
    except MemoryError:
        raise CannotJudge(f'the trust bundle {path} is refused: it does not fit into the memory') from None
