"""The tour's steps for `symbolon serve`."""
import base64
import json

import interface
from tour_offices import BRANCH, birth
from tour_records import KAN, ZONE
from tour_servers import Port, note_served
from workplace import THA, TOKEN, read, write

from network import wait_until

SERVE = f'symbolon --json serve {BRANCH} --token-file branch/tokens --http 127.0.0.1:0 --grpc 127.0.0.1:0 --keep-years 100'
CODE_ONLY = {'certificate': {'withoutPdf': True}}


def record(number, **more):
    return {'type': 'birth', 'attributes': birth(number, **more)}


def calls(port):
    """Returns the requests whose replies the service has stored."""
    stored = []

    def call(route, body=None, case=''):
        return port.ask(f'/v1/{route}', body, TOKEN, case=case)

    def once(route, body, case=''):
        stored.append((route, body | {'idempotencyKey': f'request-of-the-tour-{len(stored)}'}))
        said = call(*stored[-1], case)
        assert 'message' not in said, f'{route}: {said}'
        return said

    born = once('publish', {'record': record(601, birth_date='2024-04-01'), **CODE_ONLY})
    call('publish', stored[0][1] | {'record': record(602)}, 'key reused')
    call('publish', {'record': record(601, birth_date='2024-04-01', birth_place='Elsewhere')}, 'differs')
    twice = record(602, birth_date='2024-04-01')
    many = once('publish-many', {'records': [twice, record(603, birth_date='2024-02-30')], **CODE_ONLY})
    call('find', {'recordType': 'birth', 'number': '601'})
    call('find', {'recordType': 'birth', 'number': '699'}, 'no such record')
    first, second = ({'attestationNumber': said['attestationNumber']} for said in (born, many['records'][0]))
    pdf = call('certificate', first)['pdf']
    once('suspend', first)
    call('reinstate', first)  # a repeated suspension must not undo this
    corrected = once('correct', {**second, 'attributes': {'birth_place': 'Elsewhere'}, **CODE_ONLY})
    once('revoke', {'attestationNumber': corrected['attestationNumber'], 'ground': 'duplicate', 'reason': 'as number 601'})

    # The service judges by its snapshot if the nodes are slow.
    valid, revoked = ({'code': said['code'], 'linearizable': True} for said in (born, corrected))
    wait_until(lambda: not call('verify', valid)['offline'], 'an online verdict')
    papers = {'papers': [revoked, {'code': 'no paper'}]}
    wait_until(lambda: not call('verify-many', papers)['verdicts'][0]['offline'], 'online verdicts')
    call('verify', valid | {'passport': ZONE, 'compareHolder': True}, 'another holder')
    call('verify', {'file': pdf}, 'files not accepted')
    call('verify', {'frobnicate': True}, 'no such field')
    once('verify', {'code': ZONE}, 'zone')
    crew = {'name': 'crew.csv', 'content': base64.b64encode(read('tables/crew.csv').encode()).decode()}
    once('check-list', {'files': [crew], 'answers': {'column:state': 'VNM'}})
    once('look-up', {'issuers': [THA], 'recordType': 'birth', 'attributes': dict(pair.split('=') for pair in KAN.split()),
                     'by': ['no_place'], 'purpose': 'registration', 'linearizable': True})
    return stored


def serve(t):
    write('branch/tokens', TOKEN + '\n', 0o600)
    server = t.start('serve.log', *SERVE.split())
    said = server.first_with('http')
    t.note('symbolon serve', None, [said])
    port = Port(t, 'service', said['http'].split('/')[2])
    server.wait_for(lambda: 'snapshotAsOf' in port.fetch('/v1/state', token=TOKEN)[2], 'the service has a snapshot')
    write('branch/requests.json', json.dumps(calls(port)))
    port.ask('/v1/state', token=TOKEN)
    port.ask('/v1/state', case='no token')
    port.ask('/v1/verify', token=TOKEN, case='wrong method')
    for path in ('/health', '/ready', '/ready/verify'):
        port.ask(path, token=TOKEN, until=200)
    t.facts.update(interface.of_metrics(port.ask('/metrics', token=TOKEN)))

    # Generated clients take their names from this file. Its fields are those of service.proto.
    status, kind, text = port.fetch('/v1/openapi.json', token=TOKEN)
    t.facts.add(f'route service GET /v1/openapi.json: {status} {kind}')
    t.facts.update(interface.of_openapi(json.loads(text)))
    note_served(t, 'symbolon.service.v1', f'http://{said["grpc"]}',
                ['--http2-prior-knowledge', '-H', f'Authorization: Bearer {TOKEN}'])
    t.note('symbolon serve (stopped)', server.end(), [])
