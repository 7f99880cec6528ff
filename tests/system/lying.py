"""symbolon-attacker: one member's node in dishonest hands, and how the others come to elect it."""
import contextlib
import os
import signal
import subprocess

from network import BIN, freeze, symbolon, wait_until


def start_lying(config, *arguments, prefix=()):
    """`config`: node.toml of the member's node, which must not run. `prefix`: a command that starts the program."""
    return subprocess.Popen([*prefix, BIN / 'symbolon-attacker', '--node', config, *map(str, arguments)], stdout=subprocess.PIPE, text=True)


@contextlib.contextmanager
def silence(pids):
    freeze(pids)
    try:
        yield
    finally:
        for pid in pids:
            os.kill(pid, signal.SIGCONT)


def leader(operator):
    """The name of the leader's node, by the node of this profile."""
    return wait_until(lambda: symbolon('node', 'status', '--profile', operator).json.get('leader'), 'a leader')


def is_elected(liar, operator, others, liars=0):
    """Whether the others elect the liar when their leader is silent for a moment, and so many more that they have no majority
    without it. `others`: {name of a node: its process}. `liars`: the network's f."""
    if liar.stdout.readline() != 'ready\n':
        return False
    first = leader(operator)
    silent = sorted(others, key=lambda name: name != first)[:len(others) + 1 - ((len(others) + 1 + liars) // 2 + 1)]
    with silence([others[name] for name in silent]):
        return liar.stdout.readline() == 'leading\n'
