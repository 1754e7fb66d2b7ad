"""The traders of SitesIT, one per gateway. Usage: steady_trader.py HOST:PORT:USER:PASSWORD...

They trade until standard input ends.
"""

import select
import struct
import sys

from hotpair_client import Client, Login, Status

WINDOW = 10

traders = [
    Client([(host, int(port))], Login(user, password), connect_timeout=60)
    for host, port, user, password in (text.split(":") for text in sys.argv[1:])
]
counts = [0] * len(traders)
answered = 0
is_trading = True
print("trading", flush=True)

while is_trading or any(trader.unanswered for trader in traders):
    is_trading = not select.select([sys.stdin], [], [], 0.01)[0]
    for index, trader in enumerate(traders):
        if is_trading and trader.unanswered < WINDOW:
            trader.send(struct.pack(">BQ", index + 1, trader.next_operation))
        while answer := trader.receive(0):
            (count,) = struct.unpack(">Q", answer.data)
            assert answer.status is Status.OK and count > counts[index], answer
            counts[index] = count
            answered += 1

print(f"{answered} orders, {sum(trader.logins for trader in traders)} logins")
