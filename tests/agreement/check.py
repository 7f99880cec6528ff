#!/usr/bin/env python3
"""check.py [--full] [NAME...]: checks agreement.pml with Spin. Without arguments, the small networks and their shortcuts."""
import pathlib
import re
import subprocess
import sys
import tempfile

MODEL = pathlib.Path(__file__).with_name('agreement.pml').resolve()
TWO_HISTORIES, DEAD_END = 'two histories', 'dead end'
PLAIN = dict(VOTERS=4, TERMS=3, ENTRIES=3, CHANGES=0, LOSS=0, SWITCH=0)

SMALL = {
    'four': {},
    'members': dict(VOTERS=5, TERMS=2, ENTRIES=2, CHANGES=1),
    'loss': dict(TERMS=2, LOSS=1),
    'switch': dict(TERMS=2, SWITCH=1),
}
FULL = {
    'four-full': dict(ENTRIES=6),
    'five-full': dict(VOTERS=5, ENTRIES=5),
    'six-full': dict(VOTERS=6, ENTRIES=4),
    'four-members-full': dict(CHANGES=1),
    'five-members-short': dict(VOTERS=5, TERMS=2, CHANGES=1),
    'five-members-full': dict(VOTERS=5, CHANGES=1),
    'four-loss-full': dict(ENTRIES=4, LOSS=1),
    'six-loss-full': dict(VOTERS=6, LOSS=1),
    'four-switch-full': dict(ENTRIES=5, SWITCH=1),
    'five-switch-full': dict(VOTERS=5, ENTRIES=4, SWITCH=1),
}
# Each is a macro of the model, with the network in which it must fail, and how.
SHORTCUTS = {
    'HEADS_ARE_LOCKS': ('four', TWO_HISTORIES),
    'LOCKS_WITHOUT_ENTRIES': ('four', DEAD_END),
    'TAKES_CERTIFICATES_FROM_ANYBODY': ('four', DEAD_END),
    'COUNTS_APPENDED_MEMBERS': ('members', TWO_HISTORIES),
    'WITHHOLDS_PROOFS_OF_CHANGES': ('five-members-short', DEAD_END),
    'FORGETS_ITS_ACK': ('loss', TWO_HISTORIES),
    'NEEDS_THE_LOST': ('loss', DEAD_END),
    'LIES_DURING_SWITCH': ('switch', TWO_HISTORIES),
}


def search(network, shortcut, optimise):
    """What an exhaustive search finds, or None; and the number of states."""
    macros = PLAIN | network | {name: int(name == shortcut) for name in SHORTCUTS}
    with tempfile.TemporaryDirectory() as folder:
        def run(*command):
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
            if done.returncode != 0:
                sys.exit(f'{command[0]} has failed:\n{done.stdout}{done.stderr}')
            return done.stdout
        run('spin', *(f'-D{name}={value}' for name, value in macros.items()), '-a', MODEL)
        run('cc', '-O2' if optimise else '-O0', '-w', '-DSAFETY', '-DNOREDUCE', '-DMEMLIM=16000', '-o', 'pan', 'pan.c')
        said = run('./pan', '-n', '-m100000', '-w26' if optimise else '-w20')
    states = int(float(re.search(r'(\S+) states, stored', said)[1]))
    if violated := re.search(r'assertion violated (\S+)', said):
        return {'one_history': TWO_HISTORIES, 'goes_on': DEAD_END}[violated[1]], states
    if 'errors: 0' not in said or re.search('Search not completed|too small|out of memory', said):
        sys.exit(f'the search is not complete:\n{said}')
    return None, states


def main(arguments):
    networks = SMALL | FULL if '--full' in arguments else SMALL
    names = [name for name in arguments if name != '--full']
    names = names or [*networks, *(name for name, (network, _) in SHORTCUTS.items() if network in networks)]
    failed = False
    for name in names:
        network, expected = SHORTCUTS.get(name, (name, None))
        if network not in SMALL | FULL:
            sys.exit(f'{name} is none of {", ".join([*SMALL, *FULL, *SHORTCUTS])}')
        found, states = search((SMALL | FULL)[network], name, optimise=network in FULL)
        print(f'{"ok  " if found == expected else "FAIL"} {name}: {found or "clean"}, {states:,} states', flush=True)
        failed = failed or found != expected
    return int(failed)


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
