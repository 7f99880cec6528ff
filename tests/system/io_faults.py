"""Fails the file operations and remote calls of the programs that get `env` (io_faults.c)."""
import contextlib
import mmap
import os
import struct

from network import BIN

DISK_ERROR, FULL_DISK, REMOTE = 1, 2, 4
ANY = DISK_ERROR | FULL_DISK | REMOTE
FOR_EVER = 2**62


class IoFaults:
    def __init__(self, file, folder, web_port):
        file.write_bytes(struct.pack('=5q256s256s', 0, 0, 0, 0, web_port, os.fsencode(folder), b'-'))
        with file.open('r+b') as opened:
            self.plan = mmap.mmap(opened.fileno(), 0)
        self.env = {'LD_PRELOAD': f'{BIN.parent / "lib" / "libio_faults.so"} {os.environ.get("LD_PRELOAD", "")}',
                    'SYMBOLON_TEST_IO_FAULTS': str(file)}

    def spare(self, pattern):
        """Files do not count if their path behind the folder matches this extended pattern of fnmatch(3)."""
        struct.pack_into('=256s', self.plan, struct.calcsize('=5q256s'), pattern.encode())

    @property
    def count(self):
        """The operations since `failing` began."""
        return struct.unpack_from('=q', self.plan)[0]

    @contextlib.contextmanager
    def failing(self, kinds, first=1, last=FOR_EVER):
        struct.pack_into('=4q', self.plan, 0, 0, first, last, kinds)
        try:
            yield
        finally:
            struct.pack_into('=q', self.plan, 24, 0)
