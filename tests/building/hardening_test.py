"""hardening_test.py FOLDER: our programs have stack canaries and full RELRO. The folder is a build folder, or has the packages.

Libraries that are linked in have canaries of their own, so a list of imported symbols proves nothing. This reads our functions.
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile

# The compiler guards only functions with an array or a variable whose address is taken. Large functions nearly all have one.
LARGEST, LEAST_GUARDED = 20, 15
PACKAGED = ('usr/bin/symbolond', 'usr/bin/symbolon', 'usr/lib/libsymbolon.so.0')
BUILT = ('bin/symbolond', 'bin/symbolon', 'agency/sdk/libsymbolon.so')


def output(*command):
    return subprocess.check_output(command, stderr=subprocess.STDOUT, text=True)


def check_program(program, symbols):
    headers = output('readelf', '--wide', '--program-headers', '--dynamic', program)
    assert 'GNU_RELRO' in headers and 'BIND_NOW' in headers, f'{program} lacks full RELRO'
    assert 'file type is DYN' in headers, f'{program} is not position-independent'
    assert re.search(r'GNU_STACK.* RW ', headers), f'{program} has an executable stack'
    assert '__glibcxx_assert_fail' in output('nm', '--dynamic', program), f"{program} lacks the standard library's assertions"

    ours = re.findall(r'^(\w+) (\w+) [tT] _ZNK?8symbolon\w+$', output('nm', '--print-size', '--size-sort', symbols), re.M)
    guarded = 0
    for start, size in ours[-LARGEST:]:
        end = int(start, 16) + int(size, 16)
        code = output('objdump', '--disassemble', f'--start-address=0x{start}', f'--stop-address={end}', program)
        guarded += bool(re.search('%fs:0x28|__stack_chk_fail', code))  # x86-64 keeps the canary at that address.
    print(f'{program.name}: {guarded} of our {LARGEST} largest functions have a canary')
    assert guarded >= LEAST_GUARDED, f'{program} lacks canaries'


def check_packaged(root, program):
    sections = output('readelf', '--wide', '--sections', '--notes', program)
    assert '.debug_info' not in sections, f'{program} is not stripped'
    build_id = re.search(r'Build ID: (\w+)', sections)[1]
    symbols = root / f'usr/lib/debug/.build-id/{build_id[:2]}/{build_id[2:]}.debug'
    check_program(program, symbols)
    assert '.debug_info' in output('readelf', '--wide', '--sections', symbols), f'{symbols} has no debug information'


def check_optimised(build):
    """The packages do not record the compiler's command lines, because those name the folder of the build."""
    for unit in json.loads((build / 'compile_commands.json').read_text()):
        if 'symbolon_cold_headers' not in unit['command']:  # Only a quick build uses this precompiled header.
            assert re.findall(r' -O\w*', unit['command'])[-1:] == [' -O2'], f'a part is not optimised: {unit["command"]}'


def main(folder):
    packages = list(folder.glob('*.*deb'))  # Ubuntu calls those with symbols .ddeb.
    if not packages:
        for name in BUILT:
            check_program(folder / name, folder / name)
        return
    check_optimised(folder.resolve().parent / 'hardened')
    with tempfile.TemporaryDirectory() as root:
        for package in packages:
            output('dpkg-deb', '--extract', package, root)
        for name in PACKAGED:
            check_packaged(pathlib.Path(root), pathlib.Path(root, name))


if __name__ == '__main__':
    main(pathlib.Path(sys.argv[1]))
