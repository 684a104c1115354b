package servertest

import (
	"net/http"

	"gongzhi/internal/cases"
)

// DutiesOf returns the duties on a user's desk.
func (w *World) DutiesOf(login string) []cases.DutyView {
	w.T.Helper()
	return Read[[]cases.DutyView](w.T, w.As(login).Do(http.MethodGet, "/duties", nil))
}
