// Package cutover answers: how does routing authority change hands, so that
// every edge changes it at the same instant and nobody can prove otherwise?
//
// Routing authority over a set of numbers is a step function of time. Every change to it is
// a new Revision of one chain that all edges share. A revision is committed when every member
// of the fleet has prepared it: there is no leader, and the last acknowledgement commits. A
// revision gives another answer than its predecessor only from an instant that still lies
// ahead. So every edge knows the change before that instant, and at the instant itself
// nothing has to happen: no write and no message. Each edge needs only its own estimate of the
// store's time, whose error it knows.
//
// The package is quiet. Edge.Step is one edge's part: it takes a state, an event and the time,
// and returns the next state and the effects that cutover/runner carries out. Barrier decides
// what a store may go on from that was restarted or replaced. The store's part are the Redis
// scripts of cutover/ledger; tests compare them with the Store of this package, which serves
// nobody.
//
// The rules of the protocol, by the numbers that comments give them:
//
//  1. A revision is immutable, has a random id, and follows its predecessor. It removes only
//     members that are off, and has a number in one cutover at a time.
//  2. D is the first instant at which it answers differently from its predecessor. When it is
//     proposed, D is at least Fleet.Lead in the future. It drops a cutover only after its last
//     turn.
//  3. It is committed when all members that are not off have acknowledged it before the
//     deadline, which is no later than Fleet.Guard before D. One member that refuses aborts it.
//  4. An operator may abort it before it is committed, and everybody after the deadline.
//  5. An edge is declared off only when it has really stopped: the others then commit without
//     it, and it would route calls the old way. That cannot be undone.
//  6. A store that was restarted or replaced begins a new generation, with a higher number
//     than any edge has seen. It proposes and commits nothing before it is recovered.
//  7. It is recovered from the journals of all members that are not off.
//  8. An edge prepares one revision at a time, which follows its own committed one. It
//     acknowledges what is durable on its disk, and only while D lies ahead for certain.
//  9. A call is decided by the clock, read first, and then the committed and the prepared
//     revision. If these two give its number different sides now, the call is turned away,
//     unless an emergency service calls back. If a change falls within the clock's error, the
//     call is held until the change has passed, or turned away if that would take too long.
//  10. An edge learns the outcome of a prepared revision only from a store that names it, and
//     acts on it when it is durable.
//  11. An edge that has seen a generation refuses all lower ones for ever.
//  12. An edge takes calls only while it is a member of its committed revision, or on standby.
//  13. An edge goes on standby, durably, before it lets itself be declared off at a clean stop. It
//     then routes a cutover's numbers only by a copy of what a member had in force less than
//     Fleet.Guard ago.
//  14. A running edge is declared off only after it has been fenced: it has journaled that it takes
//     no more calls. One that cannot be reached is presumed stopped, by an operator or by a majority.
package cutover
