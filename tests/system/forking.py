"""Runs a command in a fork of the real program, which has loaded its libraries once (tests/support/fork_server.c).

ctest names that library in SYMBOLON_FORK_SERVER. Without it, each command starts in the ordinary way.
"""
import atexit
import collections
import os
import signal
import socket
import struct
import subprocess
import tempfile

LIBRARY = os.environ.get('SYMBOLON_FORK_SERVER')
MOST_BYTES = 1 << 16  # of a request


class ForkServer:
    """Runs one command at a time."""

    def __init__(self, program, env):
        self.socket, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
        self.outputs = [tempfile.TemporaryFile(buffering=0) for _ in range(2)]
        preloaded = env.get('LD_PRELOAD', '')
        with theirs:
            self.process = subprocess.Popen([program, preloaded, str(theirs.fileno())], pass_fds=[theirs.fileno()],
                                            env={**env, 'LD_PRELOAD': f'{LIBRARY} {preloaded}', 'LD_BIND_NOW': '1'},
                                            stdout=self.outputs[0], stderr=self.outputs[1])
        atexit.register(self.end)

    def end(self):
        for file in self.socket, *self.outputs:
            file.close()
        self.process.wait()

    def run(self, request):
        """Returns the exit code and both outputs."""
        for file in self.outputs:
            file.truncate(file.seek(0))
        self.socket.send(request)
        status, = struct.unpack('i', self.socket.recv(4))
        for file in self.outputs:
            file.seek(0)
        return os.waitstatus_to_exitcode(status), *(file.read() for file in self.outputs)


idle_servers = collections.defaultdict(list)  # by program and environment


def run(command, env=os.environ, timeout=600):
    """Returns what subprocess.run returns with captured output."""
    request = b''.join(os.fsencode(str(word)) + b'\0' for word in (os.getcwd(), round(timeout), *command))
    # A test may replace its own copy of a program.
    is_built_here = os.path.dirname(command[0]) in (os.environ['SYMBOLON_BIN'], os.environ.get('SYMBOLON_RELEASED_BIN'))
    if not LIBRARY or not is_built_here or len(request) > MOST_BYTES:
        return subprocess.run(command, capture_output=True, env=env, timeout=timeout, check=False)
    idle = idle_servers[command[0], frozenset(env.items())]
    try:
        server = idle.pop()
    except IndexError:
        server = ForkServer(command[0], env)
    code, out, err = server.run(request)
    idle.append(server)
    if code == -signal.SIGALRM:
        raise subprocess.TimeoutExpired(command, timeout, out, err)
    return subprocess.CompletedProcess(command, code, out, err)
