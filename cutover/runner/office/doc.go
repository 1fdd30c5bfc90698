// Package office is the porting service of one edge, as the admin API sees it.
//
// It is a facade: it wires the packages below, runs their workers, and translates their values and
// errors to those of package admin. It writes no documents itself. Imports run one way:
//
//	office -> monitor, carriersync, portouts -> change -> orders -> docstore
//
// Every edge has an Office, and operators may use any of them. To follow a cutover from arming to
// settling, read these files below the directory cutover, in this order:
//
//	runner/office/actions.go       an operator arms: the API call and its response
//	internal/change/authorize.go   what would change, and what blocks it
//	internal/change/submit.go      the request is stored, proposed and awaited
//	runner/operate.go              the revision that follows the one in force
//	runner/propose.go              puts it before the fleet until every member has journaled it
//	ledger/steps.go                the steps in Redis; each is a script in ledger/scripts
//	runner/follow.go               each edge feeds what Redis returns to the protocol
//	step.go                        the protocol: events in, effects out
//	runner/effects.go              carries out the effects: journal, acknowledgment, timelines
//	check.go                       whether an edge accepts a revision
//	book.go                        the timelines by number, from which calls are routed
//	../routing/decide.go           where a call goes: routed, held or refused
//	internal/change/outcome.go     what has happened and is not recorded yet
//	internal/change/reconcile.go   records it
//	internal/orders/orders.go      in the order, the journal and the event stream
//	order/live.go                  what it means for the order
//	internal/change/sweep.go       the same without a request
//	internal/change/settle.go      the number records follow, and the timeline is dropped
package office
