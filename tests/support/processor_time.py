"""Measures the processor time of each test, so that growth shows.

processor_time.py FOLDER NAME COMMAND...  runs a test, and notes its time in the folder
processor_time.py FOLDER                  prints the noted times
"""
import contextlib
import ctypes
import os
import signal
import sys

PR_SET_CHILD_SUBREAPER = 36


def run(folder, name, *command):
    # Nodes and database servers leave their parents. This process adopts them, so that their time counts.
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    test = os.posix_spawnp(command[0], command, os.environ, setsigdef=[signal.SIGPIPE, signal.SIGXFSZ])
    while (ended := os.wait())[0] != test:
        pass
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    times = os.times()
    os.makedirs(folder, exist_ok=True)
    with open(os.path.join(folder, name), 'w', encoding='ascii') as file:
        print(times.children_user + times.children_system, file=file)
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
