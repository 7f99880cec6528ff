"""A border post, which checks papers by command and at its running service."""
import contextlib
import json

import states as five
from states import symbolon

FRONTS = ('command', 'service')
COLOURS = {'verified': 'green', 'number_matches': 'green', 'one': 'green',
           'not_verified': 'red', 'not_valid': 'red', 'not_found': 'red', 'nobody': 'red'}


def colour_of(said):
    if said.get('in_doubt') or said.get('inDoubt'):
        return 'amber'
    answer = said.get('found') or (said.get('people') or [said])[0].get('answer', '')
    return COLOURS.get(answer.lower().removeprefix('answer_'), 'amber')


class Post:
    """It always reaches all nodes. Without the web, it must get status lists from them."""

    def __init__(self, states, node, has_web):
        self.states, self.node, self.has_web = states, node, has_web
        self.profile = states.profile(node, 'verifier')
        self.lists = 'lists by web' if has_web else 'lists from nodes'
        states.end_service(node, 'verifier')  # It may run on another machine.
        with self._entered():
            self._service = states.service(node, 'verifier')

    def _entered(self):
        return self.states.links.entered(self.states.web.machine) if self.has_web else contextlib.nullcontext()

    def sync(self):
        with self._entered():
            symbolon('sync', '--profile', self.profile, '--out', self.profile.parent)

    def ask(self, front, paper, way):
        with self._entered():
            return self._ask_service(paper, way) if front == 'service' else self._ask_command(paper, way)

    def await_green(self, front, paper, way):
        five.wait_until(lambda: colour_of(self.ask(front, paper, way)) == 'green',
                        lambda: f'a valid {way} to be green at {self.node}: {self.ask(front, paper, way)}')

    def _ask_service(self, paper, way):
        route, request = 'verify', {'code': paper.texts[way]}
        if way == 'evisa':
            request['passport'] = paper.passport
        elif way == 'list':
            route, request = 'check-list', five.as_request(paper.texts[way])
        elif way == 'lookup':
            route, request = 'look-up', {'issuers': [paper.office.node.agency], 'recordType': 'travel_document',
                                         'by': ['document'], 'purpose': 'border', 'attributes': _search_terms(paper)}
        return json.loads(self._service.ask(f'/v1/{route}', request)[1])

    def _ask_command(self, paper, way):
        file = self.states.file(paper.texts[way])
        command = ['verify', file]
        if way == 'evisa':
            command += ['--passport', self.states.file(paper.passport)]
        elif way == 'list':
            command = ['travellers', file, '--yes']
        elif way == 'lookup':
            command = ['lookup', '--issuer', paper.office.node.agency, '--type', 'travel_document', '--by', 'document',
                       '--purpose', 'border', *map('='.join, _search_terms(paper).items())]
        return symbolon(*command, '--profile', self.profile).json


def _search_terms(paper):
    return {name: paper.attributes[name] for name in ('issuing_state', 'document_number')}
