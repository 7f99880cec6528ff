"""The files of an export (section 12.1): their names, and how they are read."""
import http.client
import os
import stat
import urllib.error
import urllib.request
from abc import ABC, abstractmethod
from collections.abc import Iterator

from checks import Broken, CannotJudge, Reader

TILE_WIDTH = 256
LARGEST_MEMBERSHIP = 128 << 20  # No trust bundle could hold more (section 12.3).
ATTEMPTS = 20
TIMEOUT_SECONDS = 60


def path_number(number: int) -> str:
    groups = [f'{number % 1000:03}']
    while number := number // 1000:
        groups.insert(0, f'x{number % 1000:03}')
    return '/'.join(groups)


def tiles(level: int | str, count: int) -> Iterator[tuple[str, range]]:
    """The name of each tile of a level that has `count` items, and the positions of its items."""
    for number, first in enumerate(range(0, count, TILE_WIDTH)):
        width = min(TILE_WIDTH, count - first)
        yield f'tile/{level}/{path_number(number)}' + (f'.p/{width}' if width < TILE_WIDTH else ''), range(first, first + width)


def split_headers(data: bytes) -> Iterator[bytes]:
    reader = Reader(data)
    while reader.has_more():
        yield reader.vector(2)


class Export(ABC):
    """`largest` is the most bytes that a file can rightly have. One more is read, so that a longer file fails its check."""

    @abstractmethod
    def find(self, name: str, largest: int) -> bytes | None:
        """The file's content, or None if it is missing."""

    def read(self, name: str, largest: int) -> bytes:
        data = self.find(name, largest)
        if data is None:
            raise Broken('it is missing')
        return data

    def other_files(self) -> list[str]:
        """The files that the audit has not read, except those that section 12.1 names as no part of the ledger."""
        return []


class Directory(Export):
    def __init__(self, path: str):
        self.path = path
        self.names_read: set[str] = set()

    def find(self, name: str, largest: int) -> bytes | None:
        path = os.path.join(self.path, name)
        try:
            status = os.stat(path)  # before opening, because a named pipe would stop the audit for ever
            if not stat.S_ISREG(status.st_mode):
                raise Broken(f'{name} is not a regular file')
            with open(path, 'rb') as file:
                data = file.read(min(largest, status.st_size) + 1)
        except (FileNotFoundError, NotADirectoryError):
            return None
        self.names_read.add(name)
        return data

    def other_files(self) -> list[str]:
        names = (os.path.relpath(os.path.join(folder, file), self.path)
                 for folder, _, files in os.walk(self.path) for file in files)
        return sorted(name for name in names
                      if name not in self.names_read and name != 'cosigned' and not name.startswith('statuslists/'))


class WebServer(Export):
    """A node's web port, or any server of an export. Three files change while a ledger grows, so they are fetched together."""

    def __init__(self, address: str):
        self.address = address.rstrip('/')
        for _ in range(ATTEMPTS):
            self.newest = {name: self.fetch(name, LARGEST_MEMBERSHIP) for name in ('head', 'membership', 'checkpoint')}
            if self.fetch('head', LARGEST_MEMBERSHIP) == self.newest['head']:
                return
        raise CannotJudge(f'the head at {address} changes too fast, so audit a copy that `symbolon export` has made')

    def fetch(self, name: str, largest: int) -> bytes | None:
        try:
            with urllib.request.urlopen(f'{self.address}/{name}', timeout=TIMEOUT_SECONDS) as answer:
                data: bytes = answer.read(largest + 1)
                if answer.length and len(data) <= largest:
                    raise CannotJudge(f'the download of {self.address}/{name} was cut off')
                return data
        except (OSError, ValueError, http.client.HTTPException) as error:
            if isinstance(error, urllib.error.HTTPError) and error.code == 404:
                return None
            raise CannotJudge(f'{self.address}/{name} cannot be fetched: {error}') from None

    def find(self, name: str, largest: int) -> bytes | None:
        return self.newest[name] if name in self.newest else self.fetch(name, largest)


def open_export(place: str) -> Export:
    export = WebServer(place) if place.startswith(('http://', 'https://')) else Directory(place)
    for name in ('genesis', 'head', 'checkpoint'):
        if export.find(name, 0) is None:
            raise CannotJudge(f'{place} has no file {name}, so it is no export')
    return export
