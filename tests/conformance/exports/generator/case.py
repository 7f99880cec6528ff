"""A case is an export, a trust bundle and the answer that the specification demands."""
import dataclasses


@dataclasses.dataclass(frozen=True)
class Case:
    name: str
    about: str
    files: dict
    trust: bytes
    expected: dict


def make(name, about, ledger, expected, files=None, trust=None):
    """`files` replaces files of the ledger's export, or with None removes them."""
    kept = {path: content for path, content in (ledger.export() | (files or {})).items() if content is not None}
    return Case(name, about, kept, ledger.trust() if trust is None else trust, expected)


def sound(name, about, ledger, **options):
    return make(name, about, ledger, {'answer': 'sound', 'rejected': list(ledger.rejected)}, **options)


def unsound(name, about, ledger, entry=None, reason=None, **options):
    """Names an entry or a reason only where the specification leaves no choice."""
    stated = {key: value for key, value in {'entry': entry, 'reason': reason}.items() if value is not None}
    return make(name, about, ledger, {'answer': 'unsound'} | stated, **options)


def no_finding(name, about, ledger, **options):
    return make(name, about, ledger, {'answer': 'no_finding'}, **options)


def fails_at(reason, name, about, ledger, draft, counts=False):
    """The voters sign a head over the ledger and one more entry, at which an audit must fail."""
    ledger.append(draft, counts)
    return unsound(name, about, ledger, ledger.size, reason)
