package servertest

import (
	"net/url"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// OfPartners is the query string that selects the sample register.
var OfPartners = "?register=" + url.QueryEscape(storetest.Partners)

// Pairs completes a community's case that writes a register row, filed the given minutes after storetest.Now. It
// returns the case number.
func (w *World) Pairs(minute int, state, form string) string {
	w.T.Helper()
	s := storetest.File(w.T, w.Store, "admission", "XW", "0101",
		storetest.Now.Add(time.Duration(minute)*time.Minute), form)
	w.AppendScript(s.Enters(state).Ends(procedure.Completed))
	return s.Number
}

// AppendScript appends those events of a script that are not stored yet.
func (w *World) AppendScript(s *storetest.Script) {
	w.T.Helper()
	storetest.AppendAll(w.T, storetest.Bundle{Store: w.Store}, s)
}
