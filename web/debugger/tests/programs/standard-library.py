"""Checks that hold in CPython 3.14 on Linux, and must hold in virtual time. `python3 standard-library.py` runs them."""

import array
import contextvars
import datetime
import decimal
import errno
import logging
import os
import queue
import select
import selectors
import socket
import socketserver
import struct
import sys
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

CHECKS = []
check = CHECKS.append


@contextmanager
def raises(kind: type[Exception], code: int | None = None) -> Iterator[None]:
    try:
        yield
    except kind as error:
        assert code is None or error.errno == code, error
    else:
        raise AssertionError(f"no {kind.__name__}")


def udp(flags: int = 0) -> socket.socket:
    sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | flags)
    sock.bind(("localhost", 0))
    return sock


def pair() -> tuple[socket.socket, socket.socket]:
    left, right = udp(), udp()
    left.connect(right.getsockname())
    return left, right


def in_thread(work: Callable[[], object]) -> object:
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(work).result()


@check
def socket_blocking_modes() -> None:
    sock = udp(socket.SOCK_NONBLOCK | socket.SOCK_CLOEXEC)
    assert (sock.family, sock.type, sock.proto) == (socket.AF_INET, socket.SOCK_DGRAM, 0)
    assert (sock.getblocking(), sock.gettimeout()) == (False, 0.0)
    with raises(BlockingIOError, errno.EAGAIN):
        sock.recv(9)
    sock.settimeout(0.01)
    assert sock.getblocking()
    with raises(socket.timeout):
        sock.recv(9)
    sock.setblocking(True)
    with raises(BlockingIOError):
        sock.recv(9, socket.MSG_DONTWAIT)
    with raises(ValueError):
        sock.settimeout(-1)
    socket.setdefaulttimeout(2)
    assert (udp().timeout, sock.timeout) == (2.0, None)
    socket.setdefaulttimeout(None)


@check
def socket_options() -> None:
    sock = socket.socket(type=socket.SOCK_DGRAM)
    for option in socket.SO_REUSEADDR, socket.SO_REUSEPORT, socket.SO_BROADCAST:
        assert sock.getsockopt(socket.SOL_SOCKET, option) == 0
        sock.setsockopt(socket.SOL_SOCKET, option, 1)
        assert sock.getsockopt(socket.SOL_SOCKET, option) == 1
    assert sock.getsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF) > 65_535
    assert sock.getsockopt(socket.SOL_SOCKET, socket.SO_TYPE, 4) == struct.pack("i", socket.SOCK_DGRAM)
    sock = udp()
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 10_000))
    with raises(BlockingIOError):
        sock.recv(9)


@check
def socket_addresses() -> None:
    assert socket.socket(type=socket.SOCK_DGRAM).getsockname() == ("0.0.0.0", 0)
    left, right = pair()
    assert left.getsockname()[0] == "127.0.0.1" and left.getsockname() != right.getsockname()
    assert left.getpeername() == right.getsockname() and left.fileno() != right.fileno()
    with raises(OSError, errno.ENOTCONN):
        right.getpeername()
    with raises(OSError, errno.EADDRINUSE):
        socket.socket(type=socket.SOCK_DGRAM).bind(left.getsockname())
    with raises(OSError, errno.EOPNOTSUPP):
        left.listen()
    with raises(TypeError):
        right.sendto("text", left.getsockname())
    with raises(TypeError):
        right.sendto(b"", "localhost")


@check
def socket_look_ups() -> None:
    assert socket.gethostbyname("localhost") == socket.gethostbyname_ex("localhost")[2][0] == "127.0.0.1"
    assert socket.gethostbyname("127.0.0.2") == "127.0.0.2"
    found = socket.getaddrinfo("localhost", "80", socket.AF_INET, socket.SOCK_DGRAM)[0]
    assert found == (socket.AF_INET, socket.SOCK_DGRAM, 17, "", ("127.0.0.1", 80)) and found[0].name == "AF_INET"
    assert socket.getaddrinfo(None, 1, socket.AF_INET, flags=socket.AI_PASSIVE)[0][4] == ("0.0.0.0", 1)
    assert socket.gethostbyaddr("127.0.0.1")[0] == "localhost"
    assert socket.getnameinfo(("127.0.0.1", 9), socket.NI_NUMERICHOST | socket.NI_NUMERICSERV) == ("127.0.0.1", "9")
    assert socket.if_indextoname(socket.if_nametoindex("lo")) == socket.if_nameindex()[0][1] == "lo"


@check
def socket_ways_to_receive() -> None:
    left, right = pair()
    assert left.sendall(b"first") is None
    assert right.recv(3, socket.MSG_PEEK) == b"fir"
    assert right.recvfrom(4) == (b"firs", left.getsockname())
    buffer = bytearray(6)
    assert left.send(array.array("H", [0x6161, 0x6262])) == 4
    assert (right.recv_into(memoryview(buffer)[1:], 3), buffer) == (3, b"\0aab\0\0")
    left.sendmsg([b"ab", b"cd"])
    assert right.recvmsg(3) == (b"abc", [], socket.MSG_TRUNC, left.getsockname())
    left.sendto(b"uvwxyz", 0, right.getsockname())
    head = bytearray(2)
    assert (right.recvmsg_into([head, buffer])[0], head, buffer) == (6, b"uv", b"wxyz\0\0")
    left.send(b"line\n")
    assert right.dup().makefile().readline() == "line\n"


@check
def socket_close_and_shutdown() -> None:
    with udp() as sock:
        pass
    assert sock.fileno() == -1
    with raises(OSError, errno.EBADF):
        sock.recv(9)
    with raises(ValueError):
        select.select([sock], [], [], 0)
    left, _right = pair()
    threading.Timer(0.01, left.shutdown, [socket.SHUT_RDWR]).start()
    assert left.recv(9) == b""


@check
def socketserver_answers() -> None:
    class Upper(socketserver.DatagramRequestHandler):
        def handle(self) -> None:
            self.wfile.write(self.rfile.read().upper())

    with socketserver.ThreadingUDPServer(("localhost", 0), Upper) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        client = udp()
        client.sendto(b"hi", server.server_address)
        assert client.recv(9) == b"HI"
        server.shutdown()


@check
def select_tells_sockets_apart() -> None:
    left, right = pair()
    assert select.select([left, right], [left], [left], 0) == ([], [left], [])
    threading.Timer(0.01, left.send, [b"x"]).start()
    assert select.select({left, right.fileno()}, iter([]), ()) == ([right.fileno()], [], [])
    with open(__file__) as file:
        assert select.select([left, file], [], []) == ([file], [], [])
    with raises(TypeError):
        select.select(["socket"], [], [], 0)


@check
def poll_reports_what_is_registered() -> None:
    left, right = pair()
    poll, descriptor = select.poll(), right.fileno()
    poll.register(right)
    assert poll.poll() == [(descriptor, select.POLLOUT)]
    poll.modify(right, select.POLLIN)
    assert poll.poll(10) == []
    left.send(b"x")
    assert poll.poll() == [(descriptor, select.POLLIN)]
    right.close()
    assert poll.poll() == [(descriptor, select.POLLNVAL)]
    poll.unregister(descriptor)
    assert poll.poll(0) == []
    with raises(KeyError):
        poll.unregister(descriptor)


@check
def epoll_reports_what_is_registered() -> None:
    left, right = pair()
    with select.epoll() as epoll:
        threading.Timer(0.01, epoll.register, [right, select.EPOLLIN | select.EPOLLONESHOT]).start()
        left.send(b"x")
        assert epoll.poll() == [(right.fileno(), select.EPOLLIN)]
        assert epoll.poll(0.01) == []
        with raises(FileExistsError):
            epoll.register(right)
        epoll.modify(right, select.EPOLLIN | select.EPOLLOUT)
        assert epoll.poll() == [(right.fileno(), select.EPOLLIN | select.EPOLLOUT)]
        epoll.register(left)
        assert len(dict(epoll.poll(maxevents=1) + epoll.poll(maxevents=1))) == 2
        right.close()
        assert epoll.poll() == [(left.fileno(), select.EPOLLOUT)]
    with raises(ValueError):
        epoll.poll()


@check
def selectors_read_and_write() -> None:
    for kind in selectors.DefaultSelector, selectors.SelectSelector, selectors.PollSelector, selectors.EpollSelector:
        left, right = pair()
        with kind() as selector:
            selector.register(left, selectors.EVENT_READ | selectors.EVENT_WRITE, "left")
            selector.register(right, selectors.EVENT_READ, "right")
            assert [(key.data, events) for key, events in selector.select()] == [("left", selectors.EVENT_WRITE)]
            selector.modify(left, selectors.EVENT_READ)
            assert selector.select(0.01) == []
            left.send(b"x")
            assert [(key.data, events) for key, events in selector.select()] == [("right", selectors.EVENT_READ)]


@check
def threading_local() -> None:
    mine = threading.local()
    mine.name = "main"
    assert in_thread(lambda: (hasattr(mine, "name"), setattr(mine, "name", "other"), vars(mine))[::2]) == (
        False,
        {"name": "other"},
    )
    assert vars(mine) == {"name": "main"}

    class Counter(threading.local):
        def __init__(self, start: int) -> None:
            self.value = start

        def add(self) -> int:
            self.value += 1
            return self.value

    counter = Counter(5)
    assert [counter.add(), in_thread(counter.add), counter.add()] == [6, 6, 7]
    del counter.value
    assert not hasattr(counter, "value") and in_thread(lambda: counter.value) == 5


@check
def threads_have_their_own_context() -> None:
    name = contextvars.ContextVar("name", default="none")
    name.set("main")
    assert in_thread(lambda: (name.get(), name.set("other"))[0]) == "none" and name.get() == "main"
    in_thread(lambda: setattr(decimal.getcontext(), "prec", 3))
    assert decimal.getcontext().prec == 28
    try:
        raise KeyError
    except KeyError as error:
        assert in_thread(sys.exception) is None and sys.exception() is error


@check
def threading_locks() -> None:
    lock = threading.Lock()
    assert isinstance(lock, threading.Lock) and lock.acquire() and lock.locked()
    assert not lock.acquire(False) and not lock.acquire(timeout=0.01)
    for wrong in (False, 1), (True, -2):
        with raises(ValueError):
            lock.acquire(*wrong)
    in_thread(lock.release)
    with raises(RuntimeError):
        lock.release()
    with (reentrant := threading.RLock()), reentrant:
        assert not in_thread(lambda: reentrant.acquire(timeout=0.01))
    with (bounded := threading.BoundedSemaphore(1)):
        assert not bounded.acquire(timeout=0.01)
    with raises(ValueError):
        bounded.release()


@check
def threading_conditions_and_barriers() -> None:
    condition, items = threading.Condition(), []

    def produce() -> None:
        with condition:
            items.append(1)
            condition.notify_all()

    with condition:
        threading.Thread(target=produce).start()
        assert condition.wait_for(lambda: items) == [1] and not condition.wait(0.01)
    barrier = threading.Barrier(3)
    with ThreadPoolExecutor(3) as pool:
        assert sorted(pool.map(lambda _: barrier.wait(), range(3))) == [0, 1, 2]
    with raises(threading.BrokenBarrierError):
        barrier.wait(0.01)


@check
def threading_threads() -> None:
    stop, seen = threading.Event(), []
    thread = threading.Thread(target=stop.wait, name="worker", daemon=True)
    thread.start()
    thread.join(0.01)
    assert thread.is_alive() and thread in threading.enumerate() and thread.ident != threading.get_ident()
    assert threading.current_thread() is threading.main_thread() is not in_thread(threading.current_thread)
    stop.set()
    thread.join()
    assert not thread.is_alive()
    threading.excepthook = lambda args: seen.append((args.exc_type, args.thread.name))
    thread = threading.Thread(target=lambda: 1 / 0, name="fails")
    thread.start()
    thread.join()
    threading.excepthook = threading.__excepthook__
    timer = threading.Timer(60, seen.clear)
    timer.start()
    timer.cancel()
    timer.join()
    assert seen == [(ZeroDivisionError, "fails")]
    assert (threading.stack_size(1 << 20), threading.stack_size()) == (0, 1 << 20)


@check
def queues() -> None:
    for kind, order in (queue.Queue, "bca"), (queue.SimpleQueue, "bca"), (queue.PriorityQueue, "abc"):
        box = kind()
        for item in "bca":
            box.put(item)
        assert "".join(box.get() for _ in order) == order
        with raises(queue.Empty):
            box.get(timeout=0.01)
    box = queue.LifoQueue(1)
    box.put(1)
    with raises(queue.Full):
        box.put(2, timeout=0.01)
    threading.Timer(0.01, lambda: (box.get(), box.task_done())).start()
    box.join()
    threading.Timer(0.01, box.shutdown).start()
    with raises(queue.ShutDown):
        box.get()


@check
def time_clocks_agree() -> None:
    before = time.clock_gettime_ns(time.CLOCK_REALTIME)
    time.sleep(0.02)
    assert before + 19_000_000 < time.time_ns() <= time.clock_gettime_ns(time.CLOCK_REALTIME)
    assert time.thread_time() <= time.thread_time() and time.thread_time_ns() > 0
    assert time.get_clock_info("monotonic").monotonic and time.clock_getres(time.CLOCK_MONOTONIC) > 0
    assert time.clock_gettime(time.pthread_getcpuclockid(threading.get_ident())) > 0
    assert time.strftime("%Y") <= time.asctime()[-4:] <= time.ctime()[-4:]
    assert time.mktime(time.localtime(1e9)) == 1e9
    assert datetime.datetime.fromtimestamp(1e9).timetuple()[:6] == time.localtime(1e9)[:6]
    assert time.time() - 0.001 < datetime.datetime.now().timestamp() < time.time() + 0.001
    assert time.strptime("2024-02-29", "%Y-%m-%d").tm_yday == 60
    with raises(TypeError):
        time.sleep(None)


@check
def functions_stay_unbound_in_a_class() -> None:
    class Timer:
        clock, nap = time.monotonic, time.sleep

    assert Timer().clock() > 0 and Timer().nap(0) is None
    line = logging.Formatter("%(asctime)s %(message)s", "%Y").format(logging.makeLogRecord({"msg": "hi"}))
    assert line == time.strftime("%Y hi")


@check
def os_write_prints() -> None:
    assert os.write(2, b"to stderr\n") == os.write(1, b"to stdout\n") == 10


def run() -> None:
    for one in CHECKS:
        one()
    print("all checks hold")


if __name__ == "__main__":
    run()
