"""The tour's steps for supervisors, and for the service's calls that need a named token. They use the shared vault."""
import functools
import http.server
import json
import threading

from tour_national import SERVE_STATE, STATE, add, clerk, notice_about
from tour_servers import Port, desk
from workplace import NATIONAL, PHL, read, write

RIGHTS = ('read', 'export', 'reissue', 'deduplicate', 'erase', 'restrict', 'deaths', 'approve')


def shared_desk(t):
    """Its OpenID provider only shows its configuration."""
    class Configuration(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response_only(200)
            self.end_headers()
            endpoints = {f'{name}_endpoint': f'{url}/{name}' for name in ('authorization', 'token', 'userinfo')}
            self.wfile.write(json.dumps({'issuer': url, **endpoints}).encode())

    server = t.enter_context(http.server.HTTPServer(('127.0.0.1', 0), Configuration))
    url = f'http://127.0.0.1:{server.server_port}'
    threading.Thread(target=server.serve_forever, daemon=True).start()
    t.callback(server.shutdown)
    write('scratch/openid.toml', f'issuer = "{url}"\nclient_id = "desk"\nclient_secret_file = "../state/passphrase"\n'
          'scope = "openid"\nname_claim = "name"\nrole_claim = "role"\noffice_claim = "office"\nclerk_role = "clerk"\n'
          'supervisor_role = "supervisor"\nauditor_role = "auditor"\n'
          f'grace_minutes = 5\nrequire_auth_time = true\npost_logout_redirect_uri = "{url}"\n')
    desk(t, f'{STATE} --shared --openid scratch/openid.toml')
    t.accepted('openid.toml', 'scratch/openid.toml')


def supervisor(t):
    t.must(f'clerk add chief --role supervisor --office N --new-passphrase-file state/passphrase {STATE}')
    t.must(f'clerk own-passphrase --new-passphrase-file state/tokens/unnamed {clerk("sam")}')
    t.must(f'clerk passphrase sam --new-passphrase-file state/passphrase {STATE}')
    t.must(f'clerk move wim --to N {STATE}')
    request = t.must(f'clerk manage add noi --to N1 {clerk("chief")}')['request']
    t.must(f'clerk approve {request} --yes {clerk("ben")}', 'new clerk')
    t.must(f'clerk overview {clerk("chief")}')

    add(t, 'birth', 'Exported', f'--office N1 {STATE}')
    t.must(f'clerk rule export {STATE}')
    t.case('approval needed', f'records export B1-Exported --out scratch/exported {clerk("ana")}')
    request = t.must(f'clerk requests {STATE}', 'shared vault')['requests'][-1]['request']
    t.must(f'clerk approve {request} --yes {clerk("ben")}', 'to finish')
    t.must(f'clerk finish {request} --out scratch/exported {clerk("ana")}')
    t.must(f'clerk rule export --off {STATE}', 'off')


def records(t, call):
    record = {'attestationNumber': add(t, 'birth', 'Served', f'--office N1 {STATE}')}
    twin = {'attestationNumber': add(t, 'birth', 'Served', f'--office N1 {STATE}', registration_number='B2-Served')}
    t.settle(NATIONAL)
    call('read', 'search', {'words': ['Served'], 'type': 'birth'})
    call('read', 'show', record | {'history': True})
    call('export', 'export', record)
    call('restrict', 'restrict', record)
    call('restrict', 'unrestrict', record)
    survivor = call('reissue', 'reissue', record)['attestationNumber']
    for decision in ('reject', 'approve'):
        call('erase', 'erase', {'attestationNumber': add(t, 'birth', 'Erased', f'--office N1 {STATE}')}, 'approval needed')
        call('approve', decision, {'request': call('approve', 'list-approvals', {})['requests'][-1]['request']})
    t.must(f'clerk rule revoke --off {STATE}', 'off')
    call('deduplicate', 'revoke-duplicate', twin | {'survivor': survivor})
    call('erase', 'erase', twin)
    t.must(f'clerk rule revoke {STATE}')


def deaths(t, call):
    born = add(t, 'birth', 'Departed', f'--office N1 {STATE}', nationality='PHL')
    add(t, 'death', 'Departed', f'--office N1 {STATE}', nationality='PHL')
    notice = {'notice': notice_about('Departed', t.must(f'notices list {STATE}'))}
    dispatch = {'id': t.must(f'records show D1-Departed {STATE}', 'shared vault')['id'], 'to': PHL}
    call('list-notices', {})
    call('show-notice', notice)
    call('confirm-death', notice | {'attestationNumbers': [born]})
    call('undo-death', notice)
    call('dismiss-notice', notice)
    call('withhold-notice', dispatch)
    call('release-notice', dispatch | {'nobodyHasFled': True})
    call('withdraw-notice', dispatch)


def service(t):
    for right in RIGHTS:
        write(f'state/tokens/may-{right}', t.must(f'clerk token may-{right} --may {right} --office N1 {STATE}')['token'], 0o600)
    server = t.start('state.log', *SERVE_STATE.split())
    port = Port(t, 'service', server.first_with('http')['http'].split('/')[2])

    def call(right, route, body, refusal=''):
        said = port.ask(f'/v1/{route}', body, read(f'state/tokens/may-{right}'), case=refusal)
        assert ('message' in said) == bool(refusal), f'{route}: {said}'
        return said

    records(t, call)
    deaths(t, functools.partial(call, 'deaths'))
    server.end()
