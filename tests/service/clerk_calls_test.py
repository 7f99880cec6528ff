"""What a clerk can do to records, deaths and approvals, other software can do at the service, with a right for each."""
import base64
import json
import unittest

import notices_test
from notices_test import ANH, THA, VNM
from served import AUTH, TOKEN, Served

ROUTES = {
    'read': ['search', 'show'], 'export': ['export'], 'reissue': ['reissue'], 'erase': ['erase'],
    'deduplicate': ['revoke-duplicate'], 'restrict': ['restrict', 'unrestrict'],
    'approve': ['list-approvals', 'approve', 'reject'], 'cases': ['list-cases', 'decide-case'],
    'deaths': ['list-notices', 'show-notice', 'confirm-death', 'undo-death', 'dismiss-notice', 'release-notice',
               'withhold-notice', 'withdraw-notice']}
BASIC = 'verify,find,publish,print,correct,suspend,reinstate,revoke,notice,offer'
ALL = ','.join([BASIC, *ROUTES])
REFLECTION = '''syntax = "proto3"; package grpc.reflection.v1;
message Request { string symbol = 4; }
message Reply { bytes files = 4; }
service ServerReflection { rpc ServerReflectionInfo(stream Request) returns (stream Reply); }'''


class ClerkCalls(notices_test.Offices):
    def setUp(self):
        super().setUp()
        self.birth = str(self.add(THA, 'birth', 'B1'))
        self.own = self.token('Registry', ALL)

    def token(self, name, rights, *more):
        return self.must(THA, 'clerk', 'token', name, '--may', rights, *more)['token']

    def serve(self):
        self.served = Served(self.net.profile(THA, 'registrar'))
        self.addCleanup(self.served.end)

    def call(self, route, token=None, **body):
        return self.served.call(route, body, token=token or self.own)

    def error(self, route, token=None, **body):
        return self.served.error(route, body, token=token or self.own)[:2]

    def change(self, route, token=None, **body):
        """Sends the request twice with one key, and expects the same outcome."""
        first, second = (self.call(route, token, idempotencyKey=route, **body) for _ in range(2))
        self.assertEqual((first['repeated'], second), (False, {**first, 'repeated': True}))
        return first

    def status(self, attestation):
        return self.must(THA, 'status', attestation, '--linearizable')['statuses'][0]['status']

    def test_a_token_decides_a_held_record(self):
        self.serve()
        self.call('revoke', attestationNumber=self.birth, ground='fraud')
        shown = self.call('show', attestationNumber=self.birth)['attributes']
        again = {name: shown[name] for name in ('family_name', 'given_name', 'birth_date', 'sex', 'registration_date')}
        record = {'type': 'birth', 'attributes': again | {'registration_number': 'B2'}}
        self.assertEqual(self.error('publish', record=record)[1], 'needs_decision')
        case, = self.call('list-cases')['cases']
        self.assertEqual((case['row']['number'], case['against']['attestationNumber']), ('B2', self.birth))
        self.assertEqual([(one['word'], one['sameAs']) for one in case['answers']],
                         [('publish', 'accept'), ('keep-refused', 'dismiss')])
        self.assertEqual(self.error('decide-case', id=case['id'], answer='keep-valid')[0], 400)
        self.assertEqual(self.status(self.change('decide-case', id=case['id'], answer='publish')['attestationNumber']), 'valid')

    def test_each_call_needs_its_own_right(self):
        tokens = {right: self.token(f'Only {right}', right) for right in ROUTES}
        tokens.update(named=self.token('Hospital', BASIC), unnamed=TOKEN)
        self.serve()
        for right, routes in ROUTES.items():
            for route in routes:
                answers = {name: self.served.ask(f'/v1/{route}', {}, token)[0] for name, token in tokens.items()}
                own = 200 if route.startswith('list') else 404 if route == 'search' else 400
                self.assertEqual(answers, {**dict.fromkeys(tokens, 403), right: own}, route)
        self.assertEqual((self.birth, self.status(0)), ('0', 'valid'), 'a missing number is not attestation 0')
        self.assertEqual(self.served.error('search', {'words': ['Anh', '']}, token=self.own)[2], 'words has an empty value')
        found = self.call('find', tokens['named'], recordType='birth', number='B1')
        self.assertNotIn(ANH['birth_date'], json.dumps(found))
        show, reader = 'symbolon.service.v1.Registrar/Show', f'Authorization: Bearer {tokens["read"]}'
        self.assertIn('lacks the right `read`', self.served.call_grpc(show, {'attestationNumber': 0})[1])
        (shown,), _ = self.served.call_grpc(show, {'attestationNumber': 0}, options=('-H', reader, '--reflect-header', reader))
        self.assertEqual(shown['attributes']['birth_date'], ANH['birth_date'])

    def test_records(self):
        (self.net.folder / 'offices.csv').write_text('code,name,parent\nN,North,\nS,South,\n')
        self.must(THA, 'clerk', 'offices', self.net.folder / 'offices.csv')
        twice = str(self.add(THA, 'birth', 'B2', '--office', 'N'))
        north, south = (self.token(f'Office {code}', ALL, '--office', code) for code in 'NS')
        self.serve()

        def seen_in_south():
            return [one['attestationNumber'] for one in self.call('search', south, words=['Minh', 'Anh'])['records']]
        self.assertIs(self.change('restrict', north, attestationNumber=twice)['restricted'], True)
        self.assertEqual((seen_in_south(), self.error('show', south, attestationNumber=twice)),
                         ([self.birth], (404, 'NOT_FOUND')))
        self.assertIs(self.change('unrestrict', north, attestationNumber=twice)['restricted'], False)
        self.assertEqual(seen_in_south(), [twice, self.birth])
        self.assertEqual(self.error('erase', south, attestationNumber=twice), (400, 'other_office'))
        shown = self.call('show', attestationNumber=twice, history=True)
        self.assertEqual((shown['attributes']['family_name'], shown['office']['code'], shown['status']), ('Trần', 'N', 'valid'))
        self.assertIn(('restrict', 'Office N'), [(line['act'], line['actor']) for line in shown['history']])
        twin, view = self.must(THA, 'log', 'show', '--act', 'view')['lines']
        self.assertEqual(twin['numbers'], ['B1'], 'adding B2 has named it as the same person')
        self.assertEqual((view['actor'], view['numbers']), ('Registry', ['B2']))

        new = self.change('reissue', attestationNumber=self.birth, ground='lost', reason='In the flood')
        self.assertEqual((new['replaces'], self.status(self.birth)), (self.birth, 'revoked'))
        logged, = self.must(THA, 'log', 'show', '--act', 'reissue')['lines']
        self.assertEqual((logged['actor'], logged['ground'], logged['reason']), ('Registry', 'lost', 'In the flood'))
        survivor = new['attestationNumber']
        self.assertEqual(self.error('erase', attestationNumber=self.birth), (404, 'replaced'))
        credential, code = self.net.folder / 'credential', self.net.folder / 'code'
        credential.write_text(self.call('export', attestationNumber=twice)['text'])
        self.must(THA, 'present', credential, '--disclose', 'birth_date', '--out', code)
        self.assertEqual(self.change('revoke-duplicate', attestationNumber=twice, survivor=survivor)['attestationNumbers'],
                         [twice])
        self.assertEqual(self.call('verify', code=code.read_text(), linearizable=True)['reason'], 'replaced')
        self.assertEqual(self.error('export', attestationNumber=twice), (400, 'revoked'))
        self.assertTrue(self.change('erase', attestationNumber=survivor)['erased'])
        self.assertEqual(self.error('erase', attestationNumber=self.birth), (404, 'NOT_FOUND'))
        self.assertEqual((self.status(survivor), self.error('show', attestationNumber=survivor)), ('revoked', (404, 'NOT_FOUND')))

    def test_deaths(self):
        self.agree(THA, VNM, '--send=death', '--country=VNM')
        self.add(THA, 'death', 'D1')
        self.serve()
        listed = self.call('list-notices')
        notice, dispatch = listed['notices'][0]['notice'], {'id': listed['dispatches'][0]['id'], 'to': VNM}
        self.assertEqual([(one['attestationNumber'], one['match']) for one in self.call('show-notice', notice=notice)['records']],
                         [(self.birth, True)])
        self.assertEqual(self.change('confirm-death', notice=notice, attestationNumbers=[self.birth])['suspended'], [self.birth])
        self.assertEqual(self.status(self.birth), 'suspended')
        self.assertIs(self.call('show', attestationNumber=self.birth)['deceased'], True)
        self.assertNotIn('deceased', self.call('search', words=['B1'])['records'][0])
        self.assertEqual(self.change('undo-death', notice=notice)['reinstated'], [self.birth])
        self.assertEqual(self.status(self.birth), 'valid')
        self.add(THA, 'death', 'D2', nationality='LAO')
        other = max(one['notice'] for one in self.call('list-notices')['notices'])
        self.change('dismiss-notice', notice=other)
        self.assertNotIn(other, [one['notice'] for one in self.call('list-notices')['notices']])

        self.change('withhold-notice', **dispatch)
        self.assertEqual([one['state'] for one in self.call('list-notices', all=True)['dispatches']], ['withheld'])
        self.assertEqual(self.error('release-notice', **dispatch), (400, 'statement_needed'))
        self.change('release-notice', nobodyHasFled=True, **dispatch)
        self.must(THA, 'notices', 'exchange')
        self.assertEqual(self.change('withdraw-notice', **dispatch)['withdrawal'], 'due')

    def pages(self, route, field, **request):
        pages = [self.call(route, **request)]
        while 'next' in pages[-1]:
            pages.append(self.call(route, after=pages[-1]['next'], **request))
        items = [json.dumps(item) for page in pages for item in page[field]]
        self.assertEqual(len(set(items)), len(items))
        return [len(page[field]) for page in pages]

    def test_long_lists_come_in_pages(self):
        self.agree(THA, VNM, '--send=death', '--country=VNM')
        self.serve()
        self.call('publish-many', certificate={'withoutPdf': True}, records=[{'type': 'death', 'attributes': {
            **ANH, 'registration_number': f'D{i}', 'registration_date': '2024-08-20', 'death_date': '2024-08-19'}}
            for i in range(105)])
        self.must(THA, 'notices', 'list')
        self.assertEqual(self.pages('search', 'records', words=['Anh'], type='death', born=ANH['birth_date']), [50, 50, 5])
        self.assertEqual([self.pages('list-notices', field) for field in ('notices', 'dispatches')], [[100, 5]] * 2)
        self.assertEqual(self.error('list-notices', after='7'), (400, 'INVALID_ARGUMENT'))
        self.assertEqual(self.call('show', attestationNumber=self.birth)['statusCode'], 'STATUS_VALID')

    def test_a_call_accepts_a_doubt_by_name(self):
        self.serve()
        attributes = {**ANH, 'registration_number': 'B2', 'registration_date': '2024-08-20', 'birth_place': 'NULL'}
        record = {'type': 'birth', 'attributes': attributes}
        correction = {'attestationNumber': self.birth, 'attributes': {'birth_place': 'NULL'}}
        for route, request, accepting in ('publish', {'record': record}, record), ('correct', correction, correction):
            problem, = json.loads(self.served.ask('/v1/' + route, request)[1])['problems']
            self.assertEqual((problem['attribute'], problem['reason'], problem['isDoubt']),
                             ('birth_place', 'looks_like_none', True))
            accepting['acceptDoubts'] = ['birth_place:looks_like_none']
            self.assertEqual(self.call(route, certificate={'withoutPdf': True}, **request)['outcome'], 'OUTCOME_DONE')

    def test_an_error_names_each_bad_attribute(self):
        self.serve()
        request = {'record': {'type': 'birth', 'attributes': {
            **ANH, 'registration_number': 'B2', 'registration_date': '03/04/2024', 'sex': 'Q'}}}
        text = self.served.ask('/v1/publish', request)[1]
        self.assertEqual({one['attribute'] for one in json.loads(text)['problems']}, {'registration_date', 'sex'})
        self.assertNotIn('mapping', text)
        error = json.loads(self.served.call_grpc('symbolon.service.v1.Registrar/Publish', request)[1])
        details = {one['type']: base64.b64decode(one['value'] + '==') for one in error['details']}
        self.assertIn(b'\x12\x08symbolon', details['google.rpc.ErrorInfo'])
        self.assertIn(b'\x0a\x15record.attributes.sex', details['google.rpc.BadRequest'])
        # A tool can decode a detail only if reflection describes its type.
        schema = self.net.folder / 'reflection.proto'
        schema.write_text(REFLECTION)
        names = ['google.rpc.Status', 'google.rpc.RetryInfo', *details]
        replies, wrong = self.served.call_grpc('grpc.reflection.v1.ServerReflection/ServerReflectionInfo',
                                               *({'symbol': name} for name in names), options=('-H', AUTH, '--schema', schema))
        self.assertEqual((['files' in reply for reply in replies], wrong), ([True] * len(names), ''))

    def test_a_change_names_its_revision_and_a_rule_binds_unnamed_callers(self):
        (self.net.folder / 'passphrase').write_text('a long passphrase of a clerk\n')
        for name in ('Ann', 'Ben'):
            self.must(THA, 'clerk', 'add', name, '--new-passphrase-file', self.net.folder / 'passphrase')
        self.serve()
        record = {'attestationNumber': self.birth}
        seen = self.call('suspend', ground='lost', **record)['revision']
        self.call('suspend', ground='fraud', **record)
        self.assertEqual(self.error('reinstate', cause='lost', revision=seen, **record), (400, 'record_changed'))
        self.must(THA, 'clerk', 'rule', 'revoke')
        self.assertEqual(self.error('revoke', TOKEN, **record), (400, 'named_token_needed'))
        self.must(THA, 'clerk', 'rule', 'revoke', '--exempt-unnamed')
        self.call('revoke', TOKEN, **record)
        self.assertEqual(self.status(self.birth), 'revoked')

    def test_approvals(self):
        second = self.token('Supervisor', 'approve')
        (self.net.folder / 'passphrase').write_text('a long passphrase of a clerk\n')
        for name in ('Ann', 'Ben'):
            self.must(THA, 'clerk', 'add', name, '--new-passphrase-file', self.net.folder / 'passphrase')
        self.must(THA, 'clerk', 'rule', 'erase')
        self.serve()

        def ask():
            self.assertEqual(self.error('erase', attestationNumber=self.birth), (400, 'approval_needed'))
            asked, = self.call('list-approvals', second)['requests']
            self.assertEqual((asked['clerk'], asked['act'], asked['records'][0]['attributes']['sex']), ('Registry', 'erase', 'F'))
            return asked['request']
        first, other = ask(), self.add(THA, 'birth', 'B2', given_name='Lan')
        self.error('erase', attestationNumber=other)
        self.assertEqual(self.pages('list-approvals', 'requests', pageSize=1), [1, 1])
        self.call('reject', second, request=self.call('list-approvals', after=first)['requests'][0]['request'])
        self.change('reject', second, request=first)
        self.assertEqual((self.call('list-approvals')['requests'], self.status(self.birth)), ([], 'valid'))
        request = ask()
        self.assertEqual(self.error('approve', request=request), (400, 'own_request'))
        self.assertTrue(self.change('approve', second, request=request)['carriedOut'])
        self.assertEqual(self.status(self.birth), 'revoked')

        self.must(THA, 'clerk', 'rule', 'correct')
        adoption = {'attestationNumber': other, 'attributes': {'family_name': 'Banda'}, 'adoption': True}
        self.assertEqual(self.error('correct', **adoption), (400, 'approval_needed'))
        asked, = self.call('list-approvals', second)['requests']
        self.assertEqual((asked['adoption'], asked['unlinked']), (True, False))
        self.call('approve', second, request=asked['request'])
        self.assertEqual(self.call('correct', **adoption)['outcome'], 'OUTCOME_UNCHANGED')


if __name__ == '__main__':
    unittest.main(verbosity=2)
