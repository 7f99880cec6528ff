"""How a broken rule is reported, and how bytes are decoded.

Section numbers in all modules are those of docs/specification/formats.md. Verdicts are those of verdicts.md beside it.
"""
import base64
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from itertools import pairwise
from typing import Any, TypeVar

MAX_U64 = 2**64 - 1
ZERO_HASH = bytes(32)

Item = TypeVar('Item')


class Broken(Exception):
    """A rule of the specification is broken. `verdict` is the name that verdicts.md has for this, if it has one."""

    def __init__(self, cause: str, verdict: str | None = None):
        super().__init__(cause)
        self.cause = cause
        self.verdict = verdict
        self.entry: int | None = None


class CannotJudge(Exception):
    """The audit cannot be made. This says nothing about the ledger."""


def require(condition: object, cause: str, verdict: str | None = None) -> None:
    """Every check of a rule of the ledger is one call of this function."""
    if not condition:
        raise Broken(cause, verdict)


@contextmanager
def checking(subject: str, verdict: str | None = None, entry: int | None = None) -> Iterator[None]:
    """Names the subject of the checks inside, and gives a verdict to those that have none of their own."""
    try:
        yield
    except Broken as broken:
        broken.cause = f'{subject}: {broken.cause}'
        broken.verdict = broken.verdict or verdict
        broken.entry = broken.entry or entry
        raise


def ascending(values: Iterable[Any]) -> bool:
    """Whether the values are sorted, and each occurs once."""
    return all(earlier < later for earlier, later in pairwise(values))


def distinct(values: list[Any]) -> bool:
    return len(set(values)) == len(values)


def label(text: str) -> bytes:
    return text.encode() + b'\0'


def tag(text: str) -> bytes:
    return text.encode().ljust(16, b'\0')


def from_base64(text: str | bytes) -> bytes:
    try:
        data = base64.b64decode(text)
    except (TypeError, ValueError):
        raise Broken('a value is not in base64') from None
    # Python's decoder skips foreign characters and unused bits, but every value has exactly one encoding (section 1).
    encoded = base64.b64encode(data)
    require(text in (encoded, encoded.decode()), 'a value is not in canonical base64')
    return data


class Reader:
    """Decodes the notation of section 1. A `width` is the size of an integer, a length or a count in bytes."""

    def __init__(self, data: bytes):
        self.data = data
        self.position = 0

    def take(self, length: int) -> bytes:
        start = self.position
        self.position += length
        if self.position > len(self.data):
            raise Broken('the bytes end too early')
        return self.data[start:self.position]

    def number(self, width: int, least: int = 0, most: int = MAX_U64) -> int:
        value = int.from_bytes(self.take(width), 'big')
        require(value >= least, 'a value, length or count is below its range')
        require(value <= most, 'a value, length or count is above its range')
        return value

    def vector(self, width: int, least: int = 0, most: int = MAX_U64) -> bytes:
        return self.take(self.number(width, least, most))

    def items(self, width: int, read: Callable[['Reader'], Item], least: int = 0, most: int = MAX_U64) -> tuple[Item, ...]:
        return tuple(read(self) for _ in range(self.number(width, least, most)))

    def expect(self, prefix: bytes) -> None:
        require(self.take(len(prefix)) == prefix, 'the bytes begin with the wrong label')

    def consumed(self) -> bytes:
        return self.data[:self.position]

    def has_more(self) -> bool:
        return self.position < len(self.data)

    def finish(self) -> None:
        require(not self.has_more(), 'bytes are left over at the end')
