"""The clients of GatewayIT. Usage: exactly_once.py PORT PORT TRADER:PASSWORD... SUBSCRIBER:PASSWORD

Each line of standard input starts 25,000 orders, and lists the processes to kill halfway.
"""

import os
import select
import signal
import struct
import sys

from hotpair_client import Client, Login, Position, SessionEndedError, Status

ORDERS_IN_PHASE = 25_000
WINDOW = 200

gateways = [("127.0.0.1", int(port)) for port in sys.argv[1:3]]
logins = [Login(text.split(":")[0], text.split(":")[1]) for text in sys.argv[3:]]
*traders, subscriber = [Client(gateways, login) for login in logins]
answered: dict[int, bytes] = {}  # each order, by the count in its answer
outputs: list[bytes] = []


def order(trader: int, number: int) -> bytes:
    return struct.pack(">BQ", trader, number)


def receive_all() -> None:
    for index, trader in enumerate(traders):
        while answer := trader.receive(0):
            assert answer.status is Status.OK, answer
            (count,) = struct.unpack(">Q", answer.data)
            assert count not in answered, answer
            answered[count] = order(index, answer.number)
    while output := subscriber.receive(0.001):
        assert output.status is Status.OK and output.number == len(outputs) + 1, output
        outputs.append(output.data)


def run_phase(victims: list[int]) -> None:
    sent = len(answered)
    end = sent + ORDERS_IN_PHASE
    while len(answered) < end or len(outputs) < end:
        for index, trader in enumerate(traders):
            while sent < end and trader.unanswered < WINDOW:
                trader.send(order(index, trader.next_operation))
                sent += 1
        while victims and sent >= end - ORDERS_IN_PHASE // 2:
            os.kill(victims.pop(), signal.SIGKILL)
        receive_all()


def next_line() -> str:
    while not select.select([sys.stdin], [], [], 0.1)[0]:
        receive_all()  # sends the heartbeats
    return sys.stdin.readline()


while line := next_line():
    run_phase([int(pid) for pid in line.split()])
    print(f"{len(answered)} orders, {sum(c.logins for c in [*traders, subscriber])} logins", flush=True)

assert outputs == [answered[count] for count in range(1, len(answered) + 1)]
assert len(set(outputs)) == len(outputs)
print("each order once")

# A process that had stored an older position gets the missed answer before that of its new order.
missed = traders[0].next_operation - 1
restarted = Client(gateways, logins[0], Position(traders[0].position.token, missed))
assert restarted.send(b"new") == missed + 1
old, new = restarted.receive(), restarted.receive()
assert old and answered[struct.unpack(">Q", old.data)[0]] == order(0, missed), old
assert new and new.data == struct.pack(">Q", len(answered) + 1), new
assert restarted.unanswered == 0

# The earlier process wakes up, and cannot take the session back.
traders[0].send(b"from the earlier process")
try:
    traders[0].receive()
except SessionEndedError as error:
    print(error)

restarted.next_operation += 1
restarted.send(b"after a gap")
try:
    restarted.receive()
except SessionEndedError as error:
    print(error)
