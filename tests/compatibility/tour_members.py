"""The tour's steps for operators and stewards."""
import glob
import hashlib
import pathlib
import shutil
import subprocess

import interface
from workplace import KEN, PHL, THA, UNHCR, VOTERS, fetch, profile, read, steward, write

from network import SAMPLES, wait_until

ISSUES = {THA: '"birth"', PHL: '"birth", "identity_document", "travel_document"', UNHCR: '"protection_status"'}
OPERATOR = profile(THA, 'operator')
TUNING = '''
[memory]
block_cache_mib = 16
write_buffer_mib = 8
tile_cache_mib = 4
entry_cache_mib = 8
decoded_cache_mib = 8
inbox_mib = 16

[consensus]
tick_ms = 50
election_ticks = 20
election_delay_ticks = 0
heartbeat_ticks = 5
max_append_kib = 1024
max_inflight_kib = 8192
max_uncommitted_kib = 65536
learner_kib_per_s = 4096
needs_proofs = false

[limits]
max_submissions_in_flight = 1024
max_fresh_waits_in_flight = 4096
max_ledger_streams = 8
max_verify_streams = 64
grpc_memory_mib = 256
submission_timeout_ms = 15000
fresh_wait_timeout_ms = 10000
stop_grace_ms = 5000
min_free_disk_mib = 64
scrub_kib_per_s = 256
'''


def agency_plan(agency, address):
    return (f'\n[[agency]]\nid = "{agency}"\nname = "Registry {agency}"\nissues = [{ISSUES[agency]}]\naddress = "{address}"\n'
            'clients = ["registrar", "verifier", "auditor", "operator"]\n')


def symbolond(t, name, *words):
    done = subprocess.run([t.programs / 'symbolond', *words], capture_output=True, text=True, check=False)
    t.note(f'symbolond ({name})', done.returncode, [])
    return done


def check_config(t, kind, file):
    done = symbolond(t, 'good configuration', '--config', file, '--check-config')
    assert done.returncode == 0, done.stdout + done.stderr
    t.accepted(kind, file)


def found(t):
    write('network.toml', f'origin = "kept.symbolon.example"\nagreement = "{"ab" * 32}"\nissue_time_granularity_seconds = 3600\n'
          'certificate_days = 825\nsteward_threshold = 2\n' + ''.join(map(agency_plan, VOTERS, t.addresses)))
    t.must('network init --config network.toml --out network')
    t.accepted('network.toml', 'network.toml')
    t.case('folder exists', 'network init --out network')
    t.case('no such command', 'frobnicate')
    t.case('no such flag', 'status 0 --frobnicate')
    t.case('no profile', 'status 0')
    symbolond(t, 'no configuration', '--config', 'none.toml')
    symbolond(t, 'version', '--version')
    for agency, web in zip(VOTERS, t.addresses[3:]):
        file = f'network/{agency}/node/node.toml'
        write(file, f'log_level = "info"\nverify_at_start = "full"\n{read(file)}{TUNING}\n[http]\nlisten = "{web}"\n')
    with_tls = f'network/{THA}/node/https.toml'
    write(with_tls, read(f'network/{THA}/node/node.toml') + 'certificate = "tls.crt"\nprivate_key = "tls.key"\n')
    check_config(t, 'node.toml', with_tls)
    registrar = f'network/{THA}/registrar/client.toml'
    write(registrar, f'vault = "records.vault"\nstatus_lists = "http://{t.addresses[3]}/statuslists"\n' + read(registrar))
    pathlib.Path('tables').mkdir()
    for file in [*SAMPLES.glob('*.csv'), *SAMPLES.glob('*.mapping.toml')]:
        shutil.copy(file, 'tables')


def propose(t, what, file):
    t.must(f'member propose {what} {OPERATOR} --out proposals/{file}')
    t.must(f'member show proposals/{file} {OPERATOR}', file)


def sign(t, file, agencies=(THA, PHL)):
    for agency in agencies:
        t.must(f'member sign proposals/{file} --yes {steward(agency)}')


def decide(t, what, file, agencies=(THA, PHL)):
    propose(t, what, file)
    sign(t, file, agencies)
    t.must(f'member submit proposals/{file} {OPERATOR}')
    t.settle()


def change_agencies(t):
    """An agency joins, publishes and leaves. Another gets new keys."""
    pathlib.Path('proposals').mkdir()
    t.must(f'network add-agency network --id {KEN} --name "Civil Registration Services" --issues birth')
    decide(t, f'agency {KEN} --request network/{KEN}/request.json', 'admit-agency')
    t.accepted('steward.toml', f'network/{THA}/steward/steward.toml')
    registrar = profile(KEN, 'registrar')
    t.must(f'publish tables/births.csv --mapping tables/births.mapping.toml {registrar}')
    t.paper(980000000001, 'papers/of-former-issuer', registrar)
    decide(t, f'agency {KEN} --suspend', 'suspend-agency')
    t.case('issuer suspended', f'verify papers/of-former-issuer --linearizable {profile(PHL, "verifier")}')
    decide(t, f'agency {KEN} --reinstate', 'reinstate-agency')
    decide(t, f'remove-agency {KEN}', 'remove-agency')
    t.case('issuer has left', f'verify papers/of-former-issuer --linearizable {profile(PHL, "verifier")}')

    client = t.must(f'network add-key network --agency {THA} --role verifier')['directory']
    decide(t, f'agency {THA} --add-client verifier={client}/tls.crt', 'change-agency')
    t.must(f'network renew network/{THA}/verifier/tls.crt')
    t.must(f'network renew --request network/{THA}/verifier/tls.crt', 'request')
    decide(t, 'policy --agencies-renew-keys yes --threshold 3', 'policy', VOTERS)
    decide(t, 'policy --threshold 2', 'policy', VOTERS)
    t.must(f'member renew-key {profile(UNHCR, "registrar")} {steward(UNHCR)}')
    t.must(f'records reissue --all --yes {profile(UNHCR, "registrar")}', 'all')
    t.settle()


def change_nodes(t):
    """A node that never runs is given up. Another becomes a learner."""
    made = t.must(f'network add-node network --agency {UNHCR} --address {t.addresses[9]}')
    propose(t, f'add-node --request {made["request"]}', 'add-voter')
    t.wrote('request of a node', made['request'])
    t.case('not signed', f'member submit proposals/add-voter {OPERATOR}')
    sign(t, 'add-voter')
    t.case('not carried out', f'member submit proposals/add-voter {OPERATOR} --timeout 1')
    decide(t, 'withdraw', 'withdraw')
    shutil.rmtree(made['directory'])

    made = t.must(f'network add-node network --agency {PHL} --address {t.addresses[6]}')
    check_config(t, 'node.toml', f'{made["directory"]}/node.toml')
    t.must('network up network')
    decide(t, f'add-node --request {made["request"]} --kind learner', 'add-learner')
    name = made['name']
    for what in (f'promote {name}', f'demote {UNHCR}-1', f'remove {name}', f'address {name} {t.addresses[7]}'):
        propose(t, what, what.split()[0])
    sign(t, 'remove', [THA])  # it waits for the second steward
    t.wrote('proposal', 'proposals/remove')
    t.must(f'member list {OPERATOR}')
    t.must(f'node list {OPERATOR}')


def stop(t):
    """One node is killed, so that its stored data are as after a crash."""
    def status(agency, group='node'):
        return t.run(f'{group} status {profile(agency, "operator")}'.split())

    def history():
        return t.run(f'node status --history {OPERATOR}'.split()).json['history']

    def warns():
        answer = status(THA)
        if answer.code == 1:
            # Which warning comes first depends on time.
            warnings = [said | {'reason': ''} if 'reason' in said else said for said in answer.json['warnings']]
            t.note('symbolon node status (warning)', answer.code, [{'warnings': warnings}])
        return answer.code == 1

    t.settle()
    for group in ('node', 'network'):
        t.note(f'symbolon {group} status', None, [status(agency, group).json | {'warnings': []} for agency in VOTERS])
    t.note('symbolon node status (history)', None, [{'history': wait_until(history, 'the node has a history')}])
    t.net.kill(UNHCR)
    wait_until(warns, 'node status ends with 1')
    wait_until(lambda: t.facts.update(interface.of_metrics(fetch(t.addresses[3], '/metrics')[2]))
               or 'metric symbolon_warning gauge' in t.facts, 'the metric of a warning')
    t.must('network down network')
    t.case('unreachable', f'node status {OPERATOR}')
    t.must(f'export --node network/{THA}/node/node.toml --out scratch/from-disk', 'of a stopped node')
    t.accepted('client.toml', *glob.glob(f'network/{THA}/*/client.toml'))


def succeed(t):
    """A network of one node is maintained, ends, and gets a successor."""
    def begin(name, address, settings=''):
        write('scratch/plan.toml', f'origin = "{name}.symbolon.example"\n{settings}{agency_plan(THA, address)}')
        t.must(f'network init --config scratch/plan.toml --out scratch/{name}')
        t.must(f'network up scratch/{name}')
        return profile(THA, 'registrar', f'scratch/{name}')

    registrar = begin('ended', t.addresses[7])
    t.must(f'publish tables/births.csv --mapping tables/births.mapping.toml {registrar}')
    t.case('no snapshot', 'doctor --trust scratch/none/trust.json')
    t.must(f'signer new --country TH {registrar}')
    t.must(f'signer revoke scratch/ended/{THA}/registrar/signer.crt --yes {registrar}')
    t.must(f'network renew-all scratch/ended --agency {THA}')
    t.must(f'export {profile(THA, "auditor", "scratch/ended")} --out scratch/end')
    t.must(f'network replace-node scratch/ended --agency {THA} --address {t.addresses[9]} --import scratch/end')
    t.kill_nodes('scratch/ended')

    digest = hashlib.sha256(read('scratch/end/checkpoint').encode()).hexdigest()
    registrar = begin('successor', t.addresses[8], f'agreement = "{digest}"\n')
    for file in glob.glob(f'scratch/ended/{THA}/registrar/records.vault*'):
        shutil.copy(file, f'scratch/successor/{THA}/registrar')
    predecessor = '--predecessor scratch/end --agreement scratch/end/checkpoint'
    t.must(f'records reattest {predecessor} --yes {registrar}')
    t.must(f'sync {predecessor} {profile(THA, "verifier", "scratch/successor")}', 'predecessor')
    t.kill_nodes('scratch/successor')
