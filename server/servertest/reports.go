package servertest

import (
	"net/url"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/store/storetest"
)

// OfPartners is the query string that selects the sample register.
var OfPartners = "?register=" + url.QueryEscape(storetest.Partners)

// Pairs completes a community's case that writes a register row, filed the given minutes after storetest.Now. It
// returns the case number.
func (w *World) Pairs(minute int, state, form string) string {
	w.T.Helper()
	s := storetest.File(w.T, w.Store, "admission", "XW", "0101", storetest.Now.Add(time.Duration(minute)*time.Minute), form)
	_, err := w.Store.Append(w.T.Context(), s.Number, s.Enters(state).Ends(procedure.Completed).Events)
	require.NoError(w.T, err)
	return s.Number
}
