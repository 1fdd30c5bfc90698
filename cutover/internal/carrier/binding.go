package carrier

import (
	"slices"

	"github.com/speakops/sipedge/cutover/order"
)

// maxConnections bounds the SIP connections that are recorded for one order.
const maxConnections = 16

// bind records the SIP connection of count numbers. An empty connection means that they have none.
func (p *Port) bind(connection string, count int) {
	if p.Binding == nil {
		p.Binding = &order.Binding{}
	}
	switch b, id := p.Binding, cleanTo(connection, maxID); {
	case id == "":
		b.Unbound += count
	case len(b.Connections) < maxConnections && !slices.Contains(b.Connections, id):
		b.Connections = append(b.Connections, id)
	}
}

// e911Ordered records the E911 address in the order. An operator still has to confirm it.
func (p *Port) e911Ordered(address string) {
	p.Services = append(p.Services, order.Service{Service: "e911", State: "ordered", Detail: clean(address)})
}
