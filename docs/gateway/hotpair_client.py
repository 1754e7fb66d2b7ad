"""A client for Hotpair's SoupBinTCP gateway. docs/gateway.md specifies the protocol.

The client reconnects across a list of gateways. Each operation is applied once, and each message
arrives once and in order. It needs Python 3.9 or later, and is not thread-safe.
"""

from __future__ import annotations

import contextlib
import enum
import selectors
import socket
import ssl
import struct
import time
import zlib
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field

MAX_OPERATION_LENGTH = 65_526
MAX_QUERY_LENGTH = 65_525
_HEARTBEAT_S = 1.0
_SILENCE_S = 3.0  # A gateway sends at least one packet a second.
_LOGIN_S = 15.0
_QUERY_S = 15.0  # The gateway gives a query up after 10 s.
_RETRY_S = 0.1
_MAX_POSTPONED = 100_000
_NO_CHECKSUM = -1
_WOULD_BLOCK = (BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError)


class Status(enum.Enum):
    OK = b"K"
    UNAVAILABLE = b"G"  # The operation was applied, but the cluster does not have its answer.
    SKIPPED = b"S"  # The operation was NOT applied, because an operator has skipped it.
    TOO_LONG = b"L"
    UNKNOWN = b"?"  # The data may be the answer to another client's operation with this number.


@dataclass(frozen=True)
class Position:
    """Where to continue. Store it in one transaction with the effect of the last message."""

    token: bytes = b""  # Without a token, the login checks no history.
    next_number: int = 0  # 0 means the next new message.


@dataclass(frozen=True)
class Message:
    """The answer to the operation with this number, or the output with this number."""

    number: int
    status: Status
    data: bytes


@dataclass(frozen=True)
class Login:
    user: str
    password: str = field(default="", repr=False)
    tls: ssl.SSLContext | None = None


class SessionEndedError(Exception):
    """The gateway has refused the login or ended the session. Reconnecting would not help."""


class QueryRefusedError(Exception):
    """The gateway or the service has refused a query. The client stays usable."""


def _packet(kind: bytes, payload: bytes = b"") -> bytes:
    return struct.pack(">H", 1 + len(payload)) + kind + payload


def _operation_packet(number: int, operation: bytes) -> bytes:
    return _packet(b"U", struct.pack(">Q", number) + operation)


def _decode_answer(response: bytes) -> tuple[bytes, Position]:
    status, token, next_number = struct.unpack_from(">c10sQ", response)
    if status == b"L":
        raise QueryRefusedError("The answer is too long for a packet. Ask for less at a time.")
    if status != b"K":
        raise QueryRefusedError(response[19:].decode(errors="replace"))
    return response[19:], Position(token, next_number)


class _Connection:
    """One TCP connection. It never blocks in a write, because the gateway may wait for a read."""

    def __init__(self, address: tuple[str, int], tls: ssl.SSLContext | None) -> None:
        plain = socket.create_connection(address, timeout=_SILENCE_S)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._socket = tls.wrap_socket(plain, server_hostname=address[0]) if tls else plain
        self._socket.setblocking(False)
        self._selector = selectors.DefaultSelector()
        self._selector.register(self._socket, selectors.EVENT_READ)
        self._input = bytearray()
        self._output = bytearray()
        self._sent_at = self._heard_at = time.monotonic()
        self._reason = ""
        self.postponed: deque[bytes] = deque()  # The messages that arrived during a query.

    def send(self, packet: bytes) -> None:
        self._output += packet
        self._sent_at = time.monotonic()
        self._write()

    def keep_alive(self) -> None:
        if time.monotonic() - self._sent_at >= _HEARTBEAT_S:
            self.send(_packet(b"R"))

    def receive(self, deadline: float, silence_s: float) -> tuple[bytes, bytes] | None:
        """Returns the type and payload of the next data or login packet, or None at the deadline."""
        while True:
            self.keep_alive()
            end = 2 + int.from_bytes(self._input[:2], "big")
            if len(self._input) >= end:
                kind, payload = bytes(self._input[2:3]), bytes(self._input[3:end])
                del self._input[:end]
                if kind == b"+":
                    self._reason = payload.decode("ascii", "replace")
                elif kind in (b"J", b"Z"):
                    raise SessionEndedError(
                        self._reason or "The credentials are wrong. See the gateway's log."
                    )
                elif kind == b"Q":
                    self.send(_packet(b"Y"))
                elif kind != b"H":
                    return kind, payload
            elif not self._read():
                now = time.monotonic()
                if now - self._heard_at > silence_s:
                    raise ConnectionError("The gateway is silent.")
                if now >= deadline:
                    return None
                events = selectors.EVENT_READ | (selectors.EVENT_WRITE if self._output else 0)
                self._selector.modify(self._socket, events)
                self._selector.select(min(deadline - now, _HEARTBEAT_S / 2))

    def ask(self, number: int, query: bytes, deadline: float) -> bytes | None:
        """Sends a query, and returns the response without its id, or None at the deadline."""
        query_id = struct.pack(">Q", number)
        self.send(_packet(b"I", query_id + query))
        while time.monotonic() < deadline and (packet := self.receive(deadline, _SILENCE_S)):
            if packet[0] == b"S":
                self.postponed.append(packet[1])
            elif packet[1].startswith(query_id):
                return packet[1][8:]
        return None

    def _write(self) -> None:
        # After an error, the next read returns the gateway's last packets, and then fails too.
        with contextlib.suppress(OSError):
            del self._output[: self._socket.send(self._output)]

    def _read(self) -> bool:
        if self._output:
            self._write()
        try:
            data = self._socket.recv(1 << 16)
        except _WOULD_BLOCK:
            return False
        if not data:
            raise ConnectionError(self._reason or "The gateway has closed the connection.")
        self._input += data
        self._heard_at = time.monotonic()
        return True

    def close(self) -> None:
        self._selector.close()
        self._socket.close()


class Client:
    """A session or a subscription. Call receive at least once a second: it sends the heartbeats.

    A new client takes its session over for good: an earlier one gets SessionEndedError.
    With a stored position, receive first returns the answers that the earlier process has missed.
    Its operations from next_operation on were not applied, and never will be.

    The constructor, receive and the queries raise ConnectionError if no gateway accepts the login
    within connect_timeout seconds. After that error, the method may be called again.
    """

    def __init__(
        self,
        gateways: Sequence[tuple[str, int]],
        login: Login,
        position: Position | None = None,
        connect_timeout: float = 60.0,
    ) -> None:
        if not gateways or len(login.user) > 6 or len(login.password) > 10:
            raise ValueError("Give a gateway, a user of up to 6 characters and a password of 10.")
        self.logins = 0
        self._gateways = deque(gateways)
        self._login = login
        self._connect_timeout = connect_timeout
        self._unanswered: deque[bytes] = deque()
        self.position = position or Position()
        self.next_operation = 0
        self._last_query = 0
        self._connection: _Connection | None = self._connect()

    @property
    def unanswered(self) -> int:
        return len(self._unanswered)

    def send(self, operation: bytes) -> int:
        """Queues an operation without blocking, and returns the number that its answer will have."""
        if len(operation) > MAX_OPERATION_LENGTH:
            raise ValueError(f"An operation has at most {MAX_OPERATION_LENGTH} bytes.")
        number, self.next_operation = self.next_operation, self.next_operation + 1
        self._unanswered.append(operation)
        if self._connection:
            self._connection.send(_operation_packet(number, operation))
        return number

    def receive(self, timeout: float = float("inf")) -> Message | None:
        """Returns the next message, or None after the timeout. Reconnecting may take longer."""
        deadline = time.monotonic() + timeout
        while True:
            self._connection = self._connection or self._connect()
            if self._connection.postponed:
                self._connection.keep_alive()
                return self._take(self._connection.postponed.popleft())
            try:
                packet = self._connection.receive(deadline, _SILENCE_S)
            except OSError:
                self._leave_gateway()
                continue
            if packet is None:
                return None
            if packet[0] == b"S":  # A query that has timed out may still be answered.
                return self._take(packet[1])

    def query(self, query: bytes, timeout: float = _QUERY_S, linearizable: bool = False) -> bytes:
        """Waits for a query's answer. Messages that arrive meanwhile are kept for receive.

        Raises QueryRefusedError or TimeoutError.
        """
        return self._ask(b"L" if linearizable else b"O", query, timeout)[0]

    def query_with_position(self, query: bytes, timeout: float = _QUERY_S) -> tuple[bytes, Position]:
        """Like query, but also returns where the outputs begin that the answer does not reflect."""
        return self._ask(b"P", query, timeout)

    def query_for_feed(self, query: bytes, timeout: float = _QUERY_S) -> tuple[bytes, Position]:
        """Like query_with_position, but the token is the session of the stream's MoldUDP64 feed."""
        return self._ask(b"F", query, timeout)

    def seek(self, position: Position) -> None:
        """Continues a subscription at another position, with a new login."""
        if self.next_operation:
            raise ValueError("Only a subscriber can seek. Pass the position to the subscriber.")
        self.close()
        self.position = position

    def _ask(self, kind: bytes, query: bytes, timeout: float) -> tuple[bytes, Position]:
        if len(query) > MAX_QUERY_LENGTH:
            raise ValueError(f"A query has at most {MAX_QUERY_LENGTH} bytes.")
        is_behind = self._connection and len(self._connection.postponed) > _MAX_POSTPONED
        if is_behind and not self.next_operation:
            raise RuntimeError("Too many outputs are waiting. Call receive or seek between queries.")
        self._last_query += 1
        deadline = time.monotonic() + timeout
        while time.monotonic() < deadline:
            self._connection = self._connection or self._connect()
            try:
                answer = self._connection.ask(self._last_query, kind + query, deadline)
            except OSError:
                self._leave_gateway()
                continue
            if answer is not None:
                return _decode_answer(answer)
        raise TimeoutError("The query was not answered in time.")

    def _leave_gateway(self) -> None:
        self.close()
        self._gateways.rotate(-1)

    def _take(self, payload: bytes) -> Message:
        letter, token, checksum = struct.unpack_from(">c10sq", payload)
        message = Message(self.position.next_number, Status(letter), payload[19:])
        if self._unanswered and message.number == self.next_operation - len(self._unanswered):
            if checksum == _NO_CHECKSUM:
                message = Message(message.number, Status.UNKNOWN, message.data)
            elif checksum != zlib.crc32(self._unanswered[0]):
                self.close()
                raise SessionEndedError(
                    f"NUMBER_REUSED: Operation {message.number} was NOT applied, because a different"
                    " operation has that number. Stop any other process that uses this session."
                )
            self._unanswered.popleft()
        self.position = Position(token, message.number + 1)
        return message

    def _connect(self) -> _Connection:
        deadline = time.monotonic() + self._connect_timeout
        while True:
            try:
                return self._log_in()
            except OSError as error:
                if time.monotonic() >= deadline:
                    raise ConnectionError(f"No gateway accepts the login: {error}") from error
                self._gateways.rotate(-1)
                time.sleep(_RETRY_S)

    def _log_in(self) -> _Connection:
        login, position = self._login, self.position
        text = f"{login.user:<6}{login.password:<10}{position.token.decode():>10}"
        mode = "R" if self.logins else "T"
        connection = _Connection(self._gateways[0], login.tls)
        with contextlib.ExitStack() as on_failure:
            on_failure.callback(connection.close)
            connection.send(_packet(b"X", f"{text}{position.next_number:>20}{mode}".encode("ascii")))
            packet = connection.receive(time.monotonic() + _LOGIN_S, _LOGIN_S)
            if packet is None or packet[0] != b"A":
                raise ConnectionError("The gateway does not answer the login.")
            on_failure.pop_all()
        self.position = Position(packet[1][:10], int(packet[1][10:30]))
        if not self.logins:
            # An earlier process may have used numbers beyond its stored position.
            self.next_operation = int(packet[1][30:50])
        self.logins += 1
        numbered = enumerate(self._unanswered, self.next_operation - len(self._unanswered))
        connection.send(b"".join(_operation_packet(*each) for each in numbered))
        return connection

    def close(self) -> None:
        """Disconnects. Unanswered operations may still be applied. receive would reconnect."""
        if self._connection:
            self._connection.close()
            self._connection = None
