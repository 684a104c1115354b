package servertest

import (
	"net/http"

	"gongzhi/internal/cases/awaited"
)

// DutiesOf returns a user's duties: the work that the user owes although no workflow task asks for it.
func (w *World) DutiesOf(login string) []awaited.DutyView {
	w.T.Helper()
	return Read[[]awaited.DutyView](w.T, w.As(login).Do(http.MethodGet, "/duties", nil))
}
