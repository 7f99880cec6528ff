"""Types the drill of docs/operating/pilot.md on four members, each with a folder, a shell and a node of its own.

Python does what the page says in words: it founds the network, chooses who types a block, and carries files between members.
"""
import json
import pathlib
import shlex
import shutil
import unittest

from network import BIN, SAMPLES, Clock, symbolon, wait_until
from pages import Checkout, steps

PAGE = 'docs/operating/pilot.md'
AGENCIES = ('KEN-REG', 'GHA-REG', 'URY-REG', 'LAB-NODE')  # The last one is the neutral body.
FIRST_PORT = 4101  # own_ports keeps other tests away from these ports.


class Member:
    """One member's machine."""

    def __init__(self, checkout: Checkout, agency: str, port: int) -> None:
        self.agency, self.folder, self.shell = agency, checkout.folder, checkout
        self.net = self.folder / agency  # Checkout would wait for the nodes in `net`, but knows none that has replaced another.
        self.shell.type(f'export PATH={BIN.resolve()}:$PATH SAMPLES={SAMPLES}\n'
                        f'export NET={self.net} ID={agency} ADDRESS=127.0.0.1:{port}')

    def status(self) -> dict:
        """The status of the first node that answers this member's operator."""
        return dict(symbolon('node', 'status', '--profile', self.net / self.agency / 'operator').json)

    def receive(self, *files: pathlib.Path) -> None:
        for file in files:
            shutil.copy(file, self.folder)


class Pilot(unittest.TestCase):
    def found(self) -> list[Member]:
        """Follows docs/operating/founding.md, without --service."""
        members = [Member(self.enterContext(Checkout()), agency, port) for port, agency in enumerate(AGENCIES, FIRST_PORT)]
        first = members[0]
        for member in members:
            issues = '' if member is members[-1] else '--issues birth'
            member.shell.type(f'symbolon network prepare --agency $ID --name $ID {issues} --address $ADDRESS --out $NET')
            first.receive(member.net / f'{member.agency}.founder')
        first.shell.type('symbolon network found *.founder --origin drill.example.org --out drill.genesis')
        for member in members[1:]:
            member.receive(first.folder / 'drill.genesis')
        for member in members:
            member.shell.type('symbolon network join $NET --genesis drill.genesis --yes\nsymbolon network up $NET\n'
                              'symbolon member sign $NET/$ID.first.proposal --steward $NET/$ID/steward/steward.toml --yes')
            first.receive(member.net / f'{member.agency}.first.proposal')
        self.wait_for_four_voters(members)
        first.shell.type('symbolon member submit *.first.proposal --profile $NET/$ID/operator')
        return members

    def wait_for_four_voters(self, members: list[Member], tolerance: int = 0) -> None:
        """Waits until each member's node has a signed head, reaches all four voters, and knows this f."""
        def is_ready(member: Member) -> bool:
            status = member.status()
            return bool(status.get('head_size')) and (status['voters_reachable'], status['liars_tolerable']) == (4, tolerance)
        wait_until(lambda: all(map(is_ready, members)), lambda: json.dumps([member.status() for member in members]))

    def test_the_drill(self) -> None:
        # A block that is added to the page fails here until somebody types it.
        publish, verify, revoke, see_red, lose_node, sign, replace, restore, spoil, see_green, audit, erase = steps(PAGE)
        issuer, partner, *others = members = self.found()
        self.wait_for_four_voters(members, tolerance=1)

        issuer.shell.type(*publish)
        partner.receive(*(issuer.net / issuer.agency / 'registrar').glob('*.pdf'))
        partner.shell.type(*verify)
        issuer.shell.type(*revoke)
        partner.shell.type(*see_red)

        partner.shell.type(*lose_node)
        for steward in others:
            steward.receive(partner.net / partner.agency / f'{partner.agency}-2.proposal')
            steward.shell.type(*sign)
            partner.receive(steward.folder / f'{steward.agency}.signed')
        partner.shell.type(*replace)
        self.wait_for_four_voters(members, tolerance=1)

        issuer.shell.type(*restore)
        issuer.shell.type(*spoil)
        partner.shell.type(*see_green)
        partner.shell.type(*see_red)
        for member in members:
            member.shell.type(*audit)
        self.end_the_pilot(issuer, partner, members, erase[0])

    def end_the_pilot(self, issuer: Member, partner: Member, members: list[Member], erase: str) -> None:
        """An erased record's certificate is red. At a post that never learns of its end, it becomes amber."""
        issuer.shell.type(f'symbolon records certificate 19719960999000003 --out {partner.folder}/forgotten.pdf')
        partner.shell.type('check forgotten.pdf\nsymbolon sync --profile $NET/$ID/verifier --out post')
        issuer.shell.type(erase)
        partner.shell.type('check second.pdf    # exits with 1\ncheck forgotten.pdf    # exits with 1')
        for member in members:
            member.shell.type('symbolon network down $NET')
        offline = 'symbolon verify --offline --trust post/trust.json'
        partner.shell.type(f'{offline} forgotten.pdf')
        later = shlex.join(f'{name}={value}' for name, value in Clock(partner.folder / 'clock', days=2).env.items())
        partner.shell.type(f'env {later} {offline} forgotten.pdf    # exits with 4')


if __name__ == '__main__':
    unittest.main()
