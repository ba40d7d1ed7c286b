"""Replaces the clocks of `time` and `datetime` with virtual time. The time zone is UTC on every machine."""

import datetime
import time
from collections.abc import Callable
from typing import Any, NoReturn, Self

from .builtin import builtin
from .errors import Unavailable
from .scheduler import Running, never

# Every run starts on 2024-01-01, in seconds since 1970.
EPOCH = 1_704_067_200


@builtin
def now(_: object) -> float:
    process = Running.process
    process.clock += 1
    process.spend(16)
    process.thread.has_read_clock = True
    return EPOCH + process.clock / 1e6


@builtin
def _now_ns(_: object) -> int:
    return round(now() * 1e6) * 1000


@builtin
def sleep(_: object, seconds: float) -> None:
    if not seconds >= 0:
        raise ValueError("sleep length must be non-negative")
    Running.process.wait(never, seconds)


def _mktime(moment: tuple[int, ...]) -> float:
    year, month, day, hours, minutes, seconds = moment[:6]
    first = datetime.datetime(year + (month - 1) // 12, (month - 1) % 12 + 1, 1, tzinfo=datetime.UTC)
    return first.timestamp() + ((day - 1) * 24 + hours) * 3600 + minutes * 60 + seconds


def _now_by_default(convert: Callable[[float], Any]) -> Callable[..., Any]:
    return lambda seconds=None: convert(now() if seconds is None else seconds)


def _cannot_set(*_: object) -> NoReturn:
    raise Unavailable("the clock cannot be set in virtual time")


class DateTime(datetime.datetime):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Self:
        return cls.fromtimestamp(now(), tz)

    @classmethod
    def fromtimestamp(cls, timestamp: float, tz: datetime.tzinfo | None = None) -> Self:
        moment = super().fromtimestamp(timestamp, tz or datetime.UTC)
        return moment if tz else moment.replace(tzinfo=None)

    def timestamp(self) -> float:
        return datetime.datetime.timestamp(self if self.tzinfo else self.replace(tzinfo=datetime.UTC))

    @classmethod
    def utcnow(cls) -> Self:
        return cls.now()

    today = utcnow


_CLOCKS = ("time", "monotonic", "perf_counter", "process_time", "thread_time")

MEMBERS: dict[str, object] = {
    **dict.fromkeys(_CLOCKS, now),
    **{f"{name}_ns": _now_ns for name in _CLOCKS},
    "sleep": sleep,
    "clock_gettime": lambda _: now(),
    "clock_gettime_ns": lambda _: _now_ns(),
    "clock_getres": lambda _: 1e-6,
    "pthread_getcpuclockid": lambda _: time.CLOCK_THREAD_CPUTIME_ID,
    **dict.fromkeys(("clock_settime", "clock_settime_ns"), _cannot_set),
    "tzset": lambda: None,
    "gmtime": _now_by_default(time.gmtime),
    "localtime": _now_by_default(time.gmtime),
    "mktime": _mktime,
    "ctime": _now_by_default(lambda seconds: time.asctime(time.gmtime(seconds))),
    "asctime": lambda moment=None: time.asctime(moment or time.gmtime(now())),
    "strftime": lambda form, moment=None: time.strftime(form, moment or time.gmtime(now())),
    **dict.fromkeys(("timezone", "altzone", "daylight"), 0),
    "tzname": ("UTC", "UTC"),
}
