"""Finds marked values in bytes, in the forms in which they could hide. All leak tests search with it."""
import base64
import contextlib
import hashlib
import json
import os
import pathlib
import re
import subprocess
import tempfile
import urllib.parse
import zlib
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from network import preloading

BASE45 = b'0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:'
BASE64_RUN = re.compile(rb'[A-Za-z0-9+/_-]{12,}')
ZLIB_OR_GZIP = re.compile(rb'(?=\x78[\x01\x5e\x9c\xda]|\x1f\x8b\x08)')
LAYERS = 3  # A status list is deflated, and then twice in base64.
SHORTEST = 7  # bytes; a shorter value would be found by chance


def tapping(file: pathlib.Path) -> dict[str, str]:
    """The environment in which a program appends all that it sends over TLS to this file (tls_tap.c)."""
    return {**preloading(os.environ['SYMBOLON_TLS_TAP_LIBRARY']), 'SYMBOLON_TLS_TAP': str(file)}


def base45(data: bytes) -> bytes:
    """Leaves out an odd last byte, whose digits depend on what follows it."""
    pairs = (int.from_bytes(data[i:i + 2], 'big') for i in range(0, len(data) - 1, 2))
    return bytes(BASE45[pair // 45**place % 45] for pair in pairs for place in range(3))


def forms(value: str) -> Iterator[bytes]:
    """The value as it may be written, hashed or encoded. `layers` undoes base64 and compression instead."""
    assert len(value.encode()) >= SHORTEST, f'{value} is too short for a marker'
    for text in {value, value.upper(), value.lower(), value.upper().replace(' ', '<')}:
        utf8 = text.encode()
        digest = hashlib.sha256(utf8).digest()
        yield from (utf8, digest, text.encode('utf-16-le'), text.encode('utf-16-be'), base45(utf8), base45(utf8[1:]))
        yield from (json.dumps(text)[1:-1].encode(), urllib.parse.quote(text).encode())
        for digits in utf8.hex(), digest.hex():
            yield from (digits.encode(), digits.upper().encode())


def layers(data: bytes, depth: int = LAYERS) -> Iterator[bytes]:
    """The data, and what all its parts in base64, zlib or gzip decode to."""
    yield data
    if not depth:
        return
    decoded = []
    for run in set(BASE64_RUN.findall(data)):
        for start in range(4):  # The bytes before a text may look like a part of it.
            decoded.append(base64.urlsafe_b64decode(run[start:] + b'A' * ((start - len(run)) % 4)))
    for header in ZLIB_OR_GZIP.finditer(data):
        with contextlib.suppress(zlib.error):
            decoded.append(zlib.decompressobj(zlib.MAX_WBITS | 32).decompress(memoryview(data)[header.start():][:1 << 20]))
    if decoded:
        yield from layers(b'\0'.join(decoded), depth - 1)


def leaks(values: Iterable[str], places: Mapping[Any, bytes]) -> set[tuple[str, str]]:
    """Each value that is found, with the name of each place that has it."""
    def line(data: bytes) -> bytes:
        return data.replace(b'\n', b'\r') + b'\n'

    # grep looks for thousands of forms in one pass. Each place is one line of its input.
    value_of = {line(form): value for value in values for form in forms(value)}
    names = list(map(str, places))
    with tempfile.NamedTemporaryFile() as patterns:
        patterns.write(b''.join(value_of))
        patterns.flush()
        done = subprocess.run(['grep', '--text', '--fixed-strings', '--only-matching', '--line-number', '--file', patterns.name],
                              input=b''.join(line(b'\0'.join(layers(data))) for data in places.values()),
                              stdout=subprocess.PIPE, env={**os.environ, 'LC_ALL': 'C'}, check=False)
    assert done.returncode in (0, 1), 'grep has failed'
    hits = (hit.split(b':', 1) for hit in done.stdout.split(b'\n')[:-1])
    return {(value_of[form + b'\n'], names[int(number) - 1]) for number, form in hits}


def assert_no_leaks(values: Iterable[str], places: Mapping[Any, bytes]) -> None:
    found = leaks(values, places)
    assert not found, ''.join(f'\n{value} is in {place}' for value, place in sorted(found))
