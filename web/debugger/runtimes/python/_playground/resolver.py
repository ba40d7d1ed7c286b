"""The look-ups of `socket`, for a machine that has only the loopback interface."""

import socket
from typing import Any, NoReturn

from .errors import NetworkRefused, Unavailable

LOOPBACK = "127.0.0.1"

_NAMES = frozenset(("localhost", "localhost.", "localhost.localdomain", socket.gethostname()))
_KINDS = ((socket.SOCK_STREAM, socket.IPPROTO_TCP), (socket.SOCK_DGRAM, socket.IPPROTO_UDP), (socket.SOCK_RAW, 0))


class UnknownHost(NetworkRefused, socket.gaierror):
    """Also a `gaierror`, which programs catch when a name does not resolve."""


def resolve(host: str | bytes, family: int = socket.AF_INET) -> str:
    """The numeric address of a host."""
    name = host.decode() if isinstance(host, bytes) else str.lower(host)
    is_v6 = family == socket.AF_INET6
    if name == "":
        return "::" if is_v6 else "0.0.0.0"
    if name in _NAMES:
        return "::1" if is_v6 else LOOPBACK
    if name == "<broadcast>":
        return "255.255.255.255"
    try:
        if ":" in name:
            return socket.inet_ntop(socket.AF_INET6, socket.inet_pton(socket.AF_INET6, name))
        return socket.inet_ntoa(socket.inet_aton(name))
    except OSError:
        raise UnknownHost(f"cannot look up {name!r}: only localhost is available") from None


def is_local(address: str) -> bool:
    return address.startswith(("127.", "::ffff:127.")) or address in ("0.0.0.0", "::", "::1")


def gethostbyname_ex(host: str) -> tuple[str, list[str], list[str]]:
    return host, [], [resolve(host)]


def gethostbyaddr(host: str) -> tuple[str, list[str], list[str]]:
    address = resolve(host)
    if not is_local(address):
        raise UnknownHost(f"cannot look up {host!r}: only localhost is available")
    return "localhost", [], [address]


def getnameinfo(address: tuple[str, int], flags: int) -> tuple[str, str]:
    host = resolve(address[0])
    return "localhost" if is_local(host) and not flags & socket.NI_NUMERICHOST else host, str(address[1])


def getaddrinfo(
    host: str | bytes | None,
    port: int | str | bytes | None,
    family: int = 0,
    type: int = 0,
    proto: int = 0,
    flags: int = 0,
) -> list[tuple[int, int, int, str, tuple[Any, ...]]]:
    if host is None:
        host = "" if flags & socket.AI_PASSIVE else "localhost"
    address = resolve(host, family)
    try:
        number = int(port or 0)
    except ValueError:
        _no_services()
    family, place = (
        (socket.AF_INET6, (address, number, 0, 0)) if ":" in address else (socket.AF_INET, (address, number))
    )
    return [(family, kind, own, "", place) for kind, own in _KINDS if type in (0, kind) and proto in (0, own)]


def getprotobyname(name: str) -> int:
    if (number := getattr(socket, f"IPPROTO_{name.upper()}", None)) is None:
        raise OSError("protocol not found")
    return number


def if_nametoindex(name: str) -> int:
    if name != "lo":
        raise OSError("no interface with this name")
    return 1


def if_indextoname(index: int) -> str:
    if index != 1:
        raise OSError("no interface with this index")
    return "lo"


def _no_services(*_: object) -> NoReturn:
    raise Unavailable("service names are not available: use a port number")


def sethostname(name: str) -> NoReturn:
    raise Unavailable("the host name cannot be set")


FUNCTIONS: dict[str, object] = {
    "getaddrinfo": getaddrinfo,
    "gethostbyaddr": gethostbyaddr,
    "gethostbyname": resolve,
    "gethostbyname_ex": gethostbyname_ex,
    "getnameinfo": getnameinfo,
    "getprotobyname": getprotobyname,
    "getservbyname": _no_services,
    "getservbyport": _no_services,
    "if_indextoname": if_indextoname,
    "if_nameindex": lambda: [(1, "lo")],
    "if_nametoindex": if_nametoindex,
    "sethostname": sethostname,
}
