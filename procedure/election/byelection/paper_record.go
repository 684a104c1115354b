package byelection

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

var _ electing.Documenter = intake{}

// Record implements electing.Documenter.
func (intake) Record(raw []byte, events []procedure.Event) (electing.Record, error) {
	f, err := Parse(raw)
	if err != nil {
		return electing.Record{}, err
	}
	return f.Record(events)
}
