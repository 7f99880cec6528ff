"""A running `symbolon serve`, and its callers."""
import http.client
import json
import signal
import socket
import subprocess
import urllib.parse

import buf
import green_notes
from network import BIN, WAIT

TOKEN, OTHER_TOKEN = 'a-token-for-the-tests', 'that-of-another-caller'
AUTH = f'Authorization: Bearer {TOKEN}'
WITH_TOKEN = '-H', AUTH, '--reflect-header', AUTH


class Served:
    def __init__(self, profile, *more):
        self.profile, self.more = profile, more
        self.tokens, self.log = profile.with_name('tokens'), profile.with_name('serve.log')
        self.tokens.write_text(f'# callers\n{TOKEN}\n{OTHER_TOKEN}\n')
        self.start()

    def start(self, *wrapper):
        with self.log.open('a') as log:
            self.process = subprocess.Popen(
                [*wrapper, BIN / 'symbolon', '--json', 'serve', '--profile', self.profile, '--token-file', self.tokens,
                 '--http', '127.0.0.1:0', '--grpc', '127.0.0.1:0', *self.more], stdout=subprocess.PIPE, stderr=log)
        said = json.loads(self.process.stdout.readline())
        assert said['ok'], said
        self.url, self.grpc = said['http'], said['grpc']
        self.port = urllib.parse.urlsplit(self.url).port

    def end(self, how=signal.SIGKILL):
        self.process.send_signal(how)
        self.process.stdout.close()
        return self.process.wait(WAIT)

    def ask(self, path, body=None, token=TOKEN, **headers):
        """The status and the text."""
        connection = http.client.HTTPConnection('127.0.0.1', self.port, timeout=WAIT)
        try:
            if token:
                headers['Authorization'] = f'Bearer {token}'
            data = json.dumps(body).encode() if isinstance(body, dict) else body
            headers = {name.replace('_', '-'): value for name, value in headers.items()}
            connection.request('GET' if body is None else 'POST', path, data, headers)
            answer = connection.getresponse()
            return answer.status, answer.read().decode()
        finally:
            connection.close()

    def call(self, route, body=None, **headers):
        status, text = self.ask(f'/v1/{route}', body, **headers)
        assert status == 200, f'{route}: {status} {text}'
        reply = json.loads(text)
        green_notes.check_call(route, body, self.more, reply)
        return reply

    def error(self, route, body=None, **headers):
        """The status, the reason or else the code, and the message."""
        status, text = self.ask(f'/v1/{route}', body, **headers)
        said = json.loads(text)
        assert status != 200, text
        return status, said['reason'] or said['code'], said['message']

    def call_grpc(self, method, *requests, options=WITH_TOKEN):
        """The replies, and what has gone wrong."""
        scheme = urllib.parse.urlsplit(self.url).scheme
        done = buf.curl(*options, '-d', '@-', f'{scheme}://{self.grpc}/{method}', requests=''.join(map(json.dumps, requests)))
        replies = json.loads('[' + done.stdout.replace('}\n{', '},{') + ']')
        green_notes.check_call(method, requests, self.more, replies)
        return replies, done.stderr

    def raw_grpc(self, data):
        """A connection on which a call of Verify has sent these bytes, and never ends."""
        def frame(kind, flags, stream, payload):
            return len(payload).to_bytes(3, 'big') + bytes([kind, flags]) + stream.to_bytes(4, 'big') + payload
        headers = {':method': 'POST', ':scheme': 'http', ':authority': 'here', ':path': '/symbolon.service.v1.Verifier/Verify',
                   'content-type': 'application/grpc', 'te': 'trailers', 'authorization': f'Bearer {TOKEN}'}
        block = ''.join(f'\0{chr(len(name))}{name}{chr(len(value))}{value}' for name, value in headers.items()).encode()
        connection = socket.create_connection(('127.0.0.1', int(self.grpc.rpartition(':')[2])), WAIT)
        connection.sendall(b'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n' + frame(4, 0, 0, b''))
        connection.sendall(frame(1, 4, 1, block) + frame(0, 0, 1, data))
        return connection


def read_until(connection, words):
    said = b''
    while words not in said:
        more = connection.recv(4096)
        assert more, f'no {words} in {said}'
        said += more
    return said
