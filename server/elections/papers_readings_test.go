package elections_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestABlankPaperIsNoReadingOfPrivateFields(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	const number = electionstest.ElectionNumber
	correction := servertest.NewCommand("street", number)
	correction.Fields = json.RawMessage(`{"grounds":[{"name":"丙"}],` + string(w.FormOf(number)[1:]))
	correction.Correction = &procedure.Correction{}
	correction.Amended = &procedure.Amended{Title: "换届选举"}
	w.RecordCommand(correction, procedure.CaseCorrected, procedure.Corrected{Amends: procedure.Amends{Version: 2}})
	countReadings := func() int {
		return w.Number("SELECT count(*) FROM deeds WHERE what = '" + cases.ReadsPrivateFields + "'")
	}

	auditor := w.As("auditor")
	servertest.Expect(t, http.StatusOK,
		auditor.Do(http.MethodGet, "/documents/election.nomination_form/html?case="+number, nil))
	require.Zero(t, countReadings())

	servertest.Expect(t, http.StatusOK, auditor.Do(http.MethodGet, "/cases/"+number, nil))
	require.Equal(t, 1, countReadings(), "the case has a private value")
}
