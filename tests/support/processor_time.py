"""Measures the processor time of each test, so that growth shows.

processor_time.py FOLDER NAME COMMAND...  runs a test, and notes its time in the folder
processor_time.py FOLDER                  prints the noted times

A browser test also fails if it leaves a process behind.
"""
import contextlib
import ctypes
import os
import signal
import sys
import time

PR_SET_CHILD_SUBREAPER = 36
MUST_LEAVE_NOTHING = ('desk.', 'long.desk.')
GRACE_SECONDS = 30  # The helpers of a browser or a database end a moment after it.


def has_children():
    """Reaps those that have ended."""
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
        return True
    return False


def children():
    """{process id: name}"""
    found = {}
    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError), open(f'/proc/{pid}/stat', encoding='utf-8', errors='replace') as file:
            name, _, fields = file.read().partition('(')[2].rpartition(')')
            if fields.split()[1] == str(os.getpid()):
                found[int(pid)] = name
    return found


def kill_leftovers():
    """Kills the adopted processes that do not end by themselves, and returns their names."""
    deadline, killed = time.monotonic() + GRACE_SECONDS, {}
    while has_children():
        if time.monotonic() > deadline:
            for pid, name in children().items():
                os.kill(pid, signal.SIGKILL)
                killed[pid] = name
        time.sleep(0.02)
    return sorted(killed.values())


def run(folder, name, *command):
    # Nodes and database servers leave their parents. This process adopts them, so that their time counts.
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    test = os.posix_spawnp(command[0], command, os.environ, setsigdef=[signal.SIGPIPE, signal.SIGXFSZ])
    while (ended := os.wait())[0] != test:
        pass
    left = kill_leftovers() if has_children() and name.startswith(MUST_LEAVE_NOTHING) else []
    times = os.times()
    os.makedirs(folder, exist_ok=True)
    with open(os.path.join(folder, name), 'w', encoding='ascii') as file:
        print(times.children_user + times.children_system, file=file)
    if left:
        return f'{name} has left processes behind: {", ".join(left)}'
    code = os.waitstatus_to_exitcode(ended[1])
    return code if code >= 0 else f'{name} was ended by a signal: {signal.strsignal(-code)}'


def report(folder):
    if not os.path.isdir(folder):
        return
    seconds = {}
    for name in os.listdir(folder):
        with open(os.path.join(folder, name), encoding='ascii') as file:
            seconds[name] = float(file.read())
    print('\nProcessor seconds of each test, with all that it has started:')
    for name in sorted(seconds, key=seconds.get):
        print(f'{seconds[name]:8.1f}  {name}')
    print(f'{sum(seconds.values()):8.1f}  in all')


if __name__ == '__main__':
    sys.exit(run(*sys.argv[1:]) if len(sys.argv) > 2 else report(sys.argv[1]))
