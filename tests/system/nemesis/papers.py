"""Birth certificates, passports and eVisas, and the office that issues and changes them."""
import concurrent.futures
import dataclasses
import time

import states as five
from states import must


@dataclasses.dataclass
class Paper:
    office: object
    fate: str  # what its office does during the fault
    attestation: str
    attributes: dict
    texts: dict  # by the way in which it is shown
    changed: float  # when the office was told that it is done
    passport: str = ''  # the zone that is shown with an eVisa


class Office:
    def __init__(self, states, node, role='registrar'):
        self.states, self.node, self.role, self.profile = states, node, role, states.profile(node, role)
        self.state = node.agency[:3]

    @classmethod
    def with_lists(cls, states, node):
        """Gives the agency's first office a signer and status lists."""
        office = cls(states, node)
        office.end_service()  # It would not read the profile again.
        office.profile.write_text(f'status_lists = "{states.web.lists_of(node)}"\n' + office.profile.read_text())
        office._must('signer', 'new', '--country', {'BGD': 'BD'}.get(office.state, office.state[:2]))
        return office

    @classmethod
    def added(cls, states, node):
        """Adds a second office to the agency."""
        must('network', 'add-office', states.bed.network, '--agency', node.agency, '--name', 'Town')
        return cls(states, node, 'office-Town')

    def _must(self, *command):
        return must(*command, '--profile', self.profile)

    def service(self):
        """Starts it, unless it runs."""
        return self.states.service(self.node, self.role)

    def end_service(self):
        self.states.end_service(self.node, self.role)

    def _issue(self, fate, record, way):
        reply = self.states.publish(self.node, record, self.role)
        return Paper(self, fate, reply['attestationNumber'], record['attributes'], {way: reply['code']}, time.monotonic())

    def birth(self, fate):
        return self._issue(fate, self.states.birth(self.node), 'code')

    def passport(self, fate):
        paper = self._issue(fate, self.states.passport(self.node), 'code')
        paper.texts |= {'zone': paper.attributes['mrz'], 'list': five.crew_list([paper.attributes]), 'lookup': ''}
        if fate == 'correct':  # A correction ends the certificate, but not the passport.
            del paper.texts['code']
        for form in ('sd-jwt', 'vds-nc') if fate in ('revoke', 'keep') else ():
            file = self.states.file('')
            self._must('records', 'export', '--attestation', paper.attestation, '--as', form, '--out', file)
            paper.texts[form] = file.read_text()
        if fate == 'reinstate':
            self.act(paper, 'suspend')
        paper.changed = time.monotonic()
        return paper

    def visa(self, fate):
        record, zone = self.states.visa()
        return dataclasses.replace(self._issue(fate, record, 'evisa'), passport=zone)

    def act(self, paper, act):
        more = {'attributes': {'given_name': 'Jane'}, 'certificate': {'withoutPdf': True}} if act == 'correct' else {}
        self.service().call(act, {'attestationNumber': paper.attestation, **more})
        paper.changed = time.monotonic()

    def revoke_by_command(self, papers):
        """In one command, because a second one would repair what the first has left undone."""
        self._must('status', 'set', 'revoked', *(paper.attestation for paper in papers))
        for paper in papers:
            paper.changed = time.monotonic()

    def revoke_unanswered(self, paper):
        """Returns when the service has given up, and the revocation waits in the vault."""
        answer = self.service().ask('/v1/revoke', {'attestationNumber': paper.attestation})
        number = next(filter(None, map(paper.attributes.get, ('registration_number', 'document_number', 'visa_number'))))
        record, = self._must('records', 'find', number)['records']
        assert record['standing'] != 'published', f'the vault has not accepted the revocation: {answer}'


def revoke_during_outage(states, papers):
    """Returns when the quorum is back."""
    with states.outage(), concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda paper: paper.office.revoke_unanswered(paper), papers))
