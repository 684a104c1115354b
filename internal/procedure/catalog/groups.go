package catalog

import (
	"cmp"

	"gongzhi/internal/elections/party"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
)

// Admissions is the group of the procedures about the communities' task list.
const Admissions = "admission"

// Groups returns, by kind, the group with which a district switches a built-in procedure on or off: Admissions, or the
// name of a feature.
func Groups() map[procedure.Kind]string {
	withoutFeature := map[procedure.Kind]string{convention.Kind: Polls, party.Kind: Elections}
	all := map[procedure.Kind]string{}
	for _, e := range entries(nil) {
		kind := e.procedure().Kind
		all[kind] = cmp.Or(e.feature, withoutFeature[kind], Admissions)
	}
	return all
}
