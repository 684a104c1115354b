package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
)

// testFormerOffers: of an offer that was replaced or taken back the record stays; its files are deleted when their time has come, and those of the
// offer that stands are not.
func testFormerOffers(t *testing.T, b bundle) {
	ctx, blobs := t.Context(), &files{all: map[string][]byte{}}
	came := until.Add(-time.Hour)
	safe := bidding.Safe{Store: b.purchaseStore, Blobs: blobs, Key: bidding.Key{7}, Clock: at(came)}
	r := bidding.Round{Case: "XW-CG-2026-042", No: 1, Until: until}
	put := func(n int, content string) bidding.Receipt {
		o := bidding.Offer{Supplier: ASupplier(n), Price: 100, Statement: "服务"}
		f, err := safe.PutFile(ctx, r, o.Supplier.ID, "响应.txt", "text/plain", []byte(content))
		require.NoError(t, err)
		o.Files = []bidding.File{f}
		receipt, err := safe.Put(ctx, r, o)
		require.NoError(t, err)
		return receipt
	}
	first := put(0, "一")
	put(0, "二")
	dropped := put(1, "三")
	require.NoError(t, safe.Drop(ctx, r, ASupplier(1).ID))
	require.Len(t, blobs.all, 3)

	keep, err := bidding.Keep(procedure.Filing{})
	require.NoError(t, err)
	former, err := safe.Formers(ctx, []bidding.Round{r}, ASupplier(0).ID)
	require.NoError(t, err)
	require.Len(t, former[0], 1)
	require.Equal(t, first.Fingerprint, former[0][0].Fingerprint)
	require.True(t, former[0][0].Replaced)
	require.True(t, former[0][0].Clears.Equal(came.Add(keep)))
	_, err = safe.Replaced(ctx, r)
	storetest.Refused(t, err, bidding.CodeSealed)

	n, err := safe.Clear(ctx)
	require.NoError(t, err)
	require.Zero(t, n, "it is too early")
	safe.Clock = at(came.Add(keep))
	for _, want := range []int{2, 0} {
		n, err = safe.Clear(ctx)
		require.NoError(t, err)
		require.Equal(t, want, n)
	}
	require.Len(t, blobs.all, 1)
	all, err := safe.Replaced(ctx, r)
	require.NoError(t, err)
	require.Len(t, all, 2)
	require.Equal(t, dropped.Fingerprint, all[1].Fingerprint)
	require.Nil(t, all[1].Files)
	offers, err := safe.Open(ctx, r)
	require.NoError(t, err)
	content, err := safe.File(ctx, r, offers[0], offers[0].Files[0])
	require.NoError(t, err)
	require.Equal(t, "二", string(content))

	late := bidding.Offer{Supplier: ASupplier(1), Price: 100, Statement: "服务"}
	f, err := safe.PutFile(ctx, r, late.Supplier.ID, "响应.txt", "text/plain", []byte("四"))
	require.NoError(t, err)
	late.Files = []bidding.File{f}
	_, err = safe.Put(ctx, r, late)
	storetest.Refused(t, err, bidding.CodeLate)
	require.Len(t, blobs.all, 1, "nothing is kept of an offer that is refused")
}

// testSupplierPassword: a code for a new password is good once, and a later one takes its place.
func testSupplierPassword(t *testing.T, b bundle) {
	ctx, who := storetest.Administers(t, storetest.Now), ASupplier(0)
	require.NoError(t, b.AddSupplier(ctx, who, "old"))
	none, err := b.Reset(ctx, who.ID)
	require.NoError(t, err)
	require.Empty(t, none.Code)
	for _, code := range []string{"first", "second"} {
		require.NoError(t, b.SaveReset(ctx, who.ID, bidding.Reset{Code: code, Until: until, By: "示例-周六"}))
	}
	r, err := b.Reset(ctx, who.ID)
	require.NoError(t, err)
	require.Equal(t, "second", r.Code)
	require.True(t, r.Until.Equal(until))
	storetest.Refused(t, b.ResetPassword(ctx, who.ID, bidding.Reset{Code: "first"}, "new"), bidding.CodeReset)
	require.NoError(t, b.ResetPassword(ctx, who.ID, r, "new"))
	storetest.Refused(t, b.ResetPassword(ctx, who.ID, r, "newer"), bidding.CodeReset)
	_, hash, err := b.Supplier(ctx, who.Code)
	require.NoError(t, err)
	require.Equal(t, "new", hash)
	require.NoError(t, b.SaveReset(ctx, who.ID, bidding.Reset{Code: "sent", Until: until}))
	gave := "给供应商重设码 " + who.Code
	require.Equal(t, []string{gave, gave}, storetest.AuditLines(t, b.Bundle, record.AuditFilter{}), "one that was sent is nobody's deed")
}

// testMandate: the last mandate of a supplier counts, and of its verdicts the last; nobody judges one that he has not seen.
func testMandate(t *testing.T, b bundle) {
	ctx, who := storetest.Administers(t, storetest.Now), ASupplier(0)
	require.NoError(t, b.AddSupplier(ctx, who, "hash"))
	m, err := b.Mandate(ctx, who.ID)
	require.NoError(t, err)
	require.Equal(t, bidding.Unproven, m.Trust())
	for i, id := range []string{"m1", "m2"} {
		require.NoError(t, b.AddMandate(ctx, bidding.Mandate{ID: id, Supplier: who.ID, Name: "授权.pdf", At: storetest.Now.Add(time.Duration(i) * time.Hour).UTC()}))
	}
	_, err = b.JudgeMandate(ctx, who.ID, "m1", bidding.Verdict{Confirmed: true, By: "示例-周六", At: storetest.Now.UTC()})
	storetest.Refused(t, err, bidding.CodeMandate)
	for range 2 {
		m, err = b.JudgeMandate(ctx, who.ID, "m2", bidding.Verdict{Confirmed: true, By: "示例-周六", At: storetest.Now.UTC()})
		require.NoError(t, err)
		require.Len(t, m.Verdicts, 1)
	}
	_, err = b.JudgeMandate(ctx, who.ID, "m2", bidding.Verdict{By: "示例-周六", At: storetest.Now.UTC()})
	storetest.Refused(t, err, bidding.CodeMandate)
	_, err = b.JudgeMandate(ctx, who.ID, "m2", bidding.Verdict{Why: "公章不符", By: "示例-周六", At: storetest.Now.UTC()})
	require.NoError(t, err)
	all, err := b.Suppliers(ctx)
	require.NoError(t, err)
	require.Equal(t, bidding.Distrust, all[0].Mandate.Trust())
	require.Len(t, all[0].Mandate.Verdicts, 2)
	require.Equal(t, []string{"通过授权委托书 " + who.Code, "不予通过授权委托书 " + who.Code + " 理由:→公章不符"},
		storetest.AuditLines(t, b.Bundle, record.AuditFilter{Kind: record.AuditSupplier}))
}
