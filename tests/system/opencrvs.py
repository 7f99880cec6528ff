"""OpenCRVS 2 as far as a country's configuration and its clients see it: tokens, scopes, triggers, events and the search.

The rules are those of opencrvs-core at the tags v2.0.0, v2.1.5 and v2.2.0-beta (packages/commons/src/events/state,
packages/events/src/router/event), and for custom actions those of the reference country before 2.2 (src/events/birth), which
a country may keep. Assignments, edits and rejected declarations are left out. So is the signature that 2.2 sends to the country's
configuration, which does not pass it on. Sealing, and the filter of a scope by flags, follow the guide "Sealed records" in
OpenCRVS's documentation. Any configured action may add a flag on a condition (state/flags.ts). An action need not wait for the
search index (`refresh` in packages/events/src/service/indexing/indexing.ts).
"""
import base64
import copy
import datetime
import functools
import http.server
import itertools
import json
import subprocess
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid

CLIENT, SECRET = 'symbolon', 'a secret + with & signs'
# The documentation and the sources name the path in different ways.
PATHS = ('/trigger/events/{}/actions/{}', '/triggers/events/{}/actions/{}', '/events/{}/actions/{}')
SCOPES = ('type=record.read&event=birth,death', 'type=record.search&event=birth,death')
REVOKE, REINSTATE = 'REVOKE_REGISTRATION', 'REINSTATE_REVOKE_REGISTRATION'  # custom actions
CORE_REVOKE, CORE_REINSTATE = 'REVOKE_REGISTRATION', 'REINSTATE_REGISTRATION'  # types of action
FIRST_VERSION_WITH = {'UNARCHIVE': (2, 1), CORE_REVOKE: (2, 2), CORE_REINSTATE: (2, 2)}
# A country chooses the names of the actions that add and remove the flag `sealed`.
ADDS_SEAL, REMOVES_SEAL = 'CLOSE_FILE', 'OPEN_FILE'
FOUNDLING = {'child.foundling': True}  # With this in the declaration, REGISTER adds the flag.
WITHOUT_SEALED = '&flags.noneOf=sealed'  # follows a scope
STATUS_AFTER = {'CREATE': 'CREATED', 'NOTIFY': 'NOTIFIED', 'DECLARE': 'DECLARED', 'REGISTER': 'REGISTERED',
                CORE_REVOKE: 'REVOKED', CORE_REINSTATE: 'REGISTERED'}
AVAILABLE = {
    None: {'CREATE'},
    'CREATED': {'NOTIFY', 'DECLARE'},
    'NOTIFIED': {'MARK_AS_DUPLICATE', 'ARCHIVE', 'CUSTOM'},
    'DECLARED': {'REGISTER', 'MARK_AS_DUPLICATE', 'ARCHIVE', 'CUSTOM'},
    'REGISTERED': {'PRINT_CERTIFICATE', 'REQUEST_CORRECTION', 'APPROVE_CORRECTION', 'REJECT_CORRECTION', 'CUSTOM', CORE_REVOKE},
    'REVOKED': {CORE_REINSTATE},
    'ARCHIVED': {'CUSTOM', 'UNARCHIVE'},
}
# Only these move `updatedAt` (updateActions in state/utils.ts).
UPDATING = {'CREATE', 'NOTIFY', 'EDIT', 'DECLARE', 'REGISTER', 'REJECT', 'ARCHIVE', 'PRINT_CERTIFICATE', 'REQUEST_CORRECTION',
            'APPROVE_CORRECTION', 'REJECT_CORRECTION', 'CUSTOM', 'UNARCHIVE', CORE_REVOKE, CORE_REINSTATE}
# For all others OpenCRVS asks the country's configuration first.
UNCONFIRMED = {'CREATE', 'MARK_AS_DUPLICATE'}


class Conflict(Exception):
    """OpenCRVS answers a registrar's action with 409."""


def accepted(event):
    return [action for action in event['actions'] if action['status'] == 'Accepted' and action['type'] != 'READ']


def status_of(event):
    actions = accepted(event)
    if [a['type'] for a in actions if a['type'] in ('ARCHIVE', 'UNARCHIVE')][-1:] == ['ARCHIVE']:
        return 'ARCHIVED'
    return next(filter(None, (STATUS_AFTER.get(a['type'], a.get('statusInLaterVersion')) for a in reversed(actions))), None)


def flags_of(event):
    flags = set()
    for action in accepted(event):
        if action['type'] == CORE_REVOKE:  # Its status stands in for the flag.
            continue
        name = action.get('customActionType', action['type'])
        if name == 'REGISTER' and any(FOUNDLING.items() <= one.get('declaration', {}).items() for one in event['actions']):
            flags.add('sealed')
        for flag, sets, clears in (('revoked', REVOKE, [REINSTATE]),
                                   ('sealed', ADDS_SEAL, [REMOVES_SEAL]),
                                   ('correction-requested', 'REQUEST_CORRECTION', ['APPROVE_CORRECTION', 'REJECT_CORRECTION']),
                                   ('potential-duplicate', 'DUPLICATE_DETECTED', ['MARK_AS_DUPLICATE', 'MARK_AS_NOT_DUPLICATE'])):
            if name == sets:
                flags.add(flag)
            elif name in clears:
                flags.discard(flag)
    newest = {action['type']: action['status'] for action in event['actions']}
    return flags | {f'{kind}:{status}'.lower() for kind, status in newest.items() if status != 'Accepted'}


def check_allowed(event, action):
    status, flags = status_of(event), flags_of(event)
    revoked, correcting = 'revoked' in flags, 'correction-requested' in flags
    conditions = {
        'REGISTER': 'potential-duplicate' not in flags,
        'MARK_AS_DUPLICATE': 'potential-duplicate' in flags,
        'PRINT_CERTIFICATE': not correcting and not revoked,
        'REQUEST_CORRECTION': not correcting and not revoked,
        'APPROVE_CORRECTION': correcting,
        'REJECT_CORRECTION': correcting,
        REVOKE: status == 'REGISTERED' and not correcting and not revoked,
        REINSTATE: revoked,
    }
    name = action.get('customActionType', action['type'])
    if action['type'] not in AVAILABLE[status] or any(flag.endswith(':requested') for flag in flags) or not conditions.get(name, True):
        raise Conflict(f'{name} of an event that is {status} with {sorted(flags)}')


def append(event, action):
    """Each action is later than the one before."""
    times = [datetime.datetime.fromisoformat(a['createdAt']) + datetime.timedelta(milliseconds=1) for a in event['actions'][-1:]]
    times += [datetime.datetime.fromisoformat(action['createdAt'])] if 'createdAt' in action else []
    at = max(times).isoformat(timespec='milliseconds').replace('+00:00', 'Z')
    event['actions'].append({'id': str(uuid.uuid4()), 'status': 'Accepted', 'declaration': {}, **action, 'createdAt': at})
    return event['actions'][-1]


def index_of(event):
    """What the search knows of an event. The real one has its declaration, too."""
    actions = accepted(event)
    registered = [{'acceptedAt': a['createdAt'], 'registrationNumber': a['registrationNumber']} for a in actions if a['type'] == 'REGISTER']
    status, legal = status_of(event), {'REGISTERED': registered[0]} if registered else {}
    updated = [a for a in actions if a['type'] in UPDATING or 'statusInLaterVersion' in a][-1]['createdAt']
    if status == 'REVOKED':
        legal['REVOKED'] = {'acceptedAt': updated}
    return {'id': event['id'], 'type': event['type'], 'status': status, 'flags': sorted(flags_of(event)),
            'createdAt': actions[0]['createdAt'], 'updatedAt': updated, 'legalStatuses': legal}


def matches(index, clause):
    """KeyError for what the schema of queries refuses, or this mock does not know."""
    within = lambda key: {'range': clause[key]['gte'] <= index[key] <= clause[key]['lte']}[clause[key]['type']]
    tests = {'id': lambda _: index['id'] == clause['id'],
             'eventType': lambda _: index['type'] == clause['eventType'], 'createdAt': within, 'updatedAt': within,
             'status': lambda _: {'exact': index['status'] == clause['status']['term']}[clause['status']['type']]}
    return all([tests[key](key) for key in clause])


def scopes_of_type(scopes, wanted):
    """A scope in another form than a query string does not count."""
    return [scope for scope in map(urllib.parse.parse_qs, scopes) if scope.get('type') == [wanted]]


def shows(scopes, event):
    return any(event['type'] in scope['event'][0].split(',') and all(flag not in flags_of(event) for flag in scope.get('flags.noneOf', []))
               for scope in scopes)


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode()


def post(url, token, body, header: str = ''):
    """Returns the answer's status and text, or the `header` of a refusal instead of its text. The status is 0 without an answer."""
    headers = {'Content-Type': 'application/json', **({} if token is None else {'Authorization': 'Bearer ' + token})}
    request = urllib.request.Request(url, json.dumps(body).encode(), headers)
    try:
        with urllib.request.urlopen(request, timeout=20) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as e:
        return e.code, e.headers[header] if header else e.read().decode()
    except OSError:
        return 0, ''


@functools.cache
def key_of(_country):
    """Making an RSA key takes a while, so the tests of a file share them."""
    return subprocess.run(['openssl', 'genpkey', '-algorithm', 'RSA', '-pkeyopt', 'rsa_keygen_bits:2048'], check=True, capture_output=True).stdout


class OpenCrvs:
    def __init__(self, folder, office, country='ours'):
        """`office` is the address to which the country's configuration passes triggers on."""
        self.office, self.events = office, {}
        self.scopes = SCOPES  # of the client; a token has those of the time when it was given
        self.trouble = {}  # beginning of a path: the status with which it is answered
        self.fails_to_find_one = False  # A search for an id is answered with 503.
        self.indexed = None  # While the index lags, these are the events as the search knows them.
        self.most_results = 10_000  # offset and limit together
        self.version = 2, 1
        self.trigger_secret = None  # Without it, the country's configuration passes on OpenCRVS's token, if there is one.
        self.paths = itertools.cycle(PATHS)
        self.key = folder / 'auth.key'
        self.key.write_bytes(key_of(country))
        self.public_key = subprocess.run(['openssl', 'pkey', '-in', self.key, '-pubout'], check=True, capture_output=True).stdout
        crvs = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def answer(self):
                body = self.rfile.read(int(self.headers['Content-Length'] or 0))
                status, answer = crvs.answer(f'{self.command} {self.path}', self.headers['Authorization'], body)
                text = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
                self.send_response(status)
                self.send_header('Content-Length', str(len(text)))
                self.end_headers()
                self.wfile.write(text)

            do_GET = do_POST = answer

            def log_message(self, *_):
                pass

        self.log_clients_out()
        self.server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Handler)
        self.url = f'http://127.0.0.1:{self.server.server_port}'
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def close(self):
        self.server.shutdown()
        self.server.server_close()

    def freeze_index(self):
        """The search shows no later action until `indexed` is None again."""
        self.indexed = copy.deepcopy(self.events)

    def log_clients_out(self):
        """Tokens of clients live for some minutes."""
        self.client_tokens = {}

    def answer(self, request, authorization, body):
        for path, status in list(self.trouble.items()):
            if request.split()[1].startswith(path):
                return status, {}
        if request == 'GET /auth/.well-known':
            return 200, self.public_key
        if request == 'POST /auth/token':
            if urllib.parse.parse_qs(body.decode()) != {'grant_type': ['client_credentials'], 'client_id': [CLIENT], 'client_secret': [SECRET]}:
                return 401, {'error': 'invalid_client'}
            token = self.token(sub=CLIENT, scope=list(self.scopes))
            self.client_tokens['Bearer ' + token] = self.scopes
            return 200, {'access_token': token, 'token_type': 'Bearer'}
        searches = request == 'POST /api/events/events/search'
        if not searches and not request.startswith('GET /api/events/events/'):
            return 404, {}
        scopes = self.client_tokens.get(authorization)
        if scopes is None:
            return 401, {}
        scopes = scopes_of_type(scopes, 'record.search' if searches else 'record.read')
        if not scopes:
            return 403, {}
        try:
            return self.search(json.loads(body), scopes) if searches else self.read(str(uuid.UUID(request.rpartition('/')[2])), scopes)
        except (KeyError, ValueError):
            return 400, {}

    def read(self, event_id, scopes):
        event = self.events.get(event_id)
        if not event or not shows(scopes, event):
            return 404, {}
        append(event, {'type': 'READ'})
        return 200, event

    def search(self, request, scopes):
        offset, limit = request.get('offset', 0), request.get('limit', 100)
        if offset + limit > self.most_results:
            return 500, {}
        together = {'and': all, 'or': any}[request['query']['type']]
        clauses = request['query']['clauses']
        if self.fails_to_find_one and any('id' in clause for clause in clauses):
            return 503, {}
        known = list((self.events if self.indexed is None else self.indexed).values())
        # Leaving out other ids first keeps a search for one event quick.
        events = [event for event in known if together(one.get('id', event['id']) == event['id'] for one in clauses)]
        found = [index for index in (index_of(event) for event in events if shows(scopes, event))
                 if together(matches(index, clause) for clause in clauses)]
        for order in reversed(request.get('sort', [{'field': 'updatedAt', 'direction': 'desc'}])):
            found.sort(key=lambda index: index[order['field']], reverse=order['direction'] == 'desc')
        return 200, {'results': found[offset:offset + limit], 'total': len(found)}

    def token(self, key=None, **claims):
        claims = {'iss': 'opencrvs:auth-service', 'sub': 'a user', 'aud': ['opencrvs:gateway-user', 'opencrvs:countryconfig-user'],
                  'exp': int(time.time()) + 600, **claims}
        signed = '.'.join(base64url(json.dumps(part).encode()) for part in ({'alg': 'RS256', 'typ': 'JWT'}, claims))
        signature = subprocess.run(['openssl', 'dgst', '-sha256', '-sign', key or self.key], input=signed.encode(), check=True, capture_output=True)
        return signed + '.' + base64url(signature.stdout)

    def trigger(self, event, action):
        """What the country's configuration passes on. It tries again until it has an answer. Without `office` it is lost."""
        if not self.office:
            return
        token, body = self.trigger_secret, {'id': event['id']}
        if not token and self.version == (2, 0):
            token, body = self.token(userType='user', eventId=event['id'], actionId=event['actions'][-1]['id']), {}
        elif not token and self.version == (2, 1):
            token = self.token(userType='system')  # the service token
        for _ in range(1200):
            status, text = post(self.office + next(self.paths).format(event['type'], action), token, body)
            if status == 200 or (status == 401 and not token):
                return
            time.sleep(0.1)
        raise AssertionError(f'no answer to a trigger: {status} {text}')

    def act(self, sample, action):
        """A registrar's action on an event: requested, passed on, and decided unless its status is Requested."""
        event = self.events.get(sample['id'], {**sample, 'actions': []})
        if self.version < FIRST_VERSION_WITH.get(action['type'], (2, 0)):
            raise Conflict(f'{action["type"]} in version {self.version}')
        check_allowed(event, action)
        if action['type'] in UNCONFIRMED:
            append(event, action)
            self.events[event['id']] = event
            return
        request = {**copy.deepcopy(action), 'id': str(uuid.uuid4()), 'status': 'Requested'}
        request.pop('registrationNumber', None)
        append(event, request)
        self.trigger(event, action['type'])
        if action.get('status') != 'Requested':
            self.decide(sample, action)

    def decide(self, sample, action):
        """The answer to the last request. It has no values, and no trigger tells of it."""
        event = self.events[sample['id']]
        request = [a for a in event['actions'] if a['status'] == 'Requested'][-1]
        return append(event, {**action, 'declaration': {}, 'originalActionId': request['id']})

    def custom(self, sample, name, status='Accepted'):
        self.act(sample, {'type': 'CUSTOM', 'customActionType': name, 'status': status})

    def act_as_later_version(self, sample, kind, status=None):
        """An accepted action of a type that no version has yet. It gives the event this status, if any."""
        event = self.events[sample['id']]
        append(event, {'type': kind, 'statusInLaterVersion': status})
        self.trigger(event, kind)

    def correct(self, sample, declaration):
        request = str(uuid.uuid4())
        self.act(sample, {'type': 'REQUEST_CORRECTION', 'id': request, 'declaration': declaration})
        self.act(sample, {'type': 'APPROVE_CORRECTION', 'requestId': request})

    def register(self, number, declaration, kind='birth', at='2024-08-20T05:00:00.000Z'):
        """A new event, up to its registration."""
        sample = {'id': str(uuid.uuid4()), 'type': kind}
        for action in ({'type': 'CREATE', 'createdAt': at}, {'type': 'DECLARE', 'declaration': declaration},
                       {'type': 'REGISTER', 'registrationNumber': number}):
            self.act(sample, action)
        return sample
