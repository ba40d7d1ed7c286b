package tester

import (
	"fmt"
	"net"
)

type client struct{ conn net.Conn }

func (c *client) RPCMarshall(text string) { fmt.Fprintln(c.conn, text) }

var rpcc *client

func Annotate(text string) { rpcc.RPCMarshall(text) }
