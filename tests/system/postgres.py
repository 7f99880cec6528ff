"""A private PostgreSQL server for a test, as scripts/demo has one."""
import contextlib
import glob
import os
import select
import socket
import socketserver
import subprocess
import threading
import time

from network import ROOT, WAIT

# Debian's wrapper around psql takes longer to start than the program.
os.environ['PATH'] = ':'.join([*sorted(glob.glob('/usr/lib/postgresql/*/bin'))[-1:], os.environ['PATH']])


def script(*arguments):
    return subprocess.run([ROOT / 'scripts/postgres', *arguments], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


class Postgres:
    def __init__(self, test, primary=None):
        """With `primary`, a synchronous standby of it."""
        self.folder = script('standby', primary.folder) if primary else script('start')
        test.addCleanup(script, 'stop', self.folder)

    def database(self, name='vault'):
        return script('database', self.folder, name)

    def do(self, what):
        script(what, self.folder)

    def run(self, program, *arguments, database='vault'):
        return subprocess.run([program, '-h', self.folder, '-p', '5432', '-U', 'postgres', '-d', database, *arguments],
                              stdout=subprocess.PIPE, text=True, check=True, timeout=WAIT).stdout.strip()

    def sql(self, statement):
        return self.run('psql', '-XqAt', '-c', statement)


class CountingProxy(socketserver.ThreadingTCPServer):
    """Stands before a server's database `vault`, at `url`. A round trip begins when a client sends after it has had an answer."""
    daemon_threads = True
    request_queue_size = 128

    def __init__(self, test, server):
        super().__init__(('127.0.0.1', 0), None)
        self.target = f'{server.folder}/.s.PGSQL.5432'
        self.url = f'postgresql://symbolon@127.0.0.1:{self.server_address[1]}/vault?sslmode=disable&gssencmode=disable'
        self.delay = 0  # seconds for each round trip
        self.trips = []
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()
        test.addCleanup(self.server_close)
        test.addCleanup(self.shutdown)

    def during(self, work):
        """Returns the round trips of all connections while `work` runs. Each is a client's port, followed by its statements."""
        first = len(self.trips)
        work()
        return self.trips[first:]

    def finish_request(self, client, address):
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with socket.socket(socket.AF_UNIX) as server, contextlib.suppress(OSError):
            server.connect(self.target)
            trip, prepared = None, {}
            unread = bytearray(b' ')  # The first message has no type.
            while data := (source := select.select([client, server], [], [])[0][0]).recv(1 << 18):
                if source is server:
                    trip = None
                    client.sendall(data)
                    continue
                if trip is None:
                    self.trips.append(trip := [address[1]])
                    time.sleep(self.delay)
                unread += data
                trip += take_statements(unread, prepared)
                server.sendall(data)


def take_statements(unread, prepared):
    """Removes the complete messages of PostgreSQL's protocol, and yields the statements that they run."""
    while len(unread) >= 5 and len(unread) >= (end := 1 + int.from_bytes(unread[1:5], 'big')):
        kind, fields = chr(unread[0]), bytes(unread[5:end]).split(b'\0', 2)
        del unread[:end]
        if kind == 'P':
            prepared[fields[0]] = fields[1]
        elif kind in 'QB':
            yield (fields[0] if kind == 'Q' else prepared[fields[1]]).decode()
