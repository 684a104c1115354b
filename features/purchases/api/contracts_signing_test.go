package api_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/features/purchases/contracts"
	"gongzhi/features/purchases/purchasestest"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/server/servertest"
)

// doubtingReader gives every case an answer with one doubt.
type doubtingReader struct {
	purchaseapi.Reader
	code string
}

func (r doubtingReader) DoubtedAnswers(context.Context, string) ([]record.DoubtedAnswer, error) {
	var found procedure.Findings
	found.Doubt(r.code, "signed_on", "签订存在问题")
	return []record.DoubtedAnswer{{Task: "t1", Warnings: found}}, nil
}

func TestAnIrregularSigningIsReviewedBeforeAnyPayment(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		code       string
		signedLate bool
		says       string // empty: there is no review
	}{
		"another doubt":       {code: "purchase.other"},
		"begun unsigned":      {code: purchasing.CodeBegunUnsigned, signedLate: true, says: "签订存在问题"},
		"signed unapproved":   {code: purchasing.CodeSignedUnapproved, says: "签订存在问题"},
		"signed on hold":      {code: purchasing.CodeSignedOnHold, says: "签订存在问题"},
		"only the terms tell": {code: "purchase.other", signedLate: true, says: "先服务、后补合同"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := buyingWorld(t)
			w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
			service := servertest.FeatureOf[*purchaseapi.Service](w)
			service.Reader = doubtingReader{service.Reader, c.code}
			terms := map[string]any{"case": "XW-ZR-2026-014"}
			if c.signedLate {
				purchasestest.Hook(w, w.Kind.Kind, func(h *purchasing.Hooks) { h.SignedContract = signedAnew })
				terms["signed"] = purchasestest.AContract("HT-1").Signed.AddDays(30)
			}

			v := servertest.Read[purchaseapi.ContractView](t,
				w.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, terms)))
			require.Equal(t, c.says != "", v.Lines[0].Pending)
			require.Contains(t, v.Lines[0].Demands, c.says)
			isToldByBook := c.code == "purchase.other" && c.signedLate
			require.Equal(t, isToldByBook, len(v.Lines[0].Warnings) > 0)

			path := "/contracts/" + v.ID + "/entries"
			servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodPost, path, purchasestest.AcceptedAll))
			if c.says != "" {
				require.Equal(t, !isToldByBook, listDutiesUnder(w, v.ID)[0].Announced, "the head is told once")
				servertest.RefusedWith(t, w.As("street").Do(http.MethodPost, path, payAll), 409, contracts.CodeSecond)
				servertest.Expect(t, http.StatusOK, w.As("chief").Do(http.MethodPost, path, confirm))
			}
			servertest.Expect(t, http.StatusOK, w.As("street").Do(http.MethodPost, path, payAll))
		})
	}
}
