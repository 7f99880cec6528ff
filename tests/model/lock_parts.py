"""What the rules of certificates and locks speak of: positions, quorums, claims, and a log with its Merkle roots."""

import hashlib
from typing import NamedTuple


class Position(NamedTuple):
    """An entry, and by its root all entries before it."""

    index: int
    term: int
    root: str = ""

    @property
    def rank(self):
        """Positions are ordered by term, then index."""
        return self.term, self.index


NO_POSITION = Position(0, 0)


class Voters(NamedTuple):
    """The voters of a configuration, and f."""

    nodes: frozenset
    liars: int

    @staticmethod
    def read(configuration):
        return Voters(frozenset(configuration["voters"]), configuration.get("liars", 0))

    def have_quorum(self, nodes):
        """q = floor((n + f) / 2) + 1."""
        return len(self.nodes.intersection(nodes)) >= (len(self.nodes) + self.liars) // 2 + 1


class Claim(NamedTuple):
    """What a voter signs: "ack" or "lock", of a position, for these voters."""

    kind: str
    position: Position
    voters: Voters

    @staticmethod
    def read(value):
        return Claim(value["kind"], Position(*value["position"]), Voters.read(value["configuration"]))


def parent(left, right):
    return hashlib.sha256(b"\x01" + left + right).digest()


def abridged(root):
    return root[:8].hex()


def follow_path(root, size, larger, path, is_left_edge=True):
    """The roots of both trees that a consistency proof of RFC 6962 (2.1.2) gives. It takes its hashes from the end of `path`."""
    if size == larger:
        shared = root if is_left_edge else path.pop()
        return shared, shared
    left = 1 << (larger - 1).bit_length() - 1
    sibling = path.pop()
    if size <= left:
        old, new = follow_path(root, size, left, path, is_left_edge)
        return old, parent(new, sibling)
    old, new = follow_path(root, size - left, larger - left, path, False)
    return parent(sibling, old), parent(sibling, new)


class Stored(NamedTuple):
    """One entry of a log, with what follows from it and the entries before it."""

    entry: list
    position: Position
    root: bytes
    subtrees: tuple  # the roots of the complete subtrees, the largest first
    total_bytes: int


class Log:
    """One node's log. It computes each root from the leaves, and takes none from the trace."""

    def __init__(self, genesis):
        self.stored = [Stored([], NO_POSITION, b"", (), 0)]
        self.steps = [(0, genesis)]  # the configurations, with their indexes

    @property
    def last(self):
        return self.stored[-1].position

    def at(self, index):
        return self.stored[index].position

    def holds(self, position):
        return position.index < len(self.stored) and self.stored[position.index].position == position

    def append(self, entry, leaf, size, configuration):
        before, index = self.stored[-1], len(self.stored)
        subtrees = [*before.subtrees, bytes.fromhex(leaf)]
        while len(subtrees) > index.bit_count():
            subtrees[-2:] = [parent(*subtrees[-2:])]
        root = subtrees[-1]
        for subtree in reversed(subtrees[:-1]):
            root = parent(subtree, root)
        position = Position(index, entry[1], abridged(root))
        self.stored.append(Stored(entry, position, root, tuple(subtrees), before.total_bytes + size))
        if configuration:
            self.steps.append((index, Voters.read(configuration)))

    def cut(self, index):
        del self.stored[index:]
        self.steps = [step for step in self.steps if step[0] < index]

    def bytes_between(self, first, end):
        """The size of the entries after `first` and before `end`."""
        return self.stored[max(first, end - 1)].total_bytes - self.stored[first].total_bytes

    def switch(self):
        """The index of the last configuration that follows one with f = 0."""
        return max((index for (_, before), (index, _) in zip(self.steps, self.steps[1:]) if before.liars == 0), default=0)

    def steps_around(self, index):
        """The voters of the newest configuration up to `index`, and those of the one before."""
        return [voters for at, voters in self.steps if at <= index][-2:]

    def leads_to(self, index, position, path):
        """Whether `path` shows that this log up to `index` is the beginning of the log that ends in `position`."""
        if not 0 < index <= min(self.last.index, position.index):
            return False
        root, hashes = self.stored[index].root, [bytes.fromhex(text) for text in path]
        try:
            old, new = follow_path(root, index, position.index, hashes)
        except IndexError:
            return False
        return not hashes and old == root and abridged(new) == position.root
