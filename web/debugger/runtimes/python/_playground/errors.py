"""Errors for what the runtime does not offer. Each is an OSError, so a program can handle it as on a real machine."""

import errno
from typing import ClassVar


class Unavailable(OSError):
    """The program calls something that cannot work in virtual time."""

    # The reason of the last such error in this run. The program may have caught it, and then given up.
    last_reason: ClassVar[str | None] = None

    def __init__(self, reason: str) -> None:
        super().__init__(errno.ENOTSUP, reason)
        Unavailable.last_reason = reason

    def __str__(self) -> str:
        return str(self.strerror)


class NetworkRefused(Unavailable):
    """The program reaches for another host, or for a connection other than UDP on loopback."""


class UnixSocket(Unavailable):
    """The program opens a Unix socket, as the course's protocol did in 2021 and before."""
