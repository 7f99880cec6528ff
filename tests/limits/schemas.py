"""Derives an ordinary request from the schema of each call: the .proto files, and the types of the desk's operations."""
import base64
import re
import subprocess

from google.protobuf import descriptor_pb2, descriptor_pool
from google.protobuf.descriptor import FieldDescriptor

from network import ROOT


def services(folder, *files):
    """The descriptors of all services in these .proto files."""
    subprocess.check_call(['protoc', '-I', ROOT, '--include_imports', f'--descriptor_set_out={folder}/schema', *files])
    pool = descriptor_pool.DescriptorPool()
    described = descriptor_pb2.FileDescriptorSet.FromString((folder / 'schema').read_bytes()).file
    for file in described:
        pool.Add(file)
    return [pool.FindServiceByName(f'{file.package}.{service.name}') for file in described for service in file.service]


def is_map(field):
    return field.message_type is not None and field.message_type.GetOptions().map_entry


def is_text(field):
    return field.type in (FieldDescriptor.TYPE_STRING, FieldDescriptor.TYPE_BYTES)


def requests_of(message, usual):
    """(field, request) for each text and list of the message, at any depth. It also has the fields that `usual` names."""
    def value_of(field, inner=None):
        if is_map(field):
            return usual.get(field.name, {'a': 'a'})
        one = inner if inner is not None else base_of(field.message_type) if field.message_type else 'a' if is_text(field) else 0
        if field.message_type is None and isinstance(usual.get(field.name), type(one)):
            one = usual[field.name]
        return [one] if field.label == FieldDescriptor.LABEL_REPEATED else one

    def base_of(of):
        return {field.name: value_of(field) for field in of.fields if field.name in usual}
    base = base_of(message)
    for field in message.fields:
        # A file or a seal stands in place of a code.
        others = {name: value for name, value in base.items() if name != 'code' or field.name not in ('file', 'seal')}
        if field.label == FieldDescriptor.LABEL_REPEATED or is_text(field):
            yield f'.{field.name}', others | {field.name: value_of(field)}
        if field.message_type is not None and not is_map(field):
            for path, inner in requests_of(field.message_type, usual):
                item = '[0]' if field.label == FieldDescriptor.LABEL_REPEATED else ''
                yield f'.{field.name}{item}{path}', others | {field.name: value_of(field, inner)}


def for_json(message, request):
    """Puts the fields of bytes into base64."""
    def convert(field, value):
        if field is None or is_map(field):
            return value
        if isinstance(value, list):
            return [convert(field, one) for one in value] if len(value) < 10 else value
        if field.message_type is not None:
            return for_json(field.message_type, value)
        return base64.b64encode(value.encode()).decode() if field.type == FieldDescriptor.TYPE_BYTES else value
    return {name: convert(message.fields_by_name.get(name), value) for name, value in request.items()}


def varint(number):
    return bytes([number]) if number < 0x80 else bytes([number & 0x7f | 0x80]) + varint(number >> 7)


def encoded(message, request):
    """The wire format. The library would take minutes for a million items."""
    def one(field, value):
        if isinstance(value, int):
            return varint(field.number << 3) + varint(value)
        inner = encoded(field.message_type, value) if isinstance(value, dict) else value.encode()
        return varint(field.number << 3 | 2) + varint(len(inner)) + inner
    parts = []
    for name, value in request.items():
        field = message.fields_by_name.get(name)
        if field is None:
            parts.append(varint(1000 << 3 | 2) + varint(len(name.encode())) + name.encode())
        elif is_map(field):
            parts += [one(field, {'key': key, 'value': text}) for key, text in value.items()]
        elif isinstance(value, list) and value[0] is value[-1]:
            parts.append(one(field, value[0]) * len(value))
        else:
            parts += [one(field, item) for item in (value if isinstance(value, list) else [value])]
    return b''.join(parts)


def operations():
    """{name: a request that has every text and list} of the desk's operations."""
    source = (ROOT / 'agency/desk/web/src/operations.ts').read_text(encoding='utf-8')
    aliases = dict(re.findall(r'^export type (\w+) = (.*);$', source, re.M))

    def example(text):
        tokens = re.findall(r'\w+|\S', text)

        def combined():
            value = simple()
            while tokens and tokens[0] in '&|':
                is_intersection = tokens.pop(0) == '&'
                other = simple()
                value = value | other if is_intersection else value
            return value

        def simple():
            word = tokens.pop(0)
            if word == '{':
                members = {}
                while (name := tokens.pop(0)) != '}':
                    del tokens[:tokens.index(':') + 1]
                    members[name] = combined()
                    del tokens[:tokens[0] == ';']
                return members
            if word in ('Array', 'Record'):
                del tokens[:1 if word == 'Array' else 3]
                item = combined()
                tokens.pop(0)
                return [item] if word == 'Array' else {} if item is None else {'a': item}
            return example(aliases[word]) if word in aliases else {'string': 'a', 'number': 0, 'boolean': False}.get(word)
        return combined()
    return {name: example(request) for name, request in re.findall(r"^  '([^']+)': \{ request: (.*?); reply: ", source, re.M)}
