package purchases_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/server/servertest"
)

// TestRejectingAMandateRevealsNoBidder: a buyer cannot use rejections to see who uploads a mandate in order to offer.
func TestRejectingAMandateRevealsNoBidder(t *testing.T) {
	t.Parallel()
	for steps, shown := range map[string]bool{
		"reject round upload":        false,
		"reject round reject upload": false,
		"round upload reject":        false,
		"round reject upload":        true, // the supplier could offer without it
		"reject upload round":        true,
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			m := newMarket(t)
			b := m.Registers(purchasestest.Sunny)
			require.Equal(t, http.StatusSeeOther, b.Offers("5", "服务").Code)
			m.Opens()

			who := listSuppliers(m, "street")[0]
			for i, step := range strings.Fields(steps) {
				m.At(m.App.Clock.Now().Add(time.Minute))
				switch step {
				case "round":
					reopens(m, m.App.Clock.Now())
				case "upload":
					require.Equal(t, http.StatusSeeOther, b.Sends("/gys/unit", nil, "授权.txt:新的委托").Code)
				case "reject":
					verdict := map[string]any{"confirmed": false, "why": strings.Repeat("不符", i+1)}
					require.Equal(t,
						http.StatusOK,
						m.As("street").Do(http.MethodPost,
							"/suppliers/"+who.ID+"/mandates/"+who.Mandate.ID, verdict).Code,
					)
				}
			}

			require.Equal(t, shown, listSuppliers(m, "street")[0].Mandate.ID != who.Mandate.ID)
		})
	}
}

func TestADeputyKnowsOnlyTheSuppliersOfCasesThatAreHandedOver(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	require.Equal(t, http.StatusSeeOther, m.Registers(purchasestest.Sunny).Offers("5", "服务").Code)
	m.Opens()
	m.Delegates(servertest.Delegation("g1", "street", "street2"))

	who := listSuppliers(m, "street")[0]
	mandate := "/suppliers/" + who.ID + "/mandates/" + who.Mandate.ID
	require.Empty(t, listSuppliers(m, "street2"))
	servertest.Expect(t, http.StatusNotFound, m.As("street2").Do(http.MethodGet, mandate, nil))

	task := servertest.SampleTask()
	task.Task, task.Holder = purchasestest.Bought+".90", procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}
	m.OpenTask(purchasestest.Bought, task)
	require.Len(t, listSuppliers(m, "street2"), 1)
	servertest.Expect(t, http.StatusOK, m.As("street2").Do(http.MethodGet, mandate, nil))
}

func TestAnUnreadableTenderStopsOnlyWhatDependsOnIt(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	firm := m.Registers(purchasestest.Sunny)
	require.Equal(t, http.StatusSeeOther, firm.Writes("question", "几点开标？").Code)
	m.Delegates(servertest.Delegation("g1", "street", "street2"))
	m.Touch(purchasestest.Bought)
	m.Exec("DELETE FROM filings")

	require.Equal(t, http.StatusSeeOther, firm.Sends("/gys/unit", nil, "授权.txt:新的委托").Code)
	require.Zero(t, m.Rows("outbox WHERE source LIKE 'mandate.%'"), "the tender may be sealed")
	require.Nil(t, listSuppliers(m, "street")[0].Mandate)
	require.Empty(t, listSuppliers(m, "street2"))

	m.Exec("DELETE FROM supplier_letters") // only an opened offer could be a dealing now
	refused := confirms(m, "inspector", asksReset(m, "street2", purchasestest.Sunny))
	servertest.RefusedWith(t, refused, http.StatusInternalServerError, "case.unreadable")
}
