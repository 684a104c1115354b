package purchases_test

import (
	"context"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/record"
	purchaseapi "gongzhi/server/purchases"
	contractapi "gongzhi/server/purchases/contracts"
	"gongzhi/server/servertest"
)

// doubtingReader gives every case some doubted entries, whose command is the same.
type doubtingReader struct {
	servertest.Reader
	entries []record.DoubtedAnswer
	command procedure.Command
}

func (r doubtingReader) DoubtedAnswers(context.Context, string) ([]record.DoubtedAnswer, error) {
	return slices.Clone(r.entries), nil
}

func (r doubtingReader) Command(ctx context.Context, id string) (record.Command, error) {
	if id == "correction" {
		return record.Command{Command: r.command}, nil
	}
	return r.Reader.Command(ctx, id)
}

// doubtingFeatureReader is the doubtingReader for the feature.
type doubtingFeatureReader struct {
	purchaseapi.Reader
	doubting doubtingReader
}

func (r doubtingFeatureReader) DoubtedAnswers(ctx context.Context, number string) ([]record.DoubtedAnswer, error) {
	return r.doubting.DoubtedAnswers(ctx, number)
}

func (r doubtingFeatureReader) Command(ctx context.Context, id string) (record.Command, error) {
	return r.doubting.Command(ctx, id)
}

// recordIrregular gives the case an irregular finding, and the correction that has ended it, if there is one.
func recordIrregular(w *servertest.World, code string, correction *procedure.Command) {
	var found procedure.Findings
	found.Irregular(code, "signed_on", "签订存在问题")
	reader := doubtingReader{
		Reader:  w.App.Reader,
		entries: []record.DoubtedAnswer{{Type: procedure.CaseCorrected, Warnings: found}},
	}
	if correction != nil {
		ending := record.DoubtedAnswer{Command: "correction", Type: procedure.CaseCorrected, Ended: found}
		reader.entries, reader.command = append(reader.entries, ending), *correction
	}

	service := servertest.FeatureOf[*purchaseapi.Service](w)
	service.Cases.Reader, service.Ledger.Reader = reader, doubtingFeatureReader{service.Reader, reader}
}

func TestAnIrregularSigningIsReviewedBeforeAnyPayment(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		code       string
		signedLate bool
		correction *procedure.Command
		says       string // empty: there is no review
	}{
		"another doubt":       {code: "purchase.other"},
		"begun unsigned":      {code: purchases.CodeBegunUnsigned, signedLate: true, says: "签订存在问题"},
		"signed unapproved":   {code: purchases.CodeSignedUnapproved, says: "签订存在问题"},
		"signed on hold":      {code: purchases.CodeSignedOnHold, says: "签订存在问题"},
		"only the terms tell": {code: "purchase.other", signedLate: true, says: "先服务、后补合同"},
		"corrected with a confirmer": {
			code:       purchases.CodeSignedUnapproved,
			correction: &procedure.Command{Action: procedure.ActAnswer},
		},
		"corrected alone": {
			code:       purchases.CodeSignedUnapproved,
			correction: &procedure.Command{Action: procedure.ActCorrect, Correction: &procedure.Correction{}},
			says:       "未经他人确认",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := buyingWorld(t)
			w.Hires("chief", "示例-邵街", "XW-01", procedure.StreetHead)
			recordIrregular(w, c.code, c.correction)
			terms := map[string]any{"case": "XW-ZR-2026-014"}
			if c.signedLate {
				purchasestest.Hook(w, w.Kind.Kind, func(h *purchases.Hooks) { h.SignedContract = signedAnew })
				terms["signed"] = purchasestest.AContract("HT-1").Signed.AddDays(30)
			}

			v := servertest.Read[contractapi.ContractView](t,
				w.As("street").Do(http.MethodPost, "/contracts", purchasestest.ContractBody(t, terms)))
			require.Equal(t, c.says != "", v.Lines[0].Pending)
			require.Equal(t, c.says == "", v.Lines[0].Demands == "")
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
