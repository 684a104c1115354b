package servertest

import (
	"encoding/json"
	"net/http"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/server/residents"
)

// AskedToSupplement sets up an application that the user "director" has filed for a resident. Its tracking code is
// derived from LampKey, and its open task t1 asks the resident to supply missing information.
func (w *World) AskedToSupplement() {
	d := library.Template("report")
	d.Template, d.Reopen = "", nil
	w.Defines("xw-report", d, true)
	filed := Read[cases.FilingResult](w.T,
		w.As("director").Do(http.MethodPost, "/cases", Object{"kind": "xw-report", "form": json.RawMessage(LampForm)}))
	w.OpenTask(filed.Number, procedure.Opened{
		Task:    "t1",
		Stage:   "callback",
		Options: []procedure.Option{{Answer: "submit", Effect: procedure.Forward, Resident: "提交补正", Applicant: true}},
	})
	require.NoError(w.T,
		w.SaveResidentCode(w.T.Context(), idempotency.Digest(residents.CodeOf(LampKey)), filed.Command, 1))
}
