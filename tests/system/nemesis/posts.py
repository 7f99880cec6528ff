"""A border post, which checks papers by command, at its running service and at its desk."""
import contextlib
import json

import states as five
from states import symbolon
from verdict_judge import colour_of

FRONTS = ('command', 'service', 'desk')


class Post:
    """Without the web, it must get status lists from the nodes."""

    def __init__(self, states, node, has_web, accepts_old_status=False):
        self.states, self.node, self.has_web, self.accepts_old_status = states, node, has_web, accepts_old_status
        self.profile = states.profile(node, 'verifier')
        self.lists = 'lists by web' if has_web else 'lists from nodes'
        states.end_service(node, 'verifier')  # It may run on another machine.
        if accepts_old_status:
            self.profile.write_text('max_age_seconds = 86400\n' + self.profile.read_text())
        with self._entered():
            self._service = states.service(node, 'verifier')

    def _entered(self):
        return self.states.links.entered(self.states.web.machine) if self.has_web else contextlib.nullcontext()

    def open_desk(self):
        with self._entered():
            self.states.desk(self.node)

    def sync(self):
        with self._entered():
            symbolon('sync', '--profile', self.profile, '--out', self.profile.parent)

    def ask(self, front, paper, way):
        with self._entered():
            return getattr(self, f'_ask_{front}')(paper, way)

    def await_green(self, front, paper, way):
        five.wait_until(lambda: colour_of(self.ask(front, paper, way)) == 'green',
                        lambda: f'a valid {way} to be green at {self.node}: {self.ask(front, paper, way)}')

    def finds_revoked(self, paper):
        """Asks the ledger by command, because a service would add its own time to reconnect."""
        said = symbolon('status', paper.attestation, '--profile', self.profile).json
        return any(one['status'] == 'revoked' for one in said.get('statuses', []))

    def _ask_service(self, paper, way):
        route, request = 'verify', {'code': paper.texts[way]}
        if way == 'evisa':
            request |= {'passport': paper.passport, 'visaFor': paper.office.state}
        elif way == 'list':
            route, request = 'check-list', five.as_request(paper.texts[way])
        elif way == 'lookup':
            route, request = 'look-up', {'issuers': [paper.office.node.agency], 'recordType': 'travel_document',
                                         'by': ['document'], 'purpose': 'border', 'attributes': _search_terms(paper)}
        return json.loads(self._service.ask(f'/v1/{route}', request)[1])

    def _ask_desk(self, paper, way):
        request = {'papers': [{'text': paper.texts[way]}]}
        if way == 'evisa':
            request = {'papers': [*request['papers'], {'text': paper.passport}], 'visa_for': paper.office.state}
        return self.states.desk(self.node).call('verify party', **request, or_offline=True)  # Its page asks in this way.

    def _ask_command(self, paper, way):
        file = self.states.file(paper.texts[way])
        command = ['verify', file]
        if way == 'evisa':
            command += ['--passport', self.states.file(paper.passport), '--visa-for', paper.office.state]
        elif way == 'list':
            command = ['travellers', file, '--yes']
        elif way == 'lookup':
            command = ['lookup', '--issuer', paper.office.node.agency, '--type', 'travel_document', '--by', 'document',
                       '--purpose', 'border', *map('='.join, _search_terms(paper).items())]
        return symbolon(*command, '--profile', self.profile).json


def _search_terms(paper):
    return {name: paper.attributes[name] for name in ('issuing_state', 'document_number')}
