// Package notify decides who is notified of what, when, and with which text (通知). It is pure: the store keeps
// messages and deliveries, and package channel sends them.
//
// A message is written to the outbox in the transaction that records its event (transactional outbox). Later it is
// fanned out into one delivery per user and channel. A delivery is the evidence of who was told what, when it was sent
// and when it was read.
//
// Begin with [MessageOf], which turns an event into a [Message]. A [Template] words it, [FanOut] makes a [Delivery] for
// each channel of a person, and [Settle] decides what follows from an attempt to send one.
package notify
