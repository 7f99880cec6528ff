"""The files of an export (section 12.1): their names, and how they are read."""
import os
from collections.abc import Iterator

from checks import Broken, CannotJudge, Reader

TILE_WIDTH = 256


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


class Export:
    def __init__(self, directory: str):
        self.directory = directory
        self.names_read: set[str] = set()
        for name in ('genesis', 'head', 'checkpoint'):
            if not os.path.exists(os.path.join(directory, name)):
                raise CannotJudge(f'{directory} has no file {name}, so it is no export')

    def find(self, name: str, largest: int) -> bytes | None:
        """The file's content, or None if it is missing. Of a file that is too large, one byte too many is read."""
        path = os.path.join(self.directory, name)
        try:
            # Without O_NONBLOCK, a named pipe in the place of a file would stop the audit for ever.
            with open(path, 'rb', opener=lambda path, flags: os.open(path, flags | os.O_NONBLOCK)) as file:
                data = file.read(min(largest, os.fstat(file.fileno()).st_size) + 1) or b''
        except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
            return None
        self.names_read.add(name)
        return data

    def read(self, name: str, largest: int) -> bytes:
        data = self.find(name, largest)
        if data is None:
            raise Broken('it is missing')
        return data

    def other_files(self) -> list[str]:
        """The files that the audit has not read, except those that section 12.1 names as no part of the ledger."""
        names = (os.path.relpath(os.path.join(folder, file), self.directory)
                 for folder, _, files in os.walk(self.directory) for file in files)
        return sorted(name for name in names
                      if name not in self.names_read and name != 'cosigned' and not name.startswith('statuslists/'))
