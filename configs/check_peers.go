package configs

// peers checks the keys for the direct contact between edges.
func (c *checker) peers() {
	e := c.edge
	c.enum("cutover.silent_edge", e.Cutover.SilentEdge, "wait", "remove")
	at := e.Edge.PeerListen
	public := len(e.SIP.Listen) > 0 && !e.SIP.Listen[0].Address.Addr().IsLoopback()
	switch {
	case at.IsValid() && (at.Port() == 0 || at.Addr().IsUnspecified()):
		c.mistake("edge.peer_listen", "other edges cannot connect to "+at.String(), "use a specific address and port, such as 10.0.0.5:8079")
	case at.IsValid() && at == e.Admin.Listen:
		c.mistake("edge.peer_listen", "is the same as admin.listen", "remove it; by default, other edges already connect to admin.listen")
	case !at.IsValid() && e.Cutover.SilentEdge == "remove" && public && e.Admin.Listen.Addr().IsLoopback():
		c.warn("cutover.silent_edge", "unresponsive edges cannot be removed automatically, because edges on other hosts cannot reach this edge; set edge.peer_listen")
	}
}
