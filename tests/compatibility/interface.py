"""A program's interface as a set of lines, one fact each."""
import concurrent.futures
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import tomllib

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'system'))

import forking  # noqa: E402

ALL_RELEASES = pathlib.Path(__file__).resolve().with_name('releases')
RELEASE_LIST = ALL_RELEASES.with_suffix('.txt')
COMMITS = dict(map(str.split, RELEASE_LIST.read_text(encoding='utf-8').splitlines()))  # by version, the oldest first
# SYMBOLON_RELEASES restricts a test to the releases that it names, with spaces between them.
RELEASES = [ALL_RELEASES / name for name in os.environ.get('SYMBOLON_RELEASES', '').split() or COMMITS.values()]
RECORDED = ALL_RELEASES.with_name('interface.txt')  # the documented facts of the newest release
# The keys of these objects and tables are data, and no names of the interface.
KEYED_BY_DATA = {'attributes', 'examples[]', 'before', 'after', 'attestations_by_issuer', 'revoked_by_issuer',
                 'suspended_by_issuer', 'rejected_entries', 'lookups', 'days', 'refused_days',
                 'provinces', 'fields', 'values', 'places', 'countries', 'place_fields', 'unknown_if',
                 'credential_configurations_supported', 'displayNames'}
# Programs decide by the values of these fields.
CODES = {'answer', 'reason', 'found', 'code', 'check', 'step', 'standing', 'status', 'value', 'verdict', 'kind', 'as',
         'outcome', 'act', 'actor_kind', 'ground'}
TYPES = {bool: 'boolean', int: 'number', float: 'number', str: 'string', list: 'list', dict: 'object'}
# In a help, an option has its names, the kind of its value, its description, and perhaps a line of constraints.
OPTION = re.compile(r'^  (-\S+)( [A-Z]+\.*)?\s+.*(?:\n {30}\((.*)\)$)?', re.M)


def lost(released, today):
    """The released facts that no longer hold. A flag may become optional or repeatable, and a null may get a value."""
    today = today | {fact.replace(' VALUE...', ' VALUE') for fact in today if fact.startswith('flag ')}
    weaker = {fact.rpartition(' ')[0] for fact in today if fact.startswith(('flag ', 'json '))}
    return sorted(set(released) - today - weaker)


def subject(fact):
    """The command, route or file that a fact is about. Empty for facts that are known before the tour begins."""
    kind, rest = fact.split(' ', 1)
    return '' if kind in ('command', 'flag', 'choice', 'default', 'proto', 'rpc') else rest.partition(': ')[0]


def leaves(value, path=''):
    """(path, value) of everything in a JSON object or a TOML table."""
    if isinstance(value, dict):
        for key, inner in value.items():
            name = '*' if path.rpartition('.')[2] in KEYED_BY_DATA else key
            yield from leaves(inner, f'{path}.{name}' if path else name)
    elif isinstance(value, list):
        for inner in value:
            yield from leaves(inner, path + '[]')
    if path and (not value or not isinstance(value, (dict, list))):
        yield path, value


def of_json(source, value):
    for path, leaf in leaves(value):
        if leaf is None or isinstance(leaf, (dict, list)):  # only that it is there: a later version may fill it
            yield f'json {source}: {path}'
        else:
            yield f'json {source}: {path} {TYPES[type(leaf)]}'
        parents = (path[:found.start()] for found in re.finditer(r'\[\]|\.', path))
        yield from (f'json {source}: {parent} parent' for parent in parents)
        if path.rpartition('.')[2] in CODES and isinstance(leaf, str) and re.fullmatch(r'[A-Za-z_-]+', leaf):
            yield f'code {source}: {path} = {leaf}'


def listed(facts):
    """As a release's file has them: sorted, and without what the other lines imply."""
    implied = {fact.rpartition(' ')[0] for fact in facts if fact.startswith('json ')}
    return sorted(fact for fact in facts - implied if not fact.endswith(' parent'))


def of_settings(kind, file):
    table = tomllib.loads(pathlib.Path(file).read_text(encoding='utf-8'))
    return {f'setting {kind}: {path} {TYPES[type(leaf)]}' for path, leaf in leaves(table)}


def of_metrics(text):
    yield from (f'metric {name} {kind}' for name, kind in re.findall(r'^# TYPE (\w+) (\w+)', text, re.M))
    for name, labels in re.findall(r'^(\w+)\{(.*)\}', text, re.M):
        for label, value in re.findall(r'(\w+)="([^"]*)"', labels):
            yield f'metric {name} by {label}' + (f'={value}' if label in ('kind', 'queue', 'outcome', 'certificate') else '')


def of_openapi(document):
    for path, methods in document['paths'].items():
        yield from (f'openapi service: {method.upper()} {path} is {said["operationId"]}' for method, said in methods.items())
    yield from (f'openapi service: schema {name}' for name in document['components']['schemas'])


def halves(text):
    """A help's arguments, and its lists of commands."""
    arguments, *lists = re.split(r'\n(?:Subcommands|Commands for .*):', text)
    return arguments, ''.join(lists)


@functools.cache
def of_help(programs):
    """Commands and flags, as --help shows them."""
    def ask(command):
        program, *words = command.split()
        done = forking.run([programs / program, *words, '--help'])
        if b'symbolon help --all' in done.stdout:
            done = forking.run([programs / program, 'help', '--all', *words])
        done.check_returncode()
        return (done.stdout + done.stderr).decode()

    facts, commands = set(), ['symbolon', 'symbolond']
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        while commands:
            below = []
            for command, text in zip(commands, pool.map(ask, commands)):
                facts |= {f'command {command}', *flags_in(command, text)}
                below += [f'{command} {word}' for word in re.findall(r'^  ([a-z-]+)', halves(text)[1], re.M)]
            commands = below
    return facts


def flags_in(command, text):
    for names, value, constraints in OPTION.findall(halves(text)[0]):
        notes = dict(note.partition(': ')[::2] for note in constraints.split('; '))
        for flag in (f'{command} {name}' for name in re.findall(r'-[\w-]+', names) if name not in ('-h', '--help')):
            shape = 'VALUE' + '...' * value.endswith('...') if value else 'switch'
            yield f'flag {flag} {shape}' + ('' if 'required' in notes else ' optional')
            if 'choices' in notes:
                yield from (f'choice {flag} {choice}' for choice in notes['choices'].split(', '))
            if 'default' in notes:
                yield f'default {flag} {notes["default"]}'


def descriptors(source):
    """protoc's view of the files in proto/, as nested {field: [values]}."""
    with tempfile.NamedTemporaryFile() as compiled:
        subprocess.run(['protoc', '-I', source, '-o', compiled.name, *sorted(source.glob('proto/**/*.proto'))], check=True)
        text = subprocess.run(['protoc', '--decode=google.protobuf.FileDescriptorSet', 'google/protobuf/descriptor.proto'],
                              stdin=compiled, capture_output=True, text=True, check=True).stdout
    open_messages = [{}]
    for line in map(str.strip, text.splitlines()):
        if line == '}':
            open_messages.pop()
        elif line.endswith(' {'):
            inner = {}
            open_messages[-1].setdefault(line[:-2], []).append(inner)
            open_messages.append(inner)
        else:
            name, _, value = line.partition(': ')
            open_messages[-1][name] = value.strip('"')
    return open_messages[0]['file']


def of_messages(scope, parent):
    for enum in parent.get('enum_type', []):
        yield from (f'proto {scope}.{enum["name"]}.{value["name"]} = {value["number"]}' for value in enum['value'])
    for message in parent.get('message_type', []) + parent.get('nested_type', []):
        name = f'{scope}.{message["name"]}'
        yield f'proto {name}'
        for field in message.get('field', []):
            kind = field.get('type_name', field['type'].removeprefix('TYPE_').lower()).lstrip('.')
            if field['label'] == 'LABEL_REPEATED':
                kind = 'repeated ' + kind
            elif 'proto3_optional' in field:
                kind = 'optional ' + kind
            elif 'oneof_index' in field:
                kind += ' in ' + message['oneof_decl'][int(field['oneof_index'])]['name']
            yield f'proto {name}.{field["name"]} = {field["number"]} {kind}'
        yield from of_messages(name, message)


def of_protos(source):
    for file in descriptors(source):
        yield from of_messages(file['package'], file)
        for service in file.get('service', []):
            for method in service['method']:
                request = 'stream ' * ('client_streaming' in method) + method['input_type'][1:]
                reply = 'stream ' * ('server_streaming' in method) + method['output_type'][1:]
                yield f'rpc /{file["package"]}.{service["name"]}/{method["name"]} ({request}) returns ({reply})'
