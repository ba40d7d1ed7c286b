package simulated

import (
	"context"
	"io"
	"testing"
	"time"
)

func TestLikeGoContextCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	go cancel()
	together(5, func() { <-ctx.Done() })
	expectError(t, ctx.Err(), context.Canceled)
}

func TestLikeGoContextTimeout(t *testing.T) {
	expectWaits(t, func(d time.Duration) {
		ctx, cancel := context.WithTimeout(t.Context(), d)
		defer cancel()
		<-ctx.Done()
	})
}

func TestLikeGoContextPastDeadline(t *testing.T) {
	ctx, cancel := context.WithDeadline(t.Context(), time.Now())
	defer cancel()
	expectError(t, ctx.Err(), context.DeadlineExceeded)
}

func TestLikeGoContextParentExpiresFirst(t *testing.T) {
	parent, cancelParent := context.WithTimeoutCause(t.Context(), time.Millisecond, io.EOF)
	defer cancelParent()
	child, cancel := context.WithTimeout(parent, time.Hour)
	defer cancel()
	<-child.Done()
	expectError(t, context.Cause(child), io.EOF)
}

func TestLikeGoContextPolled(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	for ctx.Err() == nil {
	}
	expect(t, isReady(ctx.Done()), true)
}

func TestLikeGoContextAfterFunc(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	seen := make(chan error)
	context.AfterFunc(ctx, func() { seen <- ctx.Err() })
	cancel()
	expectError(t, <-seen, context.Canceled)
}
