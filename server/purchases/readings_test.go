package purchases_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/servertest"
)

func countPrivateReadings(w *servertest.World) int {
	return w.Number("SELECT count(*) FROM deeds WHERE what = '" + cases.ReadsPrivateFields + "'")
}

func TestComputingAnEvaluationIsAReading(t *testing.T) {
	t.Parallel()
	w := purchasestest.New(t, servertest.FiledBy("street"))
	purchasestest.Evaluates(w)

	path := "/cases/" + purchasestest.Bought + "/evaluation"
	servertest.Expect(t, http.StatusOK, w.As("member").Do(http.MethodPost, path, `{"form":{}}`))
	require.Equal(t, 1, countPrivateReadings(w))
}
