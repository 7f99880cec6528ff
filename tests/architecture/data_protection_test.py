"""docs/specification/calls.md lists everything that a program can send to a node, and no message has a field for an attribute."""
import json
import pathlib
import re
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROTOS = re.sub(r'//.*', '', ''.join(file.read_text(encoding='utf-8') for file in (ROOT / 'proto').glob('*.proto')))
MESSAGES = {name: re.findall(r'([\w.]+) (\w+) =\s*\d+;', body)
            for name, body in re.findall(r'^message (\w+) \{(?:\}|(.*?)^\})', PROTOS, re.S | re.M)}


def fields(message):
    """(type, name) of all fields, also of messages within it."""
    for kind, name in MESSAGES[message]:
        yield from fields(kind) if kind in MESSAGES else [(kind, name)]


class DataProtection(unittest.TestCase):
    def test_the_assessment_lists_every_call_and_what_it_carries(self):
        calls = {}
        for service, body in re.findall(r'^service (\w+) \{(.*?)^\}', PROTOS, re.S | re.M):
            for call, request in re.findall(r'rpc (\w+)\((?:stream )?(\w+)\)', body):
                calls[f'{service}.{call}'] = {name for kind, name in fields(request)
                                              if kind in ('bytes', 'string') or name.startswith('attestation')}
        text = (ROOT / 'docs/specification/calls.md').read_text(encoding='utf-8')
        rows = re.findall(r'^\| `(\w+\.\w+)` \|[^|]*\|([^|]*)\|', text, re.M)
        self.assertEqual({call: set(re.findall(r'`(\w+)`', carries)) for call, carries in rows}, calls)

    def test_no_message_has_a_field_for_an_attribute(self):
        types = json.loads((ROOT / 'samples' / 'catalogue.json').read_text(encoding='utf-8'))['record_types'].values()
        attributes = {slot['name'] for type_ in types for slot in type_['slots']}
        self.assertGreater(len(attributes), 80)
        self.assertEqual({name for message in MESSAGES for _, name in fields(message)} & attributes, set())


if __name__ == '__main__':
    unittest.main()
