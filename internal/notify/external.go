package notify

import (
	"context"
	"encoding/json"
)

// ToExternal is the kind of a message to somebody without an account, such as a supplier. It has no template.
const ToExternal Kind = "external"

// External is the content of such a message. The outbox holds neither its recipient nor its text: a module derives both
// from Ref at each attempt. The message names no case either, so no screen lists its deliveries.
type External struct {
	Module string `json:"module"`
	// empty: the recipient cannot be reached, and there is no delivery
	Channel Channel         `json:"channel,omitempty"`
	Ref     json.RawMessage `json:"ref"`
}

// ExternalDelivery returns a queued delivery, due at once and still without an id, for a message of
// the kind ToExternal.
func ExternalDelivery(m Message, t Tick) Delivery {
	return Delivery{Channel: m.External.Channel, Kind: m.Kind, At: m.At, State: Queued, Held: t.Case, Message: m}
}

// SenderFunc is a Sender that sends one parcel at a time.
type SenderFunc func(context.Context, Parcel) error

// Send calls the function for each parcel, and returns one error for each.
func (send SenderFunc) Send(ctx context.Context, parcels []Parcel) (errs []error) {
	for _, p := range parcels {
		errs = append(errs, send(ctx, p))
	}
	return errs
}

// Station implements Sender. It returns the same destination key, "", for all parcels, so that they are
// sent as one group.
func (SenderFunc) Station(Parcel) string { return "" }
