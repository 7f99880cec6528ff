"""Finds grpcurl: where scripts/setup puts it, or else on the PATH."""
import os
import pathlib
import shutil

UNPACKED = pathlib.Path(__file__).resolve().parents[2] / 'build' / 'grpcurl' / 'bin'


def find_grpcurl() -> pathlib.Path:
    found = shutil.which('grpcurl', path=UNPACKED) or shutil.which('grpcurl')
    if found is None:
        raise AssertionError('grpcurl is missing: scripts/setup gets it')
    return pathlib.Path(found)


def path_with_grpcurl(*first: pathlib.Path) -> str:
    """A value of PATH for a shell that runs lines of the manual."""
    return os.pathsep.join([*map(str, first), str(find_grpcurl().parent), os.environ['PATH']])
