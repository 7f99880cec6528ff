"""A partner's stock gRPC library verifies PDF files and pictures, keeps a stream alive, and receives many certificates."""
import base64
import concurrent.futures
import fcntl
import gzip
import http.client
import importlib
import io
import json
import os
import pathlib
import queue
import random
import re
import runpy
import shutil
import socket
import subprocess
import sys
import time
import unittest
import unittest.mock
import zlib
from typing import Any

import grpc
from lookup_test import zone
from network import ONE_NODE, ROOT, SAMPLES, WAIT, Network, symbolon, wait_until
from served import AUTH, TOKEN, Served

BIRTH = {'registration_date': '2024-05-06', 'family_name': 'Kouassi', 'given_name': 'Aya Marie-Ange', 'sex': 'F'}
METADATA = [('authorization', f'Bearer {TOKEN}')]


def birth(number: int) -> dict[str, Any]:
    return {'type': 'birth', 'attributes': {**BIRTH, 'registration_number': f'B{number}', 'birth_date': f'{1950 + number}-01-02'}}


def png(side: int, pixels: bytes) -> bytes:
    return subprocess.check_output(['pnmtopng'], input=b'P6 %d %d 255\n' % (side, side) + pixels)


class StockClient(unittest.TestCase):
    net: Network
    office: Served
    border: Served
    pb: Any
    valid: Any
    revoked: Any

    @classmethod
    def setUpClass(cls) -> None:
        cls.net = cls.enterClassContext(Network(ONE_NODE))
        subprocess.check_call(['protoc', '-I', ROOT / 'proto/service', f'--python_out={cls.net.folder}', 'service.proto'])
        sys.path.append(str(cls.net.folder))
        cls.pb = importlib.import_module('service_pb2')
        cls.office = Served(cls.net.profile('THA-DOPA', 'registrar'))
        cls.addClassCleanup(cls.office.end)
        cls.border = Served(cls.net.profile('THA-DOPA', 'verifier'), '--accept-files')
        cls.addClassCleanup(cls.border.end)
        cls.valid, cls.revoked = (cls.office.call('publish', {'record': birth(number)}) for number in (1, 2))
        cls.office.call('revoke', {'attestationNumber': cls.revoked['attestationNumber']})
        for name, record in (('valid', cls.valid), ('revoked', cls.revoked)):
            cls.file(name).write_bytes(base64.b64decode(record['pdf']))
        # This corner of the page has no code.
        subprocess.check_call(['pdftocairo', '-pdf', '-W', '20', '-H', '20', '-paperw', '20', '-paperh', '20', '-nocenter',
                               '-noshrink', cls.file('valid'), cls.file('blank')])

    @classmethod
    def file(cls, name: str) -> pathlib.Path:
        return pathlib.Path(cls.net.folder, f'{name}.pdf')

    def pdf(self, *pages: str) -> bytes:
        subprocess.check_call(['pdfunite', *map(self.file, pages), self.file('joined')])
        return self.file('joined').read_bytes()

    def verify(self, **request: Any) -> Any:
        with grpc.insecure_channel(self.border.grpc) as channel:
            send = channel.unary_unary('/symbolon.service.v1.Verifier/Verify', self.pb.VerifyRequest.SerializeToString,
                                       self.pb.Verdict.FromString)
            return send(self.pb.VerifyRequest(linearizable=True, **request), metadata=METADATA, timeout=WAIT)

    def test_one_call_verifies_a_pdf_file_or_a_picture(self) -> None:
        pictures = [subprocess.check_output(['pdftocairo', form, '-r', '200', '-singlefile', self.file('valid'), '-'])
                    for form in ('-png', '-jpeg')]
        for file in [self.file('valid').read_bytes(), *pictures]:
            verdict = self.verify(file=file, id='mine')
            self.assertEqual((verdict.verified, verdict.page, len(verdict.papers), verdict.id), (True, 1, 1, 'mine'))
        self.assertEqual((verdict.attributes['given_name_latin'], verdict.display_names['given_name_latin']),
                         ('AYA<MARIE<ANGE', 'AYA MARIE ANGE'))
        self.assertIn('has passed its checks', verdict.sentence)

    def test_the_worst_page_counts_as_for_the_command(self) -> None:
        for pages, answer, page, exit_code in [(['valid', 'valid'], 'ANSWER_VERIFIED', 1, 0),
                                               (['valid', 'blank'], 'ANSWER_UNREADABLE', 2, 5),
                                               (['blank', 'valid', 'revoked', 'valid'], 'ANSWER_NOT_VERIFIED', 3, 1)]:
            with self.subTest(pages):
                verdict = self.verify(file=self.pdf(*pages))
                self.assertEqual((self.pb.Answer.Name(verdict.answer), verdict.verified, verdict.page),
                                 (answer, exit_code == 0, page))
                command = symbolon('verify', self.file('joined'), '--linearizable', '--profile', self.border.profile)
                self.assertEqual((command.code, [(one['page'], one['reason']) for one in command.objects]),
                                 (exit_code, [(one.page, one.reason) for one in verdict.papers]))
        self.assertEqual(verdict.reason, 'revoked')

    def test_a_bad_file_is_unreadable(self) -> None:
        whole = self.pdf('valid', 'revoked')
        for file, why in [(b'', 'is empty'), (whole[:len(whole) * 3 // 4], 'end of the PDF file is missing'),
                          (b'%PDF-1.7\n%%EOF', 'damaged'), (b'GIF89a', 'GIF files are not read'),
                          (self.valid['code'].encode(), 'such files are not read'), (png(9, bytes(243)), 'no QR code'),
                          (whole.ljust((10 << 20) + 1), 'limit of 10 MiB'), (self.pdf(*['blank'] * 21), 'the limit is 20')]:
            with self.subTest(why):
                verdict = self.verify(file=file)
                self.assertEqual((verdict.answer, verdict.verified), (self.pb.ANSWER_UNREADABLE, False))
                self.assertIn(why, verdict.sentence)

    def test_files_over_http_and_their_refusals(self) -> None:
        largest = base64.b64encode(self.file('valid').read_bytes().ljust(10 << 20)).decode()
        self.assertTrue(self.border.call('verify', {'file': largest})['verified'])
        papers = [{'file': self.revoked['pdf'], 'linearizable': True}, {'code': self.valid['code']},
                  {'file': self.revoked['pdf'], 'code': self.valid['code']}, {'file': self.valid['pdf'], 'compareHolder': True}]
        verdicts = self.border.call('verify-many', {'papers': papers})['verdicts']
        self.assertEqual([one['reason'] for one in verdicts], ['revoked', 'accepted', 'error', 'passport_needed'])
        status, reason, message = self.office.error('verify', {'file': self.valid['pdf']})
        self.assertEqual((status, reason), (400, 'files_not_accepted'))
        self.assertIn('--accept-files', message)
        self.assertEqual(self.office.error('verify', {'code': 'A' * (5 << 20)})[0], 413)

    def test_a_first_mistake_is_named(self) -> None:
        pdf, request = self.file('valid').read_bytes(), json.dumps({'code': self.valid['code']}).encode()
        form = b'--x\r\nContent-Disposition: form-data; name="file"\r\n\r\n' + pdf + b'\r\n--x--\r\n'
        for body, words in [(pdf, 'raw PDF file'), (png(9, bytes(243)), 'raw PNG file'), (form, 'multipart'),
                            (gzip.compress(request), 'compressed'), (b'', 'is empty'), (b'code=a', 'begins with {'),
                            ({'file': 'data:application/pdf;base64,' + self.valid['pdf']}, 'file begins with "data:"'),
                            ({'chip': {'sod': 'EF.SOD'}}, 'sod is no base64'), ({'file': 'QUJD\n', 'kode': 1}, 'kode'),
                            ({'passport': zone('P1')}, 'zone in code. The field passport'),
                            ({'printedZone': zone('P1')}, 'zone in code. The field printed_zone'),
                            *(({name: zone('P1')}, f'zone in code, not in {name}') for name in ('mrz', 'chip', 'file', 'seal'))]:
            with self.subTest(words):
                status, code, message = self.border.error('verify', body)
                self.assertEqual((status, code), (400, 'INVALID_ARGUMENT'))
                self.assertIn(words, message)
        self.assertIn('compressed', self.border.error('verify', zlib.compress(request), Content_Encoding='deflate')[2])
        # JSON is taken whatever the headers call it.
        for kind in 'application/x-www-form-urlencoded', 'multipart/form-data', 'application/pdf':
            self.assertTrue(self.border.call('verify', request, Content_Type=kind, Content_Encoding='gzip')['verified'])

    def test_base64_may_have_line_breaks(self) -> None:
        wrapped = base64.encodebytes(self.file('valid').read_bytes()).decode()
        verdict = self.border.call('verify', {'file': wrapped, 'id': 'two\nlines'})
        self.assertEqual((verdict['verified'], verdict['id']), (True, 'two\nlines'))
        papers = [{'file': wrapped.replace('\n', '\r\n')}, {'file': self.valid['pdf'] + '\n'}]
        self.assertEqual([one['verified'] for one in self.border.call('verify-many', {'papers': papers})['verdicts']], [True] * 2)

    def test_a_cancelled_call_leaves_the_queue_of_files_unread(self) -> None:
        # Each start of the reader adds a line to `starts`, and then waits while that file is locked.
        programs = self.net.folder / 'gated'
        programs.mkdir()
        starts = programs / 'starts'
        (programs / 'node').write_text(f'#!/bin/sh\necho >> {starts}\nflock -s {starts} true\nexec {shutil.which("node")} "$@"\n')
        (programs / 'node').chmod(0o755)
        with unittest.mock.patch.dict(os.environ, PATH=f'{programs}:{os.environ["PATH"]}'):
            served = Served(self.net.profile('THA-DOPA', 'auditor'), '--accept-files')
        self.addCleanup(served.end)
        gate = self.enterContext(starts.open('w'))
        fcntl.flock(gate, fcntl.LOCK_EX)
        request = self.pb.VerifyRequest(file=png(9, bytes(243)))
        send = self.enterContext(grpc.insecure_channel(served.grpc)).unary_unary(
            '/symbolon.service.v1.Verifier/Verify', self.pb.VerifyRequest.SerializeToString, self.pb.Verdict.FromString)

        def post() -> socket.socket:
            body = json.dumps({'file': base64.b64encode(request.file).decode()})
            connection = self.enterContext(socket.create_connection(('127.0.0.1', served.port), WAIT))
            connection.sendall(f'POST /v1/verify HTTP/1.1\r\n{AUTH}\r\nContent-Length: {len(body)}\r\n\r\n{body}'.encode())
            return connection

        def wait_for(count: int, code: str) -> None:
            wait_until(lambda: re.search(f'calls_total{{code="{code}",method="Verify"}} {count}\n', served.ask('/metrics')[1]),
                       f'{count} calls with {code}')
        running = [send.future(request, metadata=METADATA) for _ in range(2)]
        wait_until(lambda: starts.read_text() == '\n' * 2, 'two readers')
        # One refusal shows that the other 16 are in the queue. The second round finds their places free again.
        calls = [send.future(request, metadata=METADATA) for _ in range(17)]
        wait_for(1, 'RESOURCE_EXHAUSTED')
        for call in calls:
            call.cancel()
        wait_for(16, 'CANCELLED')
        connections = [post() for _ in range(17)]
        wait_for(2, 'RESOURCE_EXHAUSTED')
        for connection in connections:
            connection.close()
        wait_for(32, 'CANCELLED')

        # A client that has only finished sending still gets its answer.
        patient = post()
        patient.shutdown(socket.SHUT_WR)
        self.assertEqual(patient.recv(1, socket.MSG_PEEK), b'H')
        gate.close()
        response = self.enterContext(http.client.HTTPResponse(patient))
        response.begin()
        self.assertEqual((response.status, json.load(response)['answer']), (200, 'ANSWER_UNREADABLE'))
        self.assertEqual([one.result(WAIT).answer for one in running], [self.pb.ANSWER_UNREADABLE] * 2)
        self.assertEqual(starts.read_text(), '\n' * 3)

    def test_too_many_files_are_refused_while_codes_are_checked(self) -> None:
        def outcome(file: bytes) -> Any:
            try:
                return self.verify(file=file).reason
            except grpc.RpcError as error:
                return error.code().name
        with concurrent.futures.ThreadPoolExecutor(40) as pool:
            outcomes = pool.map(outcome, [self.file('revoked').read_bytes()] * 40)
            self.assertTrue(self.verify(code=self.valid['code']).verified)
            # On a slow machine, the last of the queue wait too long.
            self.assertEqual(set(outcomes) - {'UNAVAILABLE'}, {'revoked', 'RESOURCE_EXHAUSTED'})

    def test_a_reader_that_fails_says_nothing_about_the_paper(self) -> None:
        programs = self.net.folder / 'programs'
        programs.mkdir()
        (programs / 'node').symlink_to('/bin/false')
        with unittest.mock.patch.dict(os.environ, PATH=str(programs)):
            served = Served(self.net.profile('THA-DOPA', 'auditor'), '--accept-files')
        self.addCleanup(served.end)
        self.assertIn('MemoryDenyWriteExecute', served.log.read_text())
        verdict = served.call('verify', {'file': self.valid['pdf']})
        self.assertEqual((verdict['answer'], verdict['reason']), ('ANSWER_NOT_CHECKED', 'reader_failed'))

    def test_pings_do_not_end_an_idle_stream(self) -> None:
        # By default, a server ends the connection at the third ping that comes within five minutes.
        options = [('grpc.keepalive_time_ms', 1000), ('grpc.http2.max_pings_without_data', 0)]
        requests: queue.Queue[Any] = queue.Queue()
        with grpc.insecure_channel(self.office.grpc, options) as channel:
            stream = channel.stream_stream('/symbolon.service.v1.Verifier/VerifyStream', self.pb.VerifyRequest.SerializeToString,
                                           self.pb.Verdict.FromString)
            verdicts = stream(iter(requests.get, None), metadata=METADATA, timeout=WAIT)
            time.sleep(6)
            requests.put(self.pb.VerifyRequest(code=self.valid['code']))
            requests.put(None)
            self.assertEqual([one.reason for one in verdicts], ['accepted'])

    def test_removing_a_token_ends_its_stream(self) -> None:
        token = self.net.must('clerk', 'token', 'airline', '--may', 'verify', '--profile', self.office.profile)['token']
        served = Served(self.office.profile)
        self.addCleanup(served.end)
        requests: queue.Queue[Any] = queue.Queue()
        self.addCleanup(requests.put, None)
        with grpc.insecure_channel(served.grpc) as channel:
            stream = channel.stream_stream('/symbolon.service.v1.Verifier/VerifyStream', self.pb.VerifyRequest.SerializeToString,
                                           self.pb.Verdict.FromString)
            verdicts = stream(iter(requests.get, None), metadata=[('authorization', f'Bearer {token}')], timeout=WAIT)
            requests.put(self.pb.VerifyRequest(code=self.valid['code']))
            self.assertEqual(next(verdicts).reason, 'accepted')
            self.net.must('clerk', 'remove', 'airline', '--profile', self.office.profile)
            self.assertEqual(verdicts.code(), grpc.StatusCode.UNAUTHENTICATED)

    def test_the_sample_receives_50_certificates_with_an_emblem(self) -> None:
        emblem = self.net.folder / 'emblem.png'
        emblem.write_bytes(png(200, random.Random(1).randbytes(200 * 200 * 3)))
        self.net.must('records', 'letterhead', '--emblem', emblem, '--profile', self.office.profile)
        with (unittest.mock.patch.dict(os.environ, AUTH=f'Bearer {TOKEN}'),
              unittest.mock.patch.multiple(sys, argv=['', self.office.grpc, self.border.grpc], stdout=io.StringIO(),
                                           stdin=io.StringIO(json.dumps({'record': birth(3)})))):
            sample = runpy.run_path(str(SAMPLES / 'examples/grpc/client.py'))
            request = self.pb.PublishManyRequest(records=[birth(number) for number in range(10, 60)])
            reply = sample['call'](self.office.grpc, 'Registrar/PublishMany', request, self.pb.PublishManyReply)
        self.assertEqual([one.pdf[:4] for one in reply.records], [b'%PDF'] * 50)
        self.assertGreater(reply.ByteSize(), 4 << 20)


if __name__ == '__main__':
    unittest.main(verbosity=2)
