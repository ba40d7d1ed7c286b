package net

// What a socket does once it is open. The methods stand in for those of netFD, so programs still get a real *TCPConn or
// *UnixListener, and package net wraps the errors as usual.

import (
	"io"
	"os"
	"syscall"
	"time"
)

// simBufferSize is about what Linux buffers for a loopback connection. A writer blocks when the reader is this far behind.
const simBufferSize = 4 << 20

// A simSocket is a listener or one end of a connection. simNetwork.mu guards its fields.
type simSocket struct {
	fd      *netFD
	process int32

	// resolved is a listener's address, with an absolute path.
	resolved Addr
	// backlog has the connections that a listener has yet to accept.
	backlog []*simSocket

	peer     *simSocket
	received []byte
	// isWriting keeps the parts of a large write together, and hasBlockedWrite is set if that write has had to wait.
	isWriting, hasBlockedWrite bool
	// isReset is set once the peer has reset the connection, or a write has found it closed.
	isReset bool
	// resetsPeer is set by SetLinger(0). hasUnreadReset is set until a read has reported the peer's reset.
	resetsPeer, hasUnreadReset bool

	isClosed, isReadClosed, isWriteClosed bool
	readDeadline, writeDeadline           time.Time

	// changed is closed to wake the goroutines that wait on this socket. It is nil while none does.
	changed chan struct{}
}

func (s *simSocket) notify() {
	if s != nil && s.changed != nil {
		close(s.changed)
		s.changed = nil
	}
}

// await returns once isReady is true, the socket is closed or the deadline has passed. The deadline may change meanwhile.
func (s *simSocket) await(deadline *time.Time, isReady func() bool) error {
	for {
		switch {
		case s.isClosed:
			return ErrClosed
		case !deadline.IsZero() && time.Until(*deadline) <= 0:
			return os.ErrDeadlineExceeded
		case isReady():
			return nil
		}
		s.awaitChange(*deadline)
	}
}

func (s *simSocket) awaitChange(deadline time.Time) {
	if s.changed == nil {
		s.changed = make(chan struct{})
	}
	changed := s.changed
	simNetwork.mu.Unlock()
	defer simNetwork.mu.Lock()
	if deadline.IsZero() {
		<-changed
		return
	}
	timer := time.NewTimer(time.Until(deadline))
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	}
}

func (s *simSocket) accept() (*netFD, error) {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	if err := s.await(&s.readDeadline, func() bool { return len(s.backlog) > 0 }); err != nil {
		return nil, err
	}
	accepted := s.backlog[0]
	s.backlog = s.backlog[1:]
	return accepted.fd, nil
}

func (s *simSocket) Read(buffer []byte) (int, error) {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	err := s.await(&s.readDeadline, func() bool {
		return len(buffer) == 0 || len(s.received) > 0 || s.isReadClosed || s.peer.isWriteClosed
	})
	if err != nil || len(buffer) == 0 {
		return 0, err
	}
	if len(s.received) == 0 && s.hasUnreadReset {
		s.hasUnreadReset = false
		return 0, os.NewSyscallError("read", syscall.ECONNRESET)
	}
	if len(s.received) == 0 {
		return 0, io.EOF
	}
	count := copy(buffer, s.received)
	if count == len(s.received) {
		s.received = s.received[:0]
	} else {
		s.received = s.received[count:]
	}
	if s.peer.isWriting {
		s.peer.notify()
	}
	return count, nil
}

func (s *simSocket) Write(data []byte) (int, error) {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	if err := s.await(&s.writeDeadline, func() bool { return !s.isWriting }); err != nil {
		return 0, err
	}
	s.isWriting = true
	written, err := s.writeAll(data)
	s.isWriting = false
	// Only a write that had to wait can have kept another one waiting.
	if s.hasBlockedWrite {
		s.hasBlockedWrite = false
		s.notify()
	}
	return written, err
}

func (s *simSocket) writeAll(data []byte) (written int, err error) {
	peer := s.peer
	canGoOn := func() bool { return len(peer.received) < simBufferSize || peer.isClosed || s.isWriteClosed }
	for written < len(data) {
		if !canGoOn() {
			s.hasBlockedWrite = true
			if err := s.await(&s.writeDeadline, canGoOn); err != nil {
				return written, err
			}
		}
		if s.isWriteClosed || peer.isClosed {
			// TCP only learns from the answer to a write that the peer is gone, so that write still succeeds.
			if s.fd.family != syscall.AF_UNIX && !s.isWriteClosed && !s.isReset && !s.hasBlockedWrite {
				s.isReset = true
				return len(data), nil
			}
			return written, os.NewSyscallError("write", syscall.EPIPE)
		}
		count := min(len(data)-written, simBufferSize-len(peer.received))
		peer.received = append(peer.received, data[written:written+count]...)
		written += count
		peer.notify()
	}
	return written, nil
}

// update changes an open socket, and wakes whoever waits on either end.
func (s *simSocket) update(change func()) error {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	if s.isClosed {
		return ErrClosed
	}
	change()
	s.notify()
	s.peer.notify()
	return nil
}

func (s *simSocket) Close() error { return s.update(s.closeLocked) }

func (s *simSocket) closeLocked() {
	// TCP resets a connection that is closed with unread data. A peer that has got its EOF still reads that.
	isTCP := s.peer != nil && s.fd.family != syscall.AF_UNIX
	if isTCP && !s.isWriteClosed && (s.resetsPeer || len(s.received) > 0) {
		s.peer.isReset, s.peer.hasUnreadReset = true, true
	}
	s.isClosed, s.isWriteClosed, s.received = true, true, nil
	simStopListening(s)
	for _, pending := range s.backlog {
		pending.closeLocked()
	}
	s.backlog = nil
	s.notify()
	s.peer.notify()
}

func (s *simSocket) closeRead() error  { return s.update(func() { s.isReadClosed = true }) }
func (s *simSocket) closeWrite() error { return s.update(func() { s.isWriteClosed = true }) }

func (s *simSocket) setLinger(seconds int) error {
	simNetwork.mu.Lock()
	defer simNetwork.mu.Unlock()
	s.resetsPeer = seconds == 0
	return nil
}

func (s *simSocket) SetDeadline(deadline time.Time) error {
	return s.update(func() { s.readDeadline, s.writeDeadline = deadline, deadline })
}

func (s *simSocket) SetReadDeadline(deadline time.Time) error {
	return s.update(func() { s.readDeadline = deadline })
}

func (s *simSocket) SetWriteDeadline(deadline time.Time) error {
	return s.update(func() { s.writeDeadline = deadline })
}
