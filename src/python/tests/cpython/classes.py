# Enums, records and division. CPython and the interpreter must both pass every assertion.
import collections
import dataclasses
import enum
import math
from collections import Counter, defaultdict, namedtuple
from dataclasses import asdict, astuple, dataclass, field, replace
from enum import Enum, IntEnum, StrEnum, auto, unique
from typing import ClassVar, NamedTuple, Optional
from typing import ClassVar as Shared
import typing


def initial_role():
    return Role.FOLLOWER


class Role(Enum):
    """The role of a server."""
    FOLLOWER = 0
    LEADER = 5
    PRIMARY = 5
    CANDIDATE = auto()


@unique
class Phase(enum.IntEnum):
    IDLE = 0; PREPARED = auto(); DONE = auto()


class Kind(StrEnum):
    VOTE = auto()


class Answer(str, Enum): YES = "yes"


Colour = Enum("Colour", "WHITE, BLACK")
Ballot = namedtuple("Ballot", "round process")
Token = collections.namedtuple("Token", ["count", "colour"], defaults=[Colour.WHITE])


class Entry(NamedTuple):
    term: int
    command: Optional[str] = None


@dataclass
class State:
    role: Role = Role.FOLLOWER
    log: list[Entry] = field(default_factory=list)
    match: dict[int, int] = dataclasses.field(default_factory=lambda: {p: 0 for p in range(2)})
    term: int | None = field(default=0)


@dataclasses.dataclass(frozen=True, order=True)
class Stamp:
    time: int
    process: int


@dataclass
class Ping:
    pass


def check_enums():
    assert initial_role() is Role.FOLLOWER and Role.FOLLOWER != 0 and Role.FOLLOWER
    assert Role.PRIMARY is Role.LEADER is Role(5) is Role["LEADER"]
    assert [(r.name, r.value) for r in Role] == [("FOLLOWER", 0), ("LEADER", 5), ("CANDIDATE", 6)]
    assert len(Role) == 3 and Role.LEADER in Role and Colour.WHITE not in Role
    assert f"{Role.LEADER} {Phase.DONE} {Kind.VOTE}" == "Role.LEADER 2 vote"
    assert isinstance(Role.LEADER, Role) and type(Role.LEADER) is Role and not isinstance(5, Role)
    assert Phase.IDLE < Phase.DONE == 2 and not Phase.IDLE and Phase(Phase.IDLE + 1) is Phase.PREPARED
    assert {2: "x"}[Phase.DONE] == "x" and 1 in [Phase.PREPARED] and max(Phase) is Phase.DONE
    assert Kind.VOTE == "vote" and Answer.YES.upper() == "YES" and Colour.BLACK.value == 2
    assert Counter([Role.LEADER, Role.PRIMARY])[Role.LEADER] == 2


def check_named_tuples():
    b = Ballot(process=1, round=2)
    number, owner = b
    assert (number, owner, b.round, b[-1], len(b)) == (2, 1, 2, 1, 2)
    assert b == (2, 1) and (2, 1) in {b} and [b].index((2, 1)) == 0 and len({b, (2, 1)}) == 1
    assert max(b, Ballot(2, 3), (0, 9)).process == 3 and b < (3,)
    assert str(b._replace(round=4)) == "Ballot(round=4, process=1)" and str(b[:]) == "(2, 1)"
    assert b._asdict() == {"round": 2, "process": 1} and Ballot(*b) == b
    assert Token(3).colour is Colour.WHITE and Token(3).count == 3
    assert repr(Entry(1, "x")) == "Entry(term=1, command='x')" and Entry(1).command is None
    assert isinstance(b, tuple) and isinstance(b, (Entry, Ballot)) and not isinstance(b, Entry)


def check_dataclasses():
    s = State()
    s.term += 1
    s.log.append(Entry(s.term))
    s.role, s.match[1] = Role.LEADER, 4
    assert s == State(Role.LEADER, [Entry(1)], {0: 0, 1: 4}, 1) and State().log == []
    assert s.log[-1].term == 1 and replace(s, term=7).term == 7 and s.term == 1
    states = defaultdict(State)
    states[3].log += [Entry(2)]
    assert len(states[3].log) == 1
    assert Stamp(1, 2) < Stamp(2, 0) and Stamp(1, 2) != (1, 2) and Stamp(1, 2) in {Stamp(1, 2)}
    assert astuple(min(Stamp(3, 1), Stamp(3, 0))) == (3, 0) and asdict(Stamp(1, 2))["time"] == 1
    assert Ping() and Ping() == Ping() and str([Ping(), Stamp(1, 2)]) == "[Ping(), Stamp(time=1, process=2)]"


@dataclass
class Lease:
    LIMIT: ClassVar[int] = 2
    OWNER: typing.ClassVar = "nobody"
    ROLE: "ClassVar[Role]" = Role.LEADER
    STEP: Shared[int] = -1
    unset: ClassVar[int]
    renewals: int = 0


def check_class_variables():
    lease = Lease(3)
    assert (lease.renewals, lease.LIMIT, Lease.LIMIT, lease.OWNER) == (3, 2, 2, "nobody")
    assert Lease.ROLE is Role.LEADER and lease.STEP == -1
    assert str(lease) == "Lease(renewals=3)" and asdict(lease) == {"renewals": 3}


def check_division():
    assert [round(k / 2) for k in range(-3, 6)] == [-2, -1, 0, 0, 0, 1, 2, 2, 2]
    assert (math.ceil(3 * 5 / 4), int(-7 / 2), math.floor(7 / -2 + 1), math.ceil(4)) == (4, -3, -3, 4)
    assert 2 < 5 / 2 <= 3 and 2 / 3 * 6 == 4 and not 2 > 4 / 2 and -(1 / 2) < 0
    for a in range(-9, 10):
        for b in [-4, -3, 1, 2, 7]:
            assert math.floor(a / b) == a // b and math.ceil(a / b) == -(-a // b)


def on_start():
    check_enums()
    check_named_tuples()
    check_dataclasses()
    check_class_variables()
    check_division()
